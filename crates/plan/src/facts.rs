//! The files as a snapshot for the rules of the diagnosis. What they do not say stays unknown.

use std::borrow::Cow;
use std::collections::BTreeMap;

use sim::diagnosis::{
    self, Leader, PeerFacts, Record, RegionFacts, Scheduling, Space, StoreFacts, TableFacts,
};
use sim::pd::RuleSet;
use sim::pd::store_load::is_low_space;
use sim::placement::Rule;
use sim::sorted::{SortedMap, SortedSet};
use sim::store::StoreStatus;
use sim::tidb::PROGRESS_FULL;
use sim::{PeerId, Release, ScheduleConfig, TableId};

use crate::tables::TableIds;
use crate::{Problem, Progress, Snapshot, Store};

impl Snapshot {
    /// The facts that the rules read.
    pub fn facts(&self) -> diagnosis::Snapshot<'_> {
        let has_answers = !self.stores.is_empty() || !self.regions.is_empty();
        let tables = self.table_facts();
        let latest = self.stores.values().filter_map(|store| store.last_heartbeat).max();
        diagnosis::Snapshot {
            // A release that is too old for the table has at most what the oldest one there has.
            knobs: self.version().map(|_| self.release().unwrap_or(Release::V5_0_0Rc).knobs()),
            now_ms: self.now_ms,
            is_pd_serving: has_answers.then_some(true),
            stores: self
                .stores
                .iter()
                .map(|(id, it)| (*id, self.store_facts(it, latest)))
                .collect(),
            knows_stores: !self.problems.iter().any(Problem::hides_stores),
            knows_tombstones: self.has_tombstones,
            regions: self.region_facts(),
            knows_regions: self.is_complete(),
            has_only_gaps: !self.is_complete() && self.problems.iter().all(is_gap_or_harmless),
            peers: self.peer_facts(),
            knows_tiflash: self.has_tiflash_replicas || self.has_all_rules,
            rules: Cow::Owned(self.rule_set(&tables)),
            knows_rules: self.knows_rules(),
            definitions: self.definitions(tables.iter().map(|table| table.id)),
            tables,
            max_replicas: self.config.max_replicas,
            scheduling: self.scheduling(),
            recovery: Progress::facts(self),
            cuts: SortedSet::new(),
            lookups: Vec::new(),
            sightings: (self.logs_read > 0).then_some(&self.sightings),
        }
    }

    /// PD's `low-space-ratio` in thousandths, or else its default.
    pub(crate) fn low_space_ratio(&self) -> u64 {
        self.config.low_space_ratio.unwrap_or(ScheduleConfig::default().low_space_ratio)
    }

    /// With placement rules switched off, the replication settings are the only rule.
    fn knows_rules(&self) -> bool {
        self.has_all_rules || self.config.has_placement_rules == Some(false)
    }

    fn store_facts<'a>(&self, store: &'a Store, latest: Option<u64>) -> StoreFacts<'a> {
        let is_heard = match store.status {
            Some(StoreStatus::Up) => Some(true),
            Some(StoreStatus::Disconnected | StoreStatus::Down) => Some(false),
            Some(StoreStatus::Offline) => self.is_heard(store),
            Some(StoreStatus::Tombstone) | None => None,
        };
        let space = |disk| {
            // PD makes an exception for a store with few Regions. That must not be assumed.
            let regions = || store.region_count.unwrap_or(u64::MAX);
            Space::of(disk, store.meta.engine, is_low_space(disk, self.low_space_ratio(), regions))
        };
        let heartbeat = store.last_heartbeat.filter(|at| *at > 0);
        StoreFacts {
            meta: &store.meta,
            is_compute: store.is_compute,
            record: store.status.map_or(Record::Unknown, Record::Status),
            is_heard,
            silent_ms: latest.zip(heartbeat).map(|(now, at)| now - at).filter(|ms| *ms > 0),
            started_ms: store.started_ms,
            is_destroyed: store.is_destroyed,
            process: None,
            space: store.space.map(space),
            slow_score: store.slow_score,
        }
    }

    fn region_facts(&self) -> Vec<RegionFacts<'_>> {
        let with_ranges = self.with_ranges().len();
        let has_marks = !self.problems.iter().any(|it| matches!(it, Problem::NoMarks { .. }));
        let regions = self.regions.iter().enumerate().map(|(at, region)| {
            let has_range = at < with_ranges;
            let leader = match self.leaders.get(&region.id).and_then(|peer| region.peer(*peer)) {
                Some(leader) => Leader::Reported(leader.store),
                None if has_range && has_marks => Leader::Unreported,
                None => Leader::Unknown,
            };
            let has_operator =
                self.operators.as_ref().is_some_and(|all| all.contains_key(&region.id));
            RegionFacts { region, has_range, leader, in_pd: None, has_operator, operator: None }
        });
        regions.collect()
    }

    fn peer_facts(&self) -> SortedMap<PeerId, PeerFacts> {
        let mut peers: BTreeMap<PeerId, PeerFacts> = BTreeMap::new();
        for peer in &self.down_peers {
            let seconds = self.down_seconds.get(peer).copied().unwrap_or(0);
            peers.entry(*peer).or_default().down_s = Some(seconds);
        }
        self.pending_peers
            .iter()
            .for_each(|peer| peers.entry(*peer).or_default().is_pending = true);
        self.witnesses.iter().for_each(|peer| peers.entry(*peer).or_default().is_witness = true);
        peers.into_iter().collect()
    }

    fn table_facts(&self) -> Vec<TableFacts> {
        let mut ids = TableIds::of(self).into_ids();
        ids.extend(self.tiflash_replicas.keys());
        ids.sort_unstable();
        ids.dedup();
        // TiDB shows the progress of a partitioned table under an ID that has no keys.
        let progress = self.tiflash_progress.iter();
        let by_name =
            BTreeMap::from_iter(progress.filter_map(|(id, it)| Some((self.whole_table(*id)?, it))));
        let table = |id: TableId| {
            let progress = self.tiflash_progress.get(&id);
            let progress = progress.or_else(|| by_name.get(self.whole_table(id)?).copied());
            TableFacts {
                id,
                start: self.table_prefix(id),
                rows: self.record_prefix(id),
                end: self.table_prefix(TableId(id.0.wrapping_add(1))),
                tiflash_replicas: self.tiflash_replicas.get(&id).copied(),
                is_tiflash_ready: progress
                    .map(|it| it.is_available && it.progress_bp >= PROGRESS_FULL),
            }
        };
        let mut tables: Vec<TableFacts> = ids.into_iter().map(table).collect();
        tables.retain(|table| table.start < table.end);
        tables.sort_by(|a, b| a.start.cmp(&b.start));
        tables
    }

    /// The rules that were given. If these are not all, the default rule and those that TiDB writes
    /// for TiFlash replicas are added.
    fn rule_set(&self, tables: &[TableFacts]) -> RuleSet {
        let mut rules = self.rules.clone();
        if self.has_all_rules {
            return RuleSet::new(rules);
        }
        if !rules.iter().any(Rule::is_default) {
            rules.push(Rule {
                location_labels: self.config.location_labels.clone().unwrap_or_default(),
                isolation_level: self.config.isolation_level.clone().unwrap_or_default(),
                ..Rule::default_of(self.config.max_replicas.unwrap_or_else(|| self.max_replicas()))
            });
        }
        let given: SortedSet<_> = self.rules.iter().map(|rule| rule.id.as_str()).collect();
        for table in tables {
            let Some(count @ 1..) = table.tiflash_replicas else { continue };
            let (start, end) = (table.rows.clone(), table.end.clone());
            let rule = Rule { start, end, ..Rule::tiflash(table.id, count, None) };
            rules.extend((!given.contains(rule.id.as_str())).then_some(rule));
        }
        RuleSet::new(rules)
    }

    fn scheduling(&self) -> Scheduling {
        let listed =
            self.schedulers.as_ref().map(|all| all.iter().any(|it| it.starts_with("evict-leader")));
        let configured = self.evicted.as_ref().map(|stores| !stores.is_empty());
        Scheduling {
            leader_limit: self.config.leader_schedule_limit,
            region_limit: self.config.region_schedule_limit,
            replica_limit: self.config.replica_schedule_limit,
            is_halted: self.config.is_halted,
            evicts: listed.max(configured),
            evicted: self.evicted.iter().flatten().copied().collect(),
        }
    }
}

fn is_gap_or_harmless(problem: &Problem) -> bool {
    matches!(problem, Problem::Gaps { .. }) || !problem.hides_harm()
}
