//! The simulator's own commands, which no real tool has: faults of machines and the network,
//! clients, monitoring and waiting. Start at [`stores`], which has `stop store`.

pub(crate) mod clients;
pub(crate) mod monitoring;
pub(crate) mod network;
pub(crate) mod precheck;
pub(crate) mod stores;
pub(crate) mod tikv_test;
pub(crate) mod waits;
