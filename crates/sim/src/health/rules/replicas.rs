//! Health rules for the number of replicas: placement rules ask for voters, and tables for TiFlash
//! learners. A *dead learner* is a member that its TiFlash store has destroyed. Each rule passes
//! the faults that it finds to `sink`, as cases.

use std::collections::BTreeSet;

use super::{Case, Sink};
use crate::base::ids::TableId;
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::store::Engine;
use crate::health::facts::{Facts, LeaderState, RegionFacts, TableFacts};
use crate::health::finding::Code;
use crate::health::quorum::has_majority;
use crate::pd::checkers::forecast::isolated_stores;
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

    // There are enough voters. Are the replicas where the rules want them?
    let is_any_unmet =
        voter_rules.clone().any(|rule| are_voters_misplaced(cluster, rule, working.clone()))
            || rules.iter().any(|rule| lacks_tikv_learners(cluster, rule, region));
    // That answer is reliable only if the Region's range, which selects the rules, and the stores'
    // labels are known.
    if facts.has_range && cluster.knows_stores && is_any_unmet {
        sink(Case::in_region(Code::RuleUnmet, facts));
    }
}

/// Reports the voter rules that the stores cannot meet, if the files list no Region to show it.
pub(super) fn check_store_counts<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    if cluster.knows_regions || !cluster.regions.is_empty() || cluster.has_no_regions {
        return;
    }
    for shortfall in cluster.shortfalls_by_stores(&[]) {
        if shortfall.rule.role != RuleRole::Learner {
            sink(Case::new(Code::RuleUnmet));
        }
    }
}

/// Reports a Region in a cluster's files that has more peers on TiKV than its rules ask for. Peers
/// on stores that are not Up have findings of their own, and an operator adds a peer for a while.
pub(super) fn check_surplus<'a>(
    cluster: &'a Facts<'a>,
    facts: &'a RegionFacts<'a>,
    sink: Sink<'_, 'a>,
) {
    let is_reported = matches!(facts.leader, LeaderState::Reported(_));
    if !is_reported || !cluster.knows_rules || !facts.has_range || facts.has_operator {
        return;
    }
    let rules = cluster.rules.at(&facts.region.start);
    let tikv_rules = rules.iter().filter(|rule| rule.engine() == Engine::TiKv);
    let wanted: u64 = tikv_rules.map(|rule| rule.count).sum();

    let stores = facts.region.peers.iter().filter_map(|peer| cluster.stores.get(&peer.store));
    let count = stores.filter(|store| store.meta.engine == Engine::TiKv && store.is_up()).count();
    if cluster.knows_stores && count as u64 > wanted {
        sink(Case::in_region(Code::SurplusPeers, facts));
    }
}

/// Whether too few of the `working` voters are on stores that a rule admits, or in distinct
/// locations at the rule's isolation level.
fn are_voters_misplaced<'a>(
    cluster: &Facts<'_>,
    rule: &Rule,
    working: impl Iterator<Item = &'a Peer> + Clone,
) -> bool {
    let admitted = working.filter(|peer| may_admit(cluster, rule, peer));
    // Even a rule without constraints excludes a store with an exclusive label. But a rule that the
    // files lack may be meant for that store.
    let can_judge = cluster.knows_rules || !rule.constraints.is_empty();
    if can_judge && (admitted.clone().count() as u64) < rule.count {
        return true;
    }

    let stores =
        admitted.filter_map(|peer| cluster.stores.get(&peer.store)).map(|store| store.meta);
    !rule.isolation_level.is_empty() && (isolated_stores(rule, stores).len() as u64) < rule.count
}

/// Whether a rule asks for more learners on TiKV than the Region has, as at a disaster recovery
/// site. TiFlash learners are left to `TiflashCheck`.
fn lacks_tikv_learners(cluster: &Facts<'_>, rule: &Rule, region: &Region) -> bool {
    if rule.role != RuleRole::Learner || rule.engine() != Engine::TiKv {
        return false;
    }
    let learners = region.peers.iter().filter(|peer| peer.role == PeerRole::Learner);
    let admitted = learners.filter(|peer| may_admit(cluster, rule, peer));
    (admitted.count() as u64) < rule.count
}

/// Whether a rule admits a peer's store. An unlisted store passes, to avoid a false alarm.
fn may_admit(cluster: &Facts<'_>, rule: &Rule, peer: &Peer) -> bool {
    cluster.stores.get(&peer.store).is_none_or(|store| rule.admits(store.meta))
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
            // If TiDB calls the table ready, trust it: a learner that does not serve yet may just
            // be one that PD is moving.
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
