//! Going back and forth in time.

use anyhow::{Context, Result, ensure};
use tests::browser::Browser;
use tests::keys::{ESCAPE, RIGHT};
use tests::page::{ENTER, elapsed, open_story_end, pause_after, scrub, state, three_seconds};
use tests::page::{part, wait_for_text};
use tests::playground;

/// The clusters as drawn. The order of attributes depends on what was drawn before.
fn picture(browser: &Browser) -> Result<serde_json::Value> {
    let script = "return [...document.querySelectorAll('svg.picture *')].map(element => [
        element.tagName,
        element.childElementCount || element.textContent,
        ...[...element.attributes].map(({ name, value }) => `${name}=${value}`).sort(),
    ].join(' '))";
    browser.execute(script, &[])
}

#[test]
fn scrubbing_back_and_forth_finds_the_same_picture() -> Result<()> {
    let browser = Browser::blank()?;
    open_story_end(&browser)?;
    let length =
        browser.execute("return +document.querySelector('[data-testid=scrubber]').max", &[])?;
    let length = length.as_f64().context("the time line has a length")?;
    let places = [0.15, 0.4, 0.55, 0.8].map(|share| (length * share).round());
    let mut pictures = Vec::new();
    for place in places {
        scrub(&browser, place)?;
        pictures.push(picture(&browser)?);
    }
    for (at, place) in places.iter().enumerate().rev() {
        scrub(&browser, *place)?;
        ensure!(picture(&browser)? == pictures[at], "another picture at place {place}");
    }
    pictures.dedup();
    ensure!(pictures.len() == places.len(), "different moments have different pictures");
    Ok(())
}

/// Enters a command without letting time pass, and leaves the console.
fn command(browser: &Browser, line: &str) -> Result<()> {
    let input = browser.test_id("console-input")?;
    input.send_keys(line)?;
    pause_after(browser, || input.send_keys(ENTER))?;
    browser.execute("document.activeElement.blur()", &[]).map(drop)
}

#[test]
fn a_command_is_undone_and_done_again_by_buttons() -> Result<()> {
    let browser = Browser::open()?;
    three_seconds(&browser)?;
    let before = state(&browser)?;
    command(&browser, "stop store 6")?;
    let after = state(&browser)?;
    ensure!(before != after, "the command has changed nothing");
    browser.test_id("undo")?.click()?;
    ensure!(state(&browser)? == before, "not as it was before the command");
    browser.test_id("redo")?.click()?;
    ensure!(state(&browser)? == after, "not as it was after the command");
    Ok(())
}

#[test]
fn journey_saved_runs_a_reload_goes_on_with_the_run_or_starts_afresh() -> Result<()> {
    let browser = Browser::open()?;
    three_seconds(&browser)?;
    command(&browser, "stop store 6")?;
    let before = state(&browser)?;
    tests::page::reload(&browser)?;
    browser.test_id("notice")?;
    ensure!(state(&browser)? == before, "another run than before");
    browser.test_id("afresh")?.click()?;
    browser.wait_until("the beginning", || Ok(elapsed(&browser)? == "0"))?;
    ensure!(browser.count("[data-testid=notice]")? == 0, "the notice is still there");
    Ok(())
}

#[test]
fn keys_of_one_character_can_be_switched_off() -> Result<()> {
    let browser = Browser::open()?;
    browser.press('?')?;
    browser.test_id("shortcuts")?.click()?;
    browser.press(ESCAPE)?;
    browser.wait_until("a closed sheet", || Ok(browser.count("#keys-sheet[open]")? == 0))?;
    browser.execute("document.activeElement.blur()", &[])?;
    browser.press('.')?;
    ensure!(elapsed(&browser)? == "0", "a key that is off lets time pass");
    browser.press(RIGHT)?;
    browser.wait_until("an event after the beginning", || Ok(elapsed(&browser)? != "0"))
}

#[test]
fn an_outage_is_selected_by_its_length_and_by_enter_on_the_timeline() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    browser.click_at(&part(0, "switch:1"))?;
    browser.click_at(&part(0, "switch:2"))?;
    wait_for_text(&browser, "[data-testid=outage]", "so far")?;
    let place = "return document.querySelector('.outage-labels > span').offsetWidth";
    ensure!(browser.execute(place, &[])? != 0, "the length is not above its stretch");

    browser.test_id("scrubber")?.send_keys(ENTER)?;
    wait_for_text(&browser, "[data-testid=headline]", "Writes to Region 60 have been")?;
    browser.test_id("play")?.click()?;
    browser.wait_for_count("[data-testid=outage].on", 0)?;

    browser.click_at("[data-testid=outage]")?;
    browser.find("[data-testid=outage].on")?;
    wait_for_text(&browser, ".screen-sentence", "Times are simulated.")
}
