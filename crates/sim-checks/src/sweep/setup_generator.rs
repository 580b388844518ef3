//! Generates random clusters. The order of the random draws defines each seed's cluster.

use sim::prng::Prng;
use sim::sorted::{SortedMap, SortedSet};

use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::store::{Engine, StoreMeta, StoreState};
use sim::{PeerId, RegionId, Setup, StoreId, TableId};

/// The initial health of a generated cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InitialHealth {
    /// Anything that a setup can express: stores that are Tombstones or stopped, members that are
    /// missing or destroyed, regions that cross the boundaries of tables.
    Anything,
    /// Healthy, so that every later problem is due to the run.
    Healthy,
}

pub(super) struct SetupGenerator<'a> {
    pub(super) prng: &'a mut Prng,
    pub(super) health: InitialHealth,
}

impl SetupGenerator<'_> {
    pub(super) fn setup(mut self) -> Setup {
        let stores = self.stores();
        let tables = self.tables(count_stores(&stores, Engine::TiFlash));
        let max_replicas = self.prng.between(1, count_stores(&stores, Engine::TiKv).min(5));
        let regions = self.regions(&stores, &tables, max_replicas);
        Setup { stores, regions, tables, max_replicas, ..Setup::default() }
    }

    /// Two to six TiKV stores, and enough TiFlash stores for at least three stores in all.
    fn stores(&mut self) -> Vec<StoreSetup> {
        let tikv = self.prng.between(2, 6);
        let max_tiflash = match self.health {
            InitialHealth::Anything => 2,
            InitialHealth::Healthy => 3,
        };
        let tiflash = self.prng.between(3_u64.saturating_sub(tikv), max_tiflash);
        let tikv = (1..=tikv).map(|id| (StoreId(id), Engine::TiKv));
        let tiflash = (1..=tiflash).map(|id| (StoreId(100 + id), Engine::TiFlash));
        tikv.chain(tiflash).map(|(id, engine)| self.store(id, engine)).collect()
    }

    /// A store in a random zone. Unless the cluster is healthy, it is sometimes Offline, a
    /// Tombstone or stopped.
    fn store(&mut self, id: StoreId, engine: Engine) -> StoreSetup {
        let zone = self.prng.one_of(&["dc1", "dc2"]).to_string();
        let (state, running) = match self.health {
            InitialHealth::Healthy => (StoreState::Up, true),
            InitialHealth::Anything => {
                let state = match self.prng.between(1, 40) {
                    1 => StoreState::Offline,
                    2 => StoreState::Tombstone,
                    _ => StoreState::Up,
                };
                (state, state != StoreState::Tombstone && !self.prng.once_in(30))
            }
        };
        let address = format!("10.0.0.{id}:20160");
        let labels = SortedMap::from([("zone".to_string(), zone)]);
        StoreSetup {
            meta: StoreMeta { id, engine, address, labels },
            state,
            running,
            heartbeat_phase_ms: self.prng.once_in(2).then(|| self.prng.between(0, 9_999)),
        }
    }

    /// A few tables, each with at most `tiflash` TiFlash replicas.
    fn tables(&mut self, tiflash: u64) -> Vec<TableSetup> {
        let count = match self.health {
            InitialHealth::Anything => self.prng.between(1, 4),
            InitialHealth::Healthy => self.prng.between(1, 3),
        };
        let table = |id| TableSetup {
            id: TableId(id),
            name: format!("test.t{id}"),
            tiflash_replicas: self.prng.between(0, tiflash),
            available: self.prng.once_in(2),
        };
        (45..45 + count).map(table).collect()
    }

    /// The start keys of the regions. In a healthy cluster each table's rows have regions of their
    /// own, as TiDB splits them when it creates the table.
    fn start_keys(&mut self, tables: &[TableSetup]) -> Vec<Key> {
        let mut optional = SortedSet::new();
        let mut needed = SortedSet::from([Key::default()]);
        for table in tables {
            let bounds = [Key::table_prefix(table.id), Key::record_prefix(table.id)];
            match self.health {
                InitialHealth::Anything => optional.extend(bounds),
                InitialHealth::Healthy => {
                    needed.extend(bounds);
                    needed.insert(Key::table_prefix(TableId(table.id.0 + 1)));
                }
            }
            optional.extend([1_000, 2_000].map(|row| Key::record(table.id, row)));
        }

        let optional: Vec<Key> = optional.into_iter().collect();
        let max_optional = match self.health {
            InitialHealth::Anything => 11,
            InitialHealth::Healthy => 4,
        };
        let count = self.prng.between(0, max_optional) as usize;
        needed.extend(self.prng.some_of(&optional, count));
        needed.into_iter().collect()
    }

    /// Regions that cover all keys, each with `max_replicas` voters and its table's TiFlash
    /// learners.
    fn regions(
        &mut self,
        stores: &[StoreSetup],
        tables: &[TableSetup],
        max_replicas: u64,
    ) -> Vec<RegionSetup> {
        let starts = self.start_keys(tables);
        let ends: Vec<Key> = starts.iter().skip(1).cloned().chain([Key::default()]).collect();
        let mut regions = Vec::new();
        for ((start, end), number) in starts.into_iter().zip(ends).zip(1..) {
            // In a healthy cluster only the regions with a table's rows have TiFlash learners.
            let has_rows = |table: &&TableSetup| start >= Key::record_prefix(table.id);
            let table = tables.iter().find(|table| start.table() == Some(table.id));
            let table = match self.health {
                InitialHealth::Anything => table,
                InitialHealth::Healthy => table.filter(has_rows),
            };
            let learners = table.map_or(0, |table| table.tiflash_replicas);

            // The gap between region ids leaves room for the peers' ids.
            let id = RegionId(1_000 + 20 * number);
            let peers = self.peers(id.0, stores, max_replicas, learners);
            let version = self.prng.between(1, 90);
            let conf_ver = self.prng.between(1, 30);
            let epoch = RegionEpoch { version, conf_ver };
            regions.push(self.region(Region { id, start, end, epoch, peers }, stores));
        }
        regions
    }

    /// Voters on random TiKV stores and learners on random TiFlash stores. Their ids follow the
    /// region's id.
    fn peers(
        &mut self,
        region_id: u64,
        stores: &[StoreSetup],
        voters: u64,
        learners: u64,
    ) -> Vec<Peer> {
        let stores_of = |engine| -> Vec<StoreId> {
            let matching = stores.iter().filter(|store| store.meta.engine == engine);
            matching.map(|store| store.meta.id).collect()
        };
        let voters = self.prng.some_of(&stores_of(Engine::TiKv), voters as usize);
        let learners = self.prng.some_of(&stores_of(Engine::TiFlash), learners as usize);
        let voters = voters.into_iter().map(|store| (store, PeerRole::Voter));
        let learners = learners.into_iter().map(|store| (store, PeerRole::Learner));
        let members = voters.chain(learners).zip(1..);
        members
            .map(|((store, role), number)| Peer { id: PeerId(region_id + number), store, role })
            .collect()
    }

    /// A region's initial state: usually with a leader and, unless the cluster is healthy,
    /// sometimes with a member that is missing or destroyed on its store.
    fn region(&mut self, region: Region, stores: &[StoreSetup]) -> RegionSetup {
        let is_running =
            |peer: &&Peer| stores.iter().any(|store| store.meta.id == peer.store && store.running);
        let is_voter = |peer: &&Peer| peer.role == PeerRole::Voter;
        let can_lead: Vec<StoreId> = region
            .peers
            .iter()
            .filter(is_voter)
            .filter(is_running)
            .map(|peer| peer.store)
            .collect();
        let has_leader = !can_lead.is_empty() && !self.prng.once_in(4);
        let leader = has_leader.then(|| self.prng.one_of(&can_lead));

        let mut missing = SortedSet::new();
        let mut tombstones = SortedMap::new();
        if self.health == InitialHealth::Anything {
            for peer in region.peers.iter().filter(|peer| leader != Some(peer.store)) {
                match self.prng.between(1, 30) {
                    1 => drop(missing.insert(peer.store)),
                    2 => drop(tombstones.insert(peer.store, peer.id)),
                    _ => {}
                }
            }
        }
        let size_mib = self.prng.between(0, 200);
        RegionSetup { region, leader, missing, tombstones, ahead: SortedMap::new(), size_mib }
    }
}

fn count_stores(stores: &[StoreSetup], engine: Engine) -> u64 {
    stores.iter().filter(|store| store.meta.engine == engine).count() as u64
}
