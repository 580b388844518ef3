//! What the shapes mean: the usual ones in a line, all of them on request.

use view::Lang;
use view::glyphs::{self, Glyph};
use view::state::marks::StoreMark;
use view::words::marks as words;
use yew::{Callback, Classes, Component, Context, Html, Properties, classes, html};

use super::marks::{SIGNED, state_class, state_sign, store_mark};
use super::sends;
use crate::model::{MatrixForm, Msg, Preference};

const ITEMS: [(Glyph, &str); 7] = [
    (glyphs::LEADER, "peer-leader"),
    (glyphs::REPLICA, "mark-replica"),
    (glyphs::LEADERLESS, "mark-leaderless"),
    (glyphs::TIFLASH, "legend-learner"),
    (glyphs::AWAITED, "mark-awaited"),
    (glyphs::DEAD, "mark-dead"),
    (glyphs::STOPPED, "peer-on-stopped-store"),
];

/// The rarer ones.
const RARE: [(Glyph, &str); 8] = [
    (glyphs::BEHIND, "mark-behind"),
    (glyphs::TIFLASH_1, "mark-tiflash-partly"),
    (glyphs::DOWN, "legend-down"),
    (glyphs::FORCE_LEADER, "legend-force-leader"),
    (glyphs::INCOMING, "peer-incoming"),
    (glyphs::DEMOTING, "peer-demoting"),
    (glyphs::STRAY, "peer-stray"),
    (glyphs::DESTROYED, "peer-tombstone"),
];

const STORE_MARKS: [(StoreMark, &str); 6] = [
    (StoreMark::Paused, "store-mark-paused"),
    (StoreMark::Cut, "store-mark-cut"),
    (StoreMark::Disturbed, "store-mark-disturbed"),
    (StoreMark::SlowDisk(0), "store-mark-slow-disk"),
    (StoreMark::HeldApplier, "store-mark-apply-paused"),
    (StoreMark::ClockOff(0), "store-mark-clock"),
];

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) form: MatrixForm,
    pub(crate) send: Callback<Msg>,
}

/// The legend in one line, the rest of it behind a button, and the switch between the forms.
pub(crate) struct Legend;

impl Component for Legend {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> Legend {
        Legend
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, form, send } = ctx.props();
        html! {
            <section class="legend" aria-label={lang.text("legend")}>
                <ul aria-label={lang.text("legend")}>
                    { for ITEMS.into_iter().map(|(glyph, word)| item(glyph, lang.text(word))) }
                </ul>
                { whole(*lang) }
                { forms(*lang, *form, send) }
            </section>
        }
    }
}

/// The switch between the forms.
fn forms(lang: Lang, form: MatrixForm, send: &Callback<Msg>) -> Html {
    html! {
        <div class="segments" role="group" aria-label={lang.text("view")}>
            { for MatrixForm::ALL.into_iter().map(|other| {
                let word = match other {
                    MatrixForm::Replicas => "view-replicas",
                    MatrixForm::Picture => "view-matrix",
                    MatrixForm::Map => "view-map",
                    MatrixForm::Heat => "view-heat",
                    MatrixForm::Table => "view-table",
                };
                let on = other == form;
                html! {
                    <button type="button" key={other.name()} class={classes!(on.then_some("on"))}
                        aria-pressed={on.to_string()}
                        data-testid={format!("form-{}", other.name())}
                        onclick={sends(send, Msg::Prefer(Preference::Matrix(other)))}>
                        { lang.text(word) }
                    </button>
                }
            }) }
        </div>
    }
}

/// What is too rare for the line.
fn whole(lang: Lang) -> Html {
    html! {
        <details class="whole-legend" data-testid="whole-legend">
            <summary>{ lang.text("legend-all") }</summary>
            <div class="legend-sheet">
                <ul>
                    { for RARE.into_iter().map(|(glyph, word)| item(glyph, lang.text(word))) }
                </ul>
                <h3>{ lang.text("legend-regions") }</h3>
                <ul>
                    { for SIGNED.into_iter().map(|state| {
                        let d = format!("M0 0{}", state_sign(state));
                        let class = classes!("region-mark", state_class(state));
                        sign(class, d, words::state(state, lang))
                    }) }
                    <li><i class="swatch differs"></i>{ lang.text("region-differs") }</li>
                </ul>
                <h3>{ lang.text("legend-stores") }</h3>
                <ul>
                    { for STORE_MARKS.into_iter().map(|(mark, word)| {
                        sign(classes!("store-mark"), store_mark(mark).to_owned(), lang.text(word))
                    }) }
                </ul>
            </div>
        </details>
    }
}

fn item(glyph: Glyph, text: &'static str) -> Html {
    html! {
        <li key={text}>
            <svg width="12" height="12" viewBox="-12 -12 24 24" aria-hidden="true">
                <path class={classes!("peer", glyph.name)} d={format!("M0 0{}", glyph.path)} />
            </svg>
            { text }
        </li>
    }
}

fn sign(class: Classes, d: String, text: &'static str) -> Html {
    html! {
        <li key={text}>
            <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
                <path {class} {d} />
            </svg>
            { text }
        </li>
    }
}
