//! The headline that states a cluster's condition, for moments at which no episode is told.

use sim::event::RecoveryStage;
use sim::{Event, EventId, EventKind};
use text::text;

use super::sentence::{NarratorSentence, leaderless_region_to_name};
use super::stage::{Writes, service};
use super::stuck_replica::HeldUpReplicas;
use super::{LastAction, Mechanism, NarratedCluster, Statement, Urgency};
use crate::judgement::{Health, LeadingFinding};
use crate::state::cluster_view::{LookupState, StatusInPd};
use crate::why::Question;
use crate::words::names::store_name;
use crate::{ClusterView, Lang};

/// States the most serious condition of a cluster.
pub(super) fn worst_finding(cluster: &NarratedCluster<'_>, lang: Lang) -> Statement {
    let NarratedCluster { view, verdict, events, open_region, .. } = *cluster;
    let serious = serious_condition(cluster, lang);
    if serious.is_none()
        && let Some(statement) = first_write_pending(cluster, lang)
    {
        return statement;
    }
    let lookups = endless_lookup_clause(view, lang);
    if let Some(stuck) = leading_stuck_replicas(cluster, lookups.is_some()) {
        return stuck.statement(lang);
    }
    let (urgency, clause) = serious
        .or_else(|| Some((Urgency::Lookups, lookups?)))
        .unwrap_or_else(|| mild_condition(cluster, lang));
    let sentence = NarratorSentence::new(view, verdict, events, open_region, lang);
    let mechanism = if urgency == Urgency::Lookups {
        Some(Mechanism::AddressLookup)
    } else {
        sentence.mechanism.or(Mechanism::for_finding(&verdict.leading))
    };
    Statement {
        advice: sentence.advice,
        mechanism,
        question: sentence.why,
        urgency,
        ..Statement::unexplained(clause, sentence.text)
    }
}

/// The stuck TiFlash replicas, if they are what the leading finding is about. Replicas that were
/// available before matter less than their dead learners, and than endless lookups.
fn leading_stuck_replicas<'a>(
    cluster: &NarratedCluster<'a>,
    has_endless_lookups: bool,
) -> Option<HeldUpReplicas<'a>> {
    let only_new_replicas = match cluster.verdict.leading {
        LeadingFinding::DeadLearners { .. } => true,
        LeadingFinding::TiflashMissing { .. } => has_endless_lookups,
        _ => return None,
    };
    HeldUpReplicas::find_stuck(cluster.view, &|table| {
        if only_new_replicas { !table.available } else { !table.is_tiflash_ready() }
    })
}

/// Says that an outage is over, but that no write has succeeded since. `None` if the enlarged
/// Region, or else every Region, has had its write or needs none.
pub(super) fn first_write_pending(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<Statement> {
    let NarratedCluster { view, open_region, .. } = *cluster;
    let (Writes::Unconfirmed { first: region, count }, _) = service(view, open_region) else {
        return None;
    };
    // The action's next command may begin another outage, as the restarts after `pd-recover` do.
    let clause = match cluster.action {
        Some(LastAction::Unfinished(_)) => text!(lang, "compared-no-write-yet", region, count),
        _ => text!(lang, "state-first-write", region, count),
    };
    // The outage may have been PD's or a disk's, so no election is known to explain the wait.
    let statement =
        Statement::under_way(clause, text!(lang, "now-first-write"), Mechanism::Retries);
    Some(statement.with_urgency(Urgency::Electing))
}

/// Says that the enlarged Region has ceased to exist, which makes the picture zoom out. `None` if
/// it exists, or if the user has acted since.
pub(super) fn vanished_region(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<Statement> {
    let region = cluster.open_region.filter(|open| cluster.view.matrix.row(*open).is_none())?;
    let events = &cluster.events[..cluster.view.event_count];

    // A Region ends by a merge, or else by a recovery that finds no replica of it.
    let merge = events.iter().enumerate().rev().find_map(|(index, event)| match &event.kind {
        EventKind::RegionsMerged { source, region: target, .. } if *source == region => {
            Some((index, text!(lang, "state-merged", region, target = target.id)))
        }
        _ => None,
    });
    let is_merged = merge.is_some();
    let is_recreation = |event: &Event| matches!(event.kind, EventKind::EmptyRegionCreated(_));
    let (index, clause) = match merge {
        Some(merge) => merge,
        None => (events.iter().rposition(is_recreation)?, text!(lang, "state-recreated", region)),
    };

    if events[index..].iter().any(|event| matches!(event.kind, EventKind::Commanded(_))) {
        return None;
    }
    let mechanism = if is_merged { Mechanism::SplitAndMerge } else { Mechanism::UnsafeRecovery };
    let statement = Statement::outcome(clause, text!(lang, "now-vanished"), mechanism);
    let question = Question::Event(EventId(index as u64));
    Some(statement.with_question(question).with_urgency(Urgency::Degraded))
}

/// The cluster's condition if its leading finding (the one that the screen reports) is an outage or
/// a recovery. `None` for milder findings.
fn serious_condition(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<(Urgency, String)> {
    let NarratedCluster { view, verdict, open_region, .. } = *cluster;
    Some(match verdict.leading {
        LeadingFinding::Hopeless => (Urgency::Hopeless, verdict.finding_text(lang)),
        LeadingFinding::Recovering => (Urgency::Recovering, verdict.finding_text(lang)),
        LeadingFinding::NoMajority { .. } if view.pd.recovery.stage == RecoveryStage::Failed => {
            (Urgency::NoMajority, text!(lang, "state-recovery-failed"))
        }
        LeadingFinding::NoMajority { count, .. } => {
            (Urgency::NoMajority, text!(lang, "state-no-majority", count))
        }
        LeadingFinding::NoLeader { count, region } => {
            let clause = match leaderless_region_to_name(view, region, open_region) {
                Some(region) => text!(lang, "state-no-leader", count, region),
                None => text!(lang, "state-no-leader-elsewhere", count),
            };
            (Urgency::Electing, clause)
        }
        LeadingFinding::PdUnavailable => (Urgency::Outage, text!(lang, "state-pd-silent")),
        LeadingFinding::Unregistered(store) => {
            let store = store_name(view, store, lang);
            (Urgency::Outage, text!(lang, "state-unregistered", store))
        }
        _ if verdict.health == Health::Unavailable => (Urgency::Outage, verdict.finding_text(lang)),
        _ => return None,
    })
}

/// Says that a store keeps asking PD for the address of a store that PD has no record of. `None`
/// if no store does.
pub(super) fn endless_lookup_clause(view: &ClusterView, lang: Lang) -> Option<String> {
    let lookup = view.matrix.main_failing_lookup()?;
    let target = view.matrix.store(lookup.to);
    let is_target_unknown = target.is_none_or(|store| store.pd_status == StatusInPd::Unknown);
    if lookup.state != LookupState::Retrying || !is_target_unknown {
        return None;
    }
    let [from, to] = [lookup.from, lookup.to].map(|store| store_name(view, store, lang));
    Some(text!(lang, "state-lookups", from, to))
}

/// The condition of a cluster that is healthy, or degraded but still serving.
fn mild_condition(cluster: &NarratedCluster<'_>, lang: Lang) -> (Urgency, String) {
    let name = |store| store_name(cluster.view, store, lang);
    let clause = match cluster.verdict.leading {
        LeadingFinding::None => return (Urgency::Healthy, text!(lang, "state-healthy")),
        LeadingFinding::DeadLearners { .. } => {
            return (Urgency::DeadLearners, text!(lang, "state-dead-learners"));
        }
        LeadingFinding::FewReplicas { count, wanted, .. } => {
            text!(lang, "state-few-replicas", count, wanted)
        }
        LeadingFinding::StoppedMembers { count } => text!(lang, "state-stopped-members", count),
        LeadingFinding::Cut => text!(lang, "state-cut"),
        LeadingFinding::OutOfService(store) => text!(lang, "state-stopped", store = name(store)),
        LeadingFinding::Unheard(store) => text!(lang, "state-unheard", store = name(store)),
        LeadingFinding::Offline(store) => text!(lang, "state-offline", store = name(store)),
        LeadingFinding::DiskFull(store) => text!(lang, "state-disk-full", store = name(store)),
        LeadingFinding::LowSpace(store) => text!(lang, "state-low-space", store = name(store)),
        _ => cluster.verdict.finding_text(lang),
    };
    (Urgency::Degraded, clause)
}
