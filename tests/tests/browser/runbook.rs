//! A runbook of one's own: in a page of documentation of the same origin, and as a talk.

use anyhow::{Result, ensure};
use figure::{FrameHeights, Story};
use scenario::Scenario;
use serde_json::json;
use site::Bundle;
use tests::export::own_site;
use tests::keys::{HOME, PAGE_DOWN};
use tests::page::wait_for_text;
use tests::{browser::Browser, project, site::Site};

use crate::story::{open_notes, page_down_in_notes};

const FRAME: &str = "embed/replace-tiflash.html";

/// The top of the Next button, and how far the step reaches beyond its room.
const LAYOUT: &str = "const step = document.querySelector('.moments');
    return [document.querySelector('.steps').getBoundingClientRect().top,
        step.scrollHeight - step.clientHeight, step.scrollWidth - step.clientWidth];";

fn story() -> Result<Story> {
    Ok(Story::from_scenario(&Scenario::parse("runbook.scn", include_str!("../../runbook.scn"))?))
}

/// Publishes the runbook's figure with `body` as the page `host.html` in it, and opens `page`.
fn visit(browser: &Browser, body: &str, page: &str) -> Result<Site> {
    visit_story(browser, story()?, body, page)
}

fn visit_story(browser: &Browser, story: Story, body: &str, page: &str) -> Result<Site> {
    let bundle = Bundle::from_site(&project::root().join("dist"))?;
    let mut files = own_site(&bundle, story)?;
    files.insert("host.html".to_owned(), format!("<!doctype html>{body}").into());
    let site = Site::start(browser)?;
    site.publish(files);
    browser.go(&format!("{}{page}", site.address()))?;
    Ok(site)
}

#[test]
fn each_step_fits_the_frame_that_the_script_makes() -> Result<()> {
    let FrameHeights { wide, narrow } = FrameHeights::from_story(&story()?);
    let browser = Browser::blank()?;
    browser.resize(1000, 1400)?;
    let body = "<script src=embed.js defer></script><p><a href=incidents/replace-tiflash.html>\
        <img alt=Runbook src=pictures/replace-tiflash-1.svg width=300></a>";
    let site = visit(&browser, body, "host.html")?;
    browser.find("iframe")?;
    for (width, estimate) in [(720, wide), (640, wide), (390, narrow), (320, narrow)] {
        let resize = "document.querySelector('p').style.width = `${arguments[0]}px`";
        browser.run(resize, &[json!(width)])?;
        browser.within("iframe", || {
            browser.find(".live")?;
            for step in 0..5 {
                let open = "document.querySelectorAll('.steps li a')[arguments[0]].click()";
                browser.run(open, &[json!(step)])?;
                let fits = "const step = document.querySelector('.now').getBoundingClientRect();
                    return innerWidth === arguments[0] && innerHeight === Math.ceil(step.bottom)";
                browser
                    .wait_until(format!("a frame as high as step {step} at {width} px"), || {
                        Ok(browser.execute(fits, &[json!(width)])? == true)
                    })?;

                let layout = browser.execute(LAYOUT, &[])?;
                ensure!(layout == json!([0, 0, 0]), "{width} px, step {step}: {layout}");
                // Authors who do not use the script rely on the estimate.
                let height: usize =
                    serde_json::from_value(browser.execute("return innerHeight", &[])?)?;
                ensure!(height <= estimate, "{width} px, step {step}: {height} px high");
            }
            Ok(())
        })?;
    }

    browser.within("iframe", || {
        ensure!(browser.find(".simulated")?.text()? == "Simulated cluster");
        let printed = browser.find(".whole-story a")?.property("textContent")?;
        ensure!(printed == format!("{}incidents/replace-tiflash.html", site.address()));

        let while_playing = "document.querySelectorAll('.steps li a')[2].click();
            document.querySelector('.story').dataset.playing = '';
            return getComputedStyle(document.querySelector('.now .say')).visibility";
        ensure!(
            browser.execute(while_playing, &[])? == "visible",
            "the warning waits for the step"
        );
        Ok(())
    })
}

#[test]
fn a_frame_of_an_earlier_height_scrolls_below_its_controls() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(720, 500)?;
    let _site = visit(&browser, "", &format!("{FRAME}?step=3"))?;
    browser.find(".live")?;
    let last_is_seen = "document.querySelector('.moments').scrollTop = 5000;
        const last = document.querySelector('.now .procedure').lastElementChild;
        return last.getBoundingClientRect().bottom <= innerHeight";
    ensure!(browser.execute(last_is_seen, &[])? == true, "the last command cannot be reached");
    let layout = browser.execute(LAYOUT, &[])?;
    ensure!(layout[0] == 0 && layout[1] != 0, "the controls have moved: {layout}");
    Ok(())
}

fn story_with_setup() -> Result<Story> {
    Ok(Story::from_scenario(&Scenario::parse("own.scn", include_str!("../../setup-steps.scn"))?))
}

#[test]
fn addresses_count_the_setup_steps_and_readers_do_not() -> Result<()> {
    let browser = Browser::blank()?;
    let site = visit_story(&browser, story_with_setup()?, "", "host.html")?;
    for (address, count) in
        [("?step=4", "2 / 2"), ("?step=1", "1 / 2"), ("#step-4", "2 / 2"), ("#step-2", "1 / 2")]
    {
        browser.go(&format!("{}embed/dead-node.html{address}", site.address()))?;
        wait_for_text(&browser, ".step-count", count)?;
        ensure!(browser.count("[role=alert]")? == 0, "{address} is refused");
    }

    browser.find(".steps .go")?.click()?;
    ensure!(browser.execute("return location.hash", &[])? == "#step-4");
    Ok(())
}

#[test]
fn a_title_stays_text_in_the_markdown_for_embedding() -> Result<()> {
    let browser = Browser::blank()?;
    let _site = visit_story(&browser, story_with_setup()?, "", "index.html")?;
    browser.find("[data-embed]:not([hidden])")?.click()?;
    browser.find(".embed-dialog iframe[src$='step=3']")?;

    let markdown = browser.find("textarea[name=markdown]")?.property("value")?;
    let label = "[![Restart a &#42;&#42;dead&#42;&#42; &#95;node&#95; &#38;amp; &#60;b&#62;wait";
    ensure!(markdown.as_str().is_some_and(|code| code.starts_with(label)), "{markdown}");
    Ok(())
}

#[test]
fn a_frame_never_scrolls_its_page() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1000, 700)?;
    let body = format!(
        "<script src=embed.js defer></script><div style=height:500px></div>
        <div style=display:flex><iframe id=written src={FRAME}#step-3 width=800 height=500></iframe>
        <p><a href=incidents/replace-tiflash.html#step-3>\
        <img alt=Made src=pictures/replace-tiflash-3.svg width=100></a></div>
        <div style=height:2000px></div>"
    );
    let _site = visit(&browser, &body, "host.html")?;
    for frame in ["#written", "iframe[title=Made]"] {
        browser.within(frame, || {
            browser.find(".live .now #step-3")?;
            // A click by WebDriver would scroll the page itself.
            browser.run("document.querySelector('.now .term').click()", &[])?;
            browser.run("document.querySelector('.steps li a').click()", &[])?;
            browser.find(".now #step-1").map(drop)
        })?;
    }
    let scrolled = browser.execute("return scrollY", &[])?;
    ensure!(scrolled == 0, "the page has moved by {scrolled} px");
    Ok(())
}

#[test]
fn a_live_frame_never_scrolls_its_page() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1000, 700)?;
    // Only the frame's top is in sight, so its picture and menus lie below the window's edge.
    let body = "<div style=height:620px></div>
        <iframe src='lab/?embed=1&incident=playground' width=800 height=600></iframe>
        <div style=height:2000px></div>";
    let _site = visit(&browser, body, "host.html")?;
    browser.within("iframe", || {
        let card = "[data-testid=live] [data-target='store:2']";
        browser.find(card)?;
        // A click by WebDriver would scroll the page itself.
        let click = "const element = document.querySelector(arguments[0]);
            element.focus({ preventScroll: true });
            element.dispatchEvent(new MouseEvent('click', { bubbles: true }))";
        browser.run(click, &[json!(card)])?;
        browser.find("#menu:focus")?;
        // Closing the menu gives the focus back to the card.
        browser.run(click, &[json!(".menu-name button")])?;
        browser.find(&format!("{card}:focus")).map(drop)
    })?;
    let scrolled = browser.execute("return scrollY", &[])?;
    ensure!(scrolled == 0, "the page has moved by {scrolled} px");
    Ok(())
}

#[test]
fn a_talk_leads_from_its_title_through_every_line_to_its_last_step() -> Result<()> {
    let browser = Browser::blank()?;
    let _site = visit(&browser, "", "index.html")?;
    browser.find(".live .stage")?.click()?;
    let title = browser.find(".titled .title-slide")?.text()?;
    ensure!(title.starts_with("Replace a failed") && title.ends_with("keep running."), "{title}");

    let seen_lines = "return [...document.querySelectorAll('.procedure > *')].flatMap((line, at) =>
        line.checkVisibility({ visibilityProperty: true })
            && line.getBoundingClientRect().bottom <= innerHeight ? [at] : [])";
    let mut seen = Vec::new();
    for _ in 0..15 {
        browser.press(PAGE_DOWN)?;
        let lines: Vec<u64> = serde_json::from_value(browser.execute(seen_lines, &[])?)?;
        // The last slide stays when the remote is pressed again.
        if !seen.ends_with(&lines) {
            seen.extend(lines);
        }
    }
    let all: Vec<u64> = (0..browser.count(".procedure > *")?).collect();
    ensure!(seen == all, "the hall has seen the lines {seen:?}");
    ensure!(browser.count(".ending > *")? == 0, "the talk has a slide that nobody wrote");

    browser.press(HOME)?;
    browser.find(".titled").map(drop)
}

#[test]
fn in_a_low_window_page_down_shows_the_rest_of_a_step_before_the_next() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1280, 600)?;
    let _site = visit(&browser, "", "index.html#step-3")?;
    browser.find(".live .now #step-3")?;
    let is_end_seen = "return document.querySelector('.now .procedure').lastElementChild
        .getBoundingClientRect().bottom <= innerHeight";
    ensure!(browser.execute(is_end_seen, &[])? == false, "the step fits, so this tests nothing");

    while browser.execute(is_end_seen, &[])? == false {
        browser.press(PAGE_DOWN)?;
        ensure!(browser.count(".now #step-3")? == 1, "the step's last commands were skipped");
    }
    browser.press(PAGE_DOWN)?;
    browser.find(".now #step-4").map(drop)
}

#[test]
fn the_notes_lead_the_stage_through_each_part_of_a_long_step() -> Result<()> {
    let browser = Browser::blank()?;
    let _site = visit(&browser, "", "index.html#step-2")?;
    open_notes(&browser, "?notes#step-2")?;
    // This channel gets the stage's reports after the notes do.
    let record_reported_part = "const notes = document.querySelector('#notes');
        new notes.contentWindow.BroadcastChannel('regionscope').onmessage = ({ data }) => {
            if (data.partCount > 1) notes.dataset.part = data.position.part;
        };";
    browser.execute(record_reported_part, &[])?;
    browser.find(".live .stage")?.click()?;

    for part in 0..2 {
        page_down_in_notes(&browser)?;
        let is_reported =
            format!("return document.querySelector('#notes').dataset.part == '{part}'");
        browser
            .wait_until("the stage's report", || Ok(browser.execute(&is_reported, &[])? == true))?;
    }
    let count = browser.find(".step-count")?.text()?;
    ensure!(count.starts_with("3 / ") && count.contains("(2/"), "{count}");
    Ok(())
}
