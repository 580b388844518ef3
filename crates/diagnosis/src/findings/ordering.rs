//! The order of findings: each cause, with its consequences after it.

use std::cmp::Reverse;

use sim::health::{Code, Severity};
use sim::sorted::StableSort;

use super::{CureKind, Finding, Prognosis};

/// The findings that can cause the one with this code, the likeliest first.
fn possible_causes(code: Code) -> &'static [Code] {
    use Code::{
        DeadLearner, DeadPeer, DiskFull, DownPeer, FewReplicas, GivenUpStoreRuns, LimitZero,
        NetworkFault, PendingPeer, RuleUnmet, SchedulingHalted, StoreBlacklisted, StoreDown,
        StoreOffline, StoreSlow, TiflashMissing, WritesRefused,
    };
    if code == WritesRefused {
        &[DiskFull]
    } else if [DownPeer, PendingPeer].contains(&code) {
        &[GivenUpStoreRuns, NetworkFault, StoreBlacklisted, StoreSlow, DiskFull, StoreOffline]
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
    } else if code == Code::EvictLeader {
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
        findings.iter().map(|finding| (root(finding), finding.code)).collect();
    // These two codes have a summary of their own if a whole role, zone or host is lost.
    let is_lost_whole = |code: Code| {
        findings.iter().any(|finding| finding.code == code && finding.specific_summary.is_some())
    };
    let has_lost_role = is_lost_whole(Code::NodeDown);
    let has_lost_zone = is_lost_whole(Code::StoreDown);
    let has_silent_store = findings.iter().any(|finding| finding.code == Code::StoreDown);
    findings.stable_sort_by_key(|finding| {
        let family = || {
            roots_and_codes
                .iter()
                .filter(|(other_root, _)| *other_root == root(finding))
                .map(|(_, code)| *code)
        };
        let worst_severity = family().map(Code::severity).max();
        // Within a severity, the greater loss goes first: a role that all clients need, then a zone
        // or a host, and only then, for example, a member of PD there.
        let is_lost_role = root(finding) == Code::NodeDown && has_lost_role;
        let is_lost_zone = root(finding) == Code::StoreDown && has_lost_zone;
        // Lower codes are more important. But unlike a silent store, low space has cost nothing.
        let is_overtaken = root(finding) == Code::LowSpace && has_silent_store;
        let first_code = if is_overtaken { Some(Code::StoreDown) } else { family().min() };
        let family_rank =
            (Reverse(worst_severity), !is_lost_role, !is_lost_zone, first_code, is_overtaken);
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
            Code::DownPeer | Code::PendingPeer | Code::EvictLeader | Code::StoreDown
        );
        let explains = |cause: &Finding| {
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
