//! Replays one answer in short steps, so that the caller can stop between any two.

use scenario::{Record, RecordedOutcome, Replay, Run, Scenario, Settling, Text};
use sim::ids::SECOND;

/// An answer on its way to a verdict.
pub(crate) struct Replaying {
    pub(crate) run: Run,
    phase: Phase,
    /// The outcome that the answer's link recorded.
    outcome: Option<RecordedOutcome>,
    /// Says that the replay ended with another outcome.
    pub(crate) notice: Option<Text>,
}

enum Phase {
    /// The answer has no input, and stands for the state in which the task begins.
    ToTask,
    Inputs(Replay),
    Settling(Settling),
}

/// The state of a replay after one step.
pub(crate) enum Stepped {
    Going,
    /// The run can be judged.
    Done,
    /// A limit of the simulation has stopped the run before the answer's end.
    Stopped(Text),
}

impl Replaying {
    /// # Errors
    /// If the record does not fit the scenario.
    pub(crate) fn begin(
        scenario: Scenario,
        record: &Record,
        outcome: Option<RecordedOutcome>,
    ) -> Result<Replaying, Text> {
        let (run, phase) = if record.inputs.is_empty() && record.until == scenario.opens_at() {
            (Run::towards_task(scenario), Phase::ToTask)
        } else {
            let begun = Replay::begin(scenario, record.clone());
            let (run, replay) = begun.map_err(|problem| Text::of(|lang| problem.text(lang)))?;
            (run, Phase::Inputs(replay))
        };
        Ok(Replaying { run, phase, outcome, notice: None })
    }

    /// Simulates a few seconds at most.
    pub(crate) fn step(&mut self) -> Stepped {
        let (run, soon) = (&mut self.run, |run: &Run| run.now().after(2 * SECOND));
        match &mut self.phase {
            Phase::ToTask if !run.is_idle() && run.limit().is_none() => {
                run.advance_script(soon(run));
            }
            Phase::ToTask => self.settle(),
            Phase::Inputs(replay) => match (replay.next(run), run.limit()) {
                (Some(until), _) => run.advance(until.min(soon(run))),
                (None, Some(limit)) if run.now() < replay.until() => {
                    return Stepped::Stopped(Text::of(|lang| limit.text(lang)));
                }
                (None, _) => self.settle(),
            },
            Phase::Settling(settling) => {
                if !settling.step(run) {
                    return Stepped::Done;
                }
            }
        }
        Stepped::Going
    }

    fn settle(&mut self) {
        self.notice = self.outcome.as_ref().and_then(|outcome| outcome.notice(&self.run));
        self.phase = Phase::Settling(Settling::begin(&self.run, 0));
    }
}
