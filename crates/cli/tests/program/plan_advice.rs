//! `regionscope plan` gives no false all-clear and no harmful command for the files in
//! `tests/plans`. Each call is checked as text, as JSON, and through its masked file.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::{TESTS, command};

const BOTH: &str = "store.json region.json";

/// A copy of a case's folder.
struct Case(TempDir);

struct Answer {
    text: String,
    json: Value,
    masked: Value,
}

impl Case {
    fn new(name: &str) -> Case {
        let copy = TempDir::new().expect("a folder can be made");
        for file in fs::read_dir(format!("{TESTS}/plans/{name}")).expect("the case exists") {
            let file = file.expect("the folder can be listed");
            fs::copy(file.path(), copy.path().join(file.file_name())).expect("it can be copied");
        }
        Case(copy)
    }

    #[track_caller]
    fn edit(self, file: &str, from: &str, to: &str) -> Case {
        let path = self.0.path().join(file);
        let text = fs::read_to_string(&path).expect("the case has this file");
        assert!(text.contains(from), "{file} lacks {from}");
        fs::write(path, text.replace(from, to)).expect("the copy can be written");
        self
    }

    #[track_caller]
    fn run(&self, arguments: &str, status: i32) -> String {
        let mut command = command(self.0.path(), &format!("plan {arguments}"));
        let output = command.env("COLUMNS", "1000").output().expect("the program starts");
        let text = String::from_utf8(output.stdout).expect("it prints text");
        assert_eq!(output.status.code(), Some(status), "{arguments}\n{text}");
        text
    }

    /// The plan, which must end with this status in every form.
    #[track_caller]
    fn plan(&self, arguments: &str, status: i32) -> Answer {
        let options = arguments.find(" --").map_or("", |at| &arguments[at..]);
        let text = self.run(&format!("{arguments} --save-masked masked"), status);
        let [json, masked] = [arguments, &format!("masked{options}")].map(|arguments| {
            let json = self.run(&format!("{arguments} --json"), status);
            serde_json::from_str::<Value>(&json).expect("it prints JSON")
        });
        fs::remove_file(self.0.path().join("masked")).expect("it was saved");
        for field in ["verdict", "failed", "regions", "emptied", "bring_back", "withheld"] {
            assert_eq!(masked[field], json[field], "{arguments}: {field} of the masked file");
        }
        Answer { text, json, masked }
    }
}

impl Answer {
    #[track_caller]
    fn says(&self, words: &str) -> &Answer {
        assert!(self.text.contains(words), "{words:?} is not in\n{}", self.text);
        self
    }

    #[track_caller]
    fn omits(&self, words: &str) -> &Answer {
        let all = format!("{}{}", self.text, self.json);
        assert!(!all.contains(words), "{words:?} is in\n{all}");
        self
    }

    /// The commands that contain these words.
    fn commands(&self, words: &str) -> Vec<&str> {
        let all = self.json["commands"].as_array().expect("it is a list").iter();
        all.filter_map(|step| step["command"].as_str()).filter(|it| it.contains(words)).collect()
    }

    #[track_caller]
    fn withholds_recovery(&self) -> &Answer {
        self.omits("pd-ctl unsafe").omits("finishes after").says("NO RECOVERY COMMAND IS GIVEN");
        assert_eq!(self.json["commands"], json!([]));
        self.says(self.json["withheld"][0].as_str().expect("a reason is given"))
    }
}

#[test]
fn tiflash_is_reset_where_the_recovery_was_not_simulated() {
    let files = "store.json region.json tiflash_replica.txt rules.json";
    let plan = Case::new("after-pd-recover").plan(files, 1);
    for table in ["item", "orders", "stock", "order_line"] {
        let alter = format!("ALTER TABLE tpcc.{table} SET TIFLASH REPLICA");
        assert_eq!(plan.commands(&alter), [format!("{alter} 0;"), format!("{alter} 1;")]);
    }
    plan.says("tikv#18440");
}

#[test]
fn tiflash_is_reset_where_the_release_is_unknown() {
    let files = "store.json region.json tiflash_replica.tsv partitions.tsv";
    let case = Case::new("partitioned-table").edit("store.json", "8.5.2", "8.5.8");
    case.plan(files, 1).omits("REPLICA 0");
    case.edit("store.json", "8.5.8", "").plan(files, 1).says("orders SET TIFLASH REPLICA 0");
}

#[test]
fn only_tables_with_dead_tiflash_replicas_are_named() {
    let files = "store.json region.json tiflash_replica.txt show.json";
    let healthy = Case::new("healthy-tiflash").plan(files, 0);
    healthy.omits("lack TiFlash").says("✓ All rows available");
    assert_eq!(healthy.json["tiflash_missing"], json!([]));
    assert_eq!(healthy.json["verdict"], "no-majority-lost");
    let dead = Case::new("dead-tiflash").plan(files, 0);
    dead.says("[dead-learner]").says("Tables: tpcc.stock, tpcc.order_line\n");
    assert_eq!(dead.json["tiflash_missing"], json!([106, 107]));
}

#[test]
fn a_replica_on_tiflash_saves_no_data_however_the_stores_are_listed() {
    let case = Case::new("last-replica-on-tiflash");
    for (stores, is_assumed) in [
        ("store.json", false),
        ("stores-vertical.txt", false),
        ("stores-jq.json", true),
        ("stores-three-columns.tsv", true),
        ("stores-vertical.txt stores-jq.json", false),
        ("stores-jq.json stores-vertical.txt", false),
    ] {
        let plan = case.plan(&format!("{stores} region.json"), 1);
        assert_eq!(plan.json["emptied"], json!([120]), "{stores}");
        plan.omits("forced to become leader").omits("not complete");
        for said in [plan.text, plan.masked.to_string()] {
            assert_eq!(said.contains("assumed to be TiFlash"), is_assumed, "{said}");
        }
    }
}

#[test]
fn labels_are_read_with_a_spreadsheets_quoting() {
    let file = "stores-three-columns.tsv";
    let label = r#""[{""key"": ""engine"", ""value"": ""tiflash""}]""#;
    let case = Case::new("last-replica-on-tiflash")
        .edit(file, "ADDRESS", "ADDRESS\tLABEL")
        .edit(file, ":20160", ":20160\tnull")
        .edit(file, ":3930", &format!(":3930\t{label}"));
    let plan = case.plan(&format!("{file} region.json"), 1);
    assert_eq!(plan.omits("assumed to be TiFlash").json["emptied"], json!([120]));
}

#[test]
fn silent_offline_stores_count_as_failed() {
    let case = Case::new("dead-offline-stores");
    for stores in ["sql_store.txt", "store.json", "store.json sql_store.txt"] {
        let plan = case.plan(&format!("{stores} region.json"), 1);
        assert_eq!(plan.json["failed"], json!([1, 2]));
        assert_eq!(plan.json["regions"]["majority_lost"], 4);
        assert_eq!(plan.json["verdict"], "majority-lost");
    }
}

#[test]
fn offline_stores_get_an_all_clear_only_with_recent_heartbeats() {
    let case = Case::new("dead-offline-stores");
    let plan = case.plan("stores-jq.json region.json", 2);
    plan.says("If they are dead, 4 Regions are without")
        .omits("WHICH FAILURES CAN THE CLUSTER SURVIVE")
        .omits("tolerance");
    let case = case.edit("sql_store.txt", "10:01:0", "10:42:0");
    case.plan("sql_store.txt region.json", 0);
    case.edit("sql_store.txt", "10:42:02", "10:42").plan("sql_store.txt region.json", 2);
}

#[test]
fn a_recovery_names_a_dead_offline_store_or_is_withheld() {
    let silent = Case::new("down-and-offline");
    let destroyed = Case::new("down-and-offline").edit(
        "store.json",
        "1789996000000000000",
        r#"null, "physically_destroyed": true"#,
    );
    for case in [silent, destroyed] {
        let plan = case.plan(BOTH, 1);
        plan.says("remove-failed-stores 1,2,6\n").omits("cancel-delete");
        assert_eq!(plan.json["majority_lost"], json!([1010, 1020]));
        case.plan("store.json region.json --failed 1,2", 1).withholds_recovery();
    }
}

#[test]
fn a_down_voter_counts_when_more_fails() {
    let case = Case::new("down-peer");
    let plan = case.plan(BOTH, 0);
    plan.omits("All rows available").says("its store is running: 1012");
    plan.says("for example tikv-1, one Region becomes unavailable");
    assert_eq!(plan.json["tolerance"][0]["one"].as_array().map(Vec::len), Some(2));
    assert_eq!(plan.json["with_down_voter"], json!([1012]));
    let case = case.edit("region.json", "down_peers", "pending_peers");
    case.plan(BOTH, 0).says("a pending voter: 1012");
}

#[test]
fn an_unreadable_down_peer_is_not_taken_for_healthy() {
    let case = Case::new("down-peer").edit("region.json", r#""peer":"#, r#""pe er":"#);
    case.plan(BOTH, 2).says("cut off or damaged").omits("WHICH FAILURES CAN THE CLUSTER SURVIVE");
}

#[test]
fn regions_without_a_leader_get_no_all_clear() {
    let plan = Case::new("no-leaders").plan(BOTH, 2);
    plan.says("no leader for 8 Regions")
        .omits("EVERY REGION")
        .omits("WHICH FAILURES CAN THE CLUSTER SURVIVE");
    assert_eq!(plan.json["without_leader"].as_array().map(Vec::len), Some(8));
    assert_eq!(plan.json["verdict"], "not-enough-data");
}

#[test]
fn stores_without_a_record_are_brought_back_first() {
    let plan = Case::new("after-pd-recover").plan(BOTH, 1);
    plan.omits("even if every failed store").says("DO NOT RECOVER YET").says("pd-recover");
    assert_eq!(plan.json["bring_back"][0], json!({ "stores": [1], "regions_regained": 30 }));

    let case = Case::new("no-record");
    case.plan(BOTH, 1).withholds_recovery().says("store check Tombstone");
    let plan = case.plan("store.json region.json tomb.json", 1);
    plan.omits("store check Tombstone").omits("tikv#19980").says("Do not start a store that");
    assert_eq!(plan.json["bring_back"][0]["stores"], json!([1, 2]));
    assert_eq!(plan.commands("--auto-detect").len(), 1);
    case.edit("store.json", "8.5.2", "8.5.7").plan(BOTH, 1).says("restart the other stores");
}

#[test]
fn stores_that_a_recovery_has_removed_are_not_brought_back() {
    for (details, may_return) in [("Failed stores 1, 2", json!([6])), ("auto detect", json!([]))] {
        let case = Case::new("no-record");
        let info = "Unsafe recovery enters collect report stage";
        let show = json!([{ "info": info, "details": [details] }]).to_string();
        fs::write(case.0.path().join("show.json"), show).expect("the copy can be written");
        let plan = case.plan("store.json region.json show.json", 1);
        assert_eq!(plan.omits("tiup cluster start").json["may_return"], may_return);
    }
}

#[test]
fn a_partial_list_of_stores_is_not_enough_data() {
    let case = Case::new("cut-store-list");
    for files in [BOTH, "stores-cut.txt region.json", "disconnected.json region-one-down.json"] {
        let plan = case.plan(files, 2);
        plan.says("NOT ENOUGH DATA").says("the output of: pd-ctl store\n");
        plan.omits("remove-failed-stores")
            .omits("backup")
            .omits("lack the label")
            .omits("tolerance");
    }
    assert!(case.plan(BOTH, 2).masked.to_string().contains("this list says that it has 8"));
    let case = case.edit("stores-cut.txt", "| Up ", "| Down ");
    case.plan("stores-cut.txt region.json", 1).withholds_recovery();
}

#[test]
fn an_unreadable_store_is_not_taken_for_erased() {
    let case = Case::new("down-peer").edit("store.json", r#""id": 3,"#, r#""id": 3e0,"#);
    case.plan(BOTH, 2).says("in the list of stores is cut off or damaged");
}

#[test]
fn tikv_ctl_does_not_erase_the_marks_of_pd() {
    let pending = r#""is_witness": false}], "pending_peers": [{"id": 1013"#;
    for epoch in [r#""version": 9"#, r#""version": 10"#] {
        for files in ["region.json store-3.json", "store-3.json region.json"] {
            let files = format!("store.json {files}");
            let case = Case::new("witness").edit("store-3.json", r#""version": 9"#, epoch);
            let plan = case.plan(&files, 1);
            assert_eq!(plan.withholds_recovery().json["only_witnesses"], json!([1010]));
            let case = case.edit("region.json", r#""is_witness": true"#, pending);
            case.plan(&files, 1).says("are down or pending: 1010");
        }
    }
}

#[test]
fn a_short_dump_is_asked_for_again_without_the_limit() {
    let case = Case::new("short-dump");
    let plan = case.plan(".", 1);
    plan.says("only 16 of its 41 Regions").says("--skip-tombstone --limit 0 > 3.json");
    case.edit("store.json", "8.5.2", "6.1.7").plan(".", 1).says("region --all-regions > 3.json");
}

#[test]
fn a_stale_region_is_deleted_by_a_route_that_the_release_has() {
    let (cache, storage) = ("admin/cache/region", "admin/storage/region");
    for (version, has, lacks) in
        [("6.5.12", cache, storage), ("7.2.0", cache, storage), ("7.3.0", storage, cache)]
    {
        let case = Case::new("down-and-offline").edit("store.json", "8.5.2", version);
        case.plan(BOTH, 1).says(has).omits(lacks);
    }
}

#[test]
fn a_recovery_that_never_times_out_has_to_be_ended() {
    let case = Case::new("hanging-recovery");
    let plan = case.plan(".", 1);
    plan.says("never times out").says("only one member, restart that");
    plan.omits("after its timeout").omits("usually takes");
    assert_eq!(plan.json["bring_back"], json!([]), "PD has given these stores up");
    case.edit("store.json", "6.5.0", "6.5.2").plan(".", 1).says("after its timeout");
}

#[test]
fn partitions_are_asked_for_and_reset() {
    let plan = Case::new("unnamed-partition").plan(".", 1);
    plan.says("information_schema.partitions").says("each affected table");
    let alter = "ALTER TABLE shop.orders SET TIFLASH REPLICA";
    for files in [".", "store.json region.json tiflash_replica.tsv tables.tsv"] {
        let plan = Case::new("partitioned-table").plan(files, 1);
        assert_eq!(plan.commands(alter), [format!("{alter} 0;"), format!("{alter} 1;")], "{files}");
    }
}

#[test]
fn removed_stores_are_not_said_to_be_locked_out() {
    for name in ["down-and-offline", "after-pd-recover"] {
        let plan = Case::new(name).plan(BOTH, 1);
        plan.omits("never come back").says("Never start those stores again with their old data");
    }
}

#[test]
fn no_address_with_shell_syntax_reaches_a_command() {
    let plan = Case::new("odd-addresses").plan(".", 1);
    plan.says("tikv-ctl --host ADDRESS_OF_STORE_3 ").says("-N ADDRESS_OF_STORE_2");
    for line in plan.text.lines().filter(|it| it.contains("tikv-ctl") || it.contains("tiup")) {
        assert!(!line.contains("echo"), "{line}");
    }
}

#[cfg(unix)]
#[test]
fn a_failed_write_leaves_no_masked_file() {
    let case = Case::new("down-peer");
    let files = || fs::read_dir(&case.0).expect("the copy exists").count();
    let before = files();
    let script = r#"trap '' XFSZ; ulimit -f 1; "$0" plan . --save-masked masked"#;
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", script, crate::PROGRAM]).current_dir(&case.0);
    let output = shell.output().expect("the shell starts");
    assert_eq!((output.status.code(), files()), (Some(64), before), "{output:?}");
}

#[test]
fn sql_results_alone_give_the_losses_of_tables_and_the_tiflash_reset() {
    let files = "sql_store.txt sql_status.txt sql_peers.txt tiflash_replica.txt";
    let plan = Case::new("sql-alone").plan(files, 1);
    plan.says("shop.orders").omits("without their keys").omits("PROBLEMS");
    assert_eq!(
        plan.commands("SET TIFLASH REPLICA 0"),
        ["ALTER TABLE shop.orders SET TIFLASH REPLICA 0;"]
    );
}

#[test]
fn wrapped_lines_are_named_and_get_no_recovery() {
    let plan = Case::new("saved-forms").plan("store.json region-wrapped.json", 1);
    plan.says("long lines were wrapped").withholds_recovery();
}

#[test]
fn lost_definitions_are_noticed_in_a_keyspace() {
    let plan = Case::new("keyspaces").plan(BOTH, 1);
    plan.says("table 101").says("the whole database is lost");
    assert_eq!(plan.json["commands"], json!([]));
}

#[test]
fn a_destroyed_replica_in_an_old_dump_is_no_region() {
    Case::new("destroyed-replica").plan("store.json region.json 3.json", 0).omits("outdated");
}
