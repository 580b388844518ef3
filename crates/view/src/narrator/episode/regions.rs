//! The episodes of actions on one Region: a write, a split, a merge, and a transfer of the leader.

use sim::event::OperatorEnd;
use sim::ids::SECOND;
use sim::{EventKind, RegionId, StoreId};
use text::text;

use super::replicas::has_data;
use super::{Episode, LastAction, Mechanism, Statement};
use crate::judgement::{Explanation, WaitReason};
use crate::narrator::explained::after_causes;
use crate::narrator::write::WriteProgress;
use crate::state::cluster_view::RegionRow;
use crate::why::Question;

/// An election that comes later than this after the request is not part of a transfer.
const LONGEST_TRANSFER_MS: u64 = 20 * SECOND;

/// The stage of a written row. Only a page that has tracked the write knows whether it is
/// committed.
pub(super) fn write_stage(episode: &Episode<'_>, region: RegionId) -> Option<Statement> {
    let lang = episode.lang;
    let Some(LastAction::TrackedWrite(_, progress)) = episode.cluster.action else {
        let sentence = text!(lang, "episode-commit-rule");
        return Some(Statement::outcome(
            episode.action_clause.clone(),
            sentence,
            Mechanism::Majority,
        ));
    };
    Some(match progress {
        WriteProgress::Appended { index, leader } => {
            let store = episode.store_name(leader);
            let matrix = &episode.view.matrix;
            let sentence = if matrix.row(region).is_some_and(|row| matrix.commits_slowly(row)) {
                text!(lang, "episode-appended-slow", index, store)
            } else {
                text!(lang, "now-appended", index, store)
            };
            let clause = text!(lang, "episode-row-on-its-way", region);
            Statement::under_way(clause, sentence, Mechanism::Majority)
        }
        WriteProgress::Committed { index, learners } => Statement::outcome(
            text!(lang, "episode-row-committed", region),
            text!(lang, "now-committed", index, learners),
            Mechanism::Majority,
        ),
    })
}

/// The stage of a split. `outage` tells why writes fail, if they do.
pub(super) fn split_stage(
    episode: &Episode<'_>,
    region: RegionId,
    outage: Option<Statement>,
) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let accepts_writes =
        |region| view.matrix.row(region).is_some_and(|row| view.matrix.accepts_writes(row));
    if outage.is_some() && !accepts_writes(region) {
        return outage;
    }

    let split_off = episode.event_kinds().find_map(|kind| match kind {
        EventKind::RegionSplit { region: parent, new, .. } if parent.id == region => new.first(),
        _ => None,
    });
    let Some(new) = split_off.map(|new| new.id) else {
        let sentence = text!(lang, "episode-split-in-log");
        let asked =
            Statement::under_way(episode.action_clause.clone(), sentence, Mechanism::SplitAndMerge);
        return outage.or_else(|| abandoned_stage(episode, region)).or(Some(asked));
    };

    let Some(new_row) = view.matrix.row(new) else {
        let clause = text!(lang, "episode-split-undone", region, new);
        let sentence = text!(lang, "episode-small-merged");
        return Some(Statement::outcome(clause, sentence, Mechanism::SplitAndMerge));
    };

    let mut members = view.matrix.members(new_row);
    let lacks_replica = members.any(|(cell, _)| cell.is_working() && !has_data(cell));
    if lacks_replica || !accepts_writes(new) {
        let clause = text!(lang, "episode-split-forming", region, new);
        let sentence = text!(lang, "episode-split-spreads");
        return Some(Statement::under_way(clause, sentence, Mechanism::SplitAndMerge));
    }
    let clause = text!(lang, "episode-split-done", region, new);
    let sentence = text!(lang, "episode-split-halves");
    outage.or(Some(Statement::outcome(clause, sentence, Mechanism::SplitAndMerge)))
}

/// The stage of the merge of the Region `source` into `target`.
pub(super) fn merge_stage(episode: &Episode<'_>, source: RegionId, target: RegionId) -> Statement {
    let lang = episode.lang;
    let is_merged = episode.event_kinds().any(
        |kind| matches!(kind, EventKind::RegionsMerged { source: merged, .. } if *merged == source),
    );
    if is_merged {
        let clause = text!(lang, "state-merged", region = source, target);
        let sentence = text!(lang, "episode-merged-rows");
        return Statement::outcome(clause, sentence, Mechanism::SplitAndMerge);
    }
    abandoned_stage(episode, source).unwrap_or_else(|| {
        let sentence = text!(lang, "episode-merge-needs-same-stores");
        Statement::under_way(episode.action_clause.clone(), sentence, Mechanism::SplitAndMerge)
    })
}

/// The outcome in which PD has given up the user's operator for a Region. `None` while the operator
/// runs, and if it has succeeded.
pub(super) fn abandoned_stage(episode: &Episode<'_>, region: RegionId) -> Option<Statement> {
    let status = episode.event_kinds().find_map(|kind| match kind {
        // PD's names for the operators that a user has ordered all begin with "admin".
        EventKind::OperatorEnded { region: ended, name, status }
            if *ended == region && name.name().starts_with("admin") =>
        {
            Some(*status)
        }
        _ => None,
    })?;
    let lang = episode.lang;
    let sentence = match status {
        OperatorEnd::Success => return None,
        OperatorEnd::Expired | OperatorEnd::Timeout => text!(lang, "episode-operator-late"),
        OperatorEnd::Canceled => text!(lang, "episode-operator-canceled"),
        OperatorEnd::Replaced => text!(lang, "episode-operator-replaced"),
    };
    let clause = text!(lang, "episode-change-abandoned", region);
    let stage = Statement::stuck(clause, sentence, Mechanism::Scheduling);
    Some(stage.with_question(Question::NoOperator(region)))
}

/// The stage of the transfer of a Region's leader to the store `target`. `outage` tells why writes
/// fail, if they do.
pub(super) fn transfer_stage(
    episode: &Episode<'_>,
    region: RegionId,
    target: StoreId,
    outage: Option<Statement>,
) -> Option<Statement> {
    let lang = episode.lang;
    let store = episode.store_name(target);
    // The new leader holds a short election, which is part of the transfer.
    if let Some(outage) = outage {
        if episode.situation.waits_for != Some(WaitReason::Election)
            || episode.elapsed_ms() > LONGEST_TRANSFER_MS
        {
            return Some(outage);
        }
        let sentence = text!(lang, "episode-asks-for-votes", store);
        return Some(Statement::under_way(
            episode.action_clause.clone(),
            sentence,
            Mechanism::LeaderTransfer,
        ));
    }

    let matrix = &episode.view.matrix;
    let row = matrix.row(region)?;
    let leader = row.leader?;
    let has_led = episode.event_kinds().any(|kind| {
        matches!(kind, EventKind::BecameLeader { region: led, peer, .. }
            if *led == region && peer.store == target)
    });

    let election = episode.recent.election(row).map(|change| change.clause(episode.view, lang));
    let stage = if leader == target {
        let clause = election?;
        let sentence = if matrix.commits_slowly(row) {
            text!(lang, "episode-leads-over-slow-link")
        } else {
            text!(lang, "episode-handed-over")
        };
        Statement::outcome(clause, sentence, Mechanism::LeaderTransfer)
    } else if has_led {
        let clause = text!(lang, "episode-lead-moved-on", store, change = election?);
        Statement::outcome(
            clause,
            text!(lang, "episode-pd-moves-leaders"),
            Mechanism::LeaderTransfer,
        )
    } else if let Some(sentence) = explain_unfit_successor(episode, row, target) {
        let clause = text!(lang, "episode-cannot-lead", store, region);
        Statement::stuck(clause, sentence, Mechanism::LeaderTransfer)
    } else if let Some(abandoned) = abandoned_stage(episode, region) {
        return Some(abandoned);
    } else {
        let sentence = text!(lang, "episode-needs-whole-log", store);
        Statement::under_way(episode.action_clause.clone(), sentence, Mechanism::LeaderTransfer)
    };
    Some(stage.with_question(Question::Leader(region)))
}

/// Says why the store `target` cannot take the lead of a Region. `None` if it can.
fn explain_unfit_successor(
    episode: &Episode<'_>,
    row: &RegionRow,
    target: StoreId,
) -> Option<String> {
    let Episode { view, lang, .. } = *episode;
    if !row.replica_on(target)?.participation.is_out_of_reach() && !view.matrix.is_disk_full(target)
    {
        return None;
    }
    let causes = Explanation::store_faults(view, target);
    Some(after_causes(&causes, lang.text("episode-successor-unfit"), view, lang))
}
