//! Makes up Regions for a topology, which has none: for each group and each pair of groups, the
//! settled Region with the most replicas in them. If that one survives their loss, every Region of
//! a real cluster does. If it does not, a large cluster has such a Region.
//!
//! If some stores lack a location label, there may be worse Regions than these. `topology.rs` then
//! turns "survives" into "not known".

use std::collections::BTreeSet;

use cluster_snapshot::{Snapshot, Store};
use sim::pd::checkers::settled::SettledPlacer;
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreStatus};
use sim::{PeerId, RegionId, StoreId};
use tiup_topology::Topology;

use super::nodes::Nodes;
use crate::recovery::locations::Locations;

/// Preferences for a store in [`SettledPlacer::place`]. The other stores have 0.
const PREFERRED: i64 = 1;
const AVOIDED: i64 = -1;

/// A snapshot of the topology's stores, with the example Regions. `tiflash_replicas` is the count
/// of the table that has the fewest; 0 if no table has any.
pub(super) fn example_snapshot(
    topology: &Topology,
    nodes: &Nodes,
    tiflash_replicas: usize,
) -> Snapshot {
    let rule = topology.default_rule();
    let placer = SettledPlacer::new(&rule, &topology.stores_of(Engine::TiKv));
    let any_voters = placer.place(&vec![0; placer.stores().len()]);

    let mut voter_sets = BTreeSet::from([sorted(any_voters.clone())]);
    nodes.for_each_failure(&nodes.tikv, |failed| {
        voter_sets.extend(voter_examples(&placer, failed, any_voters.len()));
    });

    // TiDB's rule for a table has no location labels, so any TiFlash stores may get its replicas.
    let mut learner_sets = BTreeSet::new();
    if tiflash_replicas > 0 {
        learner_sets.insert(nodes.tiflash.keys().copied().take(tiflash_replicas).collect());
        nodes.for_each_failure(&nodes.tiflash, |failed| {
            if failed.len() >= tiflash_replicas {
                learner_sets.insert(sorted(failed[..tiflash_replicas].to_vec()));
            }
        });
    }

    let without_learners = voter_sets.iter().map(|voters| example_region(voters, &[]));
    let with_learners =
        learner_sets.iter().map(|learners: &Vec<StoreId>| example_region(&any_voters, learners));
    let locations = Locations::from_topology(topology);
    let store = |meta| Store { status: Some(StoreStatus::Up), ..Store::new(meta) };
    Snapshot {
        stores: locations.stores().into_iter().map(|meta| (meta.id, store(meta.clone()))).collect(),
        regions: without_learners.chain(with_learners).collect(),
        rules: vec![rule],
        ..Snapshot::default()
    }
}

/// The voters of the worst and of the best Region for a failure; none if even the worst keeps its
/// majority. The best one tells "some Regions lose it" from "all do".
fn voter_examples(
    placer: &SettledPlacer,
    failed: &[StoreId],
    voter_count: usize,
) -> Vec<Vec<StoreId>> {
    // The failed stores are too few to hold half of the voters.
    if 2 * failed.len() < voter_count {
        return Vec::new();
    }
    let worst = place(placer, failed, PREFERRED);
    if !placer.is_lost(&worst, failed) {
        return Vec::new();
    }
    vec![worst, place(placer, failed, AVOIDED)]
}

/// The voters of a settled Region, for which these `stores` have this preference.
fn place(placer: &SettledPlacer, stores: &[StoreId], preference: i64) -> Vec<StoreId> {
    let mut preferences = vec![0; placer.stores().len()];
    for store in stores {
        if let Ok(index) = placer.stores().binary_search(store) {
            preferences[index] = preference;
        }
    }
    sorted(placer.place(&preferences))
}

/// Whether every settled Region has exactly `count` voters on these `stores`.
pub(super) fn always_have_voters(topology: &Topology, stores: &[StoreId], count: usize) -> bool {
    let placer = SettledPlacer::new(&topology.default_rule(), &topology.stores_of(Engine::TiKv));
    [PREFERRED, AVOIDED].into_iter().all(|preference| {
        let voters = place(&placer, stores, preference);
        voters.iter().filter(|voter| stores.contains(voter)).count() == count
    })
}

/// A Region of which only the stores and roles of its peers mean anything.
fn example_region(voters: &[StoreId], learners: &[StoreId]) -> Region {
    let peer = |store: &StoreId, role| Peer { id: PeerId(store.0), store: *store, role };
    let voters = voters.iter().map(|store| peer(store, PeerRole::Voter));
    let learners = learners.iter().map(|store| peer(store, PeerRole::Learner));
    Region {
        id: RegionId(0),
        start: Key::default(),
        end: Key::default(),
        epoch: RegionEpoch { version: 1, conf_ver: 1 },
        peers: voters.chain(learners).collect(),
    }
}

fn sorted<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    items.stable_sort();
    items
}
