//! The `dial` lines of a scenario file.

use scenario::revision::essential_script;
use scenario::variant::with_variant;
use scenario::{OpenedRun, SavedRun, Scenario, file_to_link, library};
use text::Lang;

const FILE: &str = "scenario own
dial PAUSE from 0s 1500ms 2m story 0s
dial label en Pause
dial say en Only if the stores are not back.
dial ends well if writable t.a
dial step 1
dial caption en after the stop
store 1,2,3 tikv
table t.a
step
title en Two stores stop
look all on 1
broken en No majority
say en One is left.
    stop store 1,2
    wait {PAUSE}
    check not all regions led
step
    start store 1,2
optional step
    wait 1m
";

fn parse(text: &str) -> Scenario {
    Scenario::parse("x.scn", text).unwrap_or_else(|error| panic!("{error}"))
}

fn at_value(story: &Scenario, index: usize) -> Scenario {
    story.dial.as_ref().expect("it has a dial").scenario_at(index, story)
}

#[test]
fn at_the_storys_value_a_dial_changes_nothing() {
    let lines = FILE.lines().filter(|line| !line.starts_with("dial") && !line.contains("{PAUSE}"));
    let without_dial = parse(&lines.collect::<Vec<_>>().join("\n"));
    assert_eq!(parse(FILE).to_string(), without_dial.to_string());
    assert_eq!(essential_script(parse(FILE)), essential_script(without_dial));

    let with_last_value = parse(&FILE.replace("story 0s", "story 2m")).to_string();
    assert!(with_last_value.contains("    wait 2m\n"), "{with_last_value}");
}

#[test]
fn another_value_has_only_the_cluster_the_commands_and_the_looks() {
    let written = at_value(&parse(FILE), 1).to_string();
    assert!(written.starts_with("scenario own-dial-2\ntitle en Pause: 1500 ms\n"), "{written}");
    let steps =
        "step\nlook all on 1\n    stop store 1,2\n    wait 1500ms\n\nstep\n    start store 1,2\n";
    assert_eq!(
        written.split_once("\nstep\n").map(|(_, rest)| format!("step\n{rest}")).as_deref(),
        Some(steps)
    );
}

#[test]
fn a_value_can_stand_in_the_cluster_and_no_variant_turns_it() {
    let file = FILE
        .replace("PAUSE from 0s 1500ms 2m story 0s", "STORES from 1,2,3 1,2,3,4 story 1,2,3")
        .replace("store 1,2,3 tikv", "vary SECONDS from 1..99\nstore {STORES} tikv")
        .replace("{PAUSE}", "{SECONDS}s");
    for variant in 0..5 {
        let story = parse(&with_variant(&file, variant));
        assert_eq!(story.setup.stores.len(), 3);

        let other = at_value(&story, 1);
        assert_eq!(other.setup.stores.len(), 4);
        assert_eq!(other.title.get(Lang::En), "Pause: 1, 2, 3, 4");
        assert_eq!(other.steps[0].lines[1].request, story.steps[0].lines[1].request);
    }
}

#[test]
fn the_run_file_of_an_incident_with_a_dial_is_still_the_librarys() {
    let saved = SavedRun::at_start(library::load("pd-9624").expect("it is in the library"));
    let file = saved.to_file().replace('\n', "\r\n");
    let opened = SavedRun::from_file("run.scn", &file).expect("it was just written");
    assert!(opened.scenario.dial.is_some() && library::contains(&opened.scenario));
}

#[test]
fn each_incident_is_right_at_all_values_of_its_dial() {
    for id in library::incident_ids() {
        let text = library::source_text(id).expect("it is in the library");
        assert_eq!(Scenario::parse(id, text).ok(), library::load(id), "{id}");
    }
}

#[test]
fn a_wrong_dial_line_is_an_error_of_the_file() {
    for (right, wrong, expected) in [
        ("dial label", "dial name", "3:6: expected a name in capital letters, `label`"),
        ("dial label en Pause", "dial B from 1 2 story 1", "3:6: more than 1 dial"),
        ("0s 1500ms 2m", "0s", "2:20: expected two to seven"),
        ("0s 1500ms 2m", "0s 1s 2s 3s 4s 5s 6s 7s", "2:38: expected two to seven"),
        ("story 0s", "story 1s", "2:36: expected one of the values"),
        (" story 0s", "", "2:29: expected `story`"),
        ("0s 1500ms 2m", "0s, 1500ms, 2m", "2:17: expected values separated by spaces, without"),
        ("dial label en Pause", "", "2:1: `dial label en TEXT` is missing"),
        ("dial ends well if writable t.a", "", "2:1: `dial ends well if CONDITION` is missing"),
        ("dial caption en after the stop", "", "2:1: `dial caption en TEXT` is missing"),
        ("dial step 1", "dial step 2", "6:11: expected the number of a step before the last"),
    ] {
        let error = Scenario::parse("x.scn", &FILE.replacen(right, wrong, 1)).expect_err(wrong);
        assert!(error.to_string().starts_with(&format!("x.scn:{expected}")), "{wrong}: {error}");
    }
}

/// Opens a file whose dial has a mistake, also as a link and as a run, and returns the notice.
fn notice_of(file: &str) -> String {
    let link = file_to_link(file).expect("it opens");
    let run_file = format!("{file}run\n    cluster 8.5.8\n    at 0s step 1\n    until 1s\n");
    let opened = [
        OpenedRun::from_file("x.scn", file).expect("it opens"),
        OpenedRun::from_file("x.scn", &run_file).expect("it opens"),
        OpenedRun::from_link(&link).expect("it opens"),
    ];
    let notices = opened[0].notices();
    for run in &opened {
        assert!(run.saved.scenario.dial.is_none(), "the dial is kept:\n{file}");
        assert!(run.saved.scenario.steps.len() == 3 && run.notices() == notices, "{file}");
    }
    let [notice] = &notices[..] else { panic!("{notices:?}") };
    notice.en.strip_prefix("The dial is left out. ").expect(&notice.en).to_owned()
}

#[test]
fn a_file_opens_without_a_dial_that_would_mislead() {
    for (right, wrong, expected) in [
        ("2m story", "1s500ms story", "Line 2: expected a value that gives a different run"),
        ("1500ms 2m", "0s", "Line 2: expected a value that gives a different run"),
        ("    wait {PAUSE}", "    wait 1s", "Line 2: expected a value that changes the run"),
        ("1500ms", "long", "Line 16, with the value `long`: expected a"),
        ("1500ms", "31d", "Line 16, with the value `31d`: more than 31 days"),
        ("after the stop", "after {PAUSE}", "Line 7: expected a text without the dial"),
        ("label en Pause", "label en {PAUSE}", "Line 3: expected a text without the dial"),
    ] {
        let notice = notice_of(&FILE.replacen(right, wrong, 1));
        assert!(notice.starts_with(expected), "{wrong}: {notice}");
    }
}

#[test]
fn the_waits_of_all_steps_count_towards_the_limit() {
    let file = FILE.replace("1500ms", "16d");
    assert!(parse(&file.replace("wait 1m", "wait 16d")).dial.is_some(), "that step is optional");
    let notice = notice_of(&file.replace("start store 1,2", "wait {PAUSE}"));
    assert!(notice.starts_with("Line 19, with the value `16d`: more than 31 days"), "{notice}");
}

#[test]
fn each_name_in_a_goal_has_to_exist() {
    let with_goal = |goal: &str| FILE.replace("writable t.a", goal);
    let tables = "available #; no learners #; healthy #; writable #; replicas # at least 1; \
        zones # at least 1; progress # at least 1; tiflash replicas # at least 1";
    let stores = "running 1,#; not down #; disconnected #; store # is Up; 1 blacklists #; \
        # blacklists 1; regions on # at most 0; leaders on # at most 0; disk of # at most 50; \
        starts of # at least 1";
    for (goals, right, wrong) in
        [(tables, "t.a", "t.b"), (stores, "3", "33"), ("pd member # runs", "3", "4")]
    {
        for goal in goals.split("; ") {
            assert!(parse(&with_goal(&goal.replace('#', right))).dial.is_some(), "{goal}");
            let notice = notice_of(&with_goal(&goal.replace('#', wrong)));
            let is_named = notice.ends_with(&format!("but found `{wrong}`"));
            assert!(notice.starts_with("Line 5: ") && is_named, "{goal}: {notice}");
        }
    }
}

#[test]
fn a_goal_may_name_what_a_step_of_the_story_creates() {
    for (goal, commands) in [
        ("writable t.b", "CREATE TABLE t.B;"),
        ("writable t.b", "USE t;\nCREATE TABLE b;"),
        ("running 7", "add store 7 tikv"),
    ] {
        let file = FILE.replace("writable t.a", goal);
        assert!(parse(&file.replace("start store 1,2", commands)).dial.is_some(), "{commands}");
        // A dial does not play the optional step.
        assert!(parse(&file.replace("wait 1m", commands)).dial.is_none(), "{commands}");
    }
}
