//! The one report on a real cluster. It is computed once; text, JSON, ticket and page only show it.

pub mod json;
pub mod lines;
pub mod plan_json;
pub mod sheet;

use std::collections::BTreeSet;

use crate::words::name;
use sim::diagnosis::{Diagnosis, Health, Severity, Subject};
use sim::{Release, StoreId};
use text::{Lang, text};

use crate::cure::commands::PlannedCommand;
use crate::findings::{Context, Finding};
use crate::{Forecast, Majorities, Plan};
use cluster_files::Snapshot;

/// What is asked beyond the files.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Exactly these stores count as failed. By default, those that PD does not hear from do.
    pub failed: Option<BTreeSet<StoreId>>,
    /// The releases on which a recovery is simulated. By default, the cluster's own and the latest.
    pub releases: Vec<Release>,
    /// Why some files could not be read.
    pub unread: Vec<String>,
    /// The language of the texts.
    pub lang: Lang,
}

/// Everything that the files show.
#[derive(Clone, Debug)]
pub struct Report<'a> {
    /// What was read.
    pub input: &'a Snapshot,
    /// The language of the texts.
    pub lang: Lang,
    /// The verdict on the cluster.
    pub health: Health,
    /// The findings, the most important first.
    pub findings: Vec<Finding>,
    /// What the files do not cover.
    pub unchecked: Vec<Unchecked>,
    /// What is wrong with the files, in words.
    pub problems: Vec<String>,
    /// Whether every file could be read.
    pub is_whole: bool,
    /// How the Regions stand without the failed stores.
    pub plan: Plan,
    /// The recovery, simulated on each release. Empty unless a majority is lost.
    pub forecasts: Vec<Forecast>,
    /// The steps of that recovery, or what remains of them after it.
    pub recovery: Vec<PlannedCommand>,
}

/// A subject that was not checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unchecked {
    /// The subject.
    pub subject: Subject,
    /// Whether the cluster cannot be called healthy without it.
    pub is_essential: bool,
}

impl<'a> Report<'a> {
    /// Applies the rules, and explains what they find.
    pub fn of(input: &'a Snapshot, options: &Options) -> Report<'a> {
        let lang = options.lang;
        let plan = Plan::of(input, options.failed.as_ref());
        let given = Some(options.releases.clone()).filter(|releases| !releases.is_empty());
        let releases = given.unwrap_or_else(|| crate::releases(input)).into_iter();
        let forecasts: Vec<Forecast> =
            releases.filter_map(|it| Forecast::of(input, &plan, it)).collect();
        let recovery = PlannedCommand::all(input, &plan, forecasts.first());
        let facts = crate::facts::of(input);
        let diagnosis = Diagnosis::of(&facts);
        let context = Context {
            input,
            facts: &facts,
            diagnosis: &diagnosis,
            plan: &plan,
            recovery: &recovery,
            lang,
        };
        let findings = diagnosis.findings.iter().map(|found| context.explain(found)).collect();
        let unchecked = |(subject, is_essential): &_| Unchecked {
            subject: *subject,
            is_essential: *is_essential,
        };
        let problems = input.problems.iter().map(|problem| problem.text(lang));
        let asked = options.releases.iter().filter(|_| plan.regions.lost() > 0);
        let too_old = asked.filter_map(|release| crate::not_simulated(*release, lang));
        Report {
            input,
            lang,
            // A file that could not be read may have shown a fault.
            health: match options.unread.is_empty() {
                true => diagnosis.health,
                false => diagnosis.health.max(Health::Unknown),
            },
            findings,
            unchecked: diagnosis.unchecked.iter().map(unchecked).collect(),
            problems: options.unread.iter().cloned().chain(too_old).chain(problems).collect(),
            is_whole: options.unread.is_empty(),
            plan,
            forecasts,
            recovery,
        }
    }

    /// The verdict in one line.
    pub fn headline(&self) -> String {
        let lang = self.lang;
        let worst = self.findings.iter().map(|finding| finding.code.severity()).max();
        let leading = self.findings.iter().find(|finding| Some(finding.code.severity()) == worst);
        let finding = leading.map_or("", |finding| name(finding.code, lang));
        match self.health {
            Health::Healthy => text!(lang, "diagnosis-healthy"),
            Health::Unknown => text!(lang, "diagnosis-unknown"),
            Health::Degraded => text!(lang, "diagnosis-degraded", finding),
            Health::Unavailable => text!(lang, "diagnosis-unavailable", finding),
        }
    }

    /// Whether a majority is lost. A file that could not be read may have shown that one is.
    pub fn plan_verdict(&self) -> Majorities {
        let verdict = self.plan.verdict(self.input);
        if verdict == Majorities::NoMajorityLost && !self.is_whole {
            Majorities::NotEnoughData
        } else {
            verdict
        }
    }

    /// Whether something is wrong although every Region is known to have its majority. Unsafe
    /// recovery would only do harm then.
    pub fn keeps_majorities(&self) -> bool {
        self.findings.iter().any(|finding| finding.code.severity() > Severity::Note)
            && self.plan_verdict() == Majorities::NoMajorityLost
    }
}

impl Unchecked {
    /// The subject in words.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self.subject {
            Subject::Stores => "subject-stores",
            Subject::Regions => "subject-regions",
            Subject::Tiflash => "subject-tiflash",
            Subject::Placement => "subject-placement",
            Subject::Disks => "subject-disks",
            Subject::Limits => "subject-limits",
            Subject::Schedulers => "subject-schedulers",
            Subject::Logs => "subject-logs",
        })
    }

    /// The command that prints it.
    pub fn command(self) -> &'static str {
        match self.subject {
            Subject::Stores | Subject::Disks => "pd-ctl store --state Up,Offline,Tombstone",
            Subject::Regions => "pd-ctl region",
            Subject::Tiflash => "SELECT * FROM information_schema.tiflash_replica;",
            Subject::Placement => "pd-ctl config placement-rules show",
            Subject::Limits => "pd-ctl config show",
            Subject::Schedulers => "pd-ctl scheduler show",
            Subject::Logs => "tail -n 10000 tikv.log",
        }
    }
}
