//! Judges the answers of `diagnose --before` about TiUP's longer commands: a safe one runs to its
//! end, and `--force` never improves an answer.

use diagnosis::Report;
use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use scenario::Run;
use sim::prng::Prng;
use sim::tiup::{NodeSelector, host_and_port, node_id};
use view::Lang;

use super::cases::Case;
use super::{Score, truth};
use crate::console::type_line;
use crate::operator::{self, cluster};

pub const FAILS: &str = "a command that TiUP refuses or abandons is not safe";
pub const ROUTINE: &str = "a reload, upgrade or prune of a healthy cluster is safe";

/// The commands that any healthy cluster can take.
const ROUTINE_COMMANDS: [&str; 5] = [
    "tiup cluster reload prod",
    "tiup cluster reload prod -R tikv",
    "tiup cluster reload prod --skip-restart",
    "tiup cluster upgrade prod v8.5.8",
    "tiup cluster prune prod",
];

/// Words that would make a safe answer conditional.
const CONDITIONS: [&str; 7] =
    [" if ", " unless ", " otherwise ", " make sure ", " first ", " refuse", " may "];

/// The first of two conditions that a safe answer may have, for a command that erases Tombstones.
const NO_RECOVERY: &str = "This answer holds only if no unsafe recovery removed";

/// The second one, for a command that starts or deletes a silent TiKV store.
const NO_REPAIR: &str =
    "This answer holds only if nobody has removed TiKV with `tikv-ctl unsafe-recover`";

/// Asks about each command in the cluster of a seed, with and without `--force`, and runs one.
pub fn examine(seed: u64, score: &mut Score) {
    let mut prng = Prng::new(seed ^ 0x7109);
    let case = Case::from_seed(seed);
    let mut run = case.run();
    // No fault of the cases keeps TiUP from a machine.
    if prng.once_in(4) {
        cut_off_machine(&mut run, &mut prng);
        type_line(&mut run, "wait 70s");
    }

    let nodes = cluster(&run).tiup_nodes(&NodeSelector::All);
    let ids: Vec<_> = nodes.iter().map(|node| node_id(node.engine, &node.address)).collect();
    let mut commands = Vec::from(ROUTINE_COMMANDS.map(str::to_owned));
    commands.push("tiup cluster upgrade prod v8.5.8 --offline".to_owned());
    for (action, count) in [("reload", 1), ("scale-in", 1), ("scale-in", 2)] {
        let selected = prng.some_of(&ids, count).join(",");
        commands.push(format!("tiup cluster {action} prod -N {selected}"));
    }

    let mut files = case.files(&mut run);
    files.push(("display.txt".to_owned(), type_line(&mut run, "tiup cluster display prod")));
    let input = operator::read(&files);
    let report = super::report(&input);
    for command in &commands {
        let faults = faults_of_answers(&report, command);
        score
            .violations
            .extend(faults.iter().map(|fault| format!("{}: {command}: {fault}", case.name)));
    }

    let command = prng.one_of(&commands);
    let verdict = ask(&report, &command);
    let is_safe = verdict.safety == Safety::Safe;
    let is_sound = truth::faults(cluster(&run)).is_empty() && case.unstarted_members() == 0;
    let name = || format!("{}: {command}: {}", case.name, verdict.reasons[0].text);
    match truth::run_to_end(&mut run, &command) {
        Some(failure) => {
            score.count(FAILS, !is_safe, name);
            if is_safe {
                score.violations.push(format!("{}, but {failure}", name()));
            }
        }
        None if is_sound && ROUTINE_COMMANDS.contains(&command.as_str()) => {
            score.count(ROUTINE, is_safe, name)
        }
        None => {}
    }
}

/// Cuts all stores of a random machine off from PD, and so from TiUP.
fn cut_off_machine(run: &mut Run, prng: &mut Prng) {
    let nodes = cluster(run).tiup_nodes(&NodeSelector::All);
    let (host, _port) = host_and_port(&prng.one_of(&nodes).address);
    let on_host = nodes.iter().filter(|node| host_and_port(&node.address).0 == host);
    let stores: Vec<_> = on_host.map(|node| node.id.to_string()).collect();
    type_line(run, &format!("cut {} pd", stores.join(",")));
}

fn ask(report: &Report<'_>, command: &str) -> SafetyVerdict {
    let mut intent = ProposedCommand::parse(command, Lang::En).expect("it is one of the commands");
    intent.accepts_tiflash_pause = true;
    SafetyVerdict::new(report, &intent)
}

/// Compares the answers with and without `--force`, and looks for conditions in the safe ones.
fn faults_of_answers(report: &Report<'_>, command: &str) -> Vec<String> {
    let plain = ask(report, command);
    let forced = ask(report, &format!("{command} --force"));
    let mut faults = Vec::new();
    if forced.safety < plain.safety {
        faults.push("--force makes it safer".to_owned());
    }
    for reason in plain.reasons.iter().chain(&forced.reasons) {
        if command.contains("prune") && reason.text.starts_with(NO_RECOVERY) {
            continue;
        }
        let is_silent = |id| report.snapshot.silent_stores().contains(id);
        if reason.text.starts_with(NO_REPAIR) && reason.stores.iter().all(is_silent) {
            continue;
        }
        let text = format!(" {}", reason.text.to_lowercase());
        if reason.safety == Safety::Safe && CONDITIONS.iter().any(|words| text.contains(words)) {
            faults.push(format!("safe on a condition: {}", reason.text));
        }
    }
    faults
}
