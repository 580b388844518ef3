//! The visitor's choices for the picture: its zoom level, its layers, and which clusters it shows.
//! They are only recorded here. `shown::focus` applies them.

use scenario::Scenario;
use sim::RegionId;
use view::scene::{Layer, Scene, SceneOverrides, ZoomLevel};
use view::state::cluster_view::RegionRow;

use super::classroom::lesson::{LessonStage, lesson_steps};
use super::sequence::SequenceChoices;
use super::state::State;
use crate::runs::advice::WhyQuestion;

#[derive(Clone, Debug, PartialEq)]
pub enum ViewMsg {
    /// Zoom into the Region that matters most.
    OneRegion,
    /// Show the key ranges of the table that matters most.
    KeyRanges,
    WholeCluster,
    /// Show the messages about the Region that matters most.
    Messages,
    /// Return to the key ranges in which the Region was opened, or else to the whole cluster.
    LeaveCloseUp,
    ToggleLayer(Layer),
    /// Show all clusters even while they look alike, or stop doing so.
    ToggleBoth,
    /// Show this cluster where only one fits.
    ShowCluster(usize),
}

/// The thing that the visitor has last shown interest in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WhyTopic {
    #[default]
    Headline,
    Selection,
    /// The question of a particular *Why?* button.
    Asked(WhyQuestion),
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ViewChoices {
    /// The zoom level and the layers that the visitor has chosen.
    pub(crate) overrides: SceneOverrides,
    /// Whether the visitor wants all clusters shown even while they look alike.
    pub wants_both: bool,
    /// The cluster that is shown where only one fits.
    pub(crate) single_cluster: usize,
    pub(crate) shows_all_regions: bool,
    pub(crate) why_topic: WhyTopic,
    pub(crate) sequence: SequenceChoices,
    /// The key ranges from which the visitor has come to the close-up, if any.
    ranges_before_close_up: Option<ZoomLevel>,
}

impl ViewChoices {
    /// Records a choice of the visitor. `scene` is on the screen, and `close_up` is the Region that
    /// zooming in would show.
    pub fn update<'a>(
        &mut self,
        msg: ViewMsg,
        scene: &Scene,
        close_up: impl FnOnce() -> Option<&'a RegionRow>,
    ) {
        // A visitor who chooses a zoom level wants to see the picture, which the monitoring covers.
        let is_zoom = matches!(
            msg,
            ViewMsg::OneRegion
                | ViewMsg::KeyRanges
                | ViewMsg::WholeCluster
                | ViewMsg::Messages
                | ViewMsg::LeaveCloseUp
        );
        if is_zoom && scene.layers.has(Layer::Monitoring) {
            self.overrides.set_layer(Layer::Monitoring, false);
        }

        match msg {
            ViewMsg::OneRegion => match close_up() {
                Some(row) => self.show_close_up(row.region, scene),
                None => self.reset_zoom(),
            },
            ViewMsg::KeyRanges if scene.zoom.is_key_ranges() => {}
            ViewMsg::KeyRanges => {
                let zoom = close_up().map_or(ZoomLevel::KEY_RANGES, ZoomLevel::key_ranges_around);
                self.overrides.zoom = Some(zoom);
            }
            ViewMsg::WholeCluster => self.overrides.zoom = Some(ZoomLevel::Cluster),
            ViewMsg::Messages => {
                if let Some(row) = close_up() {
                    self.overrides.zoom = Some(ZoomLevel::Messages(row.region));
                }
            }
            ViewMsg::LeaveCloseUp => {
                self.overrides.zoom = self.ranges_before_close_up.or(Some(ZoomLevel::Cluster));
            }
            ViewMsg::ToggleLayer(layer) => {
                self.overrides.set_layer(layer, !scene.layers.has(layer))
            }
            ViewMsg::ToggleBoth => self.wants_both = !self.wants_both,
            ViewMsg::ShowCluster(cluster) => self.single_cluster = cluster,
        }
    }

    /// Turns to a Region: to its messages if the `scene` on the screen shows those of another, and
    /// otherwise to its close-up.
    pub(crate) fn enlarge(&mut self, region: RegionId, scene: &Scene) {
        if scene.zoom.messages_region().is_some() {
            self.overrides.zoom = Some(ZoomLevel::Messages(region));
        } else {
            self.show_close_up(region, scene);
        }
    }

    fn show_close_up(&mut self, region: RegionId, scene: &Scene) {
        match scene.zoom {
            ZoomLevel::KeyRanges { .. } => self.ranges_before_close_up = Some(scene.zoom),
            ZoomLevel::Cluster | ZoomLevel::Messages(_) => self.ranges_before_close_up = None,
            ZoomLevel::Region(_) => {}
        }
        self.overrides.zoom = Some(ZoomLevel::Region(region));
    }

    /// Drops the visitor's zoom level, so that the steps and the events decide again.
    pub(crate) fn reset_zoom(&mut self) {
        self.overrides.zoom = None;
        self.ranges_before_close_up = None;
    }

    /// Drops the visitor's zoom level and layers, and hides the Regions that were unfolded.
    pub(crate) fn reset_view(&mut self) {
        self.reset_zoom();
        self.overrides = SceneOverrides::default();
        self.shows_all_regions = false;
        self.sequence = SequenceChoices::default();
    }

    /// Shows or hides the Regions that the picture of the whole cluster leaves out. Does nothing in
    /// any other scene.
    pub(crate) fn toggle_all_regions(&mut self, scene: &Scene) {
        if scene.has_region_rows() {
            self.shows_all_regions = !self.shows_all_regions;
        }
    }

    /// Drops the student's view when a lesson's next step or its task begins, because the text
    /// describes the author's picture. The task shows the monitoring if the last step did.
    pub(crate) fn follow_lesson(&mut self, stage: LessonStage, scenario: &Scenario) {
        let last_scene = lesson_steps(scenario).rev().find_map(|(_, step)| step.scenes.first());
        let was_shown = last_scene.is_some_and(|scene| scene.added_layers.has(Layer::Monitoring));
        match stage {
            LessonStage::Before(_) => self.reset_view(),
            LessonStage::Task => {
                self.reset_view();
                self.overrides.set_layer(Layer::Monitoring, was_shown);
            }
            LessonStage::Loading
            | LessonStage::Playing(_)
            | LessonStage::After(_)
            | LessonStage::End => {}
        }
    }
}

impl State<'_> {
    pub(crate) fn enlarged_by_visitor(self) -> Option<RegionId> {
        match self.choices.viewing.overrides.zoom? {
            ZoomLevel::Region(region) | ZoomLevel::Messages(region) => Some(region),
            ZoomLevel::Cluster | ZoomLevel::KeyRanges { .. } => None,
        }
    }
}
