//! The page "Check your cluster" before it has any file, and the files of its examples.

use scenario::{Request, Run, Scenario, library, parse};
use sim::event::LogFile;
use sim::{Cluster, Release, StoreId};
use text::Lang;
use tool_output::{answer, log};
use yew::{Html, html};

use crate::pages::Place;
use crate::questions::questions;
use figure::terms;

/// The commands whose output the page needs.
const COMMANDS: &str = "pd-ctl store > store.json\npd-ctl region > region.json";

const TIFLASH_REPLICAS: &str = "SELECT * FROM information_schema.tiflash_replica;";

/// How many lines of a log an example has.
const LOG_LINES: usize = 20;

/// Asks for files.
pub(crate) fn start(place: Place<'_>) -> Html {
    let Place { lang, root, .. } = place;
    html! {
        <>
            <main class="plan" data-root={root} data-working={lang.text("plan-page-working")}
                data-not-loaded={lang.text("site-planner-not-loaded")}
                data-no-wasm={lang.text("site-planner-no-wasm")}
                data-not-copied={lang.text("site-not-copied")}
                data-copied={lang.text("plan-page-copied")}
                data-live={lang.text("plan-page-no-live")}>
                <section class="ask">
                    <h1>{ lang.text("site-plan") }</h1>
                    <p>{ terms::with_code(lang.text("plan-page-what-it-does")) }</p>
                    <pre tabindex="0">{ COMMANDS }</pre>
                    <div class="drop">
                        <label class="go">
                            { lang.text("plan-page-choose") }
                            <input type="file" multiple=true class="unseen" />
                        </label>
                        <span>{ lang.text("plan-page-or-drop") }</span>
                        <button type="button" class="second-choice" data-do="example">
                            { lang.text("plan-page-example") }
                        </button>
                        <button type="button" class="second-choice" data-do="inside">
                            { lang.text("plan-page-example-inside") }
                        </button>
                    </div>
                    <p>{ terms::with_code(lang.text("plan-page-more-files")) }</p>
                    <p>{ lang.text("plan-page-private") }</p>
                </section>
                <p role="status"></p>
                <section class="result"></section>
                { questions(lang) }
            </main>
            <script type="module" src={place.asset("plan.js")}></script>
        </>
    }
}

/// The files of a cluster in which three stores have failed, as one text.
pub(crate) fn example() -> String {
    let scenario = Scenario::parse("example.scn", include_str!("../example.scn"));
    let run = played(scenario.expect("the example is sound"));
    printed(&run, &["pd-ctl store", "pd-ctl region", TIFLASH_REPLICAS])
}

/// The files of the cluster at the end of tikv#18440, as one text, and the end of a store's log.
pub(crate) fn inside_18440() -> [String; 2] {
    let run = played(library::load("tikv-18440").expect("the library has it"));
    let commands = [
        "pd-ctl store",
        "pd-ctl region",
        "pd-ctl config show",
        "pd-ctl config placement-rules show",
        "pd-ctl scheduler show",
        TIFLASH_REPLICAS,
    ];
    [printed(&run, &commands), tail(&run.worlds()[0].cluster, StoreId(5))]
}

/// A scenario after its last step, on the release with the bugs.
fn played(scenario: Scenario) -> Run {
    let mut run = Run::of_releases(scenario, &[Release::V8_5_2], None).expect("it is sound");
    run.start_all();
    run.finish_script();
    run
}

/// The answers to these queries, and the names of the tables.
fn printed(run: &Run, commands: &[&str]) -> String {
    let answer = |command: &&str| match parse(command) {
        Ok(Request::Query(query)) => answer::query(&run.worlds()[0].cluster, &query, Lang::En).ok(),
        Ok(Request::Command(_) | Request::Wait(_)) | Err(_) => None,
    };
    let answers = commands.iter().map(|command| answer(command).expect("it is a query"));
    let mut printed: Vec<String> = answers.collect();
    printed.push("TABLE_SCHEMA\tTABLE_NAME\tTIDB_TABLE_ID".to_owned());
    let tables = run.scenario().setup.tables.iter();
    printed.extend(tables.map(|it| format!("{}\t{}", it.name.replacen('.', "\t", 1), it.id)));
    printed.join("\n") + "\n"
}

/// The last lines of a store's log.
fn tail(cluster: &Cluster, store: StoreId) -> String {
    let knobs = Release::V8_5_2.knobs();
    let lines =
        cluster.events().iter().rev().flat_map(|it| log::lines(it, &knobs).into_iter().rev());
    let lines = lines.filter(|line| line.file == LogFile::Store(store)).take(LOG_LINES);
    let lines: Vec<String> = lines.map(|line| format!("{line}\n")).collect();
    lines.into_iter().rev().collect()
}
