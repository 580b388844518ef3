//! Runs survive other tabs, reloads and crashes, or the page warns and offers them as a file.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use tests::browser::Browser;
use tests::keys::ESCAPE;
use tests::page::{ENTER, STORES, elapsed, enter, pause_after, reload, show_tools, wait_for_text};

use crate::access::Axe;

const PRECIOUS: &str = "CREATE TABLE test.precious";

/// Yew panics when the browser refuses to insert a node.
const PANIC: &str = "Node.prototype.insertBefore = () => { throw new Error('refused'); };";

/// The next frame calls a WebAssembly function that consists of `unreachable`.
const TRAP: &str = "const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0,
        7, 5, 1, 1, 102, 0, 0, 10, 5, 1, 3, 0, 0, 11];
    const module = new WebAssembly.Module(new Uint8Array(bytes));
    performance.now = new WebAssembly.Instance(module).exports.f;";

fn has_precious(browser: &Browser) -> Result<()> {
    show_tools(browser)?;
    wait_for_text(browser, ".marks", PRECIOUS)
}

fn begin_work(browser: &Browser) -> Result<()> {
    browser.visit("?incident=own-cluster")?;
    browser.wait_until("the cluster", || Ok(elapsed(browser)? == "10000"))?;
    enter(browser, PRECIOUS)?;
    has_precious(browser)
}

/// Runs a script as soon as a command is submitted, and waits for the crash dialog.
fn crash(browser: &Browser, script: &str) -> Result<()> {
    browser.execute(&format!("addEventListener('keydown', () => {{ {script} }}, true)"), &[])?;
    enter(browser, "add store 9 tikv")?;
    browser.find("#crash[open]").map(drop)
}

/// Presses a download button by keyboard, and returns the text of the file.
pub(crate) fn download(browser: &Browser, selector: &str) -> Result<String> {
    let intercept = "URL.createObjectURL = blob => { window.downloaded = blob; return ''; };
        HTMLAnchorElement.prototype.click = () => {};";
    browser.execute(intercept, &[])?;
    browser.find(selector)?.send_keys(ENTER)?;
    let text = browser.execute("return downloaded.text()", &[])?;
    Ok(text.as_str().context("the file is text")?.to_owned())
}

pub(crate) fn switch_tab(browser: &Browser, handle: &Value) -> Result<()> {
    browser.session().post("window", &json!({ "handle": handle })).map(drop)
}

pub(crate) fn new_tab(browser: &Browser) -> Result<()> {
    let tab = browser.session().post("window/new", &json!({ "type": "tab" }))?;
    switch_tab(browser, &tab["handle"])?;
    browser.resize(1440, 900)
}

#[test]
fn a_panic_and_a_trap_give_the_run_back_without_its_last_command() -> Result<()> {
    let browser = Browser::blank()?;
    begin_work(&browser)?;
    for (script, reason) in [(PANIC, "panicked at"), (TRAP, "RuntimeError")] {
        crash(&browser, script)?;
        wait_for_text(&browser, "#crash-reason", reason)?;
        browser.press(ESCAPE)?;
        browser.find("#crash[open] #crash-reload")?.send_keys(ENTER)?;
        browser.wait_until("a new page", || Ok(browser.count("#crash[open]")? == 0))?;
        wait_for_text(&browser, "[data-testid=notice]", "without its last command")?;
        has_precious(&browser)?;
        browser.wait_for_count(STORES, 4)?;
        ensure!(browser.count(".of-branch")? == 2, "the whole run is a branch");
    }
    Ok(())
}

#[test]
fn a_second_tab_erases_nothing() -> Result<()> {
    let browser = Browser::open()?;
    let first = browser.session().get("window")?;
    new_tab(&browser)?;
    begin_work(&browser)?;
    browser.go("about:blank")?;
    switch_tab(&browser, &first)?;
    // A running clock would save this tab's run again at any moment.
    pause_after(&browser, || enter(&browser, "stop store 6"))?;
    new_tab(&browser)?;
    browser.visit("?incident=own-cluster")?;
    show_tools(&browser)?;
    browser.test_id("history")?.click()?;
    browser.find(".branch-list [data-testid^=switch-]")?.click()?;
    browser.test_id("close-sheet")?.click()?;
    has_precious(&browser)
}

#[test]
fn a_reload_continues_the_work_instead_of_opening_the_address_again() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("?incident=pd-10350&a=8.5.8&at=630000&lang=en")?;
    browser.wait_until("the exercise", || Ok(elapsed(&browser)? == "630000"))?;
    enter(&browser, "pd-ctl store cancel-delete 4")?;
    browser.test_id("exercise-link")?;
    reload(&browser)?;
    browser.test_id("exercise-link")?.click()?;
    // The field with the link may take the focus, and keys are no shortcuts there.
    browser.find(".hand-in [role=status]:not(:empty)")?;
    browser.execute("document.activeElement.blur()", &[])?;
    browser.press('b')?;
    enter(&browser, PRECIOUS)?;
    reload(&browser)?;
    has_precious(&browser)?;
    ensure!(browser.count(".of-branch")? == 0, "the link was opened beside the run");
    browser.press('h')?;
    browser.find(".bookmark-list li").map(drop)
}

#[test]
fn a_full_storage_warns_and_the_download_opens_even_after_a_crash() -> Result<()> {
    let browser = Browser::open()?;
    let fill = "for (const area of [localStorage, sessionStorage])
        for (let size = 1 << 23; size; size >>= 1)
            try { area.setItem(size, 'x'.repeat(size)); } catch {}";
    browser.execute(fill, &[])?;
    begin_work(&browser)?;
    ensure!(download(&browser, "[data-testid=download-unsaved]")?.contains(PRECIOUS));
    crash(&browser, PANIC)?;
    browser.find("#crash-unsaved:not([hidden])")?;
    let file = download(&browser, "#crash-download")?;
    reload(&browser)?;
    browser.test_id("open-share")?.click()?;
    browser.type_all("paste", &file)?;
    browser.test_id("open-pasted")?.click()?;
    has_precious(&browser)
}

#[test]
fn a_denied_storage_warns_in_front_of_the_console_and_before_leaving() -> Result<()> {
    let browser = Browser::blank()?;
    begin_work(&browser)?;
    let asks = "return !dispatchEvent(new Event('beforeunload', { cancelable: true }))";
    ensure!(browser.execute(asks, &[])? == false, "saved work needs no question");
    let deny = "for (const method of ['getItem', 'setItem', 'removeItem', 'key'])
            Storage.prototype[method] = () => { throw new DOMException('', 'SecurityError'); };
        delete Navigator.prototype.clipboard;";
    browser.execute(deny, &[])?;
    enter(&browser, "stop store 1")?;
    enter(&browser, "pd-ctl store")?;
    wait_for_text(&browser, "[data-testid=last-answer]", "state_name")?;
    let is_in_front = "const button = document.querySelector('[data-testid=download-unsaved]');
        const { x, y, width, height } = button.getBoundingClientRect();
        return document.elementFromPoint(x + width / 2, y + height / 2) === button;";
    ensure!(browser.execute(is_in_front, &[])? == true, "the warning is covered");
    ensure!(browser.execute(asks, &[])? == true, "the page can be left without a question");
    ensure!(download(&browser, "[data-testid=download-unsaved]")?.contains("stop store 1"));
    browser.test_id("open-share")?.click()?;
    browser.test_id("copy-link")?.click()?;
    let is_selected = "const link = document.getElementById('share-link');
        return link.selectionEnd - link.selectionStart === link.value.length;";
    browser.wait_until("the selected link", || Ok(browser.execute(is_selected, &[])? == true))?;
    ensure!(browser.count("#crash[open]")? == 0, "the page needs a clipboard");
    Ok(())
}

#[test]
fn old_storage_opens_beside_damaged_values() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../404.html")?;
    let fill = "Object.assign(localStorage, JSON.parse(arguments[0]),
        { 'regionscope.lang': 'fr', 'regionscope.v2.run.0': 'damaged text' })";
    browser.execute(fill, &[json!(include_str!("../../compat/c5760fc/local-storage.json"))])?;
    // A visit that only watches the playground must not displace the offer of the old run.
    tests::playground::open(&browser)?;
    browser.test_id("go-back")?;
    browser.go("about:blank")?;
    new_tab(&browser)?;
    browser.visit("")?;
    wait_for_text(&browser, "[data-testid=notice]", "Zone \"z1\" <lost> & found")?;
    browser.find("html[lang=en][data-theme=dark]")?;
    Axe::load()?.look(&browser, "an unreadable run")?;
    let file = download(&browser, "[data-testid=download-unreadable]")?;
    // The file has the seven old runs, and the one that is shown.
    ensure!(file.contains("damaged text") && file.matches("\nrun\n").count() == 8);
    // The run lasts 27 minutes. A test of the model replays it to its end.
    browser.without_waiting(|| browser.test_id("go-back")?.click())?;
    browser.wait_until("the replay", || Ok(elapsed(&browser)?.parse::<u64>()? > 60_000))
}
