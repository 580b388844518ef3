//! Decides what ends the causes of a harm. A [`Repair`] knows its `requests`, its `label`, its
//! `rank` and what it gives up. `cures` takes those of the diagnosis in, and `new_stores` places
//! the stores that are added.

mod cures;
mod label;
mod new_stores;
mod pd;
mod rank;
mod requests;

use std::rc::Rc;

use diagnosis::simulated::PlayableCure;
use sim::StoreId;
use sim::fault::Links;
use sim::location::Labels;
use sim::store::Engine;

use super::cause::{Cause, LinkTrouble, StoreTrouble};
use super::harm::Harm;
use super::without_repeats;
use crate::ClusterView;
use crate::judgement::situation::{FailingRegions, Outage, OutageKind};
use crate::state::cluster_view::{StatusInPd, StoreView};
pub(crate) use pd::pd_recover_requests;
pub use rank::Priority;
pub(crate) use requests::{command_request, matching_stores};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Repair {
    StartPd,
    /// Gives PD the cluster's ID back, with `pd-recover`.
    RebuildPd,
    /// Starts PD from a surviving member, with `--force-new-cluster`, and gives it new members.
    RestartPdFromSurvivor,
    /// Starts a PD with empty disks, because no member is left. [`Repair::RebuildPd`] follows.
    DeployPd,
    /// Replaces this many lost members of a PD that has its majority.
    ReplacePdMembers(usize),
    /// Starts stores, after mounting their disks if necessary.
    Start(Vec<StoreId>),
    /// Restarts stores, although their Regions take no writes meanwhile.
    Restart(Vec<StoreId>),
    Resume(Vec<StoreId>),
    ResumeApply(StoreId),
    FreeDisks(Vec<StoreId>),
    SpeedUpDisk(StoreId),
    /// Restores all cut links.
    Reconnect,
    /// Ends the faults of these links.
    RestoreLinks(Links),
    /// Adds a store with each of these sets of labels.
    AddStores(Engine, Vec<Labels>),
    /// Gives the stopped stores up, by unsafe recovery.
    Recover,
    /// Asks for no more TiFlash replicas of these tables than there are stores.
    LowerTiflashReplicas {
        tables: Vec<Rc<str>>,
        count: u64,
    },
    /// What the diagnosis advises for a finding, as it would for a real cluster.
    Cure(PlayableCure),
}

impl Repair {
    /// The stores that it takes out of the cluster for good.
    pub fn given_up_stores(&self, view: &ClusterView) -> Vec<StoreId> {
        if let Repair::Cure(cure) = self {
            cure.gives_up.clone()
        } else if *self == Repair::Recover {
            matching_stores(view, StoreView::is_stopped).unwrap_or_default()
        } else if matches!(self, Repair::RestartPdFromSurvivor | Repair::ReplacePdMembers(_)) {
            matching_stores(view, pd::is_lost_node).unwrap_or_default()
        } else {
            Vec::new()
        }
    }

    pub(super) fn for_harm(harm: &Harm, causes: &[Cause], view: &ClusterView) -> Vec<Repair> {
        if *harm == Harm::DataLost {
            return Vec::new();
        }
        let mut repairs =
            without_repeats(causes.iter().flat_map(|cause| Repair::for_cause(cause, view)));

        if let Harm::Outage(Outage::Regions(FailingRegions { kind, .. })) = harm {
            if *kind == OutageKind::NoMajority && can_recover(view) {
                repairs.push(Repair::Recover);
            }
            // An election needs no stopped store. A milder harm starts them all together.
            if *kind == OutageKind::Election {
                repairs.retain(|repair| !matches!(repair, Repair::Start(_)));
            }
        }
        repairs
    }

    /// Empty if the cause is left to the diagnosis's cures, passes by itself, or is final.
    pub(super) fn for_cause(cause: &Cause, view: &ClusterView) -> Vec<Repair> {
        let repair = match cause {
            // `pd-recover` has to wait until the new PD has a leader.
            Cause::PdLostIdentity if view.pd.has_wrong_cluster_id() => Repair::RebuildPd,
            Cause::PdMembersStopped(_) => Repair::StartPd,
            Cause::PdMembersLost(lost) => return pd::for_lost_members(lost.len(), view),
            Cause::Store(trouble, stores) => return Repair::for_stores(*trouble, stores, view),
            Cause::Link(LinkTrouble::Cut, _) => Repair::Reconnect,
            Cause::Link(_, links) => Repair::RestoreLinks(links.clone()),
            Cause::TooFewStores { engine, count, wanted } => {
                let add = Repair::add_missing_stores(*engine, wanted - count, view);
                let mut repairs: Vec<Repair> = add.into_iter().collect();
                if *engine == Engine::TiFlash && *count > 0 {
                    let tables =
                        view.tables.iter().filter(|table| table.wanted_replica_count() > *count);
                    let tables = tables.map(|table| table.name.clone()).collect();
                    repairs.push(Repair::LowerTiflashReplicas { tables, count: *count });
                }
                return repairs;
            }
            Cause::UnmetRule(unmet) => {
                return Repair::add_missing_stores(Engine::TiKv, unmet.missing(), view)
                    .into_iter()
                    .collect();
            }
            // The diagnosis advises only a restart that costs no Region its majority. With fewer
            // than three replicas, there is none.
            Cause::LookupFails { to, .. }
                if view.matrix.max_replicas < 3
                    && view.matrix.rows.iter().all(|row| row.replica_on(*to).is_none()) =>
            {
                Repair::Restart(without_repeats(
                    view.matrix.refused_lookups().map(|lookup| lookup.from),
                ))
            }
            Cause::PdLostIdentity
            | Cause::Blacklisted { .. }
            | Cause::LookupFails { .. }
            | Cause::StoredRegion(_)
            | Cause::Setting(_)
            | Cause::NoSpareStore(_)
            | Cause::NoLocationLabels { .. }
            | Cause::Stage(_)
            | Cause::Finding(_) => return Vec::new(),
        };
        vec![repair]
    }

    fn for_stores(trouble: StoreTrouble, stores: &[StoreId], view: &ClusterView) -> Vec<Repair> {
        use StoreTrouble as T;
        match trouble {
            T::Stopped => vec![Repair::Start(stores.to_vec())],
            T::Paused => vec![Repair::Resume(stores.to_vec())],
            // These two commands take one store, so each store gets a repair of its own.
            T::ApplyPaused => stores.iter().copied().map(Repair::ResumeApply).collect(),
            T::SlowDisk => stores.iter().copied().map(Repair::SpeedUpDisk).collect(),
            T::DiskFull | T::TiflashDiskFull | T::LowSpace => {
                let is_filled =
                    |store: &StoreView| stores.contains(&store.id) && store.has_other_files;
                matching_stores(view, is_filled).map(Repair::FreeDisks).into_iter().collect()
            }
            // An unmounted store is also stopped, and its start mounts the disk.
            T::Unmounted | T::WaitsForPd | T::Unheard | T::ReportOverdue => Vec::new(),
            T::MachineLost | T::DiskLost | T::Removed => Vec::new(),
            T::Unregistered | T::NoSuccessor => Vec::new(),
            T::OldLearners | T::DeadLearners | T::DeadReplicas | T::AwaitedLearner => Vec::new(),
            T::SnapshotsCanceled | T::SnapshotMissing => Vec::new(),
        }
    }
}

/// Whether a Region needs unsafe recovery of the stopped stores, PD would accept that, and would
/// get the reports that it needs: those of all other stores, of which at least one has to be TiKV.
fn can_recover(view: &ClusterView) -> bool {
    let matrix = &view.matrix;
    let mut without_majority = matrix.rows.iter().filter(|row| !matrix.can_elect(row));
    let is_needed =
        without_majority.any(|row| !row.has_majority(|voter| matrix.is_started(voter.store)));

    let recovery = &view.pd.recovery;
    let stores = || matrix.stores.iter();
    let can_name_stores = recovery.can_auto_detect
        || stores().any(|store| store.is_stopped() && store.pd_status != StatusInPd::Unknown);
    let is_accepted =
        recovery.is_offered && can_name_stores && view.pd.is_serving && !view.is_recovering();
    let has_survivor = stores()
        .any(|store| store.engine == Engine::TiKv && !store.is_stopped() && !store.is_gone());
    is_needed && is_accepted && has_survivor && matrix.store_unreachable_for_pd().is_none()
}
