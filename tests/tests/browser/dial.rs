//! A story's dial: below the story, and as a slide.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::engine::Engine;
use tests::keys::{HOME, LEFT, PAGE_DOWN, PAGE_UP};
use tests::page::{ENTER, wait_for_text};

use crate::layout::SMALLEST_TEXT;
use crate::story::{NO_SIMULATION, open_notes, page_down_in_notes};

fn wait_for_large_value(browser: &Browser, value: &str) -> Result<()> {
    let script = "return [...document.querySelectorAll('#dial [data-box=end] text')]
        .some(text => text.textContent === arguments[0])";
    browser.wait_until(format!("a picture with {value}"), || {
        Ok(browser.execute(script, &[json!(value)])? == true)
    })
}

#[test]
fn marks_pictures_and_link_follow_the_slider_without_the_simulation() -> Result<()> {
    let browser = Browser::with_own_process()?;
    browser.visit("../incidents/pd-9624.html#dial")?;
    wait_for_large_value(&browser, "0%")?;
    browser.focus("#dial input")?;
    browser.press(HOME)?;
    wait_for_large_value(&browser, "100%")?;

    let spoken =
        browser.execute("return document.querySelector('#dial input').ariaValueText", &[])?;
    let expected = "1 ms. TiKV 8.5.2, with the bug: The bug appears in 0 of 5 runs";
    ensure!(spoken.as_str().is_some_and(|text| text.starts_with(expected)), "it says {spoken}");
    ensure!(browser.find("#dial th.chosen")?.text()? == "1 ms");
    // Only Chromium logs its requests.
    if browser.engine() == Engine::Chromium {
        ensure!(!browser.requests()?.iter().any(|url| url.ends_with(".wasm")));
    }

    // A click could miss the link while the page still scrolls smoothly to the dial.
    browser.find(".dial-play")?.send_keys(ENTER)?;
    let title = "Delay of the link to TiKV 3: 1 ms";
    browser.wait_until("the run in the lab", || {
        let script = "return document.body?.textContent.includes(arguments[0])";
        Ok(browser.execute(script, &[json!(title)])? == true)
    })
}

#[test]
fn a_frame_opens_on_the_dial_and_a_remote_gets_past_its_slider() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(640, 420)?;
    browser.visit("../embed/pd-9624.html?step=dial")?;
    browser.execute(NO_SIMULATION, &[])?;
    browser.find(".dialing [data-box=narrow] .picture")?;
    let over = "const dial = document.getElementById('dial');
        return [dial.scrollWidth - dial.clientWidth, dial.scrollHeight - dial.clientHeight]";
    let over = browser.execute(over, &[])?;
    ensure!(over == json!([0, 0]), "{over} px do not fit");
    let smallest = browser.execute(SMALLEST_TEXT, &[json!("#dial")])?;
    ensure!(smallest.as_f64() >= Some(13.0), "it has text of {smallest} px");

    browser.without_waiting(|| {
        browser.focus("#dial input")?;
        browser.press(LEFT)?;
        browser.press(PAGE_DOWN)?;
        browser.find(".ended:not(.dialing) .ending")?;
        browser.press(PAGE_UP)?;
        ensure!(browser.find(".dialing th.chosen")?.text()? == "1 s", "the remote turned the dial");
        browser.press(PAGE_UP)?;
        browser.find(".ended:not(.dialing) .ending > :nth-child(2):not([hidden])").map(drop)
    })
}

#[test]
fn the_notes_lead_the_stage_through_the_dial_and_past_it() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../embed/pd-9624.html#step-4")?;
    open_notes(&browser, "../incidents/pd-9624.html?notes#step-4")?;

    for _slide in ["cause", "fix", "dial"] {
        page_down_in_notes(&browser)?;
    }
    browser.find(".story.dialing")?;
    page_down_in_notes(&browser)?;
    wait_for_text(&browser, ".dialing th.chosen", "1 ms")?;
    for _ in 1..browser.count("#dial [scope=col]")? {
        page_down_in_notes(&browser)?;
    }
    browser.find(".ended:not(.dialing) .ending").map(drop)
}

#[test]
fn on_the_stage_a_remote_turns_the_dial_and_goes_on_from_a_clicked_value() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../incidents/pd-9624.html#step-4")?;
    browser.execute(NO_SIMULATION, &[])?;
    browser.without_waiting(|| {
        browser.find(".live .stage")?.click()?;
        browser.find(".on-stage:fullscreen")?;
        for _slide in ["cause", "fix", "dial"] {
            browser.press(PAGE_DOWN)?;
        }
        wait_for_large_value(&browser, "0%")?;
        browser.press(PAGE_DOWN)?;
        wait_for_large_value(&browser, "100%")?;
        ensure!(browser.find(".dialing th.chosen")?.text()? == "1 ms");

        browser.find(".dial-runs td:nth-child(3)")?.click()?;
        browser.press(PAGE_DOWN)?;
        browser.find(".dialing th.chosen:nth-child(4)").map(drop)
    })
}

#[test]
fn the_fragment_opens_the_dial_of_a_page_for_frames_also_in_a_frame() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../embed/pd-9624.html#dial")?;
    browser.find(".story.dialing")?;

    let add_frame = "document.body.append(Object.assign(document.createElement('iframe'),
        { id: 'plain', src: 'tikv-18440.html#dial' }))";
    browser.run(add_frame, &[])?;
    browser.within("#plain", || browser.find(".story.dialing").map(drop))
}
