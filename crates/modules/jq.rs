//! The wasm module that evaluates `--jq`.

pub use jq::*;
