//! Rules on the numbers of replicas: voters by the placement rules, TiFlash learners by the tables.

use std::collections::BTreeSet;

use super::{Case, Sink};
use crate::base::ids::TableId;
use crate::base::region::{Peer, PeerRole};
use crate::base::store::Engine;
use crate::health::facts::{Facts, RegionFacts, TableFacts};
use crate::health::finding::Code;
use crate::health::quorum::has_majority;
use crate::pd::outlook::apart;
use crate::proto::placement::{Rule, RuleRole};

/// Reports a Region that has its majority, but not the voters that its rules ask for.
pub(super) fn voters<'a>(cluster: &'a Facts<'a>, facts: &'a RegionFacts<'a>, sink: Sink<'_, 'a>) {
    let region = facts.region;
    let rules = cluster.rules.at(&region.start).iter().filter(|it| it.role != RuleRole::Learner);
    let works = |peer: &&Peer| peer.role != PeerRole::Learner && cluster.may_answer(**peer);
    let working = region.peers.iter().filter(works);
    let (count, wanted) = (working.clone().count() as u64, rules.clone().map(|it| it.count).sum());
    if count < wanted {
        if has_majority(region, |peer| cluster.may_answer(peer)) {
            sink(Case {
                voters: Some((count, wanted)),
                ..Case::in_region(Code::FewReplicas, facts)
            });
        }
        return;
    }
    let is_unmet = |rule: &Rule| {
        let store = |peer: &Peer| cluster.stores.get(&peer.store);
        let suits = |peer: &&Peer| store(peer).is_none_or(|store| rule.admits(store.meta));
        let suitable = working.clone().filter(suits);
        let places = || apart(rule, suitable.clone().filter_map(store).map(|it| it.meta)).len();
        !rule.constraints.is_empty() && (suitable.clone().count() as u64) < rule.count
            || !rule.isolation_level.is_empty() && (places() as u64) < rule.count
    };
    // A rule for learners on TiKV, as at a disaster recovery site. TiFlash's are checked by table.
    let lacks_learners = |rule: &Rule| {
        let suits = |peer: &&Peer| {
            let store = cluster.stores.get(&peer.store);
            peer.role == PeerRole::Learner && store.is_none_or(|store| rule.admits(store.meta))
        };
        rule.role == RuleRole::Learner
            && rule.engine() == Engine::TiKv
            && (region.peers.iter().filter(suits).count() as u64) < rule.count
    };
    let mut all = cluster.rules.at(&region.start).iter();
    let is_any_unmet = rules.clone().any(|it| is_unmet(it)) || all.any(|it| lacks_learners(it));
    if facts.has_range && cluster.knows_stores && is_any_unmet {
        sink(Case::in_region(Code::RuleUnmet, facts));
    }
}

/// The check of TiFlash replicas, Region by Region and then table by table.
#[derive(Default)]
pub(super) struct Tiflash {
    /// Tables with dead learners. Those explain why TiDB waits, and have a finding of their own.
    blocked: BTreeSet<TableId>,
}

impl Tiflash {
    /// Reports a Region with fewer working learners than one of its tables wants.
    pub(super) fn check_region<'a>(
        &mut self,
        cluster: &'a Facts<'a>,
        facts: &'a RegionFacts<'a>,
        dead_learners: u64,
        sink: Sink<'_, 'a>,
    ) {
        for table in cluster.tiflash_tables_of(facts) {
            if dead_learners > 0 {
                self.blocked.insert(table.id);
            }
            let Some(wanted) = table.tiflash_replicas else { continue };
            let working = facts.region.peers.iter().filter(|peer| cluster.serves_tiflash(**peer));
            // TiDB's own count decides: a peer that moves is pending, and no fault of the table.
            if table.is_tiflash_ready != Some(true)
                && cluster.knows_stores
                && working.count() as u64 + dead_learners < wanted
            {
                sink(Case { region: Some(facts), ..missing(table) });
            }
        }
    }

    /// Reports the tables that TiDB waits for.
    pub(super) fn check_tables<'a>(&self, cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
        let waiting = cluster.tables.iter().filter(|table| table.is_tiflash_ready == Some(false));
        waiting.filter(|table| !self.blocked.contains(&table.id)).for_each(|it| sink(missing(it)));
    }
}

fn missing<'a>(table: &TableFacts) -> Case<'a> {
    Case { table: Some(table.id), ..Case::new(Code::TiflashMissing) }
}
