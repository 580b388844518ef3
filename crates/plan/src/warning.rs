//! What stands in the way of a recovery, or makes it worse, in words.

use std::collections::BTreeSet;

use sim::store::{Engine, StoreStatus};
use sim::{RegionId, Release, StoreId, TableId};
use text::{Lang, text};

use crate::bring_back::WithoutSet;
use crate::plan::{PARTITION_NAMES, TABLE_NAMES};
use crate::problem::list;
use crate::{Plan, Problem, Progress, Snapshot, commands, quorum};

/// Something about the stores or the Regions that the operator has to know before a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Warning {
    /// PD does not hear from these stores, and nobody named them. It would wait for their reports.
    NotNamed(Vec<StoreId>),
    /// PD hears from these stores, so it refuses to give them up.
    StillUp(Vec<StoreId>),
    /// These stores are named and are being taken offline, and nothing shows that they are dead. PD
    /// refuses only those that are not being taken offline, and marks these as Tombstone at once.
    /// PD: `RemoveFailedStores`.
    OfflineNamed(Vec<StoreId>),
    /// PD has no record of these stores, so it refuses the command that names them.
    NoRecord(Vec<StoreId>),
    /// Regions have members on these Tombstones.
    Tombstones(Vec<StoreId>),
    /// These Offline stores are silent or marked as destroyed, and count as failed by default.
    SilentOffline(Vec<StoreId>),
    /// These Offline stores do not count as failed, and nothing shows that they are alive.
    OfflineInDoubt {
        /// The stores.
        stores: Vec<StoreId>,
        /// How many Regions have no majority if they are dead.
        lost: usize,
    },
    /// The files do not tell which stores are alive, or which of them vote.
    StoresInDoubt,
    /// These unlisted stores lead Regions. PD learns leaders only from stores that it has a record
    /// of, so they are Tombstones or the list is filtered. `--auto-detect` helps in neither case.
    UnlistedLeaders(Vec<StoreId>),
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
    /// Nothing can take the replicas of these stores, which are being taken offline: they stay so.
    OfflineStays(Vec<StoreId>),
    /// No TiKV store is alive: a recovery could not finish, nor be undone.
    NoTikvStore,
    /// The release has no `unsafe remove-failed-stores`, or only an experiment of that name.
    NoRecovery,
    /// Only witnesses of these Regions are alive. See [`Plan::only_witnesses`].
    OnlyWitnesses(Vec<RegionId>),
    /// PD may choose a witness as the leader of these Regions. See [`Plan::with_witness`].
    WithWitness(Vec<RegionId>),
    /// These Regions may have lost their majority without a failed store. See
    /// [`Plan::majority_in_doubt`].
    MajorityInDoubt(Vec<RegionId>),
    /// What is left of these Regions may lack data. See [`Plan::data_in_doubt`].
    DataInDoubt(Vec<RegionId>),
    /// The definitions of all tables are lost with the failed stores. See
    /// [`Plan::loses_metadata`].
    MetadataLost,
    /// So many Regions outside tables have no replica left that can lead.
    OutsideEmptied(usize),
    /// So many Regions have no majority even if all failed stores come back.
    BeyondReturn(usize),
    /// There are too many combinations of failed stores to search.
    SearchStopped,
}

impl Warning {
    /// What there is to say about a plan.
    pub fn all(snapshot: &Snapshot, plan: &Plan) -> Vec<Warning> {
        let (mut still_up, mut offline_named) = (Vec::new(), Vec::new());
        let (mut silent, mut offline, mut in_doubt) = (Vec::new(), Vec::new(), Vec::new());
        for (id, store) in &snapshot.stores {
            let is_named = plan.failed.binary_search(id).is_ok();
            match store.status {
                Some(StoreStatus::Up) if is_named => still_up.push(*id),
                Some(StoreStatus::Offline) => match (is_named, snapshot.is_heard(store)) {
                    (true, Some(true)) => offline_named.push(*id),
                    (true, None) if !store.is_destroyed => offline_named.push(*id),
                    (true, _) => silent.extend((!plan.is_explicit).then_some(*id)),
                    (false, Some(true)) if !store.is_destroyed => offline.push(*id),
                    (false, _) => in_doubt.push(*id),
                },
                Some(_) | None => {}
            }
        }
        let stays = |id: &StoreId| !commands::can_be_emptied(snapshot, plan, *id);
        let offline_stays = offline.iter().copied().filter(stays).collect();
        let has_record = |store: &StoreId| snapshot.stores.contains_key(store);
        let unrecorded =
            plan.failed.iter().filter(|s| !snapshot.stores.is_empty() && !has_record(s));
        let no_record = unrecorded.copied().collect();
        let tombstones = plan.gone.iter().copied().filter(has_record).collect();
        let outside = plan.outside_tables.emptied;
        let outside = match plan.loses_metadata {
            true => Some(Warning::MetadataLost),
            false => (0 < outside).then_some(Warning::OutsideEmptied(outside)),
        };
        let with_stores = [
            (Warning::NotNamed as fn(Vec<StoreId>) -> Warning, plan.assumed_to_return.clone()),
            (Warning::StillUp, still_up),
            (Warning::OfflineNamed, offline_named),
            (Warning::NoRecord, no_record),
            (Warning::UnlistedLeaders, unlisted_leaders(snapshot, plan)),
            (Warning::MayReturn, plan.may_return.clone()),
            (Warning::SilentOffline, silent),
            (Warning::Tombstones, tombstones),
            (Warning::Offline, offline),
            (Warning::OfflineStays, offline_stays),
        ];
        let with_stores = with_stores.into_iter().filter(|(_, stores)| !stores.is_empty());
        let search = plan.bring_back.without_set.map(|reason| match reason {
            WithoutSet::Beyond { regions } => Warning::BeyondReturn(regions),
            WithoutSet::TooMany => Warning::SearchStopped,
        });
        let is_lost = 0 < plan.regions.lost();
        let no_recovery = (is_lost && !snapshot.has_recovery()).then_some(Warning::NoRecovery);
        let no_tikv = is_lost
            && !snapshot.stores.is_empty()
            && commands::left(snapshot, plan, Engine::TiKv).next().is_none();
        let no_tikv = no_tikv.then_some(Warning::NoTikvStore);
        let with_stores = with_stores.map(|(warning, stores)| warning(stores));
        let with_regions = [
            (Warning::OnlyWitnesses as fn(Vec<RegionId>) -> Warning, &plan.only_witnesses),
            (Warning::WithWitness, &plan.with_witness),
            (Warning::MajorityInDoubt, &plan.majority_in_doubt),
            (Warning::DataInDoubt, &plan.data_in_doubt),
            (Warning::NoLeader, &plan.without_leader),
        ];
        let with_regions = with_regions.into_iter().filter(|(_, regions)| !regions.is_empty());
        let with_regions = with_regions.map(|(warning, regions)| warning(regions.clone()));
        let is_unfounded = is_lost && snapshot.problems.iter().any(Problem::hides_stores);
        let mut all = Vec::from_iter(is_unfounded.then_some(Warning::StoresInDoubt));
        all.extend(offline_in_doubt(snapshot, plan, in_doubt));
        all.extend(no_tikv.into_iter().chain(outside).chain(no_recovery));
        all.extend(with_regions.chain(with_stores).chain(search));
        if !plan.may_return.is_empty() && snapshot.release().is_none_or(|it| it == Release::V8_5_7)
        {
            all.push(Warning::RestartAfterReturn);
        }
        let unnamed = plan.unnamed(snapshot);
        // Without any name, the plan's next command asks for them.
        if !unnamed.is_empty() && !snapshot.table_names.is_empty() {
            all.push(Warning::Unnamed(unnamed));
        }
        all
    }

    /// The reasons why no recovery command is given although Regions have lost their majority.
    pub fn against_recovery(snapshot: &Snapshot, plan: &Plan) -> Vec<Warning> {
        let mut all = Warning::all(snapshot, plan);
        all.retain(|warning| 0 < plan.regions.lost() && warning.forbids_recovery());
        all
    }

    /// Whether a simulation would rest on a guess about which stores are alive.
    pub(crate) fn forbids_forecast(&self) -> bool {
        matches!(
            self,
            Warning::OfflineInDoubt { .. } | Warning::StoresInDoubt | Warning::UnlistedLeaders(_)
        )
    }

    /// Whether a store or peer may be dead without counting as failed, be it that a number was
    /// mistyped.
    pub fn hides_harm(&self) -> bool {
        match self {
            Warning::SilentOffline(_)
            | Warning::NoRecord(_)
            | Warning::MajorityInDoubt(_)
            | Warning::NoLeader(_)
            | Warning::OfflineInDoubt { .. }
            | Warning::StoresInDoubt
            | Warning::UnlistedLeaders(_) => true,
            Warning::MayReturn(_)
            | Warning::RestartAfterReturn
            | Warning::Unnamed(_)
            | Warning::NotNamed(_)
            | Warning::StillUp(_)
            | Warning::OfflineNamed(_)
            | Warning::Tombstones(_)
            | Warning::Offline(_)
            | Warning::OfflineStays(_)
            | Warning::NoTikvStore
            | Warning::NoRecovery
            | Warning::OnlyWitnesses(_)
            | Warning::WithWitness(_)
            | Warning::DataInDoubt(_)
            | Warning::MetadataLost
            | Warning::OutsideEmptied(_)
            | Warning::BeyondReturn(_)
            | Warning::SearchStopped => false,
        }
    }

    /// Whether there is no recovery to begin: PD would refuse it, or give up a store that may live,
    /// or it cannot finish, or nothing could be read afterwards.
    pub fn forbids_recovery(&self) -> bool {
        match self {
            Warning::StillUp(_)
            | Warning::OfflineNamed(_)
            | Warning::NoTikvStore
            | Warning::NoRecovery
            | Warning::MetadataLost
            | Warning::OnlyWitnesses(_)
            | Warning::OfflineInDoubt { .. }
            | Warning::StoresInDoubt
            | Warning::UnlistedLeaders(_) => true,
            Warning::NoLeader(_)
            | Warning::MayReturn(_)
            | Warning::RestartAfterReturn
            | Warning::Unnamed(_)
            | Warning::NotNamed(_)
            | Warning::NoRecord(_)
            | Warning::Tombstones(_)
            | Warning::SilentOffline(_)
            | Warning::Offline(_)
            | Warning::OfflineStays(_)
            | Warning::WithWitness(_)
            | Warning::MajorityInDoubt(_)
            | Warning::DataInDoubt(_)
            | Warning::OutsideEmptied(_)
            | Warning::BeyondReturn(_)
            | Warning::SearchStopped => false,
        }
    }

    /// It in words.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Warning::NotNamed(stores) => {
                text!(lang, "warn-not-named", stores = list(lang, stores))
            }
            Warning::StillUp(stores) => text!(lang, "warn-still-up", stores = list(lang, stores)),
            Warning::OfflineNamed(stores) => {
                text!(lang, "warn-offline-named", stores = list(lang, stores))
            }
            Warning::NoRecord(stores) => {
                text!(lang, "warn-no-record", stores = list(lang, stores))
            }
            Warning::Tombstones(stores) => {
                text!(lang, "warn-tombstones", stores = list(lang, stores))
            }
            Warning::SilentOffline(stores) => {
                text!(lang, "warn-silent-offline", stores = list(lang, stores))
            }
            Warning::Offline(stores) => text!(lang, "warn-offline", stores = list(lang, stores)),
            Warning::OfflineStays(stores) => {
                text!(lang, "warn-offline-stays", stores = list(lang, stores))
            }
            Warning::OfflineInDoubt { stores, lost } => {
                text!(lang, "warn-offline-in-doubt", stores = list(lang, stores), lost)
            }
            Warning::StoresInDoubt => lang.text("warn-stores-in-doubt").to_owned(),
            Warning::UnlistedLeaders(stores) => {
                text!(lang, "warn-unlisted-leaders", stores = list(lang, stores))
            }
            Warning::MayReturn(stores) => {
                text!(lang, "warn-may-return", stores = list(lang, stores))
            }
            Warning::RestartAfterReturn => lang.text("warn-restart-after-return").to_owned(),
            Warning::NoLeader(regions) => {
                text!(lang, "warn-no-leader", count = regions.len(), regions = list(lang, regions))
            }
            Warning::Unnamed(ids) => {
                let ids = list(lang, ids);
                text!(lang, "warn-unnamed", ids, tables = TABLE_NAMES, partitions = PARTITION_NAMES)
            }
            Warning::NoTikvStore => lang.text("warn-no-tikv-store").to_owned(),
            Warning::NoRecovery => lang.text("warn-no-recovery").to_owned(),
            Warning::OnlyWitnesses(regions) => {
                text!(lang, "warn-only-witnesses", regions = list(lang, regions))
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
            Warning::MetadataLost => lang.text("warn-metadata-lost").to_owned(),
            Warning::OutsideEmptied(count) => text!(lang, "warn-outside-emptied", count),
            Warning::BeyondReturn(regions) => text!(lang, "warn-beyond-return", regions),
            Warning::SearchStopped => lang.text("warn-search-stopped").to_owned(),
        }
    }
}

fn offline_in_doubt(snapshot: &Snapshot, plan: &Plan, stores: Vec<StoreId>) -> Option<Warning> {
    if stores.is_empty() {
        return None;
    }
    let is_alive = |id| ![&stores, &plan.failed, &plan.gone].iter().any(|dead| dead.contains(&id));
    let lost = snapshot.regions.iter().filter(|it| !quorum::has_majority(it, is_alive)).count();
    Some(Warning::OfflineInDoubt { stores, lost })
}

/// Unlisted stores that lead a Region, unless the Tombstones or a recovery account for them.
fn unlisted_leaders(snapshot: &Snapshot, plan: &Plan) -> Vec<StoreId> {
    if !snapshot.problems.iter().any(|problem| matches!(problem, Problem::UnknownStores { .. })) {
        return Vec::new();
    }
    let leaders = snapshot.regions.iter().filter_map(|it| it.peer(*snapshot.leaders.get(&it.id)?));
    let leading: BTreeSet<StoreId> = leaders.map(|peer| peer.store).collect();
    let is_meant = |id: &StoreId| leading.contains(id) && !snapshot.stores.contains_key(id);
    Progress::not_removed(snapshot, plan.gone.iter().copied().filter(is_meant).collect())
}
