//! The commands of a plan do what they are given for: a simulated cluster fails, the plan is made
//! of what its pd-ctl prints, and its commands are typed there.

use std::collections::BTreeSet;

use cluster_files::{Reader, Snapshot};
use diagnosis::cure::commands::{NewStore, PlannedCommand};
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::gate::Gate;
use diagnosis::cure::region_list::RegionCondition;
use diagnosis::cure::waits::StepWait;
use diagnosis::recovery::warning::PlanWarning;
use diagnosis::report::lines;
use diagnosis::{FailurePlan, Forecast, PlanReport, Report, ReportOptions};
use scenario::{ClusterConfig, Run, Scenario};
use sim::health::HealthScope;
use sim::health::recovery::RecoveryObstacle;
use sim::release::ShowWords;
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreState};
use sim::{Millis, Release, StoreId, TableId};
use tests::console::type_line;
use tests::operator;
use tests::script::cluster_of;
use view::Lang;

/// Six TiKV and a TiFlash store. Regions 10 and 20 lose their majority without stores 1 and 2.
const CLUSTER: &str = "\
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tikv address 10.0.0.3:20160
store 4 tikv address 10.0.0.4:20160
store 5 tikv address 10.0.0.5:20160
store 6 tikv address 10.0.0.6:20160
store 70 tiflash address 10.0.0.70:3930
region 10 keys ..7480000000000000FF2D00000000000000F8 leader 1 voters 1 2 3
region 20 keys 7480000000000000FF2D00000000000000F8..7480000000000000FF2E00000000000000F8 \
leader 1 voters 1 2 6 learners 70
region 30 keys 7480000000000000FF2E00000000000000F8.. leader 4 voters 4 5 6";

#[test]
fn every_failed_store_is_named() {
    let mut run = after(CLUSTER, Release::V8_5_7, &["stop store 1,2,70", "wait 30s"]);
    let steps = recover(&mut run);
    assert!(recovers(&steps, "1,2,70"));
}

#[test]
fn a_store_that_comes_back_is_started_before_the_others_are_given_up() {
    let mut run = after(CLUSTER, Release::V8_5_7, &["stop store 1,2,3", "wait 30s"]);
    let steps = recover_without(&mut run, Some(&[1, 2].map(StoreId).into()));
    let command = "tiup cluster start CLUSTER_NAME -N 10.0.0.3:20160";
    assert_eq!(steps[0].command(), command);
    assert!(recovers(&steps, "1,2"));
}

#[test]
fn a_store_that_is_being_taken_offline_is_kept_until_the_recovery_is_over() {
    let mut run =
        after(CLUSTER, Release::V8_5_7, &["pd-ctl store delete 6", "stop store 1,2", "wait 30s"]);
    let steps = recover(&mut run);
    let cancel = "pd-ctl store cancel-delete 6";
    assert!(
        steps
            .iter()
            .take_while(|step| !step.gives_up_stores())
            .any(|step| step.command() == cancel)
    );
    let state = run.clusters()[0].cluster.pd().stores()[&StoreId(6)].state;
    assert_eq!(state, StoreState::Up);
}

#[test]
fn stores_of_an_earlier_recovery_are_given_up_once_more() {
    let mut run = after(
        CLUSTER,
        Release::V8_5_7,
        &[
            "stop store 1",
            "wait 30s",
            "pd-ctl unsafe remove-failed-stores 1",
            "wait until recovery finished for at most 5m",
            "stop store 2",
            "wait 30s",
        ],
    );
    recover(&mut run);
}

/// Stores 1 and 2 have died, and PD's disks, too: it has no record of them any more.
const RECORDS_LOST: [&str; 12] = [
    "stop store 1,2",
    "wait 30s",
    "stop store 3,4,5,6,70",
    "stop pd",
    "pd-server --force-new-cluster",
    "wait 10s",
    "pd-recover --from-old-member",
    "stop pd",
    "start pd",
    "wait 10s",
    "start store 3,4,5,6,70",
    "wait 2m",
];

#[test]
fn stores_without_a_record_are_detected() {
    let mut run = after(CLUSTER, Release::V8_5_7, &RECORDS_LOST);
    let before = snapshot(&mut run);
    let gate =
        Gate::for_stores(&before, &[1, 2].map(StoreId)).also_needing(&before, &[StoreId(70)]);
    let steps = recover(&mut run);
    assert_eq!(
        steps,
        [
            gate.steps().remove(0),
            DeployTask::FindLost.into_step(&Snapshot::default()),
            PlannedCommand::ShowOperators,
            PlannedCommand::AutoDetect(gate, Default::default()),
            PlannedCommand::AwaitRecovery(ShowWords::CreatedRegions),
            StepWait::Regions(RegionCondition::MajorityWithout(vec![StoreId(1), StoreId(2)]))
                .into(),
            DeployTask::CheckTopology.into_step(&Snapshot::default()),
        ]
    );
}

#[test]
fn stores_with_a_record_are_given_up_before_others_are_detected() {
    let then = ["stop store 4,5", "wait 30s"];
    let mut run = after(CLUSTER, Release::V8_5_7, &[&RECORDS_LOST[..], &then].concat());
    let before = snapshot(&mut run);
    let steps = recover(&mut run);
    let listed = [4, 5].map(StoreId).to_vec();
    let lost = [1, 2, 4, 5].map(StoreId);
    let gate = Gate::for_stores(&before, &lost).also_needing(&before, &[StoreId(70)]);
    let node_gate =
        Gate::for_nodes(&before, &lost, &listed, &[]).also_needing(&before, &[StoreId(70)]);
    let recovered = RegionCondition::MajorityWithout(lost.to_vec());
    let named =
        PlannedCommand::RemoveFailedStores(listed.clone(), gate.clone(), Default::default());

    assert_eq!(steps[..2], node_gate.steps());
    assert_eq!(
        steps[2..],
        [
            DeployTask::Disable(listed.clone()).into_step(&before),
            DeployTask::StopLost(listed.clone()).into_step(&before),
            DeployTask::FindLost.into_step(&before),
            PlannedCommand::ShowOperators,
            named,
            PlannedCommand::AwaitRecovery(ShowWords::CreatedRegions),
            PlannedCommand::AutoDetect(gate, Default::default()),
            PlannedCommand::AwaitRecovery(ShowWords::CreatedRegions),
            StepWait::Regions(recovered.clone()).into(),
            DeployTask::Remove {
                stores: listed,
                members: Vec::new(),
                gate: node_gate.also_checking(recovered)
            }
            .into_step(&before),
            DeployTask::CheckTopology.into_step(&before),
            PlannedCommand::DescribeStores(vec![tikv()]),
            DeployTask::ScaleOut(Engine::TiKv, 1).into_step(&Snapshot::default()),
            StepWait::UpCount(4).into(),
        ]
    );
}

#[test]
fn tiflash_replicas_come_back() {
    // Two are wanted, and one TiFlash store is left.
    let cluster = "\
max-replicas 3
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tikv address 10.0.0.3:20160
store 4 tikv address 10.0.0.4:20160
store 5 tikv address 10.0.0.5:20160
store 70 tiflash address 10.0.0.70:3930
store 71 tiflash address 10.0.0.71:3930
table 45 test.t tiflash 2 available
region 10 keys ..7480000000000000FF2D5F720000000000FA leader 3 voters 3 4 5
region 20 table test.t rows .. leader 1 voters 1 2 3 learners 70 71
region 30 after test.t leader 3 voters 3 4 5";
    let table = HealthScope::Table(TableId(45));
    for release in [Release::V8_5_2, Release::V8_5_8] {
        let mut run = after(cluster, release, &["stop store 1,2,70", "wait 30s"]);
        let steps = recover(&mut run);
        let set = PlannedCommand::SetTiflashReplica {
            table: "test.t".to_owned(),
            count: 1,
            before: 2,
            drops_working: false,
            labels: Vec::new(),
        };
        assert!(steps.contains(&set), "{steps:?}");
        assert!(steps.contains(&PlannedCommand::CheckTable("test.t".to_owned())), "{steps:?}");
        assert_eq!(run.clusters()[0].cluster.health_of(table), [], "{release:?}, {steps:?}");
    }
}

/// The cluster of tikv#18440 after `pd-recover`: TiFlash is ahead of TiKV in two tables.
fn after_pd_recover() -> Run {
    let file = include_str!("../../plans/after-pd-recover/cluster.scn");
    let scenario = Scenario::parse("cluster.scn", file).expect("it is a scenario");
    let mut run = Run::from_releases(scenario, &[Release::V8_5_2], None).expect("it can run");
    run.start_all_steps();
    run.advance(Millis(100_000));
    run
}

#[test]
fn tiflash_replicas_come_back_after_auto_detect() {
    let mut run = after_pd_recover();
    let steps = recover(&mut run);
    assert!(recovers(&steps, "--auto-detect"), "{steps:?}");
    for table in (104..=107).map(TableId) {
        assert_eq!(run.clusters()[0].cluster.health_of(HealthScope::Table(table)), [], "{table}");
    }
}

#[test]
fn a_store_without_a_record_gives_every_region_a_leader_again() {
    let mut run = after_pd_recover();
    assert_eq!(FailurePlan::new(&snapshot(&mut run), None).bring_back.sets[0], [StoreId(1)]);
    type_line(&mut run, "start store 1");
    type_line(&mut run, "wait 3m");
    let after = snapshot(&mut run);
    assert_eq!((FailurePlan::new(&after, None).regions.lost(), after.leaders.len()), (0, 30));
}

#[test]
fn a_dead_offline_store_is_given_up_with_the_others() {
    let lines = ["stop store 1,2", "pd-ctl store delete 2", "wait 1m"];
    let steps = recover(&mut after(CLUSTER, Release::V8_5_7, &lines));
    assert!(recovers(&steps, "1,2"));
}

/// Three TiKV stores and one of TiFlash: the smallest cluster that can lose its majority.
const SMALL: &str = "\
max-replicas 3
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tikv address 10.0.0.3:20160
store 4 tiflash address 10.0.0.4:3930
table 45 test.t tiflash 1 available
region 10 keys ..7480000000000000FF2D5F720000000000FA leader 3 voters 1 2 3
region 20 table test.t rows .. leader 1 voters 1 2 3 learners 4
region 30 after test.t leader 3 voters 1 2 3";

#[test]
fn stores_are_added_where_too_few_are_left_for_the_replicas() {
    let mut run = after(SMALL, Release::V8_5_2, &["stop store 1,2", "wait 30s"]);
    let steps = recover(&mut run);
    let add = PlannedCommand::DescribeStores(vec![tikv(), tikv()]);
    assert!(steps.contains(&add), "{steps:?}");
    let table = HealthScope::Table(TableId(45));
    assert_eq!(run.clusters()[0].cluster.health_of(table), [], "{steps:?}");
}

#[test]
fn log_positions_tell_what_brings_the_tiflash_replicas_back() {
    let mut run = after(SMALL, Release::V8_5_2, &["stop store 1,2", "wait 30s"]);
    let mut files =
        ["store", "region"].map(|what| (what.to_owned(), format!("pd-ctl {what}"))).to_vec();
    let mut asked = Vec::new();
    loop {
        let mut reader = Reader::default();
        for (name, command) in &files {
            let answer = type_line(&mut run, command);
            reader.read(name, answer.as_bytes()).expect("a text can be read");
        }
        let snapshot = reader.finish();
        let forecast =
            Forecast::simulate(&snapshot, &FailurePlan::new(&snapshot, None), Release::V8_5_2);
        let forecast = forecast.expect("PD accepts the command");
        asked.push(forecast.deciding_tiflash_stores.into_iter().collect::<Vec<_>>());
        let Some(next) = diagnosis::cure::shell::log_command(&snapshot) else { break };
        let (command, file) = next.split_once(" > ").expect("it writes a file");
        files.push((file.to_owned(), command.to_owned()));
    }
    // Store 3 alone does not tell it; TiFlash store 4 does.
    assert_eq!(asked, [vec![StoreId(4)], vec![StoreId(4)], vec![]]);
}

#[test]
fn no_command_gives_up_a_cluster_without_a_living_tikv_store() {
    let mut run = after(SMALL, Release::V8_5_7, &["stop store 1,2,3", "wait 30s"]);
    let snapshot = snapshot(&mut run);
    let plan = FailurePlan::new(&snapshot, None);
    assert_eq!(PlannedCommand::for_recovery(&snapshot, &plan, None), []);
    assert!(
        PlanWarning::all(&snapshot, &plan)
            .contains(&PlanWarning::Obstacle(RecoveryObstacle::NoTikvStore))
    );
}

#[test]
fn a_second_recovery_names_the_stores_of_the_first_that_failed() {
    let lines =
        ["stop store 1,2,4", "wait 30s", "pd-ctl unsafe remove-failed-stores 1,2", "wait 15m"];
    let mut run = after(CLUSTER, Release::V8_5_7, &lines);
    let snapshot = printed(&mut run, "pd-ctl unsafe remove-failed-stores show");
    let steps = PlannedCommand::for_recovery(&snapshot, &FailurePlan::new(&snapshot, None), None);
    assert!(recovers(&steps, "1,2,4") && !recovers(&steps, "--auto-detect"), "{steps:?}");
}

/// What the page answers to “Can I stop it?”
#[test]
fn a_recovery_that_hangs_ends_with_the_pd_leader_and_can_be_run_again() {
    // TiFlash store 4 is not named, so PD waits for its report.
    let lines =
        ["stop store 1,2,4", "wait 30s", "pd-ctl unsafe remove-failed-stores 1,2", "wait 2m"];
    let mut run = after(SMALL, Release::V8_5_7, &lines);
    let show = "pd-ctl unsafe remove-failed-stores show";
    assert!(type_line(&mut run, show).contains("Collecting reports from alive stores(1/2)"));
    type_line(&mut run, "pd-ctl member leader resign");
    type_line(&mut run, "wait 30s");
    assert!(type_line(&mut run, show).contains("No on-going recovery."));
    type_line(&mut run, "pd-ctl unsafe remove-failed-stores 1,2,4");
    type_line(&mut run, "wait until recovery finished for at most 5m");
    assert!(type_line(&mut run, show).contains("Unsafe recovery Finished"));
}

#[test]
fn after_the_recovery_the_plan_says_what_is_left_to_do() {
    let lines = [
        "stop store 1,2",
        "wait 30s",
        "pd-ctl unsafe remove-failed-stores 1,2",
        "wait until recovery finished for at most 5m",
        // PD has forgotten all Regions, and hears of them again.
        "wait 1m",
    ];
    let mut run = after(CLUSTER, Release::V8_5_7, &lines);
    let mut snapshot = printed(&mut run, "pd-ctl unsafe remove-failed-stores show");
    snapshot.table_names.insert(TableId(45), "test.t".to_owned());
    let plan = FailurePlan::new(&snapshot, None);
    assert_eq!(
        PlannedCommand::for_recovery(&snapshot, &plan, None),
        [PlannedCommand::CheckTable("test.t".to_owned())]
    );
    let report = PlanReport::from_report(&Report::new(&snapshot, &ReportOptions::default()));
    let lines = report.sections.iter().flat_map(|section| &section.lines);
    let lines: Vec<&str> = lines.map(|line| line.text.as_str()).collect();
    assert!(lines.contains(&"The recovery has finished"), "{lines:#?}");
    let check = "PD names these tables as affected";
    assert!(lines.iter().any(|line| line.starts_with(check)), "{lines:#?}");
}

#[test]
fn nothing_is_to_be_typed_where_pd_would_refuse_it_or_no_region_needs_it() {
    let mut run = after(CLUSTER, Release::V8_5_7, &["stop store 1", "wait 30s"]);
    let snapshot = snapshot(&mut run);
    assert_eq!(
        PlannedCommand::for_recovery(&snapshot, &FailurePlan::new(&snapshot, None), None),
        []
    );
    let what_if = FailurePlan::new(&snapshot, Some(&[1, 2].map(StoreId).into()));
    assert!(what_if.regions.lost() > 0);
    assert_eq!(PlannedCommand::for_recovery(&snapshot, &what_if, None), []);
    let answer = type_line(&mut run, "pd-ctl unsafe remove-failed-stores 1,2");
    assert!(answer.contains("store 2 is up and connected"), "{answer}");
}

#[test]
fn each_pod_is_named_with_its_namespace_and_no_command_changes_one() {
    for (end, version) in [(".svc", "stable"), (".svc.cluster.local", "stable"), ("", "v2.0")] {
        let store = |(id, namespace)| {
            format!("store {id} tikv address a-tikv-0.a-tikv-peer.{namespace}{end}:20160\n")
        };
        let stores = [(1, "east"), (2, "west"), (3, "north")].map(store).concat();
        let input = snapshot(&mut after(stores.trim(), Release::V8_5_8, &["wait 15s"]));
        let stores = vec![StoreId(2), StoreId(3)];
        assert_eq!(
            DeployTask::Start(stores.clone()).into_step(&input).command(),
            "kubectl describe pod -n north a-tikv-0; kubectl describe pod -n west a-tikv-0"
        );
        let restart = DeployTask::Restart(stores.clone()).into_step(&input).note(Lang::En);
        assert!(restart.contains("west/a-tikv-0, north/a-tikv-0"), "{restart}");
        for task in [
            DeployTask::Restart(stores.clone()),
            DeployTask::Reload(Engine::TiKv, stores.clone()),
            DeployTask::Upgrade(Release::V8_5_8),
            DeployTask::ScaleOut(Engine::TiKv, 1),
            DeployTask::Remove {
                gate: Gate::for_stores(&input, &stores),
                stores,
                members: Vec::new(),
            },
        ] {
            let step = task.into_step(&input);
            let is_query =
                step.command().starts_with("pd-ctl store --jq") && step.until().is_some();
            assert!(is_query || step.command().is_empty(), "{step:?}");
            assert!(step.note(Lang::En).contains(&format!("/tidb-in-kubernetes/{version}/")));
        }
    }
}

#[test]
fn sql_after_a_recovery_waits_for_all_regions_and_says_when_tiflash_is_gone() {
    for (lost, words) in [("1,2", "the rows match"), ("1,2,4", "Raise the number again")] {
        let mut run = after(SMALL, Release::V8_5_8, &[&format!("stop store {lost}"), "wait 40s"]);
        let input = operator::read(&operator::files(&mut run));
        let report = Report::new(&input, &ReportOptions::default());
        let steps = &report.findings[0].cures[1].steps;
        let waited = steps.iter().position(|step| *step == StepWait::AllRegions.into());
        let next = steps[waited.expect("the cure waits") + 1].note(Lang::En);
        assert!(next.contains(words), "{next}");
    }
}

#[test]
fn diagnose_and_plan_give_the_same_warning_and_the_same_way_on() {
    let ahead = ["load all 1/s", "wait 15s", "delay 1,2 3 3s", "wait 5s", "stop store 1,2"];
    let lines = [&ahead[..], &["load off", "heal", "wait 40s"]].concat();
    let mut run = after(SMALL, Release::V7_5_2, &lines);
    let printed = |run: &mut Run| {
        let input = operator::read(&operator::files(run));
        let report = Report::new(&input, &ReportOptions::default());
        let cures = lines::findings(&report, lines::PrintedCures::All);
        [[lines::diagnosis(&report), cures].concat(), lines::plan(&report)]
            .map(|lines| lines.iter().map(|line| format!("{line}\n")).collect::<String>())
    };
    for text in printed(&mut run) {
        let (before, _) = text.rsplit_once("remove-failed-stores 1,2").expect("it is offered");
        assert!(
            before.contains("of TiKV’s: 4 (tikv#18197). If it fails, upgrade to 7.5.8"),
            "{text}"
        );
    }

    type_line(&mut run, "pd-ctl unsafe remove-failed-stores 1,2");
    type_line(&mut run, "wait 13m");
    let [diagnosis, plan] = printed(&mut run);
    let next = "(1, 2), upgrade to 7.5.8 and run the recovery again. This cannot be undone";
    assert!(diagnosis.contains(next), "{diagnosis}");
    for text in [diagnosis, plan] {
        assert!(text.contains("Upgrade to 7.5.8 and run the recovery again"), "{text}");
        assert!(!text.to_lowercase().contains("lost for good"), "{text}");
    }
}

/// Whether one of the steps is a recovery with this argument.
fn recovers(steps: &[PlannedCommand], argument: &str) -> bool {
    let command = format!("pd-ctl unsafe remove-failed-stores {argument}");
    steps.iter().any(|step| step.command() == command)
}

fn tikv() -> NewStore {
    NewStore { engine: Engine::TiKv, labels: SortedMap::new() }
}

/// The cluster after these lines.
fn after(cluster: &str, release: Release, lines: &[&str]) -> Run {
    let run =
        Run::new(cluster_of("plan", cluster), &[ClusterConfig::from_release(release)], Some(1));
    let mut run = run.expect("the cluster is whole");
    for line in lines {
        let answer = type_line(&mut run, line);
        assert!(!answer.contains("Failed"), "{line}: {answer}");
    }
    run
}

fn snapshot(run: &mut Run) -> Snapshot {
    printed(run, "SELECT * FROM information_schema.tiflash_replica")
}

/// What its pd-ctl prints of stores and Regions, and the answer to one more command.
fn printed(run: &mut Run, more: &str) -> Snapshot {
    let mut reader = Reader::default();
    for command in ["pd-ctl store", "pd-ctl region", more] {
        let answer = type_line(run, command);
        reader.read(command, answer.as_bytes()).expect("a text can be read");
    }
    reader.finish()
}

fn recover(run: &mut Run) -> Vec<PlannedCommand> {
    recover_without(run, None)
}

/// Types the commands of the plan for the loss of these stores, or of all that are dead, one after
/// the other. Afterwards every Region has its majority.
fn recover_without(run: &mut Run, failed: Option<&BTreeSet<StoreId>>) -> Vec<PlannedCommand> {
    let before = snapshot(run);
    let plan = FailurePlan::new(&before, failed);
    assert!(plan.regions.lost() > 0);
    let release = run.clusters()[0].release.expect("it runs a release");
    let forecast = Forecast::simulate(&before, &plan, release);
    let steps = PlannedCommand::for_recovery(&before, &plan, forecast.as_ref());
    assert_eq!(operator::follow(run, &steps), Ok(()));
    type_line(run, "wait 15m");
    let after = snapshot(run);
    let plan = FailurePlan::new(&after, None);
    assert_eq!(plan.regions.lost(), 0, "{steps:?}: {:?}", after.regions);
    steps
}

#[test]
fn no_note_names_a_command_that_would_stop_the_whole_cluster() {
    for path in ["en", "zh-CN"].map(|lang| format!("crates/text/{lang}/reports/cures.ftl")) {
        let notes = std::fs::read_to_string(tests::project::root().join(&path)).expect(&path);
        for verb in ["restart", "stop", "disable"] {
            let mut commands = notes
                .split('`')
                .filter(|code| code.starts_with(&format!("tiup cluster {verb}")))
                .peekable();
            assert!(
                commands.peek().is_some() && commands.all(|command| command.contains(" -N ")),
                "{path}: {verb}"
            );
        }
    }
}
