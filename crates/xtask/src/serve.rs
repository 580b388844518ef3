//! `cargo xtask serve`: serves the site while it is built, and builds again when a source changes.
//!
//! The first build takes minutes, and the lab's module is ready after about half of them. From
//! then on, `early_files` stand in for the pages that run the app. Any other address gets the
//! `waiting_page`. [`ServedSite`] decides what a request gets.

mod early_files;
mod served_site;
#[cfg(test)]
mod tests;
mod waiting_page;

use std::{collections::BTreeMap, fs, path::PathBuf, sync::Arc, thread, time::Duration};

use anyhow::Result;
use server::Server;

use crate::{
    folder, manual,
    page::{self, BuildOptions, BuildStage, HOST_POLICY},
    stopwatch::Stopwatch,
    workspace::Workspace,
};
use served_site::ServedSite;

/// Where the page is served unless asked otherwise.
pub(crate) const DEFAULT_PORT: u16 = 8080;

/// How often the sources are checked for changes. Polling needs no library, and works however an
/// editor saves its files.
const POLL: Duration = Duration::from_millis(500);

/// The page's sources, relative to the workspace's root.
const SOURCES: [&str; 6] = ["Cargo.toml", "Cargo.lock", "crates", "web", "public", "docs"];

/// Builds and serves the page at `port` or one after it, until the program is ended.
pub(crate) fn serve(workspace: &Workspace, port: u16) -> Result<()> {
    let site = Arc::new(ServedSite::new(
        workspace.dist(),
        early_files::for_waiting_page(workspace.root())?,
    ));
    let served = Arc::clone(&site);
    let server = Server::start(page::listen(port)?, move |request| {
        served.respond(request).with_header("Content-Security-Policy", HOST_POLICY)
    })?;
    let url = server.url();
    println!("\nRegionScope is at {url} and is rebuilt on change");
    println!("the first build takes minutes, and that page shows its progress");

    loop {
        let sources = snapshot(workspace);
        if site.is_complete() {
            match page::build(workspace, BuildOptions::QUICK) {
                Ok(()) => println!("done, reload {url}"),
                Err(error) => println!("{error:#}\nthe last page that was built is still served"),
            }
        } else if let Err(error) = build_first_site(workspace, &site, &url) {
            println!("{error:#}\nthe build has failed, and starts again when a source changes");
            site.show_failure(&error);
        }

        while snapshot(workspace) == sources {
            thread::sleep(POLL);
        }
        println!("\na source has changed, building");
    }
}

/// Builds the site, and serves each part as soon as it is ready.
fn build_first_site(workspace: &Workspace, site: &ServedSite, url: &str) -> Result<()> {
    let stopwatch = Stopwatch::start();
    site.show_stage(BuildStage::LabModule);
    let on_stage = |stage| {
        site.add_early_files(early_files::for_app(workspace.root(), &workspace.bundle())?);
        site.show_stage(stage);
        if stage == BuildStage::OtherModules {
            println!(
                "the playground is live after {stopwatch}, with the lab and the course: {url}"
            );
        }
        Ok(())
    };
    page::build_with_progress(workspace, BuildOptions::QUICK, &on_stage, &|line| {
        site.show_activity(line)
    })?;

    site.mark_complete();
    println!("the whole site is there after {stopwatch}: {url}");
    Ok(())
}

/// The modification time, in nanoseconds, and the length of every source file.
fn snapshot(workspace: &Workspace) -> BTreeMap<PathBuf, (u128, u64)> {
    let sources =
        SOURCES.iter().chain(&manual::TOP_PAGES).map(|source| workspace.root().join(source));
    let files = sources.flat_map(|source| {
        // A file may vanish during the scan, which is no error.
        if source.is_dir() { folder::files(&source).unwrap_or_default() } else { vec![source] }
    });
    let stamped = files.filter_map(|path| {
        let metadata = fs::metadata(&path).ok()?;
        let modified = metadata.modified().ok()?.duration_since(std::time::UNIX_EPOCH).ok()?;
        Some((path, (modified.as_nanos(), metadata.len())))
    });
    stamped.collect()
}
