//! A plan gives good news only if the diagnosis has no doubt, and "Check your cluster" begins as
//! the diagnosis does.

use cluster_files::Snapshot;
use diagnosis::report::lines;
use diagnosis::report::next_step::NextStep;
use diagnosis::{MajorityVerdict, RecoveryProgress, Report};
use diagnosis_page::page::ReportPage;
use sim::health::Health;
use tests::{exam, operator};
use view::Lang;

use super::recorded_steps::{files, texts};
use super::situation::{FIVE, Situation};

fn sound() -> Situation {
    Situation::after(FIVE, "wait 1s").without_logs()
}

fn printed_plan(report: &Report<'_>) -> String {
    lines::plan(report).iter().map(|line| format!("{line}\n")).collect()
}

fn page(snapshot: &Snapshot) -> String {
    site::render_html(ReportPage::new(&exam::report(snapshot)).html())
}

/// Whether the plan gives good news. Its verdict, its words, its table and the page have to agree.
#[track_caller]
fn gives_good_news(snapshot: &Snapshot) -> bool {
    let report = exam::report(snapshot);
    let plan = printed_plan(&report);
    let is_good = report.plan_verdict() == MajorityVerdict::NoMajorityLost;

    assert_eq!(plan.starts_with("Every Region has its majority"), is_good, "{plan}");
    assert_eq!(plan.contains("EVERY REGION HAS ITS MAJORITY"), is_good, "{plan}");
    assert_eq!(report.survival().is_some(), is_good, "{plan}");
    assert_eq!(!report.tolerance().is_empty(), is_good, "{plan}");
    assert_eq!(page(snapshot).contains(Lang::En.text("plan-page-available")), is_good);
    is_good
}

#[test]
fn a_file_that_may_hide_a_fault_leaves_a_plan_without_good_news() {
    assert!(gives_good_news(&operator::read(&sound().files)));

    for (name, text) in [
        ("config.json", ""),
        ("health.json", r#"[{"name": "pd-1", "member_id": 1, "client_urls": ["http://pd-1:23"#),
        ("paste", "Failed to get store: [500] \"[PD:cluster:ErrNotBootstrapped]\""),
    ] {
        let situation = sound().without(name).with(name, text);
        assert!(!gives_good_news(&operator::read(&situation.files)), "{name}");
    }
}

#[test]
fn the_stores_and_the_regions_are_enough_for_a_plan() {
    let mut situation = sound();
    situation.files.retain(|(name, _)| name == "store.json" || name == "region.json");

    assert_eq!(situation.health(), Health::Unknown, "the TiFlash replicas are not known");
    assert!(gives_good_news(&operator::read(&situation.files)));
}

#[test]
fn a_plan_begins_with_the_given_up_store_that_runs() {
    let snapshot = operator::read(&texts("tiup/given-up-store-runs"));
    assert!(!gives_good_news(&snapshot));

    let plan = printed_plan(&exam::report(&snapshot));
    let opening: Vec<&str> = plan.lines().take(2).collect();
    assert!(opening[0].contains("split brain"), "{plan}");
    assert!(
        opening[1]
            .starts_with("These stores were permanently removed, but are still running: TiKV "),
        "{plan}"
    );
}

#[test]
fn files_with_a_given_up_store_that_runs_are_not_from_before_its_recovery() {
    let with_times = operator::read(&texts("tiup/given-up-store-runs"));
    let without_times = Snapshot { pd_utc_offset_s: None, ..with_times.clone() };

    for snapshot in [with_times, without_times] {
        let page = page(&snapshot);
        assert!(page.contains("Next step</b> Stop and disable the node"), "{page}");
        assert!(!page.contains("saved before the recovery"), "{page}");
    }
}

#[test]
fn the_page_has_the_headline_and_the_next_step_of_the_diagnosis() {
    for snapshot in [
        operator::read(&texts("tiup/given-up-store-runs")),
        operator::read(&texts("tiup/no-majority")),
        files("tikv-18197-unfixed-cure2", 4),
    ] {
        let report = exam::report(&snapshot);
        let page = page(&snapshot);

        assert!(page.contains(&format!("<strong>{}</strong></h1>", report.headline())), "{page}");
        assert!(NextStep::from_report(&report).is_some() && page.contains("Next step"), "{page}");
    }
}

#[test]
fn a_timeout_is_told_without_the_clock_reading_of_pd() {
    let snapshot = files("tikv-18197-unfixed-cure2", 4);
    let progress = RecoveryProgress::from_snapshot(&snapshot).expect("PD shows a recovery");

    assert_eq!(
        progress.stage_text(Lang::En),
        "The recovery did not finish before its timeout, so PD is stopping it"
    );
}
