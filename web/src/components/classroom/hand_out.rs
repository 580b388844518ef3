//! The first half of the trainer's page. The trainer chooses a *handout* (a course, a lesson or a
//! drill) and gets its link for the class, or assembles an own course from lessons.

use course::drill::{DrillKey, FINAL_DRILLS};
use course::{Course, Handout, OutlineEntry};
use text::text;
use yew::{Callback, Event, Html, InputEvent, html};

use super::class_scores::pass_mark_field;
use super::readiness::{add_drills_controls, added_drills};
use super::{dropdown, file_button};
use crate::components::links::link_field;
use crate::components::{send_if_some, send_on_event, send_on_single_click, with_inline_code};
use crate::effects;
use page_model::Model;
use page_model::choices::classroom::ClassroomMsg;
use page_model::choices::classroom::trainer::{HandoutChoice, TrainerMsg, TrainerPage, newer_text};
use page_model::messages::Msg;

/// The choice of the handout, its link, and the controls that import one from a link or a file.
pub(super) fn hand_out_section(model: &Model, trainer: &TrainerPage, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let link = trainer.link(&model.choices.share.page);
    let chosen = trainer.chosen(&model.choices.classroom.own_lessons);
    let choices = handout_choices(model, &chosen);
    let has_goals = trainer.own.as_ref().is_none_or(|own| own.has_goals);
    html! {
        <section oncopy={send_on_event(send, ClassroomMsg::KeepHandedOut.into())}>
            <h2>{ lang.text("trainer-hand-out") }</h2>
            <p>{ lang.text("trainer-hand-out-hint") }</p>
            <div class="button-row">
                { dropdown("hand-out", lang.text("trainer-what"), choices, &chosen,
                    send.reform(|choice| TrainerMsg::Choose(choice).into())) }
                <button type="button" data-testid="new-course"
                    onclick={send_on_event(send, TrainerMsg::NewCourse.into())}>
                    { lang.text("trainer-new-course") }
                </button>
            </div>
            if let Some(own) = &trainer.own {
                if let Handout::Course(course) = &own.handout {
                    { course_editor(model, trainer, course, &own.entries, send) }
                }
            }
            { added_drills(model, trainer) }
            <div class="button-row">
                if let Ok(link) = &link {
                    <button type="button" class="primary" data-testid="copy-class-link"
                        onclick={send_on_event(send, ClassroomMsg::Copy(link.clone()).into())}>
                        { lang.text("share-copy-link") }
                    </button>
                }
                if let (HandoutChoice::Own(id), true) = (&chosen, has_goals) {
                    <button type="button" data-testid="save-handout"
                        onclick={send_on_event(send, ClassroomMsg::Download(id.clone()).into())}>
                        { lang.text("overview-save") }
                    </button>
                }
            </div>
            { match &link {
                Ok(link) => link_field(model, link, "trainer-link"),
                Err(error) => html! { <p class="problem">{ error.get(lang) }</p> },
            } }
            { pass_mark_field(trainer, lang, send) }
            if has_goals { { scorm_fold(model, trainer) } }
            { import_controls(model, trainer, send) }
        </section>
    }
}

/// The command that packs the handout for a learning platform.
fn scorm_fold(model: &Model, trainer: &TrainerPage) -> Html {
    let lang = model.choices.lang;
    let hint_key = if trainer.own.is_some() { "trainer-scorm-own" } else { "trainer-scorm-hint" };
    html! {
        <details class="scorm" data-testid="scorm">
            <summary>{ lang.text("trainer-scorm") }</summary>
            if let Some(command) = trainer.scorm_command(&model.choices.classroom.own_lessons) {
                <p>{ lang.text(hint_key) }</p>
                <pre>{ command }</pre>
            } else {
                <p>{ lang.text("trainer-scorm-single") }</p>
            }
        </details>
    }
}

/// The controls that import an own lesson or course from a pasted link or from files, and the
/// reason if that has failed.
fn import_controls(model: &Model, trainer: &TrainerPage, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let on_paste = send
        .reform(|event: Event| TrainerMsg::OpenHandout(Ok(effects::target_value(&event))).into());
    let on_file = send.reform(|(_name, text)| TrainerMsg::OpenHandout(text).into());
    let allows_several = true;
    html! {
        <>
            <p>{ lang.text("trainer-own-hint") }</p>
            <div class="button-row">
                <input type="text" onchange={on_paste} data-testid="own-link"
                    aria-label={lang.text("trainer-own-link")}
                    placeholder={lang.text("trainer-own-link")} />
                { file_button(lang.text("editor-open"), "own-file", allows_several, on_file) }
                <a class="screen-link" href="?page=write">{ lang.text("editor-title") }</a>
            </div>
            if let Some(error) = &trainer.error {
                <p class="problem" role="alert" data-testid="own-refused">{ error.get(lang) }</p>
            }
        </>
    }
}

/// Everything that can be handed out, with its label: courses, then lessons, then drills.
fn handout_choices(model: &Model, chosen: &HandoutChoice) -> Vec<(HandoutChoice, String)> {
    let lang = model.choices.lang;
    let classroom = &model.choices.classroom;
    let mut choices = vec![(HandoutChoice::BuiltInCourse, text!(lang, "trainer-whole-course"))];
    for course in classroom.own_lessons.items().iter().filter(|item| item.is_course()) {
        let label = text!(lang, "trainer-course", title = course.title(lang));
        choices.push((HandoutChoice::Own(course.id.clone()), label));
    }
    choices.extend(lesson_choices(model));

    // The course's final drills, and then one more ticket: the chosen one, or else a random one.
    for (index, key) in FINAL_DRILLS.into_iter().enumerate() {
        choices.push((
            HandoutChoice::Drill(key),
            text!(lang, "oncall-final-place", place = index + 1),
        ));
    }
    let ticket = match chosen {
        HandoutChoice::Drill(key) if !FINAL_DRILLS.contains(key) => *key,
        _ => DrillKey::Ticket(classroom.stored.drill_seed),
    };
    choices.push((HandoutChoice::Drill(ticket), ticket.name(lang)));
    choices
}

/// The trainer's own lessons and then the built-in ones, each with its label.
fn lesson_choices(model: &Model) -> Vec<(HandoutChoice, String)> {
    let lang = model.choices.lang;
    let classroom = &model.choices.classroom;
    let own = classroom.own_lessons.items().iter().filter(|item| !item.is_course()).map(|item| {
        (
            HandoutChoice::Own(item.id.clone()),
            text!(lang, "trainer-own-lesson", title = item.title(lang)),
        )
    });
    // An `<option>` cannot show inline code, so the titles lose their backquotes.
    let built_in = classroom.parts.iter().flat_map(|part| &part.lessons).map(|lesson| {
        (HandoutChoice::Lesson(lesson.id.clone()), lesson.title.get(lang).replace('`', ""))
    });
    own.chain(built_in).collect()
}

/// Edits an own course: its title, its list of lessons, and a dropdown to add another lesson.
fn course_editor(
    model: &Model,
    trainer: &TrainerPage,
    course: &Course,
    entries: &[OutlineEntry],
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let oninput =
        send.reform(|event: InputEvent| TrainerMsg::SetTitle(effects::target_value(&event)).into());
    // The first option is a placeholder. It needs some value, and `BuiltInCourse` is no lesson.
    let mut choices = vec![(HandoutChoice::BuiltInCourse, text!(lang, "trainer-pick"))];
    choices.extend(lesson_choices(model));
    html! {
        <div class="own-course">
            <label class="field">
                { lang.text("trainer-course-title") }
                <input id="own-course-title" type="text" maxlength="80" {oninput}
                    value={course.title.clone()} data-testid="own-course-title" />
            </label>
            if !entries.is_empty() {
                <ol class="own-rows" data-testid="course-lessons">
                    { for entries.iter().enumerate().map(|(index, entry)| {
                        course_lesson_row(model, course, index, entry, send)
                    }) }
                </ol>
            }
            <div class="button-row">
                { dropdown("pick-lesson", lang.text("trainer-pick"), choices, &trainer.picked,
                    send.reform(|choice| TrainerMsg::Pick(choice).into())) }
                <button type="button" data-testid="add-lesson"
                    onclick={send_on_event(send, TrainerMsg::Add.into())}>
                    { lang.text("trainer-add") }
                </button>
            </div>
            { add_drills_controls(lang, send) }
        </div>
    }
}

/// The lesson at `index` of an own course, with buttons that update it to its newer text, move it
/// up or down, and remove it.
fn course_lesson_row(
    model: &Model,
    course: &Course,
    index: usize,
    entry: &OutlineEntry,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let title = entry.title.get(lang);
    // A button that swaps this lesson with the one at `target`. At either end of the list there is
    // no `target`, but the button stays in place, so that the keyboard's focus is not lost.
    let move_button = |name: &'static str, arrow: &str, label: String, target: Option<usize>| {
        let swap = move |_| {
            let target = target?;
            // The focus follows the lesson to the same button in its new row.
            let id_to_focus = format!("{name}-{target}");
            Some(TrainerMsg::Swap(index, target, id_to_focus).into())
        };
        html! {
            <button type="button" id={format!("{name}-{index}")} title={label.clone()}
                aria-label={label} aria-disabled={target.is_none().to_string()}
                onclick={send_if_some(send, swap)}>{ arrow }</button>
        }
    };
    let earlier = index.checked_sub(1);
    let later = if index + 1 < course.lessons.len() { Some(index + 1) } else { None };
    let remove = text!(lang, "trainer-take-out", title);
    let own_lessons = &model.choices.classroom.own_lessons;
    html! {
        <li>
            <span>
                { format!("{}. ", index + 1) }{ with_inline_code(title) }
                if !entry.causes.is_empty() {
                    { " " }
                    <small>{ text!(lang, "ready-causes", count = entry.causes.len()) }</small>
                }
            </span>
            <span class="button-row">
                if newer_text(&course.lessons[index], own_lessons).is_some() {
                    <button type="button" class="screen-link" data-testid="renew-lesson"
                        onclick={send_on_event(send, TrainerMsg::UpdateLesson(index).into())}>
                        { lang.text("trainer-renew") }
                    </button>
                }
                { move_button("earlier", "↑", text!(lang, "trainer-earlier", title), earlier) }
                { move_button("later", "↓", text!(lang, "trainer-later", title), later) }
                <button type="button" title={remove.clone()} aria-label={remove}
                    onclick={send_on_single_click(send, TrainerMsg::Remove(index).into())}>
                    { "×" }
                </button>
            </span>
        </li>
    }
}
