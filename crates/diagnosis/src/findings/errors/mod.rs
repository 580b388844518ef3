//! The findings about errors in the input itself: those of tools, and unexplained ones in logs.

mod port_timeouts;
pub(crate) mod tool_errors;
pub(crate) mod unexplained_errors;
