//! Findings and `--before` judge placement as PD does: after overrides, and with all its filters.

use diagnosis::before::Safety::{Safe, Unknown, Unsafe};
use diagnosis::cure::safeguards::{CureRefusal, WithheldCure};
use sim::disk::{DiskSpace, GIB};
use sim::health::{Code, Health};
use sim::region::Key;
use sim::{StoreId, TableId};
use tests::console::type_line;
use tests::{exam, operator};

use super::situation::{FIVE, Situation};

const SMALL: &str = "store 1,2,3 tikv\nstore 6 tiflash\ntable 45 shop.orders regions 4";
const ADD_REPLICA: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1";
const RULES: &str = "pd-ctl config placement-rules";

/// A cluster whose group `campus` overrides the groups before it, for the keys from `start` on.
fn overridden(index: u64, start: &Key) -> Situation {
    let rule = format!(
        r#""group_id":"campus","id":"all","start_key":"{start}","end_key":"","role":"voter""#
    );
    let group = format!(r#""group_id":"campus","group_index":{index},"group_override":true"#);
    let write = format!(r#"echo '{{{group},"rules":[{{{rule},"count":3}}]}}' > r.json"#);
    Situation::after(SMALL, &format!("{write}; {RULES} rule-bundle set --in r.json; wait 2m"))
}

fn with_groups(mut cluster: Situation) -> Situation {
    let bundles = type_line(&mut cluster.run, &format!("{RULES} rule-bundle load --out=\"\""));
    cluster.with("bundles.json", &bundles)
}

#[test]
fn the_label_engine_keeps_the_default_rule_off_a_tikv_store() {
    let cluster = Situation::after("store 1,2,3,4 tikv\ntable db.t regions 4", "wait 1s");
    cluster.answers("pd-ctl store delete 2", Safe, "");

    let label = r#""labels": [{"key": "engine", "value": "tikv"}], "address": "tikv-4"#;
    let labeled = cluster.edit(r#""address": "tikv-4"#, label);
    labeled.answers("pd-ctl store delete 2", Unsafe, "");
    labeled.masked().answers("pd-ctl store delete 2", Unsafe, "");
}

#[test]
fn a_replica_is_safe_only_if_its_rule_would_be_in_force() {
    let all = Key::default();
    for start in [&all, &Key::record(TableId(45), 7)] {
        with_groups(overridden(200, start)).answers(ADD_REPLICA, Unsafe, "group campus");
    }
    with_groups(overridden(100, &all)).answers(ADD_REPLICA, Safe, "");
    with_groups(overridden(200, &Key::table_prefix(TableId(46)))).answers(ADD_REPLICA, Safe, "");
    let masked_command = ADD_REPLICA.replace("shop.orders", "db.table_45");
    overridden(200, &all).masked().answers(&masked_command, Unknown, "rule-bundle load");
}

#[test]
fn an_overridden_rule_is_not_called_missing_and_a_lower_index_cures_it() {
    let cluster = overridden(200, &Key::default()).then(&format!("{ADD_REPLICA}; wait 5m"));
    let cluster = with_groups(cluster);
    let report = cluster.printed();
    assert!(report.contains("group campus has `override`"), "{report}");
    assert!(!report.contains("no placement rule") && !report.contains("REPLICA 0"), "{report}");

    let cured = cluster.then(&format!("{RULES} rule-group set campus 119 true; wait 10m"));
    assert_eq!(with_groups(cured).health(), Health::Healthy);
}

#[test]
fn a_label_that_reserves_the_only_spare_store_is_named_and_its_removal_cures() {
    for label in ["specialUse=reserved", "specialUse=hotRegion", "exclusive=yes"] {
        let commands = format!("add store 4 tikv; pd-ctl store label 4 {label}; wait 5m");
        let (key, _) = label.split_once('=').expect("it has a value");
        let spare = Situation::after(SMALL, &commands).masked();
        spare.answers("pd-ctl store delete 3", Unsafe, key);

        let stuck = spare.then("pd-ctl store delete 3; wait 10m");
        assert_eq!(operator::read(&stuck.files).stores[&StoreId(4)].region_count, Some(0));
        assert!(stuck.causes(Code::StoreOffline)[0].contains(label), "{}", stuck.short());

        let cured = stuck.then(&format!("pd-ctl store label 4 {key} --delete; wait 10m"));
        assert_eq!(cured.without_logs().health(), Health::Healthy);
    }
}

#[test]
fn a_reserved_tiflash_store_takes_no_replica() {
    let cluster = Situation::after(SMALL, "pd-ctl store label 6 specialUse=reserved");
    cluster.answers(ADD_REPLICA, Unsafe, "`specialUse=reserved`");
    let stuck = cluster.then(&format!("{ADD_REPLICA}; wait 5m"));
    assert!(stuck.causes(Code::TiflashMissing)[0].contains("TiFlash 6"));

    Situation::after(SMALL, "pd-ctl store label 6 specialUse=other").answers(ADD_REPLICA, Safe, "");
}

#[test]
fn a_new_tiflash_store_that_stays_empty_is_stuck_unless_its_disk_explains_that() {
    let setup = "store 1,2,3 tikv\nstore 4 tiflash\ntable shop.orders regions 60 tiflash 1";
    let commands =
        "pd-ctl scheduler pause balance-region-scheduler 300000; add store 5 tiflash; wait 10m";
    let first = Situation::after(setup, commands);
    let earlier = operator::read(&first.files);
    let mut later = operator::read(&first.then("wait 10m").files);

    // PD wants 200 GiB of this disk free.
    for (available_gib, expected) in [(210, vec![StoreId(5)]), (190, vec![])] {
        let disk = DiskSpace {
            capacity_mib: 1_000 * GIB,
            used_mib: 0,
            available_mib: available_gib * GIB,
        };
        later.stores.get_mut(&StoreId(5)).expect("it was added").space = Some(disk);
        let mut report = exam::report(&later);
        report.compare_with_earlier(&earlier);
        let stuck = report.findings.into_iter().filter(|finding| finding.code == Code::WorkStuck);
        assert_eq!(stuck.flat_map(|finding| finding.stores).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn no_cure_replaces_a_write_node_and_the_others_keep_their_numbers() {
    let withheld = [WithheldCure { number: 2, refusal: CureRefusal::NeedsWriteNode }];
    let write_node = || Situation::after(FIVE, "pd-ctl store label 6 engine_role=write");
    let down = write_node().then("stop store 6; wait 2m").masked().finding(Code::StoreDown);
    assert_eq!((down.cures.len(), &down.withheld[..]), (1, &withheld[..]));

    let leaving = write_node().then("pd-ctl store delete 6; wait 2m");
    assert_eq!(leaving.finding(Code::StoreOffline).withheld, withheld);
    let report = leaving.short();
    assert!(report.contains("store-offline:3") && !report.contains("store-offline:2"), "{report}");
}

/// The files of `SMALL` with one more store, with all rules.
fn with_store(store: &str, commands: &str) -> Situation {
    with_groups(Situation::after(&format!("{store}\n{SMALL}"), commands))
}

#[test]
fn a_store_that_no_rule_can_use_gets_a_note_that_names_its_label() {
    for (engine, label) in [("tikv", "exclusive"), ("tikv", "$mode"), ("tiflash", "exclusive")] {
        let cluster = with_store(&format!("store 9 {engine} label {label} yes"), "wait 1m");

        assert_eq!(cluster.finding(Code::StoreWithoutRule).stores, [StoreId(9)]);
        assert_eq!(cluster.health(), Health::Healthy);
        let report = cluster.short();
        assert!(report.contains(&format!("The label `{label}` reserves")), "{report}");
        assert_eq!(cluster.masked().finding(Code::StoreWithoutRule).stores, [StoreId(9)]);
    }
}

#[test]
fn a_store_that_the_constraints_exclude_gets_the_note_too() {
    let rule = r#"{"group_id":"pd","id":"default","start_key":"","end_key":"","role":"voter","#
        .to_owned()
        + r#""count":3,"label_constraints":[{"key":"disk","op":"notIn","values":["hdd"]}]}"#;
    let commands = format!("echo '[{rule}]' > r.json; {RULES} save --in r.json; wait 10m");
    let cluster = with_store("store 9 tikv label disk hdd", &commands);

    let [cause] = &cluster.causes(Code::StoreWithoutRule)[..] else { panic!("not one cause") };
    assert!(
        cause.starts_with("The label constraints of every placement rule exclude TiKV 9"),
        "{cause}"
    );
}

#[test]
fn a_store_gets_no_note_if_a_rule_can_use_it_or_the_rules_are_unknown() {
    let reserved = "store 7,8,9 tikv label exclusive yes";
    let create = r#"CREATE PLACEMENT POLICY p CONSTRAINTS="[+exclusive=yes]""#;
    let place = "ALTER TABLE shop.orders PLACEMENT POLICY = p";
    let used = with_store(reserved, &format!("{create}; {place}"));
    let mut unknown = with_store(reserved, "wait 1s");
    unknown.files.retain(|(name, _)| name == "store.json" || name == "region.json");

    // Neither has a rule for its TiFlash store, which is no reason for a note either.
    for report in [used.printed(), unknown.printed()] {
        assert!(!report.contains(Code::StoreWithoutRule.name()), "{report}");
    }
}
