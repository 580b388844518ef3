//! The limits of the simulation, for scenario files and commands alike. None of them is a limit of
//! TiKV, PD or TiDB. `docs/limits.md` lists them.

use std::fmt;

use super::ids::DAY;

/// Stores in a cluster, including stopped and removed ones.
pub const MAX_STORES: u64 = 1_000;
/// Members of PD at the start.
pub const MAX_PD_MEMBERS: u64 = 7;
/// Tables in a cluster.
pub const MAX_TABLES: u64 = 10_000;
/// Regions in a cluster.
pub const MAX_REGIONS: u64 = 50_000;
/// Peers of one Region, including learners.
pub const MAX_REPLICAS: u64 = 128;
/// Peers of all Regions.
pub const MAX_PEERS: u64 = 300_000;
/// The sum over all Regions of the square of their replicas. raft-rs keeps a `Progress` for every
/// member in every peer, so this decides the memory of wide Regions.
pub const MAX_PEER_PAIRS: u64 = 5_000_000;
/// Placement rules other than `pd/default` and those that TiDB writes.
pub const MAX_CUSTOM_RULES: usize = 128;
/// Simulated time of a run, in milliseconds.
pub const MAX_RUN_MS: u64 = 31 * DAY;
/// The estimated size of a cluster's events, Raft logs and undelivered messages.
pub const MAX_HISTORY_BYTES: u64 = 512 << 20;
/// Requests per minute and Region: one per millisecond.
pub const MAX_PER_MINUTE: u64 = 60_000;
/// Writes that a scenario file puts into the log of one peer.
pub const MAX_WRITES_AHEAD: u64 = 1_000;
/// A duration, in milliseconds. Sums of durations stay far from overflow.
pub const MAX_SPAN_MS: u64 = 365 * DAY;
/// A count or size in a setting. Sums of counts stay far from overflow.
pub const MAX_COUNT: u64 = u32::MAX as u64;
/// An ID. TiDB keeps IDs in signed numbers.
pub const MAX_ID: u64 = i64::MAX.cast_unsigned();

// Estimates for the history. They are constants, not `size_of`, so that a run stops at the same
// moment natively and in wasm.
pub(crate) const EVENT_BYTES: u64 = 256;
pub(crate) const REPEATED_EVENT_BYTES: u64 = 16;
pub(crate) const ENTRY_BYTES: u64 = 128;
pub(crate) const MESSAGE_BYTES: u64 = 512;

/// A limit that a file or a command would exceed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    Stores,
    Tables,
    Regions,
    Replicas,
    Peers,
    PeerPairs,
    /// [`MAX_HISTORY_BYTES`], in MiB.
    History,
    /// [`MAX_COUNT`], for the replicas that a placement rule asks for.
    RuleCount,
    Ids,
}

impl Limit {
    pub fn maximum(self) -> u64 {
        match self {
            Limit::Stores => MAX_STORES,
            Limit::Tables => MAX_TABLES,
            Limit::Regions => MAX_REGIONS,
            Limit::Replicas => MAX_REPLICAS,
            Limit::Peers => MAX_PEERS,
            Limit::PeerPairs => MAX_PEER_PAIRS,
            Limit::History => MAX_HISTORY_BYTES >> 20,
            Limit::RuleCount => MAX_COUNT,
            Limit::Ids => MAX_ID,
        }
    }

    /// Checks an amount against this limit.
    ///
    /// # Errors
    /// This limit, if the amount is above it.
    pub fn check(self, amount: u64) -> Result<(), Limit> {
        if amount <= self.maximum() { Ok(()) } else { Err(self) }
    }
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let unit = match self {
            Limit::Stores => "stores",
            Limit::Tables => "tables",
            Limit::Regions => "Regions",
            Limit::Replicas => "replicas of one Region",
            Limit::Peers => "peers",
            Limit::PeerPairs => "pairs of peers (Regions × replicas × replicas)",
            Limit::History => "MiB of history",
            Limit::RuleCount => "replicas in a placement rule",
            Limit::Ids => "IDs",
        };
        write!(f, "more than {} {unit}", self.maximum())
    }
}

/// The totals over all Regions that the limits apply to.
#[derive(Clone, Copy, Debug, Default)]
pub struct RegionTotals {
    regions: u64,
    max_replicas: u64,
    peers: u64,
    pairs: u64,
}

impl RegionTotals {
    /// The totals of Regions with these numbers of replicas.
    pub fn from_replica_counts(replica_counts: impl Iterator<Item = u64>) -> RegionTotals {
        replica_counts.fold(RegionTotals::default(), |sum, replicas| RegionTotals {
            regions: sum.regions + 1,
            max_replicas: sum.max_replicas.max(replicas),
            peers: sum.peers + replicas,
            pairs: sum.pairs + replicas * replicas,
        })
    }

    /// Checks all totals.
    ///
    /// # Errors
    /// The first limit that is exceeded.
    pub fn check(self) -> Result<(), Limit> {
        self.check_growth(RegionTotals::default())
    }

    /// Checks the totals that are larger than `before`. Operators add a peer before they remove
    /// one, so a cluster can be above a limit for a while, and must still be allowed to shrink.
    pub(crate) fn check_growth(self, before: RegionTotals) -> Result<(), Limit> {
        let totals = [
            (Limit::Regions, before.regions, self.regions),
            (Limit::Replicas, before.max_replicas, self.max_replicas),
            (Limit::Peers, before.peers, self.peers),
            (Limit::PeerPairs, before.pairs, self.pairs),
        ];
        for (limit, old_total, new_total) in totals {
            if new_total > old_total {
                limit.check(new_total)?;
            }
        }
        Ok(())
    }
}
