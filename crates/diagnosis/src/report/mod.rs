//! The one report on a real cluster. It is computed once; text, JSON, ticket and page only show it.

pub mod json;
pub mod lines;
pub mod motion;
pub mod plan_json;
pub mod script;
pub mod sheet;

use std::collections::BTreeSet;

use sim::health::{Code, Diagnosis, Health, Severity, Subject};
use sim::ids::HOUR;
use sim::region::Peer;
use sim::{RegionId, Release, StoreId};
use text::{Lang, text};

use self::motion::{ChangeKind, Motion, Pace};
use crate::cure::commands::{PlannedCommand, Tool};
use crate::findings::evidence::releases;
use crate::findings::{Context, Finding, Prognosis, by_cause};
use crate::{Forecast, Majorities, Plan};
use cluster_files::{Problem, Snapshot};

/// What is asked beyond the files.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Exactly these stores count as failed. By default, those that PD does not hear from do.
    pub failed: Option<BTreeSet<StoreId>>,
    /// The releases on which a recovery is simulated. By default, the cluster's own and the latest.
    pub releases: Vec<Release>,
    /// Why some files could not be read.
    pub unread: Vec<String>,
    pub lang: Lang,
}

/// Everything that the files show.
#[derive(Clone, Debug)]
pub struct Report<'a> {
    /// What was read.
    pub input: &'a Snapshot,
    pub lang: Lang,
    pub health: Health,
    /// The findings, the most important first.
    pub findings: Vec<Finding>,
    /// What the files do not cover.
    pub unchecked: Vec<Unchecked>,
    /// What is wrong with the files, in words.
    pub problems: Vec<String>,
    /// Whether every file could be read.
    pub is_whole: bool,
    /// Whether the files are over an hour old: see [`Report::note_age`].
    pub is_old: bool,
    /// How the Regions stand without the failed stores.
    pub plan: Plan,
    /// The recovery, simulated on each release. Empty unless a majority is lost.
    pub forecasts: Vec<Forecast>,
    /// The steps of that recovery, or what remains of them after it.
    pub recovery: Vec<PlannedCommand>,
    /// What has moved since an earlier sample: see [`Report::compare`].
    pub motion: Option<Motion>,
    /// The codes that do not count for [`Report::health_unless_muted`].
    pub muted: Vec<Code>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unchecked {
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
        let findings = by_cause(diagnosis.findings.iter().map(|it| context.explain(it)).collect());
        let unchecked = |(subject, is_essential): &_| Unchecked {
            subject: *subject,
            is_essential: *is_essential,
        };
        // A PD that is not bootstrapped has no stores and no Regions to ask for.
        let can_answer = diagnosis.get(Code::PdNotBootstrapped).is_none();
        let is_told =
            |it: &&Problem| can_answer || !matches!(it, Problem::NoStores | Problem::NoRegions);
        let problems = input.problems.iter().filter(is_told).map(|problem| problem.text(lang));
        let subjects = if can_answer { &diagnosis.unchecked[..] } else { &[] };
        let asked = if plan.regions.lost() > 0 { &options.releases[..] } else { &[] };
        let too_old = asked.iter().filter_map(|release| crate::not_simulated(*release, lang));
        // What could not be read may have shown a fault.
        let is_unread =
            |it: &Problem| matches!(it, Problem::Dropped { .. } | Problem::FailedExport { .. });
        let is_whole = options.unread.is_empty() && !input.problems.iter().any(is_unread);
        let mut report = Report {
            input,
            lang,
            health: diagnosis.health,
            findings,
            unchecked: subjects.iter().map(unchecked).collect(),
            problems: options.unread.iter().cloned().chain(too_old).chain(problems).collect(),
            is_whole,
            is_old: false,
            plan,
            forecasts,
            recovery,
            motion: None,
            muted: Vec::new(),
        };
        if !report.allows_all_clear() {
            report.health = report.health.max(Health::Unknown);
        }
        report
    }

    /// Whether no file is unreadable, empty or cut, and none has a tool's error.
    pub fn allows_all_clear(&self) -> bool {
        self.is_whole
            && !self.input.problems.iter().any(Problem::cuts_a_list)
            && self.findings.iter().all(|finding| finding.code != Code::ToolError)
    }

    /// Adds a notice if the files are old at this moment, in milliseconds since the Unix epoch.
    pub fn note_age(&mut self, now_ms: u64) {
        self.is_old = self.input.now_ms.is_some_and(|saved| now_ms.saturating_sub(saved) > HOUR);
        if self.is_old {
            self.problems.push(text!(self.lang, "diagnosis-old"));
        }
    }

    /// Adds what has moved since an earlier sample. That settles whether a scale-in ends by itself.
    pub fn compare(&mut self, earlier: &Snapshot) {
        self.motion = Motion::between(earlier, self.input, self.lang);
        let Some(motion) = &self.motion else {
            return self.problems.push(text!(self.lang, "motion-none"));
        };
        let mut scale_ins =
            motion.changes.iter().filter(|change| change.kind == ChangeKind::ScaleIn);
        let is_moving = scale_ins.clone().all(|change| matches!(change.pace, Pace::Moving(_)));
        let is_stuck = scale_ins.any(|change| change.pace == Pace::Stuck);
        for finding in self.findings.iter_mut().filter(|it| it.code == Code::StoreOffline) {
            finding.prognosis = match finding.prognosis {
                Prognosis::ByItself | Prognosis::Unknown if is_stuck => Prognosis::Stays,
                Prognosis::Unknown if is_moving => Prognosis::ByItself,
                known @ (Prognosis::ByItself
                | Prognosis::Stays
                | Prognosis::WithOthers
                | Prognosis::Unknown) => known,
            };
        }
    }

    /// The verdict without the muted findings and their consequences.
    pub fn health_unless_muted(&self) -> Health {
        if self.muted.is_empty() {
            return self.health;
        }
        let worst =
            self.findings.iter().filter(|it| !self.is_muted(it)).map(|it| it.code.severity());
        let is_known = self.allows_all_clear() && self.unchecked.iter().all(|it| !it.is_essential);
        self.health.min(match worst.max() {
            Some(Severity::Unavailable) => Health::Unavailable,
            Some(Severity::Degraded) => Health::Degraded,
            Some(Severity::Note) | None if is_known => Health::Healthy,
            Some(Severity::Note) | None => Health::Unknown,
        })
    }

    /// Whether a finding is muted: by its own code, or by its cause unless keys are unavailable.
    pub fn is_muted(&self, finding: &Finding) -> bool {
        let is_outage = finding.code.severity() == Severity::Unavailable;
        self.muted.contains(&finding.code)
            || !is_outage && finding.follows_from.is_some_and(|cause| self.muted.contains(&cause))
    }

    /// Whether a finding says that this member will never answer although its store runs.
    pub fn is_dead_on_living_store(&self, region: RegionId, peer: Peer) -> bool {
        let Report { input, plan, findings, .. } = self;
        let is_late = input.down_peers.contains(&peer.id) || input.pending_peers.contains(&peer.id);
        let mut dead =
            findings.iter().filter(|it| matches!(it.code, Code::DeadLearner | Code::DeadPeer));
        let names_it = |finding: &Finding| {
            finding.stores.contains(&peer.store) && finding.regions.binary_search(&region).is_ok()
        };
        is_late && !plan.gone.contains(&peer.store) && dead.any(names_it)
    }

    /// The time of the latest heartbeat in the files, in UTC, to the second.
    pub fn time(&self) -> Option<jiff::Timestamp> {
        jiff::Timestamp::from_second(i64::try_from(self.input.now_ms? / 1_000).ok()?).ok()
    }

    /// The time of the files and the releases in them, as far as they are known.
    pub fn origin(&self) -> Vec<String> {
        let time = self.time().map(|time| time.to_string().replace('T', " ").replace('Z', " UTC"));
        let mut parts = Vec::from_iter(time.map(|time| {
            if self.is_old {
                text!(self.lang, "diagnosis-as-of-old", time)
            } else {
                text!(self.lang, "diagnosis-as-of", time)
            }
        }));
        parts.push(releases(self.input, self.lang));
        parts.retain(|part| !part.is_empty());
        parts
    }

    /// The verdict in one line.
    pub fn headline(&self) -> String {
        let lang = self.lang;
        // An outage is named by itself. Anything else is named by its cause, which comes first.
        let is_outage = |finding: &&Finding| finding.code.severity() == Severity::Unavailable;
        let leading = self.findings.iter().find(is_outage).or(self.findings.first());
        let finding = leading.map_or("", |finding| finding.summary(lang));
        match self.health {
            Health::Healthy => text!(lang, "diagnosis-healthy"),
            Health::Unknown if self.findings.iter().any(|it| it.code == Code::PdLeaderNew) => {
                text!(lang, "diagnosis-new-leader")
            }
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

    /// Whether Regions are in trouble although each is known to have its majority. Unsafe recovery
    /// is tempting then, and would only do harm.
    pub fn keeps_majorities(&self) -> bool {
        self.faults().any(|finding| !finding.regions.is_empty())
            && self.plan_verdict() == Majorities::NoMajorityLost
    }

    /// The findings that are no notes.
    pub fn faults(&self) -> impl Iterator<Item = &Finding> + Clone {
        self.findings.iter().filter(|finding| finding.code.severity() > Severity::Note)
    }
}

impl Unchecked {
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self.subject {
            Subject::Stores => "subject-stores",
            Subject::Regions => "subject-regions",
            Subject::Tiflash => "subject-tiflash",
            Subject::Placement => "subject-placement",
            Subject::Disks => "subject-disks",
            Subject::Limits => "subject-limits",
            Subject::Schedulers => "subject-schedulers",
            Subject::PdMembers => "subject-pd-members",
            Subject::Logs => "subject-logs",
        })
    }

    /// Where its command is typed.
    pub fn tool(self) -> Tool {
        if self.subject == Subject::Tiflash { Tool::Sql } else { Tool::Shell }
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
            Subject::PdMembers => "pd-ctl health",
            Subject::Logs => "tail -n 10000 tikv.log",
        }
    }
}
