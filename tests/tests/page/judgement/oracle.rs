//! Finds out what works in a cluster by trying it on a copy. This file uses neither the crate
//! `view` nor the health rules.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use sim::clients::{RequestKind, RequestOutcome};
use sim::disk::DiskUsage;
use sim::fault::Fault;
use sim::ids::SECOND;
use sim::raftstore::PeerFsm;
use sim::region::{Peer, PeerRole};
use sim::store::Engine;
use sim::{Cluster, Command, RegionId, Replay, StoreId, TableId};

/// The length of each half of a trial. In the first, clients find the leaders and wake the Regions.
const HALF_MS: u64 = 25 * SECOND;

/// A copy of a cluster, after clients have written to all its tables for a while.
pub(super) struct WriteTrial {
    copy: Cluster,
    answered_at_half: BTreeMap<RegionId, u64>,
    /// Each leader's last index before the trial. The entries after it are the trial's writes.
    last_index_before: BTreeMap<RegionId, u64>,
}

impl WriteTrial {
    pub(super) fn run(cluster: &Cluster) -> WriteTrial {
        let mut replay = Replay::from_cluster(cluster);
        let mut copy = replay.start();
        let mut budget = usize::MAX;
        assert!(replay.catch_up(&mut copy, &mut budget));
        let last_index = |id| Some((id, cluster.leader_of(id)?.last_index()));
        let last_index_before = cluster.region_ids().filter_map(last_index).collect();

        if copy.tidb().tables().next().is_some() {
            let load = Command::SetLoad { tables: Vec::new(), writes_per_minute: 20 };
            copy.apply(&load).expect("clients can always try");
        }
        copy.advance(copy.now().after(HALF_MS));
        let answered_at_half =
            copy.client_stats().regions().map(|id| (id, answered(&copy, id))).collect();
        copy.advance(copy.now().after(HALF_MS));
        WriteTrial { copy, answered_at_half, last_index_before }
    }

    pub(super) fn has_written(&self, region: RegionId) -> bool {
        answered(&self.copy, region) > self.answered_at_half.get(&region).copied().unwrap_or(0)
    }

    /// Whether a query on TiFlash is answered, and finds the new rows of the table's `regions`.
    pub(super) fn has_queried(&self, table: TableId, regions: &[RegionId]) -> bool {
        let has_new_rows = |region: &RegionId| {
            let tiflash = self.copy.stores().filter(|store| store.meta().engine == Engine::TiFlash);
            let mut learners = tiflash.filter_map(|store| store.peer(*region));
            learners.any(|learner| self.is_new(*region, learner.applied_index()))
        };
        self.copy.query_tiflash(table).is_ok()
            && regions.iter().all(|region| !self.has_written(*region) || has_new_rows(region))
    }

    /// The number of a Region's voters that have confirmed a write. It is a range, because a full
    /// disk or lost messages can keep a working voter from that. `None` if nothing was written, or
    /// if the members have changed since the `original`, or if its full leader has handed over to
    /// one with other links.
    pub(super) fn confirming_voters(
        &self,
        original: &Cluster,
        region: RegionId,
    ) -> Option<RangeInclusive<usize>> {
        let leader = self.copy.leader_of(region)?;
        if !self.has_written(region) || original.leader_of(region)?.region() != leader.region() {
            return None;
        }
        let earlier_leader = original.leader_of(region)?.store();
        let has_cuts = self.copy.faults().iter().any(|fault| matches!(fault, Fault::Cut(_)));
        if has_cuts && self.is_full(earlier_leader) {
            return None;
        }
        let voters = leader.region().peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        let (confirming, silent): (Vec<Peer>, Vec<Peer>) =
            voters.partition(|voter| self.has_confirmed(leader, **voter));
        let excused = silent.iter().filter(|voter| self.may_lag(**voter)).count();
        Some(confirming.len()..=confirming.len() + excused)
    }

    fn has_confirmed(&self, leader: &PeerFsm, voter: Peer) -> bool {
        leader.progress().iter().any(|progress| {
            progress.peer == voter.id && self.is_new(leader.region_id(), progress.matched)
        })
    }

    fn is_full(&self, store: StoreId) -> bool {
        self.copy.disk(store).is_some_and(|disk| disk.usage() != DiskUsage::Normal)
    }

    fn may_lag(&self, voter: Peer) -> bool {
        let has_partial_loss = self.copy.faults().iter().any(|fault| {
            let Fault::MessageFaults(_, filter, percent) = fault else { return false };
            *percent < 100 || filter.kind.is_some()
        });
        self.copy.store(voter.store).is_some_and(|store| store.is_running())
            && (self.is_full(voter.store) || has_partial_loss)
    }

    fn is_new(&self, region: RegionId, index: u64) -> bool {
        index > self.last_index_before.get(&region).copied().unwrap_or(0)
    }
}

fn answered(cluster: &Cluster, region: RegionId) -> u64 {
    cluster.client_stats().total_of_region(region, RequestKind::Write, RequestOutcome::Answered)
}
