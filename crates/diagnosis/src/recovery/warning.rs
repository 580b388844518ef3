//! What to know before the planned recovery: its obstacles, and what makes it worse.

use text::{Lang, list, text};

use crate::words::obstacle;
use sim::health::recovery::Obstacle;
use sim::store::StoreStatus;
use sim::{RegionId, StoreId, TableId};

use crate::Plan;
use crate::findings::bugs;
use crate::recovery::bring_back::WithoutSet;
use crate::recovery::plan::{PARTITION_NAMES, TABLE_NAMES};
use cluster_files::Snapshot;

/// Something about the stores or the Regions that the operator has to know before a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Warning {
    /// A reason why no recovery is advised.
    Obstacle(Obstacle),
    /// PD does not hear from these stores, and they were not named: a recovery would wait for their
    /// reports.
    NotNamed(Vec<StoreId>),
    /// PD has no record of these stores, so it refuses the command that names them.
    NoRecord(Vec<StoreId>),
    /// Regions have members on these Tombstones.
    Tombstones(Vec<StoreId>),
    /// These Offline stores are silent or marked as destroyed, and count as failed by default.
    SilentOffline(Vec<StoreId>),
    /// These stores may be able to register again. See [`Plan::may_return`].
    MayReturn(Vec<StoreId>),
    /// The running stores take a store without a record for a Tombstone (tikv#19980).
    RestartAfterReturn,
    /// These Regions may be unavailable despite their majority. See [`Plan::without_leader`].
    NoLeader(Vec<RegionId>),
    /// These IDs are hit and are not among the names that were given.
    Unnamed(Vec<TableId>),
    /// These stores are being taken offline and are alive. After a recovery PD may take them for
    /// empty and mark them as Tombstone. See `docs/findings/live-store-tombstone.md`.
    Offline(Vec<StoreId>),
    /// PD may choose a witness as the leader of these Regions. See [`Plan::with_witness`].
    WithWitness(Vec<RegionId>),
    /// These Regions may have lost their majority without a failed store. See
    /// [`Plan::majority_in_doubt`].
    MajorityInDoubt(Vec<RegionId>),
    /// What is left of these Regions may lack data. See [`Plan::data_in_doubt`].
    DataInDoubt(Vec<RegionId>),
    /// So many Regions outside tables have no replica left that can lead.
    OutsideEmptied(usize),
    /// So many Regions have no majority even if all failed stores come back.
    BeyondReturn(usize),
    /// There are too many combinations of failed stores to search.
    SearchStopped,
}

impl Warning {
    /// Everything to say about a plan, the obstacles first.
    pub fn all(snapshot: &Snapshot, plan: &Plan) -> Vec<Warning> {
        let (mut silent, mut offline) = (Vec::new(), Vec::new());
        for (id, store) in &snapshot.stores {
            let (has_failed, is_heard) = (plan.failed.contains(id), snapshot.is_heard(store));
            if store.status == Some(StoreStatus::Offline) {
                let is_dead = is_heard == Some(false) || is_heard.is_none() && store.is_destroyed;
                silent.extend((has_failed && is_dead && !plan.is_explicit).then_some(*id));
                let is_alive = is_heard == Some(true) && !store.is_destroyed;
                offline.extend((!has_failed && is_alive).then_some(*id));
            }
        }
        let has_record = |store: &StoreId| snapshot.stores.contains_key(store);
        let unrecorded =
            plan.failed.iter().filter(|it| !snapshot.stores.is_empty() && !has_record(it));
        let tombstones = plan.gone.iter().copied().filter(has_record).collect();
        let outside =
            Some(plan.outside_tables.emptied).filter(|it| *it > 0 && !plan.loses_metadata);
        let may_blacklist =
            snapshot.release().is_none() || bugs::BLACKLIST.if_in(snapshot).is_some();
        // Without any name, the plan's next command asks for them.
        let unnamed = some(plan.unnamed(snapshot)).filter(|_| !snapshot.table_names.is_empty());
        let others = [
            outside.map(Warning::OutsideEmptied),
            some(plan.with_witness.clone()).map(Warning::WithWitness),
            some(plan.majority_in_doubt.clone()).map(Warning::MajorityInDoubt),
            some(plan.data_in_doubt.clone()).map(Warning::DataInDoubt),
            some(plan.without_leader.clone()).map(Warning::NoLeader),
            some(plan.assumed_to_return.clone()).map(Warning::NotNamed),
            some(unrecorded.copied().collect()).map(Warning::NoRecord),
            some(plan.may_return.clone()).map(Warning::MayReturn),
            some(silent).map(Warning::SilentOffline),
            some(tombstones).map(Warning::Tombstones),
            some(offline).map(Warning::Offline),
            plan.bring_back.without_set.map(|reason| match reason {
                WithoutSet::Beyond { regions } => Warning::BeyondReturn(regions),
                WithoutSet::TooMany => Warning::SearchStopped,
            }),
            (may_blacklist && !plan.may_return.is_empty()).then_some(Warning::RestartAfterReturn),
            unnamed.map(Warning::Unnamed),
        ];
        let obstacles = plan.recovery.obstacles.iter().cloned().map(Warning::Obstacle);
        obstacles.chain(others.into_iter().flatten()).collect()
    }

    /// The reasons why no recovery command is given although Regions have lost their majority.
    pub fn against_recovery(plan: &Plan) -> Vec<Warning> {
        let obstacles = plan.recovery.obstacles.iter().filter(|_| plan.regions.lost() > 0);
        obstacles.cloned().map(Warning::Obstacle).collect()
    }

    /// Whether a store or peer may be dead without counting as failed, be it that a number was
    /// mistyped.
    pub fn hides_harm(&self) -> bool {
        use Warning::{MajorityInDoubt, NoLeader, NoRecord, SilentOffline};
        matches!(self, SilentOffline(_) | NoRecord(_) | MajorityInDoubt(_) | NoLeader(_))
            || matches!(self, Warning::Obstacle(obstacle) if obstacle.is_doubt())
    }

    pub fn text(&self, lang: Lang) -> String {
        match self {
            Warning::Obstacle(reason) => obstacle(reason, lang),
            Warning::NotNamed(stores) => text!(lang, "warn-not-named", stores = list(lang, stores)),
            Warning::NoRecord(stores) => text!(lang, "warn-no-record", stores = list(lang, stores)),
            Warning::Tombstones(stores) => {
                text!(lang, "warn-tombstones", stores = list(lang, stores))
            }
            Warning::SilentOffline(stores) => {
                text!(lang, "warn-silent-offline", stores = list(lang, stores))
            }
            Warning::Offline(stores) => text!(lang, "warn-offline", stores = list(lang, stores)),
            Warning::MayReturn(stores) => {
                text!(lang, "warn-may-return", stores = list(lang, stores))
            }
            Warning::WithWitness(regions) => {
                text!(lang, "warn-with-witness", regions = list(lang, regions))
            }
            Warning::MajorityInDoubt(regions) => {
                text!(lang, "warn-majority-in-doubt", regions = list(lang, regions))
            }
            Warning::DataInDoubt(regions) => {
                text!(lang, "warn-data-in-doubt", regions = list(lang, regions))
            }
            Warning::RestartAfterReturn => text!(lang, "warn-restart-after-return"),
            Warning::NoLeader(regions) => {
                text!(lang, "warn-no-leader", count = regions.len(), regions = list(lang, regions))
            }
            Warning::Unnamed(ids) => {
                let ids = list(lang, ids);
                text!(lang, "warn-unnamed", ids, tables = TABLE_NAMES, partitions = PARTITION_NAMES)
            }
            Warning::OutsideEmptied(count) => text!(lang, "warn-outside-emptied", count),
            Warning::BeyondReturn(regions) => text!(lang, "warn-beyond-return", regions),
            Warning::SearchStopped => text!(lang, "warn-search-stopped"),
        }
    }
}

fn some<T>(items: Vec<T>) -> Option<Vec<T>> {
    (!items.is_empty()).then_some(items)
}
