//! The evidence for each mechanism: an event about the subject since the action, or a state of the
//! subject's machines that still lasts.

use sim::clients::RequestKind;
use sim::command::MachineCommand;
use sim::event::{OperatorName, RecoveryStage, ResolveVerdict};
use sim::fault::Fault;
use sim::region::{PeerRole, Region};
use sim::store::{StoreState, StoreStatus};
use sim::{Command, EventKind as E, PdCommand, StoreId};
use view::narrator::Mechanism;

use super::RunEvidence;

impl RunEvidence<'_> {
    pub(super) fn shows(&self, mechanism: Mechanism) -> bool {
        let pd = self.cluster.pd();
        match mechanism {
            Mechanism::Majority => self.do_votes_matter(),
            Mechanism::Spread => self.is_spared(),
            Mechanism::Election => self.on_any_store().was_elected() || self.lacks_leader(),
            Mechanism::CatchUp => self.has_missed_entries(),
            Mechanism::Retries => self.is_written() && self.was_interrupted(),
            Mechanism::Blacklist => self.has_blacklist(),
            Mechanism::AddressLookup => self.has_failed_lookup(),
            Mechanism::Replacement => self.has_store(|store| self.is_impaired(store)),
            Mechanism::DownWithoutMajority => {
                self.lacks_leader() && self.has_status(&[StoreStatus::Down])
            }
            Mechanism::ReplicaCount | Mechanism::Rules => {
                self.has_operator() || self.in_any_region().violates_rules()
            }
            Mechanism::MemberChange => {
                self.has_operator()
                    || (self.was_added() && self.has_voter_on(|store| self.is_impaired(store)))
            }
            Mechanism::Balance => self.was_added() || self.is_balanced(),
            Mechanism::ScaleIn => self.is_scaled_in(),
            Mechanism::LeaderTransfer => self.has_operator() || self.cluster.tiup().is_busy(),
            Mechanism::TiflashLearners => {
                self.has_member(|_, peer| self.is_tiflash(peer.store)) || self.was_tiflash_changed()
            }
            Mechanism::TiflashReplica | Mechanism::Progress => {
                self.was_tiflash_changed() || self.in_any_region().lacks_tiflash_replica()
            }
            Mechanism::DeadLearner => self.in_any_region().has_dead_learner(),
            Mechanism::UnsafeRecovery => self.has_recovery() || self.has_no_tikv_running(),
            Mechanism::GiveUp => self.has_recovery() && !self.was_leader_forced(),
            Mechanism::RecoveryReports => {
                self.has_recovery() && pd.recovery().stage() != RecoveryStage::Finished
            }
            Mechanism::LearnerAhead => self.was_leader_forced() && self.has_had_tiflash_learner(),
            Mechanism::DiskSpace | Mechanism::LowSpace => self.is_short_of_space(),
            Mechanism::SlowDisk => {
                self.cluster.faults().iter().any(|fault| matches!(fault, Fault::SlowDisk(..)))
            }
            Mechanism::Timestamps => self.is_pd_disturbed(),
            Mechanism::ClusterId => !pd.gives_timestamps() && self.has_pd_lost_disks(),
            Mechanism::StoreRecords => self.lacks_store_record(),
            Mechanism::Registration => {
                self.cluster.stores().any(|store| self.is_store(store.id()) && store.waits_for_pd())
            }
            Mechanism::Heartbeats => self.is_pd_outdated(),
            Mechanism::SplitAndMerge => self.do_borders_change(),
            Mechanism::Apply => {
                self.has_store(|store| self.cluster.faults().contains(&Fault::HeldApplier(store)))
            }
            Mechanism::Scheduling => self.is_scheduling_steered(),
            Mechanism::Reads => {
                self.was_commanded(|command| matches!(command, Command::SetReads { .. }))
            }
            Mechanism::GarbageCollection => {
                self.since_action(|kind| matches!(kind, E::TableDropped { .. }))
            }
        }
    }

    fn has_store(&self, is_evidence: impl Fn(StoreId) -> bool) -> bool {
        self.cluster.stores().any(|store| self.is_store(store.id()) && is_evidence(store.id()))
    }

    fn has_status(&self, statuses: &[StoreStatus]) -> bool {
        self.has_store(|store| {
            let record = self.cluster.pd().stores().get(&store);
            record.is_some_and(|record| statuses.contains(&record.status(self.cluster.now())))
        })
    }

    /// Whether the statement is about a voter, or else a voter is missing.
    fn do_votes_matter(&self) -> bool {
        self.has_voter_on(|store| self.is_store(store) || self.is_impaired(store))
    }

    /// Whether the subject has no replica on the named stores. Three or more are only counted.
    fn is_spared(&self) -> bool {
        let is_unused = |store: StoreId| !self.has_member(|_, peer| peer.store == store);
        self.has_store(is_unused) && self.stores.iter().copied().all(is_unused)
    }

    /// Whether a Region has no leader that more than half of its voters follow and can hear.
    pub(super) fn lacks_leader(&self) -> bool {
        self.regions().iter().any(|region| {
            let Some(leader) = self.cluster.leader_of(region.id) else { return true };
            let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
            let following = voters.clone().filter(|voter| {
                let peer = self.cluster.store(voter.store).and_then(|store| store.peer(region.id));
                peer.is_some_and(|peer| peer.leader_id() == Some(leader.id()))
                    && !self.is_cut(leader.store(), voter.store)
            });
            self.cluster.is_paused(leader.store()) || 2 * following.count() <= voters.count()
        })
    }

    fn is_cut(&self, first: StoreId, second: StoreId) -> bool {
        let faults = self.cluster.faults();
        [(first, second), (second, first)].into_iter().any(|(from, to)| {
            let mut blacklist =
                self.cluster.store(from).into_iter().flat_map(|store| store.client().blacklist());
            blacklist.any(|store| store == to)
                || faults.iter().any(|fault| {
                    matches!(fault, Fault::Cut(links)
                        if links.from.contains(&from.into()) && links.to.contains(&to.into()))
                })
        })
    }

    fn is_written(&self) -> bool {
        let regions = self.regions();
        self.cluster.clients().rates().any(|(kind, table, _)| {
            kind == RequestKind::Write
                && regions.iter().any(|region| region.start.table() == Some(table))
        })
    }

    fn has_missed_entries(&self) -> bool {
        let is_behind = self.has_member(|region, member| {
            let Some(leader) = self.cluster.leader_of(region.id) else { return false };
            let peer = self.cluster.store(member.store).and_then(|store| store.peer(region.id));
            let progress = leader.progress().into_iter().find(|known| known.peer == member.id);
            let confirmed =
                progress.map(|known| known.matched).min(peer.map(|peer| peer.last_index()));
            self.is_store(member.store) && confirmed < Some(leader.commit_index())
        });
        is_behind || self.has_got_snapshot() || (self.has_returned() && self.is_written())
    }

    /// Whether an outage of the subject can have ended in the last minute.
    fn was_interrupted(&self) -> bool {
        let newest_first = self.cluster.events().iter().rev();
        let mut recent =
            newest_first.take_while(|event| self.cluster.now().since(event.at) < sim::ids::MINUTE);
        recent.any(|event| match &event.kind {
            E::BecameLeader { region, .. }
            | E::LeaderKnown { region, .. }
            | E::SnapshotApplied { region, .. } => self.is_region(*region),
            E::StoreStarted(store) | E::StoreResumed(store) | E::DiskUsageChanged { store, .. } => {
                self.has_voter_on(|voter| voter == *store)
            }
            kind => matches!(kind, E::PdLeaderElected | E::Commanded(Command::Heal(_))),
        })
    }

    /// Whether a store has a blacklist, or has had one until it started after the action.
    pub(super) fn has_blacklist(&self) -> bool {
        self.has_store(|owner| {
            let events = self.cluster.events();
            let mut earlier = events[..self.action_start].iter();
            let start = earlier.rposition(|event| event.kind == E::StoreStarted(owner));
            events[start.unwrap_or(0)..].iter().any(|event| {
                matches!(event.kind, E::ResolveFailed { store, verdict, .. }
                    if store == owner && verdict == ResolveVerdict::Blacklisted)
            })
        })
    }

    fn has_failed_lookup(&self) -> bool {
        let mut connections = self.cluster.stores().flat_map(|store| store.client().connections());
        connections.any(|(id, task)| self.is_store(id.target) && task.is_resolve_loop())
            || self.since_action(
                |kind| matches!(kind, E::ResolveFailed { target, .. } if self.is_store(*target)),
            )
    }

    fn has_operator(&self) -> bool {
        self.regions().iter().any(|region| self.cluster.pd().operator(region.id).is_some())
            || self.since_action(
                |kind| matches!(kind, E::OperatorCreated { region, .. } if self.is_region(*region)),
            )
    }

    fn violates_rules(&self) -> bool {
        let pd = self.cluster.pd();
        pd.regions().any(|info| pd.fit(info).is_some_and(|fit| !fit.is_satisfied()))
            || !self.cluster.dead_peers().is_empty()
    }

    fn was_added(&self) -> bool {
        self.since_action(|kind| match kind {
            E::Commanded(Command::AddStores(new)) => new.iter().any(|new| self.is_store(new.id)),
            _ => matches!(kind, E::StoreRegistered(store) if self.is_store(*store)),
        })
    }

    fn is_balanced(&self) -> bool {
        self.since_action(|kind| match kind {
            E::OperatorCreated { region, name: OperatorName::BalanceRegion, .. } => {
                self.is_region(*region)
            }
            _ => matches!(kind, E::PeerCreated { store, .. } if self.stores.contains(store)),
        })
    }

    fn is_scaled_in(&self) -> bool {
        let mut records = self.cluster.pd().stores().values();
        records.any(|record| self.is_store(record.meta.id) && record.state == StoreState::Offline)
            || self.cluster.tiup().is_busy()
            || self.since_action(|kind| {
                matches!(kind, E::StoreStatusChanged { store, from: StoreStatus::Offline, .. }
                    if self.is_store(*store))
            })
    }

    fn was_tiflash_changed(&self) -> bool {
        self.since_action(|kind| match kind {
            E::PeerCreated { store, .. } => self.is_tiflash(*store),
            _ => matches!(kind, E::Commanded(Command::SetTiflashReplica { .. })),
        })
    }

    fn lacks_tiflash_replica(&self) -> bool {
        let working_learners = |region: &Region| {
            let learners = region.peers.iter().filter(|peer| self.is_tiflash(peer.store));
            let stores = learners.filter_map(|peer| self.cluster.store(peer.store));
            let peers = stores.filter_map(|store| store.peer(region.id));
            peers.filter(|peer| peer.is_initialized() && !self.is_impaired(peer.store())).count()
        };
        self.regions().iter().filter(|region| !region.has_only_indexes()).any(|region| {
            self.cluster.tidb().tables().any(|table| {
                region.start.table() == Some(table.id)
                    && table.replica_count > working_learners(region) as u64
            })
        })
    }

    fn has_dead_learner(&self) -> bool {
        let is_listed_in = |region: &Region| {
            region.peers.iter().any(|peer| {
                self.is_tiflash(peer.store)
                    && self.cluster.events().iter().any(|event| {
                        matches!(event.kind, E::PeerDestroyed { peer: id, why, .. }
                            if id == peer.id && why == sim::event::DestroyReason::Recovery)
                    })
            })
        };
        self.regions().iter().any(|region| is_listed_in(region))
            || self.since_action(
                |kind| matches!(kind, E::MembershipChanged { before, .. } if is_listed_in(before)),
            )
    }

    fn has_recovery(&self) -> bool {
        use RecoveryStage::{Failed, Finished, Idle};
        !matches!(self.cluster.pd().recovery().stage(), Idle | Finished | Failed)
            || self.since_action(|kind| matches!(kind, E::RecoveryStage { .. }))
    }

    /// Without a survivor, the narrator explains why unsafe recovery cannot help.
    fn has_no_tikv_running(&self) -> bool {
        self.cluster.stores().all(|store| self.is_tiflash(store.id()) || !store.is_running())
    }

    /// Whether the recovery has destroyed a learner on a named store. If none is named, a learner
    /// may also have been spared.
    fn has_had_tiflash_learner(&self) -> bool {
        let was_destroyed = self.since_action(|kind| {
            matches!(kind, E::PeerDestroyed { region, store, .. }
                if self.is_region(*region) && self.is_store(*store) && self.is_tiflash(*store))
        });
        was_destroyed
            || (self.stores.is_empty() && self.has_member(|_, peer| self.is_tiflash(peer.store)))
    }

    fn is_short_of_space(&self) -> bool {
        let is_filled = |id: StoreId| {
            let mut faults = self.cluster.faults().into_iter();
            faults.any(|fault| matches!(fault, Fault::FilledDisk(store, _) if store == id))
                || self.cluster.pd().is_low_space(id)
        };
        self.has_store(is_filled)
            || self.has_voter_on(is_filled)
            || self.was_commanded(|command| {
                matches!(command, Command::Machine(MachineCommand::FillDisk { store, .. })
                    if self.is_store(*store))
            })
    }

    fn is_pd_disturbed(&self) -> bool {
        let pd = self.cluster.pd();
        !pd.gives_timestamps()
            || pd.members().stopped().next().is_some()
            || self.since_action(|kind| *kind == E::PdLeaderElected)
            || self.has_pd_started()
    }

    pub(super) fn has_pd_started(&self) -> bool {
        self.was_commanded(|command| {
            matches!(command, Command::Pd(PdCommand::StartPd | PdCommand::StartMembers(_)))
        })
    }

    fn has_pd_lost_disks(&self) -> bool {
        let loss = E::Commanded(Command::Pd(PdCommand::LosePdDisks));
        self.cluster.events().iter().any(|event| event.kind == loss)
    }

    fn lacks_store_record(&self) -> bool {
        self.has_store(|store| !self.cluster.pd().stores().contains_key(&store))
            || self.since_action(|kind| {
                matches!(kind, E::StoreForgotten(store) | E::StoreErased(store)
                    if self.is_store(*store))
            })
    }

    fn is_pd_outdated(&self) -> bool {
        let pd = self.cluster.pd();
        let is_unreported =
            |region: &Region| pd.region(region.id).and_then(|info| pd.shown_leader(info)).is_none();
        self.regions().iter().any(|region| is_unreported(region))
            || self.has_status(&[StoreStatus::Disconnected, StoreStatus::Down])
            || self.since_action(|kind| {
                matches!(kind, E::PdLeaderElected | E::Commanded(Command::Cut(_)))
            })
    }

    fn do_borders_change(&self) -> bool {
        use OperatorName::{AdminMergeRegion, AdminSplitRegion};
        self.since_action(|kind| match kind {
            E::RegionSplit { region, .. } => self.is_region(region.id),
            E::RegionsMerged { source: region, .. }
            | E::OperatorCreated { region, name: AdminMergeRegion | AdminSplitRegion, .. } => {
                self.is_region(*region)
            }
            _ => false,
        })
    }

    fn is_scheduling_steered(&self) -> bool {
        let pd = self.cluster.pd();
        pd.is_scheduling_halted()
            || pd.evicted_stores().next().is_some()
            || pd.config().replica_schedule_limit == 0
            || self.since_action(
                |kind| matches!(kind, E::OperatorEnded { region, .. } if self.is_region(*region)),
            )
    }
}
