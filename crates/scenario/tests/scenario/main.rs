//! Scenario files, links and runs, through the crate's public interface.

mod dial;
mod files;
#[path = "../../../commands/tests/requests/mod.rs"]
mod requests;
mod names;
mod run;
