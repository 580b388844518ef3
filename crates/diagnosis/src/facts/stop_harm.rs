//! Whether a Region keeps a healthy majority and a TiFlash replica while some stores are away.

use sim::health::quorum::has_majority;
use sim::health::{Facts, LeaderState, RegionFacts, SpaceState};
use sim::region::{Peer, PeerRole};
use sim::store::Engine;
use sim::{RegionId, StoreId};

/// The effect of some stores' absence on a Region.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StopHarm {
    LosesMajority,
    /// Its last working TiFlash replica is on one of the stores.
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

/// Whether the TiKV stores can be restarted one by one. Harm to TiFlash replicas does not count,
/// since only stopping a TiFlash store causes it.
pub(crate) fn is_rolling_restart_safe(facts: &Facts<'_>) -> bool {
    facts.knows_stores
        && facts.knows_regions
        && harms_by_single_store(facts)
            .all(|(harm, ..)| matches!(harm, StopHarm::LosesTiflash | StopHarm::MayLoseTiflash))
}

/// The harm that the absence of each single store does to each Region.
pub(crate) fn harms_by_single_store<'a>(
    facts: &'a Facts<'a>,
) -> impl Iterator<Item = (StopHarm, StoreId, RegionId)> + 'a {
    facts.regions.iter().flat_map(move |region| {
        let stores = region.region.peers.iter().map(|peer| peer.store);
        stores.filter_map(move |store| {
            Some((harm_to_region(facts, region, &[store])?, store, region.region.id))
        })
    })
}

/// The worst harm that a Region suffers if the stores `away` stop, if any.
///
/// A peer on one of those stores *leaves* unless the store is known to be dead. If PD only does not
/// hear from the store, the peer *may serve* all the same, and then stopping it may do harm.
pub(crate) fn harm_to_region(
    facts: &Facts<'_>,
    region: &RegionFacts<'_>,
    away: &[StoreId],
) -> Option<StopHarm> {
    let peers = || region.region.peers.iter().copied();
    let leaves =
        |peer: &Peer| away.contains(&peer.store) && facts.is_running(peer.store) != Some(false);
    let may_serve = |peer: &Peer| away.contains(&peer.store) && may_serve_unheard(facts, peer);
    if !peers().any(|peer| leaves(&peer) || may_serve(&peer)) {
        return None;
    }

    // Certain harm: the Region loses its majority, or its last working TiFlash replica.
    let is_voter = |peer: &Peer| peer.role != PeerRole::Learner;
    let loses_voter = peers().filter(is_voter).any(|peer| leaves(&peer));
    if loses_voter && !has_healthy_majority(facts, region, away) {
        return Some(StopHarm::LosesMajority);
    }

    let serving = || peers().filter(|peer| facts.serves_tiflash(*peer));
    let stays = |peer: Peer| !leaves(&peer) && !facts.peer_facts(peer.id).is_in_doubt;
    if serving().any(|peer| leaves(&peer)) && !serving().any(stays) {
        return Some(StopHarm::LosesTiflash);
    }

    // Harm that occurs only if a silent store still serves.
    let is_silent_voter = |peer: &Peer| may_serve(peer) && is_voter(peer);
    if peers().any(|peer| is_silent_voter(&peer)) && !has_healthy_majority(facts, region, away) {
        return Some(StopHarm::MayLoseMajority);
    }
    let is_tiflash = |peer: &Peer| facts.engine(peer.store) == Some(Engine::TiFlash);
    if peers().filter(is_tiflash).any(|peer| may_serve(&peer))
        && !peers().any(|peer| facts.serves_tiflash(peer))
    {
        return Some(StopHarm::MayLoseTiflash);
    }

    // Without a leader, or while its members change, the Region may look different in a moment. A
    // learner on TiKV is usually about to take the place of a voter.
    let is_joining =
        |peer: &Peer| !is_voter(peer) && facts.engine(peer.store) == Some(Engine::TiKv);
    let loses_future_voter = peers().filter(is_joining).any(|peer| leaves(&peer));
    let has_no_leader = region.leader == LeaderState::Unreported;
    (loses_voter && (has_no_leader || loses_future_voter)).then_some(StopHarm::Unsettled)
}

/// Whether a peer may be serving although PD does not hear from its store. The store may only fail
/// to reach PD, unless it is marked as destroyed or the leader reports the peer as down.
fn may_serve_unheard(facts: &Facts<'_>, peer: &Peer) -> bool {
    let store = facts.stores.get(&peer.store);
    store.is_some_and(|store| store.is_silent() && !store.is_destroyed)
        && facts.peer_facts(peer.id).down_s.is_none()
}

/// Whether a Region can commit writes without the stores `away`.
pub(crate) fn has_healthy_majority(
    facts: &Facts<'_>,
    region: &RegionFacts<'_>,
    away: &[StoreId],
) -> bool {
    has_majority(region.region, |peer| !away.contains(&peer.store) && is_healthy(facts, peer))
}

/// Whether a peer acknowledges writes. A pending one or one with a full disk does not, and one in
/// doubt may not.
pub(crate) fn is_healthy(facts: &Facts<'_>, peer: Peer) -> bool {
    let is_full =
        facts.stores.get(&peer.store).is_some_and(|store| store.space == Some(SpaceState::Full));
    let peer_facts = facts.peer_facts(peer.id);
    facts.may_answer(peer) && !peer_facts.is_pending && !peer_facts.is_in_doubt && !is_full
}
