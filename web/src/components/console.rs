//! The console: what is typed, for which worlds, and the real tools' answers.

use scenario::{Completion, Target};
use view::Lang;
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use super::above::held_button;
use super::sends;
use super::side::why_button;
use super::world::{all_names, name};
use super::{when, with_code};
use crate::app::typed;
use crate::effects;
use crate::model::console::{Entry, EntryKind, Offers};
use crate::model::{Console, ConsoleMsg, Msg};

/// An answer with more lines is drawn as one text, because it is drawn again with each key.
const MOST_BLOCKS: usize = 100;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) console: Console,
    /// What the held thing is called, if the console offers its menu.
    pub(crate) held: Option<String>,
    /// The key of the field's placeholder.
    pub(crate) hint: &'static str,
    pub(crate) worlds: usize,
    /// Which of them a line is for.
    pub(crate) target: Target,
    pub(crate) send: Callback<Msg>,
}

pub(crate) struct ConsolePanel {
    /// Whether it takes the place of the other instruments, for wide output.
    is_large: bool,
}

impl Component for ConsolePanel {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> ConsolePanel {
        ConsolePanel { is_large: false }
    }

    fn update(&mut self, _ctx: &Context<Self>, (): ()) -> bool {
        self.is_large = !self.is_large;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, console, worlds, target, send, held, .. } = ctx.props();
        let last = console.answered_from.unwrap_or(usize::MAX).min(console.entries.len());
        let entry =
            |at: usize| answer(&console.entries[at], format!("why-entry-{at}"), *lang, send);
        html! {
            <section class={classes!("console", self.is_large.then_some("large"))}
                aria-label={lang.text("console")}>
                <div class="console-head">
                    <h3>{ lang.text("console") }</h3>
                    if 1 < *worlds {
                        <div class="segments" role="group"
                            aria-label={lang.text("console-clusters")}>
                            { choice(Target::All, all_names(*worlds), *target, send) }
                            { for (0..*worlds).map(|world| {
                                choice(Target::One(world), name(world), *target, send)
                            }) }
                        </div>
                    }
                    { for held.iter().map(|held| held_button(held, *lang, send)) }
                    <button type="button" class="quiet" data-testid="console-size"
                        onclick={ctx.link().callback(|_| ())}>
                        { lang.text(if self.is_large { "console-shrink" } else { "console-grow" }) }
                    </button>
                </div>
                <div class="answers" id="answers" role="log" aria-live="off" tabindex="0"
                    data-testid="console-output" aria-label={lang.text("console-answer")}>
                    { for (0..last).map(entry) }
                    <div role="status" id="last-answer" data-testid="last-answer">
                        { for (last..console.entries.len()).map(entry) }
                    </div>
                </div>
                <div class="prompt">
                    { self.field(ctx.props()) }
                    // As one child, there or not: a list that grows would have Yew make its
                    // neighbour, the field, anew, and take the focus from it.
                    if let Some(offers) = &console.offers {
                        { popup(offers, *lang, send) }
                    }
                    <button type="button" data-testid="console-run"
                        onclick={sends(send, Msg::Console(ConsoleMsg::Submit))}>
                        { lang.text("console-run") }
                    </button>
                </div>
            </section>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let Console { entries, answered_from, .. } = &ctx.props().console;
        if answered_from.and_then(|at| entries.get(at)).is_some_and(|it| it.is_read_from_top) {
            effects::scroll_to_child("answers", "last-answer");
        } else {
            effects::scroll_to_end("answers");
        }
        let offers = ctx.props().console.offers.as_ref();
        if let Some(at) = offers.and_then(|offers| offers.active) {
            effects::reveal(&offer_id(at));
        }
    }
}

impl ConsolePanel {
    /// The line, with what it can go on with.
    fn field(&self, props: &Props) -> Html {
        let Props { lang, console, send, .. } = props;
        let oninput = send.reform(|event: yew::InputEvent| typed(effects::value_of(&event)));
        // The field would make one line of several.
        let onpaste = when(send, |event: yew::Event| {
            let text = effects::pasted(&event).filter(|text| text.trim_end().contains('\n'))?;
            event.prevent_default();
            Some(Msg::Console(ConsoleMsg::Paste(text)))
        });
        let offers = console.offers.as_ref();
        let is_offering = offers.is_some_and(|offers| !offers.completion.words.is_empty());
        let active = offers.and_then(|offers| offers.active);
        html! {
            <>
                <span class="sigil" aria-hidden="true">{ "»" }</span>
                <input type="text" value={console.line.clone()} {oninput} {onpaste}
                    role="combobox"
                    onkeydown={when(send, move |event| key(event, is_offering, active.is_some()))}
                    id="console-input" data-testid="console-input"
                    aria-label={lang.text("console")}
                    aria-expanded={is_offering.to_string()} aria-autocomplete="list"
                    aria-controls="console-offers" aria-activedescendant={active.map(offer_id)}
                    spellcheck="false" autocomplete="off" autocapitalize="off"
                    placeholder={lang.text(props.hint)} />
            </>
        }
    }
}

fn offer_id(at: usize) -> String {
    format!("offer-{at}")
}

/// What the word being typed can become, over the help of the command.
fn popup(offers: &Offers, lang: Lang, send: &Callback<Msg>) -> Html {
    let words = &offers.completion.words;
    html! {
        <div class="offers" data-testid="offers">
            if !words.is_empty() {
                <div class="offer-list" id="console-offers" role="listbox"
                    aria-label={lang.text("complete-next")}>
                    { for words.iter().enumerate().map(|(at, word)| {
                        let is_active = offers.active == Some(at);
                        let take = Msg::Console(ConsoleMsg::Take(Some(at)));
                        html! {
                            <div class={classes!("offer", is_active.then_some("active"))}
                                id={offer_id(at)} role="option" key={word.text.clone()}
                                aria-selected={is_active.to_string()}
                                // The field keeps the focus.
                                onmousedown={|event: yew::MouseEvent| event.prevent_default()}
                                onclick={sends(send, take.clone())}>
                                <b>{ &word.text }</b>
                                { for word.syntax.map(|syntax| html! {
                                    <span>{ lang.text(syntax.help) }</span>
                                }) }
                            </div>
                        }
                    }) }
                </div>
            }
            { help_line(&offers.completion, lang) }
        </div>
    }
}

/// The command that is being typed: its usage, what it does, and what stands next.
pub(super) fn help_line(completion: &Completion, lang: Lang) -> Html {
    let Some(syntax) = completion.syntax else {
        return Html::default();
    };
    html! {
        <p class="usage">
            <code>{ syntax.usage() }</code>
            <span>{ lang.text(syntax.help) }</span>
            if !completion.next.is_empty() {
                <small>
                    { format!("{}: {}", lang.text("complete-next"), completion.next.join(" · ")) }
                </small>
            }
        </p>
    }
}

/// What a key means in the field. Tab goes on where there is nothing to complete.
fn key(event: KeyboardEvent, is_offering: bool, is_pointed: bool) -> Option<Msg> {
    let msg = match event.key().as_str() {
        "Enter" if is_pointed => ConsoleMsg::Take(None),
        "Enter" => ConsoleMsg::Submit,
        "Tab" if is_offering && !event.shift_key() => ConsoleMsg::Take(None),
        "ArrowUp" => ConsoleMsg::Older,
        "ArrowDown" => ConsoleMsg::Newer,
        "Escape" => {
            // Without the focus in the field, the page's keys work again.
            if !is_offering {
                effects::blur(&event);
            }
            ConsoleMsg::CloseOffers
        }
        _ => return None,
    };
    event.prevent_default();
    Some(Msg::Console(msg))
}

/// The button that has lines go to these worlds.
fn choice(target: Target, label: String, chosen: Target, send: &Callback<Msg>) -> Html {
    let pressed = chosen == target;
    html! {
        <button type="button" class={classes!(pressed.then_some("on"))}
            aria-pressed={pressed.to_string()}
            onclick={sends(send, Msg::Console(ConsoleMsg::For(target)))}>{ label }</button>
    }
}

/// `id` is that of the button that asks for the causes of a refusal.
fn answer(entry: &Entry, id: String, lang: Lang, send: &Callback<Msg>) -> Html {
    let class = classes!("answer", (entry.kind == EntryKind::Refused).then_some("refused"),);
    html! {
        <div {class}>
            <span class="asked">
                if let Some(world) = entry.world { <b>{ name(world) }</b> }
                { "» " }{ line_of(entry) }
            </span>
            { answered(entry) }
            if let Some(right) = entry.right {
                <p class="right">{ with_code(&right.text(true, lang)) }</p>
            }
            { for entry.asked.map(|asked| why_button(id, asked, &entry.line, lang, send)) }
        </div>
    }
}

/// A tool's output. A table keeps its columns, and scrolls sideways. Other lines wrap, since their
/// values are at their ends; each is a block with a hanging indent.
fn answered(entry: &Entry) -> Html {
    if entry.filter.is_some() {
        return html! { <pre>{ "…" }</pre> };
    }
    if entry.is_table() {
        return html! { <pre class="columns" tabindex="0">{ &entry.text }</pre> };
    }
    let lines = entry.text.split_inclusive('\n');
    if !(2..=MOST_BLOCKS).contains(&lines.clone().count()) {
        return html! { <pre>{ &entry.text }</pre> };
    }
    html! { <pre class="laid-out">{ for lines.map(|line| html! { <span>{ line }</span> }) }</pre> }
}

/// The line, with the word that is wrong marked.
fn line_of(entry: &Entry) -> Html {
    let Some(at) = entry.wrong_at else {
        return html! { { &entry.line } };
    };
    let is_before = |(index, _): &(usize, char)| index + 1 < at;
    let from = entry.line.chars().enumerate().take_while(is_before);
    let (right, rest) = entry.line.split_at(from.map(|(_, c)| c.len_utf8()).sum());
    let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
    let (wrong, after) = rest.split_at(end);
    let wrong = if wrong.is_empty() { "␣" } else { wrong };
    html! { <>{ right }<mark class="wrong">{ wrong }</mark>{ after }</> }
}
