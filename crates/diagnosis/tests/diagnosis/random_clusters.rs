//! The plan beside a judge that counts in another way, on random clusters. Each is written as PD
//! prints it, and read.

use std::collections::{BTreeMap, BTreeSet};

use diagnosis::FailurePlan;
use sim::prng::Prng;
use sim::region::{Key, PeerRole};
use sim::store::StoreStatus;
use sim::{RegionId, StoreId, TableId};

use crate::pasted;

const SEEDS: u64 = 150;

/// The judge tries that many sets of stores to find the smallest ones; then it has no opinion.
const TRIED: usize = 20_000;

/// A cluster as it is, before PD describes it.
struct Cluster {
    stores: BTreeMap<StoreId, StoreStatus>,
    /// Members are on them, and PD has no record of them.
    erased: Vec<StoreId>,
    regions: Vec<Region>,
    /// What `--failed` names.
    named: Option<BTreeSet<StoreId>>,
}

struct Region {
    id: RegionId,
    start: Border,
    end: Border,
    version: u64,
    peers: Vec<(StoreId, PeerRole)>,
}

/// A table and a row of it; row 0 is where the table begins. `None` is the end of all keys.
type Border = Option<(u64, u64)>;

impl Cluster {
    fn of(seed: u64) -> Cluster {
        let mut prng = Prng::new(seed);
        let count = prng.between(3, 30);
        let deadly = prng.between(1, 4);
        let mut stores = BTreeMap::new();
        for id in 1..=count {
            let status = match prng.between(0, 9) {
                0 => StoreStatus::Offline,
                1 if prng.once_in(3) => StoreStatus::Tombstone,
                _ if prng.once_in(deadly + 1) => StoreStatus::Down,
                _ if prng.once_in(4) => StoreStatus::Disconnected,
                _ => StoreStatus::Up,
            };
            stores.insert(StoreId(id * 3), status);
        }
        let mut erased = (0..prng.between(0, 2)).map(|id| StoreId(1_000 + id)).collect::<Vec<_>>();
        // A list without a store that is Up may be filtered, and shows no store to be erased.
        if !stores.values().any(|status| *status == StoreStatus::Up) {
            erased.clear();
        }
        let named = prng.once_in(3).then(|| {
            let ids = stores.keys().copied();
            ids.filter(|_| prng.once_in(2)).collect()
        });
        let regions = regions(&stores, &erased, &mut prng);
        Cluster { stores, erased, regions, named }
    }

    /// What `store` and `region` print, outdated Regions among them.
    fn files(&self, prng: &mut Prng) -> [String; 2] {
        let stores = self.stores.iter().map(|(id, status)| {
            let state = match (prng.once_in(2), status) {
                (true, StoreStatus::Offline) => r#""state":1"#.to_owned(),
                (true, StoreStatus::Tombstone) => r#""state":"2""#.to_owned(),
                (true | false, status) => format!(r#""state_name":"{}""#, status.name()),
            };
            format!(
                r#"{{"store":{{"id":{id},"address":"10.0.0.{id}:20160",{state}}},"status":{{}}}}"#
            )
        });
        let stores: Vec<String> = stores.collect();
        let mut regions: Vec<String> =
            self.regions.iter().map(|region| region.json(prng)).collect();
        for _ in 0..prng.between(0, 20) {
            let last = self.regions.len() as u64 - 1;
            let (one, other) = (prng.between(0, last) as usize, prng.between(0, last) as usize);
            let ghost = Region {
                id: match prng.once_in(2) {
                    true => self.regions[one].id,
                    false => RegionId(1_000_000 + prng.between(0, 1_000_000)),
                },
                start: self.regions[one.min(other)].start,
                end: self.regions[one.max(other)].end,
                version: prng.between(1, 99),
                peers: self.regions[other].peers.clone(),
            };
            regions.insert(prng.between(0, regions.len() as u64) as usize, ghost.json(prng));
        }
        [
            format!(r#"{{"count":{},"stores":[{}]}}"#, stores.len(), stores.join(",")),
            format!(r#"{{"count":{},"regions":[{}]}}"#, regions.len(), regions.join(",")),
        ]
    }

    /// Checks the plan; whether also the sets to bring back, which there may be too many of.
    fn judge(&self, plan: &FailurePlan, seed: u64) -> bool {
        let unheard =
            |status: &StoreStatus| matches!(status, StoreStatus::Disconnected | StoreStatus::Down);
        let unheard = self.stores.iter().filter(|(_, status)| unheard(status)).map(|(id, _)| *id);
        let failed = self.named.clone().unwrap_or_else(|| unheard.collect());
        let tombstones = |id: &&StoreId| self.stores[id] == StoreStatus::Tombstone;
        let mut gone: BTreeSet<StoreId> =
            self.erased.iter().chain(self.stores.keys().filter(tombstones)).copied().collect();
        let dead: BTreeSet<StoreId> = &failed | &gone;
        assert!(plan.failed.iter().eq(&failed), "seed {seed}");

        let touches = |region: &Region, dead: &BTreeSet<StoreId>| {
            region.peers.iter().any(|(store, _)| dead.contains(store))
        };
        let some_voter_lives = |region: &&Region| {
            let votes = |(store, role): &(StoreId, PeerRole)| {
                *role != PeerRole::Learner && !dead.contains(store)
            };
            region.peers.iter().any(votes)
        };
        let ids = |regions: Vec<&Region>| {
            let mut ids: Vec<RegionId> = regions.iter().map(|region| region.id).collect();
            ids.sort();
            ids
        };
        let (some, none): (Vec<&Region>, Vec<&Region>) =
            self.lost(&dead).partition(some_voter_lives);
        let untouched = self.regions.iter().filter(|region| !touches(region, &dead)).count();
        let all = self.regions.len();
        assert_eq!(plan.regions.untouched, untouched, "seed {seed}");
        assert_eq!(plan.regions.degraded, all - untouched - some.len() - none.len(), "seed {seed}");
        assert_eq!(plan.regions.majority_lost, some.len(), "seed {seed}");
        assert_eq!(plan.regions.all_voters_lost, none.len(), "seed {seed}");
        assert_eq!(plan.majority_lost, ids(some), "seed {seed}");
        assert_eq!(plan.all_voters_lost, ids(none), "seed {seed}");

        let tables = plan.tables.iter().map(|table| (table.id, table.regions, table.hit));
        assert!(tables.eq(self.tables(&dead)), "seed {seed}: {:?}", plan.tables);

        // Erased stores are asked back only where the others are not enough.
        if self.lost(&gone).next().is_some() {
            let is_used = |id: &StoreId| self.regions.iter().any(|it| touches(it, &[*id].into()));
            gone.retain(|id| !self.erased.contains(id) || !is_used(id));
        }
        let returnable: Vec<StoreId> = (&dead - &gone).into_iter().collect();
        let all_lost = self.lost(&dead).count();
        let alone = returnable.iter().map(|store| {
            let rest = &dead - &BTreeSet::from([*store]);
            (*store, all_lost - self.lost(&rest).count())
        });
        assert!(plan.bring_back.regained_by_store.iter().copied().eq(alone), "seed {seed}");
        if all_lost == 0 {
            assert_eq!(plan.bring_back.sets, Vec::<Vec<StoreId>>::new(), "seed {seed}");
            return false;
        }
        let Some(sets) = self.smallest_sets(&returnable, &gone) else { return false };
        assert_eq!(plan.bring_back.sets, sets, "seed {seed}");
        true
    }

    /// The Regions that cannot elect a leader.
    fn lost<'a>(&'a self, dead: &'a BTreeSet<StoreId>) -> impl Iterator<Item = &'a Region> {
        self.regions.iter().filter(|region| !region.elects(dead))
    }

    /// Each table with its Regions, and those that cannot elect a leader.
    fn tables(&self, dead: &BTreeSet<StoreId>) -> impl Iterator<Item = (TableId, usize, usize)> {
        let begun = self.regions.iter().filter_map(|region| region.start);
        let ended = self.regions.iter().filter_map(|region| region.end).filter(|(_, row)| *row > 0);
        let ids: BTreeSet<u64> = begun.chain(ended).map(|(table, _)| table).collect();
        let tables = ids.into_iter().map(|id| {
            let has_part = |region: &&Region| {
                let begins = region.start.is_none_or(|(table, _)| table <= id);
                begins && region.end.is_none_or(|end| (id, 0) < end)
            };
            let regions: Vec<&Region> = self.regions.iter().filter(has_part).collect();
            let hit = regions.iter().filter(|region| !region.elects(dead)).count();
            (TableId(id), regions.len(), hit)
        });
        tables.collect::<Vec<_>>().into_iter()
    }

    /// Looks for the largest sets of failed stores that may stay away. `None` if there are too many
    /// to try.
    fn smallest_sets(
        &self,
        returnable: &[StoreId],
        gone: &BTreeSet<StoreId>,
    ) -> Option<Vec<Vec<StoreId>>> {
        let all: BTreeSet<StoreId> = returnable.iter().copied().collect();
        // Those without a member there may stay away, and are in no smallest set.
        let dead = &all | gone;
        let lost: BTreeMap<_, &Region> = self
            .regions
            .iter()
            .filter(|region| !region.elects(&dead))
            .map(|region| (&region.peers, region))
            .collect();
        if !lost.values().all(|region| region.elects(gone)) {
            return Some(Vec::new());
        }
        let has_member = |store: &&StoreId| {
            lost.values().any(|region| region.peers.iter().any(|(s, _)| s == *store))
        };
        let stores: Vec<StoreId> = returnable.iter().filter(has_member).copied().collect();
        let mut may_stay = vec![BTreeSet::new()];
        for store in &stores {
            for at in 0..may_stay.len() {
                let mut more: BTreeSet<StoreId> = may_stay[at].clone();
                more.insert(*store);
                let dead = &more | gone;
                if lost.values().all(|region| region.elects(&dead)) {
                    may_stay.push(more);
                }
            }
            if may_stay.len() > TRIED {
                return None;
            }
        }
        let most = may_stay.iter().map(BTreeSet::len).max()?;
        let largest = may_stay.iter().filter(|away| away.len() == most);
        let back = largest.map(|away| stores.iter().filter(|s| !away.contains(s)).copied());
        let mut sets: Vec<Vec<StoreId>> = back.map(Iterator::collect).collect();
        sets.sort();
        sets.truncate(10);
        Some(sets)
    }
}

impl Region {
    /// Whether more than half of the voters live, before and after a change of members.
    fn elects(&self, dead: &BTreeSet<StoreId>) -> bool {
        [PeerRole::IncomingVoter, PeerRole::DemotingVoter].iter().all(|half| {
            let votes = |role: &PeerRole| *role == PeerRole::Voter || role == half;
            let balance = self
                .peers
                .iter()
                .filter(|(_, role)| votes(role))
                .map(|(store, _)| if dead.contains(store) { -1 } else { 1 });
            balance.sum::<i64>() > 0
        })
    }

    fn json(&self, prng: &mut Prng) -> String {
        let by_name = prng.once_in(2);
        let peers = self.peers.iter().zip(1..).map(|((store, role), at)| {
            let role = match (by_name, role) {
                (true, role) => format!(r#","role_name":"{}""#, role.name()),
                (false, PeerRole::Voter) => String::new(),
                (false, PeerRole::Learner) => r#","role":1,"is_learner":true"#.to_owned(),
                (false, PeerRole::IncomingVoter) => r#","role":2"#.to_owned(),
                (false, PeerRole::DemotingVoter) => r#","role":3"#.to_owned(),
            };
            format!(r#"{{"id":{},"store_id":{store}{role}}}"#, self.id.0 * 100 + at)
        });
        let key = |border: Border| match border {
            None => Key::default(),
            Some((table, 0)) => Key::table_prefix(TableId(table)),
            Some((table, row)) => Key::record(TableId(table), row),
        };
        format!(
            r#"{{"id":{},"start_key":"{}","end_key":"{}","epoch":{{"conf_ver":{},"version":{}}},
                "peers":[{}]}}"#,
            self.id,
            key(self.start),
            key(self.end),
            prng.between(1, 9),
            self.version,
            peers.collect::<Vec<_>>().join(","),
        )
    }
}

/// Regions that cover all keys, without overlaps.
fn regions(
    stores: &BTreeMap<StoreId, StoreStatus>,
    erased: &[StoreId],
    prng: &mut Prng,
) -> Vec<Region> {
    let count = if prng.once_in(10) { prng.between(20, 3_000) } else { prng.between(20, 200) };
    let mut borders = BTreeSet::new();
    while (borders.len() as u64) < count {
        let row = if prng.once_in(2) { 0 } else { prng.between(1, 1_000_000) };
        borders.insert((prng.between(1, count / 3), row));
    }
    let borders: Vec<Border> =
        [None].into_iter().chain(borders.into_iter().map(Some)).chain([None]).collect();
    let all: Vec<StoreId> = stores.keys().copied().collect();
    let replicas = prng.one_of(&[1, 3, 3, 3, 5]);
    // Most clusters have their replicas on few combinations of stores.
    let spread = prng.between(3, all.len() as u64) as usize;
    borders
        .windows(2)
        .zip(1..)
        .map(|(borders, id)| {
            let from = prng.between(0, (all.len() - spread) as u64) as usize;
            let mut free = all[from..from + spread].to_vec();
            if prng.once_in(20) {
                free.extend(erased);
            }
            let mut peers = Vec::new();
            let mut add = |count: u64, role: PeerRole, prng: &mut Prng| {
                for _ in 0..count.min(free.len() as u64) {
                    let at = prng.between(0, free.len() as u64 - 1) as usize;
                    peers.push((free.swap_remove(at), role));
                }
            };
            let missing = u64::from(prng.once_in(10) && replicas > 1);
            add(replicas - missing, PeerRole::Voter, prng);
            if prng.once_in(8) {
                let changed = prng.between(1, 2);
                add(changed, PeerRole::IncomingVoter, prng);
                add(changed, PeerRole::DemotingVoter, prng);
            }
            let learners = if prng.once_in(4) { prng.between(1, 2) } else { 0 };
            add(learners, PeerRole::Learner, prng);
            let version = prng.between(100, 200);
            Region { id: RegionId(id), start: borders[0], end: borders[1], version, peers }
        })
        .collect()
}

mod random {
    use super::*;

    #[test]
    fn the_judge_agrees_about_every_cluster() {
        let seeds = seeds::sample(50, SEEDS);
        let (mut lost, mut judged) = (0, 0);
        for seed in seeds.clone() {
            let cluster = Cluster::of(seed);
            let snapshot = pasted(&cluster.files(&mut Prng::new(seed)));
            let plan = FailurePlan::new(&snapshot, cluster.named.as_ref());
            lost += usize::from(plan.regions.lost() > 0);
            judged += usize::from(cluster.judge(&plan, seed));
        }
        if seeds.end - seeds.start >= SEEDS {
            assert!(lost > 0 && judged > 0, "the clusters show nothing: {lost} {judged}");
        }
    }
}
