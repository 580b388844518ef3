//! Which Regions are left of all that were read, as PD decides when it loads them.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use sim::region::{Key, Peer, Region};
use sim::{PeerId, RegionId};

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
    pub(super) down: Vec<PeerId>,
    pub(super) pending: Vec<PeerId>,
    pub(super) witnesses: Vec<PeerId>,
    /// The place of its file among all, if PD gave it. Stores know some Regions in older epochs.
    pub(super) file_of_pd: Option<u32>,
}

impl Found {
    pub(super) fn new(region: Region, detail: Detail) -> Found {
        let [down, pending, witnesses] = [const { Vec::new() }; 3];
        Found { region, detail, leader: None, down, pending, witnesses, file_of_pd: None }
    }

    /// Keeps the marks of the description that it replaces, for peers that are still members.
    fn inherit(&mut self, older: &Found) {
        let is_member = |peer: &PeerId| self.region.peer(*peer).is_some();
        if self.file_of_pd.is_none() {
            self.leader = self.leader.or(older.leader.filter(is_member));
        }
        for (marks, older) in [
            (&mut self.down, &older.down),
            (&mut self.pending, &older.pending),
            (&mut self.witnesses, &older.witnesses),
        ] {
            marks.extend(older.iter().copied().filter(is_member));
            marks.sort_unstable();
            marks.dedup();
        }
    }

    /// Its members by their stores, to be compared.
    fn members(&self) -> Vec<Peer> {
        let mut peers = self.region.peers.clone();
        peers.sort_unstable_by_key(|peer| peer.store);
        peers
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

/// Keeps what is known best of each Region: the newest epoch, then PD's description, then what was
/// read last.
pub(super) fn keep_newest(found: &mut Vec<Found>) -> Contradictions {
    // Stable, so that what was read last comes last.
    found.sort_by_key(|found| {
        (found.region.id, found.detail, found.region.epoch, found.file_of_pd.is_some())
    });
    let mut contradictions = Contradictions::default();
    found.dedup_by(|newer, older| {
        let is_same = newer.region.id == older.region.id;
        if is_same {
            let is_as_new =
                newer.detail == older.detail && newer.region.epoch == older.region.epoch;
            if is_as_new && newer.members() != older.members() {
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

/// How many ranges of keys belong to none of the Regions.
pub(super) fn gaps(regions: &[Region]) -> usize {
    let is_gap = |pair: &&[Region]| pair[0].end != pair[1].start;
    let begins = regions.first().is_some_and(|region| !region.start.is_empty());
    let ends = regions.last().is_some_and(|region| !region.end.is_empty());
    regions.windows(2).filter(is_gap).count() + usize::from(begins) + usize::from(ends)
}
