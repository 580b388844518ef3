//! Figures in documentation made with mdBook, Hugo, Docusaurus and MkDocs Material, under a strict
//! Content Security Policy. `cargo xtask embed` makes the sites, and says by REGIONSCOPE_FIGURES
//! where the figures are.

use std::env;

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::browser::Browser;

/// A site with figures in it.
struct Site {
    /// The page with the figures, or one that links to it: there a click loads no new document.
    page: &'static str,
    link: Option<&'static str>,
    /// The attribute by which the page's `html` or `body` selects its dark theme, if it has one.
    dark: Option<(&'static str, &'static str)>,
}

const SITES: [Site; 4] = [
    Site { page: "mkdocs/figure/", link: None, dark: Some(("data-md-color-scheme", "slate")) },
    Site { page: "mdbook/figure.html", link: None, dark: Some(("class", "navy js")) },
    Site { page: "hugo/figure/", link: None, dark: None },
    Site { page: "docusaurus/", link: Some("article p a"), dark: Some(("data-theme", "dark")) },
];

/// The frame that the page has, the picture, and the frame that this becomes.
const FRAME: &str = "iframe[height]";
const PICTURE: &str = "a[href*='incidents/'] > img";
const FIGURE: &str = "iframe:not([height])";

#[test]
fn figures_work_in_documentation() -> Result<()> {
    let browser = Browser::with_own_process()?;
    // Low enough for the picture not to be in view.
    browser.resize(1100, 300)?;
    for site in SITES {
        browser.visit(site.page)?;
        if let Some(link) = site.link {
            browser.find(link)?.click()?;
        }
        look(&browser, site.dark).with_context(|| format!("in {}", site.page))?;
    }
    let figures = env::var("REGIONSCOPE_FIGURES").context("run `cargo xtask embed`")?;
    let mut errors = browser.console_errors()?;
    errors.retain(|error| error.starts_with(&figures));
    ensure!(errors.is_empty(), "figures write to the console: {errors:#?}");
    Ok(())
}

#[test]
fn a_markdown_page_has_its_commands_and_pictures_and_leads_to_the_story() -> Result<()> {
    let browser = Browser::with_own_process()?;
    for page in [
        "mkdocs/runbook/replace-tiflash/",
        "mdbook/runbook/replace-tiflash.html",
        "hugo/runbook/replace-tiflash.html",
        "docusaurus/runbook/replace-tiflash/",
    ] {
        browser.visit(page)?;
        let text = browser.find("body")?.text()?;
        for line in ["Wait until TiUP has finished", "pd-ctl store remove-tombstone"] {
            ensure!(text.contains(line), "{page} lacks {line:?}");
        }

        let load = "const picture = document.querySelector('img[alt*=\"after step 5\"]');
            picture.loading = 'eager';
            return picture.decode().then(() => true, () => false)";
        ensure!(browser.execute(load, &[])? == true, "{page} lacks its last picture");

        let link = browser.find("a[href*='incidents/']")?.property("href")?;
        browser.go(link.as_str().context("it is an address")?)?;
        browser.find(".story.live").with_context(|| format!("from {page}"))?;
    }
    Ok(())
}

fn look(browser: &Browser, dark: Option<(&str, &str)>) -> Result<()> {
    // Its address asks for this.
    shows(browser, FRAME, "zh-CN", "dark", 5)?;
    go_on(browser, FRAME)?;
    shows(browser, FRAME, "zh-CN", "dark", 6)?;

    let is_loaded = "const picture = new Image();
        picture.src = document.querySelector(arguments[0]).src;
        return picture.decode().then(() => picture.naturalWidth);";
    browser.find(PICTURE)?;
    let width = browser.execute(is_loaded, &[json!(PICTURE)])?;
    ensure!(width.as_u64().is_some_and(|width| width > 0), "the picture is {width} px wide");

    let scroll = "document.querySelector(arguments[0]).scrollIntoView()";
    browser.execute(scroll, &[json!(PICTURE)])?;
    shows(browser, FIGURE, "en", "light", 7)?;
    go_on(browser, FIGURE)?;
    shows(browser, FIGURE, "en", "light", 8)?;
    if let Some((name, value)) = dark {
        let darken = "const { body, documentElement } = document;
            (body.hasAttribute(arguments[0]) ? body : documentElement).setAttribute(...arguments)";
        browser.execute(darken, &[json!(name), json!(value)])?;
        shows(browser, FIGURE, "en", "dark", 8)?;
    }
    Ok(())
}

/// Presses the button for the next step, wherever a page has scrolled its frame.
fn go_on(browser: &Browser, frame: &str) -> Result<()> {
    let press = "document.querySelector('.go').click()";
    browser.within(frame, || browser.execute(press, &[]).map(drop))
}

/// Waits until the figure in `frame` is at `step`, in this language and theme.
fn shows(browser: &Browser, frame: &str, lang: &str, theme: &str, step: u32) -> Result<()> {
    let script = "const { lang, dataset } = document.documentElement;
        return [lang, dataset.theme, document.querySelector('.live .now .moment')?.id]";
    let wanted = json!([lang, theme, format!("step-{step}")]);
    browser.wait_until(format!("a figure with {wanted} in {frame}"), || {
        browser.within(frame, || Ok(browser.execute(script, &[])? == wanted))
    })
}
