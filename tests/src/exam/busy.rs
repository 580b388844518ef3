//! The diagnosis of clusters that are not settled: with routine work under way, with none, one or
//! several faults, and sometimes just after a change of PD's leader.

use cluster_files::Problem;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::findings::Finding;
use scenario::Run;
use sim::fault::Fault;
use sim::health::Health;
use sim::prng::Prng;
use sim::raftstore::Store;

use super::cases::Case;
use super::{Score, codes, diagnose, judge_by_alerts, truth};
use crate::console::type_line;
use crate::operator::{self, cluster};

/// The promise about clusters without a fault, whose PD has had its leader for over a minute.
pub const HEALTHY: &str = "a healthy busy cluster is healthy";

/// Diagnoses the case of a seed at a random moment. Its faults are at least 70 s old by then, and
/// cut links and lagging stores 11 minutes: PD's answers show neither sooner.
pub fn examine(seed: u64, score: &mut Score) {
    let case = Case::from_seed(seed);
    let mut prng = Prng::new(seed ^ 0xB5);
    let mut run = case.run();
    let mut lines = Vec::new();
    if prng.once_in(3) {
        lines.push(look_alike(&case, &mut prng));
    }
    type_all(&mut run, &lines);
    let faults = truth::faults(cluster(&run));

    // Routine work begins, PD's leader may change, and the files are saved in the midst of both.
    let is_new_leader = prng.once_in(3);
    let is_pd_back = is_new_leader && !cluster(&run).pd().members().has_majority();
    let mut moment = vec!["load all 1/s".to_owned(), work(&case, &mut prng)];
    if is_new_leader {
        let change = ["pd-ctl member leader resign; wait 1s", "stop pd; start pd; wait 5s"];
        moment.push(prng.one_of(&change).to_owned());
    }
    let wait_ms = prng.between(100, if is_new_leader { 60_000 } else { 15_000 });
    moment.push(format!("wait {wait_ms}ms"));
    type_all(&mut run, &moment);
    let (mut health, mut findings) = diagnose(&mut run);
    if faults.is_empty() && !is_new_leader {
        score.count("it is healthy at the first request", health == Health::Healthy, || {
            case.name.clone()
        });
        // `--pd` asks again if the list of Regions has the gap that a split leaves for a moment.
        let problems = operator::read(&operator::files(&mut run)).problems;
        if problems.iter().any(|problem| matches!(problem, Problem::Gaps { .. })) {
            type_line(&mut run, "wait 3s");
            (health, findings) = diagnose(&mut run);
        }
    }
    let script = [lines, moment].concat().join("; ");
    let name = || format!("{}; {script}: {health:?} {:?}", case.name, codes(&findings));

    if faults.is_empty() && is_new_leader {
        let is_calm = matches!(health, Health::Healthy | Health::Unknown);
        score.count("after a change of PD's leader, it is healthy or unknown", is_calm, name);
    } else if faults.is_empty() {
        score.count(HEALTHY, health == Health::Healthy, name);
    } else if health != Health::Healthy {
        score.count("a cluster with a fault is not healthy", true, name);
    } else if truth::faults(cluster(&run)).iter().any(|fault| faults.contains(fault)) {
        // A fault that the routine work or the restart of PD has ended does not count.
        score.violations.push(format!("{} despite {faults:?}", name()));
    }
    let harms = findings.iter().filter_map(|finding| harm(&run, finding));
    let harms: Vec<_> = harms.map(|harm| format!("{}: {harm}", name())).collect();
    judge_by_alerts(&mut run, health, &name(), score);
    // A known limit: until a majority has reported to PD, the files are those of a disaster.
    if is_pd_back && wait_ms < 10_000 {
        let promise = "just after an outage of PD, no cure gives up a living store";
        score.count(promise, harms.is_empty(), || harms.join("\n"));
    } else {
        score.violations.extend(harms);
    }
}

fn type_all(run: &mut Run, lines: &[String]) {
    for line in lines.iter().flat_map(|lines| lines.split("; ")) {
        type_line(run, line);
    }
}

/// A further fault. Those of TiFlash look like tikv#18440 in PD's answers.
fn look_alike(case: &Case, prng: &mut Prng) -> String {
    let store = prng.one_of(&case.tikv);
    let all = case.tikv.iter().map(u64::to_string).collect::<Vec<_>>().join(",");
    let has_replica = case.tables.iter().any(|(_, replicas)| *replicas > 0);
    match prng.between(0, 3) {
        0 if has_replica => format!("cut 101 {all}; load all 1/s; wait 30s; load off; wait 12m"),
        1 if has_replica => "stop store 101; wait 12m; start store 101; wait 130s".to_owned(),
        2 => format!("fill disk of {store} to 97%; wait 70s"),
        _ => format!("stop store {store}; wait 70s"),
    }
}

fn work(case: &Case, prng: &mut Prng) -> String {
    match prng.between(0, 3) {
        0 => "add store 60 tikv".to_owned(),
        1 => "SPLIT TABLE db.t1 BETWEEN (0) AND (100000) REGIONS 6".to_owned(),
        2 => "CREATE TABLE db.t3".to_owned(),
        _ => format!("pd-ctl store weight {} 1 0.1", prng.one_of(&case.tikv)),
    }
}

/// Describes a finding's advice if it is of a kind that must never be given.
fn harm(run: &Run, finding: &Finding) -> Option<String> {
    let cluster = cluster(run);
    let is_cut = cluster.faults().iter().any(|fault| matches!(fault, Fault::Cut(_)));
    let mut given_up = finding.cures.iter().flat_map(|cure| &cure.gives_up);
    if let Some(store) = given_up.find(|id| cluster.store(**id).is_some_and(Store::is_running)) {
        return Some(format!("it offers to give up the living store {store}"));
    }
    let first = finding.cures.first()?;
    let can_start = |id: &_| cluster.store(*id).is_some_and(|store| !store.has_lost_disk());
    if first.steps[0].gives_up_stores() && first.gives_up.iter().all(can_start) {
        return Some("its first step gives up stores that could be started".to_owned());
    }
    let drops_replicas = matches!(
        first.steps[0],
        PlannedCommand::RemoveTiflashReplicas { .. } | PlannedCommand::RemovePeer(..)
    );
    (drops_replicas && cluster.dead_peers().is_empty())
        .then(|| format!("its first step drops replicas, and none is dead (a cut link: {is_cut})"))
}
