//! Words an [`Explanation`] below a headline: its causes, what follows from them, and its repair.
//! Episodes choose the headline, and come here for the rest. Start at [`statement`].

use std::slice;

use diagnosis::words::{code_meaning, join_sentences};
use sim::event::RecoveryStage;
use text::text;

use super::{Mechanism, NarratedCluster, Statement, Urgency, full_sentence};
use crate::judgement::{
    Cause, Explanation, Harm, LinkTrouble, Outage, OutageKind, Repair, StoreTrouble, Subject,
    TiflashHarm, listed_causes, recovery_causes,
};
use crate::state::cluster_view::RepairsOff;
use crate::why::Question;
use crate::words::names::{listed_stores, store_hosts};
use crate::{ClusterView, Lang};

/// The sentence below a headline has room for so many causes. *Why?* lists more.
const MAX_CAUSES_IN_SENTENCE: usize = 2;
const MAX_CAUSES_IN_WHY: usize = 8;

/// The longest headline, with its full stop.
const MAX_HEADLINE_CHARS: usize = 90;

/// The headline that `words` builds around the clause of a cause. The cause's stores are named, or
/// counted if only that makes the headline fit.
pub(super) fn headline_with_cause(
    cause: &Cause,
    words: &dyn Fn(String) -> String,
    view: &ClusterView,
    lang: Lang,
) -> String {
    let fits = |clause: &str| clause.chars().count() < MAX_HEADLINE_CHARS;
    let hosts = store_hosts(view);
    let naming = hosts.naming(lang);
    let named = words(cause.clause(&|ids| listed_stores(view, ids, lang), naming));
    let counted =
        words(cause.clause(&|ids| text!(lang, "guide-stores", count = ids.len()), naming));
    if !fits(&named) && fits(&counted) { counted } else { named }
}

/// The statement with this headline `clause`, and with the explanation below it.
pub(super) fn statement(
    clause: String,
    found: &Explanation,
    cluster: &NarratedCluster<'_>,
    lang: Lang,
) -> Statement {
    let view = cluster.view;
    let is_outage = matches!(found.harm, Harm::Outage(_));
    // In a task, the student has to find the causes of an outage.
    let causes = if is_outage && !cluster.allows_advice { &[][..] } else { &found.causes };
    let told_cause = if is_outage && causes.len() > 1 { None } else { causes.first() };
    let consequence = told_cause
        .and_then(|cause| effect(cause, lang))
        .unwrap_or_else(|| rule(&found.harm, told_cause, lang).to_owned());

    // The headline may have said a cause already, in the words for the last action.
    let mut untold = causes.to_vec();
    untold.retain(|cause| !clause.contains(&listed_causes(slice::from_ref(cause), 1, view, lang)));

    Statement {
        advice: if is_outage { advice(&found.direct_repairs, view, lang) } else { None },
        mechanism: Mechanism::for_explanation(found),
        question: Question::about_explanation(found, view),
        urgency: urgency(&found.harm),
        ..Statement::unexplained(clause, after_causes(&untold, &consequence, view, lang))
    }
}

/// A sentence on the `causes`, if there are any, and then the `rest`.
pub(super) fn after_causes(causes: &[Cause], rest: &str, view: &ClusterView, lang: Lang) -> String {
    if causes.is_empty() {
        return rest.to_owned();
    }
    let listed = listed_causes(causes, MAX_CAUSES_IN_SENTENCE, view, lang);
    join_sentences(&full_sentence(&listed, view, lang), rest, lang)
}

/// A sentence for each harm of the subject, with those of its causes that no graver harm has. This
/// is the list in the answer to *Why?*.
pub fn harms_with_causes(view: &ClusterView, subject: Subject, lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut told = Vec::new();
    for Explanation { harm, mut causes, .. } in Explanation::all(view, subject) {
        causes.retain(|cause| !told.contains(cause));
        if causes.is_empty() {
            continue;
        }
        let listed = listed_causes(&causes, MAX_CAUSES_IN_WHY, view, lang);
        // A harm that stops nothing is counted for the whole cluster, and named after only one of
        // its causes.
        let clause = match harm {
            Harm::DataLost | Harm::Outage(_) | Harm::Recovering | Harm::Tiflash(..) => {
                text!(lang, "stage-because", position = harm.clause(lang.into()), cause = listed)
            }
            _ if told.is_empty() => listed,
            _ => text!(lang, "cause-also", listed),
        };
        sentences.push(full_sentence(&clause, view, lang));
        told.extend(causes);
    }
    sentences
}

/// What follows from a kind of cause, where the rule of the harm does not tell that.
pub(super) fn effect(cause: &Cause, lang: Lang) -> Option<String> {
    let key = match cause {
        _ if cause.is_cut_from_pd() => "effect-cut-from-pd",
        Cause::PdLostIdentity => "effect-pd-identity",
        Cause::Store(StoreTrouble::DeadLearners, _) => "effect-dead-learners",
        Cause::Store(StoreTrouble::Unmounted, _) => "effect-unmounted",
        Cause::Store(StoreTrouble::WaitsForPd, _) => "episode-registers",
        Cause::Store(StoreTrouble::ApplyPaused, _) => "effect-apply-paused",
        Cause::Store(StoreTrouble::Unregistered, _) => "effect-unregistered",
        Cause::Store(StoreTrouble::SlowDisk, _) => "episode-slow-disk",
        Cause::Store(StoreTrouble::TiflashDiskFull | StoreTrouble::LowSpace, _) => {
            "effect-low-space"
        }
        Cause::Store(StoreTrouble::Unheard, _) => "effect-unheard",
        Cause::Link(LinkTrouble::Delayed(_), _) => "episode-arrive-late",
        Cause::Blacklisted { .. } => "effect-blacklisted",
        Cause::LookupFails { .. } => "effect-lookup",
        Cause::Setting(RepairsOff::Halted) => "effect-halted",
        Cause::Setting(RepairsOff::LimitZero) => "effect-limit-zero",
        Cause::TooFewStores { .. } | Cause::NoSpareStore(_) => "effect-few-stores",
        Cause::UnmetRule(_) => "effect-unmet-rule",
        Cause::Finding(code) => code.meaning_key(),
        Cause::PdMembersLost(_) | Cause::PdMembersStopped(_) | Cause::Stage(_) => return None,
        Cause::Store(..) | Cause::Link(..) => return None,
        Cause::StoredRegion(_) | Cause::NoLocationLabels { .. } => return None,
    };
    Some(lang.text(key).to_owned())
}

/// The rule by which a cause leads to a kind of harm.
fn rule(harm: &Harm, cause: Option<&Cause>, lang: Lang) -> &'static str {
    let is_about_pd = matches!(cause, Some(Cause::PdMembersLost(_) | Cause::PdMembersStopped(_)));
    lang.text(match harm {
        Harm::DataLost => "now-hopeless",
        Harm::Recovering => "rule-recovery",
        Harm::Outage(Outage::NoTimestamps) => "now-pd-silent",
        Harm::Outage(Outage::Regions(failing)) => match failing.kind {
            OutageKind::NoMajority => "now-no-majority",
            OutageKind::NoSpace => "now-no-space",
            OutageKind::Stalled => "rule-stalled",
            OutageKind::AwaitsOtherSite => "rule-other-site",
            OutageKind::Election => "now-election",
            OutageKind::Unreported => "now-unreported",
            OutageKind::Other(code) => return code_meaning(code, lang),
        },
        Harm::Outage(Outage::Other(code)) => return code_meaning(*code, lang),
        Harm::Tiflash(TiflashHarm::QueriesFail, _) => "rule-queries",
        Harm::Tiflash(..) => "rule-tiflash-replica",
        Harm::Behind(_) => "now-behind",
        Harm::Unreported(_) => "now-unreported",
        Harm::ScaleIn { .. } => "rule-scale-in",
        Harm::Degraded(_) if is_about_pd => "rule-pd-goes-on",
        Harm::FewVoters { .. } | Harm::AbsentReplicas { .. } | Harm::Degraded(_) => {
            "rule-writes-go-on"
        }
    })
}

fn urgency(harm: &Harm) -> Urgency {
    match harm {
        Harm::DataLost => Urgency::Hopeless,
        Harm::Recovering => Urgency::Recovering,
        Harm::Outage(Outage::Regions(failing)) => match failing.kind {
            OutageKind::NoMajority => Urgency::NoMajority,
            OutageKind::Election | OutageKind::Unreported => Urgency::Electing,
            _ => Urgency::Outage,
        },
        Harm::Outage(_) => Urgency::Outage,
        Harm::Tiflash(TiflashHarm::DeadLearners, _) => Urgency::DeadLearners,
        Harm::Tiflash(TiflashHarm::QueriesFail, _) => Urgency::Stuck,
        _ => Urgency::Degraded,
    }
}

/// The first of an outage's `repairs` as advice, if there is more to say than the filled button
/// does.
fn advice(repairs: &[Repair], view: &ClusterView, lang: Lang) -> Option<String> {
    Some(match repairs.first()? {
        Repair::Start(stores) => {
            // More than two stores would only be counted, which does not say which they are.
            let stores = match stores.len() {
                ..=2 => listed_stores(view, stores, lang),
                _ => text!(lang, "guide-stopped-voters"),
            };
            if repairs.contains(&Repair::Recover) {
                text!(lang, "advice-start-or-recover", stores)
            } else {
                text!(lang, "advice-start", stores)
            }
        }
        Repair::Reconnect => text!(lang, "advice-links"),
        Repair::Recover if view.pd.recovery.stage == RecoveryStage::Failed => {
            text!(lang, "advice-recover-again")
        }
        Repair::Recover => text!(lang, "advice-recover-or-backup"),
        _ => return None,
    })
}

/// Says what holds the running unsafe recovery up, or else what it is doing.
pub(super) fn recovery_sentence(view: &ClusterView, lang: Lang) -> String {
    let causes = recovery_causes(view);
    if !causes.is_empty() {
        return after_causes(&causes, rule(&Harm::Recovering, None, lang), view, lang);
    }
    let key = match view.pd.recovery.stage {
        RecoveryStage::Idle | RecoveryStage::CollectReport => {
            if view.pd.recovery.has_named_stores {
                "now-collect"
            } else {
                "now-collect-detected"
            }
        }
        RecoveryStage::TombstoneTiFlashLearner => "now-destroy",
        RecoveryStage::ForceLeaderForCommitMerge | RecoveryStage::ForceLeader => "now-force",
        RecoveryStage::DemoteFailedVoter => "now-demote",
        RecoveryStage::CreateEmptyRegion => "now-create-empty",
        RecoveryStage::ExitForceLeader | RecoveryStage::Finished | RecoveryStage::Failed => {
            "now-exit-force"
        }
    };
    lang.text(key).to_owned()
}
