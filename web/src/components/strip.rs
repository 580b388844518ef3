//! The release comparison: how the visitor's run ends in every release. A worker computes it.

use figure::release_chart::{ReleaseChart, ReleaseClick};
use scenario::ClusterConfig;
use sim::Release;
use yew::{Callback, Html, html};

use super::with_code;
use crate::model::strip::{STRIP, StripMsg, Work};
use crate::model::{Model, Msg};

/// The comparison's section: the outcome in each release, or the worker's progress.
pub(crate) fn strip(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let session = model.runs.on_screen();
    let (status_key, content) = match &model.strip.work {
        Work::Waiting => ("releases-outdated", Html::default()),
        Work::Playing(report) => {
            let (done, total) = report.map_or((0, 1), |(progress, _)| (progress.done, progress.of));
            let label = report.map(|(progress, waited_ms)| progress.text(waited_ms, lang));
            let progress_bar = html! {
                <p data-testid="releases-progress">
                    <progress value={done.to_string()} max={total.to_string()}
                        aria-labelledby="strip-title" />
                    { label.unwrap_or_default() }
                </p>
            };
            ("releases-working", progress_bar)
        }
        Work::Done(comparison) => {
            // A cluster with custom behaviors counts as the release that is most like it.
            let release = |config: &ClusterConfig| {
                config.release.unwrap_or_else(|| Release::like(&config.behaviors))
            };
            let shown = Vec::from_iter(session.knobs().iter().map(release));
            let choose = send.reform(|release| StripMsg::Choose(release).into());
            let on_click = ReleaseClick::Button(choose);
            let chart = ReleaseChart { on_click, root: library_root(model), lang };
            let questions = comparison.question_views(session.run().scenario(), &shown, lang);
            ("releases-hint", chart.html(&questions, ""))
        }
        Work::Failed => ("explore-failed", Html::default()),
    };
    html! {
        <section class="every-release" id={STRIP} tabindex="-1" aria-labelledby="strip-title">
            <h2 id="strip-title">{ lang.text("releases-of-run") }</h2>
            <p role="status">{ with_code(lang.text(status_key)) }</p>
            { content }
        </section>
    }
}

/// The path to the site's root, for links to the library's stories. `None` on an author's own site,
/// which has no stories, not even the playground's.
pub(super) fn library_root(model: &Model) -> Option<&str> {
    if model.screen.story.is_some() { model.screen.root.as_deref() } else { None }
}
