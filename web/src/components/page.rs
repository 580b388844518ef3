//! The whole page. Playground, lab, course and embedded cluster share one layout.

use std::rc::Rc;

use figure::header::folder;
use figure::screen::{ClusterPanel, Screen, legend, screen};
use view::guide::Allowed;
use yew::{Callback, Html, classes, html};

use super::above::above;
use super::deferred::Deferred;
use super::header::header;
use super::instruments::{has_panel, instruments};
use super::live_picture::DotFeed;
use super::notices::notices;
use super::settings::settings;
use super::share::share_dialog;
use super::steps::next_button;
use super::term::Glossary;
use super::time_bar::time_bar;
use super::world::{has_heading, release_choice, release_name, switch, world};
use super::{classroom, guide, heat, sends};
use crate::model::{Mode, Model, Msg, ScreenMsg, ViewForm};

/// The page as the model has it.
pub(crate) fn page(model: &Model, feed: &Rc<DotFeed>, send: &Callback<Msg>) -> Html {
    let (lang, is_embedded) = (model.lang, model.mode == Mode::Embed);
    let shows_cluster = model.shows_run() && !model.is_concealed();
    let class = classes!(
        "app",
        is_embedded.then_some("embedded"),
        has_panel(model).then_some("with-panel"),
        model.has_switch().then_some("with-switch"),
        model.is_in_course().then_some("in-course"),
        (!shows_cluster).then_some("without-cluster"),
    );
    html! {
        <div {class} data-testid="live">
            // A lesson may be in the fragment, which this link would replace.
            if !is_embedded && !model.is_in_course() {
                <a class="skip" href="#screen">{ lang.text("skip-to-clusters") }</a>
            }
            if !is_embedded { { header(model, send) } }
            { classroom::content(model, send) }
            if model.is_concealed() { { classroom::terminal(model, send) } }
            { screen(if shows_cluster { rows(model, feed, send) } else { empty_rows() }) }
            if has_panel(model) { { instruments(model, send) } }
            { above(model, send) }
            if !is_embedded {
                { share_dialog(model, send) }
                { settings(model, send) }
                <Deferred may_wait={false} after=4>
                    <Glossary {lang} is_lab={model.mode == Mode::Lab} />
                </Deferred>
            }
            <p class="unseen" role="status" data-testid="outcome">
                { for shows_cluster.then(|| announcement(model)) }
            </p>
            <div class="unseen" aria-hidden="true">{ fingerprints(model) }</div>
        </div>
    }
}

/// The screen is hidden, but keeps the picture's box, whose size the app observes from the start.
fn empty_rows() -> Screen {
    Screen { clusters: vec![ClusterPanel::default()], ..Screen::default() }
}

/// Equal runs have equal fingerprints, which tests compare with those of the command line.
fn fingerprints(model: &Model) -> Html {
    let codes = model.frame.worlds.iter().enumerate().map(|(index, view)| {
        let id = format!("fingerprint-{index}");
        html! { <code data-testid={id}>{ format!("{:016x}", view.fingerprint) }</code> }
    });
    codes.collect()
}

/// The offered actions. In an incident, its next step takes the place of the suggestion.
fn actions(model: &Model, send: &Callback<Msg>) -> Html {
    let has_button = matches!(model.mode, Mode::Playground | Mode::Lab);
    let is_exercise = model.frame.worlds.len() == 1 && model.shows_exercise();
    html! {
        <>
            if model.has_course() && has_button && !is_exercise {
                { next_button(model, send) }
            }
            { guide::actions(model, send) }
        </>
    }
}

fn rows(model: &Model, feed: &Rc<DotFeed>, send: &Callback<Msg>) -> Screen {
    let shown = model.shown_worlds();
    let pictures: Vec<_> = shown.iter().filter_map(|it| Some(&**model.picture(*it)?)).collect();
    Screen {
        headline: if model.is_in_course() { Html::default() } else { guide::headline(model) },
        notices: notices(model, send),
        switch: switch(model, send),
        clusters: shown.iter().map(|index| world(model, *index, feed, send)).collect(),
        legend: match model.view_form() {
            ViewForm::Picture => legend(&pictures, model.lang),
            ViewForm::Heat => heat::legend(model.lang),
            ViewForm::Table => Html::default(),
        },
        actions: actions(model, send),
        links: links(model, send),
        time: time_bar(model, send),
    }
}

/// The links to the start, to the story, and into the lab or out of it.
fn links(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, root) = (model.lang, model.screen.root.as_deref());
    let (key, msg, is_open) = match model.mode {
        Mode::Playground => ("lab-open", ScreenMsg::ToggleLab, Some("false")),
        Mode::Lab => ("lab-close", ScreenMsg::ToggleLab, Some("true")),
        Mode::Course if root.is_some() => ("lab-open", ScreenMsg::OpenInLab, None),
        Mode::Embed if root.is_some() && model.allowed == Allowed::default() => {
            ("lab-open", ScreenMsg::OpenInLab, None)
        }
        Mode::Course | Mode::Embed => return Html::default(),
    };
    let story =
        model.screen.story.as_ref().filter(|_| model.mode != Mode::Embed && model.is_playground());
    html! {
        <>
            if !has_heading(model) { { release_choice(model, model.shown_worlds()[0], send) } }
            if model.mode == Mode::Lab || model.mode == Mode::Playground && model.can_undo() {
                <button type="button" class="screen-link" data-testid="restart"
                    onclick={sends(send, Msg::Restart)}>{ lang.text("start-again") }</button>
            }
            if let Some((root, story)) = root.zip(story) {
                <a class="screen-link" data-testid="open-story"
                    href={format!("{root}{}incidents/{story}.html", folder(lang))}>
                    { lang.text("lab-story") }
                </a>
            }
            <button type="button" class="screen-link" data-testid="toggle-lab"
                aria-expanded={is_open} onclick={sends(send, msg.into())}>
                { lang.text(key) }
            </button>
        </>
    }
}

/// The verdicts for screen readers. Findings contain counts that change too often to be read out
/// while time passes.
fn announcement(model: &Model) -> String {
    if model.runs.shown.is_replaying() {
        return String::new();
    }
    let sentence = |index: usize| {
        let (lang, verdict) = (model.lang, model.guide.verdict(index));
        let is_paused = !model.playback.clock.is_playing();
        let finding =
            if is_paused { format!("{}. ", verdict.finding(lang)) } else { String::new() };
        format!(
            "{}: {}. {finding}",
            release_name(model, index),
            view::guide::health_text(verdict.health, lang)
        )
    };
    (0..model.frame.worlds.len()).map(sentence).collect()
}
