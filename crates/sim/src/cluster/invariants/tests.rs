//! Each invariant is broken on purpose: a state is planted that nothing in the program would make.

use crate::base::sorted::{SortedMap, SortedSet};
use std::sync::Arc;

use super::*;
use crate::base::ids::{EventId, Millis, PeerId, RegionId, SECOND, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use crate::base::release::Release;
use crate::base::store::{Engine, StoreMeta, StoreState};
use crate::cluster::Cluster;
use crate::proto::command::{Command, PdCommand, RecoveryOptions};
use crate::proto::event::{Event, EventKind, RecoveryStage};
use crate::proto::message::{PeerChange, RegionHeartbeat};
use crate::proto::setup::{RegionSetup, Setup, StoreSetup};
use crate::runtime::checker::InvariantChecker;

const REGION: RegionId = RegionId(10);

/// Nothing of the log is compacted, and all entries are of term 5.
fn of_term_5(_index: u64) -> Option<u64> {
    Some(5)
}

fn applied(up_to: u64) -> InvariantChecker {
    let mut checker = InvariantChecker::default();
    (1..=up_to).for_each(|index| checker.check_applied(REGION, index, 5));
    checker
}

#[test]
fn two_leaders_in_a_term_are_found() {
    let mut checker = applied(1);
    checker.check_new_leader(REGION, 6, PeerId(11), 2, of_term_5, false);
    checker.check_new_leader(REGION, 7, PeerId(12), 2, of_term_5, false);
    checker.check_new_leader(REGION, 7, PeerId(12), 2, of_term_5, false);
    assert_eq!(checker.violations(), [""; 0]);
    checker.check_new_leader(REGION, 7, PeerId(13), 2, of_term_5, false);
    assert_eq!(checker.violations(), ["region 10 has two leaders in term 7: 12, 13"]);
    assert_eq!(invariants(checker.violations()), [Invariant::OneLeaderPerTerm]);
}

#[test]
fn two_leaders_are_excused_only_by_recovery() {
    let mut checker = applied(1);
    checker.check_new_leader(REGION, 7, PeerId(12), 2, of_term_5, false);
    checker.check_new_leader(REGION, 7, PeerId(13), 2, of_term_5, true);
    assert_eq!(checker.violations(), [""; 0], "a force leader needs no votes");
    checker.expect_two_leaders(REGION);
    checker.check_new_leader(REGION, 7, PeerId(12), 2, of_term_5, false);
    assert_eq!(checker.violations(), [""; 0], "a store declared failed still ran");
    checker.check_applied(RegionId(20), 1, 5);
    checker.check_new_leader(RegionId(20), 7, PeerId(21), 2, of_term_5, false);
    checker.check_new_leader(RegionId(20), 7, PeerId(22), 2, of_term_5, false);
    assert_eq!(checker.violations(), ["region 20 has two leaders in term 7: 21, 22"]);
}

#[test]
fn a_leader_without_a_committed_entry_is_found() {
    let mut checker = applied(8);
    checker.check_new_leader(REGION, 6, PeerId(11), 9, of_term_5, false);
    assert_eq!(checker.violations(), [""; 0]);
    // Its own entry is the eighth: it has the log up to the seventh.
    checker.check_new_leader(REGION, 7, PeerId(12), 8, of_term_5, false);
    assert_eq!(checker.violations(), ["leader 12 of region 10 lacks committed 8"]);
    assert_eq!(invariants(checker.violations()), [Invariant::LeaderCompleteness]);
    // As long a log, but another entry at the end.
    let mut checker = applied(8);
    checker.check_new_leader(REGION, 7, PeerId(12), 9, |_| Some(4), false);
    assert_eq!(checker.violations(), ["leader 12 of region 10 lacks committed 8"]);
}

#[test]
fn what_a_force_leader_lacks_is_reported_as_lost() {
    let mut checker = applied(8);
    checker.check_new_leader(REGION, 7, PeerId(12), 6, of_term_5, true);
    assert_eq!(checker.violations(), [""; 0]);
    assert_eq!(checker.take_losses(), [(REGION, 6, 8)]);
    assert_eq!(checker.take_losses(), [], "it is told once");
    checker.check_applied(REGION, 6, 7);
    assert_eq!(checker.violations(), [""; 0], "its own entry takes the place of the lost one");
}

#[test]
fn two_entries_applied_at_one_index_are_found() {
    let mut checker = applied(8);
    checker.check_applied(REGION, 8, 5);
    assert_eq!(checker.violations(), [""; 0]);
    checker.check_applied(REGION, 8, 6);
    assert_eq!(checker.violations().len(), 1);
    assert!(checker.violations()[0].what.starts_with("region 10 applied entry 8 of term 6"));
    assert_eq!(invariants(checker.violations()), [Invariant::StateMachineSafety]);
}

#[test]
fn an_epoch_that_goes_back_is_found() {
    let (store, epoch) = (StoreId(1), |version, conf_ver| RegionEpoch { version, conf_ver });
    let mut checker = InvariantChecker::default();
    checker.check_epoch(REGION, store, PeerId(11), epoch(2, 5));
    checker.check_epoch(REGION, store, PeerId(11), epoch(2, 6));
    checker.check_epoch(REGION, StoreId(2), PeerId(12), epoch(2, 5));
    checker.check_created_peer(REGION, store, PeerId(19));
    checker.check_epoch(REGION, store, PeerId(19), epoch(2, 5));
    assert_eq!(checker.violations(), [""; 0], "other stores and other peers have their own");
    checker.check_epoch(REGION, store, PeerId(19), epoch(2, 4));
    assert_eq!(checker.violations(), ["the epoch of region 10 went back on store 1"]);
    let witness = &checker.violations()[0];
    assert_eq!((witness.invariant, witness.region), (Invariant::EpochMonotone, Some(REGION)));
    assert_eq!(witness.store, Some(store));
}

#[test]
fn a_commit_index_that_goes_back_is_found() {
    let mut checker = InvariantChecker::default();
    checker.check_commit(REGION, StoreId(1), 7, 7);
    checker.check_commit(REGION, StoreId(1), 7, 9);
    assert_eq!(checker.violations(), [""; 0]);
    checker.check_commit(REGION, StoreId(1), 9, 8);
    assert_eq!(checker.violations(), ["the commit index of region 10 went from 9 to 8 on store 1"]);
    assert_eq!(invariants(checker.violations()), [Invariant::CommitMonotone]);
}

#[test]
fn an_acknowledged_write_that_a_leader_lacks_is_found_unless_it_was_said_to_be_lost() {
    let mut checker = applied(8);
    checker.record_acknowledged(REGION, 8, 5);
    checker.check_new_leader(REGION, 6, PeerId(11), 9, of_term_5, false);
    assert_eq!(checker.violations(), [""; 0], "it is there");
    checker.check_new_leader(REGION, 7, PeerId(12), 6, of_term_5, true);
    assert_eq!(checker.take_losses(), [(REGION, 6, 8)]);
    assert_eq!(checker.violations(), [""; 0], "it was said to be lost");
    // Acknowledged before it was applied: nobody can tell that it is lost.
    checker.record_acknowledged(REGION, 7, 5);
    checker.check_new_leader(REGION, 8, PeerId(12), 7, of_term_5, false);
    assert_eq!(checker.violations(), ["leader 12 of region 10 lost acknowledged write 7"]);
    assert_eq!(invariants(checker.violations()), [Invariant::AcknowledgedKept]);
}

#[test]
fn a_joint_state_without_a_change_of_several_members_is_found() {
    let before = region(REGION, b"", &[(11, 1), (12, 2)]);
    let mut joint = before.clone();
    joint.peers[1].role = PeerRole::DemotingVoter;
    let learner = PeerChange::AddLearner(before.peers[1]);
    let mut checker = InvariantChecker::default();
    checker.check_conf_change(StoreId(1), &before, &joint, &[learner, learner]);
    checker.check_conf_change(StoreId(1), &joint, &before, &[]);
    checker.check_conf_change(StoreId(1), &before, &before, &[learner]);
    assert_eq!(checker.violations(), [""; 0]);
    checker.check_conf_change(StoreId(1), &before, &joint, &[learner]);
    checker.check_conf_change(StoreId(2), &joint, &joint, &[]);
    assert_eq!(invariants(checker.violations()), [Invariant::JointByConfChange; 2]);
}

#[test]
fn a_raft_that_counts_other_members_than_its_region_has_is_found() {
    let mut cluster = cluster(b"");
    let mut joint = region(REGION, b"", &[(11, 1), (12, 2)]);
    joint.peers[1].role = PeerRole::DemotingVoter;
    let store = cluster.stores.get_mut(&StoreId(2)).expect("it is in the setup");
    let peer = store.peers.get_mut(&REGION).expect("it has a peer");
    peer.plant_region(Arc::new(joint));
    let moved = EventKind::PeerCreated { region: REGION, peer: PeerId(12), store: StoreId(2) };
    let found = safety_violations(&cluster, &[at_start(moved)]);
    assert_eq!(found, ["raft of region 10 has other members on store 2"]);
    assert_eq!(invariants(&found), [Invariant::JointByConfChange]);
}

#[test]
fn a_destroyed_peer_that_returns_is_found() {
    let mut cluster = cluster(b"t");
    let twenty = region(RegionId(20), b"", &[(21, 1)]);
    let twenty = Region { start: Key::new(b"t"), ..twenty };
    plant(&mut cluster, twenty.clone());
    cluster.advance(cluster.now());
    assert_eq!(cluster.violations(), [""; 0]);
    cluster.ctx.checker.record_destroyed_peer(RegionId(20), StoreId(1), PeerId(21));
    cluster.ctx.checker.record_destroyed_peer(RegionId(30), StoreId(2), PeerId(31));
    plant(&mut cluster, twenty);
    cluster.advance(cluster.now());
    assert_eq!(cluster.violations(), ["peer 21 of region 20 returned on store 1"]);
    assert_eq!(invariants(cluster.violations()), [Invariant::DestroyedStaysAway]);
    cluster.ctx.checker.record_disk_lost(StoreId(2));
    cluster.ctx.checker.check_created_peer(RegionId(30), StoreId(2), PeerId(31));
    assert_eq!(cluster.violations().len(), 1, "a lost disk remembers nobody");
}

#[test]
fn a_member_may_return_whose_removal_a_force_leader_lacks() {
    let mut checker = applied(8);
    checker.record_destroyed_peer(REGION, StoreId(1), PeerId(11));
    checker.record_destroyed_peer(RegionId(20), StoreId(1), PeerId(21));
    checker.check_new_leader(REGION, 6, PeerId(12), 8, of_term_5, true);
    assert_eq!(checker.take_losses(), [(REGION, 8, 8)]);
    checker.check_created_peer(REGION, StoreId(1), PeerId(11));
    assert_eq!(checker.violations(), [""; 0]);
    checker.check_created_peer(RegionId(20), StoreId(1), PeerId(21));
    assert_eq!(checker.violations(), ["peer 21 of region 20 returned on store 1"]);
}

#[test]
fn a_given_up_store_may_disagree_on_its_return() {
    let mut checker = applied(8);
    checker.record_acknowledged(REGION, 8, 5);
    checker.record_return(StoreId(2), [REGION].into_iter());
    checker.check_new_leader(REGION, 6, PeerId(12), 8, of_term_5, false);
    assert_eq!(checker.violations(), [""; 0]);
    assert_eq!(checker.returned(), &SortedSet::from([StoreId(2)]));
}

#[test]
fn a_pd_that_is_ahead_of_every_peer_is_found() {
    let mut cluster = cluster(b"");
    let mut ahead = region(REGION, b"", &[(11, 1), (12, 2)]);
    ahead.epoch.conf_ver = 9;
    let heartbeat = RegionHeartbeat {
        leader: ahead.peers[0],
        region: Arc::new(ahead),
        term: 99,
        down_peers: Vec::new(),
        pending_peers: Vec::new(),
        approximate_size_mib: 1,
        approximate_keys: 0,
        replication: None,
        cause: None,
    };
    cluster.pd.on_region_heartbeat(cluster.now(), heartbeat, &mut cluster.ctx.events);
    let leader = Peer { id: PeerId(11), store: StoreId(1), role: PeerRole::Voter };
    let known = EventKind::LeaderKnown { region: REGION, from: None, leader };
    let found = safety_violations(&cluster, &[at_start(known)]);
    assert_eq!(found, ["PD knows an epoch of region 10 that no peer has reached"]);
    assert_eq!(invariants(&found), [Invariant::PdNotAhead]);
}

#[test]
fn a_broken_invariant_is_reported_once() {
    let mut checker = applied(8);
    checker.check_applied(REGION, 8, 6);
    checker.check_applied(REGION, 8, 6);
    assert_eq!(checker.take_new_violations().len(), 1);
    assert_eq!(checker.take_new_violations(), [""; 0]);
    assert_eq!(checker.violations().len(), 1);
}

fn invariants(broken: &[Violation]) -> Vec<Invariant> {
    broken.iter().map(|broken| broken.invariant).collect()
}

fn at_start(kind: EventKind) -> Event {
    Event::new(Millis::ZERO, kind, vec![EventId(0)])
}

/// A cluster of two stores whose only region ends at `end`.
fn cluster(end: &[u8]) -> Cluster {
    let store = |id| StoreSetup {
        meta: StoreMeta {
            id: StoreId(id),
            engine: Engine::TiKv,
            address: format!("10.0.0.{id}:20160"),
            labels: SortedMap::new(),
        },
        state: StoreState::Up,
        running: true,
        heartbeat_phase_ms: Some(id),
    };
    let region = RegionSetup {
        region: region(REGION, end, &[(11, 1), (12, 2)]),
        leader: Some(StoreId(1)),
        missing: SortedSet::new(),
        tombstones: SortedMap::new(),
        ahead: SortedMap::new(),
        size_mib: 1,
    };
    let (stores, regions) = (vec![store(1), store(2)], vec![region]);
    let setup = Setup { stores, regions, max_replicas: 2, ..Setup::default() };
    let behaviors = Release::V8_5_8.behaviors();
    let mut cluster = Cluster::new(&setup, behaviors, 1).expect("it can be built");
    cluster.advance(Millis(SECOND));
    assert_eq!(cluster.violations(), [""; 0]);
    cluster
}

fn region(id: RegionId, end: &[u8], voters: &[(u64, u64)]) -> Region {
    let epoch = RegionEpoch { version: 1, conf_ver: 1 };
    let voter = |&(id, store): &(u64, u64)| Peer {
        id: PeerId(id),
        store: StoreId(store),
        role: PeerRole::Voter,
    };
    let peers = voters.iter().map(voter).collect();
    Region { id, start: Key::default(), end: Key::new(end), epoch, peers }
}

/// Puts a peer on store 1, as nothing in the program would.
fn plant(cluster: &mut Cluster, region: Region) {
    let store = cluster.stores.get_mut(&StoreId(1)).expect("it is in the setup");
    let peer = region.peers[0].id;
    store.bootstrap_peer(Arc::new(region), peer, 1, None, &mut cluster.ctx);
}

#[test]
fn two_voters_on_one_store_are_found() {
    let mut cluster = cluster(b"t");
    plant(&mut cluster, region(RegionId(20), b"", &[(21, 1), (22, 1)]));
    cluster.advance(cluster.now());
    let invariants = cluster.violations();
    let invariant =
        invariants.iter().find(|broken| **broken == "region 20 has two voters on a store");
    assert_eq!(
        invariant.map(|found| found.invariant),
        Some(Invariant::OneVoterPerStore),
        "{invariants:?}"
    );
}

#[test]
fn two_regions_that_share_keys_are_found_while_their_stores_are_in_service() {
    let mut cluster = cluster(b"");
    plant(&mut cluster, region(RegionId(20), b"t", &[(21, 1)]));
    cluster.advance(Millis(30 * SECOND));
    let invariants = cluster.violations();
    assert_eq!(invariants, ["regions 10 and 20 share keys"]);
    assert_eq!(invariants[0].invariant, Invariant::OneRegionPerKey);
    let broken = EventKind::InvariantBroken(invariants[0].clone());
    assert_eq!(cluster.events().iter().filter(|event| event.kind == broken).count(), 1);
}

#[test]
fn a_region_that_shares_keys_is_excused_where_a_given_up_store_leads_it() {
    let mut cluster = cluster(b"");
    cluster.ctx.checker.expect_two_leaders(RegionId(20));
    plant(&mut cluster, region(RegionId(20), b"t", &[(21, 1)]));
    cluster.advance(Millis(30 * SECOND));
    assert_eq!(cluster.violations(), [""; 0]);
}

#[test]
fn keys_without_a_region_after_recovery_are_found() {
    let mut cluster = cluster(b"t");
    let give_up = Command::Pd(PdCommand::RemoveFailedStores {
        stores: vec![StoreId(2)],
        auto_detect: false,
        timeout_s: None,
        options: RecoveryOptions::default(),
    });
    cluster.apply(&Command::StopStores(vec![StoreId(2)])).expect("it runs");
    cluster.advance(Millis(30 * SECOND));
    cluster.apply(&give_up).expect("it is disconnected");
    let stage = RecoveryStage::Finished;
    let finished = at_start(EventKind::RecoveryStage { stage, step: 1, output: None });
    let hole = safety_violations(&cluster, std::slice::from_ref(&finished));
    assert_eq!(hole, ["no region has the keys from 74 on"]);
    assert_eq!(invariants(&hole), [Invariant::EveryKeyHasRegion]);
    cluster.advance(Millis(300 * SECOND));
    assert_eq!(safety_violations(&cluster, &[finished]), [""; 0], "recovery has filled the hole");
    assert_eq!(cluster.violations(), [""; 0]);
}

#[test]
fn every_invariant_is_named_once_and_broken_by_a_test() {
    let names: SortedSet<&str> = ALL.iter().map(|invariant| invariant.name()).collect();
    assert_eq!(names.len(), ALL.len());
    let tests = concat!(include_str!("tests.rs"), include_str!("liveness_tests.rs"));
    for invariant in ALL {
        assert!(!invariant.source().is_empty(), "{invariant:?} has no source");
        assert!(
            tests.contains(&format!("Invariant::{invariant:?}")),
            "no test here breaks {invariant:?}"
        );
    }
    assert!(ALL.is_sorted_by_key(|invariant| invariant.kind()), "safety comes first");
}
