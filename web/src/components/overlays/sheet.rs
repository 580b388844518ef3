//! The *sheet*, a modal dialog that shows the keyboard shortcuts, or the history (branches,
//! bookmarks and other saved runs). A *branch* is another continuation of the run, which forks from
//! it at some moment.

use view::Lang;
use view::judgement::Verdict;
use view::state::branches::describe_differences;
use view::words::clock::Elapsed;
use yew::{Callback, Event, Html, classes, html};

use super::glossary;
use crate::components::cluster_names::cluster_prefix;
use crate::components::send_on_event;
use crate::effects;
use page_model::Model;
use page_model::choices::notice::SavingMsg;
use page_model::choices::screen::LayoutMode;
use page_model::choices::settings::Preference;
use page_model::choices::sheet::SheetKind;
use page_model::choices::shortcuts::ListedShortcut;
use page_model::messages::{BranchMsg, Msg, SeekTarget};
use page_model::runs::StoredRun;
use page_model::runs::bookmarks::{Bookmark, BookmarkMsg};
use page_model::runs::branches::BranchRow;

/// The open sheet, if there is one.
pub(crate) fn sheet(model: &Model, send: &Callback<Msg>) -> Html {
    let Some(sheet) = model.choices.sheet else {
        return Html::default();
    };
    let lang = model.choices.lang;
    let (title, content) = match sheet {
        SheetKind::Shortcuts => (lang.text("shortcuts"), shortcuts_sheet(model, send)),
        SheetKind::History => (lang.text("history"), history_sheet(model, send)),
    };
    html! {
        <dialog id="keys-sheet" class="sheet" aria-labelledby="sheet-title"
            onclose={send_on_event(send, Msg::Sheet(None))} data-testid="sheet">
            <div class="sheet-head">
                <h2 id="sheet-title">{ title }</h2>
                <button type="button" aria-label={lang.text("close")} data-testid="close-sheet"
                    onclick={send_on_event(send, Msg::Sheet(None))}>{ "✕" }</button>
            </div>
            { content }
        </dialog>
    }
}

/// The list of shortcuts, the switch for the single-character ones, and the glossary.
fn shortcuts_sheet(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let is_enabled = model.choices.settings.shortcuts;
    let shortcuts = model.state().listed_shortcuts(effects::screen::is_full_screen());
    html! {
        <>
            <dl class="keys">
                { for shortcuts.iter().map(|ListedShortcut { keys, description_key }| html! {
                    <div>
                        <dt>{ for keys.iter().map(|key| html! { <kbd>{ *key }</kbd> }) }</dt>
                        <dd>{ lang.text(description_key) }</dd>
                    </div>
                }) }
            </dl>
            <button type="button" class={classes!("toggle", is_enabled.then_some("on"))}
                aria-pressed={is_enabled.to_string()} data-testid="shortcuts"
                onclick={send_on_event(
                    send, Msg::SetPreference(Preference::Shortcuts(!is_enabled))
                )}>
                <span aria-hidden="true">{ if is_enabled { "✓" } else { "✗" } }</span>
                { lang.text("shortcuts-one-character") }
            </button>
            <h3>{ lang.text("glossary") }</h3>
            <div class="glossary">
                { glossary::glossary_entries(lang, model.choices.mode == LayoutMode::Lab) }
            </div>
        </>
    }
}

/// The run's branches and bookmarks, the saved runs of other scenarios, and a download of all runs.
fn history_sheet(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let rows = model.state().branch_rows();
    let bookmarks = &model.runs.on_screen().bookmarks;
    let other_runs = model.runs.other_scenarios().concat();
    html! {
        <>
            <h3>{ lang.text("branches") }</h3>
            if rows.is_empty() {
                <p class="mute">{ lang.text("branches-none") }</p>
            }
            <ul class="branch-list">
                { for rows.iter().map(|row| branch_item(row, model, send)) }
            </ul>
            <h3>{ lang.text("bookmarks") }</h3>
            if bookmarks.is_empty() {
                <p class="mute">{ lang.text("bookmarks-none") }</p>
            }
            <ul class="bookmark-list">
                { for bookmarks.iter().map(|bookmark| bookmark_item(bookmark, lang, send)) }
            </ul>
            if !other_runs.is_empty() {
                <h3>{ lang.text("runs-of-other-scenarios") }</h3>
                <ul class="branch-list">
                    { for other_runs.into_iter().map(|run| other_run_item(run, lang, send)) }
                </ul>
            }
            <h3>{ lang.text("share-files") }</h3>
            <button type="button" data-testid="download-runs"
                onclick={send_on_event(send, Msg::Saving(SavingMsg::Download))}>
                { lang.text("runs-download") }
            </button>
        </>
    }
}

/// A saved run of another scenario. Its duration distinguishes it from runs with the same title.
fn other_run_item(run: &StoredRun, lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <li key={run.number} class="branch">
            <p class="branch-head">
                <span class="letter">{ run.number }</span>
                <strong>{ run.name(lang) }</strong>
                <span class="mute">{ Elapsed(run.record.until).to_string() }</span>
                { run_buttons(run.number, lang, send) }
            </p>
        </li>
    }
}

/// The buttons that show and remove the saved run with this number.
fn run_buttons(number: u32, lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <>
            <button type="button" data-testid={format!("switch-{number}")}
                onclick={send_on_event(send, Msg::Branch(BranchMsg::Switch(number)))}>
                { lang.text("branch-show") }
            </button>
            <button type="button" data-testid={format!("delete-{number}")}
                onclick={send_on_event(send, Msg::Branch(BranchMsg::Delete(number)))}>
                { lang.text("remove") }
            </button>
        </>
    }
}

/// A branch of the run: its name, its time span, its buttons unless it is shown, and its outcome.
fn branch_item(row: &BranchRow, model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let number = row.number;
    let span = format!("{} – {}", Elapsed(row.forks_at), Elapsed(row.ends_at));
    html! {
        <li key={number} class={classes!("branch", row.is_shown.then_some("on"))}>
            <p class="branch-head">
                <span class="letter">{ number }</span>
                <strong>{ &row.name }</strong><span class="mute">{ span }</span>
                if row.is_shown {
                    <span class="tag accent">{ lang.text("branch-shown") }</span>
                } else {
                    { run_buttons(number, lang, send) }
                }
            </p>
            { branch_outcome(row, model) }
        </li>
    }
}

/// Each cluster's health at the end of a branch. For a branch that is not on the screen, also how
/// it differs from the one that is.
fn branch_outcome(row: &BranchRow, model: &Model) -> Html {
    let lang = model.choices.lang;
    let Some(end) = model.runs.last_frame(row.number) else { return Html::default() };
    let Some(shown) = model.runs.on_screen().timeline().newest() else { return Html::default() };

    let names = model.state().branch_cluster_names(row.number);
    let line = |(cluster, text): (usize, String)| {
        html! { <p>{ cluster_prefix(&names, &[cluster]) }{ text }</p> }
    };
    let verdicts = end.clusters.iter().map(|view| Verdict::from_view(view).text(lang));
    html! {
        <>
            { for verdicts.enumerate().map(line) }
            if !row.is_shown {
                <div class="compared">
                    <p class="mute">{ lang.text("branch-compared") }</p>
                    { for describe_differences(end, shown, lang).into_iter().enumerate().map(line) }
                </div>
            }
        </>
    }
}

/// A bookmark: its time as a link to that moment, its editable name, and a button that removes it.
fn bookmark_item(bookmark: &Bookmark, lang: Lang, send: &Callback<Msg>) -> Html {
    let at = bookmark.at;
    let onchange = send.reform(move |event: Event| {
        Msg::Bookmark(BookmarkMsg::Rename(at, effects::target_value(&event)))
    });
    html! {
        <li key={at.0}>
            <button type="button" class="link"
                onclick={send_on_event(send, Msg::Seek(SeekTarget::Moment(at)))}>
                { Elapsed(at).to_string() }
            </button>
            <input type="text" value={bookmark.name.clone()} {onchange} maxlength="60"
                aria-label={lang.text("bookmark-name")}
                data-testid={format!("bookmark-name-{}", at.0)} />
            <button type="button"
                onclick={send_on_event(send, Msg::Bookmark(BookmarkMsg::Remove(at)))}>
                { lang.text("remove") }
            </button>
        </li>
    }
}
