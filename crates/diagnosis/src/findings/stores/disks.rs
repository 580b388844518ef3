//! The causes and cures for disks that are full, slow or unevenly filled.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::disk::DiskSpace;
use sim::health::placement::crowded_stores;
use sim::health::quorum::has_majority;
use sim::health::{Code, HealthFinding, LeaderState, SpaceState};
use sim::region::Peer;
use sim::store::{Engine, SPECIAL_USE};

use crate::cure::commands::{NewStore, PlannedCommand};
use crate::cure::note::{NoteValue, note};
use crate::facts::disk_space::{is_past_space_ratio, space_state, was_full};
use crate::facts::start_obstacles::can_come_back;
use crate::facts::stop_harm::has_healthy_majority;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Advises freeing space, and says whether other files or the stores' own data fill the disks.
/// Dropping tables and adding stores help only in the second case.
pub(crate) fn explain_full_disk(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let snapshot = context.snapshot;
    let HealthFinding { code, stores, .. } = observation;
    let explanation = Explanation::new(Prognosis::Stays);
    // Only logs show the full disk, and a log does not name its store.
    if stores.is_empty() {
        let logs = observation.log_matches.iter().map(|index| &snapshot.log_matches[*index].file);
        let logs = NoteValue::short_list(&logs.collect::<Vec<_>>());
        let free = PlannedCommand::by_hand(note!("step-free-logged-disk", logs));
        return explanation.because([Cause::FilledByOwnData]).cured_by([free]);
    }

    // The store's data is less than a quarter of what is on the disk.
    let is_mostly_other_files =
        |disk: DiskSpace| 4 * disk.used_mib < disk.capacity_mib - disk.available_mib;
    let mut disks = stores.iter().map(|id| snapshot.stores.get(id).and_then(|store| store.space));
    let make_room = make_room_step(snapshot, *code, stores.clone());
    if disks.all(|disk| disk.is_some_and(is_mostly_other_files)) {
        return explanation.because([Cause::FilledByOtherFiles]).cured_by([make_room]);
    }

    let explanation = explanation.because([Cause::FilledByOwnData]);
    let new_stores =
        if context.facts.knows_stores { stores_beside(context, stores) } else { Vec::new() };
    if matches!(make_room, PlannedCommand::EnlargeDisk(_)) {
        return explanation.cured_by_adding(snapshot, new_stores).cured_by([make_room]);
    }
    explanation.cured_by([make_room]).cured_by_adding(snapshot, new_stores)
}

/// Explains writes that full disks refuse. They follow from silent stores if those would complete a
/// majority with disk space in every Region: a start is quicker than making room.
pub(crate) fn explain_refused_writes(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let mut explanation = Explanation::new(Prognosis::WithOthers);
    let Some(down) = context.diagnosis.finding(Code::StoreDown) else { return explanation };
    let mut returning = down.stores.clone();
    returning.retain(|id| can_come_back(snapshot, facts, *id));

    let may_write = |peer: Peer| facts.may_answer(peer) && !was_full(snapshot, peer.store);
    let will_write = |peer: Peer| {
        may_write(peer) || (returning.contains(&peer.store) && !was_full(snapshot, peer.store))
    };
    let mut regions = context.regions_of(observation).map(|listed| listed.region);
    let is_saved = |region| has_majority(region, will_write) && !has_majority(region, may_write);
    if !observation.regions.is_empty() && regions.all(is_saved) {
        explanation.follows_from = Some(Code::StoreDown);
        explanation.causes.push(Cause::WritesNeedSilentStores);
    }
    explanation
}

/// The step that ends the finding `DiskFull` or `LowSpace` on the disks of `stores`. It deletes
/// other files, unless every store's own data is too much by itself.
pub(crate) fn make_room_step(
    snapshot: &Snapshot,
    code: Code,
    stores: Vec<StoreId>,
) -> PlannedCommand {
    let is_filled_by_own_data = |id: &StoreId| {
        let Some(store) = snapshot.stores.get(id) else { return false };
        let Some(disk) = store.space else { return false };
        let available_mib = disk.capacity_mib.saturating_sub(disk.used_mib);
        let cleaned = DiskSpace { available_mib, ..disk };
        if code == Code::DiskFull {
            space_state(snapshot, store, cleaned) == SpaceState::Full
        } else {
            is_past_space_ratio(snapshot, cleaned)
        }
    };
    if stores.iter().all(is_filled_by_own_data) {
        PlannedCommand::EnlargeDisk(stores)
    } else {
        PlannedCommand::FreeDisk(stores)
    }
}

/// A new store for each of the `full` ones. It has the same labels, so that the placement rules
/// let it take that store's replicas.
pub(crate) fn stores_beside(context: ExplainContext<'_>, full: &[StoreId]) -> Vec<NewStore> {
    let full = full.iter().filter_map(|id| context.facts.stores.get(id));
    let mut stores = Vec::new();
    for store in full.filter(|store| !store.is_compute) {
        let labels =
            store.meta.labels.iter().filter(|(key, _)| !key.eq_ignore_ascii_case(SPECIAL_USE));
        let labels = labels.map(|(key, value)| (key.clone(), value.as_str().into())).collect();
        stores.push(NewStore { engine: store.meta.engine, labels });
    }
    stores
}

/// Advises evicting the leaders from slow stores. Writes do not wait for a slow follower, but only
/// if the other voters are a majority without it.
pub(crate) fn explain_slow_store(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let facts = context.facts;
    let explanation = Explanation::new(Prognosis::Unknown);
    let needs_slow_voter = facts.regions.iter().any(|region| {
        observation.stores.iter().any(|store| region.region.peer_on(*store).is_some())
            && !has_healthy_majority(facts, region, &observation.stores)
    });
    if needs_slow_voter {
        return explanation.because([Cause::SlowStoreNeeded]);
    }

    // Skip the stores that are evicted already. `scheduler show` does not name them, so if the
    // scheduler exists, a store without any leader is taken to be one of them.
    let is_evicted = |store: &StoreId| {
        let leads =
            facts.regions.iter().any(|region| region.leader == LeaderState::Reported(*store));
        facts.scheduling.evicted_stores.contains(store)
            || facts.scheduling.slow_evicted_stores.contains(store)
            || (facts.scheduling.has_evict_leader == Some(true) && !leads)
    };
    let may_lead =
        |store: &StoreId| facts.engine(*store) == Some(Engine::TiKv) && !is_evicted(store);
    let stores = observation.stores.iter().copied().filter(may_lead);
    explanation.cured_by(stores.map(PlannedCommand::EvictLeader))
}

pub(crate) fn explain_uneven_stores(context: ExplainContext<'_>) -> Explanation {
    let label = crowded_stores(context.facts).map(|(label, _)| label);
    Explanation::new(Prognosis::Stays)
        .because(label.map(|label| Cause::UnevenLocations { label: label.to_owned() }))
}
