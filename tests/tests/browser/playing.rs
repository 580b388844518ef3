//! A step of a story while it plays, and while it waits for the simulation.

use anyhow::{Result, ensure};
use serde_json::{Value, json};
use tests::browser::Browser;

/// Keeps a step from giving up when the simulation is slow, as on a busy machine: after three
/// seconds, or ten for Replay. `giveUp()` lets that time end.
pub(crate) const HOLD_DEADLINE: &str = "const setTimer = window.setTimeout;
    window.setTimeout = (work, ms) => {
        if (ms !== 3000 && ms !== 10000) return setTimer(work, ms);
        window.giveUp = work;
        return 0;
    };";

/// Defines `sample()`, which describes the shown step, and takes a sample at each new line and
/// each new picture below it.
const SAMPLE_LINES: &str = "const story = document.querySelector('.story');
    window.sample = () => {
        const [title, say] = ['h2', '.say'].map(part => story.querySelector(`.now ${part}`));
        const line = getComputedStyle(say, '::before');
        const frame = story.querySelector('[data-detour=playing] > .detour-frame');
        const picture = frame?.contentDocument.querySelector('[data-testid=live] .picture')
            ?? story.querySelector('.for-wide .earlier .picture')
            ?? story.querySelector('.now .for-wide .picture');
        return {
            isGray: getComputedStyle(title).color !== getComputedStyle(story).color,
            words: getComputedStyle(say).visibility === 'visible' ? say.textContent : line.content,
            picture: picture.getAttribute('aria-label'),
            canReplay: story.querySelector('.replay').ariaDisabled === null,
        };
    };
    window.samples = [];
    const observer = new MutationObserver(() => {
        if (!story.querySelector('[data-running]')) return;
        samples.push(sample());
        const frame = story.querySelector('.detour-frame').contentDocument;
        observer.observe(frame, { subtree: true, attributeFilter: ['aria-label'] });
    });
    observer.observe(story, { subtree: true, attributeFilter: ['data-running'] });";

/// The story of pd-5044 at its third step. The fourth shows two releases, after a wait.
fn before_the_last_step() -> Result<Browser> {
    let browser = Browser::blank()?;
    browser.allow_motion()?;
    browser.resize(1280, 800)?;
    browser.visit("../incidents/pd-5044.html?step=3")?;
    browser.find(".live")?;
    browser.execute(HOLD_DEADLINE, &[])?;
    browser.execute(SAMPLE_LINES, &[])?;
    Ok(browser)
}

fn has(sample: &Value, field: &str, text: &str) -> bool {
    sample[field].as_str().is_some_and(|value| value.contains(text))
}

#[test]
fn a_playing_step_names_what_runs_in_both_releases_and_then_gives_its_result() -> Result<()> {
    let browser = before_the_last_step()?;

    browser.find(".steps .go")?.click()?;

    let first_with_both = "return samples.find(sample => sample.picture.includes('PD 6.1.0'))";
    let playing = browser.execute(first_with_both, &[])?;
    ensure!(playing["isGray"] == true && playing["canReplay"] == false, "{playing}");
    ensure!(has(&playing, "words", "Now: "), "{playing}");
    let last = browser.execute("return samples.at(-1)", &[])?;
    ensure!(has(&last, "words", "Now: waiting 2 minutes."), "{last}");
    for (text, is_shown) in [("before 6.1.0", true), ("100%", false)] {
        ensure!(has(&playing, "picture", text) == is_shown, "{text}: {playing}");
    }
    let at_rest = browser.execute("return sample()", &[])?;
    ensure!(at_rest["isGray"] == false && at_rest["canReplay"] == true, "{at_rest}");
    ensure!(has(&at_rest, "words", "the rows are lost") && has(&at_rest, "picture", "100%"));
    Ok(())
}

#[test]
fn a_result_that_came_before_the_simulation_stays_until_it_is_replayed() -> Result<()> {
    let browser = before_the_last_step()?;
    let earlier = browser.execute("return sample()", &[])?;

    let next_and_give_up = "document.querySelector('.steps .go').click();
        const waiting = sample();
        giveUp();
        return [waiting, sample()];";
    let samples = browser.execute(next_and_give_up, &[])?;
    let (waiting, result) = (&samples[0], &samples[1]);
    ensure!(waiting["isGray"] == true && waiting["picture"] == earlier["picture"], "{waiting}");
    ensure!(result["isGray"] == false && has(result, "picture", "100%"), "{result}");

    browser.wait_for_rest()?;
    ensure!(browser.execute("return samples", &[])? == json!([]), "the result was taken back");

    browser.press('r')?;
    let replayed = browser.execute("return samples.at(-1)", &[])?;
    ensure!(has(&replayed, "words", "Now: waiting 2 minutes."), "{replayed}");
    Ok(())
}

#[test]
fn the_filled_button_skips_ahead_in_place_and_each_press_is_announced() -> Result<()> {
    let browser = before_the_last_step()?;

    let press_three_times = "const button = document.querySelector('.steps .go');
        return [1, 2, 3].map(() => {
            button.focus();
            button.click();
            return {
                label: button.textContent,
                size: [button.offsetWidth, button.offsetHeight],
                status: document.querySelector('.story > [role=status]').textContent,
                focus: document.activeElement.textContent,
            };
        });";
    let presses = browser.execute(press_three_times, &[])?;

    let [playing, skipped, left] = [0, 1, 2].map(|press| &presses[press]);
    ensure!(playing["label"] == "Skip ahead", "{playing}");
    ensure!(playing["status"] == "Step 4 of 4. Playing.", "{playing}");
    ensure!(skipped["label"] == "Cause and repair" && has(skipped, "status", "100%"), "{skipped}");
    ensure!(skipped["size"] == playing["size"], "{presses}");
    ensure!(left["focus"] == "Cause", "{left}");
    Ok(())
}

#[test]
fn with_reduced_motion_a_step_gives_its_result_at_once_and_has_no_replay() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../incidents/pd-5044.html?step=3")?;
    browser.find(".live")?;

    let next = "document.querySelector('.steps .go').click();
        return [document.querySelector('[data-playing]'),
            document.querySelector('.replay').checkVisibility()];";
    ensure!(browser.execute(next, &[])? == json!([null, false]));
    Ok(())
}
