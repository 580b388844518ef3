//! What everything else is made of: ids, regions, stores, releases, and seeded randomness. Knows
//! nothing else of this crate.

pub mod ids;
pub mod calendar;
pub mod limits;
pub mod region;
pub mod store;
pub mod disk;
pub mod release;
pub(crate) mod reading;
pub(crate) mod order;
pub mod sorted;
mod sorting;
pub(crate) mod fingerprint;
pub mod prng;
