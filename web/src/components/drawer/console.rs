//! The console: the command line with its completions, and past commands with output in the real
//! tools' format.

use scenario::{ClusterTarget, Completion};
use view::Lang;
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use super::indented_json::{self, indented_json, is_worth_indenting};
use crate::app::console_input_msg;
use crate::components::why_button::why_button;
use crate::components::wrappers::memo::memo;
use crate::components::{send_if_some, send_on_event, with_inline_code};
use crate::effects;
use page_model::Model;
use page_model::choices::console::{CompletionList, Console, ConsoleEntry, ConsoleMsg, EntryKind};
use page_model::messages::Msg;

/// Longer output is rendered as one text node, because it is rendered again on each key press.
const MAX_LINE_BLOCKS: usize = 100;

/// The console. Unless it `shows_answers`, it is only the command line.
pub(crate) fn console_panel(model: &Model, shows_answers: bool, send: &Callback<Msg>) -> Html {
    let target = match model.state().target_clusters() {
        ClusterTarget::One(cluster) if model.runs.frame.clusters.len() > 1 => {
            Some(model.state().cluster_name(cluster))
        }
        _ => None,
    };
    html! {
        <ConsolePanel lang={model.choices.lang} console={model.choices.console.clone()}
            {shows_answers} {target} send={send.clone()} />
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    lang: Lang,
    console: Console,
    shows_answers: bool,
    /// The name of the cluster that commands are sent to, unless they go to all.
    target: Option<String>,
    send: Callback<Msg>,
}

struct ConsolePanel;

impl Component for ConsolePanel {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> ConsolePanel {
        ConsolePanel
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        // On a phone, the first answer pushes the line that asked for it out of the window.
        if ctx.props().shows_answers && !old.shows_answers && !old.console.line.is_empty() {
            effects::defer(0, || effects::scroll_into_view("console-input"));
        }
        true
    }

    /// The past commands with their output, and the command line.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, console, shows_answers, target, send } = ctx.props();
        // The entries of the last command go into a status region, which screen readers announce.
        // They announce only changes to an existing region, so it is rendered even when empty.
        let entry_count = if *shows_answers { console.entries.len() } else { 0 };
        let latest_start = console.last_answer_start.unwrap_or(entry_count).min(entry_count);
        let entry = |index: usize| {
            console_entry(&console.entries[index], format!("why-entry-{index}"), *lang, send)
        };
        html! {
            <section class="console" aria-label={lang.text("console")}>
                <div class="answers" id="answers" role="log" aria-live="off"
                    tabindex={(entry_count > 0).then_some("0")}
                    data-testid="console-output" aria-label={lang.text("console-answer")}>
                    { for (0..latest_start).map(entry) }
                    <div role="status" id="last-answer" data-testid="last-answer">
                        { for (latest_start..entry_count).map(entry) }
                    </div>
                </div>
                <div class="prompt">
                    if let Some(name) = target {
                        <span class="tag accent" data-testid="prompt-target">
                            { lang.text("console-clusters") }{ " " }{ name }
                        </span>
                    }
                    { self.input_field(ctx.props()) }
                    // An `if` always counts as one child, even while it shows nothing. If the
                    // number of children changed, Yew would recreate the input field, which
                    // would then lose the focus.
                    if let Some(offers) = &console.completions {
                        { completion_popup(offers, *lang, send) }
                    }
                    <button type="button" data-testid="console-run"
                        onclick={send_on_event(send, Msg::Console(ConsoleMsg::Submit))}>
                        { lang.text("console-run") }
                    </button>
                </div>
            </section>
        }
    }

    /// Scrolls to the first line of the last command's output, and to the highlighted completion.
    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        if ctx.props().shows_answers {
            effects::scroll_to_child("answers", "last-answer");
        }
        let completions = &ctx.props().console.completions;

        if let Some(index) = completions.as_ref().and_then(|list| list.highlighted) {
            effects::scroll_into_view(&completion_id(index));
        }
    }
}

impl ConsolePanel {
    /// The command line: a combobox whose options are the completions.
    fn input_field(&self, props: &Props) -> Html {
        let Props { lang, console, send, .. } = props;
        let oninput =
            send.reform(|event: yew::InputEvent| console_input_msg(effects::target_value(&event)));
        // A text input would join pasted lines into one, so the model handles such a paste.
        let onpaste = send_if_some(send, |event: yew::Event| {
            let text =
                effects::pasted_text(&event).filter(|text| text.trim_end().contains('\n'))?;
            event.prevent_default();
            Some(Msg::Console(ConsoleMsg::Paste(text)))
        });
        let completions = console.completions.as_ref();
        let has_completions =
            completions.is_some_and(|completions| !completions.completion.words.is_empty());
        let active = completions.and_then(|completions| completions.highlighted);
        html! {
            <>
                <span class="sigil" aria-hidden="true">{ "»" }</span>
                <input type="text" value={console.line.clone()} {oninput} {onpaste}
                    role="combobox"
                    onkeydown={send_if_some(
                        send, move |event| handle_key(event, has_completions, active.is_some())
                    )}
                    id="console-input" data-testid="console-input"
                    aria-label={lang.text("console")}
                    aria-expanded={has_completions.to_string()} aria-autocomplete="list"
                    aria-controls="console-offers" aria-activedescendant={active.map(completion_id)}
                    spellcheck="false" autocomplete="off" autocapitalize="off"
                    placeholder={lang.text("console-hint")} />
            </>
        }
    }
}

fn completion_id(index: usize) -> String {
    format!("offer-{index}")
}

/// The completions of the word being typed, above the command's help line.
fn completion_popup(completions: &CompletionList, lang: Lang, send: &Callback<Msg>) -> Html {
    let words = &completions.completion.words;
    html! {
        <div class="offers" data-testid="offers">
            if !words.is_empty() {
                <div class="offer-list" id="console-offers" role="listbox"
                    aria-label={lang.text("complete-next")}>
                    { for words.iter().enumerate().map(|(index, word)| {
                        let is_active = completions.highlighted == Some(index);
                        let complete = Msg::Console(ConsoleMsg::Complete(Some(index)));
                        html! {
                            <div class={classes!("offer", is_active.then_some("active"))}
                                id={completion_id(index)} role="option" key={word.text.clone()}
                                aria-selected={is_active.to_string()}
                                // The field keeps the focus.
                                onmousedown={|event: yew::MouseEvent| event.prevent_default()}
                                onclick={send_on_event(send, complete.clone())}>
                                <b>{ &word.text }</b>
                                { for word.syntax.map(|syntax| html! {
                                    <span>{ lang.text(syntax.help) }</span>
                                }) }
                            </div>
                        }
                    }) }
                </div>
            }
            { help_line(&completions.completion, lang) }
        </div>
    }
}

/// Help for the command being typed: its usage, what it does, and which arguments can follow.
pub(crate) fn help_line(completion: &Completion, lang: Lang) -> Html {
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

/// The message for a key press in the command line, or `None` to leave the key to the browser.
/// Without completions, Tab moves the focus as usual.
fn handle_key(event: KeyboardEvent, has_completions: bool, has_highlighted: bool) -> Option<Msg> {
    // Without an index, `Complete` leaves the choice of the completion to the model.
    let complete = ConsoleMsg::Complete(None);
    let msg = match event.key().as_str() {
        "Enter" if has_highlighted => complete,
        "Enter" => ConsoleMsg::Submit,
        "Tab" if has_completions && !event.shift_key() => complete,
        "ArrowUp" => ConsoleMsg::Older,
        "ArrowDown" => ConsoleMsg::Newer,
        "Escape" => {
            // Escape first closes the completions. With none open, it leaves the field, so that
            // the page's keyboard shortcuts work again.
            if !has_completions {
                effects::blur_target(&event);
            }
            ConsoleMsg::Dismiss
        }
        _ => return None,
    };
    event.prevent_default();
    Some(Msg::Console(msg))
}

/// A past command with its output. A refusal also gets a hint, and a *Why?* button with `why_id`.
fn console_entry(entry: &ConsoleEntry, why_id: String, lang: Lang, send: &Callback<Msg>) -> Html {
    let class = classes!("answer", (entry.kind == EntryKind::Refused).then_some("refused"),);
    html! {
        <div {class}>
            <span class="asked">
                if let Some(name) = &entry.cluster_name { <b>{ name }</b> }
                { "» " }{ command_line(entry) }
            </span>
            { entry_output(entry) }
            if let Some(hint) = entry.hint {
                <p class="right">{ with_inline_code(&hint.text(true, lang)) }</p>
            }
            if let Some(note) = &entry.note { <p class="right">{ with_inline_code(note) }</p> }
            { for entry.why.map(|asked| why_button(why_id, asked, &entry.line, lang, send)) }
            if entry.is_last_of_run {
                <p class="divider">{ lang.text("console-other-run") }</p>
            }
        </div>
    }
}

/// A tool's output. A table keeps its columns, and scrolls sideways. Other output wraps, so that
/// the values at the ends of its lines stay visible. Each line is then an element of its own, so
/// that the stylesheet can indent its continuation.
fn entry_output(entry: &ConsoleEntry) -> Html {
    // The jq filter has not produced its output yet.
    if entry.jq_filter.is_some() {
        return html! { <pre>{ "…" }</pre> };
    }
    if entry.is_table() {
        return html! { <pre class="columns" tabindex="0">{ &entry.text }</pre> };
    }
    if is_worth_indenting(&entry.text) {
        return memo(indented_json, indented_json::Props { json: entry.text.clone() });
    }
    let lines = entry.text.split_inclusive('\n');
    // A single line needs no element of its own, and too many would slow down each key press.
    if !(2..=MAX_LINE_BLOCKS).contains(&lines.clone().count()) {
        return html! { <pre>{ &entry.text }</pre> };
    }
    html! { <pre class="laid-out">{ for lines.map(|line| html! { <span>{ line }</span> }) }</pre> }
}

/// The entry's command line. If it has a syntax error, the offending word is marked.
fn command_line(entry: &ConsoleEntry) -> Html {
    let Some(column) = entry.error_column else {
        return html! { { &entry.line } };
    };
    // The column counts characters from 1.
    let start = entry.line.chars().take(column.saturating_sub(1)).map(char::len_utf8).sum();
    let (before, rest) = entry.line.split_at(start);
    let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
    let (wrong, after) = rest.split_at(end);
    // A missing word is marked by a visible space.
    let wrong = if wrong.is_empty() { "␣" } else { wrong };
    html! { <>{ before }<mark class="wrong">{ wrong }</mark>{ after }</> }
}
