//! The screen around the scene: its mode, its room, and the clicks that arrive before the app.

use figure::header::Section;
use scenario::library::PLAYGROUND;
use scenario::story::InputMode;
use sim::RegionId;
use view::EntityRef;
use view::picture::{Size, Target};
use view::scene::Distance;

use super::guide::GuideMsg;
use super::hunt::HuntMsg;
use super::session::is_begun;
use super::stage::StoryFrame;
use super::viewing::ViewMsg;
use super::{Effect, Model, Msg, Update, ViewForm};

/// What surrounds the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Mode {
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

impl Mode {
    /// Reads the value of `data-mode`.
    pub(crate) fn from_name(name: &str) -> Mode {
        match name {
            "playground" => Mode::Playground,
            "course" => Mode::Course,
            "embed" => Mode::Embed,
            _ => Mode::Lab,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ScreenMsg {
    /// A click, a tap or Enter on a part of a cluster's picture, and its point in the window.
    Touch(Target, usize, Option<(i32, i32)>),
    /// The first run is drawn. Holds what was clicked while the app loaded, as in `data-touch`.
    Ready(String),
    /// One of those clicks.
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
    Leave,
    /// Continue an embedded run in a new tab.
    OpenInLab,
    /// Open the editor of lessons with this run, in a new tab.
    MakeLesson,
}

#[derive(Debug, Default)]
pub(crate) struct Screen {
    /// The Region that the embedding page had open. Escape returns there without closing it first.
    pub(crate) open_in_host: Option<RegionId>,
    /// The path to the root of the site. A single file has none.
    pub(crate) root: Option<String>,
    /// The incident that the playground reproduces, if the site has its story.
    pub(crate) story: Option<String>,
    /// The size of the scene's box; `None` until the page is laid out.
    pub(crate) room: Option<Size>,
    /// The state of a frame that lies over a story's scene.
    pub(crate) story_frame: Option<StoryFrame>,
    is_out_of_sight: bool,
}

impl Screen {
    /// The size for which the scene is laid out. Over a story it is that of the static scene, so
    /// that nothing moves when one takes the other's place.
    pub(crate) fn scene_size(&self) -> Option<Size> {
        self.story_frame.as_ref().map_or(self.room, |frame| frame.size)
    }
}

impl Model {
    pub(super) fn use_screen(&mut self, msg: ScreenMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            ScreenMsg::Touch(Target::Entity(EntityRef::Region(region)), ..) => {
                self.open_region(region);
                self.wake();
                effects.push(Effect::FocusPicture);
            }
            ScreenMsg::Touch(target, world, at) => return self.touch(target, world, at),
            ScreenMsg::Ready(clicks) => effects = self.go_live(&clicks),
            // A story ends with this, in a frame of its own.
            ScreenMsg::EarlyClick(name) if name == "search" => {
                return self.use_hunt(HuntMsg::Begin);
            }
            ScreenMsg::EarlyClick(name) => {
                let (name, world) = name.split_once('@').unwrap_or((&name, ""));
                let world = world.parse().ok().filter(|world| *world < self.frame.worlds.len());
                let world = world.unwrap_or(self.shown_worlds()[0]);
                effects.push(Effect::Then(match Target::parse(name) {
                    Some(target) => ScreenMsg::Touch(target, world, None).into(),
                    None => Msg::Guide(GuideMsg::Press(name.to_owned(), None)),
                }));
            }
            ScreenMsg::Resized(room) if self.screen.room == Some(room) => return Update::nothing(),
            ScreenMsg::Resized(room) => self.screen.room = Some(room),
            ScreenMsg::InSight(is_in_sight) => self.screen.is_out_of_sight = !is_in_sight,
            ScreenMsg::ToggleLab if self.mode == Mode::Lab => self.mode = Mode::Playground,
            ScreenMsg::ToggleLab => self.open_lab(),
            ScreenMsg::FromStory(line) => return self.use_story_line(&line),
            ScreenMsg::Escape => effects.extend(self.escape()),
            ScreenMsg::Leave => effects.push(Effect::TellParent("back".into())),
            ScreenMsg::OpenInLab => effects.extend(self.link_to("lab/").map(Effect::OpenTab)),
            ScreenMsg::MakeLesson => {
                let editor = format!("{}?page=write", Section::Course.path(self.lang));
                effects.extend(self.link_to(&editor).map(Effect::OpenTab));
            }
        }
        Update { redraw: true, effects }
    }

    /// Starts the clock, unless the visitor came for a particular moment, and queues early clicks.
    fn go_live(&mut self, clicks: &str) -> Vec<Effect> {
        if self.screen.story_frame.is_some() {
            return vec![Effect::TellParent("loaded".into())];
        }
        let shown = &self.runs.shown;
        let is_fresh = self.is_playground() && !is_begun(&shown.scenario, &shown.record());
        let is_waiting = self.playback.cursor.is_none() && !self.playback.clock.is_playing();
        let starts = is_waiting && (is_fresh || self.mode == Mode::Embed) && !self.is_in_course();
        let start = starts.then_some(Effect::Then(Msg::Guide(GuideMsg::Start)));
        let click = |name: &str| Effect::Later(ScreenMsg::EarlyClick(name.to_owned()).into());
        let ready = (self.mode == Mode::Embed).then_some(Effect::TellParent("ready".into()));
        ready.into_iter().chain(start).chain(clicks.split_whitespace().map(click)).collect()
    }

    fn escape(&mut self) -> Option<Effect> {
        if self.side.answer.is_some() {
            return self.side.close_answer();
        }
        let chosen = self.viewing.choice.distance;
        let is_close =
            matches!(chosen, Some(Distance::Region(it)) if Some(it) != self.screen.open_in_host);
        if self.mode == Mode::Embed && !is_close {
            return Some(Effect::TellParent("back".into()));
        }
        (self.console.answered_from, self.selected) = (None, None);
        if is_close {
            self.use_view(ViewMsg::WholeCluster);
        }
        self.follow();
        None
    }

    /// The address of a page of the site, with this run.
    fn link_to(&mut self, page: &str) -> Option<String> {
        self.runs.shown.capture();
        let link = self.saved().share_link(self.run());
        let link = link.map_err(|error| self.share.notice = Some(error.text())).ok()?;
        Some(format!("{}{page}#{link}", self.screen.root.as_ref()?))
    }

    /// Opens the instruments. An embedded cluster has none.
    pub(crate) fn open_lab(&mut self) {
        if self.mode == Mode::Playground {
            self.mode = Mode::Lab;
            self.follow();
        }
    }

    /// Whether commands can be typed.
    pub(crate) fn has_console(&self) -> bool {
        let is_typed = || self.run().scenario().input == InputMode::Commands;
        self.mode == Mode::Lab
            || self.classroom.on_call().is_some()
            || self.is_finding_out()
            || self.classroom.sitting().is_some() && is_typed()
    }

    /// Whether the run is one of the playground's cluster, or of the tour.
    pub(crate) fn is_playground(&self) -> bool {
        self.runs.shown.scenario.id == PLAYGROUND && self.own_title().is_none() || self.is_tour()
    }

    /// Whether time stands still because nobody can see the cluster. On a phone, the instruments
    /// are below the cluster and need a running clock.
    pub(crate) fn is_suspended(&self) -> bool {
        self.screen.is_out_of_sight && self.mode != Mode::Lab && !self.is_replaying()
    }

    /// How the Regions are shown. The table and the heatmap are instruments.
    pub(crate) fn view_form(&self) -> ViewForm {
        if self.mode == Mode::Lab { self.settings.view_form } else { ViewForm::Picture }
    }
}
