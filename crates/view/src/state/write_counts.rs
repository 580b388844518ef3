//! The totals and the outages of clients' writes at a recorded moment, which the time bar draws.

use std::rc::Rc;

use sim::clients::{RequestKind, RequestOutcome};
use sim::sorted::SortedSet;
use sim::{ClientStats, Cluster, RegionId, TableId, WriteOutage};

use crate::state::cluster_view::{ClusterView, ReplicaMatrix};

/// The most Regions whose writes are counted one by one. Each recorded frame has these counts.
const MAX_COUNTED_REGIONS: usize = 16;

/// The attempted writes since the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WriteCounts {
    pub answered: u64,
    pub refused: u64,
}

impl WriteCounts {
    /// The writes to all Regions.
    pub fn from_stats(stats: &ClientStats) -> WriteCounts {
        WriteCounts::from_attempts(|outcome| stats.total(RequestKind::Write, outcome))
    }

    /// Sums up the number of `attempts` with each outcome. Any outcome but an answer is a refusal.
    fn from_attempts(attempts: impl Fn(RequestOutcome) -> u64) -> WriteCounts {
        let total: u64 = RequestOutcome::ALL.iter().copied().map(&attempts).sum();
        let answered = attempts(RequestOutcome::Answered);
        WriteCounts { answered, refused: total - answered }
    }
}

/// The stretches of time in which writes have failed, oldest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteOutages {
    of_cluster: Vec<WriteOutage>,
    /// Only for the Regions whose writes are counted.
    by_region: Vec<(RegionId, Vec<WriteOutage>)>,
}

impl WriteOutages {
    pub(super) fn new(cluster: &Cluster, counted: &[(RegionId, WriteCounts)]) -> WriteOutages {
        let outages = |region| cluster.write_outages(region).cloned().collect::<Vec<_>>();
        WriteOutages {
            of_cluster: outages(None),
            by_region: counted.iter().map(|(id, _)| (*id, outages(Some(*id)))).collect(),
        }
    }
}

impl ClusterView {
    /// The outages of `region` if its writes are counted, and otherwise those of the whole cluster.
    pub fn write_outages_of(&self, region: Option<RegionId>) -> &[WriteOutage] {
        let WriteOutages { of_cluster, by_region } = &*self.write_outages;
        let counted = by_region.iter().find(|(id, _)| Some(*id) == region);
        counted.map_or(of_cluster, |(_, outages)| outages)
    }

    /// Whether clients write to the table of a Region.
    pub fn is_written(&self, region: RegionId) -> bool {
        let table_id = self.matrix.row(region).and_then(|row| row.table_id);
        self.tables.iter().any(|table| Some(table.id) == table_id && table.is_written)
    }

    /// The first Region with rows of a table that clients write to.
    pub fn first_written_region(&self) -> Option<RegionId> {
        let is_written =
            |index: usize| self.tables.get(index).is_some_and(|table| table.is_written);
        let row =
            self.matrix.rows.iter().find(|row| !row.is_index && is_written(row.table_index))?;
        Some(row.region)
    }

    /// The Regions that clients are writing to. Empty if there are too many to count their writes.
    pub(super) fn written_regions(&self) -> impl Iterator<Item = RegionId> {
        let counted = self.writes_by_region.iter().map(|(region, _)| *region);
        counted.filter(|region| self.is_written(*region))
    }

    /// The attempted writes to a Region. All zero if there are too many Regions to count them.
    pub fn writes_to(&self, region: RegionId) -> WriteCounts {
        let counted = self.writes_by_region.iter().find(|(id, _)| *id == region);
        counted.map(|(_, counts)| *counts).unwrap_or_default()
    }
}

/// The attempted writes to each Region that clients have used. Empty if there are too many.
pub(super) fn writes_by_region(stats: &ClientStats) -> Rc<[(RegionId, WriteCounts)]> {
    if stats.regions().count() > MAX_COUNTED_REGIONS {
        return Rc::default();
    }
    let counts = |region: RegionId| {
        let attempts = |outcome| stats.total_of_region(region, RequestKind::Write, outcome);
        (region, WriteCounts::from_attempts(attempts))
    };
    stats.regions().map(counts).collect()
}

/// Whether clients write to a table of which a Region takes no writes. Such a write may hang for a
/// long time before it counts as refused.
pub(super) fn has_hanging_writes(cluster: &Cluster, matrix: &ReplicaMatrix) -> bool {
    let written = written_tables(cluster);
    let mut unavailable = matrix.rows.iter().filter(|row| matrix.outages.contains_key(&row.region));
    unavailable.any(|row| row.table_id.is_some_and(|table| written.contains(&table)))
}

/// The tables that clients are writing to.
pub(super) fn written_tables(cluster: &Cluster) -> SortedSet<TableId> {
    let rates = cluster.clients().rates();
    let writes = rates.filter(|(kind, _, rate)| *kind == RequestKind::Write && *rate > 0);
    // `collect` would add a sorting routine to the wasm download.
    let mut tables = SortedSet::new();
    tables.extend(writes.map(|(_, table, _)| table));
    tables
}
