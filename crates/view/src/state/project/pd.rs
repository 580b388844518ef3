//! Builds the view of PD: its members, unsafe recovery, operators and blocked repairs.

use std::rc::Rc;
use std::sync::Arc;

use sim::command::Halt;
use sim::location::label_value;
use sim::pd::operators::steps::OpStep;
use sim::pd::unsafe_recovery::RecoveryError;
use sim::placement::Rule;
use sim::region::PeerRole;
use sim::release::{FailedStoresFrom, OnlineRecovery};
use sim::store::Engine;
use sim::{Cluster, PdMemberId, RegionId, StoreId};

use super::{EventCounts, reuse_if_equal, reuse_slice_if_equal};
use crate::state::cluster_view::{
    BlockedRepair, MemberRole, OperatorView, PdMember, PdView, RecoveryView, RepairsOff,
    StoreProgress,
};
use crate::state::groups::Group;

/// PD's current view, which shares its unchanged parts with `previous`.
pub(super) fn pd_view(
    cluster: &Cluster,
    counts: &EventCounts,
    previous: Option<&Rc<PdView>>,
) -> Rc<PdView> {
    let pd = cluster.pd();
    let operators: Vec<OperatorView> = pd
        .operators()
        .map(|operator| OperatorView {
            region: operator.region,
            name: operator.name,
            store: changed_store(&operator.steps),
            source: operator.steps.iter().find_map(|step| {
                let OpStep::RemovePeer(peer) = step else { return None };
                Some(peer.store)
            }),
            adds_replica: operator.steps.iter().any(|step| matches!(step, OpStep::AddLearner(_))),
            steps: operator.steps.iter().map(ToString::to_string).collect(),
            since: operator.created_at,
        })
        .collect();
    let blocked: Vec<_> =
        pd.blocked_regions().filter_map(|region| blocked_repair(cluster, region, counts)).collect();
    let members: Vec<_> = pd.members().all().map(|id| member_view(cluster, id)).collect();
    let once_in_the_way = counts.rejected_for.iter().filter_map(|region| pd.region(*region));
    let in_the_way: Vec<_> =
        once_in_the_way.filter(|info| info.has_refused).map(|info| info.region.clone()).collect();

    let repairs_off = if pd.halt() == Halt::Halted {
        Some(RepairsOff::Halted)
    } else if pd.config().replica_schedule_limit == 0 {
        Some(RepairsOff::LimitZero)
    } else {
        None
    };

    let mut voter_rules = pd.rules().iter().filter(|rule| rule.role.peer_role() == PeerRole::Voter);
    let ignores_zones =
        voter_rules.all(|rule| rule.location_labels.is_empty() && rule.constraints.is_empty());

    let is_in_force =
        |rule: &Rule| pd.rule_set().in_force().any(|other| other.name() == rule.name());
    let tikv_rules = pd.rules().iter().filter(|rule| rule.engine() == Engine::TiKv);
    let tikv_rules: Vec<_> = tikv_rules.filter(|rule| is_in_force(rule)).cloned().collect();
    let replicas_beside = |rule: &Arc<Rule>| {
        let together = pd.rule_set().at(&rule.start).iter();
        let on_tikv = together.filter(|other| other.engine() == Engine::TiKv);
        on_tikv.fold(0, |sum: u64, other| sum.saturating_add(other.count))
    };

    let new = PdView {
        most_tikv_replicas: tikv_rules.iter().map(replicas_beside).max().unwrap_or(0),
        repairs_off,
        ignores_zones,
        tikv_rules: reuse_slice_if_equal(previous.map(|view| &view.tikv_rules), &tikv_rules),
        is_serving: pd.is_serving(),
        has_empty_disks: pd.has_empty_disks(),
        has_majority: pd.members().has_majority(),
        gives_timestamps: pd.gives_timestamps(),
        members: reuse_slice_if_equal(previous.map(|view| &view.members), &members),
        tiup_nodes: pd.members().listed_by_tiup().collect(),
        unused_names: pd.members().unused_names().collect(),
        recovery: recovery_view(cluster, counts, previous),
        operators: reuse_slice_if_equal(previous.map(|view| &view.operators), &operators),
        blocked_repairs: reuse_slice_if_equal(previous.map(|view| &view.blocked_repairs), &blocked),
        regions_in_the_way: reuse_slice_if_equal(
            previous.map(|view| &view.regions_in_the_way),
            &in_the_way,
        ),
    };
    reuse_if_equal(previous, new)
}

/// See [`OperatorView::store`]. An operator that moves a replica adds the new one first.
fn changed_store(steps: &[OpStep]) -> Option<StoreId> {
    if let [OpStep::TransferLeader { to, .. }] = steps {
        return Some(*to);
    }
    steps.iter().find_map(|step| {
        let (OpStep::AddLearner(peer) | OpStep::RemovePeer(peer)) = step else { return None };
        Some(peer.store)
    })
}

/// Why PD cannot repair a Region; `None` if it is not blocked, or has no peer left anywhere.
fn blocked_repair(
    cluster: &Cluster,
    region: RegionId,
    counts: &EventCounts,
) -> Option<BlockedRepair> {
    let newest = cluster.newest_region(region)?;
    let (peer, reason) = cluster.pd().blocked(region)?;

    // PD's reason may be outdated: a store that has started since PD reported the blocked repair,
    // and has no peer of the Region, may be able to take the replica.
    let blocked_at = counts.blocked_at.get(&region);
    let has_new_store = counts.started_at.iter().any(|(store, started_at)| {
        Some(started_at) > blocked_at
            && newest.peer_on(*store).is_none()
            && cluster.store(*store).is_some_and(|store| store.is_running())
    });
    Some(BlockedRepair { region, peer, reason, has_new_store })
}

/// The role and the place of one PD server. It is in no group unless the setup says so.
fn member_view(cluster: &Cluster, id: PdMemberId) -> PdMember {
    let role = match cluster.pd().leader() {
        _ if !cluster.pd().members().is_running(id) => MemberRole::Stopped,
        Some(leader) if leader == id => MemberRole::Leader,
        Some(_) => MemberRole::Follower,
        None => MemberRole::Leaderless,
    };
    let places = cluster.places();
    let place = places.of_pd_member(id).cloned().unwrap_or_default();
    let address = place.address.as_deref();
    PdMember {
        id,
        role,
        can_start: cluster.pd().members().startable().any(|member| member == id),
        zone: label_value(&place.labels, places.widest_label()).into(),
        groups: Group::all_of_node(places, &place.labels, address),
        name: places.pd_names().name(id),
    }
}

/// The stage of unsafe recovery and each store's progress in it. Unchanged lists are shared with
/// `previous`.
fn recovery_view(
    cluster: &Cluster,
    counts: &EventCounts,
    previous: Option<&Rc<PdView>>,
) -> RecoveryView {
    let previous = previous.map(|view| &view.recovery);
    let recovery = cluster.pd().recovery();
    let stores: Vec<StoreProgress> =
        recovery.progress().map(|(store, progress)| StoreProgress { store, progress }).collect();
    let behaviors = cluster.behaviors();
    RecoveryView {
        is_offered: behaviors.online_recovery == OnlineRecovery::Staged,
        can_auto_detect: behaviors.failed_stores_from != FailedStoresFrom::Command,
        has_named_stores: recovery.failed_stores().next().is_some(),
        stage: recovery.stage(),
        has_timed_out: matches!(recovery.error(), Some(RecoveryError::Timeout { .. })),
        since: counts.stage_since,
        stages: reuse_slice_if_equal(previous.map(|recovery| &recovery.stages), &counts.stages),
        stores: reuse_slice_if_equal(previous.map(|recovery| &recovery.stores), &stores),
    }
}
