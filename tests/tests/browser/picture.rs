//! The picture in the lab: selection, an opened Region, and the table in its place.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::{ENTER, ESCAPE};
use tests::page::{
    DRAWN, click_in_menu, part, regions, reload, show_whole_clusters, wait_for_text,
};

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
fn the_table_is_remembered_and_a_stored_heatmap_opens_the_whole_cluster() -> Result<()> {
    let browser = Browser::open()?;
    click_in_menu(&browser, "tools", "show-as-table")?;
    reload(&browser)?;
    browser.wait_for_count("[data-testid=world-0] .twin:first-child tbody tr", 30)?;
    browser.test_id("show-as-picture")?.click()?;
    browser.wait_for_count(".twin", 0)?;

    browser.execute("localStorage.setItem('regionscope.form', 'heat')", &[])?;
    reload(&browser)?;
    browser.find("[data-touch='distance:cluster'][aria-pressed=true]")?;
    browser.wait_until("the picture's Regions", || Ok(regions(&browser, 0)? > 0))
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
