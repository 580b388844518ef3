//! The safety checks for `ALTER TABLE … SET TIFLASH REPLICA`: whether the table is healthy, and PD
//! can place its new replicas.

use std::collections::BTreeSet;

use sim::health::{Code, Facts, HealthIssue, HealthScope, RegionFacts, StoreFacts, TableFacts};
use sim::region::Peer;
use sim::store::{Engine, StoreStatus};
use sim::{PeerId, TableId, Version};
use text::{short_list, text};

use super::{NO_REGIONS, NO_STORES, Safety, SafetyCheck, stop, tiflash_placement};
use crate::facts::stop_harm::has_healthy_majority;
use crate::recovery::plan::TABLE_NAMES_QUERY;
use crate::words::issue_text;

/// How many issues of a table are spelled out.
const MAX_LISTED_ISSUES: usize = 10;

/// The databases whose tables can have no TiFlash replica. TiDB: `isTableTiFlashSupported`.
const SYSTEM_DATABASES: [&str; 4] =
    ["mysql", "information_schema", "performance_schema", "metrics_schema"];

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

        if let Some((database, _)) = snapshot.database_and_name(ids[0])
            && SYSTEM_DATABASES.contains(&database.to_lowercase().as_str())
        {
            return self.add_reason(Safety::Unsafe, text!(lang, "before-system-table", table));
        }

        self.check_schema_metadata(&ids);
        // A count of 0 is safe even for an unhealthy table: it is how dead learners are removed.
        if count == 0 {
            return self.add_reason(Safety::Safe, text!(lang, "before-drops-replicas"));
        }

        // The statement also sets the labels, and so removes those that it leaves out.
        let old_labels = ids.iter().find_map(|id| snapshot.tiflash_labels.get(id));
        let lost_labels: Vec<_> =
            old_labels.into_iter().flatten().filter(|label| !labels.contains(label)).collect();
        if !lost_labels.is_empty() {
            let labels = short_list(lang, &lost_labels);
            self.add_reason(Safety::Safe, text!(lang, "before-drops-labels", labels));
        }

        // Several IDs mean a partitioned table. Keep only the partitions, since the table has no
        // rows under its own ID.
        if ids.len() > 1 {
            ids.retain(|id| snapshot.partitions.contains_key(id));
        }
        let keeps_labels = old_labels.map_or(&[][..], Vec::as_slice) == labels;
        if keeps_labels && has_tiflash_replicas_already(facts, &ids, count) {
            return self.add_reason(Safety::Safe, text!(lang, "before-no-change", count));
        }

        // The statement changes replicas, which needs a healthy table and enough TiFlash stores.
        // The safe reason is dropped from the verdict if one of these checks adds a worse one.
        self.check_scheduling_settings();
        if snapshot.config.has_placement_rules == Some(false) {
            self.add_reason(Safety::Unsafe, text!(lang, "before-tiflash-needs-rules"));
        }
        self.check_tiflash_addresses();
        let surplus = surplus_learners(facts, &ids, count);
        self.check_table_health(&ids, &surplus);
        self.check_placement_policy(&ids);
        tiflash_placement::check_new_replicas(self, &ids, count, labels);
        let leaving_stores = [];
        self.mention_unreliable_stores(Safety::Unknown, &leaving_stores);
        if surplus.is_empty() {
            self.add_reason(Safety::Safe, text!(lang, "before-table-healthy"));
        } else {
            self.add_reason(Safety::Safe, text!(lang, "before-surplus-learners"));
        }
    }

    /// Checks that TiDB can record a change of the tables `ids`, as any `ALTER TABLE` must.
    fn check_schema_metadata(&mut self, ids: &[TableId]) {
        let SafetyCheck { snapshot, facts, findings, lang, .. } = *self;
        let codes = [Code::NoMajority, Code::RegionRefused, Code::WritesRefused];
        let outages = findings.iter().filter(|finding| codes.contains(&finding.code));
        let failing: BTreeSet<_> = outages.flat_map(|finding| &finding.regions).copied().collect();
        if failing.is_empty() {
            return;
        }

        let ranges = snapshot.schema_key_ranges(ids.iter().copied());
        let holds_metadata = |listed: &&RegionFacts<'_>| {
            listed.has_range
                && ranges.iter().any(|(start, end)| listed.region.overlaps_range(start, end))
        };
        let metadata: Vec<_> =
            facts.regions.iter().filter(holds_metadata).map(|listed| listed.region.id).collect();
        let loses_all = !metadata.is_empty() && metadata.iter().all(|id| failing.contains(id));

        // The statement also writes system tables, so any other failing Region may hold it up.
        let failing = if loses_all { metadata } else { failing.into_iter().collect() };
        let regions = short_list(lang, &failing);
        let (safety, text) = if loses_all {
            (Safety::Unsafe, text!(lang, "before-no-metadata", regions))
        } else {
            (Safety::Unknown, text!(lang, "before-maybe-no-metadata", regions))
        };
        self.add_reason_about(safety, text, NO_STORES, &failing);
        stop::mention_absent_peers(self, safety, Engine::TiKv, NO_STORES, &failing);
    }

    /// Runs the health check of the console's `precheck` on a table, given as its ID or those of
    /// its partitions. Every issue makes a change of its TiFlash replicas unsafe, except one about
    /// a `surplus` learner, which the change removes.
    fn check_table_health(&mut self, ids: &[TableId], surplus: &BTreeSet<PeerId>) {
        let SafetyCheck { facts, lang, .. } = *self;
        let mut issues = facts.issues_with_partitions(HealthScope::Table(ids[0]), ids);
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
            let text = issue_text(issue, lang);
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

    /// Checks that TiDB does not refuse TiFlash replicas because of the table's placement policy
    /// (tidb#37171). It is not known which releases before 6.1 do so.
    fn check_placement_policy(&mut self, ids: &[TableId]) {
        let SafetyCheck { snapshot, lang, .. } = *self;
        let Some(version) = snapshot.version().and_then(Version::parse) else { return };
        let has_policy = snapshot.rules.iter().any(|rule| {
            rule.group.id.starts_with("TiDB_DDL_") && rule.table.is_some_and(|id| ids.contains(&id))
        });
        if has_policy && !version.allows_tiflash_with_policy() {
            let safety = if version.line() < (6, 1) { Safety::Unknown } else { Safety::Unsafe };
            self.add_reason(safety, text!(lang, "before-tiflash-with-policy"));
        }
    }

    /// Checks that no TiFlash store has the address of another store, and so misses its messages.
    fn check_tiflash_addresses(&mut self) {
        let SafetyCheck { facts, lang, .. } = *self;
        let stores = &facts.stores_sharing_addresses;
        if stores.iter().any(|id| facts.engine(*id) == Some(Engine::TiFlash)) {
            let text = text!(lang, "before-shared-address", stores = self.describe_stores(stores));
            self.add_reason_about(Safety::Unsafe, text, stores, NO_REGIONS);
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
