//! The screen around the picture: its layout mode, its size, and clicks on the picture, including
//! the *early clicks* on the static picture that is shown while the app loads.
//! The *instruments* are the lab's console, inspectors and other tools.
//! An *embed* is the app in a frame of another page, and a *story* is such a page with steps.

use figure::header::SiteSection;
use scenario::library::PLAYGROUND;
use sim::RegionId;
use view::EntityRef;
use view::picture::{ClickTarget, Size};
use view::scene::ZoomLevel;

use super::difference_search::SearchMsg;
use super::story_frame::StoryFrame;
use super::viewing::ViewMsg;
use crate::model::runs::session::is_begun;
use crate::model::shown::guide::GuideMsg;
use crate::model::update::refresh::Derived;
use crate::model::{Effect, Model, Msg, RegionDisplay, Update};

/// The layout around the picture. What the visitor may do is decided by the `Activity`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum LayoutMode {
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
    pub(crate) fn from_name(name: &str) -> LayoutMode {
        match name {
            "playground" => LayoutMode::Playground,
            "course" => LayoutMode::Course,
            "embed" => LayoutMode::Embed,
            _ => LayoutMode::Lab,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ScreenMsg {
    /// A click, a tap or Enter on a part of the picture: the part, the index of its cluster, and
    /// the point in the window.
    ClickPicture(ClickTarget, usize, Option<(i32, i32)>),
    /// The first run is drawn. Holds the early clicks as `data-touch` names, separated by spaces.
    Ready(String),
    /// One early click: `NAME` or `NAME@CLUSTER`.
    EarlyClick(String),
    /// The box of the scene has this size now.
    Resized(Size),
    /// A line from the story around this frame.
    FromStory(String),
    /// Whether any of the screen is within the window.
    InSight(bool),
    ToggleLab,
    /// Close what is open, or else leave an embedded cluster.
    Escape,
    /// Return from an embedded cluster to the page around it.
    Leave,
    /// Continue an embedded run in a new tab.
    OpenInLab,
    /// Open the editor of lessons with this run, in a new tab.
    MakeLesson,
}

#[derive(Debug, Default)]
pub(crate) struct Screen {
    /// The Region that the embedding page had open. Escape returns there without closing it first.
    pub(crate) host_open_region: Option<RegionId>,
    /// The path to the root of the site. A single file has none.
    pub(crate) site_root: Option<String>,
    /// The incident that the playground reproduces, if the site has its story.
    pub(crate) story: Option<String>,
    /// The size of the scene's box; `None` until the page is laid out.
    pub(crate) scene_box: Option<Size>,
    /// The state of a frame that lies over a story's scene.
    pub(crate) story_frame: Option<StoryFrame>,
    is_out_of_sight: bool,
}

impl Screen {
    /// The size for which the scene is laid out. Over a story it is that of the static scene, so
    /// that nothing moves when one takes the other's place.
    pub(crate) fn scene_size(&self) -> Option<Size> {
        self.story_frame.as_ref().map_or(self.scene_box, |frame| frame.size)
    }

    /// Whether the story page around this frame plays its steps, and the reader has not taken over.
    pub(crate) fn is_driven_by_story(&self) -> bool {
        self.story_frame.as_ref().is_some_and(|frame| !frame.is_live)
    }
}

impl Model {
    /// Handles the browser's events about the screen, and the buttons that change its layout.
    pub(crate) fn handle_screen(&mut self, msg: ScreenMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            ScreenMsg::ClickPicture(ClickTarget::Entity(EntityRef::Region(region)), ..) => {
                self.open_region(region);
                self.note_user_activity();
                effects.push(Effect::FocusPicture);
            }
            ScreenMsg::ClickPicture(target, cluster, point) => {
                return self.click_picture(target, cluster, point);
            }
            ScreenMsg::Ready(clicks) => effects = self.take_over_static_picture(&clicks),
            // The button at the end of a story opens a frame just for this search.
            ScreenMsg::EarlyClick(name) if name == "search" => {
                return self.handle_search(SearchMsg::Begin);
            }
            ScreenMsg::EarlyClick(click) => {
                effects.push(Effect::Send(self.parse_early_click(&click)))
            }
            ScreenMsg::Resized(size) if self.screen.scene_box == Some(size) => {
                return Update::nothing();
            }
            ScreenMsg::Resized(size) => self.screen.scene_box = Some(size),
            ScreenMsg::InSight(is_in_sight) => self.screen.is_out_of_sight = !is_in_sight,
            ScreenMsg::ToggleLab if self.mode == LayoutMode::Lab => {
                self.mode = LayoutMode::Playground;
                self.side_panel.close_why();
            }
            ScreenMsg::ToggleLab => self.open_lab(),
            ScreenMsg::FromStory(line) => return self.handle_story_line(&line),
            ScreenMsg::Escape => effects.extend(self.handle_escape()),
            ScreenMsg::Leave => effects.push(Effect::PostToParent("back".into())),
            ScreenMsg::OpenInLab => effects.extend(self.link_to("lab/").map(Effect::OpenTab)),
            ScreenMsg::MakeLesson => {
                let editor = format!("{}?page=write", SiteSection::Course.path(self.lang));
                effects.extend(self.link_to(&editor).map(Effect::OpenTab));
            }
        }
        Update { redraw: true, effects }
    }

    /// The message for an early click, `NAME` or `NAME@CLUSTER`, on the picture or the action bar.
    fn parse_early_click(&self, click: &str) -> Msg {
        let (name, cluster) = click.split_once('@').unwrap_or((click, ""));
        // Without a valid index, the click is for the first cluster that is shown.
        let cluster = cluster.parse().ok().filter(|index| *index < self.frame.clusters.len());
        let cluster = cluster.unwrap_or(self.shown_clusters()[0]);
        match ClickTarget::parse(name) {
            Some(target) => ScreenMsg::ClickPicture(target, cluster, None).into(),
            None => Msg::Guide(GuideMsg::ClickButton(name.to_owned(), None)),
        }
    }

    /// Takes over from the static picture: starts the clock, unless the visitor came for a
    /// particular moment, and queues the early `clicks`.
    fn take_over_static_picture(&self, clicks: &str) -> Vec<Effect> {
        // Over a story, the story page decides what plays, and only has to know that the app runs.
        if self.screen.story_frame.is_some() {
            return vec![Effect::PostToParent("loaded".into())];
        }
        let mut effects = Vec::new();
        let is_embedded = self.mode == LayoutMode::Embed;
        if is_embedded {
            effects.push(Effect::PostToParent("ready".into()));
        }

        // The clock starts by itself only in an embed, or in a playground that is still untouched.
        let session = &self.runs.current;
        let is_fresh = self.is_playground() && !is_begun(&session.scenario, &session.record());
        let is_paused_at_newest =
            self.playback.cursor.is_none() && !self.playback.clock.is_playing();
        if is_paused_at_newest && (is_fresh || is_embedded) && !self.activity().is_course() {
            effects.push(Effect::Send(Msg::Guide(GuideMsg::Start)));
        }
        for click in clicks.split_whitespace() {
            effects.push(Effect::SendNextTurn(ScreenMsg::EarlyClick(click.to_owned()).into()));
        }
        effects
    }

    /// Handles Escape. It closes the *Why?* panel first, then the selection and an enlarged Region.
    /// With neither that panel nor such a Region open, it leaves an embedded cluster.
    fn handle_escape(&mut self) -> Option<Effect> {
        if self.side_panel.shows_why() {
            self.invalidate(Derived::Inspector);
            return self.side_panel.close_why();
        }

        // Escape closes an enlarged Region only if the visitor has opened it, and not if the
        // embedding page had it open from the start.
        let has_opened_region = matches!(
            self.viewing.overrides.zoom,
            Some(ZoomLevel::Region(region)) if Some(region) != self.screen.host_open_region
        );
        if self.mode == LayoutMode::Embed && !has_opened_region {
            return Some(Effect::PostToParent("back".into()));
        }

        self.console.last_answer_start = None;
        self.select(None);
        if has_opened_region {
            self.handle_view(ViewMsg::WholeCluster);
        }
        None
    }

    /// The address of a page of the site, with this run as its fragment. `None` if there is no
    /// site, or if the run has no link, which a notice then explains.
    fn link_to(&mut self, page: &str) -> Option<String> {
        self.runs.current.capture();
        let link = match self.saved_run().share_link(self.run()) {
            Ok(link) => link,
            Err(error) => {
                self.share.address_error = Some(error.text());
                return None;
            }
        };
        Some(format!("{}{page}#{link}", self.screen.site_root.as_ref()?))
    }

    /// Opens the instruments. An embedded cluster has none.
    pub(crate) fn open_lab(&mut self) {
        if self.mode == LayoutMode::Playground {
            self.mode = LayoutMode::Lab;
            self.invalidate(Derived::InspectorTab);
        }
    }

    /// Whether commands can be typed.
    pub(crate) fn has_console(&self) -> bool {
        self.mode == LayoutMode::Lab || self.activity().needs_console()
    }

    /// Whether the run is one of the playground's cluster, or of the tour.
    pub(crate) fn is_playground(&self) -> bool {
        self.runs.current.scenario.id == PLAYGROUND && self.custom_title().is_none()
            || self.is_tour_scenario()
    }

    /// Whether time stands still because nobody can see the cluster. On a phone, the instruments
    /// are below the cluster and need a running clock.
    pub(crate) fn is_suspended(&self) -> bool {
        self.screen.is_out_of_sight && self.mode != LayoutMode::Lab && !self.is_replaying()
    }

    /// How the Regions are shown. The table and the heatmap are instruments.
    pub(crate) fn region_display(&self) -> RegionDisplay {
        if self.mode == LayoutMode::Lab {
            self.settings.region_display
        } else {
            RegionDisplay::Picture
        }
    }
}
