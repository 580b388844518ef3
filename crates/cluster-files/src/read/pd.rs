//! What PD says of stores, Regions, placement rules and a recovery, in the shapes of all its
//! releases since 4.0.

use std::collections::BTreeMap;

use sim::disk::DiskSpace;
use sim::placement::{LabelConstraint, LabelOp, Rule, RuleGroup, RuleRole};
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{PeerId, RegionId, StoreId};

use super::json::Value;
use super::regions::{Detail, Found};
use super::units;
use crate::Store;
use crate::snapshot::RecoveryStage;

/// A member by one of the names that people give it in `--jq`.
fn any<'a>(value: Value<'a>, names: &[&str]) -> Option<Value<'a>> {
    names.iter().find_map(|name| value.get(name))
}

fn number(value: Value<'_>, names: &[&str]) -> Option<u64> {
    any(value, names)?.number()
}

fn is_true(value: Value<'_>, name: &str) -> bool {
    value.get(name).and_then(Value::text) == Some(b"true")
}

fn string(value: Value<'_>, names: &[&str]) -> String {
    any(value, names).and_then(Value::string).unwrap_or_default()
}

/// A store: an element of `stores`, or the answer about one.
pub(super) fn store(value: Value<'_>) -> Option<Store> {
    let store = value.get("store").unwrap_or(value);
    let status = value.get("status").unwrap_or(value);
    let id = StoreId(number(store, &["id", "store_id"])?);
    let address = any(store, &["address", "addr"])?.string()?;
    let labels = any(store, &["labels", "label"]);
    let size = |name: &str| units::mib(&status.get(name)?.string()?);
    let used = size("used_size").or_else(|| number(status, &["region_size"]));
    let given = |name: &str| store.get(name)?.string().filter(|text| !text.is_empty());
    let seconds = number(store, &["start_timestamp"]).filter(|seconds| *seconds != 0);
    let labeled = labeled_store(id, address, labels);
    Some(Store {
        status: store_status(&string(store, &["state_name", "state"])),
        version: version(&string(store, &["version"])),
        last_heartbeat: number(store, &["last_heartbeat"]).map(|nanos| nanos / 1_000_000),
        is_destroyed: is_true(store, "physically_destroyed"),
        region_count: number(status, &["region_count"]),
        leader_count: number(status, &["leader_count"]),
        slow_score: number(status, &["slow_score"]),
        is_unreported: string(status, &["capacity"]) == "0B",
        is_busy: is_true(status, "is_busy"),
        peer_address: given("peer_address"),
        node: given("tiup_node"),
        // PD omits the field where there are no labels, so its absence counts only in PD's own
        // shape, not in one that `--jq` made. Masked files mark labels that were not given.
        has_labels: !is_true(store, "engine_assumed")
            && labels.map_or(value.get("store").is_some() && store.is_whole(), are_labels),
        space: space(size("capacity"), size("available"), used),
        started_ms: seconds.and_then(|seconds| seconds.checked_mul(1_000)),
        ..labeled
    })
}

/// A heartbeat without a time zone, which a masked file has where SQL gave it.
pub(super) fn local_heartbeat(value: Value<'_>) -> Option<u64> {
    number(value.get("store")?, &["local_heartbeat_ms"])
}

/// TiFlash puts a `v` before its release.
pub(super) fn version(text: &str) -> String {
    text.trim_start_matches('v').to_owned()
}

/// A store that has sent no heartbeat since PD's start has the capacity 0.
pub(super) fn space(
    capacity: Option<u64>,
    free: Option<u64>,
    used: Option<u64>,
) -> Option<DiskSpace> {
    // No disk has an exbibyte, and below that no percentage overflows.
    let capacity_mib = capacity.filter(|mib| (1..1 << 40).contains(mib))?;
    let available_mib = free?.min(capacity_mib);
    let used_mib = used.unwrap_or(capacity_mib - available_mib).min(1 << 40);
    Some(DiskSpace { capacity_mib, used_mib, available_mib })
}

/// Whether this is a list of labels of which each can be read.
fn are_labels(list: Value<'_>) -> bool {
    let is_label = |label: Value<'_>| label.get("key").is_some() && label.get("value").is_some();
    list.is_whole() && list.text().is_none() && list.children().all(is_label)
}

/// A store with these labels. TiFlash has `engine=tiflash`, and its compute nodes another engine
/// that is not TiKV either.
pub(super) fn labeled_store(id: StoreId, address: String, list: Option<Value<'_>>) -> Store {
    let label =
        |label: Value<'_>| Some((label.get("key")?.string()?, label.get("value")?.string()?));
    let labels = list.into_iter().flat_map(Value::children).filter_map(label);
    let (engine, labels): (Vec<_>, Vec<_>) = labels.partition(|(key, _)| key == "engine");
    let other =
        engine.iter().map(|(_, value)| value.as_str()).find(|it| !matches!(*it, "" | "tikv"));
    let engine = if other.is_some() { Engine::TiFlash } else { Engine::TiKv };
    Store {
        is_compute: other.is_some_and(|engine| engine != "tiflash"),
        has_labels: list.is_some_and(are_labels),
        ..Store::new(StoreMeta { id, engine, address, labels: labels.into_iter().collect() })
    }
}

/// By the `state_name`, or the number of the `state`. The number of a store that is Up says
/// nothing: PD finds out that one is Disconnected or Down by its last heartbeat.
pub(super) fn store_status(state: &str) -> Option<StoreStatus> {
    match state {
        "1" => Some(StoreStatus::Offline),
        "2" => Some(StoreStatus::Tombstone),
        _ => StoreStatus::ALL.into_iter().find(|status| status.name() == state),
    }
}

/// A Region: an element of `regions`, the answer about one, or what `--jq` made of it.
pub(super) fn region(value: Value<'_>) -> Option<Found> {
    let id = RegionId(number(value, &["id", "region_id"])?);
    if let Some(stores) = value.get("peer_stores").filter(|stores| stores.is_whole()) {
        // Nobody gave the peers' own ids.
        let peer = |store: Value<'_>| {
            Some(Peer { id: PeerId(0), store: StoreId(store.number()?), role: PeerRole::Voter })
        };
        let peers = stores.children().take(MEMBERS + 1).map(peer).collect::<Option<Vec<Peer>>>()?;
        let found =
            |peers| Found { has_roles: false, ..Found::new(members(id, peers), Detail::Stores) };
        return are_members(&peers).then(|| found(peers));
    }
    let mut found = Found::new(members(id, peers(value.get("peers")?)?), Detail::Members);
    let range = (value.get("start_key").and_then(key), value.get("end_key").and_then(key));
    if let (Some(start), Some(end)) = range {
        // No Region is empty.
        if !end.is_empty() && end <= start {
            return None;
        }
        if let Some(epoch) = any(value, &["epoch", "region_epoch"]) {
            let [version, conf_ver] = ["version", "conf_ver"].map(|name| number(epoch, &[name]));
            found.region.epoch = RegionEpoch { version: version?, conf_ver: conf_ver? };
        }
        found.region = Region { start, end, ..found.region };
        found.detail = Detail::Range;
    }
    // Without a leader there is none, or one without an id.
    found.leader = value.get("leader").and_then(|peer| number(peer, &["id"])).map(PeerId);
    // A mark that cannot be read must not make its peer healthy. A cut is reported by itself.
    let marks = |name: &str| {
        let peers = value.get(name).into_iter().flat_map(Value::children);
        let id = |mark: Value<'_>| number(mark.get("peer").unwrap_or(mark), &["id"]).map(PeerId);
        let peers = peers.filter(move |mark| mark.is_whole() || id(*mark).is_some());
        peers.map(move |mark| Some((id(mark)?, number(mark, &["down_seconds"]))))
    };
    found.down = marks("down_peers").collect::<Option<_>>()?;
    // A million Regions have no room to spare.
    found.down.shrink_to_fit();
    found.pending = marks("pending_peers").map(|mark| Some(mark?.0)).collect::<Option<_>>()?;
    found.has_marks = has_marks(value, found.detail);
    found.is_unreported = number(value, &["approximate_size"]) == Some(0);
    let peers = value.get("peers").into_iter().flat_map(Value::children);
    let witnesses = peers.filter(|peer| is_true(*peer, "is_witness"));
    found.witnesses = witnesses.filter_map(|peer| number(peer, &["id"]).map(PeerId)).collect();
    // All come from one heartbeat. Where they do not agree, members are missing.
    let mut reported =
        found.leader.iter().chain(found.down.iter().map(|(id, _)| id)).chain(&found.pending);
    reported.all(|peer| found.region.peer(*peer).is_some()).then_some(found)
}

/// Whether a Region would show its leader and its down and pending peers. PD omits what is empty,
/// so that counts only in PD's own shape: in its list, or with the statistics that come last.
fn has_marks(value: Value<'_>, detail: Detail) -> bool {
    let has = |name: &str| value.children().any(|member| member.name() == name.as_bytes());
    detail == Detail::Range && has("epoch") && (value.is_listed_region() || has("read_keys"))
        || ["leader", "down_peers", "pending_peers"].into_iter().all(has)
}

/// A Region of which only the members are known.
pub(super) fn members(id: RegionId, peers: Vec<Peer>) -> Region {
    Region { id, start: Key::default(), end: Key::default(), epoch: RegionEpoch::default(), peers }
}

/// All members, or none: one that was cut might decide about the majority.
fn peers(list: Value<'_>) -> Option<Vec<Peer>> {
    let peer = |peer: Value<'_>| {
        let is_whole = peer.is_whole();
        let id = PeerId(number(peer, &["id"])?);
        let store = StoreId(number(peer, &["store_id"])?);
        Some(Peer { id, store, role: role(peer)? }).filter(|_| is_whole)
    };
    let is_possible = list.is_whole() && list.children().take(MEMBERS + 1).count() <= MEMBERS;
    if !is_possible {
        return None;
    }
    // A million Regions have no room to spare.
    let mut peers = Vec::with_capacity(list.children().count());
    for child in list.children() {
        peers.push(peer(child)?);
    }
    are_members(&peers).then_some(peers)
}

/// More members than any Region has.
pub(super) const MEMBERS: usize = 64;

/// Whether these can be the members of a Region: there are some, not too many, and each is on a
/// store of its own. No store has the id 0.
pub(super) fn are_members(peers: &[Peer]) -> bool {
    let is_alone = |(at, peer): (usize, &Peer)| {
        peer.store != StoreId(0) && peers[..at].iter().all(|other| other.store != peer.store)
    };
    (1..=MEMBERS).contains(&peers.len()) && peers.iter().enumerate().all(is_alone)
}

/// 4.0 has only `is_learner`, 5.0 only `role`, later releases have `role_name`, too. A voter's
/// `role` is 0 and left out; `tikv-ctl` writes it as a name.
fn role(peer: Value<'_>) -> Option<PeerRole> {
    const ROLES: [PeerRole; 4] =
        [PeerRole::Voter, PeerRole::Learner, PeerRole::IncomingVoter, PeerRole::DemotingVoter];
    if let Some(role) = any(peer, &["role_name", "role"]) {
        let by_number = role.number().and_then(|role| ROLES.get(usize::try_from(role).ok()?));
        let mut by_name = ROLES.iter().filter(|known| Some(known.name().as_bytes()) == role.text());
        return by_number.or_else(|| by_name.next()).copied();
    }
    let is_learner = peer.get("is_learner").and_then(Value::text) == Some(b"true");
    Some(if is_learner { PeerRole::Learner } else { PeerRole::Voter })
}

/// A key in hexadecimal.
fn key(value: Value<'_>) -> Option<Key> {
    hex_key(value.text()?)
}

pub(super) fn hex_key(digits: &[u8]) -> Option<Key> {
    let digit = |at: usize| char::from(*digits.get(at)?).to_digit(16);
    let mut bytes = Vec::with_capacity(digits.len() / 2);
    for at in (0..digits.len()).step_by(2) {
        bytes.push((digit(at)? << 4 | digit(at + 1)?) as u8);
    }
    Some(Key::new(&bytes))
}

/// A placement rule, alone or in the `rule-fits` of a Region.
pub(super) fn rule(value: Value<'_>) -> Option<Rule> {
    // One that was cut may lack its constraints.
    let rule = Some(value.get("rule").unwrap_or(value)).filter(|it| it.is_whole())?;
    let strings = |value: Value<'_>| value.children().filter_map(Value::string).collect::<Vec<_>>();
    let constraint = |value: Value<'_>| {
        let op = string(value, &["op"]);
        Some(LabelConstraint {
            key: value.get("key")?.string()?,
            op: LabelOp::ALL.into_iter().find(|known| known.name() == op)?,
            values: value.get("values").map(strings).unwrap_or_default(),
        })
    };
    let constraints = rule.get("label_constraints").into_iter().flat_map(Value::children);
    let constraints: Option<Vec<_>> = constraints.map(constraint).collect();
    let role = string(rule, &["role"]);
    let start = rule.get("start_key").and_then(key)?;
    Some(Rule {
        group: RuleGroup { id: rule.get("group_id")?.string()?, index: 0, overrides: false },
        id: rule.get("id")?.string()?,
        index: number(rule, &["index"]).unwrap_or(0),
        overrides: is_true(rule, "override"),
        end: rule.get("end_key").and_then(key)?,
        role: RuleRole::ALL.into_iter().find(|known| known.name() == role)?,
        count: number(rule, &["count"]).filter(|count| *count <= MEMBERS as u64)?,
        constraints: constraints?,
        location_labels: rule.get("location_labels").map(strings).unwrap_or_default(),
        isolation_level: string(rule, &["isolation_level"]),
        table: start.table(),
        start,
        set_by: None,
    })
}

/// A group of placement rules, whose rules were taken before.
pub(super) fn rule_group(value: Value<'_>) -> Option<RuleGroup> {
    // Go omits fields that have their zero value, so PD's own group has only its ID.
    if string(value, &["id"]) != "pd" {
        any(value, &["group_override", "group_index", "override", "index"])?;
    }
    Some(RuleGroup {
        id: any(value, &["group_id", "id"])?.string()?,
        index: number(value, &["group_index", "index"]).unwrap_or(0),
        overrides: is_true(value, "group_override") || is_true(value, "override"),
    })
}

/// A stage of `unsafe remove-failed-stores show`.
pub(super) fn recovery_stage(value: Value<'_>) -> Option<RecoveryStage> {
    let line = |line: Value<'_>| {
        let cut = if line.is_whole() { "" } else { "…" };
        Some(line.string()? + cut)
    };
    let lines = |value: Value<'_>| value.children().filter_map(line).collect::<Vec<_>>();
    let action = |action: Value<'_>| {
        let store = std::str::from_utf8(action.name()).ok()?.strip_prefix("store ")?;
        Some((StoreId(store.parse().ok()?), lines(action)))
    };
    let actions = value.get("actions").into_iter().flat_map(Value::children);
    let actions: BTreeMap<StoreId, Vec<String>> = actions.filter_map(action).collect();
    let details = value.get("details").map(lines).unwrap_or_default();
    let [info, time] = ["info", "time"].map(|name| string(value, &[name]));
    let is_empty = info.is_empty() && details.is_empty();
    (!is_empty).then_some(RecoveryStage { info, time, actions, details })
}
