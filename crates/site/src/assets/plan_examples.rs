//! The example input files that "Check your cluster" offers: pd-ctl and SQL output of simulated
//! clusters.

use scenario::{Request, Run, Scenario, library, parse};
use sim::event::LogFile;
use sim::{Cluster, Release, StoreId};
use text::Lang;
use tool_output::{answer, log};

const TIFLASH_REPLICAS: &str = "SELECT * FROM information_schema.tiflash_replica;";

/// How many lines of a log an example has.
const LOG_LINES: usize = 20;

/// The files of a cluster in which three stores have failed, as one text.
pub(crate) fn example() -> String {
    let scenario = Scenario::parse("example.scn", include_str!("../../example.scn"));
    let run = play_to_end(scenario.expect("the example is sound"));
    query_outputs(&run, &["pd-ctl store", "pd-ctl region", TIFLASH_REPLICAS])
}

/// The example for tikv#18440: the cluster's files at the end of the incident, as one text, and the
/// end of store 5's log.
pub(crate) fn example_18440() -> [String; 2] {
    let run = play_to_end(library::load("tikv-18440").expect("the library has this incident"));
    let commands = [
        "pd-ctl store",
        "pd-ctl region",
        "pd-ctl config show",
        "pd-ctl config placement-rules show",
        "pd-ctl scheduler show",
        TIFLASH_REPLICAS,
    ];
    [query_outputs(&run, &commands), log_tail(&run.clusters()[0].cluster, StoreId(5))]
}

/// Plays a scenario to its end on 8.5.2, the release with the bugs.
fn play_to_end(scenario: Scenario) -> Run {
    let mut run =
        Run::from_releases(scenario, &[Release::V8_5_2], None).expect("the scenario is valid");
    run.start_all_steps();
    run.finish_script();
    run
}

/// The output of these console queries, followed by the tables' names and IDs as TSV.
fn query_outputs(run: &Run, commands: &[&str]) -> String {
    let answer = |command: &&str| match parse(command) {
        Ok(Request::Query(query)) => {
            answer::query(&run.clusters()[0].cluster, &query, Lang::En).ok()
        }
        Ok(Request::Command(_) | Request::Wait(_)) | Err(_) => None,
    };
    let answers = commands.iter().map(|command| answer(command).expect("the command is a query"));
    let mut printed: Vec<String> = answers.collect();

    printed.push("TABLE_SCHEMA\tTABLE_NAME\tTIDB_TABLE_ID".to_owned());
    let tables = run.scenario().setup.tables.iter();
    printed
        .extend(tables.map(|table| format!("{}\t{}", table.name.replacen('.', "\t", 1), table.id)));
    printed.join("\n") + "\n"
}

/// The last lines of a store's log.
fn log_tail(cluster: &Cluster, store: StoreId) -> String {
    let behaviors = Release::V8_5_2.behaviors();
    // Go backwards, so that only the last events are turned into lines.
    let events = cluster.events().iter().rev();
    let newest_first = events.flat_map(|event| log::lines(event, &behaviors).into_iter().rev());
    let store_lines = newest_first.filter(|line| line.file == LogFile::Store(store));
    let lines: Vec<String> = store_lines.take(LOG_LINES).map(|line| format!("{line}\n")).collect();
    lines.into_iter().rev().collect()
}
