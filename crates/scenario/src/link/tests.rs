//! Links and files lead back to the run they were made of.

use commands::parse;
use sim::release::{OverlapCheck, PlanResend, ReleaseBehavior};
use sim::{Millis, Release, ReleaseBehaviors};

use super::*;
use crate::file_error::FileError;
use crate::library;
use crate::run::record::{ExerciseStatus, RecordedInput, RunInput};
use crate::run::{ClusterTarget, Run};

fn incident() -> SavedRun {
    SavedRun::at_start(library::load("tikv-18440").expect("it is in the library"))
}

fn action(saved: &mut SavedRun, at: u64, line: &str, target: ClusterTarget) {
    let request = parse(line).expect(line);
    saved
        .record
        .inputs
        .push(RecordedInput { at: Millis(at), action: RunInput::Issue { request, target } });
    saved.record.until = Millis(at);
}

/// A run with one of each kind of action.
fn busy() -> SavedRun {
    let mut saved = incident();
    saved.record.seed = 7;
    let start = RecordedInput { at: Millis(0), action: RunInput::StartStep(0) };
    saved.record.inputs.push(start);
    action(&mut saved, 61_500, "stop store 6", ClusterTarget::All);
    action(
        &mut saved,
        61_500,
        "pd-ctl operator add transfer-leader 52973 5",
        ClusterTarget::One(1),
    );
    let (release, behaviors) = (None, Release::V8_5_8.behaviors());
    let set = RunInput::SetBehaviors { cluster_index: 0, release, behaviors };
    saved.record.inputs.push(RecordedInput { at: Millis(70_000), action: set });
    action(
        &mut saved,
        70_001,
        "wait until store 502 is Tombstone for at most 90s",
        ClusterTarget::All,
    );
    saved.record.until = Millis(221_500);
    saved.viewed_at = Some(Millis(90_000));
    saved
}

/// A scenario that is not in the library.
fn own() -> SavedRun {
    let text = include_str!("../../tests/small.scn");
    let mut saved = SavedRun::at_start(Scenario::parse("small.scn", text).expect("it is right"));
    action(&mut saved, 5, "start store 1", ClusterTarget::All);
    saved
}

/// The same run, but for the numbers of the scenario's lines.
fn assert_same(a: &SavedRun, b: &SavedRun) {
    assert_eq!(a.scenario.to_string(), b.scenario.to_string());
    assert_eq!((&a.record, a.viewed_at), (&b.record, b.viewed_at));
}

#[test]
fn links_and_files_are_read_as_they_were_written() {
    for saved in [incident(), busy(), own()] {
        let link = saved.to_link();
        let read = SavedRun::from_link(&link).expect("it was just written");
        assert_same(&read, &saved);
        assert_eq!(read.to_link(), link);
        assert_eq!(SavedRun::from_link(&format!("https://x.y/z/?a#{link}\n")), Ok(read));
        let file = saved.to_file();
        let read = SavedRun::from_file("run.scn", &file).unwrap_or_else(|error| panic!("{error}"));
        assert_same(&read, &saved);
        // The incident's own file has comments; written again it is the same run.
        assert_same(&SavedRun::from_file("run.scn", &read.to_file()).expect("it is right"), &saved);
    }
}

#[test]
fn a_run_that_loses_a_machine_or_deploys_pd_needs_version_7() {
    for line in ["lose machine of 5,6", "deploy pd"] {
        let mut saved = incident();
        action(&mut saved, 0, line, ClusterTarget::All);

        let link = saved.to_link();

        assert!(link.starts_with("v7."), "{line}: {link}");
        assert_same(&SavedRun::from_link(&link).expect("it was just written"), &saved);
    }
}

#[test]
fn a_run_that_states_its_exercise_keeps_that_and_needs_version_5() {
    for (status, mark) in
        [(None, "v2."), (Some(ExerciseStatus::Open), "v5."), (Some(ExerciseStatus::Closed), "v5.")]
    {
        let mut saved = busy();
        saved.record.exercise = status;

        let link = saved.to_link();
        assert!(link.starts_with(mark), "{link}");
        assert_same(&SavedRun::from_link(&link).expect("it was just written"), &saved);
        assert_same(&SavedRun::from_file("run", &saved.to_file()).expect("it is right"), &saved);
    }

    // A scenario's own `exercise` line says nothing about the run.
    let link = file_to_link(&incident().to_file()).expect("it is short enough");
    assert!(link.starts_with("v2."), "{link}");
}

#[test]
fn a_link_brings_back_the_very_state() {
    let saved = busy();
    let read = SavedRun::from_link(&saved.to_link()).expect("it was just written");
    let prints = |saved: SavedRun| {
        let run = Run::replay(saved.scenario, &saved.record).expect("it fits");
        run.clusters().iter().map(|member| member.cluster.fingerprint()).collect::<Vec<_>>()
    };
    assert_eq!(prints(read), prints(saved));
}

#[test]
fn damaged_links_are_refused() {
    let link = busy().to_link();
    assert!(link.len() < 400, "{} characters", link.len());
    let mut harmless_changes = 0;
    for at in "v2.".len()..link.len() {
        assert!(SavedRun::from_link(&link[..at]).is_err(), "cut at {at}");
        let other = if link[at..].starts_with('A') { "B" } else { "A" };
        let changed = format!("{}{other}{}", &link[..at], &link[at + 1..]);
        let read = SavedRun::from_link(&changed);
        if read != Err(LinkError::Damaged) {
            assert_eq!(read, SavedRun::from_link(&link), "changed at {at}");
            harmless_changes += 1;
        }
    }
    // Deflate fills its last byte with unused bits, which can lie in two characters of the link.
    assert!(harmless_changes <= 2, "{harmless_changes}");
    assert_eq!(SavedRun::from_link(&link.replacen("v2", "v3", 1)), Err(LinkError::Course));
    assert_eq!(SavedRun::from_link(&link.replacen("v2", "v8", 1)), Err(LinkError::Newer(8)));
    for other in ["", "#", "v.", "vx.AAAA", "top", "v1", "-v1.AAA"] {
        assert_eq!(SavedRun::from_link(other), Err(LinkError::NotALink), "{other}");
    }
    let long = format!("v1.{}", "A".repeat(MAX_LINK_CHARS));
    assert_eq!(SavedRun::from_link(&long), Err(LinkError::TooLong));
}

#[test]
fn links_of_a_wrong_text_are_refused() {
    let refused =
        |text: &str| SavedRun::from_link(&encode_run_link(text)).expect_err("it is wrong");
    let message = |text: &str| refused(text).to_string();
    assert_eq!(refused(&"x\n".repeat(MAX_LINK_TEXT_BYTES)), LinkError::TooLong);
    let other = message("scenario tikv-1\nrun\ncluster 8.5.2\nuntil 1s");
    assert!(other.ends_with("but found `tikv-1`"), "{other}");
    // raft-rs panics on a region that nobody can lead.
    let small = include_str!("../../tests/small.scn");
    let no_voter = message(&small.replacen("voters 1 2", "learners 1 2", 1));
    assert!(no_voter.contains("has no voter"), "{no_voter}");
}

#[test]
fn a_run_that_does_not_fit_its_scenario_is_refused() {
    let mut saved = busy();
    saved.record.inputs[0].action = RunInput::StartStep(99);
    let refused = SavedRun::from_link(&saved.to_link()).expect_err("there is no such step");
    assert!(refused.to_string().ends_with("the scenario has no step 100"), "{refused}");
    let refused =
        SavedRun::from_file("x.scn", &saved.to_file()).expect_err("there is no such step");
    assert!(refused.to_string().ends_with("the scenario has no step 100"), "{refused}");
}

#[test]
fn mistakes_in_the_run_of_a_file_are_reported_with_their_place() {
    let head = include_str!("../../tests/small.scn");
    let lines = head.lines().count();
    let wrong = [
        ("cluster 8.5.2", 1, "`until SPAN` is missing"),
        ("until 5s", 1, "`cluster RELEASE` is missing"),
        ("cluster 4.0.16", 9, "expected a release, such as `8.5.2`, but found `4.0.16`"),
        (
            "cluster 8.5.2 not_found 9",
            25,
            "expected a value of the behavior, counted from `0`, but",
        ),
        ("at 5s stopp store 1", 7, "`stopp` is not a command of this console"),
        ("at 5s in e stop store 1", 10, "expected a cluster of this run"),
        ("at 5s step 0", 12, "expected the number of a step, starting from `1`"),
        ("until 32h 5", 11, "expected the end of the line, but found `5`"),
        ("until 745h", 7, "expected at most 31 days, but found `745h`"),
        ("seed 1\nseed 2", 1, "`seed` is specified twice"),
        ("exercise begun", 10, "expected `open` or `closed`, but found `begun`"),
        ("exercise open\nexercise closed", 1, "`exercise` is specified twice"),
        ("<script>", 1, "expected `seed`, `cluster`, `exercise`, `at`, `until`, `look at`, `view`"),
    ];
    for (section, column, message) in wrong {
        let file = format!("{head}\nrun\n# A comment.\n{section}\n");
        let FileError { error, .. } = SavedRun::from_file("x.scn", &file).expect_err(section);
        assert!(error.to_string().starts_with(message), "{section}: {error}");
        let line = lines + 3 + section.lines().count();
        assert_eq!((error.line, error.column), (line, column), "{section}: {error}");
    }
}

#[test]
fn names_that_cannot_be_seen_and_too_much_of_anything_are_refused() {
    let head = include_str!("../../tests/small.scn");
    let message = |text: &str| match SavedRun::from_file("x.scn", text) {
        Ok(_) => panic!("it is read: {text}"),
        Err(error) => error.to_string(),
    };
    let zone = |zone: &str| message(&head.replace("zone dc1", &format!("zone {zone}")));
    assert!(zone("d\u{202e}c").ends_with("the invisible character U+202E is not allowed"));
    assert!(zone(&"z".repeat(121)).ends_with("more than 120 characters in a name"));
    assert!(
        message(&head.replace("It stops", "It\0stops")).contains("character U+0000 is not allowed")
    );
    let long = head.replace("It stops", &"x".repeat(20_000));
    assert!(message(&long).ends_with("more than 20000 characters in a line"));
    let store = |id: u64| format!("store {id} tikv address a:{id}\n");
    let stores: String = (100..1_200).map(store).collect();
    let crowded = head.replace("store 7 ", &(stores + "store 7 "));
    assert!(message(&crowded).ends_with("more than 1000 stores"));
    let large = "#".repeat(9 << 20);
    assert!(message(&large).ends_with("more than 8388608 bytes in a file"));
    let typed = parse("add store 9 tikv zone \u{202e}x address a:1").expect_err("it is refused");
    assert_eq!((typed.column, typed.problem.to_string().contains("U+202E")), (23, true));
}

/// The cluster that a run file describes in these words.
fn cluster_from_words(words: &str) -> ClusterConfig {
    let file = incident().to_file().replace("cluster 8.5.2", &format!("cluster {words}"));
    OpenedRun::from_file("run.scn", &file).expect(words).saved.record.clusters[0]
}

#[test]
fn a_line_with_only_plan_resend_derives_the_behaviors_that_came_with_it() {
    let older = cluster_from_words("like 8.5.5 plan_resend 1").behaviors;
    let not_found = Release::V8_5_5.behaviors().not_found;
    assert_eq!(older, ReleaseBehaviors { not_found, ..Release::V8_5_7.behaviors() });

    let newer = cluster_from_words("like 8.5.8 plan_resend 0").behaviors;
    assert_eq!(newer.overlap_check, OverlapCheck::Partial);
    // pd-ctl shows this release as the stores' version.
    assert_eq!(Release::closest_to_behaviors(&newer), Release::V8_5_8);
}

#[test]
fn a_run_that_overrides_plan_resend_names_the_behaviors_that_came_with_it() {
    let plan_resend = PlanResend::After60s;
    let behaviors = ReleaseBehaviors { plan_resend, ..Release::V8_5_2.behaviors() };
    let mut saved = incident();
    saved.record.clusters[0] = ClusterConfig::from_behaviors(behaviors);

    let words = "like 8.5.2 plan_resend 1 recovery_flags 0 overlap_check 0 last_region_store 0 \
                 last_region_listing 0";
    assert!(saved.to_file().contains(&format!("cluster {words}\n")), "{}", saved.to_file());
    assert_eq!(cluster_from_words(words).behaviors, behaviors);
}

#[test]
fn each_mixture_of_plan_resend_and_the_behaviors_that_came_with_it_is_saved() {
    let mut varied = vec![ReleaseBehavior::PlanResend];
    varied.extend(ReleaseBehavior::CHANGED_WITH_PLAN_RESEND);
    for bits in 0..1 << varied.len() {
        let mut behaviors = Release::V8_5_8.behaviors();
        for (index, behavior) in varied.iter().enumerate() {
            behaviors = behavior.set(behaviors, (bits >> index) & 1);
        }
        let mut saved = incident();
        saved.record.clusters[0] = ClusterConfig::from_behaviors(behaviors);

        let opened = OpenedRun::from_file("run.scn", &saved.to_file()).expect("it was saved");
        assert_eq!(opened.saved.record.clusters, saved.record.clusters);
    }
}
