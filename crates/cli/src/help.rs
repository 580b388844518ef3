//! The extra text of `--help`, and the manual pages and shell completions that are generated from
//! the same definitions.

use std::ffi::OsStr;

use anyhow::{Context, Result};
use clap::builder::StyledStr;
use clap::{Args, CommandFactory, ValueEnum};
use clap_complete::aot::Shell;
use clap_complete::engine::{CompletionCandidate, PathCompleter, ValueCompleter};
use clap_complete::env::Shells;
use scenario::library;

use crate::terminal::{self, HEADING};
use crate::{Arguments, ExitReason};

/// Commands that can be copied, each with its purpose. A test parses every one.
pub(crate) type Examples = &'static [(&'static str, &'static str)];

pub(crate) const ALL: Examples = &[
    ("regionscope list", "List the built-in incidents"),
    ("regionscope run tikv-18440", "Replay an incident in the release with the bug"),
    ("regionscope contrast tikv-18440", "Compare the incident before and after its fix"),
    ("regionscope console", "Type commands into a simulated cluster"),
];
pub(crate) const RUN: Examples = &[
    ("regionscope run 18440", "Run an incident, given by its number"),
    (
        "regionscope run 18440 --until 1h30m --log-level warn",
        "Stop after 90 minutes and print the warnings and errors in the logs",
    ),
    ("regionscope run mine.scn --tikv 8.5.8", "Run your own scenario file in 8.5.8"),
    ("regionscope run - --json", "Read the scenario from standard input and print JSON"),
];
pub(crate) const CONTRAST: Examples = &[
    ("regionscope contrast 18440", "Compare the releases before and after the fix"),
    (
        "regionscope contrast 18440 --full",
        "Also print the equal results, and what the scenario predicts",
    ),
    ("regionscope contrast mine.scn --a 7.5.0 --b 8.5.8", "Compare two releases of your choice"),
];
pub(crate) const RELEASES: Examples = &[
    ("regionscope releases 18440", "Show which releases have this bug, and what fixed it"),
    (
        "regionscope releases mine.scn --tikv 7.5.2",
        "Show which upgrade from 7.5.2 avoids the problem",
    ),
];
pub(crate) const SEARCH: Examples = &[
    (
        "regionscope search playground --a 8.5.2 --b 8.5.8 --time 10s",
        "Search for ten seconds for differences between two releases",
    ),
    (
        "regionscope search cluster --a 7.5.2",
        "Simulate the cluster saved in the folder `cluster`, and find its weak spots",
    ),
    (
        "regionscope search mine.scn --tries 500 --seed 7 --json",
        "Fix the seed and the number of tries, to get the same results every time",
    ),
];
pub(crate) const PRECHECK: Examples = &[
    ("regionscope precheck 18440 tpcc.stock", "Check the table at the end of the incident"),
    (
        "regionscope precheck 18440 tpcc.stock --at 3m --tikv 8.5.8",
        "Check the table three minutes into the incident, in 8.5.8",
    ),
];
pub(crate) const DIAGNOSE: Examples = &[
    ("regionscope diagnose store.json region.json tikv.log", "Read pd-ctl's output and a log"),
    ("regionscope diagnose cluster --full", "Print each finding's evidence and steps too"),
    ("regionscope diagnose --pd http://10.0.1.10:2379 --json", "Read from PD and print JSON"),
    (
        "regionscope diagnose cluster --before 'restart host 10.0.1.4'",
        "Check whether a machine can be restarted safely",
    ),
];
pub(crate) const PLAN: Examples = &[
    (
        "regionscope plan store.json region.json",
        "Read the output of `pd-ctl store` and `pd-ctl region`",
    ),
    ("regionscope plan cluster --failed 4,7", "Read a folder and treat stores 4 and 7 as failed"),
    ("regionscope plan cluster --tikv 8.5.2,8.5.8", "Compare the recovery in two releases"),
    (
        "regionscope plan topology.yaml --set max-replicas=5",
        "See which failures a topology would survive with five replicas",
    ),
    ("regionscope plan - --json < region.json", "Read standard input and print JSON"),
];
pub(crate) const SNAPSHOT: Examples = &[
    ("regionscope snapshot --pd http://10.0.1.10:2379 cluster", "Save into the folder `cluster`"),
    ("regionscope plan cluster", "Plan a recovery from the saved files, without access to PD"),
    (
        "regionscope snapshot --pd https://10.0.1.10:2379 --cacert ca.pem --cert client.pem \
         --key client-key.pem cluster",
        "Connect with TLS",
    ),
];
pub(crate) const CONSOLE: Examples = &[
    ("regionscope console", "Open a small, healthy cluster"),
    ("regionscope console 18440 --at 3m", "Start three minutes into an incident"),
    ("regionscope console < commands.txt", "Run the commands in a file, one per line"),
];
pub(crate) const RENDER: Examples = &[
    (
        "regionscope render 18440 --format svg --at 3m > picture.svg",
        "Draw the cluster after three minutes",
    ),
    ("regionscope render 18440 --format mermaid --lang zh", "Print a Region's messages in Chinese"),
];
pub(crate) const SERVE: Examples = &[
    ("regionscope serve --open", "Accept only local connections and open a browser"),
    ("regionscope serve --host 0.0.0.0", "Let other machines on the network connect"),
];
pub(crate) const SITE: Examples =
    &[("regionscope site --out public", "Write the website into the folder `public`")];
pub(crate) const FIGURE: Examples = &[
    ("regionscope figure 18440 --out docs/figure", "Write the pages into a folder for a web host"),
    ("regionscope figure 18440 --single-file", "Write one HTML file that works offline"),
    ("regionscope figure basics 18440 --single-file", "Join two scenarios into one slide show"),
];
pub(crate) const LIST: Examples = &[
    ("regionscope list", "Print the list as text"),
    ("regionscope list --tikv 7.5.6", "Show which built-in incidents can happen in 7.5.6"),
    ("regionscope list --json", "Print the list as JSON"),
];
pub(crate) const CONFORM: Examples =
    &[("regionscope conform tests/cases/recovery_rules.json", "Run every case in a file")];
pub(crate) const VERIFY: Examples = &[
    ("regionscope verify answer.scn", "Check one answer that was saved as a file"),
    ("regionscope verify - < links.txt", "Check every link in a text copied from a chat"),
    ("regionscope verify --by-student - < chat.txt", "Print each student's score in the course"),
    (
        "regionscope verify --exercise mine.scn --csv - < chat.txt",
        "Check answers to your own exercise and print CSV",
    ),
];
pub(crate) const SCORM: Examples = &[
    ("regionscope scorm --out course.zip", "Pack the built-in course"),
    (
        "regionscope scorm my-course.txt --pass 70 --out course.zip",
        "Pack your own course, with a pass mark of 70%",
    ),
];
pub(crate) const CHECK: Examples = &[
    ("regionscope check mine.scn", "Check your own lesson"),
    ("regionscope check --tickets 100", "Check the first 100 drills"),
];
pub(crate) const COMPLETIONS: Examples = &[
    ("source <(regionscope completions bash)", "Add this line to ~/.bashrc"),
    ("source <(regionscope completions zsh)", "Add this line to ~/.zshrc"),
    ("regionscope completions fish | source", "Add this line to ~/.config/fish/config.fish"),
];
pub(crate) const MAN: Examples = &[
    ("regionscope man | man -l -", "Read the manual page"),
    ("regionscope man run > regionscope-run.1", "Save the page of `run`, to install it"),
];

/// The examples as `--help` shows them.
pub(crate) fn examples(examples: Examples) -> StyledStr {
    format_examples(examples).into()
}

/// The examples of `search`, and its exit codes.
pub(crate) fn search_epilog() -> StyledStr {
    let codes = "0   no difference between the releases and no weak spot was found\n  \
                 1   the releases differ, or failures made a table unavailable or lost a write\n  \
                 64  wrong usage, or a file cannot be read or written";
    format_epilog(SEARCH, codes)
}

/// The meaning of each exit code, from 0 upwards, for a command that checks a result.
pub(crate) type ExitCodes = &'static [&'static str];

const STOPPED_EARLY: &str = "no result: the simulation was too long and was stopped early";

pub(crate) const ALL_CODES: ExitCodes = &[
    "the command succeeded and found no problem",
    "the command found a problem, such as a fault in the cluster or a wrong answer",
    "no result: input data is missing, or the simulation was too long and was stopped early",
];
pub(crate) const SCENARIO_CODES: ExitCodes = &[
    "the results are as the scenario predicts, even if it predicts a bug",
    "a result differs from what the scenario predicts or requires",
    STOPPED_EARLY,
];
pub(crate) const PRECHECK_CODES: ExitCodes = &[
    "it is safe to change the number of TiFlash replicas",
    "it is not safe to change the number of TiFlash replicas",
    STOPPED_EARLY,
];
pub(crate) const CONFORM_CODES: ExitCodes = &["every test case passed", "a test case failed"];
pub(crate) const CHECK_CODES: ExitCodes =
    &["every checked lesson or drill works", "a lesson or drill does not work"];
pub(crate) const VERIFY_CODES: ExitCodes = &[
    "every answer solves its exercise; with --by-student, every student passed",
    "an answer was not accepted, or none was found; with --by-student, a student did not pass",
];

/// The examples and the exit codes of a command that checks whether a result is as expected.
pub(crate) fn examples_and_exit_codes(examples: Examples, meanings: ExitCodes) -> StyledStr {
    let mut lines: Vec<_> =
        meanings.iter().enumerate().map(|(code, meaning)| format!("{code}   {meaning}")).collect();
    lines.push("64  wrong usage, an invalid input file, or output that cannot be written".into());
    format_epilog(examples, &lines.join("\n  "))
}

/// The examples of `diagnose`, and its exit codes.
pub(crate) fn diagnose_epilog() -> StyledStr {
    let codes = "0   the cluster is healthy; with --before, the command is safe\n  \
                 1   the cluster is degraded or unavailable; with --before, the command is \
                 unsafe\n  2   there is not enough data to tell\n  \
                 64  wrong usage, or output that cannot be written";
    format_epilog(DIAGNOSE, codes)
}

/// The examples of `plan`, and its exit codes.
pub(crate) fn plan_epilog() -> StyledStr {
    let codes = "0   every Region has its majority\n  1   a Region has lost its majority\n  \
                 2   there is not enough data, or --failed leaves out a store that sends \
                 no heartbeats\n  \
                 64  wrong usage, or output that cannot be written";
    format_epilog(PLAN, codes)
}

fn format_epilog(examples: Examples, codes: &str) -> StyledStr {
    format!("{}\n\n{HEADING}Exit status:{HEADING:#}\n  {codes}", format_examples(examples)).into()
}

fn format_examples(examples: Examples) -> String {
    let lines =
        examples.iter().map(|(command, purpose)| format!("\n  {command}\n          {purpose}"));
    format!("{HEADING}Examples:{HEADING:#}{}", lines.collect::<String>())
}

/// For which shell.
#[derive(Args)]
pub(crate) struct Completions {
    /// The shell for which to print the script
    shell: Shell,
}

impl Completions {
    /// Prints the shell's completion script. The script calls this program for the candidates, so
    /// it never goes out of date.
    pub(crate) fn print(&self) -> Result<ExitReason> {
        let name = self.shell.to_possible_value().context("every shell has a name")?;
        let shells = Shells::builtins();
        let shell = shells.completer(name.get_name()).context("this shell cannot complete")?;

        // The program's name is the script's name, the command to complete, and the one to call.
        // `COMPLETE` is the environment variable by which the script asks for candidates.
        let program = env!("CARGO_BIN_NAME");
        let mut script = Vec::new();
        shell.write_registration("COMPLETE", program, program, program, &mut script)?;
        terminal::print_document(&script)?;
        Ok(ExitReason::AsExpected)
    }
}

/// Of what.
#[derive(Args)]
pub(crate) struct Man {
    /// The command whose manual page to print [default: the page of regionscope itself]
    command: Option<String>,
}

impl Man {
    /// Prints the manual page of the program or of one subcommand, in roff.
    pub(crate) fn print(&self) -> Result<ExitReason> {
        // Building gives the subcommands their full names and the global options.
        let mut command = Arguments::command().disable_help_subcommand(true);
        command.build();
        if let Some(name) = &self.command {
            let subcommand = command.find_subcommand(name);
            command = subcommand.with_context(|| format!("there is no command {name}"))?.clone();
        }

        let mut page = Vec::new();
        clap_mangen::Man::new(command).render(&mut page)?;
        terminal::print_document(&page)?;
        Ok(ExitReason::AsExpected)
    }
}

/// The shell completions for a scenario argument that begins with `prefix`: the library's incidents
/// and clusters, and files.
pub(crate) fn complete_scenario(prefix: &OsStr) -> Vec<CompletionCandidate> {
    let mut candidates = Vec::new();
    for (id, title) in library::story_titles().chain(library::cluster_titles()) {
        if prefix.to_str().is_some_and(|prefix| id.starts_with(prefix)) {
            let help = title.get(view::Lang::En).to_owned();
            candidates.push(CompletionCandidate::new(id).help(Some(help.into())));
        }
    }
    candidates.extend(PathCompleter::file().complete(prefix));
    candidates
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[test]
    fn every_example_is_read_by_the_definitions_it_explains() {
        let all = [
            ALL,
            SERVE,
            SITE,
            RUN,
            CONTRAST,
            PRECHECK,
            PLAN,
            SNAPSHOT,
            CONSOLE,
            RENDER,
            LIST,
            CONFORM,
            COMPLETIONS,
            MAN,
            RELEASES,
            SEARCH,
            DIAGNOSE,
            FIGURE,
            VERIFY,
            SCORM,
            CHECK,
        ];
        for (example, _) in all.into_iter().flatten() {
            let command = example.trim_start_matches("source <(").split([')', '|', '>', '<']);
            let words = command.into_iter().next().unwrap_or_default().split_whitespace();
            let read = Arguments::try_parse_from(words);
            assert!(
                read.is_ok(),
                "{example}: {}",
                read.err().map_or_else(String::new, |e| e.to_string())
            );
        }
    }

    #[test]
    fn every_command_shows_examples() {
        let mut command = Arguments::command();
        for command in command.get_subcommands_mut() {
            let help = command.render_help().to_string();
            assert!(help.contains("\nExamples:\n  "), "{help}");
        }
    }

    #[test]
    fn incidents_are_completed_by_id() {
        let found = complete_scenario(OsStr::new("tikv-184"));
        let found: Vec<_> = found.iter().map(|found| found.get_value()).collect();
        assert_eq!(found, ["tikv-18440", "tikv-18458"]);
    }
}
