//! From a topology or the form on "Check your cluster" to a failed zone in the playground.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::topologies::three_zones;

use crate::access::Axe;

const PAGE: &str = "../plan.html";

fn wait_for_text(browser: &Browser, text: &str) -> Result<()> {
    browser.wait_until(text, || {
        let shown = browser.execute("return document.body?.textContent ?? ''", &[])?;
        Ok(shown.as_str().is_some_and(|shown| shown.contains(text)))
    })
}

#[test]
fn a_zone_of_a_pasted_topology_fails_in_the_playground() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    // Without a second tab, the page opens the playground in its own.
    let paste = "window.open = () => null;
        const clipboardData = new DataTransfer();
        clipboardData.setData('text', arguments[0]);
        dispatchEvent(new ClipboardEvent('paste', { clipboardData }));";
    browser.execute(paste, &[json!(three_zones(2))])?;
    wait_for_text(&browser, "It survives the loss of any one zone.")?;

    browser.find("[data-try='group:1']")?.click()?;
    wait_for_text(&browser, "Fail zone b")?;
    browser.wait_for_rest()?;
    browser.find("#suggestion")?.click()?;
    wait_for_text(&browser, "Zone b failed")?;

    browser.test_id("open-share")?.click()?;
    browser.test_id("has-names").map(drop)
}

#[test]
fn the_form_answers_while_it_keeps_the_focus() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    browser.find("[data-do=describe]")?.click()?;
    wait_for_text(&browser, "It survives the loss of any one zone.")?;

    browser.find("[name=keeps_apart]")?.click()?;
    wait_for_text(&browser, "It survives the loss of any one machine.")?;
    ensure!(browser.execute("return document.activeElement.name", &[])? == "keeps_apart");

    let axe = Axe::load()?;
    for (width, height) in [(1280, 800), (390, 844)] {
        browser.resize(width, height)?;
        let excess = "return document.documentElement.scrollWidth - innerWidth";
        ensure!(browser.execute(excess, &[])?.as_i64() <= Some(0), "too wide for {width} px");
        axe.look(&browser, &format!("the form, {width} px"))?;
    }
    Ok(())
}
