//! The screen around the picture: its layout mode and its size. *Early clicks* are those on the
//! static picture that is shown while the app loads. The *instruments* are the lab's console,
//! inspectors and other tools. An *embed* is the app in a frame of another page, and a *story page*
//! is such a page with steps.

use figure::page_parts::header::SiteSection;
use figure::story::staging::ShownPanels;
use figure::story::step_play::StepPlay;
use scenario::library::PLAYGROUND;
use sim::RegionId;
use sim::recorded::MessageId;
use view::picture::{ClickTarget, Size};

use super::settings::RegionDisplay;
use super::state::State;
use super::story_frame::{StoryFrame, StoryMessage};
use crate::runs::texts::tab_title;

/// The layout around the picture. What the visitor may do is decided by the `Activity`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LayoutMode {
    /// The header and the offered actions.
    Playground,
    /// The playground with its instruments open.
    #[default]
    Lab,
    /// A page of the course.
    Course,
    /// A frame in another page, without header or storage.
    Embed,
}

impl LayoutMode {
    /// Reads the value of `data-mode`.
    pub fn from_name(name: &str) -> LayoutMode {
        match name {
            "playground" => LayoutMode::Playground,
            "course" => LayoutMode::Course,
            "embed" => LayoutMode::Embed,
            _ => LayoutMode::Lab,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum ScreenMsg {
    /// A click, a tap or Enter on a part of the picture: the part, the index of its cluster, and
    /// the point in the window.
    ClickPicture(ClickTarget, usize, Option<(i32, i32)>),
    /// Select this message of the selected arrow, or close its card.
    SelectMessage(Option<MessageId>),
    /// The first run is drawn. Holds the early clicks as `data-touch` names, separated by spaces.
    Ready(String),
    /// One early click: `NAME` or `NAME@CLUSTER`.
    EarlyClick(String),
    /// The box of the scene has this size now.
    Resized(Size),
    /// A message from the story page around this frame.
    FromStory(StoryMessage),
    /// Whether any of the screen is within the window.
    InSight(bool),
    ToggleLab,
    /// Close what is open, or else leave an embedded cluster.
    Escape,
    /// Return from an embedded cluster to the page around it.
    Leave,
    /// Continue an embedded run in a new tab.
    OpenInLab,
    /// Open the story editor with this run, in a new tab.
    MakeStory,
}

#[derive(Debug, Default)]
pub struct Screen {
    /// The Region that the embedding page had open. Escape returns there without closing it first.
    pub(crate) host_open_region: Option<RegionId>,
    /// The path to the root of the site. A single file has none.
    pub site_root: Option<String>,
    /// The incident that the playground reproduces, if the site has its story page.
    pub story: Option<String>,
    /// Whether the site has the introduction's page. A site for some chosen stories has not.
    pub has_introduction: bool,
    /// The size of the scene's box; `None` until the page is laid out.
    pub scene_box: Option<Size>,
    /// The state of a frame that lies over a story's scene.
    pub story_frame: Option<StoryFrame>,
    pub(crate) is_out_of_sight: bool,
    /// Keeps the front page from starting its clock by itself.
    pub(crate) was_paused_before_reload: bool,
}

impl Screen {
    /// The size for which the scene is laid out. Over a story page it is that of the static scene,
    /// so that nothing moves when one takes the other's place.
    pub fn scene_size(&self) -> Option<Size> {
        self.story_frame.as_ref().map_or(self.scene_box, |frame| frame.size)
    }

    /// Whether the story page around this frame plays its steps, and the reader has not taken over.
    pub(crate) fn is_driven_by_story(&self) -> bool {
        self.story_frame.as_ref().is_some_and(|frame| !frame.is_live)
    }

    /// The panel to which the story page has asked to crop a picture of `panel_count` panels.
    pub(crate) fn cropped_panel(&self, panel_count: usize) -> Option<usize> {
        let index = self.story_frame.as_ref()?.only_panel?;
        (panel_count == 2).then_some(index.min(1))
    }

    pub(crate) fn step_play(&self) -> Option<&StepPlay> {
        self.story_frame.as_ref()?.play.as_ref()
    }

    /// The panels of the story's step that is playing, if one is.
    pub(crate) fn playing_panels(&self) -> Option<ShownPanels> {
        Some(self.step_play()?.panels)
    }
}

impl State<'_> {
    /// The document's title, for a told story or a page of the course. Others keep their own.
    pub fn document_title(self) -> Option<String> {
        let scenario = self.runs.run().scenario();
        if self.runs.is_told_story() {
            return Some(tab_title(scenario.title.get(self.choices.lang)));
        }
        self.choices.classroom.title(scenario, self.choices.lang)
    }

    /// Whether commands can be typed.
    pub fn has_console(self) -> bool {
        self.choices.mode == LayoutMode::Lab || self.activity().needs_console()
    }

    /// Whether the run is one of the playground's cluster, or of the tour.
    pub fn is_playground(self) -> bool {
        self.runs.current.scenario.id == PLAYGROUND && self.custom_title().is_none()
            || self.runs.is_tour_scenario()
    }

    /// The address of "Check your cluster", in the playground and the lab of a whole site.
    pub fn own_cluster_page(self) -> Option<String> {
        self.section_page(SiteSection::Plan)
    }

    /// The address of the course, in the playground and the lab of a whole site.
    pub(crate) fn course_page(self) -> Option<String> {
        self.section_page(SiteSection::Course)
    }

    fn section_page(self, section: SiteSection) -> Option<String> {
        if !matches!(self.choices.mode, LayoutMode::Playground | LayoutMode::Lab) {
            return None;
        }
        let root = self.choices.screen.site_root.as_ref()?;
        Some(format!("{root}{}", section.path(self.choices.lang)))
    }

    /// How the Regions are shown. The table is an instrument.
    pub fn region_display(self) -> RegionDisplay {
        if self.choices.mode == LayoutMode::Lab {
            self.choices.settings.region_display
        } else {
            RegionDisplay::Picture
        }
    }

    /// Whether the clock starts without a click on Play. In the lab, the visitor decides.
    pub(crate) fn plays_automatically(self) -> bool {
        self.choices.mode != LayoutMode::Lab
    }

    /// Whether the lab runs so fast that it draws less. Stories and lessons show every movement.
    pub fn is_fast_forwarding(self) -> bool {
        self.choices.mode == LayoutMode::Lab && self.runs.playback.clock.is_fast()
    }
}
