//! The manifest `build.json`, which lists a build's pages and assets, and the service worker, which
//! uses that list to cache the site for offline use.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use crate::assets::Assets;
use crate::{Files, digest};

/// The name of the manifest, in the site's root.
pub const FILE: &str = "build.json";

/// The name of the service worker, which embeds the manifest.
pub(crate) const WORKER: &str = "worker.js";

/// The format version of `build.json`.
const FORMAT: u32 = 1;

/// Adds `build.json` and the service worker to an otherwise complete site.
pub(crate) fn add_to_site(files: &mut Files, assets: &Assets) {
    let mut pages = BTreeMap::new();
    let mut digests = String::new();
    // The pictures on cards have fixed addresses, so they are cached like pages.
    let is_page = |path: &str| path.ends_with(".html") || path.ends_with("-card.svg");
    for (path, content) in files.iter().filter(|(path, _)| is_page(path)) {
        pages.insert(path, assets_loaded_by(&String::from_utf8_lossy(content), assets));
        digests.push_str(&digest(content));
    }

    // A page refers to its assets by their hashes, so the pages identify the whole build.
    let id = digest(digests.as_bytes());
    let paths: BTreeMap<_, _> =
        assets.by_name.iter().map(|(name, asset)| (name, &asset.path)).collect();
    let build = json!({ "format": FORMAT, "id": id, "files": paths, "pages": pages });

    let worker = format!("const BUILD = {build};\n{}", include_str!("../assets/service-worker.js"));
    files.insert(WORKER.to_owned(), worker.into_bytes());
    files.insert(FILE.to_owned(), format!("{build:#}\n").into_bytes());
}

/// Reads `build.json`, and returns the path in the site of each asset, by its plain name. Rejects
/// names and paths that could lead outside the site.
pub(crate) fn asset_paths(manifest: &[u8]) -> Result<BTreeMap<String, String>> {
    let mut build: Value = serde_json::from_slice(manifest)?;
    ensure!(build["format"] == FORMAT, "{FILE} has the unknown format {}", build["format"]);
    let paths: BTreeMap<String, String> = serde_json::from_value(build["files"].take())?;
    for (name, path) in &paths {
        let file = path.strip_prefix("assets/").or(path.strip_prefix("lab/"));
        let is_plain = |name: &str| !name.contains(['/', '\\']);
        ensure!(
            is_plain(name) && file.is_some_and(is_plain),
            "{FILE} names {path}, outside the site"
        );
    }
    Ok(paths)
}

/// The paths of all hashed files that a page loads, directly or through its scripts.
fn assets_loaded_by<'a>(page: &str, assets: &'a Assets) -> BTreeSet<&'a str> {
    let links = page_template::page_references(page);
    let mut paths = BTreeSet::new();
    for asset in assets.by_name.values().filter(|asset| asset.is_hashed()) {
        if links.iter().any(|link| link.ends_with(&asset.path)) {
            paths.insert(asset.path.as_str());
            paths.extend(asset.dependencies.iter().map(|name| assets.path(name)));
        }
    }
    paths
}
