//! Drives the live page for tests, benchmarks and screenshots, and reads what it shows.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use view::Lang;

use crate::browser::Browser;
use crate::keys;

/// The scenario's end.
const TWO_HOURS_MS: &str = "7200000";
/// The value of 1024 × in the list of speeds.
const FASTEST: &str = "7";

/// The switches of the first cluster, one for each store.
pub const STORES: &str = "[data-testid=live] [data-world='0'] [role=switch]";

/// The Enter key, as a text for `send_keys`.
pub const ENTER: &str = "\u{e007}";

/// Opens the lab, paused at the start of tikv-18440, and shows its tools.
pub fn open_lab(browser: &Browser) -> Result<()> {
    browser.visit("?incident=tikv-18440")?;
    show_tools(browser)?;
    browser.find("[data-testid=live] svg.picture").map(drop)
}

/// Shows the lab's further tools, and leaves the focus where it is.
pub fn show_tools(browser: &Browser) -> Result<()> {
    browser.test_id("tools")?;
    let open_all = "document.querySelectorAll('[data-testid^=lab-tool]:not(:checked)')
        .forEach(box => box.click())";
    browser.run(open_all, &[])?;
    browser.test_id("speed").map(drop)
}

/// Opens a dropdown, and clicks one of its items. Both are named by their `data-testid`.
pub fn click_in_menu(browser: &Browser, menu: &str, item: &str) -> Result<()> {
    browser.test_id(menu)?.click()?;
    browser.test_id(item)?.click()
}

/// The button of the action bar's menu More.
pub const MORE: &str = "[data-touch='action:more']";

/// Clicks the item of the open menu that has this text key as its label, in the page's language.
pub fn click_menu_item(browser: &Browser, label_key: &'static str) -> Result<()> {
    let find = "const labels = [...document.querySelectorAll('.menu-label')];
        return labels.find(label => arguments[0].includes(label.textContent))?.parentNode.id";
    browser.find("#menu")?;
    let labels = Lang::ALL.map(|lang| lang.text(label_key));
    let id = browser.execute(find, &[json!(labels)])?;
    let id = id.as_str().with_context(|| format!("the menu has no {labels:?}"))?;
    browser.click_at(&format!("#{id}"))
}

/// Chooses an item under More. On the tour, the actions are unfolded first.
pub fn choose_under_more(browser: &Browser, label_key: &'static str) -> Result<()> {
    let unfold = "[data-testid=live] .unfold";
    if browser.count(unfold)? > 0 {
        browser.click_at(unfold)?;
    }
    browser.click_at(MORE)?;
    click_menu_item(browser, label_key)
}

/// Shows both releases side by side, unless the visitor has asked for that already.
pub fn show_both_releases(browser: &Browser) -> Result<()> {
    choose_under_more(browser, "view-layers")?;
    if browser.count(".menu-group:last-child > [aria-checked=false]")? > 0 {
        click_menu_item(browser, "layer-both")?;
    }
    browser.press(keys::ESCAPE)?;
    browser.find("[data-world='1']").map(drop)
}

/// Chooses Start over, the last item under More, by keyboard.
pub fn start_over(browser: &Browser) -> Result<()> {
    browser.find(MORE)?.send_keys(ENTER)?;
    browser.press(keys::UP)?;
    browser.press(keys::ENTER)
}

/// Lets three seconds pass in the lab, by keyboard.
pub fn three_seconds(browser: &Browser) -> Result<()> {
    (0..3).try_for_each(|_| browser.press('.'))
}

/// Plays all steps as fast as the page can, to the scenario's end.
pub fn play_to_the_end(browser: &Browser) -> Result<()> {
    browser.type_all("speed", FASTEST)?;
    browser.test_id("play-all")?.click()?;
    browser.wait_until("the end of the story", || Ok(elapsed(browser)? == STORY_END_MS))?;
    // Play all stops with the last step. From there, it plays the rest of the run.
    browser.find("[data-testid=play][aria-label=Play]")?;
    browser.test_id("play-all")?.click()?;
    browser.wait_until("the end of the run", || Ok(elapsed(browser)? == TWO_HOURS_MS))
}

/// The end of the last step of tikv-18440, in milliseconds.
pub const STORY_END_MS: &str = "2175100";

/// Opens tikv-18440 after its last step. That draws few frames, and is much quicker than playing.
pub fn open_story_end(browser: &Browser) -> Result<()> {
    browser.visit(&format!("?incident=tikv-18440&rev=3&a=8.5.2&b=8.5.8&at={STORY_END_MS}"))?;
    browser.wait_until("the end of the story", || Ok(elapsed(browser)? == STORY_END_MS))?;
    show_tools(browser)
}

/// The moment shown, in milliseconds.
pub fn elapsed(browser: &Browser) -> Result<String> {
    let ms = browser.test_id("elapsed")?.attribute("data-ms")?;
    ms.context("the clock says which moment is shown")
}

/// Moves the timeline's handle to a position, as a finger would.
pub fn scrub(browser: &Browser, position: f64) -> Result<()> {
    let script = "const slider = document.querySelector('[data-testid=scrubber]');
        slider.value = arguments[0];
        slider.dispatchEvent(new Event('input', { bubbles: true }));";
    browser.run(script, &[json!(position)])
}

/// Opens an incident of the list.
pub fn open_incident(browser: &Browser, id: &str) -> Result<()> {
    browser.type_all("incident", id)
}

/// The fingerprints of both clusters, and the verdicts that are announced.
pub fn state(browser: &Browser) -> Result<Vec<Value>> {
    let parts = ["fingerprint-0", "fingerprint-1", "outcome"];
    parts.iter().map(|part| browser.test_id(part)?.property("textContent")).collect()
}

/// The selector of a part of a cluster's picture, such as `switch:5` or `region:30`.
pub fn part(cluster: usize, target: &str) -> String {
    format!("[data-testid=live] [data-world='{cluster}'] [data-target='{target}']")
}

/// Waits until the first cluster's switch of a store is on or off.
pub fn wait_for_switch(browser: &Browser, store: u64, is_on: bool) -> Result<()> {
    let switch = part(0, &format!("switch:{store}"));
    browser.find(&format!("{switch}[aria-checked={is_on}]")).map(drop)
}

/// The number of Regions that have a row in a cluster's picture. The name of a group's row begins
/// with their number.
pub fn regions(browser: &Browser, cluster: usize) -> Result<u64> {
    let script = "const rows = `[data-world='${arguments[0]}'] [data-target^='region:']`;
        return [...document.querySelectorAll(rows)]
            .reduce((sum, row) => sum + (parseInt(row.textContent) || 1), 0)";
    browser.execute(script, &[json!(cluster)])?.as_u64().context("a number of Regions")
}

/// The words that are drawn in the live scene.
pub const DRAWN: &str = "[data-testid=live] .p-shapes";

/// Chooses the whole cluster, with all releases side by side.
pub fn show_whole_clusters(browser: &Browser) -> Result<()> {
    browser.find("[data-testid=live] svg.picture")?;
    browser.click_at("[data-touch='distance:cluster']")?;
    show_both_releases(browser)
}

/// Errors if the page has logged an error.
pub fn ensure_no_errors(browser: &Browser) -> Result<()> {
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}

/// Presses the button of a preference, such as `theme` and `dark`, without opening the settings.
pub fn choose(browser: &Browser, preference: &str, value: &str) -> Result<()> {
    let button = format!("[data-testid='{preference}-{value}']");
    browser.find(&button)?;
    browser.run("document.querySelector(arguments[0]).click()", &[json!(button)])
}

/// Switches to `en` or `zh-CN`. The header offers only the language that is not shown.
pub fn set_language(browser: &Browser, tag: &str) -> Result<()> {
    let offered = browser.test_id("other-language")?.attribute("lang")?;
    if offered.as_deref() == Some(tag) {
        choose(browser, "other", "language")?;
    }
    browser.find(&format!("html[lang={tag}]")).map(drop)
}

/// Submits a line in the console.
pub fn enter(browser: &Browser, line: &str) -> Result<()> {
    browser.type_all("console-input", line)?;
    browser.test_id("console-input")?.send_keys(ENTER)
}

/// Performs an action that starts the paused clock, such as a successful command, and pauses again
/// before any simulated time has passed. Errors if the clock does not start.
pub fn pause_after(browser: &Browser, action: impl FnOnce() -> Result<()>) -> Result<()> {
    // The observer runs in the task that draws the Pause button, and so before the next frame.
    let watch = "const button = () => document.querySelector('[data-testid=play]');
        const playLabel = button().getAttribute('aria-label');
        window.hasPausedAgain = false;
        new MutationObserver((_, observer) => {
            if (button().getAttribute('aria-label') === playLabel) return;
            observer.disconnect();
            button().click();
            window.hasPausedAgain = true;
        }).observe(document, { subtree: true, childList: true, attributeFilter: ['aria-label'] });";
    browser.run(watch, &[])?;
    action()?;
    browser.wait_until("a start of the clock", || {
        Ok(browser.execute("return window.hasPausedAgain", &[])? == true)
    })?;
    browser.wait_for_rest()
}

/// Pauses the clock of an English page, unless it has already stopped by itself.
pub fn pause_if_playing(browser: &Browser) -> Result<()> {
    browser.run("document.querySelector('[data-testid=play][aria-label=Pause]')?.click()", &[])
}

/// Reloads the page, and waits for the new document.
pub fn reload(browser: &Browser) -> Result<()> {
    browser.act(|| browser.session().post("refresh", &json!({})).map(drop))
}

/// The text of the first element that matches a CSS selector, or nothing if there is none.
pub fn text_of(browser: &Browser, selector: &str) -> Result<String> {
    let script = "return document.querySelector(arguments[0])?.textContent ?? ''";
    Ok(serde_json::from_value(browser.execute(script, &[json!(selector)])?)?)
}

/// Waits until the first element that matches a CSS selector contains a text.
pub fn wait_for_text(browser: &Browser, selector: &str, text: &str) -> Result<()> {
    let mut shown = String::new();
    let waited = browser.wait_until(format!("{text:?} in {selector}"), || {
        shown = text_of(browser, selector)?;
        Ok(shown.contains(text))
    });
    waited.with_context(|| format!("the text is {shown:?}"))
}
