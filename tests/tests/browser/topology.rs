//! From a topology or the form on "Check your cluster" to a failed zone in the playground.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::keys::{DOWN, ENTER, RIGHT};
use tests::page::{ensure_no_errors, part, reload, text_of};
use tests::topologies::{three_zones, two_sites};

use crate::access::Axe;

const PAGE: &str = "../plan.html";
const SURVIVES_ZONE: &str = "TiKV and PD survive the loss of any one zone.";

fn wait_for_text(browser: &Browser, text: &str) -> Result<()> {
    browser.wait_until(text, || {
        let shown = browser.execute("return document.body?.textContent ?? ''", &[])?;
        Ok(shown.as_str().is_some_and(|shown| shown.contains(text)))
    })
}

fn paste(browser: &Browser, text: &str) -> Result<()> {
    let script = "const clipboardData = new DataTransfer();
        clipboardData.setData('text', arguments[0]);
        dispatchEvent(new ClipboardEvent('paste', { clipboardData }));";
    browser.execute(script, &[json!(text)]).map(drop)
}

/// The value of a field of the form.
fn value_of(browser: &Browser, name: &str) -> Result<serde_json::Value> {
    browser.execute("return document.getElementsByName(arguments[0])[0].value", &[json!(name)])
}

#[test]
fn a_zone_of_a_pasted_topology_fails_in_the_playground() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    // Without a second tab, the page opens the playground in its own.
    browser.execute("window.open = () => null", &[])?;
    paste(&browser, &three_zones(2))?;
    wait_for_text(&browser, SURVIVES_ZONE)?;

    browser.find("[data-try='group:1']")?.click()?;
    wait_for_text(&browser, "Fail zone b")?;
    browser.wait_for_rest()?;
    browser.find("#suggestion")?.click()?;
    wait_for_text(&browser, "Zone b failed")
}

#[test]
fn share_replaces_the_names_of_a_topology_until_they_are_kept() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    // Without a second tab, the page opens the playground in its own.
    browser.execute("window.open = () => null", &[])?;
    paste(&browser, &three_zones(2))?;
    browser.find("[data-try='group:1']")?.click()?;
    wait_for_text(&browser, "Fail zone b")?;
    browser.wait_for_rest()?;

    let shared = || -> Result<[String; 2]> {
        let script = "const { run, wide } = document.querySelector('.share-embed').dataset;
            return [run, wide];";
        let [link, poster]: [String; 2] = serde_json::from_value(browser.execute(script, &[])?)?;
        Ok([scenario::file_from_link(&link).ok().context("it is a link")?, poster])
    };
    browser.test_id("open-share")?.click()?;
    browser.find(".share-preview svg")?;
    for text in shared()? {
        ensure!(text.contains("tikv-1") && !text.contains("kv-a1"), "{text}");
    }

    browser.test_id("keep-names")?.click()?;
    reload(&browser)?;
    browser.test_id("open-share")?.click()?;
    for text in shared()? {
        ensure!(text.contains("kv-a1"), "{text}");
    }
    Ok(())
}

#[test]
fn a_pasted_topology_pages_its_user_and_has_its_debrief_on_the_map() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    browser.execute("window.open = () => null", &[])?;
    paste(&browser, &three_zones(4))?;
    wait_for_text(&browser, SURVIVES_ZONE)?;

    browser.find("[data-do=drill]")?.click()?;
    wait_for_text(&browser, "On call for your cluster")?;
    browser.wait_for_rest()?;
    browser.test_id("finish-drill")?.click()?;
    browser.test_id("debrief")?;
    let verdict = text_of(&browser, "[data-testid=debrief]")?;
    browser.find(&part(0, "store:12"))?;

    reload(&browser)?;
    tests::page::wait_for_text(&browser, "[data-testid=debrief]", &verdict)?;
    ensure_no_errors(&browser)
}

#[test]
fn the_keyboard_selects_a_cell_of_the_map_and_stops_a_store() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    browser.execute("window.open = () => null", &[])?;
    paste(&browser, &three_zones(4))?;
    wait_for_text(&browser, SURVIVES_ZONE)?;
    browser.find("[data-try='']")?.click()?;
    browser.find("#suggestion")?;
    browser.find(&part(0, "store:12"))?;
    browser.wait_for_rest()?;

    let focus = |selector: &str| {
        browser.run("document.querySelector(arguments[0]).focus()", &[json!(selector)])
    };
    focus("[data-target^='cell:0:']")?;
    browser.press(RIGHT)?;
    let focused = browser.execute("return document.activeElement.dataset.target", &[])?;
    let region = focused.as_str().and_then(|target| target.strip_prefix("cell:1:"));
    let region = region.with_context(|| format!("the focus is on {focused}"))?;
    browser.press(ENTER)?;
    browser.find(&part(0, &format!("region:{region}")))?;

    focus(&part(0, "store:1"))?;
    browser.press(DOWN)?;
    browser.press(ENTER)?;
    browser.find(&format!("{}[aria-checked=false]", part(0, "switch:1"))).map(drop)
}

#[test]
fn the_newest_topology_counts_and_survives_a_reload_with_its_settings() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    paste(&browser, &two_sites(2, 1))?;
    wait_for_text(&browser, "If site north fails")?;
    // With this many stores, the advice comes after the table.
    paste(&browser, &three_zones(21))?;
    wait_for_text(&browser, "With 5 replicas")?;

    browser.find(".helps [data-form=set]")?.click()?;
    wait_for_text(&browser, "was: Some rows unavailable")?;
    wait_for_text(&browser, "settings, changed from those in")?;
    ensure!(browser.execute("return document.activeElement.name", &[])? == "max-replicas");

    reload(&browser)?;
    wait_for_text(&browser, "was: Some rows unavailable")?;
    ensure!(value_of(&browser, "max-replicas")? == "5");

    browser.find("[data-do=remove][data-index='1']")?.click()?;
    wait_for_text(&browser, "If site north fails")
}

#[test]
fn the_form_answers_while_it_keeps_the_focus_and_survives_a_reload() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    browser.find("[data-do=describe]")?.click()?;
    wait_for_text(&browser, "TiKV, PD and TiFlash survive the loss of any one zone.")?;

    let clear_labels = "const field = document.getElementsByName('location-labels')[0];
        field.focus();
        field.value = '';
        field.dispatchEvent(new Event('input', { bubbles: true }));";
    browser.execute(clear_labels, &[])?;
    wait_for_text(&browser, "PD ignores the label")?;
    ensure!(browser.execute("return document.activeElement.name", &[])? == "location-labels");

    reload(&browser)?;
    wait_for_text(&browser, "PD ignores the label")?;
    ensure!(value_of(&browser, "location-labels")? == "");

    let axe = Axe::load()?;
    for (width, height) in [(1280, 800), (390, 844)] {
        browser.resize(width, height)?;
        let excess = "return document.documentElement.scrollWidth - innerWidth";
        ensure!(browser.execute(excess, &[])?.as_i64() <= Some(0), "too wide for {width} px");
        axe.look(&browser, &format!("the form, {width} px"))?;
    }
    Ok(())
}
