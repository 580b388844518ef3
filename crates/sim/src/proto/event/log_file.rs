//! The programs of a cluster that write a log.

use std::fmt;

use crate::base::ids::StoreId;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogFile {
    Store(StoreId),
    Pd,
    TiDb,
}

/// `store 6`, `pd`, `tidb`.
impl fmt::Display for LogFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LogFile::Store(store) => write!(f, "store {store}"),
            LogFile::Pd => f.write_str("pd"),
            LogFile::TiDb => f.write_str("tidb"),
        }
    }
}
