//! The basic types of the simulation: IDs and time, regions, stores, releases, sorted collections
//! and seeded randomness. This module imports nothing else from the crate. Start reading at
//! `region.rs` and `store.rs`, then at `release.rs`.

pub mod ids;
pub mod calendar;
pub mod limits;
pub mod region;
pub mod store;
pub mod location;
pub mod label_levels;
pub mod disk;
pub mod release;
pub(crate) mod version;
pub(crate) mod behavior_reader;
pub(crate) mod causes;
pub mod sorted;
mod sorting;
pub(crate) mod fingerprint;
pub mod prng;
