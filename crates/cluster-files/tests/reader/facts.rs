//! Settings, schedulers, operators, disks and TiFlash's progress: given, or unknown.

use cluster_files::{Config, Problem, Snapshot, TiflashProgress};
use sim::disk::DiskSpace;
use sim::{PeerId, RegionId, StoreId, TableId};

use crate::samples::facts::{CONFIG, DISPLAY, EVICTED, OPERATORS, RULES, SCHEDULERS, TIFLASH};
use crate::samples::read;
use crate::samples::shapes::{self, PEERS, REGIONS, STORES, TABLES};
use crate::shapes::region;

fn named(name: &str, text: &str) -> Snapshot {
    read(&[(name, text.as_bytes())])
}

fn of(text: &str) -> Snapshot {
    named("it", text)
}

#[test]
fn the_configuration_is_read_and_nothing_is_assumed() {
    let expected = Config {
        is_dr_auto_sync: None,
        max_replicas: Some(3),
        location_labels: Some(vec!["zone".to_owned(), "host".to_owned()]),
        isolation_level: Some("zone".to_owned()),
        has_placement_rules: Some(true),
        leader_schedule_limit: Some(0),
        region_schedule_limit: Some(2_048),
        replica_schedule_limit: Some(64),
        low_space_ratio: Some(850),
        max_store_down_ms: Some(5_400_000),
        is_halted: Some(true),
    };
    assert_eq!(of(CONFIG).config, expected);
    assert_eq!(
        of(&CONFIG.replace("\"halt-scheduling\": \"true\",", "")).config.is_halted,
        Some(false)
    );
    assert_eq!(
        of(r#"{"max-replicas": 5}"#).config,
        Config { max_replicas: Some(5), ..Config::default() }
    );
    assert_eq!(of(STORES).config, Config::default());
}

#[test]
fn a_cut_answer_is_the_whole_or_unknown() {
    for text in [CONFIG, SCHEDULERS, EVICTED, OPERATORS, RULES] {
        let whole = of(text);
        for part in (0..text.len()).flat_map(|at| [&text[..at], &text[at..]]) {
            let cut = of(part);
            assert_ne!(cut.config.is_halted, Some(false), "{part}");
            assert!(cut.config.region_schedule_limit.is_none_or(|it| it == 2_048), "{part}");
            assert!(cut.schedulers.is_none() || cut.schedulers == whole.schedulers, "{part}");
            assert!(
                cut.evicted_stores.is_none() || cut.evicted_stores == whole.evicted_stores,
                "{part}"
            );
            assert!(cut.operators.is_none() || cut.operators == whole.operators, "{part}");
            assert!(!cut.has_all_rules || cut.rules == whole.rules, "{part}");
        }
    }
}

#[test]
fn schedulers_and_operators_are_read_unless_they_are_filtered() {
    let snapshot = of(&[SCHEDULERS, EVICTED, OPERATORS].concat());
    assert_eq!(snapshot.schedulers.map(|names| names.len()), Some(4));
    assert_eq!(snapshot.evicted_stores, Some([StoreId(2), StoreId(70)].into()));
    let operators = snapshot.operators.expect("they were given");
    assert_eq!(operators[&RegionId(60)], "replace-rule-offline-peer");
    assert_eq!(operators.len(), 2);

    assert_eq!(of(SCHEDULERS).evicted_stores, None);
    assert_eq!(of("[404] scheduler not found\n").evicted_stores, Some([].into()));
    assert_eq!(
        of("» scheduler config x-scheduler\n[404] scheduler not found\n").evicted_stores,
        None
    );
    assert_eq!(of(&format!("» scheduler show --status paused\n{SCHEDULERS}")).schedulers, None);
    assert_eq!(of("[\"balance-region-scheduler\"]").schedulers, None);
    assert_eq!(
        of(&format!("» scheduler config grant-leader-scheduler\n{EVICTED}")).evicted_stores,
        None
    );
    assert_eq!(of(&format!("» operator show leader\n{OPERATORS}")).operators, None);
}

#[test]
fn an_empty_answer_needs_its_question() {
    for (name, text, has_operators, has_replicas) in [
        ("it", "[]\n", false, false),
        ("operators.json", "[]\n", true, false),
        ("it", "» operator show\n[]\n", true, false),
        ("operators.json", "» operator show admin\nnull\n", false, false),
        ("it", "Empty set (0.00 sec)\n", false, false),
        ("tiflash_replica.txt", "Empty set\n", false, true),
        (
            "it",
            "mysql> SELECT *\n    -> FROM information_schema.TIFLASH_REPLICA;\nEmpty set\n",
            false,
            true,
        ),
        (
            "it",
            "mysql> SELECT * FROM tiflash_replica\n    -> WHERE PROGRESS < 1;\nEmpty set\n",
            false,
            false,
        ),
        ("it", "TABLE_ID,REPLICA_COUNT\n45,1\n1 row in set\n", false, true),
        ("it", "TABLE_ID,REPLICA_COUNT\n", false, false),
        ("it", "TABLE_ID,REPLICA_COUNT", false, false),
        ("it", "SELECT\n  TABLE_ID, REPLICA_COUNT\nFROM tiflash_replica;\n", false, false),
    ] {
        let snapshot = named(name, text);
        let found = (snapshot.operators.is_some(), snapshot.has_tiflash_replicas);
        assert_eq!(found, (has_operators, has_replicas), "{name}: {text}");
    }
    let none = r#"{"count": 0, "stores": []}"#;
    assert!(of(none).has_tombstones && !of(STORES).has_tombstones);
    assert!(!of(&format!("» store check offline\n{none}")).has_tombstones);
    assert!(!of(&TIFLASH.replace("Up", "Tombstone")).has_tombstones, "there may be others");
}

#[test]
fn all_rules_cover_all_keys_and_a_policy_overrides_the_default() {
    let snapshot = of(RULES);
    assert!(snapshot.has_all_rules && snapshot.rules[0].group.overrides);
    let groups = r#"[{"id": "pd"}, {"id": "TiDB_DDL_45", "index": 7}]"#;
    let group = of(&[RULES, groups].concat()).rules.remove(0).group;
    assert_eq!((group.index, group.overrides), (7, false));
    assert!(
        of(&format!(r#"[{{"group_id": "pd", "group_index": 0, "rules": {RULES}}}]"#)).has_all_rules
    );
    assert!(!of(shapes::RULES).has_all_rules);
    assert!(!of(&format!("» config placement-rules show --group=pd\n{RULES}")).has_all_rules);
    assert!(!of(&RULES.replace("\"in\"", "\"near\"")).has_all_rules);
}

#[test]
fn stores_have_disks_times_and_other_addresses() {
    let snapshot = of(&[STORES, REGIONS, TIFLASH, DISPLAY].concat());
    let store = &snapshot.stores[&StoreId(71)];
    let space = DiskSpace { capacity_mib: 512_000, used_mib: 595, available_mib: 511_386 };
    assert_eq!((store.space, store.started_ms), (Some(space), Some(1_797_504_352_000)));
    assert_eq!(snapshot.now_ms, Some(1_797_504_390_000));
    assert_eq!(snapshot.down_seconds.get(&PeerId(13)), Some(&6));
    let nodes: Vec<_> = snapshot.stores.values().map(|store| store.node.as_deref()).collect();
    assert_eq!(nodes, [None, Some("10.0.1.2:20160"), Some("10.0.1.7:9010"), None]);
    assert_eq!(of(&TIFLASH.replace("500GiB", "0B")).stores[&StoreId(71)].space, None);

    let sql = of("STORE_ID,ADDRESS,LAST_HEARTBEAT_TS\n70,10.0.1.7:3930,2026-12-17 10:00:00\n");
    assert!(sql.now_ms.is_none() && sql.stores[&StoreId(70)].last_heartbeat.is_some());
    let shown = of(&format!("STORE_ID,ADDRESS\n70,10.0.1.7:3930\n{DISPLAY}"));
    assert_eq!(crate::summary(&shown), "store 70 TiFlash Up");
}

#[test]
fn tables_have_progress_and_names_for_sql() {
    let snapshot = of(TABLES);
    let half = TiflashProgress { is_available: false, progress_bp: 5_000 };
    assert_eq!(snapshot.tiflash_progress, [(TableId(48), half)].into());
    assert_eq!(snapshot.find_tables(Some("SHOP"), "Orders"), [TableId(45), TableId(46)]);
    assert_eq!(snapshot.find_tables(Some("other"), "orders"), []);
    assert_eq!(snapshot.sql_name(TableId(46)).as_deref(), Some("shop.orders"));
    // `partitions` has a row without any number for a table that has none.
    let rows = "TABLE_SCHEMA\tTABLE_NAME\tPARTITION_NAME\tTIDB_PARTITION_ID\n\
        a\tb\tNULL\tNULL\na\tc\tp\t7\n";
    assert_eq!(crate::summary(&of(rows)), "table 7 a.c p");
}

#[test]
fn a_shape_without_marks_is_named() {
    let has_notice =
        |text: &str| of(text).problems.iter().any(|it| matches!(it, Problem::NoPeerStatus { .. }));
    let peers = r#""peers":[{"id":13,"store_id":1}],"leader":{"id":13}"#;
    assert!(has_notice(&region(peers)), "--jq has picked these fields");
    assert!(has_notice(&PEERS.replace("STATUS", "REMARK")));
    assert!(!has_notice(&region(&format!("{peers},\"read_keys\":0"))));
    assert!(!has_notice(&region(&format!("{peers},\"down_peers\":null,\"pending_peers\":null"))));
    assert!(!has_notice(REGIONS) && !has_notice(PEERS));
}

#[test]
fn only_a_store_with_nearly_all_voters_down_makes_the_list_stale() {
    for (role, down, is_stale) in [("Voter", 10, true), ("Voter", 3, false), ("Learner", 10, false)]
    {
        let region = |at: u64| {
            let peer = format!(r#"{{"id":{at}3,"store_id":2,"role_name":"{role}"}}"#);
            let marks = if at <= down { format!(r#"{{"peer":{peer}}}"#) } else { String::new() };
            let others = format!(r#"{{"id":{at}1,"store_id":3}},{{"id":{at}2,"store_id":4}}"#);
            format!(r#"{{"id":{at},"peers":[{others},{peer}],"down_peers":[{marks}]}}"#)
        };
        let stores = "STORE_ID,ADDRESS,STORE_STATE_NAME\n2,b:1,Up\n3,c:1,Up\n4,d:1,Up\n";
        let snapshot = of(&(stores.to_owned() + &(1..=10).map(region).collect::<String>()));
        let stale = Problem::ReportedDown { stores: vec![StoreId(2)] };
        assert_eq!(snapshot.problems.contains(&stale), is_stale, "{role} {down}");
    }
}

#[test]
fn a_joint_region_vouches_for_a_voter_only_with_both_of_its_majorities() {
    let stores = "STORE_ID,ADDRESS,STORE_STATE_NAME\n2,b:1,Up\n3,c:1,Up\n4,d:1,Up\n";
    let region = |id: u64, role_on_4: &str, down_peers: &str| {
        let voters = format!(r#"{{"id":{id}2,"store_id":2}},{{"id":{id}3,"store_id":3}}"#);
        let third = format!(r#"{{"id":{id}4,"store_id":4,"role_name":"{role_on_4}"}}"#);
        format!(r#"{{"id":{id},"peers":[{voters},{third}],"down_peers":[{down_peers}]}}"#)
    };
    let first = region(1, "Voter", r#"{"peer":{"id":12,"store_id":2}}"#);
    let second = region(2, "Voter", r#"{"peer":{"id":22,"store_id":2}}"#);

    // In a joint state, one configuration of Region 3 has only stores 2 and 3. Without store 2, it
    // has no leader that could report the voter as down.
    for (role, is_stale) in [("Voter", false), ("IncomingVoter", true), ("DemotingVoter", true)] {
        let snapshot = of(&format!("{stores}{first}{second}{}", region(3, role, "")));
        let stale = Problem::ReportedDown { stores: vec![StoreId(2)] };
        assert_eq!(snapshot.problems.contains(&stale), is_stale, "{role}");
    }
}

#[test]
fn only_missing_regions_contradict_a_store() {
    let with =
        |count: &str| of(&(STORES.replace("2, \"region_count\": 2", count) + REGIONS)).problems;
    assert_eq!(
        with("2, \"region_count\": 20"),
        [Problem::OtherCounts { stores: vec![StoreId(2)] }]
    );
    assert_eq!(with("2, \"region_count\": 0"), []);
}

#[test]
fn paused_schedulers_and_slow_stores_are_read_in_the_forms_of_each_release() {
    let paused = |answer: &str| {
        of(&format!("» scheduler show --status paused\n{answer}\n")).paused_schedulers
    };
    assert_eq!(paused("[]"), Some([].into()));
    assert_eq!(paused("null"), Some([].into()));
    let with_times = r#"[{"name": "label-scheduler", "resume_at": "2025-05-06T10:00:00+08:00"}]"#;
    assert_eq!(paused(with_times), Some(["label-scheduler".to_owned()].into()));
    assert_eq!(paused(r#"["label-scheduler", "#), None);
    assert_eq!(of(SCHEDULERS).paused_schedulers, None);

    assert_eq!(
        of(r#"{"recovery-duration": 1800, "evict-stores": null}"#).slow_evicted_stores,
        None
    );
    let whole_config = r#"{"schedule": {"schedulers-payload":
        {"evict-slow-store-scheduler": {"evict-stores": [2]}}}}"#;
    assert_eq!(of(whole_config).slow_evicted_stores, Some([StoreId(2)].into()));
}
