//! Caches the rule checker's answer for Regions that have to wait for a store limit.
//!
//! After a store is lost, most Regions wait for the same few limits, and all are due whenever one
//! limit has room for one peer. The checker's answer depends on where a Region's members are, and
//! not on which Region it is. So within a patrol, one check answers for all that are placed alike.

use std::sync::Arc;

use crate::base::ids::Millis;
use crate::base::region::Peer;
use crate::pd::placement::rules::RuleSet;
use crate::pd::records::region_tree::RegionInfo;
use crate::proto::placement::Rule;

/// The Regions that one patrol has deferred. Any other result of a check clears the list, because a
/// new operator uses up store limits, and so changes how long others have to wait.
#[derive(Default)]
pub(in crate::pd) struct Deferrals(Vec<Deferral>);

struct Deferral {
    info: RegionInfo,
    rules: Vec<Arc<Rule>>,
    until: Millis,
}

impl Deferrals {
    pub(in crate::pd) fn record(&mut self, info: &RegionInfo, rules: &RuleSet, until: Millis) {
        if let Some(rules) = rules.for_region(&info.region) {
            self.0.push(Deferral { info: info.clone(), rules: rules.to_vec(), until });
        }
    }

    pub(in crate::pd) fn clear(&mut self) {
        self.0.clear();
    }

    /// The end of the wait of a deferred Region with the same placement and rules as `info`.
    pub(in crate::pd) fn wait_of_alike(
        &self,
        info: &RegionInfo,
        rules: &RuleSet,
    ) -> Option<Millis> {
        let rules = rules.for_region(&info.region)?.iter().map(Arc::as_ptr);
        let alike = self.0.iter().find(|deferred| {
            is_placed_alike(&deferred.info, info)
                && deferred.rules.iter().map(Arc::as_ptr).eq(rules.clone())
        })?;
        Some(alike.until)
    }
}

/// Whether two Regions agree in all that the rule checker reads, apart from their rules.
fn is_placed_alike(a: &RegionInfo, b: &RegionInfo) -> bool {
    let state = |info: &RegionInfo, peer: &Peer| {
        (peer.role, info.is_leader(peer.id), info.is_down(peer.id), info.is_pending(peer.id))
    };
    let pairs = || a.region.peers.iter().zip(&b.region.peers);
    // Among equal members, the rules prefer the one with the lower ID.
    let has_same_rank = |(in_a, in_b): (&Peer, &Peer)| {
        pairs().all(|(other_a, other_b)| (in_a.id < other_a.id) == (in_b.id < other_b.id))
    };

    a.leader.map(|peer| peer.store) == b.leader.map(|peer| peer.store)
        && a.approximate_size_mib == b.approximate_size_mib
        && a.region.peers.len() == b.region.peers.len()
        && pairs().all(|(in_a, in_b)| in_a.store == in_b.store)
        && pairs().all(|(in_a, in_b)| state(a, in_a) == state(b, in_b))
        && pairs().all(has_same_rank)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pd::testing::info;

    #[test]
    fn only_a_region_with_the_same_placement_and_rules_shares_a_wait() {
        let rules = RuleSet::new(vec![Rule::pd_default(3)]);
        let mut deferrals = Deferrals::default();
        deferrals.record(&info(&[(11, 1), (12, 2)]), &rules, Millis(4_000));
        let alike = info(&[(21, 1), (25, 2)]);
        assert_eq!(deferrals.wait_of_alike(&alike, &rules), Some(Millis(4_000)));

        let follower = alike.region.peers[1];
        for different in [
            info(&[(21, 1), (25, 3)]),
            info(&[(25, 1), (21, 2)]),
            info(&[(21, 1), (25, 2), (26, 3)]),
            RegionInfo { leader: Some(follower), ..alike.clone() },
            RegionInfo { pending_peers: vec![follower], ..alike.clone() },
            RegionInfo { down_peers: vec![(follower, 600)], ..alike.clone() },
            RegionInfo { approximate_size_mib: 1, ..alike.clone() },
        ] {
            assert_eq!(deferrals.wait_of_alike(&different, &rules), None, "{different:?}");
        }
        let other_rules = RuleSet::new(vec![Rule::pd_default(5)]);
        assert_eq!(deferrals.wait_of_alike(&alike, &other_rules), None);
    }
}
