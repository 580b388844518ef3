//! The diagnosis of the logs and answers of real TiKV and PD.

use std::collections::BTreeSet;

use cluster_files::Snapshot;
use diagnosis::before::Safety;
use diagnosis::report::lines;
use diagnosis::{MajorityVerdict, Report, ReportOptions};
use sim::StoreId;
use sim::health::{Code, Health};
use tests::exam::{codes, report};

use super::archives::check_safety;
use super::recorded_steps::files;

fn stores_of(report: &Report<'_>, code: Code) -> Vec<u64> {
    let findings = report.findings.iter().filter(|finding| finding.code == code);
    findings.flat_map(|finding| &finding.stores).map(|store| store.0).collect()
}

fn printed(report: &Report<'_>) -> String {
    lines::diagnosis(report).iter().map(|line| format!("{line}\n")).collect()
}

#[test]
fn the_logs_show_split_brain_without_pds_account_of_the_recovery() {
    let files = files("split-brain-852", 3);
    assert!(files.recovery.is_empty());

    let report = report(&files);

    assert_eq!(stores_of(&report, Code::GivenUpStoreRuns), [1, 4]);
    assert!(printed(&report).contains("· 6 log files ·"));
}

#[test]
fn the_store_of_a_removed_learner_was_not_given_up() {
    let files = files("tour-replica-fix", 3);
    let given_up = files.log_matches.iter().filter_map(|line| line.demoted_store());

    assert_eq!(given_up.map(|store| store.0).collect::<BTreeSet<_>>(), [1, 6].into());
    assert!(stores_of(&report(&files), Code::GivenUpStoreRuns).is_empty());
}

#[test]
fn stores_that_have_to_stop_are_not_reloaded() {
    let text = printed(&report(&files("split-brain-reload-852", 3)));

    assert!(text.contains("cluster stop CLUSTER_NAME -N 127.0.1.1:20160,127.0.1.2:20160"));
    assert!(!text.contains("cluster reload") && !text.contains("cluster restart"), "{text}");
}

#[test]
fn a_store_that_has_just_died_counts_again_only_after_its_return() {
    for step in [2, 3] {
        let files = files("just-died-852", step);
        let report = report(&files);

        assert_eq!(report.headline(), "Degraded: a store may have just died");
        assert!(
            !printed(&report).contains("The target store is running and its address is known, so")
        );
        assert_eq!(check_safety(&report, "stop store 4").safety, Safety::Unsafe);
        assert_eq!(
            check_safety(&report, "tiup cluster reload c --skip-restart").safety,
            Safety::Unknown
        );
    }
    assert_eq!(
        check_safety(&report(&files("just-died-852", 7)), "stop store 4").safety,
        Safety::Safe
    );
}

#[test]
fn the_second_line_says_to_keep_a_tombstone_with_the_last_voters() {
    let with_account = files("live-store-tombstone-852", 3);
    let with_logs_only = Snapshot { recovery: Vec::new(), ..with_account.clone() };

    for files in [with_account, with_logs_only] {
        let report = report(&files);
        for lines in [lines::diagnosis(&report), lines::plan(&report)] {
            assert!(lines[1].text.starts_with("Keep the data of TiKV 4 (127.0.1.6:20160):"));
        }
        for command in ["prune c", "scale-in c -N 127.0.1.6:20160 --force"] {
            let verdict = check_safety(&report, &format!("tiup cluster {command}"));
            assert_eq!((verdict.safety, verdict.reasons.len()), (Safety::Unsafe, 1));
            assert!(verdict.reasons[0].text.starts_with("Keep the data"));
        }
    }
}

#[test]
fn no_further_failure_is_called_harmless_while_a_store_may_be_dead() {
    let files = files("just-died-852", 2);
    let with_failed = |id| {
        let failed = Some([StoreId(id)].into());
        Report::new(&files, &ReportOptions { failed, ..ReportOptions::default() })
    };

    assert!(report(&files).tolerance().is_empty());
    assert_eq!(with_failed(4).plan_verdict(), MajorityVerdict::NotEnoughData);
    assert!(!with_failed(1).tolerance().is_empty());
}

mod slow {
    use super::*;

    #[test]
    fn healthy_clusters_are_healthy_despite_their_errors() {
        for (recording, step) in [
            ("idle-852", 2),
            ("idle-852", 6),
            ("one-store-852", 6),
            ("forgotten-store-852", 4),
            ("idle-recovery-852", 4),
            ("idle-recovery-852", 7),
            ("script-store-down-852", 2),
            ("script-store-down-852", 3),
            ("tikv-18440-852", 1),
        ] {
            let files = files(recording, step);
            let report = report(&files);
            assert_eq!(report.health, Health::Healthy, "{}", printed(&report));
            assert!(codes(&report.findings).contains(&"unexplained-errors"), "{recording}");
        }
    }

    #[test]
    fn the_dead_learners_of_the_incident_are_found() {
        assert_eq!(stores_of(&report(&files("tikv-18440-852", 9)), Code::DeadLearner), [9]);
    }

    #[test]
    fn the_log_of_pd_or_those_of_the_stores_are_enough_to_show_split_brain() {
        for program in ["pd", "tikv"] {
            let mut files = files("split-brain-852", 3);
            files.log_matches.retain(|line| line.file.starts_with(program));

            assert_eq!(stores_of(&report(&files), Code::GivenUpStoreRuns), [1, 4], "{program}");
        }
    }
}
