//! A talk of several stories in one file: on the stage, and on paper.

use std::fs;

use anyhow::{Context, Result, ensure};
use figure::Story;
use scenario::library;
use serde_json::json;
use site::Bundle;
use tests::export::with_marks;
use tests::keys::{PAGE_DOWN, PAGE_UP};
use tests::page::{reload, wait_for_text};
use tests::wordy_story::{self, words};
use tests::{browser::Browser, project};
use view::Lang;

/// Whether the end of an element's text can be seen, and lies above the controls.
const SHOWS_LAST_WORD: &str = "const element = document.querySelector(arguments[0]);
    const range = document.createRange();
    range.selectNodeContents(element);
    const { right, top, bottom } = [...range.getClientRects()].at(-1);
    return bottom <= document.querySelector('.steps').getBoundingClientRect().top
        && element.contains(document.elementFromPoint(right - 2, (top + bottom) / 2))";

/// The heading of each slide that is printed, and the number of pictures on the dial's.
const PRINTED_SLIDES: &str = "dispatchEvent(new Event('beforeprint'));
    const all = selector => [...document.querySelectorAll(selector)];
    return [
        all('.printed-slide').map(slide => slide.querySelector('h1, h2').textContent.slice(0, 6)),
        all('.printed-slide :is([data-box=cause], [data-box=end]) > svg').length,
    ]";

#[test]
fn a_remote_leads_through_all_words_of_a_joined_talk_which_also_prints() -> Result<()> {
    let incident = Story::from_scenario(&library::load("pd-6107").context("it is an incident")?);
    let wordy = Story::from_scenario(&wordy_story::scenario()?);
    let talk = [with_marks(wordy)?, with_marks(incident.clone())?];
    let bundle = Bundle::from_site(&project::root().join("dist"))?;
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("talk.html");
    fs::write(&file, site::single_file(&talk, Lang::En, &bundle, Some("https://example.org/t"))?)?;
    let browser = Browser::blank()?;
    browser.resize(1280, 720)?;
    browser.go(&format!("file://{}", file.display()))?;
    wait_for_text(&browser, ".opening-address", "https://example.org/t")?;

    // The last word of each slide comes into view before the remote turns to the next.
    for (selector, field) in [
        (".opening > h1", "OPENING"),
        (".now .say", "CAPTION"),
        (".now .say", "VERDICT"),
        (".closing-causes li", "CAUSE"),
    ] {
        let ending = words(field, Lang::En).split_off(words(field, Lang::En).len() - 12);
        loop {
            wait_for_text(&browser, selector, &ending)?;
            let is_whole = browser.execute(SHOWS_LAST_WORD, &[json!(selector)])? == true;
            browser.press(PAGE_DOWN)?;
            if is_whole {
                break;
            }
        }
    }

    browser.find("[data-story=pd-6107].opening")?;
    browser.press(PAGE_UP)?;
    browser.find("[data-story=wordy].ended")?;
    browser.press(PAGE_DOWN)?;
    browser.press(PAGE_DOWN)?;
    reload(&browser)?;
    wait_for_text(&browser, ".now h2", incident.steps[0].title.get(Lang::En))?;

    let mut headings = vec!["Sentence", "Sentence", "The second", "Cause"];
    headings.push(incident.opening.get(Lang::En));
    headings.extend(incident.steps.iter().map(|step| step.title.get(Lang::En)));
    let endings = ["site-causes", "site-fix", "dial-heading", "closing-cures", "closing-address"];
    headings.extend(endings.map(|key| Lang::En.text(key)));
    let starts: Vec<String> = headings.iter().map(|text| text.chars().take(6).collect()).collect();
    let printed = browser.execute(PRINTED_SLIDES, &[])?;
    ensure!(printed == json!([starts, 2]), "it prints {printed}");
    Ok(())
}
