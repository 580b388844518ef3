//! The cures for PD itself: members that are down or lost, and a PD that has lost its data.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::{Code, has_pd_majority};
use sim::tiup::host_and_port;

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::gate::Gate;
use crate::cure::note::note;
use crate::cure::shell;
use crate::cure::waits::StepWait;
use crate::facts::member_lists::{delete_forgotten_steps, forgotten_members};
use crate::findings::{Cause, CureDraft, CureKind, ExplainContext, Explanation, Prognosis};

/// The client addresses of the members that are down.
pub(crate) fn down_members(snapshot: &Snapshot) -> Vec<String> {
    let down = snapshot.pd_members.iter().filter(|(_, is_up)| !**is_up);
    down.map(|(address, _)| address.clone()).collect()
}

/// Whether the only fault of PD's members is that some share an address.
pub(crate) fn only_share_addresses(snapshot: &Snapshot) -> bool {
    down_members(snapshot).is_empty()
        && snapshot.unstarted_pd_members.is_empty()
        && !snapshot.shared_pd_addresses.is_empty()
}

/// The members that are down, and still have a node to start or to remove.
fn deployed_down_members(snapshot: &Snapshot) -> Vec<String> {
    let forgotten = forgotten_members(snapshot);
    down_members(snapshot).into_iter().filter(|address| !forgotten.contains(address)).collect()
}

/// The deployed members that are down, if PD has the majority that it takes to replace them.
fn replaceable_members(snapshot: &Snapshot) -> Vec<String> {
    let down = down_members(snapshot);
    let up = snapshot.pd_members.len() - down.len();
    // Members without an address of their own count towards the size of the cluster, but may have
    // no vote to give.
    let not_up = down.len() + snapshot.hidden_pd_member_count();
    if up > not_up { deployed_down_members(snapshot) } else { Vec::new() }
}

/// The replaceable members that share a host with one of the `lost` stores, and the others.
pub(crate) fn split_by_host(snapshot: &Snapshot, lost: &[StoreId]) -> (Vec<String>, Vec<String>) {
    let stores = lost.iter().filter_map(|id| snapshot.stores.get(id));
    let hosts: Vec<&str> = stores.map(|store| host_and_port(&store.meta.address).0).collect();
    let members = replaceable_members(snapshot).into_iter();
    members.partition(|address| hosts.contains(&host_and_port(address).0))
}

/// Advises starting the members that are down, or else replacing them: one that has lost its data
/// cannot join again while PD lists it. One that never started, or that TiUP has forgotten, has no
/// node to start, and is deleted. PD: `server/join/join.go`.
pub(crate) fn explain_down_members(context: ExplainContext<'_>) -> Explanation {
    let snapshot = context.snapshot;
    let forgotten = forgotten_members(snapshot);
    let member_count = snapshot.pd_members.len() - forgotten.len();
    let down = deployed_down_members(snapshot);
    let unstarted = snapshot.unstarted_pd_members.iter();
    let mut causes: Vec<_> = unstarted.map(|id| Cause::UnstartedMember(*id)).collect();
    if !forgotten.is_empty() {
        causes.push(Cause::MembersWithoutNode(forgotten));
    }

    // PD changes its members only while it has a majority, so the start comes first.
    let mut steps = Vec::new();
    if !down.is_empty() && has_pd_majority(member_count, snapshot.pd_members.len()) {
        steps = vec![
            DeployTask::StartPd(down.clone()).into_step(snapshot),
            StepWait::Members(member_count).into(),
        ];
    }
    steps.extend(delete_unstarted_steps(snapshot));
    // The files do not tell which of the members with one address is gone, if any is.
    if !snapshot.shared_pd_addresses.is_empty() {
        let note = note!("step-check-shared-address");
        steps.push(PlannedCommand::ByHand { note, command: "pd-ctl member".to_owned() });
    }
    let explanation = Explanation::new(Prognosis::Stays)
        .because(causes)
        .cured_by(steps)
        .cured_by(lost_members_cure(context, &down));
    if context.has_finding(Code::PdNoMajority) {
        return explanation;
    }
    explanation
        .with_draft(CureDraft::new(CureKind::FinishRemoval, delete_forgotten_steps(snapshot)))
}

/// The steps for the case that the `down` members are lost for good; none if this finding cannot
/// offer any.
fn lost_members_cure(context: ExplainContext<'_>, down: &[String]) -> Vec<PlannedCommand> {
    let snapshot = context.snapshot;
    // Without a majority, PD cannot change its members, and has to be built anew.
    if context.has_finding(Code::PdNoMajority) {
        return vec![PlannedCommand::RebuildPd];
    }
    if replaceable_members(snapshot).is_empty() {
        return Vec::new();
    }
    if is_kubernetes(snapshot) {
        // The Pods join again by themselves once their members and volumes are deleted.
        let gate = Gate::for_members(down);
        let remove = DeployTask::Remove { stores: Vec::new(), members: down.to_vec(), gate };
        return vec![
            remove.into_step(snapshot),
            StepWait::Members(snapshot.pd_members.len()).into(),
        ];
    }

    // A member on the machine of a lost store is replaced by the cure for that store.
    let silent = &context.plan.failed;
    let (_, members) = split_by_host(snapshot, silent);
    if members.is_empty() {
        return Vec::new();
    }

    let gate = Gate::for_members(&members);
    let mut steps = Vec::new();
    if !silent.is_empty() {
        steps.extend(gate.steps());
        steps.push(PlannedCommand::SeeStoreCures(silent.clone()));
    }
    let additions = add_member_steps(snapshot, members.len());
    steps.push(DeployTask::Remove { stores: Vec::new(), members, gate }.into_step(snapshot));
    steps.extend(additions);
    steps
}

fn delete_unstarted_steps(snapshot: &Snapshot) -> Vec<PlannedCommand> {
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

/// The cures for a PD that has started with empty disks, and so has formed a new cluster. It gets
/// the `cluster_id` that the stores hold, and their reports restore the rest. A PD that started on
/// the wrong directory looks the same, so that is checked first.
pub(crate) fn explain_lost_pd_data(context: ExplainContext<'_>, cluster_id: u64) -> Explanation {
    let url = shell::pd_url(context.snapshot);
    let gate = Gate::for_empty_pd(&url);
    Explanation::new(Prognosis::Stays).cured_by([PlannedCommand::CheckPdData]).cured_by([
        PlannedCommand::RecoverPd { cluster_id, url, gate },
        DeployTask::RestartAll.into_step(context.snapshot),
        StepWait::AllRegions.into(),
    ])
}
