//! The diagnosis keeps its promises: in random clusters, in every incident, and on what a real PD
//! printed.

mod incidents;
mod properties;
mod random;
mod recorded;
mod reference;
