//! The release comparison: how the visitor's run ends in every release. A worker computes it.

use explore::ComparisonProgress;
use figure::page_parts::release_chart::{ReleaseChart, ReleaseClick};
use scenario::ClusterConfig;
use sim::Release;
use text::Lang;
use yew::{Callback, Html, html};

use crate::components::links::library_root;
use crate::components::with_inline_code;
use page_model::Model;
use page_model::choices::release_comparison::{COMPARISON_ID, ComparisonMsg, ComparisonState};
use page_model::messages::Msg;

/// The comparison's section: the outcome in each release, or in those played so far.
pub(crate) fn release_comparison(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let session = model.runs.on_screen();

    // The answers take their names from the scenario, so it gets the versions that were typed.
    let mut scenario = session.run().scenario().clone();
    scenario.versions.splice(0..0, session.behaviors().iter().filter_map(|config| config.version));

    // A cluster with custom behaviors counts as the release that is most like it.
    let release = |config: &ClusterConfig| {
        config.release.unwrap_or_else(|| Release::closest_to_behaviors(&config.behaviors))
    };
    let shown: Vec<_> = session.behaviors().iter().map(release).collect();
    let choose = send.reform(|release| ComparisonMsg::Choose(release).into());
    let on_click = ReleaseClick::Button(choose);
    let chart = ReleaseChart { on_click, root: library_root(model), lang };

    let (status_key, content) = match &model.choices.comparison.state {
        ComparisonState::Waiting => ("releases-outdated", Html::default()),
        ComparisonState::Running(running) => {
            let (status_key, answers) = match &running.provisional {
                Some(provisional) => {
                    let question = provisional.question_view(&scenario, &shown, lang);
                    ("releases-provisional-note", chart.provisional_html(question))
                }
                None => ("releases-working", Html::default()),
            };
            (status_key, html! { <>{ progress_bar(running.progress, lang) }{ answers }</> })
        }
        ComparisonState::Done(comparison) => {
            let questions = comparison.question_views(&scenario, &shown, lang);
            let no_intro = "";
            ("releases-hint", chart.html(&questions, no_intro))
        }
        ComparisonState::Failed => ("explore-failed", Html::default()),
    };
    html! {
        <section class="every-release" id={COMPARISON_ID} tabindex="-1"
            aria-labelledby="strip-title">
            <h2 id="strip-title">{ lang.text("releases-of-run") }</h2>
            <p role="status">{ with_inline_code(lang.text(status_key)) }</p>
            { content }
        </section>
    }
}

fn progress_bar(progress: Option<ComparisonProgress>, lang: Lang) -> Html {
    // Until the worker's first report, the bar is empty.
    let (done, total) = progress.map_or((0, 1), |progress| (progress.done, progress.total));
    html! {
        <p data-testid="releases-progress">
            <progress value={done.to_string()} max={total.to_string()}
                aria-labelledby="strip-title" />
            { progress.map(|progress| progress.text(lang)).unwrap_or_default() }
        </p>
    }
}
