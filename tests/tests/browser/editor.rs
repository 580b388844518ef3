//! The story editor in a real browser: acting in its picture, its pictures, and its link.

use anyhow::{Context, Result, ensure};
use tests::browser::Browser;
use tests::keys::{ESCAPE, PAGE_DOWN, PAGE_UP};
use tests::page::{ensure_no_errors, wait_for_text};

use crate::access::Axe;
use crate::course::id;

#[test]
fn a_story_is_acted_out_and_read_with_the_paging_keys_in_an_embed() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../course/?page=write")?;
    browser.test_id("editor-new-story")?.click()?;
    wait_for_text(&browser, &id("headline"), "My story")?;
    browser.click_at("[data-target='switch:1']")?;
    browser.type_all("editor-step-title", "One store <b>stops")?;
    wait_for_text(&browser, &id("headline"), "One store <b>stops")?;
    Axe::load()?.look(&browser, "story editor")?;

    let intercept = "window.saved = new Promise(done => {
            URL.createObjectURL = blob => { done(blob.text()); return ''; };
        });
        HTMLAnchorElement.prototype.click = () => {};";
    browser.execute(intercept, &[])?;
    browser.test_id("share-story")?.click()?;
    browser.test_id("save-pictures")?.click()?;
    let archive = browser.execute("return saved", &[])?;
    let archive = archive.as_str().context("no archive")?;
    ensure!(archive.starts_with("PK") && archive.contains("-2.png") && archive.contains("IHDR"));

    let address = browser.test_id("play-story")?.property("href")?;
    let (_, link) = address.as_str().and_then(|text| text.split_once('#')).context("no link")?;
    browser.visit(&format!("../live.html#{link}"))?;
    browser.click_at(".poster-cover .poster-start")?;
    wait_for_text(&browser, &id("headline"), "My story")?;
    browser.press(PAGE_DOWN)?;
    wait_for_text(&browser, &id("headline"), "One store <b>stops")?;
    browser.press(PAGE_UP)?;
    wait_for_text(&browser, &id("headline"), "My story")?;
    ensure_no_errors(&browser)
}

#[test]
fn a_story_with_a_problem_is_shared_only_after_its_fix_and_deleting_asks() -> Result<()> {
    let story = "scenario own\nreleases 8.5.8\nstore 1,2,3 tikv\ntable a.t\n\
        step\ntitle en One\nlook all on 1\n    stop store 1\n    check running 1\n\
        step\ntitle en Two\nlook all on 1\n    start store 1\n";
    let link = scenario::file_to_link(story).map_err(|error| anyhow::anyhow!(error.text().en))?;
    let browser = Browser::blank()?;
    browser.visit(&format!("../course/?page=write#{link}"))?;

    browser.test_id("share-story")?.click()?;
    wait_for_text(&browser, &id("share-withheld"), "problems")?;
    browser.test_id("share-story")?.click()?;
    browser.test_id("editor-drop-check")?.click()?;
    browser.test_id("share-story")?.click()?;
    browser.test_id("copy-story-link")?;
    browser.test_id("share-story")?.click()?;

    // Step 2 has a title of the author's, which the solution cannot keep.
    browser.test_id("editor-add-task")?.click()?;
    let choose_step_2 = "const list = document.getElementById('task-from');
        list.selectedIndex = 1;
        list.dispatchEvent(new Event('change', { bubbles: true }));";
    browser.execute(choose_step_2, &[])?;
    browser.test_id("confirm-edit")?;
    browser.press(ESCAPE)?;
    ensure!(browser.count(&id("confirm-edit"))? == 0, "Escape leaves the question open");

    browser.execute(choose_step_2, &[])?;
    browser.test_id("confirm-edit")?.click()?;
    let chosen = "return document.getElementById('task-from').selectedOptions[0].text";
    ensure!(browser.execute(chosen, &[])? == "The end of the story");
    ensure_no_errors(&browser)
}
