//! The wasm module of the lab.

pub use web::*;
