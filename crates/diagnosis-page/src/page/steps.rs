//! Renders a cure, the steps that fix a problem: numbered commands, each with its tool and a button
//! that copies it.

use diagnosis::cure::commands::{PlannedCommand, StepTool};
use diagnosis::cure::cost::describe_cost;
use diagnosis::cure::listing::general_notes;
use diagnosis::cure::safeguards::Cure;
use diagnosis::cure::shell;
use figure::page_parts::terms;
use real_cluster::CureId;
use text::{Lang, text};
use yew::{Html, classes, html};

use super::{ReportPage, sentence};

impl ReportPage<'_> {
    /// A cure's numbered steps under a heading. One that cannot be undone is styled as a warning,
    /// and begins folded.
    pub(super) fn cure_block(&self, cure: &Cure, id: CureId, heading: String) -> Html {
        let lang = self.lang;
        let steps = cure.numbered_steps().into_iter().zip(1..);
        let steps =
            html! { <ol>{ for steps.map(|(steps, number)| step_item(steps, number, lang)) }</ol> };
        let is_irreversible = !cure.gives_up.is_empty() || cure.loss().is_some();
        html! {
            <div class={classes!("cure", is_irreversible.then_some("gives-up"))}>
                { self.cure_heading(id, heading) }
                if let Some(cost) = describe_cost(&cure.steps, lang) {
                    <p>{ sentence(&cost, lang) }</p>
                    <details>
                        <summary>{ lang.text("cure-show-steps") }</summary>
                        { steps }
                    </details>
                } else {
                    { steps }
                }
            </div>
        }
    }

    /// The heading of a cure, with "Try it" where the playground can play it.
    pub(super) fn cure_heading(&self, id: CureId, heading: String) -> Html {
        html! {
            <div class="cure-head">
                <h4>{ terms::with_code(&heading) }</h4>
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

    /// The notes for all steps on the page, and how to run pd-ctl through TiUP if the cluster's
    /// version is known.
    pub(super) fn notes_on_steps(&self) -> Html {
        let cures = self.report.findings.iter().flat_map(|finding| &finding.cures);
        let steps = cures.flat_map(|cure| &cure.steps).chain(self.report.recovery_steps());
        let note = |note| html! { <p class="aside">{ sentence(note, self.lang) }</p> };
        let url = shell::pd_url(self.snapshot).into_string();
        html! {
            <>
                { for general_notes(steps, self.lang).into_iter().map(note) }
                if let Some(version) = shell::version(self.snapshot) {
                    <p class="aside">
                        { terms::with_code(&text!(self.lang, "plan-page-tiup-ctl", version, url)) }
                    </p>
                }
            </>
        }
    }
}

/// One numbered step: an instruction, and its commands. These are all of one kind, so the first
/// stands for all.
fn step_item(commands: &[PlannedCommand], number: usize, lang: Lang) -> Html {
    let first = &commands[0];
    let lines: Vec<String> = commands.iter().map(PlannedCommand::command).collect();
    let label = text!(lang, "plan-page-copy-step", number);
    html! {
        <li class={classes!(first.is_irreversible().then_some("final"))}>
            <p>{ note_with_link(&first.instruction(lang), first, lang) }</p>
            if first.gate().is_some() {
                <div class="gate">
                    { for first.gate_steps().iter().map(|check| gate_check(check, lang)) }
                </div>
                if first.tool() != StepTool::Manual { <p>{ lang.text("step-after-gate") }</p> }
            }
            { command_block(&lines, first.tool(), Some(label), lang) }
        </li>
    }
}

fn gate_check(check: &PlannedCommand, lang: Lang) -> Html {
    html! {
        <>
            <p>{ sentence(&text!(lang, "step-gate", check = check.note(lang)), lang) }</p>
            { command_block(&[check.command()], check.tool(), None, lang) }
        </>
    }
}

/// Renders a text about a step. The URL of the step's documentation in it becomes a link.
pub(super) fn note_with_link(text: &str, step: &PlannedCommand, lang: Lang) -> Html {
    let Some(link) = step.link() else { return sentence(text, lang) };
    let Some((before, after)) = text.split_once(link) else { return sentence(text, lang) };
    html! {
        <>
            { terms::with_code(before) }
            <a href={link.to_owned()} target="_blank" rel="noreferrer">
                { lang.text("plan-page-docs") }
            </a>
            { sentence(after, lang) }
        </>
    }
}

/// A box with lines to type into one tool, and a button that copies them. `label` names the button
/// for screen readers. A manual step has no box.
pub(super) fn command_block(
    lines: &[String],
    tool: StepTool,
    label: Option<String>,
    lang: Lang,
) -> Html {
    let name = match tool {
        StepTool::Shell => lang.text("plan-page-shell"),
        StepTool::Sql => "SQL",
        StepTool::Manual => return Html::default(),
    };
    html! {
        <div class="typed" data-tool={tool.name()}>
            <span>{ name }</span>
            <pre>{ lines.join("\n") }</pre>
            <output></output>
            <button type="button" data-do="copy" aria-label={label}>
                { lang.text("plan-page-copy") }
            </button>
        </div>
    }
}
