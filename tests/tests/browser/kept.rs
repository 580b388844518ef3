//! A run that is begun anew and a setting are kept.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::ESCAPE;
use tests::page::{elapsed, reload, state, three_seconds};

#[test]
fn run_that_is_begun_anew_stays_as_a_branch() -> Result<()> {
    let browser = Browser::open()?;
    three_seconds(&browser)?;
    let before = state(&browser)?;
    tests::page::start_over(&browser)?;
    browser.wait_until("the beginning", || Ok(elapsed(&browser)? == "0"))?;
    browser.test_id("branch-1")?.click()?;
    browser.wait_until("the run as it was left", || Ok(state(&browser)? == before))
}

#[test]
fn keys_of_one_character_are_switched_off_among_the_settings_and_stay_off() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("open-settings")?.click()?;
    browser.test_id("shortcuts-off")?.click()?;
    let off = |browser: &Browser| browser.test_id("shortcuts-off")?.attribute("aria-pressed");
    browser.wait_until("the switch", || Ok(off(&browser)?.as_deref() == Some("true")))?;
    reload(&browser)?;
    browser.test_id("play")?;
    ensure!(off(&browser)?.as_deref() == Some("true"), "it is forgotten");
    browser.press('.')?;
    ensure!(elapsed(&browser)? == "0", "a key that is off lets time pass");
    browser.test_id("open-settings")?.click()?;
    browser.test_id("shortcuts-on")?.click()?;
    browser.execute("document.activeElement.blur()", &[])?;
    browser.press(ESCAPE)?;
    browser.press('.')?;
    browser.wait_until("a second", || Ok(elapsed(&browser)? == "1000"))
}
