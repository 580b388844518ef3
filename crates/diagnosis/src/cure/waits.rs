//! Waits between commands. Each has a query whose answer ends it, so that nobody has to guess how
//! long is enough, and a [`Deadline`] with the next step if that answer does not come.

use std::collections::BTreeSet;

use sim::health::quorum::VoterShortage;
use sim::region::Key;
use sim::store::{Engine, StoreStatus};
use sim::{PeerId, RegionId, StoreId, TableId};
use text::{Lang, text};

use super::region_list::{JQ_IS_COMPLETE, RegionCondition, jq_overlaps};
use super::shell::{self, jq_is_any_of};
use cluster_snapshot::Snapshot;

/// A condition that a cure waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepWait {
    /// PD shows these stores as Up.
    Up(Vec<StoreId>),
    /// Enough of these stores report to PD again to end each of the shortages.
    Majority(Vec<StoreId>, Vec<VoterShortage>),
    /// At least so many stores are Up.
    UpCount(usize),
    /// These stores are Up, and have started after this second of Unix time.
    Restarted(Vec<StoreId>, u64),
    /// These stores are Up, with another release than this one.
    Upgraded(Vec<StoreId>, String),
    /// A restarted store has run for long enough that leaders have reported on its peers.
    Settled(StoreId),
    /// No Region has a pending or down peer on the store.
    CaughtUp(StoreId),
    /// At least so many members of PD answer.
    Members(usize),
    /// PD shows the store as Tombstone, or has erased that already.
    Tombstone(StoreId),
    /// Like `Tombstone`, but after an offline repair, so PD has no replica to move. The wait hangs
    /// if a survivor has missed a change of members: its Region then has an older epoch than PD's
    /// copy, and PD refuses its heartbeats. PD v5.4.3: `basic_cluster.go:PreCheckPutRegion`.
    Repaired(StoreId),
    /// The Region no longer has this peer. PD may add a new one on the same store at once.
    Removed(RegionId, PeerId),
    /// PD has a Region with a leader for every key.
    AllRegions,
    /// The same, and each Region meets a condition.
    Regions(RegionCondition),
    /// No Region of these tables has a learner on a TiFlash store.
    NoLearners {
        /// The tables and partitions.
        tables: Vec<TableId>,
        /// The keys of their rows.
        ranges: Vec<(Key, Key)>,
        /// The TiFlash stores.
        stores: Vec<StoreId>,
    },
    /// TiDB shows the table's TiFlash replica as complete.
    TiflashReady(TableId),
    /// PD's new leader knows of no recovery.
    NoRecovery,
}

/// How long a restarted store has to run before its peers are judged, in seconds.
const SETTLE_S: u64 = 30;

// How long a condition may take, in minutes.
const SHORT_TIMEOUT_MIN: u64 = 15;
const LONG_TIMEOUT_MIN: u64 = 6 * 60;
const DAY_TIMEOUT_MIN: u64 = 24 * 60;

// How long a script pauses between two queries, in seconds.
const SHORT_INTERVAL_S: u64 = 10;
const LONG_INTERVAL_S: u64 = 60;

/// The time that a wait may take, and the next step once that has passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deadline {
    pub minutes: u64,
    /// The pause between two queries of a script, in seconds.
    pub(crate) interval_s: u64,
    /// The key of the next step's text.
    next_step: &'static str,
}

/// The answer that ends a wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedAnswer {
    /// The query prints `true`.
    True,
    /// The SQL query returns a row.
    Row,
    /// The output has these words, in any case.
    Says(&'static str),
}

impl StepWait {
    /// The waits until PD has moved all replicas off the `stores`. A Tombstone alone does not show
    /// that, since PD goes by its own count.
    pub(crate) fn drained(stores: &[StoreId]) -> Vec<StepWait> {
        let mut waits: Vec<_> = stores.iter().copied().map(StepWait::Tombstone).collect();
        if !stores.is_empty() {
            waits.push(StepWait::Regions(RegionCondition::NoPeerOn(stores.to_vec())));
        }
        waits
    }

    /// The wait until these stores have restarted: until they have a later start time than any in
    /// the snapshot. If the snapshot has no times, only until they are Up.
    pub(super) fn restarted(snapshot: &Snapshot, stores: Vec<StoreId>) -> StepWait {
        let started = snapshot.stores.values().filter_map(|store| store.started_ms).max();
        match started.or(snapshot.now_ms) {
            Some(ms) => StepWait::Restarted(stores, ms / 1_000),
            None => StepWait::Up(stores),
        }
    }

    /// The wait until the stores that are Up have left the cluster's release.
    pub(super) fn upgraded(snapshot: &Snapshot) -> StepWait {
        let up = snapshot.stores.values().filter(|store| store.status == Some(StoreStatus::Up));
        let stores = up.map(|store| store.meta.id).collect();
        match shell::version(snapshot) {
            Some(version) => StepWait::Upgraded(stores, version.to_owned()),
            None => StepWait::restarted(snapshot, stores),
        }
    }

    /// The wait until the TiFlash learners of these tables are gone.
    pub(crate) fn no_learners(snapshot: &Snapshot, tables: BTreeSet<TableId>) -> StepWait {
        // Merge consecutive IDs, as partitions usually have, into spans of a first ID and the ID
        // after the last. Each span becomes one key range. That range includes the indexes between
        // the tables' rows, which does no harm: indexes have no TiFlash learners.
        let mut spans: Vec<(TableId, TableId)> = Vec::new();
        for id in &tables {
            let next = TableId(id.0.wrapping_add(1));
            match spans.last_mut() {
                Some((_, end)) if end == id => *end = next,
                Some(_) | None => spans.push((*id, next)),
            }
        }

        let keys = |(from, to)| (snapshot.record_prefix(from), snapshot.table_prefix(to));
        let tiflash = snapshot.stores.values().filter(|store| store.meta.engine == Engine::TiFlash);
        StepWait::NoLearners {
            tables: tables.into_iter().collect(),
            ranges: spans.into_iter().map(keys).collect(),
            stores: tiflash.filter(|store| !store.is_compute).map(|store| store.meta.id).collect(),
        }
    }

    /// The command to repeat until it gives the answer of [`StepWait::until`].
    pub fn query(&self) -> String {
        // Pieces of jq filters.
        let up = r#".stores[].store | select(.state_name == "Up")"#;
        let all_up = |stores: &[StoreId], test: &str| {
            let selected = jq_is_any_of(".id", stores);
            let count = stores.len();
            format!("pd-ctl store --jq='[{up} | select({selected}){test}] | length == {count}'")
        };

        match self {
            StepWait::Up(stores) => all_up(stores, ""),
            StepWait::Majority(_, shortages) => majority_query(shortages),
            StepWait::Restarted(stores, second) => {
                all_up(stores, &format!(" | select(.start_timestamp > {second})"))
            }
            // The store may be Offline, so its heartbeat counts, and not its state.
            StepWait::Settled(store) => format!(
                "pd-ctl store --jq='any(.stores[].store; .id == {store} and \
                 .last_heartbeat / 1e9 > .start_timestamp + {SETTLE_S})'"
            ),
            StepWait::CaughtUp(store) => format!(
                "pd-ctl region --jq='[.regions[]? | .pending_peers[]?, (.down_peers[]? | .peer)] \
                 | all(.[]; .store_id != {store})'"
            ),
            // TiFlash puts a `v` before its version.
            StepWait::Upgraded(stores, old) => {
                all_up(stores, &format!(r#" | select(.version | ltrimstr("v") != "{old}")"#))
            }
            StepWait::Members(count) => {
                format!("pd-ctl health | jq 'map(select(.health)) | length >= {count}'")
            }
            StepWait::UpCount(count) => format!("pd-ctl store --jq='[{up}] | length >= {count}'"),
            // PD erases the Tombstone of a store that has been silent for 30 days within seconds,
            // and then answers `store ID` with an error. PD: `cluster.go:checkStore`.
            StepWait::Tombstone(store) | StepWait::Repaired(store) => {
                let is_gone = format!(r#".id != {store} or .state_name == "Tombstone""#);
                format!("pd-ctl store --jq='all(.stores[].store; {is_gone})'")
            }
            StepWait::Removed(region, peer) => {
                format!("pd-ctl region {region} --jq='all(.peers[]; .id != {peer})'")
            }
            StepWait::AllRegions => format!("pd-ctl region --jq='{JQ_IS_COMPLETE}'"),
            StepWait::Regions(condition) => condition.query(),
            StepWait::NoLearners { ranges, stores, .. } => {
                let overlaps = |(from, to): &(Key, Key)| jq_overlaps(from, to);
                let regions = ranges.iter().map(overlaps).collect::<Vec<_>>().join(" or ");
                let learners = format!(".peers[] | select({})", jq_is_any_of(".store_id", stores));
                format!("pd-ctl region --jq='[.regions[] | select({regions}) | {learners}] == []'")
            }
            StepWait::TiflashReady(table) => {
                let complete = format!("TABLE_ID = {table} AND AVAILABLE = 1 AND PROGRESS = 1");
                format!("SELECT * FROM information_schema.tiflash_replica WHERE {complete};")
            }
            StepWait::NoRecovery => "pd-ctl unsafe remove-failed-stores show".to_owned(),
        }
    }

    /// The answer to the wait's query that shows that its condition holds.
    pub fn until(&self) -> ExpectedAnswer {
        match self {
            StepWait::Up(_)
            | StepWait::UpCount(_)
            | StepWait::Restarted(..)
            | StepWait::Upgraded(..)
            | StepWait::Members(_)
            | StepWait::Majority(..)
            | StepWait::Tombstone(_)
            | StepWait::Repaired(_)
            | StepWait::Removed(..)
            | StepWait::AllRegions
            | StepWait::Regions(_)
            | StepWait::Settled(_)
            | StepWait::CaughtUp(_)
            | StepWait::NoLearners { .. } => ExpectedAnswer::True,
            StepWait::TiflashReady(_) => ExpectedAnswer::Row,
            StepWait::NoRecovery => ExpectedAnswer::Says("No on-going recovery"),
        }
    }

    /// Whether the condition comes about only if PD adds or removes replicas.
    pub(crate) fn needs_scheduling(&self) -> bool {
        match self {
            StepWait::Tombstone(_) | StepWait::NoLearners { .. } | StepWait::TiflashReady(_) => {
                true
            }
            StepWait::Regions(condition) => matches!(condition, RegionCondition::NoPeerOn(_)),
            // After an offline repair, the store has no replica left to move.
            StepWait::Repaired(_)
            | StepWait::Up(_)
            | StepWait::UpCount(_)
            | StepWait::Restarted(..)
            | StepWait::Upgraded(..)
            | StepWait::Members(_)
            | StepWait::Majority(..)
            | StepWait::Removed(..)
            | StepWait::AllRegions
            | StepWait::Settled(_)
            | StepWait::CaughtUp(_)
            | StepWait::NoRecovery => false,
        }
    }

    /// The wait's deadline. Copying data and rolling restarts can take hours, and a query of all
    /// Regions is costly for PD.
    pub(super) fn deadline(&self) -> Deadline {
        let (minutes, interval_s, next_step) = match self {
            StepWait::Up(_)
            | StepWait::UpCount(_)
            | StepWait::Majority(..)
            | StepWait::Settled(_)
            | StepWait::Members(_) => (SHORT_TIMEOUT_MIN, SHORT_INTERVAL_S, "late-read-logs"),
            StepWait::Removed(..) => (SHORT_TIMEOUT_MIN, SHORT_INTERVAL_S, "late-diagnose"),
            StepWait::Repaired(_) => (SHORT_TIMEOUT_MIN, SHORT_INTERVAL_S, "late-repair"),
            StepWait::NoRecovery => (SHORT_TIMEOUT_MIN, SHORT_INTERVAL_S, "late-restart-pd"),
            StepWait::AllRegions
            | StepWait::Regions(
                RegionCondition::MajorityWithout(_)
                | RegionCondition::VoterOutside { .. }
                | RegionCondition::NotOlderThan(_),
            ) => (SHORT_TIMEOUT_MIN, LONG_INTERVAL_S, "late-diagnose"),
            StepWait::CaughtUp(_) | StepWait::NoLearners { .. } => {
                (LONG_TIMEOUT_MIN, LONG_INTERVAL_S, "late-diagnose")
            }
            StepWait::Restarted(..) | StepWait::Upgraded(..) => {
                (DAY_TIMEOUT_MIN, LONG_INTERVAL_S, "late-pods")
            }
            StepWait::Tombstone(_) | StepWait::Regions(RegionCondition::NoPeerOn(_)) => {
                (DAY_TIMEOUT_MIN, LONG_INTERVAL_S, "late-drain")
            }
            StepWait::TiflashReady(_) => (DAY_TIMEOUT_MIN, LONG_INTERVAL_S, "late-tiflash"),
        };
        Deadline { minutes, interval_s, next_step }
    }

    /// The key of the text that describes the condition.
    pub(super) fn note_key(&self) -> &'static str {
        match self {
            StepWait::Up(_)
            | StepWait::UpCount(_)
            | StepWait::Restarted(..)
            | StepWait::Upgraded(..) => "wait-up",
            StepWait::Members(_) => "wait-members",
            StepWait::Majority(..) => "wait-majority",
            StepWait::Tombstone(_) => "wait-tombstone",
            StepWait::Repaired(_) => "wait-repaired",
            StepWait::Removed(..) => "wait-removed",
            StepWait::AllRegions
            | StepWait::Regions(
                RegionCondition::MajorityWithout(_) | RegionCondition::VoterOutside { .. },
            ) => "step-await-regions",
            StepWait::Regions(RegionCondition::NoPeerOn(_)) => "wait-no-peers",
            StepWait::Regions(RegionCondition::NotOlderThan(_)) => "wait-versions",
            StepWait::Settled(_) => "wait-settled",
            StepWait::CaughtUp(_) => "wait-caught-up",
            StepWait::NoLearners { .. } => "wait-learners-gone",
            StepWait::TiflashReady(_) => "wait-tiflash",
            StepWait::NoRecovery => "wait-no-recovery",
        }
    }
}

/// The query of [`StepWait::Majority`]. An Offline store never shows as Up, so it counts as back if
/// its heartbeat is at most 20 s older than that of a store that is Up.
fn majority_query(shortages: &[VoterShortage]) -> String {
    let has_ended = |VoterShortage { dead, missing }: &VoterShortage| {
        format!("(map(select({})) | length >= {missing})", jq_is_any_of(".id", dead))
    };
    let have_ended = shortages.iter().map(has_ended).collect::<Vec<_>>().join(" and ");
    let now = r#"(map(select(.state_name == "Up").last_heartbeat) | max // infinite) as $now"#;
    let reporting = "map(select(.last_heartbeat > $now - 20e9))";
    format!("pd-ctl store --jq='[.stores[].store] | {now} | {reporting} | {have_ended}'")
}

impl Deadline {
    /// A recovery fails up to two minutes after its own timeout of ten.
    pub(super) const RECOVERY: Deadline = Deadline {
        minutes: SHORT_TIMEOUT_MIN,
        interval_s: SHORT_INTERVAL_S,
        next_step: "late-recovery",
    };

    /// Says how long to wait, and what to do then.
    pub fn text(self, lang: Lang) -> String {
        let time = if self.minutes < 2 * 60 {
            text!(lang, "late-minutes", minutes = self.minutes)
        } else {
            text!(lang, "late-hours", hours = self.minutes / 60)
        };
        text!(lang, "late", time, next = lang.text(self.next_step))
    }
}

impl ExpectedAnswer {
    /// The instruction to repeat the query.
    pub fn text(self, lang: Lang) -> String {
        match self {
            ExpectedAnswer::True => text!(lang, "until-true"),
            ExpectedAnswer::Row => text!(lang, "until-row"),
            ExpectedAnswer::Says(words) => text!(lang, "until-says", words),
        }
    }
}
