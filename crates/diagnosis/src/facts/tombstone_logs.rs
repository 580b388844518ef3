//! Whether a removed store still runs. PD refuses its heartbeats and does not record them, so only
//! its own log tells: that ends either in failed heartbeats, or in a stop.
//!
//! After an ordinary scale-in, a Tombstone runs harmlessly until `prune` stops it, and TiUP lists
//! its node until then. A Tombstone *must not run* if it was given up, or if TiUP lacks its node,
//! since that takes `scale-in --force`. TiUP: `operation/scale_in.go`, `operation/destroy.go`.

use std::collections::BTreeSet;

use cluster_snapshot::{Snapshot, Store, UNNAMED_STORE};
use sim::StoreId;
use sim::health::RecoveryFacts;
use sim::health::log::{LogMatch, LogMessage};
use sim::ids::MINUTE;
use sim::store::{Engine, StoreStatus};

use super::given_up::GivenUpStores;

/// A store sends a heartbeat every 10 s, and logs each that fails. The rest of this time allows for
/// a log that was copied shortly before PD's answers were saved.
const RECENT_HEARTBEAT_MS: u64 = MINUTE;

/// A log that ends in the failed heartbeats of a store that must not run. It does not prove that
/// a certain store runs, because it is old or does not name its writer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogWithoutStop {
    pub file: String,
    /// One of these stores has written it. Empty if the files do not tell which ones may have.
    pub stores: Vec<StoreId>,
}

pub(crate) struct TombstoneLogs<'a> {
    snapshot: &'a Snapshot,
    given_up: GivenUpStores<'a>,
}

impl<'a> TombstoneLogs<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot, recovery: Option<&RecoveryFacts>) -> Self {
        TombstoneLogs { snapshot, given_up: GivenUpStores::new(snapshot, recovery) }
    }

    /// The removed stores that must not run, and whose logs show that they do.
    pub(crate) fn running_stores(&self) -> BTreeSet<StoreId> {
        let recent = failures(self.snapshot).filter(|(_, lines)| is_recent(self.snapshot, lines));
        recent.filter_map(|(id, _)| self.forbidden_writers(id)).flatten().collect()
    }

    /// The logs that leave open whether a store still runs that must not. A log that proves it
    /// counts in [`TombstoneLogs::running_stores`] instead.
    pub(crate) fn logs_without_stop(&self) -> Vec<LogWithoutStop> {
        let snapshot = self.snapshot;
        let running = self.running_stores();
        let is_settled = |id: &StoreId| {
            let is_replaced = |store: &Store| snapshot.has_successor(store);
            running.contains(id)
                || logged_stop(snapshot, *id).is_some()
                || snapshot.stores.get(id).is_some_and(is_replaced)
        };

        let mut logs = BTreeSet::new();
        for (id, lines) in failures(snapshot).filter(|(_, lines)| lines.lasts_until_log_end()) {
            if let Some(stores) = self.forbidden_writers(id)
                && (stores.is_empty() || !stores.iter().all(is_settled))
            {
                logs.insert(LogWithoutStop { file: lines.file.clone(), stores });
            }
        }
        logs.into_iter().collect()
    }

    /// The possible writers of a log, if the writer must not run. `id` is the store that the log
    /// names as its own, or `UNNAMED_STORE`.
    ///
    /// `None` if the writer may be a store that is allowed to run. Empty if the writer must not
    /// run, but the files do not tell which store it is.
    fn forbidden_writers(&self, id: StoreId) -> Option<Vec<StoreId>> {
        if id != UNNAMED_STORE {
            return self.must_not_run(id).then(|| vec![id]);
        }

        let snapshot = self.snapshot;
        let mut writers: Vec<_> = tombstones_with_own_address(snapshot).collect();
        // `pd-ctl store` leaves the Tombstones out. Then only TiUP shows an ordinary scale-in.
        let rules_out_scale_in = snapshot.lists_all_nodes(Engine::TiKv)
            && snapshot.topology.nodes.values().all(|node| !node.is_prunable);
        if !snapshot.has_tombstones && rules_out_scale_in {
            writers.extend(self.given_up.unlisted());
        }

        if writers.is_empty() {
            return has_store_for_each_node(snapshot).then(Vec::new);
        }
        if !writers.iter().all(|id| self.must_not_run(*id)) {
            return None;
        }
        // PD may also have kept the records of nodes that were pruned long ago. Their machines may
        // serve another purpose by now, so no cure may stop them all.
        let are_all_given_up = writers.iter().all(|id| self.given_up.certain.contains(id));
        Some(if are_all_given_up || writers.len() == 1 { writers } else { Vec::new() })
    }

    fn must_not_run(&self, id: StoreId) -> bool {
        self.snapshot.is_store_removed(id)
            && (self.given_up.certain.contains(&id) || lacks_node(self.snapshot, id))
    }
}

/// Whether TiUP's whole list has no node for a removed store, nor another store at its address.
fn lacks_node(snapshot: &Snapshot, id: StoreId) -> bool {
    match snapshot.stores.get(&id) {
        Some(store) => snapshot.is_deployed(store) == Some(false) && !snapshot.has_successor(store),
        None => has_store_for_each_node(snapshot),
    }
}

/// Whether TiUP's list is whole, and has no node left for a store that PD does not list.
fn has_store_for_each_node(snapshot: &Snapshot) -> bool {
    let mut nodes = snapshot.topology.nodes.iter();
    snapshot.lists_all_nodes(Engine::TiKv)
        && snapshot.lists_all_nodes(Engine::TiFlash)
        && nodes.all(|(id, node)| node.engine().is_none() || snapshot.store_of_node(id).is_some())
}

fn tombstones_with_own_address(snapshot: &Snapshot) -> impl Iterator<Item = StoreId> {
    let may_run = |store: &&Store| {
        store.status == Some(StoreStatus::Tombstone) && !snapshot.has_successor(store)
    };
    snapshot.stores.values().filter(may_run).map(|store| store.meta.id)
}

/// The failed heartbeats in each log, with the store that it names as its writer. Those that
/// precede a stop in a newer copy of the log are left out.
fn failures(snapshot: &Snapshot) -> impl Iterator<Item = (StoreId, &LogMatch)> {
    snapshot.log_matches.iter().filter_map(|lines| {
        let (LogMessage::HeartbeatFailed(id) | LogMessage::HeartbeatRefused(id)) = lines.message
        else {
            return None;
        };
        let stop_ms = logged_stop(snapshot, id).and_then(|stop| stop.last_ms);
        let has_stopped = stop_ms.zip(lines.last_ms).is_some_and(|(stop, last)| stop >= last);
        (!has_stopped).then_some((id, lines))
    })
}

/// Whether lines reach the time at which the files were saved. Without PD's answers, that is the
/// end of the latest log.
fn is_recent(snapshot: &Snapshot, lines: &LogMatch) -> bool {
    let ends = || snapshot.log_matches.iter().filter_map(|lines| lines.log_end_ms);
    let times = snapshot.now_ms.or_else(|| ends().max()).zip(lines.last_ms);
    times.is_none_or(|(saved, last)| saved.saturating_sub(last) <= RECENT_HEARTBEAT_MS)
}

/// The name of the store's own log, if that has a recent failed heartbeat.
pub(crate) fn log_of_running_store(snapshot: &Snapshot, id: StoreId) -> Option<&str> {
    let mut own = failures(snapshot).filter(|(writer, _)| *writer == id);
    own.find(|(_, lines)| is_recent(snapshot, lines)).map(|(_, lines)| lines.file.as_str())
}

/// The line in which a Tombstone has logged its stop. A log that does not name its writer counts
/// only if there is no other Tombstone, and it is not from before this store's last heartbeat.
pub(crate) fn logged_stop(snapshot: &Snapshot, id: StoreId) -> Option<&LogMatch> {
    if id == UNNAMED_STORE {
        return None;
    }
    let may_be_unnamed = |lines: &LogMatch| {
        tombstones_with_own_address(snapshot).eq([id])
            && lines.last_ms >= snapshot.stores[&id].last_heartbeat
    };
    snapshot.log_matches.iter().find(|lines| {
        lines.message == LogMessage::TombstoneStopped(id)
            || (lines.message == LogMessage::TombstoneStopped(UNNAMED_STORE)
                && may_be_unnamed(lines))
    })
}
