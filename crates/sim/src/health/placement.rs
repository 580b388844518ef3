//! What PD repairs by itself, found by running its rule checker on the facts. A silent store is
//! taken for Down, which it becomes after `max-store-down-time`.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::facts::{Facts, RegionFacts, Space, StoreFacts};
use crate::base::disk::{DiskSpace, TIB};
use crate::base::ids::{Millis, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::base::release::Knobs;
use crate::base::sorted::Order;
use crate::base::store::{DOWN_AFTER, Engine, StoreState, StoreStatus};
pub use crate::pd::outlook::{Hindrance, Shortfall};
use crate::pd::outlook::{NOW, Outlook};
use crate::pd::stores::{StoreRecord, Weights};

/// So many parts of a Region are checked if it reaches across the edges of rules.
const MOST_PARTS: usize = 16;

/// PD's rule checker for the facts of a cluster, or for a variation of them.
pub struct Placement<'a> {
    cluster: &'a Facts<'a>,
    outlook: Outlook<'a>,
    /// Regions with the same rules and the same members end alike, and there may be a million.
    known: BTreeMap<Shape, Rc<Ending>>,
}

/// Where the Region's rules begin, and each member's store and role, and whether it is down.
type Shape = (Key, Vec<(StoreId, PeerRole, bool)>);

/// A Region after PD has done all that it can.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ending {
    /// The rules that it does not meet.
    pub shortfalls: Vec<Shortfall>,
    /// The stores on which it keeps a member that is dead, or should leave.
    pub kept: Vec<StoreId>,
}

impl<'a> Placement<'a> {
    pub fn new(cluster: &'a Facts<'a>, knobs: Knobs) -> Placement<'a> {
        let stores = cluster.stores.iter().filter_map(|(id, store)| Some((*id, record(store)?)));
        let outlook = Outlook::new(knobs, stores.collect(), &cluster.rules);
        Placement { cluster, outlook, known: BTreeMap::new() }
    }

    /// How a Region ends, provided that it has a leader: one ending for each part with rules of its
    /// own, into which PD splits it first.
    pub fn endings(&mut self, facts: &RegionFacts<'_>) -> Vec<Rc<Ending>> {
        let region = facts.region;
        let mut edges = vec![region.start.clone()];
        edges.extend(self.cluster.rules.edges_inside(region));
        edges.push(region.end.clone());
        let parts = if facts.has_range { MOST_PARTS } else { 1 };
        edges.windows(2).take(parts).map(|part| self.ending(region, &part[0], &part[1])).collect()
    }

    fn ending(&mut self, region: &Region, start: &Key, end: &Key) -> Rc<Ending> {
        let Placement { cluster, outlook, known } = self;
        let is_down =
            |peer: &Peer| !cluster.may_answer(*peer) || cluster.peer(peer.id).down_s.is_some();
        let mut members: Vec<_> =
            region.peers.iter().map(|it| (it.store, it.role, is_down(it))).collect();
        members.order();
        let shape = (cluster.rules.start_at(start).clone(), members);
        let ending = known.entry(shape).or_insert_with(|| {
            let down: Vec<Peer> = region.peers.iter().copied().filter(is_down).collect();
            let part = Region { start: start.clone(), end: end.clone(), ..region.clone() };
            let info = outlook.repaired(part, &down);
            let is_bad = |peer: &&Peer| info.is_down(peer.id) || !outlook.stays(peer.store);
            let kept = info.region.peers.iter().filter(is_bad).map(|peer| peer.store).collect();
            Rc::new(Ending { shortfalls: outlook.shortfalls(&info), kept })
        });
        ending.clone()
    }
}

/// The stores that the labels force to hold far more replicas than others, and the label that does.
/// If a location label has as many values as the default rule has replicas, each value gets a
/// replica of every Region, however few stores share it.
pub fn crowded_stores<'a>(cluster: &'a Facts<'_>) -> Option<(&'a str, Vec<StoreId>)> {
    /// Fewer replicas differ by chance.
    const FEW: u64 = 10;
    let rule = cluster.rules.all().iter().find(|rule| rule.is_default())?;
    for (depth, label) in rule.location_labels.iter().enumerate() {
        let mut groups: BTreeMap<Vec<&str>, Vec<(StoreId, u64)>> = BTreeMap::new();
        for store in cluster.in_service(Engine::TiKv) {
            let place = rule.location_labels[..=depth].iter().map(|key| store.meta.label(key));
            groups.entry(place.collect()).or_default().push((store.meta.id, store.region_count?));
        }
        if groups.len() as u64 != rule.count {
            continue;
        }
        // Each store of a smaller group is compared with the average in the largest.
        let largest = groups.values().max_by_key(|group| group.len())?;
        let sum = largest.iter().fold(0_u64, |sum, (_, count)| sum.saturating_add(*count));
        let usual = (sum / largest.len() as u64).max(FEW);
        let smaller = groups.values().filter(|group| group.len() < largest.len()).flatten();
        let crowded = smaller.filter(|(_, count)| count.saturating_sub(usual) >= usual / 2);
        return Some((label, crowded.map(|(store, _)| *store).collect()));
    }
    None
}

/// The record from which the checker draws the same conclusions as from the real one.
fn record(store: &StoreFacts<'_>) -> Option<StoreRecord> {
    let state = match store.status().filter(|_| !store.is_compute)? {
        StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down => StoreState::Up,
        StoreStatus::Offline => StoreState::Offline,
        StoreStatus::Tombstone => StoreState::Tombstone,
    };
    let available_mib = if store.space > Some(Space::Enough) { 0 } else { TIB };
    Some(StoreRecord {
        meta: store.meta.clone(),
        state,
        preparing: false,
        started: Millis::ZERO,
        physically_destroyed: store.is_destroyed,
        down_after_ms: DOWN_AFTER,
        last_heartbeat: (store.runs() != Some(false)).then_some(NOW),
        region_count: 0,
        space: DiskSpace { capacity_mib: TIB, used_mib: 0, available_mib },
        weights: Weights::default(),
        last_event: None,
    })
}
