//! `cargo xtask screenshots` and `cargo xtask animation`: pictures for the documentation.

use anyhow::Result;

use crate::{
    browser_tests, browsers,
    chromium::Chromium,
    page::{self, BuildOptions},
    workspace::{self, Workspace},
};

/// The README's animation. GitHub plays a GIF, and pauses it for readers who ask for less motion.
pub(crate) const ANIMATION: &str = "docs/playground.gif";

/// Builds the page and takes pictures of it.
pub(crate) fn screenshots(workspace: &Workspace) -> Result<()> {
    let chromium = Chromium::find_or_install(workspace)?;
    browsers::ensure_fonts(workspace)?;
    page::build(workspace, BuildOptions::QUICK)?;
    let server = page::serve(&workspace.dist(), 0)?;
    let lab = page::lab_url(&server);
    workspace::run(&mut browser_tests::command(workspace, &chromium, "screenshots", &lab))
}

/// Renders the first act of the tour.
pub(crate) fn animation(workspace: &Workspace) -> Result<()> {
    let mut render = workspace.cargo(&["run", "--locked", "--bin", "regionscope", "--"]);
    workspace::run(render.args(["render", "tour-replica", "--format", "gif", "--out", ANIMATION]))
}
