//! A store as PD records it: kvproto's `metapb.Store`, its states and its labels.

use crate::base::sorted::SortedMap;
use std::borrow::Cow;

use crate::base::ids::StoreId;

/// The kind of a store's process. PD distinguishes them by the label `engine=tiflash`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Engine {
    /// A TiKV store: rows; voters and learners.
    TiKv,
    /// A TiFlash store: columns; learners only.
    TiFlash,
}

impl Engine {
    pub fn name(self) -> &'static str {
        match self {
            Engine::TiKv => "TiKV",
            Engine::TiFlash => "TiFlash",
        }
    }
}

/// A store's description of itself when it registers with PD. kvproto: `metapb.Store`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreMeta {
    pub id: StoreId,
    pub engine: Engine,
    /// The address that clients use, e.g. `10.0.1.5:20160`. See [`StoreMeta::peer_address`].
    pub address: String,
    /// Its labels, e.g. `zone` → `dc1`. TiFlash's label `engine` is not among them.
    pub labels: SortedMap<String, String>,
}

/// The label that sets a store aside. PD: `filters.go:SpecialUseKey`.
pub const SPECIAL_USE: &str = "specialUse";

/// The values of that label that have an effect. PD: `filters.go:allSpecialUses`.
pub const SPECIAL_USES: [&str; 2] = ["hotRegion", "reserved"];

/// Whether a label's key or value has only characters that need no escapes in SQL or a shell.
pub fn is_plain_label(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "._-/".contains(c))
}

impl StoreMeta {
    /// The address of a store that is given none. It is unique, and shows engine and ID.
    pub fn default_address(id: StoreId, engine: Engine) -> String {
        match engine {
            Engine::TiKv => format!("tikv-{id}:20160"),
            Engine::TiFlash => format!("tiflash-{id}:{TIFLASH_PORT}"),
        }
    }

    /// The address that other stores send Raft messages to, and that appears in their logs. For
    /// TiFlash it has another port, 20170 by default.
    /// TiKV: `pd_client/src/lib.rs:take_peer_address`.
    pub fn peer_address(&self) -> Cow<'_, str> {
        let host_and_port = self.address.rsplit_once(':');
        match (self.engine, host_and_port) {
            (Engine::TiFlash, Some((host, port))) => {
                // Several TiFlash stores on one machine shift all their ports by the same offset:
                // the store with the address port 3931 has the peer port 20171.
                let offset =
                    port.parse::<u16>().ok().and_then(|port| port.checked_sub(TIFLASH_PORT));
                let port = offset.and_then(|offset| TIFLASH_PEER_PORT.checked_add(offset));
                Cow::Owned(format!("{host}:{}", port.unwrap_or(TIFLASH_PEER_PORT)))
            }
            (Engine::TiFlash, None) | (Engine::TiKv, _) => Cow::Borrowed(&self.address),
        }
    }

    pub fn listens_at(&self, address: &str) -> bool {
        self.address == address || self.peer_address() == address
    }

    /// The value of a label; empty if it has none. PD: `GetLabelValue`.
    pub fn label(&self, key: &str) -> &str {
        // `labels` leaves out the engine, which PD records as a label of TiFlash stores.
        if self.engine == Engine::TiFlash && key == "engine" {
            return "tiflash";
        }
        super::location::label_value(&self.labels, key)
    }

    /// Whether the rule checker and the balancers give the store nothing new, whatever the
    /// placement rules say. PD: `NewSpecialUseFilter`.
    pub fn has_special_use(&self) -> bool {
        SPECIAL_USES.contains(&self.label(SPECIAL_USE))
    }

    /// How far apart two stores are, by the first location label in which they differ: 1 for the
    /// last label, a hundred times more for each one before it, and 0 if none differs. A label that
    /// either store lacks is skipped.
    /// PD: `CompareLocation`, `DistinctScore`.
    pub fn distance(&self, other: &StoreMeta, location_labels: &[String]) -> u64 {
        let differs = |key: &String| {
            let value = self.label(key);
            let other_value = other.label(key);
            !value.is_empty() && !other_value.is_empty() && !value.eq_ignore_ascii_case(other_value)
        };
        let Some(index) = location_labels.iter().position(differs) else { return 0 };
        // The weight stops growing at the eighth label from the end.
        let labels_after = (location_labels.len() - index - 1).min(7);
        100_u64.pow(labels_after as u32)
    }
}

/// The default ports of TiFlash's `flash.service_addr` and `flash.proxy.addr`.
pub(crate) const TIFLASH_PORT: u16 = 3930;
const TIFLASH_PEER_PORT: u16 = 20170;

/// The state PD records. kvproto: `metapb.StoreState`; beside it the finer `NodeState`
/// (Preparing or Serving, Removing, Removed), which this model does not distinguish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StoreState {
    /// In service, whether or not it is heard from.
    Up,
    /// Being drained after `store delete`.
    Offline,
    /// Final: removed, or given up by unsafe recovery. The record remains until it is erased.
    Tombstone,
}

impl StoreState {
    pub const ALL: [StoreState; 3] = [StoreState::Up, StoreState::Offline, StoreState::Tombstone];

    /// kvproto's name.
    pub fn name(self) -> &'static str {
        match self {
            StoreState::Up => "Up",
            StoreState::Offline => "Offline",
            StoreState::Tombstone => "Tombstone",
        }
    }
}

/// The name PD shows for a store: for one that is `Up` it depends on the age of its last store
/// heartbeat. PD: `pkg/response/store.go:BuildStoreInfo`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StoreStatus {
    /// Up and heard from within [`DISCONNECTED_AFTER`].
    Up,
    /// Up, silent for more than [`DISCONNECTED_AFTER`].
    Disconnected,
    /// Up, silent for more than `max-store-down-time`.
    Down,
    /// See [`StoreState::Offline`].
    Offline,
    /// See [`StoreState::Tombstone`].
    Tombstone,
}

impl StoreStatus {
    pub const ALL: [StoreStatus; 5] = [
        StoreStatus::Up,
        StoreStatus::Disconnected,
        StoreStatus::Down,
        StoreStatus::Offline,
        StoreStatus::Tombstone,
    ];

    /// PD's `state_name`.
    pub fn name(self) -> &'static str {
        match self {
            StoreStatus::Up => "Up",
            StoreStatus::Disconnected => "Disconnected",
            StoreStatus::Down => "Down",
            StoreStatus::Offline => "Offline",
            StoreStatus::Tombstone => "Tombstone",
        }
    }
}

/// Milliseconds of silence after which PD calls an Up store Disconnected.
/// PD: `core.storeDisconnectDuration`.
pub const DISCONNECTED_AFTER: u64 = 20 * crate::base::ids::SECOND;
/// The score from which a store is slow. PD: `store.go:slowStoreThreshold`.
pub(crate) const SLOW_SCORE: u64 = 80;
/// The default milliseconds of silence after which PD calls an Up store Down and replaces its
/// replicas. PD: `max-store-down-time`.
pub const DOWN_AFTER: u64 = 30 * crate::base::ids::MINUTE;
