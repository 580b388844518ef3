//! The state in the files as the setup of a scenario, and as the commands that complete it.

use std::collections::BTreeMap;

use cluster_files::Snapshot;
use diagnosis::Report;
use diagnosis::recovery::tables::TableIds;
use diagnosis::report::sheet::advice;
use diagnosis::setup::{OfflinePolicy, store_setup};
use scenario::Request;
use sim::disk::DiskUsage;
use sim::health::Code;
use sim::limits::{MAX_CUSTOM_RULES, MAX_TABLES};
use sim::placement::{Rule, RuleBundle, RuleChange};
use sim::region::{Peer, PeerRole, Region};
use sim::setup::{RegionSetup, TableSetup};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreStatus};
use sim::{Command, Halt, PdCommand, Setting, Setup, StoreId, TableId};

/// The size of each Region, which the files are not asked for.
const REGION_MIB: u64 = 96;

/// Whether a scenario can have the cluster's state. It has no keyspaces, witnesses or recovery
/// under way, and does not guess what the files lack.
pub(super) fn is_reproducible(report: &Report<'_>) -> bool {
    let input = report.input;
    input.is_complete()
        && input.without_range == 0
        && !input.has_keyspaces
        && input.witnesses.is_empty()
        && (input.release().is_some() || input.version().is_none())
        && report.plan.tables.len() as u64 <= MAX_TABLES
        && input.rules.iter().filter(|rule| rule.is_custom()).count() <= MAX_CUSTOM_RULES
        && advice::begun(report).is_none()
}

/// The stores, the tables and these Regions.
pub(super) fn setup(report: &Report<'_>, regions: &[&Region]) -> Setup {
    let input = report.input;
    let default = rules(input).into_iter().find(Rule::is_default);
    let stores = input.stores.values().filter(|store| !store.is_compute);
    Setup {
        stores: stores.map(|store| store_setup(store, OfflinePolicy::KeepOffline)).collect(),
        regions: regions.iter().map(|it| region(report, it)).collect(),
        tables: tables(report),
        max_replicas: default.map_or(input.config.max_replicas.unwrap_or(3), |rule| rule.count),
        capacities_mib: full_disks(report).map(|(id, disk)| (id, disk.capacity_mib)).collect(),
        ..Setup::default()
    }
}

/// The commands for what a setup does not have: rules, settings, schedulers and full disks.
pub(super) fn commands(report: &Report<'_>) -> Vec<String> {
    let input = report.input;
    let config = &input.config;
    let settings = [
        config.leader_schedule_limit.map(Setting::LeaderScheduleLimit),
        config.region_schedule_limit.map(Setting::RegionScheduleLimit),
        config.replica_schedule_limit.map(Setting::ReplicaScheduleLimit),
        config.low_space_ratio.map(Setting::LowSpaceRatio),
        config.max_store_down_ms.map(Setting::MaxStoreDownTime),
    ];
    let halt =
        (config.is_halted == Some(true)).then_some(PdCommand::SetHaltScheduling(Halt::Halted));
    let of_pd =
        bundles(input).into_iter().chain(settings.into_iter().flatten().map(PdCommand::Set));
    let typed = |command| Request::Command(Command::from(command)).to_string();
    let mut lines: Vec<String> = of_pd.chain(halt).map(typed).collect();
    let evicted = input.evicted.iter().flatten();
    lines.extend(evicted.map(|id| format!("pd-ctl scheduler add evict-leader-scheduler {id}")));
    lines.extend(full_disks(report).map(|(id, disk)| {
        // Rounding must not bring a disk back below its threshold.
        let percent = match disk.usage() {
            DiskUsage::Normal => (disk.used_percent() + 1).min(100),
            DiskUsage::AlmostFull | DiskUsage::AlreadyFull => 100,
        };
        format!("fill disk of {id} to {percent}%")
    }));
    lines
}

/// The name of a table or partition in a run.
pub(super) fn table_name(id: TableId) -> String {
    format!("db.table_{id}")
}

/// The rules, except those of TiFlash, which the simulated TiDB writes.
fn rules(input: &Snapshot) -> Vec<Rule> {
    let facts = diagnosis::facts::of(input);
    let rules = facts.rules.all().iter().filter(|rule| rule.group.id != "tiflash");
    rules.map(|rule| Rule::clone(rule)).collect()
}

/// The command that sets those rules, unless `max-replicas` says all.
fn bundles(input: &Snapshot) -> Option<PdCommand> {
    let rules = rules(input);
    if matches!(&rules[..], [only] if *only == Rule::default_of(only.count)) {
        return None;
    }
    let mut bundles: BTreeMap<String, RuleBundle> = BTreeMap::new();
    for rule in rules {
        let empty = || RuleBundle { group: rule.group.clone(), rules: Vec::new() };
        bundles.entry(rule.group.id.clone()).or_insert_with(empty).rules.push(rule);
    }
    let bundles = bundles.into_values().collect();
    Some(PdCommand::Rules(RuleChange::SetBundles { bundles, partial: true }))
}

/// The disks that a finding is about.
fn full_disks(report: &Report<'_>) -> impl Iterator<Item = (StoreId, sim::disk::DiskSpace)> {
    let findings = report.findings.iter();
    let full = findings.filter(|finding| matches!(finding.code, Code::DiskFull | Code::LowSpace));
    let stores = full.flat_map(|finding| &finding.stores);
    stores.filter_map(move |id| Some((*id, report.input.stores.get(id)?.space?)))
}

/// A Region with its destroyed peers. Scenario files know no joint state, so a change of members is
/// taken as finished.
fn region(report: &Report<'_>, region: &Region) -> RegionSetup {
    let input = report.input;
    let is_destroyed = |peer: &&Peer| report.is_dead_on_living_store(region.id, **peer);
    let destroyed = region.peers.iter().filter(is_destroyed);
    let tombstones: SortedMap<_, _> = destroyed.map(|peer| (peer.store, peer.id)).collect();
    let can_lead = |peer: &&Peer| {
        let store = input.stores.get(&peer.store);
        peer.role == PeerRole::Voter
            && !tombstones.contains_key(&peer.store)
            && store.is_some_and(|store| store.status != Some(StoreStatus::Tombstone))
    };
    let known = input.leaders.get(&region.id).and_then(|leader| region.peer(*leader));
    let leader = known.iter().chain(&region.peers).find(can_lead).map(|peer| peer.store);
    let mut region = region.clone();
    for peer in &mut region.peers {
        peer.role = match peer.role {
            PeerRole::Voter | PeerRole::IncomingVoter => PeerRole::Voter,
            PeerRole::Learner | PeerRole::DemotingVoter => PeerRole::Learner,
        };
    }
    let (missing, ahead) = (SortedSet::new(), SortedMap::new());
    RegionSetup { region, leader, missing, tombstones, ahead, size_mib: REGION_MIB }
}

fn tables(report: &Report<'_>) -> Vec<TableSetup> {
    let input = report.input;
    // Where nobody gave the numbers of TiFlash replicas, a table wants as many as its Regions have:
    // PD would remove them at once from one that wants none.
    let mut replicas = input.tiflash_replicas.clone();
    if replicas.is_empty() && !input.has_tiflash_replicas {
        let ids = TableIds::of(input);
        let is_tiflash = |peer: &&Peer| {
            input.stores.get(&peer.store).is_some_and(|it| it.meta.engine == Engine::TiFlash)
        };
        for region in input.with_ranges() {
            let count = region.peers.iter().filter(is_tiflash).count() as u64;
            for table in ids.of_region(region) {
                let most = replicas.entry(*table).or_default();
                *most = count.max(*most);
            }
        }
    }
    let tables = report.plan.tables.iter().map(|table| {
        let tiflash_replicas = replicas.get(&table.id).copied().unwrap_or(0);
        let progress = input.tiflash_progress.get(&table.id);
        TableSetup {
            id: table.id,
            name: table_name(table.id),
            tiflash_replicas,
            available: 0 < tiflash_replicas && progress.is_none_or(|it| it.is_available),
        }
    });
    tables.collect()
}
