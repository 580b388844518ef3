//! What a cluster is waiting for, and which events deserve a pause. Together they set the pace.

use sim::event::{DestroyReason, OperatorName, RecoveryStage};
use sim::fault::Node;
use sim::message::GetStoreError;
use sim::pd::leader::PdState;
use sim::store::{DISCONNECTED_AFTER, Engine, StoreStatus};
use sim::{Cluster, EventKind, Millis, StoreId};
use text::text;

use super::choice::usable;
use super::verdict::{Health, Trouble, Verdict};
use crate::state::cluster_view::{Lane, Standing, TableRow};
use crate::state::links::LinkFault;
use crate::state::marks::StoreMark;
use crate::{ClusterView, Lang};

/// What will happen next without any action. Of several clusters, the least value counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Awaited {
    /// PD has a leader again at this moment.
    PdLeader(Millis),
    /// Unsafe recovery ends.
    Recovery,
    /// Regions elect a leader.
    Election,
    /// PD marks a silent store as Disconnected at this moment.
    Disconnected(Millis, StoreId),
    /// PD adds, moves or removes replicas.
    Replicas,
    /// Leaders report their Regions to PD.
    Reports,
    /// `max-store-down-time` of a store ends at this moment.
    Down(Millis, StoreId),
}

impl Awaited {
    /// Everything that a cluster waits for. `view` and `verdict` are those of its newest moment.
    pub fn all(cluster: &Cluster, view: &ClusterView, verdict: &Verdict) -> Vec<Awaited> {
        let mut all = Vec::from_iter(verdict.is_electing().then_some(Awaited::Election));
        if let PdState::Electing(at) = cluster.pd().presence() {
            all.push(Awaited::PdLeader(at));
        }
        if !view.pd.is_serving {
            return all;
        }
        all.extend(view.is_recovering().then_some(Awaited::Recovery));
        let timeouts = view.matrix.lanes.iter().filter_map(|lane| timeout(cluster, view, lane));
        // Stores that fail together share one countdown.
        all.extend(timeouts.clone().filter(|timeout| !timeout.is_long()).max());
        all.extend(timeouts.filter(|timeout| timeout.is_long()).min());
        if verdict.health != Health::Unavailable {
            let is_unreported = view.matrix.rows.iter().any(|row| row.pd_leader.is_none());
            all.extend((is_unreported || !cluster.pd().is_prepared()).then_some(Awaited::Reports));
            all.extend(is_placing(view, verdict).then_some(Awaited::Replicas));
        }
        all
    }

    /// When it happens, if a timer decides that.
    pub fn due(self) -> Option<Millis> {
        match self {
            Awaited::PdLeader(at) | Awaited::Disconnected(at, _) | Awaited::Down(at, _) => Some(at),
            Awaited::Recovery | Awaited::Election | Awaited::Replicas | Awaited::Reports => None,
        }
    }

    /// Whether it takes too long to watch.
    pub fn is_long(self) -> bool {
        matches!(self, Awaited::Down(..))
    }

    /// A few words on it, with a countdown from `now` if it has a timer.
    pub fn text(self, now: Millis, lang: Lang) -> String {
        let time = |at: Millis| crate::words::clock::minutes(at.0.saturating_sub(now.0));
        match self {
            Awaited::PdLeader(at) => text!(lang, "awaited-pd", time = time(at)),
            Awaited::Recovery => text!(lang, "awaited-recovery"),
            Awaited::Election => text!(lang, "awaited-election"),
            Awaited::Disconnected(at, store) => {
                text!(lang, "awaited-disconnected", store, time = time(at))
            }
            Awaited::Replicas => text!(lang, "awaited-replicas"),
            Awaited::Reports => text!(lang, "awaited-reports"),
            Awaited::Down(at, store) => text!(lang, "awaited-down", store, time = time(at)),
        }
    }
}

/// PD's next timer for a store whose heartbeats do not arrive.
fn timeout(cluster: &Cluster, view: &ClusterView, lane: &Lane) -> Option<Awaited> {
    let is_silent = lane.is_stopped()
        || lane.marks.contains(&StoreMark::Paused)
        || view.matrix.link(lane.store, Node::Pd) == Some(LinkFault::Cut);
    let heard = cluster.pd().stores().get(&lane.store)?.last_heartbeat.filter(|_| is_silent)?;
    let awaited = match lane.standing {
        Standing::Known(StoreStatus::Up) => {
            Awaited::Disconnected(heard.after(DISCONNECTED_AFTER + 1), lane.store)
        }
        Standing::Known(StoreStatus::Disconnected) => {
            Awaited::Down(heard.after(cluster.pd().config().max_store_down_ms + 1), lane.store)
        }
        Standing::Known(_) | Standing::Unknown => return None,
    };
    Some(awaited).filter(|awaited| Some(cluster.now()) < awaited.due())
}

/// Whether PD changes members, or has the stores to replace those that are missing.
fn is_placing(view: &ClusterView, verdict: &Verdict) -> bool {
    let is_blocked = |name| {
        let Trouble::DeadLearners { tables, .. } = &verdict.leading else { return false };
        tables.contains(name)
    };
    let room = usable(view, Engine::TiFlash);
    let fits = |table: &&TableRow| (1..=room).contains(&table.replica_count);
    let mut tables = view.tables.iter().filter(fits);
    let mut members = view.matrix.rows.iter().flat_map(|row| view.matrix.members(row));
    let is_lost = |lane: &Lane| {
        let is_leaving =
            matches!(lane.standing, Standing::Known(StoreStatus::Down | StoreStatus::Offline));
        lane.engine == Engine::TiKv && (lane.is_gone() || is_leaving)
    };
    view.pd.operators.iter().any(|operator| operator.name != OperatorName::BalanceLeader)
        || tables.any(|table| !table.is_ready() && !is_blocked(&table.name))
        || view.matrix.max_replicas <= usable(view, Engine::TiKv)
            && members.any(|(_, lane)| is_lost(lane))
}

/// A kind of event that a newcomer should see. Time pauses at the first of each after an action.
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
    Destroyed,
    /// PD did not find the store of an address lookup.
    NotFound,
}

impl Highlight {
    /// Whether it changes the picture enough to stop a step that is played in a few seconds.
    pub fn is_movement(self) -> bool {
        use RecoveryStage::{CreateEmptyRegion, DemoteFailedVoter, TombstoneTiFlashLearner};
        match self {
            Highlight::Stage(stage) => {
                matches!(stage, TombstoneTiFlashLearner | DemoteFailedVoter | CreateEmptyRegion)
            }
            Highlight::Destroyed | Highlight::Snapshot | Highlight::NotFound => true,
            Highlight::Election | Highlight::NewReplica => false,
        }
    }

    /// The kind of an event, if it deserves a pause.
    pub fn of(event: &EventKind) -> Option<Highlight> {
        Some(match event {
            EventKind::BecameLeader { .. } => Highlight::Election,
            EventKind::PeerCreated { .. } => Highlight::NewReplica,
            EventKind::SnapshotApplied { .. } => Highlight::Snapshot,
            EventKind::RecoveryStage { stage, .. } => Highlight::Stage(*stage),
            EventKind::PeerDestroyed { why: DestroyReason::Recovery, .. } => Highlight::Destroyed,
            EventKind::ResolveFailed { error: GetStoreError::NotFound, .. } => Highlight::NotFound,
            _ => return None,
        })
    }
}
