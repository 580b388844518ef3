//! Walks through the playground, from the front page to the comparison of the bug with its fix.

use anyhow::Result;
use serde_json::json;
use view::Lang;

use crate::browser::Browser;
use crate::page::{text_of, wait_for_text};

/// The screens that the layout is made for: a desktop, a projector, a frame and a phone.
pub const SIZES: [(u32, u32); 4] = [(1440, 900), (1280, 720), (700, 420), (390, 844)];

/// The button with the suggested action.
pub const SUGGESTION: &str = "[data-testid=live] #suggestion";

/// Words of the three suggestions that lead to the bug.
pub const SUGGESTIONS: [&str; 3] = ["Fail zone dc1", "unsafe recovery", "TiFlash replica"];

/// Opens the front page, and waits until its cluster is live.
pub fn open(browser: &Browser) -> Result<()> {
    browser.visit("../")?;
    browser.find("[data-testid=live] svg.picture").map(drop)
}

/// Clicks "Do something else", which shows all controls and stays on the tour.
pub fn unfold(browser: &Browser) -> Result<()> {
    browser.click_at("[data-testid=live] .unfold")
}

/// Pauses the running clock.
pub fn pause(browser: &Browser) -> Result<()> {
    browser.click_at("[data-testid=play][aria-label=Pause]")?;
    browser.find("[data-testid=play][aria-label=Play]").map(drop)
}

/// Clicks the suggestion with these words, and skips to the end of the step that it begins.
pub fn take_step(browser: &Browser, words: &str) -> Result<()> {
    wait_for_text(browser, SUGGESTION, words)?;
    browser.click_at(SUGGESTION)?;
    // The button is read and clicked in one script, because the step may end in between.
    let skip = "const button = document.querySelector(arguments[0]);
        if (button.textContent === arguments[1]) button.click();";
    let label = Lang::En.text("tour-skip");
    browser.wait_until(format!("the end of the step {words:?}"), || {
        browser.execute(skip, &[json!(SUGGESTION), json!(label)])?;
        let next = text_of(browser, SUGGESTION)?;
        Ok(next != label && !next.contains(words))
    })
}

/// Takes the three steps of the first act, until both releases show their outcome.
pub fn skip_to_contrast(browser: &Browser) -> Result<()> {
    for words in SUGGESTIONS {
        take_step(browser, words)?;
    }
    browser.find("[data-world='1']")?;
    browser.wait_for_rest()
}

/// Takes all steps of the first act, so that the ending stands below the repaired cluster.
pub fn skip_to_ending(browser: &Browser) -> Result<()> {
    skip_to_contrast(browser)?;
    take_step(browser, "Repair the 8.5.2 cluster")?;
    browser.find(".tour-ending").map(drop)
}
