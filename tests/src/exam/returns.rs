//! An operator takes silent nodes for lost, and follows an irreversible cure. One of the nodes
//! returns before the cure or between two of its steps, and PD's leader may change, even between
//! the two samples of a gate. In a second run of the same cure, a surviving store dies instead.

use std::collections::BTreeSet;

use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::safeguards::Cure;
use scenario::Run;
use sim::prng::Prng;
use sim::store::StoreState;
use sim::{Cluster, Release, StoreId};

use super::cases::{Case, RELEASES};
use super::troubles::{OLD_RELEASES, list};
use super::{Score, diagnose};
use crate::console::type_line;
use crate::operator::{self, StepError, cluster};

/// The promise that gates do not get in the way.
pub const PASSES: &str = "the gates pass while no node returns and PD keeps its leader";

/// The promise about the answer of a gate that stops a cure after a store's return.
pub const NAMES_STORE: &str = "the gate names the store that has returned";

/// The same for a member of PD.
pub const NAMES_MEMBER: &str = "the gate names the member of PD that has returned";

/// The promise about the answer of a gate that stops a cure after the death of a survivor.
pub const NAMES_SURVIVOR: &str = "the gate names the surviving store that has died";

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Node {
    Store(StoreId),
    /// A member of PD, by its address.
    Member(String),
}

/// The unexpected events during a cure. Their times are indexes of the cure's steps.
#[derive(Debug)]
struct EventsDuringCure {
    node: Node,
    /// The command that brings the node back.
    start: String,
    returns_before: Option<usize>,
    leader_change: LeaderChange,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LeaderChange {
    Never,
    Before(usize),
    /// So many seconds after the first sample of a step's gate.
    During(usize, u64),
}

/// Follows a cure for the case of a seed. It is a violation if a node is given up, wiped or stopped
/// as lost although it was reporting to PD when the preceding gate began, unless it is a
/// Tombstone.
pub fn examine(seed: u64, score: &mut Score) {
    let mut prng = Prng::new(seed ^ 0x6A7E);
    let (case, silent) = silent_nodes(seed, &mut prng);
    let mut run = case.run();
    let (_, findings) = diagnose(&mut run);
    let cures = findings.iter().flat_map(|finding| &finding.cures);
    let cures: Vec<&Cure> = cures.filter(|cure| cure.loss().is_some()).collect();
    if cures.is_empty() {
        return;
    }

    let cure = prng.one_of(&cures);
    let surprises = EventsDuringCure::choose(cure, &silent, &mut prng);
    lose_a_survivor(&case, cure, &mut prng, score);
    let mut harms = Vec::new();
    let refusal = follow(&mut run, cure, &surprises, &mut harms).err();

    let name = format!("{}, {surprises:?}", case.name);
    score.violations.extend(harms.iter().map(|harm| format!("{name}: {harm}")));
    // While PD elects a leader, a gate may get an error, which rightly stops the cure too.
    if surprises.leader_change != LeaderChange::Never {
        return;
    }
    if surprises.returns_before.is_none() {
        score.count(PASSES, refusal.is_none(), || format!("{name}: {refusal:?}"));
    } else if let Some(StepError::Failed { answer, .. }) = &refusal {
        let (promise, words) = match &surprises.node {
            Node::Store(id) => (NAMES_STORE, format!(r#""id":{id},"#)),
            Node::Member(address) => (NAMES_MEMBER, address.clone()),
        };
        score.count(promise, answer.contains(&words), || format!("{name}: {answer}"));
    }
}

/// Stops a store that the cure needs, directly before the gate of one of its irreversible steps. It
/// is a violation if that gate passes.
fn lose_a_survivor(case: &Case, cure: &Cure, prng: &mut Prng, score: &mut Score) {
    // The cures of PD's members need no store.
    if cure.gives_up.is_empty() {
        return;
    }
    let gated: Vec<usize> =
        (0..cure.steps.len()).filter(|index| cure.steps[*index].is_irreversible()).collect();
    let (earlier, later) = cure.steps.split_at(prng.one_of(&gated));
    let mut run = case.run();
    if operator::follow(&mut run, earlier).is_err() {
        return;
    }

    // An unsafe recovery waits for the reports of TiFlash too.
    let mut survivors = case.tikv.clone();
    if matches!(later[0], PlannedCommand::RemoveFailedStores(..)) {
        survivors.extend(&case.tiflash);
    }
    survivors
        .retain(|id| cluster(&run).store(StoreId(*id)).is_some_and(|store| store.is_running()));
    // An offline repair has stopped them all.
    if survivors.is_empty() {
        return;
    }
    let store = prng.one_of(&survivors);
    type_line(&mut run, &format!("stop store {store}"));
    operator::sleep(&mut run, prng.one_of(&[1, 15, 300]));

    let name = format!("{}, store {store} dies before {}", case.name, later[0].command());
    match operator::follow(&mut run, &later[0].gate_steps()) {
        Ok(()) => score.violations.push(format!("{name}: the gate passes")),
        // If PD hears no store at all, the gate cannot tell whether the stores are to blame.
        Err(_) if cluster(&run).stores().all(|store| !store.is_running()) => {}
        Err(error) => {
            let is_named = error.to_string().contains(&format!(r#"{{"silent_store":{store}}}"#));
            score.count(NAMES_SURVIVOR, is_named, || format!("{name}: {error}"));
        }
    }
}

/// A cluster with stopped nodes that still have their data, and the command that starts each.
fn silent_nodes(seed: u64, prng: &mut Prng) -> (Case, Vec<(Node, String)>) {
    let releases: &[Release] = if prng.once_in(5) { &OLD_RELEASES } else { &RELEASES };
    let (mut case, _) = Case::healthy(seed, prng, releases);
    let count = prng.between(1, 2) as usize;
    let mut stores = prng.some_of(&case.tikv, count);
    if prng.once_in(4) {
        stores.extend(case.tiflash.first());
    }
    let mut lines = vec![format!("stop store {}", list(&stores))];
    let with_start = |id: &u64| (Node::Store(StoreId(*id)), format!("start store {id}"));
    let mut silent: Vec<_> = stores.iter().map(with_start).collect();

    // The limit keeps the leaving store from becoming a Tombstone before the diagnosis.
    if prng.once_in(2) {
        lines.push("pd-ctl config set replica-schedule-limit 0".to_owned());
        lines.push(format!("pd-ctl store delete {}", stores[0]));
    }
    if prng.once_in(2) {
        let member = prng.between(1, 3);
        if prng.once_in(2) {
            case.move_to_member(stores[0], member);
        }
        lines.push(format!("stop pd {member}; wait 7m"));
        silent.push((Node::Member(format!("pd-{member}:2379")), format!("start pd {member}")));
    }

    let lines = lines.join("; ");
    case.inject(&lines, &lines);
    (case, silent)
}

impl EventsDuringCure {
    fn choose(cure: &Cure, silent: &[(Node, String)], prng: &mut Prng) -> EventsDuringCure {
        let steps = &cure.steps;
        let last = steps.iter().rposition(PlannedCommand::is_irreversible).expect("it has a loss");
        let moment = if prng.once_in(3) { 0 } else { prng.between(0, last as u64) as usize };

        // A new leader matters most at the first gate after the return.
        let has_gate = |index: &usize| *index == 0 || steps[*index].is_irreversible();
        let next_gate = (moment..=last).find(has_gate).expect("the last has one");
        let leader_change = match prng.between(0, 3) {
            0 => LeaderChange::Before(next_gate),
            1 => LeaderChange::During(next_gate, prng.between(1, 24)),
            _ => LeaderChange::Never,
        };

        let (node, start) = silent[prng.between(1, silent.len() as u64) as usize - 1].clone();
        let returns_before = if prng.once_in(6) { None } else { Some(moment) };
        EventsDuringCure { node, start, returns_before, leader_change }
    }

    /// Lets happen what precedes the step with this `index`.
    fn happen_before(&self, index: usize, run: &mut Run) {
        if self.returns_before == Some(index) {
            type_line(run, &self.start);
            // The node counts as reporting from its first heartbeat on.
            operator::sleep(run, 11);
        }
        if self.leader_change == LeaderChange::Before(index) {
            type_line(run, "pd-ctl member leader resign");
            type_line(run, "wait until pd has leader for at most 1m");
        }
    }

    /// Lets the `seconds` between the samples of that step's gate pass.
    fn happen_during(&self, index: usize, run: &mut Run, mut seconds: u64) {
        if let LeaderChange::During(step, after) = self.leader_change
            && step == index
        {
            operator::sleep(run, after);
            type_line(run, "pd-ctl member leader resign");
            seconds -= after;
        }
        operator::sleep(run, seconds);
    }
}

/// Types the steps up to the first that fails, and adds to `harms` each that is let through against
/// a reporting node, even if PD then refuses it. The error is that of a check.
fn follow(
    run: &mut Run,
    cure: &Cure,
    surprises: &EventsDuringCure,
    harms: &mut Vec<String>,
) -> Result<(), StepError> {
    let mut reporting = BTreeSet::new();
    for (index, step) in cure.steps.iter().enumerate() {
        surprises.happen_before(index, run);
        // A gate is due here, whether the cure has one or not.
        if index == 0 || step.is_irreversible() {
            reporting = reporting_nodes(cluster(run));
        }

        for part in step.gate_steps().iter().chain([step]) {
            if let PlannedCommand::Check(check) = part {
                let pause = |run: &mut Run, seconds| surprises.happen_during(index, run, seconds);
                operator::run_check(run, check, pause)?;
                continue;
            }
            // A leaving store may have become a Tombstone during the gate.
            reporting.retain(|node| !is_tombstone(cluster(run), node));
            for node in nodes_taken_for_lost(cure, step).intersection(&reporting) {
                harms.push(format!("{} hits {node:?}", step.command()));
            }
            if operator::follow_without_gates(run, std::slice::from_ref(step)).is_err() {
                return Ok(());
            }
        }
    }
    Ok(())
}

fn is_tombstone(cluster: &Cluster, node: &Node) -> bool {
    let Node::Store(id) = node else { return false };
    cluster.pd().stores().get(id).is_some_and(|record| record.state == StoreState::Tombstone)
}

/// The running stores and members of PD. All of them report, since no link is cut here.
fn reporting_nodes(cluster: &Cluster) -> BTreeSet<Node> {
    let stores = cluster.stores().filter(|store| store.is_running());
    let mut nodes: BTreeSet<Node> = stores.map(|store| Node::Store(store.id())).collect();

    let members = cluster.pd().members();
    let running = members.all().filter(|member| members.is_running(*member));
    nodes.extend(running.map(|member| Node::Member(member.address())));
    nodes
}

/// The nodes whose loss is the reason for a step.
fn nodes_taken_for_lost(cure: &Cure, step: &PlannedCommand) -> BTreeSet<Node> {
    let mut nodes = BTreeSet::new();
    if step.gives_up_stores() {
        nodes.extend(cure.gives_up.iter().copied().map(Node::Store));
    }
    if let Some(DeployTask::StopLost(stores) | DeployTask::Remove { stores, .. }) = step.task() {
        nodes.extend(stores.iter().copied().map(Node::Store));
    }
    if let Some(DeployTask::Remove { members, .. }) = step.task() {
        nodes.extend(members.iter().cloned().map(Node::Member));
    }
    nodes
}
