//! The parts that static and live pages share, as HTML: the [`header`], the layout of the
//! [`screen`], its [`action_bar`], and smaller parts such as a chart, a list or a linked term.
//!
//! Each module is one part, and none of them knows of stories. A static page renders a part to a
//! string with [`render`](crate::render()).

pub mod action_bar;
pub(crate) mod graded_value;
pub mod header;
pub(crate) mod issue;
pub mod release_chart;
pub(crate) mod render;
pub mod screen;
pub mod stage_list;
pub mod terms;
