//! The stage of any episode in which TiDB gets no timestamps from PD, so that all writes fail.

use text::text;

use super::action::Action;
use super::{Episode, Statement, Urgency};
use crate::judgement::{Cause, Explanation, WaitReason};

/// `found` is the explanation of that outage.
pub(super) fn stage(episode: &Episode<'_>, found: &Explanation) -> Statement {
    let Episode { view, lang, action_clause: ref done, .. } = *episode;
    let has_lost_identity = found.causes.contains(&Cause::PdLostIdentity);

    if episode.situation.waits_for == Some(WaitReason::PdElection) {
        let clause = match episode.action {
            _ if has_lost_identity => text!(lang, "episode-pd-starting-empty"),
            Action::StartPd => text!(lang, "episode-pd-starting"),
            Action::LosePdRecords => text!(lang, "episode-pd-rebuilding"),
            Action::RebuildPdFrom(survivor) => {
                text!(lang, "episode-pd-rebuilding-from", member = view.pd_names.name(survivor))
            }
            Action::RebuildPd => done.clone(),
            _ => text!(lang, "episode-pd-electing", done),
        };
        let mut stage = episode.explained(clause, found).with_urgency(Urgency::Electing);
        if !has_lost_identity {
            stage.sentence = text!(lang, "episode-pd-election");
        }
        return stage;
    }

    let clause = match &episode.action {
        _ if view.pd.has_wrong_cluster_id() => text!(lang, "episode-pd-foreign"),
        Action::Start(ids) | Action::Restart(ids) | Action::AddStores(ids)
            if episode.stores(ids).iter().any(|store| store.waits_for_pd()) =>
        {
            text!(lang, "episode-cannot-start", stores = episode.store_names(ids))
        }
        Action::StopPd | Action::PdMembers { are_started: false, .. } | Action::LoseMachines(_) => {
            text!(lang, "episode-pd-silent", done)
        }
        _ => text!(lang, "episode-pd-still-silent", done),
    };
    episode.explained(clause, found)
}
