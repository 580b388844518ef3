//! Acts as the operator of a simulated cluster: saves the tools' output, and types advice as given.

use std::collections::BTreeMap;

use cluster_files::{Reader, Snapshot};
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::waits::ExpectedAnswer;
use scenario::{ConsoleOutcome, Run};
use sim::Cluster;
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

/// The only cluster of a run.
pub fn cluster(run: &Run) -> &Cluster {
    &run.clusters()[0].cluster
}

/// The answers of pd-ctl and SQL, and the logs, each with the name of its file.
pub fn files(run: &mut Run) -> Vec<(String, String)> {
    let mut files = Vec::from(ANSWERS.map(|(name, line)| (name.to_owned(), type_line(run, line))));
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

/// Types the steps literally, and repeats each wait's query until it gives the promised answer.
///
/// # Errors
/// The first command that is not understood or is refused, or the first wait that does not end.
pub fn follow(run: &mut Run, steps: &[PlannedCommand]) -> Result<(), String> {
    // New hosts must differ from those of an earlier cure.
    let hosts = format!("new-{}-", run.issued().len());
    for step in steps {
        let mut line = step.command().replace("NEW_HOST_", &hosts);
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
            (PlannedCommand::CheckMount, _) => {
                let unmounted = cluster(run).stores().filter(|store| store.is_unmounted());
                for store in unmounted.map(|store| store.id()).collect::<Vec<_>>() {
                    enter(run, &format!("mount disk of {store}"))?;
                }
            }
            (PlannedCommand::FreeDisk(stores), _) => {
                stores.iter().try_for_each(|id| enter(run, &format!("fill disk of {id} to 0%")))?;
            }
            (PlannedCommand::CheckNetwork(_), _) => enter(run, "heal")?,
            (PlannedCommand::PauseWrites, _) => {
                ["load off", "wait 1m"].into_iter().try_for_each(|line| enter(run, line))?;
            }
            // An unknown node is no error: the step's note says that an earlier cure may have
            // removed it.
            _ => match enter(run, &line) {
                Err(error) if error.contains("cannot find node id") => {}
                result => result?,
            },
        }
    }
    Ok(())
}

/// Types a line that has to be accepted. TiUP returns to the prompt only when it is done.
///
/// # Errors
/// The line with its answer.
pub fn enter(run: &mut Run, line: &str) -> Result<(), String> {
    let before = run.issued().len();
    let answer = type_line(run, line);
    let outcome = run.issued().get(before).map(|issued| &issued.outcomes[0]);
    if matches!(outcome, None | Some(Some(ConsoleOutcome::Refused(_))))
        || answer.starts_with("Error")
    {
        return Err(format!("{line}: {answer}"));
    }
    if cluster(run).tiup().is_busy() && line.starts_with("tiup") {
        type_line(run, "wait until tiup finished for at most 1h");
    }
    Ok(())
}

/// Repeats `query`, with simulated pauses, until its answer meets the condition.
fn wait(run: &mut Run, query: &str, until: ExpectedAnswer) -> Result<(), String> {
    let mut answer = String::new();
    for pause in
        WAIT_PAUSES.into_iter().flat_map(|(count, pause)| std::iter::repeat_n(pause, count))
    {
        answer = type_line(run, query);
        let has_ended = match until {
            ExpectedAnswer::True => answer.trim() == "true",
            ExpectedAnswer::Row => answer.contains("1 row in set"),
            ExpectedAnswer::Says(words) => answer.contains(words),
        };
        if has_ended {
            return Ok(());
        }
        type_line(run, pause);
    }
    Err(format!("{query} never ends: {}", answer.lines().last().unwrap_or_default()))
}

/// Replaces whole words only: `ADDRESS_OF_STORE_1` is also the beginning of `ADDRESS_OF_STORE_10`.
fn replace_word(line: &str, name: &str, with: &str) -> String {
    let replaced = |word: &str| if word == name { with.to_owned() } else { word.to_owned() };
    let words =
        line.split(' ').map(|word| word.split(',').map(replaced).collect::<Vec<_>>().join(","));
    words.collect::<Vec<_>>().join(" ")
}
