//! The list of recent events, newest first, and the point at which the compared clusters diverge.

use std::rc::Rc;

use text::text;
use view::Lang;
use view::words::clock::{Elapsed, format_minutes};
use view::words::narration::Importance;
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use crate::components::cluster_names::cluster_prefix;
use crate::components::send_on_event;
use crate::components::why_button::why_button;
use crate::components::wrappers::fold::Fold;
use page_model::Model;
use page_model::choices::panel::SidePanelMsg;
use page_model::messages::{Msg, SeekTarget};
use page_model::runs::comparison::DivergenceCause;
use page_model::runs::landmark::ClusterEvent;
use page_model::shown::panel::texts::EventItem;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) items: Rc<Vec<EventItem>>,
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
        let Props { lang, items, nothing: empty_text, .. } = ctx.props();
        html! {
            <section class="panel happened" data-testid="happened"
                aria-label={lang.text("tab-story")}>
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

/// The event's sentence, as a link that moves the focus to it, and its *Why?* button.
fn event_text(props: &Props, why_id: String, item: &EventItem) -> Html {
    let why = item.why.map(|asked| why_button(why_id, asked, &item.text, props.lang, &props.send));
    let event = ClusterEvent { cluster: item.clusters[0], id: item.id };
    html! {
        <p class="event">
            <button type="button" class="event-link" title={props.lang.text("why-go-there")}
                onclick={send_on_event(&props.send, Msg::Seek(SeekTarget::Event(event)))}>
                { cluster_prefix(&props.cluster_names, &item.clusters) }{ &item.text }
            </button>
            { for why }
        </p>
    }
}

/// The link to the place at which the clusters diverge, if they do.
pub(super) fn divergence_row(model: &Model, send: &Callback<Msg>) -> Html {
    let Some(place) = model.runs.on_screen().divergence() else { return Html::default() };
    let lang = model.choices.lang;
    let label = match place.cause {
        DivergenceCause::Command => lang.text("diverge-commands-here"),
        DivergenceCause::Release { .. } => lang.text("steps-diverge"),
    };
    let visit_and_ask = {
        let send = send.clone();
        move |_| {
            send.emit(Msg::Seek(SeekTarget::Divergence));
            send.emit(Msg::SidePanel(SidePanelMsg::AskNarrator));
        }
    };
    html! {
        <div class="divergence-row">
            <button type="button" data-testid="to-divergence"
                onclick={send_on_event(send, Msg::Seek(SeekTarget::Divergence))}>
                { format_minutes(place.began_at.0) }{ " · " }{ label }
            </button>
            if place.cause != DivergenceCause::Command {
                <button type="button" class="ask" onclick={visit_and_ask}>
                    { lang.text("why") }
                </button>
            }
        </div>
    }
}
