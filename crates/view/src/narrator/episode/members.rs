//! The episodes of a replica that was removed, added or moved. PD keeps each Region at its number
//! of replicas, so it often undoes such a change.

use sim::ids::SECOND;
use sim::{EventKind, RegionId, StoreId, TableId};
use text::text;

use super::regions::abandoned_stage;
use super::replicas::{has_member_on, member_stores, wanted_replicas};
use super::{Episode, Mechanism, Statement, tiflash};
use crate::judgement::{dead_learners, is_being_changed, placement_cause};
use crate::state::cluster_view::RegionRow;
use crate::why::Question;

/// A voter that is still a member this long after the request is one that TiKV refuses to remove.
const REMOVAL_REFUSED_AFTER_MS: u64 = 20 * SECOND;

/// The stage of the removal of `replicas`. Several at once are dead learners, or else the first
/// stands for all.
pub(super) fn removal_stage(
    episode: &Episode<'_>,
    replicas: &[(RegionId, StoreId)],
) -> Option<Statement> {
    let (region, store) = *replicas.first()?;
    let mut dead_before = episode.cluster.view_before_action.into_iter().flat_map(dead_learners);
    if dead_before.any(|(row, dead)| (row.region, dead) == (region, store)) {
        return repair_stage(episode, replicas);
    }
    let episode = &episode.about_region(region)?;
    let Episode { view, lang, .. } = *episode;
    let row = episode.open_row?;
    let engine = view.matrix.store(store)?.engine;
    let name = episode.store_name(store);

    if !episode.removed_replicas().contains(&(region, store)) {
        let clause = text!(lang, "episode-removing", store = name, region);
        let sentence = if episode.led_before_action(region, store) {
            text!(lang, "episode-leader-hands-over-first")
        } else {
            text!(lang, "episode-change-in-log")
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
        None => {
            let episode = Episode { action_clause: removed.clone(), ..episode.clone() };
            match placement_cause(&[row], engine, view) {
                Some(cause) => episode.held_back_stage(&cause, Mechanism::ReplicaCount),
                None => episode.awaiting_pd(
                    removed,
                    text!(lang, "episode-will-add", wanted),
                    Mechanism::ReplicaCount,
                ),
            }
        }
    };
    Some(stage)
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

    let has_new_learner = |(wanted, _): &(RegionId, StoreId)| {
        episode.event_kinds().any(
            |kind| matches!(kind, EventKind::SnapshotApplied { region, .. } if region == wanted),
        )
    };
    let (clause, sentence) = if learners.iter().all(has_new_learner) {
        let rest = text!(lang, "episode-regions-remain", count);
        let (region, repaired) = (learners[0].0, learners.len());
        (
            text!(lang, "episode-partly-repaired", region, repaired, rest),
            text!(lang, "episode-others-list-dead"),
        )
    } else {
        (
            text!(lang, "episode-dead-unlisted", count = learners.len()),
            text!(lang, "episode-makes-room"),
        )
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
    let (clause, sentence) = if has_member_on(episode.open_row?, &[added], view) {
        (text!(lang, "episode-put-new", store, region), text!(lang, "episode-copied-from-leaders"))
    } else {
        (text!(lang, "episode-removed-again", store), text!(lang, "episode-surplus-removed"))
    };
    let stage = Statement::outcome(clause, sentence, Mechanism::ReplicaCount);
    Some(stage.with_question(Question::PeerCreated(region, added)))
}
