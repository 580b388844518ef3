//! Compares two snapshots of a cluster: how far each ongoing change has come, how long the rest
//! will take, and which changes are stuck.
//!
//! PD's own `stores/progress` is not used: it has promised seconds for a scale-in that was stuck.

use std::collections::BTreeMap;

use cluster_snapshot::{Snapshot, Store};
use sim::health::{Code, Diagnosis, HIBERNATED_REPORT_MS, Health};
use sim::ids::{MINUTE, SECOND};
use sim::store::{Engine, StoreStatus};
use sim::tidb::PROGRESS_FULL;
use sim::{PeerId, StoreId, TableId};
use text::{Lang, rough_duration, text};

use crate::facts::balancing;
use crate::facts::region_gaps::{has_lasting_gaps, have_same_gaps};
use crate::facts::store_contents::replica_counts;
use crate::findings::Finding;

/// A change that is under way in the later sample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OngoingChange {
    pub kind: OngoingChangeKind,
    pub store: Option<StoreId>,
    /// The table whose TiFlash replicas are built.
    table: Option<TableId>,
    /// The beginning of `text`, without the pace.
    description: String,
    /// How it has gone between the samples.
    pub pace: ChangePace,
    /// The sentence that the operator reads, translated.
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OngoingChangeKind {
    /// An Offline store is emptied.
    ScaleIn,
    /// A store fills up to the average of its engine.
    ScaleOut,
    /// The TiFlash replicas of a table are built.
    Tiflash,
    /// Down and pending peers catch up.
    PeersBehind,
}

/// How a change has gone between two samples.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangePace {
    /// At the same rate, it ends after so many milliseconds.
    Moving(u64),
    /// It has not advanced, although there was time to.
    Stuck,
    /// It has not advanced, and the samples are too close to call that stuck. Or it has
    /// advanced, and lacks the room to finish.
    Unknown,
}

/// The progress of all ongoing changes between two snapshots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SampleDiff {
    /// The time between their latest heartbeats.
    pub elapsed_ms: u64,
    /// Scale-ins, scale-outs, TiFlash replicas, and peers that are behind.
    pub changes: Vec<OngoingChange>,
    /// Whether the same keys have lacked a Region for so long that no late report will fill them.
    pub(crate) do_gaps_last: bool,
}

impl OngoingChange {
    fn is_part_of(&self, finding: &Finding) -> bool {
        match self.kind {
            OngoingChangeKind::ScaleIn => finding.code == Code::StoreOffline,
            OngoingChangeKind::Tiflash => {
                finding.code == Code::TiflashMissing
                    && self.table.is_some_and(|table| finding.table_ids.contains(&table))
            }
            OngoingChangeKind::ScaleOut | OngoingChangeKind::PeersBehind => false,
        }
    }
}

impl OngoingChangeKind {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            OngoingChangeKind::ScaleIn => "scale-in",
            OngoingChangeKind::ScaleOut => "scale-out",
            OngoingChangeKind::Tiflash => "tiflash",
            OngoingChangeKind::PeersBehind => "peers-behind",
        }
    }
}

impl ChangePace {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ChangePace::Moving(_) => "moving",
            ChangePace::Stuck => "stuck",
            ChangePace::Unknown => "unknown",
        }
    }

    /// Estimates a change's pace from the work that was left `before` and is `left` now. Leaders
    /// report once a minute, so no progress in a shorter time means nothing.
    fn estimate(before: u64, left: u64, elapsed_ms: u64) -> ChangePace {
        match before.saturating_sub(left) {
            0 if elapsed_ms >= MINUTE => ChangePace::Stuck,
            0 => ChangePace::Unknown,
            done => ChangePace::Moving(left.saturating_mul(elapsed_ms) / done),
        }
    }

    fn text(self, lang: Lang) -> String {
        match self {
            ChangePace::Moving(ms) => {
                text!(lang, "motion-left", time = rough_duration(ms.max(SECOND)))
            }
            ChangePace::Stuck => text!(lang, "motion-stuck"),
            ChangePace::Unknown => text!(lang, "motion-too-soon"),
        }
    }
}

impl SampleDiff {
    /// Compares two samples. `None` unless both have all of PD's Regions, and the second is the
    /// later one.
    pub fn between(earlier: &Snapshot, later: &Snapshot, lang: Lang) -> Option<SampleDiff> {
        let elapsed_ms = later.now_ms?.checked_sub(earlier.now_ms?)?;
        let is_whole = |snapshot: &Snapshot| snapshot.is_complete() || has_lasting_gaps(snapshot);
        let do_gaps_last = elapsed_ms >= HIBERNATED_REPORT_MS && have_same_gaps(earlier, later);
        let are_whole = do_gaps_last || (is_whole(earlier) && is_whole(later));
        if elapsed_ms == 0 || !are_whole {
            return None;
        }

        let mut diff = SampleDiff { elapsed_ms, changes: Vec::new(), do_gaps_last };
        diff.add_scaling(earlier, later, lang);
        diff.add_tiflash_builds(earlier, later, lang);
        diff.add_peers_behind(earlier, later, lang);
        Some(diff)
    }

    /// The pace of each part of a finding of the later sample: of its scale-ins, of its tables'
    /// TiFlash replicas, or else of the Regions that it had in the `earlier` diagnosis.
    pub(crate) fn paces_of(&self, finding: &Finding, earlier: &Diagnosis) -> Vec<ChangePace> {
        let parts = self.changes.iter().filter(|change| change.is_part_of(finding));
        let paces: Vec<_> = parts.map(|change| change.pace).collect();
        if !paces.is_empty() {
            return paces;
        }

        let before = earlier.finding(finding.code).map_or(&[][..], |finding| &finding.regions);
        if before.is_empty() {
            return Vec::new();
        }
        let left = before.iter().filter(|id| finding.regions.binary_search(id).is_ok()).count();
        vec![ChangePace::estimate(before.len() as u64, left as u64, self.elapsed_ms)]
    }

    /// Changes stuck peers to `Unknown`, if the cluster has no fault and the samples are close. A
    /// routine move can keep its new peer pending for some minutes.
    pub(crate) fn allow_for_moves(&mut self, diagnosis: &Diagnosis, lang: Lang) {
        if self.is_conclusive() || diagnosis.health >= Health::Degraded {
            return;
        }
        for change in &mut self.changes {
            if change.kind == OngoingChangeKind::PeersBehind && change.pace == ChangePace::Stuck {
                change.pace = ChangePace::Unknown;
                change.text = text!(lang, "motion-maybe-move", what = change.description);
            }
        }
    }

    /// The stores with stuck work that the diagnosis of the `later` sample does not report.
    pub(crate) fn unreported_stuck_stores(
        &self,
        earlier: &Snapshot,
        later: &Snapshot,
        diagnosis: &Diagnosis,
    ) -> Vec<StoreId> {
        let mut stores = Vec::new();
        for change in self.changes.iter().filter(|change| change.pace == ChangePace::Stuck) {
            match change.kind {
                OngoingChangeKind::ScaleOut => stores.extend(change.store),
                // No finding reports these peers: in one sample, they look like a routine move.
                OngoingChangeKind::PeersBehind if diagnosis.health < Health::Degraded => {
                    let peers = later.regions.iter().flat_map(|region| &region.peers);
                    let stuck = peers
                        .filter(|peer| is_behind(earlier, peer.id) && is_behind(later, peer.id));
                    stores.extend(stuck.map(|peer| peer.store));
                }
                OngoingChangeKind::PeersBehind
                | OngoingChangeKind::ScaleIn
                | OngoingChangeKind::Tiflash => {}
            }
        }
        stores
    }

    /// Withdraws the remaining time of each change that the `findings` show to lack room.
    pub(crate) fn withdraw_estimates(&mut self, findings: &[Finding], lang: Lang) {
        for finding in findings {
            let Some(shortage) = finding.room_shortage() else { continue };
            for change in &mut self.changes {
                let lacks_room = change.is_part_of(finding)
                    || change.store.is_some_and(|store| shortage.stores.contains(&store));
                if lacks_room && matches!(change.pace, ChangePace::Moving(_)) {
                    change.pace = ChangePace::Unknown;
                    change.text = text!(lang, "motion-no-room", what = change.description);
                }
            }
        }
    }

    /// Whether even hibernating leaders have reported between the samples, so that a state in both
    /// is more than a late report.
    pub(crate) fn is_conclusive(&self) -> bool {
        self.elapsed_ms >= HIBERNATED_REPORT_MS
    }

    /// Adds the Offline stores that still have replicas, and the stores that are filling up to the
    /// average of their engine, or should be.
    fn add_scaling(&mut self, earlier: &Snapshot, later: &Snapshot, lang: Lang) {
        let earlier_counts = replica_counts(&earlier.regions);
        let later_counts = replica_counts(&later.regions);
        let count = |counts: &BTreeMap<StoreId, u64>, id| counts.get(&id).copied().unwrap_or(0);
        let unfilled = balancing::stores_due_to_fill(later, &crate::facts::from_snapshot(later));
        for (&id, store) in &later.stores {
            let before = count(&earlier_counts, id);
            let after = count(&later_counts, id);
            let name = later.describe_store(id, lang);

            let average = average_replica_count(later, &later_counts, store.meta.engine);
            // A store with 90% of the average counts as filled.
            let is_filling = after > before && 10 * after < 9 * average;

            if store.status == Some(StoreStatus::Offline) && after > 0 {
                let what = text!(lang, "motion-scale-in", store = name, before, after);
                let pace = ChangePace::estimate(before, after, self.elapsed_ms);
                self.add(OngoingChangeKind::ScaleIn, Some(id), &what, pace, lang);
            } else if takes_replicas(store) && is_filling {
                let what = text!(lang, "motion-scale-out", store = name, before, after, average);
                let pace = ChangePace::estimate(average - before, average - after, self.elapsed_ms);
                self.add(OngoingChangeKind::ScaleOut, Some(id), &what, pace, lang);
            } else if unfilled.contains(&id)
                && after == before
                && earlier.stores.get(&id).is_some_and(takes_replicas)
            {
                let what = text!(lang, "motion-not-filling", store = name, after, average);
                let left = average.saturating_sub(after);
                let pace = ChangePace::estimate(left, left, self.elapsed_ms);
                self.add(OngoingChangeKind::ScaleOut, Some(id), &what, pace, lang);
            }
        }
    }

    /// Adds the tables whose TiFlash replicas are not complete yet.
    fn add_tiflash_builds(&mut self, earlier: &Snapshot, later: &Snapshot, lang: Lang) {
        for (id, progress) in later.tiflash_progress.iter() {
            let Some(earlier_progress) = earlier.tiflash_progress.get(id) else { continue };
            // Progress is in basis points, and shown in percent.
            let before = earlier_progress.progress_bp;
            let after = progress.progress_bp;
            if after >= PROGRESS_FULL && progress.is_available {
                continue;
            }
            let table = later.table_label(*id, lang);
            let what =
                text!(lang, "motion-tiflash", table, before = before / 100, after = after / 100);
            let pace = ChangePace::estimate(
                PROGRESS_FULL.saturating_sub(before),
                PROGRESS_FULL.saturating_sub(after),
                self.elapsed_ms,
            );
            self.add(OngoingChangeKind::Tiflash, None, &what, pace, lang).table = Some(*id);
        }
    }

    /// Adds the peers that are down or pending in both snapshots. Those that fell behind in between
    /// belong to new moves, and are not counted.
    fn add_peers_behind(&mut self, earlier: &Snapshot, later: &Snapshot, lang: Lang) {
        let only_pending =
            earlier.pending_peers.iter().filter(|peer| !earlier.down_peers.contains(peer));
        let were_behind: Vec<_> = only_pending.chain(earlier.down_peers.iter()).collect();
        let left = were_behind.iter().copied().filter(|peer| is_behind(later, **peer)).count();
        if left > 0 {
            let what = text!(lang, "motion-peers", before = were_behind.len(), left);
            let pace = ChangePace::estimate(were_behind.len() as u64, left as u64, self.elapsed_ms);
            self.add(OngoingChangeKind::PeersBehind, None, &what, pace, lang);
        }
    }

    /// Records a change, and returns it. `what` describes it, and its sentence adds the `pace`.
    fn add(
        &mut self,
        kind: OngoingChangeKind,
        store: Option<StoreId>,
        what: &str,
        pace: ChangePace,
        lang: Lang,
    ) -> &mut OngoingChange {
        let text = text!(lang, "motion-change", what, pace = pace.text(lang));
        self.changes.push(OngoingChange {
            kind,
            store,
            table: None,
            description: what.to_owned(),
            pace,
            text,
        });
        self.changes.last_mut().expect("it was just added")
    }
}

fn is_behind(snapshot: &Snapshot, peer: PeerId) -> bool {
    snapshot.pending_peers.contains(&peer) || snapshot.down_peers.contains(&peer)
}

/// Whether a store is Up, and is neither a compute node nor set aside for a special use.
fn takes_replicas(store: &Store) -> bool {
    store.status == Some(StoreStatus::Up) && !store.is_compute && !store.meta.has_special_use()
}

/// The average of the replica `counts` of an engine's stores that take replicas; 0 without any.
fn average_replica_count(
    snapshot: &Snapshot,
    counts: &BTreeMap<StoreId, u64>,
    engine: Engine,
) -> u64 {
    let stores = || {
        snapshot
            .stores
            .values()
            .filter(|store| takes_replicas(store) && store.meta.engine == engine)
    };
    let total: u64 = stores().filter_map(|store| counts.get(&store.meta.id)).sum();
    total / stores().count().max(1) as u64
}
