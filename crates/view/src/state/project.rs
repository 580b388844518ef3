//! Builds a [`ClusterView`] from a cluster. A [`Projector`] remembers the previous view and reuses
//! each `Rc` whose content is unchanged, which saves memory and makes comparisons cheap.

mod conditions;
mod first_writes;
mod pd;
mod resolvers;
mod rows;
#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;

use sim::ids::SECOND;
use sim::region::Region;
use sim::sorted::{SortedMap, SortedSet};
use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;

use diagnosis::findings::tiflash::stages::{ReplicaStages, StageState};
use diagnosis::simulated::awaited_replicas;
use sim::event::{RecoveryStage, ResolveVerdict};
use sim::health::{Code, Diagnosis};
use sim::{Cluster, Command, Event, EventKind, Millis, Refusal, RegionId, StoreId, TableId};
use tool_output::log;

use crate::state::affected::AffectedTable;
use crate::state::cluster_view::{
    ClusterTotals, ClusterView, RegionRow, ReplicaMatrix, TableView, TiupState,
};
use crate::state::findings::Findings;
use crate::state::held_ranges::HeldRange;
use crate::state::luck::LuckJudge;
use crate::state::write_counts::{
    WriteCounts, WriteOutages, has_hanging_writes, writes_by_region, written_tables,
};

/// The number of replica counts that a table's view keeps: enough for a change such as 2, 0, 1.
const KEPT_REPLICA_COUNTS: usize = 3;

/// Turns one cluster into views, moment by moment.
#[derive(Clone, Debug, Default)]
pub struct Projector {
    counts: EventCounts,
    row_cache: rows::RowCache,
    first_writes: first_writes::FirstWrites,
    luck: LuckJudge,
    previous: Option<ClusterView>,
}

impl Projector {
    /// The current view of the cluster. Each call must pass the same cluster, at the same or a
    /// later time, because the projector only reads the events that are new.
    pub fn project(&mut self, cluster: &Cluster) -> ClusterView {
        self.counts.update(cluster);
        let previous = self.previous.take();
        let tables = table_views(cluster, &self.counts, previous.as_ref().map(|view| &view.tables));
        let previous_matrix = previous.as_ref().map(|view| &view.matrix);
        let matrix = rows::build_matrix(
            cluster,
            &tables,
            &self.counts,
            &mut self.row_cache,
            previous_matrix,
        );
        let Diagnosed { matrix, findings, replica_stages } =
            diagnose(cluster, matrix, &tables, previous.as_ref());
        let deviating_ranges = self.deviating_ranges(cluster, &matrix, previous.as_ref());
        let violations: Vec<String> =
            cluster.violations().iter().map(ToString::to_string).collect();
        let totals = totals(cluster, &matrix.rows);
        let writes_by_region = writes_by_region(cluster.client_stats());

        let view = ClusterView {
            at: cluster.now(),
            fingerprint: cluster.fingerprint(),
            event_count: cluster.events().len(),
            log_lines: self.counts.log_lines,
            behaviors: cluster.behaviors(),
            decisions: reuse_slice_if_equal(
                previous.as_ref().map(|view| &view.decisions),
                cluster.decisions(),
            ),
            affected_tables: reuse_slice_if_equal(
                previous.as_ref().map(|view| &view.affected_tables),
                &AffectedTable::all(cluster),
            ),
            lost_entries: self.counts.lost_entries.clone(),
            emptied_ranges: self.counts.emptied_ranges.clone(),
            canceled_snapshots: self.counts.canceled_snapshots.clone(),
            refused_starts: self.counts.refused_starts.clone(),
            discarded_writes: reuse_if_equal(
                previous.as_ref().map(|view| &view.discarded_writes),
                cluster.client_stats().discarded_writes().clone(),
            ),
            findings,
            replica_stages,
            luck: self.luck.judge(cluster, &matrix, &tables),
            totals,
            writes: WriteCounts::from_stats(cluster.client_stats()),
            write_outages: reuse_if_equal(
                previous.as_ref().map(|view| &view.write_outages),
                WriteOutages::new(cluster, &writes_by_region),
            ),
            writes_by_region,
            has_hanging_writes: has_hanging_writes(cluster, &matrix),
            awaiting_first_write: reuse_if_equal(
                previous.as_ref().map(|view| &view.awaiting_first_write),
                self.first_writes.update(cluster, &matrix),
            ),
            tiup: tiup_state(cluster),
            cluster_name: cluster.name().map(Rc::from),
            pd_names: cluster.places().pd_names().clone(),
            pd: pd::pd_view(cluster, &self.counts, previous.as_ref().map(|view| &view.pd)),
            resolvers: resolvers::resolver_views(
                cluster,
                previous.as_ref().map(|view| &view.resolvers),
            ),
            violations: reuse_slice_if_equal(
                previous.as_ref().map(|view| &view.violations),
                &violations,
            ),
            tables,
            matrix,
            deviating_ranges,
        };
        self.previous = Some(view.clone());
        view
    }

    /// The search visits every peer, so it runs only if something has happened since `previous`,
    /// or while some range deviates: its holder can catch up without an event.
    fn deviating_ranges(
        &self,
        cluster: &Cluster,
        matrix: &Rc<ReplicaMatrix>,
        previous: Option<&ClusterView>,
    ) -> Rc<[HeldRange]> {
        if let Some(previous) = previous
            && previous.event_count == cluster.events().len()
            && previous.deviating_ranges.is_empty()
            && Rc::ptr_eq(&previous.matrix, matrix)
        {
            return previous.deviating_ranges.clone();
        }
        let ranges = HeldRange::all_deviating(cluster, |id| self.row_cache.configuration(id));
        reuse_slice_if_equal(previous.map(|view| &view.deviating_ranges), &ranges)
    }
}

fn tiup_state(cluster: &Cluster) -> TiupState {
    if cluster.tiup().is_busy() {
        TiupState::Running
    } else if cluster.tiup().has_failed() {
        TiupState::Failed
    } else {
        TiupState::Finished
    }
}

/// The parts of a view that come from the health rules.
struct Diagnosed {
    /// The matrix with its outages updated.
    matrix: Rc<ReplicaMatrix>,
    findings: Rc<Findings>,
    replica_stages: Rc<[ReplicaStages]>,
}

/// Runs the health rules. They visit every peer, so they run only if something has happened since
/// the previous view.
fn diagnose(
    cluster: &Cluster,
    mut matrix: Rc<ReplicaMatrix>,
    tables: &Rc<[TableView]>,
    previous: Option<&ClusterView>,
) -> Diagnosed {
    // Unchanged parts keep their `Rc`, so equal pointers mean that nothing has changed.
    if let Some(previous) = previous
        && (!can_expire(previous) || previous.at.0 / SECOND == cluster.now().0 / SECOND)
        && previous.event_count == cluster.events().len()
        && Rc::ptr_eq(&previous.matrix, &matrix)
        && Rc::ptr_eq(&previous.tables, tables)
    {
        let ClusterView { findings, replica_stages, .. } = previous;
        return Diagnosed {
            matrix,
            findings: findings.clone(),
            replica_stages: replica_stages.clone(),
        };
    }

    let facts = cluster.facts();
    let diagnosis = Diagnosis::from_facts(&facts);
    let mut outages = cluster.outages_in(&diagnosis);
    // A Region of which no replica runs has no majority. The rules miss it if PD has forgotten it.
    for row in matrix.rows.iter() {
        if row.leader.is_none() && row.replicas().all(|replica| !replica.participation.is_running())
        {
            outages.insert(row.region, Code::NoMajority);
        }
    }
    // Replace the outages only if they differ, because `make_mut` copies a matrix that is shared.
    if *matrix.outages != outages {
        Rc::make_mut(&mut matrix).outages = Rc::new(outages);
    }

    let replica_stages = awaited_replicas(cluster, &facts, &diagnosis);
    let mut findings = Findings::from_diagnosis(diagnosis, facts.routine.work);
    if matrix.has_long_delay() {
        findings.add_long_delay();
    }
    Diagnosed {
        matrix,
        findings: reuse_if_equal(previous.map(|view| &view.findings), findings),
        replica_stages: reuse_slice_if_equal(
            previous.map(|view| &view.replica_stages),
            &replica_stages,
        ),
    }
}

/// Whether time alone can change a view's diagnosis. Routine work excuses a lagging replica only
/// for a while, and a stage without progress becomes stuck.
fn can_expire(view: &ClusterView) -> bool {
    let mut statuses = view.replica_stages.iter().flat_map(|stages| &stages.statuses);
    view.findings.routine_work.is_some()
        || statuses.any(|status| status.state == StageState::UnderWay)
}

/// Running totals over the cluster's events, so that each event is read only once.
#[derive(Clone, Debug, Default)]
struct EventCounts {
    events_read: usize,
    log_lines: u64,
    /// By the store that asked, and the store whose address it asked for.
    failed_lookups: SortedMap<(StoreId, StoreId), LookupCounts>,
    /// When each store last started.
    started_at: SortedMap<StoreId, Millis>,
    /// When faults of the network were last ended.
    healed_at: Option<Millis>,
    /// When PD last reported that it cannot repair each Region.
    blocked_at: SortedMap<RegionId, Millis>,
    /// The Regions for which PD has ever rejected the reports of another one.
    rejected_for: SortedSet<RegionId>,
    /// The entries that each Region lost in its latest recovery. The views share this map.
    lost_entries: Rc<SortedMap<RegionId, RangeInclusive<u64>>>,
    /// See `ClusterView::emptied_ranges`. The views share this list.
    emptied_ranges: Rc<Vec<Arc<Region>>>,
    /// See `ClusterView::canceled_snapshots`. The views share this map.
    canceled_snapshots: Rc<SortedMap<(RegionId, StoreId), u64>>,
    /// See `ClusterView::refused_starts`. The views share this set.
    refused_starts: Rc<SortedSet<StoreId>>,
    /// See `TableView::replica_counts`. A table without an entry has always had the count 0.
    replica_counts: SortedMap<TableId, Vec<u64>>,
    /// The stages of the latest unsafe recovery, and when the last of them began.
    stages: Vec<RecoveryStage>,
    stage_since: Millis,
}

/// One store's failed lookups of another, and their log lines.
#[derive(Clone, Copy, Debug, Default)]
struct LookupCounts {
    count: u64,
    logged: u64,
    errors: u64,
    warnings: u64,
}

impl EventCounts {
    /// Counts the events since the previous call.
    fn update(&mut self, cluster: &Cluster) {
        if self.events_read == 0 {
            let tables = cluster.setup().tables.iter().filter(|table| table.tiflash_replicas > 0);
            for table in tables {
                self.replica_counts.insert(table.id, vec![table.tiflash_replicas]);
            }
        }
        let behaviors = cluster.behaviors();
        for event in &cluster.events()[self.events_read..] {
            self.count_event(event, log::line_count(event, &behaviors));
        }
        self.events_read = cluster.events().len();
    }

    /// When a store last started, or links were last restored.
    fn repaired_at(&self, store: StoreId) -> Option<Millis> {
        self.started_at.get(&store).copied().max(self.healed_at)
    }

    /// Adds one event, which wrote `lines` log lines, to the totals.
    fn count_event(&mut self, event: &Event, lines: u64) {
        self.log_lines += lines;
        if let EventKind::ResolveFailed { store, target, verdict, .. } = &event.kind {
            let counts = self.failed_lookups.entry((*store, *target)).or_default();
            counts.count += 1;
            counts.logged += lines;
            // The verdict is the release's reaction to the failure, which decides the log level.
            match verdict {
                ResolveVerdict::RetryLoud | ResolveVerdict::Blacklisted => counts.errors += 1,
                ResolveVerdict::RetryWarned => counts.warnings += 1,
                ResolveVerdict::RetryQuiet => {}
            }
        } else if let EventKind::StoreStarted(store) = event.kind {
            self.started_at.insert(store, event.at);
            Rc::make_mut(&mut self.refused_starts).remove(&store);
        } else if let EventKind::StoreErased(store) = event.kind {
            Rc::make_mut(&mut self.refused_starts).remove(&store);
        } else if let EventKind::StoreStartFailed { store, error } = &event.kind
            && matches!(**error, Refusal::StoreBuried(_))
        {
            Rc::make_mut(&mut self.refused_starts).insert(*store);
        } else if let EventKind::Commanded(Command::Heal(_)) = event.kind {
            self.healed_at = Some(event.at);
        } else if let EventKind::RepairBlocked { region, .. } = event.kind {
            self.blocked_at.insert(region, event.at);
        } else if let EventKind::HeartbeatRefused { by, .. } = event.kind {
            self.rejected_for.insert(by);
        } else if let EventKind::EntriesLost { region, from, to } = event.kind {
            Rc::make_mut(&mut self.lost_entries).insert(region, from..=to);
        } else if let EventKind::EmptyRegionCreated(region) = &event.kind {
            Rc::make_mut(&mut self.emptied_ranges).push(region.clone());
        } else if let EventKind::SnapshotCanceled { region, to, .. } = event.kind {
            *Rc::make_mut(&mut self.canceled_snapshots).entry((region, to)).or_default() += 1;
        } else if let EventKind::SnapshotApplied { region, store, .. }
        | EventKind::PeerDestroyed { region, store, .. } = event.kind
        {
            if self.canceled_snapshots.contains_key(&(region, store)) {
                Rc::make_mut(&mut self.canceled_snapshots).remove(&(region, store));
            }
        } else if let EventKind::ReplicaRuleSet { table, count } = event.kind {
            let counts = self.replica_counts.entry(table).or_insert_with(|| vec![0]);
            if counts.last() != Some(&count) {
                counts.push(count);
            }
            if counts.len() > KEPT_REPLICA_COUNTS {
                counts.remove(0);
            }
        } else if let EventKind::RecoveryStage { stage, .. } = &event.kind {
            // Every recovery begins with `CollectReport`, so forget the stages of an earlier one.
            if *stage == RecoveryStage::CollectReport {
                self.stages.clear();
            }
            self.stages.push(*stage);
            self.stage_since = event.at;
        }
    }
}

/// Counts the problems that users would notice, over all Regions (`rows`).
fn totals(cluster: &Cluster, rows: &[Rc<RegionRow>]) -> ClusterTotals {
    ClusterTotals {
        failed_resolves: cluster.failed_resolves(),
        dead_peers: rows.iter().map(|row| row.dead_peers).sum(),
        leaderless_regions: rows.iter().filter(|row| row.is_leaderless).count(),
        failed_writes: cluster.client_stats().failed_write_attempts(),
        lost_writes: cluster.client_stats().lost(),
    }
}

/// The views of all tables. They share their names with the previous view.
fn table_views(
    cluster: &Cluster,
    counts: &EventCounts,
    previous: Option<&Rc<[TableView]>>,
) -> Rc<[TableView]> {
    let written = written_tables(cluster);
    let mut names: SortedMap<TableId, Rc<str>> = SortedMap::new();
    // Fill the map with `extend`. `collect` would add a sorting routine to the wasm download.
    let previous_tables = previous.into_iter().flat_map(|tables| tables.iter());
    names.extend(previous_tables.map(|table| (table.id, table.name.clone())));

    let replica_counts = |id| counts.replica_counts.get(&id).map_or(&[0][..], Vec::as_slice);
    let rows: Vec<TableView> = cluster
        .tidb()
        .tables()
        .map(|table| TableView {
            is_written: written.contains(&table.id),
            id: table.id,
            name: names.get(&table.id).cloned().unwrap_or_else(|| table.name.as_str().into()),
            replica_count: table.replica_count,
            replica_counts: replica_counts(table.id).to_vec(),
            held_replica_count: table.held_replica_count,
            has_had_tiflash: table.replica_count > 0 || replica_counts(table.id) != [0],
            available: table.available,
            progress_bp: table.progress_bp,
            regions_without_replica: table.missing_regions.len(),
        })
        .collect();
    reuse_slice_if_equal(previous, &rows)
}

/// Returns the previous `Rc` if its content equals `new`, so that the views share it.
fn reuse_slice_if_equal<T: Clone + PartialEq>(previous: Option<&Rc<[T]>>, new: &[T]) -> Rc<[T]> {
    match previous {
        Some(previous) if **previous == *new => previous.clone(),
        Some(_) | None => new.into(),
    }
}

/// Like [`reuse_slice_if_equal`], for a single value.
fn reuse_if_equal<T: PartialEq>(previous: Option<&Rc<T>>, new: T) -> Rc<T> {
    match previous {
        Some(previous) if **previous == new => previous.clone(),
        Some(_) | None => Rc::new(new),
    }
}
