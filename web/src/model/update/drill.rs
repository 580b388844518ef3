//! Plays a drill's run: conceals it, has it judged, and replays it for the debrief.

use course::drill::Review;
use course::{Drill, Status};
use scenario::{Request, Run, RunInput, Saved};
use sim::Millis;
use sim::ids::SECOND;

use crate::model::classroom::Page;
use crate::model::classroom::drill::{DrillMsg, OnCall, refusal, refusal_in_drill};
use crate::model::classroom::lesson::STAGE;
use crate::model::{Effect, Model, Seek, Update};

/// How long before a command its replay begins, so that the state before it can be seen.
const LEAD_IN_MS: u64 = 3 * SECOND;

impl Model {
    /// Whether the cluster's true state is hidden.
    pub(crate) fn is_concealed(&self) -> bool {
        self.classroom.on_call().is_some_and(|on_call| on_call.debrief.is_none())
            || self.is_finding_out()
    }

    pub(super) fn open_drill(&mut self, drill: Drill) -> Update {
        let start = Run::at_task(drill.scenario.clone());
        let (scenario, record) = (drill.scenario.clone(), start.record().clone());
        self.resume(Saved { scenario, record, looked_at: None });
        self.classroom.page = Some(Page::Drill(Box::new(OnCall::new(drill, &start))));
        self.play_freely();
        Update::redraw()
    }

    pub(super) fn use_drill(&mut self, msg: DrillMsg) -> Update {
        let Some(Page::Drill(on_call)) = &mut self.classroom.page else { return Update::nothing() };
        match (msg, &mut on_call.debrief) {
            (DrillMsg::Name(cause), None) => self.perform(RunInput::NameCause(cause.to_owned())),
            (DrillMsg::Finish, None) => self.finish_drill(),
            (DrillMsg::Review, Some((_, review))) => {
                review.work();
                if review.is_done() {
                    return Update::redraw();
                }
                Update { redraw: false, effects: vec![Effect::Later(DrillMsg::Review.into())] }
            }
            (DrillMsg::Replay(moment), Some(_)) => self.replay_from(moment),
            (DrillMsg::Restart, _) => self.restart_drill(),
            (DrillMsg::Name(_) | DrillMsg::Finish, Some(_))
            | (DrillMsg::Review | DrillMsg::Replay(_), None) => Update::nothing(),
        }
    }

    /// Begins again. The attempt counts if it has shown what helps, by a change or by its debrief.
    fn restart_drill(&mut self) -> Update {
        let Some(Page::Drill(on_call)) = &mut self.classroom.page else { return Update::nothing() };
        // A run that is still being replayed has not reached its changes.
        if self.runs.shown.is_replaying() && on_call.debrief.is_none() {
            return Update::nothing();
        }
        let start = Saved::task(on_call.drill.scenario.clone());
        let mut effects = vec![Effect::Focus(STAGE.into())];
        if on_call.debrief.take().is_some() || self.run().is_repair_begun() {
            self.exercise.saw_solution = true;
            effects.extend(self.classroom.note_status(Status::Shown, &self.runs));
        }
        self.begin_with(start);
        self.console.clear();
        self.play_freely();
        effects.extend([self.kept(), self.exercise.kept_help(&self.runs.shown.scenario)]);
        Update { redraw: true, effects }
    }

    /// Judges the run, notes the result, and opens the debrief with a replay of the repair.
    fn finish_drill(&mut self) -> Update {
        let own_status = self.classroom.status_if_solved(&self.exercise);
        let Some(Page::Drill(on_call)) = &mut self.classroom.page else { return Update::nothing() };
        if self.runs.shown.is_replaying() {
            return Update::nothing();
        }
        self.runs.shown.capture();
        let run = self.runs.shown.run();
        let Some(debrief) = on_call.drill.debrief(run) else { return Update::nothing() };
        let (is_passed, review) = (debrief.is_passed(), Review::begin(run));
        let first = review.commands().first().map(|command| command.at);
        on_call.debrief = Some((debrief, review));

        self.exercise.saw_solution |= !is_passed;
        let mut effects = self
            .classroom
            .note_status(if is_passed { own_status } else { Status::Shown }, &self.runs);
        effects.extend([
            Effect::Focus(STAGE.into()),
            self.exercise.kept_help(&self.runs.shown.scenario),
        ]);
        effects.push(Effect::Later(DrillMsg::Review.into()));
        effects.extend(self.pause().effects);
        if let Some(first) = first {
            effects.extend(self.replay_from(first).effects);
        }
        Update { redraw: true, effects }
    }

    fn replay_from(&mut self, moment: Millis) -> Update {
        let start = self.run().exercise_start().unwrap_or(Millis::ZERO);
        let update =
            self.seek(Seek::Moment(start.max(Millis(moment.0.saturating_sub(LEAD_IN_MS)))));
        self.play_freely();
        update
    }

    /// Refuses the requests if a concealed cluster does not take one of them.
    pub(super) fn conceal(&mut self, requests: &[&Request]) -> Option<Update> {
        if !self.is_concealed() {
            return None;
        }
        let is_drill = self.classroom.on_call().is_some() || self.is_like_drill();
        let named = self.run().named_cause();
        let (request, key) = requests.iter().find_map(|request| {
            let key = if is_drill { refusal_in_drill(request, named) } else { refusal(request) };
            Some((request, key?))
        })?;
        self.console.refuse(request, self.lang.text(key));
        Some(Update::redraw())
    }
}
