//! The wasm module that evaluates `--jq`.

use std::alloc::System;

use cap::Cap;
pub use jq::*;

/// A page cannot measure the memory of its worker, so the module traps at the limit.
#[global_allocator]
static ALLOCATOR: Cap<System> = Cap::new(System, limits::MAX_MEMORY_MIB << 20);
