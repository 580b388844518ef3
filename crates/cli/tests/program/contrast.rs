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
fn the_full_report_has_equal_values_causes_and_met_expectations() {
    let (_, short) = contrast("pd-10350");
    let (_, full) = contrast("pd-10350 --full");
    for part in ["unsafe recovery  ", "The first difference", "because:", "  as expected"] {
        assert!(full.contains(part) && !short.contains(part), "{part}:\n{short}\n{full}");
    }
    assert_eq!(short.lines().next(), full.lines().next());
    assert_fits(&full);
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
            let fix = site::sides::recorded_fix(&story).expect("each incident has one");
            for change in fix.changes(Lang::En) {
                let source = change.pull_request.unwrap_or("proposal");
                assert!(report.contains(source), "{id} does not name {source}:\n{report}");
            }
            assert!(report.contains("first decided that at"), "{id}:\n{report}");
        }
    }

    /// `UPDATE_EXPECT=1` writes the output into both files.
    #[test]
    fn the_readme_shows_what_its_command_prints() {
        let (_, report) = contrast("tikv-18440");
        for file in [
            expect_test::expect_file!["../../../../README.md"],
            expect_test::expect_file!["../../../../docs/zh/README.md"],
        ] {
            let readme = file.data();
            assert!(readme.contains("\nregionscope contrast tikv-18440 "));
            let (before, rest) = readme.split_once("```text\n").expect("it shows an output");
            let (_, after) = rest.split_once("```\n").expect("the block ends");
            file.assert_eq(&format!("{before}```text\n{report}```\n{after}"));
        }
    }
}
