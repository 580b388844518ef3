//! The site works without its host, and an update never mixes two builds. The host of these tests
//! lets the browser cache every file for ten minutes.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::json;
use site::{Bundle, Files};
use tests::keys::PAGE_DOWN;
use tests::page::{ENTER, elapsed, enter, state};
use tests::site::{Failure, Site};
use tests::{browser::Browser, engine::Engine, project};

use crate::plan::plan_the_example;
use crate::playing::HOLD_DEADLINE;

/// Less than a stalled host takes to answer.
const LONG: Duration = Duration::from_secs(60);

/// Runs a test with a browser and a host of its own.
fn with_host(test: impl FnOnce(&Browser, Site, &str) -> Result<()>) -> Result<()> {
    if Engine::from_environment()? == Engine::WebKit {
        eprintln!("left out: under automation WebKit keeps no page");
        return Ok(());
    }
    let browser = Browser::blank()?;
    let site = Site::start(&browser)?;
    let address = site.address();
    test(&browser, site, &address)
}

/// Waits until the worker is in charge, and so many builds have kept the page at `address`.
fn wait_until_kept(browser: &Browser, address: &str, builds: usize) -> Result<()> {
    let count = "return (async () => {
        const { installing, waiting } = await navigator.serviceWorker.getRegistration() ?? {};
        if (!navigator.serviceWorker.controller || installing || waiting) return 0;
        const found = (await caches.keys())
            .map(cacheName => caches.match(arguments[0], { cacheName }));
        return (await Promise.all(found)).filter(Boolean).length;
    })();";
    browser.wait_until(format!("{address} in {builds} caches"), || {
        Ok(browser.execute(count, &[json!(address)])? == builds)
    })
}

/// Stops the host. Only the worker's copy is left, where the browser can empty its HTTP cache.
fn disconnect(browser: &Browser, site: Site) -> Result<()> {
    drop(site);
    let asked = "const card = new URL('card.png', document.querySelector('link[rel=icon]').href);
        return fetch(card, { cache: 'no-store' }).then(r => r.ok, () => false)";
    ensure!(browser.execute(asked, &[])? == false, "the server still answers");
    expire_http_cache(browser)
}

fn expire_http_cache(browser: &Browser) -> Result<()> {
    match browser.engine() {
        Engine::Chromium => browser.devtools("Network.clearBrowserCache", &json!({})),
        Engine::Firefox | Engine::WebKit => Ok(()),
    }
}

/// Runs a filter, whose module the lab fetches only now.
pub(crate) fn use_jq(browser: &Browser) -> Result<()> {
    enter(browser, "pd-ctl store --jq='.count * 0 + 12345 * 2'")?;
    browser.wait_until("the filter's result", || {
        Ok(browser.test_id("console-output")?.text()?.contains("24690"))
    })
}

/// A build whose modules work with no script of another build: an export has another name.
fn build(number: u8) -> Result<Files> {
    const EXPORT: &[u8] = b"__wbindgen_malloc";
    let mut bundle = Bundle::from_site(&project::root().join("dist"))?;
    for name in ["regionscope.js", "regionscope_bg.wasm", "jq.js", "jq_bg.wasm"] {
        let content = bundle.0.entry(name.to_owned()).or_default();
        let places: Vec<_> =
            (0..content.len()).filter(|at| content[*at..].starts_with(EXPORT)).collect();
        ensure!(!places.is_empty(), "{name} has no such export");
        for at in places {
            content[at + 1] = b'0' + number;
        }
    }
    let script = bundle.0.entry("regionscope.js".to_owned()).or_default();
    script.extend(format!("\nwindow.build = {number};").bytes());
    site::build(&bundle, &[], None)
}

/// Opens the lab, and checks that this build has started.
fn open_build(browser: &Browser, root: &str, number: u8) -> Result<()> {
    // Going to the same address would be a reload, which bypasses the HTTP cache.
    browser.go("about:blank")?;
    browser.go(&format!("{root}lab/"))?;
    browser.test_id("play")?;
    let running = browser.execute("return window.build", &[])?;
    ensure!(running == number, "build {running} runs instead of {number}");
    Ok(())
}

#[test]
fn journey_offline_page_that_was_loaded_once_is_loaded_again_without_a_network() -> Result<()> {
    with_host(|browser, site, root| {
        browser.go(&format!("{root}lab/?incident=tikv-18440"))?;
        wait_until_kept(browser, "index.html", 1)?;
        browser.press('.')?;
        browser.wait_until("a second", || Ok(elapsed(browser)? == "1000"))?;
        let before = state(browser)?;
        disconnect(browser, site)?;
        tests::page::reload(browser)?;
        browser.test_id("notice")?;
        browser.wait_until("the run as it was", || Ok(state(browser)? == before))?;
        // Without the host, the worker has to add the folder's slash.
        browser.go(&format!("{root}lab?incident=pd-9624"))?;
        let has_slash = "return location.pathname.endsWith('/lab/')";
        ensure!(browser.execute(has_slash, &[])? == true, "the address lacks its slash");
        browser.wait_until("the incident of the address", || {
            Ok(browser.test_id("incident")?.property("value")?.as_str() == Some("pd-9624"))
        })?;
        browser.go(root)?;
        browser.find("[data-mode=playground] [data-testid=live] .picture").map(drop)
    })
}

#[test]
fn update_never_mixes_two_builds() -> Result<()> {
    with_host(|browser, site, root| {
        site.publish(build(1)?);
        open_build(browser, root, 1)?;
        wait_until_kept(browser, "index.html", 1)?;

        // The update arrives although the HTTP cache and the worker have the first build.
        site.publish(build(2)?);
        open_build(browser, root, 2)?;
        wait_until_kept(browser, "index.html", 2)?;

        // An open tab gets the parts of its own build, which the host no longer has.
        site.publish(build(3)?);
        expire_http_cache(browser)?;
        use_jq(browser)?;

        // An update that cannot be downloaded whole leaves the offline copy alone.
        site.fail("regionscope_bg", Failure::Cut);
        let update = "return navigator.serviceWorker.getRegistration().then(async (found) => {
            await found.update();
            const worker = found.installing;
            return new Promise(done => worker.onstatechange = () => done(worker.state));
        });";
        ensure!(browser.execute(update, &[])? == "redundant", "half a build was installed");
        disconnect(browser, site)?;
        open_build(browser, root, 2)
    })
}

#[test]
fn whole_site_is_kept_on_request_and_stands_in_for_a_failing_host() -> Result<()> {
    with_host(|browser, site, root| {
        browser.go(&format!("{root}incidents/"))?;
        let press_and_read = |expected: &str| {
            browser.find(".offline:not([hidden])")?.send_keys(ENTER)?;
            browser.wait_until(expected, || Ok(browser.find(".offline")?.text()? == expected))
        };
        site.fail("pd-5044", Failure::Cut);
        press_and_read("The download failed. Try again")?;
        site.clear_failure();
        press_and_read("Available offline")?;
        for failure in [Failure::Status(503), Failure::Cut, Failure::Stall] {
            site.fail("pd-5044", failure);
            browser.go(&format!("{root}zh/incidents/pd-5044.html"))?;
            browser.find("body:has(.live) footer")?;
            let waited = browser.execute("return performance.now()", &[])?;
            ensure!(waited.as_f64() < Some(LONG.as_secs_f64() * 1e3), "it waited for the host");
        }
        disconnect(browser, site)?;
        browser.go(&format!("{root}zh/incidents/"))?;
        browser.find(".incidents:lang(zh) .large-values")?;
        // Pictures are kept too, even those that no visited page has shown.
        let decode = "return Object.assign(new Image(), { src: arguments[0] }).decode()";
        browser.execute(decode, &[json!(format!("{root}zh/pictures/tour-replica-card.svg"))])?;
        browser.go(&format!("{root}plan.html"))?;
        plan_the_example(browser)?;
        browser.go(&format!("{root}lab/"))?;
        use_jq(browser)
    })
}

/// Waits until the first of some images is drawn.
fn wait_for_cards(browser: &Browser, images: &str) -> Result<()> {
    let is_drawn = "return document.querySelector(arguments[0])?.naturalWidth > 0";
    browser.wait_until(images, || Ok(browser.execute(is_drawn, &[json!(images)])? == true))
}

#[test]
fn tour_has_its_ending_without_a_network() -> Result<()> {
    with_host(|browser, site, root| {
        browser.go(root)?;
        wait_until_kept(browser, "pictures/tour-replica-card.svg", 1)?;
        disconnect(browser, site)?;
        tests::page::reload(browser)?;
        tests::playground::skip_to_ending(browser)?;
        wait_for_cards(browser, ".tour-ending img")
    })
}

#[test]
fn a_page_that_is_not_kept_says_how_to_keep_it() -> Result<()> {
    with_host(|browser, site, root| {
        browser.go(&format!("{root}lab/"))?;
        // The lab keeps the front page, and with it these pictures.
        for picture in ["lab/icon.svg", "pictures/tour-replica-card.svg"] {
            wait_until_kept(browser, &format!("{root}{picture}"), 1)?;
        }
        disconnect(browser, site)?;
        for (page, button) in
            [("course/", "Save this site for offline use"), ("zh/course/", "设为离线可用")]
        {
            browser.go(&format!("{root}{page}"))?;
            ensure!(browser.find("#not-kept")?.text()?.contains(button), "{page} names no button");
        }
        Ok(())
    })
}

#[test]
fn the_front_page_keeps_its_icons_and_opens_offline_after_a_switch_to_chinese() -> Result<()> {
    with_host(|browser, site, root| {
        browser.go(root)?;
        wait_until_kept(browser, &format!("{root}zh/index.html"), 1)?;
        browser.test_id("other-language")?.click()?;
        browser.find("html[lang^=zh]")?;
        let have_icons = "return Promise.all([...document.querySelectorAll('link[rel*=icon]')]
            .map(icon => fetch(icon.href))).then(all => all.length > 0 && all.every(r => r.ok))";
        ensure!(browser.execute(have_icons, &[])? == true, "an icon is missing");

        disconnect(browser, site)?;
        for address in [format!("{root}zh/index.html"), root.to_owned()] {
            browser.go(&address)?;
            browser.find("html[lang^=zh] [data-testid=live] svg.picture")?;
        }
        Ok(())
    })
}

#[test]
fn full_screen_keeps_the_talk_but_not_the_whole_site() -> Result<()> {
    with_host(|browser, site, root| {
        browser.go(&format!("{root}incidents/pd-6107.html"))?;
        browser.find(".live .stage")?.click()?;
        let dial = "return document.querySelector('[data-dial-src]')?.dataset.dialSrc";
        let dial = browser.execute(dial, &[])?;
        for file in ["../lab/index.html"].into_iter().chain(dial.as_str()) {
            wait_until_kept(browser, file, 1)?;
        }
        disconnect(browser, site)?;

        browser.press(PAGE_DOWN)?;
        browser.find(".now .to-lab")?.click()?;
        browser.within("dialog.lab iframe", || browser.test_id("elapsed").map(drop))?;
        browser.go(&format!("{root}incidents/pd-5044.html"))?;
        browser.find("#not-kept").map(drop)
    })
}

#[test]
fn a_talk_without_its_simulation_shows_still_pictures_and_ends_on_its_closing_slide() -> Result<()>
{
    for (part, failure) in [
        ("/lab/", Failure::Status(503)),
        ("regionscope_bg", Failure::Status(503)),
        ("regionscope_bg", Failure::Stall),
    ] {
        with_host(|browser, site, root| {
            site.fail(part, failure);
            browser.allow_motion()?;
            browser.go(&format!("{root}incidents/pd-5044.html?step=1"))?;
            // This click begins to load the simulation, so a stalled page never comes to rest.
            browser.without_waiting(|| browser.find(".live .stage")?.click())?;
            browser.find(".on-stage")?;
            browser.execute(HOLD_DEADLINE, &[])?;

            // Only a host that stalls makes the first step wait until its time is up.
            browser.without_waiting(|| browser.press(PAGE_DOWN))?;
            if matches!(failure, Failure::Stall) {
                browser.without_waiting(|| browser.run("giveUp()", &[]))?;
            }
            browser.find(".story:not([data-playing]) .now #step-2")?;

            let press_on = "const story = document.querySelector('.story');
                const key = { key: 'PageDown', bubbles: true, cancelable: true };
                const waits = [3, 4, 'causes', 'fix', 'cures', 'end'].map(() => {
                    document.body.dispatchEvent(new KeyboardEvent('keydown', key));
                    return story.matches('[data-playing], :has(dialog[open])');
                });
                return [waits.includes(true), story.matches('.ended')];";
            let found = browser.execute(press_on, &[])?;
            ensure!(found == json!([false, true]), "{part}, {failure:?}: waits, ended: {found}");
            Ok(())
        })?;
    }
    Ok(())
}

#[test]
fn a_search_that_cannot_be_loaded_says_so_and_a_remote_leads_back() -> Result<()> {
    with_host(|browser, site, root| {
        // A lab that the worker has kept would stand in for the failing one.
        site.fail("/worker.js", Failure::Status(404));
        browser.go(&format!("{root}incidents/pd-5044.html?step=4"))?;
        browser.find(".live .stage")?.click()?;
        browser.find(".on-stage")?;
        for _slide in ["cause", "fix", "repair"] {
            browser.press(PAGE_DOWN)?;
        }

        site.fail("touch=search", Failure::Status(503));
        browser.find(".closing-search")?.click()?;
        tests::page::wait_for_text(browser, "dialog.lab[open] > p", "could not be loaded")?;
        browser.press(PAGE_DOWN)?;
        browser.find(".ended:not(:has(dialog[open]))").map(drop)
    })
}

#[test]
fn one_page_of_the_manual_keeps_the_others_of_its_language() -> Result<()> {
    with_host(|browser, site, root| {
        browser.go(&format!("{root}zh/docs/"))?;
        for page in ["playground.html", "architecture.html"] {
            wait_until_kept(browser, page, 1)?;
        }
        disconnect(browser, site)?;
        browser.go(&format!("{root}zh/docs/playground.html"))?;
        browser.find(".manual-figure > button")?;
        browser.go(&format!("{root}zh/docs/architecture.html"))?;
        wait_for_cards(browser, "article img")
    })
}

#[test]
fn planner_explains_a_failed_download_and_then_works_without_a_network() -> Result<()> {
    with_host(|browser, site, root| {
        for (part, failure) in [("plan-worker", Failure::Status(503)), ("planner_bg", Failure::Cut)]
        {
            site.fail(part, failure);
            browser.go(&format!("{root}plan.html"))?;
            browser.wait_until("an explanation", || {
                Ok(browser.find("[role=status]")?.text()?.contains("could not be downloaded"))
            })?;
        }
        site.clear_failure();
        plan_the_example(browser)?;
        wait_until_kept(browser, "plan.html", 1)?;
        disconnect(browser, site)?;
        browser.go(&format!("{root}plan.html"))?;
        plan_the_example(browser)
    })
}
