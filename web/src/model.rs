//! The page's logic: what a message changes, and what the browser has to do for it. Nothing here
//! calls the browser, so all of it is tested natively.
//!
//! [`Model`] holds the parts of the page. [`Model::update`] takes a [`Msg`], and returns an
//! [`Update`] with [`Effect`]s for the app to carry out. Start with `update`, then read `activity`
//! (what is allowed), `update/inputs` (the path of a command) and `refresh` (derived state).
//!
//! A *run* is a scenario with the visitor's inputs, simulated in one to four clusters that differ
//! in their release. A *frame* holds the views of all these clusters at one moment.

mod activity;
pub(crate) mod advice;
pub(crate) mod build;
pub(crate) mod classroom;
pub(crate) mod clock;
pub(crate) mod console;
pub(crate) mod exercise;
pub(crate) mod file;
pub(crate) mod exploring;
pub(crate) mod graph;
pub(crate) mod hunt;
pub(crate) mod strip;
pub(crate) mod guide;
mod hand_in;
pub(crate) mod history;
pub(crate) mod inspect;
pub(crate) mod overlays;
pub(crate) mod journal;
pub(crate) mod library;
pub(crate) mod menu;
pub(crate) mod palette;
mod palette_match;
mod playback;
pub(crate) mod keys;
pub(crate) mod pictures;
mod refresh;
pub(crate) mod screen;
pub(crate) mod runs;
mod saving;
pub(crate) mod session;
mod settings;
pub(crate) mod share;
pub(crate) mod sheet;
pub(crate) mod storage;
pub(crate) mod side_texts;
pub(crate) mod stage;
pub(crate) mod tour;
mod update;
pub(crate) mod viewing;
mod worlds;

use sim::sorted::SortedSet;
use std::rc::Rc;

use scenario::{Query, Request, RunInput, RunLimit, Text};
use sim::{Millis, RegionId, Release};
use view::EntityRef;
use view::Lang;
use view::guide::Allowed;
use view::state::cluster_view::ClusterView;
use view::state::timeline::Frame;
use view::words::knob::Knob;

use advice::Advice;
use build::{Build, BuildMsg};
use classroom::Classroom;
pub(crate) use classroom::ClassroomMsg;
pub(crate) use console::{Console, ConsoleMsg};
use exercise::{Exercise, ExerciseMsg};
pub(crate) use graph::{Graph, GraphMsg};
use guide::{Guide, GuideMsg};
use history::Past;
pub(crate) use history::{BookmarkMsg, BranchMsg};
use inspect::{Side, SideMsg};
pub(crate) use overlays::{OverlayMsg, Overlays};
use pictures::Pictures;
use playback::Playback;
use refresh::Stale;
pub(crate) use runs::Runs;
use saving::Saving;
pub(crate) use saving::SavingMsg;
use screen::Screen;
pub(crate) use screen::{Mode, ScreenMsg};
#[cfg(test)]
use session::OnReady;
use session::Session;
pub(crate) use settings::Remembered;
pub(crate) use settings::Settings;
pub(crate) use share::{AddressMsg, Share, ShareMsg};
pub(crate) use sheet::Sheet;
use side_texts::SideTexts;
use tour::{Tour, TourMsg};
use update::Submission;
use viewing::{ViewMsg, Viewing};
pub(crate) use worlds::WorldMsg;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Msg {
    /// An animation frame begins, this many milliseconds after the last.
    Frame(f64),
    TogglePlay,
    /// Use the speed at this index of [`clock::SPEEDS`].
    SetSpeed(usize),
    /// Speed quiet stretches up, or stop doing so.
    ToggleSkip,
    Seek(Seek),
    /// Play the scenario's step at this index, or else the next one.
    Step(Option<usize>),
    PlayAll,
    Restart,
    Exercise(ExerciseMsg),
    /// Open the library's scenario with this ID.
    Open(String),
    /// Give the cluster at this index another release.
    SetRelease(usize, Release),
    /// In the cluster at this index, set a behavior to its value at that index.
    SetKnob(usize, Knob, usize),
    World(WorldMsg),
    Branch(BranchMsg),
    Bookmark(BookmarkMsg),
    /// Choose the unit by which the step buttons move.
    Unit(Unit),
    /// Open this sheet, or close the open one.
    Sheet(Option<Sheet>),
    Build(BuildMsg),
    Console(ConsoleMsg),
    Overlays(OverlayMsg),
    /// Perform an input that has been saved in browser storage.
    CarryOut(RunInput),
    /// Select an entity, or deselect.
    Select(Option<EntityRef>),
    /// The mouse is over this entity, or over none.
    Hover(Option<EntityRef>),
    Graph(GraphMsg),
    Prefer(Preference),
    Side(SideMsg),
    Screen(ScreenMsg),
    View(ViewMsg),
    Tour(TourMsg),
    Strip(strip::StripMsg),
    Hunt(hunt::HuntMsg),
    Address(AddressMsg),
    Share(ShareMsg),
    Saving(SavingMsg),
    Guide(GuideMsg),
    Classroom(ClassroomMsg),
    Library(library::LibraryMsg),
    CloseNotice,
}

/// Lets a part's message become a [`Msg`] with `into()`, through the variant that holds it.
macro_rules! into_msg {
    ($($part:ty => $variant:path,)*) => {
        $(impl From<$part> for Msg {
            fn from(msg: $part) -> Msg {
                $variant(msg).into()
            }
        })*
    };
}

into_msg! {
    classroom::ClassroomMsg => Msg::Classroom,
    hunt::HuntMsg => Msg::Hunt,
    menu::MenuMsg => OverlayMsg::Menu,
    palette::PaletteMsg => OverlayMsg::Palette,
    screen::ScreenMsg => Msg::Screen,
    strip::StripMsg => Msg::Strip,
    tour::TourMsg => Msg::Tour,
    viewing::ViewMsg => Msg::View,
    classroom::drill::DrillMsg => ClassroomMsg::Drill,
    classroom::editor::EditorMsg => ClassroomMsg::Editor,
    classroom::lesson::LessonMsg => ClassroomMsg::Lesson,
    classroom::progress::ProgressMsg => ClassroomMsg::Progress,
    classroom::trainer::TrainerMsg => ClassroomMsg::Trainer,
    OverlayMsg => Msg::Overlays,
}

/// A destination on the timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Seek {
    /// A position of the timeline's slider.
    Place(u64),
    Moment(Millis),
    /// The newest moment.
    Now,
    /// One unit away from the shown moment.
    Go(Unit, Way),
    /// The moment at which the clusters begin to differ.
    Divergence,
}

/// The size of a step on the timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Unit {
    /// To where something notable happened.
    #[default]
    Event,
    /// By a second.
    Tick,
    Command,
    /// To where something failed.
    Failure,
    /// To where the clusters begin to differ.
    Divergence,
    Bookmark,
}

impl Unit {
    /// All of them, in the order of the list.
    pub(crate) const ALL: [Unit; 6] =
        [Unit::Event, Unit::Tick, Unit::Command, Unit::Failure, Unit::Divergence, Unit::Bookmark];
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    Back,
    /// Towards the newest moment, and beyond it.
    Forth,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Preference {
    Lang(Lang),
    Theme(Theme),
    /// Whether to use more contrast, whatever the system's setting is.
    Contrast(bool),
    /// Whether to use less motion, whatever the system's setting is.
    Motion(bool),
    Log(LogFilter),
    View(ViewForm),
    /// Whether single-character keyboard shortcuts are enabled.
    Shortcuts(bool),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Theme {
    /// The system's theme.
    #[default]
    Auto,
    Light,
    Dark,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum LogFilter {
    /// Warnings and errors.
    #[default]
    Trouble,
    All,
}

/// How the lab shows the Regions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ViewForm {
    #[default]
    Picture,
    /// A heatmap whose cells stand for several Regions each.
    Heat,
    Table,
}

/// Something that the browser has to do. `App::perform` carries it out.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// Save this journal of all runs in browser storage, so that they survive a crash.
    Keep(String),
    /// Remove a run from browser storage.
    Discard(journal::Section),
    /// Note that a reload must not open the current address again.
    AddressApplied,
    /// Send this message to the model, after the effects before it.
    Then(Msg),
    /// Send this message in a new turn of the event loop, after all earlier messages' effects.
    Later(Msg),
    /// Send this message after so many milliseconds.
    After(u32, Msg),
    /// Store the changes to the learners' progress, and read those of other tabs.
    KeepProgress,
    /// Store the changes to own lessons and courses, and read those of other tabs.
    KeepOwn,
    /// Store the answers that the trainer has collected, for a reload.
    KeepAnswers,
    /// Continue as the learner who was last selected in any tab.
    ReadLearner,
    /// Show this address in the frame of the editor's preview.
    Preview(String),
    /// Select this line of the editor's text, once it is drawn.
    SelectLine(usize),
    /// Make the single HTML file of a lesson.
    PackLesson {
        /// The lesson's link, from `v2.` on.
        run: String,
        title: String,
    },
    /// Start workers for a task on this run file, in place of those that have the task now.
    Explore(exploring::Task, String),
    StopExploring(exploring::Task),
    FetchLibrary,
    FocusPicture,
    /// Scroll to the picture, which is at the top of a lesson's page.
    ScrollToPicture,
    /// Scroll to the element of this ID, and give it the focus.
    ScrollTo(&'static str),
    /// Post a line to the page that embeds this frame.
    TellParent(String),
    /// Keep this many pixels below the scene for the controls, as the story around the frame does.
    SetBarHeight(u32),
    OpenTab(String),
    /// Save a value in browser storage for the next visit.
    Remember(Remembered, String),
    /// Give the focus to the element of this id, once it is drawn.
    Focus(String),
    SetLang(Lang),
    SetTheme(Theme),
    /// Set whether the document has more contrast than the system asks for.
    SetContrast(bool),
    /// Set whether things move less than the system asks for.
    SetMotion(bool),
    /// Copy this text to the clipboard, and report whether that worked.
    Copy(String),
    SetAddress(String),
    /// Offer a text as a download.
    Save {
        name: String,
        /// The media type.
        kind: &'static str,
        text: String,
    },
    /// Offer an SVG picture as a PNG download.
    SavePng {
        name: String,
        svg: String,
    },
    ShowDialog(&'static str),
    /// Close the dialog, and restore the focus.
    CloseDialog(&'static str),
    /// Close the sheet, and restore the focus.
    CloseSheet,
}

/// The result of handling a message.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Update {
    pub(crate) redraw: bool,
    /// What the browser has to do, in order.
    pub(crate) effects: Vec<Effect>,
}

impl Update {
    fn redraw() -> Update {
        Update { redraw: true, effects: Vec::new() }
    }

    fn nothing() -> Update {
        Update::default()
    }
}

/// The whole state of the page. The components draw nothing else.
pub(crate) struct Model {
    /// The ID and title of each incident that can be opened.
    pub(crate) incidents: Rc<[(&'static str, Text)]>,
    /// The messages that wait for the library's download; `None` once it has arrived.
    pub(crate) awaiting_library: Option<Vec<Msg>>,
    pub(crate) runs: Runs,
    past: Past,
    pub(crate) guide: Guide,
    pub(crate) playback: Playback,
    pub(crate) settings: Settings,
    pub(crate) selected: Option<EntityRef>,
    pub(crate) hovered: Option<EntityRef>,
    pub(crate) console: Console,
    advice: Advice,
    pub(crate) overlays: Overlays,
    pub(crate) lang: Lang,
    pub(crate) graph: Graph,
    pub(crate) mode: Mode,
    /// The actions that the author of an embedded cluster offers.
    pub(crate) allowed: Allowed,
    pub(crate) screen: Screen,
    pub(crate) viewing: Viewing,
    pub(crate) tour: Tour,
    pub(crate) strip: strip::Strip,
    /// The search for a difference, while its dialog is open.
    pub(crate) hunt: Option<hunt::Hunt>,
    /// The number of searches that were started.
    hunts: u32,
    pub(crate) pictures: Pictures,
    pub(crate) sheet: Option<Sheet>,
    pub(crate) build: Build,
    pub(crate) exercise: Exercise,
    pub(crate) classroom: Classroom,
    pub(crate) notice: Option<Notice>,
    pub(crate) share: Share,
    pub(crate) saving: Saving,
    /// The views of all clusters at the shown moment.
    pub(crate) frame: Rc<Frame>,
    pub(crate) side_texts: SideTexts,
    pub(crate) side: Side,
    /// The Regions in which some cluster differs from the first.
    pub(crate) differing: Rc<SortedSet<RegionId>>,
    stale: Stale,
}

/// A message in the banner above the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Notice {
    /// The page crashed, and the last run was restored without its last input.
    Restored,
    /// The page was reloaded or left, and continues the last run.
    Continued,
    /// Another scenario was opened. The visitor can go back to the run with this number.
    Suspended(u32),
    /// The tab's last run is a drill, which the lab opens only on request.
    DrillKept,
    /// A cluster was removed. The run with this number still has it.
    Removed(u32),
    /// The page crashed while it opened a run, which was not opened again.
    Skipped,
    /// The clock has stopped, because nothing new has happened for a long time.
    Quiet,
    /// The run cannot go on.
    Limit(RunLimit),
    /// The exercise is suspended, because the first cluster no longer has this release.
    ExerciseNeeds(Release),
    JqMissing,
    LibraryMissing,
}

impl Notice {
    /// Whether the visitor's next input closes the notice. A run that it offers to go back to stays
    /// listed in the history sheet.
    fn ends_with_next_input(self) -> bool {
        matches!(
            self,
            Notice::Suspended(_) | Notice::DrillKept | Notice::Removed(_) | Notice::Quiet
        )
    }
}

/// How the page that stored the runs has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ended {
    /// The page was left, or loaded again.
    Left,
    /// The page crashed, so many times in a row.
    Crashed(u32),
    /// Its tab was closed: this is a new one.
    Closed,
}

impl Model {
    /// A page that shows the beginning of a scenario in these releases.
    #[cfg(test)]
    pub(crate) fn new(scenario: scenario::Scenario, releases: &[Release]) -> Model {
        let mut saved = scenario::Saved::opening(scenario);
        saved.record.worlds = releases.iter().copied().map(ClusterConfig::from_release).collect();
        Model::with(Session::open(Rc::new(saved.scenario), saved.record, OnReady::default()))
    }

    pub(crate) fn with(session: Session) -> Model {
        let runs = Runs::new(session);
        let frame = runs.shown.timeline().newest().expect("its beginning is recorded").clone();
        let mut model = Model {
            incidents: scenario::library::titles().chain(scenario::library::clusters()).collect(),
            awaiting_library: None,
            runs,
            past: Past::default(),
            playback: Playback::default(),
            settings: Settings::default(),
            selected: None,
            hovered: None,
            console: Console::default(),
            advice: Advice::default(),
            overlays: Overlays::default(),
            lang: Lang::default(),
            graph: Graph::default(),
            mode: Mode::default(),
            allowed: Allowed::default(),
            screen: Screen::default(),
            viewing: Viewing::default(),
            tour: Tour::default(),
            strip: strip::Strip::default(),
            hunt: None,
            hunts: 0,
            pictures: Pictures::default(),
            sheet: None,
            guide: Guide::default(),
            build: Build::default(),
            exercise: Exercise::default(),
            classroom: Classroom::default(),
            notice: None,
            share: Share::default(),
            saving: Saving::default(),
            frame,
            side_texts: SideTexts::default(),
            side: Side::default(),
            differing: Rc::default(),
            stale: Stale::default(),
        };
        model.look();
        model.refresh();
        model
    }

    /// The moment that is shown.
    pub(crate) fn shown_at(&self) -> Millis {
        self.playback.cursor.unwrap_or(self.frame.at)
    }

    /// Whether the run is paused at its very beginning.
    pub(crate) fn is_opening(&self) -> bool {
        self.run().now() == Millis::ZERO && !self.playback.clock.is_playing()
    }

    /// Whether the scenario has steps that are played in order, and not only optional ones.
    pub(crate) fn has_steps(&self) -> bool {
        self.run().scenario().has_steps()
    }

    /// The view of a cluster at the shown moment.
    pub(crate) fn world(&self, cluster: usize) -> &ClusterView {
        &self.frame.worlds[cluster]
    }

    /// The Region that the inspectors show. In order of preference, it is selected, hovered,
    /// different between the clusters, queried by the scenario, or simply the first.
    pub(crate) fn focus(&self) -> Option<RegionId> {
        let region_of = |entity: Option<EntityRef>| entity.and_then(EntityRef::region);
        if let Some(region) = region_of(self.selected).or(region_of(self.hovered)) {
            return Some(region);
        }

        let regions = || self.world(0).matrix.rows.iter().map(|row| row.region);
        let exists = |wanted: &RegionId| regions().any(|region| region == *wanted);
        let differs = |region: &RegionId| self.differing.contains(region);
        let queried = self.region_in_question().filter(exists);
        if queried.as_ref().is_some_and(differs) {
            return queried;
        }
        regions().find(differs).or(queried).or_else(|| regions().next())
    }

    /// The first Region that a step of the scenario queries in PD.
    fn region_in_question(&self) -> Option<RegionId> {
        let mut lines = self.run().scenario().steps.iter().flat_map(|step| &step.lines);
        lines.find_map(|line| match &line.request {
            Request::Query(Query::Region(region)) => Some(*region),
            Request::Query(_) | Request::Command(_) | Request::Wait(_) => None,
        })
    }
}

#[cfg(test)]
mod tests;
