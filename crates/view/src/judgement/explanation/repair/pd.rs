//! The repairs of PD: both methods of TiDB's "PD Recover User Guide", and the replacement of lost
//! members. FIDELITY.md names the source of each step.

use commands::{Condition, Request, Wait};
use sim::command::{MachineCommand, MemberKey};
use sim::health::has_pd_majority;
use sim::ids::{MINUTE, SECOND};
use sim::pd::membership::identity::CLUSTER_ID;
use sim::pd::membership::leader::LEASE_MS;
use sim::tiup::{NodeSelector, TiupAction, node_id};
use sim::{Command, PdCommand, PdMemberId, StoreId};

use super::Repair;
use super::requests::{command_request, matching_stores};
use crate::ClusterView;
use crate::judgement::explanation::without_repeats;
use crate::state::cluster_view::{PdMember, StoreView};

/// The `--alloc-id` for `pd-recover`, which has to be above every ID in the cluster.
const SAFE_ALLOC_ID: u64 = 100_000_000;

/// The repairs for a PD that has lost `lost_count` members for good.
pub(super) fn for_lost_members(lost_count: usize, view: &ClusterView) -> Vec<Repair> {
    let total = view.pd.members.len();
    if lost_count == total {
        return vec![Repair::DeployPd];
    }

    // A scale-out fails unless TiUP, which runs next to PD, reaches every machine that is left.
    let mut repairs = Vec::new();
    let is_cut_off =
        |store: &StoreView| !store.has_lost_machine && view.matrix.is_cut_from_pd(store.id);
    if view.matrix.stores.iter().any(is_cut_off) {
        repairs.push(Repair::Reconnect);
    }
    if has_pd_majority(total - lost_count, total) {
        repairs.push(Repair::ReplacePdMembers(lost_count));
    } else {
        repairs.push(Repair::RestartPdFromSurvivor);
    }
    repairs
}

/// Starts the stopped members that are left. Empty if there is none.
pub(super) fn start_requests(view: &ClusterView) -> Vec<Request> {
    let stopped = member_ids(view, |member| member.can_start);
    if stopped.is_empty() {
        return Vec::new();
    }
    vec![start_request(stopped, view)]
}

/// `start pd` fails at a lost node, so the `members` are named if TiUP still lists one.
fn start_request(members: Vec<PdMemberId>, view: &ClusterView) -> Request {
    if nodes_other_than(&surviving_members(view), view).is_empty() {
        command_request(PdCommand::StartPd)
    } else {
        command_request(PdCommand::StartMembers(members))
    }
}

/// Method 2 of the PD Recover User Guide, from the moment at which the new PD runs.
pub(super) fn cluster_id_requests(view: &ClusterView) -> Vec<Request> {
    let command = PdCommand::RebuildPd { cluster_id: CLUSTER_ID, alloc_id: SAFE_ALLOC_ID };
    pd_recover_requests(view, command.clone(), None)
        .unwrap_or_else(|| recover_and_restart(command, view))
}

/// A command of `pd-recover`, and the restarts that have to follow it. The store `left_out` is
/// not restarted. `None` if no other store runs.
pub(crate) fn pd_recover_requests(
    view: &ClusterView,
    command: PdCommand,
    left_out: Option<StoreId>,
) -> Option<Vec<Request>> {
    let running = matching_stores(view, |store| !store.is_stopped() && Some(store.id) != left_out)?;
    let mut requests = recover_and_restart(command, view);
    // Give PD time to elect a leader.
    requests.push(Request::Wait(Wait::For(LEASE_MS + SECOND)));
    requests.push(command_request(Command::Machine(MachineCommand::Restart(running))));
    Some(requests)
}

/// A `command` of `pd-recover` takes effect only when PD restarts.
fn recover_and_restart(command: PdCommand, view: &ClusterView) -> Vec<Request> {
    let start = start_request(surviving_members(view), view);
    vec![command_request(command), command_request(PdCommand::StopPd), start]
}

/// Method 1 of the PD Recover User Guide. Empty if no member is left.
pub(super) fn survivor_requests(view: &ClusterView) -> Vec<Request> {
    let Some(&survivor) = surviving_members(view).first() else { return Vec::new() };
    let stores = matching_stores(view, |store| !store.is_stopped() || store.waits_for_pd());
    let await_leader =
        Request::Wait(Wait::Until { condition: Condition::PdHasLeader, at_most_ms: MINUTE });

    let mut requests = Vec::new();
    if let Some(stores) = &stores {
        requests.push(command_request(Command::StopStores(stores.clone())));
    }
    let running: Vec<_> = view.pd.running_members().map(|member| member.id).collect();
    if !running.is_empty() {
        requests.push(command_request(PdCommand::StopMembers(running)));
    }

    // The survivor may lack the latest IDs that PD has handed out, so `pd-recover` has to follow.
    requests.extend([
        command_request(PdCommand::ForceNewPdClusterOn(survivor)),
        await_leader.clone(),
        command_request(PdCommand::RecoverPd),
        command_request(PdCommand::StopPd),
        command_request(PdCommand::StartMembers(vec![survivor])),
        await_leader,
    ]);

    // Any other survivor belongs to the old Raft group, and is replaced too.
    requests.extend(node_replacement(&[survivor], view));
    if let Some(stores) = stores {
        requests.push(command_request(Command::StartStores(stores)));
    }
    requests
}

/// Removes the lost nodes, and adds a member for each lost one.
pub(super) fn replacement_requests(view: &ClusterView) -> Vec<Request> {
    // A scale-in deletes a member from PD, but only one that TiUP still lists.
    let unlisted =
        member_ids(view, |member| member.is_lost() && !view.pd.tiup_nodes.contains(&member.id));
    let delete = |member| command_request(PdCommand::DeleteMember(MemberKey::Name(member)));
    let mut requests: Vec<Request> = unlisted.into_iter().map(delete).collect();
    requests.extend(node_replacement(&surviving_members(view), view));
    requests
}

/// The `requests` of a cure. The lost nodes are replaced before the first command for which TiUP
/// has to reach every machine.
pub(super) fn with_lost_nodes_replaced(requests: &[Request], view: &ClusterView) -> Vec<Request> {
    let needs_all_machines = |request: &Request| {
        let Request::Command(Command::Tiup(command)) = request else { return false };
        let is_node_selected = false;
        command.action.must_copy_files_to(is_node_selected)
    };
    let Some(first) = requests.iter().position(needs_all_machines) else {
        return requests.to_vec();
    };
    [&requests[..first], &replacement_requests(view), &requests[first..]].concat()
}

/// Removes the nodes of lost stores and all nodes of PD but the `kept` ones from TiUP's topology,
/// because a scale-out would fail at them. Then gives PD as many members as it has now.
fn node_replacement(kept: &[PdMemberId], view: &ClusterView) -> Vec<Request> {
    let members = nodes_other_than(kept, view).into_iter().map(PdMemberId::address);
    let lost_stores = view.matrix.stores.iter().filter(|store| is_lost_node(store));
    let nodes = without_repeats(
        members.chain(lost_stores.map(|store| node_id(store.engine, &store.address))),
    );

    let mut requests = Vec::new();
    if !nodes.is_empty() {
        let scale_in = TiupAction::ScaleIn { force: true };
        requests.push(command_request(scale_in.on(NodeSelector::At(nodes))));
    }
    // etcd takes one new member at a time. etcd: `server.go:mayAddMember`.
    for new in view.pd.unused_names.iter().take(view.pd.members.len() - kept.len()) {
        let scale_out = TiupAction::ScaleOutPd(vec![new.name()]);
        requests.push(command_request(scale_out.on(NodeSelector::All)));
    }
    requests
}

/// Whether a store's machine is gone, and TiUP still lists its node.
pub(super) fn is_lost_node(store: &StoreView) -> bool {
    store.has_lost_machine && !store.is_destroyed
}

fn surviving_members(view: &ClusterView) -> Vec<PdMemberId> {
    member_ids(view, |member| !member.is_lost())
}

fn member_ids(view: &ClusterView, predicate: impl Fn(&PdMember) -> bool) -> Vec<PdMemberId> {
    view.pd.members.iter().filter(|member| predicate(member)).map(|member| member.id).collect()
}

/// The nodes of PD in TiUP's topology, apart from these `members`.
fn nodes_other_than(members: &[PdMemberId], view: &ClusterView) -> Vec<PdMemberId> {
    view.pd.tiup_nodes.iter().copied().filter(|node| !members.contains(node)).collect()
}
