//! The findings with their evidence and cures, and the subjects that were not checked.

use diagnosis::cure::safeguards::Cure;
use diagnosis::findings::Finding;
use diagnosis::report::UncheckedSubject;
use figure::page_parts::stage_list::stage_list;
use figure::page_parts::terms;
use real_cluster::CureId;
use sim::health::Severity;
use text::{Lang, text};
use yew::{Html, html};

use super::steps::command_block;
use super::{ReportPage, sentence};

/// How many IDs or names of a list are shown at once.
const MAX_SHOWN: usize = 12;

/// How many can be unfolded. `regionscope diagnose --json` has all.
const MAX_UNFOLDED: usize = 500;

impl ReportPage<'_> {
    pub(super) fn findings(&self) -> Html {
        let findings = &self.report.findings;
        let has_cures = findings.iter().any(|finding| !finding.cures.is_empty());
        html! {
            if !findings.is_empty() {
                <section class="part">
                    <h2>{ self.lang.text("plan-page-findings") }</h2>
                    { for findings.iter().map(|finding| self.finding(finding)) }
                    // The steps of a recovery are followed by these notes already.
                    if has_cures && self.report.recovery_steps().is_empty() {
                        { self.notes_on_steps() }
                    }
                </section>
            }
        }
    }

    /// A finding. It begins folded if it is a note, or stands below a recovery plan.
    fn finding(&self, finding: &Finding) -> Html {
        let Finding { code, stores, regions, tables, evidence, rebuild, fix, .. } = finding;
        let lang = self.lang;
        let is_note = code.severity() == Severity::Note;
        let wording = self.report.wording();
        let rebuild = rebuild.as_ref().map(|outlook| outlook.text(wording));
        let prognosis = (!is_note).then(|| finding.outlook(lang).to_owned());
        let incident = finding.incident.map(|incident| {
            // Open a new tab: the cluster's files exist only in this one.
            html! {
                <a href={format!("incidents/{incident}.html")} target="_blank">
                    { text!(lang, "plan-page-incident", incident) }
                </a>
            }
        });
        let entries = [
            (text!(lang, "diagnosis-tables"), self.folded_list(tables)),
            (text!(lang, "diagnosis-stores"), self.folded_list(stores)),
            (text!(lang, "diagnosis-regions", count = regions.len()), self.folded_list(regions)),
            (text!(lang, "diagnosis-evidence"), sentences(&evidence.texts(wording), lang)),
            (text!(lang, "diagnosis-why"), sentences(&finding.cause_texts(wording), lang)),
            (text!(lang, "diagnosis-rebuild"), sentences(rebuild.as_slice(), lang)),
            (text!(lang, "diagnosis-course"), sentences(prognosis.as_slice(), lang)),
            (text!(lang, "diagnosis-release"), sentences(fix.as_slice(), lang)),
            (text!(lang, "diagnosis-incident"), incident),
        ];
        let entry = |(term, value): (String, Option<Html>)| {
            value.map(|value| html! { <div><dt>{ term }</dt><dd>{ value }</dd></div> })
        };
        html! {
            <details class="finding" id={code.name()} data-severity={code.severity().name()}
                open={!is_note && self.plan.regions.lost() == 0}>
                <summary>
                    <h3>{ finding.summary(lang) }</h3>
                    <code>{ code.name() }</code>
                </summary>
                <p>{ terms::with_code(finding.meaning) }</p>
                { for finding.stage_lists(wording).iter().map(|list| stage_list(list, html! {})) }
                <dl>{ for entries.into_iter().filter_map(entry) }</dl>
                <div id={format!("cure-{}", code.name())}>
                    { for finding.cures.iter().enumerate().map(|(index, cure)| {
                        self.finding_cure(finding, cure, index)
                    }) }
                </div>
            </details>
        }
    }

    /// The finding's cure with this `index`. The unsafe recovery is only linked, since the recovery
    /// plan shows it.
    fn finding_cure(&self, finding: &Finding, cure: &Cure, index: usize) -> Html {
        if cure.steps == self.report.recovery_steps() && self.plan.regions.lost() > 0 {
            let text = self.lang.text("plan-page-see-recovery");
            return html! { <p class="aside"><a href="#recovery-plan">{ text }</a></p> };
        }
        self.cure_block(cure, CureId::Finding(finding.code, index), cure.heading(index, self.lang))
    }

    /// A list whose rest can be unfolded; `None` if it is empty.
    fn folded_list(&self, items: &[impl ToString]) -> Option<Html> {
        let shown: Vec<String> = items.iter().take(MAX_UNFOLDED).map(ToString::to_string).collect();
        let (first, rest) = shown.split_at(shown.len().min(MAX_SHOWN));
        let and_more = |shown: usize| text!(self.lang, "report-more", more = items.len() - shown);
        (!items.is_empty()).then(|| {
            html! {
                <>
                    { first.join(", ") }
                    if !rest.is_empty() {
                        <details>
                            <summary>{ and_more(MAX_SHOWN) }</summary>
                            { rest.join(", ") }
                            if items.len() > MAX_UNFOLDED { { " " }{ and_more(MAX_UNFOLDED) } }
                        </details>
                    }
                </>
            }
        })
    }

    /// The section on the subjects that the files do not cover, each with the command that would.
    pub(super) fn unchecked(&self) -> Html {
        let lang = self.lang;
        let item = |unchecked: &UncheckedSubject| {
            let command = unchecked.command();
            let tool = unchecked.tool();
            html! {
                <li>
                    <p>
                        { unchecked.text(self.snapshot, lang) }
                        if unchecked.is_essential {
                            { " · " }<b>{ lang.text("diagnosis-needed") }</b>
                        }
                    </p>
                    { command_block(&[command.to_owned()], tool, None, lang) }
                </li>
            }
        };
        html! {
            if !self.report.unchecked.is_empty() {
                <section class="part unchecked">
                    <h2>{ lang.text("diagnosis-unchecked") }</h2>
                    <ul>{ for self.report.unchecked.iter().map(item) }</ul>
                </section>
            }
        }
    }
}

/// One sentence, or a list of several.
fn sentences(lines: &[String], lang: Lang) -> Option<Html> {
    let item = |line: &String| html! { <li>{ sentence(line, lang) }</li> };
    match lines {
        [] => None,
        [only] => Some(sentence(only, lang)),
        _ => Some(html! { <ul class="points">{ for lines.iter().map(item) }</ul> }),
    }
}
