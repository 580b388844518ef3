//! The browser storage and the embed codes of earlier commits open in the pages that their READMEs
//! name.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::page::{elapsed, ensure_no_errors, reload, wait_for_text};

pub(crate) fn fill_storage(browser: &Browser, items: &str) -> Result<()> {
    browser.visit("../404.html")?;
    browser.run("Object.assign(localStorage, JSON.parse(arguments[0]))", &[json!(items)])
}

fn fill_session(browser: &Browser, items: &str) -> Result<()> {
    browser.run("Object.assign(sessionStorage, JSON.parse(arguments[0]))", &[json!(items)])
}

#[test]
fn the_storage_and_the_embed_code_of_89868bde_open() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/89868bde/local-storage.json"))?;
    browser.visit("../course/")?;
    wait_for_text(&browser, ".learner", "learner-2")?;
    wait_for_text(&browser, "[data-testid=drill] + span", "1 of 1")?;
    for title in ["Storage on call: <A> & \"B\"", "Retire a store", "An unfinished draft"] {
        wait_for_text(&browser, "[data-testid=own-items]", title)?;
    }
    browser.visit("../course/?page=write&own=lesson-181230653d")?;
    ensure!(browser.test_id("draft-title")?.property("value")? == "Draft from a run");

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
fn the_course_shows_the_stored_progress_run_and_drafts() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/89ff3086/local-storage.json"))?;

    browser.visit("../course/")?;
    wait_for_text(&browser, ".learner", "learner-1")?;
    wait_for_text(&browser, "[data-testid=progress]", "3 of ")?;
    wait_for_text(&browser, "[data-testid=drill] + span", "1 of 1")?;

    browser.visit("../course/?lesson=scale-in")?;
    wait_for_text(&browser, "[data-testid=exercise-outcome]", "Solved with 4 commands")?;

    browser.visit("../course/?page=write")?;
    let source = || -> Result<String> {
        Ok(serde_json::from_value(browser.test_id("source")?.property("value")?)?)
    };
    ensure!(source()? == include_str!("../../compat/89ff3086/own-lesson.scn"), "another draft");
    let earlier = browser.find("[data-testid=own-lessons] option + option")?.property("value")?;
    browser.type_all("own-lessons", earlier.as_str().context("the earlier draft's ID")?)?;
    browser.wait_until("the earlier draft", || Ok(source()?.starts_with("scenario earlier-draft")))
}

#[test]
fn the_storage_of_8ea83bac_opens_in_the_course_and_the_lab() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/8ea83bac/local-storage.json"))?;
    let session = include_str!("../../compat/8ea83bac/session-storage.json");
    browser.run("Object.assign(sessionStorage, JSON.parse(arguments[0]))", &[json!(session)])?;

    browser.visit("../course/")?;
    wait_for_text(&browser, ".learner", "learner-1")?;
    wait_for_text(&browser, "[data-testid=progress]", "1 of ")?;
    browser.visit("../course/?lesson=scale-out")?;
    wait_for_text(&browser, "[data-testid=exercise-outcome]", "Solved with 3 commands")?;
    browser.visit("../course/?page=trainer")?;
    wait_for_text(&browser, "table", "learner-1")?;

    let links = include_str!("../../compat/8ea83bac/links.txt");
    let (_, link) = links.lines().nth(1).and_then(|line| line.split_once('#')).context("a link")?;
    browser.visit(&format!("#{link}"))?;
    wait_for_text(&browser, ".panel-foot", "0 of 1 goal")?;
    ensure_no_errors(&browser)
}

#[test]
fn the_tab_of_dd354009_returns_to_its_exercise_with_its_hint() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/dd354009/local-storage.json"))?;
    fill_session(&browser, include_str!("../../compat/dd354009/session-storage.json"))?;

    browser.visit("")?;
    wait_for_text(&browser, ".panel-foot", "0 of 1 goal")?;
    wait_for_text(&browser, "body", "Hint 2/2")?;
    ensure_no_errors(&browser)
}

#[test]
fn the_tab_of_bf3e6be5_returns_to_its_exercise_with_its_hint() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/bf3e6be5/local-storage.json"))?;
    fill_session(&browser, include_str!("../../compat/bf3e6be5/session-storage.json"))?;

    browser.visit("")?;
    wait_for_text(&browser, ".panel-foot", "0 of 1 goal")?;
    wait_for_text(&browser, "body", "Hint 2/2")?;
    ensure_no_errors(&browser)
}

#[test]
fn the_tab_of_bf3e6be5_returns_to_its_solved_lesson() -> Result<()> {
    let browser = Browser::blank()?;
    fill_storage(&browser, include_str!("../../compat/bf3e6be5/local-storage.json"))?;
    fill_session(&browser, include_str!("../../compat/bf3e6be5/session-storage-lesson.json"))?;

    browser.visit("../course/?lesson=unsafe-recovery")?;
    wait_for_text(&browser, "body", "Solved with 2 commands")?;
    ensure_no_errors(&browser)
}

#[test]
fn the_tabs_of_66e96601_return_with_their_console_and_prediction() -> Result<()> {
    let link = include_str!("../../compat/66e96601/links.txt").lines().nth(2).context("line 3")?;
    let (_site, fragment) = link.split_once('#').context("the link holds a run")?;
    for (session, address, texts) in [
        (
            include_str!("../../compat/66e96601/session-storage.json"),
            format!("#{fragment}"),
            ["no store 99 here", "<b>café</b>"],
        ),
        (
            include_str!("../../compat/66e96601/session-storage-lesson.json"),
            "../course/?lesson=convergence".to_owned(),
            ["Yes, PD cleans up", "pd-ctl operator show"],
        ),
    ] {
        let browser = Browser::blank()?;
        fill_storage(&browser, include_str!("../../compat/66e96601/local-storage.json"))?;
        fill_session(&browser, session)?;

        // Only a reload restores a tab's view. The page knows one by the state of its history.
        let as_visited = "history.replaceState({ crashes: 0 }, '', 'lab/' + arguments[0])";
        browser.run(as_visited, &[json!(address)])?;
        reload(&browser)?;
        for text in texts {
            wait_for_text(&browser, "body", text)?;
        }
        ensure_no_errors(&browser)?;
    }
    Ok(())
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
    wait_for_text(&browser, "[data-testid=exercise-outcome] strong", "Do not use this cure")?;
    browser.wait_for_count("[data-testid=to-try] .withdrawn", 1)?;

    browser.click_at(".notices .withdrawn a")?;
    browser.find("#cures")?;
    ensure_no_errors(&browser)
}
