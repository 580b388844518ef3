//! Picks the action that free play suggests next: a cure from the diagnosis, or the next step
//! towards the bug of tikv#18440. Those steps are to stop stores until Regions lose their majority,
//! to run unsafe recovery, and to set the TiFlash replicas again.

use commands::Request;
use diagnosis::simulated::PlayableCure;
use sim::health::Code;
use sim::store::Engine;

use super::allowed::AllowedActions;
use super::cures::CureCache;
use super::quick_action::{self, QuickAction, matching_stores, usable_store_count};
use super::verdict::Verdict;
use crate::state::cluster_view::StoreView;
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Suggestion {
    Do(QuickAction),
    /// Nothing yet: the last action is still taking effect.
    Watch,
    /// Nothing is left to show, so the user may reset the cluster.
    StartOver,
}

/// Builds one step towards the bug, or returns `None` if the cluster is not ready for that step.
type StepBuilder = fn(&ClusterView, Lang) -> Option<QuickAction>;

impl Suggestion {
    /// The suggestion for clusters that receive the same commands. `cures` has an entry for each
    /// view. While the clusters are busy with elections or new replicas (`is_busy`), only urgent
    /// actions are suggested. Requests that were just `refused` are not suggested again.
    pub fn new(
        views: &[&ClusterView],
        cures: &[CureCache],
        allowed: AllowedActions,
        is_busy: bool,
        refused: &[&Request],
        lang: Lang,
    ) -> Suggestion {
        if views.iter().all(|view| Verdict::from_view(view).is_hopeless()) {
            return Suggestion::StartOver;
        }
        if cures.iter().any(CureCache::is_tiup_busy) {
            return Suggestion::Watch;
        }
        let candidates = Candidates { views, cures, allowed, refused, lang };

        // Restore service first, but not by starting stopped stores: that would undo the steps
        // that the user has taken towards the bug.
        if let Some(action) = candidates.first_cure(|cure| cure.restores() && !starts_stores(cure))
        {
            return Suggestion::Do(action);
        }
        // No step can be taken during a recovery or without PD.
        if views.iter().any(|view| view.is_recovering() || !view.pd.is_serving) {
            return if is_busy { Suggestion::Watch } else { Suggestion::StartOver };
        }

        // Follow the way to the bug, and restore service only where no such step applies.
        let next_action = candidates
            .first_step(&[recovery_step, fail_zone_step, stop_store_step])
            .or_else(|| candidates.first_cure(PlayableCure::restores))
            .or_else(|| candidates.first_step(&[reset_tiflash_step]));
        if let Some(action) = next_action {
            return Suggestion::Do(action);
        }

        // Dead learners never go away by themselves, so their cure is suggested even while busy.
        if let Some(action) = candidates.first_cure(|cure| cure.code == Code::DeadLearner) {
            let must_wait = is_busy && views.iter().any(|view| must_wait_to_remove_learners(view));
            return if must_wait { Suggestion::Watch } else { Suggestion::Do(action) };
        }

        // The remaining cures are not urgent, and wait until the clusters have settled.
        if is_busy {
            return Suggestion::Watch;
        }
        candidates.first_cure(|_| true).map_or(Suggestion::StartOver, Suggestion::Do)
    }
}

/// Finds actions that can be suggested for the clusters on screen.
struct Candidates<'a> {
    views: &'a [&'a ClusterView],
    /// One entry for each view.
    cures: &'a [CureCache],
    allowed: AllowedActions,
    /// Requests that a cluster has just refused.
    refused: &'a [&'a Request],
    lang: Lang,
}

impl Candidates<'_> {
    /// Whether the action is allowed, and contains no request that was just refused.
    fn is_possible(&self, action: &QuickAction) -> bool {
        self.allowed.contains(action.kind)
            && !action.requests.iter().any(|request| self.refused.contains(&request))
    }

    /// The first of the `steps` towards the bug that applies to some cluster and is possible.
    fn first_step(&self, steps: &[StepBuilder]) -> Option<QuickAction> {
        let build = |step: &StepBuilder| self.views.iter().find_map(|view| step(view, self.lang));
        steps.iter().filter_map(build).find(|action| self.is_possible(action))
    }

    /// The first possible cure that satisfies `predicate`, in any cluster.
    fn first_cure(&self, predicate: fn(&PlayableCure) -> bool) -> Option<QuickAction> {
        let clusters = self.views.iter().zip(self.cures);
        let actions_by_cluster: Vec<Vec<QuickAction>> =
            clusters.map(|(view, cures)| cures.actions(view, predicate, self.lang)).collect();

        for (cluster_index, actions) in actions_by_cluster.iter().enumerate() {
            let Some(action) = actions.iter().find(|action| self.is_possible(action)) else {
                continue;
            };
            // Unless all clusters need the cure, apply it only to this one. In another cluster the
            // same commands could remove working replicas.
            let is_needed_by_all = actions_by_cluster.iter().all(|others| others.contains(action));
            let only_cluster = if is_needed_by_all { None } else { Some(cluster_index) };
            return Some(QuickAction { only_cluster, ..action.clone() });
        }
        None
    }
}

/// Whether it is too early to remove dead learners: PD is still running an operator, or would
/// refuse a new one because the Region's leader has not reported since the recovery.
fn must_wait_to_remove_learners(view: &ClusterView) -> bool {
    !view.pd.operators.is_empty()
        || view.matrix.rows.iter().any(|row| row.dead_peers > 0 && row.pd_leader.is_none())
}

/// Whether a cure would bring stopped stores back.
fn starts_stores(cure: &PlayableCure) -> bool {
    matches!(cure.code, Code::NoMajority | Code::StoreDown) && !cure.steps.is_empty()
}

/// Whether every Region has a majority of its voters.
fn has_majorities(view: &ClusterView) -> bool {
    view.matrix.rows.iter().all(|row| view.matrix.can_elect(row))
}

/// Whether no store is gone for good, and no Region has lost its majority.
fn is_intact(view: &ClusterView) -> bool {
    !view.matrix.stores.iter().any(StoreView::is_gone) && has_majorities(view)
}

/// Unsafe recovery, if a Region has lost its majority and a TiKV store survives.
fn recovery_step(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    if has_majorities(view) || usable_store_count(view, Engine::TiKv) == 0 {
        return None;
    }
    quick_action::unsafe_recovery(view, lang)
}

/// Fails the first zone of an intact cluster with two zones, if all other stores are running.
fn fail_zone_step(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    let [(first_zone, _), _] = view.matrix.zones()[..] else { return None };
    let has_stopped_store_elsewhere =
        view.matrix.stores.iter().any(|store| store.zone != first_zone && store.is_stopped());
    if has_stopped_store_elsewhere || !is_intact(view) {
        return None;
    }
    quick_action::fail_zone(view, first_zone, lang)
}

/// Stops the next TiKV store, as long as no majority is lost and another TiKV store keeps running.
fn stop_store_step(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    // With two zones, the way to the bug is that the first zone fails and the second survives. So
    // suggest stopping nothing more while a store of the second zone is stopped.
    if let [_, (second_zone, _)] = view.matrix.zones()[..]
        && view.matrix.stores.iter().any(|store| store.zone == second_zone && store.is_stopped())
    {
        return None;
    }
    let running =
        matching_stores(view, |store| store.engine == Engine::TiKv && !store.is_stopped())?;
    (running.len() > 1 && is_intact(view))
        .then(|| quick_action::stop_stores(view, vec![running[0]], lang))
}

/// Resets the TiFlash replicas if a table wants more than the remaining TiFlash stores can hold.
/// With this step the operator in tikv#18440 ran into the bug.
fn reset_tiflash_step(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    let remaining =
        matching_stores(view, |store| store.engine == Engine::TiFlash && !store.is_gone())?;
    // A count that was requested but is still held back counts as the wanted one.
    let mut counts =
        view.tables.iter().map(|table| table.held_replica_count.unwrap_or(table.replica_count));
    if !counts.any(|count| count > remaining.len() as u64) {
        return None;
    }
    quick_action::reset_tiflash(view, lang)
}
