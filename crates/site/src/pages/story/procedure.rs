//! The procedure of a step or a cure as HTML. Each command to type has its own Copy button (see
//! `copy.js`), so that a reader cannot copy several commands and skip the wait between them.

use figure::story::procedure::{AnswerBlock, ProcedureLine, ShownAnswer};
use text::{Lang, text};
use yew::{Html, html};

/// The commands, waits and answers of a procedure, in their order.
pub(super) fn list(lines: &[ProcedureLine], lang: Lang) -> Html {
    let item = |line: &ProcedureLine| match line {
        ProcedureLine::Command { typed, answer } => html! {
            <div>
                { command_box(typed, lang) }
                if let Some(answer) = answer { { answer_box(answer, lang) } }
            </div>
        },
        ProcedureLine::Demonstration { label, command, answer } => html! {
            <div class="demonstration">
                <p class="instruction">{ label }</p>
                <div class="commands">{ command_text(command) }</div>
                if let Some(answer) = answer { { answer_box(answer, lang) } }
            </div>
        },
        ProcedureLine::Manual(typed) => html! {
            <div>
                <p class="instruction">{ lang.text("story-not-simulated") }</p>
                { command_box(typed, lang) }
            </div>
        },
        ProcedureLine::Simulated { sentence, answer } => html! {
            <div>
                <p class="instruction">{ sentence }</p>
                if let Some(answer) = answer { { answer_box(answer, lang) } }
            </div>
        },
        ProcedureLine::Wait(sentence) => html! { <p class="wait">{ sentence }</p> },
        ProcedureLine::Instruction(sentence) => html! { <p class="instruction">{ sentence }</p> },
    };
    html! { <div class="procedure">{ for lines.iter().map(item) }</div> }
}

fn command_text(command: &str) -> Html {
    // A browser would break a line after the first hyphen of `--force`.
    let word = |word: &str| {
        if word.starts_with('-') {
            html! { <span class="flag">{ word }</span> }
        } else {
            html! { { word } }
        }
    };
    html! { <pre>{ for command.split_inclusive(' ').map(word) }</pre> }
}

fn command_box(typed: &str, lang: Lang) -> Html {
    html! {
        <div class="commands">
            { command_text(typed) }
            <button type="button" data-copied={lang.text("plan-page-copied")}
                data-failed={lang.text("site-not-copied")}>
                { lang.text("plan-page-copy") }
            </button>
        </div>
    }
}

/// An answer. Each column of a table is an element, so that those that do not fit wrap.
fn answer_box(answer: &ShownAnswer, lang: Lang) -> Html {
    let block = |block: &AnswerBlock| {
        let columns = block.columns.iter().map(|cells| html! { <pre>{ cells.join("\n") }</pre> });
        html! { <div class="columns">{ for columns }</div> }
    };
    let blocks: Html = answer.blocks.iter().map(block).collect();
    if !answer.is_folded() {
        return html! { <div class="answer">{ blocks }</div> };
    }
    html! {
        <details class="answer">
            <summary>{ text!(lang, "story-long-answer", count = answer.line_count()) }</summary>
            { blocks }
        </details>
    }
}
