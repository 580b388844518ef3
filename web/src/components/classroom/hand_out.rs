//! The first half of the trainer's page: what is handed out, and the lessons of an own course.

use course::drill::{FINAL, Number};
use course::{Course, Entry, Handout};
use text::text;
use yew::{Callback, Event, Html, InputEvent, html};

use super::{file_button, link_field, select};
use crate::components::{sends, when, with_code};
use crate::effects;
use crate::model::classroom::trainer::{Choice, Trainer, TrainerMsg, newer_text};
use crate::model::{ClassroomMsg, Model, Msg};

pub(super) fn hand_out(model: &Model, trainer: &Trainer, send: &Callback<Msg>) -> Html {
    let (lang, room, link) = (model.lang, &model.classroom, trainer.link(&model.share.page));
    let mut choices = vec![(Choice::All, text!(lang, "trainer-whole-course"))];
    let courses = room.shelf.items().iter().filter(|item| item.is_course());
    choices.extend(courses.map(|item| {
        (Choice::Own(item.id.clone()), text!(lang, "trainer-course", title = item.title(lang)))
    }));
    choices.extend(lessons(model));
    choices.extend(FINAL.into_iter().zip(1..).map(|(number, place): (_, usize)| {
        (Choice::Drill(number), text!(lang, "oncall-final-place", place))
    }));
    let unseen = Number::Ticket(room.memory.seed);
    choices.push((Choice::Drill(unseen), unseen.name(lang)));
    let chosen = trainer.chosen(&room.shelf);
    let pasted = send.reform(|event: Event| TrainerMsg::Own(Ok(effects::value_of(&event))).into());
    let opened = send.reform(|(_, text)| TrainerMsg::Own(text).into());
    html! {
        <section>
            <h2>{ lang.text("trainer-hand-out") }</h2>
            <p>{ lang.text("trainer-hand-out-hint") }</p>
            <div class="button-row">
                { select("hand-out", lang.text("trainer-what"), choices, &chosen,
                    send.reform(|choice| TrainerMsg::Choose(choice).into())) }
                <button type="button" data-testid="new-course"
                    onclick={sends(send, TrainerMsg::NewCourse.into())}>
                    { lang.text("trainer-new-course") }
                </button>
            </div>
            if let Some(own) = &trainer.own {
                if let Handout::Course(course) = &own.handout {
                    { order(model, trainer, course, &own.entries, send) }
                }
            }
            <div class="button-row">
                if let Ok(link) = &link {
                    <button type="button" class="primary" data-testid="copy-class-link"
                        onclick={sends(send, ClassroomMsg::Copy(link.clone()).into())}>
                        { lang.text("share-copy-link") }
                    </button>
                }
                if let Choice::Own(id) = &chosen {
                    <button type="button" data-testid="save-handout"
                        onclick={sends(send, ClassroomMsg::Download(id.clone()).into())}>
                        { lang.text("overview-save") }
                    </button>
                }
            </div>
            { match &link {
                Ok(link) => link_field(model, link, "trainer-link"),
                Err(why) => html! { <p class="problem">{ why.get(lang) }</p> },
            } }
            <p>{ lang.text("trainer-own-hint") }</p>
            <div class="button-row">
                <input type="text" onchange={pasted} data-testid="own-link"
                    aria-label={lang.text("trainer-own-link")}
                    placeholder={lang.text("trainer-own-link")} />
                { file_button(lang.text("editor-open"), "own-file", true, opened) }
                <a class="screen-link" href="?page=write">{ lang.text("editor-title") }</a>
            </div>
            if let Some(why) = &trainer.refused {
                <p class="problem" role="alert" data-testid="own-refused">{ why.get(lang) }</p>
            }
        </section>
    }
}

/// The own lessons, and then the built-in ones.
fn lessons(model: &Model) -> Vec<(Choice, String)> {
    let (lang, room) = (model.lang, &model.classroom);
    let own = room.shelf.items().iter().filter(|item| !item.is_course()).map(|item| {
        (Choice::Own(item.id.clone()), text!(lang, "trainer-own-lesson", title = item.title(lang)))
    });
    let built_in = room.parts.iter().flat_map(|part| &part.lessons);
    let built_in =
        built_in.map(|it| (Choice::Lesson(it.id.clone()), it.title.get(lang).replace('`', "")));
    own.chain(built_in).collect()
}

/// The course's title, and its lessons with the buttons that order them.
fn order(
    model: &Model,
    trainer: &Trainer,
    course: &Course,
    entries: &[Entry],
    send: &Callback<Msg>,
) -> Html {
    let lang = model.lang;
    let oninput =
        send.reform(|event: InputEvent| TrainerMsg::Title(effects::value_of(&event)).into());
    let mut choices = vec![(Choice::All, text!(lang, "trainer-pick"))];
    choices.extend(lessons(model));
    html! {
        <div class="own-course">
            <label class="field">
                { lang.text("trainer-course-title") }
                <input id="own-course-title" type="text" maxlength="80" {oninput}
                    value={course.title.clone()} data-testid="own-course-title" />
            </label>
            if !entries.is_empty() {
                <ol class="own-rows" data-testid="course-lessons">
                    { for entries.iter().enumerate().map(|(at, it)| {
                        lesson(model, course, at, it, send)
                    }) }
                </ol>
            }
            <div class="button-row">
                { select("pick-lesson", lang.text("trainer-pick"), choices, &trainer.picked,
                    send.reform(|choice| TrainerMsg::Pick(choice).into())) }
                <button type="button" data-testid="add-lesson"
                    onclick={sends(send, TrainerMsg::Add.into())}>
                    { lang.text("trainer-add") }
                </button>
            </div>
        </div>
    }
}

fn lesson(model: &Model, course: &Course, at: usize, entry: &Entry, send: &Callback<Msg>) -> Html {
    let (lang, title) = (model.lang, entry.title.get(model.lang));
    // At either end the button stays, so that the keyboard keeps its place.
    let mover = |name: &'static str, sign: &'static str, label: String, to: Option<usize>| {
        let swap = move |_| Some(TrainerMsg::Swap(at, to?, format!("{name}-{}", to?)).into());
        html! {
            <button type="button" id={format!("{name}-{at}")} title={label.clone()}
                aria-label={label} aria-disabled={to.is_none().to_string()}
                onclick={when(send, swap)}>{ sign }</button>
        }
    };
    let later = if at + 1 < course.lessons.len() { Some(at + 1) } else { None };
    let remove = text!(lang, "trainer-take-out", title);
    html! {
        <li>
            <span>{ format!("{}. ", at + 1) }{ with_code(title) }</span>
            <span class="button-row">
                if newer_text(&course.lessons[at], &model.classroom.shelf).is_some() {
                    <button type="button" class="screen-link" data-testid="renew-lesson"
                        onclick={sends(send, TrainerMsg::Renew(at).into())}>
                        { lang.text("trainer-renew") }
                    </button>
                }
                { mover("earlier", "↑", text!(lang, "trainer-earlier", title), at.checked_sub(1)) }
                { mover("later", "↓", text!(lang, "trainer-later", title), later) }
                <button type="button" title={remove.clone()} aria-label={remove}
                    onclick={sends(send, TrainerMsg::Remove(at).into())}>{ "×" }</button>
            </span>
        </li>
    }
}
