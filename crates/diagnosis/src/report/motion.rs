//! What has moved between two samples of a cluster, how long the rest will take, and what is stuck.
//!
//! PD's own `stores/progress` is not used: it has promised seconds for a scale-in that was stuck.

use std::collections::BTreeMap;

use cluster_files::{Snapshot, Store};
use sim::StoreId;
use sim::ids::{MINUTE, SECOND};
use sim::store::StoreStatus;
use sim::tidb::PROGRESS_FULL;
use text::{Lang, roughly, text};

/// A change that is under way in the later sample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub kind: ChangeKind,
    pub store: Option<StoreId>,
    /// How it has gone between the samples.
    pub pace: Pace,
    /// The sentence that the operator reads, translated.
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeKind {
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
pub enum Pace {
    /// At the same rate, it ends after so many milliseconds.
    Moving(u64),
    /// It has not advanced, although there was time to.
    Stuck,
    /// It has not advanced, and the samples are too close to call that stuck.
    Unknown,
}

/// Everything that is under way between two samples.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Motion {
    /// The time between their latest heartbeats.
    pub elapsed_ms: u64,
    /// Scale-ins, scale-outs, TiFlash replicas, and peers that are behind.
    pub changes: Vec<Change>,
}

impl ChangeKind {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ChangeKind::ScaleIn => "scale-in",
            ChangeKind::ScaleOut => "scale-out",
            ChangeKind::Tiflash => "tiflash",
            ChangeKind::PeersBehind => "peers-behind",
        }
    }
}

impl Pace {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Pace::Moving(_) => "moving",
            Pace::Stuck => "stuck",
            Pace::Unknown => "unknown",
        }
    }

    /// From the work that was left before and is left now. Leaders report once a minute.
    fn of(before: u64, left: u64, elapsed_ms: u64) -> Pace {
        match before.saturating_sub(left) {
            0 if elapsed_ms >= MINUTE => Pace::Stuck,
            0 => Pace::Unknown,
            done => Pace::Moving(left.saturating_mul(elapsed_ms) / done),
        }
    }

    fn text(self, lang: Lang) -> String {
        match self {
            Pace::Moving(ms) => text!(lang, "motion-left", time = roughly(ms.max(SECOND))),
            Pace::Stuck => text!(lang, "motion-stuck"),
            Pace::Unknown => text!(lang, "motion-too-soon"),
        }
    }
}

impl Motion {
    /// Compares two samples. `None` unless both have all Regions, and the second is the later one.
    pub fn between(earlier: &Snapshot, later: &Snapshot, lang: Lang) -> Option<Motion> {
        let elapsed_ms = later.now_ms?.checked_sub(earlier.now_ms?)?;
        if elapsed_ms == 0 || !earlier.is_complete() || !later.is_complete() {
            return None;
        }
        let mut changes = Vec::new();
        let mut add = |kind, store, what: String, before: u64, left: u64| {
            let pace = Pace::of(before, left, elapsed_ms);
            let text = text!(lang, "motion-change", what, pace = pace.text(lang));
            changes.push(Change { kind, store, pace, text });
        };

        // Stores that are emptied, and stores that fill up to the average of their kind.
        let (then, now) = (replicas(earlier), replicas(later));
        let count = |all: &BTreeMap<StoreId, u64>, id| all.get(&id).copied().unwrap_or(0);
        let is_up = |store: &&Store| store.status == Some(StoreStatus::Up) && !store.is_compute;
        for (&id, known) in &later.stores {
            let (before, after, store) =
                (count(&then, id), count(&now, id), later.described(id, lang));
            let alike = later.stores.values().filter(is_up);
            let alike = Vec::from_iter(alike.filter(|it| it.meta.engine == known.meta.engine));
            let sum: u64 = alike.iter().map(|it| count(&now, it.meta.id)).sum();
            let average = sum / alike.len().max(1) as u64;
            if known.status == Some(StoreStatus::Offline) && after > 0 {
                let what = text!(lang, "motion-scale-in", store, before, after);
                add(ChangeKind::ScaleIn, Some(id), what, before, after);
            } else if is_up(&known) && before < after && 10 * after < 9 * average {
                let what = text!(lang, "motion-scale-out", store, before, after, average);
                add(ChangeKind::ScaleOut, Some(id), what, average - before, average - after);
            }
        }

        for (id, shown) in later.tiflash_progress.iter() {
            let (Some(before), after) = (earlier.tiflash_progress.get(id), shown.progress_bp)
            else {
                continue;
            };
            if after < PROGRESS_FULL {
                let (table, before) = (later.name_of_table(*id, lang), before.progress_bp);
                let what = text!(
                    lang,
                    "motion-tiflash",
                    table,
                    before = before / 100,
                    after = after / 100
                );
                add(ChangeKind::Tiflash, None, what, PROGRESS_FULL - before, PROGRESS_FULL - after);
            }
        }

        // Peers that fell behind in between belong to new moves, and are not counted.
        let is_behind =
            |peer: &&_| later.pending_peers.contains(peer) || later.down_peers.contains(peer);
        let pending = earlier.pending_peers.iter().filter(|it| !earlier.down_peers.contains(it));
        let before = Vec::from_iter(pending.chain(earlier.down_peers.iter()));
        if let left @ 1.. = before.iter().copied().filter(is_behind).count() {
            let what = text!(lang, "motion-peers", before = before.len(), left);
            add(ChangeKind::PeersBehind, None, what, before.len() as u64, left as u64);
        }
        Some(Motion { elapsed_ms, changes })
    }
}

/// How many members the Regions have on each store.
fn replicas(snapshot: &Snapshot) -> BTreeMap<StoreId, u64> {
    let mut counts = BTreeMap::new();
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
        *counts.entry(peer.store).or_default() += 1;
    }
    counts
}
