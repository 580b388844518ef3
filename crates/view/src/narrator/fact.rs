//! A [`Fact`] is the state of one cluster in a short clause. A fact gets a release's name only if
//! it sets that release apart. Start at [`Fact::distinguishing`].

use sim::RegionId;
use sim::health::Code;
use text::text;

use super::Account;
use super::stage::Writes;
use crate::judgement::{
    Cause, Explanation, FailingRegions, Health, Outage, OutageKind, StoreTrouble, Subject,
    short_reason,
};
use crate::state::participation::VoterCount;
use crate::words::names::{listed_stores, store_hosts};
use crate::{ClusterView, Lang};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fact {
    Recovering,
    Writes(Writes),
    /// The enlarged Region takes writes, and some other one does not.
    OnlyRegionWorks(RegionId),
    Queries {
        do_work: bool,
    },
    FewerVoters(VoterCount),
    Degraded(Code),
    Healthy,
}

impl Fact {
    /// The most important fact about `account` that is not true of all `accounts`. In tikv#18440,
    /// lookups fail in both releases, so that is never said of the fixed one alone.
    pub(super) fn distinguishing(account: &Account<'_>, accounts: &[Account<'_>]) -> Option<Fact> {
        let mut facts = Fact::all(account).into_iter();
        facts.find(|fact| !accounts.iter().all(|other| fact.is_true_of(other)))
    }

    pub(super) fn most_important(account: &Account<'_>) -> Fact {
        Fact::all(account)[0]
    }

    /// The facts that are worth telling, the most important first. There is at least one.
    fn all(account: &Account<'_>) -> Vec<Fact> {
        let Account { cluster, stage, .. } = account;
        let mut facts = vec![Fact::Recovering];
        if stage.writes == Writes::Work {
            facts.extend(cluster.open_region.map(Fact::OnlyRegionWorks));
            facts.push(Fact::Queries { do_work: false });
            facts.extend(stage.voters.map(Fact::FewerVoters));
            facts.extend(cluster.verdict.code.map(Fact::Degraded));
            facts.extend([Fact::Healthy, Fact::Queries { do_work: true }]);
        }
        facts.push(Fact::Writes(stage.writes));
        facts.retain(|fact| fact.is_true_of(account));
        facts
    }

    fn is_true_of(self, account: &Account<'_>) -> bool {
        let Account { cluster, stage, .. } = account;
        match self {
            Fact::Recovering => cluster.view.is_recovering() && cluster.view.pd.is_serving,
            Fact::Writes(writes) => stage.writes == writes,
            Fact::OnlyRegionWorks(_) => {
                stage.writes == Writes::Work && cluster.verdict.health == Health::Unavailable
            }
            Fact::Queries { do_work } => stage.can_query == Some(do_work),
            Fact::FewerVoters(voters) => {
                stage.voters == Some(voters) && voters.working < voters.total
            }
            Fact::Degraded(code) => {
                cluster.verdict.code == Some(code) || cluster.view.findings.get(code).is_some()
            }
            Fact::Healthy => cluster.verdict.code.is_none(),
        }
    }

    pub(super) fn clause(self, view: &ClusterView, lang: Lang) -> String {
        match self {
            Fact::Recovering => text!(lang, "verdict-recovering"),
            Fact::Writes(writes) => writes_clause(writes, view, lang),
            Fact::OnlyRegionWorks(region) => text!(lang, "compared-region-works", region),
            Fact::Queries { do_work: true } => text!(lang, "compared-analytics-work"),
            Fact::Queries { do_work: false } => text!(lang, "compared-analytics-fail"),
            Fact::FewerVoters(VoterCount { working, total }) => {
                text!(lang, "compared-fewer-voters", working, total)
            }
            Fact::Degraded(code) => {
                text!(lang, "compared-degraded", reason = short_reason(code, lang))
            }
            Fact::Healthy => text!(lang, "state-healthy"),
        }
    }
}

fn writes_clause(writes: Writes, view: &ClusterView, lang: Lang) -> String {
    match writes {
        Writes::Work => text!(lang, "compared-writes-work"),
        Writes::Unconfirmed { first, count } => {
            text!(lang, "compared-no-write-yet", region = first, count)
        }
        Writes::Paused(outage) | Writes::Fail(outage) => match outage {
            Outage::NoTimestamps => text!(lang, "state-pd-silent"),
            Outage::Regions(failing) => failing_regions_clause(view, failing, lang),
            Outage::Other(code) => {
                text!(lang, "compared-writes-fail", reason = short_reason(code, lang))
            }
        },
    }
}

fn failing_regions_clause(view: &ClusterView, failing: FailingRegions, lang: Lang) -> String {
    let FailingRegions { kind, first: region, count } = failing;
    let harm = match kind {
        OutageKind::Election => return text!(lang, "compared-electing", region, count),
        OutageKind::Unreported => return text!(lang, "compared-unreported", region, count),
        OutageKind::NoMajority => text!(lang, "compared-no-majority", region, count),
        _ => text!(lang, "compared-no-writes"),
    };
    let found = Explanation::gravest(view, Subject::Region(region));
    let causes = found.map(|found| found.causes).unwrap_or_default();
    // A stopped store is stopped in each release, and so does not set this one apart.
    let is_stop = |cause: &&Cause| matches!(cause, Cause::Store(StoreTrouble::Stopped, _));
    let Some(cause) = causes.iter().min_by_key(is_stop) else { return harm };
    let cause = cause.clause(&|ids| listed_stores(view, ids, lang), store_hosts(view).naming(lang));
    text!(lang, "symptom-because", clause = harm, cause)
}
