//! Unsafe recovery (`pd-ctl unsafe remove-failed-stores`): whether it is needed, how to avoid it,
//! what it would cost, and its steps.
//!
//! Start at [`plan::FailurePlan`], which works out from the Regions' peers what some failed stores
//! cost.
//! [`bring_back`] finds the stores whose return makes a recovery unnecessary.
//! [`forecast::Forecast`] adds the results of simulating the recovery, `steps` turns both into
//! commands, and `give_up` has the procedure that takes stores out of the cluster.
//! [`progress::RecoveryProgress`] compares a real recovery with the plan.

mod damage_repair;
pub(crate) mod give_up;
pub mod plan;
pub mod bring_back;
pub mod tables;
pub mod simulation;
pub mod forecast;
pub(crate) mod locations;
pub mod mislabeled;
pub mod tolerance;
pub mod warning;
pub(crate) mod tiflash;
pub mod progress;
pub(crate) mod failure;
pub(crate) mod steps;
