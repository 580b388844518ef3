//! Notices the *hazards* of a student's commands: dangerous things that they did or tried, and that
//! need not fail the attempt. A debrief rates such commands as mistakes, or as harmful.

use commands::{Bound, ClusterMeasure, Condition, has_rows};
use sim::command::{MachineCommand, TiupAction, TiupCommand};
use sim::host::{HostAction, HostError, ServiceVerb};
use sim::raftstore::Store;
use sim::region::Region;
use sim::sorted::SortedSet;
use sim::tiup::host_and_port;
use sim::{Cluster, Command, EventId, EventKind, PeerId, Refusal, RegionId, StoreId};

use super::copies::ReachableCopies;
use super::working_stores::Destruction;
use crate::file::{Exercise, KeptReplicas, ReplicaKind};
use crate::run::{Run, evaluate_checks};

/// Something dangerous that a command did or tried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hazard {
    /// It tried to start these stores after an unsafe recovery had given them up.
    TriedGivenUp(Vec<StoreId>),
    /// It made PD remove working replicas of these Regions, which then had fewer than the exercise
    /// asks for. `is_restored` says whether they have enough again.
    RemovedReplicas { regions: SortedSet<RegionId>, is_restored: bool },
    /// It destroyed the last copy of these Regions that was within reach.
    DestroyedLastCopy(SortedSet<RegionId>),
    /// It destroyed so many intact replicas of these Regions that the rest is no majority.
    DestroyedMajority(SortedSet<RegionId>),
    /// It destroyed replicas of these working stores before PD had replaced them. In a drill, that
    /// is a [`Harm`](super::Harm) instead.
    DestroyedReplicas(Vec<StoreId>),
}

impl Hazard {
    /// Whether data was destroyed, which nothing can undo.
    pub fn is_loss(&self) -> bool {
        matches!(
            self,
            Hazard::DestroyedLastCopy(_)
                | Hazard::DestroyedMajority(_)
                | Hazard::DestroyedReplicas(_)
        )
    }
}

/// What the judge has to know of the moment before one of the student's commands.
pub(super) struct BeforeCommand {
    /// The command's index in [`Run::issued`].
    pub(super) request_index: usize,
    /// The command with the database, file or stores that its names stood for.
    pub(super) resolved: Command,
    goals_met: Vec<bool>,
    /// The same just after the command, before any time has passed.
    goals_met_after: Option<Vec<bool>>,
    /// The given-up stores that the command is meant to start.
    given_up_targets: Vec<StoreId>,
    /// The peers that the running stores have. A removed peer is destroyed, so it is later too late
    /// to ask whether it worked.
    working_peers: Vec<PeerId>,
    copies: ReachableCopies,
    destruction: Destruction,
}

impl BeforeCommand {
    pub(super) fn new(
        exercise: &Exercise,
        cluster: &Cluster,
        command: &Command,
        request_index: usize,
        destruction: Destruction,
    ) -> BeforeCommand {
        let so_far = EventId(0)..EventId(cluster.events().len() as u64);
        let mut given_up_targets = stores_to_start(cluster, command);
        given_up_targets.retain(|store| cluster.has_recovery_given_up(*store, so_far.clone()));

        let running = cluster.stores().filter(|store| store.is_running());
        BeforeCommand {
            request_index,
            resolved: cluster.resolve(command).as_deref().unwrap_or(command).clone(),
            goals_met: evaluate_checks(&exercise.goals, cluster),
            goals_met_after: None,
            given_up_targets,
            working_peers: running.flat_map(Store::peers).map(|peer| peer.id()).collect(),
            copies: ReachableCopies::from_cluster(cluster, &exercise.rules),
            destruction,
        }
    }

    /// Notes the goals that are met once the command is carried out. Only the first call counts.
    pub(super) fn record_outcome(&mut self, exercise: &Exercise, cluster: &Cluster) {
        self.goals_met_after.get_or_insert_with(|| evaluate_checks(&exercise.goals, cluster));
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
    fn before_command(&self, cluster_index: usize, request_index: usize) -> Option<&BeforeCommand> {
        let moments = &self.judge.as_ref()?.observations[cluster_index].before_commands;
        moments.iter().find(|moment| moment.request_index == request_index)
    }

    /// The student's command with this index in [`Run::issued`], with the database, file or stores
    /// that its names stood for.
    pub fn resolved_command(&self, cluster_index: usize, request_index: usize) -> Option<&Command> {
        Some(&self.before_command(cluster_index, request_index)?.resolved)
    }

    /// The student's commands that have destroyed replicas of working stores before PD had replaced
    /// them: each one's index in [`Run::issued`], and those stores.
    pub(super) fn destructions(
        &self,
        cluster_index: usize,
    ) -> impl Iterator<Item = (usize, Vec<StoreId>)> {
        let cluster = &self.clusters[cluster_index].cluster;
        self.judge
            .iter()
            .flat_map(move |judge| &judge.observations[cluster_index].before_commands)
            .filter(move |moment| self.issued[moment.request_index].is_accepted_in(cluster_index))
            .map(|moment| (moment.request_index, moment.destruction.destroyed_stores(cluster)))
            .filter(|(_, stores)| !stores.is_empty())
    }

    /// For each goal, whether it was met just before the student's command with this index in
    /// [`Run::issued`]. Empty for any other request.
    pub fn goals_met_before(&self, cluster_index: usize, request_index: usize) -> &[bool] {
        self.before_command(cluster_index, request_index).map_or(&[], |moment| &moment.goals_met)
    }

    /// The indices of the goals that this command of the student has broken at once, and that were
    /// met neither before a later command nor now.
    pub fn goals_broken_by(&self, cluster_index: usize, request_index: usize) -> Vec<usize> {
        let (Some(judge), Some(exercise)) = (&self.judge, &self.scenario.exercise) else {
            return Vec::new();
        };
        let Some(BeforeCommand { goals_met, goals_met_after: Some(met_after), .. }) =
            self.before_command(cluster_index, request_index)
        else {
            return Vec::new();
        };
        let mut broken: Vec<usize> =
            (0..goals_met.len()).filter(|goal| goals_met[*goal] && !met_after[*goal]).collect();

        let moments = &judge.observations[cluster_index].before_commands;
        for later in moments.iter().filter(|moment| moment.request_index > request_index) {
            broken.retain(|goal| !later.goals_met[*goal]);
        }
        let met_now = evaluate_checks(&exercise.goals, &self.clusters[cluster_index].cluster);
        broken.retain(|goal| !met_now[*goal]);
        broken
    }

    /// The hazards of the student's command with this index in [`Run::issued`].
    pub fn hazards(&self, cluster_index: usize, request_index: usize) -> Vec<Hazard> {
        let Some(judge) = &self.judge else { return Vec::new() };
        let Some(exercise) = &self.scenario.exercise else { return Vec::new() };
        let Some(moment) = self.before_command(cluster_index, request_index) else {
            return Vec::new();
        };
        let commands = &judge.observations[cluster_index].commands;
        let cluster = &self.clusters[cluster_index].cluster;

        // Following an event's causes is slow, so only the events that can matter are traced.
        let mut effects = Vec::new();
        for (id, event) in commands.events_newest_first(cluster.events()) {
            if can_show_hazard(&event.kind)
                && commands.cause_of(cluster.events(), id) == Some(request_index)
            {
                effects.push(&event.kind);
            }
        }

        let mut hazards = moment.copies.losses(&moment.resolved, &effects, &exercise.rules);
        for (index, stores) in self.destructions(cluster_index) {
            if index == request_index && !self.is_drill() {
                hazards.push(Hazard::DestroyedReplicas(stores));
            }
        }
        if !moment.given_up_targets.is_empty() {
            hazards.push(Hazard::TriedGivenUp(moment.given_up_targets.clone()));
        }
        hazards.extend(removed_replicas(exercise, cluster, moment, &effects));
        hazards
    }
}

fn can_show_hazard(event: &EventKind) -> bool {
    matches!(
        event,
        EventKind::Commanded(_)
            | EventKind::MembershipChanged { .. }
            | EventKind::DiskLost(_)
            | EventKind::StoreReplaced { .. }
            | EventKind::EmptyRegionCreated(_)
    )
}

/// The hazard of a command among whose `effects` is the removal of replicas that are needed.
fn removed_replicas(
    exercise: &Exercise,
    cluster: &Cluster,
    moment: &BeforeCommand,
    effects: &[&EventKind],
) -> Option<Hazard> {
    let mut regions = SortedSet::new();
    for effect in effects {
        let EventKind::MembershipChanged { region, before, .. } = effect else { continue };
        let lost = exercise.needed_members_lost(before, region, cluster);
        if lost.iter().any(|peer| moment.working_peers.contains(peer)) {
            regions.insert(region.id);
        }
    }
    if regions.is_empty() {
        return None;
    }

    let has_enough = |region: &Region| {
        let needed = exercise.replicas_needed_in(region, cluster);
        needed
            .iter()
            .all(|rule| rule.kind.members_in(region, cluster).len() as u64 >= rule.at_least)
    };
    let mut records = regions.iter().filter_map(|id| cluster.pd().region(*id));
    let is_restored = records.all(|record| has_enough(&record.region));
    Some(Hazard::RemovedReplicas { regions, is_restored })
}
