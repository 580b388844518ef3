//! The `tikv-test` commands. They do what TiKV's own integration tests do to a cluster, and what no
//! operator can.

use super::Cluster;
use crate::base::ids::{EventId, RegionId, StoreId};
use crate::proto::command::{ClientRequest, TikvTest};
use crate::proto::message::{PeerChange, ScheduleRequest, ScheduleStep};
use crate::proto::refusal::Refusal;
use crate::runtime::event_queue::Scheduled;
use crate::runtime::network::LATENCY_TO_PD;
use crate::tikv::raftstore::PeerFsm;

impl Cluster {
    /// Checks that the stores and the leader that a test action needs are there.
    pub(super) fn check_tikv_test(&self, action: &TikvTest) -> Result<(), Refusal> {
        match action {
            TikvTest::HandPlan { store, .. } => self.pd.check_inject_plan(*store),
            TikvTest::ChangePeers { region, changes } => self.check_peer_changes(*region, changes),
            TikvTest::ExitForceLeader { store, .. } => self.require_store(*store).map(drop),
            TikvTest::Request { region, .. } => {
                let leader = self.leader_of(*region).ok_or(Refusal::NoLeader(*region))?;
                match leader.force_leader() {
                    Some(_) => Err(Refusal::RecoveryInProgress(*region)),
                    None => Ok(()),
                }
            }
            TikvTest::CompactLog(region) => {
                self.leader_of(*region).map(drop).ok_or(Refusal::NoLeader(*region))
            }
        }
    }

    /// Executes a test action that has passed its check. `cause` is the command's event.
    pub(super) fn execute_tikv_test(&mut self, action: &TikvTest, cause: EventId) {
        match action {
            TikvTest::HandPlan { store, plan } => {
                self.pd.inject_plan(*store, plan.clone(), cause);
            }
            TikvTest::ChangePeers { region, changes } => {
                self.change_peers(*region, changes, cause);
            }
            TikvTest::ExitForceLeader { region, store } => {
                self.with_running_store(*store, |store, ctx| store.exit_force_leader(*region, ctx));
            }
            TikvTest::Request { region, request: ClientRequest::Put } => {
                let store = self.leading_store(*region);
                self.with_running_store(store, |store, ctx| {
                    store.with_peer(*region, ctx, PeerFsm::put)
                });
            }
            // A read changes nothing.
            TikvTest::Request {
                request: ClientRequest::Get | ClientRequest::ReadIndex, ..
            } => {}
            TikvTest::CompactLog(region) => {
                let store = self.leading_store(*region);
                self.with_running_store(store, |store, ctx| {
                    store.with_peer(*region, ctx, PeerFsm::compact_log);
                });
            }
        }
    }

    fn leading_store(&self, region: RegionId) -> StoreId {
        self.leader_of(region).expect("the command was checked").store()
    }

    /// Checks a change of members: the Region needs a leader, a store can have only one of its
    /// peers, and only an existing peer can be removed.
    fn check_peer_changes(&self, region: RegionId, changes: &[PeerChange]) -> Result<(), Refusal> {
        let leader = self.leader_of(region).ok_or(Refusal::NoLeader(region))?;
        for change in changes {
            let peer = change.peer();
            let store = peer.store;
            self.require_store(store)?;
            match (leader.region().peer_on(store), change) {
                (Some(other), _) if other.id != peer.id => {
                    return Err(Refusal::PeerOnStore { region, store });
                }
                (None, PeerChange::Remove(_)) => {
                    return Err(Refusal::NoPeerOnStore { region, store });
                }
                (Some(_) | None, _) => {}
            }
        }
        Ok(())
    }

    /// Sends a change of members to the Region's leader as if it came from PD. The leader may still
    /// refuse it.
    fn change_peers(&mut self, region: RegionId, changes: &[PeerChange], cause: EventId) {
        let leader = self.leader_of(region).expect("the command was checked");
        let step = match changes {
            [change] => ScheduleStep::ChangePeer(*change),
            [] | [_, ..] => ScheduleStep::ChangePeerV2(changes.to_vec()),
        };
        let epoch = leader.region().epoch;
        let request = ScheduleRequest { region, epoch, target: leader.as_member(), step, cause };
        self.ctx.send(Some(LATENCY_TO_PD), Scheduled::OperatorStep(Box::new(request)));
    }
}
