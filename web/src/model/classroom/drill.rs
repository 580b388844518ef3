//! An on-call drill. Until its debrief the page shows the symptom and what the real tools would
//! show, and nothing that only a simulator can know.

use course::{Debrief, Drill};
use scenario::{Query, Request, Saved, Text};

use super::lesson::STAGE;
use super::{ClassroomMsg, Page};
use crate::model::{Effect, Model, Msg, Update};

/// A message of a drill.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DrillMsg {
    /// The learner takes the drill of this ID for the cause.
    Name(&'static str),
    /// End the drill, and show the debrief.
    Finish,
    Restart,
}

/// The state of a drill beside its run.
pub(crate) struct OnCall {
    pub(crate) drill: Drill,
    /// The causes to choose from.
    pub(crate) causes: Vec<(&'static str, Text)>,
    pub(crate) named: Option<&'static str>,
    pub(crate) debrief: Option<Debrief>,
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
        self.resume(Saved::task(drill.scenario.clone()));
        let on_call = OnCall { drill, causes: course::drill::causes(), named: None, debrief: None };
        self.classroom.page = Some(Page::Drill(Box::new(on_call)));
        self.play_freely();
        Update::redraw()
    }

    pub(super) fn use_drill(&mut self, msg: DrillMsg) -> Update {
        let Some(Page::Drill(on_call)) = &mut self.classroom.page else { return Update::nothing() };
        let mut effects = vec![Effect::Focus(STAGE.into())];
        match msg {
            DrillMsg::Name(cause) => {
                on_call.named = Some(cause);
                return Update::redraw();
            }
            DrillMsg::Finish if self.runs.shown.is_replaying() => return Update::nothing(),
            DrillMsg::Finish => {
                self.runs.shown.capture();
                on_call.debrief = on_call.drill.debrief(self.runs.shown.run(), on_call.named);
                if let Some(debrief) = &on_call.debrief {
                    let is_solved = debrief.own.is_solved && debrief.is_named;
                    let seed = on_call.drill.seed;
                    self.classroom.learners.note(|it| it.finish_drill(seed, is_solved));
                    self.exercise.saw_solution |= !debrief.own.is_solved;
                    effects.extend([Effect::KeepProgress, self.kept_help()]);
                }
                effects.extend(self.pause().effects);
            }
            DrillMsg::Restart => {
                // The debrief has shown the solution.
                self.exercise.saw_solution |= on_call.debrief.take().is_some();
                let start = Saved::task(on_call.drill.scenario.clone());
                self.begin_with(start);
                self.play_freely();
                effects.extend([self.kept(), self.kept_help()]);
            }
        }
        Update { redraw: true, effects }
    }

    /// Refuses the queries that no real cluster answers.
    pub(crate) fn conceal(&mut self, requests: &[&Request]) -> Option<Update> {
        let reveals = |it: &&&Request| matches!(it, Request::Query(query) if reveals_faults(query));
        let request = requests.iter().find(reveals).filter(|_| self.is_concealed())?;
        Some(self.refuse_line(request, "oncall-no-query"))
    }
}

impl From<DrillMsg> for Msg {
    fn from(msg: DrillMsg) -> Self {
        ClassroomMsg::Drill(msg).into()
    }
}
