//! Benchmarks of the simulation, for `cargo xtask bench`. Each line of output is a row's name and
//! its measurement, with a tab between. Arguments choose some of the [`PARTS`] by name.
//!
//! The baseline is a bare loop over raft-rs that passes as many messages as the simulated cluster.
//! The ratio of the two, measured in turn in one process, is the simulation's overhead.

#![expect(clippy::print_stdout, reason = "a bench prints what it measured")]
#![expect(clippy::disallowed_types, reason = "a bench measures time")]

use sim::sorted::{SortedMap, SortedSet};
use std::collections::VecDeque;
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use cpu_time::ProcessTime;
use explore::{Comparison, ExploreProgress, Host, OneCore, Rerun, Search, SearchGoal};
use raft::eraftpb::{ConfState, Message};
use raft::storage::MemStorage;
use raft::{Config, RawNode};
use scenario::{Run, SavedRun, library};
use sim::ids::{MINUTE, SECOND};
use sim::prng::Prng;
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::store::{Engine, StoreMeta, StoreState};
use sim::{Cluster, Command, Millis, PeerId, RegionId, Release, Setup, StoreId, TableId};
use sim_checks::bench_workload::ten_minutes;

/// How often each benchmark is repeated; the median counts.
const RUNS: usize = 7;

const PARTS: [(&str, fn()); 5] = [
    ("incident", bench_incident),
    ("large", bench_large_cluster),
    ("stopped-store", bench_stopped_store),
    ("releases", bench_releases),
    ("tries", bench_search),
];

fn main() {
    let chosen: Vec<String> = std::env::args().skip(1).collect();
    for argument in &chosen {
        assert!(PARTS.iter().any(|(name, _)| name == argument), "no such part: {argument}");
    }
    for (name, measure_part) in PARTS {
        if chosen.is_empty() || chosen.iter().any(|argument| argument == name) {
            measure_part();
        }
    }
}

/// Measures ten minutes of tikv#18440 against the baseline.
fn bench_incident() {
    let messages = ten_minutes().delivered_messages();
    let mut simulated = Vec::new();
    let mut bare = Vec::new();
    for _ in 0..RUNS {
        simulated.push(time(|| drop(ten_minutes())));
        bare.push(time(|| bare_loop(30, 8, messages)));
    }
    let (simulated, bare) = (median(simulated), median(bare));
    let ratio = simulated.as_secs_f64() / bare.as_secs_f64();
    println!("incident\t{ratio:.2} x bare raft-rs ({messages} messages)");
    println!("native-ms\t{}", simulated.as_millis());
}

/// A host with one thread, which records the time until a comparison's first provisional answer.
struct FirstAnswerTimer {
    started_at: Instant,
    elapsed: OnceLock<Duration>,
}

impl Host for FirstAnswerTimer {
    fn report_progress(&self, progress: ExploreProgress<'_>) {
        if let ExploreProgress::LinePlayed(_) = progress {
            self.elapsed.get_or_init(|| self.started_at.elapsed());
        }
    }
}

/// Measures comparing all releases. It runs on one core, so that the figures do not depend on how
/// many a machine has.
fn bench_releases() {
    // One run is what `regionscope run tikv-18440` plays: both releases, to the incident's end.
    let incident = library::load("tikv-18440").expect("it is an incident");
    let one_run = || {
        let run = Run::from_releases(incident.clone(), &incident.releases, None);
        run.expect("the incident has a cluster").run_to_end();
    };
    let one_run_s = median((0..RUNS).map(|_| time(one_run)).collect()).as_secs_f64();
    let rerun = Rerun::from_saved(SavedRun::at_start(incident));
    let host = FirstAnswerTimer { started_at: Instant::now(), elapsed: OnceLock::new() };
    let processor_time = ProcessTime::now();
    let whole = time(|| drop(Comparison::from_rerun(&rerun, &host)));
    println!("releases-cpu\t{:.1} s", processor_time.elapsed().as_secs_f64());

    let provisional = *host.elapsed.get().expect("a line was played");
    for (row, elapsed) in [("releases", whole), ("releases-provisional", provisional)] {
        let seconds = elapsed.as_secs_f64();
        let runs = seconds / one_run_s;
        println!("{row}\t{runs:.0} x one run ({seconds:.1} s against {one_run_s:.2} s)");
    }
}

/// Measures the search for differences, on one core.
fn bench_search() {
    const TRIES: u64 = 960;
    let cluster = library::load(library::PLAYGROUND).expect("it is in the library");
    let goal = SearchGoal::Difference(Release::V8_5_2, Release::V8_5_8);
    let mut search = Search::new(cluster, goal, 1).expect("the playground has a cluster");
    let elapsed = time(|| {
        while search.tries() < TRIES {
            search.run_round(TRIES, &OneCore);
        }
    });
    println!("tries\t{:.0} a second, with its findings", TRIES as f64 / elapsed.as_secs_f64());
}

/// The baseline: runs bare Raft groups of `peers` nodes until they have passed `messages` messages.
fn bare_loop(groups: u64, peers: u64, messages: u64) {
    let mut groups: Vec<Group> = (0..groups).map(|_| Group::new(peers)).collect();
    let mut passed = 0;
    while passed < messages {
        for group in &mut groups {
            passed += group.run_second();
        }
    }
}

struct Group {
    nodes: Vec<RawNode<MemStorage>>,
    inbox: VecDeque<Message>,
}

impl Group {
    /// A group of `peers` voters whose first node has been elected.
    fn new(peers: u64) -> Group {
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let voters: Vec<u64> = (1..=peers).collect();
        let node = |id: &u64| {
            let config =
                Config { id: *id, election_tick: 10, heartbeat_tick: 2, ..Config::default() };
            let storage =
                MemStorage::new_with_conf_state(ConfState::from((voters.clone(), vec![])));
            RawNode::new(&config, storage, &logger).expect("the configuration is valid")
        };
        let mut group = Group { nodes: voters.iter().map(node).collect(), inbox: VecDeque::new() };
        group.nodes[0].campaign().expect("MsgHup is never refused");
        group.pass_messages();
        group
    }

    /// Simulates one second: a tick for each node and one write. Returns the messages passed.
    fn run_second(&mut self) -> u64 {
        for node in &mut self.nodes {
            node.tick();
        }
        let leader = self.nodes.iter_mut().find(|node| node.raft.state == raft::StateRole::Leader);
        if let Some(leader) = leader {
            leader.propose(Vec::new(), vec![b'w']).expect("a leader takes writes");
        }
        self.pass_messages()
    }

    /// Ticks one node, and passes the messages that follow, such as a leader's heartbeats.
    fn tick_node(&mut self, index: usize) {
        if self.nodes[index].tick() {
            self.pass_messages();
        }
    }

    /// Passes messages until there are none, and returns their number.
    fn pass_messages(&mut self) -> u64 {
        let mut passed = 0;
        loop {
            for node in &mut self.nodes {
                handle_ready(node, &mut self.inbox);
            }
            if self.inbox.is_empty() {
                return passed;
            }
            while let Some(message) = self.inbox.pop_front() {
                passed += 1;
                let node = &mut self.nodes[message.to as usize - 1];
                node.step(message).expect("all nodes know each other");
            }
        }
    }
}

/// Persists a node's `Ready`, and collects its messages.
fn handle_ready(node: &mut RawNode<MemStorage>, outbox: &mut VecDeque<Message>) {
    while node.has_ready() {
        let mut ready = node.ready();
        outbox.extend(ready.take_messages());
        let store = node.raft.raft_log.store.clone();
        store.wl().append(ready.entries()).expect("entries follow the log");
        if let Some(state) = ready.hs() {
            store.wl().set_hardstate(state.clone());
        }
        outbox.extend(ready.take_persisted_messages());
        let mut light = node.advance(ready);
        outbox.extend(light.take_messages());
        node.advance_apply();
    }
}

/// Measures 100 stores with 10,000 regions of five peers, a hundred of them written to. Then a
/// tenth of the regions with the same writes: the cost should follow the activity, not the size.
fn bench_large_cluster() {
    let kib_before = resident_kib();
    let (full_time, cluster) = two_minutes(10_000);
    let simulated = (2 * MINUTE / SECOND) as f64;
    let speed = simulated / full_time.as_secs_f64();
    println!("large\t{speed:.0} x real time, 100 regions written each second");
    println!("large-memory\t{} MB", (resident_kib() - kib_before) / 1024);
    drop(cluster);
    let (tenth_time, _) = two_minutes(1_000);
    let growth = full_time.as_secs_f64() / tenth_time.as_secs_f64();
    println!("growth\t{growth:.1} x the time of 1,000 regions");
}

/// How long two minutes of simulated load take with so many regions.
fn two_minutes(regions: u64) -> (Duration, Cluster) {
    let setup = large_setup(100, regions, 5);
    let mut cluster =
        Cluster::new(&setup, Release::V8_5_8.behaviors(), 1).expect("the ranges do not overlap");
    cluster.advance(Millis(MINUTE));
    let load = Command::SetLoad { tables: vec!["bench.hot".into()], writes_per_minute: 60 };
    cluster.apply(&load).expect("the table is there");
    let taken = time(|| {
        cluster.advance(Millis(3 * MINUTE));
    });
    (taken, cluster)
}

/// Measures how the cost of a store's failure grows from 2,000 to 20,000 regions. It needs a
/// release build: a debug build checks the invariants of the whole cluster after every message.
///
/// The budget is the growth of a bare loop with as many groups. That exceeds ten times too, once
/// the nodes no longer fit into the processor's cache.
fn bench_stopped_store() {
    print_growth("stopped-store", two_minutes_without_a_store);
    print_growth("shuffled-loop", shuffled_bare_loop);
}

/// Prints how much longer `measure` takes with 20,000 regions than with 2,000.
fn print_growth(row: &str, measure: fn(u64) -> Duration) {
    let [small_s, large_s] = [2_000, 20_000].map(|regions| measure(regions).as_secs_f64());
    println!("{row}\t{:.1} x ({large_s:.2} s against {small_s:.2} s)", large_s / small_s);
}

/// How long bare Raft groups of three nodes take for a minute without writes. Their nodes tick in
/// a shuffled order, since the timers of a cluster's peers do not follow their places in memory.
fn shuffled_bare_loop(groups: u64) -> Duration {
    const PEERS: usize = 3;
    const TICKS: usize = 60;

    let mut groups: Vec<Group> = (0..groups).map(|_| Group::new(PEERS as u64)).collect();
    let mut order: Vec<usize> = (0..groups.len() * PEERS).collect();
    let mut random = Prng::new(1);
    for last in (1..order.len()).rev() {
        order.swap(last, random.below(last + 1));
    }

    time(|| {
        for _ in 0..TICKS {
            for node in &order {
                groups[node / PEERS].tick_node(node % PEERS);
            }
        }
    })
}

/// How long two minutes take after one of six stores has stopped, with three voters in a region.
fn two_minutes_without_a_store(regions: u64) -> Duration {
    let setup = large_setup(6, regions, 3);
    let mut cluster =
        Cluster::new(&setup, Release::V8_5_8.behaviors(), 1).expect("the ranges do not overlap");
    cluster.advance(Millis(10 * SECOND));
    cluster.apply(&Command::StopStores(vec![StoreId(1)])).expect("the store runs");
    time(|| {
        cluster.advance(cluster.now().after(2 * MINUTE));
    })
}

/// A cluster whose regions have `voters` voters each, spread evenly over the stores.
fn large_setup(stores: u64, regions: u64, voters: u64) -> Setup {
    let store = |id| StoreSetup {
        meta: StoreMeta {
            id: StoreId(id),
            engine: Engine::TiKv,
            address: format!("10.0.{}.{}:20160", id / 250, id % 250),
            labels: SortedMap::from([("zone".to_string(), format!("dc{}", id % 3))]),
        },
        state: StoreState::Up,
        running: true,
        heartbeat_phase_ms: None,
    };
    let table = |id: u64, name: &str| TableSetup {
        id: TableId(id),
        name: name.to_string(),
        tiflash_replicas: 0,
        available: false,
    };
    let region = |index: u64| {
        let id = 1_000 + 10 * index;
        let peer = |number: u64| Peer {
            id: PeerId(id + number),
            store: StoreId((index * 7 + number * 13) % stores + 1),
            role: PeerRole::Voter,
        };
        // The first hundred regions are the hot table's.
        let (table, row) = if index < 100 { (1, index) } else { (2, index) };
        let start = Key::record(TableId(table), row);
        let end = match index {
            99 => Key::table_prefix(TableId(2)),
            _ => Key::record(TableId(table), row + 1),
        };
        let epoch = RegionEpoch { version: 5, conf_ver: 5 };
        let peers: Vec<Peer> = (1..=voters).map(peer).collect();
        RegionSetup {
            leader: Some(peers[0].store),
            region: Region { id: RegionId(id), start, end, epoch, peers },
            missing: SortedSet::new(),
            tombstones: SortedMap::new(),
            ahead: SortedMap::new(),
            size_mib: 96,
        }
    };
    Setup {
        stores: (1..=stores).map(store).collect(),
        regions: (0..regions).map(region).collect(),
        tables: vec![table(1, "bench.hot"), table(2, "bench.cold")],
        max_replicas: voters,
        ..Setup::default()
    }
}

fn time(f: impl FnOnce()) -> Duration {
    let start = Instant::now();
    f();
    start.elapsed()
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort_unstable();
    times[times.len() / 2]
}

/// This process's resident memory on Linux; 0 elsewhere.
fn resident_kib() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"));
    line.and_then(|line| line.trim().trim_end_matches(" kB").parse().ok()).unwrap_or(0)
}
