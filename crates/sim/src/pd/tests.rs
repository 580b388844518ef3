//! PD as a whole.

use crate::base::sorted::SortedSet;
use std::sync::Arc;

use super::test_cluster::{R, TestCluster};
use super::testing::region;
use super::*;
use crate::base::ids::{MINUTE, PeerId, SECOND};
use crate::base::region::PeerRole;
use crate::base::release::Release;
use crate::base::store::Engine;
use crate::proto::command::{AddOperator, PdCommand, RecoveryOptions};
use crate::proto::event::{Event, OperatorEnd, OperatorName, RecoveryStage, StopKind};
use crate::proto::message::{PeerReport, StoreReport};
use crate::proto::refusal::{Refusal, StoreStateError};

use BlockedReason::{NoStoreToAdd, NoStoreToReplace, OrphanKeptWhileUnhealthy, PeerDownStoreUp};

/// A case of domain table 5.3: a learner on a store that is lost, and one that its live store has
/// destroyed.
#[test]
fn a_learner_on_a_tombstone_stays_until_there_is_another_tiflash_store() {
    let mut cluster = TestCluster::new(&[5, 6, 8], &[502, 503], 3, 2);
    cluster.lead(R, &[(11, 5), (12, 6), (13, 8), (14, 502), (15, 503)]);
    cluster.make_tombstone(502);
    cluster.run_for(2 * MINUTE);
    assert_eq!(cluster.operators(), []);
    assert_eq!(cluster.blocked(), [(14, NoStoreToReplace)]);
    cluster.assert_blamed("StoreStatusChanged { store: StoreId(502)");

    cluster.add_store(504, Engine::TiFlash);
    cluster.run_for(MINUTE);
    assert_eq!(cluster.operators(), [OperatorName::ReplaceRuleOfflinePeer]);
    assert_eq!(cluster.members(R), "5 6 8 503L 504L");
    assert_eq!(cluster.blocked(), []);
    assert_eq!(cluster.count(|kind| matches!(kind, EventKind::RepairUnblocked(R))), 1);
}

#[test]
fn a_learner_destroyed_on_a_live_store_is_never_replaced_but_can_be_removed_by_hand() {
    let mut cluster = TestCluster::new(&[5, 6, 8], &[502, 503, 504], 3, 2);
    cluster.lead(R, &[(11, 5), (12, 6), (13, 8), (14, 502), (15, 503)]);
    cluster.report_down(R, &[503]);
    cluster.run_for(2 * 60 * MINUTE);
    assert_eq!(cluster.operators(), []);
    assert_eq!(cluster.blocked(), [(15, PeerDownStoreUp)]);
    cluster.assert_blamed("PeerDown { region: RegionId(1), peer: Peer { id: PeerId(15)");

    cluster
        .command(&PdCommand::from(AddOperator::RemovePeer { region: R, store: StoreId(503) }))
        .expect("accepted");
    cluster.run_for(MINUTE);
    assert_eq!(cluster.operators(), [OperatorName::AdminRemovePeer, OperatorName::AddRulePeer],);
    assert_eq!(cluster.members(R), "5 6 8 502L 503L");
    assert_ne!(cluster.peer_on(R, 503), Some(PeerId(15)));
}

#[test]
fn a_learner_on_an_erased_store_goes_once_another_store_has_taken_its_place() {
    let mut cluster = TestCluster::new(&[5, 6, 8], &[502, 503, 504], 3, 2);
    cluster.erase_and_lead(502, R, &[(11, 5), (12, 6), (13, 8), (14, 502), (15, 503)]);
    cluster.run_for(2 * MINUTE);
    assert_eq!(cluster.operators(), [OperatorName::AddRulePeer, OperatorName::RemoveOrphanPeer],);
    assert_eq!(cluster.members(R), "5 6 8 503L 504L");
}

#[test]
fn a_learner_on_an_erased_store_stays_where_no_store_can_take_its_place() {
    let mut cluster = TestCluster::new(&[5, 6, 8], &[502, 503], 3, 2);
    cluster.erase_and_lead(502, R, &[(11, 5), (12, 6), (13, 8), (14, 502), (15, 503)]);
    cluster.run_for(2 * MINUTE);
    assert_eq!(cluster.operators(), []);
    assert_eq!(cluster.blocked(), [(14, NoStoreToAdd), (14, OrphanKeptWhileUnhealthy)]);
    cluster.assert_blamed("StoreErased(StoreId(502))");
}

#[test]
fn both_kinds_together_keep_each_other_when_one_replica_is_wanted() {
    let mut cluster = TestCluster::new(&[5, 6, 8], &[502, 503], 3, 2);
    cluster.lead(R, &[(11, 5), (12, 6), (13, 8), (14, 502), (15, 503)]);
    cluster.make_tombstone(502);
    cluster.report_down(R, &[502, 503]);
    cluster.set_rule(1);
    cluster.run_for(2 * 60 * MINUTE);
    assert_eq!(cluster.operators(), []);
    assert_eq!(cluster.members(R), "5 6 8 502L 503L");
    // The lowest peer id fits, and its store is gone; the only orphan is kept.
    assert_eq!(cluster.blocked(), [(14, NoStoreToReplace), (15, OrphanKeptWhileUnhealthy)]);
}

#[test]
fn a_lost_learner_beside_a_healthy_one_goes_when_one_replica_is_wanted() {
    let mut cluster = TestCluster::new(&[5, 6, 8], &[502, 503], 3, 2);
    cluster.lead(R, &[(11, 5), (12, 6), (13, 8), (14, 502), (15, 503)]);
    cluster.make_tombstone(502);
    cluster.report_down(R, &[502]);
    cluster.set_rule(1);
    cluster.run_for(MINUTE);
    assert_eq!(cluster.operators(), [OperatorName::RemoveOrphanPeer]);
    assert_eq!(cluster.members(R), "5 6 8 503L");
    assert_eq!(cluster.blocked(), []);
}

/// tikv#18440 after the recovery: voters on 1, 2, 9 are learners now, the records of 1, 2, 9 and
/// 502 are erased, the peer on 503 was destroyed.
#[test]
fn after_the_incident_all_surplus_members_go_but_the_last() {
    let mut cluster = TestCluster::new(&[1, 2, 5, 6, 8, 9], &[502, 503], 6, 2);
    for store in [1, 2, 9, 502] {
        cluster.make_tombstone(store);
        cluster.forget_regions();
        cluster.command(&PdCommand::RemoveTombstone).expect("the cache is empty");
    }
    let members = [
        (52974, 1),
        (52975, 5),
        (52976, 9),
        (52977, 6),
        (52978, 8),
        (52979, 2),
        (52980, 502),
        (52981, 503),
    ];
    cluster.lead_demoted(RegionId(52973), &members, &[1, 2, 9], 5);
    cluster.report_pending(RegionId(52973), &[1, 2, 9, 502, 503]);
    cluster.command(&PdCommand::SetMaxReplicas(3)).expect("accepted");
    cluster.set_rule(0);
    cluster.set_rule(1);
    let info = cluster.pd.region(RegionId(52973)).expect("led");
    let fit = cluster.pd.fit(info).expect("covered");
    let ids = |peers: &[Peer]| -> Vec<u64> { peers.iter().map(|peer| peer.id.0).collect() };
    assert_eq!(ids(&fit.rule_fits[1].peers), [52981]);
    assert_eq!(ids(&fit.orphans), [52974, 52976, 52979, 52980]);

    cluster.run_for(10 * MINUTE);
    cluster.report_down(RegionId(52973), &[502, 503]);
    cluster.run_for(2 * 60 * MINUTE);
    assert_eq!(cluster.operators(), [OperatorName::RemoveUnhealthyOrphanPeer; 3]);
    assert_eq!(cluster.members(RegionId(52973)), "5 6 8 502L 503L");
    let blocked: Vec<_> =
        cluster.pd.blockages(RegionId(52973)).map(|(p, why)| (p.id.0, why)).collect();
    assert_eq!(blocked, [(52981, PeerDownStoreUp), (52980, OrphanKeptWhileUnhealthy)]);

    let remove =
        PdCommand::from(AddOperator::RemovePeer { region: RegionId(52973), store: StoreId(503) });
    cluster.command(&remove).expect("the cure by hand");
    cluster.run_for(MINUTE);
    assert_eq!(cluster.members(RegionId(52973)), "5 6 8 503L");
}

#[test]
fn voters_turned_learners_are_replaced_one_by_one_while_their_records_last() {
    let mut cluster = TestCluster::new(&[1, 2, 5, 6, 7], &[], 3, 0);
    cluster.make_tombstone(1);
    cluster.make_tombstone(2);
    cluster.lead_demoted(R, &[(11, 1), (12, 2), (13, 5)], &[1, 2], 5);
    cluster.run_for(MINUTE);
    assert_eq!(cluster.operators(), [OperatorName::ReplaceRuleOfflinePeer; 2]);
    assert_eq!(cluster.members(R), "5 6 7");
}

#[test]
fn a_voter_whose_store_is_silent_for_thirty_minutes_is_replaced() {
    let mut cluster = TestCluster::new(&[1, 2, 3, 4], &[], 3, 0);
    cluster.lead(R, &[(11, 1), (12, 2), (13, 3)]);
    cluster.silent.insert(StoreId(3));
    cluster.report_down(R, &[3]);
    cluster.run_for(29 * MINUTE);
    assert_eq!(cluster.operators(), []);
    assert_eq!(cluster.blocked(), [], "it is only a matter of time");
    cluster.run_for(2 * MINUTE);
    assert_eq!(cluster.operators(), [OperatorName::ReplaceRuleDownPeer]);
    assert_eq!(cluster.members(R), "1 2 4");
    let statuses: Vec<StoreStatus> = cluster.statuses(3);
    assert_eq!(statuses, [StoreStatus::Disconnected, StoreStatus::Down]);
    cluster.silent.clear();
    cluster.run_for(10 * SECOND);
    assert_eq!(cluster.statuses(3).last(), Some(&StoreStatus::Up));
}

#[test]
fn a_deleted_store_is_drained_and_becomes_a_tombstone_when_it_is_empty() {
    let mut cluster = TestCluster::new(&[1, 2, 3, 4], &[], 3, 0);
    cluster.lead(R, &[(11, 1), (12, 2), (13, 3)]);
    cluster.command(&PdCommand::DeleteStore(StoreId(1))).expect("four stores for three replicas");
    cluster.run_for(MINUTE);
    assert_eq!(cluster.members(R), "2 3 4");
    assert_eq!(cluster.statuses(1), [StoreStatus::Offline, StoreStatus::Tombstone]);
    assert_eq!(cluster.pd.get_store(StoreId(1)), Err(GetStoreError::Tombstone));
    assert_eq!(
        cluster.command(&PdCommand::DeleteStore(StoreId(2))),
        Err(Refusal::StoreDelete {
            store: StoreId(2),
            fault: StoreStateError::NotEnough { up: 2, need: 3 }
        })
    );
}

#[test]
fn tombstones_are_erased_only_when_the_cache_shows_no_region_there() {
    let mut cluster = TestCluster::new(&[1, 2, 3], &[502], 3, 0);
    assert_eq!(cluster.command(&PdCommand::RemoveTombstone), Ok(()), "there is none");
    cluster.lead(R, &[(11, 1), (12, 2), (13, 3)]);
    cluster.make_tombstone(3);
    let refused = Refusal::TombstonesHoldRegions(vec![StoreId(3)]);
    assert_eq!(cluster.command(&PdCommand::RemoveTombstone), Err(refused));

    cluster.make_tombstone(502);
    assert_eq!(cluster.command(&PdCommand::RemoveTombstone), Ok(()));
    assert_eq!(cluster.count(|kind| *kind == EventKind::TombstoneKept(StoreId(3))), 1);
    assert_eq!(cluster.pd.get_store(StoreId(502)), Err(GetStoreError::NotFound));
    assert_eq!(cluster.pd.get_store(StoreId(3)), Err(GetStoreError::Tombstone));

    cluster.forget_regions();
    assert_eq!(cluster.command(&PdCommand::RemoveTombstone), Ok(()));
    assert_eq!(cluster.pd.get_store(StoreId(3)), Err(GetStoreError::NotFound));
}

#[test]
fn a_tombstone_is_erased_after_thirty_days_of_silence() {
    let mut cluster = TestCluster::new(&[1, 2, 3], &[], 3, 0);
    cluster.make_tombstone(3);
    cluster.now = Millis(30 * 24 * 60 * MINUTE);
    cluster.run_for(20 * SECOND);
    assert_eq!(cluster.pd.get_store(StoreId(3)), Err(GetStoreError::NotFound));
}

#[test]
fn a_new_store_without_its_share_serves_after_two_days() {
    let mut cluster = TestCluster::new(&[1, 2, 3], &[], 3, 0);
    for id in 1..=100 {
        let peers = [(id * 10, 1), (id * 10 + 1, 2), (id * 10 + 2, 3)];
        cluster.lead_region(region(id, &format!("{id:03}"), &format!("{:03}", id + 1), &peers));
    }
    cluster.add_store(4, Engine::TiKv);
    let two_days = 48 * 60 * MINUTE;
    cluster.now = Millis(two_days - MINUTE);
    cluster.run_for(30 * SECOND);
    assert!(cluster.pd.stores()[&StoreId(4)].preparing, "it holds nothing");
    cluster.run_for(MINUTE);
    assert!(!cluster.pd.stores()[&StoreId(4)].preparing);
    assert_eq!(cluster.count(|kind| *kind == EventKind::StoreServing(StoreId(4))), 1);
}

#[test]
fn a_store_takes_one_new_peer_in_four_seconds() {
    let mut cluster = TestCluster::new(&[1, 2, 3], &[], 3, 0);
    for id in 1..=5 {
        let letter = |n: u64| String::from(char::from(b'a' + n as u8));
        let peers = [(id * 10, 1), (id * 10 + 1, 2)];
        cluster.lead_region(region(id, &letter(id), &letter(id + 1), &peers));
    }
    let done = |cluster: &TestCluster| {
        (1..=5).filter(|id| cluster.members(RegionId(*id)) == "1 2 3").count()
    };
    cluster.run_for(SECOND);
    assert_eq!(done(&cluster), 1);
    cluster.run_for(7 * SECOND);
    assert_eq!(done(&cluster), 2);
    cluster.run_for(10 * SECOND);
    assert_eq!(done(&cluster), 5);
}

#[test]
fn an_operator_asked_for_replaces_a_repair_but_not_another_request() {
    let mut cluster = TestCluster::new(&[1, 2, 3, 4], &[], 4, 0);
    cluster.lead(R, &[(11, 1), (12, 2), (13, 3)]);
    cluster.deaf = true;
    cluster.run_for(SECOND);
    assert_eq!(cluster.operators(), [OperatorName::AddRulePeer]);
    let transfer = PdCommand::from(AddOperator::TransferLeader { region: R, store: StoreId(2) });
    cluster.command(&transfer).expect("urgent");
    assert_eq!(cluster.command(&transfer), Err(Refusal::OperatorExists(R)));
    let ends = cluster.count(|kind| {
        matches!(kind, EventKind::OperatorEnded { status: OperatorEnd::Replaced, .. })
    });
    assert_eq!(ends, 1);
    cluster.command(&PdCommand::RemoveOperator(R)).expect("there is one");
    assert_eq!(cluster.command(&PdCommand::RemoveOperator(R)), Err(Refusal::NoOperator(R)));
}

#[test]
fn commands_about_what_is_not_there_are_refused() {
    let mut cluster = TestCluster::new(&[1, 2, 3], &[503], 3, 0);
    cluster.lead(R, &[(11, 1), (12, 2), (13, 503)]);
    let store = StoreId(9);
    let region = RegionId(77);
    let refusals = [
        (
            PdCommand::DeleteStore(store),
            Refusal::StoreDelete { store, fault: StoreStateError::NotFound },
        ),
        (
            PdCommand::CancelDeleteStore(store),
            Refusal::StoreCancelDelete { store, fault: StoreStateError::NotFound },
        ),
        (
            PdCommand::from(AddOperator::AddPeer { region: R, store: StoreId(503) }),
            Refusal::PeerOnStore { region: R, store: StoreId(503) },
        ),
        (
            PdCommand::from(AddOperator::TransferPeer {
                region: R,
                from: StoreId(1),
                to: StoreId(503),
            }),
            Refusal::VoterOnTiflash(StoreId(503)),
        ),
        (PdCommand::SetMaxReplicas(0), Refusal::MaxReplicasZero),
        (
            PdCommand::from(AddOperator::RemovePeer { region, store }),
            Refusal::RegionNotInPd(region),
        ),
        (
            PdCommand::from(AddOperator::RemovePeer { region: R, store: StoreId(3) }),
            Refusal::NoPeerOnStore { region: R, store: StoreId(3) },
        ),
        (
            PdCommand::from(AddOperator::AddLearner { region: R, store: StoreId(2) }),
            Refusal::PeerOnStore { region: R, store: StoreId(2) },
        ),
        (
            PdCommand::from(AddOperator::TransferLeader { region: R, store: StoreId(503) }),
            Refusal::NoVoterOnStore { region: R, store: StoreId(503) },
        ),
        (PdCommand::RemoveOperator(R), Refusal::NoOperator(R)),
    ];
    let before = cluster.events.all().len();
    for (command, refusal) in refusals {
        assert_eq!(cluster.command(&command), Err(refusal), "{command:?}");
    }
    assert_eq!(cluster.events.all().len(), before);
}

#[test]
fn heartbeats_of_tombstone_stores_and_stale_leaders_are_ignored() {
    let mut cluster = TestCluster::new(&[1, 2, 3], &[], 3, 0);
    cluster.lead(R, &[(11, 1), (12, 2), (13, 3)]);
    let stale = RegionHeartbeat { term: 3, ..cluster.leaders[&R].clone() };
    let leader = cluster.pd.region(R).expect("led").leader;
    let second = RegionHeartbeat { leader: stale.region.peers[1], ..stale };
    assert_eq!(
        cluster.pd.on_region_heartbeat(cluster.now, second.clone(), &mut cluster.events),
        None
    );
    assert_eq!(cluster.pd.region(R).expect("led").leader, leader);

    cluster.make_tombstone(2);
    let tombstone_heartbeats = TombstoneHeartbeats::Skipped;
    cluster.pd.set_behaviors(BehaviorReader::new(crate::base::release::ReleaseBehaviors {
        tombstone_heartbeats,
        ..Release::V8_5_2.behaviors()
    }));
    let newer = RegionHeartbeat { term: 99, ..second };
    assert_eq!(cluster.pd.on_region_heartbeat(cluster.now, newer, &mut cluster.events), None);
    assert_eq!(cluster.pd.region(R).expect("led").leader, leader);
    let heard = cluster.pd.stores()[&StoreId(2)].last_heartbeat;
    let sign = StoreHeartbeat {
        store: StoreId(2),
        region_count: 1,
        space: Default::default(),
        report: None,
        replication: 0,
    };
    cluster.pd.on_store_heartbeat(Millis(5), sign, &mut cluster.events);
    assert_eq!(cluster.pd.stores()[&StoreId(2)].last_heartbeat, heard);
}

/// The last voter of three recovers: collect, force leader, demote, finished.
#[test]
fn recovery_halts_scheduling_and_its_end_empties_the_cache() {
    let mut cluster = TestCluster::new(&[1, 2, 3, 4], &[], 3, 0);
    cluster.lead_region(region(1, "", "", &[(11, 1), (12, 2), (13, 3)]));
    cluster.silent = SortedSet::from([StoreId(1), StoreId(2)]);
    cluster.run_for(40 * SECOND);
    let stores = vec![StoreId(1), StoreId(2)];
    let options = RecoveryOptions::default();
    let recover =
        PdCommand::RemoveFailedStores { stores, auto_detect: false, timeout_s: None, options };
    cluster.command(&recover).expect("both are silent");
    assert_eq!(cluster.statuses(1).last(), Some(&StoreStatus::Tombstone));
    cluster.set_rule(0);
    let quiet = cluster.pd.next_due().expect("stores are always checked");
    assert_eq!(quiet.0 % STORE_CHECK_MS, 0, "no patrol while it runs");

    let mut report = PeerReport {
        region: cluster.leaders[&R].region.clone(),
        term: 6,
        last_index: 10,
        commit: 10,
        applied: 10,
        is_force_leader: false,
        has_commit_merge: false,
    };
    for round in 0..8 {
        cluster.now = cluster.now.after(10 * SECOND);
        for store in [3, 4] {
            let mut next = cluster.heartbeat(store, None).plan;
            while let Some(plan) = next {
                if !plan.demotes.is_empty() {
                    let region = Arc::make_mut(&mut report.region);
                    for peer in &mut region.peers[..2] {
                        peer.role = PeerRole::Learner;
                    }
                    region.epoch.conf_ver += 4;
                }
                report.is_force_leader = plan.force_leader.is_some();
                let peer_reports = if store == 3 { vec![report.clone()] } else { Vec::new() };
                next = cluster
                    .heartbeat(store, Some(StoreReport { step: plan.step, peer_reports }))
                    .plan;
            }
        }
        if cluster.pd.recovery().stage() == RecoveryStage::Finished {
            assert!(round > 0, "more than one round");
            break;
        }
    }
    assert_eq!(cluster.pd.recovery().stage(), RecoveryStage::Finished);
    assert_eq!(cluster.pd.regions().count(), 0);
    assert_eq!(cluster.count(|kind| matches!(kind, EventKind::RegionCacheReset)), 1);
    cluster.command(&PdCommand::RemoveTombstone).expect("no region is known on either");
}

#[test]
fn every_event_has_a_cause() {
    let mut cluster = TestCluster::new(&[5, 6, 8], &[502, 503], 3, 2);
    cluster.lead(R, &[(11, 5), (12, 6), (13, 8), (14, 502), (15, 503)]);
    cluster.events.emit(cluster.now, EventKind::StoreStopped(StoreId(502), StopKind::Abrupt), []);
    cluster.settled = cluster.events.all().len();
    cluster.make_tombstone(502);
    cluster.report_down(R, &[502, 503]);
    cluster.command(&PdCommand::SetMaxReplicas(2)).expect("accepted");
    cluster.run_for(60 * MINUTE);
    let orphans: Vec<&Event> = cluster.events.all()[cluster.settled..]
        .iter()
        .filter(|event| event.causes.is_empty())
        .filter(|event| !matches!(event.kind, EventKind::Commanded(_)))
        .collect();
    assert!(orphans.is_empty(), "{orphans:#?}");
}

/// Not a time limit; it shows that PD can be asked to hold a large cluster.
#[test]
fn ten_thousand_regions_are_repaired_without_checking_all_of_them_again_and_again() {
    let tikv: Vec<u64> = (1..=100).collect();
    let mut cluster = TestCluster::new(&tikv, &[], 5, 0);
    for id in 1..=10_000u64 {
        let peers: Vec<(u64, u64)> =
            (0..5).map(|n| (id * 10 + n, (id * 7 + n * 13) % 100 + 1)).collect();
        let (from, to) = (format!("{id:06}"), format!("{:06}", id + 1));
        cluster.lead_region(region(id, &from, &to, &peers));
    }
    cluster.run_for(MINUTE);
    assert_eq!(cluster.operators(), []);
    cluster.command(&PdCommand::DeleteStore(StoreId(50))).expect("enough stores");
    cluster.run_for(10 * MINUTE);
    assert_eq!(cluster.pd.region_count_on(StoreId(50)), 0);
    assert_eq!(cluster.statuses(50).last(), Some(&StoreStatus::Tombstone));
}
