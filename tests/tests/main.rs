//! Every test that needs no browser, linked once: a program for each file took longer to link than
//! to run.

mod actions;
mod advice;
mod clients;
mod dependencies;
mod determinism;
mod exports;
mod faults;
mod exercises;
mod fidelity;
mod figure;
mod fuzz;
mod incident;
mod knobs;
mod library;
mod links;
mod merges;
mod pd_control_jq;
mod pd_ctl;
mod pd_placement;
mod pd_unsafe_recovery;
mod plan_advice;
mod plan_commands;
mod plan_page;
mod precheck;
mod real_pastes;
mod refusals;
mod scripts;
mod site;
mod tidy;
mod tikv_force_leader;
mod tikv_merge;
mod tikv_names;
mod tikv_raft_client;
mod tikv_unsafe_recovery;
