//! The commands and answers of one cluster, as a terminal shows them.

use std::io::{self, Write};
use std::sync::mpsc::{self, Receiver};

use scenario::{Issued, LineFilter, Origin, Outcome, Request, Run, Scenario, Wait, World};
use serde::Serialize;
use sim::{Cluster, Millis};
use tool_output::{Answer, Status};
use view::Lang;
use view::why::refused::{full_width, right};
use view::words::clock::Elapsed;

use crate::checks::{CheckResult, Checks, obstacles};
use crate::jq_process;
use crate::terminal::{BAD, BOLD, DIM, GOOD};

/// A command and its answer.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Exchange {
    /// When it was typed.
    pub(crate) at_ms: u64,
    /// The command.
    pub(crate) command: String,
    /// What the tool printed.
    pub(crate) answer: String,
    /// Whether the command was refused, or what it waited for did not come about.
    pub(crate) failed: bool,
    /// What would be right instead.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) hint: Option<String>,
    /// The results of the `check` lines after it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) checks: Vec<CheckResult>,
    #[serde(skip)]
    pub(crate) origin: Origin,
}

/// The commands of a run's first world, each with what it was answered at that moment.
pub(crate) struct Transcript(Receiver<Exchange>);

impl Transcript {
    /// Follows a run from now on.
    pub(crate) fn of(run: &mut Run) -> Transcript {
        let (sender, receiver) = mpsc::channel();
        let (checks, scenario) = (Checks::of(run), Scenario::clone(run.scenario()));
        run.observe(Box::new(move |issued, worlds: &[World]| {
            let mut exchange = Exchange::of(issued, &worlds[0].cluster, &checks);
            exchange.command = scenario.named(&exchange.command);
            // Nobody listens any more once the transcript is gone.
            let _ = sender.send(exchange);
        }));
        Transcript(receiver)
    }

    /// What has come since the last call, in the order in which it was typed.
    pub(crate) fn take(&self) -> Vec<Exchange> {
        let mut exchanges: Vec<Exchange> = self.0.try_iter().collect();
        // A wait is answered when it ends.
        exchanges.sort_by_key(|exchange| exchange.at_ms);
        exchanges
    }
}

impl Exchange {
    fn of(issued: &Issued, cluster: &Cluster, checks: &Checks) -> Exchange {
        let lang = Lang::En;
        let (request, outcome) = (&issued.request, issued.outcomes[0].as_ref());
        let full_width = || full_width(&request.to_string());
        let (answer, hint, failed) =
            match outcome.and_then(|outcome| Answer::of(cluster, request, outcome, lang)) {
                Some(Answer { text, status: Status::Done }) => match filtered(request, text) {
                    Ok(text) => (text, None, false),
                    Err(error) => (error, full_width(), true),
                },
                Some(Answer { text, status: Status::Failed }) => (text, full_width(), true),
                Some(Answer { text, status: Status::Refused(refusal) }) => {
                    (text, full_width().or(Some(right(&refusal))), true)
                }
                None => match outcome {
                    Some(Outcome::NotReached(at)) => {
                        let mut sentences = vec![format!("not reached by {}", Elapsed(*at))];
                        if let Request::Wait(Wait::Until { condition, .. }) = request {
                            sentences.extend(obstacles(condition, cluster));
                        }
                        (sentences.join(". "), None, true)
                    }
                    _ => (String::new(), None, false),
                },
            };
        let hint = hint.map(|hint| hint.text(true, lang));
        let checks = checks.judge(issued, &answer, failed, cluster);
        let (at_ms, command) = (issued.at.0, issued.request.to_string());
        Exchange { at_ms, command, answer, failed, hint, checks, origin: issued.origin }
    }

    /// Whether it failed although no check says that it would.
    pub(crate) fn fails_unexpectedly(&self) -> bool {
        self.failed && !self.checks.iter().any(|check| check.expects_failure)
    }

    /// Whether it failed unexpectedly, or a check after it was not met.
    pub(crate) fn is_unexpected(&self) -> bool {
        self.fails_unexpectedly() || self.checks.iter().any(|check| !check.as_expected)
    }

    /// Prints the command behind its prompt, and the answer. `last_step` is the one whose title was
    /// printed last.
    pub(crate) fn print(
        &self,
        out: &mut impl Write,
        run: &Run,
        last_step: &mut Option<usize>,
    ) -> io::Result<()> {
        if let Some(step) = self.origin.step().filter(|step| *last_step != Some(*step)) {
            *last_step = Some(step);
            let title = run.scenario().steps[step].title.get(Lang::En);
            writeln!(out, "\n{BOLD}# {title}{BOLD:#}")?;
        }
        writeln!(out, "{}{BOLD}{}{BOLD:#}", prompt(Millis(self.at_ms)), self.command)?;
        self.print_answer(out)
    }

    /// Prints what was answered.
    pub(crate) fn print_answer(&self, out: &mut impl Write) -> io::Result<()> {
        if self.failed {
            writeln!(out, "{BAD}{}{BAD:#}", self.answer)?;
        } else if !self.answer.is_empty() {
            writeln!(out, "{}", self.answer)?;
        }
        self.hint.as_ref().map_or(Ok(()), |hint| writeln!(out, "{DIM}{hint}{DIM:#}"))?;
        self.checks.iter().try_for_each(|CheckResult { check, as_expected, found, .. }| {
            let found = found.map_or(String::new(), |found| format!(" (found {found})"));
            match as_expected {
                true => writeln!(out, "  {GOOD}as expected{GOOD:#}      {check}{found}"),
                false => writeln!(out, "  {BAD}NOT as expected{BAD:#}  {check}{found}"),
            }
        })
    }
}

/// What `--jq` makes of an answer, if the question has it.
fn filtered(request: &Request, text: String) -> Result<String, String> {
    let Request::Query(query) = request else { return Ok(text) };
    let Some((filter, then)) = query.jq() else { return Ok(text) };
    Ok(LineFilter::apply_all(then, &jq_process::filter(&text, filter)?))
}

/// What stands before a command: how long the run has lasted.
pub(crate) fn prompt(now: Millis) -> String {
    format!("{}> ", Elapsed(now))
}
