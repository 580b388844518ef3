//! Chooses the picture of the focus: its *scene* (zoom level, layers and large value) and its
//! *sides* (which clusters get a panel). Start at [`Model::choose_scene`].

use figure::staging::{self, ShownPanels};
use scenario::Scenario;
use scenario::story::InputMode;
use sim::{Millis, RegionId};
use view::picture::adapt_scene;
use view::scene::{
    ContrastMeasure, FAULT_LAYERS, Layer, Scene, SceneSubject, ZoomLevel, contrast_measure,
    diverging_measure, worst_region,
};
use view::state::timeline::Frame;
use view::{ClusterView, EntityRef};

use super::Focus;
use super::question::WhyTopic;
use super::split::{are_alike, has_one_sided_command, is_at_rest};
use super::step::SceneStep;
use crate::model::Model;
use crate::model::runs::comparison::first_targeted_command;
use crate::model::runs::landmark::{ClusterEvent, Landmark};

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
    /// Chooses the scene and its sides: first as a landmark or free play suggests, and then with
    /// the visitor's choices.
    pub(super) fn choose_scene(&mut self) {
        let session = self.runs.on_screen();
        let step_with_look =
            self.focus.step.filter(|step| !step.step_in(session).scenes.is_empty());
        // An action leaves the tour, so there the last step's scene only limits the layers.
        let kept_look = if self.is_tour_scenario() { None } else { self.last_step_scene() };
        let has_look = step_with_look.is_some() || kept_look.is_some();
        if let Some(event) = self.visited_event() {
            self.follow_event(event);
        } else if let Some(step) = step_with_look {
            self.follow_step(step);
        } else if let Some(scene) = kept_look {
            self.focus.base_scene = scene;
            self.focus.sides = self.sides_in_free_play();
        } else {
            self.follow_free_play();
        }

        let mut scene = self.focus.base_scene.clone();
        if step_with_look.is_none() && self.guide.pace.is_showing_write(self.frame.at) {
            // A single write is shown with the acknowledgements that commit it.
            scene.layers = scene.layers.with(Layer::Raft, true);
        }
        let mut overrides = self.viewing.overrides;
        self.focus.chosen_region = overrides.apply_to(scene.clone()).region();
        if self.focus.chosen_region.is_some_and(|region| !has_region(&self.frame, region)) {
            overrides.zoom = Some(ZoomLevel::Cluster);
        }
        self.focus.scene = overrides.apply_to(scene);

        self.focus.sides = self.adjusted_sides();
        // The tour repairs one release as a part of its comparison.
        self.focus.scene.compares_releases = self.separated_at().is_none() || self.is_on_tour();
        let is_value_authored = has_look && self.focus.scene.measure.is_some();
        if self.focus.sides == ShownPanels::All && !is_value_authored {
            self.focus.scene.measure = self.choose_measure();
            self.focus.scene.has_value = self.focus.scene.measure.is_some();
        }
    }

    /// The time of the first command that only one cluster got, if the focus has reached it.
    fn separated_at(&self) -> Option<Millis> {
        let (_, command) = first_targeted_command(self.runs.on_screen().run())?;
        (command.at <= self.focus.moment).then_some(command.at)
    }

    /// The measure of the large value; `None` if the releases differ in none.
    fn choose_measure(&mut self) -> Option<ContrastMeasure> {
        let views: Vec<&ClusterView> = self.frame.clusters.iter().collect();
        let scene = &self.focus.scene;
        // After a command for one cluster only, a new difference says nothing about the releases.
        // Keep the earlier measure, so that it shows the repair's progress, unless writes fail.
        if let Some(separated_at) = self.separated_at() {
            let earlier = self.split.measure_at(Millis(separated_at.0.checked_sub(1)?))?;
            let has_outage = views.iter().any(|view| !view.can_write_everywhere());
            return Some(if has_outage { ContrastMeasure::Unavailable } else { earlier });
        }
        if self.visited_event().is_some() {
            return diverging_measure(self.visited_subject(), &views, scene);
        }

        // While time passes, the value must not change with each passing event.
        let is_settled = self.focus.is_past || views.iter().all(|view| is_at_rest(view));
        if is_settled || self.focus.settled_measure.is_none() {
            let earlier = self.split.measure_at(self.frame.at);
            self.focus.settled_measure = contrast_measure(&views, scene, earlier);
        }
        self.focus.settled_measure
    }

    /// The suggested sides, adjusted to the number of clusters and to the visitor's choices.
    fn adjusted_sides(&self) -> ShownPanels {
        let cluster_count = self.frame.clusters.len();
        let alone = match self.focus.sides {
            _ if cluster_count == 1 => return ShownPanels::Shared,
            _ if self.viewing.wants_both || cluster_count > 2 => return ShownPanels::All,
            ShownPanels::All => return ShownPanels::All,
            ShownPanels::Shared if are_alike(&self.frame) => return ShownPanels::Shared,
            // One picture cannot stand for clusters that look different.
            ShownPanels::Shared => self.viewing.single_cluster.min(cluster_count - 1),
            ShownPanels::One(cluster) => cluster,
        };
        let asks_about_other =
            matches!(self.viewing.why_topic, WhyTopic::Asked(asked) if asked.cluster != alone);
        if asks_about_other { ShownPanels::All } else { ShownPanels::One(alone) }
    }

    /// Takes the base scene from a visited event. All clusters are shown if they differ there.
    fn follow_event(&mut self, event: ClusterEvent) {
        let session = self.runs.on_screen();
        let views: Vec<&ClusterView> = self.frame.clusters.iter().collect();
        self.focus.base_scene = Scene::for_event(&event.in_run(session.run()).kind, &views);

        let is_in_all =
            (0..views.len()).all(|cluster| event.counterpart_in(cluster, session).is_some());
        let is_divergence = matches!(self.focus.landmark, Some(Landmark::Divergence(_)));
        let is_shared = is_in_all && !is_divergence && are_alike(&self.frame);
        self.focus.sides = if is_shared { ShownPanels::Shared } else { ShownPanels::All };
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
        scene.marks_menus = is_in_course && session.scenario.input_mode == InputMode::Clicks;
        if scene.subject == SceneSubject::Routes {
            // Such a `look` names no Region, but enlarges one that PD has wrong.
            scene = adapt_scene(&scene, &self.frame.clusters.iter().collect::<Vec<_>>());
        }
        self.focus.base_scene = scene;
        self.focus.sides = scene_step.sides_in(session);
    }

    /// The scene of the last step, if the visitor has acted since. An action changes only the
    /// cluster, so the picture keeps its subject, its layers and its kind of large value. Only a
    /// fault that has begun since then opens a layer.
    fn last_step_scene(&self) -> Option<Scene> {
        // A step's scene would point at the answer to a lesson's task or to an exercise.
        let is_task = self.activity().is_course()
            || (self.shows_exercise() && self.frame.clusters.len() == 1);
        let has_story = self.has_steps() || self.is_tour_scenario();
        let has_own_scene = self.focus.step.is_some() || self.visited_event().is_some();
        if is_task || !has_story || has_own_scene {
            return None;
        }
        let (step, before) = self.step_before_actions()?;
        let scenario = self.runs.on_screen().run().scenario();
        let look = staging::scene_for_step(scenario, &scenario.steps[step])?;

        // The earlier views decide which Region a `look` about routes enlarges, so that it stays.
        let before: Vec<&ClusterView> = before.clusters.iter().collect();
        let mut scene = match look.subject {
            SceneSubject::Routes => adapt_scene(&look, &before),
            SceneSubject::Tables(_) | SceneSubject::States | SceneSubject::Lookups => look,
        };
        scene.open_layers_for_faults(&self.frame.clusters.iter().collect::<Vec<_>>(), &before);
        Some(scene)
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
        // An action ends the tour's scene, but opens no layer for a fault that the tour has caused.
        if let Some(look) = self.last_step_scene() {
            let shown = adapt_scene(&look, &views).layers;
            for layer in FAULT_LAYERS {
                scene.layers =
                    scene.layers.with(layer, scene.layers.has(layer) && shown.has(layer));
            }
        }
        self.focus.base_scene = scene;
        self.focus.sides = self.sides_in_free_play();
    }

    /// Clusters that have once been shown side by side stay so.
    fn sides_in_free_play(&self) -> ShownPanels {
        let session = self.runs.on_screen();
        let moment = self.frame.at;
        let have_split = self.split.has_split_by(moment) || has_one_sided_command(session, moment);
        let last_step_showed_all = self.guide.history.last_step_at(moment).is_some_and(|step| {
            SceneStep { step, is_done: true }.sides_in(session) == ShownPanels::All
        });
        if have_split || last_step_showed_all { ShownPanels::All } else { ShownPanels::Shared }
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
