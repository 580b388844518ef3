//! The visitor's choices in the lab's side panel: the open tab, the pin and the tools. The visitor
//! chooses a tab, and a selection or a question covers it with another for as long as it lasts.
//!
//! A new inspector is a variant of `view::inspect::Tab`, and needs no change here. Any other tab is
//! a variant of [`PanelTab`], with a [`SidePanelMsg`] that `update/panels.rs` handles.
//! `shown::panel` derives its content, and `components/panel.rs` draws it. There it needs one
//! of the `TAB_BUTTONS`, because More lists only inspectors. Its title goes in `cluster.ftl`.

use sim::RegionId;
use sim::sorted::SortedSet;
use view::EntityRef;
use view::inspect::Tab;

use super::screen::LayoutMode;
use super::state::State;
use crate::messages::Effect;
use crate::runs::advice::WhyQuestion;

/// The ID of the narrator's *Why?* button.
pub const NARRATOR_WHY_ID: &str = "why-sentence";

#[derive(Clone, Debug, PartialEq)]
pub enum SidePanelMsg {
    Open(Tab),
    OpenSteps,
    /// Open the tab of *Why?*, and leave the keyboard's focus on its button.
    OpenWhy,
    ToggleTool(Tool),
    /// Keep the inspector open whatever is selected, or stop doing so.
    TogglePin,
    /// Ask *Why?*. The string is the ID of the element to which the focus returns afterwards.
    AskWhy(WhyQuestion, String),
    /// Ask *Why?* about the narrator's headline.
    AskNarrator,
    CloseWhy,
}

/// An entry of the lab's menu of tools. A tool takes room only while it is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tool {
    Behaviors,
    /// The speed, branches and bookmarks.
    Time,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PanelTab {
    /// The scenario's text, its cures and its exercise.
    #[default]
    Steps,
    Why,
    Inspector(Tab),
}

#[derive(Default)]
pub struct PanelChoices {
    /// The tab that the visitor has last chosen, other than *Why?*.
    chosen: PanelTab,
    /// The inspector of the selected entity, which covers the chosen tab.
    of_selection: Option<Tab>,
    /// While *Why?* is open, the ID of the element to which the keyboard's focus returns from it.
    /// *Why?* covers both other tabs.
    why_opener: Option<String>,
    /// Whether the open inspector stays, whatever is selected.
    pub pinned: bool,
    /// The Region that was inspected when the inspector was pinned.
    pub(crate) pinned_region: Option<RegionId>,
    pub open_tools: SortedSet<Tool>,
}

impl PanelChoices {
    pub fn shows(&self, tool: Tool) -> bool {
        self.open_tools.contains(&tool)
    }

    /// Whether *Why?* is open, as the lab's tab or as a card.
    pub(crate) fn shows_why(&self) -> bool {
        self.why_opener.is_some()
    }

    /// Opens a tab other than *Why?*, and closes those that would cover it.
    pub fn choose(&mut self, tab: PanelTab) {
        self.chosen = tab;
        self.of_selection = None;
        self.why_opener = None;
    }

    pub(crate) fn chosen_inspector(&self) -> Option<Tab> {
        let PanelTab::Inspector(tab) = self.chosen else { return None };
        Some(tab)
    }

    pub(crate) fn open_why(&mut self, opener: String) {
        self.why_opener = Some(opener);
    }

    /// Closes *Why?*. Returns the effect that restores the keyboard's focus.
    pub(crate) fn close_why(&mut self) -> Option<Effect> {
        self.why_opener.take().map(Effect::Focus)
    }

    /// Opens the inspector of the selected entity, and after a deselection returns to the tab that
    /// was open before. A pinned inspector stays open.
    pub(crate) fn follow_selection(&mut self, selected: Option<EntityRef>) {
        if !self.pinned {
            self.of_selection = selected.map(Tab::for_entity);
        }
    }

    fn topmost(&self) -> PanelTab {
        if self.shows_why() {
            return PanelTab::Why;
        }
        self.of_selection.map_or(self.chosen, PanelTab::Inspector)
    }
}

impl State<'_> {
    /// Whether the scenario has anything to play: steps, cures or an exercise. The tour has its
    /// own button.
    pub fn has_steps_tab(self) -> bool {
        let scenario = self.runs.run().scenario();
        let has_cures = scenario.steps.iter().any(|step| step.optional);
        !scenario.is_tour() && (self.runs.has_steps() || has_cures || scenario.exercise.is_some())
    }

    pub fn open_tab(self) -> PanelTab {
        let tab = self.choices.panel.topmost();
        if tab == PanelTab::Steps && !self.has_steps_tab() {
            return PanelTab::Inspector(Tab::Story);
        }
        tab
    }

    /// The inspector on the screen, if it reads the simulated cluster. The list of events needs
    /// only what is recorded.
    pub(crate) fn open_inspector(self) -> Option<Tab> {
        let PanelTab::Inspector(tab) = self.open_tab() else { return None };
        (self.choices.mode == LayoutMode::Lab && tab != Tab::Story).then_some(tab)
    }

    pub(crate) fn shows_events(self) -> bool {
        self.choices.mode == LayoutMode::Lab && self.open_tab() == PanelTab::Inspector(Tab::Story)
    }
}
