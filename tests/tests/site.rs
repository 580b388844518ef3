//! The generated site: its links, its policy, and the names of its assets.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use figure::Story;
use scenario::library;
use site::{Bundle, Files};
use tests::project;

/// `public/`, and placeholders for the compiled files: nothing here runs them.
fn bundle() -> Bundle {
    let mut bundle = Bundle::read(&project::root().join("public")).expect("it is in the project");
    let modules = ["regionscope", "planner", "jq"].into_iter();
    let names = modules.flat_map(|name| [format!("{name}.js"), format!("{name}_bg.wasm")]);
    bundle.0.extend(names.chain(["style.css".to_owned()]).map(|name| (name, Vec::new())));
    bundle
}

static SITE: LazyLock<Files> = LazyLock::new(|| {
    let scenarios = ["tikv-18440", "pd-5044"].map(library::load);
    let stories: Vec<Story> = scenarios.iter().flatten().map(Story::tell).collect();
    site::build(&bundle(), &stories, Some("https://example.org/site")).expect("it is complete")
});

fn pages() -> Vec<(&'static str, &'static str)> {
    let pages = SITE.iter().filter(|(path, _)| path.ends_with(".html"));
    let pages: Vec<_> =
        pages.map(|(path, page)| (&**path, str::from_utf8(page).expect("text"))).collect();
    assert_eq!(
        pages.len(),
        14,
        "the lab, 404, and per language: front, plan, two for each incident"
    );
    pages
}

fn links(page: &str) -> impl Iterator<Item = &str> {
    let values = [" href=\"", " src=\""].into_iter().flat_map(|start| page.split(start).skip(1));
    values.filter_map(|rest| rest.split('"').next()).filter(|link| !link.contains("://"))
}

/// The path that a link on the page at `path` leads to.
fn resolve(path: &str, link: &str) -> String {
    let file = link.split(['?', '#']).next().unwrap_or_default();
    if file.is_empty() {
        return path.to_owned();
    }
    let mut parts: Vec<&str> = path.split('/').collect();
    parts.pop();
    for part in file.trim_start_matches("/site/").split('/') {
        match part {
            ".." => assert!(parts.pop().is_some(), "{path}: {link} leaves the site"),
            "" => parts.push("index.html"),
            _ => parts.push(part),
        }
    }
    parts.join("/")
}

#[test]
fn every_link_of_the_site_leads_somewhere() {
    for (path, page) in pages() {
        for link in links(page) {
            let target = SITE.get(&resolve(path, link)).unwrap_or_else(|| panic!("{path}: {link}"));
            // The lab reads its fragment as a run.
            if let Some((_, id)) = link.split_once('#').filter(|_| !link.contains("lab/")) {
                let has_id = String::from_utf8_lossy(target).contains(&format!("id=\"{id}\""));
                assert!(has_id, "{path}: {link}");
            }
        }
    }
}

#[test]
fn every_page_has_a_policy_and_loads_code_only_by_its_hash() {
    for (path, page) in pages() {
        let (before, policy) = page.split_once("Content-Security-Policy").expect(path);
        assert!(!before.contains("<script") && !before.contains("<link"), "{path}");
        assert!(policy.starts_with("\" content=\"default-src 'none'"), "{path}");
        assert!(!policy.contains("unsafe-inline"), "{path}");
        let is_code = |link: &&str| [".js", ".css", ".wasm"].iter().any(|end| link.ends_with(end));
        for link in links(page).filter(is_code) {
            assert!(
                link.contains(&site::digest(&SITE[&resolve(path, link)])[..12]),
                "{path}: {link}"
            );
        }
    }
}

#[test]
fn a_changed_module_renames_exactly_the_scripts_that_lead_to_it() {
    let mut bundle = bundle();
    let before = site::build(&bundle, &[], None).expect("it is complete");
    bundle.0.insert("planner_bg.wasm".to_owned(), b"another".into());
    let after = site::build(&bundle, &[], None).expect("it is complete");
    let added = after.keys().filter(|path| !before.contains_key(*path));
    let added: BTreeSet<_> = added.filter_map(|path| path.split('.').next()).collect();
    assert_eq!(added, ["assets/plan", "assets/plan-worker", "assets/planner_bg"].into());
    assert!(
        before["worker.js"] != after["worker.js"],
        "browsers install a worker that has changed"
    );
}

#[test]
fn a_reference_to_a_missing_file_fails_the_build() {
    for name in ["jq_bg.wasm", "icon.svg"] {
        let mut bundle = bundle();
        bundle.0.remove(name);
        let error = site::build(&bundle, &[], None).map(drop).expect_err(name);
        assert!(format!("{error:#}").contains(&format!("there is no file {name}")), "{error:#}");
    }
}
