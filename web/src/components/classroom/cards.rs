//! Command cards: cheat sheets with a lesson's real commands and their meanings. Each lesson ends
//! with its card, and one printable page has all of them.

use course::CommandCard;
use yew::{Html, html};

use crate::components::links::{all_lessons_link, can_link_to_site};
use crate::components::with_inline_code;
use crate::effects::screen;
use page_model::Model;

/// The open lesson's card. In a course, it links to the page with all cards.
pub(super) fn lesson_card(model: &Model) -> Html {
    let lang = model.choices.lang;
    let card = CommandCard::from_lesson(model.runs.run().scenario());
    let is_in_course = model.choices.classroom.lesson().is_some_and(|lesson| lesson.is_in_course);
    html! {
        if !card.commands.is_empty() {
            <section class="command-card" data-testid="command-card">
                <h2>{ lang.text("cards-own") }</h2>
                { command_list(model, &card) }
                if is_in_course && can_link_to_site(model) {
                    <a class="screen-link" href={model.choices.classroom.cards_href()}>
                        { lang.text("cards-all") }
                    </a>
                }
            </section>
        }
    }
}

/// The printable page with all cards that have commands, each numbered like its lesson.
pub(super) fn cards_page(model: &Model, cards: &[CommandCard]) -> Html {
    let lang = model.choices.lang;
    let numbered = (1..).zip(cards).filter(|(_, card)| !card.commands.is_empty());
    html! {
        <main class="course-page cards">
            <h1 id="course-title" tabindex="-1">{ lang.text("cards-title") }</h1>
            <p class="lead">{ lang.text("cards-intro") }</p>
            <div class="button-row">
                <button type="button" class="primary" onclick={|_| screen::print()}>
                    { lang.text("cards-print") }
                </button>
                { all_lessons_link(model) }
            </div>
            <div class="card-list">
                { for numbered.map(|(number, card): (usize, _)| html! {
                    <section class="command-card" data-testid="command-card">
                        <h2>{ number }{ ". " }{ with_inline_code(card.title.get(lang)) }</h2>
                        { command_list(model, card) }
                    </section>
                }) }
            </div>
        </main>
    }
}

/// The card's command lines, each with its meaning and its warning.
fn command_list(model: &Model, card: &CommandCard) -> Html {
    let lang = model.choices.lang;
    html! {
        <dl>{ for card.commands.iter().map(|command| html! {
            <div>
                <dt><code>{ &command.line }</code></dt>
                <dd>{ with_inline_code(command.description.get(lang)) }</dd>
                if let Some(warning) = &command.warning {
                    <dd class="card-warning">{ with_inline_code(warning.get(lang)) }</dd>
                }
            </div>
        }) }</dl>
    }
}
