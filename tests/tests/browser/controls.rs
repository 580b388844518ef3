//! Every control of the page can be reached by a pointer and by keys, and does what it says. The
//! page is in Chinese and in the dark.

use std::fs;

use anyhow::{Context, Result, ensure};
use serde_json::json;
use tests::keys::{DOWN, ENTER, ESCAPE, HOME, TAB, UP};
use tests::page::{
    MORE, STORES, STORY_END_MS, choose, click_menu_item, elapsed, ensure_no_errors, open_incident,
    open_story_end, pause_after, set_language, show_whole_clusters, state, three_seconds,
};
use tests::{browser::Browser, engine::Engine, project};

struct Page {
    browser: Browser,
}

impl Page {
    /// Presses the first element of a selector by Enter. Errors if a pointer could not hit it.
    fn press(&self, selector: &str) -> Result<()> {
        self.focus(selector)?;
        self.browser.press(ENTER)
    }

    fn press_id(&self, id: &str) -> Result<()> {
        self.press(&format!("[data-testid=\"{id}\"]"))
    }

    /// Gives an element the focus; errors where that is covered, not seen, or not reached by Tab.
    fn focus(&self, selector: &str) -> Result<()> {
        self.browser.center(selector)?;
        // Whoever moves by keys sees where the focus is from then on.
        self.browser.without_waiting(|| self.browser.press(TAB))?;
        let script = "const it = document.querySelector(arguments[0]);
            it.focus();
            return document.activeElement === it && 0 <= it.tabIndex
                && (arguments[1] || it.matches(':focus-visible'));";
        // WebKit shows a focus that a script has given only at times.
        let is_shy = self.browser.engine() == Engine::WebKit;
        let has = self.browser.execute(script, &[json!(selector), json!(is_shy)])?;
        ensure!(has == true, "{selector} cannot be focused by keys");
        Ok(())
    }

    /// Chooses the option of a value in the list of this name.
    fn choose(&self, id: &str, value: &str) -> Result<()> {
        let list = format!("[data-testid=\"{id}\"]");
        self.focus(&list)?;
        let to = "const list = document.querySelector(arguments[0]);
            return [...list.options].findIndex(option => option.value === arguments[1])
                - list.selectedIndex";
        let by = self.browser.execute(to, &[json!(list), json!(value)])?;
        let by = by.as_i64().context("a number of steps")?;
        let key = if by < 0 { UP } else { DOWN };
        (0..by.abs()).try_for_each(|_| self.browser.press(key))
    }

    fn wait_for(&self, selector: &str) -> Result<()> {
        self.browser.find(selector).map(drop)
    }

    fn wait_for_time(&self, ms: &str) -> Result<()> {
        let browser = &self.browser;
        browser.wait_until(format!("the moment {ms}"), || Ok(elapsed(browser)? == ms))
    }
}

fn in_the_lab(check: impl Fn(&Page) -> Result<()>) -> Result<()> {
    let page = Page { browser: Browser::open()? };
    set_language(&page.browser, "zh-CN")?;
    choose(&page.browser, "theme", "dark")?;
    check(&page)?;
    ensure_no_errors(&page.browser)
}

#[test]
fn time_is_stepped_by_units_bookmarked_and_come_back_to() -> Result<()> {
    in_the_lab(|page| {
        page.choose("step-unit", "1")?;
        for ms in ["1000", "2000", "3000"] {
            page.press_id("step-event")?;
            page.wait_for_time(ms)?;
        }
        page.press_id("bookmark")?;
        page.wait_for("[data-testid=bookmark][aria-pressed=true]")?;
        page.press_id("step-back")?;
        page.press_id("step-back")?;
        page.wait_for_time("1000")?;
        page.choose("step-unit", "5")?;
        page.press_id("step-event")?;
        page.wait_for_time("3000")?;
        // A bookmark is named, and is a button of the time line from then on.
        page.press_id("history")?;
        let name = "[data-testid='bookmark-name-3000']";
        page.browser.find(name)?.clear()?;
        page.browser.find(name)?.send_keys("before the storm\u{e007}")?;
        page.press_id("close-sheet")?;
        page.choose("step-unit", "1")?;
        page.press_id("step-back")?;
        page.wait_for_time("2000")?;
        page.press(".of-bookmark")?;
        page.wait_for_time("3000")?;
        page.press_id("skip-quiet")?;
        page.wait_for("[data-testid=skip-quiet][aria-pressed=false]")?;
        page.press_id("play")?;
        page.browser.wait_until("time that passes", || Ok(elapsed(&page.browser)? != "3000"))?;
        page.press_id("play")
    })
}

#[test]
fn steps_are_taken_one_by_one_and_begun_again() -> Result<()> {
    in_the_lab(|page| {
        page.choose("speed", "6")?;
        page.press_id("next-step")?;
        page.wait_for("[data-testid='step-0'].done")?;
        ensure!(elapsed(&page.browser)? != "0", "a step takes no time");
        tests::page::start_over(&page.browser)?;
        page.wait_for_time("0")?;
        ensure!(page.browser.count(".step.done")? == 0, "a step is still done");
        Ok(())
    })
}

#[test]
fn where_the_clusters_part_is_found_and_asked_about() -> Result<()> {
    in_the_lab(|page| {
        open_story_end(&page.browser)?;
        page.press(".mark-label.divergence")?;
        page.press("#suggestion")?;
        page.wait_for_time(STORY_END_MS)?;
        show_whole_clusters(&page.browser)?;
        let now = state(&page.browser)?;
        // What the first inspector tells can be gone to and asked about.
        page.press_id("inspect-story")?;
        page.press("[data-testid=happened] .ask")?;
        page.press("[data-testid=why-details] summary")?;
        page.press("[data-testid=why] .moment, [data-testid=why] ol button")?;
        page.browser
            .wait_until("an earlier moment", || Ok(elapsed(&page.browser)? != STORY_END_MS))?;
        page.press("#suggestion")?;
        page.wait_for_time(STORY_END_MS)?;
        ensure!(state(&page.browser)? == now, "looking back has changed something");
        Ok(())
    })
}

#[test]
fn a_cluster_is_given_another_behaviour_and_another_release() -> Result<()> {
    in_the_lab(|page| {
        let release = || page.browser.test_id("release-0")?.attribute("data-release");
        ensure!(release()?.as_deref() == Some("8.5.2"), "{:?}", release()?);
        page.press("[data-testid='knobs-0'] summary")?;
        page.press("[data-testid='knobs-0'] .knob button[aria-pressed=false]")?;
        page.browser.wait_until("a release of one's own", || Ok(release()?.is_none()))?;
        page.press("[data-testid='knobs-0'] summary")?;
        page.press_id("releases")?;
        page.choose("release-0", "8.5.7")?;
        page.browser
            .wait_until("another release", || Ok(release()?.as_deref() == Some("8.5.7")))?;
        page.browser.press(ESCAPE)?;
        page.press_id("copy-world-0")?;
        page.wait_for("[data-testid=release-2]")?;
        page.press_id("copy-world-1")?;
        page.wait_for("[data-testid=release-3]")?;
        ensure!(page.browser.count("[data-testid^=copy-world]")? == 0, "a fifth is offered");
        let print =
            |at| page.browser.test_id(&format!("fingerprint-{at}"))?.property("textContent");
        ensure!(print(0)? == print(2)? && print(1)? == print(3)?, "a copy is not as its original");
        page.press_id("remove-world-2")?;
        page.browser.wait_for_count(".release-choice", 3)
    })
}

#[test]
fn inspectors_are_opened_pinned_and_drawn() -> Result<()> {
    in_the_lab(|page| {
        three_seconds(&page.browser)?;
        for tab in ["region", "store", "pd", "recovery", "tables", "metrics", "invariants"] {
            page.choose("inspector", tab)?;
            page.wait_for(&format!("#sheet[data-tab='{tab}']"))?;
        }
        page.press_id("drawer-monitoring")?;
        page.wait_for("[data-testid=charts] svg")?;
        page.press_id("drawer-log")?;
        page.wait_for("[data-testid=log] .world-log")?;
        page.press_id("drawer-fold")?;
        page.wait_for(".drawer.folded:focus")?;
        page.press_id("tools")?;
        page.focus("[data-testid=pin]")?;
        page.browser.press(' ')?;
        page.wait_for("[data-testid=pin]:checked")?;
        page.press(MORE)?;
        click_menu_item(&page.browser, "view-layers")?;
        let disks = "#menu-item-4[role=menuitemcheckbox]";
        page.wait_for(&format!("{disks}[aria-checked=false]"))?;
        // Home, because the pointer has highlighted the item below it.
        for key in [HOME, DOWN, DOWN, DOWN, DOWN, ENTER] {
            page.browser.press(key)?;
        }
        page.wait_for(&format!("{disks}[aria-checked=true]"))
    })
}

#[test]
fn branches_and_runs_that_were_left_are_switched_to_by_the_sheet() -> Result<()> {
    in_the_lab(|page| {
        three_seconds(&page.browser)?;
        let old = state(&page.browser)?;
        page.browser.press(',')?;
        page.wait_for_time("2000")?;
        page.browser.type_all("console-input", "stop store 5")?;
        page.focus("[data-testid=console-input]")?;
        pause_after(&page.browser, || page.browser.press(ENTER))?;
        page.wait_for("[data-testid='branch-2']")?;
        page.wait_for_time("2000")?;
        ensure!(state(&page.browser)? != old, "the two futures are the same");
        page.press_id("history")?;
        let sheet = page.browser.test_id("sheet")?.text()?;
        ensure!(sheet.contains("stop store 5"), "the branch is not named: {sheet}");
        page.press_id("switch-1")?;
        page.browser.wait_until("the old future", || Ok(state(&page.browser)? == old))?;
        page.press_id("delete-2")?;
        page.press_id("close-sheet")?;
        page.browser.wait_for_count("#keys-sheet[open], [data-testid='branch-2']", 0)?;
        open_incident(&page.browser, "own-cluster")?;
        page.wait_for_time("10000")?;
        page.press_id("close-notice")?;
        page.press_id("history")?;
        page.press_id("switch-1")?;
        page.browser.wait_until("the run before", || Ok(state(&page.browser)? == old))?;
        page.press_id("close-sheet")
    })
}

/// Has the page's files end here instead of among the reader's: their names, and how they begin.
const KEEP_FILES: &str = "
    window.saved = [];
    const make = URL.createObjectURL.bind(URL);
    URL.createObjectURL = blob => {
        const file = { type: blob.type, name: '' };
        window.saved.push(file);
        blob.slice(0, 200).text().then(text => { file.text = text; });
        return make(blob);
    };
    document.addEventListener('click', event => {
        if (!event.target.download) return;
        window.saved[window.saved.length - 1].name = event.target.download;
        event.preventDefault();
    }, true);
    const click = HTMLAnchorElement.prototype.click;
    HTMLAnchorElement.prototype.click = function () {
        if (!this.download) return click.call(this);
        window.saved[window.saved.length - 1].name = this.download;
    };";

/// The buttons that save something, the ending of the file's name, and what it begins with.
const FILES: [(&str, &str, &str); 4] = [
    ("save-svg", ".svg", "<svg"),
    ("save-png", ".png", "\u{fffd}PNG"),
    ("save-mermaid", ".mmd", "sequenceDiagram"),
    ("save-run", ".scn", "# "),
];

#[test]
fn runs_are_saved_exported_copied_and_opened_from_a_file() -> Result<()> {
    let folder = project::root().join("target").join("browser");
    fs::create_dir_all(&folder)?;
    let own = folder.join("own.scn");
    // As Windows PowerShell saves it.
    let text =
        fs::read_to_string(project::root().join("crates/scenario/clusters/own-cluster.scn"))?;
    let utf16 = [0xFEFF].into_iter().chain(text.encode_utf16()).flat_map(u16::to_le_bytes);
    fs::write(&own, utf16.collect::<Vec<u8>>())?;
    let own = own.to_str().context("a path in Unicode")?.to_owned();
    in_the_lab(|page| {
        three_seconds(&page.browser)?;
        page.browser.execute(KEEP_FILES, &[])?;
        // The diagram has the arrows that Messages shows of the chosen release.
        show_whole_clusters(&page.browser)?;
        page.browser.click_at("[data-touch='distance:messages']")?;
        page.press_id("open-share")?;
        page.press_id("export-world-1")?;
        for (at, (button, ending, begins)) in FILES.into_iter().enumerate() {
            page.press_id(button)?;
            let file = format!("return window.saved[{at}] ?? {{}}");
            page.browser.wait_until(format!("what {button} saves"), || {
                Ok(page.browser.execute(&file, &[])?["text"].is_string())
            })?;
            let file = page.browser.execute(&file, &[])?;
            let (name, text) = (file["name"].as_str(), file["text"].as_str());
            ensure!(name.is_some_and(|name| name.ends_with(ending)), "{button}: {file}");
            ensure!(text.is_some_and(|text| text.starts_with(begins)), "{button}: {file}");
        }
        page.press_id("copy-link")?;
        page.browser.wait_until("whether it was copied", || {
            Ok(!page.browser.test_id("share-copied")?.text()?.is_empty())
        })?;
        page.browser.type_all("paste", "scenario x\nnonsense")?;
        page.press_id("open-pasted")?;
        page.browser.wait_until("why that is not opened", || {
            Ok(!page.browser.test_id("share-refused")?.text()?.is_empty())
        })?;
        page.browser.test_id("choose-file")?.send_keys(&own)?;
        page.browser.wait_until("the file's cluster", || Ok(page.browser.count(STORES)? == 4))
    })
}

#[test]
fn tab_reaches_every_part_of_the_page_in_its_order_and_leaves_it() -> Result<()> {
    let browser = Browser::open()?;
    let mut order: Vec<String> = Vec::new();
    for _ in 0..200 {
        browser.press(TAB)?;
        let here = "const it = document.activeElement;
            if (it.dataset.target) return 'picture';
            return it === document.body ? '' : it.dataset.testid ?? (it.id
                || it.className.baseVal || it.className || it.tagName)";
        let here = browser.execute(here, &[])?.as_str().unwrap_or_default().to_owned();
        if here.is_empty() || order.first() == Some(&here) {
            break;
        }
        order.push(here);
    }
    let place = |name: &str| {
        let found = order.iter().position(|here| here == name);
        found.with_context(|| format!("Tab does not reach {name}: {order:?}"))
    };
    let parts = [
        "skip",
        "open-settings",
        "picture",
        "drawer-log",
        "console-input",
        "next-step",
        "action:fail",
        "action:more",
        "open-share",
        "play",
        "scrubber",
        "speed",
        "bookmark",
        "history",
        "releases",
        "incident",
        "tools",
        "inspect-steps",
        "inspector",
        "play-all",
    ];
    let places = parts.into_iter().map(place).collect::<Result<Vec<_>>>()?;
    ensure!(places.is_sorted(), "the order of Tab is not that of the page: {order:?}");
    ensure!(order.len() < 200, "Tab never leaves the page: {order:?}");
    Ok(())
}
