//! The steps that delete and add members of PD. Where PD's and TiUP's lists differ, they use the
//! tool that still lists the node, because the other one has nothing to act on.

use cluster_snapshot::Snapshot;

use super::commands::PlannedCommand;
use super::deploy::DeployTask;
use super::drafts::{CureDraft, CureKind};
use super::gate::Gate;
use super::note::note;
use super::waits::StepWait;
use crate::facts::member_lists::{down_members, forgotten_members};

/// The steps that delete the forgotten members from PD, by hand if their IDs are unknown.
pub(crate) fn delete_forgotten_steps(snapshot: &Snapshot) -> Vec<PlannedCommand> {
    let delete = |address: String| {
        // An ID that ends in zeros was probably rounded by jq.
        let id = *snapshot.pd_member_ids.get(&address).filter(|id| !id.is_multiple_of(100))?;
        Some(PlannedCommand::DeleteMember(id, Gate::for_members(&[address])))
    };
    let steps: Option<Vec<_>> = forgotten_members(snapshot).into_iter().map(delete).collect();
    steps.unwrap_or_else(|| vec![PlannedCommand::by_hand(note!("step-delete-member-by-name"))])
}

/// The draft that removes these stopped `nodes`, which PD does not list, from TiUP's topology.
pub(crate) fn remove_nodes_draft(snapshot: &Snapshot, nodes: &[String]) -> CureDraft {
    let gate = Gate::for_former_members(nodes);
    let remove = DeployTask::Remove { stores: Vec::new(), members: nodes.to_vec(), gate };
    CureDraft::new(CureKind::FinishRemoval, vec![remove.into_step(snapshot)])
}

pub(crate) fn delete_unstarted_steps(snapshot: &Snapshot) -> Vec<PlannedCommand> {
    let delete = |id: &u64| PlannedCommand::DeleteMember(*id, Gate::for_unstarted_member(*id));
    snapshot.unstarted_pd_members.iter().map(delete).collect()
}

/// The steps that add `count` members with TiUP in place of removed ones. etcd takes one at a time,
/// and only while all others answer. etcd: `server.go:mayAddMember`.
pub(crate) fn add_member_steps(snapshot: &Snapshot, count: usize) -> Vec<PlannedCommand> {
    if count == 0 {
        return Vec::new();
    }
    let mut steps = delete_unstarted_steps(snapshot);
    steps.extend(delete_forgotten_steps(snapshot));
    for number in 1..=count {
        steps.push(PlannedCommand::DescribeMember(number));
        steps.push(DeployTask::ScaleOutPd.into_step(snapshot));
        let members_left = snapshot.pd_members.len() - down_members(snapshot).len();
        steps.push(StepWait::Members(members_left + number).into());
    }
    steps
}
