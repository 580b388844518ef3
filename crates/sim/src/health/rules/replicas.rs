//! Health rules for the number of replicas: placement rules ask for voters, and tables for TiFlash
//! learners. A *dead learner* is a member that its TiFlash store has destroyed. Each rule passes
//! the faults that it finds to `sink`, as cases.

use std::collections::BTreeSet;

use super::{Case, Sink};
use crate::base::ids::TableId;
use crate::base::region::{Peer, PeerRole};
use crate::base::store::Engine;
use crate::health::facts::{Facts, RegionFacts, TableFacts};
use crate::health::finding::Code;
use crate::health::quorum::has_majority;
use crate::pd::forecast::isolated_stores;
use crate::proto::placement::{Rule, RuleRole};

/// Reports a Region that has its majority, but not the replicas that its placement rules ask for.
pub(super) fn check_voters<'a>(
    cluster: &'a Facts<'a>,
    facts: &'a RegionFacts<'a>,
    sink: Sink<'_, 'a>,
) {
    let region = facts.region;
    let rules = cluster.rules.at(&region.start);
    let voter_rules = rules.iter().filter(|rule| rule.role != RuleRole::Learner);
    let is_working = |peer: &&Peer| peer.role != PeerRole::Learner && cluster.may_answer(**peer);
    let working = region.peers.iter().filter(is_working);

    // Too few voters overall. A lost majority is a finding of its own.
    let count = working.clone().count() as u64;
    let wanted = voter_rules.clone().map(|rule| rule.count).sum();
    if count < wanted {
        if has_majority(region, |peer| cluster.may_answer(peer)) {
            sink(Case {
                voters: Some((count, wanted)),
                ..Case::in_region(Code::FewReplicas, facts)
            });
        }
        return;
    }

    // Enough voters, but not on the right stores, or not in enough locations.
    let is_unmet = |rule: &Rule| {
        // A peer on an unlisted store is assumed to suit, so that it causes no false alarm.
        let store = |peer: &Peer| cluster.stores.get(&peer.store);
        let suits = |peer: &&Peer| store(peer).is_none_or(|store| rule.admits(store.meta));
        let suitable = working.clone().filter(suits);
        if !rule.constraints.is_empty() && (suitable.clone().count() as u64) < rule.count {
            return true;
        }
        let stores = suitable.filter_map(store).map(|store| store.meta);
        !rule.isolation_level.is_empty()
            && (isolated_stores(rule, stores).len() as u64) < rule.count
    };
    // Too few learners on TiKV, as at a disaster recovery site. TiFlash is checked by table.
    let lacks_learners = |rule: &Rule| {
        let suits = |peer: &&Peer| {
            let store = cluster.stores.get(&peer.store);
            peer.role == PeerRole::Learner && store.is_none_or(|store| rule.admits(store.meta))
        };
        rule.role == RuleRole::Learner
            && rule.engine() == Engine::TiKv
            && (region.peers.iter().filter(suits).count() as u64) < rule.count
    };
    let is_any_unmet = voter_rules.clone().any(|rule| is_unmet(rule))
        || rules.iter().any(|rule| lacks_learners(rule));
    // Which rules apply depends on the range, and whether they are met on the stores' labels.
    if facts.has_range && cluster.knows_stores && is_any_unmet {
        sink(Case::in_region(Code::RuleUnmet, facts));
    }
}

/// The check of TiFlash replicas, Region by Region and then table by table.
#[derive(Default)]
pub(super) struct TiflashCheck {
    /// Tables with dead learners. Those explain why TiDB waits, and have a finding of their own.
    blocked_tables: BTreeSet<TableId>,
}

impl TiflashCheck {
    /// Reports a Region with fewer working TiFlash learners than one of its tables wants. Its
    /// `dead_learners` count as present here, because they have a finding of their own.
    pub(super) fn check_region<'a>(
        &mut self,
        cluster: &'a Facts<'a>,
        facts: &'a RegionFacts<'a>,
        dead_learners: u64,
        sink: Sink<'_, 'a>,
    ) {
        for table in cluster.tiflash_tables_of(facts) {
            if dead_learners > 0 {
                self.blocked_tables.insert(table.id);
            }
            // Without the wanted number, no shortage can be shown.
            let Some(wanted) = table.tiflash_replicas else { continue };
            let working = facts.region.peers.iter().filter(|peer| cluster.serves_tiflash(**peer));
            // Trust TiDB if it calls the table ready: a learner that PD moves is pending too.
            let can_judge = table.is_tiflash_ready != Some(true) && cluster.knows_stores;
            if can_judge && working.count() as u64 + dead_learners < wanted {
                sink(Case { region: Some(facts), ..missing_replica_case(table) });
            }
        }
    }

    /// Reports the tables whose TiFlash replica is not ready, unless dead learners explain that.
    pub(super) fn check_tables<'a>(&self, cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
        for table in &cluster.tables {
            if table.is_tiflash_ready == Some(false) && !self.blocked_tables.contains(&table.id) {
                sink(missing_replica_case(table));
            }
        }
    }
}

fn missing_replica_case<'a>(table: &TableFacts) -> Case<'a> {
    Case { table: Some(table.id), ..Case::new(Code::TiflashMissing) }
}
