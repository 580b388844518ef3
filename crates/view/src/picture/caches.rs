//! The address caches in the picture, and the lookup that is spelled out between a store and PD.

use std::cmp::Reverse;

use sim::ids::SECOND;
use sim::message::GetStoreError;
use sim::{Millis, StoreId};

use super::Focus;
use super::columns::{Columns, running};
use crate::ClusterView;
use crate::state::cluster_view::{Link, ResolverLine};
use crate::words::phrases::ADDRESS_REFRESH_MS;

/// How long a successful lookup stays in the picture, in simulated milliseconds.
const ANSWER_SHOWN_MS: u64 = 4 * SECOND;

/// What a store knows of another's address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheEntry {
    /// The store that has the cache.
    pub owner: StoreId,
    /// The other store.
    pub target: StoreId,
    /// PD's last answer; empty if there was none.
    pub address: String,
    /// Seconds for which the address is still used without asking PD.
    pub seconds_left: u64,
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
    /// Nobody answers at the cached address.
    Dialing,
    /// The connection stands, or none is needed. An expired address is not looked up then.
    Settled,
}

impl CacheEntry {
    /// The seconds for which a new address is used.
    pub const LIFETIME: u64 = ADDRESS_REFRESH_MS / SECOND;

    /// The entries of a card.
    pub(super) fn all(view: &ClusterView, stores: &[StoreId]) -> Vec<CacheEntry> {
        let mut entries: Vec<CacheEntry> = Vec::new();
        for panel in view.resolvers.iter().filter(|panel| stores.contains(&panel.store)) {
            let is_shown =
                |line: &&ResolverLine| stores.len() == 1 || state(line, view.at).rank() < 3;
            for line in panel.lines.iter().filter(is_shown) {
                if entries.iter().all(|entry| entry.target != line.target) {
                    entries.push(CacheEntry::of(panel.store, line, view.at));
                }
            }
        }
        entries.sort_by_key(|entry| (entry.state.rank(), entry.target));
        entries
    }

    fn of(owner: StoreId, line: &ResolverLine, now: Millis) -> CacheEntry {
        let (address, age) = match &line.entry {
            Some((address, at)) => (address.clone(), now.since(*at)),
            None => (String::new(), ADDRESS_REFRESH_MS),
        };
        let seconds_left = ADDRESS_REFRESH_MS.saturating_sub(age).div_ceil(SECOND);
        CacheEntry { owner, target: line.target, address, seconds_left, state: state(line, now) }
    }
}

impl CacheState {
    /// The order in a card. An entry keeps its place while it alternates between two states.
    fn rank(self) -> u8 {
        match self {
            CacheState::Retrying(_) | CacheState::Asking => 0,
            CacheState::Blacklisted => 1,
            CacheState::Dialing => 2,
            CacheState::Settled => 3,
        }
    }
}

fn state(line: &ResolverLine, now: Millis) -> CacheState {
    match line.link {
        Link::BackingOff { until, error: Some(_), .. } => {
            CacheState::Retrying(until.0.saturating_sub(now.0).div_ceil(SECOND))
        }
        Link::Resolving => CacheState::Asking,
        Link::Blacklisted => CacheState::Blacklisted,
        Link::BackingOff { .. } | Link::Connecting => CacheState::Dialing,
        Link::Idle | Link::Established => CacheState::Settled,
    }
}

/// A store's request for an address, with PD's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lookup {
    /// The column of the store that asks.
    pub column: usize,
    /// The store that it asks for.
    pub target: StoreId,
    /// The address, or the error.
    pub answer: Result<String, GetStoreError>,
    /// How often the lookup has failed.
    pub failures: u64,
    /// How many log lines the failures have caused. Releases differ in this.
    pub logged: u64,
}

impl Lookup {
    /// A lookup that keeps failing, or else one that has just succeeded.
    pub(super) fn of(view: &ClusterView, columns: &Columns, focus: &Focus) -> Option<Lookup> {
        let panels = view.resolvers.iter();
        let lines = panels.flat_map(|panel| panel.lines.iter().map(|line| (panel.store, line)));
        let answers = lines.filter_map(|(store, line)| {
            let answer = if let Link::BackingOff { error: Some(error), .. } = line.link {
                Err(error)
            } else {
                let is_new = |(_, at): &&(String, Millis)| view.at.since(*at) < ANSWER_SHOWN_MS;
                Ok(&line.entry.as_ref().filter(is_new)?.0)
            };
            Some((store, line.target, answer))
        });
        let (store, target, answer) = answers.max_by_key(|(store, target, answer)| {
            (answer.is_err(), focus.names_store(*store), Reverse(*store), *target)
        })?;
        let arc = view.matrix.arcs.iter().find(|arc| (arc.from, arc.to) == (store, target));
        Some(Lookup {
            column: running(&columns.list, store.into())?,
            target,
            answer: answer.cloned(),
            failures: arc.map_or(0, |arc| arc.count),
            logged: arc.map_or(0, |arc| arc.logged),
        })
    }
}
