//! The inputs of a drill on a user's cluster: the [`DrillCluster`], and the [`Deal`] that says
//! whom the fault strikes there. The folder `deal` builds the drill from these.

use commands::{Request, Wait};
use sim::region::PeerRole;
use sim::setup::RegionSetup;
use sim::{Command, PdCommand, PdMemberId, Setup, StoreId};
use text::text;

use super::{Releases, Scenario, Step, StepLine};
use crate::bilingual::Text;

/// The scenario ID of a [`DrillCluster`].
pub const CLUSTER_ID: &str = "drills-on-cluster";

/// A user's cluster as it begins, with its release and PD's settings, and without any story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrillCluster {
    file: String,
}

/// A revision of a library drill, placed on a user's cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deal {
    pub revision: u64,
    pub cluster: DrillCluster,
    pub victims: Victims,
}

/// The table and the nodes that a drill is about, in the order of the names on its `role` lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Victims {
    pub table: String,
    pub tikv: Vec<StoreId>,
    pub tiflash: Vec<StoreId>,
    pub pd: Vec<PdMemberId>,
}

impl DrillCluster {
    /// The cluster with which a scenario begins; `None` if its nodes have no host names.
    pub fn from_scenario(scenario: &Scenario) -> Option<DrillCluster> {
        if let Some(deal) = &scenario.deal {
            return Some(deal.cluster.clone());
        }
        if !scenario.setup.names_hosts {
            return None;
        }

        // Each drill generates as many Regions as it needs, in place of those of a sample.
        let mut setup = scenario.setup.clone();
        if setup.is_sample && has_all_voters(&setup) {
            setup.regions.clear();
        }
        let lines = preparation(scenario);
        let steps =
            if lines.is_empty() { Vec::new() } else { vec![Step { lines, ..Step::default() }] };

        let release = scenario.releases[0];
        let cluster = Scenario {
            title: Text::from_fn(|lang| text!(lang, "deal-cluster-title")),
            cluster_name: scenario.cluster_name.clone(),
            versions: scenario.versions.clone(),
            steps,
            ..Scenario::from_setup(CLUSTER_ID, setup, Releases::one(release))
        };
        Some(DrillCluster { file: cluster.to_string() })
    }

    /// A scenario file with the ID [`CLUSTER_ID`]. Its one step, if it has any, configures PD.
    pub fn file(&self) -> &str {
        &self.file
    }

    /// The parsed [`DrillCluster::file`].
    ///
    /// # Panics
    /// Never: the file is a printed scenario.
    pub fn scenario(&self) -> Scenario {
        Scenario::parse(CLUSTER_ID, &self.file).expect("a printed scenario can be parsed")
    }
}

/// Whether each Region has as many voters as `max-replicas` asks for.
pub(crate) fn has_all_voters(setup: &Setup) -> bool {
    setup.regions.iter().all(|region| voters(region).len() as u64 == setup.max_replicas)
}

/// The stores of a Region's voters.
pub(crate) fn voters(setup: &RegionSetup) -> Vec<StoreId> {
    let peers = setup.region.peers.iter();
    let voters = peers.filter(|peer| peer.role != PeerRole::Learner);
    voters.map(|peer| peer.store).collect()
}

/// The settings of PD with which a scenario begins, and the waits between them. The load is left
/// out, because each drill has its own.
fn preparation(scenario: &Scenario) -> Vec<StepLine> {
    let first_step = scenario.steps.first().filter(|step| !step.optional);
    let mut lines = Vec::new();
    for line in first_step.into_iter().flat_map(|step| &step.lines) {
        let is_kept = match &line.request {
            Request::Wait(Wait::For(_)) => true,
            Request::Command(Command::SetLoad { .. }) => false,
            // Weights only keep the Regions of a sample in place.
            Request::Command(Command::Pd(PdCommand::SetStoreWeight { .. })) => {
                !scenario.setup.is_sample
            }
            Request::Command(Command::Pd(
                PdCommand::Rules(_)
                | PdCommand::SetMaxReplicas(_)
                | PdCommand::SetLocationLabels(_)
                | PdCommand::SetIsolationLevel(_)
                | PdCommand::SetReplication(_)
                | PdCommand::SetHaltScheduling(_)
                | PdCommand::Set(_)
                | PdCommand::SetStoreLimit { .. },
            )) => true,
            Request::Command(_) | Request::Query(_) | Request::Wait(_) => break,
        };
        if is_kept {
            lines.push(StepLine { checks: Vec::new(), ..line.clone() });
        }
    }
    lines
}
