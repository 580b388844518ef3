//! Conditions on PD's whole list of Regions, which waits and gates share.
//!
//! None uses `region_count` or `region store`: after an unsafe recovery, PD leaves unchanged
//! Regions out of both (pd#9657). The recovery also empties the list itself. So a store that no
//! Region lists is known to be empty only if all keys are in Regions that have a leader.

use sim::StoreId;
use sim::region::{Key, Region};

use super::shell::jq_is_any_of;

/// A condition that every Region has to meet, in a list that is complete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RegionCondition {
    /// It has no peer on these stores.
    NoPeerOn(Vec<StoreId>),
    /// Its leader is on none of these stores.
    NoLeaderOn(Vec<StoreId>),
    /// It has at least the version of each of these obsolete Regions that it overlaps.
    NotOlderThan(Vec<Region>),
}

impl RegionCondition {
    /// The command that prints whether the condition holds.
    pub(super) fn query(&self) -> String {
        let test = match self {
            Self::NoPeerOn(stores) => {
                format!("any(.peers[]; {})", jq_is_any_of(".store_id", stores))
            }
            Self::NoLeaderOn(stores) => jq_is_any_of(".leader.store_id", stores),
            Self::NotOlderThan(obsolete) => jq_is_older(obsolete),
        };
        format!("pd-ctl region --jq='{JQ_IS_COMPLETE} and all(.[]; {test} | not)'")
    }

    pub(super) fn has_subject(&self) -> bool {
        match self {
            Self::NoPeerOn(stores) | Self::NoLeaderOn(stores) => !stores.is_empty(),
            Self::NotOlderThan(obsolete) => !obsolete.is_empty(),
        }
    }
}

/// A condition of jq: whether every key is in a Region with a leader. Without gaps, every end key
/// is some Region's start key. The empty key is the first Region's start and the last one's end.
pub(super) const JQ_IS_COMPLETE: &str = "[.regions[]?] | length > 0 and \
    (map(.start_key) | sort) == (map(.end_key) | sort) and all(.[]; .leader.store_id > 0)";

/// The command that prints the keys, versions and stores of the `regions`.
pub(super) fn show_command(regions: &[Region]) -> String {
    let is_selected = jq_is_any_of(".id", regions.iter().map(|region| region.id));
    let fields = "{id, start_key, end_key, version: .epoch.version, stores: [.peers[].store_id]}";
    format!("pd-ctl region --jq='.regions[] | select({is_selected}) | {fields}'")
}

/// The command that prints the IDs of the Regions that one of the `obsolete` ones could hide again.
pub(super) fn list_older_command(obsolete: &[Region]) -> String {
    format!("pd-ctl region --jq='.regions[] | select({}) | .id'", jq_is_older(obsolete))
}

fn jq_is_older(obsolete: &[Region]) -> String {
    let test = |Region { start, end, epoch, .. }: &Region| {
        format!("{} and .epoch.version < {}", jq_overlaps(start, end), epoch.version)
    };
    obsolete.iter().map(test).collect::<Vec<_>>().join(" or ")
}

/// A condition of jq: whether a Region has keys of this range. An empty `end` is unbounded.
pub(super) fn jq_overlaps(start: &Key, end: &Key) -> String {
    let ends_later = format!(r#"(.end_key == "" or .end_key > "{start}")"#);
    if end.is_empty() { ends_later } else { format!(r#".start_key < "{end}" and {ends_later}"#) }
}
