//! The parts that lead the visitor: the narrator (a headline and a sentence), the action bar with
//! its links, the commands of the last action, the tour, and the comparison of all releases further
//! down the page. Start with the narrator, in this file.

pub(super) mod ending;
pub(super) mod links;
pub(super) mod release_comparison;
pub(super) mod release_menu;
pub(super) mod tour;

use std::rc::Rc;

use figure::page_parts::action_bar::{SUGGESTION_BUTTON, SuggestedButton, action_bar};
use figure::page_parts::terms;
use text::text;
use view::Lang;
use view::guide::BarButton;
use view::narrator::TroubleElsewhere;
use view::words::clock::format_minutes;
use yew::{Callback, Html, html};

use super::links::{introduction_root, region_link};
use super::panel::steps::has_next_step_button;
use super::send_on_event;
use super::wrappers::memo::memo;
use page_model::Model;
use page_model::messages::{BranchMsg, GuideMsg, Msg};
use page_model::runs::actions::main_line;
use page_model::runs::landmark::Landmark;
use page_model::shown::narration::ShownNarration;

pub(crate) fn headline(model: &Model) -> Html {
    let focus = model.shown.focus();
    // The divergence is a named place of the run, and nobody takes it for the present.
    let is_divergence = matches!(focus.landmark, Some(Landmark::Divergence(_)));
    let time = format_minutes(focus.moment.0);
    let headline = model.shown.narration().headline.clone();
    html! {
        <h1 data-testid="headline">
            if focus.is_looking_back && !is_divergence {
                <span class="caution">
                    { text!(model.choices.lang, "focus-past", time) }{ " " }
                </span>
            }
            { memo(|Headline(text)| terms::with_whole_names(text), Headline(headline)) }
        </h1>
    }
}

#[derive(PartialEq)]
struct Headline(String);

pub(crate) fn sentence(model: &Model, send: &Callback<Msg>) -> Html {
    let props = SentenceProps {
        narration: model.shown.narration().clone(),
        undo_note: model.choices.undo_note.clone(),
        earlier_run: model.choices.earlier_run,
        has_tooltips: model.state().is_on_tour(),
        lang: model.choices.lang,
        send: send.clone(),
    };
    memo(draw_sentence, props)
}

#[derive(PartialEq)]
struct SentenceProps {
    narration: Rc<ShownNarration>,
    undo_note: Option<String>,
    earlier_run: Option<u32>,
    has_tooltips: bool,
    lang: Lang,
    send: Callback<Msg>,
}

/// The narrator's sentence, between the notes on an undone action or an earlier run, and the line
/// on trouble in another Region.
fn draw_sentence(props: &SentenceProps) -> Html {
    let SentenceProps { ref narration, lang, ref send, .. } = *props;
    html! {
        <p>
            if let Some(note) = &props.undo_note {
                <b data-testid="undone">{ terms::with_code(note) }</b>{ " " }
            }
            if let Some(number) = props.earlier_run {
                <b>{ lang.text("branch-earlier-kept") }</b>{ " " }
                <button type="button" class="screen-link" data-testid="earlier-run"
                    onclick={send_on_event(send, Msg::Branch(BranchMsg::Switch(number)))}>
                    { lang.text("branch-earlier-return") }
                </button>
                { " " }
            }
            <span data-testid="sentence">
                if props.has_tooltips {
                    { terms::with_tooltips(&narration.sentence, lang) }
                } else {
                    { sentence_with_labels(narration) }
                }
            </span>
            if let Some(TroubleElsewhere { text, region }) = &narration.elsewhere {
                { " " }
                <span class="elsewhere" data-testid="elsewhere">
                    { text }{ " " }
                    { region_link(*region, lang, send) }
                </span>
            }
            if let Some(region) = narration.subject_link {
                { " " }<span class="elsewhere">{ region_link(region, lang, send) }</span>
            }
            if let Some(note) = &narration.altered_step_note {
                { " " }<span class="caution">{ terms::with_code(note) }</span>
            }
        </p>
    }
}

/// The sentence, with the name of each release in bold before its clause.
fn sentence_with_labels(narration: &ShownNarration) -> Html {
    let sentence = &narration.sentence;
    let mut parts = Vec::new();
    let mut start = 0;
    for label in &narration.release_labels {
        parts.push(terms::with_whole_names(&sentence[start..label.start]));
        parts.push(html! { <b>{ &sentence[label.clone()] }</b> });
        start = label.end;
    }
    parts.push(terms::with_whole_names(&sentence[start..]));
    parts.into_iter().collect()
}

/// The action bar: the suggested action, and the other buttons unless they are collapsed.
pub(crate) fn quick_actions(model: &Model, send: &Callback<Msg>) -> Html {
    let state = model.state();
    let link_root = if state.is_before_first_click() { introduction_root(model) } else { None };
    let props = ActionBarProps {
        introduction_root: link_root.map(str::to_owned),
        filled: if has_next_step_button(model) { None } else { model.shown.filled_button(state) },
        others: model.shown.unfolded_buttons(state).map(<[_]>::to_vec),
        lang: model.choices.lang,
        send: send.clone(),
    };
    memo(draw_action_bar, props)
}

#[derive(PartialEq)]
struct ActionBarProps {
    filled: Option<SuggestedButton>,
    /// The path to the site's root, while the bar links to the introduction.
    introduction_root: Option<String>,
    /// `None` while one button stands for them.
    others: Option<Vec<BarButton>>,
    lang: Lang,
    send: Callback<Msg>,
}

fn draw_action_bar(props: &ActionBarProps) -> Html {
    let ActionBarProps { filled, introduction_root, others, lang, send } = props;
    let filled_label = filled.as_ref().map(|button| button.label.clone());
    let press = send.reform(move |name| match &filled_label {
        Some(label) if name == SUGGESTION_BUTTON => {
            Msg::Guide(GuideMsg::ClickFilledButton(label.clone()))
        }
        _ => Msg::Guide(GuideMsg::ClickButton(name, None)),
    });
    action_bar(
        filled.as_ref(),
        introduction_root.as_deref(),
        others.as_deref(),
        *lang,
        Some(&press),
    )
}

/// The main command of the last action. It expands to all commands of the action.
pub(crate) fn last_commands(model: &Model) -> Html {
    let lines = model.state().last_action_lines();
    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    html! {
        if let Some(main) = main_line(lines) {
            <details class="ran" data-testid="ran">
                <summary title={model.choices.lang.text("bar-commands")}>
                    <code>{ &main.text }</code>
                </summary>
                <pre tabindex="0">{ texts.join("\n") }</pre>
            </details>
        }
    }
}
