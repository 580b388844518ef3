//! A *crash loop* is a series of starts that end in the same fatal error. If PD refuses a store's
//! labels, release or engine, or its own data is damaged, one start is enough to tell. A log does
//! not name its node: a loop counts for every node of its role that has not been heard from since.

use cluster_snapshot::{LogMatch, LogMessage, Snapshot};
use sim::StoreId;
use sim::health::log::QUIET_MS;
use sim::ids::HOUR;
use sim::tiup::TiupRole;

/// No heartbeat shows whether PD or TiDB has run since a crash loop, so an old one does not count.
const MAX_AGE_MS: u64 = 7 * 24 * HOUR;

/// Whether these lines are a crash loop whose cause may still exist.
pub(crate) fn is_crash_loop(snapshot: &Snapshot, lines: &LogMatch) -> bool {
    use LogMessage::{
        ClusterIdMismatch, DamagedFile, DuplicateAddress, Fatal, Panic, RefusedForLabels,
        RefusedForRelease, RefusedWithoutRules,
    };
    // The refusals of a Tombstone and of a known store's address are missing here, because the
    // cures for those stores deal with the cause even after a single failure.
    let causes = [ClusterIdMismatch, DamagedFile, DuplicateAddress, Fatal, Panic];
    let lacks_rules =
        lines.message == RefusedWithoutRules && snapshot.config.has_placement_rules != Some(true);
    let is_refused = lacks_rules || matches!(lines.message, RefusedForLabels | RefusedForRelease);
    is_refused
        || shows_damaged_pd(lines)
        || (lines.has_survived_restart && causes.contains(&lines.message))
}

/// Whether a member of PD has ended because its data is damaged. The detail names the file.
pub(crate) fn shows_damaged_pd(lines: &LogMatch) -> bool {
    lines.message == LogMessage::Fatal && !lines.details.is_empty()
}

/// The latest crash loop that a stopped node of this role may be in.
pub(crate) fn loop_of_role(snapshot: &Snapshot, role: TiupRole) -> Option<&LogMatch> {
    let has_heartbeats = matches!(role, TiupRole::Tikv | TiupRole::Tiflash);
    let is_outdated = |lines: &LogMatch| {
        let age_ms = snapshot.now_ms.zip(lines.last_ms).map(|(now, last)| now.saturating_sub(last));
        !has_heartbeats && age_ms > Some(MAX_AGE_MS)
    };
    let loops = snapshot.log_matches.iter().filter(|lines| is_crash_loop(snapshot, lines));
    loops
        .filter(|lines| lines.role == Some(role) && !is_outdated(lines))
        .max_by_key(|lines| lines.last_ms.unwrap_or(u64::MAX))
}

/// The crash loop that a store may be in: it has been silent since about the last crash.
pub(crate) fn loop_of_store(snapshot: &Snapshot, id: StoreId) -> Option<&LogMatch> {
    let store = snapshot.stores.get(&id)?;
    let crashes = loop_of_role(snapshot, TiupRole::from_engine(store.meta.engine))?;
    // The times of logs can be compared only with heartbeats whose time zone is known.
    let times = snapshot.now_ms.and(store.last_heartbeat).zip(crashes.last_ms);
    let has_run_since =
        times.is_some_and(|(heartbeat, crash)| heartbeat.saturating_sub(crash) > QUIET_MS);
    (!has_run_since && snapshot.silent_stores().contains(&id)).then_some(crashes)
}
