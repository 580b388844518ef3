//! A TiKV store that left without being drained may hold rows that exist nowhere else, whatever the
//! files show.

use cluster_files::Snapshot;
use diagnosis::before::Safety::{Safe, Unknown};
use diagnosis::cure::checks::StepCheck;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::region_list::RegionCondition;
use diagnosis::cure::safeguards::Cure;
use diagnosis::report::script::script;
use diagnosis::report::summary::summary;
use sim::StoreId;
use sim::health::Code;
use tests::exam::{codes, report};
use tests::operator;
use view::Lang;

use super::archives::check_safety;
use super::real_cures;
use super::recorded_steps::texts;
use super::situation::Situation;

const SETUP: &str = "store 1,2,3,4,5 tikv\nstore 6 tiflash\ntable db.t regions 4";
const COPY: &str = "copy its disk if it can still be read";
const NO_REPAIR: &str =
    "only if nobody has removed TiKV 1 (tikv-1:20160) with `tikv-ctl unsafe-recover`";

/// The files of a trial, apart from the named ones.
fn trial(name: &str, missing: &[&str]) -> Snapshot {
    let mut files = texts(&format!("trials/{name}"));
    files.retain(|(name, _)| !missing.contains(&name.as_str()));
    operator::read(&files)
}

fn short(files: &Snapshot) -> String {
    summary(&report(files)).iter().map(|line| format!("{line}\n")).collect()
}

fn cure(files: &Snapshot, code: Code, index: usize) -> Cure {
    let findings = report(files).findings;
    findings.iter().find(|finding| finding.code == code).expect("it is found").cures[index].clone()
}

fn removal(cure: &Cure) -> &PlannedCommand {
    let removes = |step: &&PlannedCommand| matches!(step.task(), Some(DeployTask::Remove { .. }));
    cure.steps.iter().find(removes).expect("the cure removes nodes")
}

#[test]
fn the_only_copy_is_to_be_saved_whether_the_recovery_is_known_or_forgotten() {
    for missing in [&[][..], &["recovery.json"], &["recovery.json", "pd.log"]] {
        let files = trial("last-copy", missing);
        let text = short(&files);
        assert!(text.contains(COPY) && !text.contains("a scale-in has finished"), "{text}");

        for command in ["scale-in regionscope -N 10.0.1.1:20160 --force", "prune regionscope"] {
            let verdict = check_safety(&report(&files), &format!("tiup cluster {command}"));
            assert!(verdict.safety != Safe, "{verdict:#?}");
            assert!(
                verdict.reasons.iter().any(|reason| reason.text.contains(COPY)),
                "{verdict:#?}"
            );
        }
    }
}

#[test]
fn the_log_of_pd_gives_up_the_failed_stores_of_a_recovery_that_demoted_nobody() {
    let findings = report(&trial("last-copy", &["recovery.json"])).findings;

    let deployed = findings.iter().find(|finding| finding.code == Code::GivenUpNodeDeployed);
    assert_eq!(deployed.map(|finding| &finding.stores[..]), Some(&[3, 9, 14].map(StoreId)[..]));
    assert!(!codes(&findings).contains(&"node-to-prune"));
}

#[test]
fn a_table_inside_an_emptied_range_is_named() {
    let text = short(&trial("last-copy", &[]));

    assert!(text.contains("All rows of table 100 are lost"), "{text}");
    assert!(text.contains("has lost all its rows: 101."), "{text}");
}

#[test]
fn a_silent_store_is_started_or_deleted_only_if_no_repair_has_left_it_out() {
    let start = "tiup cluster start prod -N tikv-1:20160";
    let outage = Situation::after(SETUP, "stop store 1,2; wait 1m");
    outage.answers(start, Safe, NO_REPAIR);
    assert!(outage.short().contains(
        "no data is lost. Exception: never start a store that was removed with \
         `tikv-ctl unsafe-recover`"
    ));

    let force = "tiup cluster scale-in prod -N tikv-1:20160 --force";
    let down = Situation::after(SETUP, "stop store 1; wait 45m").without_logs();
    down.answers(force, Safe, NO_REPAIR);
    down.with("tikv-ctl.txt", "removing stores [1] from configurations...\nsuccess\n")
        .answers(force, Unknown, COPY);
}

#[test]
fn no_copy_is_advised_for_a_node_to_prune_or_for_tiflash() {
    let lines = "tiup cluster scale-in prod -N tikv-1:20160; pd-ctl store delete 6; wait 10m";
    let drained = Situation::after(SETUP, lines).without_logs().with_display("");
    let files = operator::read(&drained.files);

    assert!(drained.printed().contains("[node-to-prune]") && !drained.printed().contains(COPY));
    for command in [
        "tiup cluster scale-in prod -N tikv-1:20160 --force",
        "tiup cluster scale-in prod -N tiflash-6:9000 --force",
        "pd-ctl store remove-tombstone",
    ] {
        let verdict = check_safety(&report(&files), command);
        assert!(verdict.safety != Safe, "{verdict:#?}");
        assert!(verdict.reasons.iter().all(|reason| !reason.text.contains(COPY)), "{verdict:#?}");
    }
}

#[test]
fn a_removal_before_the_new_store_looks_at_the_regions() {
    let cure = cure(&trial("store-down", &[]), Code::StoreDown, 1);
    let regions = StepCheck::Regions(RegionCondition::MajorityWithout(vec![StoreId(4)]));

    assert_eq!(removal(&cure).gate_steps().last(), Some(&regions.clone().into()));
    assert_eq!(real_cures::answer(&regions.into(), "trials/store-down"), "true");
    assert!(removal(&cure).note(Lang::En).starts_with("Before you remove a TiKV node"));
}

#[test]
fn a_removal_before_a_recovery_allows_only_the_losses_of_the_plan() {
    let answer = |stores: &[u64], max_lost| {
        let stores = stores.iter().copied().map(StoreId).collect();
        let check = StepCheck::Regions(RegionCondition::VoterOutside { stores, max_lost });
        real_cures::answer(&check.into(), "trials/store-down")
    };
    let count = trial("store-down", &[]).regions.len();

    assert_eq!(answer(&[1, 4], 0), "true");
    assert_eq!(answer(&[1, 4, 5], count - 1), "false");
    assert_eq!(answer(&[1, 4, 5], count), "true");
}

#[test]
fn the_question_before_a_deletion_is_about_the_deleted_stores() {
    let script = script(&cure(&trial("mistaken-tombstone", &[]), Code::NoMajority, 0), Lang::En);

    let (_, last_condition) = script.rsplit_once("Condition: ").expect("it asks");
    assert!(
        last_condition.starts_with("Only if you no longer need the data of these stores (1, 2)")
    );
    assert!(script.contains("Tombstone by mistake"));
}

#[test]
fn an_old_release_gets_no_word_of_a_recovery_that_never_ran() {
    let destroy = |id| format!("curl -X DELETE http://pd-1:2379/pd/api/v1/store/{id}?force=true");
    let lines = format!(
        "stop store 1,2; wait 1m; pd-ctl config set replica-schedule-limit 0; {}; {}; \
         pd-ctl store delete 3; wait 1m",
        destroy(1),
        destroy(2)
    );
    let setup = "store 1,2,3,4,5,6,7 tikv\ntable db.t regions 12";
    let forced = Situation::after(setup, &lines).without_logs().without("recovery.json");
    assert!(forced.printed().contains("[offline-at-risk]"));

    let text = forced.with_version("5.2.4").printed();
    assert!(text.contains("Their permanent removal has already begun"), "{text}");
    assert!(!text.contains("[offline-at-risk]") && !text.contains("An earlier recovery"), "{text}");
}
