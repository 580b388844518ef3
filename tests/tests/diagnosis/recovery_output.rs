//! The diagnosis uses all that `unsafe remove-failed-stores show` prints.

use diagnosis::before::Safety::Unknown;
use diagnosis::facts::damage::DamagePart;
use diagnosis::facts::damage::DamagePart::{IncludesNewTables, Regions, Tables};
use diagnosis::facts::damage::{RegionDamage, TableDamage};
use diagnosis::findings::Cause;
use serde_json::json;
use sim::health::Code;
use sim::region::Key;
use sim::{RegionId, StoreId, TableId};
use view::Lang;

use super::situation::{FIVE, Situation};

const ORDERS: TableId = TableId(45);
const ITEMS: TableId = TableId(46);
const RECOVER: &str = "pd-ctl unsafe remove-failed-stores 1,2";

/// A recovery that has timed out, because store 3 applies nothing.
fn blocked() -> Situation {
    let fault = "load all 30/min; wait 1m; pause apply of 3; wait 10s; stop store 1,2; wait 1m";
    let setup = "store 1,2,3,4 tikv\ntable app.t regions 4";
    Situation::after(setup, &format!("{fault}; {RECOVER}; wait 13m")).without_logs()
}

#[test]
fn a_store_that_blocked_a_recovery_is_checked_before_the_next() {
    let cluster = blocked();
    assert_eq!(cluster.finding(Code::RecoveryFailed).stores, [StoreId(3)]);
    let check = "Find out why these stores did not report to the recovery: 3.";
    assert!(cluster.short().contains(&format!("Next, for [recovery-failed]: {check}")));
    assert!(cluster.finding(Code::NoMajority).cures[0].steps[0].note(Lang::En).starts_with(check));
    cluster.answers(RECOVER, Unknown, "without a report from TiKV 3");
}

#[test]
fn another_error_does_not_blame_the_stores_that_had_yet_to_report() {
    let mut cluster = blocked();
    for (error, cause) in [
        ("Receive heartbeat from Failed store 2", Cause::NamedStoreRan(StoreId(2))),
        ("can't select leader for region 9: id:9", Cause::NoRecoveryPlan),
    ] {
        let shown = json!([
            {"info": "Unsafe recovery enters collect report stage",
                "details": ["Failed stores 1, 2"]},
            {"info": format!("Unsafe recovery Failed: {error}"),
                "details": ["Stores that have not reported to PD: 3"]},
        ]);
        cluster = cluster.without("recovery.json").with("recovery.json", &shown.to_string());
        assert_eq!(cluster.finding(Code::RecoveryFailed).causes, [cause]);
    }
}

/// A healthy cluster whose recovery has created Region 9001 with these fields.
fn after_creating(fields: &str) -> Situation {
    let shown = json!([
        {"info": "Unsafe recovery enters create empty region stage",
            "actions": {"store 4": [format!("create region 9001: {fields}")]}},
        {"info": "Unsafe recovery Finished", "details": ["newly created empty regions: 9001"]},
    ]);
    let cluster = Situation::after(FIVE, "wait 1s").without("recovery.json");
    cluster.with("recovery.json", &shown.to_string())
}

fn range(start: Key, end: Key) -> String {
    let fields = format!(r#"id:9001 start_key:"{start}" end_key:"{end}" region_epoch:{{ }}"#);
    fields.replace(r#"start_key:"" "#, "").replace(r#"end_key:"" "#, "")
}

#[test]
fn an_emptied_range_names_what_is_lost_even_in_a_masked_file() {
    use TableDamage::{AllRows, IndexEntries, SomeRows};
    let created = || vec![RegionId(9001)];
    let cases: [(String, Vec<DamagePart>); 5] = [
        (
            range(Key::table_prefix(ORDERS), Key::table_prefix(ITEMS)),
            vec![Tables(AllRows, vec![ORDERS])],
        ),
        (
            range(Key::record(ORDERS, 5), Key::index(ITEMS, 2)),
            vec![Tables(SomeRows, vec![ORDERS]), Tables(IndexEntries, vec![ITEMS])],
        ),
        (
            range(Key::record_prefix(TableId(900)), Key::default()),
            vec![Tables(AllRows, vec![TableId(900)]), IncludesNewTables],
        ),
        (
            range(Key::default(), Key::table_prefix(ORDERS)),
            vec![Regions(RegionDamage::EmptiedMetadata, created())],
        ),
        ("?".to_owned(), vec![Regions(RegionDamage::EmptiedUnknownKeys, created())]),
    ];
    for (fields, parts) in cases {
        let expected: Vec<_> = parts.into_iter().map(Cause::Damage).collect();
        for cluster in [after_creating(&fields), after_creating(&fields).masked()] {
            let mut causes = cluster.finding(Code::RecoveryDamage).causes;
            causes.retain(|cause| *cause != Cause::TableNamesMissing);
            assert_eq!(causes, expected, "{fields}");
        }
    }
}

#[test]
fn the_first_line_names_lost_rows_beside_any_verdict() {
    let lost = after_creating(&range(Key::table_prefix(ORDERS), Key::table_prefix(ITEMS)));
    let first_line = |files: &Situation| files.short().lines().next().map(str::to_owned);
    let healthy = first_line(&lost);
    let degraded = lost.edit(r#""state_name": "Up""#, r#""state_name": "Down""#);
    let lines = [healthy, first_line(&degraded), first_line(&degraded.without("region.json"))];

    assert_ne!(lines[0], lines[1]);
    for line in lines.map(Option::unwrap_or_default) {
        assert!(line.contains("Rows were lost in an earlier unsafe recovery"), "{line}");
    }
}

#[test]
fn rows_come_from_a_backup_and_indexes_from_the_rows() {
    let secret = Key::record(ORDERS, 123_456);
    let rows = after_creating(&range(secret.clone(), Key::table_prefix(ITEMS)));
    let report = rows.printed();
    assert!(
        report.starts_with("Healthy now. Rows were lost in an earlier unsafe recovery"),
        "{report}"
    );
    assert!(report.contains("into another cluster") && report.contains("Copy the lost rows back"));
    assert!(!rows.masked().files[0].1.contains(&secret.to_string()));

    let report = after_creating(&range(Key::index(ORDERS, 1), Key::index(ORDERS, 2))).printed();
    assert!(report.contains("ADMIN RECOVER INDEX") && !report.contains("backup"), "{report}");
}
