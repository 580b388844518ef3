//! The workers that play a run in every release, and that search for a difference.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::ESCAPE;
use tests::page::{click_in_menu, ensure_no_errors, wait_for_text};

#[test]
fn all_releases_answer_and_a_search_can_be_cancelled() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("?incident=pd-10350&a=8.5.8&at=400000")?;
    click_in_menu(&browser, "releases", "all-releases")?;
    browser.wait_until("the answer", || Ok(browser.count("[data-testid=strip]")? == 1))?;
    wait_for_text(&browser, "[data-testid=strip]", "The development (master) branch has it")?;
    browser.find(".strip summary")?.click()?;
    browser.find(".strip details [data-release=master].says-yes")?.click()?;
    browser.find(".strip-rows [data-release=master]")?;

    click_in_menu(&browser, "releases", "find-difference")?;
    browser.wait_until("a try", || Ok(browser.count(".hunt-tries i")? > 0))?;
    browser.press(ESCAPE)?;
    browser.wait_until("the end", || Ok(browser.count(".hunt-body")? == 0))?;
    ensure!(browser.count("dialog[open]")? == 0, "the dialog stays open");
    ensure_no_errors(&browser)
}
