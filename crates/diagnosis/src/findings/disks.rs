//! Cures for disks that are full or slow, and the cause of uneven ones.

use sim::StoreId;
use sim::disk::DiskSpace;
use sim::health::placement::crowded_stores;
use sim::health::{Leader, Observation};
use sim::store::Engine;
use text::text;

use super::{Context, Explanation, Prognosis};
use crate::before::has_healthy_majority;
use crate::cure::commands::PlannedCommand;

/// Dropping tables is named only where the stores' own data takes a good part of the space.
pub(super) fn full(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, lang, .. } = context;
    let is_of_others = |disk: DiskSpace| 4 * disk.used_mib < disk.capacity_mib - disk.available_mib;
    let mut disks = found.stores.iter().map(|id| input.stores.get(id).and_then(|it| it.space));
    let cause = if !found.stores.is_empty() && disks.all(|disk| disk.is_some_and(is_of_others)) {
        text!(lang, "cause-other-files")
    } else {
        text!(lang, "cause-own-data")
    };
    let free = PlannedCommand::FreeDisk(found.stores.clone());
    Explanation::new(Prognosis::Stays).because([cause]).cured_by([free])
}

/// Writes no longer wait for a slow store once it only follows, if the other voters are a majority.
pub(super) fn slow(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { facts, lang, .. } = context;
    let explanation = Explanation::new(Prognosis::Unknown);
    let is_needed = facts.regions.iter().any(|region| {
        found.stores.iter().any(|store| region.region.peer_on(*store).is_some())
            && !has_healthy_majority(facts, region, &found.stores)
    });
    if is_needed {
        return explanation.because([text!(lang, "cause-slow-needed")]);
    }
    // `scheduler show` does not name the evicted stores, but such a store leads nothing.
    let is_evicted = |store: &StoreId| {
        let leads = facts.regions.iter().any(|it| it.leader == Leader::Reported(*store));
        facts.scheduling.evicted.contains(store) || facts.scheduling.evicts == Some(true) && !leads
    };
    let may_lead =
        |store: &StoreId| facts.engine(*store) == Some(Engine::TiKv) && !is_evicted(store);
    let stores = found.stores.iter().copied().filter(may_lead);
    explanation.cured_by(stores.map(PlannedCommand::EvictLeader))
}

pub(super) fn uneven(context: Context<'_>) -> Explanation {
    let label = crowded_stores(context.facts).map(|(label, _)| label);
    Explanation::new(Prognosis::Stays)
        .because(label.map(|label| text!(context.lang, "cause-uneven", label)))
}
