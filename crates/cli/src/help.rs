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
    ("regionscope list", "which incidents there are"),
    ("regionscope run tikv-18440", "an incident, as it happened"),
    ("regionscope contrast tikv-18440", "the same incident before and after its fix"),
    ("regionscope console", "a cluster of your own, to type commands into"),
];
pub(crate) const RUN: Examples = &[
    ("regionscope run 18440", "an incident by its number, or by its issue's address"),
    ("regionscope run 18440 --until 1h30m --log-level warn", "and the log, without INFO"),
    ("regionscope run mine.scn --tikv 8.5.8", "a scenario of your own"),
    ("regionscope run - --json", "from standard input, for another program"),
];
pub(crate) const CONTRAST: Examples = &[
    ("regionscope contrast 18440", "the release with the fault, and the one with the fix"),
    ("regionscope contrast mine.scn --a 7.5.0 --b 8.5.8", "two releases of your choice"),
];
pub(crate) const RELEASES: Examples = &[
    ("regionscope releases 18440", "which releases have this bug, and which behavior fixes it"),
    ("regionscope releases mine.scn --tikv 7.5.2", "and which upgrade from your release helps"),
];
pub(crate) const SEARCH: Examples = &[
    ("regionscope search playground --a 8.5.2 --b 8.5.8 --time 10s", "differences between two"),
    ("regionscope search cluster --a 7.5.2", "the fewest failures that harm a real cluster"),
    ("regionscope search mine.scn --tries 500 --seed 7 --json", "the same findings each time"),
];
pub(crate) const PRECHECK: Examples = &[
    ("regionscope precheck 18440 tpcc.stock", "at the end of the incident"),
    ("regionscope precheck 18440 tpcc.stock --at 3m --tikv 8.5.8", "in the midst of it"),
];
pub(crate) const DIAGNOSE: Examples = &[
    ("regionscope diagnose store.json region.json tikv.log", "the output of pd-ctl, and a log"),
    ("regionscope diagnose --pd http://10.0.1.10:2379 --json", "asks PD, for another program"),
    ("regionscope diagnose cluster --before 'restart host 10.0.1.4'", "as a gate in a script"),
];
pub(crate) const PLAN: Examples = &[
    ("regionscope plan store.json region.json", "what `pd-ctl store` and `pd-ctl region` printed"),
    ("regionscope plan cluster --failed 4,7", "a folder, if exactly stores 4 and 7 had failed"),
    ("regionscope plan cluster --tikv 8.5.2,8.5.8", "before and after an upgrade"),
    ("regionscope plan - --json < region.json", "from standard input, for another program"),
];
pub(crate) const SNAPSHOT: Examples = &[
    ("regionscope snapshot --pd http://10.0.1.10:2379 cluster", "into a new folder"),
    ("regionscope plan cluster", "then, also without a network"),
    (
        "regionscope snapshot --pd https://10.0.1.10:2379 --cacert ca.pem --cert client.pem \
         --key client-key.pem cluster",
        "with TLS",
    ),
];
pub(crate) const CONSOLE: Examples = &[
    ("regionscope console", "a small, healthy cluster"),
    ("regionscope console 18440 --at 3m", "three minutes into an incident"),
    ("regionscope console < commands.txt", "commands from a file, one a line"),
];
pub(crate) const RENDER: Examples = &[
    ("regionscope render 18440 --format svg --at 3m > picture.svg", "who has a peer where"),
    ("regionscope render 18440 --format mermaid --lang zh", "who did what, in Chinese"),
];
pub(crate) const SERVE: Examples = &[
    ("regionscope serve --open", "on this machine"),
    ("regionscope serve --host 0.0.0.0", "for everybody in the room"),
];
pub(crate) const SITE: Examples = &[("regionscope site --out public", "a folder for any web host")];
pub(crate) const FIGURE: Examples = &[
    ("regionscope figure 18440 --out docs/figure", "a folder for any web host"),
    ("regionscope figure 18440 --single-file", "one file, to be opened without a network"),
];
pub(crate) const LIST: Examples =
    &[("regionscope list", "to read"), ("regionscope list --json", "for another program")];
pub(crate) const CONFORM: Examples =
    &[("regionscope conform tests/cases/recovery_rules.json", "every case of a file")];
pub(crate) const VERIFY: Examples = &[
    ("regionscope verify answer.scn", "a run that was saved as a file"),
    ("regionscope verify - < links.txt", "the links of a whole class, as a chat shows them"),
    ("regionscope verify --exercise mine.scn --csv - < chat.txt", "answers to your own exercise"),
];
pub(crate) const CHECK: Examples = &[
    ("regionscope check mine.scn", "your own lesson"),
    ("regionscope check --tickets 100", "a hundred drills"),
];
pub(crate) const COMPLETIONS: Examples = &[
    ("source <(regionscope completions bash)", "in ~/.bashrc"),
    ("source <(regionscope completions zsh)", "in ~/.zshrc"),
    ("regionscope completions fish | source", "in ~/.config/fish/config.fish"),
];
pub(crate) const MAN: Examples = &[
    ("regionscope man | man -l -", "to read"),
    ("regionscope man run > regionscope-run.1", "to install"),
];

/// The examples as `--help` shows them.
pub(crate) fn examples(examples: Examples) -> StyledStr {
    format_examples(examples).into()
}

/// The examples of `search`, and its exit codes.
pub(crate) fn search_epilog() -> StyledStr {
    format_epilog(SEARCH, "0   nothing was found\n  1   something was found\n  64  wrong usage")
}

/// The examples and the exit codes of a command that checks whether a result is as expected.
pub(crate) fn examples_and_exit_codes(examples: Examples) -> StyledStr {
    let codes = "0   as expected\n  1   not as expected\n  64  wrong usage, or a file with errors";
    format_epilog(examples, codes)
}

/// The examples of `diagnose`, and its exit codes.
pub(crate) fn diagnose_epilog() -> StyledStr {
    let codes = "0   healthy; with --before, safe\n  1   degraded or unavailable; with --before, \
                 unsafe\n  2   unknown\n  64  wrong usage";
    format_epilog(DIAGNOSE, codes)
}

/// The examples of `plan`, and its exit codes.
pub(crate) fn plan_epilog() -> StyledStr {
    let codes = "0   every Region has its majority\n  1   a Region has lost its majority\n  \
                 2   not enough data, or dead stores are not among the failed\n  64  wrong usage";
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
    /// The shell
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
    /// The command whose page to print; regionscope's own if absent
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
    for (id, title) in library::incident_titles().chain(library::cluster_titles()) {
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
