//! The *sample*: the Regions of a topology's scenario, which stand for the thousands of a real
//! cluster. With that many, any stores that can share a Region do, so the sample is made to have
//! that property with as few Regions as possible.
//!
//! Start at [`Sample::new`]. `cover` chooses the Regions' stores, and `weights` keeps PD's balancer
//! from moving them.

mod cover;
mod weights;

use diagnosis::survival::{Failure, Outcome, PlannedTable, TopologyCheck};
use sim::placement::Rule;
use sim::region::{Key, Peer, PeerRole};
use sim::setting::RATIO_ONE;
use sim::setup::{RegionSetup, TableSetup};
use sim::sorted::SortedMap;
use sim::store::Engine;
use sim::{Command, PdCommand, PeerId, RegionId, Setup, StoreId, TableId};

use cover::CoveringRegions;

/// The most Regions of a sample. The simulation's time grows with the number of written Regions,
/// because they do not hibernate. `view::state::luck` warns if a larger sample would have lost one.
const MAX_REGIONS: usize = 200;

/// The fewest Regions with rows.
const MIN_REGIONS: usize = 4;

/// The most Regions that each table gets only to even out the stores.
const MAX_EXTRA_REGIONS_FOR_BALANCE: usize = 8;

/// The writes to all Regions together.
const WRITES_PER_MINUTE: f64 = 30.0 * 60.0;

/// All stores send their first heartbeat within this time, and so before PD's balancer first runs.
/// It would take a store whose disk it does not know yet for emptier than the others.
const FIRST_HEARTBEATS_MS: u64 = 4_000;

/// The first ID of a Region. It is above that of every store.
const FIRST_REGION_ID: u64 = 1_000;

pub(crate) struct Sample {
    /// The number of Regions with rows that each table has.
    pub(crate) regions_per_table: usize,
    /// The voters of all Regions, those with rows first.
    voters: CoveringRegions,
    /// For each table, the TiFlash replicas of its rows. `None` if it has none.
    learners: Vec<Option<CoveringRegions>>,
    /// The stores whose Region weight is not 1, with that weight in thousandths.
    weights: SortedMap<StoreId, u64>,
}

impl Sample {
    /// The sample for a topology. It has the worst case of `to_try`, and a Region that survives it
    /// if one can.
    pub(crate) fn new(check: &TopologyCheck, to_try: Option<&Failure>) -> Sample {
        let table_count = check.tables.len();
        // One Region lies before the tables, and one after them. A table with TiFlash replicas has
        // its indexes in a Region of their own.
        let without_rows =
            2 + check.tables.iter().filter(|table| table.tiflash_replicas > 0).count();
        let most_per_table = ((MAX_REGIONS - without_rows) / table_count).max(1);

        let voters = cover_voters(check, to_try, most_per_table * table_count);
        let cover_table = |(position, table): (usize, &PlannedTable)| {
            let count = table.tiflash_replicas;
            (count > 0).then(|| cover_learners(check, to_try, position, count, most_per_table))
        };
        let learners: Vec<_> = check.tables.iter().enumerate().map(cover_table).collect();

        let with_regions = |regions_per_table: usize| {
            let voters = voters.filled_to(regions_per_table * table_count + without_rows);
            let fill = |cover: &Option<CoveringRegions>| {
                Some(cover.as_ref()?.filled_to(regions_per_table))
            };
            let learners: Vec<_> = learners.iter().map(fill).collect();
            let covers: Vec<&CoveringRegions> =
                learners.iter().flatten().chain([&voters]).collect();
            let weights = weights::balancing_weights(&covers);
            Sample { regions_per_table, voters, learners, weights }
        };

        // A few more Regions often even out the stores so that none needs a weight.
        let for_voters = voters.regions().len().max(MIN_REGIONS).div_ceil(table_count);
        let for_learners = learners.iter().flatten().map(|cover| cover.regions().len());
        let fewest = for_learners.fold(for_voters, usize::max);
        let most = (fewest + MAX_EXTRA_REGIONS_FOR_BALANCE).min(most_per_table).max(fewest);
        let samples = (fewest..=most).map(with_regions);
        samples.min_by_key(|sample| sample.weights.len()).expect("the range is not empty")
    }

    /// The commands that keep PD's balancer from moving the sample's replicas.
    pub(crate) fn weight_commands(&self) -> impl Iterator<Item = Command> {
        self.weights.iter().map(|(&store, &region)| {
            Command::Pd(PdCommand::SetStoreWeight { store, leader: RATIO_ONE, region })
        })
    }

    /// The command with which clients write to every Region of the tables, so that they notice the
    /// loss of any.
    pub(crate) fn load_command(&self) -> Command {
        let index_regions = self.learners.iter().flatten().count();
        let written = self.regions_per_table * self.learners.len() + index_regions;
        let writes_per_minute = (WRITES_PER_MINUTE / written as f64).round() as u64;
        Command::SetLoad { tables: Vec::new(), writes_per_minute }
    }

    /// Gives each Region of `setup` its peers. The setup has the topology's stores, and its tables
    /// with [`Sample::regions_per_table`].
    pub(crate) fn place_regions(&self, setup: &mut Setup) {
        setup.is_sample = true;
        let store_count = setup.stores.len() as u64;
        for (index, store) in (0..).zip(&mut setup.stores) {
            store.heartbeat_phase_ms = Some(index * FIRST_HEARTBEATS_MS / store_count);
        }

        let tables = &setup.tables;
        let (with_rows, others): (Vec<_>, Vec<_>) =
            setup.regions.iter_mut().partition(|region| has_rows(region, tables));
        let mut next_id = FIRST_REGION_ID;
        for (index, region) in with_rows.into_iter().chain(others).enumerate() {
            // The Regions without rows fall beyond the last table.
            let learners = match self.learners.get(index / self.regions_per_table) {
                Some(Some(cover)) => &cover.regions()[index % self.regions_per_table][..],
                Some(None) | None => &[],
            };
            set_peers(region, &mut next_id, &self.voters.regions()[index], learners);
        }
    }
}

/// The voters of at most `limit` Regions, the most important first.
fn cover_voters(check: &TopologyCheck, to_try: Option<&Failure>, limit: usize) -> CoveringRegions {
    let stores = check.topology.stores_of(Engine::TiKv);
    let mut cover = CoveringRegions::new(&check.topology.default_rule(), &stores, limit);
    for failure in named_failures(check, to_try) {
        cover.add_worst_case(&failure.stores);
    }
    if let Some(failure) = to_try {
        cover.add_best_case(&failure.stores);
    }
    cover.add_pairs();
    // With five replicas or more, it takes more than a pair of stores to cost a majority.
    let nodes = &check.survival.nodes;
    nodes.for_each_failure(&nodes.tikv, |failed| cover.add_worst_case(failed));
    cover
}

/// The TiFlash replicas of at most `limit` Regions, for the table at `position`.
fn cover_learners(
    check: &TopologyCheck,
    to_try: Option<&Failure>,
    position: usize,
    replica_count: u64,
    limit: usize,
) -> CoveringRegions {
    // Each table begins with another store, or the first would get the most replicas.
    let mut stores = check.topology.stores_of(Engine::TiFlash);
    let first = position % stores.len().max(1);
    stores.rotate_left(first);

    // The rule's range of keys does not matter here, so any table ID will do.
    let mut cover =
        CoveringRegions::new(&Rule::tiflash(TableId(1), replica_count, None), &stores, limit);
    for failure in named_failures(check, to_try) {
        cover.add_worst_case(&failure.stores);
    }
    cover.add_pairs();
    let nodes = &check.survival.nodes;
    nodes.for_each_failure(&nodes.tiflash, |failed| cover.add_worst_case(failed));
    cover
}

/// The failure to try, and those that the survival table names. Their worst cases come first, so
/// that a run ends as announced even if the sample has no room for all.
fn named_failures<'a>(
    check: &'a TopologyCheck,
    to_try: Option<&'a Failure>,
) -> impl Iterator<Item = &'a Failure> {
    let rows = check.survival.rows.iter();
    let cells = rows.flat_map(|row| [Some(&row.regions), row.tiflash.as_ref()]).flatten();
    to_try.into_iter().chain(cells.filter_map(Outcome::loss).map(|loss| &loss.failure))
}

fn has_rows(setup: &RegionSetup, tables: &[TableSetup]) -> bool {
    let start = &setup.region.start;
    let table = tables.iter().find(|table| Some(table.id) == start.table());
    // A table without TiFlash replicas has its first rows in the Region of its indexes.
    table.is_some_and(|table| table.tiflash_replicas == 0 || *start >= Key::record_prefix(table.id))
}

/// Gives a Region its ID and its peers, with IDs from `next_id` on. The first voter leads.
fn set_peers(setup: &mut RegionSetup, next_id: &mut u64, voters: &[StoreId], learners: &[StoreId]) {
    let mut new_id = || {
        *next_id += 1;
        *next_id - 1
    };
    setup.region.id = RegionId(new_id());
    setup.leader = voters.first().copied();

    let voters = voters.iter().map(|store| (*store, PeerRole::Voter));
    let learners = learners.iter().map(|store| (*store, PeerRole::Learner));
    let peer = |(store, role)| Peer { id: PeerId(new_id()), store, role };
    setup.region.peers = voters.chain(learners).map(peer).collect();
}
