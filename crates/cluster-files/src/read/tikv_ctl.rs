//! Parses the output of tikv-ctl. Above all, a *dump*: what `raft region --all-regions` prints on
//! one store, with the Raft log position of each replica there.

use std::collections::BTreeSet;

use sim::{RegionId, StoreId};

use super::parsed_region::ParsedRegion;
use super::pd_ctl::pd;
use super::syntax::json::Value;
use crate::LogPosition;

/// The Raft log positions on one store. The output does not say which store that is.
#[derive(Default)]
pub(crate) struct RaftLogDump {
    pub(crate) logs: Vec<(RegionId, LogPosition)>,
    /// The stores that have a peer in every Region of the dump.
    pub(crate) candidate_stores: BTreeSet<StoreId>,
}

/// An element of `region_infos`.
pub(crate) struct DumpedReplica {
    /// The Region as the store knows it.
    pub(crate) parsed: ParsedRegion,
    log: Option<LogPosition>,
}

/// Whether an element of `region_infos` has no replica: the replica was removed (Tombstone), or is
/// not initialized and knows no peers. Before 7.1.6, 7.5.2 and 8.1.1, tikv-ctl does not print
/// `state`, and a removed replica is recognised by its missing Raft state.
pub(crate) fn has_no_replica(value: Value<'_>) -> bool {
    let region = value.get("region_local_state").and_then(|state| state.get("region"));
    let is_removed = |region: Value<'_>| {
        region.get("state").and_then(Value::text) == Some(b"Tombstone")
            || region.get("peers").is_some_and(|peers| peers.is_complete() && peers.len() == 0)
    };
    let lacks_raft_state = value.is_complete() && value.get("raft_local_state").is_none();
    region.is_some_and(is_removed) || lacks_raft_state
}

/// Parses an element of `region_infos`. Its log position is `None` if any part is missing.
pub(crate) fn parse_replica(value: Value<'_>) -> Option<DumpedReplica> {
    let region = value.get("region_local_state")?.get("region")?;
    let number = |value: Option<Value<'_>>, name| value?.get(name)?.number();
    let raft = value.get("raft_local_state");
    let hard_state = raft.and_then(|raft| raft.get("hard_state"));
    let log_position = || {
        Some(LogPosition {
            term: number(hard_state, "term")?,
            last_index: number(raft, "last_index")?,
            commit: number(hard_state, "commit")?,
            applied: number(value.get("raft_apply_state"), "applied_index")?,
        })
    };
    Some(DumpedReplica { parsed: pd::parse_region(region)?, log: log_position() })
}

/// Converts the Region in a message such as that of `tikv-ctl bad-ssts` to JSON that is good enough
/// for the tolerant parser. `None` if the message was cut.
///
/// The message has kvproto's text format, in which a list is a repeated field and empty fields are
/// left out: `id: 4 region_epoch { version: 2 } peers { id: 5 store_id: 1 }, leader: Some(id: 5
/// store_id: 1) }`.
pub(crate) fn region_info_to_json(text: &str) -> Option<String> {
    // Turns `id: 5 store_id: 1` into `"id":"5","store_id":"1",`.
    let json_members = |text: &str| {
        let text = text.replace(['{', '}', ')'], "").replace(": ", ":");
        let fields = text.split_whitespace().filter_map(|field| field.split_once(':'));
        fields.map(|(name, value)| format!("\"{name}\":\"{value}\",")).collect::<String>()
    };

    // Take the message apart from its end.
    let (rest, leader) = text.trim_end().strip_suffix('}')?.split_once(", leader: ")?;
    let (rest, peers) = rest.split_once(" peers {")?;
    let (id_and_keys, epoch) = rest.split_once(" region_epoch {")?;

    let leader = json_members(leader.trim_start_matches("Some("));
    let peers: String =
        peers.split("peers {").map(|peer| format!("{{{}}},", json_members(peer))).collect();
    let epoch = json_members(epoch);
    let id_and_keys = json_members(id_and_keys);
    // The message omits an empty key, so append empty keys as defaults. The parser takes the first
    // member of a name, so a key that the message has still wins.
    let region = format!("{id_and_keys}\"start_key\":\"\",\"end_key\":\"\",\"epoch\":{{{epoch}}}");
    Some(format!("{{{region},\"peers\":[{peers}],\"leader\":{{{leader}}}}}"))
}

impl RaftLogDump {
    /// Adds a replica's log position, if it has one, and narrows down the dump's store.
    pub(crate) fn add(&mut self, replica: &DumpedReplica) {
        let Some(log) = replica.log else { return };
        let region = &replica.parsed.region;

        // The dump's store has a peer in each of its Regions, so intersect their stores.
        if self.logs.is_empty() {
            self.candidate_stores = region.peers.iter().map(|peer| peer.store).collect();
        }
        self.candidate_stores.retain(|store| region.peer_on(*store).is_some());
        self.logs.push((region.id, log));
    }

    /// The store that the dump is from: the only candidate, or else the only candidate whose ID is
    /// in the file's name, as in `store-4.json`.
    pub(crate) fn identify_store(&self, path: &str) -> Option<StoreId> {
        let file_name = path.rsplit(['/', '\\']).next().unwrap_or_default();
        let numbers =
            file_name.split(|c: char| !c.is_ascii_digit()).filter_map(|id| id.parse().ok());
        let in_file_name: BTreeSet<StoreId> =
            numbers.map(StoreId).filter(|id| self.candidate_stores.contains(id)).collect();
        let single = |stores: &BTreeSet<StoreId>| match stores.len() {
            1 => stores.first().copied(),
            _ => None,
        };
        single(&self.candidate_stores).or_else(|| single(&in_file_name))
    }
}
