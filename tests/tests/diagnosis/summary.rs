//! The short report says what users have lost, the cause and the next step, and leaves out nothing
//! that prevents harm. The full report begins with the same lines, and repeats nothing.

use std::fs;

use cluster_files::{Reader, Snapshot};
use diagnosis::report::summary::summary;
use diagnosis::{Report, ReportOptions};
use sim::health::Code;
use tests::{exam, operator};
use view::Lang;

use super::archives;
use super::situation::{FIVE, Situation};

const THREE: &str = "store 1,2,3 tikv\ntable shop.orders regions 4";
const FOUR: &str = "store 1,2,3,4 tikv\ntable shop.orders regions 4";

fn print(report: &Report<'_>) -> String {
    summary(report).iter().map(|line| format!("{line}\n")).collect()
}

fn short(situation: &Situation) -> String {
    situation.short()
}

fn reported(name: &str) -> Snapshot {
    archives::read(Reader::default(), &format!("reported/{name}"))
}

/// The files of a folder in `tests/plans`.
fn plan_files(folder: &str) -> Snapshot {
    let folder = format!("{}/plans/{folder}", env!("CARGO_MANIFEST_DIR"));
    let mut files = Vec::new();
    for entry in fs::read_dir(&folder).expect(&folder) {
        let path = entry.expect(&folder).path();
        files.push((path.display().to_string(), fs::read_to_string(&path).expect(&folder)));
    }
    files.sort();
    operator::read(&files)
}

fn first_line(report: &str) -> &str {
    report.lines().next().expect("a report has lines")
}

/// The paragraph of a short report that begins with "Next".
#[track_caller]
fn next(report: &str) -> &str {
    report.split("\n\n").find(|part| part.starts_with("Next")).expect(report)
}

#[test]
fn the_first_line_counts_the_regions_that_are_lost() {
    let lost = Situation::after(THREE, "stop store 1,2; wait 1m");
    let count = lost.finding(Code::NoMajority).regions.len();
    let expected =
        format!("Unavailable: {count} of {count} Regions can be neither read nor written");
    assert_eq!(first_line(&short(&lost)), expected);
    assert_eq!(first_line(&lost.printed()), expected);

    let full =
        short(&Situation::after(THREE, "fill disk of 1 to 100%; fill disk of 2 to 100%; wait 1m"));
    assert!(first_line(&full).ends_with("Regions cannot be written"), "{full}");
    assert!(!full.contains("has its majority"), "{full}");

    let pd = short(&Situation::after(THREE, "stop pd 1,2; wait 1m"));
    assert_eq!(first_line(&pd), "Unavailable: no transaction can begin");
}

#[test]
fn the_first_line_says_that_queries_on_tiflash_fail_and_has_no_good_news_beside_it() {
    let both = Situation::after(FIVE, "stop store 6,7; wait 15m");
    for report in [short(&both), both.printed()] {
        assert_eq!(first_line(&report), "Degraded: queries on TiFlash fail for shop.orders");
        assert!(!report.contains("has its majority"), "{report}");
        assert!(report.contains("Do not run `unsafe remove-failed-stores`"), "{report}");
    }

    let one = short(&Situation::after(FIVE, "stop store 6; wait 40s"));
    assert_eq!(first_line(&one), "Degraded: TiFlash 6 (tiflash-6:3930) does not report to PD");
}

#[test]
fn the_first_line_says_when_no_node_of_a_needed_role_is_left() {
    let with_nodes = |role: &str, states: &[&str]| {
        let row = |(state, host)| {
            format!("{host}:4000  {role}  {host}  4000  linux/x86_64  {state}  -  /d\n")
        };
        let rows: String = states.iter().zip(["a", "b"]).map(row).collect();
        short(&Situation::after(THREE, "wait 1s").with("nodes", &rows))
    };
    for (role, states, expected) in [
        (
            "tidb",
            ["Down", "Down"],
            "Degraded: SQL clients cannot connect to any listed TiDB server",
        ),
        ("tidb", ["Down", "Up"], "Degraded: TiUP lists a node that is not Up"),
        (
            "tiproxy",
            ["Down", "Down"],
            "Degraded: SQL clients cannot connect to any listed TiProxy server",
        ),
        ("tso", ["Down", "Down"], "Degraded: no transaction can begin"),
    ] {
        assert_eq!(first_line(&with_nodes(role, &states)), expected);
    }
}

#[test]
fn the_first_line_counts_the_silent_stores_if_the_regions_are_missing() {
    let without_regions =
        |commands| short(&Situation::after(THREE, commands).without("region.json"));
    assert_eq!(
        first_line(&without_regions("stop store 1,2; wait 1m")),
        "Degraded: 2 of 3 TiKV stores send no heartbeats, so Regions may have lost their majority"
    );
    assert_eq!(
        first_line(&without_regions("stop store 1; wait 1m")),
        "Degraded: TiKV 1 (tikv-1:20160) does not report to PD"
    );
}

#[test]
fn a_healthy_report_has_one_count_of_stores() {
    let report = short(&Situation::after(FIVE, "wait 1s"));
    assert!(report.contains("7 stores\nIf any one store fails, every Region"), "{report}");
}

#[test]
fn a_lost_majority_is_one_paragraph_with_one_command() {
    let report = short(&Situation::after(FIVE, "stop store 1,2; wait 1m"));
    assert_eq!(report.lines().filter(|line| line.starts_with('[')).count(), 1, "{report}");
    assert_eq!(report.matches("tiup cluster").count(), 1, "{report}");
    assert!(
        next(&report)
            .starts_with("Next: Start store 1 or store 2. One is enough, and no data is lost")
    );
    assert!(next(&report).contains("`--cure no-majority:2`. This cannot be undone"), "{report}");
    assert!(report.contains("merely lost their connection to PD"), "{report}");
}

#[test]
fn a_second_fault_gets_its_own_paragraph_and_cure() {
    let commands = "pd-ctl scheduler add evict-leader-scheduler 2; stop store 1; wait 1m";
    let report = short(&Situation::after(FIVE, commands));
    assert!(report.contains("\n[store-down] ") && report.contains("\n[evict-leader] "), "{report}");
    assert!(report.contains("`--cure evict-leader:1`"), "{report}");
    assert!(next(&report).starts_with("Next, for [store-down]: Start"), "{report}");
}

#[test]
fn a_consequence_keeps_its_remaining_work_and_a_lost_majority_the_other_dead_stores() {
    let commands =
        "slow disk of 2 by 800ms; wait 10m; pd-ctl scheduler add evict-leader-scheduler 2; wait 1m";
    let slow = short(&Situation::after(FOUR, commands).without_logs());
    assert!(slow.contains("Remove the scheduler once that store’s disk is repaired"), "{slow}");

    let three = short(&Situation::after(FIVE, "stop store 1,2,6; wait 1m"));
    assert!(three.contains("(tiflash-6:3930) does not report to PD either"), "{three}");
    assert!(next(&three).contains("For [store-down]: Start the store"), "{three}");
}

#[test]
fn the_next_step_for_a_cut_link_tests_that_link() {
    let report = short(&Situation::after(FOUR, "load all 2/min; wait 1m; cut 1 2; wait 15m"));
    let next = next(&report);
    assert!(next.contains("On the machine that wrote store-1.log"), "{report}");
    assert!(next.contains("    nc -zv -w 5 tikv-2 20160\n"), "{report}");
    assert!(!next.contains("tikv-3") && !next.contains("tikv-4"), "{report}");
}

#[test]
fn the_next_step_for_disks_that_the_data_fills_adds_stores() {
    let setup = "store 1,2,3 tikv capacity 100GiB\ntable shop.orders regions 9 size 10000";
    let report = short(&Situation::after(setup, "wait 1m"));
    assert!(next(&report).contains("tiup cluster scale-out"), "{report}");
    let without_inputs = report.replace("· 3 log files", "");
    assert!(!without_inputs.contains("log files"), "{report}");
}

#[test]
fn the_next_step_for_a_store_that_died_on_a_full_disk_frees_space() {
    let with_tiflash = "store 1,3,4 tikv\nstore 2 tiflash\ntable db.t tiflash 1 available";
    let commands = "fill disk of 2 to 100%; wait 1m; stop store 2; wait 1m";
    for setup in [THREE, with_tiflash] {
        let report = short(&Situation::after(setup, commands).without_logs());
        assert!(report.contains("reported a full disk"), "{report}");
        assert!(first_line(next(&report)).contains("Free space"), "{report}");
    }
}

#[test]
fn the_next_step_for_a_dead_store_that_is_scaled_in_is_to_wait() {
    let commands = "stop store 4; wait 3m; tiup cluster scale-in prod -N tikv-4:20160; wait 1s";
    let situation = Situation::after("store 1,2,3,4 tikv\ntable db.t regions 24", commands);
    let report = short(&situation.without_logs());
    assert!(first_line(next(&report)).contains("Wait"), "{report}");
    assert!(!report.contains("cluster start") && !report.contains("does not go away"), "{report}");
}

#[test]
fn the_next_step_for_harmless_lookups_is_a_reload() {
    let commands = "load all 2/min; wait 1m; tiup cluster scale-in prod -N tikv-4:20160; \
        wait until store 4 is Tombstone; wait 1m; tiup cluster prune prod; wait 12m";
    let report = short(&Situation::after(FOUR, commands).with_display(""));
    assert!(next(&report).contains("tiup cluster reload"), "{report}");
    assert!(report.contains("harm") && !report.contains("--force"), "{report}");
}

#[test]
fn given_up_nodes_that_are_still_deployed_are_the_next_step() {
    let commands = "stop store 1,2; wait 1m; pd-ctl unsafe remove-failed-stores 1,2; \
        wait until recovery finished; wait 10m";
    let report = short(&Situation::after(FIVE, commands).with_display(""));
    assert!(report.contains("tikv-1:20160") && report.contains("tikv-2:20160"), "{report}");
    assert!(next(&report).contains("remove the lost nodes"), "{report}");
    assert!(!report.contains("cluster scale-in"), "{report}");
}

#[test]
fn a_store_that_may_have_been_given_up_gets_no_command_that_starts_it() {
    let input = plan_files("no-record");
    let report = print(&exam::report(&input));
    assert!(next(&report).starts_with("Next: Do not recover yet"), "{report}");
    assert!(report.contains("Do not start a store that an earlier recovery"), "{report}");
    assert!(!report.contains("cluster start"), "{report}");
}

#[test]
fn the_advice_to_repeat_a_recovery_has_its_cost_and_its_steps() {
    let input = plan_files("repeat-failed-recovery");
    let report = print(&exam::report(&input));
    let next = next(&report);
    assert!(next.contains("run the recovery again. This cannot be undone"), "{report}");
    assert!(next.contains("`--cure no-majority:1` prints the steps"), "{report}");
    assert_eq!(report.matches("cannot be undone").count(), 1, "{report}");
}

#[test]
fn an_offer_to_free_a_disk_keeps_its_warning() {
    let commands = "fill disk of 3 to 88%; stop store 1,2; wait 3m";
    let report = short(&Situation::after(FIVE, commands).without_logs());
    let offer = report.lines().find(|line| line.contains("--cure low-space:1")).expect(&report);
    assert!(
        offer.contains("In the data directory, delete only `space_placeholder_file`"),
        "{report}"
    );
}

#[test]
fn a_second_start_has_a_sentence_of_its_own() {
    let report = short(&Situation::after(FOUR, "stop pd 2; stop store 4; wait 3m").without_logs());
    let (of_pd, of_store) = report.split_once("Also: Start the store").expect(&report);
    assert!(next(&report).contains("-N pd-2:2379") && !of_pd.contains("-N tikv-4"), "{report}");
    assert!(
        of_pd.contains("--cure pd-member-down:2") && of_pd.contains("[store-down]"),
        "{report}"
    );
    assert!(of_store.contains("-N tikv-4:20160"), "{report}");
    assert_eq!(report.matches("--cure store-down:1").count(), 1, "{report}");
}

#[test]
fn a_lost_disk_is_described_once() {
    let commands = "stop store 2; lose disk of 2; start store 2; wait 3m";
    let report = short(&Situation::after(THREE, commands));
    assert!(report.contains("[start-refused]") && !report.contains("[FATAL]"), "{report}");
    for words in ["data disk is mounted", "no heartbeat", "Only if store"] {
        assert_eq!(report.matches(words).count(), 1, "{words}:\n{report}");
    }
}

#[test]
fn the_store_that_a_recovery_waits_for_is_described_once() {
    let commands = "stop store 1,2,5; wait 3m; pd-ctl unsafe remove-failed-stores 1,2; wait 3m";
    let report = short(&Situation::after(FIVE, commands).without_logs());
    assert!(report.contains("\n[recovery-hangs] "), "{report}");
    assert!(report.contains("is Tombstone. The same is true of TiKV 2"), "{report}");
    assert_eq!(report.matches("has sent no heartbeat").count(), 1, "{report}");
    assert!(!report.contains("do not report to PD"), "{report}");
}

#[test]
fn the_data_of_a_refused_tombstone_is_to_be_kept_unless_all_regions_have_leaders() {
    let commands = "stop store 4; wait 3m; pd-ctl unsafe remove-failed-stores 4; \
        wait until recovery finished; wait 10m; start store 4; wait 1m";
    let refused = Situation::after(FOUR, commands).with_display("");
    let report = short(&refused);
    assert!(next(&report).contains("remove the lost nodes"), "{report}");
    assert!(report.contains("Every Region has a leader without this store"), "{report}");
    assert!(!report.contains("Keep its data"), "{report}");

    let report = short(&refused.without("region.json"));
    assert!(report.contains("Keep its data until every Region has a leader"), "{report}");
}

#[test]
fn a_pd_without_a_majority_is_not_asked_for_its_lists() {
    let down = Situation::after(THREE, "stop pd 1,2; wait 1m").with_display("");
    let report = short(&down.without("store.json").without("region.json"));
    assert!(report.contains("[pd-no-majority]") && !report.contains("Add the output"), "{report}");
}

#[test]
fn a_log_keeps_its_folder_only_if_another_log_has_its_name() {
    let line = |level| format!("[2025/05/06 10:00:01.000 +08:00] [{level}] [lib.rs:1] [\"x\"]\n");
    let stopped = Situation::after(THREE, "stop store 1; wait 1m").without_logs();
    let one = stopped.with("host-1/tikv.log", &line("FATAL"));
    let report = short(&one);
    assert!(report.contains(" tikv.log") && !report.contains("host-1/"), "{report}");
    assert!(one.printed().contains("host-1/tikv.log"));

    let report = short(&one.with("host-2/tikv.log", &line("INFO")));
    assert!(report.contains("host-1/tikv.log"), "{report}");
}

#[test]
fn no_cost_warning_or_problem_is_left_out_and_nothing_irreversible_is_printed() {
    let names = [
        "damaged-sst",
        "duplicated-address",
        "failed-recovery",
        "forced-scale-in",
        "leader-changed",
        "lost-zone",
        "region-lost",
        "scale-in-ends-between-files",
        "tidb-17186",
        "tidb-operator-3349",
    ];
    let mut cost_count = 0;
    for (name, lang) in names.into_iter().flat_map(|name| Lang::ALL.map(|lang| (name, lang))) {
        let input = reported(name);
        let unread = vec!["gone.json: no such file".to_owned()];
        let report = Report::new(&input, &ReportOptions { unread, lang, ..Default::default() });
        let text = print(&report);

        // The first line says that PD has a new leader, in its own words.
        let mut required = report.problem_texts();
        required.retain(|problem| problem != lang.text("plan-new-leader"));
        required.extend(report.keep_data_warning());
        required.extend(report.findings.iter().map(|found| format!("[{}]", found.code.name())));
        for cure in report.findings.iter().flat_map(|finding| &finding.cures) {
            let cost = diagnosis::cure::cost::describe_cost(&cure.steps, lang);
            cost_count += usize::from(cost.is_some());
            required.extend(cost);
            for step in cure.steps.iter().filter(|step| step.is_irreversible()) {
                let command = step.command();
                assert!(command.is_empty() || !text.contains(&command), "{name}:\n{text}");
            }
        }
        for words in required {
            assert!(text.contains(&words), "{name} lacks {words}:\n{text}");
        }
    }
    assert!(cost_count >= names.len(), "only {cost_count} cures have a cost");
}

#[test]
fn a_reason_not_to_do_the_obvious_is_in_the_short_report() {
    for (name, warning) in [
        ("damaged-sst", "cannot start with its data"),
        ("duplicated-address", "empty data directory"),
        ("forced-scale-in", "TiUP cannot start"),
        ("leader-changed", "Do not remove any store now"),
        ("recovery-emptied", "Do not replace the tables here"),
        ("tidb-operator-3349", "Do not delete the stores’ data"),
        ("pd-5417", "[uneven-stores]"),
    ] {
        let report = print(&exam::report(&reported(name)));
        assert!(report.contains(warning), "{name}:\n{report}");
    }
}

#[test]
fn text_from_the_files_cannot_change_the_direction_of_a_report() {
    let controls = "\u{61c}\u{200e}\u{200f}\u{202a}\u{202b}\u{202c}\u{202d}\u{202e}\u{2066}\
        \u{2067}\u{2068}\u{2069}\u{2028}\u{2029}";
    let log =
        format!("[2025/05/06 10:00:01.000 +08:00] [FATAL] [lib.rs:1] [\"in{controls}log\"]\n");
    let situation = Situation::after(THREE, "stop store 1; wait 1m")
        .with(&format!("in{controls}name.log"), &log)
        .edit("tikv-1:20160", &format!("in{controls}address:20160"));

    let replaced = "\u{fffd}".repeat(controls.chars().count());
    for report in [short(&situation), situation.printed()] {
        assert!(!report.contains(|c| controls.contains(c)), "{report}");
        for place in ["log", "name", "address"] {
            assert!(report.contains(&format!("in{replaced}{place}")), "{place}: {report}");
        }
    }
}

/// The lines of the full report before its first finding.
fn first_screen(situation: &Situation) -> String {
    let text = situation.printed();
    text.split("\n[").next().expect("a split has a first part").to_owned()
}

#[test]
fn a_next_step_in_sql_is_shown() {
    let two_stores =
        "store 1,2,3 tikv\nstore 6,7 tiflash\ntable db.t tiflash 2 available regions 2";
    let mut situation = Situation::after(two_stores, "wait 1s").without("rules.json");
    for (name, text) in &mut situation.files {
        if name == "tiflash_replica.txt" {
            *text = "TABLE_SCHEMA,TABLE_NAME,TABLE_ID,REPLICA_COUNT,AVAILABLE,PROGRESS\n\
                     db,t,101,3,1,0.67\n"
                .to_owned();
        }
    }
    let screen = first_screen(&situation);
    assert!(screen.contains("\n      ALTER TABLE db.t SET TIFLASH REPLICA 2;"), "{screen}");
}

#[test]
fn a_lost_majority_says_which_stores_suffice_and_prints_their_start_once() {
    let lost = Situation::after(FIVE, "stop store 1,2; wait 1m");
    let screen = first_screen(&lost);
    assert!(
        screen.contains("Start store 1 or store 2. One is enough, and no data is lost"),
        "{screen}"
    );

    let text = lost.printed();
    assert_eq!(text.matches("1. [shell] Start the stores").count(), 1, "{text}");
    assert!(text.contains("Follow the same steps as under [no-majority]"), "{text}");
    assert!(text.contains("and others (`--json` lists them all)"), "{text}");
}

#[test]
fn routine_operators_are_left_out_during_an_outage() {
    let moving = "pd-ctl store delete 5; wait 1s";
    assert!(Situation::after(FIVE, moving).printed().contains("[operator-running]"));
    let outage = Situation::after(FIVE, &format!("stop store 1,2; wait 1m; {moving}"));
    outage.finding(Code::OperatorRunning);
    assert!(!outage.printed().contains("[operator-running]"));
}

#[test]
fn voters_that_fall_behind_on_a_running_store_get_a_next_step() {
    let commands = "wait 6m; load all 10/s; cut 1 2,3,4,5; wait 4m";
    let screen = first_screen(&Situation::after(FIVE, commands).without_logs());
    assert!(screen.contains("the affected stores (IDs: 1"), "{screen}");
    assert!(screen.contains("tikv-2 20160`.\n      nc -zv -w 5 tikv-1 20160"), "{screen}");
}

#[test]
fn an_eviction_during_an_upgrade_is_left_to_tiup() {
    let evicted =
        || Situation::after(FIVE, "pd-ctl scheduler add evict-leader-scheduler 2; wait 9s");
    assert!(first_screen(&evicted()).contains("scheduler remove"));
    let screen = first_screen(&evicted().edit("\"version\": \"8.5.2\"", "\"version\": \"8.5.5\""));
    assert!(screen.contains("Let a running TiUP command finish"), "{screen}");
    assert!(!screen.contains("scheduler remove"), "{screen}");
}

#[test]
fn a_log_without_a_known_message_is_said_to_be_read() {
    let line = "[2025/05/06 10:00:01.000 +08:00] [INFO] [kv.rs:1] [\"something else\"]\n";
    let situation = Situation::after(FIVE, "wait 1s").without_logs().with("tikv.log", line);
    assert!(first_screen(&situation).contains("1 log file, with no known fault in it"));
}

#[test]
fn only_stores_with_the_same_figures_are_alike() {
    let report =
        short(&Situation::after(FIVE, "fill disk of 1 to 85%; fill disk of 2 to 90%; wait 15s"));
    assert_eq!(report.matches("GiB available").count(), 2, "{report}");
    assert!(!report.contains("The same is true of"), "{report}");
}

#[test]
fn a_quoted_line_keeps_the_path_of_its_own_log() {
    let line =
        "[2025/05/06 10:00:01.000 +08:00] [FATAL] [lib.rs:1] [\"cannot open /a/log/tikv.log\"]\n";
    let stopped = Situation::after(THREE, "stop store 1; wait 1m").without_logs();
    let report = short(&stopped.with("log/tikv.log", line));
    assert!(report.contains("cannot open /a/log/tikv.log"), "{report}");
    assert!(!report.contains("/a/tikv.log"), "{report}");
}

#[test]
fn the_fault_that_fails_queries_comes_first_and_has_the_next_step() {
    let setup = "store 1,2,3 tikv\nstore 4 tiflash\ntable db.t tiflash 1 available regions 2";
    let report = short(&Situation::after(setup, "stop pd 2; stop store 4; wait 3m").without_logs());
    let parts = ["\n[store-down]", "Next, for [store-down]", "\n[pd-member-down]", "-N pd-2:2379"];
    assert!(parts.map(|part| report.find(part).expect(&report)).is_sorted(), "{report}");
}

#[test]
fn a_lost_zone_is_named_although_another_store_is_silent_too() {
    let setup = "store 1,2 tikv zone a\nstore 3,4 tikv zone b\nstore 5,6 tikv zone c\n\
        store 7,8 tiflash zone b\ntable db.t regions 4";
    let lines = "pd-ctl config set location-labels zone; wait 5m; \
        stop store 1,2,7; stop pd 2; wait 3m";
    let report = short(&Situation::after(setup, lines).without_logs());
    assert_eq!(first_line(&report), "Degraded: zone a is down");
}

#[test]
fn only_a_report_that_may_suggest_a_recovery_warns_against_one() {
    let warns =
        |setup, lines| short(&Situation::after(setup, lines)).contains("Do not run `unsafe");
    assert!(!warns(FIVE, "stop store 1; wait 3m"));
    assert!(warns(THREE, "stop store 1; wait 3m"));
}

#[test]
fn the_limit_that_holds_up_a_scale_in_is_restored_first() {
    let lines = "pd-ctl config set region-schedule-limit 0; \
        pd-ctl config set replica-schedule-limit 0; pd-ctl store delete 4; wait 1m";
    let report = short(&Situation::after(FOUR, lines));
    assert!(report.contains("pd-ctl config set replica-schedule-limit 64"), "{report}");
}

#[test]
fn a_dead_store_still_counts_for_its_zone() {
    let setup = "store 1,2 tikv zone a\nstore 3,4 tikv zone b\nstore 5,6 tikv zone c\n\
        table db.t regions 40";
    let lines = "pd-ctl config set location-labels zone; wait 5m; stop store 5; wait 40m";
    let report = Situation::after(setup, lines).printed();
    assert!(report.contains("nothing left to rebuild") && !report.contains("uneven"), "{report}");
}
