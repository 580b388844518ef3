//! Conditions on PD's whole list of Regions, which waits and gates share.
//!
//! None uses `region_count` or `region store`: after an unsafe recovery, PD leaves unchanged
//! Regions out of both (pd#9657). The recovery also empties the list itself. So a store that no
//! Region lists is known to be empty only if all keys are in Regions that have a leader.

use sim::StoreId;
use sim::region::{Key, Region};

use super::shell::jq_is_any_of;

/// A condition that every Region has to meet. All but `VoterOutside` also need a complete list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RegionCondition {
    /// It has no peer on these stores, and a majority of its voters answers.
    NoPeerOn(Vec<StoreId>),
    /// Its leader and a majority of its voters are on other stores, and answer.
    MajorityWithout(Vec<StoreId>),
    /// It has a voter on another store, apart from at most `max_lost` Regions. Before a recovery,
    /// no more can be asked: there are no leaders yet.
    VoterOutside { stores: Vec<StoreId>, max_lost: usize },
    /// It has at least the version of each of these obsolete Regions that it overlaps.
    NotOlderThan(Vec<Region>),
}

impl RegionCondition {
    /// The command that prints whether the condition holds.
    pub(super) fn query(&self) -> String {
        let test = match self {
            Self::NoPeerOn(stores) => {
                let is_on_stores = jq_is_any_of(".store_id", stores);
                format!("(any(.peers[]; {is_on_stores}) | not) and {}", jq_has_majority(&[]))
            }
            Self::MajorityWithout(stores) => {
                let is_led_there = jq_is_any_of(".leader.store_id", stores);
                format!("({is_led_there} | not) and {}", jq_has_majority(stores))
            }
            Self::VoterOutside { stores, max_lost } => {
                let is_on_stores = jq_is_any_of(".store_id", stores);
                return format!(
                    "pd-ctl region --jq='[.regions[]?] | length > 0 and (map(select(all(.peers[]; \
                     .role == 1 or .is_learner == true or {is_on_stores}))) | length) <= \
                     {max_lost}'"
                );
            }
            Self::NotOlderThan(obsolete) => format!("{} | not", jq_is_older(obsolete)),
        };
        format!("pd-ctl region --jq='{JQ_IS_COMPLETE} and all(.[]; {test})'")
    }

    pub(super) fn has_subject(&self) -> bool {
        match self {
            Self::NoPeerOn(stores)
            | Self::MajorityWithout(stores)
            | Self::VoterOutside { stores, .. } => !stores.is_empty(),
            Self::NotOlderThan(obsolete) => !obsolete.is_empty(),
        }
    }
}

/// A condition of jq: whether every key is in a Region with a leader. Without gaps, every end key
/// is some Region's start key. The empty key is the first Region's start and the last one's end.
pub(super) const JQ_IS_COMPLETE: &str = "[.regions[]?] | length > 0 and \
    (map(.start_key) | sort) == (map(.end_key) | sort) and all(.[]; .leader.store_id > 0)";

/// A condition of jq: whether a Region has a majority without its down peers and the `lost` stores.
/// A leader alone proves nothing, because a force leader reports to PD like any other, even while
/// its recovery is stalled. TiKV: `peer.rs:on_pd_heartbeat_tick`.
///
/// Each voter counts 1 or -1. A joint state needs two majorities: one without the incoming voters,
/// whose role is 2, and one without the demoting voters, whose role is 3. A learner's role is 1.
fn jq_has_majority(lost: &[StoreId]) -> String {
    let mut is_absent = "(.id as $id | any($region.down_peers[]?; .peer.id == $id))".to_owned();
    if !lost.is_empty() {
        is_absent = format!("{} or {is_absent}", jq_is_any_of(".store_id", lost));
    }
    format!(
        "(. as $region | all(2, 3; . as $other | [$region.peers[] | \
         select(.role != 1 and .role != $other and .is_learner != true) | \
         if {is_absent} then -1 else 1 end] | add > 0))"
    )
}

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
