//! Leads from a fault to the change in TiKV or PD that addresses it. *Why?* tells the
//! [`ReleaseFix`], and the narrator says why a chosen release does not end a failing lookup.

use sim::event::ResolveVerdict;
use sim::message::GetStoreError;
use sim::release::NotFound;
use sim::{Event, EventKind, StoreId};
use text::text;

use crate::state::cluster_view::{LookupState, StatusInPd};
use crate::why::CausePath;
use crate::words::names::store_name;
use crate::{ClusterView, Lang};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReleaseFix {
    UnknownStoreLookups,
    TombstoneLookups,
    DeadLearners,
}

impl ReleaseFix {
    /// The fix of the first bug in a chain of causes.
    pub fn from_path(path: &CausePath, events: &[Event]) -> Option<ReleaseFix> {
        path.causes.iter().find_map(|cause| match events[cause.event.0 as usize].kind {
            EventKind::ResolveFailed { error: GetStoreError::NotFound, .. } => {
                Some(ReleaseFix::UnknownStoreLookups)
            }
            EventKind::ResolveFailed {
                error: GetStoreError::Tombstone,
                verdict: ResolveVerdict::RetryLoud,
                ..
            } => Some(ReleaseFix::TombstoneLookups),
            EventKind::LearnerSkipped { .. } | EventKind::OrphanIgnored { .. } => {
                Some(ReleaseFix::DeadLearners)
            }
            _ => None,
        })
    }

    /// Says what the fix changes, with its pull requests.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            ReleaseFix::UnknownStoreLookups => "why-fix-unknown-store",
            ReleaseFix::TombstoneLookups => "why-fix-tombstone",
            ReleaseFix::DeadLearners => "why-fix-dead-learners",
        })
    }
}

/// Says why the `other` cluster, which runs `release`, asks for the unknown store `target` just as
/// the `first` does. `None` if it does not ask.
pub fn explain_unchanged_lookup(
    target: StoreId,
    first: &ClusterView,
    other: &ClusterView,
    release: &str,
    lang: Lang,
) -> Option<String> {
    let matrix = &other.matrix;
    let mut lookups = matrix.refused_lookups();
    let is_asking =
        lookups.any(|lookup| lookup.to == target && lookup.state == LookupState::Retrying);
    if !is_asking || matrix.store(target)?.pd_status != StatusInPd::Unknown {
        return None;
    }
    let clause = match (first.behaviors.not_found, other.behaviors.not_found) {
        (_, NotFound::Refresh) => {
            text!(lang, "unchanged-still-member", release, store = store_name(other, target, lang))
        }
        (NotFound::Retry, NotFound::RetryAndWarn) => text!(lang, "unchanged-logs-less", release),
        (_, NotFound::Retry | NotFound::RetryAndWarn) => text!(lang, "unchanged-no-fix", release),
        (_, NotFound::Blacklist) => return None,
    };
    Some(super::full_sentence(&clause, other, lang))
}
