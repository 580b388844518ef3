//! Which tab of the lab's side panel is open. The visitor chooses it, and a selection or a
//! question opens another one for as long as it lasts.

use view::EntityRef;
use view::inspect::Tab;

use super::screen::LayoutMode;
use crate::model::Model;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum PanelTab {
    /// The scenario's text, its cures and its exercise.
    #[default]
    Steps,
    Why,
    Inspector(Tab),
}

#[derive(Default)]
pub(crate) struct PanelTabs {
    /// The tab that the visitor has last chosen, other than *Why?*.
    chosen: PanelTab,
    /// The inspector of the selected entity, which covers the chosen tab.
    of_selection: Option<Tab>,
    /// *Why?* covers both.
    pub(crate) is_why_open: bool,
}

impl PanelTabs {
    pub(crate) fn choose(&mut self, tab: PanelTab) {
        if tab == PanelTab::Why {
            self.is_why_open = true;
        } else {
            *self = PanelTabs { chosen: tab, ..PanelTabs::default() };
        }
    }

    pub(crate) fn follow_selection(&mut self, selected: Option<EntityRef>) {
        self.of_selection = selected.map(Tab::for_entity);
    }

    fn topmost(&self) -> PanelTab {
        if self.is_why_open {
            return PanelTab::Why;
        }
        self.of_selection.map_or(self.chosen, PanelTab::Inspector)
    }
}

impl Model {
    /// Whether the scenario has anything to play: steps, cures or an exercise. The tour has its
    /// own button.
    pub(crate) fn has_steps_tab(&self) -> bool {
        let scenario = self.run().scenario();
        let has_cures = scenario.steps.iter().any(|step| step.optional);
        !scenario.is_tour() && (self.has_steps() || has_cures || scenario.exercise.is_some())
    }

    pub(crate) fn open_tab(&self) -> PanelTab {
        let tab = self.side_panel.tabs.topmost();
        if tab == PanelTab::Steps && !self.has_steps_tab() {
            return PanelTab::Inspector(Tab::Story);
        }
        tab
    }

    /// The inspector on the screen, if it reads the simulated cluster. The list of events needs
    /// only what is recorded.
    pub(crate) fn open_inspector(&self) -> Option<Tab> {
        let PanelTab::Inspector(tab) = self.open_tab() else { return None };
        (self.mode == LayoutMode::Lab && tab != Tab::Story).then_some(tab)
    }

    pub(crate) fn shows_events(&self) -> bool {
        self.mode == LayoutMode::Lab && self.open_tab() == PanelTab::Inspector(Tab::Story)
    }
}
