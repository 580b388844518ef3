//! The verdict on a cluster: its health, and the leading finding, which is the one that the screen
//! reports. The diagnosis produces the findings. This module picks the leading one, adds the
//! details that its text needs, and puts it into words.

use std::rc::Rc;

use diagnosis::findings::tiflash::stages::ReplicaStages;
use sim::event::BlockedReason;
use sim::event::RoutineWork;
pub use sim::health::Health;
use sim::health::{Code, Severity};
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId, TableId};
use text::text;

use crate::state::cluster_view::{RegionRow, StatusInPd, StoreView, TableView, short_table_name};
use crate::state::findings::{FindingSummary, Findings};
use crate::{ClusterView, Lang};

/// The word that the screen shows for a cluster's health.
pub fn health_text(health: Health, lang: Lang) -> &'static str {
    lang.text(match health {
        Health::Healthy => "verdict-healthy",
        Health::Unknown => "verdict-unknown",
        Health::Degraded => "verdict-degraded",
        Health::Unavailable => "verdict-unavailable",
    })
}

/// A finding in two or three words, for places where its clause does not fit.
pub fn short_reason(code: Code, lang: Lang) -> &'static str {
    lang.text(match code {
        Code::PdNoMajority | Code::PdUnavailable => "reason-pd-silent",
        Code::PdNotBootstrapped | Code::PdNoRegions => "reason-pd-empty",
        Code::PdMemberDown => "reason-pd-member",
        Code::RecoveryHangs | Code::RecoveryRunning => "reason-recovering",
        Code::RecoveryFailed => "reason-recovery-failed",
        Code::NoMajority => "reason-no-majority",
        Code::NoLeader => "reason-no-leader",
        Code::RowsWithoutRegion => "reason-gap",
        Code::RegionRefused => "reason-rejected",
        Code::RegionUnreported => "reason-unreported",
        Code::WritesRefused | Code::DiskFull | Code::NoSpaceLeft => "reason-disk-full",
        Code::LowSpace => "reason-low-space",
        Code::GivenUpStoreRuns => "reason-given-up",
        Code::AddressUnusable => "reason-address",
        Code::AddressShared => "reason-address-shared",
        Code::StoreUnregistered => "reason-unregistered",
        Code::DeadLearner => "reason-dead-learners",
        Code::TiflashMissing => "reason-tiflash-missing",
        Code::TiflashBehind => "reason-tiflash-behind",
        Code::FewReplicas => "reason-few-replicas",
        Code::StoreDown | Code::NodeDown | Code::GivenUpNodeDeployed => "reason-store-silent",
        Code::DeadPeer => "reason-dead-members",
        Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => "reason-behind",
        Code::OfflineAtRisk | Code::StoreOffline => "reason-offline",
        Code::RuleUnmet => "reason-rule",
        Code::StoreSlow => "reason-slow",
        Code::NetworkFault => "reason-network",
        Code::StoreBlacklisted => "reason-blacklisted",
        Code::AddressLookup | Code::RemovedStoreErrors => "reason-lookups",
        Code::StartRefused => "reason-start-refused",
        Code::StorePanic | Code::FatalError => "reason-crashed",
        Code::SchedulingHalted => "reason-halted",
        Code::LimitZero => "reason-limit-zero",
        Code::EvictLeader | Code::SlowStoreEvicted => "reason-evicted",
        Code::WorkStuck => "reason-stuck",
        Code::PdMembersDiffer => "reason-members-differ",
        // The other codes are notes, which never decide a verdict.
        _ => return diagnosis::words::code_name(code, lang),
    })
}

/// A cluster's health, its data loss, and its most important finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub health: Health,
    /// The code of the leading finding. `None` if there is no fault.
    pub code: Option<Code>,
    /// Acknowledged writes that are lost. No repair restores them, so they do not affect `health`.
    pub lost_writes: u64,
    /// Regions of tables that unsafe recovery has created empty.
    pub emptied_regions: usize,
    /// The number of Regions that take no writes, for whatever reason.
    unavailable_regions: usize,
    routine_work: Option<RoutineWork>,
    pub(crate) leading: LeadingFinding,
}

/// The leading finding, with the details that its text needs. If the finding concerns several
/// Regions or stores, `region` and `store` name the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LeadingFinding {
    /// No TiKV store can bring its data back.
    Hopeless,
    Recovering,
    NoMajority {
        count: usize,
        region: RegionId,
    },
    NoLeader {
        count: usize,
        region: RegionId,
    },
    NoSpace {
        count: usize,
    },
    DiskFull(StoreId),
    LowSpace(StoreId),
    /// Some rows belong to no Region.
    RowsWithoutRegion,
    PdUnavailable,
    Unregistered(StoreId),
    DeadLearners {
        tables: Vec<Rc<str>>,
        region: RegionId,
        store: StoreId,
    },
    TiflashMissing {
        tables: Vec<Rc<str>>,
        first: TableId,
        shortage: TiflashShortage,
    },
    FewReplicas {
        count: u64,
        wanted: u64,
        region: Option<RegionId>,
    },
    DeadMembers {
        count: usize,
    },
    StoppedMembers {
        count: usize,
    },
    Offline(StoreId),
    /// A store that stays Offline, because PD has found no other store for its replicas.
    OfflineStuck(StoreId),
    /// A stopped store that has no replica.
    OutOfService(StoreId),
    /// A running store that PD does not count as Up.
    Unheard(StoreId),
    Cut,
    Behind {
        count: usize,
    },
    FailingLookups {
        from: StoreId,
        to: StoreId,
    },
    /// A store sends nothing to a running one, because it takes that one for a Tombstone.
    Blacklisted {
        from: StoreId,
        to: StoreId,
    },
    Unreported {
        count: usize,
    },
    /// A finding that is reported by its name alone.
    Other(Code),
    None,
}

/// Why, or how far, the TiFlash replicas of some tables are not ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TiflashShortage {
    /// Only `count` TiFlash stores are usable for `wanted` replicas.
    FewStores {
        count: u64,
        wanted: u64,
    },
    /// PD is creating all the missing replicas.
    Coming,
    /// Each of the tables has some progress.
    Partial,
    Missing,
}

impl Verdict {
    /// Judges a cluster. A hopeless one, whose data cannot come back, reports that before any
    /// finding.
    pub fn from_view(view: &ClusterView) -> Verdict {
        let finding = most_important_finding(&view.findings);
        let leading = if is_hopeless(view) {
            LeadingFinding::Hopeless
        } else if let Some(finding) = finding {
            with_details(view, finding).unwrap_or(LeadingFinding::Other(finding.code))
        } else {
            LeadingFinding::None
        };
        Verdict {
            health: view.findings.health,
            code: finding.map(|finding| finding.code),
            lost_writes: view.totals.lost_writes,
            emptied_regions: view.affected_tables.iter().map(|table| table.empty_regions).sum(),
            unavailable_regions: view.matrix.outages.len(),
            routine_work: view.findings.routine_work,
            leading,
        }
    }

    /// The verdict with its reason, such as `Degraded: store 1 cannot look up store 4`.
    pub fn text(&self, lang: Lang) -> String {
        self.wordings(lang).swap_remove(0)
    }

    /// The ways to state the verdict, the most informative first. A verdict other than Healthy has
    /// its reason in each of them, so a lack of room drops the word for the health instead.
    pub fn wordings(&self, lang: Lang) -> Vec<String> {
        let health = health_text(self.health, lang);
        let mut wordings = Vec::new();
        for reason in self.reasons(lang) {
            wordings.push(text!(lang, "verdict-with-reason", health, reason));
            wordings.push(reason);
        }
        if wordings.is_empty() {
            wordings.push(health.to_owned());
        }
        wordings
    }

    /// Why the cluster is not healthy: in full, and in a few words. Empty if it has no fault.
    pub fn reasons(&self, lang: Lang) -> Vec<String> {
        let Some(code) = self.code else { return Vec::new() };
        vec![self.finding_text(lang), short_reason(code, lang).to_owned()]
    }

    /// The leading finding, as a clause without a full stop.
    pub fn finding_text(&self, lang: Lang) -> String {
        match &self.leading {
            LeadingFinding::Hopeless => text!(lang, "verdict-hopeless"),
            LeadingFinding::Recovering => text!(lang, "verdict-recovering"),
            LeadingFinding::NoMajority { count, .. } => text!(lang, "verdict-no-majority", count),
            LeadingFinding::NoLeader { count, .. } => text!(lang, "verdict-no-leader", count),
            LeadingFinding::NoSpace { count } => text!(lang, "verdict-no-space", count),
            LeadingFinding::DiskFull(store) => text!(lang, "verdict-disk-full", store),
            LeadingFinding::LowSpace(store) => text!(lang, "verdict-low-space", store),
            LeadingFinding::RowsWithoutRegion => text!(lang, "verdict-gap"),
            LeadingFinding::PdUnavailable => text!(lang, "verdict-pd-silent"),
            LeadingFinding::DeadLearners { tables, .. } => {
                text!(lang, "verdict-dead-learners", tables = table_names(tables, lang))
            }
            LeadingFinding::TiflashMissing { tables, shortage, .. } => {
                let tables = table_names(tables, lang);
                match shortage {
                    TiflashShortage::FewStores { count: 0, .. } => {
                        text!(lang, "verdict-tiflash-no-store")
                    }
                    TiflashShortage::FewStores { count, wanted } => {
                        text!(lang, "verdict-tiflash-few-stores", count, wanted)
                    }
                    TiflashShortage::Coming => text!(lang, "verdict-tiflash-coming", tables),
                    TiflashShortage::Partial => text!(lang, "verdict-tiflash-partial", tables),
                    TiflashShortage::Missing => text!(lang, "verdict-tiflash", tables),
                }
            }
            LeadingFinding::FewReplicas { count, wanted, .. } => {
                text!(lang, "verdict-few-replicas", count, wanted)
            }
            LeadingFinding::DeadMembers { count } => text!(lang, "verdict-dead-members", count),
            LeadingFinding::StoppedMembers { count } => {
                text!(lang, "verdict-stopped-members", count)
            }
            LeadingFinding::OutOfService(store) => text!(lang, "verdict-store", store),
            LeadingFinding::Unheard(store) => text!(lang, "verdict-unheard", store),
            LeadingFinding::Offline(store) => text!(lang, "verdict-offline", store),
            LeadingFinding::OfflineStuck(store) => text!(lang, "verdict-offline-stuck", store),
            LeadingFinding::Unregistered(store) => text!(lang, "verdict-unregistered", store),
            LeadingFinding::Cut => text!(lang, "verdict-cut"),
            LeadingFinding::Behind { count } => text!(lang, "verdict-behind", count),
            LeadingFinding::FailingLookups { from, to } => text!(lang, "verdict-lookups", from, to),
            LeadingFinding::Blacklisted { from, to } => {
                text!(lang, "verdict-blacklisted", from, to)
            }
            LeadingFinding::Unreported { count } => text!(lang, "verdict-unreported", count),
            LeadingFinding::Other(code) => diagnosis::words::code_name(*code, lang).to_owned(),
            LeadingFinding::None => text!(lang, "verdict-no-findings"),
        }
    }

    /// A word on the routine work of a healthy cluster, such as `balancing`.
    pub fn quiet_note(&self, lang: Lang) -> Option<&'static str> {
        if self.health != Health::Healthy {
            return None;
        }
        Some(lang.text(match self.routine_work? {
            RoutineWork::Balancing => "verdict-balancing",
            RoutineWork::Splitting => "verdict-splitting",
            RoutineWork::Merging => "verdict-merging",
        }))
    }

    /// Whether another verdict leads with the same kind of finding.
    pub fn has_same_kind_of_finding(&self, other: &Verdict) -> bool {
        std::mem::discriminant(&self.leading) == std::mem::discriminant(&other.leading)
    }

    /// The number of Regions that take no writes, if the leading finding is about some of them.
    pub fn unavailable_region_count(&self) -> Option<usize> {
        match self.leading {
            LeadingFinding::NoMajority { .. }
            | LeadingFinding::NoLeader { .. }
            | LeadingFinding::NoSpace { .. } => Some(self.unavailable_regions),
            _ => None,
        }
    }

    /// Whether no action can bring the data back.
    pub fn is_hopeless(&self) -> bool {
        self.leading == LeadingFinding::Hopeless
    }

    /// Whether Regions have a majority, and have yet to elect a leader.
    pub fn is_electing(&self) -> bool {
        matches!(self.leading, LeadingFinding::NoLeader { .. })
    }

    /// Describes the lost writes and the Regions that were recreated empty. `None` if no data is
    /// lost.
    pub fn losses_text(&self, lang: Lang) -> Option<String> {
        let mut losses = Vec::new();
        if self.lost_writes > 0 {
            losses.push(text!(lang, "verdict-lost", count = self.lost_writes));
        }
        if self.emptied_regions > 0 {
            losses.push(text!(lang, "verdict-emptied", count = self.emptied_regions));
        }
        (!losses.is_empty()).then(|| lang.list(&losses))
    }
}

/// The finding to report. That is the diagnosis's first one, except that a Region with only one
/// voter left takes precedence over minor findings.
fn most_important_finding(findings: &Findings) -> Option<&FindingSummary> {
    let first = findings.faults.first();
    if first.is_some_and(|finding| outranks_last_replica(finding.code)) {
        return first;
    }
    let few_replicas = findings.get(Code::FewReplicas);
    // `voters` holds the number of voters that are left, and the number that is wanted.
    let last_replica = few_replicas.filter(|finding| matches!(finding.voters, Some((1, _))));
    last_replica.or(first)
}

/// Whether a finding matters more than a Region that has only one replica left: an outage, or a
/// problem with a recovery, with PD or with TiFlash.
fn outranks_last_replica(code: Code) -> bool {
    code.severity() == Severity::Unavailable
        || matches!(
            code,
            Code::RecoveryHangs
                | Code::RecoveryRunning
                | Code::RecoveryFailed
                | Code::PdMemberDown
                | Code::AddressUnusable
                | Code::StoreUnregistered
                | Code::DeadLearner
                | Code::TiflashMissing
        )
}

/// Whether every TiKV store has lost its disk, or is stopped and removed from the cluster for good.
fn is_hopeless(view: &ClusterView) -> bool {
    let mut stores = view.matrix.stores.iter().filter(|store| store.engine == Engine::TiKv);
    stores.all(|store| store.is_stopped() && (store.has_lost_disk || !store.can_return()))
}

/// Names one table as `table stock`, and two as `orders and stock`. More tables are only counted.
pub(crate) fn table_names(tables: &[Rc<str>], lang: Lang) -> String {
    match tables {
        [only] => text!(lang, "guide-table", name = short_table_name(only)),
        [first, second] => {
            let [first, second] = [first, second].map(|name| short_table_name(name));
            text!(lang, "guide-pair", first, second)
        }
        _ => text!(lang, "verdict-tables", count = tables.len()),
    }
}

/// Adds the details that a finding's text needs, such as a count or the first store. `None` if the
/// finding has no text of its own or the details are missing; it is then reported by its name.
fn with_details(view: &ClusterView, finding: &FindingSummary) -> Option<LeadingFinding> {
    let count = finding.region_count;
    let store = finding.stores.first().copied();
    let tables = || view.tables.iter().filter(|table| finding.tables.contains(&table.id));
    let names = || tables().map(|table| table.name.clone()).collect();

    Some(match finding.code {
        Code::RecoveryHangs | Code::RecoveryRunning => LeadingFinding::Recovering,
        Code::NoMajority => {
            // The picture also has the Regions that PD has forgotten, and the finding lacks them.
            let drawn = view.matrix.outages.values().filter(|code| **code == Code::NoMajority);
            let count = count.max(drawn.count());
            LeadingFinding::NoMajority { count, region: finding.first_region? }
        }
        Code::WritesRefused => LeadingFinding::NoSpace { count },
        Code::NoLeader => LeadingFinding::NoLeader { count, region: finding.first_region? },
        Code::RowsWithoutRegion => LeadingFinding::RowsWithoutRegion,
        // With no member running at all, PD is simply reported as unavailable.
        Code::PdNoMajority if view.pd.running_members().next().is_none() => {
            LeadingFinding::PdUnavailable
        }
        Code::PdUnavailable => LeadingFinding::PdUnavailable,
        Code::StoreUnregistered => LeadingFinding::Unregistered(store?),
        Code::DeadLearner => LeadingFinding::DeadLearners {
            tables: names(),
            region: finding.first_region?,
            store: store?,
        },
        Code::TiflashMissing => LeadingFinding::TiflashMissing {
            tables: names(),
            first: tables().next()?.id,
            shortage: tiflash_shortage(view, tables())?,
        },
        Code::RegionUnreported => LeadingFinding::Unreported { count },
        Code::DiskFull => LeadingFinding::DiskFull(store?),
        Code::LowSpace => LeadingFinding::LowSpace(store?),
        Code::FewReplicas => {
            let (count, wanted) = finding.voters?;
            LeadingFinding::FewReplicas { count, wanted, region: finding.first_region }
        }
        // Count the affected members. `totals.dead_peers` includes members on stopped stores, so
        // they are called dead only if the diagnosis also reports dead peers.
        Code::StoreDown | Code::DeadPeer if view.totals.dead_peers > 0 => {
            let count = view.totals.dead_peers;
            match view.findings.get(Code::DeadPeer) {
                Some(_) => LeadingFinding::DeadMembers { count },
                None => LeadingFinding::StoppedMembers { count },
            }
        }
        Code::StoreDown if view.matrix.store(store?)?.is_stopped() => {
            LeadingFinding::OutOfService(store?)
        }
        Code::StoreDown => LeadingFinding::Unheard(store?),
        Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => {
            LeadingFinding::Behind { count }
        }
        Code::OfflineAtRisk | Code::StoreOffline => {
            let store = store?;
            if is_offline_store_stuck(view, store) {
                LeadingFinding::OfflineStuck(store)
            } else {
                LeadingFinding::Offline(store)
            }
        }
        Code::NetworkFault => LeadingFinding::Cut,
        Code::StoreBlacklisted => {
            let lookup = view.matrix.harmful_blacklistings().next()?;
            LeadingFinding::Blacklisted { from: lookup.from, to: lookup.to }
        }
        Code::AddressLookup => {
            let lookup = view.matrix.main_failing_lookup()?;
            LeadingFinding::FailingLookups { from: lookup.from, to: lookup.to }
        }
        _ => return None,
    })
}

/// Whether PD has found no other store for a replica of an Offline `store`.
pub(crate) fn is_offline_store_stuck(view: &ClusterView, store: StoreId) -> bool {
    view.pd.blocked_repairs.iter().any(|repair| {
        repair.peer.store == store
            && repair.reason == BlockedReason::NoStoreToReplace
            && !repair.has_new_store
    })
}

/// Learners that a Region lists on a running TiFlash store, although that store has destroyed them.
pub(crate) fn dead_learners(view: &ClusterView) -> impl Iterator<Item = (&RegionRow, StoreId)> {
    view.matrix.rows.iter().flat_map(|row| {
        let dead = view.matrix.members(row).filter(|(cell, store)| {
            store.engine == Engine::TiFlash && !store.is_stopped() && cell.is_destroyed()
        });
        dead.map(move |(_, store)| (&**row, store.id))
    })
}

/// Classifies the state of `tables`, whose TiFlash replicas are not ready. `None` without tables.
fn tiflash_shortage<'a>(
    view: &ClusterView,
    mut tables: impl Iterator<Item = &'a TableView> + Clone,
) -> Option<TiflashShortage> {
    let tiflash_stores = usable_store_count(view, Engine::TiFlash);
    let fewest_wanted = tables.clone().map(|table| table.replica_count).min()?;
    let has_progress = |table: &TableView| table.progress_bp > 0;
    Some(if tiflash_stores < fewest_wanted {
        TiflashShortage::FewStores { count: tiflash_stores, wanted: fewest_wanted }
    } else if tables.clone().all(|table| are_replicas_coming(view, table)) {
        TiflashShortage::Coming
    } else if tables.all(has_progress) {
        TiflashShortage::Partial
    } else {
        TiflashShortage::Missing
    })
}

/// Whether all of a table's missing TiFlash replicas are on their way.
pub(crate) fn are_replicas_coming(view: &ClusterView, table: &TableView) -> bool {
    view.replica_stages_of(table.id).is_none_or(ReplicaStages::is_advancing)
}

/// The number of stores of an engine that are running and may receive replicas.
pub(crate) fn usable_store_count(view: &ClusterView, engine: Engine) -> u64 {
    let is_leaving = |store: &StoreView| {
        store.is_gone() || store.pd_status == StatusInPd::Known(StoreStatus::Offline)
    };
    let running = view.matrix.stores.iter().filter(|store| !store.is_stopped());
    running.filter(|store| store.engine == engine && !is_leaving(store)).count() as u64
}
