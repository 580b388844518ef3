//! The verdict on a cluster in words, with the finding that it leads with. The rules of the
//! diagnosis have judged the cluster; here their first finding gets the details that it is told
//! with.

use std::rc::Rc;

pub use sim::health::Health;
use sim::health::{Code, Severity};
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};
use text::text;

use super::choice::usable;
use crate::state::cluster_view::{Condition, RegionRow, TableRow};
use crate::state::findings::FindingRow;
use crate::{ClusterView, Lang};

/// A verdict as the word on the screen.
pub fn health_text(health: Health, lang: Lang) -> &'static str {
    lang.text(match health {
        Health::Healthy => "verdict-healthy",
        Health::Unknown => "verdict-unknown",
        Health::Degraded => "verdict-degraded",
        Health::Unavailable => "verdict-unavailable",
    })
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub health: Health,
    /// Acknowledged writes that are lost. No repair restores them, so they do not affect `health`.
    pub lost_writes: u64,
    /// Regions of tables that unsafe recovery has created empty.
    pub emptied_regions: usize,
    pub(super) leading: Trouble,
}

/// The leading finding. `region` and `store` name its first case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Trouble {
    Hopeless,
    Recovering,
    NoMajority { count: usize, region: RegionId },
    NoLeader { count: usize, region: RegionId },
    NoSpace { count: usize },
    DiskFull(StoreId),
    LowSpace(StoreId),
    Gap,
    PdSilent,
    Unregistered(StoreId),
    DeadLearners { tables: Vec<Rc<str>>, region: RegionId, store: StoreId },
    TiflashMissing { tables: Vec<Rc<str>>, first: TableId, shortage: Shortage },
    FewReplicas { count: u64, wanted: u64, region: Option<RegionId> },
    DeadMembers { count: usize },
    StoppedMembers { count: usize },
    Offline(StoreId),
    OutOfService(StoreId),
    Cut,
    Behind { count: usize },
    Lookups { from: StoreId, to: StoreId },
    Unreported { count: usize },
    Other(Code),
    None,
}

/// What is known about TiFlash replicas that are not ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shortage {
    FewStores { count: u64, wanted: u64 },
    Coming,
    Partial,
    Missing,
}

impl Verdict {
    pub fn of(view: &ClusterView) -> Verdict {
        let findings = &view.findings;
        let last_replica =
            findings.get(Code::FewReplicas).filter(|it| matches!(it.voters, Some((1, _))));
        let first = findings.faults.first();
        let first = first.filter(|it| outranks_last_replica(it.code)).or(last_replica).or(first);
        let health = findings.health;
        let leading = match first {
            _ if is_hopeless(view) => Trouble::Hopeless,
            Some(row) => told(view, row).unwrap_or(Trouble::Other(row.code)),
            None => Trouble::None,
        };
        let emptied_regions = view.affected.iter().map(|table| table.empty_regions).sum();
        Verdict { health, lost_writes: view.headline.lost, emptied_regions, leading }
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

    /// The data that is lost, if any is.
    pub fn losses(&self, lang: Lang) -> Option<String> {
        let (writes, regions) = (self.lost_writes, self.emptied_regions);
        let writes = (0 < writes).then(|| text!(lang, "verdict-lost", count = writes));
        let regions = (0 < regions).then(|| text!(lang, "verdict-emptied", count = regions));
        let losses: Vec<String> = writes.into_iter().chain(regions).collect();
        (!losses.is_empty()).then(|| lang.list(&losses))
    }
}

/// Whether a finding matters more than a Region's last replica: an outage, or trouble with a
/// recovery, with PD or with TiFlash.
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
    let mut stores = view.matrix.lanes.iter().filter(|lane| lane.engine == Engine::TiKv);
    stores.all(|lane| lane.is_stopped() && (lane.has_lost_disk || !lane.can_return()))
}

/// A table's name without its database, as the picture shows it.
pub(super) fn short_name(table: &str) -> &str {
    table.split_once('.').map_or(table, |(_, name)| name)
}

/// Up to two tables by name, more by their number.
pub(super) fn table_names(tables: &[Rc<str>], lang: Lang) -> String {
    match tables.len() {
        ..=2 => lang.list(&Vec::from_iter(tables.iter().map(|name| short_name(name).to_owned()))),
        count => text!(lang, "verdict-tables", count),
    }
}

/// A finding with the details that it is told with; `None` if its name has to do.
fn told(view: &ClusterView, row: &FindingRow) -> Option<Trouble> {
    let (count, store) = (row.regions, row.stores.first().copied());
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
        Code::FewReplicas => row.voters.map(|(count, wanted)| Trouble::FewReplicas {
            count,
            wanted,
            region: row.region,
        })?,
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
        Code::StoreBlacklisted | Code::AddressLookup => view
            .matrix
            .failing_lookup()
            .map(|arc| Trouble::Lookups { from: arc.from, to: arc.to })?,
        _ => return None,
    })
}

/// Learners that a Region lists on a running TiFlash store, although that store has destroyed them.
pub(super) fn dead_learners(view: &ClusterView) -> impl Iterator<Item = (&RegionRow, StoreId)> {
    view.matrix.rows.iter().flat_map(|row| {
        let dead = view.matrix.members(row).filter(|(cell, lane)| {
            lane.engine == Engine::TiFlash && !lane.is_stopped() && cell.is_destroyed()
        });
        dead.map(move |(_, lane)| (&**row, lane.store))
    })
}

fn shortage<'a>(
    view: &ClusterView,
    mut missing: impl Iterator<Item = &'a TableRow> + Clone,
) -> Option<Shortage> {
    let count = usable(view, Engine::TiFlash);
    let wanted = missing.clone().map(|table| table.replica_count).min()?;
    Some(if count < wanted {
        Shortage::FewStores { count, wanted }
    } else if missing.clone().all(|table| is_coming(view, table)) {
        Shortage::Coming
    } else if missing.all(|table| 0 < table.progress_bp) {
        Shortage::Partial
    } else {
        Shortage::Missing
    })
}

/// Whether each Region that counts as short of a TiFlash replica is getting it, or already has it.
fn is_coming(view: &ClusterView, table: &TableRow) -> bool {
    let is_served = |row: &Rc<RegionRow>| {
        let has_operator = view.pd.operators.iter().any(|operator| operator.region == row.region);
        let learners = view.matrix.members(row).filter(|(cell, lane)| {
            let is_working = has_operator || cell.condition == Condition::Well;
            lane.engine == Engine::TiFlash && !lane.is_stopped() && is_working
        });
        table.replica_count <= learners.count() as u64
    };
    let mut short =
        view.matrix.rows.iter().filter(|row| row.short && row.table_id == Some(table.id));
    table.held.is_none() && short.all(is_served)
}
