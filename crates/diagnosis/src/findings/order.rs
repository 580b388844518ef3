//! The order of findings: each cause, with its consequences after it.

use std::cmp::Reverse;

use sim::health::Code;
use sim::sorted::Order;

use super::{Finding, Prognosis};

/// The findings that can bring this one about, the likeliest first.
fn causes(code: Code) -> &'static [Code] {
    use Code::{
        DeadLearner, DeadPeer, DiskFull, DownPeer, FewReplicas, LimitZero, NetworkFault,
        PendingPeer, RuleUnmet, SchedulingHalted, StoreBlacklisted, StoreDown, StoreOffline,
        StoreSlow, TiflashMissing, WritesRefused,
    };
    if code == WritesRefused {
        &[DiskFull]
    } else if [DownPeer, PendingPeer].contains(&code) {
        &[NetworkFault, StoreBlacklisted, StoreSlow, DiskFull, StoreOffline]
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
    } else if code == Code::EvictLeader {
        &[StoreSlow]
    } else {
        &[]
    }
}

/// Marks the findings that follow from others, and puts each after its cause. A cause ranks as high
/// as its worst consequence.
pub(crate) fn by_cause(mut findings: Vec<Finding>) -> Vec<Finding> {
    for at in 0..findings.len() {
        let finding = &findings[at];
        // One that somebody has to act on is a cause in its own right.
        if finding.prognosis == Prognosis::Stays {
            continue;
        }
        let is_of_stores =
            matches!(finding.code, Code::DownPeer | Code::PendingPeer | Code::EvictLeader);
        let explains = |cause: &Finding| {
            !is_of_stores
                || cause.code == Code::StoreOffline && finding.code == Code::PendingPeer
                || cause.stores.iter().any(|store| finding.stores.contains(store))
        };
        let is_found = |code: &Code| findings.iter().any(|it| it.code == *code && explains(it));
        findings[at].follows_from = causes(finding.code).iter().copied().find(is_found);
    }
    // The consequence of a consequence stands below the first cause.
    for at in 0..findings.len() {
        let cause = findings.iter().find(|it| Some(it.code) == findings[at].follows_from);
        if let Some(first) = cause.and_then(|cause| cause.follows_from) {
            findings[at].follows_from = Some(first);
        }
    }
    let root = |finding: &Finding| finding.follows_from.unwrap_or(finding.code);
    let family = Vec::from_iter(findings.iter().map(|finding| (root(finding), finding.code)));
    let has_lost_zone = findings.iter().any(|finding| finding.lost_zones.is_some());
    findings.order_by_key(|finding| {
        let own = || family.iter().filter(|(of, _)| *of == root(finding)).map(|(_, code)| *code);
        let worst = own().map(Code::severity).max();
        // A lost zone says more than the member of PD that was in it.
        let is_of_zone = root(finding) == Code::StoreDown && has_lost_zone;
        (Reverse(worst), !is_of_zone, own().min(), finding.follows_from.is_some(), finding.code)
    });
    findings
}
