//! The procedure that gives up stores, beside the troubles that could spoil it. The exam's two
//! shifts try the same at random.

use diagnosis::cure::checks::StepCheck;
use diagnosis::cure::commands::{PlannedCommand, StepTool};
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::gate::{Gate, with_gates};
use diagnosis::cure::play::{NotSimulated, StepTranslator, Translation, TranslationError};
use diagnosis::cure::settings::SchedulingSetting;
use diagnosis::cure::shell;
use diagnosis::cure::waits::StepWait;
use diagnosis::report::lines;
use scenario::Run;
use sim::health::Code;
use sim::store::StoreState;
use sim::tiup::NodeSelector;
use sim::{RegionId, Release, StoreId, TableId};
use tests::console::type_line;
use tests::exam::{self, truth};
use tests::operator::{self, StepError};
use tests::script::cluster_of;
use view::Lang;

pub(super) const THREE: &str = "store 1,2,3 tikv; table db.t regions 2";
pub(super) const FOUR: &str = "store 1,2,3,4 tikv; table db.t regions 2";

/// The cluster after some lines. Both have `; ` between their parts.
pub(super) fn after(cluster: &str, release: Release, lines: &str) -> Run {
    let scenario = cluster_of("loss", &cluster.replace("; ", "\n"));
    let mut run = Run::from_releases(scenario, &[release], None).expect("it can run");
    type_all(&mut run, &format!("wait 15s; {lines}"));
    run
}

pub(super) fn type_all(run: &mut Run, lines: &str) {
    for line in lines.split("; ") {
        operator::enter(run, line).unwrap_or_else(|error| panic!("{error}"));
    }
}

/// The steps of the finding's cure that gives up stores.
pub(super) fn cure_if_lost(run: &mut Run, code: Code) -> Vec<PlannedCommand> {
    let (_, findings) = exam::diagnose(run);
    let cures = findings.iter().filter(|finding| finding.code == code);
    let cure = cures.flat_map(|finding| &finding.cures).find(|cure| !cure.gives_up.is_empty());
    cure.unwrap_or_else(|| panic!("no such cure in {findings:#?}")).steps.clone()
}

/// The index of the first step whose command or note has these words.
fn position(steps: &[PlannedCommand], words: &str) -> Option<usize> {
    let has_words = |step: &PlannedCommand| {
        step.command().contains(words) || step.note(Lang::En).contains(words)
    };
    steps.iter().position(has_words)
}

pub(super) fn assert_in_order(steps: &[PlannedCommand], all_words: &[&str]) {
    let mut rest = &with_gates(steps)[..];
    for words in all_words {
        let index = position(rest, words).unwrap_or_else(|| panic!("no {words} in {steps:#?}"));
        rest = &rest[index + 1..];
    }
}

#[test]
fn an_offline_store_is_kept_before_pd_changes_its_leader() {
    let cluster = "store 1,2,3,4,5,6 tikv; table db.t; \
        region 10 table db.t rows .. leader 1 voters 1 2 6";
    let fault = "stop store 1,2,4; pd-ctl store delete 6; wait 40s; \
        pd-ctl unsafe remove-failed-stores 1,2; wait 2m";
    let steps = cure_if_lost(&mut after(cluster, Release::V8_5_8, fault), Code::RecoveryHangs);

    assert_in_order(&steps, &["cancel-delete 6", "leader resign"]);
}

#[test]
fn a_node_is_stopped_first_and_checked_just_before_it_is_destroyed() {
    let hold = "pd-ctl config set replica-schedule-limit 0; pd-ctl config set halt-scheduling true";
    let mut run = after(FOUR, Release::V8_5_8, &format!("{hold}; stop store 4; wait 40s"));
    let steps = cure_if_lost(&mut run, Code::StoreDown);
    let check = concat!(
        r#"pd-ctl store --jq='[.stores[].store | select(.address == "tikv-4:20160") | "#,
        r#"select(.id == 4 | not) | {id, address}] | .[] // true'"#
    );
    assert!(matches!(steps[0], PlannedCommand::Check(StepCheck::Silent(_))));
    let silent = &steps[0].command();
    let is_empty = concat!(
        "pd-ctl region --jq='[.regions[]?] | length > 0 and ",
        "(map(.start_key) | sort) == (map(.end_key) | sort) and all(.[]; .leader.store_id > 0) ",
        "and all(.[]; (any(.peers[]; .store_id == 4) | not) and ",
        "(. as $region | all(2, 3; . as $other | [$region.peers[] | ",
        "select(.role != 1 and .role != $other and .is_learner != true) | ",
        "if (.id as $id | any($region.down_peers[]?; .peer.id == $id)) then -1 else 1 end] | ",
        "add > 0)))'"
    );
    assert_eq!(
        with_gates(&steps).iter().map(PlannedCommand::command).collect::<Vec<_>>(),
        [
            silent,
            check,
            "tiup cluster disable CLUSTER_NAME -N tikv-4:20160",
            "tiup cluster stop CLUSTER_NAME -N tikv-4:20160",
            "pd-ctl config set halt-scheduling false",
            "pd-ctl config set replica-schedule-limit 64",
            silent,
            "pd-ctl store delete 4",
            r#"pd-ctl store --jq='all(.stores[].store; .id != 4 or .state_name == "Tombstone")'"#,
            is_empty,
            silent,
            check,
            is_empty,
            "tiup cluster scale-in CLUSTER_NAME -N tikv-4:20160 --force",
        ]
    );

    // Somebody starts the node with an empty disk while the cure is under way.
    let (until_tombstone, removal) = steps.split_at(9);
    assert_eq!(operator::follow(&mut run, until_tombstone), Ok(()));
    type_all(&mut run, "lose disk of 4; start store 4; wait 20s");
    let stopped = operator::follow(&mut run, removal);
    assert!(matches!(stopped, Err(StepError::Failed { line, .. }) if line == check));
}

#[test]
fn the_node_of_a_new_store_at_a_lost_address_is_left_alone() {
    let failed = "stop store 1,2,4; wait 30s; pd-ctl unsafe remove-failed-stores 1,2; wait 13m";
    let cluster = "store 1,2,3,4,5 tikv; table db.t; \
        region 10 table db.t rows .. leader 1 voters 1 2 3; \
        region 20 before db.t leader 3 voters 3 4 5";
    let reborn = "lose disk of 1; start store 1; wait 40s";
    let mut run = after(cluster, Release::V8_5_8, &format!("{failed}; {reborn}"));
    let steps = cure_if_lost(&mut run, Code::NoMajority);
    assert_in_order(
        &steps,
        &["remove-failed-stores 1,2,4", "-N tikv-2:20160,tikv-4:20160 --force"],
    );

    // The check of silence may name the new store, as a survivor.
    assert!(matches!(steps[0], PlannedCommand::Check(StepCheck::Silent(_))));
    assert_eq!(position(&steps[1..], "tikv-1:20160"), None);
}

#[test]
fn the_replacement_may_have_the_old_address() {
    let mut run = after(THREE, Release::V7_5_7, "stop store 3; lose disk of 3; wait 40s");
    for step in cure_if_lost(&mut run, Code::StoreDown) {
        if matches!(step, PlannedCommand::FreeAddress { .. } | PlannedCommand::DescribeStores(_)) {
            type_all(&mut run, &step.command().replace("NEW_HOST_1", "tikv-3"));
        } else {
            assert_eq!(operator::follow(&mut run, &[step]), Ok(()));
        }
    }
    let is_new = |store: &sim::raftstore::Store| store.meta().address == "tikv-3:20160";
    assert!(operator::cluster(&run).stores().any(|store| store.is_running() && is_new(store)));
}

#[test]
fn a_lost_zone_is_replaced_unless_enough_zones_are_left() {
    let zones = "store 1,4 tikv zone z1; store 2,5 tikv zone z2; store 3,6 tikv zone z3";
    let loss = "pd-ctl config set location-labels zone; wait 5m; stop store 1,4; wait 40s";
    for (more, new_stores) in [("", 2), ("; store 7 tikv zone z4", 0)] {
        let mut run = after(&format!("{zones}{more}; table db.t regions 4"), Release::V7_5_7, loss);
        let steps = cure_if_lost(&mut run, Code::StoreDown);
        let commands: String = steps.iter().map(PlannedCommand::command).collect();
        assert_eq!(commands.matches(r#"{zone: "z1"}"#).count(), new_stores, "{commands}");
    }
}

#[test]
fn a_store_is_added_if_one_that_has_to_take_replicas_lacks_room() {
    // Each Region of store 4 has only one other store to go to. Store 1 is not low on space yet.
    let cluster = "store 1,2,3,4 tikv; table db.t regions 80";
    let fill = "resize disk of 1 to 10GiB; fill disk of 1 to 75%; wait 15s; ";
    for (before, is_added) in [("", false), (fill, true)] {
        let mut run = after(cluster, Release::V8_5_8, &format!("{before}stop store 4; wait 40s"));
        let steps = cure_if_lost(&mut run, Code::StoreDown);
        assert_eq!(position(&steps, "cluster scale-out").is_some(), is_added, "{steps:#?}");
    }
}

#[test]
fn no_diagnosis_starts_the_stores_of_an_offline_repair() {
    let mut run = after(THREE, Release::V5_4_3, "stop store 1,2; wait 40s");
    let steps = cure_if_lost(&mut run, Code::NoMajority);
    let input = operator::read(&operator::files(&mut run));
    let report = exam::report(&input);
    assert_eq!(report.recovery_steps(), steps);
    let plan: String = lines::plan(&report).iter().map(|line| format!("{line}\n")).collect();
    assert!(plan.contains("LOST FOR GOOD: tikv-ctl unsafe-recover\n"), "{plan}");
    assert!(!plan.contains("Simulated on"), "{plan}");

    // That holds from the first repair on, even if the cure is broken off.
    let repair = position(&steps, "remove-fail-stores").expect("the cure has it");
    assert_eq!(operator::follow(&mut run, &steps[..repair]), Ok(()));
    for step in &steps[repair..] {
        assert_eq!(operator::follow(&mut run, std::slice::from_ref(step)), Ok(()));
        let (_, findings) = exam::diagnose(&mut run);
        let cures = findings.iter().flat_map(|finding| &finding.cures);
        for later in cures.flat_map(|cure| &cure.steps) {
            if let Some(DeployTask::Start(stores)) = later.task() {
                assert_eq!(stores, &[StoreId(3)], "after {step:?}");
            }
        }
    }
    type_all(&mut run, "wait 5m");
    let cluster = operator::cluster(&run);
    assert_eq!(cluster.pd().stores()[&StoreId(1)].state, StoreState::Tombstone);
    assert!(cluster.tiup_nodes(&NodeSelector::All).iter().all(|node| node.id >= StoreId(3)));
    assert!(truth::Service::from_cluster(cluster).is_whole);
}

/// The usual files, and TiUP's topology.
fn files_with_topology(run: &mut Run) -> Vec<(String, String)> {
    let mut files = operator::files(run);
    files.push(("topology.txt".to_owned(), type_line(run, "tiup cluster display prod")));
    files
}

/// The text of `diagnose` for those.
fn diagnosis_text(run: &mut Run) -> String {
    let input = operator::read(&files_with_topology(run));
    lines::diagnosis(&exam::report(&input)).iter().map(|line| format!("{line}\n")).collect()
}

#[test]
fn an_interrupted_offline_repair_is_continued() {
    let mut run = after(THREE, Release::V5_4_3, "stop store 1,2; wait 40s");
    let steps = cure_if_lost(&mut run, Code::NoMajority);
    assert_in_order(&steps, &["back up", "store/1?force", "store/2?force", "remove-fail-stores"]);

    let mut deletions = steps;
    deletions.retain(|step| matches!(step, PlannedCommand::DestroyStore { .. }));
    assert_eq!(operator::follow(&mut run, &deletions), Ok(()));
    type_all(&mut run, "wait 40s");
    let text = diagnosis_text(&mut run);
    assert!(text.contains("`--cure no-majority:1` prints the steps"), "{text}");
    assert!(text.contains("this repair finishes it") && !text.contains("still has its"), "{text}");
}

#[test]
fn a_start_warns_if_an_offline_repair_may_have_given_up_the_store() {
    let warning = "removed by unsafe recovery (`tikv-ctl unsafe-recover`). Never start such";
    let mut run = after(THREE, Release::V5_4_3, "stop store 1,2; wait 40s");
    assert!(!diagnosis_text(&mut run).contains(warning));

    let repair = "stop store 3; \
        tikv-ctl --data-dir /tikv/3/data unsafe-recover remove-fail-stores -s 1,2 --all-regions; \
        start store 3; wait 5m";
    type_all(&mut run, repair);
    let text = diagnosis_text(&mut run);
    assert!(text.contains(warning), "{text}");
}

#[test]
fn a_node_that_has_left_the_topology_is_not_started() {
    let mut run = after(THREE, Release::V7_5_7, "stop store 3; wait 40s");
    assert!(diagnosis_text(&mut run).contains("tiup cluster start"));
    type_all(&mut run, "tiup cluster scale-in prod -N tikv-3:20160 --force; wait 40s");
    let text = diagnosis_text(&mut run);
    assert!(!text.contains("tiup cluster start") && text.contains("TiUP cannot start"), "{text}");
}

#[test]
fn the_plan_starts_no_node_that_has_left_the_topology() {
    let removal = "tiup cluster scale-in prod -N tikv-2:20160 --force";
    let mut run = after(THREE, Release::V7_5_7, &format!("stop store 1,2; {removal}; wait 40s"));

    let input = operator::read(&files_with_topology(&mut run));
    let plan = exam::report(&input).plan;

    assert_eq!(plan.bring_back.sets, [[StoreId(1)]]);
    assert_eq!(plan.unstartable, [StoreId(2)]);
}

#[test]
fn commands_have_the_address_of_pd_and_the_data_directory_if_those_are_usable() {
    let mut run = after(THREE, Release::V5_4_3, "stop store 1,2; wait 40s");
    let files = files_with_topology(&mut run);
    let steps_after_edit = |from: &str, to: &str| {
        let edited = files.iter().map(|(name, text)| (name.clone(), text.replace(from, to)));
        exam::report(&operator::read(&edited.collect::<Vec<_>>())).recovery_steps().to_vec()
    };

    for (from, to, expected) in [
        ("pd-1", "pd-0", "http://pd-0:2379/pd/api"),
        ("tikv-3", "host-c", "--all-regions # host-c:20160"),
        ("http://", "https://", "https://PD_ADDRESS"),
        ("Total nodes:", "TLS encryption: enabled\nTotal nodes:", "https://PD_ADDRESS"),
        ("/tikv/3/data", "/ssd/tikv-3", "--data-dir /ssd/tikv-3 "),
        ("/tikv/3/data", "/ssd/$HOME", "DATA_DIR_OF_STORE_3"),
        ("/tikv/3/data", "/my disk/tikv", "DATA_DIR_OF_STORE_3"),
    ] {
        assert_in_order(&steps_after_edit(from, to), &[expected]);
    }

    let masked = operator::read(&files).masked();
    assert_in_order(exam::report(&masked).recovery_steps(), &["DATA_DIR_OF_STORE_3"]);
}

#[test]
fn other_nodes_are_removed_only_from_a_machine_without_a_living_store() {
    for (address, is_advised) in [("10.0.1.3:20160", false), ("10.0.1.4:20160", true)] {
        let cluster = format!(
            "store 1,2 tikv; store 3 tikv address {address}; \
            store 4 tikv address 10.0.1.3:20161; table db.t regions 2"
        );
        let mut run = after(&cluster, Release::V8_5_8, "stop store 4; wait 40s");
        let steps = cure_if_lost(&mut run, Code::StoreDown);
        assert_eq!(position(&steps, "add its other nodes").is_some(), is_advised, "{address}");
    }
}

#[test]
fn the_next_recovery_resets_the_tiflash_replicas_that_an_earlier_one_destroyed() {
    let cluster = "store 1,2,3,4,5 tikv; store 7 tiflash; table db.t tiflash 1 available; \
        region 10 table db.t rows .. leader 1 voters 1 2 3 learners 7";
    let loss = "load all 1/s; wait 15s; delay 1,2 3,4,5 3s; wait 5s; stop store 1,2; load off; \
        heal; wait 40s; pd-ctl unsafe remove-failed-stores 1,2";
    for (wait, code) in [("5m", Code::RecoveryHangs), ("13m", Code::NoMajority)] {
        let mut run = after(cluster, Release::V8_5_0, &format!("{loss}; wait {wait}"));
        let steps = cure_if_lost(&mut run, code);
        let order = ["--wait-timeout 600", "remove-failed-stores 1,2", "REPLICA 0", "REPLICA 1"];
        assert_in_order(&steps, &order);
    }
}

#[test]
fn a_pod_is_replaced_only_after_its_store_is_a_tombstone() {
    let cluster = "store 1 tikv address a-tikv-0.a-tikv-peer.db.svc:20160; store 2,3,4 tikv; \
        table db.t regions 2";
    let loss = "pd-ctl config set halt-scheduling true; stop store 1; pd-ctl store delete 1; \
        wait 40s";
    let steps = cure_if_lost(&mut after(cluster, Release::V8_5_8, loss), Code::StoreDown);
    assert_in_order(&steps, &[r#"== "Tombstone""#, "no other store", "replace these Pods"]);
    assert_in_order(
        &steps,
        &["with their old volumes", "Until then, PD does not repair or replace replicas"],
    );
    assert_eq!(steps[2].tool(), StepTool::Manual);
}

#[test]
fn operator_v2_deletes_the_stores_itself() {
    let cluster = "store 1 tikv address a-tikv-0.a-tikv-peer.db:20160; store 2,3 tikv; table db.t";
    let mut run = after(cluster, Release::V8_5_8, "stop store 1; wait 40s");
    let steps = cure_if_lost(&mut run, Code::StoreDown);
    assert_in_order(&steps, &["no other store", "Delete the TiKV", r#"== "Tombstone""#]);
    assert_eq!(steps.len(), 6, "Operator also adds the new store: {steps:#?}");

    type_all(&mut run, "stop store 2; wait 40s");
    let steps = cure_if_lost(&mut run, Code::NoMajority);
    assert_in_order(&steps, &["`Retain`", "remove-failed-stores 1,2"]);
    assert_eq!(position(&steps, "these Pods"), None);
}

#[test]
fn the_wait_for_a_tombstone_ends_for_an_erased_store_and_has_a_next_step() {
    let wait = PlannedCommand::from(StepWait::Tombstone(StoreId(4)));
    let mut run = after(FOUR, Release::V8_5_8, "stop store 4; wait 40s");
    assert_eq!(type_line(&mut run, &wait.command()).trim(), "false");
    let erase = "pd-ctl store delete 4; wait until store 4 is Tombstone; wait 2m; \
        pd-ctl store remove-tombstone";
    type_all(&mut run, erase);
    assert_eq!(type_line(&mut run, &wait.command()).trim(), "true");

    let instruction = wait.instruction(Lang::En);
    assert!(instruction.contains("the wait takes over 24 hours, or if `pd-ctl"), "{instruction}");
}

#[test]
fn a_step_reaches_the_simulation_as_it_is_printed_or_says_why_not() {
    let mut run = after(THREE, Release::V8_5_8, "wait 1s");
    let snapshot = operator::read(&operator::files(&mut run));
    let translator = StepTranslator {
        snapshot: &snapshot,
        simulated_table_name: &|id| snapshot.table_names.get(&id).cloned(),
        simulated_node: &|id| Some(snapshot.stores.get(&id)?.meta.address.clone()),
        host_prefix: "NEW_HOST_",
    };
    let store = StoreId(1);
    let region = RegionId(10);
    let task = |task: DeployTask| task.into_step(&snapshot);
    let gate = || Gate::for_stores(&snapshot, &[store]);
    let api = || shell::pd_api(&snapshot);

    for step in [
        PlannedCommand::CancelDelete {
            store,
            has_command: false,
            is_kubernetes: false,
            api: api(),
        },
        PlannedCommand::DeleteStore(store, gate()),
        PlannedCommand::DestroyStore { store, api: api(), gate: gate() },
        PlannedCommand::RemoveFailedStores(vec![store], gate(), Default::default()),
        PlannedCommand::AutoDetect(gate(), Default::default()),
        PlannedCommand::DeleteMember(7, Gate::for_unstarted_member(7)),
        PlannedCommand::delete_tiflash_rule(&snapshot, TableId(45)),
        PlannedCommand::ForgetRegion { region, from_storage: true, api: api() },
        PlannedCommand::ForgetRegion { region, from_storage: false, api: api() },
        PlannedCommand::RemovePeer(region, store),
        PlannedCommand::RemoveEvictLeader(Some(store)),
        PlannedCommand::RemoveEvictLeader(None),
        PlannedCommand::SetConfig(SchedulingSetting::RegionLimit),
        PlannedCommand::RemoveTiflashReplicas { table: "db.t".to_owned(), drops_working: false },
        PlannedCommand::RepairOffline {
            store,
            failed: vec![StoreId(2)],
            has_data_dir: true,
            data_dir: "/tikv/1/data".into(),
            address: "tikv-1:20160".into(),
            gate: gate(),
        },
        task(DeployTask::Remove { stores: vec![store], members: Vec::new(), gate: gate() }),
        task(DeployTask::Upgrade(Release::V8_5_8)),
        task(DeployTask::RestartAll),
    ] {
        let line = step.command();
        let Ok(Translation::Requests(requests)) = translator.translate(&step) else {
            panic!("{line} is not simulated");
        };
        assert_eq!(
            Ok(&requests[0]),
            scenario::parse(operator::without_comment(&line)).as_ref(),
            "{line}"
        );
    }

    let translate = |step: PlannedCommand| translator.translate(&step);
    assert_eq!(translate(gate().steps().remove(0)), Ok(Translation::Requests(Vec::new())));
    assert_eq!(
        translate(task(DeployTask::Disable(vec![store]))),
        Ok(Translation::Skipped(NotSimulated::Systemd))
    );
    assert_eq!(
        translate(PlannedCommand::RebuildPd),
        Ok(Translation::Blocked(NotSimulated::Manual))
    );
    assert_eq!(
        translate(PlannedCommand::RemoveTiflashReplicas {
            table: "db.other".to_owned(),
            drops_working: false
        }),
        Err(TranslationError::UnknownTable("db.other".to_owned()))
    );
}
