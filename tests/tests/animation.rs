//! Records the frames of the README's animation for `cargo xtask animation`, which passes the frame
//! rate. The page's clock advances only between frames, so a slow machine drops none.

use std::env;

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::browser::Browser;
use tests::page::text_of;
use tests::playground::{self, SUGGESTION};
use view::Lang;

/// The recording fails if the page has not shown the bug by then.
const MOST_SECONDS: u32 = 60;

/// Replaces the page's clock and its animation frames by `advance(ms)`.
const CLOCK: &str = "let now = performance.now(), last = 0;
    const waiting = new Map();
    performance.now = () => now;
    window.requestAnimationFrame = callback => (waiting.set(++last, callback), last);
    window.cancelAnimationFrame = id => waiting.delete(id);
    window.advance = ms => {
        now += ms;
        for (const [id, callback] of [...waiting]) if (waiting.delete(id)) callback(now);
        return new Promise(done => setTimeout(done));
    };";

/// Draws a ring of a radius around a point, because screenshots have no mouse pointer.
const RING: &str = "const [[x, y], radius] = arguments;
    window.ring ??= document.body.appendChild(document.createElement('div'));
    ring.style.cssText = `position: fixed; z-index: 99; left: ${x}px; top: ${y}px;
        padding: ${radius}px; translate: -50% -50%; border-radius: 50%; pointer-events: none;
        border: ${radius && 4}px solid var(--message)`;";

struct Recording {
    browser: Browser,
    rate: u32,
    frames: u32,
}

impl Recording {
    fn frame(&mut self) -> Result<()> {
        self.browser.execute("return advance(arguments[0])", &[json!(1000 / self.rate)])?;
        self.frames += 1;
        self.browser.screenshot(&format!("animation/{:04}", self.frames)).map(drop)
    }

    fn watch(&mut self, seconds: u32) -> Result<()> {
        (0..seconds * self.rate).try_for_each(|_| self.frame())
    }

    /// Records a step of the tour until it holds.
    fn play_step(&mut self) -> Result<()> {
        self.frame()?;
        while text_of(&self.browser, SUGGESTION)? == Lang::En.text("tour-skip") {
            ensure!(self.frames < MOST_SECONDS * self.rate, "the step does not end");
            self.frame()?;
        }
        Ok(())
    }

    fn click(&mut self, selector: &str) -> Result<()> {
        let at = self.browser.center(selector)?;
        for radius in [44, 36, 28, 21, 15, 10, 0] {
            self.browser.execute(RING, &[json!(at), json!(radius)])?;
            self.frame()?;
        }
        self.browser.mouse(at, true)
    }
}

fn main() -> Result<()> {
    let rate = env::args().nth(1).context("run `cargo xtask animation`")?.parse()?;
    let browser = Browser::blank("animation")?;
    browser.resize(1120, 700)?;
    playground::open(&browser)?;
    browser.execute(CLOCK, &[])?;
    let mut recording = Recording { browser, rate, frames: 0 };
    for _ in 0..3 {
        recording.watch(3)?;
        recording.click(SUGGESTION)?;
        recording.play_step()?;
    }
    recording.watch(6)
}
