//! The Share dialog: it offers the run as a link, a picture, an embed or a story. A fold has the
//! rest: it makes a file or an export, and opens a run from a file or from pasted text.

use figure::drawing::SceneView;
use text::{Lang, text};
use view::export::share::describe_link_length;
use yew::{Callback, Event, Html, InputEvent, classes, html};

use crate::components::keep_names::keep_names_switch;
use crate::components::send_on_event;
use crate::effects::share as files;
use page_model::Model;
use page_model::choices::screen::{LayoutMode, ScreenMsg};
use page_model::choices::share::{
    AddressMsg, ExportFormat, LinkDestination, SHARE_DIALOG_ID, ShareDialog, ShareMsg,
};
use page_model::messages::Msg;

pub(crate) fn share_button(lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="screen-link" data-testid="open-share" aria-haspopup="dialog"
            onclick={send_on_event(send, Msg::Share(ShareMsg::Show))}>
            { lang.text("share") }
        </button>
    }
}

pub(crate) fn share_dialog(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <dialog id={SHARE_DIALOG_ID} class="share" aria-labelledby="share-title" data-testid="share"
            onclose={send_on_event(send, Msg::Share(ShareMsg::Closed))}>
            if model.choices.share.is_open {
                { dialog_content(model, send) }
            }
        </dialog>
    }
}

/// The open dialog's heading, its picture, the usual ways to share, and a fold for the rest.
fn dialog_content(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let share = &model.choices.share;
    html! {
        <>
            <div class="sheet-head">
                <h2 id="share-title">{ lang.text("share") }</h2>
                <button type="button" class="icon" data-testid="close-share"
                    aria-label={lang.text("close")} title={lang.text("close")}
                    onclick={Callback::from(|_| files::close_dialog(SHARE_DIALOG_ID))}>
                    { "✕" }
                </button>
            </div>
            if let Some(pictures) = &share.pictures {
                <div class="share-preview"><SceneView drawing={pictures.preview.clone()} /></div>
            } else {
                <div class="share-preview awaited">{ lang.text("share-renaming") }</div>
            }
            if model.state().can_share_start() { { destination_choice(model, send) } }
            { names_choice(model, send) }
            { main_buttons(model, send) }
            { link_status(model, share) }
            if model.state().advises_file_with_names() {
                <p class="share-hint"><b>{ lang.text("share-names-in-file") }</b></p>
            }
            <details class="share-more" open={model.choices.mode == LayoutMode::Lab}>
                <summary data-testid="share-more">{ lang.text("share-more") }</summary>
                { link_section(model, share, send) }
                { file_section(model, send) }
                { export_section(model, send) }
                { open_section(model, share, send) }
            </details>
            <p class="share-hint">{ lang.text("share-intro") }</p>
        </>
    }
}

/// The choice of whether the link opens the shown moment or the start of the tour.
fn destination_choice(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let option = |destination, name_key: &'static str, hint_key| {
        let msg = Msg::Share(ShareMsg::SetDestination(destination));
        html! {
            <label>
                <input type="radio" name="share-destination" data-testid={name_key}
                    checked={model.choices.share.destination == destination}
                    onchange={send_on_event(send, msg)} />
                <b>{ lang.text(name_key) }</b>{ " " }<span>{ lang.text(hint_key) }</span>
            </label>
        }
    };
    html! {
        <div class="share-destination" role="radiogroup"
            aria-label={lang.text("share-destination")}>
            { option(LinkDestination::Moment, "share-moment", "share-moment-hint") }
            { option(LinkDestination::Start, "share-start", "share-start-hint") }
        </div>
    }
}

/// The switch "Keep my names". A dealt drill cannot be renamed, so it only says that it keeps them.
fn names_choice(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let session = &model.runs.current;
    let toggle = Msg::Share(ShareMsg::KeepNames(!session.keeps_names));
    html! {
        if session.scenario.has_replaceable_names() {
            { keep_names_switch(session.keeps_names, toggle, lang, send) }
        } else if session.scenario.deal.is_some() {
            <div class="keep-names"><p>{ lang.text("share-names-in-drill") }</p></div>
        }
    }
}

/// The buttons that copy the link, save the picture, embed the run and make a story of it.
fn main_buttons(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <div class="share-main">
            if model.choices.share.link_error.is_none() {
                <button type="button" class="primary" data-testid="copy-link"
                    onclick={send_on_event(send, Msg::Share(ShareMsg::CopyLink))}>
                    { model.choices.lang.text("share-copy-link") }
                </button>
            }
            { export_button(ExportFormat::Png, model, send) }
            { embed_button(model) }
            { story_button(model, send) }
        </div>
    }
}

/// Says whether the link was copied, and shows it if it was not. Also warns of a link that is too
/// long, or says why the run has none.
fn link_status(model: &Model, share: &ShareDialog) -> Html {
    let lang = model.choices.lang;
    if let Some(reason) = &share.link_error {
        return html! { <p class="share-refused" data-testid="no-link">{ reason.get(lang) }</p> };
    }
    let status = match share.copied {
        Some(true) => lang.text("share-copied"),
        Some(false) => lang.text("share-not-copied"),
        None => "",
    };
    let has_failed = share.copied == Some(false);
    html! {
        <>
            <p class={classes!("share-copied", has_failed.then_some("failed"))} role="status"
                data-testid="share-copied">{ status }</p>
            if has_failed { { link_field(share, lang) } }
            if share.is_link_too_long() { { link_length(share, lang) } }
        </>
    }
}

fn link_field(share: &ShareDialog, lang: Lang) -> Html {
    html! {
        <input id="share-link" class="share-link" type="text" readonly=true
            value={share.chosen_link().to_owned()} aria-label={lang.text("share-link-field")}
            data-testid="share-link" />
    }
}

fn link_length(share: &ShareDialog, lang: Lang) -> Html {
    html! {
        <p class="share-hint" data-testid="share-length">
            { describe_link_length(share.chosen_link().chars().count(), lang) }
        </p>
    }
}

/// The link and its length, unless [`link_status`] shows them, and the button for a short address.
fn link_section(model: &Model, share: &ShareDialog, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    if share.link_error.is_some() {
        return Html::default();
    }
    html! {
        <section>
            <h3>{ lang.text("share-links") }</h3>
            if share.copied != Some(false) { { link_field(share, lang) } }
            if !share.is_link_too_long() { { link_length(share, lang) } }
            if share.short_address.is_some() {
                <div class="share-row">
                    { message_button("share-copy-address", "copy-address", ShareMsg::CopyAddress,
                        model, send) }
                </div>
            } else {
                <p class="share-hint">{ lang.text("share-no-address") }</p>
            }
        </section>
    }
}

/// The button for the site's embed dialog, which reads the run and its static preview pictures
/// (`posters`) from the button's attributes. Empty if the run has no link.
fn embed_button(model: &Model) -> Html {
    let share = &model.choices.share;
    // The link's fragment holds the run.
    let Some((_, run)) = share.link.split_once('#') else { return Html::default() };
    let posters = share.pictures.as_ref().map(|pictures| pictures.posters.clone());
    let [wide, narrow] = posters.unwrap_or_default();
    html! {
        <button type="button" class="share-embed" aria-haspopup="dialog"
            disabled={share.pictures.is_none()}
            data-embed={share.scenario_id.clone()} data-run={run.to_owned()}
            data-steps={model.state().is_reading_story().then_some("")}
            data-wide={wide} data-narrow={narrow}
            data-en={share.title.get(Lang::En).to_owned()}
            data-zh={share.title.get(Lang::Zh).to_owned()}>
            { model.choices.lang.text("embedding-open") }
        </button>
    }
}

/// The button that opens the run in the story editor. A page saved as a single file has no editor.
fn story_button(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    html! {
        if model.choices.screen.site_root.is_some() && model.choices.share.link_error.is_none() {
            <button type="button" data-testid="make-story" title={lang.text("editor-from-run-hint")}
                onclick={send_on_event(send, ScreenMsg::MakeStory.into())}>
                { lang.text("editor-from-run") }
            </button>
        }
    }
}

/// The section with the button that downloads the run as a file.
fn file_section(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    html! {
        <section>
            <h3>{ lang.text("share-files") }</h3>
            <p class="share-hint">{ lang.text("share-save-run-hint") }</p>
            <div class="share-row">
                { message_button("share-save-run", "save-run", ShareMsg::SaveRun, model, send) }
            </div>
        </section>
    }
}

/// A switch that chooses the cluster to export, and a button for each export format. The PNG has
/// its button among the main ones.
fn export_section(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let cluster_count = model.runs.frame.clusters.len();
    // If the chosen cluster has been removed since, the last one is chosen.
    let chosen = model.choices.share.export_cluster.min(cluster_count - 1);
    let sequence = model.shown.sequence().sequence.as_ref();
    let shows_messages = sequence.is_some_and(|sequence| sequence.side_of(chosen).is_some());
    html! {
        <section>
            <h3>{ lang.text("share-exports") }</h3>
            <div class="share-row">
                <div class="segments" role="group" aria-label={lang.text("share-cluster")}>
                    { for (0..cluster_count).map(|cluster| {
                        let is_chosen = cluster == chosen;
                        html! {
                            <button type="button" aria-pressed={is_chosen.to_string()}
                                class={classes!(is_chosen.then_some("on"))}
                                data-testid={format!("export-world-{cluster}")}
                                onclick={send_on_event(
                                    send, Msg::Share(ShareMsg::SetExportCluster(cluster))
                                )}>
                                { model.state().cluster_name(cluster) }
                            </button>
                        }
                    }) }
                </div>
                { export_button(ExportFormat::Svg, model, send) }
                if shows_messages { { export_button(ExportFormat::Mermaid, model, send) } }
            </div>
            if !shows_messages { <p class="share-hint">{ lang.text("share-mermaid-hint") }</p> }
        </section>
    }
}

/// The button that downloads the run in this format.
fn export_button(format: ExportFormat, model: &Model, send: &Callback<Msg>) -> Html {
    let (label_key, test_id) = match format {
        ExportFormat::Svg => ("share-save-svg", "save-svg"),
        ExportFormat::Png => ("share-save-png", "save-png"),
        ExportFormat::Mermaid => ("share-save-mermaid", "save-mermaid"),
    };
    message_button(label_key, test_id, ShareMsg::Export(format), model, send)
}

/// The section that opens a run from a chosen file or from pasted text, and says why if it cannot.
fn open_section(model: &Model, share: &ShareDialog, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let send_file = send.clone();
    let onchange = Callback::from(move |event: Event| {
        let send = send_file.clone();
        files::read_files(&event, move |name, text| {
            send.emit(Msg::Share(ShareMsg::FileChosen(name, text)));
        });
    });
    let oninput =
        send.reform(|event: InputEvent| Msg::Share(ShareMsg::Input(files::textarea_value(&event))));
    html! {
        <section>
            <h3>{ lang.text("share-open") }</h3>
            <label class="share-file">
                <span>{ lang.text("share-choose-file") }</span>
                <input type="file" class="share-choose" accept=".scn,.txt,text/plain" {onchange}
                    data-testid="choose-file" />
            </label>
            <label class="share-paste">
                <span>{ lang.text("share-paste") }</span>
                <textarea rows="4" spellcheck="false" value={share.pasted_text.clone()} {oninput}
                    data-testid="paste" />
            </label>
            <div class="share-row">
                { message_button(
                    "share-open-pasted",
                    "open-pasted",
                    ShareMsg::OpenPasted,
                    model,
                    send,
                ) }
            </div>
            <p class="share-refused" role="alert" data-testid="share-refused">
                if let Some(reason) = &share.open_error {
                    { text!(lang, "share-not-opened", reason = reason.get(lang)) }
                }
            </p>
        </section>
    }
}

/// A button that sends `msg` when it is clicked.
fn message_button(
    label_key: &'static str,
    test_id: &'static str,
    msg: ShareMsg,
    model: &Model,
    send: &Callback<Msg>,
) -> Html {
    let onclick = send_on_event(send, Msg::Share(msg.clone()));
    html! {
        <button type="button" data-testid={test_id} {onclick}>
            { model.choices.lang.text(label_key) }
        </button>
    }
}

/// A banner that says why the page's URL could not be opened, or has notes on the opened run.
pub(crate) fn share_notice(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let reason = model.choices.share.address_error.iter();
    let error = reason.map(|reason| text!(lang, "share-not-opened", reason = reason.get(lang)));
    let notes = model.choices.share.run_notices.iter().map(|note| note.get(lang).to_owned());
    let notices: Vec<String> = error.chain(notes).collect();
    if notices.is_empty() {
        return Html::default();
    }
    html! {
        <p class="notice" role="alert" data-testid="share-notice">
            { notices.join(" ") }
            <button type="button" data-testid="close-share-notice"
                onclick={send_on_event(send, Msg::Address(AddressMsg::CloseNotice))}>
                { lang.text("close") }
            </button>
        </p>
    }
}
