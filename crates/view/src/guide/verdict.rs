//! The verdict on a cluster: its health, and the leading finding, which is the one that the screen
//! reports. The diagnosis produces the findings. This module picks the leading one, adds the
//! details that its text needs, and puts it into words.

use std::rc::Rc;

pub use sim::health::Health;
use sim::health::{Code, Severity};
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};
use text::text;

use super::choice::usable;
use crate::state::cluster_view::{Condition, RegionRow, TableRow};
use crate::state::findings::{FindingRow, Findings};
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

/// A cluster's health, its data loss, and its most important finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub health: Health,
    /// Acknowledged writes that are lost. No repair restores them, so they do not affect `health`.
    pub lost_writes: u64,
    /// Regions of tables that unsafe recovery has created empty.
    pub emptied_regions: usize,
    pub(super) leading: Trouble,
}

/// The leading finding, with the details that its text needs. If the finding concerns several
/// Regions or stores, `region` and `store` name the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Trouble {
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
    Gap,
    PdSilent,
    Unregistered(StoreId),
    DeadLearners {
        tables: Vec<Rc<str>>,
        region: RegionId,
        store: StoreId,
    },
    TiflashMissing {
        tables: Vec<Rc<str>>,
        first: TableId,
        shortage: Shortage,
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
    OutOfService(StoreId),
    Cut,
    Behind {
        count: usize,
    },
    Lookups {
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
pub(super) enum Shortage {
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
    pub fn of(view: &ClusterView) -> Verdict {
        let leading = if is_hopeless(view) {
            Trouble::Hopeless
        } else if let Some(finding) = most_important_finding(&view.findings) {
            told(view, finding).unwrap_or(Trouble::Other(finding.code))
        } else {
            Trouble::None
        };
        Verdict {
            health: view.findings.health,
            lost_writes: view.headline.lost,
            emptied_regions: view.affected.iter().map(|table| table.empty_regions).sum(),
            leading,
        }
    }

    /// The leading finding, as a clause without a full stop.
    pub fn finding(&self, lang: Lang) -> String {
        match &self.leading {
            Trouble::Hopeless => text!(lang, "verdict-hopeless"),
            Trouble::Recovering => text!(lang, "verdict-recovering"),
            Trouble::NoMajority { count, .. } => text!(lang, "verdict-no-majority", count),
            Trouble::NoLeader { count, .. } => text!(lang, "verdict-no-leader", count),
            Trouble::NoSpace { count } => text!(lang, "verdict-no-space", count),
            Trouble::DiskFull(store) => text!(lang, "verdict-disk-full", store),
            Trouble::LowSpace(store) => text!(lang, "verdict-low-space", store),
            Trouble::Gap => text!(lang, "verdict-gap"),
            Trouble::PdSilent => text!(lang, "verdict-pd-silent"),
            Trouble::DeadLearners { tables, .. } => {
                text!(lang, "verdict-dead-learners", tables = table_names(tables, lang))
            }
            Trouble::TiflashMissing { tables, shortage, .. } => {
                let tables = table_names(tables, lang);
                match shortage {
                    Shortage::FewStores { count: 0, .. } => text!(lang, "verdict-tiflash-no-store"),
                    Shortage::FewStores { count, wanted } => {
                        text!(lang, "verdict-tiflash-few-stores", count, wanted)
                    }
                    Shortage::Coming => text!(lang, "verdict-tiflash-coming", tables),
                    Shortage::Partial => text!(lang, "verdict-tiflash-partial", tables),
                    Shortage::Missing => text!(lang, "verdict-tiflash", tables),
                }
            }
            Trouble::FewReplicas { count, wanted, .. } => {
                text!(lang, "verdict-few-replicas", count, wanted)
            }
            Trouble::DeadMembers { count } => text!(lang, "verdict-dead-members", count),
            Trouble::StoppedMembers { count } => text!(lang, "verdict-stopped-members", count),
            Trouble::OutOfService(store) => text!(lang, "verdict-store", store),
            Trouble::Offline(store) => text!(lang, "verdict-offline", store),
            Trouble::Unregistered(store) => text!(lang, "verdict-unregistered", store),
            Trouble::Cut => text!(lang, "verdict-cut"),
            Trouble::Behind { count } => text!(lang, "verdict-behind", count),
            Trouble::Lookups { from, to } => text!(lang, "verdict-lookups", from, to),
            Trouble::Unreported { count } => text!(lang, "verdict-unreported", count),
            Trouble::Other(code) => diagnosis::words::name(*code, lang).to_owned(),
            Trouble::None => text!(lang, "verdict-no-findings"),
        }
    }

    /// Whether another verdict leads with the same kind of finding.
    pub fn is_like(&self, other: &Verdict) -> bool {
        std::mem::discriminant(&self.leading) == std::mem::discriminant(&other.leading)
    }

    /// Whether no action can bring the data back.
    pub fn is_hopeless(&self) -> bool {
        self.leading == Trouble::Hopeless
    }

    /// Whether Regions have a majority, and have yet to elect a leader.
    pub fn is_electing(&self) -> bool {
        matches!(self.leading, Trouble::NoLeader { .. })
    }

    /// Describes the lost writes and the Regions that were recreated empty. `None` if no data is
    /// lost.
    pub fn losses(&self, lang: Lang) -> Option<String> {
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
fn most_important_finding(findings: &Findings) -> Option<&FindingRow> {
    let first = findings.faults.first();
    if first.is_some_and(|finding| outranks_last_replica(finding.code)) {
        return first;
    }
    let few_replicas = findings.get(Code::FewReplicas);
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
    let mut stores = view.matrix.lanes.iter().filter(|store| store.engine == Engine::TiKv);
    stores.all(|store| store.is_stopped() && (store.has_lost_disk || !store.can_return()))
}

/// A table's name without its database, as the picture shows it.
pub(super) fn short_name(table: &str) -> &str {
    table.split_once('.').map_or(table, |(_, name)| name)
}

/// Lists one or two tables by name. More tables are only counted.
pub(super) fn table_names(tables: &[Rc<str>], lang: Lang) -> String {
    match tables.len() {
        ..=2 => lang.list(&Vec::from_iter(tables.iter().map(|name| short_name(name).to_owned()))),
        count => text!(lang, "verdict-tables", count),
    }
}

/// Adds the details that a finding's text needs, such as a count or the first store. `None` if the
/// finding has no text of its own or the details are missing; it is then reported by its name.
fn told(view: &ClusterView, row: &FindingRow) -> Option<Trouble> {
    let count = row.regions;
    let store = row.stores.first().copied();
    let tables = || view.tables.iter().filter(|table| row.tables.contains(&table.id));
    let names = || tables().map(|table| table.name.clone()).collect();

    Some(match row.code {
        Code::RecoveryHangs | Code::RecoveryRunning => Trouble::Recovering,
        Code::NoMajority => Trouble::NoMajority { count, region: row.region? },
        Code::WritesRefused => Trouble::NoSpace { count },
        Code::NoLeader => Trouble::NoLeader { count, region: row.region? },
        Code::RowsWithoutRegion => Trouble::Gap,
        Code::PdNoMajority if view.pd.running().next().is_none() => Trouble::PdSilent,
        Code::PdUnavailable => Trouble::PdSilent,
        Code::StoreUnregistered => Trouble::Unregistered(store?),
        Code::DeadLearner => {
            Trouble::DeadLearners { tables: names(), region: row.region?, store: store? }
        }
        Code::TiflashMissing => Trouble::TiflashMissing {
            tables: names(),
            first: tables().next()?.id,
            shortage: shortage(view, tables())?,
        },
        Code::RegionUnreported => Trouble::Unreported { count },
        Code::DiskFull => Trouble::DiskFull(store?),
        Code::LowSpace => Trouble::LowSpace(store?),
        Code::FewReplicas => {
            let (count, wanted) = row.voters?;
            Trouble::FewReplicas { count, wanted, region: row.region }
        }
        Code::StoreDown | Code::DeadPeer if view.headline.dead_peers > 0 => {
            let count = view.headline.dead_peers;
            match view.findings.get(Code::DeadPeer) {
                Some(_) => Trouble::DeadMembers { count },
                None => Trouble::StoppedMembers { count },
            }
        }
        Code::StoreDown => Trouble::OutOfService(store?),
        Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer => Trouble::Behind { count },
        Code::OfflineAtRisk | Code::StoreOffline => Trouble::Offline(store?),
        Code::NetworkFault => Trouble::Cut,
        Code::StoreBlacklisted | Code::AddressLookup => {
            let lookup = view.matrix.failing_lookup()?;
            Trouble::Lookups { from: lookup.from, to: lookup.to }
        }
        _ => return None,
    })
}

/// Learners that a Region lists on a running TiFlash store, although that store has destroyed them.
pub(super) fn dead_learners(view: &ClusterView) -> impl Iterator<Item = (&RegionRow, StoreId)> {
    view.matrix.rows.iter().flat_map(|row| {
        let dead = view.matrix.members(row).filter(|(cell, store)| {
            store.engine == Engine::TiFlash && !store.is_stopped() && cell.is_destroyed()
        });
        dead.map(move |(_, store)| (&**row, store.store))
    })
}

/// Classifies the state of `tables`, whose TiFlash replicas are not ready. `None` without tables.
fn shortage<'a>(
    view: &ClusterView,
    mut tables: impl Iterator<Item = &'a TableRow> + Clone,
) -> Option<Shortage> {
    let tiflash_stores = usable(view, Engine::TiFlash);
    let fewest_wanted = tables.clone().map(|table| table.replica_count).min()?;
    Some(if tiflash_stores < fewest_wanted {
        Shortage::FewStores { count: tiflash_stores, wanted: fewest_wanted }
    } else if tables.clone().all(|table| is_coming(view, table)) {
        Shortage::Coming
    } else if tables.all(|table| table.progress_bp > 0) {
        Shortage::Partial
    } else {
        Shortage::Missing
    })
}

/// Whether all of a table's missing TiFlash replicas are on their way: each Region that lacks one
/// already has enough learners on running TiFlash stores, healthy or being set up by an operator.
fn is_coming(view: &ClusterView, table: &TableRow) -> bool {
    let has_enough_learners = |row: &Rc<RegionRow>| {
        let has_operator = view.pd.operators.iter().any(|operator| operator.region == row.region);
        let learners = view.matrix.members(row).filter(|(cell, store)| {
            let is_working = has_operator || cell.condition == Condition::Well;
            store.engine == Engine::TiFlash && !store.is_stopped() && is_working
        });
        learners.count() as u64 >= table.replica_count
    };
    let mut lacking_regions =
        view.matrix.rows.iter().filter(|row| row.short && row.table_id == Some(table.id));
    table.held.is_none() && lacking_regions.all(has_enough_learners)
}
