//! The accessibility of each view, menu and dialog: axe-core finds no violation, and the
//! focus returns to the button that opened a dialog.

use std::env;

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::keys::{ENTER, ESCAPE};
use tests::page::{enter, open_story_end, part, pause_after, set_language, state, wait_for_text};
use tests::{browser::Browser, playground};

use crate::access::Axe;

/// On what the page is looked at, in which language, and in which themes and contrasts, as the
/// document has them.
struct Setting {
    size: (u32, u32),
    lang: &'static str,
    looks: &'static [(&'static str, &'static str)],
}

/// The first is looked at in each run of the tests, all of them by `cargo xtask test access`, which
/// sets `AXE_LOOKS`.
const SETTINGS: [Setting; 6] = [
    Setting { size: (1440, 900), lang: "en", looks: &[("light", "auto"), ("dark", "auto")] },
    Setting { size: (390, 844), lang: "en", looks: &[("dark", "auto")] },
    Setting { size: (1440, 900), lang: "en", looks: &[("light", "more"), ("dark", "more")] },
    Setting { size: (1024, 768), lang: "zh-CN", looks: &[("light", "auto"), ("dark", "auto")] },
    Setting { size: (390, 844), lang: "en", looks: &[("light", "auto")] },
    Setting { size: (390, 844), lang: "zh-CN", looks: &[("dark", "auto")] },
];

/// Checks the view that is on the screen, under this name.
type LookAt<'a> = &'a mut dyn FnMut(&str);

/// Takes a tour through views in each setting, and reports the violations of all views together.
fn audit(tour: fn(&Browser, &Setting, LookAt<'_>) -> Result<()>) -> Result<()> {
    let count = if env::var_os("AXE_LOOKS").is_some() { SETTINGS.len() } else { 1 };
    let (axe, mut faults) = (Axe::load()?, Vec::new());
    for setting in &SETTINGS[..count] {
        let browser = Browser::blank()?;
        let mut look_at = |view: &str| faults.extend(look(&browser, &axe, setting, view).err());
        let toured = tour(&browser, setting, &mut look_at);
        faults.extend(toured.err());
    }
    let faults: Vec<String> = faults.iter().map(|fault| format!("{fault:#}")).collect();
    ensure!(faults.is_empty(), "{}", faults.join("\n"));
    Ok(())
}

impl Setting {
    fn dress(&self, browser: &Browser) -> Result<()> {
        browser.resize(self.size.0, self.size.1)?;
        set_language(browser, self.lang)
    }
}

/// Views of the page: each with the script that opens it from the one before.
const VIEWS: &[(&str, &str)] = &[
    ("region", "inspect('region')"),
    ("store", "inspect('store')"),
    ("PD", "inspect('pd')"),
    ("recovery", "inspect('recovery')"),
    ("tables", "inspect('tables')"),
    ("metrics", "inspect('metrics')"),
    ("invariants", "inspect('invariants')"),
    (
        "exercise",
        "click('[data-testid=inspect-steps]');
         later(() => click('[data-testid=open-exercise]'))",
    ),
    ("monitoring", "click('[data-testid=drawer-monitoring]')"),
    ("log", "click('[data-testid=drawer-log]')"),
    ("story and causes", "inspect('story'); later(() => click('#sheet .ask'))"),
    ("table", "click('[data-testid=show-as-table]')"),
    (
        "picture, with everything that folds open",
        "click('[data-testid=show-as-picture]');
         later(() => document.querySelectorAll('details').forEach(it => { it.open = true; }))",
    ),
    ("three clusters", "click('[data-testid=copy-world-0]')"),
];

/// What lies over the page: what opens it, and what closes it.
const OVERLAYS: &[(&str, &str, &str)] = &[
    ("menu", "rightClick('[data-target=\"store:5\"]')", "key('Escape')"),
    ("palette", "controlK()", ""),
    ("palette that has found something", "type('palette-input', 'slow 6')", ""),
    ("form of the palette", "key('Enter')", "key('Escape')"),
    ("completion", "type('console-input', 'pd-ctl operator add ')", "type('console-input', '')"),
    ("refusal", "type('console-input', 'stop store 77'); later(() => key('Enter'))", ""),
    ("share", "click('[data-testid=open-share]')", "click('[data-testid=close-share]')"),
    ("keys", "click('[data-testid=keys]')", "click('[data-testid=close-sheet]')"),
    ("history", "click('[data-testid=history]')", "click('[data-testid=close-sheet]')"),
    ("settings", "click('[data-testid=open-settings]')", ""),
    ("glossary", "click('[data-testid=open-glossary]')", "hide('#glossary'); hide('#settings')"),
    (
        "crash",
        "document.getElementById('crash-reason').textContent = 'panicked at src/lib.rs';
         document.getElementById('crash').showModal()",
        "document.getElementById('crash').close()",
    ),
];

/// The words that the scripts above use. `later` waits until the page has followed.
const WORDS: &str = "
    const one = selector => document.querySelector(selector);
    const click = selector => one(selector).click();
    const inspect = value => Object.assign(one('#inspector'), { value })
        .dispatchEvent(new Event('change', { bubbles: true }));
    const hide = selector => one(selector).hidePopover();
    const send = event => document.activeElement.dispatchEvent(event);
    const key = name =>
        send(new KeyboardEvent('keydown', { key: name, bubbles: true, cancelable: true }));
    const controlK = () => send(new KeyboardEvent('keydown',
        { key: 'k', ctrlKey: true, bubbles: true, cancelable: true }));
    const type = (id, text) => {
        const field = one(`[data-testid=${id}]`);
        field.focus();
        field.value = text;
        field.dispatchEvent(new Event('input', { bubbles: true }));
    };
    const rightClick = selector => {
        one(selector).scrollIntoView({ block: 'center' });
        const box = one(selector).getBoundingClientRect();
        const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
        document.elementFromPoint(x, y).dispatchEvent(new MouseEvent('contextmenu',
            { clientX: x, clientY: y, button: 2, bubbles: true, cancelable: true }));
    };
    window.more = () => {};
    const later = script => { window.more = script; };
";

fn run(browser: &Browser, view: &str, script: &str) -> Result<()> {
    let done = browser.run(&format!("{WORDS} {script}"), &[]);
    done.and_then(|()| browser.run("more()", &[])).with_context(|| format!("to come to: {view}"))
}

/// Looks at a view in every look of the setting: with all of axe's rules in the first, and with
/// that of contrast in the others.
fn look(browser: &Browser, axe: &Axe, setting: &Setting, view: &str) -> Result<()> {
    let Setting { size: (width, _), lang, looks } = setting;
    for (at, (theme, contrast)) in looks.iter().enumerate() {
        let dress = "Object.assign(document.documentElement.dataset,
            { theme: arguments[0], contrast: arguments[1] })";
        browser.execute(dress, &[json!(theme), json!(contrast)])?;
        let view = format!("{view}, {width} px, {lang}, {theme}, contrast {contrast}");
        match at {
            0 => axe.look(browser, &view)?,
            _ => axe.look_at_contrast(browser, &view)?,
        }
    }
    Ok(())
}

/// Looks at the opening, and at every view after the incident.
fn look_at_views(browser: &Browser, setting: &Setting, look_at: LookAt<'_>) -> Result<()> {
    browser.visit("?incident=tikv-18440")?;
    setting.dress(browser)?;
    look_at("opening");
    open_story_end(browser)?;
    for (view, script) in VIEWS {
        run(browser, view, script)?;
        look_at(view);
    }
    Ok(())
}

#[test]
fn axe_finds_nothing_in_any_view() -> Result<()> {
    audit(look_at_views)
}

fn look_at_playground(browser: &Browser, setting: &Setting, look_at: LookAt<'_>) -> Result<()> {
    playground::open(browser)?;
    playground::pause(browser)?;
    setting.dress(browser)?;
    look_at("the playground at its start");
    SETTINGS[0].dress(browser)?;
    playground::skip_to_ending(browser)?;
    playground::pause(browser)?;
    setting.dress(browser)?;
    look_at("the repaired release beside the fixed one");
    for (view, opener, opened) in [
        ("the menu of a store", part(0, "store:5"), "[role=menu]"),
        ("the causes", "#why-sentence".to_owned(), "[data-testid=why-summary]"),
    ] {
        browser.click_at(&opener)?;
        browser.find(opened)?;
        look_at(view);
        browser.press(ESCAPE)?;
        browser.wait_for_count(opened, 0)?;
    }
    playground::unfold(browser)?;
    browser.click_at("[data-touch='distance:cluster']")?;
    browser.click_at("[data-testid=releases]")?;
    look_at("the whole cluster, and the menu of releases");
    browser.press(ESCAPE)?;
    tests::page::choose_under_more(browser, "view-layers")?;
    look_at("the layers");
    Ok(())
}

#[test]
fn axe_finds_nothing_in_the_playground() -> Result<()> {
    audit(look_at_playground)
}

fn look_at_story_and_embed(
    browser: &Browser,
    setting: &Setting,
    look_at: LookAt<'_>,
) -> Result<()> {
    let folder = if setting.lang == "en" { "" } else { "zh/" };
    browser.resize(setting.size.0, setting.size.1)?;
    browser.visit(&format!("../{folder}incidents/tikv-18440.html?step=7"))?;
    browser.find(".live")?;
    look_at("a story");
    browser.resize(setting.size.0.min(700), 420)?;
    browser.visit(&format!("../{folder}live.html"))?;
    look_at("an embed before the first touch");
    browser.click_at(".screen .poster-start")?;
    browser.click_at("[data-testid=play]")?;
    look_at("a live embed");
    Ok(())
}

#[test]
fn axe_finds_nothing_in_a_story_or_an_embed() -> Result<()> {
    audit(look_at_story_and_embed)
}

/// Looks at all that lies over the page, and at its notices.
fn look_at_overlays(browser: &Browser, setting: &Setting, look_at: LookAt<'_>) -> Result<()> {
    browser.visit("?incident=tikv-18440")?;
    setting.dress(browser)?;
    tests::page::show_tools(browser)?;
    for (view, open, close) in OVERLAYS {
        run(browser, view, open)?;
        look_at(view);
        run(browser, view, close)?;
    }
    // Notices: of a link that is wrong, and of a run that goes on.
    browser.press('.')?;
    browser.visit("#v8.A")?;
    browser.test_id("opening-error")?;
    look_at("a wrong link");
    browser.run("location.hash = ''", &[])?;
    tests::page::reload(browser)?;
    browser.test_id("notice")?;
    look_at("a run that goes on");
    Ok(())
}

#[test]
fn axe_finds_nothing_in_what_lies_over_the_page() -> Result<()> {
    audit(look_at_overlays)
}

/// What has the focus: its name in the tests, else its id; `lost` where it is nothing that one can
/// see.
fn focused(browser: &Browser) -> Result<String> {
    let script = "const it = document.activeElement;
        const box = it.getBoundingClientRect();
        const isSeen = it !== document.body && 0 < box.width && 0 < box.height
            && getComputedStyle(it).visibility === 'visible';
        return isSeen ? it.dataset.testid ?? it.id : 'lost';";
    Ok(browser.execute(script, &[])?.as_str().unwrap_or("lost").to_owned())
}

/// The button that opens something, and what is then there.
const OPENERS: [(&str, &str); 5] = [
    ("open-share", "#share[open]"),
    ("open-settings", "#settings:popover-open"),
    ("open-glossary", "#glossary:popover-open"),
    ("history", "#keys-sheet[open]"),
    ("keys", "#keys-sheet[open]"),
];

#[test]
fn whatever_is_opened_and_closed_by_keys_gives_the_focus_back() -> Result<()> {
    let browser = Browser::open()?;
    for (opener, opened) in OPENERS {
        let focus = "document.querySelector(`[data-testid=${arguments[0]}]`).focus()";
        browser.execute(focus, &[json!(opener)])?;
        ensure!(focused(&browser)? == opener, "{opener} cannot have the focus");
        browser.press(ENTER)?;
        browser.find(opened)?;
        ensure!(focused(&browser)? != "lost", "{opener}: what is opened loses the focus");
        // The glossary is opened from the settings, which stay.
        if opener == "open-settings" {
            continue;
        }
        browser.press(ESCAPE)?;
        browser.wait_until(format!("the focus back on {opener}"), || {
            Ok(focused(&browser)? == opener)
        })?;
    }

    // The menu of tools closes behind its item, so the focus returns to its button.
    browser.focus("#tools")?;
    browser.press(ENTER)?;
    browser.focus("[data-testid=held-menu]")?;
    browser.press(ENTER)?;
    browser.find("#menu:focus")?;
    browser.press(ESCAPE)?;
    browser.find("#tools:focus").map(drop)
}

#[test]
fn causes_of_a_refusal_are_read_and_left_by_keys() -> Result<()> {
    let browser = Browser::open()?;
    pause_after(&browser, || enter(&browser, "stop store 6"))?;
    let before = state(&browser)?;
    enter(&browser, "stop store 6")?;
    wait_for_text(&browser, "[data-testid=last-answer]", "store 6 is already stopped")?;
    ensure!(state(&browser)? == before, "a refused command has changed a cluster");

    browser.execute("document.activeElement.blur()", &[])?;
    let answer = browser.test_id("last-answer")?;
    ensure!(answer.text()?.contains("tiup cluster display"), "what shows it: {}", answer.text()?);
    browser.focus("[data-testid=last-answer] [id^=why-]")?;
    let opener = focused(&browser)?;
    browser.press(ENTER)?;
    browser.wait_until("the causes", || Ok(focused(&browser)? == "sheet"))?;
    let printed = browser.test_id("why")?.text()?;
    ensure!(printed.contains("TiKV 6 stopped"), "the causes are {printed:?}");
    browser.press(ESCAPE)?;
    browser.wait_until("the focus where it was", || Ok(focused(&browser)? == opener))
}
