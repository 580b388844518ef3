//! Reads the lines that a user types, and prints requests, with the names of the run's nodes.

use commands::{NodeNames, ParseError, Request};
use sim::tiup::{NodeSelector, TiupAction, TiupRole};
use sim::{Command, PdCommand, Release};

use super::{ClusterTarget, Run, SimulatedCluster};
use crate::file::Scenario;

impl Run {
    /// The names of the nodes in the first of the `target` clusters.
    pub fn node_names(&self, target: ClusterTarget) -> NodeNames {
        let simulated = self.clusters.get(target.first_index()).unwrap_or(&self.clusters[0]);
        NodeNames::from_cluster(&simulated.cluster)
    }

    /// Parses a line that the user has typed for the `target` clusters, whose nodes have these
    /// `names`. It may abbreviate pd-ctl's subcommands if all their releases allow that.
    ///
    /// # Errors
    /// As [`commands::parse`].
    pub fn parse_typed(
        &self,
        line: &str,
        target: ClusterTarget,
        names: &NodeNames,
    ) -> Result<Vec<Request>, ParseError> {
        let targeted =
            self.clusters.iter().enumerate().filter(|(index, _)| target.includes(*index));
        let releases = targeted.map(|(_, SimulatedCluster { release, cluster })| {
            release.unwrap_or_else(|| Release::closest_to_behaviors(&cluster.behaviors()))
        });
        let requests = names.parse(1, line, &releases.collect::<Vec<_>>())?;
        if self.has_only_real_tools() && commands::is_real(line) {
            return Ok(requests.into_iter().map(with_members_through_tiup).collect());
        }
        Ok(requests)
    }

    /// A request as the user would type it, with the names that the screen shows.
    pub fn command_text(&self, request: &Request) -> String {
        let typed = self.as_typed_on_call(request);
        commands::print_for_cluster(typed.as_ref().unwrap_or(request), &self.clusters[0].cluster)
    }

    /// The grammar reads TiUP's commands for the whole of PD as `start pd` and `stop pd`. A student
    /// on call has only the real tools, so for that student this gives TiUP's command back.
    fn as_typed_on_call(&self, request: &Request) -> Option<Request> {
        let action = if *request == Request::Command(PdCommand::StartPd.into()) {
            TiupAction::Start
        } else if *request == Request::Command(PdCommand::StopPd.into()) {
            TiupAction::Stop
        } else {
            return None;
        };
        let command = action.on(NodeSelector::Roles(vec![TiupRole::Pd]));
        self.has_only_real_tools().then_some(Request::Command(command))
    }

    /// Whether a student is on call, and so cannot use the simulator's own commands.
    fn has_only_real_tools(&self) -> bool {
        let Some(exercise) = &self.scenario.exercise else { return false };
        let is_on_call = self.is_drill()
            || exercise.cause_drill.is_some()
            || (exercise.has_debrief && exercise.is_without_picture);
        is_on_call && self.exercise_start().is_some()
    }

    /// The scenario with the cluster's name from a typed TiUP command, for [`Run::reword`]. A
    /// topology does not say what its cluster is called, so the user's first command does. `None`
    /// if the cluster has a name already or is not the user's own, and in a drill, which has to
    /// stay as it was dealt.
    pub fn scenario_named_by(&self, line: &str) -> Option<Scenario> {
        let Scenario { setup, cluster_name, deal, .. } = &self.scenario;
        if !setup.names_hosts || cluster_name.is_some() || deal.is_some() {
            return None;
        }
        let name = commands::cluster_name(line).filter(|_| commands::parse(line).is_ok())?;
        Some(Scenario { cluster_name: Some(name.to_owned()), ..self.scenario.clone() })
    }
}

/// The grammar reads TiUP's commands for single members of PD as `start pd N` and `stop pd N`,
/// which a drill would refuse. This gives TiUP's command back. Any other request is unchanged.
fn with_members_through_tiup(request: Request) -> Request {
    let (action, members) = match &request {
        Request::Command(Command::Pd(PdCommand::StartMembers(ids))) => (TiupAction::Start, ids),
        Request::Command(Command::Pd(PdCommand::StopMembers(ids))) => (TiupAction::Stop, ids),
        Request::Command(_) | Request::Wait(_) | Request::Query(_) => return request,
    };
    let addresses = members.iter().map(|member| member.address()).collect();
    Request::Command(action.on(NodeSelector::At(addresses)))
}
