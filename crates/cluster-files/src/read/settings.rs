//! PD's configuration, schedulers and operators.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use sim::{RegionId, StoreId};

use super::json::Value;
use super::origin::Origin;
use super::units;
use crate::{Config, Snapshot};

const EVICT_LEADER: &str = "evict-leader-scheduler";

/// The settings of all files so far.
#[derive(Default)]
pub(super) struct Settings {
    configs: Vec<Config>,
    schedulers: Option<BTreeSet<String>>,
    evicted: Option<BTreeSet<u64>>,
    operators: Option<BTreeMap<u64, String>>,
}

/// The same of one snapshot. Masked files have these field names.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Stated {
    config: Config,
    schedulers: Option<BTreeSet<String>>,
    evicted: Option<BTreeSet<u64>>,
    operators: Option<BTreeMap<u64, String>>,
}

impl Stated {
    pub(crate) fn of(snapshot: &Snapshot) -> Stated {
        let operator = |(region, name): (&RegionId, &String)| (region.0, name.clone());
        Stated {
            config: snapshot.config.clone(),
            schedulers: snapshot.schedulers.clone(),
            evicted: snapshot.evicted.as_ref().map(|ids| ids.iter().map(|id| id.0).collect()),
            operators: snapshot.operators.as_ref().map(|all| all.iter().map(operator).collect()),
        }
    }
}

impl Settings {
    /// Lists of several files are joined, so that no file hides what another one shows.
    pub(super) fn add(&mut self, Stated { config, schedulers, evicted, operators }: Stated) {
        if !self.configs.contains(&config) && self.configs.len() < 100 {
            self.configs.push(config);
        }
        if let Some(names) = schedulers {
            self.schedulers.get_or_insert_default().extend(names);
        }
        if let Some(stores) = evicted {
            self.evicted.get_or_insert_default().extend(stores);
        }
        if let Some(operators) = operators {
            let all = self.operators.get_or_insert_default();
            operators.into_iter().for_each(|(region, name)| super::keep_max(all, region, name));
        }
    }

    /// Where files differ, the lower limit and the halt count. Other settings become unknown.
    pub(super) fn finish(self, snapshot: &mut Snapshot) {
        fn agreed<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
            values.next().filter(|first| values.all(|value| value == *first))
        }
        let all = || self.configs.iter();
        snapshot.config = Config {
            max_replicas: agreed(all().filter_map(|it| it.max_replicas)),
            location_labels: agreed(all().filter_map(|it| it.location_labels.clone())),
            isolation_level: agreed(all().filter_map(|it| it.isolation_level.clone())),
            has_placement_rules: agreed(all().filter_map(|it| it.has_placement_rules)),
            leader_schedule_limit: all().filter_map(|it| it.leader_schedule_limit).min(),
            region_schedule_limit: all().filter_map(|it| it.region_schedule_limit).min(),
            replica_schedule_limit: all().filter_map(|it| it.replica_schedule_limit).min(),
            low_space_ratio: agreed(all().filter_map(|it| it.low_space_ratio)),
            max_store_down_ms: agreed(all().filter_map(|it| it.max_store_down_ms)),
            is_halted: all().filter_map(|it| it.is_halted).max(),
            is_dr_auto_sync: all().filter_map(|it| it.is_dr_auto_sync).max(),
        };
        let evicts = |names: &BTreeSet<String>| names.iter().any(|it| it.starts_with(EVICT_LEADER));
        let evicted = match self.schedulers.as_ref().map(evicts) {
            Some(false) => Some(self.evicted.unwrap_or_default()),
            // The scheduler ends with its last store, so an empty list is of another moment.
            Some(true) => self.evicted.filter(|stores| !stores.is_empty()),
            None => self.evicted,
        };
        snapshot.evicted = evicted.map(|ids| ids.into_iter().map(StoreId).collect());
        snapshot.schedulers = self.schedulers;
        let by_region = |all: BTreeMap<u64, _>| all.into_iter().map(|(id, it)| (RegionId(id), it));
        snapshot.operators = self.operators.map(|all| by_region(all).collect());
    }
}

/// What an outermost JSON value states, if it is one of these answers.
pub(super) fn stated(value: Value<'_>, origin: &Origin) -> Option<Stated> {
    let (config, evicted) = (config(value), evicted(value, origin));
    let (schedulers, operators) = (schedulers(value, origin), operators(value, origin));
    let is_empty = config == Config::default()
        && evicted.is_none()
        && schedulers.is_none()
        && operators.is_none();
    (!is_empty).then_some(Stated { config, schedulers, evicted, operators })
}

/// PD's answer to `scheduler config evict-leader-scheduler` where there is none.
pub(super) fn without_evict_leader(line: &str, origin: &Origin) -> Option<Stated> {
    let line = line.trim().trim_start_matches("[404] ");
    let is_other = origin.command_has(&["scheduler"]) && !origin.command_has(&[EVICT_LEADER]);
    (line == "scheduler not found" && !is_other)
        .then(|| Stated { evicted: Some(BTreeSet::new()), ..Stated::default() })
}

/// `config show`, also with `all`, `schedule` or `replication`, and the same from the HTTP API.
fn config(value: Value<'_>) -> Config {
    let [schedule, replication] =
        ["schedule", "replication"].map(|name| value.get(name).unwrap_or(value));
    let text = |section: Value<'_>, name| section.get(name)?.string();
    let number = |section: Value<'_>, name| section.get(name)?.number();
    let labels = |list: Value<'_>| {
        let joined = list.string().map(|text| text.split(',').map(str::to_owned).collect());
        let listed = || list.children().map(Value::string).collect::<Option<Vec<_>>>();
        let labels = joined.or_else(listed).filter(|_| list.is_whole())?;
        Some(labels.into_iter().filter(|label| !label.is_empty()).collect())
    };
    // The omission of `halt-scheduling` counts only in PD's own, uncut section.
    let is_whole = schedule.is_whole()
        && schedule.has_beginning()
        && ["max-snapshot-count", "max-store-down-time"]
            .iter()
            .all(|it| schedule.get(it).is_some());
    // The whole configuration has a section of the same name as the setting.
    let mode = value.get("replication-mode").map(|it| it.get("replication-mode").unwrap_or(it));
    Config {
        is_dr_auto_sync: mode.and_then(Value::string).map(|mode| mode == "dr-auto-sync"),
        max_replicas: number(replication, "max-replicas").filter(|count| *count <= 64),
        location_labels: replication.get("location-labels").and_then(labels),
        isolation_level: text(replication, "isolation-level"),
        has_placement_rules: text(replication, "enable-placement-rules")
            .and_then(|it| it.parse().ok()),
        leader_schedule_limit: number(schedule, "leader-schedule-limit"),
        region_schedule_limit: number(schedule, "region-schedule-limit"),
        replica_schedule_limit: number(schedule, "replica-schedule-limit"),
        low_space_ratio: text(schedule, "low-space-ratio")
            .and_then(|ratio| units::scaled(&ratio, 1_000))
            .filter(|ratio| *ratio <= 1_000),
        max_store_down_ms: text(schedule, "max-store-down-time").and_then(|it| units::millis(&it)),
        is_halted: match text(schedule, "halt-scheduling") {
            Some(text) => text.parse().ok(),
            None => is_whole.then_some(false),
        },
    }
}

/// The grant-leader scheduler has the same field, but no `batch`.
fn evicted(value: Value<'_>, origin: &Origin) -> Option<BTreeSet<u64>> {
    let ranges =
        value.get("store-id-ranges").filter(|it| it.is_whole() && !origin.says("grant"))?;
    ranges.children().map(|store| str::from_utf8(store.name()).ok()?.parse().ok()).collect()
}

/// The texts of an uncut list. Go prints an empty one as `null`.
fn texts(value: Value<'_>) -> Option<Vec<String>> {
    let is_list = value.is_array() && value.is_whole() && value.taken() == 0;
    let text = |child: Value<'_>| child.string().filter(|_| child.is_whole());
    (is_list || value.text() == Some(b"null")).then(|| value.children().map(text).collect())?
}

/// `scheduler show`. A list of the paused ones looks the same, so a list without its command counts
/// only if it has both balancing schedulers, or evict-leader.
fn schedulers(value: Value<'_>, origin: &Origin) -> Option<BTreeSet<String>> {
    let names: BTreeSet<String> = texts(value)?.into_iter().collect();
    let is_name = |name: &String| {
        !name.contains(' ') && (name.contains("-scheduler") || name.starts_with("scatter-range"))
    };
    let is_named = origin.says("scheduler") && !origin.says("evict") && !origin.says("config");
    let is_usual = names.contains(EVICT_LEADER)
        || ["balance-leader-scheduler", "balance-region-scheduler"]
            .iter()
            .all(|it| names.contains(*it));
    let is_filtered = ["status", "paused", "disabled"].iter().any(|word| origin.says(word));
    (names.iter().all(is_name) && (is_named || is_usual) && !is_filtered).then_some(names)
}

/// `operator show`. PD: `Operator.String`.
fn operators(value: Value<'_>, origin: &Origin) -> Option<BTreeMap<u64, String>> {
    let operator = |text: &String| {
        let (name, rest) = text.trim_start_matches('"').split_once(' ')?;
        let (region, _) = rest.split_once("(kind:")?.1.split_once(" region:")?.1.split_once('(')?;
        Some((region.parse().ok()?, name.to_owned()))
    };
    let operators: BTreeMap<_, _> = texts(value)?.iter().map(operator).collect::<Option<_>>()?;
    let is_filtered = origin.command_has(&["show admin", "show leader", "show region", "kind="]);
    let is_meant = !operators.is_empty() || origin.says("operator");
    (is_meant && !is_filtered).then_some(operators)
}
