//! An incident's talk from its first slide to its last, with only the two keys of a remote.

use std::fs;

use anyhow::{Context, Result, ensure};
use figure::Story;
use scenario::library;
use serde_json::json;
use site::{Bundle, Files};
use tests::export::single_file;
use tests::keys::{PAGE_DOWN, PAGE_UP};
use tests::{browser::Browser, project, site::Site};
use view::Lang;

use crate::deck::{reveal_files, wait_for_focus, wait_for_slide};
use crate::layout::SMALLEST_TEXT;
use crate::story::NO_SIMULATION;

/// The one heading in view. On the dial, the chosen value follows it.
const HEADING: &str = "const seen = all => [...document.querySelectorAll(all)]
        .filter(one => one.checkVisibility({ visibilityProperty: true }));
    return seen('.story h1:not(.unseen), .story h2, .dialing th.chosen')
        .map(one => one.textContent).join(' | ')";

/// The talk of pd-9624 as a single file, and the heading of each of its slides.
fn talk() -> Result<(String, Vec<String>)> {
    let story = Story::from_scenario(&library::load("pd-9624").context("it is in the library")?);
    let dial = story.scenario.dial.as_deref().context("it has a dial")?;

    let mut headings = vec![story.opening.get(Lang::En).to_owned()];
    headings.extend(story.steps.iter().map(|step| step.title.get(Lang::En).to_owned()));
    headings.extend(["Cause", "What the fix changes"].map(String::from));
    let others = (0..dial.values.len()).filter(|index| *index != dial.story_index);
    for index in [dial.story_index].into_iter().chain(others) {
        headings.push(format!("When does it happen? | {}", dial.value_label(index, Lang::En)));
    }
    headings.push("Repair".to_owned());

    let bundle = Bundle::from_site(&project::root().join("dist"))?;
    Ok((single_file(&story, Lang::En, &bundle)?, headings))
}

fn ensure_heading(browser: &Browser, expected: &str) -> Result<()> {
    let shown = browser.execute(HEADING, &[])?;
    let is_expected = shown.as_str().is_some_and(|shown| shown.starts_with(expected));
    ensure!(is_expected, "the slide is {shown}, and not {expected:?}");
    Ok(())
}

#[test]
fn a_single_file_leads_to_its_end_and_back_without_a_server() -> Result<()> {
    let (html, headings) = talk()?;
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("talk.html");
    fs::write(&file, html)?;
    let browser = Browser::blank()?;
    browser.resize(1280, 720)?;
    browser.go(&format!("file://{}", file.display()))?;

    ensure_heading(&browser, &headings[0])?;
    for heading in &headings[1..] {
        browser.press(PAGE_DOWN)?;
        ensure_heading(&browser, heading)?;
    }
    let last = browser.find(".ended .ending")?.text()?;
    ensure!(last.contains('✓') && last.contains("on one machine only"), "it ends with {last:?}");

    for heading in headings.iter().rev().skip(1) {
        browser.press(PAGE_UP)?;
        ensure_heading(&browser, heading)?;
    }
    let downloads = "return performance.getEntriesByType('resource')
        .map(entry => entry.name).filter(name => name.startsWith('http'))";
    ensure!(browser.execute(downloads, &[])? == json!([]), "the talk needs a network");
    Ok(())
}

#[test]
fn in_a_deck_a_talk_leads_to_its_end_and_hands_the_remote_back() -> Result<()> {
    let (html, headings) = talk()?;
    let browser = Browser::blank()?;
    let (talk_site, deck_site) = (Site::start(&browser)?, Site::start(&browser)?);
    talk_site.publish(Files::from([("talk.html".to_owned(), html.into())]));
    let deck = format!(
        "<!doctype html><link rel=stylesheet href=reveal.css><div class=reveal><div class=slides>
        <section>Title</section>
        <section><iframe id=talk data-src={}talk.html width=960 height=640></iframe></section>
        <section>Questions</section>
        </div></div><script src=reveal.js></script><script src=deck.js></script>",
        talk_site.address()
    );
    let mut files = reveal_files()?;
    files.insert("index.html".to_owned(), deck.into());
    deck_site.publish(files);
    browser.go(&deck_site.address())?;
    let ensure_talk_shows = |heading: &str| {
        wait_for_slide(&browser, 1)?;
        wait_for_focus(&browser, "talk")?;
        browser.within("#talk", || {
            browser.wait_for_rest()?;
            ensure_heading(&browser, heading)
        })
    };

    wait_for_slide(&browser, 0)?;
    for heading in &headings {
        browser.press(PAGE_DOWN)?;
        ensure_talk_shows(heading)?;
    }
    browser.press(PAGE_DOWN)?;
    wait_for_slide(&browser, 2)?;

    // The deck has unloaded the talk, which reopens on its last slide.
    for heading in headings.iter().rev().take(3) {
        browser.press(PAGE_UP)?;
        ensure_talk_shows(heading)?;
    }
    Ok(())
}

#[test]
fn the_longest_closing_slides_fit_large_and_small_frames() -> Result<()> {
    let overflow = "const box = document.querySelector('.ending');
        return [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight]";
    let browser = Browser::blank()?;
    for page in ["embed/tikv-18440", "zh/embed/tikv-18440"] {
        for (width, height, smallest_px) in [(1024, 768, 18.0), (640, 420, 13.0), (320, 420, 13.0)]
        {
            browser.without_waiting(|| browser.resize(width, height))?;
            browser.visit(&format!("../{page}.html?step=9"))?;
            browser.execute(NO_SIMULATION, &[])?;
            for slide in 1..=3 {
                // The dial comes before the third slide.
                let presses = if slide == 3 { 2 } else { 1 };
                for _ in 0..presses {
                    browser.without_waiting(|| browser.press(PAGE_DOWN))?;
                }
                browser.find(&format!(".ended .ending > :nth-child({slide}):not([hidden])"))?;
                let place = format!("{page}, {width} px, slide {slide}");
                let over = browser.execute(overflow, &[])?;
                ensure!(over == json!([0, 0]), "{place}: {over} px over");
                let smallest = browser.execute(SMALLEST_TEXT, &[json!(".ending")])?;
                ensure!(smallest.as_f64() >= Some(smallest_px), "{place}: text of {smallest} px");
            }
        }
    }
    Ok(())
}
