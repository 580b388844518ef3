//! The health check before a change of replicas: the cases of the rules that PD or a leader can
//! report, within a scope. Proposed for tikv#18440, where such a change met members that were left
//! over from a recovery.

use super::facts::{Facts, RegionFacts};
use super::rules::{self, Case};
use crate::base::ids::{StoreId, TableId};
use crate::base::sorted::Order;
use crate::proto::health::{HealthIssue, Scope};

impl Facts<'_> {
    /// Everything that is wrong within `scope`: first what concerns the whole cluster, then Region
    /// by Region in the order of their keys. Empty if it is healthy.
    pub fn issues(&self, scope: Scope) -> Vec<HealthIssue> {
        self.issues_within(scope, &[])
    }

    /// The same for a table with partitions, which have the rows under IDs of their own.
    pub fn issues_within(&self, scope: Scope, partitions: &[TableId]) -> Vec<HealthIssue> {
        if self.is_pd_serving == Some(false) {
            return vec![HealthIssue::PdSilent];
        }
        let is_meant = |id: TableId| scope == Scope::Table(id) || partitions.contains(&id);
        let covers = |facts: &RegionFacts<'_>| match scope {
            Scope::Table(_) => self
                .tables_of(facts)
                .iter()
                .any(|it| it.has_rows_in(facts.region) && is_meant(it.id)),
            Scope::Region(region) => facts.region.id == region,
            Scope::Store(store) => facts.region.peer_on(store).is_some(),
        };
        let has_members = |store: StoreId| {
            self.regions.iter().any(|facts| covers(facts) && facts.region.peer_on(store).is_some())
        };
        let (mut issues, mut lookup) = (Vec::new(), None);
        rules::check(self, &mut |case| {
            let Case { issue: Some(issue), region, table, .. } = case else { return };
            let is_within = match (&issue, scope) {
                (HealthIssue::LookedUpInVain { store, .. }, _) => {
                    if scope == Scope::Store(*store) {
                        lookup.get_or_insert(issue);
                    }
                    return;
                }
                (_, Scope::Store(store)) if !issue.is_of(store) => false,
                (HealthIssue::HeartbeatStale { .. }, Scope::Region(_)) => false,
                (HealthIssue::RowsWithoutRegion, _) => table.is_some_and(is_meant),
                (HealthIssue::DiskFull(store), _) => has_members(*store),
                _ => region.is_none_or(covers),
            };
            issues.extend(is_within.then_some(issue));
        });
        issues.order_by_key(rank);
        issues.dedup();
        // As long as something is wrong on a store, others have a reason to look it up. They are
        // restarted one after the other, so only the first is named.
        if issues.is_empty() { Vec::from_iter(lookup) } else { issues }
    }
}

fn rank(issue: &HealthIssue) -> u8 {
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
