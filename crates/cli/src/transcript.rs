//! Records the *exchanges* of a run's first cluster, and prints them as a terminal session. An
//! exchange is a command with its answer, and the results of the `check` lines that follow it.

use std::io::{self, Write};
use std::sync::mpsc::{self, Receiver};

use scenario::listing::CommandLabel;
use scenario::{
    ConsoleOutcome, IssuedRequest, LineFilter, Request, RequestOrigin, Run, Scenario,
    SimulatedCluster, Step, Wait,
};
use serde::Serialize;
use sim::{Cluster, Command, Millis, StoreId};
use tool_output::{Answer, AnswerStatus};
use view::Lang;
use view::why::refused::{full_width_hint, refusal_hint};
use view::words::clock::Elapsed;

use crate::checks::{CheckResult, LineChecks, explain_timeout};
use crate::jq_process;
use crate::terminal::{BAD, BOLD, DIM, GOOD};

/// A command and its answer.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Exchange {
    /// The simulated time at which the command was issued.
    pub(crate) at_ms: u64,
    pub(crate) command: String,
    /// The scenario's own line, if it is a real command. It keeps what `command` drops, such as a
    /// flag with its default value, and the step's text may refer to that.
    #[serde(skip)]
    written: Option<String>,
    /// The output of the simulated tool.
    pub(crate) answer: String,
    /// Whether the command was refused, or the wait timed out.
    pub(crate) failed: bool,
    /// A suggestion for correcting the failed command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) hint: Option<String>,
    /// The results of the `check` lines after the command.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) checks: Vec<CheckResult>,
    #[serde(skip)]
    pub(crate) origin: RequestOrigin,
    /// The stores to which PD has given an ID since the previous exchange.
    #[serde(skip)]
    new_stores: Vec<StoreId>,
}

/// Collects the exchanges of a run's first cluster while the run is played.
pub(crate) struct Transcript(Receiver<Exchange>);

impl Transcript {
    /// Starts recording. The run's observer builds each exchange as soon as its request is
    /// answered, because the answer and the checks depend on the cluster's state at that time.
    pub(crate) fn attach(run: &mut Run) -> Transcript {
        let (sender, receiver) = mpsc::channel();
        let checks = LineChecks::from_run(run);
        let scenario = Scenario::clone(run.scenario());
        let mut known_stores = store_ids(&run.clusters()[0].cluster);
        run.add_observer(Box::new(move |issued, clusters: &[SimulatedCluster]| {
            let mut exchange = Exchange::new(issued, &clusters[0].cluster, &checks);
            exchange.written = written_command(&scenario, issued.origin);

            // An author needs the ID of a new store for `look` lines. `add store` names the ID
            // itself, but after any other command PD assigns it, so it is printed.
            let mut new_stores = store_ids(&clusters[0].cluster);
            new_stores.retain(|store| !known_stores.contains(store));
            known_stores.extend(&new_stores);
            if !matches!(issued.request, Request::Command(Command::AddStores(_))) {
                exchange.new_stores = new_stores;
            }

            // Sending fails only if the transcript was dropped, and then nobody needs the exchange.
            let _ = sender.send(exchange);
        }));
        Transcript(receiver)
    }

    /// Takes the exchanges since the last call, in the order in which their commands were issued.
    pub(crate) fn take(&self) -> Vec<Exchange> {
        let Transcript(receiver) = self;
        let mut exchanges: Vec<Exchange> = receiver.try_iter().collect();
        // A wait arrives only when it ends, possibly after commands that were issued later.
        exchanges.sort_by_key(|exchange| exchange.at_ms);
        exchanges
    }
}

impl Exchange {
    /// Builds the exchange of a request that `cluster` has just answered, and evaluates its checks.
    fn new(issued: &IssuedRequest, cluster: &Cluster, checks: &LineChecks) -> Exchange {
        let lang = Lang::En;
        let request = &issued.request;
        // The outcome in the run's first cluster.
        let outcome = issued.outcomes[0].as_ref();
        // Full-width characters, as a Chinese keyboard types them, may be why a command failed.
        let full_width_hint = || full_width_hint(&request.to_string());

        let tool_answer =
            outcome.and_then(|outcome| Answer::from_outcome(cluster, request, outcome, lang));
        let (answer, hint, failed) = match tool_answer {
            Some(Answer { text, status: AnswerStatus::Done }) => {
                match apply_jq_filter(request, text) {
                    Ok(text) => (text, None, false),
                    Err(error) => (error, full_width_hint(), true),
                }
            }
            Some(Answer { text, status: AnswerStatus::Failed }) => (text, full_width_hint(), true),
            Some(Answer { text, status: AnswerStatus::Refused(refusal) }) => {
                (text, full_width_hint().or(Some(refusal_hint(&refusal))), true)
            }
            // No tool answers a wait. It gets a message only if it has timed out.
            None => match outcome {
                Some(ConsoleOutcome::NotReached(at)) => {
                    (timeout_message(request, *at, cluster), None, true)
                }
                _ => (String::new(), None, false),
            },
        };

        let has_console = true;
        Exchange {
            at_ms: issued.at.0,
            command: scenario::print_for_cluster(request, cluster),
            written: None,
            hint: hint.map(|hint| hint.text(has_console, lang)),
            checks: checks.evaluate_after(issued, &answer, failed, cluster),
            answer,
            failed,
            origin: issued.origin,
            new_stores: Vec::new(),
        }
    }

    /// Whether the command failed although no check expects that.
    pub(crate) fn fails_unexpectedly(&self) -> bool {
        self.failed && !self.checks.iter().any(|check| check.expects_failure)
    }

    /// Whether the command failed unexpectedly, or a check after it was not met.
    pub(crate) fn is_unexpected(&self) -> bool {
        self.fails_unexpectedly() || self.checks.iter().any(|check| !check.as_expected)
    }

    /// Prints the prompt, the command and its answer. If the command belongs to a step other than
    /// `last_step`, that step's title is printed first, and `last_step` is updated.
    pub(crate) fn print(
        &self,
        out: &mut impl Write,
        run: &Run,
        last_step: &mut Option<usize>,
    ) -> io::Result<()> {
        if let Some(step) = self.origin.step()
            && *last_step != Some(step)
        {
            *last_step = Some(step);
            let title = run.scenario().steps[step].title.get(Lang::En);
            writeln!(out, "\n{BOLD}# {title}{BOLD:#}")?;
        }
        let Some((step, index)) = step_and_line(run.scenario(), self.origin) else {
            return self.print_command(out);
        };

        print_manual_commands(out, step, index)?;
        if run.scenario().is_test_outage(step, index) {
            writeln!(out, "# {}", CommandLabel::TestOutage.text(Lang::En))?;
        }
        self.print_command(out)?;
        if index + 1 == step.lines.len() {
            print_manual_commands(out, step, index + 1)?;
        }
        Ok(())
    }

    fn print_command(&self, out: &mut impl Write) -> io::Result<()> {
        let command = self.written.as_ref().unwrap_or(&self.command);
        writeln!(out, "{}{BOLD}{command}{BOLD:#}", prompt(Millis(self.at_ms)))?;
        self.print_answer(out)?;
        for id in &self.new_stores {
            writeln!(out, "  {DIM}new store{DIM:#}        {id}")?;
        }
        Ok(())
    }

    /// Prints the answer, the hint if there is one, and the result of each check.
    pub(crate) fn print_answer(&self, out: &mut impl Write) -> io::Result<()> {
        if self.failed {
            writeln!(out, "{BAD}{}{BAD:#}", self.answer)?;
        } else if !self.answer.is_empty() {
            writeln!(out, "{}", self.answer)?;
        }
        if let Some(hint) = &self.hint {
            writeln!(out, "{DIM}{hint}{DIM:#}")?;
        }

        for CheckResult { check, as_expected, found, .. } in &self.checks {
            let found = found.map_or(String::new(), |value| format!(" (found {value})"));
            if *as_expected {
                writeln!(out, "  {GOOD}as expected{GOOD:#}      {check}{found}")?;
            } else {
                writeln!(out, "  {BAD}NOT as expected{BAD:#}  {check}{found}")?;
            }
        }
        Ok(())
    }
}

/// Prints the `manual` commands before a step's line. They have no prompt, as they are not run.
fn print_manual_commands(out: &mut impl Write, step: &Step, line_index: usize) -> io::Result<()> {
    let label = CommandLabel::Manual.text(Lang::En);
    for command in step.manual_before(line_index) {
        writeln!(out, "{DIM}# {label}{DIM:#}\n{BOLD}{command}{BOLD:#}")?;
    }
    Ok(())
}

/// The step that a request comes from, and the index of its line there.
fn step_and_line(scenario: &Scenario, origin: RequestOrigin) -> Option<(&Step, usize)> {
    let RequestOrigin::Step { step, line: number } = origin else { return None };
    let step = &scenario.steps[step];
    Some((step, step.lines.iter().position(|line| line.line_number == number)?))
}

/// The line of the scenario's file that a request comes from, if it is a real command.
fn written_command(scenario: &Scenario, origin: RequestOrigin) -> Option<String> {
    let (step, index) = step_and_line(scenario, origin)?;
    let line = &step.lines[index];
    scenario::is_real(&line.written).then(|| line.written.clone())
}

fn store_ids(cluster: &Cluster) -> Vec<StoreId> {
    cluster.stores().map(|store| store.id()).collect()
}

/// The answer to a wait that timed out at `timed_out_at`, with the reasons that are known.
fn timeout_message(request: &Request, timed_out_at: Millis, cluster: &Cluster) -> String {
    let mut sentences = vec![format!("not reached by {}", Elapsed(timed_out_at))];
    if let Request::Wait(Wait::Until { condition, .. }) = request {
        sentences.extend(explain_timeout(condition, cluster));
    }
    sentences.join(". ")
}

/// Passes an answer through the request's `--jq` filter, if it has one, and through the line
/// filters after that.
pub(crate) fn apply_jq_filter(request: &Request, text: String) -> Result<String, String> {
    let Request::Query(query) = request else { return Ok(text) };
    let Some((filter, line_filters)) = query.jq() else { return Ok(text) };
    Ok(LineFilter::apply_all(line_filters, &jq_process::filter(&text, filter)?))
}

/// The prompt before a command, which shows the simulated time since the start of the run.
pub(crate) fn prompt(now: Millis) -> String {
    format!("{}> ", Elapsed(now))
}
