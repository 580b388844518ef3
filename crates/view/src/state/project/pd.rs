//! PD's panel: recovery, operators, unsolved repairs.

use std::rc::Rc;

use sim::{Cluster, PdMemberId};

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
    // Of regions that still have a peer somewhere.
    let blocked = pd.blocked_regions().filter(|id| cluster.newest_region(*id).is_some());
    let blocked: Vec<BlockedRepair> = blocked
        .filter_map(|region| {
            pd.blocked(region).map(|(peer, why)| BlockedRepair { region, peer, why })
        })
        .collect();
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
