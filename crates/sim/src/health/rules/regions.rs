//! Health rules for whole Regions: whether each accepts writes, and whether PD knows it. Each rule
//! passes the faults that it finds to `sink`, as cases.

use super::{Case, Sink};
use crate::base::ids::StoreId;
use crate::base::region::{Key, Peer, PeerRole};
use crate::base::store::{Engine, StoreStatus};
use crate::health::facts::{
    Facts, LeaderState, PdMismatch, ProcessState, RegionFacts, SpaceState, StoreRecordState,
};
use crate::health::finding::Code;
use crate::health::quorum::has_majority;
use crate::proto::event::RecoveryStage;
use crate::proto::health::HealthIssue;

/// Reports a Region that accepts no writes. Returns whether it is without a leader because too few
/// of its voters run.
pub(super) fn check_availability<'a>(
    cluster: &'a Facts<'a>,
    facts: &'a RegionFacts<'a>,
    sink: Sink<'_, 'a>,
) -> bool {
    let region = facts.region;
    let store = |id: StoreId| cluster.stores.get(&id);
    let process = |id: StoreId| store(id).and_then(|store| store.process);
    let is_full =
        |peer: Peer| store(peer.store).is_some_and(|store| store.space == Some(SpaceState::Full));
    let answers =
        |peer: Peer| cluster.may_answer(peer) && process(peer.store) != Some(ProcessState::Paused);
    let reaches = |from: StoreId, peer: Peer| answers(peer) && !cluster.is_cut(from, peer.store);
    let voters = || region.peers.iter().copied().filter(|peer| peer.role != PeerRole::Learner);

    // With a working leader, only full disks can block writes.
    let is_working_leader = |leader: StoreId| {
        cluster.is_running(leader) != Some(false)
            && matches!(process(leader), None | Some(ProcessState::Running))
            && has_majority(region, |peer| reaches(leader, peer))
    };
    if let LeaderState::Elected(leader) | LeaderState::Reported(leader) = facts.leader
        && is_working_leader(leader)
    {
        if voters().any(is_full)
            && !has_majority(region, |peer| reaches(leader, peer) && !is_full(peer))
        {
            for peer in voters().filter(|peer| is_full(*peer)) {
                sink(Case {
                    store: Some(peer.store),
                    ..Case::in_region(Code::WritesRefused, facts)
                });
            }
        }
        return false;
    }

    // There is no working leader. Can any voter collect a majority?
    let can_elect = voters()
        .any(|from| answers(from) && has_majority(region, |peer| reaches(from.store, peer)));
    // The input does not name a leader, and there may well be one.
    if can_elect && facts.leader == LeaderState::Unknown {
        return false;
    }

    // Choose the finding, and name the stores of the voters that do not answer.
    let silent = voters().filter(|peer| !cluster.may_answer(*peer));
    let stopped: Vec<StoreId> = silent.map(|peer| peer.store).collect();
    let quorum_lost = !has_majority(region, |peer| cluster.may_answer(peer));
    let code = if can_elect {
        Code::NoLeader
    } else if is_left_from_recovery(cluster, facts) {
        Code::RegionRefused
    } else {
        Code::NoMajority
    };
    for store in &stopped {
        sink(Case { store: Some(*store), ..Case::in_region(code, facts) });
    }

    // A leader that has lost its majority keeps the role until its next quorum check.
    let has_leader = matches!(facts.leader, LeaderState::Elected(_) | LeaderState::Forced);
    let issue = if has_leader {
        HealthIssue::CannotCommit(region.id)
    } else {
        HealthIssue::NoLeader { region: region.id, stopped, quorum_lost }
    };
    sink(Case::in_region(code, facts).with_issue(issue));
    quorum_lost && !has_leader
}

/// Whether PD's copy of a Region is an obsolete one from before an unsafe recovery: PD has only
/// loaded it from storage, and its majority is on Tombstones. Only a recovery turns stores with
/// voters into Tombstones, and it leaves every key with a leader.
/// See `docs/findings/recovered-region-refused.md`.
fn is_left_from_recovery(cluster: &Facts<'_>, facts: &RegionFacts<'_>) -> bool {
    let is_tombstone = |peer: Peer| {
        cluster.store_record(peer.store) == StoreRecordState::Status(StoreStatus::Tombstone)
    };
    // If PD still shows a recovery, PD has not restarted and reloaded its storage since.
    let shows_recovery =
        cluster.recovery.as_ref().is_some_and(|recovery| recovery.stage != RecoveryStage::Idle);
    facts.leader == LeaderState::Unreported
        && !shows_recovery
        && !has_majority(facts.region, |peer| !is_tombstone(peer))
}

/// Reports a Region that PD is changing, or whose copy in PD differs from its leader's.
pub(super) fn check_pd_view<'a>(facts: &'a RegionFacts<'a>, sink: Sink<'_, 'a>) {
    let region = facts.region.id;
    if facts.has_operator {
        let issue = facts.operator.map(|name| HealthIssue::OperatorUnderWay { region, name });
        sink(Case::in_region(Code::OperatorRunning, facts).with_issue(issue));
    }
    let (code, issue) = match facts.pd_mismatch {
        None => return,
        Some(PdMismatch::Unreported) => (Code::RegionUnreported, HealthIssue::UnknownToPd(region)),
        Some(PdMismatch::RefusedFor(by)) => {
            (Code::RegionRefused, HealthIssue::RefusedByPd { region, by })
        }
        Some(PdMismatch::Outdated(pd)) => {
            // This is only a note: PD has yet to hear of the Region's latest change.
            let leader = facts.region.epoch;
            (Code::OperatorRunning, HealthIssue::Disagreement { region, pd: *pd, leader })
        }
    };
    sink(Case::in_region(code, facts).with_issue(issue));
}

/// Reports each table with rows that belong to no Region.
pub(super) fn check_key_coverage<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    if !cluster.knows_regions {
        // In an incomplete list a gap proves nothing, except after a recovery.
        return check_unreported_keys(cluster, sink);
    }
    // Reports the tables with rows in the gap from `start` to `end`; `None` is unbounded.
    let mut report_gap = |start: &Key, end: Option<&Key>| {
        for table in &cluster.tables {
            if *start < table.end && end.is_none_or(|end| table.rows_start < *end) {
                let case = Case { table: Some(table.id), ..Case::new(Code::RowsWithoutRegion) };
                sink(case.with_issue(HealthIssue::RowsWithoutRegion));
            }
        }
    };

    // The Regions are in key order.
    let mut covered_until = &Key::default();
    for RegionFacts { region, .. } in cluster.regions.iter().filter(|facts| facts.has_range) {
        if region.start > *covered_until {
            report_gap(covered_until, Some(&region.start));
        }
        // An empty end key covers the rest of the key space.
        if region.end.is_empty() {
            return;
        }
        covered_until = covered_until.max(&region.end);
    }
    report_gap(covered_until, None);
}

/// Reports keys that have had no heartbeat since a recovery cleared PD's Region cache. Tombstones
/// that the recovery did not name are reported too, because they may still hold those keys.
/// See `docs/findings/live-store-tombstone.md`.
fn check_unreported_keys<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let Some(recovery) = &cluster.recovery else { return };
    if recovery.stage != RecoveryStage::Finished || !cluster.has_region_gaps {
        return;
    }
    sink(Case::new(Code::RegionUnreported));
    for (id, store) in cluster.stores.iter().filter(|(_, store)| store.meta.engine == Engine::TiKv)
    {
        if store.status() == Some(StoreStatus::Tombstone) && !recovery.named_stores.contains(id) {
            sink(Case::on_store(Code::RegionUnreported, *id));
        }
    }
}
