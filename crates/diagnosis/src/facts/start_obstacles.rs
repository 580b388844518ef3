//! Finds in the logs and in TiUP's topology why a store is *silent*, that is sends PD no
//! heartbeats, and so whether it can come back.

use cluster_snapshot::topology::NodeListing;
use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::health::Facts;
use sim::health::log::{LogMatch, LogMessage};
use sim::ids::HOUR;
use sim::store::{Engine, StoreStatus};

use super::given_up::GivenUpStores;

/// Why a start would not bring a store back.
pub(crate) enum StartObstacle<'a> {
    /// It was given up, and must not run again.
    GivenUp,
    /// It was started, and found its data directory empty.
    FoundNoData(&'a LogMatch),
    /// TiUP has no such node any more.
    NotDeployed,
    /// A file of its data is damaged.
    Damaged(&'a LogMatch),
    /// Its process is starting already.
    Starting,
    /// Its process runs, and looks for PD at addresses where no member is.
    StalePdAddresses(&'a LogMatch),
}

/// Whether the files leave hope that a silent store comes back with its data.
pub(crate) fn can_come_back(snapshot: &Snapshot, facts: &Facts<'_>, id: StoreId) -> bool {
    match start_obstacle(snapshot, facts, id) {
        Some(StartObstacle::GivenUp | StartObstacle::NotDeployed | StartObstacle::Damaged(_)) => {
            false
        }
        Some(
            StartObstacle::FoundNoData(_)
            | StartObstacle::Starting
            | StartObstacle::StalePdAddresses(_),
        )
        | None => true,
    }
}

/// Why starting the silent store `id` would not help, if the files show a reason.
pub(crate) fn start_obstacle<'a>(
    snapshot: &'a Snapshot,
    facts: &Facts<'_>,
    id: StoreId,
) -> Option<StartObstacle<'a>> {
    if GivenUpStores::new(snapshot, facts.recovery.as_ref()).certain.contains(&id) {
        return Some(StartObstacle::GivenUp);
    }
    let store = snapshot.stores.get(&id)?;
    if is_removed_from_topology(snapshot, store) {
        return Some(StartObstacle::NotDeployed);
    }

    let logged = |message| logged_since_heartbeat(snapshot, store, message);
    if let Some(log_match) = logged(LogMessage::AddressHeld(id)) {
        return Some(StartObstacle::FoundNoData(log_match));
    }

    let is_member = |address: &String| {
        snapshot.pd_members.contains_key(address) || snapshot.listed_pd_members.contains(address)
    };
    // Check whether the store looks for PD only at addresses where PD has no member.
    let knows_members = !snapshot.pd_members.is_empty() || !snapshot.listed_pd_members.is_empty();
    if let Some(failures) = logged(LogMessage::PdConnectFailed)
        && knows_members
        && !failures.details.iter().any(is_member)
    {
        return Some(StartObstacle::StalePdAddresses(failures));
    }

    // A log does not name its store, so these messages count only if this is the one silent TiKV
    // store.
    let silent = facts.stores.values().filter(|other| other.is_silent());
    let silent_tikv = silent.filter(|other| other.meta.engine == Engine::TiKv);
    let is_only_silent_tikv = silent_tikv.map(|other| other.meta.id).eq([id]);
    if !is_only_silent_tikv {
        return None;
    }
    if let Some(log_match) = logged(LogMessage::DuplicateAddress) {
        return Some(StartObstacle::FoundNoData(log_match));
    }
    if let Some(log_match) = logged(LogMessage::DamagedFile) {
        return Some(StartObstacle::Damaged(log_match));
    }

    // The store counts as starting only if it has started once, and recently. A process that has
    // started several times, or long ago, was killed or hangs.
    let start = logged(LogMessage::Starting)?;
    let lasted_ms = facts.now_ms?.saturating_sub(start.last_ms?);
    (start.count == 1 && lasted_ms < HOUR).then_some(StartObstacle::Starting)
}

/// Whether `scale-in --force` has taken the store's node out of TiUP's topology, which leaves the
/// store Offline in PD, or in service if PD has refused to delete it.
fn is_removed_from_topology(snapshot: &Snapshot, store: &Store) -> bool {
    // Only the stores that are Up can show that a list without its command is not filtered.
    let is_any_up = snapshot.stores.values().any(|other| other.status == Some(StoreStatus::Up));
    is_any_up && snapshot.node_listing(store) == NodeListing::Unlisted
}

/// Finds a `message` that was logged since the store's last heartbeat: older lines cannot tell why
/// it is silent. A line without a time counts as recent.
fn logged_since_heartbeat<'a>(
    snapshot: &'a Snapshot,
    store: &Store,
    message: LogMessage,
) -> Option<&'a LogMatch> {
    let is_recent =
        |line: &LogMatch| line.last_ms.is_none_or(|ms| Some(ms) >= store.last_heartbeat);
    snapshot.log_matches.iter().find(|line| line.message == message && is_recent(line))
}
