//! The manifest `build.json`, which lists a build's pages and assets, and the service worker, which
//! uses that list to cache the site for offline use.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Result, ensure};
use serde_json::{Value, json};
use text::Lang;
use yew::html;

use crate::assets::bundle::{Bundle, read};
use crate::assets::{Assets, LAB_PAGE, script_references};
use crate::pages::story::dial;
use crate::{Files, digest, render_html};

/// The name of the manifest, in the site's root.
pub const FILE: &str = "build.json";

/// The name of the service worker, which embeds the manifest.
pub(crate) const WORKER: &str = "worker.js";

/// The format version of `build.json`.
const FORMAT: u32 = 1;

/// The icons that a browser shows in a page's tab.
const ICONS: [&str; 2] = ["lab/icon.svg", "lab/icon-32.png"];

/// The contents of a site's files, new and kept, by their paths.
type FilesInFolder<'a> = BTreeMap<&'a str, &'a [u8]>;

/// Adds `build.json` and the service worker to an otherwise complete site. They also cover the
/// `kept_files`, which are in the site's folder already.
pub(crate) fn add_to_site(files: &mut Files, kept_files: &Files, assets: &Assets) {
    let in_folder: FilesInFolder<'_> = kept_files
        .iter()
        .chain(files.iter())
        .map(|(path, content)| (&**path, &**content))
        .collect();
    let mut pages = BTreeMap::new();
    let mut digests = String::new();
    // The icons and the pictures of cards and dials have fixed addresses, so they are cached like
    // pages.
    let is_page = |path: &str| {
        let is_picture = path.ends_with("-card.svg") || path.contains(dial::FOLDER);
        path.ends_with(".html") || is_picture || ICONS.contains(&path)
    };
    for (path, content) in in_folder.iter().filter(|(path, _)| is_page(path)) {
        pages.insert(path, assets_loaded_by(&String::from_utf8_lossy(content), &in_folder));
        digests.push_str(&digest(content));
    }

    // A page refers to its assets by their hashes, so the pages identify the whole build.
    let id = digest(digests.as_bytes());
    let paths: BTreeMap<_, _> =
        assets.by_name.iter().map(|(name, asset)| (name, &asset.path)).collect();
    let build = json!({ "format": FORMAT, "id": id, "files": paths, "pages": pages });

    let not_kept = json!({ "en": not_kept_page(Lang::En), "zh": not_kept_page(Lang::Zh) });
    let worker = format!(
        "const BUILD = {build};\nconst ICONS = {};\nconst NOT_KEPT = {not_kept};\n{}",
        json!(ICONS),
        include_str!("../../assets/service-worker.js")
    );
    files.insert(WORKER.to_owned(), worker.into_bytes());
    files.insert(FILE.to_owned(), format!("{build:#}\n").into_bytes());
}

/// The page that the service worker shows without a network, in place of one that it has not kept.
/// It loads no other file, since none may be kept.
fn not_kept_page(lang: Lang) -> String {
    let page = html! {
        <html lang={lang.tag()}>
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <meta name="color-scheme" content="light dark" />
                <title>{ "RegionScope" }</title>
            </head>
            <body>
                <main id="not-kept">
                    <h1>{ lang.text("site-not-kept") }</h1>
                    <p>{ lang.text("site-not-kept-how") }</p>
                </main>
            </body>
        </html>
    };
    format!("<!DOCTYPE html>\n{}\n", render_html(page))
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
fn assets_loaded_by<'a>(page: &str, files: &FilesInFolder<'a>) -> BTreeSet<&'a str> {
    let links = page_template::page_references(page).into_iter();
    let mut unvisited: Vec<&str> =
        links.filter_map(|link| link.split_once("assets/")).map(|(_, name)| name).collect();
    let mut paths = BTreeSet::new();
    while let Some(name) = unvisited.pop() {
        let Some((&path, &content)) = files.get_key_value(&*format!("assets/{name}")) else {
            continue;
        };
        if paths.insert(path) && path.ends_with(".js") {
            unvisited.extend(script_references(str::from_utf8(content).unwrap_or_default()));
        }
    }
    paths
}

impl Bundle {
    /// Recovers the bundle from a built site, by taking the content hashes out of the names.
    ///
    /// # Errors
    /// If the folder does not hold a complete site.
    pub fn from_site(site: &Path) -> Result<Bundle> {
        let paths = asset_paths(&read(&site.join(FILE))?)?;
        let mut files = Files::new();
        for (name, path) in &paths {
            let mut content = read(&site.join(path))?;
            if let Ok(text) = str::from_utf8(&content) {
                // The lab's page must become a template again.
                let text = if name == LAB_PAGE {
                    page_template::with_empty_slots(text)
                } else {
                    text.to_owned()
                };
                content = with_plain_names(text, &paths).into_bytes();
            }
            files.insert(name.clone(), content);
        }
        Ok(Bundle(files))
    }
}

/// Replaces each reference to a hashed file by the file's plain name. `paths` maps plain names to
/// paths in the site.
fn with_plain_names(mut text: String, paths: &BTreeMap<String, String>) -> String {
    for (name, path) in paths {
        let Some(hashed) = path.strip_prefix("assets/") else { continue };
        text = text.replace(&format!("../{path}"), name).replace(hashed, name);
    }
    text
}
