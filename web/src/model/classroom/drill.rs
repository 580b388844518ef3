//! An on-call drill. Until its debrief the page shows the symptom and what the real tools would
//! show, and nothing that only a simulator can know.

use course::drill::Review;
use course::{Debrief, Drill, Status};
use scenario::{Query, Request, Run, RunInput, Saved, Text, is_change};
use sim::ids::SECOND;
use sim::{Command, Millis};
use text::Lang;

use super::lesson::STAGE;
use super::{ClassroomMsg, Page};
use crate::model::console::answers;
use crate::model::{Effect, Model, Msg, Seek, Update};

/// How long before a command its replay begins, so that the state before it can be seen.
const LEAD_IN_MS: u64 = 3 * SECOND;

/// A message of a drill.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DrillMsg {
    /// The learner takes the drill of this ID for the cause.
    Name(&'static str),
    /// End the drill, and show the debrief.
    Finish,
    /// Do a slice of the review of the commands.
    Review,
    /// Play the run in the picture, from just before this moment.
    Replay(Millis),
    Restart,
}

/// The state of a drill beside its run.
pub(crate) struct OnCall {
    pub(crate) drill: Drill,
    pub(crate) opening: Opening,
    /// The causes to choose from.
    pub(crate) causes: Vec<(&'static str, Text)>,
    pub(crate) debrief: Option<(Debrief, Review)>,
}

/// The alerts and complaints with which a drill begins. They come from the simulated cluster.
pub(crate) struct Opening {
    /// The names of the alerts that fire, gravest first.
    pub(crate) alerts: Vec<&'static str>,
    /// A user's paste in the ticket: the query with which the story ends, or one that
    /// TiFlash cannot answer, and its answer.
    pub(crate) pasted: Option<(String, String)>,
}

impl Opening {
    fn of(run: &Run) -> Opening {
        let cluster = &run.worlds()[0].cluster;
        let mut alerts = Vec::from_iter(cluster.monitor().alerts().map(|alert| alert.rule.name()));
        // A rule fires once for each instance.
        alerts.dedup();
        let mut pasted = None;
        if let Some(last) = run.issued().last()
            && let Request::Query(_) = last.request
            // Real tools answer in English.
            && let Some(answer) = answers(run, run.issued().len() - 1, Lang::En).pop()
        {
            pasted = Some((run.scenario().named(&last.request), answer.text));
        }
        // The console has no session variables, so the story cannot end with this statement.
        for table in cluster.tidb().tables().filter(|table| table.awaits_tiflash()) {
            if let Err(error) = cluster.query_tiflash(table.id) {
                let engines = "SET tidb_isolation_read_engines = 'tiflash';";
                let query = format!("{engines} SELECT COUNT(*) FROM {};", table.name);
                pasted.get_or_insert((query, error.to_string()));
            }
        }
        Opening { alerts, pasted }
    }
}

fn reveals_faults(query: &Query) -> bool {
    if let Query::Piped(query, _) = query {
        return reveals_faults(query);
    }
    matches!(query, Query::Faults | Query::Precheck(_))
}

impl Model {
    pub(crate) fn on_call(&self) -> Option<&OnCall> {
        if let Some(Page::Drill(on_call)) = &self.classroom.page { Some(on_call) } else { None }
    }

    /// Whether the cluster's true state is hidden.
    pub(crate) fn is_concealed(&self) -> bool {
        self.on_call().is_some_and(|on_call| on_call.debrief.is_none()) || self.is_finding_out()
    }

    pub(super) fn open_drill(&mut self, drill: Drill) -> Update {
        let start = Run::at_task(drill.scenario.clone());
        let (scenario, record) = (drill.scenario.clone(), start.record().clone());
        self.resume(Saved { scenario, record, looked_at: None });
        let (opening, causes) = (Opening::of(&start), course::drill::causes());
        let on_call = OnCall { drill, opening, causes, debrief: None };
        self.classroom.page = Some(Page::Drill(Box::new(on_call)));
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
            (DrillMsg::Restart, debrief) => {
                // The debrief has shown the solution.
                self.exercise.saw_solution |= debrief.take().is_some();
                let start = Saved::task(on_call.drill.scenario.clone());
                self.begin_with(start);
                self.play_freely();
                let effects = vec![Effect::Focus(STAGE.into()), self.kept(), self.kept_help()];
                Update { redraw: true, effects }
            }
            (DrillMsg::Name(_) | DrillMsg::Finish, Some(_))
            | (DrillMsg::Review | DrillMsg::Replay(_), None) => Update::nothing(),
        }
    }

    /// Judges the run, notes the result, and opens the debrief with a replay of the repair.
    fn finish_drill(&mut self) -> Update {
        let own_status = self.status_if_solved();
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
        let mut effects = self.note_status(if is_passed { own_status } else { Status::Shown });
        effects.extend([Effect::Focus(STAGE.into()), self.kept_help()]);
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

    /// Refuses the queries that no real cluster answers, and the `heal` that ends every fault. A
    /// drill also refuses a change before its cause is named.
    pub(crate) fn conceal(&mut self, requests: &[&Request]) -> Option<Update> {
        if !self.is_concealed() {
            return None;
        }
        let is_drill = self.on_call().is_some() || self.is_like_drill();
        for request in requests {
            let key = if matches!(request, Request::Query(query) if reveals_faults(query)) {
                "oncall-no-query"
            } else if is_drill && is_change(request) && self.run().named_cause().is_none() {
                "oncall-name-first"
            } else if **request == Request::Command(Command::Heal(None)) {
                "oncall-no-heal"
            } else {
                continue;
            };
            self.console.refuse(request, self.lang.text(key));
            return Some(Update::redraw());
        }
        None
    }
}

impl From<DrillMsg> for Msg {
    fn from(msg: DrillMsg) -> Self {
        ClassroomMsg::Drill(msg).into()
    }
}
