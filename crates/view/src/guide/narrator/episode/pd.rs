//! The episodes of PD's members and of its records, while PD serves.

use sim::EventKind;
use text::text;

use super::action::Action;
use super::{Episode, Mechanism, Statement, Urgency};
use crate::guide::narrator::condition::endless_lookup_clause;
use crate::guide::narrator::sentence::explain_lookup;
use crate::guide::verdict::LeadingFinding;
use crate::state::cluster_view::{MemberRole, StatusInPd};
use crate::why::Question;

/// The outcome after members of PD were stopped or started. `None` if PD has no leader.
pub(super) fn members_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, ref action_clause, .. } = *episode;
    let leader = view.pd.members.iter().find(|member| member.role == MemberRole::Leader)?.id.name();
    let running = view.pd.running_members().count();
    let total = view.pd.members.len();
    let has_new_leader = episode.event_kinds().any(|kind| *kind == EventKind::PdLeaderElected);

    let clause = match episode.action {
        Action::PdMembers { are_started: false, .. } if has_new_leader => {
            text!(lang, "episode-pd-new-leader", leader)
        }
        Action::PdMembers { are_started: false, .. } => {
            text!(lang, "episode-but-writes-go-on", done = action_clause)
        }
        _ => text!(lang, "episode-and-writes-work", done = action_clause),
    };
    let sentence = if matches!(episode.cluster.verdict.leading, LeadingFinding::Unreported { .. }) {
        text!(lang, "episode-pd-awaits-reports", leader)
    } else {
        text!(lang, "episode-pd-serves", leader, running, total)
    };
    Some(Statement::outcome(clause, sentence, Mechanism::Timestamps).with_question(Question::Pd))
}

/// The stage after PD has lost or erased records of stores. If a Region still lists a member on
/// such a store, the other stores ask PD for its address in vain.
pub(super) fn records_stage(episode: &Episode<'_>) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    if let Some(clause) = endless_lookup_clause(view, lang) {
        let lookup = view.matrix.main_failing_lookup()?;
        let sentence = match episode.action {
            Action::EraseTombstones => explain_lookup(view, episode.events, lang)?,
            _ => text!(lang, "episode-not-registered-again", store = episode.store_name(lookup.to)),
        };
        let stage = Statement::stuck(clause, sentence, Mechanism::AddressLookup);
        let question = Question::Resolve(lookup.from, lookup.to);
        return Some(stage.with_urgency(Urgency::Lookups).with_question(question));
    }
    if matches!(episode.action, Action::EraseTombstones) {
        let sentence = text!(lang, "episode-erased-not-found");
        return Some(Statement::outcome(
            episode.action_clause.clone(),
            sentence,
            Mechanism::StoreRecords,
        ));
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
        let clause = text!(lang, "episode-pd-knows-all", known);
        Statement::outcome(clause, text!(lang, "episode-registered"), Mechanism::StoreRecords)
    };
    Some(stage)
}
