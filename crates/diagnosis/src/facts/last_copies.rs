//! May a node hold the last copy of some rows? [`last_copy_risk`] answers that for the report's
//! hints, for the cures and for `--before`. The gate on the Regions (`RegionCondition`) asks PD the
//! same question later, as a filter of jq.
//!
//! Both see only today's Regions. A TiKV store that left without being drained may also hold rows
//! of a Region that has since been replaced by an empty one, and no file can rule that out. So its
//! disk is to be copied in any case: see `may_be_undrained`.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::health::quorum::has_majority;
use sim::health::{Code, Diagnosis, Facts, LeaderState, RegionFacts};
use sim::region::{Peer, Region};
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};

use super::given_up::GivenUpStores;
use super::regions_on;

/// Asks [`last_copy_risk`] about nodes whose stores the files do not name.
pub(crate) const UNKNOWN_STORES: &[StoreId] = &[];

/// Why the data of some nodes has to be kept, the gravest reason first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LastCopyRisk {
    /// These Regions have a peer on the nodes, and no majority without them.
    Needed(Vec<RegionId>),
    /// The files do not show a working leader for all keys, so any node may have the only copy.
    /// PD may not even list the Regions of that node: see `docs/findings/live-store-tombstone.md`.
    KeysWithoutLeader,
}

/// Why the Regions may need the nodes of the `stores`; `None` if the files show that they do not.
pub fn last_copy_risk(facts: &Facts<'_>, stores: &[StoreId]) -> Option<LastCopyRisk> {
    let stays = |peer: Peer| facts.may_answer(peer) && !stores.contains(&peer.store);
    let regions = regions_on(facts, stores).map(|listed| listed.region);
    let needing: Vec<RegionId> =
        regions.filter(|region| !has_majority(region, stays)).map(|region| region.id).collect();
    if !needing.is_empty() {
        return Some(LastCopyRisk::Needed(needing));
    }
    (!are_all_keys_led(facts)).then_some(LastCopyRisk::KeysWithoutLeader)
}

/// Whether TiUP's `node` may be that of a TiKV store which PD has not drained. Only TiUP's own list
/// of nodes to prune shows that it has, unless a recovery has cut that scale-in short.
pub(crate) fn may_be_undrained(snapshot: &Snapshot, facts: &Facts<'_>, node: &str) -> bool {
    let Some(listed) = snapshot.topology.nodes.get(node) else { return true };
    let store = snapshot.store_of_node(node);
    let is_given_up = store.is_some_and(|store| facts.given_up_stores.contains(&store.meta.id));
    listed.engine() == Some(Engine::TiKv) && (!listed.is_prunable || is_given_up)
}

/// Whether the whole list of Regions covers all keys, and every Region has a leader.
fn are_all_keys_led(facts: &Facts<'_>) -> bool {
    let is_led = |listed: &RegionFacts<'_>| match listed.leader {
        LeaderState::Elected(_) => true,
        // PD keeps showing the last leader of a Region that can no longer elect one.
        LeaderState::Reported(_) => has_majority(listed.region, |peer| facts.may_answer(peer)),
        LeaderState::Forced
        | LeaderState::None
        | LeaderState::Unreported
        | LeaderState::Unknown => false,
    };
    facts.knows_regions && facts.regions.iter().all(is_led)
}

/// Whether no Region lists a store, and it has no last copy either.
pub fn is_known_empty(facts: &Facts<'_>, store: StoreId) -> bool {
    regions_on(facts, &[store]).next().is_none() && last_copy_risk(facts, &[store]).is_none()
}

/// The Tombstones at risk that the report warns of by name: nobody has given them up, and a loss in
/// the files points to them.
pub(crate) fn tombstones_to_keep(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    diagnosis: &Diagnosis,
) -> BTreeSet<StoreId> {
    let losses = [Code::RegionUnreported, Code::NoMajority].map(|code| diagnosis.finding(code));
    let is_in_loss = |id: StoreId| losses.iter().flatten().any(|loss| loss.stores.contains(&id));
    // No finding has a Region whose majority depends on stores of unknown state.
    let is_in_doubt = |region: &Region| {
        has_majority(region, |peer| facts.may_answer(peer))
            && !has_majority(region, |peer| facts.is_running(peer.store) == Some(true))
    };
    let may_be_needed = |id: StoreId| {
        facts.engine(id) == Some(Engine::TiKv)
            && regions_on(facts, &[id]).any(|listed| is_in_doubt(listed.region))
    };

    let given_up = GivenUpStores::new(snapshot, facts.recovery.as_ref()).certain;
    let tombstones =
        snapshot.stores.values().filter(|store| store.status == Some(StoreStatus::Tombstone));
    let suspects = tombstones.map(|store| store.meta.id).filter(|id| !given_up.contains(id));
    let suspects = suspects.filter(|id| is_in_loss(*id) || may_be_needed(*id));
    suspects.filter(|id| last_copy_risk(facts, &[*id]).is_some()).collect()
}
