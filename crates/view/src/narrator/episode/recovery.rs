//! The episode of unsafe recovery: its stages, and what it has left of the Regions and of their
//! TiFlash replicas.

use sim::event::{DestroyReason, RecoveryStage};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{Command, Event, EventKind, PdCommand, RegionId, StoreId};
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, NarratedCluster, Statement, Urgency, events_since_action};
use crate::Lang;
use crate::judgement::{
    Cause, Explanation, Subject, dead_learners, has_same_faults, recovery_causes,
};
use crate::narrator::change::ChangeKind;
use crate::narrator::explained::{after_causes, recovery_sentence};
use crate::state::links::LinkFault;
use crate::state::participation::VoterCount;
use crate::why::Question;

/// The stage before the command, which PD refuses while it considers a failed store to be Up.
pub(super) fn pending_stage(lang: Lang) -> Statement {
    Statement::under_way(
        text!(lang, "episode-recovery-pending"),
        text!(lang, "episode-recovery-needs-silence"),
        Mechanism::UnsafeRecovery,
    )
}

/// The events from the command of an *overtaken* recovery on: one that has ended after the user's
/// last action, which came while it ran. `None` if there is none, or if that action has aborted it.
pub(super) fn events_of_overtaken<'a>(cluster: &NarratedCluster<'a>) -> Option<&'a [Event]> {
    let since_action = events_since_action(cluster)?;
    let is_aborted =
        matches!(since_action[0].kind, EventKind::Commanded(Command::Pd(PdCommand::AbortRecovery)));
    if is_aborted || !since_action.iter().any(is_end_of_recovery) {
        return None;
    }

    let events = &cluster.events[..cluster.view.event_count];
    let start = events.iter().rposition(|event| {
        matches!(
            event.kind,
            EventKind::Commanded(Command::Pd(PdCommand::RemoveFailedStores { .. }))
        )
    })?;
    let from_start = &events[start..];
    (from_start.len() > since_action.len()).then_some(from_start)
}

fn is_end_of_recovery(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::RecoveryStage { stage: RecoveryStage::Finished | RecoveryStage::Failed, .. }
    )
}

pub(super) fn running_stage(episode: &Episode<'_>) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let has_forced_leader =
        episode.event_kinds().any(|kind| matches!(kind, EventKind::ForceLeaderEntered { .. }));
    let is_needless = view.pd.recovery.stage == RecoveryStage::CollectReport
        && view.matrix.has_majorities()
        && !has_forced_leader;

    let (sentence, mechanism) = if !recovery_causes(view).is_empty() {
        (recovery_sentence(view, lang), Mechanism::RecoveryReports)
    } else if is_needless {
        (text!(lang, "episode-recovery-not-needed"), Mechanism::GiveUp)
    } else {
        (recovery_sentence(view, lang), Mechanism::UnsafeRecovery)
    };
    let clause = match view.matrix.store_unreachable_for_pd() {
        Some(store) => text!(lang, "episode-recovery-waits", store = episode.store_name(store)),
        None => text!(lang, "verdict-recovering"),
    };
    Statement::under_way(clause, sentence, mechanism)
        .with_urgency(Urgency::Recovering)
        .with_question(Question::Recovery)
}

/// The stage of the recovery that the user has started. `outage` tells why writes fail, if they do.
pub(super) fn stage(episode: &Episode<'_>, outage: Option<Statement>) -> Statement {
    if episode.view.is_recovering() {
        return running_stage(episode);
    }
    let mut stage = ended_stage(episode, outage);
    // The advice would be to run the recovery that has just changed nothing.
    let before = episode.cluster.view_before_action;
    if before.is_some_and(|before| has_same_faults(before, episode.view)) {
        stage.advice = None;
    }
    stage
}

fn ended_stage(episode: &Episode<'_>, outage: Option<Statement>) -> Statement {
    let lang = episode.lang;
    if episode.view.pd.recovery.stage == RecoveryStage::Failed {
        let clause = match outage {
            Some(_) => text!(lang, "state-recovery-failed"),
            None => text!(lang, "episode-recovery-failed"),
        };
        let causes = recovery_causes(episode.view);
        let rule = if causes.is_empty() { "episode-recovery-unfinished" } else { "rule-recovery" };
        let sentence = after_causes(&causes, lang.text(rule), episode.view, lang);
        let advice = outage.and_then(|outage| outage.advice);
        let stage =
            Statement { advice, ..Statement::stuck(clause, sentence, Mechanism::RecoveryReports) };
        return stage.with_urgency(Urgency::NoMajority).with_question(Question::Recovery);
    }

    let stage =
        outage.or_else(|| resumed_stage(episode)).unwrap_or_else(|| needless_stage(episode));
    let question = stage.question.unwrap_or(Question::Recovery);
    stage.with_question(question)
}

/// The outcome of a recovery that has brought the subject's writes back. `None` if it has neither
/// forced a leader there nor created a Region.
fn resumed_stage(episode: &Episode<'_>) -> Option<Statement> {
    let resumed = episode.recent.find(&|kind| match kind {
        EventKind::ForceLeaderEntered { region, .. } if episode.is_about(*region) => {
            Some(ChangeKind::WritesResumed)
        }
        EventKind::EmptyRegionCreated(_) => Some(ChangeKind::WritesResumed),
        _ => None,
    })?;
    // After another action, "writes work again" would seem to be that action's result.
    let change = match events_of_overtaken(episode.cluster) {
        Some(_) => text!(episode.lang, "done-recovered"),
        None => resumed.clause(episode.view, episode.lang),
    };
    emptied_stage(episode, &change)
        .or_else(|| undone_split_stage(episode, &change))
        .or_else(|| dead_learner_stage(episode, &change))
        .or_else(|| finished_stage(episode, &change))
}

/// The outcome in which Regions had no replica left. `None` if the recovery created no Region.
fn emptied_stage(episode: &Episode<'_>, change: &str) -> Option<Statement> {
    let kinds = episode.event_kinds();
    let count = kinds.filter(|kind| matches!(kind, EventKind::EmptyRegionCreated(_))).count();
    if count == 0 {
        return None;
    }
    Some(Statement::stuck(
        text!(episode.lang, "episode-recovered-empty", change, count),
        text!(episode.lang, "episode-recreated-empty"),
        Mechanism::UnsafeRecovery,
    ))
}

/// The outcome in which the forced leader of a Region had missed a split, so that the Region is
/// back at an older version. `None` if that has happened to no Region of the subject.
fn undone_split_stage(episode: &Episode<'_>, change: &str) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    // The splits before an earlier recovery were undone by that one, if at all.
    let newest_first = episode.earlier_events.iter().rev();
    let mut since_last_recovery = newest_first.take_while(|event| !is_end_of_recovery(event));
    let mut sentence = since_last_recovery.find_map(|event| {
        let EventKind::RegionSplit { region: split, new, .. } = &event.kind else { return None };
        let version = view.matrix.row(split.id)?.configuration.epoch.version;
        if !episode.is_about(split.id) || version >= split.epoch.version {
            return None;
        }
        Some(text!(lang, "episode-survivor-missed-split", region = split.id, new = new.first()?.id))
    })?;

    let count = dead_learners(view).filter(|(row, _)| episode.is_about(row.region)).count();
    if count > 0 {
        sentence = text!(lang, "episode-dead-learners-too", sentence, count);
    }
    let clause = text!(lang, "episode-recovery-undid-split", change);
    Some(Statement::stuck(clause, sentence, Mechanism::UnsafeRecovery))
}

/// The outcome in which a learner that the recovery destroyed is still a member. This is the bug of
/// tikv#18440. `None` if the subject has no such member.
fn dead_learner_stage(episode: &Episode<'_>, change: &str) -> Option<Statement> {
    let lang = episode.lang;
    let dead: Vec<_> =
        dead_learners(episode.view).filter(|(row, _)| episode.is_about(row.region)).collect();
    let (row, store) = *dead.first()?;
    let count = dead.len();
    let stores = distinct_store_names(episode, dead.iter().map(|(_, store)| *store));
    // PD clears its Region cache when a recovery ends, and counts no member until the next report.
    let sentence = match episode.view.missing_record(row) {
        Some(_) => text!(lang, "episode-learner-left-unreported", stores, count),
        None => text!(lang, "episode-learner-left-listed", stores, count),
    };
    let stage = Statement::stuck(
        text!(lang, "episode-recovered-dead-learner", change, count),
        sentence,
        Mechanism::DeadLearner,
    );
    Some(
        stage
            .with_urgency(Urgency::DeadLearners)
            .with_question(Question::Member(row.region, store)),
    )
}

/// The outcome of a recovery that has left no dead learner.
fn finished_stage(episode: &Episode<'_>, change: &str) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let forced: Vec<RegionId> = episode
        .event_kinds()
        .filter_map(|kind| match kind {
            EventKind::ForceLeaderEntered { region, .. } => Some(*region),
            _ => None,
        })
        .collect();
    let rows = || episode.subject_rows().iter().filter(|row| forced.contains(&row.region));
    let voters = VoterCount::lowest(rows().map(|row| &**row))?;

    let has_surviving_learner = rows().any(|row| {
        let mut members = view.matrix.members(row);
        members.any(|(cell, store)| store.engine == Engine::TiFlash && cell.is_working())
    });
    // Only a visitor who has taken the slow link away is waiting for the bug.
    let has_slow_link =
        view.matrix.faulty_links.iter().any(|link| matches!(link.fault, LinkFault::Slow(_)));
    // One who has lost machines for good is repairing a cluster.
    let has_lost_machine = view.matrix.stores.iter().any(|store| store.has_lost_machine);
    let destroyed = destroyed_learner_stores(episode);
    Some(if !destroyed.is_empty() {
        let stores = distinct_store_names(episode, destroyed.iter().copied());
        let sentence = text!(lang, "episode-learner-unlisted", stores, count = destroyed.len());
        Statement::outcome(
            text!(lang, "episode-recovered-clean", change),
            sentence,
            Mechanism::LearnerAhead,
        )
    } else if has_surviving_learner && !has_slow_link && !has_lost_machine {
        let sentence = text!(lang, "episode-no-learner-ahead");
        Statement::outcome(
            text!(lang, "episode-bug-did-not-strike", change),
            sentence,
            Mechanism::LearnerAhead,
        )
    } else {
        let wanted = view.matrix.max_replicas;
        let clause = text!(lang, "episode-recovered", change, working = voters.working, wanted);
        Statement::outcome(clause, text!(lang, "episode-survivors-lead"), Mechanism::UnsafeRecovery)
    })
}

/// Adds the placement rule that keeps PD from restoring the replicas after a recovery. Nothing in
/// the picture shows it, because the remaining stores may be many.
pub(super) fn with_unmet_rule(episode: &Episode<'_>, stage: Statement) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let has_recovered = matches!(episode.action, Action::Recover)
        && view.pd.recovery.stage == RecoveryStage::Finished;
    // While writes still fail, the rule would read as the cause of that.
    if !has_recovered || !view.can_write_everywhere() || !episode.cluster.allows_advice {
        return stage;
    }
    let mut causes = Explanation::all_causes(view, Subject::Cluster);
    causes.retain(|cause| matches!(cause, Cause::UnmetRule(_)));
    Statement { sentence: after_causes(&causes, &stage.sentence, view, lang), ..stage }
}

/// The outcome of a recovery that has forced no leader in the subject's Regions.
fn needless_stage(episode: &Episode<'_>) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let has_forced_elsewhere =
        episode.event_kinds().any(|kind| matches!(kind, EventKind::ForceLeaderEntered { .. }));
    let is_given_up_now = |id: &StoreId| {
        episode.event_kinds().any(|kind| {
            matches!(kind, EventKind::StoreStatusChanged { store, to: StoreStatus::Tombstone, .. }
                if store == id)
        })
    };
    let gone = || view.matrix.stores.iter().filter(|store| store.is_gone()).map(|store| store.id);
    let mut given_up: Vec<StoreId> = gone().filter(is_given_up_now).collect();
    // A second recovery finishes the work for the stores that the first has given up.
    if given_up.is_empty() && has_forced_elsewhere {
        given_up.extend(gone());
    }
    if given_up.is_empty() {
        let clause = text!(lang, "episode-recovery-idle");
        return Statement::outcome(
            clause,
            text!(lang, "episode-no-store-failed"),
            Mechanism::GiveUp,
        );
    }

    let clause = text!(lang, "episode-recovery-gave-up", stores = episode.store_names(&given_up));
    let sentence = match episode.open_row {
        Some(row) if has_forced_elsewhere => {
            text!(lang, "episode-kept-majority", region = row.region)
        }
        Some(_) | None => text!(lang, "episode-majority-never-lost"),
    };
    Statement::outcome(clause, sentence, Mechanism::GiveUp)
}

/// The store of each TiFlash learner of the subject that the recovery has destroyed.
fn destroyed_learner_stores(episode: &Episode<'_>) -> Vec<StoreId> {
    let stores = episode.event_kinds().filter_map(|kind| {
        let EventKind::PeerDestroyed { region, store, why: DestroyReason::Recovery, .. } = kind
        else {
            return None;
        };
        let is_on_tiflash = episode.view.matrix.store(*store)?.engine == Engine::TiFlash;
        (is_on_tiflash && episode.is_about(*region)).then_some(*store)
    });
    stores.collect()
}

fn distinct_store_names(episode: &Episode<'_>, stores: impl Iterator<Item = StoreId>) -> String {
    let distinct: SortedSet<StoreId> = stores.collect();
    episode.store_names(&distinct.into_iter().collect::<Vec<_>>())
}
