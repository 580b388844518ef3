//! Keeps the answers from allowing or suggesting the removal of a node that may have the last copy
//! of some Regions.

use sim::StoreId;
use text::text;

use super::intent::CommandEffect;
use super::{NO_REGIONS, Safety, SafetyCheck};
use crate::Report;
use crate::facts::regions_on;
use crate::facts::store_contents::{UndercountedStores, are_all_keys_led, is_known_empty};
use crate::words::join_sentences;

/// Puts the report's warning about a Tombstone with the last copy of data before the other reasons.
/// For a command that would delete that data, it replaces them, since they advise how to go ahead.
pub(super) fn protect_last_copies(check: &mut SafetyCheck<'_>, report: &Report<'_>) {
    let Some(warning) = report.keep_data_warning() else { return };
    let to_keep: Vec<_> = report.tombstones_to_keep.iter().copied().collect();
    let deletes_data = if let CommandEffect::ScaleIn(nodes) = &check.intent.effect {
        to_keep.iter().any(|id| nodes.has_store(&check.snapshot.stores[id]))
    } else {
        matches!(check.intent.effect, CommandEffect::Prune)
    };

    let others = std::mem::take(&mut check.reasons);
    if deletes_data {
        return check.add_reason_about(Safety::Unsafe, warning, &to_keep, NO_REGIONS);
    }
    let safety = others.iter().map(|reason| reason.safety).max().unwrap_or(Safety::Unknown);
    check.add_reason_about(safety, warning, &to_keep, NO_REGIONS);
    check.reasons.extend(others);
}

/// Ends a `reason` with a `hint` to remove nodes of stores. While some keys have no leader, any
/// store may have their last copy, so a warning takes the hint's place. The same holds after a
/// recovery has created empty Regions, whose keys have a leader again but not their data.
pub(super) fn with_removal_hint(check: &SafetyCheck<'_>, reason: &str, hint: &str) -> String {
    let SafetyCheck { facts, lang, .. } = *check;
    let advice = if !are_all_keys_led(facts) {
        lang.text("before-keep-data")
    } else if facts.recovery.as_ref().is_some_and(|recovery| recovery.has_created_empty_regions) {
        lang.text("cause-nodes-have-emptied-data")
    } else {
        hint
    };
    join_sentences(reason, advice, lang)
}

/// Checks that none of the `stores`, which a command removes, has more data than it seems to have.
pub(super) fn check_hidden_replicas(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let seems_empty =
        |id: StoreId| facts.stores[&id].is_removed() || regions_on(facts, &[id]).next().is_none();
    let mut in_doubt = stores.to_vec();
    in_doubt.retain(|id| seems_empty(*id) && !is_known_empty(facts, *id));
    if !in_doubt.is_empty() {
        let text = text!(lang, "before-not-known-empty", stores = check.describe_stores(&in_doubt));
        check.add_reason_about(Safety::Unknown, text, &in_doubt, NO_REGIONS);
    }

    // PD's count decides when an Offline store becomes a Tombstone. PD: `cluster.go:checkStores`.
    let mut undercounted = UndercountedStores::from_snapshot(snapshot).ids();
    undercounted.retain(|id| stores.contains(id));
    if !undercounted.is_empty() {
        let text =
            text!(lang, "before-undercounted", stores = check.describe_stores(&undercounted));
        check.add_reason_about(Safety::Unknown, text, &undercounted, NO_REGIONS);
    }
}
