//! TiKV's own tests of unsafe recovery that meets a merge, under their names.
//! TiKV: `tests/integrations/raftstore/test_unsafe_recovery.rs`.

use sim::event::RecoveryStage;
use sim::ids::{MINUTE, SECOND};
use sim::message::PeerReport;
use sim::region::PeerRole;
use sim::{EventKind, RegionId, Release, StoreId};
use tests::rig::Rig;

/// Two neighbours and a third region on three stores, led from store 1.
const CLUSTER: &str = "\
max-replicas 3
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tikv address 10.0.0.3:20160
region 10 keys ..73 leader 1 voters 1 2 3
region 20 keys 73..74 leader 1 size 90 voters 1 2 3
region 30 keys 74.. leader 1 voters 1 2 3
";
const LEFT: RegionId = RegionId(20);
const RIGHT: RegionId = RegionId(30);

/// The cluster 20 s after its start.
fn three_nodes(release: Release) -> Rig {
    let mut rig = Rig::new(CLUSTER, release.behaviors(), 1);
    rig.wait(20 * SECOND);
    rig
}

/// What a store reports of a region.
fn report(rig: &Rig, store: u64) -> Vec<PeerReport> {
    let store = rig.cluster.store(StoreId(store)).expect("known");
    let peers = store.peers().filter(|peer| [LEFT, RIGHT].contains(&peer.region_id()));
    peers.map(|peer| peer.report()).collect()
}

#[test]
fn test_unsafe_recovery_has_commit_merge() {
    let mut rig = three_nodes(Release::V8_5_8);
    rig.ask("drop MsgAppendResponse region 30 2,3 1");
    rig.ask("operator add merge-region 20 30");
    rig.wait(4 * SECOND);
    let [left, right] = report(&rig, 1).try_into().expect("both are there");
    assert_eq!(right.region.id, RIGHT);
    assert!(right.has_commit_merge, "it is in the log and not committed");
    assert!(!left.has_commit_merge);
    // Every follower has it as well.
    assert!(report(&rig, 2)[1].has_commit_merge && report(&rig, 3)[1].has_commit_merge);
    rig.ask("heal");
    rig.wait(4 * SECOND);
    let [right] = report(&rig, 1).try_into().expect("one is left");
    assert!(!right.has_commit_merge, "committed");
}

#[test]
fn test_unsafe_recovery_during_merge() {
    for release in [Release::V8_5_8, Release::V6_5_0] {
        let mut rig = three_nodes(release);
        // The prepared source never reaches store 2; the target's entry does, and is not committed.
        rig.ask("drop MsgAppend region 20 1 2");
        rig.ask("drop MsgAppendResponse region 30 2,3 1");
        rig.ask("operator add merge-region 20 30");
        rig.wait(4 * SECOND);
        let [left, right] = report(&rig, 2).try_into().expect("both are there");
        assert!(right.has_commit_merge, "{release}");
        assert_eq!((left.region.epoch.version, right.region.epoch.version), (1, 1));
        rig.ask("stop store 1,3");
        rig.wait(40 * SECOND);
        rig.ask("unsafe remove-failed-stores 1,3");
        let stages = |rig: &Rig| -> Vec<RecoveryStage> {
            let stage = |kind: &EventKind| {
                if let EventKind::RecoveryStage { stage, .. } = kind { Some(*stage) } else { None }
            };
            rig.cluster.events().iter().filter_map(|event| stage(&event.kind)).collect()
        };
        rig.until(3 * MINUTE, |cluster| {
            cluster.pd().recovery().stage() == RecoveryStage::DemoteFailedVoter
        });
        let [merged] = report(&rig, 2).try_into().expect("a single report");
        assert_eq!(merged.region.id, RIGHT);
        assert!(!merged.has_commit_merge, "{release}: forced to commit, the merge is done");
        assert_eq!(merged.region.start, left.region.start);
        assert_eq!(merged.region.end, right.region.end);
        rig.wait(3 * MINUTE);
        let went = stages(&rig);
        assert_eq!(
            went[..3],
            [
                RecoveryStage::CollectReport,
                RecoveryStage::ForceLeaderForCommitMerge,
                RecoveryStage::ForceLeader
            ],
            "{release}"
        );
        assert_eq!(went.last(), Some(&RecoveryStage::Finished), "{release}");
        let leader = rig.cluster.leader_of(RIGHT).expect("it serves");
        for peer in &leader.region().peers {
            let expected =
                if peer.store == StoreId(2) { PeerRole::Voter } else { PeerRole::Learner };
            assert_eq!(peer.role, expected, "{release}: {peer}");
        }
    }
}
