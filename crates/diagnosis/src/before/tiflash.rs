//! The safety checks for `ALTER TABLE … SET TIFLASH REPLICA`: whether the table is healthy, and PD
//! can place its new replicas.

use std::collections::BTreeSet;

use sim::health::{Diagnosis, Facts, HealthIssue, StoreFacts, TableFacts};
use sim::region::Peer;
use sim::store::{Engine, StoreStatus};
use sim::tidb::SYSTEM_SCHEMAS;
use sim::{PeerId, RegionId, TableId};
use text::{short_list, text};

use super::{NO_REGIONS, NO_STORES, Safety, SafetyCheck, stop, tiflash_placement};
use crate::facts::stop_harm::has_healthy_majority;
use crate::facts::table_objections::TableObjection;
use crate::recovery::plan::TABLE_NAMES_QUERY;
use crate::words::issue_text;

/// How many issues of a table are spelled out.
const MAX_LISTED_ISSUES: usize = 10;

impl SafetyCheck<'_> {
    /// Checks `ALTER TABLE table SET TIFLASH REPLICA count LOCATION LABELS labels`.
    pub(super) fn check_set_replica(&mut self, table: &str, count: u64, labels: &[String]) {
        let SafetyCheck { snapshot, facts, lang, .. } = *self;
        let mut ids = match table.split_once('.') {
            Some((database, name)) => snapshot.find_tables(Some(database), name),
            None => snapshot.find_tables(None, table),
        };
        // The name has to match exactly one table, whose partitions all have its base name.
        let names: BTreeSet<_> = ids.iter().map(|id| snapshot.base_table_name(*id)).collect();
        if names.len() != 1 {
            return self.add_reason(
                Safety::Unknown,
                text!(lang, "before-no-such-table", table, query = TABLE_NAMES_QUERY),
            );
        }

        // System tables can have no TiFlash replica. TiDB: `isTableTiFlashSupported`.
        if let Some((database, _)) = snapshot.database_and_name(ids[0])
            && SYSTEM_SCHEMAS.contains(&database.to_lowercase().as_str())
        {
            return self.add_reason(Safety::Unsafe, text!(lang, "before-system-table", table));
        }

        // Several IDs mean a partitioned table. Keep only the partitions, since the table has no
        // rows under its own ID.
        let old_labels = ids.iter().find_map(|id| snapshot.tiflash_labels.get(id));
        if ids.len() > 1 {
            ids.retain(|id| snapshot.partitions.contains_key(id));
        }

        // TiDB records any `ALTER TABLE`, so an outage matters even if no replica changes.
        let objections = TableObjection::all(snapshot, facts, &Diagnosis::from_facts(facts), &ids);
        for objection in &objections {
            if let TableObjection::Outage { regions, holds_definition } = objection {
                self.add_outage(regions, *holds_definition);
            }
        }
        // A count of 0 is safe even for an unhealthy table: it is how dead learners are removed.
        if count == 0 {
            return self.add_reason(Safety::Safe, text!(lang, "before-drops-replicas"));
        }

        // The statement also sets the labels, and so removes those that it leaves out.
        let lost_labels: Vec<_> =
            old_labels.into_iter().flatten().filter(|label| !labels.contains(label)).collect();
        if !lost_labels.is_empty() {
            let labels = short_list(lang, &lost_labels);
            self.add_reason(Safety::Safe, text!(lang, "before-drops-labels", labels));
        }

        let keeps_labels = old_labels.map_or(&[][..], Vec::as_slice) == labels;
        if keeps_labels && has_tiflash_replicas_already(facts, &ids, count) {
            return self.add_reason(Safety::Safe, text!(lang, "before-no-change", count));
        }

        // The statement changes replicas, which needs a healthy table and enough TiFlash stores.
        // The safe reason is dropped from the verdict if one of these checks adds a worse one.
        let surplus = surplus_learners(facts, &ids, count);
        self.add_objections(&objections, &surplus);
        self.note_unknown_settings();
        tiflash_placement::check_new_replicas(self, &ids, count, labels);
        let leaving_stores = [];
        self.mention_unreliable_stores(Safety::Unknown, &leaving_stores);
        if surplus.is_empty() {
            self.add_reason(Safety::Safe, text!(lang, "before-table-healthy"));
        } else {
            self.add_reason(Safety::Safe, text!(lang, "before-surplus-learners"));
        }
    }

    /// Says that TiDB cannot record the change, or may be unable to, because `regions` are out.
    fn add_outage(&mut self, regions: &[RegionId], holds_definition: bool) {
        let lang = self.lang;
        let listed = short_list(lang, regions);
        let (safety, text) = if holds_definition {
            (Safety::Unsafe, text!(lang, "before-no-metadata", regions = listed))
        } else {
            (Safety::Unknown, text!(lang, "before-maybe-no-metadata", regions = listed))
        };
        self.add_reason_about(safety, text, NO_STORES, regions);
        stop::mention_absent_peers(self, safety, Engine::TiKv, NO_STORES, regions);
    }

    /// Words the objections to a statement that changes replicas. The console's `precheck` reports
    /// the same ones.
    fn add_objections(&mut self, objections: &[TableObjection], surplus: &BTreeSet<PeerId>) {
        let lang = self.lang;
        let mut issues = Vec::new();
        for objection in objections {
            match objection {
                // It was reported for every statement.
                TableObjection::Outage { .. } => {}
                TableObjection::Setting(setting) => self.add_blocking_setting(*setting),
                TableObjection::RulesOff => {
                    self.add_reason(Safety::Unsafe, text!(lang, "before-tiflash-needs-rules"));
                }
                TableObjection::SharedAddresses(ids) => {
                    let text =
                        text!(lang, "before-shared-address", stores = self.describe_stores(ids));
                    self.add_reason_about(Safety::Unsafe, text, ids, NO_REGIONS);
                }
                TableObjection::Unhealthy(issue) => issues.push(issue),
                TableObjection::PlacementPolicy { is_certain } => {
                    let safety = if *is_certain { Safety::Unsafe } else { Safety::Unknown };
                    self.add_reason(safety, text!(lang, "before-tiflash-with-policy"));
                }
            }
        }
        self.add_health_issues(issues, surplus);
    }

    /// Every issue of the table's health makes a change of its TiFlash replicas unsafe, except one
    /// about a `surplus` learner, which the change removes.
    fn add_health_issues(&mut self, mut issues: Vec<&HealthIssue>, surplus: &BTreeSet<PeerId>) {
        let lang = self.lang;
        // Ignore running operators, since a real cluster always has some. Ignore a running
        // recovery too, which `check_preconditions` has reported.
        issues.retain(|issue| {
            !matches!(issue, HealthIssue::OperatorUnderWay { .. } | HealthIssue::RecoveryRuns(_))
        });
        issues.retain(|issue| {
            if let HealthIssue::StoreNotUp { peer, .. } | HealthIssue::PeerDown { peer, .. } = issue
            {
                return !surplus.contains(&peer.id);
            }
            true
        });

        for issue in issues.iter().take(MAX_LISTED_ISSUES) {
            let text = issue_text(issue, lang.into());
            self.add_reason_about(
                Safety::Unsafe,
                text,
                issue.store().as_slice(),
                issue.region().as_slice(),
            );
        }
        if issues.len() > MAX_LISTED_ISSUES {
            self.add_reason(
                Safety::Unsafe,
                text!(lang, "evidence-more", more = issues.len() - MAX_LISTED_ISSUES),
            );
        }
    }
}

/// The TiFlash learners of the tables `ids` that are on Offline or Tombstone stores, in Regions
/// that have `count` working replicas without them. Lowering the count is how such learners are
/// removed when no store is left to take them, and it copies no data.
fn surplus_learners(facts: &Facts<'_>, ids: &[TableId], count: u64) -> BTreeSet<PeerId> {
    let is_leaving = |peer: &&Peer| {
        let status = facts.stores.get(&peer.store).and_then(StoreFacts::status);
        facts.engine(peer.store) == Some(Engine::TiFlash)
            && matches!(status, Some(StoreStatus::Offline | StoreStatus::Tombstone))
    };
    let mut surplus = BTreeSet::new();
    for listed in &facts.regions {
        let is_of_table = facts.tables_of(listed).iter().any(|table| ids.contains(&table.id));
        let peers = || listed.region.peers.iter();
        let staying = peers().filter(|peer| !is_leaving(peer) && facts.serves_tiflash(**peer));
        if is_of_table && staying.count() as u64 >= count {
            surplus.extend(peers().filter(is_leaving).map(|peer| peer.id));
        }
    }
    surplus
}

/// Whether the tables `ids` already ask for `count` TiFlash replicas, and all of them work. The
/// statement then changes nothing, and needs no further check.
fn has_tiflash_replicas_already(facts: &Facts<'_>, ids: &[TableId], count: u64) -> bool {
    let is_named = |table: &TableFacts| ids.contains(&table.id);
    let is_ready = |table: &&TableFacts| {
        is_named(table)
            && table.tiflash_replicas == Some(count)
            && table.is_tiflash_ready == Some(true)
    };
    if facts.tables.iter().filter(is_ready).count() != ids.len() {
        return false;
    }

    // TiDB calls every table ready. Confirm that with the peers of each of their Regions.
    let mut regions =
        facts.regions.iter().filter(|region| facts.tiflash_tables_of(region).any(is_named));
    regions.all(|region| {
        let serving = region.region.peers.iter().filter(|peer| facts.serves_tiflash(**peer));
        let stopped_stores = [];
        serving.count() as u64 >= count && has_healthy_majority(facts, region, &stopped_stores)
    })
}
