//! The episode of stores that were stopped, frozen, cut off or destroyed, while writes go on: new
//! leaders take over, and much later PD replaces the replicas.

use sim::ids::SECOND;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{EventKind, RegionId, StoreId};
use text::text;

use super::action::Action;
use super::pd_work::WorkClauses;
use super::replicas::{affected_rows, has_member_on, has_voter_on};
use super::{Episode, Mechanism, Statement, analytics};
use crate::judgement::placement_cause;
use crate::narrator::capitalized;
use crate::narrator::change::ChangeKind;
use crate::state::cluster_view::{RegionRow, StatusInPd, StoreView};
use crate::state::participation::{Participation, Replica, VoterCount};
use crate::why::Question;

/// A leader that is awake steps down within two election timeouts after it has lost its majority.
const STEP_DOWN_MS: u64 = 25 * SECOND;

/// The stage for the absent `stores`. `None` if they have come back without an action of the user.
pub(super) fn stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    let is_out_of_reach = matches!(episode.action, Action::Isolate(..) | Action::Pause(_));
    if !is_out_of_reach && !episode.stores(stores).iter().all(|store| store.is_stopped()) {
        return None;
    }
    // The harm that the action has done comes before the things that it has left alone.
    let harm = harm_elsewhere_stage(episode).or_else(|| analytics::broken_stage(episode));
    if harm.is_some() {
        return harm;
    }
    let affected = affected_rows(episode, stores);
    if affected.is_empty() {
        return Some(replaced_stage(episode, stores).unwrap_or_else(|| unaffected_stage(episode)));
    }
    new_leader_stage(episode, stores, &affected)
        .or_else(|| analytics_stage(episode, stores, &affected))
        .or_else(|| fewer_voters_stage(episode, stores, &affected))
}

/// The outcome in which the action has cost other Regions than the enlarged one their majority.
fn harm_elsewhere_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let region = episode.open_row.filter(|row| row.leader.is_some())?.region;
    let before = &episode.cluster.view_before_action?.matrix;
    let mut lost = before.rows.iter().filter(|row| {
        before.can_elect(row)
            && row.has_majority(Replica::is_working)
            && !view.matrix.can_elect(row)
    });
    let first = lost.next()?.region;
    let count = 1 + lost.count();

    let clause =
        text!(lang, "episode-no-majority", done = episode.action_clause, region = first, count);
    let sentence = text!(lang, "episode-region-works", region);
    let stage = Statement::stuck(clause, sentence, Mechanism::Majority);
    Some(stage.with_question(Question::Leader(first)).repeating_action())
}

/// The outcome for a subject that has no replica on the absent stores.
fn unaffected_stage(episode: &Episode<'_>) -> Statement {
    let Episode { lang, ref action_clause, .. } = *episode;
    let clause = match episode.open_row {
        Some(row) => {
            text!(lang, "episode-no-replica-there", done = action_clause, region = row.region)
        }
        None => text!(lang, "episode-was-empty", done = action_clause),
    };
    Statement::outcome(clause, text!(lang, "episode-others-unaffected"), Mechanism::Spread)
        .repeating_action()
}

/// The outcome in which the subject's replicas have left the absent `stores`. `None` if none has.
fn replaced_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    let lang = episode.lang;
    let mut removed = episode.removed_replicas();
    removed.retain(|(_, store)| stores.contains(store));
    let (region, new_store) = *episode.added_replicas().last()?;
    let count = removed.len();
    if count == 0 {
        return None;
    }

    let absent = episode.store_names(stores);
    let rows = episode.subject_rows().iter().map(|row| &**row);
    let VoterCount { working, total } = VoterCount::lowest(rows)?;
    // A move that only evens out the stores can also finish after the failure, so the words give
    // no reason.
    let clause = match episode.open_row {
        Some(_) => {
            text!(lang, "episode-replica-replaced", absent, store = episode.store_name(new_store))
        }
        None => text!(lang, "episode-replicas-replaced", absent, count),
    };
    let mut stage =
        Statement::unexplained(clause, text!(lang, "episode-voters-are-up", working, total));
    if episode.stores(stores).iter().any(|store| store.is_being_emptied()) {
        stage.mechanism = Some(Mechanism::Replacement);
    }
    Some(stage.with_question(Question::PeerCreated(region, new_store)))
}

/// The stage after PD has marked the `stores` as Down: it rebuilds their replicas, has rebuilt
/// them, or has no store for them.
pub(super) fn down_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let affected = affected_rows(episode, stores);
    let has_replicas =
        |store: &&StoreView| affected.iter().any(|row| has_member_on(row, &[store.id], view));
    let Some(down) = episode.stores(stores).into_iter().find(has_replicas) else {
        return replaced_stage(episode, stores).unwrap_or_else(|| unaffected_stage(episode));
    };
    let store = episode.store_name(down.id);

    let stage = if let Some(cause) = placement_cause(&affected, down.engine, view) {
        episode.held_back_stage(&cause, Mechanism::Replacement)
    } else {
        let clauses = WorkClauses {
            working: text!(lang, "episode-rebuilding", store),
            waiting: text!(lang, "episode-not-rebuilt-yet", store),
        };
        let sentence = text!(lang, "episode-rebuild-steps");
        episode.pd_work_stage(&affected, &[down.id], clauses, sentence, Mechanism::Replacement)
    };
    stage.with_question(Question::Record(down.id))
}

/// The outcome in which other stores have taken the lead from the absent `stores`. `None` if no
/// Region of the subject has elected a successor.
fn new_leader_stage(
    episode: &Episode<'_>,
    stores: &[StoreId],
    affected: &[&RegionRow],
) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let earlier_rows = episode.cluster.view_before_action?.matrix.rows.iter();
    let led = earlier_rows.filter(|row| row.leader.is_some_and(|store| stores.contains(&store)));
    let led: SortedSet<RegionId> = led.map(|row| row.region).collect();
    let election = episode.recent.find(&|kind| {
        let EventKind::BecameLeader { region, peer, .. } = kind else { return None };
        if !led.contains(region) || !episode.is_about(*region) || stores.contains(&peer.store) {
            return None;
        }
        match episode.open_row {
            Some(row) if row.leader == Some(peer.store) => Some(ChangeKind::Leader(peer.store)),
            Some(_) => None,
            None => Some(ChangeKind::AllRegionsLed),
        }
    })?;

    let led_rows = || affected.iter().copied().filter(|row| led.contains(&row.region));
    let first = led_rows().next()?;
    let clause = text!(lang, "episode-and-writes-go-on", change = election.clause(view, lang));
    let VoterCount { working, total } = VoterCount::lowest(led_rows())?;
    let sentence = text!(
        lang,
        "episode-elected",
        done = capitalized(&episode.action_clause, episode.view, lang),
        working,
        total
    );
    let stage = Statement::outcome(clause, sentence, Mechanism::Election);
    Some(stage.with_question(Question::Leader(first.region)))
}

/// The outcome for absent TiFlash stores. `None` if a TiKV store is among the `stores`, since its
/// voters matter more.
fn analytics_stage(
    episode: &Episode<'_>,
    stores: &[StoreId],
    affected: &[&RegionRow],
) -> Option<Statement> {
    if episode.stores(stores).iter().any(|store| store.engine == Engine::TiKv) {
        return None;
    }
    let stage =
        analytics::failed_stage(episode).or_else(|| analytics::served_stage(episode, affected));
    stage.map(Statement::repeating_action)
}

/// The outcome in which the leaders stay, and have fewer followers.
fn fewer_voters_stage(
    episode: &Episode<'_>,
    stores: &[StoreId],
    affected: &[&RegionRow],
) -> Option<Statement> {
    let Episode { lang, ref action_clause, .. } = *episode;
    // A dead Region that only PD still lists has no outage, but no majority either.
    let affected: Vec<_> = affected.iter().copied().filter(|row| row.leader.is_some()).collect();
    if affected.is_empty() {
        return None;
    }
    let voting = affected.iter().copied().filter(|row| has_voter_on(row, stores));
    let Some(VoterCount { working, total }) = VoterCount::lowest(voting) else {
        return Some(learners_stage(episode, &affected));
    };
    let clause = match episode.open_row {
        Some(row) => text!(
            lang,
            "episode-still-has",
            done = action_clause,
            region = row.region,
            working,
            total
        ),
        None => text!(lang, "episode-writes-go-on", done = action_clause, working, total),
    };
    let is_disconnected =
        |store: &StoreView| store.pd_status == StatusInPd::Known(StoreStatus::Disconnected);
    let sentence = match episode.action {
        _ if total == 1 => text!(lang, "episode-commits-alone"),
        Action::LoseDisk(_) | Action::ScaleInByForce(_) => text!(lang, "episode-data-gone"),
        Action::LoseMachines(_) => text!(lang, "episode-machines-gone"),
        Action::Isolate(..) | Action::Pause(_) => text!(lang, "episode-falls-behind"),
        // While PD's bar still says "Up" of one of the stores, this would seem to contradict it.
        _ if episode.stores(stores).into_iter().all(is_disconnected) => {
            text!(lang, "episode-majority-left-noticed", stores = episode.store_names(stores))
        }
        _ => text!(lang, "episode-majority-left"),
    };
    Some(Statement::outcome(clause, sentence, Mechanism::Majority).repeating_action())
}

/// The outcome for absent stores that have no vote in the `affected` Regions. An operator that is
/// under way may still give them one, which can cost a Region with two voters its majority.
fn learners_stage(episode: &Episode<'_>, affected: &[&RegionRow]) -> Statement {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    let is_on_tikv =
        |id: StoreId| view.matrix.store(id).is_some_and(|store| store.engine == Engine::TiKv);
    let unfinished_move = view.pd.operators.iter().find(|operator| {
        let row = affected.iter().find(|row| row.region == operator.region);
        let target = row.and_then(|row| row.replica_on(operator.store?));
        operator.adds_replica
            && target.is_some_and(|replica| !replica.is_working() && is_on_tikv(replica.store))
    });
    let stage = match unfinished_move {
        Some(operator) => Statement::outcome(
            text!(lang, "episode-during-move", done = action_clause, region = operator.region),
            text!(lang, "episode-may-get-vote"),
            Mechanism::MemberChange,
        ),
        None => Statement::unexplained(action_clause.clone(), text!(lang, "episode-no-vote")),
    };
    stage.repeating_action()
}

/// Explains why some leaders without a majority have not stepped down, long after the failure.
/// Only a leader that is awake checks its quorum.
pub(super) fn with_hibernated_leaders(episode: &Episode<'_>, stage: Statement) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let is_failure =
        matches!(episode.action, Action::Stop(_) | Action::LoseMachines(_) | Action::Isolate(..));
    let has_graver_harm = view.is_recovering() || !view.pd.gives_timestamps;
    if !is_failure || episode.elapsed_ms() < STEP_DOWN_MS || has_graver_harm {
        return stage;
    }

    let has_stranded_leader = |row: &RegionRow| {
        view.matrix.members(row).any(|(cell, _)| match cell.participation {
            Participation::CutOff => cell.thinks_it_leads,
            Participation::Working => cell.thinks_it_leads && !view.matrix.can_elect(row),
            Participation::Paused | Participation::Stopped | Participation::Gone => false,
        })
    };
    if !episode.subject_rows().iter().any(|row| episode.is_drawn(row) && has_stranded_leader(row)) {
        return stage;
    }
    let sentence = text!(lang, "episode-hibernated-leaders", sentence = stage.sentence);
    Statement { sentence, ..stage }
}
