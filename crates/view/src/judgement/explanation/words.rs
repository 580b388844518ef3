//! Words harms and causes, as clauses without a capital letter or a full stop.

use commands::link_clauses::{cut_clause, delay_clause, message_fault_clause};
use diagnosis::findings::tiflash::stages::StoreNames;
use diagnosis::words::{code_name, label_name};
use sim::StoreId;
use sim::health::Code;
use sim::placement::LabelConstraint;
use sim::store::Engine;
use text::text;

use super::cause::{Cause, LinkTrouble, StoreTrouble};
use super::harm::{Harm, TiflashHarm};
use crate::judgement::rules::UnmetRule;
use crate::judgement::situation::{FailingRegions, Outage, OutageKind};
use crate::words::names::{Naming, listed_stores, store_hosts, table_names};
use crate::{ClusterView, Lang};

/// Joins the clauses of the first `max_count` causes, and counts the others. Stores are called what
/// their cards call them.
pub(crate) fn listed_causes(
    causes: &[Cause],
    max_count: usize,
    view: &ClusterView,
    lang: Lang,
) -> String {
    let names = |ids: &[StoreId]| listed_stores(view, ids, lang);
    let hosts = store_hosts(view);
    let clauses =
        causes.iter().take(max_count).map(|cause| cause.clause(&names, hosts.naming(lang)));
    let causes_text = clauses.reduce(|first, next| text!(lang, "advice-and", first, next));
    let listed = causes_text.unwrap_or_default();
    match causes.len().saturating_sub(max_count) {
        0 => listed,
        count => text!(lang, "cause-and-more", listed, count),
    }
}

impl Harm {
    /// The harm as the verdict states it.
    pub fn clause(&self, naming: Naming<'_>) -> String {
        let lang = naming.lang;
        match self {
            Harm::DataLost => text!(lang, "verdict-hopeless"),
            Harm::Recovering => text!(lang, "verdict-recovering"),
            Harm::Outage(Outage::NoTimestamps) => text!(lang, "verdict-pd-silent"),
            Harm::Outage(Outage::Other(Code::RowsWithoutRegion)) => text!(lang, "verdict-gap"),
            Harm::Outage(Outage::Other(code)) | Harm::Degraded(code) => {
                code_name(*code, lang).to_owned()
            }
            Harm::Outage(Outage::Regions(FailingRegions { kind, count, .. })) => match kind {
                OutageKind::NoMajority => text!(lang, "verdict-no-majority", count),
                OutageKind::NoSpace => text!(lang, "verdict-no-space", count),
                OutageKind::Stalled | OutageKind::AwaitsOtherSite => {
                    text!(lang, "verdict-stalled", count)
                }
                OutageKind::Election => text!(lang, "verdict-no-leader", count),
                OutageKind::Other(code) => code_name(*code, lang).to_owned(),
                OutageKind::Unreported => text!(lang, "verdict-unreported", count),
            },
            Harm::Tiflash(harm, tables) => {
                let tables = table_names(tables, lang);
                match harm {
                    TiflashHarm::DeadLearners => text!(lang, "verdict-dead-learners", tables),
                    TiflashHarm::QueriesFail => text!(lang, "verdict-queries-fail", tables),
                    TiflashHarm::Coming => text!(lang, "verdict-tiflash-coming", tables),
                    TiflashHarm::Partial => text!(lang, "verdict-tiflash-partial", tables),
                    TiflashHarm::Missing => text!(lang, "verdict-tiflash", tables),
                }
            }
            Harm::FewVoters { count, wanted } => text!(lang, "verdict-few-replicas", count, wanted),
            Harm::AbsentReplicas { count, are_dead: true } => {
                text!(lang, "verdict-dead-members", count)
            }
            Harm::AbsentReplicas { count, .. } => text!(lang, "verdict-stopped-members", count),
            Harm::Behind(count) => text!(lang, "verdict-behind", count),
            Harm::Unreported(count) => text!(lang, "verdict-unreported", count),
            Harm::ScaleIn { store, is_stuck: true } => {
                text!(naming, "verdict-offline-stuck", store)
            }
            Harm::ScaleIn { store, .. } => text!(naming, "verdict-offline", store),
        }
    }
}

impl Cause {
    pub fn clause(&self, names: StoreNames<'_>, naming: Naming<'_>) -> String {
        let lang = naming.lang;
        match self {
            Cause::PdLostIdentity => text!(lang, "cause-pd-identity"),
            Cause::PdMembersLost(ids) => {
                text!(lang, "cause-pd-lost", members = naming.pd_members(ids), count = ids.len())
            }
            Cause::PdMembersStopped(ids) => {
                text!(
                    lang,
                    "stage-held-by-stopped",
                    stores = naming.pd_members(ids),
                    count = ids.len()
                )
            }
            Cause::Store(trouble, ids) => {
                lang.format(trouble.key(), &[("stores", &names(ids)), ("count", &ids.len())])
            }
            Cause::Link(LinkTrouble::Cut, links) => cut_clause(links, names, lang),
            Cause::Link(LinkTrouble::Dropped(faults, percent), links) => {
                message_fault_clause(links, *faults, *percent, names, lang)
            }
            Cause::Link(LinkTrouble::Delayed(ms), links) => delay_clause(links, *ms, names, lang),
            Cause::Blacklisted { from, to } => {
                text!(lang, "cause-blacklisted", from = names(&[*from]), to = names(&[*to]))
            }
            Cause::LookupFails { from, to } => {
                text!(lang, "cause-lookup", from = names(&[*from]), to = names(&[*to]))
            }
            Cause::StoredRegion(region) => text!(lang, "cause-stored-region", region),
            Cause::Setting(setting) => setting.clause(lang).to_owned(),
            Cause::TooFewStores { engine: Engine::TiFlash, count: 0, .. } => {
                text!(lang, "verdict-tiflash-no-store")
            }
            Cause::TooFewStores { engine, count, wanted } => {
                text!(lang, "cause-store-shortage", engine = engine.name(), count, wanted)
            }
            Cause::UnmetRule(unmet) => unmet_rule_clause(unmet, lang),
            Cause::NoSpareStore(engine) => {
                text!(lang, "cause-no-spare-store", engine = engine.name())
            }
            Cause::NoLocationLabels { zone } => text!(lang, "cause-no-labels", zone),
            Cause::Stage(status) => status.cause_clause(names, lang).unwrap_or_default(),
            Cause::Finding(code) => code_name(*code, lang).to_owned(),
        }
    }
}

fn unmet_rule_clause(unmet: &UnmetRule, lang: Lang) -> String {
    let UnmetRule { rule, placeable: count, lacks_isolation } = unmet;
    let name = format!("{}/{}", rule.group.id, rule.id);
    if *lacks_isolation {
        let kind = label_name(&rule.isolation_level, lang);
        let source = if rule.is_default() {
            "`isolation-level`".to_owned()
        } else {
            text!(lang, "cause-rule", name)
        };
        return text!(lang, "cause-rule-isolation", source, kind, count, wanted = rule.count);
    }
    let words = |wanted: &LabelConstraint| {
        format!("{} {} {}", wanted.key, wanted.op.name(), wanted.values.join(",")).trim().to_owned()
    };
    let labels: Vec<String> = unmet.label_constraints().map(words).collect();
    text!(lang, "cause-rule-labels", name, labels = labels.join("; "))
}

impl StoreTrouble {
    /// The key of a text that may use `$stores` and their `$count`.
    fn key(self) -> &'static str {
        match self {
            StoreTrouble::OldLearners => "cause-old-learners",
            StoreTrouble::DeadLearners => "stage-held-by-dead",
            StoreTrouble::MachineLost => "done-lost-for-good",
            StoreTrouble::DiskLost => "cause-disk-lost",
            StoreTrouble::Removed => "cause-removed",
            StoreTrouble::DeadReplicas => "cause-dead-replicas",
            StoreTrouble::Unmounted => "cause-unmounted",
            StoreTrouble::Stopped => "stage-held-by-stopped",
            StoreTrouble::WaitsForPd => "episode-cannot-start",
            StoreTrouble::Paused => "stage-held-by-frozen",
            StoreTrouble::ApplyPaused => "stage-held-by-not-applying",
            StoreTrouble::DiskFull | StoreTrouble::TiflashDiskFull => "cause-disk-full",
            StoreTrouble::Unregistered => "cause-unregistered",
            StoreTrouble::AwaitedLearner => "cause-awaited-learner",
            StoreTrouble::SnapshotsCanceled => "cause-snapshots-canceled",
            StoreTrouble::SnapshotMissing => "cause-snapshot-missing",
            StoreTrouble::SlowDisk => "cause-slow-disk",
            StoreTrouble::LowSpace => "cause-low-on-space",
            StoreTrouble::NoSuccessor => "cause-no-successor",
            StoreTrouble::ReportOverdue => "cause-report-overdue",
            StoreTrouble::Unheard => "cause-unheard",
        }
    }
}
