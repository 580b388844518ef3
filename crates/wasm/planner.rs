//! The wasm module of the page "Check your cluster".

pub use diagnosis_page::*;
