//! Asks the model of PD whether it could place the replicas of `SET TIFLASH REPLICA`.

use std::borrow::Cow;

use sim::TableId;
use sim::disk::GIB;
use sim::health::{Facts, RegionFacts};
use sim::placement::Rule;
use sim::store::Engine;
use text::text;

use super::{NO_REGIONS, Safety, SafetyCheck, versions};
use crate::facts::placement::PlacementBlockers;
use crate::facts::room;
use crate::facts::tiflash_rules::{rule_for_table, rules_after_writing};
use crate::findings::tiflash::overrides;
use crate::findings::tiflash::overrides::TiflashOverrides;

/// Checks that PD would give the tables or partitions `ids` their `count` replicas.
pub(super) fn check_new_replicas(
    check: &mut SafetyCheck<'_>,
    ids: &[TableId],
    count: u64,
    labels: &[String],
) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let stores = facts.stores.values().filter(|store| !store.is_removed() && !store.is_compute);
    let stores = stores.filter(|store| store.meta.engine == Engine::TiFlash).count() as u64;
    // TiDB refuses this before it writes any rule.
    if stores < count && facts.knows_stores {
        let text = text!(lang, "before-few-tiflash-stores", count, stores);
        return check.add_reason(Safety::Unsafe, text);
    }

    let new_rule = |id: &TableId| Rule {
        location_labels: labels.to_vec(),
        ..rule_for_table(snapshot, *id, count)
    };
    let written: Vec<Rule> = ids.iter().map(new_rule).collect();
    let rules = rules_after_writing(facts, &written);
    let changed =
        Facts { rules: Cow::Owned(rules), leftover_tiflash_rules: Vec::new(), ..facts.clone() };
    check_rules(check, &changed, ids);
    if let Some(rule) = written.first() {
        check_room(check, ids, rule);
    }
    versions::check_pd_is_modelled(check);
    check.note_placement_limits();
}

/// Checks that the new rules in the `changed` facts are in force, and that PD can meet them.
fn check_rules(check: &mut SafetyCheck<'_>, changed: &Facts<'_>, ids: &[TableId]) {
    let snapshot = check.snapshot;
    let mut causes = TiflashOverrides::find(&changed.rules, ids).causes;
    if changed.knows_stores {
        let blockers = PlacementBlockers::check_regions(changed, regions_with_rows(changed, ids))
            .retain_shortfalls(|shortfall| shortfall.rule.engine() == Engine::TiFlash);
        causes.extend(blockers.causes(snapshot, changed));
    }

    for cause in &causes {
        check.add_cause(Safety::Unsafe, cause);
    }
    if causes.is_empty()
        && let Some(doubt) = overrides::possible_override(snapshot, ids)
    {
        check.add_cause(Safety::Unknown, &doubt);
    }
}

/// Compares the size of the tables `ids` with the room on the stores that their `rule` admits.
/// TiFlash compresses by an unknown factor, so too little room makes the answer only unknown.
fn check_room(check: &mut SafetyCheck<'_>, ids: &[TableId], rule: &Rule) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    if facts.target_stores(Engine::TiFlash).any(|store| store.space.is_none()) {
        check.add_reason(Safety::Unknown, text!(lang, "before-space-unknown"));
    }
    let regions = regions_with_rows(facts, ids).map(|listed| listed.region);
    for overflow in room::overflows_with_tiflash_replicas(snapshot, facts, regions, rule) {
        let store = check.describe_stores(&[overflow.store]);
        let room = overflow.room_mib / GIB;
        let needed = overflow.needed_mib.div_ceil(GIB);
        let text = text!(lang, "before-table-may-not-fit", store, room, needed);
        check.add_reason_about(Safety::Unknown, text, &[overflow.store], NO_REGIONS);
    }
}

fn regions_with_rows<'a>(
    facts: &'a Facts<'a>,
    ids: &'a [TableId],
) -> impl Iterator<Item = &'a RegionFacts<'a>> {
    facts.regions.iter().filter(|listed| {
        let mut tables = facts.tables_of(listed).iter();
        tables.any(|table| ids.contains(&table.id) && table.has_rows_in(listed.region))
    })
}
