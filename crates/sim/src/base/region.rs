//! Regions, peers and epochs, as kvproto's `metapb` has them, and the keys of TiDB's tables.

use std::fmt;
use std::sync::Arc;

use crate::base::ids::{PeerId, RegionId, StoreId, TableId};

/// TiDB flips the sign bit of an encoded integer, so that negative numbers sort first.
const SIGN_BIT: u64 = 1 << 63;

/// A key as PD and TiKV compare it: memcomparable-encoded bytes. The empty key stands for minus
/// infinity as a start and for plus infinity as an end, as in `metapb.Region`.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(Arc<[u8]>);

impl Key {
    /// A key of these bytes, taken as they are (already encoded).
    pub fn new(bytes: &[u8]) -> Key {
        Key(bytes.into())
    }

    /// Parses a key in hexadecimal. `None` for any other character, or an odd number of digits.
    pub fn from_hex(digits: impl AsRef<[u8]>) -> Option<Key> {
        let digits = digits.as_ref();
        let digit = |index: usize| char::from(*digits.get(index)?).to_digit(16);
        let mut bytes = Vec::with_capacity(digits.len() / 2);
        for index in (0..digits.len()).step_by(2) {
            bytes.push((digit(index)? << 4 | digit(index + 1)?) as u8);
        }
        Some(Key::new(&bytes))
    }

    /// The first key of a table, indexes included: the encoded form of `t{table}`. Also the end of
    /// the table before it, where its TiFlash rule ends.
    pub fn table_prefix(table: TableId) -> Key {
        Key::new(&memcomparable(&raw_table_prefix(table)))
    }

    /// The first key of a table's rows: the encoded form of `t{table}_r`.
    ///
    /// TiDB writes a table id as a big-endian i64 with the sign bit flipped (`tablecodec`), and PD
    /// and TiKV see keys memcomparable-encoded in groups of eight bytes (`util/codec`).
    pub fn record_prefix(table: TableId) -> Key {
        let mut raw = raw_table_prefix(table);
        raw.extend(b"_r");
        Key::new(&memcomparable(&raw))
    }

    /// A key of a table's indexes, which lie before its rows: the encoded form of
    /// `t{table}_i{suffix}`.
    pub fn index(table: TableId, suffix: u64) -> Key {
        let mut raw = raw_table_prefix(table);
        raw.extend(b"_i");
        raw.extend(suffix.to_be_bytes());
        Key::new(&memcomparable(&raw))
    }

    /// The key of row `row` of a table: the encoded form of `t{table}_r{row}`.
    pub fn record(table: TableId, row: u64) -> Key {
        let mut raw = raw_table_prefix(table);
        raw.extend(b"_r");
        raw.extend((row ^ SIGN_BIT).to_be_bytes());
        Key::new(&memcomparable(&raw))
    }

    /// The first key of a table's rows, and the first key after them.
    pub fn row_range(table: TableId) -> (Key, Key) {
        (Key::record_prefix(table), Key::table_prefix(TableId(table.0 + 1)))
    }

    /// The table whose data this key belongs to, if it is a table key.
    pub fn table(&self) -> Option<TableId> {
        // Keys are encoded in groups of eight bytes, each followed by a marker byte. The first
        // group holds `t` and seven bytes of the ID, whose eighth byte follows the marker.
        let first_group = self.0.get(..8)?;
        let last_id_byte = *self.0.get(9)?;
        if first_group[0] != b't' {
            return None;
        }
        let mut id = [0; 8];
        id[..7].copy_from_slice(&first_group[1..]);
        id[7] = last_id_byte;
        Some(TableId(u64::from_be_bytes(id) ^ SIGN_BIT))
    }

    /// The row ID, if this is the key of a row.
    pub fn row(&self) -> Option<u64> {
        // Without the marker after every eight bytes, such a key is `t`, the table ID (8 bytes),
        // `_r` and the row ID (8 bytes). Encoded, that takes three groups of nine bytes.
        let (groups, _) = self.0.as_chunks::<9>();
        let raw: Vec<u8> = groups.iter().flat_map(|group| &group[..8]).copied().collect();
        let row = raw.get(11..19)?.try_into().expect("eight bytes");
        let is_row_key = raw[0] == b't' && &raw[9..11] == b"_r" && self.0.len() == 3 * 9;
        is_row_key.then(|| u64::from_be_bytes(row) ^ SIGN_BIT)
    }

    /// A split key about halfway between `start` and `end`; `None` if no key lies between them.
    /// Prefers the key of a row, and falls back on the mean of the bytes.
    pub fn middle(start: &Key, end: &Key) -> Option<Key> {
        let is_inside = |key: &Key| key > start && (end.is_empty() || key < end);
        if let Some(row_key) = Key::middle_row(start, end)
            && is_inside(&row_key)
        {
            return Some(row_key);
        }
        let midpoint = Key::midpoint(start, end);
        is_inside(&midpoint).then_some(midpoint)
    }

    /// The key of the middle row of a range that starts among a table's rows. TiKV's `split_check`
    /// looks at the data, which the simulation lacks. So if the range has no last row, it is split
    /// a thousand rows after its first.
    fn middle_row(start: &Key, end: &Key) -> Option<Key> {
        let table = start.table()?;
        let first_row = if *start == Key::record_prefix(table) { 0 } else { start.row()? };
        let end_row = if end.table() == Some(table) { end.row() } else { None };
        let row = match end_row {
            Some(end_row) => first_row + end_row.checked_sub(first_row)? / 2,
            None => first_row.checked_add(1_000)?,
        };
        Some(Key::record(table, row))
    }

    /// The mean of two keys, read as fractions whose digits are their bytes. It is one byte longer
    /// than both, so that even neighbors have one: the mean of `10` and `11` (in hex) is `1080`.
    fn midpoint(start: &Key, end: &Key) -> Key {
        let length = start.0.len().max(end.0.len()) + 1;
        // An empty end key stands for infinity, which is 0xFF in every byte.
        let end_padding = if end.is_empty() { 0xFF } else { 0 };
        let digit =
            |key: &Key, index: usize, padding: u8| u16::from(*key.0.get(index).unwrap_or(&padding));

        // Add the keys byte by byte, from the last. The sum has an extra first byte for the carry.
        let mut sum = vec![0; length + 1];
        for index in (0..length).rev() {
            let column = digit(start, index, 0) + digit(end, index, end_padding) + sum[index + 1];
            sum[index + 1] = column & 0xFF;
            sum[index] = column >> 8;
        }

        // Halve the sum by shifting it right by one bit: each byte takes the lowest bit of the byte
        // before it as its highest.
        let halves = (0..length).map(|index| (sum[index] & 1) << 7 | sum[index + 1] >> 1);
        Key::new(&halves.map(|byte| byte as u8).collect::<Vec<u8>>())
    }

    pub fn bytes(&self) -> &[u8] {
        &self.0
    }

    /// Whether this is the unbounded key.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether it begins with a complete memcomparable encoding. PD: `codec.DecodeBytes`.
    pub(crate) fn is_encoded(&self) -> bool {
        // The last group is the first with padding. Its marker is 0xFF minus the padding's length.
        let (groups, _) = self.bytes().as_chunks::<9>();
        let Some(last_group) = groups.iter().find(|group| group[8] != 0xFF) else { return false };
        let padding_length = usize::from(0xFF - last_group[8]);
        let Some(data_length) = 8_usize.checked_sub(padding_length) else { return false };
        last_group[data_length..8].iter().all(|byte| *byte == 0)
    }
}

/// Upper-case hexadecimal, as pd-ctl prints keys.
impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02X}"))
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Key({self})")
    }
}

/// `t{table}`, before the memcomparable encoding.
fn raw_table_prefix(table: TableId) -> Vec<u8> {
    let mut raw = vec![b't'];
    raw.extend((table.0 ^ SIGN_BIT).to_be_bytes());
    raw
}

/// The memcomparable form of `raw`: groups of eight bytes, zero-padded, each followed by a marker
/// 0xFF minus the number of padding bytes. TiKV: `codec::bytes::encode_bytes`.
fn memcomparable(raw: &[u8]) -> Vec<u8> {
    let mut out = Vec::with_capacity((raw.len() / 8 + 1) * 9);
    for group in 0..=raw.len() / 8 {
        let chunk = &raw[group * 8..raw.len().min(group * 8 + 8)];
        out.extend_from_slice(chunk);
        out.extend(std::iter::repeat_n(0, 8 - chunk.len()));
        out.push(0xFF - (8 - chunk.len()) as u8);
    }
    out
}

/// How a region's membership and range have changed over time. kvproto: `metapb.RegionEpoch`.
///
/// Ordered as PD's unsafe recovery compares epochs: by version, then by conf_ver.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RegionEpoch {
    /// Grows when the range changes (split, merge).
    pub version: u64,
    /// Grows when peers change.
    pub conf_ver: u64,
}

impl RegionEpoch {
    /// Whether `other` has seen a change of range or of members that this epoch has not.
    /// TiKV: `util.rs:is_epoch_stale`.
    pub fn is_staler_than(self, other: RegionEpoch) -> bool {
        self.version < other.version || self.conf_ver < other.conf_ver
    }
}

/// A peer's role in Raft. kvproto: `metapb.PeerRole`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerRole {
    /// Votes and counts for commit.
    Voter,
    /// Receives the log; neither votes nor counts. Every TiFlash replica is one.
    Learner,
    /// In a joint configuration: a voter of the incoming half only.
    IncomingVoter,
    /// In a joint configuration: a voter of the outgoing half only, a learner afterwards.
    DemotingVoter,
}

impl PeerRole {
    /// PD's `role_name`.
    pub fn name(self) -> &'static str {
        match self {
            PeerRole::Voter => "Voter",
            PeerRole::Learner => "Learner",
            PeerRole::IncomingVoter => "IncomingVoter",
            PeerRole::DemotingVoter => "DemotingVoter",
        }
    }
}

/// One member of a region. kvproto: `metapb.Peer`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Peer {
    /// The peer's own id, never reused.
    pub id: PeerId,
    pub store: StoreId,
    pub role: PeerRole,
}

/// The prost-like text PD puts in recovery output, e.g. `id:52980 store_id:502 role:Learner`.
impl fmt::Display for Peer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "id:{} store_id:{}", self.id, self.store)?;
        match self.role {
            PeerRole::Voter => Ok(()),
            PeerRole::Learner | PeerRole::IncomingVoter | PeerRole::DemotingVoter => {
                write!(f, " role:{}", self.role.name())
            }
        }
    }
}

/// A range of keys and its members, as one party knows them. kvproto: `metapb.Region`.
///
/// Different parties (each peer, PD) may hold different versions of the same region at the same
/// time: that is what an epoch is for. An uninitialised peer knows no members.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Region {
    pub id: RegionId,
    /// First key; empty means unbounded.
    pub start: Key,
    /// The exclusive end of the range; empty means unbounded.
    pub end: Key,
    /// Which version of membership and range this is.
    pub epoch: RegionEpoch,
    /// Its members, in the order they were added.
    pub peers: Vec<Peer>,
}

impl Region {
    /// The member on `store`, if there is one. A region has at most one peer on a store.
    pub fn peer_on(&self, store: StoreId) -> Option<Peer> {
        self.peers.iter().copied().find(|peer| peer.store == store)
    }

    /// Whether a peer on `store` that knows the region in this epoch has been removed since.
    pub fn has_removed(&self, store: StoreId, epoch: RegionEpoch) -> bool {
        epoch < self.epoch && self.peer_on(store).is_none()
    }

    pub fn peer(&self, id: PeerId) -> Option<Peer> {
        self.peers.iter().copied().find(|peer| peer.id == id)
    }

    /// Whether the region has only index keys of a table, and none of its rows.
    pub fn has_only_indexes(&self) -> bool {
        let rows_start = self.start.table().map(Key::record_prefix);
        !self.end.is_empty() && rows_start.is_some_and(|rows_start| self.end <= rows_start)
    }

    /// Whether the region is between the two halves of a joint configuration change.
    pub fn in_joint_state(&self) -> bool {
        self.peers
            .iter()
            .any(|peer| matches!(peer.role, PeerRole::IncomingVoter | PeerRole::DemotingVoter))
    }

    /// Whether the two ranges share a key.
    pub fn overlaps(&self, other: &Region) -> bool {
        self.overlaps_range(&other.start, &other.end)
    }

    /// Whether it has a key from `start` up to `end`. An empty `end` is unbounded.
    pub fn overlaps_range(&self, start: &Key, end: &Key) -> bool {
        (self.end.is_empty() || *start < self.end) && (end.is_empty() || self.start < *end)
    }

    /// Whether one range ends where the other begins. TiKV: `util.rs:is_sibling_regions`.
    pub fn is_adjacent_to(&self, other: &Region) -> bool {
        let meet = |end: &Key, start: &Key| !end.is_empty() && end == start;
        meet(&self.end, &other.start) || meet(&other.end, &self.start)
    }

    /// Whether both have their members on the same stores, in the same roles.
    /// TiKV: `util.rs:region_on_same_stores`.
    pub fn is_on_same_stores(&self, other: &Region) -> bool {
        let has_counterpart = |peer: &Peer| {
            other.peer_on(peer.store).is_some_and(|counterpart| counterpart.role == peer.role)
        };
        self.peers.len() == other.peers.len() && self.peers.iter().all(has_counterpart)
    }

    /// Whether `key` lies in the range.
    pub fn contains(&self, key: &Key) -> bool {
        self.start <= *key && (self.end.is_empty() || *key < self.end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn record_prefix_is_encoded_as_pd_prints_it() {
        let key = Key::record_prefix(TableId(45));
        assert_eq!(key.to_string(), "7480000000000000FF2D5F720000000000FA");
        assert_eq!(key.table(), Some(TableId(45)));
    }

    #[test]
    fn a_tables_rule_ends_where_the_next_table_begins() {
        let end = Key::table_prefix(TableId(46));
        assert_eq!(end.to_string(), "7480000000000000FF2E00000000000000F8");
        assert!(Key::record(TableId(45), u64::MAX >> 1) < end);
        assert!(end < Key::record_prefix(TableId(46)));
    }

    #[test]
    fn rows_of_a_table_lie_between_its_prefix_and_the_next() {
        let row = Key::record(TableId(45), 7);
        assert!(Key::record_prefix(TableId(45)) < row);
        assert!(row < Key::record_prefix(TableId(46)));
    }

    #[test]
    fn the_middle_of_rows_is_a_row_and_the_middle_of_others_lies_between() {
        let table = TableId(45);
        let row = |row| Key::record(table, row);
        assert_eq!(Key::middle(&row(1_000), &row(2_000)), Some(row(1_500)));
        assert_eq!(Key::middle(&Key::record_prefix(table), &row(1_000)), Some(row(500)));
        let end = Key::table_prefix(TableId(46));
        assert_eq!(Key::middle(&row(2_000), &end), Some(row(3_000)));
        for (start, end) in [("", ""), ("a", ""), ("a", "b"), ("a", "az"), ("", "a")] {
            let (start, end) = (Key::new(start.as_bytes()), Key::new(end.as_bytes()));
            let middle = Key::middle(&start, &end).expect("there is room");
            assert!(start < middle && (end.is_empty() || middle < end), "{start} {middle} {end}");
        }
    }

    #[test]
    fn a_full_last_group_is_followed_by_an_empty_one() {
        assert_eq!(memcomparable(b"12345678").len(), 18);
    }
}
