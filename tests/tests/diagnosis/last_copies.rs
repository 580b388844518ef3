//! `diagnose` and `--before` protect the last copy of data, in recorded states of real clusters.

use std::collections::BTreeSet;

use cluster_files::Snapshot;
use diagnosis::before::Safety::{self, Safe, Unknown, Unsafe};
use diagnosis::before::output;
use diagnosis::cure::checks::StepCheck;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::region_list::RegionCondition;
use diagnosis::cure::waits::StepWait;
use diagnosis::facts;
use diagnosis::facts::last_copies::{is_known_empty, last_copy_risk};
use diagnosis::report::summary::summary;
use diagnosis::report::{ReportProblem, lines};
use sim::StoreId;
use sim::health::Health;
use tests::exam::report;
use tests::operator;

use super::archives::check_safety;
use super::real_cures;
use super::recorded_steps::{self, files, texts};
use super::situation::{FIVE, Situation};

const ERASE: &str = "pd-ctl store remove-tombstone";
const PRUNE: &str = "tiup cluster prune regionscope";
const RESIGN: &str = "pd-ctl member leader resign";
const UPGRADE: &str = "tiup cluster upgrade regionscope v8.5.8";
const RESTART_PD: &str = "tiup cluster restart c -N 127.0.0.2:2379";

fn tiup_state(name: &str) -> Snapshot {
    operator::read(&texts(&format!("tiup/{name}")))
}

/// Checks the answer about a command, and that it has these words. Returns it as it is printed.
#[track_caller]
fn assert_answer(files: &Snapshot, command: &str, safety: Safety, words: &str) -> String {
    let report = report(files);
    let verdict = check_safety(&report, command);
    let text: String =
        output::lines(&verdict, &report).iter().map(|line| format!("{line}\n")).collect();
    assert!(verdict.safety == safety && text.contains(words), "{text}");
    text
}

fn has_low_counts(files: &Snapshot) -> bool {
    report(files).problems.iter().any(|problem| matches!(problem, ReportProblem::LowCounts(_)))
}

fn set_count(files: &mut Snapshot, store: u64, count: u64) {
    files.stores.get_mut(&StoreId(store)).expect("it is listed").region_count = Some(count);
}

#[test]
fn low_counts_are_named_and_keep_a_removal_from_being_safe() {
    let files = files("uncounted-852", 2);
    let report = report(&files);

    assert_eq!(report.health, Health::Healthy);
    assert!(
        summary(&report)
            .iter()
            .any(|line| line.text.contains("5, 6, 7, 8") && line.text.contains("pd#9657"))
    );
    assert_eq!(facts::from_snapshot(&files).stores[&StoreId(7)].region_count, Some(19));
    assert_answer(&files, "pd-ctl store delete 7", Unknown, "too few Regions on TiKV 7");
    assert_answer(&files, "stop store 7", Safe, "keeps a majority");
}

#[test]
fn tombstones_and_moved_replicas_are_no_sign_of_low_counts() {
    assert!(!has_low_counts(&files("recovered-region-refused-852-split", 3)));

    let mut moved = tiup_state("healthy");
    set_count(&mut moved, 8, 4);
    assert!(has_low_counts(&moved));
    set_count(&mut moved, 1, 13);
    set_count(&mut moved, 5, 13);
    assert!(!has_low_counts(&moved));
}

#[test]
fn low_counts_do_not_pass_a_filtered_list_off_as_whole() {
    let has_lasting_gaps = |is_kept: fn(usize, &serde_json::Value) -> bool| {
        let mut texts = texts("uncounted-852/2");
        let (_, list) =
            texts.iter_mut().find(|(name, _)| name == "regions.json").expect("it is saved");
        let all: serde_json::Value = serde_json::from_str(list).expect("it is JSON");
        let regions = all["regions"].as_array().expect("it is a list").iter().enumerate();
        let kept: Vec<_> = regions
            .filter(|(index, region)| is_kept(*index, region))
            .map(|(_, region)| region)
            .collect();
        *list = serde_json::json!({ "count": kept.len(), "regions": kept }).to_string();
        let mut files = operator::read(&texts);
        files.now_ms = files.now_ms.map(|ms| ms + sim::ids::HOUR);
        facts::from_snapshot(&files).has_lasting_gaps
    };

    assert!(has_lasting_gaps(|index, _| index != 3));
    assert!(!has_lasting_gaps(|_, region| region["peers"].to_string().contains("\"store_id\":8")));
}

#[test]
fn records_are_not_safely_erased_after_a_sign_of_a_recovery() {
    let condition = "only if no unsafe recovery removed TiKV 1 (10.0.1.3:20160)";
    for command in [ERASE, PRUNE] {
        assert_answer(&tiup_state("after-recovery"), command, Unknown, "stopped and disabled");
        assert_answer(&tiup_state("store-replaced"), command, Safe, condition);
    }
    assert_answer(&tiup_state("pending-offline"), PRUNE, Safe, "can still erase the records");
}

#[test]
fn a_new_leader_of_pd_must_not_bury_an_offline_store() {
    let draining = files("offline-new-leader-pd2630", 1);
    let needed = files("offline-new-leader-pd2630", 2);
    for command in [RESIGN, RESTART_PD, "restart host 127.0.0.2", "tiup cluster reload c -R pd"] {
        assert_answer(&draining, command, Unknown, "Let the scale-in of TiKV 6");
        assert_answer(&needed, command, Unsafe, "`pd-ctl store cancel-delete 6`");
    }

    // pd#11644 came with 26.9.0, and is in no tag of 26.3.
    let with_pd = |name: &str| Snapshot { pd_versions: [name.to_owned()].into(), ..needed.clone() };
    assert_answer(&with_pd("v26.3.5"), RESTART_PD, Unsafe, "`pd-ctl store cancel-delete 6`");
    assert_answer(&with_pd("v26.9.1"), RESTART_PD, Safe, "2 of its 3");

    let older = with_pd("v8.5.5");
    assert_answer(&older, RESTART_PD, Safe, "2 of its 3");
    let special = Snapshot { pd_versions: ["v8.5.6-20260422-6b14078".to_owned()].into(), ..older };
    assert_answer(&special, RESTART_PD, Unknown, "custom build");
    let unnamed = Snapshot { pd_versions: [].into(), ..needed };
    assert_answer(&unnamed, RESIGN, Unknown, "do not show whether this PD has");
    assert_answer(&tiup_state("two-lost-one-offline"), RESIGN, Safe, "can take over");
}

#[test]
fn a_special_build_counts_if_only_tiup_names_it() {
    let mut cluster = tiup_state("two-lost-one-offline");
    cluster.pd_versions.clear();
    cluster.topology.version = Some("v8.5.6-20260422-6b14078".to_owned());
    assert_answer(&cluster, RESIGN, Unknown, "PD");
}

#[test]
fn a_resignation_needs_all_members_and_no_running_recovery() {
    assert_answer(&tiup_state("after-recovery"), RESIGN, Unknown, "random other member");
    assert_answer(&files("pd-6107-pd650-cure1", 3), RESIGN, Unsafe, "would not finish it");
}

#[test]
fn a_safe_answer_names_what_pd_and_tidb_operator_may_do_afterwards() {
    let mut replaced = tiup_state("store-replaced");
    assert!(!assert_answer(&replaced, RESIGN, Safe, "can take over").contains("recovery"));
    set_count(&mut replaced, 1, 13);
    assert_answer(&replaced, RESIGN, Safe, "refuses the recovered ones");

    let mut in_pods = operator::read(&Situation::after(FIVE, "wait 1s").files);
    for (id, store) in &mut in_pods.stores {
        store.meta.address = format!("basic-tikv-{id}.basic-tikv-peer.db.svc:20160");
    }
    assert_answer(&in_pods, "pd-ctl store delete 1", Safe, "TiDB Operator");
}

#[test]
fn no_hint_removes_a_node_while_keys_have_no_leader() {
    let buried = tiup_state("live-store-tombstone");
    let keep = "Keep every store’s data";
    for (command, safety, words) in [
        ("tiup cluster start regionscope -N 10.0.1.6:20160", Unsafe, keep),
        ("tiup cluster reload regionscope --skip-restart", Unknown, keep),
        (
            "tiup cluster scale-in regionscope -N 10.0.1.6:20160 --force",
            Unknown,
            "not known to be empty",
        ),
        (
            "tiup cluster scale-in regionscope -N 10.0.1.1:20160,10.0.1.2:20160 --force",
            Unknown,
            "TiUP can go on without",
        ),
        (ERASE, Unsafe, "split brain"),
        (PRUNE, Unsafe, keep),
        (UPGRADE, Unsafe, keep),
    ] {
        let text = assert_answer(&buried, command, safety, words);
        for hint in ["remove ", "scale in all", "`tiup cluster scale-in"] {
            assert!(!text.contains(hint), "{text}");
        }
    }

    let start = "tiup cluster start regionscope -N 10.0.1.4:20160";
    assert_answer(&tiup_state("tombstone-by-pd-ctl"), start, Unsafe, "remove its node first");
}

#[test]
fn tiup_does_not_act_on_a_node_that_it_does_not_list() {
    let returned = tiup_state("given-up-store-runs");
    let without_account = Snapshot { recovery: Vec::new(), ..returned.clone() };
    for verb in ["stop", "start", "restart", "scale-in"] {
        let command = format!("tiup cluster {verb} regionscope -N 10.0.1.1:20160");
        assert_answer(&without_account, &command, Unknown, "may still report success");
    }
    assert_answer(
        &without_account,
        "tiup cluster reload regionscope -R tikv",
        Unknown,
        "may still report success",
    );

    let stop = "tiup cluster stop regionscope -N 10.0.1.1:20160";
    let on_host =
        "ssh 10.0.1.1 'sudo systemctl disable tikv-20160 && sudo systemctl stop tikv-20160'";
    assert_answer(&returned, stop, Unsafe, on_host);
    assert_answer(&tiup_state("after-recovery"), stop, Unsafe, on_host);
}

#[test]
fn lost_pd_nodes_are_scaled_in_before_an_upgrade() {
    let scale_in = "tiup cluster scale-in regionscope -N 10.0.1.11:2379,10.0.1.12:2379 --force";
    for files in ["pd-rebuilt", "zone-lost-pd-rebuilt"].map(tiup_state) {
        assert_answer(&files, UPGRADE, Unsafe, "not members of PD: 10.0.1.11:2379, 10.0.1.12:2379");
        let text = assert_answer(&files, scale_in, Unknown, "does not affect PD’s majority");
        assert!(!text.contains("are not checked") && !text.contains("must reach"), "{text}");
    }
}

#[test]
fn ordinary_commands_are_safe_on_a_healthy_cluster() {
    for files in ["store-replaced", "healthy"].map(tiup_state) {
        assert_eq!(report(&files).health, Health::Healthy);
        assert!(!has_low_counts(&files));
        for command in ["tiup cluster restart regionscope -N 10.0.1.12:2379", RESIGN, PRUNE, ERASE]
        {
            assert_answer(&files, command, Safe, "Healthy");
        }
    }
    for command in ["tiup cluster stop regionscope -N 10.0.1.1:20160", UPGRADE] {
        assert_answer(&tiup_state("store-replaced"), command, Safe, "keeps a majority");
    }
    assert_answer(&tiup_state("healthy"), "pd-ctl store delete 5", Safe, "can find another store");
}

#[test]
fn the_report_advises_no_removal_of_a_node_that_may_have_the_last_copy() {
    let printed = |files: &Snapshot| -> String {
        lines::diagnosis(&report(files)).iter().map(|line| format!("{line}\n")).collect()
    };
    let buried = printed(&tiup_state("live-store-tombstone"));
    assert!(buried.contains("10.0.1.6:20160. If the machine"), "{buried}");
    assert!(buried.contains("Keep every store’s data"), "{buried}");
    assert!(!buried.contains("--force") && !buried.contains("cluster prune"), "{buried}");

    let recovered = printed(&tiup_state("after-recovery"));
    assert!(!recovered.contains("Keep every store’s data"), "{recovered}");
}

/// Whether the gate's condition holds for the Regions in a folder.
fn passes(condition: &RegionCondition, folder: &str) -> bool {
    let step: PlannedCommand = StepCheck::Regions(condition.clone()).into();
    let answer = real_cures::answer(&step, folder);
    assert!(answer == "true" || answer == "false", "{folder}: {answer}");
    answer == "true"
}

#[test]
fn force_leaders_of_a_stalled_recovery_do_not_pass_the_gate() {
    let folder = "tikv-18197-unfixed-cure2/4";
    let removed = [1, 5, 9].map(StoreId).to_vec();

    assert_eq!(real_cures::answer(&StepWait::AllRegions.into(), folder), "true");
    assert!(!passes(&RegionCondition::MajorityWithout(removed), folder));
}

#[test]
fn the_gate_needs_a_majority_in_both_halves_of_a_joint_state() {
    let query =
        PlannedCommand::from(StepCheck::Regions(RegionCondition::MajorityWithout(vec![StoreId(
            2,
        )])))
        .command();
    let answer = |peers: &str, down: &str| {
        let list = format!(
            r#"{{"regions": [{{"start_key": "", "end_key": "", "leader": {{"store_id": 1}},
                "peers": [{{"id": 11, "store_id": 1}}, {peers}], "down_peers": [{down}]}}]}}"#
        );
        jq::filter(&list, query.split('\'').nth(1).expect("the filter is quoted"))
    };
    let with_roles = |lost: u8, third: u8| {
        format!(
            r#"{{"id": 12, "store_id": 2, "role": {lost}}},
               {{"id": 13, "store_id": 3, "role": {third}}}"#
        )
    };
    let [voter, learner, incoming, demoting] = [0, 1, 2, 3];

    assert_eq!(answer(&with_roles(voter, voter), ""), "true");
    assert_eq!(answer(&with_roles(learner, learner), ""), "true");
    assert_eq!(answer(&with_roles(voter, learner), ""), "false");
    assert_eq!(answer(&with_roles(demoting, incoming), ""), "false");
    assert_eq!(answer(&with_roles(incoming, demoting), ""), "false");
    assert_eq!(answer(&with_roles(voter, voter), r#"{"peer": {"id": 13}}"#), "false");
}

mod slow {
    use super::*;

    /// The gate's other checks see to it that all stores report, apart from those that it names. So
    /// each try names the stores that do not run, and at most one more.
    #[test]
    fn where_the_gate_passes_no_region_needs_the_stores() {
        let mut pass_count = 0;
        let mut stop_count = 0;
        for folder in recorded_steps::folders() {
            let files = operator::read(&texts(folder));
            if files.regions.is_empty() {
                continue;
            }
            let facts = facts::from_snapshot(&files);
            let peers = files.regions.iter().flat_map(|region| &region.peers);
            let all: BTreeSet<StoreId> =
                peers.map(|peer| peer.store).chain(files.stores.keys().copied()).collect();
            let mut absent = all.clone();
            absent.retain(|id| facts.is_running(*id) != Some(true));

            for extra in all {
                let stores: Vec<_> = absent.union(&[extra].into()).copied().collect();
                for condition in [RegionCondition::NoPeerOn, RegionCondition::MajorityWithout] {
                    if !passes(&condition(stores.clone()), folder) {
                        stop_count += 1;
                        continue;
                    }
                    pass_count += 1;
                    assert_eq!(last_copy_risk(&facts, &stores), None, "{folder}, {stores:?}");
                }
            }
        }
        assert!(pass_count > 30 && stop_count > 30, "{pass_count} passed, {stop_count} stopped");
    }

    #[test]
    fn a_count_of_zero_does_not_make_a_store_empty() {
        let is_empty =
            |files: &Snapshot, id| is_known_empty(&facts::from_snapshot(files), StoreId(id));
        let with_gap = files("live-store-tombstone-852-early", 4);
        assert!(!is_empty(&with_gap, 6));
        assert_answer(
            &with_gap,
            "tiup cluster scale-in c -N 127.0.1.6:20160 --force",
            Unsafe,
            "Keep the data",
        );
        assert!(!is_empty(&files("recovered-region-refused-852-split", 3), 7));
        // No Region lists a store 99, but some have lost the leader that PD still shows.
        assert!(!is_empty(&tiup_state("no-majority"), 99));

        let mut replaced = tiup_state("store-replaced");
        set_count(&mut replaced, 4, 0);
        assert!(is_empty(&replaced, 1) && !is_empty(&replaced, 4));
        replaced.leaders.remove(&replaced.regions[0].id);
        assert!(!is_empty(&replaced, 1));
    }
}
