//! Small clusters for tests. They are public because the tests of `view` use them, too.

use sim::sorted::{SortedMap, SortedSet};

use sim::ids::{MINUTE, SECOND};
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::store::{Engine, StoreMeta, StoreState};
use sim::{
    AddOperator, Cluster, Command, Millis, PdCommand, PeerId, RecoveryOptions, RegionId, Release,
    Setup, StoreId, TableId,
};

/// Three TiKV stores and TiFlash store 4, fifteen seconds after the start. Region 20 holds the rows
/// of table `test.t`, and has a learner on store 4.
pub fn healthy() -> Cluster {
    let setup = Setup {
        stores: (1..=4).map(store).collect(),
        regions: vec![region(10, false), region(20, true)],
        tables: vec![TableSetup {
            id: TableId(45),
            name: "test.t".into(),
            tiflash_replicas: 1,
            available: true,
        }],
        max_replicas: 3,
        ..Setup::default()
    };
    let behaviors = Release::V8_5_2.behaviors();
    let mut cluster = Cluster::new(&setup, behaviors, 1).expect("the setup is sound");
    cluster.advance(Millis(15 * SECOND));
    cluster
}

/// The [`healthy`] cluster, twelve minutes after TiFlash store 4 stopped.
pub fn learner_lost() -> Cluster {
    let mut cluster = healthy();
    apply(&mut cluster, Command::StopStores(vec![StoreId(4)]));
    cluster.advance(Millis(15 * SECOND + 12 * MINUTE));
    cluster
}

/// The [`learner_lost`] cluster, after an unsafe recovery has begun to remove store 4.
pub fn tombstones() -> Cluster {
    let mut cluster = learner_lost();
    apply(
        &mut cluster,
        Command::Pd(PdCommand::RemoveFailedStores {
            stores: vec![StoreId(4)],
            auto_detect: false,
            timeout_s: None,
            options: RecoveryOptions::default(),
        }),
    );
    cluster
}

/// The [`healthy`] cluster, with an operator that removes the learner.
pub fn removal_asked() -> Cluster {
    let mut cluster = healthy();
    let (region, store) = (RegionId(20), StoreId(4));
    apply(&mut cluster, Command::from(AddOperator::RemovePeer { region, store }));
    cluster
}

/// Compares an answer with its golden file. With `UPDATE_EXPECT` set, rewrites the file instead.
#[cfg(test)]
pub(crate) fn assert_golden(name: &str, answer: &str) {
    let path = format!("{}/src/answer/golden/{name}", env!("CARGO_MANIFEST_DIR"));
    expect_test::expect_file![path].assert_eq(&format!("{answer}\n"));
}

fn apply(cluster: &mut Cluster, command: Command) {
    cluster.apply(&command).expect("the command is valid");
}

/// A running store. Store 4 is TiFlash, and the zones alternate between `dc1` and `dc2`.
fn store(id: u64) -> StoreSetup {
    let (engine, port) = if id == 4 { (Engine::TiFlash, 3930) } else { (Engine::TiKv, 20160) };
    let zone = if id % 2 == 1 { "dc1" } else { "dc2" };
    StoreSetup {
        meta: StoreMeta {
            id: StoreId(id),
            engine,
            address: format!("10.0.0.{id}:{port}"),
            labels: SortedMap::from([("zone".to_owned(), zone.to_owned())]),
        },
        state: StoreState::Up,
        running: true,
        heartbeat_phase_ms: Some(2_000 + id * 100),
    }
}

/// With `is_table`, the Region of table 45's rows, which has a TiFlash learner. Otherwise, the
/// Region of all keys before them.
fn region(id: u64, is_table: bool) -> RegionSetup {
    let record_prefix = Key::record_prefix(TableId(45));
    let (start, end) = if is_table {
        (record_prefix, Key::table_prefix(TableId(46)))
    } else {
        (Key::default(), record_prefix)
    };
    let peer = |store: u64| Peer {
        id: PeerId(id + store),
        store: StoreId(store),
        role: if store == 4 { PeerRole::Learner } else { PeerRole::Voter },
    };
    RegionSetup {
        region: Region {
            id: RegionId(id),
            start,
            end,
            epoch: RegionEpoch { version: 3, conf_ver: 4 },
            peers: (1..=if is_table { 4 } else { 3 }).map(peer).collect(),
        },
        leader: Some(StoreId(1)),
        missing: SortedSet::new(),
        tombstones: SortedMap::new(),
        ahead: SortedMap::new(),
        size_mib: 96,
    }
}
