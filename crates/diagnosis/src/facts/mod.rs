//! The facts about a real cluster. [`from_snapshot`] converts a snapshot into the [`Facts`] that
//! the health rules read; anything that its files do not say stays unknown.
//!
//! The submodules hold each judgement that more than one later layer needs, such as which stores
//! were given up (`given_up`), whether a store can come back (`start_obstacles`), whether it
//! may hold the last copy of some rows ([`last_copies`]), and what stopping it costs
//! (`stop_harm`).

pub(crate) mod balancing;
pub(crate) mod bugs;
pub(crate) mod capacity;
pub mod contradictions;
pub(crate) mod crash_loops;
pub mod damage;
pub(crate) mod disk_space;
pub(crate) mod given_up;
pub mod last_copies;
pub(crate) mod member_lists;
pub(crate) mod missing_input;
pub(crate) mod placement;
pub mod recovery_account;
pub(crate) mod recovery_failure;
pub(crate) mod region_gaps;
pub mod repairs_off;
pub(crate) mod room;
pub(crate) mod slow_eviction;
pub(crate) mod start_obstacles;
pub(crate) mod stop_harm;
pub mod store_contents;
pub mod table_ids;
pub mod table_objections;
pub(crate) mod tiflash_rules;
pub(crate) mod tiup_nodes;
pub(crate) mod tombstone_logs;
pub(crate) mod unusable_stores;

use std::borrow::Cow;
use std::collections::BTreeMap;

use cluster_snapshot::{PartialList, Problem, Snapshot, Store};
use sim::event::RecoveryStage;
use sim::health::{
    Facts, LeaderState, PeerFacts, RegionFacts, SchedulingFacts, StoreFacts, StoreRecordState,
    TableFacts, has_pd_majority,
};
use sim::pd::RuleSet;
use sim::placement::Rule;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::{SortedMap, SortedSet, StableSort};
use sim::store::{Engine, StoreStatus};
use sim::tidb::PROGRESS_FULL;
use sim::{PeerId, Release, StoreId, TableId};

use self::damage::RecoveryDamage;
use self::disk_space::{is_past_space_ratio, space_state};
use self::given_up::GivenUpStores;
use self::member_lists::MemberDifferences;
use self::recovery_account::RecoveryAccount;
use self::region_gaps::{has_lasting_gaps, has_only_gaps};
use self::store_contents::UndercountedStores;
use self::table_ids::TableIds;
use self::tiflash_rules::rule_for_table;

/// Converts a snapshot into the facts that the health rules read.
pub fn from_snapshot(snapshot: &Snapshot) -> Facts<'_> {
    let tables = table_facts(snapshot);
    // The newest heartbeat of any store is taken as the current time. If no store is Up, even the
    // newest one is old, so the current time is unknown.
    let is_any_up = snapshot.stores.values().any(|store| store.status == Some(StoreStatus::Up));
    let heartbeats = snapshot.stores.values().filter_map(|store| store.last_heartbeat);
    let latest_heartbeat = if is_any_up { heartbeats.max() } else { None };
    let has_log_input = snapshot.logs_read > 0 || !snapshot.log_matches.is_empty();
    let recovery = RecoveryAccount::facts(snapshot);
    let undercounted = UndercountedStores::from_snapshot(snapshot);

    let mut facts = Facts {
        // A release too old to be known is treated like the oldest known one.
        behaviors: snapshot
            .version()
            .map(|_| snapshot.release().unwrap_or(Release::V5_0_0Rc).behaviors()),
        now_ms: snapshot.now_ms,
        is_pd_serving: is_pd_serving(snapshot),
        is_pd_handing_over: false,
        pd_members: pd_member_counts(snapshot),
        has_pd_leader: has_pd_leader(snapshot),
        is_pd_new: has_new_pd_leader(snapshot),
        stores: snapshot
            .stores
            .iter()
            .map(|(id, store)| (*id, store_facts(snapshot, store, latest_heartbeat, &undercounted)))
            .collect(),
        knows_stores: !snapshot.problems.iter().any(Problem::may_hide_failed_stores),
        knows_tombstones: snapshot.has_tombstones,
        node_states: snapshot.nodes.values().copied().collect(),
        down_node_roles: tiup_nodes::unexplained(snapshot)
            .map(|(_, node)| node.component())
            .collect(),
        given_up_stores: GivenUpStores::new(snapshot, recovery.as_ref())
            .certain
            .into_iter()
            .collect(),
        running_given_up_stores: given_up::running_stores(snapshot, recovery.as_ref()),
        deployed_given_up_nodes: given_up::deployed_nodes(snapshot, recovery.as_ref())
            .into_iter()
            .map(|(_, store)| store)
            .collect(),
        stores_sharing_addresses: contradictions::shared_addresses(snapshot)
            .into_values()
            .flatten()
            .collect(),
        nodes_to_prune: Vec::new(),
        do_settings_disagree: !contradictions::disagreeing_settings(snapshot).is_empty(),
        leftover_tiflash_rules: contradictions::leftover_tiflash_rules(snapshot),
        stores_left_empty: Vec::new(),
        stores_without_rule: Vec::new(),
        // It takes a second sample to show this.
        stores_with_stuck_work: Vec::new(),
        do_pd_members_differ: MemberDifferences::from_snapshot(snapshot).may_any_run(),
        has_no_regions: has_no_regions(snapshot),
        regions: region_facts(snapshot),
        knows_regions: snapshot.is_complete(),
        has_region_gaps: has_only_gaps(snapshot),
        has_lasting_gaps: has_lasting_gaps(snapshot),
        peers: peer_facts(snapshot),
        knows_tiflash: snapshot.has_all_rules
            || (snapshot.has_tiflash_replicas && !has_unexplained_learners(snapshot, &tables)),
        rules: Cow::Owned(rule_set(snapshot, &tables)),
        knows_rules: knows_rules(snapshot),
        metadata_ranges: snapshot.schema_key_ranges(tables.iter().map(|table| table.id)),
        tables,
        max_replicas: snapshot.config.max_replicas,
        is_isolation_ignored: is_isolation_ignored(snapshot),
        scheduling: scheduling_facts(snapshot),
        recovery,
        // Only a simulation knows these three. A real cluster's network faults show in its logs.
        cut_links: SortedSet::new(),
        message_losses: Default::default(),
        failed_lookups: Vec::new(),
        routine: Default::default(),
        log_matches: has_log_input.then_some(&snapshot.log_matches),
        knows_logs: snapshot.logs_read > snapshot.pd_or_tidb_logs + snapshot.old_tikv_logs,
    };
    facts.routine.lagging_peers = balancing::moving_learners(&facts);
    let tombstone_nodes = contradictions::tombstone_nodes(snapshot, &facts);
    facts.nodes_to_prune = tombstone_nodes.into_iter().map(|(_, store)| store).collect();
    facts.stores_left_empty = balancing::stores_left_empty(snapshot, &facts);
    facts.stores_without_rule = unusable_stores::stores_without_rule(snapshot, &facts);
    if let Some(recovery) = &mut facts.recovery {
        let damage = RecoveryDamage::from_snapshot(snapshot);
        recovery.affected_tables = damage.tables();
        recovery.affects_metadata = damage.affects_metadata();
        recovery.has_created_empty_regions = damage.has_lost_data();
    }
    facts
}

/// The Regions that have a peer on any of the `stores`.
pub(crate) fn regions_on<'a>(
    facts: &'a Facts<'a>,
    stores: &'a [StoreId],
) -> impl Iterator<Item = &'a RegionFacts<'a>> {
    facts.regions.iter().filter(|region_facts| {
        region_facts.region.peers.iter().any(|peer| stores.contains(&peer.store))
    })
}

/// Whether PD serves, as far as the count of its members does not tell. Any list of stores or
/// Regions proves that it does. Their absence proves nothing.
fn is_pd_serving(snapshot: &Snapshot) -> Option<bool> {
    if snapshot.has_lists_of_pd() {
        return Some(true);
    }
    let (up, total) = pd_member_counts(snapshot)?;
    (snapshot.is_pd_leaderless() && has_pd_majority(up, total)).then_some(false)
}

/// How many of PD's members are up, and how many there are; `None` if the files do not tell.
fn pd_member_counts(snapshot: &Snapshot) -> Option<(usize, usize)> {
    let hidden = snapshot.hidden_pd_member_count();
    if !snapshot.pd_members.is_empty() {
        let up = snapshot.pd_members.values().filter(|is_up| **is_up).count();
        return Some((up, snapshot.pd_members.len() + hidden));
    }
    // Without their health, only the members without an address of their own count as down.
    let listed = snapshot.listed_pd_members.len();
    (hidden > 0).then_some((listed, listed + hidden))
}

/// Whether PD has a leader, even if too few of its members are known to be up.
fn has_pd_leader(snapshot: &Snapshot) -> bool {
    // Members that share an address may all be running, so their count proves no outage.
    let mut shared = snapshot.shared_pd_addresses.keys();
    let may_be_miscounted = shared.any(|address| snapshot.pd_members.get(address) == Some(&true));
    // The members that a partial list leaves out may be those that have answered.
    let may_be_unlisted = snapshot.is_partial(PartialList::PdMembers) && snapshot.has_lists_of_pd();
    // Only a PD with a leader lists its members without their health. With their health, a leader
    // is known only if TiUP's rows show one.
    snapshot.shows_pd_leader
        || snapshot.pd_members.is_empty()
        || may_be_miscounted
        || may_be_unlisted
}

/// Whether `isolation-level` is set, but missing from the default placement rule. Before 6.5.6,
/// 7.1.2 and 7.4, PD does not copy the setting there (pd#7121).
fn is_isolation_ignored(snapshot: &Snapshot) -> bool {
    snapshot.config.has_placement_rules != Some(false)
        && snapshot.config.isolation_level.as_ref().is_some_and(|level| !level.is_empty())
        && snapshot.rules.iter().any(|rule| rule.is_default() && rule.isolation_level.is_empty())
}

/// Whether PD itself knows no Region. The stores' counts tell that from a filtered list. A recovery
/// and a change of PD's leader empty the list only for a moment.
pub(crate) fn has_no_regions(snapshot: &Snapshot) -> bool {
    snapshot.has_empty_region_list
        && snapshot.regions.is_empty()
        && !snapshot.stores.is_empty()
        && snapshot.stores.values().all(|store| store.region_count == Some(0))
        && !has_new_pd_leader(snapshot)
        && !has_sign_of_recovery(snapshot)
}

/// Whether PD's account, a log or a Tombstone suggests that an unsafe recovery has run.
pub(crate) fn has_sign_of_recovery(snapshot: &Snapshot) -> bool {
    RecoveryAccount::facts(snapshot).is_some_and(|recovery| recovery.stage != RecoveryStage::Idle)
        || snapshot.log_matches.iter().any(|line| line.demoted_store().is_some())
        || snapshot.stores.values().any(is_undrained_tombstone)
}

/// Whether a store became a Tombstone with Regions on it, as in an unsafe recovery. A count of 0
/// proves nothing, because a new leader of PD can show that for such a store, too.
pub(crate) fn is_undrained_tombstone(store: &Store) -> bool {
    store.status == Some(StoreStatus::Tombstone) && store.region_count > Some(0)
}

pub(crate) fn has_new_pd_leader(snapshot: &Snapshot) -> bool {
    snapshot.problems.iter().any(|problem| matches!(problem, Problem::NewLeader { .. }))
}

/// Whether a Region has a TiFlash learner that none of its tables is known to want. Then the list
/// of TiFlash replicas is incomplete: TiDB silently omits the tables that the user may not see.
/// TiDB: `dataForTableTiFlashReplica`.
fn has_unexplained_learners(snapshot: &Snapshot, tables: &[TableFacts]) -> bool {
    let is_on_tiflash = |peer: &Peer| {
        let store = snapshot.stores.get(&peer.store);
        store.is_some_and(|store| {
            store.meta.engine == Engine::TiFlash && store.status == Some(StoreStatus::Up)
        })
    };
    // Whether any table that overlaps the Region is listed with TiFlash replicas. `tables` is in
    // key order.
    let is_wanted = |region: &Region| {
        let from_start = &tables[tables.partition_point(|table| table.end <= region.start)..];
        let mut overlapping =
            from_start.iter().take_while(|table| region.end.is_empty() || table.start < region.end);
        overlapping.any(|table| table.tiflash_replicas.is_some())
    };

    // The rows of a partitioned table are under the partitions' IDs, which TiDB's list of TiFlash
    // replicas lacks, so their learners would seem unexplained. To rule such tables out, require
    // that a Region starts at the first key of each listed table.
    let starts_a_region = |id: &TableId| {
        snapshot
            .regions_with_ranges()
            .binary_search_by(|region| region.start.cmp(&snapshot.table_prefix(*id)))
            .is_ok()
    };
    snapshot.tiflash_replicas.keys().all(starts_a_region)
        && snapshot
            .regions_with_ranges()
            .iter()
            .any(|region| region.peers.iter().any(is_on_tiflash) && !is_wanted(region))
}

/// Whether all placement rules are known: the files list them, or placement rules are switched off
/// and the replication settings are the only rule.
fn knows_rules(snapshot: &Snapshot) -> bool {
    snapshot.has_all_rules || snapshot.config.has_placement_rules == Some(false)
}

/// The facts about one store. Its silence is measured up to `latest_heartbeat`, the newest of all
/// stores.
fn store_facts<'a>(
    snapshot: &Snapshot,
    store: &'a Store,
    latest_heartbeat: Option<u64>,
    undercounted: &UndercountedStores,
) -> StoreFacts<'a> {
    // A time of 0 means that the store has no heartbeat on record.
    let heartbeat = store.last_heartbeat.filter(|ms| *ms > 0);
    StoreFacts {
        meta: &store.meta,
        version: Some(store.version.as_str()).filter(|version| !version.is_empty()),
        is_compute: store.is_compute,
        record: store.status.map_or(StoreRecordState::Unknown, StoreRecordState::Status),
        is_connected: is_heard(snapshot, store),
        silent_ms: latest_heartbeat
            .zip(heartbeat)
            .map(|(now, last)| now - last)
            .filter(|ms| *ms > 0),
        started_ms: store.started_ms,
        is_destroyed: store.is_destroyed,
        process: None,
        space: store.space.map(|disk| space_state(snapshot, store, disk)),
        is_past_space_ratio: store.space.is_some_and(|disk| is_past_space_ratio(snapshot, disk)),
        region_count: undercounted.corrected_count(store),
        slow_score: store.slow_score,
    }
}

/// Whether PD gets heartbeats from a store; `None` if the files do not tell.
pub(crate) fn is_heard(snapshot: &Snapshot, store: &Store) -> Option<bool> {
    match store.status {
        Some(StoreStatus::Up) => Some(true),
        Some(StoreStatus::Disconnected | StoreStatus::Down) => Some(false),
        // PD shows an Offline store as Offline whether it is dead or alive.
        Some(StoreStatus::Offline) => snapshot.has_recent_heartbeat(store),
        Some(StoreStatus::Tombstone) | None => None,
    }
}

/// Whether some Regions were given in a form that cannot show their leaders.
pub(crate) fn omits_leaders(snapshot: &Snapshot) -> bool {
    snapshot.problems.iter().any(|problem| matches!(problem, Problem::NoPeerStatus { .. }))
}

/// The facts about each Region. If the files show no leader for a Region, that means either that no
/// leader has reported to PD, or only that the files do not tell.
fn region_facts(snapshot: &Snapshot) -> Vec<RegionFacts<'_>> {
    // A missing leader proves nothing if the files leave out all leaders, or if PD's own leader is
    // new, and has not heard from every Region yet.
    let shows_leaders = !omits_leaders(snapshot) && !has_new_pd_leader(snapshot);

    // The Regions with a known key range come first. The others are only partly known, so they may
    // have a leader that the files do not show.
    let with_ranges = snapshot.regions_with_ranges().len();
    let regions = snapshot.regions.iter().enumerate().map(|(index, region)| {
        let has_range = index < with_ranges;
        let leader = match snapshot.leaders.get(&region.id).and_then(|peer| region.peer(*peer)) {
            Some(leader) => LeaderState::Reported(leader.store),
            None if has_range && shows_leaders => LeaderState::Unreported,
            None => LeaderState::Unknown,
        };
        let has_operator =
            snapshot.operators.as_ref().is_some_and(|all| all.contains_key(&region.id));
        RegionFacts { region, has_range, leader, pd_mismatch: None, has_operator, operator: None }
    });
    regions.collect()
}

/// The facts about the peers that are down, pending or witnesses.
fn peer_facts(snapshot: &Snapshot) -> SortedMap<PeerId, PeerFacts> {
    let mut peers: BTreeMap<PeerId, PeerFacts> = BTreeMap::new();
    for peer in &snapshot.down_peers {
        // A peer is down even if the files do not say for how long.
        let seconds = snapshot.down_seconds.get(peer).copied().unwrap_or(0);
        peers.entry(*peer).or_default().down_s = Some(seconds);
    }
    for peer in &snapshot.pending_peers {
        peers.entry(*peer).or_default().is_pending = true;
    }

    // Right after a split, followers are reported as pending although they are not behind.
    if !snapshot.pending_peers.is_empty() {
        for region in snapshot.regions.iter().filter(|region| has_just_split(snapshot, region)) {
            for peer in &region.peers {
                peers.entry(peer.id).and_modify(|facts| facts.is_pending = false);
            }
        }
    }

    for peer in &snapshot.witnesses {
        peers.entry(*peer).or_default().is_witness = true;
    }
    peers.into_iter().collect()
}

/// Whether the Region has just split, which shows as every follower being pending in its first
/// heartbeat. Otherwise a follower is pending if it lacks entries that the leader has compacted.
/// That cannot be true of all followers: a leader compacts only committed entries, and some
/// follower has those. TiKV: `peer.rs:collect_pending_peers`.
fn has_just_split(snapshot: &Snapshot, region: &Region) -> bool {
    let Some(leader) = snapshot.leaders.get(&region.id) else { return false };
    let others = || region.peers.iter().filter(|peer| peer.id != *leader);
    others().filter(|peer| peer.role == PeerRole::Voter).count() > 1
        && others().all(|peer| {
            snapshot.pending_peers.contains(&peer.id) && !snapshot.down_peers.contains(&peer.id)
        })
}

/// The facts about every table that the files mention, in key order.
fn table_facts(snapshot: &Snapshot) -> Vec<TableFacts> {
    let mut ids = TableIds::from_snapshot(snapshot).into_ids();
    ids.extend(snapshot.tiflash_replicas.keys());
    ids.stable_sort();
    ids.dedup();

    // TiDB shows the progress of a partitioned table under an ID that has no keys, so its
    // partitions find it by the table's name.
    let progress = snapshot.tiflash_progress.iter();
    let by_name: BTreeMap<_, _> = progress
        .filter_map(|(id, progress)| Some((snapshot.base_table_name(*id)?, progress)))
        .collect();
    let table = |id: TableId| {
        let progress = snapshot.tiflash_progress.get(&id);
        let progress = progress.or_else(|| by_name.get(snapshot.base_table_name(id)?).copied());
        TableFacts {
            tiflash_replicas: snapshot.tiflash_replicas.get(&id).copied(),
            is_tiflash_ready: progress
                .map(|progress| progress.is_available && progress.progress_bp >= PROGRESS_FULL),
            ..table_keys(snapshot, id)
        }
    };

    let mut tables: Vec<TableFacts> = ids.into_iter().map(table).collect();
    // Drop a table whose ID is so large that the next one, and so its key range, wraps around.
    tables.retain(|table| table.start < table.end);
    tables.stable_sort_by(|a, b| a.start.cmp(&b.start));
    tables
}

/// The facts about a table that follow from its ID: where its keys are.
pub(crate) fn table_keys(snapshot: &Snapshot, id: TableId) -> TableFacts {
    TableFacts {
        id,
        start: snapshot.table_prefix(id),
        rows_start: snapshot.record_prefix(id),
        end: snapshot.table_prefix(TableId(id.0.wrapping_add(1))),
        tiflash_replicas: None,
        is_tiflash_ready: None,
    }
}

/// The placement rules in the files. If those are incomplete, adds the default rule and the rules
/// that TiDB writes for TiFlash replicas.
fn rule_set(snapshot: &Snapshot, tables: &[TableFacts]) -> RuleSet {
    let mut rules = snapshot.rules.clone();
    if snapshot.has_all_rules {
        return RuleSet::new(rules);
    }

    if !rules.iter().any(Rule::is_default) {
        rules.push(Rule {
            location_labels: snapshot.config.location_labels.clone().unwrap_or_default(),
            isolation_level: snapshot.config.isolation_level.clone().unwrap_or_default(),
            ..Rule::pd_default(
                snapshot.config.max_replicas.unwrap_or_else(|| snapshot.max_replicas()),
            )
        });
    }

    // Add the rule of each table with TiFlash replicas, unless the files have that rule.
    let given: SortedSet<_> = snapshot.rules.iter().map(|rule| rule.id.as_str()).collect();
    for table in tables {
        let Some(count @ 1..) = table.tiflash_replicas else { continue };
        let rule = rule_for_table(snapshot, table.id, count);
        if !given.contains(rule.id.as_str()) {
            rules.push(rule);
        }
    }
    RuleSet::new(rules)
}

/// The limits and schedulers that can hold PD back.
fn scheduling_facts(snapshot: &Snapshot) -> SchedulingFacts {
    // Either the list of schedulers or the scheduler's own configuration can show an eviction.
    let is_eviction_listed = snapshot
        .schedulers
        .as_ref()
        .map(|names| names.iter().any(|name| name.starts_with("evict-leader")));
    let is_eviction_configured = snapshot.evicted_stores.as_ref().map(|stores| !stores.is_empty());
    SchedulingFacts {
        leader_limit: snapshot.config.leader_schedule_limit,
        region_limit: snapshot.config.region_schedule_limit,
        replica_limit: snapshot.config.replica_schedule_limit,
        is_halted: snapshot.config.is_halted,
        // `None < Some(false) < Some(true)`, so this is unknown only if both sources are.
        has_evict_leader: is_eviction_listed.max(is_eviction_configured),
        evicted_stores: snapshot.evicted_stores.iter().flatten().copied().collect(),
        missing_balancers: balancing::missing_balancers(snapshot),
        paused_schedulers: snapshot.paused_schedulers.iter().flatten().cloned().collect(),
        slow_evicted_stores: slow_eviction::evicted_stores(snapshot),
    }
}
