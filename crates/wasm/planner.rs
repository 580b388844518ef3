//! The wasm module of the plan's page.

pub use diagnosis_page::*;
