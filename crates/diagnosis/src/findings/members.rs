//! The cures for PD itself: members that are down or lost, and a PD that has lost its data.

use cluster_files::Snapshot;
use sim::health::Code;
use sim::health::log::Message;

use super::{Context, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{Task, is_kubernetes};
use crate::cure::waits::Wait;

/// The client addresses of the members that are down.
pub(super) fn silent<'a>(context: Context<'a>) -> impl Iterator<Item = &'a String> {
    down_in(context.input)
}

fn down_in(input: &Snapshot) -> impl Iterator<Item = &String> {
    input.pd_members.iter().filter(|(_, is_up)| !**is_up).map(|(id, _)| id)
}

/// The members that are down, if the others have the majority that it takes to replace them.
pub(super) fn replaceable(input: &Snapshot) -> Vec<String> {
    let down = Vec::from_iter(down_in(input).cloned());
    if 2 * down.len() < input.pd_members.len() { down } else { Vec::new() }
}

/// Starts the members. One that has lost its data cannot join again while PD lists it.
/// PD: `server/join/join.go`.
pub(super) fn down(context: Context<'_>) -> Explanation {
    let input = context.input;
    let all = input.pd_members.len();
    let start = Task::StartPd(silent(context).cloned().collect()).on(input);
    let explanation =
        Explanation::new(Prognosis::Stays).cured_by([start, Wait::Members(all).into()]);
    let members = replaceable(input);
    if members.is_empty() {
        return explanation.cured_by([PlannedCommand::RebuildPd]);
    }
    if is_kubernetes(input) {
        return explanation.cured_by([Task::ScaleOutPd.on(input), Wait::Members(all).into()]);
    }
    // TiUP's scale-out would fail at the machines of lost stores. Their cure replaces the members.
    if context.has(Code::StoreDown) || context.has(Code::NoMajority) {
        return explanation;
    }
    let new = add(input, members.len());
    explanation
        .cured_by([vec![Task::Remove { stores: Vec::new(), members }.on(input)], new].concat())
}

/// Adds members with TiUP in place of removed ones. etcd takes one at a time, and only while all
/// others answer. etcd: `server.go:mayAddMember`.
pub(super) fn add(input: &Snapshot, count: usize) -> Vec<PlannedCommand> {
    let left = input.pd_members.len() - count;
    let one = |number: usize| {
        let joined = Wait::Members(left + number).into();
        [PlannedCommand::DescribeMember(number), Task::ScaleOutPd.on(input), joined]
    };
    (1..=count).flat_map(one).collect()
}

/// Whether PD refuses stores for their cluster ID, and shows no store of its own.
pub(super) fn may_have_lost_data(context: Context<'_>) -> bool {
    let mut messages = context.input.sightings.iter().map(|sighting| sighting.message);
    context.input.stores.is_empty() && messages.any(|it| it == Message::ClusterIdMismatch)
}

/// A PD with empty disks has formed a new cluster. It gets the ID that the stores hold, and they
/// bring the rest. A PD that only seems empty looks the same, so that is checked first.
pub(super) fn data_lost(context: Context<'_>, cluster_id: Option<u64>) -> Explanation {
    Explanation::new(Prognosis::Stays).cured_by([PlannedCommand::CheckPdData]).cured_by([
        PlannedCommand::RecoverPd(cluster_id),
        Task::RestartAll.on(context.input),
        Wait::AllRegions.into(),
    ])
}
