//! The way of the keyboard through a page: past the picture, and within it.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::keys::{ENTER, RIGHT, SHIFT, TAB};
use tests::playground::{self, SUGGESTION};

const LIVE_PICTURE: &str = "[data-testid=live] .picture-box .picture";
const STORY_PICTURE: &str = ".now .for-wide .picture";

/// The parts of a picture that no sequence of arrow keys reaches from its Tab stop.
const UNREACHED_PARTS: &str = "const picture = document.querySelector(arguments[0]);
    const reached = new Set([picture.querySelector('[tabindex=\"0\"]')]);
    for (const part of reached) {
        for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
            part.focus();
            part.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
            reached.add(document.activeElement);
        }
    }
    const parts = [...picture.querySelectorAll('[data-target]')];
    return parts.filter(part => !reached.has(part)).map(part => part.dataset.target);";

fn ensure_one_tab_stop(browser: &Browser, picture: &str) -> Result<()> {
    let has_focus = || Ok::<_, anyhow::Error>(browser.count(&format!("{picture} :focus"))? == 1);
    browser.focus(&format!("{picture} [tabindex='0']"))?;
    browser.press(TAB)?;
    ensure!(!has_focus()?, "Tab stops twice in {picture}");

    browser.focus(&format!("{picture} [data-target='switch:1']"))?;
    browser.press(RIGHT)?;
    let has_moved = browser.count(&format!("{picture} [data-target='switch:1']:focus"))? == 0;
    ensure!(has_focus()? && has_moved, "the arrow key does not move within {picture}");
    browser.press_with(SHIFT, TAB)?;
    ensure!(!has_focus()?, "Shift+Tab stops twice in {picture}");
    Ok(())
}

fn ensure_arrows_reach_every_part(browser: &Browser, picture: &str) -> Result<()> {
    let unreached = browser.execute(UNREACHED_PARTS, &[json!(picture)])?;
    ensure!(unreached == json!([]), "the arrow keys do not reach {unreached}");
    Ok(())
}

#[test]
fn a_live_picture_is_one_tab_stop_and_the_arrow_keys_reach_all_of_it() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    playground::pause(&browser)?;
    ensure_one_tab_stop(&browser, LIVE_PICTURE)?;
    ensure_arrows_reach_every_part(&browser, LIVE_PICTURE)?;

    playground::unfold(&browser)?;
    browser.click_at("[data-touch='distance:cluster']")?;
    ensure_arrows_reach_every_part(&browser, LIVE_PICTURE)
}

#[test]
fn the_picture_of_a_story_takes_the_same_keys() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../incidents/tikv-18440.html?step=2")?;
    ensure_one_tab_stop(&browser, STORY_PICTURE)?;
    ensure!(browser.count(".now #step-2")? == 1, "the arrow key has turned the page");

    for step in 1..=browser.count(".step")? {
        browser.visit(&format!("../incidents/tikv-18440.html?step={step}"))?;
        ensure_arrows_reach_every_part(&browser, STORY_PICTURE)?;
    }
    Ok(())
}

#[test]
fn the_skip_link_leads_to_the_filled_button() -> Result<()> {
    let browser = Browser::blank()?;
    let skip_to = |button: &str| {
        browser.focus(".skip")?;
        browser.press(ENTER)?;
        ensure!(browser.count(&format!("{button}:focus"))? == 1, "{button} has no focus");
        Ok(())
    };
    playground::open(&browser)?;
    skip_to(SUGGESTION)?;
    browser.visit("?incident=tikv-18440")?;
    skip_to("[data-testid=next-step]")
}

#[test]
fn the_hint_about_the_keys_covers_no_text_and_no_button() -> Result<()> {
    let covered = "const hint = document.querySelector('.key-hint').getBoundingClientRect();
        if (hint.width === 0) return 'the hint is hidden';
        const isCovered = ({ left, top, right, bottom }) => left < hint.right && hint.left < right
            && top < hint.bottom && hint.top < bottom;
        return [...document.querySelectorAll('.app :is(a, button, h1, .p-shapes text)')]
            .filter(one => isCovered(one.getBoundingClientRect())).map(one => one.textContent);";
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    browser.focus(&format!("{LIVE_PICTURE} [data-target='switch:1']"))?;
    browser.press(RIGHT)?;
    let covered = browser.execute(covered, &[])?;
    ensure!(covered == json!([]), "{covered}");
    Ok(())
}

#[test]
fn the_focus_stays_in_the_picture_when_a_menu_changes_the_distance() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    playground::pause(&browser)?;
    playground::unfold(&browser)?;
    browser.find("[data-testid=live] [data-touch='distance:ranges']")?.click()?;
    browser.focus(&format!("{LIVE_PICTURE} [data-target^='table:']"))?;

    // The menu's first item writes a row, and shows that row's Region from close by.
    browser.press(ENTER)?;
    browser.find("#menu:focus")?;
    browser.press(ENTER)?;

    browser.wait_for_count(&format!("{LIVE_PICTURE} [data-target^='ranges:']"), 0)?;
    browser.find(&format!("{LIVE_PICTURE} :focus")).map(drop)
}
