//! The lessons and drills of the course. `crates/cli/tests/program/course.rs` plays them all.

use course::{CommandCard, built_in_parts};
use scenario::{Harm, Run, Scenario, Step, library, revision};
use sim::StoreId;

#[test]
fn each_lesson_is_listed_once_and_each_id_is_unique() {
    let mut listed: Vec<_> =
        built_in_parts().into_iter().flat_map(|it| it.lessons).map(|it| it.id).collect();
    let lines =
        library::LESSON_ORDER.lines().filter(|it| !it.is_empty() && !it.contains([' ', '#']));
    assert_eq!(listed, lines.collect::<Vec<_>>(), "each ID of lessons.txt has its file");
    listed.sort_unstable();
    assert_eq!(listed, library::LESSONS);
    for id in library::LESSONS.iter().chain(library::DRILLS) {
        let clusters = library::cluster_titles().map(|(id, _)| id);
        let all =
            library::FILES.iter().map(|(id, _)| *id).chain(clusters).chain(library::tour_ids());
        assert_eq!(all.filter(|it| it == id).count(), 1, "{id} is the ID of another scenario");
        assert_eq!(library::load(id).expect("it is listed").id, *id);
    }
}

#[test]
fn each_lesson_has_all_its_parts_in_both_languages() {
    for id in library::LESSONS.iter().chain(library::DRILLS) {
        let text = library::source_text(id).expect("it is listed");
        let scenario = library::load(id).expect("it is listed");
        let printed = scenario.to_string();
        // A step without a title is named after its command, in no language.
        let count = |mark| {
            printed
                .lines()
                .filter(|line| !line.starts_with("title") && line.split(' ').nth(1) == Some(mark))
                .count()
        };
        assert_eq!(count("en"), count("zh"), "{id}");
        assert!(!scenario.title.zh.is_empty() && scenario::variant::has_variants(text), "{id}");
        let has = |part: fn(&Step) -> bool| scenario.steps.iter().any(part);
        if course::is_drill(id) {
            assert!(id.starts_with("drill-") && !scenario.causes.is_empty(), "{id}");
            let rules = scenario.exercise.expect("it has a ticket").rules;
            assert!(rules.asks_cause && rules.max_outage_ms.is_some(), "{id}");
        } else {
            assert!(has(Step::is_mistake) && has(|step| step.prediction.is_some()), "{id}");
            assert!(scenario.minutes.is_some() && !scenario.opening.is_empty(), "{id}");
        }
    }
}

#[test]
fn the_lesson_on_full_disks_is_lost_with_its_backup() {
    for (lines, is_lost) in [
        ("fill disk of 2 to 0%", false),
        ("fill disk of 1 to 0%", true),
        ("stop store 1; lose disk of 1", true),
        ("heal", true),
        ("tiup cluster scale-in prod -N tikv-1:20160 --force", true),
    ] {
        let scenario = library::load("full-disk").expect("it is listed");
        let run = super::answer(scenario, &format!("add store 4 tikv; wait 15s; {lines}"));
        assert_eq!(run.attempt(0).map(|attempt| attempt.is_lost()), Some(is_lost), "{lines}");
    }
}

#[test]
fn evicting_a_healthy_store_in_the_lesson_on_alerts_gets_a_hint() {
    // In the first variant, store 1 has the slow disk.
    for (store, is_told) in [(3, true), (1, false)] {
        let scenario = library::load("first-five-minutes").expect("it is listed");
        let line = format!("pd-ctl scheduler add evict-leader-scheduler {store}");

        let attempt = super::answer(scenario, &line).attempt(0).expect("the task has begun");

        let mut hints = attempt.conditional_hints.iter();
        assert_eq!(hints.any(|hint| hint.en.contains("remove that eviction")), is_told, "{line}");
    }
}

#[test]
fn a_store_that_the_student_gives_up_must_not_start_in_a_lesson_without_that_rule() {
    let lines = "stop store 3; wait 30s; pd-ctl unsafe remove-failed-stores 3; \
                 wait until recovery finished; refused: start store 3; wait 5s";
    let is_harmed = |scenario: Scenario| {
        let attempt = super::answer(scenario, lines).attempt(0).expect("the task has begun");
        attempt.harms.contains(&Harm::StartedGivenUp(vec![StoreId(3)]))
    };
    let lesson = library::load("tiflash-learners").expect("it is listed");
    assert!(lesson.exercise.as_ref().is_some_and(|task| !task.rules.keeps_given_up_stopped));

    let mut reworded = lesson.clone();
    reworded.title.en.push('!');
    let own = Scenario { id: "own".to_owned(), ..lesson.clone() };
    let earlier = revision::load("tiflash-learners", 2).expect("it is kept");
    assert_eq!([lesson, reworded, own, earlier].map(is_harmed), [true, true, false, false]);
}

#[test]
fn a_card_warns_of_the_commands_that_can_lose_data() {
    for (id, command, warning) in [
        ("unsafe-recovery", "remove-failed-stores 1", Some("lose acknowledged writes")),
        ("unsafe-recovery", "remove-failed-stores show", None),
        ("convergence", "remove-tombstone", Some("split brain")),
        ("bring-it-back", "cluster start", Some("unsafe recovery has removed")),
        ("bring-it-back", "--force", Some("copy it first")),
        ("pd-is-lost", "--force-new-cluster", Some("must never start again")),
        ("scale-in", "prune", Some("erases the records")),
    ] {
        let card = CommandCard::from_lesson(&library::load(id).expect("it is listed"));
        let entry = card.commands.iter().find(|entry| entry.line.contains(command));
        let found = entry.expect(command).warning.as_ref();

        assert_eq!(found.is_some(), warning.is_some(), "{command}");
        assert!(
            found.zip(warning).is_none_or(|(text, words)| text.en.contains(words)),
            "{command}"
        );
    }
}

#[test]
fn a_run_continues_in_a_new_revision_only_if_no_more_than_an_unplayed_solution_has_changed() {
    let continues = |id, number, plays_solution| {
        let earlier = revision::load(id, number).expect("it is kept");
        let mut run = Run::at_exercise_start(earlier.clone());
        if plays_solution {
            run.start_step(earlier.solution_step().expect("it has one"));
        }
        scenario::can_continue_in(&library::load(id).expect("it is listed"), &earlier, run.record())
    };
    assert!(continues("rolling-restart", 2, false));
    assert!(!continues("rolling-restart", 2, true));
    assert!(!continues("unsafe-recovery", 3, false), "it has a new rule");
}
