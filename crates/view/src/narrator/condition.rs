//! The headline that states a cluster's condition, for moments at which no episode is told.

use sim::event::RecoveryStage;
use sim::{Event, EventId, EventKind};
use text::text;

use super::recent_event::{lookup_sentence, routine_sentence};
use super::stage::{Writes, service};
use super::stuck_replica::HeldUpReplicas;
use super::{LastAction, Mechanism, NarratedCluster, Statement, Urgency, explained};
use crate::Lang;
use crate::judgement::{Cause, Explanation, Harm, Outage, OutageKind, Subject, TiflashHarm};
use crate::state::cluster_view::StatusInPd;
use crate::why::Question;
use crate::words::names::{store_hosts, store_name};

/// States the gravest harm of a cluster, or that it has none.
pub(super) fn gravest_harm(cluster: &NarratedCluster<'_>, lang: Lang) -> Statement {
    let view = cluster.view;
    let found = Explanation::gravest(view, Subject::Cluster);
    if let Some(
        found @ Explanation { harm: Harm::DataLost | Harm::Recovering | Harm::Outage(_), .. },
    ) = &found
    {
        return outage_statement(found, cluster, lang);
    }
    if let Some(statement) = first_write_pending(cluster, lang) {
        return statement;
    }
    let Some(found) = found else {
        return healthy_statement(cluster, lang);
    };

    // Replicas that were available before matter less than dead learners and endless lookups.
    let lookups = endless_lookups(cluster, lang);
    if let Harm::Tiflash(harm, _) = found.harm
        && harm != TiflashHarm::QueriesFail
    {
        let only_new = harm == TiflashHarm::DeadLearners || lookups.is_some();
        let stuck = HeldUpReplicas::find_stuck(view, &|table| {
            if only_new { !table.available } else { !table.is_tiflash_ready() }
        });
        if let Some(stuck) = stuck {
            return stuck.statement(lang);
        }
    }
    if let Some(lookups) = lookups {
        return lookups;
    }

    let clause = match found.harm {
        Harm::Tiflash(TiflashHarm::DeadLearners, _) => text!(lang, "state-dead-learners"),
        Harm::FewVoters { count, wanted } => text!(lang, "state-few-replicas", count, wanted),
        Harm::AbsentReplicas { count, are_dead: false } => {
            text!(lang, "state-stopped-members", count)
        }
        Harm::Degraded(_) if !found.causes.is_empty() => text!(lang, "state-degraded"),
        _ => found.harm.clause(store_hosts(view).naming(lang)),
    };
    explained::statement(clause, &found, cluster, lang)
}

/// The statement on a harm that stops writes, or on a running recovery.
fn outage_statement(found: &Explanation, cluster: &NarratedCluster<'_>, lang: Lang) -> Statement {
    let view = cluster.view;
    let clause = match found.harm {
        Harm::Outage(Outage::NoTimestamps) => text!(lang, "state-pd-silent"),
        Harm::Outage(Outage::Regions(failing)) => match failing.kind {
            OutageKind::NoMajority if view.pd.recovery.stage == RecoveryStage::Failed => {
                text!(lang, "state-recovery-failed")
            }
            OutageKind::NoMajority => text!(lang, "state-no-majority", count = failing.count),
            // Beside an enlarged Region, no other one is named.
            OutageKind::Election => match cluster.open_region.unwrap_or(failing.first) {
                region if view.matrix.outages.contains_key(&region) => {
                    text!(lang, "state-no-leader", count = failing.count, region)
                }
                _ => text!(lang, "state-no-leader-elsewhere", count = failing.count),
            },
            _ => found.harm.clause(store_hosts(view).naming(lang)),
        },
        _ => found.harm.clause(store_hosts(view).naming(lang)),
    };

    let mut statement = explained::statement(clause, found, cluster, lang);
    match found.harm {
        Harm::Recovering => statement.sentence = explained::recovery_sentence(view, lang),
        Harm::DataLost => statement.advice = Some(text!(lang, "advice-backup")),
        _ => {}
    }
    statement
}

fn healthy_statement(cluster: &NarratedCluster<'_>, lang: Lang) -> Statement {
    let (sentence, question) = routine_sentence(cluster, lang).unwrap_or_else(|| {
        // A healthy cluster from which stores were removed for good has been repaired.
        let is_repaired = cluster.view.matrix.stores.iter().any(|store| store.is_gone());
        (lang.text(if is_repaired { "now-repaired" } else { "now-healthy" }).to_owned(), None)
    });
    let clause = text!(lang, "state-healthy");
    Statement { question, ..Statement::outcome(clause, sentence, Mechanism::Majority) }
}

/// Says that a store keeps asking PD for the address of a store that PD has no record of. `None`
/// if no store does.
pub(super) fn endless_lookups(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<Statement> {
    let view = cluster.view;
    // Most clusters have no failing lookup, and need no search for causes.
    view.matrix.main_failing_lookup()?;
    let causes = Explanation::all_causes(view, Subject::Cluster);
    let (from, to) = causes.iter().find_map(|cause| match *cause {
        Cause::LookupFails { from, to } => Some((from, to)),
        _ => None,
    })?;
    if view.matrix.store(to).is_some_and(|store| store.pd_status != StatusInPd::Unknown) {
        return None;
    }

    let name = |store| store_name(view, store, lang);
    let clause = text!(lang, "state-lookups", from = name(from), to = name(to));
    let sentence = lookup_sentence(cluster, (from, to), lang)?;
    let statement = Statement::outcome(clause, sentence, Mechanism::AddressLookup);
    Some(statement.with_urgency(Urgency::Lookups).with_question(Question::Resolve(from, to)))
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
