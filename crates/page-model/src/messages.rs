//! The page's messages: what the visitor or the browser asks for. `effects` has what the page asks
//! of the browser in return. A part with a state of its own defines its messages beside that state.

mod effects;
pub mod keys;

use scenario::RunInput;
use sim::{Millis, RegionId, Release};
use view::EntityRef;
use view::words::behavior::ReleaseBehavior;

use crate::choices::classroom::ClassroomMsg;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::drill::DrillMsg;
use crate::choices::classroom::editor::{Edit, EditorMsg, OutputMsg};
use crate::choices::classroom::hand_in_all::HandInAllMsg;
use crate::choices::classroom::lesson::LessonMsg;
use crate::choices::classroom::progress::ProgressMsg;
use crate::choices::classroom::trainer::TrainerMsg;
use crate::choices::console::ConsoleMsg;
use crate::choices::difference_search::SearchMsg;
use crate::choices::drawer::DrawerMsg;
use crate::choices::exercise::ExerciseMsg;
use crate::choices::menu::MenuMsg;
use crate::choices::notice::SavingMsg;
use crate::choices::overlays::OverlayMsg;
use crate::choices::palette::PaletteMsg;
use crate::choices::panel::SidePanelMsg;
use crate::choices::release_comparison::ComparisonMsg;
use crate::choices::screen::ScreenMsg;
use crate::choices::settings::Preference;
use crate::choices::share::{AddressMsg, ShareMsg};
use crate::choices::sheet::SheetKind;
use crate::choices::tour::TourMsg;
use crate::choices::viewing::ViewMsg;
use crate::runs::bookmarks::BookmarkMsg;
use crate::runs::landmark::{ClusterEvent, OutageId};
use crate::runs::playback::{StepUnit, TimeDirection};
pub use effects::{Effect, HtmlContent, Update};

#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// An animation frame begins, this many milliseconds after the last.
    Frame(f64),
    TogglePlay,
    /// Play (`true`) or pause. Unlike `TogglePlay`, a late click on Pause cannot restart a clock
    /// that has just stopped by itself.
    SetPlaying(bool),
    /// Use the speed at this index of `runs::clock::SPEEDS`.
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
    /// Open the page "Check your cluster".
    CheckOwnCluster,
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
    Console(ConsoleMsg),
    Drawer(DrawerMsg),
    Overlays(OverlayMsg),
    /// Perform an input that has been saved in browser storage.
    PerformSaved(RunInput),
    /// Select an entity, or deselect.
    Select(Option<EntityRef>),
    /// The mouse is over this entity, or over none.
    Hover(Option<EntityRef>),
    /// Give the keyboard's focus to the picture.
    FocusPicture,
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

impl Msg {
    /// Whether a worker, a timer or the browser sends this by itself, whatever the visitor is doing
    /// at that moment. Such a message must not end a drag on the timeline.
    pub(crate) fn is_background(&self) -> bool {
        matches!(
            self,
            Msg::Frame(_)
                | Msg::Comparison(ComparisonMsg::Reports(_))
                | Msg::Search(SearchMsg::Reports(_) | SearchMsg::PauseEnded(_))
                | Msg::Console(ConsoleMsg::Filtered { .. })
                | Msg::Screen(ScreenMsg::Resized(_) | ScreenMsg::InSight(_))
                | Msg::Saving(SavingMsg::Stored(_))
                | Msg::Share(ShareMsg::Copied(_))
                | Msg::Library(LibraryMsg::Arrived | LibraryMsg::Failed)
                | Msg::Classroom(
                    ClassroomMsg::Refresh
                        | ClassroomMsg::Debrief(DebriefMsg::Review)
                        | ClassroomMsg::Drill(DrillMsg::DealSlice)
                        | ClassroomMsg::HandInAll(HandInAllMsg::JudgeSlice)
                        | ClassroomMsg::Trainer(TrainerMsg::JudgeSlice)
                )
        )
    }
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
    DebriefMsg => ClassroomMsg::Debrief,
    DrillMsg => ClassroomMsg::Drill,
    EditorMsg => ClassroomMsg::Editor,
    Edit => EditorMsg::Edit,
    OutputMsg => EditorMsg::Output,
    HandInAllMsg => ClassroomMsg::HandInAll,
    LessonMsg => ClassroomMsg::Lesson,
    ProgressMsg => ClassroomMsg::Progress,
    TrainerMsg => ClassroomMsg::Trainer,
    OverlayMsg => Msg::Overlays,
}

/// A destination on the timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SeekTarget {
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
    Outage(OutageId),
    /// The outage before the visited one, or else the last that has begun by the shown moment.
    PreviousOutage,
}

#[derive(Clone, Debug, PartialEq)]
pub enum GuideMsg {
    /// Let the cluster run by itself.
    Start,
    /// The button with this `data-touch` was clicked. Its menu opens at the point, or else at it.
    ClickButton(String, Option<(i32, i32)>),
    /// The filled button was clicked while it had this label.
    ClickFilledButton(String),
    /// Skip the time until what the cluster is waiting for.
    Skip,
    /// Let the events set the speed.
    FollowEvents,
    /// Enlarge the Region that the line on trouble elsewhere names.
    ShowRegion(RegionId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BranchMsg {
    Switch(u32),
    Delete(u32),
    Undo,
    Redo,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterMsg {
    /// Add a copy of the cluster at this index.
    Copy(usize),
    /// Remove the cluster at this index. The run that has it is saved, for Undo.
    Remove(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LibraryMsg {
    Fetch,
    Arrived,
    Failed,
}
