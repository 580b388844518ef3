//! Rules on PD, on the stores, and on the connections between them.

use super::{Case, Sink};
use crate::base::ids::{MINUTE, StoreId};
use crate::base::store::{SLOW_SCORE, StoreStatus};
use crate::health::facts::{Facts, Process, Record, RecoveryFacts, Space, StoreFacts};
use crate::health::finding::Code;
use crate::proto::event::RecoveryStage;
use crate::proto::fault::Node;
use crate::proto::health::HealthIssue;
use crate::proto::tiup::host_and_port;

/// A recovery has at most seven stages, and each usually takes two store heartbeats of 10 s.
const USUAL_RECOVERY_MS: u64 = 3 * MINUTE;

/// Reports PD's absence, its recovery, and the settings that hold it back.
pub(super) fn pd<'a>(cluster: &'a Facts<'a>, has_lost_majority: bool, sink: Sink<'_, 'a>) {
    if cluster.is_pd_serving == Some(false) && !cluster.is_pd_handing_over {
        sink(Case::new(Code::PdUnavailable).with(HealthIssue::PdSilent));
    }
    match cluster.pd_members {
        Some((up, all)) if 2 * up <= all && !cluster.has_pd_leader => {
            sink(Case::new(Code::PdNoMajority))
        }
        Some((up, all)) if up < all => sink(Case::new(Code::PdMemberDown)),
        Some(_) | None => {}
    }
    if cluster.is_pd_new {
        sink(Case::new(Code::PdLeaderNew));
    }
    match &cluster.recovery {
        Some(recovery) if recovery.stage.is_running() => running(cluster, recovery, sink),
        Some(failed @ RecoveryFacts { stage: RecoveryStage::Failed, .. })
            if has_lost_majority || !cluster.knows_regions || has_members_left(cluster, failed) =>
        {
            sink(Case::new(Code::RecoveryFailed));
        }
        Some(RecoveryFacts { stage: RecoveryStage::Finished, affected, .. }) => {
            for table in affected {
                sink(Case { table: Some(*table), ..Case::new(Code::RecoveryDamage) });
            }
        }
        Some(_) | None => {}
    }
    let scheduling = &cluster.scheduling;
    // A recovery halts scheduling in any case.
    if scheduling.is_halted == Some(true) && !cluster.is_recovering() {
        sink(Case::new(Code::SchedulingHalted));
    }
    if [scheduling.leader_limit, scheduling.region_limit, scheduling.replica_limit]
        .contains(&Some(0))
    {
        sink(Case::new(Code::LimitZero));
    }
    if scheduling.evicts == Some(true) {
        sink(Case::new(Code::EvictLeader));
        scheduling.evicted.iter().for_each(|store| sink(Case::on_store(Code::EvictLeader, *store)));
    }
}

/// Whether Regions still have members on the stores that a recovery has named.
fn has_members_left(cluster: &Facts<'_>, recovery: &RecoveryFacts) -> bool {
    let mut members = cluster.regions.iter().flat_map(|facts| &facts.region.peers);
    members.any(|peer| recovery.named.contains(&peer.store))
}

/// PD waits for a report of every store that it has in service and that was not named.
/// PD: `unsafe_recovery_controller.go:CollectReport`.
fn running<'a>(cluster: &'a Facts<'a>, recovery: &RecoveryFacts, sink: Sink<'_, 'a>) {
    let is_silent = |id: &StoreId| cluster.stores.get(id).is_some_and(StoreFacts::is_silent);
    let dead: Vec<StoreId> = recovery.awaited.iter().copied().filter(is_silent).collect();
    let is_overdue = recovery.lasted_ms.is_some_and(|ms| ms > USUAL_RECOVERY_MS);
    let (code, stores) = match (dead.is_empty(), is_overdue) {
        (false, _) => (Code::RecoveryHangs, dead.as_slice()),
        (true, true) => (Code::RecoveryHangs, recovery.awaited.as_slice()),
        (true, false) => (Code::RecoveryRunning, &[][..]),
    };
    sink(Case::new(code).with(HealthIssue::RecoveryRuns(recovery.stage)));
    stores.iter().for_each(|store| sink(Case::on_store(code, *store)));
}

/// Reports the stores that are out of service, leaving, or short of space.
pub(super) fn stores<'a>(cluster: &'a Facts<'a>, has_lost_majority: bool, sink: Sink<'_, 'a>) {
    for (&id, store) in &cluster.stores {
        let mut report =
            |code, issue: Option<HealthIssue>| sink(Case::on_store(code, id).with(issue));
        let runs = store.runs() == Some(true);
        if store.is_silent() {
            let issue = HealthIssue::HeartbeatStale { store: id, silent_ms: store.silent_ms };
            report(Code::StoreDown, Some(issue));
        } else if !store.is_removed() && store.process.is_some_and(|it| it != Process::Running) {
            report(Code::StoreDown, None);
        }
        let host = host_and_port(&store.meta.address).0;
        if !store.is_removed() && ["0.0.0.0", "[::]"].contains(&host) {
            report(Code::AddressUnusable, None);
        }
        if store.record == Record::Missing && runs {
            report(Code::StoreUnregistered, None);
        }
        if store.status() == Some(StoreStatus::Offline) {
            report(Code::StoreOffline, None);
            // A recovery ends by clearing PD's Region cache, so that the store looks empty.
            // PD: `cluster.go:checkStore`.
            if runs && !store.is_destroyed && (has_lost_majority || cluster.is_recovering()) {
                report(Code::OfflineAtRisk, Some(HealthIssue::OfflineStoreAtRisk(id)));
            }
        }
        if runs && store.slow_score >= Some(SLOW_SCORE) {
            report(Code::StoreSlow, None);
        }
        match store.space.filter(|_| runs) {
            Some(Space::Full) => report(Code::DiskFull, Some(HealthIssue::DiskFull(id))),
            Some(Space::Low) => report(Code::LowSpace, None),
            Some(Space::Enough) if store.is_past_space_ratio => report(Code::LowSpace, None),
            Some(Space::Enough) | None => {}
        }
    }
    for state in &cluster.node_states {
        match state {
            StoreStatus::Disconnected | StoreStatus::Down => sink(Case::new(Code::StoreDown)),
            StoreStatus::Offline => sink(Case::new(Code::StoreOffline)),
            StoreStatus::Up | StoreStatus::Tombstone => {}
        }
    }
}

/// Reports cut links between running nodes, and address lookups that fail.
pub(super) fn connections<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    for (a, b) in &cluster.cuts {
        let stores = [a, b].into_iter().filter_map(|node| match node {
            Node::Store(store) => Some(*store),
            Node::Pd => None,
        });
        if stores.clone().all(|store| cluster.runs(store) == Some(true)) {
            stores.for_each(|store| sink(Case::on_store(Code::NetworkFault, store)));
        }
    }
    for lookup in &cluster.lookups {
        let store = lookup.target;
        if !lookup.is_blacklisted {
            let is_in_vain = cluster.record(store) == Record::Missing;
            let issue = is_in_vain.then_some(HealthIssue::LookedUpInVain { by: lookup.by, store });
            sink(Case::on_store(Code::AddressLookup, store).with(issue));
        } else if cluster.stores.get(&store).is_some_and(StoreFacts::is_up) {
            sink(Case::on_store(Code::StoreBlacklisted, store));
        }
    }
}
