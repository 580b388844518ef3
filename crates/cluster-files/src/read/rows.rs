//! Reads rows of TiDB's `information_schema`, whether they were saved as a table, CSV or JSON.
//!
//! The columns tell which query a row is from. The `read_...` methods return `None` if a cell that
//! they need cannot be read.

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

/// A table's name. Of two names for one ID, the greater is kept: a real one rather than that of a
/// masked file, then one with a partition.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Name {
    is_real: bool,
    pub(super) partition: Option<String>,
    pub(super) database: String,
    pub(super) table: String,
}

/// What an SQL result lists.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    Peers,
    Ranges,
    Stores,
    Logs,
    Tables,
}

impl Subject {
    /// Recognises a result by its columns. `None` for one that is of no use.
    fn of(row: PrintedRow<'_>) -> Option<Subject> {
        let has_all = |columns: &[&str]| columns.iter().all(|column| row.has(column));
        let has_table_id = || TABLE_IDS.iter().any(|column| row.has(column));
        if has_all(&["REGION_ID", "PEER_ID", "STORE_ID"]) {
            Some(Subject::Peers)
        } else if has_all(&["REGION_ID", "START_KEY", "END_KEY"]) && !row.has("LEADER_ID") {
            // `LEADER_ID` would show `SHOW TABLE … REGIONS`, whose keys are not in hexadecimal.
            Some(Subject::Ranges)
        } else if has_all(&["STORE_ID", "ADDRESS"]) {
            Some(Subject::Stores)
        } else if has_all(&["REGION_ID", "STORE_ID", "TERM", "LAST_INDEX"]) {
            Some(Subject::Logs)
        } else if has_table_id() && (row.has("TABLE_NAME") || row.has("REPLICA_COUNT")) {
            Some(Subject::Tables)
        } else {
            None
        }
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
    /// Handles a row, or the end of a table, that the table parser found in this line.
    pub(super) fn table_event(&mut self, event: Event<'_>, line: u64) {
        match event {
            Event::Row(row) => {
                self.row(row, line);
            }
            Event::Unreadable(row) => match Subject::of(row) {
                Some(kind) => self.note_unreadable(kind.list(), line),
                None => self.note_other(Kind::Table),
            },
            Event::End { header, is_complete } => {
                match Subject::of(header) {
                    Some(kind) if !is_complete => {
                        self.list = Some(kind.list());
                        self.note_cut(line);
                    }
                    Some(_) => self.note_replicas(header),
                    None => self.note_other(Kind::Table),
                }
                self.is_used |= self.has_replicas;
            }
        }
    }

    /// Notes whether these columns are those of an unfiltered result of `tiflash_replica`. Whether
    /// the result is complete is known only at the end of the file.
    pub(super) fn note_replicas(&mut self, row: PrintedRow<'_>) {
        self.has_replicas |= row.has("TABLE_ID")
            && row.has("REPLICA_COUNT")
            && !self.origin.is_filtered_query()
            // A masked file has this table whatever was given. Masked files of the first format
            // are known by the partition's column, which TiDB's table lacks.
            && !row.has("PARTITION_NAME");
    }

    /// Adds what a row's columns give, or notes that it is cut or unreadable. Returns whether it
    /// belongs to a known kind of result.
    pub(super) fn row(&mut self, row: PrintedRow<'_>, line: u64) -> bool {
        let Some(kind) = Subject::of(row) else {
            self.note_other(Kind::Table);
            return false;
        };
        self.list = Some(kind.list());
        self.is_used = true;

        let entry = match kind {
            Subject::Peers => self.row_of_peer(row),
            Subject::Ranges => self.row_of_range(row),
            Subject::Stores => self.row_of_store(row),
            Subject::Logs => self.row_of_log(row),
            Subject::Tables => Some(()),
        };
        // Results about Regions may name tables, too.
        let table = self.row_of_table(row, line);

        if !row.is_whole() {
            self.note_cut(line);
        } else if entry.is_none() || table.is_none() {
            let list = if entry.is_none() { kind.list() } else { ListOf::Tables };
            self.note_unreadable(list, line);
            if row.cells.iter().any(|cell| units::has_exponent(cell)) {
                self.note_cause(Cause::Exponent, line);
            }
        }
        true
    }

    /// Reads a table's name and TiFlash replicas from a row of `tables`, `partitions`,
    /// `tiflash_replica` or `tikv_region_status`, and in old releases `tikv_region_peers`.
    fn row_of_table(&mut self, row: PrintedRow<'_>, line: u64) -> Option<()> {
        let Some(id) = TABLE_IDS.iter().find_map(|column| row.get(column)) else {
            // `partitions` has a row without an ID for each unpartitioned table. A replica count
            // is useless without one.
            return if row.get("REPLICA_COUNT").is_some() { None } else { Some(()) };
        };
        let id = units::integer(id)?;
        let is_view = row.get("TABLE_TYPE").is_some_and(|kind| kind != "BASE TABLE");
        if is_view || id >= FIRST_IN_MEMORY {
            return Some(());
        }

        let database = row.string("TABLE_SCHEMA").or_else(|| row.string("DB_NAME"));
        if let (Some(database), Some(table)) = (database, row.string("TABLE_NAME")) {
            if [&database, &table].iter().any(|name| name.contains(char::REPLACEMENT_CHARACTER)) {
                self.note_cause(Cause::Garbled, line);
            }
            let is_real = self.masked == Masked::No;
            let name = Name { is_real, partition: row.string("PARTITION_NAME"), database, table };
            keep_max(&mut self.all.names, TableId(id), name);
        }
        self.read_tiflash_columns(TableId(id), row)
    }

    /// Reads a table's TiFlash replica count, location labels and progress, if the row has them.
    fn read_tiflash_columns(&mut self, id: TableId, row: PrintedRow<'_>) -> Option<()> {
        let snapshot = &mut self.all.snapshot;
        if let Some(replicas) = row.get("REPLICA_COUNT") {
            let count = units::integer(replicas).filter(|count| *count <= pd::MEMBERS as u64)?;
            keep_max(&mut snapshot.tiflash_replicas, id, count);
            let labels = row.string("LOCATION_LABELS").unwrap_or_default();
            let labels = labels.split(',').map(str::trim).filter(|label| !label.is_empty());
            let labels = Vec::from_iter(labels.map(str::to_owned));
            if !labels.is_empty() {
                keep_max(&mut snapshot.tiflash_labels, id, labels);
            }
        } else if row.has("REPLICA_COUNT") && !row.has("PARTITION_NAME") {
            // The count may be NULL only in a masked file, whose rows have both columns.
            return None;
        }

        if row.get("AVAILABLE").is_some()
            && let Some(fraction) = row.get("PROGRESS")
        {
            let progress_bp = units::basis_points(fraction)?.min(10_000);
            let progress = TiflashProgress { is_available: row.flag("AVAILABLE")?, progress_bp };
            // Of several rows for one table, the worst counts.
            let worst = snapshot.tiflash_progress.entry(id).or_insert(progress);
            *worst = progress.min(*worst);
        }
        Some(())
    }

    /// Adds a row of `tikv_region_peers` to its Region as one peer.
    fn row_of_peer(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let region = RegionId(row.number("REGION_ID")?);
        let id = PeerId(row.number("PEER_ID")?);
        let store = StoreId(row.number("STORE_ID")?);
        // These columns may be absent, but a cell that is there must be readable.
        let optional_flag = |name: &str| match row.cell(name) {
            Some(_) => row.flag(name).map(Some),
            None => Some(None),
        };
        let is_learner = optional_flag("IS_LEARNER")?;
        let is_leader = optional_flag("IS_LEADER")?;
        let status = row.cell("STATUS");
        if status.is_some_and(|status| !matches!(status, "NORMAL" | "DOWN" | "PENDING")) {
            return None;
        }

        let parsed = self.rows.entry(region).or_insert_with(|| Found {
            has_marks: true,
            is_from_rows: true,
            ..Found::new(pd::members(region, Vec::new()), Detail::Rows)
        });
        // Old releases repeat a peer for each index of a table. A Region with too many peers is
        // rejected at the end of the file.
        if parsed.region.peer(id).is_some() || parsed.region.peers.len() > pd::MEMBERS {
            return Some(());
        }

        parsed.has_roles &= is_learner.is_some();
        parsed.has_marks &= is_leader.is_some() && status.is_some();
        let role = if is_learner == Some(true) { PeerRole::Learner } else { PeerRole::Voter };
        parsed.region.peers.push(Peer { id, store, role });
        if is_leader == Some(true) {
            parsed.leader = Some(id);
        }
        match status {
            Some("DOWN") => parsed.down.push((id, row.number("DOWN_SECONDS"))),
            Some("PENDING") => parsed.pending.push(id),
            Some(_) | None => {}
        }
        Some(())
    }

    /// Reads a Region's key range and epoch from a row of `tikv_region_status`, which has a row
    /// for each table and index in a Region.
    fn row_of_range(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let key = |name: &str| pd::hex_key(row.cell(name)?.as_bytes());
        let number_or_zero = |name: &str| if row.has(name) { row.number(name) } else { Some(0) };
        let version = number_or_zero("EPOCH_VERSION")?;
        let conf_ver = number_or_zero("EPOCH_CONF_VER")?;
        let start = key("START_KEY")?;
        let end = key("END_KEY")?;
        // No Region has an empty range.
        if !end.is_empty() && end <= start {
            return None;
        }
        let range = Range { epoch: RegionEpoch { version, conf_ver }, start, end };
        keep_max(&mut self.all.ranges, RegionId(row.number("REGION_ID")?), range);
        Some(())
    }

    /// Reads a store from a row of `tikv_store_status`.
    fn row_of_store(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let id = StoreId(row.number("STORE_ID")?);
        let address = row.string("ADDRESS")?;
        let mut store = pd::labeled_store(id, address.clone(), None);

        // `LABEL` is a JSON list, or `null` for a store that is known to have no labels.
        let mut labels = row.get("LABEL").unwrap_or_default().as_bytes();
        store.has_labels = labels == b"null";
        if labels.starts_with(b"[") {
            json::read(&mut Source::new(&mut labels), &mut Tape::default(), &mut |value| {
                if value.is_outermost() {
                    store = pd::labeled_store(id, address.clone(), Some(value));
                }
                // Consume nothing, so that the labels are still in the list when it is offered.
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

    /// Reads a replica's Raft log position, as [`Snapshot::write`](crate::Snapshot::write) writes
    /// it.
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
