//! TiKV's own tests of its raft client and resolver, under their names, driven by commands and the
//! clock.

use sim::event::ResolveVerdict;
use sim::ids::{MINUTE, SECOND};
use sim::message::GetStoreError;
use sim::raft_client::Phase;
use sim::{Cluster, EventKind, RegionId, Release, StoreId};
use tests::rig::Rig;

const STORES: &str = "max-replicas 3
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tikv address 10.0.0.3:20160";

fn pair(state: &str) -> String {
    format!(
        "max-replicas 2\nstore 1 tikv address 10.0.0.1:20160\nstore 2 tikv address 10.0.0.2:20160\n\
         store 4 tiflash address 10.0.0.4:3930 {state}\n\
         region 10 keys .. leader 1 voters 1 2 learners 4"
    )
}

/// What the connection tasks from one store to another are at.
fn phases(cluster: &Cluster, from: u64, to: u64) -> Vec<Phase> {
    let client = cluster.store(StoreId(from)).expect("it is there").client();
    client.connections_to(StoreId(to)).map(|connection| connection.phase.clone()).collect()
}

fn is_connected(cluster: &Cluster, from: u64, to: u64) -> bool {
    phases(cluster, from, to).iter().any(|phase| matches!(phase, Phase::Established { .. }))
}

fn verdicts(rig: &Rig, from: u64, to: u64) -> Vec<(GetStoreError, ResolveVerdict)> {
    let of = |kind: &EventKind| {
        if let EventKind::ResolveFailed { store, target, error, verdict, .. } = kind
            && (store.0, target.0) == (from, to)
        {
            return Some((*error, *verdict));
        }
        None
    };
    rig.cluster.events().iter().filter_map(|event| of(&event.kind)).collect()
}

#[test]
fn test_tombstone_block_list() {
    let mut rig = Rig::new(&pair("tombstone stopped"), Release::V8_5_8.behaviors(), 1);
    // The first message to 4 is queued, and has the address asked for.
    rig.wait(50);
    let client = rig.cluster.store(StoreId(1)).expect("it is there").client();
    assert_eq!(client.blacklist().collect::<Vec<_>>(), [StoreId(4)]);
    rig.wait(MINUTE);
    // Every later one is refused at once: no task, no question.
    assert_eq!(phases(&rig.cluster, 1, 4), []);
    let tombstone = (GetStoreError::Tombstone, ResolveVerdict::Blacklisted);
    assert_eq!(verdicts(&rig, 1, 4), [tombstone]);
    assert!(is_connected(&rig.cluster, 1, 2), "what goes to another store arrives");
}

/// Store 3 is given up, erased, and comes back under its id: what a store is that registers late.
fn with_store_3_unknown(release: Release) -> Rig {
    let text = format!("{STORES}\nregion 10 keys .. leader 1 voters 1 2 3");
    let mut rig = Rig::new(&text, release.behaviors(), 1);
    rig.wait(15 * SECOND);
    rig.ask("stop store 2,3");
    rig.wait(25 * SECOND);
    rig.ask("unsafe remove-failed-stores 2,3");
    let is_reset = |kind: &EventKind| matches!(kind, EventKind::RegionCacheReset);
    rig.until(10 * MINUTE, |cluster| cluster.events().iter().any(|event| is_reset(&event.kind)));
    rig.ask("store remove-tombstone");
    // A restart empties the blacklist that the Tombstone stores have come onto.
    rig.ask("stop store 1");
    rig.wait(SECOND);
    rig.ask("start store 1");
    rig.until(2 * MINUTE, |cluster| asked_in_vain(cluster) > 0);
    // Store 2 may have been asked for first.
    rig.wait(SECOND / 10);
    rig
}

/// What store 1's process has been told of stores that PD does not know.
fn asked_in_vain(cluster: &Cluster) -> u64 {
    cluster.store(StoreId(1)).expect("it is there").client().metrics().resolves.not_found
}

#[test]
fn test_store_not_found_is_retryable() {
    let mut rig = with_store_3_unknown(Release::V8_5_8);
    rig.wait(10 * SECOND);
    assert!(!phases(&rig.cluster, 1, 3).is_empty(), "messages to 3 are still taken");
    rig.ask("start store 3");
    rig.until(10 * SECOND, |cluster| is_connected(cluster, 1, 3));

    // 8.5.7 has taken "not found" for the end of store 3 (tikv#19980).
    let mut rig = with_store_3_unknown(Release::V8_5_7);
    rig.ask("start store 3");
    rig.wait(2 * MINUTE);
    assert_eq!(phases(&rig.cluster, 1, 3), []);
}

#[test]
fn test_raft_client_reconnect() {
    let text = format!("{STORES}\ntable 45 test.t\nregion 10 keys .. leader 1 voters 1 2 3");
    let mut rig = Rig::new(&text, Release::V8_5_8.behaviors(), 1);
    let applied = |cluster: &Cluster, store| {
        let store = cluster.store(StoreId(store)).expect("it is there");
        store.peer(RegionId(10)).map(sim::raftstore::PeerFsm::applied_index)
    };
    rig.until(30 * SECOND, |cluster| is_connected(cluster, 1, 2));
    rig.ask("stop store 2");
    rig.wait(20 * SECOND);
    assert!(!is_connected(&rig.cluster, 1, 2));
    rig.ask("start store 2");
    rig.until(15 * SECOND, |cluster| is_connected(cluster, 1, 2));
    rig.wait(5 * SECOND);
    assert_eq!(applied(&rig.cluster, 2), applied(&rig.cluster, 1));
}

/// Whether a store in this state is resolved, and connected to.
fn resolves(state: &str) -> bool {
    let mut rig = Rig::new(&pair(state), Release::V8_5_8.behaviors(), 1);
    rig.wait(5 * SECOND);
    is_connected(&rig.cluster, 1, 4) && verdicts(&rig, 1, 4).is_empty()
}

#[test]
fn test_resolve_store_state_up() {
    assert!(resolves(""));
}

#[test]
fn test_resolve_store_state_offline() {
    assert!(resolves("offline"));
}

#[test]
fn test_resolve_store_state_tombstone() {
    let mut rig = Rig::new(&pair("tombstone stopped"), Release::V8_5_8.behaviors(), 1);
    rig.wait(5 * SECOND);
    let lines = rig.lines(1, "resolve store address failed");
    assert_eq!(lines.len(), 1);
    assert!(lines[0].without_time().contains("[err=StoreTombstone(4)]"), "{}", lines[0]);
}

#[test]
fn test_resolve_store_with_not_found_err() {
    let text = "max-replicas 2\nstore 1 tikv address 10.0.0.1:20160\n\
                store 2 tikv address 10.0.0.2:20160\n\
                region 10 keys .. leader 1 voters 1 2 learners 4";
    let verdict = |release: Release| {
        let mut rig = Rig::new(text, release.behaviors(), 1);
        rig.wait(SECOND);
        let [(GetStoreError::NotFound, verdict)] = verdicts(&rig, 1, 4)[..] else {
            panic!("{release}: it asks once in the first second");
        };
        verdict
    };
    assert_eq!(verdict(Release::Master), ResolveVerdict::RetryWarned);
    assert_eq!(verdict(Release::V8_5_8), ResolveVerdict::RetryWarned);
    assert_eq!(verdict(Release::V8_5_7), ResolveVerdict::Blacklisted);
    assert_eq!(verdict(Release::V9_0_0Beta1), ResolveVerdict::Blacklisted);
    for release in [Release::V8_5_5, Release::V7_5_0, Release::V6_5_0] {
        assert_eq!(verdict(release), ResolveVerdict::RetryLoud, "{release}");
    }
}

/// A peer whose messages cannot be sent hears so: a snapshot that is dropped with its queue counts
/// as failed, and is sent anew once the store answers.
#[test]
fn a_snapshot_that_is_dropped_counts_as_failed_and_is_sent_again() {
    let text = format!("{STORES}\nregion 10 keys .. leader 1 voters 1 2 3\n    missing 3");
    let mut rig = Rig::new(&text, Release::V8_5_8.behaviors(), 1);
    rig.wait(100);
    let region = |cluster: &Cluster| {
        cluster.store(StoreId(3)).and_then(|s| s.peer(RegionId(10)).map(|p| p.region().peers.len()))
    };
    rig.until(2 * MINUTE, |cluster| region(cluster) == Some(3));
    assert_eq!(rig.cluster.dead_peers(), []);
}
