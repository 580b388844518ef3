//! Puts the screen into a link, and brings it back when the link is opened.
//!
//! A link holds what was *shown*, and not what its sender has chosen, because a scene also depends
//! on the way to it: free play keeps the zoom level of the last step or event. Where the link
//! differs from what the receiver's page would show by itself, its value is set as an override. The
//! rest stays automatic, so that a link into the tour goes on with the tour's own pictures.

use figure::story::staging::ShownPanels;
use scenario::SavedScreen;
use view::scene::Layer;

use crate::Model;
use crate::choices::action::ActionInProgress;
use crate::choices::linked_view::{LinkedLandmark, LinkedRows, LinkedView};
use crate::choices::panel::PanelTab;
use crate::choices::screen::LayoutMode;
use crate::messages::SeekTarget;
use crate::runs::landmark::Landmark;

impl Model {
    /// The shown view, and the rest of a clicked action, for a link or a run file.
    pub(crate) fn saved_screen(&self) -> SavedScreen {
        let waiting = self.choices.action.pending().to_vec();
        SavedScreen { view: self.shown_view().to_lines(), waiting }
    }

    pub(super) fn shown_view(&self) -> LinkedView {
        let focus = self.shown.focus();
        let viewing = &self.choices.viewing;
        let landmark = self.runs.playback.visited.and_then(|landmark| match landmark {
            Landmark::Step(step) => Some(LinkedLandmark::Step(step)),
            Landmark::Event(event) => {
                Some(LinkedLandmark::Event(event, event.in_run(self.runs.run()).at))
            }
            Landmark::Divergence(_) => Some(LinkedLandmark::Divergence),
            // The link has the moment, at which the timeline offers the outage again.
            Landmark::Outage(_) => None,
        });
        let rows = match focus.scene.zoom.messages_region() {
            Some(_) => LinkedRows::from_choices(viewing.sequence),
            None => LinkedRows::default(),
        };
        let mut view = LinkedView {
            zoom: Some(focus.scene.zoom),
            layers: Some(focus.scene.layers),
            shows_all_regions: viewing.shows_all_regions,
            is_side_by_side: focus.sides == ShownPanels::All,
            // The first cluster is the default, which a frame's parameter `side` may change.
            single_cluster: Some(viewing.single_cluster).filter(|index| *index > 0),
            selected: self.choices.selected(),
            landmark,
            rows,
            ..LinkedView::default()
        };

        if self.choices.mode == LayoutMode::Lab {
            view.is_lab = true;
            view.drawer = self.choices.drawer.tab;
            if let PanelTab::Inspector(tab) = self.state().open_tab() {
                view.inspector = Some(tab);
            }
        }
        view
    }

    /// Takes over the screen of the run that has just been opened. Its view follows after the
    /// replay.
    pub(super) fn restore_screen(&mut self, SavedScreen { view, waiting }: SavedScreen) {
        self.choices.action = ActionInProgress::resume(waiting);
        if !view.is_empty() {
            self.show_view_after_replay(LinkedView::from_lines(&view));
        }
    }

    pub(super) fn show_view_after_replay(&mut self, view: LinkedView) {
        // The lab opens at once, so that the layout does not change at the end of the replay.
        if view.is_lab {
            self.open_lab();
        }
        self.choices.linked_view = Some(view);
        if !self.runs.current.is_replaying() {
            self.show_linked_view();
        }
    }

    /// Shows the view of the opened link, if it has one. The run has to be at the link's moment.
    pub(super) fn show_linked_view(&mut self) {
        let Some(view) = self.choices.linked_view.take() else { return };
        // The run may be a branch of the earlier one, whose choices have then been kept.
        self.choices.viewing.reset_view();
        self.choices.viewing.wants_both = false;

        if let Some(landmark) = view.landmark {
            self.visit_linked_landmark(landmark);
        }
        self.choices.select(view.selected);
        self.show_linked_instruments(&view);
        self.choices.viewing.shows_all_regions = view.shows_all_regions;
        if let Some(index) = view.single_cluster {
            self.choices.viewing.single_cluster = index.min(self.runs.run().clusters().len() - 1);
        }

        self.refresh();
        if view.is_side_by_side && self.shown.focus().sides != ShownPanels::All {
            self.choices.viewing.wants_both = true;
        }
        if view.zoom != Some(self.shown.focus().scene.zoom) {
            self.choices.viewing.overrides.zoom = view.zoom;
        }

        // The rows and the layers come last, because they depend on the zoom level.
        self.refresh();
        self.show_linked_rows(view.rows);
        let Some(layers) = view.layers else { return };
        for layer in Layer::ALL {
            if layers.has(layer) != self.shown.focus().scene.layers.has(layer) {
                self.choices.viewing.overrides.set_layer(layer, layers.has(layer));
            }
        }
    }

    /// Opens the sender's inspector and drawer. An embed and the course have none of the lab's.
    fn show_linked_instruments(&mut self, view: &LinkedView) {
        if !view.is_lab || self.choices.mode != LayoutMode::Lab {
            return;
        }
        self.choices.drawer.tab = view.drawer;
        if let Some(tab) = view.inspector.map(PanelTab::Inspector)
            && tab != self.state().open_tab()
        {
            self.choices.panel.choose(tab);
        }
    }

    /// Visits a landmark, if the replayed run has it.
    fn visit_linked_landmark(&mut self, landmark: LinkedLandmark) {
        let run = self.runs.run();
        let target = match landmark {
            LinkedLandmark::Step(step) => {
                // The link's moment is that of the step's result already.
                if step < run.scenario().steps.len() && run.is_step_started(step) {
                    self.runs.playback.visited = Some(Landmark::Step(step));
                }
                return;
            }
            LinkedLandmark::Event(event, at) => {
                let simulated = run.clusters().get(event.cluster);
                let index = event.id.0 as usize;
                let found = simulated.and_then(|simulated| simulated.cluster.events().get(index));
                if found.is_none_or(|found| found.at != at) {
                    return;
                }
                SeekTarget::Event(event)
            }
            LinkedLandmark::Divergence => SeekTarget::Divergence,
        };
        // The page is drawn and saved at the end of the replay anyway.
        drop(self.seek(target));
    }
}
