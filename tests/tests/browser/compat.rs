//! The browser storage and the embed codes of earlier versions open in the pages.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use tests::browser::Browser;
use tests::manifest::{self, fixture, strings};
use tests::page::{DRAWN, elapsed, ensure_no_errors, reload, wait_for_text};

pub(crate) fn fill_storage(browser: &Browser, items: &str) -> Result<()> {
    browser.visit("../404.html")?;
    browser.run("Object.assign(localStorage, JSON.parse(arguments[0]))", &[json!(items)])
}

fn fill_session(browser: &Browser, items: &str) -> Result<()> {
    browser.run("Object.assign(sessionStorage, JSON.parse(arguments[0]))", &[json!(items)])
}

/// Opens the address of one visit in a manifest, and waits for its texts.
fn check_visit(browser: &Browser, commit: &str, visit: &Value) -> Result<()> {
    let address = match visit["link"].as_str() {
        Some(name) => {
            let link = fixture(commit, name);
            link[link.find('#').context("the link holds no run")?..].to_owned()
        }
        None => visit["address"].as_str().context("no `address` or `link`")?.to_owned(),
    };
    if visit["reload"] == true {
        // Only a reload restores a tab's view. The page knows one by the state of its history.
        let as_visited = "history.replaceState({ crashes: 0 }, '', 'lab/' + arguments[0])";
        browser.run(as_visited, &[json!(address)])?;
        reload(browser)?;
    } else {
        browser.visit(&address)?;
    }

    for (selector, texts) in visit["texts"].as_object().context("no `texts`")? {
        assert!(!strings(texts).is_empty(), "no text is expected in {selector}");
        for text in strings(texts) {
            wait_for_text(browser, selector, text)?;
        }
    }
    Ok(())
}

#[test]
fn stored_data_shows_in_the_pages_that_its_manifest_names() -> Result<()> {
    for entry in manifest::entries("page") {
        let browser = Browser::blank()?;
        fill_storage(&browser, &entry.text())?;
        if let Some(session) = entry.text_of("session") {
            fill_session(&browser, &session)?;
        }
        for visit in entry.table["expect"].as_array().context("`expect` lists the visits")? {
            check_visit(&browser, &entry.commit, visit)
                .with_context(|| format!("{}: {visit}", entry.commit))?;
        }
        ensure_no_errors(&browser)?;
    }
    Ok(())
}

#[test]
fn a_stored_form_and_an_embed_code_with_a_poster_open() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/89868bde/local-storage.json"))?;
    browser.visit("../course/?page=write&own=lesson-181230653d")?;
    ensure!(browser.test_id("editor-story-title")?.property("value")? == "Draft from a run");

    let addresses = addresses(include_str!("../../compat/89868bde/embed-codes.txt"));
    ensure!(addresses.len() == 2, "not a frame and a link: {addresses:?}");
    for address in addresses {
        browser.go("about:blank")?;
        browser.visit(&format!("../{address}"))?;
        browser.find(".poster-cover img:not([hidden])").context("the picture of the address")?;
        browser.click_at(".poster-cover .poster-start")?;
        ensure!(elapsed(&browser)?.parse::<u64>()? >= 278_000, "the run does not reach 04:38");
    }
    ensure_no_errors(&browser)
}

#[test]
fn the_editor_offers_both_drafts_of_the_fixed_keys() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/89ff3086/local-storage.json"))?;

    browser.visit("../course/?page=write")?;
    let source = || -> Result<String> {
        Ok(serde_json::from_value(browser.test_id("source")?.property("value")?)?)
    };
    ensure!(source()? == include_str!("../../compat/89ff3086/own-lesson.scn"), "another draft");
    let earlier = browser.find("[data-testid=own-lessons] option + option")?.property("value")?;
    browser.type_all("own-lessons", earlier.as_str().context("the earlier draft's ID")?)?;
    browser.wait_until("the earlier draft", || Ok(source()?.starts_with("scenario earlier-draft")))
}

/// The addresses in a code for HTML or Markdown, below the root of the site.
fn addresses(code: &str) -> Vec<String> {
    let starts = code.split("https://example.org/").skip(1);
    let addresses = starts.filter_map(|rest| rest.split(['"', ')']).next());
    addresses.map(|address| address.replace("&amp;", "&")).collect()
}

#[test]
fn embed_codes_show_their_cluster_story_or_lesson() -> Result<()> {
    let browser = Browser::blank()?;
    let codes = include_str!("../../compat/89ff3086/embed-codes.txt");
    let codes: Vec<_> = codes.split("<iframe ").skip(1).map(addresses).collect();
    let [run, playground, story, lesson] = codes.as_slice() else {
        anyhow::bail!("not four codes")
    };
    ensure!([run, playground, story, lesson].map(Vec::len) == [2, 3, 3, 2], "{codes:?}");
    let open = |address: &str| {
        browser.go("about:blank")?;
        browser.visit(&format!("../{address}"))
    };
    let go_live = || {
        browser.run("dispatchEvent(new Event('regionscope-touched'))", &[])?;
        browser.test_id("live").map(drop)
    };

    for address in run {
        open(address)?;
        browser.find(".poster-cover img:not([hidden])").context("the picture of the address")?;
        go_live()?;
        browser.wait_until("the end of the run", || {
            Ok(elapsed(&browser)?.parse::<u64>()? >= 128_000)
        })?;
    }
    for address in playground.iter().chain(story).chain(lesson) {
        if address.ends_with(".svg") {
            // Markdown shows the picture as an image.
            open("404.html")?;
            let decode = "return Object.assign(new Image(), { src: arguments[0] }).decode()";
            browser.execute(decode, &[json!(address)]).with_context(|| address.clone())?;
            continue;
        }
        open(address)?;
        if playground.contains(address) {
            go_live()?;
            browser.find("html[data-theme=dark][data-actions^=switch]")?;
            ensure!(browser.count(".parameter-problems:not([hidden])")? == 0, "{address}");
            ensure!(browser.count("[data-touch='action:write']")? == 0, "writes are offered");
        } else if story.contains(address) {
            browser.find(".now #step-1")?;
        } else {
            go_live()?;
            wait_for_text(&browser, ".lesson h1", "Own lesson: <replace> & \"retire\"")?;
        }
    }
    ensure_no_errors(&browser)
}

#[test]
fn a_withdrawn_cure_warns_and_leads_to_the_corrected_story() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("?incident=live-store-tombstone&a=8.5.2&at=518200&cure=1")?;
    wait_for_text(&browser, ".notices .withdrawn", "split brain")?;
    wait_for_text(&browser, "[data-testid=exercise-outcome] strong", "Do not use this repair")?;
    browser.wait_for_count("[data-testid=to-try] .withdrawn", 1)?;

    browser.click_at(".notices .withdrawn a")?;
    browser.find("#cures")?;
    ensure_no_errors(&browser)
}

#[test]
fn addresses_of_a_dial_show_it() -> Result<()> {
    let browser = Browser::blank()?;
    let saved = addresses(&fixture("dbce0730", "embed-addresses.txt"));
    ensure!(saved.len() == 3, "not two frames and a page: {saved:?}");
    for address in saved {
        let title = if address.contains("lang=zh") {
            "什么情况下会发生？"
        } else {
            "When does it happen?"
        };
        browser.go("about:blank")?;
        browser.visit(&format!("../{}", address.trim()))?;
        wait_for_text(&browser, "body", title).with_context(|| address.clone())?;
    }
    ensure_no_errors(&browser)
}

#[test]
fn addresses_of_lessons_open_them() -> Result<()> {
    let browser = Browser::blank()?;
    let links = ["98c86afc", "4fca7924"].map(|commit| fixture(commit, "lesson-links.txt"));
    let lessons = addresses(&links.concat());
    ensure!(lessons.len() == 7, "not seven lessons: {lessons:?}");
    for address in lessons.iter().map(|address| address.trim()) {
        let (_, id) = address.split_once("?lesson=").context("it names no lesson")?;
        let lesson = course::Lesson::built_in(id).context("no such lesson")?;
        browser.visit(&format!("../{address}"))?;
        wait_for_text(&browser, ".lesson h1", &lesson.scenario(0)?.title.en)?;
    }
    ensure_no_errors(&browser)
}

#[test]
fn a_frame_opens_on_key_ranges() -> Result<()> {
    let browser = Browser::blank()?;
    let frames = addresses(&fixture("98c86afc", "embed-addresses.txt"));
    let tables = ["shop.orders", "shop.orders", "test.quiet", "blog.posts"];
    ensure!(frames.len() == tables.len(), "not four frames: {frames:?}");
    for (address, table) in frames.iter().zip(tables) {
        browser.go("about:blank")?;
        browser.visit(&format!("../{}", address.trim()))?;
        browser.click_at(".poster-cover .poster-start")?;
        let heading = if address.contains("lang=zh") {
            format!("{table} 的行")
        } else {
            format!("Rows of {table}")
        };
        wait_for_text(&browser, DRAWN, &heading).with_context(|| address.clone())?;
    }
    ensure_no_errors(&browser)
}

#[test]
fn an_own_lesson_has_key_ranges_a_remark_and_a_debrief() -> Result<()> {
    let browser = Browser::blank()?;
    let link = addresses(&fixture("98c86afc", "own-lesson-link.txt")).concat();
    browser.visit(&format!("../{}", link.trim()))?;
    wait_for_text(&browser, ".lesson h1", "Night call: <one> & \"two\" café")?;
    wait_for_text(&browser, DRAWN, "Rows of")?;

    browser.test_id("lesson-continue")?.click()?;
    browser.find("[data-testid=reality] summary")?.click()?;
    wait_for_text(&browser, "[data-testid=reality]", "has <many> more Regions & stores")?;

    browser.test_id("to-task")?.click()?;
    browser.click_at("[data-testid=open-debrief]")?;
    browser.test_id("debrief")?;
    ensure_no_errors(&browser)
}
