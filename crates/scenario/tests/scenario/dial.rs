//! The `dial` lines of a scenario file.

use scenario::revision::essential_script;
use scenario::variant::with_variant;
use scenario::{SavedRun, Scenario, library};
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
fn a_mistake_is_reported_with_its_line() {
    for (right, wrong, expected) in [
        ("dial label", "dial name", "3:6: expected a name in capital letters, `label`"),
        ("dial label en Pause", "dial B from 1 2 story 1", "3:6: more than 1 dial"),
        ("0s 1500ms 2m", "0s", "2:20: expected two to seven"),
        ("0s 1500ms 2m", "0s 1s 2s 3s 4s 5s 6s 7s", "2:38: expected two to seven"),
        ("story 0s", "story 1s", "2:36: expected one of the values"),
        (" story 0s", "", "2:29: expected `story`"),
        ("2m story", "1s500ms story", "2:27: expected a value that changes"),
        ("    wait {PAUSE}", "    wait 1s", "2:20: expected a value that changes"),
        ("1500ms", "long", "16:10: expected a"),
        ("dial label en Pause", "", "2:1: `dial label en TEXT` is missing"),
        ("dial ends well if writable t.a", "", "2:1: `dial ends well if CONDITION` is missing"),
        ("writable t.a", "writable t.b", "5:1: expected a table of this scenario"),
        ("dial caption en after the stop", "", "2:1: `dial caption en TEXT` is missing"),
        ("dial step 1", "dial step 2", "6:11: expected the number of a step before the last"),
    ] {
        let error = Scenario::parse("x.scn", &FILE.replacen(right, wrong, 1)).expect_err(wrong);
        assert!(error.to_string().starts_with(&format!("x.scn:{expected}")), "{wrong}: {error}");
    }
}
