//! Picks the action that free play suggests next. A cluster with a fault gets a [`Repair`] of its
//! explanations, or else a cure from the diagnosis. Only a healthy one gets an [`Experiment`].

use commands::Request;
use diagnosis::simulated::PlayableCure;
use sim::health::Code;
use sim::store::Engine;
use sim::{Cluster, Command};

use super::allowed::AllowedActions;
use super::cures::{CureCache, upgrades_and_recovers};
use super::experiment::Experiment;
use super::quick_action::QuickAction;
use super::repairs::action_for_repair;
use crate::judgement::{Explanation, Health, Repair, Setback, Subject, Verdict};
use crate::state::cluster_view::StoreView;
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Suggestion {
    Do(QuickAction),
    /// Nothing yet: the last action is still taking effect.
    Watch,
    /// Nothing is left to show, so the user may reset the cluster.
    StartOver,
    /// Something stays broken, and no action is left that could repair it.
    NoRepair,
}

impl Suggestion {
    /// The suggestion for clusters that receive the same commands. `clusters` and `cures` have an
    /// entry for each view, or none at an earlier moment. While the clusters are busy with
    /// elections or new replicas (`is_busy`), only urgent actions are suggested. None of the
    /// `setbacks` is repeated.
    pub fn new(
        views: &[&ClusterView],
        clusters: &[&Cluster],
        cures: &[CureCache],
        allowed: AllowedActions,
        is_busy: bool,
        setbacks: &[Setback<'_>],
        lang: Lang,
    ) -> Suggestion {
        if views.iter().all(|view| Verdict::from_view(view).is_hopeless()) {
            return Suggestion::StartOver;
        }
        if cures.iter().any(CureCache::is_tiup_busy) {
            return Suggestion::Watch;
        }
        let repairs =
            views.iter().map(|view| Explanation::all_repairs(view, Subject::Cluster)).collect();
        let candidates =
            Candidates { views, repairs, clusters, cures, allowed, is_busy, setbacks, lang };

        if let Some(action) = candidates.first_repair(Repair::comes_first) {
            return Suggestion::Do(action);
        }

        // A recovery has not had its effect until clients can find the Regions again.
        let is_unreported = |code: &Code| *code == Code::RegionUnreported;
        if is_busy && views.iter().any(|view| view.matrix.outages.values().any(is_unreported)) {
            return Suggestion::Watch;
        }
        if let Some(action) = candidates.first_cure(PlayableCure::restores) {
            return Suggestion::Do(action);
        }

        // No other step can be taken during a recovery or without PD.
        if views.iter().any(|view| view.is_recovering() || !view.pd.is_serving) {
            return if is_busy { Suggestion::Watch } else { Suggestion::NoRepair };
        }

        // Where a bug makes the recovery fail, *What helps* upgrades first, and so does this.
        let mut urgent_action = candidates
            .first_cure(upgrades_and_recovers)
            .or_else(|| candidates.first_repair(|repair| *repair == Repair::Recover));
        // The playground leads to tikv#18440. Its operator set the replicas again right after the
        // recovery had given a TiFlash store up.
        if urgent_action.is_none() && views.iter().any(|view| has_given_tiflash_up(view)) {
            urgent_action = candidates.first_repair(Repair::gives_up);
        }
        if let Some(action) = urgent_action {
            return Suggestion::Do(action);
        }

        // Dead learners never go away by themselves, so their cure is suggested even while busy.
        if let Some(action) = candidates.first_cure(|cure| cure.code == Code::DeadLearner) {
            let must_wait = is_busy && views.iter().any(|view| must_wait_to_remove_learners(view));
            return if must_wait { Suggestion::Watch } else { Suggestion::Do(action) };
        }

        // Everything else waits until the clusters have settled.
        if is_busy {
            return Suggestion::Watch;
        }
        if are_all_healthy(views) {
            return Suggestion::StartOver;
        }
        let action = candidates
            .first_repair(|repair| !repair.gives_up())
            .or_else(|| candidates.first_cure(|_| true))
            .or_else(|| candidates.first_repair(Repair::gives_up));
        action.map_or(Suggestion::NoRepair, Suggestion::Do)
    }

    /// Lets healthy clusters go through the `experiments` that are not tried yet, before they start
    /// over.
    pub fn or_experiment(
        self,
        views: &[&ClusterView],
        experiments: impl FnOnce() -> Vec<Experiment>,
    ) -> Suggestion {
        if self != Suggestion::StartOver || !are_all_healthy(views) {
            return self;
        }
        let next = experiments()
            .into_iter()
            .find(|experiment| !experiment.is_tried && experiment.action.disabled_reason.is_none());
        next.map_or(self, |experiment| Suggestion::Do(experiment.action))
    }
}

fn are_all_healthy(views: &[&ClusterView]) -> bool {
    views.iter().all(|view| view.findings.health == Health::Healthy)
}

/// Finds actions that can be suggested for the clusters on screen. The lists of views, repairs,
/// clusters and cures are in the same order.
struct Candidates<'a> {
    views: &'a [&'a ClusterView],
    repairs: Vec<Vec<Repair>>,
    clusters: &'a [&'a Cluster],
    cures: &'a [CureCache],
    allowed: AllowedActions,
    is_busy: bool,
    setbacks: &'a [Setback<'a>],
    lang: Lang,
}

impl Candidates<'_> {
    /// Whether the action is allowed, would be accepted by a cluster, and repeats no setback.
    fn is_possible(&self, action: &QuickAction, cluster_index: usize) -> bool {
        // Later commands depend on the effect of the first, so only that one can be checked.
        let is_accepted = match (self.clusters.get(cluster_index), action.requests.first()) {
            (Some(cluster), Some(Request::Command(command))) => {
                cluster.resolve(command).and_then(|command| cluster.check_command(&command)).is_ok()
            }
            _ => true,
        };
        self.allowed.contains(action.kind)
            && is_accepted
            && !self.repeats_setback(action, cluster_index)
    }

    fn repeats_setback(&self, action: &QuickAction, cluster_index: usize) -> bool {
        self.setbacks.iter().any(|setback| setback.is_repeated_by(&action.requests, cluster_index))
    }

    /// Whether a request treats a fault that the picture does not show. The diagnosis knows only
    /// what PD knows, which lags behind.
    fn is_needless(&self, request: &Request, cluster_index: usize) -> bool {
        let matrix = &self.views[cluster_index].matrix;
        match request {
            Request::Command(Command::StartStores(ids)) => {
                // A cure may first erase a Tombstone's record, so such a store is not ruled out.
                let mut stores = ids.iter().filter_map(|id| matrix.store(*id));
                stores
                    .any(|store| !store.is_stopped() || store.has_lost_disk || store.waits_for_pd())
            }
            // Replicas behind a slow link catch up by themselves.
            Request::Command(Command::Heal(_)) => self.is_busy,
            Request::Command(_) | Request::Query(_) | Request::Wait(_) => false,
        }
    }

    /// The first possible repair that satisfies `predicate`, in any cluster.
    fn first_repair(&self, predicate: fn(&Repair) -> bool) -> Option<QuickAction> {
        let mut actions_by_cluster = Vec::new();
        for (view, repairs) in self.views.iter().zip(&self.repairs) {
            let matching = repairs.iter().filter(|repair| predicate(repair));
            let actions = matching.filter_map(|repair| action_for_repair(repair, view, self.lang));
            actions_by_cluster.push(actions.collect());
        }
        self.first_possible(&actions_by_cluster)
    }

    /// The first possible cure that satisfies `predicate` and is not needless, in any cluster.
    fn first_cure(&self, predicate: fn(&PlayableCure) -> bool) -> Option<QuickAction> {
        let mut actions_by_cluster = Vec::new();
        for (index, (view, cures)) in self.views.iter().zip(self.cures).enumerate() {
            let mut actions = cures.actions(view, predicate, self.lang);
            actions.retain(|action| {
                !action.requests.iter().any(|request| self.is_needless(request, index))
            });
            actions_by_cluster.push(actions);
        }
        self.first_possible(&actions_by_cluster)
    }

    /// The first possible action in the lists of the clusters.
    fn first_possible(&self, actions_by_cluster: &[Vec<QuickAction>]) -> Option<QuickAction> {
        for (cluster_index, actions) in actions_by_cluster.iter().enumerate() {
            let Some(action) =
                actions.iter().find(|action| self.is_possible(action, cluster_index))
            else {
                continue;
            };
            // Unless all clusters need the action, apply it only to this one. Another could refuse
            // the same commands, or lose working replicas by them.
            let is_needed_by_all = actions_by_cluster.iter().enumerate().all(|(index, others)| {
                others.contains(action) && !self.repeats_setback(action, index)
            });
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

fn has_given_tiflash_up(view: &ClusterView) -> bool {
    let is_given_up = |store: &StoreView| store.is_replaced_by_recovery;
    view.matrix.stores.iter().filter(|store| store.engine == Engine::TiFlash).any(is_given_up)
}
