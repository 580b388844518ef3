//! The stages of the tables that a cluster's files report as `tiflash-replica-missing`.

use std::collections::BTreeMap;

use cluster_snapshot::Snapshot;
use sim::TableId;
use sim::health::{Code, Diagnosis, Facts};
use sim::store::Engine;

use super::judge::{AwaitingTable, StageJudge};
use super::{ReplicaStages, STALL_MS, StageCount};

/// A cluster's files at one moment, and what the health rules make of them.
#[derive(Clone, Copy)]
pub(crate) struct JudgedFiles<'a> {
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) facts: &'a Facts<'a>,
    pub(crate) diagnosis: &'a Diagnosis,
}

impl JudgedFiles<'_> {
    /// The stages of each table. One sample cannot show that a stage has stalled.
    pub(crate) fn replica_stages(self) -> Vec<ReplicaStages> {
        self.judge(&self.awaiting_tables())
    }

    /// The same, with an `earlier` sample that was saved `elapsed_ms` before.
    pub(crate) fn replica_stages_since(
        self,
        earlier: JudgedFiles<'_>,
        elapsed_ms: u64,
    ) -> Vec<ReplicaStages> {
        let mut tables = self.awaiting_tables();
        if elapsed_ms >= STALL_MS {
            let earlier = earlier.replica_stages();
            let earlier: BTreeMap<&[TableId], &ReplicaStages> =
                earlier.iter().map(|stages| (&stages.tables[..], stages)).collect();
            for (now, table) in self.replica_stages().iter().zip(&mut tables) {
                let before = earlier.get(&now.tables[..]);
                table.is_stalled = before.is_some_and(|before| !has_advanced(before, now));
            }
        }
        self.judge(&tables)
    }

    fn judge(self, tables: &[AwaitingTable]) -> Vec<ReplicaStages> {
        let JudgedFiles { snapshot, facts, diagnosis } = self;
        let are_rules_off = snapshot.config.has_placement_rules == Some(false);
        StageJudge { facts, diagnosis, are_rules_off }.judge(tables)
    }

    /// The tables of the finding, each with its partitions.
    fn awaiting_tables(self) -> Vec<AwaitingTable> {
        let snapshot = self.snapshot;
        let Some(finding) = self.diagnosis.finding(Code::TiflashMissing) else { return Vec::new() };

        let mut groups: Vec<Vec<TableId>> = Vec::new();
        let mut group_by_name = BTreeMap::new();
        for &id in &finding.tables {
            let index = match snapshot.base_table_name(id) {
                Some(name) => *group_by_name.entry(name).or_insert(groups.len()),
                None => groups.len(),
            };
            if index == groups.len() {
                groups.push(Vec::new());
            }
            groups[index].push(id);
        }

        let mut from_rules = snapshot.tiflash_tables_from_rules.iter();
        let has_unnamed_rules = from_rules.any(|id| !snapshot.table_names.contains_key(id));
        groups.into_iter().map(|ids| self.awaiting_table(ids, has_unnamed_rules)).collect()
    }

    /// `has_unnamed_rules` says whether PD has TiFlash rules for IDs that no file gives a name.
    fn awaiting_table(self, ids: Vec<TableId>, has_unnamed_rules: bool) -> AwaitingTable {
        let JudgedFiles { snapshot, facts, .. } = self;

        // A partitioned table has no rows under its own ID.
        let mut row_ids = ids.clone();
        if ids.iter().any(|id| snapshot.partitions.contains_key(id)) {
            row_ids.retain(|id| snapshot.partitions.contains_key(id));
        }
        // The unnamed rules may be those of the partitions of a table that seems to have no rule.
        let has_rule = |id: &TableId| {
            let rules = facts.rules.at(&snapshot.record_prefix(*id));
            rules.iter().any(|rule| rule.engine() == Engine::TiFlash)
        };
        if has_unnamed_rules && !row_ids.iter().any(has_rule) {
            row_ids.clear();
        }

        AwaitingTable {
            count: ids.iter().filter_map(|id| snapshot.tiflash_replicas.get(id)).copied().max(),
            progress: ids.iter().find_map(|id| snapshot.tiflash_progress.get(id)).copied(),
            is_change_held: false,
            is_stalled: false,
            ids,
            row_ids,
        }
    }
}

/// Whether any stage has a higher count than `before`, or the table asks for another number of
/// replicas. A count that only one of the samples has may have risen.
fn has_advanced(before: &ReplicaStages, now: &ReplicaStages) -> bool {
    before.statuses.iter().zip(&now.statuses).any(|(before, now)| match (before.count, now.count) {
        (
            Some(StageCount::Regions { done: before, .. }),
            Some(StageCount::Regions { done, .. }),
        ) => done > before,
        (Some(StageCount::Progress(before)), Some(StageCount::Progress(now))) => now > before,
        (before, now) => before != now,
    })
}
