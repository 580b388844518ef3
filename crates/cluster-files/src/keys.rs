//! The keys of tables, with or without a keyspace.
//!
//! TiDB's API v2 puts `x` and the keyspace's ID, three bytes, before each key. Table IDs repeat
//! across keyspaces. Where only one keyspace has tables, they keep their IDs, so that the results
//! of SQL name them. Otherwise a [`TableId`] has the keyspace in its upper bits.

use std::collections::BTreeSet;

use sim::TableId;
use sim::region::Key;

use crate::Snapshot;

/// The bits of a [`TableId`] below the keyspace.
const TABLE_BITS: u32 = 36;

/// The keyspace and the table of a key in a keyspace.
pub(crate) fn keyspace_and_table(key: &Key) -> Option<(u32, TableId)> {
    let [b'x', a, b, c, b't', 0x80, 0, 0, 0xFF, rest @ ..] = key.bytes() else { return None };
    let table = rest.get(..5)?.iter().fold(0, |id, byte| id << 8 | u64::from(*byte));
    (table >> TABLE_BITS == 0).then_some((u32::from_be_bytes([0, *a, *b, *c]), TableId(table)))
}

fn prefix(keyspace: u32) -> Vec<u8> {
    [b"x", &keyspace.to_be_bytes()[1..]].concat()
}

/// Puts an encoded key into a keyspace. The encoding has groups of eight bytes, each followed by
/// 0xFF less its padding. TiKV: `codec/bytes.rs`.
pub(crate) fn in_keyspace(keyspace: u32, key: &Key) -> Key {
    let mut raw = prefix(keyspace);
    for group in key.bytes().chunks_exact(9) {
        raw.extend(&group[..8_usize.saturating_sub(usize::from(0xFF - group[8]))]);
    }
    let mut encoded = Vec::new();
    for from in (0..=raw.len()).step_by(8) {
        let group = &raw[from..raw.len().min(from + 8)];
        encoded.extend(group);
        encoded.extend(std::iter::repeat_n(0, 8 - group.len()));
        encoded.push(0xF7 + group.len() as u8);
    }
    Key::new(&encoded)
}

impl Snapshot {
    /// The table that a key belongs to. Unlike [`Key::table`], it knows keyspaces.
    pub fn table_of(&self, key: &Key) -> Option<TableId> {
        key.table().or_else(|| {
            let (keyspace, table) = keyspace_and_table(key)?;
            match self.keyspace {
                Some(only) => (keyspace == only).then_some(table),
                None => Some(TableId((u64::from(keyspace) + 1) << TABLE_BITS | table.0)),
            }
        })
    }

    /// The keyspace of a table, and its ID there.
    pub fn keyspace_of(&self, table: TableId) -> (Option<u32>, TableId) {
        match (table.0 >> TABLE_BITS).checked_sub(1).filter(|_| self.has_keyspaces) {
            Some(keyspace) if self.keyspace.is_none() && keyspace >> 24 == 0 => {
                (Some(keyspace as u32), TableId(table.0 & ((1 << TABLE_BITS) - 1)))
            }
            Some(_) | None => (self.keyspace, table),
        }
    }

    /// The first key of a table. That of the next ID is the first key after it.
    pub fn table_prefix(&self, table: TableId) -> Key {
        self.key_of(table, Key::table_prefix)
    }

    /// The first key of a table's rows, which follow its indexes.
    pub fn record_prefix(&self, table: TableId) -> Key {
        self.key_of(table, Key::record_prefix)
    }

    /// The ranges of keys with the definitions of these tables: those that begin with `m`, in each
    /// of their keyspaces.
    pub fn definitions(&self, tables: impl Iterator<Item = TableId>) -> Vec<(Key, Key)> {
        let keyspaces: BTreeSet<Option<u32>> = tables.map(|id| self.keyspace_of(id).0).collect();
        let range = |keyspace: Option<u32>| {
            let prefix = keyspace.map(prefix).unwrap_or_default();
            [b"m", b"n"].map(|first| Key::new(&[&prefix[..], first].concat())).into()
        };
        keyspaces.into_iter().map(range).collect()
    }

    fn key_of(&self, table: TableId, key: fn(TableId) -> Key) -> Key {
        match self.keyspace_of(table) {
            (Some(keyspace), table) => in_keyspace(keyspace, &key(table)),
            (None, table) => key(table),
        }
    }
}
