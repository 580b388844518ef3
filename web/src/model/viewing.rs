//! Chooses the *scene* (zoom level, layers and subject of the picture) and its *sides* (which
//! clusters get a panel). While the run follows its scenario, the `look` line of the current step
//! decides, and in free play the events do. The visitor's choices override both. Start at
//! [`SceneChooser::choose_scene`].
//!
//! A *measure* is a quantity in which the clusters differ. The picture shows it in large type.

use figure::staging::{self, ShownPanels};
use scenario::{ConsoleOutcome, IssuedRequest, Scenario, Step};
use sim::ids::SECOND;
use sim::{Millis, RegionId, StoreId};
use view::guide::Verdict;
use view::picture::{Size, look_alike};
use view::scene::{
    ContrastMeasure, Layer, Scene, SceneOverrides, SceneSubject, ZoomLevel, contrast_measure,
    differing_measure, worst_region,
};
use view::state::timeline::{Frame, Timeline};
use view::{ClusterView, EntityRef};

use super::classroom::lesson::{LessonStage, lesson_steps};
use super::pictures::PictureAnimator;
use super::session::Session;

/// Clusters that still change are shown side by side once they have differed for this long.
const LONGEST_UNSETTLED_MS: u64 = 90 * SECOND;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ViewMsg {
    /// Zoom into the Region that matters most.
    OneRegion,
    WholeCluster,
    ToggleLayer(Layer),
    /// Show all clusters even while they look alike, or stop doing so.
    ToggleBoth,
    /// Show this cluster where only one fits.
    ShowCluster(usize),
    /// The mouse has entered the scene, or has left it.
    MouseOver(bool),
}

/// The scene on the screen, and the visitor's choices for it.
#[derive(Debug, Default)]
pub(crate) struct SceneChooser {
    pub(crate) scene: Scene,
    /// The clusters that it should show. Fewer may fit.
    pub(crate) sides: ShownPanels,
    /// The Region that the step or the visitor has enlarged. If it has ceased to exist, `scene`
    /// shows the whole cluster instead.
    pub(crate) chosen_region: Option<RegionId>,
    /// The zoom level and the layers that the visitor has chosen.
    pub(crate) overrides: SceneOverrides,
    /// Whether the visitor wants all clusters shown even while they look alike.
    pub(crate) wants_both: bool,
    /// The cluster that is shown where only one fits.
    pub(crate) single_cluster: usize,
    pub(super) shows_all_regions: bool,
    /// While the mouse is over the scene: the stores that had cards of their own when it entered.
    /// They keep them, so that nothing moves away under the pointer.
    pub(super) pinned_stores: Option<Vec<StoreId>>,
    /// The scene before the visitor's choices are applied.
    base_scene: Scene,
    /// The measure by which the clusters differed when they were last at rest. The picture shows it
    /// in large type, so it must not change with each passing difference.
    measure: Option<ContrastMeasure>,
    pub(super) split: SplitSearch,
}

/// The search for the moment from which the clusters are shown side by side: they are at rest, and
/// differ in a measure. They stay apart from then on, so that the layout does not flicker.
#[derive(Debug, Default)]
pub(super) struct SplitSearch {
    searched_to: Millis,
    differ_since: Option<Millis>,
    split_at: Option<Millis>,
    /// Each change of the measure since the split, oldest first. They come from the recorded
    /// frames, so that a shared link and Undo show the value that the visitor has seen.
    measures: Vec<(Millis, ContrastMeasure)>,
}

impl SplitSearch {
    /// Searches the frames that were recorded since the last call for the first in which the
    /// clusters differ, and either are at rest or have differed for a long time. From there
    /// on, notes the measure in which they differ.
    pub(super) fn search(&mut self, timeline: &Timeline) {
        let frames = timeline.frames();
        // The moment that was searched last is searched again: a command may have changed its view.
        let first_new = frames.partition_point(|frame| frame.at < self.searched_to);
        for frame in &frames[first_new..] {
            self.searched_to = frame.at;
            let views: Vec<_> = frame.clusters.iter().collect();
            if self.split_at.is_some() {
                if views.iter().all(|view| is_at_rest(view)) {
                    self.note_measure(&views, frame.at);
                }
                continue;
            }

            // A difference counts only if the picture shows it and a measure expresses it.
            if are_alike(frame) || differing_measure(&views, &Scene::default()).is_none() {
                self.differ_since = None;
                continue;
            }

            let differ_since = *self.differ_since.get_or_insert(frame.at);
            if views.iter().all(|view| is_at_rest(view))
                || frame.at.since(differ_since) >= LONGEST_UNSETTLED_MS
            {
                self.split_at = Some(frame.at);
                self.note_measure(&views, frame.at);
            }
        }
    }

    fn note_measure(&mut self, views: &[&ClusterView], at: Millis) {
        let earlier = self.measure_at(at);
        if let Some(measure) = contrast_measure(views, &Scene::default(), earlier)
            && Some(measure) != earlier
        {
            self.measures.push((at, measure));
        }
    }

    /// The last measure in which the clusters have differed by this moment.
    fn measure_at(&self, moment: Millis) -> Option<ContrastMeasure> {
        self.measures.iter().rfind(|(at, _)| *at <= moment).map(|(_, measure)| *measure)
    }
}

/// Whether, by this moment, a cluster has carried out a command that another has refused or was not
/// sent. One picture would then hide what the command does.
fn has_one_sided_command(session: &Session, moment: Millis) -> bool {
    let is_done = |outcome: &Option<ConsoleOutcome>| *outcome == Some(ConsoleOutcome::Done);
    session.run().issued().iter().any(|IssuedRequest { at, outcomes, .. }| {
        *at <= moment && outcomes.iter().any(is_done) && !outcomes.iter().all(is_done)
    })
}

fn are_alike(frame: &Frame) -> bool {
    frame.clusters.windows(2).all(|pair| look_alike(&pair[0], &pair[1]))
}

fn has_region(frame: &Frame, region: RegionId) -> bool {
    frame.clusters.iter().any(|view| view.matrix.row(region).is_some())
}

/// Whether neither a recovery, an election nor a change of members is under way.
fn is_at_rest(view: &ClusterView) -> bool {
    !view.is_recovering()
        && !Verdict::from_view(view).is_electing()
        && !view.pd.is_changing_regions()
}

/// A step whose `look` selects the scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SceneStep {
    pub(crate) step: usize,
    /// Whether the step has ended at the moment that is shown.
    pub(crate) is_done: bool,
}

impl SceneStep {
    pub(crate) fn step_in(self, session: &Session) -> &Step {
        &session.run().scenario().steps[self.step]
    }

    /// Which clusters get a panel for this step, judged by their views at the step's end. While the
    /// step plays, the previous step decides, so that a difference is revealed only at the end.
    fn sides_in(self, session: &Session) -> ShownPanels {
        let deciding_step = if self.is_done { self.step } else { self.step.saturating_sub(1) };

        // A step that has not been played has no views to compare.
        let end = session.run().last_moment_of_step(deciding_step);
        let Some(frame) = end.and_then(|end| session.timeline().frame_at(end)) else {
            return ShownPanels::default();
        };
        let views: Vec<&ClusterView> = frame.clusters.iter().collect();
        let step = &session.run().scenario().steps[deciding_step];
        staging::sides_for_step(step, &session.releases(), &views)
    }
}

/// The facts about the shown moment that the choice of its scene depends on.
pub(super) struct SceneCues {
    /// The step that determines the scene, if any.
    pub(super) staged: Option<SceneStep>,
    /// The last step that had begun.
    pub(super) last_step: Option<usize>,
    pub(super) is_in_course: bool,
    /// Whether an earlier moment than the newest is shown.
    pub(super) is_looking_back: bool,
    /// Whether a single write is being shown.
    pub(super) is_writing: bool,
}

impl SceneChooser {
    /// Records a choice of the visitor. It takes effect with the next
    /// [`SceneChooser::choose_scene`].
    pub(super) fn update(
        &mut self,
        msg: ViewMsg,
        frame: &Frame,
        selected: Option<EntityRef>,
        pictures: &PictureAnimator,
    ) {
        // A visitor who chooses a zoom level wants to see the picture, which the monitoring covers.
        let is_zoom = matches!(msg, ViewMsg::OneRegion | ViewMsg::WholeCluster);
        if is_zoom && self.scene.layers.has(Layer::Monitoring) {
            self.overrides.set_layer(Layer::Monitoring, false);
        }

        match msg {
            ViewMsg::OneRegion => {
                // Prefer the Region of the scene or step, then the selected one, then one in which
                // writes can be watched, and then the worst.
                let selected_region = selected.and_then(EntityRef::region);
                let worst = || worst_region(&frame.clusters.iter().collect::<Vec<_>>());
                let preferred = [
                    self.scene.region(),
                    self.base_scene.region(),
                    selected_region,
                    frame.clusters[0].first_written_region(),
                ];
                let region = preferred.into_iter().flatten().find(|id| has_region(frame, *id));
                self.overrides.zoom = region.or_else(worst).map(ZoomLevel::Region);
            }
            ViewMsg::WholeCluster => self.overrides.zoom = Some(ZoomLevel::Cluster),
            ViewMsg::ToggleLayer(layer) => {
                self.overrides.set_layer(layer, !self.scene.layers.has(layer))
            }
            ViewMsg::ToggleBoth => self.wants_both = !self.wants_both,
            ViewMsg::ShowCluster(cluster) => self.single_cluster = cluster,
            ViewMsg::MouseOver(true) => self.pinned_stores = Some(pictures.single_stores()),
            ViewMsg::MouseOver(false) => self.pinned_stores = None,
        }
    }

    /// Drops the choices that were made for another scenario. The mouse stays over the scene.
    pub(super) fn forget_cluster(&mut self) {
        *self = SceneChooser {
            pinned_stores: self.pinned_stores.as_ref().map(|_| Vec::new()),
            ..SceneChooser::default()
        };
    }

    /// Drops the visitor's zoom level, so that the steps and the events decide again.
    pub(super) fn reset_zoom(&mut self) {
        self.overrides.zoom = None;
    }

    /// Shows or hides the Regions that the picture of the whole cluster leaves out. Does nothing in
    /// any other scene.
    pub(super) fn toggle_all_regions(&mut self) {
        if self.scene.zoom == ZoomLevel::Cluster && self.scene.subject != SceneSubject::Lookups {
            self.shows_all_regions = !self.shows_all_regions;
        }
    }

    /// Lets a lesson's new stage decide between the picture and the monitoring, since its text
    /// speaks of one of them. The task begins with what the last step showed.
    pub(super) fn follow_monitoring(&mut self, stage: LessonStage, scenario: &Scenario) {
        let last_scene = lesson_steps(scenario).rev().find_map(|(_, step)| step.scenes.first());
        let was_shown = last_scene.is_some_and(|scene| scene.added_layers.has(Layer::Monitoring));
        match stage {
            LessonStage::Task => self.overrides.set_layer(Layer::Monitoring, was_shown),
            LessonStage::Before(_) => self.overrides.reset_layer(Layer::Monitoring),
            LessonStage::Loading
            | LessonStage::Playing(_)
            | LessonStage::After(_)
            | LessonStage::End => {}
        }
    }

    /// Chooses the scene and its sides for the shown moment: first as the step or the events
    /// suggest, and then with the visitor's choices.
    pub(super) fn choose_scene(&mut self, session: &Session, frame: &Frame, cues: &SceneCues) {
        let views: Vec<&ClusterView> = frame.clusters.iter().collect();

        // A step with a `look` line decides, and otherwise the events do. While the mouse is over
        // the newest moment's scene, that scene stays, so that nothing moves under the pointer.
        let scene_step = cues.staged.filter(|staged| !staged.step_in(session).scenes.is_empty());
        let is_mouse_over = self.pinned_stores.is_some();
        if let Some(scene_step) = scene_step {
            self.follow_step(scene_step, session, cues.is_in_course);
        } else if !is_mouse_over || cues.is_looking_back {
            self.follow_events(&views, frame.at, session, cues);
        } else {
            // The step's text is gone, so the picture shows its own labels again.
            self.base_scene.is_authored = false;
        }

        let mut scene = self.base_scene.clone();
        if scene_step.is_none() {
            // A single write is shown with the acknowledgements that commit it.
            scene.layers = scene.layers.with(Layer::Raft, cues.is_writing);
        }
        self.chosen_region = self.overrides.apply_to(scene.clone()).region();
        let mut overrides = self.overrides;
        if self.chosen_region.is_some_and(|region| !has_region(frame, region)) {
            overrides.zoom = Some(ZoomLevel::Cluster);
        }
        scene = overrides.apply_to(scene);

        self.sides = self.adjusted_sides(frame);

        // Side by side, free play points out the measure in which the clusters differ. It is
        // updated only when they are at rest, so that it does not change with each passing event.
        if self.sides == ShownPanels::All && scene_step.is_none() {
            if self.measure.is_none() || views.iter().all(|view| is_at_rest(view)) {
                self.measure = contrast_measure(&views, &scene, self.split.measure_at(frame.at));
            }
            scene.measure = self.measure;
        }
        self.scene = scene;
    }

    /// The sides that the step or the events have chosen, adjusted to the number of clusters and to
    /// the visitor's wish to see them all.
    fn adjusted_sides(&self, frame: &Frame) -> ShownPanels {
        let cluster_count = frame.clusters.len();
        match self.sides {
            _ if cluster_count == 1 => ShownPanels::Shared,
            _ if self.wants_both || cluster_count > 2 => ShownPanels::All,
            // One picture cannot stand for clusters that look different.
            ShownPanels::Shared if !are_alike(frame) => {
                ShownPanels::One(self.single_cluster.min(cluster_count - 1))
            }
            sides @ (ShownPanels::Shared | ShownPanels::One(_) | ShownPanels::All) => sides,
        }
    }

    /// Takes the base scene and the sides from the `look` line of a step.
    fn follow_step(&mut self, scene_step: SceneStep, session: &Session, is_in_course: bool) {
        let step = scene_step.step_in(session);
        let mut scene = staging::scene_for_step(session.run().scenario(), step).unwrap_or_default();
        if is_in_course && !scene_step.is_done && scene.subject != SceneSubject::Lookups {
            // The scene highlights the stores that the step's result is about. Before the step has
            // ended, that would give away the answer to the lesson's question.
            scene.stores.clear();
        }
        self.base_scene = scene;
        self.sides = scene_step.sides_in(session);
    }

    /// Chooses the base scene and the sides for free play, from the `views` at the shown moment.
    fn follow_events(
        &mut self,
        views: &[&ClusterView],
        shown_at: Millis,
        session: &Session,
        cues: &SceneCues,
    ) {
        // Free play keeps the last step's zoom level. A lesson's task needs the whole cluster.
        let zoom = if cues.is_in_course { ZoomLevel::Cluster } else { self.base_scene.zoom };
        self.base_scene = Scene::for_free_play(views, zoom);
        // Failing lookups follow every `prune`, and would take over a lesson on something else.
        if cues.is_in_course && leaves_out_lookups(session.run().scenario()) {
            self.base_scene.layers = self.base_scene.layers.with(Layer::Caches, false);
        }

        // Clusters that have once been shown side by side stay so.
        let have_split = self.split.split_at.is_some_and(|split_at| shown_at >= split_at)
            || has_one_sided_command(session, shown_at);
        let last_step_showed_all = cues.last_step.is_some_and(|step| {
            SceneStep { step, is_done: true }.sides_in(session) == ShownPanels::All
        });
        self.sides =
            if have_split || last_step_showed_all { ShownPanels::All } else { ShownPanels::Shared };
    }

    /// The indices of those of `count` clusters that have a panel in a scene of this size.
    pub(super) fn shown_clusters(&self, count: usize, size: Option<Size>) -> Vec<usize> {
        match self.sides {
            ShownPanels::Shared => vec![0],
            ShownPanels::One(cluster) => vec![cluster.min(count - 1)],
            ShownPanels::All if self.has_cluster_switch(count, size) => {
                vec![self.single_cluster.min(count - 1)]
            }
            ShownPanels::All => (0..count).collect(),
        }
    }

    /// Whether the clusters take turns because they do not fit into the scene together.
    pub(super) fn has_cluster_switch(&self, count: usize, size: Option<Size>) -> bool {
        let fits = size.is_none_or(|size| size.fits_panels(count));
        self.sides == ShownPanels::All && !fits
    }
}

/// Whether a lesson's author has chosen its scenes, and none of them shows address lookups.
fn leaves_out_lookups(scenario: &Scenario) -> bool {
    let mut scenes = scenario.steps.iter().flat_map(|step| &step.scenes).peekable();
    scenes.peek().is_some()
        && !scenes.any(|scene| {
            scene.subject == SceneSubject::Lookups || scene.added_layers.has(Layer::Caches)
        })
}
