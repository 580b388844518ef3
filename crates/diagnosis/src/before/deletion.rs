//! Asks the simulated PD's rule whether PD would refuse to delete stores of a real cluster.

use sim::StoreId;
use sim::health::{Facts, StoreFacts};
use sim::pd::records::store_deletion::{RegisteredStore, StoreDeletionMode, deletion_error};
use sim::placement::DEFAULT_MAX_REPLICAS;
use sim::refusal::StoreStateError;
use sim::release::StoreDeleteCheck;
use sim::sorted::StableSort;
use sim::store::{Engine, StoreState, StoreStatus};
use text::text;

use super::{NO_REGIONS, Safety, SafetyCheck};

/// Adds a reason for each error that PD would answer with while the `stores` are deleted one by
/// one.
pub(super) fn check_refusals(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let SafetyCheck { facts, intent, lang, .. } = *check;
    let mut deleted = Vec::new();
    let mut refusal = None;
    for (id, error) in deletion_errors(check, stores) {
        let store = check.describe_stores(&[id]);
        match error {
            StoreStateError::Removed | StoreStateError::Destroyed => deleted.push(id),
            StoreStateError::NotEnough { up, need } => {
                refusal = Some((id, text!(lang, "before-too-few-stores", store, up, need)));
            }
            StoreStateError::NoLeaderStore => {
                refusal = Some((id, text!(lang, "before-no-leader-store", store)));
            }
            // The stores come from PD's list, and no deletion is canceled.
            StoreStateError::NotFound | StoreStateError::NotOffline => {}
        }
    }

    if !deleted.is_empty() {
        let stores = check.describe_stores(&deleted);
        let text = if intent.tiup_call().is_some() {
            text!(lang, "before-removes-deleted", stores)
        } else {
            text!(lang, "before-deleted-already", stores)
        };
        // The refusal rules out "safe". It is no danger, though: PD has done what is asked, and a
        // forced scale-in is how such a node leaves TiUP's topology.
        check.add_reason_about(Safety::Unknown, text, &deleted, NO_REGIONS);
    }

    let Some((id, text)) = refusal else { return };
    let is_certain =
        facts.knows_stores && facts.behaviors.is_some() && facts.max_replicas.is_some();
    if is_certain {
        check.add_reason_about(Safety::Unsafe, text, &[id], NO_REGIONS);
    } else {
        check.add_reason(Safety::Unknown, text!(lang, "before-may-be-refused"));
    }
}

/// PD's errors, in the order in which TiUP deletes the `stores`. A missing release or
/// `max-replicas` is replaced by the most common one.
fn deletion_errors(check: &SafetyCheck<'_>, stores: &[StoreId]) -> Vec<(StoreId, StoreStateError)> {
    let SafetyCheck { snapshot, facts, intent, .. } = *check;
    // TiUP does not pass its `--force` on to PD. TiUP: `pdapi.go:DelStore`.
    let is_forced_in_pd = intent.is_forced() && intent.tiup_call().is_none();
    let deletion =
        if is_forced_in_pd { StoreDeletionMode::Force } else { StoreDeletionMode::Drain };
    let max_replicas =
        facts.max_replicas.unwrap_or_else(|| snapshot.max_replicas().max(DEFAULT_MAX_REPLICAS));
    let rule = facts
        .behaviors
        .map_or(StoreDeleteCheck::AllStores, |behaviors| behaviors.store_delete_check);

    let mut records: Vec<_> =
        facts.stores.values().map(|store| registered_store(facts, store)).collect();
    let mut leaving = stores.to_vec();
    leaving.stable_sort_by_key(|id| facts.engine(*id) == Some(Engine::TiFlash));
    let mut errors = Vec::new();
    for id in leaving {
        let error =
            deletion_error(&records, id, deletion, max_replicas, |engine| rule.counts(engine));
        if let Some(error) = error {
            errors.push((id, error));
        } else if let Some(record) = records.iter_mut().find(|record| record.id == id) {
            record.state = StoreState::Offline;
        }
    }
    errors
}

fn registered_store(facts: &Facts<'_>, store: &StoreFacts<'_>) -> RegisteredStore {
    let state = match store.status() {
        Some(StoreStatus::Tombstone) => StoreState::Tombstone,
        Some(StoreStatus::Offline) => StoreState::Offline,
        Some(StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down) | None => {
            StoreState::Up
        }
    };
    RegisteredStore {
        id: store.meta.id,
        engine: store.meta.engine,
        state,
        physically_destroyed: store.is_destroyed,
        is_evicted: facts.scheduling.evicted_stores.contains(&store.meta.id),
    }
}
