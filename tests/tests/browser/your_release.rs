//! The field "Your release", on the list of incidents and on an incident's page.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::page::{ensure_no_errors, reload, wait_for_text};

const ANSWER: &str = ".by-release [role=status]";

#[test]
fn the_typed_release_marks_the_list_and_is_remembered_on_an_incidents_page() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../incidents/index.html?release=99.0.0")?;
    wait_for_text(&browser, ANSWER, "Not known: there are no simulated results for 99.0.0.")?;
    browser.wait_for_count("b.not-known", 16)?;

    browser.run("document.getElementById('your-release').select()", &[])?;
    browser.find("#your-release")?.send_keys("v7.5")?;
    wait_for_text(&browser, ANSWER, "Type a whole version number")?;
    browser.find("#your-release")?.send_keys(".6")?;
    wait_for_text(&browser, ANSWER, "7.5.6 is affected by 10 of these 16 incidents.")?;
    browser.wait_for_count("b.affected", 10)?;
    reload(&browser)?;
    wait_for_text(&browser, ANSWER, "7.5.6 is affected")?;

    browser.visit("../incidents/tikv-18440.html")?;
    wait_for_text(
        &browser,
        ANSWER,
        "7.5.6 is affected: in the simulation, a TiFlash replica is missing",
    )?;
    browser.find("#releases [role=status] a[href$='tikv-18197.html']")?;
    let modules = "return performance.getEntriesByType('resource')
        .filter(entry => entry.name.endsWith('.wasm')).length";
    ensure!(browser.execute(modules, &[])? == 0, "the answer has loaded the simulation");
    ensure_no_errors(&browser)
}
