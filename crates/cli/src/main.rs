//! `regionscope`: the simulation on the command line, with the same crates as the page.
//!
//! Start at [`CliCommand`], which lists the [`subcommands`]. They share the other modules:
//! `source.rs` loads and plays scenarios, `input.rs` reads real clusters, `terminal.rs` prints, and
//! `output.rs` writes files.

mod bundle;
mod checks;
mod comparison_output;
mod cores;
mod diagnosis_output;
mod dial;
mod download;
mod folder;
mod help;
mod input;
mod jq_process;
mod lesson_source;
mod limited;
#[cfg(test)]
mod manual_tests;
mod output;
mod overwrite;
mod progress;
mod report;
mod pd;
mod soundness;
mod source;
mod story;
mod subcommands;
mod terminal;
mod topology_files;
mod transcript;
mod wrap;

use std::process::ExitCode;

use anyhow::Result;
use clap::{CommandFactory, Parser, Subcommand};
use clap_complete::CompleteEnv;

use crate::subcommands::{
    check, conform, console, contrast, diagnose, figure, list, plan, precheck, releases, render,
    run, scorm, search, serve, site, snapshot, verify,
};

/// Simulate incidents of TiKV clusters, in one release or in two side by side
#[derive(Parser)]
#[command(name = "regionscope", version, after_help = help::examples(help::ALL))]
// Without `bin_name`, the help would say `regionscope.exe` on Windows.
#[command(bin_name = "regionscope")]
#[command(after_long_help = help::examples_and_exit_codes(help::ALL, help::ALL_CODES))]
struct Arguments {
    #[command(subcommand)]
    command: CliCommand,
    #[command(flatten)]
    color: colorchoice_clap::Color,
}

#[derive(Subcommand)]
enum CliCommand {
    /// Start a local web server for the RegionScope website, with its simulator, lessons, incidents
    /// and cluster check. Needs no internet access
    #[command(after_help = help::examples(help::SERVE))]
    Serve(serve::Options),
    /// Write the RegionScope website into a folder, as static files for any web host
    #[command(after_help = help::examples(help::SITE))]
    Site(site::Options),
    /// Simulate a scenario in one TiKV release and print its commands, their output and the outcome
    #[command(after_help = help::examples_and_exit_codes(help::RUN, help::SCENARIO_CODES))]
    Run(run::Options),
    /// Simulate a scenario in two TiKV releases and show how and why the outcomes differ
    #[command(after_help = help::examples_and_exit_codes(help::CONTRAST, help::SCENARIO_CODES))]
    Contrast(contrast::Options),
    /// Simulate a scenario in every TiKV release and report which releases have the problem
    #[command(after_help = help::examples(help::RELEASES))]
    Releases(releases::Options),
    /// Simulate random failures to find differences between two releases or weak spots in a cluster
    #[command(after_help = help::search_epilog())]
    Search(search::Options),
    /// Check whether it is safe to change a simulated table's number of TiFlash replicas
    #[command(after_help = help::examples_and_exit_codes(help::PRECHECK, help::PRECHECK_CODES))]
    Precheck(precheck::Options),
    /// Report a real cluster's faults, their causes and the commands that repair them. Does not
    /// change the cluster
    #[command(after_help = help::diagnose_epilog())]
    Diagnose(diagnose::Options),
    /// Report what `unsafe remove-failed-stores` would do to a real cluster, and what the
    /// alternatives are. Given a TiUP topology file, report which failures that cluster would
    /// survive. Does not change the cluster
    #[command(after_help = help::plan_epilog())]
    Plan(plan::Options),
    /// Save a real cluster's state from PD, for `diagnose` and `plan`. Does not change the cluster
    ///
    /// The exit status is 2 if PD does not answer, if its list of Regions is incomplete, or if one
    /// of the files exists already or cannot be written.
    #[command(after_help = help::examples(help::SNAPSHOT))]
    Snapshot(snapshot::Options),
    /// Open a console on a simulated cluster, to run pd-ctl, TiUP and SQL and to inject faults
    #[command(after_help = help::examples(help::CONSOLE))]
    Console(console::Options),
    /// Write web pages that show a scenario step by step, for documentation or a talk
    #[command(after_help = help::examples(help::FIGURE))]
    Figure(figure::Options),
    /// Export a simulation as an image, a sequence diagram, a trace or a log
    #[command(after_help = help::examples(help::RENDER))]
    Render(render::Options),
    /// List the built-in incidents and clusters, and the simulated releases
    #[command(after_help = help::examples(help::LIST))]
    List(list::Options),
    /// Run test cases of unsafe recovery against the simulated PD
    #[command(after_help = help::examples_and_exit_codes(help::CONFORM, help::CONFORM_CODES))]
    Conform(conform::Options),
    /// For course authors: play lessons and drills (practice incidents) automatically to check that
    /// they work
    #[command(after_help = help::examples_and_exit_codes(help::CHECK, help::CHECK_CODES))]
    Check(check::Options),
    /// Grade students' answers by replaying their commands in the simulator
    #[command(after_help = help::examples_and_exit_codes(help::VERIFY, help::VERIFY_CODES))]
    Verify(verify::Options),
    /// Pack a course as a SCORM 1.2 package, so that a learning platform records who has passed
    #[command(after_help = help::examples(help::SCORM))]
    Scorm(scorm::Options),
    /// Print a shell completion script for commands, flags and incidents
    #[command(after_help = help::examples(help::COMPLETIONS))]
    Completions(help::Completions),
    /// Print the manual page of regionscope or of one of its commands
    #[command(after_help = help::examples(help::MAN))]
    Man(help::Man),
}

/// The result of a command that ran without an error, which decides the exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ExitReason {
    /// As expected; exit code 0.
    AsExpected,
    /// Not as expected, and the differences have been printed; exit code 1.
    NotAsExpected,
    /// The input does not suffice for a verdict; exit code 2.
    NotEnoughData,
    /// The output was closed before all input was read, so there is no verdict; exit code 141.
    OutputClosed,
}

impl ExitReason {
    fn from_expectation(as_expected: bool) -> ExitReason {
        if as_expected { ExitReason::AsExpected } else { ExitReason::NotAsExpected }
    }
}

const NOT_ENOUGH_DATA: u8 = 2;

/// `EX_USAGE` of `sysexits.h`. clap's own code for wrong usage is 2, which is taken.
const WRONG_USAGE: u8 = 64;

/// The status that a shell reports for a program that SIGPIPE has ended.
const OUTPUT_CLOSED: u8 = 141;

/// Runs the subcommand, and converts its result into the exit code.
fn main() -> ExitCode {
    // The console runs `--jq` filters in a child process of this same program.
    if jq_process::is_child() {
        return jq_process::child_main();
    }

    // If a shell asks for completions, this prints them and exits.
    CompleteEnv::with_factory(Arguments::command).complete();

    let result = match Arguments::try_parse() {
        Ok(arguments) => {
            arguments.color.write_global();
            arguments.command.perform()
        }
        Err(error) if error.use_stderr() => {
            // A failure of standard error cannot be reported anywhere.
            let _ = error.print();
            return WRONG_USAGE.into();
        }
        // clap also returns `--help` and `--version` as errors.
        Err(help) => terminal::record_write_result(help.print())
            .map(|()| ExitReason::AsExpected)
            .map_err(Into::into),
    };

    // A failure to write the output takes precedence over the command's own result.
    match terminal::finish().and(result) {
        Ok(ExitReason::AsExpected) => ExitCode::SUCCESS,
        Ok(ExitReason::NotAsExpected) => ExitCode::FAILURE,
        Ok(ExitReason::NotEnoughData) => NOT_ENOUGH_DATA.into(),
        Ok(ExitReason::OutputClosed) => OUTPUT_CLOSED.into(),
        Err(error) => {
            terminal::print_error(&format!("{error:#}"));
            WRONG_USAGE.into()
        }
    }
}

impl CliCommand {
    /// Calls the function that implements this subcommand.
    fn perform(&self) -> Result<ExitReason> {
        // The console and the search handle Ctrl-C themselves.
        if !matches!(self, CliCommand::Console(_) | CliCommand::Search(_)) {
            output::finish_writes_on_ctrl_c()?;
        }
        match self {
            CliCommand::Serve(options) => serve::serve(options),
            CliCommand::Site(options) => site::site(options),
            CliCommand::Run(options) => run::run(options),
            CliCommand::Contrast(options) => contrast::contrast(options),
            CliCommand::Releases(options) => releases::releases(options),
            CliCommand::Search(options) => search::search(options),
            CliCommand::Precheck(options) => precheck::precheck(options),
            CliCommand::Diagnose(options) => diagnose::diagnose(options),
            CliCommand::Plan(options) => plan::plan(options),
            CliCommand::Snapshot(options) => snapshot::snapshot(options),
            CliCommand::Console(options) => console::console(options),
            CliCommand::Figure(options) => figure::figure(options),
            CliCommand::Render(options) => render::render(options),
            CliCommand::List(options) => list::list(options),
            CliCommand::Conform(options) => conform::conform(options),
            CliCommand::Check(options) => check::check(options),
            CliCommand::Verify(options) => verify::verify(options),
            CliCommand::Scorm(options) => scorm::scorm(options),
            CliCommand::Completions(options) => options.print(),
            CliCommand::Man(options) => options.print(),
        }
    }
}
