//! The stage of any episode in which TiDB gets no timestamps from PD, so that all writes fail.

use sim::{Command, EventKind, PdCommand, StoreId};
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, Statement, Urgency};
use crate::narrator::sentence::explain_pd_outage;
use crate::why::Question;

/// Tells why PD gives no timestamps.
pub(super) fn stage(episode: &Episode<'_>) -> Statement {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    let running = view.pd.running_members().count();
    let has_majority = view.pd.has_majority;
    let has_empty_disks = has_pd_empty_disks(episode);

    let stage = if view.pd.has_wrong_cluster_id() {
        let sentence = text!(lang, "episode-pd-new-identity");
        Statement::stuck(text!(lang, "episode-pd-foreign"), sentence, Mechanism::ClusterId)
            .with_urgency(Urgency::Outage)
    } else if !has_majority && let Some(stores) = stores_waiting_for_pd(episode) {
        let clause = text!(lang, "episode-cannot-start", stores = episode.store_names(stores));
        Statement::stuck(clause, text!(lang, "episode-needs-pd-to-start"), Mechanism::Registration)
            .with_urgency(Urgency::Outage)
    } else if has_majority && has_empty_disks {
        let clause = text!(lang, "episode-pd-starting-empty");
        Statement::under_way(
            clause,
            text!(lang, "episode-pd-will-be-foreign"),
            Mechanism::ClusterId,
        )
        .with_urgency(Urgency::Electing)
    } else if has_empty_disks {
        let clause = text!(lang, "episode-pd-still-silent", done = action_clause);
        Statement::stuck(clause, text!(lang, "episode-pd-will-be-foreign"), Mechanism::ClusterId)
            .with_urgency(Urgency::Outage)
    } else if has_majority {
        let clause = match episode.action {
            Action::StartPd => text!(lang, "episode-pd-starting"),
            Action::LosePdRecords => text!(lang, "episode-pd-rebuilding"),
            Action::RebuildPd => action_clause.clone(),
            _ => text!(lang, "episode-pd-electing", done = action_clause),
        };
        Statement::under_way(clause, text!(lang, "episode-pd-election"), Mechanism::Timestamps)
            .with_urgency(Urgency::Electing)
    } else {
        let clause = match episode.action {
            Action::StopPd | Action::PdMembers { are_started: false, .. } => {
                text!(lang, "episode-pd-silent", done = action_clause)
            }
            _ => text!(lang, "episode-pd-still-silent", done = action_clause),
        };
        let sentence = if running > 0 {
            text!(lang, "episode-pd-no-majority", running, total = view.pd.members.len())
        } else {
            explain_pd_outage(view, lang)
        };
        Statement::stuck(clause, sentence, Mechanism::Timestamps).with_urgency(Urgency::Outage)
    };
    stage.with_question(Question::Pd)
}

/// Whether PD has lost its disks, and `pd-recover` has not run since.
fn has_pd_empty_disks(episode: &Episode<'_>) -> bool {
    let mut newest_first = episode.cluster.events[..episode.view.event_count].iter().rev();
    let is_empty = newest_first.find_map(|event| match &event.kind {
        EventKind::Commanded(Command::Pd(PdCommand::LosePdDisks)) => Some(true),
        EventKind::Commanded(Command::Pd(PdCommand::RebuildPd { .. })) => Some(false),
        _ => None,
    });
    is_empty == Some(true)
}

/// The stores that the action has started, if one of them waits for PD.
fn stores_waiting_for_pd<'a>(episode: &'a Episode<'_>) -> Option<&'a [StoreId]> {
    let (Action::Start(ids) | Action::Restart(ids) | Action::AddStores(ids)) = &episode.action
    else {
        return None;
    };
    let stores = episode.stores(ids);
    stores.iter().any(|store| store.waits_for_pd()).then_some(&ids[..])
}
