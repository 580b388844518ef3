//! The episode of stores that were started, restarted or reconnected: their replicas take part in
//! their Regions again, and catch up if they have missed writes.

use sim::store::Engine;
use sim::{DiscardedWrites, EventKind, StoreId};
use text::text;

use super::action::Action;
use super::replicas::{affected_rows, has_member_on, has_voter_on};
use super::{Episode, Mechanism, Statement, Urgency, scaling};
use crate::ClusterView;
use crate::judgement::{Cause, Explanation};
use crate::narrator::change::{ChangeKind, ObservedReturn};
use crate::narrator::explained::after_causes;
use crate::state::cluster_view::{ConnectionState, PeerCondition, RegionRow, TiupState};
use crate::state::links::LinkFault;
use crate::state::participation::{Replica, VoterCount};

/// A leader finds out with its next heartbeat, at most 2 s later, that a follower answers again.
/// One round trip after that, the follower has the missing entries.
const CATCH_UP_MS: u64 = 3_000;

/// The stage for the `stores` that are back. `None` if one of them has stopped again.
pub(super) fn stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    let started = episode.stores(stores);
    if let Some(waiting) = started.iter().find(|store| store.waits_for_pd()) {
        let clause = text!(lang, "episode-waits-for-pd", store = episode.store_name(waiting.id));
        let mut causes = Explanation::store_faults(view, waiting.id);
        causes.retain(|cause| matches!(cause, Cause::Link(..)));
        let sentence = after_causes(&causes, lang.text("episode-registers"), view, lang);
        return Some(Statement::stuck(clause, sentence, Mechanism::Registration));
    }
    if started.iter().any(|store| store.is_stopped()) {
        return new_identity_stage(episode, stores);
    }

    let mut affected = affected_rows(episode, stores);
    if affected.is_empty() {
        let sentence = match episode.open_row {
            Some(row) => text!(lang, "episode-region-not-there", region = row.region),
            None => text!(lang, "episode-back-empty"),
        };
        return Some(
            Statement::outcome(action_clause.clone(), sentence, Mechanism::Spread)
                .repeating_action(),
        );
    }

    // A dead Region that only PD still lists has no leader to catch up with.
    affected.retain(|row| row.leader.is_some());
    if affected.is_empty() {
        return None;
    }
    // A store that came back empty has missed nothing. PD fills it like a new one.
    if let Some(before) = episode.cluster.view_before_action
        && !before.matrix.rows.iter().any(|row| has_member_on(row, stores, before))
    {
        return scaling::scale_out_stage(episode, stores);
    }

    // Only members catch up. A recovery may have removed the replicas of the other stores.
    let is_member = |id: &StoreId| affected.iter().any(|row| has_member_on(row, &[*id], view));
    let member_stores: Vec<StoreId> = stores.iter().copied().filter(is_member).collect();
    let returned = episode.recent.return_of(&member_stores)?;
    let stores = returned.stores();
    let members = || {
        let members = affected
            .iter()
            .flat_map(|row| view.matrix.members(row).map(move |(cell, store)| (*row, cell, store)));
        members.filter(|(_, _, store)| stores.contains(&store.id))
    };
    if let Some((_, _, store)) = members().find(|(_, cell, _)| cell.participation.is_out_of_reach())
    {
        let clause =
            text!(lang, "episode-still-out-of-reach", store = episode.store_name(store.id));
        let causes = Explanation::store_faults(view, store.id);
        let sentence = after_causes(&causes, lang.text("rule-writes-go-on"), view, lang);
        return Some(Statement::unexplained(clause, sentence).with_urgency(Urgency::Stuck));
    }
    // A destroyed member does not catch up at all.
    if members().any(|(_, cell, _)| !cell.is_working()) {
        return None;
    }
    let is_lagging = members().any(|(_, cell, _)| cell.live_condition != PeerCondition::Well);
    let is_settling = episode.elapsed_ms() < CATCH_UP_MS
        || members().any(|(row, _, store)| !is_reached(row, store.id, view));
    let has_missed_writes = has_missed_writes(episode, stores, &affected);
    if !is_lagging && !is_settling {
        return rejoined_stage(episode, &returned, &affected, has_missed_writes);
    }
    if !is_lagging && !has_missed_writes {
        let stage = Statement::unexplained(action_clause.clone(), text!(lang, "episode-rejoining"));
        return Some(stage.with_urgency(Urgency::UnderWay).repeating_action());
    }
    let catching_up = |clause| {
        Statement::under_way(clause, text!(lang, "episode-missed-writes"), Mechanism::CatchUp)
    };
    if episode.has_just_begun() {
        return Some(catching_up(action_clause.clone()).repeating_action());
    }
    let names = episode.store_names(stores);
    Some(catching_up(text!(lang, "episode-catching-up", stores = names, count = stores.len())))
}

/// The outcome in which one of the `stores` had lost its disk, and has started as a new store.
fn new_identity_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let change = episode.recent.find(&|kind| match *kind {
        EventKind::StoreReplaced { store, by } if stores.contains(&store) => {
            Some(ChangeKind::StartedAsNew { old: store, new: by })
        }
        _ => None,
    })?;
    let stage =
        Statement::unexplained(change.clause(view, lang), text!(lang, "episode-new-identity"));
    Some(stage.with_question(change.question()))
}

/// Whether the run shows that a replica on one of the `stores` had something to catch up on: it has
/// got a snapshot since the action, or was away while clients wrote to its Region.
fn has_missed_writes(episode: &Episode<'_>, stores: &[StoreId], affected: &[&RegionRow]) -> bool {
    let has_got_snapshot = episode.event_kinds().any(|kind| {
        matches!(kind, EventKind::SnapshotApplied { region, store, .. }
            if stores.contains(store) && episode.is_about(*region))
    });
    let Some(before) = episode.cluster.view_before_action else { return has_got_snapshot };
    let was_away = |replica: Replica| stores.contains(&replica.store) && !replica.is_working();
    let mut earlier_rows = affected.iter().filter_map(|row| before.matrix.row(row.region));
    has_got_snapshot
        || earlier_rows.any(|row| {
            row.replicas().any(was_away)
                && before.do_writes_work(row)
                && before.is_written(row.region)
        })
}

/// Makes the outcome of a repair name the replica that has discarded the most uncommitted writes,
/// usually a deposed leader. The new leader overwrites them too quickly for the visitor to see it.
pub(super) fn with_discarded_writes(episode: &Episode<'_>, stage: Statement) -> Statement {
    let is_repair = matches!(episode.action, Action::Start(_) | Action::RestoreLinks(_));
    if !is_repair || stage.urgency != Urgency::Healthy {
        return stage;
    }
    let since_action = episode.view.discarded_writes.iter().filter(|((region, _), discarded)| {
        episode.is_about(*region) && discarded.at >= episode.events[0].at
    });
    let most = since_action.max_by_key(|(_, discarded)| discarded.count);
    let Some((&(region, store), &DiscardedWrites { count, .. })) = most else { return stage };
    let store = episode.store_name(store);
    let sentence = text!(episode.lang, "episode-writes-discarded", store, count, region);
    Statement { sentence, ..stage }
}

/// The stage for a store whose links were restored. If they were only slow or unreliable, it has
/// never been away.
pub(super) fn reconnected_stage(episode: &Episode<'_>, store: StoreId) -> Option<Statement> {
    let was_reachable = episode.cluster.view_before_action.is_some_and(|before| {
        let mut faults = before.matrix.link_faults_of(store).peekable();
        faults.peek().is_some() && faults.all(|fault| !fault.is_blocking())
    });
    if !was_reachable {
        return stage(episode, &[store]);
    }
    let clause = text!(episode.lang, "done-links-cleared", store = episode.store_name(store));
    Some(Statement::unexplained(clause, text!(episode.lang, "episode-links-clear")))
}

/// The stage for the `stores` that TiUP restarts one at a time.
pub(super) fn reload_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Option<Statement> {
    if episode.view.tiup == TiupState::Finished {
        return stage(episode, stores);
    }
    let clause = text!(episode.lang, "episode-reloading", stores = episode.store_names(stores));
    let sentence = text!(episode.lang, "episode-evicts-first");
    Some(Statement::under_way(clause, sentence, Mechanism::LeaderTransfer))
}

/// Whether the leader of a Region has a connection to a store, or is that store.
fn is_reached(row: &RegionRow, store: StoreId, view: &ClusterView) -> bool {
    let Some(leader) = row.leader else { return false };
    let resolver = view.resolvers.iter().find(|resolver| resolver.store == leader);
    let mut targets = resolver.into_iter().flat_map(|resolver| resolver.targets.iter());
    leader == store
        || targets.any(|to| to.target == store && to.connection == ConnectionState::Established)
}

/// The outcome in which the `returned` stores take part in the `affected` Regions again.
fn rejoined_stage(
    episode: &Episode<'_>,
    returned: &ObservedReturn,
    affected: &[&RegionRow],
    has_missed_writes: bool,
) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let stores = returned.stores();
    let change = returned.clause(view, lang);
    let names = episode.store_names(stores);
    let count = stores.len();
    let has_slow_link = affected.iter().filter_map(|row| row.leader).any(|leader| {
        let mut faults = stores.iter().map(|store| view.matrix.link_fault(leader, *store));
        faults.any(|fault| matches!(fault, Some(LinkFault::Slow(_) | LinkFault::Unreliable)))
    });

    if episode.stores(stores).iter().all(|store| store.engine == Engine::TiFlash) {
        if episode.situation.can_query != Some(true) {
            return None;
        }
        let clause = text!(lang, "episode-serves-analytics", change, count);
        let sentence = text!(lang, "episode-learner-follows");
        return Some(Statement::outcome(clause, sentence, Mechanism::TiflashLearners));
    }
    let voting = affected.iter().copied().filter(|row| has_voter_on(row, stores));
    let Some(VoterCount { working, total }) = VoterCount::lowest(voting) else {
        let sentence = text!(lang, "episode-no-vote");
        return Some(
            Statement::unexplained(episode.action_clause.clone(), sentence).repeating_action(),
        );
    };
    // A restart is over within a second, so the outcome has to name it.
    if matches!(episode.action, Action::Restart(_) | Action::Reload(_)) {
        let clause = text!(lang, "episode-restarted-and-back", stores = names, count);
        let sentence = text!(lang, "episode-voters-are-up", working, total);
        return Some(Statement::outcome(clause, sentence, Mechanism::Majority));
    }

    // A leader has nobody to catch up with. Behind a slow link, a follower always lacks the newest
    // writes.
    let leader = episode.open_row.and_then(|row| row.leader);
    let is_leading = leader.is_some_and(|leader| stores.contains(&leader));
    let clause = if is_leading || has_slow_link || !has_missed_writes {
        text!(lang, "episode-votes-again", change, working, total)
    } else {
        text!(lang, "episode-caught-up", stores = names, count, working, total)
    };

    // A removal that lacked a majority may go through now.
    let sentence = match episode.open_row.and(episode.removed_replicas().pop()) {
        Some((_, store)) => {
            text!(lang, "episode-removed-meanwhile", store = episode.store_name(store))
        }
        None => text!(lang, "episode-counts-again"),
    };
    let mechanism = if has_missed_writes { Mechanism::CatchUp } else { Mechanism::Majority };
    Some(Statement::outcome(clause, sentence, mechanism))
}
