//! Finds what does not work, without regard to why.

use std::rc::Rc;

use sim::StoreId;
use sim::health::{Code, Severity};
use sim::sorted::SortedSet;
use sim::store::Engine;

use crate::ClusterView;
use crate::judgement::placement::{are_replicas_coming, is_offline_store_stuck};
use crate::judgement::situation::Outage;
use crate::state::cluster_view::{RegionRow, TableView};
use crate::state::findings::FindingSummary;

/// What the application has lost, or the cluster has lost of its reserves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Harm {
    /// No TiKV store can bring its data back.
    DataLost,
    Outage(Outage),
    Recovering,
    /// The harm to the TiFlash replicas of the tables with these names.
    Tiflash(TiflashHarm, Vec<Rc<str>>),
    /// The Region with the fewest working voters has `count` of them.
    FewVoters {
        count: u64,
        wanted: u64,
    },
    /// So many members do not answer. Unless some `are_dead`, all are on stopped stores.
    AbsentReplicas {
        count: usize,
        are_dead: bool,
    },
    /// So many Regions have a replica that is behind.
    Behind(usize),
    /// PD has no report of so many Regions.
    Unreported(usize),
    ScaleIn {
        store: StoreId,
        is_stuck: bool,
    },
    /// All works, but a finding needs attention. Its cause says more than its name.
    Degraded(Code),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TiflashHarm {
    /// Regions list learners that no longer exist.
    DeadLearners,
    /// The replicas are in place, and do not answer.
    QueriesFail,
    /// PD is creating all the missing replicas.
    Coming,
    /// Each of the tables has some progress.
    Partial,
    Missing,
}

/// Whether every TiKV store has lost its disk, or is stopped and removed from the cluster for good.
pub(super) fn is_data_lost(view: &ClusterView) -> bool {
    let mut stores = view.matrix.stores.iter().filter(|store| store.engine == Engine::TiKv);
    stores.all(|store| store.is_stopped() && (store.has_lost_disk || !store.can_return()))
}

/// The gravest harm to the TiFlash replicas of the tables that have some of these `rows`, and the
/// tables that it hits.
pub(super) fn find_tiflash_harm<'a>(
    view: &'a ClusterView,
    rows: &[&RegionRow],
) -> Option<(TiflashHarm, Vec<&'a TableView>)> {
    // A healthy cluster has no such harm, and needs no visit of its Regions.
    if view.findings.faults.is_empty() {
        return None;
    }
    let mut own_tables = SortedSet::new();
    let mut unresponsive_tables = SortedSet::new();
    for row in rows.iter().filter(|row| !row.is_index) {
        own_tables.extend(row.table_id);
        if view.can_query(row) == Some(false) && view.matrix.is_tiflash_unresponsive(row) {
            unresponsive_tables.extend(row.table_id);
        }
    }
    let tables_with = |code: Code| -> Vec<&TableView> {
        let named = view.findings.get(code).map_or(&[][..], |finding| &finding.tables);
        let tables = view.tables.iter();
        tables.filter(|table| named.contains(&table.id) && own_tables.contains(&table.id)).collect()
    };

    let blocked = tables_with(Code::DeadLearner);
    if !blocked.is_empty() {
        return Some((TiflashHarm::DeadLearners, blocked));
    }

    let incomplete = tables_with(Code::TiflashMissing);
    if !incomplete.is_empty() {
        let harm = if incomplete.iter().all(|table| are_replicas_coming(view, table)) {
            TiflashHarm::Coming
        } else if incomplete.iter().all(|table| table.progress_bp > 0) {
            TiflashHarm::Partial
        } else {
            TiflashHarm::Missing
        };
        return Some((harm, incomplete));
    }

    let tables = view.tables.iter().filter(|table| unresponsive_tables.contains(&table.id));
    let failing: Vec<&TableView> = tables.collect();
    (!failing.is_empty()).then_some((TiflashHarm::QueriesFail, failing))
}

/// The harm of the most important finding that stops neither writes nor queries.
pub(super) fn find_degradation(view: &ClusterView) -> Option<Harm> {
    use Code::{DeadLearner, RecoveryHangs, RecoveryRunning, TiflashMissing};
    let findings = view.findings.faults.iter().filter(|finding| {
        finding.code.severity() == Severity::Degraded
            && !matches!(
                finding.code,
                RecoveryHangs | RecoveryRunning | DeadLearner | TiflashMissing
            )
    });
    let finding = most_important_finding(findings)?;

    let dead_peers = view.totals.dead_peers;
    Some(match (finding.code, finding.voters, finding.stores.first()) {
        (Code::FewReplicas, Some((count, wanted)), _) => Harm::FewVoters { count, wanted },
        // `dead_peers` includes the members on stopped stores, so they are called dead only if
        // the rules of health also report dead peers.
        (Code::StoreDown | Code::DeadPeer, ..) if dead_peers > 0 => {
            let are_dead = view.findings.get(Code::DeadPeer).is_some();
            Harm::AbsentReplicas { count: dead_peers, are_dead }
        }
        (Code::DownPeer | Code::SnapshotCanceled | Code::PendingPeer, ..) => {
            Harm::Behind(finding.region_count)
        }
        (Code::RegionUnreported, ..) => Harm::Unreported(finding.region_count),
        (Code::OfflineAtRisk | Code::StoreOffline, _, Some(&store)) => {
            Harm::ScaleIn { store, is_stuck: is_offline_store_stuck(view, store) }
        }
        (code, ..) => Harm::Degraded(code),
    })
}

/// The first of some `findings`, which are in the order of their codes. But a Region with only one
/// voter left takes precedence over minor findings, such as a full disk.
pub(in crate::judgement) fn most_important_finding<'a>(
    mut findings: impl Iterator<Item = &'a FindingSummary>,
) -> Option<&'a FindingSummary> {
    let first = findings.next()?;
    let is_minor = matches!(first.code, Code::RegionUnreported | Code::DiskFull | Code::LowSpace);
    let last_voter = findings.find(|finding| matches!(finding.voters, Some((1, _))));
    if is_minor { last_voter.or(Some(first)) } else { Some(first) }
}
