//! Pages that start as a poster: the front page, and live clusters in other pages.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use site::Files;
use tests::page::{ENTER, elapsed, wait_for_text};
use tests::{browser::Browser, engine::Engine, site::Site};

/// A store's switch in the running app.
pub(crate) fn switch(store: u32, is_on: bool) -> String {
    format!("[data-testid=live] [data-target='switch:{store}'][aria-checked={is_on}]")
}

/// Clicks a store's switch in the size of the poster that is shown.
fn click_on_poster(browser: &Browser, store: u32) -> Result<()> {
    browser.find(".poster .picture")?;
    let shown = "return [...document.querySelectorAll('.poster-size')]
        .find(size => size.offsetHeight).dataset.size";
    let size = browser.execute(shown, &[])?;
    browser.find(&format!("[data-size={size}] [data-target='switch:{store}']"))?.click()
}

fn has_loaded_wasm(browser: &Browser) -> Result<bool> {
    let script = "return performance.getEntries().some(({ name }) => name.endsWith('.wasm'))";
    Ok(browser.execute(script, &[])? == true)
}

fn value(browser: &Browser, selector: &str) -> Result<String> {
    Ok(browser.find(selector)?.property("value")?.as_str().context("it is a field")?.to_owned())
}

#[test]
fn an_early_click_is_acknowledged_and_performed_and_nothing_moves() -> Result<()> {
    if Engine::from_environment()? != Engine::Chromium {
        eprintln!("left out: only Chromium runs a test's script before the page's");
        return Ok(());
    }
    let browser = Browser::blank()?;
    crate::opening::visit_poster(&browser, "../")?;
    browser.without_waiting(|| {
        [1, 2, 502, 2].into_iter().try_for_each(|store| click_on_poster(&browser, store))
    })?;
    wait_for_text(&browser, ".poster-status", "Your click will be applied")?;
    let boxes = "return ['header nav', '.picture-box', '.screen-foot']
        .map(part => document.querySelector(part).getBoundingClientRect())
        .map(({ x, y, width, height }) => [x, y, width, height].map(Math.round))";
    let before = browser.execute(boxes, &[])?;
    browser.execute("release()", &[])?;
    browser.wait_for_rest()?;
    for (store, is_on) in [(1, false), (502, false), (2, true)] {
        browser.find(&switch(store, is_on))?;
    }
    browser.find("[data-target='switch:2']:focus")?;
    let after = browser.execute(boxes, &[])?;
    ensure!(before == after, "the layout moved from {before} to {after}");
    Ok(())
}

#[test]
fn journey_embed_waits_for_a_touch_limits_actions_pauses_and_stores_nothing() -> Result<()> {
    let browser = Browser::blank()?;
    let documentation = Site::start(&browser)?;
    browser.visit("../live.html")?;
    let root = browser.execute("return new URL('.', location).href", &[])?;
    let root = root.as_str().context("it is an address")?;
    let page = format!(
        "<!doctype html><link rel=icon href=data:,><script src={root}embed.js defer></script>
        <p style=width:700px><a href={root}live.html?actions=switch,write&lang=zh>Try it</a>
        <p style=height:4000px>This <a href={root}live.html>link</a> stays a link."
    );
    documentation.publish(Files::from([("index.html".to_owned(), page.into())]));
    browser.go(&documentation.address())?;
    browser.within("iframe", || {
        let offers_only_writes = || {
            browser.find("[data-touch='action:more']")?;
            ensure!(browser.count(".action-others button")? == 1, "other actions are offered");
            Ok(())
        };
        browser.find(".poster:lang(zh)")?;
        // A frame that loads the simulation is not at rest before it has it.
        browser.wait_for_rest()?;
        ensure!(!has_loaded_wasm(&browser)?, "the simulation loads before a touch");
        offers_only_writes()?;
        // Other pages register a service worker some seconds after their start.
        let hasten = "const later = setTimeout;
            window.setTimeout = (work, ms) => later(work, ms < 10000 ? 0 : ms);
            navigator.serviceWorker.register = async () => (window.registers = true);";
        browser.execute(hasten, &[])?;
        click_on_poster(&browser, 1)?;
        ensure!(browser.execute("return 'registers' in window", &[])? == false, "it has a worker");
        browser.find(&switch(1, false))?;
        ensure!(has_loaded_wasm(&browser)?, "the test does not see downloads");
        offers_only_writes()
    })?;
    ensure!(browser.count("iframe")? == 1, "a link in a sentence became a frame");

    // The clock advances only in animation frames and after the short timers of a page that dozes,
    // so it stands once the page waits for neither.
    let count_wakes = "window.asked = new Set();
        const count = (ask, cancel) => {
            const { [ask]: begin, [cancel]: end } = window;
            window[cancel] = id => (asked.delete(ask + id), end(id));
            window[ask] = (work, ms = 0) => {
                const id = begin(now => (asked.delete(ask + id), work(now)), ms);
                if (ms < 100) asked.add(ask + id);
                return id;
            };
        };
        count('requestAnimationFrame', 'cancelAnimationFrame');
        count('setTimeout', 'clearTimeout');";
    let asks_to_wake = |asks: bool| {
        browser.wait_until(format!("a page that asks to be woken: {asks}"), || {
            Ok(browser.within("iframe", || browser.execute("return asked.size > 0", &[]))? == asks)
        })
    };
    browser.within("iframe", || browser.execute(count_wakes, &[]))?;
    asks_to_wake(true)?;
    browser.execute("scrollTo(0, 3000)", &[])?;
    asks_to_wake(false).context("time passes out of sight")?;
    let now = || browser.within("iframe", || elapsed(&browser));
    let paused = now()?;
    browser.execute("scrollTo(0, 0)", &[])?;
    browser.wait_until("time passing again", || Ok(now()? != paused))?;

    // Leaving a page is one more occasion to save.
    browser.go(&format!("{root}live.html"))?;
    let stored = "return (async () => [localStorage.length, sessionStorage.length,
        (await navigator.serviceWorker?.getRegistrations() ?? []).length])()";
    let stored = browser.execute(stored, &[])?;
    ensure!(stored == json!([0, 0, 0]), "local and session entries, and workers: {stored}");
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}

#[test]
fn a_frame_does_not_take_back_the_focus_that_left_it_during_a_redraw() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../404.html")?;
    let embed = "const frame = document.createElement('iframe');
        Object.assign(frame, { src: 'live.html', width: 700, height: 420 });
        document.body.replaceChildren(document.createElement('button'), frame);";
    browser.run(embed, &[])?;
    browser.within("iframe", || {
        click_on_poster(&browser, 1)?;
        browser.focus(&switch(1, false))?;
        // The running clock's attribute is set in the middle of each redraw.
        let leave = "const set = Element.prototype.setAttribute;
            window.redraws = 0;
            Element.prototype.setAttribute = function (name, value) {
                if (name === 'data-ms' && !redraws++) parent.document.body.firstChild.focus();
                set.call(this, name, value);
            };";
        browser.execute(leave, &[])?;
        browser
            .wait_until("two redraws", || Ok(browser.execute("return redraws > 1", &[])? == true))
    })?;
    ensure!(browser.count("button:focus")? == 1, "the frame has taken the focus back");
    Ok(())
}

#[test]
fn a_run_of_the_playground_is_shared_and_embedded() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../")?;
    browser.find(&switch(2, true))?.click()?;
    browser.find(&switch(2, false))?;
    browser.test_id("open-share")?.click()?;
    let link = value(&browser, "#share-link")?;
    browser.find("[data-embed]")?.send_keys(ENTER)?;
    browser.find(".embed-dialog [value=fail]")?.click()?;
    let preview = ".embed-dialog iframe[src*='actions=switch,recovery']";
    browser.within(preview, || {
        browser.find(".poster-cover img:not([hidden])")?;
        ensure!(!has_loaded_wasm(&browser)?, "the simulation loads before a touch");
        browser.find(".poster-cover .poster-start")?.send_keys(ENTER)?;
        browser.find(&switch(2, false))?;
        ensure!(browser.count("[data-touch='action:fail']")? == 0, "failures are offered");
        Ok(())
    })?;
    let address = browser.find(preview)?.attribute("src")?.unwrap_or_default();
    let code = value(&browser, ".embed-dialog [name=html]")?;
    ensure!(code.contains(&address.replace('&', "&amp;")), "the code is not the preview's: {code}");

    let reader = Browser::blank()?;
    reader.go(&link)?;
    reader.find(&format!("[data-mode=playground] {}", switch(2, false))).map(drop)
}

#[test]
fn a_frame_shows_the_view_that_it_opens_before_the_simulation_loads() -> Result<()> {
    let browser = Browser::blank()?;
    let shown_text = "const image = document.querySelector('.poster-cover img');
        if (document.querySelector('.poster .screen').offsetHeight) return 'the whole cluster';
        return image.decode().then(() => fetch(image.src)).then(file => file.text());";
    for (address, expected) in [
        ("live.html?open=ranges", "Rows of"),
        ("live.html?open=30", "Region 30"),
        ("zh/live.html?open=30", "属于 orders 表"),
        ("live.html", "the whole cluster"),
    ] {
        browser.visit(&format!("../{address}"))?;
        let shown = browser.execute(shown_text, &[])?;
        ensure!(shown.as_str().is_some_and(|text| text.contains(expected)), "{address}: {shown}");
        ensure!(!has_loaded_wasm(&browser)?, "{address} does not wait for a touch");
    }
    Ok(())
}

#[test]
fn wrong_parameters_are_reported_before_the_simulation_loads() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../live.html?actions=switch,<b>&theme=blue&open=x&incident=y#poster=AAAA")?;
    for expected in [
        "actions=<b>. Expected: switch, fail",
        "theme=blue. Expected: light, dark",
        "open=x. Expected: the ID of a Region, or the word \"ranges\"",
        "incident=y. Expected:",
        "poster. Expected: the complete code",
    ] {
        wait_for_text(&browser, ".parameter-problems:not([hidden])", expected)?;
    }
    Ok(())
}

#[test]
fn a_picture_becomes_a_story_with_each_of_its_addresses_and_other_links_stay() -> Result<()> {
    let browser = Browser::blank()?;
    let documentation = Site::start(&browser)?;
    browser.visit("../404.html")?;
    let root = browser.execute("return new URL('.', location).href", &[])?;
    let root = root.as_str().context("it is an address")?;
    let picture = format!("<img src={root}pictures/tikv-18440-7.svg alt=Story height=40>");

    for (index, (address, shown)) in [
        ("embed/tikv-18440.html", ".opening"),
        ("embed/tikv-18440.html#step-7", ".now #step-7"),
        ("zh/embed/tikv-18440.html?step=7", ".now #step-7:lang(zh)"),
        ("incidents/tikv-18440.html", ".opening"),
    ]
    .into_iter()
    .enumerate()
    {
        let page = format!(
            "<!doctype html><link rel=icon href=data:,>
            <script src={root}embed.js data-release=8.5 defer></script>
            <p><a href=embed/video.html>{picture}</a>
            <p><a href='{root}{address}'>The story</a>
            <p><a href='{root}{address}'>{picture}</a>"
        );
        documentation.publish(Files::from([(format!("{index}.html"), page.into())]));
        browser.go(&format!("{}{index}.html", documentation.address()))?;

        browser.within("iframe", || {
            browser.find(shown)?;
            wait_for_text(&browser, ".your-release", "8.5.5")
        })?;
        ensure!(browser.count("a")? == 2, "beside {address}, another link became a frame");
    }
    Ok(())
}

/// The tests rely on `data-busy`, also on a machine that is too slow to replay behind the poster.
#[test]
fn an_embed_that_appears_during_its_replay_is_not_at_rest() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../live.html?incident=pd-9624&a=8.5.2&at=60000")?;
    // The hidden replay gives up after 2 s by `performance.now`, and Yew pauses after 16 ms by
    // `Date.now`. With these clocks, both happen at once.
    let speed_up_clocks = "const realNow = performance.now.bind(performance), realDate = Date.now;
        let replaySkewMs = 0, yewSkewMs = 0;
        performance.now = () => {
            if (!document.querySelector('[data-testid=live]')) replaySkewMs += 1000;
            return realNow() + replaySkewMs;
        };
        Date.now = () => realDate() + (yewSkewMs += 16);";
    browser.execute(speed_up_clocks, &[])?;
    let record_moments = "new MutationObserver(() => {
            const clock = document.querySelector('[data-testid=live] [data-testid=elapsed]');
            if (!clock) return;
            window.firstShown ??= Number(clock.dataset.ms);
            if (document.querySelector('[data-busy]')) return;
            window.firstRest ??= Number(clock.dataset.ms);
        }).observe(document, { subtree: true, childList: true, attributeFilter: ['data-busy'] });";
    browser.execute(record_moments, &[])?;

    browser.click_at(".poster-cover .poster-start")?;

    let moments = browser.execute("return [window.firstShown, window.firstRest]", &[])?;
    let [first_shown, first_rest]: [u64; 2] = serde_json::from_value(moments)?;
    ensure!(first_shown < 60_000, "the replay had ended behind the poster");
    ensure!(first_rest >= 60_000, "it was at rest at {first_rest} ms");
    Ok(())
}
