//! Determines what a cluster is waiting for, and which events deserve a pause. The page uses both
//! to set the pace of free play.

use sim::event::{DestroyReason, RecoveryStage};
use sim::health::Code;
use sim::ids::SECOND;
use sim::message::GetStoreError;
use sim::pd::membership::leader::PdState;
use sim::store::{DISCONNECTED_AFTER, StoreStatus};
use sim::{Cluster, EventKind, Millis, StoreId};
use text::text;

use crate::judgement::{Health, OutageKind, Verdict, is_placing_replicas};
use crate::state::cluster_view::{StatusInPd, StoreView, TableView};
use crate::state::flags::StoreFault;
use crate::words::names::store_hosts;
use crate::{ClusterView, Lang};

/// A change that will happen without any user action.
///
/// The variants are in order of priority: with several clusters, the smallest value is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Awaited {
    /// PD will have a leader again at this time.
    PdLeader(Millis),
    /// Unsafe recovery ends.
    Recovery,
    /// Regions elect a leader.
    Election,
    /// PD will mark a store without heartbeats as Disconnected at this time.
    Disconnected(Millis, StoreId),
    /// PD adds, moves or removes replicas.
    Replicas,
    /// Leaders and stores report to PD.
    Reports,
    /// The store's `max-store-down-time` will expire at this time.
    Down(Millis, StoreId),
}

impl Awaited {
    /// Everything that the cluster is waiting for. `view` and `verdict` must describe its current
    /// state.
    pub fn all(cluster: &Cluster, view: &ClusterView, verdict: &Verdict) -> Vec<Awaited> {
        let mut awaited = Vec::new();
        let mut kinds = view.matrix.rows.iter().filter_map(|row| OutageKind::from_row(row, view));
        if kinds.any(|kind| kind == OutageKind::Election) {
            awaited.push(Awaited::Election);
        }
        if let PdState::Electing(elected_at) = cluster.pd().state() {
            awaited.push(Awaited::PdLeader(elected_at));
        }
        // Everything below needs PD.
        if !view.pd.is_serving {
            return awaited;
        }
        if view.is_recovering() {
            awaited.push(Awaited::Recovery);
        }

        // Stores that fail together share their countdowns, instead of having one each: one until
        // the last of them is Disconnected, and one until the first of them is Down.
        let timeouts =
            view.matrix.stores.iter().filter_map(|store| next_store_timeout(cluster, view, store));
        let is_down_timeout = |timeout: &Awaited| matches!(timeout, Awaited::Down(..));
        let last_disconnected = timeouts.clone().filter(|timeout| !is_down_timeout(timeout)).max();
        let first_down = timeouts.filter(is_down_timeout).min();
        awaited.extend(last_disconnected);
        awaited.extend(first_down);

        // During an outage, missing reports and replicas are not worth waiting for.
        if verdict.health == Health::Unavailable {
            return awaited;
        }
        let has_unreported_region = view.matrix.rows.iter().any(|row| row.pd_leader.is_none());
        if has_unreported_region
            || has_outdated_reports(view)
            || is_tidb_outdated(view)
            || !cluster.pd().is_prepared()
        {
            awaited.push(Awaited::Reports);
        }
        if is_placing_replicas(view) {
            awaited.push(Awaited::Replicas);
        }
        awaited
    }

    /// The time of the change, if a timer determines it.
    pub fn due(self) -> Option<Millis> {
        match self {
            Awaited::PdLeader(at) | Awaited::Disconnected(at, _) | Awaited::Down(at, _) => Some(at),
            Awaited::Recovery | Awaited::Election | Awaited::Replicas | Awaited::Reports => None,
        }
    }

    /// Whether the wait is too long to watch: `max-store-down-time` is 30 minutes by default.
    pub fn is_long(self) -> bool {
        matches!(self, Awaited::Down(..))
    }

    /// A short description, with a countdown from `now` if a timer determines the change.
    pub fn text(self, view: &ClusterView, now: Millis, lang: Lang) -> String {
        // Round up, so that the countdown shows 00:00 only when the change has come.
        let time_until = |due: Millis| {
            let seconds = due.0.saturating_sub(now.0).div_ceil(SECOND);
            crate::words::clock::format_minutes(seconds * SECOND)
        };
        let hosts = store_hosts(view);
        match self {
            Awaited::PdLeader(due) => text!(lang, "awaited-pd", time = time_until(due)),
            Awaited::Recovery => text!(lang, "awaited-recovery"),
            Awaited::Election => text!(lang, "awaited-election"),
            Awaited::Disconnected(due, store) => {
                text!(hosts.naming(lang), "awaited-disconnected", store, time = time_until(due))
            }
            Awaited::Replicas => text!(lang, "awaited-replicas"),
            Awaited::Reports => text!(lang, "awaited-reports"),
            Awaited::Down(due, store) => {
                text!(hosts.naming(lang), "awaited-down", store, time = time_until(due))
            }
        }
    }
}

/// The next status change that PD will make for a store whose heartbeats do not arrive: from Up to
/// Disconnected, or from Disconnected to Down. `None` if no such change lies in the future.
fn next_store_timeout(cluster: &Cluster, view: &ClusterView, store: &StoreView) -> Option<Awaited> {
    let id = store.id;
    let misses_heartbeats = store.is_stopped()
        || store.faults.contains(&StoreFault::Paused)
        || view.matrix.is_cut_from_pd(id);
    if !misses_heartbeats {
        return None;
    }

    let last_heartbeat = cluster.pd().stores().get(&id)?.last_heartbeat?;
    // PD changes the status only when the timeout is exceeded, so 1 ms is added to the timeout.
    let awaited = match store.pd_status {
        StatusInPd::Known(StoreStatus::Up) => {
            Awaited::Disconnected(last_heartbeat.after(DISCONNECTED_AFTER + 1), id)
        }
        StatusInPd::Known(StoreStatus::Disconnected) => {
            Awaited::Down(last_heartbeat.after(cluster.pd().config().max_store_down_ms + 1), id)
        }
        StatusInPd::Known(_) | StatusInPd::Unknown => return None,
    };
    (awaited.due()? > cluster.now()).then_some(awaited)
}

/// Whether PD still believes in a fault that is over: a store or a replica can be reached again, or
/// a disk was freed. The next heartbeats will correct that.
fn has_outdated_reports(view: &ClusterView) -> bool {
    let reported = [Code::StoreDown, Code::DownPeer, Code::PendingPeer, Code::DeadPeer];
    let is_reachable = |id: &StoreId| {
        view.matrix.store(*id).is_some_and(|store| {
            let is_only_slow =
                store.faults.iter().all(|fault| *fault == StoreFault::UnreliableLink);
            !store.is_stopped() && is_only_slow
        })
    };
    let mut findings = reported.into_iter().filter_map(|code| view.findings.get(code));
    findings.any(|finding| finding.stores.iter().all(is_reachable))
        || view.matrix.stores.iter().any(|store| store.is_low_space_outdated)
}

/// Whether a TiFlash replica is gone that TiDB still calls ready. Its next poll will correct that.
fn is_tidb_outdated(view: &ClusterView) -> bool {
    let mut tables = view.tables.iter().filter(|table| table.wants_tiflash());
    view.findings.get(Code::TiflashMissing).is_some() && tables.all(TableView::is_tiflash_ready)
}

/// A kind of event that a newcomer should see. After an action, the simulation pauses at the first
/// event of each kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Highlight {
    /// A peer won an election.
    Election,
    /// An empty replica waits for its snapshot.
    NewReplica,
    /// A snapshot has filled a replica.
    Snapshot,
    /// Unsafe recovery entered this stage.
    Stage(RecoveryStage),
    /// Unsafe recovery destroyed a learner.
    LearnerDestroyed,
    /// PD did not find the store of an address lookup.
    StoreNotFound,
}

impl Highlight {
    /// Whether the event changes the picture enough to pause a step of the guided tour, which
    /// otherwise plays in a few seconds.
    pub fn is_major_change(self) -> bool {
        use RecoveryStage::{CreateEmptyRegion, DemoteFailedVoter, TombstoneTiFlashLearner};
        match self {
            Highlight::Stage(stage) => {
                matches!(stage, TombstoneTiFlashLearner | DemoteFailedVoter | CreateEmptyRegion)
            }
            Highlight::LearnerDestroyed | Highlight::Snapshot | Highlight::StoreNotFound => true,
            Highlight::Election | Highlight::NewReplica => false,
        }
    }

    /// The highlight for an event, or `None` if the event deserves no pause.
    pub fn from_event(event: &EventKind) -> Option<Highlight> {
        Some(match event {
            EventKind::BecameLeader { .. } => Highlight::Election,
            EventKind::PeerCreated { .. } => Highlight::NewReplica,
            EventKind::SnapshotApplied { .. } => Highlight::Snapshot,
            EventKind::RecoveryStage { stage, .. } => Highlight::Stage(*stage),
            EventKind::PeerDestroyed { why: DestroyReason::Recovery, .. } => {
                Highlight::LearnerDestroyed
            }
            EventKind::ResolveFailed { error: GetStoreError::NotFound, .. } => {
                Highlight::StoreNotFound
            }
            _ => return None,
        })
    }
}
