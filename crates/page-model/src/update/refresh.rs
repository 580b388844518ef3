//! The last step of each message and of each animation frame. It updates the runs and the choices
//! where they follow from other state, derives the screen, and starts the work that it needs.

use view::EntityRef;

use crate::Model;
use crate::choices::state::State;
use crate::runs::Runs;

impl Model {
    /// Updates dependent state, and derives the screen. Sets `needs_redraw` if that has changed.
    pub fn refresh(&mut self) {
        self.record_exercise_status();
        self.end_visit_if_left();
        self.note_waits();

        // The focus says whether Raft logs are shown. At an earlier moment, a replay supplies them.
        let old_parts = self.shown.drawn_parts();
        self.shown.derive_focus(State { runs: &self.runs, choices: &self.choices });
        self.update_past_replay();
        self.update_recording();
        self.shown.derive(State { runs: &self.runs, choices: &self.choices });

        self.update_advice();
        self.mark_tour_begun();
        self.mark_act_seen();
        self.needs_redraw |= self.shown.drawn_parts() != old_parts;
    }

    /// Ends a visit once time passes, or once the visitor enlarges a Region other than the event's.
    fn end_visit_if_left(&mut self) {
        let own_region = self.runs.visited_subject().and_then(EntityRef::region);
        let looks_elsewhere = self.runs.visited_event().is_some()
            && self.state().enlarged_by_visitor().is_some_and(|region| Some(region) != own_region);
        if looks_elsewhere || self.runs.playback.clock.is_playing() {
            self.runs.playback.visited = None;
        }
    }

    /// Searches advice for the fault that *Why?* is about, and for no other.
    fn update_advice(&mut self) {
        let answer = self.shown.panel().why.as_ref();
        let Some(fault) = answer.and_then(|answer| answer.fault.as_ref()) else {
            return self.runs.advice.cancel_question();
        };
        let Runs { advice, past_replay, current, .. } = &mut self.runs;
        if advice.fault() != Some(fault) {
            advice.start_for_question(
                fault.clone(),
                past_replay.ready_run().unwrap_or(current.run()),
            );
        }
    }
}
