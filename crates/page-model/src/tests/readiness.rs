//! A course with drills on the trainer's cluster: adding them, what a student is dealt, and the
//! table of students by causes.

use course::class::CauseResult;
use course::{Course, Handout, ProgressStatus};
use scenario::Scenario;

use super::classroom::solve;
use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::Classroom;
use crate::choices::classroom::answers::ReplayBudget;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::drill::{DrillMsg, DrillState};
use crate::choices::classroom::hand_in_all::HandInAllMsg;
use crate::choices::classroom::package::Enrollment;
use crate::choices::classroom::trainer::TrainerMsg;

/// Three stores and no TiFlash, so that few drills fit.
const CLUSTER: &str = "\
scenario drills-on-cluster
title en Drills on this cluster
releases 8.5.8
names hosts
sample
store 1 tikv address kv-a.example:20160
store 2 tikv address kv-b.example:20160
store 3 tikv address kv-c.example:20160
table card.ledger
";
const CAUSES: [&str; 2] = ["drill-pd-member-lost", "drill-stores-crashed"];

/// Version 2 of the course file. Trainers hold such files, so this text must always open.
fn course_file() -> String {
    format!("regionscope course 2\ntitle On call\n\n== drills {}\n{CLUSTER}", CAUSES.join(" "))
}

fn open_course(text: &str) -> Result<Course, String> {
    Course::from_file_or_link(text).expect("it is a course").map_err(|error| error.en)
}

fn course() -> Course {
    open_course(&course_file()).expect("it opens")
}

fn overview_address() -> String {
    format!("?class#{}", course().to_link().expect("it is short"))
}

fn drills_address() -> String {
    overview_address().replace('?', &format!("?lesson={}&", course().lessons[0].key()))
}

fn first_drill_of(student: &str) -> CourseTab {
    let mut tab = CourseTab::new(&MemoryArea::default(), &drills_address());
    tab.sign_in(student);
    tab
}

fn drill(tab: &CourseTab) -> &DrillState {
    tab.model.choices.classroom.drill().expect("a drill is open")
}

fn dealt(tab: &CourseTab) -> Scenario {
    drill(tab).drill.scenario.clone()
}

fn pass(tab: &mut CourseTab) {
    let cause = CAUSES.into_iter().find(|cause| *cause == dealt(tab).id);
    tab.send(DrillMsg::NameCause(cause.expect("the course has the cause")));
    solve(&mut tab.model);
    tab.send(DebriefMsg::Open);
}

fn give_up(tab: &mut CourseTab) {
    tab.send(DrillMsg::NameCause("drill-partition"));
    tab.send(DebriefMsg::Open);
}

fn next_drill(tab: &CourseTab) -> CourseTab {
    tab.at(drill(tab).next_href.as_ref().expect("a course has a next drill"))
}

fn hand_in_all(tab: &CourseTab) -> String {
    let mut overview = tab.at(&overview_address());
    overview.send(HandInAllMsg::Start);
    overview.send(HandInAllMsg::Download);
    overview.download
}

#[test]
fn a_course_keeps_its_causes_in_a_file_and_a_link_and_refuses_wrong_ones() {
    assert_eq!(course().lessons[0].causes(), CAUSES);
    assert_eq!(course().to_string(), course_file());
    assert_eq!(open_course(&course().to_link().expect("it is short")), Ok(course()));

    for (from, to, expected) in [
        ("drill-stores-crashed", "drill-unknown", "Line 4 of the course names the drill"),
        (" drill-pd-member-lost drill-stores-crashed", "", "at least one drill"),
        ("names hosts\n", "", "a cluster with host names"),
    ] {
        let error = open_course(&course_file().replace(from, to)).expect_err(expected);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_trainer_adds_the_drills_that_work_on_a_cluster() {
    let paged = first_drill_of("Ann");
    let link = course::Lesson::from_dealt(&dealt(&paged)).expect("it is dealt").to_link();
    let alone = CourseTab::new(&MemoryArea::default(), &format!("#{}", link.expect("it is short")));
    assert_eq!(drill(&paged).add_to_course_href, None);

    let tab = alone.at(drill(&alone).add_to_course_href.as_ref().expect("it is in no course"));

    let own_lessons = &tab.model.choices.classroom.own_lessons;
    let Some(Ok(survey)) = tab.trainer().survey(own_lessons) else { panic!("nothing was tried") };
    let reloaded = tab.reloaded();
    let Some(Handout::Course(course)) = reloaded.trainer().own.as_ref().map(|own| &own.handout)
    else {
        panic!("no course is chosen")
    };
    let causes = course.lessons[0].causes();
    assert!(CAUSES.iter().all(|cause| causes.contains(cause)), "{causes:?}");
    assert!(!causes.contains(&"drill-tiflash-stopped"), "{causes:?}");
    assert_eq!(causes.len() + survey.skipped().len(), library::DRILLS.len());
}

#[test]
fn the_drills_of_a_run_get_the_release_that_it_was_played_in() {
    let mut tab = CourseTab::new(&MemoryArea::default(), "?page=trainer");
    tab.send(TrainerMsg::NewCourse);

    let run_file = format!("{CLUSTER}\nrun\n    cluster 7.5.7\n    until 0s\n");
    tab.send(TrainerMsg::AddDrills(Ok(run_file)));

    let course = tab.trainer().own.as_ref().expect("it is chosen").handout.to_file();
    assert!(course.contains("releases 7.5.7\n"), "{course}");
}

#[test]
fn a_file_without_a_named_cluster_adds_no_drills() {
    let mut tab = CourseTab::new(&MemoryArea::default(), "?page=trainer");
    tab.send(TrainerMsg::NewCourse);
    for file in ["tikv_servers:\n  - host: kv-a\n", "scenario majority\n"] {
        tab.send(TrainerMsg::AddDrills(Ok(file.to_owned())));

        let survey = tab.trainer().survey(&tab.model.choices.classroom.own_lessons);
        assert!(matches!(survey, Some(Err(error)) if error.en.contains("no cluster with host")));
        assert!(tab.trainer().own.as_ref().is_some_and(|own| own.entries.is_empty()));
    }
}

/// A drill has another number than its round's if the causes have failed their trials with that.
#[test]
fn finishing_a_drill_ends_its_round_whatever_its_number() {
    let first = first_drill_of("Ann");
    let mut later = first.at(&first.address.replace("deal=1-", "deal=7-"));
    assert_eq!(dealt(&later), dealt(&first));

    give_up(&mut later);

    assert!(next_drill(&later).address.contains("deal=8-"));
}

/// A page of the course's package, in a new browser.
fn package_with(record: &str) -> Classroom {
    let enrollment = Enrollment {
        student: "Ann".into(),
        pass_mark: 50,
        record: record.to_owned(),
        has_credit: true,
        status: "incomplete".into(),
        score: 0,
    };
    let mut classroom = Classroom::default();
    classroom.open_package(&course_file(), Some(enrollment));
    classroom
}

#[test]
fn a_platform_scores_each_cause_and_another_browser_is_dealt_the_next() {
    let mut tab = first_drill_of("Ann");
    pass(&mut tab);
    let progress = tab.model.choices.classroom.students.progress();
    let mut package = package_with("");
    package.students.update_progress(|stored| stored.merge(progress.clone()));

    let report = package.platform_report("").expect("it has a platform");
    let report: serde_json::Value = serde_json::from_str(&report).expect("it is JSON");
    assert_eq!((&report["status"], &report["score"]), (&"passed".into(), &50.into()));
    let record = report["record"].as_str().expect("it has a record");
    assert_eq!(record.len(), "1:12345678S1".len());

    let elsewhere = package_with(record);
    assert_eq!(elsewhere.students.progress(), progress);
    let entry = &course().to_part().lessons[0];
    assert_eq!(progress.entry_status(entry), ProgressStatus::Begun);
}

mod slow {
    use super::*;

    #[test]
    fn a_student_is_dealt_the_causes_that_are_not_passed_and_the_trainer_sees_them() {
        let mut ann = first_drill_of("Ann");
        let failed = dealt(&ann);
        assert_eq!(dealt(&ann.at(&drills_address())), failed, "leaving deals nothing new");
        give_up(&mut ann);
        assert_eq!(dealt(&ann.reloaded()), failed, "a reload stays with the finished drill");

        let mut ann = next_drill(&ann);
        assert_ne!(dealt(&ann).id, failed.id);
        pass(&mut ann);

        let mut ann = next_drill(&ann);
        assert_eq!(dealt(&ann).id, failed.id);
        assert_ne!(dealt(&ann).variant, failed.variant);
        pass(&mut ann);
        let debrief = &ann.model.choices.classroom.debrief().expect("it is open").result;
        let score = debrief.student_score;

        let mut bob = first_drill_of("Bob");
        give_up(&mut bob);

        let mut trainer = CourseTab::new(&MemoryArea::default(), "?page=trainer");
        trainer.send(TrainerMsg::OpenHandout(Ok(course_file())));
        trainer.send(TrainerMsg::SetPastedAnswers(hand_in_all(&ann) + &hand_in_all(&bob)));
        trainer.send(TrainerMsg::Check(ReplayBudget::Usual));

        let scores = trainer.trainer().scores.as_ref().expect("the answers are checked");
        let column = |scenario: &Scenario| usize::from(scenario.id == CAUSES[1]);
        let [anns, bobs] = [0, 1].map(|row| &scores.readiness.students[row].results);
        let CauseResult::Later(times) = anns[column(&failed)] else { panic!("{anns:?}") };
        assert_eq!(
            (Some(times.repair_ms), times.downtime_ms),
            (score.elapsed_ms, score.downtime_ms)
        );
        assert!(matches!(anns[1 - column(&failed)], CauseResult::FirstAttempt(_)), "{anns:?}");
        assert_eq!(bobs[column(&dealt(&bob))], CauseResult::NotPassed);
        assert_eq!(bobs[1 - column(&dealt(&bob))], CauseResult::NotTried);
        assert_eq!(scores.students[0].score.percent(), 50);
    }
}
