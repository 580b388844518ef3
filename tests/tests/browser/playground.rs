//! A newcomer gets from the front page to the bug beside its fix: by mouse, touch and keyboard.

use std::time::Duration;

use anyhow::{Result, bail, ensure};
use serde_json::json;
use tests::keys::{ENTER, TAB};
use tests::page::{
    STORES, choose, elapsed, ensure_no_errors, part, state, text_of, wait_for_switch, wait_for_text,
};
use tests::playground::{self, FIXED_STOCK, SUGGESTION, SUGGESTIONS};
use tests::{browser::Browser, engine::Engine};

/// How long one action may take at the page's own pace; no claim about speed.
const LONG: Duration = Duration::from_secs(90);

/// The live region from which screen readers announce the verdicts.
const ANNOUNCEMENT: &str = "[role=status][data-testid=outcome]";

/// The shortcut for 32 times real time.
const FASTER: char = '6';

fn watch_until(browser: &Browser, selector: &str, words: &str) -> Result<()> {
    browser.wait_longer(LONG, format!("{words:?} in {selector}"), || {
        Ok(text_of(browser, selector)?.contains(words))
    })
}

/// Waits until both Regions with rows of `stock` have this mark on the surviving TiFlash store.
fn wait_for_learners(browser: &Browser, cluster: usize, mark: &str) -> Result<()> {
    let script = "return [...document.querySelectorAll(arguments[0])]
        .reduce((sum, mark) => sum + Number(mark.closest('[data-regions]').dataset.regions), 0)";
    let peers = ["peer:60:503", "peer:70:503"].map(|peer| part(cluster, peer)).join(", ");
    let marks = format!(":is({peers}) [data-mark={mark}]");
    browser.wait_until(&marks, || Ok(browser.execute(script, &[json!(marks)])? == 2))
}

/// On a phone, the pressed side of the switch is the cluster's heading.
fn wait_for_heading(browser: &Browser, cluster: usize, release: &str, role: &str) -> Result<()> {
    let heading = format!("#world-{cluster} h2, [data-testid=side-{cluster}][aria-pressed=true]");
    wait_for_text(browser, &heading, role)?;
    wait_for_text(browser, &format!(":is({heading}) :is(.release-choice > span, b)"), release)
}

fn shows_the_bug(browser: &Browser) -> Result<()> {
    watch_until(browser, "[data-testid=headline]", "in 8.5.2, stock never gets its TiFlash")?;
    wait_for_heading(browser, 0, "8.5.2", "with the bug")?;
    wait_for_text(browser, "#world-0 .verdict", "dead learners block TiFlash for stock")?;
    wait_for_learners(browser, 0, "dead")
}

fn shows_the_fix(browser: &Browser) -> Result<()> {
    watch_until(browser, FIXED_STOCK, "100%")?;
    wait_for_heading(browser, 1, "8.5.8", "with the fix")?;
    let verdict = text_of(browser, "#world-1 .verdict")?;
    ensure!(!verdict.contains("dead learners"), "8.5.8 says {verdict:?}");
    wait_for_learners(browser, 1, "learner")
}

#[test]
fn three_clicks_lead_to_the_bug_and_the_lab_keeps_the_run() -> Result<()> {
    let browser = Browser::blank("by mouse")?;
    playground::open(&browser)?;
    ensure!(browser.count(".world")? == 1, "equal releases have two pictures");
    for words in SUGGESTIONS {
        watch_until(&browser, SUGGESTION, words)?;
        browser.click_at(SUGGESTION)?;
    }
    shows_the_bug(&browser)?;
    shows_the_fix(&browser)?;
    wait_for_text(&browser, "[data-testid=ran]", "SET TIFLASH REPLICA 1")?;
    playground::pause(&browser)?;
    let size = "return document.querySelector('.picture-box').clientWidth";
    let width = browser.execute(size, &[])?;
    browser.click_at("#why-sentence-0")?;
    wait_for_text(&browser, "[data-testid=why-summary]", "503")?;
    ensure!(browser.execute(size, &[])? == width, "the answer resizes the picture");
    ensure!(browser.count("[data-testid=why-details][open]")? == 0, "the chain is unfolded");
    browser.click_at("#why-close")?;
    let before = state(&browser)?;
    browser.click_at("[data-testid=toggle-lab]")?;
    browser.test_id("console-input")?;
    ensure!(state(&browser)? == before, "the lab has another run");
    shows_the_bug(&browser)?;
    ensure_no_errors(&browser)
}

#[test]
fn six_taps_on_a_phone_lead_to_the_bug_and_its_fix() -> Result<()> {
    let Some(browser) = crate::touch::phone("by touch")? else { return Ok(()) };
    playground::open(&browser)?;
    for store in [502, 1, 2] {
        browser.tap(&part(0, &format!("switch:{store}")))?;
        wait_for_switch(&browser, store, false)?;
    }
    // The test with the mouse covers the page's own pace.
    browser.press(FASTER)?;
    for words in &SUGGESTIONS[1..] {
        watch_until(&browser, SUGGESTION, words)?;
        browser.tap(SUGGESTION)?;
    }
    shows_the_bug(&browser)?;
    browser.center("[data-testid=side-0] .verdict")?;
    browser.tap("[data-testid=side-1] .verdict")?;
    shows_the_fix(&browser)?;
    ensure!(browser.count(".world")? == 1, "a phone has room for one picture");
    ensure_no_errors(&browser)
}

fn has_focus(browser: &Browser, selector: &str) -> Result<bool> {
    Ok(browser.count(&format!("{selector}:focus-visible"))? == 1)
}

fn tab_to(browser: &Browser, selector: &str) -> Result<()> {
    for _ in 0..80 {
        browser.press(TAB)?;
        if has_focus(browser, selector)? {
            return Ok(());
        }
    }
    bail!("Tab does not reach {selector}")
}

#[test]
fn keys_lead_to_the_bug_and_each_verdict_is_announced() -> Result<()> {
    let browser = Browser::blank("by keyboard")?;
    playground::open(&browser)?;
    wait_for_text(&browser, ANNOUNCEMENT, "8.5.2: Healthy")?;
    // A live region that is replaced instead of changed is not read out.
    browser
        .execute("window.region = document.querySelector(arguments[0])", &[json!(ANNOUNCEMENT)])?;
    tab_to(&browser, SUGGESTION)?;
    browser.press(FASTER)?;
    for (words, health) in SUGGESTIONS.into_iter().zip(["Unavailable", "Degraded", "Degraded"]) {
        watch_until(&browser, SUGGESTION, words)?;
        ensure!(has_focus(&browser, SUGGESTION)?, "the focus is lost before {words:?}");
        browser.press(ENTER)?;
        watch_until(&browser, ANNOUNCEMENT, &format!("8.5.2: {health}"))?;
    }
    shows_the_bug(&browser)?;
    shows_the_fix(&browser)?;
    // Both releases are degraded, so only the finding tells them apart. It is read out in a pause,
    // which may have begun by itself.
    browser
        .execute("document.querySelector('[data-testid=play][aria-label=Pause]')?.click()", &[])?;
    wait_for_text(&browser, ANNOUNCEMENT, "TiFlash")?;
    let is_read = "return window.region.checkVisibility() && !region.closest('[aria-hidden]')";
    ensure!(browser.execute(is_read, &[])? == true, "the live region was replaced or hidden");
    ensure_no_errors(&browser)
}

#[test]
fn each_store_has_a_switch_with_its_name() -> Result<()> {
    let browser = Browser::blank("switches")?;
    playground::open(&browser)?;
    let switches = browser.find_all(STORES)?;
    let found =
        switches.iter().map(tests::browser::Element::role_and_name).collect::<Result<Vec<_>>>()?;
    let names = ["TiKV 1", "TiKV 2", "TiFlash 502", "TiKV 5", "TiFlash 503"];
    ensure!(found == names.map(|name| ["switch", name]), "{found:?}");
    tab_to(&browser, &part(0, "switch:1"))?;
    for (key, is_on) in [(' ', false), (ENTER, true)] {
        browser.press(key)?;
        wait_for_switch(&browser, 1, is_on)?;
    }
    browser.find("[data-testid=play][aria-label=Pause]")?;
    ensure!(browser.execute("return scrollY", &[])? == 0, "Space scrolls the page");
    browser.click_at("[data-testid=undo]")?;
    wait_for_switch(&browser, 1, false)
}

/// Whether a dot has gone a little further along its line in each of three frames in a row.
const DOT_MOVES: &str = "return (async () => {
    const places = [];
    while (places.length < 3) {
        await new Promise(requestAnimationFrame);
        const dot = document.querySelector('svg.picture .p-dot');
        if (!dot) return false;
        places.push(dot.getBoundingClientRect());
    }
    const [a, b, c] = places;
    return a.y === c.y && 0 < (b.x - a.x) * (c.x - b.x);
})()";

fn wait_for_motion(browser: &Browser) -> Result<()> {
    browser.wait_until("a moving dot", || Ok(browser.execute(DOT_MOVES, &[])? == true))?;
    ensure!(browser.count("svg.picture .p-arrow")? == 0, "there are arrows beside the dots");
    Ok(())
}

/// Watches for a simulated second, in which the playground's load writes once.
fn ensure_arrows_only(browser: &Browser) -> Result<()> {
    browser.find("svg.picture .p-arrow")?;
    let now = || -> Result<u64> { Ok(elapsed(browser)?.parse()?) };
    let end = now()? + 1_000;
    browser.wait_until("a running clock", || {
        ensure!(browser.count("svg.picture .p-dot")? == 0, "a dot moves despite reduced motion");
        Ok(end < now()?)
    })
}

#[test]
fn messages_move_as_dots_and_become_arrows_with_reduced_motion() -> Result<()> {
    let browser = Browser::blank("motion")?;
    playground::open(&browser)?;
    wait_for_motion(&browser)?;
    if browser.engine() == Engine::Chromium {
        browser.emulate_media("prefers-reduced-motion", "reduce")?;
        ensure_arrows_only(&browser)?;
        browser.emulate_media("prefers-reduced-motion", "no-preference")?;
        wait_for_motion(&browser)?;
    }
    choose(&browser, "motion", "less")?;
    ensure_arrows_only(&browser)
}
