//! Parses PD's JSON for stores, Regions, placement rules and unsafe recovery, in the forms of all
//! releases since 4.0 and those that people make with `--jq`. The input may be cut anywhere.
//!
//! A Region's *peer status* is its leader, and its down and pending peers. A *masked* file is an
//! anonymised export that this crate has written in PD's form, with a few fields of its own.

use std::collections::BTreeMap;

use sim::disk::DiskSpace;
use sim::placement::{LabelConstraint, LabelOp, Rule, RuleGroup, RuleRole};
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{PeerId, RegionId, StoreId};

use crate::read::parsed_region::{ParsedRegion, RegionDetailLevel};
use crate::read::syntax::json::Value;
use crate::read::syntax::units;
use crate::{RecoveryStage, Store};

/// The first of these fields that an object has. People rename fields with `--jq`.
fn first_field<'a>(value: Value<'a>, names: &[&str]) -> Option<Value<'a>> {
    names.iter().find_map(|name| value.get(name))
}

fn number_field(value: Value<'_>, names: &[&str]) -> Option<u64> {
    first_field(value, names)?.number()
}

fn is_true(value: Value<'_>, name: &str) -> bool {
    value.get(name).and_then(Value::text) == Some(b"true")
}

fn string_field(value: Value<'_>, names: &[&str]) -> String {
    first_field(value, names).and_then(Value::string).unwrap_or_default()
}

/// A store's `region_weight` in percent. `None` if it is missing, or the default.
fn changed_region_weight(status: Value<'_>) -> Option<u64> {
    let weight: f64 = string_field(status, &["region_weight"]).parse().ok()?;
    let percent = (weight * 100.0).round() as u32;
    (percent != 100).then_some(u64::from(percent))
}

/// Parses an element of `stores`, or the answer about one store. It needs an ID and an address.
pub(crate) fn parse_store(value: Value<'_>) -> Option<Store> {
    // PD nests the fields under `store` and `status`, and `--jq` may have flattened them.
    let store = value.get("store").unwrap_or(value);
    let status = value.get("status").unwrap_or(value);
    let id = StoreId(number_field(store, &["id", "store_id"])?);
    let address = first_field(store, &["address", "addr"])?.string()?;
    let labels = first_field(store, &["labels", "label"]);
    let size_mib = |name: &str| units::parse_mib(&status.get(name)?.string()?);
    // PD 3.0 has no `used_size`, and omits a `region_size` of 0. It does print the weight then.
    let region_mib = number_field(status, &["region_size"]);
    let is_empty = status.is_complete()
        && status.get("region_weight").is_some()
        && number_field(status, &["region_count"]).is_none_or(|count| count == 0);
    let used_mib = size_mib("used_size").or(region_mib).or(is_empty.then_some(0));
    let non_empty = |name: &str| store.get(name)?.string().filter(|text| !text.is_empty());
    let start_seconds = number_field(store, &["start_timestamp"]).filter(|seconds| *seconds != 0);

    // `has_labels` means that the store's labels are known. PD omits an empty `labels`, so in PD's
    // own form a missing field means "no labels", whereas `--jq` may just have dropped it. Masked
    // files set `engine_assumed` if the labels were unknown.
    let is_pd_form = value.get("store").is_some() && store.is_complete();
    let has_labels =
        !is_true(store, "engine_assumed") && labels.map_or(is_pd_form, are_valid_labels);

    let labeled = store_with_labels(id, address, labels);
    Some(Store {
        status: parse_store_status(&string_field(store, &["state_name", "state"])),
        version: normalize_version(&string_field(store, &["version"])),
        last_heartbeat: number_field(store, &["last_heartbeat"]).map(|nanos| nanos / 1_000_000),
        is_destroyed: is_true(store, "physically_destroyed"),
        region_count: number_field(status, &["region_count"]),
        leader_count: number_field(status, &["leader_count"]),
        slow_score: number_field(status, &["slow_score"]),
        region_weight_percent: changed_region_weight(status),
        // PD shows this capacity until the store's first heartbeat to the current leader.
        is_unreported: string_field(status, &["capacity"]) == "0B",
        is_busy: is_true(status, "is_busy"),
        peer_address: non_empty("peer_address"),
        node: non_empty("tiup_node"),
        has_labels,
        space: disk_space(size_mib("capacity"), size_mib("available"), used_mib),
        started_ms: start_seconds.and_then(|seconds| seconds.checked_mul(1_000)),
        ..labeled
    })
}

/// A store's heartbeat time without a time zone. A masked file has it if SQL described the store.
pub(crate) fn local_heartbeat(value: Value<'_>) -> Option<u64> {
    number_field(value.get("store")?, &["local_heartbeat_ms"])
}

/// The offset from UTC of the time zone in which PD has printed a store's last heartbeat, as in
/// `2025-05-06T10:00:22.466+08:00`.
pub(crate) fn utc_offset_s(value: Value<'_>) -> Option<i32> {
    let time = value.get("status").unwrap_or(value).get("last_heartbeat_ts")?.string()?;
    if time.ends_with('Z') {
        return Some(0);
    }
    let offset = time.get(time.len().checked_sub("+08:00".len())?..)?;
    let sign = match offset.get(..1)? {
        "+" => 1,
        "-" => -1,
        _ => return None,
    };
    let (hours, minutes) = offset[1..].split_once(':')?;
    Some(sign * 60 * (60 * hours.parse::<i32>().ok()? + minutes.parse::<i32>().ok()?))
}

/// Removes the `v` that TiFlash puts before its version.
pub(crate) fn normalize_version(text: &str) -> String {
    text.trim_start_matches('v').to_owned()
}

/// A store's disk space. `None` if a size is missing, or the capacity is 0, as for a store that
/// has sent no heartbeat since PD's start.
pub(crate) fn disk_space(
    capacity_mib: Option<u64>,
    available_mib: Option<u64>,
    used_mib: Option<u64>,
) -> Option<DiskSpace> {
    // No real disk has an exbibyte. Limiting sizes to that keeps percentages from overflowing.
    const MAX_MIB: u64 = 1 << 40;
    let capacity_mib = capacity_mib.filter(|mib| (1..MAX_MIB).contains(mib))?;
    let available_mib = available_mib?.min(capacity_mib);
    // Without a figure for the used space, all that is not available counts as used.
    let used_mib = used_mib.unwrap_or(capacity_mib - available_mib).min(MAX_MIB);
    Some(DiskSpace { capacity_mib, used_mib, available_mib })
}

/// Whether this is a complete list in which each label has a key and a value.
fn are_valid_labels(list: Value<'_>) -> bool {
    let is_label = |label: Value<'_>| label.get("key").is_some() && label.get("value").is_some();
    list.is_complete() && list.text().is_none() && list.children().all(is_label)
}

/// A store with the labels in `list`, of which `engine` sets its engine. TiFlash has
/// `engine=tiflash`. Any other engine but TiKV is taken for a TiFlash compute node. `engine=tikv`
/// stays a label, because it keeps the replicas of PD's default rule off the store.
pub(crate) fn store_with_labels(id: StoreId, address: String, list: Option<Value<'_>>) -> Store {
    let key_and_value =
        |label: Value<'_>| Some((label.get("key")?.string()?, label.get("value")?.string()?));
    let labels = list.into_iter().flat_map(Value::children).filter_map(key_and_value);
    let (engine_labels, labels): (Vec<_>, Vec<_>) =
        labels.partition(|(key, value)| key == "engine" && value != "tikv");

    let mut engine_names = engine_labels.iter().map(|(_, name)| name.as_str());
    // `None` for TiKV, whose `engine` label may also be empty.
    let other_engine = engine_names.find(|name| !name.is_empty());
    let engine = if other_engine.is_some() { Engine::TiFlash } else { Engine::TiKv };
    Store {
        is_compute: other_engine.is_some_and(|name| name != "tiflash"),
        has_labels: list.is_some_and(are_valid_labels),
        ..Store::new(StoreMeta { id, engine, address, labels: labels.into_iter().collect() })
    }
}

/// Parses a `state_name`, or the number in `state`. The number for Up gives `None`, because it
/// also covers Disconnected and Down, which PD derives from the last heartbeat.
pub(crate) fn parse_store_status(state: &str) -> Option<StoreStatus> {
    match state {
        "1" => Some(StoreStatus::Offline),
        "2" => Some(StoreStatus::Tombstone),
        _ => StoreStatus::ALL.into_iter().find(|status| status.name() == state),
    }
}

/// Parses an element of `regions`, the answer about one Region, or what `--jq` made of either.
/// `None` if the description is damaged or contradicts itself.
pub(crate) fn parse_region(value: Value<'_>) -> Option<ParsedRegion> {
    let id = RegionId(number_field(value, &["id", "region_id"])?);
    // A common `--jq` filter prints only the stores of the peers.
    if let Some(stores) = value.get("peer_stores").filter(|stores| stores.is_complete()) {
        return region_from_peer_stores(id, stores);
    }

    let peers = parse_peers(value.get("peers")?)?;
    let mut parsed = ParsedRegion::new(region_without_range(id, peers), RegionDetailLevel::Peers);

    // Add the key range and the epoch, if they are given.
    if let Some(start) = value.get("start_key").and_then(parse_key)
        && let Some(end) = value.get("end_key").and_then(parse_key)
    {
        // No Region has an empty range.
        if !end.is_empty() && end <= start {
            return None;
        }
        if let Some(epoch) = first_field(value, &["epoch", "region_epoch"]) {
            let version = number_field(epoch, &["version"])?;
            let conf_ver = number_field(epoch, &["conf_ver"])?;
            parsed.region.epoch = RegionEpoch { version, conf_ver };
        }
        parsed.region = Region { start, end, ..parsed.region };
        parsed.detail = RegionDetailLevel::Range;
    }

    // PD shows the size 0 until the Region's first heartbeat to the current leader.
    let size_mib = number_field(value, &["approximate_size"]);
    parsed.is_unreported = size_mib == Some(0);
    parsed.size_mib = size_mib.and_then(|mib| u32::try_from(mib).ok());
    let peer_values = value.get("peers").into_iter().flat_map(Value::children);
    let witnesses = peer_values.filter(|peer| is_true(*peer, "is_witness"));
    parsed.witnesses = witnesses.filter_map(peer_id).collect();
    with_peer_status(parsed, value)
}

/// A Region from a `peer_stores` list, which has only the stores of its peers. Each peer gets the
/// ID 0 and is taken for a voter.
fn region_from_peer_stores(id: RegionId, stores: Value<'_>) -> Option<ParsedRegion> {
    let voter_on = |store: Value<'_>| {
        Some(Peer { id: PeerId(0), store: StoreId(store.number()?), role: PeerRole::Voter })
    };
    // One peer beyond the limit is enough for the check below to reject the list.
    let peers =
        stores.children().take(MAX_PEERS + 1).map(voter_on).collect::<Option<Vec<Peer>>>()?;
    if !are_valid_peers(&peers) {
        return None;
    }
    Some(ParsedRegion {
        has_roles: false,
        ..ParsedRegion::new(region_without_range(id, peers), RegionDetailLevel::PeerStores)
    })
}

/// Adds the leader and the down and pending peers from the Region's JSON. `None` if one of these
/// peers cannot be read, or is not among the Region's peers.
fn with_peer_status(mut parsed: ParsedRegion, value: Value<'_>) -> Option<ParsedRegion> {
    // A Region without a leader has no such field, or one without an ID.
    parsed.leader = value.get("leader").and_then(peer_id);

    parsed.down = parse_reported_peers(value, "down_peers")?;
    // Spare capacity adds up over a million Regions.
    parsed.down.shrink_to_fit();
    let pending = parse_reported_peers(value, "pending_peers")?;
    parsed.pending = pending.iter().map(|(id, _)| *id).collect();
    parsed.has_peer_status = shows_peer_status(value, parsed.detail);

    // Peers and status come from one heartbeat, so an unknown ID means that peers are missing.
    let down = parsed.down.iter().map(|(id, _)| id);
    let mut reported = parsed.leader.iter().chain(down).chain(&parsed.pending);
    reported.all(|peer| parsed.region.peer(*peer).is_some()).then_some(parsed)
}

/// Parses a Region's `down_peers` or `pending_peers` into each peer's ID and its `down_seconds`, if
/// given. `None` if an entry is unreadable, since leaving it out would make its peer look healthy.
fn parse_reported_peers(region: Value<'_>, list_name: &str) -> Option<Vec<(PeerId, Option<u64>)>> {
    let mut peers = Vec::new();
    for entry in region.get(list_name).into_iter().flat_map(Value::children) {
        // A down entry wraps its peer, and a pending entry is the peer itself.
        match peer_id(entry.get("peer").unwrap_or(entry)) {
            Some(id) => peers.push((id, number_field(entry, &["down_seconds"]))),
            None if entry.is_complete() => return None,
            // The entry was cut before its ID, and the cut is reported as a problem of its own.
            None => {}
        }
    }
    Some(peers)
}

fn peer_id(peer: Value<'_>) -> Option<PeerId> {
    number_field(peer, &["id"]).map(PeerId)
}

/// Whether a Region's JSON would show its leader and its down and pending peers, if it had any. PD
/// omits empty fields, but `--jq` may also have dropped them. So a missing field means "none" only
/// in PD's unfiltered form: an element of `regions`, or an object that still has `read_keys`, one
/// of the last fields.
fn shows_peer_status(value: Value<'_>, detail: RegionDetailLevel) -> bool {
    let is_pd_form = detail == RegionDetailLevel::Range
        && has_field(value, "epoch")
        && (value.is_listed_region() || has_field(value, "read_keys"));
    is_pd_form || names_peer_status(value)
}

/// Whether a Region's JSON has the fields of its peer status, even if they are empty.
pub(crate) fn names_peer_status(value: Value<'_>) -> bool {
    ["leader", "down_peers", "pending_peers"].into_iter().all(|name| has_field(value, name))
}

fn has_field(value: Value<'_>, name: &str) -> bool {
    value.children().any(|member| member.name() == name.as_bytes())
}

/// A Region of which only the peers are known.
pub(crate) fn region_without_range(id: RegionId, peers: Vec<Peer>) -> Region {
    Region { id, start: Key::default(), end: Key::default(), epoch: RegionEpoch::default(), peers }
}

/// Parses all peers of a Region or none, because a missing one might decide about the majority.
fn parse_peers(list: Value<'_>) -> Option<Vec<Peer>> {
    if !list.is_complete() || list.children().take(MAX_PEERS + 1).count() > MAX_PEERS {
        return None;
    }

    // Allocate exactly: spare capacity adds up over a million Regions.
    let mut peers = Vec::with_capacity(list.children().count());
    for peer in list.children() {
        if !peer.is_complete() {
            return None;
        }
        let store = StoreId(number_field(peer, &["store_id"])?);
        peers.push(Peer { id: peer_id(peer)?, store, role: parse_role(peer)? });
    }
    are_valid_peers(&peers).then_some(peers)
}

/// More peers than any real Region has.
pub(crate) const MAX_PEERS: usize = 64;

/// Whether these can be the peers of a Region: there are some, not too many, and each is on a
/// different store. No store has the ID 0.
pub(crate) fn are_valid_peers(peers: &[Peer]) -> bool {
    let has_own_store = |(index, peer): (usize, &Peer)| {
        peer.store != StoreId(0) && peers[..index].iter().all(|other| other.store != peer.store)
    };
    (1..=MAX_PEERS).contains(&peers.len()) && peers.iter().enumerate().all(has_own_store)
}

/// Parses a peer's role. 4.0 has only `is_learner`, 5.0 only `role`, later releases `role_name`,
/// too. A voter's `role` is 0 and left out. `tikv-ctl` writes `role` as a name.
fn parse_role(peer: Value<'_>) -> Option<PeerRole> {
    // In the order of their numbers in kvproto.
    const ROLES: [PeerRole; 4] =
        [PeerRole::Voter, PeerRole::Learner, PeerRole::IncomingVoter, PeerRole::DemotingVoter];
    if let Some(role) = first_field(peer, &["role_name", "role"]) {
        let by_number = role.number().and_then(|role| ROLES.get(usize::try_from(role).ok()?));
        let mut by_name = ROLES.iter().filter(|known| Some(known.name().as_bytes()) == role.text());
        return by_number.or_else(|| by_name.next()).copied();
    }
    let is_learner = is_true(peer, "is_learner");
    Some(if is_learner { PeerRole::Learner } else { PeerRole::Voter })
}

/// A key in hexadecimal.
fn parse_key(value: Value<'_>) -> Option<Key> {
    Key::from_hex(value.text()?)
}

/// Parses an element of a rule's `label_constraints`.
fn parse_label_constraint(value: Value<'_>) -> Option<LabelConstraint> {
    let op_name = string_field(value, &["op"]);
    Some(LabelConstraint {
        key: value.get("key")?.string()?,
        op: LabelOp::ALL.into_iter().find(|op| op.name() == op_name)?,
        values: string_list(value, "values"),
    })
}

/// The strings in an object's list with this name. Empty if there is no such list.
fn string_list(value: Value<'_>, name: &str) -> Vec<String> {
    value.get(name).into_iter().flat_map(Value::children).filter_map(Value::string).collect()
}

/// Parses a placement rule, alone or in the `rule-fits` of a Region. The settings of its group are
/// filled in when all files have been read.
pub(crate) fn parse_rule(value: Value<'_>) -> Option<Rule> {
    let rule = value.get("rule").unwrap_or(value);
    // A rule that was cut may lack its constraints.
    if !rule.is_complete() {
        return None;
    }

    let constraints = rule.get("label_constraints").into_iter().flat_map(Value::children);
    let constraints: Option<Vec<_>> = constraints.map(parse_label_constraint).collect();
    let role_name = string_field(rule, &["role"]);
    let start = rule.get("start_key").and_then(parse_key)?;
    Some(Rule {
        group: RuleGroup { id: rule.get("group_id")?.string()?, index: 0, overrides: false },
        id: rule.get("id")?.string()?,
        index: number_field(rule, &["index"]).unwrap_or(0),
        overrides: is_true(rule, "override"),
        end: rule.get("end_key").and_then(parse_key)?,
        role: RuleRole::ALL.into_iter().find(|role| role.name() == role_name)?,
        count: number_field(rule, &["count"]).filter(|count| *count <= MAX_PEERS as u64)?,
        constraints: constraints?,
        location_labels: string_list(rule, "location_labels"),
        isolation_level: string_field(rule, &["isolation_level"]),
        // A rule belongs to the table in which it starts. No simulated event has set it.
        table: start.table(),
        start,
        set_by: None,
    })
}

/// Parses the settings of a rule group. Any rules inside it were consumed before.
pub(crate) fn parse_rule_group(value: Value<'_>) -> Option<RuleGroup> {
    // Go omits fields that have their zero value, so PD's own group has only its ID.
    let has_settings =
        first_field(value, &["group_override", "group_index", "override", "index"]).is_some();
    if !has_settings && string_field(value, &["id"]) != "pd" {
        return None;
    }
    Some(RuleGroup {
        id: first_field(value, &["group_id", "id"])?.string()?,
        index: number_field(value, &["group_index", "index"]).unwrap_or(0),
        overrides: is_true(value, "group_override") || is_true(value, "override"),
    })
}

/// Parses a stage of `unsafe remove-failed-stores show`. A line that was cut ends with `…`.
pub(crate) fn parse_recovery_stage(value: Value<'_>) -> Option<RecoveryStage> {
    let line_text = |line: Value<'_>| {
        let ellipsis = if line.is_complete() { "" } else { "…" };
        Some(line.string()? + ellipsis)
    };
    let lines = |list: Value<'_>| list.children().filter_map(line_text).collect::<Vec<_>>();
    // `actions` has a member such as `"store 4": [...]` for each store.
    let store_actions = |member: Value<'_>| {
        let store = std::str::from_utf8(member.name()).ok()?.strip_prefix("store ")?;
        Some((StoreId(store.parse().ok()?), lines(member)))
    };

    let actions = value.get("actions").into_iter().flat_map(Value::children);
    let actions: BTreeMap<StoreId, Vec<String>> = actions.filter_map(store_actions).collect();
    let details = value.get("details").map(lines).unwrap_or_default();
    let [info, time] = ["info", "time"].map(|name| string_field(value, &[name]));
    let is_empty = info.is_empty() && details.is_empty();
    (!is_empty).then_some(RecoveryStage { info, time, actions, details })
}
