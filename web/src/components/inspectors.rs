//! The content of the lab's inspectors: events, Region, store and others.

use view::Lang;
use view::inspect::Tab;
use view::words::clock::Elapsed;
use yew::{Callback, Html, html};

use super::inspector_blocks::InspectorBlocks;
use super::just_happened::{JustHappened, divergence_row};
use super::send_on_event;
use crate::model::shown::panel::{SidePanelMsg, WhyQuestion};
use crate::model::{Model, Msg};

/// The content of the open inspector. Most consist only of the model's blocks of rows.
pub(super) fn inspector_content(model: &Model, open: Tab, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    match open {
        Tab::Story => html! {
            <>
                { divergence_row(model, send) }
                <JustHappened {lang} items={model.side_texts.events.clone()} send={send.clone()}
                    nothing={no_events_text(model)} cluster_names={model.cluster_names()} />
            </>
        },
        _ => inspector_blocks(model, send),
    }
}

/// The text that says what to do while there are no events yet.
fn no_events_text(model: &Model) -> String {
    let awaits_start = model.has_steps() && model.is_paused_at_start();
    let key = if awaits_start { "no-event-yet-incident" } else { "no-event-yet" };
    model.lang.text(key).to_owned()
}

/// The inspector's blocks. While the visitor looks at the past, a note says which moment the blocks
/// describe, if that is not the shown one.
fn inspector_blocks(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let clusters = model.side_panel.content_clusters.clone();
    let cluster_names = model.cluster_names().get(clusters.clone()).unwrap_or_default().to_vec();
    html! {
        <>
            if model.playback.cursor.is_some() && model.side_panel.content_at != model.frame.at {
                <p class="as-of">
                    { lang.text("inspect-as-of") }{ " · " }
                    { Elapsed(model.side_panel.content_at).to_string() }
                </p>
            }
            <InspectorBlocks {lang} blocks={model.side_panel.blocks.clone()}
                summaries={model.side_panel.summaries.clone()} {cluster_names}
                first_cluster={clusters.start} send={send.clone()} />
        </>
    }
}

/// A *Why?* button that asks for the causes of something. `subject` names it for screen readers.
pub(crate) fn why_button(
    id: String,
    asked: WhyQuestion,
    subject: &str,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let opener = id.clone();
    html! {
        <button type="button" class="ask" {id}
            aria-label={format!("{} {subject}", lang.text("why"))}
            onclick={send_on_event(send, Msg::SidePanel(SidePanelMsg::AskWhy(asked, opener)))}>
            { lang.text("why") }
        </button>
    }
}
