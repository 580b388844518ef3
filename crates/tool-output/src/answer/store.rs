//! Stores, as `pd-ctl store` prints them. PD: `pkg/response/store.go`.

use sim::sorted::SortedMap;

use serde_json::{Value, json};
use sim::command;
use sim::disk::DiskSpace;
use sim::ids::WALL_CLOCK_START_MS;
use sim::pd::store_load::StoreCounts;
use sim::pd::stores::StoreRecord;
use sim::refusal::StoreFault;
use sim::region::PeerRole;
use sim::release::{AnswerWords, StoreFields};
use sim::setting::ONE;
use sim::store::{Engine, StoreMeta, StoreState, StoreStatus};
use sim::{Cluster, EventKind, Millis, Refusal, StoreId};

use super::config::ratio;
use super::pretty;
use crate::WallClock;

/// `pd-ctl store [--state=…]`: the stores in these states; Up and Offline if none is given.
pub fn stores(cluster: &Cluster, states: &[StoreState]) -> String {
    let asked = match states {
        [] => &[StoreState::Up, StoreState::Offline],
        states => states,
    };
    list(cluster, States::Name, |record| asked.contains(&record.state))
}

/// `pd-ctl store check disconnected`: the stores that PD shows by this name.
///
/// # Errors
/// pd-ctl's answer to another word.
pub fn stores_shown(cluster: &Cluster, name: &str) -> Result<String, String> {
    let known =
        StoreStatus::ALL.into_iter().find(|status| status.name().eq_ignore_ascii_case(name));
    // The pd-ctl of these releases knows only the states that PD records.
    let is_old = cluster.knobs().answer_words == AnswerWords::Bare;
    let is_new =
        |status: &StoreStatus| [StoreStatus::Disconnected, StoreStatus::Down].contains(status);
    let Some(status) = known.filter(|status| !(is_old && is_new(status))) else {
        let (first, rest) = name.split_at(name.chars().next().map_or(0, char::len_utf8));
        let state = first.to_ascii_uppercase() + rest;
        return Err(match cluster.knobs().answer_words {
            AnswerWords::Bare => format!("Unknown state: {state}"),
            AnswerWords::StrayQuote | AnswerWords::Full => {
                format!("Failed to get store: [400] \"unknown StoreState: {state}\"")
            }
        });
    };
    Ok(list(cluster, States::All, |record| record.status(cluster.now()) == status))
}

/// Which of the fields `state`, `node_state` and `state_name` pd-ctl leaves.
/// pd-ctl: `store_command.go:showStoresCommandFunc`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum States {
    /// Only the name: in a list.
    Name,
    /// All but `state`: of one store.
    Node,
    /// All: `store check` prints PD's answer as it is.
    All,
}

fn list(cluster: &Cluster, states: States, is_shown: impl Fn(&StoreRecord) -> bool) -> String {
    let figures = Figures::of(cluster);
    let records = cluster.pd().stores().values().filter(|record| is_shown(record));
    let shown: Vec<Value> = records.map(|record| store_json(record, &figures, states)).collect();
    pretty(&json!({"count": shown.len(), "stores": shown}))
}

/// `pd-ctl store 502`.
///
/// # Errors
/// pd-ctl's answer where PD has no such store.
pub fn store(cluster: &Cluster, id: StoreId) -> Result<String, String> {
    match cluster.pd().stores().get(&id) {
        Some(record) => Ok(pretty(&store_json(record, &Figures::of(cluster), States::Node))),
        None => {
            let unknown = Refusal::StoreCancelDelete { store: id, fault: StoreFault::NotFound };
            Err(unknown.text(cluster.knobs().answer_words))
        }
    }
}

/// `pd-ctl store limit`: how many peers a minute PD adds to and removes from each store.
pub fn store_limits(cluster: &Cluster) -> String {
    let pd = cluster.pd();
    let limits = |record: &StoreRecord| {
        let limit = |load: command::Load| (load.name(), pd.store_limit(record, load));
        Value::from_iter(command::Load::ALL.map(limit))
    };
    let serving = pd.stores().values().filter(|record| record.state != StoreState::Tombstone);
    pretty(&serving.map(|record| (record.meta.id.to_string(), limits(record))).collect())
}

/// What PD's cache of regions says of a store.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Load {
    pub(super) counts: StoreCounts,
    pub(super) region_score: u64,
    pub(super) learners: u64,
    pub(super) pending: u64,
    slow_score: u64,
}

/// What is counted over the whole cluster once for all stores.
pub(super) struct Figures {
    pub(super) now: Millis,
    /// The release that the stores run.
    version: &'static str,
    fields: StoreFields,
    loads: SortedMap<StoreId, Load>,
    started: SortedMap<StoreId, Millis>,
    /// The stores that have not reported to PD's present leader.
    unheard: Vec<StoreId>,
}

impl Figures {
    pub(super) fn of(cluster: &Cluster) -> Figures {
        let mut loads: SortedMap<StoreId, Load> = SortedMap::new();
        for info in cluster.pd().regions() {
            for peer in &info.region.peers {
                let load = loads.entry(peer.store).or_default();
                load.learners += u64::from(peer.role == PeerRole::Learner);
                load.pending += u64::from(info.is_pending(peer.id));
            }
        }
        for id in cluster.pd().stores().keys() {
            let load = loads.entry(*id).or_default();
            load.counts = cluster.pd().store_counts(*id);
            load.region_score = cluster.pd().region_score(*id);
            load.slow_score = cluster.slow_score(*id);
        }
        let starts = cluster.events().iter().filter_map(|event| {
            let EventKind::StoreStarted(store) = event.kind else { return None };
            Some((store, event.at))
        });
        let version = sim::Release::like(&cluster.knobs()).name();
        let stores = cluster.pd().stores().keys().copied();
        let unheard = stores.filter(|store| !cluster.pd().has_heard(*store)).collect();
        let fields = cluster.knobs().store_fields;
        Figures { now: cluster.now(), version, fields, loads, started: starts.collect(), unheard }
    }

    /// A store's disk as PD shows it. A leader of PD stores no sizes for the next one.
    pub(super) fn space(&self, record: &StoreRecord) -> DiskSpace {
        if self.unheard.contains(&record.meta.id) { DiskSpace::default() } else { record.space }
    }

    pub(super) fn load(&self, store: StoreId) -> Load {
        self.loads.get(&store).copied().unwrap_or_default()
    }

    /// When the store's process last started; those of the beginning did at 0.
    pub(super) fn started(&self, store: StoreId) -> Millis {
        self.started.get(&store).copied().unwrap_or_default()
    }

    /// From its start to its last heartbeat, if that is later. PD: `StoreInfo.GetUptime`.
    pub(super) fn uptime(&self, record: &StoreRecord) -> Option<String> {
        let started = self.started(record.meta.id);
        let until = record.last_heartbeat.filter(|at| started < *at)?;
        Some(go_duration(until.since(started)))
    }
}

fn store_json(record: &StoreRecord, figures: &Figures, states: States) -> Value {
    let meta = &record.meta;
    let labels = labels(record).map(|(key, value)| json!({"key": key, "value": value}));
    let labels: Vec<Value> = labels.collect();
    let mut store = json!({"id": meta.id.0, "address": meta.address});
    // metapb: `StoreState`, where 0 is Up.
    let state = match record.state {
        StoreState::Up => None,
        StoreState::Offline => Some(1),
        StoreState::Tombstone => Some(2),
    };
    // 5.x has no `node_state`, and its pd-ctl hides nothing.
    let is_old = figures.fields == StoreFields::State;
    if let Some(state) = state
        && (is_old || states == States::All)
    {
        store["state"] = json!(state);
    }
    if !labels.is_empty() {
        store["labels"] = json!(labels);
    }
    let started = WALL_CLOCK_START_MS + figures.started(meta.id).0;
    store["version"] = json!(figures.version);
    if !is_old || meta.engine == Engine::TiFlash {
        store["peer_address"] = json!(meta.peer_address());
    }
    store["status_address"] = json!(status_address(meta));
    // There is no binary that could have one.
    store["git_hash"] = json!("0".repeat(40));
    store["start_timestamp"] = json!(started / 1_000);
    store["deploy_path"] = json!(format!("/tikv/{}/bin", meta.id));
    if let Some(at) = record.last_heartbeat {
        let nanoseconds = (WALL_CLOCK_START_MS + at.0) * 1_000_000;
        store["last_heartbeat"] = json!(nanoseconds);
    }
    if record.physically_destroyed {
        store["physically_destroyed"] = json!(true);
    }
    if let Some(state) = node_state(record)
        && !is_old
        && states != States::Name
    {
        store["node_state"] = json!(state);
    }
    store["state_name"] = json!(record.status(figures.now).name());
    json!({"store": store, "status": status(record, figures)})
}

/// The store's labels, the engine's first.
pub(super) fn labels(record: &StoreRecord) -> impl Iterator<Item = (&str, &str)> {
    let engine = (record.meta.engine == Engine::TiFlash).then_some(("engine", "tiflash"));
    let others = record.meta.labels.iter().map(|(key, value)| (key.as_str(), value.as_str()));
    engine.into_iter().chain(others)
}

/// metapb: `NodeState`, where 0 is Preparing and left out.
fn node_state(record: &StoreRecord) -> Option<u64> {
    match record.state {
        StoreState::Up => (!record.preparing).then_some(1),
        StoreState::Offline => Some(2),
        StoreState::Tombstone => Some(3),
    }
}

/// Where a store tells its metrics: as far from the default port as the address that is known.
pub(super) fn status_address(meta: &StoreMeta) -> String {
    let (host, port) = meta.address.rsplit_once(':').unwrap_or((&meta.address, ""));
    let (own, status): (u32, u32) = match meta.engine {
        Engine::TiKv => (20_160, 20_180),
        Engine::TiFlash => (3_930, 20_292),
    };
    let port = port.parse().unwrap_or(own);
    format!("{host}:{}", (status + port).saturating_sub(own))
}

fn status(record: &StoreRecord, figures: &Figures) -> Value {
    let load = figures.load(record.meta.id);
    let mut fields = json!({
        "capacity": bytes(figures.space(record).capacity_mib),
        "available": bytes(figures.space(record).available_mib),
        "used_size": bytes(figures.space(record).used_mib),
    });
    for (name, value) in scores(record, load) {
        fields[name] = value;
    }
    let learners = if figures.fields == StoreFields::State { 0 } else { load.learners };
    let counts = [("learner_count", learners), ("pending_peer_count", load.pending)];
    for (name, count) in counts.into_iter().filter(|(_, count)| 0 < *count) {
        fields[name] = json!(count);
    }
    fields["slow_score"] = json!(load.slow_score);
    let started = WallClock::at(figures.started(record.meta.id)).in_json();
    fields["start_ts"] = json!(started);
    if let Some(at) = record.last_heartbeat {
        fields["last_heartbeat_ts"] = json!(WallClock::at(at).in_json());
    }
    if let Some(uptime) = figures.uptime(record) {
        fields["uptime"] = json!(uptime);
    }
    fields
}

/// The figures by which PD balances leaders and Regions, in the order of pd-ctl and of TiDB.
pub(super) fn scores(record: &StoreRecord, load: Load) -> [(&'static str, Value); 8] {
    let (counts, weights) = (load.counts, &record.weights);
    // PD divides by a millionth where the weight is 0. PD: `pkg/core/store.go:LeaderScore`.
    let scaled = counts.leaders * ONE * ONE;
    let leader_score = scaled.checked_div(weights.leader).unwrap_or(scaled * ONE);
    [
        ("leader_count", json!(counts.leaders)),
        ("leader_weight", ratio(weights.leader)),
        ("leader_score", ratio(leader_score)),
        ("leader_size", json!(counts.leader_mib)),
        ("region_count", json!(counts.regions)),
        ("region_weight", ratio(weights.region)),
        ("region_score", json!(load.region_score)),
        ("region_size", json!(counts.region_mib)),
    ]
}

/// Mebibytes as PD prints sizes: four digits that count, in the largest unit, e.g. `1.5GiB`.
/// go-units: `BytesSize`.
pub(super) fn bytes(mib: u64) -> String {
    const UNITS: [&str; 3] = ["MiB", "GiB", "TiB"];
    if mib == 0 {
        return "0B".to_owned();
    }
    let mut unit = 0;
    while unit + 1 < UNITS.len() && 1 << (10 * (unit + 1)) <= mib {
        unit += 1;
    }
    let one = 1_u64 << (10 * unit);
    let whole = mib / one;
    let decimals = 4_u32.saturating_sub(whole.to_string().len() as u32);
    let scale = 10_u64.pow(decimals);
    // Rounded half up, which differs from Go's only where a tie is exact.
    let scaled = (mib * scale + one / 2) / one;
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
    if (1..1_000).contains(&ms) {
        return format!("{ms}ms");
    }
    let (hours, minutes) = (ms / 3_600_000, ms / 60_000 % 60);
    let thousandths = format!("{:03}", ms % 1_000);
    let fraction = thousandths.trim_end_matches('0');
    let point = if fraction.is_empty() { "" } else { "." };
    let seconds = format!("{}{point}{fraction}s", ms / 1_000 % 60);
    match (hours, minutes) {
        (0, 0) => seconds,
        (0, _) => format!("{minutes}m{seconds}"),
        (_, _) => format!("{hours}h{minutes}m{seconds}"),
    }
}

/// `pd-ctl store remove-tombstone`, once it is done: the stores that PD could not erase, if any.
///
/// # Errors
/// PD's refusal, with those that are left.
pub(super) fn remove_tombstone(cluster: &Cluster) -> Result<String, sim::Refusal> {
    let records = cluster.pd().stores().values();
    let left = records.filter(|record| record.state == StoreState::Tombstone);
    let left: Vec<StoreId> = left.map(|record| record.meta.id).collect();
    match left.is_empty() {
        true => Ok("Success!".to_owned()),
        false => Err(sim::Refusal::TombstonesHoldRegions(left)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_clusters;

    #[test]
    fn sizes_have_four_digits_that_count() {
        let printed: Vec<String> =
            [0, 96, 1_000, 1_024, 1_536, 95_616, 1_048_576].map(bytes).into();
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
        test_clusters::compare("store_4.json", &answer);
    }

    #[test]
    fn tombstone_stores_are_listed_only_if_asked_for() {
        let cluster = test_clusters::tombstones();
        assert!(!stores(&cluster, &[]).contains("Tombstone"));
        let answer = stores(&cluster, &[StoreState::Tombstone]);
        assert!(answer.contains("\"count\": 1") && answer.contains("\"id\": 4"), "{answer}");
        // Only `store check` prints PD's answer with all three states.
        let shown = stores_shown(&cluster, "tombstone").expect("it is a state");
        assert!(shown.contains("\"state\": 2") && shown.contains("\"node_state\": 3"), "{shown}");
        assert!(!answer.contains("\"state\"") && !answer.contains("node_state"), "{answer}");
        let up = stores_shown(&cluster, "up").expect("it is a state");
        assert!(up.contains("\"count\": 3"));
    }

    #[test]
    fn an_unknown_store_is_answered_as_pd_does() {
        let answer = store(&test_clusters::healthy(), StoreId(99)).expect_err("there is none");
        let said = "Failed to get store: [404] \"[PD:core:ErrStoreNotFound]store 99 not found\"";
        assert_eq!(answer, said);
    }
}
