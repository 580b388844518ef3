//! Which Regions are left of all that were read, as PD decides when it loads them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use sim::region::{Key, Peer, Region, RegionEpoch};
use sim::{PeerId, RegionId, StoreId};

/// How much of a Region was given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    /// The stores of its members.
    Stores,
    /// Rows of a table with its members; some may be missing.
    Rows,
    /// All its members.
    Members,
    /// Its members and range, and mostly its epoch.
    Range,
}

/// A Region as it was found in one place.
pub(super) struct Found {
    pub(super) region: Region,
    pub(super) detail: Detail,
    pub(super) leader: Option<PeerId>,
    /// With the seconds, where they were given.
    pub(super) down: Vec<(PeerId, Option<u64>)>,
    pub(super) pending: Vec<PeerId>,
    pub(super) witnesses: Vec<PeerId>,
    /// The place of its file among all, if PD gave it. Stores know some Regions in older epochs.
    pub(super) file_of_pd: Option<u32>,
    /// Whether its shape shows which members vote.
    pub(super) has_roles: bool,
    /// Whether its shape shows the leader, and the down and pending peers.
    pub(super) has_marks: bool,
    /// Whether its size is 0: see [`Snapshot::unreported`](crate::Snapshot::unreported).
    pub(super) is_unreported: bool,
    /// Whether its members are rows of a table, of which some may be missing.
    pub(super) is_from_rows: bool,
    /// Whether it comes from a masked file, whose keys must not mix with the real ones.
    pub(super) is_masked: bool,
}

/// A Region in `tikv_region_status`. The newer one is the greater.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Range {
    pub(super) epoch: RegionEpoch,
    pub(super) start: Key,
    pub(super) end: Key,
}

impl Found {
    pub(super) fn new(region: Region, detail: Detail) -> Found {
        Found {
            region,
            detail,
            leader: None,
            down: Vec::new(),
            pending: Vec::new(),
            witnesses: Vec::new(),
            file_of_pd: None,
            has_roles: true,
            has_marks: false,
            is_unreported: false,
            is_from_rows: false,
            is_masked: false,
        }
    }

    /// Keeps the marks of the description that it replaces, for peers that are still members.
    fn inherit(&mut self, older: &Found) {
        let is_member = |peer: &PeerId| self.region.peer(*peer).is_some();
        if !self.has_marks {
            self.leader = self.leader.or(older.leader.filter(is_member));
        }
        self.has_marks |= older.has_marks;
        self.is_unreported |= older.is_unreported;
        for (marks, older) in
            [(&mut self.pending, &older.pending), (&mut self.witnesses, &older.witnesses)]
        {
            marks.extend(older.iter().copied().filter(is_member));
            marks.sort_unstable();
            marks.dedup();
        }
        self.down.extend(older.down.iter().copied().filter(|(peer, _)| is_member(peer)));
        self.down.sort_unstable_by_key(|(peer, seconds)| (*peer, Reverse(*seconds)));
        self.down.dedup_by_key(|(peer, _)| *peer);
    }

    /// Whether the two have other members. SQL does not show joint states, so its roles are not
    /// compared.
    fn differs_from(&self, other: &Found) -> bool {
        let has_roles = !self.is_from_rows && !other.is_from_rows;
        let members = |found: &Found| {
            let member = |peer: &Peer| (peer.store, peer.id, has_roles.then_some(peer.role));
            found.region.peers.iter().map(member).collect::<BTreeSet<_>>()
        };
        members(self) != members(other)
    }
}

/// What contradicts each other in all that was found.
#[derive(Default)]
pub(super) struct Contradictions {
    /// The Regions that are described in two ways at once.
    pub(super) regions: Vec<RegionId>,
    /// How many Regions have changed between two files of PD, the older one first.
    pub(super) changed: BTreeMap<[u32; 2], usize>,
}

/// Gives the Regions from `tikv_region_peers` their keys from `tikv_region_status`.
pub(super) fn join(found: &mut [Found], ranges: &BTreeMap<RegionId, Range>) {
    for found in found.iter_mut().filter(|found| found.is_from_rows) {
        if let Some(Range { epoch, start, end }) = ranges.get(&found.region.id) {
            let region = &mut found.region;
            (region.epoch, region.start, region.end) = (*epoch, start.clone(), end.clone());
            found.detail = Detail::Range;
        }
    }
}

/// Keeps what is known best of each Region: the newest epoch, then PD's description.
pub(super) fn keep_newest(found: &mut Vec<Found>, unheard: &BTreeSet<StoreId>) -> Contradictions {
    let rank = |it: &Found| {
        (it.detail, it.region.epoch, !it.is_masked, it.file_of_pd.is_some(), it.has_roles)
    };
    // The content breaks ties, not the order of the files. No leader is the worse case. An election
    // leaves the epoch as it is, so a leader on a silent store is the older of two.
    let content = |it: &Found| {
        let Region { start, end, peers, .. } = it.region.clone();
        let leader = it.leader.and_then(|leader| it.region.peer(leader));
        let leader = Reverse((leader.is_some_and(|it| unheard.contains(&it.store)), it.leader));
        (it.has_marks, leader, peers.len(), peers, start, end, !it.is_from_rows)
    };
    found.sort_unstable_by(|a, b| {
        let by_id = a.region.id.cmp(&b.region.id);
        by_id.then_with(|| rank(a).cmp(&rank(b))).then_with(|| content(a).cmp(&content(b)))
    });
    let mut contradictions = Contradictions::default();
    found.dedup_by(|newer, older| {
        let is_same = newer.region.id == older.region.id;
        if is_same {
            let is_as_new =
                newer.detail == older.detail && newer.region.epoch == older.region.epoch;
            if is_as_new && newer.differs_from(older) {
                contradictions.regions.push(newer.region.id);
            }
            if let (Some(before), Some(after)) = (older.file_of_pd, newer.file_of_pd)
                && before != after
                && older.region.epoch < newer.region.epoch
            {
                *contradictions.changed.entry([before, after]).or_default() += 1;
            }
            // tikv-ctl prints no marks. At equal epochs, the order of the files must not erase any.
            if newer.file_of_pd.is_none() || is_as_new {
                newer.inherit(older);
            }
            std::mem::swap(newer, older);
        }
        is_same
    });
    contradictions.regions.dedup();
    contradictions
}

/// Puts Regions in the order of their keys. Of those that overlap, the ones with the newest epochs
/// are left; the others are returned. PD: `buildUpFromReports`, `CheckAndPutRegion`.
pub(super) fn without_overlaps(found: &mut Vec<Found>) -> Vec<RegionId> {
    found.sort_unstable_by(|Found { region: a, .. }, Found { region: b, .. }| {
        (&a.start, a.id).cmp(&(&b.start, b.id))
    });
    if found.is_sorted_by(|a, b| !a.region.overlaps(&b.region)) {
        return Vec::new();
    }
    found.sort_unstable_by_key(|found| (Reverse(found.region.epoch), found.region.id));
    let (mut kept, mut outdated) = (BTreeMap::<Key, Found>::new(), Vec::new());
    for found in found.drain(..) {
        let region = &found.region;
        let before = kept.range(..=&region.start).next_back();
        let after = kept.range(&region.start..).next();
        match before.into_iter().chain(after).any(|(_, other)| other.region.overlaps(region)) {
            true => outdated.push(region.id),
            false => drop(kept.insert(region.start.clone(), found)),
        }
    }
    found.extend(kept.into_values());
    outdated
}

/// Copies of the Regions, whose keys and members lie in memory in this order. PD lists Regions in
/// no order, so each later pass over the originals would miss the processor's cache at every one.
pub(super) fn packed(found: &[Found]) -> Vec<Region> {
    let copy = |key: &Key| Key::new(key.bytes());
    let mut end = Key::default();
    let pack = |Found { region, .. }: &Found| {
        let start = if region.start == end { end.clone() } else { copy(&region.start) };
        end = copy(&region.end);
        Region { start, end: end.clone(), ..region.clone() }
    };
    found.iter().map(pack).collect()
}

/// How many ranges of keys belong to none of the Regions.
pub(super) fn gaps(regions: &[Region]) -> usize {
    let is_gap = |pair: &&[Region]| pair[0].end != pair[1].start;
    let begins = regions.first().is_some_and(|region| !region.start.is_empty());
    let ends = regions.last().is_some_and(|region| !region.end.is_empty());
    regions.windows(2).filter(is_gap).count() + usize::from(begins) + usize::from(ends)
}
