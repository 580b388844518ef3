//! Decides the state of each stage from a cluster's facts. Start at [`StageJudge::judge`].
//! `causes.rs` finds out why a stage does not go on.

use cluster_snapshot::TiflashProgress;
use sim::TableId;
use sim::health::{Diagnosis, Facts, LeaderState, ProcessState, RegionFacts, TableFacts};
use sim::region::{Peer, PeerRole};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreStatus};
use sim::tidb::PROGRESS_FULL;

use super::{ReplicaStage, ReplicaStages, StageCause, StageCount, StageState, StageStatus};

/// A table that awaits TiFlash replicas, with what the facts do not say about it.
pub(crate) struct AwaitingTable {
    /// Its ID, and those of its partitions.
    pub(crate) ids: Vec<TableId>,
    /// The IDs under which its rows are stored. Empty if those are not known.
    pub(crate) row_ids: Vec<TableId>,
    /// The number of replicas that it asks for.
    pub(crate) count: Option<u64>,
    pub(crate) is_change_held: bool,
    /// Its row of `information_schema.tiflash_replica`.
    pub(crate) progress: Option<TiflashProgress>,
    /// Whether nothing has advanced for [`super::STALL_MS`].
    pub(crate) is_stalled: bool,
}

/// Judges the tables of one cluster at one moment.
#[derive(Clone, Copy)]
pub(crate) struct StageJudge<'a> {
    pub(crate) facts: &'a Facts<'a>,
    pub(crate) diagnosis: &'a Diagnosis,
    /// Whether `enable-placement-rules` is known to be off.
    pub(crate) are_rules_off: bool,
}

/// The Regions with rows of a table, by how far they have come.
#[derive(Default)]
pub(super) struct TableRegions<'a> {
    total: u64,
    /// The number of those with enough learners that follow their leader.
    complete: u64,
    /// Those that list too few learners.
    pub(super) without_learners: Vec<&'a RegionFacts<'a>>,
    /// The listed learners that do not follow their leader, in the Regions that are not complete.
    pub(super) learners_without_data: Vec<(&'a RegionFacts<'a>, Peer)>,
}

impl<'a> StageJudge<'a> {
    /// The stages of each of the `tables`, in their order.
    pub(crate) fn judge(self, tables: &[AwaitingTable]) -> Vec<ReplicaStages> {
        let regions = self.sort_regions(tables);
        let judge = |(table, regions)| self.judge_table(table, regions);
        tables.iter().zip(&regions).map(judge).collect()
    }

    /// The tables of which some Region has too few learners that follow its leader. TiDB may still
    /// call them ready: it keeps its last count while a TiFlash store does not answer.
    pub(crate) fn incomplete_tables(self) -> SortedSet<TableId> {
        let mut tables = SortedSet::new();
        for region in &self.facts.regions {
            for table in self.facts.tiflash_tables_of(region) {
                if Some(self.following_count(region)) < table.tiflash_replicas {
                    tables.insert(table.id);
                }
            }
        }
        tables
    }

    /// Hands each Region to its tables. One pass serves them all, because a real cluster can have
    /// thousands of tables and a million Regions.
    fn sort_regions(self, tables: &[AwaitingTable]) -> Vec<TableRegions<'a>> {
        let mut index_by_id = SortedMap::new();
        for (index, table) in tables.iter().enumerate() {
            index_by_id.extend(table.row_ids.iter().map(|id| (*id, index)));
        }

        let mut sorted: Vec<TableRegions> = tables.iter().map(|_| Default::default()).collect();
        for region in &self.facts.regions {
            let owners = self.facts.tiflash_tables_of(region);
            let mut indexes: Vec<usize> =
                owners.filter_map(|owner| index_by_id.get(&owner.id).copied()).collect();
            // A Region with several partitions of one table counts once.
            indexes.dedup();
            for index in indexes {
                self.add_region(&mut sorted[index], region, tables[index].count.unwrap_or(1));
            }
        }
        sorted
    }

    fn add_region(self, regions: &mut TableRegions<'a>, region: &'a RegionFacts<'a>, wanted: u64) {
        regions.total += 1;
        if self.following_count(region) >= wanted {
            regions.complete += 1;
            return;
        }
        if (self.listed_learners(region).count() as u64) < wanted {
            regions.without_learners.push(region);
        }
        let behind = self.listed_learners(region).filter(|peer| !self.follows(region, *peer));
        regions.learners_without_data.extend(behind.map(|peer| (region, peer)));
    }

    fn judge_table(self, table: &AwaitingTable, regions: &TableRegions<'a>) -> ReplicaStages {
        let request = request_status(table);
        let rule = self.rule_status(table);
        let learners = self.learners_status(table, regions, &rule);
        let data = self.data_status(table, regions, &learners);
        let available = self.available_status(table, &data);

        let mut statuses = [request, rule, learners, data, available];
        // PD and TiDB still work with the old count, so their stages say nothing about the new one.
        if table.is_change_held {
            for status in &mut statuses[1..] {
                *status = StageStatus::new(status.stage, StageState::Waiting);
            }
        }
        ReplicaStages { tables: table.ids.clone(), statuses }
    }

    fn rule_status(self, table: &AwaitingTable) -> StageStatus {
        let stage = ReplicaStage::Rule;
        if let Some(cause) = self.rule_cause(table) {
            StageStatus::with_cause(stage, cause)
        } else if self.facts.knows_rules && !table.row_ids.is_empty() {
            StageStatus::new(stage, StageState::Done)
        } else {
            StageStatus::new(stage, StageState::Unknown)
        }
    }

    fn learners_status(
        self,
        table: &AwaitingTable,
        regions: &TableRegions<'a>,
        rule: &StageStatus,
    ) -> StageStatus {
        let stage = ReplicaStage::Learners;
        let facts = self.facts;
        let Some(wanted) = table.count else { return StageStatus::new(stage, StageState::Unknown) };
        if !facts.knows_stores || !facts.knows_regions || regions.total == 0 {
            return match self.shortage_by_stores(table) {
                Some(cause) => StageStatus::with_cause(stage, cause),
                None => StageStatus::new(stage, StageState::Unknown),
            };
        }

        let lacking = &regions.without_learners;
        let status = if lacking.is_empty() {
            StageStatus::new(stage, StageState::Done)
        } else if rule.state == StageState::Stuck {
            StageStatus::new(stage, StageState::Waiting)
        } else {
            // PD gives a store only so many learners without data at a time. While there are such
            // learners, a standstill is therefore that of the next stage.
            let is_stalled = table.is_stalled && regions.learners_without_data.is_empty();
            StageStatus::unfinished(stage, self.learners_cause(lacking, wanted), is_stalled)
        };
        status.counting(regions.count(regions.total - lacking.len() as u64))
    }

    fn data_status(
        self,
        table: &AwaitingTable,
        regions: &TableRegions<'a>,
        learners: &StageStatus,
    ) -> StageStatus {
        let stage = ReplicaStage::Data;
        // Without a count, the files have not shown which learners there are.
        if learners.count.is_none() {
            return StageStatus::new(stage, StageState::Unknown);
        }

        let behind = &regions.learners_without_data;
        let status = if regions.complete == regions.total {
            StageStatus::new(stage, StageState::Done)
        } else if behind.is_empty() {
            StageStatus::new(stage, StageState::Waiting)
        } else {
            StageStatus::unfinished(stage, self.data_cause(behind), table.is_stalled)
        };
        status.counting(regions.count(regions.complete))
    }

    fn available_status(self, table: &AwaitingTable, data: &StageStatus) -> StageStatus {
        let stage = ReplicaStage::Available;
        let Some(TiflashProgress { is_available, progress_bp }) = table.progress else {
            return StageStatus::new(stage, StageState::Unknown);
        };

        let has_counted_all = progress_bp >= PROGRESS_FULL;
        let status = match data.state {
            _ if is_available && has_counted_all => StageStatus::new(stage, StageState::Done),
            StageState::Done if has_counted_all && table.is_stalled => {
                StageStatus::with_cause(stage, StageCause::DdlJobWaits)
            }
            // TiDB has had its answers from the stores, so a silent one is not what it waits for.
            StageState::Done if has_counted_all => StageStatus::new(stage, StageState::UnderWay),
            StageState::Done => StageStatus::unfinished(stage, self.poll_cause(), table.is_stalled),
            StageState::Unknown => StageStatus::new(stage, StageState::Unknown),
            StageState::UnderWay | StageState::Stuck | StageState::Waiting => {
                StageStatus::new(stage, StageState::Waiting)
            }
        };
        status.counting(StageCount::Progress(progress_bp))
    }

    /// The facts of the tables and partitions that hold the rows of `table`.
    pub(super) fn row_owners(self, table: &AwaitingTable) -> impl Iterator<Item = &'a TableFacts> {
        self.facts.tables.iter().filter(|owner| table.row_ids.contains(&owner.id))
    }

    /// The TiFlash learners of a Region that PD does not have to replace. It still counts one on a
    /// Disconnected store. PD: `rule_checker.go:fixRulePeer`.
    pub(super) fn listed_learners(self, region: &'a RegionFacts<'a>) -> impl Iterator<Item = Peer> {
        region.region.peers.iter().copied().filter(move |peer| {
            let Some(store) = self.facts.stores.get(&peer.store) else { return false };
            let is_replaced = store.is_removed()
                || matches!(store.status(), Some(StoreStatus::Down | StoreStatus::Offline));
            peer.role == PeerRole::Learner
                && store.meta.engine == Engine::TiFlash
                && !store.is_compute
                && !is_replaced
        })
    }

    fn following_count(self, region: &'a RegionFacts<'a>) -> u64 {
        self.listed_learners(region).filter(|peer| self.follows(region, *peer)).count() as u64
    }

    /// Whether a listed learner has its Region's data, and gets the new writes.
    fn follows(self, region: &RegionFacts<'_>, learner: Peer) -> bool {
        let process = self.facts.stores[&learner.store].process;
        self.facts.serves_tiflash(learner)
            && !matches!(process, Some(ProcessState::Paused | ProcessState::NotApplying))
            && !self.is_cut_off(region, learner)
            && !self.is_data_dropped(region, learner)
    }

    /// Whether a link drops all log entries for a learner, or the snapshot that it waits for.
    pub(super) fn is_data_dropped(self, region: &RegionFacts<'_>, learner: Peer) -> bool {
        let LeaderState::Elected(leader) = region.leader else { return false };
        let losses = &self.facts.message_losses;
        let id = region.region.id;
        losses.drops_entries(id, leader, learner.store)
            || (!self.facts.serves_tiflash(learner)
                && losses.drops_snapshots(id, leader, learner.store))
    }

    /// Whether the link between a learner and its leader is known to be cut.
    pub(super) fn is_cut_off(self, region: &RegionFacts<'_>, learner: Peer) -> bool {
        let LeaderState::Elected(leader) = region.leader else { return false };
        self.facts.is_cut(region.region.id, leader, learner.store)
    }
}

fn request_status(table: &AwaitingTable) -> StageStatus {
    let stage = ReplicaStage::Request;
    // Without TiDB's row, the count is only that of PD's rule.
    let (Some(count), Some(_)) = (table.count, table.progress) else {
        return StageStatus::new(stage, StageState::Unknown);
    };
    let status = if table.is_change_held {
        StageStatus::with_cause(stage, StageCause::ChangeHeld)
    } else {
        StageStatus::new(stage, StageState::Done)
    };
    status.counting(StageCount::Replicas(count))
}

impl TableRegions<'_> {
    fn count(&self, done: u64) -> StageCount {
        StageCount::Regions { done, total: self.total }
    }
}

impl StageStatus {
    fn new(stage: ReplicaStage, state: StageState) -> StageStatus {
        StageStatus { stage, state, count: None, cause: None }
    }

    fn with_cause(stage: ReplicaStage, cause: StageCause) -> StageStatus {
        StageStatus { cause: Some(cause), ..StageStatus::new(stage, StageState::Stuck) }
    }

    /// A stage with work left. It is stuck if it has a cause that lasts, or if it has stalled.
    fn unfinished(stage: ReplicaStage, cause: Option<StageCause>, is_stalled: bool) -> StageStatus {
        let is_passing =
            matches!(cause, None | Some(StageCause::RecoveryRuns | StageCause::EarlierMove));
        if is_passing && !is_stalled {
            return StageStatus { cause, ..StageStatus::new(stage, StageState::UnderWay) };
        }
        StageStatus::with_cause(stage, cause.unwrap_or(StageCause::NoProgress))
    }

    fn counting(self, count: StageCount) -> StageStatus {
        StageStatus { count: Some(count), ..self }
    }
}
