//! The action bar under the picture: its buttons, and what each does.

use sim::RegionId;
use sim::store::Engine;

use super::allowed::{Allowed, Kind};
use super::choice::{self, Choice, stores, usable};
use super::suggestion::Suggestion;
use crate::{ClusterView, Lang};

/// The most zones, and the most TiFlash replicas, that a menu of the bar lists.
const MOST_LISTED: usize = 3;

/// The contents of the action bar.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bar {
    pub suggestion: Option<Suggestion>,
    pub buttons: Vec<Button>,
}

/// A button that is always in the bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Button {
    /// The menu of failures.
    Fail,
    /// Runs unsafe recovery.
    Recovery,
    /// The menu of TiFlash replica counts.
    Tiflash,
    /// The menu that writes a row or adds a store.
    More,
}

impl Bar {
    /// The bar for the clusters on screen, with the allowed buttons and no suggestion.
    pub fn of(views: &[&ClusterView], allowed: Allowed) -> Bar {
        let mut stores = views.iter().flat_map(|view| view.matrix.lanes.iter());
        let has_tiflash = stores.any(|store| store.engine == Engine::TiFlash);
        let is_offered = |button: &Button| match button {
            Button::Fail => allowed.has(Kind::Fail),
            Button::Recovery => allowed.has(Kind::Recovery),
            Button::Tiflash => allowed.has(Kind::Tiflash) && has_tiflash,
            Button::More => allowed.has(Kind::Write) || allowed.has(Kind::Scale),
        };
        let all = [Button::Fail, Button::Recovery, Button::Tiflash, Button::More];
        Bar { suggestion: None, buttons: all.into_iter().filter(is_offered).collect() }
    }
}

impl Button {
    /// The button's ID in the page.
    pub fn name(self) -> &'static str {
        match self {
            Button::Fail => "action:fail",
            Button::Recovery => "action:recovery",
            Button::Tiflash => "action:tiflash",
            Button::More => "action:more",
        }
    }

    pub fn label(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Button::Fail => "bar-fail",
            Button::Recovery => "bar-recovery",
            Button::Tiflash => "bar-tiflash",
            Button::More => "guide-more",
        })
    }

    /// Whether the button opens a menu. Otherwise it runs its only action directly.
    pub fn has_menu(self) -> bool {
        self != Button::Recovery
    }

    /// The actions that the button offers in the cluster's current state. `open_region` is the
    /// Region that the picture shows enlarged, if any.
    ///
    /// # Errors
    /// A sentence that tells the user why no action is available.
    pub fn choices(
        self,
        view: &ClusterView,
        open_region: Option<RegionId>,
        allowed: Allowed,
        lang: Lang,
    ) -> Result<Vec<Choice>, &'static str> {
        let mut actions = match self {
            Button::Fail => failure_menu(view, lang),
            Button::Recovery => {
                vec![choice::recover(view, lang).ok_or(lang.text("bar-no-failure"))?]
            }
            Button::Tiflash => tiflash_menu(view, lang),
            Button::More => more_menu(view, open_region, lang),
        };
        actions.retain(|action| allowed.has(action.kind) && !action.requests.is_empty());
        if actions.is_empty() { Err(lang.text("bar-nothing")) } else { Ok(actions) }
    }
}

/// The actions that fail a zone, a store or PD, followed by those that undo a failure.
fn failure_menu(view: &ClusterView, lang: Lang) -> Vec<Choice> {
    let zones = view.matrix.zones().into_iter();
    let zone_failures = zones.filter_map(|(zone, _)| choice::fail_zone(view, zone, lang));
    let mut actions: Vec<_> = zone_failures.take(MOST_LISTED).collect();

    // A user who may fail stores may also stop and start them here, even if switches are forbidden.
    let as_failure = |action| Choice { kind: Kind::Fail, ..action };
    let running_tikv = stores(view, |store| store.engine == Engine::TiKv && !store.is_stopped());
    if let Some(ids) = running_tikv {
        actions.push(as_failure(choice::stop(view, vec![ids[0]], lang)));
    }
    actions.push(choice::switch_pd(view, lang));
    actions.extend(choice::lose_records(view, lang));

    if let Some(ids) = stores(view, |store| store.is_stopped() && !store.is_gone()) {
        actions.push(as_failure(choice::start(view, ids, lang)));
    }
    actions.extend(choice::reconnect(view, lang));
    actions
}

/// The action that resets the TiFlash replicas, and one for each replica count that fits.
fn tiflash_menu(view: &ClusterView, lang: Lang) -> Vec<Choice> {
    let max_count = usable(view, Engine::TiFlash).min(MOST_LISTED as u64);
    let set_counts = (0..=max_count).map(|count| choice::set_tiflash(view, count, lang));
    choice::reset_tiflash(view, lang).into_iter().chain(set_counts).collect()
}

/// The actions that write a row or add a store. The row goes to `open_region`, or else to the first
/// Region that holds a table's rows.
fn more_menu(view: &ClusterView, open_region: Option<RegionId>, lang: Lang) -> Vec<Choice> {
    let open_row = open_region.and_then(|region| view.matrix.row(region));
    let mut rows = view.matrix.rows.iter();
    let target = open_row.or_else(|| rows.find(|row| row.table.is_some() && !row.is_index));

    let mut actions = Vec::new();
    if let Some(row) = target {
        actions.extend(choice::write(view, row.region, lang));
    }
    actions.push(choice::add_stores(view, Engine::TiKv, 1, lang));
    actions.push(choice::add_stores(view, Engine::TiFlash, 1, lang));
    actions
}
