//! Reads the results of queries to TiDB's `information_schema`.

pub(super) mod cut_peers;
pub(super) mod rows;
