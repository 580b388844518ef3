//! Rules on whole Regions: whether each can be written, and whether PD knows it.

use super::{Case, Sink};
use crate::base::ids::StoreId;
use crate::base::region::{Key, Peer, PeerRole};
use crate::base::store::{Engine, StoreStatus};
use crate::health::facts::{Facts, InPd, Leader, Process, Record, RegionFacts, Space};
use crate::health::finding::Code;
use crate::health::quorum::has_majority;
use crate::proto::event::RecoveryStage;
use crate::proto::health::HealthIssue;

/// Reports a Region that accepts no writes. Returns whether it is without a leader because too few
/// of its voters run.
pub(super) fn availability<'a>(
    cluster: &'a Facts<'a>,
    facts: &'a RegionFacts<'a>,
    sink: Sink<'_, 'a>,
) -> bool {
    let region = facts.region;
    let store = |id: StoreId| cluster.stores.get(&id);
    let process = |id: StoreId| store(id).and_then(|store| store.process);
    let is_full = |peer: Peer| store(peer.store).is_some_and(|it| it.space == Some(Space::Full));
    let answers =
        |peer: Peer| cluster.may_answer(peer) && process(peer.store) != Some(Process::Paused);
    let reaches = |from: StoreId, peer: Peer| answers(peer) && !cluster.is_cut(from, peer.store);
    let voters = || region.peers.iter().copied().filter(|peer| peer.role != PeerRole::Learner);

    let leads = |leader: StoreId| {
        cluster.runs(leader) != Some(false)
            && matches!(process(leader), None | Some(Process::Running))
            && has_majority(region, |peer| reaches(leader, peer))
    };
    if let Leader::Elected(leader) | Leader::Reported(leader) = facts.leader
        && leads(leader)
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

    let can_elect = voters()
        .any(|from| answers(from) && has_majority(region, |peer| reaches(from.store, peer)));
    if can_elect && facts.leader == Leader::Unknown {
        return false;
    }
    let silent = voters().filter(|peer| !cluster.may_answer(*peer));
    let stopped: Vec<StoreId> = silent.map(|peer| peer.store).collect();
    let quorum_lost = !has_majority(region, |peer| cluster.may_answer(peer));
    let code = match can_elect {
        true => Code::NoLeader,
        false if is_left_from_recovery(cluster, facts) => Code::RegionRefused,
        false => Code::NoMajority,
    };
    for store in &stopped {
        sink(Case { store: Some(*store), ..Case::in_region(code, facts) });
    }
    // A leader that has lost its majority keeps the role until its next quorum check.
    let has_leader = matches!(facts.leader, Leader::Elected(_) | Leader::Forced);
    sink(Case::in_region(code, facts).with(match has_leader {
        true => HealthIssue::CannotCommit(region.id),
        false => HealthIssue::NoLeader { region: region.id, stopped, quorum_lost },
    }));
    quorum_lost && !has_leader
}

/// Whether PD has only loaded a Region from its storage, with a majority on Tombstones. Only a
/// recovery makes Tombstones of stores with voters, and it leaves every key with a leader. So this
/// copy is from before it. See `docs/findings/recovered-region-refused.md`.
fn is_left_from_recovery(cluster: &Facts<'_>, facts: &RegionFacts<'_>) -> bool {
    let is_tombstone =
        |peer: Peer| cluster.record(peer.store) == Record::Status(StoreStatus::Tombstone);
    // A recovery that PD still shows has not been followed by a restart.
    let is_shown = cluster.recovery.as_ref().is_some_and(|it| it.stage != RecoveryStage::Idle);
    facts.leader == Leader::Unreported
        && !is_shown
        && !has_majority(facts.region, |peer| !is_tombstone(peer))
}

/// Reports a Region of which PD has another picture than its leader, or that PD is changing.
pub(super) fn in_pd<'a>(facts: &'a RegionFacts<'a>, sink: Sink<'_, 'a>) {
    let region = facts.region.id;
    if facts.has_operator {
        let issue = facts.operator.map(|name| HealthIssue::OperatorUnderWay { region, name });
        sink(Case::in_region(Code::OperatorRunning, facts).with(issue));
    }
    let (code, issue) = match facts.in_pd {
        None => return,
        Some(InPd::Unreported) => (Code::RegionUnreported, HealthIssue::UnknownToPd(region)),
        Some(InPd::RefusedFor(by)) => {
            (Code::RegionRefused, HealthIssue::RefusedByPd { region, by })
        }
        Some(InPd::Outdated(pd)) => {
            let leader = facts.region.epoch;
            (Code::OperatorRunning, HealthIssue::Disagreement { region, pd: *pd, leader })
        }
    };
    sink(Case::in_region(code, facts).with(issue));
}

/// Reports each table with rows that belong to no Region.
pub(super) fn coverage<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    if !cluster.knows_regions {
        return unreported(cluster, sink);
    }
    let mut report = |from: &Key, to: Option<&Key>| {
        let tables = cluster.tables.iter();
        for table in tables.filter(|it| *from < it.end && to.is_none_or(|to| it.rows < *to)) {
            let case = Case { table: Some(table.id), ..Case::new(Code::RowsWithoutRegion) };
            sink(case.with(HealthIssue::RowsWithoutRegion));
        }
    };
    let mut covered = &Key::default();
    for RegionFacts { region, .. } in cluster.regions.iter().filter(|facts| facts.has_range) {
        if *covered < region.start {
            report(covered, Some(&region.start));
        }
        if region.end.is_empty() {
            return;
        }
        covered = covered.max(&region.end);
    }
    report(covered, None);
}

/// Reports the keys that PD has heard nothing of since a recovery cleared its Region cache, with
/// the Tombstones that the recovery did not name. See `docs/findings/live-store-tombstone.md`.
fn unreported<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let shown = cluster.recovery.as_ref().filter(|it| it.stage == RecoveryStage::Finished);
    let Some(shown) = shown.filter(|_| cluster.has_only_gaps) else { return };
    sink(Case::new(Code::RegionUnreported));
    for (id, store) in cluster.stores.iter().filter(|(_, it)| it.meta.engine == Engine::TiKv) {
        if store.status() == Some(StoreStatus::Tombstone) && !shown.named.contains(id) {
            sink(Case::on_store(Code::RegionUnreported, *id));
        }
    }
}
