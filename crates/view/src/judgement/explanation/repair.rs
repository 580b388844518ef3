//! Decides what ends the causes of a harm. `guide/repairs.rs` turns a repair into commands.

use sim::StoreId;
use sim::fault::Links;
use sim::health::has_pd_majority;
use sim::store::Engine;

use super::cause::{Cause, LinkTrouble, StoreTrouble};
use super::harm::Harm;
use super::without_repeats;
use crate::ClusterView;
use crate::judgement::situation::{FailingRegions, Outage, OutageKind};
use crate::state::cluster_view::{MemberRole, StatusInPd};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Repair {
    StartPd,
    /// Gives PD the cluster's ID back, with `pd-recover`.
    RebuildPd,
    /// Starts PD from its one surviving member, with `--force-new-cluster`.
    RestartPdFromSurvivor,
    /// Starts stores, after mounting their disks if necessary.
    Start(Vec<StoreId>),
    Resume(Vec<StoreId>),
    ResumeApply(StoreId),
    FreeDisks(Vec<StoreId>),
    SpeedUpDisk(StoreId),
    /// Restores all cut links.
    Reconnect,
    /// Ends the faults of these links.
    RestoreLinks(Links),
    AddStores(Engine, u64),
    /// Gives the stopped stores up, by unsafe recovery.
    Recover,
    /// Asks for no more TiFlash replicas than there are stores.
    LowerTiflashReplicas,
}

impl Repair {
    /// Whether it comes before any cure: it takes a fault back, or it brings PD back, without which
    /// nothing else can be repaired.
    pub fn comes_first(&self) -> bool {
        !matches!(self, Repair::AddStores(..)) && !self.gives_up()
    }

    /// Whether it gives up stores or replicas.
    pub fn gives_up(&self) -> bool {
        matches!(self, Repair::Recover | Repair::LowerTiflashReplicas)
    }

    pub(super) fn all(harm: &Harm, causes: &[Cause], view: &ClusterView) -> Vec<Repair> {
        if *harm == Harm::DataLost {
            return Vec::new();
        }
        let mut repairs =
            without_repeats(causes.iter().flat_map(|cause| Repair::for_cause(cause, view)));

        if let Harm::Outage(Outage::Regions(FailingRegions { kind, .. })) = harm {
            match kind {
                OutageKind::NoMajority if can_recover(view) => repairs.push(Repair::Recover),
                // An election needs no stopped store. A milder harm starts them all together.
                OutageKind::Election => {
                    repairs.retain(|repair| !matches!(repair, Repair::Start(_)));
                }
                _ => {}
            }
        }
        let has_too_few_tiflash_stores = |cause: &Cause| {
            matches!(cause, Cause::TooFewStores { engine: Engine::TiFlash, count: 1.., .. })
        };
        if causes.iter().any(has_too_few_tiflash_stores) {
            repairs.push(Repair::LowerTiflashReplicas);
        }
        repairs
    }

    /// Empty if the cause takes a cure of the diagnosis, passes by itself, or is final.
    pub(super) fn for_cause(cause: &Cause, view: &ClusterView) -> Vec<Repair> {
        let repair = match cause {
            // `pd-recover` has to wait until the new PD has a leader.
            Cause::PdLostIdentity if view.pd.has_wrong_cluster_id() => Repair::RebuildPd,
            Cause::PdMembersStopped(_) => Repair::StartPd,
            Cause::PdMembersLost(lost) => {
                let total = view.pd.members.len();
                let mut members = view.pd.members.iter();
                let has_survivor =
                    members.any(|member| member.can_start || member.role != MemberRole::Stopped);
                if !has_survivor || has_pd_majority(total - lost.len(), total) {
                    return Vec::new();
                }
                Repair::RestartPdFromSurvivor
            }
            Cause::Store(StoreTrouble::Stopped, stores) => Repair::Start(stores.clone()),
            Cause::Store(StoreTrouble::Paused, stores) => Repair::Resume(stores.clone()),
            // These two commands take one store, so each store gets a repair of its own.
            Cause::Store(StoreTrouble::ApplyPaused, stores) => {
                return stores.iter().copied().map(Repair::ResumeApply).collect();
            }
            Cause::Store(StoreTrouble::SlowDisk, stores) => {
                return stores.iter().copied().map(Repair::SpeedUpDisk).collect();
            }
            Cause::Store(StoreTrouble::DiskFull | StoreTrouble::LowSpace, stores) => {
                let mut filled = stores.clone();
                filled.retain(|id| view.matrix.store(*id).is_some_and(|disk| disk.has_other_files));
                if filled.is_empty() {
                    return Vec::new();
                }
                Repair::FreeDisks(filled)
            }
            Cause::Link(LinkTrouble::Cut, _) => Repair::Reconnect,
            Cause::Link(_, links) => Repair::RestoreLinks(links.clone()),
            Cause::TooFewStores { engine, count, wanted } => {
                Repair::AddStores(*engine, wanted - count)
            }
            _ => return Vec::new(),
        };
        vec![repair]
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
