//! A Region as one place in the input describes it. Its *peer status* is its leader, and its down
//! and pending peers. A *masked* file is an anonymised export that this crate has written.

use sim::PeerId;
use sim::region::{Key, Region, RegionEpoch};

/// How much of a Region was given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RegionDetailLevel {
    /// Only the stores of its peers.
    PeerStores,
    /// Its peers as rows of an SQL result, of which some may be missing.
    PeerRows,
    /// All its peers.
    Peers,
    /// Its peers and key range, and usually its epoch.
    Range,
}

/// One description of a Region, from one place in the input.
pub(crate) struct ParsedRegion {
    pub(crate) region: Region,
    pub(crate) detail: RegionDetailLevel,
    pub(crate) leader: Option<PeerId>,
    /// The down peers, each with its `down_seconds` if given.
    pub(crate) down: Vec<(PeerId, Option<u64>)>,
    pub(crate) pending: Vec<PeerId>,
    pub(crate) witnesses: Vec<PeerId>,
    /// The index of its file, if this is PD's JSON. Stores know some Regions in older epochs.
    pub(crate) pd_file_index: Option<u32>,
    /// Whether the description shows which peers vote.
    pub(crate) has_roles: bool,
    /// Whether the description would show the leader, and the down and pending peers.
    pub(crate) has_peer_status: bool,
    /// Whether its size is 0: see [`crate::Snapshot::unreported_regions`].
    pub(crate) is_unreported: bool,
    pub(crate) size_mib: Option<u32>,
    /// Whether its peers are rows of an SQL result, of which some may be missing.
    pub(crate) is_from_rows: bool,
    /// Whether it comes from a masked file, whose keys must not mix with the real ones.
    pub(crate) is_masked: bool,
}

/// A Region's row in `tikv_region_status`. Ordered by epoch, so the newer one is the greater.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RegionRange {
    pub(crate) epoch: RegionEpoch,
    pub(crate) start: Key,
    pub(crate) end: Key,
}

impl ParsedRegion {
    pub(crate) fn new(region: Region, detail: RegionDetailLevel) -> ParsedRegion {
        ParsedRegion {
            region,
            detail,
            leader: None,
            down: Vec::new(),
            pending: Vec::new(),
            witnesses: Vec::new(),
            pd_file_index: None,
            has_roles: true,
            has_peer_status: false,
            is_unreported: false,
            size_mib: None,
            is_from_rows: false,
            is_masked: false,
        }
    }
}
