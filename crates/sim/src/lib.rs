//! A TiKV cluster as one deterministic machine: stores with their peers, PD, and TiDB's polling of
//! TiFlash replicas, on a simulated clock in milliseconds.
//!
//! # Terms
//!
//! TiKV cuts the key space into ranges, the *regions*. Each region is kept by several *peers*, each
//! on another *store* (a `tikv-server` process with its disk). The peers of a region agree on one
//! log of changes by Raft: one of them *leads*, and an entry is *committed* once a majority of the
//! *voters* has it on disk. Then each peer *applies* it to its data. A *learner* gets the log as
//! well but has no vote; all peers on TiFlash, the column store for analytics, are learners.
//!
//! A region's *epoch* has two counters: `conf_ver` grows when its members change, `version` when
//! its range changes by a split or merge. A request or message with an older epoch is refused.
//! *PD*, the placement driver, collects the leaders' heartbeats, knows the address of each store,
//! and tells leaders which members to add or remove.
//!
//! # One write
//!
//! A client inserts a row into a table, at a rate that [`Command::SetLoad`] has set.
//!
//! 1. `Cluster::dispatch` takes the client's next request from the event queue, and
//!    `Clients::handle_request_due` looks up the region and its leader: in the client's cache, else
//!    at PD.
//! 2. `Store::serve` on the leader's store finds the peer. It answers NotLeader or EpochNotMatch if
//!    the client's cache was outdated; else it proposes an entry to raft-rs.
//! 3. `PeerFsm::handle_ready` does what raft-rs asks for: it sends the entry to the other peers,
//!    and writes it to its own log.
//! 4. `RaftClient::send` passes each message to the network, which schedules its arrival after the
//!    latency of the link. A fault may delay or drop it.
//! 5. When it arrives, `Store::on_envelope` makes sure that it is for a peer that lives here.
//!    `PeerFsm::on_message` gives it to raft-rs; the peer writes the entry, and answers.
//! 6. With the answer that completes a majority, the leader's raft-rs reports the entry as
//!    committed. `PeerFsm::apply` counts the row, and the client is answered: [`ClientStats`]
//!    counts it.
//! 7. The other peers learn from the leader's next message that the entry is committed, and apply
//!    it too.
//!
//! # One failed address lookup
//!
//! Store 502 was given up, and PD's record of it erased, but a region still has a peer there. This
//! is what tikv#18440 is about.
//!
//! 1. The region's leader on store 5 sends a heartbeat to each member. `RaftClient::send` has no
//!    connection to store 502, so it queues the message and starts a task that connects.
//! 2. The task asks for the address.
//!    [`ResolverCache::resolve`](raft_client::ResolverCache::resolve) has no entry younger than a
//!    minute, so `RaftClient::ask_pd` asks PD.
//! 3. `Pd::get_store` has no record of the store, and answers "invalid store ID 502, not found".
//! 4. `RaftClient::on_resolve_failed` drops the queue, and the leader's raft-rs hears that the
//!    member is unreachable. What comes next differs by release, see
//!    [`NotFound`](release::NotFound): most ask again every five seconds, for ever; 8.5.7 never
//!    asks again, even if the store is only late to register.
//! 5. Each failure is an event, [`EventKind::ResolveFailed`]. Its causes lead back to the erased
//!    record and to the recovery that left the peer a member.
//!
//! # What is real
//!
//! The consensus is real. Every peer is a `RawNode` of the crate `raft`, the library that TiKV
//! links; elections, replication, snapshots, learners and joint configuration changes happen as
//! they do there. The rest is modelled, after TiKV's and PD's sources as each item names them: the
//! life of peers and stores, the raft client with its address cache and blacklist, hibernation,
//! force leader and the plans of unsafe recovery; PD's records, placement rules, checker, operators
//! and unsafe recovery controller; TiDB's `SET TIFLASH REPLICA` and the poll behind AVAILABLE.
//!
//! Left out are keys and values (a write is only a log entry that adds to a row count), the Raft
//! group of PD's own members, and most of TiDB. FIDELITY.md has the whole list.
//!
//! # Using it
//!
//! A [`Cluster`] is built from a [`Setup`], the [`ReleaseBehaviors`] of a [`Release`], and a seed.
//! It changes in two ways only: [`Cluster::apply`] carries out a [`Command`] or refuses it with a
//! [`Refusal`]; [`Cluster::advance`] lets time pass (its variants do so in slices). Both return
//! the [`Event`]s that happened, each with its causes. The same seed, setup, behaviors and commands
//! give the same run, bit by bit, natively and in wasm, as [`Cluster::fingerprint`] shows.
//!
//! Here one Region has a voter on each of three stores. It survives the loss of its leader, but not
//! that of a second store:
//!
//! ```
//! use sim::ids::MINUTE;
//! use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
//! use sim::setup::{RegionSetup, StoreSetup};
//! use sim::store::{Engine, StoreMeta, StoreState};
//! use sim::{Cluster, Command, PeerId, RegionId, Release, Setup, StoreId};
//!
//! let mut setup = Setup { max_replicas: 3, ..Setup::default() };
//! let mut peers = Vec::new();
//! for id in [1, 2, 3].map(StoreId) {
//!     let address = StoreMeta::default_address(id, Engine::TiKv);
//!     let meta = StoreMeta { id, engine: Engine::TiKv, address, labels: Default::default() };
//!     let state = StoreState::Up;
//!     setup.stores.push(StoreSetup { meta, state, running: true, heartbeat_phase_ms: None });
//!     peers.push(Peer { id: PeerId(10 + id.0), store: id, role: PeerRole::Voter });
//! }
//! let region = RegionId(10);
//! let epoch = RegionEpoch { version: 1, conf_ver: 1 };
//! setup.regions.push(RegionSetup {
//!     // Empty keys stand for the whole key space.
//!     region: Region { id: region, start: Key::default(), end: Key::default(), epoch, peers },
//!     leader: Some(StoreId(1)),
//!     missing: Default::default(),
//!     tombstones: Default::default(),
//!     ahead: Default::default(),
//!     size_mib: 96,
//! });
//!
//! let seed = 1;
//! let behaviors = Release::V8_5_8.behaviors();
//! let mut cluster = Cluster::new(&setup, behaviors, seed).expect("a sound setup");
//! cluster.advance(cluster.now().after(MINUTE));
//! assert_eq!(cluster.leader_of(region).map(|peer| peer.store()), Some(StoreId(1)));
//!
//! // The other two voters are a majority, and elect one of them.
//! cluster.apply(&Command::StopStores(vec![StoreId(1)])).expect("store 1 runs");
//! cluster.advance(cluster.now().after(MINUTE));
//! let leader = cluster.leader_of(region).expect("there was an election").store();
//! assert_ne!(leader, StoreId(1));
//!
//! // The last voter cannot win an election alone.
//! cluster.apply(&Command::StopStores(vec![leader])).expect("the leader's store runs");
//! cluster.advance(cluster.now().after(MINUTE));
//! assert!(cluster.leader_of(region).is_none());
//! ```
//!
//! The crate `scenario` reads a [`Setup`] and its commands from a few lines of text.
//!
//! # Where things are
//!
//! The folders are layers: each imports only those before it, except that [`pd`] and `tikv` do not
//! know each other. They are best read in this order:
//!
//! - `base`: ids, regions, stores, and what differs by release;
//! - `proto`: commands, events and messages, as data;
//! - `runtime`: the clock, the network and the machines;
//! - [`pd`]: Placement Driver;
//! - `tikv`: a store with its peers, and the raft client that sends their messages;
//! - [`tidb`]: tables, their TiFlash replicas, and clients;
//! - [`health`]: the rules that judge a cluster, simulated or real;
//! - `cluster`: all of them together.

mod base;
mod proto;
mod runtime;
pub mod pd;
mod tikv;
pub mod tidb;
pub mod health;
mod cluster;

pub use base::{
    calendar, disk, ids, label_levels, limits, location, prng, region, release, sorted, store,
};
pub use cluster::{invariants, monitor};
pub use proto::{
    command, config_error, decision, event, fault, file, host, message, placement, policy,
    recorded, refusal, replication, setting, setup, tiup,
};
pub use tidb::clients;
pub use tikv::{raft_client, raftstore};

pub use base::behavior_reader::{BehaviorReader, EquivalentBehaviors};
pub use base::ids::{EventId, Millis, PdMemberId, PeerId, RegionId, StoreId, TableId};
pub use base::release::{Release, ReleaseBehaviors};
pub use base::version::Version;
pub use cluster::{
    Cluster, DeadReason, Host, MessageReplay, NodeLog, PdNames, Places, Replay, Tiup, TiupJob,
};
pub use proto::command::{
    AddOperator, Command, Halt, PdCommand, RecoveryOptions, Scheduler, SplitPoints, TableCommand,
};
pub use proto::command::{ClientRequest, TableScope, TiflashChange, TikvTest};
pub use proto::event::{Event, EventKind};
pub use proto::refusal::Refusal;
pub use proto::setting::{ScheduleConfig, Setting};
pub use proto::setup::{Setup, SetupError};
pub use runtime::client_stats::{ClientStats, DiscardedWrites};
pub use runtime::recorder::{MAX_RECORDED_MESSAGES, Recording};
pub use runtime::traffic;
pub use runtime::write_outages::{SLOW_WRITE_MS, WriteOutage};
pub use tidb::clients::Clients;
