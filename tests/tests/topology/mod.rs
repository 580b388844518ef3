//! A TiUP topology: how it is read, what the table says of it, and that its scenario agrees.

mod advice;
mod answers;
mod damage;
mod page;
mod random;
mod reading;
mod running;
mod sample;
mod scenarios;
mod setting_effects;
mod settings;

use commands::{Request, Wait};
use diagnosis::survival::{Failure, Survival, TopologyCheck};
use scenario::Scenario;
use sim::Cluster;
use tiup_topology::Topology;
use view::Lang;

fn check(file: &str) -> TopologyCheck {
    TopologyCheck::from_file(Topology::parse(file).expect("the topology is valid"))
}

/// Each row of a table with its cells, as in `Any one zone | ✓ All rows available | ✓ Stays up`.
fn table(survival: &Survival) -> Vec<String> {
    let mut lines = Vec::new();
    for row in &survival.rows {
        let mut line = row.title(Lang::En);
        for (column, outcome) in row.cells() {
            let cell = survival.cell_text(column, outcome, &row.level, Lang::En);
            line += &format!(" | {} {}", cell.mark, cell.verdict);
            line.extend(cell.detail.map(|detail| format!(", {detail}")));
        }
        lines.push(line);
    }
    lines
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
