//! The *focus*: the subject, the clusters and the moment that the screen is about. The headline,
//! the picture, its large value, *Why?* and the inspectors all read [`Focus`], and none of them
//! chooses a Region, a release or a time for itself.
//!
//! Handlers only record what the visitor has asked for. [`Model::choose_focus`] then derives the
//! focus from that, so start reading there.

mod inspected;
mod question;
mod scene;
mod split;
mod step;

use std::ops::Range;

use figure::staging::ShownPanels;
use sim::{Millis, RegionId};
use view::inspect::InspectorFocus;
use view::scene::{ContrastMeasure, Scene};
use view::{ClusterView, EntityRef};

use crate::model::Model;
use crate::model::runs::landmark::Landmark;
pub(crate) use question::WhyTopic;
pub(crate) use split::SplitSearch;
pub(crate) use step::{SceneStep, moment_of_result};

#[derive(Debug, Default)]
pub(crate) struct Focus {
    /// The Region, store or table that the screen is about; `None` for the whole cluster.
    pub(crate) subject: Option<EntityRef>,
    /// The clusters that the screen is about: all of them, or the one that is shown alone.
    pub(crate) clusters: Range<usize>,
    pub(crate) moment: Millis,
    /// Whether the run has gone on beyond `moment`.
    pub(crate) is_past: bool,
    /// The step or event that writes the headline. Without one, the narrator does.
    pub(crate) landmark: Option<Landmark>,
    /// The step of the scenario whose `look` selects the scene.
    pub(crate) step: Option<SceneStep>,
    pub(crate) scene: Scene,
    /// The clusters that get a panel. Fewer may fit: see [`Model::shown_clusters`].
    pub(crate) sides: ShownPanels,
    /// The Region that the step or the visitor has enlarged. If it has ceased to exist, `scene`
    /// shows the whole cluster instead.
    pub(crate) chosen_region: Option<RegionId>,
    pub(crate) inspected: InspectorFocus,
    /// The scene before the visitor's choices are applied.
    base_scene: Scene,
    /// The measure by which the clusters differed when they were last at rest.
    settled_measure: Option<ContrastMeasure>,
}

impl Focus {
    /// The step that writes the headline, if one does.
    pub(crate) fn headline_step(&self) -> Option<SceneStep> {
        self.step.filter(|step| self.landmark == Some(Landmark::Step(step.step)))
    }
}

impl Model {
    /// Derives the focus for the shown moment. Later parts depend on earlier ones.
    pub(crate) fn choose_focus(&mut self) {
        self.focus.moment = self.shown_at();
        self.focus.is_past = self.playback.cursor.is_some();
        self.end_visit_if_left();
        self.focus.step = self.choose_step();
        self.focus.landmark = self.choose_landmark();
        self.choose_scene();
        self.focus.clusters = match self.focus.sides {
            ShownPanels::One(cluster) => cluster..cluster + 1,
            ShownPanels::Shared | ShownPanels::All => 0..self.frame.clusters.len(),
        };
        self.focus.subject = self.choose_subject();
        self.focus.inspected = self.choose_inspected();
    }

    /// The selection, or else the subject of the visited event, or else the enlarged Region. Only
    /// what the scene includes can be the subject.
    fn choose_subject(&self) -> Option<EntityRef> {
        let scene = &self.focus.scene;
        let is_drawn = |entity: &EntityRef| scene.link_to(*entity, self.focused_view()).is_none();
        let asked_for = self.selected.into_iter().chain(self.visited_subject()).find(is_drawn);
        asked_for.or(scene.region().map(EntityRef::Region))
    }

    /// The view of the first cluster in the focus.
    pub(crate) fn focused_view(&self) -> &ClusterView {
        self.cluster_view(self.focus.clusters.start)
    }

    /// Whether the visitor has gone back in time, so that the headline says so, and the filled
    /// button leads to the newest moment. Steps and lessons have their own way on.
    pub(crate) fn is_looking_back(&self) -> bool {
        self.focus.is_past && self.focus.headline_step().is_none() && !self.activity().is_course()
    }

    /// The indices of the clusters that have a panel in the picture.
    pub(crate) fn shown_clusters(&self) -> Vec<usize> {
        let last = self.frame.clusters.len() - 1;
        match self.focus.sides {
            ShownPanels::Shared => vec![0],
            ShownPanels::One(cluster) => vec![cluster.min(last)],
            ShownPanels::All if self.has_cluster_switch() => {
                vec![self.viewing.single_cluster.min(last)]
            }
            ShownPanels::All => (0..=last).collect(),
        }
    }

    /// Whether the clusters do not fit side by side, so that the visitor switches between them.
    pub(crate) fn has_cluster_switch(&self) -> bool {
        let count = self.frame.clusters.len();
        let fits = self.screen.scene_size().is_none_or(|size| size.fits_panels(count));
        self.focus.sides == ShownPanels::All && !fits
    }
}
