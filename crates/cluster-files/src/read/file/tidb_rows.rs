//! Reads rows of TiDB's `information_schema`, whether they were saved as a table, CSV or JSON.
//!
//! The columns tell which query a row is from. The `read_...` methods return `None` if a cell that
//! they need cannot be read.
//!
//! A row or table is *cut* if a part of it is missing. A *masked* file is an anonymised export that
//! this crate has written, with tables in the same form.

use sim::region::{Key, Peer, PeerRole, RegionEpoch};
use sim::store::StoreStatus;
use sim::{PeerId, RegionId, StoreId, TableId};

use super::json_values::MaskedState;
use crate::problem::{ContentKind, DamageCause, ListKind};
use crate::read::file::FileParser;
use crate::read::insert_max;
use crate::read::parsed_region::{ParsedRegion, RegionDetailLevel, RegionRange};
use crate::read::pd_ctl::pd;
use crate::read::syntax::json::{self, Tape};
use crate::read::syntax::source::ByteSource;
use crate::read::syntax::table::{PrintedRow, TableEvent};
use crate::read::syntax::units;
use crate::{LogPosition, Store, TiflashProgress};

/// TiDB gives its in-memory tables IDs from here on. They have no keys. TiDB: `SystemSchemaIDFlag`.
const FIRST_IN_MEMORY_TABLE_ID: u64 = 1 << 62;

/// The columns with the ID that a table's keys have, the most exact first.
const TABLE_ID_COLUMNS: [&str; 4] =
    ["TIDB_PARTITION_ID", "PARTITION_ID", "TIDB_TABLE_ID", "TABLE_ID"];

/// A table's name. Of two names for one ID, the greater is kept: a real one rather than that of a
/// masked file, then one with a partition.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ParsedTableName {
    is_real: bool,
    pub(crate) partition: Option<String>,
    pub(crate) database: String,
    pub(crate) table: String,
}

/// The kind of rows in an SQL result.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SqlResultKind {
    Peers,
    Ranges,
    Stores,
    Logs,
    Tables,
}

impl SqlResultKind {
    /// Recognises a result by its columns. `None` for one that is of no use.
    fn from_columns(row: PrintedRow<'_>) -> Option<SqlResultKind> {
        let has_all = |columns: &[&str]| columns.iter().all(|column| row.has_column(column));
        let has_table_id = || TABLE_ID_COLUMNS.iter().any(|column| row.has_column(column));
        if has_all(&["REGION_ID", "PEER_ID", "STORE_ID"]) {
            Some(SqlResultKind::Peers)
        } else if has_all(&["REGION_ID", "START_KEY", "END_KEY"]) && !row.has_column("LEADER_ID") {
            // `LEADER_ID` would show `SHOW TABLE … REGIONS`, whose keys are not in hexadecimal.
            Some(SqlResultKind::Ranges)
        } else if has_all(&["STORE_ID", "ADDRESS"]) || has_all(&["STORE_ID", "STORE_STATE_NAME"]) {
            Some(SqlResultKind::Stores)
        } else if has_all(&["REGION_ID", "STORE_ID", "TERM", "LAST_INDEX"]) {
            Some(SqlResultKind::Logs)
        } else if has_table_id()
            && (row.has_column("TABLE_NAME") || row.has_column("REPLICA_COUNT"))
        {
            Some(SqlResultKind::Tables)
        } else {
            None
        }
    }

    fn list_kind(self) -> ListKind {
        match self {
            SqlResultKind::Peers | SqlResultKind::Ranges => ListKind::Regions,
            SqlResultKind::Stores => ListKind::Stores,
            SqlResultKind::Logs | SqlResultKind::Tables => ListKind::Tables,
        }
    }
}

impl FileParser<'_> {
    /// Handles a row, or the end of a table, that the table parser found in this line.
    pub(crate) fn handle_table_event(&mut self, event: TableEvent<'_>, line: u64) {
        match event {
            TableEvent::Row(row) => {
                self.handle_row(row, line);
            }
            TableEvent::Unreadable(row) => match SqlResultKind::from_columns(row) {
                Some(kind) => self.note_unreadable(kind.list_kind(), line),
                None => self.note_unused(ContentKind::Table),
            },
            TableEvent::End { header, is_complete, has_closing_line } => {
                match SqlResultKind::from_columns(header) {
                    Some(kind) if !is_complete => {
                        self.current_list = Some(kind.list_kind());
                        self.note_cut(line);
                    }
                    Some(_) => self.note_tiflash_replica_result(header, has_closing_line),
                    None => self.note_unused(ContentKind::Table),
                }
            }
        }
    }

    /// Notes whether these columns are those of an unfiltered result of `tiflash_replica`. Whether
    /// the result is complete is known only at the end of the file, and only if its form
    /// `shows_end`: no other answer tells how many rows it has.
    pub(crate) fn note_tiflash_replica_result(&mut self, row: PrintedRow<'_>, shows_end: bool) {
        let is_result = row.has_column("TABLE_ID")
            && row.has_column("REPLICA_COUNT")
            && !self.origin.is_filtered_query()
            // A masked file has these columns even if the original input had no such result. It is
            // recognised by `PARTITION_NAME`, which TiDB's `tiflash_replica` lacks.
            && !row.has_column("PARTITION_NAME");
        // A result without rows is no unknown content.
        self.is_used |= is_result;
        self.has_tiflash_replicas |= is_result && shows_end;
    }

    /// Adds what a row's columns give, or notes that it is cut or unreadable. Returns whether it
    /// belongs to a known kind of result.
    pub(crate) fn handle_row(&mut self, row: PrintedRow<'_>, line: u64) -> bool {
        let Some(kind) = SqlResultKind::from_columns(row) else {
            self.note_unused(ContentKind::Table);
            return false;
        };
        self.current_list = Some(kind.list_kind());
        self.is_used = true;

        let entry_result = match kind {
            SqlResultKind::Peers => self.read_peer_row(row),
            SqlResultKind::Ranges => self.read_range_row(row),
            SqlResultKind::Stores => self.read_store_row(row),
            SqlResultKind::Logs => self.read_log_position_row(row),
            // A list of tables has only the columns that are read below.
            SqlResultKind::Tables => Some(()),
        };
        // Results about Regions may name tables, too.
        let table_result = self.read_table_columns(row, line);

        if !row.is_complete() {
            self.note_cut(line);
        } else if entry_result.is_none() || table_result.is_none() {
            let list = if entry_result.is_none() { kind.list_kind() } else { ListKind::Tables };
            self.note_unreadable(list, line);
            if row.cells.iter().any(|cell| units::has_exponent(cell)) {
                self.note_damage(DamageCause::Exponent, line);
            }
        }
        true
    }

    /// Reads a table's name and TiFlash replicas from a row of `tables`, `partitions`,
    /// `tiflash_replica` or `tikv_region_status`, and in old releases `tikv_region_peers`.
    fn read_table_columns(&mut self, row: PrintedRow<'_>, line: u64) -> Option<()> {
        let Some(id) = TABLE_ID_COLUMNS.iter().find_map(|column| row.get(column)) else {
            // A row without an ID is normal: `partitions` has one for each unpartitioned table. It
            // is unreadable only if it has a replica count, which then belongs to no known table.
            return if row.get("REPLICA_COUNT").is_some() { None } else { Some(()) };
        };
        let id = units::parse_integer(id)?;
        let is_view = row.get("TABLE_TYPE").is_some_and(|kind| kind != "BASE TABLE");
        // Views and in-memory tables have no keys, and so no Regions.
        if is_view || id >= FIRST_IN_MEMORY_TABLE_ID {
            return Some(());
        }

        let database = row.string("TABLE_SCHEMA").or_else(|| row.string("DB_NAME"));
        if let (Some(database), Some(table)) = (database, row.string("TABLE_NAME")) {
            // A replacement character shows that the file was saved in a wrong encoding.
            if [&database, &table].iter().any(|name| name.contains(char::REPLACEMENT_CHARACTER)) {
                self.note_damage(DamageCause::Garbled, line);
            }
            // A masked file has made-up names, which must not replace real ones.
            let is_real = self.masked_state == MaskedState::Unmasked;
            let name = ParsedTableName {
                is_real,
                partition: row.string("PARTITION_NAME"),
                database,
                table,
            };
            insert_max(&mut self.reader.table_names, TableId(id), name);
        }
        self.read_tiflash_columns(TableId(id), row)
    }

    /// Reads a table's TiFlash replica count, location labels and progress, if the row has them.
    fn read_tiflash_columns(&mut self, id: TableId, row: PrintedRow<'_>) -> Option<()> {
        let snapshot = &mut self.reader.snapshot;
        if let Some(replicas) = row.get("REPLICA_COUNT") {
            let count =
                units::parse_integer(replicas).filter(|count| *count <= pd::MAX_PEERS as u64)?;
            insert_max(&mut snapshot.tiflash_replicas, id, count);
            let labels = row.string("LOCATION_LABELS").unwrap_or_default();
            let labels = labels.split(',').map(str::trim).filter(|label| !label.is_empty());
            let labels: Vec<_> = labels.map(str::to_owned).collect();
            if !labels.is_empty() {
                insert_max(&mut snapshot.tiflash_labels, id, labels);
            }
        } else if row.has_column("REPLICA_COUNT") && !row.has_column("PARTITION_NAME") {
            // A NULL count makes the row unreadable. It is normal only in a masked file, which is
            // recognised by its `PARTITION_NAME` column.
            return None;
        }

        // A replica that is not available is incomplete, even if its progress is missing.
        let is_unavailable = row.flag("AVAILABLE") == Some(false);
        let progress = row.get("PROGRESS").or(is_unavailable.then_some("0"));
        if row.get("AVAILABLE").is_some()
            && let Some(fraction) = progress
        {
            // Basis points are ten-thousandths, so this limits the progress to 100%.
            let progress_bp = units::parse_basis_points(fraction)?.min(10_000);
            let progress = TiflashProgress { is_available: row.flag("AVAILABLE")?, progress_bp };
            // Of several rows for one table, the worst counts.
            let worst = snapshot.tiflash_progress.entry(id).or_insert(progress);
            *worst = progress.min(*worst);
        }
        Some(())
    }

    /// Adds a row of `tikv_region_peers` to its Region as one peer.
    fn read_peer_row(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let region = RegionId(row.number("REGION_ID")?);
        let id = PeerId(row.number("PEER_ID")?);
        let store = StoreId(row.number("STORE_ID")?);
        // These columns may be absent, which gives `Some(None)`. An unreadable cell gives `None`.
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

        // The Region's first row creates it.
        let parsed = self.regions_from_rows.entry(region).or_insert_with(|| ParsedRegion {
            has_peer_status: true,
            is_from_rows: true,
            ..ParsedRegion::new(
                pd::region_without_range(region, Vec::new()),
                RegionDetailLevel::PeerRows,
            )
        });
        // Old releases repeat a peer for each index of a table. A Region with too many peers is
        // rejected at the end of the file.
        if parsed.region.peer(id).is_some() || parsed.region.peers.len() > pd::MAX_PEERS {
            return Some(());
        }

        // The Region's roles and peer status are known only if each of its rows has the columns.
        parsed.has_roles &= is_learner.is_some();
        parsed.has_peer_status &= is_leader.is_some() && status.is_some();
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
    fn read_range_row(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let key = |name: &str| Key::from_hex(row.cell(name)?);
        // A query may leave out the epoch, and then the Region gets the lowest one.
        let number_or_zero =
            |name: &str| if row.has_column(name) { row.number(name) } else { Some(0) };
        let version = number_or_zero("EPOCH_VERSION")?;
        let conf_ver = number_or_zero("EPOCH_CONF_VER")?;
        let start = key("START_KEY")?;
        let end = key("END_KEY")?;
        // No Region has an empty range.
        if !end.is_empty() && end <= start {
            return None;
        }
        let range = RegionRange { epoch: RegionEpoch { version, conf_ver }, start, end };
        insert_max(&mut self.reader.ranges, RegionId(row.number("REGION_ID")?), range);
        Some(())
    }

    /// Reads a store from a row of `tikv_store_status`.
    fn read_store_row(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let mut store = store_from_row(row)?;
        store.status = pd::parse_store_status(row.get("STORE_STATE_NAME").unwrap_or_default());
        // The simulator's console prints words in this column, and they name no release.
        let version =
            row.string("VERSION").filter(|text| text.contains(|c: char| c.is_ascii_digit()));
        store.version = pd::normalize_version(&version.unwrap_or_default());
        store.region_count = row.number("REGION_COUNT");
        store.leader_count = row.number("LEADER_COUNT");
        let size = |name: &str| row.get(name).and_then(units::parse_mib);
        store.space =
            pd::disk_space(size("CAPACITY"), size("AVAILABLE"), row.number("REGION_SIZE"));
        // PD shows this capacity until the store's first heartbeat to the current leader.
        store.is_unreported = row.get("CAPACITY") == Some("0B");
        if self.origin.is_filtered_query() {
            self.reader.stores.has_filtered_list |= store.status == Some(StoreStatus::Up);
        } else {
            self.reader.stores.has_whole_answer = true;
        }
        self.reader.stores.add(store, row.datetime_ms("LAST_HEARTBEAT_TS"));
        Some(())
    }

    /// Reads a replica's Raft log position, as [`write`](crate::write()) writes
    /// it.
    fn read_log_position_row(&mut self, row: PrintedRow<'_>) -> Option<()> {
        let replica = (RegionId(row.number("REGION_ID")?), StoreId(row.number("STORE_ID")?));
        let log = LogPosition {
            term: row.number("TERM")?,
            last_index: row.number("LAST_INDEX")?,
            commit: row.number("COMMIT_INDEX")?,
            applied: row.number("APPLIED_INDEX")?,
        };
        insert_max(&mut self.reader.snapshot.log_positions, replica, log);
        Some(())
    }
}

/// The store in a row of `tikv_store_status`, with only its ID, address and labels.
fn store_from_row(row: PrintedRow<'_>) -> Option<Store> {
    let id = StoreId(row.number("STORE_ID")?);
    let address = if row.has_column("ADDRESS") { row.string("ADDRESS")? } else { String::new() };
    // Begin without labels, and rebuild the store below if the row has some.
    let mut store = pd::store_with_labels(id, address.clone(), None);

    // `LABEL` is a JSON list, or `null` for a store that is known to have no labels.
    let mut labels = row.get("LABEL").unwrap_or_default().as_bytes();
    store.has_labels = labels == b"null";
    if labels.starts_with(b"[") {
        // The parser passes each label to the callback, and last the whole list.
        json::read(&mut ByteSource::new(&mut labels), &mut Tape::default(), &mut |value| {
            if value.is_outermost() {
                store = pd::store_with_labels(id, address.clone(), Some(value));
            }
            // Consume nothing, since a consumed label would be removed from the list.
            false
        });
    }
    Some(store)
}
