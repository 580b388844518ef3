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

/// TiKV encodes a key in groups of this many bytes. Each is padded with zeros, and followed by a
/// marker: 0xFF minus the length of the padding. TiKV: `codec/bytes.rs`.
const GROUP_BYTES: usize = 8;

/// The keyspace and the table of an encoded key. `None` unless it is a table key in a keyspace.
pub fn keyspace_and_table(key: &Key) -> Option<(u32, TableId)> {
    // The table ID has eight bytes, with the sign bit flipped. The first group's marker, 0xFF,
    // comes after three of them.
    let [b'x', a, b, c, b't', 0x80, 0, 0, 0xFF, rest @ ..] = key.bytes() else { return None };
    let keyspace = u32::from_be_bytes([0, *a, *b, *c]);
    // The table ID's remaining five bytes, in big-endian order.
    let table = rest.get(..5)?.iter().fold(0, |id, byte| id << 8 | u64::from(*byte));
    // A larger table ID would leave no room for the keyspace in a `TableId`.
    (table < 1 << TABLE_BITS).then_some((keyspace, TableId(table)))
}

fn keyspace_prefix(keyspace: u32) -> Vec<u8> {
    [b"x", &keyspace.to_be_bytes()[1..]].concat()
}

/// Puts an encoded key into a keyspace. The prefix shifts all bytes, so the key is encoded anew.
pub(crate) fn in_keyspace(keyspace: u32, key: &Key) -> Key {
    // Decode the key behind the prefix, by dropping each group's padding and marker.
    let mut raw = keyspace_prefix(keyspace);
    let (groups, _) = key.bytes().as_chunks::<{ GROUP_BYTES + 1 }>();
    for group in groups {
        let padding = usize::from(0xFF - group[GROUP_BYTES]);
        raw.extend(&group[..GROUP_BYTES.saturating_sub(padding)]);
    }

    // Encode it again. The range is inclusive because the last group must have padding: a key that
    // fills its groups exactly gets one more group of only padding.
    let mut encoded = Vec::new();
    for start in (0..=raw.len()).step_by(GROUP_BYTES) {
        let group = &raw[start..raw.len().min(start + GROUP_BYTES)];
        let padding = GROUP_BYTES - group.len();
        encoded.extend(group);
        encoded.extend(std::iter::repeat_n(0, padding));
        encoded.push(0xFF - padding as u8);
    }
    Key::new(&encoded)
}

impl Snapshot {
    /// The table that a key belongs to. Unlike [`Key::table`], it also reads keys in keyspaces. If
    /// several keyspaces have tables, the result has the keyspace packed into its upper bits.
    pub fn table_of(&self, key: &Key) -> Option<TableId> {
        key.table().or_else(|| {
            let (keyspace, TableId(table)) = keyspace_and_table(key)?;
            match self.keyspace {
                Some(only_keyspace) => (keyspace == only_keyspace).then_some(TableId(table)),
                // Adding 1 keeps keyspace 0 apart from the tables outside any keyspace.
                None => Some(TableId((u64::from(keyspace) + 1) << TABLE_BITS | table)),
            }
        })
    }

    /// The keyspace of a table, and its ID there. This undoes the packing of [`Self::table_of`].
    pub fn keyspace_of(&self, table: TableId) -> (Option<u32>, TableId) {
        let TableId(packed) = table;
        let has_several_keyspaces = self.has_keyspaces && self.keyspace.is_none();
        // The upper bits are the keyspace's ID, which has 24 bits, plus 1.
        if has_several_keyspaces
            && let Some(keyspace) = (packed >> TABLE_BITS).checked_sub(1)
            && keyspace < 1 << 24
        {
            return (Some(keyspace as u32), TableId(packed & ((1 << TABLE_BITS) - 1)));
        }
        (self.keyspace, table)
    }

    /// The first key of a table. That of the next ID is the first key after it.
    pub fn table_prefix(&self, table: TableId) -> Key {
        self.table_key(table, Key::table_prefix)
    }

    /// The first key of a table's rows, which follow its indexes.
    pub fn record_prefix(&self, table: TableId) -> Key {
        self.table_key(table, Key::record_prefix)
    }

    /// The key ranges that hold the schemas of these tables: the keys that begin with `m`, in each
    /// of the tables' keyspaces.
    pub fn schema_key_ranges(&self, tables: impl Iterator<Item = TableId>) -> Vec<(Key, Key)> {
        let keyspaces: BTreeSet<Option<u32>> =
            tables.map(|id| self.keyspace_of(id)).map(|(keyspace, _)| keyspace).collect();
        let range = |keyspace: Option<u32>| {
            let prefix = keyspace.map(keyspace_prefix).unwrap_or_default();
            let key = |first_byte: &[u8]| Key::new(&[&prefix[..], first_byte].concat());
            // `n` is the first key after all those that begin with `m`.
            (key(b"m"), key(b"n"))
        };
        keyspaces.into_iter().map(range).collect()
    }

    /// Builds a key of a table with `make_key`, inside the table's keyspace if it has one.
    fn table_key(&self, table: TableId, make_key: fn(TableId) -> Key) -> Key {
        match self.keyspace_of(table) {
            (Some(keyspace), table) => in_keyspace(keyspace, &make_key(table)),
            (None, table) => make_key(table),
        }
    }
}
