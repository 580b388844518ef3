//! The Regions of a topology's scenario behave like the thousands of a real cluster.

use std::collections::BTreeSet;

use diagnosis::survival::{PlannedTable, TopologyCheck};
use scenario::{SavedRun, Scenario};
use sim::region::{PeerRole, Region};
use sim::{Cluster, Release, StoreId};
use tests::topologies::{three_zones, two_sites};
use tiup_topology::Topology;
use view::state::project::Projector;

use super::{check, perform, play, scenario};

const MAX_REGIONS: usize = 200;

fn stores_in_role(region: &Region, role: PeerRole) -> Vec<StoreId> {
    region.peers.iter().filter(|peer| peer.role == role).map(|peer| peer.store).collect()
}

/// The stores that have this role, for each Region of a table.
fn placements(scenario: &Scenario, role: PeerRole) -> Vec<Vec<StoreId>> {
    let regions = scenario.setup.regions.iter().map(|setup| &setup.region);
    let is_of_table = |region: &&Region| {
        scenario.setup.tables.iter().any(|table| Some(table.id) == region.start.table())
    };
    regions.filter(is_of_table).map(|region| stores_in_role(region, role)).collect()
}

/// The pairs of stores that share one of the placements.
fn pairs(placements: &[Vec<StoreId>]) -> BTreeSet<(StoreId, StoreId)> {
    let mut pairs = BTreeSet::new();
    for stores in placements {
        for first in stores {
            pairs.extend(
                stores.iter().filter(|second| first < *second).map(|second| (*first, *second)),
            );
        }
    }
    pairs
}

fn leaders(cluster: &Cluster) -> BTreeSet<StoreId> {
    cluster.region_ids().filter_map(|id| Some(cluster.leader_of(id)?.store())).collect()
}

/// Plays the scenario and five more minutes, in which PD must leave every replica where it is.
fn play_and_let_pd_schedule(scenario: &Scenario) -> Cluster {
    let mut cluster = play(scenario);
    assert_eq!(cluster.client_stats().failed_write_attempts(), 0, "{scenario}");
    perform(&mut cluster, "load off");
    perform(&mut cluster, "wait 5m");
    for setup in &scenario.setup.regions {
        let now = cluster.newest_region(setup.region.id).map(|region| &region.peers);
        assert_eq!(now, Some(&setup.region.peers), "{scenario}");
    }
    cluster
}

fn has_weights(scenario: &Scenario) -> bool {
    scenario.to_string().contains("pd-ctl store weight")
}

#[test]
fn thirty_stores_share_regions_with_all_stores_of_other_zones() {
    let scenario = scenario(&check(&three_zones(10)), None);
    assert_eq!(pairs(&placements(&scenario, PeerRole::Voter)).len(), 30 * 20 / 2);
    assert!(scenario.setup.regions.len() <= 130 && !has_weights(&scenario), "{scenario}");
    assert_eq!(leaders(&play_and_let_pd_schedule(&scenario)).len(), 30);
}

#[test]
fn clients_write_about_thirty_times_a_second_and_no_write_fails() {
    for file in [three_zones(1), three_zones(4), three_zones(20), two_sites(2, 1)] {
        let mut cluster = play(&scenario(&check(&file), None));
        let before = cluster.client_stats().acknowledged_writes();
        perform(&mut cluster, "wait 20s");
        let per_second = (cluster.client_stats().acknowledged_writes() - before) / 20;
        assert!((27..=34).contains(&per_second), "{per_second}\n{file}");
        assert_eq!(cluster.client_stats().failed_write_attempts(), 0, "{file}");
    }
}

/// The only stores of the zones `c` and `d` share Regions with all others, and so have the most.
#[test]
fn pd_leaves_the_replicas_of_uneven_zones_where_they_are() {
    let mut file = three_zones(1);
    for (zone, count) in [("a", 7), ("b", 7), ("d", 1)] {
        for number in 2..2 + count {
            let labels = format!("server.labels: {{ zone: {zone}, host: {zone}{number} }}");
            file += &format!("  - {{ host: kv-{zone}{number}, config: {{ {labels} }} }}\n");
        }
    }
    let scenario = scenario(&check(&file), None);
    assert!(has_weights(&scenario), "{scenario}");
    play_and_let_pd_schedule(&scenario);
}

#[test]
fn every_two_tiflash_stores_share_a_region_of_each_table() {
    let hosts = ["f1", "f2", "f3", "f4", "f5"].map(|host| format!("  - host: {host}\n"));
    let file = three_zones(1) + "tiflash_servers:\n" + &hosts.concat();
    let table = |name: &str, tiflash_replicas| PlannedTable { name: name.into(), tiflash_replicas };
    let tables = vec![table("a.two", 2), table("a.none", 0), table("a.three", 3)];
    let topology = Topology::parse(&file).expect("it is valid");
    let scenario = scenario(&TopologyCheck::new(topology, tables, Release::latest()), None);

    let learners = placements(&scenario, PeerRole::Learner);
    for count in [2, 3] {
        let of_table: Vec<_> =
            learners.iter().filter(|stores| stores.len() == count).cloned().collect();
        assert_eq!(pairs(&of_table).len(), 5 * 4 / 2, "{scenario}");
    }
    play_and_let_pd_schedule(&scenario);
}

#[test]
fn a_large_topology_has_200_regions_and_knows_its_luck() {
    let scenario = scenario(&check(&three_zones(20)), None);
    assert_eq!(scenario.setup.regions.len(), MAX_REGIONS);
    let mut cluster = play_and_let_pd_schedule(&scenario);
    assert_eq!(leaders(&cluster).len(), 60);

    // Store 1 is in the first zone, and the stores from 21 on are in the others.
    let has_both = |other: u64| {
        let stores = [StoreId(1), StoreId(other)];
        let mut regions = scenario.setup.regions.iter().map(|setup| &setup.region);
        regions.any(|region| stores.iter().all(|store| region.peer_on(*store).is_some()))
    };
    let stranger = (21..=60).find(|other| !has_both(*other)).expect("the sample is too small");
    let mut projector = Projector::default();
    perform(&mut cluster, "stop store 1,2");
    assert_eq!(projector.project(&cluster).luck, None);
    perform(&mut cluster, "start store 2");
    perform(&mut cluster, "wait 30s");
    perform(&mut cluster, &format!("stop store {stranger}"));
    let luck = projector.project(&cluster).luck.expect("a real cluster would lose Regions");
    assert_eq!(*luck.failed, [StoreId(1), StoreId(stranger)]);
}

#[test]
fn a_link_to_a_sample_asks_older_programs_for_an_update() {
    let link = SavedRun::at_start(scenario(&check(&three_zones(10)), None)).to_link();
    assert!(link.starts_with("v7."), "{link}");
    assert!(SavedRun::from_link(&link).expect("it opens").scenario.setup.is_sample);
}

mod random {
    use diagnosis::survival::{Failure, Level};
    use sim::health::Code;
    use sim::prng::Prng;
    use sim::store::Engine;

    use super::*;
    use crate::topology::random::{best_placements, failures_of, random_topology};

    fn costs_majority(failure: &Failure, placements: &[Vec<StoreId>]) -> bool {
        placements.iter().any(|voters| {
            2 * voters.iter().filter(|store| failure.stores.contains(store)).count() >= voters.len()
        })
    }

    #[test]
    fn each_pair_of_machines_that_could_cost_a_majority_does() {
        for seed in seeds::sample(6, 200) {
            let mut prng = Prng::new(seed);
            let file = random_topology(&mut prng, 30);
            let check = check(&file);
            let scenario = scenario(&check, None);
            let (possible, sampled) =
                (best_placements(&check), placements(&scenario, PeerRole::Voter));
            let is_cut_short = scenario.setup.regions.len() == MAX_REGIONS;

            let cluster = play_and_let_pd_schedule(&scenario);
            let store_count = check.topology.stores_of(Engine::TiKv).len();
            assert_eq!(leaders(&cluster).len(), store_count, "seed {seed}\n{file}");
            assert!(is_cut_short || pairs(&sampled) == pairs(&possible), "seed {seed}\n{file}");

            let mut rows = check.survival.rows.iter();
            let row = rows.find(|row| row.is_pair && row.level == Level::Machine);
            let failures = failures_of(&check, row.expect("there are three machines"));
            for failure in prng.some_of(&failures, 4) {
                let mut cluster = play(&scenario);
                for store in &failure.stores {
                    perform(&mut cluster, &format!("stop store {store}"));
                }
                perform(&mut cluster, "wait 30s");

                let view = Projector::default().project(&cluster);
                let has_lost = view.matrix.outages.values().any(|code| *code == Code::NoMajority);
                let is_lucky = view.luck.is_some_and(|luck| luck.engine == Engine::TiKv);
                let could_lose = costs_majority(&failure, &possible);
                let context = format!("seed {seed}: {failure:?}\n{file}");
                assert_eq!(has_lost || is_lucky, could_lose, "{context}");
                assert!(is_cut_short || !is_lucky, "{context}");
                // Clients notice it: a write hangs, or is refused.
                assert!(is_cut_short || view.has_hanging_writes || !could_lose, "{context}");
            }
        }
    }

    /// Otherwise the worst case could be gone by the time that the visitor tries it.
    #[test]
    fn pd_moves_no_replica_of_a_small_topology() {
        for seed in seeds::range(30) {
            let file = random_topology(&mut Prng::new(seed), 6);
            play_and_let_pd_schedule(&scenario(&check(&file), None));
        }
    }
}
