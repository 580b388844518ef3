//! The resource limits of a jq filter, shared by the command-line program and the lab. jaq cannot
//! be interrupted, so the caller runs a filter in its own process or worker, and kills it at a
//! limit.

#[cfg(target_arch = "wasm32")]
use wasm_bindgen::prelude::wasm_bindgen;

/// The longest time that a filter may run, in real seconds.
pub const MAX_SECONDS: u32 = 5;
/// The stack for nesting and recursion in the program. A browser sets its own.
pub const MAX_STACK_MIB: usize = 16;
/// The memory for a filter, its input and its output.
pub const MAX_MEMORY_MIB: usize = 512;
pub const MAX_OUTPUT_MIB: usize = 32;

#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// [`MAX_SECONDS`].
    Time,
    /// [`MAX_STACK_MIB`].
    Depth,
    /// [`MAX_MEMORY_MIB`].
    Memory,
    /// [`MAX_OUTPUT_MIB`].
    Output,
}

/// The error line that replaces the output of a filter that has exceeded a limit.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
pub fn refusal(limit: Limit) -> String {
    let limit = match limit {
        Limit::Time => format!("time limit of {MAX_SECONDS} s"),
        Limit::Depth if cfg!(target_arch = "wasm32") => "depth limit of the browser's stack".into(),
        Limit::Depth => format!("depth limit of {MAX_STACK_MIB} MiB of stack"),
        Limit::Memory => format!("memory limit of {MAX_MEMORY_MIB} MiB"),
        Limit::Output => format!("output limit of {MAX_OUTPUT_MIB} MiB"),
    };
    format!("jq: error: the filter was stopped at the {limit}")
}

/// [`MAX_SECONDS`] for JavaScript.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
pub fn max_seconds() -> u32 {
    MAX_SECONDS
}
