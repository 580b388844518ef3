//! The files that are served before the site's generator has run.
//!
//! The pages have the template and the scripts of the published site, but nothing that the
//! generator renders, such as the first picture. Their files keep their plain names, in `lab/`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, Result};
use page_template::{
    AppMode, COURSE, FRONT, LAB, PLAYGROUND, PLAYGROUND_STORY, PageVariant, fill_slots,
};

use crate::folder;

/// File contents by their paths in the site.
pub(super) type Files = BTreeMap<String, Arc<[u8]>>;

/// The tag and the folder of each language.
const LANGUAGES: [(&str, &str); 2] = [("en", ""), ("zh-CN", "zh/")];

/// The pages that exist in each language.
const TRANSLATED_PAGES: [(&str, AppMode); 3] =
    [(FRONT, AppMode::Playground), (PLAYGROUND, AppMode::Playground), (COURSE, AppMode::Course)];

/// The files that the waiting page loads. `root` is the workspace's.
pub(super) fn for_waiting_page(root: &Path) -> Result<Files> {
    let paths = [
        "crates/xtask/assets/waiting.css",
        "crates/xtask/assets/waiting.js",
        "crates/figure/assets/tokens.css",
        crate::pictures::ANIMATION,
        "docs/pictures/contrast.svg",
        "public/icon.svg",
        "public/theme.js",
    ];
    read_into_lab(&paths.map(|path| root.join(path)))
}

/// The playground, the lab and the course, with the modules that `bundle` has so far.
pub(super) fn for_app(root: &Path, bundle: &Path) -> Result<Files> {
    let mut paths = folder::files(&root.join("crates/site/assets"))?;
    paths.push(root.join("crates/xtask/assets/late-pictures.js"));
    paths.extend(folder::files(bundle)?);
    let mut files = read_into_lab(&paths)?;

    let template = files.remove(LAB).context("the bundle has no index.html")?;
    let template = str::from_utf8(&template)?;
    let mut add_page = |name: &str, mode, (lang_tag, folder)| {
        let path = format!("{folder}{name}");
        let root = "../".repeat(path.matches('/').count());
        let variant = PageVariant { mode, lang_tag, root: &root, run: None };
        let slots = [head(name, &variant), String::new(), String::new(), String::new()];
        files.insert(path, fill_slots(&variant.adapt(template), slots).into_bytes().into());
    };
    add_page(LAB, AppMode::Lab, LANGUAGES[0]);
    for language in LANGUAGES {
        for (name, mode) in TRANSLATED_PAGES {
            add_page(name, mode, language);
        }
    }
    Ok(files)
}

/// The title of the page `name`, and the scripts that the app needs beyond the template's.
fn head(name: &str, variant: &PageVariant) -> String {
    let script = |file: &str, attributes: &str| {
        format!("<script src=\"{}lab/{file}\" {attributes}></script>", variant.root)
    };
    let story = format!("data-story=\"{PLAYGROUND_STORY}\"");

    let mut head = String::new();
    if variant.mode != AppMode::Lab {
        head += "<title>RegionScope</title>";
        head += &script("forward.js", &format!("data-page=\"{name}\""));
    }
    head += &script("framed.js", "");
    head += &script("poster.js", &story);
    head += &script("late-pictures.js", "type=\"module\"");
    if variant.mode == AppMode::Course {
        head += &script("html-file.js", "type=\"module\"");
    }
    head
}

fn read_into_lab(paths: &[PathBuf]) -> Result<Files> {
    let mut files = Files::new();
    for path in paths {
        let name = path.file_name().unwrap_or_default().display();
        let content = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
        files.insert(format!("lab/{name}"), content.into());
    }
    Ok(files)
}
