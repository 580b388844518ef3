//! The output of `regionscope figure` for a scenario of one's own has no dead end.

use std::fs;

use anyhow::{Result, ensure};
use figure::Story;
use scenario::Scenario;
use serde_json::json;
use site::Bundle;
use tests::export::{own_site, single_file};
use tests::page::{ENTER, elapsed};
use tests::{browser::Browser, project, site::Site};
use view::Lang;

use crate::{offline::use_jq, plan::plan_the_example};

/// Checks the preview, and reads the frame code as an author's page would.
fn embed_code_shows_the_figure(browser: &Browser, root: &str) -> Result<()> {
    browser.find("#embed > button:not([hidden])")?.send_keys(ENTER)?;
    browser.within(".embed-dialog iframe[src]", || browser.find(".embedded .live").map(drop))?;
    let read = "const code = document.querySelector('.embed-dialog [name=html]');
        const frame = new DOMParser().parseFromString(code.value, 'text/html').body.firstChild;
        const hasTitle = frame.title === document.querySelector('[data-embed]').dataset.en;
        return [frame.src.split('?')[0], frame.getAttribute('allow'), hasTitle];";
    let frame = browser.execute(read, &[])?;
    ensure!(frame == json!([format!("{root}embed/user-text.html"), "fullscreen", true]), "{frame}");
    ensure!(browser.count("#inj")? == 0, "the author's text became markup");
    browser.find(".embed-dialog [method=dialog] button")?.send_keys(ENTER)
}

/// Every text of the scenario has markup with the ID `inj`.
fn is_own_scenario_at_its_moment(browser: &Browser) -> Result<()> {
    browser.wait_until("the end of the step", || Ok(elapsed(browser)? == "90000"))?;
    let headline = browser.test_id("headline")?.property("textContent")?.to_string();
    ensure!(headline.contains("<i id=inj>"), "the lab shows {headline}");
    ensure!(browser.count("#inj")? == 0, "the author's text became markup");
    Ok(())
}

#[test]
fn own_scenario_opens_in_the_lab_from_a_folder_and_from_a_single_file() -> Result<()> {
    let story = Story::from_scenario(&Scenario::parse(
        "user-text.scn",
        include_str!("../../inputs/user-text.scn"),
    )?);
    let bundle = Bundle::from_site(&project::root().join("dist"))?;
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("talk.html");
    fs::write(&file, single_file(&story, Lang::En, &bundle)?)?;
    let browser = Browser::blank()?;
    let host = Site::start(&browser)?;
    host.publish(own_site(&bundle, story)?);

    browser.go(&host.address())?;
    ensure!(browser.count("#inj")? == 0, "the author's text became markup");
    embed_code_shows_the_figure(&browser, &host.address())?;
    browser.find(".live .now .to-lab")?.send_keys(ENTER)?;
    is_own_scenario_at_its_moment(&browser)?;
    browser.go(&format!("{}plan.html", host.address()))?;
    plan_the_example(&browser)?;

    browser.go(&format!("file://{}", file.display()))?;
    // A single file is a talk, and begins with its title slide.
    browser.find(".live.titled .go")?.click()?;
    browser.find(".live .now .to-lab")?.click()?;
    browser.within(".lab iframe", || {
        is_own_scenario_at_its_moment(&browser)?;
        use_jq(&browser)
    })?;
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}
