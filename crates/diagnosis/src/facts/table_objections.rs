//! The reasons against changing a table's TiFlash replicas now, whatever the new count is.
//! `precheck` and `--before` both start from this list, and each words it in its own texts.

use cluster_snapshot::Snapshot;
use sim::health::{Code, Diagnosis, Facts, HealthIssue, HealthScope, RegionFacts};
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId, Version};

use super::repairs_off::RepairsOff;

/// A reason against `ALTER TABLE … SET TIFLASH REPLICA`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableObjection {
    /// These Regions take no writes, and TiDB has to write its metadata for any `ALTER TABLE`.
    Outage {
        regions: Vec<RegionId>,
        /// Whether they are all the Regions with the table's definition. Otherwise they may hold
        /// one of the system tables that the statement also writes.
        holds_definition: bool,
    },
    /// The change would never finish.
    Setting(RepairsOff),
    /// `enable-placement-rules` is off, and PD places TiFlash replicas only by rules.
    RulesOff,
    /// These stores share addresses, and a TiFlash store among them may miss its messages.
    SharedAddresses(Vec<StoreId>),
    /// The table fails the health check, which is the condition `healthy` of a scenario.
    Unhealthy(HealthIssue),
    /// TiDB refuses TiFlash replicas of a table with a placement policy (tidb#37171).
    PlacementPolicy {
        /// It is not known which releases before 6.1 do so.
        is_certain: bool,
    },
}

impl TableObjection {
    /// All objections for a table, given as its ID or as those of its partitions.
    pub fn all(
        snapshot: &Snapshot,
        facts: &Facts<'_>,
        diagnosis: &Diagnosis,
        ids: &[TableId],
    ) -> Vec<TableObjection> {
        let mut objections = Vec::new();
        objections.extend(outage(snapshot, facts, diagnosis, ids));
        objections.extend(RepairsOff::from_facts(facts).map(TableObjection::Setting));
        if snapshot.config.has_placement_rules == Some(false) {
            objections.push(TableObjection::RulesOff);
        }

        let sharing = &facts.stores_sharing_addresses;
        if sharing.iter().any(|id| facts.engine(*id) == Some(Engine::TiFlash)) {
            objections.push(TableObjection::SharedAddresses(sharing.clone()));
        }

        let issues = facts.issues_with_partitions(HealthScope::Table(ids[0]), ids);
        objections.extend(issues.into_iter().map(TableObjection::Unhealthy));
        objections.extend(placement_policy(snapshot, ids));
        objections
    }
}

/// The Regions that may keep TiDB from recording a change of the tables `ids`.
fn outage(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    diagnosis: &Diagnosis,
    ids: &[TableId],
) -> Option<TableObjection> {
    let mut failing = Vec::new();
    for code in [Code::NoMajority, Code::RegionRefused, Code::WritesRefused] {
        if let Some(finding) = diagnosis.finding(code) {
            failing.extend(&finding.regions);
        }
    }
    if failing.is_empty() {
        return None;
    }
    failing.stable_sort();
    failing.dedup();

    let ranges = snapshot.schema_key_ranges(ids.iter().copied());
    let has_definition = |listed: &&RegionFacts<'_>| {
        listed.has_range
            && ranges.iter().any(|(start, end)| listed.region.overlaps_range(start, end))
    };
    let metadata: Vec<RegionId> =
        facts.regions.iter().filter(has_definition).map(|listed| listed.region.id).collect();
    let holds_definition =
        !metadata.is_empty() && metadata.iter().all(|id| failing.binary_search(id).is_ok());
    let regions = if holds_definition { metadata } else { failing };
    Some(TableObjection::Outage { regions, holds_definition })
}

fn placement_policy(snapshot: &Snapshot, ids: &[TableId]) -> Option<TableObjection> {
    let version = Version::parse(snapshot.version()?)?;
    let has_policy = snapshot.rules.iter().any(|rule| {
        rule.group.id.starts_with("TiDB_DDL_") && rule.table.is_some_and(|id| ids.contains(&id))
    });
    if !has_policy || version.allows_tiflash_with_policy() {
        return None;
    }
    Some(TableObjection::PlacementPolicy { is_certain: version.line() >= (6, 1) })
}
