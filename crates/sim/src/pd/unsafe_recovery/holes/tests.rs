//! What PD's own tests of empty regions tell as input and output of one function, under the names
//! they have there.

use crate::base::sorted::SortedMap;

use super::*;
use crate::base::release::Release;
use crate::pd::records::stores::StoreTable;
use crate::pd::unsafe_recovery::lost::RecoveryStores;
use crate::pd::unsafe_recovery::plan::Draft;
use crate::pd::unsafe_recovery::tests::store_record;
use crate::proto::message::{PeerReport, StoreReport};

fn region(id: u64, start: &str, end: &str) -> Region {
    Region {
        id: RegionId(id),
        start: Key::new(start.as_bytes()),
        end: Key::new(end.as_bytes()),
        epoch: RegionEpoch { version: 1, conf_ver: 1 },
        peers: Vec::new(),
    }
}

#[test]
fn test_empty_region_index() {
    let empty = [region(1, "b", "d"), region(2, "f", "h"), region(3, "z", "")];
    let overlap = |start, end| {
        let peer = region(9, start, end);
        let mut overlapping = empty_regions_overlapping(&empty, &peer);
        overlapping.next().map(|empty| empty.id.0)
    };
    assert_eq!(overlap("a", "c"), Some(1));
    assert_eq!(overlap("g", "i"), Some(2));
    assert_eq!(overlap("z", ""), Some(3));
    assert_eq!(overlap("d", "f"), None);
    assert_eq!(overlap("", "b"), None);
}

/// A region's id, its range, and whether its peer knows any members.
type Given = (u64, &'static str, &'static str, PeerIs);

/// A store's report of regions with these ids, ranges and, if not empty, one voter.
fn report(regions: &[Given]) -> SortedMap<StoreId, StoreReport> {
    let peer = |(id, start, end, is): &Given| {
        let voter = Peer { id: PeerId(*id), store: StoreId(1), role: PeerRole::Voter };
        let peers = match is {
            PeerIs::Initialized => vec![voter],
            PeerIs::Uninitialized => Vec::new(),
        };
        PeerReport {
            region: Arc::new(Region { peers, ..region(*id, start, end) }),
            term: 1,
            last_index: 10,
            commit: 10,
            applied: 10,
            is_force_leader: false,
            has_commit_merge: false,
        }
    };
    let peer_reports = regions.iter().map(peer).collect();
    SortedMap::from([(StoreId(1), StoreReport { step: 1, peer_reports })])
}

enum PeerIs {
    Initialized,
    Uninitialized,
}

/// The region of which some peer has keys where an empty region [b, d) is to be.
fn overlap(regions: &[Given], check: OverlapCheck) -> Option<u64> {
    let reports = report(regions);
    let survey = Survey::from_reports(&reports, &RecoveryStores::default());
    find_overlap(&survey, &[region(1, "b", "d")], check).map(|(peer, _)| peer.id.0)
}

#[test]
fn test_find_overlap_peer_with_empty_regions() {
    let both = [(2, "a", "z", PeerIs::Initialized), (3, "b", "y", PeerIs::Uninitialized)];
    assert_eq!(overlap(&both, OverlapCheck::Complete), Some(2));
    assert_eq!(overlap(&both[1..], OverlapCheck::Complete), None);
    // Before 8.5.7, only a peer that ends or begins there was found.
    assert_eq!(overlap(&both, OverlapCheck::Partial), None);
    let ends = [(2, "a", "c", PeerIs::Initialized)];
    assert_eq!(overlap(&ends, OverlapCheck::Partial), Some(2));
}

/// PD passes over a second peer of the same range and version, and must not pass over one of
/// another range.
#[test]
fn test_find_overlap_peer_with_empty_regions_fast_path() {
    let same = [(2, "x", "z", PeerIs::Initialized), (3, "x", "z", PeerIs::Initialized)];
    assert_eq!(overlap(&same, OverlapCheck::Complete), None);
    let differs = [(2, "x", "z", PeerIs::Initialized), (3, "a", "z", PeerIs::Initialized)];
    assert_eq!(overlap(&differs, OverlapCheck::Complete), Some(3));
}

/// How many empty regions come of the holes that `newest` leaves, while `all` peers were reported;
/// or why none. In a recovery the newest are among all.
fn create(newest: &[Given], all: &[Given], paranoid: bool) -> Result<usize, String> {
    let (newest, all) = (report(newest), report(all));
    let lost = RecoveryStores { alive: [StoreId(1)].into(), ..RecoveryStores::default() };
    let survey =
        Survey::from_reports(&all, &lost).with_newest_of(&Survey::from_reports(&newest, &lost));
    let stores = StoreTable::from([(StoreId(1), store_record(StoreId(1), Engine::TiKv))]);
    let mut planner = Planner {
        reports: &all,
        survey: &survey,
        recovery_stores: &lost,
        stores: &stores,
        behaviors: &crate::base::behavior_reader::BehaviorReader::new(Release::Master.behaviors()),
        paranoid,
        draft: Draft::default(),
    };
    let created = planner.create_empty_regions(&mut IdAllocator::starting_at(1));
    created.map(|_| planner.draft.created.len()).map_err(|error| error.to_string())
}

#[track_caller]
fn assert_overlap(created: &Result<usize, String>) {
    let error = created.as_ref().expect_err("a peer has keys there");
    assert!(error.starts_with("Find overlap peer id:2 "), "{error}");
}

#[test]
fn test_create_empty_region_disable_paranoid_check() {
    let newest = [(1, "m", "", PeerIs::Initialized)];
    let all = [(2, "a", "z", PeerIs::Initialized)];
    assert_overlap(&create(&newest, &all, true));
    assert_eq!(create(&newest, &all, false), Ok(1));
}

#[test]
fn test_create_empty_region_tail_paranoid_check() {
    let newest = [(1, "a", "m", PeerIs::Initialized)];
    assert_overlap(&create(&newest, &[(2, "x", "z", PeerIs::Initialized)], true));
}

#[test]
fn test_create_empty_region_full_range_paranoid_check() {
    assert_overlap(&create(&[], &[(2, "a", "z", PeerIs::Initialized)], true));
}
