//! Replays a student's answer (a recorded run) in short steps, so that the caller can pause between
//! them. After the last input the run *settles*: it continues until the attempt can be judged.

use scenario::{AttemptSettler, RecordedOutcome, Replay, Run, RunRecord, Scenario, Text};
use sim::ids::SECOND;

/// The [`scenario::Run::work`] that one answer may take. A lesson needs hours to use it up.
pub const ANSWER_BUDGET: u64 = 3_000_000;
/// The [`scenario::Run::work`] of one slice of replaying: about one frame of the page.
pub(crate) const WORK_PER_SLICE: u64 = 20_000;

/// The simulated time that one step covers.
const STEP_MS: u64 = 2 * SECOND;

/// Replays an answer to its end, and lets it settle. Every verdict on an answer is about this run.
/// `None` if the record does not fit the scenario.
pub fn settled_run(scenario: Scenario, record: &RunRecord) -> Option<Run> {
    let mut replay = AnswerReplay::new(scenario, record, None).ok()?;
    while matches!(replay.step(), ReplayStatus::Running) {}
    Some(replay.run)
}

/// The replay of one answer.
pub(crate) struct AnswerReplay {
    pub(crate) run: Run,
    phase: ReplayPhase,
    /// The outcome that the answer's link recorded.
    recorded_outcome: Option<RecordedOutcome>,
    /// The notice that the replay ended differently from the recorded outcome.
    pub(crate) notice: Option<Text>,
}

enum ReplayPhase {
    /// The answer has no inputs, so the story is played up to the start of the exercise.
    Story,
    /// The recorded inputs are being replayed.
    Inputs(Replay),
    /// The inputs are done, and the cluster runs on until the attempt can be judged.
    Settling(AttemptSettler),
}

/// The state of a replay after one step.
pub(crate) enum ReplayStatus {
    Running,
    /// The run can be judged.
    Done,
    /// A limit of the simulation has stopped the run before the answer's end.
    Stopped(Text),
}

impl AnswerReplay {
    /// Prepares the replay of `record`. `outcome` is how the answer's link says that it ended.
    ///
    /// # Errors
    /// If the record does not fit the scenario.
    pub(crate) fn new(
        scenario: Scenario,
        record: &RunRecord,
        outcome: Option<RecordedOutcome>,
    ) -> Result<AnswerReplay, Text> {
        let is_untouched = record.inputs.is_empty() && record.until == scenario.opens_at();
        let (run, phase) = if is_untouched {
            (Run::with_story_queued(scenario), ReplayPhase::Story)
        } else {
            let (run, replay) = Replay::begin(scenario, record.clone())
                .map_err(|problem| Text::from_fn(|lang| problem.text(lang)))?;
            (run, ReplayPhase::Inputs(replay))
        };
        Ok(AnswerReplay { run, phase, recorded_outcome: outcome, notice: None })
    }

    /// Advances the replay by at most a few simulated seconds.
    pub(crate) fn step(&mut self) -> ReplayStatus {
        let run = &mut self.run;
        let step_end = |run: &Run| run.now().after(STEP_MS);
        match &mut self.phase {
            ReplayPhase::Story if !run.is_idle() && run.limit().is_none() => {
                run.advance_script(step_end(run));
            }
            ReplayPhase::Story => self.start_settling(),
            ReplayPhase::Inputs(replay) => match (replay.perform_due_inputs(run), run.limit()) {
                (Some(next_input_at), _) => run.advance(next_input_at.min(step_end(run))),
                (None, Some(limit)) if run.now() < replay.until() => {
                    return ReplayStatus::Stopped(Text::from_fn(|lang| limit.text(lang)));
                }
                (None, _) => self.start_settling(),
            },
            ReplayPhase::Settling(settler) => {
                let is_still_settling = settler.step(run);
                if !is_still_settling {
                    return ReplayStatus::Done;
                }
            }
        }
        ReplayStatus::Running
    }

    /// Compares the run with the recorded outcome, before settling moves it past the answer's end.
    fn start_settling(&mut self) {
        self.notice = self.recorded_outcome.as_ref().and_then(|outcome| outcome.notice(&self.run));
        self.phase = ReplayPhase::Settling(AttemptSettler::new(&self.run, 0));
    }
}
