//! On each screen nothing overlaps or is too small to read, and the scene has the most room.
//!
//! `faults.js` says what a fault is, and `every_screen` leads through the site. The test in this
//! file makes further demands on the front page.

mod captions;
mod every_screen;
mod survey;

use anyhow::{Result, ensure};
use tests::page::{enter, set_language, wait_for_text};
use tests::playground::{self, SIZES};
use tests::{browser::Browser, engine::Engine};

use survey::{LAPTOP, evaluate, in_font, layout_faults};

/// Left, top, right and bottom, in CSS pixels of the window.
type Area = [f64; 4];

/// The size in pixels of the smallest visible text in an element, with the scale of its picture.
pub(crate) const SMALLEST_TEXT: &str = "const sizes = [];
    const root = document.querySelector(arguments[0]);
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let text; text = texts.nextNode();) {
        const element = text.parentElement;
        if (!text.data.trim() || element.closest('.unseen, title')) continue;
        if (!element.checkVisibility({ visibilityProperty: true })) continue;
        const scale = element.getScreenCTM?.().a ?? 1;
        sizes.push(Math.round(10 * scale * parseFloat(getComputedStyle(element).fontSize)) / 10);
    }
    return Math.min(...sizes);";

/// The boxes that must keep clear of each other, whatever they contain.
const BLOCKS: &str = ".site-header, .screen svg.picture, .screen h1, .screen-view, \
    .action-bar, .screen-links, .time-bar, .side, .drawer";

/// The areas of the matching elements.
fn areas(browser: &Browser, selector: &str) -> Result<Vec<(String, Area)>> {
    let script = "return [...document.querySelectorAll(arguments[0])].map(element => {
        const { left, top, right, bottom } = element.getBoundingClientRect();
        return [`.${element.classList[0]}`, [left, top, right, bottom]];
    })";
    Ok(serde_json::from_value(browser.execute(script, &[selector.into()])?)?)
}

/// The width and the height of the intersection.
fn shared(a: Area, b: Area) -> [f64; 2] {
    [0, 1].map(|axis| (a[axis + 2].min(b[axis + 2]) - a[axis].max(b[axis])).max(0.0))
}

/// The pairs that share more than rounding explains.
fn overlaps(parts: &[(String, Area)]) -> Vec<String> {
    let mut found = Vec::new();
    for (at, (name, area)) in parts.iter().enumerate() {
        for (other, other_area) in &parts[..at] {
            if shared(*area, *other_area).iter().all(|length| *length > 1.5) {
                found.push(format!("{name:?} overlaps {other:?}"));
            }
        }
    }
    found
}

fn faults(browser: &Browser, (width, height): (u32, u32)) -> Result<Vec<String>> {
    let window = [0.0, 0.0, f64::from(width), f64::from(height)];
    let mut faults = layout_faults(browser, &[])?;
    faults.extend(overlaps(&areas(browser, BLOCKS)?));
    let smallest = browser.execute(SMALLEST_TEXT, &["[data-testid=picture]".into()])?;
    if smallest.as_f64() < Some(13.0) {
        faults.push(format!("a label has {smallest} px"));
    }
    // In a small window, the lab's instruments take their room from the picture.
    if window[2] >= 1280.0 || browser.count("[data-testid=instruments]")? == 0 {
        let size = |area| shared(area, window).iter().product::<f64>();
        // The stage is the picture with its drawer, which may take only a little of that room.
        for (part, least_share) in [(".screen-stage", 0.45), (".picture-box", 0.4)] {
            let share = areas(browser, part)?.iter().map(|(_, area)| size(*area)).sum::<f64>()
                / size(window);
            if share < least_share {
                faults.push(format!("{part} fills {:.1} %", 100.0 * share));
            }
        }
        let controls = areas(browser, ".action-bar, .time-bar")?;
        let below = controls.iter().filter(|(_, area)| window[3] + 1.0 < area[3]);
        faults.extend(below.map(|(name, _)| format!("{name} is below the window")));
    }
    Ok(faults)
}

/// The faults of a view in each size and language, with a screenshot of each faulty screen.
fn faults_on_all_screens(browser: &Browser, view: &str) -> Result<Vec<String>> {
    let mut all = Vec::new();
    for lang in ["zh-CN", "en"] {
        set_language(browser, lang)?;
        for (width, height) in SIZES.into_iter().rev() {
            browser.resize(width, height)?;
            browser.execute("scrollTo({ top: 0, behavior: 'instant' })", &[])?;
            browser.wait_for_rest()?;
            let faults = faults(browser, (width, height))?;
            if !faults.is_empty() {
                let name = format!("layout-{view}-{width}-{lang}");
                browser.screenshot(&name)?;
                all.push(format!("{name}: {}", faults.join("; ")));
            }
        }
    }
    Ok(all)
}

#[test]
fn nothing_overlaps_and_the_scene_has_the_most_room() -> Result<()> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium's window takes each size exactly");
        return Ok(());
    }
    playground::open(&browser)?;
    playground::pause(&browser)?;
    let texts: Vec<String> =
        serde_json::from_value(evaluate(&browser, "pageTexts().map(text => text.words)")?)?;
    let is_word = |word: &&str| word.contains(char::is_alphabetic);
    let words = texts.iter().flat_map(|text| text.split_whitespace()).filter(is_word).count();
    ensure!(words <= 115, "the first screen has {words} words: {texts:?}");
    let mut faults = faults_on_all_screens(&browser, "start")?;
    playground::skip_to_contrast(&browser)?;
    playground::pause(&browser)?;
    faults.extend(faults_on_all_screens(&browser, "contrast")?);
    browser.click_at("[data-touch='distance:cluster']")?;
    faults.extend(faults_on_all_screens(&browser, "cluster")?);
    browser.click_at("[data-testid=toggle-lab]")?;
    enter(&browser, "pd-ctl store")?;
    wait_for_text(&browser, "[data-testid=last-answer]", "state_name")?;
    browser.test_id("drawer-fold")?.click()?;
    faults.extend(faults_on_all_screens(&browser, "lab")?);
    ensure!(faults.is_empty(), "{}", faults.join("\n"));
    Ok(())
}

/// A Chinese font gives curly quotes the width of a character, unless it is told otherwise.
#[test]
fn quotes_stay_in_their_pill_in_a_chinese_font() -> Result<()> {
    let browser = Browser::blank()?;
    let (width, height) = LAPTOP;
    browser.resize(width, height)?;
    for folder in ["", "zh/"] {
        let page = format!("../{folder}embed/tikv-18440.html?step=dial");
        browser.visit(&page)?;
        wait_for_text(&browser, ".dial-pictures .p-shapes", "“")?;
        let faults = in_font(&browser, "Noto Sans CJK SC", || layout_faults(&browser, &[]))?;
        ensure!(faults.is_empty(), "{page}: {faults:?}");
    }
    Ok(())
}

#[test]
fn each_kind_of_fault_is_found() -> Result<()> {
    let page = "<p>under</p><p data-css='margin-top: -1.4em'>over</p>
        <p data-css='width: 3em'>only some words each line</p>
        <pre data-css='height: 1.4em; overflow: auto'>first\nsecond</pre>
        <p data-css='width: 2em; overflow: hidden; text-overflow: ellipsis'>TiFlash</p>
        <svg data-css=''><g class='p-shapes'><path d='M20 0h30v30h-30z'/>
            <text x='0' y='20'>New learner</text></g></svg>
        <p data-css='position: absolute; left: 99vw'>Outside</p>
        <button data-css='margin-top: 100vh'>Continue</button>";
    let browser = Browser::open()?;
    // The page's security policy ignores the attribute `style`.
    let show = "document.body.innerHTML = arguments[0];
        for (const part of document.body.children) part.style.cssText = part.dataset.css;";
    browser.execute(show, &[page.into()])?;
    let expected = [
        "“under” overlaps “over”",
        "“only some words each line” is squeezed",
        "a box hides part of “first\nsecond”",
        "“TiFlash” is shortened",
        "“New learner” leaves its box",
        "“Outside” leaves the window",
        "button is out of view",
    ];
    assert_eq!(layout_faults(&browser, &["button"])?, expected);
    Ok(())
}
