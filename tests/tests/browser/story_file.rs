//! A story that is saved as one HTML file in the browser, and read from the disk.

use std::fs;

use anyhow::{Context, Result, anyhow, ensure};
use tests::browser::Browser;
use tests::keys::{LEFT, PAGE_DOWN, RIGHT};
use tests::page::{reload, wait_for_text};

use crate::course::id;

const STORY: &str = "scenario two-stores
title en Two stores <b>fail
releases 8.5.8
store 1,2,3 tikv
table pay.ledger

step
    load all 1/s
    wait 20s

step
title en Writes stop
look all on 1,2
    stop store 1,2
    wait 40s

step
title en Writes work again
look all on 1,2
    start store 1,2
    wait 40s
";

/// Opens the story in the editor, and its menu of ways to share.
fn open_share_menu(browser: &Browser) -> Result<()> {
    let link = scenario::file_to_link(STORY).map_err(|error| anyhow!(error.text().en))?;
    browser.visit(&format!("../course/?page=write#{link}"))?;
    browser.test_id("share-story")?.click()
}

/// Clicks a button, and returns the text of the download that it starts.
fn download_of(browser: &Browser, button: &str) -> Result<String> {
    let intercept = "window.saved = new Promise(done => {
            URL.createObjectURL = blob => { done(blob.text()); return ''; };
        });
        HTMLAnchorElement.prototype.click = () => {};";
    browser.execute(intercept, &[])?;
    browser.find(button)?.click()?;
    let text = browser.execute("return saved", &[])?;
    Ok(text.as_str().context("nothing was saved")?.to_owned())
}

#[test]
fn the_file_plays_with_a_remote_shows_the_outage_and_keeps_its_step() -> Result<()> {
    let browser = Browser::blank()?;
    open_share_menu(&browser)?;
    let html = download_of(&browser, &id("save-story-html"))?;
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("story.html");
    fs::write(&file, html)?;

    browser.go(&format!("file://{}", file.display()))?;
    wait_for_text(&browser, &id("headline"), "Two stores <b>fail")?;
    ensure!(browser.title()? == "Two stores <b>fail · RegionScope");
    browser.press(PAGE_DOWN)?;
    wait_for_text(&browser, &id("outage"), "so far")?;
    wait_for_text(&browser, "#suggestion", "Next")?;
    browser.press(RIGHT)?;
    wait_for_text(&browser, "#suggestion", "Start over")?;

    reload(&browser)?;
    wait_for_text(&browser, &id("headline"), "Writes work again")?;
    browser.press(LEFT)?;
    wait_for_text(&browser, &id("headline"), "Writes stop")
}

#[test]
fn the_embed_dialog_warns_of_its_local_address_and_needs_no_picture() -> Result<()> {
    let browser = Browser::blank()?;
    open_share_menu(&browser)?;
    browser.test_id("embed-story")?.click()?;

    wait_for_text(&browser, ".embed-local", "works only on this computer")?;
    let html = download_of(&browser, ".embed-local button")?;
    ensure!(html.contains("data-run=\"v") && html.contains("packed-lab"), "it has no story");

    browser.find(".embed-dialog [name=poster]")?.click()?;
    browser.within(".embed-dialog iframe[src*='embed=1']", || {
        wait_for_text(&browser, &id("headline"), "Two stores <b>fail")
    })
}
