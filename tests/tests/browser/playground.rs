//! A newcomer gets from the front page to the bug beside its fix: by mouse, touch and keyboard.

use anyhow::{Result, bail, ensure};
use serde_json::json;
use tests::keys::{ENTER, ESCAPE, TAB};
use tests::page::{
    DRAWN, STORES, choose, choose_under_more, click_in_menu, elapsed, ensure_no_errors, part,
    state, text_of, wait_for_switch, wait_for_text,
};
use tests::playground::{self, SUGGESTION, SUGGESTIONS};
use tests::{browser::Browser, engine::Engine};

/// The live region from which screen readers announce the verdicts.
const ANNOUNCEMENT: &str = "[role=status][data-testid=outcome]";

const HEADLINE: &str = "[data-testid=headline]";

/// Waits for the contrast: the two releases side by side, each with its learner and its value.
fn shows_the_bug_beside_its_fix(browser: &Browser) -> Result<()> {
    wait_for_text(browser, HEADLINE, "the replica never comes back")?;
    for (cluster, mark) in [(0, "dead"), (1, "learner")] {
        browser.find(&format!("{}[data-mark={mark}]", part(cluster, "peer:60:503")))?;
    }
    let summary = browser.find("[data-testid=live] svg.picture")?.attribute("aria-label")?;
    let summary = summary.unwrap_or_default();
    let (bug, fix) = summary.split_once("8.5.8").unwrap_or_default();
    ensure!(bug.contains("8.5.2 with the bug") && bug.contains(": 0%"), "{summary}");
    ensure!(fix.contains("with the fix") && fix.contains(": 100%"), "{summary}");
    wait_for_text(browser, "[data-testid=sentence]", "Both releases lost")
}

#[test]
fn journey_tour_three_clicks_lead_to_the_bug_and_the_lab_keeps_the_run() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    playground::open(&browser)?;
    ensure!(browser.count("[data-world]")? == 1, "equal releases have two pictures");
    for (words, drawn) in SUGGESTIONS.into_iter().zip(["Leader", "ahead", "Dead"]) {
        wait_for_text(&browser, SUGGESTION, words)?;
        wait_for_text(&browser, DRAWN, drawn)?;
        browser.click_at(SUGGESTION)?;
    }
    shows_the_bug_beside_its_fix(&browser)?;
    playground::pause(&browser)?;
    browser.click_at("#why-sentence")?;
    wait_for_text(&browser, "[data-testid=why-summary]", "a bug in this release")?;
    // The lab has only some of the texts, which no native test would notice.
    wait_for_text(&browser, "[data-testid=replica-stages]", "has dead learners.")?;
    let is_beside = "const box = name => document.querySelector(name).getBoundingClientRect();
        return box('.picture-box').right <= box('.causes').left";
    ensure!(browser.execute(is_beside, &[])? == true, "the answer covers a release");
    shows_the_bug_beside_its_fix(&browser)?;
    ensure!(browser.count("[data-testid=why-details][open]")? == 0, "the chain is unfolded");
    browser.click_at("#why-close")?;
    let before = state(&browser)?;
    browser.click_at("[data-testid=toggle-lab]")?;
    browser.test_id("console-input")?;
    ensure!(state(&browser)? == before, "the lab has another run");
    shows_the_bug_beside_its_fix(&browser)?;
    ensure_no_errors(&browser)
}

/// On a slow machine, Yew pauses in the middle of a redraw. In such a pause the button can still
/// say Skip ahead, although the step has ended.
#[test]
fn a_late_click_on_skip_ahead_does_not_begin_the_next_step() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    playground::open(&browser)?;
    let [failure, recovery, replica] = SUGGESTIONS;
    playground::take_step(&browser, failure)?;
    // Yew pauses with a timer once `Date.now` has gained 16 ms.
    let skip_in_every_pause = "const [button, label] = arguments;
        const realNow = Date.now, realSetTimeout = setTimeout;
        let gained = 0;
        Date.now = () => realNow() + (gained += 16);
        window.skips = 0;
        window.setTimeout = (resume, ms) => realSetTimeout(() => {
            if (document.querySelector(button).textContent === label) {
                document.querySelector(button).click();
                window.skips += 1;
            }
            resume();
        }, ms);";
    browser.execute(skip_in_every_pause, &[json!(SUGGESTION), json!("Skip ahead")])?;

    browser.click_at(SUGGESTION)?;
    browser.wait_until("the end of a step", || {
        let label = text_of(&browser, SUGGESTION)?;
        Ok(label != "Skip ahead" && !label.contains(recovery))
    })?;
    browser.wait_for_rest()?;

    ensure!(browser.execute("return skips", &[])? != 0, "Skip ahead was never clicked");
    let label = text_of(&browser, SUGGESTION)?;
    ensure!(label.contains(replica), "the tour went on by itself, to {label:?}");
    Ok(())
}

#[test]
fn ending_names_three_causes_and_leads_through_the_other_acts() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    playground::skip_to_ending(&browser)?;
    wait_for_text(&browser, DRAWN, "repaired by you")?;
    browser.click_at(SUGGESTION)?;
    browser.find(".tour-ending:focus")?;
    browser.wait_for_count(".tour-ending li:has(img, p)", 3)?;

    browser.test_id("act-1")?.click()?;
    for words in ["Remove TiFlash 502", "newest release", "proposed fix"] {
        playground::take_step(&browser, words)?;
    }
    wait_for_text(&browser, DRAWN, "unreleased")?;
    playground::take_step(&browser, "Restart TiKV 5")?;

    browser.test_id("act-3")?.click()?;
    for words in ["Rebuild PD", "Ask for a TiFlash replica", "Remove both dead members"] {
        playground::take_step(&browser, words)?;
    }
    wait_for_text(&browser, ".tour-ending", view::Lang::En.text("tour-seen-all"))?;
    wait_for_text(&browser, ".tour-releases", "upgrade to 8.5.8")?;
    ensure!(browser.count(".tour-ending .strip")? == 0, "the chart is not folded");
    browser.find(".tour-ending summary")?.send_keys(tests::page::ENTER)?;
    wait_for_text(&browser, ".tour-ending .says-yes mark", "avoid 8.5.7")?;
    wait_for_text(&browser, ".tour-ending .strip-avoid", "can cause an outage")?;

    let other_controls = browser.roles_and_names(".tour-links > *")?;
    ensure!(other_controls == [["link", "The real incident"], ["link", "Take the course"]]);

    choose_under_more(&browser, "tour-without-link")?;
    playground::skip_to_contrast(&browser)?;
    wait_for_text(&browser, HEADLINE, "the bug did not strike")?;
    ensure_no_errors(&browser)
}

#[test]
fn on_a_phone_the_ending_shows_the_next_card_with_its_button() -> Result<()> {
    let Some(browser) = crate::touch::phone()? else { return Ok(()) };
    playground::open(&browser)?;
    playground::skip_to_ending(&browser)?;
    let is_in_window = "const card = document.querySelector(arguments[0]).closest('li');
        const { top, bottom } = card.getBoundingClientRect();
        return top >= 0 && bottom <= innerHeight;";
    let goes_to = |button: &str| {
        browser.tap(SUGGESTION)?;
        ensure!(browser.execute(is_in_window, &[json!(button)])? == true, "{button} is hidden");
        browser.tap(button)
    };
    goes_to("[data-testid=act-1].primary")?;
    for words in ["Remove TiFlash 502", "newest release", "proposed fix", "Restart TiKV 5"] {
        playground::take_step(&browser, words)?;
    }
    goes_to("[data-testid=act-3].primary")
}

#[test]
fn the_replay_of_a_found_difference_shows_one_region_and_leads_back() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    playground::skip_to_ending(&browser)?;
    playground::unfold(&browser)?;
    click_in_menu(&browser, "releases", "find-difference")?;
    browser.find("#hunt-next")?.click()?;
    let next = "[data-testid=next-step]";
    wait_for_text(&browser, next, "Back to the tour")?;
    browser.find("[data-touch='distance:region'][aria-pressed=true]")?;
    browser.click_at(next)?;
    browser.find(".tour-ending:focus")?;
    ensure_no_errors(&browser)
}

#[test]
fn share_has_one_picture_and_shows_the_link_only_without_a_clipboard() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    browser.execute("Object.defineProperty(navigator, 'clipboard', { value: undefined })", &[])?;
    browser.test_id("open-share")?.send_keys(tests::page::ENTER)?;
    browser.find("#share .share-preview svg.picture")?;
    let shows_link = "return document.querySelector('#share-link').checkVisibility()";
    ensure!(browser.execute(shows_link, &[])? == false, "the link is not folded away");

    tab_to(&browser, "[data-testid=share-moment]")?;
    browser.test_id("share-start")?.click()?;
    tab_to(&browser, "[data-testid=copy-link]")?;
    browser.press(ENTER)?;
    let is_selected = "const link = document.querySelector('#share-link');
        return link.checkVisibility() && link.value === location.origin + location.pathname
            && link.selectionEnd - link.selectionStart === link.value.length;";
    browser.wait_until("the selected link", || Ok(browser.execute(is_selected, &[])? == true))?;

    browser.press(ESCAPE)?;
    browser.find("[data-testid=play][aria-label=Pause]")?;
    ensure_no_errors(&browser)
}

#[test]
fn journey_free_play_own_action_leaves_the_tour_and_more_leads_back() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    playground::take_step(&browser, SUGGESTIONS[0])?;
    let on_tour = text_of(&browser, HEADLINE)?;
    browser.click_at(&part(0, "switch:5"))?;
    wait_for_switch(&browser, 5, false)?;
    browser.wait_until("another headline", || Ok(text_of(&browser, HEADLINE)? != on_tour))?;
    choose_under_more(&browser, "tour-return")?;
    wait_for_switch(&browser, 5, true)?;
    wait_for_text(&browser, HEADLINE, &on_tour)?;

    // One button stands for the other actions, and hands the focus on to them.
    ensure!(browser.count("[data-testid=release-0]")? == 0, "the tour offers other releases");
    browser.find("[data-touch='action:others']")?.send_keys(tests::page::ENTER)?;
    browser.find("[data-touch='action:fail']:focus")?;
    browser.test_id("release-0")?;

    // Escape closes the menu of releases, and nothing below it.
    browser.test_id("releases")?.send_keys(tests::page::ENTER)?;
    browser.find(".release-menu[open]")?;
    browser.press(ESCAPE)?;
    browser.find(".release-menu:not([open]) summary:focus")?;
    browser.find("[data-touch='distance:region'][aria-pressed=true]")?;
    ensure_no_errors(&browser)
}

#[test]
fn three_taps_on_a_phone_show_the_bug_and_its_fix_together() -> Result<()> {
    let Some(browser) = crate::touch::phone()? else { return Ok(()) };
    playground::open(&browser)?;
    for words in SUGGESTIONS {
        wait_for_text(&browser, SUGGESTION, words)?;
        browser.tap(SUGGESTION)?;
    }
    shows_the_bug_beside_its_fix(&browser)?;
    let is_in_window = "const { top, bottom } = document.querySelector('.picture-box')
            .getBoundingClientRect();
        return 0 <= top && bottom <= innerHeight;";
    ensure!(browser.execute(is_in_window, &[])? == true, "a side is out of sight");
    browser.tap(&part(0, "switch:5"))?;
    wait_for_switch(&browser, 5, false)?;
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
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    wait_for_text(&browser, ANNOUNCEMENT, "8.5.2: Healthy")?;
    // A live region that is replaced instead of changed is not read out.
    browser
        .execute("window.region = document.querySelector(arguments[0])", &[json!(ANNOUNCEMENT)])?;
    tab_to(&browser, SUGGESTION)?;
    let outcomes = ["8.5.2: Unavailable", "8.5.2: Degraded", "8.5.2, TiFlash replica: 0%"];
    for (words, outcome) in SUGGESTIONS.into_iter().zip(outcomes) {
        wait_for_text(&browser, SUGGESTION, words)?;
        ensure!(has_focus(&browser, SUGGESTION)?, "the focus is lost before {words:?}");
        browser.press(ENTER)?;
        wait_for_text(&browser, ANNOUNCEMENT, outcome)?;
    }
    shows_the_bug_beside_its_fix(&browser)?;
    // Both releases are degraded, so only their large values tell them apart.
    wait_for_text(&browser, ANNOUNCEMENT, "8.5.8, TiFlash replica: 100%")?;
    let is_read = "return window.region.checkVisibility() && !region.closest('[aria-hidden]')";
    ensure!(browser.execute(is_read, &[])? == true, "the live region was replaced or hidden");
    ensure_no_errors(&browser)
}

#[test]
fn each_store_has_a_switch_with_its_name() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    let found = browser.roles_and_names(STORES)?;
    let names = ["TiKV 1", "TiKV 2", "TiFlash 502", "TiKV 5", "TiFlash 503"];
    ensure!(found == names.map(|name| ["switch", name]), "{found:?}");
    // The arrow keys lead there from the picture's one Tab stop, which `keyboard.rs` checks.
    browser.focus(&part(0, "switch:1"))?;
    for (key, is_on) in [(' ', false), (ENTER, true)] {
        browser.press(key)?;
        wait_for_switch(&browser, 1, is_on)?;
    }
    browser.find("[data-testid=play][aria-label=Pause]")?;
    ensure!(browser.execute("return scrollY", &[])? == 0, "Space scrolls the page");
    browser.click_at("[data-testid=undo]")?;
    wait_for_switch(&browser, 1, false)
}

/// Whether a child of this layer is in another place in each of three frames in a row, although the
/// page does not touch it.
const BROWSER_MOVES: &str = "return (async () => {
    const watched = [...document.querySelector(arguments[0]).children]
        .map(part => ({ part, form: part.outerHTML, places: new Set() }));
    for (let count = 0; count < 3; count++) {
        await new Promise(requestAnimationFrame);
        for (const { part, form, places } of watched) {
            const { opacity, transform } = getComputedStyle(part);
            if (opacity === '1' && part.outerHTML === form) places.add(transform);
        }
    }
    return watched.some(({ places }) => places.size === 3);
})()";

fn wait_for_motion(browser: &Browser) -> Result<()> {
    for layer in [".p-messages", ".p-shapes"] {
        browser.wait_until(format!("motion in {layer}"), || {
            Ok(browser.execute(BROWSER_MOVES, &[json!(layer)])? == true)
        })?;
    }
    Ok(())
}

/// Watches for a simulated second, in which the tour's load writes once.
fn ensure_no_motion(browser: &Browser) -> Result<()> {
    browser.wait_for_count(".p-messages *", 0)?;
    let now = || -> Result<u64> { Ok(elapsed(browser)?.parse()?) };
    let end = now()? + 1_000;
    browser.wait_until("a running clock", || {
        ensure!(browser.count(".p-messages *")? == 0, "a message moves despite reduced motion");
        Ok(end < now()?)
    })
}

#[test]
fn messages_move_unless_motion_is_reduced() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    playground::open(&browser)?;
    wait_for_motion(&browser)?;
    if browser.engine() == Engine::Chromium {
        browser.emulate_media("prefers-reduced-motion", "reduce")?;
        browser.find("html[data-motion=less]")?;
        ensure_no_motion(&browser)?;
        browser.allow_motion()?;
        wait_for_motion(&browser)?;
    }
    choose(&browser, "motion", "less")?;
    ensure_no_motion(&browser)?;
    // A paused picture shows the messages that are under way.
    playground::pause(&browser)?;
    browser.find(".p-messages *").map(drop)
}

#[test]
fn the_press_that_closes_a_note_also_reaches_the_filled_button() -> Result<()> {
    let browser = Browser::blank()?;
    playground::open(&browser)?;
    browser.click_at("[data-testid=live] [id='action:others']")?;
    browser.click_at("[id='action:recovery']")?;
    wait_for_text(&browser, "[data-testid=note]", "nothing needs unsafe recovery")?;
    browser.click_at("[data-testid=note]")?;
    ensure!(browser.count("[data-testid=note]")? == 1, "a press on the note closes it");

    browser.click_at(SUGGESTION)?;
    wait_for_text(&browser, HEADLINE, "writes stop")?;
    ensure!(browser.count("[data-testid=note]")? == 0, "the note stays open");
    Ok(())
}
