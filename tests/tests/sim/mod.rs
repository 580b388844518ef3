//! The simulation: its scripts and random runs, and its agreement with TiKV and PD.

mod determinism;
mod exploring;
mod faults;
mod fuzz;
mod given_up;
mod hibernation;
mod incident;
mod interrupt;
mod behaviors;
mod library;
mod limits;
mod merges;
mod monitoring;
mod no_panic;
mod pd_control_jq;
mod pd_ctl;
mod pd_majority;
mod pd_placement;
mod pd_unsafe_recovery;
mod refusals;
mod scripts;
mod tikv_force_leader;
mod tikv_merge;
mod tikv_names;
mod tikv_raft_client;
mod tikv_unsafe_recovery;
