//! The address caches in the picture, and the lookup that is spelled out between a store and PD.

use std::cmp::Reverse;

use sim::StoreId;
use sim::ids::SECOND;
use sim::message::GetStoreError;
use sim::sorted::Order;
use sim::store::StoreStatus;
use tool_output::log::{LOOKUP_ERROR, LOOKUP_WARNING, Level};

use super::Column;
use super::columns::running;
use crate::ClusterView;
use crate::scene::{Layer, Scene, Subject};
use crate::state::cluster_view::{AskState, FailedResolves, Link, ResolverLine, Standing};

/// A successful lookup is spelled out for this many simulated milliseconds.
const ANSWER_SHOWN_MS: u64 = 45 * SECOND;

/// What a store knows of another's address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheEntry {
    /// The store that has the cache.
    pub owner: StoreId,
    /// The other store.
    pub target: StoreId,
    /// The host of PD's last answer; empty if there was none.
    pub host: String,
    /// Whether the other store runs. To give up on one that does is a fault.
    pub is_target_running: bool,
    /// What the store does about it.
    pub state: CacheState,
}

/// The state of a cache entry, the most remarkable first.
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
    /// The connection stands, or none is needed. An expired address is not looked up then.
    Settled,
}

impl CacheEntry {
    /// The entries of a card.
    pub(super) fn all(view: &ClusterView, stores: &[StoreId]) -> Vec<CacheEntry> {
        let mut entries: Vec<CacheEntry> = Vec::new();
        for panel in view.resolvers.iter().filter(|panel| stores.contains(&panel.store)) {
            let is_shown = |line: &&ResolverLine| {
                stores.len() == 1 || state(panel.store, line, view).rank() < 3
            };
            for line in panel.lines.iter().filter(is_shown) {
                if entries.iter().all(|entry| entry.target != line.target) {
                    entries.push(CacheEntry::of(panel.store, line, view));
                }
            }
        }
        // Among settled entries, one for a stopped store is the stale one.
        entries.order_by_key(|entry| (entry.state.rank(), entry.is_target_running, entry.target));
        entries
    }

    fn of(owner: StoreId, line: &ResolverLine, view: &ClusterView) -> CacheEntry {
        CacheEntry {
            owner,
            target: line.target,
            host: line.entry.as_ref().map_or("", |(address, _)| host(address)).to_owned(),
            is_target_running: view.matrix.lane(line.target).is_some_and(|it| !it.is_stopped()),
            state: state(owner, line, view),
        }
    }
}

impl CacheState {
    /// The order in a card. An entry keeps its place while it alternates between two states.
    fn rank(self) -> u8 {
        match self {
            CacheState::Retrying(_) | CacheState::Asking => 0,
            CacheState::Blacklisted | CacheState::GivenUp => 1,
            CacheState::Dialing | CacheState::Stale => 2,
            CacheState::Settled => 3,
        }
    }
}

/// An address without its port.
fn host(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}

fn state(owner: StoreId, line: &ResolverLine, view: &ClusterView) -> CacheState {
    let (now, target) = (view.at, view.matrix.lane(line.target));
    let is_gone = target.is_some_and(|lane| lane.is_gone() && lane.is_stopped());
    // A TiFlash store has one port for its peers, and another in PD's list.
    let has_moved = match (&line.entry, target) {
        (Some((cached, _)), Some(lane)) => host(cached) != host(&lane.address),
        _ => false,
    };
    let has_asked = view.matrix.arcs.iter().any(|arc| (arc.from, arc.to) == (owner, line.target));
    match line.link {
        Link::BackingOff { until, error: Some(_), .. } => {
            CacheState::Retrying(until.0.saturating_sub(now.0).div_ceil(SECOND))
        }
        Link::Resolving => CacheState::Asking,
        Link::Blacklisted => CacheState::Blacklisted,
        Link::BackingOff { .. } | Link::Connecting => CacheState::Dialing,
        Link::Idle if is_gone && has_asked => CacheState::GivenUp,
        Link::Idle | Link::Established if is_gone || has_moved => CacheState::Stale,
        Link::Idle | Link::Established => CacheState::Settled,
    }
}

/// A store's request for an address, with PD's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lookup {
    pub column: usize,
    /// The store that it asks for.
    pub target: StoreId,
    /// The column below the place in PD's bar to which the question goes: the target's, if the bar
    /// lists the stores.
    pub asked_at: usize,
    /// The address, or the error.
    pub answer: Result<String, GetStoreError>,
    pub failures: u64,
    /// Why the store asks no more: `Blacklisted` or `GivenUp`.
    pub end: Option<CacheState>,
    pub log: Option<LookupLine>,
}

/// The worst line that failed lookups have left in a store's log, and how often.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LookupLine {
    pub level: Level,
    pub message: &'static str,
    pub count: u64,
}

impl Lookup {
    /// The lookup that a scene spells out: one that fails. A scene about lookups also has one that
    /// was given up, or else one that has just succeeded.
    pub(super) fn of(view: &ClusterView, columns: &[Column], scene: &Scene) -> Option<Lookup> {
        if scene.region().is_some() || !scene.layers.has(Layer::Caches) {
            return None;
        }
        let (matrix, is_subject) = (&view.matrix, scene.subject == Subject::Lookups);
        let is_named = |store: StoreId| scene.stores.contains(&store);
        let is_listed = |arc: &&_| is_subject || matrix.failing_lookups().any(|it| it == *arc);
        let end = |arc: &FailedResolves| {
            if arc.state == AskState::Blacklisted {
                return Some(CacheState::Blacklisted);
            }
            let mut cache = columns.iter().flat_map(|column| &column.cache);
            let given_up = (arc.from, arc.to, CacheState::GivenUp);
            cache.find(|it| (it.owner, it.target, it.state) == given_up).map(|it| it.state)
        };
        let asked_at = |column: usize, target: StoreId| {
            let own = columns.iter().position(|it| it.stores.contains(&target));
            if is_subject { own.unwrap_or(column) } else { column }
        };
        let failed =
            matrix.arcs.iter().filter(|arc| arc.state == AskState::Asking || end(arc).is_some());
        let failed = failed.filter(is_listed);
        let failed = failed.max_by_key(|arc| {
            (arc.state == AskState::Asking, is_named(arc.from), Reverse(arc.from), arc.to)
        });
        if let Some(arc) = failed {
            let error = match matrix.lane(arc.to).map(|lane| lane.standing) {
                Some(Standing::Known(StoreStatus::Tombstone)) => GetStoreError::Tombstone,
                Some(Standing::Known(_)) if arc.state == AskState::Asking => {
                    GetStoreError::Unreachable
                }
                Some(Standing::Known(_) | Standing::Unknown) | None => GetStoreError::NotFound,
            };
            let column = running(columns, arc.from)?;
            return Some(Lookup {
                column,
                target: arc.to,
                asked_at: asked_at(column, arc.to),
                answer: Err(last_error(view, arc.from, arc.to).unwrap_or(error)),
                failures: arc.count,
                end: end(arc),
                // The warning speaks of a retry, which is over once the store has given up.
                log: if end(arc) == Some(CacheState::GivenUp) { None } else { log_line(arc) },
            });
        }

        let panels = view.resolvers.iter().filter(|panel| is_subject && is_named(panel.store));
        let answers = panels.flat_map(|panel| {
            panel
                .lines
                .iter()
                .filter_map(|line| Some((panel.store, line.target, line.entry.as_ref()?)))
        });
        let (store, target, (address, at)) = answers.max_by_key(|(.., (_, at))| *at)?;
        let column = running(columns, store)?;
        // A success would distract from another entry that is wrong.
        if columns[column].cache.iter().any(|it| it.state.rank() == 2 && it.target != target) {
            return None;
        }
        let (answer, asked_at) = (Ok(address.clone()), asked_at(column, target));
        let lookup = Lookup { column, target, asked_at, answer, failures: 0, end: None, log: None };
        (view.at.since(*at) < ANSWER_SHOWN_MS).then_some(lookup)
    }
}

fn log_line(arc: &FailedResolves) -> Option<LookupLine> {
    match (arc.errors, arc.warnings) {
        (0, 0) => None,
        (0, count) => Some(LookupLine { level: Level::Warn, message: LOOKUP_WARNING, count }),
        (count, _) => Some(LookupLine { level: Level::Error, message: LOOKUP_ERROR, count }),
    }
}

/// The error after which a store waits to ask again.
fn last_error(view: &ClusterView, store: StoreId, target: StoreId) -> Option<GetStoreError> {
    let panel = view.resolvers.iter().find(|panel| panel.store == store)?;
    let line = panel.lines.iter().find(|line| line.target == target)?;
    if let Link::BackingOff { error, .. } = line.link { error } else { None }
}
