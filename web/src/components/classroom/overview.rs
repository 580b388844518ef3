//! The course's first page, and the page that asks a class for names.

use course::{Entry, Status};
use figure::header::folder;
use scenario::library;
use text::text;
use yew::{Callback, Html, InputEvent, SubmitEvent, classes, html};

use super::{file_button, learner, problem};
use crate::components::{sends, with_code};
use crate::effects;
use crate::model::{ClassroomMsg, Model, Msg};

/// The lessons with the learner's progress, the drills, and what else there is.
pub(super) fn overview(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, progress, parts) = (model.lang, &model.classroom.progress, &model.classroom.parts);
    let lessons = Vec::from_iter(parts.iter().flat_map(|part| &part.lessons));
    let status = |entry: &Entry| progress.lesson(entry.id).status;
    let (solved, all) =
        (lessons.iter().filter(|it| status(it) == Status::Solved).count(), lessons.len());
    let is_new = lessons.iter().all(|entry| status(entry) == Status::New);
    let next = progress.next().and_then(|id| lessons.iter().find(|entry| entry.id == id));
    let mut numbers = 1..;
    html! {
        <main class="course-page overview">
            <h1 id="course-title" tabindex="-1">{ lang.text("overview-title") }</h1>
            <p class="lead">{ lang.text("course-intro") }</p>
            { problem(model) }
            <div class="button-row">
                if let Some(next) = next {
                    <a class="go-on" href={format!("?lesson={}", next.id)} data-testid="continue">
                        { match is_new {
                            true => lang.text("overview-start").to_owned(),
                            false => text!(lang, "overview-continue", title = next.title.get(lang)),
                        } }
                    </a>
                }
                <span data-testid="progress">{ text!(lang, "overview-solved", solved, all) }</span>
                { learner(model, send) }
            </div>
            <div class="parts">
                { for parts.iter().map(|part| html! {
                    <section>
                        <h2>{ part.title.get(lang) }</h2>
                        <ol>{ for part.lessons.iter().zip(&mut numbers).map(|(entry, number)| {
                            lesson(model, entry, number)
                        }) }</ol>
                    </section>
                }) }
            </div>
            <div class="parts">{ drills(model) }{ saving(model, send) }{ teaching(model) }</div>
            { reading(model) }
        </main>
    }
}

fn lesson(model: &Model, entry: &Entry, number: usize) -> Html {
    let lang = model.lang;
    let status = model.classroom.progress.lesson(entry.id).status;
    let (sign, word) = match status {
        Status::New => (number.to_string(), None),
        Status::Begun => (number.to_string(), Some("overview-begun")),
        Status::Played => (number.to_string(), Some("overview-played")),
        Status::Solved => ("✓".to_owned(), Some("overview-done")),
    };
    html! {
        <li class={classes!((status == Status::Solved).then_some("done"))}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <a href={format!("?lesson={}", entry.id)}>{ entry.title.get(lang) }</a>
            <small>
                { word.map_or_else(|| text!(lang, "overview-minutes", count = entry.minutes),
                    |word| lang.text(word).to_owned()) }
            </small>
            <p>{ with_code(entry.opening.get(lang)) }</p>
        </li>
    }
}

fn drills(model: &Model) -> Html {
    let (lang, room) = (model.lang, &model.classroom);
    let all = room.progress.drills().count();
    let solved = room.progress.drills().filter(|(_, is_solved)| *is_solved).count();
    html! {
        <section>
            <h2>{ lang.text("oncall-title") }</h2>
            <p>{ lang.text("oncall-intro") }</p>
            <div class="button-row">
                <a class="go-on" href={format!("?drill={}", room.memory.seed)} data-testid="drill">
                    { lang.text("oncall-start") }
                </a>
                if 0 < all { <span>{ text!(lang, "overview-solved", solved, all) }</span> }
            </div>
        </section>
    }
}

fn saving(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let load = send.reform(|(_, text)| ClassroomMsg::LoadProgress(text).into());
    html! {
        <section>
            <h2>{ lang.text("overview-progress") }</h2>
            <p>{ lang.text("overview-progress-hint") }</p>
            <div class="button-row">
                <button type="button" data-testid="save-progress"
                    onclick={sends(send, ClassroomMsg::SaveProgress.into())}>
                    { lang.text("overview-save") }
                </button>
                { file_button(lang.text("overview-load"), "load-progress", false, load) }
            </div>
            <p role="status">
                { for model.classroom.is_loaded.then(|| lang.text("overview-loaded")) }
            </p>
        </section>
    }
}

fn teaching(model: &Model) -> Html {
    let lang = model.lang;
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

/// The incidents. A site that was made for one scenario does not have their pages.
fn reading(model: &Model) -> Html {
    let lang = model.lang;
    let Some(root) = model.screen.root.as_ref().filter(|_| model.screen.story.is_some()) else {
        return Html::default();
    };
    html! {
        <section class="reading">
            <h2>{ lang.text("overview-reading") }</h2>
            <p>{ lang.text("incidents-description") }</p>
            <ul>{ for library::titles().map(|(id, title)| html! {
                <li>
                    <a href={format!("{root}{}incidents/{id}.html", folder(lang))}>
                        { with_code(title.get(lang)) }
                    </a>
                </li>
            }) }</ul>
        </section>
    }
}

/// Asks for the name that selects the variant.
pub(super) fn name(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, room) = (model.lang, &model.classroom);
    let oninput =
        send.reform(|event: InputEvent| ClassroomMsg::NameInput(effects::value_of(&event)).into());
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        ClassroomMsg::SubmitName.into()
    });
    html! {
        <main class="course-page narrow">
            <h1>{ lang.text("name-title") }</h1>
            <p class="lead">{ lang.text("name-hint") }</p>
            <form class="button-row" {onsubmit}>
                <input id="learner" type="text" value={room.name.clone()} {oninput} maxlength="60"
                    required={room.is_handed_out()} autocomplete="name" data-testid="learner"
                    aria-label={lang.text("name-title")} />
                <button type="submit" class="primary" data-testid="submit-name">
                    { lang.text("lesson-continue") }
                </button>
            </form>
        </main>
    }
}
