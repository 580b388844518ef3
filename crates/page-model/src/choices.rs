//! The second layer: all that the visitor has asked for, opened or typed. It may read the runs, and
//! knows nothing of how a choice is shown.
//!
//! [`Choices`] holds the parts. The console, the menus, the palette, the share dialog and the
//! classroom handle their own messages, and return a request if the rest of the page has to act.
//! Start at `state`, and then read `activity`, which says what the visitor may do.

pub mod action;
pub mod activity;
pub mod classroom;
pub mod console;
pub mod difference_search;
pub mod drawer;
pub mod exercise;
pub mod file;
mod linked_rows;
pub mod linked_view;
pub mod menu;
pub mod notice;
pub mod overlays;
pub mod palette;
pub mod palette_match;
pub mod panel;
pub mod release_comparison;
pub mod screen;
pub mod sequence;
pub mod settings;
pub mod share;
pub mod sheet;
pub mod shortcuts;
pub mod state;
pub mod story_frame;
pub mod tab_view;
pub mod tour;
pub mod viewing;

use std::rc::Rc;

use scenario::Text;
use view::guide::AllowedActions;
use view::{EntityRef, Lang};

use action::ActionInProgress;
use classroom::Classroom;
use console::Console;
use difference_search::DifferenceSearch;
use drawer::Drawer;
use exercise::ExerciseState;
use linked_view::LinkedView;
use notice::{Notice, SavingStatus};
use overlays::Overlays;
use panel::{PanelChoices, PanelTab};
use release_comparison::ReleaseComparison;
use screen::{LayoutMode, Screen};
use settings::Settings;
use share::ShareDialog;
use sheet::SheetKind;
use tour::Tour;
use viewing::ViewChoices;

#[derive(Default)]
pub struct Choices {
    pub lang: Lang,
    pub settings: Settings,
    pub mode: LayoutMode,
    pub screen: Screen,
    /// The actions that the author of an embedded cluster or of a lesson offers.
    pub allowed_actions: AllowedActions,
    /// The ID and title of each incident that can be opened.
    pub incidents: Rc<[(&'static str, Text)]>,

    selected: Option<EntityRef>,
    pub hovered: Option<EntityRef>,
    pub viewing: ViewChoices,
    /// The view that an opened link asks for, until its run has been replayed.
    pub(crate) linked_view: Option<LinkedView>,
    pub panel: PanelChoices,
    pub drawer: Drawer,
    pub console: Console,
    pub action: ActionInProgress,

    pub overlays: Overlays,
    pub sheet: Option<SheetKind>,
    pub share: ShareDialog,
    pub comparison: ReleaseComparison,
    /// The search for a difference, while its dialog is open.
    pub search: Option<DifferenceSearch>,
    /// The number of searches that were started.
    pub(crate) search_count: u32,

    pub tour: Tour,
    pub exercise: ExerciseState,
    pub classroom: Classroom,

    pub notice: Option<Notice>,
    pub saving: SavingStatus,
    /// Says what Undo has taken back, until the next action.
    pub undo_note: Option<String>,
    /// The number of the run that the last action has left by starting a branch.
    pub earlier_run: Option<u32>,

    /// The number of the visitor's messages that have changed something. The panel follows each one
    /// at once.
    pub(crate) interaction_count: u32,
    /// How often the visitor has opened another scenario, or another step of a story, or a story's
    /// frame has caught up with its opening. Nothing of the earlier picture has to stay then.
    pub(crate) opening_count: u32,
}

impl Choices {
    pub fn selected(&self) -> Option<EntityRef> {
        self.selected
    }

    /// Selects an entity, or deselects. The side panel follows with the entity's inspector.
    pub fn select(&mut self, entity: Option<EntityRef>) {
        self.selected = entity;
        self.panel.follow_selection(entity);
    }

    /// Selects an entity that the visitor has not clicked, such as the subject of a question. The
    /// side panel keeps its tab.
    pub(crate) fn move_selection(&mut self, entity: EntityRef) {
        self.selected = Some(entity);
    }

    /// Drops the choices that mean nothing in another scenario.
    pub(crate) fn forget_scenario(&mut self) {
        self.select(None);
        self.hovered = None;
        self.panel.choose(PanelTab::Steps);
        self.panel.pinned_region = None;
        self.console.last_answer_start = None;
        self.viewing = ViewChoices::default();
        self.exercise = ExerciseState::default();
        self.opening_count += 1;
    }
}
