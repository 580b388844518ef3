//! The page's logic: what a gesture changes, and what the browser shall do for it. No browser is
//! called here, so all of it is tested natively.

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
use view::inspect::Tab;
use view::state::cluster_view::{ClusterView, differing_rows};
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
pub(crate) use runs::Runs;
use saving::Saving;
pub(crate) use saving::SavingMsg;
use screen::Screen;
pub(crate) use screen::{Mode, ScreenMsg};
#[cfg(test)]
use session::OnReady;
use session::{Session, WorldKnobs};
pub(crate) use settings::Remembered;
pub(crate) use settings::Settings;
pub(crate) use share::{AddressMsg, Share, ShareMsg};
pub(crate) use sheet::Sheet;
use side_texts::SideTexts;
use tour::{Tour, TourMsg};
use viewing::{ViewMsg, Viewing};
pub(crate) use worlds::WorldMsg;

/// The most that is simulated ahead to find the next event, in milliseconds.
const NEXT_EVENT_LIMIT_MS: u64 = 3_600_000;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Msg {
    /// A frame is due; so many milliseconds after the last one.
    Frame(f64),
    TogglePlay,
    SetSpeed(usize),
    ToggleSkip,
    Seek(Seek),
    /// Do a step of the incident: this one, or the next.
    Step(Option<usize>),
    PlayAll,
    Restart,
    Exercise(ExerciseMsg),
    Open(String),
    SetRelease(usize, Release),
    SetKnob(usize, Knob, usize),
    World(WorldMsg),
    Branch(BranchMsg),
    Bookmark(BookmarkMsg),
    Unit(Unit),
    Sheet(Option<Sheet>),
    Build(BuildMsg),
    Console(ConsoleMsg),
    Overlays(OverlayMsg),
    /// An action that has been kept outside, and may be done.
    CarryOut(RunInput),
    /// Hold a thing, or let go.
    Select(Option<EntityRef>),
    /// Point at a thing, or no longer.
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

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Seek {
    Place(u64),
    Moment(Millis),
    /// The newest moment.
    Now,
    Go(Unit, Way),
    /// Where the worlds part.
    Divergence,
}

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
    /// To where the worlds part.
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
    /// Towards the present, and on.
    Forth,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Preference {
    Lang(Lang),
    Theme(Theme),
    /// With more contrast, whatever the system says.
    Contrast(bool),
    /// With less motion, whatever the system says.
    Motion(bool),
    Log(LogFilter),
    View(ViewForm),
    /// With keys of one character, or without.
    Shortcuts(bool),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Theme {
    /// As the system has it.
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

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ViewForm {
    #[default]
    Picture,
    /// As a strip of cells that stand for several regions each.
    Heat,
    Table,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// Keep the run's causes, so that it survives a crash.
    Keep(String),
    Discard(journal::Section),
    /// Note that a reload must not open the current address again.
    AddressApplied,
    /// Send this back, after the effects before it.
    Then(Msg),
    /// Send this back in a turn of its own, when all earlier messages have had their effects.
    Later(Msg),
    /// Send this back after so many milliseconds.
    After(u32, Msg),
    /// Store the changes to the learners' progress, and read those of other tabs.
    KeepProgress,
    /// The same for own lessons and courses.
    KeepOwn,
    /// Keep the trainer's answers for a reload.
    KeepAnswers,
    /// Go on as the learner who was last selected in any tab.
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
    /// Give a run file to workers, in place of those that have this task now.
    Explore(exploring::Task, String),
    StopExploring(exploring::Task),
    FetchLibrary,
    FocusPicture,
    /// Scroll to the picture, which is at the top of a lesson's page.
    ScrollToPicture,
    /// Scroll to the element of this ID, and give it the focus.
    ScrollTo(&'static str),
    TellParent(String),
    /// Keep this many pixels below the scene for the controls, as the story around the frame does.
    SetBarHeight(u32),
    OpenTab(String),
    Remember(Remembered, String),
    /// Give the focus to the element of this id, once it is drawn.
    Focus(String),
    SetLang(Lang),
    SetTheme(Theme),
    /// Set whether the document has more contrast than the system asks for.
    SetContrast(bool),
    /// Set whether things move less than the system asks for.
    SetMotion(bool),
    /// Copy this, and say whether it could be.
    Copy(String),
    SetAddress(String),
    Save {
        name: String,
        /// What it is, as a media type.
        kind: &'static str,
        text: String,
    },
    /// Save a picture of lines as one of pixels.
    SavePng {
        name: String,
        svg: String,
    },
    ShowDialog(&'static str),
    /// Close it; what had the focus before gets it back.
    CloseDialog(&'static str),
    /// Close the sheet; what had the focus before gets it back.
    CloseSheet,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Update {
    pub(crate) redraw: bool,
    /// What the browser shall do, in order.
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

/// Everything that the page shows follows from this.
pub(crate) struct Model {
    /// The incidents that can be opened: their ids and titles.
    pub(crate) incidents: Rc<[(&'static str, Text)]>,
    /// The messages that wait for the library; `None` once it is there.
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
    /// The number of searches that were begun.
    hunts: u32,
    pub(crate) pictures: Pictures,
    pub(crate) sheet: Option<Sheet>,
    pub(crate) build: Build,
    pub(crate) exercise: Exercise,
    pub(crate) classroom: Classroom,
    pub(crate) notice: Option<Notice>,
    pub(crate) share: Share,
    pub(crate) saving: Saving,
    /// What is shown: the views of the moment looked at.
    pub(crate) frame: Rc<Frame>,
    /// What the side of the page tells of it.
    pub(crate) side_texts: SideTexts,
    pub(crate) side: Side,
    /// The rows in which some world differs from the first.
    pub(crate) differing: Rc<SortedSet<RegionId>>,
}

/// Something to be said above everything else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Notice {
    /// The last run broke off and was restored.
    Restored,
    /// The page was left, and goes on with the last run.
    Continued,
    /// Another scenario was opened; one can go back to the run of this number.
    Suspended(u32),
    /// The tab's last run is a drill, which the lab opens only on request.
    DrillKept,
    /// A world was removed; the run of this number still has it.
    Removed(u32),
    /// The page broke off while it opened a run, which was not opened again.
    Skipped,
    /// Play has stopped: only what repeats has happened for long.
    Quiet,
    /// The run cannot go on.
    Limit(RunLimit),
    /// The exercise is suspended, because the first cluster no longer has this release.
    ExerciseNeeds(Release),
    JqMissing,
    LibraryMissing,
}

/// Why there is a run to be restored.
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
    /// The page at its opening: an incident in these releases, ready to play.
    #[cfg(test)]
    pub(crate) fn new(scenario: scenario::Scenario, releases: &[Release]) -> Model {
        let mut saved = scenario::Saved::opening(scenario);
        saved.record.worlds = releases.iter().map(|r| (Some(*r), r.knobs())).collect();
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
        };
        model.look();
        model
    }

    pub(crate) fn shown_at(&self) -> Millis {
        self.playback.cursor.unwrap_or(self.frame.at)
    }

    pub(crate) fn is_opening(&self) -> bool {
        self.run().now() == Millis::ZERO && !self.playback.clock.is_playing()
    }

    /// Whether the scenario has steps that are taken in turn, not only some to try.
    pub(crate) fn has_steps(&self) -> bool {
        self.run().scenario().has_steps()
    }

    pub(crate) fn world(&self, world: usize) -> &ClusterView {
        &self.frame.worlds[world]
    }

    /// The region that the inspectors show: the held one, the pointed one, else one in which the
    /// worlds differ, else the one that the scenario asks PD about, else the first of all.
    pub(crate) fn focus(&self) -> Option<RegionId> {
        let region_of = |entity: Option<EntityRef>| entity.and_then(EntityRef::region);
        if let Some(region) = region_of(self.selected).or(region_of(self.hovered)) {
            return Some(region);
        }
        let mut regions = self.world(0).matrix.rows.iter().map(|row| row.region);
        let asked = self.region_in_question().filter(|asked| regions.clone().any(|r| r == *asked));
        if asked.is_some_and(|region| self.differing.contains(&region)) {
            return asked;
        }
        let differing = regions.clone().find(|region| self.differing.contains(region));
        differing.or(asked).or_else(|| regions.next())
    }

    /// The first region that a step of the scenario asks PD about.
    fn region_in_question(&self) -> Option<RegionId> {
        let lines = self.run().scenario().steps.iter().flat_map(|step| &step.lines);
        lines.into_iter().find_map(|line| match &line.request {
            Request::Query(Query::Region(region)) => Some(*region),
            Request::Query(_) | Request::Command(_) | Request::Wait(_) => None,
        })
    }

    /// Shows the moment of the cursor, unless the run before is still on the screen.
    fn look(&mut self) {
        let frame = match self.playback.cursor {
            None if self.runs.before.is_some() => return,
            Some(moment) => {
                self.leave_screen();
                self.runs.shown.timeline().seek(moment)
            }
            None => self.runs.shown.timeline().newest(),
        };
        let frame = frame.expect("a run has recorded its beginning").clone();
        let marks = Some(self.runs.shown.timeline().marks().len());
        let has_same_marks = std::mem::replace(&mut self.side_texts.seen_marks, marks) == marks;
        if frame == self.frame && has_same_marks {
            self.inspect();
            return;
        }
        if let [first, others @ ..] = frame.worlds.as_slice() {
            let mut differing = SortedSet::new();
            for other in others {
                differing.append(&mut differing_rows(&first.matrix, &other.matrix));
            }
            if differing != *self.differing {
                self.differing = Rc::new(differing);
            }
        }
        self.frame = frame;
        self.viewing.split.search(self.runs.on_screen().timeline());
        self.graph.look(&self.frame.worlds, &self.differing);
        self.tell();
    }

    /// Tells again what changed with the moment or the language.
    fn tell(&mut self) {
        self.inspect();
        self.refresh_guide();
    }

    /// Works out the texts of the panels that are about to be drawn. While a hand moves over the
    /// time line, the panels stay as they are.
    fn fill_panels(&mut self) {
        if self.playback.is_scrubbing() {
            return;
        }
        let (is_lab, has_console) = (self.mode == Mode::Lab, self.has_console());
        let (session, frame, lang) = (self.runs.on_screen(), &*self.frame, self.lang);
        if is_lab && self.side.shows_tools {
            self.side_texts.update_marks(session, frame, lang);
        }
        if is_lab && self.side.tab == Tab::Story {
            self.side_texts.update_events(session, frame, lang);
        }
        if is_lab && self.side.tab == Tab::Log || !is_lab && has_console {
            self.side_texts.update_logs(session, frame, lang, self.settings.log_filter);
        }
    }
}

#[cfg(test)]
mod tests;
