//! The course's first page: that of the built-in course, or of a trainer's own.

use course::drill::{FINAL, Number};
use course::{Drill, Entry, Status};
use figure::header::folder;
use scenario::library;
use text::text;
use yew::{Callback, Html, classes, html};

use super::progress::{self, learner};
use super::{problem, shelf};
use crate::components::with_code;
use crate::model::{Model, Msg};

/// The lessons with the learner's progress. The built-in course also has the drills and the rest.
pub(super) fn overview(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, room) = (model.lang, &model.classroom);
    let (progress, parts) = (room.learners.progress(), &room.parts);
    let lessons = Vec::from_iter(parts.iter().flat_map(|part| &part.lessons));
    let status = |entry: &Entry| progress.lesson(&entry.id).status;
    let (solved, all) =
        (lessons.iter().filter(|it| status(it) == Status::Solved).count(), lessons.len());
    let is_new = lessons.iter().all(|entry| status(entry) == Status::New);
    let next = progress.next(parts);
    let (title, intro) = if room.is_own_course {
        (parts[0].title.get(lang), lang.text("own-course-intro"))
    } else {
        (lang.text("overview-title"), lang.text("course-intro"))
    };
    let mut numbers = 1..;
    html! {
        <main class="course-page overview">
            <h1 id="course-title" tabindex="-1">{ title }</h1>
            <p class="lead">{ intro }</p>
            { problem(model, send) }
            <div class="button-row">
                if let Some(next) = next {
                    <a class="go-on" href={room.href(Some(&next.id))} data-testid="continue">
                        { match is_new {
                            true => lang.text("overview-start").to_owned(),
                            false => text!(lang, "overview-continue", title = next.title.get(lang)),
                        } }
                    </a>
                }
                <span data-testid="progress">{ text!(lang, "overview-solved", solved, all) }</span>
                <a class="screen-link" href={room.cards_href()} data-testid="cards">
                    { lang.text("cards-title") }
                </a>
                { learner(model, send) }
            </div>
            <div class="parts">
                { for parts.iter().map(|part| html! {
                    <section>
                        if !room.is_own_course { <h2>{ part.title.get(lang) }</h2> }
                        <ol>{ for part.lessons.iter().zip(&mut numbers).map(|(entry, number)| {
                            lesson(model, entry, number)
                        }) }</ol>
                    </section>
                }) }
                if !room.is_own_course { { final_drills(model) } }
            </div>
            <div class="parts">
                if !room.is_own_course { { drills(model) } }
                { progress::section(model, send) }
                if !room.is_own_course { { teaching(model) } }
            </div>
            if !room.is_own_course { { shelf::list(model, send) }{ reading(model) } }
        </main>
    }
}

fn lesson(model: &Model, entry: &Entry, number: usize) -> Html {
    let lang = model.lang;
    let status = model.classroom.learners.progress().lesson(&entry.id).status;
    let (sign, word) = match status {
        Status::New => (number.to_string(), None),
        Status::Begun | Status::Shown => (number.to_string(), Some("overview-begun")),
        Status::Played => (number.to_string(), Some("overview-played")),
        Status::Assisted => (number.to_string(), Some("overview-assisted")),
        Status::Solved => ("✓".to_owned(), Some("overview-done")),
    };
    html! {
        <li class={classes!((status == Status::Solved).then_some("done"))}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <a href={model.classroom.href(Some(&entry.id))}>{ entry.title.get(lang) }</a>
            <small>
                if let Some(word) = word {
                    { lang.text(word) }
                } else if entry.minutes != 0 {
                    { text!(lang, "overview-minutes", count = entry.minutes) }
                }
            </small>
            <p>{ with_code(entry.opening.get(lang)) }</p>
        </li>
    }
}

/// The drills that end the course, each by the title of its ticket.
fn final_drills(model: &Model) -> Html {
    let (lang, progress) = (model.lang, model.classroom.learners.progress());
    let drills = FINAL.into_iter().filter_map(Drill::new).zip(1..).map(|(drill, place)| {
        let status = progress.drill(drill.number);
        let (sign, word): (String, _) = match status {
            Status::New | Status::Begun => (usize::to_string(&place), None),
            Status::Shown | Status::Played => (place.to_string(), Some("overview-failed")),
            Status::Assisted => (place.to_string(), Some("overview-second-attempt")),
            Status::Solved => ("✓".to_owned(), Some("overview-done")),
        };
        let title = drill.scenario.exercise.unwrap_or_default().title;
        html! {
            <li class={classes!((status == Status::Solved).then_some("done"))}>
                <span class="sign" aria-hidden="true">{ sign }</span>
                <a href={drill.number.query()}>{ title.get(lang) }</a>
                <small>{ for word.map(|word| lang.text(word)) }</small>
            </li>
        }
    });
    let solved = FINAL.iter().filter(|it| progress.drill(**it) == Status::Solved).count();
    html! {
        <section data-testid="final-drills">
            <h2>{ lang.text("oncall-final") }</h2>
            <ol>{ for drills }</ol>
            <p class="mute">{ text!(lang, "oncall-final-solved", solved, all = FINAL.len()) }</p>
        </section>
    }
}

fn drills(model: &Model) -> Html {
    let (lang, room) = (model.lang, &model.classroom);
    let all = room.learners.progress().drills().count();
    let solved = room.learners.progress().drills().filter(|it| it.1 == Status::Solved).count();
    html! {
        <section>
            <h2>{ lang.text("oncall-title") }</h2>
            <p>{ lang.text("oncall-intro") }</p>
            <div class="button-row">
                <a class="go-on" href={Number::Ticket(room.memory.seed).query()}
                    data-testid="drill">
                    { lang.text("oncall-start") }
                </a>
                if 0 < all { <span>{ text!(lang, "overview-solved", solved, all) }</span> }
            </div>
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
