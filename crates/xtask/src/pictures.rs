//! `cargo xtask screenshots` and `cargo xtask animation`: pictures of the built page.

use std::fs;

use anyhow::Result;

use crate::{
    browsers, checks, folder,
    page::{self, Build},
    workspace::{self, Workspace},
};

/// The README's animation. GitHub plays a GIF, and pauses it for readers who ask for less motion.
const ANIMATION: &str = "docs/playground.gif";

const FRAMES_PER_SECOND: &str = "10";

/// With one palette and no dithering, a frame stores only the pixels that have changed.
const FILTER: &str = "split[a][b];[a]palettegen=max_colors=96[p];[b][p]paletteuse=dither=none";

/// Builds the page and takes pictures of it.
pub(crate) fn screenshots(workspace: &Workspace) -> Result<()> {
    let server = build_and_serve(workspace)?;
    workspace::run(&mut checks::browser_test(workspace, "screenshots", &page::lab(&server)))
}

/// Builds the page, records the way to the bug frame by frame, and encodes it.
pub(crate) fn animation(workspace: &Workspace) -> Result<()> {
    browsers::ffmpeg(workspace)?;
    let server = build_and_serve(workspace)?;
    let frames = workspace.target().join("screenshots/animation");
    folder::remove(&frames)?;
    fs::create_dir_all(&frames)?;
    let mut record = checks::browser_test(workspace, "animation", &page::lab(&server));
    workspace::run(record.args(["--", FRAMES_PER_SECOND]))?;
    let mut ffmpeg = workspace.command("ffmpeg");
    ffmpeg.args(["-y", "-loglevel", "error", "-framerate", FRAMES_PER_SECOND, "-i"]);
    workspace::run(ffmpeg.arg(frames.join("%04d.png")).args(["-vf", FILTER, ANIMATION]))?;
    println!("{ANIMATION}: {} KB", fs::metadata(workspace.root().join(ANIMATION))?.len() / 1000);
    Ok(())
}

fn build_and_serve(workspace: &Workspace) -> Result<server::Server> {
    browsers::chromium(workspace)?;
    page::build(workspace, Build::TESTED)?;
    page::serve(&workspace.dist(), 0)
}
