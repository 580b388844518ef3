//! The page in a real browser. `cargo xtask test` builds and serves it first, and says by
//! REGIONSCOPE_BROWSER which browser it is.

mod page;
mod side;

mod access;
mod addresses;
mod alone;
mod controls;
mod determinism;
mod exercise;
mod exported;
mod failures;
mod graph;
mod input;
mod kept;
mod menus;
mod offline;
mod opening;
mod overlays;
mod plan;
mod saved_runs;
mod share;
mod story;
mod time;
mod touch;
