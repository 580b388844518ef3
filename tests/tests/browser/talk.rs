//! A story as it is presented: each step plays, and the picture stays in its box.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use figure::Story;
use scenario::Scenario;
use serde_json::json;
use site::Bundle;
use tests::export::{own_site, single_file};
use tests::keys::{HOME, PAGE_DOWN, PAGE_UP};
use tests::{browser::Browser, project, site::Site};
use view::Lang;

use crate::story::NO_SIMULATION;

use crate::playing::HOLD_DEADLINE;

/// Only the second step has a command, and only the third a sentence of several lines.
const TALK: &str = "scenario copies
title en Three copies
layout talk
releases 8.5.8
store 1,2,3 tikv
table app.users

step
    load all 1/s
    wait 10s

step
title en One store dies
look all on 2
say en Writes go on.
    stop store 2
    wait 20s

step
title en It comes back
look all on 2
    tiup cluster start prod -N tikv-2:20160
    wait 5s

step
title en Nothing is lost
look all on 2
say en The store has caught up from the leader's log, and so every Region has three copies \
again, which is as many as it had before the store died, and as many as PD wants it to have.
    wait 5s
";

/// Lists each step that begins to play in `window.played`.
const WATCH_PLAYS: &str = "const story = document.querySelector('.story');
    window.played = [];
    new MutationObserver(() => {
        if (story.dataset.detour === 'playing') played.push(story.querySelector('.now h2').id);
    }).observe(story, { attributeFilter: ['data-detour'] });";

/// Goes several steps on, faster than the simulation can follow. A step that plays takes one more
/// click on Next, which ends it.
const CLICK_NEXT: &str = "const next = document.querySelector('.steps .go');
    for (let step = 0; step < arguments[0]; step++) {
        if (document.querySelector('[data-playing]')) next.click();
        next.click();
    }";

fn story(file: &str) -> Result<Story> {
    Ok(Story::from_scenario(&Scenario::parse("talk.scn", file)?))
}

fn bundle() -> Result<Bundle> {
    Bundle::from_site(&project::root().join("dist"))
}

/// Errors unless these steps, and no others, have begun to play since the last call.
fn ensure_played(browser: &Browser, steps: &[u32]) -> Result<()> {
    let played = browser.execute("return played.splice(0)", &[])?;
    let expected: Vec<String> = steps.iter().map(|step| format!("step-{step}-title")).collect();
    ensure!(played == json!(expected), "{played} has played, and not {expected:?}");
    Ok(())
}

#[test]
fn a_single_file_fills_its_window_and_plays_its_first_step_by_keys_alone() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("talk.html");
    fs::write(&file, single_file(&story(TALK)?, Lang::En, &bundle()?)?)?;
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    browser.go(&format!("file://{}", file.display()))?;

    let fills_window = "const { x, y, width, height } =
            document.querySelector('.titled.on-stage').getBoundingClientRect();
        return x === 0 && y === 0 && width === innerWidth && height === innerHeight;";
    ensure!(browser.execute(fills_window, &[])? == true, "the talk does not fill its window");

    // Before any key, the simulation waits after the setup step, with the store still running.
    let is_store_running = |runs: bool| {
        let switch = format!("[data-testid=live] [data-target='switch:2'][aria-checked={runs}]");
        browser.within(".detour-frame", || browser.find(&switch).map(drop))
    };
    is_store_running(true)?;
    browser.execute(HOLD_DEADLINE, &[])?;
    browser.execute(WATCH_PLAYS, &[])?;
    browser.press(PAGE_DOWN)?;
    ensure_played(&browser, &[2])?;
    is_store_running(false)?;

    browser.press(HOME)?;
    is_store_running(true)?;
    browser.press(PAGE_DOWN)?;
    ensure_played(&browser, &[2])
}

#[test]
fn a_step_plays_once_the_simulation_is_ready_unless_the_reader_has_gone_on() -> Result<()> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    // The first step is one more than the comparison's opening, and still nobody has acted.
    browser.visit("../embed/tikv-18440.html?step=1")?;
    browser.find(".live .now #step-1")?;
    ensure!(browser.count(".detour-frame")? == 0, "the simulation loads before the reader acts");
    browser.execute(HOLD_DEADLINE, &[])?;
    browser.execute(WATCH_PLAYS, &[])?;

    browser.run(CLICK_NEXT, &[json!(2)])?;
    ensure_played(&browser, &[3])?;

    // Step 4 begins to play and is left in the same instant, so the watcher sees only step 5.
    browser.run(CLICK_NEXT, &[json!(2)])?;
    ensure_played(&browser, &[5])?;

    browser.find(".steps .back")?.click()?;
    ensure_played(&browser, &[])
}

#[test]
fn the_picture_of_a_talk_or_a_runbook_has_one_box() -> Result<()> {
    let box_of_picture = "const seen = [...document.querySelectorAll('.now .scene')]
            .find(scene => scene.checkVisibility());
        const { top, width, height } = seen.getBoundingClientRect();
        return [top + scrollY, width, height].map(Math.round).join(' ') + ` ${seen.dataset.size}`;";
    let open_step = "location.hash = document.querySelectorAll('.steps li a')[arguments[0]].hash";
    let browser = Browser::blank()?;
    for file in [TALK, include_str!("../../runbook.scn")] {
        let story = story(file)?;
        let (id, step_count) = (story.id.clone(), story.steps.len());
        let site = Site::start(&browser)?;
        site.publish(own_site(&bundle()?, story)?);

        for (page, width, height, is_on_stage) in [
            ("embed", 700, 530, false),
            ("embed", 360, 760, false),
            ("incidents", 1366, 768, false),
            ("incidents", 1280, 720, true),
        ] {
            browser.go(&format!("{}{page}/{id}.html?step=1", site.address()))?;
            browser.resize(width, height)?;
            browser.execute(NO_SIMULATION, &[])?;
            let mut boxes = Vec::new();
            browser.without_waiting(|| {
                if is_on_stage {
                    browser.find(".live .stage")?.click()?;
                    browser.find(".on-stage")?;
                }
                for step in 0..step_count {
                    browser.run(open_step, &[json!(step)])?;
                    browser.find(&format!(".step.now:nth-child({})", step + 1))?;
                    boxes.push(browser.execute(box_of_picture, &[])?);
                }
                Ok(())
            })?;
            boxes.dedup();
            ensure!(boxes.len() == 1, "{id} in {page} at {width} px has the boxes {boxes:?}");
        }
    }
    Ok(())
}

/// Opens the talk as a single file in `folder`, on the slide of its first step.
fn open_on_stage(folder: &Path) -> Result<Browser> {
    let file = folder.join("talk.html");
    fs::write(&file, single_file(&story(TALK)?, Lang::En, &bundle()?)?)?;
    let browser = Browser::blank()?;
    browser.resize(1280, 720)?;
    browser.go(&format!("file://{}#step-2", file.display()))?;
    Ok(browser)
}

fn go_live(browser: &Browser) -> Result<()> {
    browser.find(".now .to-live")?.click()?;
    browser.find("[data-detour=shown]").map(drop)
}

/// Whether the page draws the list of a `<select>`. Otherwise the list is the browser's own, and
/// the page gets no key while it is open.
fn has_styled_lists(browser: &Browser) -> Result<bool> {
    Ok(browser.execute("return CSS.supports('appearance', 'base-select')", &[])? == true)
}

/// Errors unless a remote leads from the live cluster to the story, to its next step, and back.
fn ensure_remote_works(browser: &Browser) -> Result<()> {
    browser.press(PAGE_DOWN)?;
    browser.find(".story:not([data-detour]) .now #step-2")?;
    browser.wait_for_rest()?;

    // A menu takes the focus into the hidden frame as it closes, which can be after the story page
    // has come to rest.
    browser.within(".detour-frame", || browser.wait_for_count(".menu-box", 0))?;
    let has_focus = "return !document.activeElement.matches('.detour-frame')";
    browser.wait_until("the focus outside the frame", || {
        Ok(browser.execute(has_focus, &[])? == true)
    })?;

    browser.press(PAGE_DOWN)?;
    browser.find(".now #step-3")?;
    browser.press(PAGE_UP)?;
    browser.find(".now #step-2").map(drop)
}

#[test]
fn a_remote_works_whatever_is_left_open_in_the_live_cluster() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let browser = open_on_stage(folder.path())?;
    let font_size =
        "return parseFloat(getComputedStyle(document.querySelector(arguments[0])).fontSize)";
    let releases = "[data-testid=releases]";
    let mut overlays = vec![
        (vec!["[data-target='store:1']"], ".menu-box"),
        (vec!["[data-touch='action:fail']"], ".menu-box"),
        (vec![releases], ".dropdown[open] > div"),
        (vec!["#why-sentence"], "[data-testid=why]"),
    ];
    if has_styled_lists(&browser)? {
        overlays.push((vec![releases, "[data-testid=release-0]"], "select:open"));
    }

    for (openers, overlay) in overlays {
        go_live(&browser)?;
        let size = browser.within(".detour-frame", || {
            for opener in &openers {
                browser.find(opener)?.click()?;
            }
            browser.find(overlay)?;
            browser.execute(font_size, &[json!(overlay)])
        })?;
        ensure!(size.as_f64() >= Some(20.0), "{overlay} has text of {size} px");
        ensure_remote_works(&browser).context(openers.join(", "))?;
        browser.within(".detour-frame", || browser.wait_for_count(overlay, 0))?;
    }

    go_live(&browser)?;
    browser.press('?')?;
    browser.within(".detour-frame", || browser.wait_for_count("dialog[open]", 1))?;
    ensure_remote_works(&browser).context("the list of keys")?;
    browser.within(".detour-frame", || browser.wait_for_count("dialog[open]", 0))
}

/// Chromium keeps the list of a `<select>` open if the menu around it closes first.
#[test]
fn going_back_to_the_story_closes_a_list_whose_menu_has_closed() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let browser = open_on_stage(folder.path())?;
    if !has_styled_lists(&browser)? {
        return Ok(());
    }
    go_live(&browser)?;
    browser.within(".detour-frame", || {
        browser.find(".presented [data-testid=releases]")?.click()?;
        browser.find("[data-testid=release-0]")?.click()?;
        browser.find("select:open")?;
        browser.execute("document.querySelector('.release-menu').open = false", &[])
    })?;

    browser.press(PAGE_DOWN)?;

    browser.find(".story:not([data-detour])")?;
    browser.within(".detour-frame", || browser.wait_for_count("select:open", 0))
}

#[test]
fn a_remote_blanks_the_screen_over_the_live_cluster() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let browser = open_on_stage(folder.path())?;
    go_live(&browser)?;

    browser.press('.')?;
    browser.find(".story.black")?;
    browser.press(PAGE_DOWN)?;

    browser.find("[data-detour=shown]:not(.black)")?;
    ensure_remote_works(&browser)
}
