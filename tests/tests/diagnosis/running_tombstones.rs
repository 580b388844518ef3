//! A given-up store that still runs is found by its own log, also while it is a Tombstone.

use cluster_files::Snapshot;
use diagnosis::before::Safety::Unsafe;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::report::next_step::NextStep;
use sim::StoreId;
use sim::health::{Code, Health};
use tests::exam::report;
use tests::operator::{self, cluster};

use super::archives::check_safety;
use super::recorded_steps::texts;
use super::situation::Situation;

const SETUP: &str = "store 1,2,3,4,5 tikv\ntable db.t regions 4";
const GIVE_UP: &str = "cut 1,2 3,4,5; cut 1,2 pd; wait 1m; \
    pd-ctl unsafe remove-failed-stores 1,2; wait 8m";
const RETURN: &str = "heal; wait 30s";
const NOTICE: &str = "PD cannot show whether the given-up";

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
    assert!(notice.contains("store 8 still runs"), "{notice}");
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
fn a_log_that_has_ended_or_shows_a_stop_does_not_count() {
    // The machines were rebooted 70 s before PD's answers were saved, and TiKV did not start.
    let ended = operator::read(&texts("trials/tombstones-ended"));
    assert!(running(&ended).is_empty());
    assert!(report(&ended).may_still_run_notice().is_some_and(|text| text.contains("2, 8")));

    for last_line in [
        r#"[INFO] [signal_handler.rs:33] ["receive signal 15, stopping server..."]"#,
        r#"[FATAL] [lib.rs:553] ["to_commit 9 is out of range [last_index 8]"]"#,
    ] {
        let mut files = split_brain(|_, _| true);
        let (_, log) = files.iter_mut().find(|(name, _)| name.contains("10.0.1.1")).expect("saved");
        *log += &format!("[2027/01/04 14:59:49.000 +00:00] {last_line}\n");
        assert_eq!(running(&operator::read(&files)), [8], "{last_line}");
    }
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
    let drained = Situation::after(SETUP, "tiup cluster scale-in prod -N tikv-1:20160; wait 10m");

    assert!(drained.files.iter().any(|(_, text)| text.contains("store is tombstone")));
    assert_eq!(drained.health(), Health::Healthy);
    assert!(!drained.printed().contains(NOTICE));
}

#[test]
fn the_finding_comes_before_an_outage() {
    let outage = Situation::after(SETUP, GIVE_UP).then(RETURN).then("stop store 3,4; wait 1m");
    let findings = report(&operator::read(&outage.files)).findings;

    assert!(findings.iter().any(|finding| finding.code == Code::NoMajority));
    assert_eq!(findings[0].code, Code::GivenUpStoreRuns);
}
