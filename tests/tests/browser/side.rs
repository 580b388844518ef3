//! The side panel: one inspector at a time, and the causes of what is seen, by keyboard.

use anyhow::{Result, ensure};
use tests::browser::Browser;
use tests::keys::{DOWN, ENTER, ESCAPE};
use tests::page::{STORY_END_MS, elapsed, enter, part, pause_after, show_tools, wait_for_text};

fn focused(browser: &Browser) -> Result<String> {
    let id = browser.execute("return document.activeElement.id", &[])?;
    Ok(id.as_str().unwrap_or_default().to_owned())
}

#[test]
fn inspectors_are_walked_and_causes_opened_and_closed_by_keyboard_alone() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("console-input")?;
    browser.focus("#inspector")?;
    for tab in ["story", "region", "store"] {
        browser.press(DOWN)?;
        browser.wait_until(format!("the inspector {tab}"), || {
            let open =
                browser.execute("return document.querySelector('#sheet').dataset.tab", &[])?;
            Ok(open == tab && focused(&browser)? == "inspector")
        })?;
    }
    browser.find("#sheet table")?;
    browser.focus("[data-testid=console-input]")?;
    for key in "stop store 502".chars() {
        browser.press(key)?;
    }
    pause_after(&browser, || browser.press(ENTER))?;
    browser.type_all("inspector", "story")?;
    browser.type_all("speed", "5")?;
    // PD misses the store within this wait. The clock then stops, so the list of events stays.
    enter(&browser, "wait 40s")?;
    browser.find("[data-testid=play][aria-label=Play]")?;
    browser.focus("#sheet .ask")?;
    let opener = focused(&browser)?;
    browser.press(ENTER)?;
    browser.wait_until("the causes".to_owned(), || Ok(focused(&browser)? == "sheet"))?;
    let printed = browser.test_id("why")?.text()?;
    ensure!(printed.contains("Stopped TiFlash 502"), "the causes are {printed:?}");
    browser.press(ESCAPE)?;
    browser
        .wait_until("the focus back where it was".to_owned(), || Ok(focused(&browser)? == opener))
}

/// The parts of the lab that reach beyond their box sideways, or out of a window of 1366 by 768.
const CUT_OFF: &str = "const all = selector => [...document.querySelectorAll(selector)];
    const list = document.querySelector('#sheet').getBoundingClientRect();
    return [
        ...all('.instruments, #sheet, .facts .scroll')
            .filter(it => it.scrollWidth > it.clientWidth + 1),
        ...all('.prompt, .time-bar').filter(it => it.getBoundingClientRect().bottom > 768),
        ...all('.in-brief').filter(it => it.getBoundingClientRect().bottom > list.bottom),
    ].map(it => it.textContent.slice(0, 60))";

#[test]
fn the_lab_shows_one_tab_and_cuts_nothing_off_on_a_laptop() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1366, 768)?;
    browser.visit(&format!("?incident=tikv-18440&rev=3&at={STORY_END_MS}"))?;
    browser.wait_until("the end of the story", || Ok(elapsed(&browser)? == STORY_END_MS))?;
    wait_for_text(&browser, "[data-testid=incident] :checked", "tikv#18440 · Tables")?;
    browser.find("[data-testid=step-4] ~ .divergence-row [data-testid=to-divergence]")?;
    let tabs_top = "return document.querySelector('.inspector-head').getBoundingClientRect().top";
    let top = browser.execute(tabs_top, &[])?;
    for button in ["open-exercise", "inspect-why", "inspect-story"] {
        browser.test_id(button)?.click()?;
        ensure!(browser.execute(tabs_top, &[])? == top, "{button} moves the tabs");
    }
    browser.test_id("happened")?;
    let tools = ".knobs, .time-tools";
    ensure!(browser.count(tools)? == 0, "tools are shown unasked");
    ensure!(browser.count("#sheet .panel")? == 1, "the inspector has several parts");
    for tab in ["region", "store", "pd", "recovery", "tables", "metrics", "invariants"] {
        browser.type_all("inspector", tab)?;
        browser.find(&format!("#sheet[data-tab={tab}] .panel"))?;
        browser.wait_until(format!("room for the inspector {tab}"), || {
            Ok(browser.execute(CUT_OFF, &[])? == serde_json::json!([]))
        })?;
    }
    show_tools(&browser)?;
    browser.wait_for_count(tools, 3)
}

#[test]
fn back_and_forward_lead_between_playground_and_lab() -> Result<()> {
    let browser = Browser::blank()?;
    tests::playground::open(&browser)?;
    let is_lab = |wanted: bool| browser.wait_for_count("[data-testid=tools]", u64::from(wanted));
    browser.click_at("[data-testid=toggle-lab]")?;
    is_lab(true)?;
    browser.execute("window.isSameDocument = true; history.back()", &[])?;
    is_lab(false)?;
    browser.execute("history.forward()", &[])?;
    is_lab(true)?;
    ensure!(browser.execute("return window.isSameDocument", &[])? == true, "the page was left");
    tests::page::reload(&browser)?;
    is_lab(true)
}

#[test]
fn a_fold_has_its_tables_only_while_it_is_open() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("inspect-region")?.click()?;
    browser.wait_for_count("#sheet table", 1)?;
    browser.focus("#sheet summary")?;
    browser.press(ENTER)?;
    browser.wait_for_count("#sheet table", 4)?;
    browser.press(ENTER)?;
    browser.wait_for_count("#sheet table", 1)
}

#[test]
fn json_is_indented_from_its_first_line_and_copied_as_the_tool_prints_it() -> Result<()> {
    let browser = Browser::open()?;
    browser.type_all("console-input", "pd-ctl region")?;
    browser.focus("#console-input")?;
    browser.press(ENTER)?;
    browser.find("#last-answer .indented")?;
    let script = "const answer = document.querySelector('#last-answer pre');
        const top = element => element.getBoundingClientRect().top;
        getSelection().selectAllChildren(answer);
        return {
            showsFirstLine: top(answer) >= top(document.querySelector('#answers')),
            breaksLines: answer.offsetHeight > 10 * answer.children.length,
            copy: getSelection().toString().slice(0, 10),
        }";
    let seen = browser.execute(script, &[])?;
    ensure!(seen["showsFirstLine"] == true && seen["breaksLines"] == true, "{seen}");
    ensure!(seen["copy"].as_str().is_some_and(|copy| copy.starts_with(r#"{"count":"#)), "{seen}");
    Ok(())
}

#[test]
fn on_a_phone_the_menu_of_a_store_leads_to_its_details() -> Result<()> {
    let browser = Browser::open()?;
    browser.resize(390, 844)?;
    browser.focus(&part(0, "store:503"))?;
    browser.press(ENTER)?;

    browser.find(".to-inspector")?.click()?;

    browser.wait_until("the focus in the panel", || Ok(focused(&browser)? == "side"))?;
    wait_for_text(&browser, "#sheet", "TiFlash 503")?;
    let is_in_sight = "const { top } = document.querySelector('#sheet').getBoundingClientRect();
        return top >= 0 && top < innerHeight;";
    ensure!(browser.execute(is_in_sight, &[])? == true, "the details are out of sight");
    Ok(())
}

#[test]
fn events_ask_for_start_only_before_the_start() -> Result<()> {
    let browser = Browser::open()?;
    browser.test_id("inspect-story")?.click()?;
    wait_for_text(&browser, "#sheet", "Select “Start”")?;
    browser.press('.')?;
    wait_for_text(&browser, "#sheet", "no event to list yet")
}
