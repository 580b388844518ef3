//! The order of findings: each cause, with its consequences after it.

use std::cmp::Reverse;

use sim::health::{Code, HealthFinding, RegionFacts, Severity};
use sim::region::Peer;
use sim::sorted::StableSort;
use sim::store::Engine;

use super::stores::{failed_starts, silent_stores};
use super::{ExplainContext, Finding, Prognosis, has_pd_finished};
use crate::cure::drafts::CureKind;
use crate::facts::{regions_on, tiup_nodes};

/// A fault's cost to users, the highest first. It ranks the faults of one severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Impact {
    /// An error ends every start of a node. The cures that start nodes depend on it.
    PreventsStart,
    /// Every node of a role that all clients need is down.
    FailsClients,
    /// Regions have no TiFlash learner on a running store.
    FailsTiflashQueries,
    /// A whole zone or host is down, and takes with it, for example, a member of PD.
    LosesLocation,
    Other,
}

impl Impact {
    pub(super) fn of(context: ExplainContext<'_>, observation: &HealthFinding) -> Impact {
        let ExplainContext { snapshot, facts, .. } = context;
        let HealthFinding { code, stores, .. } = observation;
        if failed_starts::shows_crash_loop(snapshot, observation) {
            return Impact::PreventsStart;
        }
        if *code == Code::NodeDown && tiup_nodes::lost_role(snapshot).is_some() {
            return Impact::FailsClients;
        }
        if *code != Code::StoreDown {
            return Impact::Other;
        }

        let has_lost_tiflash = |listed: &RegionFacts<'_>| {
            let is_on_tiflash = |peer: &&Peer| facts.engine(peer.store) == Some(Engine::TiFlash);
            let mut learners = listed.region.peers.iter().filter(is_on_tiflash).peekable();
            learners.peek().is_some() && learners.all(|peer| stores.contains(&peer.store))
        };
        if regions_on(facts, stores).any(has_lost_tiflash) {
            Impact::FailsTiflashQueries
        } else if silent_stores::lost_location(context, stores).is_some() {
            Impact::LosesLocation
        } else {
            Impact::Other
        }
    }
}

/// The findings that can cause the one with this code, the likeliest first.
fn possible_causes(code: Code) -> &'static [Code] {
    use Code::{
        AddressShared, DeadLearner, DeadPeer, DiskFull, DownPeer, FewReplicas, GivenUpStoreRuns,
        LimitZero, NetworkFault, PendingPeer, RuleUnmet, SchedulingHalted, StoreBlacklisted,
        StoreDown, StoreOffline, StoreSlow, TiflashMissing, WritesRefused,
    };
    if code == WritesRefused {
        &[DiskFull]
    } else if [DownPeer, PendingPeer].contains(&code) {
        &[
            GivenUpStoreRuns,
            AddressShared,
            NetworkFault,
            StoreBlacklisted,
            StoreSlow,
            DiskFull,
            StoreOffline,
        ]
    } else if [FewReplicas, RuleUnmet, TiflashMissing].contains(&code) {
        &[
            StoreDown,
            NetworkFault,
            StoreBlacklisted,
            SchedulingHalted,
            LimitZero,
            StoreOffline,
            DownPeer,
        ]
    } else if code == DeadPeer {
        &[DeadLearner]
    } else if code == StoreDown {
        // A compute node crashes on its peers, and a store that is scaled in is no longer needed.
        &[DeadPeer, StoreOffline]
    } else if code == Code::AddressLookup {
        &[Code::PdNoRegions]
    } else if code == Code::RemovedStoreErrors {
        &[Code::AddressLookup]
    } else if [Code::EvictLeader, Code::SlowStoreEvicted].contains(&code) {
        &[StoreSlow]
    } else if code == Code::StoreWithoutLeaders {
        &[Code::EvictLeader]
    } else {
        &[]
    }
}

/// Marks the findings that follow from others, and puts each after its cause. A cause ranks as high
/// as its worst consequence.
pub(crate) fn order_by_cause(mut findings: Vec<Finding>) -> Vec<Finding> {
    link_to_causes(&mut findings);
    // The only fault cannot wait for others. Its cause must be in files that were not given.
    let mut faults = findings.iter_mut().filter(|finding| finding.code.severity() > Severity::Note);
    if let (Some(only), None) = (faults.next(), faults.next())
        && only.prognosis == Prognosis::WithOthers
    {
        only.prognosis = Prognosis::Unknown;
    }

    // A family is a root cause with its consequences.
    let root = |finding: &Finding| finding.follows_from.unwrap_or(finding.code);
    let roots_and_codes: Vec<_> =
        findings.iter().map(|finding| (root(finding), finding.code, finding.impact)).collect();
    let has_silent_store = findings.iter().any(|finding| finding.code == Code::StoreDown);
    findings.stable_sort_by_key(|finding| {
        let family = || roots_and_codes.iter().filter(|(other, ..)| *other == root(finding));
        let codes = || family().map(|(_, code, _)| *code);
        let worst_severity = codes().map(Code::severity).max();
        let worst_impact = family().map(|(.., impact)| *impact).min();
        // Lower codes are more important. But unlike a silent store, low space has cost nothing.
        let is_overtaken = root(finding) == Code::LowSpace && has_silent_store;
        let first_code = if is_overtaken { Some(Code::StoreDown) } else { codes().min() };
        // A given-up store that runs loses acknowledged writes, which is worse than any outage.
        let loses_writes = root(finding) == Code::GivenUpStoreRuns;
        let family_rank = (
            Reverse(loses_writes),
            Reverse(worst_severity),
            worst_impact,
            first_code,
            is_overtaken,
        );
        // Within a family, the cause comes first.
        (family_rank, finding.follows_from.is_some(), finding.code)
    });
    findings
}

/// Sets `follows_from` of each finding that another one explains.
fn link_to_causes(findings: &mut [Finding]) {
    for index in 0..findings.len() {
        let finding = &findings[index];
        // A finding that somebody has to act on is a cause in its own right.
        if finding.prognosis == Prognosis::Stays || finding.follows_from.is_some() {
            continue;
        }
        // These findings follow only from a cause on one of their own stores. The exception is a
        // scale-in, whose moves make peers pending on any store.
        let needs_same_store = matches!(
            finding.code,
            Code::DownPeer
                | Code::PendingPeer
                | Code::EvictLeader
                | Code::SlowStoreEvicted
                | Code::StoreDown
        );
        let explains = |cause: &Finding| {
            // Once PD has finished, only a store that does not answer TiDB can hold a replica up.
            if has_pd_finished(&finding.replica_stages) {
                return cause.code == Code::StoreDown;
            }
            // A scale-in covers a store that is down only if the advice is to wait for it.
            if cause.code == Code::StoreOffline && finding.code == Code::StoreDown {
                return finding.cures.first().is_some_and(|cure| cure.kind == CureKind::Wait);
            }
            let is_pending_by_scale_in =
                cause.code == Code::StoreOffline && finding.code == Code::PendingPeer;
            let shares_store = || cause.stores.iter().any(|store| finding.stores.contains(store));
            !needs_same_store || is_pending_by_scale_in || shares_store()
        };
        let is_present =
            |code: &Code| findings.iter().any(|cause| cause.code == *code && explains(cause));
        findings[index].follows_from =
            possible_causes(finding.code).iter().copied().find(is_present);
    }

    // The consequence of a consequence is listed below the root cause.
    for index in 0..findings.len() {
        let cause = findings.iter().find(|cause| Some(cause.code) == findings[index].follows_from);
        if let Some(root) = cause.and_then(|cause| cause.follows_from) {
            findings[index].follows_from = Some(root);
        }
    }
}
