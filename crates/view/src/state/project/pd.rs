//! PD's panel: recovery, operators, unsolved repairs.

use std::rc::Rc;

use sim::{Cluster, PdMemberId, RegionId};

use super::{EventCounts, kept, kept_one};
use crate::state::cluster_view::{
    BlockedRepair, MemberRole, OperatorView, PdMember, PdPanel, Recovery, StoreProgress,
};

pub(super) fn panel(
    cluster: &Cluster,
    tally: &EventCounts,
    last: Option<&Rc<PdPanel>>,
) -> Rc<PdPanel> {
    let pd = cluster.pd();
    let operators: Vec<OperatorView> = pd
        .operators()
        .map(|operator| OperatorView {
            region: operator.region,
            name: operator.name,
            steps: operator.steps.iter().map(ToString::to_string).collect(),
            since: operator.created_at,
        })
        .collect();
    let blocked = Vec::from_iter(pd.blocked_regions().filter_map(|it| blocked(cluster, it, tally)));
    let members = Vec::from_iter(pd.members().all().map(|id| member(cluster, id)));
    let new = PdPanel {
        is_serving: pd.is_serving(),
        gives_timestamps: pd.gives_timestamps(),
        members: kept(last.map(|panel| &panel.members), &members),
        recovery: recovery(cluster, tally, last),
        operators: kept(last.map(|panel| &panel.operators), &operators),
        blocked: kept(last.map(|panel| &panel.blocked), &blocked),
    };
    kept_one(last, new)
}

/// `None` for a Region that has no peer left anywhere.
fn blocked(cluster: &Cluster, region: RegionId, tally: &EventCounts) -> Option<BlockedRepair> {
    let (members, (peer, why)) = (cluster.newest_region(region)?, cluster.pd().blocked(region)?);
    let since = tally.blocked_at.get(&region);
    let has_new_store = tally.started_at.iter().any(|(store, at)| {
        since < Some(at)
            && members.peer_on(*store).is_none()
            && cluster.store(*store).is_some_and(|it| it.is_running())
    });
    Some(BlockedRepair { region, peer, why, has_new_store })
}

fn member(cluster: &Cluster, id: PdMemberId) -> PdMember {
    let role = match cluster.pd().leader() {
        _ if !cluster.pd().members().is_running(id) => MemberRole::Stopped,
        Some(leader) if leader == id => MemberRole::Leader,
        Some(_) => MemberRole::Follower,
        None => MemberRole::Leaderless,
    };
    let zone = cluster.setup().pd_zones.get(&id).map_or("", String::as_str);
    PdMember { id, role, zone: zone.into() }
}

fn recovery(cluster: &Cluster, tally: &EventCounts, last: Option<&Rc<PdPanel>>) -> Recovery {
    let last = last.map(|panel| &panel.recovery);
    let recovery = cluster.pd().recovery();
    let stores: Vec<StoreProgress> =
        recovery.progress().map(|(store, progress)| StoreProgress { store, progress }).collect();
    Recovery {
        stage: recovery.stage(),
        since: tally.stage_since,
        stages: kept(last.map(|recovery| &recovery.stages), &tally.stages),
        stores: kept(last.map(|recovery| &recovery.stores), &stores),
    }
}
