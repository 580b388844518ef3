//! The introduction's page. `page-model` tests its terms and its numbers.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::{ESCAPE, PAGE_DOWN};
use tests::page::{ensure_no_errors, wait_for_text};

const BUTTON: &str = ".story.live .steps .go";
const HEADLINE: &str = ".step.now h2";

fn click_switch(browser: &Browser, store: u64) -> Result<()> {
    browser.click_at(&format!(".step.now .for-wide [data-target='switch:{store}']"))
}

#[test]
fn its_button_names_each_action_and_that_switch_does_the_same() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1280, 800)?;
    browser.visit("../basics.html")?;
    wait_for_text(&browser, BUTTON, "Switch off the server")?;
    ensure!(browser.count("main > section, footer")? == 0, "something stands below the steps");

    click_switch(&browser, 1)?;
    wait_for_text(&browser, HEADLINE, "If that server stops")?;
    browser.find(BUTTON)?.click()?;
    wait_for_text(&browser, BUTTON, "Switch off the leader")?;

    // Any other switch takes over the cluster.
    click_switch(&browser, 3)?;
    browser.find("[data-detour=shown]")?;
    browser.press(ESCAPE)?;
    wait_for_text(&browser, HEADLINE, "three copies")?;
    ensure_no_errors(&browser)
}

#[test]
fn its_ending_leads_to_the_step_of_a_term_and_to_the_tour() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../zh/basics.html#step-10")?;
    wait_for_text(&browser, BUTTON, "回顾术语")?;
    browser.press(PAGE_DOWN)?;

    browser.find(".closing-terms [data-step='9']")?.click()?;
    wait_for_text(&browser, HEADLINE, "Learner")?;

    browser.press(PAGE_DOWN)?;
    browser.press(PAGE_DOWN)?;
    browser.find(BUTTON)?.click()?;
    browser.find("#suggestion")?;
    ensure!(
        browser.execute("return location.pathname.endsWith('/zh/playground.html')", &[])? == true
    );
    Ok(())
}

#[test]
fn the_course_and_the_manual_begin_with_it() -> Result<()> {
    let browser = Browser::blank()?;
    for page in ["../course/", "../docs/index.html"] {
        browser.visit(page)?;
        browser.find("main a[href$='basics.html']")?.click()?;
        wait_for_text(&browser, BUTTON, "Switch off the server")?;
    }
    Ok(())
}
