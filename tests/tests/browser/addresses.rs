//! Each address of an earlier release still leads to its page, picture or run.

use std::fs;

use anyhow::{Context, Result, ensure};
use tests::{browser::Browser, project};

use crate::page::elapsed;

#[test]
fn addresses_of_earlier_releases_still_open() -> Result<()> {
    let browser = Browser::blank("addresses")?;
    for (release, count) in [("55eb78a", 12), ("c5760fc", 201)] {
        let list = project::root().join("tests/compat").join(release).join("addresses.txt");
        let list = fs::read_to_string(list)?;
        ensure!(list.lines().count() == count, "{release} has other addresses");
        for address in list.lines() {
            open(&browser, address).with_context(|| format!("{release}: {address}"))?;
        }
    }
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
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
        browser.wait_until(id, || Ok(browser.test_id("incident")?.property("value")? == id))?;
    }
    // A cure plays on from its moment.
    if let Some(at) = value("at=").filter(|_| value("cure=").is_none()) {
        browser.wait_until(format!("the moment {at}"), || Ok(elapsed(browser)? == at))?;
    }
    if let Some(link) = value("v1.") {
        let saved = scenario::Saved::from_link(&format!("v1.{link}"));
        let saved = saved.ok().context("the link cannot be read")?;
        let at = saved.looked_at.unwrap_or(saved.record.until).0.to_string();
        browser.wait_until(format!("the moment {at}"), || Ok(elapsed(browser)? == at))?;
    }
    Ok(())
}
