//! The safety checks for a forced scale-in, which is only for dead stores. TiUP's `--force` deletes
//! a store's data at once. `force` of PD's API deletes nothing, but marks the store as destroyed,
//! so that it can never be Up again. PD: `cluster.go:RemoveStore`.

use sim::StoreId;
use sim::health::StoreFacts;
use sim::store::StoreStatus;
use text::text;

use super::{NO_REGIONS, Safety, SafetyCheck, last_copies, stop};
use crate::facts::given_up::GivenUp;
use crate::facts::last_copies::{LastCopyRisk, last_copy_risk};
use crate::facts::regions_on;
use crate::findings::stores::rebuild::DEFAULT_MAX_STORE_DOWN_MS;

/// The condition of a store that a forced scale-in would remove. It selects the warning.
#[derive(Clone, Copy)]
enum StoreCondition {
    LastCopy,
    Living,
    MaybeAlive,
    Expendable,
}

/// Checks that the cluster can do without the `stores` and their data.
pub(super) fn check_forced_scale_in(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let facts = check.facts;
    let deletes_last_copy = check_last_copies(check, stores);

    // Deleting a running store that has peers is unsafe. `check_stop` adds the Regions that would
    // suffer.
    let has_peers = |store: &StoreId| regions_on(facts, &[*store]).next().is_some();
    let living =
        stores.iter().copied().filter(|id| facts.is_running(*id) == Some(true) && has_peers(id));
    let living: Vec<StoreId> = living.collect();
    if !living.is_empty() {
        let text = describe(check, StoreCondition::Living, &living);
        check.add_reason_about(Safety::Unsafe, text, &living, NO_REGIONS);
        stop::check_stop(check, stores);
        return;
    }

    // A silent store that is not Down yet may be alive, and only fail to reach PD. The advice to
    // wait until it is Down would be wrong for a last copy.
    let maybe_alive: Vec<_> =
        stores.iter().copied().filter(|id| is_not_down_yet(check, id) && has_peers(id)).collect();
    if !maybe_alive.is_empty() && !deletes_last_copy {
        let text = describe(check, StoreCondition::MaybeAlive, &maybe_alive);
        check.add_reason_about(Safety::Unknown, text, &maybe_alive, NO_REGIONS);
    }

    check.add_reason(Safety::Safe, describe(check, StoreCondition::Expendable, stores));
    last_copies::check_deleted_data(check, stores);
}

/// Warns if silent `stores` have peers of Regions without a majority, and so may have the only
/// copy of their latest writes. Skips given-up stores, which must not start again.
/// Returns whether it warned.
fn check_last_copies(check: &mut SafetyCheck<'_>, stores: &[StoreId]) -> bool {
    let facts = check.facts;
    let may_return = |id: &StoreId| {
        facts.stores.get(id).is_some_and(StoreFacts::is_silent)
            && check.given_up.judge(*id) != GivenUp::Yes
    };
    let mut needed = Vec::new();
    let mut regions = Vec::new();
    for store in stores.iter().copied().filter(may_return) {
        if let Some(LastCopyRisk::Needed(needing)) = last_copy_risk(facts, &[store]) {
            needed.push(store);
            regions.extend(needing);
        }
    }
    if needed.is_empty() {
        return false;
    }

    let text = describe(check, StoreCondition::LastCopy, &needed);
    check.add_reason_about(Safety::Unsafe, text, &needed, &regions);
    // The loss of data matters more than the reasons so far, so it comes first.
    check.reasons.rotate_right(1);
    true
}

/// Whether a store may be silent, but has not been so for long enough that PD calls it Down.
fn is_not_down_yet(check: &SafetyCheck<'_>, id: &StoreId) -> bool {
    let Some(store) = check.facts.stores.get(id) else { return false };
    let down_ms = check.snapshot.config.max_store_down_ms.unwrap_or(DEFAULT_MAX_STORE_DOWN_MS);
    match store.status() {
        Some(StoreStatus::Disconnected) => true,
        // PD never shows an Offline store as Down, so go by the time since its last heartbeat.
        Some(StoreStatus::Offline) => {
            !store.is_destroyed && store.silent_ms.is_none_or(|ms| ms < down_ms)
        }
        Some(_) | None => false,
    }
}

/// Says what the command does to such `stores`, in the terms of its own tool.
fn describe(check: &SafetyCheck<'_>, condition: StoreCondition, stores: &[StoreId]) -> String {
    let lang = check.lang;
    let stores = check.describe_stores(stores);
    if check.intent.tiup_call().is_some() {
        match condition {
            StoreCondition::LastCopy => text!(lang, "before-forced-last-copy", stores),
            StoreCondition::Living => text!(lang, "before-forced", stores),
            StoreCondition::MaybeAlive => text!(lang, "before-forced-silent", stores),
            StoreCondition::Expendable => text!(lang, "before-forced-deletes"),
        }
    } else {
        match condition {
            StoreCondition::LastCopy => text!(lang, "before-destroys-last-copy", stores),
            StoreCondition::Living => text!(lang, "before-destroys-living", stores),
            StoreCondition::MaybeAlive => text!(lang, "before-destroys-silent", stores),
            StoreCondition::Expendable => text!(lang, "before-destroys", stores),
        }
    }
}
