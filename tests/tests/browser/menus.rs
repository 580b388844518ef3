//! Menus, the palette and the console's completion, by mouse and by keyboard.

use anyhow::{Context, Result, ensure};
use tests::browser::Browser;
use tests::keys::{DOWN, ENTER, ESCAPE, RIGHT, TAB};
use tests::page::{part, pause_after, wait_for_switch, wait_for_text};

/// A right click in the middle of the first element that matches, as the browser reports it.
const RIGHT_CLICK: &str = "
    const box = document.querySelector(arguments[0]).getBoundingClientRect();
    const [x, y] = [box.x + box.width / 2, box.y + Math.min(box.height / 2, 30)];
    const at = { clientX: x, clientY: y, button: 2, bubbles: true, cancelable: true };
    return !document.elementFromPoint(x, y).dispatchEvent(new MouseEvent('contextmenu', at));";

const PALETTE_KEY: &str = "
    const key = { key: 'k', ctrlKey: true, bubbles: true, cancelable: true };
    return !document.activeElement.dispatchEvent(new KeyboardEvent('keydown', key));";

fn type_keys(browser: &Browser, keys: &str) -> Result<()> {
    keys.chars().try_for_each(|key| browser.press(key))
}

fn focused(browser: &Browser) -> Result<String> {
    let class = "return document.activeElement.getAttribute('class') || document.activeElement.id";
    Ok(browser.execute(class, &[])?.as_str().unwrap_or_default().to_owned())
}

#[test]
fn right_click_on_a_store_stops_it_and_says_which_command_did() -> Result<()> {
    let browser = Browser::open()?;

    let taken = browser.execute(RIGHT_CLICK, &[part(0, "store:5").into()])?;
    browser.wait_for_rest()?;
    ensure!(taken == true, "the browser's own menu is not held back");
    let menu = browser.test_id("menu")?;
    ensure!(menu.text()?.contains("stop store 5"), "the command is not shown");
    browser.wait_until("the focus in the menu", || Ok(focused(&browser)?.starts_with("menu")))?;
    pause_after(&browser, || browser.press(ENTER))?;
    wait_for_switch(&browser, 5, false)?;
    ensure!(browser.count("[data-testid=menu]")? == 0, "the menu stays open");
    browser.test_id("drawer-console")?.click()?;
    ensure!(browser.test_id("last-answer")?.text()?.contains("stop store 5"));
    ensure!(browser.console_errors()?.is_empty());
    Ok(())
}

#[test]
fn keyboard_walks_the_picture_opens_a_menu_and_comes_back() -> Result<()> {
    let browser = Browser::blank()?;
    tests::playground::open(&browser)?;
    tests::playground::unfold(&browser)?;
    browser.click_at("[data-touch='distance:cluster']")?;
    browser.focus(&part(0, "region:30"))?;
    for (key, target) in [(RIGHT, "peer:30:1"), (RIGHT, "peer:30:2"), (DOWN, "peer:40:2")] {
        browser.press(key)?;
        browser.find(&format!("{}:focus", part(0, target)))?;
    }
    browser.press(ENTER)?;
    wait_for_text(&browser, "[data-testid=menu]", "remove-peer 40 2")?;
    ensure!(focused(&browser)?.starts_with("menu"), "the menu has not got the focus");
    browser.press(ESCAPE)?;
    browser.wait_until("the end of the menu", || Ok(browser.count("[data-testid=menu]")? == 0))?;
    browser.find(&format!("{}:focus", part(0, "peer:40:2"))).map(drop)
}

#[test]
fn the_focus_stays_where_it_was_moved_during_a_redraw() -> Result<()> {
    let browser = Browser::blank()?;
    tests::playground::open(&browser)?;
    browser.focus(&part(0, "switch:1"))?;
    // The running clock's attribute is set in the middle of each redraw.
    let walk = "const [set, next] = [Element.prototype.setAttribute, arguments[0]];
        window.redraws = 0;
        Element.prototype.setAttribute = function (name, value) {
            if (name === 'data-ms' && !redraws++) document.querySelector(next).focus();
            set.call(this, name, value);
        };";
    let next = part(0, "switch:2");
    browser.execute(walk, &[next.as_str().into()])?;
    browser
        .wait_until("two redraws", || Ok(browser.execute("return redraws > 1", &[])? == true))?;
    ensure!(browser.count(&format!("{next}:focus"))? == 1, "the focus was taken back");
    Ok(())
}

#[test]
fn palette_finds_a_command_asks_for_its_parameter_and_runs_it() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("tools")?;
    let taken = browser.execute(PALETTE_KEY, &[])?;
    ensure!(taken == true, "Ctrl+K is left to the browser");
    browser.test_id("palette-input")?;
    type_keys(&browser, "slow 6")?;
    browser.wait_until("the command", || {
        Ok(browser.test_id("palette")?.text()?.contains("slow disk of 6 by 200ms"))
    })?;
    browser.press(ENTER)?;
    let input = browser.test_id("palette-input")?;
    browser.wait_until("the line", || {
        Ok(input.property("value")?.as_str() == Some("slow disk of 6 by 200ms"))
    })?;
    // The parameter is selected: what is typed takes its place.
    type_keys(&browser, "1")?;
    browser.press(TAB)?;
    browser.wait_until("the completed span", || {
        Ok(input.property("value")?.as_str() == Some("slow disk of 6 by 1s "))
    })?;
    browser.press(ENTER)?;
    let answer = browser.test_id("last-answer")?.text()?;
    ensure!(answer.contains("slow disk of 6 by 1s"), "{answer}");
    ensure!(browser.console_errors()?.is_empty());
    Ok(())
}

#[test]
fn console_completes_what_exists_and_tab_still_leaves_it() -> Result<()> {
    let browser = Browser::open()?;
    let input = browser.test_id("console-input")?;
    input.send_keys("pd-ctl operator add transfer-l")?;
    browser.press(TAB)?;
    let value = || -> Result<String> {
        Ok(input.property("value")?.as_str().context("a value")?.to_owned())
    };
    browser.wait_until("the completed word", || {
        Ok(value()? == "pd-ctl operator add transfer-leader ")
    })?;
    ensure!(browser.test_id("offers")?.text()?.contains("REGION STORE"), "no help is shown");
    browser.press(ESCAPE)?;
    browser.press(TAB)?;
    let left =
        browser.execute("return document.activeElement.dataset.testid !== 'console-input'", &[])?;
    ensure!(left == true, "the focus is caught in the console");
    Ok(())
}
