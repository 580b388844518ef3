//! The action bar under the picture: its buttons, and what each does.

use sim::RegionId;
use sim::store::Engine;

use super::allowed::{Allowed, Kind};
use super::choice::{self, Choice, stores, usable};
use super::suggestion::Suggestion;
use crate::{ClusterView, Lang};

/// The most zones, and the most TiFlash replicas, that a menu of the bar lists.
const MOST_LISTED: usize = 3;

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
    /// The bar of some clusters, without a suggestion.
    pub fn of(views: &[&ClusterView], allowed: Allowed) -> Bar {
        let mut lanes = views.iter().flat_map(|view| view.matrix.lanes.iter());
        let has_tiflash = lanes.any(|lane| lane.engine == Engine::TiFlash);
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
    /// Its ID in the page.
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

    /// Whether it opens a menu. Otherwise it has one choice.
    pub fn has_menu(self) -> bool {
        self != Button::Recovery
    }

    /// What the button offers now. A row is written to the `open` Region, if there is one.
    ///
    /// # Errors
    /// Why it offers nothing.
    pub fn choices(
        self,
        view: &ClusterView,
        open: Option<RegionId>,
        allowed: Allowed,
        lang: Lang,
    ) -> Result<Vec<Choice>, &'static str> {
        let mut choices = match self {
            Button::Fail => failures(view, lang),
            Button::Recovery => {
                vec![choice::recover(view, lang).ok_or(lang.text("bar-no-failure"))?]
            }
            Button::Tiflash => {
                let counts = 0..=usable(view, Engine::TiFlash).min(MOST_LISTED as u64);
                let counts = counts.map(|count| choice::set_tiflash(view, count, lang));
                choice::reset_tiflash(view, lang).into_iter().chain(counts).collect()
            }
            Button::More => {
                let mut rows = view.matrix.rows.iter();
                let row = open.and_then(|region| view.matrix.row(region));
                let row = row.or_else(|| rows.find(|row| row.table.is_some() && !row.is_index));
                let mut choices =
                    Vec::from_iter(row.and_then(|row| choice::write(view, row.region, lang)));
                choices.push(choice::add_stores(view, Engine::TiKv, 1, lang));
                choices.push(choice::add_stores(view, Engine::TiFlash, 1, lang));
                choices
            }
        };
        choices.retain(|choice| allowed.has(choice.kind) && !choice.requests.is_empty());
        if choices.is_empty() { Err(lang.text("bar-nothing")) } else { Ok(choices) }
    }
}

fn failures(view: &ClusterView, lang: Lang) -> Vec<Choice> {
    let zones = view.matrix.zones().into_iter();
    let zones = zones.filter_map(|(zone, _)| choice::fail_zone(view, zone, lang));
    let mut choices = Vec::from_iter(zones.take(MOST_LISTED));
    let running = stores(view, |lane| lane.engine == Engine::TiKv && !lane.is_stopped());
    let stop = running.map(|ids| choice::stop(view, vec![ids[0]], lang));
    let stopped = stores(view, |lane| lane.is_stopped() && !lane.is_gone());
    let start = stopped.map(|ids| choice::start(view, ids, lang));
    // Whoever may fail stores may also bring them back, even without the switches.
    let as_failure = |choice| Choice { kind: Kind::Fail, ..choice };
    choices.extend(stop.map(as_failure));
    choices.push(choice::switch_pd(view, lang));
    choices.extend(choice::lose_records(view, lang));
    choices.extend(start.map(as_failure));
    choices.extend(choice::reconnect(view, lang));
    choices
}
