//! The actions that were taken in a run: commands that belong together, with a label.

use std::rc::Rc;

use scenario::{Input, Issued, Outcome, Request, RunInput, Wait};
use sim::Millis;
use view::Lang;
use view::guide::{action_label, continues};

use crate::model::session::Session;

/// An action of the user, or a step of the scenario.
pub(crate) struct Taken {
    pub(crate) at: Millis,
    pub(crate) label: String,
    /// Its commands, as they are typed.
    pub(crate) lines: Vec<String>,
    /// For each cluster, the commands that earlier actions carried out at that same moment.
    pub(crate) commands_before: Vec<usize>,
    pub(crate) step: Option<usize>,
}

/// The actions of the run on the screen, oldest first.
#[derive(Default)]
pub(crate) struct History {
    pub(crate) taken: Vec<Rc<Taken>>,
    /// The run's number, its count of requests, and the language.
    source: Option<(u32, usize, Lang)>,
}

impl History {
    /// Reads the run again if it has changed. Returns whether it has.
    pub(super) fn update(&mut self, session: &Session, lang: Lang) -> bool {
        let issued = session.run().issued();
        let source = Some((session.number, issued.len(), lang));
        if std::mem::replace(&mut self.source, source) == source {
            return false;
        }
        let actions = issued.chunk_by(|a, b| match (a.origin.step(), b.origin.step()) {
            (None, None) => is_joined((a.at, &a.request), (b.at, &b.request)),
            (a, b) => a == b,
        });
        self.taken.clear();
        let mut done = 0;
        for action in actions {
            self.taken.extend(taken(session, &issued[..done], action, lang).map(Rc::new));
            done += action.len();
        }
        true
    }

    pub(crate) fn last_step_at(&self, moment: Millis) -> Option<usize> {
        self.taken.iter().rev().filter(|taken| taken.at <= moment).find_map(|taken| taken.step)
    }

    pub(super) fn last_at(&self, moment: Millis) -> Option<Rc<Taken>> {
        self.taken.iter().rfind(|taken| taken.at <= moment).cloned()
    }
}

fn taken(session: &Session, earlier: &[Issued], issued: &[Issued], lang: Lang) -> Option<Taken> {
    let done = issued.iter().filter(|issued| issued.outcomes.contains(&Some(Outcome::Done)));
    let lines = done.clone().map(|issued| issued.request.to_string()).collect();
    let scenario = session.run().scenario();
    if let Some(step) = issued[0].origin.step() {
        let label = scenario.steps[step].title.get(lang).to_owned();
        let (at, commands_before) = (issued[0].at, Vec::new());
        let is_warm_up = step == 0 && scenario.warm_up().is_some();
        return (!is_warm_up).then_some(Taken {
            at,
            label,
            lines,
            commands_before,
            step: Some(step),
        });
    }
    let at = done.clone().next()?.at;
    let commands = Vec::from_iter(done.filter_map(|issued| match &issued.request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    }));
    let label = action_label(&commands, &session.timeline().seek(at)?.worlds[0], lang)?;
    let before = |world: usize| {
        let now = earlier.iter().rev().take_while(|it| it.at == at);
        let done = now.filter(|it| it.outcomes[world] == Some(Outcome::Done));
        done.filter(|it| matches!(it.request, Request::Command(_))).count()
    };
    let commands_before = (0..session.run().worlds().len()).map(before).collect();
    Some(Taken { at, label, lines, commands_before, step: None })
}

fn is_joined((at, before): (Millis, &Request), (next_at, next): (Millis, &Request)) -> bool {
    let longest = match before {
        Request::Wait(Wait::For(ms) | Wait::Until { at_most_ms: ms, .. }) => *ms,
        Request::Command(_) | Request::Query(_) => 0,
    };
    next_at <= at.after(longest) && continues(before, next)
}

/// Whether the input at this index continues the action of the input before it.
pub(crate) fn continues_action(inputs: &[Input], index: usize) -> bool {
    let request = |index: usize| match inputs.get(index)? {
        Input { at, action: RunInput::Issue { request, .. } } => Some((*at, request)),
        Input { .. } => None,
    };
    let pair = index.checked_sub(1).and_then(request).zip(request(index));
    pair.is_some_and(|(before, next)| is_joined(before, next))
}
