//! Makes a scenario of a topology: all its stores, and a few settled Regions to which clients
//! write. The worst cases of "What does it survive?" are among them, so that a run ends as that
//! table says.

use diagnosis::survival::{Failure, Nodes, Outcome, TopologyCheck};
use scenario::Scenario;
use scenario::library::TOPOLOGY;
use sim::pd::checkers::settled::EvenLayout;
use sim::region::{Key, Peer, PeerRole};
use sim::setup::{PdPlace, RegionSetup, StoreSetup};
use sim::store::{Engine, StoreState};
use sim::{PdMemberId, PeerId, RegionId, Setup, StoreId};
use text::{Lang, text};

use crate::failure::failure_lines;
use crate::{indented, language_tag};

/// The bounds on the number of Regions that hold the tables' data.
const MIN_REGIONS: usize = 4;
const MAX_REGIONS: usize = 24;

/// The most groups of the widest level that get a worst case of their own.
const MAX_PREPARED_GROUPS: usize = 8;

/// The first ID of a Region. It is above that of every store.
const FIRST_REGION_ID: u64 = 1_000;

/// The scenario file for a topology. `to_try` becomes its optional step.
pub fn topology_scenario(check: &TopologyCheck, to_try: Option<&Failure>) -> String {
    let failures = failures_to_prepare(check, to_try);
    let tikv_count = check.topology.stores_of(Engine::TiKv).len();
    let region_count = (2 * tikv_count / check.voter_count()).clamp(MIN_REGIONS, MAX_REGIONS);
    // One more Region than failures leaves room for one that survives.
    let region_count = region_count.max(failures.len() + 1);

    let outline = outline(check, to_try, region_count.div_ceil(check.tables.len()));
    let mut scenario = Scenario::parse(TOPOLOGY, &outline).expect("all names have been checked");
    add_nodes(&mut scenario.setup, check);
    place_regions(&mut scenario.setup, check, &failures, to_try);
    scenario.to_string()
}

/// The failures whose worst case the scenario should have, the most important first: the one to
/// try, those that the table names, and those of the widest groups.
fn failures_to_prepare(check: &TopologyCheck, to_try: Option<&Failure>) -> Vec<Failure> {
    let survival = &check.survival;
    let cells = survival.rows.iter().flat_map(|row| [Some(&row.regions), row.tiflash.as_ref()]);
    let named = cells.flatten().filter_map(Outcome::loss).map(|loss| &loss.failure);
    let mut candidates: Vec<Failure> = to_try.into_iter().chain(named).cloned().collect();
    if let Some(level) = survival.nodes.widest_level() {
        for (group, _) in survival.nodes.groups(&level).into_iter().take(MAX_PREPARED_GROUPS) {
            candidates.push(survival.nodes.failure(&level, vec![group]));
        }
    }

    let mut failures: Vec<Failure> = Vec::new();
    for failure in candidates {
        if failures.iter().all(|earlier| earlier.stores != failure.stores) {
            failures.push(failure);
        }
    }
    failures
}

/// The scenario with its tables and steps. Its one store is a placeholder, on which the parser
/// generates the Regions with their ranges.
fn outline(check: &TopologyCheck, to_try: Option<&Failure>, regions_per_table: usize) -> String {
    let in_both_languages = |keyword: &str, text: &dyn Fn(Lang) -> String| {
        Lang::ALL.map(|lang| format!("{keyword} {} {}\n", language_tag(lang), text(lang))).concat()
    };

    let mut file = format!("scenario {TOPOLOGY}\nend 2h\nreleases {}\n", check.release.name());
    file += &in_both_languages("title", &|lang| text!(lang, "live-title"));
    file += &in_both_languages("opening", &|lang| opening(&check.survival.nodes, lang));
    file += "store 1 tikv\n";
    for table in &check.tables {
        let (name, replicas) = (&table.name, table.tiflash_replicas);
        file += &format!("table {name} tiflash {replicas} regions {regions_per_table}\n");
    }

    // This step is the warm-up. Within 15 s, PD has heard from every store.
    file += "step\n";
    file += &in_both_languages("title", &|lang| text!(lang, "topology-clients-write"));
    file.extend(check.setting_commands().into_iter().map(indented));
    // DR Auto-Sync reaches its state `sync` only after PD's first minute.
    let wait = if check.has_dr_auto_sync() { "wait 90s" } else { "wait 15s" };
    file.extend(["load all 1/s", wait].map(|line| indented(line.to_owned())));

    if let Some(failure) = to_try {
        let label = |lang: Lang| text!(lang, "topology-fail", failure = failure.name(lang));
        file += "optional step\n";
        file += &in_both_languages("title", &label);
        file += &failure_lines(failure);
    }
    file
}

/// The sentence below the scenario's title. It warns if members of PD will survive every zone only
/// because their place is not known.
fn opening(nodes: &Nodes, lang: Lang) -> String {
    if let Some(level) = nodes.widest_level() {
        let members = nodes.pd_members.iter();
        let count = members.filter(|node| nodes.group_of(node, &level).is_none()).count();
        if count > 0 {
            return text!(lang, "topology-opening-unplaced", count, kind = level.name(lang));
        }
    }
    text!(lang, "topology-opening")
}

/// Gives the setup the topology's stores, members of PD and settings.
fn add_nodes(setup: &mut Setup, check: &TopologyCheck) {
    let topology = &check.topology;
    let Nodes { tiflash, pd_members, .. } = &check.survival.nodes;
    setup.max_replicas = topology.max_replicas;
    setup.location_labels.clone_from(&topology.location_labels);
    setup.names_hosts = true;

    setup.stores.clear();
    for meta in &topology.stores {
        let mut meta = meta.clone();
        // TiFlash often has no labels. It gets those of the TiKV on its host, to fail with them.
        if let Some(node) = tiflash.get(&meta.id) {
            meta.labels.extend(node.location.clone());
        }
        let store =
            StoreSetup { meta, state: StoreState::Up, running: true, heartbeat_phase_ms: None };
        setup.stores.push(store);
    }

    setup.pd_members = (!pd_members.is_empty()).then_some(pd_members.len() as u64);
    for (number, member) in (1..).zip(pd_members) {
        let place =
            PdPlace { address: Some(member.address.clone()), labels: member.location.clone() };
        setup.pd_places.insert(PdMemberId(number), place);
    }
    for table in &mut setup.tables {
        table.available = table.tiflash_replicas > 0;
    }
}

/// Gives each Region its peers. The Regions with rows come first, and get the worst cases. The
/// others then even out the load.
fn place_regions(
    setup: &mut Setup,
    check: &TopologyCheck,
    failures: &[Failure],
    to_try: Option<&Failure>,
) {
    let mut layout = EvenLayout::new(setup, &check.topology.default_rule());
    let mut regions = std::mem::take(&mut setup.regions);
    let table_with_rows = |region: &RegionSetup| {
        let start = &region.region.start;
        // A table without TiFlash replicas has its first rows in the Region of its indexes.
        let table = setup.tables.iter().find(|table| Some(table.id) == start.table())?;
        (table.tiflash_replicas == 0 || *start >= Key::record_prefix(table.id)).then_some(table)
    };
    let (with_rows, others): (Vec<_>, Vec<_>) =
        regions.iter_mut().partition(|region| table_with_rows(region).is_some());

    let mut prepared = prepared_voters(&mut layout, failures, to_try).into_iter();
    let mut position_in_table = 0;
    let mut previous_table = None;
    let mut next_id = FIRST_REGION_ID;
    for region in with_rows.into_iter().chain(others) {
        let voters = prepared.next().unwrap_or_else(|| layout.next_voters());

        // Each table has its own number of TiFlash replicas. So in each, the first Region gets the
        // worst case of the first failure, the second that of the second, as far as they go.
        let table = table_with_rows(region);
        position_in_table = if table == previous_table { position_in_table + 1 } else { 0 };
        previous_table = table;
        let failed = failures.get(position_in_table).map_or(&[][..], |failure| &failure.stores);
        let count = table.map_or(0, |table| table.tiflash_replicas);
        let learners = layout.next_learners_preferring(count, &|store| failed.contains(&store));

        set_peers(region, &mut next_id, &voters, &learners);
    }
    setup.regions = regions;
}

/// The voters of the worst Region for each failure, and of the best one for the failure to try.
fn prepared_voters(
    layout: &mut EvenLayout,
    failures: &[Failure],
    to_try: Option<&Failure>,
) -> Vec<Vec<StoreId>> {
    let mut prepared: Vec<Vec<StoreId>> = Vec::new();
    for failure in failures {
        // One lost Region is enough. More would crowd its stores, and PD would move them away.
        let is_failed = |store: StoreId| failure.stores.contains(&store);
        let loses_majority = |voters: &Vec<StoreId>| {
            2 * voters.iter().filter(|voter| is_failed(**voter)).count() >= voters.len()
        };
        if !prepared.iter().any(loses_majority) {
            prepared.push(layout.next_voters_preferring(&is_failed));
        }
    }
    if let Some(failure) = to_try {
        prepared.push(layout.next_voters_preferring(&|store| !failure.stores.contains(&store)));
    }
    prepared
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
