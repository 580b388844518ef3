//! Parses and merges PD's configuration, schedulers and operators. An *evicted* store is one that
//! the evict-leader scheduler keeps leaders off.
//!
//! An *answer* is the output of one command. Its `origin` is that command, or else the file name.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use sim::{RegionId, StoreId};

use crate::errors::{KnownError, REJECT_LEADER};
use crate::read::PdAnswer;
use crate::read::origin::AnswerOrigin;
use crate::read::origin::list_command::PdList;
use crate::read::syntax::json::Value;
use crate::read::syntax::units;
use crate::{Config, Snapshot};

const EVICT_LEADER: &str = "evict-leader-scheduler";

/// How many different configurations are kept.
const MAX_CONFIGS: usize = 100;

/// The settings of all files so far. `None` means that no file gave the list.
#[derive(Default)]
pub(crate) struct SettingsMerger {
    configs: Vec<Config>,
    schedulers: Option<BTreeSet<String>>,
    evicted: Option<BTreeSet<u64>>,
    paused: Option<BTreeSet<String>>,
    slow_evicted: Option<BTreeSet<u64>>,
    operators: Option<BTreeMap<u64, String>>,
}

/// The settings from one answer, or of one snapshot. Masked files store these field names.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct ParsedSettings {
    config: Config,
    schedulers: Option<BTreeSet<String>>,
    evicted: Option<BTreeSet<u64>>,
    paused: Option<BTreeSet<String>>,
    slow_evicted: Option<BTreeSet<u64>>,
    operators: Option<BTreeMap<u64, String>>,
}

impl ParsedSettings {
    /// The kind of the answer that these settings are from. `None` for a part of the configuration,
    /// which several commands print.
    pub(crate) fn answer_kind(&self) -> Option<PdAnswer> {
        if self.config.max_replicas.is_some() && self.config.replica_schedule_limit.is_some() {
            Some(PdAnswer::Config)
        } else if self.schedulers.is_some() {
            Some(PdAnswer::Schedulers)
        } else if self.paused.is_some() {
            Some(PdAnswer::PausedSchedulers)
        } else {
            self.operators.as_ref().map(|_| PdAnswer::Operators)
        }
    }

    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> ParsedSettings {
        let operator = |(RegionId(id), name): (&RegionId, &String)| (*id, name.clone());
        let numbers = |stores: &BTreeSet<StoreId>| stores.iter().map(|StoreId(id)| *id).collect();
        let operators = snapshot.operators.as_ref();
        ParsedSettings {
            config: snapshot.config.clone(),
            schedulers: snapshot.schedulers.clone(),
            evicted: snapshot.evicted_stores.as_ref().map(numbers),
            paused: snapshot.paused_schedulers.clone(),
            slow_evicted: snapshot.slow_evicted_stores.as_ref().map(numbers),
            operators: operators.map(|by_region| by_region.iter().map(operator).collect()),
        }
    }
}

impl SettingsMerger {
    /// Adds the settings from one answer. Lists are joined, so that no file hides another's entry.
    pub(crate) fn add(&mut self, settings: ParsedSettings) {
        let ParsedSettings { config, schedulers, evicted, paused, slow_evicted, operators } =
            settings;
        if !self.configs.contains(&config) && self.configs.len() < MAX_CONFIGS {
            self.configs.push(config);
        }
        if let Some(names) = schedulers {
            self.schedulers.get_or_insert_default().extend(names);
        }
        if let Some(stores) = evicted {
            self.evicted.get_or_insert_default().extend(stores);
        }
        if let Some(names) = paused {
            let printable = names.iter().map(|name| crate::read::to_printable(name));
            self.paused.get_or_insert_default().extend(printable);
        }
        if let Some(stores) = slow_evicted {
            self.slow_evicted.get_or_insert_default().extend(stores);
        }
        if let Some(operators) = operators {
            let merged = self.operators.get_or_insert_default();
            for (region, name) in operators {
                crate::read::insert_max(merged, region, name);
            }
        }
    }

    /// Moves the settings into the snapshot.
    pub(crate) fn finish(self, snapshot: &mut Snapshot) {
        snapshot.config = merge_configs(&self.configs);

        let evicted = known_evicted_stores(self.evicted, self.schedulers.as_ref());
        snapshot.evicted_stores = evicted.map(|ids| ids.into_iter().map(StoreId).collect());
        snapshot.schedulers = self.schedulers;
        snapshot.paused_schedulers = self.paused;
        snapshot.slow_evicted_stores =
            self.slow_evicted.map(|ids| ids.into_iter().map(StoreId).collect());
        snapshot.operators = self.operators.map(|operators| {
            operators.into_iter().map(|(region, name)| (RegionId(region), name)).collect()
        });
    }
}

/// Reconciles the stores that files list as evicted with the list of schedulers. Returns `None` if
/// it is unknown which stores are evicted.
fn known_evicted_stores(
    evicted: Option<BTreeSet<u64>>,
    schedulers: Option<&BTreeSet<String>>,
) -> Option<BTreeSet<u64>> {
    let Some(schedulers) = schedulers else { return evicted };
    let has_evict_leader = schedulers.iter().any(|name| name.starts_with(EVICT_LEADER));
    if has_evict_leader {
        // PD removes this scheduler together with its last store, so some store is evicted. An
        // empty list must have been saved at another moment, and is discarded.
        evicted.filter(|stores| !stores.is_empty())
    } else {
        // Without the scheduler no store is evicted, unless a file says otherwise.
        Some(evicted.unwrap_or_default())
    }
}

/// Merges the configurations of several files. Where they differ, the worst case counts: the lowest
/// schedule limit, and a halt or DR Auto-Sync in any file. Other settings become unknown.
fn merge_configs(configs: &[Config]) -> Config {
    let all = || configs.iter();
    Config {
        max_replicas: unanimous(all().filter_map(|config| config.max_replicas)),
        location_labels: unanimous(all().filter_map(|config| config.location_labels.clone())),
        isolation_level: unanimous(all().filter_map(|config| config.isolation_level.clone())),
        has_placement_rules: unanimous(all().filter_map(|config| config.has_placement_rules)),
        leader_schedule_limit: all().filter_map(|config| config.leader_schedule_limit).min(),
        region_schedule_limit: all().filter_map(|config| config.region_schedule_limit).min(),
        replica_schedule_limit: all().filter_map(|config| config.replica_schedule_limit).min(),
        low_space_ratio: unanimous(all().filter_map(|config| config.low_space_ratio)),
        max_store_down_ms: unanimous(all().filter_map(|config| config.max_store_down_ms)),
        is_halted: all().filter_map(|config| config.is_halted).max(),
        is_dr_auto_sync: all().filter_map(|config| config.is_dr_auto_sync).max(),
    }
}

/// The common value, if there is at least one value and all are equal.
fn unanimous<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}

/// Parses a top-level JSON value as an answer about the configuration, schedulers or operators.
/// `None` if it is none of these.
pub(crate) fn parse_settings(value: Value<'_>, origin: &AnswerOrigin) -> Option<ParsedSettings> {
    let settings = ParsedSettings {
        config: parse_config(value),
        schedulers: parse_schedulers(value, origin),
        evicted: parse_evicted_stores(value, origin),
        paused: parse_paused_schedulers(value, origin),
        slow_evicted: parse_slow_evicted_stores(value),
        operators: parse_operators(value, origin),
    };
    // Before 8.5.5, the configuration of evict-slow-store is a valid answer that names no stores.
    let is_slow_store_config = value.is_complete() && value.get("recovery-duration").is_some();
    (settings != ParsedSettings::default() || is_slow_store_config).then_some(settings)
}

/// The subject to name as not checked, if `config show all` or `config show label-property` forbids
/// leaders on some stores.
pub(crate) fn unchecked_setting(value: Value<'_>) -> Option<&'static KnownError> {
    let properties = value.get("label-property").unwrap_or(value);
    let has_labels = properties.get("reject-leader")?.children().next().is_some();
    if has_labels { KnownError::from_key(REJECT_LEADER) } else { None }
}

/// Recognises PD's answer to `scheduler config evict-leader-scheduler` if there is no such
/// scheduler, which means that no store is evicted.
pub(crate) fn parse_no_evict_leader(line: &str, origin: &AnswerOrigin) -> Option<ParsedSettings> {
    let line = line.trim().trim_start_matches("[404] ");
    // PD gives the same answer for any missing scheduler, so ignore it after a command that asks
    // about another one.
    let is_other_scheduler = origin.mentions("evict-slow")
        || (origin.command_contains_any(&["scheduler"])
            && !origin.command_contains_any(&[EVICT_LEADER]));
    (line == "scheduler not found" && !is_other_scheduler)
        .then(|| ParsedSettings { evicted: Some(BTreeSet::new()), ..ParsedSettings::default() })
}

/// Parses `config show`, also with `all`, `schedule` or `replication`, or the same from the HTTP
/// API. Settings that the value lacks stay `None`.
fn parse_config(value: Value<'_>) -> Config {
    // The answer about one section has its settings at the top level.
    let [schedule, replication] =
        ["schedule", "replication"].map(|name| value.get(name).unwrap_or(value));
    let text = |section: Value<'_>, name| section.get(name)?.string();
    let number = |section: Value<'_>, name| section.get(name)?.number();

    // PD omits `halt-scheduling` if it is off. So its absence means "off", but only if the section
    // is uncut and has other usual settings, which shows that `--jq` did not filter it.
    let is_schedule_complete = schedule.is_complete()
        && schedule.has_beginning()
        && ["max-snapshot-count", "max-store-down-time"]
            .iter()
            .all(|name| schedule.get(name).is_some());
    // In the whole configuration, `replication-mode` is nested in a section of the same name.
    let mode = value
        .get("replication-mode")
        .map(|section| section.get("replication-mode").unwrap_or(section));
    // The answer of `replication_mode/status` has the mode beside the state of DR Auto-Sync.
    let mode = mode.or_else(|| value.get("dr-auto-sync").and(value.get("mode")));

    Config {
        is_dr_auto_sync: mode.and_then(Value::string).map(|mode| mode == "dr-auto-sync"),
        // Implausible values count as not given.
        max_replicas: number(replication, "max-replicas")
            .filter(|count| *count <= super::pd::MAX_PEERS as u64),
        location_labels: replication.get("location-labels").and_then(parse_location_labels),
        isolation_level: text(replication, "isolation-level"),
        has_placement_rules: text(replication, "enable-placement-rules")
            .and_then(|flag| flag.parse().ok()),
        leader_schedule_limit: number(schedule, "leader-schedule-limit"),
        region_schedule_limit: number(schedule, "region-schedule-limit"),
        replica_schedule_limit: number(schedule, "replica-schedule-limit"),
        // The ratio is kept in thousandths.
        low_space_ratio: text(schedule, "low-space-ratio")
            .and_then(|ratio| units::parse_scaled(&ratio, 1_000))
            .filter(|ratio| *ratio <= 1_000),
        max_store_down_ms: text(schedule, "max-store-down-time")
            .and_then(|duration| units::parse_duration_ms(&duration)),
        is_halted: match text(schedule, "halt-scheduling") {
            Some(text) => text.parse().ok(),
            None => is_schedule_complete.then_some(false),
        },
    }
}

/// Parses `location-labels`, which is either a list or one string with commas.
fn parse_location_labels(value: Value<'_>) -> Option<Vec<String>> {
    if !value.is_complete() {
        return None;
    }
    let mut labels: Vec<String> = match value.string() {
        Some(text) => text.split(',').map(str::to_owned).collect(),
        None => value.children().map(Value::string).collect::<Option<_>>()?,
    };
    labels.retain(|label| !label.is_empty());
    Some(labels)
}

/// Parses the store IDs in the configuration of the evict-leader scheduler.
fn parse_evicted_stores(value: Value<'_>, origin: &AnswerOrigin) -> Option<BTreeSet<u64>> {
    let ranges = value.get("store-id-ranges")?;
    // The grant-leader scheduler has the same field.
    if !ranges.is_complete() || origin.mentions_word("grant") {
        return None;
    }
    ranges.children().map(|store| str::from_utf8(store.name()).ok()?.parse().ok()).collect()
}

/// Parses the stores with a slow disk or network in the configuration of the evict-slow-store
/// scheduler. Up to 8.1, `config show all` has that too. A list that is `null` says nothing: see
/// [`sim::Version::LISTS_SLOW_STORES`].
fn parse_slow_evicted_stores(value: Value<'_>) -> Option<BTreeSet<u64>> {
    let payload = value.get("schedule").and_then(|section| section.get("schedulers-payload"));
    let config = payload.and_then(|all| all.get("evict-slow-store-scheduler")).unwrap_or(value);
    if !config.is_complete() || !config.get("evict-stores")?.is_array() {
        return None;
    }
    let fields = ["evict-stores", "evicted-network-slow-stores", "paused-network-slow-stores"];
    let lists = fields.into_iter().filter_map(|name| config.get(name));
    lists.flat_map(Value::children).map(Value::number).collect()
}

/// Whether this is a list from which nothing was cut or consumed. Go prints an empty one as `null`.
fn is_complete_list(value: Value<'_>) -> bool {
    (value.is_array() && value.is_complete() && value.consumed_count() == 0)
        || value.text() == Some(b"null")
}

fn complete_string_list(value: Value<'_>) -> Option<Vec<String>> {
    if !is_complete_list(value) {
        return None;
    }
    value.children().map(|child| if child.is_complete() { child.string() } else { None }).collect()
}

/// Parses the answer of `scheduler show` into the names of all running schedulers. A list of only
/// the paused ones looks the same. So if the command is unknown, a list is accepted only if it has
/// evict-leader, or both balancing schedulers.
fn parse_schedulers(value: Value<'_>, origin: &AnswerOrigin) -> Option<BTreeSet<String>> {
    let names: BTreeSet<String> = complete_string_list(value)?.into_iter().collect();
    // `scheduler config …` and files about evict-leader mention schedulers, but are not this list.
    let is_asked_for =
        origin.mentions("scheduler") && !origin.mentions("evict") && !origin.mentions("config");
    let looks_unfiltered = names.contains(EVICT_LEADER)
        || ["balance-leader-scheduler", "balance-region-scheduler"]
            .iter()
            .all(|name| names.contains(*name));
    let is_filtered = ["status", "paused", "disabled"].iter().any(|word| origin.mentions(word));
    let is_full_list = (is_asked_for || looks_unfiltered)
        && !is_filtered
        && !origin.may_filter(PdList::Schedulers);
    (names.iter().all(|name| is_scheduler_name(name)) && is_full_list).then_some(names)
}

/// Parses the answer of `scheduler show --status paused`. With `--timestamp`, each entry is an
/// object. PD: `handler.go:GetSchedulerByStatus`.
fn parse_paused_schedulers(value: Value<'_>, origin: &AnswerOrigin) -> Option<BTreeSet<String>> {
    if !origin.mentions_word("paused")
        || !is_complete_list(value)
        || origin.may_filter(PdList::Schedulers)
    {
        return None;
    }
    let names = value.children().map(|entry| entry.get("name").unwrap_or(entry).string());
    names.map(|name| name.filter(|name| is_scheduler_name(name))).collect()
}

fn is_scheduler_name(name: &str) -> bool {
    !name.contains(' ') && (name.contains("-scheduler") || name.starts_with("scatter-range"))
}

/// Parses `operator show` into the name of each Region's operator. `None` for a list of only one
/// kind of operator, and for an empty list that may answer another command.
fn parse_operators(value: Value<'_>, origin: &AnswerOrigin) -> Option<BTreeMap<u64, String>> {
    // An entry is `NAME ... (kind:KINDS, region:ID(...`. PD: `Operator.String`.
    let region_and_name = |text: &String| {
        let (name, rest) = text.trim_start_matches('"').split_once(' ')?;
        let (_, rest) = rest.split_once("(kind:")?;
        let (_, rest) = rest.split_once(" region:")?;
        let (region, _) = rest.split_once('(')?;
        Some((region.parse().ok()?, name.to_owned()))
    };
    let operators: BTreeMap<_, _> =
        complete_string_list(value)?.iter().map(region_and_name).collect::<Option<_>>()?;

    let is_filtered = origin.may_filter(PdList::Operators)
        || origin.command_contains_any(&["show admin", "show leader", "show region", "kind="]);
    let is_operator_list = !operators.is_empty() || origin.mentions("operator");
    (is_operator_list && !is_filtered).then_some(operators)
}
