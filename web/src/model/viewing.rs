//! Which scene is shown, and of which clusters. A step's `look` decides while the run follows its
//! scenario, and the events decide in free play. The visitor's choice overrides both.

use figure::staging::{self, Sides};
use scenario::Step;
use sim::event::OperatorName;
use sim::ids::SECOND;
use sim::{Millis, RegionId, Release, StoreId};
use view::guide::Verdict;
use view::picture::look_alike;
use view::scene::{
    Choice, Distance, Layer, Measure, Scene, Subject, differing_measure, worst_region,
};
use view::state::timeline::{Frame, Timeline};
use view::{ClusterView, EntityRef};

use super::classroom::lesson::{Stage, lesson_steps};
use super::{Model, Msg, Update};

/// Clusters that still change are shown side by side once they have differed for this long.
const LONGEST_UNSETTLED_MS: u64 = 90 * SECOND;

/// A change of the view.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ViewMsg {
    /// Go close to the Region that matters most.
    OneRegion,
    WholeCluster,
    /// Switch a layer on or off.
    Layer(Layer),
    /// Show all clusters even while they look alike, or stop doing so.
    ToggleBoth,
    /// Show this cluster where only one fits.
    Side(usize),
    /// The mouse has entered the scene, or has left it.
    Pointing(bool),
}

/// The scene on the screen, and the visitor's wishes for it.
#[derive(Debug, Default)]
pub(crate) struct Viewing {
    /// The scene that is shown.
    pub(crate) scene: Scene,
    /// The clusters that it should show. Fewer may fit.
    pub(crate) sides: Sides,
    pub(crate) choice: Choice,
    pub(crate) wants_both: bool,
    /// The cluster that is shown where only one fits.
    pub(crate) side: usize,
    pub(super) shows_all_regions: bool,
    /// While the mouse is over the scene: the stores that had cards of their own when it came.
    pub(super) pointed: Option<Vec<StoreId>>,
    /// The scene before the visitor's choice.
    directed: Scene,
    /// The large value when the clusters were last at rest. It does not follow passing differences.
    measure: Option<Measure>,
    pub(super) split: Split,
}

impl Viewing {
    /// Forgets what was chosen for another cluster.
    pub(super) fn forget_cluster(&mut self) {
        *self =
            Viewing { pointed: self.pointed.as_ref().map(|_| Vec::new()), ..Viewing::default() };
    }

    /// Returns the distance to the scenes.
    pub(super) fn release_distance(&mut self) {
        self.choice.distance = None;
    }
}

/// The search for the moment at which the clusters are revealed to differ: they are at rest, and
/// differ in a value. They stay apart from then on, so that the layout does not flicker.
#[derive(Debug, Default)]
pub(super) struct Split {
    searched_to: Millis,
    differ_since: Option<Millis>,
    at: Option<Millis>,
}

impl Split {
    /// Searches the views that were recorded since the last call.
    pub(super) fn search(&mut self, timeline: &Timeline) {
        let frames = timeline.frames();
        // A command can replace the view of the moment that was searched last.
        let known = frames.partition_point(|frame| frame.at < self.searched_to);
        for frame in &frames[known..] {
            if self.at.is_some() {
                return;
            }
            self.searched_to = frame.at;
            let views = Vec::from_iter(&frame.worlds);
            if are_alike(frame) || differing_measure(&views, &Scene::default()).is_none() {
                self.differ_since = None;
                continue;
            }
            let since = *self.differ_since.get_or_insert(frame.at);
            if views.iter().all(|view| is_at_rest(view))
                || frame.at.since(since) >= LONGEST_UNSETTLED_MS
            {
                self.at = Some(frame.at);
            }
        }
    }
}

fn are_alike(frame: &Frame) -> bool {
    frame.worlds.windows(2).all(|pair| look_alike(&pair[0], &pair[1]))
}

/// Whether neither a recovery, an election nor a change of members is under way.
fn is_at_rest(view: &ClusterView) -> bool {
    !view.is_recovering()
        && !Verdict::of(view).is_electing()
        && view.pd.operators.iter().all(|operator| operator.name == OperatorName::BalanceLeader)
}

/// A step whose `look` selects the scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Staged {
    /// Its number.
    pub(crate) step: usize,
    /// Whether it has ended at the moment that is shown.
    pub(crate) is_done: bool,
}

impl Model {
    pub(super) fn use_view(&mut self, msg: ViewMsg) -> Update {
        let viewing = &mut self.viewing;
        if matches!(msg, ViewMsg::OneRegion | ViewMsg::WholeCluster) {
            // Who chooses a distance wants to see the picture.
            if viewing.scene.layers.has(Layer::Monitoring) {
                viewing.choice.set_layer(Layer::Monitoring, false);
            }
        }
        match msg {
            ViewMsg::OneRegion => {
                let preferred = self.selected.and_then(EntityRef::region);
                let worst = || worst_region(&Vec::from_iter(&self.frame.worlds), None);
                let region = viewing.scene.region().or(viewing.directed.region()).or(preferred);
                viewing.choice.distance = region.or_else(worst).map(Distance::Region);
            }
            ViewMsg::WholeCluster => viewing.choice.distance = Some(Distance::Cluster),
            ViewMsg::Layer(layer) => {
                viewing.choice.set_layer(layer, !viewing.scene.layers.has(layer))
            }
            ViewMsg::ToggleBoth => viewing.wants_both = !viewing.wants_both,
            ViewMsg::Side(side) => viewing.side = side,
            ViewMsg::Pointing(true) => viewing.pointed = Some(self.pictures.single_stores()),
            ViewMsg::Pointing(false) => viewing.pointed = None,
        }
        self.refresh_guide();
        self.follow();
        Update::redraw()
    }

    /// Lets a lesson's new stage decide between the picture and the monitoring, since its text
    /// speaks of one of them. The task begins with what the last step showed.
    pub(crate) fn follow_monitoring(&mut self, stage: Stage) {
        let last_look = lesson_steps(self.run().scenario()).rev().find_map(|it| it.1.looks.first());
        let was_shown = last_look.is_some_and(|look| look.with.has(Layer::Monitoring));
        match stage {
            Stage::Task => self.viewing.choice.set_layer(Layer::Monitoring, was_shown),
            Stage::Before(_) => self.viewing.choice.release_layer(Layer::Monitoring),
            Stage::Loading | Stage::Playing(_) | Stage::After(_) | Stage::End => {}
        }
    }

    /// The Region that is seen from close by.
    pub(crate) fn opened_region(&self) -> Option<RegionId> {
        self.viewing.scene.region()
    }

    /// Goes close to a Region, and selects it.
    pub(crate) fn open_region(&mut self, region: RegionId) {
        self.viewing.choice.distance = Some(Distance::Region(region));
        self.selected = Some(EntityRef::Region(region));
        self.refresh_guide();
        self.follow();
    }

    /// Shows the whole cluster, or if that is shown already, the Regions that it leaves out.
    pub(super) fn show_more_regions(&mut self) -> Update {
        let scene = &self.viewing.scene;
        if scene.distance == Distance::Cluster && scene.subject != Subject::Lookups {
            self.viewing.shows_all_regions = !self.viewing.shows_all_regions;
        }
        self.use_view(ViewMsg::WholeCluster)
    }

    /// The step that the moment on the screen belongs to, unless the visitor has acted since.
    pub(crate) fn staged(&self) -> Option<Staged> {
        let step = match self.stage() {
            Some(Stage::Before(step) | Stage::Playing(step)) => {
                return Some(Staged { step, is_done: false });
            }
            Some(Stage::After(step)) => return Some(Staged { step, is_done: true }),
            Some(Stage::Loading | Stage::Task | Stage::End) => return None,
            None if self.is_on_tour() => self.beat(),
            // The `look` of a step would point at the answer to an exercise.
            None if self.is_tour() || self.shows_exercise() && self.frame.worlds.len() == 1 => {
                return None;
            }
            None => self.playback.step.or_else(|| self.guide.last.as_ref()?.step)?,
        };
        let end = self.runs.on_screen().run().last_moment(step);
        Some(Staged { step, is_done: end.is_some_and(|end| end <= self.frame.at) })
    }

    pub(crate) fn step_of(&self, staged: Staged) -> &Step {
        &self.runs.on_screen().run().scenario().steps[staged.step]
    }

    /// The release of each cluster; `None` for a mixture of behaviors.
    pub(crate) fn releases(&self) -> Vec<Option<Release>> {
        self.runs.on_screen().run().worlds().iter().map(|world| world.release).collect()
    }

    /// Chooses the scene and its sides for the moment that is shown.
    pub(super) fn direct(&mut self) {
        let frame = self.frame.clone();
        let views = Vec::from_iter(&frame.worlds);
        let staged = self.staged().filter(|it| !self.step_of(*it).looks.is_empty());
        if let Some(staged) = staged {
            let mut scene = staging::scene_of(&self.step_of(staged).looks).unwrap_or_default();
            if self.is_in_course() && !staged.is_done && scene.subject != Subject::Lookups {
                // The stores that the result points at would answer the lesson's question.
                scene.stores.clear();
            }
            (self.viewing.directed, self.viewing.sides) = (scene, self.staged_sides(staged));
        } else if self.viewing.pointed.is_none() || self.playback.cursor.is_some() {
            // Free play keeps the last step's distance. A lesson's task needs the whole cluster.
            let distance = if self.is_in_course() {
                Distance::Cluster
            } else {
                self.viewing.directed.distance
            };
            self.viewing.directed = Scene::following(&views, distance);
            let is_split = self.viewing.split.at.is_some_and(|at| at <= frame.at);
            let was_contrast = self.guide.history.last_step_at(frame.at).is_some_and(|step| {
                self.staged_sides(Staged { step, is_done: true }) == Sides::All
            });
            self.viewing.sides = if is_split || was_contrast { Sides::All } else { Sides::Shared };
        }

        let is_writing = self.guide.pace.write(0, frame.at).is_some();
        let viewing = &mut self.viewing;
        let mut scene = viewing.directed.clone();
        if staged.is_none() {
            // A single write is shown with the acknowledgements that commit it.
            scene.layers = scene.layers.with(Layer::Raft, is_writing);
        }
        scene = viewing.choice.applied_to(scene);
        viewing.sides = match viewing.sides {
            _ if views.len() == 1 => Sides::Shared,
            _ if viewing.wants_both || views.len() > 2 => Sides::All,
            Sides::Shared if !are_alike(&frame) => Sides::One(viewing.side.min(views.len() - 1)),
            sides @ (Sides::Shared | Sides::One(_) | Sides::All) => sides,
        };
        if viewing.sides == Sides::All && staged.is_none() {
            if viewing.measure.is_none() || views.iter().all(|view| is_at_rest(view)) {
                viewing.measure = differing_measure(&views, &scene);
            }
            scene.measure = viewing.measure;
        }
        viewing.scene = scene;
    }

    /// The sides of a step. A contrast is revealed when its step has ended, and not before.
    fn staged_sides(&self, staged: Staged) -> Sides {
        let session = self.runs.on_screen();
        let steps = &session.run().scenario().steps;
        let at_end = |step: usize| {
            let frame = session.timeline().seek(session.run().last_moment(step)?)?;
            Some(staging::sides_of(&steps[step], &self.releases(), &Vec::from_iter(&frame.worlds)))
        };
        let sides = match staged.step.checked_sub(1) {
            Some(before) if !staged.is_done => at_end(before),
            Some(_) | None => at_end(staged.step),
        };
        sides.unwrap_or_default()
    }

    /// The clusters that have a panel on the screen.
    pub(crate) fn shown_worlds(&self) -> Vec<usize> {
        let count = self.frame.worlds.len();
        match self.viewing.sides {
            Sides::Shared => vec![0],
            Sides::One(world) => vec![world.min(count - 1)],
            Sides::All if self.has_switch() => vec![self.viewing.side.min(count - 1)],
            Sides::All => (0..count).collect(),
        }
    }

    /// Whether the clusters take turns because they do not fit into the scene together.
    pub(crate) fn has_switch(&self) -> bool {
        let fits = self.screen.scene_size().is_none_or(|size| size.holds(self.frame.worlds.len()));
        self.viewing.sides == Sides::All && !fits
    }
}

impl From<ViewMsg> for Msg {
    fn from(msg: ViewMsg) -> Self {
        Msg::View(msg)
    }
}
