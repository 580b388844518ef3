//! The pages of the course (overview, lesson, drill, trainer's page and editor), and the parts that
//! they share. `current_page` chooses the page; start there, and then read `lesson`.

mod cards;
mod checklist;
mod class_grid;
mod class_results;
mod class_scores;
mod dealing;
mod debrief;
mod drill;
mod editor;
mod hand_in_all;
mod hand_out;
mod lesson;
mod lesson_outline;
mod lesson_step;
mod overview;
mod progress;
mod own_lessons;
mod readiness;
mod trainer;

use std::fmt::Debug;

use yew::{Callback, Event, Html, html};

use super::links::can_link_to_site;
use super::overlays::glossary;
use crate::effects::{self, share as files};
pub(super) use drill::terminal;
pub(super) use editor::{acting_hint, editor_panel};
use page_model::Model;
use page_model::choices::classroom::CoursePage;
use page_model::choices::file::FileText;
use page_model::messages::Msg;

/// The course's open page, if there is one.
pub(super) fn current_page(model: &Model, send: &Callback<Msg>) -> Html {
    match &model.choices.classroom.page {
        // The editor's panel follows the picture.
        None | Some(CoursePage::Editor(_)) => Html::default(),
        Some(CoursePage::Overview) => overview::overview(model, send),
        Some(CoursePage::Cards(cards)) => cards::cards_page(model, cards),
        Some(CoursePage::NamePrompt) => progress::name_page(model, send),
        Some(CoursePage::Lesson(lesson)) => lesson::lesson_panel(model, lesson, send),
        Some(CoursePage::Dealing(state)) => dealing::dealing_page(model, state),
        Some(CoursePage::Drill(drill_state)) => drill::drill_panel(model, drill_state, send),
        Some(CoursePage::Trainer(trainer)) => trainer::trainer_page(model, trainer, send),
    }
}

fn glossary_button(model: &Model) -> Html {
    html! {
        <button type="button" class="screen-link" popovertarget={glossary::POPOVER_ID}>
            { model.choices.lang.text("glossary") }
        </button>
    }
}

/// Why an address or a file could not be opened, and warnings about data that was not stored.
fn problems(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <>
            if let Some(problem) = &model.choices.classroom.error {
                <p class="problem" role="alert" data-testid="course-problem">
                    { problem.get(model.choices.lang) }
                </p>
            }
            { progress::warnings(model, send) }
            { own_lessons::warnings(model, send) }
        </>
    }
}

/// Explains why the student's last run of a lesson or drill is not continued, and links to it.
fn earlier_run_notice(model: &Model) -> Html {
    let Some(link) = &model.choices.classroom.earlier_version_link else { return Html::default() };
    html! {
        <p class="earlier-run" role="status" data-testid="earlier-run">
            { model.choices.lang.text("lesson-changed") }{ " " }
            if can_link_to_site(model) {
                <a href={format!("{}#{link}", model.state().lab_address())}
                    target="_blank" rel="noopener">
                    { model.choices.lang.text("lesson-earlier-run") }
                </a>
            }
        </p>
    }
}

/// A `<select>` of `choices`, each a value with its label. An option's key changes when it becomes
/// selected or unselected, so that Yew recreates it: a browser ignores the `selected` attribute of
/// an option that the user has once picked.
fn dropdown<T: Clone + Debug + PartialEq + 'static>(
    id: &'static str,
    label: &'static str,
    choices: Vec<(T, String)>,
    chosen: &T,
    on_choose: Callback<T>,
) -> Html {
    // A browser ignores `selected` on an option that stays while the one that the user has picked
    // goes. So the keys change with the list too, and Yew creates the options anew.
    let count = choices.len();
    let options = choices.iter().enumerate().map(|(index, (choice, name))| {
        let selected = choice == chosen;
        let key = format!("{choice:?} {selected} {count}");
        html! {
            <option {key} value={index.to_string()} {selected}>
                { name.clone() }
            </option>
        }
    });
    let options: Html = options.collect();

    let onchange = move |event: Event| {
        let index = effects::target_value(&event).parse::<usize>().ok();
        if let Some((choice, _)) = index.and_then(|index| choices.get(index)) {
            on_choose.emit(choice.clone());
        }
    };
    html! { <select {id} {onchange} aria-label={label} data-testid={id}>{ options }</select> }
}

/// A button that opens the file picker. `on_read` gets the name and the text of each chosen file.
fn file_button(
    label: &'static str,
    id: &'static str,
    multiple: bool,
    on_read: Callback<(String, FileText)>,
) -> Html {
    let onchange = move |event: Event| {
        let on_read = on_read.clone();
        files::read_files(&event, move |name, text| on_read.emit((name, text)));
    };
    html! {
        <label class="file-button">
            { label }
            <input type="file" accept=".scn,.txt,text/plain" {multiple} {onchange}
                data-testid={id} />
        </label>
    }
}
