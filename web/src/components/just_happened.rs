//! The list of recent events, newest first, and the point at which the compared clusters diverge.

use std::rc::Rc;
use text::text;

use view::Lang;
use view::words::clock::{Elapsed, format_minutes};
use view::words::narration::Importance;
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use super::cluster::cluster_prefix;
use super::fold::Fold;
use super::inspectors::why_button;
use super::send_on_event;
use crate::model::side_texts::{DivergenceSide, DivergenceText, EventItem};
use crate::model::{Msg, SeekTarget};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) items: Rc<Vec<EventItem>>,
    pub(crate) divergence: Option<Rc<DivergenceText>>,
    /// The text to show while there are no events.
    pub(crate) nothing: String,
    pub(crate) cluster_names: Vec<String>,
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
        let Props { lang, items, divergence, nothing: empty_text, .. } = ctx.props();
        html! {
            <section class="panel happened" data-testid="happened"
                aria-label={lang.text("tab-story")}>
                if let Some(divergence) = divergence {
                    { divergence_summary(ctx.props(), divergence) }
                }
                if items.is_empty() {
                    <p class="mute">{ empty_text }</p>
                } else {
                    <ol>{ for items.iter().enumerate().map(|(index, item)| {
                        event_row(ctx.props(), index, item)
                    }) }</ol>
                }
            </section>
        }
    }
}

/// An event with its time, and a fold with the similar ones. It is marked if some cluster lacks it.
fn event_row(props: &Props, index: usize, item: &EventItem) -> Html {
    let class = classes!(
        (item.importance == Importance::Major).then_some("turning"),
        (item.clusters.len() < props.cluster_names.len()).then_some("apart"),
    );
    let similar = (!item.similar.is_empty()).then(|| {
        let title = text!(props.lang, "inspect-similar-events", count = item.similar.len());
        let props = props.clone();
        let content = Callback::from(move |()| {
            let events = props.items[index].similar.iter().enumerate();
            events
                .map(|(nth, event)| event_text(&props, format!("why-story-{index}-{nth}"), event))
                .collect::<Html>()
        });
        html! { <Fold {title} {content} /> }
    });
    // The key keeps an open fold with its events while newer ones arrive.
    let oldest = item.similar.last().unwrap_or(item);
    html! {
        <li {class} key={format!("{} {}", oldest.clusters[0], oldest.id.0)}>
            <time title={Elapsed(item.at).to_string()}>{ format_minutes(item.at.0) }</time>
            <div>{ event_text(props, format!("why-story-{index}"), item) }{ for similar }</div>
        </li>
    }
}

fn event_text(props: &Props, why_id: String, item: &EventItem) -> Html {
    let why = item.why.map(|asked| why_button(why_id, asked, &item.text, props.lang, &props.send));
    html! {
        <p>{ cluster_prefix(&props.cluster_names, &item.clusters) }{ &item.text }{ for why }</p>
    }
}

/// A link to the moment at which the clusters diverge, and what happened there on each side.
fn divergence_summary(props: &Props, divergence: &DivergenceText) -> Html {
    let Props { lang, send, .. } = props;
    let at = divergence.at;
    html! {
        <div class="diverged">
            <button type="button" class="link" data-testid="to-divergence"
                onclick={send_on_event(send, Msg::Seek(SeekTarget::Divergence))}>
                { lang.text("clusters-diverge") }{ " · " }{ format_minutes(at.0) }
            </button>
            { for divergence.sides.iter().map(|side| divergence_side(props, side)) }
        </div>
    }
}

/// The event in one cluster at the moment of divergence, with a *Why?* button.
fn divergence_side(props: &Props, side: &DivergenceSide) -> Html {
    let Props { lang, ref send, ref cluster_names, .. } = *props;
    html! {
        <div class="side-of">
            { cluster_prefix(cluster_names, &[side.cluster]) }{ &side.text }
            { why_button(format!("why-divergence-{}", side.cluster), side.why, &side.text, lang,
                send) }
        </div>
    }
}
