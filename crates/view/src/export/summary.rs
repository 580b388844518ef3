//! The outcome of a run in one cluster, as `--json` prints it for other programs. The field names
//! are the JSON keys.

use std::collections::BTreeMap;

use commands::{Condition, holds, live_tiflash_replicas};
use serde::Serialize;
use sim::pd::records::region_check::RegionCheck;
use sim::tidb::Table;
use sim::{Cluster, Millis, Release, WriteOutage};
use tool_output::WallClock;
use tool_output::log;

use crate::Lang;
use crate::state::affected::AffectedTable;
use crate::words::behavior::{self, ReleaseBehavior};
use crate::words::{cost, phrases};

/// The state of one cluster at the end of a run.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ClusterSummary {
    /// The release whose behaviors the cluster has; `None` for a mixture of releases.
    pub release: Option<String>,
    /// The value of each behavior, by its name.
    #[serde(rename = "knobs")]
    pub behaviors: BTreeMap<&'static str, BehaviorSummary>,
    /// The digest of all that has happened, in hexadecimal.
    pub fingerprint: String,
    /// The simulated moment, in milliseconds since the start.
    pub now_ms: u64,
    /// The tables that have lost something, or wait for TiFlash.
    pub affected_tables: Vec<AffectedTable>,
    /// The number of Regions without a leader, by table name. They cannot be read or written.
    pub leaderless: BTreeMap<String, usize>,
    /// The tables with rows that cannot be written, for this or any other reason.
    pub unwritable: Vec<String>,
    /// The Regions whose keys have had two leaders, after an operator gave up replicas that run.
    pub split_brain: Vec<u64>,
    pub pd: PdSummary,
    pub recovery: RecoverySummary,
    /// The tables with a TiFlash replica.
    pub tables: Vec<TableSummary>,
    /// Members that will never answer.
    pub dead_peers: Vec<DeadPeerSummary>,
    /// Resolve attempts that gave no address.
    pub failed_resolves: u64,
    /// The number of Regions that each of PD's checks finds, by the name of PD's metric.
    pub regions: BTreeMap<&'static str, u64>,
    /// The address lookup counters of each running store, by store ID.
    pub resolves: BTreeMap<u64, ResolveSummary>,
    /// The outcomes of client requests in one line. Empty if no client has sent a request.
    pub clients: String,
    /// The stretches of time in which writes have failed, oldest first.
    pub write_outages: Vec<WriteOutageSummary>,
    pub log_lines: u64,
    pub invariants: InvariantSummary,
}

/// The cost of one [`WriteOutage`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WriteOutageSummary {
    pub start_ms: u64,
    pub length_ms: u64,
    pub ended: bool,
    /// The number of Regions that have failed.
    pub regions: usize,
    /// Whether clients were writing.
    pub had_clients: bool,
    /// The numbers of TiDB's errors.
    pub errors: Vec<u64>,
    pub timed_out: bool,
    pub lost_writes: u64,
    /// Whether a Region was created empty.
    pub lost_regions: bool,
    pub includes_copying: bool,
    /// All of that in words.
    pub text: String,
}

impl WriteOutageSummary {
    fn new(outage: &WriteOutage, now: Millis) -> WriteOutageSummary {
        let mut errors: Vec<u64> = outage.errors.iter().map(|error| error.code()).collect();
        errors.dedup();
        WriteOutageSummary {
            start_ms: outage.start.0,
            length_ms: outage.length_ms(now),
            ended: outage.end.is_some(),
            regions: outage.region_count,
            had_clients: outage.has_clients,
            errors,
            timed_out: outage.has_timeouts,
            lost_writes: outage.lost_writes,
            lost_regions: outage.has_empty_region,
            includes_copying: outage.includes_copying,
            text: cost::list_entry(outage, now, Lang::En),
        }
    }
}

/// The state of PD's own members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PdSummary {
    /// The name of the member that leads, if one does.
    pub leader: Option<String>,
    /// The names of the members that do not run.
    pub stopped: Vec<String>,
    /// Whether TiDB gets timestamps, without which it can neither read nor write.
    pub gives_timestamps: bool,
}

/// One store's counters of address lookups, which it also exports as metrics.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ResolveSummary {
    /// Lookups that found an address.
    pub success: u64,
    /// Lookups that found none.
    pub failed: u64,
    /// The failed lookups that PD answered with a tombstone.
    pub tombstone: u64,
    /// The failed lookups of a store that PD has no record of.
    pub not_found: u64,
    /// The stores that this one keeps looking up, although none of its Regions has a member there.
    pub orphaned_resolve_loops: Vec<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BehaviorSummary {
    /// The behavior's value, in words.
    pub value: &'static str,
    /// The issue or pull request the value comes from.
    pub source: &'static str,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RecoverySummary {
    /// PD's name of the stage.
    pub stage: &'static str,
    /// The output of `unsafe remove-failed-stores show`.
    pub output: Vec<StageSummary>,
}

/// One entry of what `unsafe remove-failed-stores show` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StageSummary {
    pub info: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time: Option<String>,
    /// The actions that each store was told to take, by `store N`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub actions: BTreeMap<String, Vec<String>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub details: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TableSummary {
    /// `db.name`.
    pub name: String,
    pub replica_count: u64,
    /// The replica count of a change that is being held back.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub held: Option<u64>,
    /// Whether AVAILABLE is 1 and PROGRESS is 1.
    pub available: bool,
    /// Whether AVAILABLE is 1. TiDB keeps it at 1 when PROGRESS falls.
    pub available_in_tidb: bool,
    /// PROGRESS, from 0 to 1.
    pub progress: f64,
    /// The fewest TiFlash replicas that a Region of the table has, without the dead ones.
    pub live_replicas: u64,
}

/// One of [`Cluster::dead_peers`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DeadPeerSummary {
    pub region: u64,
    pub peer: u64,
    pub store: u64,
    /// PD's `role_name`.
    pub role: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InvariantSummary {
    pub held: bool,
    pub broken: Vec<String>,
}

impl ClusterSummary {
    /// Summarizes a cluster's current state. `release` is `None` if its behaviors are a mixture.
    pub fn new(cluster: &Cluster, release: Option<Release>) -> ClusterSummary {
        let behaviors = cluster.behaviors();
        let violations: Vec<_> = cluster.violations().iter().map(ToString::to_string).collect();
        let member_name = |member| cluster.places().pd_names().name(member);
        ClusterSummary {
            release: release.map(|release| release.name_among(cluster.versions())),
            behaviors: ReleaseBehavior::ALL
                .iter()
                .map(|behavior| behavior_summary(*behavior, cluster))
                .collect(),
            fingerprint: format!("{:016x}", cluster.fingerprint()),
            now_ms: cluster.now().0,
            affected_tables: AffectedTable::all(cluster),
            leaderless: leaderless_by_table(cluster),
            unwritable: unwritable_tables(cluster),
            split_brain: cluster.split_brain().map(|region| region.0).collect(),
            pd: PdSummary {
                leader: cluster.pd().leader().map(member_name),
                stopped: cluster.pd().members().stopped().map(member_name).collect(),
                gives_timestamps: cluster.pd().gives_timestamps(),
            },
            recovery: recovery_summary(cluster),
            tables: table_summaries(cluster),
            dead_peers: dead_peers(cluster),
            failed_resolves: cluster.failed_resolves(),
            regions: region_counts(cluster),
            resolves: resolve_summaries(cluster),
            clients: phrases::describe_client_stats(cluster.client_stats(), Lang::En),
            write_outages: cluster
                .write_outages(None)
                .map(|outage| WriteOutageSummary::new(outage, cluster.now()))
                .collect(),
            log_lines: cluster
                .events()
                .iter()
                .map(|event| log::line_count(event, &behaviors))
                .sum(),
            invariants: InvariantSummary { held: violations.is_empty(), broken: violations },
        }
    }
}

fn unwritable_tables(cluster: &Cluster) -> Vec<String> {
    let names = cluster.tidb().tables().map(|table| table.name.clone());
    names.filter(|name| !holds(&Condition::Writable(name.clone()), cluster)).collect()
}

/// Counts the Regions without a leader by the name of their table. Regions that begin outside any
/// table are not counted.
fn leaderless_by_table(cluster: &Cluster) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for region in cluster.leaderless() {
        let table_id = region.start.table();
        if let Some(table) = cluster.tidb().tables().find(|table| Some(table.id) == table_id) {
            *counts.entry(table.name.clone()).or_default() += 1;
        }
    }
    counts
}

fn region_counts(cluster: &Cluster) -> BTreeMap<&'static str, u64> {
    let count = |check| cluster.pd().regions_with(check).count() as u64;
    RegionCheck::ALL.map(|check| (check.metric(), count(check))).into_iter().collect()
}

/// A behavior's name, and its value in the cluster.
fn behavior_summary(
    behavior: ReleaseBehavior,
    cluster: &Cluster,
) -> (&'static str, BehaviorSummary) {
    let value = behavior::values(behavior, crate::Lang::En)[behavior.get(&cluster.behaviors())];
    (behavior.field(), BehaviorSummary { value: value.label, source: value.source })
}

/// The stage of unsafe recovery, and the entries that pd-ctl's `show` command prints for it.
fn recovery_summary(cluster: &Cluster) -> RecoverySummary {
    let recovery = cluster.pd().recovery();
    let output = recovery.show(cluster.now()).into_iter().map(|stage| StageSummary {
        info: stage.info,
        time: stage.time.map(|time| WallClock::at(time).recovery_format()),
        actions: stage
            .actions
            .into_iter()
            .map(|(id, actions)| (format!("store {id}"), actions))
            .collect(),
        details: stage.details,
    });
    RecoverySummary { stage: recovery.stage().name(), output: output.collect() }
}

/// Summarizes the tables that have TiFlash replicas, or a held-back change of their count.
fn table_summaries(cluster: &Cluster) -> Vec<TableSummary> {
    let wants_tiflash =
        |table: &&Table| table.replica_count > 0 || table.held_replica_count.is_some();
    let tables = cluster.tidb().tables().filter(wants_tiflash);
    tables
        .map(|table| TableSummary {
            name: table.name.clone(),
            replica_count: table.replica_count,
            held: table.held_replica_count,
            available: !table.awaits_tiflash(),
            available_in_tidb: table.available,
            // From basis points to a fraction.
            progress: table.progress_bp as f64 / 10_000.0,
            live_replicas: live_tiflash_replicas(cluster, table.id),
        })
        .collect()
}

/// The address lookup counters of each running store, by store ID.
fn resolve_summaries(cluster: &Cluster) -> BTreeMap<u64, ResolveSummary> {
    let running = cluster.stores().filter(|store| store.is_running());
    let summary = |store: &sim::raftstore::Store| {
        let counts = store.client().metrics().resolves;
        let loops: Vec<u64> = store.orphaned_resolve_loops().into_iter().map(|id| id.0).collect();
        ResolveSummary {
            success: counts.success,
            failed: counts.failed,
            tombstone: counts.tombstone,
            not_found: counts.not_found,
            orphaned_resolve_loops: loops,
        }
    };
    running.map(|store| (store.id().0, summary(store))).collect()
}

/// The members of all Regions that will never answer.
fn dead_peers(cluster: &Cluster) -> Vec<DeadPeerSummary> {
    let dead = cluster.dead_peers().into_iter();
    dead.map(|(region, peer, _)| DeadPeerSummary {
        region: region.0,
        peer: peer.id.0,
        store: peer.store.0,
        role: peer.role.name(),
    })
    .collect()
}
