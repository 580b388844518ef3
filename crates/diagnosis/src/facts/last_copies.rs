//! May a node hold the last copy of some rows? [`last_copy_risk`] answers that for the report's
//! hints, for the cures and for `--before`. The gate on the Regions (`RegionCondition`) asks PD the
//! same question later, as a filter of jq.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::health::quorum::has_majority;
use sim::health::{Code, Diagnosis, Facts, LeaderState, RegionFacts};
use sim::region::{Peer, Region};
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};
use text::Lang;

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
    /// A recovery has created empty Regions, whose keys have a leader again but not their rows.
    EmptiedRegions,
}

/// Why the nodes of the `stores` may hold the last copy of some rows; `None` if the files show that
/// they do not.
pub fn last_copy_risk(facts: &Facts<'_>, stores: &[StoreId]) -> Option<LastCopyRisk> {
    let stays = |peer: Peer| facts.may_answer(peer) && !stores.contains(&peer.store);
    let regions = regions_on(facts, stores).map(|listed| listed.region);
    let needing: Vec<RegionId> =
        regions.filter(|region| !has_majority(region, stays)).map(|region| region.id).collect();
    if !needing.is_empty() {
        return Some(LastCopyRisk::Needed(needing));
    }
    if !are_all_keys_led(facts) {
        return Some(LastCopyRisk::KeysWithoutLeader);
    }

    // A recovery creates an empty Region only if no running store has a replica of it.
    let has_emptied = facts.recovery.iter().any(|recovery| recovery.has_created_empty_regions);
    let do_all_run =
        !stores.is_empty() && stores.iter().all(|id| facts.is_running(*id) == Some(true));
    (has_emptied && !do_all_run).then_some(LastCopyRisk::EmptiedRegions)
}

impl LastCopyRisk {
    /// The warning that takes the place of any advice to remove the nodes.
    pub(crate) fn warning(&self, lang: Lang) -> &'static str {
        match self {
            Self::Needed(_) | Self::KeysWithoutLeader => lang.text("before-keep-data"),
            Self::EmptiedRegions => lang.text("cause-nodes-have-emptied-data"),
        }
    }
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
