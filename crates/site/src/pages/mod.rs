//! The pages, one module for each kind. Each gets a `PageContext` from `layout`, and
//! `generator/page_list.rs` gives it its address. Start at `incidents`, a short page, and then read
//! `story`.

pub(crate) mod incidents;
pub(crate) mod live;
pub mod manual;
pub(crate) mod markdown;
pub(crate) mod not_found;
pub mod outline;
pub(crate) mod plan;
pub(crate) mod story;
mod your_release;
