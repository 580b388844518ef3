//! The verdict on a cluster: its health, and its gravest [`Explanation`] in a few words.

use sim::StoreId;
use sim::event::RoutineWork;
use sim::health::Code;
pub use sim::health::Health;
use sim::store::Engine;
use text::text;

use super::explanation::{
    Cause, Explanation, Harm, LinkTrouble, StoreTrouble, Subject, TiflashHarm,
    most_important_finding,
};
use super::situation::{FailingRegions, Outage, OutageKind};
use crate::words::names::{StoreHosts, store_hosts};
use crate::{ClusterView, Lang};

/// The word that the screen shows for a cluster's health.
pub fn health_text(health: Health, lang: Lang) -> &'static str {
    lang.text(match health {
        Health::Healthy => "verdict-healthy",
        Health::Unknown => "verdict-unknown",
        Health::Degraded => "verdict-degraded",
        Health::Unavailable => "verdict-unavailable",
    })
}

/// A finding in two or three words, for places where its clause does not fit.
pub fn short_reason(code: Code, lang: Lang) -> &'static str {
    lang.text(match code {
        Code::PdNoMajority | Code::PdUnavailable => "reason-pd-silent",
        Code::PdNotBootstrapped | Code::PdNoRegions => "reason-pd-empty",
        Code::PdMemberDown => "reason-pd-member",
        Code::RecoveryHangs | Code::RecoveryRunning => "reason-recovering",
        Code::RecoveryFailed => "reason-recovery-failed",
        Code::NoMajority => "reason-no-majority",
        Code::NoLeader => "reason-no-leader",
        Code::RowsWithoutRegion => "reason-gap",
        Code::RegionRefused => "reason-rejected",
        Code::RegionUnreported => "reason-unreported",
        Code::WritesRefused | Code::DiskFull | Code::NoSpaceLeft => "reason-disk-full",
        Code::LowSpace => "reason-low-space",
        Code::GivenUpStoreRuns => "reason-given-up",
        Code::AddressUnusable => "reason-address",
        Code::AddressShared => "reason-address-shared",
        Code::StoreUnregistered => "reason-unregistered",
        Code::DeadLearner => "reason-dead-learners",
        Code::TiflashMissing => "reason-tiflash-missing",
        Code::TiflashBehind => "reason-tiflash-behind",
        Code::FewReplicas => "reason-few-replicas",
        Code::StoreDown | Code::NodeDown | Code::GivenUpNodeDeployed => "reason-store-silent",
        Code::DeadPeer => "reason-dead-members",
        Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => "reason-behind",
        Code::OfflineAtRisk | Code::StoreOffline => "reason-offline",
        Code::RuleUnmet => "reason-rule",
        Code::StoreSlow => "reason-slow",
        Code::NetworkFault => "reason-network",
        Code::StoreBlacklisted => "reason-blacklisted",
        Code::AddressLookup | Code::RemovedStoreErrors => "reason-lookups",
        Code::StartRefused => "reason-start-refused",
        Code::StorePanic | Code::FatalError => "reason-crashed",
        Code::SchedulingHalted => "reason-halted",
        Code::LimitZero => "reason-limit-zero",
        Code::EvictLeader | Code::SlowStoreEvicted => "reason-evicted",
        Code::WorkStuck => "reason-stuck",
        Code::PdMembersDiffer => "reason-members-differ",
        // The other codes are notes, which never decide a verdict.
        _ => return diagnosis::words::code_name(code, lang),
    })
}

/// A cluster's health, its data loss, and the reason for that health.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub health: Health,
    /// The finding that gives the reason in two or three words. `None` if there is no fault.
    pub code: Option<Code>,
    /// Acknowledged writes that are lost. No repair restores them, so they do not affect `health`.
    pub lost_writes: u64,
    /// Regions of tables that unsafe recovery has created empty.
    pub emptied_regions: usize,
    /// The number of Regions that take no writes, for whatever reason.
    unavailable_regions: usize,
    routine_work: Option<RoutineWork>,
    /// The gravest harm. `None` if there is no fault.
    harm: Option<Harm>,
    /// The cause of that harm, if it says more than the harm does.
    cause: Option<Cause>,
    hosts: StoreHosts,
}

impl Verdict {
    pub fn from_view(view: &ClusterView) -> Verdict {
        let health = view.findings.health;
        let mut code = most_important_finding(view.findings.faults.iter()).map(|fault| fault.code);

        // The reason has to fit the health. Writes that only wait for a snapshot, or for a leader's
        // report, do not make a cluster unavailable.
        let fits_health = |explanation: &Explanation| {
            health == Health::Unavailable || !matches!(explanation.harm, Harm::Outage(_))
        };
        let explanation =
            code.and_then(|_| Explanation::all(view, Subject::Cluster).find(fits_health));
        let cause = explanation.as_ref().and_then(|found| telling_cause(found, view)).cloned();
        if health == Health::Degraded {
            code = cause.as_ref().map(Cause::code).or(code);
        }

        Verdict {
            health,
            code,
            lost_writes: view.totals.lost_writes,
            emptied_regions: view.affected_tables.iter().map(|table| table.empty_regions).sum(),
            unavailable_regions: view.matrix.outages.len(),
            routine_work: view.findings.routine_work,
            harm: explanation.map(|explanation| explanation.harm),
            cause,
            hosts: store_hosts(view),
        }
    }

    /// The verdict with its reason, such as `Degraded: store 1 cannot look up store 4`.
    pub fn text(&self, lang: Lang) -> String {
        self.wordings(lang).swap_remove(0)
    }

    /// The ways to state the verdict, the most informative first. A verdict other than Healthy has
    /// its reason in each of them, so a lack of room drops the word for the health instead.
    pub fn wordings(&self, lang: Lang) -> Vec<String> {
        let health = health_text(self.health, lang);
        let mut wordings = Vec::new();
        for reason in self.reasons(lang) {
            wordings.push(text!(lang, "verdict-with-reason", health, reason));
            wordings.push(reason);
        }
        if wordings.is_empty() {
            wordings.push(health.to_owned());
        }
        wordings
    }

    /// Why the cluster is not healthy: in full, and in a few words. Empty if it has no fault.
    pub fn reasons(&self, lang: Lang) -> Vec<String> {
        let Some(code) = self.code else { return Vec::new() };
        // The rules of health have one finding for all faults of the network.
        let short = match &self.cause {
            Some(cause) if cause.is_cut_from_pd() => lang.text("reason-cut-from-pd"),
            Some(Cause::Link(LinkTrouble::Cut, _)) => lang.text("reason-cut"),
            Some(Cause::Link(LinkTrouble::Dropped(..), _)) => lang.text("reason-dropped"),
            Some(Cause::Link(LinkTrouble::Delayed(_), _)) => lang.text("reason-delayed"),
            _ => short_reason(code, lang),
        };
        vec![self.finding_text(lang), short.to_owned()]
    }

    /// The reason in full, as a clause without a full stop.
    pub fn finding_text(&self, lang: Lang) -> String {
        let naming = self.hosts.naming(lang);
        let names = |ids: &[StoreId]| match *ids {
            [_] | [_, _] => naming.stores(ids),
            _ => text!(lang, "guide-stores", count = ids.len()),
        };
        match (&self.cause, &self.harm, self.code) {
            (Some(cause), ..) => cause.clause(&names, naming),
            (None, Some(harm), _) => harm.clause(naming),
            (None, None, Some(code)) => diagnosis::words::code_name(code, lang).to_owned(),
            (None, None, None) => text!(lang, "verdict-no-findings"),
        }
    }

    /// A word on the routine work of a healthy cluster, such as `balancing`.
    pub fn quiet_note(&self, lang: Lang) -> Option<&'static str> {
        if self.health != Health::Healthy {
            return None;
        }
        Some(lang.text(match self.routine_work? {
            RoutineWork::Balancing => "verdict-balancing",
            RoutineWork::Splitting => "verdict-splitting",
            RoutineWork::Merging => "verdict-merging",
        }))
    }

    /// The number of Regions that take no writes, if the reason is about some of them.
    pub fn unavailable_region_count(&self) -> Option<usize> {
        match self.outage_kind()? {
            OutageKind::Other(_) | OutageKind::Unreported => None,
            _ => Some(self.unavailable_regions),
        }
    }

    fn outage_kind(&self) -> Option<OutageKind> {
        let Some(Harm::Outage(Outage::Regions(failing))) = self.harm else { return None };
        Some(failing.kind)
    }

    /// Whether no action can bring the data back.
    pub fn is_hopeless(&self) -> bool {
        self.harm == Some(Harm::DataLost)
    }

    /// Whether Regions have a majority, and have yet to elect a leader.
    pub fn is_electing(&self) -> bool {
        self.outage_kind() == Some(OutageKind::Election)
    }

    /// Describes the lost writes and the Regions that were recreated empty. `None` if no data is
    /// lost.
    pub fn losses_text(&self, lang: Lang) -> Option<String> {
        let mut losses = Vec::new();
        if self.lost_writes > 0 {
            losses.push(text!(lang, "verdict-lost", count = self.lost_writes));
        }
        if self.emptied_regions > 0 {
            losses.push(text!(lang, "verdict-emptied", count = self.emptied_regions));
        }
        (!losses.is_empty()).then(|| lang.list(&losses))
    }
}

/// The cause that the verdict states in place of the harm, because there is room for only one. It
/// never passes over the cause that the filled button repairs.
fn telling_cause<'a>(explanation: &'a Explanation, view: &ClusterView) -> Option<&'a Cause> {
    use StoreTrouble::{ApplyPaused, DiskLost, MachineLost, Paused, SlowDisk, Unmounted};
    let mut causes = explanation.causes_up_to_repair(view).iter();
    match explanation.harm {
        Harm::Degraded(code) => {
            causes.clone().find(|cause| cause.code() == code).or_else(|| causes.next())
        }
        Harm::Outage(Outage::Regions(FailingRegions { kind: OutageKind::Stalled, .. }))
        | Harm::Tiflash(TiflashHarm::QueriesFail, _) => causes.next(),
        Harm::DataLost
        | Harm::Recovering
        | Harm::Outage(_)
        | Harm::Tiflash(TiflashHarm::DeadLearners, _) => None,
        // "2 replicas are on stopped stores" says more than that a store is stopped, which its
        // card shows. It says less than that the store has lost its disk.
        _ => causes.find(|cause| {
            matches!(
                cause,
                Cause::Store(MachineLost | DiskLost | Unmounted, _)
                    | Cause::Store(Paused | ApplyPaused | SlowDisk, _)
                    | Cause::Link(..)
                    | Cause::TooFewStores { engine: Engine::TiFlash, .. }
            )
        }),
    }
}
