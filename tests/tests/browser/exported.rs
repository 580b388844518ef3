//! The output of `regionscope figure` for a scenario of one's own has no dead end.

use std::fs;

use anyhow::{Result, ensure};
use figure::Story;
use scenario::Scenario;
use site::Bundle;
use tests::{browser::Browser, project, site::Site};
use view::Lang;

use crate::{offline::use_jq, page::elapsed, plan::plan_the_example};

/// Every text of the scenario has markup with the ID `inj`.
fn is_own_scenario_at_its_moment(browser: &Browser) -> Result<()> {
    browser.wait_until("the end of the step", || Ok(elapsed(browser)? == "90000"))?;
    let opening = browser.test_id("opening")?.property("textContent")?.to_string();
    ensure!(opening.contains("<i id=inj>O</i>"), "the lab shows {opening}");
    ensure!(browser.count("#inj")? == 0, "the author's text became markup");
    Ok(())
}

#[test]
fn own_scenario_opens_in_the_lab_from_a_folder_and_from_a_single_file() -> Result<()> {
    let story =
        Story::tell(&Scenario::parse("user-text.scn", include_str!("../../cases/user-text.scn"))?);
    let bundle = Bundle::of_site(&project::root().join("dist"))?;
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("talk.html");
    fs::write(&file, site::single_file(&story, Lang::En, &bundle)?)?;
    let host = Site::start()?;
    host.publish(site::build(&bundle, &[story], None)?);

    let browser = Browser::blank("exported")?;
    browser.go(&host.address())?;
    ensure!(browser.count("#inj")? == 0, "the author's text became markup");
    browser.find(".live .now .doors > a")?.click()?;
    is_own_scenario_at_its_moment(&browser)?;
    browser.go(&format!("{}plan.html", host.address()))?;
    plan_the_example(&browser)?;

    browser.go(&format!("file://{}", file.display()))?;
    browser.find(".live .now .doors > a")?.click()?;
    browser.within(".lab iframe", || {
        is_own_scenario_at_its_moment(&browser)?;
        use_jq(&browser)
    })?;
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}
