//! What `tikv-ctl raft region --all-regions` prints on one store: how far its logs are.

use std::collections::BTreeSet;

use sim::{RegionId, StoreId};

use super::json::Value;
use super::pd;
use super::regions::Found;
use crate::snapshot::LogPosition;

/// How far the logs of one store are. The output does not say of which.
#[derive(Default)]
pub(super) struct Dump {
    pub(super) logs: Vec<(RegionId, LogPosition)>,
    /// The stores that have a member in each of the Regions.
    pub(super) stores: BTreeSet<StoreId>,
}

/// An element of `region_infos`.
pub(super) struct Replica {
    /// The Region as the store knows it.
    pub(super) found: Found,
    log: Option<LogPosition>,
}

/// Whether the store has no replica: it was removed, or is not there yet and knows no members.
/// Before 7.1.6, 7.5.2 and 8.1.1, a removed replica has no `state`, only no Raft state any more.
pub(super) fn is_empty(value: Value<'_>) -> bool {
    let region = value.get("region_local_state").and_then(|state| state.get("region"));
    let is_removed = |region: Value<'_>| {
        region.get("state").and_then(Value::text) == Some(b"Tombstone")
            || region.get("peers").is_some_and(|peers| peers.is_whole() && peers.len() == 0)
    };
    region.is_some_and(is_removed) || value.is_whole() && value.get("raft_local_state").is_none()
}

/// Reads an element of `region_infos`.
pub(super) fn replica(value: Value<'_>) -> Option<Replica> {
    let region = value.get("region_local_state")?.get("region")?;
    let number = |value: Option<Value<'_>>, name| value?.get(name)?.number();
    let raft = value.get("raft_local_state");
    let hard_state = raft.and_then(|raft| raft.get("hard_state"));
    let log = || {
        Some(LogPosition {
            term: number(hard_state, "term")?,
            last_index: number(raft, "last_index")?,
            commit: number(hard_state, "commit")?,
            applied: number(value.get("raft_apply_state"), "applied_index")?,
        })
    };
    Some(Replica { found: pd::region(region)?, log: log() })
}

/// The Region in a message such as that of `tikv-ctl bad-ssts`, as JSON that is good enough for
/// `json::read`. `None` if it was cut.
///
/// The message has kvproto's text, `id: 4 region_epoch { version: 2 } peers { id: 5 store_id: 1 },
/// leader: Some(id: 5 store_id: 1) }`: a list is a field that stands there several times, and what
/// is empty is left out.
pub(super) fn region_info(text: &str) -> Option<String> {
    let fields = |text: &str| {
        let text = text.replace(['{', '}', ')'], "").replace(": ", ":");
        let fields = text.split_whitespace().filter_map(|field| field.split_once(':'));
        fields.map(|(name, value)| format!("\"{name}\":\"{value}\",")).collect::<String>()
    };
    let (region, leader) = text.trim_end().strip_suffix('}')?.split_once(", leader: ")?;
    let leader = fields(leader.trim_start_matches("Some("));
    let (region, peers) = region.split_once(" peers {")?;
    let peers: String =
        peers.split("peers {").map(|peer| format!("{{{}}},", fields(peer))).collect();
    let (region, epoch) = region.split_once(" region_epoch {")?;
    let (region, epoch) = (fields(region), fields(epoch));
    let region = format!("{region}\"start_key\":\"\",\"end_key\":\"\",\"epoch\":{{{epoch}}}");
    Some(format!("{{{region},\"peers\":[{peers}],\"leader\":{{{leader}}}}}"))
}

impl Dump {
    /// Takes in a replica, if it has a log.
    pub(super) fn add(&mut self, replica: &Replica) {
        let Some(log) = replica.log else { return };
        let region = &replica.found.region;
        if self.logs.is_empty() {
            self.stores = region.peers.iter().map(|peer| peer.store).collect();
        }
        self.stores.retain(|store| region.peer_on(*store).is_some());
        self.logs.push((region.id, log));
    }

    /// The store that the dump is of: the only one that has a member in each Region, or the one of
    /// these that the name of the file has a number of, as in `store-4.json`.
    pub(super) fn store(&self, file: &str) -> Option<StoreId> {
        let file = file.rsplit(['/', '\\']).next().unwrap_or_default();
        let named = file.split(|c: char| !c.is_ascii_digit()).filter_map(|id| id.parse().ok());
        let named: BTreeSet<StoreId> =
            named.map(StoreId).filter(|id| self.stores.contains(id)).collect();
        let one_of = |stores: &BTreeSet<StoreId>| match stores.len() {
            1 => stores.first().copied(),
            _ => None,
        };
        one_of(&self.stores).or_else(|| one_of(&named))
    }
}
