//! The workers that play a run in every release, and that search for a difference.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::ESCAPE;
use tests::page::{ensure_no_errors, wait_for_text};

#[test]
fn the_strip_fills_in_and_a_search_can_be_cancelled() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("?incident=pd-10350&a=8.5.8&at=400000")?;
    browser.test_id("all-releases")?.click()?;
    browser.wait_until("the legend", || Ok(browser.count("[data-testid=strip-legend]")? == 1))?;
    wait_for_text(&browser, "[data-testid=strip-legend]", "a store stays Offline")?;
    browser.find("[data-release=master].is-spared")?.click()?;
    browser.find("[data-release=master].is-shown")?;

    browser.test_id("find-difference")?.click()?;
    browser.wait_until("a try", || Ok(0 < browser.count(".hunt-tries i")?))?;
    browser.press(ESCAPE)?;
    browser.wait_until("the end", || Ok(browser.count(".hunt-body")? == 0))?;
    ensure!(browser.count("dialog[open]")? == 0, "the dialog stays open");
    ensure_no_errors(&browser)
}
