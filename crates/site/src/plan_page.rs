//! The page of the plan before it has any file.

use scenario::{Issued, Outcome, Request, Run, Scenario};
use text::Lang;
use view::tools::answer;
use yew::{Html, html};

use crate::pages::Place;
use crate::questions::questions;
use figure::terms;

/// What tells the plan about a cluster.
const COMMANDS: &str = "pd-ctl store > store.json\npd-ctl region > region.json";

/// Asks for files.
pub(crate) fn start(place: Place<'_>) -> Html {
    let Place { lang, root, .. } = place;
    html! {
        <>
            <main class="plan" data-root={root} data-working={lang.text("plan-page-working")}
                data-not-loaded={lang.text("site-planner-not-loaded")}
                data-not-copied={lang.text("site-not-copied")}
                data-copied={lang.text("plan-page-copied")}
                data-live={lang.text("plan-page-no-live")}>
                <section class="ask">
                    <h1>{ terms::with_code(lang.text("plan-page-title")) }</h1>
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
                    </div>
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

/// What the tools print of the example's cluster, and the names of its tables.
pub(crate) fn example() -> String {
    let scenario = Scenario::parse("example.scn", include_str!("../example.scn"));
    let scenario = scenario.expect("the example is sound");
    let tables = scenario.setup.tables.clone();
    let mut run = Run::of_releases(scenario, &[sim::Release::V8_5_2], None).expect("it is sound");
    run.start_next_step();
    run.finish_script();
    let answer = |issued: &Issued| match (&issued.request, &issued.outcomes[0]) {
        (Request::Query(query), Some(Outcome::Asked)) => {
            answer::query(&run.worlds()[0].cluster, query, Lang::En).ok()
        }
        _ => None,
    };
    let mut printed: Vec<String> = run.issued().iter().filter_map(answer).collect();
    printed.push("TABLE_SCHEMA\tTABLE_NAME\tTIDB_TABLE_ID".to_owned());
    printed.extend(
        tables
            .into_iter()
            .map(|table| format!("{}\t{}", table.name.replacen('.', "\t", 1), table.id)),
    );
    printed.join("\n") + "\n"
}
