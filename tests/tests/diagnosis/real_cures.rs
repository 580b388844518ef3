//! The cures for the files of real clusters, on which simpler cures have failed.

use cluster_files::Snapshot;
use diagnosis::cure::checks::StepCheck;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::region_list::RegionCondition;
use diagnosis::findings::{Cause, Finding};
use sim::health::Code;
use sim::{RegionId, StoreId};
use tests::exam::{codes, report};
use tests::operator;

use super::give_up::assert_in_order;
use super::recorded_steps::{files, texts};

const NEW_LEADER: &str = "recovered-region-refused-852-split/3";
const LAST_COPY: &str = "live-store-tombstone-852-early/4";

#[track_caller]
fn finding(files: &Snapshot, code: Code) -> Finding {
    let findings = report(files).findings;
    let found = findings.iter().find(|finding| finding.code == code);
    found.unwrap_or_else(|| panic!("only {:?}", codes(&findings))).clone()
}

fn advises_recovery(files: &Snapshot) -> bool {
    PlannedCommand::for_recovery(files, &report(files).plan, None)
        .iter()
        .any(PlannedCommand::is_recovery)
}

/// The answer of a step's query about the Regions in a folder.
pub(super) fn answer(step: &PlannedCommand, folder: &str) -> String {
    let texts = texts(folder);
    let (_, regions) = texts.iter().find(|(name, _)| name.starts_with("region")).expect(folder);
    jq::filter(regions, step.command().split('\'').nth(1).expect("the filter is quoted"))
}

/// The files after the change of PD's leader, with this log in place of those of the stores.
fn with_pd_log(log: &str) -> Snapshot {
    let mut texts = texts(NEW_LEADER);
    texts.retain(|(name, _)| !name.ends_with(".log"));
    if !log.is_empty() {
        texts.push(("pd.log".to_owned(), log.to_owned()));
    }
    operator::read(&texts)
}

#[test]
fn a_hanging_recovery_is_still_run_again() {
    let files = files("pd-6107-pd650-cure1", 3);

    assert!(!codes(&report(&files).findings).contains(&"region-refused"));
    assert_in_order(
        &finding(&files, Code::RecoveryHangs).cures[1].steps,
        &["leader resign", "remove-failed-stores 1,"],
    );
}

#[test]
fn the_log_of_pd_shows_a_recovery_or_a_refusal() {
    const TIME: &str = "[2027/01/02 05:14:27.358 +00:00]";
    let stage = |info: &str, rest: &str| {
        let message = format!(r#"{{"info":"Unsafe recovery {info}"{rest}}}"#);
        format!("{TIME} [INFO] [unsafe_recovery_controller.go:569] [{message:?}]\n")
    };
    let demotion = r#","actions":{"store 4":["region 12 demotes peers { id:13 store_id:1 }"]}"#;
    let begun = stage("enters collect report stage", r#","details":["Failed stores 1, 7"]"#)
        + &stage("enters demote Failed voter stage", demotion);
    let refusal = |conf_ver: u64| {
        format!(
            "{TIME} [DEBUG] [client.go:219] [\"region is stale\"] [error=\"region is stale: \
             region id:12 region_epoch:<conf_ver:{conf_ver} version:4 >  \
             origin id:1083 region_epoch:<conf_ver:5 version:5 > \"]\n"
        )
    };

    for (log, code) in [
        (begun.clone() + &stage("Finished", ""), Code::RegionRefused),
        (begun, Code::NoMajority),
        (refusal(15), Code::RegionRefused),
        (refusal(5), Code::NoMajority),
    ] {
        assert_eq!(finding(&with_pd_log(&log), code).regions, [12, 1083].map(RegionId));
    }
}

#[test]
fn the_last_copy_is_back_before_any_data_is_deleted() {
    let files = operator::read(&texts(LAST_COPY));
    let steps = &finding(&files, Code::RegionUnreported).cures[0].steps;

    assert_in_order(
        steps,
        &[
            "cluster disable",
            ",127.0.1.6:20160",
            "Copy the data",
            "remove-tombstone",
            "admin/cache/region",
            "cluster restart",
            "no pending or down peer",
            "cluster restart",
            "cluster restart",
            "enable CLUSTER_NAME -N 127.0.1.6:20160",
            "start CLUSTER_NAME -N 127.0.1.6:20160",
            "known to be empty",
            "--force",
            "restart CLUSTER_NAME -N 127.0.1.6:20160",
        ],
    );
    let removal =
        steps.iter().find(|step| step.command().contains("scale-in")).expect("it is there");
    assert!(!removal.command().contains("127.0.1.6"));
    let check = removal.gate_steps().pop().expect("it has a gate");
    assert_eq!(answer(&check, LAST_COPY), "false");
}

#[test]
fn only_a_whole_list_with_leaders_shows_that_a_store_is_empty() {
    let is_empty = |store, folder| {
        answer(&StepCheck::Regions(RegionCondition::NoPeerOn(vec![store])).into(), folder)
    };
    for store in operator::read(&texts(LAST_COPY)).stores.keys() {
        assert_eq!(is_empty(*store, LAST_COPY), "false");
    }
    assert_eq!(is_empty(StoreId(99), "recovered-region-refused-852-cure1/3"), "false");
    assert_eq!(is_empty(StoreId(7), "uncounted-852/2"), "false");
    assert_eq!(is_empty(StoreId(99), "uncounted-852/2"), "true");
}

#[test]
fn a_node_that_tiup_has_forgotten_is_stopped_on_its_host() {
    let mut texts = texts("tiup/given-up-store-runs");
    texts.retain(|(name, _)| name != "display.json");
    let steps = &finding(&operator::read(&texts), Code::GivenUpStoreRuns).cures[0].steps;

    let commands: Vec<_> = steps.iter().map(PlannedCommand::command).collect();
    assert_eq!(
        commands,
        ["ssh 10.0.1.1 'sudo systemctl disable tikv-20160 && sudo systemctl stop tikv-20160'"]
    );
}

mod slow {
    use super::*;

    #[test]
    fn without_evidence_of_a_finished_recovery_both_causes_are_given() {
        let mut only_proposed = texts(NEW_LEADER);
        for (_, text) in &mut only_proposed {
            *text = text.replace("exiting joint state", "waiting");
        }
        let mut neighbor_unfinished = texts(NEW_LEADER);
        for (_, text) in &mut neighbor_unfinished {
            let is_demotion =
                |line: &&str| line.contains("demoting failed") && line.contains("region_id=12]");
            if let Some(line) = text.lines().find(is_demotion) {
                let of_neighbor = line.replace("region_id=12]", "region_id=1083]");
                *text = text.replace(line, &format!("{line}\n{of_neighbor}"));
            }
        }
        let interrupted = Snapshot { recovery: Vec::new(), ..files("pd-6107-pd650-cure1", 3) };

        for files in [
            with_pd_log(""),
            operator::read(&only_proposed),
            operator::read(&neighbor_unfinished),
            interrupted,
        ] {
            assert!(finding(&files, Code::NoMajority).causes.contains(&Cause::LostOrObsolete));
            assert!(advises_recovery(&files));
        }
    }

    #[test]
    fn both_halves_of_a_lost_split_are_deleted_and_then_overtaken() {
        for (recording, half) in [("split", 1083), ("each-member", 1103), ("cure1", 1327)] {
            let files = files(&format!("recovered-region-refused-852-{recording}"), 3);
            let refused = finding(&files, Code::RegionRefused);

            assert_eq!(refused.regions, [12, half].map(RegionId));
            assert_eq!(refused.causes, [Cause::LoggedAsRecovered]);
            assert!(!codes(&report(&files).findings).contains(&"no-majority"));
            assert!(!advises_recovery(&files));
            assert_in_order(
                &refused.cures[0].steps,
                &[
                    "Write down the keys and versions",
                    "storage/region/12",
                    &format!("storage/region/{half}"),
                    "have reported",
                    "inside that Region",
                    ".epoch.version < 5",
                ],
            );

            let mut masked = Vec::new();
            cluster_files::write(&files.masked(), &mut masked).expect("memory takes it");
            let masked =
                [("ticket.txt".to_owned(), String::from_utf8(masked).expect("it is text"))];
            assert_eq!(
                finding(&operator::read(&masked), Code::RegionRefused).causes,
                refused.causes
            );
        }
    }

    #[test]
    fn on_8_5_7_a_readmitted_store_starts_before_the_others_restart() {
        let starts_first = |version: &str| {
            let mut texts = texts(LAST_COPY);
            for (_, text) in &mut texts {
                *text = text.replace("8.5.2", version);
            }
            let finding = finding(&operator::read(&texts), Code::RegionUnreported);
            let position = |words: &str| {
                let mut steps = finding.cures[0].steps.iter();
                steps.position(|step| step.command().contains(words)).expect(words)
            };
            position("cluster start") < position("cluster restart")
        };
        assert!(starts_first("8.5.7") && !starts_first("8.5.2"));
    }
}
