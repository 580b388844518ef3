//! Keeps the answers from allowing or suggesting the removal of a node that may have the last copy
//! of some Regions.

use sim::StoreId;
use sim::store::Engine;
use text::text;

use super::intent::CommandEffect;
use super::selection::{NodeSelection, tiup_node_id};
use super::{NO_REGIONS, Safety, SafetyCheck};
use crate::facts::given_up::{GivenUp, UnrecordedGiveUp};
use crate::facts::last_copies::{UNKNOWN_STORES, is_known_empty, last_copy_risk, may_be_undrained};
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

/// Ends a `reason` with a `hint` to remove the `nodes` of stores, and with what to copy first.
/// While Regions may need such a node, a warning takes the hint's place.
pub(super) fn with_removal_hint(
    check: &SafetyCheck<'_>,
    reason: &str,
    hint: &str,
    nodes: &[impl AsRef<str>],
) -> String {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    if last_copy_risk(facts, UNKNOWN_STORES).is_some() {
        return join_sentences(reason, lang.text("before-keep-data"), lang);
    }
    let mut text = reason.to_owned();
    if nodes.iter().any(|node| may_be_undrained(snapshot, facts, node.as_ref())) {
        text = join_sentences(&text, lang.text("caution-copy-first"), lang);
    }
    join_sentences(&text, hint, lang)
}

/// Makes the answer unknown if the command deletes the data of `stores` that Regions may need.
/// A command that is not safe anyway needs no further reason.
pub(super) fn check_deleted_data(check: &mut SafetyCheck<'_>, stores: &[StoreId]) {
    if check.safety() == Safety::Safe && last_copy_risk(check.facts, stores).is_some() {
        let warning = text!(check.lang, "before-keep-data");
        check.add_reason_about(Safety::Unknown, warning, stores, NO_REGIONS);
    }
}

/// Makes the answer unknown if TiUP's scale-in would delete a TiKV node whose store has left:
/// it is a Tombstone, was given up, or is unknown to PD.
pub(super) fn check_undrained_nodes(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let (mut stores, without_store) = nodes.resolve_stores(snapshot);
    stores.retain(|id| {
        let was_given_up = matches!(
            check.given_up.judge(*id),
            GivenUp::Yes | GivenUp::Maybe(UnrecordedGiveUp::RepairCommand)
        );
        facts.engine(*id) == Some(Engine::TiKv)
            && (was_given_up || facts.stores[id].is_removed())
            && may_be_undrained(snapshot, facts, &tiup_node_id(&snapshot.stores[id]))
    });
    let is_undrained_node = |node: &String| {
        snapshot.topology.nodes.contains_key(node) && may_be_undrained(snapshot, facts, node)
    };
    if stores.is_empty() && !without_store.iter().any(is_undrained_node) {
        return;
    }
    let is_needed = last_copy_risk(facts, &stores).is_some();
    let text = lang.text(if is_needed { "before-keep-data" } else { "caution-copy-first" });
    check.add_reason_about(Safety::Unknown, text.to_owned(), &stores, NO_REGIONS);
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
