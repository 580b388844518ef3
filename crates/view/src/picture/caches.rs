//! The stores' address caches in the picture, and the one *lookup* that is drawn in full: a store's
//! request to PD for another store's address, with PD's answer. A *card* shows one or more stores.

use std::cmp::Reverse;

use sim::StoreId;
use sim::ids::SECOND;
use sim::message::GetStoreError;
use sim::sorted::StableSort;
use sim::store::StoreStatus;
use tool_output::log::{LOOKUP_ERROR, LOOKUP_WARNING, Level};

use super::Column;
use super::columns::running_store_column;
use crate::ClusterView;
use crate::scene::{Layer, Scene, SceneSubject};
use crate::state::blacklists::Blacklisting;
use crate::state::cluster_view::{
    ConnectionState, FailedLookups, LookupState, ResolverTarget, StatusInPd, StoreView,
};

/// A successful lookup is shown for this many simulated milliseconds.
const ANSWER_SHOWN_MS: u64 = 45 * SECOND;

/// One store's cached address of another store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheEntry {
    /// The store that has the cache.
    pub owner: StoreId,
    /// The other store.
    pub target: StoreId,
    /// The host of PD's last answer; empty if there was none.
    pub host: String,
    /// Whether the other store runs. Giving up on a running store is a fault.
    pub is_target_running: bool,
    pub state: CacheState,
}

/// The state of a cache entry, the most notable first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CacheState {
    /// PD gave no address, and is asked again in this many seconds.
    Retrying(u64),
    /// PD is being asked.
    Asking,
    /// The store does not connect again until it restarts.
    Blacklisted,
    /// The store has learned that the other is gone, and has closed the connection.
    GivenUp,
    /// Nobody answers at the cached address.
    Dialing,
    /// The other store has a new address by now, or is gone.
    Stale,
    /// The connection is up, or none is needed. An expired address is not looked up then.
    Healthy,
}

impl CacheEntry {
    /// The entries on the card of `stores`, one for each target, problems first. A card of several
    /// stores omits the healthy entries.
    pub(super) fn for_stores(view: &ClusterView, stores: &[StoreId]) -> Vec<CacheEntry> {
        let mut entries: Vec<CacheEntry> = Vec::new();
        for resolver in view.resolvers.iter().filter(|resolver| stores.contains(&resolver.store)) {
            let is_shown = |target: &&ResolverTarget| {
                stores.len() == 1
                    || cache_state(resolver.store, target, view) != CacheState::Healthy
            };
            for target in resolver.targets.iter().filter(is_shown) {
                if entries.iter().all(|entry| entry.target != target.target) {
                    entries.push(CacheEntry::new(resolver.store, target, view));
                }
            }
        }

        // Among entries of equal rank, those for stopped stores come first: they are likely stale.
        entries.stable_sort_by_key(|entry| {
            (entry.state.rank(), entry.is_target_running, entry.target)
        });
        entries
    }

    /// The entry that `owner` has `cached`. Its host is empty if no address is cached.
    fn new(owner: StoreId, cached: &ResolverTarget, view: &ClusterView) -> CacheEntry {
        CacheEntry {
            owner,
            target: cached.target,
            host: cached
                .cached_address
                .as_ref()
                .map_or("", |(address, _)| host(address))
                .to_owned(),
            is_target_running: view
                .matrix
                .store(cached.target)
                .is_some_and(|store| !store.is_stopped()),
            state: cache_state(owner, cached, view),
        }
    }
}

impl CacheState {
    /// The sort key on a card. States between which an entry alternates share a rank, so that the
    /// entry does not jump.
    pub(super) fn rank(self) -> u8 {
        match self {
            CacheState::Retrying(_) | CacheState::Asking => 0,
            CacheState::Blacklisted | CacheState::GivenUp => 1,
            CacheState::Dialing | CacheState::Stale => 2,
            CacheState::Healthy => 3,
        }
    }
}

/// An address without its port.
fn host(address: &str) -> &str {
    let (host, _port) = sim::tiup::host_and_port(address);
    host
}

/// Classifies one entry of `owner`'s cache, by its connection and the target's real state.
fn cache_state(owner: StoreId, cached: &ResolverTarget, view: &ClusterView) -> CacheState {
    let target = view.matrix.store(cached.target);
    let is_gone = target.is_some_and(|store| store.is_gone() && store.is_stopped());
    // Compare hosts, not ports: a TiFlash store has one port for its peers, and PD lists another.
    let has_moved = match (&cached.cached_address, target) {
        (Some((address, _)), Some(store)) => host(address) != store.host(),
        _ => false,
    };
    let has_failed_lookup = view
        .matrix
        .failed_lookups
        .iter()
        .any(|lookup| (lookup.from, lookup.to) == (owner, cached.target));

    match cached.connection {
        // A back-off with an error follows a failed lookup; one without, a failed connection.
        ConnectionState::BackingOff { until, error: Some(_), .. } => {
            CacheState::Retrying(until.0.saturating_sub(view.at.0).div_ceil(SECOND))
        }
        ConnectionState::Resolving => CacheState::Asking,
        ConnectionState::Blacklisted => CacheState::Blacklisted,
        ConnectionState::BackingOff { .. } | ConnectionState::Connecting => CacheState::Dialing,
        // The store has looked up a removed store in vain, and now makes no further attempt.
        ConnectionState::Idle if is_gone && has_failed_lookup => CacheState::GivenUp,
        ConnectionState::Idle | ConnectionState::Established if is_gone || has_moved => {
            CacheState::Stale
        }
        ConnectionState::Idle | ConnectionState::Established => CacheState::Healthy,
    }
}

/// A store's request for an address, with PD's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownLookup {
    /// The store that asks.
    pub from: StoreId,
    /// Its column.
    pub column: usize,
    /// The store whose address is requested.
    pub target: StoreId,
    /// The column above which the request meets PD's bar: the target's, if the bar lists stores.
    pub pd_column: usize,
    /// The address, or the error.
    pub answer: Result<String, GetStoreError>,
    /// Whether PD answered "not found", but has a record of the target by now.
    pub is_answer_outdated: bool,
    pub failures: u64,
    /// Why the store asks no more: `Blacklisted` or `GivenUp`.
    pub final_state: Option<CacheState>,
    pub log: Option<LookupLogLine>,
}

/// The most severe line that failed lookups have left in a store's log, and its count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LookupLogLine {
    pub level: Level,
    pub message: &'static str,
    pub count: u64,
}

impl ShownLookup {
    /// The lookup that a scene draws in full, which is normally a failing one. A scene about
    /// lookups can also show one that was given up, or else one that has just succeeded.
    pub(super) fn for_scene(
        view: &ClusterView,
        columns: &[Column],
        scene: &Scene,
    ) -> Option<ShownLookup> {
        if let Some(failed) = most_relevant_failure(view, columns, scene) {
            return ShownLookup::from_failure(failed, view, columns, scene);
        }
        // A lookup that has worked is only a sample of the messages.
        if scene.subject == SceneSubject::Lookups
            && scene.layers.has(Layer::Messages)
            && view.pd.is_serving
        {
            return ShownLookup::recent_success(view, columns, scene);
        }
        None
    }

    /// The lookup after which one member of a close-up has blacklisted another.
    pub(super) fn behind_blacklist(
        view: &ClusterView,
        columns: &[Column],
        scene: &Scene,
    ) -> Option<ShownLookup> {
        let Blacklisting { owner, target } = drawn_blacklisting(view, scene)?;
        let mut lookups = view.matrix.failed_lookups.iter();
        let failed = lookups.find(|lookup| lookup.from == owner && lookup.to == target)?;
        ShownLookup::from_failure(failed, view, columns, scene)
    }

    /// A failed lookup with PD's error; `None` if the store that asked no longer runs.
    fn from_failure(
        failed: &FailedLookups,
        view: &ClusterView,
        columns: &[Column],
        scene: &Scene,
    ) -> Option<ShownLookup> {
        let column = running_store_column(columns, failed.from)?;

        // The connection keeps PD's error only while it waits to retry. At other times, infer the
        // error from PD's record of the target. If PD has a usable record and the store still
        // retries, the request cannot have reached PD.
        let is_asking_in_vain =
            failed.state == LookupState::Retrying && view.matrix.is_cut_from_pd(failed.from);
        let inferred_error = match view.matrix.store(failed.to).map(|store| store.pd_status) {
            _ if is_asking_in_vain => GetStoreError::Unreachable,
            Some(StatusInPd::Known(StoreStatus::Tombstone)) => GetStoreError::Tombstone,
            Some(StatusInPd::Known(_)) if failed.state == LookupState::Retrying => {
                GetStoreError::Unreachable
            }
            Some(StatusInPd::Known(_) | StatusInPd::Unknown) | None => GetStoreError::NotFound,
        };
        let error = if view.pd.is_serving {
            last_error(view, failed.from, failed.to).unwrap_or(inferred_error)
        } else {
            GetStoreError::Unreachable
        };

        let is_known = |store: &StoreView| store.pd_status != StatusInPd::Unknown;
        let is_answer_outdated =
            error == GetStoreError::NotFound && view.matrix.store(failed.to).is_some_and(is_known);

        let final_state = final_state(failed, columns);
        Some(ShownLookup {
            from: failed.from,
            column,
            target: failed.to,
            pd_column: pd_column(column, failed.to, columns, scene),
            answer: Err(error),
            is_answer_outdated,
            failures: failed.count,
            final_state,
            // The warning announces a retry, which is untrue once the store has given up.
            log: if final_state == Some(CacheState::GivenUp) {
                None
            } else {
                worst_log_line(failed)
            },
        })
    }

    /// The latest successful lookup by one of the scene's stores, if it is recent.
    fn recent_success(
        view: &ClusterView,
        columns: &[Column],
        scene: &Scene,
    ) -> Option<ShownLookup> {
        let resolvers =
            view.resolvers.iter().filter(|resolver| scene.stores.contains(&resolver.store));
        let answers = resolvers.flat_map(|resolver| {
            let targets = resolver.targets.iter();
            targets.filter_map(|cached| {
                Some((resolver.store, cached.target, cached.cached_address.as_ref()?))
            })
        });
        // The latest answer is the cached address that was resolved last.
        let (store, target, (address, resolved_at)) =
            answers.max_by_key(|(_store, _target, (_address, resolved_at))| *resolved_at)?;
        if view.at.since(*resolved_at) >= ANSWER_SHOWN_MS {
            return None;
        }

        // A success would distract from another entry that is wrong.
        let column = running_store_column(columns, store)?;
        let is_wrong =
            |entry: &CacheEntry| matches!(entry.state, CacheState::Dialing | CacheState::Stale);
        if columns[column].cache.iter().any(|entry| is_wrong(entry) && entry.target != target) {
            return None;
        }

        Some(ShownLookup {
            from: store,
            column,
            target,
            pd_column: pd_column(column, target, columns, scene),
            answer: Ok(address.clone()),
            is_answer_outdated: false,
            failures: 0,
            final_state: None,
            log: None,
        })
    }
}

/// The blacklisting whose lookup a close-up draws. It needs PD's list of stores to point at, and
/// the room that PD's remark takes during a recovery.
pub(crate) fn drawn_blacklisting(view: &ClusterView, scene: &Scene) -> Option<Blacklisting> {
    if !scene.shows_both_pd_lists() || view.is_recovering() {
        return None;
    }
    let row = view.matrix.row(scene.region()?)?;
    let first = *view.matrix.blacklistings_in(row.region).first()?;

    // A store asks for all missing members within moments. The picture waits for the one with the
    // lowest ID, or its arrows would jump from one to the next.
    let mut members = view.matrix.members(row);
    let awaits_another = members
        .any(|(_, store)| store.id < first.target && store.is_gone() && store.is_safe_to_start());
    if awaits_another { None } else { Some(first) }
}

/// The failed lookup to draw: preferably one that is still retried, and then one by a store that
/// the scene names. Only a scene about lookups also shows those that are no longer a fault.
fn most_relevant_failure<'a>(
    view: &'a ClusterView,
    columns: &[Column],
    scene: &Scene,
) -> Option<&'a FailedLookups> {
    let is_candidate = |lookup: &&FailedLookups| {
        // The last answer of a PD that has stopped since would look like a new one.
        let is_retried_or_given_up = lookup.state == LookupState::Retrying
            || (view.pd.is_serving && final_state(lookup, columns).is_some());
        let is_fault = || view.matrix.failing_lookups().any(|failing| failing == *lookup);
        is_retried_or_given_up && (scene.subject == SceneSubject::Lookups || is_fault())
    };
    view.matrix.failed_lookups.iter().filter(is_candidate).max_by_key(|lookup| {
        // The store IDs only break ties, so that the same lookup is chosen in every frame.
        let is_named = scene.stores.contains(&lookup.from);
        (lookup.state == LookupState::Retrying, is_named, Reverse(lookup.from), lookup.to)
    })
}

/// `Blacklisted` or `GivenUp`, if the store has stopped asking for one of these reasons.
fn final_state(lookup: &FailedLookups, columns: &[Column]) -> Option<CacheState> {
    if lookup.state == LookupState::Blacklisted {
        return Some(CacheState::Blacklisted);
    }
    let mut entries = columns.iter().flat_map(|column| &column.cache);
    let has_given_up = entries.any(|entry| {
        entry.owner == lookup.from
            && entry.target == lookup.to
            && entry.state == CacheState::GivenUp
    });
    has_given_up.then_some(CacheState::GivenUp)
}

/// The column above which a request from `column` meets PD's bar. If the bar lists each store, the
/// request points at PD's record of the target. Otherwise it goes straight up.
fn pd_column(column: usize, target: StoreId, columns: &[Column], scene: &Scene) -> usize {
    if scene.subject != SceneSubject::Lookups && !scene.shows_both_pd_lists() {
        return column;
    }
    columns.iter().position(|column| column.stores.contains(&target)).unwrap_or(column)
}

/// The log line to show for a store's failed lookups: the error if they logged any, or else the
/// warning. `None` if they logged nothing.
fn worst_log_line(lookups: &FailedLookups) -> Option<LookupLogLine> {
    match (lookups.errors, lookups.warnings) {
        (0, 0) => None,
        (0, count) => Some(LookupLogLine { level: Level::Warn, message: LOOKUP_WARNING, count }),
        (count, _) => Some(LookupLogLine { level: Level::Error, message: LOOKUP_ERROR, count }),
    }
}

/// PD's error for the last lookup of `target` by `store`. `None` unless the store is waiting to
/// ask again, because the connection keeps the error only during that time.
fn last_error(view: &ClusterView, store: StoreId, target: StoreId) -> Option<GetStoreError> {
    let resolver = view.resolvers.iter().find(|resolver| resolver.store == store)?;
    let cached = resolver.targets.iter().find(|cached| cached.target == target)?;
    if let ConnectionState::BackingOff { error, .. } = cached.connection { error } else { None }
}
