//! The program's errors and warnings about a dial. `site` has the cases of `figure`.

use std::fs;

use crate::{command, outcome};

/// Two of three stores stop at the story's value, and one at the other.
pub(crate) const FILE: &str = "scenario own
releases 8.5.8
store 1,2,3 tikv
table t.a
dial STORES from 1 1,2 story 1,2
dial label en Stopped stores
dial say en Only if two stores stop.
dial ends well if writable t.a
step
title en Stores stop
look all on 1
    wait 10s
    stop store {STORES}
    wait 30s
";

/// The exit status and the output of a subcommand with this scenario.
fn program(arguments: &str, scenario: &str) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    fs::write(folder.path().join("own.scn"), scenario).expect("it is writable");
    outcome(command(folder.path(), &format!("{arguments} own.scn")).env("NO_COLOR", "1"))
}

#[test]
fn a_sound_dial_of_one_release_has_one_column_and_no_warning() {
    let (status, report) = program("contrast --dial", FILE);
    assert_eq!(status, Some(0), "{report}");
    let table = "\n             8.5.8\n1            ✓ ✓ ✓ ✓ ✓\n1,2 (story)  ✕ ✕ ✕ ✕ ✕\n";
    assert!(report.contains(table) && !report.contains("warning"), "{report}");
}

#[test]
fn a_refusal_is_reported_unless_the_story_has_it_too() {
    let file = FILE.replace("1 1,2 story", "1 1,44 1,2 story") + "    stop store 9\n";
    let (status, report) = program("contrast --dial", &file);
    assert_eq!(status, Some(0), "{report}");
    let warnings: Vec<&str> = report.lines().filter(|line| line.starts_with("warning")).collect();
    assert_eq!(
        warnings,
        ["warning: with the value `1,44`, line 13 is refused: this cluster has no store 44"]
    );
}

#[test]
fn marks_that_are_all_alike_get_a_warning() {
    let (status, report) = program("contrast --dial", &FILE.replace("writable t.a", "running 3"));
    assert_eq!(status, Some(0), "{report}");
    assert!(report.contains("warning: all values of the dial have the same marks"), "{report}");
}

#[test]
fn a_faulty_dial_fails_only_the_commands_that_need_or_check_it() {
    let file = FILE.replace("writable t.a", "not down 11");
    let notice = "The dial is left out. Line 8: expected a store of this scenario, but found `11`";
    for (arguments, expected) in [("run", 0), ("run --strict", 1), ("contrast --dial", 64)] {
        let (status, output) = program(arguments, &file);
        assert!(status == Some(expected) && output.contains(notice), "{arguments}: {output}");
    }
}

#[test]
fn a_value_that_cannot_fit_is_refused_with_the_status_of_a_limit() {
    let file = FILE.replace("1 1,2 story 1,2", "1s 40d story 1s").replace("stop store", "wait");
    let notice = "The dial is left out. Line 13, with the value `40d`: \
                  more than 31 days of simulated time\n";
    assert_eq!(program("contrast --dial", &file), (Some(2), notice.to_owned()));
}

#[test]
fn a_store_that_gets_its_id_during_the_run_is_checked_afterwards() {
    let scale_out = "step\n    echo 'tikv_servers: [{host: 10.0.1.9}]' > more.yml\n\
                     tiup cluster scale-out prod more.yml\n    wait 10s\nstep\n";
    let file = FILE.replace("step\n", scale_out);
    let with_goal = |goal| program("contrast --dial", &file.replace("writable t.a", goal));

    let (status, report) = with_goal("running 2001");
    assert_eq!(status, Some(0), "{report}");
    let (status, error) = with_goal("running 2010");
    assert!(status == Some(64) && error.contains("Line 8: expected a store"), "{error}");
}
