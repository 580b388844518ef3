//! The front page opens with few controls, and free play keeps few in sight. What opens over the
//! page leaves the picture and the keyboard's focus alone.

use anyhow::{Result, ensure};
use serde_json::Value;
use tests::keys::{ENTER, ESCAPE};
use tests::page::{MORE, choose_under_more, part, set_language, wait_for_text};
use tests::playground::{self, SUGGESTION};
use tests::{browser::Browser, engine::Engine};

use crate::opening::visit_poster;

/// A desktop, a laptop, two tablets and a phone.
const SIZES: [(u32, u32); 5] = [(1440, 900), (1280, 800), (1024, 768), (768, 1024), (390, 844)];

/// The labels of the visible controls, apart from those of the header, the sentence's terms and
/// the picture.
fn controls(browser: &Browser) -> Result<Vec<String>> {
    let script =
        "const all = document.querySelectorAll('.screen :is(a, button, input, select, summary)');
        return [...all]
            .filter(control => !control.closest('.picture-box, .explained-term'))
            .filter(control => control.checkVisibility({ visibilityProperty: true }))
            .map(control => control.innerText.trim() || control.ariaLabel);";
    Ok(serde_json::from_value(browser.execute(script, &[])?)?)
}

fn has_control(browser: &Browser, label: &str) -> Result<bool> {
    Ok(controls(browser)?.iter().any(|control| control == label))
}

/// The place and the size of the picture in the page.
fn picture_box(browser: &Browser) -> Result<Value> {
    let script =
        "const box = document.querySelector('.screen .picture-box').getBoundingClientRect();
        return [box.x, box.y + scrollY, box.width, box.height].map(Math.round);";
    browser.execute(script, &[])
}

/// A browser with an exact size, in which a test's script runs before the page's.
fn chromium() -> Result<Option<Browser>> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium takes each size exactly, and can hold the poster");
        return Ok(None);
    }
    Ok(Some(browser))
}

#[test]
fn the_first_click_brings_the_views_and_links_and_undo_does_not_hide_them() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    let basics = "New to TiKV? Start with the basics";
    let opening =
        ["Fail zone dc1", basics, "Do something else", "Share", "Lab", "Pause", "Timeline"];
    assert_eq!(controls(&browser)?, opening);
    for (tag, page) in [("zh-CN", "/zh/basics.html"), ("en", "/basics.html")] {
        set_language(&browser, tag)?;
        let path = browser.execute("return document.querySelector('.to-basics').pathname", &[])?;
        ensure!(path == page, "the link leads to {path}");
    }

    playground::take_step(&browser, playground::SUGGESTIONS[0])?;
    for label in ["Layers", "Key ranges", "Why?", "Undo"] {
        ensure!(has_control(&browser, label)?, "the first click does not bring {label}");
    }
    browser.click_at("[data-testid=undo]")?;
    wait_for_text(&browser, SUGGESTION, playground::SUGGESTIONS[0])?;
    ensure!(has_control(&browser, "Key ranges")? && !has_control(&browser, basics)?);
    Ok(())
}

#[test]
fn the_picture_does_not_move_at_the_first_click_on_the_poster() -> Result<()> {
    for page in ["../", "../zh/"] {
        for (width, height) in SIZES {
            let Some(browser) = chromium()? else { return Ok(()) };
            browser.resize(width, height)?;
            visit_poster(&browser, page)?;
            browser.without_waiting(|| {
                browser.find(".poster .to-basics")?;
                let (before, control_count) = (picture_box(&browser)?, controls(&browser)?.len());
                // The filled button, the two links, and the button for the other actions.
                ensure!(control_count == 4, "{:?}", controls(&browser)?);

                browser.click_at("#suggestion")?;
                browser.find("html[data-still]")?;

                let after = picture_box(&browser)?;
                ensure!(after == before, "{page} at {width} px: from {before} to {after}");
                // A phone has the tour's progress in the place of the views.
                let has_views = controls(&browser)?.len() > control_count;
                ensure!(has_views || width < 640, "{page} at {width} px has no views");
                Ok(())
            })?;
        }
    }
    Ok(())
}

#[test]
fn the_picture_does_not_move_at_any_first_click_on_the_live_page() -> Result<()> {
    for first_click in [SUGGESTION, "[data-testid=live] .unfold", &part(0, "switch:5")] {
        let Some(browser) = chromium()? else { return Ok(()) };
        let boxes = || -> Result<Vec<Value>> {
            let mut boxes = Vec::new();
            for (width, height) in SIZES.into_iter().rev() {
                browser.resize(width, height)?;
                boxes.push(picture_box(&browser)?);
            }
            Ok(boxes)
        };
        playground::open(&browser)?;
        let before = boxes()?;

        browser.click_at(first_click)?;
        browser.wait_for_count(".to-basics", 0)?;

        assert_eq!(boxes()?, before, "after {first_click}");
    }
    Ok(())
}

#[test]
fn free_play_has_at_most_17_controls() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    let ensure_few = || -> Result<()> {
        let controls = controls(&browser)?;
        ensure!(controls.len() <= 17, "{} controls: {controls:?}", controls.len());
        let actions = ["Fail something", "Unsafe recovery", "TiFlash replicas"];
        let views = ["One Region", "Key ranges", "Whole cluster", "Messages"];
        for label in actions.into_iter().chain(views).chain(["Why?", "Undo", "Share", "Timeline"]) {
            ensure!(controls.iter().any(|control| control == label), "no {label}: {controls:?}");
        }
        Ok(())
    };

    browser.click_at(&part(0, "switch:1"))?;
    ensure_few()?;
    browser.click_at(&part(0, "switch:2"))?;
    browser.click_at("[id='action:recovery']")?;
    browser.find("[data-world='1']")?;
    ensure_few()
}

#[test]
fn why_covers_nothing_of_the_picture() -> Result<()> {
    let is_clear = "const box = name => document.querySelector(name).getBoundingClientRect();
        const [picture, card] = [box('.picture-box'), box('.causes')];
        const isBeside = picture.right <= card.left || card.right <= picture.left;
        return card.bottom <= innerHeight + 1 && (isBeside || picture.bottom <= card.top);";
    let Some(browser) = chromium()? else { return Ok(()) };
    playground::open(&browser)?;
    playground::take_step(&browser, playground::SUGGESTIONS[0])?;
    browser.click_at("#why-sentence")?;
    for (width, height) in SIZES {
        browser.resize(width, height)?;
        browser.execute("scrollTo({ top: 0, behavior: 'instant' })", &[])?;
        ensure!(browser.execute(is_clear, &[])? == true, "it covers the picture at {width} px");
    }
    Ok(())
}

#[test]
fn escape_closes_the_branches_after_the_focused_button_has_gone() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    browser.click_at(&part(0, "switch:1"))?;
    browser.click_at("[data-testid=undo]")?;
    browser.click_at(&part(0, "switch:5"))?;

    // Show replaces itself with a tag, and Remove goes with its branch.
    for button in ["switch", "delete"] {
        choose_under_more(&browser, "history")?;
        browser.focus(&format!("[data-testid^='{button}-']"))?;
        browser.press(ENTER)?;
        ensure!(browser.count("#keys-sheet :focus")? == 1, "{button} loses the focus");

        browser.press(ESCAPE)?;
        ensure!(browser.count("#keys-sheet[open]")? == 0, "the dialog stays after {button}");
        browser.find(&format!("{MORE}:focus"))?;
    }
    Ok(())
}
