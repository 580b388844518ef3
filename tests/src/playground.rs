//! The way through the playground, from the front page to the bug beside its fix.

use anyhow::Result;
use serde_json::json;

use crate::browser::Browser;
use crate::page::wait_for_text;

/// The screens that the layout is made for: a desktop, a projector, a frame and a phone.
pub const SIZES: [(u32, u32); 4] = [(1440, 900), (1280, 720), (700, 420), (390, 844)];

/// The button with the suggested action.
pub const SUGGESTION: &str = "[data-testid=live] #suggestion";

/// Words of the three suggestions that lead to the bug.
pub const SUGGESTIONS: [&str; 3] = ["Fail zone dc1", "unsafe recovery", "TiFlash replica"];

/// The table `stock` in the fixed release.
pub const FIXED_STOCK: &str = "#world-1 [data-target='table:106']";

/// Opens the front page, and waits until its cluster is live.
pub fn open(browser: &Browser) -> Result<()> {
    browser.visit("../")?;
    browser.find("[data-testid=live] svg.picture").map(drop)
}

/// Pauses the running clock.
pub fn pause(browser: &Browser) -> Result<()> {
    browser.click_at("[data-testid=play][aria-label=Pause]")?;
    browser.find("[data-testid=play][aria-label=Play]").map(drop)
}

/// Follows the suggestions and skips each wait, until both releases show their outcome.
pub fn skip_to_contrast(browser: &Browser) -> Result<()> {
    let skip = "const [selector, words] = arguments;
        if (document.querySelector(selector)?.textContent.includes(words)) return true;
        document.querySelector('[data-testid=skip]')?.click();";
    let skip_until = |selector: &str, words: &str| {
        browser.wait_until(format!("{words:?} in {selector}"), || {
            Ok(browser.execute(skip, &[json!(selector), json!(words)])? == true)
        })
    };
    for words in SUGGESTIONS {
        skip_until(SUGGESTION, words)?;
        browser.click_at(SUGGESTION)?;
        browser.settle()?;
    }
    skip_until("[data-testid=headline]", "never gets")?;
    skip_until(FIXED_STOCK, "100%")?;
    wait_for_text(browser, "[data-testid=headline-0]", "dead learners")
}
