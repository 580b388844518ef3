//! The manual's Markdown files, by their paths in the repository, and the page that each becomes.
//! An original is an English file; its Chinese translation, if any, is in `docs/zh/`.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use pulldown_cmark::{Options, Parser};
use text::Lang;

use super::headings;
use crate::Bundle;
use crate::layout::paths::MANUAL_FOLDER;

/// The file of the bundle that holds the manual: a JSON object of texts by their paths.
pub const FILE: &str = "manual.json";

/// The source of the manual's first page, and of its table of contents.
pub(super) const FIRST_PAGE: &str = "docs/index.md";

const TRANSLATIONS: &str = "docs/zh/";

/// The Markdown files and their SVG pictures.
pub(super) struct ManualSources {
    by_path: BTreeMap<String, String>,
}

impl ManualSources {
    pub(super) fn from_bundle(bundle: &Bundle) -> Result<ManualSources> {
        let json = bundle.0.get(FILE).with_context(|| format!("{FILE} is missing"))?;
        let sources = ManualSources { by_path: serde_json::from_slice(json)? };
        ensure!(sources.get(FIRST_PAGE).is_some(), "{FILE} has no {FIRST_PAGE}");
        Ok(sources)
    }

    pub(super) fn get(&self, path: &str) -> Option<&str> {
        self.by_path.get(path).map(String::as_str)
    }

    /// The paths of the English pages.
    pub(super) fn originals(&self) -> impl Iterator<Item = &str> {
        let paths = self.by_path.keys().map(String::as_str);
        paths.filter(|path| path.ends_with(".md") && !path.starts_with(TRANSLATIONS))
    }

    /// The English page that is at `path`, or that `path` translates. `None` for other files.
    pub(super) fn original_of(&self, path: &str) -> Option<&str> {
        self.originals().find(|original| *original == path || translation_path(original) == path)
    }

    /// The path and text of an English page's translation into `lang`, or else of the page itself.
    pub(super) fn in_language(&self, original: &str, lang: Lang) -> (String, &str) {
        if lang == Lang::Zh
            && let Some(text) = self.get(&translation_path(original))
        {
            return (translation_path(original), text);
        }
        (original.to_owned(), &self.by_path[original])
    }

    /// The IDs that the headings of a page have on the site. A translation takes those of its
    /// original, so that a link to a section works in both languages.
    pub(super) fn heading_ids(&self, original: &str) -> Vec<String> {
        headings(&self.by_path[original]).into_iter().map(|heading| heading.anchor).collect()
    }

    /// The ID on the site of the heading that has `anchor` in the Markdown at `path`.
    pub(super) fn heading_id(&self, path: &str, anchor: &str) -> Option<String> {
        let index =
            headings(self.get(path)?).iter().position(|heading| heading.anchor == anchor)?;
        self.heading_ids(self.original_of(path)?).into_iter().nth(index)
    }
}

/// The path of the Chinese translation of an English page.
pub fn translation_path(original: &str) -> String {
    format!("{TRANSLATIONS}{}", original.trim_start_matches("docs/"))
}

/// The path of an English page on the site. All pages lie in one folder.
pub(super) fn page_name(original: &str) -> String {
    let stem = original.trim_start_matches("docs/").trim_end_matches(".md");
    format!("{MANUAL_FOLDER}{}.html", stem.replace('/', "-").to_lowercase())
}

/// Parses Markdown with GitHub's tables.
pub(super) fn parse(text: &str) -> Parser<'_> {
    Parser::new_ext(text, Options::ENABLE_TABLES)
}

/// Resolves a relative link in the file `from` to a path in the repository and an anchor, which may
/// be empty. `None` for an absolute URL.
pub fn resolve_link<'a>(from: &str, link: &'a str) -> Option<(String, &'a str)> {
    if link.contains(':') {
        return None;
    }
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    if file.is_empty() {
        return Some((from.to_owned(), anchor));
    }

    // Start in the folder of `from`.
    let mut parts: Vec<&str> = from.split('/').collect();
    parts.pop();
    for part in file.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => {
                parts.truncate(parts.len() - 1)
            }
            _ => parts.push(part),
        }
    }
    Some((parts.join("/"), anchor))
}
