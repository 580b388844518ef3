//! Reads the output of pd-ctl and of PD's API.

pub(super) mod pd;
pub(super) mod rules;
pub(super) mod settings;
