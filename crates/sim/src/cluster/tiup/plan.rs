//! The steps of each TiUP command, and the errors that end it before it has changed anything.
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
    pub(super) skipped: Vec<StoreId>,
}

fn ids(nodes: &[&StoreMeta], engine: Engine) -> Vec<StoreId> {
    nodes.iter().filter(|node| node.engine == engine).map(|node| node.id).collect()
}

/// TiUP: `spec.go:ComponentsByStartOrder`.
fn in_start_order(nodes: &[&StoreMeta]) -> Vec<StoreId> {
    [ids(nodes, Engine::TiKv), ids(nodes, Engine::TiFlash)].concat()
}

fn stop(nodes: &[&StoreMeta], pd: &[PdMemberId]) -> Vec<Step> {
    let stores = [Engine::TiFlash, Engine::TiKv].map(|engine| Step::Stop(ids(nodes, engine)));
    stores.into_iter().chain([Step::StopPd(pd.to_vec())]).collect()
}

fn start(nodes: &[&StoreMeta], pd: &[PdMemberId]) -> Vec<Step> {
    let stores = [Engine::TiKv, Engine::TiFlash].map(|engine| ids(nodes, engine));
    let stores = stores.into_iter().flat_map(|ids| [Step::Start(ids.clone()), Step::AwaitUp(ids)]);
    if pd.is_empty() {
        return stores.collect();
    }
    [Step::StartPd(pd.to_vec()), Step::AwaitPd].into_iter().chain(stores).collect()
}

fn restart(id: StoreId) -> [Step; 4] {
    [Step::Stop(vec![id]), Step::Pause, Step::Start(vec![id]), Step::AwaitUp(vec![id])]
}

impl Cluster {
    pub(in crate::cluster) fn plan_tiup(&self, command: &TiupCommand) -> Result<Plan, Refusal> {
        if MAX_JOBS <= self.tiup.running() {
            return Err(TiupFault::Busy.into());
        }
        if command.nodes.names_tidb() {
            return Err(ConfigFault::NotSimulated(Unsupported::TidbProcess).into());
        }
        let all = self.tiup_nodes(&Nodes::All);
        let members = || self.pd.members().deployed();
        let is_unknown = |id: &&String| {
            !is_whole_pd(id)
                && !members().any(|member| member.address() == **id)
                && !all.iter().any(|node| has_id(node, id))
        };
        if let Some(id) = command.nodes.filters().0.iter().find(is_unknown) {
            return Err(match matches!(command.action, TiupAction::ScaleIn { .. }) {
                true => TiupFault::NotInTopology(id.clone()).into(),
                // TiUP ignores such an ID, which would hide a typing error here.
                false => Refusal::UnknownAddress(id.clone()),
            });
        }
        let mut nodes = self.tiup_nodes(&command.nodes);
        let pd = Vec::from_iter(members().filter(|member| command.nodes.includes_member(*member)));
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
            // `--force` does not cover the monitoring agents, which every machine gets anew.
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
            TiupAction::ScaleOut(new) => self.plan_scale_out(new, &all)?,
            TiupAction::ScaleOutPd(hosts) => self.plan_pd_scale_out(hosts, &all)?,
            TiupAction::Prune { .. } => self.plan_prune(&all)?,
        };
        Ok(Plan { steps, skipped })
    }

    fn can_restart(&self, node: &StoreMeta) -> bool {
        self.node(node.id).is_running() && self.pd.check_put_store(node).is_ok()
    }

    /// TiFlash, then PD, then TiKV. TiUP: `operation/upgrade.go:Upgrade`,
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
        if let Some(fault) = self.pd.silence().filter(|_| !self.pd.has_leader()) {
            return Err(Refusal::Pd(fault));
        }
        let mut steps: Vec<Step> =
            ids(nodes, Engine::TiFlash).into_iter().flat_map(restart).collect();
        steps.extend(self.roll_pd(pd));
        let tikv = ids(nodes, Engine::TiKv);
        steps.extend((!tikv.is_empty()).then_some(Step::RaiseLimits));
        let evicts = !rolling.force && 1 < self.tiup_nodes(&Nodes::Roles(vec![Role::Tikv])).len();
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

    /// Restarts members one after the other. If that is all of a healthy PD, it never loses its
    /// majority, and only the change of its leader is simulated.
    fn roll_pd(&self, pd: &[PdMemberId]) -> Vec<Step> {
        let members = self.pd.members();
        if members.all().eq(pd.iter().copied()) && members.stopped().next().is_none() {
            let (stop, start) = (Step::StopPd(pd.to_vec()), Step::StartPd(pd.to_vec()));
            return vec![stop, start, Step::SyncPd, Step::AwaitPd];
        }
        let restart = |&member: &PdMemberId| {
            [Step::StopPd(vec![member]), Step::Pause, Step::StartPd(vec![member]), Step::AwaitPd]
        };
        pd.iter().flat_map(restart).collect()
    }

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
            let each = leaving.iter().flat_map(|id| [Step::Delete(*id), Step::Destroy(*id)]);
            return Ok(each.chain([Step::Forget(leaving.clone())]).collect());
        }
        if let Some(first) = leaving.first()
            && let Some(record) = self.record_of_node(self.node(*first).meta())?
        {
            self.check_command(&PdCommand::DeleteStore(record.meta.id).into())?;
        }
        let mut staying = in_start_order(all);
        staying.retain(|id| !leaving.contains(id));
        let last = [Step::MarkScaledIn(leaving.clone()), Step::RefreshConfig(staying)];
        Ok(leaving.into_iter().map(Step::Delete).chain(last).collect())
    }

    /// Members of PD leave before the stores do. TiUP: `operation/scale_in.go:ScaleInCluster`.
    fn plan_pd_scale_in(&self, leaving: &[PdMemberId]) -> Result<Vec<Step>, Refusal> {
        if self.pd.members().deployed().all(|member| leaving.contains(&member)) {
            return Err(TiupFault::LastPd.into());
        }
        Ok(leaving.iter().flat_map(|it| [Step::DeletePd(*it), Step::DestroyPd(*it)]).collect())
    }

    /// Each new member gets a free name of the simulation: that of its host, if it is one.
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
            if members.deployed().any(|it| it == member) || steps.contains(&Step::JoinPd(member)) {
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

    /// The new nodes run before the old ones are contacted.
    /// TiUP: `manager/builder.go:buildScaleOutTask`.
    fn plan_scale_out(&self, new: &[NewNode], all: &[&StoreMeta]) -> Result<Vec<Step>, Refusal> {
        let mut taken: Vec<&str> = all.iter().map(|node| node.address.as_str()).collect();
        for NewNode { engine, address, .. } in new {
            if taken.contains(&address.as_str()) {
                return Err(TiupFault::PortConflict(Role::of(*engine), address.clone()).into());
            }
            taken.push(address);
        }
        if let Some(fault) = self.pd.silence() {
            return Err(Refusal::Pd(fault));
        }
        let stores = new.iter().map(|node| self.new_store(node)).collect();
        self.check_growth(&Command::AddStores(stores)).map_err(Refusal::Limit)?;
        Ok(vec![Step::Deploy(new.to_vec()), Step::RefreshConfig(in_start_order(all))])
    }

    /// Only nodes that TiUP itself has scaled in count, but PD then erases every Tombstone.
    /// TiUP: `manager/destroy.go:DestroyTombstone`.
    fn plan_prune(&self, all: &[&StoreMeta]) -> Result<Vec<Step>, Refusal> {
        if self.tiup.scaled_in.is_empty() {
            return Ok(Vec::new());
        }
        let mut done = Vec::new();
        for node in all.iter().filter(|node| self.tiup.is_scaled_in(node)) {
            let missing = || TiupFault::NoStore(node.address.clone());
            if self.record_of_node(node)?.ok_or_else(missing)?.state == StoreState::Tombstone {
                done.push(node.id);
            }
        }
        let last = [Step::Forget(done.clone()), Step::RemoveTombstone];
        Ok(done.into_iter().map(Step::Destroy).chain(last).collect())
    }
}
