//! Oversized files and commands are refused with the name of the limit, and long runs stop. The
//! program runs under a cap on CPU time and memory, so a missing limit fails instead of hanging.

use std::fs;
use std::ops::RangeInclusive;

use crate::shell::regionscope;
use crate::{TESTS, outcome};

/// 2 GB of address space and 120 s of CPU time.
const CAPS: &str = "ulimit -v 2000000; ulimit -t 120";

/// Runs a subcommand on a scenario. Returns whether it succeeded, and all its output.
fn program(subcommand: &str, scenario: &str, typed: &str) -> (bool, String) {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    fs::write(folder.path().join("case.scn"), scenario).expect("it is writable");
    let arguments = format!("{subcommand} case.scn");
    let (status, text) = outcome(regionscope(CAPS, &arguments, typed).current_dir(&folder));
    let has_crashed = status.is_none_or(|code| code == 101);
    assert!(!has_crashed, "{status:?}\n{text}");
    (status == Some(0), text)
}

fn case(name: &str) -> String {
    fs::read_to_string(format!("{TESTS}/limits/{name}")).expect("it is part of the project")
}

fn ids(range: RangeInclusive<u64>) -> String {
    range.map(|id| id.to_string()).collect::<Vec<_>>().join(",")
}

fn tables(count: u64) -> String {
    (0..count).map(|nth| format!("table a.t{nth}\n")).collect()
}

/// Regions on store 3, each with 1,000 entries in its log.
fn long_logs(count: u64) -> String {
    let region =
        |nth| format!("region {nth}0 keys {nth:04}..{:04} voters 3 ahead 1000@3\n", nth + 1);
    (10..10 + count).map(region).collect()
}

/// Checks that the console accepts `before`, and then refuses `line` with the limit. The stores are
/// stopped, which keeps the test quick: limits apply to what is asked for.
#[track_caller]
fn assert_refused(cluster: &str, before: &str, line: &str, limit: &str) {
    let scenario = format!("scenario x\ntable a.b\n{cluster}\nregion 5000 keys .. voters 1\n");
    let (succeeded, output) = program("console", &scenario, &format!("{before}\n{line}\n"));
    // The console echoes only the beginning of a long line.
    let beginning: String = line.trim().chars().take(100).collect();
    let (earlier, answer) = output.rsplit_once(&beginning).expect("the line is echoed");
    assert!(!succeeded && answer.contains(limit), "{line}: {output}");
    assert!(!earlier.contains("more than"), "{output}");
}

fn stopped(tikv: u64) -> String {
    format!("store {} tikv stopped", ids(1..=tikv))
}

/// Statements that each add 999 Regions.
fn splits(range: RangeInclusive<u64>) -> String {
    let split = |nth| {
        format!("SPLIT TABLE a.b BETWEEN ({nth}000000) AND ({}000000) REGIONS 1000;\n", nth + 1)
    };
    range.map(split).collect()
}

mod slow {
    use super::*;

    #[test]
    fn oversized_files_are_refused() {
        let file = |rest: &str| format!("scenario x\nstore {} tikv\n{rest}\n", ids(1..=200));
        let tiflash = format!("store {} tiflash", ids(201..=220));
        for (scenario, limit) in [
            (case("many-replicas.scn"), "more than 300000 peers"),
            (case("most-replicas.scn"), "more than 128 replicas of one Region"),
            (file(&format!("store {} tikv", ids(201..=1_001))), "more than 1000 stores"),
            (file(&tables(10_001)), "more than 10000 tables"),
            (file("table a.b regions 49999"), "more than 50000 Regions"),
            (file("table a.b regions 4294967295"), "more than 50000 Regions"),
            (file("max-replicas 60\ntable a.b regions 2000"), "more than 5000000 pairs of peers"),
            (
                file(&format!("{tiflash}\ntable a.b tiflash 20 regions 19000")),
                "more than 300000 peers",
            ),
            (file("max-replicas 200\nregion 1000 keys .. voters 1"), "more than 128 replicas"),
            (file(&long_logs(4_195)), "more than 512 MiB of history"),
            (file("cores 99999999999999999999999"), "the limit is 4294967295"),
            (file("end 10000d"), "the limit is 365d"),
        ] {
            let (succeeded, output) = program("run", &scenario, "");
            assert!(!succeeded && output.contains(limit), "{limit}: {output}");
        }
    }

    #[test]
    fn commands_add_no_stores_or_tables_beyond_the_limits() {
        let limit = "more than 1000 stores";
        assert_refused(&stopped(3), "", &format!("add store {} tikv", ids(4..=3_000)), limit);
        assert_refused(&stopped(999), "add store 1000 tikv", "add store 1001 tiflash", limit);
        let wipe = "lose disk of 2\ncurl -X DELETE http://127.0.0.1:2379/pd/api/v1/store/2?force";
        assert_refused(&stopped(1_000), wipe, "start store 2", limit);
        let cluster = tables(9_998) + &stopped(3);
        assert_refused(
            &cluster,
            "CREATE TABLE a.c;",
            "CREATE TABLE a.d;",
            "more than 10000 tables",
        );
    }

    #[test]
    fn splits_count_before_they_are_done() {
        let last = "SPLIT TABLE a.b BETWEEN (0) AND (50000) REGIONS 50;";
        let (full, limit) = (splits(1..=50) + last, "more than 50000 Regions");
        assert_refused(&stopped(3), &full, "operator add split-region 5000", limit);
        let wide = format!("max-replicas 50\n{}", stopped(50));
        assert_refused(&wide, &splits(1..=2), &splits(3..=3), "more than 5000000 pairs");
    }

    #[test]
    fn replicas_count_before_pd_adds_them() {
        let cluster = format!("{}\nstore {} tiflash stopped", stopped(130), ids(131..=260));
        let policy = |verb, count: u64| format!("{verb} PLACEMENT POLICY p LEARNERS={count};\n");
        let place = "ALTER TABLE a.b PLACEMENT POLICY = p;";
        let limit = "more than 128 replicas of one Region";
        assert_refused(
            &cluster,
            "config set max-replicas 128",
            "config set max-replicas 129",
            limit,
        );
        assert_refused(&cluster, "", "ALTER TABLE a.b SET TIFLASH REPLICA 126;", limit);
        assert_refused(&cluster, &policy("CREATE", 126), place, limit);
        assert_refused(&cluster, &(policy("CREATE", 1) + place), &policy("ALTER", 126), limit);
        assert_refused(&stopped(128), "config set max-replicas 1000", "add store 200 tikv", limit);
        let peers = "more than 300000 peers";
        assert_refused(&cluster, &splits(1..=6), "config set max-replicas 60", peers);
        assert_refused(&stopped(3), &policy("CREATE", u64::MAX), place, "more than 4294967295");
    }

    #[test]
    fn large_numbers_are_refused_with_their_limit() {
        for (line, limit) in [
            ("wait 10000d", "365d"),
            ("wait 99999999999999999999999s", "365d"),
            ("config set max-replicas 4294967296", "4294967295"),
            ("stop store 99999999999999999999999", "9223372036854775807"),
            ("load all 99999999999999999999999/s", "60000/min"),
            ("unsafe remove-failed-stores 1 --timeout 31536001", "31536000"),
        ] {
            assert_refused(&stopped(3), "", line, &format!("is too large; the limit is {limit}"));
        }
        let rebuild = format!("pd-recover --cluster-id 7 --alloc-id {}", u64::MAX);
        let new_pd = "stop pd\nlose pd disks\nstart pd\nwait 10s";
        assert_refused(&stopped(3), new_pd, &rebuild, "more than 9223372036854775807 IDs");
    }

    #[test]
    fn a_wait_ends_at_the_time_limit() {
        let (succeeded, output) = program("console", &case("day-31.scn"), "wait 300d\nstore 1\n");
        assert!(!succeeded && output.contains("31 days"), "{output}");
        assert!(output.contains("state_name"), "queries are still answered: {output}");
    }

    #[test]
    fn only_a_run_that_a_limit_cuts_short_fails() {
        let (succeeded, output) = program("run", &case("day-31.scn"), "");
        assert!(succeeded, "{output}");
        let cluster = "scenario x\nstore 1 tikv stopped\nregion 10 keys .. voters 1\n";
        let scenario = format!("{cluster}step\ntitle en Long\n    stop pd\n    wait 40d\n");
        let (succeeded, output) = program("run", &scenario, "");
        assert!(!succeeded && output.contains("31 days"), "{output}");
    }

    #[test]
    fn a_wait_ends_at_the_history_limit() {
        let cluster = "scenario x\nstore 1,2 tikv\nstore 3 tikv stopped\ntable a.b\n\
            region 10 table a.b rows .. leader 1 voters 1 2 3\n";
        let scenario = cluster.to_owned() + &long_logs(4_190);
        let (succeeded, output) = program("console", &scenario, "load all 1000/s\nwait 30d\n");
        assert!(!succeeded && output.contains("512 MiB of history"), "{output}");
    }

    #[test]
    fn an_upgrade_after_a_store_was_deleted_succeeds() {
        let typed = case("upgrade-after-delete.txt");
        let (succeeded, output) = program(
            "console",
            "scenario own-cluster\n\nrun\n    cluster 8.5.2\n    until 0s\n",
            &format!("{typed}wait until tiup finished\ntiup cluster audit\n"),
        );
        assert!(succeeded && output.contains("Upgraded cluster successfully"), "{output}");
        let (succeeded, output) = program("run", &case("upgrade-after-delete.scn"), "");
        assert!(succeeded, "{output}");
    }
}

#[cfg(unix)]
#[test]
fn endless_input_is_refused_at_the_limit() {
    for command in ["run", "check", "verify", "verify a --exercise", "conform"] {
        for input in ["/dev/zero", "- < /dev/zero"] {
            let (status, text) = outcome(&mut regionscope(CAPS, &format!("{command} {input}"), ""));
            assert_eq!(status, Some(64), "{command} {input}: {text}");
        }
    }
    for arguments in ["run /dev/zero", "console < /dev/zero"] {
        let (status, text) = outcome(&mut regionscope(CAPS, arguments, ""));
        assert!(status == Some(64) && text.contains("is larger than 16 MiB"), "{text}");
    }
}
