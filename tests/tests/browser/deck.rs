//! Embeds in a deck of reveal.js and in a dark page, both of another origin.

use std::path::PathBuf;
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use figure::Story;
use scenario::Scenario;
use serde_json::json;
use site::{Bundle, Files};
use tests::browser::Browser;
use tests::export::{own_site, single_file};
use tests::keys::{PAGE_DOWN, PAGE_UP};
use tests::{project, site::Site};
use view::Lang;

use crate::embeds::switch;

const UNDO: &str = "[data-testid=undo]:enabled";

const OURS: &str = "scenario ours
title en Our cluster
releases 8.5.8
store 1,2,3 tikv
table pay.ledger

step
title en Clients write
    load all 1/s
    wait 10s

step
title en Look at the stores
look all on 1
    pd-ctl store
    tiup cluster display prod
";

/// Publishes the figure of [`OURS`], and opens a page of another origin in which `HOST/` stands
/// for its address.
fn visit(browser: &Browser, page: &str, mut files: Files) -> Result<[Site; 2]> {
    let (figures, host) = (Site::start(browser)?, Site::start(browser)?);
    let bundle = Bundle::from_site(&project::root().join("dist"))?;
    let story = Story::from_scenario(&Scenario::parse("ours", OURS)?);
    let mut figure = own_site(&bundle, story)?;
    // Packing the lab is slow, so only a page that shows the talk gets it.
    if page.contains("HOST/talk.html") {
        let talk = Story::from_scenario(&Scenario::parse("talk", &format!("layout talk\n{OURS}"))?);
        figure.insert("talk.html".to_owned(), single_file(&talk, Lang::En, &bundle)?.into());
    }
    figures.publish(figure);

    let page = page.replace("HOST/", &figures.address());
    files.insert("index.html".to_owned(), format!("<!doctype html>{page}").into());
    host.publish(files);
    browser.go(&host.address())?;
    Ok([figures, host])
}

/// reveal.js, its style sheet, and `deck.js`, which starts it.
pub(crate) fn reveal_files() -> Result<Files> {
    let reveal = PathBuf::from(env::var_os("REVEAL").context("run `cargo xtask test browser`")?);
    let mut files = Files::from([("deck.js".to_owned(), "Reveal.initialize()".into())]);
    for name in ["reveal.js", "reveal.css"] {
        files.insert(name.to_owned(), fs::read(reveal.join(name))?);
    }
    Ok(files)
}

pub(crate) fn wait_for_slide(browser: &Browser, slide: u32) -> Result<()> {
    browser.wait_until(format!("slide {slide}"), || {
        let script = "return Reveal.isReady() && Reveal.getIndices().h";
        Ok(browser.execute(script, &[])? == json!(slide))
    })
}

pub(crate) fn wait_for_focus(browser: &Browser, id: &str) -> Result<()> {
    browser.wait_until(format!("the focus in {id:?}"), || {
        Ok(browser.execute("return document.activeElement.id", &[])? == json!(id))
    })
}

#[test]
fn a_remote_steps_through_a_story_and_on_and_switches_no_store() -> Result<()> {
    let browser = Browser::blank()?;
    let deck = "<link rel=stylesheet href=reveal.css><div class=reveal><div class=slides>
        <section>Title</section>
        <section><iframe id=story data-src=HOST/embed/ours.html width=900 height=600></iframe>
        </section>
        <section><iframe id=live data-src=HOST/live/ours.html width=900 height=600></iframe>
        </section>
        <section>Thanks</section>
        <section><iframe id=talk data-src=HOST/talk.html width=900 height=600></iframe></section>
        <section>Questions</section>
        </div></div><script src=reveal.js></script><script src=deck.js></script>";
    let _sites = visit(&browser, deck, reveal_files()?)?;
    let is_on_slide = |slide| wait_for_slide(&browser, slide);
    let has_focus = |id| wait_for_focus(&browser, id);
    is_on_slide(0)?;
    browser.press(PAGE_DOWN)?;
    is_on_slide(1)?;

    // Nobody has touched the story page. reveal.js disputes its focus for the first second.
    has_focus("story")?;
    browser.within("#story", || browser.wait_for_rest())?;
    browser.press(PAGE_DOWN)?;
    browser.within("#story", || browser.find(".now #step-2").map(drop))?;
    is_on_slide(1)?;
    browser.press(PAGE_DOWN)?;
    is_on_slide(2)?;

    // After one press too many, Page Up returns to the story's end.
    browser.press(PAGE_UP)?;
    has_focus("story")?;
    browser.within("#story", || {
        browser.wait_for_rest()?;
        browser.find(".now #step-2").map(drop)
    })?;
    browser.press(PAGE_DOWN)?;
    is_on_slide(2)?;

    // After a click on a switch, the arrow and the space bar still belong to the deck.
    browser.within("#live", || {
        browser.run("document.querySelector('.poster-start').click()", &[])?;
        browser.find(&switch(1, true))?;
        ensure!(browser.count(UNDO)? == 0, "the author's set-up can be undone");
        browser.focus(&switch(2, true))
    })?;
    has_focus("live")?;
    browser.press('b')?;
    browser.find(".reveal.paused")?;
    browser.press('b')?;
    browser.within("#live", || browser.focus(&switch(2, true)))?;
    browser.press(' ')?;
    is_on_slide(3)?;
    browser.press(PAGE_DOWN)?;
    is_on_slide(4)?;

    // A single file takes the remote's keys, too.
    has_focus("talk")?;
    browser.within("#talk", || browser.wait_for_rest())?;
    browser.press(PAGE_DOWN)?;
    browser
        .within("#talk", || browser.find(".embedded .talk:not(.titled) .now #step-1").map(drop))?;
    is_on_slide(4)
}

#[test]
fn a_frame_takes_the_theme_and_background_of_its_page_and_passes_keys_on() -> Result<()> {
    let browser = Browser::blank()?;
    let style = "body { background: rgb(30, 33, 41); color: #eee }";
    let listener = "addEventListener('keydown', ({ key }) => (document.title = key))";
    let files = [("page.css", style), ("page.js", listener)];
    let files = Files::from(files.map(|(name, text)| (name.to_owned(), text.into())));
    let page = "<link rel=stylesheet href=page.css><script src=page.js></script>
        <script src=HOST/embed.js defer></script>
        <iframe src=HOST/embed/ours.html?step=2 width=700 height=500></iframe>";
    let _sites = visit(&browser, page, files)?;
    browser.within("iframe", || {
        let look = "return [document.documentElement.dataset.theme,
            getComputedStyle(document.body).getPropertyValue('--paper')]";
        browser.wait_until("the page's look", || {
            Ok(browser.execute(look, &[])? == json!(["dark", "rgb(30, 33, 41)"]))
        })?;
        let commands = browser.find(".now .procedure")?.text()?;
        ensure!(commands.contains("\ntiup cluster display prod"), "{commands}");
        let over = "return document.documentElement.scrollHeight - innerHeight";
        ensure!(browser.execute(over, &[])? == json!(0), "the controls scroll with the step");
        // The button says so only for two seconds.
        let watch = "const button = document.querySelector('.now .commands button');
            window.said = new Promise(done => new MutationObserver(() => done(button.textContent))
                .observe(button, { childList: true }));";
        browser.execute(watch, &[])?;
        browser.find(".now .commands button")?.click()?;
        ensure!(browser.execute("return said", &[])? == "Copied", "the button does not answer");
        browser.press('s')
    })?;
    browser.wait_until("the key in the page", || Ok(browser.title()? == "s"))
}
