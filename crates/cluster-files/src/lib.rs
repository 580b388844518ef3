//! Reads the files of a real cluster: the output of pd-ctl, SQL and TiUP, and logs.
//!
//! Start at [`Reader`], which takes the files as people save them, and returns a [`Snapshot`] of
//! what it understood. For a ticket, [`write()`] turns a masked snapshot into one *masked file*
//! that the reader accepts again. The snapshot's types are those of the crate `cluster-snapshot`.
//!
//! The folders of [`read`] are, from the bottom up: `syntax`, `origin`, `pd_ctl` and `logs`,
//! `merge` and `file`.

pub mod read;
mod metadata;
mod write;

pub use cluster_snapshot::{
    Config, LastError, LogMatch, LogMessage, LogPosition, PartialList, Problem, RecoveryStage,
    Snapshot, Store, TiflashProgress, errors, problem, topology,
};
pub use read::{
    PdAnswer, Reader, decode, decode_ascii, decode_beginning, is_unprintable, to_printable,
};
pub use write::write;
