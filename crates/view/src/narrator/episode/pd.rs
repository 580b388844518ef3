//! The episodes of PD's members and of its records, while PD serves.

use sim::EventKind;
use sim::message::GetStoreError;
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, Statement};
use crate::judgement::pd_causes;
use crate::narrator::capitalized;
use crate::narrator::change::ChangeKind;
use crate::narrator::condition::endless_lookups;
use crate::narrator::explained::after_causes;
use crate::state::cluster_view::{FailedLookups, LookupState, MemberRole, StatusInPd};
use crate::why::Question;

/// The outcome after members of PD were stopped or started. `None` if PD has no leader.
pub(super) fn members_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    let leader = &view.pd.members.iter().find(|member| member.role == MemberRole::Leader)?.name;
    let running = view.pd.running_members().count();
    let total = view.pd.members.len();

    let mut causes = Vec::new();
    let clause = match (&episode.action, episode.recent.pd_election(view)) {
        (Action::PdMembers { are_started: false, .. }, Some(election)) => {
            // This headline does not say which members have failed.
            causes = pd_causes(view);
            text!(lang, "episode-and-writes-go-on", change = election.clause(view, lang))
        }
        (Action::PdMembers { are_started: false, .. }, None) => {
            text!(lang, "episode-but-writes-go-on", done = action_clause)
        }
        // Without an election, PD has kept its leader, and was never away.
        (Action::StartPd, None) => {
            text!(lang, "episode-and-writes-work", done = lang.text("done-pd-members-back"))
        }
        _ => text!(lang, "episode-and-writes-work", done = action_clause),
    };
    let sentence = text!(lang, "episode-pd-serves", leader, running, total);
    let sentence = after_causes(&causes, &sentence, view, lang);
    Some(Statement::outcome(clause, sentence, Mechanism::Timestamps).with_question(Question::Pd))
}

/// The stage after PD has lost or erased records of stores. If a Region still lists a member on
/// such a store, the other stores ask PD for its address in vain.
pub(super) fn records_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    if let Some(stage) =
        endless_lookups(episode.cluster, lang).or_else(|| blacklisted_stage(episode))
    {
        return Some(stage);
    }
    if matches!(episode.action, Action::EraseTombstones) {
        return erased_stage(episode);
    }

    let stores = &view.matrix.stores;
    let unknown = || stores.iter().filter(|store| store.pd_status == StatusInPd::Unknown);
    let known = stores.len() - unknown().count();
    let stage = if unknown().any(|store| !store.is_stopped()) {
        let sentence = text!(lang, "episode-stores-register");
        Statement::under_way(episode.action_clause.clone(), sentence, Mechanism::StoreRecords)
    } else if unknown().next().is_some() {
        let clause = text!(lang, "episode-pd-knows-some", known, total = stores.len());
        Statement::outcome(clause, text!(lang, "episode-stopped-unknown"), Mechanism::StoreRecords)
    } else {
        let registration = episode.recent.find(&|kind| {
            matches!(kind, EventKind::StoreRegistered(_)).then_some(ChangeKind::AllRegistered)
        })?;
        let clause = text!(lang, "episode-pd-knows-all", known);
        let change = capitalized(&registration.clause(view, lang), view, lang);
        let sentence = text!(lang, "episode-registered", change);
        Statement::outcome(clause, sentence, Mechanism::StoreRecords)
    };
    // PD's records are the same in each release, so they never explain a difference.
    Some(stage.repeating_action())
}

/// The outcome of `store remove-tombstone`, which PD may carry out only in part. `None` if it had
/// no Tombstone.
fn erased_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, recent, .. } = *episode;
    let kept = recent.find(&|kind| match *kind {
        EventKind::TombstoneKept(store) => Some(ChangeKind::TombstoneKept(store)),
        _ => None,
    });
    if let Some(kept) = kept {
        let stage =
            Statement::unexplained(kept.clause(view, lang), text!(lang, "episode-still-listed"));
        return Some(stage.with_question(kept.question()));
    }

    let erased = recent.find(&|kind| {
        matches!(kind, EventKind::StoreErased(_)).then_some(ChangeKind::TombstonesErased)
    })?;
    let sentence = text!(lang, "episode-erased-not-found");
    Some(Statement::outcome(erased.clause(view, lang), sentence, Mechanism::StoreRecords))
}

/// The outcome in which a store has taken "not found" for "removed", as 8.5.7 does.
fn blacklisted_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let mut lookups = view.matrix.failed_lookups.iter();
    let FailedLookups { from, to, .. } =
        *lookups.find(|lookup| lookup.state == LookupState::Blacklisted)?;
    let change = episode.recent.find(&|kind| match *kind {
        EventKind::ResolveFailed { store, target, error: GetStoreError::NotFound, .. }
            if store == from && target == to =>
        {
            Some(ChangeKind::Blacklisted { from, to })
        }
        _ => None,
    })?;
    let sentence = text!(lang, "episode-blacklist-unsafe", store = episode.store_name(to));
    let stage = Statement::outcome(change.clause(view, lang), sentence, Mechanism::Blacklist);
    Some(stage.with_question(change.question()))
}
