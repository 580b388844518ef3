//! The one action that free play suggests next: a cure of the diagnosis, or a way to break the
//! cluster.

use commands::Request;
use diagnosis::simulated::PlayableCure;
use sim::health::Code;
use sim::store::Engine;

use super::allowed::Allowed;
use super::choice::{self, Choice, stores, usable};
use super::cures::Cures;
use super::verdict::Verdict;
use crate::state::cluster_view::Lane;
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Suggestion {
    Do(Choice),
    /// Nothing yet: the last action is still taking effect.
    Watch,
    /// Nothing is left to show.
    StartOver,
}

type Rule = fn(&ClusterView, Lang) -> Option<Choice>;

impl Suggestion {
    /// The suggestion for clusters that get the same commands, each with its `cures`. While they
    /// are `busy` with elections or new replicas, only urgent actions are suggested. A command that
    /// was just `refused` is not suggested again.
    pub fn of(
        views: &[&ClusterView],
        cures: &[Cures],
        allowed: Allowed,
        busy: bool,
        refused: &[&Request],
        lang: Lang,
    ) -> Suggestion {
        let is_possible = |choice: &Choice| {
            allowed.has(choice.kind) && !choice.requests.iter().any(|it| refused.contains(&it))
        };
        let breaking = |rules: &[Rule]| {
            let apply = |rule: &Rule| views.iter().find_map(|view| rule(view, lang));
            rules.iter().filter_map(apply).find(is_possible)
        };
        let cure = |is_meant: fn(&PlayableCure) -> bool| {
            let of_each =
                views.iter().zip(cures).map(|(view, it)| it.choices(view, is_meant, lang));
            first_cure(&Vec::from_iter(of_each), is_possible)
        };
        if views.iter().all(|view| Verdict::of(view).is_hopeless()) {
            return Suggestion::StartOver;
        }
        if cures.iter().any(Cures::is_under_way) {
            return Suggestion::Watch;
        }

        // Stopped stores stay stopped for now: they are the way to the bug.
        if let Some(choice) = cure(|it| it.restores() && !starts_stores(it)) {
            return Suggestion::Do(choice);
        }
        if views.iter().any(|view| view.is_recovering() || !view.pd.is_serving) {
            return if busy { Suggestion::Watch } else { Suggestion::StartOver };
        }
        let next = breaking(&[recover, fail_zone, stop_store])
            .or_else(|| cure(PlayableCure::restores))
            .or_else(|| breaking(&[set_tiflash]));
        if let Some(choice) = next {
            return Suggestion::Do(choice);
        }

        // Dead learners never go by themselves, so there is nothing to watch first.
        if let Some(choice) = cure(|it| it.code == Code::DeadLearner) {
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
        cure(|_| true).map_or(Suggestion::StartOver, Suggestion::Do)
    }
}

/// The first possible one among the cures of each cluster. Unless all of them need it, it is only
/// for its own: in another cluster, the same commands could remove working replicas.
fn first_cure(of_each: &[Vec<Choice>], is_possible: impl Fn(&Choice) -> bool) -> Option<Choice> {
    of_each.iter().enumerate().find_map(|(at, choices)| {
        let choice = choices.iter().find(|choice| is_possible(choice))?;
        let is_common = of_each.iter().all(|others| others.contains(choice));
        Some(Choice { only: if is_common { None } else { Some(at) }, ..choice.clone() })
    })
}

fn starts_stores(cure: &PlayableCure) -> bool {
    matches!(cure.code, Code::NoMajority | Code::StoreDown) && !cure.steps.is_empty()
}

fn has_majorities(view: &ClusterView) -> bool {
    view.matrix.rows.iter().all(|row| view.matrix.can_elect(row))
}

/// Whether the cluster has yet to lose a majority or a store.
fn is_intact(view: &ClusterView) -> bool {
    !view.matrix.lanes.iter().any(Lane::is_gone) && has_majorities(view)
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

/// The step with which the operator in tikv#18440 met the bug.
fn set_tiflash(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let left = stores(view, |lane| lane.engine == Engine::TiFlash && !lane.is_gone())?.len();
    let mut counts = view.tables.iter().map(|table| table.held.unwrap_or(table.replica_count));
    choice::reset_tiflash(view, lang).filter(|_| counts.any(|count| (left as u64) < count))
}
