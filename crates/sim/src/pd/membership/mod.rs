//! PD itself: its [`members`], their [`leader`], and the cluster's [`identity`].
//! PD: `pkg/member`, `server`.

pub mod identity;
pub mod leader;
#[cfg(test)]
mod leader_tests;
pub mod members;
