//! What the screen shows: its mode, which clusters, and the open Region.

use figure::header::Section;
use scenario::library::PLAYGROUND;
use scenario::story::InputMode;
use sim::{Millis, RegionId};
use view::EntityRef;
use view::guide::{Kind, Verdict};
use view::picture::{Size, Target, look_alike};
use view::state::timeline::Frame;

use super::guide::GuideMsg;
use super::session::is_begun;
use super::{Effect, Model, Msg, Update, ViewForm};

/// The width in CSS pixels that two pictures need side by side.
const TWO_PICTURES_WIDTH: u32 = 616;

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

/// The measured room for the clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Room {
    /// The size of one picture before it is magnified for a large screen.
    pub(crate) picture: Size,
    /// The width of all clusters together, in CSS pixels.
    pub(crate) width: u32,
}

/// A message about the screen.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ScreenMsg {
    /// A click, a tap or Enter on a part of a cluster's picture, and its point in the window.
    Touch(Target, usize, Option<(i32, i32)>),
    /// The first run is drawn. Holds what was clicked while the app loaded, as in `data-touch`.
    Ready(String),
    /// One of those clicks.
    EarlyClick(String),
    Resized(Room),
    /// Whether any of the screen is within the window.
    InSight(bool),
    ToggleLab,
    /// Show all clusters even while they look alike, or stop doing so.
    ToggleBoth,
    /// Show this cluster where only one fits.
    Side(usize),
    /// Close what is open, or else leave an embedded cluster.
    Escape,
    /// Leave an embedded cluster.
    Leave,
    /// Continue an embedded run in a new tab.
    OpenInLab,
    /// Open the editor of lessons with this run, in a new tab.
    MakeLesson,
}

/// The state of the screen.
#[derive(Debug, Default)]
pub(crate) struct Screen {
    /// The Region whose Raft logs are shown.
    pub(crate) open: Option<RegionId>,
    /// The Region that the embedding page had open. Escape returns there without closing it first.
    pub(crate) open_in_host: Option<RegionId>,
    /// The cluster that is shown where only one fits.
    pub(crate) side: usize,
    /// The path to the root of the site. A single file has none.
    pub(crate) root: Option<String>,
    /// The incident that the playground reproduces, if the site has its story.
    pub(crate) story: Option<String>,
    /// `None` until the page is laid out.
    pub(crate) room: Option<Room>,
    pub(crate) wants_both: bool,
    is_out_of_sight: bool,
    pub(super) split: Split,
}

/// The search for the first moment at which the clusters look different. They stay apart from then
/// on, so that a difference that comes and goes does not make the layout flicker.
#[derive(Debug, Default)]
pub(super) struct Split {
    searched_to: Millis,
    at: Option<Millis>,
}

fn has_difference(frame: &Frame) -> bool {
    frame.worlds.windows(2).any(|pair| {
        !look_alike(&pair[0], &pair[1])
            || Verdict::of(&pair[0]).health != Verdict::of(&pair[1]).health
    })
}

impl Model {
    pub(super) fn use_screen(&mut self, msg: ScreenMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            ScreenMsg::Touch(Target::Entity(EntityRef::Region(region)), ..) => {
                if self.screen.open == Some(region) {
                    self.close_region();
                } else if self.allowed.has(Kind::Region) {
                    self.open_region(region);
                    self.wake();
                }
            }
            ScreenMsg::Touch(target, world, at) => return self.touch(target, world, at),
            ScreenMsg::Ready(clicks) => effects = self.go_live(&clicks),
            ScreenMsg::EarlyClick(name) => {
                let world = if self.is_merged() {
                    0
                } else {
                    self.screen.side.min(self.frame.worlds.len() - 1)
                };
                effects.push(Effect::Then(match Target::parse(&name) {
                    Some(target) => ScreenMsg::Touch(target, world, None).into(),
                    None => Msg::Guide(GuideMsg::Press(name, None)),
                }));
            }
            ScreenMsg::Resized(room) if self.screen.room == Some(room) => return Update::nothing(),
            ScreenMsg::Resized(room) => self.screen.room = Some(room),
            ScreenMsg::InSight(is_in_sight) => self.screen.is_out_of_sight = !is_in_sight,
            ScreenMsg::ToggleLab if self.mode == Mode::Lab => self.mode = Mode::Playground,
            ScreenMsg::ToggleLab => self.open_lab(),
            ScreenMsg::ToggleBoth => self.screen.wants_both = !self.screen.wants_both,
            ScreenMsg::Side(side) => self.screen.side = side,
            ScreenMsg::Escape => effects.extend(self.escape()),
            ScreenMsg::Leave => effects.push(Effect::TellParent("back")),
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
        let shown = &self.runs.shown;
        let is_fresh = self.is_playground() && !is_begun(&shown.scenario, &shown.record());
        let is_waiting = self.playback.cursor.is_none() && !self.playback.clock.is_playing();
        let starts = is_waiting && (is_fresh || self.mode == Mode::Embed) && !self.is_in_course();
        let start = starts.then_some(Effect::Then(Msg::Guide(GuideMsg::Start)));
        let click = |name: &str| Effect::Later(ScreenMsg::EarlyClick(name.to_owned()).into());
        let ready = (self.mode == Mode::Embed).then_some(Effect::TellParent("ready"));
        ready.into_iter().chain(start).chain(clicks.split_whitespace().map(click)).collect()
    }

    fn escape(&mut self) -> Option<Effect> {
        if self.side.answer.is_some() {
            return self.side.close_answer();
        }
        if self.mode == Mode::Embed && [None, self.screen.open_in_host].contains(&self.screen.open)
        {
            return Some(Effect::TellParent("back"));
        }
        self.console.answered_from = None;
        self.close_region();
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
        self.mode == Mode::Lab || self.on_call().is_some() || self.sitting().is_some() && is_typed()
    }

    /// The Region whose Raft logs are shown.
    pub(crate) fn opened_region(&self) -> Option<RegionId> {
        self.screen.open
    }

    /// Opens and selects a Region.
    pub(crate) fn open_region(&mut self, region: RegionId) {
        (self.screen.open, self.selected) = (Some(region), Some(EntityRef::Region(region)));
        self.follow();
    }

    fn close_region(&mut self) {
        (self.screen.open, self.selected) = (None, None);
        self.follow();
    }

    /// Whether the run is one of the first cluster.
    pub(crate) fn is_playground(&self) -> bool {
        self.runs.shown.scenario.id == PLAYGROUND && self.own_title().is_none()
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

    /// Searches the views that were recorded since the last call for a difference.
    pub(super) fn find_split(&mut self) {
        let (split, frames) = (&mut self.screen.split, self.runs.on_screen().timeline().frames());
        if split.at.is_none() {
            // A command can replace the view of the moment that was searched last.
            let known = frames.partition_point(|frame| frame.at < split.searched_to);
            split.at = frames.iter().skip(known).find(|it| has_difference(it)).map(|it| it.at);
            split.searched_to = frames.iter().next_back().map_or(Millis::ZERO, |frame| frame.at);
        }
    }

    /// Whether there are two clusters, and they have looked alike up to the shown moment.
    pub(crate) fn can_merge(&self) -> bool {
        self.frame.worlds.len() == 2 && self.screen.split.at.is_none_or(|at| self.frame.at < at)
    }

    /// Whether one picture stands for two clusters.
    pub(crate) fn is_merged(&self) -> bool {
        self.can_merge() && !self.screen.wants_both
    }

    /// Whether the clusters take turns because they do not fit side by side.
    pub(crate) fn has_switch(&self) -> bool {
        let is_narrow = self.screen.room.is_some_and(|room| room.width < TWO_PICTURES_WIDTH);
        is_narrow && 1 < self.frame.worlds.len() && !self.is_merged()
    }

    /// The clusters that have a picture on the screen.
    pub(crate) fn shown_worlds(&self) -> Vec<usize> {
        let count = if self.is_merged() { 1 } else { self.frame.worlds.len() };
        if self.has_switch() { vec![self.screen.side.min(count - 1)] } else { (0..count).collect() }
    }

    /// The text key of "with the bug" or "with the fix". Other releases than the scenario's own
    /// have neither, and nor do those of a scenario that expects nothing of them.
    pub(crate) fn release_role(&self, world: usize) -> Option<&'static str> {
        let session = self.runs.on_screen();
        let [faulty, fixed] = session.scenario.releases.pair()?;
        let has_bug = !session.scenario.expectations.is_empty() || self.is_playground();
        let release = session.knobs()[world].0.filter(|_| has_bug && !self.can_merge())?;
        let roles = [(faulty, "cluster-with-bug"), (fixed, "cluster-fixed")];
        roles.into_iter().find(|(other, _)| *other == release).map(|(_, key)| key)
    }
}

impl From<ScreenMsg> for Msg {
    fn from(msg: ScreenMsg) -> Self {
        Msg::Screen(msg)
    }
}
