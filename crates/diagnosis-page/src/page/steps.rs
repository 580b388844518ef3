//! Commands as numbered steps, each with its tool and a button that copies it.

use diagnosis::cure::commands::{PlannedCommand, Tool};
use diagnosis::findings::Cure;
use explore::real_cluster::{self, CureId};
use figure::terms;
use text::{Lang, text};
use yew::{Html, classes, html};

use super::Page;

/// Above so many lines, a block of commands scrolls.
const SHORT: usize = 8;

impl Page<'_> {
    /// A cure under a heading. One that gives up stores is set apart.
    pub(super) fn cure(&self, cure: &Cure, id: CureId, heading: String) -> Html {
        let lang = self.lang;
        let steps = cure.numbered(lang).into_iter().zip(1..);
        html! {
            <div class={classes!("cure", (!cure.gives_up.is_empty()).then_some("gives-up"))}>
                { self.cure_head(id, heading) }
                <ol>{ for steps.map(|(steps, number)| step(steps, number, lang)) }</ol>
            </div>
        }
    }

    /// The heading of a cure, with "Try it" where the playground can play it.
    pub(super) fn cure_head(&self, id: CureId, heading: String) -> Html {
        html! {
            <div class="cure-head">
                <h4>{ heading }</h4>
                if real_cluster::can_play(self.report, id) {
                    <output></output>
                    <span>{ self.lang.text("plan-page-try-means") }</span>
                    <button type="button" class="go" data-do="cure" data-cure={id.to_string()}>
                        { self.lang.text("plan-page-try") }
                    </button>
                }
            </div>
        }
    }

    /// The hint on where TiUP keeps pd-ctl.
    pub(super) fn tiup_ctl(&self) -> Html {
        html! {
            if let Some(version) = diagnosis::cure::shell::version(self.snapshot) {
                <p class="aside">
                    { terms::with_code(&text!(self.lang, "plan-page-tiup-ctl", version)) }
                </p>
            }
        }
    }
}

/// Commands of one kind under one number.
fn step(steps: &[PlannedCommand], number: usize, lang: Lang) -> Html {
    let first = &steps[0];
    let lines: Vec<String> = steps.iter().map(PlannedCommand::command).collect();
    let label = text!(lang, "plan-page-copy-step", number);
    html! {
        <li class={classes!(first.gives_up().then_some("final"))}>
            <p>{ terms::with_code(&first.instruction(lang)) }</p>
            { block(&lines, first.tool(), Some(label), lang) }
        </li>
    }
}

/// Lines to type into one tool; nothing for a manual step. The label names the copy button.
pub(super) fn block(lines: &[String], tool: Tool, label: Option<String>, lang: Lang) -> Html {
    let name = match tool {
        Tool::Shell => lang.text("plan-page-shell"),
        Tool::Sql => "SQL",
        Tool::Manual => return Html::default(),
    };
    let is_long = SHORT < lines.len();
    html! {
        <div class="typed" data-tool={tool.name()}>
            <span>{ name }</span>
            <pre tabindex={is_long.then_some("0")} class={classes!(is_long.then_some("long"))}>
                { lines.join("\n") }
            </pre>
            <output></output>
            <button type="button" data-do="copy" aria-label={label}>
                { lang.text("plan-page-copy") }
            </button>
        </div>
    }
}
