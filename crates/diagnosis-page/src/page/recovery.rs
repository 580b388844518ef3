//! Renders the recovery plan in the order in which it is followed: the stores to start again
//! instead, what to know before an unsafe recovery, its steps, and what comes after it.

use diagnosis::cure::commands::{PlannedCommand, Tool};
use diagnosis::report::sheet::{self, Entry, Section, advice};
use real_cluster::CureId;
use yew::{Html, html};

use super::steps::{block, note};
use super::{Page, section};

impl Page<'_> {
    /// The plan for a cluster in which Regions have lost their majority. The risks come before the
    /// commands.
    pub(super) fn recovery_plan(&self) -> Html {
        let Page { report, snapshot, plan, lang, .. } = *self;
        let mut lines = sheet::course(snapshot, plan, &report.forecasts, lang);
        if report.recovery.iter().any(PlannedCommand::gives_up) {
            lines.push(lang.text("plan-page-cannot-tell").to_owned());
        }
        let before = Section {
            heading: lang.text("plan-page-before-recovery").to_owned(),
            lines: lines.into_iter().map(Entry::from).collect(),
        };
        html! {
            <section class="part" id="recovery-plan">
                <h2>{ lang.text("plan-page-recovery-plan") }</h2>
                { self.starts() }
                if !before.lines.is_empty() { { section(&before, lang) } }
                { for sheet::remarks(report).iter().map(|part| section(part, lang)) }
                { self.recovery() }
                { for sheet::afterwards(report).map(|part| section(&part, lang)) }
            </section>
        }
    }

    /// The section shown in place of a recovery plan: the checks after a finished recovery, and
    /// what further failures would cost.
    pub(super) fn without_recovery(&self) -> Html {
        let Page { report, lang, .. } = *self;
        let mut remarks = sheet::remarks(report);
        let starts = advice::starts(report);
        if let Some(afterwards) = sheet::afterwards(report) {
            remarks.insert(0, afterwards);
        }
        let has_checks = !report.recovery.is_empty();
        html! {
            if !remarks.is_empty() || has_checks || !starts.is_empty() {
                <section class="part">
                    <h2>{ lang.text("plan-page-good-to-know") }</h2>
                    { self.starts() }
                    { self.recovery() }
                    { for remarks.iter().map(|remark| section(remark, lang)) }
                </section>
            }
        }
    }

    /// The steps of the recovery, or the checks that remain after it.
    fn recovery(&self) -> Html {
        let Some(cure) = advice::recovery(self.report) else { return Html::default() };
        let lang = self.lang;
        let (title, heading) = if cure.gives_up.is_empty() {
            (lang.text("plan-page-to-check"), lang.text("cure-first").to_owned())
        } else {
            (lang.text("plan-page-the-recovery"), cure.heading(0, lang))
        };
        html! {
            <section class="more">
                <h3>{ title }</h3>
                { self.cure(&cure, CureId::Recovery, heading) }
                { self.tiup_ctl() }
            </section>
        }
    }

    /// The commands that start failed stores again. There is one for each smallest set of stores,
    /// and any one set is enough to restore the majorities.
    fn starts(&self) -> Html {
        let lang = self.lang;
        let starts = advice::starts(self.report);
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
                    { self.cure_head(CureId::Start(0), heading.to_owned()) }
                    { for commands.map(|command| block(&[command], Tool::Shell, None, lang)) }
                    <p class="aside">{ note(&sheet::how_to_start(first, lang), first, lang) }</p>
                </div>
            </section>
        }
    }
}
