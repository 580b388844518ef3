//! The safety checks for `unsafe remove-failed-stores`. It is never safe, because no file shows
//! that a store's data is lost for good.

use std::collections::BTreeSet;

use sim::health::StoreFacts;
use sim::health::recovery::{RecoveryAction, RecoveryAssessment};
use sim::region::PeerRole;
use sim::release::TiflashReports;
use sim::store::Engine;
use sim::{StoreId, Version};
use text::{short_list, text};

use super::{NO_REGIONS, Safety, SafetyCheck};
use crate::facts::recovery_failure::RecoveryFailure;
use crate::recovery::plan::MajorityVerdict;
use crate::words::join_sentences;

/// Checks a recovery that gives up the `named` stores.
pub(super) fn check_recovery(
    check: &mut SafetyCheck<'_>,
    named: &[StoreId],
    majorities: MajorityVerdict,
) {
    check_named_stores(check, named);
    match majorities {
        MajorityVerdict::NoMajorityLost => {
            check.add_reason(Safety::Unsafe, text!(check.lang, "before-needless"))
        }
        MajorityVerdict::MajorityLost | MajorityVerdict::NotEnoughData => {
            check_omitted_stores(check, named);
            let uses_auto_detect = named.is_empty();
            if !uses_auto_detect {
                check_omitted_voters(check, named);
            }
            if let Some(failure) = RecoveryFailure::from_snapshot(check.snapshot) {
                check.add_cause(Safety::Unknown, &failure.cause());
            }
            check.add_reason(Safety::Unknown, text!(check.lang, "before-gives-up"));
        }
    }
}

/// Checks that PD has a record of each named store, and hears from none of them.
fn check_named_stores(check: &mut SafetyCheck<'_>, named: &[StoreId]) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let living = named.iter().copied().filter(|id| facts.is_running(*id) == Some(true));
    let living: Vec<_> = living.collect();
    if !living.is_empty() {
        let text = text!(lang, "before-gives-up-living", stores = check.describe_stores(&living));
        check.add_reason_about(Safety::Unsafe, text, &living, NO_REGIONS);
    }

    let unlisted = named.iter().copied().filter(|id| !snapshot.stores.contains_key(id));
    let unlisted: Vec<_> = unlisted.collect();
    if !unlisted.is_empty() && facts.knows_stores && facts.knows_tombstones {
        let text = text!(lang, "before-gives-up-unlisted", stores = short_list(lang, &unlisted));
        check.add_reason_about(Safety::Unsafe, text, &unlisted, NO_REGIONS);
    }
}

/// Checks that PD hears from every store whose report it would wait for: all that are neither
/// named, removed nor destroyed, even with `--auto-detect`. PD: `RemoveFailedStores`.
fn check_omitted_stores(check: &mut SafetyCheck<'_>, named: &[StoreId]) {
    let SafetyCheck { facts, lang, .. } = *check;
    let skips_tiflash =
        facts.behaviors.is_some_and(|known| known.tiflash_reports == TiflashReports::Skipped);
    let is_awaited = |store: &&StoreFacts<'_>| {
        let is_skipped = skips_tiflash && store.meta.engine == Engine::TiFlash;
        !named.contains(&store.meta.id) && !store.is_destroyed && !is_skipped
    };
    let silent = facts.stores.values().filter(is_awaited).filter(|store| store.is_silent());
    let silent: Vec<_> = silent.map(|store| store.meta.id).collect();
    if !silent.is_empty() {
        let text = text!(lang, "before-omits-silent", stores = check.describe_stores(&silent));
        check.add_reason_about(Safety::Unsafe, text, &silent, NO_REGIONS);
    }
}

/// Checks for voters of lost Regions on stores that are out of the cluster already. PD does not
/// wait for such a store, but counts its voters as alive unless it is `named`. PD: `isFailed`.
fn check_omitted_voters(check: &mut SafetyCheck<'_>, named: &[StoreId]) {
    let SafetyCheck { facts, lang, .. } = *check;
    let destroyed = facts.stores.values().filter(|store| store.is_destroyed);
    let failed = destroyed.map(|store| store.meta.id).chain(named.iter().copied()).collect();
    let recovery = RecoveryAssessment::new(facts, &failed);

    let regions = facts.regions.iter().zip(&recovery.actions);
    let lost = regions.filter(|(_, action)| **action != RecoveryAction::None);
    let peers = lost.flat_map(|(region_facts, _)| &region_facts.region.peers);
    let mut omitted: BTreeSet<StoreId> =
        peers.filter(|peer| peer.role != PeerRole::Learner).map(|peer| peer.store).collect();
    omitted.retain(|store| !recovery.is_alive(*store) && !named.contains(store));

    let (recorded, unlisted): (Vec<StoreId>, Vec<StoreId>) =
        omitted.into_iter().partition(|store| recovery.named_stores.contains(store));
    if !recorded.is_empty() {
        let text = text!(lang, "before-omits-removed", stores = check.describe_stores(&recorded));
        check.add_reason_about(Safety::Unsafe, text, &recorded, NO_REGIONS);
    }
    // A store without a record cannot be named. The command is then the right first half of a
    // recovery, and `--auto-detect` is the second.
    if !unlisted.is_empty() {
        let mut text = text!(lang, "before-omits-unlisted", stores = short_list(lang, &unlisted));
        if check.snapshot.is_older_than(Version::WORKING_AUTO_DETECT) != Some(false) {
            text = join_sentences(&text, lang.text("before-auto-detect-release"), lang);
        }
        check.add_reason_about(Safety::Unknown, text, &unlisted, NO_REGIONS);
    }
}
