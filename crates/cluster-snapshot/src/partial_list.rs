//! The lists that the files have only in part. What such a list leaves out may be just the entry
//! that speaks against a command.

use serde::{Deserialize, Serialize};

/// A list that is filtered, or lacks the marks of a whole answer, and that no other file has whole.
/// Masked files store the names of the variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PartialList {
    /// The Regions show a missing store only if it has a peer.
    Stores,
    Tombstones,
    /// PD's members with their health, from pd-ctl or from TiUP.
    PdMembers,
    Rules,
    Settings,
    Schedulers,
    PausedSchedulers,
    /// The stages of an unsafe recovery, of which only the first names the failed stores.
    RecoveryStages,
}
