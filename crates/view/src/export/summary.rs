//! The outcome of a run in one world, as an object for other programs: what `--json` prints.

use std::collections::BTreeMap;

use commands::{Condition, holds};
use serde::Serialize;
use sim::pd::region_check::RegionCheck;
use sim::tidb::Table;
use sim::{Cluster, Release};
use tool_output::WallClock;
use tool_output::log;

use crate::Lang;
use crate::state::affected::AffectedTable;
use crate::words::knob::{self, Knob};
use crate::words::phrases;

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct WorldSummary {
    /// The release whose knobs it has; `None` for a mixture.
    pub release: Option<&'static str>,
    /// Each knob's value, by the knob's name.
    pub knobs: BTreeMap<&'static str, KnobSummary>,
    /// The digest of all that has happened, in hexadecimal.
    pub fingerprint: String,
    /// The simulated moment, in milliseconds since the start.
    pub now_ms: u64,
    /// The tables that have lost something, or wait for TiFlash.
    pub affected_tables: Vec<AffectedTable>,
    /// How many Regions of a table have no leader, by its name: they cannot be read or written.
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
    /// Deprecated name of `dead_peers`.
    ghost_peers: Vec<DeadPeerSummary>,
    /// Resolve attempts that gave no address.
    pub failed_resolves: u64,
    /// PD's counts of regions by what is the matter, under the names by which it exports them.
    pub regions: BTreeMap<&'static str, u64>,
    /// What the running stores count of their resolves, by store.
    pub resolves: BTreeMap<u64, ResolveSummary>,
    /// What clients feel, in a line; empty where nobody has asked for anything.
    pub clients: String,
    pub log_lines: u64,
    pub invariants: InvariantSummary,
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

/// What one store's process counts; see [`tool_output::metrics`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ResolveSummary {
    /// Addresses found.
    pub success: u64,
    /// Resolves that found none.
    pub failed: u64,
    /// Of these, those that PD answered with a tombstone.
    pub tombstone: u64,
    /// Of these, those for a store that PD does not know.
    pub not_found: u64,
    /// For whom it goes on asking although no region of it has a member there.
    pub orphaned_resolve_loops: Vec<u64>,
    /// Deprecated name of `orphaned_resolve_loops`.
    needless_loops: Vec<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct KnobSummary {
    /// Its value, in words.
    pub value: &'static str,
    /// The issue or pull request the value comes from.
    pub source: &'static str,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RecoverySummary {
    /// PD's name of the stage.
    pub stage: &'static str,
    /// What `unsafe remove-failed-stores show` prints.
    pub output: Vec<StageSummary>,
}

/// One entry of what `unsafe remove-failed-stores show` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StageSummary {
    pub info: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time: Option<String>,
    /// What each store was told to do, by `store N`.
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
    /// The count that a change which is held back asks for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub held: Option<u64>,
    /// Whether AVAILABLE is 1 and PROGRESS is 1.
    pub available: bool,
    /// Whether AVAILABLE is 1. TiDB keeps it at 1 when PROGRESS falls.
    pub available_in_tidb: bool,
    /// PROGRESS, from 0 to 1.
    pub progress: f64,
}

/// One member that will never answer.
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

impl WorldSummary {
    pub fn of(cluster: &Cluster, release: Option<Release>) -> WorldSummary {
        let knobs = cluster.knobs();
        let broken =
            cluster.broken_invariants().iter().map(ToString::to_string).collect::<Vec<_>>();
        let dead_peers = dead_peers(cluster);
        WorldSummary {
            release: release.map(Release::name),
            knobs: Knob::ALL.iter().map(|knob| knob_summary(*knob, cluster)).collect(),
            fingerprint: format!("{:016x}", cluster.fingerprint()),
            now_ms: cluster.now().0,
            affected_tables: AffectedTable::all(cluster),
            leaderless: leaderless(cluster),
            unwritable: unwritable(cluster),
            split_brain: cluster.split_brain().map(|region| region.0).collect(),
            pd: PdSummary {
                leader: cluster.pd().leader().map(sim::PdMemberId::name),
                stopped: cluster.pd().members().stopped().map(sim::PdMemberId::name).collect(),
                gives_timestamps: cluster.pd().gives_timestamps(),
            },
            recovery: recovery(cluster),
            tables: tables(cluster),
            ghost_peers: dead_peers.clone(),
            dead_peers,
            failed_resolves: cluster.failed_resolves(),
            regions: region_counts(cluster),
            resolves: resolves(cluster),
            clients: phrases::clients(cluster.client_stats(), Lang::En),
            log_lines: cluster.events().iter().map(|event| log::count(event, &knobs)).sum(),
            invariants: InvariantSummary { held: broken.is_empty(), broken },
        }
    }
}

fn unwritable(cluster: &Cluster) -> Vec<String> {
    let names = cluster.tidb().tables().map(|table| table.name.clone());
    names.filter(|name| !holds(&Condition::Writable(name.clone()), cluster)).collect()
}

fn leaderless(cluster: &Cluster) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for region in cluster.leaderless() {
        let table = region.start.table();
        let table = cluster.tidb().tables().find(|known| Some(known.id) == table);
        if let Some(table) = table {
            *counts.entry(table.name.clone()).or_default() += 1;
        }
    }
    counts
}

fn region_counts(cluster: &Cluster) -> BTreeMap<&'static str, u64> {
    let count = |check| cluster.pd().regions_with(check).count() as u64;
    RegionCheck::ALL.map(|check| (check.metric(), count(check))).into_iter().collect()
}

fn knob_summary(knob: Knob, cluster: &Cluster) -> (&'static str, KnobSummary) {
    let value = knob::values(knob, crate::Lang::En)[knob.get(&cluster.knobs())];
    (knob.field(), KnobSummary { value: value.label, source: value.source })
}

fn recovery(cluster: &Cluster) -> RecoverySummary {
    let recovery = cluster.pd().recovery();
    let output = recovery.show(cluster.now()).into_iter().map(|stage| StageSummary {
        info: stage.info,
        time: stage.time.map(|at| WallClock::at(at).in_recovery_output()),
        actions: stage
            .actions
            .into_iter()
            .map(|(id, list)| (format!("store {id}"), list))
            .collect(),
        details: stage.details,
    });
    RecoverySummary { stage: recovery.stage().name(), output: output.collect() }
}

fn tables(cluster: &Cluster) -> Vec<TableSummary> {
    let is_wanted = |table: &&Table| 0 < table.replica_count || table.held.is_some();
    let wanted = cluster.tidb().tables().filter(is_wanted);
    wanted
        .map(|table| TableSummary {
            name: table.name.clone(),
            replica_count: table.replica_count,
            held: table.held,
            available: !table.awaits_tiflash(),
            available_in_tidb: table.available,
            progress: table.progress_bp as f64 / 10_000.0,
        })
        .collect()
}

fn resolves(cluster: &Cluster) -> BTreeMap<u64, ResolveSummary> {
    let running = cluster.stores().filter(|store| store.is_running());
    let summary = |store: &sim::raftstore::Store| {
        let counts = store.client().metrics().resolves;
        let loops: Vec<u64> = store.orphaned_resolve_loops().into_iter().map(|id| id.0).collect();
        ResolveSummary {
            success: counts.success,
            failed: counts.failed,
            tombstone: counts.tombstone,
            not_found: counts.not_found,
            needless_loops: loops.clone(),
            orphaned_resolve_loops: loops,
        }
    };
    running.map(|store| (store.id().0, summary(store))).collect()
}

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
