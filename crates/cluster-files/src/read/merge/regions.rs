//! Merges the descriptions of Regions from all files. As when PD loads Regions, the newest epoch
//! wins. A Region's *peer status* is its leader, and its down and pending peers.
//! A *masked* file is an anonymised export that this crate has written.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use sim::region::{Key, Peer, Region};
use sim::{PeerId, RegionId, StoreId};

use crate::read::parsed_region::{ParsedRegion, RegionDetailLevel, RegionRange};

impl ParsedRegion {
    /// Takes over the peer status of the description that this one replaces, for the peers that
    /// are still in the Region.
    fn inherit_peer_status(&mut self, older: &ParsedRegion) {
        let is_member = |peer: &PeerId| self.region.peer(*peer).is_some();
        // If this description has a peer status but no leader, the Region really has none.
        if !self.has_peer_status {
            self.leader = self.leader.or(older.leader.filter(is_member));
        }
        self.has_peer_status |= older.has_peer_status;
        self.is_unreported |= older.is_unreported;
        self.size_mib = self.size_mib.max(older.size_mib);

        for (peers, older_peers) in
            [(&mut self.pending, &older.pending), (&mut self.witnesses, &older.witnesses)]
        {
            peers.extend(older_peers.iter().copied().filter(is_member));
            peers.sort_unstable();
            peers.dedup();
        }

        // Of two entries for one peer, keep the longer downtime.
        self.down.extend(older.down.iter().copied().filter(|(peer, _)| is_member(peer)));
        self.down.sort_unstable_by_key(|(peer, seconds)| (*peer, Reverse(*seconds)));
        self.down.dedup_by_key(|(peer, _)| *peer);
    }

    /// Whether the two descriptions have different peers. SQL does not show joint states, so roles
    /// are not compared if either comes from it.
    fn has_other_peers_than(&self, other: &ParsedRegion) -> bool {
        let compare_roles = !self.is_from_rows && !other.is_from_rows;
        let peers = |parsed: &ParsedRegion| {
            let identity = |peer: &Peer| (peer.store, peer.id, compare_roles.then_some(peer.role));
            parsed.region.peers.iter().map(identity).collect::<BTreeSet<_>>()
        };
        peers(self) != peers(other)
    }
}

/// The contradictions between the descriptions of Regions.
#[derive(Default)]
pub(crate) struct Contradictions {
    /// The Regions that have different peers in two descriptions of the same epoch.
    pub(crate) differing: Vec<RegionId>,
    /// How many Regions have changed between two files of PD, by the files' indexes, older first.
    pub(crate) changed: BTreeMap<[u32; 2], usize>,
}

/// Gives the Regions from `tikv_region_peers` their keys from `tikv_region_status`.
pub(crate) fn join_ranges(regions: &mut [ParsedRegion], ranges: &BTreeMap<RegionId, RegionRange>) {
    for parsed in regions.iter_mut().filter(|parsed| parsed.is_from_rows) {
        if let Some(RegionRange { epoch, start, end }) = ranges.get(&parsed.region.id) {
            parsed.region.epoch = *epoch;
            parsed.region.start = start.clone();
            parsed.region.end = end.clone();
            parsed.detail = RegionDetailLevel::Range;
        }
    }
}

/// Keeps only the best description of each Region, and returns the contradictions among them.
/// `silent_stores` are the stores that PD does not hear from.
pub(crate) fn keep_newest(
    regions: &mut Vec<ParsedRegion>,
    silent_stores: &BTreeSet<StoreId>,
) -> Contradictions {
    sort_best_last(regions, silent_stores);

    let mut contradictions = Contradictions::default();
    // `dedup_by` visits each pair of neighbours, and merges them if the closure returns true.
    regions.dedup_by(|newer, older| {
        if newer.region.id != older.region.id {
            return false;
        }
        let is_same_version =
            newer.detail == older.detail && newer.region.epoch == older.region.epoch;
        if is_same_version && newer.has_other_peers_than(older) {
            contradictions.differing.push(newer.region.id);
        }
        // A newer epoch in another file of PD shows that the two were saved at different moments.
        if let (Some(older_file), Some(newer_file)) = (older.pd_file_index, newer.pd_file_index)
            && older_file != newer_file
            && older.region.epoch < newer.region.epoch
        {
            *contradictions.changed.entry([older_file, newer_file]).or_default() += 1;
        }

        // Keep the older description's peer status if the newer one is not PD's (tikv-ctl prints no
        // status), or if both are equally new, so that neither file erases the other's.
        if newer.pd_file_index.is_none() || is_same_version {
            newer.inherit_peer_status(older);
        }
        // `dedup_by` keeps the value in `older`, so move the better description there.
        std::mem::swap(newer, older);
        true
    });
    contradictions.differing.dedup();
    contradictions
}

/// Sorts descriptions by Region ID, with the best of each Region last: the most detailed, then the
/// newest epoch, then an unmasked one, then PD's.
fn sort_best_last(regions: &mut [ParsedRegion], silent_stores: &BTreeSet<StoreId>) {
    let rank = |parsed: &ParsedRegion| {
        let is_from_pd = parsed.pd_file_index.is_some();
        (parsed.detail, parsed.region.epoch, !parsed.is_masked, is_from_pd, parsed.has_roles)
    };
    // The content breaks ties, so that the order of the files does not matter. An election does not
    // change the epoch, so tied descriptions may have different leaders. One without a leader wins,
    // as the worst case. One whose leader is on a silent store loses, as it must be the older one.
    let content = |parsed: &ParsedRegion| {
        let Region { start, end, peers, .. } = parsed.region.clone();
        let leader = parsed.leader.and_then(|leader| parsed.region.peer(leader));
        let is_leader_silent = leader.is_some_and(|peer| silent_stores.contains(&peer.store));
        let leader_rank = Reverse((is_leader_silent, parsed.leader));
        (parsed.has_peer_status, leader_rank, peers.len(), peers, start, end, !parsed.is_from_rows)
    };
    regions.sort_unstable_by(|a, b| {
        let by_id = a.region.id.cmp(&b.region.id);
        by_id.then_with(|| rank(a).cmp(&rank(b))).then_with(|| content(a).cmp(&content(b)))
    });
}

/// Sorts Regions by key, and removes those that overlap one with a newer epoch. Returns the IDs of
/// the removed ones. PD: `buildUpFromReports`, `CheckAndPutRegion`.
pub(crate) fn remove_overlaps(regions: &mut Vec<ParsedRegion>) -> Vec<RegionId> {
    regions.sort_unstable_by(|ParsedRegion { region: a, .. }, ParsedRegion { region: b, .. }| {
        (&a.start, a.id).cmp(&(&b.start, b.id))
    });
    let has_overlap = regions.windows(2).any(|pair| pair[0].region.overlaps(&pair[1].region));
    if !has_overlap {
        return Vec::new();
    }

    // Accept the Regions newest first, unless a neighbour that was already accepted overlaps.
    regions.sort_unstable_by_key(|parsed| (Reverse(parsed.region.epoch), parsed.region.id));
    let mut accepted: BTreeMap<Key, ParsedRegion> = BTreeMap::new();
    let mut outdated = Vec::new();
    for parsed in regions.drain(..) {
        let region = &parsed.region;
        let before = accepted.range(..=&region.start).next_back();
        let after = accepted.range(&region.start..).next();
        if before.into_iter().chain(after).any(|(_, other)| other.region.overlaps(region)) {
            outdated.push(region.id);
        } else {
            accepted.insert(region.start.clone(), parsed);
        }
    }
    regions.extend(accepted.into_values());
    outdated
}

/// Copies the Regions, so that their keys and peers lie in memory in this order. PD lists Regions
/// in no order, so each later pass over the originals would miss the CPU cache at every Region.
pub(crate) fn compact_copies(regions: &[ParsedRegion]) -> Vec<Region> {
    // Cloning a key only shares its bytes, so a real copy needs `Key::new`. Neighbouring Regions
    // still share the key at their common boundary.
    let reallocate = |key: &Key| Key::new(key.bytes());
    let mut last_end = Key::default();
    let copy_region = |ParsedRegion { region, .. }: &ParsedRegion| {
        let start =
            if region.start == last_end { last_end.clone() } else { reallocate(&region.start) };
        last_end = reallocate(&region.end);
        Region { start, end: last_end.clone(), ..region.clone() }
    };
    regions.iter().map(copy_region).collect()
}

/// Drops the Regions that only a store describes, and whose keys PD's list has no Region for. The
/// store's copy would hide that gap, although no client can find it.
pub(crate) fn drop_unlisted(regions: &mut Vec<ParsedRegion>) {
    let is_from_pd = |parsed: &ParsedRegion| parsed.pd_file_index.is_some() || parsed.is_from_rows;
    let has_range = |parsed: &ParsedRegion| parsed.detail == RegionDetailLevel::Range;
    let listed = regions.iter().filter(|parsed| is_from_pd(parsed) && has_range(parsed));
    let ends_by_start: BTreeMap<Key, Key> =
        listed.map(|parsed| (parsed.region.start.clone(), parsed.region.end.clone())).collect();
    if ends_by_start.is_empty() {
        return;
    }

    // An empty end key is unbounded.
    let overlaps_listed = |region: &Region| {
        let last_before_end = if region.end.is_empty() {
            ends_by_start.last_key_value()
        } else {
            ends_by_start.range(..&region.end).next_back()
        };
        last_before_end.is_some_and(|(_, end)| end.is_empty() || *end > region.start)
    };
    regions.retain(|parsed| {
        is_from_pd(parsed) || !has_range(parsed) || overlaps_listed(&parsed.region)
    });
}

/// How many key ranges belong to none of the Regions, which must be sorted by key.
pub(crate) fn count_gaps(regions: &[Region]) -> usize {
    // An empty key is unbounded, so a complete list begins and ends with one.
    let is_gap = |pair: &&[Region]| pair[0].end != pair[1].start;
    let has_gap_before = regions.first().is_some_and(|region| !region.start.is_empty());
    let has_gap_after = regions.last().is_some_and(|region| !region.end.is_empty());
    regions.windows(2).filter(is_gap).count()
        + usize::from(has_gap_before)
        + usize::from(has_gap_after)
}
