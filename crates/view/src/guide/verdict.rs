//! One verdict per cluster, with its leading finding. It applies the rules of the health check to
//! a recorded view, and also counts failures that PD has not noticed yet.

use std::cmp::Reverse;
use std::rc::Rc;

use sim::region::PeerRole;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId, TableId};
use text::text;

use super::choice::usable;
use crate::state::cluster_view::{AskState, Condition, Lane, RegionRow, Space, Standing, TableRow};
use crate::state::gauges::Series;
use crate::state::links::LinkFault;
use crate::state::marks::StoreMark;
use crate::{ClusterView, Lang};

/// How a cluster is doing, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    /// There is no finding.
    Healthy,
    /// Every Region accepts writes, but something needs attention.
    Degraded,
    /// Some rows cannot be written.
    Unavailable,
}

impl Health {
    /// The value of the attribute `data-verdict`.
    pub fn name(self) -> &'static str {
        match self {
            Health::Healthy => "healthy",
            Health::Degraded => "degraded",
            Health::Unavailable => "unavailable",
        }
    }

    /// The word on the screen.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Health::Healthy => "verdict-healthy",
            Health::Degraded => "verdict-degraded",
            Health::Unavailable => "verdict-unavailable",
        })
    }
}

/// The verdict on a cluster at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// How the cluster is doing.
    pub health: Health,
    /// Acknowledged writes that are lost. No repair restores them, so they do not affect `health`.
    pub lost_writes: u64,
    /// Regions of tables that unsafe recovery has created empty.
    pub emptied_regions: usize,
    pub(super) leading: Finding,
}

/// What is wrong. `region` and `store` name the first case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Finding {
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
    FewReplicas { count: u64, wanted: u64 },
    DeadMembers { count: usize },
    Offline(StoreId),
    OutOfService(StoreId),
    Cut,
    Behind { count: usize },
    Lookups { from: StoreId, to: StoreId },
    Unreported { count: usize },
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
    /// Judges a cluster, in time proportional to the number of its peers.
    pub fn of(view: &ClusterView) -> Verdict {
        let (health, leading) = match (outage(view), view.is_recovering()) {
            (Some(_), true) => (Health::Unavailable, Finding::Recovering),
            (Some(finding), false) => (Health::Unavailable, finding),
            (None, true) => (Health::Degraded, Finding::Recovering),
            (None, false) => degradation(view)
                .map_or((Health::Healthy, Finding::None), |finding| (Health::Degraded, finding)),
        };
        let emptied_regions = view.affected.iter().map(|table| table.empty_regions).sum();
        Verdict { health, lost_writes: view.headline.lost, emptied_regions, leading }
    }

    /// The leading finding, as a clause without a full stop.
    pub fn finding(&self, lang: Lang) -> String {
        match &self.leading {
            Finding::Recovering => text!(lang, "verdict-recovering"),
            Finding::NoMajority { count, .. } => text!(lang, "verdict-no-majority", count),
            Finding::NoLeader { count, .. } => text!(lang, "verdict-no-leader", count),
            Finding::NoSpace { count } => text!(lang, "verdict-no-space", count),
            Finding::DiskFull(store) => text!(lang, "verdict-disk-full", store),
            Finding::LowSpace(store) => text!(lang, "verdict-low-space", store),
            Finding::Gap => text!(lang, "verdict-gap"),
            Finding::PdSilent => text!(lang, "verdict-pd-silent"),
            Finding::DeadLearners { tables, .. } => {
                text!(lang, "verdict-dead-learners", tables = table_names(tables, lang))
            }
            Finding::TiflashMissing { tables, shortage, .. } => {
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
            Finding::FewReplicas { count, wanted } => {
                text!(lang, "verdict-few-replicas", count, wanted)
            }
            Finding::DeadMembers { count } => text!(lang, "verdict-dead-members", count),
            Finding::OutOfService(store) => text!(lang, "verdict-store", store),
            Finding::Offline(store) => text!(lang, "verdict-offline", store),
            Finding::Unregistered(store) => text!(lang, "verdict-unregistered", store),
            Finding::Cut => text!(lang, "verdict-cut"),
            Finding::Behind { count } => text!(lang, "verdict-behind", count),
            Finding::Lookups { from, to } => text!(lang, "verdict-lookups", from, to),
            Finding::Unreported { count } => text!(lang, "verdict-unreported", count),
            Finding::None => text!(lang, "verdict-no-findings"),
        }
    }

    /// Whether another verdict leads with the same kind of finding.
    pub fn is_like(&self, other: &Verdict) -> bool {
        std::mem::discriminant(&self.leading) == std::mem::discriminant(&other.leading)
    }

    /// Whether Regions have a majority, and have yet to elect a leader.
    pub fn is_electing(&self) -> bool {
        matches!(self.leading, Finding::NoLeader { .. })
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

/// How many rows match, and the Region of the first.
fn matching(view: &ClusterView, test: impl Fn(&RegionRow) -> bool) -> Option<(usize, RegionId)> {
    let mut rows = view.matrix.rows.iter().filter(|row| test(row));
    let first = rows.next()?;
    Some((1 + rows.count(), first.region))
}

fn outage(view: &ClusterView) -> Option<Finding> {
    let matrix = &view.matrix;
    let Some((count, region)) = matching(view, |row| !matrix.accepts_writes(row)) else {
        return matrix.has_gap.then_some(Finding::Gap);
    };
    Some(match matching(view, |row| !matrix.can_elect(row)) {
        Some((count, region)) => Finding::NoMajority { count, region },
        None => match matching(view, |row| matrix.lacks_space(row)) {
            Some((count, _)) => Finding::NoSpace { count },
            None => Finding::NoLeader { count, region },
        },
    })
}

/// The first finding of the rules, which are in order of priority.
fn degradation(view: &ClusterView) -> Option<Finding> {
    if !view.pd.is_serving {
        return Some(Finding::PdSilent);
    }
    let rules = [
        unregistered,
        blocked_tiflash,
        missing_tiflash,
        last_replica,
        unreported,
        disks,
        few_replicas,
        members,
        stores,
        lookups,
    ];
    rules.iter().find_map(|rule| rule(view))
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

fn blocked_tiflash(view: &ClusterView) -> Option<Finding> {
    let (row, store) = dead_learners(view).next()?;
    let ids = SortedSet::from_iter(dead_learners(view).filter_map(|(row, _)| row.table_id));
    let blocked = view.tables.iter().filter(|table| table.is_wanted() && ids.contains(&table.id));
    let tables: Vec<Rc<str>> = blocked.map(|table| table.name.clone()).collect();
    (!tables.is_empty()).then_some(Finding::DeadLearners { tables, region: row.region, store })
}

fn missing_tiflash(view: &ClusterView) -> Option<Finding> {
    let missing = view.tables.iter().filter(|table| table.is_wanted() && !table.is_ready());
    let first = missing.clone().next()?.id;
    let count = usable(view, Engine::TiFlash);
    let wanted = missing.clone().map(|table| table.replica_count).min()?;
    let shortage = if count < wanted {
        Shortage::FewStores { count, wanted }
    } else if missing.clone().all(|table| is_coming(view, table)) {
        Shortage::Coming
    } else if missing.clone().all(|table| 0 < table.progress_bp) {
        Shortage::Partial
    } else {
        Shortage::Missing
    };
    let tables = missing.map(|table| table.name.clone()).collect();
    Some(Finding::TiflashMissing { tables, first, shortage })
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

fn unregistered(view: &ClusterView) -> Option<Finding> {
    let mut running = view.matrix.lanes.iter().filter(|lane| !lane.is_stopped());
    Some(Finding::Unregistered(running.find(|lane| lane.standing == Standing::Unknown)?.store))
}

fn disks(view: &ClusterView) -> Option<Finding> {
    let running = view.matrix.lanes.iter().filter(|lane| !lane.is_stopped());
    let fullest = running.min_by_key(|lane| Reverse(lane.space))?;
    match fullest.space {
        Space::Enough => None,
        Space::Low => Some(Finding::LowSpace(fullest.store)),
        Space::Full => Some(Finding::DiskFull(fullest.store)),
    }
}

fn last_replica(view: &ClusterView) -> Option<Finding> {
    few_replicas(view).filter(|finding| matches!(finding, Finding::FewReplicas { count: 1, .. }))
}

fn few_replicas(view: &ClusterView) -> Option<Finding> {
    // A placement policy may ask for fewer voters than `max-replicas`.
    let is_short = |row: &&Rc<RegionRow>| 0 < row.dead || 0 < view.gauges.get(Series::MissPeer);
    let voters = |row: &Rc<RegionRow>| {
        let live = view.matrix.members(row).filter(|(cell, lane)| cell.runs_on(lane));
        let peers = live.filter_map(|(cell, _)| cell.member);
        peers.filter(|peer| peer.role != PeerRole::Learner).count() as u64
    };
    let count = view.matrix.rows.iter().filter(is_short).map(voters).min()?;
    let wanted = view.pd.max_replicas;
    (count < wanted).then_some(Finding::FewReplicas { count, wanted })
}

fn members(view: &ClusterView) -> Option<Finding> {
    if let count @ 1.. = view.headline.dead_peers {
        return Some(Finding::DeadMembers { count });
    }
    let lags = |row: &RegionRow| {
        view.matrix.members(row).any(|(cell, _)| cell.condition != Condition::Well)
    };
    matching(view, lags).map(|(count, _)| Finding::Behind { count })
}

fn stores(view: &ClusterView) -> Option<Finding> {
    let is_stuck = |mark: &StoreMark| matches!(mark, StoreMark::Paused | StoreMark::HeldApplier);
    let is_out =
        |lane: &&Lane| !lane.is_gone() && (!lane.is_up() || lane.marks.iter().any(is_stuck));
    if let Some(lane) = view.matrix.lanes.iter().find(is_out) {
        return Some(match lane.standing == Standing::Known(StoreStatus::Offline) {
            true => Finding::Offline(lane.store),
            false => Finding::OutOfService(lane.store),
        });
    }
    view.matrix.live_links().any(|link| link.fault == LinkFault::Cut).then_some(Finding::Cut)
}

/// Of the lookups that fail, the one that the picture spells out.
pub(super) fn failing_lookup(view: &ClusterView) -> Option<(StoreId, StoreId)> {
    let is_up = |store| view.matrix.lane(store).is_some_and(Lane::is_up);
    let failing = view.matrix.arcs.iter().filter(|arc| match arc.state {
        AskState::Asking => true,
        AskState::Blacklisted => is_up(arc.to),
        AskState::Over => false,
    });
    failing.map(|arc| (arc.from, arc.to)).max_by_key(|(from, to)| (Reverse(*from), *to))
}

fn lookups(view: &ClusterView) -> Option<Finding> {
    failing_lookup(view).map(|(from, to)| Finding::Lookups { from, to })
}

fn unreported(view: &ClusterView) -> Option<Finding> {
    matching(view, |row| row.pd_leader.is_none()).map(|(count, _)| Finding::Unreported { count })
}
