//! The figure on the static pages: it steps and compares without any WebAssembly, at every width.

use std::fs;

use anyhow::{Context, Result, ensure};
use figure::Story;
use scenario::library;
use serde_json::{Value, json};
use tests::export::single_file;
use tests::keys::{ENTER, ESCAPE, HOME, LEFT, PAGE_DOWN, PAGE_UP, RIGHT};
use tests::page::wait_for_text;
use tests::{browser::Browser, project};
use view::Lang;

use crate::{access::Axe, layout::SMALLEST_TEXT, playing::HOLD_DEADLINE};

/// The main story, seen from the lab.
const STORY: &str = "../incidents/tikv-18440.html";
/// Where the figure changes its form: a desk, a frame, a phone.
const SIZES: [(u32, u32); 3] = [(1280, 800), (700, 420), (390, 844)];

/// The live cluster or the lab, while it covers the story page.
const OVER_THE_STORY: &str = "[data-detour=shown], dialog.lab[open]";

/// Keeps the hidden frame from getting its address. The page is then never at rest after a step.
pub(crate) const NO_SIMULATION: &str =
    "Object.defineProperty(HTMLIFrameElement.prototype, 'src', { set() {} })";

/// Opens the speaker's notes at `address` in the frame `#notes`, which stands in for their window.
pub(crate) fn open_notes(browser: &Browser, address: &str) -> Result<()> {
    let script = "const notes = document.createElement('iframe');
        notes.id = 'notes';
        notes.src = arguments[0];
        notes.onload = () => { notes.className = 'loaded'; };
        document.body.append(notes)";
    browser.run(script, &[json!(address)])?;
    browser.find("#notes.loaded").map(drop)
}

pub(crate) fn page_down_in_notes(browser: &Browser) -> Result<()> {
    let script = "document.querySelector('#notes').contentDocument.body
        .dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }))";
    browser.run(script, &[])
}

/// What is shown of the story: its headline, and the number of releases in its scene.
fn shown(browser: &Browser) -> Result<Value> {
    let script = "const seen = all => [...document.querySelectorAll(all)]
            .filter(one => one.checkVisibility({ visibilityProperty: true }));
        return [seen('.story h1:not(.unseen), .moment h2')[0].innerText,
            seen('.start .picture, .now .scene [data-world]').length];";
    browser.execute(script, &[])
}

fn press(browser: &Browser, button: &str) -> Result<()> {
    browser.find(&format!(".steps {button}"))?.click()
}

/// A static step is there at once, whatever the hidden frame does.
fn turn_page(browser: &Browser, key: char) -> Result<()> {
    browser.without_waiting(|| browser.press(key))
}

#[test]
fn story_is_stepped_through_without_webassembly() -> Result<()> {
    let browser = Browser::with_own_process()?;
    browser.visit(STORY)?;
    browser.find(".live")?;
    let wasm: Vec<_> =
        browser.requests()?.into_iter().filter(|url| url.ends_with(".wasm")).collect();
    ensure!(wasm.is_empty(), "the page fetched {wasm:?} before the first action");
    browser.execute(NO_SIMULATION, &[])?;
    browser.without_waiting(|| {
        let opening = shown(&browser)?;
        press(&browser, ".go")?;
        // The step waits a moment for the simulation, under the picture before it.
        browser.find(".story:not([data-playing])")?;
        let first = shown(&browser)?;
        ensure!(first != opening, "the first step looks like the opening: {first}");
        press(&browser, ".go")?;
        ensure!(
            browser.execute("return location.hash", &[])? == json!("#step-2"),
            "in the address"
        );
        browser.press(PAGE_UP)?;
        ensure!(shown(&browser)? == first, "one goes back to the same step");
        Ok(())
    })?;
    browser.visit("../incidents/tikv-18440.html?step=5&theme=dark")?;
    ensure!(browser.execute("return document.documentElement.dataset.theme", &[])? == "dark");
    ensure!(browser.count(".live .step.now #step-5")? == 1, "the address names the step");
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}

#[test]
fn both_releases_can_be_compared_at_every_width_and_nothing_is_cut_off() -> Result<()> {
    let browser = Browser::blank()?;
    let axe = Axe::load()?;
    for page in ["../incidents/tikv-18440.html", "../zh/incidents/tikv-18440.html"] {
        for (width, height) in SIZES {
            browser.resize(width, height)?;
            for step in 0..=8 {
                browser.visit(&format!("{page}?theme=light#step-{step}"))?;
                browser.find(".live")?;
                let wide = "return document.documentElement.scrollWidth - innerWidth";
                let place = format!("{page}, {width} px, step {step}");
                let over = browser.execute(wide, &[])?;
                ensure!(over.as_i64().is_some_and(|over| over <= 0), "{place}: {over} px too wide");
                // Step 0 is the cluster at the start, and step 7 the first comparison.
                let releases = &shown(&browser)?[1];
                let expected = if step >= 7 { 2 } else { 1 };
                ensure!(releases == expected, "{place}: {releases} releases");
            }
            axe.look(&browser, &format!("{page}, {width} px"))?;
        }
    }
    Ok(())
}

/// `embed.js` and the examples for documentation give a frame one height for all steps.
#[test]
fn no_step_scrolls_or_has_small_text_in_a_frame() -> Result<()> {
    let browser = Browser::blank()?;
    for page in ["../embed/tikv-18440.html", "../zh/embed/tikv-18440.html"] {
        for (width, height) in [(700, 420), (320, 760)] {
            browser.without_waiting(|| browser.resize(width, height))?;
            browser.visit(page)?;
            browser.find(".live")?;
            browser.execute(NO_SIMULATION, &[])?;
            for step in 0..=8 {
                let over = "const page = document.documentElement;
                    return [page.scrollWidth - innerWidth, page.scrollHeight - innerHeight];";
                let over = browser.execute(over, &[])?;
                ensure!(over == json!([0, 0]), "{page}, {width} px, step {step}: {over} px over");
                let smallest = browser.execute(SMALLEST_TEXT, &[json!(".story")])?;
                let is_legible = smallest.as_f64() >= Some(13.0);
                ensure!(is_legible, "{page}, {width} px, step {step}: text of {smallest} px");
                turn_page(&browser, PAGE_DOWN)?;
            }
        }
    }
    Ok(())
}

/// What is wrong on a stage: what does not fit, what is too small for the last row, and whether a
/// sentence reaches into the buttons.
const ON_STAGE: &str = "const story = document.querySelector('.story');
    const seen = all => [...story.querySelectorAll(all)]
        .filter(one => one.checkVisibility({ visibilityProperty: true }));
    const isText = node => node.nodeType === Node.TEXT_NODE && node.data.trim();
    const isSmall = one => parseFloat(getComputedStyle(one).fontSize)
        < (one.closest('.say') ? 24 : 20);
    const texts = seen('h1, .steps *, .now *:not(svg *)')
        .filter(one => [...one.childNodes].some(isText));
    const [picture] = seen('.start .picture, .now .picture');
    const height = label => label.getScreenCTM().a * label.getAttribute('font-size');
    const labels = [...picture.querySelectorAll('text')];
    const bottoms = seen('.say').map(one => one.getBoundingClientRect().bottom);
    const tops = seen('.steps button, .doors a').map(one => one.getBoundingClientRect().top);
    return [
        // The simulation's frame reaches 4 px into the border, for the outlines of its controls.
        story.clientWidth + 4 < story.scrollWidth && 'too wide',
        story.clientHeight < story.scrollHeight && 'too high',
        Math.min(...tops) < Math.max(...bottoms) && 'a sentence under the buttons',
        picture.getBoundingClientRect().height < innerHeight / 2 && 'a small picture',
        ...texts.filter(isSmall).concat(labels.filter(one => height(one) < innerHeight / 40))
            .map(one => `small: ${one.textContent}`),
    ].filter(Boolean).join(', ');";

#[test]
fn every_incident_can_be_read_on_a_stage() -> Result<()> {
    let browser = Browser::blank()?;
    let ids = seeds::sample_of(library::incident_ids());
    for page in ids.flat_map(|id| ["", "zh/"].map(|own| format!("{own}incidents/{id}"))) {
        browser.visit(&format!("../{page}.html"))?;
        browser.execute(NO_SIMULATION, &[])?;
        browser.without_waiting(|| browser.find(".live .stage")?.click())?;
        browser.find(".on-stage:fullscreen")?;
        let count = browser.count(".step")?;
        // Forward at one size and back at the other, because resizing is slow.
        for (width, height, key) in [(1024, 768, PAGE_DOWN), (1280, 720, PAGE_UP)] {
            browser.without_waiting(|| browser.resize(width, height))?;
            for presses in 0..=count {
                if presses > 0 {
                    turn_page(&browser, key)?;
                }
                let step = if key == PAGE_DOWN { presses } else { count - presses };
                let wrong = browser.execute(ON_STAGE, &[])?;
                ensure!(wrong == "", "{page}, {width} px, step {step}: {wrong}");
            }
        }
    }
    Ok(())
}

#[test]
fn a_story_opens_on_its_cluster_and_only_its_card_has_the_two_values() -> Result<()> {
    let browser = Browser::blank()?;
    let values_and_pictures = "const seen = all => [...document.querySelectorAll(all)]
            .filter(one => one.checkVisibility({ visibilityProperty: true }));
        return [seen('.large-values strong').map(value => value.textContent),
            seen('.story .picture').length]";
    for (page, expected) in [
        ("../incidents/", json!([["0%", "100%"], 0])),
        (STORY, json!([[], 1])),
        ("../embed/tikv-18440.html#step-9", json!([[], 1])),
    ] {
        browser.visit(page)?;
        let seen = browser.execute(values_and_pictures, &[])?;
        ensure!(seen == expected, "{page} shows {seen}");
    }
    Ok(())
}

#[test]
fn the_next_button_keeps_its_place_and_size_in_every_step_and_story() -> Result<()> {
    let browser = Browser::blank()?;
    // After the last step, the page scrolls to the dial.
    let button = "const { x, y, width, height } =
            document.querySelector('.steps .go').getBoundingClientRect();
        return [x, y + scrollY, width, height]";
    for (width, height) in SIZES {
        browser.without_waiting(|| browser.resize(width, height))?;
        let mut boxes = Vec::new();
        for page in [STORY, "../incidents/pd-6107.html"] {
            browser.visit(page)?;
            browser.execute(NO_SIMULATION, &[])?;
            boxes.push(browser.execute(button, &[])?);
            for _ in 0..=browser.count(".step")? {
                turn_page(&browser, PAGE_DOWN)?;
                boxes.push(browser.execute(button, &[])?);
            }
        }
        boxes.dedup();
        ensure!(boxes.len() == 1, "at {width} px, the button takes {boxes:?}");
    }
    Ok(())
}

#[test]
fn the_last_step_leads_to_the_cause_and_the_link_of_the_fix_plays_only_that_change() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../incidents/tikv-18197.html#step-4")?;
    browser.find(".live + nav + #causes + #fix + #releases + #dial + #cures + #real-cluster")?;
    press(&browser, ".go")?;
    let top = browser
        .execute("return document.querySelector('#causes h2').getBoundingClientRect().top", &[])?;
    ensure!(top.as_f64().is_some_and(|top| (0.0..150.0).contains(&top)), "the heading is at {top}");
    browser.find("#fix a[href='https://github.com/tikv/tikv/pull/18211']")?;

    browser.find(".fix-trial a")?.click()?;
    let script = "return [...document.querySelectorAll('.picture text')]
        .map(text => text.textContent).join(' ')";
    browser.find(".picture [data-world='1']")?;
    browser.wait_for_rest()?;
    let drawn = browser.execute(script, &[])?.to_string();
    for part in ["Failed", "TiKV 8.5.0 + patch", "with only tikv#18211", "Finished"] {
        ensure!(drawn.contains(part), "{part} is not among {drawn}");
    }
    Ok(())
}

#[test]
fn on_its_page_the_keys_lead_from_the_last_step_to_the_sections_below_and_back() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(&format!("{STORY}#step-9"))?;
    browser.execute(NO_SIMULATION, &[])?;
    browser.find(".live .steps .go")?;
    let heading_at_top = "return [...document.querySelectorAll('.now h2, main > section h2')]
        .find(heading => heading.getBoundingClientRect().top >= 0).textContent";

    for (key, expected) in [
        (PAGE_DOWN, "Cause"),
        (RIGHT, "The fix: unsafe recovery removes the dead learners"),
        (LEFT, "Cause"),
        (LEFT, "Half an hour later, two tables still lack TiFlash"),
        (RIGHT, "Cause"),
    ] {
        turn_page(&browser, key)?;
        let heading = browser.execute(heading_at_top, &[])?;
        ensure!(heading == expected, "the key has led to {heading}, and not to {expected:?}");
    }
    Ok(())
}

#[test]
fn the_label_leads_from_the_stage_to_the_real_cluster_and_on_to_the_marked_cures() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(STORY)?;
    browser.find(".live .stage")?.click()?;
    browser.find(".on-stage:fullscreen .story-name .real-label")?.click()?;
    browser.wait_for_count(":fullscreen", 0)?;
    browser.find("#real-cluster:target [href='#cures']")?.click()?;
    let mark = browser.find("#cures [open] .real-tried")?.text()?;
    ensure!(mark == "Worked on a real cluster", "the cure is marked {mark:?}");

    browser.find(".real-links a")?.click()?;
    browser.find("#recordings-of-tikv:target").map(drop)
}

#[test]
fn the_embed_dialog_offers_the_shown_step_in_a_frame_that_suits_the_window() -> Result<()> {
    let browser = Browser::blank()?;
    for (width, height) in [(1280, "420"), (390, "760")] {
        browser.resize(width, 800)?;
        browser.visit(&format!("{STORY}?step=5"))?;
        browser.find("#embed [data-embed]:not([hidden])")?.click()?;
        browser.find(&format!(".embed-dialog iframe[src$='?step=5'][height='{height}']"))?;
    }
    Ok(())
}

#[test]
fn an_unknown_step_is_answered_with_those_there_are() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../embed/tikv-18440.html?step=99")?;
    let note = browser.find("[role=alert]")?.text()?;
    ensure!(note.contains("step=99") && note.contains("8"), "it says {note:?}");
    Ok(())
}

#[test]
fn picture_in_documentation_becomes_the_figure_whatever_the_page_around_it_does() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1024, 768)?;
    browser.visit("../404.html")?;
    // The server allows no inline script or style, as strict hosts do.
    let host = "const hostile = new CSSStyleSheet();
        hostile.replaceSync('* { font-size: 40px !important; display: inline !important }');
        document.adoptedStyleSheets = [hostile];
        const link = document.createElement('a');
        link.href = 'incidents/tikv-18440.html#step-5';
        const picture = new Image();
        Object.assign(picture, { src: 'pictures/tikv-18440-5.svg', alt: 'Unsafe recovery' });
        link.append(picture);
        document.body.replaceChildren(link);
        const script = document.createElement('script');
        script.src = 'embed.js';
        document.head.append(script);";
    browser.execute(host, &[])?;
    let shown = "const page = document.querySelector('iframe')?.contentDocument;
        const step = page?.querySelector('.live .now #step-5');
        return step ? page.defaultView.getComputedStyle(step).display : null;";
    browser.wait_until("the figure at its fifth step", || {
        Ok(browser.execute(shown, &[])? == json!("flex"))
    })?;
    ensure!(browser.execute("return document.querySelector('iframe').title", &[])? != "");
    Ok(())
}

#[test]
fn speaker_continues_live_and_returns_with_a_clickers_key() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(STORY)?;
    leave_and_return(&browser).context("on the site")?;
    // The same from one file, with nothing beside it and no server.
    let scenario = library::load("tikv-18440").context("the incident is in the library")?;
    let lab = site::Bundle::from_site(&project::root().join("dist"))?;
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("talk.html");
    fs::write(&file, single_file(&Story::from_scenario(&scenario), Lang::En, &lab)?)?;
    browser.go(&format!("file://{}", file.display()))?;
    leave_and_return(&browser).context("in a single file")?;

    // The link starts the search. One press plays its finding, and the next leads back.
    browser.find(".closing-search")?.click()?;
    browser.find("dialog.lab[open]")?;
    browser.within("dialog.lab iframe", || {
        browser.test_id("hunt-play")?;
        let headline = browser.find("#hunt-title")?.text()?;
        ensure!(headline.contains("found tikv#18440"), "the search ends with {headline:?}");
        browser.without_waiting(|| {
            browser.press(PAGE_DOWN)?;
            browser.wait_for_count("dialog[open]", 0)
        })
    })?;
    turn_page(&browser, PAGE_DOWN)?;
    browser.wait_for_count(OVER_THE_STORY, 0)?;

    browser.press(PAGE_DOWN)?;
    ensure!(browser.count(OVER_THE_STORY)? == 0, "the talk goes on after its end");
    browser.find(".steps .go[aria-disabled]")?;
    browser.press(HOME)?;
    browser.find(".opening").map(drop)
}

/// In full screen, starts a store at the third step, comes back, and goes on to the ending.
fn leave_and_return(browser: &Browser) -> Result<()> {
    browser.find(".live .stage")?.click()?;
    let is_full = "return document.fullscreenElement !== null";
    browser.find(".on-stage:fullscreen")?;
    let name = browser.find(".story-name")?.text()?;
    ensure!(name.starts_with("tikv#18440"), "the talk begins with {name:?}");
    for _ in 0..3 {
        browser.press(PAGE_DOWN)?;
    }
    browser.click_at(".now .for-medium [data-target='switch:5']")?;
    wait_for_live_switches(browser, [(5, false), (503, true)])?;
    // The frame has the focus.
    browser.press(PAGE_DOWN)?;
    browser.wait_for_count(OVER_THE_STORY, 0)?;
    browser.find(".now .to-lab")?.click()?;
    browser.within("dialog.lab iframe", || browser.test_id("elapsed").map(drop))?;
    browser.press(PAGE_DOWN)?;
    browser.wait_for_count(OVER_THE_STORY, 0)?;
    ensure!(browser.execute(is_full, &[])? == true, "the screen is full no more");
    ensure!(browser.count(".now #step-3")? == 1, "the story is where it was left");
    for _ in 3..=browser.count(".story .step")? {
        browser.press(PAGE_DOWN)?;
    }
    wait_for_text(browser, ".ended .ending", "A dead member stays listed")?;
    browser.press(PAGE_DOWN)?;
    wait_for_text(browser, ".ended .ending", "Fixed in 8.5.5")?;
    browser.press(PAGE_DOWN)?;
    browser.find(".dialing .dial .picture")?;
    for _ in 0..browser.count("#dial [scope=col]")? {
        browser.press(PAGE_DOWN)?;
    }
    let ending = browser.find(".ended .ending")?.text()?;
    ensure!(ending.starts_with("Repair") && ending.contains("tikv#18440"), "it says {ending:?}");
    Ok(())
}

/// Waits until the live cluster covers the story page, with these stores running or stopped.
fn wait_for_live_switches(browser: &Browser, stores: [(u64, bool); 2]) -> Result<()> {
    browser.find("[data-detour=shown]")?;
    browser.within(".detour-frame", || {
        stores.iter().try_for_each(|(store, runs)| {
            browser.find(&format!("[data-target='switch:{store}'][aria-checked={runs}]")).map(drop)
        })
    })
}

#[test]
fn embedded_story_continues_live_by_keyboard_and_has_an_ending() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(700, 420)?;
    browser.visit("../embed/pd-6107.html?theme=dark&actions=switch&step=2")?;
    browser.find(".live")?;
    let switch = ".now .for-low [data-target='switch:4']";
    browser.focus(switch)?;
    browser.press(ENTER)?;
    wait_for_live_switches(&browser, [(4, false), (3, false)])?;
    let options = "html[data-theme=dark][data-actions=switch]";
    browser.within(".detour-frame", || browser.find(options).map(drop))?;
    browser.press(ESCAPE)?;
    browser.wait_for_count(OVER_THE_STORY, 0)?;
    browser.find(&format!("{switch}[aria-checked=true]:focus"))?;
    // From the second step, through the others.
    (1..browser.count(".story .step")?).try_for_each(|_| press(&browser, ".go"))?;
    let ending = browser.find(".ended .ending")?.text()?;
    ensure!(ending.contains("Cause"), "the story ends with {ending:?}");
    Ok(())
}

#[test]
fn next_plays_the_change_and_going_live_keeps_the_scene_and_its_size() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    browser.resize(700, 420)?;
    browser.visit("../embed/tikv-18440.html?step=2")?;
    let still = ".now .for-low .picture";
    let labels = "const picture = document.querySelector(arguments[0]);
        return [Math.round(picture.getBoundingClientRect().height),
            ...[...picture.querySelectorAll('[data-target]')].map(part => part.dataset.target)];";
    let before = browser.execute(labels, &[json!(still)])?;
    browser.find(".live .now .to-live")?.click()?;
    browser.find("[data-detour=shown]")?;
    let live = browser.within(".detour-frame", || {
        browser.execute(labels, &[json!("[data-testid=live] .picture")])
    })?;
    ensure!(live == before, "the scene changed from {before} to {live}");
    browser.press(ESCAPE)?;

    press(&browser, ".back")?;
    browser.execute(HOLD_DEADLINE, &[])?;
    let watch = "const story = document.querySelector('.story');
        new MutationObserver(() => window.hasPlayed ||= story.dataset.detour === 'playing')
            .observe(story, { attributeFilter: ['data-detour'] })";
    browser.execute(watch, &[])?;
    press(&browser, ".go")?;
    ensure!(browser.execute("return window.hasPlayed", &[])? == true, "the step is not played");
    browser.wait_for_count("[data-detour]", 0)?;
    browser.find(".now #step-2").map(drop)
}

#[test]
fn a_playing_step_keeps_its_title_and_page_down_first_completes_it() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    browser.visit(&format!("{STORY}?step=3"))?;
    browser.find(".live")?;
    // The first press loads the simulation. The other two come at once, so the step still plays.
    browser.press(PAGE_DOWN)?;
    browser.find(".detour-frame")?;
    browser.wait_for_rest()?;
    let press_twice = "const story = document.querySelector('.story');
        return [1, 2].map(() => {
            const key = { key: 'PageDown', bubbles: true, cancelable: true };
            document.body.dispatchEvent(new KeyboardEvent('keydown', key));
            const title = story.querySelector('.now h2');
            return [title.id, getComputedStyle(title).opacity, 'playing' in story.dataset];
        });";
    let states = browser.execute(press_twice, &[])?;
    let expected = json!([["step-5-title", "1", true], ["step-5-title", "1", false]]);
    ensure!(states == expected, "{states}");
    browser.wait_for_rest()
}

#[test]
fn the_first_click_on_next_ends_a_playing_step_and_the_second_goes_on() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    browser.visit(&format!("{STORY}?step=3"))?;
    browser.find(".live")?;
    browser.execute(NO_SIMULATION, &[])?;
    let click_three_times = "const story = document.querySelector('.story');
        return [1, 2, 3].map(() => {
            story.querySelector('.steps .go').click();
            return [story.querySelector('.now .moment').id, 'playing' in story.dataset];
        });";
    let states = browser.execute(click_three_times, &[])?;
    ensure!(states == json!([["step-4", true], ["step-4", false], ["step-5", true]]), "{states}");
    Ok(())
}

#[test]
fn why_covers_only_the_cards_of_a_comparison() -> Result<()> {
    let browser = Browser::blank()?;
    // A panel has its large value above PD's bar, and the labels of PD's arrows right below it.
    let covered = "const why = document.querySelector('.now details[open] > div');
        const box = why.getBoundingClientRect();
        const bars = [...document.querySelectorAll('.now .scene [data-target=pd]')]
            .map(bar => bar.getBoundingClientRect()).filter(bar => bar.height > 0);
        const labelsEnd = Math.max(...bars.map(bar => bar.bottom + 0.6 * bar.height));
        return [bars.length, box.top >= labelsEnd, box.height >= 110, box.left >= 0];";
    for (width, height) in SIZES {
        browser.resize(width, height)?;
        let folder = if width == 700 { "embed" } else { "incidents" };
        browser.visit(&format!("../{folder}/tikv-18197.html?step=4"))?;
        browser.find(".live .now .doors summary")?.click()?;
        let found = browser.execute(covered, &[])?;
        ensure!(found == json!([2, true, true, true]), "at {width} px: {found}");
    }
    Ok(())
}

#[test]
fn a_test_outage_has_no_copy_button() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../incidents/pd-5044.html")?;
    browser.wait_for_count("#cures .demonstration pre", 3)?;
    ensure!(browser.count("#cures .demonstration button")? == 0);
    ensure!(browser.count("#cures .commands button")? == 2);
    Ok(())
}
