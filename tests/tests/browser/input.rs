//! What people do, by mouse and by keyboard, and what they are told.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::ENTER;
use tests::page::wait_for_text;

#[test]
fn the_console_and_commands_in_prose_are_monospaced() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("console-input")?.send_keys(&format!("tiup cluster display{ENTER}"))?;
    wait_for_text(&browser, "[data-testid=console-output]", "Data Dir")?;

    let widths = "const output = document.querySelector('[data-testid=console-output]');
        const code = document.body.appendChild(document.createElement('code'));
        return [output, ...output.querySelectorAll('*'), code].map(parent => ['iiiii', 'MMMMM']
            .map(textContent => Object.assign(document.createElement('span'), { textContent }))
            .map(span => parent.appendChild(span).getBoundingClientRect().width))
            .filter(([narrow, wide]) => Math.abs(narrow - wide) > 0.5);";
    let unequal = browser.execute(widths, &[])?;
    ensure!(unequal == serde_json::json!([]), "five i and five M are {unequal} px wide");
    Ok(())
}

#[test]
fn the_picture_names_its_keys_while_the_keyboard_is_in_it() -> Result<()> {
    let browser = Browser::open()?;
    let is_shown =
        || browser.execute("return document.querySelector('.key-hint').offsetWidth > 0", &[]);
    ensure!(is_shown()? == false, "the hint is shown to everybody");
    browser.press(tests::keys::DOWN)?;
    browser.wait_until("the hint", || Ok(is_shown()? == true))
}

/// People do not wait until the page is at rest.
#[test]
fn a_line_that_is_typed_during_a_movement_arrives_whole() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    tests::page::open_lab(&browser)?;
    browser.focus("#console-input")?;
    // Each key changes the distance, and so begins a movement of every shape.
    let zoom = "window.moved = [];
        addEventListener('keydown', () => {
            moved.push(document.querySelector('[data-busy]') !== null);
            document.querySelector('[data-touch^=distance][aria-pressed=false]').click();
        });";
    browser.execute(zoom, &[])?;
    browser.test_id("console-input")?.send_keys(&format!("stop store 5{ENTER}"))?;
    wait_for_text(&browser, "[data-testid=last-answer]", "stop store 5")?;
    let were_moving = browser.execute("return moved.includes(true)", &[])?;
    ensure!(were_moving == true, "no key arrived during a movement");
    ensure!(browser.count("#console-input:focus")? == 1, "the console has lost the focus");
    Ok(())
}
