//! Whether every Region stays available while some stores are away.

use std::collections::BTreeMap;

use sim::health::quorum::has_majority;
use sim::health::{Facts, Leader, RegionFacts, Space};
use sim::region::{Peer, PeerRole};
use sim::store::Engine;
use sim::{RegionId, StoreId};
use text::{list, text};

use super::{Check, Safety, topology};

/// The effect of some stores' absence on a Region.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Harm {
    LosesMajority,
    LosesTiflash,
    /// The same during a rolling restart, which brings the store back by itself.
    PausesTiflash,
    /// Its members or its leader are not settled, so the files may be out of date in a moment.
    Unsettled,
    /// It needs a voter on a store that PD does not hear from, which may serve all the same.
    MayLoseMajority,
    /// The same for its last TiFlash replica.
    MayLoseTiflash,
}

pub(super) fn together(check: &mut Check<'_>, stores: &[StoreId]) {
    let mut harmed: BTreeMap<Harm, Vec<RegionId>> = BTreeMap::new();
    for region in &check.facts.regions {
        if let Some(harm) = harm(check.facts, region, stores) {
            harmed.entry(harm).or_default().push(region.region.id);
        }
    }
    harmed.into_iter().for_each(|(harm, regions)| tell(check, harm, stores, &regions));
    unreported(check, stores);
    let text = text!(check.lang, "before-keeps-majority", stores = check.described(stores));
    check.say_of(Safety::Safe, text, stores, &[]);
}

pub(super) fn one_by_one(check: &mut Check<'_>, stores: &[StoreId]) {
    let mut harmed: BTreeMap<(Harm, StoreId), Vec<RegionId>> = BTreeMap::new();
    for (harm, store, region) in single_harms(check.facts).filter(|(_, it, _)| stores.contains(it))
    {
        let harm = if harm == Harm::LosesTiflash { Harm::PausesTiflash } else { harm };
        harmed.entry((harm, store)).or_default().push(region);
    }
    harmed.into_iter().for_each(|((harm, store), regions)| tell(check, harm, &[store], &regions));
    stores.iter().for_each(|store| topology::leaders(check, *store));
    unreported(check, stores);
    let text = text!(check.lang, "before-keeps-majority-each", stores = check.described(stores));
    check.say_of(Safety::Safe, text, stores, &[]);
}

/// A Region that has not reported to PD's leader shows no down or pending peers, whatever it has.
fn unreported(check: &mut Check<'_>, stores: &[StoreId]) {
    let regions = check.input.regions.iter().filter(|it| check.input.unreported.contains(&it.id));
    let hit = regions.filter(|region| region.peers.iter().any(|it| stores.contains(&it.store)));
    let ids = Vec::from_iter(hit.map(|region| region.id));
    if !ids.is_empty() {
        let text = text!(check.lang, "before-unreported", regions = list(check.lang, &ids));
        check.say_of(Safety::Unknown, text, stores, &ids);
    }
}

/// Whether the TiKV stores can be restarted one by one.
pub(crate) fn is_rolling_restart_safe(facts: &Facts<'_>) -> bool {
    facts.knows_stores
        && facts.knows_regions
        && single_harms(facts)
            .all(|(harm, ..)| matches!(harm, Harm::LosesTiflash | Harm::MayLoseTiflash))
}

/// Whether a Region can commit writes without the stores `away`. A pending voter or one with a full
/// disk acknowledges nothing, and one in doubt may not.
pub(crate) fn has_healthy_majority(
    facts: &Facts<'_>,
    region: &RegionFacts<'_>,
    away: &[StoreId],
) -> bool {
    has_majority(region.region, |peer| {
        let is_full = facts.stores.get(&peer.store).is_some_and(|it| it.space == Some(Space::Full));
        !away.contains(&peer.store)
            && facts.may_answer(peer)
            && !facts.peer(peer.id).is_pending
            && !facts.peer(peer.id).is_in_doubt
            && !is_full
    })
}

/// The harm that the absence of each single store does to each Region.
fn single_harms<'a>(facts: &'a Facts<'a>) -> impl Iterator<Item = (Harm, StoreId, RegionId)> + 'a {
    facts.regions.iter().flat_map(move |region| {
        let stores = region.region.peers.iter().map(|peer| peer.store);
        stores.filter_map(move |store| {
            Some((harm(facts, region, &[store])?, store, region.region.id))
        })
    })
}

fn harm(facts: &Facts<'_>, region: &RegionFacts<'_>, away: &[StoreId]) -> Option<Harm> {
    let peers = || region.region.peers.iter().copied();
    let leaves = |peer: &Peer| away.contains(&peer.store) && facts.runs(peer.store) != Some(false);
    // A store that only fails to reach PD keeps serving. Its leaders tell if it does not.
    let may_serve = |peer: &Peer| {
        let store = facts.stores.get(&peer.store).filter(|it| away.contains(&it.meta.id));
        store.is_some_and(|it| it.is_silent() && !it.is_destroyed)
            && facts.peer(peer.id).down_s.is_none()
    };
    if !peers().any(|peer| leaves(&peer) || may_serve(&peer)) {
        return None;
    }
    let is_voter = |peer: &Peer| peer.role != PeerRole::Learner;
    let loses_voter = peers().filter(is_voter).any(|peer| leaves(&peer));
    if loses_voter && !has_healthy_majority(facts, region, away) {
        return Some(Harm::LosesMajority);
    }
    let serving = || peers().filter(|peer| facts.serves_tiflash(*peer));
    let stays = |peer: Peer| !leaves(&peer) && !facts.peer(peer.id).is_in_doubt;
    if serving().any(|peer| leaves(&peer)) && !serving().any(stays) {
        return Some(Harm::LosesTiflash);
    }
    let is_needed = |peer: &Peer| may_serve(peer) && is_voter(peer);
    if peers().any(|peer| is_needed(&peer)) && !has_healthy_majority(facts, region, away) {
        return Some(Harm::MayLoseMajority);
    }
    let is_tiflash = |peer: &Peer| facts.engine(peer.store) == Some(Engine::TiFlash);
    if peers().filter(is_tiflash).any(|peer| may_serve(&peer))
        && !peers().any(|peer| facts.serves_tiflash(peer))
    {
        return Some(Harm::MayLoseTiflash);
    }
    // A learner on TiKV is usually about to take the place of a voter.
    let is_joining =
        |peer: &Peer| !is_voter(peer) && facts.engine(peer.store) == Some(Engine::TiKv);
    let gains_a_leaver = peers().filter(is_joining).any(|peer| leaves(&peer));
    let is_unled = region.leader == Leader::Unreported;
    (loses_voter && (is_unled || gains_a_leaver)).then_some(Harm::Unsettled)
}

fn tell(check: &mut Check<'_>, harm: Harm, away: &[StoreId], ids: &[RegionId]) {
    let (lang, count) = (check.lang, ids.len());
    let (stores, regions) = (check.described(away), list(lang, ids));
    let (safety, text) = match harm {
        Harm::LosesMajority => {
            (Safety::Unsafe, text!(lang, "before-loses-majority", count, stores, regions))
        }
        Harm::LosesTiflash => {
            (Safety::Unsafe, text!(lang, "before-last-tiflash", count, stores, regions))
        }
        Harm::PausesTiflash if check.accepts_tiflash_pause => {
            (Safety::Safe, text!(lang, "before-pause-accepted", stores))
        }
        Harm::PausesTiflash => (Safety::Unsafe, text!(lang, "before-pauses-tiflash", stores)),
        Harm::MayLoseMajority | Harm::MayLoseTiflash => {
            (Safety::Unknown, text!(lang, "before-may-serve", stores, regions))
        }
        Harm::Unsettled => (Safety::Unknown, text!(lang, "before-changing", regions)),
    };
    check.say_of(safety, text, away, ids);
    if matches!(harm, Harm::LosesMajority | Harm::LosesTiflash) {
        check.mention_unfit(safety, away);
    }
}
