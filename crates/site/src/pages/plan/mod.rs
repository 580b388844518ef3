//! The page "Check your cluster" in its initial state.

mod questions;

use figure::page_parts::header::SiteSection;
use figure::page_parts::terms;
use yew::{Html, html};

use crate::layout;
use crate::layout::context::PageContext;
use crate::layout::document::html_document;
use crate::layout::paths::PLAN;
use questions::questions;

/// The commands whose output the page needs.
const COMMANDS: &str = "pd-ctl store > store.json\npd-ctl region > region.json";

/// The page before the visitor has chosen any file: instructions, a drop zone, buttons for the
/// examples, and common questions. `plan.js` fills in the result.
pub(crate) fn initial_content(place: PageContext<'_>) -> Html {
    let PageContext { lang, root, .. } = place;
    html! {
        <>
            <main class="plan" data-root={root} data-working={lang.text("plan-page-working")}
                data-not-loaded={lang.text("site-planner-not-loaded")}
                data-no-wasm={lang.text("site-planner-no-wasm")}
                data-no-worker={lang.text("site-planner-no-worker")}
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
                    <div class="own-plan">
                        <p>
                            <b>{ lang.text("topology-ask") }</b>{ " " }
                            { terms::with_code(lang.text("topology-ask-how")) }
                        </p>
                        <label class="go">
                            { lang.text("topology-choose") }
                            <input type="file" class="unseen" />
                        </label>
                        <button type="button" class="second-choice" data-do="describe">
                            { lang.text("topology-describe") }
                        </button>
                    </div>
                    <p>{ lang.text("plan-page-private") }</p>
                </section>
                <p role="status"></p>
                <section class="result" tabindex="-1"></section>
                { questions(lang) }
            </main>
            <script type="module" src={place.asset("plan.js")}></script>
        </>
    }
}

pub(crate) fn plan_document(place: PageContext<'_>) -> String {
    let about = [place.lang.text("site-plan"), place.lang.text("plan-page-description")];
    let body = [layout::header(SiteSection::Plan, PLAN, place), initial_content(place)];
    html_document(place, about, PLAN, None, Html::from_iter(body))
}
