//! `render --format mermaid`.

use std::fs;

use crate::{command, outcome};

const FILE: &str = "scenario own
releases 8.5.8
store 1,2,3 tikv
table t.a
region 10 table t.a rows .. leader 1 voters 1 2 3
step
    wait 5s
step
    stop store 1
    wait 30s
";

/// The exit status and the output of `render` with these arguments.
fn render(arguments: &str) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    fs::write(folder.path().join("own.scn"), FILE).expect("it is writable");
    outcome(command(folder.path(), &format!("render own.scn {arguments}")).env("NO_COLOR", "1"))
}

#[test]
fn the_diagram_begins_with_the_last_step_unless_another_time_is_given() {
    let (status, last_step) = render("--format mermaid --region 10");
    assert_eq!(status, Some(0), "{last_step}");
    assert!(
        last_step.contains("Vote for me in election term 7") && !last_step.contains("term 6"),
        "{last_step}"
    );

    let (_, whole_run) = render("--format mermaid --region 10 --from 0s");
    assert!(whole_run.contains("s1->>s2: 00:00 Vote for me in election term 6"), "{whole_run}");
}

#[test]
fn the_default_region_is_the_one_that_the_last_look_opens() {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    let render = |region: &str| {
        outcome(&mut command(folder.path(), &format!("render pd-10924 --format mermaid{region}")))
    };
    let (status, diagram) = render("");
    assert!(status == Some(0) && diagram.starts_with("sequenceDiagram"), "{diagram}");
    assert_eq!(render(" --region 30"), (status, diagram));
}

#[test]
fn a_wrong_region_or_format_is_refused() {
    for (arguments, error) in [
        ("--format mermaid --region 11", "this run has no Region 11"),
        ("--format mermaid", "choose it, as in `--region 10`"),
        ("--format svg --region 10", "--region is only for mermaid"),
    ] {
        let (status, output) = render(arguments);
        assert!(status != Some(0) && output.contains(error), "{arguments}: {output}");
    }
}
