//! The diagnosis keeps its promises: in random clusters, in every incident, and on what a real PD
//! printed.

mod plan_advice;
mod plan_commands;
mod plan_page;
#[cfg(unix)]
mod plan_scripts;
mod all_clear;
mod archives;
mod arguments;
mod before;
mod consistency;
mod placement;
mod recovery_output;
mod ordinary_input;
mod contradictions;
mod costs;
mod earned;
mod failed_cures;
mod gates;
mod give_up;
mod given_up;
mod running_tombstones;
mod undrained_stores;
mod in_motion;
mod reported;
mod incidents;
mod last_copies;
mod log_errors;
mod member_lists;
mod not_checked;
mod pastes;
mod properties;
mod offline_repair;
mod one_source;
mod outlook;
mod own_evidence;
mod summary;
mod random;
mod rare;
mod real_cures;
mod real_tikv;
mod rebuild;
mod recorded;
mod recorded_steps;
mod reference;
mod safeguards;
#[cfg(unix)]
mod script_results;
#[cfg(target_os = "linux")]
mod script_retries;
mod script_trials;
mod versions;
mod situation;
mod waiting;
mod whole_lists;
mod without_regions;
