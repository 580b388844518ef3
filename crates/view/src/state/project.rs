//! From a cluster to a [`ClusterView`]. A [`Projector`] remembers the last view of its world and
//! takes over each part that has not changed, so that equal parts are one part.

mod opening;
mod pd;
mod resolvers;
mod rows;
#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;

use sim::sorted::SortedMap;
use std::rc::Rc;

use sim::event::{RecoveryStage, ResolveVerdict};
use sim::health::Diagnosis;
use sim::{Cluster, Event, EventKind, Millis, RegionId, StoreId, TableId};
use tool_output::log;

use crate::state::affected::AffectedTable;
use crate::state::cluster_view::{ClusterView, Headline, Matrix, RegionRow, TableRow};
use crate::state::findings::{self, Findings};
use crate::state::marks::State;
use crate::state::requests::RequestCounts;

/// Turns one cluster into views, moment by moment.
#[derive(Clone, Debug, Default)]
pub struct Projector {
    tally: EventCounts,
    rows: rows::Cache,
    last: Option<ClusterView>,
}

impl Projector {
    /// What the cluster looks like now. The cluster must be the one of the earlier calls, and may
    /// only have gone on.
    pub fn project(&mut self, cluster: &Cluster) -> ClusterView {
        self.tally.count(cluster);
        let last = self.last.take();
        let tables = tables(cluster, last.as_ref().map(|view| &view.tables));
        let old = last.as_ref().map(|view| &view.matrix);
        let matrix = rows::matrix(cluster, &tables, &self.tally, &mut self.rows, old);
        let (matrix, findings) = judged(cluster, matrix, &tables, last.as_ref());
        let broken: Vec<String> =
            cluster.broken_invariants().iter().map(ToString::to_string).collect();
        let headline = headline(cluster, &tables, &matrix.rows);
        let view = ClusterView {
            at: cluster.now(),
            fingerprint: cluster.fingerprint(),
            events: cluster.events().len(),
            log_lines: self.tally.log_lines,
            affected: kept(last.as_ref().map(|view| &view.affected), &AffectedTable::all(cluster)),
            findings,
            headline,
            requests: RequestCounts::of(cluster.client_stats()),
            pd: pd::panel(cluster, &self.tally, last.as_ref().map(|view| &view.pd)),
            resolvers: resolvers::panels(cluster, last.as_ref().map(|view| &view.resolvers)),
            broken: kept(last.as_ref().map(|view| &view.broken), &broken),
            tables,
            matrix,
        };
        self.last = Some(view.clone());
        view
    }
}

/// The findings, and the matrix with their outages. The rules visit every peer, so they run only if
/// something has happened since the last view.
fn judged(
    cluster: &Cluster,
    mut matrix: Rc<Matrix>,
    tables: &Rc<[TableRow]>,
    last: Option<&ClusterView>,
) -> (Rc<Matrix>, Rc<Findings>) {
    if let Some(last) = last
        && last.events == cluster.events().len()
        && Rc::ptr_eq(&last.matrix, &matrix)
        && Rc::ptr_eq(&last.tables, tables)
    {
        return (matrix, last.findings.clone());
    }
    let diagnosis = Diagnosis::of(&opening::facts(cluster));
    let outages = findings::outages(&diagnosis);
    if *matrix.outages != outages {
        Rc::make_mut(&mut matrix).outages = Rc::new(outages);
    }
    (matrix, kept_one(last.map(|view| &view.findings), Findings::of(diagnosis)))
}

/// What is counted over all events, so that it is counted once.
#[derive(Clone, Debug, Default)]
struct EventCounts {
    read: usize,
    log_lines: u64,
    /// By asker and target.
    failures: SortedMap<(StoreId, StoreId), LookupCounts>,
    /// When each store last started.
    started_at: SortedMap<StoreId, Millis>,
    /// When PD last reported that it cannot repair each Region.
    blocked_at: SortedMap<RegionId, Millis>,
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
    fn count(&mut self, cluster: &Cluster) {
        let knobs = cluster.knobs();
        for event in &cluster.events()[self.read..] {
            self.note(event, log::count(event, &knobs));
        }
        self.read = cluster.events().len();
    }

    fn note(&mut self, event: &Event, lines: u64) {
        self.log_lines += lines;
        if let EventKind::ResolveFailed { store, target, verdict, .. } = &event.kind {
            let counts = self.failures.entry((*store, *target)).or_default();
            counts.count += 1;
            counts.logged += lines;
            match verdict {
                ResolveVerdict::RetryLoud | ResolveVerdict::Blacklisted => counts.errors += 1,
                ResolveVerdict::RetryWarned => counts.warnings += 1,
                ResolveVerdict::RetryQuiet => {}
            }
        } else if let EventKind::StoreStarted(store) = event.kind {
            self.started_at.insert(store, event.at);
        } else if let EventKind::RepairBlocked { region, .. } = event.kind {
            self.blocked_at.insert(region, event.at);
        } else if let EventKind::RecoveryStage { stage, .. } = &event.kind {
            if *stage == RecoveryStage::CollectReport {
                self.stages.clear();
            }
            self.stages.push(*stage);
            self.stage_since = event.at;
        }
    }
}

fn headline(cluster: &Cluster, tables: &[TableRow], rows: &[Rc<RegionRow>]) -> Headline {
    let wanted = tables.iter().filter(|table| table.is_wanted());
    Headline {
        tables_unavailable: wanted.clone().filter(|table| !table.is_ready()).count(),
        tables: wanted.count(),
        failed_resolves: cluster.failed_resolves(),
        orphaned_resolve_loops: cluster.orphaned_resolve_loops().len(),
        dead_peers: rows.iter().map(|row| row.dead).sum(),
        leaderless: rows.iter().filter(|row| row.states.has(State::Leaderless)).count(),
        refused: cluster.client_stats().refused(),
        lost: cluster.client_stats().lost(),
    }
}

fn tables(cluster: &Cluster, last: Option<&Rc<[TableRow]>>) -> Rc<[TableRow]> {
    let mut names: SortedMap<TableId, Rc<str>> = SortedMap::new();
    // `extend` inserts one by one; `collect` would sort first, and bring a sort into the page.
    names.extend(last.into_iter().flat_map(|r| r.iter()).map(|row| (row.id, row.name.clone())));
    let rows: Vec<TableRow> = cluster
        .tidb()
        .tables()
        .map(|table| TableRow {
            id: table.id,
            name: names.get(&table.id).cloned().unwrap_or_else(|| table.name.as_str().into()),
            replica_count: table.replica_count,
            held: table.held,
            available: table.available,
            progress_bp: table.progress_bp,
            missing: table.missing.len(),
        })
        .collect();
    kept(last, &rows)
}

/// The old part if the new one equals it; else the new one.
fn kept<T: Clone + PartialEq>(last: Option<&Rc<[T]>>, new: &[T]) -> Rc<[T]> {
    match last {
        Some(last) if **last == *new => last.clone(),
        Some(_) | None => new.into(),
    }
}

/// As [`kept`], for a single part.
fn kept_one<T: PartialEq>(last: Option<&Rc<T>>, new: T) -> Rc<T> {
    match last {
        Some(last) if **last == new => last.clone(),
        Some(_) | None => Rc::new(new),
    }
}
