//! Which scene is shown, and of which clusters. A step's `look` decides while the run follows its
//! scenario, and the events decide in free play. The visitor's choice overrides both.

use figure::staging::{self, Sides};
use scenario::{Scenario, Step};
use sim::event::OperatorName;
use sim::ids::SECOND;
use sim::{Millis, StoreId};
use view::guide::Verdict;
use view::picture::{Size, look_alike};
use view::scene::{
    Choice, Distance, Layer, Measure, Scene, Subject, differing_measure, worst_region,
};
use view::state::timeline::{Frame, Timeline};
use view::{ClusterView, EntityRef};

use super::classroom::lesson::{Stage, lesson_steps};
use super::pictures::Pictures;
use super::session::Session;

/// Clusters that still change are shown side by side once they have differed for this long.
const LONGEST_UNSETTLED_MS: u64 = 90 * SECOND;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ViewMsg {
    /// Go close to the Region that matters most.
    OneRegion,
    WholeCluster,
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
    pub(crate) step: usize,
    /// Whether the step has ended at the moment that is shown.
    pub(crate) is_done: bool,
}

impl Staged {
    pub(crate) fn step_in(self, session: &Session) -> &Step {
        &session.run().scenario().steps[self.step]
    }

    /// The sides of the step. A contrast is revealed when its step has ended, and not before.
    fn sides_in(self, session: &Session) -> Sides {
        let steps = &session.run().scenario().steps;
        let at_end = |step: usize| {
            let frame = session.timeline().seek(session.run().last_moment(step)?)?;
            Some(staging::sides_of(
                &steps[step],
                &session.releases(),
                &Vec::from_iter(&frame.worlds),
            ))
        };
        let sides = match self.step.checked_sub(1) {
            Some(before) if !self.is_done => at_end(before),
            Some(_) | None => at_end(self.step),
        };
        sides.unwrap_or_default()
    }
}

/// The facts of the moment on the screen that its scene depends on.
pub(super) struct Cues {
    pub(super) staged: Option<Staged>,
    /// The last step that had begun.
    pub(super) last_step: Option<usize>,
    pub(super) is_in_course: bool,
    pub(super) is_looking_back: bool,
    /// Whether a single write is being shown.
    pub(super) is_writing: bool,
}

impl Viewing {
    pub(super) fn update(
        &mut self,
        msg: ViewMsg,
        frame: &Frame,
        selected: Option<EntityRef>,
        pictures: &Pictures,
    ) {
        if matches!(msg, ViewMsg::OneRegion | ViewMsg::WholeCluster) {
            // Who chooses a distance wants to see the picture.
            if self.scene.layers.has(Layer::Monitoring) {
                self.choice.set_layer(Layer::Monitoring, false);
            }
        }
        match msg {
            ViewMsg::OneRegion => {
                let preferred = selected.and_then(EntityRef::region);
                let worst = || worst_region(&Vec::from_iter(&frame.worlds), None);
                let region = self.scene.region().or(self.directed.region()).or(preferred);
                self.choice.distance = region.or_else(worst).map(Distance::Region);
            }
            ViewMsg::WholeCluster => self.choice.distance = Some(Distance::Cluster),
            ViewMsg::Layer(layer) => self.choice.set_layer(layer, !self.scene.layers.has(layer)),
            ViewMsg::ToggleBoth => self.wants_both = !self.wants_both,
            ViewMsg::Side(side) => self.side = side,
            ViewMsg::Pointing(true) => self.pointed = Some(pictures.single_stores()),
            ViewMsg::Pointing(false) => self.pointed = None,
        }
    }

    /// Forgets what was chosen for another cluster.
    pub(super) fn forget_cluster(&mut self) {
        *self =
            Viewing { pointed: self.pointed.as_ref().map(|_| Vec::new()), ..Viewing::default() };
    }

    /// Returns the distance to the scenes.
    pub(super) fn release_distance(&mut self) {
        self.choice.distance = None;
    }

    /// Shows or hides the Regions that the whole cluster leaves out, if that is on the screen.
    pub(super) fn toggle_all_regions(&mut self) {
        if self.scene.distance == Distance::Cluster && self.scene.subject != Subject::Lookups {
            self.shows_all_regions = !self.shows_all_regions;
        }
    }

    /// Lets a lesson's new stage decide between the picture and the monitoring, since its text
    /// speaks of one of them. The task begins with what the last step showed.
    pub(super) fn follow_monitoring(&mut self, stage: Stage, scenario: &Scenario) {
        let last_look = lesson_steps(scenario).rev().find_map(|it| it.1.looks.first());
        let was_shown = last_look.is_some_and(|look| look.with.has(Layer::Monitoring));
        match stage {
            Stage::Task => self.choice.set_layer(Layer::Monitoring, was_shown),
            Stage::Before(_) => self.choice.release_layer(Layer::Monitoring),
            Stage::Loading | Stage::Playing(_) | Stage::After(_) | Stage::End => {}
        }
    }

    /// Chooses the scene and its sides for the moment that is shown.
    pub(super) fn direct(&mut self, session: &Session, frame: &Frame, cues: &Cues) {
        let views = Vec::from_iter(&frame.worlds);
        let staged = cues.staged.filter(|it| !it.step_in(session).looks.is_empty());
        if let Some(staged) = staged {
            let (scenario, step) = (session.run().scenario(), staged.step_in(session));
            let mut scene = staging::scene_in(scenario, step).unwrap_or_default();
            if cues.is_in_course && !staged.is_done && scene.subject != Subject::Lookups {
                // The stores that the result points at would answer the lesson's question.
                scene.stores.clear();
            }
            (self.directed, self.sides) = (scene, staged.sides_in(session));
        } else if self.pointed.is_none() || cues.is_looking_back {
            // Free play keeps the last step's distance. A lesson's task needs the whole cluster.
            let distance =
                if cues.is_in_course { Distance::Cluster } else { self.directed.distance };
            self.directed = Scene::following(&views, distance);
            let is_split = self.split.at.is_some_and(|at| at <= frame.at);
            let was_contrast = cues
                .last_step
                .is_some_and(|step| Staged { step, is_done: true }.sides_in(session) == Sides::All);
            self.sides = if is_split || was_contrast { Sides::All } else { Sides::Shared };
        }

        // The visitor's wishes override what the step or the events have chosen.
        let mut scene = self.directed.clone();
        if staged.is_none() {
            // A single write is shown with the acknowledgements that commit it.
            scene.layers = scene.layers.with(Layer::Raft, cues.is_writing);
        }
        scene = self.choice.applied_to(scene);
        self.sides = match self.sides {
            _ if views.len() == 1 => Sides::Shared,
            _ if self.wants_both || views.len() > 2 => Sides::All,
            Sides::Shared if !are_alike(frame) => Sides::One(self.side.min(views.len() - 1)),
            sides @ (Sides::Shared | Sides::One(_) | Sides::All) => sides,
        };
        if self.sides == Sides::All && staged.is_none() {
            if self.measure.is_none() || views.iter().all(|view| is_at_rest(view)) {
                self.measure = differing_measure(&views, &scene);
            }
            scene.measure = self.measure;
        }
        self.scene = scene;
    }

    /// Those of `count` clusters that have a panel in a scene of this size.
    pub(super) fn shown_worlds(&self, count: usize, size: Option<Size>) -> Vec<usize> {
        match self.sides {
            Sides::Shared => vec![0],
            Sides::One(world) => vec![world.min(count - 1)],
            Sides::All if self.has_switch(count, size) => vec![self.side.min(count - 1)],
            Sides::All => (0..count).collect(),
        }
    }

    /// Whether the clusters take turns because they do not fit into the scene together.
    pub(super) fn has_switch(&self, count: usize, size: Option<Size>) -> bool {
        let fits = size.is_none_or(|size| size.holds(count));
        self.sides == Sides::All && !fits
    }
}
