//! The overview, the first page of the built-in course or of a trainer's own course. A *drill* is
//! an on-call exercise, in which the student gets a ticket and has to find the cause.

use course::drill::{DrillKey, FINAL_DRILLS};
use course::{Drill, OutlineEntry, ProgressStatus};
use figure::page_parts::header::{INTRODUCTION_PAGE, language_folder};
use text::text;
use yew::{Callback, Html, classes, html};

use super::hand_in_all::hand_in_panel;
use super::progress::{self, student_line};
use super::{own_lessons, problems};
use crate::components::links::introduction_root;
use crate::components::platform::score_text;
use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::hand_in_all::HandInAllMsg;
use page_model::messages::Msg;

/// The lessons by part, with the student's progress. The built-in course also has the introduction,
/// the drills, the trainer's links and the own lessons.
pub(super) fn overview(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let classroom = &model.choices.classroom;
    let parts = &classroom.parts;
    let (title, intro) = if classroom.is_own_course {
        // An own course has a single part, which carries the course's title.
        (parts[0].title.get(lang), lang.text("own-course-intro"))
    } else {
        (lang.text("overview-title"), lang.text("course-intro"))
    };
    // An own course's introduction is about its link and handing in, which a platform replaces.
    let has_intro = !classroom.is_own_course || !classroom.is_on_platform();
    let is_on_site = !classroom.is_own_course && classroom.package.is_none();
    // The lessons are numbered through all parts.
    let mut numbers = 1..;
    html! {
        <main class="course-page overview">
            <h1 id="course-title" tabindex="-1">{ title }</h1>
            if is_on_site { { introduction_link(model) } }
            if has_intro { <p class="lead">{ intro }</p> }
            { problems(model, send) }
            { continue_row(model, send) }
            { platform_score(model) }
            { hand_in_panel(model, send) }
            <div class="parts">
                { for parts.iter().map(|part| html! {
                    <section>
                        if !classroom.is_own_course { <h2>{ part.title.get(lang) }</h2> }
                        <ol>{ for part.lessons.iter().zip(&mut numbers).map(|(entry, number)| {
                            lesson_item(model, entry, number)
                        }) }</ol>
                    </section>
                }) }
            </div>
            if !classroom.is_own_course {
                <div class="parts">{ final_drills(model) }{ practice_drills(model) }</div>
            }
            <div class="parts boxed">
                if !classroom.is_on_platform() {
                    { progress::progress_section(model, send) }
                }
                if is_on_site { { trainer_links(model) } }
            </div>
            if is_on_site { { own_lessons::own_lessons_section(model, send) } }
        </main>
    }
}

/// The link that starts or continues the course, the count of solved lessons, and the student.
fn continue_row(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let classroom = &model.choices.classroom;
    let progress = classroom.students.progress();
    let lessons = classroom.parts.iter().flat_map(|part| &part.lessons);
    let statuses: Vec<ProgressStatus> = lessons.map(|entry| progress.entry_status(entry)).collect();
    let solved = statuses.iter().filter(|status| **status == ProgressStatus::Solved).count();
    let is_new = statuses.iter().all(|status| *status == ProgressStatus::New);
    html! {
        <div class="button-row">
            if let Some(next) = progress.next_lesson(&classroom.parts) {
                <a class="go-on" href={classroom.href(Some(&next.id))} data-testid="continue">
                    { match is_new {
                        true => lang.text("overview-start").to_owned(),
                        false => text!(lang, "overview-continue", title = next.title.get(lang)),
                    } }
                </a>
            }
            <span data-testid="progress">
                { text!(lang, "overview-solved", solved, all = statuses.len()) }
            </span>
            <button type="button" class="screen-link" data-testid="hand-in-all"
                onclick={send_on_event(send, HandInAllMsg::Start.into())}>
                { lang.text("handin-all") }
            </button>
            <a class="screen-link" href={classroom.cards_href()} data-testid="cards">
                { lang.text("cards-title") }
            </a>
            { student_line(model, send) }
        </div>
    }
}

/// The result that a learning platform records, and what counts for it.
fn platform_score(model: &Model) -> Html {
    let lang = model.choices.lang;
    let Some(score) = model.choices.classroom.platform_score() else { return Html::default() };
    html! {
        <p class="own-note">
            <strong data-testid="platform-score">{ score_text(score, lang) }</strong>
            if !model.choices.classroom.is_without_credit() {
                <br />{ lang.text("platform-rule") }
            }
        </p>
    }
}

/// A lesson's link and opening sentence, with the student's status or else its duration.
fn lesson_item(model: &Model, entry: &OutlineEntry, number: usize) -> Html {
    let lang = model.choices.lang;
    let progress = model.choices.classroom.students.progress();
    let status = progress.entry_status(entry);
    let passed = progress.cause_statuses(entry).filter(|status| status.is_solved()).count();
    let (sign, status_key) = match status {
        ProgressStatus::New => (number.to_string(), None),
        ProgressStatus::Begun | ProgressStatus::Shown => {
            (number.to_string(), Some("overview-begun"))
        }
        ProgressStatus::Played => (number.to_string(), Some("overview-played")),
        ProgressStatus::Assisted => (number.to_string(), Some("overview-assisted")),
        ProgressStatus::Solved => ("✓".to_owned(), Some("overview-done")),
    };
    html! {
        <li class={classes!((status == ProgressStatus::Solved).then_some("done"))}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <a href={model.choices.classroom.href(Some(&entry.id))}>{ entry.title.get(lang) }</a>
            <small>
                if !entry.causes.is_empty() {
                    { text!(lang, "ready-causes-passed", passed, all = entry.causes.len()) }
                } else if let Some(status_key) = status_key {
                    { lang.text(status_key) }
                // A lesson that states no duration has 0 minutes.
                } else if entry.minutes != 0 {
                    { text!(lang, "overview-minutes", count = entry.minutes) }
                }
            </small>
            <p>{ with_inline_code(entry.opening.get(lang)) }</p>
        </li>
    }
}

/// The drills that end the course, each with its ticket's title and the student's result.
fn final_drills(model: &Model) -> Html {
    let lang = model.choices.lang;
    let progress = model.choices.classroom.students.progress();
    let drills = FINAL_DRILLS.into_iter().zip(1_usize..);
    let items = drills.map(|(key, position)| drill_item(model, key, position));

    let solved =
        FINAL_DRILLS.iter().filter(|key| progress.drill(**key) == ProgressStatus::Solved).count();
    html! {
        <section data-testid="final-drills">
            <h2>{ lang.text("oncall-final") }</h2>
            <ol>{ for items }</ol>
            <p class="mute">
                { text!(lang, "oncall-final-solved", solved, all = FINAL_DRILLS.len()) }
            </p>
        </section>
    }
}

/// A link to the final drill at `position` (counted from 1), with the student's result in it.
fn drill_item(model: &Model, key: DrillKey, position: usize) -> Html {
    let lang = model.choices.lang;
    let status = model.choices.classroom.students.progress().drill(key);
    let (sign, status_key) = match status {
        ProgressStatus::New | ProgressStatus::Begun => (position.to_string(), None),
        // A drill whose solution was shown or played has ended without the student solving it.
        ProgressStatus::Shown | ProgressStatus::Played => {
            (position.to_string(), Some("overview-failed"))
        }
        ProgressStatus::Assisted => (position.to_string(), Some("overview-second-attempt")),
        ProgressStatus::Solved => ("✓".to_owned(), Some("overview-done")),
    };
    let title = Drill::new(key).and_then(|drill| drill.scenario.exercise).unwrap_or_default().title;
    html! {
        <li class={classes!((status == ProgressStatus::Solved).then_some("done"))}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <a href={key.to_query()}>{ title.get(lang) }</a>
            <small>{ for status_key.map(|key| lang.text(key)) }</small>
        </li>
    }
}

/// The link to a new drill, and how many of the drills so far the student has solved.
fn practice_drills(model: &Model) -> Html {
    let lang = model.choices.lang;
    let progress = model.choices.classroom.students.progress();
    let all = progress.drills().count();
    let solved = progress.drills().filter(|(_, status)| *status == ProgressStatus::Solved).count();
    html! {
        <section>
            <h2>{ lang.text("oncall-title") }</h2>
            <p>{ lang.text("oncall-intro") }</p>
            <div class="button-row">
                <a class="go-on"
                    href={DrillKey::Ticket(model.choices.classroom.stored.drill_seed).to_query()}
                    data-testid="drill">
                    { lang.text("oncall-start") }
                </a>
                if all > 0 { <span>{ text!(lang, "overview-solved", solved, all) }</span> }
            </div>
        </section>
    }
}

/// The section for trainers, with links to their page and to the lesson editor.
fn trainer_links(model: &Model) -> Html {
    let lang = model.choices.lang;
    html! {
        <section>
            <h2>{ lang.text("overview-trainers") }</h2>
            <p>{ lang.text("overview-trainers-hint") }</p>
            <div class="button-row">
                <a class="screen-link" href="?page=trainer">{ lang.text("trainer-title") }</a>
                <a class="screen-link" href="?page=write">{ lang.text("editor-title") }</a>
            </div>
        </section>
    }
}

/// The link to the introduction. A site that was built for one scenario does not have that page.
fn introduction_link(model: &Model) -> Html {
    let lang = model.choices.lang;
    let Some(root) = introduction_root(model) else {
        return Html::default();
    };
    html! {
        <p class="lead">
            { lang.text("overview-new") }{ " " }
            <a href={format!("{root}{}{INTRODUCTION_PAGE}", language_folder(lang))}
                data-testid="introduction">
                { lang.text("overview-introduction") }
            </a>
        </p>
    }
}
