//! Health rules for whole Regions: whether each accepts writes, and whether PD knows it. Each rule
//! passes the faults that it finds to `sink`, as cases.

use super::{Case, Sink};
use crate::base::ids::StoreId;
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::base::store::{Engine, StoreStatus};
use crate::health::facts::{Facts, LeaderState, PdMismatch, ProcessState, RegionFacts, SpaceState};
use crate::health::finding::Code;
use crate::health::quorum::has_majority;
use crate::proto::event::RecoveryStage;
use crate::proto::health::HealthIssue;

/// Reports a Region that accepts no writes. Returns whether it is without a leader because too few
/// of its voters run. `is_obsolete` says whether the logs show that a recovery has replaced it.
pub(super) fn check_availability<'a>(
    cluster: &'a Facts<'a>,
    facts: &'a RegionFacts<'a>,
    is_obsolete: bool,
    sink: Sink<'_, 'a>,
) -> bool {
    let region = facts.region;
    if let LeaderState::Elected(leader) | LeaderState::Reported(leader) = facts.leader
        && can_lead(cluster, region, leader)
    {
        // With a working leader, only full disks can block writes.
        check_full_disks(cluster, facts, leader, sink);
        return false;
    }

    // There is no working leader. Can any voter collect a majority?
    let can_elect = voters(region).any(|candidate| {
        answers(cluster, candidate)
            && has_majority(region, |peer| is_reachable(cluster, region, candidate.store, peer))
    });
    // The input does not name a leader, and there may well be one.
    if can_elect && facts.leader == LeaderState::Unknown {
        return false;
    }

    // Choose the finding, and name the stores of the voters that do not answer.
    let silent = voters(region).filter(|peer| !cluster.may_answer(*peer));
    let stopped: Vec<StoreId> = silent.map(|peer| peer.store).collect();
    let quorum_lost = !has_majority(region, |peer| cluster.may_answer(peer));
    let code = if let Some(&incoming) = cluster.routine.incoming_leaders.get(&region.id)
        && can_lead(cluster, region, incoming)
    {
        // Clients only retry for a moment.
        check_full_disks(cluster, facts, incoming, sink);
        Code::OperatorRunning
    } else if can_elect {
        Code::NoLeader
    } else if is_obsolete || is_left_from_recovery(cluster, facts) {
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

/// Reports the voters with full disks, if a write to the `leader` store fails because of them.
fn check_full_disks<'a>(
    cluster: &'a Facts<'a>,
    facts: &'a RegionFacts<'a>,
    leader: StoreId,
    sink: Sink<'_, 'a>,
) {
    let region = facts.region;
    let is_full = |peer: Peer| {
        cluster.stores.get(&peer.store).is_some_and(|store| store.space == Some(SpaceState::Full))
    };
    if !voters(region).any(is_full) {
        return;
    }

    let can_commit = |store: StoreId| {
        let takes_entries = |peer| gets_entries(cluster, region, store, peer) && !is_full(peer);
        can_lead(cluster, region, store) && has_majority(region, takes_entries)
    };
    let is_leader_full = region.peers.iter().any(|peer| peer.store == leader && is_full(*peer));
    let do_writes_work = if is_leader_full {
        // A full leader refuses the write, and tries to hand over to the first voter that has space
        // and is not reported as down. TiKV: `peer.rs:check_normal_proposal_with_disk_full_opt`.
        let is_down = |peer: Peer| cluster.peer_facts(peer.id).down_s.is_some();
        let successor = voters(region).find(|peer| !is_full(*peer) && !is_down(*peer));
        successor.is_some_and(|peer| {
            gets_entries(cluster, region, leader, peer) && can_commit(peer.store)
        })
    } else {
        can_commit(leader)
    };
    if do_writes_work {
        return;
    }

    for peer in voters(region).filter(|peer| is_full(*peer)) {
        sink(Case { store: Some(peer.store), ..Case::in_region(Code::WritesRefused, facts) });
    }
}

/// Whether the `leader` store may be running normally, and its log entries reach a majority.
fn can_lead(cluster: &Facts<'_>, region: &Region, leader: StoreId) -> bool {
    cluster.is_running(leader) != Some(false)
        && matches!(process_state(cluster, leader), None | Some(ProcessState::Running))
        && has_majority(region, |peer| gets_entries(cluster, region, leader, peer))
}

/// Whether a peer receives and confirms the log entries of the `leader` store, as far as is known.
pub(crate) fn gets_entries(
    cluster: &Facts<'_>,
    region: &Region,
    leader: StoreId,
    peer: Peer,
) -> bool {
    is_reachable(cluster, region, leader, peer)
        && !cluster.message_losses.drops_entries(region.id, leader, peer.store)
}

/// Whether a peer of `region` answers the messages of the store `from`, as far as is known.
fn is_reachable(cluster: &Facts<'_>, region: &Region, from: StoreId, peer: Peer) -> bool {
    answers(cluster, peer) && !cluster.is_cut(region.id, from, peer.store)
}

/// Whether a peer answers messages now, as far as is known. One in a paused process does not.
fn answers(cluster: &Facts<'_>, peer: Peer) -> bool {
    cluster.may_answer(peer) && process_state(cluster, peer.store) != Some(ProcessState::Paused)
}

/// The state of a store's process, which only the simulation knows.
fn process_state(cluster: &Facts<'_>, store: StoreId) -> Option<ProcessState> {
    cluster.stores.get(&store)?.process
}

fn voters(region: &Region) -> impl Iterator<Item = Peer> {
    region.peers.iter().copied().filter(|peer| peer.role != PeerRole::Learner)
}

/// Whether PD's copy of a Region is probably obsolete, because PD has only loaded it from storage.
fn is_left_from_recovery(cluster: &Facts<'_>, facts: &RegionFacts<'_>) -> bool {
    facts.leader == LeaderState::Unreported && cluster.may_be_obsolete(facts.region)
}

/// Reports a Region that PD is changing, or whose copy in PD differs from its leader's.
pub(super) fn check_pd_view<'a>(
    cluster: &Facts<'_>,
    facts: &'a RegionFacts<'a>,
    sink: Sink<'_, 'a>,
) {
    let region = facts.region.id;
    if facts.has_operator {
        let issue = facts.operator.map(|name| HealthIssue::OperatorUnderWay { region, name });
        sink(Case::in_region(Code::OperatorRunning, facts).with_issue(issue));
    }
    let (code, issue) = match facts.pd_mismatch {
        None => return,
        Some(PdMismatch::Unreported) if cluster.routine.new_regions.contains(&region) => {
            (Code::OperatorRunning, HealthIssue::UnknownToPd(region))
        }
        Some(PdMismatch::Unreported) => (Code::RegionUnreported, HealthIssue::UnknownToPd(region)),
        Some(PdMismatch::RefusedFor(by)) => {
            (Code::RegionRefused, HealthIssue::RefusedByPd { region, by })
        }
        Some(PdMismatch::Outdated(pd)) => {
            // PD will hear of the Region's latest change soon, so this is reported with the same
            // note as a running operator, and not as a fault.
            let leader = facts.region.epoch;
            (Code::OperatorRunning, HealthIssue::Disagreement { region, pd: *pd, leader })
        }
    };
    sink(Case::in_region(code, facts).with_issue(issue));
}

/// Reports each table with rows that belong to no Region.
pub(super) fn check_key_coverage<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    // In an incomplete list a gap proves nothing, except after a recovery.
    if !cluster.knows_regions {
        check_unreported_keys(cluster, sink);
        if !cluster.has_lasting_gaps {
            return;
        }
        // The missing keys may belong to no known table.
        sink(Case::new(Code::RowsWithoutRegion));
    }

    // Reports the tables with rows in the gap from `start` to `end`; `None` is unbounded.
    let mut report_gap = |start: &Key, end: Option<&Key>| {
        for table in &cluster.tables {
            // A real table may have indexes before its rows.
            let first_key = if cluster.has_lasting_gaps { &table.start } else { &table.rows_start };
            if *start < table.end && end.is_none_or(|end| first_key < end) {
                let case = Case { table: Some(table.id), ..Case::new(Code::RowsWithoutRegion) };
                sink(case.with_issue(HealthIssue::RowsWithoutRegion));
            }
        }
    };

    // Walk through the Regions in key order, and report each gap before, between or after them.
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
    if !cluster.has_region_gaps {
        return;
    }
    let mut logs = cluster.log_matches.unwrap_or_default().iter();
    match cluster.recovery.as_ref().filter(|recovery| recovery.stage != RecoveryStage::Idle) {
        Some(recovery) if recovery.stage == RecoveryStage::Finished => {
            if !cluster.has_lasting_gaps {
                sink(Case::new(Code::RegionUnreported));
            }
        }
        // Only the stores' logs show a recovery.
        None if logs.any(|lines| lines.demoted_store().is_some()) => {}
        Some(_) | None => return,
    }

    for (id, store) in cluster.stores.iter().filter(|(_, store)| store.meta.engine == Engine::TiKv)
    {
        if store.status() == Some(StoreStatus::Tombstone) && !cluster.given_up_stores.contains(id) {
            sink(Case::on_store(Code::RegionUnreported, *id));
        }
    }
}
