//! The shapes in which stores and Regions are given, release by release and damage by damage.

use cluster_files::{LogPosition, Problem, RecoveryStage, Snapshot};
use sim::region::PeerRole;
use sim::{RegionId, StoreId, TableId};

use crate::samples::read;
use crate::samples::shapes::{
    PEERS, REGIONS, RULES, SHOW, STORES, TABLES, dump, lines_of_jq, small,
};
use crate::summary;

const BOTH: &str = "\
store 1 Down 2 Regions 0 leaders
store 2 Up 2 Regions 2 leaders
store 70 TiFlash Up 1 Regions 0 leaders
region 10: 2
region 12: 1! 2* 70L?";

pub(crate) const WITNESS: &str = r#""peers":[{"role_name":"Voter","id":13,"store_id":1},
    {"role_name":"Voter","id":14,"store_id":2,"is_witness":true}]"#;

fn understood(text: &str) -> String {
    summary(&read(&[("it", text.as_bytes())]))
}

/// One Region with the whole key space and these fields.
pub(crate) fn region(fields: &str) -> String {
    let range = r#""start_key":"","end_key":"","epoch":{"conf_ver":3,"version":9}"#;
    format!("{{\"id\":12,{range},{fields}}}")
}

fn ids(snapshot: &Snapshot) -> Vec<u64> {
    snapshot.regions.iter().map(|region| region.id.0).collect()
}

#[test]
fn what_pd_ctl_prints_is_read_in_any_order_and_twice() {
    assert_eq!(understood(&format!("{STORES}{REGIONS}")), BOTH);
    let snapshot = read(&[("a", REGIONS.as_bytes()), ("b", STORES.as_bytes())]);
    assert_eq!(summary(&snapshot), BOTH);
    assert!(snapshot.is_complete());
    assert_eq!(understood(&[REGIONS, STORES, REGIONS, STORES].concat()), BOTH);
    let store = &snapshot.stores[&StoreId(1)];
    assert_eq!((store.meta.label("zone"), store.version.as_str()), ("z1", "8.5.2"));
    assert_eq!(store.last_heartbeat, Some(1_797_504_363_604));
    assert_eq!(snapshot.stores[&StoreId(70)].version, "8.5.2");
}

#[test]
fn roles_are_read_in_the_shapes_of_all_releases() {
    for (release, learner) in [
        ("4.0", r#"{"id":14,"store_id":2,"is_learner":true}"#),
        ("5.0", r#"{"id":14,"store_id":2,"role":1}"#),
        ("5.1", r#"{"id":14,"store_id":2,"role":1,"role_name":"Learner","is_learner":true}"#),
        ("7.2", r#"{"role_name":"Learner","is_learner":true,"id":14,"store_id":2,"role":1}"#),
        ("strings", r#"{"id":"14","store_id":"2","role":"1"}"#),
        ("tikv-ctl", r#"{"id":14,"store_id":2,"role":"Learner"}"#),
    ] {
        let peers = format!(r#""peers":[{{"id":13,"store_id":1}},{learner}]"#);
        assert_eq!(understood(&region(&peers)), "region 12: 1 2L", "{release}");
    }
    let joint = r#""peers":[{"id":13,"store_id":1,"role":2},{"id":14,"store_id":2,"role":3}]"#;
    assert_eq!(understood(&region(joint)), "region 12: 1I 2D");
    assert_eq!(understood(&region(WITNESS)), "region 12: 1 2W");
}

#[test]
fn a_region_without_a_leader_has_none() {
    for leader in ["", r#","leader":{"role_name":"Voter"}"#, r#","leader":{"role_name":""}"#] {
        let text = region(&format!(r#""peers":[{{"id":13,"store_id":1}}]{leader}"#));
        assert_eq!(understood(&text), "region 12: 1", "{leader}");
    }
}

#[test]
fn a_region_whose_members_are_not_certain_is_not_used() {
    for peers in [
        // What is cut, left out, of an unknown role, without a store, or twice on a store may
        // decide about the majority.
        r#""peers":[{"id":13,"store_id":1},{"id":14"#,
        r#""peers":[{"id":13,"store_id":1},"#,
        "\"peers\":[{\"id\":13,\"store_id\":1},\n...\n]",
        r#""peers":[{"id":13,"store_id":1,"role_name":"Observer"}]"#,
        r#""peers":[{"id":13,"store_id":1,"role":9}]"#,
        r#""peers":[{"id":13}]"#,
        r#""peers":[]"#,
        // The leader, and who is down or pending, are members.
        r#""peers":[{"id":13,"store_id":1}],"leader":{"id":14,"store_id":2}"#,
        r#""peers":[{"id":13,"store_id":1}],"pending_peers":[{"id":14,"store_id":2}]"#,
        r#""peers":[{"id":13,"store_id":0}]"#,
        r#""peers":[{"id":13,"store_id":1},{"id":14,"store_id":1}]"#,
    ] {
        let snapshot = read(&[("it", region(peers).as_bytes())]);
        assert_eq!(snapshot.regions, [], "{peers}");
        let is_unreadable = |problem: &Problem| matches!(problem, Problem::Unreadable { .. });
        assert!(snapshot.problems.iter().any(is_unreadable), "{peers}");
        assert!(!snapshot.is_complete());
    }
}

#[test]
fn the_newest_epoch_of_a_region_counts() {
    let (old, new) = (small(1, "", "05", 3), small(1, "", "", 4));
    for text in [format!("{old}\n{new}"), format!("{new}\n{old}")] {
        let snapshot = read(&[("it", text.as_bytes())]);
        assert_eq!(snapshot.regions[0].epoch.version, 4);
        assert_eq!(summary(&snapshot), "region 1: 1");
    }
}

#[test]
fn outdated_regions_that_overlap_newer_ones_are_dropped() {
    let regions = [
        small(1, "", "05", 7),
        small(2, "03", "08", 6),
        small(3, "05", "", 7),
        // Newer than the one before, but outdated beside the first.
        small(4, "02", "04", 6),
    ];
    let snapshot = read(&[("it", regions.join("\n").as_bytes())]);
    assert_eq!(ids(&snapshot), [1, 3]);
    let outdated = "! 2 outdated Regions are left out, since newer Regions have their keys: 2, 4";
    assert!(summary(&snapshot).ends_with(outdated), "{}", summary(&snapshot));
}

#[test]
fn a_list_that_is_cut_is_never_complete() {
    let whole =
        format!(r#"{{"count":2,"regions":[{},{}]}}"#, small(1, "", "05", 1), small(2, "05", "", 1));
    for (text, problem) in [
        (whole.replace(r#""count":2"#, r#""count":"3""#), "it:1: this list says that it has 3"),
        (whole.replace("05", "06").replacen("06", "05", 1), "One range of keys belongs to none"),
        (format!("{}\n...", small(1, "", "", 1)), "it:2: this list of Regions is not complete"),
        (small(1, "", "05", 1), "One range of keys belongs to none"),
        (whole[..whole.len() - 4].to_owned(), "this list"),
        (whole.replace("]}]}", "]},\n......\n]}"), "it:1: this list of Regions is not complete"),
    ] {
        let snapshot = read(&[("it", text.as_bytes())]);
        assert!(!snapshot.is_complete(), "{text}");
        assert!(summary(&snapshot).contains(problem), "{text}\n{}", summary(&snapshot));
    }
    assert!(read(&[("it", whole.as_bytes()), ("b", STORES.as_bytes())]).is_complete());
}

#[test]
fn pastes_are_no_json() {
    let fence = format!("Look at this:\n```\n{STORES}```\nand\n```json\n{REGIONS}```\n");
    let quoted = |text: &str| text.lines().map(|line| format!("> {line}\n")).collect::<String>();
    let coloured = REGIONS.replace('{', "\x1B[1;39m{\x1B[0m").replace(":\"", ":\x1B[0;32m\"");
    for text in [
        fence.clone(),
        quoted(&fence),
        format!("{STORES}{coloured}"),
        format!("\u{FEFF}{STORES}\r\n{REGIONS}").replace('\n', "\r\n"),
        format!("[root@pd-0 ~]# pd-ctl store\n{STORES}[root@pd-0 ~]# ./pd-ctl region\n{REGIONS}"),
        format!("» store\n{STORES}\n» region{REGIONS}"),
        STORES.replace("\"Up\"", "\"Up\" # 正常") + REGIONS,
        STORES.replace("\n    }\n  ]\n}", "\n    },\n  ],\n") + REGIONS,
        STORES.replace("20160\",\n", "20160\"\n") + REGIONS,
        STORES.trim_start_matches("{\n  \"count\": 3,").to_owned() + REGIONS,
        STORES.replace(": 1,", ": \"1\",") + REGIONS,
        format!(
            "{}{REGIONS}",
            STORES.replacen(
                "    {\n",
                "[2026/12/17 10:45:52.000 +00:00] [WARN] [client.go:1] [\"slow\"]\n    {\n",
                2
            )
        ),
    ] {
        assert_eq!(understood(&text), BOTH, "{text}");
    }
}

#[test]
fn lines_of_jq_give_members_without_ranges() {
    let lines = lines_of_jq();
    let expected = "\
region 10: 2
region 12: 1 2 70L
! 2 Regions were given without their keys. It is unknown which tables they belong to, and whether \
other Regions are missing
! 2 Regions list their stores, but not which of them vote. Peers that are not on TiFlash are \
assumed to be voters";
    let snapshot = read(&[("jq", lines.as_bytes()), ("store", STORES.as_bytes())]);
    let text = summary(&snapshot);
    assert!(text.ends_with(expected), "{text}");
    assert_eq!((snapshot.rangeless_region_count, snapshot.regions_with_ranges().len()), (2, 0));
    // What PD itself prints is known better, wherever it comes.
    assert_eq!(understood(&format!("{REGIONS}{lines}{STORES}")), BOTH);
}

#[test]
fn a_region_without_an_epoch_is_as_old_as_can_be() {
    let peers = r#""peers":[{"id":2,"store_id":1}]"#;
    let without = format!(r#"{{"id":1,"start_key":"","end_key":"",{peers}}}"#);
    assert_eq!(understood(&without), "region 1: 1");
    let newer = [small(3, "", "05", 1), small(4, "05", "", 1)].concat();
    let snapshot = read(&[("it", format!("{without}{newer}").as_bytes())]);
    assert_eq!(ids(&snapshot), [3, 4]);
}

#[test]
fn regions_that_contradict_each_other_are_named() {
    let lines = "{\"id\":12,\"peer_stores\":[1,2]}\n{\"id\":12,\"peer_stores\":[1,2,3]}\n";
    let text = understood(lines);
    assert!(text.starts_with("region 12: 1 2 3\n"), "{text}");
    assert!(text.contains("more than once, with different peers: 12."), "{text}");
}

#[test]
fn tables_of_information_schema_are_read_as_mysql_prints_them() {
    let cells = |line: &str| {
        let cells = line.trim_matches('|').split('|').map(str::trim).collect::<Vec<_>>();
        cells.into_iter().map(str::to_owned).collect::<Vec<_>>()
    };
    let rows: Vec<Vec<String>> =
        PEERS.lines().filter(|line| line.starts_with('|')).map(cells).collect();
    let with_tabs = rows.iter().map(|row| row.join("\t") + "\n").collect::<String>();
    let stacked = rows[1..].iter().enumerate().map(|(at, row)| {
        let cells = rows[0].iter().zip(row).map(|(name, cell)| format!("{name:>12}: {cell}\n"));
        let border = "*".repeat(27);
        format!("{border} {}. row {border}\n{}", at + 1, cells.collect::<String>())
    });
    for text in [PEERS.to_owned(), with_tabs, stacked.collect()] {
        let read = understood(&text);
        assert!(read.starts_with("region 12: 1! 2* 70L?\n"), "{read}\n{text}");
    }
}

#[test]
fn labels_of_stores_are_json_in_a_table() {
    let rows = "STORE_ID\tADDRESS\tSTORE_STATE_NAME\tLABEL\n\
        1\t10.0.1.1:20160\tUp\t[{\"key\": \"zone\", \"value\": \"z1\"}]\n\
        70\t10.0.1.7:3930\tDown\t[{\"key\": \"engine\", \"value\": \"tiflash\"}]\n";
    let snapshot = read(&[("it", rows.as_bytes())]);
    assert_eq!(summary(&snapshot), "store 1 Up\nstore 70 TiFlash Down");
    assert_eq!(snapshot.stores[&StoreId(1)].meta.label("zone"), "z1");
}

#[test]
fn tables_have_names_and_tiflash_replicas() {
    let expected = "\
table 45 shop.orders
table 46 shop.orders p0
table 48 shop.carts
table 48: 2 TiFlash replicas wanted";
    assert_eq!(understood(TABLES), expected);
}

#[test]
fn placement_rules_tell_how_many_tiflash_replicas_are_wanted() {
    let snapshot = read(&[("rules.json", RULES.as_bytes())]);
    assert_eq!(snapshot.tiflash_replicas.get(&TableId(45)), Some(&2));
    assert_eq!((snapshot.rules[0].group.index, snapshot.rules[0].group.overrides), (120, true));
}

#[test]
fn the_dump_of_a_store_says_how_far_its_logs_are() {
    let snapshot = read(&[("tikv-2.json", dump(90).as_bytes())]);
    let log = LogPosition { term: 7, last_index: 90, commit: 90, applied: 90 };
    assert_eq!(snapshot.log_positions.get(&(RegionId(12), StoreId(2))), Some(&log));
    // Each of the two has all Regions, and the file's name does not tell them apart.
    let snapshot = read(&[("dump.json", dump(90).as_bytes())]);
    assert!(snapshot.log_positions.is_empty());
    let which =
        Problem::WhichStore { file: "dump.json".to_owned(), stores: vec![StoreId(1), StoreId(2)] };
    assert!(snapshot.problems.contains(&which), "{:?}", snapshot.problems);
}

#[test]
fn a_region_in_a_message_of_tikv_ctl_is_read() {
    let message = "RegionInfo { region: id: 12 end_key: 7480000000000000FF0500000000000000F8 \
        region_epoch { conf_ver: 1 version: 2 } peers { id: 13 store_id: 1 } \
        peers { id: 14 store_id: 2 role: Learner }, leader: Some(id: 13 store_id: 1) }\n";
    let snapshot = read(&[("it", message.as_bytes())]);
    let text = summary(&snapshot);
    assert!(text.starts_with("region 12: 1* 2L\n"), "{text}");
    let region = &snapshot.regions[0];
    assert_eq!((region.end.table(), region.epoch.version), (Some(TableId(5)), 2));
    let cut = understood(&message[..message.len() - 5]);
    assert!(cut.starts_with("! it:1: one entry in the list of Regions is cut"), "{cut}");
}

#[test]
fn the_stages_of_a_recovery_are_read() {
    let snapshot = read(&[("show", SHOW.as_bytes())]);
    let [collect, force] = &snapshot.recovery[..] else { panic!("{:?}", snapshot.recovery) };
    assert_eq!(collect.details, ["Failed stores 1, 4"]);
    let expected = RecoveryStage {
        info: "Unsafe recovery enters force leader stage".to_owned(),
        time: "2026-12-17 10:46:28.881".to_owned(),
        actions: [(StoreId(2), vec!["force leader on regions: 54, 64".to_owned()])].into(),
        details: Vec::new(),
    };
    assert_eq!(*force, expected);
}

const OLD_LOG: &str = "2018/07/30 19:50:17.875 INFO store.rs:1006: [region 7] is stale\n";

#[test]
fn what_is_of_another_kind_is_named() {
    for (text, kind) in [
        ("", "empty"),
        (
            OLD_LOG,
            "a TiKV log whose lines are cut off, or whose format is older than the unified log \
             format",
        ),
        ("global:\n  user: tidb\ntikv_servers:\n  - host: 10.0.1.1\n", "YAML"),
        ("[server]\nstatus-thread-pool-size = 1\n", "a configuration file (TOML)"),
        ("{\"name\":\"pd\",\"member_id\":7}\n", "JSON of an unknown kind"),
        ("\x1F\u{8B}\u{8}\0", "not text"),
        ("BZh91AY", "compressed with a method other than gzip or zip. Decompress it first"),
        (
            "[10:46:27] {\n[10:46:27]   \"count\": 3,\n",
            "JSON with a timestamp before each line, probably added by a terminal. Save the \
             output with `>`",
        ),
        (
            "{\"regionscope\":{\"format\":999}}\n{\"stores\":[]}",
            "a masked file from a later release of RegionScope. Upgrade to read it",
        ),
        ("Saved on Monday\n", "text of an unknown kind"),
    ] {
        assert_eq!(understood(text), format!("! it is not used: it is {kind}"), "{text}");
    }
}

#[test]
fn what_is_missing_is_said_with_the_command_that_helps() {
    let first = |text: &str| read(&[("it", text.as_bytes())]).problems.remove(0);
    assert_eq!(first(STORES), Problem::NoRegions);
    assert_eq!(first(STORES).suggested_command(), Some("pd-ctl region"));
    assert_eq!(first(REGIONS), Problem::NoStores);
    assert_eq!(first(REGIONS).suggested_command(), Some("pd-ctl store"));
    let on_unknown = REGIONS.replace("\"store_id\":1}", "\"store_id\":9}") + STORES;
    assert_eq!(first(&on_unknown), Problem::UnknownStores { stores: vec![StoreId(9)] });
    assert_eq!(first(&on_unknown).suggested_command(), Some("pd-ctl store check Tombstone"));
}

#[test]
fn a_store_that_was_given_alone_says_nothing_of_the_others() {
    let store = r#"{"store":{"id":1,"address":"10.0.1.1:20160","state_name":"Down"},"status":{}}"#;
    let snapshot = read(&[("it", format!("{store}\n{REGIONS}").as_bytes())]);
    assert_eq!(snapshot.stores[&StoreId(2)].status, None);
    let problem = Problem::UnknownStates { stores: vec![StoreId(2), StoreId(70)] };
    assert_eq!(snapshot.problems, [problem]);
    assert!(!snapshot.is_complete());
}

#[test]
fn files_of_the_same_kind_are_named_together() {
    let text = summary(&read(&[("b.yaml", b"user: tidb"), ("a.yaml", b"user: tidb")]));
    assert_eq!(text, "! a.yaml, b.yaml are not used: each is YAML");
}

#[test]
fn learners_and_voters_are_distinguished() {
    let snapshot = read(&[("it", REGIONS.as_bytes())]);
    let roles: Vec<PeerRole> = snapshot.regions[1].peers.iter().map(|peer| peer.role).collect();
    assert_eq!(roles, [PeerRole::Voter, PeerRole::Voter, PeerRole::Learner]);
}

#[test]
fn no_rule_wants_more_replicas_than_a_region_can_have() {
    for (count, is_read) in [("5", true), ("1000000000000", false), ("18446744073709551615", false)]
    {
        let rule = format!(
            r#"[{{"group_id":"pd","id":"default","start_key":"","end_key":"","role":"voter",
                "count":{count}}}]"#
        );
        assert_eq!(!read(&[("rules", rule.as_bytes())]).rules.is_empty(), is_read, "{count}");
        let table = format!("TABLE_ID\tREPLICA_COUNT\n45\t{count}\n");
        let wanted = read(&[("tables", table.as_bytes())]).tiflash_replicas;
        assert_eq!(!wanted.is_empty(), is_read, "{count}");
    }
}

/// A terminal would obey them.
#[test]
fn names_have_no_control_characters() {
    let stores = r#"{"stores":[{"store":{"id":1,"address":"a\u001b[2J:1","state_name":"Up",
        "labels":[{"key":"zone","value":"z\u009b1"}]}}]}"#;
    let tables = "TABLE_SCHEMA\tTABLE_NAME\tTIDB_TABLE_ID\nshop\tor\x1B[2Jders\t45\n";
    let peers = "STORE_ID\tADDRESS\tSTORE_STATE_NAME\n2\tb\x1B[2J:1\tUp\n";
    let snapshot = read(&[("it", [stores, "\n", tables, peers].concat().as_bytes())]);
    let addresses: Vec<&str> =
        snapshot.stores.values().map(|store| store.meta.address.as_str()).collect();
    assert_eq!(addresses, ["a\u{FFFD}[2J:1", "b\u{FFFD}[2J:1"]);
    assert_eq!(snapshot.stores[&StoreId(1)].meta.label("zone"), "z\u{FFFD}1");
    assert_eq!(snapshot.table_names[&TableId(45)], "shop.or\u{FFFD}[2Jders");
}

#[test]
fn files_of_two_moments_are_named() {
    let list = |version| format!(r#"{{"count":1,"regions":[{}]}}"#, small(1, "", "", version));
    let (before, after) = (list(7), list(8));
    let (before, after) = (("before.json", before.as_bytes()), ("after.json", after.as_bytes()));
    let moments =
        Problem::TwoMoments { files: ["before.json", "after.json"].map(str::to_owned), regions: 1 };
    for (files, expected) in
        [([before, after], true), ([after, before], true), ([after, after], false)]
    {
        assert_eq!(read(&files).problems.contains(&moments), expected);
    }
    // A store may know a Region as it was: that is no other moment.
    let (dump, region) = (dump(90), region(r#""peers":[{"id":13,"store_id":1}]"#));
    let both = read(&[("store-4.json", dump.as_bytes()), ("region.json", region.as_bytes())]);
    assert!(!both.problems.iter().any(|problem| matches!(problem, Problem::TwoMoments { .. })));
}

#[test]
fn a_region_that_is_cut_within_a_mark_is_read_and_called_cut() {
    let text = r#"{"id":2,"epoch":{"conf_ver":1,"version":1},"peers":[{"id":3,"store_id":1}],
        "pending_peers":[{"#;
    let mut reader = cluster_files::Reader::default();
    reader.read("paste", &mut text.as_bytes()).expect("it is in memory");
    let snapshot = reader.finish();
    assert_eq!(snapshot.regions.len(), 1);
    assert!(snapshot.problems.iter().any(|problem| matches!(problem, Problem::Cut { .. })));
}
