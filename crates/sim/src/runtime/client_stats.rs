//! Counts the outcomes of clients' requests. A write is *lost* if a leader has acknowledged it, and
//! it is not in the log that an unsafe recovery has left. That includes the writes that an old
//! leader acknowledges after the recovery, in a split brain.

use std::ops::RangeInclusive;

use super::write_outages::WriteOutageLog;
use crate::base::ids::{Millis, PeerId, RegionId, StoreId, TableId};
use crate::base::region::{Key, PeerRole, Region};
use crate::base::sorted::{SortedMap, SortedSet};
use crate::proto::request::{RequestKind, RequestOutcome, SqlError};

const OUTCOME_COUNT: usize = RequestOutcome::ALL.len();

/// Counts attempts, not statements: a request that is redirected to another peer counts twice.
#[derive(Debug, Default)]
pub struct ClientStats {
    /// The attempts in each region, indexed by request kind and outcome.
    regions: SortedMap<RegionId, [[u64; OUTCOME_COUNT]; 2]>,
    /// By region and the table that was written to.
    acknowledged: SortedMap<(RegionId, TableId), AcknowledgedWrites>,
    lost: SortedMap<(RegionId, TableId), u64>,
    discarded: SortedMap<(RegionId, StoreId), DiscardedWrites>,
    /// The regions that recovery has created empty.
    empty_regions: Vec<Region>,
    /// The peers on failed stores that a recovery has gone on without.
    abandoned_peers: SortedSet<PeerId>,
    /// Indexed by request kind.
    given_up: [u64; 2],
    errors: SortedMap<(RequestKind, SqlError), u64>,
    /// The TiFlash queries that were answered.
    queries: SortedMap<TableId, u64>,
    refused_queries: SortedMap<(TableId, SqlError), u64>,
    pub(crate) outages: WriteOutageLog,
}

/// The acknowledged writes to a table in a region, without those that recovery has lost.
#[derive(Debug)]
struct AcknowledgedWrites {
    /// A key of the region.
    key: Key,
    /// Runs of log indices, first and last, ascending.
    runs: Vec<(u64, u64)>,
}

/// Uncommitted writes in a peer's log that the entries of a newer leader have replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiscardedWrites {
    pub at: Millis,
    pub count: usize,
}

impl ClientStats {
    /// The writes that were last discarded by each replica.
    pub fn discarded_writes(&self) -> &SortedMap<(RegionId, StoreId), DiscardedWrites> {
        &self.discarded
    }

    pub(crate) fn record_discarded(
        &mut self,
        replica: (RegionId, StoreId),
        at: Millis,
        count: usize,
    ) {
        self.discarded.insert(replica, DiscardedWrites { at, count });
    }

    /// The number of attempts of this kind with this outcome, in all Regions.
    pub fn total(&self, kind: RequestKind, outcome: RequestOutcome) -> u64 {
        self.regions.values().map(|counts| counts[kind as usize][outcome as usize]).sum()
    }

    /// The number of attempts of this kind with this outcome, in one Region.
    pub fn total_of_region(
        &self,
        region: RegionId,
        kind: RequestKind,
        outcome: RequestOutcome,
    ) -> u64 {
        self.regions.get(&region).map_or(0, |counts| counts[kind as usize][outcome as usize])
    }

    /// The statements that TiDB has ended with an error, after all their tries. Queries that only
    /// TiFlash may answer are in [`ClientStats::queries_refused`].
    pub fn errors(&self) -> impl Iterator<Item = (RequestKind, SqlError, u64)> {
        self.errors.iter().map(|((kind, error), count)| (*kind, *error, *count))
    }

    /// The requests of this kind that got a timestamp from PD, but failed at their Region after all
    /// retries.
    pub fn given_up(&self, kind: RequestKind) -> u64 {
        self.given_up[kind as usize]
    }

    /// Writes that were acknowledged.
    pub fn acknowledged_writes(&self) -> u64 {
        self.total(RequestKind::Write, RequestOutcome::Answered)
    }

    /// The number of write attempts that have failed.
    pub fn failed_write_attempts(&self) -> u64 {
        let all: u64 = RequestOutcome::ALL
            .iter()
            .map(|outcome| self.total(RequestKind::Write, *outcome))
            .sum();
        all - self.acknowledged_writes()
    }

    /// Every region that was sent a request, by ascending ID.
    pub fn regions(&self) -> impl Iterator<Item = RegionId> {
        self.regions.keys().copied()
    }

    /// Acknowledged writes that recovery has lost, of all regions.
    pub fn lost(&self) -> u64 {
        self.lost.values().sum()
    }

    /// Acknowledged writes that recovery has lost, of one region.
    pub fn lost_in_region(&self, region: RegionId) -> u64 {
        self.lost.range(all_tables(region)).map(|(_, count)| count).sum()
    }

    /// The log index of a region's last acknowledged write that is not counted as lost.
    pub fn last_acknowledged_index(&self, region: RegionId) -> Option<u64> {
        let by_table = self.acknowledged.range(all_tables(region));
        by_table.filter_map(|(_, writes)| writes.runs.last()).map(|(_, last)| *last).max()
    }

    /// Acknowledged writes to a table that recovery has lost.
    pub fn lost_in_table(&self, table: TableId) -> u64 {
        self.lost
            .iter()
            .filter(|((_, written_table), _)| *written_table == table)
            .map(|(_, count)| count)
            .sum()
    }

    /// How many regions with keys of this table recovery has created empty.
    pub fn created_empty_in(&self, table: TableId) -> usize {
        let start = Key::table_prefix(table);
        let end = Key::table_prefix(TableId(table.0 + 1));
        let overlaps_table =
            |region: &&Region| region.start < end && (region.end.is_empty() || region.end > start);
        self.empty_regions.iter().filter(overlaps_table).count()
    }

    pub fn queries_answered(&self) -> u64 {
        self.queries.values().sum()
    }

    /// The number of failed TiFlash queries, by table and error.
    pub fn queries_refused(&self) -> impl Iterator<Item = (TableId, SqlError, u64)> {
        self.refused_queries.iter().map(|((table, error), count)| (*table, *error, *count))
    }

    pub(crate) fn count(&mut self, region: RegionId, kind: RequestKind, outcome: RequestOutcome) {
        self.regions.entry(region).or_default()[kind as usize][outcome as usize] += 1;
    }

    /// Counts a request that has failed at its Region after all retries.
    pub(crate) fn count_given_up(&mut self, kind: RequestKind, error: SqlError) {
        self.given_up[kind as usize] += 1;
        self.count_error(kind, error);
    }

    pub(crate) fn count_error(&mut self, kind: RequestKind, error: SqlError) {
        *self.errors.entry((kind, error)).or_default() += 1;
    }

    /// Counts a TiFlash query as answered or as failed.
    pub(crate) fn count_query(&mut self, table: TableId, result: Result<(), SqlError>) {
        let count = match result {
            Ok(()) => self.queries.entry(table).or_default(),
            Err(error) => self.refused_queries.entry((table, error)).or_default(),
        };
        *count += 1;
    }

    /// Records that a recovery has given the keys of these peers to others.
    pub(crate) fn record_abandoned(&mut self, peers: impl IntoIterator<Item = PeerId>) {
        self.abandoned_peers.extend(peers);
    }

    /// Whether the peers that a recovery has gone on without are a majority of `region`.
    fn is_abandoned(&self, region: &Region) -> bool {
        let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        let abandoned = voters.clone().filter(|peer| self.abandoned_peers.contains(&peer.id));
        2 * abandoned.count() > voters.count()
    }

    /// Records that a leader has acknowledged the write at a log index. `region` is as that leader
    /// knows it. Consecutive indices are stored as one run.
    pub(crate) fn record_acknowledged(&mut self, region: &Region, table: TableId, index: u64) {
        self.count(region.id, RequestKind::Write, RequestOutcome::Answered);
        if self.is_abandoned(region) {
            *self.lost.entry((region.id, table)).or_default() += 1;
            self.outages.record_lost_writes(region.id, 1);
            return;
        }
        let no_writes = || AcknowledgedWrites { key: region.start.clone(), runs: Vec::new() };
        let runs = &mut self.acknowledged.entry((region.id, table)).or_insert_with(no_writes).runs;
        match runs.last_mut() {
            Some((_, last)) if *last + 1 == index => *last = index,
            Some(_) | None => runs.push((index, index)),
        }
    }

    /// Counts the acknowledged writes from log index `from` on as lost, after a recovery has
    /// dropped those entries.
    pub(crate) fn count_lost_from(&mut self, region: RegionId, from: u64) {
        let keys: Vec<(RegionId, TableId)> =
            self.acknowledged.range(all_tables(region)).map(|(key, _)| *key).collect();
        for key in keys {
            let Some(acknowledged) = self.acknowledged.get_mut(&key) else { continue };
            let mut lost = 0;
            // Cut each run of consecutive indices off before `from`. For example, with `from` = 8,
            // the run 5..=9 loses two writes and becomes 5..=7.
            for (first, last) in &mut acknowledged.runs {
                if *last >= from {
                    lost += *last + 1 - from.max(*first);
                    *last = from - 1;
                }
            }
            // A run that was lost entirely now ends before it starts.
            acknowledged.runs.retain(|(first, last)| first <= last);
            *self.lost.entry(key).or_default() += lost;
            self.outages.record_lost_writes(region, lost);
        }
    }

    /// Counts all acknowledged writes in the range of `empty` as lost, after a recovery has created
    /// that Region in place of the lost ones.
    pub(crate) fn count_lost_in_range(&mut self, empty: &Region) {
        let lost_regions: SortedSet<RegionId> = self
            .acknowledged
            .iter()
            .filter(|(_, writes)| empty.contains(&writes.key))
            .map(|((region, _), _)| *region)
            .collect();
        for region in lost_regions {
            let first_index = 1;
            self.count_lost_from(region, first_index);
            self.outages.record_emptied(region);
        }
        // The old Region has lost its rows even if no client has written to it.
        self.outages.record_emptied(empty.id);
        self.empty_regions.push(empty.clone());
    }
}

/// The range of map keys that covers all tables of a Region.
fn all_tables(region: RegionId) -> RangeInclusive<(RegionId, TableId)> {
    (region, TableId(0))..=(region, TableId(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::region::RegionEpoch;

    const TABLE: TableId = TableId(45);

    fn region(id: u64, start: &Key, end: &Key) -> Region {
        let (start, end) = (start.clone(), end.clone());
        Region { id: RegionId(id), start, end, epoch: RegionEpoch::default(), peers: Vec::new() }
    }

    fn table(id: u64) -> Key {
        Key::table_prefix(TableId(id))
    }

    #[test]
    fn what_lies_beyond_a_recovered_log_is_lost_once() {
        let mut stats = ClientStats::default();
        let here = region(1, &table(45), &table(46));
        [7, 8, 9, 12, 13]
            .into_iter()
            .for_each(|index| stats.record_acknowledged(&here, TABLE, index));
        stats.count_lost_from(here.id, 9);
        assert_eq!(stats.lost(), 3);
        stats.count_lost_from(here.id, 9);
        assert_eq!(stats.lost(), 3);
        stats.record_acknowledged(&here, TABLE, 9);
        stats.count_lost_from(here.id, 8);
        assert_eq!(
            (stats.lost(), stats.total(RequestKind::Write, RequestOutcome::Answered)),
            (5, 6)
        );
    }

    #[test]
    fn losses_are_those_of_the_table_that_was_written_to() {
        let mut stats = ClientStats::default();
        let both = region(1, &table(45), &table(47));
        stats.record_acknowledged(&both, TABLE, 7);
        stats.record_acknowledged(&both, TableId(46), 8);
        stats.record_acknowledged(&both, TableId(46), 9);
        stats.count_lost_from(both.id, 8);
        assert_eq!([45, 46].map(|id| stats.lost_in_table(TableId(id))), [0, 2]);
        assert_eq!(stats.lost_in_region(both.id), 2);
    }

    #[test]
    fn an_empty_region_takes_the_place_of_all_that_was_there() {
        let mut stats = ClientStats::default();
        stats.record_acknowledged(&region(1, &table(45), &table(46)), TABLE, 7);
        stats.record_acknowledged(&region(2, &table(46), &Key::default()), TableId(46), 7);
        stats.count_lost_in_range(&region(9, &table(46), &Key::default()));
        assert_eq!((stats.lost_in_region(RegionId(1)), stats.lost_in_region(RegionId(2))), (0, 1));
        assert_eq!([45, 46, 47].map(|id| stats.created_empty_in(TableId(id))), [0, 1, 1]);
    }
}
