//! Short texts for goals, client statistics, address lookups, stores and replicas.

use commands::{Bound, ClusterMeasure, Naming};
use sim::ClientStats;
use sim::Millis;
use sim::clients::{RequestKind, RequestOutcome};
use sim::message::GetStoreError;
use sim::store::{StoreState, StoreStatus};
use text::{rough_duration, text};

use crate::Lang;
use crate::state::cluster_view::{
    Cell, CellRole, PeerCondition, ProcessState, StatusInPd, StoreView,
};
pub use crate::words::narration::{describe_blocked_reason, stage_text};

/// Describes a goal for the user: that `condition` holds or, if `holds` is false, that it does not.
pub fn describe_goal(condition: &commands::Condition, holds: bool, naming: Naming<'_>) -> String {
    use commands::Condition::{
        Alert, AllLed, Available, Blacklisted, DeadPeers, Disconnected, Down, FailedResolves,
        Healthy, NoLearners, OrphanedResolveLoops, PdHasLeader, PdMembersRun, RecoveryFailed,
        RecoveryFinished, Running, SplitBrain, StoreIs, TiupFinished, Within, Writable,
    };
    use commands::words::List;
    let lang = naming.lang;
    let list =
        |ids: &[sim::StoreId]| lang.list(&ids.iter().map(ToString::to_string).collect::<Vec<_>>());
    match (condition, holds) {
        (Healthy(table), true) => text!(lang, "goal-healthy", table),
        (DeadPeers { at_least: 1 }, false) => lang.text("goal-no-dead-peer").to_owned(),
        // A state of `None` means that PD has no record of the store.
        (StoreIs { store, state }, _) => match (state, holds) {
            (Some(StoreState::Up), true) => text!(naming, "goal-store-up", store),
            (Some(StoreState::Up), false) => text!(naming, "goal-store-not-up", store),
            (Some(StoreState::Offline), true) => text!(naming, "goal-store-offline", store),
            (Some(StoreState::Offline), false) => text!(naming, "goal-store-not-offline", store),
            (Some(StoreState::Tombstone), true) => text!(naming, "goal-store-removed", store),
            (Some(StoreState::Tombstone), false) => text!(naming, "goal-store-not-removed", store),
            (None, true) => text!(naming, "goal-store-unknown", store),
            (None, false) => text!(naming, "goal-store-known", store),
        },
        (Disconnected(ids), true) => text!(naming, "goal-disconnected", stores = list(ids)),
        (Running(ids), true) => text!(naming, "goal-running", stores = list(ids)),
        (Down(ids), true) => text!(naming, "goal-down", stores = list(ids)),
        (Writable(table), true) => text!(lang, "goal-writable", table),
        (SplitBrain, true) => text!(lang, "goal-split-brain"),
        (PdHasLeader, true) => text!(lang, "goal-pd-leader"),
        (PdMembersRun(ids), true) => {
            text!(lang, "goal-pd-member", members = List(ids))
        }
        (Alert(rule), true) => text!(lang, "goal-alert", name = rule.name()),
        (Alert(rule), false) => text!(lang, "goal-no-alert", name = rule.name()),
        (TiupFinished, true) => text!(lang, "goal-tiup"),
        (Within(measure, bound), true) => describe_bound(measure, *bound, naming),
        (Available(table), true) => text!(lang, "goal-available", table),
        (NoLearners(table), true) => text!(lang, "goal-no-learners", table),
        (AllLed, true) => lang.text("goal-all-led").to_owned(),
        (RecoveryFinished, true) => lang.text("goal-recovery-finished").to_owned(),
        (OrphanedResolveLoops { at_least: 1 }, false) => {
            lang.text("goal-no-orphaned-loop").to_owned()
        }
        (AllLed, false) => text!(lang, "goal-leaderless"),
        (RecoveryFailed, true) => text!(lang, "goal-recovery-failed"),
        (Blacklisted { by, store }, true) => {
            text!(naming, "goal-blacklisted", by = naming.store(*by), store)
        }
        (DeadPeers { at_least }, true) => text!(lang, "goal-dead-peers", count = at_least),
        (FailedResolves { at_least }, true) => text!(lang, "goal-lookups", count = at_least),
        (OrphanedResolveLoops { at_least }, true) => text!(lang, "goal-loops", count = at_least),
        // A negation without a wording of its own quotes the positive goal.
        (other, false) => text!(lang, "goal-not", goal = describe_goal(other, true, naming)),
    }
}

/// Describes the goal that a measured number, such as a store's leader count, is within `bound`.
fn describe_bound(measure: &ClusterMeasure, bound: Bound, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    let bound = match bound {
        Bound::AtLeast(count) => text!(lang, "goal-at-least", count),
        Bound::AtMost(count) => text!(lang, "goal-at-most", count),
        Bound::Exactly(count) => count.to_string(),
    };
    match measure {
        ClusterMeasure::Leaders(store) => text!(naming, "goal-leaders", store, bound),
        ClusterMeasure::Regions(store) => text!(naming, "goal-regions", store, bound),
        ClusterMeasure::Progress(table) => text!(lang, "goal-tiflash-progress", table, bound),
        ClusterMeasure::Disk(store) => text!(naming, "goal-disk", store, bound),
        ClusterMeasure::FailedWrites => text!(lang, "goal-failed-writes", bound),
        ClusterMeasure::Errors(code) => text!(lang, "goal-errors", code = code.to_string(), bound),
        ClusterMeasure::PdMembers => text!(lang, "goal-pd-members", bound),
        ClusterMeasure::LostWrites => text!(lang, "goal-lost-writes", bound),
        ClusterMeasure::Replicas(table) => text!(lang, "goal-replicas", table, bound),
        ClusterMeasure::TiflashReplicas(table) => {
            text!(lang, "goal-tiflash-replicas", table, bound)
        }
        ClusterMeasure::SlowLeaders => text!(lang, "goal-slow-leaders", bound),
        ClusterMeasure::Zones(table) => text!(lang, "goal-zones", table, bound),
        ClusterMeasure::Starts(store) => text!(naming, "goal-starts", store, bound),
        ClusterMeasure::Operators => text!(lang, "goal-operators", bound),
        ClusterMeasure::EvictedStores => text!(lang, "goal-evicted", bound),
    }
}

/// Summarizes the clients' requests, such as `writes: 540 succeeded, 12 NotLeader · 3 lost writes`.
/// Empty if no client has sent a request.
pub fn describe_client_stats(stats: &ClientStats, lang: Lang) -> String {
    let mut parts = Vec::new();
    for kind in RequestKind::ALL {
        let counts = outcome_counts(stats, kind, lang);
        if !counts.is_empty() {
            let counts = counts.join(", ");
            parts.push(match kind {
                RequestKind::Write => text!(lang, "clients-writes", counts),
                RequestKind::Read => text!(lang, "clients-reads", counts),
            });
        }
    }
    if stats.lost() > 0 {
        parts.push(text!(lang, "headline-lost-writes", count = stats.lost()));
    }

    let answered = stats.queries_answered();
    let refused: u64 = stats.queries_refused().map(|(_, _, count)| count).sum();
    if answered + refused > 0 {
        parts.push(text!(lang, "clients-queries", answered, refused));
    }
    parts.join(" · ")
}

/// A text such as `12 NotLeader` for each outcome and each error that requests of `kind` have had.
fn outcome_counts(stats: &ClientStats, kind: RequestKind, lang: Lang) -> Vec<String> {
    let mut counts = Vec::new();
    for outcome in RequestOutcome::ALL {
        let count = stats.total(kind, *outcome);
        if count == 0 {
            continue;
        }
        counts.push(match outcome {
            RequestOutcome::Answered => text!(lang, "clients-succeeded", count),
            _ => format!("{count} {}", outcome.name()),
        });
    }
    for (_, error, count) in stats.errors().filter(|(error_kind, ..)| *error_kind == kind) {
        counts.push(text!(lang, "clients-failed", count, code = error.code().to_string()));
    }
    counts
}

/// The note on a log line that repeats, such as `… repeats every 5 s (212 more)`.
pub fn describe_repeats(more: u64, interval_ms: u64, lang: Lang) -> String {
    text!(lang, "log-repeats", interval = rough_duration((interval_ms + 500).max(1_000)), more)
}

/// `retry 3s`, counted down to `until`.
pub fn retry_in(until: Millis, now: Millis, lang: Lang) -> String {
    text!(lang, "resolver-retry", seconds = until.0.saturating_sub(now.0).div_ceil(1_000))
}

/// PD's answer to an address lookup that failed. Without an `error`, the lookup succeeded and the
/// connection got no answer.
pub fn resolve_error(error: Option<GetStoreError>, lang: Lang) -> &'static str {
    match error {
        Some(GetStoreError::NotFound) => lang.text("resolver-not-found"),
        Some(GetStoreError::Tombstone) => "Tombstone",
        Some(GetStoreError::Unreachable) => lang.text("resolver-pd-unreachable"),
        None => lang.text("resolver-no-answer"),
    }
}

/// The caption below a store's ID: its engine if it is running and Up, and otherwise its state.
pub fn store_caption(store: &StoreView, lang: Lang) -> &'static str {
    match (store.process, store.pd_status) {
        (ProcessState::Running, StatusInPd::Known(StoreStatus::Up)) => store.engine.name(),
        (ProcessState::Stopped, StatusInPd::Known(StoreStatus::Up)) => {
            lang.text("store-is-stopped")
        }
        (_, StatusInPd::Unknown) => lang.text("store-is-erased"),
        (_, StatusInPd::Known(status)) => status.name(),
    }
}

/// A replica's role and condition in words, such as `leader` or `learner, dead: erased`. Empty for
/// an empty cell of the matrix.
pub fn describe_cell(cell: &Cell, lang: Lang) -> String {
    let role_key = match cell.role {
        CellRole::Empty => return String::new(),
        CellRole::Leader => "peer-leader",
        CellRole::ForceLeader => "peer-force-leader",
        CellRole::Voter => "peer-voter",
        CellRole::Learner => "peer-learner",
        CellRole::Incoming | CellRole::Demoting => "peer-joint",
        CellRole::Stray => "peer-stray",
        CellRole::Tombstone => "peer-tombstone",
    };
    let role = lang.text(role_key);
    match describe_condition(cell.condition, lang) {
        "" => role.to_owned(),
        condition => format!("{role}, {condition}"),
    }
}

/// A member's condition in a few words; empty if all is well.
fn describe_condition(condition: PeerCondition, lang: Lang) -> &'static str {
    match condition {
        PeerCondition::Well => "",
        PeerCondition::Pending => lang.text("peer-pending"),
        PeerCondition::Down => lang.text("peer-down"),
        PeerCondition::Uninitialised => lang.text("peer-empty"),
        PeerCondition::OnStoppedStore => lang.text("dead-stopped"),
        PeerCondition::OnTombstone => lang.text("dead-tombstone"),
        PeerCondition::OnErasedStore => lang.text("dead-erased"),
        PeerCondition::Missing => lang.text("dead-missing"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_goal_is_a_sentence_and_not_the_syntax_of_its_condition() {
        let state = Some(StoreState::Tombstone);
        let removed = commands::Condition::StoreIs { store: sim::StoreId(3), state };
        assert_eq!(
            describe_goal(&removed, true, Lang::En.into()),
            "Store 3 is removed from the cluster (Tombstone)"
        );
    }

    #[test]
    fn a_repeat_says_how_often_and_how_many_more() {
        assert_eq!(describe_repeats(212, 5_000, Lang::En), "… repeats every 5 s (212 more)");
    }
}
