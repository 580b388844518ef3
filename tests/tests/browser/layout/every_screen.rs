//! Leads the survey through every screen of the site. Its parts are tests of their own, so that
//! they run side by side. Of the stories, the lessons and the manual, `.ci/run` visits a sample.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use scenario::library;
use serde_json::json;
use tests::browser::Browser;
use tests::page::{STORY_END_MS, choose_under_more, enter};
use tests::playground::{self, SUGGESTION};

use super::survey::Survey;
use crate::course::{id, wait_for_student};
use crate::story::NO_SIMULATION;

/// A command whose answer is a wide table.
const WIDE_QUERY: &str = "tiup cluster display regionscope";

/// No lesson or story has as many screens. A button that does not respond must end the test.
const MAX_SCREENS: usize = 60;

/// The tour's acts: the button of the ending that begins each, and words of its suggestions.
const ACTS: [(Option<&str>, &[&str]); 3] = [
    (None, &["Fail zone dc1", "unsafe recovery", "TiFlash replica", "Repair the 8.5.2 cluster"]),
    (Some("act-1"), &["Remove TiFlash 502", "newest release", "proposed fix", "Restart TiKV 5"]),
    (Some("act-3"), &["Rebuild PD", "Ask for a TiFlash replica", "Remove both dead members"]),
];

/// Clicks by script, so that the survey also gets past a button that is out of view.
fn click(browser: &Browser, selector: &str) -> Result<()> {
    browser.run("document.querySelector(arguments[0]).click()", &[json!(selector)])
}

#[test]
fn of_the_stories() -> Result<()> {
    Survey::run(|browser, survey| {
        for folder in survey.folders() {
            for incident in Survey::sample(library::incident_ids()) {
                let page = format!("{folder}incidents/{incident}");
                browser.visit(&format!("../{page}.html"))?;
                browser.execute(NO_SIMULATION, &[])?;
                browser.without_waiting(|| walk_story(browser, survey, &page))?;
            }
        }
        Ok(())
    })
}

#[test]
fn of_the_introduction() -> Result<()> {
    Survey::run(|browser, survey| {
        for folder in survey.folders() {
            let page = format!("{folder}basics");
            browser.visit(&format!("../{page}.html"))?;
            browser.execute(NO_SIMULATION, &[])?;
            browser.without_waiting(|| walk_story(browser, survey, &page))?;
        }
        Ok(())
    })
}

/// Looks at each step of the open story, and at each part of a long procedure. The causes and
/// cures stand below every step.
fn walk_story(browser: &Browser, survey: &mut Survey, page: &str) -> Result<()> {
    let next = ".story.live .steps .go";
    let is_last = "const next = document.querySelector(arguments[0]);
        return [next.dataset.summary, next.dataset.dial, next.dataset.tour]
            .includes(next.textContent);";
    for screen in 0..MAX_SCREENS {
        survey.look(browser, &format!("{page}-{screen}"), &[next])?;
        if browser.execute(is_last, &[json!(next)])? == true {
            return Ok(());
        }
        click(browser, next)?;
    }
    anyhow::bail!("{page} does not reach its last step")
}

#[test]
fn of_the_tour() -> Result<()> {
    Survey::run(|browser, survey| {
        playground::open(browser)?;
        for (act, (opener, suggestions)) in ACTS.into_iter().enumerate() {
            if let Some(opener) = opener {
                browser.test_id(opener)?.click()?;
            }
            walk_act(browser, survey, &format!("tour-{act}"), suggestions)?;
        }
        choose_under_more(browser, "tour-without-link")?;
        walk_act(browser, survey, "tour-experiment", &playground::SUGGESTIONS)
    })
}

/// Looks at the beginning of the open act, and at the end of each of its steps.
fn walk_act(browser: &Browser, survey: &mut Survey, act: &str, suggestions: &[&str]) -> Result<()> {
    survey.look_live(browser, act, &[SUGGESTION])?;
    for words in suggestions {
        playground::take_step(browser, words)?;
        browser.wait_for_rest()?;
        survey.look_live(browser, &format!("{act}-{words}"), &[SUGGESTION])?;
    }
    Ok(())
}

#[test]
fn of_the_lessons() -> Result<()> {
    Survey::run(|browser, survey| {
        for lesson in Survey::sample(library::LESSONS) {
            browser.visit(&format!("../course/?lesson={lesson}"))?;
            walk_steps(browser, survey, lesson)?;

            browser.test_id("exercise-outcome")?;
            if browser.count("#console-input")? > 0 {
                enter(browser, WIDE_QUERY)?;
                browser.find("#last-answer .columns")?;
            }
            let goals = ".goals :is(li, select)";
            survey.look_live(browser, &format!("{lesson}-task"), &[goals, &id("exercise-back")])?;
        }
        Ok(())
    })
}

/// Looks at each step of the open lesson, before and after it plays.
fn walk_steps(browser: &Browser, survey: &mut Survey, lesson: &str) -> Result<()> {
    let way_on = "#act button";
    let unanswered = ".prediction:not(:has([aria-pressed=true])) .choice, \
        .checklist input:not(:checked)";
    for screen in 0..MAX_SCREENS {
        if wait_for_student(browser)? == "task" {
            return Ok(());
        }
        while browser.count(unanswered)? > 0 {
            click(browser, unanswered)?;
        }
        survey.look_live(browser, &format!("{lesson}-{screen}"), &[way_on])?;
        click(browser, way_on)?;
    }
    anyhow::bail!("{lesson} does not reach its task")
}

#[test]
fn of_the_lab() -> Result<()> {
    Survey::run(|browser, survey| {
        browser.visit("")?;
        survey.look_live(browser, "lab", &[SUGGESTION])?;
        browser.visit("?incident=tikv-18440")?;
        enter(browser, WIDE_QUERY)?;
        survey.look_live(browser, "lab-incident", &[&id("next-step")])?;

        browser.visit(&format!("?incident=tikv-18440&rev=3&at={STORY_END_MS}"))?;
        browser.test_id("open-exercise")?;
        for button in ["to-divergence", "inspect-why", "inspect-story", "inspect-steps"] {
            click(browser, &id(button))?;
            survey.look_live(browser, &format!("lab-{button}"), &[])?;
        }
        for button in ["open-exercise", "inspect-region", "drawer-log", "drawer-monitoring"] {
            click(browser, &id(button))?;
            survey.look_live(browser, &format!("lab-{button}"), &[".goals li"])?;
        }
        Ok(())
    })
}

#[test]
fn of_the_other_pages() -> Result<()> {
    Survey::run(|browser, survey| {
        for query in ["", "?page=cards", "?page=trainer", "?page=write"] {
            browser.visit(&format!("../course/{query}"))?;
            survey.look_live(browser, &format!("course{query}"), &[])?;
        }
        browser.visit("../course/?ticket=7")?;
        enter(browser, WIDE_QUERY)?;
        survey.look_live(browser, "drill", &[&id("cause"), &id("finish-drill")])?;
        click(browser, &id("finish-drill"))?;
        survey.look_live(browser, "debrief", &[".go-on"])?;

        for folder in survey.folders() {
            for page in ["incidents/index", "plan"] {
                browser.visit(&format!("../{folder}{page}.html"))?;
                survey.look(browser, &format!("{folder}{page}"), &[])?;
            }
            for example in ["example", "inside"] {
                browser.visit(&format!("../{folder}plan.html"))?;
                click(browser, &format!("[data-do={example}]"))?;
                browser.find(".result h1")?;
                let unfold = "document.querySelectorAll('.result details')
                    .forEach(fold => { fold.open = true; })";
                browser.run(unfold, &[])?;
                survey.look(browser, &format!("{folder}plan-{example}"), &[".result h1"])?;
            }
        }
        Ok(())
    })
}

#[test]
fn of_the_manual() -> Result<()> {
    let linked_pages = "const folder = new URL('.', location).href;
        return [...document.links].map(link => link.origin + link.pathname)
            .filter(address => address.startsWith(folder) && address.endsWith('.html'))
            .map(address => address.slice(folder.length));";
    Survey::run(|browser, survey| {
        for folder in survey.folders() {
            browser.visit(&format!("../{folder}docs/index.html"))?;
            let pages: BTreeSet<String> =
                serde_json::from_value(browser.execute(linked_pages, &[])?)?;
            ensure!(pages.contains("playground.html"), "the contents list only {pages:?}");
            for page in Survey::sample(pages) {
                let page = format!("{folder}docs/{page}");
                browser.visit(&format!("../{page}"))?;
                survey.look(browser, &page, &[])?;
            }
        }
        Ok(())
    })
}
