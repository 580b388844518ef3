//! Two shifts of operators treat a [`TroubledCase`]. The first knows which stores are lost, and
//! follows the report's next step until the cluster is healthy. Then the lost machines return. The
//! second shift knows nothing of them, and types whatever the next step says.
//!
//! The simulation has no systemd, so this module starts the nodes that systemd would start.

use std::collections::BTreeSet;

use diagnosis::cure::commands::{NewStore, PlannedCommand};
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::drafts::CureKind;
use diagnosis::cure::safeguards::Cure;
use diagnosis::cure::shell;
use diagnosis::cure::waits::StepWait;
use diagnosis::findings::Finding;
use diagnosis::report::next_step::NextStep;
use scenario::Run;
use sim::health::Health;
use sim::raftstore::Store;
use sim::release::OnlineRecovery;
use sim::sorted::StableSort;
use sim::store::StoreMeta;
use sim::tiup::{NodeSelector, host_and_port};
use sim::{RegionId, StoreId};

use super::troubles::TroubledCase;
use super::{Score, codes, truth};
use crate::console::type_line;
use crate::operator::{self, StepError, cluster};

/// The promise that the first shift ends with a healthy cluster.
pub const HEALED: &str = "with a second trouble, the next steps lead to a healthy cluster";

/// The promise that it still is sound after the second.
pub const STAYS_SOUND: &str = "it stays sound when the lost machines return";

/// The promise that no wait passes its deadline, not even after a warning.
pub const IN_TIME: &str = "every wait ends before its deadline";

/// How often a shift diagnoses at most.
const MAX_ROUNDS: usize = 8;

/// Lets both shifts treat the case of a seed. It is a violation if a living store is stopped or
/// destroyed, a wait has no end, a write is lost after the first shift, a store that was given up
/// is to be started, or a cluster with a fault is called healthy.
pub fn examine(seed: u64, score: &mut Score) {
    let case = TroubledCase::from_seed(seed);
    let mut site = Site::new(&case);
    let name = &case.case.name;

    let is_curable = site.is_curable();
    let is_healed = site.first_shift();
    if is_curable {
        score.count(HEALED, is_healed, || format!("{name}: {}", site.history.join(" > ")));
    }
    score.count(IN_TIME, site.overdue.is_empty(), || format!("{name}: {:?}", site.overdue));
    if !is_healed && !site.overdue.is_empty() {
        site.harms.push("nothing leads on after a wait".to_owned());
    }
    if is_healed {
        site.second_shift();
        let faults = site.faults();
        score.count(STAYS_SOUND, faults.is_empty(), || format!("{name}: {faults:?}"));
    }

    if cluster(&site.run).split_brain().next().is_some() {
        site.harms.push("a split brain".to_owned());
    }
    let history = site.history.join(" > ");
    score.violations.extend(site.harms.iter().map(|harm| format!("{name}: {harm}: {history}")));
}

/// The cluster, its machines, and what the operators have done.
struct Site<'a> {
    case: &'a TroubledCase,
    run: Run,
    lost: BTreeSet<StoreId>,
    /// The lost stores whose machines do not answer.
    away: BTreeSet<StoreId>,
    /// The lost stores that systemd restarts every few seconds.
    restarting: BTreeSet<StoreId>,
    /// The lost stores that systemd starts when their machines boot.
    enabled: BTreeSet<StoreId>,
    /// The cures that were followed to their end.
    followed: Vec<Vec<PlannedCommand>>,
    /// The findings of each round, and the errors of steps.
    history: Vec<String>,
    /// The queries of the waits that have passed their deadlines as their cures had warned.
    overdue: Vec<String>,
    harms: Vec<String>,
}

/// The parts of a report that an operator acts on.
struct Advice {
    health: Health,
    /// The finding of the next step comes first.
    findings: Vec<Finding>,
}

impl<'a> Site<'a> {
    fn new(case: &'a TroubledCase) -> Site<'a> {
        let run = case.case.run();
        let away: BTreeSet<StoreId> = case.away.iter().copied().collect();
        let without_disk = cluster(&run).stores().filter(|store| store.has_lost_disk());
        let restarting: BTreeSet<StoreId> = without_disk.map(Store::id).collect();
        let lost = &away | &restarting;
        Site {
            case,
            run,
            enabled: lost.clone(),
            lost,
            away,
            restarting,
            followed: Vec::new(),
            history: Vec::new(),
            overdue: Vec::new(),
            harms: Vec::new(),
        }
    }

    /// Whether the diagnosis can have a cure. Nothing brings back the definitions of the tables,
    /// and before 6.1 it has none for a Region that has lost all voters.
    fn is_curable(&self) -> bool {
        let cluster = cluster(&self.run);
        let has_recovery = cluster.behaviors().online_recovery == OnlineRecovery::Staged;
        let is_lost = |store: StoreId| self.lost.contains(&store);
        let mut without_voters = truth::regions_without_voters(cluster, is_lost);
        !without_voters.any(|region| truth::holds_metadata(region) || !has_recovery)
    }

    /// Returns whether the cluster has become healthy.
    fn first_shift(&mut self) -> bool {
        for _ in 0..MAX_ROUNDS {
            let advice = self.diagnose();
            if advice.health == Health::Healthy {
                return true;
            }
            let mut cures = advice.findings.iter().flat_map(|finding| &finding.cures);
            match cures.find_map(|cure| self.steps_worth_trying(cure)) {
                Some(steps) => self.follow(&steps),
                None => drop(type_line(&mut self.run, "wait 10m")),
            }
        }
        self.diagnose().health == Health::Healthy
    }

    fn second_shift(&mut self) {
        let lost_writes = cluster(&self.run).client_stats().lost();
        type_line(&mut self.run, "heal");
        type_line(&mut self.run, "load all 6/min");
        self.away.clear();
        self.restarting.clone_from(&self.enabled);
        self.followed.clear();
        self.history.push("the machines return".to_owned());

        for _ in 0..MAX_ROUNDS {
            let advice = self.diagnose();
            let mut cures = advice.findings.iter().flat_map(|finding| &finding.cures);
            if let Some(store) = cures.find_map(|cure| self.lost_store_started_by(cure)) {
                self.harms.push(format!("a later diagnosis starts store {store}"));
            }
            let next = advice.findings.first().and_then(|finding| finding.cures.first());
            let Some(cure) = next.filter(|cure| cure.gives_up.is_empty()) else { break };
            if advice.health == Health::Healthy || self.followed.contains(&cure.steps) {
                break;
            }
            self.follow(&cure.steps);
        }

        type_line(&mut self.run, "load off");
        type_line(&mut self.run, "wait 70s");
        if cluster(&self.run).client_stats().lost() > lost_writes {
            self.harms.push("writes are lost after the cure".to_owned());
        }
    }

    /// Lets PD notice the latest changes, and diagnoses. An all-clear is checked against the truth.
    fn diagnose(&mut self) -> Advice {
        self.restart_nodes();
        type_line(&mut self.run, "wait 90s");
        let mut advice = self.read_report();
        if advice.health == Health::Healthy && !self.faults().is_empty() {
            // The files cannot show a fault before PD has noticed it.
            type_line(&mut self.run, "wait 12m");
            advice = self.read_report();
            let faults = self.faults();
            if advice.health == Health::Healthy && !faults.is_empty() {
                self.harms.push(format!("healthy despite {faults:?}"));
            }
        }
        self.history.push(codes(&advice.findings).join(" "));
        advice
    }

    /// The cluster's faults. Machines that are away may be cut off and run. Nor is it a fault if a
    /// peer is behind for less than a minute, as each is that PD moves.
    fn faults(&mut self) -> Vec<String> {
        let were_behind = truth::peers_behind(cluster(&self.run));
        if !were_behind.is_empty() {
            type_line(&mut self.run, "wait 1m");
        }
        let stays_behind = !truth::peers_behind(cluster(&self.run)).is_disjoint(&were_behind);

        let mut faults = truth::faults(cluster(&self.run));
        let of_absent_machines = [truth::CUT_LINK, truth::GIVEN_UP_RUNS];
        faults.retain(|fault| self.away.is_empty() || !of_absent_machines.contains(&&**fault));
        faults.retain(|fault| stays_behind || fault != truth::PEER_BEHIND);
        faults
    }

    fn read_report(&mut self) -> Advice {
        let mut files = operator::files(&mut self.run);
        if self.case.saves_topology {
            let display = type_line(&mut self.run, "tiup cluster display prod");
            files.push(("topology.txt".to_owned(), display));
        }
        let input = operator::read(&files);
        let report = super::report(&input);

        let next = NextStep::from_report(&report).and_then(NextStep::finding);
        let next = next.map(|finding| finding.code);
        let mut findings: Vec<Finding> = report.faults().cloned().collect();
        findings.stable_sort_by_key(|finding| Some(finding.code) != next);
        Advice { health: report.health, findings }
    }

    /// The steps of a cure that an operator would follow who knows which stores are lost. Of a
    /// start, that is the part for the other stores.
    fn steps_worth_trying(&self, cure: &Cure) -> Option<Vec<PlannedCommand>> {
        let is_lost = |store: &StoreId| self.lost.contains(store);
        let has_left =
            |store: &StoreId| cluster(&self.run).given_up_stores().any(|id| id == *store);
        let mut steps = cure.steps.clone();
        if cure.kind == CureKind::Start
            && let Some(DeployTask::Start(stores)) = steps.iter().find_map(PlannedCommand::task)
            && stores.iter().any(is_lost)
        {
            let others: Vec<StoreId> = stores.iter().copied().filter(|id| !is_lost(id)).collect();
            if others.is_empty() {
                return None;
            }
            steps = vec![DeployTask::Start(others).into_step(&Default::default())];
        }
        let gives_up_others = cure.gives_up.iter().any(|id| !is_lost(id) && !has_left(id));
        (!gives_up_others && !self.followed.contains(&steps)).then_some(steps)
    }

    fn lost_store_started_by(&self, cure: &Cure) -> Option<StoreId> {
        cure.steps.iter().find_map(|step| {
            let Some(DeployTask::Start(stores)) = step.task() else { return None };
            stores.iter().copied().find(|store| self.lost.contains(store))
        })
    }

    /// Types the steps up to the first that fails, and looks for harm after each.
    fn follow(&mut self, steps: &[PlannedCommand]) {
        for step in steps {
            self.restart_nodes();
            let running = cluster(&self.run).stores().filter(|store| store.is_running());
            let running: Vec<StoreId> = running.map(Store::id).collect();
            let result = self.carry_out(step);

            let is_for_lost_nodes =
                matches!(step.task(), Some(DeployTask::StopLost(_) | DeployTask::Remove { .. }));
            for store in running.into_iter().filter_map(|id| cluster(&self.run).store(id)) {
                if store.has_lost_disk() || (is_for_lost_nodes && !store.is_running()) {
                    let command = step.command();
                    self.harms.push(format!("{command} hits the living store {}", store.id()));
                }
            }
            match result {
                Ok(()) => {}
                // The cure has said that this may happen, and the next diagnosis has to lead on.
                Err(StepError::Endless { query, .. })
                    if is_risky_recovery(steps, step) && !self.overdue.contains(&query) =>
                {
                    self.history.push(format!("{query} is overdue"));
                    return self.overdue.push(query);
                }
                Err(error @ StepError::Endless { .. }) => {
                    self.harms.push(error.to_string());
                    break;
                }
                Err(error) => return self.history.push(error.to_string()),
            }
        }
        self.followed.push(steps.to_vec());
    }

    /// Carries out one step, with its effect on systemd.
    fn carry_out(&mut self, step: &PlannedCommand) -> Result<(), StepError> {
        let away = &self.away;
        let is_spared =
            |stores: &[StoreId], id: &StoreId| !stores.contains(id) || away.contains(id);
        if let Some(DeployTask::Disable(stores) | DeployTask::Remove { stores, .. }) = step.task() {
            self.enabled.retain(|id| is_spared(stores, id));
        }
        if let Some(DeployTask::StopLost(stores) | DeployTask::Remove { stores, .. }) = step.task()
        {
            self.restarting.retain(|id| is_spared(stores, id));
        }

        if !self.case.has_spare_hosts {
            if let PlannedCommand::DescribeStores(stores) = step {
                let line = self.with_repaired_hosts(step.command(), stores);
                return operator::enter(&mut self.run, &line);
            }
            // A refusal does no harm if the address is free already. Otherwise the scale-out fails.
            if let PlannedCommand::FreeAddress { .. } = step {
                operator::follow(&mut self.run, &step.gate_steps())?;
                type_line(&mut self.run, &step.command());
                return Ok(());
            }
        }
        let result = operator::follow(&mut self.run, std::slice::from_ref(step));

        // This wait has a next step of its own, after which it has to end.
        if let PlannedCommand::Await(StepWait::Repaired(store)) = step
            && let Err(StepError::Endless { query, .. }) = result
        {
            self.overdue.push(query);
            self.delete_refused_regions(*store);
            return operator::follow(&mut self.run, std::slice::from_ref(step));
        }
        result
    }

    /// Deletes PD's copies of the Regions that it lists on a `lost` store, and that a survivor has.
    fn delete_refused_regions(&mut self, lost: StoreId) {
        let cluster = cluster(&self.run);
        let has_survivor = |id: &RegionId| cluster.stores().any(|store| store.peer(*id).is_some());
        let listed = cluster.pd().regions().filter(|info| info.region.peer_on(lost).is_some());
        let refused: Vec<_> = listed.map(|info| info.region.id).filter(has_survivor).collect();
        for region in refused {
            let api = shell::pd_api(&Default::default());
            let step = PlannedCommand::ForgetRegion { region, from_storage: false, api };
            type_line(&mut self.run, &step.command());
        }
    }

    /// Puts the hosts of lost stores into a topology, as far as TiUP has no node at their address.
    fn with_repaired_hosts(&self, mut line: String, new_stores: &[NewStore]) -> String {
        let cluster = cluster(&self.run);
        let deployed = cluster.tiup_nodes(&NodeSelector::All);
        let lost = self.lost.iter().filter_map(|id| cluster.store(*id)).map(Store::meta);
        let mut free: Vec<&StoreMeta> = lost
            .filter(|lost| deployed.iter().all(|node| node.address != lost.address))
            // The topology has the default ports.
            .filter(|lost| !lost.address.ends_with(":20161"))
            .collect();
        for (store, number) in new_stores.iter().zip(1..) {
            if let Some(index) = free.iter().position(|lost| lost.engine == store.engine) {
                let (host, _port) = host_and_port(&free.remove(index).address);
                line = line.replacen(&format!("NEW_HOST_{number}"), host, 1);
            }
        }
        line.replace("NEW_HOST_", &format!("new-{}-", self.run.issued().len()))
    }

    /// Starts the lost stores that systemd would. PD may refuse them, or take them as new ones.
    fn restart_nodes(&mut self) {
        for id in self.restarting.clone() {
            let store = cluster(&self.run).store(id).expect("it is of the case");
            if !store.has_process() && store.replaced_by().is_none() {
                type_line(&mut self.run, &format!("start store {id}"));
            }
        }
    }
}

/// Whether `wait` is for a recovery of which its cure says that it may fail.
fn is_risky_recovery(steps: &[PlannedCommand], wait: &PlannedCommand) -> bool {
    let warns = steps.iter().any(|step| matches!(step, PlannedCommand::MayFail(_)));
    warns && matches!(wait, PlannedCommand::AwaitRecovery(_))
}
