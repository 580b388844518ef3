//! The health check before a change of replicas. It was proposed for tikv#18440, where such a
//! change ran into members that an unsafe recovery had left behind.
//!
//! An *issue* is a fault found by the health rules that PD or a leader could report. The *scope* of
//! a check is one table, Region or store.

use super::facts::{Facts, RegionFacts};
use super::rules::{self, Case};
use crate::base::ids::{StoreId, TableId};
use crate::base::sorted::StableSort;
use crate::proto::health::{HealthIssue, HealthScope};

impl Facts<'_> {
    /// The issues within `scope`: first those of the whole cluster, then Region by Region in key
    /// order. Empty if the scope is healthy.
    pub fn issues(&self, scope: HealthScope) -> Vec<HealthIssue> {
        self.issues_with_partitions(scope, &[])
    }

    /// Like [`Facts::issues`], but a table's scope includes its `partitions`, whose rows are stored
    /// under IDs of their own.
    pub fn issues_with_partitions(
        &self,
        scope: HealthScope,
        partitions: &[TableId],
    ) -> Vec<HealthIssue> {
        // Without PD nothing else can be checked.
        if self.is_pd_serving == Some(false) {
            return vec![HealthIssue::PdSilent];
        }

        let is_table_in_scope =
            |id: TableId| scope == HealthScope::Table(id) || partitions.contains(&id);
        let is_region_in_scope = |facts: &RegionFacts<'_>| match scope {
            HealthScope::Table(_) => self
                .tables_of(facts)
                .iter()
                .any(|table| table.has_rows_in(facts.region) && is_table_in_scope(table.id)),
            HealthScope::Region(region) => facts.region.id == region,
            HealthScope::Store(store) => facts.region.peer_on(store).is_some(),
        };
        let has_members_in_scope = |store: StoreId| {
            let mut regions = self.regions.iter();
            regions.any(|facts| is_region_in_scope(facts) && facts.region.peer_on(store).is_some())
        };

        let mut issues = Vec::new();
        let mut first_failed_lookup = None;
        rules::check_all(self, &mut |case| {
            let Case { issue: Some(issue), region, table, .. } = case else { return };
            let is_in_scope = match (&issue, scope) {
                // Set aside: it is reported only if there is no other issue (see below).
                (HealthIssue::LookedUpInVain { store, .. }, _) => {
                    if scope == HealthScope::Store(*store) {
                        first_failed_lookup.get_or_insert(issue);
                    }
                    return;
                }
                // A store's check lists only the issues that this store causes.
                (_, HealthScope::Store(store)) if !issue.is_caused_by(store) => false,
                // In a Region's check, a silent store shows as an issue of the member on it.
                (HealthIssue::HeartbeatStale { .. }, HealthScope::Region(_)) => false,
                (HealthIssue::RowsWithoutRegion, _) => table.is_some_and(is_table_in_scope),
                (HealthIssue::DiskFull(store), _) => has_members_in_scope(*store),
                // An issue without a Region concerns the whole cluster.
                _ => region.is_none_or(is_region_in_scope),
            };
            if is_in_scope {
                issues.push(issue);
            }
        });
        issues.stable_sort_by_key(listing_rank);
        issues.dedup();

        // Failing lookups of a store's address are expected while that store has other issues, so
        // they are reported last. Only the first is listed: the cure is to restart the asking
        // stores, one at a time.
        if issues.is_empty() {
            issues.extend(first_failed_lookup);
        }
        issues
    }
}

/// The sort key of an issue. The issues of single Regions share the last rank, so that they stay in
/// key order.
fn listing_rank(issue: &HealthIssue) -> u8 {
    match issue {
        HealthIssue::PdSilent | HealthIssue::RecoveryRuns(_) => 0,
        HealthIssue::HeartbeatStale { .. } | HealthIssue::LookedUpInVain { .. } => 1,
        HealthIssue::RowsWithoutRegion => 2,
        HealthIssue::OfflineStoreAtRisk(_) => 3,
        HealthIssue::DiskFull(_) => 4,
        HealthIssue::OperatorUnderWay { .. } => 5,
        HealthIssue::NoLeader { .. }
        | HealthIssue::CannotCommit(_)
        | HealthIssue::UnknownToPd(_)
        | HealthIssue::RefusedByPd { .. }
        | HealthIssue::Disagreement { .. }
        | HealthIssue::StoreNotUp { .. }
        | HealthIssue::PeerDown { .. }
        | HealthIssue::PeerPending { .. } => 6,
    }
}
