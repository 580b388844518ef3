//! What is said about stores before a recovery, and when nobody may say that all is well.

use std::collections::BTreeSet;

use cluster_files::Snapshot;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::recovery::simulation::TiflashRepair;
use diagnosis::recovery::warning::PlanWarning;
use diagnosis::{FailurePlan, Forecast, MajorityVerdict, PlanReport, Report, ReportOptions};
use sim::health::recovery::RecoveryObstacle;
use sim::region::{Peer, PeerRole};
use sim::store::Engine;
use sim::{PeerId, RegionId, Release, StoreId, TableId};

use crate::pasted;
use crate::samples::read;

/// Stores by their states and how many seconds ago PD last heard from them. A Region has voters on
/// stores 1, 2 and 3, another one on 4.
fn snapshot(stores: &[(&str, u64)]) -> Snapshot {
    let stores = stores.iter().zip(1..).map(|((state, silence), id)| {
        let heartbeat = (1_800_000_000 - silence) * 1_000_000_000;
        format!(
            r#"{{"store":{{"id":{id},"address":"10.0.0.{id}:20160","last_heartbeat":{heartbeat},
                "state_name":"{state}"}},"status":{{}}}}"#
        )
    });
    let stores = stores.collect::<Vec<_>>().join(",");
    let regions = r#"{"count":2,"regions":[
        {"id":10,"start_key":"","end_key":"7480000000000000FF2D00000000000000F8",
            "epoch":{"conf_ver":1,"version":1},"leader":{"id":11},
            "peers":[{"id":11,"store_id":1},{"id":12,"store_id":2},{"id":13,"store_id":3}]},
        {"id":20,"start_key":"7480000000000000FF2D00000000000000F8","end_key":"",
            "epoch":{"conf_ver":1,"version":1},"leader":{"id":21},
            "peers":[{"id":21,"store_id":4}]}]}"#;
    pasted(&[format!(r#"{{"stores":[{stores}]}}"#).as_str(), regions])
}

/// What is warned of, and what the plan comes to.
fn plan(stores: &[(&str, u64)], failed: Option<&[u64]>) -> (Vec<PlanWarning>, MajorityVerdict) {
    let snapshot = snapshot(stores);
    let report = report(&snapshot, failed);
    (PlanWarning::all(&snapshot, &report.plan), report.plan_verdict())
}

fn report<'a>(snapshot: &'a Snapshot, failed: Option<&[u64]>) -> Report<'a> {
    let failed: Option<BTreeSet<StoreId>> =
        failed.map(|failed| failed.iter().copied().map(StoreId).collect());
    Report::new(snapshot, &ReportOptions { failed, ..ReportOptions::default() })
}

#[test]
fn a_healthy_cluster_needs_no_warning() {
    let healthy = [("Up", 0), ("Up", 9), ("Up", 3), ("Up", 0)];
    assert_eq!(plan(&healthy, None), (vec![], MajorityVerdict::NoMajorityLost));
}

#[test]
fn a_store_that_pd_calls_offline_may_be_dead() {
    let one = StoreId(1);
    let alive = [("Offline", 9), ("Up", 0), ("Up", 0), ("Up", 0)];
    let offline = vec![PlanWarning::Offline(vec![one])];
    assert_eq!(plan(&alive, None), (offline, MajorityVerdict::NoMajorityLost));
    let dead = [("Offline", 90), ("Up", 0), ("Up", 0), ("Up", 0)];
    let silent = vec![PlanWarning::SilentOffline(vec![one])];
    assert_eq!(plan(&dead, None), (silent, MajorityVerdict::NotEnoughData));
    assert_eq!(plan(&dead, Some(&[1])), (vec![], MajorityVerdict::NoMajorityLost));
}

#[test]
fn a_store_that_goes_offline_alive_is_not_given_up() {
    let offline = |silence| [("Offline", silence), ("Down", 9_000), ("Up", 0), ("Up", 0)];
    let may_live = vec![PlanWarning::Obstacle(RecoveryObstacle::OfflineNamed(vec![StoreId(1)]))];
    assert_eq!(plan(&offline(9), Some(&[1, 2])), (may_live, MajorityVerdict::MajorityLost));
    assert_eq!(plan(&offline(90), Some(&[1, 2])), (vec![], MajorityVerdict::MajorityLost));
    for (silence, has_commands) in [(9, false), (90, true)] {
        let snapshot = snapshot(&offline(silence));
        let plan = FailurePlan::new(&snapshot, Some(&[1, 2].map(StoreId).into()));
        assert_eq!(
            !PlannedCommand::for_recovery(&snapshot, &plan, None).is_empty(),
            has_commands,
            "{silence}"
        );
    }
}

#[test]
fn what_is_named_is_compared_with_what_pd_knows() {
    let two_down = [("Down", 9_000), ("Disconnected", 60), ("Up", 0), ("Up", 0)];
    assert_eq!(plan(&two_down, None), (vec![], MajorityVerdict::MajorityLost));
    let not_named = vec![PlanWarning::NotNamed(vec![StoreId(2)])];
    assert_eq!(plan(&two_down, Some(&[1])), (not_named, MajorityVerdict::NotEnoughData));
    // The only Region has the definitions of all tables, too.
    let still_up = vec![
        PlanWarning::Obstacle(RecoveryObstacle::MetadataLost),
        PlanWarning::Obstacle(RecoveryObstacle::StillUp(vec![StoreId(3)])),
    ];
    assert_eq!(plan(&two_down, Some(&[1, 2, 3])), (still_up, MajorityVerdict::MajorityLost));
    // A number that was mistyped must not look like good news.
    let healthy = [("Up", 0), ("Up", 0), ("Up", 0), ("Up", 0)];
    let no_record = vec![PlanWarning::NoRecord(vec![StoreId(40)])];
    assert_eq!(plan(&healthy, Some(&[40])), (no_record, MajorityVerdict::NotEnoughData));
}

#[test]
fn a_dead_store_that_is_not_named_is_assumed_to_return() {
    let two_down = snapshot(&[("Down", 9_000), ("Disconnected", 60), ("Up", 0), ("Up", 0)]);
    let plan = |snapshot: &Snapshot, failed: &[u64]| {
        let report = report(snapshot, Some(failed));
        (report.has_majorities(), report.plan.assumed_to_return)
    };
    assert_eq!(plan(&two_down, &[1]), (true, vec![StoreId(2)]));
    assert_eq!(plan(&two_down, &[1, 2]), (false, vec![]));
    assert_eq!(plan(&two_down, &[1, 3]), (false, vec![StoreId(2)]));
    let mut cut = two_down;
    cut.problems.push(cluster_files::Problem::NoRegions);
    assert_eq!(plan(&cut, &[1]), (false, vec![StoreId(2)]), "others may have lost theirs");
}

#[test]
fn what_no_return_can_mend_is_said() {
    let gone = [("Down", 60), ("Up", 0), ("Up", 0), ("Tombstone", 900)];
    let warnings = vec![PlanWarning::Tombstones(vec![StoreId(4)]), PlanWarning::BeyondReturn(1)];
    assert_eq!(plan(&gone, None), (warnings, MajorityVerdict::MajorityLost));
}

#[test]
fn an_old_release_is_repaired_offline() {
    let two_down = [("Down", 60), ("Down", 60), ("Up", 0), ("Up", 0)];
    for (version, has_recovery) in
        [("", true), ("8.5.2", true), ("8.5.2-nightly", true), ("5.4.0", false), ("4.0.14", false)]
    {
        let mut snapshot = snapshot(&two_down);
        for store in snapshot.stores.values_mut() {
            store.version = version.to_owned();
        }
        let plan = FailurePlan::new(&snapshot, None);
        let warns = PlanWarning::all(&snapshot, &plan)
            .contains(&PlanWarning::Obstacle(RecoveryObstacle::NoRecovery));
        assert_eq!(warns, !has_recovery, "{version}");
        let steps = PlannedCommand::for_recovery(&snapshot, &plan, None);
        let has_command = |words| steps.iter().any(|step| step.command().contains(words));
        assert_eq!(has_command("unsafe remove-failed-stores"), has_recovery, "{version}");
        assert_eq!(has_command("unsafe-recover remove-fail-stores"), !has_recovery, "{version}");
    }
}

#[test]
fn a_plan_is_made_for_the_clusters_release_and_the_latest() {
    let latest = Release::V8_5_8;
    for (version, expected) in
        [("", vec![latest]), ("7.5.7", vec![Release::V7_5_7, latest]), ("8.5.8", vec![latest])]
    {
        let mut snapshot = snapshot(&[("Up", 0), ("Up", 0), ("Up", 0), ("Up", 0)]);
        // A store that is still to be upgraded does not decide.
        for store in snapshot.stores.values_mut().skip(1) {
            store.version = version.to_owned();
        }
        assert_eq!(diagnosis::releases_to_simulate(&snapshot), expected, "{version}");
    }
}

#[test]
fn a_table_is_checked_once_and_not_by_its_partitions() {
    let stores = r#"{"stores":[{"store":{"id":1,"address":"a:1","state_name":"Down"}},
        {"store":{"id":2,"address":"b:1","state_name":"Up"}}]}"#;
    let regions = r#"{"regions":[{"id":10,"start_key":"7480000000000000FF2D00000000000000F8",
        "end_key":"","epoch":{"conf_ver":1,"version":1},"peers":[{"id":11,"store_id":1}]},
        {"id":20,"start_key":"","end_key":"7480000000000000FF2D00000000000000F8",
        "epoch":{"conf_ver":1,"version":1},"peers":[{"id":21,"store_id":2}]}]}"#;
    let tables = "TABLE_SCHEMA\tTABLE_NAME\tPARTITION_NAME\tTIDB_PARTITION_ID\n\
        shop\tmy orders\tp0\t46\nshop\tmy orders\tp1\t47\nshop\tcarts\tNULL\t48\n";
    let snapshot = pasted(&[stores, regions, tables]);
    let steps = PlannedCommand::for_recovery(&snapshot, &FailurePlan::new(&snapshot, None), None);
    let checks = steps.iter().filter(|step| matches!(step, PlannedCommand::CheckTable(_)));
    let checks: Vec<String> = checks.map(PlannedCommand::command).collect();
    assert_eq!(checks, ["ADMIN CHECK TABLE shop.`my orders`;", "ADMIN CHECK TABLE shop.carts;"]);
}

/// PD 8.5.7 compares only the logs when it chooses a leader, and TiKV 8.5.7 accepts no change of
/// the members from a witness.
#[test]
fn a_recovery_with_a_witness_is_not_promised() {
    let two_down = [("Down", 60), ("Down", 60), ("Up", 0), ("Up", 0)];
    let region = vec![RegionId(10)];
    let mut snapshot = snapshot(&two_down);
    snapshot.witnesses = [PeerId(13)].into_iter().collect();
    let plan = FailurePlan::new(&snapshot, None);
    assert_eq!((&plan.only_witnesses, &plan.emptied), (&region, &vec![]));
    assert_eq!(plan.outside_tables.emptied, 1, "its data is lost all the same");
    let warnings = PlanWarning::all(&snapshot, &plan);
    let expected = [
        PlanWarning::Obstacle(RecoveryObstacle::MetadataLost),
        PlanWarning::Obstacle(RecoveryObstacle::OnlyWitnesses(region.clone())),
    ];
    assert_eq!(warnings, expected);
    assert_eq!(PlannedCommand::for_recovery(&snapshot, &plan, None), []);
    assert_eq!(Forecast::simulate(&snapshot, &plan, Release::V8_5_7), None);

    let fourth = Peer { id: PeerId(14), store: StoreId(4), role: PeerRole::Voter };
    snapshot.regions[0].peers.push(fourth);
    let plan = FailurePlan::new(&snapshot, None);
    assert_eq!(PlanWarning::all(&snapshot, &plan), [PlanWarning::WithWitness(region)]);
    assert_eq!(Forecast::simulate(&snapshot, &plan, Release::V8_5_7), None);
}

#[test]
fn a_peer_that_is_down_on_a_living_store_may_cost_the_majority() {
    let healthy = [("Up", 0), ("Up", 0), ("Up", 0), ("Up", 0)];
    let one_down = [("Down", 60), ("Up", 0), ("Up", 0), ("Up", 0)];
    let in_doubt = vec![PlanWarning::MajorityInDoubt(vec![RegionId(10)])];
    for (stores, warnings, verdict) in [
        (healthy, vec![], MajorityVerdict::NoMajorityLost),
        (one_down, in_doubt, MajorityVerdict::NotEnoughData),
    ] {
        let mut snapshot = snapshot(&stores);
        snapshot.down_peers = [PeerId(12)].into_iter().collect();
        let report = report(&snapshot, None);
        assert_eq!(
            (PlanWarning::all(&snapshot, &report.plan), report.plan_verdict()),
            (warnings, verdict)
        );
    }
}

#[test]
fn a_replica_that_waits_for_a_snapshot_may_have_no_data() {
    let mut snapshot = snapshot(&[("Down", 60), ("Down", 60), ("Up", 0), ("Up", 0)]);
    let forecast = |snapshot: &Snapshot| {
        let plan = FailurePlan::new(snapshot, None);
        let forecast = Forecast::simulate(snapshot, &plan, Release::V8_5_7);
        (
            PlanWarning::all(snapshot, &plan),
            forecast.expect("PD accepts the command").regions.unknown,
        )
    };
    assert_eq!(forecast(&snapshot), (vec![], 0));
    snapshot.pending_peers = [PeerId(13)].into_iter().collect();
    assert_eq!(forecast(&snapshot), (vec![PlanWarning::DataInDoubt(vec![RegionId(10)])], 1));
}

/// PD removes a member too many only when all rules are satisfied.
#[test]
fn tiflash_replicas_of_a_table_with_a_placement_policy_are_not_promised() {
    let mut snapshot = snapshot(&[("Down", 60), ("Down", 60), ("Up", 0), ("Up", 0)]);
    let store = snapshot.stores.get_mut(&StoreId(4)).expect("there are four");
    store.meta.engine = Engine::TiFlash;
    let table = TableId(45);
    snapshot.regions[1].peers = [1, 2, 3, 4]
        .map(|store| {
            let role = if store == 4 { PeerRole::Learner } else { PeerRole::Voter };
            Peer { id: PeerId(20 + store), store: StoreId(store), role }
        })
        .into();
    let tiflash = |snapshot: &Snapshot| {
        let plan = FailurePlan::new(snapshot, None);
        let forecast = Forecast::simulate(snapshot, &plan, Release::V8_5_7).expect("PD accepts it");
        forecast.tables[&table].tiflash
    };
    let rule = |group: &str, id: &str, start: &str| {
        let text = format!(
            r#"{{"group_id":"{group}","id":"{id}","start_key":"{start}","end_key":"",
                "role":"voter","count":3}}"#
        );
        read(&[("rule", text.as_bytes())]).rules
    };
    for (group, id, start, is_simulated) in [
        ("pd", "default", "", true),
        ("TiDB_DDL_45", "table_rule_45_0", "7480000000000000FF2D00000000000000F8", false),
        ("TiDB_DDL_46", "table_rule_46_0", "7480000000000000FF2E00000000000000F8", true),
    ] {
        snapshot.rules = rule(group, id, start);
        assert_eq!(snapshot.rules.len(), 1);
        let is_known = tiflash(&snapshot) != Some(TiflashRepair::NotSimulated);
        assert_eq!(is_known, is_simulated, "{group}");
    }
}

/// No command names a store that PD has no record of.
#[test]
fn a_recovery_without_a_simulation_says_so() {
    let mut snapshot = snapshot(&[("Up", 0), ("Up", 0), ("Up", 0), ("Up", 0)]);
    for peer in &mut snapshot.regions[0].peers[1..] {
        peer.store = StoreId(peer.store.0 + 50);
    }
    let plan = FailurePlan::new(&snapshot, None);
    assert_eq!(Forecast::simulate(&snapshot, &plan, Release::V8_5_7), None);
    let report = PlanReport::from_report(&Report::new(&snapshot, &ReportOptions::default()));
    let mut lines = report.sections.iter().flat_map(|section| &section.lines);
    assert!(lines.any(|line| line.text.contains("Not simulated: what `--auto-detect`")));
}
