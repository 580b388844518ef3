//! The action bar under the picture: its buttons, and what each does.

use sim::RegionId;
use sim::store::Engine;

use super::allowed::{ActionKind, AllowedActions};
use super::quick_action::{self, QuickAction, matching_stores, tiflash_store_count};
use super::suggestion::Suggestion;
use crate::judgement::Repair;
use crate::state::cluster_view::StoreView;
use crate::{ClusterView, Lang};

/// The most zones, and the most TiFlash replicas, that a menu of the bar lists.
const MAX_LISTED: usize = 3;

/// The contents of the action bar.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ActionBar {
    pub suggestion: Option<Suggestion>,
    pub buttons: Vec<BarButton>,
}

/// A button that is always in the bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarButton {
    /// The menu of failures.
    Fail,
    /// Runs unsafe recovery.
    Recovery,
    /// The menu of TiFlash replica counts.
    Tiflash,
    /// The menu that writes a row or adds a store. The page appends its rarely used controls.
    More,
}

impl ActionBar {
    /// The bar for the clusters on screen, with the allowed buttons and no suggestion.
    pub fn new(views: &[&ClusterView], allowed: AllowedActions) -> ActionBar {
        let mut stores = views.iter().flat_map(|view| view.matrix.stores.iter());
        let has_tiflash = stores.any(|store| store.engine == Engine::TiFlash);
        let is_offered = |button: &BarButton| match button {
            BarButton::Fail => allowed.contains(ActionKind::Fail),
            BarButton::Recovery => allowed.contains(ActionKind::Recovery),
            BarButton::Tiflash => allowed.contains(ActionKind::Tiflash) && has_tiflash,
            BarButton::More => {
                allowed.contains(ActionKind::Write) || allowed.contains(ActionKind::Scale)
            }
        };
        let all = [BarButton::Fail, BarButton::Recovery, BarButton::Tiflash, BarButton::More];
        ActionBar { suggestion: None, buttons: all.into_iter().filter(is_offered).collect() }
    }
}

impl BarButton {
    /// The button's ID in the page.
    pub fn name(self) -> &'static str {
        match self {
            BarButton::Fail => "action:fail",
            BarButton::Recovery => "action:recovery",
            BarButton::Tiflash => "action:tiflash",
            BarButton::More => "action:more",
        }
    }

    pub fn label(self, lang: Lang) -> &'static str {
        lang.text(match self {
            BarButton::Fail => "bar-fail",
            BarButton::Recovery => "bar-recovery",
            BarButton::Tiflash => "bar-tiflash",
            BarButton::More => "guide-more",
        })
    }

    /// Whether the button opens a menu. Otherwise it runs its only action directly.
    pub fn has_menu(self) -> bool {
        self != BarButton::Recovery
    }

    /// The warning to show before unsafe recovery, if no Region of these clusters needs it.
    /// Otherwise users would learn to run it for any stopped store.
    pub fn needless_warning(self, views: &[&ClusterView], lang: Lang) -> Option<&'static str> {
        let is_needless = self == BarButton::Recovery
            && !views.iter().any(|view| quick_action::may_need_recovery(view));
        is_needless.then(|| lang.text("bar-recovery-needless"))
    }

    /// The actions that the button offers in the cluster's current state. `open_region` is the
    /// Region that the picture shows enlarged, if any.
    ///
    /// # Errors
    /// A sentence that tells the user why no action is available.
    pub fn actions(
        self,
        view: &ClusterView,
        open_region: Option<RegionId>,
        allowed: AllowedActions,
        lang: Lang,
    ) -> Result<Vec<QuickAction>, &'static str> {
        let mut actions = match self {
            BarButton::Fail => failure_menu(view, lang),
            BarButton::Recovery => {
                vec![
                    QuickAction::from_repair(&Repair::Recover, view, lang)
                        .ok_or(lang.text("bar-no-failure"))?,
                ]
            }
            BarButton::Tiflash => tiflash_menu(view, lang),
            BarButton::More => more_menu(view, open_region, lang),
        };
        actions.retain(|action| allowed.contains(action.kind) && !action.requests.is_empty());
        if actions.is_empty() { Err(lang.text("bar-nothing")) } else { Ok(actions) }
    }
}

/// The actions that fail a zone, a store or PD, followed by those that undo a failure.
fn failure_menu(view: &ClusterView, lang: Lang) -> Vec<QuickAction> {
    let zones = view.matrix.zones().into_iter();
    let zone_failures = zones.filter_map(|(zone, _)| quick_action::fail_zone(view, zone, lang));
    let mut actions: Vec<_> = zone_failures.take(MAX_LISTED).collect();

    // A user who may fail stores may also stop and start them here, even if switches are forbidden.
    let as_failure = |action| QuickAction { kind: ActionKind::Fail, ..action };
    let running_tikv =
        matching_stores(view, |store| store.engine == Engine::TiKv && !store.is_stopped());
    if let Some(ids) = running_tikv {
        actions.push(as_failure(quick_action::stop_stores(view, vec![ids[0]], lang)));
    }
    actions.extend(quick_action::toggle_pd(view, lang));
    // Rebuilding PD loses its store records.
    actions.extend(quick_action::lose_store_records(view, lang));

    if let Some(ids) = matching_stores(view, StoreView::can_start_with_data) {
        actions.push(as_failure(quick_action::start_stores(view, ids, lang)));
    }
    actions.extend(QuickAction::from_repair(&Repair::Reconnect, view, lang));
    actions
}

/// The action that resets the TiFlash replicas, and one for each replica count that fits.
fn tiflash_menu(view: &ClusterView, lang: Lang) -> Vec<QuickAction> {
    let max_count = tiflash_store_count(view).min(MAX_LISTED as u64);
    let tables = quick_action::tiflash_tables(view);
    let set_counts =
        (0..=max_count).map(|count| quick_action::set_tiflash(view, &tables, count, lang));
    quick_action::reset_tiflash(view, lang).into_iter().chain(set_counts).collect()
}

/// The actions that write a row or add a store. The row goes to `open_region`, or else to the first
/// Region that holds a table's rows.
fn more_menu(view: &ClusterView, open_region: Option<RegionId>, lang: Lang) -> Vec<QuickAction> {
    let open_row = open_region.and_then(|region| view.matrix.row(region));
    let mut rows = view.matrix.rows.iter();
    let target = open_row.or_else(|| rows.find(|row| row.table.is_some() && !row.is_index));

    let mut actions = Vec::new();
    if let Some(row) = target {
        actions.push(quick_action::write_row(view, row.region, lang));
    }
    actions.extend(quick_action::add_store_of_each_engine(view, lang));
    actions
}
