//! Acts as the operator of a simulated cluster: saves the tools' output, and types advice as given.

use std::collections::BTreeMap;
use std::fmt;

use cluster_files::{Reader, Snapshot};
use diagnosis::cure::checks::StepCheck;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::gate::with_gates;
use diagnosis::cure::waits::ExpectedAnswer;
use scenario::{ConsoleOutcome, Run};
use sim::Cluster;
use sim::release::OnlineRecovery;
use tool_output::log::{self, LogFile};

use crate::console::type_line;

/// The files that docs/diagnose.md asks for, each with its command.
const ANSWERS: [(&str, &str); 11] = [
    ("store.json", "pd-ctl store --state Up,Offline,Tombstone"),
    ("region.json", "pd-ctl region"),
    ("rules.json", "pd-ctl config placement-rules show"),
    ("config.json", "pd-ctl config show"),
    ("scheduler.json", "pd-ctl scheduler show"),
    ("evict-leader.json", "pd-ctl scheduler config evict-leader-scheduler"),
    ("operator.json", "pd-ctl operator show"),
    ("recovery.json", "pd-ctl unsafe remove-failed-stores show"),
    ("tiflash_replica.txt", "SELECT * FROM information_schema.tiflash_replica"),
    (
        "names.txt",
        "SELECT TABLE_ID, DB_NAME, TABLE_NAME FROM information_schema.tikv_region_status",
    ),
    ("health.json", "pd-ctl health"),
];

/// The logs are cut to the lines of the last this many events, as `tail` would cut them.
const LOGGED_EVENTS: usize = 1_000;

/// The pauses between the queries of a wait, each with its number of repetitions. After the last,
/// the wait fails.
const WAIT_PAUSES: [(usize, &str); 3] = [(6, "wait 10s"), (4, "wait 1m"), (6, "wait 5m")];

/// Why an operator cannot go on with a cure.
#[derive(Debug, PartialEq, Eq)]
pub enum StepError {
    /// A command is not understood or is refused, a check has another answer, or a recovery fails.
    Failed { line: String, answer: String },
    /// A wait does not end.
    Endless { query: String, answer: String },
}

impl fmt::Display for StepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StepError::Failed { line, answer } => write!(f, "{line}: {}", answer.trim_end()),
            StepError::Endless { query, answer } => write!(f, "{query} never ends: {answer}"),
        }
    }
}

/// The only cluster of a run.
pub fn cluster(run: &Run) -> &Cluster {
    &run.clusters()[0].cluster
}

/// The answers of pd-ctl and SQL, and the logs, each with the name of its file.
pub fn files(run: &mut Run) -> Vec<(String, String)> {
    let mut files = Vec::from(ANSWERS.map(|(name, line)| (name.to_owned(), type_line(run, line))));
    // Before 6.1 there is no recovery to ask about.
    if cluster(run).behaviors().online_recovery != OnlineRecovery::Staged {
        files.retain(|(name, _)| name != "recovery.json");
    }
    // Without a majority, pd-ctl gets no answer at all.
    if !cluster(run).pd().members().has_majority() {
        files.push(("display.txt".to_owned(), type_line(run, "tiup cluster display")));
    }

    let cluster = cluster(run);
    let events = cluster.events();
    let behaviors = cluster.behaviors();
    let mut logs: BTreeMap<LogFile, String> = BTreeMap::new();
    for event in &events[events.len().saturating_sub(LOGGED_EVENTS)..] {
        for line in log::lines(event, &behaviors) {
            *logs.entry(line.file).or_default() += &format!("{line}\n");
        }
    }
    // TiUP deletes the log of a node that it removes, unless it cannot reach the machine.
    let nodes = cluster.tiup_nodes(&sim::command::NodeSelector::All);
    logs.retain(|file, _| match file {
        LogFile::Store(id) => {
            nodes.iter().any(|node| node.id == *id)
                || cluster.store(*id).is_some_and(|store| store.is_running())
        }
        LogFile::Pd | LogFile::TiDb => true,
    });
    let name = |file: LogFile| format!("{}.log", file.to_string().replace(' ', "-"));
    files.extend(logs.into_iter().map(|(file, text)| (name(file), text)));
    files
}

/// Reads files, given as (name, text), as the diagnosis does.
pub fn read<'a>(files: impl IntoIterator<Item = &'a (String, String)>) -> Snapshot {
    let mut reader = Reader::default();
    for (name, text) in files {
        reader.read(name, text.as_bytes()).expect("a text can be read");
    }
    reader.finish()
}

/// Types the steps and their gates literally, and repeats each wait's query until it gives the
/// promised answer.
///
/// # Errors
/// The first step that fails, or the first wait that does not end.
pub fn follow(run: &mut Run, steps: &[PlannedCommand]) -> Result<(), StepError> {
    follow_without_gates(run, &with_gates(steps))
}

/// The same for a caller that runs the gates itself.
pub(crate) fn follow_without_gates(
    run: &mut Run,
    steps: &[PlannedCommand],
) -> Result<(), StepError> {
    // New hosts must differ from those of an earlier cure.
    let hosts = format!("new-{}-", run.issued().len());
    for step in steps {
        let mut line = without_comment(&step.command()).replace("NEW_HOST_", &hosts);
        for store in cluster(run).stores() {
            let placeholder = format!("ADDRESS_OF_STORE_{}", store.id());
            line = replace_word(&line, &placeholder, &store.meta().address);
            let directory = format!("DATA_DIR_OF_STORE_{}", store.id());
            line = replace_word(&line, &directory, &format!("/tikv/{}/data", store.id()));
        }

        match (step, step.until()) {
            (_, Some(until)) => wait(run, &line, until)?,
            // The simulation has no indexes to compare, and no shell that saves files.
            (PlannedCommand::CheckTable(_) | PlannedCommand::SaveOutput(_), _) => {}
            (PlannedCommand::ByHand { .. }, _) => {}
            (PlannedCommand::MayFail(_) | PlannedCommand::RecoverAgain(_), _) => {}
            (PlannedCommand::SeeMemberCures(_) | PlannedCommand::SeeStoreCures(_), _) => {}
            (PlannedCommand::CopyData(_) | PlannedCommand::CopyLostData(_), _) => {}
            (PlannedCommand::SplitRecovered(_), _) => split_listed_regions(run, &line)?,
            // The new stores get new hosts.
            (PlannedCommand::FreeAddress { .. }, _) => {}
            (PlannedCommand::Check(check), _) => run_check(run, check, sleep)?,
            (PlannedCommand::CheckMount, _) => {
                let unmounted = cluster(run).stores().filter(|store| store.is_unmounted());
                for store in unmounted.map(|store| store.id()).collect::<Vec<_>>() {
                    enter(run, &format!("mount disk of {store}"))?;
                }
            }
            (PlannedCommand::FreeDisk(stores), _) => {
                stores.iter().try_for_each(|id| enter(run, &format!("fill disk of {id} to 0%")))?;
            }
            (PlannedCommand::EnlargeDisk(stores), _) => {
                stores
                    .iter()
                    .try_for_each(|id| enter(run, &format!("resize disk of {id} to 4TiB")))?;
            }
            (PlannedCommand::CheckNetwork { .. }, _) => enter(run, "heal")?,
            (PlannedCommand::PauseWrites, _) => {
                ["load off", "wait 1m"].into_iter().try_for_each(|line| enter(run, line))?;
            }
            _ => enter_step(run, step, &line)?,
        }
    }
    Ok(())
}

/// Splits each Region whose ID the `query` prints.
fn split_listed_regions(run: &mut Run, query: &str) -> Result<(), StepError> {
    let ids = type_line(run, query);
    ids.split_whitespace()
        .try_for_each(|id| enter(run, &format!("pd-ctl operator add split-region {id}")))
}

/// A command as a shell passes it on.
pub fn without_comment(command: &str) -> &str {
    command.split_once(" # ").map_or(command, |(command, _)| command)
}

/// Types the query of a check. If that takes two samples, `pause` lets the seconds between them
/// pass.
///
/// # Errors
/// The query with its answer, unless that is the expected one.
pub fn run_check(
    run: &mut Run,
    check: &StepCheck,
    mut pause: impl FnMut(&mut Run, u64),
) -> Result<(), StepError> {
    let line = check.query().into_string();
    // The console has no groups of commands, so `{ …; } | jq -cs '…'` is taken apart.
    let answer = match line.strip_prefix("{ ").and_then(|rest| rest.split_once("; } | jq -cs ")) {
        None => type_line(run, &line),
        Some((commands, filter)) => {
            let mut output = String::new();
            for command in commands.split("; ") {
                match command.strip_prefix("sleep ") {
                    Some(seconds) => pause(run, seconds.parse().expect("it is a number")),
                    None => output += &format!("{}\n", type_line(run, command).trim_end()),
                }
            }
            jq::filter(&slurp(&output), filter.trim_matches('\''))
        }
    };
    if is_expected(&answer, check.expected()) {
        Ok(())
    } else {
        Err(StepError::Failed { line, answer })
    }
}

pub fn sleep(run: &mut Run, seconds: u64) {
    type_line(run, &format!("wait {seconds}s"));
}

/// Joins consecutive answers of pd-ctl into an array, as `jq -s` does.
pub(crate) fn slurp(answers: &str) -> String {
    format!("[{}]", answers.replace("}\n{", "},{"))
}

/// Types the `line` of a step, and goes on after the errors that the step's note foresees.
fn enter_step(run: &mut Run, step: &PlannedCommand, line: &str) -> Result<(), StepError> {
    // The simulation has no systemd.
    if matches!(step.task(), Some(DeployTask::Disable(_) | DeployTask::Enable(_))) {
        return Ok(());
    }
    if let Some(DeployTask::StopOnHost(store)) = step.task() {
        type_line(run, &format!("stop store {store}"));
        return Ok(());
    }
    let result = enter(run, line);
    let Err(StepError::Failed { answer, .. }) = &result else { return result };

    // Leave out a node that TiUP no longer has.
    if let Some((_, rest)) = answer.split_once("cannot find node id '")
        && let Some((node, _)) = rest.split_once('\'')
    {
        let shorter = line.replace(&format!(",{node}"), "").replace(&format!(" {node},"), " ");
        return if shorter == line { Ok(()) } else { enter_step(run, step, &shorter) };
    }
    let is_deleted = answer.contains("has been removed") || answer.contains("physically destroyed");
    let is_foreseen = (matches!(step, PlannedCommand::DeleteStore(..)) && is_deleted)
        || (matches!(step, PlannedCommand::RemoveTombstones(_))
            && answer.contains("failed stores"))
        || matches!(step.task(), Some(DeployTask::StopLost(_)));
    if is_foreseen { Ok(()) } else { result }
}

/// Types a line that has to be accepted. TiUP returns to the prompt only when it is done.
///
/// # Errors
/// The line with its answer.
pub fn enter(run: &mut Run, line: &str) -> Result<(), StepError> {
    let before = run.issued().len();
    let answer = type_line(run, line);
    let outcome = run.issued().get(before).map(|issued| &issued.outcomes[0]);
    if matches!(outcome, None | Some(Some(ConsoleOutcome::Refused(_))))
        || answer.starts_with("Error")
    {
        return Err(StepError::Failed { line: line.to_owned(), answer });
    }
    if cluster(run).tiup().is_busy() && line.starts_with("tiup") {
        type_line(run, "wait until tiup finished for at most 1h");
    }
    Ok(())
}

/// Repeats `query`, with simulated pauses, until its answer meets the condition.
fn wait(run: &mut Run, query: &str, until: ExpectedAnswer) -> Result<(), StepError> {
    let mut answer = String::new();
    for pause in
        WAIT_PAUSES.into_iter().flat_map(|(count, pause)| std::iter::repeat_n(pause, count))
    {
        answer = type_line(run, query);
        if is_expected(&answer, until) {
            return Ok(());
        }
        if answer.to_lowercase().contains("unsafe recovery failed") {
            let answer = "the recovery has failed".to_owned();
            return Err(StepError::Failed { line: query.to_owned(), answer });
        }
        type_line(run, pause);
    }
    let answer = answer.lines().last().unwrap_or_default().to_owned();
    Err(StepError::Endless { query: query.to_owned(), answer })
}

fn is_expected(answer: &str, expected: ExpectedAnswer) -> bool {
    match expected {
        ExpectedAnswer::True => answer.trim() == "true",
        ExpectedAnswer::Row => answer.contains("1 row in set"),
        ExpectedAnswer::Says(words) => answer.contains(words),
    }
}

/// Replaces whole words only: `ADDRESS_OF_STORE_1` is also the beginning of `ADDRESS_OF_STORE_10`.
fn replace_word(line: &str, name: &str, with: &str) -> String {
    let replaced = |word: &str| if word == name { with.to_owned() } else { word.to_owned() };
    let words =
        line.split(' ').map(|word| word.split(',').map(replaced).collect::<Vec<_>>().join(","));
    words.collect::<Vec<_>>().join(" ")
}
