//! Replays a learner's answer (a recorded run) in short steps, so that the caller can pause between
//! them. After the last input the run *settles*: it continues until the attempt can be judged.

use scenario::{Record, RecordedOutcome, Replay, Run, Scenario, Settling, Text};
use sim::ids::SECOND;

/// The simulated time that one step covers.
const STEP_MS: u64 = 2 * SECOND;

/// The replay of one answer.
pub(crate) struct Replaying {
    pub(crate) run: Run,
    phase: Phase,
    /// The outcome that the answer's link recorded.
    outcome: Option<RecordedOutcome>,
    /// The notice that the replay ended differently from the recorded outcome.
    pub(crate) notice: Option<Text>,
}

enum Phase {
    /// The answer has no inputs, so the story is played up to the start of the exercise.
    ToTask,
    /// The recorded inputs are being replayed.
    Inputs(Replay),
    /// The inputs are done, and the cluster runs on until the attempt can be judged.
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
    /// Prepares the replay of `record`. `outcome` is how the answer's link says that it ended.
    ///
    /// # Errors
    /// If the record does not fit the scenario.
    pub(crate) fn begin(
        scenario: Scenario,
        record: &Record,
        outcome: Option<RecordedOutcome>,
    ) -> Result<Replaying, Text> {
        let is_untouched = record.inputs.is_empty() && record.until == scenario.opens_at();
        let (run, phase) = if is_untouched {
            (Run::towards_task(scenario), Phase::ToTask)
        } else {
            let (run, replay) = Replay::begin(scenario, record.clone())
                .map_err(|problem| Text::of(|lang| problem.text(lang)))?;
            (run, Phase::Inputs(replay))
        };
        Ok(Replaying { run, phase, outcome, notice: None })
    }

    /// Advances the replay by at most a few simulated seconds.
    pub(crate) fn step(&mut self) -> Stepped {
        let run = &mut self.run;
        let step_end = |run: &Run| run.now().after(STEP_MS);
        match &mut self.phase {
            Phase::ToTask if !run.is_idle() && run.limit().is_none() => {
                run.advance_script(step_end(run));
            }
            Phase::ToTask => self.settle(),
            Phase::Inputs(replay) => match (replay.next(run), run.limit()) {
                (Some(next_input_at), _) => run.advance(next_input_at.min(step_end(run))),
                (None, Some(limit)) if run.now() < replay.until() => {
                    return Stepped::Stopped(Text::of(|lang| limit.text(lang)));
                }
                (None, _) => self.settle(),
            },
            Phase::Settling(settler) => {
                let is_still_settling = settler.step(run);
                if !is_still_settling {
                    return Stepped::Done;
                }
            }
        }
        Stepped::Going
    }

    /// Compares the run with the recorded outcome, before settling moves it past the answer's end.
    fn settle(&mut self) {
        self.notice = self.outcome.as_ref().and_then(|outcome| outcome.notice(&self.run));
        self.phase = Phase::Settling(Settling::begin(&self.run, 0));
    }
}
