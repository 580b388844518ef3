//! *Log orders*: which of a Region's live replicas has a newer Raft log than which.
//!
//! Only two things about the logs decide what a recovery does: which TiKV replica has the newest
//! log, since that one becomes the force leader, and which TiFlash replicas have a newer one still.
//! Those cannot lead, and are destroyed first.
//! PD: `unsafe_recovery_controller.go:{selectLeader, generateTombstoneTiFlashLearnerPlan}`.

use sim::release::LeaderChoice;
use sim::store::Engine;

use super::class::RegionClass;
use cluster_snapshot::LogPosition;

/// The most orders that one class of Regions is tried with. Seven living TiKV replicas with three
/// of TiFlash have 56.
const MAX_LOG_ORDERS: usize = 100;

/// One log order. It refers to peers by their index in the Region's class. Replicas on failed
/// stores are always ahead of all others, which is the worst case.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LogOrder {
    /// The TiKV replica that is ahead of the other TiKV replicas; none if none is alive, or if it
    /// does not matter since the Region has its majority.
    pub(super) newest_tikv: Option<usize>,
    /// The TiFlash replicas that are ahead of it.
    pub(super) tiflash_ahead: Vec<usize>,
    /// Whether the TiFlash peers have the lower IDs. Of several dead peers, PD removes the one with
    /// the lowest ID first, and may stop there. PD: `rule_checker.go:fixOrphanPeers`.
    pub(super) tiflash_has_lower_ids: bool,
}

impl LogOrder {
    /// Every log order for a class of Regions without a majority; `None` if there are too many.
    pub(super) fn all(class: &RegionClass) -> Option<Vec<LogOrder>> {
        let tikv_peers = class.live_peer_indexes(Engine::TiKv);
        let tiflash_peers = class.live_peer_indexes(Engine::TiFlash);
        // Without a live TiKV peer there is no leader to choose, so the logs do not matter.
        if tikv_peers.is_empty() {
            return Some(vec![LogOrder::default()]);
        }

        // There are 2^n subsets of n TiFlash peers. An overflow means too many orders as well.
        let subset_count = 1_usize.checked_shl(tiflash_peers.len() as u32)?;
        if subset_count.checked_mul(tikv_peers.len())? > MAX_LOG_ORDERS {
            return None;
        }

        // Any TiKV peer may be the newest, and any subset of the TiFlash peers may be ahead of it.
        let mut orders = Vec::new();
        for newest in tikv_peers {
            for mask in 0..subset_count {
                let tiflash_ahead = subset(&tiflash_peers, mask);
                let order = LogOrder {
                    newest_tikv: Some(newest),
                    tiflash_ahead,
                    tiflash_has_lower_ids: false,
                };
                // The recovery destroys a TiFlash peer that is ahead. PD then has dead peers of
                // both engines to remove, and goes by their IDs, so try both orders of the IDs.
                if !order.tiflash_ahead.is_empty() {
                    orders.push(LogOrder { tiflash_has_lower_ids: true, ..order.clone() });
                }
                orders.push(order);
            }
        }
        Some(orders)
    }

    /// How many more writes the live peer with this index has than the one furthest behind. Only
    /// the ranking matters: TiFlash peers that are ahead, then the newest TiKV peer, then the rest.
    pub(super) fn writes_ahead(&self, index: usize) -> u64 {
        if self.tiflash_ahead.contains(&index) {
            2
        } else if self.newest_tikv == Some(index) {
            1
        } else {
            0
        }
    }

    /// The same for the replicas on failed stores: more than any live peer has.
    pub(super) fn writes_ahead_on_failed(&self) -> u64 {
        if self.newest_tikv.is_some() { 3 } else { 0 }
    }

    /// Whether this order agrees with the `known` log positions, which are indexed like the peers.
    pub(super) fn is_possible(
        &self,
        class: &RegionClass,
        known: &[Option<LogPosition>],
        choice: LeaderChoice,
    ) -> bool {
        let freshness = |index: usize| known[index].map(|position| freshness_key(position, choice));
        // Without the position of the newest TiKV peer, there is nothing to compare with.
        let Some(newest) = self.newest_tikv.and_then(freshness) else { return true };

        // No TiKV peer may have a newer log than the one that this order calls the newest. Here and
        // below, an unknown position contradicts nothing.
        let mut tikv_logs = class.live_peer_indexes(Engine::TiKv).into_iter().filter_map(freshness);
        if tikv_logs.any(|log| log > newest) {
            return false;
        }

        // A TiFlash peer must have a newer log than that peer exactly if this order puts it ahead.
        class.live_peer_indexes(Engine::TiFlash).into_iter().all(|index| {
            let should_be_ahead = self.tiflash_ahead.contains(&index);
            freshness(index).is_none_or(|log| (log > newest) == should_be_ahead)
        })
    }
}

/// The `items` whose bit is set in `mask`.
pub(super) fn subset(items: &[usize], mask: usize) -> Vec<usize> {
    let selected = items.iter().enumerate().filter(|(bit, _)| mask >> bit & 1 == 1);
    selected.map(|(_, item)| *item).collect()
}

/// The key by which PD compares Raft logs; a greater key is a newer log. PD: `isRaftStale`.
fn freshness_key(log: LogPosition, choice: LeaderChoice) -> (u64, u64, u64, u64) {
    let highest_index = match choice {
        LeaderChoice::Log => log.last_index,
        LeaderChoice::AppliedToo => log.last_index.max(log.applied),
    };
    (log.term, highest_index, log.last_index, log.commit)
}
