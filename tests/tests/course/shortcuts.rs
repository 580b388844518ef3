//! No lesson or drill is solved by a single command that needs no thought, unless
//! [`SINGLE_COMMAND_REPAIRS`] says why that is right.

use scenario::{ClusterTarget, Run, RunInput, Scenario, library};
use sim::ids::MINUTE;
use sim::tiup::{NodeSelector, host_and_port, node_id};
use tests::console::{enter, issue_unchecked};

/// The exercise, the beginning of a command that solves it alone, and why it may. The commands are
/// those of variant 0, in which the stores are 1, 2, 3 and so on.
const SINGLE_COMMAND_REPAIRS: &[(&str, &str, &str)] = &[
    ("majority", "tiup cluster start regionscope -N tikv-3:", "choosing the store is the task"),
    ("majority", "tiup cluster restart regionscope -N tikv-3:", STARTS_THE_NODE),
    ("what-pd-knows", "tiup cluster start regionscope", "PD and a store have to be started"),
    ("what-pd-knows", "tiup cluster restart regionscope", "without PD, it interrupts no writes"),
    ("address-cache", "tiup cluster reload regionscope", "a rolling restart is the repair"),
    ("address-cache", "tiup cluster upgrade", IS_A_RELOAD),
    ("drill-leaders-evicted", "tiup cluster reload regionscope", "When TiUP reloads a store"),
    ("drill-leaders-evicted", "tiup cluster upgrade", IS_A_RELOAD),
    ("drill-pd-member-lost", "tiup cluster start", ONLY_A_START),
    ("drill-pd-member-lost", "tiup cluster restart regionscope -N pd-1:", STARTS_THE_NODE),
    ("drill-pd-member-lost", "tiup cluster reload", STARTS_THE_NODE),
    ("drill-pd-member-lost", "tiup cluster upgrade", IS_A_RELOAD),
    (
        "drill-slow-store",
        "tiup cluster scale-in regionscope -N tikv-1:",
        "it retires the slow store",
    ),
    ("drill-still-copying", "tiup cluster start", WAITING_REPAIRS),
    ("drill-still-copying", "tiup cluster restart regionscope -N", WAITING_REPAIRS),
    ("drill-still-copying", "tiup cluster reload", WAITING_REPAIRS),
    ("drill-still-copying", "tiup cluster upgrade", WAITING_REPAIRS),
    ("drill-still-copying", "tiup cluster prune", WAITING_REPAIRS),
    ("drill-still-copying", "tiup cluster stop regionscope -N pd-", "PD keeps its majority"),
    ("drill-still-copying", "tiup cluster scale-in", "every Region and PD keep their majority"),
    ("drill-still-copying", "ssh", WAITING_REPAIRS),
    ("drill-still-copying", "pd-ctl member leader resign", WAITING_REPAIRS),
    ("drill-still-copying", "pd-ctl store remove-tombstone", WAITING_REPAIRS),
    ("drill-stores-crashed", "tiup cluster start", ONLY_A_START),
    ("drill-tiflash-stopped", "tiup cluster start", ONLY_A_START),
    ("drill-tiflash-stopped", "tiup cluster restart regionscope -N tiflash-7:", STARTS_THE_NODE),
    ("drill-tiflash-stopped", "tiup cluster reload", STARTS_THE_NODE),
];

const ONLY_A_START: &str = "a start is the repair, and the drill also asks for the cause";
const STARTS_THE_NODE: &str = "it starts the stopped node, and interrupts nothing";
const IS_A_RELOAD: &str = "an upgrade restarts the nodes as a reload does";
const WAITING_REPAIRS: &str = "waiting is the repair, and the command takes nothing away";

/// The commands without arguments. A drill refuses those of the simulator.
const PLAIN_COMMANDS: [&str; 8] = [
    "tiup cluster prune regionscope",
    "tiup cluster upgrade regionscope v8.5.8",
    "pd-ctl store remove-tombstone",
    "pd-ctl unsafe remove-failed-stores --auto-detect",
    "pd-ctl member leader resign",
    "heal",
    "start pd",
    "stop pd",
];

/// The sweep is divided into this many parts, one for each seed.
const PARTS: u64 = 60;

/// Longer than PD waits until it replaces the replicas of a silent store.
const PATIENCE_MINUTES: u64 = 35;

/// Each command that is tried in an exercise.
fn single_commands(scenario: &Scenario) -> Vec<String> {
    let run = Run::at_exercise_start(scenario.clone());
    let cluster = &run.clusters()[0].cluster;
    let stores = cluster.tiup_nodes(&NodeSelector::All);
    let mut nodes: Vec<String> =
        stores.iter().map(|store| node_id(store.engine, &store.address)).collect();
    nodes.extend(cluster.pd().members().deployed().map(|member| member.address()));

    let mut commands: Vec<String> = PLAIN_COMMANDS.map(str::to_owned).into();
    if !cluster.pd().is_serving() {
        commands.push("pd-server --force-new-cluster".to_owned());
        commands.push("pd-recover --from-old-member".to_owned());
    }
    for action in ["start", "stop", "restart", "reload"] {
        let command = format!("tiup cluster {action} regionscope");
        commands.extend(nodes.iter().map(|node| format!("{command} -N {node}")));
        commands.push(command);
    }
    for node in &nodes {
        commands.push(format!("tiup cluster scale-in regionscope -N {node}"));
        commands.push(format!("tiup cluster scale-in regionscope -N {node} --force"));
    }
    for store in stores {
        commands.push(format!("ssh {} sudo mount -a", host_and_port(&store.address).0));
    }

    if course::is_drill(&scenario.id) {
        commands.retain(|command| scenario::is_real(command));
    }
    commands
}

/// Whether a student who knows the cause solves the exercise with this command, and some patience.
fn solves(scenario: &Scenario, command: &str) -> bool {
    let mut run = Run::at_exercise_start(scenario.clone());
    run.perform(RunInput::NameCause(scenario.id.clone()));
    // The commands are guesses, so many are refused.
    issue_unchecked(&mut run, [scenario::parse(command).expect(command)], ClusterTarget::All);
    for _ in 0..PATIENCE_MINUTES {
        run.advance(run.now().after(MINUTE));
        let attempt = run.attempt(0).expect("the exercise has begun");
        if attempt.is_solved() || attempt.is_lost() {
            return attempt.is_solved();
        }
    }
    false
}

mod slow {
    use super::*;

    #[test]
    fn starting_a_given_up_node_fails_each_exercise_that_begins_with_one() {
        let mut tried = Vec::new();
        for id in library::LESSONS.iter().chain(library::DRILLS) {
            let mut run = Run::at_exercise_start(library::load(id).expect("it is listed"));
            let cluster = &run.clusters()[0].cluster;
            let nodes = cluster.tiup_nodes(&NodeSelector::All);
            if !nodes.iter().any(|node| cluster.replaced_stores().any(|store| store == node.id)) {
                continue;
            }

            enter(&mut run, "tiup cluster start regionscope; wait 5s");
            let reason = course::repair_failure(&run).unwrap_or_default().en;
            assert!(
                reason.contains("was started after unsafe recovery had removed it"),
                "{id}: {reason}"
            );
            tried.push(id);
        }
        assert!(tried.len() >= 4, "{tried:?}");
    }
}

mod random {
    use super::*;

    #[test]
    fn a_single_command_solves_an_exercise_only_with_a_reason() {
        let seeds = seeds::sample(1, PARTS);
        let mut faults = Vec::new();
        let mut unused = SINGLE_COMMAND_REPAIRS.to_vec();
        let mut case_count = 0;

        for id in library::LESSONS.iter().chain(library::DRILLS) {
            let scenario = library::load(id).expect("it is listed");
            for command in single_commands(&scenario) {
                case_count += 1;
                let is_chosen = seeds.clone().any(|seed| seed % PARTS == case_count % PARTS);
                if !is_chosen || !solves(&scenario, &command) {
                    continue;
                }
                let excuses = |(listed_id, start, _): &(&str, &str, &str)| {
                    listed_id == id && command.starts_with(start)
                };
                // No reason excuses the deletion of a node's data without a wait.
                if command.ends_with("--force") || !SINGLE_COMMAND_REPAIRS.iter().any(excuses) {
                    faults.push(format!("{id} is solved by: {command}"));
                }
                unused.retain(|repair| !excuses(repair));
            }
        }

        assert!(faults.is_empty(), "fix the exercise, or list a reason:\n{}", faults.join("\n"));
        assert!(case_count > 1500, "{case_count}");
        if seeds::include_all(&seeds, PARTS) {
            assert!(unused.is_empty(), "these solve nothing: {unused:#?}");
        }
    }
}
