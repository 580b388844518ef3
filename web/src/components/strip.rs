//! The section with the visitor's run in every release.

use figure::release_chart::{ReleaseChart, ReleaseClick};
use sim::{Knobs, Release};
use yew::{Callback, Html, html};

use super::with_code;
use crate::model::strip::{STRIP, StripMsg, Work};
use crate::model::{Model, Msg};

/// The question and its answers, or how far the worker is with them.
pub(crate) fn strip(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, session) = (model.lang, model.runs.on_screen());
    let (status, content) = match &model.strip.work {
        Work::Waiting => ("releases-outdated", Html::default()),
        Work::Playing(played) => {
            let (done, of) = played.map_or((0, 1), |(played, _)| (played.done, played.of));
            let told = played.map(|(played, waited_ms)| played.text(waited_ms, lang));
            let progress = html! {
                <p data-testid="releases-progress">
                    <progress value={done.to_string()} max={of.to_string()}
                        aria-labelledby="strip-title" />
                    { told.unwrap_or_default() }
                </p>
            };
            ("releases-working", progress)
        }
        Work::Done(comparison) => {
            // Behaviors that were switched by hand count as the release that is most like them.
            let release = |(named, knobs): &(Option<Release>, Knobs)| {
                named.unwrap_or_else(|| Release::like(knobs))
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
            <p role="status">{ with_code(lang.text(status)) }</p>
            { content }
        </section>
    }
}

/// The way to the site's root. An author's site has neither the playground's story nor any other.
pub(super) fn library_root(model: &Model) -> Option<&str> {
    model.screen.story.as_ref().and(model.screen.root.as_deref())
}
