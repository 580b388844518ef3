//! The wasm module for tests and benches.

pub use probes::*;
