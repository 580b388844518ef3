//! The recovery plan: the stores to start instead, the remarks, and the steps of the recovery.

use diagnosis::cure::commands::{PlannedCommand, Tool};
use diagnosis::report::sheet::{self, advice};
use explore::real_cluster::CureId;
use figure::terms;
use yew::{Html, html};

use super::steps::block;
use super::{Page, notices, section};

impl Page<'_> {
    /// The plan where a majority is lost. The risks come before the commands.
    pub(super) fn recovery_plan(&self) -> Html {
        let Page { report, snapshot, plan, lang, .. } = *self;
        let mut course = sheet::course(snapshot, plan, &report.forecasts, lang);
        if report.recovery.iter().any(PlannedCommand::gives_up) {
            course.push(lang.text("plan-page-cannot-tell").to_owned());
        }
        html! {
            <section class="part" id="recovery-plan">
                <h2>{ lang.text("plan-page-recovery-plan") }</h2>
                { self.starts() }
                { for sheet::remarks(report).iter().map(section) }
                { notices(course) }
                { self.recovery() }
            </section>
        }
    }

    /// The rest of the plan where no majority is lost: the checks after a recovery, and the cost of
    /// further failures.
    pub(super) fn without_recovery(&self) -> Html {
        let Page { report, lang, .. } = *self;
        let (remarks, starts) = (sheet::remarks(report), advice::starts(report));
        let has_checks = !report.recovery.is_empty();
        html! {
            if !remarks.is_empty() || has_checks || !starts.is_empty() {
                <section class="part">
                    <h2>{ lang.text("plan-page-good-to-know") }</h2>
                    { self.starts() }
                    { for remarks.iter().map(section) }
                    { self.recovery() }
                </section>
            }
        }
    }

    /// The steps of the recovery, or the checks that remain after it.
    fn recovery(&self) -> Html {
        let Some(cure) = advice::recovery(self.report) else { return Html::default() };
        let key = if cure.gives_up.is_empty() { "plan-page-to-check" } else { "plan-page-only-if" };
        html! {
            <section class="more">
                <h3>{ self.lang.text("report-commands") }</h3>
                { self.cure(&cure, CureId::Recovery, self.lang.text(key).to_owned()) }
                { self.tiup_ctl() }
            </section>
        }
    }

    /// The commands that start a smallest set of stores, each of which is enough.
    fn starts(&self) -> Html {
        let lang = self.lang;
        let starts = advice::starts(self.report);
        let heading = match starts.len() {
            0 => return Html::default(),
            1 => lang.text("cure-first"),
            _ => lang.text("plan-page-one-of"),
        };
        let commands = starts.iter().flat_map(|cure| &cure.steps).map(PlannedCommand::command);
        html! {
            <section class="more">
                <h3>{ lang.text("plan-page-start-again") }</h3>
                <div class="cure">
                    { self.cure_head(CureId::Start(0), heading.to_owned()) }
                    { for commands.map(|command| block(&[command], Tool::Shell, None, lang)) }
                    <p class="aside">{ terms::with_code(lang.text("plan-start-again")) }</p>
                </div>
            </section>
        }
    }
}
