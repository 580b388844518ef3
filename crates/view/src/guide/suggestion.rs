//! The one action that free play suggests next: the repair that the cluster needs most, or else a
//! way to break it.

use commands::Request;
use sim::Command;
use sim::command::MachineCommand;
use sim::store::Engine;
use text::text;

use super::allowed::{Allowed, Kind};
use super::choice::{self, Choice, stores, stores_name, usable};
use super::verdict::Verdict;
use crate::state::cluster_view::{AskState, Lane, PlanProgress, Space, Standing};
use crate::state::marks::StoreMark;
use crate::{ClusterView, Lang};

/// What to do next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Suggestion {
    /// This action.
    Do(Choice),
    /// Nothing yet: the last action is still taking effect.
    Watch,
    /// Nothing is left to show.
    StartOver,
}

type Rule = fn(&ClusterView, Lang) -> Option<Choice>;

impl Suggestion {
    /// The suggestion for clusters that get the same commands. While they are `busy` with
    /// elections or new replicas, only urgent actions are suggested. A command that was just
    /// `refused` is not suggested again.
    pub fn of(
        views: &[&ClusterView],
        allowed: Allowed,
        busy: bool,
        refused: &[&Request],
        lang: Lang,
    ) -> Suggestion {
        let is_possible = |choice: &Choice| {
            allowed.has(choice.kind) && !choice.requests.iter().any(|it| refused.contains(&it))
        };
        let first = |rules: &[Rule]| {
            let apply = |rule: &Rule| views.iter().find_map(|view| rule(view, lang));
            rules.iter().filter_map(apply).find(is_possible)
        };
        if views.iter().all(|view| Verdict::of(view).is_hopeless()) {
            return Suggestion::StartOver;
        }
        if let Some(choice) =
            first(&[start_pd, resume, free_disk, choice::reconnect, register, start_reporter])
        {
            return Suggestion::Do(choice);
        }
        if views.iter().any(|view| view.is_recovering() || !view.pd.is_serving) {
            return if busy { Suggestion::Watch } else { Suggestion::StartOver };
        }
        if let Some(choice) = first(&[recover, fail_zone, stop_store, start_stores, set_tiflash]) {
            return Suggestion::Do(choice);
        }
        if let Some(choice) = choice::remove_dead_learners(views, None, lang).filter(is_possible) {
            let is_removing = views.iter().any(|view| !view.pd.operators.is_empty());
            // After a recovery, PD refuses an operator until the Region's leader has reported.
            let mut rows = views.iter().flat_map(|view| view.matrix.rows.iter());
            let is_unreported = rows.any(|row| row.dead > 0 && row.pd_leader.is_none());
            let must_wait = busy && (is_removing || is_unreported);
            return if must_wait { Suggestion::Watch } else { Suggestion::Do(choice) };
        }
        if busy {
            return Suggestion::Watch;
        }
        first(&[add_stores, end_lookups]).map_or(Suggestion::StartOver, Suggestion::Do)
    }
}

fn has_majorities(view: &ClusterView) -> bool {
    view.matrix.rows.iter().all(|row| view.matrix.can_elect(row))
}

/// Whether the cluster has yet to lose a majority or a store.
fn is_intact(view: &ClusterView) -> bool {
    !view.matrix.lanes.iter().any(Lane::is_gone) && has_majorities(view)
}

fn start_pd(view: &ClusterView, lang: Lang) -> Option<Choice> {
    view.pd.is_stopped.then(|| choice::switch_pd(view, lang))
}

fn resume(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let paused = stores(view, |lane| lane.marks.contains(&StoreMark::Paused))?;
    let label = text!(lang, "choice-resume", stores = stores_name(view, &paused, lang));
    Some(Choice::single(label, Kind::Fail, Command::Machine(MachineCommand::Resume(paused))))
}

/// Deletes the files that a visitor has filled a disk with.
fn free_disk(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let is_filled =
        |lane: &Lane| lane.space != Space::Enough && lane.has_other_files && !lane.is_stopped();
    let command = MachineCommand::FillDisk { store: stores(view, is_filled)?[0], percent: 0 };
    Some(Choice::single(text!(lang, "choice-free-disk"), Kind::Fail, Command::Machine(command)))
}

fn register(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let unknown = stores(view, |lane| !lane.is_stopped() && lane.standing == Standing::Unknown)?;
    view.pd.is_serving.then(|| choice::restart(view, &unknown, lang))
}

/// Starts a stopped store whose report unsafe recovery waits for.
fn start_reporter(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let mut reports = view.pd.recovery.stores.iter();
    let owed = reports.find(|it| {
        let can_start = |lane: &Lane| lane.can_return() && !lane.has_lost_disk;
        it.progress != PlanProgress::Reported && view.matrix.lane(it.store).is_some_and(can_start)
    })?;
    view.is_recovering().then(|| choice::start(view, vec![owed.store], lang))
}

fn recover(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let can_help = !has_majorities(view) && 0 < usable(view, Engine::TiKv);
    choice::recover(view, lang).filter(|_| can_help)
}

/// The first zone, if the cluster has two and the other one is whole.
fn fail_zone(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let [(zone, _), _] = view.matrix.zones()[..] else { return None };
    let is_rest_whole = stores(view, |lane| lane.zone != zone && lane.is_stopped()).is_none();
    choice::fail_zone(view, zone, lang).filter(|_| is_rest_whole && is_intact(view))
}

/// One TiKV store after the other, until a majority is lost.
fn stop_store(view: &ClusterView, lang: Lang) -> Option<Choice> {
    if let [_, (second, _)] = view.matrix.zones()[..]
        && stores(view, |lane| lane.zone == second && lane.is_stopped()).is_some()
    {
        // That zone has to survive the failure of the first, so its stores are started first.
        return None;
    }
    let running = stores(view, |lane| lane.engine == Engine::TiKv && !lane.is_stopped())?;
    (1 < running.len() && is_intact(view)).then(|| choice::stop(view, vec![running[0]], lang))
}

fn start_stores(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let can_start = |lane: &Lane| lane.is_stopped() && !lane.is_gone() && !lane.has_lost_disk;
    Some(choice::start(view, stores(view, can_start)?, lang))
}

fn set_tiflash(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let left = stores(view, |lane| lane.engine == Engine::TiFlash && !lane.is_gone())?.len();
    let mut counts = view.tables.iter().map(|table| table.held.unwrap_or(table.replica_count));
    choice::reset_tiflash(view, lang).filter(|_| counts.any(|count| (left as u64) < count))
}

fn add_stores(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let wanted = [
        (Engine::TiKv, view.matrix.max_replicas),
        (Engine::TiFlash, u64::from(0 < view.headline.tables)),
    ];
    wanted.into_iter().find_map(|(engine, wanted)| {
        let count = wanted.saturating_sub(usable(view, engine)).min(MOST_NEW_STORES);
        (0 < count).then(|| choice::add_stores(view, engine, count, lang))
    })
}

/// The most stores that one suggestion adds, whatever `max-replicas` is.
const MOST_NEW_STORES: u64 = 4;

fn end_lookups(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let arcs = &view.matrix.arcs;
    let asks = |store| arcs.iter().any(|arc| arc.from == store && arc.state == AskState::Asking);
    let askers = stores(view, |lane| asks(lane.store))?;
    (0 < view.headline.orphaned_resolve_loops).then(|| choice::restart(view, &askers, lang))
}
