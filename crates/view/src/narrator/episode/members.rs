//! The episodes of a replica that was removed, added or moved. PD keeps each Region at its number
//! of replicas, so it often undoes such a change.

use sim::event::{DestroyReason, OperatorName};
use sim::ids::SECOND;
use sim::{EventKind, RegionId, StoreId, TableId};
use text::text;

use super::regions::abandoned_stage;
use super::replicas::{has_member_on, is_being_changed, member_stores, wanted_replicas};
use super::{Episode, Mechanism, Statement, tiflash};
use crate::judgement::{WaitReason, dead_learners, has_spare_store};
use crate::narrator::symptom::RepairSearch;
use crate::state::cluster_view::RegionRow;
use crate::why::Question;

/// A voter that is still a member this long after the request is one that TiKV refuses to remove.
const REMOVAL_REFUSED_AFTER_MS: u64 = 20 * SECOND;

/// The operators with which PD removes a member that no rule asks for.
const SURPLUS_REMOVALS: [OperatorName; 3] = [
    OperatorName::RemoveOrphanPeer,
    OperatorName::RemoveUnhealthyOrphanPeer,
    OperatorName::RemoveReplacedOrphanPeer,
];

/// The stage of the removal of `replicas`. Several at once are dead learners, or else the first
/// stands for all. `outage` tells why writes fail, if they do.
pub(super) fn removal_stage(
    episode: &Episode<'_>,
    replicas: &[(RegionId, StoreId)],
    outage: Option<Statement>,
) -> Option<Statement> {
    let (region, store) = *replicas.first()?;
    if let Some(outage) = outage {
        return Some(explain_leader_transfer(episode, region, store).unwrap_or(outage));
    }
    if was_destroyed_by_recovery(episode, region, store) {
        return repair_stage(episode, replicas);
    }
    let episode = &episode.about_region(region)?;
    let Episode { view, lang, .. } = *episode;
    let row = episode.open_row?;
    let engine = view.matrix.store(store)?.engine;
    let name = episode.store_name(store);

    if !episode.removed_replicas().contains(&(region, store)) {
        let clause = text!(lang, "episode-removing", store = name, region);
        let sentence = match row.leader {
            _ if !episode.led_before_action(region, store) => text!(lang, "episode-change-in-log"),
            Some(leader) if leader != store => {
                text!(lang, "episode-leader-handed-over", leader = episode.store_name(leader))
            }
            Some(_) | None => text!(lang, "episode-leader-hands-over-first"),
        };
        let removing = Statement::under_way(clause, sentence, Mechanism::MemberChange);
        let refused = refused_stage(episode, row, store);
        return refused.or_else(|| abandoned_stage(episode, region)).or(Some(removing));
    }

    let added = episode.added_replicas();
    let members = member_stores(row, engine, view);
    let successor = added.iter().map(|(_, store)| *store).rfind(|store| members.contains(store));
    let wanted = wanted_replicas(row.table_id, engine, view);
    let removed = text!(lang, "episode-removed", store = name, region);
    let stage = match successor {
        Some(new) if is_being_changed(region, view) => Statement::under_way(
            text!(lang, "episode-adding-again", region, store = episode.store_name(new)),
            text!(lang, "episode-wants-and-copies", wanted, engine = engine.name()),
            Mechanism::ReplicaCount,
        ),
        Some(new) => Statement::outcome(
            text!(lang, "episode-put-new", store = episode.store_name(new), region),
            text!(lang, "episode-wants-count", store = name, wanted),
            Mechanism::ReplicaCount,
        )
        .with_question(Question::PeerCreated(region, new)),
        None if members.len() as u64 >= wanted => {
            Statement::outcome(removed, text!(lang, "episode-enough-left"), Mechanism::ReplicaCount)
        }
        None if has_spare_store(row, engine, view) => {
            let sentence = text!(lang, "episode-will-add", wanted);
            episode.awaiting_pd(removed, sentence, Mechanism::ReplicaCount)
        }
        None => {
            let sentence = text!(lang, "episode-needs-own-store", engine = engine.name());
            Statement::stuck(removed, sentence, Mechanism::ReplicaCount)
        }
    };
    Some(stage)
}

/// Explains that writes pause because PD removes the Region's leader on `store`, which first has to
/// transfer its leadership. `None` if writes fail for another reason.
fn explain_leader_transfer(
    episode: &Episode<'_>,
    region: RegionId,
    store: StoreId,
) -> Option<Statement> {
    let is_transferring = episode.led_before_action(region, store)
        && episode.situation.waits_for == Some(WaitReason::Election)
        && is_being_changed(region, episode.view);
    if !is_transferring {
        return None;
    }
    let clause = text!(episode.lang, "episode-removing", store = episode.store_name(store), region);
    let sentence = text!(episode.lang, "episode-leader-hands-over-first");
    Some(Statement::under_way(clause, sentence, Mechanism::LeaderTransfer))
}

/// The outcome in which the voter on `store` stays, because the others would be no majority without
/// it. `None` if they would, or if it is too early to tell.
fn refused_stage(episode: &Episode<'_>, row: &RegionRow, store: StoreId) -> Option<Statement> {
    let lang = episode.lang;
    let is_needed = !row.has_majority_after_removal(store);
    if !is_needed || episode.elapsed_ms() < REMOVAL_REFUSED_AFTER_MS {
        return None;
    }
    let clause = text!(
        lang,
        "episode-replica-stays",
        store = episode.store_name(store),
        region = row.region
    );
    Some(Statement::stuck(clause, text!(lang, "episode-keeps-quorum"), Mechanism::MemberChange))
}

/// Whether the last thing that happened to a Region's peer on a store, before the action, was that
/// unsafe recovery destroyed it.
fn was_destroyed_by_recovery(episode: &Episode<'_>, region: RegionId, store: StoreId) -> bool {
    let last_change = episode.earlier_events.iter().rev().find_map(|event| match event.kind {
        EventKind::PeerDestroyed { region: other, store: on, why, .. }
            if (other, on) == (region, store) =>
        {
            Some(why == DestroyReason::Recovery)
        }
        EventKind::PeerCreated { region: other, store: on, .. }
            if (other, on) == (region, store) =>
        {
            Some(false)
        }
        _ => None,
    });
    last_change == Some(true)
}

/// The stage of the removal of dead `learners`, after which PD builds the TiFlash replicas again.
fn repair_stage(episode: &Episode<'_>, learners: &[(RegionId, StoreId)]) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let removed = episode.about_all_regions().removed_replicas();
    if let Some((region, _)) = learners.iter().find(|learner| !removed.contains(learner)) {
        let clause = text!(lang, "episode-removing-dead", count = learners.len());
        let sentence = text!(lang, "episode-makes-room");
        let removing = Statement::under_way(clause, sentence, Mechanism::DeadLearner);
        return abandoned_stage(episode, *region).or(Some(removing));
    }

    // A Region has one operator at a time, so its dead learners are removed one after another.
    let is_in_same_region =
        |(row, _): &(&RegionRow, StoreId)| learners.iter().any(|(region, _)| *region == row.region);
    if let Some((row, store)) = dead_learners(view).find(is_in_same_region) {
        let clause = text!(lang, "episode-one-dead-left", store = episode.store_name(store));
        let stage =
            Statement::stuck(clause, text!(lang, "episode-makes-room"), Mechanism::DeadLearner);
        return Some(stage.with_question(Question::Member(row.region, store)));
    }
    let tables: Vec<TableId> =
        learners.iter().filter_map(|(region, _)| view.matrix.row(*region)?.table_id).collect();
    partial_repair_stage(episode, learners).or_else(|| tiflash::stage(episode, &tables))
}

/// The stage in which the removed `learners` were not the only dead ones of the shown tables.
fn partial_repair_stage(
    episode: &Episode<'_>,
    learners: &[(RegionId, StoreId)],
) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let whole_cluster = episode.about_all_regions();
    let mut remaining: Vec<_> =
        dead_learners(view).filter(|(row, _)| whole_cluster.is_drawn(row)).collect();
    remaining.dedup_by_key(|(row, _)| row.region);
    let (other, store) = *remaining.first()?;
    let count = remaining.len();

    let regions: sim::sorted::SortedSet<RegionId> =
        learners.iter().map(|(region, _)| *region).collect();
    let regions: Vec<RegionId> = regions.iter().copied().collect();
    let mut rows = regions.iter().filter_map(|region| view.matrix.row(*region));
    let do_all_serve = rows.all(|row| view.matrix.serving_tiflash_stores(row).next().is_some());
    let before = episode.cluster.view_before_action?;
    let search = RepairSearch { events: episode.recent, before, now: view, regions: &regions };
    let (clause, sentence) = match search.new_learner() {
        Some(change) if do_all_serve => (
            text!(
                lang,
                "episode-partly-repaired",
                region = regions[0],
                repaired = regions.len(),
                rest = text!(lang, "episode-regions-remain", count)
            ),
            text!(lang, "episode-others-list-dead", change = change.clause(view, lang)),
        ),
        Some(_) | None => (
            text!(lang, "episode-dead-unlisted", count = learners.len()),
            text!(lang, "episode-makes-room"),
        ),
    };
    let stage = Statement::stuck(clause, sentence, Mechanism::DeadLearner);
    Some(stage.with_question(Question::Member(other.region, store)))
}

/// The stage of an operator that adds or moves a replica of a Region.
pub(super) fn change_stage(episode: &Episode<'_>, region: RegionId) -> Option<Statement> {
    let episode = &episode.about_region(region)?;
    let Episode { view, lang, .. } = *episode;
    if is_being_changed(region, view) {
        let sentence = text!(lang, "episode-rebuild-steps");
        return Some(Statement::under_way(
            episode.action_clause.clone(),
            sentence,
            Mechanism::ReplicaCount,
        ));
    }
    if let Some(abandoned) = abandoned_stage(episode, region) {
        return Some(abandoned);
    }

    let (_, added) = *episode.added_replicas().first()?;
    let store = episode.store_name(added);
    let stage = if has_member_on(episode.open_row?, &[added], view) {
        let clause = text!(lang, "episode-put-new", store, region);
        Statement::outcome(
            clause,
            text!(lang, "episode-copied-from-leaders"),
            Mechanism::ReplicaCount,
        )
    } else {
        let clause = text!(lang, "episode-removed-again", store);
        if episode.has_operator(region, &SURPLUS_REMOVALS) {
            let sentence = text!(lang, "episode-surplus-removed");
            Statement::outcome(clause, sentence, Mechanism::ReplicaCount)
        } else {
            Statement::unexplained(clause, text!(lang, "episode-replica-gone", region, store))
        }
    };
    Some(stage.with_question(Question::PeerCreated(region, added)))
}
