//! Chooses the picture of the focus: its *scene* (zoom level, layers and large value) and its
//! *sides* (which clusters get a panel). Start at [`Model::choose_scene`].

use figure::staging::{self, ShownPanels};
use scenario::Scenario;
use sim::RegionId;
use view::scene::{Layer, Scene, SceneSubject, ZoomLevel, contrast_measure, worst_region};
use view::state::timeline::Frame;
use view::{ClusterView, EntityRef};

use super::split::{are_alike, has_one_sided_command, is_at_rest};
use super::{Focus, SceneStep};
use crate::model::Model;

impl Focus {
    /// The Region that zooming in shows: that of the scene or step, then the selected one, then one
    /// in which writes can be watched, and then the worst.
    pub(crate) fn region_to_enlarge(&self, frame: &Frame) -> Option<RegionId> {
        let preferred = [
            self.scene.region(),
            self.base_scene.region(),
            self.subject.and_then(EntityRef::region),
            frame.clusters[0].first_written_region(),
        ];
        let region = preferred.into_iter().flatten().find(|id| has_region(frame, *id));
        region.or_else(|| worst_region(&frame.clusters.iter().collect::<Vec<_>>()))
    }
}

impl Model {
    /// Chooses the scene and its sides: first as the step or the events suggest, and then with the
    /// visitor's choices.
    pub(super) fn choose_scene(&mut self) {
        let session = self.runs.on_screen();
        let step_with_look =
            self.focus.step.filter(|step| !step.step_in(session).scenes.is_empty());
        let is_mouse_over = self.viewing.pinned_stores.is_some();
        if let Some(step) = step_with_look {
            self.follow_step(step);
        } else if !is_mouse_over || self.playback.cursor.is_some() {
            self.follow_free_play();
        } else {
            // The scene stays, so that nothing moves under the pointer. But the step's text is
            // gone, so the picture shows its own labels again.
            self.focus.base_scene.is_authored = false;
        }

        let mut scene = self.focus.base_scene.clone();
        if step_with_look.is_none() {
            // A single write is shown with the acknowledgements that commit it.
            let is_writing = self.guide.pace.is_showing_write(self.frame.at);
            scene.layers = scene.layers.with(Layer::Raft, is_writing);
        }
        let mut overrides = self.viewing.overrides;
        self.focus.chosen_region = overrides.apply_to(scene.clone()).region();
        if self.focus.chosen_region.is_some_and(|region| !has_region(&self.frame, region)) {
            overrides.zoom = Some(ZoomLevel::Cluster);
        }
        self.focus.scene = overrides.apply_to(scene);

        self.focus.sides = self.adjusted_sides();
        if self.focus.sides == ShownPanels::All && step_with_look.is_none() {
            self.choose_measure();
        }
    }

    /// Chooses the measure in which the clusters differ. It is updated only when they are at rest,
    /// so that the large value does not change with each passing event.
    fn choose_measure(&mut self) {
        let views: Vec<&ClusterView> = self.frame.clusters.iter().collect();
        let focus = &mut self.focus;
        if focus.settled_measure.is_none() || views.iter().all(|view| is_at_rest(view)) {
            let earlier = self.split.measure_at(self.frame.at);
            focus.settled_measure = contrast_measure(&views, &focus.scene, earlier);
        }
        focus.scene.measure = focus.settled_measure;
    }

    /// The sides that the step or the events have chosen, adjusted to the number of clusters and to
    /// the visitor's wish to see them all.
    fn adjusted_sides(&self) -> ShownPanels {
        let cluster_count = self.frame.clusters.len();
        match self.focus.sides {
            _ if cluster_count == 1 => ShownPanels::Shared,
            _ if self.viewing.wants_both || cluster_count > 2 => ShownPanels::All,
            // One picture cannot stand for clusters that look different.
            ShownPanels::Shared if !are_alike(&self.frame) => {
                ShownPanels::One(self.viewing.single_cluster.min(cluster_count - 1))
            }
            sides @ (ShownPanels::Shared | ShownPanels::One(_) | ShownPanels::All) => sides,
        }
    }

    /// Takes the base scene and the sides from the `look` line of a step.
    fn follow_step(&mut self, scene_step: SceneStep) {
        let session = self.runs.on_screen();
        let step = scene_step.step_in(session);
        let mut scene = staging::scene_for_step(session.run().scenario(), step).unwrap_or_default();
        let is_in_course = self.activity().is_course();
        if is_in_course && !scene_step.is_done && scene.subject != SceneSubject::Lookups {
            // The scene highlights the stores that the step's result is about. Before the step has
            // ended, that would give away the answer to the lesson's question.
            scene.stores.clear();
        }
        self.focus.base_scene = scene;
        self.focus.sides = scene_step.sides_in(session);
    }

    /// Chooses the base scene and the sides from the state of the clusters.
    fn follow_free_play(&mut self) {
        let session = self.runs.on_screen();
        let views: Vec<&ClusterView> = self.frame.clusters.iter().collect();
        let is_in_course = self.activity().is_course();

        // Free play keeps the last step's zoom level. A lesson's task needs the whole cluster.
        let zoom = if is_in_course { ZoomLevel::Cluster } else { self.focus.base_scene.zoom };
        let mut scene = Scene::for_free_play(&views, zoom);
        // Failing lookups follow every `prune`, and would take over a lesson on something else.
        if is_in_course && leaves_out_lookups(session.run().scenario()) {
            scene.layers = scene.layers.with(Layer::Caches, false);
        }
        self.focus.base_scene = scene;

        // Clusters that have once been shown side by side stay so.
        let moment = self.frame.at;
        let have_split = self.split.has_split_by(moment) || has_one_sided_command(session, moment);
        let last_step_showed_all = self.guide.history.last_step_at(moment).is_some_and(|step| {
            SceneStep { step, is_done: true }.sides_in(session) == ShownPanels::All
        });
        self.focus.sides =
            if have_split || last_step_showed_all { ShownPanels::All } else { ShownPanels::Shared };
    }
}

fn has_region(frame: &Frame, region: RegionId) -> bool {
    frame.clusters.iter().any(|view| view.matrix.row(region).is_some())
}

/// Whether a lesson's author has chosen its scenes, and none of them shows address lookups.
fn leaves_out_lookups(scenario: &Scenario) -> bool {
    let mut scenes = scenario.steps.iter().flat_map(|step| &step.scenes).peekable();
    scenes.peek().is_some()
        && !scenes.any(|scene| {
            scene.subject == SceneSubject::Lookups || scene.added_layers.has(Layer::Caches)
        })
}
