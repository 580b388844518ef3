//! Compares PD's members with TiUP's PD nodes. Each difference is repaired with the tool that still
//! lists the node, because the other one has nothing to act on.

use cluster_snapshot::Snapshot;
use cluster_snapshot::topology::DisplayScope;
use sim::sorted::SortedSet;
use sim::tiup::TiupRole;

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::gate::Gate;
use crate::cure::note::{NoteValue, note};
use crate::findings::stores::down_nodes;
use crate::findings::{Cause, CureDraft, CureKind, Explanation, Prognosis};

/// The PD nodes that only one of the two lists has.
#[derive(Default)]
pub(crate) struct MemberDifferences {
    /// `scale-in --force` leaves such a member if PD has no majority at the time.
    /// TiUP: `operation/scale_in.go`.
    pub(crate) only_in_pd: UnmatchedNodes,
    /// `pd-ctl member delete` leaves such a node, and so does a scale-out that fails.
    pub(crate) only_in_tiup: UnmatchedNodes,
}

/// The client addresses of some PD nodes.
#[derive(Default)]
pub(crate) struct UnmatchedNodes {
    pub(crate) down: Vec<String>,
    /// Those that run, or whose health the files do not show.
    pub(crate) others: Vec<String>,
}

impl UnmatchedNodes {
    fn new<'a>(
        addresses: impl Iterator<Item = &'a String>,
        is_down: impl Fn(&String) -> bool,
    ) -> UnmatchedNodes {
        let (down, others) = addresses.cloned().partition(is_down);
        UnmatchedNodes { down, others }
    }
}

impl MemberDifferences {
    /// Compares the lists. The result is empty if one is missing, or if PD and TiUP seem to know
    /// the same nodes by different addresses.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> MemberDifferences {
        let topology = &snapshot.topology;
        let nodes = topology.nodes.iter().filter(|(_, node)| node.role() == Some(TiupRole::Pd));
        let nodes: SortedSet<&String> = nodes.map(|(id, _)| id).collect();
        // Without `pd-ctl health`, `pd_members` is only a copy of TiUP's rows.
        let members: SortedSet<&String> = if snapshot.listed_pd_members.is_empty() {
            snapshot.pd_members.keys().collect()
        } else {
            snapshot.listed_pd_members.iter().collect()
        };
        let mut only_in_pd = UnmatchedNodes::new(members.difference(&nodes).copied(), |id| {
            snapshot.pd_members.get(id) == Some(&false)
        });
        let mut only_in_tiup = UnmatchedNodes::new(nodes.difference(&members).copied(), |id| {
            topology.nodes[id].is_down()
        });

        let has_all_pd_nodes = topology.scope == Some(DisplayScope::SomeRoles)
            || down_nodes::lists_all_nodes(snapshot);
        // A node can advertise another address than the one that TiUP knows it by. Then only the
        // counts can be compared, and no node is known to be down in both lists.
        if !members.is_subset(&nodes) && !nodes.is_subset(&members) {
            if members.len() == nodes.len() || !has_all_pd_nodes {
                return MemberDifferences::default();
            }
            only_in_pd.others.append(&mut only_in_pd.down);
            only_in_tiup.others.append(&mut only_in_tiup.down);
        }
        if members.is_disjoint(&nodes) {
            return MemberDifferences::default();
        }
        if !has_all_pd_nodes {
            only_in_pd = UnmatchedNodes::default();
        }
        // A member without an address of its own may be any of TiUP's nodes.
        if snapshot.hidden_pd_member_count() > 0 {
            only_in_tiup = UnmatchedNodes::default();
        }
        MemberDifferences { only_in_pd, only_in_tiup }
    }

    /// Whether one of the nodes is not known to be down, so that no other finding reports it.
    pub(crate) fn may_any_run(&self) -> bool {
        !self.only_in_pd.others.is_empty() || !self.only_in_tiup.others.is_empty()
    }
}

/// The members that are down, and for which TiUP has no node.
pub(crate) fn forgotten_members(snapshot: &Snapshot) -> Vec<String> {
    MemberDifferences::from_snapshot(snapshot).only_in_pd.down
}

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

/// Explains the unmatched nodes that may be running. The operator decides whether to keep them.
pub(crate) fn explain_running_nodes(snapshot: &Snapshot) -> Explanation {
    let MemberDifferences { only_in_pd, only_in_tiup } = MemberDifferences::from_snapshot(snapshot);
    let (note, cause) = if only_in_pd.others.is_empty() {
        let nodes = NoteValue::short_list(&only_in_tiup.others);
        (note!("step-check-foreign-pd", nodes), Cause::NodesWithoutMember(only_in_tiup.others))
    } else {
        (note!("step-check-unmanaged-member"), Cause::MembersWithoutNode(only_in_pd.others))
    };
    Explanation::new(Prognosis::Stays).because([cause]).cured_by([PlannedCommand::by_hand(note)])
}
