//! Plans the steps of each TiUP command, and finds the errors that end it before it changes
//! anything.
//! TiUP: `pkg/cluster/manager` and `pkg/cluster/operation`.
//!
//! The *topology* is TiUP's list of deployed nodes. Throughout, `all` holds its stores, `nodes` the
//! stores that a command selects, `refreshed` those that get new files, and `pd` the selected
//! members of PD.

use super::steps::TiupStep;
use crate::base::ids::{PdMemberId, SECOND, StoreId};
use crate::base::limits::Limit;
use crate::base::store::{Engine, StoreMeta, StoreState};
use crate::cluster::Cluster;
use crate::health::has_pd_majority;
use crate::proto::command::{Command, PdCommand};
use crate::proto::config_error::{ConfigError, Unsupported};
use crate::proto::refusal::Refusal;
use crate::proto::tiup::{
    NewNode, NodeSelector, Rolling, TiupAction, TiupCommand, TiupError, TiupRole, has_node_id,
    host_and_port, is_whole_pd,
};

/// Each running job holds steps for every store, so their number is limited.
const MAX_JOBS: usize = 16;

pub(in crate::cluster) struct TiupPlan {
    pub(super) steps: Vec<TiupStep>,
    /// The lost stores that an upgrade leaves out.
    pub(super) skipped: Vec<StoreId>,
}

fn store_ids(nodes: &[&StoreMeta], engine: Engine) -> Vec<StoreId> {
    nodes.iter().filter(|node| node.engine == engine).map(|node| node.id).collect()
}

/// The stores' IDs, TiKV before TiFlash. TiUP: `spec.go:ComponentsByStartOrder`.
fn in_start_order(nodes: &[&StoreMeta]) -> Vec<StoreId> {
    [store_ids(nodes, Engine::TiKv), store_ids(nodes, Engine::TiFlash)].concat()
}

/// Stops TiFlash, then TiKV, then PD.
fn stop_steps(nodes: &[&StoreMeta], pd: &[PdMemberId]) -> Vec<TiupStep> {
    vec![
        TiupStep::Stop(store_ids(nodes, Engine::TiFlash)),
        TiupStep::Stop(store_ids(nodes, Engine::TiKv)),
        TiupStep::StopPd(pd.to_vec()),
    ]
}

/// Starts PD, then TiKV, then TiFlash, and waits for each to be up.
fn start_steps(nodes: &[&StoreMeta], pd: &[PdMemberId]) -> Vec<TiupStep> {
    let mut steps = Vec::new();
    if !pd.is_empty() {
        steps.extend([TiupStep::StartPd(pd.to_vec()), TiupStep::AwaitPd]);
    }
    for engine in [Engine::TiKv, Engine::TiFlash] {
        let stores = store_ids(nodes, engine);
        steps.extend([TiupStep::Start(stores.clone()), TiupStep::AwaitUp(stores)]);
    }
    steps
}

/// Stops a store, starts it again, and waits until it is up.
fn restart_steps(id: StoreId) -> [TiupStep; 4] {
    [
        TiupStep::Stop(vec![id]),
        TiupStep::Pause,
        TiupStep::Start(vec![id]),
        TiupStep::AwaitUp(vec![id]),
    ]
}

impl Cluster {
    /// Turns a command into the steps of its job, or refuses it.
    pub(in crate::cluster) fn plan_tiup(&self, command: &TiupCommand) -> Result<TiupPlan, Refusal> {
        if self.tiup.running_jobs() >= MAX_JOBS {
            return Err(TiupError::Busy.into());
        }
        // The simulated TiDB has no process that could be stopped or started.
        if command.nodes.names_tidb() {
            return Err(ConfigError::NotSimulated(Unsupported::TidbProcess).into());
        }
        let all = self.tiup_nodes(&NodeSelector::All);
        self.check_node_ids(command, &all)?;

        let mut nodes = self.tiup_nodes(&command.nodes);
        let members = self.pd.members();
        let mut pd: Vec<_> = members.listed_by_tiup().collect();
        pd.retain(|node| command.nodes.includes_member(*node) && !self.is_skipped_pd(*node));
        let is_selected = |id: &StoreId| nodes.iter().any(|node| node.id == *id);
        let mut refreshed = in_start_order(&all);
        refreshed.retain(|id| command.action.must_copy_files_to(is_selected(id)));
        let refreshed_pd = members
            .listed_by_tiup()
            .filter(|node| command.action.must_copy_files_to(pd.contains(node)));

        let mut skipped = Vec::new();
        let steps = match &command.action {
            TiupAction::Stop => stop_steps(&nodes, &pd),
            TiupAction::Start => start_steps(&nodes, &pd),
            TiupAction::Restart => [stop_steps(&nodes, &pd), start_steps(&nodes, &pd)].concat(),
            TiupAction::Reload(rolling) => {
                members.check_tiup_reaches(refreshed_pd)?;
                self.check_ssh_reachable(&refreshed)?;
                self.plan_rolling(&nodes, &pd, *rolling)?
            }
            TiupAction::Upgrade(target, rolling) => {
                members.check_tiup_reaches(refreshed_pd)?;
                self.check_ssh_reachable(&refreshed)?;
                if command.action.needs_stopped_cluster() && self.pd.has_leader() {
                    return Err(TiupError::NotStopped.into());
                }
                // The real TiUP would fail at a store that cannot restart. Saved runs upgrade after
                // an outage without scaling such stores in first, so the simulation skips them.
                if !rolling.force && !rolling.skip_restart {
                    let lost = nodes.extract_if(.., |node| !self.can_restart(node));
                    skipped = lost.map(|node| node.id).collect();
                }
                [vec![TiupStep::Install(target.release)], self.plan_rolling(&nodes, &pd, *rolling)?]
                    .concat()
            }
            TiupAction::ScaleIn { force } => {
                let mut pd_steps = self.plan_pd_scale_in(&pd)?;
                // Only `--force` removes a node whose machine does not answer.
                for lost in members.lost().filter(|node| self.is_skipped_pd(*node)) {
                    if *force && command.nodes.includes_member(lost) {
                        pd_steps.push(TiupStep::DestroyPd(lost));
                    }
                }
                [pd_steps, self.plan_scale_in(&nodes, &all, refreshed, *force)?].concat()
            }
            TiupAction::ScaleOut(new_nodes) => self.plan_scale_out(new_nodes, &all, refreshed)?,
            TiupAction::ScaleOutPd(hosts) => self.plan_pd_scale_out(hosts, refreshed)?,
            TiupAction::Prune { .. } => self.plan_prune(&all)?,
        };
        Ok(TiupPlan { steps, skipped })
    }

    /// Whether commands leave out this node of PD. Saved runs go on after `--force-new-cluster`
    /// without scaling in the nodes that it has left behind, so the simulation skips those. None of
    /// these runs has lost a member's machine, so TiUP fails at such a node, as the real one does.
    fn is_skipped_pd(&self, node: PdMemberId) -> bool {
        let members = self.pd.members();
        members.is_reachable(node) && members.lost().any(|lost| lost == node)
    }

    /// The skipped nodes of PD at which the real TiUP could fail in this command.
    pub(super) fn lost_pd_to_skip(&self, command: &TiupCommand) -> Vec<PdMemberId> {
        if matches!(command.action, TiupAction::ScaleIn { force: true } | TiupAction::Prune { .. })
        {
            return Vec::new();
        }
        let is_contacted = |node: &PdMemberId| {
            let is_selected = command.nodes.includes_member(*node);
            is_selected || command.action.must_copy_files_to(is_selected)
        };
        let skipped = self.pd.members().lost().filter(|node| self.is_skipped_pd(*node));
        skipped.filter(is_contacted).collect()
    }

    /// Checks that each ID after `-N` names a node of PD, or one of the stores in `all`.
    fn check_node_ids(&self, command: &TiupCommand, all: &[&StoreMeta]) -> Result<(), Refusal> {
        let is_known = |id: &str| {
            is_whole_pd(id)
                || self.pd.members().listed_by_tiup().any(|member| member.address() == id)
                || all.iter().any(|node| has_node_id(node, id))
        };
        let (ids, _roles) = command.nodes.filters();
        let Some(unknown) = ids.iter().find(|id| !is_known(id)) else { return Ok(()) };
        if matches!(command.action, TiupAction::ScaleIn { .. }) {
            return Err(TiupError::NotInTopology(unknown.clone()).into());
        }
        // The real TiUP ignores such an ID, which would hide a typing error here.
        Err(Refusal::UnknownAddress(unknown.clone()))
    }

    fn can_restart(&self, node: &StoreMeta) -> bool {
        self.current_store(node.id).is_running() && self.pd.check_put_store(node).is_ok()
    }

    /// Plans a rolling restart: TiFlash, then PD, then TiKV. TiUP: `operation/upgrade.go:Upgrade`,
    /// `spec.go:ComponentsByUpdateOrder`.
    fn plan_rolling(
        &self,
        nodes: &[&StoreMeta],
        pd: &[PdMemberId],
        rolling: Rolling,
    ) -> Result<Vec<TiupStep>, Refusal> {
        if rolling.skip_restart {
            return Ok(Vec::new());
        }
        // A rolling restart needs a PD leader. A leader that is elected but not serving yet is good
        // enough, because it will serve soon.
        if !self.pd.has_leader()
            && let Some(error) = self.pd.unavailable_reason()
        {
            return Err(Refusal::Pd(error));
        }
        let mut steps = Vec::new();
        for id in store_ids(nodes, Engine::TiFlash) {
            steps.push(TiupStep::RunPreRestartScript(id));
            steps.extend(restart_steps(id));
        }
        steps.extend(self.plan_pd_restart(pd));
        steps.extend(self.plan_tikv_restart(store_ids(nodes, Engine::TiKv), rolling));
        Ok(steps)
    }

    /// Plans the rolling restart of TiKV stores, one at a time. Each store hands over its leaders
    /// before its restart, and gets leaders back afterwards.
    ///
    /// PD's schedule limits stay as they are. TiUP means to raise them, but posts the new values to
    /// `config/replication-mode`, where PD ignores them. TiUP: `pdapi.go:SetReplicationConfig`.
    fn plan_tikv_restart(&self, stores: Vec<StoreId>, rolling: Rolling) -> Vec<TiupStep> {
        let mut steps = Vec::new();
        let all_tikv = NodeSelector::Roles(vec![TiupRole::Tikv]);
        let evicts_leaders = rolling.evicts_leaders(self.tiup_nodes(&all_tikv).len());
        let timeout_ms = rolling.transfer_timeout_s.saturating_mul(SECOND);
        for id in stores {
            steps.push(TiupStep::RunPreRestartScript(id));
            if evicts_leaders {
                steps.extend([
                    TiupStep::Evict { id, timeout_ms },
                    TiupStep::AwaitEvicted { id, timeout_ms },
                ]);
            }
            steps.extend(restart_steps(id));
            if evicts_leaders {
                steps
                    .extend([TiupStep::EndEviction(id), TiupStep::AwaitLeaders { id, last: None }]);
            }
        }
        steps
    }

    /// Plans the rolling restart of the PD members in `pd`.
    fn plan_pd_restart(&self, pd: &[PdMemberId]) -> Vec<TiupStep> {
        let members = self.pd.members();
        // While three or more running members restart one by one, PD keeps its majority, and the
        // cluster notices only a change of leader. So simulate just that: one restart of all
        // members, after which a follower that is in sync takes over. A sole member also needs just
        // one restart.
        let restarts_all = members.all().eq(pd.iter().copied());
        let all_run = members.stopped().next().is_none();
        let can_spare_one = has_pd_majority(pd.len().saturating_sub(1), pd.len());
        if restarts_all && all_run && (can_spare_one || pd.len() == 1) {
            let stop = TiupStep::StopPd(pd.to_vec());
            return vec![stop, TiupStep::StartPd(pd.to_vec()), TiupStep::SyncPd, TiupStep::AwaitPd];
        }

        // Otherwise each restart may cost PD its majority, so restart the members one by one.
        let restart = |&member: &PdMemberId| {
            [
                TiupStep::StopPd(vec![member]),
                TiupStep::Pause,
                TiupStep::StartPd(vec![member]),
                TiupStep::AwaitPd,
            ]
        };
        pd.iter().flat_map(restart).collect()
    }

    /// Plans the removal of `nodes` from the topology `all`. They are deleted in PD, and with
    /// `force` also destroyed at once.
    /// TiUP: `operation/scale_in.go:ScaleInCluster`, `manager/scale_in.go:ScaleIn`.
    fn plan_scale_in(
        &self,
        nodes: &[&StoreMeta],
        all: &[&StoreMeta],
        refreshed: Vec<StoreId>,
        force: bool,
    ) -> Result<Vec<TiupStep>, Refusal> {
        // At least one TiKV store has to stay.
        if store_ids(nodes, Engine::TiKv) == store_ids(all, Engine::TiKv) {
            return Err(TiupError::LastTikv.into());
        }
        let leaving = in_start_order(nodes);
        if force {
            let steps =
                leaving.iter().flat_map(|id| [TiupStep::Delete(*id), TiupStep::Destroy(*id)]);
            return Ok(steps.chain([TiupStep::Forget(leaving.clone())]).collect());
        }

        // Refuse the command up front if PD would refuse to delete the first store, because it
        // would then fail before it has changed anything.
        if let Some(first) = leaving.first() {
            let node = self.current_store(*first).meta();
            if let Some(record) = self.record_of_node(node)? {
                self.check_command(&PdCommand::DeleteStore(record.meta.id).into())?;
            }
        }

        // The nodes stay in the topology, marked as scaled in, until `prune` destroys them.
        let final_steps =
            [TiupStep::MarkScaledIn(leaving.clone()), TiupStep::RefreshConfig(refreshed)];
        Ok(leaving.into_iter().map(TiupStep::Delete).chain(final_steps).collect())
    }

    /// Plans the removal of PD members, which leave before the stores do. At least one must stay.
    /// TiUP: `operation/scale_in.go:ScaleInCluster`.
    fn plan_pd_scale_in(&self, leaving: &[PdMemberId]) -> Result<Vec<TiupStep>, Refusal> {
        if self.pd.members().deployed().all(|member| leaving.contains(&member)) {
            return Err(TiupError::LastPd.into());
        }
        Ok(leaving
            .iter()
            .flat_map(|member| [TiupStep::DeletePd(*member), TiupStep::DestroyPd(*member)])
            .collect())
    }

    /// Plans the addition of a PD member on each host. The simulation has a fixed set of member
    /// names: a host with such a name gets that member, any other host the first free one.
    fn plan_pd_scale_out(
        &self,
        hosts: &[String],
        refreshed: Vec<StoreId>,
    ) -> Result<Vec<TiupStep>, Refusal> {
        let members = self.pd.members();
        // A name is taken if TiUP's topology has it, or PD's own list of members.
        let mut taken: Vec<_> = members.deployed().chain(members.all()).collect();
        let mut steps = Vec::new();
        for host in hosts {
            members.check_tiup_reaches(PdMemberId::from_name(host))?;
            let named = members.usable_names().find(|member| member.name() == *host);
            let free = members.usable_names().find(|member| !taken.contains(member));
            let member = named.or(free).ok_or(ConfigError::NotSimulated(Unsupported::PdMember))?;
            let address = self.pd_address(member);

            // The member must be neither deployed already, nor planned earlier in this command.
            let is_deployed = members.deployed().any(|deployed| deployed == member);
            let is_planned =
                |step: &TiupStep| matches!(step, TiupStep::JoinPd(other, _) if *other == member);
            if is_deployed || steps.iter().any(is_planned) {
                return Err(TiupError::PortConflict(TiupRole::Pd, address).into());
            }
            // etcd adds a member only while all others answer. etcd: `server.go:mayAddMember`.
            if !self.pd.has_leader() || members.stopped().next().is_some() {
                return Err(TiupError::StartTimeout(address).into());
            }
            taken.push(member);
            steps.push(TiupStep::JoinPd(member, host.clone()));
        }
        steps.push(TiupStep::RefreshConfig(refreshed));
        Ok(steps)
    }

    /// Plans the addition of stores. The new nodes start before the old ones are contacted.
    /// TiUP: `manager/builder.go:buildScaleOutTask`.
    fn plan_scale_out(
        &self,
        new_nodes: &[NewNode],
        all: &[&StoreMeta],
        refreshed: Vec<StoreId>,
    ) -> Result<Vec<TiupStep>, Refusal> {
        let mut used_addresses: Vec<&str> = all.iter().map(|node| node.address.as_str()).collect();
        for NewNode { engine, address, .. } in new_nodes {
            if used_addresses.contains(&address.as_str()) {
                return Err(TiupError::PortConflict(
                    TiupRole::from_engine(*engine),
                    address.clone(),
                )
                .into());
            }
            if self.is_machine_lost(address) {
                let (host, _port) = host_and_port(address);
                return Err(TiupError::Unreachable(host.to_owned()).into());
            }
            used_addresses.push(address);
        }

        if let Some(error) = self.pd.unavailable_reason() {
            return Err(Refusal::Pd(error));
        }
        // No command could name a store with a larger ID.
        let last_id = self.pd.next_store_id().0 + new_nodes.len() as u64 - 1;
        Limit::Ids.check(last_id).map_err(Refusal::Limit)?;
        let stores = new_nodes.iter().map(|node| self.new_store_meta(node)).collect();
        self.check_growth(&Command::AddStores(stores)).map_err(Refusal::Limit)?;
        Ok(vec![TiupStep::Deploy(new_nodes.to_vec()), TiupStep::RefreshConfig(refreshed)])
    }

    /// Plans `prune`: destroys the nodes that TiUP has scaled in and that are Tombstones by now. PD
    /// then erases every Tombstone, not only these.
    /// TiUP: `manager/destroy.go:DestroyTombstone`.
    fn plan_prune(&self, all: &[&StoreMeta]) -> Result<Vec<TiupStep>, Refusal> {
        // With no node scaled in, `prune` leaves even PD's Tombstones alone.
        if self.tiup.scaled_in.is_empty() {
            return Ok(Vec::new());
        }
        let mut tombstones = Vec::new();
        for node in all.iter().filter(|node| self.tiup.is_scaled_in(node)) {
            let record = self.record_of_node(node)?;
            let record = record.ok_or_else(|| TiupError::NoStore(node.address.clone()))?;
            if record.state == StoreState::Tombstone {
                tombstones.push(node.id);
            }
        }
        let final_steps = [TiupStep::Forget(tombstones.clone()), TiupStep::RemoveTombstone];
        Ok(tombstones.into_iter().map(TiupStep::Destroy).chain(final_steps).collect())
    }
}
