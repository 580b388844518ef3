//! Renders the recovery plan in the order in which it is followed: the stores to start again
//! instead, what to know before an unsafe recovery, its steps, and what comes after it.

use diagnosis::cure::commands::{PlannedCommand, StepTool};
use diagnosis::report::plan_report::{self, PlanSection, SectionLine, advice};
use real_cluster::CureId;
use yew::{Html, html};

use super::steps::{command_block, note_with_link};
use super::{ReportPage, section};

impl ReportPage<'_> {
    /// The plan for a cluster in which Regions have lost their majority. The risks come before the
    /// commands.
    pub(super) fn recovery_plan(&self) -> Html {
        let ReportPage { report, snapshot, plan, lang, .. } = *self;
        let mut lines = plan_report::forecast_summaries(snapshot, plan, &report.forecasts, lang);
        if report.recovery_steps().iter().any(PlannedCommand::gives_up_stores) {
            lines.push(lang.text("plan-page-cannot-tell").to_owned());
        }
        let before = PlanSection {
            heading: lang.text("plan-page-before-recovery").to_owned(),
            lines: lines.into_iter().map(SectionLine::from).collect(),
        };
        html! {
            <section class="part" id="recovery-plan">
                <h2>{ lang.text("plan-page-recovery-plan") }</h2>
                { self.start_again_section() }
                if !before.lines.is_empty() { { section(&before, lang) } }
                { for plan_report::remarks(report).iter().map(|part| section(part, lang)) }
                { self.recovery_section() }
                { for plan_report::afterwards(report).map(|part| section(&part, lang)) }
            </section>
        }
    }

    /// The section shown in place of a recovery plan: the checks after a finished recovery, and
    /// mistakes in the labels.
    pub(super) fn good_to_know_section(&self) -> Html {
        let ReportPage { report, lang, .. } = *self;
        let mut remarks = plan_report::remarks(report);
        let starts = advice::bring_back_cures(report);
        if let Some(afterwards) = plan_report::afterwards(report) {
            remarks.insert(0, afterwards);
        }
        let has_checks = !report.recovery_steps().is_empty();
        html! {
            if !remarks.is_empty() || has_checks || !starts.is_empty() {
                <section class="part">
                    <h2>{ lang.text("plan-page-good-to-know") }</h2>
                    { self.start_again_section() }
                    { self.recovery_section() }
                    { for remarks.iter().map(|remark| section(remark, lang)) }
                </section>
            }
        }
    }

    /// The steps of the recovery, or the checks that remain after it.
    fn recovery_section(&self) -> Html {
        let Some(cure) = advice::recovery_cure(self.report) else { return Html::default() };
        let lang = self.lang;
        let (title, heading) = if cure.gives_up.is_empty() {
            (lang.text("plan-page-to-check"), lang.text("cure-first").to_owned())
        } else {
            (lang.text("plan-page-the-recovery"), cure.heading(0, lang))
        };
        html! {
            <section class="more">
                <h3>{ title }</h3>
                { self.cure_block(&cure, CureId::Recovery, heading) }
                { self.notes_on_steps() }
            </section>
        }
    }

    /// The commands that start failed stores again. There is one for each smallest set of stores,
    /// and any one set is enough to restore the majorities.
    fn start_again_section(&self) -> Html {
        let lang = self.lang;
        let starts = advice::bring_back_cures(self.report);
        let heading = match starts.len() {
            0 => return Html::default(),
            1 => lang.text("cure-first"),
            _ => lang.text("plan-page-one-of"),
        };
        let first = &starts[0].steps[0];
        let commands = starts.iter().flat_map(|cure| &cure.steps).map(PlannedCommand::command);
        html! {
            <section class="more">
                <h3>{ lang.text("plan-page-start-again") }</h3>
                <div class="cure">
                    { self.cure_heading(CureId::BringBack(0), heading.to_owned()) }
                    { for commands.map(|command| {
                        command_block(&[command], StepTool::Shell, None, lang)
                    }) }
                    <p class="aside">
                        { note_with_link(&plan_report::how_to_start(first, lang), first, lang) }
                    </p>
                </div>
            </section>
        }
    }
}
