//! The exercise of an incident, in the lab: it is solved by commands, and that is told and shared.

use anyhow::{Context, Result, ensure};
use tests::browser::Browser;
use tests::keys::ESCAPE;
use tests::page::{STORY_END_MS, elapsed, ensure_no_errors, open_story_end, reload, wait_for_text};

use crate::access::Axe;

/// Where the incident's page sends the reader.
const EXERCISE: &str = "?incident=tikv-18440&rev=3&a=8.5.2&at=2175100";

fn begin() -> Result<Browser> {
    let browser = Browser::blank()?;
    browser.visit(EXERCISE)?;
    browser
        .wait_until("the exercise", || Ok(browser.count("[data-testid=exercise-outcome]")? == 1))?;
    Ok(browser)
}

fn type_line(browser: &Browser, line: &str) -> Result<()> {
    browser.type_all("console-input", line)?;
    browser.test_id("console-run")?.click()
}

fn outcome(browser: &Browser) -> Result<String> {
    browser.test_id("exercise-outcome")?.text()
}

#[test]
fn exercise_is_solved_by_its_commands_and_the_success_is_shown() -> Result<()> {
    let browser = begin()?;
    ensure!(elapsed(&browser)? == STORY_END_MS, "it begins where the story ends");
    browser.test_id("exercise-hint")?.click()?;
    browser.wait_until("a hint", || Ok(browser.count(".turn ol li")? == 1))?;
    Axe::load()?.look(&browser, "exercise")?;
    let tables = ["tpcc.stock", "tpcc.order_line"];
    for count in [0, 1] {
        let before = elapsed(&browser)?;
        for table in tables {
            type_line(&browser, &format!("ALTER TABLE {table} SET TIFLASH REPLICA {count};"))?;
        }
        for table in tables {
            let what = if count == 0 { "no learners" } else { "available" };
            type_line(&browser, &format!("wait until {what} {table}"))?;
        }
        browser.wait_until("the end of both waits", || {
            let is_at_rest = browser.count("[data-testid=play][aria-label=Play]")? == 1;
            Ok(is_at_rest && elapsed(&browser)? != before)
        })?;
    }
    browser
        .wait_until("the success", || Ok(outcome(&browser)?.contains("Solved with 4 commands")))?;
    ensure!(browser.count(".turn .met")? == 3, "all goals are met");
    Axe::load()?.look(&browser, "solved exercise")?;
    browser.test_id("exercise-link")?.click()?;
    let link = "return location.hash";
    browser.wait_until("the link", || Ok(browser.execute(link, &[])? != ""))?;
    let link = browser.execute(link, &[])?;
    let saved = scenario::SavedRun::from_link(link.as_str().context("a text")?)?;
    let run = scenario::Run::replay(saved.scenario, &saved.record)?;
    ensure!(run.attempt(0).is_some_and(|attempt| attempt.is_solved()), "the link proves it");
    browser.test_id("exercise-back")?.click()?;
    browser.wait_until("its start", || {
        Ok(elapsed(&browser)? == STORY_END_MS && browser.count(".turn .met")? == 1)
    })
}

#[test]
fn what_does_not_help_is_explained_and_each_attempt_begins_at_the_same_moment() -> Result<()> {
    let browser = begin()?;
    tests::page::show_tools(&browser)?;
    browser.type_all("speed", "7")?;
    browser.find(".to-try summary")?.click()?;
    let names = browser.find(".to-try ul")?.text()?;
    ensure!(names.contains("Restart the stores"), "they have names: {names}");
    let restart = "[...document.querySelectorAll('.to-try button')]
        .find(button => button.textContent.includes('Restart the stores')).click()";
    for _ in 0..2 {
        browser.run(restart, &[])?;
        browser.wait_until("the answer", || {
            Ok(elapsed(&browser)? == "2550100" && outcome(&browser)?.contains("address lookups"))
        })?;
    }
    ensure_no_errors(&browser)
}

#[test]
fn an_incident_ends_in_free_play_and_its_exercise_survives_a_reload() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("?incident=pd-10350&a=8.5.8&b=master&at=630000")?;
    let filled = "[data-testid=next-step]";
    wait_for_text(&browser, filled, "Repair it yourself")?;

    type_line(&browser, "stop store 4")?;
    wait_for_text(&browser, filled, "Start TiKV 4")?;
    ensure!(browser.count("[data-testid=exercise-outcome]")? == 0, "the exercise has begun");
    browser.click_at(filled)?;
    wait_for_text(&browser, "[data-testid=exercise-goes-back]", "goes back to 10:30")?;

    browser.test_id("open-exercise")?.click()?;
    browser.test_id("earlier-run")?;
    browser.test_id("exercise-hint")?.click()?;
    browser.wait_until("a hint", || Ok(browser.count(".turn ol li")? == 1))?;
    reload(&browser)?;
    browser.wait_until("the hint again", || Ok(browser.count(".turn ol li")? == 1))?;

    browser.test_id("releases")?.click()?;
    browser.test_id("first-difference")?.click()?;
    wait_for_text(&browser, "[data-testid=headline]", "The releases diverge")?;
    ensure_no_errors(&browser)
}

/// Whether two elements have a point in common.
const COVERS: &str = "
    const [a, b] = [...arguments].map(it => document.querySelector(it).getBoundingClientRect());
    return a.x < b.right && b.x < a.right && a.y < b.bottom && b.y < a.bottom;";

#[test]
fn after_the_story_commands_go_to_the_cluster_to_be_repaired_and_its_text_is_seen() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1280, 720)?;
    open_story_end(&browser)?;
    browser.find(".caption")?;
    let is_cut = "const it = document.querySelector('.caption');
        return it.clientHeight < it.scrollHeight;";
    ensure!(browser.execute(is_cut, &[])? == false, "the step's text is cut");
    browser.test_id("open-exercise")?.click()?;
    browser
        .wait_until("the exercise", || Ok(browser.count("[data-testid=exercise-outcome]")? == 1))?;
    let target = browser.test_id("exercise-target")?.text()?;
    ensure!(target == "Your commands run in 8.5.2.", "{target}");
    ensure!(browser.test_id("console-target")?.property("value")? == "0");
    ensure!(browser.test_id("prompt-target")?.text()? == "Run in 8.5.2");
    ensure!(browser.find(".turn .open")?.text()?.ends_with("0 of 5 Regions"), "no progress");
    browser.find(".to-try summary")?.click()?;
    browser.wait_until("what there is to try", || Ok(browser.count(".to-try[open]")? == 1))?;
    let covers = |a: &str, b: &str| browser.execute(COVERS, &[a.into(), b.into()]);
    ensure!(covers(".to-try", ".picture-box")? == false, "it covers the clusters");
    browser.press(ESCAPE)?;
    browser.wait_until("its end", || Ok(browser.count(".to-try[open]")? == 0))?;
    browser.visit("")?;
    browser.test_id("notice")?;
    browser.find(".turn").context("the continued run is still in its exercise")?;
    ensure!(covers(".notice", ".turn")? == false, "the notice covers the exercise's text");
    Ok(())
}
