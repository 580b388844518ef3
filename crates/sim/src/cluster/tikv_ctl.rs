//! The commands of `tikv-ctl` that change the disk of a stopped store. They bypass Raft, so its
//! guarantees end for the Regions that they touch.
//! TiKV: `cmd/tikv-ctl/src/executor.rs`, `src/server/debug.rs`.
//!
//! The *checker* verifies Raft's invariants during a run. It is told of each such edit, so that it
//! does not report the consequences as bugs of the simulation.

use std::sync::Arc;

use super::Cluster;
use crate::base::ids::{EventId, PeerId, RegionId, StoreId};
use crate::base::region::{Peer, PeerRole, Region, RegionEpoch};
use crate::proto::command::RemoveFailStores;
use crate::proto::event::EventKind;
use crate::proto::refusal::{Refusal, StartError, TikvCtlError};
use crate::tikv::raftstore::Store;

impl Cluster {
    /// Whether `tikv-ctl` has changed the Region, or created another one with its keys.
    pub fn is_edited(&self, region: RegionId) -> bool {
        self.ctx.checker.last_edit(region).is_some()
    }

    /// Executes `remove-fail-stores`: peers on a stopped store drop their members on failed stores.
    pub(super) fn remove_fail_stores(&mut self, request: &RemoveFailStores, cause: EventId) {
        let store = self.stores.get_mut(&request.store).expect("the command was checked");
        let changed = store.remove_fail_stores(request);
        changed.iter().for_each(|region| self.ctx.checker.record_edit(*region, cause));

        // tikv-ctl does not tell PD, so the cluster records which failed stores still have a peer
        // of a changed Region. Starting one of them again could give that Region a second leader.
        let failed = request.failed.iter().filter_map(|id| self.stores.get(id));
        for store in failed.filter(|store| !store.is_running()) {
            if changed.iter().any(|region| store.has_peer_on_disk(*region)) {
                self.given_up.record_removed_by_tikv_ctl(store.id(), cause);
            }
        }
    }

    /// The Region that `recreate-region` would write: the range that PD knows, under a new ID and
    /// the next version, so that its first heartbeat replaces the lost one.
    pub(super) fn recreated_region(
        &self,
        store: StoreId,
        lost: RegionId,
    ) -> Result<Region, Refusal> {
        let refused = |error| Refusal::Disk { store, fault: error };
        let disk = self.open_disk(store)?;
        let lost =
            self.region_at_pd(lost)?.ok_or(refused(TikvCtlError::NothingToRecreate(lost)))?;
        // PD takes store, Region and peer IDs from one counter, so the next store ID is simply the
        // next free ID. The Region gets that one, and its peer the one after it.
        let id = self.pd.next_store_id().0;
        let new = Region {
            id: RegionId(id),
            epoch: RegionEpoch { version: lost.epoch.version + 1, conf_ver: 1 },
            peers: vec![Peer { id: PeerId(id + 1), store, role: PeerRole::Voter }],
            ..Region::clone(lost)
        };

        // tikv-ctl refuses if a Region on this disk still has any of the keys.
        match disk.local_regions().find(|existing| existing.overlaps(&new)) {
            Some(existing) if (&existing.start, &existing.end) == (&new.start, &new.end) => {
                Err(refused(TikvCtlError::StillExists(new.id)))
            }
            Some(existing) => Err(refused(TikvCtlError::Overlap(existing.id))),
            None => Ok(new),
        }
    }

    /// Executes `recreate-region`: writes an empty Region with one peer on `store`, in place of the
    /// Region `lost`.
    pub(super) fn recreate_region(&mut self, store: StoreId, lost: RegionId, cause: EventId) {
        let new = Arc::new(self.recreated_region(store, lost).expect("the command was checked"));
        let peer = new.peers[0].id;
        self.pd.reserve_id(peer.0);
        let disk = self.stores.get_mut(&store).expect("the command was checked");
        let empty_size_mib = 1;
        disk.place_peer(new.clone(), peer, empty_size_mib);
        self.ctx.checker.check_epoch(new.id, store, peer, new.epoch);

        // tikv-ctl does not check whether other stores still have these keys, so Regions may now
        // overlap. Marking those as edited tells the invariant checker to expect that.
        let everywhere = self.stores.values().flat_map(Store::local_regions);
        for region in everywhere.filter(|old| !old.peers.is_empty() && old.overlaps(&new)) {
            self.ctx.checker.record_edit(region.id, cause);
        }
        self.ctx.client_stats.count_lost_in_range(&new);
        self.ctx.emit(EventKind::EmptyRegionCreated(new), [cause]);
    }

    /// Checks `tikv-ctl tombstone`. Without `force`, PD must already have removed the store's peer
    /// of each Region.
    pub(super) fn check_tombstone(
        &self,
        store: StoreId,
        regions: &[RegionId],
        force: bool,
    ) -> Result<(), Refusal> {
        let refused = |fault| Err(Refusal::Disk { store, fault });
        let disk = self.open_disk(store)?;
        let peer_id_on_store = |region: &Region| region.peer_on(store).map(|peer| peer.id);
        for &region in regions {
            // With `force`, tikv-ctl does not ask PD.
            let at_pd = if force { None } else { self.region_at_pd(region)? };
            match (disk.region_on_disk(region), at_pd) {
                (_, None) if !force => return refused(TikvCtlError::NotInPd(region)),
                // The disk has neither a replica of the Region nor a tombstone of one.
                (None, _) if disk.tombstone_of(region).is_none() => {
                    return refused(TikvCtlError::NoLocalState { region, force });
                }
                // PD's members have to be newer than the disk's, and no longer include this peer.
                (Some(on_disk), Some(at_pd)) if at_pd.epoch.conf_ver <= on_disk.epoch.conf_ver => {
                    return refused(TikvCtlError::SameMembers(region));
                }
                (Some(on_disk), Some(at_pd))
                    if peer_id_on_store(at_pd) == peer_id_on_store(on_disk) =>
                {
                    return refused(TikvCtlError::StillMember(region));
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Executes `tikv-ctl tombstone`: marks the store's peers of `regions` as destroyed.
    pub(super) fn tombstone_peers(
        &mut self,
        store: StoreId,
        regions: &[RegionId],
        force: bool,
        cause: EventId,
    ) {
        let disk = self.stores.get_mut(&store).expect("the command was checked");
        for &region in regions {
            // The tombstone gets PD's members, or with `force` those on the disk.
            let at_pd = if force { None } else { self.pd.region(region) };
            disk.set_tombstone(region, at_pd.map(|info| info.region.clone()));
            // A forced tombstone may destroy a current member, which ends Raft's guarantees.
            if force {
                self.ctx.checker.record_edit(region, cause);
            }
        }
    }

    /// The store whose disk `tikv-ctl` opens. It must be stopped, and have its data.
    fn open_disk(&self, id: StoreId) -> Result<&Store, Refusal> {
        let store = self.require_store(id)?;
        if let Some(by) = store.replaced_by() {
            Err(StartError::Replaced { store: id, by }.into())
        } else if store.is_running() {
            Err(Refusal::Disk { store: id, fault: TikvCtlError::InUse })
        } else if store.finds_no_data() {
            Err(Refusal::Disk { store: id, fault: TikvCtlError::NoData })
        } else {
            Ok(store)
        }
    }

    /// PD's copy of a Region, if it has one. Fails if PD does not answer.
    fn region_at_pd(&self, region: RegionId) -> Result<Option<&Arc<Region>>, Refusal> {
        match self.pd.unavailable_reason() {
            Some(fault) => Err(Refusal::Pd(fault)),
            None => Ok(self.pd.region(region).map(|info| &info.region)),
        }
    }
}
