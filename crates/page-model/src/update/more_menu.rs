//! Builds the action bar's menu *More*, and the menu of layers to which it leads. *More* has the
//! controls that free play rarely needs, so that few are in sight.

use scenario::library::TOPOLOGY;
use view::guide::{BarButton, QuickAction, Suggestion};
use view::picture::LAYERS_HIDDEN_ON_MAP;
use view::scene::Layer;

use crate::Model;
use crate::choices::menu::{MenuAnchor, MenuItem};
use crate::choices::screen::LayoutMode;
use crate::choices::tour::{Tour, TourMsg};

impl Model {
    /// Opens *More*, with the button's own `actions` first.
    pub(super) fn open_more_menu(&mut self, actions: Vec<QuickAction>, place: MenuAnchor) {
        let state = self.state();
        let lang = self.choices.lang;
        let mut items: Vec<MenuItem> = actions.into_iter().map(MenuItem::Quick).collect();
        items.push(MenuItem::Layers(lang.text("view-layers")));

        // The lab has a button for the branches.
        if self.choices.mode == LayoutMode::Playground && self.runs.branches().next().is_some() {
            items.push(MenuItem::Branches(lang.text("history")));
        }
        if self.runs.run().scenario().setup.names_hosts && state.course_page().is_some() {
            items.push(MenuItem::PageOnCluster(lang.text("deal-page-me")));
        }
        if state.own_cluster_page().is_some() {
            items.push(MenuItem::CheckOwnCluster(lang.text("choice-own-cluster")));
        }
        if state.shows_ending() {
            let open = TourMsg::Open(Tour::experiment());
            items.push(MenuItem::Tour(open, lang.text("tour-without-link")));
        }
        if self.offers_return_to_tour() {
            items.push(MenuItem::Tour(TourMsg::Return, lang.text("tour-return")));
        }
        if self.offers_start_over() {
            items.push(MenuItem::StartOver(lang.text("start-again")));
        }

        // An item may lead to a run that is on the tour. The button has to stay there, because the
        // keyboard's focus returns to it.
        self.choices.tour.is_unfolded = true;
        let title = BarButton::More.label(lang).to_owned();
        self.choices.overlays.show_menu(None, title, items, place, lang);
    }

    /// Whether the visitor has left the tour. One who has brought their own cluster was not on it.
    fn offers_return_to_tour(&self) -> bool {
        let state = self.state();
        let has_tour = self.runs.is_tour_scenario() || state.saved_tour_run().is_some();
        has_tour && !state.is_on_tour() && self.runs.run().scenario().id != TOPOLOGY
    }

    /// "Start over" is offered in the lab, and in the playground after the first action, unless the
    /// filled button offers it.
    fn offers_start_over(&self) -> bool {
        let can_restart = self.choices.mode == LayoutMode::Lab
            || (self.choices.mode == LayoutMode::Playground && self.state().can_undo());
        let is_suggested = matches!(
            self.shown.action_bar().suggestion,
            Some(Suggestion::StartOver | Suggestion::NoRepair)
        );
        can_restart && !is_suggested
    }

    /// Opens the menu with a checkbox for each layer of the picture. When two clusters are
    /// compared, a further one shows both at once.
    pub(super) fn open_layer_menu(&mut self, place: MenuAnchor) {
        let lang = self.choices.lang;
        let has_layers = self.shown.focus().scene.zoom.has_layers();
        let is_map = self.shown.focus().is_map(&self.runs.frame);

        let mut items = Vec::new();
        for layer in Layer::ALL {
            let label = lang.text(match layer {
                Layer::Messages => "layer-messages",
                Layer::Logs => "layer-logs",
                Layer::Raft => "layer-raft",
                Layer::Caches => "layer-caches",
                Layer::Disks => "layer-disks",
                Layer::Counts => "layer-counts",
                Layer::Components => "layer-components",
                // Only a step shows the monitoring in the picture. The visitor has the drawer.
                Layer::Monitoring => continue,
            });
            let is_drawn = has_layers && !(is_map && LAYERS_HIDDEN_ON_MAP.contains(&layer));
            let disabled_reason = (!is_drawn).then(|| lang.text("disabled-no-layers"));
            items.push(MenuItem::Layer { layer, label, disabled_reason });
        }
        if self.runs.frame.clusters.len() == 2 {
            items.push(MenuItem::BothClusters(lang.text("layer-both")));
        }
        self.choices.overlays.show_menu(None, lang.text("view-layers").into(), items, place, lang);
    }
}
