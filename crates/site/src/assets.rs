//! Gives each script, style sheet and module a name with its content hash.
//!
//! A script refers to another file as `"./name"`, and the lab's page as `"name"`. References are
//! rewritten before the hash is taken, so a changed module renames every script that leads to it.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use sha2::{Digest, Sha256};

use crate::{Bundle, Files, plan_page};

pub(crate) const FIGURE_CSS: &str = concat!(
    include_str!("../../figure/assets/tokens.css"),
    include_str!("../../figure/assets/picture.css"),
    include_str!("../../figure/assets/header.css"),
    include_str!("../../figure/assets/strip.css"),
    include_str!("../assets/figure.css"),
    include_str!("../assets/story.css"),
    include_str!("../assets/embed-dialog.css"),
);
pub(crate) const FIGURE_JS: &str = concat!(
    include_str!("../assets/copy.js"),
    include_str!("../assets/story-live.js"),
    include_str!("../assets/figure.js")
);

/// The style sheets and scripts of the static pages.
const OWN: &[(&str, &str)] = &[
    ("embed-dialog.js", include_str!("../assets/embed-dialog.js")),
    ("figure.css", FIGURE_CSS),
    ("figure.js", FIGURE_JS),
    ("forward.js", include_str!("../assets/forward.js")),
    ("framed.js", include_str!("../assets/framed.js")),
    ("lesson-file.js", include_str!("../assets/lesson-file.js")),
    (
        "live-page.css",
        concat!(include_str!("../assets/poster.css"), include_str!("../assets/embed-dialog.css")),
    ),
    ("live-page.js", include_str!("../assets/live-page.js")),
    ("manual.css", include_str!("../assets/manual.css")),
    ("manual.js", include_str!("../assets/manual.js")),
    ("offline.js", include_str!("../assets/offline.js")),
    ("offline-button.js", include_str!("../assets/offline-button.js")),
    ("packed-picture.js", include_str!("../assets/packed-picture.js")),
    ("plan.css", include_str!("../assets/plan.css")),
    ("plan.js", include_str!("../assets/plan.js")),
    ("plan-worker.js", include_str!("../assets/plan-worker.js")),
    ("poster.js", include_str!("../assets/poster.js")),
    ("unpack-lab.js", include_str!("../assets/unpack-lab.js")),
];

pub(crate) const LAB_PAGE: &str = "index.html";

pub(crate) const PLAN_EXAMPLE: &str = "plan-example.txt";

/// The endings of the files that get a hash. The others, such as icons, keep their names in `lab/`.
const HASHED: [&str; 4] = [".css", ".js", ".txt", ".wasm"];

const HASH_DIGITS: usize = 12;

/// A file with its references rewritten.
pub(crate) struct Asset {
    /// Its path in the site.
    pub(crate) path: String,
    pub(crate) content: Vec<u8>,
    /// The names of the hashed files that it loads, directly or through others.
    pub(crate) needs: BTreeSet<String>,
}

impl Asset {
    pub(crate) fn is_hashed(&self) -> bool {
        is_hashed(&self.path)
    }
}

/// All files of a build except the generated pages, by their plain names.
pub(crate) struct Assets(pub(crate) BTreeMap<String, Asset>);

impl Assets {
    /// Links the bundle with this crate's own files. Fails on a reference that leads nowhere.
    pub(crate) fn of(bundle: &Bundle) -> Result<Assets> {
        let mut sources = bundle.0.clone();
        sources.extend(OWN.iter().map(|&(name, text)| (name.to_owned(), text.into())));
        sources.insert(PLAN_EXAMPLE.to_owned(), plan_page::example().into());
        let [inside, log] = plan_page::inside_18440();
        sources.insert("plan-18440.txt".to_owned(), inside.into());
        sources.insert("plan-18440-log.txt".to_owned(), log.into());
        let mut assets = Assets(BTreeMap::new());
        for name in sources.keys().map(String::as_str).chain([LAB_PAGE]) {
            assets.link(name, &sources, 0)?;
        }
        Ok(assets)
    }

    /// The path in the site of one of this crate's own files.
    pub(crate) fn path(&self, name: &str) -> &str {
        &self.0[name].path
    }

    /// The files by their paths in the site.
    pub(crate) fn files(&self) -> impl Iterator<Item = (String, Vec<u8>)> {
        self.0.values().map(|asset| (asset.path.clone(), asset.content.clone()))
    }

    /// Adds the file of this name, after all that it refers to.
    fn link(&mut self, name: &str, sources: &Files, depth: usize) -> Result<()> {
        if self.0.contains_key(name) {
            return Ok(());
        }
        ensure!(depth <= sources.len(), "{name} refers to itself");
        let source = sources.get(name).with_context(|| format!("there is no file {name}"))?;
        let (mut content, mut needs) = (source.clone(), BTreeSet::new());
        if name == LAB_PAGE || name.ends_with(".js") {
            let original = str::from_utf8(source)?;
            let mut text = original.to_owned();
            let is_page = name == LAB_PAGE;
            for other in if is_page { named_by_page(original) } else { named_by_script(original) } {
                self.link(other, sources, depth + 1).with_context(|| format!("in {name}"))?;
                let asset = &self.0[other];
                let Some(hashed) = asset.path.strip_prefix("assets/") else { continue };
                let (old, new) = if is_page { ("", "../assets/") } else { ("./", "./") };
                text = text.replace(&format!("\"{old}{other}\""), &format!("\"{new}{hashed}\""));
                needs.extend(asset.needs.iter().cloned().chain([other.to_owned()]));
            }
            content = text.into_bytes();
        }
        let path = match name.rsplit_once('.').filter(|_| is_hashed(name)) {
            Some((stem, ending)) => {
                format!("assets/{stem}.{}.{ending}", &digest(&content)[..HASH_DIGITS])
            }
            None => format!("lab/{name}"),
        };
        self.0.insert(name.to_owned(), Asset { path, content, needs });
        Ok(())
    }
}

/// The SHA-256 of `content`, in hexadecimal.
pub fn digest(content: &[u8]) -> String {
    format!("{:x}", Sha256::digest(content))
}

fn is_hashed(name: &str) -> bool {
    HASHED.iter().any(|ending| name.ends_with(ending))
}

/// The files that a script refers to.
fn named_by_script(script: &str) -> Vec<&str> {
    let names = script.split("\"./").skip(1).filter_map(|rest| rest.split('"').next());
    // wasm-bindgen calls a module's imports `./NAME_bg.js`, which is no file.
    names.filter(|name| is_hashed(name) && !name.ends_with("_bg.js")).collect()
}

/// The files of its own that a page names: in its links and scripts, and as the picture of a card.
pub(crate) fn named_by_page(page: &str) -> Vec<&str> {
    let tags = page.split('<').filter_map(|tag| tag.split_once('>').map(|(tag, _)| tag));
    let named = tags.filter_map(|tag| {
        let attribute = match tag.split_whitespace().next()? {
            "link" => "href=\"",
            "script" | "img" => "src=\"",
            "meta" if tag.contains(":image\"") => "content=\"",
            _ => return None,
        };
        let (_, value) = tag.split_once(attribute)?;
        value.split_once('"').map(|(value, _)| value)
    });
    named.filter(|name| !name.contains(':') && !name.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_that_a_page_names_are_found() {
        let page =
            "<link rel=\"icon\" href=\"a.svg\"><script type=\"module\" src=\"b.js\"></script>
            <meta property=\"og:image\" content=\"c.png\"><meta name=\"x\" content=\"d\">
            <a href=\"#e\">f</a><link rel=\"canonical\" href=\"https://x/g\">";
        assert_eq!(named_by_page(page), ["a.svg", "b.js", "c.png"]);
    }
}
