//! Short texts with numbers in them.

use sim::sorted::SortedSet;

use sim::ClientStats;
use sim::clients::{RequestKind, RequestOutcome};
use sim::message::GetStoreError;
use sim::store::{StoreState, StoreStatus};
use sim::{Millis, StoreId};
use text::text;

use crate::Lang;
use crate::state::affected::{self, AffectedTable};
use crate::state::cluster_view::{Cell, Condition, Disk, Headline, Lane, Process, Shape, Standing};
use crate::words::clock::roughly;
pub use crate::words::narration::{blocked, stage};

/// Milliseconds for which a cached address is trusted. TiKV: `STORE_ADDRESS_REFRESH_SECONDS`.
pub const ADDRESS_REFRESH_MS: u64 = 60_000;

/// So many tables are named in a headline, for each thing that is wrong with them.
const NAMED_TABLES: usize = 3;

/// One line on how a cluster is doing: first what became of its tables, as in
/// `lost writes: tpcc.stock (12) · TiFlash replica missing: tpcc.stock · 9 dead peers`.
pub fn headline(headline: &Headline, tables: &[AffectedTable], lang: Lang) -> String {
    let mut parts = affected::sentences(tables, NAMED_TABLES, lang);
    // A region without a leader serves nothing, whatever TiDB believes of the TiFlash replicas.
    if headline.tables_unavailable == 0 && headline.leaderless == 0 {
        match headline.tables {
            0 if !parts.is_empty() => {}
            0 => parts.push(lang.text("headline-no-replicas").to_owned()),
            count => parts.push(text!(lang, "headline-available", count)),
        }
    }
    let counts = [
        (
            headline.leaderless as u64,
            text!(lang, "headline-leaderless", count = headline.leaderless),
        ),
        (
            headline.failed_resolves,
            text!(lang, "headline-resolves", count = headline.failed_resolves),
        ),
        (
            headline.orphaned_resolve_loops as u64,
            text!(lang, "headline-loops", count = headline.orphaned_resolve_loops),
        ),
        (
            headline.dead_peers as u64,
            text!(lang, "headline-dead-peers", count = headline.dead_peers),
        ),
        (headline.refused, text!(lang, "headline-failed-writes", count = headline.refused)),
    ];
    parts.extend(counts.into_iter().filter(|(count, _)| 0 < *count).map(|(_, text)| text));
    parts.join(" · ")
}

/// What a reader is asked to reach.
pub fn goal(condition: &commands::Condition, holds: bool, lang: Lang) -> String {
    use commands::Condition::{
        AllLed, Available, Blacklisted, DeadPeers, Disconnected, FailedResolves, Healthy,
        NoLearners, OrphanedResolveLoops, RecoveryFailed, RecoveryFinished, StoreIs,
    };
    match (condition, holds) {
        (Healthy(table), true) => text!(lang, "goal-healthy", table),
        (DeadPeers { at_least: 1 }, false) => lang.text("goal-no-dead-peer").to_owned(),
        (StoreIs { store, state }, _) => match (state, holds) {
            (Some(StoreState::Up), true) => text!(lang, "goal-store-up", store),
            (Some(StoreState::Up), false) => text!(lang, "goal-store-not-up", store),
            (Some(StoreState::Offline), true) => text!(lang, "goal-store-offline", store),
            (Some(StoreState::Offline), false) => text!(lang, "goal-store-not-offline", store),
            (Some(StoreState::Tombstone), true) => text!(lang, "goal-store-removed", store),
            (Some(StoreState::Tombstone), false) => text!(lang, "goal-store-not-removed", store),
            (None, true) => text!(lang, "goal-store-unknown", store),
            (None, false) => text!(lang, "goal-store-known", store),
        },
        (Disconnected(stores), true) => {
            let stores: Vec<String> = stores.iter().map(ToString::to_string).collect();
            let stores = lang.list(&stores);
            text!(lang, "goal-disconnected", stores)
        }
        (Available(table), true) => text!(lang, "goal-available", table),
        (NoLearners(table), true) => text!(lang, "goal-no-learners", table),
        (AllLed, true) => lang.text("goal-all-led").to_owned(),
        (RecoveryFinished, true) => lang.text("goal-recovery-finished").to_owned(),
        (OrphanedResolveLoops { at_least: 1 }, false) => {
            lang.text("goal-no-orphaned-loop").to_owned()
        }
        (AllLed, false) => text!(lang, "goal-leaderless"),
        (RecoveryFailed, true) => text!(lang, "goal-recovery-failed"),
        (Blacklisted { by, store }, true) => text!(lang, "goal-blacklisted", by, store),
        (DeadPeers { at_least }, true) => text!(lang, "goal-dead-peers", count = at_least),
        (FailedResolves { at_least }, true) => text!(lang, "goal-lookups", count = at_least),
        (OrphanedResolveLoops { at_least }, true) => text!(lang, "goal-loops", count = at_least),
        (other, false) => text!(lang, "goal-not", goal = goal(other, true, lang)),
    }
}

/// What clients get: `writes: 540 succeeded, 12 NotLeader · 3 lost writes`. Empty where no client
/// has sent a request.
pub fn clients(stats: &ClientStats, lang: Lang) -> String {
    let mut parts = Vec::new();
    for kind in RequestKind::ALL {
        let counts: Vec<String> = RequestOutcome::ALL
            .iter()
            .map(|outcome| (outcome, stats.total(kind, *outcome)))
            .filter(|(_, count)| 0 < *count)
            .map(|(outcome, count)| match outcome {
                RequestOutcome::Answered => text!(lang, "clients-succeeded", count),
                RequestOutcome::NotLeader
                | RequestOutcome::NoLeader
                | RequestOutcome::EpochNotMatch
                | RequestOutcome::RegionNotFound
                | RequestOutcome::RecoveryInProgress
                | RequestOutcome::ProposalInMergingMode
                | RequestOutcome::StoreNotReachable
                | RequestOutcome::TimedOut
                | RequestOutcome::StaleCommand
                | RequestOutcome::RegionUnknown => format!("{count} {}", outcome.name()),
            })
            .collect();
        if !counts.is_empty() {
            let counts = counts.join(", ");
            parts.push(match kind {
                RequestKind::Write => text!(lang, "clients-writes", counts),
                RequestKind::Read => text!(lang, "clients-reads", counts),
            });
        }
    }
    if 0 < stats.lost() {
        parts.push(text!(lang, "headline-lost-writes", count = stats.lost()));
    }
    let refused: u64 = stats.queries_refused().map(|(_, _, count)| count).sum();
    if 0 < stats.queries_answered() + refused {
        let answered = stats.queries_answered();
        parts.push(text!(lang, "clients-queries", answered, refused));
    }
    parts.join(" · ")
}

/// `… repeats every 5 s (212 more)`.
pub fn repeats(more: u64, interval_ms: u64, lang: Lang) -> String {
    text!(lang, "log-repeats", interval = roughly((interval_ms + 500).max(1_000)), more)
}

/// `retry 3s`, counted down to `until`.
pub fn retry_in(until: Millis, now: Millis, lang: Lang) -> String {
    text!(lang, "resolver-retry", seconds = until.0.saturating_sub(now.0).div_ceil(1_000))
}

/// PD's answer to an address lookup that failed.
pub fn resolve_error(error: Option<GetStoreError>, lang: Lang) -> &'static str {
    match error {
        Some(GetStoreError::NotFound) => lang.text("resolver-not-found"),
        Some(GetStoreError::Tombstone) => "Tombstone",
        Some(GetStoreError::Unreachable) => lang.text("resolver-pd-unreachable"),
        None => lang.text("resolver-no-answer"),
    }
}

/// What stands under a lane's number: the product, or why the store is not there.
pub fn lane(lane: &Lane, lang: Lang) -> &'static str {
    match (lane.process, lane.standing) {
        (Process::Running, Standing::Known(StoreStatus::Up)) => lane.engine.name(),
        (Process::Stopped, Standing::Known(StoreStatus::Up)) => lang.text("store-is-stopped"),
        (_, Standing::Unknown) => lang.text("store-is-erased"),
        (_, Standing::Known(status)) => status.name(),
    }
}

/// The same in a narrow lane, which has no room for PD's longest state.
pub fn lane_short(lane: &Lane, lang: Lang) -> &'static str {
    match (lane.standing, lane.process) {
        (Standing::Known(StoreStatus::Disconnected), Process::Running) => {
            lang.text("store-is-cut-off")
        }
        (Standing::Known(StoreStatus::Disconnected), Process::Stopped) => {
            lang.text("store-is-stopped")
        }
        _ => self::lane(lane, lang),
    }
}

/// What stands before the counts of failed lookups, with the store they are for if it is one.
pub fn failed_lookups(targets: &SortedSet<StoreId>, lang: Lang) -> String {
    match (targets.first(), targets.len()) {
        (Some(store), 1) => text!(lang, "failed-lookups-of", store),
        _ => lang.text("failed-lookups").to_owned(),
    }
}

/// A cell of the matrix in words, for the table: `leader`, `learner, dead: erased`.
pub fn cell(cell: &Cell, lang: Lang) -> String {
    let shape = match cell.shape {
        Shape::Empty => return String::new(),
        Shape::Leader => "peer-leader",
        Shape::ForceLeader => "peer-force-leader",
        Shape::Voter => "peer-voter",
        Shape::Learner => "peer-learner",
        Shape::Incoming | Shape::Demoting => "peer-joint",
        Shape::Stray => "peer-stray",
        Shape::Tombstone => "peer-tombstone",
    };
    let shape = lang.text(shape);
    match condition(cell.condition, lang) {
        "" => shape.to_owned(),
        condition => format!("{shape}, {condition}"),
    }
}

/// A member's condition in a few words; empty if all is well.
pub fn condition(condition: Condition, lang: Lang) -> &'static str {
    match condition {
        Condition::Well => "",
        Condition::Pending => lang.text("peer-pending"),
        Condition::Down => lang.text("peer-down"),
        Condition::Uninitialised => lang.text("peer-empty"),
        Condition::OnStoppedStore => lang.text("dead-stopped"),
        Condition::OnTombstone => lang.text("dead-tombstone"),
        Condition::OnErasedStore => lang.text("dead-erased"),
        Condition::Missing => lang.text("dead-missing"),
    }
}

/// What a disk holds, in a few words.
pub fn disk(disk: Disk, lang: Lang) -> String {
    match disk {
        Disk::Nothing => lang.text("disk-nothing").to_owned(),
        Disk::Peer(id) => format!("{id}"),
        Disk::Uninitialised(id) => text!(lang, "disk-empty-peer", peer = id),
        Disk::Tombstone(id) => format!("tombstone {id}"),
        Disk::Unread => lang.text("disk-unread").to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_headline_counts_what_users_would_feel() {
        let sick = Headline {
            tables_unavailable: 1,
            tables: 4,
            failed_resolves: 214,
            orphaned_resolve_loops: 0,
            dead_peers: 9,
            leaderless: 0,
            refused: 12,
            lost: 1,
        };
        let stock = AffectedTable {
            name: "tpcc.stock".to_owned(),
            lost_writes: 1,
            empty_regions: 0,
            waits_for_tiflash: true,
        };
        assert_eq!(
            headline(&sick, &[stock], Lang::En),
            "lost writes: tpcc.stock (1) · TiFlash replica missing: tpcc.stock · \
             214 failed address lookups · 9 dead peers · 12 failed writes"
        );
        let well = Headline { tables: 4, ..Headline::default() };
        assert_eq!(headline(&well, &[], Lang::En), "TiFlash replicas of 4 tables available");
        assert_eq!(headline(&well, &[], Lang::Zh), "4 张表的 TiFlash 副本可用");
    }

    #[test]
    fn no_table_is_called_available_while_regions_have_no_leader() {
        let dead = Headline { tables: 4, leaderless: 30, ..Headline::default() };
        assert_eq!(headline(&dead, &[], Lang::En), "30 Regions without a leader");
    }

    #[test]
    fn the_sought_store_is_named_where_it_is_one() {
        let one = SortedSet::from([StoreId(502)]);
        assert_eq!(failed_lookups(&one, Lang::En), "unresolved: 502");
        let two = SortedSet::from([StoreId(502), StoreId(9)]);
        assert_eq!(failed_lookups(&two, Lang::En), "unresolved");
    }

    #[test]
    fn a_repeat_says_how_often_and_how_many_more() {
        assert_eq!(repeats(212, 5_000, Lang::En), "… repeats every 5 s (212 more)");
    }
}
