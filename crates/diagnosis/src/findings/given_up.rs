//! The stores that the files show to be *given up* already: an unsafe recovery has named them, or
//! they are marked as physically destroyed. With its old data, such a store can form a second
//! majority of a Region, so it must never run again.

use std::collections::BTreeSet;

use cluster_files::Snapshot;
use sim::StoreId;
use sim::event::RecoveryStage;
use sim::health::{HealthFinding, RecoveryFacts};
use sim::store::StoreStatus;
use text::{short_list, text};

use super::{ExplainContext, Explanation, Prognosis};
use crate::RecoveryProgress;
use crate::before::has_healthy_majority;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::facts::regions_on;

/// The given-up stores, whether PD still lists them or not.
pub(crate) fn stores(snapshot: &Snapshot, recovery: Option<&RecoveryFacts>) -> BTreeSet<StoreId> {
    let destroyed = snapshot.stores.values().filter(|store| store.is_destroyed);
    let named = recovery.into_iter().flat_map(|recovery| &recovery.named_stores);
    destroyed.map(|store| store.meta.id).chain(named.copied()).collect()
}

/// The given-up stores that report to PD.
pub(crate) fn running_stores(
    snapshot: &Snapshot,
    recovery: Option<&RecoveryFacts>,
) -> Vec<StoreId> {
    let reports = |id: &StoreId| {
        snapshot.stores.get(id).is_some_and(|store| match store.status {
            Some(StoreStatus::Up) => true,
            Some(StoreStatus::Offline) => snapshot.has_recent_heartbeat(store) == Some(true),
            Some(StoreStatus::Disconnected | StoreStatus::Down | StoreStatus::Tombstone) | None => {
                false
            }
        })
    };
    let recovery = recovery.filter(|recovery| !are_stores_older(snapshot, recovery));
    stores(snapshot, recovery).into_iter().filter(reports).collect()
}

/// Whether the list of stores is known to be from before the end of the recovery.
fn are_stores_older(snapshot: &Snapshot, recovery: &RecoveryFacts) -> bool {
    let has_times = recovery.stage == RecoveryStage::Finished && snapshot.pd_utc_offset_s.is_some();
    recovery.stage.is_running()
        || (has_times && RecoveryProgress::finished_ms_ago(snapshot).is_none())
}

/// Advises stopping the given-up stores that run, and names the Regions that depend on them by now.
pub(super) fn explain_running_stores(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, lang, .. } = context;
    let stores = &observation.stores;
    let mut explanation = Explanation::new(Prognosis::Stays);
    for id in stores {
        let store = snapshot.describe_store(*id, lang);
        explanation.causes.push(if snapshot.stores[id].is_destroyed {
            text!(lang, "cause-marked-destroyed", store)
        } else {
            text!(lang, "cause-named-by-recovery", store)
        });
    }

    let dependent =
        regions_on(facts, stores).filter(|region| !has_healthy_majority(facts, region, stores));
    let dependent: Vec<_> = dependent.map(|region_facts| region_facts.region.id).collect();
    if !dependent.is_empty() {
        explanation.causes.push(text!(
            lang,
            "cause-needs-given-up",
            regions = short_list(lang, &dependent)
        ));
    }

    // The stop is the urgent step. There is no gate, since the stores are known to run.
    let mut tasks = vec![DeployTask::StopLost(stores.clone())];
    if !is_kubernetes(snapshot) {
        tasks.push(DeployTask::Disable(stores.clone()));
    }
    explanation.cured_by(tasks.into_iter().map(|task| task.into_step(snapshot)))
}
