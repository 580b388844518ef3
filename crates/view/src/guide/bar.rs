//! The action bar under the picture: its buttons, and what each does.

use sim::RegionId;
use sim::store::Engine;

use super::allowed::{Allowed, Kind};
use super::choice::{self, Choice, stores, usable};
use super::suggestion::Suggestion;
use crate::{ClusterView, Lang};

/// The most zones, and the most TiFlash replicas, that a menu of the bar lists.
const MOST_LISTED: usize = 3;

/// The action bar.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bar {
    /// The first button.
    pub suggestion: Option<Suggestion>,
    /// The other buttons.
    pub buttons: Vec<Button>,
}

/// A button that is always in the bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Button {
    /// What it is about.
    pub kind: Kind,
    /// What it is called.
    pub label: &'static str,
    /// Whether it opens a menu. Otherwise it has one choice.
    pub has_menu: bool,
}

impl Bar {
    /// The bar of clusters at rest, with a suggestion if it `suggests`.
    pub fn of(views: &[&ClusterView], allowed: Allowed, suggests: bool, lang: Lang) -> Bar {
        let mut lanes = views.iter().flat_map(|view| view.matrix.lanes.iter());
        let has_tiflash = lanes.any(|lane| lane.engine == Engine::TiFlash);
        let buttons = [
            (Kind::Fail, "bar-fail", true),
            (Kind::Recovery, "bar-recovery", false),
            (Kind::Tiflash, "bar-tiflash", true),
            (Kind::Scale, "bar-scale", false),
            (Kind::Write, "choice-write", false),
        ];
        let buttons = buttons
            .into_iter()
            .filter(|(kind, ..)| allowed.has(*kind) && (has_tiflash || *kind != Kind::Tiflash))
            .map(|(kind, key, has_menu)| Button { kind, label: lang.text(key), has_menu });
        let suggestion = suggests.then(|| Suggestion::of(views, allowed, false, lang));
        Bar { suggestion, buttons: buttons.collect() }
    }
}

impl Button {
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
        let mut choices = match self.kind {
            Kind::Fail => failures(view, lang),
            Kind::Recovery => vec![choice::recover(view, lang).ok_or(lang.text("bar-no-failure"))?],
            Kind::Tiflash => {
                let counts = 0..=usable(view, Engine::TiFlash).min(MOST_LISTED as u64);
                let counts = counts.map(|count| choice::set_tiflash(view, count, lang));
                choice::reset_tiflash(view, lang).into_iter().chain(counts).collect()
            }
            Kind::Scale => vec![choice::add_stores(view, Engine::TiKv, 1, lang)],
            Kind::Write => {
                let mut rows = view.matrix.rows.iter();
                let row = open.and_then(|region| view.matrix.row(region));
                let row = row.or_else(|| rows.find(|row| row.table.is_some() && !row.is_index));
                Vec::from_iter(row.map(|row| choice::write(row.region, lang)))
            }
            Kind::Switch | Kind::Pd | Kind::Region => Vec::new(),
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
