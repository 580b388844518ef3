//! Looks at one screen after another, in each size and language, and collects their faults.

use std::env;

use anyhow::{Result, ensure};
use serde_json::{Value, json};
use tests::page::set_language;
use tests::{browser::Browser, engine::Engine};

/// A laptop and a phone. `ALL_SCREENS=1` adds the other sizes, and Chinese.
const USUAL_SIZES: [(u32, u32); 2] = [LAPTOP, (390, 844)];
pub(super) const LAPTOP: (u32, u32) = (1366, 768);
const OTHER_SIZES: [(u32, u32); 4] = [(1920, 1080), (1440, 900), (1280, 720), (1024, 768)];

/// A sample has the first item, and every fourth after it.
const SAMPLE_STEP: usize = 4;

/// The widest of the usual fallback fonts. On the laptop, each screen is also looked at in it.
const WIDE_FONT: &str = "DejaVu Sans";

/// Each language's tag, and its folder of the site.
const ENGLISH: (&str, &str) = ("en", "");
const CHINESE: (&str, &str) = ("zh-CN", "zh/");

/// Evaluates a JavaScript expression that may call the functions of `faults.js`.
pub(super) fn evaluate(browser: &Browser, expression: &str) -> Result<Value> {
    let functions = include_str!("faults.js").replace("export function", "function");
    browser.execute(&format!("{functions}\nreturn {expression};"), &[])
}

/// The faults of the screen as it is. `ways_on` are the selectors of what has to be in view.
pub(super) fn layout_faults(browser: &Browser, ways_on: &[&str]) -> Result<Vec<String>> {
    Ok(serde_json::from_value(evaluate(browser, &format!("layoutFaults({})", json!(ways_on)))?)?)
}

/// Does `work` while the page is set in `font`, as on a machine without the preferred fonts.
pub(super) fn in_font<T>(
    browser: &Browser,
    font: &str,
    work: impl FnOnce() -> Result<T>,
) -> Result<T> {
    browser.act(|| evaluate(browser, &format!("useFont({})", json!(font))).map(drop))?;
    let result = work();
    browser.run("document.documentElement.style.removeProperty('--sans')", &[])?;
    result
}

pub(super) struct Survey {
    /// The first is the window's current size.
    sizes: Vec<(u32, u32)>,
    /// English is last, because the tests find buttons by their English labels.
    languages: Vec<(&'static str, &'static str)>,
    faults: Vec<String>,
}

impl Survey {
    /// Lets `walk` lead through screens, and then fails with the faults of all of them.
    pub(super) fn run(walk: impl FnOnce(&Browser, &mut Survey) -> Result<()>) -> Result<()> {
        let browser = Browser::blank()?;
        if browser.engine() != Engine::Chromium {
            eprintln!("left out: only Chromium's window takes each size exactly");
            return Ok(());
        }
        let mut survey =
            Survey { sizes: USUAL_SIZES.into(), languages: vec![ENGLISH], faults: Vec::new() };
        if env::var_os("ALL_SCREENS").is_some() {
            survey.sizes.extend(OTHER_SIZES);
            survey.languages.insert(0, CHINESE);
        }
        let (width, height) = survey.sizes[0];
        browser.resize(width, height)?;

        if let Err(error) = walk(&browser, &mut survey) {
            survey.faults.push(format!("{error:#}"));
        }
        ensure!(survey.faults.is_empty(), "{}", survey.faults.join("\n"));
        Ok(())
    }

    /// The stories, lessons or pages to visit: all of them with `ALL_SEEDS` or `ALL_SCREENS`, and
    /// otherwise a sample. Those of one kind share their templates and styles.
    pub(super) fn sample<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
        let visits_all = seeds::wants_whole_sweeps() || env::var_os("ALL_SCREENS").is_some();
        items.into_iter().step_by(if visits_all { 1 } else { SAMPLE_STEP })
    }

    /// The site's folder for each language. A static page has a copy in each.
    pub(super) fn folders(&self) -> Vec<&'static str> {
        self.languages.iter().map(|(_, folder)| *folder).collect()
    }

    /// Looks at a live page, which changes its language in place.
    pub(super) fn look_live(
        &mut self,
        browser: &Browser,
        name: &str,
        ways_on: &[&str],
    ) -> Result<()> {
        for (tag, folder) in self.languages.clone() {
            if self.languages.len() > 1 {
                set_language(browser, tag)?;
            }
            self.look(browser, &format!("{folder}{name}"), ways_on)?;
        }
        Ok(())
    }

    /// Looks at the screen in each size.
    pub(super) fn look(&mut self, browser: &Browser, name: &str, ways_on: &[&str]) -> Result<()> {
        for (index, (width, height)) in self.sizes.clone().into_iter().enumerate() {
            if index > 0 {
                browser.resize(width, height)?;
            }
            self.note_faults(browser, &format!("{name}-{width}"), ways_on)?;
            if (width, height) == LAPTOP {
                let name = format!("{name}-{width}-{WIDE_FONT}");
                in_font(browser, WIDE_FONT, || self.note_faults(browser, &name, ways_on))?;
            }
        }
        // The next screen begins with the present size, because resizing is slow.
        self.sizes.reverse();
        Ok(())
    }

    /// Notes the faults of the screen as it is, and saves a screenshot if it has any.
    fn note_faults(&mut self, browser: &Browser, name: &str, ways_on: &[&str]) -> Result<()> {
        let faults = layout_faults(browser, ways_on)?;
        if !faults.is_empty() {
            let name = name.replace(|letter: char| !letter.is_alphanumeric(), "-");
            let name = format!("layout-{name}");
            browser.screenshot(&name)?;
            self.faults.push(format!("{name}: {}", faults.join("; ")));
        }
        Ok(())
    }
}
