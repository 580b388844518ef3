//! Serves a static site, for `regionscope serve`, `cargo xtask` and the browser tests.

mod files;
mod http;

pub use files::respond;
pub use http::{Request, Response, Server, listen};
