//! The section with the visitor's run in every release.

use figure::strip::{Choice, cells, legend};
use yew::{Callback, Html, html};

use super::with_code;
use crate::model::strip::{STRIP, StripMsg, Work};
use crate::model::{Model, Msg};

/// The strip, which fills in while the worker plays, and then its legend.
pub(crate) fn strip(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, strip, releases) = (model.lang, &model.strip, model.runs.on_screen().releases());
    let shown = Vec::from_iter(releases.iter().flatten().copied());
    let choice = Choice::Button(send.reform(|release| StripMsg::Choose(release).into()));
    let status = match strip.work {
        Work::Playing => "releases-working",
        Work::Done => "releases-hint",
        Work::Failed => "explore-failed",
    };
    html! {
        <section class="every-release" id={STRIP} tabindex="-1" aria-labelledby="strip-title">
            <h3 id="strip-title">{ lang.text("releases-of-run") }</h3>
            <p role="status">{ with_code(lang.text(status)) }</p>
            { cells(&strip.comparison, &shown, &choice, lang) }
            if strip.work == Work::Done { { legend(&strip.comparison, releases[0], lang) } }
        </section>
    }
}
