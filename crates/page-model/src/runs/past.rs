//! A second copy of the current run, replayed up to the earlier moment that is shown. It has the
//! state that the recorded views lack (Raft logs, caches, recovery plans), and can answer queries.
//! The replay is done in slices, so that the page stays responsive.

use scenario::{Replay, Run, RunInput};
use sim::Millis;

use super::session::Session;

/// The most simulated time in one slice, in milliseconds.
const SLICE_MS: u64 = 2_000;

/// The run at an earlier moment. It is empty while nothing needs one.
#[derive(Default)]
pub struct PastReplay(Option<ReplayState>);

/// A run that is being replayed up to `until`, or is ready there.
struct ReplayState {
    run: Run,
    replay: Replay,
    until: Millis,
    is_ready: bool,
    /// How many inputs the current run had when this replay began.
    input_count: usize,
    /// The queries to answer once `until` is reached.
    queries: Vec<RunInput>,
}

impl ReplayState {
    /// Performs the recorded inputs that are due, and simulates a slice towards the next one or
    /// towards `until`. Sets `is_ready` once the run can go no further.
    fn advance_slice(&mut self) {
        let next_input_at = self.replay.perform_due_inputs(&mut self.run);
        let stop = next_input_at.map_or(self.until, |at| at.min(self.until));
        let now = self.run.now();
        // All due inputs are performed, so `stop` is reached only at `until`.
        self.is_ready = now >= stop || self.run.limit().is_some();
        if !self.is_ready {
            self.run.advance(stop.min(now.after(SLICE_MS)));
        }
    }
}

impl PastReplay {
    /// The replayed run, once it has reached its moment.
    pub(crate) fn ready_run(&self) -> Option<&Run> {
        let past = self.0.as_ref()?;
        past.is_ready.then_some(&past.run)
    }

    pub(crate) fn is_under_way(&self) -> bool {
        self.0.as_ref().is_some_and(|past| !past.is_ready)
    }

    pub(crate) fn has_queries(&self) -> bool {
        self.0.as_ref().is_some_and(|past| !past.queries.is_empty())
    }

    /// Starts a replay of `session` up to `until`. An existing replay is reused if it has not
    /// passed that moment, and the run has had no new input.
    pub(crate) fn replay_to(&mut self, session: &Session, until: Millis) {
        let record = session.record();
        let input_count = record.inputs.len();
        if let Some(past) = &mut self.0
            && past.run.now() <= until
            && past.input_count == input_count
        {
            // A replay that is ready at an earlier moment has to go on.
            past.is_ready &= past.until == until;
            past.until = until;
            return;
        }

        let (run, replay) = Replay::begin((*session.scenario).clone(), record.into_owned())
            .expect("the run on the screen was begun with the same scenario");
        self.0 = Some(ReplayState {
            run,
            replay,
            until,
            is_ready: false,
            input_count,
            queries: Vec::new(),
        });
    }

    /// Queues a query, to be answered when the replay of `session` has reached `moment`.
    pub(crate) fn queue_query(&mut self, query: RunInput, session: &Session, moment: Millis) {
        self.replay_to(session, moment);
        if let Some(past) = &mut self.0 {
            past.queries.push(query);
            past.is_ready = false;
        }
    }

    /// Replays a slice. Once the moment is reached, performs the queued queries, and returns their
    /// indices among the requests of `PastReplay::ready_run`.
    pub fn work_slice(&mut self) -> Vec<usize> {
        let Some(past) = &mut self.0 else { return Vec::new() };
        past.advance_slice();
        if !past.is_ready {
            return Vec::new();
        }
        let queries = std::mem::take(&mut past.queries);
        queries.into_iter().filter_map(|query| past.run.perform(query)).collect()
    }
}
