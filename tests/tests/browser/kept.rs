//! A run that is begun anew and a setting are kept, and the forms build a cluster.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::keys::{ENTER, ESCAPE};
use tests::page::{STORES, elapsed, ensure_no_errors, open_incident, reload, state, three_seconds};

#[test]
fn run_that_is_begun_anew_stays_as_a_branch() -> Result<()> {
    let browser = Browser::open()?;
    three_seconds(&browser)?;
    let before = state(&browser)?;
    tests::page::start_over(&browser)?;
    browser.wait_until("the beginning", || Ok(elapsed(&browser)? == "0"))?;
    browser.test_id("branch-1")?.click()?;
    browser.wait_until("the run as it was left", || Ok(state(&browser)? == before))
}

#[test]
fn cluster_is_built_by_forms_that_come_to_commands() -> Result<()> {
    let browser = Browser::open()?;
    open_incident(&browser, "own-cluster")?;
    browser.wait_for_count(STORES, 4)?;
    browser.test_id("tools")?.click()?;
    browser.test_id("open-build")?.click()?;
    browser.type_all("store-zone", "z9")?;
    let line = "return document.querySelector('[data-testid=build-store] code').textContent";
    browser.wait_until("the line", || {
        Ok(browser.execute(line, &[])? == "add store 5 tikv zone z9 address 10.0.9.1:20160")
    })?;
    browser.test_id("do-store")?.click()?;
    browser.wait_for_count(STORES, 5)?;
    let printed = browser.test_id("last-answer")?.text()?;
    ensure!(printed.contains("add store 5 tikv zone z9"), "{printed}");
    ensure!(browser.count("#keys-sheet[open]")? == 0, "the sheet stays open");
    ensure_no_errors(&browser)
}

/// How many rows of the first cluster's table belong to the table of this name.
const REGIONS_OF: &str = "return [...document.querySelectorAll('[data-testid=world-0] tbody tr')]
    .filter(row => row.cells[1].textContent === arguments[0]).length";

/// Opens the forms, gives what is to be given, and submits the form of this name by keyboard.
fn submit(browser: &Browser, form: &str, given: &[(&str, &str)]) -> Result<()> {
    browser.test_id("tools")?.click()?;
    browser.test_id("open-build")?.click()?;
    browser.test_id(&format!("build-{form}"))?;
    for (field, value) in given {
        browser.type_all(&format!("{form}-{field}"), value)?;
    }
    browser.focus(&format!("[data-testid=do-{form}]"))?;
    browser.press(ENTER)?;
    browser.wait_until("a sheet that is closed", || Ok(browser.count("#keys-sheet[open]")? == 0))
}

#[test]
fn tables_are_created_split_replicated_and_dropped_by_forms() -> Result<()> {
    let browser = Browser::open()?;
    open_incident(&browser, "own-cluster")?;
    browser.test_id("form-table")?.click()?;
    browser.find("[data-testid=world-0] .twin")?;
    let regions = || browser.execute(REGIONS_OF, &[json!("test.t1")]);
    let answered = |words: &str| {
        browser.wait_until(format!("an answer with {words}"), || {
            Ok(browser.test_id("last-answer")?.text()?.contains(words))
        })
    };
    browser.wait_until("a cluster without the table", || Ok(regions()? == 0))?;
    submit(&browser, "table", &[])?;
    answered("CREATE TABLE test.t1;")?;
    browser.wait_until("the table's first region", || Ok(regions()? == 1))?;
    submit(&browser, "spread", &[("table", "test.t1"), ("regions", "5")])?;
    answered("SPLIT TABLE test.t1 BETWEEN (0) AND (10000) REGIONS 5;")?;
    browser.wait_until("its five regions and that of its index", || {
        Ok(regions()?.as_u64().unwrap_or(0) >= 5)
    })?;
    // What cannot be had is refused beside the console, in TiDB's words, and changes nothing.
    submit(&browser, "replicas", &[("table", "test.t1"), ("count", "2")])?;
    answered("should be less than the total tiflash server count: 1")?;
    submit(&browser, "store", &[("engine", "tiflash")])?;
    answered("add store 5 tiflash")?;
    submit(&browser, "replicas", &[("table", "test.t1"), ("count", "2")])?;
    browser.type_all("inspector", "tables")?;
    let replicas = "const rows = [...document.querySelectorAll('#sheet tr')];
        const row = rows.find(row => row.cells[0].textContent === 'test.t1');
        return [...row?.cells ?? []].slice(1, 4).map(cell => cell.textContent)";
    browser.wait_until("two replicas that are available", || {
        Ok(browser.execute(replicas, &[])? == json!(["2", "✓1", "1.00"]))
    })?;
    submit(&browser, "drop", &[("table", "test.t1")])?;
    browser.wait_until("no table", || Ok(regions()? == 0))?;
    ensure_no_errors(&browser)
}

#[test]
fn keys_of_one_character_are_switched_off_among_the_settings_and_stay_off() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("open-settings")?.click()?;
    browser.test_id("shortcuts-off")?.click()?;
    let off = |browser: &Browser| browser.test_id("shortcuts-off")?.attribute("aria-pressed");
    browser.wait_until("the switch", || Ok(off(&browser)?.as_deref() == Some("true")))?;
    reload(&browser)?;
    browser.test_id("play")?;
    ensure!(off(&browser)?.as_deref() == Some("true"), "it is forgotten");
    browser.press('.')?;
    ensure!(elapsed(&browser)? == "0", "a key that is off lets time pass");
    browser.test_id("open-settings")?.click()?;
    browser.test_id("shortcuts-on")?.click()?;
    browser.execute("document.activeElement.blur()", &[])?;
    browser.press(ESCAPE)?;
    browser.press('.')?;
    browser.wait_until("a second", || Ok(elapsed(&browser)? == "1000"))
}
