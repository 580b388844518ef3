//! The names of tables and stores, and how those of tables are written in SQL.

use std::collections::BTreeSet;

use sim::{StoreId, TableId};
use text::{Lang, text};

use crate::Snapshot;

/// Words that MySQL 8.0 or TiDB reserves, in lower case. Quoting one word too many does no harm.
const RESERVED_WORDS: &str = "accessible add all alter analyze and array as asc asensitive before \
    between bigint binary blob both by call cascade case change char character check collate \
    column condition constraint continue convert create cross cube cume_dist current_date \
    current_role current_time current_timestamp current_user cursor database databases day_hour \
    day_microsecond day_minute day_second dec decimal declare default delayed delete dense_rank \
    desc describe deterministic distinct distinctrow div double drop dual each else elseif empty \
    enclosed escaped except exists exit explain false fetch first_value float float4 float8 for \
    force foreign from fulltext function generated get grant group grouping groups having \
    high_priority hour_microsecond hour_minute hour_second if ignore ilike in index infile inner \
    inout insensitive insert int int1 int2 int3 int4 int8 integer intersect interval into \
    io_after_gtids io_before_gtids is iterate join json_table key keys kill lag last_value lateral \
    lead leading leave left like limit linear lines load localtime localtimestamp lock long \
    longblob longtext loop low_priority master_bind master_ssl_verify_server_cert match maxvalue \
    mediumblob mediumint mediumtext member middleint minute_microsecond minute_second mod modifies \
    natural no_write_to_binlog not nth_value ntile null numeric of on optimize optimizer_costs \
    option optionally or order out outer outfile over partition percent_rank precision primary \
    procedure purge range rank read read_write reads real recursive references regexp release \
    rename repeat replace require resignal restrict return revoke right rlike row row_number rows \
    schema schemas second_microsecond select sensitive separator set show signal smallint spatial \
    specific sql sql_big_result sql_calc_found_rows sql_small_result sqlexception sqlstate \
    sqlwarning ssl starting stats_extended stored straight_join system table tablesample \
    terminated then tidb_current_tso tinyblob tinyint tinytext to trailing trigger true undo union \
    unique unlock unsigned until update usage use using utc_date utc_time utc_timestamp values \
    varbinary varchar varcharacter varying virtual when where while window with write xor \
    year_month zerofill";

impl Snapshot {
    /// `database.table` for a table, and for each of its partitions.
    pub fn base_table_name(&self, id: TableId) -> Option<&str> {
        let name = self.table_names.get(&id)?;
        let partition = self.partitions.get(&id);
        let base_name =
            partition.and_then(|partition| name.strip_suffix(partition)?.strip_suffix(' '));
        Some(base_name.unwrap_or(name))
    }

    /// The label of a table or partition in a report: its name, or else its ID.
    pub fn table_label(&self, id: TableId, lang: Lang) -> String {
        self.table_names.get(&id).cloned().unwrap_or_else(|| text!(lang, "report-table", id))
    }

    /// The labels of these tables in a report, without duplicates. A partition counts as its table.
    pub fn table_labels(&self, ids: &[TableId], lang: Lang) -> Vec<String> {
        let name = |id: &TableId| {
            self.base_table_name(*id).map_or_else(|| self.table_label(*id, lang), str::to_owned)
        };
        let mut seen = BTreeSet::new();
        ids.iter().map(name).filter(|name| seen.insert(name.clone())).collect()
    }

    /// `TiKV 4 (10.0.1.4:20160)`, or `store 4` if it is not listed.
    pub fn describe_store(&self, id: StoreId, lang: Lang) -> String {
        match self.stores.get(&id).map(|store| &store.meta).filter(|meta| !meta.address.is_empty())
        {
            Some(meta) => format!("{} {id} ({})", meta.engine.name(), meta.address),
            None => text!(lang, "report-store", id),
        }
    }

    /// A short list of stores, each as [`Snapshot::describe_store`] names it.
    pub fn describe_stores(&self, ids: &[StoreId], lang: Lang) -> String {
        let names: Vec<_> = ids.iter().map(|id| self.describe_store(*id, lang)).collect();
        text::short_list(lang, &names)
    }

    /// The database and the name of a table; for a partition those of its table.
    pub fn database_and_name(&self, id: TableId) -> Option<(&str, &str)> {
        let full_name = self.base_table_name(id)?;
        match self.dotted_databases.get(&id) {
            // The database's name has a dot itself, so the first dot is not the separator.
            Some(database) => {
                Some((database, full_name.strip_prefix(database)?.strip_prefix('.')?))
            }
            None => full_name.split_once('.'),
        }
    }

    /// The table's name with quotes where SQL needs them; for a partition that of its table. `None`
    /// if the name is not known, or was garbled.
    pub fn sql_name(&self, table: TableId) -> Option<String> {
        let (database, name) = self.database_and_name(table)?;
        let sql = format!("{}.{}", quote_identifier(database), quote_identifier(name));
        (!sql.contains(char::REPLACEMENT_CHARACTER)).then_some(sql)
    }

    /// The IDs of the tables with this name, and of their partitions. Case does not matter. Without
    /// a `database`, all databases are searched.
    pub fn find_tables(&self, database: Option<&str>, name: &str) -> Vec<TableId> {
        let database = database.map(str::to_lowercase);
        let name = name.to_lowercase();
        let matches = |id: &TableId| {
            let Some((table_database, table_name)) = self.database_and_name(*id) else {
                return false;
            };
            table_name.to_lowercase() == name
                && database.as_ref().is_none_or(|wanted| *wanted == table_database.to_lowercase())
        };
        self.table_names.keys().copied().filter(matches).collect()
    }
}

/// Puts a name in backticks, unless SQL accepts it as it is.
fn quote_identifier(name: &str) -> String {
    let is_plain = name.starts_with(|c: char| c.is_ascii_alphabetic())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
        && !RESERVED_WORDS.split(' ').any(|word| word.eq_ignore_ascii_case(name));
    if is_plain { name.to_owned() } else { format!("`{}`", name.replace('`', "``")) }
}
