//! The stores that the files show to be *given up* already: an unsafe recovery has named them, a
//! log shows that one has demoted their voters, or they are marked as physically destroyed.
//! With its old data, such a store can form a second majority of a Region, so it must never run
//! again.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use cluster_snapshot::topology::NodeListing;
use sim::event::RecoveryStage;
use sim::health::log::{LogMatch, LogMessage};
use sim::health::{Code, HealthFinding, RecoveryFacts};
use sim::store::{Engine, StoreStatus};
use sim::{StoreId, Version};

use super::bugs;
use crate::RecoveryProgress;
use crate::before::has_healthy_majority;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::region_list::RegionCondition;
use crate::facts::{is_heard, regions_on};
use crate::findings::regions::replicas;
use crate::findings::stores::disks;
use crate::findings::{Cause, CureDraft, CureKind, ExplainContext, Explanation, Prognosis};
use crate::recovery::give_up;

/// Whether a store was given up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum GivenUp {
    Yes,
    Maybe(UnrecordedGiveUp),
    /// Nothing in the files suggests it.
    No,
}

/// A way to give up a store that leaves no record of its ID.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnrecordedGiveUp {
    /// A recovery with `--auto-detect` gives up the Tombstones and the stores without a record.
    AutoDetect,
    /// An offline repair leaves its stores silent and without any peer, and does not tell PD.
    OfflineRepair,
}

/// Decides which stores were given up.
pub(crate) struct GivenUpStores<'a> {
    snapshot: &'a Snapshot,
    /// The stores that were certainly given up, whether PD still lists them or not.
    pub(crate) certain: BTreeSet<StoreId>,
    /// Whether the files show a recovery that has not named its stores.
    has_unnamed: bool,
}

impl<'a> GivenUpStores<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot, recovery: Option<&RecoveryFacts>) -> Self {
        let destroyed = snapshot.stores.values().filter(|store| store.is_destroyed);
        let named = recovery.map_or(&[][..], |recovery| &recovery.named_stores);
        let is_shown = recovery.is_some_and(|recovery| recovery.stage != RecoveryStage::Idle);
        // PD forgets a recovery when its leader changes, but the survivors' logs keep it.
        let logged =
            snapshot.log_matches.iter().filter(|line| !was_on_living_store(snapshot, line));
        let mut certain: BTreeSet<StoreId> = logged.filter_map(LogMatch::demoted_store).collect();
        certain.extend(destroyed.map(|store| store.meta.id).chain(named.iter().copied()));
        GivenUpStores { snapshot, certain, has_unnamed: is_shown && named.is_empty() }
    }

    pub(crate) fn from_snapshot(snapshot: &'a Snapshot) -> Self {
        GivenUpStores::new(snapshot, RecoveryProgress::facts(snapshot).as_ref())
    }

    /// Whether a silent store without peers was more likely emptied by PD than by an offline
    /// repair. PD empties every store that is Down or full, and from 6.1 on, no recovery needs
    /// such a repair.
    pub(crate) fn seems_drained(&self, id: StoreId) -> bool {
        self.judge(id) == GivenUp::Maybe(UnrecordedGiveUp::OfflineRepair)
            && (self.snapshot.stores[&id].status == Some(StoreStatus::Down)
                || disks::was_full(self.snapshot, id))
            && self.snapshot.is_older_than(Version::ONLINE_RECOVERY) == Some(false)
    }

    pub(crate) fn judge(&self, id: StoreId) -> GivenUp {
        let store = self.snapshot.stores.get(&id);
        let is_removed = store.is_none_or(|store| store.status == Some(StoreStatus::Tombstone));
        if self.certain.contains(&id) {
            GivenUp::Yes
        } else if is_removed && self.has_unnamed {
            GivenUp::Maybe(UnrecordedGiveUp::AutoDetect)
        } else if self.is_silent_without_peers(id) {
            GivenUp::Maybe(UnrecordedGiveUp::OfflineRepair)
        } else {
            GivenUp::No
        }
    }

    /// Whether any store that PD's list lacks was given up.
    pub(crate) fn judge_unlisted(&self) -> GivenUp {
        if !self.unlisted().is_empty() {
            GivenUp::Yes
        } else if self.has_unnamed {
            GivenUp::Maybe(UnrecordedGiveUp::AutoDetect)
        } else {
            GivenUp::No
        }
    }

    /// The given-up stores that PD's list lacks, since it has no Tombstones or they were erased.
    pub(crate) fn unlisted(&self) -> Vec<StoreId> {
        self.certain.iter().copied().filter(|id| !self.snapshot.stores.contains_key(id)).collect()
    }

    fn is_silent_without_peers(&self, id: StoreId) -> bool {
        let Snapshot { stores, regions, .. } = self.snapshot;
        let Some(store) = stores.get(&id) else { return false };
        store.meta.engine == Engine::TiKv
            && matches!(store.status, Some(StoreStatus::Disconnected | StoreStatus::Down))
            && !regions.is_empty()
            && regions.iter().all(|region| region.peer_on(id).is_none())
    }
}

/// Whether a demoted voter was on a living store, which then was not given up. With the fix of
/// tikv#18440, a recovery also demotes a voter on a living store that has no replica of the
/// Region. PD: `getFailedPeers`.
fn was_on_living_store(snapshot: &Snapshot, demotion: &LogMatch) -> bool {
    if bugs::DEAD_LEARNERS.if_affects(snapshot).is_some() {
        return false;
    }
    if matches!(demotion.message, LogMessage::ReachableVoterDemoted(_)) {
        return true;
    }

    // A store that was given up has to start again before PD takes its heartbeats.
    let store = demotion.demoted_store().and_then(|id| snapshot.stores.get(&id));
    let (Some(store), Some(demoted_ms)) = (store, demotion.last_ms) else { return false };
    store.started_ms.is_some_and(|started| started < demoted_ms)
        && store.last_heartbeat > Some(demoted_ms)
}

/// The name of a log that shows a store as given up, if PD's own answers do not show that.
pub(crate) fn log_as_only_evidence(context: ExplainContext<'_>, id: StoreId) -> Option<&str> {
    let ExplainContext { snapshot, facts, .. } = context;
    let is_named = facts.recovery.iter().any(|recovery| recovery.named_stores.contains(&id));
    let is_destroyed = snapshot.stores.get(&id).is_some_and(|store| store.is_destroyed);
    let demotion = snapshot.log_matches.iter().find(|line| line.demoted_store() == Some(id))?;
    (!is_named && !is_destroyed).then_some(&demotion.file)
}

/// The given-up stores that report to PD.
pub(crate) fn running_stores(
    snapshot: &Snapshot,
    recovery: Option<&RecoveryFacts>,
) -> Vec<StoreId> {
    let reports = |id: &StoreId| {
        snapshot.stores.get(id).is_some_and(|store| is_heard(snapshot, store) == Some(true))
    };
    let recovery = recovery.filter(|recovery| !store_list_predates(snapshot, recovery));
    let given_up = GivenUpStores::new(snapshot, recovery).certain.into_iter();
    given_up.filter(|id| reports(id) && !was_demoted_after_store_list(snapshot, *id)).collect()
}

/// Whether the logs show that a store was given up only after the list of stores was saved.
fn was_demoted_after_store_list(snapshot: &Snapshot, id: StoreId) -> bool {
    let demotions = snapshot.log_matches.iter().filter(|line| line.demoted_store() == Some(id));
    let first_ms = demotions.map(|line| line.last_ms).min().flatten();
    first_ms.zip(snapshot.now_ms).is_some_and(|(demoted, saved)| demoted > saved)
}

/// Whether the list of stores is known to be from before the end of the recovery.
fn store_list_predates(snapshot: &Snapshot, recovery: &RecoveryFacts) -> bool {
    let has_times = recovery.stage == RecoveryStage::Finished && snapshot.pd_utc_offset_s.is_some();
    recovery.stage.is_running()
        || (has_times && RecoveryProgress::finished_ms_ago(snapshot).is_none())
}

/// Advises stopping the given-up stores that run, and names the Regions that depend on them by now.
pub(crate) fn explain_running_stores(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let stores = &observation.stores;
    let mut explanation = Explanation::new(Prognosis::Stays);
    for id in stores {
        explanation.causes.push(if snapshot.stores[id].is_destroyed {
            Cause::MarkedDestroyed(*id)
        } else {
            Cause::NamedByRecovery(*id)
        });
    }
    if stores.iter().any(|id| log_as_only_evidence(context, *id).is_some()) {
        explanation.causes.push(Cause::RecoveryOnlyLogged);
    }

    let dependent =
        regions_on(facts, stores).filter(|region| !has_healthy_majority(facts, region, stores));
    let dependent: Vec<_> = dependent.map(|region_facts| region_facts.region.id).collect();
    if !dependent.is_empty() {
        explanation.causes.push(Cause::NeedGivenUpStores(dependent));
    }

    // The stop is the urgent step. There is no gate, since the stores are known to run.
    // Even if TiUP's list lacks a node only because it was filtered, the stop on its host works.
    let is_forgotten =
        |id: &&StoreId| snapshot.node_listing(&snapshot.stores[*id]) >= NodeListing::MaybeUnlisted;
    let (forgotten, deployed): (Vec<StoreId>, Vec<StoreId>) = stores.iter().partition(is_forgotten);
    let mut tasks = Vec::new();
    if !deployed.is_empty() {
        tasks.push(DeployTask::StopLost(deployed.clone()));
        if !is_kubernetes(snapshot) {
            tasks.push(DeployTask::Disable(deployed));
        }
    }
    tasks.extend(forgotten.into_iter().map(DeployTask::StopOnHost));
    explanation.cured_by(tasks.into_iter().map(|task| task.into_step(snapshot)))
}

/// TiUP's nodes of the Tombstones that were given up, each with its store if PD lists that.
pub(crate) fn deployed_nodes<'a>(
    snapshot: &'a Snapshot,
    recovery: Option<&RecoveryFacts>,
) -> Vec<(&'a String, Option<StoreId>)> {
    let given_up = GivenUpStores::new(snapshot, recovery);
    let mut nodes = Vec::new();
    for store in given_up.certain.iter().filter_map(|id| snapshot.stores.get(id)) {
        if let (Some(StoreStatus::Tombstone), Some(node)) = (store.status, &store.node) {
            nodes.push((node, Some(store.meta.id)));
        }
    }

    // `pd-ctl store` leaves the Tombstones out, and TiUP's rows have no store IDs. The nodes that
    // `prune` would remove are those of an ordinary scale-in.
    if !given_up.unlisted().is_empty() {
        for id in snapshot.tombstone_nodes.iter().filter(|id| snapshot.store_of_node(id).is_none())
        {
            if snapshot.topology.nodes.get(id).is_none_or(|node| !node.is_prunable) {
                nodes.push((id, None));
            }
        }
    }
    nodes
}

/// Advises removing the nodes of given-up stores, which is the last step of giving them up.
pub(crate) fn explain_deployed_nodes(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let danger = Cause::NodesMayReturn;
    // The removal deletes their data, which may be the last copy of a Region that is missing.
    let is_recovered = facts.knows_regions
        && !replicas::has_outage(context)
        && !context.has_finding(Code::RecoveryFailed);
    if !is_recovered {
        let keep = Cause::KeepGivenUpData;
        return Explanation::new(Prognosis::WithOthers).because([keep, danger]);
    }

    let mut explanation = Explanation::new(Prognosis::Stays).because([danger]);
    if context.has_lost_data() {
        explanation.causes.push(Cause::NodesHaveEmptiedData);
    }
    if observation.stores.is_empty() {
        let save = "pd-ctl store --state Tombstone > tombstones.json";
        return explanation.cured_by([PlannedCommand::SaveOutput(save.to_owned())]);
    }

    let gives_up = observation.stores.clone();
    let recovered = RegionCondition::NoLeaderOn(gives_up.clone());
    let steps = give_up::removal_steps(snapshot, &gives_up, Vec::new(), &[], Some(recovered));
    explanation.with_draft(CureDraft { kind: CureKind::Resume, gives_up, steps })
}
