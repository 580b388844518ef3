//! Sharing: links and addresses open the run they hold, what is wrong is told and opens nothing,
//! and no name does anything.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::page::{elapsed, show_tools, state};

#[test]
fn addresses_and_links_open_the_same_run() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("?incident=pd-9624&at=5000")?;
    browser.wait_until("the moment of the address", || Ok(elapsed(&browser)? == "5000"))?;
    let before = state(&browser)?;
    browser.test_id("open-share")?.click()?;
    let link = browser.test_id("share-link")?.property("value")?;
    let fragment = link.as_str().and_then(|link| link.split_once('#')).context("it is a link")?.1;
    let opened = scenario::OpenedRun::from_link(fragment).ok().context("it opens natively")?;
    let native = scenario::Run::replay(opened.saved.scenario, &opened.saved.record)?;
    let difference = opened.outcome.context("it has an outcome")?.notice(&native);
    ensure!(difference.is_none(), "natively: {difference:?}");
    browser.press('\u{e00c}')?;
    show_tools(&browser)?;
    browser.test_id("step-event")?.click()?;
    browser.wait_until("another moment", || Ok(elapsed(&browser)? != "5000"))?;
    // The fragment alone changes: the page stays, and opens it.
    let go = "location.hash = arguments[0]";
    browser.run(go, &[json!(fragment)])?;
    browser.wait_until("the moment of the link", || Ok(elapsed(&browser)? == "5000"))?;
    ensure!(state(&browser)? == before, "the link holds another run");
    Ok(())
}

#[test]
fn what_is_wrong_is_reported_and_opens_nothing() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("?incident=<b>x")?;
    tests::page::wait_for_text(&browser, "[data-testid=opening-error]", "Unknown incident")?;
    ensure!(browser.count("svg.picture")? == 0, "another cluster stands in for the link's");
    browser.test_id("other-cluster")?.click()?;
    browser.find("svg.picture")?;
    let shown = browser.test_id("incident")?.property("value")?;
    ensure!(shown == "playground", "it has opened {shown}");
    Ok(())
}

#[test]
fn the_dialog_is_closed_by_escape_and_gives_the_focus_back() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("open-share")?;
    browser.focus("[data-testid=open-share]")?;
    browser.press('\u{e007}')?;
    browser.test_id("copy-link")?;
    browser.press('\u{e00c}')?;
    let focus = "return document.activeElement.dataset.testid ?? ''";
    browser
        .wait_until("the focus on the button", || Ok(browser.execute(focus, &[])? == "open-share"))
}

#[test]
fn no_name_is_markup() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("open-share")?.click()?;
    let harm = "<img/src=x/onerror=window.smuggled=1>";
    let text = include_str!("../../../crates/scenario/tests/small.scn")
        .replace("zone dc1", &format!("zone {harm}"))
        .replace("Small world", harm);
    browser.type_all("paste", &text)?;
    browser.test_id("open-pasted")?.click()?;
    browser.wait_until("the scenario's own words", || {
        Ok(browser.test_id("headline")?.text()?.contains(harm))
    })?;
    let ran = "return [document.querySelectorAll('img').length, window.smuggled ?? 0]";
    ensure!(browser.execute(ran, &[])? == json!([0, 0]), "a name has become an element");
    Ok(())
}

#[test]
fn a_run_shows_no_cluster_until_it_is_replayed() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("open-share")?.click()?;
    browser.type_all("paste", "?incident=pd-9624&at=600000")?;
    // The observer sees each state that is drawn, however quick the replay is.
    let watch = "window.seen = new Set();
        new MutationObserver(() => {
            if (!document.querySelector('[data-testid=replaying]')) return;
            const picture = document.querySelector('.picture-box');
            seen.add(picture.checkVisibility({ opacityProperty: true }) ? 'cluster' : 'nothing');
            if (document.querySelector('[data-testid=replaying-run]')) seen.add('label');
        }).observe(document.body, { childList: true, subtree: true })";
    browser.execute(watch, &[])?;
    browser.test_id("open-pasted")?.click()?;
    browser.wait_until("the moment of the link", || Ok(elapsed(&browser)? == "600000"))?;
    browser.wait_for_count("[data-testid=replaying-run]", 0)?;
    let seen = browser.execute("return [...seen]", &[])?;
    ensure!(seen == json!(["nothing", "label"]), "during the replay: {seen}");
    Ok(())
}
