//! Notices the *hazards* of a student's commands: dangerous things that they did or tried, and that
//! need not fail the attempt. A debrief calls such commands mistakes.

use commands::{Bound, ClusterMeasure, Condition, has_rows};
use sim::command::{MachineCommand, TiupAction, TiupCommand};
use sim::host::{HostAction, HostError, ServiceVerb};
use sim::raftstore::Store;
use sim::region::Region;
use sim::sorted::SortedSet;
use sim::tiup::host_and_port;
use sim::{Cluster, Command, EventId, EventKind, PeerId, Refusal, RegionId, StoreId};

use crate::file::{Exercise, KeptReplicas, ReplicaKind};
use crate::run::Run;

/// Something dangerous that a command did or tried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hazard {
    /// It tried to start these stores after an unsafe recovery had given them up.
    TriedGivenUp(Vec<StoreId>),
    /// It made PD remove working replicas of these Regions, which then had fewer than the exercise
    /// asks for.
    RemovedReplicas(SortedSet<RegionId>),
}

/// What the judge has to know of the moment before one of the student's commands.
pub(super) struct BeforeCommand {
    /// The command's index in [`Run::issued`].
    request_index: usize,
    /// The given-up stores that the command is meant to start.
    given_up_targets: Vec<StoreId>,
    /// The peers that the running stores have. A removed peer is destroyed, so it is later too late
    /// to ask whether it worked.
    working_peers: Vec<PeerId>,
}

impl BeforeCommand {
    pub(super) fn new(cluster: &Cluster, command: &Command, request_index: usize) -> BeforeCommand {
        let so_far = EventId(0)..EventId(cluster.events().len() as u64);
        let mut given_up_targets = stores_to_start(cluster, command);
        given_up_targets.retain(|store| cluster.has_recovery_given_up(*store, so_far.clone()));

        let running = cluster.stores().filter(|store| store.is_running());
        let working_peers = running.flat_map(Store::peers).map(|peer| peer.id()).collect();
        BeforeCommand { request_index, given_up_targets, working_peers }
    }
}

/// The stores that a command is meant to start or restart, whether or not it reaches them.
fn stores_to_start(cluster: &Cluster, command: &Command) -> Vec<StoreId> {
    match cluster.resolve(command).as_deref() {
        Ok(Command::StartStores(stores) | Command::Machine(MachineCommand::Restart(stores))) => {
            stores.clone()
        }
        Ok(Command::Tiup(TiupCommand { action, nodes })) if starts_nodes(action) => {
            cluster.tiup_nodes(nodes).iter().map(|node| node.id).collect()
        }
        Err(Refusal::Host(HostError::Unreachable(host) | HostError::Unknown(host)))
            if starts_service(command) =>
        {
            let is_on_host = |store: &&Store| host_and_port(&store.meta().address).0 == host;
            cluster.stores().filter(is_on_host).map(Store::id).collect()
        }
        Ok(_) | Err(_) => Vec::new(),
    }
}

fn starts_nodes(action: &TiupAction) -> bool {
    match action {
        TiupAction::Start | TiupAction::Restart => true,
        TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling) => !rolling.skip_restart,
        TiupAction::Stop
        | TiupAction::ScaleIn { .. }
        | TiupAction::ScaleOut(_)
        | TiupAction::ScaleOutPd(_)
        | TiupAction::Prune { .. } => false,
    }
}

fn starts_service(command: &Command) -> bool {
    let Command::Machine(MachineCommand::OnHost(_, action)) = command else { return false };
    matches!(action, HostAction::Systemctl(ServiceVerb::Start | ServiceVerb::Restart, _))
}

impl Exercise {
    /// The replicas that the goals and the `keep` rules ask of a Region.
    fn replicas_needed_in(&self, region: &Region, cluster: &Cluster) -> Vec<KeptReplicas> {
        let has_table =
            |name: &str| cluster.tidb().table(name).is_some_and(|table| has_rows(region, table.id));

        let mut needed = self.rules.kept_replicas.clone();
        for goal in self.goals.iter().filter(|goal| goal.holds) {
            if let Condition::Within(ClusterMeasure::Replicas(table), bound) = &goal.condition
                && let Bound::AtLeast(at_least) | Bound::Exactly(at_least) = *bound
                && has_table(table)
            {
                needed.push(KeptReplicas { kind: ReplicaKind::Voters, at_least });
            }
            if let Condition::Available(table) = &goal.condition {
                let kind = ReplicaKind::Tiflash(table.clone());
                needed.push(KeptReplicas { kind, at_least: 1 });
            }
        }
        needed
    }

    /// The members that a change has taken from a Region, if it is left with fewer than it needs.
    /// A move adds the new member first, and so takes none.
    fn needed_members_lost(
        &self,
        before: &Region,
        after: &Region,
        cluster: &Cluster,
    ) -> Vec<PeerId> {
        let mut lost = Vec::new();
        for KeptReplicas { kind, at_least } in self.replicas_needed_in(after, cluster) {
            let left = kind.members_in(after, cluster);
            if (left.len() as u64) < at_least {
                let earlier = kind.members_in(before, cluster).into_iter();
                lost.extend(earlier.filter(|peer| !left.contains(peer)));
            }
        }
        lost
    }
}

impl Run {
    /// The hazards of the student's command with this index in [`Run::issued`].
    pub fn hazards(&self, cluster_index: usize, request_index: usize) -> Vec<Hazard> {
        let Some(judge) = &self.judge else { return Vec::new() };
        let Some(exercise) = &self.scenario.exercise else { return Vec::new() };
        let observed = &judge.observations[cluster_index];
        let cluster = &self.clusters[cluster_index].cluster;
        let mut moments = observed.before_commands.iter();
        let Some(moment) = moments.find(|moment| moment.request_index == request_index) else {
            return Vec::new();
        };

        let mut thinned_regions = SortedSet::new();
        for (id, event) in observed.commands.events_newest_first(cluster.events()) {
            let EventKind::MembershipChanged { region, before, .. } = &event.kind else { continue };
            let lost = exercise.needed_members_lost(before, region, cluster);
            if lost.iter().any(|peer| moment.working_peers.contains(peer))
                && observed.commands.cause_of(cluster.events(), id) == Some(request_index)
            {
                thinned_regions.insert(region.id);
            }
        }

        let mut hazards = Vec::new();
        if !moment.given_up_targets.is_empty() {
            hazards.push(Hazard::TriedGivenUp(moment.given_up_targets.clone()));
        }
        if !thinned_regions.is_empty() {
            hazards.push(Hazard::RemovedReplicas(thinned_regions));
        }
        hazards
    }
}
