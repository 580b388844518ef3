//! Random topologies: the table against all placements, and against the simulation.

use diagnosis::survival::{Advice, Failure, Outcome, SurvivalRow, TopologyCheck};
use sim::prng::Prng;
use sim::store::{Engine, StoreMeta};
use sim::{ClientRequest, Cluster, Command, StoreId, TikvTest};

use super::{check, perform, play, scenario};

pub(super) fn random_topology(prng: &mut Prng, most_machines: u64) -> String {
    tests::topologies::random(prng, most_machines, &[1, 3, 3, 4, 5])
}

/// Every failure that a row stands for.
pub(super) fn failures_of(check: &TopologyCheck, row: &SurvivalRow) -> Vec<Failure> {
    let nodes = &check.survival.nodes;
    let groups: Vec<String> = nodes.groups(&row.level).into_iter().map(|(name, _)| name).collect();
    let mut failures = Vec::new();
    for (index, first) in groups.iter().enumerate() {
        if !row.is_pair {
            failures.push(nodes.failure(&row.level, vec![first.clone()]));
            continue;
        }
        for second in &groups[index + 1..] {
            failures.push(nodes.failure(&row.level, vec![first.clone(), second.clone()]));
        }
    }
    failures
}

/// Tries all sets of stores, and returns those that PD scores highest: first by their number of
/// replicas, then by `isolationScore`.
pub(super) fn best_placements(check: &TopologyCheck) -> Vec<Vec<StoreId>> {
    let topology = &check.topology;
    let stores = topology.stores_of(Engine::TiKv);
    let distance = |a: &StoreMeta, b: &StoreMeta| {
        let is_isolated = topology.isolation_level.is_empty() || a.label("zone") != b.label("zone");
        is_isolated.then(|| a.distance(b, &topology.location_labels))
    };
    let distances: Vec<Vec<Option<u64>>> =
        stores.iter().map(|a| stores.iter().map(|b| distance(a, b)).collect()).collect();

    // Each set has ascending indexes of stores, and its score. Each round adds a store to each.
    let mut sets: Vec<(Vec<usize>, u64)> = vec![(Vec::new(), 0)];
    for _ in 0..topology.max_replicas {
        let mut larger = Vec::new();
        for (set, score) in &sets {
            let first = set.last().map_or(0, |last| last + 1);
            for (new, from_new) in distances.iter().enumerate().skip(first) {
                if let Some(added) = set.iter().map(|old| from_new[*old]).sum::<Option<u64>>() {
                    larger.push(([&set[..], &[new]].concat(), score + added));
                }
            }
        }
        if !larger.is_empty() {
            sets = larger;
        }
    }
    let best = sets.iter().map(|(_, score)| *score).max();
    sets.retain(|(_, score)| Some(*score) == best);
    sets.iter().map(|(set, _)| set.iter().map(|index| stores[*index].id).collect()).collect()
}

#[test]
fn the_regions_cell_holds_for_every_placement() {
    for seed in seeds::range(150) {
        let file = random_topology(&mut Prng::new(seed), 6);
        let check = check(&file);
        let placements = best_placements(&check);
        let count_lost = |failure: &Failure| {
            let is_lost = |voters: &&Vec<StoreId>| {
                2 * voters.iter().filter(|store| failure.stores.contains(store)).count()
                    >= voters.len()
            };
            placements.iter().filter(is_lost).count()
        };
        for row in &check.survival.rows {
            let fatal =
                failures_of(&check, row).iter().filter(|failure| count_lost(failure) > 0).count();
            let holds = match &row.regions {
                Outcome::Survives => fatal == 0,
                Outcome::Unknown(_) => false,
                Outcome::Lost(loss) => {
                    let lost = count_lost(&loss.failure);
                    lost > 0
                        && loss.is_total == (lost == placements.len())
                        && loss.is_only_group == (fatal == 1 && !row.is_pair)
                }
            };
            assert!(holds, "seed {seed}: {row:?}\n{file}");
        }
    }
}

#[test]
fn advice_holds_for_every_placement_and_turns_no_cell_red() {
    let mut changes = 0;
    for seed in seeds::range(150) {
        let file = random_topology(&mut Prng::new(seed), 6);
        let before = check(&file);
        for (row, advice) in before.survival.rows.iter().zip(before.advice()) {
            assert_eq!(advice.is_some(), row.regions.loss().is_some(), "seed {seed}");
            let Some(Advice::Change(change)) = advice else { continue };
            changes += 1;
            let mut topology = before.topology.clone();
            change.settings.apply_to(&mut topology, view::Lang::En).expect("PD accepts it");
            let after = TopologyCheck::from_file(topology);
            let placements = best_placements(&after);

            // A loss becomes total only where the advice says so.
            let is_total = |row: &SurvivalRow| row.regions.loss().is_some_and(|loss| loss.is_total);
            let widened =
                before.survival.rows.iter().filter(|row| {
                    !is_total(row) && after.survival.row_like(row).is_some_and(is_total)
                });
            assert_eq!(widened.count(), change.widened_losses.len(), "seed {seed}\n{file}");

            let green = before.survival.rows.iter().filter(|row| row.regions == Outcome::Survives);
            for failure in green.chain([row]).flat_map(|row| failures_of(&before, row)) {
                let keeps_majority = |voters: &Vec<StoreId>| {
                    2 * voters.iter().filter(|store| failure.stores.contains(store)).count()
                        < voters.len()
                };
                assert!(placements.iter().all(keeps_majority), "seed {seed}: {change:?}\n{file}");
            }
        }
    }
    assert!(changes > 0, "no topology got advice");
}

/// What a failure has cost in the simulation, in the order of the table's cells: the Regions
/// without a leader, PD, and the Regions without a running TiFlash replica.
fn losses(cluster: &Cluster, is_pd_lost: bool) -> [usize; 3] {
    let is_running = |id: StoreId| cluster.store(id).is_some_and(|store| store.is_running());
    let is_tiflash = |id: &StoreId| {
        cluster.store(*id).is_some_and(|store| store.meta().engine == Engine::TiFlash)
    };
    let mut losses = [0, usize::from(is_pd_lost), 0];
    for setup in &cluster.setup().regions {
        losses[0] += usize::from(cluster.leader_of(setup.region.id).is_none());
        let stores = setup.region.peers.iter().map(|peer| peer.store);
        let copies: Vec<StoreId> = stores.filter(is_tiflash).collect();
        losses[2] += usize::from(!copies.is_empty() && !copies.into_iter().any(is_running));
    }
    losses
}

#[test]
fn no_green_cell_is_contradicted_and_each_red_one_happens() {
    for seed in seeds::range(20) {
        let mut prng = Prng::new(seed);
        let file = random_topology(&mut prng, 6);
        let check = check(&file);
        for row in &check.survival.rows {
            let worst_cases = row.losses();
            let mut failures: Vec<Failure> = worst_cases.map(|loss| loss.failure.clone()).collect();
            failures.push(row.example.clone());
            failures.extend(prng.some_of(&failures_of(&check, row), 1));
            failures.dedup();

            for failure in &failures {
                let mut cluster = play(&scenario(&check, Some(failure)));
                perform(&mut cluster, "load off");
                // A hibernated Region can take minutes to notice that its leader is gone. A leader
                // notices the loss of the majority only when it has a write to replicate.
                perform(&mut cluster, "wait 12m");
                // Each cell is about one component. Two followers that have never exchanged a
                // message need PD for each other's address, so PD returns before TiKV is judged.
                let is_pd_lost = cluster.pd().leader().is_none();
                for member in &failure.pd_members {
                    perform(&mut cluster, &format!("start pd {member}"));
                }
                perform(&mut cluster, "wait 1m");
                for region in cluster.region_ids().collect::<Vec<_>>() {
                    let write = TikvTest::Request { region, request: ClientRequest::Put };
                    // A Region without a leader may refuse it.
                    let _ = cluster.apply(&Command::TikvTest(write));
                }
                perform(&mut cluster, "wait 1m");
                let region_count = cluster.setup().regions.len();
                for (column, ((_, cell), lost)) in
                    row.cells().into_iter().zip(losses(&cluster, is_pd_lost)).enumerate()
                {
                    let holds = match cell {
                        Outcome::Survives => lost == 0,
                        Outcome::Lost(loss) if loss.failure == *failure => {
                            // Under "some", PD's balancer may move away the Region that survives.
                            lost > 0 && (column > 0 || !loss.is_total || lost == region_count)
                        }
                        Outcome::Lost(_) | Outcome::Unknown(_) => true,
                    };
                    assert!(
                        holds,
                        "seed {seed}, column {column}: {lost} lost by {failure:?}\n{row:?}\n{file}"
                    );
                }
            }
        }
    }
}
