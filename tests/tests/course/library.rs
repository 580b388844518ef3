//! The lessons and drills of the course. `crates/cli/tests/program/course.rs` plays them all.

use std::collections::BTreeSet;

use course::{Drill, drill, parts};
use scenario::{Run, Saved, Step, library};

use super::saved;

#[test]
fn each_lesson_is_listed_once_and_each_id_is_unique() {
    let mut listed = Vec::from_iter(parts().into_iter().flat_map(|it| it.lessons).map(|it| it.id));
    let lines =
        library::LESSON_ORDER.lines().filter(|it| !it.is_empty() && !it.contains([' ', '#']));
    assert_eq!(listed, Vec::from_iter(lines), "each ID of lessons.txt has its file");
    listed.sort_unstable();
    assert_eq!(listed, Vec::from_iter(library::LESSONS.iter().map(|(id, _)| *id)));
    for (id, text) in library::LESSONS.iter().chain(library::DRILLS) {
        assert_eq!(library::text(id), Some(*text), "{id} is the ID of another scenario");
        assert_eq!(library::load(id).expect("it is listed").id, *id);
    }
}

#[test]
fn each_lesson_has_all_its_parts_in_both_languages() {
    for (id, text) in library::LESSONS.iter().chain(library::DRILLS) {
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
        assert!(!scenario.title.zh.is_empty() && scenario::variant::varies(text), "{id}");
        let has = |part: fn(&Step) -> bool| scenario.steps.iter().any(part);
        if drill::is_drill(id) {
            assert!(id.starts_with("drill-") && !scenario.causes.is_empty(), "{id}");
        } else {
            assert!(has(Step::is_mistake) && has(|step| step.prediction.is_some()), "{id}");
            assert!(scenario.minutes.is_some() && !scenario.opening.is_empty(), "{id}");
        }
    }
}

#[test]
fn seeds_reach_every_kind_of_drill() {
    let kinds = (1..=100).map(|seed| Drill::new(seed).expect("each seed has one").scenario.id);
    assert_eq!(kinds.collect::<BTreeSet<_>>().len(), drill::causes().len());
    assert!(8 <= drill::causes().len());
}

#[test]
fn a_debrief_compares_a_slow_repair_with_the_known_one() {
    let is_meant = |drill: &Drill| drill.scenario.id == "drill-stores-crashed";
    let drill = (1..).filter_map(Drill::new).find(is_meant).expect("some seed has it");
    let mut run = Run::at_task(drill.scenario.clone());
    super::enter(&mut run, "wait 5m");
    run.start_step(drill.scenario.solution().expect("it has one"));
    run.finish_script();
    run.settle_attempt(0);
    let reopened = Saved::from_link(&saved(&run).link()).expect("it opens");
    assert_eq!(Drill::of(&reopened.scenario).as_ref(), Some(&drill));
    let debrief = drill.debrief(&run, Some("drill-stores-crashed")).expect("it has begun");
    assert!(debrief.is_named && debrief.own.is_solved && debrief.known.is_solved);
    assert!(debrief.known.downtime_ms + 280_000 < debrief.own.downtime_ms, "{debrief:?}");
    assert!(!drill.debrief(&run, Some("drill-partition")).expect("it has begun").is_named);
}
