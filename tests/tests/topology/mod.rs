//! A TiUP topology: how it is read, what the table says of it, and that its scenario agrees.

mod answers;
mod damage;
mod page;
mod random;
mod reading;
mod scenarios;
mod settings;

use commands::{Request, Wait};
use diagnosis::survival::{Failure, TopologyCheck};
use scenario::Scenario;
use sim::Cluster;
use tiup_topology::Topology;

fn check(file: &str) -> TopologyCheck {
    TopologyCheck::from_file(Topology::parse(file).expect("the topology is valid"))
}

fn scenario(check: &TopologyCheck, to_try: Option<&Failure>) -> Scenario {
    let file = real_cluster::topology_scenario(check, to_try);
    Scenario::parse("topology", &file).unwrap_or_else(|error| panic!("{error}\n{file}"))
}

/// The cluster of a scenario after all its steps, also the optional ones.
fn play(scenario: &Scenario) -> Cluster {
    let behaviors = sim::Release::latest().behaviors();
    let mut cluster = Cluster::new(&scenario.setup, behaviors, 1).expect("the setup is valid");
    for line in scenario.steps.iter().flat_map(|step| &step.lines) {
        perform(&mut cluster, &line.request.to_string());
    }
    cluster
}

/// Performs a command, or a wait of a fixed length.
fn perform(cluster: &mut Cluster, line: &str) {
    match commands::parse(line).expect(line) {
        Request::Command(command) => {
            if let Err(refusal) = cluster.apply(&command) {
                panic!("{line}: {refusal}");
            }
        }
        Request::Wait(Wait::For(ms)) => {
            cluster.advance(cluster.now().after(ms));
        }
        Request::Wait(Wait::Until { .. }) | Request::Query(_) => panic!("{line} is not supported"),
    }
}
