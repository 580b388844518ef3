//! Keeps the answers from allowing or suggesting the removal of a node that may have the last copy
//! of some Regions.

use sim::StoreId;
use text::text;

use super::intent::CommandEffect;
use super::{NO_REGIONS, Safety, SafetyCheck};
use crate::facts::last_copies::{LastCopyRisk, UNKNOWN_STORES, is_known_empty, last_copy_risk};
use crate::facts::regions_on;
use crate::facts::store_contents::UndercountedStores;
use crate::report::Report;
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

/// Ends a `reason` with a `hint` to remove nodes of stores. If such a node may hold a last copy, a
/// warning takes the hint's place.
pub(super) fn with_removal_hint(check: &SafetyCheck<'_>, reason: &str, hint: &str) -> String {
    let SafetyCheck { facts, lang, .. } = *check;
    let advice = last_copy_risk(facts, UNKNOWN_STORES).map_or(hint, |risk| risk.warning(lang));
    join_sentences(reason, advice, lang)
}

/// Makes the answer unknown if the command deletes the data of `stores` that may hold a last copy.
/// A command that is not safe anyway needs no further reason.
pub(super) fn check_deleted_data(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    if check.safety() == Safety::Safe
        && let Some(risk) = last_copy_risk(check.facts, stores)
    {
        let warning = risk.warning(check.lang).to_owned();
        check.add_reason_about(Safety::Unknown, warning, stores, NO_REGIONS);
    }
}

/// Checks that none of the `stores`, which a command removes, has more data than it seems to have.
pub(super) fn check_hidden_replicas(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let seems_empty =
        |id: StoreId| facts.stores[&id].is_removed() || regions_on(facts, &[id]).next().is_none();
    let mut in_doubt = stores.to_vec();
    in_doubt.retain(|id| seems_empty(*id) && !is_known_empty(facts, *id));
    if !in_doubt.is_empty() {
        let text = match last_copy_risk(facts, &in_doubt) {
            Some(risk @ LastCopyRisk::EmptiedRegions) => risk.warning(lang).to_owned(),
            Some(LastCopyRisk::Needed(_) | LastCopyRisk::KeysWithoutLeader) | None => {
                text!(lang, "before-not-known-empty", stores = check.describe_stores(&in_doubt))
            }
        };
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
