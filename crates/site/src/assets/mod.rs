//! Gives each script, style sheet and module a name with its content hash.
//!
//! A script refers to another file as `"./name"`, and the lab's page as `"name"`. References are
//! rewritten before the hash is taken, so a changed module renames every script that depends on it.

pub(crate) mod bundle;
mod plan_examples;
mod player_script;

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use page_template::page_references;
use sha2::{Digest, Sha256};

use crate::{Bundle, Files};
use player_script::player_script;

/// The style sheet of the static pages. The shared parts come through the crate `figure`, because a
/// package cannot include the files of another.
pub(crate) fn figure_css() -> String {
    [
        figure::drawing::TOKENS_CSS,
        figure::drawing::PICTURE_CSS,
        figure::page_parts::header::HEADER_CSS,
        figure::page_parts::release_chart::STRIP_CSS,
        include_str!("../../assets/figure.css"),
        include_str!("../../assets/large-values.css"),
        include_str!("../../assets/incidents.css"),
        include_str!("../../assets/story.css"),
        include_str!("../../assets/closing-slides.css"),
        include_str!("../../assets/introduction.css"),
        include_str!("../../assets/dial.css"),
        include_str!("../../assets/fix.css"),
        include_str!("../../assets/your-release.css"),
        include_str!("../../assets/real-cluster.css"),
        include_str!("../../assets/runbook.css"),
        include_str!("../../assets/small-frame.css"),
        include_str!("../../assets/printed-slides.css"),
        include_str!("../../assets/embed-dialog.css"),
    ]
    .concat()
}

/// The further styles of "Check your cluster".
fn plan_css() -> String {
    [
        include_str!("../../assets/plan.css"),
        include_str!("../../assets/plan-topology.css"),
        figure::page_parts::stage_list::STAGE_LIST_CSS,
    ]
    .concat()
}

/// The script of the static pages.
pub(crate) fn figure_js() -> String {
    [
        include_str!("../../assets/copy.js"),
        include_str!("../../assets/picture-keys.js"),
        include_str!("../../assets/your-release.js"),
        &player_script(),
    ]
    .concat()
}

pub(crate) const FRAMED_JS: &str = include_str!("../../assets/framed.js");

/// The style sheets and scripts of the static pages.
const STATIC_ASSETS: &[(&str, &str)] = &[
    ("download.js", include_str!("../../assets/download.js")),
    ("embed-dialog.js", include_str!("../../assets/embed-dialog.js")),
    ("forward.js", include_str!("../../assets/forward.js")),
    ("framed.js", FRAMED_JS),
    ("html-file.js", include_str!("../../assets/html-file.js")),
    (
        "live-page.css",
        concat!(
            include_str!("../../assets/poster.css"),
            include_str!("../../assets/embed-dialog.css")
        ),
    ),
    ("live-page.js", include_str!("../../assets/live-page.js")),
    ("manual.css", include_str!("../../assets/manual.css")),
    ("manual.js", include_str!("../../assets/manual.js")),
    ("offline.js", include_str!("../../assets/offline.js")),
    ("offline-button.js", include_str!("../../assets/offline-button.js")),
    ("packed-picture.js", include_str!("../../assets/packed-picture.js")),
    ("picture-keys.js", include_str!("../../assets/picture-keys.js")),
    ("plan.js", include_str!("../../assets/plan.js")),
    ("plan-session.js", include_str!("../../assets/plan-session.js")),
    ("plan-topology.js", include_str!("../../assets/plan-topology.js")),
    ("plan-worker.js", include_str!("../../assets/plan-worker.js")),
    ("poster.js", include_str!("../../assets/poster.js")),
    ("unpack-lab.js", include_str!("../../assets/unpack-lab.js")),
];

pub(crate) const LAB_PAGE: &str = "index.html";

/// The extensions of the files that get a hash. Others, such as icons, keep their names in `lab/`.
const HASHED_EXTENSIONS: [&str; 4] = [".css", ".js", ".txt", ".wasm"];

const HASH_DIGITS: usize = 12;

/// A file with its references rewritten.
pub(crate) struct Asset {
    /// Its path in the site.
    pub(crate) path: String,
    pub(crate) content: Vec<u8>,
    /// The names of the hashed files that it loads, directly or through others.
    pub(crate) dependencies: BTreeSet<String>,
}

/// All files of a build except the generated pages.
pub(crate) struct Assets {
    /// The files by their plain names, which have no hash and no folder.
    pub(crate) by_name: BTreeMap<String, Asset>,
}

impl Assets {
    /// Collects the bundle, this crate's own files and the example inputs of "Check your cluster",
    /// and gives them their hashed names. Fails on a reference to a missing file.
    pub(crate) fn from_bundle(bundle: &Bundle) -> Result<Assets> {
        let mut sources = bundle.0.clone();
        sources.extend(STATIC_ASSETS.iter().map(|&(name, text)| (name.to_owned(), text.into())));
        sources.insert("figure.css".to_owned(), figure_css().into());
        sources.insert("figure.js".to_owned(), figure_js().into());
        sources.insert("plan.css".to_owned(), plan_css().into());
        sources.insert("plan-example.txt".to_owned(), plan_examples::example().into());
        let [files_18440, log_18440] = plan_examples::example_18440();
        sources.insert("plan-18440.txt".to_owned(), files_18440.into());
        sources.insert("plan-18440-log.txt".to_owned(), log_18440.into());

        let mut assets = Assets { by_name: BTreeMap::new() };
        for name in sources.keys().map(String::as_str).chain([LAB_PAGE]) {
            assets.add_with_dependencies(name, &sources, 0)?;
        }
        Ok(assets)
    }

    /// The path in the site of one of this crate's own files.
    pub(crate) fn path(&self, name: &str) -> &str {
        &self.by_name[name].path
    }

    /// The files by their paths in the site.
    pub(crate) fn files(&self) -> impl Iterator<Item = (String, Vec<u8>)> {
        self.by_name.values().map(|asset| (asset.path.clone(), asset.content.clone()))
    }

    /// Adds the file `name`, after adding every file that it refers to, because its own hash covers
    /// their hashed names. `depth` counts the recursion, to detect cycles.
    fn add_with_dependencies(&mut self, name: &str, sources: &Files, depth: usize) -> Result<()> {
        if self.by_name.contains_key(name) {
            return Ok(());
        }
        ensure!(depth <= sources.len(), "{name} refers to itself");
        let source = sources.get(name).with_context(|| format!("{name} is missing"))?;

        let mut content = source.clone();
        let mut needs = BTreeSet::new();
        let is_page = name == LAB_PAGE;
        if is_page || name.ends_with(".js") {
            let original = str::from_utf8(source)?;
            let references =
                if is_page { page_references(original) } else { script_references(original) };
            let (old_prefix, new_prefix) = if is_page { ("", "../assets/") } else { ("./", "./") };
            let mut text = original.to_owned();
            for reference in references {
                self.add_with_dependencies(reference, sources, depth + 1)
                    .with_context(|| format!("in {name}"))?;
                let asset = &self.by_name[reference];
                let Some(hashed) = asset.path.strip_prefix("assets/") else { continue };
                let old = format!("\"{old_prefix}{reference}\"");
                text = text.replace(&old, &format!("\"{new_prefix}{hashed}\""));
                needs.insert(reference.to_owned());
                needs.extend(asset.dependencies.iter().cloned());
            }
            content = text.into_bytes();
        }

        let path = match name.rsplit_once('.') {
            Some((stem, extension)) if is_hashed(name) => {
                format!("assets/{stem}.{}.{extension}", &digest(&content)[..HASH_DIGITS])
            }
            _ => format!("lab/{name}"),
        };
        self.by_name.insert(name.to_owned(), Asset { path, content, dependencies: needs });
        Ok(())
    }
}

/// The SHA-256 of `content`, in hexadecimal.
pub fn digest(content: &[u8]) -> String {
    format!("{:x}", base16ct::HexDisplay(&Sha256::digest(content)))
}

fn is_hashed(name: &str) -> bool {
    HASHED_EXTENSIONS.iter().any(|extension| name.ends_with(extension))
}

/// The files that a script refers to.
pub(crate) fn script_references(script: &str) -> Vec<&str> {
    let names = script.split("\"./").skip(1).filter_map(|rest| rest.split('"').next());
    // wasm-bindgen names a module's imports `./NAME_bg.js`, but there is no such file.
    names.filter(|name| is_hashed(name) && !name.ends_with("_bg.js")).collect()
}
