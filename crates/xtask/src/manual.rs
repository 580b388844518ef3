//! Packs the manual's Markdown and its SVG pictures into one file of the bundle, which is flat. The
//! crate `site` renders the pages.

use std::collections::BTreeMap;
use std::{fs, path::Path};

use anyhow::{Context, Result};

use crate::folder;

/// The pages outside `docs/`. `tests/tests/repository/manual.rs` and the program's `build.rs` name
/// them too.
pub(crate) const TOP_PAGES: [&str; 4] =
    ["CHANGELOG.md", "FIDELITY.md", "ARCHITECTURE.md", "CONTRIBUTING.md"];

/// Writes `manual.json` into the bundle: the texts by their paths in the repository.
pub(crate) fn pack(root: &Path, bundle: &Path) -> Result<()> {
    let mut files = folder::files(&root.join("docs"))?;
    files.retain(|file| file.extension().is_some_and(|ending| ending == "md" || ending == "svg"));
    files.extend(TOP_PAGES.map(|page| root.join(page)));
    let mut texts = BTreeMap::new();
    for file in files {
        let path = folder::relative_path(&file, root)?;
        let text = fs::read_to_string(&file).with_context(|| format!("cannot read {path}"))?;
        texts.insert(path, text);
    }
    let packed = bundle.join("manual.json");
    fs::write(&packed, serde_json::to_vec(&texts)?)
        .with_context(|| format!("cannot write {}", packed.display()))
}
