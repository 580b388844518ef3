//! Command cards: cheat sheets with a lesson's real commands and their meanings. Each lesson ends
//! with its card, and one printable page has all of them.

use course::Card;
use yew::{Html, html};

use super::{all_lessons, has_site};
use crate::components::with_code;
use crate::effects::screen;
use crate::model::Model;

/// The open lesson's card. In a course, it links to the page with all cards.
pub(in crate::components) fn own_card(model: &Model) -> Html {
    let lang = model.lang;
    let card = Card::of(model.run().scenario());
    let is_in_course = model.classroom.sitting().is_some_and(|lesson| lesson.key.is_some());
    html! {
        if !card.commands.is_empty() {
            <section class="command-card" data-testid="command-card">
                <h2>{ lang.text("cards-own") }</h2>
                { commands(model, &card) }
                if is_in_course && has_site(model) {
                    <a class="screen-link" href={model.classroom.cards_href()}>
                        { lang.text("cards-all") }
                    </a>
                }
            </section>
        }
    }
}

/// The printable page with all cards that have commands, each numbered like its lesson.
pub(super) fn page(model: &Model, cards: &[Card]) -> Html {
    let lang = model.lang;
    let numbered = (1..).zip(cards).filter(|(_, card)| !card.commands.is_empty());
    html! {
        <main class="course-page cards">
            <h1 id="course-title" tabindex="-1">{ lang.text("cards-title") }</h1>
            <p class="lead">{ lang.text("cards-intro") }</p>
            <div class="button-row">
                <button type="button" class="primary" onclick={|_| screen::print()}>
                    { lang.text("cards-print") }
                </button>
                { all_lessons(model) }
            </div>
            <div class="card-list">
                { for numbered.map(|(number, card): (usize, _)| html! {
                    <section class="command-card" data-testid="command-card">
                        <h2>{ number }{ ". " }{ with_code(card.title.get(lang)) }</h2>
                        { commands(model, card) }
                    </section>
                }) }
            </div>
        </main>
    }
}

fn commands(model: &Model, card: &Card) -> Html {
    html! {
        <dl>{ for card.commands.iter().map(|(line, meaning)| html! {
            <div>
                <dt><code>{ line }</code></dt>
                <dd>{ with_code(meaning.get(model.lang)) }</dd>
            </div>
        }) }</dl>
    }
}
