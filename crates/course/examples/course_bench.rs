//! The time of a debrief, of dealing a drill and of scoring a class, for `cargo xtask bench`: one
//! line a row, the row's name and what was measured, with a tab between.

#![expect(clippy::print_stdout, reason = "a bench prints what it measured")]
#![expect(clippy::disallowed_types, reason = "a bench measures time")]

use std::time::Instant;

use course::class::{AcceptedLessons, ClassScores, ResultsTable};
use course::drill::{CauseSurvey, Dealer, DrillReview, SURVEY_NUMBER};
use course::files::Submission;
use course::{Debrief, HandIn, Lesson, ScoredExercise};
use scenario::deal::{self, DrillCluster};
use scenario::{ClusterTarget, Run, RunInput, SavedRun, Scenario, library};

fn main() {
    println!("debrief\t{:.2} s", debrief("drill-disks-unmounted"));
    println!("debrief-large\t{:.2} s", debrief("game-day"));
    for stores in [6, 30] {
        println!("deal-{stores}\t{:.2} s", slowest_deal(stores));
        let [survey, readiness] = course_on_cluster(stores);
        println!("add-drills-{stores}\t{survey:.2} s");
        println!("readiness-{stores}\t{readiness:.2} s");
    }
    for students in [2, 40] {
        println!("class-{students}\t{:.2} s", score_class(students));
    }
}

/// The run of a student who types the first solution.
fn solved(scenario: Scenario) -> SavedRun {
    let mut run = Run::at_exercise_start(scenario.clone());
    if course::is_drill(&scenario.id) {
        run.perform(RunInput::NameCause(scenario.id.clone()));
    }
    for line in &scenario.steps[scenario.solution_step().expect("it has a solution")].lines {
        run.issue(line.request.clone(), ClusterTarget::All);
        run.finish_script();
    }
    SavedRun { scenario, record: run.record().clone(), viewed_at: None }
}

/// The seconds from a solved run until each of its commands has a rating.
fn debrief(id: &str) -> f64 {
    let answer = solved(library::load(id).expect("it is in the library"));

    let begin = Instant::now();
    let run = course::settled_run(answer.scenario, &answer.record).expect("the record fits");
    assert!(Debrief::from_run(&run).is_some_and(|debrief| debrief.is_passed()));
    let mut review = DrillReview::new(&run);
    while !review.is_done() {
        review.work_slice();
    }
    begin.elapsed().as_secs_f64()
}

/// A cluster in three zones, with this many TiKV stores.
fn cluster_with(store_count: usize) -> DrillCluster {
    let mut file = "scenario bench\nreleases 7.5.7\nnames hosts\nsample\nlocation-labels zone\n\
                    store 101,102 tiflash\ntable shop.orders tiflash 2\n"
        .to_owned();
    for id in 1..=store_count {
        file += &format!("store {id} tikv zone z{}\n", id % 3);
    }
    let scenario = Scenario::parse("bench", &file).expect("the file is valid");
    DrillCluster::from_scenario(&scenario).expect("it has host names")
}

/// The seconds that the slowest drill takes to be tried on a cluster with this many TiKV stores.
fn slowest_deal(store_count: usize) -> f64 {
    let cluster = cluster_with(store_count);
    let seconds = |id: &&'static str| {
        let begin = Instant::now();
        Dealer::new(cluster.clone(), 1, &[id]).finish();
        begin.elapsed().as_secs_f64()
    };
    library::DRILLS.iter().map(seconds).fold(0.0, f64::max)
}

/// The seconds until drills on a cluster are added to a course, and then from one student's answers
/// to all of them until the table of students by causes.
fn course_on_cluster(store_count: usize) -> [f64; 2] {
    let cluster = cluster_with(store_count);
    let begin = Instant::now();
    let mut survey = CauseSurvey::new(cluster.clone());
    while !survey.is_done() {
        survey.work_slice();
    }
    let lessons = vec![survey.to_lesson().expect("some drills fit")];
    let survey_seconds = begin.elapsed().as_secs_f64();

    let hand_in = HandIn { student: "Student".into(), ..HandIn::default() };
    let mut files = Vec::new();
    for cause in lessons[0].causes() {
        let dealt = deal::deal(&cluster, cause, SURVEY_NUMBER).expect("it has passed its trial");
        files.push(course::answer_file(&solved(dealt), &hand_in));
    }

    let begin = Instant::now();
    let scores = score_answers(lessons, &files);
    assert!(scores.readiness.students[0].results.iter().all(|result| result.times().is_some()));
    [survey_seconds, begin.elapsed().as_secs_f64()]
}

/// Checks the answer `files` to these lessons, and scores their students.
fn score_answers(lessons: Vec<Lesson>, files: &[String]) -> ClassScores {
    let exercises = ScoredExercise::from_lessons(&lessons);
    let mut table = ResultsTable::new(AcceptedLessons::Only(lessons));
    for file in files {
        table.add(&Submission::from_file("", file));
    }
    ClassScores::new(table.rows(), &exercises, course::DEFAULT_PASS_MARK, 0)
}

/// The seconds from the answers to the first five lessons until each student has a score.
fn score_class(student_count: usize) -> f64 {
    let entries = course::built_in_parts().into_iter().flat_map(|part| part.lessons);
    let lessons: Vec<Lesson> =
        entries.filter_map(|entry| Lesson::built_in(&entry.id)).take(5).collect();
    let mut files = Vec::new();
    for number in 0..student_count {
        let hand_in = HandIn { student: format!("Student {number}"), ..HandIn::default() };
        for lesson in &lessons {
            let scenario = lesson.scenario_for_student(&hand_in.student).expect("it is built in");
            files.push(course::answer_file(&solved(scenario), &hand_in));
        }
    }

    let begin = Instant::now();
    let scores = score_answers(lessons, &files);
    assert_eq!(scores.students.len(), student_count);
    begin.elapsed().as_secs_f64()
}
