//! Serves a static site, for `regionscope serve`, `cargo xtask` and the browser tests.
//!
//! [`Server`] accepts connections and passes each [`Request`] to a handler. [`respond`] is the
//! handler for a site's files.

mod compressor;
mod files;
mod http;

pub use compressor::Compressor;
pub use files::respond;
pub use http::{Request, Response, Server, listen};
