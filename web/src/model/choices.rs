//! The second layer: all that the visitor has asked for, opened or typed. It may read the runs, and
//! knows nothing of how a choice is shown.
//!
//! [`Choices`] holds the parts. The console, the menus, the palette, the share dialog and the
//! classroom handle their own messages, and return a request if the rest of the page has to act.
//! Start at `state`, and then read `activity`, which says what the visitor may do.

pub(crate) mod action;
pub(crate) mod activity;
pub(crate) mod build_forms;
pub(crate) mod classroom;
pub(crate) mod console;
pub(crate) mod difference_search;
pub(crate) mod drawer;
pub(crate) mod exercise;
pub(crate) mod file;
pub(crate) mod filter;
pub(crate) mod menu;
pub(crate) mod notice;
pub(crate) mod overlays;
pub(crate) mod palette;
pub(crate) mod palette_match;
pub(crate) mod panel;
pub(crate) mod release_comparison;
pub(crate) mod screen;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod sheet;
pub(crate) mod state;
pub(crate) mod story_frame;
pub(crate) mod tab_view;
pub(crate) mod tour;
pub(crate) mod viewing;

use std::rc::Rc;

use scenario::Text;
use view::guide::AllowedActions;
use view::{EntityRef, Lang};

use action::ActionInProgress;
use build_forms::BuildForms;
use classroom::Classroom;
use console::Console;
use difference_search::DifferenceSearch;
use drawer::Drawer;
use exercise::ExerciseState;
use filter::FilterAndZoom;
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
pub(crate) struct Choices {
    pub(crate) lang: Lang,
    pub(crate) settings: Settings,
    pub(crate) mode: LayoutMode,
    pub(crate) screen: Screen,
    /// The actions that the author of an embedded cluster or of a lesson offers.
    pub(crate) allowed_actions: AllowedActions,
    /// The ID and title of each incident that can be opened.
    pub(crate) incidents: Rc<[(&'static str, Text)]>,

    selected: Option<EntityRef>,
    pub(crate) hovered: Option<EntityRef>,
    pub(crate) viewing: ViewChoices,
    pub(crate) filter: FilterAndZoom,
    pub(crate) panel: PanelChoices,
    pub(crate) drawer: Drawer,
    pub(crate) console: Console,
    pub(crate) action: ActionInProgress,

    pub(crate) overlays: Overlays,
    pub(crate) sheet: Option<SheetKind>,
    pub(crate) build_forms: BuildForms,
    pub(crate) share: ShareDialog,
    pub(crate) comparison: ReleaseComparison,
    /// The search for a difference, while its dialog is open.
    pub(crate) search: Option<DifferenceSearch>,
    /// The number of searches that were started.
    pub(crate) search_count: u32,

    pub(crate) tour: Tour,
    pub(crate) exercise: ExerciseState,
    pub(crate) classroom: Classroom,

    pub(crate) notice: Option<Notice>,
    pub(crate) saving: SavingStatus,
    /// Says what Undo has taken back, until the next action.
    pub(crate) undo_note: Option<String>,
    /// The number of the run that the last action has left by starting a branch.
    pub(crate) earlier_run: Option<u32>,

    /// The number of the visitor's messages that have changed something. The panel follows each one
    /// at once.
    pub(crate) interaction_count: u32,
    /// How often the visitor has opened another scenario, or another step of a story, or a story's
    /// frame has caught up with its opening. Nothing of the earlier picture has to stay then.
    pub(crate) opening_count: u32,
}

impl Choices {
    pub(crate) fn selected(&self) -> Option<EntityRef> {
        self.selected
    }

    /// Selects an entity, or deselects. The side panel follows with the entity's inspector.
    pub(crate) fn select(&mut self, entity: Option<EntityRef>) {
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
        self.filter = FilterAndZoom::default();
        self.viewing = ViewChoices::default();
        self.exercise = ExerciseState::default();
        self.opening_count += 1;
    }
}
