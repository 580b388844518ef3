//! The whole page, put together.

use yew::{Callback, Html, classes, html};

use super::above::{above, is_covered};
use super::console::ConsolePanel;
use super::deferred::Deferred;
use super::exercise::exercise;
use super::filter::filter_bar;
use super::header::header;
use super::legend::Legend;
use super::notices::notices;
use super::settings::settings;
use super::share::share_dialog;
use super::side::side;
use super::steps::steps;
use super::term::Glossary;
use super::time_bar::time_bar;
use super::world::world;
use crate::model::{Model, Msg};

/// The page as the model has it.
pub(crate) fn page(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, worlds) = (model.lang, model.frame.worlds.len());
    let may_wait = model.playback.is_scrubbed;
    html! {
        <div class="app">
            <a class="skip" href="#world-0">{ lang.text("skip-to-clusters") }</a>
            <Deferred {may_wait}>{ header(model, send) }</Deferred>
            { share_dialog(model, send) }
            <Deferred {may_wait}>{ steps(model, send) }</Deferred>
            if model.shows_exercise() {
                { exercise(model, send) }
            }
            <main class="stage" aria-label={lang.text("matrix")}>
              <Deferred {may_wait}>{ filter_bar(model, send) }</Deferred>
              <div class={worlds_class(worlds)}>
                { for (0..worlds).map(|index| world(model, index, send)) }
              </div>
            </main>
            <Legend {lang} form={model.matrix_form()} send={send.clone()} />
            { side(model, send) }
            <footer class="foot">
                { notices(model, send) }
                { time_bar(model, send) }
                <ConsolePanel {lang} console={model.console.clone()} held={model.held_name()}
                    {worlds} target={model.target()} send={send.clone()} />
            </footer>
            if is_covered(model) {
                { above(model, send) }
            }
            { settings(model, send) }
            <Deferred may_wait={false} after=4><Glossary {lang} /></Deferred>
        </div>
    }
}

/// How the worlds lie beside each other.
fn worlds_class(worlds: usize) -> yew::Classes {
    classes!("worlds", (2 < worlds).then_some("many"), (worlds == 3).then_some("three"))
}
