//! The manual is reached from the header, fits a phone, and its figures come to life.

use anyhow::{Result, ensure};
use tests::page::ENTER;
use tests::{browser::Browser, engine::Engine};

use crate::access::Axe;

#[test]
fn a_figure_becomes_a_live_cluster_by_keyboard_and_returns() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../incidents/")?;
    browser.find(".site-header a[href$='docs/index.html']")?.click()?;
    browser.find("#manual-contents a[href$='playground.html']")?.click()?;
    browser.find("h1#the-playground-and-the-lab")?;
    let button = browser.find(".manual-figure > button")?;
    button.send_keys(ENTER)?;
    browser.within(".manual-figure iframe", || {
        browser.find("[data-mode=embed] [data-testid=live] svg.picture").map(drop)
    })?;
    button.send_keys(ENTER)?;
    browser.wait_for_count("iframe", 0)?;
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}

#[test]
fn pages_are_accessible_and_fit_their_window() -> Result<()> {
    let (browser, axe) = (Browser::blank()?, Axe::load()?);
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium's window takes each size exactly");
        return Ok(());
    }
    let overflow = "return document.documentElement.scrollWidth - arguments[0]";
    for (width, page) in [
        (1440, "docs/playground.html"),
        (390, "docs/limits.html?theme=dark"),
        (390, "zh/docs/diagnose.html"),
    ] {
        browser.resize(width, 844)?;
        browser.visit(&format!("../{page}"))?;
        axe.look(&browser, page)?;
        let excess = browser.execute(overflow, &[width.into()])?;
        ensure!(excess.as_i64() <= Some(0), "{page} is {excess} px too wide");
    }
    browser.tap(".manual > button")?;
    browser.tap("#manual-contents a[href$='input-files.html']")?;
    browser.find("article[lang=zh-CN] h1#input-files").map(drop)
}
