//! A second copy of the current run, replayed up to the earlier moment that is shown. It has the
//! state that the recorded views lack (Raft logs, caches, recovery plans), and can answer queries.
//! The replay is done in slices, so that the page stays responsive.

use scenario::{Replay, Run, RunInput};
use sim::Millis;
use view::Lang;
use view::words::clock::Elapsed;

use crate::model::advice::Advice;
use crate::model::console::{Console, Entry, answers};
use crate::model::session::Session;

/// The most simulated time in one slice, in milliseconds.
const SLICE_MS: u64 = 2_000;

/// The run at an earlier moment. It is empty while nothing needs one.
#[derive(Default)]
pub(crate) struct Past(Option<Replaying>);

/// A run that is being replayed up to `until`, or is ready there.
struct Replaying {
    run: Run,
    replay: Replay,
    until: Millis,
    is_ready: bool,
    /// How many inputs the current run had when this replay began.
    inputs: usize,
    /// The queries to answer once `until` is reached.
    questions: Vec<RunInput>,
}

impl Replaying {
    /// Performs the recorded inputs that are due, and simulates a slice towards the next one or
    /// towards `until`. Sets `is_ready` once the run can go no further.
    fn go_on(&mut self) {
        let next_input_at = self.replay.next(&mut self.run);
        let stop = next_input_at.map_or(self.until, |at| at.min(self.until));
        let now = self.run.now();
        self.is_ready = now >= stop || self.run.limit().is_some();
        if !self.is_ready {
            self.run.advance(stop.min(now.after(SLICE_MS)));
        }
    }
}

impl Past {
    /// The replayed run, once it has reached its moment.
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

    /// Starts a replay of `session` up to `until`. An existing replay is reused if it has not
    /// passed that moment, and the run has had no new input.
    pub(crate) fn go_to(&mut self, session: &Session, until: Millis) {
        let record = session.record();
        let input_count = record.inputs.len();
        if let Some(past) = &mut self.0
            && past.run.now() <= until
            && past.inputs == input_count
        {
            past.is_ready &= past.until == until;
            past.until = until;
            return;
        }

        let (run, replay) = Replay::begin((*session.scenario).clone(), record.into_owned())
            .expect("the run on the screen was begun with the same scenario");
        self.0 = Some(Replaying {
            run,
            replay,
            until,
            is_ready: false,
            inputs: input_count,
            questions: Vec::new(),
        });
    }

    /// Queues a query, to be answered when the replay of `session` has reached `moment`.
    pub(crate) fn ask(&mut self, query: RunInput, session: &Session, moment: Millis) {
        self.go_to(session, moment);
        if let Some(past) = &mut self.0 {
            past.questions.push(query);
            past.is_ready = false;
        }
    }

    /// Replays a slice. Once the moment is reached, answers the queued queries in the console, each
    /// with that moment before its line, and starts the search for advice on them.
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

        let mut entries = Vec::new();
        let mut issued_indices = Vec::new();
        for query in std::mem::take(&mut past.questions) {
            let Some(issued) = past.run.perform(query) else { continue };
            let time = Elapsed(past.run.now());
            for entry in answers(&past.run, issued, lang) {
                entries.push(Entry { line: format!("[{time}] {}", entry.line), ..entry });
            }
            issued_indices.push(issued);
        }
        console.show(entries);
        for issued in issued_indices {
            advice.begin(&past.run, issued, console, lang);
        }
    }
}
