//! The dialog that produces the HTML or Markdown for embedding a story or a run in another site.
//! `embed-dialog.js` opens it and fills in the code.

use figure::page_parts::terms;
use figure::{FrameHeights, Story};
use text::Lang;
use view::guide::ActionKind;
use yew::{Html, html};

use super::context::PageContext;
use super::paths::story_path;

/// The values of the URL parameter `actions`, each with the text key of its label.
const ACTIONS: [(ActionKind, &str); 8] = [
    (ActionKind::Switch, "embedding-action-switch"),
    (ActionKind::Fail, "embedding-action-fail"),
    (ActionKind::Recovery, "embedding-action-recovery"),
    (ActionKind::Tiflash, "embedding-action-tiflash"),
    (ActionKind::Scale, "embedding-action-scale"),
    (ActionKind::Write, "embedding-action-write"),
    (ActionKind::Pd, "embedding-action-pd"),
    (ActionKind::Region, "embedding-action-region"),
];

/// All values of the parameter `actions`, for the scripts that check it.
pub(crate) fn action_names() -> String {
    ACTIONS.map(|(kind, _)| kind.name()).join(",")
}

/// A story's dialog with its script. The reader chooses the step, the language, and the release for
/// a frame that has room for only one.
pub(crate) fn story_dialog(story: &Story, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let numbered_steps = story.steps.iter().zip(story.step_numbers());
    let steps = numbered_steps.enumerate().map(|(index, (step, number))| {
        (number.to_string(), format!("{}. {}", index + 1, step.title.get(lang)))
    });
    let languages = [lang, lang.other()];
    let languages = languages
        .map(|language| (language.tag()[..2].to_owned(), language.native_name().to_owned()));
    // An empty value stands for the default, the story's first release.
    let releases = story.releases.pair().map(|[first, second]| {
        let options = [("", first), ("1", second)];
        options.map(|(value, release)| {
            (value.to_owned(), figure::release_label_in(&story.scenario, release, lang))
        })
    });

    let choices = html! {
        <>
            { select("step", lang.text("embedding-step"), steps) }
            { select("lang", lang.text("embedding-language"), languages) }
            if let Some(releases) = releases {
                { select("side", lang.text("embedding-side"), releases) }
            }
        </>
    };
    html! {
        <>
            { dialog(choices, FrameHeights::from_story(story), lang, place.address) }
            <script type="module" src={place.asset("embed-dialog.js")}></script>
        </>
    }
}

/// The button that opens a story's dialog. It is hidden until the dialog's script has loaded.
pub(crate) fn button(story: &Story, lang: Lang) -> Html {
    html! {
        <button type="button" hidden=true aria-haspopup="dialog" data-embed={story.id.clone()}
            data-page={story_path(&story.scenario)}
            data-en={story.title.get(Lang::En).to_owned()}
            data-zh={story.title.get(Lang::Zh).to_owned()}>
            { lang.text("embedding-open") }
        </button>
    }
}

/// The dialog for a run, which the app's Share dialog opens.
pub(crate) fn run_dialog(lang: Lang, address: Option<&str>) -> Html {
    let starts = [("", "embedding-start-moment"), ("healthy", "embedding-start-healthy")];
    let choices = html! {
        <>
            // The picture is drawn in the language of the page.
            <input type="hidden" name="lang" value={&lang.tag()[..2]} />
            { select("start", lang.text("embedding-start"), translated(starts, lang)) }
            { checkbox("poster", "1", lang.text("embedding-poster")) }
        </>
    };
    dialog(choices, FrameHeights::USUAL, lang, address)
}

/// The dialog as a `<template>`: the caller's `choices`, the options common to stories and runs, a
/// preview, and the code to copy. `address` is the site's public URL, if known.
fn dialog(choices: Html, heights: FrameHeights, lang: Lang, address: Option<&str>) -> Html {
    let themes = [
        ("", "embedding-theme-system"),
        ("light", "embedding-theme-light"),
        ("dark", "embedding-theme-dark"),
    ];
    let actions = ACTIONS.map(|(kind, key)| checkbox("actions", kind.name(), lang.text(key)));
    let columns = [("wide", "embedding-column-wide"), ("narrow", "embedding-column-narrow")];
    html! {
        <template data-embed-dialog={lang.tag()}>
            <dialog class="embed-dialog" aria-label={lang.text("embedding-title")}
                data-address={address.map(str::to_owned)} data-wide={heights.wide.to_string()}
                data-narrow={heights.narrow.to_string()}>
                <form method="dialog">
                    <h2>{ lang.text("embedding-title") }</h2>
                    <button>{ lang.text("close") }</button>
                    { local_address_note(lang) }
                </form>
                <form class="embed-choices">
                    { choices }
                    { select("theme", lang.text("embedding-theme"), translated(themes, lang)) }
                    { select("column", lang.text("embedding-column"), translated(columns, lang)) }
                    <fieldset>
                        <legend>{ lang.text("embedding-actions") }</legend>
                        { for actions }
                    </fieldset>
                </form>
                <iframe title={lang.text("embedding-preview")} height={heights.wide.to_string()}>
                </iframe>
                <div class="embed-codes">
                    { code_box("html", lang.text("embedding-html"), lang) }
                    { code_box("markdown", lang.text("embedding-markdown"), lang) }
                </div>
            </dialog>
        </template>
    }
}

/// The warning for a site that runs on the author's computer. The script shows it with one of its
/// two offers: it can pack a link, but not a story's static page.
fn local_address_note(lang: Lang) -> Html {
    html! {
        <div class="embed-local" role="note" hidden=true>
            <p><b>{ lang.text("embedding-local") }</b>{ " " }{ lang.text("embedding-publish") }</p>
            <p data-offer="command">{ terms::with_code(lang.text("embedding-file-command")) }</p>
            <p data-offer="file">
                <button type="button">{ lang.text("editor-save-html") }</button>
                <output data-failed={lang.text("download-failed")}></output>
            </p>
        </div>
    }
}

/// Turns (value, text key) pairs into the (value, label) pairs for [`select`].
fn translated<const N: usize>(
    options: [(&str, &'static str); N],
    lang: Lang,
) -> [(String, String); N] {
    options.map(|(value, key)| (value.to_owned(), lang.text(key).to_owned()))
}

/// A labelled drop-down list of (value, label) options.
fn select(
    name: &'static str,
    label: &'static str,
    options: impl IntoIterator<Item = (String, String)>,
) -> Html {
    let option = |(value, shown): (String, String)| html! { <option {value}>{ shown }</option> };
    html! {
        <label>{ label }<select {name}>{ for options.into_iter().map(option) }</select></label>
    }
}

fn checkbox(name: &'static str, value: &'static str, label: &'static str) -> Html {
    html! { <label><input type="checkbox" {name} {value} checked=true />{ label }</label> }
}

/// A read-only text area for generated code, with a button to copy it.
fn code_box(name: &'static str, label: &'static str, lang: Lang) -> Html {
    html! {
        <div>
            <label>{ label }<textarea {name} readonly=true rows="3" /></label>
            <button type="button">{ lang.text("plan-page-copy") }</button>
            <output data-copied={lang.text("plan-page-copied")}
                data-failed={lang.text("site-not-copied")}></output>
        </div>
    }
}
