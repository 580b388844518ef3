//! The page's logic: what a message changes, and what the browser has to do for it. Nothing here
//! calls the browser, so all of it is tested natively.
//!
//! [`Model`] holds the parts of the page. [`Model::update`] takes a [`Msg`], and returns an
//! [`Update`] with [`Effect`]s for the app to carry out. Start with `update`, then read `activity`
//! (what is allowed), `update/inputs` (the path of a command) and `refresh` (derived state).
//!
//! A *run* is a scenario with the visitor's inputs, simulated in one to four clusters that differ
//! in their release. A *frame* holds the views of all these clusters at one moment.

pub(crate) mod choices;
pub(crate) mod runs;
pub(crate) mod shown;
pub(crate) mod update;

use std::rc::Rc;

use scenario::{RunInput, RunLimit, Text};
use sim::sorted::SortedSet;
use sim::{Millis, RegionId, Release};
use view::guide::AllowedActions;
use view::state::cluster_view::ClusterView;
use view::state::timeline::Frame;
use view::words::behavior::ReleaseBehavior;
use view::{EntityRef, Lang};

use choices::build_forms::{BuildForms, BuildMsg};
use choices::classroom::drill::DrillMsg;
use choices::classroom::editor::EditorMsg;
use choices::classroom::hand_in_all::HandInAllMsg;
use choices::classroom::lesson::LessonMsg;
use choices::classroom::progress::ProgressMsg;
use choices::classroom::trainer::TrainerMsg;
use choices::classroom::{Classroom, ClassroomMsg};
use choices::console::{Console, ConsoleMsg};
use choices::difference_search::{DifferenceSearch, SearchMsg};
use choices::drawer::{Drawer, DrawerMsg};
use choices::exercise::{ExerciseMsg, ExerciseState};
use choices::filter::{FilterAndZoom, FilterMsg};
use choices::menu::MenuMsg;
use choices::overlays::{OverlayMsg, Overlays};
use choices::palette::PaletteMsg;
use choices::release_comparison::{ComparisonMsg, ReleaseComparison};
use choices::screen::{LayoutMode, Screen, ScreenMsg};
use choices::settings::{Settings, StoredValue};
use choices::share::{AddressMsg, ShareDialog, ShareMsg};
use choices::sheet::SheetKind;
use choices::tour::{Tour, TourMsg};
use choices::viewing::{ViewChoices, ViewMsg};
use runs::Runs;
use runs::advice::AdviceQueue;
use runs::bookmarks::BookmarkMsg;
use runs::branches::BranchMsg;
use runs::journal::JournalSection;
use runs::landmark::ClusterEvent;
use runs::past::PastReplay;
use runs::playback::Playback;
use runs::session::Session;
use runs::workers::WorkerTask;
use shown::focus::{Focus, SplitSearch};
use shown::guide::{Guide, GuideMsg};
use shown::panel::{SidePanel, SidePanelMsg};
use shown::picture::PictureAnimator;
use shown::side_texts::SideTexts;
use update::clusters::ClusterMsg;
use update::library::LibraryMsg;
use update::refresh::StaleParts;
use update::saving::{SavingMsg, SavingStatus};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Msg {
    /// An animation frame begins, this many milliseconds after the last.
    Frame(f64),
    TogglePlay,
    /// Use the speed at this index of [`clock::SPEEDS`].
    SetSpeed(usize),
    /// Speed quiet stretches up, or stop doing so.
    ToggleQuietSpeedUp,
    Seek(SeekTarget),
    /// Play the scenario's step at this index, or else the next one.
    PlayStep(Option<usize>),
    PlayAll,
    Restart,
    Exercise(ExerciseMsg),
    /// Open the library's scenario with this ID.
    OpenScenario(String),
    /// Give the cluster at this index another release.
    SetRelease(usize, Release),
    /// In the cluster at this index, set a behavior to its value at that index.
    SetBehavior(usize, ReleaseBehavior, usize),
    Clusters(ClusterMsg),
    Branch(BranchMsg),
    Bookmark(BookmarkMsg),
    /// Choose the unit by which the step buttons move.
    SetStepUnit(StepUnit),
    /// Open this sheet, or close the open one.
    Sheet(Option<SheetKind>),
    Build(BuildMsg),
    Console(ConsoleMsg),
    Drawer(DrawerMsg),
    Overlays(OverlayMsg),
    /// Perform an input that has been saved in browser storage.
    PerformSaved(RunInput),
    /// Select an entity, or deselect.
    Select(Option<EntityRef>),
    /// The mouse is over this entity, or over none.
    Hover(Option<EntityRef>),
    Filter(FilterMsg),
    SetPreference(Preference),
    SidePanel(SidePanelMsg),
    Screen(ScreenMsg),
    View(ViewMsg),
    Tour(TourMsg),
    Comparison(ComparisonMsg),
    Search(SearchMsg),
    Address(AddressMsg),
    Share(ShareMsg),
    Saving(SavingMsg),
    Guide(GuideMsg),
    Classroom(ClassroomMsg),
    Library(LibraryMsg),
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
    ClassroomMsg => Msg::Classroom,
    SearchMsg => Msg::Search,
    MenuMsg => OverlayMsg::Menu,
    PaletteMsg => OverlayMsg::Palette,
    ScreenMsg => Msg::Screen,
    ComparisonMsg => Msg::Comparison,
    TourMsg => Msg::Tour,
    ViewMsg => Msg::View,
    DrillMsg => ClassroomMsg::Drill,
    EditorMsg => ClassroomMsg::Editor,
    HandInAllMsg => ClassroomMsg::HandInAll,
    LessonMsg => ClassroomMsg::Lesson,
    ProgressMsg => ClassroomMsg::Progress,
    TrainerMsg => ClassroomMsg::Trainer,
    OverlayMsg => Msg::Overlays,
}

/// A destination on the timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum SeekTarget {
    /// A position of the timeline's slider.
    SliderPosition(u64),
    Moment(Millis),
    /// The newest moment.
    Newest,
    /// One unit away from the shown moment.
    Step(StepUnit, TimeDirection),
    /// The place at which the clusters diverge.
    Divergence,
    Event(ClusterEvent),
}

/// The size of a step on the timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum StepUnit {
    /// To where something notable happened.
    #[default]
    Event,
    /// By a second.
    Second,
    Command,
    /// To where something failed.
    Failure,
    /// To where the clusters begin to differ.
    Divergence,
    Bookmark,
}

impl StepUnit {
    /// All of them, in the order of the list.
    pub(crate) const ALL: [StepUnit; 6] = [
        StepUnit::Event,
        StepUnit::Second,
        StepUnit::Command,
        StepUnit::Failure,
        StepUnit::Divergence,
        StepUnit::Bookmark,
    ];
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TimeDirection {
    Back,
    /// Towards the newest moment, and beyond it.
    Forward,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Preference {
    Lang(Lang),
    Theme(Theme),
    /// Whether to use more contrast, whatever the system's setting is.
    MoreContrast(bool),
    /// Whether to use less motion, whatever the system's setting is.
    LessMotion(bool),
    LogFilter(LogFilter),
    RegionDisplay(RegionDisplay),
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
    WarningsAndErrors,
    All,
}

/// How the lab shows the Regions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum RegionDisplay {
    #[default]
    Picture,
    /// A heatmap whose cells stand for several Regions each.
    Heatmap,
    Table,
}

/// Something that the browser has to do. `App::perform_effects` carries it out.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// Save this journal of all runs in browser storage, so that they survive a crash.
    PersistRuns(String),
    /// Remove a run from browser storage.
    DiscardRun(JournalSection),
    /// Note that a reload must not open the current address again.
    MarkAddressApplied,
    /// Send this message to the model, after the effects before it.
    Send(Msg),
    /// Send this message in a new turn of the event loop, after all earlier messages' effects.
    SendNextTurn(Msg),
    /// Send this message after so many milliseconds.
    SendAfter(u32, Msg),
    /// Store the changes to the learners' progress, and read those of other tabs.
    SyncProgress,
    /// Store the changes to own lessons and courses, and read those of other tabs.
    SyncOwnLessons,
    /// Store the answers that the trainer has collected, for a reload.
    PersistAnswers,
    /// Continue as the learner who was last selected in any tab.
    ReadLearner,
    /// Read the runs that all tabs have stored by now, and send them to "Hand in all".
    ReadRunsToHandIn,
    /// Show this address in the frame of the editor's preview.
    ShowPreview(String),
    /// Select this line of the editor's text, once it is drawn.
    SelectLine(usize),
    /// Make the single HTML file of a lesson.
    PackLesson {
        /// The lesson's link, from `v2.` on.
        run: String,
        title: String,
    },
    /// Start workers for a task on this run file, in place of those that have the task now.
    StartWorker(WorkerTask, String),
    StopWorker(WorkerTask),
    FetchLibrary,
    FocusPicture,
    /// Scroll to the picture, which is at the top of a lesson's page.
    ScrollToPicture,
    /// Scroll to the element of this ID, and give it the focus.
    ScrollTo(&'static str),
    /// Scroll just far enough to show the element of this ID, if there is one.
    Reveal(&'static str),
    /// Post a line to the page that embeds this frame.
    PostToParent(String),
    /// Keep this many pixels below the scene for the controls, as the story around the frame does.
    SetBarHeight(u32),
    OpenTab(String),
    /// Save a value in browser storage for the next visit.
    PersistValue(StoredValue, String),
    /// Give the focus to the element of this id, once it is drawn.
    Focus(String),
    SetLang(Lang),
    SetTheme(Theme),
    /// Set whether the document has more contrast than the system asks for.
    SetContrast(bool),
    /// Set whether things move less than the system asks for.
    SetMotion(bool),
    /// Copy this text to the clipboard, and report whether that worked.
    CopyToClipboard(String),
    SetAddress(String),
    /// Offer a text as a download.
    Download {
        name: String,
        /// The media type.
        kind: &'static str,
        text: String,
    },
    /// Offer an SVG picture as a PNG download.
    DownloadPng {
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
    /// The effects that the browser has to carry out, in order.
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
    past_replay: PastReplay,
    pub(crate) guide: Guide,
    pub(crate) playback: Playback,
    pub(crate) settings: Settings,
    pub(crate) selected: Option<EntityRef>,
    pub(crate) hovered: Option<EntityRef>,
    pub(crate) console: Console,
    advice: AdviceQueue,
    pub(crate) overlays: Overlays,
    pub(crate) drawer: Drawer,
    pub(crate) lang: Lang,
    pub(crate) filter: FilterAndZoom,
    pub(crate) mode: LayoutMode,
    /// The actions that the author of an embedded cluster offers.
    pub(crate) allowed_actions: AllowedActions,
    pub(crate) screen: Screen,
    pub(crate) viewing: ViewChoices,
    pub(crate) focus: Focus,
    split: SplitSearch,
    pub(crate) tour: Tour,
    pub(crate) comparison: ReleaseComparison,
    /// The search for a difference, while its dialog is open.
    pub(crate) search: Option<DifferenceSearch>,
    /// The number of searches that were started.
    search_count: u32,
    pub(crate) pictures: PictureAnimator,
    pub(crate) sheet: Option<SheetKind>,
    pub(crate) build_forms: BuildForms,
    pub(crate) exercise: ExerciseState,
    pub(crate) classroom: Classroom,
    pub(crate) notice: Option<Notice>,
    pub(crate) share: ShareDialog,
    pub(crate) saving: SavingStatus,
    /// The views of all clusters at the shown moment.
    pub(crate) frame: Rc<Frame>,
    pub(crate) side_texts: SideTexts,
    pub(crate) side_panel: SidePanel,
    /// The Regions in which some cluster differs from the first.
    pub(crate) differing_regions: Rc<SortedSet<RegionId>>,
    stale: StaleParts,
}

/// A message in the banner above the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Notice {
    /// The page crashed, and the last run was restored without its last input.
    RestoredAfterCrash,
    /// The page was reloaded or left, and continues the last run.
    Continued,
    /// Another scenario was opened. The visitor can go back to the run with this number.
    OtherRunSaved(u32),
    /// The tab's last run is a drill, which the lab opens only on request.
    DrillSaved,
    /// A cluster was removed. The run with this number still has it.
    ClusterRemoved(u32),
    /// The page crashed while it opened a run, which was not opened again.
    SkippedAfterCrash,
    /// The clock has stopped, because nothing new has happened for a long time.
    PausedWhileQuiet,
    /// The run cannot go on.
    Limit(RunLimit),
    /// The exercise is suspended, because the first cluster no longer has this release.
    ExerciseNeedsRelease(Release),
    JqMissing,
    /// The user's action waits for the library's download.
    LibraryLoading,
    LibraryMissing,
}

impl Notice {
    /// Whether the visitor's next input closes the notice. A run that it offers to go back to stays
    /// listed in the history sheet.
    fn ends_with_next_input(self) -> bool {
        matches!(
            self,
            Notice::OtherRunSaved(_)
                | Notice::DrillSaved
                | Notice::ClusterRemoved(_)
                | Notice::PausedWhileQuiet
        )
    }
}

/// How the page that stored the runs has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PreviousExit {
    /// The page was left, or loaded again.
    Left,
    /// The page crashed, so many times in a row.
    Crashed(u32),
    /// Its tab was closed: this is a new one.
    TabClosed,
}

impl Model {
    /// A page that shows the beginning of a scenario in these releases.
    #[cfg(test)]
    pub(crate) fn new(scenario: scenario::Scenario, releases: &[Release]) -> Model {
        let mut saved = scenario::SavedRun::at_start(scenario);
        saved.record.clusters =
            releases.iter().copied().map(scenario::ClusterConfig::from_release).collect();
        Model::from_session(Session::open(
            Rc::new(saved.scenario),
            saved.record,
            runs::session::AfterReplay::default(),
        ))
    }

    /// A page that shows the run of `session`, with every other part in its default state.
    pub(crate) fn from_session(session: Session) -> Model {
        let runs = Runs::new(session);
        let frame = runs.current.timeline().newest().expect("its beginning is recorded").clone();
        let mut model = Model {
            incidents: scenario::library::incident_titles()
                .chain(scenario::library::cluster_titles())
                .collect(),
            awaiting_library: None,
            runs,
            past_replay: PastReplay::default(),
            playback: Playback::default(),
            settings: Settings::default(),
            selected: None,
            hovered: None,
            console: Console::default(),
            advice: AdviceQueue::default(),
            overlays: Overlays::default(),
            drawer: Drawer::default(),
            lang: Lang::default(),
            filter: FilterAndZoom::default(),
            mode: LayoutMode::default(),
            allowed_actions: AllowedActions::default(),
            screen: Screen::default(),
            viewing: ViewChoices::default(),
            focus: Focus::default(),
            split: SplitSearch::default(),
            tour: Tour::default(),
            comparison: ReleaseComparison::default(),
            search: None,
            search_count: 0,
            pictures: PictureAnimator::default(),
            sheet: None,
            guide: Guide::default(),
            build_forms: BuildForms::default(),
            exercise: ExerciseState::default(),
            classroom: Classroom::default(),
            notice: None,
            share: ShareDialog::default(),
            saving: SavingStatus::default(),
            frame,
            side_texts: SideTexts::default(),
            side_panel: SidePanel::default(),
            differing_regions: Rc::default(),
            stale: StaleParts::default(),
        };
        model.select_frame();
        model.refresh();
        model
    }

    /// The moment that is shown.
    pub(crate) fn shown_at(&self) -> Millis {
        self.playback.cursor.unwrap_or(self.frame.at)
    }

    /// Whether the run is paused at its very beginning.
    pub(crate) fn is_paused_at_start(&self) -> bool {
        self.run().now() == Millis::ZERO && !self.playback.clock.is_playing()
    }

    /// Whether the scenario has steps that are played in order, and not only optional ones.
    pub(crate) fn has_steps(&self) -> bool {
        self.run().scenario().has_story()
    }

    /// The view of a cluster at the shown moment.
    pub(crate) fn cluster_view(&self, cluster: usize) -> &ClusterView {
        &self.frame.clusters[cluster]
    }
}

#[cfg(test)]
mod tests;
