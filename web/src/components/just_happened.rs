//! The list of recent events, newest first, and the point at which the compared clusters diverge.

use std::rc::Rc;

use view::Lang;
use view::words::clock::Elapsed;
use view::words::narration::Importance;
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use super::cluster::cluster_letter;
use super::inspectors::why_button;
use super::send_on_event;
use crate::model::side_texts::{DivergenceSide, DivergenceText, EventItem};
use crate::model::{Msg, SeekTarget};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) items: Rc<Vec<EventItem>>,
    pub(crate) divergence: Option<Rc<DivergenceText>>,
    /// The text to show while there are no events.
    pub(crate) nothing: String,
    pub(crate) send: Callback<Msg>,
}

pub(crate) struct JustHappened;

impl Component for JustHappened {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> JustHappened {
        JustHappened
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, items, divergence, nothing: empty_text, send } = ctx.props();
        html! {
            <section class="panel happened" data-testid="happened"
                aria-label={lang.text("tab-story")}>
                if let Some(divergence) = divergence {
                    { divergence_summary(divergence, *lang, send) }
                }
                if items.is_empty() {
                    <p class="mute">{ empty_text }</p>
                } else {
                    <ol>{ for items.iter().enumerate().map(|(index, item)| {
                        event_item(index, item, *lang, send)
                    }) }</ol>
                }
            </section>
        }
    }
}

/// An event with its time, the letters of the clusters in which it happened, and a *Why?* button.
fn event_item(index: usize, item: &EventItem, lang: Lang, send: &Callback<Msg>) -> Html {
    let letters: Vec<String> =
        item.clusters.iter().map(|cluster| cluster_letter(*cluster)).collect();
    let class = classes!((item.importance == Importance::Major).then_some("turning"));
    let time = Elapsed(item.at).to_string();
    html! {
        <li {class}>
            <time>{ time }</time>
            <span class="who">{ letters.join("") }</span>
            <span>
                { &item.text }
                { for item.why.map(|asked| {
                    why_button(format!("why-story-{index}"), asked, &item.text, lang, send)
                }) }
            </span>
        </li>
    }
}

/// A link to the moment at which the clusters diverge, and what happened there on each side.
fn divergence_summary(divergence: &DivergenceText, lang: Lang, send: &Callback<Msg>) -> Html {
    let at = divergence.at;
    html! {
        <div class="diverged">
            <button type="button" class="link" data-testid="to-divergence"
                onclick={send_on_event(send, Msg::Seek(SeekTarget::Divergence))}>
                { lang.text("clusters-diverge") }{ " · " }{ Elapsed(at).to_string() }
            </button>
            { for divergence.sides.iter().map(|side| divergence_side(side, lang, send)) }
        </div>
    }
}

/// The event in one cluster at the moment of divergence, with a *Why?* button.
fn divergence_side(side: &DivergenceSide, lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <div class="side-of">
            <span class="letter">{ cluster_letter(side.cluster) }</span>{ " " }{ &side.text }
            { why_button(format!("why-divergence-{}", side.cluster), side.why, &side.text, lang,
                send) }
        </div>
    }
}
