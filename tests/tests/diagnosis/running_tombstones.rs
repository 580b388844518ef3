//! A given-up store that still runs is found by its own log, also while it is a Tombstone.

use cluster_files::Snapshot;
use diagnosis::before::Safety::{Safe, Unknown, Unsafe};
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::report::next_step::NextStep;
use sim::StoreId;
use sim::health::{Code, Health};
use tests::exam::report;
use tests::operator::{self, cluster};
use tool_output::log::{self, LogFile};

use super::archives::check_safety;
use super::recorded_steps::texts;
use super::situation::Situation;

const SETUP: &str = "store 1,2,3,4,5 tikv\ntable db.t regions 4";
const GIVE_UP: &str = "cut 1,2 3,4,5; cut 1,2 pd; wait 1m; \
    pd-ctl unsafe remove-failed-stores 1,2; wait 8m";
const RETURN: &str = "heal; wait 30s";
const ERASE: &str = "pd-ctl store remove-tombstone";
const SCALE_IN: &str = "tiup cluster scale-in prod -N tikv-1:20160; wait 10m";
const NOTICE: &str = "PD cannot show whether";

/// The files of the real split brain, with only those lines of each log that pass the `test`.
fn split_brain(test: impl Fn(&str, &str) -> bool) -> Vec<(String, String)> {
    let mut files = texts("trials/tombstones-run");
    for (name, text) in files.iter_mut().filter(|(name, _)| name.ends_with(".log")) {
        *text = text.split_inclusive('\n').filter(|line| test(name, line)).collect();
    }
    files.retain(|(_, text)| !text.is_empty());
    files
}

fn running(files: &Snapshot) -> Vec<u64> {
    let mut findings = report(files).findings;
    findings.retain(|finding| finding.code == Code::GivenUpStoreRuns);
    findings.iter().flat_map(|finding| &finding.stores).map(|store| store.0).collect()
}

#[test]
fn real_tombstones_that_serve_come_first_and_are_stopped_on_their_hosts() {
    let files = operator::read(&texts("trials/tombstones-run"));
    let report = report(&files);
    let first = &report.findings[0];

    assert_eq!(first.code, Code::GivenUpStoreRuns);
    assert_eq!(NextStep::from_report(&report), Some(NextStep::Run(first)));
    let commands: Vec<_> = first.cures[0].steps.iter().map(PlannedCommand::command).collect();
    let stop = "'sudo systemctl disable tikv-20160 && sudo systemctl stop tikv-20160'";
    assert_eq!(commands, [format!("ssh 10.0.1.1 {stop}"), format!("ssh 10.0.1.2 {stop}")]);
    assert_eq!(report.may_still_run_notice(), None);
    assert_eq!(check_safety(&report, "pd-ctl store remove-tombstone").safety, Unsafe);

    let mut masked = Vec::new();
    cluster_files::write(&files.clone().masked(), &mut masked).expect("memory takes it");
    let masked = ("ticket.txt".to_owned(), String::from_utf8(masked).expect("it is text"));
    assert_eq!(running(&operator::read([&masked])), [2, 8]);
}

#[test]
fn a_log_speaks_only_for_its_own_store() {
    let files = operator::read(&split_brain(|name, _| name.contains("10.0.1.1")));

    assert_eq!(running(&files), [2]);
    let notice = report(&files).may_still_run_notice().expect("store 8 has no log");
    assert!(notice.contains("its process still runs"), "{notice}");
}

#[test]
fn a_store_that_is_still_cut_off_runs_too() {
    // The network returned at 14:58:40.
    let mut files = operator::read(&split_brain(|_, line| line < "[2027/01/04 14:58:40"));
    let mut ends = files.log_matches.iter().filter_map(|lines| lines.log_end_ms);
    files.now_ms = ends.next();

    assert_eq!(running(&files), [2, 8]);
}

#[test]
fn a_log_that_does_not_name_its_store_counts_unless_a_tombstone_may_be_an_ordinary_one() {
    let mut files = split_brain(|_, line| line.contains("store is tombstone"));
    assert_eq!(running(&operator::read(&files)), [2, 8]);

    let (_, account) = files.iter_mut().find(|(name, _)| name == "recovery.json").expect("saved");
    *account = account.replace("Failed stores 2, 8", "Failed stores 2");
    let files = operator::read(&files);
    assert!(running(&files).is_empty());
    assert!(report(&files).may_still_run_notice().is_some());
}

#[test]
fn an_old_log_without_a_stop_leaves_the_verdict_open_until_it_is_left_out() {
    // The machines were rebooted 70 s before PD's answers were saved, and TiKV did not start.
    let ended = operator::read(&texts("trials/tombstones-ended"));
    assert!(running(&ended).is_empty());
    let problems = report(&ended).problem_texts().join("\n");
    // Only the log of store 8 names its writer.
    for words in ["stores 2, 8 may still run", "Store 8 may still run", "off or wiped"] {
        assert!(problems.contains(words), "{problems}");
    }

    let killed = Situation::after(SETUP, GIVE_UP).then(RETURN).then("stop store 1,2; wait 10m");
    let files = operator::read(&killed.files);
    let mut open = report(&files);
    assert_eq!(open.health, Health::Unknown);
    assert_eq!(NextStep::from_report(&open), Some(NextStep::CopyLogs));
    open.muted.push(Code::PastErrors);
    assert_eq!(open.health_unless_muted(), Health::Unknown);
    assert_eq!(killed.without_logs().health(), Health::Healthy);
}

#[test]
fn a_log_that_names_none_of_several_tombstones_gets_no_cure_and_no_all_clear() {
    let mut files = split_brain(|_, line| line.contains("store is tombstone"));
    files.retain(|(name, _)| name != "recovery.json");
    let files = operator::read(&files);

    assert!(running(&files).is_empty());
    assert_eq!(check_safety(&report(&files), ERASE).safety, Unknown);
    assert!(report(&files).problem_texts().concat().contains("Add the whole log"));
}

#[test]
fn simulated_tombstones_are_found_and_stopped() {
    let mut split = Situation::after(SETUP, GIVE_UP).then(RETURN);
    let finding = split.finding(Code::GivenUpStoreRuns);
    assert_eq!(finding.stores, [StoreId(1), StoreId(2)]);
    assert!(!split.short().contains(NOTICE));

    operator::follow(&mut split.run, &finding.cures[0].steps).expect("the cure runs");
    assert_eq!(cluster(&split.run).stores().filter(|store| store.is_running()).count(), 3);
    let stopped = split.then("wait 2m");
    assert!(!stopped.printed().contains(Code::GivenUpStoreRuns.name()));
}

#[test]
fn without_their_logs_one_line_says_that_they_may_run_and_the_verdict_stays() {
    let unseen = Situation::after(SETUP, GIVE_UP).without_logs();

    assert_eq!(unseen.health(), Health::Healthy);
    for text in [unseen.short(), unseen.printed()] {
        assert_eq!(text.matches(NOTICE).count(), 1, "{text}");
    }
}

#[test]
fn an_erased_store_that_runs_is_not_told_to_register() {
    let erased =
        Situation::after(SETUP, GIVE_UP).then("pd-ctl store remove-tombstone").then(RETURN);

    assert_eq!(erased.finding(Code::GivenUpStoreRuns).stores, [StoreId(1), StoreId(2)]);
    let text = erased.printed();
    assert!(text.contains("machines that their logs are from"), "{text}");
    assert!(!text.contains(Code::StoreUnregistered.name()), "{text}");
}

#[test]
fn the_tombstone_of_an_ordinary_scale_in_runs_and_is_harmless() {
    let drained = Situation::after(SETUP, SCALE_IN);

    assert!(drained.files.iter().any(|(_, text)| text.contains("store is tombstone")));
    assert_eq!(drained.health(), Health::Healthy);
    assert!(!drained.printed().contains(NOTICE));
    let drained = drained.with_display("");
    assert_eq!(drained.health(), Health::Healthy);

    // The log's folder may be outside those that `prune` deletes.
    let mut pruned = drained
        .then("tiup cluster stop prod -N tikv-1:20160; wait 3m; tiup cluster prune prod; wait 5m")
        .with_display("");
    let log = log_of_store(&pruned, StoreId(1));
    assert!(log.contains("store is tombstone") && log.contains("receive signal 15"), "{log}");
    pruned = pruned.with("kept.log", &log);
    assert_eq!(pruned.health(), Health::Healthy);
    assert_eq!(pruned.without_lines("kept.log", "receive signal").health(), Health::Unknown);
}

fn log_of_store(situation: &Situation, store: StoreId) -> String {
    let cluster = cluster(&situation.run);
    let lines = cluster.events().iter().flat_map(|event| log::lines(event, &cluster.behaviors()));
    lines
        .filter(|line| line.file == LogFile::Store(store))
        .map(|line| format!("{line}\n"))
        .collect()
}

#[test]
fn prune_is_safe_two_minutes_after_a_logged_stop() {
    const PRUNE: &str = "tiup cluster prune prod";
    const DOUBT: &str = "wait two minutes while all other stores are Up";
    let stopped = Situation::after(SETUP, SCALE_IN)
        .then("tiup cluster stop prod -N tikv-1:20160; wait 1m")
        .with_display("");
    stopped.answers(PRUNE, Unknown, DOUBT);

    let waited = stopped.then("wait 2m").with_display("");
    waited.answers(PRUNE, Safe, "have learned");
    let waited = waited.masked();
    waited.answers(PRUNE, Safe, "have learned");

    // A killed process logs no stop, and a store that is cut off from PD learns nothing.
    for commands in ["stop store 1", "cut 2 pd; tiup cluster stop prod -N tikv-1:20160"] {
        let situation = Situation::after(SETUP, SCALE_IN).then(commands).then("wait 3m");
        situation.with_display("").answers(PRUNE, Unknown, DOUBT);
    }
}

#[test]
fn a_store_that_pd_has_emptied_may_start_unless_its_release_needed_offline_repairs() {
    const START: &str = "tiup cluster start prod -N tikv-1:20160";
    let emptied = Situation::after(SETUP, "stop store 1; wait 50m").with_display("");

    emptied.answers(START, Safe, "only if nobody has removed");
    emptied.with_version("5.4.3").answers(START, Unknown, "no Region lists a replica");
}

#[test]
fn the_finding_comes_before_an_outage() {
    let outage = Situation::after(SETUP, GIVE_UP).then(RETURN).then("stop store 3,4; wait 1m");
    let findings = report(&operator::read(&outage.files)).findings;

    assert!(findings.iter().any(|finding| finding.code == Code::NoMajority));
    assert_eq!(findings[0].code, Code::GivenUpStoreRuns);
}

#[test]
fn the_writes_that_a_given_up_majority_acknowledges_are_lost() {
    let lost = |situation: &Situation| cluster(&situation.run).client_stats().lost();
    let recovered = Situation::after(SETUP, &format!("load all 1/s; {GIVE_UP}"));
    let before = lost(&recovered);

    let split = recovered.then("wait 1m");
    assert!(lost(&split) > before, "{before}");

    let stopped = split.then("stop store 1,2; wait 30s");
    let after_stop = lost(&stopped);
    assert_eq!(lost(&stopped.then("wait 1m")), after_stop, "the survivors' writes are kept");
}

mod slow {
    use super::*;

    #[test]
    fn a_tombstone_that_tiup_lacks_must_not_run_even_if_pd_has_forgotten_the_recovery() {
        let without = |folder: &str, names: &[&str]| {
            let mut files = texts(folder);
            files.retain(|(name, _)| !names.contains(&name.as_str()));
            operator::read(&files)
        };
        let erasure = |files: &Snapshot| check_safety(&report(files), ERASE).safety;

        let fresh = without("trials/tombstones-run", &["recovery.json"]);
        assert_eq!((running(&fresh), erasure(&fresh)), (vec![2, 8], Unsafe));
        let findings = report(&fresh).findings;
        assert!(findings[0].cures[0].steps[0].command().contains("systemctl stop"));

        let old = without("trials/tombstones-ended", &["recovery.json"]);
        assert_eq!(erasure(&old), Unknown);
        let problems = report(&old).problem_texts().join("\n");
        for words in ["A removed store may still run", "Store 8 may still run"] {
            assert!(problems.contains(words), "{problems}");
        }

        // Without TiUP's list, these may be the Tombstones of an ordinary scale-in.
        assert!(
            running(&without("trials/tombstones-run", &["recovery.json", "display.txt"]))
                .is_empty()
        );
    }

    #[test]
    fn a_log_that_shows_a_stop_or_a_crash_does_not_count() {
        for last_line in [
            r#"[INFO] [signal_handler.rs:33] ["receive signal 15, stopping server..."]"#,
            r#"[FATAL] [lib.rs:553] ["to_commit 9 is out of range [last_index 8]"]"#,
        ] {
            let mut files = split_brain(|_, _| true);
            let (_, log) =
                files.iter_mut().find(|(name, _)| name.contains("10.0.1.1")).expect("saved");
            *log += &format!("[2027/01/04 14:59:49.000 +00:00] {last_line}\n");
            assert_eq!(running(&operator::read(&files)), [8], "{last_line}");
        }
    }
}
