//! Keeps derived state up to date: the differences between clusters, the filter's rows, the guide
//! and the side panel. A handler only calls [`Model::invalidate`]. [`Model::refresh`] then
//! recomputes each stale part once, at the end of the message or frame.

use std::rc::Rc;

use sim::sorted::SortedSet;
use view::state::cluster_view::differing_rows;

use crate::model::Model;
use crate::model::choices::screen::LayoutMode;
use crate::model::shown::panel::Tool;

/// A part of the state that is computed from the rest.
#[derive(Clone, Copy)]
pub(crate) enum Derived {
    /// Everything that follows from the shown frame, including the texts.
    All,
    /// The texts of the guide and of the inspector.
    Texts,
    /// The narration, the action bar and the choice of the scene.
    Guide,
    /// The guide, with a new narration even if the visitor has had no time to read the last.
    Narration,
    /// The content of the open inspector.
    Inspector,
    /// Which inspector is open, as that follows the selection, and its content.
    InspectorTab,
}

/// The parts that the next [`Model::refresh`] has to recompute.
#[derive(Default)]
pub(crate) struct StaleParts {
    /// The Regions that differ between the clusters, and those that pass the filter.
    rows: bool,
    guide: bool,
    /// Whether the narration is replaced even if the visitor has had no time to read it.
    narration: bool,
    inspector: bool,
    inspector_tab: bool,
}

impl Model {
    /// Marks a part of the derived state for the next [`Model::refresh`].
    pub(crate) fn invalidate(&mut self, part: Derived) {
        // While time passes, texts are throttled so that they can be read. A change that is made
        // during a pause shows at once, even if the same message then starts the clock.
        let is_paused = !self.playback.clock.is_playing();
        match part {
            Derived::All => {
                self.stale.rows = true;
                self.invalidate(Derived::Texts);
            }
            Derived::Texts => {
                self.invalidate(Derived::Guide);
                self.invalidate(Derived::Inspector);
            }
            Derived::Guide => {
                self.stale.guide = true;
                self.stale.narration |= is_paused;
            }
            Derived::Narration => {
                self.stale.guide = true;
                self.stale.narration = true;
            }
            Derived::Inspector => {
                self.stale.inspector = true;
                if is_paused {
                    self.side_panel.skip_throttle();
                }
            }
            Derived::InspectorTab => {
                // The selection is the subject of the focus, which the guide chooses.
                self.stale.guide = true;
                self.stale.inspector_tab = true;
                self.stale.inspector = true;
                self.side_panel.skip_throttle();
            }
        }
    }

    /// Recomputes the stale parts of the derived state. Later parts depend on earlier ones.
    pub(crate) fn refresh(&mut self) {
        self.record_exercise_status();

        let stale = std::mem::take(&mut self.stale);
        let old_inspected = (self.focus.inspected, self.focus.clusters.clone());
        if stale.rows {
            self.refresh_differences();
            self.filter.update_rows(&self.frame.clusters, &self.differing_regions);
        }
        if stale.inspector_tab {
            self.side_panel.follow_selection(self.selected);
        }
        if stale.guide {
            let old_layers = self.focus.scene.layers;
            self.refresh_guide(stale.narration);
            // If the new scene shows Raft logs at an earlier moment, a replay has to supply them.
            if self.focus.scene.layers != old_layers {
                self.update_past_replay();
            }
        }
        let has_focus_moved = (self.focus.inspected, self.focus.clusters.clone()) != old_inspected;
        if has_focus_moved || stale.narration {
            self.side_panel.skip_throttle();
        }
        if stale.inspector || stale.guide {
            self.refresh_side_panel();
        }
    }

    /// Selects the frame at the timeline's cursor, or else the newest one.
    pub(crate) fn select_frame(&mut self) {
        let frame = match self.playback.cursor {
            // The previous run stays on the screen while its successor is replayed.
            None if self.runs.previous.is_some() => return,
            None => self.runs.current.timeline().newest(),
            Some(moment) => {
                self.drop_previous_run();
                self.runs.current.timeline().frame_at(moment)
            }
        };
        let frame = frame.expect("a run has recorded its beginning").clone();

        let marker_count = self.runs.current.timeline().markers().len();
        let old_marker_count = self.side_texts.seen_marker_count.replace(marker_count);
        // With the same views and markers, only the inspector may be stale: it reads the simulated
        // cluster itself.
        if frame == self.frame && old_marker_count == Some(marker_count) {
            self.invalidate(Derived::Inspector);
        } else {
            self.frame = frame;
            self.invalidate(Derived::All);
        }
    }

    /// Finds the Regions in which the clusters differ, and the moment from which the clusters are
    /// shown side by side.
    fn refresh_differences(&mut self) {
        if let [first, others @ ..] = self.frame.clusters.as_slice() {
            let mut differing = SortedSet::new();
            for other in others {
                differing.append(&mut differing_rows(&first.matrix, &other.matrix));
            }
            // The components share this `Rc`. It is replaced only if the set has changed.
            if differing != *self.differing_regions {
                self.differing_regions = Rc::new(differing);
            }
        }
        self.split.search(self.runs.on_screen().timeline());
    }

    /// Updates the texts of the panels that are about to be drawn. Hidden panels are skipped, and
    /// so are all panels while they keep their content.
    pub(crate) fn fill_panels(&mut self) {
        if self.is_panel_held() {
            return;
        }
        let is_lab = self.mode == LayoutMode::Lab;
        let shows_log = self.shows_log();
        let session = self.runs.on_screen();
        if is_lab && self.side_panel.shows(Tool::Time) {
            self.side_texts.update_markers(session, &self.frame, self.lang);
        }
        if self.shows_events() {
            self.side_texts.update_events(session, &self.frame, self.lang);
        }
        if shows_log {
            self.side_texts.update_logs(session, &self.frame, self.lang, self.settings.log_filter);
        }
    }
}
