//! The cures of the diagnosis for a simulated cluster, as `precheck`, *Why?* and the playground
//! offer them.
//!
//! Nothing here chooses a cure for a finding: [`crate::findings`] does, as for a real cluster. This
//! module adds only what a simulation alone can do, such as `heal`. An [`Advisor`] tries the cures
//! in a copy of the cluster.

mod advisor;
mod attempt;
mod input;
mod requests;

use ::commands::Request;
use sim::command::MachineCommand;
use sim::health::{Code, Diagnosis, Facts, Process, Severity};
use sim::sorted::Order;
use sim::{Cluster, Command, PdCommand, RegionId, StoreId};
use text::Lang;

pub use advisor::{Advice, Advisor};

use crate::Plan;
use crate::cure::commands::PlannedCommand;
use crate::findings::{Context, Finding, by_cause};

/// A cure that a simulated cluster can carry out now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlayableCure {
    pub code: Code,
    pub stores: Vec<StoreId>,
    /// The Regions of that finding, ascending.
    pub regions: Vec<RegionId>,
    pub gives_up: Vec<StoreId>,
    /// The steps as `diagnose` prints them; none if only a simulation has this cure.
    pub steps: Vec<PlannedCommand>,
    /// The same as commands and waits.
    pub requests: Vec<Request>,
}

/// What is assumed of stopped stores that still have their disks.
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
    let mut all = Vec::from_iter(resume(&facts));
    if !cluster.pd().is_serving() {
        return all;
    }

    // The rules judge the simulation's own facts. The cures read the rest as if from files.
    let destroyed = with_destroyed_peers(&facts);
    if let Some(recovery) = &mut facts.recovery {
        (recovery.named, recovery.destroyed) = (cluster.replaced().collect(), destroyed);
    }
    let input = input::of(cluster, &facts);
    let plan = Plan::of(&input, Some(&facts.failed_stores()));
    let mut recovery = Vec::new();
    if !plan.recovery.steps.is_empty() {
        recovery = PlannedCommand::recover(&input, &plan, facts.recovery.as_ref());
    }
    let diagnosis = Diagnosis::of(&facts);
    let context = Context {
        input: &input,
        facts: &facts,
        diagnosis: &diagnosis,
        plan: &plan,
        recovery: &recovery,
        lang: Lang::En,
    };
    let faults = diagnosis.findings.iter().filter(|it| it.code.severity() > Severity::Note);
    let findings = by_cause(faults.map(|found| context.without_evidence(found)).collect());

    let player = requests::Player { cluster, input: &input, stopped };
    for Finding { code, stores, regions, cures, .. } in findings {
        let playable = cures.into_iter().find_map(|cure| Some((player.requests(&cure)?, cure)));
        if let Some((requests, cure)) = playable {
            let (gives_up, steps) = (cure.gives_up, cure.steps);
            all.push(PlayableCure { code, stores, regions, gives_up, steps, requests });
        }
    }
    all.order_by_key(PlayableCure::rank);
    all
}

/// The Regions with a member that its store has destroyed, ascending.
fn with_destroyed_peers(facts: &Facts<'_>) -> Vec<RegionId> {
    let regions = facts.regions.iter().map(|known| known.region);
    let regions = regions.filter(|it| it.peers.iter().any(|peer| facts.peer(peer.id).is_destroyed));
    let mut ids = Vec::from_iter(regions.map(|region| region.id));
    ids.order();
    ids
}

/// Ends the pause of processes. To the rules they are down, and no real command ends that fault.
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
    let held = *in_state(Process::NotApplying).first()?;
    let command = Command::Machine(MachineCommand::ResumeApply(held));
    Some(PlayableCure::of_simulation(Code::StoreDown, vec![held], command))
}

impl PlayableCure {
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
        use Code::{
            DiskFull, NetworkFault, NoMajority, PdMemberDown, PdUnavailable, RecoveryHangs,
            StoreBlacklisted, StoreDown, StoreUnregistered,
        };
        let of_machines =
            [PdUnavailable, PdMemberDown, NoMajority, RecoveryHangs, StoreDown, DiskFull];
        let of_links = [NetworkFault, StoreBlacklisted, StoreUnregistered];
        self.gives_up.is_empty()
            && (of_machines.contains(&self.code) || of_links.contains(&self.code))
    }

    /// Outages come before the settings that hold PD back, and those before PD's own work.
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
