//! Decides which voters the safety check of a command may rely on. A peer is *in doubt* if a
//! finding concerns it, unless that kind of finding is known to leave running voters able to vote.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::health::{Code, Facts};

use crate::findings::{CodeTraits, Finding};

fn is_harmless(code: Code) -> bool {
    CodeTraits::from_code(code).voters_can_vote
}

/// The findings that can affect voters, but for which the files name neither a store nor a Region.
pub(super) fn findings_without_location(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|finding| {
        !is_harmless(finding.code) && finding.stores.is_empty() && finding.regions.is_empty()
    })
}

/// Marks the peers on each finding's running stores as in doubt: in the finding's Regions, or in
/// all Regions if it names none. Returns the stores that are in doubt as a whole, each with its
/// finding.
pub(super) fn mark_doubtful_peers<'a>(
    facts: &mut Facts<'_>,
    findings: &'a [Finding],
) -> BTreeMap<StoreId, &'a Finding> {
    let mut peers: BTreeMap<_, _> = facts.peers.iter().map(|(id, peer)| (*id, *peer)).collect();
    let mut unreliable_stores = BTreeMap::new();
    for finding in findings.iter().filter(|finding| !is_harmless(finding.code)) {
        let stores = stores_at_fault(facts, finding);
        if stores.is_empty() {
            continue;
        }

        let concerns_whole_store = finding.regions.is_empty();
        if concerns_whole_store {
            unreliable_stores.extend(stores.iter().map(|store| (*store, finding)));
        }
        for region in facts.regions.iter().map(|region_facts| region_facts.region) {
            if concerns_whole_store || finding.regions.binary_search(&region.id).is_ok() {
                for peer in region.peers.iter().filter(|peer| stores.contains(&peer.store)) {
                    peers.entry(peer.id).or_default().is_in_doubt = true;
                }
            }
        }
    }

    facts.peers = peers.into_iter().collect();
    unreliable_stores
}

/// The running stores that a finding blames. For a network fault or a blacklisted store, they are
/// narrowed down to those with down peers, if any has some, and those that may have just died.
fn stores_at_fault(facts: &Facts<'_>, finding: &Finding) -> BTreeSet<StoreId> {
    let running = finding.stores.iter().filter(|store| facts.is_running(**store) == Some(true));
    let named: BTreeSet<_> = running.copied().collect();
    if !matches!(finding.code, Code::NetworkFault | Code::StoreBlacklisted) {
        return named;
    }

    // A store that is cut off logs errors about all the other stores, so the finding names both
    // sides. The stores whose peers are reported as down are the ones that are cut off.
    let peers = facts.regions.iter().flat_map(|region_facts| &region_facts.region.peers);
    let with_down_peers = peers
        .filter(|peer| named.contains(&peer.store) && facts.peer_facts(peer.id).down_s.is_some());
    let mut at_fault: BTreeSet<_> = with_down_peers.map(|peer| peer.store).collect();
    if at_fault.is_empty() {
        return named;
    }
    at_fault.extend(facts.possibly_dead_stores().iter().filter(|store| named.contains(store)));
    at_fault
}
