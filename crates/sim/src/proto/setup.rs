//! The initial state of a simulated cluster. It need not be a fresh cluster: a setup can describe
//! any stores, regions, epochs, peers and tombstones.

use crate::base::sorted::{SortedMap, SortedSet, StableSort};

use crate::base::disk::TIB;
use crate::base::ids::{PdMemberId, PeerId, RegionId, StoreId, TableId};
use crate::base::location::{Labels, host_and_port};
use crate::base::region::{PeerRole, Region};
use crate::base::store::{Engine, StoreMeta, StoreState};
use crate::proto::placement::Rule;

/// The interval of store heartbeats, which a heartbeat phase must stay below.
const HEARTBEAT_PHASE_LIMIT_MS: u64 = 10_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Setup {
    pub stores: Vec<StoreSetup>,
    pub regions: Vec<RegionSetup>,
    pub tables: Vec<TableSetup>,
    /// PD's `max-replicas`: the count of the default placement rule.
    pub max_replicas: u64,
    /// The cores of each TiKV machine; 0 if unspecified. From 8.5.4 on, they decide how many
    /// connections two stores keep: one with fewer than 16, as on the machines of tikv#18440.
    pub cores: u64,
    /// TiKV's `raftstore.raft-log-gc-count-limit`, if it is set: at this many entries a leader
    /// compacts its log even if a member lacks them, which then needs a snapshot.
    pub raft_log_gc_count_limit: Option<u64>,
    /// The capacities of disks. Other stores have [`Setup::default_capacity_mib`].
    pub capacities_mib: SortedMap<StoreId, u64>,
    /// PD's `location-labels`, the widest first.
    pub location_labels: Vec<String>,
    /// How many members PD has, if it is specified. See [`Setup::pd_member_count`].
    pub pd_members: Option<u64>,
    /// Where members of PD are. The others fail with no store.
    pub pd_places: SortedMap<PdMemberId, PdPlace>,
    /// Whether the screen calls the stores and the members of PD by their hosts.
    pub names_hosts: bool,
    /// Whether the Regions only stand for the many more of a real cluster. The simulation does not
    /// use this. The screen then says when a failure is survived only by luck.
    pub is_sample: bool,
}

/// Where a member of PD is, and what it is called. Recorded commands still call it `pd-N`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PdPlace {
    /// The `host:port` that takes the place of `pd-N:2379`.
    pub address: Option<String>,
    /// Its `name` in PD, if the user has given it one.
    pub name: Option<String>,
    pub labels: Labels,
}

impl PdPlace {
    pub fn host(&self) -> Option<&str> {
        let (host, _port) = host_and_port(self.address.as_ref()?);
        Some(host)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreSetup {
    pub meta: StoreMeta,
    /// The store's state in PD.
    pub state: StoreState,
    /// Whether its process runs. A stopped store was last heard from long ago.
    pub running: bool,
    /// When it sends its first store heartbeat, in milliseconds below 10,000; drawn from the seed
    /// where absent. Then every 10 s.
    pub heartbeat_phase_ms: Option<u64>,
}

/// A region at the start of a run. Every member has an initialised peer on its store with the same
/// log, unless named in `missing`, `tombstones` or `ahead`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionSetup {
    /// Range, epoch and members.
    pub region: Region,
    /// The store whose peer campaigns at once. Without one the peers elect a leader by themselves.
    pub leader: Option<StoreId>,
    /// Members' stores that hold no peer (the data is gone, or never arrived).
    pub missing: SortedSet<StoreId>,
    /// Peers that were destroyed here earlier: the store's disk remembers the id.
    pub tombstones: SortedMap<StoreId, PeerId>,
    /// How many extra writes the peers on these stores have in their logs. The writes that a quorum
    /// has count as committed and acknowledged to their clients.
    pub ahead: SortedMap<StoreId, u64>,
    pub size_mib: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableSetup {
    /// Its id, as in its keys.
    pub id: TableId,
    /// `db.name`.
    pub name: String,
    /// TiFlash replicas wanted; 0 for none.
    pub tiflash_replicas: u64,
    /// AVAILABLE at the start.
    pub available: bool,
}

/// Why a cluster cannot be built as asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetupError {
    DuplicateStore(StoreId),
    DuplicateAddress(StoreId, StoreId),
    DuplicateRegion(RegionId),
    DuplicatePeer(PeerId),
    /// Two tables have the same id or name.
    DuplicateTable(TableId),
    EmptyRange(RegionId),
    Overlap(RegionId, RegionId),
    TwoPeersOnStore(RegionId, StoreId),
    VoterOnTiFlash(RegionId, StoreId),
    NoVoter(RegionId),
    /// The leader named is not a voter with a peer on a running store.
    LeaderCannotLead(RegionId, StoreId),
    NoTikvStore,
    /// `max_replicas` is 0.
    NoReplicas,
    /// A heartbeat phase of 10 s or more.
    HeartbeatPhase(StoreId),
}

impl RegionSetup {
    /// How many of the writes in [`RegionSetup::ahead`] are committed: a majority of the voters has
    /// them, in a joint state a majority of both configurations.
    pub fn committed(&self) -> u64 {
        // The count for one configuration. In a joint state the new one leaves out the demoting
        // voters, and the old one the incoming voters; otherwise the two are the same.
        let committed_without = |left_out: PeerRole| {
            let voters = self.region.peers.iter().filter(|peer| match peer.role {
                PeerRole::Voter => true,
                PeerRole::Learner => false,
                role @ (PeerRole::IncomingVoter | PeerRole::DemotingVoter) => role != left_out,
            });
            let writes = voters.map(|voter| self.ahead.get(&voter.store).copied().unwrap_or(0));
            let mut writes: Vec<u64> = writes.collect();
            // A majority has as many as the median voter: with 5, 3 and 0 writes, 3 are committed.
            writes.stable_sort_by(|a, b| b.cmp(a));
            writes.get(writes.len() / 2).copied().unwrap_or(0)
        };
        committed_without(PeerRole::DemotingVoter).min(committed_without(PeerRole::IncomingVoter))
    }
}

impl Setup {
    /// How many members PD has at the start.
    pub fn pd_member_count(&self) -> u64 {
        self.pd_members.unwrap_or(PdMemberId::USUAL.len() as u64)
    }

    /// The members of PD at the start.
    pub fn pd_member_ids(&self) -> Vec<PdMemberId> {
        (1..=self.pd_member_count()).map(PdMemberId).collect()
    }

    /// The address of a member of PD for clients, by which TiUP knows it.
    pub fn pd_address(&self, member: PdMemberId) -> String {
        let address = self.pd_places.get(&member).and_then(|place| place.address.clone());
        address.unwrap_or_else(|| member.address())
    }

    /// The stores of an engine that can take replicas at the start.
    pub fn usable_stores(&self, engine: Engine) -> Vec<&StoreMeta> {
        let is_usable = |store: &&StoreSetup| {
            store.meta.engine == engine && store.running && store.state == StoreState::Up
        };
        self.stores.iter().filter(is_usable).map(|store| &store.meta).collect()
    }

    /// The placement rule `pd/default` at the start.
    pub fn default_rule(&self) -> Rule {
        let location_labels = self.location_labels.clone();
        Rule { location_labels, ..Rule::pd_default(self.max_replicas) }
    }

    /// 1 TiB, doubled until a replica of every Region would take at most half of it. A cluster
    /// that says nothing about disks never runs short of space.
    pub fn default_capacity_mib(&self) -> u64 {
        let data_mib: u64 = self.regions.iter().map(|region| region.size_mib).sum();
        (2 * data_mib).next_power_of_two().max(TIB)
    }

    /// Checks that a cluster can be built from this setup.
    ///
    /// # Errors
    /// The first problem found.
    pub fn check(&self) -> Result<(), SetupError> {
        if self.max_replicas == 0 {
            return Err(SetupError::NoReplicas);
        }
        if self.stores.iter().all(|store| store.meta.engine != Engine::TiKv) {
            return Err(SetupError::NoTikvStore);
        }
        self.check_stores()?;
        self.check_tables()?;

        // Region IDs and peer IDs must be unique in the whole cluster.
        let mut ids = SortedSet::new();
        let mut peers = SortedSet::new();
        for setup in &self.regions {
            if !ids.insert(setup.region.id) {
                return Err(SetupError::DuplicateRegion(setup.region.id));
            }
            for peer in &setup.region.peers {
                if !peers.insert(peer.id) {
                    return Err(SetupError::DuplicatePeer(peer.id));
                }
            }
            self.check_region(setup)?;
        }
        self.check_ranges()
    }

    /// Checks for duplicate IDs and addresses. A Tombstone's address may be in use again.
    fn check_stores(&self) -> Result<(), SetupError> {
        let mut ids = SortedSet::new();
        let mut addresses = SortedMap::new();
        for store in &self.stores {
            let id = store.meta.id;
            if !ids.insert(id) {
                return Err(SetupError::DuplicateStore(id));
            }
            if store.heartbeat_phase_ms.unwrap_or(0) >= HEARTBEAT_PHASE_LIMIT_MS {
                return Err(SetupError::HeartbeatPhase(id));
            }
            if store.state != StoreState::Tombstone
                && let Some(other) = addresses.insert(&store.meta.address, id)
            {
                return Err(SetupError::DuplicateAddress(other, id));
            }
        }
        Ok(())
    }

    /// Checks that no two tables have the same ID or name.
    fn check_tables(&self) -> Result<(), SetupError> {
        let mut ids = SortedSet::new();
        let mut names = SortedSet::new();
        for table in &self.tables {
            if !ids.insert(table.id) || !names.insert(&table.name) {
                return Err(SetupError::DuplicateTable(table.id));
            }
        }
        Ok(())
    }

    /// Checks one region's key range, members and initial leader.
    fn check_region(&self, setup: &RegionSetup) -> Result<(), SetupError> {
        let region = &setup.region;
        // An empty end key is unbounded.
        if !region.end.is_empty() && region.end <= region.start {
            return Err(SetupError::EmptyRange(region.id));
        }

        let mut stores = SortedSet::new();
        for peer in &region.peers {
            if !stores.insert(peer.store) {
                return Err(SetupError::TwoPeersOnStore(region.id, peer.store));
            }
            let engine = self.store(peer.store).map(|store| store.meta.engine);
            if peer.role != PeerRole::Learner && engine == Some(Engine::TiFlash) {
                return Err(SetupError::VoterOnTiFlash(region.id, peer.store));
            }
        }

        if !region.peers.iter().any(|peer| peer.role != PeerRole::Learner) {
            return Err(SetupError::NoVoter(region.id));
        }
        if let Some(store) = setup.leader
            && !self.can_lead(setup, store)
        {
            return Err(SetupError::LeaderCannotLead(region.id, store));
        }
        Ok(())
    }

    fn can_lead(&self, setup: &RegionSetup, store: StoreId) -> bool {
        let is_voter =
            setup.region.peer_on(store).is_some_and(|peer| peer.role != PeerRole::Learner);
        let has_data = !setup.missing.contains(&store) && !setup.tombstones.contains_key(&store);
        is_voter && has_data && self.store(store).is_some_and(|store| store.running)
    }

    /// Checks that no two regions overlap.
    fn check_ranges(&self) -> Result<(), SetupError> {
        let mut regions: Vec<&Region> = self.regions.iter().map(|setup| &setup.region).collect();
        regions.stable_sort_by(|a, b| a.start.cmp(&b.start).then(a.id.cmp(&b.id)));
        match regions.windows(2).find(|pair| pair[0].overlaps(pair[1])) {
            Some(pair) => Err(SetupError::Overlap(pair[0].id, pair[1].id)),
            None => Ok(()),
        }
    }

    fn store(&self, id: StoreId) -> Option<&StoreSetup> {
        self.stores.iter().find(|store| store.meta.id == id)
    }
}
