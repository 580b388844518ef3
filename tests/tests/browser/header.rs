//! The site's header stands in the same place on every page.

use anyhow::{Result, ensure};
use tests::browser::Browser;

/// The box of the site's name, and of each visible part of the navigation.
const BOXES: &str = "const parts = '.site-name, .site-menu, .site-header nav > *';
    return [...document.querySelectorAll(parts)].filter(part => part.checkVisibility())
        .map(part => part.getBoundingClientRect())
        .map(box => [box.x, box.y, box.width, box.height].map(Math.round))";

const OTHER_PAGES: [&str; 8] = [
    "course/",
    "course/?lesson=majority",
    "incidents/",
    "incidents/pd-6107.html",
    "plan.html",
    "lab/",
    "docs/",
    "404.html",
];

#[test]
fn no_page_moves_the_name_or_the_navigation() -> Result<()> {
    let browser = Browser::blank()?;
    for (width, height) in [(1700, 900), (600, 844)] {
        browser.resize(width, height)?;
        browser.visit("../")?;
        browser.test_id("live")?;
        let front = browser.execute(BOXES, &[])?;
        ensure!(front[1].is_array(), "the front page has no navigation: {front}");

        for page in OTHER_PAGES {
            browser.visit(&format!("../{page}"))?;
            let boxes = browser.execute(BOXES, &[])?;
            ensure!(boxes == front, "{page} at {width} px has {boxes}, and not {front}");
        }
    }
    Ok(())
}

#[test]
fn a_phones_menu_closes_when_it_has_switched_the_language() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(390, 844)?;
    browser.visit("../")?;
    browser.test_id("live")?;

    browser.find(".site-menu")?.click()?;
    browser.test_id("other-language")?.click()?;

    browser.find("html[lang^=zh]")?;
    ensure!(browser.count(".site-header nav:popover-open")? == 0, "the menu covers the headline");
    Ok(())
}
