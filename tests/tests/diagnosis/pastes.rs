//! Errors, failed exports and single answers, as people paste them first.

use diagnosis::before::Safety;
use diagnosis::findings::Prognosis;
use diagnosis::report::lines;
use diagnosis::report::next_step::NextStep;
use sim::clients::SqlError;
use sim::health::{Code, Health};
use tests::console::type_line;
use tests::{exam, operator};

use super::situation::{FIVE, Situation};

/// The verdict on a paste alone, and the text of its report.
fn alone(paste: &str) -> (Health, String) {
    let input = operator::read(&[("paste".to_owned(), paste.to_owned())]);
    let report = exam::report(&input);
    (report.health, lines::diagnosis(&report).iter().map(|it| format!("{it}\n")).collect())
}

const TIDB_LOOKUP: &str =
    r#"["errors:\nloadStore from PD failed, id: 44, err: invalid store ID 44, not found"]"#;

fn log(level: &str, source: &str, rest: &str) -> String {
    format!("[2025/05/06 10:01:00.000 +08:00] [{level}] [{source}:1] {rest}\n")
}

#[test]
fn a_common_error_is_explained_and_gets_the_one_file_to_save() {
    let join =
        r#"["join meet error"] [error="there is a member that has not joined successfully"]"#;
    for (paste, meaning, file) in [
        (
            r#"Failed! [500] "cannot build operator for region with no leader""#,
            "so PD cannot change it",
            "> region.json",
        ),
        (r#""[PD:cluster:ErrNotBootstrapped]TiKV cluster""#, "no record of any", "> tikv-tail.log"),
        ("Failed to get store: [500] no leader", "PD has no leader", "> display.txt"),
        ("error evicting store leader from a:20160", "`--transfer-timeout`", "> region.json"),
        (log("FATAL", "main.go", join).as_str(), "has never started", "> health.json"),
        ("Error: timed out waiting for port 20160", "`--wait-timeout`", "> tikv-tail.log"),
        ("Error: timed out waiting for port 2379 to be started", "of PD", "> pd-tail.log"),
        ("Error: timed out waiting for port 4000 to be started", "TiDB", "> tidb-tail.log"),
        ("Error: timed out waiting for port 9000 to be started", "TiFlash", "> tiflash-tail.log"),
        ("Error: timed out waiting for port 9100 to be started", "an exporter", "> display.txt"),
        (
            "Error: timed out waiting for port 20160 to be stopped after 2m0s",
            "tried to stop",
            "> display.txt",
        ),
        (
            "Failed to get store: [503] [PD:apiutil:ErrRedirectNoLeader]redirect finds no leader",
            "PD has no leader",
            "> display.txt",
        ),
        (
            log("FATAL", "main.go", &join.replace("member that", "member 42 that")).as_str(),
            "has never started",
            "> health.json",
        ),
        (
            log("WARN", "backoff.go", TIDB_LOOKUP).as_str(),
            "replica on store 44, but PD has no record of that store",
            "> region.json",
        ),
        (
            r#"Failed to delete store 4: [400] "[PD:core:ErrStoresNotEnough]"#,
            "Add stores",
            "> store.json",
        ),
        (
            log("WARN", "store.rs", r#"["store not match, ignore it"]"#).as_str(),
            "meant for another",
            "> store.json",
        ),
        ("ERROR 9005 (HY000): Region is unavailable", "error 9005", "> region.json"),
        ("ERROR 9002 (HY000): TiKV server timeout", "error 9002", "> store.json"),
        ("ERROR 1105 (HY000): tikv disk full", "free disk space", "> store.json"),
        (r#"[err="tikv disk full"]"#, "free disk space", "> store.json"),
        (
            log("INFO", "conn.go", r#"["command dispatched failed"] [err="tikv disk full"]"#)
                .as_str(),
            "free disk space",
            "> store.json",
        ),
        (SqlError::NoAccessPath.to_string().as_str(), "error 1815", "> tiflash_replica.txt"),
        (SqlError::RecoveryInProgress.to_string().as_str(), "repairing it", "> recovery.json"),
        (
            "ERROR 1105 (HY000): the tiflash replica count: 2 should be less than the total \
             tiflash server count: 1",
            "Ask for fewer replicas",
            "> store.json",
        ),
        ("\t  Still waiting for 6 store leaders to transfer...", "TiUP waits", "> region.json"),
        (
            r#"{"exit_code":1,"error":"timed out waiting for port 4000 to"}"#,
            "TiDB",
            "> tidb-tail.log",
        ),
        ("ERROR 9012 (HY000): TiFlash server timeout", "catching up", "> tiflash-tail.log"),
    ] {
        let (health, text) = alone(paste);
        let next = text.lines().skip_while(|line| !line.contains("Next")).nth(1);
        assert!(health != Health::Healthy && text.contains(meaning), "{text}");
        assert!(next.is_some_and(|command| command.ends_with(file)), "{text}");
    }
}

#[test]
fn a_refusal_needs_no_log_around_it() {
    let refusal = "duplicated store address: id:2001 , already registered by id:1 address:";
    assert!(alone(refusal).1.contains("[start-refused]"));
    assert!(!alone(&format!("$ grep '{refusal}' tikv.log")).1.contains("[start-refused]"));
}

#[test]
fn an_archive_past_a_limit_is_to_be_unpacked_and_a_damaged_one_replaced() {
    use cluster_files::problem::ArchiveFault::{Damaged, TooDeep, TooManyFiles};
    for (fault, next) in
        [(TooDeep, "Unpack a.gz"), (TooManyFiles, "Unpack a.gz"), (Damaged, "copy of a.gz")]
    {
        let mut input = operator::read(&[]);
        input.problems.push(cluster_files::Problem::Archive { file: "a.gz".to_owned(), fault });
        let report = exam::report(&input);
        let step = NextStep::from_report(&report).expect("there is a step").text(&report);
        assert!(step.contains(next), "{step}");
    }
}

#[test]
fn a_paste_about_another_subject_is_told_so() {
    for (paste, subject) in [
        (r#"{"as_peer": {}, "as_leader": {}}"#, "hot Regions"),
        ("ERROR 2013 (HY000): Lost connection to MySQL server during query", "a TiDB server"),
        ("Error: [BR:Backup:ErrBackupNoLeader]backup no leader", "a backup"),
        ("[write] Stalling writes because we have 20 level-0 files", "line: RocksDB"),
    ] {
        let (_, text) = alone(paste);
        assert!(text.contains("[out-of-scope]") && text.contains(subject), "{text}");
    }
}

#[test]
fn a_failed_export_allows_no_all_clear_and_an_unrelated_file_does() {
    let mut cluster = Situation::after(FIVE, "wait 1s");
    let at = cluster.files.iter().position(|(name, _)| name == "health.json").expect("it is saved");
    let (_, whole) = cluster.files.remove(at);
    let cut = &whole[..whole.find("pd-3").expect("PD has three members")];
    let rounded = r#"[{"name": "", "member_id": 7.699e+18, "client_urls": [], "health": false}]"#;
    let head = "ID  Role  Host  Ports  Status\n";
    let rows = format!("{head}pd-1:2379  pd  pd-1  2379/2380  Up|L\npd-2:");
    for (name, text, health) in [
        ("health.json", "", Health::Unknown),
        ("health.json", rounded, Health::Unknown),
        ("display.txt", &rows, Health::Unknown),
        ("health.json", cut, Health::Unknown),
        ("config-2.json", r#"{"schedule": {"leader-sch"#, Health::Unknown),
        ("out", "Failed to get health: context deadline exceeded", Health::Unknown),
        ("out", "Failed to get health: dial tcp: connect: connection refused", Health::Unknown),
        ("out.json", r#"{"exit_code":1,"error":"Cluster prod not found"}"#, Health::Unknown),
        ("out.json", r#""[PD:apiutil:ErrRedirect]redirect failed""#, Health::Unknown),
        ("out", "{\"max-replicas\": 3}\nError: Cluster prod not found", Health::Unknown),
        ("out", "{\"max-replicas\": 3}\nFailed twice on Monday", Health::Healthy),
        ("out.json", r#"{"exit_code":0}"#, Health::Healthy),
        ("tikv_stderr.log", "", Health::Healthy),
        ("notes.md", "Saved on Monday", Health::Healthy),
        ("limits.json", r#"{"1": {"add-peer": 15, "remove-peer": 15}}"#, Health::Healthy),
    ] {
        cluster = cluster.with(name, text);
        assert_eq!(cluster.health(), health, "{name}: {text}");
        if health == Health::Unknown {
            cluster.answers("stop store 1", Safety::Unknown, "empty or cut off");
        }
        if health == Health::Unknown && name != "display.txt" {
            cluster.answers("restart host pd-1", Safety::Unknown, "pd-ctl health");
        }
        cluster = cluster.without(name);
    }
}

#[test]
fn the_rows_of_tiup_name_the_nodes_that_are_not_up() {
    let pd = |n, state| format!("pd-{n}:2379  pd  pd-{n}  2379/2380  {state}  /data  /pd\n");
    let tikv = "10.0.1.1:20160  tikv  10.0.1.1  20160/20180  Disconnected  /data  /tikv\n";
    let (health, text) = alone(&(pd(1, "Up|L") + tikv));
    assert_eq!(health, Health::Degraded);
    assert!(
        text.contains("10.0.1.1:20160 as Disconnected") && text.contains("> store.json"),
        "{text}"
    );

    // A leader shows that the nodes that are down cannot all be members.
    let with_leader = [pd(1, "Up|L"), pd(2, "Down"), pd(3, "Down")].concat();
    assert_eq!(alone(&with_leader).0, Health::Degraded);
    let (health, text) = alone(&(with_leader.replace("Up|L", "Down") + tikv));
    assert!(health == Health::Unavailable && !text.contains("[store-down]"), "{text}");
}

#[test]
fn a_tombstone_in_the_topology_is_named_before_tiup_connects_to_it() {
    let row = "tikv-9:20160  tikv  tikv-9  20160/20180  Tombstone  /data  /tikv\n";
    let cluster = Situation::after(FIVE, "wait 1s").with("display.txt", row);
    cluster.answers("tiup cluster reload prod -R tikv", Safety::Unsafe, "tikv-9:20160");
    let cluster = Situation::after(FIVE, "stop pd 3; wait 20s").with("display.txt", row);
    let causes = cluster.causes(Code::PdMemberDown);
    assert!(causes.iter().any(|cause| cause.contains("Tombstone: tikv-9:20160")), "{causes:?}");
}

#[test]
fn a_silent_store_is_named_before_tiup_connects_to_it() {
    let cluster = Situation::after(FIVE, "stop store 5; wait 50m");
    cluster.answers("tiup cluster reload prod -R tikv", Safety::Unsafe, "aborts a rolling restart");
}

#[test]
fn a_store_that_tiup_shows_as_tombstone_is_not_started() {
    let lines = "stop store 1,2,3; wait 40s; pd-ctl unsafe remove-failed-stores 1,2; wait 1m; \
        pd-ctl member leader resign; wait 7m";
    let mut cluster = Situation::after(FIVE, lines).without("store.json");
    for (name, line) in [("store.json", "pd-ctl store"), ("display.txt", "tiup cluster display")] {
        let text = type_line(&mut cluster.run, line);
        cluster = cluster.with(name, &text);
    }
    let start = cluster.finding(Code::NoMajority).cures[0].steps[0].command();
    assert!(start.ends_with("-N tikv-3:20160"), "{start}");
}

#[test]
fn an_empty_pd_is_not_asked_for_files_that_were_given_or_have_failed() {
    let error = r#"Failed to get store: [500] "[PD:cluster:ErrNotBootstrapped]TiKV cluster""#;
    let row = "tikv-1:20160  tikv  tikv-1  20160/20180  Down  /data  /tikv";
    let start = log("INFO", "lib.rs", r#"["Welcome to TiKV"]"#);
    let (_, text) = alone(&format!("{error}\n{row}\n{start}"));
    assert!(text.contains("needs the old cluster ID") && text.contains("`data_dir`"), "{text}");
    assert!(!text.contains("> store.json") && !text.contains("> tikv-tail.log"), "{text}");
}

#[test]
fn a_store_that_is_starting_is_waited_for() {
    let welcome = log("INFO", "lib.rs", r#"["Welcome to TiKV"]"#);
    let silent = || Situation::after(FIVE, "stop store 1; wait 2m");
    let starting = silent().with("tikv.log", &welcome).finding(Code::StoreDown);
    assert_eq!(starting.causes[0], diagnosis::findings::Cause::Starting(sim::StoreId(1)));
    assert!(starting.prognosis != Prognosis::Stays && starting.cures[0].steps[0].until().is_some());
    let looping = silent().with("tikv.log", &welcome.repeat(2)).finding(Code::StoreDown);
    assert!(looping.cures[0].steps[0].command().contains("cluster start"), "{looping:?}");
}

#[test]
fn only_a_long_wait_for_a_learner_is_a_finding() {
    let wait = |message: &str| alone(&log("DEBUG", "Region.cpp", &format!("[\"{message}\"]"))).1;
    let region = "[region_id=12 applied_term=6 applied_index=82]";
    for (message, is_behind) in [
        (format!("{region} need to wait learner index 85 timeout 300000"), false),
        (format!("{region} need to wait learner index 2912 timeout 300000"), true),
        ("[region_id=12] wait learner index 85 done".to_owned(), false),
        ("[region_id=12] wait learner index 85 timeout current 82".to_owned(), true),
    ] {
        assert_eq!(wait(&message).contains("[tiflash-behind]"), is_behind, "{message}");
    }
}

#[test]
fn a_crash_is_known_by_its_trace_until_the_next_start() {
    let trace = log("ERROR", "BaseDaemon.cpp", r#"["\n 0x1\tfaultSignalHandler(int, void*)"]"#);
    let unfolded = "backtrace:\n   0: tikv_util::set_panic_hook::{{closure}}\n   1: main\n";
    for paste in [&trace, unfolded] {
        assert!(alone(paste).1.contains("[store-panic]"), "{paste}");
    }
    let started = log("INFO", "Server.cpp", r#"["Start to wait for terminal signal"]"#);
    assert!(!alone(&(trace + &started)).1.contains("[store-panic]"));
}

#[test]
fn the_reason_for_a_refused_start_may_precede_the_fatal_line() {
    let refusal =
        log("ERROR", "util.rs", r#"["request failed"] [err="placement rules is disabled"]"#);
    let fatal = |message| log("FATAL", "server.rs", message);
    let (_, text) =
        alone(&(refusal.clone() + &fatal(r#"["failed to start node: fail to request"]"#)));
    assert!(text.contains("placement rules are off") && !text.contains("[store-panic]"), "{text}");
    let (_, text) = alone(&(refusal + &fatal(r#"["index out of bounds"]"#)));
    assert!(text.contains("[store-panic]"), "{text}");
}

#[test]
fn a_file_that_may_be_an_unreadable_export_allows_no_all_clear() {
    let xml = "<resultset>\n<row><field name='AVAILABLE'>0</field></row>\n</resultset>\n";
    for (name, content, advice) in [
        ("tiflash_replica.xml", xml, "as plain text"),
        ("replicas.txt", "shop\torders\t45\t2\t\t0\t0\n", "include the header"),
        ("stores.gif", "GIF89a\u{1}\0", "as plain text"),
        ("all.bz2", "BZh91AY", "Decompress it"),
    ] {
        let situation = Situation::after(FIVE, "wait 1s").with(name, content);
        assert_eq!(situation.health(), Health::Unknown, "{name}");
        assert!(situation.printed().contains(advice), "{name}");
    }
    for (name, content) in [("notes.txt", "Call Li"), ("recovery-5.4.json", "[404] not found")] {
        assert_eq!(Situation::after(FIVE, "wait 1s").with(name, content).health(), Health::Healthy);
    }
}

#[test]
fn a_loosely_written_number_hides_no_fault() {
    let rows = "TABLE_SCHEMA,TABLE_NAME,TABLE_ID,REPLICA_COUNT,AVAILABLE,PROGRESS\na,b,45,1,0,\n";
    assert!(alone(rows).1.contains("[tiflash-replica-missing]"));

    let member = |id| format!(r#"{{"member_id": {id}.0, "client_urls": ["a:1"], "health": true}}"#);
    let (_, text) = alone(&format!("[{}, {}]", member(1), member(2)));
    assert!(text.contains("share a client URL"), "{text}");
}

#[test]
fn an_error_on_the_way_to_the_cluster_counts_in_any_file() {
    for error in [
        "error: unable to upgrade connection: container not found (\"pd\")",
        "Unable to connect to the server: EOF",
        "tidb@10.0.1.1: Permission denied (publickey).",
        "jq: error (at <stdin>:1): Cannot iterate over null (null)",
        "<html>\n<head><title>502 Bad Gateway</title></head>\n</html>",
    ] {
        let cluster = Situation::after(FIVE, "wait 1s");
        assert_eq!(cluster.health(), Health::Healthy);
        let cluster = cluster.with("notes.txt", error);
        assert_eq!(cluster.health(), Health::Unknown, "{error}");
    }
}

#[test]
fn the_bare_error_of_pd_counts_like_that_of_pd_ctl() {
    let after_answers = |paste: &str| Situation::after(FIVE, "wait 1s").with("terminal.txt", paste);
    let of_curl = after_answers("$ curl http://pd-1:2379/pd/api/v1/health\nno leader\n");

    assert_eq!(of_curl.health(), Health::Unknown);
    assert!(of_curl.evidence(Code::ToolError)[0].contains("PD has no leader"));
    assert_eq!(after_answers("We saw no leader last week.\n").health(), Health::Healthy);
}

#[test]
fn a_patch_that_ends_at_a_stopped_store_is_explained_without_a_flag_that_it_lacks() {
    let error = "Error: failed to get leader count 10.0.1.3: metric \
                 tikv_raftstore_region_count{type=\"leader\"} not found";
    let (_, text) = alone(error);
    assert!(text.contains("That node is stopped") && text.contains("> store.json"), "{text}");

    let patch = "tiup cluster patch prod fix.tar.gz -N tikv-1:20160";
    Situation::after(FIVE, "stop store 1; wait 1m").answers(patch, Safety::Unsafe, ". TiUP aborts");
}

#[test]
fn a_query_that_fails_on_a_lagging_learner_leaves_no_tiflash_store_safe_to_restart() {
    let error =
        "DB::TiFlashException: Region unavailable, region_id=9 wait_index=1450 applied_index=6";
    let failed = |sql: &str, error: &str| {
        let rest = format!(r#"["command dispatched failed"] [sql="{sql}"] [err="{error}"]"#);
        Situation::after(FIVE, "wait 1s").with("tidb.log", &log("INFO", "conn.go", &rest))
    };

    let lagging = failed("select 1", error);
    assert_eq!(lagging.health(), Health::Degraded);
    lagging.answers("restart store 7", Safety::Unknown, "TiFlash is catching up");
    assert_eq!(failed(error, "syntax error").health(), Health::Healthy);
    assert!(alone(&format!("ERROR 1105 (HY000): {error}")).1.contains("[tiflash-behind]"));
}

#[test]
fn a_store_for_which_old_pd_omits_the_sizes_has_no_data() {
    let (_, text) = alone(
        r#"{"count": 1, "stores": [{
            "store": {"id": 2, "address": "a:20160", "version": "3.0.0", "state_name": "Up"},
            "status": {"capacity": "500 GiB", "available": "80 GiB", "region_weight": 1}}]}"#,
    );
    assert!(text.contains("Its data takes 0 GiB, and other files take 420 GiB"), "{text}");
}

#[test]
fn the_only_error_is_quoted_however_long_it_is() {
    let rest = format!(r#"["handle raft message failed"] [err="{}"]"#, "very long ".repeat(40));
    let cluster = Situation::after(FIVE, "wait 1s");
    let report = cluster.with("other.log", &log("ERROR", "store.rs", &rest)).short();

    assert!(report.contains("handle raft message failed"), "{report}");
    assert!(!report.contains("more evidence"), "{report}");
}
