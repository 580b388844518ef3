//! Converts the state in a real cluster's files into a scenario's [`Setup`], and into commands for
//! the parts that a setup cannot describe.

use std::collections::BTreeMap;

use cluster_snapshot::Snapshot;
use diagnosis::Report;
use diagnosis::facts::table_ids::TableIds;
use diagnosis::report::plan_report::advice;
use diagnosis::setup::{OfflinePolicy, store_setup};
use scenario::Request;
use sim::disk::DiskUsage;
use sim::health::Code;
use sim::limits::{MAX_CUSTOM_RULES, MAX_TABLES};
use sim::placement::{DEFAULT_MAX_REPLICAS, Rule, RuleBundle, RuleChange};
use sim::region::{Peer, PeerRole, Region};
use sim::setup::{RegionSetup, TableSetup};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreStatus};
use sim::{Command, Halt, PdCommand, Setting, Setup, StoreId};

use crate::names::KeptNames;

/// The size given to every Region. Real sizes are not read from the files.
const REGION_MIB: u64 = 96;

/// Whether a scenario can reproduce the cluster's state. The files must be complete and of a known
/// release, and the simulation has no keyspaces, no witnesses, and no recovery already under way.
pub(super) fn is_reproducible(report: &Report<'_>) -> bool {
    let input = report.snapshot;
    input.is_complete()
        && input.rangeless_region_count == 0
        && !input.has_keyspaces
        && input.witnesses.is_empty()
        && (input.release().is_some() || input.version().is_none())
        && report.plan.tables.len() as u64 <= MAX_TABLES
        && input.rules.iter().filter(|rule| rule.is_custom()).count() <= MAX_CUSTOM_RULES
        && advice::ongoing_recovery(report).is_none()
}

/// A setup with the cluster's stores and tables, and the given Regions.
pub(super) fn setup(report: &Report<'_>, regions: &[&Region], names: &KeptNames) -> Setup {
    let input = report.snapshot;
    let default_rule = non_tiflash_rules(input).into_iter().find(Rule::is_default);
    let mut stores = Vec::new();
    for store in input.stores.values().filter(|store| !store.is_compute) {
        let mut store = store_setup(store, OfflinePolicy::KeepOffline);
        store.meta.address = names.address(store.meta.id, store.meta.engine);
        stores.push(store);
    }
    // `commands` installs the rules. With the real names, the frames follow the real labels too.
    let location_labels = match &default_rule {
        Some(rule) if names.is_wanted() => rule.location_labels.clone(),
        Some(_) | None => Vec::new(),
    };
    Setup {
        stores,
        location_labels,
        names_hosts: names.is_wanted(),
        regions: regions.iter().map(|real_region| region_setup(report, real_region)).collect(),
        tables: table_setups(report, names),
        max_replicas: default_rule
            .map_or(input.config.max_replicas.unwrap_or(DEFAULT_MAX_REPLICAS), |rule| rule.count),
        capacities_mib: full_disks(report).map(|(id, disk)| (id, disk.capacity_mib)).collect(),
        ..Setup::default()
    }
}

/// The console lines that recreate what a setup cannot describe: placement rules, settings,
/// schedulers and full disks.
pub(super) fn commands(report: &Report<'_>) -> Vec<String> {
    let input = report.snapshot;
    let config = &input.config;
    let settings = [
        config.leader_schedule_limit.map(Setting::LeaderScheduleLimit),
        config.region_schedule_limit.map(Setting::RegionScheduleLimit),
        config.replica_schedule_limit.map(Setting::ReplicaScheduleLimit),
        config.low_space_ratio.map(Setting::LowSpaceRatio),
        config.max_store_down_ms.map(Setting::MaxStoreDownTime),
    ];
    let mut pd_commands: Vec<PdCommand> = set_rules_command(input).into_iter().collect();
    pd_commands.extend(settings.into_iter().flatten().map(PdCommand::Set));
    if config.is_halted == Some(true) {
        pd_commands.push(PdCommand::SetHaltScheduling(Halt::Halted));
    }

    let to_line = |command| Request::Command(Command::from(command)).to_string();
    let mut lines: Vec<String> = pd_commands.into_iter().map(to_line).collect();
    let evicted = input.evicted_stores.iter().flatten();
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

/// The cluster's placement rules, except those for TiFlash, which the simulated TiDB creates.
fn non_tiflash_rules(input: &Snapshot) -> Vec<Rule> {
    let facts = diagnosis::facts::from_snapshot(input);
    let rules = facts.rules.all().iter().filter(|rule| rule.group.id != "tiflash");
    rules.map(|rule| Rule::clone(rule)).collect()
}

/// The command that installs the cluster's placement rules. `None` if there is only the plain
/// default rule, which the setup's `max_replicas` already describes.
fn set_rules_command(input: &Snapshot) -> Option<PdCommand> {
    let rules = non_tiflash_rules(input);
    if matches!(&rules[..], [only] if *only == Rule::pd_default(only.count)) {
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

/// The disks that the report finds full or low on space.
fn full_disks(report: &Report<'_>) -> impl Iterator<Item = (StoreId, sim::disk::DiskSpace)> {
    let findings = report.findings.iter();
    let full = findings.filter(|finding| matches!(finding.code, Code::DiskFull | Code::LowSpace));
    let stores = full.flat_map(|finding| &finding.stores);
    stores.filter_map(move |id| Some((*id, report.snapshot.stores.get(id)?.space?)))
}

/// The setup of a Region, including the peers that their stores have destroyed. Scenario files
/// cannot describe a joint state, so a membership change is treated as finished.
fn region_setup(report: &Report<'_>, region: &Region) -> RegionSetup {
    let input = report.snapshot;
    let is_destroyed = |peer: &&Peer| report.is_dead_on_living_store(region.id, **peer);
    let destroyed = region.peers.iter().filter(is_destroyed);
    let tombstones: SortedMap<_, _> = destroyed.map(|peer| (peer.store, peer.id)).collect();

    // Prefer the real leader, and fall back to the first voter that can lead.
    let can_lead = |peer: &&Peer| {
        let store = input.stores.get(&peer.store);
        peer.role == PeerRole::Voter
            && !tombstones.contains_key(&peer.store)
            && store.is_some_and(|store| store.status != Some(StoreStatus::Tombstone))
    };
    let real_leader = input.leaders.get(&region.id).and_then(|leader| region.peer(*leader));
    let leader = real_leader.iter().chain(&region.peers).find(can_lead).map(|peer| peer.store);

    let mut region = region.clone();
    for peer in &mut region.peers {
        peer.role = match peer.role {
            PeerRole::Voter | PeerRole::IncomingVoter => PeerRole::Voter,
            PeerRole::Learner | PeerRole::DemotingVoter => PeerRole::Learner,
        };
    }
    RegionSetup {
        region,
        leader,
        missing: SortedSet::new(),
        tombstones,
        ahead: SortedMap::new(),
        size_mib: REGION_MIB,
    }
}

/// The tables of the recovery plan, with the count and availability of their TiFlash replicas.
fn table_setups(report: &Report<'_>, names: &KeptNames) -> Vec<TableSetup> {
    let input = report.snapshot;
    // If the files do not give the TiFlash replica counts, infer them from the Regions' TiFlash
    // peers. With a count of 0, the simulated PD would remove those peers at once.
    let mut replicas = input.tiflash_replicas.clone();
    if replicas.is_empty() && !input.has_tiflash_replicas {
        let ids = TableIds::from_snapshot(input);
        let is_tiflash = |peer: &&Peer| {
            input.stores.get(&peer.store).is_some_and(|store| store.meta.engine == Engine::TiFlash)
        };
        for region in input.regions_with_ranges() {
            let count = region.peers.iter().filter(is_tiflash).count() as u64;
            for table in ids.of_region(region) {
                let max_count = replicas.entry(*table).or_default();
                *max_count = count.max(*max_count);
            }
        }
    }

    let tables = report.plan.tables.iter().map(|table| {
        let tiflash_replicas = replicas.get(&table.id).copied().unwrap_or(0);
        let progress = input.tiflash_progress.get(&table.id);
        TableSetup {
            id: table.id,
            name: names.table(table.id),
            tiflash_replicas,
            available: tiflash_replicas > 0
                && progress.is_none_or(|progress| progress.is_available),
        }
    });
    tables.collect()
}
