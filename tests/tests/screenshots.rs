//! Takes pictures of each view for `cargo xtask screenshots`, and renews those in `public/`. It
//! judges nothing: look at them before you publish the page.
#![expect(clippy::print_stdout, reason = "it says which pictures there are")]

use std::fs;

use anyhow::{Context, Result};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde_json::json;
use tests::keys::ESCAPE;
use tests::page::{choose, enter, part, play_to_the_end, set_language};
use tests::playground::{self, SIZES};
use tests::{browser::Browser, project};

/// Themes and languages. Each view ends with the last one, in which the page is driven.
const LOOKS: [(&str, &str); 4] =
    [("dark", "en"), ("light", "zh-CN"), ("dark", "zh-CN"), ("light", "en")];

/// Each theme and each language once, for the lab's many views and for the stories.
const TWO_LOOKS: &[(&str, &str)] = LOOKS.split_at(2).1;

/// The story that is shown step by step, and its number of steps.
const STORY: (&str, u32) = ("tikv-18440", 9);

const INSPECTORS: [&str; 8] =
    ["region", "store", "pd", "recovery", "tables", "metrics", "invariants", "story"];

/// Views of the lab, each with the `data-testid` of the button that leads there.
const LAB_VIEWS: [(&str, &str); 15] = [
    ("why", "inspect-why"),
    ("steps", "inspect-steps"),
    ("exercise", "open-exercise"),
    ("log", "drawer-log"),
    ("monitoring", "drawer-monitoring"),
    ("folded", "drawer-fold"),
    ("table", "show-as-table"),
    ("picture", "show-as-picture"),
    ("share", "open-share"),
    ("keys", "keys"),
    ("history", "history"),
    ("settings", "open-settings"),
    ("palette", "palette-open"),
    ("three-clusters", "copy-world-0"),
    ("four-clusters", "copy-world-1"),
];

/// Leaves only the name, the narrator and the scene, for the preview of a link.
const CARD: &str = "const controls = `.site-header nav, .site-controls, .screen-view,
        .screen-tour, .screen-row, .screen-foot, .tour-ending`;
    for (const part of document.querySelectorAll(controls)) part.style.display = 'none';";

/// The page's sign in so many pixels, as a PNG.
const ICON: &str = "const [size] = arguments;
    const sign = new Image(size, size);
    sign.src = 'icon.svg';
    return sign.decode().then(() => {
        const canvas = document.createElement('canvas');
        Object.assign(canvas, { width: size, height: size });
        canvas.getContext('2d').drawImage(sign, 0, 0, size, size);
        return canvas.toDataURL('image/png').split(',')[1];
    });";

/// The sizes of the sign in pixels that are kept in `public/`.
const ICONS: [u32; 3] = [32, 180, 512];

fn main() -> Result<()> {
    let browser = Browser::with_own_process()?;
    take_playground(&browser)?;
    take_card(&browser)?;
    take_stories(&browser)?;
    drop(browser);
    let browser = Browser::with_own_process()?;
    tests::page::open_lab(&browser)?;
    take_lab(&browser)?;
    draw_icons(&browser)
}

fn take_playground(browser: &Browser) -> Result<()> {
    playground::open(browser)?;
    playground::pause(browser)?;
    take(browser, "playground-start", &LOOKS, "body")?;
    playground::skip_to_contrast(browser)?;
    playground::pause(browser)?;
    take(browser, "playground-contrast", &LOOKS, "body")?;
    browser.click_at("[data-touch='distance:cluster']")?;
    take(browser, "playground-cluster", &LOOKS, "body")?;
    for (view, opener) in [("menu", part(0, "store:5")), ("why", "#why-sentence".to_owned())] {
        browser.click_at(&opener)?;
        take(browser, &format!("playground-{view}"), &LOOKS, "body")?;
        browser.press(ESCAPE)?;
    }
    Ok(())
}

fn take_card(browser: &Browser) -> Result<()> {
    browser.click_at("[data-touch='distance:region']")?;
    browser.resize(1200, 630)?;
    browser.mouse((0.0, 0.0), false)?;
    browser.execute(CARD, &[])?;
    browser.wait_for_rest()?;
    publish("card.png", &browser.screenshot("card")?)
}

fn take_lab(browser: &Browser) -> Result<()> {
    take(browser, "lab-opening", &LOOKS, "body")?;
    play_to_the_end(browser)?;
    for tab in INSPECTORS {
        browser.type_all("inspector", tab)?;
        take(browser, &format!("lab-{tab}"), TWO_LOOKS, ".side")?;
    }
    for (view, button) in LAB_VIEWS {
        browser.test_id(button)?.click()?;
        take(browser, &format!("lab-{view}"), TWO_LOOKS, "body")?;
        browser.press(ESCAPE)?;
    }
    enter(browser, "pd-ctl store")?;
    take(browser, "lab-console", TWO_LOOKS, ".console")
}

/// One story step by step, the outcome of each story, and the embedded cluster.
fn take_stories(browser: &Browser) -> Result<()> {
    let (story, steps) = STORY;
    for (theme, lang) in TWO_LOOKS {
        for (width, height) in SIZES {
            browser.resize(width, height)?;
            let visit = |view: &str, page: &str, query: &str| {
                let folder = if *lang == "en" { "" } else { "zh/" };
                browser.visit(&format!("../{folder}{page}.html?theme={theme}{query}"))?;
                save(browser, &format!("{view}-{width}-{theme}-{lang}"))
            };
            visit("embed", "live", "")?;
            // A frame is looked at as documentation shows it.
            let kind = if width == 700 { "embed" } else { "incidents" };
            for step in 1..=steps {
                visit(
                    &format!("story-{step}"),
                    &format!("{kind}/{story}"),
                    &format!("&step={step}"),
                )?;
            }
            for id in scenario::library::incident_ids() {
                visit(&format!("story-{id}"), &format!("{kind}/{id}"), "")?;
            }
        }
    }
    Ok(())
}

fn draw_icons(browser: &Browser) -> Result<()> {
    for size in ICONS {
        let icon = browser.execute(ICON, &[json!(size)])?;
        let icon = STANDARD.decode(icon.as_str().context("a picture")?)?;
        publish(&format!("icon-{size}.png"), &icon)?;
    }
    Ok(())
}

/// Takes a view of the live page in each size, scrolled to `place`, and ends in the largest.
fn take(browser: &Browser, view: &str, looks: &[(&str, &str)], place: &str) -> Result<()> {
    for (theme, lang) in looks {
        choose(browser, "theme", theme)?;
        set_language(browser, lang)?;
        for (width, height) in SIZES.into_iter().rev() {
            browser.resize(width, height)?;
            browser.execute(
                "document.querySelector(arguments[0]).scrollIntoView()",
                &[json!(place)],
            )?;
            save(browser, &format!("{view}-{width}-{theme}-{lang}"))?;
        }
    }
    Ok(())
}

fn save(browser: &Browser, name: &str) -> Result<()> {
    browser.wait_for_rest()?;
    browser.screenshot(name)?;
    println!("target/screenshots/{name}.png");
    Ok(())
}

fn publish(name: &str, picture: &[u8]) -> Result<()> {
    fs::write(project::root().join("public").join(name), picture)?;
    println!("public/{name}");
    Ok(())
}
