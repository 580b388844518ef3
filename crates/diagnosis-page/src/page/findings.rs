//! The findings with their evidence and cures, and the subjects that were not checked.

use diagnosis::findings::{Cure, Finding};
use diagnosis::report::Unchecked;
use diagnosis::words::meaning;
use figure::terms;
use real_cluster::CureId;
use sim::health::Severity;
use text::{Lang, text};
use yew::{Html, html};

use super::steps::block;
use super::{Page, sentence};

/// How many IDs or names of a list are shown at once.
const FEW: usize = 12;

/// How many can be unfolded. `regionscope diagnose --json` has all.
const MOST: usize = 500;

impl Page<'_> {
    pub(super) fn findings(&self) -> Html {
        let findings = &self.report.findings;
        html! {
            if !findings.is_empty() {
                <section class="part">
                    <h2>{ self.lang.text("plan-page-findings") }</h2>
                    { for findings.iter().map(|finding| self.finding(finding)) }
                    if findings.iter().any(|finding| !finding.cures.is_empty()) {
                        { self.tiup_ctl() }
                    }
                </section>
            }
        }
    }

    /// A finding. It begins folded if it is a note, or stands below a recovery plan.
    fn finding(&self, finding: &Finding) -> Html {
        let Finding { code, stores, regions, tables, evidence, causes, fix, .. } = finding;
        let lang = self.lang;
        let is_note = code.severity() == Severity::Note;
        let prognosis = (!is_note).then(|| finding.prognosis.text(lang).to_owned());
        let incident = finding.incident.map(|incident| {
            // Open a new tab: the cluster's files exist only in this one.
            html! {
                <a href={format!("incidents/{incident}.html")} target="_blank">
                    { text!(lang, "plan-page-incident", incident) }
                </a>
            }
        });
        let entries = [
            (text!(lang, "diagnosis-tables"), self.listed(tables)),
            (text!(lang, "diagnosis-stores"), self.listed(stores)),
            (text!(lang, "diagnosis-regions", count = regions.len()), self.listed(regions)),
            (text!(lang, "diagnosis-evidence"), sentences(evidence, lang)),
            (text!(lang, "diagnosis-why"), sentences(causes, lang)),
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
                <p>{ terms::with_code(meaning(*code, lang)) }</p>
                <dl>{ for entries.into_iter().filter_map(entry) }</dl>
                <div id={format!("cure-{}", code.name())}>
                    { for finding.cures.iter().enumerate().map(|(index, cure)| {
                        self.cure_of(finding, cure, index)
                    }) }
                </div>
            </details>
        }
    }

    /// The finding's cure with this `index`. The unsafe recovery is only linked, since the recovery
    /// plan shows it.
    fn cure_of(&self, finding: &Finding, cure: &Cure, index: usize) -> Html {
        if cure.steps == self.report.recovery && 0 < self.plan.regions.lost() {
            let text = self.lang.text("plan-page-see-recovery");
            return html! { <p class="aside"><a href="#recovery-plan">{ text }</a></p> };
        }
        self.cure(cure, CureId::Of(finding.code, index), cure.heading(index, self.lang))
    }

    /// A list whose rest can be unfolded; `None` if it is empty.
    fn listed(&self, items: &[impl ToString]) -> Option<Html> {
        let shown: Vec<String> = items.iter().take(MOST).map(ToString::to_string).collect();
        let (first, rest) = shown.split_at(shown.len().min(FEW));
        let and_more = |shown: usize| text!(self.lang, "report-more", more = items.len() - shown);
        (!items.is_empty()).then(|| {
            html! {
                <>
                    { first.join(", ") }
                    if !rest.is_empty() {
                        <details>
                            <summary>{ and_more(FEW) }</summary>
                            { rest.join(", ") }
                            if MOST < items.len() { { " " }{ and_more(MOST) } }
                        </details>
                    }
                </>
            }
        })
    }

    /// The section on the subjects that the files do not cover, each with the command that would.
    pub(super) fn unchecked(&self) -> Html {
        let lang = self.lang;
        let item = |unchecked: &Unchecked| {
            let command = unchecked.command();
            let tool = unchecked.tool();
            html! {
                <li>
                    <p>
                        { unchecked.text(lang) }
                        if unchecked.is_essential {
                            { " · " }<b>{ lang.text("diagnosis-needed") }</b>
                        }
                    </p>
                    { block(&[command.to_owned()], tool, None, lang) }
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
