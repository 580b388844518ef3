//! The causes and cures for disks that are full, slow or unevenly filled.

use sim::StoreId;
use sim::disk::DiskSpace;
use sim::health::placement::crowded_stores;
use sim::health::{HealthFinding, LeaderState};
use sim::store::Engine;
use text::text;

use super::{ExplainContext, Explanation, Prognosis};
use crate::before::has_healthy_majority;
use crate::cure::commands::{NEW_HOST, NewStore, PlannedCommand};

/// Advises freeing space, and says whether other files or the stores' own data fill the disks.
/// Dropping tables and adding stores help only in the second case.
pub(super) fn explain_full_disk(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, lang, .. } = context;
    // The store's data is less than a quarter of what is on the disk.
    let is_mostly_other_files =
        |disk: DiskSpace| 4 * disk.used_mib < disk.capacity_mib - disk.available_mib;
    let mut disks =
        observation.stores.iter().map(|id| snapshot.stores.get(id).and_then(|store| store.space));
    let are_other_files_to_blame =
        !observation.stores.is_empty() && disks.all(|disk| disk.is_some_and(is_mostly_other_files));
    let cause = if are_other_files_to_blame {
        text!(lang, "cause-other-files")
    } else {
        text!(lang, "cause-own-data")
    };
    let free = PlannedCommand::FreeDisk(observation.stores.clone());
    let explanation = Explanation::new(Prognosis::Stays).because([cause]).cured_by([free]);
    if are_other_files_to_blame || !context.facts.knows_stores {
        return explanation;
    }
    explanation
        .cured_by(PlannedCommand::scale_out(snapshot, stores_beside(context, &observation.stores)))
}

/// A new store for each of the `full` ones. It has the same labels on another host, so that the
/// placement rules let it take that store's replicas.
fn stores_beside(context: ExplainContext<'_>, full: &[StoreId]) -> Vec<NewStore> {
    let full = full.iter().filter_map(|id| context.facts.stores.get(id));
    let mut stores = Vec::new();
    for (store, number) in full.filter(|store| !store.is_compute).zip(1..) {
        let mut new = NewStore {
            engine: store.meta.engine,
            labels: store.meta.labels.clone().into_iter().collect(),
        };
        if let Some(host) = new.labels.get_mut("host") {
            *host = format!("{NEW_HOST}{number}");
        }
        stores.push(new);
    }
    stores
}

/// Advises evicting the leaders from slow stores. Writes do not wait for a slow follower, but only
/// if the other voters are a majority without it.
pub(super) fn explain_slow_store(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { facts, lang, .. } = context;
    let explanation = Explanation::new(Prognosis::Unknown);
    let needs_slow_voter = facts.regions.iter().any(|region| {
        observation.stores.iter().any(|store| region.region.peer_on(*store).is_some())
            && !has_healthy_majority(facts, region, &observation.stores)
    });
    if needs_slow_voter {
        return explanation.because([text!(lang, "cause-slow-needed")]);
    }

    // Skip the stores that are evicted already. `scheduler show` does not name them, so if the
    // scheduler exists, a store without any leader is taken to be one of them.
    let is_evicted = |store: &StoreId| {
        let leads =
            facts.regions.iter().any(|region| region.leader == LeaderState::Reported(*store));
        facts.scheduling.evicted_stores.contains(store)
            || (facts.scheduling.has_evict_leader == Some(true) && !leads)
    };
    let may_lead =
        |store: &StoreId| facts.engine(*store) == Some(Engine::TiKv) && !is_evicted(store);
    let stores = observation.stores.iter().copied().filter(may_lead);
    explanation.cured_by(stores.map(PlannedCommand::EvictLeader))
}

pub(super) fn explain_uneven_stores(context: ExplainContext<'_>) -> Explanation {
    let label = crowded_stores(context.facts).map(|(label, _)| label);
    Explanation::new(Prognosis::Stays)
        .because(label.map(|label| text!(context.lang, "cause-uneven", label)))
}
