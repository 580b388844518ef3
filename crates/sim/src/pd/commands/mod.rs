//! The commands that users give PD. Each is checked in full (`Pd::check`) before anything changes
//! (`Pd::carry_out`), so that a refusal leaves no trace.
//! PD: `server/handler.go`, `server/cluster/cluster.go`.
//!
//! A `cause` is the event that new events name as their reason: here, the command's own.

pub(super) mod rule_commands;

use super::Pd;
use super::membership::leader::{LEASE_MS, PdState, RESIGN_MS};
use super::operators::builder::build_steps;
use super::operators::change::Change;
use super::operators::operator::Priority;
use super::operators::scheduling::OperatorPlan;
use super::records::region_tree::RegionInfo;
use super::records::store_deletion::StoreDeletionMode;
use super::records::stores::{StoreRecord, Weights};
use super::unsafe_recovery::RecoveryRequest;
use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::release::PdCommands;
use crate::base::store::{Engine, StoreState};
use crate::proto::command::{AddOperator, PdCommand, RecoveryOptions, Scheduler, StoreLimitType};
use crate::proto::config_error::{ConfigError, Unsupported};
use crate::proto::event::{EventKind, EventLog, OperatorEnd, OperatorName};
use crate::proto::refusal::{OperatorBuildError, PdError, Refusal};
use crate::proto::setting::SchedulerKind;

impl Pd {
    /// Whether a command would be carried out.
    ///
    /// # Errors
    /// The refusal that the real tool would answer with.
    pub(crate) fn check(&self, now: Millis, command: &PdCommand) -> Result<(), Refusal> {
        self.check_available(command)?;
        match command {
            PdCommand::StopMembers(members) => self.members.check(members, true),
            PdCommand::StartMembers(members) => self.members.check(members, false),
            PdCommand::LoseMemberMachines(members) => {
                members.iter().try_for_each(|member| self.members.check_machine(*member))
            }
            PdCommand::DeleteMember(key) => {
                self.members.to_delete(*key).map(drop).map_err(Refusal::Pd)
            }
            PdCommand::StartPd if self.members.startable().next().is_none() => {
                self.members.check_tiup_reaches(self.members.listed_by_tiup())?;
                Err(Refusal::Pd(PdError::Running))
            }
            PdCommand::ForceNewPdCluster => {
                self.check_stopped()?;
                self.members.check_tiup_reaches([self.members.survivor()])
            }
            PdCommand::ForceNewPdClusterOn(member) => {
                self.members.check_machine(*member)?;
                self.check_stopped()
            }
            PdCommand::DeployPd => {
                self.check_stopped()?;
                let no_name = ConfigError::NotSimulated(Unsupported::PdMember);
                self.members.unused_names().next().map(drop).ok_or_else(|| no_name.into())
            }
            PdCommand::LosePdDisks if self.state != PdState::Stopped => {
                Err(Refusal::Pd(PdError::DisksInUse))
            }
            PdCommand::StopPd
            | PdCommand::StartPd
            | PdCommand::LosePdLeader
            | PdCommand::LosePdDisks
            | PdCommand::ResignPdLeader => Ok(()),
            PdCommand::RecoverPd => self.check_recover(),
            PdCommand::RebuildPd { cluster_id, alloc_id } => {
                self.check_rebuild(*cluster_id, *alloc_id)
            }
            PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s, options } => {
                let request = recovery_request(stores, *auto_detect, *timeout_s, *options);
                self.recovery.check_start(now, &self.stores, request)
            }
            PdCommand::AbortRecovery => self.recovery.check_abort(),
            PdCommand::RemoveTombstone => self.check_remove_tombstone(),
            PdCommand::DeleteStore(store) => self.check_delete(*store, StoreDeletionMode::Drain),
            PdCommand::DestroyStore(store) => self.check_delete(*store, StoreDeletionMode::Force),
            PdCommand::CancelDeleteStore(store) => {
                self.check_in_release(PdCommands::CancelDelete, "store cancel-delete", "6.1.0")?;
                self.check_cancel_delete(*store)
            }
            PdCommand::UpStore(store) => Ok(self.check_up_store(*store)?),
            PdCommand::SetStoreLabels { store, change } => {
                Ok(self.labels_after(*store, change).map(drop)?)
            }
            PdCommand::SetStoreWeight { store, .. } => self.store_record(*store).map(drop),
            PdCommand::Rules(change) => self.check_rules(change),
            PdCommand::DeleteRegionStorage(_)
                if self.lacks_commands(PdCommands::DeleteStoredRegion) =>
            {
                Err(ConfigError::NoRoute.into())
            }
            // PD takes the region's record from its cache, and cannot delete one that is not there.
            // PD: `server/api/admin.go:DeleteRegionStorage`.
            PdCommand::DeleteRegionStorage(region) => match self.regions.get(*region) {
                Some(_) => Ok(()),
                None => Err(Refusal::NoRegionToDelete(*region)),
            },
            PdCommand::DeleteRegionCache(_) => Ok(()),
            PdCommand::SetMaxReplicas(0) => Err(Refusal::MaxReplicasZero),
            PdCommand::SetLocationLabels(labels) => {
                self.check_replication_config(|rule| rule.location_labels.clone_from(labels))
            }
            PdCommand::SetIsolationLevel(level) => {
                self.check_replication_config(|rule| rule.isolation_level.clone_from(level))
            }
            PdCommand::SetMaxReplicas(count) => {
                self.check_replication_config(|rule| rule.count = *count)
            }
            PdCommand::SetReplication(_) | PdCommand::SetHaltScheduling(_) => Ok(()),
            PdCommand::Set(setting) => Ok(self.config.check(*setting)?),
            PdCommand::SetStoreLimit { store: Some(store), .. }
                if !self.stores.contains_key(store) =>
            {
                Err(Refusal::NoStoreToLimit(*store))
            }
            PdCommand::SetStoreLimit { .. } => Ok(()),
            PdCommand::AddScheduler(scheduler) => self.check_add_scheduler(*scheduler),
            PdCommand::RemoveScheduler(scheduler) => self.check_remove_scheduler(*scheduler),
            PdCommand::RemoveEvictLeader => self
                .check_scheduler_runs(SchedulerKind::EvictLeader)
                .or(Err(Refusal::SchedulerNotFound)),
            PdCommand::PauseScheduler { kind, .. } => Ok(self.check_scheduler_runs(*kind)?),
            PdCommand::SetEvictBatch(batch) => Ok(self.check_evict_batch(*batch)?),
            PdCommand::AddOperator(operator) => self.check_operator(now, *operator),
            PdCommand::SplitRegion { region, .. } => self.check_split(*region),
            // With placement rules PD does not guess which of the peers shall vote. PD:
            // `handler.go:AddTransferRegionOperator`.
            PdCommand::TransferRegion { region, .. } => {
                self.region_info(*region)?;
                Err(Refusal::TransferRegionWithoutRoles)
            }
            PdCommand::RemoveOperator(region) => match self.operators.get(*region) {
                Some(_) => Ok(()),
                None => Err(Refusal::NoOperator(*region)),
            },
        }
    }

    /// Checks that no member of PD runs.
    fn check_stopped(&self) -> Result<(), Refusal> {
        if self.state == PdState::Stopped { Ok(()) } else { Err(Refusal::Pd(PdError::Running)) }
    }

    /// Carries out a command that has passed `check` in this same state. `cause` is its event.
    pub(crate) fn carry_out(
        &mut self,
        now: Millis,
        command: &PdCommand,
        cause: EventId,
        events: &mut EventLog,
    ) {
        match command {
            PdCommand::StopMembers(members) => self.stop_members(now, members, cause, events),
            PdCommand::StartMembers(members) => self.start_members(now, members, cause, events),
            PdCommand::DeleteMember(key) => self.delete_member(now, *key, cause, events),
            PdCommand::StopPd => {
                self.stop_members(now, &self.members.running().collect::<Vec<_>>(), cause, events);
            }
            PdCommand::StartPd => {
                let startable: Vec<_> = self.members.startable().collect();
                self.start_members(now, &startable, cause, events);
            }
            PdCommand::ForceNewPdCluster => {
                self.force_new_cluster(now, self.members.survivor(), cause, events);
            }
            PdCommand::ForceNewPdClusterOn(member) => {
                self.force_new_cluster(now, *member, cause, events);
            }
            PdCommand::LoseMemberMachines(members) => {
                self.lose_machines(now, members, cause, events);
            }
            PdCommand::LosePdLeader => {
                self.lose_leader(now, PdState::Electing(now.after(LEASE_MS)), cause, events);
                self.members.choose_next_candidate();
            }
            // A leader that resigns gives up its lease, so the next one need not wait. PD:
            // `server/api/member.go:ResignLeader`.
            PdCommand::ResignPdLeader => {
                self.lose_leader(now, PdState::Electing(now.after(RESIGN_MS)), cause, events);
                self.is_handover = true;
                self.members.choose_next_candidate();
            }
            PdCommand::RecoverPd => self.recover_from_old_member(cause),
            PdCommand::LosePdDisks => self.lose_disks(cause),
            PdCommand::DeployPd => self.deploy_anew(now, cause, events),
            // `pd-recover` only writes to PD's storage. PD reads it at its next start. PD:
            // `tools/pd-recover/main.go:recoverFromNewPDCluster`.
            PdCommand::RebuildPd { cluster_id, alloc_id } => {
                self.storage.write_identity(*cluster_id, *alloc_id);
            }
            // The answer "Success!" means that the recovery has begun, not that it has succeeded.
            PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s, options } => {
                let request = recovery_request(stores, *auto_detect, *timeout_s, *options);
                self.start_recovery(now, request, cause, events);
            }
            PdCommand::AbortRecovery => self.recovery.abort(now, cause, events),
            PdCommand::RemoveTombstone => self.remove_tombstone(now, cause, events),
            PdCommand::DeleteStore(store) => {
                self.record_deletion(now, *store, events);
                self.delete_store(now, *store, StoreDeletionMode::Drain, cause, events)
            }
            PdCommand::DestroyStore(store) => {
                self.delete_store(now, *store, StoreDeletionMode::Force, cause, events)
            }
            PdCommand::CancelDeleteStore(store) | PdCommand::UpStore(store) => {
                self.cancel_delete(now, *store, cause, events)
            }
            PdCommand::SetStoreLabels { store, change } => {
                let labels = self.labels_after(*store, change).expect("the command was checked");
                self.set_labels(now, *store, labels, Some(cause));
            }
            PdCommand::SetStoreWeight { store, leader, region } => {
                let record = self.stores.get_mut(store).expect("checked: PD has its record");
                record.weights = Weights { leader: *leader, region: *region };
            }
            PdCommand::Rules(change) => self.change_rules(now, change, cause),
            // The cache forgets it as well, so that the next heartbeat is that of a new region.
            // PD: `server/api/admin.go:DeleteRegionStorage`.
            PdCommand::DeleteRegionStorage(region) => {
                self.storage.delete_region(*region);
                self.forget_region(now, *region, cause);
            }
            PdCommand::DeleteRegionCache(region) => self.forget_region(now, *region, cause),
            PdCommand::Set(setting) => self.change_setting(now, *setting, cause, events),
            PdCommand::SetMaxReplicas(count) => {
                let set = events.emit(now, EventKind::MaxReplicasSet(*count), [cause]);
                self.set_replication_config(now, set, |rule| rule.count = *count);
            }
            PdCommand::SetLocationLabels(labels) => {
                self.set_replication_config(now, cause, |rule| {
                    rule.location_labels.clone_from(labels)
                });
            }
            PdCommand::SetIsolationLevel(level) => {
                self.set_replication_config(now, cause, |rule| {
                    rule.isolation_level.clone_from(level)
                });
            }
            PdCommand::SetReplication(option) => {
                self.replication.set(now, option, cause, &mut self.ids, events);
            }
            PdCommand::SetHaltScheduling(halt) => {
                // Unsafe recovery may halt it, too. PD: `cluster.go:IsSchedulingHalted`.
                self.halt = *halt;
                if !self.is_scheduling_halted() {
                    self.patrol.resume(now);
                }
            }
            // Without a store, the limit applies to all. PD: `server/handler.go:{SetStoreLimit,
            // SetAllStoresLimit}`.
            PdCommand::SetStoreLimit { store, labels, per_minute, load } => {
                for (id, record) in &self.stores {
                    let is_selected = store.is_none_or(|store| store == *id)
                        && labels.iter().all(|(key, value)| record.meta.label(key) == value);
                    for kind in StoreLimitType::ALL {
                        if is_selected && load.is_none_or(|load| load == kind) {
                            self.limits.set(*id, kind, *per_minute);
                        }
                    }
                }
            }
            PdCommand::AddScheduler(scheduler) => self.add_scheduler(now, *scheduler, cause),
            PdCommand::RemoveScheduler(scheduler) => {
                self.remove_scheduler(*scheduler);
                if let Scheduler::EvictLeader(_) = scheduler {
                    self.on_eviction_ended(now, cause);
                }
            }
            PdCommand::RemoveEvictLeader => {
                self.schedulers.remove(SchedulerKind::EvictLeader);
                self.on_eviction_ended(now, cause);
            }
            PdCommand::PauseScheduler { kind, seconds } => {
                self.schedulers.pause(now, *kind, *seconds)
            }
            PdCommand::SetEvictBatch(batch) => self.schedulers.evict_batch = Some(*batch),
            PdCommand::AddOperator(operator) => self.add_operator(now, *operator, cause, events),
            PdCommand::SplitRegion { region, policy, keys } => {
                self.split_region(now, *region, *policy, keys, cause, events);
            }
            PdCommand::TransferRegion { .. } => panic!("it is always refused"),
            // The region is checked again, and may get the same operator. PD:
            // `handler.go:RemoveOperator`.
            PdCommand::RemoveOperator(region) => {
                self.end_operator(now, *region, OperatorEnd::Canceled, Some(cause), events);
            }
        }
    }

    /// Takes a region out of the cache. PD: `server/api/admin.go:DeleteRegionCache`.
    fn forget_region(&mut self, now: Millis, region: RegionId, cause: EventId) {
        self.regions.forget(region);
        self.patrol.queue_check(now, region, Some(cause));
    }

    /// Whether this release is older than the one that introduced the commands `needed`.
    fn lacks_commands(&self, needed: PdCommands) -> bool {
        self.behaviors.decide(|offered: PdCommands| offered < needed)
    }

    /// Refuses a command that came with a later release.
    pub(super) fn check_in_release(
        &self,
        needed: PdCommands,
        what: &'static str,
        since: &'static str,
    ) -> Result<(), ConfigError> {
        if self.lacks_commands(needed) {
            return Err(ConfigError::NotInRelease { what, since });
        }
        Ok(())
    }

    /// Checks `pd-ctl operator add`.
    fn check_operator(&self, now: Millis, operator: AddOperator) -> Result<(), Refusal> {
        match operator {
            AddOperator::RemovePeer { region, store } => self.check_remove_peer(now, region, store),
            AddOperator::AddLearner { region, store } => {
                self.check_add_peer(now, region, store, PeerRole::Learner)
            }
            AddOperator::AddPeer { region, store } => {
                self.check_add_peer(now, region, store, PeerRole::Voter)
            }
            AddOperator::TransferPeer { region, from, to } => {
                self.check_transfer_peer(now, region, from, to)
            }
            AddOperator::TransferLeader { region, store } => {
                self.check_transfer_leader(region, store)
            }
            AddOperator::MergeRegion { source, target } => self.check_merge(now, source, target),
        }
    }

    /// Creates the operator that a user asks for, in place of a running one of lower priority.
    /// PD: `handler.go:HandleOperatorCreation`.
    fn add_operator(
        &mut self,
        now: Millis,
        operator: AddOperator,
        cause: EventId,
        events: &mut EventLog,
    ) {
        let (region, name, change) = match operator {
            AddOperator::RemovePeer { region, store } => {
                let peer = self.member(region, store).expect("checked: it has a peer there");
                (region, OperatorName::AdminRemovePeer, Change::Remove(peer))
            }
            AddOperator::AddLearner { region, store } => {
                let change = Change::Add { store, role: PeerRole::Learner };
                (region, OperatorName::AdminAddLearner, change)
            }
            AddOperator::AddPeer { region, store } => {
                let change = Change::Add { store, role: PeerRole::Voter };
                (region, OperatorName::AdminAddPeer, change)
            }
            AddOperator::TransferPeer { region, from, to } => {
                let old = self.member(region, from).expect("checked: it has a peer there");
                let change = Change::Replace { old, store: to, role: old.role };
                (region, OperatorName::AdminMovePeer, change)
            }
            // These two are not a `Change` of one region's members, and have their own functions.
            AddOperator::TransferLeader { region, store } => {
                return self.transfer_leader(now, region, store, cause, events);
            }
            AddOperator::MergeRegion { source, target } => {
                return self.merge_regions(now, [source, target], cause, events);
            }
        };
        self.start_admin_operator(now, region, name, change, cause, events);
    }

    /// Checks `operator add remove-peer`.
    fn check_remove_peer(
        &self,
        now: Millis,
        region: RegionId,
        store: StoreId,
    ) -> Result<(), Refusal> {
        let info = self.region_info(region)?;
        let peer = self.member(region, store)?;
        self.check_buildable(now, info, Change::Remove(peer))?;
        self.check_replaceable(info)
    }

    /// Checks `operator add add-peer` and `add-learner`.
    fn check_add_peer(
        &self,
        now: Millis,
        region: RegionId,
        store: StoreId,
        role: PeerRole,
    ) -> Result<(), Refusal> {
        let info = self.region_info(region)?;
        if info.region.peer_on(store).is_some() {
            return Err(Refusal::PeerOnStore { region, store });
        }
        self.check_target(now, store, role)?;
        self.check_buildable(now, info, Change::Add { store, role })?;
        self.check_replaceable(info)
    }

    /// Checks `operator add transfer-peer`.
    fn check_transfer_peer(
        &self,
        now: Millis,
        region: RegionId,
        from: StoreId,
        to: StoreId,
    ) -> Result<(), Refusal> {
        let info = self.region_info(region)?;
        let peer = self.member(region, from)?;
        self.check_target(now, to, peer.role)?;
        // The target store must have no other peer of the region. A move from a store to itself is
        // not refused here: the peer there is the one that is replaced.
        if to != from
            && let Some(there) = info.region.peer_on(to)
        {
            let fault = OperatorBuildError::AlreadyThere { role: peer.role, there };
            return Err(Refusal::CannotBuild { region, fault });
        }
        self.check_buildable(now, info, Change::Replace { old: peer, store: to, role: peer.role })?;
        self.check_replaceable(info)
    }

    /// Checks that an operator can be built for a change. PD: `builder.go:NewBuilder` and `Build`.
    fn check_buildable(
        &self,
        now: Millis,
        info: &RegionInfo,
        change: Change,
    ) -> Result<(), Refusal> {
        let fault = if info.leader.is_none() {
            OperatorBuildError::NoLeader
        } else if info.region.in_joint_state() {
            OperatorBuildError::InJointState
        } else {
            // The steps are discarded, so a new peer needs no real id yet.
            let placeholder_id = PeerId(0);
            if build_steps(&self.cluster_info(now), info, change, placeholder_id).is_some() {
                return Ok(());
            }
            // With a leader and no joint state, building fails if no voter can lead afterwards.
            OperatorBuildError::NoVoterLeft
        };
        Err(Refusal::CannotBuild { region: info.id(), fault })
    }

    /// Checks that a user may add a peer on a store. PD: `handler.go:checkStoreState`.
    fn check_target(&self, now: Millis, store: StoreId, role: PeerRole) -> Result<(), Refusal> {
        let record = self.store_record(store)?;
        if record.state == StoreState::Tombstone {
            return Err(Refusal::StoreAlreadyRemoved(store));
        }
        if record.is_unhealthy(now) {
            return Err(Refusal::StoreUnhealthy(store));
        }
        match record.meta.engine {
            Engine::TiFlash if role != PeerRole::Learner => Err(Refusal::VoterOnTiflash(store)),
            Engine::TiFlash | Engine::TiKv => Ok(()),
        }
    }

    /// Checks `operator add transfer-leader`: `store` must have a healthy voter that does not lead
    /// already.
    fn check_transfer_leader(&self, region: RegionId, store: StoreId) -> Result<(), Refusal> {
        let info = self.region_info(region)?;
        let voter = info.region.peer_on(store).filter(|peer| peer.role != PeerRole::Learner);
        let voter = voter.ok_or(Refusal::NoVoterOnStore { region, store })?;
        let fault = match info.leader {
            None => OperatorBuildError::NoLeader,
            Some(_) if info.is_down(voter.id) || info.is_pending(voter.id) => {
                OperatorBuildError::Unhealthy(store)
            }
            Some(leader) if leader.store == store => OperatorBuildError::NoStep,
            Some(_) => return self.check_replaceable(info),
        };
        Err(Refusal::CannotBuild { region, fault })
    }

    /// Checks that a user's operator may replace the region's running one, which it may unless that
    /// one is urgent too. Store limits are not checked, because they do not apply to a user's
    /// operator. PD: `operator_controller.go:ExceedStoreLimit`.
    pub(super) fn check_replaceable(&self, info: &RegionInfo) -> Result<(), Refusal> {
        let running = self.operators.get(info.id());
        if running.is_some_and(|operator| operator.priority == Priority::Urgent) {
            return Err(Refusal::OperatorExists(info.id()));
        }
        Ok(())
    }

    /// Starts a user's operator for a change of members, in place of the running one.
    fn start_admin_operator(
        &mut self,
        now: Millis,
        region: RegionId,
        name: OperatorName,
        change: Change,
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.end_operator(now, region, OperatorEnd::Replaced, Some(cause), events);
        let steps = self.steps_for(now, region, change).expect("checked: a member can lead");
        let plan = OperatorPlan::for_change(name, change, steps);
        self.start_operator(now, region, plan, vec![cause], events);
    }

    /// Starts a user's operator for a leader transfer, in place of the running one.
    fn transfer_leader(
        &mut self,
        now: Millis,
        region: RegionId,
        to: StoreId,
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.end_operator(now, region, OperatorEnd::Replaced, Some(cause), events);
        let info = self.regions.get(region).expect("checked: the region is in the cache");
        let from = info.leader.expect("checked: it has a leader").store;
        let plan = OperatorPlan::for_leader_transfer(OperatorName::AdminTransferLeader, from, to);
        self.start_operator(now, region, plan, vec![cause], events);
    }

    pub(super) fn store_record(&self, store: StoreId) -> Result<&StoreRecord, Refusal> {
        self.stores.get(&store).ok_or(Refusal::StoreNotInPd(store))
    }

    pub(super) fn region_info(&self, region: RegionId) -> Result<&RegionInfo, Refusal> {
        self.regions.get(region).ok_or(Refusal::RegionNotInPd(region))
    }

    fn member(&self, region: RegionId, store: StoreId) -> Result<Peer, Refusal> {
        let no_peer = Refusal::NoPeerOnStore { region, store };
        self.region_info(region)?.region.peer_on(store).ok_or(no_peer)
    }
}

fn recovery_request(
    failed: &[StoreId],
    auto_detect: bool,
    timeout_s: Option<u64>,
    options: RecoveryOptions,
) -> RecoveryRequest<'_> {
    RecoveryRequest { failed, auto_detect, timeout_s, options }
}
