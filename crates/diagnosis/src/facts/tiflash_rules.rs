//! The placement rules that TiDB writes for TiFlash replicas.

use std::sync::Arc;

use cluster_snapshot::Snapshot;
use sim::TableId;
use sim::health::Facts;
use sim::pd::RuleSet;
use sim::placement::Rule;
use sim::sorted::SortedSet;

/// The rule that TiDB writes for `count` replicas of a table or partition.
pub(crate) fn rule_for_table(snapshot: &Snapshot, table: TableId, count: u64) -> Rule {
    Rule {
        start: snapshot.record_prefix(table),
        end: snapshot.table_prefix(TableId(table.0.wrapping_add(1))),
        ..Rule::tiflash(table, count, None)
    }
}

/// The cluster's rules after TiDB has `written` some, in place of their tables' earlier ones.
pub(crate) fn rules_after_writing(facts: &Facts<'_>, written: &[Rule]) -> RuleSet {
    let tables: SortedSet<_> = written.iter().map(|rule| rule.table).collect();
    let is_replaced = |rule: &Rule| is_written_by_tidb(rule) && tables.contains(&rule.table);
    let kept = facts.rules.all().iter().map(Arc::as_ref).filter(|rule| !is_replaced(rule));
    RuleSet::new(kept.chain(written).cloned().collect())
}

/// Whether a rule is named like `tiflash/table-45-r`.
pub(crate) fn is_written_by_tidb(rule: &Rule) -> bool {
    rule.group.id == "tiflash" && rule.id.contains("table-") && rule.id.ends_with("-r")
}
