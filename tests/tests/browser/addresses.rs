//! The addresses of earlier releases still lead to their pages, figures and runs.

use std::fs;

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::page::{elapsed, reload, text_of};
use tests::{browser::Browser, engine::Engine, project};

#[test]
fn addresses_of_earlier_releases_still_open() -> Result<()> {
    let browser = Browser::blank()?;
    for (release, count) in [("55eb78a", 12), ("c5760fc", 201)] {
        let list = project::root().join("tests/compat").join(release).join("addresses.txt");
        let list = fs::read_to_string(list)?;
        ensure!(list.lines().count() == count, "{release} has other addresses");
        // 0.15.0 has removed the copies of the lab's icons and card in the site's root.
        let is_removed = |address: &str| address.starts_with("icon") || address == "card.png";
        for address in list.lines().filter(|address| !is_removed(address)) {
            open(&browser, address).with_context(|| format!("{release}: {address}"))?;
        }
    }
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}

#[test]
fn a_chinese_browser_gets_the_chinese_front_page_until_english_is_chosen() -> Result<()> {
    if Engine::from_environment()? != Engine::Chromium {
        eprintln!("left out: only Chromium's language can be changed");
        return Ok(());
    }
    let browser = Browser::blank()?;
    let chinese = json!({ "userAgent": "Chromium", "acceptLanguage": "zh-CN" });
    browser.devtools("Emulation.setUserAgentOverride", &chinese)?;
    browser.visit("../")?;
    browser.find("[data-lang=zh] [data-testid=other-language]")?.click()?;
    browser.find("html[lang=en]")?;
    reload(&browser)?;
    browser.find("[data-lang=en] [data-testid=live]").map(drop)
}

fn open(browser: &Browser, address: &str) -> Result<()> {
    let mut parts = address.split(['?', '&', '#']);
    let file = project::root().join("dist").join(parts.next().unwrap_or_default());
    ensure!(file.is_file() || file.join("index.html").is_file(), "there is no such file");
    let parts: Vec<&str> = parts.collect();
    if parts.is_empty() {
        return Ok(());
    }
    let value = |name: &str| parts.iter().find_map(|part| part.strip_prefix(name));
    browser.go("about:blank")?;
    browser.visit(&format!("../{address}"))?;
    if let Some(lang) = value("lang=") {
        browser.find(&format!("html[lang^={lang}]"))?;
    }
    if let Some(step) = value("step=").or(value("step-")) {
        browser.find(&format!(".live .now #step-{step}"))?;
    }
    if let Some(id) = value("incident=") {
        // An earlier revision is listed under the title that it had.
        let earlier = scenario::revision::load(id, 1).map(|earlier| earlier.title.en);
        browser.wait_until(id, || {
            let chosen = text_of(browser, "[data-testid=incident] option:checked")?;
            Ok(browser.test_id("incident")?.property("value")? == id || Some(chosen) == earlier)
        })?;
    }
    // A cure plays on from its moment.
    if let Some(at) = value("at=").filter(|_| value("cure=").is_none()) {
        browser.wait_until(format!("the moment {at}"), || Ok(elapsed(browser)? == at))?;
    }
    if let Some(link) = value("v1.") {
        let saved = scenario::SavedRun::from_link(&format!("v1.{link}"));
        let saved = saved.ok().context("the link cannot be read")?;
        let at = saved.viewed_at.unwrap_or(saved.record.until).0.to_string();
        browser.wait_until(format!("the moment {at}"), || Ok(elapsed(browser)? == at))?;
    }
    Ok(())
}
