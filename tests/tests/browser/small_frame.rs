//! A story in the smallest frames, which show one release at a time.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::keys::PAGE_DOWN;
use tests::page::{ENTER, STORY_END_MS};

use crate::layout::SMALLEST_TEXT;
use crate::story::NO_SIMULATION;

/// Whether the step's title, one picture and Next follow each other within the frame.
const FITS: &str = "const page = document.documentElement;
    const boxes = [...document.querySelectorAll('.now h2, .now .scene, .steps .go')]
        .filter(part => part.checkVisibility()).map(part => part.getBoundingClientRect())
        .sort((a, b) => a.top - b.top);
    return boxes.length === 3 && page.scrollWidth <= innerWidth && page.scrollHeight <= innerHeight
        && boxes.every((box, at) => box.bottom <= (boxes[at + 1]?.top ?? innerHeight));";

#[test]
fn each_step_fits_the_smallest_frame() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(320, 420)?;
    // The second story has the longest label.
    for page in ["zh/embed/tikv-18440", "embed/pd-10924"] {
        browser.visit(&format!("../{page}.html?step=1"))?;
        browser.find(".live")?;
        browser.execute(NO_SIMULATION, &[])?;
        for step in 1..=browser.count(".step:has(.doors)")? {
            ensure!(browser.execute(FITS, &[])? == true, "{page}, step {step} does not fit");
            let smallest = browser.execute(SMALLEST_TEXT, &[json!(".story")])?;
            ensure!(smallest.as_f64() >= Some(13.0), "{page}, step {step}: text of {smallest} px");
            browser.without_waiting(|| browser.press(PAGE_DOWN))?;
        }
    }
    Ok(())
}

#[test]
fn a_live_frame_that_shows_one_release_has_both_values_in_its_switch() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(390, 420)?;
    browser
        .visit(&format!("?embed=1&incident=tikv-18440&rev=3&a=8.5.2&b=8.5.8&at={STORY_END_MS}"))?;
    for (side, value) in [(0, "0%"), (1, "100%")] {
        let tab = format!("[data-testid=side-{side}] strong");
        browser.wait_until(format!("the value {value} in {tab}"), || {
            Ok(browser.find(&tab)?.text()? == value)
        })?;
    }
    Ok(())
}

#[test]
fn the_reader_switches_the_release_unfolds_the_sentence_and_goes_on_live() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(320, 420)?;
    browser.visit("../embed/pd-10924.html?step=3")?;
    let shown = "const seen = all => [...document.querySelectorAll(all)]
            .filter(one => one.checkVisibility());
        const clusters = seen('.now [data-world], [data-testid=live] [data-world]');
        return [clusters.map(one => one.dataset.world), seen('.now .say').length];";
    browser.find(".live .now .release-switch [value='0'][aria-pressed=true]")?;
    ensure!(browser.execute(shown, &[])? == json!([["0"], 0]), "it opens on the bug, folded");
    let tabs = "return [...document.querySelectorAll('.now .release-switch button')]
        .map(tab => [tab.firstChild.textContent, tab.querySelector('strong').innerText,
            tab.dataset.grade, tab.scrollWidth - tab.clientWidth])";
    let tabs = browser.execute(tabs, &[])?;
    let expected = json!([["8.5.8", "0%", "broken", 0], ["Master branch", "100%", "good", 0]]);
    ensure!(tabs == expected, "the tabs are {tabs}");

    browser.find(".now .release-switch [value='1']")?.send_keys(ENTER)?;
    browser.find(".now .unfold")?.send_keys(ENTER)?;
    ensure!(browser.execute(shown, &[])? == json!([["1"], 1]), "the fix and the sentence show");
    ensure!(browser.execute(FITS, &[])? == true, "the unfolded step does not fit");

    browser.find(".now .to-live")?.click()?;
    browser.find("[data-detour=shown]")?;
    for side in [1, 0] {
        browser.find(&format!(".now .release-switch [value='{side}']"))?.click()?;
        browser.within(".detour-frame", || {
            browser.wait_until(format!("only cluster {side}"), || {
                Ok(browser.execute(shown, &[])?[0] == json!([side.to_string()]))
            })
        })?;
    }
    Ok(())
}
