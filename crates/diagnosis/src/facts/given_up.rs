//! Stores that have been removed from their Regions. [`GivenUpStores::judge`] finds them for the
//! report, the cures and `--before`.
//!
//! A store is *given up* if an unsafe recovery has named it, a log shows that one has demoted its
//! voters, tikv-ctl has removed it, or it is marked as physically destroyed. With its old data,
//! such a store can form a second majority of a Region, so it must never run again. Its Tombstone
//! only makes PD refuse a start: a process that still runs goes on serving.

use std::collections::BTreeSet;

use cluster_snapshot::{Snapshot, UNNAMED_STORE};
use sim::event::RecoveryStage;
use sim::health::RecoveryFacts;
use sim::health::log::{LogMatch, LogMessage};
use sim::store::{Engine, StoreStatus};
use sim::{StoreId, Version};

use super::recovery_account::RecoveryAccount;
use super::tombstone_logs::{TombstoneLogs, log_of_running_store};
use super::{bugs, disk_space, is_heard};

/// Whether a store was given up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum GivenUp {
    Yes,
    Maybe(UnrecordedGiveUp),
    /// Nothing in the files suggests it.
    No,
}

/// A way to give up a store that the files suggest, but do not prove.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnrecordedGiveUp {
    /// A recovery with `--auto-detect` gives up the Tombstones and the stores without a record.
    AutoDetect,
    /// An offline repair leaves its stores silent and without any peer, and does not tell PD.
    OfflineRepair,
    /// The files have the command of an offline repair that names the store, but not its result.
    RepairCommand,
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
        // PD forgets a recovery when its leader changes, but the survivors' logs keep it.
        let logged =
            snapshot.log_matches.iter().filter(|line| !was_on_living_store(snapshot, line));
        let mut certain: BTreeSet<StoreId> = logged.filter_map(LogMatch::demoted_store).collect();
        certain.extend(destroyed.map(|store| store.meta.id).chain(named.iter().copied()));
        for lines in &snapshot.log_matches {
            if let LogMessage::RemovedOffline(id) = lines.message {
                certain.insert(id);
            }
        }
        let has_unnamed = recovery.is_some_and(RecoveryFacts::is_auto_detected);
        GivenUpStores { snapshot, certain, has_unnamed }
    }

    pub(crate) fn from_snapshot(snapshot: &'a Snapshot) -> Self {
        GivenUpStores::new(snapshot, RecoveryAccount::facts(snapshot).as_ref())
    }

    /// Whether a silent store without peers was more likely emptied by PD than by an offline
    /// repair. PD empties every store that is Down or full, and from 6.1 on, no recovery needs
    /// such a repair.
    pub(crate) fn seems_drained(&self, id: StoreId) -> bool {
        self.judge(id) == GivenUp::Maybe(UnrecordedGiveUp::OfflineRepair)
            && (self.snapshot.stores[&id].status == Some(StoreStatus::Down)
                || disk_space::was_full(self.snapshot, id))
            && self.snapshot.is_older_than(Version::ONLINE_RECOVERY) == Some(false)
    }

    pub(crate) fn judge(&self, id: StoreId) -> GivenUp {
        if self.certain.contains(&id) {
            GivenUp::Yes
        } else if self.may_be_named_by_repair(id) {
            GivenUp::Maybe(UnrecordedGiveUp::RepairCommand)
        } else if self.snapshot.is_store_removed(id) && self.has_unnamed {
            GivenUp::Maybe(UnrecordedGiveUp::AutoDetect)
        } else if self.is_silent_without_peers(id) {
            GivenUp::Maybe(UnrecordedGiveUp::OfflineRepair)
        } else {
            GivenUp::No
        }
    }

    /// Whether a given-up store is missing from PD's list.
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

    /// The given-up stores that are Tombstones or unlisted. PD records no heartbeat of theirs.
    pub(crate) fn removed(&self) -> Vec<StoreId> {
        self.certain.iter().copied().filter(|id| self.snapshot.is_store_removed(*id)).collect()
    }

    /// Whether the files have a command of tikv-ctl that names the store. One whose stores cannot
    /// be read counts for every silent store.
    fn may_be_named_by_repair(&self, id: StoreId) -> bool {
        let is_named =
            |id| find_logged(self.snapshot, LogMessage::OfflineRemovalTried(id)).is_some();
        is_named(id) || (is_named(UNNAMED_STORE) && self.snapshot.silent_stores().contains(&id))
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

pub(crate) fn find_logged(snapshot: &Snapshot, message: LogMessage) -> Option<&LogMatch> {
    snapshot.log_matches.iter().find(|lines| lines.message == message)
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

/// The given-up stores that report to PD, or whose own logs show that they run.
pub(crate) fn running_stores(
    snapshot: &Snapshot,
    recovery: Option<&RecoveryFacts>,
) -> Vec<StoreId> {
    let is_logging = |id: StoreId| log_of_running_store(snapshot, id).is_some();
    let mut running = TombstoneLogs::new(snapshot, recovery).running_stores();

    // A store that PD lists in service may have run only before it was given up.
    let recovery = recovery.filter(|recovery| !store_list_predates(snapshot, recovery));
    for id in GivenUpStores::new(snapshot, recovery).certain {
        let reports = snapshot.stores.get(&id).and_then(|store| is_heard(snapshot, store));
        if (reports == Some(true) || is_logging(id)) && !was_demoted_after_store_list(snapshot, id)
        {
            running.insert(id);
        }
    }
    running.into_iter().collect()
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
        || (has_times && RecoveryAccount::finished_ms_ago(snapshot).is_none())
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
