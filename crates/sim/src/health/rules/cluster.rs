//! Health rules for PD, the stores, and the connections between them. Each rule passes the faults
//! that it finds to `sink`, as cases.

use super::{Case, Sink};
use crate::base::ids::{MINUTE, StoreId};
use crate::base::release::OnlineRecovery;
use crate::base::store::{SLOW_SCORE, StoreStatus};
use crate::health::facts::{
    Facts, LeaderState, ProcessState, RecoveryFacts, SpaceState, StoreFacts, StoreRecordState,
};
use crate::health::finding::Code;
use crate::health::quorum::has_pd_majority;
use crate::proto::event::RecoveryStage;
use crate::proto::fault::Node;
use crate::proto::health::HealthIssue;
use crate::proto::tiup::host_and_port;

/// A recovery has at most seven stages, and each usually takes two store heartbeats of 10 s.
const USUAL_RECOVERY_MS: u64 = 3 * MINUTE;

/// Reports problems of PD itself, the state of unsafe recovery, and settings that stop scheduling.
/// `has_lost_majority` says whether any Region has lost its majority.
pub(super) fn check_pd<'a>(cluster: &'a Facts<'a>, has_lost_majority: bool, sink: Sink<'_, 'a>) {
    if cluster.is_pd_serving == Some(false) && !cluster.is_pd_handing_over {
        sink(Case::new(Code::PdUnavailable).with_issue(HealthIssue::PdSilent));
    }
    match cluster.pd_members {
        // If PD is known to have a leader, a count without a majority is mistaken.
        Some((up, total)) if !has_pd_majority(up, total) && !cluster.has_pd_leader => {
            sink(Case::new(Code::PdNoMajority))
        }
        Some((up, total)) if up < total => sink(Case::new(Code::PdMemberDown)),
        Some(_) | None => {}
    }
    if cluster.do_pd_members_differ {
        sink(Case::new(Code::PdMembersDiffer));
    }
    if cluster.has_no_regions {
        sink(Case::new(Code::PdNoRegions));
    }
    if cluster.is_pd_new {
        sink(Case::new(Code::PdLeaderNew));
    }

    check_recovery(cluster, has_lost_majority, sink);
    check_scheduling(cluster, sink);
}

/// Reports an unsafe recovery that is running, has failed, or may have damaged tables.
/// `has_lost_majority` says whether any Region has lost its majority.
fn check_recovery<'a>(cluster: &'a Facts<'a>, has_lost_majority: bool, sink: Sink<'_, 'a>) {
    let Some(recovery) = &cluster.recovery else { return };
    // A failed recovery matters only while there may be something left to recover.
    let needs_retry = recovery.stage == RecoveryStage::Failed
        && (has_lost_majority || !cluster.knows_regions || has_members_left(cluster, recovery));
    if recovery.stage.is_running() {
        check_running_recovery(cluster, recovery, sink);
    } else if needs_retry {
        sink(Case::new(Code::RecoveryFailed));
        for store in &recovery.blocking_stores {
            sink(Case::on_store(Code::RecoveryFailed, *store));
        }
    }

    // The next attempt checks the tables anyway, but does not show the empty Regions of this one.
    if needs_retry && !recovery.has_created_empty_regions {
        return;
    }
    if recovery.has_created_empty_regions || recovery.affects_metadata {
        sink(Case::new(Code::RecoveryDamage));
    }
    for table in &recovery.affected_tables {
        sink(Case { table: Some(*table), ..Case::new(Code::RecoveryDamage) });
    }
}

/// Reports the settings that keep PD from scheduling: `halt-scheduling`, a schedule limit of 0, and
/// evictions of leaders. Also reports the work that is stuck.
fn check_scheduling<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let scheduling = &cluster.scheduling;
    // A running recovery halts scheduling by design, and has a finding of its own.
    if scheduling.is_halted == Some(true) && !cluster.is_recovering() {
        sink(Case::new(Code::SchedulingHalted));
    }
    let limits = [scheduling.leader_limit, scheduling.region_limit, scheduling.replica_limit];
    if limits.contains(&Some(0)) {
        sink(Case::new(Code::LimitZero));
    }
    if scheduling.has_evict_leader == Some(true) {
        // One case without a store, since the input may not say which stores are evicted.
        sink(Case::new(Code::EvictLeader));
        for store in &scheduling.evicted_stores {
            sink(Case::on_store(Code::EvictLeader, *store));
        }
    }
    for store in &scheduling.slow_evicted_stores {
        sink(Case::on_store(Code::SlowStoreEvicted, *store));
    }
    for store in &cluster.stores_with_stuck_work {
        sink(Case::on_store(Code::WorkStuck, *store));
    }
}

/// Whether Regions still have members on the stores that a recovery has named.
fn has_members_left(cluster: &Facts<'_>, recovery: &RecoveryFacts) -> bool {
    let mut members = cluster.regions.iter().flat_map(|facts| &facts.region.peers);
    members.any(|peer| recovery.named_stores.contains(&peer.store))
}

/// Reports a running recovery. It hangs if it is overdue or waits for a dead store: PD needs a
/// report from every store in service that the command did not name.
/// PD: `unsafe_recovery_controller.go:CollectReport`.
fn check_running_recovery<'a>(
    cluster: &'a Facts<'a>,
    recovery: &RecoveryFacts,
    sink: Sink<'_, 'a>,
) {
    let is_silent = |id: &StoreId| cluster.stores.get(id).is_some_and(StoreFacts::is_silent);
    let dead: Vec<StoreId> = recovery.awaited_stores.iter().copied().filter(is_silent).collect();
    let is_overdue = recovery.elapsed_ms.is_some_and(|ms| ms > USUAL_RECOVERY_MS);
    let (code, blocking_stores) = if !dead.is_empty() {
        (Code::RecoveryHangs, dead.as_slice())
    } else if is_overdue {
        // No store is known to be dead, so any of those that have not reported may be at fault.
        (Code::RecoveryHangs, recovery.awaited_stores.as_slice())
    } else {
        (Code::RecoveryRunning, [].as_slice())
    };

    sink(Case::new(code).with_issue(HealthIssue::RecoveryRuns(recovery.stage)));
    for store in blocking_stores {
        sink(Case::on_store(code, *store));
    }
}

/// Reports the stores that are down, misconfigured, leaving, slow or short of space.
/// `has_lost_majority` says whether any Region has lost its majority, and so needs a recovery.
pub(super) fn check_stores<'a>(
    cluster: &'a Facts<'a>,
    has_lost_majority: bool,
    sink: Sink<'_, 'a>,
) {
    for (&id, store) in &cluster.stores {
        let mut report =
            |code, issue: Option<HealthIssue>| sink(Case::on_store(code, id).with_issue(issue));
        let is_running = store.is_running() == Some(true);

        if store.is_silent() {
            let issue = HealthIssue::HeartbeatStale { store: id, silent_ms: store.silent_ms };
            report(Code::StoreDown, Some(issue));
        } else if !store.is_removed()
            && store.process.is_some_and(|process| process != ProcessState::Running)
        {
            // PD has not noticed this yet, so there is no issue that it could report.
            report(Code::StoreDown, None);
        }

        // Other nodes cannot connect to a wildcard address.
        let (host, _port) = host_and_port(&store.meta.address);
        if !store.is_removed() && ["0.0.0.0", "[::]"].contains(&host) {
            report(Code::AddressUnusable, None);
        }
        if store.record == StoreRecordState::Missing && is_running {
            report(Code::StoreUnregistered, None);
        }
        if store.status() == Some(StoreStatus::Offline) {
            report(Code::StoreOffline, None);
            // A recovery ends by clearing PD's Region cache. The store then looks empty, and PD may
            // make it a Tombstone although it has data. PD: `cluster.go:checkStore`.
            // The offline repair of older releases leaves that cache alone.
            let has_online_recovery = cluster
                .behaviors
                .is_none_or(|behaviors| behaviors.online_recovery == OnlineRecovery::Staged);
            let is_recovery_ahead =
                (has_lost_majority && has_online_recovery) || cluster.is_recovering();
            if is_running && !store.is_destroyed && is_recovery_ahead {
                report(Code::OfflineAtRisk, Some(HealthIssue::OfflineStoreAtRisk(id)));
            }
        }

        // The disk figures of a store that does not run may be outdated. They are only evidence of
        // why it is down.
        if is_running {
            check_disk(id, store, sink);
        }
    }

    for store in &cluster.stores_sharing_addresses {
        sink(Case::on_store(Code::AddressShared, *store));
    }
    for store in &cluster.running_given_up_stores {
        sink(Case::on_store(Code::GivenUpStoreRuns, *store));
    }
    // Until the recovery has succeeded, the nodes have to stay: their data may still be needed.
    if !has_lost_majority && !cluster.is_recovering() {
        for &store in &cluster.deployed_given_up_nodes {
            sink(Case { store, ..Case::new(Code::GivenUpNodeDeployed) });
        }
    }
}

/// Reports the nodes that only TiUP shows to be in trouble.
pub(super) fn check_nodes<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    for role in &cluster.down_node_roles {
        sink(Case::new(if role.is_some() { Code::NodeDown } else { Code::OtherNodeDown }));
    }

    // TiUP's list may show nodes that are not among the stores.
    for state in &cluster.node_states {
        match state {
            StoreStatus::Disconnected | StoreStatus::Down => sink(Case::new(Code::StoreDown)),
            StoreStatus::Offline => sink(Case::new(Code::StoreOffline)),
            StoreStatus::Up | StoreStatus::Tombstone => {}
        }
    }
}

/// Reports a running store whose disk is slow, full or low on space.
fn check_disk(id: StoreId, store: &StoreFacts<'_>, sink: Sink<'_, '_>) {
    if store.slow_score.is_some_and(|score| score >= SLOW_SCORE) {
        sink(Case::on_store(Code::StoreSlow, id));
    }
    match store.space {
        Some(SpaceState::Full) => {
            sink(Case::on_store(Code::DiskFull, id).with_issue(HealthIssue::DiskFull(id)));
        }
        Some(SpaceState::Low) => sink(Case::on_store(Code::LowSpace, id)),
        // PD exempts a store with few Regions from `low-space-ratio`, but its disk is as full.
        Some(SpaceState::Enough) if store.is_past_space_ratio => {
            sink(Case::on_store(Code::LowSpace, id));
        }
        Some(SpaceState::Enough) | None => {}
    }
}

/// Reports cut links between running nodes, and address lookups that fail.
pub(super) fn check_connections<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    for (a, b) in &cluster.cut_links {
        let stores = [a, b].into_iter().filter_map(|node| match node {
            Node::Store(store) => Some(*store),
            Node::Pd => None,
        });
        // A cut link only matters while both of its ends run.
        if stores.clone().all(|store| cluster.is_running(store) == Some(true)) {
            stores.for_each(|store| sink(Case::on_store(Code::NetworkFault, store)));
        }
    }

    for &(a, b) in cluster.message_losses.total_drops.keys() {
        let do_both_run = [a, b].iter().all(|store| cluster.is_running(*store) == Some(true));
        if do_both_run && is_as_good_as_cut(cluster, a, b) {
            sink(Case::on_store(Code::NetworkFault, a));
            sink(Case::on_store(Code::NetworkFault, b));
        }
    }

    for lookup in &cluster.failed_lookups {
        let store = lookup.target;
        if !lookup.is_blacklisted {
            let mut case = Case::on_store(Code::AddressLookup, store);
            // Without a record in PD the lookup can never succeed, so the health check lists it.
            if cluster.store_record(store) == StoreRecordState::Missing {
                case = case.with_issue(HealthIssue::LookedUpInVain { by: lookup.by, store });
            }
            sink(case);
        } else if cluster.stores.get(&store).is_some_and(StoreFacts::is_up) {
            // The asking store takes the target for a Tombstone, and has stopped asking. That is a
            // fault only if the target is in fact alive.
            sink(Case::on_store(Code::StoreBlacklisted, store));
        }
    }
}

/// Whether a link drops all messages of some Region, or all log entries of its leader.
fn is_as_good_as_cut(cluster: &Facts<'_>, from: StoreId, to: StoreId) -> bool {
    let losses = &cluster.message_losses;
    cluster.regions.iter().any(|facts| {
        let region = facts.region;
        let drops_entries = |leader: StoreId, member: StoreId| {
            facts.leader == LeaderState::Elected(leader)
                && region.peer_on(member).is_some()
                && losses.drops_entries(region.id, leader, member)
        };
        losses.drops((from, to), None, region.id)
            || drops_entries(from, to)
            || drops_entries(to, from)
    })
}
