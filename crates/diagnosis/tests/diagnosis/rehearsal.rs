//! The rehearsal beside recoveries of whole clusters in the simulation: of random ones, with random
//! logs. What it calls "never" must not happen there, and what it calls "always" must.

use std::collections::{BTreeMap, BTreeSet};

use cluster_files::{LogPosition, Snapshot, Store};
use diagnosis::recovery::simulation::{
    Chance, LogCondition, RecoverySimulation, RegionForecast, TiflashRepair, simulate_recovery,
};
use sim::ids::{MINUTE, SECOND};
use sim::prng::Prng;
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreMeta, StoreState, StoreStatus};
use sim::{
    Cluster, Command, EventKind, Millis, PdCommand, PeerId, RecoveryOptions, RegionId, Release,
    Setup, StoreId, TableId,
};

use crate::samples::read;
use crate::{before, pasted, recorded, recoveries};

const RELEASES: [Release; 6] = [
    Release::V6_5_5,
    Release::V7_1_2,
    Release::V7_5_7,
    Release::V8_5_0,
    Release::V8_5_2,
    Release::V8_5_7,
];

/// Left over from an earlier recovery: a Tombstone, and a store whose record was erased.
const BURIED: StoreId = StoreId(50);
const ERASED: StoreId = StoreId(51);

/// Recoveries that PD itself carried out: where a Region has no member left on a failed store, the
/// rehearsal does not say that one always stays.
#[test]
fn members_that_always_stay_did_so_in_pd() {
    let mut removed = 0;
    for name in recoveries() {
        let before = before(&name);
        let after = recorded(&name, "region-after.json");
        let after = read(&[("region-after.json", after.as_bytes())]);
        let failed = before.silent_stores();
        let release = name.rsplit('-').next().and_then(Release::from_name);
        let release = release.expect("a folder is named after its release");
        let rehearsal =
            simulate_recovery(&before, &failed, release).expect("PD accepted the command");
        for region in &before.regions {
            let Some(after) = after.regions.iter().find(|other| other.id == region.id) else {
                continue;
            };
            let had = region.peers.iter().any(|peer| failed.contains(&peer.store));
            if had && !after.peers.iter().any(|peer| failed.contains(&peer.store)) {
                removed += 1;
                let outlook = rehearsal.forecast_region(&before, region).expect("it was simulated");
                assert_ne!(outlook.keeps_dead_peer, Chance::Always, "{name}, region {}", region.id);
            }
        }
    }
    assert!(removed > 0, "PD has removed no member: the recordings show nothing");
}

/// TiKV 8.5.2 and PD keep learners that are gone (tikv#18458, pd#9624), and before, the recovery
/// fails (tikv#18197): where TiFlash is ahead, 8.5.5 is the first release that heals it.
#[test]
fn tiflash_replicas_come_back_from_8_5_5_on() {
    let stores = r#"{"count":4,"stores":[
        {"store":{"id":1,"address":"a:1","state_name":"Up"},"status":{}},
        {"store":{"id":2,"address":"a:2","state_name":"Down"},"status":{}},
        {"store":{"id":3,"address":"a:3","state_name":"Down"},"status":{}},
        {"store":{"id":4,"address":"a:4","state_name":"Up",
                  "labels":[{"key":"engine","value":"tiflash"}]},"status":{}}]}"#;
    let regions = r#"{"count":1,"regions":[{"id":10,"start_key":"","end_key":"",
        "epoch":{"conf_ver":4,"version":1},"peers":[{"id":11,"store_id":1},{"id":12,"store_id":2},
            {"id":13,"store_id":3},{"id":14,"store_id":4,"role":1,"role_name":"Learner"}]}]}"#;
    let snapshot = pasted(&[stores, regions]);
    let failed = snapshot.silent_stores();
    let rehearse = |release| simulate_recovery(&snapshot, &failed, release).expect("PD accepts it");
    let if_ahead = Chance::Sometimes(LogCondition::TiflashAhead(vec![StoreId(4)]));
    assert_eq!(rehearse(Release::V6_5_5).fails, if_ahead);
    let on_8_5_2 = rehearse(Release::V8_5_2);
    let outlook =
        on_8_5_2.forecast_region(&snapshot, &snapshot.regions[0]).expect("it was simulated");
    assert_eq!((on_8_5_2.fails, outlook.tiflash_stuck), (Chance::Never, if_ahead));
    assert_eq!(outlook.tiflash_repair, TiflashRepair::ResetAndWait);
    assert_eq!(outlook.writes_lost, Chance::Sometimes(LogCondition::FailedStoresAhead));
    assert_eq!(outlook.force_leader_stores, [StoreId(1)]);
    let on_8_5_5 = rehearse(Release::V8_5_5);
    let outlook =
        on_8_5_5.forecast_region(&snapshot, &snapshot.regions[0]).expect("it was simulated");
    assert_eq!((on_8_5_5.fails, outlook.tiflash_stuck), (Chance::Never, Chance::Never));
}

/// A cluster that has lost stores, and how far its logs are.
struct Case {
    release: Release,
    snapshot: Snapshot,
    failed: BTreeSet<StoreId>,
    setup: Setup,
}

impl Case {
    fn of(seed: u64) -> Case {
        let mut prng = Prng::new(seed);
        let release = prng.one_of(&RELEASES);
        let replicas = prng.one_of(&[3, 3, 4, 5]);
        let (tikv, tiflash) = (prng.between(replicas, replicas + 4), prng.between(0, 3));
        let mut snapshot = Snapshot::default();
        let mut failed = BTreeSet::new();
        let all_tikv =
            (1..=tikv).map(|id| (StoreId(id), Engine::TiKv)).chain([(BURIED, Engine::TiKv)]);
        let all_tiflash = (101..=100 + tiflash).map(|id| (StoreId(id), Engine::TiFlash));
        for (id, engine) in all_tikv.chain(all_tiflash) {
            let is_dead = id == StoreId(2) || id != StoreId(1) && prng.once_in(2);
            if is_dead {
                failed.insert(id);
            }
            let address = StoreMeta::default_address(id, engine);
            let status = match is_dead {
                _ if id == BURIED => StoreStatus::Tombstone,
                true => StoreStatus::Down,
                false => StoreStatus::Up,
            };
            let store = Store {
                status: Some(status),
                version: release.name().to_owned(),
                ..Store::new(StoreMeta { id, engine, address, labels: SortedMap::new() })
            };
            snapshot.stores.insert(id, store);
        }
        let stores = snapshot.stores.iter().map(|(id, store)| StoreSetup {
            meta: store.meta.clone(),
            state: if *id == BURIED { StoreState::Tombstone } else { StoreState::Up },
            running: *id != BURIED && !failed.contains(id),
            heartbeat_phase_ms: None,
        });
        let mut setup =
            Setup { stores: stores.collect(), max_replicas: replicas, ..Setup::default() };
        let mut start = Key::default();
        for table in 1..=prng.between(1, 3) {
            let id = TableId(table);
            let tiflash_replicas = prng.between(0, tiflash);
            snapshot.tiflash_replicas.insert(id, tiflash_replicas);
            let (name, available) = (format!("test.t{id}"), tiflash_replicas > 0);
            setup.tables.push(TableSetup { id, name, tiflash_replicas, available });
            let rows = (1..prng.between(1, 8)).map(|row| Key::record(id, row * 1_000));
            let ends = std::iter::once(Key::record_prefix(id)).chain(rows);
            for (nth, end) in ends.chain([Key::table_prefix(TableId(table + 1))]).enumerate() {
                let learners = if nth == 0 { 0 } else { tiflash_replicas };
                let region = region(&mut prng, &snapshot, &setup, start, end.clone(), learners);
                setup.regions.push(region);
                start = end;
            }
        }
        setup.regions.push(region(&mut prng, &snapshot, &setup, start, Key::default(), 0));
        snapshot.regions = setup.regions.iter().map(|setup| setup.region.clone()).collect();
        // Sometimes somebody has looked at the logs of living stores.
        if prng.once_in(3) {
            for region in &setup.regions {
                for peer in &region.region.peers {
                    let is_there = ![BURIED, ERASED].contains(&peer.store);
                    if is_there && !failed.contains(&peer.store) && !prng.once_in(4) {
                        let log = log_of(region, peer.store);
                        snapshot.log_positions.insert((region.region.id, peer.store), log);
                    }
                }
            }
        }
        Case { release, snapshot, failed, setup }
    }
}

/// A Region whose logs are up to three writes apart.
fn region(
    prng: &mut Prng,
    snapshot: &Snapshot,
    setup: &Setup,
    start: Key,
    end: Key,
    learners: u64,
) -> RegionSetup {
    let id = 1_000 * (setup.regions.len() as u64 + 1);
    let mut on = |engine| {
        let is_there = |store: &&Store| store.meta.engine == engine && store.meta.id != BURIED;
        let of = snapshot.stores.values().filter(is_there);
        let mut stores: Vec<StoreId> = of.map(|store| store.meta.id).collect();
        for at in (1..stores.len()).rev() {
            stores.swap(at, prng.between(0, at as u64) as usize);
        }
        stores
    };
    let mut tikv = on(Engine::TiKv).into_iter();
    let voters = tikv.by_ref().take(setup.max_replicas as usize);
    let mut members: Vec<(StoreId, PeerRole)> =
        voters.map(|store| (store, PeerRole::Voter)).collect();
    let tiflash = on(Engine::TiFlash).into_iter().take(learners as usize);
    members.extend(tiflash.map(|store| (store, PeerRole::Learner)));
    // PD was about to move a replica, or an earlier recovery has left a member.
    match prng.between(0, 20) {
        0 | 1 => members.extend(tikv.next().map(|store| (store, PeerRole::Learner))),
        2 | 3 => {
            if let Some(store) = tikv.next() {
                members[0].1 = PeerRole::DemotingVoter;
                members.push((store, PeerRole::IncomingVoter));
            }
        }
        4 => members.push((BURIED, PeerRole::Learner)),
        5 => members.push((ERASED, PeerRole::Learner)),
        6 => members[0].0 = BURIED,
        _ => {}
    }
    let member = |(nth, (store, role))| Peer { id: PeerId(id + 1 + nth), store, role };
    let peers: Vec<Peer> = (0..).zip(members).map(member).collect();
    let is_quiet = prng.once_in(3);
    let ahead =
        peers.iter().map(|peer| (peer.store, if is_quiet { 0 } else { prng.between(0, 3) }));
    let ahead: SortedMap<_, _> = ahead.filter(|(_, writes)| *writes > 0).collect();
    RegionSetup {
        region: Region {
            id: RegionId(id),
            start,
            end,
            epoch: RegionEpoch { version: 1, conf_ver: 1 },
            peers,
        },
        leader: None,
        missing: SortedSet::new(),
        tombstones: SortedMap::new(),
        ahead,
        size_mib: 1,
    }
}

fn log_of(region: &RegionSetup, store: StoreId) -> LogPosition {
    let writes = region.ahead.get(&store).copied().unwrap_or(0);
    let commit = 5 + writes.min(region.committed());
    LogPosition { term: 5, last_index: 5 + writes, commit, applied: commit }
}

/// What happened to the whole cluster.
struct SimulatedRecovery {
    finished: bool,
    lost_writes: BTreeSet<RegionId>,
    emptied: BTreeSet<RegionId>,
    leaderless: BTreeSet<RegionId>,
    forced: BTreeMap<RegionId, StoreId>,
    left: BTreeSet<RegionId>,
    stuck: BTreeSet<RegionId>,
}

impl SimulatedRecovery {
    fn of(case: &Case, seed: u64) -> SimulatedRecovery {
        let cluster = Cluster::new(&case.setup, case.release.behaviors(), seed);
        let mut cluster = cluster.expect("the cluster can be");
        let carry_out = |cluster: &mut Cluster, command: Command| {
            cluster.apply(&command).map(drop).expect("the command is right");
        };
        let (store, per_minute, load) = (None, 10_000, None);
        let limit = PdCommand::SetStoreLimit { store, labels: Vec::new(), per_minute, load };
        carry_out(&mut cluster, limit.into());
        cluster.advance(Millis(40 * SECOND));
        let recovery = PdCommand::RemoveFailedStores {
            stores: case.failed.iter().copied().collect(),
            auto_detect: false,
            timeout_s: None,
            options: RecoveryOptions::default(),
        };
        if !case.failed.is_empty() {
            carry_out(&mut cluster, recovery.into());
        }
        while cluster.pd().recovery().stage().is_running() {
            cluster.advance(cluster.now().after(SECOND));
        }
        let finished = cluster.pd().recovery().stage().name() != "Failed";
        let ids = || case.setup.regions.iter().map(|region| region.region.id);
        let emptied = |region: &RegionId| {
            !cluster.stores().any(|store| store.peer(*region).is_some_and(|p| p.is_initialized()))
        };
        let emptied: BTreeSet<RegionId> = ids().filter(emptied).collect();
        let (mut lost_writes, mut forced) = (BTreeSet::new(), BTreeMap::new());
        for event in cluster.events() {
            if let EventKind::EntriesLost { region, .. } = event.kind {
                lost_writes.insert(region);
            } else if let EventKind::ForceLeaderEntered { region, store, .. } = event.kind {
                forced.insert(region, store);
            }
        }
        let new = (1_000..1_000 + case.setup.max_replicas).map(|id| StoreMeta {
            id: StoreId(id),
            engine: Engine::TiKv,
            address: StoreMeta::default_address(StoreId(id), Engine::TiKv),
            labels: SortedMap::new(),
        });
        carry_out(&mut cluster, Command::AddStores(new.collect()));
        cluster.advance(cluster.now().after(15 * MINUTE));
        let lives =
            |store: &StoreId| ![BURIED, ERASED].contains(store) && !case.failed.contains(store);
        let tiflash = |id: &&StoreId| case.snapshot.stores[id].meta.engine == Engine::TiFlash;
        let alive = case.snapshot.stores.keys().filter(tiflash).filter(|id| lives(id)).count();
        for most in [0, alive as u64] {
            for table in &case.setup.tables {
                let count = table.tiflash_replicas.min(most);
                let command = Command::SetTiflashReplica { table: table.name.clone(), count };
                carry_out(&mut cluster, command);
            }
        }
        cluster.advance(cluster.now().after(15 * MINUTE));
        let led = ids().filter(|region| !emptied.contains(region));
        let leaderless = led.filter(|region| cluster.leader_of(*region).is_none()).collect();
        let (mut left, mut stuck) = (BTreeSet::new(), BTreeSet::new());
        for region in ids().filter(|region| !emptied.contains(region)) {
            let members = &cluster.newest_region(region).expect("it has a peer").peers;
            if members.iter().any(|peer| !lives(&peer.store)) {
                left.insert(region);
            }
            let table = cluster.newest_region(region).and_then(|region| region.start.table());
            let wanted = table.and_then(|table| case.snapshot.tiflash_replicas.get(&table));
            let is_row = cluster.newest_region(region).is_some_and(|region| {
                table.is_some_and(|table| Key::record_prefix(table) <= region.start)
            });
            let wanted = wanted.copied().filter(|_| is_row).unwrap_or(0).min(alive as u64);
            let is_there = |peer: &&Peer| {
                let store = cluster.store(peer.store);
                store.filter(|store| store.meta().engine == Engine::TiFlash).is_some_and(|store| {
                    store.peer(region).is_some_and(|here| here.id() == peer.id)
                })
            };
            if (members.iter().filter(is_there).count() as u64) < wanted {
                stuck.insert(region);
            }
        }
        SimulatedRecovery { finished, lost_writes, emptied, leaderless, forced, left, stuck }
    }

    fn compare(
        &self,
        case: &Case,
        rehearsal: &RecoverySimulation,
        seed: u64,
        seen: &mut BTreeMap<String, usize>,
    ) {
        let mut check = |what: &str, chance: &Chance, happened: bool, region: RegionId| {
            let printed = match chance {
                Chance::Never => "never",
                Chance::Sometimes(_) => "sometimes",
                Chance::Always => "always",
            };
            *seen.entry(format!("{what} {printed}, happened: {happened}")).or_default() += 1;
            let place = format!("seed {seed}, {}, region {region}: {what}", case.release);
            assert!(*chance != Chance::Never || !happened, "{place} never, and it happened");
            assert!(*chance != Chance::Always || happened, "{place} always, and it did not happen");
            if let Chance::Sometimes(LogCondition::TiflashAhead(stores)) = chance
                && region != RegionId(0)
            {
                let setup = case.setup.regions.iter().find(|setup| setup.region.id == region);
                let setup = setup.expect("it is a Region of the cluster");
                let last = |store: &StoreId| setup.ahead.get(store).copied().unwrap_or(0);
                let tikv = setup.region.peers.iter().filter(|peer| {
                    let is_tikv = peer.store < BURIED;
                    is_tikv && !case.failed.contains(&peer.store)
                });
                let most = tikv.map(|peer| last(&peer.store)).max().unwrap_or(0);
                let is_ahead = stores.iter().any(|store| most < last(store));
                assert!(is_ahead || !happened, "{place} only if {stores:?} is ahead");
            }
        };
        check("the recovery fails", &rehearsal.fails, !self.finished, RegionId(0));
        if !self.finished {
            return;
        }
        for region in &case.snapshot.regions {
            let id = region.id;
            let outlook: RegionForecast = rehearsal
                .forecast_region(&case.snapshot, region)
                .unwrap_or_else(|| panic!("seed {seed}: region {id} was not rehearsed"));
            check("writes are lost", &outlook.writes_lost, self.lost_writes.contains(&id), id);
            check("it is emptied", &outlook.emptied, self.emptied.contains(&id), id);
            check("it has no leader", &outlook.unavailable, self.leaderless.contains(&id), id);
            check("TiFlash is stuck", &outlook.tiflash_stuck, self.stuck.contains(&id), id);
            check("a member stays", &outlook.keeps_dead_peer, self.left.contains(&id), id);
            if let Some(leader) = self.forced.get(&id) {
                let leaders = &outlook.force_leader_stores;
                assert!(leaders.contains(leader), "seed {seed}, region {id}: {leader} led");
            }
        }
    }
}

mod random {
    use super::*;

    #[test]
    fn whole_clusters_fare_as_rehearsed() {
        let mut seen = BTreeMap::new();
        for seed in seeds::range(40) {
            let case = Case::of(seed);
            let rehearsal = simulate_recovery(&case.snapshot, &case.failed, case.release)
                .unwrap_or_else(|| panic!("seed {seed}: PD accepts the command"));
            SimulatedRecovery::of(&case, seed).compare(&case, &rehearsal, seed, &mut seen);
        }
    }
}
