//! The lab explains failed downloads and endless filters, and works afterwards.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::page::{ENTER, enter, wait_for_text};
use tests::site::{Failure, Site};

const ANSWER: &str = "[data-testid=last-answer] pre";
const COUNT: &str = "pd-ctl store --jq='.count * 1111'";

#[test]
fn a_failed_download_offers_to_try_again() -> Result<()> {
    let browser = Browser::blank("failed downloads")?;
    let failures = [
        ("/regionscope_bg", Failure::Cut),
        ("/crash", Failure::Cut),
        ("/style", Failure::Status(503)),
    ];
    for (file, failure) in failures {
        // Each host has its own port, so nothing is cached.
        let site = Site::start()?;
        site.fail(file, failure);
        browser.go(&format!("{}lab/", site.address()))?;
        let again = browser.find("#load-failure[open] #load-again")?;
        ensure!(browser.count("#crash[open]")? == 0, "{file} is reported as a crash");
        site.mend();
        again.send_keys(ENTER)?;
        browser.find("body:not(:has(dialog[open])) [data-testid=play]")?;
    }
    Ok(())
}

#[test]
fn jq_recovers_from_a_failed_download_and_from_each_limit() -> Result<()> {
    let (browser, site) = (Browser::blank("jq limits")?, Site::start()?);
    site.fail("/jq_bg", Failure::Status(404));
    browser.go(&format!("{}lab/?incident=tikv-18440&a=8.5.8", site.address()))?;
    enter(&browser, COUNT)?;
    wait_for_text(&browser, "[data-testid=notice]", "reload the page")?;
    site.mend();
    browser.test_id("try-again")?.send_keys(ENTER)?;
    wait_for_text(&browser, ANSWER, "8888")?;
    let limits = [
        ("until(false; .)", "time limit"),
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
