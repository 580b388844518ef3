//! Stores, as `pd-ctl store` prints them. PD: `pkg/response/store.go`.

use sim::sorted::SortedMap;

use serde_json::{Value, json};
use sim::command;
use sim::disk::DiskSpace;
use sim::ids::{HOUR, MINUTE, SECOND, WALL_CLOCK_START_MS};
use sim::pd::records::store_load::StoreCounts;
use sim::pd::records::stores::StoreRecord;
use sim::refusal::StoreStateError;
use sim::region::PeerRole;
use sim::release::{AnswerWords, StoreFields};
use sim::setting::RATIO_ONE;
use sim::store::{Engine, StoreMeta, StoreState, StoreStatus};
use sim::{Cluster, EventKind, Millis, Refusal, StoreId};

use super::config::thousandths_json;
use super::pretty_json;
use crate::WallClock;

/// `pd-ctl store [--state=…]`: the stores in these states; Up and Offline if none is given.
pub fn stores(cluster: &Cluster, states: &[StoreState]) -> String {
    let states = match states {
        [] => &[StoreState::Up, StoreState::Offline],
        states => states,
    };
    store_list_json(cluster, StateFields::NameOnly, |record| states.contains(&record.state))
}

/// `pd-ctl store check disconnected`: the stores whose status has this name, ignoring case.
///
/// # Errors
/// The release's pd-ctl knows no such status.
pub fn stores_with_status(cluster: &Cluster, name: &str) -> Result<String, String> {
    // The pd-ctl of older releases knows only the states that PD records, not the derived ones.
    let is_old_pd_ctl = cluster.behaviors().answer_words == AnswerWords::Bare;
    let is_supported = |status: &StoreStatus| {
        !is_old_pd_ctl || !matches!(status, StoreStatus::Disconnected | StoreStatus::Down)
    };
    let status =
        StoreStatus::ALL.into_iter().find(|status| status.name().eq_ignore_ascii_case(name));
    if let Some(status) = status.filter(is_supported) {
        return Ok(store_list_json(cluster, StateFields::All, |record| {
            record.status(cluster.now()) == status
        }));
    }

    let (first_letter, rest) = name.split_at(name.chars().next().map_or(0, char::len_utf8));
    let capitalized = first_letter.to_ascii_uppercase() + rest;
    Err(if is_old_pd_ctl {
        format!("Unknown state: {capitalized}")
    } else {
        format!("Failed to get store: [400] \"unknown StoreState: {capitalized}\"")
    })
}

/// Which of the fields `state`, `node_state` and `state_name` pd-ctl prints.
/// pd-ctl: `store_command.go:showStoresCommandFunc`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StateFields {
    /// Only `state_name`, as in a list of stores.
    NameOnly,
    /// `node_state` and `state_name`, as for a single store.
    WithNodeState,
    /// All three: `store check` prints PD's answer unchanged.
    All,
}

fn store_list_json(
    cluster: &Cluster,
    states: StateFields,
    is_shown: impl Fn(&StoreRecord) -> bool,
) -> String {
    let all_stores = AllStoreStatistics::new(cluster);
    let records = cluster.pd().stores().values().filter(|record| is_shown(record));
    let shown: Vec<Value> = records.map(|record| store_json(record, &all_stores, states)).collect();
    pretty_json(&json!({"count": shown.len(), "stores": shown}))
}

/// `pd-ctl store 502`.
///
/// # Errors
/// PD has no such store.
pub fn store(cluster: &Cluster, id: StoreId) -> Result<String, String> {
    match cluster.pd().stores().get(&id) {
        Some(record) => Ok(pretty_json(&store_json(
            record,
            &AllStoreStatistics::new(cluster),
            StateFields::WithNodeState,
        ))),
        None => {
            let unknown =
                Refusal::StoreCancelDelete { store: id, fault: StoreStateError::NotFound };
            Err(unknown.text(cluster.behaviors().answer_words))
        }
    }
}

/// `pd-ctl store limit`: how many peers a minute PD adds to and removes from each store.
pub fn store_limits(cluster: &Cluster) -> String {
    let pd = cluster.pd();
    let limits = |record: &StoreRecord| {
        let limit = |load: command::StoreLimitType| (load.name(), pd.store_limit(record, load));
        Value::from_iter(command::StoreLimitType::ALL.map(limit))
    };
    let serving = pd.stores().values().filter(|record| record.state != StoreState::Tombstone);
    pretty_json(&serving.map(|record| (record.meta.id.to_string(), limits(record))).collect())
}

/// PD's statistics of one store, mostly counted from its Region cache.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StoreStatistics {
    pub(super) counts: StoreCounts,
    pub(super) region_score: u64,
    pub(super) learners: u64,
    pub(super) pending: u64,
    slow_score: u64,
}

/// The statistics and other facts needed to print stores, collected once for all stores.
pub(super) struct AllStoreStatistics {
    pub(super) now: Millis,
    /// The release that the stores run.
    version: String,
    fields: StoreFields,
    by_store: SortedMap<StoreId, StoreStatistics>,
    /// When each store last started, if it did so during the run.
    started: SortedMap<StoreId, Millis>,
    /// The stores that have not sent a heartbeat to the current PD leader.
    without_heartbeat: Vec<StoreId>,
}

impl AllStoreStatistics {
    /// Collects the statistics of every store, from PD and from the run's events.
    pub(super) fn new(cluster: &Cluster) -> AllStoreStatistics {
        let mut by_store: SortedMap<StoreId, StoreStatistics> = SortedMap::new();
        for info in cluster.pd().regions() {
            for peer in &info.region.peers {
                let statistics = by_store.entry(peer.store).or_default();
                statistics.learners += u64::from(peer.role == PeerRole::Learner);
                statistics.pending += u64::from(info.is_pending(peer.id));
            }
        }
        for id in cluster.pd().stores().keys() {
            let statistics = by_store.entry(*id).or_default();
            statistics.counts = cluster.pd().store_counts(*id);
            statistics.region_score = cluster.pd().region_score(*id);
            statistics.slow_score = cluster.slow_score(*id);
        }

        // A store's later start replaces its earlier one in the map.
        let starts = cluster.events().iter().filter_map(|event| {
            let EventKind::StoreStarted(store) = event.kind else { return None };
            Some((store, event.at))
        });
        let stores = cluster.pd().stores().keys().copied();
        AllStoreStatistics {
            now: cluster.now(),
            version: cluster.reported_version(),
            fields: cluster.behaviors().store_fields,
            by_store,
            started: starts.collect(),
            without_heartbeat: stores.filter(|store| !cluster.pd().has_heard(*store)).collect(),
        }
    }

    /// A store's disk as PD shows it. Sizes are not persisted, so a new PD leader shows zeros until
    /// the store's next heartbeat.
    pub(super) fn space(&self, record: &StoreRecord) -> DiskSpace {
        if self.without_heartbeat.contains(&record.meta.id) {
            DiskSpace::default()
        } else {
            record.space
        }
    }

    pub(super) fn for_store(&self, store: StoreId) -> StoreStatistics {
        self.by_store.get(&store).copied().unwrap_or_default()
    }

    /// When the store's process last started; 0 if it has run since the simulation began.
    pub(super) fn started(&self, store: StoreId) -> Millis {
        self.started.get(&store).copied().unwrap_or_default()
    }

    /// The time from a store's start to its last heartbeat; `None` without a heartbeat since the
    /// start. PD: `StoreInfo.GetUptime`.
    pub(super) fn uptime(&self, record: &StoreRecord) -> Option<String> {
        let started = self.started(record.meta.id);
        let until = record.last_heartbeat.filter(|heartbeat| *heartbeat > started)?;
        Some(go_duration(until.since(started)))
    }
}

/// One store as pd-ctl prints it: its metadata under `store`, and its statistics under `status`.
fn store_json(record: &StoreRecord, all_stores: &AllStoreStatistics, states: StateFields) -> Value {
    let meta = &record.meta;
    let mut store = json!({"id": meta.id.0, "address": meta.address});

    // metapb's `StoreState`, where 0 is Up and is omitted.
    let state = match record.state {
        StoreState::Up => None,
        StoreState::Offline => Some(1),
        StoreState::Tombstone => Some(2),
    };
    // 5.x has no `node_state`, and its pd-ctl always shows `state`.
    let is_5x = all_stores.fields == StoreFields::State;
    if let Some(state) = state
        && (is_5x || states == StateFields::All)
    {
        store["state"] = json!(state);
    }
    let labels: Vec<Value> =
        labels(record).map(|(key, value)| json!({"key": key, "value": value})).collect();
    if !labels.is_empty() {
        store["labels"] = json!(labels);
    }

    let started_ms = WALL_CLOCK_START_MS + all_stores.started(meta.id).0;
    store["version"] = json!(all_stores.version);
    if !is_5x || meta.engine == Engine::TiFlash {
        store["peer_address"] = json!(meta.peer_address());
    }
    store["status_address"] = json!(status_address(meta));
    // A simulated store has no binary, so the hash is a placeholder.
    store["git_hash"] = json!("0".repeat(40));
    store["start_timestamp"] = json!(started_ms / 1_000);
    store["deploy_path"] = json!(format!("/tikv/{}/bin", meta.id));
    if let Some(heartbeat) = record.last_heartbeat {
        let nanoseconds = (WALL_CLOCK_START_MS + heartbeat.0) * 1_000_000;
        store["last_heartbeat"] = json!(nanoseconds);
    }

    if record.physically_destroyed {
        store["physically_destroyed"] = json!(true);
    }
    if let Some(state) = node_state(record)
        && !is_5x
        && states != StateFields::NameOnly
    {
        store["node_state"] = json!(state);
    }
    store["state_name"] = json!(record.status(all_stores.now).name());
    json!({"store": store, "status": status_json(record, all_stores)})
}

/// The store's labels. For TiFlash, `engine=tiflash` comes first.
pub(super) fn labels(record: &StoreRecord) -> impl Iterator<Item = (&str, &str)> {
    let is_tiflash = record.meta.engine == Engine::TiFlash;
    let engine = if is_tiflash { Some(("engine", "tiflash")) } else { None };
    let others = record.meta.labels.iter().map(|(key, value)| (key.as_str(), value.as_str()));
    engine.into_iter().chain(others)
}

/// The number of metapb's `NodeState`. `None` for Preparing, which is 0 and therefore omitted.
fn node_state(record: &StoreRecord) -> Option<u64> {
    match record.state {
        StoreState::Up if record.preparing => None,
        StoreState::Up => Some(1),
        StoreState::Offline => Some(2),
        StoreState::Tombstone => Some(3),
    }
}

/// The address at which a store serves its metrics. Its port has the same offset from the default
/// status port as the store's service port has from the default service port.
pub(super) fn status_address(meta: &StoreMeta) -> String {
    let (host, port) = meta.address.rsplit_once(':').unwrap_or((&meta.address, ""));
    let (default_port, default_status_port): (u32, u32) = match meta.engine {
        Engine::TiKv => (20_160, 20_180),
        Engine::TiFlash => (3_930, 20_292),
    };
    let port = port.parse().unwrap_or(default_port);
    format!("{host}:{}", (default_status_port + port).saturating_sub(default_port))
}

/// The `status` object of a store: disk space, counts and scores, and times.
fn status_json(record: &StoreRecord, all_stores: &AllStoreStatistics) -> Value {
    let statistics = all_stores.for_store(record.meta.id);
    let space = all_stores.space(record);
    let mut fields = json!({
        "capacity": format_size(space.capacity_mib),
        "available": format_size(space.available_mib),
        "used_size": format_size(space.used_mib),
    });
    for (name, value) in balance_fields(record, statistics) {
        fields[name] = value;
    }

    // These counts are omitted if they are 0, and 5.x has no `learner_count`.
    let learners = if all_stores.fields == StoreFields::State { 0 } else { statistics.learners };
    let counts = [("learner_count", learners), ("pending_peer_count", statistics.pending)];
    for (name, count) in counts.into_iter().filter(|(_, count)| *count > 0) {
        fields[name] = json!(count);
    }
    fields["slow_score"] = json!(statistics.slow_score);

    let started = WallClock::at(all_stores.started(record.meta.id)).json_format();
    fields["start_ts"] = json!(started);
    if let Some(heartbeat) = record.last_heartbeat {
        fields["last_heartbeat_ts"] = json!(WallClock::at(heartbeat).json_format());
    }
    if let Some(uptime) = all_stores.uptime(record) {
        fields["uptime"] = json!(uptime);
    }
    fields
}

/// The values by which PD balances leaders and Regions, in the order of pd-ctl's fields and TiDB's
/// columns.
pub(super) fn balance_fields(
    record: &StoreRecord,
    statistics: StoreStatistics,
) -> [(&'static str, Value); 8] {
    let counts = statistics.counts;
    let weights = &record.weights;
    // The score is leaders / weight, and both weight and score are in thousandths (`RATIO_ONE` is
    // 1000). PD divides by a millionth where the weight is 0. PD: `pkg/core/store.go:LeaderScore`.
    let scaled = counts.leaders * RATIO_ONE * RATIO_ONE;
    let leader_score = scaled.checked_div(weights.leader).unwrap_or(scaled * RATIO_ONE);
    [
        ("leader_count", json!(counts.leaders)),
        ("leader_weight", thousandths_json(weights.leader)),
        ("leader_score", thousandths_json(leader_score)),
        ("leader_size", json!(counts.leader_mib)),
        ("region_count", json!(counts.regions)),
        ("region_weight", thousandths_json(weights.region)),
        ("region_score", json!(statistics.region_score)),
        ("region_size", json!(counts.region_mib)),
    ]
}

/// Formats mebibytes as PD prints sizes: in the largest fitting unit, with up to four significant
/// digits, e.g. `1.5GiB`.
/// go-units: `BytesSize`.
pub(super) fn format_size(mib: u64) -> String {
    const UNITS: [&str; 3] = ["MiB", "GiB", "TiB"];
    const SIGNIFICANT_DIGITS: u32 = 4;
    if mib == 0 {
        return "0B".to_owned();
    }

    let mut unit = 0;
    let mut mib_per_unit: u64 = 1;
    while unit + 1 < UNITS.len() && mib >= mib_per_unit * 1024 {
        unit += 1;
        mib_per_unit *= 1024;
    }

    let whole_digits = (mib / mib_per_unit).to_string().len() as u32;
    let decimals = SIGNIFICANT_DIGITS.saturating_sub(whole_digits);
    let scale = 10_u64.pow(decimals);
    // Rounded half up, which differs from Go's rounding only for an exact tie.
    let scaled = (mib * scale + mib_per_unit / 2) / mib_per_unit;

    let fraction = format!("{:0width$}", scaled % scale, width = decimals as usize);
    let fraction = match decimals {
        0 => "",
        _ => fraction.trim_end_matches('0'),
    };
    let point = if fraction.is_empty() { "" } else { "." };
    format!("{}{point}{fraction}{}", scaled / scale, UNITS[unit])
}

/// Milliseconds as Go prints a duration, e.g. `2h0m0.1s`.
pub(super) fn go_duration(ms: u64) -> String {
    if (1..SECOND).contains(&ms) {
        return format!("{ms}ms");
    }
    let hours = ms / HOUR;
    let minutes = ms % HOUR / MINUTE;
    let thousandths = format!("{:03}", ms % SECOND);
    let fraction = thousandths.trim_end_matches('0');
    let point = if fraction.is_empty() { "" } else { "." };
    let seconds = format!("{}{point}{fraction}s", ms % MINUTE / SECOND);
    match (hours, minutes) {
        (0, 0) => seconds,
        (0, _) => format!("{minutes}m{seconds}"),
        (_, _) => format!("{hours}h{minutes}m{seconds}"),
    }
}

/// The output of `pd-ctl store remove-tombstone`, which PD has just carried out.
///
/// # Errors
/// Some Tombstone stores remain, because they still hold Regions.
pub(super) fn remove_tombstone(cluster: &Cluster) -> Result<String, sim::Refusal> {
    let records = cluster.pd().stores().values();
    let tombstones = records.filter(|record| record.state == StoreState::Tombstone);
    let remaining: Vec<StoreId> = tombstones.map(|record| record.meta.id).collect();
    if !remaining.is_empty() {
        return Err(sim::Refusal::TombstonesHoldRegions(remaining));
    }
    Ok("Success!".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_clusters;

    #[test]
    fn sizes_have_four_digits_that_count() {
        let printed: Vec<String> =
            [0, 96, 1_000, 1_024, 1_536, 95_616, 1_048_576].map(format_size).into();
        assert_eq!(printed, ["0B", "96MiB", "1000MiB", "1GiB", "1.5GiB", "93.38GiB", "1TiB"]);
    }

    #[test]
    fn spans_are_written_as_go_writes_them() {
        let printed: Vec<String> = [30, 1_500, 60_000, 7_200_100].map(go_duration).into();
        assert_eq!(printed, ["30ms", "1.5s", "1m0s", "2h0m0.1s"]);
    }

    #[test]
    fn a_store_alone_has_its_node_state_and_never_its_state() {
        let cluster = test_clusters::healthy();
        let answer = store(&cluster, StoreId(4)).expect("PD has it");
        test_clusters::assert_golden("store_4.json", &answer);
    }

    #[test]
    fn tombstone_stores_are_listed_only_if_asked_for() {
        let cluster = test_clusters::tombstones();
        assert!(!stores(&cluster, &[]).contains("Tombstone"));
        let answer = stores(&cluster, &[StoreState::Tombstone]);
        assert!(answer.contains("\"count\": 1") && answer.contains("\"id\": 4"), "{answer}");
        // Only `store check` prints PD's answer with all three states.
        let shown = stores_with_status(&cluster, "tombstone").expect("it is a state");
        assert!(shown.contains("\"state\": 2") && shown.contains("\"node_state\": 3"), "{shown}");
        assert!(!answer.contains("\"state\"") && !answer.contains("node_state"), "{answer}");
        let up = stores_with_status(&cluster, "up").expect("it is a state");
        assert!(up.contains("\"count\": 3"));
    }

    #[test]
    fn an_unknown_store_is_answered_as_pd_does() {
        let answer = store(&test_clusters::healthy(), StoreId(99)).expect_err("there is none");
        let said = "Failed to get store: [404] \"[PD:core:ErrStoreNotFound]store 99 not found\"";
        assert_eq!(answer, said);
    }
}
