//! The view Messages is connected to the page: to the keyboard, and to a frame's address.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::keys::{DOWN, ENTER, ESCAPE};
use tests::page::{DRAWN, ensure_no_errors, part, wait_for_text};
use tests::playground;

const CARD: &str = "[data-testid=message-card]";

#[test]
fn a_decision_leads_to_messages_that_the_keyboard_selects() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1440, 900)?;
    playground::open(&browser)?;
    playground::skip_to_contrast(&browser)?;
    browser.click_at(&part(1, "decision:0"))?;
    wait_for_text(&browser, DRAWN, "Plan: demote TiKV 1, 2, TiFlash 502, 503")?;

    // The plans that differ are in the sixth row, below the box of PD's decision.
    browser.focus("[data-world='1'] [data-target^='message:3:']")?;
    browser.press(DOWN)?;
    browser.press(ENTER)?;
    wait_for_text(&browser, CARD, "StoreHeartbeatResponse")?;
    wait_for_text(&browser, &format!("{CARD} strong"), "store_id:503")?;

    browser.focus("#why-message")?;
    browser.press(ESCAPE)?;
    browser.wait_for_count(CARD, 0)?;
    let is_back = "return document.activeElement.dataset.target?.startsWith('message:5:')";
    ensure!(browser.execute(is_back, &[])? == json!(true), "the focus has not returned");
    ensure_no_errors(&browser)
}

#[test]
fn a_frame_opens_on_the_messages_of_a_region() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../live.html?sequence=60")?;
    browser.click_at(".poster-cover .poster-start")?;
    wait_for_text(&browser, DRAWN, "Messages about Region 60")?;
    wait_for_text(&browser, DRAWN, "Append write")?;
    ensure_no_errors(&browser)
}
