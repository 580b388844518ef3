//! Fault injection: checks and executes the commands that disturb the network or a store's machine.
//! A *paused* or *stalled* process exists but does nothing, as after SIGSTOP.
//!
//! An *item* is an entry of the event queue, such as a message or a timer. A `cause` is the earlier
//! event that a new event names as its reason.

use super::Cluster;
use crate::base::ids::{EventId, Millis, StoreId};
use crate::proto::command::MachineCommand;
use crate::proto::event::EventKind;
use crate::proto::fault::{Fault, FaultError, Links, Node};
use crate::proto::recorded::DropReason;
use crate::proto::refusal::Refusal;
use crate::runtime::event_queue::Scheduled;
use crate::runtime::network::KEEPALIVE_MS;
use crate::tikv::raftstore::PeerFsm;

/// A delay at which a probe of the disk times out in every release. TiKV:
/// `raftstore.inspect-interval`, which later releases have lowered.
const SLOW_DISK_MS: u64 = 500;

impl Cluster {
    /// Every active fault, by kind. Each prints as the command that causes it.
    pub fn faults(&self) -> Vec<Fault> {
        let mut faults = self.ctx.network.faults();
        faults.extend(self.ctx.machines.faults());
        faults.extend(self.ctx.disks.faults());
        let unmounted = self.stores().filter(|store| store.is_unmounted());
        faults.extend(unmounted.map(|store| Fault::Unmounted(store.id())));
        faults
    }

    /// Whether the store's process stalls: it runs, but nothing happens there.
    pub fn is_paused(&self, store: StoreId) -> bool {
        self.ctx.machines.is_stalled(store)
    }

    /// The score from 1 to 100 with which a store reports how slow its disk is. TiKV raises it
    /// while its probes of the disk time out, and lowers it afterwards; here it changes at once.
    /// TiKV: `worker/pd.rs:SlowScore`.
    pub fn slow_score(&self, store: StoreId) -> u64 {
        if self.ctx.machines.disk_delay_ms(store) < SLOW_DISK_MS { 1 } else { 100 }
    }

    /// The offset of a store's wall clock at the time `at`, in milliseconds. TiKV measures every
    /// span (leases, missing leaders, down peers, cached addresses) on a monotonic clock, so only
    /// the times in its log show it. TiKV: `tikv_util/src/time.rs:Instant`.
    pub fn clock_offset_ms(&self, store: StoreId, at: Millis) -> i64 {
        self.ctx.machines.clock_offset_ms(store, at)
    }

    /// Checks that all stores of the links exist, and that no node is on both sides.
    pub(super) fn check_links(&self, links: &Links) -> Result<(), Refusal> {
        for end in links.from.iter().chain(&links.to) {
            if let Node::Store(store) = end {
                self.require_store(*store)?;
            }
        }
        match links.from.iter().find(|end| links.to.contains(end)) {
            Some(end) => Err(FaultError::SameNodeOnBothSides(*end).into()),
            None => Ok(()),
        }
    }

    /// Checks a fault that affects `percent` of the Raft messages, which never go to or from PD.
    pub(super) fn check_message_faults(&self, links: &Links, percent: u64) -> Result<(), Refusal> {
        self.check_links(links)?;
        if percent > 100 {
            return Err(FaultError::RateTooHigh { percent }.into());
        }
        if links.from.contains(&Node::Pd) || links.to.contains(&Node::Pd) {
            return Err(FaultError::NoRaftWithPd.into());
        }
        Ok(())
    }

    /// Checks whether a command for the stores' machines can be executed now.
    pub(super) fn check_machine_command(&self, command: &MachineCommand) -> Result<(), Refusal> {
        match command {
            MachineCommand::Restart(stores) => self.check_stop(stores),
            MachineCommand::Lose(stores) => self.check_lose_machines(stores),
            MachineCommand::Pause(stores) | MachineCommand::Resume(stores) => {
                let is_pause = matches!(command, MachineCommand::Pause(_));
                self.check_pause(stores, is_pause)
            }
            MachineCommand::PauseApply(store) | MachineCommand::ResumeApply(store) => {
                let is_pause = matches!(command, MachineCommand::PauseApply(_));
                self.check_pause_apply(*store, is_pause)
            }
            MachineCommand::FillDisk { store, percent } => self.check_fill_disk(*store, *percent),
            MachineCommand::ResizeDisk { store, mib } => self.check_resize_disk(*store, *mib),
            MachineCommand::UnmountDisk(store) => self.check_unmount(*store),
            MachineCommand::MountDisks(stores) => {
                stores.iter().try_for_each(|store| self.require_store(*store).map(drop))
            }
            MachineCommand::OnHost(hosts, action) => {
                self.check_command(&self.resolve_on_hosts(hosts, action)?)
            }
            MachineCommand::SlowDisk { store, .. } | MachineCommand::SkewClock { store, .. } => {
                self.require_store(*store).map(drop)
            }
            MachineCommand::RemoveFailStores(request) => {
                self.require_store(request.store)?.check_remove_fail_stores(request)
            }
            MachineCommand::RecreateRegion { store, region } => {
                self.recreated_region(*store, *region).map(drop)
            }
            MachineCommand::Tombstone { store, regions, force } => {
                self.check_tombstone(*store, regions, *force)
            }
        }
    }

    /// Checks that the stores run, and can be paused (if `pause`) or resumed (if not).
    fn check_pause(&self, stores: &[StoreId], pause: bool) -> Result<(), Refusal> {
        for store in stores {
            if !self.require_store(*store)?.is_running() {
                return Err(Refusal::StoreNotRunning(*store));
            }
            match (pause, self.is_paused(*store)) {
                (true, true) => return Err(FaultError::StorePaused(*store).into()),
                (false, false) => return Err(FaultError::StoreNotPaused(*store).into()),
                (true, false) | (false, true) => {}
            }
        }
        Ok(())
    }

    /// Checks that the store runs, and that applying can be paused (if `pause`) or resumed (if
    /// not).
    fn check_pause_apply(&self, store: StoreId, pause: bool) -> Result<(), Refusal> {
        if !self.require_store(store)?.is_running() {
            return Err(Refusal::StoreNotRunning(store));
        }
        match (pause, self.ctx.machines.is_apply_paused(store)) {
            (true, true) => Err(FaultError::ApplyPaused(store).into()),
            (false, false) => Err(FaultError::ApplyNotPaused(store).into()),
            (true, false) | (false, true) => Ok(()),
        }
    }

    /// Executes a machine command that has passed its check. `cause` is the command's event.
    pub(super) fn execute_machine_command(&mut self, command: &MachineCommand, cause: EventId) {
        match command {
            MachineCommand::Restart(stores) => self.restart_stores(stores, cause),
            MachineCommand::Lose(stores) => self.lose_machines(stores, cause),
            MachineCommand::Pause(stores) => {
                stores.iter().for_each(|store| self.pause_store(*store, cause));
            }
            MachineCommand::Resume(stores) => {
                stores.iter().for_each(|store| self.resume_store(*store, cause));
            }
            MachineCommand::PauseApply(store) => self.ctx.machines.set_apply_paused(*store, true),
            MachineCommand::ResumeApply(store) => self.resume_apply(*store),
            MachineCommand::FillDisk { store, percent } => self.fill_disk(*store, *percent, cause),
            MachineCommand::ResizeDisk { store, mib } => self.resize_disk(*store, *mib, cause),
            MachineCommand::UnmountDisk(store) => self.set_mounted(*store, false),
            MachineCommand::MountDisks(stores) => {
                stores.iter().for_each(|store| self.set_mounted(*store, true));
            }
            MachineCommand::OnHost(..) => panic!("the command was resolved"),
            MachineCommand::SlowDisk { store, by_ms } => {
                self.ctx.machines.set_disk_delay(*store, *by_ms);
            }
            MachineCommand::SkewClock { store, by_ms } => {
                self.ctx.machines.set_clock_offset(*store, *by_ms, self.ctx.now);
            }
            MachineCommand::RemoveFailStores(request) => self.remove_fail_stores(request, cause),
            MachineCommand::RecreateRegion { store, region } => {
                self.recreate_region(*store, *region, cause);
            }
            MachineCommand::Tombstone { store, regions, force } => {
                self.tombstone_peers(*store, regions, *force, cause);
            }
        }
    }

    /// Ends all faults of the network and the machines. Stopped stores stay stopped.
    pub(super) fn heal_all(&mut self, cause: EventId) {
        // Without a list of links, all of them are healed.
        self.ctx.network.heal(None);
        self.ctx.machines.reset_disks_and_clocks(self.ctx.now);
        self.stores.values_mut().for_each(|store| store.unmounted = false);
        for store in self.ctx.machines.stalled_stores() {
            self.resume_store(store, cause);
        }
        for store in self.ctx.disks.filled_stores() {
            let filled_percent = 0;
            self.fill_disk(store, filled_percent, cause);
        }
        for store in self.ctx.machines.apply_paused_stores() {
            self.resume_apply(store);
        }
    }

    /// Cuts links, and schedules the keepalive checks that will end the connections over them. A
    /// one-way cut ends the connections of both directions: one loses its data, and the other its
    /// TCP acknowledgements.
    pub(super) fn cut_links(&mut self, links: &Links) {
        self.ctx.network.cut(links);
        let both_ways = Links { both_ways: true, ..links.clone() };
        for link in both_ways.directed_pairs() {
            if let (Node::Store(store), Node::Store(target)) = link {
                self.schedule_keepalive_checks(store, target);
            }
        }
    }

    /// Schedules a keepalive check of each connection from `store` to `target`, which ends the
    /// connection if the target is still unreachable by then.
    fn schedule_keepalive_checks(&mut self, store: StoreId, target: StoreId) {
        let timers = self.stores.get(&store).map(|sender| sender.client().established(target));
        for timer in timers.unwrap_or_default() {
            self.ctx.schedule(KEEPALIVE_MS, Scheduled::KeepaliveExpired(timer));
        }
    }

    /// Stalls a store's process. Its kernel still accepts messages, but the keepalive pings of
    /// other stores get no answer.
    fn pause_store(&mut self, id: StoreId, cause: EventId) {
        if self.is_paused(id) {
            return;
        }
        self.ctx.emit(EventKind::StorePaused(id), [cause]);
        self.ctx.machines.stall(id, self.ctx.now);
        let others: Vec<StoreId> =
            self.stores.keys().copied().filter(|other| *other != id).collect();
        for other in others {
            self.schedule_keepalive_checks(other, id);
        }
    }

    /// Resumes a stalled process. The items that waited for it are dispatched now, in order.
    fn resume_store(&mut self, id: StoreId, cause: EventId) {
        let Some((stalled_since, held_items)) = self.ctx.machines.end_stall(id) else { return };
        self.ctx.emit(EventKind::StoreResumed(id), [cause]);
        for item in held_items {
            self.ctx.schedule(0, item);
        }

        // After a stall longer than the keepalive, the other stores have closed their connections.
        if self.ctx.now.since(stalled_since) < KEEPALIVE_MS {
            return;
        }
        let targets: Vec<StoreId> = self.stores.keys().copied().collect();
        for target in targets {
            let timers = self.stores.get(&id).map(|store| store.client().established(target));
            for timer in timers.unwrap_or_default() {
                self.ctx.schedule(0, Scheduled::ConnectionLost(timer));
            }
        }
    }

    /// Lets a store apply entries again, beginning with those that were committed meanwhile.
    fn resume_apply(&mut self, id: StoreId) {
        self.ctx.machines.set_apply_paused(id, false);
        let Some(store) = self.stores.get_mut(&id).filter(|store| store.is_running()) else {
            return;
        };
        let regions: Vec<_> = store.peers().map(PeerFsm::region_id).collect();
        for region in regions {
            store.with_peer(region, &mut self.ctx, PeerFsm::apply_delayed);
        }
    }

    /// Clears the faults that end with a store's process: a stall, and paused applying.
    pub(super) fn end_process_faults(&mut self, id: StoreId) {
        if let Some((_, held_items)) = self.ctx.machines.end_stall(id) {
            for item in held_items {
                self.ctx.record_loss(item.recorded_as(), DropReason::StoreStopped);
            }
        }
        self.ctx.machines.set_apply_paused(id, false);
    }
}
