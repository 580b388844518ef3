//! Finds the Region whose messages show a decision in which two releases differ.

use sim::decision::{Choice, Decision, DecisionSubject};
use sim::fault::Node;
use sim::sorted::SortedSet;
use sim::{Cluster, EventKind, RegionId, StoreId};

use crate::ClusterView;

/// Whether a message or its absence can show this choice. PD's answer to `store delete`, and its
/// judgement that a store is empty, reach no Region.
pub fn shows_in_messages(choice: Choice) -> bool {
    !matches!(
        choice,
        Choice::AcceptedDeletion
            | Choice::RefusedDeletion
            | Choice::TookStoreForEmpty
            | Choice::AwaitedAllRegions
    )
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
