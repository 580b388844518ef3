//! [`Wait`], which lets simulated time pass, and the conditions that it can wait for.

use std::fmt;

use sim::ids::MINUTE;
use sim::monitor::AlertRule;
use sim::store::StoreState;
use sim::{PdMemberId, StoreId};

use crate::read::words::{List, Span};
use crate::request::measure::{Bound, ClusterMeasure};

/// A request that advances all compared clusters by the same time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// `wait 60s`: this many milliseconds.
    For(u64),
    /// `wait until …`: until the condition holds in every cluster, or the limit has passed.
    Until {
        condition: Condition,
        /// Milliseconds after which the wait is given up and the script goes on.
        at_most_ms: u64,
    },
}

/// How long `wait until …` waits where it names no limit.
pub const DEFAULT_LIMIT_MS: u64 = 30 * MINUTE;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// Unsafe recovery has reached its stage Finished. One that failed, or was never started,
    /// settles the wait as not reached.
    RecoveryFinished,
    /// The table is AVAILABLE and its PROGRESS is 1.
    Available(String),
    /// No region of the table has a learner among its members, as its leader has them.
    NoLearners(String),
    /// PD has not heard from these stores for more than 20 s.
    Disconnected(Vec<StoreId>),
    /// Unsafe recovery has reached its stage Failed.
    RecoveryFailed,
    /// Every Region has a leader, whether PD knows the Region or not.
    AllLed,
    /// PD's record of the store says so.
    StoreIs {
        store: StoreId,
        /// The state in the record; `None` for no record.
        state: Option<StoreState>,
    },
    /// The store has the other one on its blacklist.
    Blacklisted { by: StoreId, store: StoreId },
    /// So many members, or more, will never answer.
    DeadPeers { at_least: u64 },
    /// So many resolves, or more, gave no address.
    FailedResolves { at_least: u64 },
    /// The health check of the table finds nothing, see [`Cluster::health`](sim::Cluster::health).
    Healthy(String),
    /// So many stores, or more, go on asking for one that none of their regions has a member on.
    OrphanedResolveLoops {
        /// How many pairs of asker and asked for.
        at_least: u64,
    },
    /// These stores run, and no longer wait for PD.
    Running(Vec<StoreId>),
    /// PD has not heard from these stores for more than `max-store-down-time`.
    Down(Vec<StoreId>),
    /// Every row of the table has a leader that clients find and that accepts writes.
    Writable(String),
    /// The keys of some Region have had two leaders, each with its own majority.
    SplitBrain,
    /// No command of TiUP is under way.
    TiupFinished,
    /// One of PD's members leads, and answers this cluster.
    PdHasLeader,
    /// The processes of these members of PD run.
    PdMembersRun(Vec<PdMemberId>),
    /// The alert of this rule fires, for the cluster or for some node.
    Alert(AlertRule),
    /// A number of the cluster is within a bound.
    Within(ClusterMeasure, Bound),
}

impl fmt::Display for Wait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Wait::For(ms) => write!(f, "wait {}", Span(*ms)),
            Wait::Until { condition, at_most_ms: DEFAULT_LIMIT_MS } => {
                write!(f, "wait until {condition}")
            }
            Wait::Until { condition, at_most_ms } => {
                write!(f, "wait until {condition} for at most {}", Span(*at_most_ms))
            }
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Condition::RecoveryFinished => f.write_str("recovery finished"),
            Condition::Available(table) => write!(f, "available {table}"),
            Condition::NoLearners(table) => write!(f, "no learners {table}"),
            Condition::Disconnected(stores) => write!(f, "disconnected {}", List(stores)),
            Condition::RecoveryFailed => f.write_str("recovery failed"),
            Condition::AllLed => f.write_str("all regions led"),
            Condition::StoreIs { store, state: Some(state) } => {
                write!(f, "store {store} is {}", state.name())
            }
            Condition::StoreIs { store, state: None } => write!(f, "store {store} is unknown"),
            Condition::Blacklisted { by, store } => write!(f, "{by} blacklists {store}"),
            Condition::DeadPeers { at_least } => write!(f, "dead peers at least {at_least}"),
            Condition::FailedResolves { at_least } => {
                write!(f, "failed resolves at least {at_least}")
            }
            Condition::Running(stores) => write!(f, "running {}", List(stores)),
            Condition::Down(stores) => write!(f, "down {}", List(stores)),
            Condition::Writable(table) => write!(f, "writable {table}"),
            Condition::SplitBrain => f.write_str("split brain"),
            Condition::PdHasLeader => f.write_str("pd has leader"),
            Condition::PdMembersRun(members) => write!(f, "pd member {} runs", List(members)),
            Condition::Alert(rule) => write!(f, "alert {}", rule.name()),
            Condition::TiupFinished => f.write_str("tiup finished"),
            Condition::Within(measure, bound) => write!(f, "{measure} {bound}"),
            Condition::Healthy(table) => write!(f, "healthy {table}"),
            Condition::OrphanedResolveLoops { at_least } => {
                write!(f, "orphaned resolve loops at least {at_least}")
            }
        }
    }
}
