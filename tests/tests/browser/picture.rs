//! The picture in the lab: selection, an opened Region, the filter and the heatmap.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::{ENTER, ESCAPE, RIGHT};
use tests::page::{DRAWN, part, regions, reload, show_whole_clusters, wait_for_text};

/// The button of the close distance, while that is shown.
const CLOSE_BY: &str = "[data-touch='distance:region'][aria-pressed=true]";

#[test]
fn a_store_a_peer_and_a_region_are_selected_in_both_clusters() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("")?;
    show_whole_clusters(&browser)?;
    for (target, command) in
        [("store:502", "restart store 502"), ("peer:60:502", "remove-peer 60 502")]
    {
        browser.click_at(&part(1, target))?;
        browser.wait_for_count(&format!("[data-target='{target}'] .p-selected"), 2)?;
        wait_for_text(&browser, "[data-testid=menu]", command)?;
        browser.press(ESCAPE)?;
        browser.wait_for_count("[data-testid=menu]", 0)?;
    }
    browser.click_at(&part(0, "region:60"))?;
    browser.find(CLOSE_BY)?;
    wait_for_text(&browser, DRAWN, "Region 60")?;
    browser.press(ESCAPE)?;
    browser.wait_for_count(&format!("{CLOSE_BY}, .p-selected"), 0)?;

    // The Region is drawn elsewhere from close by, and the focus has to stay in the picture.
    let region = part(0, "region:60");
    browser.focus(&region)?;
    browser.press(ENTER)?;
    browser.find(CLOSE_BY)?;
    browser.find("svg.picture [data-target]:focus").map(drop)
}

#[test]
fn filter_folds_the_rows_and_says_how_many_there_are() -> Result<()> {
    let browser = Browser::open()?;
    let (all, drawn) = (30, regions(&browser, 0)?);
    browser.press('/')?;
    for key in "stock".chars() {
        browser.press(key)?;
    }
    let said = || browser.test_id("filter-said")?.text();
    browser.wait_until("a count", || Ok(said()?.contains(&format!("of {all}"))))?;
    browser.wait_until("fewer rows", || Ok(regions(&browser, 0)? < drawn))?;
    let found = regions(&browser, 0)?;
    ensure!(found > 0, "no row is left");
    ensure!(said()?.starts_with(&format!("{found} ")), "{}", said()?);
    for key in " deda".chars() {
        browser.press(key)?;
    }
    browser.wait_until("what would be right", || Ok(said()?.contains("Try dead")))?;
    browser.press(ESCAPE)?;
    browser.wait_until("all rows again", || Ok(regions(&browser, 0)? == drawn))
}

#[test]
fn the_heatmap_is_walked_by_keys_and_remembered() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("form-heat")?.click()?;
    reload(&browser)?;
    browser.focus("#heat-0")?;
    browser.press(RIGHT)?;
    browser.press(ENTER)?;
    browser
        .wait_until("a region", || Ok(browser.count(".heat-cursor[aria-selected='true']")? >= 1))?;
    // But for the names, which only cells as few and as large as these have.
    let named = browser.count("#heat-0 .heat-name, #heat-0 .heat-name *")?;
    ensure!(browser.count("#heat-0 *")? < 60 + named, "cells of a kind are one element");
    ensure!(browser.count("#heat-0 .heat-name")? == 30, "each of so few cells has its name");
    Ok(())
}

/// With `*` after `:has()`, Chromium styles the whole page again whenever a shape is added to the
/// picture, even if the rule matches nothing.
#[test]
fn no_style_rule_selects_every_element_after_has() -> Result<()> {
    let browser = Browser::open()?;
    let selectors_of_page = "const selectors = (parent, outer) =>
            [...parent.cssRules ?? []].flatMap(rule => {
                const selector = `${outer} ${rule.selectorText ?? ''}`.trim();
                return [selector, ...selectors(rule, selector)];
            });
        return [...document.styleSheets].flatMap(sheet => selectors(sheet, ''));";
    let selectors = browser.execute(selectors_of_page, &[])?;
    let mut selectors: Vec<String> = serde_json::from_value(selectors)?;

    selectors.retain(|selector| selector.contains(":has("));
    ensure!(!selectors.is_empty(), "the style sheets were not read");
    for selector in selectors {
        ensure!(!selector.ends_with('*') && !selector.contains("*,"), "`*` in {selector}");
    }
    Ok(())
}
