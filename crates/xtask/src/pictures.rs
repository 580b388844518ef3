//! `cargo xtask screenshots` and `cargo xtask animation`: pictures for the documentation.

use anyhow::Result;

use crate::{
    browser_tests, browsers,
    page::{self, BuildOptions},
    workspace::{self, Workspace},
};

/// The README's animation. GitHub plays a GIF, and pauses it for readers who ask for less motion.
const ANIMATION: &str = "docs/playground.gif";

/// Builds the page and takes pictures of it.
pub(crate) fn screenshots(workspace: &Workspace) -> Result<()> {
    let server = build_and_serve(workspace)?;
    workspace::run(&mut browser_tests::command(workspace, "screenshots", &page::lab_url(&server)))
}

/// Renders the first act of the tour.
pub(crate) fn animation(workspace: &Workspace) -> Result<()> {
    let mut render = workspace.cargo(&["run", "--locked", "--bin", "regionscope", "--"]);
    workspace::run(render.args(["render", "tour-replica", "--format", "gif", "--out", ANIMATION]))
}

fn build_and_serve(workspace: &Workspace) -> Result<server::Server> {
    browsers::ensure_chromium(workspace)?;
    page::build(workspace, BuildOptions::QUICK)?;
    page::serve(&workspace.dist(), 0)
}
