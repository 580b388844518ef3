//! The findings about Regions. [`outages`] explains those that cannot be read or written, and
//! [`replicas`] those whose replicas are missing, dead or behind.

pub(crate) mod key_gaps;
pub(crate) mod outages;
pub(crate) mod recovery_damage;
pub(crate) mod replicas;
