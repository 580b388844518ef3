//! The model of a TiKV store. [`raftstore`] runs the peers of its regions, and is the place to
//! start reading. [`raft_client`] sends their messages to other stores.

pub mod raft_client;
pub mod raftstore;
