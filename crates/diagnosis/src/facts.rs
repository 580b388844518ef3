//! The files as a snapshot for the rules of the diagnosis. What they do not say stays unknown.

use std::borrow::Cow;
use std::collections::BTreeMap;

use sim::disk::{DiskSpace, GIB};
use sim::health::{
    Facts, Leader, PeerFacts, Record, RegionFacts, Scheduling, Space, StoreFacts, TableFacts,
};
use sim::pd::RuleSet;
use sim::pd::store_load::is_low_space;
use sim::placement::Rule;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::{Order, SortedMap, SortedSet};
use sim::store::{Engine, StoreStatus};
use sim::tidb::PROGRESS_FULL;
use sim::{PeerId, Release, ScheduleConfig, TableId};

use crate::Progress;
use crate::recovery::tables::TableIds;
use cluster_files::{Problem, Snapshot, Store};

/// The facts that the rules read.
pub fn of(input: &Snapshot) -> Facts<'_> {
    let has_answers = !input.stores.is_empty() || !input.regions.is_empty();
    let tables = table_facts(input);
    // While every store is silent, no heartbeat stands for the present.
    let is_any_up = input.stores.values().any(|store| store.status == Some(StoreStatus::Up));
    let heartbeats = input.stores.values().filter_map(|store| store.last_heartbeat);
    let latest = if is_any_up { heartbeats.max() } else { None };
    let has_sightings = input.logs_read > 0 || !input.sightings.is_empty();
    Facts {
        // A release that is too old for the table has at most what the oldest one there has.
        knobs: input.version().map(|_| input.release().unwrap_or(Release::V5_0_0Rc).knobs()),
        now_ms: input.now_ms,
        is_pd_serving: has_answers.then_some(true),
        is_pd_handing_over: false,
        pd_members: pd_members(input),
        // Only a PD with a leader lists its members without their health.
        has_pd_leader: input.shows_pd_leader || input.pd_members.is_empty(),
        is_pd_new: is_pd_new(input),
        stores: input.stores.iter().map(|(id, it)| (*id, store_facts(input, it, latest))).collect(),
        knows_stores: !input.problems.iter().any(Problem::hides_stores),
        knows_tombstones: input.has_tombstones,
        node_states: input.nodes.values().copied().collect(),
        regions: region_facts(input),
        knows_regions: input.is_complete(),
        has_only_gaps: !input.is_complete() && input.problems.iter().all(is_gap_or_harmless),
        peers: peer_facts(input),
        knows_tiflash: input.has_all_rules
            || input.has_tiflash_replicas && !has_unexplained_learners(input, &tables),
        rules: Cow::Owned(rule_set(input, &tables)),
        knows_rules: knows_rules(input),
        definitions: input.definitions(tables.iter().map(|table| table.id)),
        tables,
        max_replicas: input.config.max_replicas,
        is_isolation_ignored: is_isolation_ignored(input),
        scheduling: scheduling(input),
        recovery: Progress::facts(input),
        cuts: SortedSet::new(),
        lookups: Vec::new(),
        sightings: has_sightings.then_some(&input.sightings),
        knows_logs: input.logs_read > 0,
    }
}

fn pd_members(input: &Snapshot) -> Option<(usize, usize)> {
    let unstarted = input.unstarted_pd_members.len();
    if !input.pd_members.is_empty() {
        let up = input.pd_members.values().filter(|is_up| **is_up).count();
        return Some((up, input.pd_members.len() + unstarted));
    }
    // Without their health, only a member that never started is known to be down.
    let listed = input.listed_pd_members.len();
    (unstarted > 0).then_some((listed, listed + unstarted))
}

/// Before 6.5.6, 7.1.2 and 7.4, PD does not copy the setting into the default rule (pd#7121).
fn is_isolation_ignored(input: &Snapshot) -> bool {
    input.config.has_placement_rules != Some(false)
        && input.config.isolation_level.as_ref().is_some_and(|level| !level.is_empty())
        && input.rules.iter().any(|rule| rule.is_default() && rule.isolation_level.is_empty())
}

fn is_pd_new(input: &Snapshot) -> bool {
    input.problems.iter().any(|problem| matches!(problem, Problem::NewLeader { .. }))
}

/// Whether a Region has a TiFlash learner that none of its tables is known to want. TiDB leaves out
/// the tables that the user may not see, without a word. TiDB: `dataForTableTiFlashReplica`.
fn has_unexplained_learners(input: &Snapshot, tables: &[TableFacts]) -> bool {
    let is_on_tiflash = |peer: &Peer| {
        let store = input.stores.get(&peer.store);
        store.is_some_and(|it| {
            it.meta.engine == Engine::TiFlash && it.status == Some(StoreStatus::Up)
        })
    };
    let is_wanted = |region: &Region| {
        let from = &tables[tables.partition_point(|table| table.end <= region.start)..];
        let mut own = from.iter().take_while(|it| region.end.is_empty() || it.start < region.end);
        own.any(|table| table.tiflash_replicas.is_some())
    };
    // The rows of a partitioned table are under IDs that `tiflash_replica` does not list.
    let is_placed = |id: &TableId| {
        input.with_ranges().binary_search_by(|it| it.start.cmp(&input.table_prefix(*id))).is_ok()
    };
    input.tiflash_replicas.keys().all(is_placed)
        && input.with_ranges().iter().any(|it| it.peers.iter().any(is_on_tiflash) && !is_wanted(it))
}

/// PD's `low-space-ratio` in thousandths, or else its default.
pub(crate) fn low_space_ratio(input: &Snapshot) -> u64 {
    input.config.low_space_ratio.unwrap_or(ScheduleConfig::default().low_space_ratio)
}

/// With placement rules switched off, the replication settings are the only rule.
fn knows_rules(input: &Snapshot) -> bool {
    input.has_all_rules || input.config.has_placement_rules == Some(false)
}

fn store_facts<'a>(input: &Snapshot, store: &'a Store, latest: Option<u64>) -> StoreFacts<'a> {
    let is_heard = match store.status {
        Some(StoreStatus::Up) => Some(true),
        Some(StoreStatus::Disconnected | StoreStatus::Down) => Some(false),
        Some(StoreStatus::Offline) => input.is_heard(store),
        Some(StoreStatus::Tombstone) | None => None,
    };
    let space = |disk: DiskSpace| {
        // PD makes an exception for a store with few Regions. That must not be assumed.
        let regions = || store.region_count.unwrap_or(u64::MAX);
        let is_low = is_low_space(disk, low_space_ratio(input), regions);
        // The default reserve of 5 GiB would take most of so small a disk, so it has been lowered.
        if disk.capacity_mib <= 10 * GIB && 20 * disk.available_mib > disk.capacity_mib {
            return if is_low { Space::Low } else { Space::Enough };
        }
        Space::of(disk, store.meta.engine, is_low)
    };
    let is_past_ratio = |disk| is_low_space(disk, low_space_ratio(input), || u64::MAX);
    let heartbeat = store.last_heartbeat.filter(|at| *at > 0);
    StoreFacts {
        meta: &store.meta,
        version: Some(store.version.as_str()).filter(|version| !version.is_empty()),
        is_compute: store.is_compute,
        record: store.status.map_or(Record::Unknown, Record::Status),
        is_heard,
        silent_ms: latest.zip(heartbeat).map(|(now, at)| now - at).filter(|ms| *ms > 0),
        started_ms: store.started_ms,
        is_destroyed: store.is_destroyed,
        process: None,
        space: store.space.map(space),
        is_past_space_ratio: store.space.is_some_and(is_past_ratio),
        region_count: store.region_count,
        slow_score: store.slow_score,
    }
}

fn region_facts(input: &Snapshot) -> Vec<RegionFacts<'_>> {
    let (with_ranges, is_pd_new) = (input.with_ranges().len(), is_pd_new(input));
    let has_marks = !input.problems.iter().any(|it| matches!(it, Problem::NoMarks { .. }));
    let regions = input.regions.iter().enumerate().map(|(at, region)| {
        let has_range = at < with_ranges;
        let leader = match input.leaders.get(&region.id).and_then(|peer| region.peer(*peer)) {
            Some(leader) => Leader::Reported(leader.store),
            None if has_range && has_marks && !is_pd_new => Leader::Unreported,
            None => Leader::Unknown,
        };
        let has_operator = input.operators.as_ref().is_some_and(|all| all.contains_key(&region.id));
        RegionFacts { region, has_range, leader, in_pd: None, has_operator, operator: None }
    });
    regions.collect()
}

fn peer_facts(input: &Snapshot) -> SortedMap<PeerId, PeerFacts> {
    let mut peers: BTreeMap<PeerId, PeerFacts> = BTreeMap::new();
    for peer in &input.down_peers {
        let seconds = input.down_seconds.get(peer).copied().unwrap_or(0);
        peers.entry(*peer).or_default().down_s = Some(seconds);
    }
    input.pending_peers.iter().for_each(|peer| peers.entry(*peer).or_default().is_pending = true);
    if !input.pending_peers.is_empty() {
        for region in input.regions.iter().filter(|region| has_just_split(input, region)) {
            for peer in &region.peers {
                peers.entry(peer.id).and_modify(|marks| marks.is_pending = false);
            }
        }
    }
    input.witnesses.iter().for_each(|peer| peers.entry(*peer).or_default().is_witness = true);
    peers.into_iter().collect()
}

/// Whether every follower is pending. A leader compacts only committed entries, which some follower
/// has, so that is the first heartbeat after a split. TiKV: `peer.rs:collect_pending_peers`.
fn has_just_split(input: &Snapshot, region: &Region) -> bool {
    let Some(leader) = input.leaders.get(&region.id) else { return false };
    let others = || region.peers.iter().filter(|peer| peer.id != *leader);
    others().filter(|peer| peer.role == PeerRole::Voter).count() > 1
        && others()
            .all(|it| input.pending_peers.contains(&it.id) && !input.down_peers.contains(&it.id))
}

fn table_facts(input: &Snapshot) -> Vec<TableFacts> {
    let mut ids = TableIds::of(input).into_ids();
    ids.extend(input.tiflash_replicas.keys());
    ids.order();
    ids.dedup();
    // TiDB shows the progress of a partitioned table under an ID that has no keys.
    let progress = input.tiflash_progress.iter();
    let by_name =
        BTreeMap::from_iter(progress.filter_map(|(id, it)| Some((input.whole_table(*id)?, it))));
    let table = |id: TableId| {
        let progress = input.tiflash_progress.get(&id);
        let progress = progress.or_else(|| by_name.get(input.whole_table(id)?).copied());
        TableFacts {
            id,
            start: input.table_prefix(id),
            rows: input.record_prefix(id),
            end: input.table_prefix(TableId(id.0.wrapping_add(1))),
            tiflash_replicas: input.tiflash_replicas.get(&id).copied(),
            is_tiflash_ready: progress.map(|it| it.is_available && it.progress_bp >= PROGRESS_FULL),
        }
    };
    let mut tables: Vec<TableFacts> = ids.into_iter().map(table).collect();
    tables.retain(|table| table.start < table.end);
    tables.order_by(|a, b| a.start.cmp(&b.start));
    tables
}

/// The rules that were given. If these are not all, the default rule and those that TiDB writes
/// for TiFlash replicas are added.
fn rule_set(input: &Snapshot, tables: &[TableFacts]) -> RuleSet {
    let mut rules = input.rules.clone();
    if input.has_all_rules {
        return RuleSet::new(rules);
    }
    if !rules.iter().any(Rule::is_default) {
        rules.push(Rule {
            location_labels: input.config.location_labels.clone().unwrap_or_default(),
            isolation_level: input.config.isolation_level.clone().unwrap_or_default(),
            ..Rule::default_of(input.config.max_replicas.unwrap_or_else(|| input.max_replicas()))
        });
    }
    let given: SortedSet<_> = input.rules.iter().map(|rule| rule.id.as_str()).collect();
    for table in tables {
        let Some(count @ 1..) = table.tiflash_replicas else { continue };
        let (start, end) = (table.rows.clone(), table.end.clone());
        let rule = Rule { start, end, ..Rule::tiflash(table.id, count, None) };
        if !given.contains(rule.id.as_str()) {
            rules.push(rule);
        }
    }
    RuleSet::new(rules)
}

fn scheduling(input: &Snapshot) -> Scheduling {
    let listed =
        input.schedulers.as_ref().map(|all| all.iter().any(|it| it.starts_with("evict-leader")));
    let configured = input.evicted.as_ref().map(|stores| !stores.is_empty());
    Scheduling {
        leader_limit: input.config.leader_schedule_limit,
        region_limit: input.config.region_schedule_limit,
        replica_limit: input.config.replica_schedule_limit,
        is_halted: input.config.is_halted,
        evicts: listed.max(configured),
        evicted: input.evicted.iter().flatten().copied().collect(),
    }
}

fn is_gap_or_harmless(problem: &Problem) -> bool {
    matches!(problem, Problem::Gaps { .. }) || !problem.hides_harm()
}
