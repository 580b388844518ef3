//! Plans the steps of each TiUP command, and finds the errors that end it before it changes
//! anything.
//! TiUP: `pkg/cluster/manager` and `pkg/cluster/operation`.

use super::has_id;
use super::steps::Step;
use crate::base::ids::{PdMemberId, SECOND, StoreId};
use crate::base::store::{Engine, StoreMeta, StoreState};
use crate::cluster::Cluster;
use crate::proto::command::{Command, PdCommand};
use crate::proto::config_fault::{ConfigFault, Unsupported};
use crate::proto::refusal::Refusal;
use crate::proto::tiup::{
    NewNode, Nodes, Role, Rolling, TiupAction, TiupCommand, TiupFault, is_whole_pd,
};

/// Each running job holds steps for every store, so their number is limited.
const MAX_JOBS: usize = 16;

pub(in crate::cluster) struct Plan {
    pub(super) steps: Vec<Step>,
    /// The lost stores that an upgrade leaves out.
    pub(super) skipped: Vec<StoreId>,
}

fn ids(nodes: &[&StoreMeta], engine: Engine) -> Vec<StoreId> {
    nodes.iter().filter(|node| node.engine == engine).map(|node| node.id).collect()
}

/// The stores' IDs, TiKV before TiFlash. TiUP: `spec.go:ComponentsByStartOrder`.
fn in_start_order(nodes: &[&StoreMeta]) -> Vec<StoreId> {
    [ids(nodes, Engine::TiKv), ids(nodes, Engine::TiFlash)].concat()
}

/// Stops TiFlash, then TiKV, then PD.
fn stop(nodes: &[&StoreMeta], pd: &[PdMemberId]) -> Vec<Step> {
    vec![
        Step::Stop(ids(nodes, Engine::TiFlash)),
        Step::Stop(ids(nodes, Engine::TiKv)),
        Step::StopPd(pd.to_vec()),
    ]
}

/// Starts PD, then TiKV, then TiFlash, and waits for each to be up.
fn start(nodes: &[&StoreMeta], pd: &[PdMemberId]) -> Vec<Step> {
    let mut steps = Vec::new();
    if !pd.is_empty() {
        steps.extend([Step::StartPd(pd.to_vec()), Step::AwaitPd]);
    }
    for engine in [Engine::TiKv, Engine::TiFlash] {
        let stores = ids(nodes, engine);
        steps.extend([Step::Start(stores.clone()), Step::AwaitUp(stores)]);
    }
    steps
}

fn restart(id: StoreId) -> [Step; 4] {
    [Step::Stop(vec![id]), Step::Pause, Step::Start(vec![id]), Step::AwaitUp(vec![id])]
}

impl Cluster {
    /// Turns a command into the steps of its job, or refuses it.
    pub(in crate::cluster) fn plan_tiup(&self, command: &TiupCommand) -> Result<Plan, Refusal> {
        if MAX_JOBS <= self.tiup.running() {
            return Err(TiupFault::Busy.into());
        }
        if command.nodes.names_tidb() {
            return Err(ConfigFault::NotSimulated(Unsupported::TidbProcess).into());
        }
        let all = self.tiup_nodes(&Nodes::All);
        self.check_node_ids(command, &all)?;

        let mut nodes = self.tiup_nodes(&command.nodes);
        let members = self.pd.members().deployed();
        let pd: Vec<_> = members.filter(|member| command.nodes.includes_member(*member)).collect();
        let mut skipped = Vec::new();
        let steps = match &command.action {
            TiupAction::Stop => stop(&nodes, &pd),
            TiupAction::Start => start(&nodes, &pd),
            TiupAction::Restart => [stop(&nodes, &pd), start(&nodes, &pd)].concat(),
            // The configuration of all nodes is refreshed, whichever are selected.
            TiupAction::Reload(rolling) => {
                if !rolling.force {
                    self.reach(&in_start_order(&all))?;
                }
                self.plan_rolling(&nodes, &pd, *rolling)?
            }
            // Even with `--force`, every machine must be reachable, to get new monitoring agents.
            // TiUP: `manager/upgrade.go:Upgrade`.
            TiupAction::Upgrade(release, rolling) => {
                self.reach(&in_start_order(&all))?;
                if !rolling.force && rolling.skip_restart && self.pd.has_leader() {
                    return Err(TiupFault::NotStopped.into());
                }
                // Saved runs upgrade after an outage without scaling the lost stores in first.
                if !rolling.force && !rolling.skip_restart {
                    let lost = nodes.extract_if(.., |node| !self.can_restart(node));
                    skipped = lost.map(|node| node.id).collect();
                }
                [vec![Step::Install(*release)], self.plan_rolling(&nodes, &pd, *rolling)?].concat()
            }
            TiupAction::ScaleIn { force } => {
                [self.plan_pd_scale_in(&pd)?, self.plan_scale_in(&nodes, &all, *force)?].concat()
            }
            TiupAction::ScaleOut(new_nodes) => self.plan_scale_out(new_nodes, &all)?,
            TiupAction::ScaleOutPd(hosts) => self.plan_pd_scale_out(hosts, &all)?,
            TiupAction::Prune { .. } => self.plan_prune(&all)?,
        };
        Ok(Plan { steps, skipped })
    }

    /// Checks that each ID after `-N` names a member of PD, or one of the stores in `all`.
    fn check_node_ids(&self, command: &TiupCommand, all: &[&StoreMeta]) -> Result<(), Refusal> {
        let is_known = |id: &str| {
            is_whole_pd(id)
                || self.pd.members().deployed().any(|member| member.address() == id)
                || all.iter().any(|node| has_id(node, id))
        };
        let (ids, _roles) = command.nodes.filters();
        let Some(unknown) = ids.iter().find(|id| !is_known(id)) else { return Ok(()) };
        if matches!(command.action, TiupAction::ScaleIn { .. }) {
            return Err(TiupFault::NotInTopology(unknown.clone()).into());
        }
        // The real TiUP ignores such an ID, which would hide a typing error here.
        Err(Refusal::UnknownAddress(unknown.clone()))
    }

    fn can_restart(&self, node: &StoreMeta) -> bool {
        self.node(node.id).is_running() && self.pd.check_put_store(node).is_ok()
    }

    /// Plans a rolling restart: TiFlash, then PD, then TiKV. TiUP: `operation/upgrade.go:Upgrade`,
    /// `spec.go:ComponentsByUpdateOrder`.
    fn plan_rolling(
        &self,
        nodes: &[&StoreMeta],
        pd: &[PdMemberId],
        rolling: Rolling,
    ) -> Result<Vec<Step>, Refusal> {
        if rolling.skip_restart {
            return Ok(Vec::new());
        }
        if !self.pd.has_leader()
            && let Some(error) = self.pd.silence()
        {
            return Err(Refusal::Pd(error));
        }
        let mut steps: Vec<Step> =
            ids(nodes, Engine::TiFlash).into_iter().flat_map(restart).collect();
        steps.extend(self.roll_pd(pd));

        // Each TiKV store hands over its leaders before its restart, if another can take them.
        let tikv = ids(nodes, Engine::TiKv);
        if !tikv.is_empty() {
            steps.push(Step::RaiseLimits);
        }
        let evicts = !rolling.force && self.tiup_nodes(&Nodes::Roles(vec![Role::Tikv])).len() > 1;
        let timeout_ms = rolling.transfer_timeout_s.saturating_mul(SECOND);
        for id in tikv {
            if evicts {
                steps.extend([
                    Step::Evict { id, timeout_ms },
                    Step::AwaitEvicted { id, timeout_ms },
                ]);
            }
            steps.extend(restart(id));
            if evicts {
                steps.extend([Step::EndEviction(id), Step::AwaitLeaders { id, last: None }]);
            }
        }
        Ok(steps)
    }

    /// Plans the rolling restart of the PD members in `pd`.
    fn roll_pd(&self, pd: &[PdMemberId]) -> Vec<Step> {
        let members = self.pd.members();
        // A healthy PD that restarts all its members never loses its majority, so only the change
        // of its leader is simulated.
        if members.all().eq(pd.iter().copied()) && members.stopped().next().is_none() {
            let stop = Step::StopPd(pd.to_vec());
            return vec![stop, Step::StartPd(pd.to_vec()), Step::SyncPd, Step::AwaitPd];
        }
        let restart = |&member: &PdMemberId| {
            [Step::StopPd(vec![member]), Step::Pause, Step::StartPd(vec![member]), Step::AwaitPd]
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
        force: bool,
    ) -> Result<Vec<Step>, Refusal> {
        if ids(nodes, Engine::TiKv) == ids(all, Engine::TiKv) {
            return Err(TiupFault::LastTikv.into());
        }
        let leaving = in_start_order(nodes);
        if force {
            let steps = leaving.iter().flat_map(|id| [Step::Delete(*id), Step::Destroy(*id)]);
            return Ok(steps.chain([Step::Forget(leaving.clone())]).collect());
        }

        // If PD would refuse the first store, the command fails before it changes anything.
        if let Some(first) = leaving.first()
            && let Some(record) = self.record_of_node(self.node(*first).meta())?
        {
            self.check_command(&PdCommand::DeleteStore(record.meta.id).into())?;
        }
        let mut staying = in_start_order(all);
        staying.retain(|id| !leaving.contains(id));
        let final_steps = [Step::MarkScaledIn(leaving.clone()), Step::RefreshConfig(staying)];
        Ok(leaving.into_iter().map(Step::Delete).chain(final_steps).collect())
    }

    /// Plans the removal of PD members, which leave before the stores do. At least one must stay.
    /// TiUP: `operation/scale_in.go:ScaleInCluster`.
    fn plan_pd_scale_in(&self, leaving: &[PdMemberId]) -> Result<Vec<Step>, Refusal> {
        if self.pd.members().deployed().all(|member| leaving.contains(&member)) {
            return Err(TiupFault::LastPd.into());
        }
        Ok(leaving
            .iter()
            .flat_map(|member| [Step::DeletePd(*member), Step::DestroyPd(*member)])
            .collect())
    }

    /// Plans the addition of a PD member on each host. The simulation has a fixed set of member
    /// names: a host with such a name gets that member, any other host the first free one.
    fn plan_pd_scale_out(
        &self,
        hosts: &[String],
        all: &[&StoreMeta],
    ) -> Result<Vec<Step>, Refusal> {
        let members = self.pd.members();
        let mut taken = Vec::from_iter(members.deployed().chain(members.all()));
        let mut steps = Vec::new();
        for host in hosts {
            let named = PdMemberId::possible().find(|member| member.name() == *host);
            let free = PdMemberId::possible().find(|member| !taken.contains(member));
            let member = named.or(free).ok_or(ConfigFault::NotSimulated(Unsupported::PdMember))?;
            let is_deployed = members.deployed().any(|deployed| deployed == member);
            if is_deployed || steps.contains(&Step::JoinPd(member)) {
                return Err(TiupFault::PortConflict(Role::Pd, member.address()).into());
            }
            // etcd adds a member only while all others answer. etcd: `server.go:mayAddMember`.
            if !self.pd.has_leader() || members.stopped().next().is_some() {
                return Err(TiupFault::StartTimeout(member.address()).into());
            }
            taken.push(member);
            steps.push(Step::JoinPd(member));
        }
        steps.push(Step::RefreshConfig(in_start_order(all)));
        Ok(steps)
    }

    /// Plans the addition of stores. The new nodes start before the old ones are contacted.
    /// TiUP: `manager/builder.go:buildScaleOutTask`.
    fn plan_scale_out(
        &self,
        new_nodes: &[NewNode],
        all: &[&StoreMeta],
    ) -> Result<Vec<Step>, Refusal> {
        let mut taken: Vec<&str> = all.iter().map(|node| node.address.as_str()).collect();
        for NewNode { engine, address, .. } in new_nodes {
            if taken.contains(&address.as_str()) {
                return Err(TiupFault::PortConflict(Role::of(*engine), address.clone()).into());
            }
            taken.push(address);
        }

        if let Some(error) = self.pd.silence() {
            return Err(Refusal::Pd(error));
        }
        let stores = new_nodes.iter().map(|node| self.new_store(node)).collect();
        self.check_growth(&Command::AddStores(stores)).map_err(Refusal::Limit)?;
        Ok(vec![Step::Deploy(new_nodes.to_vec()), Step::RefreshConfig(in_start_order(all))])
    }

    /// Plans `prune`: destroys the nodes that TiUP has scaled in and that are Tombstones by now. PD
    /// then erases every Tombstone, not only these.
    /// TiUP: `manager/destroy.go:DestroyTombstone`.
    fn plan_prune(&self, all: &[&StoreMeta]) -> Result<Vec<Step>, Refusal> {
        if self.tiup.scaled_in.is_empty() {
            return Ok(Vec::new());
        }
        let mut tombstones = Vec::new();
        for node in all.iter().filter(|node| self.tiup.is_scaled_in(node)) {
            let record = self.record_of_node(node)?;
            let record = record.ok_or_else(|| TiupFault::NoStore(node.address.clone()))?;
            if record.state == StoreState::Tombstone {
                tombstones.push(node.id);
            }
        }
        let final_steps = [Step::Forget(tombstones.clone()), Step::RemoveTombstone];
        Ok(tombstones.into_iter().map(Step::Destroy).chain(final_steps).collect())
    }
}
