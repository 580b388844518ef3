//! The generated site: its links, its policy, and the names of its assets.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use figure::Story;
use scenario::library;
use sim::Release;
use site::results::sides;
use site::{Bundle, Files};
use tests::export::own_site;
use tests::project;

/// `public/`, a stub of the manual, and placeholders for the compiled files: nothing runs them.
pub(crate) fn bundle() -> Bundle {
    let mut bundle = Bundle::read(&project::root().join("public")).expect("it is in the project");
    let modules = ["regionscope", "planner", "jq"].into_iter();
    let names = modules.flat_map(|name| [format!("{name}.js"), format!("{name}_bg.wasm")]);
    bundle.0.extend(
        names.chain(["style.css", "library.txt"].map(String::from)).map(|name| (name, Vec::new())),
    );
    let manual = serde_json::json!({
        "docs/index.md": "# Manual",
        "docs/glossary.md": "# Glossary",
        "FIDELITY.md": "# Recordings of TiKV",
    });
    bundle.0.insert(site::pages::manual::FILE.to_owned(), manual.to_string().into());
    bundle
}

pub(super) static SITE: LazyLock<Files> = LazyLock::new(|| {
    let scenarios = ["tikv-18440", "pd-5044"].map(library::load);
    let stories: Vec<Story> = scenarios.iter().flatten().map(Story::from_scenario).collect();
    site::build(&bundle(), &stories, Some("https://example.org/site")).expect("it is complete")
});

fn pages() -> Vec<(&'static str, &'static str)> {
    let pages = SITE.iter().filter(|(path, _)| path.ends_with(".html"));
    let pages: Vec<_> =
        pages.map(|(path, page)| (&**path, str::from_utf8(page).expect("text"))).collect();
    assert_eq!(
        pages.len(),
        28,
        "the lab, 404, and per language: nine pages, and two for each incident"
    );
    pages
}

fn links(page: &str) -> impl Iterator<Item = &str> {
    // Between the tags, the manual has HTML as examples.
    let tags = page.split('<').filter_map(|rest| rest.split('>').next());
    let values = tags.flat_map(|tag| [" href=\"", " src=\""].map(|start| tag.split(start).nth(1)));
    let links = values.flatten().filter_map(|rest| rest.split('"').next());
    links.filter(|link| !link.contains("://") && !link.starts_with("data:"))
}

/// The path that a link on the page at `path` leads to.
fn resolve(path: &str, link: &str) -> String {
    let file = link.split(['?', '#']).next().unwrap_or_default();
    if file.is_empty() {
        return path.to_owned();
    }
    let mut parts: Vec<&str> = path.split('/').collect();
    parts.pop();
    for part in file.trim_start_matches("/site/").trim_start_matches('/').split('/') {
        match part {
            ".." => assert!(parts.pop().is_some(), "{path}: {link} leaves the site"),
            "" => parts.push("index.html"),
            _ => parts.push(part),
        }
    }
    parts.join("/")
}

fn text<'a>(site: &'a Files, path: &str) -> &'a str {
    str::from_utf8(&site[path]).expect("a page is text")
}

pub(crate) fn assert_links_lead_somewhere(site: &Files) {
    for path in site.keys().filter(|path| path.ends_with(".html")) {
        let page = text(site, path);
        for link in links(page) {
            let target = site.get(&resolve(path, link)).unwrap_or_else(|| panic!("{path}: {link}"));
            // The lab reads its fragment as a run.
            if let Some((_, id)) = link.split_once('#').filter(|_| !link.contains("lab/")) {
                let has_id = String::from_utf8_lossy(target).contains(&format!("id=\"{id}\""));
                assert!(has_id, "{path}: {link}");
            }
        }
    }
}

/// The index of the side that a page shows first for each of these values of `release`.
fn sides_on<const N: usize>(page: &str, releases: [&str; N]) -> [Option<u64>; N] {
    let json = page.split("data-sides=\"").nth(1).and_then(|rest| rest.split('"').next());
    let json = json.expect("a story has sides").replace("&quot;", "\"");
    let sides: serde_json::Value = serde_json::from_str(&json).expect("it is JSON");
    releases.map(|release| sides[release].as_u64())
}

mod slow {
    use site::results::sides::OUTDATED;

    use super::*;

    #[test]
    fn a_file_that_is_made_on_demand_is_that_of_the_whole_site() -> anyhow::Result<()> {
        let served = site::OnDemand::new(bundle())?;
        let paths = [
            "index.html",
            "zh/playground.html",
            "lab/index.html",
            "lab/icon.svg",
            "incidents/index.html",
            "zh/embed/pd-5044.html",
            "pictures/pd-5044-2.svg",
            "pictures/tour-replica-card.svg",
            "zh/docs/index.html",
            "404.html",
        ];
        let early = paths.map(|path| served.file(path));
        assert_eq!(served.file("incidents/pd-5044"), None);
        // From here on, the files are those of `site::build`.
        assert!(served.file(site::MANIFEST).is_some());
        for (path, content) in paths.into_iter().zip(early) {
            assert!(content.is_some() && content == served.file(path), "{path}");
        }
        Ok(())
    }

    #[test]
    fn simultaneous_requests_share_one_rendering() -> anyhow::Result<()> {
        let served = site::OnDemand::new(bundle())?;
        let request = || served.file("incidents/pd-5044.html").expect("the site has it");
        let pages = std::thread::scope(|scope| {
            let requests = [(); 4].map(|()| scope.spawn(request));
            requests.map(|request| request.join().expect("it does not panic"))
        });
        assert!(pages.iter().all(|page| std::sync::Arc::ptr_eq(page, &pages[0])));
        Ok(())
    }

    #[test]
    fn every_link_of_the_site_leads_somewhere() {
        assert_links_lead_somewhere(&SITE);
    }

    #[test]
    fn every_page_has_a_policy_and_loads_code_only_by_its_hash() {
        for (path, page) in pages() {
            let (before, policy) = page.split_once("Content-Security-Policy").expect(path);
            assert!(!before.contains("<script") && !before.contains("<link"), "{path}");
            assert!(policy.starts_with("\" content=\"default-src 'none'"), "{path}");
            assert!(!policy.contains("unsafe-inline"), "{path}");
            let is_code =
                |link: &&str| [".js", ".css", ".wasm"].iter().any(|end| link.ends_with(end));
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
        for name in ["jq_bg.wasm", "icon.svg", "manual.json"] {
            let mut bundle = bundle();
            bundle.0.remove(name);
            let error = site::build(&bundle, &[], None).map(drop).expect_err(name);
            assert!(format!("{error:#}").contains(&format!("{name} is missing")), "{error:#}");
        }
    }

    #[test]
    fn the_front_page_has_the_picture_and_does_not_preload_the_simulation() {
        for (path, start) in [
            ("index.html", r#"lang="en" data-lang="en" data-mode="playground""#),
            ("zh/index.html", r#"lang="zh-CN" data-lang="zh" data-mode="playground""#),
            ("live.html", r#"data-mode="embed" data-waits"#),
        ] {
            let page = text(&SITE, path);
            assert!(page.contains(start) && page.contains("data-target=\"switch:503\""), "{path}");
            assert!(!page.contains(".wasm"), "{path}");
        }
    }

    #[test]
    fn a_built_site_gives_back_the_template_of_its_live_pages() -> anyhow::Result<()> {
        let folder = tempfile::tempdir()?;
        for (path, content) in SITE.iter() {
            let path = folder.path().join(path);
            std::fs::create_dir_all(path.with_file_name(""))?;
            std::fs::write(path, content)?;
        }
        assert_eq!(
            text(&Bundle::from_site(folder.path())?.0, "index.html"),
            text(&bundle().0, "index.html")
        );
        Ok(())
    }

    #[test]
    fn the_site_of_an_own_scenario_has_its_story_in_front_and_simulates_its_sides() {
        let mut scenario = library::load("tikv-18197").expect("it is in the library");
        scenario.id = "mine".to_owned();
        let site = own_site(&bundle(), Story::from_scenario(&scenario)).expect("it is complete");
        assert_links_lead_somewhere(&site);
        let front = text(&site, "index.html");
        assert!(front.contains("data-story=\"mine\""));
        // The fix of 8.5.2 was backported to 7.5.7.
        let releases = ["7.5.6", "7.5.7", "7.5", "8.1", "8.5.1", "8.5.3"];
        assert_eq!(sides_on(front, releases), [0, 1, 1, 0, 0, 1].map(Some));
    }

    #[test]
    fn the_table_of_sides_is_complete_and_agrees_with_the_simulation() {
        for (id, release, is_like_second) in [
            // Older than the bug.
            ("tikv-18872", Release::V8_5_0, true),
            // The fix was reverted.
            ("tikv-17875", Release::V8_5_8, false),
            // A higher number, but branched before the fix.
            ("pd-9624", Release::V9_0_0Beta1, false),
            // No online recovery yet.
            ("live-store-tombstone", Release::V5_4_3, false),
            // pd#11644 counts the Regions in the cache that the recovery has emptied.
            ("live-store-tombstone", Release::V26_9_0, false),
        ] {
            let pair = library::load(id).and_then(|it| it.releases.pair()).expect("it has two");
            let recorded = explore::Comparison::for_incident(id).expect(OUTDATED);
            assert_eq!(sides::is_like_second(&recorded, pair, release), is_like_second, "{id}");
        }
        for (id, sample) in library::incident_ids().zip(Release::ALL.into_iter().cycle().step_by(7))
        {
            let recorded = explore::Comparison::for_incident(id).expect(OUTDATED);
            assert!(
                Release::ALL.iter().all(|release| recorded.group(*release).is_some()),
                "{id}: {OUTDATED}"
            );
            let scenario = library::load(id).expect("it is in the library");
            let simulated =
                explore::Rerun::from_saved(scenario::SavedRun::at_start(scenario)).outcome(sample);
            let group = recorded.group(sample).expect(OUTDATED);
            let certain = |outcome: &explore::RunOutcome| {
                Some(
                    outcome
                        .facts()?
                        .difference(&group.seed_dependent_facts)
                        .cloned()
                        .collect::<Vec<_>>(),
                )
            };
            assert_eq!(
                certain(&group.outcome),
                certain(&simulated),
                "{id} in {sample}: {OUTDATED}"
            );
        }
    }
}
