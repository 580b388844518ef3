//! `cargo xtask serve`: builds the page, serves it, and builds again whenever a source changes.

use std::{collections::BTreeMap, fs, path::PathBuf, thread, time::Duration};

use anyhow::Result;

use crate::{
    folder, manual,
    page::{self, BuildOptions},
    workspace::Workspace,
};

/// Where the page is served unless asked otherwise.
pub(crate) const DEFAULT_PORT: u16 = 8080;

/// How often the sources are checked for changes. Polling needs no library, and works however an
/// editor saves its files.
const POLL: Duration = Duration::from_millis(500);

/// The page's sources, relative to the workspace's root.
const SOURCES: [&str; 6] = ["Cargo.toml", "Cargo.lock", "crates", "web", "public", "docs"];

/// Builds and serves the page at `port` or one after it, until the program is ended.
pub(crate) fn serve(workspace: &Workspace, port: u16) -> Result<()> {
    let mut last_built = snapshot(workspace);
    println!("building the page, which takes minutes the first time");
    page::build(workspace, BuildOptions::QUICK)?;
    let server = page::serve(&workspace.dist(), port)?;
    let url = server.url();
    println!("\nRegionScope is at {url} and is rebuilt on change");

    loop {
        thread::sleep(POLL);
        let current = snapshot(workspace);
        if current == last_built {
            continue;
        }
        last_built = current;
        println!("\na source has changed, building");
        match page::build(workspace, BuildOptions::QUICK) {
            Ok(()) => println!("done, reload {url}"),
            Err(error) => println!("{error:#}\nthe last page that was built is still served"),
        }
    }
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
