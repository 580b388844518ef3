//! The page opens, an incident runs to its end, and another can be chosen.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::engine::Engine;
use tests::keys::ESCAPE;
use tests::page::{
    ENTER, elapsed, ensure_no_errors, open_incident, play_to_the_end, show_whole_clusters,
    wait_for_text,
};
use tests::{browser::Browser, playground};

#[test]
fn the_front_page_goes_live_and_shows_the_bug_without_an_error() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    ensure!(browser.title()?.contains("RegionScope"), "titled {:?}", browser.title()?);
    playground::skip_to_contrast(&browser)?;

    // The page ignores a worker that fails, so only a direct call shows that it works.
    let precompile = "return fetch('build.json').then(answer => answer.json()).then(build => {
        const script = build.pages['index.html'].find(path => path.includes('precompile-worker'));
        const worker = new Worker(script, { type: 'module' });
        worker.postMessage(regionscope.compiledModule());
        return new Promise(done => {
            const answers = [];
            worker.onmessage = event => answers.push(event.data) === 2 && done(answers.join());
            worker.onerror = event => done(event.message);
        });
    })";
    let answer = browser.execute(precompile, &[])?;
    ensure!(answer == "precompiled,finished", "the worker ends with {answer}");
    ensure_no_errors(&browser)
}

/// Opens `page`, and holds back the download of the simulator until `release()` is called.
pub(crate) fn visit_poster(browser: &Browser, page: &str) -> Result<()> {
    let source = "const held = new Promise(done => window.release = done), get = fetch;
        window.fetch = (...request) => held.then(() => get(...request));";
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }))?;
    browser.without_waiting(|| browser.visit(page))
}

#[test]
fn the_front_page_explains_its_one_term_before_and_after_it_goes_live() -> Result<()> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium runs a test's script before the page's");
        return Ok(());
    }
    let read_term = |app: &str| -> Result<()> {
        let sentence = browser.find(&format!("{app} .screen-sentence"))?.text()?;
        ensure!(sentence.starts_with("This is a simulation of TiKV, a database"), "{sentence}");
        let term = format!("{app} .screen-sentence .explained-term");
        ensure!(browser.count(&term)? == 1, "TiKV is not the only term in {sentence:?}");
        browser.find(&term)?.send_keys(ENTER)?;
        wait_for_text(&browser, ":popover-open", "key-value")?;
        browser.press(ESCAPE)?;
        browser.wait_for_count(":popover-open", 0)
    };

    visit_poster(&browser, "../")?;
    browser.without_waiting(|| read_term(".poster"))?;
    browser.execute("release()", &[])?;
    read_term("[data-testid=live]")
}

#[test]
fn the_tour_is_answered_with_stills_and_the_app_takes_no_result_back() -> Result<()> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium runs a test's script before the page's");
        return Ok(());
    }
    visit_poster(&browser, "../")?;
    browser.without_waiting(|| {
        browser.focus("#suggestion")?;
        for headline in ["writes stop", "PD still lists it", "never comes back"] {
            browser.press(tests::keys::ENTER)?;
            wait_for_text(&browser, ".poster h1", headline)?;
        }
        wait_for_text(&browser, ".poster .picture-box", "100%")
    })?;
    let sentence_progress_and_button = "const find = part => document.querySelector(part);
        return [find('.screen-sentence p').innerText, find('.tour-progress').ariaLabel,
            find('#suggestion').innerText, find('#suggestion').ariaLabel]";
    let still = browser.execute(sentence_progress_and_button, &[])?;

    let first_live_headline = "release();
        return new Promise(done => new MutationObserver(() => {
            const headline = document.querySelector('[data-testid=headline]');
            if (headline) done(headline.textContent);
        }).observe(document.body, { childList: true, subtree: true }))";
    let headline = browser.execute(first_live_headline, &[])?;
    ensure!(headline == "With the bug, the replica never comes back.", "{headline}");
    browser.find("[data-testid=live] #suggestion:focus")?;
    let live = browser.execute(sentence_progress_and_button, &[])?;
    ensure!(still == live, "the still has {still}, and the app {live}");
    playground::take_step(&browser, "Repair the 8.5.2 cluster")?;
    browser.find(".tour-ending")?;
    ensure_no_errors(&browser)
}

#[test]
fn the_lab_says_what_it_waits_for_until_it_shows_the_run() -> Result<()> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium runs a test's script before the page's");
        return Ok(());
    }
    visit_poster(&browser, "?incident=tikv-18440&rev=3&at=60000")?;
    wait_for_text(&browser, ".poster-cover", "Loading the simulator")?;

    let once_loaded = "release();
        return new Promise(done => addEventListener('regionscope-loaded', () =>
            done(document.querySelector('.poster-cover').innerText.trim())))";
    let status = browser.execute(once_loaded, &[])?;
    ensure!(status == "Replaying the run…", "{status}");
    browser.find("[data-testid=live] svg.picture").map(drop)
}

#[test]
fn no_poster_stands_in_for_a_run_that_arrives_in_the_address_or_in_storage() -> Result<()> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium runs a test's script before the page's");
        return Ok(());
    }
    let shows_poster = || -> Result<bool> {
        let script = "return [...document.querySelectorAll('.poster .screen')]
            .some(screen => screen.checkVisibility())";
        Ok(browser.execute(script, &[])? == true)
    };
    let ensure_covered = |way: &str| {
        browser.wait_until(format!("a cover for {way}"), || Ok(!shows_poster()?))?;
        wait_for_text(&browser, ".poster-cover", "Loading the simulator")
    };

    visit_poster(&browser, "../")?;
    browser.without_waiting(|| {
        ensure!(shows_poster()?, "the front page has no poster");
        browser.execute("location.hash = 'v7.A'", &[])?;
        ensure_covered("a link that is pasted meanwhile")?;
        for page in ["../playground.html#%28v2.A", "../?amp;Incident=pd-9624", "?x&b=8.5.8"] {
            browser.visit(page)?;
            ensure_covered(page)?;
        }

        // "Check your cluster" passes a run in this way.
        let run = scenario::library::source_text("pd-9624").context("it is in the library")?;
        browser
            .execute("sessionStorage.setItem('regionscope.open', arguments[0])", &[json!(run)])?;
        browser.visit("../playground.html")?;
        ensure_covered("a passed run")?;
        browser.click_at(".poster-cover")
    })?;
    browser.execute("release()", &[])?;
    browser.find("[data-testid=live] svg.picture")?;
    ensure!(browser.count(".tour-progress")? == 0, "the tour plays in place of the passed run");

    // A reload continues that run, and so does the lab.
    browser.without_waiting(|| {
        browser.execute("window.isOld = true; location.reload()", &[])?;
        browser.wait_until("the reload", || {
            Ok(browser.execute("return !window.isOld", &[])? == true)
        })?;
        ensure_covered("a reload")?;
        browser.visit("")?;
        ensure_covered("the lab")
    })
}

fn has_native_fingerprints(browser: &Browser) -> Result<()> {
    let scenario = scenario::library::load("tikv-18440").context("it is in the library")?;
    let releases = [sim::Release::V8_5_2, sim::Release::V8_5_8];
    let mut native = scenario::Run::from_releases(scenario, &releases, None)?;
    native.run_to_end();
    for (side, native) in native.clusters().iter().enumerate() {
        let shown = browser.test_id(&format!("fingerprint-{side}"))?.property("textContent")?;
        let native = format!("{:016x}", native.cluster.fingerprint());
        ensure!(shown == native, "cluster {side}: {shown} in the page, {native} natively");
    }
    Ok(())
}

#[test]
fn the_incident_plays_without_a_request_and_ends_as_on_the_command_line() -> Result<()> {
    let browser = Browser::with_own_process()?;
    tests::page::open_lab(&browser)?;
    ensure!(elapsed(&browser)? == "0", "the incident has begun by itself");
    crate::alone::without_requests(&browser, play_to_the_end)?;
    has_native_fingerprints(&browser)?;
    browser.type_all("inspector", "tables")?;
    browser.find("#sheet[data-tab=tables] .facts")?;
    // A table in which the clusters differ has a column for each, with its release.
    let missing = "const table = document.querySelector('#sheet .by-release');
        return [...table.querySelectorAll('td:has(.bad)')]
            .map(cell => `${cell.parentNode.cells[0].textContent} `
                + table.rows[0].cells[cell.cellIndex].textContent).sort()";
    let missing = browser.execute(missing, &[])?;
    ensure!(
        missing == json!(["tpcc.order_line 8.5.2", "tpcc.stock 8.5.2"]),
        "not available: {missing}"
    );
    wait_for_text(&browser, "[data-testid=outcome]", "block TiFlash for stock and order_line")?;
    show_whole_clusters(&browser)?;
    browser.find("[data-world='0'] [data-mark=dead]")?;
    let dead = browser.count("[data-world='1'] [data-target$=':503'][data-mark=dead]")?;
    ensure!(dead == 0, "the fixed release has {dead} dead learners");
    ensure_no_errors(&browser)
}

#[test]
fn an_incident_of_the_list_opens_in_its_releases_and_begins() -> Result<()> {
    let browser = Browser::open()?;
    let scenario = scenario::library::load("pd-9624").context("it is in the library")?;
    open_incident(&browser, "pd-9624")?;
    wait_for_text(&browser, "[data-testid=opening]", &scenario.opening.en)?;
    for (side, release) in scenario.releases.into_iter().enumerate() {
        let shown = browser.test_id(&format!("release-{side}"))?.attribute("data-release")?;
        ensure!(shown.as_deref() == Some(release.name()), "{shown:?} is not {release}");
    }
    browser.test_id("step-event")?.click()?;
    ensure!(elapsed(&browser)? != "0", "the incident has not begun");
    ensure_no_errors(&browser)
}
