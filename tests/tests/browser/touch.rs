//! The lab on a phone: a tap or a long press opens a menu, and the time line follows a finger.

use anyhow::{Result, ensure};
use tests::page::{elapsed, ensure_no_errors, part, wait_for_switch, wait_for_text};
use tests::{browser::Browser, engine::Engine};

/// A phone without a page; none where the driver has no fingers.
pub(crate) fn phone() -> Result<Option<Browser>> {
    let browser = Browser::blank()?;
    if browser.engine() == Engine::WebKit {
        eprintln!("left out: WebKit's driver has no fingers");
        return Ok(None);
    }
    browser.resize(390, 844)?;
    Ok(Some(browser))
}

#[test]
fn a_tap_and_a_long_press_open_the_menu_of_a_store() -> Result<()> {
    let Some(browser) = phone()? else { return Ok(()) };
    browser.visit("")?;
    browser.test_id("live")?;
    for (store, is_long) in [(1, false), (5, true)] {
        if is_long {
            browser.long_press(&part(0, &format!("switch:{store}")), ".menu-item")?;
        } else {
            browser.tap(&part(0, &format!("store:{store}")))?;
        }
        wait_for_text(&browser, ".menu-item", &format!("stop store {store}"))?;
        // The finger that opened the menu has neither chosen an item nor flipped the switch.
        wait_for_switch(&browser, store, true)?;
        browser.tap(".menu-item")?;
        wait_for_switch(&browser, store, false)?;
    }
    ensure_no_errors(&browser)
}

/// The other tests rely on this, because some buttons ignore the second click of a double tap.
#[test]
fn taps_in_a_row_are_single_taps() -> Result<()> {
    let Some(browser) = phone()? else { return Ok(()) };
    browser.go("data:text/html,<meta name=viewport content=width=device-width><button>Tap")?;
    let record = "window.counts = []; onclick = event => counts.push(event.detail)";
    browser.execute(record, &[])?;

    for _ in 0..3 {
        browser.tap("button")?;
    }

    browser
        .wait_until("a third click", || Ok(browser.execute("return counts.length", &[])? == 3))?;
    let counts = browser.execute("return counts", &[])?;
    ensure!(counts == serde_json::json!([1, 1, 1]), "the click counts are {counts}");
    Ok(())
}

/// Firefox sends no click at the end of a long press. The next click is then the visitor's own.
#[test]
fn the_first_tap_counts_after_a_long_press_that_ends_without_a_click() -> Result<()> {
    let Some(browser) = phone()? else { return Ok(()) };
    browser.visit("")?;
    browser.test_id("live")?;
    let (x, y) = browser.center(&part(0, "switch:5"))?;
    let press = "const [clientX, clientY] = arguments;
        const finger = { clientX, clientY, pointerType: 'touch', bubbles: true };
        document.elementFromPoint(clientX, clientY)
            .dispatchEvent(new PointerEvent('pointerdown', finger));";
    browser.run(press, &[x.round().into(), y.round().into()])?;
    wait_for_text(&browser, ".menu-item", "stop store 5")?;

    browser.tap(".menu-item")?;

    wait_for_switch(&browser, 5, false)
}

#[test]
fn a_finger_moves_along_the_time_line_and_opens_the_layers() -> Result<()> {
    let Some(browser) = phone()? else { return Ok(()) };
    browser.visit("?incident=tikv-18440&rev=3&at=20000")?;
    let shown = || -> Result<u64> { Ok(elapsed(&browser)?.parse()?) };
    browser.wait_until("twenty seconds", || Ok(shown()? == 20_000))?;
    browser.tap("[data-testid=scrubber]")?;
    // Quiet stretches are drawn short: the middle of the line is some moment in between.
    browser.wait_until("a moment in between", || Ok((1_000..19_000).contains(&shown()?)))?;
    browser.tap("[data-touch=suggestion]")?;
    browser.wait_until("the newest moment", || Ok(shown()? == 20_000))?;
    browser.tap(tests::page::MORE)?;
    tests::page::click_menu_item(&browser, "view-layers")?;
    browser.tap("#menu-item-3[aria-checked=false]")?;
    browser.find("#menu-item-3[aria-checked=true]")?;
    let fits = "return document.documentElement.scrollWidth <= innerWidth";
    ensure!(browser.execute(fits, &[])? == true, "the page is wider than the phone");
    Ok(())
}
