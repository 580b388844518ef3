//! The lab explains failed downloads and endless filters, and works afterwards.

use anyhow::{Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::engine::Engine;
use tests::keys::ESCAPE;
use tests::page::{ENTER, enter, wait_for_text};
use tests::site::{Failure, Site};

const ANSWER: &str = "[data-testid=last-answer] pre";
const COUNT: &str = "pd-ctl store --jq='.count * 1111'";

#[test]
fn a_failed_download_offers_to_try_again() -> Result<()> {
    let browser = Browser::blank()?;
    let failures = [
        ("/regionscope_bg", Failure::Cut),
        ("/library", Failure::Status(503)),
        ("/regionscope_bg", Failure::SignIn),
        ("/library", Failure::SignIn),
        ("/crash", Failure::Cut),
        ("/style", Failure::Status(503)),
    ];
    for (file, failure) in failures {
        // Each host has its own port, so nothing is cached.
        let site = Site::start(&browser)?;
        site.fail(file, failure);
        browser.go(&format!("{}lab/", site.address()))?;
        let again = browser.find("#load-failure[open] #load-again")?;
        ensure!(browser.count("#crash[open]")? == 0, "{file} is reported as a crash");
        site.clear_failure();
        again.send_keys(ENTER)?;
        browser.find("body:not(:has(dialog[open])) [data-testid=play]")?;
    }
    Ok(())
}

#[test]
fn the_tours_stills_outlive_a_failed_download_and_a_change_of_language() -> Result<()> {
    let browser = Browser::blank()?;
    let site = Site::start(&browser)?;
    site.fail("/regionscope_bg", Failure::Cut);
    browser.go(&site.address())?;
    let close_dialog = || {
        browser.find("#load-failure[open]")?;
        browser.press(ESCAPE)
    };
    close_dialog()?;
    for _ in 0..3 {
        browser.find("#suggestion")?.click()?;
    }

    browser.find("header a[hreflang]")?.click()?;
    browser.find("html:lang(zh)[data-still='3']")?;
    close_dialog()?;

    // The fourth click needs the simulation, so the page does not promise to apply it.
    browser.find("#suggestion")?.click()?;
    let again = browser.find("#load-failure[open] #load-again")?;
    ensure!(browser.count(".poster-status:not(:empty), [data-pending]")? == 0);

    site.clear_failure();
    again.send_keys(ENTER)?;
    browser.find("[data-testid=live] .tour-progress .done:nth-child(4)")?;
    let still = browser.execute("return history.state?.still ?? null", &[])?;
    ensure!(still.is_null(), "a reload would take the live tour back to still {still}");
    Ok(())
}

#[test]
fn the_tour_runs_without_the_library_and_chinese_waits_for_it() -> Result<()> {
    let browser = Browser::blank()?;
    let site = Site::start(&browser)?;
    // The hardest failure: it has the status 200, and the browser may cache it.
    site.fail("/library", Failure::SignIn);
    browser.go(&site.address())?;
    browser.find("[data-testid=live] svg.picture")?;
    tests::playground::skip_to_contrast(&browser)?;
    browser.test_id("other-language")?.click()?;
    let again = browser.test_id("try-again")?;
    site.clear_failure();
    again.send_keys(ENTER)?;
    wait_for_text(&browser, "[data-testid=undo]", view::Lang::Zh.text("pace-undo"))
}

#[test]
fn a_slow_library_shows_that_the_page_waits() -> Result<()> {
    let browser = Browser::blank()?;
    let site = Site::start(&browser)?;
    site.fail("/library", Failure::Stall);
    browser.go(&site.address())?;
    browser.find("[data-testid=live] svg.picture")?;
    // The page does not come to rest during the download, so one script clicks and waits.
    let click_and_read = "document.querySelector('[data-testid=open-share]').click();
        return new Promise(function look(resolve) {
            const text = document.querySelector('[data-testid=waiting]')?.innerText;
            if (text) resolve(text); else setTimeout(look, 50, resolve);
        });";
    let text = browser.without_waiting(|| browser.execute(click_and_read, &[]))?;
    ensure!(text == view::Lang::En.text("download-waiting"), "{text}");
    Ok(())
}

#[test]
fn jq_recovers_from_a_failed_download_and_from_each_limit() -> Result<()> {
    let browser = Browser::with_own_process()?;
    let site = Site::start(&browser)?;
    site.fail("/jq_bg", Failure::Status(404));
    browser.go(&format!("{}lab/?incident=tikv-18440&a=8.5.8", site.address()))?;
    enter(&browser, COUNT)?;
    wait_for_text(&browser, "[data-testid=notice]", "reload the page")?;
    site.clear_failure();
    browser.test_id("try-again")?.send_keys(ENTER)?;
    wait_for_text(&browser, ANSWER, "8888")?;
    enter(&browser, "pd-ctl store --jq='until(false; .)'")?;
    wait_for_text(&browser, ANSWER, "time limit")?;
    enter(&browser, COUNT)?;
    wait_for_text(&browser, ANSWER, "8888")?;

    // On a busy machine, the time limit could come before the other limits.
    let lift_time_limit = "const [seconds] = arguments, setTimer = window.setTimeout;
        window.setTimeout = (work, ms) => (ms === seconds * 1000 ? 0 : setTimer(work, ms));";
    browser.execute(lift_time_limit, &[json!(jq::limits::MAX_SECONDS)])?;
    let limits = [
        ("def f: 1+f; f", "depth limit"),
        ("\"x\" * 1000000000", "memory limit"),
        ("repeat(\"x\" * 100000)", "output limit"),
        ("7 * 7, halt", "49"),
    ];
    for (filter, answer) in limits {
        enter(&browser, &format!("pd-ctl store --jq='{filter}'"))?;
        wait_for_text(&browser, ANSWER, answer)?;
        enter(&browser, COUNT)?;
        wait_for_text(&browser, ANSWER, "8888")?;
    }
    Ok(())
}

#[test]
fn each_page_that_needs_webassembly_says_that_it_is_missing() -> Result<()> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium runs a test's script before the page's");
        return Ok(());
    }
    let source = json!({ "source": "delete window.WebAssembly" });
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", &source)?;
    for (page, words) in [
        ("../", "has no WebAssembly"),
        ("../lab/", "has no WebAssembly"),
        ("../lab/?embed=1", "has no WebAssembly"),
        ("../zh/course/", "无法使用 WebAssembly"),
    ] {
        browser.visit(page)?;
        let text = browser.find("#no-wasm[open]")?.text()?;
        ensure!(text.contains(words) && browser.count("dialog[open]")? == 1, "{page}: {text}");
    }
    for (page, words) in [("../plan.html", "has no"), ("../zh/plan.html", "无法使用")] {
        browser.visit(page)?;
        wait_for_text(&browser, ".plan > [role=status]", &format!("{words} WebAssembly"))?;
    }
    Ok(())
}
