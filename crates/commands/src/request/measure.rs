//! Numbers of a cluster that a condition compares, as in `leaders on 3 at most 0`.

use std::fmt;

use sim::StoreId;

use crate::read::error::ParseError;
use crate::read::words::Words;

/// A number that can be read from a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterMeasure {
    /// The Regions that a store leads.
    Leaders(StoreId),
    /// The Regions that have a member on a store, whatever PD counts.
    Regions(StoreId),
    /// The PROGRESS of a table's TiFlash replicas, in percent.
    Progress(String),
    /// The number of TiFlash replicas that is set for a table.
    TiflashReplicas(String),
    /// The Regions that are led by a store with a slow disk.
    SlowLeaders,
    /// The used part of a store's disk, in percent.
    Disk(StoreId),
    /// Writes that clients have given up after all their retries at a Region.
    FailedWrites,
    /// Reads and writes that TiDB has ended with the error of this code.
    Errors(u64),
    PdMembers,
    /// Writes that were acknowledged and then lost.
    LostWrites,
    /// The fewest running voters that a Region of a table has.
    Replicas(String),
    /// The fewest zones that the running voters of a table's Region are in.
    Zones(String),
    /// How often a store's process was started after the run began.
    Starts(StoreId),
    /// The operators that PD is running.
    Operators,
    /// The stores from which `evict-leader-scheduler` keeps leaders away.
    EvictedStores,
}

/// The values that a condition accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bound {
    /// `at least N`
    AtLeast(u64),
    /// `at most N`
    AtMost(u64),
    /// `exactly N`
    Exactly(u64),
}

impl Bound {
    pub fn contains(self, value: u64) -> bool {
        match self {
            Bound::AtLeast(least) => value >= least,
            Bound::AtMost(most) => value <= most,
            Bound::Exactly(wanted) => value == wanted,
        }
    }

    /// Parses `at least N`, `at most N` or `exactly N`.
    ///
    /// # Errors
    /// If the words are none of these.
    pub fn parse(words: &mut Words<'_>) -> Result<Bound, ParseError> {
        let expected_key = "expect-bound";
        if words.skip("exactly") {
            return words.count("expect-number").map(Bound::Exactly);
        }
        words.expect_word("at", expected_key)?;
        let word = words.next_word(expected_key)?;
        let bound = match word.text {
            "least" => Bound::AtLeast,
            "most" => Bound::AtMost,
            _ => return Err(word.expected(expected_key)),
        };
        words.count("expect-number").map(bound)
    }
}

impl fmt::Display for ClusterMeasure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ClusterMeasure::Leaders(store) => write!(f, "leaders on {store}"),
            ClusterMeasure::Regions(store) => write!(f, "regions on {store}"),
            ClusterMeasure::Progress(table) => write!(f, "progress {table}"),
            ClusterMeasure::TiflashReplicas(table) => write!(f, "tiflash replicas {table}"),
            ClusterMeasure::SlowLeaders => f.write_str("slow leaders"),
            ClusterMeasure::Disk(store) => write!(f, "disk of {store}"),
            ClusterMeasure::FailedWrites => f.write_str("failed writes"),
            ClusterMeasure::Errors(code) => write!(f, "errors {code}"),
            ClusterMeasure::PdMembers => f.write_str("pd members"),
            ClusterMeasure::LostWrites => f.write_str("lost writes"),
            ClusterMeasure::Replicas(table) => write!(f, "replicas {table}"),
            ClusterMeasure::Zones(table) => write!(f, "zones {table}"),
            ClusterMeasure::Starts(store) => write!(f, "starts of {store}"),
            ClusterMeasure::Operators => f.write_str("operators"),
            ClusterMeasure::EvictedStores => f.write_str("evicted stores"),
        }
    }
}

impl fmt::Display for Bound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Bound::AtLeast(least) => write!(f, "at least {least}"),
            Bound::AtMost(most) => write!(f, "at most {most}"),
            Bound::Exactly(wanted) => write!(f, "exactly {wanted}"),
        }
    }
}
