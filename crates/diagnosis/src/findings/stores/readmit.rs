//! The cure that lets stores register again which PD has made Tombstones by mistake. They may have
//! the last copy of some Regions, and PD can refuse to erase their records. So unlike every other
//! cure, it erases records first, and removes the given-up nodes only when the Regions are back.
//! See `docs/findings/live-store-tombstone.md`.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::PdMismatch;
use sim::release::LostPeerRemoval;
use sim::store::Engine;

use crate::cure::checks::StepCheck;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::gate::Gate;
use crate::cure::region_list::RegionCondition;
use crate::cure::shell;
use crate::cure::waits::StepWait;
use crate::facts::given_up::GivenUpStores;
use crate::facts::{bugs, regions_on};
use crate::findings::ExplainContext;
use crate::recovery::give_up;

/// All steps that bring the Tombstones `stores` back.
pub(crate) fn readmit_steps(
    context: ExplainContext<'_>,
    stores: &[StoreId],
) -> Vec<PlannedCommand> {
    let ExplainContext { snapshot, facts, .. } = context;
    // PD erases all Tombstones at once, and then no longer refuses the stores that were given up.
    // Any other Tombstone may be one of those, since PD shows only the latest recovery.
    let mut removed = GivenUpStores::new(snapshot, facts.recovery.as_ref()).certain;
    let tombstones = facts.stores.values().filter(|store| store.is_removed());
    removed.extend(tombstones.map(|store| store.meta.id));
    let others: Vec<_> = removed.into_iter().filter(|id| !stores.contains(id)).collect();
    let known = [&others, stores].concat();

    // systemd retries a refused store every 15 s, so it would register before its turn.
    let stopped = if is_kubernetes(snapshot) { &others } else { &known };
    let mut steps = vec![StepCheck::NoOtherTombstones(known.clone()).into()];
    steps.extend(give_up::keep_stopped_steps(snapshot, stopped, &[], &[]));
    steps.push(PlannedCommand::CopyData(stores.to_vec()));

    steps.extend(forget_steps(context, stores));
    steps.push(PlannedCommand::RemoveTombstones(Gate::for_tombstones(snapshot, &known)));
    steps.push(StepCheck::Erased(stores.to_vec()).into());
    steps.extend(rejoin_steps(context, stores));

    if !others.is_empty() {
        steps.extend(clean_up_steps(context, stores, &others));
    }
    steps
}

/// The steps that remove the nodes of the `erased` stores, once the `returned` ones serve again.
fn clean_up_steps(
    context: ExplainContext<'_>,
    returned: &[StoreId],
    erased: &[StoreId],
) -> Vec<PlannedCommand> {
    let ExplainContext { snapshot, facts, .. } = context;
    // With pd#5279, or with too few stores, peers stay on the erased stores until a later cure.
    let store_count = context.running_stores(Engine::TiKv).len() + returned.len();
    let will_empty = store_count as u64 >= snapshot.max_replicas()
        && facts
            .behaviors
            .is_none_or(|release| release.lost_peer_removal != LostPeerRemoval::TimesOut);
    let condition = if will_empty {
        RegionCondition::NoPeerOn(erased.to_vec())
    } else {
        RegionCondition::MajorityWithout(erased.to_vec())
    };

    let mut steps = vec![StepWait::Regions(condition.clone()).into()];
    steps.extend(give_up::removal_steps(snapshot, erased, Vec::new(), returned, Some(condition)));
    // The returned stores keep looking up the erased ones until they restart (tikv#17875).
    if will_empty {
        steps.extend(restart_in_turn(snapshot, returned));
    }
    steps
}

/// The steps that delete the Regions of the `stores` from PD's cache. PD keeps a Tombstone on which
/// it counts a Region. PD: `cluster.go:RemoveTombStoneRecords`.
fn forget_steps(context: ExplainContext<'_>, stores: &[StoreId]) -> Vec<PlannedCommand> {
    let mut steps = Vec::new();
    for listed in regions_on(context.facts, stores) {
        // A simulated cluster also names Regions that PD does not know.
        if !matches!(listed.pd_mismatch, Some(PdMismatch::Unreported | PdMismatch::RefusedFor(_))) {
            let region = listed.region.id;
            let api = shell::pd_api(context.snapshot);
            steps.push(PlannedCommand::ForgetRegion { region, from_storage: false, api });
        }
    }
    steps
}

/// The steps that start the `stores`, and restart the running ones, which have blacklisted them.
fn rejoin_steps(context: ExplainContext<'_>, stores: &[StoreId]) -> Vec<PlannedCommand> {
    let snapshot = context.snapshot;
    let restarts = restart_in_turn(snapshot, &context.running_stores(Engine::TiKv));
    let mut start = PlannedCommand::start_stores(snapshot, stores);
    if !is_kubernetes(snapshot) {
        start.insert(0, DeployTask::Enable(stores.to_vec()).into_step(snapshot));
    }
    // With tikv#19980, a restarted store would blacklist them again while they have no record.
    if bugs::BLACKLIST.if_affects(snapshot).is_some() {
        [start, restarts].concat()
    } else {
        [restarts, start].concat()
    }
}

/// Restarts the `stores` one at a time. TiUP's `reload` would fail at the lost machines.
fn restart_in_turn(snapshot: &Snapshot, stores: &[StoreId]) -> Vec<PlannedCommand> {
    let mut steps = Vec::new();
    for &store in stores {
        steps.push(DeployTask::Restart(vec![store]).into_step(snapshot));
        steps.push(StepWait::Settled(store).into());
        steps.push(StepWait::CaughtUp(store).into());
    }
    steps
}
