//! Relates decisions to Regions: which Region's messages show a decision, and which decisions get a
//! box among a Region's messages.

use std::ops::RangeInclusive;

use sim::decision::{Decision, DecisionSubject};
use sim::fault::Node;
use sim::sorted::SortedSet;
use sim::{Cluster, EventKind, Millis, Recording, RegionId, StoreId};

use super::{RowItem, SideInput};
use crate::ClusterView;

/// The boxes of one side, in the order of time: its decisions about the recorded Region within
/// `times` that another of the `inputs` would not have made.
pub(super) fn boxes(
    input: &SideInput<'_>,
    inputs: &[SideInput<'_>],
    times: RangeInclusive<Millis>,
) -> Vec<RowItem> {
    let mut boxes = Vec::new();
    for (index, &decision) in input.view.decisions.iter().enumerate() {
        let mut others = inputs.iter().filter(|other| other.cluster != input.cluster);
        if times.contains(&decision.at)
            && others.any(|other| decision.differs_in(&other.view.behaviors))
            && is_about_region(&decision, input.recording)
        {
            boxes.push(RowItem::Decision { decision, index });
        }
    }
    boxes
}

/// Whether a decision is about the recorded Region, or about a store that the Region's peers have
/// sent to. A store's decision counts only if its own peer has.
pub(super) fn is_about_region(decision: &Decision, recording: &Recording) -> bool {
    match (decision.actor, decision.subject) {
        (_, DecisionSubject::Region(region)) => region == recording.region(),
        (Node::Pd, DecisionSubject::Store(store)) => recording.links().any(|(_, to)| to == store),
        (Node::Store(actor), DecisionSubject::Store(store)) => {
            recording.links().any(|link| link == (actor, store))
        }
    }
}

/// The Region that a decision is about. For one about a store, it is a Region that had a member
/// there: `shown` if possible. `view` is that of `cluster` at the shown moment.
pub fn region_of_decision(
    decision: &Decision,
    cluster: &Cluster,
    view: &ClusterView,
    shown: Option<RegionId>,
) -> Option<RegionId> {
    let store = match decision.subject {
        DecisionSubject::Region(region) => return Some(region),
        DecisionSubject::Store(store) => store,
    };
    let (with_member, led) = regions_until(decision, store, cluster);

    // A store looks an address up for the Regions that it leads, so only those record the lookup.
    let rank = |region: &RegionId| {
        let row = view.matrix.row(*region);
        let has_rows = row.is_some_and(|row| row.table.is_some() && !row.is_index);
        (
            led.contains(region),
            row.is_some(),
            shown == Some(*region),
            has_rows,
            std::cmp::Reverse(*region),
        )
    };
    with_member.iter().copied().max_by_key(rank)
}

/// The Regions that have had a member on `store` by the time of the decision, and those that its
/// actor led then.
fn regions_until(
    decision: &Decision,
    store: StoreId,
    cluster: &Cluster,
) -> (SortedSet<RegionId>, SortedSet<RegionId>) {
    let initial = cluster.setup().regions.iter().map(|setup| &setup.region);
    let mut with_member: SortedSet<RegionId> =
        initial.filter(|region| region.peer_on(store).is_some()).map(|region| region.id).collect();
    let mut led = SortedSet::new();

    for event in cluster.events().iter().take_while(|event| event.at <= decision.at) {
        match &event.kind {
            EventKind::MembershipChanged { region, .. } if region.peer_on(store).is_some() => {
                with_member.insert(region.id);
            }
            EventKind::BecameLeader { region, peer, .. } => {
                if decision.actor == Node::Store(peer.store) {
                    led.insert(*region);
                } else {
                    led.remove(region);
                }
            }
            _ => {}
        }
    }
    (with_member, led)
}
