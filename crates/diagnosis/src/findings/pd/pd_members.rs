//! The cures for PD itself: members that are down or lost, and a PD that has lost its data.

use cluster_snapshot::Snapshot;
use sim::health::{Code, has_pd_majority};

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::drafts::{CureDraft, CureKind};
use crate::cure::gate::Gate;
use crate::cure::member_steps::{add_member_steps, delete_forgotten_steps, delete_unstarted_steps};
use crate::cure::note::{NoteValue, note};
use crate::cure::shell;
use crate::cure::waits::StepWait;
use crate::facts::member_lists::{
    MemberDifferences, deployed_down_members, down_members, forgotten_members, replaceable_members,
    split_by_host,
};
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Whether the only fault of PD's members is that some share an address.
pub(crate) fn only_share_addresses(snapshot: &Snapshot) -> bool {
    down_members(snapshot).is_empty()
        && snapshot.unstarted_pd_members.is_empty()
        && !snapshot.shared_pd_addresses.is_empty()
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
