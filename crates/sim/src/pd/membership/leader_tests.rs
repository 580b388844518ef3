//! What a new leader of PD knows, and what it waits for.

use super::leader::{ALLOC_ID_SAFE_GUARD, LEASE_MS, PdState};
use crate::base::ids::{MINUTE, RegionId, SECOND, StoreId};
use crate::base::store::{Engine, StoreStatus};
use crate::pd::test_cluster::{R, TestCluster};
use crate::proto::command::{AddOperator, PdCommand, RecoveryOptions};
use crate::proto::event::{EventKind, OperatorName, RecoveryStage};
use crate::proto::message::GetStoreError;
use crate::proto::refusal::{PdError, Refusal};

/// Four stores, and two regions on the first three.
fn cluster() -> TestCluster {
    let mut cluster = TestCluster::new(&[1, 2, 3, 4], &[], 3, 0);
    cluster.lead(R, &[(11, 1), (12, 2), (13, 3)]);
    cluster.lead(RegionId(2), &[(21, 1), (22, 2), (23, 3)]);
    cluster.run_for(5 * SECOND);
    cluster
}

#[test]
fn without_a_leader_pd_answers_nobody_and_with_a_new_one_it_has_heard_nothing() {
    let mut cluster = cluster();
    cluster.deaf = true;
    let move_leader = PdCommand::from(AddOperator::TransferLeader { region: R, store: StoreId(2) });
    cluster.command(&move_leader).expect("a voter is there");
    cluster.command(&PdCommand::LosePdLeader).expect("there is one");
    assert_eq!(cluster.pd.get_store(StoreId(1)), Err(GetStoreError::Unreachable));
    assert_eq!(cluster.command(&move_leader), Err(Refusal::Pd(PdError::NoLeader)));
    cluster.region_heartbeat(R);

    cluster.run_for(LEASE_MS);
    assert!(cluster.pd.is_serving());
    assert_eq!(cluster.pd.get_store(StoreId(1)), Ok("10.0.0.1:20160".into()));
    assert_eq!(cluster.pd.operators().count(), 0, "operators are in memory only");
    assert!(cluster.pd.regions().all(|info| info.leader.is_none()), "nobody has reported");
    assert_eq!(cluster.pd.region_count_on(StoreId(1)), 2, "but the members are on disk");
    // The last heartbeat on disk is as old as five minutes.
    let status = |cluster: &TestCluster| cluster.pd.stores()[&StoreId(1)].status(cluster.now);
    cluster.run_for(25 * SECOND);
    assert_eq!(status(&cluster), StoreStatus::Up);
}

#[test]
fn a_new_leader_schedules_once_it_has_heard_of_nine_regions_in_ten() {
    let mut cluster = cluster();
    cluster.command(&PdCommand::ResignPdLeader).expect("there is one");
    cluster.run_for(10 * SECOND);
    cluster.command(&PdCommand::SetMaxReplicas(4)).expect("it answers");
    cluster.region_heartbeat(R);
    cluster.run_for(30 * SECOND);
    assert_eq!(cluster.operators(), [], "it knows the leader of one region of two");
    cluster.region_heartbeat(RegionId(2));
    cluster.run_for(10 * SECOND);
    assert_eq!(cluster.operators(), [OperatorName::AddRulePeer; 2]);
}

#[test]
fn a_new_leader_waits_five_minutes_at_most() {
    let mut cluster = cluster();
    cluster.command(&PdCommand::ResignPdLeader).expect("there is one");
    cluster.run_for(SECOND);
    cluster.leaders.remove(&RegionId(2));
    cluster.command(&PdCommand::SetMaxReplicas(4)).expect("it answers");
    cluster.run_for(5 * MINUTE - SECOND);
    assert_eq!(cluster.operators(), []);
    cluster.run_for(6 * SECOND);
    assert_eq!(cluster.operators(), [OperatorName::AddRulePeer]);
}

#[test]
fn a_recovery_is_lost_with_the_leader_that_ran_it() {
    let mut cluster = cluster();
    cluster.silent.insert(StoreId(3));
    cluster.run_for(40 * SECOND);
    let stores = vec![StoreId(3)];
    let command = PdCommand::RemoveFailedStores {
        stores,
        auto_detect: false,
        timeout_s: None,
        options: RecoveryOptions::default(),
    };
    cluster.command(&command).expect("it is silent");
    cluster.command(&PdCommand::ResignPdLeader).expect("there is one");
    cluster.run_for(2 * SECOND);
    assert_eq!(cluster.pd.recovery().stage(), RecoveryStage::Idle);
    assert_eq!(cluster.pd.stores()[&StoreId(3)].status(cluster.now), StoreStatus::Tombstone);
    let is_idle = |kind: &EventKind| {
        matches!(kind, EventKind::RecoveryStage { stage: RecoveryStage::Idle, .. })
    };
    assert_eq!(cluster.count(is_idle), 1);
}

#[test]
fn what_recovery_made_pd_forget_comes_back_from_its_disk() {
    let mut cluster = cluster();
    cluster.forget_regions();
    assert_eq!(cluster.pd.region_count_on(StoreId(3)), 0);
    cluster.command(&PdCommand::ResignPdLeader).expect("there is one");
    cluster.run_for(2 * SECOND);
    assert_eq!(cluster.pd.region_count_on(StoreId(3)), 2);
}

#[test]
fn pd_recover_takes_the_stores_away_at_the_next_start_and_leaves_ids_out() {
    let mut cluster = cluster();
    cluster.command(&PdCommand::RecoverPd).expect("PD serves");
    assert_eq!(cluster.pd.stores().len(), 4, "the running leader does not notice");
    cluster.command(&PdCommand::StopPd).expect("it runs");
    assert_eq!(cluster.command(&PdCommand::RecoverPd), Err(Refusal::Pd(PdError::Stopped)));
    assert_eq!(cluster.pd.next_due(), None, "a stopped PD does nothing");
    cluster.command(&PdCommand::ForceNewPdCluster).expect("it is stopped");
    assert_eq!(cluster.command(&PdCommand::StartPd), Err(Refusal::Pd(PdError::Running)));
    assert_eq!(cluster.pd.state(), PdState::Electing(cluster.now.after(LEASE_MS)));
    cluster.run_for(LEASE_MS);
    assert!(cluster.pd.stores().is_empty());
    assert_eq!(cluster.pd.get_store(StoreId(1)), Err(GetStoreError::NotFound));
    assert_eq!(cluster.count(|kind| matches!(kind, EventKind::StoreForgotten(_))), 4);
    assert_eq!(cluster.pd.region_count_on(StoreId(1)), 2, "regions are kept elsewhere");

    // Who leads a region from a store without record is not listened to.
    cluster.region_heartbeat(R);
    assert_eq!(cluster.pd.region(R).expect("it is on disk").leader, None);
    (1..=4).for_each(|id| cluster.add_store(id, Engine::TiKv));
    cluster.region_heartbeat(R);
    cluster.region_heartbeat(RegionId(2));
    cluster.command(&PdCommand::SetMaxReplicas(4)).expect("PD serves");
    cluster.run_for(10 * SECOND);
    let added = cluster.peer_on(R, 4).expect("a rule was short").0;
    assert!(added > ALLOC_ID_SAFE_GUARD, "{added} may have been handed out before");
}
