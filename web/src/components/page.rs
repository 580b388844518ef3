//! The whole page, with its header and its notices. Playground, lab, course and embedded cluster
//! share one layout. Start at [`page`], which arranges the other parts of the screen.

mod failed_opening;
mod header;
mod lab_history;
mod notices;

use std::rc::Rc;

use figure::page_parts::screen::{Screen, screen};
use yew::{Callback, Html, MouseEvent, PointerEvent, classes, html};

use self::failed_opening::failed_opening;
use self::header::header;
use self::lab_history::LabHistory;
use self::notices::notices;
use super::drawer::drawer;
use super::guide::links::link_row;
use super::guide::release_comparison::release_comparison;
use super::guide::release_menu::release_menu;
use super::guide::{self, ending, tour};
use super::overlays::difference_search::search_dialog;
use super::overlays::glossary::Glossary;
use super::overlays::settings::{self, settings_sheet};
use super::overlays::share::share_dialog;
use super::overlays::{key_hint, overlays};
use super::panel::steps::{has_next_step_button, next_step_button};
use super::panel::{has_side_panel, instruments};
use super::picture::live_picture::SceneFeed;
use super::picture::{cluster_display, view_choices};
use super::time_bar::time_bar;
use super::wrappers::deferred::Deferred;
use super::wrappers::memo::memo;
use super::{classroom, send_if_some};
use crate::effects;
use page_model::Model;
use page_model::choices::menu::MenuMsg;
use page_model::choices::screen::LayoutMode;
use page_model::messages::Msg;

/// Arranges the header, the course's panel, the clusters, the side panel and the overlays. CSS
/// classes on the root tell the stylesheet which of them are present.
pub(crate) fn page(model: &Model, feed: &Rc<SceneFeed>, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let is_embedded = model.choices.mode == LayoutMode::Embed;
    let shows_run = model.state().activity().shows_run();
    let shows_cluster = shows_run && !model.state().activity().hides_cluster();
    let editor = model.choices.classroom.editor();
    let class = classes!(
        "app",
        is_embedded.then_some("embedded"),
        (has_side_panel(model) || editor.is_some()).then_some("with-panel"),
        model.runs.is_told_story().then_some("telling"),
        model.state().is_before_first_click().then_some("before-first-click"),
        model.choices.screen.story_frame.is_some().then_some("over-story"),
        model.state().activity().is_course().then_some("in-course"),
        model.choices.classroom.lesson().is_some().then_some("in-lesson"),
        (shows_cluster && model.runs.on_screen().replay_percent().is_some()).then_some("in-replay"),
        (!shows_cluster).then_some("without-cluster"),
    );
    // A press anywhere outside a dropdown or a note, such as a refusal, closes it.
    let has_note = model.choices.overlays.menu.as_ref().is_some_and(|menu| menu.note.is_some());
    let onpointerdown = send_if_some(send, move |event: PointerEvent| {
        effects::close_dropdown_outside(&event);
        has_note.then(|| MenuMsg::Close.into())
    });
    html! {
        <>
        <div {class} data-testid="live" {onpointerdown}>
            // In the course, that button is in the panel, which comes before the picture.
            if shows_run && !is_embedded && model.choices.classroom.page.is_none() {
                { skip_link(model) }
            }
            if !is_embedded { { header(model, send) } }
            { failed_opening(model, send) }
            { classroom::current_page(model, send) }
            if model.state().activity().hides_cluster() { { classroom::terminal(model, send) } }
            { screen(
                if shows_cluster { screen_rows(model, feed, send) } else { Screen::default() },
            ) }
            if has_side_panel(model) { { instruments(model, send) } }
            if let Some(editor) = editor { { classroom::editor_panel(model, editor, send) } }
            { overlays(model, send) }
            if matches!(model.choices.mode, LayoutMode::Playground | LayoutMode::Lab) {
                <LabHistory is_lab={model.choices.mode == LayoutMode::Lab} send={send.clone()} />
            }
            { search_dialog(model, send) }
            if !is_embedded {
                { share_dialog(model, send) }
                <Deferred after=2 content={Some(memo(settings_sheet, settings::Props {
                    lang,
                    settings: model.choices.settings.clone(),
                    send: send.clone(),
                }))} />
                <Deferred after=4 content={Some(html! {
                    <Glossary {lang} is_lab={model.choices.mode == LayoutMode::Lab} />
                })} />
            }
            <p class="unseen" role="status" data-testid="outcome">
                { for shows_cluster.then(|| announcement(model)) }
            </p>
            <div class="unseen" aria-hidden="true">{ fingerprints(model) }</div>
        </div>
        if shows_run && model.state().shows_comparison() { { release_comparison(model, send) } }
        if shows_run && model.state().shows_ending() { { ending::tour_ending(model, send) } }
        </>
    }
}

/// The first stop of the Tab key, which leads past the header and the picture to the filled button.
fn skip_link(model: &Model) -> Html {
    let onclick = |event: MouseEvent| {
        event.prevent_default();
        effects::screen::focus_filled_button();
    };
    let label = model.choices.lang.text("skip-to-action");
    html! { <a class="skip" href="#screen" {onclick}>{ label }</a> }
}

/// Each cluster's fingerprint (a hash of its run), which tests compare with the command line's.
fn fingerprints(model: &Model) -> Html {
    let codes = model.runs.frame.clusters.iter().enumerate().map(|(index, view)| {
        let id = format!("fingerprint-{index}");
        html! { <span data-testid={id}>{ format!("{:016x}", view.fingerprint) }</span> }
    });
    codes.collect()
}

/// The offered actions. In an incident, a button for its next step replaces the suggested action.
fn action_row(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <>
            if has_next_step_button(model) { { next_step_button(model, send) } }
            { guide::quick_actions(model, send) }
        </>
    }
}

/// The content of each row of the screen's layout. In the course there is no narrator's headline.
fn screen_rows(model: &Model, feed: &Rc<SceneFeed>, send: &Callback<Msg>) -> Screen {
    Screen {
        headline: if model.state().activity().is_course() {
            Html::default()
        } else {
            guide::headline(model)
        },
        sentence: guide::sentence(model, send),
        view: view_choices(model, send),
        notices: notices(model, send),
        scene: cluster_display(model, feed, send),
        drawer: html! { <>{ drawer(model, send) }{ key_hint(model) }</> },
        tour: tour::progress(model),
        actions: action_row(model, send),
        links: link_row(model, send),
        time: match model.choices.classroom.editor() {
            Some(editor) => classroom::acting_hint(model, editor),
            None => time_bar(model, send),
        },
        story_return: tour::story_return_link(model, send),
        releases: release_menu(model, send),
    }
}

/// The status that screen readers announce: each cluster's release and health. On the tour, the
/// narrator's text comes first, and a comparison has its large values in place of the health.
/// Empty during a replay.
fn announcement(model: &Model) -> String {
    if model.runs.current.is_replaying() {
        return String::new();
    }
    let sentence = |index: usize| {
        let lang = model.choices.lang;
        let verdict = model.runs.verdict(index);
        // The full reason has counts that change too often to be read out while the clock runs.
        let finding = if model.runs.playback.clock.is_playing() {
            verdict.reasons(lang).pop()
        } else {
            Some(verdict.finding_text(lang))
        };
        let finding = finding.map(|finding| format!(" ({finding})")).unwrap_or_default();
        format!(
            "{}: {}{finding}. ",
            model.state().cluster_name(index),
            view::judgement::health_text(verdict.health, lang)
        )
    };
    let verdicts: String = (0..model.runs.frame.clusters.len()).map(sentence).collect();
    if model.state().is_on_tour() {
        let outcome = model.shown.focus().spoken_values(model.state()).unwrap_or(verdicts);
        format!(
            "{} {} {outcome}",
            model.shown.narration().headline,
            model.shown.narration().sentence
        )
    } else {
        verdicts
    }
}
