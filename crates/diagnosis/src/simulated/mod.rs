//! The diagnosis's *cures*, the steps that end a finding, for a simulated cluster: `precheck`,
//! *Why?* and the playground offer them.
//!
//! Nothing here chooses a cure for a finding: [`crate::findings`] does, as for a real cluster. This
//! module adds only what a simulation alone can do, such as `heal`. Start at [`playable_cures`]. An
//! [`Advisor`] tries those cures in a copy of the cluster.

mod advisor;
mod attempt;
mod input;
mod requests;

use ::commands::Request;
use cluster_files::Snapshot;
use sim::command::MachineCommand;
use sim::health::{Code, Diagnosis, Facts, Process, Severity};
use sim::sorted::Order;
use sim::{Cluster, Command, PdCommand, RegionId, StoreId};
use text::Lang;

pub use advisor::{Advice, Advisor};

use crate::Plan;
use crate::cure::commands::PlannedCommand;
use crate::findings::{CodeTraits, Context, Cure, Finding, by_cause};

/// A cure that a simulated cluster can carry out now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlayableCure {
    /// The finding that it cures.
    pub code: Code,
    pub stores: Vec<StoreId>,
    /// The Regions of that finding, ascending.
    pub regions: Vec<RegionId>,
    /// The stores that it takes out of the cluster for good.
    pub gives_up: Vec<StoreId>,
    /// The steps as `diagnose` prints them; none if only a simulation has this cure.
    pub steps: Vec<PlannedCommand>,
    /// The same as commands and waits.
    pub requests: Vec<Request>,
}

/// An assumption about the stopped stores that still have their disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stopped {
    /// They can be started again.
    Return,
    /// They are lost for good.
    Lost,
}

/// The first cure of each finding that can be carried out, the most urgent first.
pub fn playable_cures(cluster: &Cluster, stopped: Stopped) -> Vec<PlayableCure> {
    // TiUP stops and starts stores by itself, and a command would race with it.
    if cluster.tiup().is_busy() {
        return Vec::new();
    }
    if !cluster.pd().members().has_majority() {
        return vec![PlayableCure::of_simulation(
            Code::PdUnavailable,
            Vec::new(),
            PdCommand::StartPd.into(),
        )];
    }
    let mut facts = cluster.facts();
    let mut playable_cures = Vec::from_iter(resume(&facts));
    if !cluster.pd().is_serving() {
        return playable_cures;
    }

    // The rules judge the simulation's own facts. The cures read the rest as if from files.
    let destroyed = with_destroyed_peers(&facts);
    if let Some(recovery) = &mut facts.recovery {
        recovery.named = cluster.replaced().collect();
        recovery.destroyed = destroyed;
    }
    let snapshot = input::of(cluster, &facts);

    let player = requests::Player { cluster, snapshot: &snapshot, stopped };
    for Finding { code, stores, regions, cures, .. } in explain_faults(&snapshot, &facts) {
        for cure in cures {
            if let Some(requests) = player.requests(&cure) {
                let Cure { gives_up, steps, .. } = cure;
                playable_cures.push(PlayableCure {
                    code,
                    stores,
                    regions,
                    gives_up,
                    steps,
                    requests,
                });
                break;
            }
        }
    }
    playable_cures.order_by_key(PlayableCure::rank);
    playable_cures
}

/// The findings of a simulated cluster that are more than notes, with their cures.
fn explain_faults(snapshot: &Snapshot, facts: &Facts<'_>) -> Vec<Finding> {
    let plan = Plan::of(snapshot, Some(&facts.failed_stores()));
    let mut recovery = Vec::new();
    if !plan.recovery.steps.is_empty() {
        recovery = PlannedCommand::recover(snapshot, &plan, facts.recovery.as_ref());
    }

    let diagnosis = Diagnosis::of(facts);
    // Only the cures' commands are used, so the language does not matter.
    let context = Context {
        snapshot,
        facts,
        diagnosis: &diagnosis,
        plan: &plan,
        recovery: &recovery,
        lang: Lang::En,
    };
    let faults = diagnosis
        .findings
        .iter()
        .filter(|observation| observation.code.severity() > Severity::Note);
    by_cause(faults.map(|observation| context.without_evidence(observation)).collect())
}

/// The Regions with a peer that its store has destroyed, ascending.
fn with_destroyed_peers(facts: &Facts<'_>) -> Vec<RegionId> {
    let regions = facts.regions.iter().map(|facts| facts.region);
    let regions =
        regions.filter(|region| region.peers.iter().any(|peer| facts.peer(peer.id).is_destroyed));
    let mut ids = Vec::from_iter(regions.map(|region| region.id));
    ids.order();
    ids
}

/// The cure that resumes paused processes, or else a store that does not apply its log. The health
/// rules count both as down, but no real command ends these faults.
fn resume(facts: &Facts<'_>) -> Option<PlayableCure> {
    let in_state = |process| {
        let stores = facts.stores.values().filter(|store| store.process == Some(process));
        Vec::from_iter(stores.map(|store| store.meta.id))
    };
    let paused = in_state(Process::Paused);
    if !paused.is_empty() {
        let command = Command::Machine(MachineCommand::Resume(paused.clone()));
        return Some(PlayableCure::of_simulation(Code::StoreDown, paused, command));
    }

    let not_applying = *in_state(Process::NotApplying).first()?;
    let command = Command::Machine(MachineCommand::ResumeApply(not_applying));
    Some(PlayableCure::of_simulation(Code::StoreDown, vec![not_applying], command))
}

impl PlayableCure {
    /// A cure of one command, which has no counterpart in a real cluster.
    fn of_simulation(code: Code, stores: Vec<StoreId>, command: Command) -> PlayableCure {
        PlayableCure {
            code,
            stores,
            regions: Vec::new(),
            gives_up: Vec::new(),
            steps: Vec::new(),
            requests: vec![Request::Command(command)],
        }
    }

    /// Whether it only brings processes, links or disk space back. That may be all that it takes.
    pub fn restores(&self) -> bool {
        self.gives_up.is_empty() && CodeTraits::from_code(self.code).cure_restores
    }

    /// Lower is more urgent: restoring machines, then ending outages, then the settings that hold
    /// PD back, then the rest.
    fn rank(&self) -> u8 {
        if self.restores() {
            0
        } else if self.code.severity() == Severity::Unavailable {
            1
        } else if matches!(self.code, Code::SchedulingHalted | Code::LimitZero) {
            2
        } else {
            3
        }
    }
}
