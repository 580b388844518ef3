//! The manual: its links in the repository and on the site, its contents, and its translations.

use std::collections::BTreeMap;
use std::fs;
use std::sync::LazyLock;

use pulldown_cmark::{Event, Options, Parser, Tag};
use site::Files;
use site::pages::manual::{self, TERMS_MARK, headings, resolve_link, translation_path};
use tests::project;
use view::Lang;
use view::words::glossary;

use crate::page::site::{assert_links_lead_somewhere, bundle};

/// The README, and the pages outside `docs/` that `crates/xtask/src/manual.rs` names.
const TOP_PAGES: [&str; 5] =
    ["README.md", "CHANGELOG.md", "FIDELITY.md", "ARCHITECTURE.md", "CONTRIBUTING.md"];

/// The Markdown files and SVG pictures of the manual, by their paths.
static SOURCES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let files = [".md", ".svg"].map(|ending| project::files("docs", ending).expect("it is there"));
    let docs = files.into_iter().flatten().map(|file| (file.path, file.text));
    docs.chain(TOP_PAGES.map(|path| (path.to_owned(), read(path)))).collect()
});

static SITE: LazyLock<Files> = LazyLock::new(|| {
    // The README is for the repository: the site has a first page of its own.
    let mut sources = SOURCES.clone();
    sources.remove("README.md");
    let mut bundle = bundle();
    bundle.0.insert(manual::FILE.to_owned(), serde_json::to_vec(&sources).expect("it is text"));
    site::build(&bundle, &[], None).expect("it is complete")
});

fn read(path: &str) -> String {
    fs::read_to_string(project::root().join(path)).expect(path)
}

fn pages() -> impl Iterator<Item = (&'static str, &'static str)> {
    let pages = SOURCES.iter().filter(|(path, _)| path.ends_with(".md"));
    pages.map(|(path, text)| (path.as_str(), text.as_str()))
}

fn is_translation(path: &str) -> bool {
    path.starts_with("docs/zh/")
}

fn on_site(path: &str) -> &'static str {
    str::from_utf8(SITE.get(path).expect(path)).expect("a page is text")
}

#[track_caller]
fn assert_none(faults: &[String]) {
    assert!(faults.is_empty(), "\n{}\n", faults.join("\n"));
}

/// The targets of all links and pictures in a Markdown text, as they are written.
fn links(text: &str) -> Vec<String> {
    let mut links = Vec::new();
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event {
            links.push(dest_url.into_string());
        }
    }
    links
}

#[test]
fn every_link_leads_to_a_file_and_a_heading() {
    let mut faults = Vec::new();
    for (path, text) in pages() {
        for link in links(text) {
            let Some((target, anchor)) = resolve_link(path, &link) else { continue };
            if !project::root().join(&target).exists() {
                faults.push(format!("{path}: {link}: there is no {target}"));
            } else if !anchor.is_empty()
                && headings(&read(&target)).iter().all(|heading| heading.anchor != anchor)
            {
                faults.push(format!("{path}: {link}: {target} has no such heading"));
            }
        }
    }
    assert_none(&faults);
}

#[test]
fn every_link_and_picture_works_on_the_site() {
    let mut site = SITE.clone();
    // The other pages link to incidents, which this site leaves out.
    for (path, page) in &mut site {
        if !path.contains("docs/") {
            page.clear();
        }
    }
    assert_links_lead_somewhere(&site);
}

#[test]
fn every_page_is_in_the_table_of_contents() {
    let mut faults = Vec::new();
    for path in SITE.keys().filter(|path| path.contains("docs/")) {
        if !on_site(path).contains("aria-current=\"page\"") {
            faults.push(format!("{path} needs a row in the index.md of its language"));
        }
    }
    assert_none(&faults);
}

#[test]
fn the_glossary_in_the_repository_has_the_meanings_of_the_tooltips() {
    for (lang, path) in [(Lang::En, "docs/glossary.md"), (Lang::Zh, "docs/zh/glossary.md")] {
        let (introduction, _) = SOURCES[path].split_once(TERMS_MARK).expect("it has the mark");
        let mut page = format!("{introduction}{TERMS_MARK}\n\n");
        for entry in glossary::alphabetical(true) {
            let term = figure::page_parts::terms::term_label(entry, lang);
            page += &format!("- **{term}** — {}\n", entry.meaning(lang));
        }
        expect_test::expect_file![project::root().join(path)].assert_eq(&page);
    }
}

#[test]
fn the_site_lists_each_term_of_the_glossary_once() {
    let meaning = glossary::find("fingerprint").expect("it is a term").meaning(Lang::En);
    assert!(SOURCES["docs/glossary.md"].contains(meaning));
    assert_eq!(on_site("docs/glossary.html").matches(meaning).count(), 1);
}

#[test]
fn the_manual_names_this_version() {
    let version = env!("CARGO_PKG_VERSION");
    assert!(SOURCES["CHANGELOG.md"].contains(&format!("\n## {version}\n")));
    assert!(SOURCES["docs/install.md"].contains(&format!("regionscope-{version}-")));
}

#[test]
fn chinese_pages_link_to_each_other_and_mark_what_is_english() {
    let translated = on_site("zh/docs/input-files.html");
    assert!(translated.contains("<h3 id=\"logs\">日志</h3>"));
    assert!(translated.contains("href=\"../../zh/docs/input-files.html#logs\">日志消息</a>"));
    assert!(!translated.contains("manual-notice"));
    let english = on_site("zh/docs/command-line.html");
    assert!(english.contains("manual-notice") && english.contains("<article lang=\"en\">"));
    assert!(english.contains("href=\"../../zh/docs/diagnose.html#ask-before-a-command\""));
    assert!(on_site("zh/docs/index.html").contains("href=\"../../docs/index.html\">English</a>"));
}

/// Markdown does not end emphasis between a Chinese punctuation mark and a letter.
#[test]
fn no_emphasis_is_left_as_stars() {
    for path in SITE.keys().filter(|path| path.starts_with("zh/docs/")) {
        let parts = on_site(path).split("</code>");
        for prose in parts.filter_map(|part| part.split("<code").next()) {
            assert!(!prose.contains("**"), "{path}: put spaces around the emphasis in {prose}");
        }
    }
}

/// The checksum of what a translation has to follow. Line breaks do not count. Neither does the
/// README's paragraph of measurements, which changes often: its translation only links to them.
/// The glossary's terms and the README's number of incidents are generated in both languages, so
/// they are left out too.
fn checksum(path: &str, text: &str) -> String {
    let text = text.split_once(TERMS_MARK).map_or(text, |(introduction, _)| introduction);
    let mut words = Vec::new();
    for paragraph in text.split("\n\n") {
        let is_measured = !paragraph.starts_with('|') && paragraph.contains("docs/measurements.md");
        if path != "README.md" || !is_measured {
            words.extend(paragraph.split_whitespace());
        }
    }
    if path == "README.md" {
        let noun = "incidents](FIDELITY.md#the-incidents-on-a-real-cluster)";
        words.remove(words.iter().position(|word| *word == noun).expect(noun) - 1);
    }
    site::digest(words.join(" ").as_bytes())[..12].to_owned()
}

/// `UPDATE_EXPECT` does not renew a mark: that would hide a change which nobody has translated.
#[test]
fn translations_follow_their_originals() {
    let levels = |text| headings(text).iter().map(|heading| heading.level).collect::<Vec<_>>();
    let mut faults = Vec::new();
    for (path, text) in pages().filter(|(path, _)| is_translation(path)) {
        let Some((original, english)) = pages().find(|(it, _)| translation_path(it) == path) else {
            faults.push(format!("{path} has no original"));
            continue;
        };
        let mark = format!("<!-- Translates {original} at {} -->", checksum(original, english));
        if text.lines().next() != Some(&mark) {
            faults.push(format!(
                "{path} is outdated. Translate what this shows:\n  \
                 git diff $(git log -1 --format=%h -- {path}) -- {original}\n\
                 Then replace its first line by:\n  {mark}"
            ));
        }
        if levels(text) != levels(english) {
            faults.push(format!("{path} needs the headings of {original}, in the same order"));
        }
    }
    assert_none(&faults);
}

#[test]
fn the_architecture_draws_every_crate_and_names_only_files_that_exist() -> anyhow::Result<()> {
    let mut faults = Vec::new();
    for folder in fs::read_dir(project::root().join("crates"))? {
        let folder = folder?;
        if !folder.path().is_dir() {
            continue;
        }
        let name = folder.file_name().display().to_string();
        if !SOURCES["docs/pictures/crates.svg"].contains(&format!(">{name}</text>")) {
            faults.push(format!("docs/pictures/crates.svg lacks {name}"));
        }
    }
    for page in ["ARCHITECTURE.md", "docs/common-changes.md"] {
        for code in SOURCES[page].split('`').skip(1).step_by(2) {
            let is_path =
                !code.contains(' ') && (code.contains("/src") || code.starts_with("tests/"));
            let exists = |folder| project::root().join(folder).join(code).exists();
            if is_path && !exists("") && !exists("crates") {
                faults.push(format!("{page} names {code}, which does not exist"));
            }
        }
    }
    assert_none(&faults);
    Ok(())
}

mod slow {
    use super::*;

    #[test]
    fn a_link_to_a_source_file_becomes_its_path() {
        let path =
            "MAX_STORES <small class=\"manual-path\">(crates/sim/src/base/limits.rs)</small>";
        assert!(on_site("docs/limits.html").contains(path));
    }
}
