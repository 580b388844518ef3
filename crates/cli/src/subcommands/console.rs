//! `regionscope console`: a prompt for typing commands into a simulated cluster. It accepts the
//! commands of the page's console and of scenario files, and a few of its own.

mod editor;
mod save;

use std::io::{self, BufRead, IsTerminal, Write};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context, Result};
use clap::Args;
use clap_complete::engine::ArgValueCompleter;
use scenario::withdrawn::Withdrawals;
use scenario::{
    ClusterConfig, ClusterTarget, RecordedInput, Request, Run, RunInput, SavedRun,
    SimulatedCluster, lesson_help, split_pasted,
};
use sim::Millis;
use sim::ids::SECOND;
use tool_output::answer::Precheck;
use view::Lang;
use view::export::summary::ClusterSummary;
use view::why::refused::{command_hint, full_width_hint};
use view::words::clock::Elapsed;

use crate::overwrite::WriteOutcome;
use crate::progress::ProgressLine;
use crate::source::{self, Playback, ScenarioSource};
use crate::terminal::{self, BAD, BOLD, DIM};
use crate::transcript::{Transcript, prompt};
use crate::{ExitReason, help, limited, report};
use editor::{Editor, PromptInput};

/// A longer command, such as a pasted file, is cut short when it is printed back.
const MAX_ECHOED_CHARS: usize = 1_000;

/// The cluster, and its moment.
#[derive(Args)]
pub(crate) struct Options {
    /// The incident, scenario file, TiUP topology or link whose cluster to simulate [default: a
    /// small, healthy cluster]
    #[arg(default_value = "own-cluster", hide_default_value = true)]
    #[arg(add = ArgValueCompleter::new(help::complete_scenario))]
    scenario: String,
    /// The release of TiKV and PD to simulate [default: the scenario's first release; for an
    /// incident, the one with the bug]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_typed_release)]
    tikv: Option<ClusterConfig>,
    /// First play the scenario up to this simulated time, such as 90s or 1h30m [default: the start
    /// of the scenario]
    #[arg(long, value_name = "TIME", value_parser = source::parse_time)]
    at: Option<Millis>,
    /// The random seed of the simulation [default: the seed of the scenario]
    #[arg(long)]
    seed: Option<u64>,
}

/// The usage and description of the commands that only this console has.
pub(crate) const CONSOLE_COMMANDS: [(&str, &str); 4] = [
    ("summary", "Show what was lost and what is missing, as `regionscope run` does at the end"),
    ("step [N]", "List the scenario's steps, or run one"),
    (
        "save [--force] FILE",
        "Save the run as a scenario file, which `regionscope run` and the web page can open",
    ),
    ("exit", "Leave; so does Ctrl-D"),
];

/// The simulated time that passes after each typed command, as time would on a real cluster.
const COMMAND_DURATION_MS: u64 = SECOND;

/// The ANSI escape codes that move the cursor to the top left corner, and erase the screen.
const CLEAR_SCREEN: &str = "\x1b[H\x1b[2J";

/// Opens the console: interactively on a terminal, and otherwise with commands from standard input.
pub(crate) fn console(options: &Options) -> Result<ExitReason> {
    let Options { scenario, tikv, at, seed } = options;
    let source = ScenarioSource { scenario: scenario.clone(), seed: *seed };
    let mut saved = source.load_single_cluster(*tikv)?;
    if let Some(at) = at {
        saved = cut_off_at(saved, *at)?;
    }

    let run = Run::replay(saved.scenario, &saved.record)?;
    let mut console = Console::new(run);
    if io::stdin().is_terminal() {
        console.run_interactively()
    } else {
        console.run_from_input(io::stdin().lock())
    }
}

/// Plays a saved run until `at`, and returns it cut off there. If a step is in progress then, its
/// remaining lines must not run in the console, so the commands so far are recorded as typed ones.
fn cut_off_at(saved: SavedRun, at: Millis) -> Result<SavedRun> {
    let run = Playback::begin(saved.clone(), Some(at))?.play_to_end(|_| {}).run;
    if run.is_idle() {
        return Ok(SavedRun { record: run.record().clone(), ..saved });
    }

    // Waits and queries are left out: each command is recorded with its own time.
    let commands =
        run.issued().iter().filter(|issued| matches!(issued.request, Request::Command(_)));
    let inputs = commands.map(|issued| RecordedInput {
        at: issued.at,
        action: RunInput::Issue { request: issued.request.clone(), target: ClusterTarget::All },
    });
    let mut record = saved.record;
    record.inputs = inputs.collect();
    record.until = at;
    Ok(SavedRun { record, ..saved })
}

/// A run into which commands are typed.
struct Console {
    run: Run,
    transcript: Transcript,
    /// Whether a command was refused or not understood.
    has_failed: bool,
    /// Whether Ctrl-C was pressed since the last prompt.
    is_interrupted: Arc<AtomicBool>,
}

/// Whether the console continues after a line.
#[derive(PartialEq, Eq)]
enum AfterLine {
    Continue,
    Exit,
}

impl Console {
    fn new(mut run: Run) -> Console {
        let transcript = Transcript::attach(&mut run);
        Console { run, transcript, has_failed: false, is_interrupted: Arc::default() }
    }

    /// Greets the user, and then executes the lines typed at the prompt until the user leaves.
    fn run_interactively(&mut self) -> Result<ExitReason> {
        let mut out = terminal::stdout();
        let config = self.run.clusters()[0].config();
        let release = config.release_name(self.run.scenario()).unwrap_or_default();
        let title = self.run.scenario().title.get(Lang::En);
        writeln!(out, "{BOLD}{title}{BOLD:#}  TiKV {release}")?;
        let hint = "Each command takes one simulated second; `wait 10m` lets more time pass. \
             `help` lists commands.";
        writeln!(out, "{DIM}{hint}{DIM:#}")?;
        drop(out);

        // Catch Ctrl-C only in this mode: without a prompt to return to, it should end the program.
        signal_hook::flag::register(signal_hook::consts::SIGINT, Arc::clone(&self.is_interrupted))?;
        let mut editor = Editor::new();
        loop {
            let cluster = &self.run.clusters()[0].cluster;
            let lines = match editor.read(prompt(self.run.now()), cluster)? {
                PromptInput::Lines(lines) => lines,
                PromptInput::Canceled => continue,
                PromptInput::End => return Ok(ExitReason::AsExpected),
            };
            // Forget a Ctrl-C that interrupted an earlier command.
            self.is_interrupted.store(false, Ordering::Relaxed);

            // Tell the user why a command after `#` does nothing.
            if scenario::is_commented_command(&lines) {
                writeln!(terminal::stdout(), "{}", view::Lang::En.text("console-comment"))?;
            }
            for line in split_pasted(lines.lines()) {
                // A single typed line is already on the screen. Each of several pasted lines is
                // printed again, so that it stands above its answer.
                let should_echo = line != lines.trim();
                if self.execute_line(&line, should_echo)? == AfterLine::Exit {
                    return Ok(ExitReason::AsExpected);
                }
                if self.is_interrupted.load(Ordering::Relaxed) {
                    writeln!(terminal::stdout(), "interrupted at {}", Elapsed(self.run.now()))?;
                    break;
                }
            }
        }
    }

    /// Executes the lines from a file or a pipe, and prints each with its answer.
    fn run_from_input(&mut self, mut input: impl BufRead) -> Result<ExitReason> {
        // Stop at the first read error, and report it after the lines before it have run.
        let mut read_result = Ok(());
        let texts = std::iter::from_fn(|| limited::read_next_lines(&mut input).transpose());
        let texts = texts.map_while(|text| text.map_err(|error| read_result = Err(error)).ok());
        let lines = texts.flat_map(|text| {
            // Old Mac programs end lines with a carriage return alone.
            text.lines().flat_map(|line| line.split('\r')).map(str::to_owned).collect::<Vec<_>>()
        });
        // A script may have commented a command out on purpose, so this is a note and no failure.
        let lines = lines.inspect(|line| {
            if scenario::is_commented_command(line) {
                let hint = Lang::En.text("console-comment");
                terminal::print_note(&format!("{}\n{hint}", line.trim()));
            }
        });
        for line in split_pasted(lines) {
            // The input may be endless, so stop without a verdict once nobody reads the output.
            if terminal::is_closed() {
                return Ok(ExitReason::OutputClosed);
            }
            let should_echo = true;
            if self.execute_line(&line, should_echo)? == AfterLine::Exit {
                break;
            }
        }
        read_result.context("cannot read standard input")?;
        Ok(ExitReason::from_expectation(!self.has_failed))
    }

    /// Executes one of the console's own commands, or else a command for the simulation, and prints
    /// the answer. With `should_echo`, the prompt and the line are printed first.
    fn execute_line(&mut self, line: &str, should_echo: bool) -> Result<AfterLine> {
        let mut out = terminal::stdout();
        let prompt = prompt(self.run.now());
        if should_echo {
            match line.char_indices().nth(MAX_ECHOED_CHARS) {
                Some((end, _)) => writeln!(out, "{prompt}{BOLD}{}…{BOLD:#}", &line[..end])?,
                None => writeln!(out, "{prompt}{BOLD}{line}{BOLD:#}")?,
            }
            out.flush()?;
        }

        let words: Vec<&str> = line.split_whitespace().collect();
        match words.as_slice() {
            ["exit" | "quit" | "\\q"] => return Ok(AfterLine::Exit),
            ["clear"] if io::stdout().is_terminal() => write!(io::stdout(), "{CLEAR_SCREEN}")?,
            // A file or a pipe has no screen to clear.
            ["clear"] => {}
            ["summary"] => {
                let SimulatedCluster { cluster, release, .. } = &self.run.clusters()[0];
                report::print_facts(&ClusterSummary::new(cluster, *release), &mut out)?;
            }
            ["precheck", table] => self.precheck_table(&mut out, table)?,
            ["step"] => self.list_steps(&mut out)?,
            ["step", number] => self.run_step(&mut out, number)?,
            ["save", "--force"] => self.print_failure(&mut out, "usage: save [--force] FILE")?,
            ["save", "--force", file] | ["save", file, "--force"] => {
                self.save(&mut out, file, true)?;
            }
            ["save", file] => self.save(&mut out, file, false)?,
            _ => match self.parse_typed(line) {
                Ok(requests) => self.issue_requests(&mut out, requests)?,
                Err(error) => {
                    // Point a caret at the error's column in the line above, and add a hint.
                    let padding =
                        " ".repeat(prompt.len() + (error.column - 1).min(MAX_ECHOED_CHARS));
                    self.print_failure(&mut out, &format!("{padding}^\n{error}"))?;
                    if let Some(hint) =
                        full_width_hint(line).or(error.problem.hint_key().map(command_hint))
                    {
                        let has_console = true;
                        writeln!(out, "{DIM}{}{DIM:#}", hint.text(has_console, Lang::En))?;
                    }
                }
            },
        }
        out.flush()?;
        Ok(AfterLine::Continue)
    }

    /// Parses a line for the cluster. The user's own cluster takes its name from a TiUP command.
    fn parse_typed(&mut self, line: &str) -> Result<Vec<Request>, scenario::ParseError> {
        if let Some(named) = self.run.scenario_named_by(line) {
            self.run.reword(named);
        }
        let target = ClusterTarget::All;
        self.run.parse_typed(line, target, &self.run.node_names(target))
    }

    /// Saves the run in `file`, and says how that went.
    fn save(&mut self, out: &mut impl Write, file: &str, force: bool) -> io::Result<()> {
        match save::save(&self.run, Path::new(file), force) {
            Ok(WriteOutcome::Created) => {}
            Ok(WriteOutcome::Replaced) => writeln!(out, "replaced the earlier run in {file}")?,
            Err(error) => return self.print_failure(out, &format!("{error:#}")),
        }
        writeln!(out, "saved; `regionscope run {file}` runs it again")
    }

    /// Prints whether the table's TiFlash replicas can be changed safely. Unlike the same query in
    /// a scenario, this also searches for advice, which takes seconds.
    fn precheck_table(&mut self, out: &mut impl Write, table: &str) -> io::Result<()> {
        let cluster = &self.run.clusters()[0].cluster;
        let mut precheck = match Precheck::new(cluster, table, Lang::En) {
            Ok(precheck) => precheck,
            Err(refusal) => return self.print_failure(out, &refusal),
        };
        let mut progress = ProgressLine::new();
        view::guide::add_advice(&mut precheck, cluster, || progress.show_advice_search());
        drop(progress);
        writeln!(out, "{}", precheck.text(Lang::En))
    }

    /// Sends a line's requests to the simulation, and prints the answers. That to `help` is framed
    /// by the scenario's own commands and those of this console.
    fn issue_requests(&mut self, out: &mut impl Write, requests: Vec<Request>) -> Result<()> {
        let is_help = requests == [Request::Query(scenario::Query::Help)];
        let is_wait = matches!(requests[..], [Request::Wait(_)]);
        if is_help {
            write!(out, "{}", lesson_help(&self.run.scenario().real_commands(), Lang::En))?;
        }

        for request in requests {
            self.run.issue(request, ClusterTarget::All);
        }
        self.advance_until_idle();
        // Time passes while a command is typed on a real cluster. A wait has its own duration.
        if !is_wait {
            self.run.advance(self.run.now().after(COMMAND_DURATION_MS));
        }

        for exchange in self.transcript.take() {
            exchange.print_answer(out)?;
            self.has_failed |= exchange.is_unexpected();
        }
        // A wait ends early if the run reaches one of the simulation's limits, so say why.
        if is_wait {
            self.print_reached_limit(out)?;
        }
        if is_help {
            writeln!(out, "Only in this console")?;
            for (usage, description) in CONSOLE_COMMANDS {
                writeln!(out, "  {usage}  # {description}")?;
            }
        }
        Ok(())
    }

    /// Advances time until all queued lines are done, like [`Run::finish_script`], but shows the
    /// progress and stops at Ctrl-C.
    fn advance_until_idle(&mut self) {
        // `until` is only for the progress line: the time by which the current wait ends at latest.
        let deadline = self.run.active_wait().map(|waiting| waiting.deadline);
        let until = deadline.unwrap_or(self.run.now());
        let mut progress = ProgressLine::new();
        while !self.run.is_idle() {
            self.run.advance_script(self.run.now().after(SECOND));
            progress.show_run(self.run.now(), until);
            if self.is_interrupted.load(Ordering::Relaxed) {
                self.run.interrupt();
            }
        }
    }

    fn list_steps(&self, out: &mut impl Write) -> io::Result<()> {
        let steps = &self.run.scenario().steps;
        let withdrawals = Withdrawals::from_scenario(self.run.scenario());
        for (index, step) in steps.iter().enumerate() {
            let done = if self.run.is_step_started(index) { "  (done)" } else { "" };
            writeln!(out, "{:>3}  {}{done}", index + 1, step.title.get(Lang::En))?;
            if let Some(withdrawal) = withdrawals.cure(index) {
                writeln!(out, "     {}", withdrawal.warning(Lang::En))?;
            }
        }
        writeln!(out, "`step 1` runs the first one.")
    }

    /// Runs the scenario's step with this `number`, counted from 1, and prints its commands with
    /// their answers.
    fn run_step(&mut self, out: &mut impl Write, number: &str) -> Result<()> {
        let step_count = self.run.scenario().steps.len();
        let number = number.parse().ok().filter(|number| (1..=step_count).contains(number));
        let Some(number) = number else {
            self.print_failure(
                out,
                &format!("there are steps 1 to {step_count}; `step` lists them"),
            )?;
            return Ok(());
        };

        self.run.start_step(number - 1);
        self.advance_until_idle();
        let mut last_step = None;
        for exchange in self.transcript.take() {
            exchange.print(out, &self.run, &mut last_step)?;
            self.has_failed |= exchange.is_unexpected();
        }
        out.flush()?;
        let scenario = self.run.scenario();
        source::warn_of_withdrawn(scenario, Withdrawals::from_scenario(scenario).cure(number - 1));
        Ok(self.print_reached_limit(out)?)
    }

    /// Says why no more time passes, if the run has reached a limit.
    fn print_reached_limit(&mut self, out: &mut impl Write) -> io::Result<()> {
        let Some(limit) = self.run.limit() else { return Ok(()) };
        self.print_failure(out, &limit.text(Lang::En))
    }

    /// Prints an error, and remembers it for the exit code.
    fn print_failure(&mut self, out: &mut impl Write, message: &str) -> io::Result<()> {
        self.has_failed = true;
        writeln!(out, "{BAD}{message}{BAD:#}")
    }
}
