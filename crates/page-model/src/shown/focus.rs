//! The *focus*: the subject, the clusters and the moment that the screen is about. The headline,
//! the picture, its large value, *Why?* and the inspectors all read [`Focus`], and none of them
//! chooses a Region, a release or a time for itself.
//!
//! Start at `Focus::derive`. `scene` decides which Region the picture enlarges: the visitor's
//! zoom comes first, then a visited event, the step, and the last zoom level. A selection or a
//! question can set that zoom, in `update/viewing.rs`. `inspected` chooses for the inspectors.

mod inspected;
mod scene;
mod spoken_values;
mod step;

use std::ops::Range;

use figure::story::staging::ShownPanels;
use sim::{Millis, RegionId, TableId};
use view::EntityRef;
use view::inspect::InspectorFocus;
use view::picture::Size;
use view::scene::{Scene, ZoomLevel};
use view::state::cluster_view::ClusterView;
use view::state::timeline::Frame;

use crate::choices::state::State;
use crate::runs::Runs;
use crate::runs::advice::WhyQuestion;
use crate::runs::landmark::Landmark;
use inspected::choose_inspected;
pub use scene::SceneMemory;
use scene::{SceneChoice, choose_scene};
pub use step::SceneStep;
use step::{choose_landmark, choose_step};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The Region, store or table that the screen is about; `None` for the whole cluster.
    pub subject: Option<EntityRef>,
    /// The clusters that the screen is about: all of them, or the one that is shown alone.
    pub clusters: Range<usize>,
    pub moment: Millis,
    /// Whether the run has gone on beyond `moment`.
    pub(crate) is_past: bool,
    /// Whether the headline says that the moment is past, and the filled button leads to the newest
    /// one. Steps and lessons have buttons of their own to go on with.
    pub is_looking_back: bool,
    /// The step or event that writes the headline. Without one, the narrator does.
    pub landmark: Option<Landmark>,
    /// The step of the scenario whose `look` selects the scene.
    pub step: Option<SceneStep>,
    pub scene: Scene,
    /// The clusters that would get a panel if there were room for all.
    pub sides: ShownPanels,
    /// The indices of the clusters that do have a panel in the picture.
    pub panels: Vec<usize>,
    /// Whether the clusters do not fit side by side, so that the visitor switches between them.
    pub has_cluster_switch: bool,
    /// The Region to enlarge, after the visitor's choices. If it has ceased to exist, `scene` shows
    /// the whole cluster instead.
    pub(crate) chosen_region: Option<RegionId>,
    /// The Region that would be enlarged without the visitor's choices.
    suggested_region: Option<RegionId>,
    pub(crate) inspected: InspectorFocus,
}

impl Focus {
    /// The focus for the shown moment.
    pub(super) fn derive(state: State<'_>, memory: &mut SceneMemory) -> Focus {
        let State { runs, choices } = state;
        let step = choose_step(state);
        let landmark = choose_landmark(state, step);
        let is_past = runs.playback.cursor.is_some();
        let follows_step = matches!(landmark, Some(Landmark::Step(_)));
        let SceneChoice { scene, sides, chosen_region, suggested_region } =
            choose_scene(state, step, memory);

        let count = runs.frame.clusters.len();
        // Two stacked lists of messages would have only a few rows each.
        let fits_in = |size: Size| {
            size.fits_panels(count)
                && !(scene.zoom.messages_region().is_some() && size.stacks_pair())
        };
        // A story page shows all its panels at any size, or has its own switch between them.
        let fits_all = choices.screen.is_driven_by_story()
            || choices.screen.cropped_panel(count).is_some()
            || choices.screen.scene_size().is_none_or(fits_in);
        let (clusters, panels) = match sides {
            ShownPanels::Shared => (0..count, vec![0]),
            ShownPanels::One(cluster) => (cluster..cluster + 1, vec![cluster]),
            ShownPanels::All if fits_all => (0..count, (0..count).collect()),
            ShownPanels::All => (0..count, vec![choices.viewing.single_cluster.min(count - 1)]),
        };

        let subject = choose_subject(state, &scene, runs.cluster_view(clusters.start));
        let focus = Focus {
            subject,
            clusters,
            moment: runs.shown_at(),
            is_past,
            is_looking_back: is_past && !follows_step && !state.activity().is_course(),
            landmark,
            step,
            scene,
            sides,
            panels,
            has_cluster_switch: sides == ShownPanels::All && !fits_all,
            chosen_region,
            suggested_region,
            inspected: InspectorFocus::default(),
        };
        Focus { inspected: choose_inspected(state, &focus), ..focus }
    }

    /// The step that writes the headline, if one does.
    pub(crate) fn headline_step(&self) -> Option<SceneStep> {
        self.step.filter(|step| self.landmark == Some(Landmark::Step(step.step)))
    }

    /// Whether the picture is a map.
    pub(crate) fn is_map(&self, frame: &Frame) -> bool {
        let views: Vec<_> = self.panels.iter().map(|cluster| &frame.clusters[*cluster]).collect();
        self.scene.is_map(&views)
    }

    /// The table whose key ranges the picture shows, if it does.
    pub(crate) fn ranges_table(&self) -> Option<TableId> {
        match self.scene.zoom {
            ZoomLevel::KeyRanges { table, .. } => table,
            ZoomLevel::Region(_) | ZoomLevel::Cluster | ZoomLevel::Messages(_) => None,
        }
    }

    /// The view of the first cluster in the focus.
    pub(super) fn first_view<'a>(&self, runs: &'a Runs) -> &'a ClusterView {
        runs.cluster_view(self.clusters.start)
    }

    /// The Region to enlarge in order to see a question's subject; `None` if the scene shows it.
    pub(super) fn link_to_subject(&self, asked: WhyQuestion, runs: &Runs) -> Option<RegionId> {
        let subject = asked.question.subject(runs.events_so_far(asked.cluster))?;
        self.scene.link_to(subject, runs.cluster_view(asked.cluster))
    }
}

/// The selection, or else the subject of the visited event, or else the enlarged Region. Only what
/// the scene includes can be the subject.
fn choose_subject(state: State<'_>, scene: &Scene, view: &ClusterView) -> Option<EntityRef> {
    let mut asked_for = state.choices.selected().into_iter().chain(state.runs.visited_subject());
    let drawn = asked_for.find(|entity| scene.link_to(*entity, view).is_none());
    drawn.or(scene.region().map(EntityRef::Region))
}
