//! The output of SQL statements, as the mysql client prints it: mainly TiDB's `information_schema`
//! tables on stores, Regions and TiFlash replicas. A `Column` is a name, and whether the column is
//! numeric. Every cell is a string.
//! TiDB: `pkg/executor/infoschema_reader.go`, `pkg/executor/show.go`.

use serde_json::json;
use sim::sorted::{SortedSet, StableSort};
use std::cmp::Ordering;

use commands::{Select, SqlComparison};
use sim::clients::ReadFrom;
use sim::pd::records::region_tree::RegionInfo;
use sim::policy::PlacementPolicy;
use sim::region::{Key, PeerRole};
use sim::store::StoreState;
use sim::tidb::Table;
use sim::tidb::infoschema::{Column, InfoTable};
use sim::{Cluster, Event, EventKind, Millis, Refusal, TableCommand, TableId, TableScope};
use text::Lang;

use super::pd::pd_unavailable_error;
use super::precheck::health_check;
use super::store::{AllStoreStatistics, balance_fields, format_size, labels};
use crate::WallClock;

type SqlRow = Vec<String>;

const NULL: &str = "NULL";

/// Stands in a cell whose value the simulation does not know. An empty cell would be an answer.
const NOT_MODELLED: &str = "not modelled";

const TABLE_REGIONS: [Column; 13] = [
    ("REGION_ID", true),
    ("START_KEY", false),
    ("END_KEY", false),
    ("LEADER_ID", true),
    ("LEADER_STORE_ID", true),
    ("PEERS", false),
    ("SCATTERING", true),
    ("WRITTEN_BYTES", true),
    ("READ_BYTES", true),
    ("APPROXIMATE_SIZE(MB)", true),
    ("APPROXIMATE_KEYS", true),
    ("SCHEDULING_CONSTRAINTS", false),
    ("SCHEDULING_STATE", false),
];

/// Runs a `SELECT … FROM information_schema.…`. Strings are compared without regard to case.
///
/// # Errors
/// The table's data comes from PD, and PD is unavailable.
pub fn select(cluster: &Cluster, select: &Select) -> Result<String, String> {
    let table_columns = select.table.columns();
    let mut rows = all_rows(cluster, select.table)?;

    // WHERE and ORDER BY may use any column of the table.
    for (column, comparison, value) in &select.conditions {
        rows.retain(|row| satisfies(&row[*column], *comparison, value));
    }
    if let Some((column, is_descending)) = select.order {
        let (_, is_numeric) = table_columns[column];
        rows.stable_sort_by(|a, b| {
            let ordering = compare_cells(&a[column], &b[column], is_numeric);
            if is_descending { ordering.reverse() } else { ordering }
        });
    }

    // Keep only the selected columns.
    let is_select_star = select.columns.is_empty() && !select.count;
    let selected: Vec<usize> =
        if is_select_star { (0..table_columns.len()).collect() } else { select.columns.clone() };
    let mut columns: Vec<Column> = selected.iter().map(|column| table_columns[*column]).collect();
    let project = |row: &SqlRow| selected.iter().map(|column| row[*column].clone()).collect();
    let mut rows: Vec<SqlRow> = rows.iter().map(project).collect();

    // COUNT(*) groups by the other selected columns, if there are any.
    if select.count {
        columns.push(("COUNT(*)", true));
        rows = if selected.is_empty() {
            vec![vec![rows.len().to_string()]]
        } else {
            group_and_count(rows)
        };
    }
    if select.distinct {
        let mut seen = SortedSet::new();
        rows.retain(|row| seen.insert(row.clone()));
    }
    rows.truncate(select.limit.and_then(|limit| limit.try_into().ok()).unwrap_or(usize::MAX));
    Ok(format_result_set(&columns, &rows, select.vertical))
}

/// All rows of a table, or TiDB's error if they come from PD and PD is unavailable.
fn all_rows(cluster: &Cluster, table: InfoTable) -> Result<Vec<SqlRow>, String> {
    match table {
        InfoTable::TiflashReplica => {}
        InfoTable::TikvRegionPeers | InfoTable::TikvRegionStatus | InfoTable::TikvStoreStatus => {
            require_pd(cluster)?;
        }
    }
    Ok(match table {
        InfoTable::TiflashReplica => tiflash_replicas(cluster),
        InfoTable::TikvRegionPeers => region_peers(cluster),
        InfoTable::TikvRegionStatus => region_status(cluster),
        InfoTable::TikvStoreStatus => store_status(cluster),
    })
}

/// Merges equal rows into one, and appends their count as a last cell.
fn group_and_count(rows: Vec<SqlRow>) -> Vec<SqlRow> {
    let mut groups: Vec<(SqlRow, u64)> = Vec::new();
    for row in rows {
        match groups.iter_mut().find(|(group, _)| *group == row) {
            Some((_, count)) => *count += 1,
            None => groups.push((row, 1)),
        }
    }
    let with_count = |(mut row, count): (SqlRow, u64)| {
        row.push(count.to_string());
        row
    };
    groups.into_iter().map(with_count).collect()
}

/// Whether a cell satisfies a `WHERE` condition. As in SQL, NULL satisfies none.
fn satisfies(cell: &str, comparison: SqlComparison, value: &str) -> bool {
    if cell == NULL {
        return false;
    }
    let order = || compare_cells(cell, value, parse_decimal(cell).is_some());
    match comparison {
        SqlComparison::Equal => order().is_eq(),
        SqlComparison::NotEqual => order().is_ne(),
        SqlComparison::Less => order().is_lt(),
        SqlComparison::AtMost => order().is_le(),
        SqlComparison::Greater => order().is_gt(),
        SqlComparison::AtLeast => order().is_ge(),
        SqlComparison::In => {
            value.split(',').any(|value| satisfies(cell, SqlComparison::Equal, value))
        }
        SqlComparison::Like => is_like(&cell.to_ascii_lowercase(), &value.to_ascii_lowercase()),
    }
}

/// Compares as numbers if `is_numeric` and both cells are numbers, or else as caseless strings.
fn compare_cells(a: &str, b: &str, is_numeric: bool) -> Ordering {
    if is_numeric
        && let Some(a) = parse_decimal(a)
        && let Some(b) = parse_decimal(b)
    {
        return a.cmp(&b);
    }
    a.to_ascii_lowercase().cmp(&b.to_ascii_lowercase())
}

/// Splits an unsigned decimal number into its whole part and its decimals. The pair sorts like the
/// number, which keeps a float parser out of the wasm download.
fn parse_decimal(text: &str) -> Option<(u64, &str)> {
    let (whole, decimals) = text.split_once('.').unwrap_or((text, ""));
    if !decimals.bytes().all(|digit| digit.is_ascii_digit()) {
        return None;
    }
    Some((whole.parse().ok()?, decimals.trim_end_matches('0')))
}

/// SQL's `LIKE`: whether `text` matches a pattern in which `%` stands for any string.
fn is_like(text: &str, pattern: &str) -> bool {
    let Some((prefix, rest_of_pattern)) = pattern.split_once('%') else { return text == pattern };
    let Some(rest) = text.strip_prefix(prefix) else { return false };
    // Try every position at which the `%` could end.
    let mut positions = rest.char_indices().map(|(position, _)| position).chain([rest.len()]);
    positions.any(|position| is_like(&rest[position..], rest_of_pattern))
}

fn require_pd(cluster: &Cluster) -> Result<(), String> {
    match pd_unavailable_error(cluster) {
        None => Ok(()),
        Some(_) => Err("ERROR 9001 (HY000): PD server timeout".to_owned()),
    }
}

/// TiDB's reply to an `ALTER TABLE … SET TIFLASH REPLICA` that it has just accepted. If the change
/// is held back until the table is healthy, the reply includes the table's health check.
pub(super) fn set_replica_reply(cluster: &Cluster, name: &str, lang: Lang) -> String {
    match cluster.tidb().table(name).and_then(|table| table.held_replica_count) {
        None => QUERY_OK.to_owned(),
        Some(_) => {
            let note = "Note 1105: the change is deferred until the table is healthy";
            let health = health_check(cluster, name, lang);
            format!("Query OK, 0 rows affected, 1 warning\n{note}\n{health}")
        }
    }
}

/// TiDB's reply to an `ALTER DATABASE … SET TIFLASH REPLICA` that it has just accepted. It skips
/// the tables that already have this count and these labels. TiDB: `ModifySchemaSetTiFlashReplica`.
pub(super) fn database_replicas_reply(cluster: &Cluster, database: &TableScope) -> String {
    let total = cluster.tidb().tables().filter(|table| database.contains(&table.name)).count();
    let newest_first = cluster.events().iter().rev().map(|event| &event.kind);
    let effects = newest_first.take_while(|kind| !matches!(kind, EventKind::Commanded(_)));
    let is_change = |kind: &&EventKind| {
        matches!(kind, EventKind::ReplicaRuleSet { .. } | EventKind::ReplicaChangeHeld { .. })
    };
    let changed = effects.filter(is_change).count();
    let skipped = total.saturating_sub(changed);
    format!("{QUERY_OK}\nIn total {total} tables: {changed} succeed, 0 failed, {skipped} skipped")
}

/// The columns in the result of `SPLIT TABLE`.
const SPLIT_COLUMNS: [Column; 2] = [("TOTAL_SPLIT_REGION", true), ("SCATTER_FINISH_RATIO", true)];

/// TiDB's reply to a statement about a table that has just been carried out. The reply depends on
/// the statement's effect, which the newest events show.
pub(super) fn table_command_reply(cluster: &Cluster, command: &TableCommand) -> String {
    let reply_for = |event: &Event| match &event.kind {
        EventKind::TableSplit { regions, .. } => {
            let scatter_ratio = u64::from(*regions > 0);
            Some(format_result_set(
                &SPLIT_COLUMNS,
                &[vec![regions.to_string(), scatter_ratio.to_string()]],
                false,
            ))
        }
        EventKind::TableCreated { .. } | EventKind::TableDropped { .. } => {
            Some(QUERY_OK.to_owned())
        }
        // Back at the statement itself: it has not created, dropped or split a table.
        EventKind::Commanded(_) => Some(plain_reply(command)),
        _ => None,
    };
    let reply = cluster.events().iter().rev().find_map(reply_for);
    reply.expect("every command leaves an event")
}

const QUERY_OK: &str = "Query OK, 0 rows affected";

/// The reply to a statement that has not created, dropped or split a table. For `CREATE TABLE` and
/// `DROP TABLE` this means that `IF [NOT] EXISTS` applied, which TiDB notes in a warning.
fn plain_reply(command: &TableCommand) -> String {
    let note = match command {
        TableCommand::Use(_) => return "Database changed".to_owned(),
        TableCommand::Create { table, .. } => format!("1050: Table '{table}' already exists"),
        TableCommand::Drop { table, .. } => format!("1051: Unknown table '{table}'"),
        TableCommand::Split { .. }
        | TableCommand::CreateDatabase { .. }
        | TableCommand::CreatePolicy { .. }
        | TableCommand::AlterPolicy { .. }
        | TableCommand::DropPolicy { .. }
        | TableCommand::Place { .. } => return QUERY_OK.to_owned(),
    };
    format!("{QUERY_OK}, 1 warning\nNote {note}")
}

/// `SHOW TABLE tpcc.stock REGIONS`: the Regions that overlap the table, in key order.
///
/// # Errors
/// There is no such table, or PD is unavailable.
pub fn table_regions(cluster: &Cluster, name: &str, vertical: bool) -> Result<String, String> {
    let table = cluster.tidb().table(name);
    let table = table.ok_or_else(|| Refusal::UnknownTable(name.to_owned()).to_string())?;
    require_pd(cluster)?;
    let start = Key::table_prefix(table.id);
    let end = Key::table_prefix(TableId(table.id.0 + 1));
    let policy = table.policy.as_ref().and_then(|name| cluster.tidb().policy(name));
    let regions = cluster.pd().regions_in(&start, &end);
    let rows: Vec<SqlRow> = regions.map(|info| table_region_row(info, policy)).collect();
    Ok(format_result_set(&TABLE_REGIONS, &rows, vertical))
}

/// `SELECT COUNT(*) FROM tpcc.stock`: the rows that clients have inserted since the run began.
///
/// # Errors
/// There is no such table, or it cannot be read.
pub fn count_rows(cluster: &Cluster, name: &str, from: ReadFrom) -> Result<String, String> {
    let count_from = |from| match cluster.count_rows(name, from) {
        None => Err(Refusal::UnknownTable(name.to_owned()).to_string()),
        Some(Ok(rows)) => {
            Ok(format_result_set(&[("COUNT(*)", true)], &[vec![rows.to_string()]], false))
        }
        Some(Err(error)) => Err(error.to_string()),
    };
    let is_available = cluster.tidb().table(name).is_none_or(|table| table.available);
    match from {
        // If the table has no available TiFlash replica, TiDB ignores the hint and reads from TiKV.
        ReadFrom::TiFlash if !is_available => {
            let printed = count_from(ReadFrom::TiKv)?;
            Ok(format!(
                "{printed}, 1 warning\nWarning 1815: Internal : No available path for table {name} \
                 with the store type tiflash of the hint /*+ read_from_storage */, please check \
                 the status of the table replica and variable value of \
                 tidb_isolation_read_engines(map[0:{{}} 1:{{}} 2:{{}}])"
            ))
        }
        ReadFrom::TiFlash | ReadFrom::TiKv => count_from(from),
    }
}

/// One row of `SHOW TABLE … REGIONS`, with the columns of [`TABLE_REGIONS`].
fn table_region_row(info: &RegionInfo, policy: Option<&PlacementPolicy>) -> SqlRow {
    let region = &info.region;
    let peers: Vec<String> = region.peers.iter().map(|peer| peer.id.to_string()).collect();
    let leader = info.leader.map(|leader| (leader.id.to_string(), leader.store.to_string()));
    // For a Region without a leader, TiDB prints the zeros that it gets from PD's client.
    let (leader, leader_store) = leader.unwrap_or_else(|| ("0".into(), "0".into()));
    vec![
        region.id.to_string(),
        readable_key(&region.start),
        readable_key(&region.end),
        leader,
        leader_store,
        peers.join(", "),
        "0".into(), // SCATTERING
        "0".into(), // WRITTEN_BYTES
        "0".into(), // READ_BYTES
        info.approximate_size_mib.to_string(),
        info.approximate_keys.to_string(),
        // TiDB leaves SCHEDULING_CONSTRAINTS and SCHEDULING_STATE empty without a policy.
        policy.map(ToString::to_string).unwrap_or_default(),
        policy.map_or("", |_| NOT_MODELLED).to_owned(),
    ]
}

/// A key as TiDB shows it: `t_45_r_7` for a row, `t_45_r` and `t_45_` for the prefixes of a table's
/// keys, and hexadecimal for a key outside any table.
fn readable_key(key: &Key) -> String {
    // The encoding follows each group of 8 bytes with a marker byte.
    const GROUP_LEN: usize = 9;
    const SIGN_BIT: u64 = 1 << 63;

    let Some(table) = key.table() else { return key.to_string() };
    let groups = key.bytes().chunks(GROUP_LEN);
    let raw: Vec<u8> = groups.flat_map(|group| &group[..group.len() - 1]).copied().collect();

    // A row's raw key is `t`, 8 bytes of table ID, `_r`, and 8 bytes of row ID.
    if !matches!(raw.get(9..11), Some(b"_r")) {
        return format!("t_{table}_");
    }
    match raw.get(11..19).and_then(|bytes| <[u8; 8]>::try_from(bytes).ok()) {
        // The sign bit is stored flipped, so that the bytes sort like the numbers.
        Some(row) => format!("t_{table}_r_{}", (u64::from_be_bytes(row) ^ SIGN_BIT).cast_signed()),
        None => format!("t_{table}_r"),
    }
}

/// The rows of `TIFLASH_REPLICA`: one per table that has TiFlash replicas.
fn tiflash_replicas(cluster: &Cluster) -> Vec<SqlRow> {
    let tables = cluster.tidb().tables().filter(|table| table.replica_count > 0);
    let row = |table: &Table| {
        let (schema, name) = split_schema_and_table(&table.name);
        // From basis points to a fraction, which TiDB truncates to two decimals.
        let progress = (table.progress_bp / 100) as f64 / 100.0;
        vec![
            schema.to_owned(),
            name.to_owned(),
            table.id.to_string(),
            table.replica_count.to_string(),
            table.location_labels.join(","),
            u64::from(table.available).to_string(),
            progress.to_string(),
        ]
    };
    tables.map(row).collect()
}

fn split_schema_and_table(name: &str) -> (&str, &str) {
    name.split_once('.').unwrap_or(("", name))
}

/// The rows of `TIKV_REGION_PEERS`: one per peer in PD's Region cache.
fn region_peers(cluster: &Cluster) -> Vec<SqlRow> {
    let mut rows = Vec::new();
    for info in cluster.pd().regions() {
        for peer in &info.region.peers {
            let down = info.down_peers.iter().find(|(down, _)| down.id == peer.id);
            let status = match down {
                Some(_) => "DOWN",
                None if info.is_pending(peer.id) => "PENDING",
                None => "NORMAL",
            };
            rows.push(vec![
                info.id().to_string(),
                peer.id.to_string(),
                peer.store.to_string(),
                u64::from(peer.role == PeerRole::Learner).to_string(),
                u64::from(info.is_leader(peer.id)).to_string(),
                status.to_owned(),
                down.map_or(NULL.to_owned(), |(_, seconds)| seconds.to_string()),
            ]);
        }
    }
    rows
}

/// The rows of `TIKV_REGION_STATUS`: one for each table that a Region overlaps, or a single row if
/// it overlaps none.
fn region_status(cluster: &Cluster) -> Vec<SqlRow> {
    let mut rows = Vec::new();
    for info in cluster.pd().regions() {
        let region = &info.region;
        let overlaps = |table: &&Table| {
            let table_start = Key::table_prefix(table.id);
            let table_end = Key::table_prefix(TableId(table.id.0 + 1));
            // An empty end key means that the Region has no upper bound.
            region.start < table_end && (region.end.is_empty() || region.end > table_start)
        };
        let tables: Vec<&Table> = cluster.tidb().tables().filter(overlaps).collect();
        match tables.as_slice() {
            [] => rows.push(region_status_row(info, None)),
            tables => rows.extend(tables.iter().map(|table| region_status_row(info, Some(table)))),
        }
    }
    rows
}

/// One row of `TIKV_REGION_STATUS`. Indexes, partitions and flows are not simulated.
fn region_status_row(info: &RegionInfo, table: Option<&Table>) -> SqlRow {
    let region = &info.region;
    let null = || NULL.to_owned();
    let replication = info.replication;
    let names = table.map(|table| split_schema_and_table(&table.name));
    vec![
        region.id.to_string(),
        region.start.to_string(),
        region.end.to_string(),
        table.map_or_else(null, |table| table.id.to_string()),
        names.map_or_else(null, |(schema, _)| schema.to_owned()),
        names.map_or_else(null, |(_, name)| name.to_owned()),
        "0".into(), // IS_INDEX
        null(),     // INDEX_ID
        null(),     // INDEX_NAME
        "0".into(), // IS_PARTITION
        null(),     // PARTITION_ID
        null(),     // PARTITION_NAME
        region.epoch.conf_ver.to_string(),
        region.epoch.version.to_string(),
        "0".into(), // WRITTEN_BYTES
        "0".into(), // READ_BYTES
        info.approximate_size_mib.to_string(),
        info.approximate_keys.to_string(),
        replication.map_or_else(null, |status| status.state.name().to_owned()),
        replication.map_or_else(null, |status| status.state_id.to_string()),
    ]
}

/// The rows of `TIKV_STORE_STATUS`. Like PD's default list of stores, it omits Tombstone stores.
fn store_status(cluster: &Cluster) -> Vec<SqlRow> {
    let all_stores = AllStoreStatistics::new(cluster);
    let records = cluster.pd().stores().values();
    let listed = records.filter(|record| record.state != StoreState::Tombstone);
    let date = |at: Millis| WallClock::at(at).sql_format();
    listed
        .map(|record| {
            let id = record.meta.id;
            let mut row = vec![
                id.to_string(),
                record.meta.address.clone(),
                u64::from(record.state == StoreState::Offline).to_string(), // STORE_STATE
                record.status(all_stores.now).name().to_owned(),
                label_column(labels(record)),
                NOT_MODELLED.to_owned(), // VERSION
                format_size(all_stores.space(record).capacity_mib),
                format_size(all_stores.space(record).available_mib),
            ];
            row.extend(
                balance_fields(record, all_stores.for_store(id))
                    .map(|(_, value)| value.to_string()),
            );
            row.extend([
                date(all_stores.started(id)),
                record.last_heartbeat.map_or(NULL.to_owned(), date),
                all_stores.uptime(record).unwrap_or_default(),
            ]);
            row
        })
        .collect()
}

/// `[{"key": "zone", "value": "dc1"}]`: TiDB's JSON has spaces after colons and commas.
fn label_column<'a>(labels: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    let labels: Vec<String> = labels
        .map(|(key, value)| {
            let (key, value) = (json!(key), json!(value));
            format!("{{\"key\": {key}, \"value\": {value}}}")
        })
        .collect();
    if labels.is_empty() { "null".to_owned() } else { format!("[{}]", labels.join(", ")) }
}

/// A result set as the mysql client prints it: as a table, or with `vertical` as for `\G`.
fn format_result_set(columns: &[Column], rows: &[SqlRow], vertical: bool) -> String {
    if rows.is_empty() {
        return "Empty set".to_owned();
    }
    let plural = if rows.len() == 1 { "row" } else { "rows" };
    let body = if vertical { vertical_lines(columns, rows) } else { table_lines(columns, rows) };
    format!("{}\n{} {plural} in set", body.join("\n"), rows.len())
}

/// The `\G` format: a numbered heading for each row, then one line per column.
fn vertical_lines(columns: &[Column], rows: &[SqlRow]) -> Vec<String> {
    let width = columns.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
    let stars = "*".repeat(27);
    let mut lines = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        lines.push(format!("{stars} {}. row {stars}", index + 1));
        let cells = columns.iter().zip(row);
        lines.extend(cells.map(|((name, _), cell)| format!("{name:>width$}: {cell}")));
    }
    lines
}

/// The default format: a table with ASCII borders, in which numeric columns are aligned right.
fn table_lines(columns: &[Column], rows: &[SqlRow]) -> Vec<String> {
    let width = |column: usize| {
        let (name, _) = columns[column];
        let cells = rows.iter().map(|row| row[column].chars().count());
        cells.max().unwrap_or_default().max(name.len())
    };
    let widths: Vec<usize> = (0..columns.len()).map(width).collect();
    let dashes: Vec<String> = widths.iter().map(|width| "-".repeat(width + 2)).collect();
    let border = format!("+{}+", dashes.join("+"));
    let line = |cells: Vec<String>| format!("| {} |", cells.join(" | "));

    let headings = columns.iter().zip(&widths).map(|((name, _), width)| format!("{name:<width$}"));
    let mut lines = vec![border.clone(), line(headings.collect()), border.clone()];
    for row in rows {
        let mut cells = Vec::new();
        for ((cell, (_, is_numeric)), width) in row.iter().zip(columns).zip(&widths) {
            cells.push(if *is_numeric {
                format!("{cell:>width$}")
            } else {
                format!("{cell:<width$}")
            });
        }
        lines.push(line(cells));
    }
    lines.push(border);
    lines
}

#[cfg(test)]
mod tests {
    use sim::{Command, PdCommand};

    use super::*;
    use crate::test_clusters;

    #[test]
    fn keys_are_read_as_tidb_reads_them() {
        let table = TableId(45);
        let keys = [Key::table_prefix(table), Key::record_prefix(table), Key::record(table, 7)];
        assert_eq!(keys.map(|key| readable_key(&key)), ["t_45_", "t_45_r", "t_45_r_7"]);
        assert_eq!(readable_key(&Key::new(b"z")), "7A");
        assert_eq!(readable_key(&Key::default()), "");
    }

    #[test]
    fn every_table_is_drawn_as_recorded() {
        let cluster = test_clusters::learner_lost();
        let mut printed: Vec<String> = InfoTable::ALL
            .map(|table| select(&cluster, &Select::all(table)).expect("PD is there"))
            .into();
        printed.push(table_regions(&cluster, "test.t", false).expect("there is such a table"));
        test_clusters::assert_golden("tables.txt", &printed.join("\n\n"));
    }

    #[test]
    fn numbers_sort_as_numbers() {
        let sorted = ["0", "0.3333", "0.5", "2", "10", "10.25"];
        assert!(sorted.iter().map(|text| parse_decimal(text).expect("a number")).is_sorted());
        assert_eq!(parse_decimal("2.50"), parse_decimal("2.5"));
        assert_eq!(parse_decimal("2.x").or(parse_decimal("Up")), None);
    }

    #[test]
    fn a_condition_picks_rows() {
        let cluster = test_clusters::learner_lost();
        let printed = |line: &str| match commands::parse(line) {
            Ok(commands::Request::Query(query)) => {
                crate::answer::query(&cluster, &query, Lang::En).expect("PD is there")
            }
            other => panic!("{line}: {other:?}"),
        };
        let peers = |rest: &str| {
            printed(&format!("SELECT * FROM information_schema.tikv_region_peers {rest};"))
        };
        assert!(peers("WHERE region_id = 20").ends_with("4 rows in set"));
        assert!(peers("WHERE store_id=4 AND is_leader=0").ends_with("1 row in set"));
        assert!(peers("WHERE status LIKE 'd%'").ends_with("1 row in set"));
        assert!(peers("WHERE store_id IN (1, 2) LIMIT 3").ends_with("3 rows in set"));
        assert!(peers("WHERE store_id >= 3").ends_with("3 rows in set"));
        assert_eq!(peers("WHERE region_id = 99"), "Empty set");
        let vertical =
            printed("select distinct store_id from tikv_region_peers where store_id!=1\\G");
        let stars = "*".repeat(27);
        assert!(
            vertical.starts_with(&format!("{stars} 1. row {stars}\nSTORE_ID: 2\n")),
            "{vertical}"
        );
        let counted = "SELECT store_id, COUNT(*) FROM information_schema.tikv_region_peers \
                       GROUP BY store_id ORDER BY store_id DESC;";
        assert!(printed(counted).contains("|        4 |        1 |"), "{}", printed(counted));
    }

    #[test]
    fn without_pd_tidb_knows_only_its_own_tables() {
        let mut cluster = test_clusters::healthy();
        cluster.apply(&Command::Pd(PdCommand::StopPd)).expect("it runs");
        let asked = |table| select(&cluster, &Select::all(table));
        let silent = Err("ERROR 9001 (HY000): PD server timeout".to_owned());
        assert_eq!(asked(InfoTable::TikvStoreStatus), silent);
        assert_eq!(table_regions(&cluster, "test.t", false), silent);
        assert!(asked(InfoTable::TiflashReplica).is_ok());
    }

    #[test]
    fn an_unknown_table_is_refused() {
        let answer =
            table_regions(&test_clusters::healthy(), "test.u", false).expect_err("there is none");
        assert_eq!(answer, Refusal::UnknownTable("test.u".into()).to_string());
    }
}
