//! Questions that take many runs: how does a run end in every release ([`Comparison`]), and which
//! run ends differently in two ([`Search`])?
//!
//! Both reduce a run to its [`Outcome`], tell a difference from luck by other seeds, and find the
//! deciding behavior by switching behaviors. The random sweep of `sim-checks` shares the generator
//! of runs ([`script`]) and the way to shorten them ([`shrink`]).

mod comparison;
mod deciding;
mod host;
mod outcome;
mod plays;
mod reduce;
pub mod script;
mod search;
pub mod shrink;
mod rerun;

pub use comparison::{Answer, Bar, Boundary, Comparison, Group, Question, Row, is_lts};
pub use deciding::Behaviors;
pub use host::{Host, OneCore, Played, Progress, Stage};
pub use outcome::{Aspect, Fact, Outcome};
pub use rerun::Rerun;
pub use search::{Finding, Goal, Search, step_title};
