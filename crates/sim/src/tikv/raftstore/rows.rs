//! How many rows clients have inserted into a region: each of their writes inserts one. It is part
//! of what is replicated, so that every peer counts the same at the same log index.
//!
//! Which rows they are is not kept. A split shares a table's rows evenly among the parts that can
//! hold any, as it does with a region's size.

use super::wire::{Reader, Writer};
use crate::base::ids::TableId;
use crate::base::region::{Key, Region};

/// Row counts by ascending table id. A table without rows has no entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Rows(Vec<(TableId, u64)>);

impl Rows {
    pub(super) fn insert(&mut self, table: TableId) {
        self.add(table, 1);
    }

    fn add(&mut self, table: TableId, count: u64) {
        match self.0.binary_search_by_key(&table, |(table, _)| *table) {
            Ok(index) => {
                let (_, rows) = &mut self.0[index];
                *rows += count;
            }
            Err(_) if count == 0 => {}
            Err(index) => self.0.insert(index, (table, count)),
        }
    }

    pub(super) fn total(&self) -> u64 {
        self.0.iter().map(|(_, count)| count).sum()
    }

    pub(super) fn in_table(&self, table: TableId) -> u64 {
        let entry = self.0.iter().find(|(known, _)| *known == table);
        entry.map_or(0, |(_, count)| *count)
    }

    /// Deletes the table's rows.
    pub(super) fn remove_table(&mut self, table: TableId) {
        self.0.retain(|(known, _)| *known != table);
    }

    /// Adds the rows of a region that is merged into this one.
    pub(super) fn absorb(&mut self, other: Rows) {
        for (table, count) in other.0 {
            self.add(table, count);
        }
    }

    /// Divides the rows among the parts of a split region. Returns one share for each part.
    pub(super) fn split_among(self, parts: &[&Region]) -> Vec<Rows> {
        let mut shares = vec![Rows::default(); parts.len()];
        for (table, count) in self.0 {
            let (records_start, table_end) = Key::row_range(table);
            let can_hold = |part: &Region| {
                part.start < table_end && (part.end.is_empty() || part.end > records_start)
            };
            let holders: Vec<usize> =
                (0..parts.len()).filter(|index| can_hold(parts[*index])).collect();
            // Rows that fit no part stay in the last one, which keeps the region's id.
            let Some((last, others)) = holders.split_last() else {
                if let Some(last) = shares.last_mut() {
                    last.add(table, count);
                }
                continue;
            };

            // Equal shares; the last holder also gets the remainder.
            let share = count / holders.len() as u64;
            for index in others {
                shares[*index].add(table, share);
            }
            shares[*last].add(table, count - share * others.len() as u64);
        }
        shares
    }

    /// Encodes the counts as the data of a snapshot.
    pub(super) fn encode(&self) -> Vec<u8> {
        let mut out = Writer::default();
        out.list(&self.0, |out, (table, count)| {
            out.number(table.0);
            out.number(*count);
        });
        // A snapshot's data has only one kind, so `decode` skips the tag.
        let unused_tag = 0;
        out.finish(unused_tag)
    }

    /// The rows that a snapshot holds.
    pub(super) fn decode(bytes: &[u8]) -> Rows {
        let (_, bytes) = bytes.split_first().expect("every snapshot is made by a peer's storage");
        let mut reader = Reader::new(bytes);
        Rows(reader.list(|reader| (TableId(reader.number()), reader.number())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::RegionId;
    use crate::base::region::RegionEpoch;

    const TABLE: TableId = TableId(45);

    fn part(start: Key, end: Key) -> Region {
        let (id, epoch) = (RegionId(1), RegionEpoch::default());
        Region { id, start, end, epoch, peers: Vec::new() }
    }

    fn rows(counts: &[(u64, u64)]) -> Rows {
        Rows(counts.iter().map(|(table, count)| (TableId(*table), *count)).collect())
    }

    #[test]
    fn a_split_shares_rows_among_the_parts_that_can_hold_them() {
        let row = |row| Key::record(TABLE, row);
        let edges = [
            Key::table_prefix(TABLE),
            Key::record_prefix(TABLE),
            row(7),
            row(9),
            Key::table_prefix(TableId(46)),
            Key::default(),
        ];
        let parts: Vec<Region> =
            edges.windows(2).map(|ends| part(ends[0].clone(), ends[1].clone())).collect();
        let parts: Vec<&Region> = parts.iter().collect();
        let shares = rows(&[(0, 5), (45, 11), (46, 2)]).split_among(&parts);
        let counts: Vec<u64> = shares.iter().map(|share| share.in_table(TABLE)).collect();
        assert_eq!(counts, [0, 3, 3, 5, 0]);
        assert_eq!((shares[4].in_table(TableId(46)), shares[4].in_table(TableId(0))), (2, 5));
        assert_eq!(shares.iter().map(Rows::total).sum::<u64>(), 18);
        let mut all = Rows::default();
        shares.into_iter().for_each(|share| all.absorb(share));
        assert_eq!(all, rows(&[(0, 5), (45, 11), (46, 2)]));
    }

    #[test]
    fn a_snapshot_carries_them() {
        let mut some = rows(&[(45, 11), (47, 1)]);
        some.insert(TableId(46));
        assert_eq!(Rows::decode(&some.encode()), some);
        some.remove_table(TABLE);
        assert_eq!((some.total(), some.in_table(TABLE)), (2, 0));
    }
}
