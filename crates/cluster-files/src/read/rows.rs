//! What the rows of `information_schema` add, in whichever form they were saved.

use sim::region::{Peer, PeerRole, RegionEpoch};
use sim::{PeerId, RegionId, StoreId, TableId};

use super::file::File;
use super::json::{self, Tape};
use super::line::Kind;
use super::regions::{Detail, Found, Range};
use super::source::Source;
use super::table::{Event, PrintedRow};
use super::values::Masked;
use super::{keep_max, pd, units};
use crate::problem::{Cause, ListOf};
use crate::{LogPosition, TiflashProgress};

/// TiDB gives its in-memory tables IDs from here on. They have no keys. TiDB: `SystemSchemaIDFlag`.
const FIRST_IN_MEMORY: u64 = 1 << 62;

/// The columns with the ID that a table's keys have, the most exact first.
const TABLE_IDS: [&str; 4] = ["TIDB_PARTITION_ID", "PARTITION_ID", "TIDB_TABLE_ID", "TABLE_ID"];

/// A table's name. Of two for one ID, the greater is kept: a real one before that of a masked
/// file, then that with a partition.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Name {
    is_real: bool,
    pub(super) partition: Option<String>,
    pub(super) database: String,
    pub(super) table: String,
}

/// What a result is, by its columns.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    Peers,
    Ranges,
    Stores,
    Logs,
    Tables,
}

impl Subject {
    fn of(row: PrintedRow<'_>) -> Option<Subject> {
        let has = |columns: &[&str]| columns.iter().all(|column| row.has(column));
        let has_table_id = || TABLE_IDS.iter().any(|column| row.has(column));
        Some(match () {
            () if has(&["REGION_ID", "PEER_ID", "STORE_ID"]) => Subject::Peers,
            // `SHOW TABLE … REGIONS` has leaders, and keys that are not in hexadecimal.
            () if has(&["REGION_ID", "START_KEY", "END_KEY"]) && !row.has("LEADER_ID") => {
                Subject::Ranges
            }
            () if has(&["STORE_ID", "ADDRESS"]) => Subject::Stores,
            () if has(&["REGION_ID", "STORE_ID", "TERM", "LAST_INDEX"]) => Subject::Logs,
            () if has_table_id() && (row.has("TABLE_NAME") || row.has("REPLICA_COUNT")) => {
                Subject::Tables
            }
            () => return None,
        })
    }

    fn list(self) -> ListOf {
        match self {
            Subject::Peers | Subject::Ranges => ListOf::Regions,
            Subject::Stores => ListOf::Stores,
            Subject::Logs | Subject::Tables => ListOf::Tables,
        }
    }
}

impl File<'_> {
    /// Takes in what a line of a table has brought.
    pub(super) fn table_event(&mut self, event: Event<'_>, line: u64) {
        match event {
            Event::Row(row) => drop(self.row(row, line)),
            Event::Unreadable(row) => match Subject::of(row) {
                Some(subject) => self.note_unreadable(subject.list(), line),
                None => self.note_other(Kind::Table),
            },
            Event::End { header, is_whole } => {
                match Subject::of(header) {
                    Some(subject) if !is_whole => {
                        self.list = Some(subject.list());
                        self.note_cut(line);
                    }
                    Some(_) => self.note_replicas(header),
                    None => self.note_other(Kind::Table),
                }
                self.is_used |= self.has_replicas;
            }
        }
    }

    /// Notes a result of `tiflash_replica`. Whether it is uncut is known at the end of the file.
    pub(super) fn note_replicas(&mut self, row: PrintedRow<'_>) {
        self.has_replicas |= row.has("TABLE_ID")
            && row.has("REPLICA_COUNT")
            && !self.origin.is_filtered_query()
            // A masked file has this table whatever was given. Masked files of the first format
            // are known by the partition's column, which TiDB's table lacks.
            && !row.has("PARTITION_NAME");
    }

    /// Takes from a row what its columns give. Returns whether it is of a known result.
    pub(super) fn row(&mut self, row: PrintedRow<'_>, line: u64) -> bool {
        let Some(subject) = Subject::of(row) else {
            self.note_other(Kind::Table);
            return false;
        };
        (self.list, self.is_used) = (Some(subject.list()), true);
        let own = match subject {
            Subject::Peers => self.row_of_peer(row),
            Subject::Ranges => self.row_of_range(row),
            Subject::Stores => self.row_of_store(row),
            Subject::Logs => self.row_of_log(row),
            Subject::Tables => Some(()),
        };
        let of_table = self.row_of_table(row, line);
        if !row.is_whole() {
            self.note_cut(line);
        } else if own.and(of_table).is_none() {
            self.note_unreadable(if own.is_none() { subject.list() } else { ListOf::Tables }, line);
            if row.cells.iter().any(|cell| units::has_exponent(cell)) {
                self.note_cause(Cause::Exponent, line);
            }
        }
        true
    }

    /// `tables`, `partitions`, `tiflash_replica` and `tikv_region_status`; in old releases
    /// `tikv_region_peers`, too. `None` if a cell cannot be read.
    fn row_of_table(&mut self, row: PrintedRow<'_>, line: u64) -> Option<()> {
        let replicas = row.get("REPLICA_COUNT");
        // `partitions` has a row without an ID for each table that has none.
        let Some(id) = TABLE_IDS.iter().find_map(|column| row.get(column)) else {
            return replicas.is_none().then_some(());
        };
        let id = TableId(units::integer(id)?);
        let is_view = row.get("TABLE_TYPE").is_some_and(|kind| kind != "BASE TABLE");
        if is_view || FIRST_IN_MEMORY <= id.0 {
            return Some(());
        }
        let database = row.string("TABLE_SCHEMA").or_else(|| row.string("DB_NAME"));
        if let (Some(database), Some(table)) = (database, row.string("TABLE_NAME")) {
            if [&database, &table].iter().any(|it| it.contains(char::REPLACEMENT_CHARACTER)) {
                self.note_cause(Cause::Garbled, line);
            }
            let is_real = self.masked == Masked::No;
            let name = Name { is_real, partition: row.string("PARTITION_NAME"), database, table };
            keep_max(&mut self.all.names, id, name);
        }
        let snapshot = &mut self.all.snapshot;
        if let Some(replicas) = replicas {
            let count = units::integer(replicas).filter(|count| *count <= pd::MEMBERS as u64)?;
            keep_max(&mut snapshot.tiflash_replicas, id, count);
            let labels = row.string("LOCATION_LABELS").unwrap_or_default();
            let labels = labels.split(',').map(str::trim).filter(|label| !label.is_empty());
            let labels = Vec::from_iter(labels.map(str::to_owned));
            if !labels.is_empty() {
                keep_max(&mut snapshot.tiflash_labels, id, labels);
            }
        } else if row.has("REPLICA_COUNT") && !row.has("PARTITION_NAME") {
            return None;
        }
        if let (Some(_), Some(progress)) = (row.get("AVAILABLE"), row.get("PROGRESS")) {
            let progress_bp = units::basis_points(progress)?.min(10_000);
            let read = TiflashProgress { is_available: row.flag("AVAILABLE")?, progress_bp };
            let known = snapshot.tiflash_progress.entry(id).or_insert(read);
            *known = read.min(*known);
        }
        Some(())
    }

    /// `tikv_region_peers`.
    fn row_of_peer(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let region = RegionId(row.number("REGION_ID")?);
        let (id, store) = (PeerId(row.number("PEER_ID")?), StoreId(row.number("STORE_ID")?));
        // A column may be absent, but a cell must be readable.
        let flag = |name: &str| row.cell(name).map_or(Some(None), |_| row.flag(name).map(Some));
        let (is_learner, is_leader) = (flag("IS_LEARNER")?, flag("IS_LEADER")?);
        let status = row.cell("STATUS");
        if status.is_some_and(|status| !matches!(status, "NORMAL" | "DOWN" | "PENDING")) {
            return None;
        }
        let found = self.rows.entry(region).or_insert_with(|| Found {
            has_marks: true,
            is_from_rows: true,
            ..Found::new(pd::members(region, Vec::new()), Detail::Rows)
        });
        // Old releases have a row for each index of a table.
        if found.region.peer(id).is_some() || pd::MEMBERS < found.region.peers.len() {
            return Some(());
        }
        found.has_roles &= is_learner.is_some();
        found.has_marks &= is_leader.is_some() && status.is_some();
        let role = if is_learner == Some(true) { PeerRole::Learner } else { PeerRole::Voter };
        found.region.peers.push(Peer { id, store, role });
        if is_leader == Some(true) {
            found.leader = Some(id);
        }
        match status {
            Some("DOWN") => found.down.push((id, row.number("DOWN_SECONDS"))),
            Some("PENDING") => found.pending.push(id),
            Some(_) | None => {}
        }
        Some(())
    }

    /// `tikv_region_status`, which has a row for each table and index in a Region.
    fn row_of_range(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let key = |name: &str| pd::hex_key(row.cell(name)?.as_bytes());
        let number = |name: &str| if row.has(name) { row.number(name) } else { Some(0) };
        let (version, conf_ver) = (number("EPOCH_VERSION")?, number("EPOCH_CONF_VER")?);
        let (start, end) = (key("START_KEY")?, key("END_KEY")?);
        if !end.is_empty() && end <= start {
            return None;
        }
        let range = Range { epoch: RegionEpoch { version, conf_ver }, start, end };
        keep_max(&mut self.all.ranges, RegionId(row.number("REGION_ID")?), range);
        Some(())
    }

    /// `tikv_store_status`.
    fn row_of_store(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let (id, address) = (StoreId(row.number("STORE_ID")?), row.string("ADDRESS")?);
        let mut store = pd::labeled_store(id, address.clone(), None);
        let mut labels = row.get("LABEL").unwrap_or_default().as_bytes();
        store.has_labels = labels == b"null";
        if labels.starts_with(b"[") {
            json::read(&mut Source::new(&mut labels), &mut Tape::default(), &mut |value| {
                if value.is_outermost() {
                    store = pd::labeled_store(id, address.clone(), Some(value));
                }
                false
            });
        }
        store.status = pd::store_status(row.get("STORE_STATE_NAME").unwrap_or_default());
        store.version = pd::version(&row.string("VERSION").unwrap_or_default());
        store.region_count = row.number("REGION_COUNT");
        store.leader_count = row.number("LEADER_COUNT");
        let size = |name: &str| row.get(name).and_then(units::mib);
        store.space = pd::space(size("CAPACITY"), size("AVAILABLE"), row.number("REGION_SIZE"));
        store.is_unreported = row.get("CAPACITY") == Some("0B");
        self.all.stores.add(store, row.millis("LAST_HEARTBEAT_TS"));
        Some(())
    }

    /// How far a log is, as [`Snapshot::write`](crate::Snapshot::write) writes it.
    fn row_of_log(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let replica = (RegionId(row.number("REGION_ID")?), StoreId(row.number("STORE_ID")?));
        let log = LogPosition {
            term: row.number("TERM")?,
            last_index: row.number("LAST_INDEX")?,
            commit: row.number("COMMIT_INDEX")?,
            applied: row.number("APPLIED_INDEX")?,
        };
        keep_max(&mut self.all.snapshot.logs, replica, log);
        Some(())
    }
}
