//! Picks the action that free play suggests next. A cluster with a fault gets one of its
//! [`Repairs`], or a cure from the diagnosis. Only a healthy one gets an [`Experiment`].

use commands::Request;
use diagnosis::simulated::PlayableCure;
use sim::health::Code;
use sim::store::{Engine, StoreStatus};
use sim::{Cluster, Command};

use super::allowed::AllowedActions;
use super::cures::{CureCache, upgrades_and_recovers};
use super::experiment::Experiment;
use super::quick_action::{self, QuickAction, matching_stores};
use crate::judgement::{Health, Repairs, Setback, Verdict, usable_store_count};
use crate::state::cluster_view::{StatusInPd, StoreView, TableView};
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Suggestion {
    Do(QuickAction),
    /// Nothing yet: the last action is still taking effect.
    Watch,
    /// Nothing is left to show, so the user may reset the cluster.
    StartOver,
}

/// Builds one action, or returns `None` if the action does not fit the cluster's state.
type StepBuilder = fn(&ClusterView, &Repairs, Lang) -> Option<QuickAction>;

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
        let repairs = views.iter().map(|view| Repairs::from_view(view)).collect();
        let candidates =
            Candidates { views, repairs, clusters, cures, allowed, is_busy, setbacks, lang };

        // Stores need PD to start, so PD and the other running nodes are restored first.
        if let Some(action) = candidates.restoring_action() {
            return Suggestion::Do(action);
        }
        // No step can be taken during a recovery or without PD.
        if views.iter().any(|view| view.is_recovering() || !view.pd.is_serving) {
            return if is_busy { Suggestion::Watch } else { Suggestion::StartOver };
        }
        // A recovery has not had its effect until clients can find the Regions again.
        let is_unreported = |code: &Code| *code == Code::RegionUnreported;
        if is_busy && views.iter().any(|view| view.matrix.outages.values().any(is_unreported)) {
            return Suggestion::Watch;
        }

        // Starting stores that have their data comes before giving them up.
        let urgent_action = candidates
            .first_cure(|cure| cure.restores() && starts_stores(cure))
            .or_else(|| candidates.first_step(&[start_stores_step, reconnect_step]))
            // Where a bug makes the recovery fail, *What helps* upgrades first, and so does this.
            .or_else(|| candidates.first_cure(upgrades_and_recovers))
            .or_else(|| candidates.first_step(&[recovery_step, reset_tiflash_step]));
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
        let action =
            candidates.first_step(&[add_store_step]).or_else(|| candidates.first_cure(|_| true));
        action.map_or(Suggestion::StartOver, Suggestion::Do)
    }

    /// Suggests to take back what has failed since `before`, when the visitor began to act: to
    /// start the stores that ran then, or else, if the faulty links have changed, to restore all
    /// links. Both lists have a view for each cluster. `None` if neither applies, or if PD has no
    /// majority, which must be repaired first.
    pub fn to_take_failure_back(
        before: &[ClusterView],
        now: &[ClusterView],
        allowed: AllowedActions,
        lang: Lang,
    ) -> Option<Suggestion> {
        if now.iter().any(|view| !view.pd.has_majority) {
            return None;
        }
        let take_back = |(before, now): (&ClusterView, &ClusterView)| {
            let was_running = |id| before.matrix.store(id).is_some_and(|store| !store.is_stopped());
            let stopped =
                matching_stores(now, |store| store.is_safe_to_start() && was_running(store.id));
            match stopped {
                Some(stores) => Some(quick_action::start_stores(now, stores, lang)),
                None if before.matrix.faulty_links == now.matrix.faulty_links => None,
                None => quick_action::reconnect(now, lang),
            }
        };
        let actions: Vec<Option<QuickAction>> = before.iter().zip(now).map(take_back).collect();

        let cluster_index = actions.iter().position(Option::is_some)?;
        let mut action = actions[cluster_index].clone()?;
        if actions.iter().any(|other| *other != actions[cluster_index]) {
            action.only_cluster = Some(cluster_index);
        }
        allowed.contains(action.kind).then_some(Suggestion::Do(action))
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
    repairs: Vec<Repairs>,
    clusters: &'a [&'a Cluster],
    cures: &'a [CureCache],
    allowed: AllowedActions,
    is_busy: bool,
    setbacks: &'a [Setback<'a>],
    lang: Lang,
}

impl Candidates<'_> {
    /// Whether the action is allowed, would be accepted by a cluster, and is neither needless nor
    /// a repetition of a setback.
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
            && !action.requests.iter().any(|request| self.is_needless(request, cluster_index))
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
            Request::Command(Command::Heal(_)) => {
                self.is_busy && !self.repairs[cluster_index].can_restore_links
            }
            Request::Command(_) | Request::Query(_) | Request::Wait(_) => false,
        }
    }

    /// The first action that brings PD, a process, links or disk space back, other than starting
    /// stopped stores.
    fn restoring_action(&self) -> Option<QuickAction> {
        // Links and disk space are of no use to a Region whose voters are stopped, unless a running
        // recovery waits for a store behind those links.
        let mut clusters = self.views.iter().zip(&self.repairs);
        let must_start_stores =
            clusters.any(|(view, repairs)| repairs.needs_stopped_stores && !view.is_recovering());
        let action = if must_start_stores {
            self.first_cure(|cure| {
                cure.restores() && !starts_stores(cure) && !repairs_links_or_disks(cure)
            })
        } else {
            self.first_cure(|cure| cure.restores() && !starts_stores(cure))
                .or_else(|| self.first_step(&[reconnect_step]))
        };
        action.or_else(|| self.first_step(&[|view, _, lang| quick_action::rebuild_pd(view, lang)]))
    }

    /// The first of the `steps` that applies to some cluster and is possible.
    fn first_step(&self, steps: &[StepBuilder]) -> Option<QuickAction> {
        steps.iter().find_map(|step| {
            let in_each_cluster = self
                .views
                .iter()
                .zip(&self.repairs)
                .map(|(view, repairs)| step(view, repairs, self.lang).into_iter().collect());
            self.first_possible(&in_each_cluster.collect::<Vec<_>>())
        })
    }

    /// The first possible cure that satisfies `predicate`, in any cluster.
    fn first_cure(&self, predicate: fn(&PlayableCure) -> bool) -> Option<QuickAction> {
        let clusters = self.views.iter().zip(self.cures);
        let actions_by_cluster: Vec<Vec<QuickAction>> =
            clusters.map(|(view, cures)| cures.actions(view, predicate, self.lang)).collect();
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

/// Whether a cure would bring stopped stores back.
fn starts_stores(cure: &PlayableCure) -> bool {
    matches!(cure.code, Code::NoMajority | Code::StoreDown) && !cure.steps.is_empty()
}

fn repairs_links_or_disks(cure: &PlayableCure) -> bool {
    matches!(cure.code, Code::NetworkFault | Code::DiskFull | Code::LowSpace)
}

fn recovery_step(view: &ClusterView, repairs: &Repairs, lang: Lang) -> Option<QuickAction> {
    if !repairs.can_recover {
        return None;
    }
    quick_action::unsafe_recovery(view, lang)
}

/// Starts the stopped stores that can come back with their data. Unlike the diagnosis's cure, this
/// needs only a view, so it also serves at an earlier moment.
fn start_stores_step(view: &ClusterView, repairs: &Repairs, lang: Lang) -> Option<QuickAction> {
    let stores = repairs.startable_stores.clone();
    if stores.is_empty() {
        return None;
    }
    Some(quick_action::start_stores(view, stores, lang))
}

/// Restores the cut links of started stores. The diagnosis's cure knows neither of links that drop
/// messages, nor of those that keep a starting store from PD.
fn reconnect_step(view: &ClusterView, repairs: &Repairs, lang: Lang) -> Option<QuickAction> {
    if repairs.can_restore_links {
        return quick_action::reconnect(view, lang);
    }
    quick_action::restore_links(view, repairs.leader_losing_entries?, lang)
}

/// Adds a store if a scale-in or a lost disk has left too few stores for the replicas. The
/// diagnosis would rather cancel the scale-in, which is not what the user has set out to do.
fn add_store_step(view: &ClusterView, _: &Repairs, lang: Lang) -> Option<QuickAction> {
    let needs_successor = |store: &&StoreView| {
        store.pd_status == StatusInPd::Known(StoreStatus::Offline)
            || (store.has_lost_disk && !store.is_gone())
    };
    let needed_stores = |engine: Engine| match engine {
        Engine::TiKv => view.matrix.max_replicas,
        Engine::TiFlash => view.tables.iter().map(|table| table.replica_count).max().unwrap_or(0),
    };
    let mut engines = view.matrix.stores.iter().filter(needs_successor).map(|store| store.engine);
    let engine =
        engines.find(|engine| usable_store_count(view, *engine) < needed_stores(*engine))?;
    Some(quick_action::add_stores(view, engine, 1, lang))
}

/// Resets the TiFlash replicas if a table wants more than the remaining TiFlash stores can hold.
/// With this step the operator in tikv#18440 ran into the bug.
fn reset_tiflash_step(view: &ClusterView, _: &Repairs, lang: Lang) -> Option<QuickAction> {
    let remaining =
        matching_stores(view, |store| store.engine == Engine::TiFlash && !store.is_gone())?;
    let mut counts = view.tables.iter().map(TableView::wanted_replica_count);
    if !counts.any(|count| count > remaining.len() as u64) {
        return None;
    }
    quick_action::reset_tiflash(view, lang)
}
