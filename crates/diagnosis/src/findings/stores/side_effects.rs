//! The side effects of a store's fault on Regions that keep their majority. Writes may wait for
//! DR Auto-Sync, and PD may have put their voters closer together than the labels allow. Neither
//! has a code of its own, so each is told with the finding about those stores.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::health::{Code, Facts, HealthFinding, SpaceState, quorum};
use sim::label_levels::{LabelLevel, label_levels};
use sim::placement::{Rule, RuleRole};
use sim::region::{PeerRole, Region};
use sim::store::{Engine, StoreMeta};

use crate::findings::{Cause, ExplainContext};
use crate::recovery::locations::Locations;

/// The findings that make PD move replicas. The first that a report has tells of lost isolation.
const MOVES_REPLICAS: [Code; 4] =
    [Code::StoreDown, Code::DiskFull, Code::LowSpace, Code::StoreOffline];

/// The side effects that are told with this observation.
pub(crate) fn causes(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<Cause> {
    let ExplainContext { snapshot, facts, .. } = context;
    let mut causes = Vec::new();

    let is_tikv = |store: &StoreId| facts.engine(*store) == Some(Engine::TiKv);
    if snapshot.config.is_dr_auto_sync == Some(true)
        && matches!(observation.code, Code::StoreDown | Code::NetworkFault)
        && observation.stores.iter().any(is_tikv)
    {
        causes.push(Cause::DrAutoSyncMayStall);
    }

    let first_mover = MOVES_REPLICAS.into_iter().find(|code| context.has_finding(*code));
    if first_mover == Some(observation.code) {
        causes.extend(lost_isolation(facts, &Locations::from_snapshot(snapshot)));
    }
    causes
}

/// The isolation that Regions have lost at the widest location label at which any has.
fn lost_isolation(facts: &Facts<'_>, locations: &Locations) -> Vec<Cause> {
    // Label constraints can put a majority into one location on purpose.
    let Some(rule) = facts.rules.main_voter_rule().filter(|rule| rule.constraints.is_empty())
    else {
        return Vec::new();
    };
    let stores = locations.stores();
    // PD has never kept replicas apart by its other labels, so no fault has cost that.
    let mut levels = label_levels(&rule.location_labels, &stores);
    levels.retain(|level| rule.location_labels.iter().any(|label| label == level.label()));
    let mut causes = levels.iter().map(|level| lost_isolation_at(facts, rule, level, &stores));
    causes.find(|causes| !causes.is_empty()).unwrap_or_default()
}

/// Names the locations of a `level` that have a Region's majority to lose, and the stores elsewhere
/// that have no room. Empty if there are too few locations to avoid that.
fn lost_isolation_at(
    facts: &Facts<'_>,
    rule: &Rule,
    level: &LabelLevel,
    stores: &[&StoreMeta],
) -> Vec<Cause> {
    let mut location_of: BTreeMap<StoreId, String> = BTreeMap::new();
    for store in stores {
        if store.engine == Engine::TiKv
            && facts.stores.get(&store.id).is_some_and(|known| !known.is_removed())
            && let Some(location) = level.group_of(&store.labels)
        {
            location_of.insert(store.id, location);
        }
    }
    let location_count = location_of.values().collect::<BTreeSet<_>>().len() as u64;
    let spare_voters = rule.count.saturating_sub(1) / 2;
    if location_count * spare_voters < rule.count {
        return Vec::new();
    }

    let mut regions = 0;
    let mut critical = BTreeSet::new();
    let mut unused = BTreeSet::new();
    for region in facts.regions.iter().map(|listed| listed.region) {
        if !has_voters_of_rule(facts, region, rule) {
            continue;
        }
        let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        let used: BTreeSet<&String> =
            voters.filter_map(|peer| location_of.get(&peer.store)).collect();
        let is_critical = |location: &&&String| {
            !quorum::has_majority(region, |peer| location_of.get(&peer.store) != Some(**location))
        };
        let Some(location) = used.iter().find(is_critical) else { continue };
        regions += 1;
        critical.insert(*location);
        let elsewhere = location_of.iter().filter(|(_, location)| !used.contains(location));
        unused.extend(elsewhere.map(|(store, _)| *store));
    }
    if regions == 0 {
        return Vec::new();
    }

    let label = level.label().to_owned();
    let locations = critical.into_iter().cloned().collect();
    let mut causes = vec![Cause::LostIsolation { label, locations, regions }];
    let lacks_room = |id: &StoreId| {
        let store = &facts.stores[id];
        store.is_up() && matches!(store.space, Some(SpaceState::Low | SpaceState::Full))
    };
    let stores: Vec<StoreId> = unused.into_iter().filter(lacks_room).collect();
    if !stores.is_empty() {
        causes.push(Cause::NoRoomToIsolate(stores));
    }
    causes
}

/// Whether only this rule places a Region's voters, and the Region has as many as it asks for. With
/// one more or less, PD is still moving or repairing it.
fn has_voters_of_rule(facts: &Facts<'_>, region: &Region, rule: &Rule) -> bool {
    let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    let rules = facts.rules.at(&region.start).iter().map(|other| &**other);
    voters.count() as u64 == rule.count
        && rules.filter(|other| other.role != RuleRole::Learner).eq([rule])
}
