//! Which voters an answer may count on: only those that no finding is about. A code is in doubt
//! unless it is declared harmless here, so a new one makes the answers more cautious.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::health::{Code, Facts, Severity};

use crate::findings::Finding;

/// The faults that leave every running voter able to vote.
const HARMLESS: [Code; 13] = [
    // The store is emptied, or gets nothing new.
    Code::EvictLeader,
    Code::LowSpace,
    Code::StoreOffline,
    Code::OfflineAtRisk,
    // These hold back PD, or concern no voter.
    Code::SchedulingHalted,
    Code::LimitZero,
    Code::TiflashMissing,
    // These are counted by their own state: silent stores, and members of PD.
    Code::StoreDown,
    Code::StartRefused,
    Code::RecoveryFailed,
    Code::RecoveryRunning,
    Code::PdMemberDown,
    Code::PdNoMajority,
];

fn is_harmless(code: Code) -> bool {
    code.severity() == Severity::Note || HARMLESS.contains(&code)
}

/// The faults that some store has, where the files do not show which.
pub(super) fn unplaced(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings
        .iter()
        .filter(|it| !is_harmless(it.code) && it.stores.is_empty() && it.regions.is_empty())
}

/// Marks the peers that findings put in doubt: those in a finding's Regions, or all of a store if
/// it names no Region. Returns the running stores that are in doubt as a whole, each with a reason.
pub(super) fn mark(facts: &mut Facts<'_>, findings: &[Finding]) -> BTreeMap<StoreId, Code> {
    let mut marks = BTreeMap::from_iter(facts.peers.iter().map(|(id, it)| (*id, *it)));
    let mut unfit = BTreeMap::new();
    for finding in findings.iter().filter(|finding| !is_harmless(finding.code)) {
        let stores = at_fault(facts, finding);
        if stores.is_empty() {
            continue;
        }
        let is_whole = finding.regions.is_empty();
        if is_whole {
            unfit.extend(stores.iter().map(|store| (*store, finding.code)));
        }
        for region in facts.regions.iter().map(|it| it.region) {
            if is_whole || finding.regions.binary_search(&region.id).is_ok() {
                for peer in region.peers.iter().filter(|peer| stores.contains(&peer.store)) {
                    marks.entry(peer.id).or_default().is_in_doubt = true;
                }
            }
        }
    }
    facts.peers = marks.into_iter().collect();
    unfit
}

/// The running stores of a finding. The log of a store that is cut off blames all the others, so
/// down peers tell the sides apart.
fn at_fault(facts: &Facts<'_>, finding: &Finding) -> BTreeSet<StoreId> {
    let running = finding.stores.iter().filter(|store| facts.runs(**store) == Some(true));
    let named = BTreeSet::from_iter(running.copied());
    if !matches!(finding.code, Code::NetworkFault | Code::StoreBlacklisted) {
        return named;
    }
    let peers = facts.regions.iter().flat_map(|it| &it.region.peers);
    let down = peers.filter(|it| named.contains(&it.store) && facts.peer(it.id).down_s.is_some());
    let down = BTreeSet::from_iter(down.map(|peer| peer.store));
    if down.is_empty() { named } else { down }
}
