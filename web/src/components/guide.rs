//! The narrator (a headline and a sentence), the action bar, and the
//! commands of the last action.

use figure::action_bar::action_bar;
use figure::terms;
use sim::RegionId;
use text::text;
use view::Lang;
use view::guide::TroubleElsewhere;
use view::words::clock::format_minutes;
use yew::{Callback, Html, html};

use super::send_on_event;
use super::steps::has_next_step_button;
use crate::model::Model;
use crate::model::choices::panel::{NARRATOR_WHY_ID, SidePanelMsg};
use crate::model::choices::screen::LayoutMode;
use crate::model::messages::{BranchMsg, GuideMsg, Msg};
use crate::model::runs::landmark::Landmark;

pub(crate) fn headline(model: &Model) -> Html {
    // The divergence is a named place of the run, and nobody takes it for the present.
    let is_divergence = matches!(model.shown.focus().landmark, Some(Landmark::Divergence(_)));
    let time = format_minutes(model.shown.focus().moment.0);
    html! {
        <h1 data-testid="headline">
            if model.shown.focus().is_looking_back && !is_divergence {
                <span class="caution">{ text!(model.choices.lang, "focus-past", time) }{ " " }</span>
            }
            { terms::headline(&model.shown.narration().headline) }
        </h1>
    }
}

/// The narrator's sentence, between the notes on an undone action or an earlier run, and the line
/// on trouble in another Region.
pub(crate) fn sentence(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <p>
            if let Some(note) = &model.choices.undo_note {
                <b data-testid="undone">{ terms::with_code(note) }</b>{ " " }
            }
            if let Some(number) = model.choices.earlier_run {
                <b>{ model.choices.lang.text("branch-earlier-kept") }</b>{ " " }
                <button type="button" class="screen-link" data-testid="earlier-run"
                    onclick={send_on_event(send, Msg::Branch(BranchMsg::Switch(number)))}>
                    { model.choices.lang.text("branch-earlier-return") }
                </button>
                { " " }
            }
            <span data-testid="sentence">
                if model.state().is_on_tour() {
                    { terms::with_tooltips(&model.shown.narration().sentence, model.choices.lang) }
                } else {
                    { terms::with_code(&model.shown.narration().sentence) }
                }
            </span>
            if let Some(TroubleElsewhere { text, region }) = &model.shown.narration().elsewhere {
                { " " }
                <span class="elsewhere" data-testid="elsewhere">
                    { text }{ " " }
                    { region_link(*region, model.choices.lang, send) }
                </span>
            }
            if let Some(region) = model.shown.narration().subject_link {
                { " " }<span class="elsewhere">{ region_link(region, model.choices.lang, send) }</span>
            }
            if let Some(note) = &model.shown.narration().altered_step_note {
                { " " }<span class="caution">{ terms::with_code(note) }</span>
            }
        </p>
    }
}

/// The link that moves the focus to a Region.
pub(super) fn region_link(region: RegionId, lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="screen-link"
            onclick={send_on_event(send, Msg::Guide(GuideMsg::ShowRegion(region)))}>
            { text!(lang, "elsewhere-show", region) }
        </button>
    }
}

/// The *Why?* button for the headline. Outside the lab, it is disabled without a question.
pub(crate) fn narrator_why_button(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="screen-link" id={NARRATOR_WHY_ID}
            disabled={model.shown.narration().why.is_none() && model.choices.mode != LayoutMode::Lab}
            onclick={send_on_event(send, Msg::SidePanel(SidePanelMsg::AskNarrator))}>
            { model.choices.lang.text("why") }
        </button>
    }
}

/// The action bar: the suggested action, and the other buttons unless they are collapsed.
pub(crate) fn quick_actions(model: &Model, send: &Callback<Msg>) -> Html {
    let press = send.reform(|name| Msg::Guide(GuideMsg::ClickButton(name, None)));
    let buttons = if model.state().has_folded_actions() {
        None
    } else {
        Some(&model.shown.action_bar().buttons[..])
    };
    let filled =
        if has_next_step_button(model) { None } else { model.shown.filled_button(model.state()) };
    action_bar(filled.as_ref(), buttons, model.choices.lang, Some(&press))
}

/// The main command of the last action. It expands to all commands of the action.
pub(crate) fn last_commands(model: &Model) -> Html {
    let lines = model.state().last_action_lines();
    // Show the first `heal`, because `delay`s may follow it. Otherwise show the last command.
    let heal = lines.iter().find(|line| line.starts_with("heal"));
    let main = heal.or_else(|| lines.iter().rfind(|line| !line.starts_with("wait")));
    html! {
        if let Some(main) = main {
            <details class="ran" data-testid="ran">
                <summary title={model.choices.lang.text("bar-commands")}><code>{ main }</code></summary>
                <pre tabindex="0">{ lines.join("\n") }</pre>
            </details>
        }
    }
}
