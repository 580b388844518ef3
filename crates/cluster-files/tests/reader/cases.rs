//! The files in `tests/plans` that are about reading.

use cluster_files::problem::DamageCause;
use cluster_files::{LogMessage, Problem, Snapshot};
use sim::store::Engine;
use sim::{StoreId, TableId};

use crate::samples::{bytes, read, text};
use crate::summary;

/// What some files of a case say; `files` has spaces between them.
fn case(folder: &str, files: &str) -> Snapshot {
    let files: Vec<_> =
        files.split(' ').map(|it| (it, bytes(&format!("plans/{folder}/{it}")))).collect();
    read(&files.iter().map(|(name, bytes)| (*name, &bytes[..])).collect::<Vec<_>>())
}

#[test]
fn saved_forms_give_what_the_clean_files_give() {
    let saved = |files| case("saved-forms", files);
    let clean = saved("store.json region.json");
    assert_eq!((clean.stores.len(), clean.regions.len(), &clean.problems[..]), (6, 10, &[][..]));
    for files in
        ["store-utf16.json region.json", "store-nbsp.json region.json", "both.zip", "both.tar.gz"]
    {
        assert_eq!(saved(files), clean, "{files}");
    }
    assert_eq!(summary(&saved("stores.csv region.json")), summary(&clean));
    assert_eq!(summary(&saved("tables-gbk.txt")), "table 101 shop.orders\ntable 102 shop.订单明细");
    assert_eq!(saved("tables-gbk.txt"), saved("tables.md"));
    // Unlike the CSV, the JSON shows that no row is missing.
    let mut from_json = saved("tiflash_replica-rows.json");
    assert!(std::mem::take(&mut from_json.has_tiflash_replicas));
    assert_eq!(saved("tiflash_replica.csv"), from_json);
    assert_eq!(saved("tiflash_replica.csv").tiflash_replicas, [(TableId(101), 2)].into());
    let shown = saved("store.json region.json display.txt");
    assert!(shown.problems.is_empty() && shown.stores.values().all(|store| store.node.is_some()));
    assert!(summary(&saved("empty-set.txt")).contains("an empty result, and nothing shows"));
}

#[test]
fn damage_is_named_by_its_cause() {
    let stores = text("plans/saved-forms/store.json");
    let curly = stores.replace(" \"", " “").replace('"', "”");
    let latin1 = b"TABLE_SCHEMA,TABLE_NAME,TIDB_TABLE_ID\nshop,caf\xE9s,45\n";
    for (text, cause) in [
        (&bytes("plans/saved-forms/region-wrapped.json")[..], DamageCause::Wrapped),
        (curly.as_bytes(), DamageCause::CurlyQuotes),
        (b"REGION_ID,PEER_ID,STORE_ID\n12,1.23E+11,1\n", DamageCause::Exponent),
        (b"REGION_ID;START_KEY;END_KEY\n12;7,48E+35;\n", DamageCause::Exponent),
        (br#"{"id":1e3,"peers":[{"id":2,"store_id":1}]}"#, DamageCause::Exponent),
        (latin1, DamageCause::Garbled),
    ] {
        let snapshot = read(&[("it", text)]);
        assert!(
            matches!(snapshot.problems[0], Problem::Damaged { cause: it, .. } if it == cause),
            "{snapshot:?}"
        );
        assert_eq!(snapshot.sql_name(TableId(45)), None);
    }
}

#[test]
fn sql_alone_is_complete() {
    let sql = case("sql-alone", "sql_store.txt sql_status.txt sql_peers.txt");
    assert_eq!((&sql.problems[..], sql.regions_with_ranges().len()), (&[][..], 10));
    assert_eq!(sql.regions, case("saved-forms", "region.json").regions);
}

#[test]
fn odd_names_are_quoted_for_sql() {
    let snapshot = case("odd-addresses", "names.txt");
    assert_eq!(snapshot, case("odd-addresses", "names.tsv"));
    let names = [103, 107, 108, 112].map(|id| snapshot.sql_name(TableId(id)).unwrap_or_default());
    assert_eq!(names, ["secretdb.`a``b`", "secretdb.`a|b`", "`order`.`order`", "`my.db`.t"]);
    let ambiguous = text("plans/odd-addresses/names.txt").replace("a|b", "a | b");
    let said = summary(&read(&[("it", ambiguous.as_bytes())]));
    assert!(
        said.ends_with(
            "it:8: one entry in the list of tables is cut off or damaged. It is not used"
        ),
        "{said}"
    );
}

#[test]
fn views_and_tables_in_memory_have_no_keys() {
    let ids = |snapshot: Snapshot| snapshot.table_names.keys().map(|id| id.0).collect::<Vec<_>>();
    assert_eq!(ids(case("views", "names.tsv")), [100, 101, 102, 103]);
    let typed = b"TABLE_SCHEMA,TABLE_NAME,TABLE_TYPE,TIDB_TABLE_ID\na,b,BASE TABLE,7\na,v,VIEW,8\n";
    assert_eq!(ids(read(&[("it", typed)])), [7]);
}

#[test]
fn compute_nodes_are_no_tikv_stores() {
    let snapshot = case("compute-nodes", "store.json region.json");
    let compute: Vec<_> = snapshot.stores.values().filter(|store| store.is_compute).collect();
    assert_eq!(compute.iter().map(|it| it.meta.engine).collect::<Vec<_>>(), [Engine::TiFlash; 2]);
}

/// PD 8.5 shows too few Regions on each store for a while after a recovery.
#[test]
fn what_pd_printed_after_a_recovery_is_complete() {
    for recovery in
        ["01-8.5.7", "02-8.5.7", "04-8.5.7", "06-8.5.7", "09-6.5.12", "12-7.1.6", "14-8.5.2"]
    {
        let [stores, regions] = ["store", "region"]
            .map(|it| bytes(&format!("recorded/recoveries/{recovery}/{it}-after.json")));
        let snapshot = read(&[("stores", &stores), ("regions", &regions)]);
        assert!(snapshot.is_complete(), "{recovery}: {:?}", snapshot.problems);
    }
}

#[test]
fn a_masked_file_of_format_2_keeps_opening() {
    let snapshot = case("masked", "format-2.txt");
    assert_eq!((snapshot.stores.len(), snapshot.regions.len(), snapshot.rules.len()), (6, 10, 1));
    assert!(snapshot.has_tombstones && snapshot.has_tiflash_replicas && snapshot.has_all_rules);
    assert!(snapshot.stores.values().all(|it| it.node.is_some() && it.space.is_some()));
    assert_eq!(snapshot.sql_name(TableId(101)).as_deref(), Some("db.table_101"));
    assert!(snapshot.tiflash_progress[&TableId(101)].is_available);
    assert_eq!(
        (snapshot.config.leader_schedule_limit, snapshot.config.is_halted),
        (Some(0), Some(false))
    );
    assert_eq!(snapshot.evicted_stores, Some([StoreId(3)].into()));
    assert_eq!(snapshot.operators.as_ref().map(|all| all.len()), Some(1));
    let messages: Vec<_> = snapshot.log_matches.iter().map(|it| (it.message, it.count)).collect();
    assert_eq!(messages, [(LogMessage::StoreNotFound(StoreId(502)), 1)]);
    let [wrapped, .., unused] = &snapshot.problems[..] else { panic!("{:?}", snapshot.problems) };
    assert!(matches!(wrapped, Problem::Damaged { cause: DamageCause::Wrapped, .. }));
    assert!(matches!(unused, Problem::NotUsed { .. }));
    assert!(!snapshot.is_complete());
}

#[test]
fn csv_from_spreadsheets_and_editors_is_read() {
    let clean = "TABLE_SCHEMA,TABLE_NAME,TABLE_ID,REPLICA_COUNT,AVAILABLE,PROGRESS\n\
        shop,\"a,b\",45,2,0,0.25\n";
    let expected = read(&[("it", clean.as_bytes())]);
    assert_eq!(expected.tiflash_replicas[&TableId(45)], 2);
    assert_eq!(expected.table_names[&TableId(45)], "shop.a,b");
    for text in [
        clean.replace('\n', "\r"),
        clean.replace('\n', ",\n"),
        clean.replace(',', ", ").replace("a, b", "a,b"),
        clean.replace("45,2,0,0.25", "45.0,2.0,0.0,2.5E-01"),
        format!("sep=,\nExported on Monday\n\n{clean},,,,,\n"),
    ] {
        assert_eq!(read(&[("it", text.as_bytes())]), expected, "{text}");
    }
}
