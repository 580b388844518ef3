//! An author's figure where others meet it: in a page of a post-mortem, and as a talk that ends on
//! its address.

use anyhow::{Result, ensure};
use figure::Story;
use scenario::Scenario;
use site::{Bundle, FigureFolder, Files};
use tests::keys::PAGE_DOWN;
use tests::page::{reload, wait_for_text};
use tests::{browser::Browser, project, site::Site};

const TALK: &str = "scenario outage
title en A store fails
layout talk
releases 8.5.8
store 1,2,3 tikv
table pay.ledger

step
title en Store 3 stops
look all on 3
    wait 20s
    stop store 3
    wait 5s
";

fn figure(scenario: &str) -> Result<Files> {
    let bundle = Bundle::from_site(&project::root().join("dist"))?;
    let story = Story::from_scenario(&Scenario::parse("talk.scn", scenario)?);
    let address = Some("https://example.org/talk".to_owned());
    site::build_for_scenario(&bundle, story, None, &FigureFolder { address, ..Default::default() })
}

#[test]
fn embed_js_replaces_only_stories_also_below_a_folder_named_incidents() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1000, 1400)?;
    let own = figure(TALK)?;
    let mut files = own.clone();
    files.extend(own.into_iter().map(|(path, content)| (format!("incidents/03/{path}"), content)));
    let page = "<!doctype html><link rel=icon href=data:,><script src=embed.js defer></script>
        <p><a href=incidents/2026-03-03.html><img src=lab/icon.svg height=20></a>
        <a href=incidents/index.html><img src=pictures/outage-1.svg height=20></a>
        <p><a href=live/webinar.html>A webinar</a>
        <p id=beside><a href=incidents/outage.html?theme=dark><img src=lab/icon.svg height=20></a>
        <p id=elsewhere><a href=incidents/03/incidents/outage.html>\
            <img src=incidents/03/pictures/outage-1.svg height=20></a>";
    files.insert("report.html".to_owned(), page.into());
    let site = Site::start(&browser)?;
    site.publish(files);

    browser.go(&format!("{}report.html", site.address()))?;

    browser.within("#beside iframe", || browser.find("[data-theme=dark] .story.live").map(drop))?;
    browser.within("#elsewhere iframe", || browser.find(".story.live").map(drop))?;
    ensure!(browser.count("a")? == 3, "a link that is no story was replaced");
    Ok(())
}

#[test]
fn a_talk_fits_its_long_causes_and_ends_on_its_address_also_after_a_reload() -> Result<()> {
    let cause = "\ncause 1\ntext en The store was the only one in its zone, and nobody had checked \
        whether the other zones had room for its replicas before the maintenance began.\n";
    let browser = Browser::blank()?;
    browser.resize(1280, 720)?;
    let site = Site::start(&browser)?;
    site.publish(figure(&format!("{TALK}{}", cause.repeat(6)))?);
    browser.go(&format!("{}index.html#step-1", site.address()))?;
    browser.find(".live .stage")?.click()?;
    browser.find(".on-stage")?;

    browser.press(PAGE_DOWN)?;
    wait_for_text(&browser, ".closing-causes", "maintenance")?;
    let overflow = "const { scrollHeight, clientHeight } = document.querySelector('.ending');
        return scrollHeight - clientHeight";
    ensure!(browser.execute(overflow, &[])? == 0, "the causes are cut off");

    browser.press(PAGE_DOWN)?;
    let address = "https://example.org/talk/incidents/outage.html";
    wait_for_text(&browser, ".closing-address", address)?;
    reload(&browser)?;
    wait_for_text(&browser, ".closing-address:not([hidden])", address)
}

#[test]
fn next_stays_in_reach_on_a_short_phone_and_the_reader_keeps_the_step() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(390, 664)?;
    browser.visit("../incidents/tikv-19980.html")?;
    let is_in_reach =
        "return document.querySelector('.steps .go').getBoundingClientRect().bottom <= innerHeight";

    for _ in 0..2 {
        ensure!(browser.execute(is_in_reach, &[])? == true, "Next is below the window");
        browser.find(".live .steps .go")?.click()?;
    }

    let keeps_step = "return location.hash !== ''
        && document.querySelector('header a[hreflang]').hash === location.hash";
    ensure!(browser.execute(keeps_step, &[])? == true, "the translation opens at its beginning");
    Ok(())
}
