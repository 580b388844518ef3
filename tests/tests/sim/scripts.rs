//! The scripts of `tests/scripts`, and that they leave nothing out.

use anyhow::{Context, Result};
use sim::release::ReleaseBehavior;
use tests::project::{self, File};
use tests::script;

#[test]
fn scripts_come_out_as_recorded() {
    script::check_all();
}

/// The variants of an enum of `sim` that has one a line.
fn variants(name: &str) -> Result<Vec<String>> {
    let start = format!("pub enum {name} {{\n");
    let files = project::files("crates/sim/src", ".rs")?;
    let body = files.iter().find_map(|file| file.text.split_once(&start)).context(start)?.1;
    let body = body.split("\n}").next().unwrap_or_default();
    let first = body.lines().filter_map(|line| line.strip_prefix("    "));
    let names = first.filter(|line| line.starts_with(|c: char| c.is_ascii_uppercase()));
    let name = |line: &str| line.split([' ', '(', ',']).next().unwrap_or_default().to_owned();
    Ok(names.map(name).collect())
}

#[test]
fn every_event_is_recorded_in_a_script() -> Result<()> {
    let scripts = script::all();
    let records = scripts.iter().filter_map(|file| file.text.split_once("---\n"));
    let recorded: Vec<&str> = records.flat_map(|(_, record)| record.split_whitespace()).collect();
    let mut missing = variants("EventKind")?;
    missing.retain(|kind| !recorded.contains(&kind.as_str()));
    // Commands are recorded as they were typed, and a script fails if an invariant is broken.
    assert_eq!(missing, ["Commanded", "InvariantBroken"], "no script records them");
    Ok(())
}

#[test]
fn every_command_is_given_in_a_script_or_scenario() -> Result<()> {
    let scripts = script::all();
    let asked =
        scripts.iter().filter_map(|file| file.text.split("---\n").next()?.split_once("\n\n"));
    let lines = asked.flat_map(|(_, asked)| asked.lines());
    let scenarios = project::files("tests/scenarios", ".scn")?;
    let lines = lines.chain(scenarios.iter().flat_map(|file| file.text.lines()));
    let requests = lines.filter_map(|line| scenario::parse(line).ok());
    let given: String = requests.map(|request| format!("{request:?}\n")).collect();
    let is_name = |c: char| c.is_ascii_alphanumeric();
    let given: Vec<&str> = given.split(|c| !is_name(c)).collect();
    let mut missing = Vec::new();
    let parts =
        ["TableCommand", "PdCommand", "AddOperator", "Setting", "MachineCommand", "TikvTest"];
    for name in ["Command"].into_iter().chain(parts) {
        missing.extend(variants(name)?);
    }
    missing.retain(|command| !given.contains(&command.as_str()));
    // The change of a release is no line that can be typed; `links.rs` has a run with one.
    assert_eq!(missing, ["SetBehaviors"], "no script gives them");
    Ok(())
}

/// These need what no script has: see `behaviors.rs`.
const TESTED_ELSEWHERE: [ReleaseBehavior; 2] =
    [ReleaseBehavior::LeaderChoice, ReleaseBehavior::RaftQueue];

#[test]
fn every_behavior_makes_a_difference_in_a_script() {
    let scripts = script::all();
    for behavior in
        ReleaseBehavior::ALL.iter().filter(|behavior| !TESTED_ELSEWHERE.contains(behavior))
    {
        let begins = format!("\nknob {} of ", behavior.field());
        let differs = |file: &File| file.text.contains(&begins) && file.text.contains(" [");
        assert!(scripts.iter().any(differs), "no script shows what {behavior:?} changes");
    }
}
