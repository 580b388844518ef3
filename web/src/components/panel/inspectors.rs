//! The content of the lab's inspectors: events, Region, store and others.

use view::inspect::Tab;
use view::words::clock::Elapsed;
use yew::{Callback, Html, html};

use super::inspector_blocks::{self, blocks_view};
use super::just_happened::{JustHappened, divergence_row};
use crate::components::wrappers::memo::memo;
use page_model::Model;
use page_model::messages::Msg;

/// The content of the open inspector. Most consist only of the model's blocks of rows.
pub(super) fn inspector_content(model: &Model, open: Tab, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    match open {
        Tab::Story => html! {
            <>
                { divergence_row(model, send) }
                <JustHappened {lang} items={model.shown.panel().events.clone()} send={send.clone()}
                    nothing={no_events_text(model)} cluster_names={model.state().cluster_names()} />
            </>
        },
        _ => inspector_blocks(model, send),
    }
}

/// The text that says what to do while there are no events yet.
fn no_events_text(model: &Model) -> String {
    let awaits_start = model.runs.has_steps() && model.runs.is_paused_at_start();
    let key = if awaits_start { "no-event-yet-incident" } else { "no-event-yet" };
    model.choices.lang.text(key).to_owned()
}

/// The inspector's blocks. While the visitor looks at the past, a note says which moment the blocks
/// describe, if that is not the shown one.
fn inspector_blocks(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let content = &model.shown.panel().inspector;
    let clusters = content.clusters.clone();
    let cluster_names =
        model.state().cluster_names().get(clusters.clone()).unwrap_or_default().to_vec();
    let is_of_other_moment = model.runs.playback.cursor.is_some()
        && !content.clusters.is_empty()
        && content.at != model.runs.frame.at;
    html! {
        <>
            if is_of_other_moment {
                <p class="as-of">
                    { lang.text("inspect-as-of") }{ " · " }
                    { Elapsed(content.at).to_string() }
                </p>
            }
            { memo(blocks_view, inspector_blocks::Props {
                lang,
                blocks: content.blocks.clone(),
                stage_lists: content.stage_lists.clone(),
                summaries: content.summaries.clone(),
                cluster_names,
                first_cluster: clusters.start,
                send: send.clone(),
            }) }
        </>
    }
}
