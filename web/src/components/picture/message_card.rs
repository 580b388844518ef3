//! The card of the selected message, with its fields. It lies over the half of the picture that its
//! arrow is not in, so that no row moves when it opens.

use sim::recorded::MessageId;
use text::text;
use view::Lang;
use view::sequence::{Field, FieldValue, MessageCard};
use view::why::Question;
use yew::{Callback, Html, classes, html};

use crate::components::send_on_event;
use crate::components::why_button::why_button;
use page_model::Model;
use page_model::choices::screen::ScreenMsg;
use page_model::messages::Msg;
use page_model::runs::advice::WhyQuestion;

pub(super) fn message_card(model: &Model, send: &Callback<Msg>) -> Html {
    let Some(shown) = &model.shown.sequence().card else { return Html::default() };
    let card = &shown.message;
    let lang = model.choices.lang;
    let why = card.cause.map(|cause| {
        let asked = WhyQuestion { cluster: card.message.cluster, question: Question::Event(cause) };
        why_button("why-message".to_owned(), asked, &card.name, lang, send)
    });

    html! {
        <section class={classes!("message-card", shown.is_at_top.then_some("at-top"))}
            aria-label={lang.text("sequence-selected")} data-testid="message-card">
            <div class="message-head">
                <h2>{ &card.name }</h2>
                { why.unwrap_or_default() }
                { neighbor_buttons(card, lang, send) }
                <button type="button" class="icon" data-testid="close-message"
                    aria-label={lang.text("close")} title={lang.text("close")}
                    onclick={send_on_event(send, ScreenMsg::SelectMessage(None).into())}>
                    { "✕" }
                </button>
            </div>
            <div class="message-body" tabindex="0">
                <p role="status">
                    <b>{ &card.route }</b>{ " · " }{ &card.fate }
                    if let Some(trigger) = &card.trigger {
                        { " · " }{ trigger }
                    }
                </p>
                <dl>{ for card.fields.iter().map(field) }</dl>
            </div>
        </section>
    }
}

/// The buttons that lead through the messages of an arrow with several.
fn neighbor_buttons(card: &MessageCard, lang: Lang, send: &Callback<Msg>) -> Html {
    let (index, count) = card.position;
    // At either end, a button is not `disabled`, because it would lose the focus.
    let button = |neighbor: Option<MessageId>, key: &'static str, sign: &'static str| {
        let msg = ScreenMsg::SelectMessage(neighbor.or(Some(card.message.id)));
        html! {
            <button type="button" class="icon" data-testid={key} aria-label={lang.text(key)}
                title={lang.text(key)} aria-disabled={neighbor.is_none().then_some("true")}
                onclick={send_on_event(send, msg.into())}>{ sign }</button>
        }
    };
    html! {
        <span class="message-position">
            if count > 1 {
                { button(card.previous, "sequence-previous", "‹") }
                { text!(lang, "sequence-position", number = index + 1, count) }
                { button(card.next, "sequence-next", "›") }
            }
        </span>
    }
}

fn field(field: &Field) -> Html {
    // A long path may break after each of its dots.
    let breakable = |part: &str| html! { <>{ part }<wbr /></> };
    let value = |FieldValue { text, differs }: &FieldValue| {
        html! { <dd>if *differs { <strong>{ text }</strong> } else { { text } }</dd> }
    };
    html! {
        <div>
            <dt>{ for field.name.split_inclusive('.').map(breakable) }</dt>
            { for field.values.iter().map(value) }
        </div>
    }
}
