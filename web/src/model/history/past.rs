//! The run on the screen, replayed up to the moment that is looked at: what the recorded views do
//! not keep (Raft, caches, plans) is there once more. Done slice by slice, so that the page stays
//! quick.

use scenario::{Replay, Run, RunInput};
use sim::Millis;
use view::Lang;
use view::words::clock::Elapsed;

use crate::model::advice::Advice;
use crate::model::console::{Console, Entry, answers};
use crate::model::session::Session;

/// How far it goes in one go, in simulated milliseconds.
const SLICE_MS: u64 = 2_000;

/// The run at an earlier moment. It is empty while nothing needs one.
#[derive(Default)]
pub(crate) struct Past(Option<Replaying>);

/// A run on its way to an earlier moment.
struct Replaying {
    run: Run,
    replay: Replay,
    until: Millis,
    is_ready: bool,
    /// How many inputs the run on the screen had when this began.
    inputs: usize,
    /// What is to be answered as of that moment.
    questions: Vec<RunInput>,
}

impl Replaying {
    fn go_on(&mut self) {
        let next = self.replay.next(&mut self.run).map_or(self.until, |next| next.min(self.until));
        let now = self.run.now();
        self.is_ready = next <= now || self.run.limit().is_some();
        if !self.is_ready {
            self.run.advance(next.min(now.after(SLICE_MS)));
        }
    }
}

impl Past {
    pub(crate) fn ready(&self) -> Option<&Run> {
        let past = self.0.as_ref()?;
        past.is_ready.then_some(&past.run)
    }

    pub(crate) fn is_under_way(&self) -> bool {
        self.0.as_ref().is_some_and(|past| !past.is_ready)
    }

    pub(crate) fn has_questions(&self) -> bool {
        self.0.as_ref().is_some_and(|past| !past.questions.is_empty())
    }

    /// Begins the replay of a session up to a moment, or goes on with the one under way.
    pub(crate) fn go_to(&mut self, session: &Session, until: Millis) {
        let record = session.record();
        let inputs = record.inputs.len();
        match &mut self.0 {
            Some(past) if past.run.now() <= until && past.inputs == inputs => {
                past.is_ready &= past.until == until;
                past.until = until;
            }
            other => {
                let (run, replay) = Replay::begin((*session.scenario).clone(), record.into_owned())
                    .expect("the run on the screen was begun with the same scenario");
                let (is_ready, questions) = (false, Vec::new());
                *other = Some(Replaying { run, replay, until, is_ready, inputs, questions });
            }
        }
    }

    /// Has a question answered as of a moment.
    pub(crate) fn ask(&mut self, question: RunInput, session: &Session, moment: Millis) {
        self.go_to(session, moment);
        if let Some(past) = &mut self.0 {
            past.questions.push(question);
            past.is_ready = false;
        }
    }

    /// Goes on by a slice, and answers the questions once the moment is reached.
    pub(in crate::model) fn work(
        &mut self,
        console: &mut Console,
        advice: &mut Advice,
        lang: Lang,
    ) {
        let Some(past) = &mut self.0 else { return };
        past.go_on();
        if !past.is_ready || past.questions.is_empty() {
            return;
        }
        let (mut entries, mut asked) = (Vec::new(), Vec::new());
        for question in std::mem::take(&mut past.questions) {
            let Some(issued) = past.run.perform(question) else { continue };
            let at = Elapsed(past.run.now());
            for entry in answers(&past.run, issued, lang) {
                entries.push(Entry { line: format!("[{at}] {}", entry.line), ..entry });
            }
            asked.push(issued);
        }
        console.show(entries);
        for issued in asked {
            advice.begin(&past.run, issued, console, lang);
        }
    }
}
