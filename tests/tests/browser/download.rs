//! The lab's module leaves out the texts of reports. This test needs the built site, because a
//! native program has all texts.

use std::fs;

use anyhow::{Context, Result};
use tests::project;
use view::Lang;

/// Everything in the lab's module that can contain a text's key, except the Fluent source `texts`.
fn literals_of_lab_module(texts: &str) -> Result<String> {
    let assets = project::root().join("dist/assets");
    let mut names = fs::read_dir(&assets)
        .context("the site is not built")?
        .flatten()
        .map(|entry| entry.file_name());
    let name = names.find(|name| name.to_string_lossy().starts_with("regionscope_bg."));
    let module = fs::read(assets.join(name.context("the site has no module for the lab")?))?;

    let module = String::from_utf8_lossy(&module);
    let (before, after) = module.split_once(texts).context("the site has older texts: build it")?;

    // Keep only words that could hold a key. Searching all bytes for each key takes minutes.
    let module = format!("{before} {after}");
    let words = module.split(|c: char| !matches!(c, 'a'..='z' | '0'..='9' | '-'));
    Ok(words.filter(|word| word.len() > 3).collect::<Vec<_>>().join(" "))
}

fn keys(source: &str) -> impl Iterator<Item = &str> {
    let first_lines = source.lines().filter(|line| line.starts_with(char::is_alphabetic));
    first_lines.filter_map(|line| line.split(' ').next())
}

#[test]
fn the_lab_needs_no_text_of_reports() -> Result<()> {
    let [common, reports] = Lang::En.sources();
    let literals = literals_of_lab_module(common)?;
    assert!(literals.contains("symptom-gone"), "the module's keys cannot be found this way");

    let named: Vec<&str> = keys(reports).filter(|key| literals.contains(key)).collect();

    assert!(named.is_empty(), "move these from `reports` to advice.ftl: {named:?}");
    Ok(())
}
