//! The subcommands, each in a module of its name, with its `Options` and a function that returns
//! an [`ExitReason`](crate::ExitReason). Start at `run` for a simulated cluster, and at `diagnose`
//! for a real one. `completions` and `man` are part of the help, in `help.rs`.

pub(crate) mod check;
pub(crate) mod conform;
pub(crate) mod console;
pub(crate) mod contrast;
pub(crate) mod diagnose;
pub(crate) mod figure;
pub(crate) mod list;
pub(crate) mod plan;
pub(crate) mod precheck;
pub(crate) mod releases;
pub(crate) mod render;
pub(crate) mod run;
pub(crate) mod scorm;
pub(crate) mod search;
pub(crate) mod serve;
pub(crate) mod site;
pub(crate) mod snapshot;
pub(crate) mod verify;
