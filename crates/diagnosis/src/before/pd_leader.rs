//! The safety checks for a change of PD's leader. A new leader knows less than the old one: it has
//! no sizes of Regions until they report, and may still have Regions that a recovery has replaced.

use sim::release::{EmptyStore, ReleaseMatch};
use sim::store::StoreStatus;
use sim::{Release, StoreId};
use text::text;

use super::{NO_REGIONS, Safety, SafetyCheck, Unchecked, partial_lists, versions};
use crate::facts::last_copies::is_known_empty;
use crate::facts::stop_harm::has_healthy_majority;
use crate::facts::{has_sign_of_recovery, regions_on};

/// Checks `member leader resign`. PD picks any other member, even one that is down.
/// PD: `member.go:ResignEtcdLeader`.
pub(super) fn check_resignation(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let members = &snapshot.pd_members;
    let are_all_up = members.values().all(|is_up| *is_up) && snapshot.hidden_pd_member_count() == 0;
    if members.len() > 1 && are_all_up {
        partial_lists::require_all_members(check);
        check.add_reason(Safety::Safe, text!(lang, "before-resigns"));
    } else {
        check.add_reason(Safety::Unknown, text!(lang, "before-may-not-resign"));
    }
    check_leader_change(check);
}

/// Checks a command after which PD may have a new leader.
pub(super) fn check_leader_change(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, facts, .. } = *check;
    for (id, store) in &facts.stores {
        if store.status() == Some(StoreStatus::Offline) && !is_known_empty(facts, *id) {
            check_offline_store(check, *id);
        }
    }
    // See `docs/findings/recovered-region-refused.md`.
    if has_sign_of_recovery(snapshot) {
        check.not_checked.insert(Unchecked::StoredRegions);
    }
}

/// Checks that a new leader would not take an Offline store for empty. A Region that can report is
/// no protection, since its report may come too late. PD v26.3.4: `cluster.go:checkStore`.
fn check_offline_store(check: &mut SafetyCheck<'_>, id: StoreId) {
    let SafetyCheck { facts, lang, .. } = *check;
    let stores = [id];
    let dependent =
        regions_on(facts, &stores).filter(|region| !has_healthy_majority(facts, region, &stores));
    let dependent: Vec<_> = dependent.map(|listed| listed.region.id).collect();
    // The deletion of a destroyed store cannot be canceled.
    let is_needed = !dependent.is_empty() && !facts.stores[&id].is_destroyed;

    let store = check.describe_stores(&stores);
    match does_pd_go_by_size(check) {
        Some(true) if is_needed => {
            let text = text!(lang, "before-buries", store, id);
            check.add_reason_about(Safety::Unsafe, text, &stores, &dependent);
        }
        Some(true) => {
            let text = text!(lang, "before-may-bury", store);
            check.add_reason_about(Safety::Unknown, text, &stores, NO_REGIONS);
        }
        None if is_needed => {
            let text = text!(lang, "before-pd-release-unknown", store);
            check.add_reason_about(Safety::Unknown, text, &stores, &dependent);
        }
        None => {
            versions::check_pd_is_modelled(check);
            check.not_checked.insert(Unchecked::PdVersion);
        }
        Some(false) => {}
    }
}

/// Whether PD takes a store for empty if its Regions have no size; `None` if the files do not tell.
fn does_pd_go_by_size(check: &SafetyCheck<'_>) -> Option<bool> {
    let snapshot = check.snapshot;
    if !snapshot.pd_versions.is_empty() {
        let answers: Vec<_> = snapshot.pd_versions.iter().map(|name| goes_by_size(name)).collect();
        // Any member can become the leader, so the worst answer counts.
        return [Some(true), None, Some(false)]
            .into_iter()
            .find(|worst| answers.contains(worst))?;
    }
    // TiKV has no release 26.3, so an older version of the stores does not rule that PD out.
    if snapshot.version().and_then(goes_by_size) == Some(true) {
        return Some(true);
    }
    snapshot.topology.version.as_deref().and_then(goes_by_size)
}

/// Whether this version of PD has pd#9333 without pd#11644. That is unknown for a newer patch than
/// the model has, and for a special build: v8.5.6 lacks pd#9333, but v8.5.6-20260422-6b14078
/// has it.
fn goes_by_size(version: &str) -> Option<bool> {
    let (release, release_match) = Release::closest(version)?;
    if release.behaviors().empty_store == EmptyStore::ByCachedSize {
        return Some(true);
    }
    let is_special_build = version.contains('-') && release_match != ReleaseMatch::Same;
    if is_special_build || release_match == ReleaseMatch::Newer { None } else { Some(false) }
}
