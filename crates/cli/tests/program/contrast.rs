//! The report of `regionscope contrast`. `calls.golden` has whole reports of small runs.

use std::path::Path;

use crate::{command, outcome};

/// The exit status and the output of `contrast` in a pipe.
fn contrast(arguments: &str) -> (Option<i32>, String) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    let mut command = command(&folder, &format!("contrast {arguments}"));
    outcome(command.env_remove("COLUMNS").env("NO_COLOR", "1"))
}

fn assert_fits(report: &str) {
    assert!(report.lines().all(|line| line.chars().count() <= 80), "{report}");
}

#[test]
fn a_fix_is_told_only_of_a_run_that_it_decides() {
    let is_told = |arguments| contrast(arguments).1.contains("What the fix changes");
    assert!(is_told("pd-10350"));
    assert!(!is_told("pd-10350 --until 1s"), "PD has not decided yet");
    assert!(!is_told("pd-10350 --b 8.5.5"), "neither release has the fix");
}

#[test]
fn the_marks_of_a_dial_are_a_table_and_a_field() {
    let (status, table) = contrast("pd-6107 --dial");
    assert_eq!(status, Some(0), "{table}");
    let rows = "\
1            ✕ ✕ ✕ ✕ ✕  ✓ ✓ ✓ ✓ ✓
1,2 (story)  ✕ ✕ ✕ ✕ ✕  ✓ ✓ ✓ ✓ ✓
1,2,3        ✓ ✓ ✓ ✓ ✓  ✓ ✓ ✓ ✓ ✓
";
    assert!(table.contains(rows), "{table}");
    assert_fits(&table);

    let (_, json) = contrast("pd-6107 --dial --json --a 6.5.2 --b 6.5.0 --seed 2");
    let json: serde_json::Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!(json["dial"]["seeds"], serde_json::json!([2, 1, 3, 4, 5]));
    assert_eq!(
        json["dial"]["values"][1]["ends_well"],
        serde_json::json!(vec![[true; 5], [false; 5]])
    );

    let (status, error) = contrast("pd-10350 --dial");
    assert!(status == Some(64) && error.contains("Incidents with a dial: tikv-18440"), "{error}");
}

#[test]
fn one_line_says_whether_the_bug_of_an_incident_was_reproduced() {
    let line = |arguments| {
        contrast(arguments).1.lines().find(|line| line.starts_with("The bug ")).map(str::to_owned)
    };
    let reproduced = "The bug was reproduced on a real cluster: PD 8.5.5; TiKV 8.5.8.";
    let modelled = "The bug is simulated only. We have not reproduced it on a real cluster.";
    assert_eq!(line("pd-10350").as_deref(), Some(reproduced));
    assert!(line("pd-10924").is_some_and(|line| line.contains("cluster, with changed timing: PD")));
    assert_eq!(line("pd-5044").as_deref(), Some(modelled));
    assert_eq!(line("scale-in.scn"), None);
}

#[test]
fn the_full_report_has_equal_values_causes_and_met_expectations() {
    let (_, short) = contrast("pd-10350");
    let (_, full) = contrast("pd-10350 --full");
    for part in ["unsafe recovery  ", "The first difference", "because:", "  as expected"] {
        assert!(full.contains(part) && !short.contains(part), "{part}:\n{short}\n{full}");
    }
    assert_eq!(short.lines().next(), full.lines().next());
    assert_fits(&full);
}

#[test]
fn an_upgraded_cluster_is_named_by_both_of_its_releases() {
    let folder = tempfile::tempdir().expect("there is room");
    let scenario = "scenario own\nend 1s\nreleases 8.5.2 8.5.8\nstore 1,2,3 tikv\ntable a.b\n\
        step\nwait 20s\ntiup cluster upgrade regionscope v8.5.8\nwait 2m\n";
    std::fs::write(folder.path().join("own.scn"), scenario).expect("it can be written");

    let (_, report) = outcome(&mut command(folder.path(), "contrast own.scn"));
    assert!(report.contains("both in 8.5.2 → 8.5.8 and in 8.5.8."), "{report}");
}

#[test]
fn split_brain_is_told_before_anything_else() {
    let (_, report) = contrast("../../../tests/recorded/tikv/split-brain-852/case.scn --until 10m");
    let answer = "A Region has had two leaders in 8.5.2 and in 8.5.8: split brain.";
    assert_eq!(report.lines().next(), Some(answer));
}

mod slow {
    use scenario::library;
    use view::Lang;

    use super::*;

    #[test]
    fn each_incident_is_answered_first_and_explained_by_its_fix() {
        for id in library::incident_ids() {
            let (status, report) = contrast(id);
            assert_eq!(status, Some(0), "{report}");
            assert_fits(&report);

            let (answer, _) = report.split_once("\n\n").expect("it has paragraphs");
            assert!(!answer.contains("both"), "{id} ends alike in its releases:\n{report}");
            let story = library::load(id).expect("it is in the library");
            let fix = site::results::sides::recorded_fix(&story).expect("each incident has one");
            for change in fix.changes(Lang::En) {
                let sources =
                    if fix.is_proposed() { vec!["proposal"] } else { change.pull_requests };
                for source in sources {
                    assert!(report.contains(source), "{id} does not name {source}:\n{report}");
                }
            }
            assert!(report.contains("first behaved this way for"), "{id}:\n{report}");
        }
    }

    /// `UPDATE_EXPECT=1` writes the beginning of the output into both files.
    #[test]
    fn the_readme_shows_what_its_command_prints() {
        let (_, report) = contrast("tikv-18440");
        let (outcome, _) = report.split_once("\nWhat the fix changes").expect("the fix follows");
        for file in [
            expect_test::expect_file!["../../../../README.md"],
            expect_test::expect_file!["../../../../docs/zh/README.md"],
        ] {
            let readme = file.data();
            assert!(readme.contains("\nregionscope contrast tikv-18440 "));
            let (before, rest) = readme.split_once("```text\n").expect("it shows an output");
            let (_, after) = rest.split_once("```\n").expect("the block ends");
            file.assert_eq(&format!("{before}```text\n{outcome}```\n{after}"));
        }
    }
}
