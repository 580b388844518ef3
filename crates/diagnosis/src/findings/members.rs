//! The cures for PD itself: members that are down or lost, and a PD that has lost its data.

use cluster_files::Snapshot;
use sim::health::Code;
use text::text;

use super::{Context, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{Task, is_kubernetes};
use crate::cure::waits::Wait;

/// The client addresses of the members that are down.
pub(super) fn silent(input: &Snapshot) -> Vec<String> {
    let down = input.pd_members.iter().filter(|(_, is_up)| !**is_up);
    down.map(|(address, _)| address.clone()).collect()
}

/// The members that are down, if the others have the majority that it takes to replace them.
pub(super) fn replaceable(input: &Snapshot) -> Vec<String> {
    let down = silent(input);
    let up = input.pd_members.len() - down.len();
    if down.len() + input.unstarted_pd_members.len() < up { down } else { Vec::new() }
}

/// Starts the members that are down, or else replaces them: one that has lost its data cannot join
/// again while PD lists it. One that never started has no node to start, and is deleted.
/// PD: `server/join/join.go`.
pub(super) fn down(context: Context<'_>) -> Explanation {
    let Context { input, lang, .. } = context;
    let (all, down) = (input.pd_members.len(), silent(input));
    let unstarted = input.unstarted_pd_members.iter();
    let causes = unstarted.map(|id| text!(lang, "cause-unstarted", id));

    // PD changes its members only while it has a majority, so the start comes first.
    let mut steps = Vec::new();
    if !down.is_empty() {
        steps = vec![Task::StartPd(down.clone()).on(input), Wait::Members(all).into()];
    }
    steps.extend(delete_unstarted(input));
    let explanation = Explanation::new(Prognosis::Stays).because(causes).cured_by(steps);

    if context.has(Code::PdNoMajority) {
        return explanation.cured_by([PlannedCommand::RebuildPd]);
    }
    if replaceable(input).is_empty() {
        return explanation;
    }
    if is_kubernetes(input) {
        return explanation.cured_by([Task::ScaleOutPd.on(input), Wait::Members(all).into()]);
    }
    // TiUP's scale-out would fail at the machines of lost stores. Their cure replaces the members.
    if context.has(Code::StoreDown) || context.has(Code::NoMajority) {
        return explanation;
    }
    let new = add(input, down.len());
    let removal = Task::Remove { stores: Vec::new(), members: down }.on(input);
    explanation.cured_by([vec![removal], new].concat())
}

fn delete_unstarted(input: &Snapshot) -> Vec<PlannedCommand> {
    input.unstarted_pd_members.iter().copied().map(PlannedCommand::DeleteMember).collect()
}

/// Adds members with TiUP in place of removed ones. etcd takes one at a time, and only while all
/// others answer. etcd: `server.go:mayAddMember`.
pub(super) fn add(input: &Snapshot, count: usize) -> Vec<PlannedCommand> {
    if count == 0 {
        return Vec::new();
    }
    let mut steps = delete_unstarted(input);
    for number in 1..=count {
        steps.push(PlannedCommand::DescribeMember(number));
        steps.push(Task::ScaleOutPd.on(input));
        steps.push(Wait::Members(input.pd_members.len() - count + number).into());
    }
    steps
}

/// A PD with empty disks has formed a new cluster. It gets the ID that the stores hold, and they
/// bring the rest. A PD that only seems empty looks the same, so that is checked first.
pub(super) fn data_lost(context: Context<'_>, cluster_id: u64) -> Explanation {
    Explanation::new(Prognosis::Stays).cured_by([PlannedCommand::CheckPdData]).cured_by([
        PlannedCommand::RecoverPd(cluster_id),
        Task::RestartAll.on(context.input),
        Wait::AllRegions.into(),
    ])
}
