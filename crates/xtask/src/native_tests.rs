//! The tests that need no browser, and which of them run in which tier.

use std::path;

use anyhow::{Result, ensure};

use crate::test_program::{TESTED_PACKAGES, TestCounts, TestProgram};
use crate::workspace::{self, Workspace};

/// Parts of the names of the tests that `cargo xtask quick` leaves out: those that take
/// several seconds, and those that need a font. The scripts are slow too, but find the most.
const SLOW: &[&str] = &[
    "actions::",
    "advice::advice_",
    "blind_strategies",
    "bring_back::thirty",
    "compat::an_own_lesson",
    "compat::command_lines",
    "compat::links_",
    "compat::the_own_course",
    "compat::the_runbook_of_89868bde_becomes",
    "compat::the_seven_runs",
    "course::class::",
    "course::every_",
    "damage::",
    "determinism::",
    "diagnosis::incidents::",
    "diagnosis::random::",
    "each_lesson_of_the_course",
    "exercises::",
    "exploring::",
    "fidelity::",
    "figure::each_",
    "fuzz::",
    "images::",
    "incident::",
    "knobs::raft_queue",
    "library::each_",
    "library::the_releases",
    "library::what_is_expected",
    "limits::",
    "links::",
    "no_line_makes_the_parser_panic",
    "plan_scripts::every_",
    "playground::picture_verdict",
    "playground::suggestions_end",
    "plays::tests::",
    "scenarios::scenario_files",
    "site::",
    "snapshot::",
    "soundness::",
    "stored::no_order",
    "sweep::",
    "tests::exercise::",
    "time::play_stops",
];

/// Parts of the names of the tests that call `seeds::range`. CI runs them again with all seeds.
const RANDOM: &[&str] = &[
    "advice::advice_in_random_runs",
    "damage::damaged_files",
    "determinism::how_time_is_sliced",
    "determinism::no_seed_breaks",
    "determinism::seeds_tell",
    "diagnosis::one_source::a_simulated_cluster",
    "diagnosis::properties::less_input",
    "diagnosis::random::the_",
    "fuzz::",
    "incident::from_8_5_5_on",
    "incident::in_8_5_2_some",
    "incident::the_worlds_part",
    "incident::with_a_black_list",
    "incident::with_a_quiet_retry",
    "incident::with_both_membership",
    "library::what_is_expected_comes",
    "merges::splits_and_merges_end_well",
    "plays::tests::a_shared_play_of_a_random",
    "no_panic::random_sessions",
    "playground::picture_verdict",
    "random_clusters::the_judge",
    "rehearsal::whole_clusters",
    "sweep::tests::every_drawn_command",
    "sweep::tests::nothing_fails",
];

/// Compiles all native test programs. xtask is selected apart, as it is for running it: among the
/// others, its large dependencies would be built again.
pub(crate) fn compile(workspace: &Workspace) -> Result<Vec<TestProgram>> {
    let mut programs = TestProgram::compile(workspace, &TESTED_PACKAGES)?;
    programs.extend(TestProgram::compile(workspace, &["--package", "xtask", "--locked"])?);

    // A test that is renamed must not drop out of its tier unnoticed.
    let mut names = Vec::new();
    for program in &programs {
        names.extend(program.list(workspace)?);
    }
    for part in SLOW.iter().chain(RANDOM) {
        let is_found = names.iter().any(|name| name.contains(part));
        ensure!(is_found, "{} names {part}, but there is no such test", file!());
    }
    Ok(programs)
}

/// Runs all tests with few seeds, or those that `filters` choose.
pub(crate) fn all(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let mut counts = run(workspace, programs, filters, &[])?;
    if filters.is_empty() {
        let mut examples = workspace.cargo(&["test", "--doc"]);
        counts.add(TestCounts::from_command(
            examples.args(TESTED_PACKAGES),
            "testing the documentation's example",
        )?);
    }
    Ok(counts)
}

/// Runs the tests that are not slow. Those that `filters` choose run even if they are.
pub(crate) fn quick(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let skips: Vec<_> = SLOW.iter().flat_map(|part| ["--skip", part]).collect();
    run(workspace, programs, if filters.is_empty() { &skips } else { filters }, &[])
}

/// Runs the random tests, or those that `filters` choose, with all their seeds.
pub(crate) fn random(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let chosen = if filters.is_empty() { RANDOM } else { filters };
    run(workspace, programs, chosen, &[("ALL_SEEDS", "1")])
}

fn run(
    workspace: &Workspace,
    programs: &[TestProgram],
    arguments: &[&str],
    settings: &[(&str, &str)],
) -> Result<TestCounts> {
    let mut counts = TestCounts::default();
    for program in programs {
        let mut tests = program.command(workspace);
        tests.args(arguments).envs(settings.iter().copied());
        counts.add(TestCounts::from_command(&mut tests, "running native tests")?);
    }
    let check = if settings.is_empty() { "quick" } else { "test random" };
    for name in &counts.failed {
        println!("\nFAILED {name}\n  again: cargo xtask {check} -- {name}");
    }
    Ok(counts)
}

/// Runs the checks on data of others, which is in `folder` and no part of the project.
pub(crate) fn third_party(workspace: &Workspace, folder: &str) -> Result<()> {
    let mut tests = workspace.cargo(&["test", "--test", "third_party"]);
    workspace::run(
        tests.args(TESTED_PACKAGES).env("REGIONSCOPE_THIRD_PARTY", path::absolute(folder)?),
    )
}
