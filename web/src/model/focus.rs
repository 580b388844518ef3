//! The *focus*: the subject, the clusters and the moment that the screen is about. The headline,
//! the picture, its large value, *Why?* and the inspectors all read [`Focus`], and none of them
//! chooses a Region, a release or a time for itself.
//!
//! Handlers only record what the visitor has asked for. [`Model::choose_focus`] then derives the
//! focus from that, so start reading there.

mod inspected;
mod scene;
mod split;
mod step;

use figure::staging::ShownPanels;
use sim::RegionId;
use view::EntityRef;
use view::inspect::InspectorFocus;
use view::scene::{ContrastMeasure, Scene};

use super::Model;
pub(super) use split::SplitSearch;
pub(crate) use step::SceneStep;

#[derive(Debug, Default)]
pub(crate) struct Focus {
    /// The Region, store or table that the screen is about; `None` for the whole cluster.
    pub(crate) subject: Option<EntityRef>,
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

impl Model {
    /// Derives the focus for the shown moment. Later parts depend on earlier ones.
    pub(super) fn choose_focus(&mut self) {
        self.focus.step = self.choose_step();
        self.choose_scene();
        self.focus.subject = self.selected.or(self.focus.scene.region().map(EntityRef::Region));
        self.focus.inspected = self.choose_inspected();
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
