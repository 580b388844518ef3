//! "Check your cluster": from files to a verdict, and on to the lab and the playground.

use anyhow::{Result, ensure};
use serde_json::{Value, json};
use tests::browser::Browser;
use tests::engine::Engine;

use crate::access::Axe;

/// The page of the plan, seen from the lab.
const PAGE: &str = "../plan.html";

/// The path of the example's file in the site.
fn example_path() -> Result<Value> {
    let manifest = std::fs::read(tests::project::root().join("dist").join(site::MANIFEST))?;
    Ok(serde_json::from_slice::<Value>(&manifest)?["files"]["plan-example.txt"].take())
}

/// Waits until the report's headline or its next step says this.
fn wait_for(browser: &Browser, headline: &str) -> Result<()> {
    let said = "const opening = [...document.querySelectorAll('.result h1, .result .first-step')];
        return opening.map(line => line.textContent).join('\\n') ||
            document.querySelector('[role=status]').textContent";
    browser.wait_until(headline, || {
        Ok(browser.execute(said, &[])?.as_str().is_some_and(|said| said.contains(headline)))
    })
}

pub(crate) fn plan_the_example(browser: &Browser) -> Result<()> {
    browser.find("[data-do=example]")?.click()?;
    wait_for(browser, "Start store 4 or store 8")
}

#[test]
fn example_is_planned_and_a_store_that_comes_back_changes_the_plan() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    plan_the_example(&browser)?;
    let axe = Axe::load()?;
    for (width, height) in [(1280, 800), (390, 844)] {
        browser.resize(width, height)?;
        let wide = "return document.documentElement.scrollWidth - innerWidth";
        ensure!(browser.execute(wide, &[])?.as_i64() <= Some(0), "too wide for {width} px");
        axe.look(&browser, &format!("the plan, {width} px"))?;
    }
    browser.resize(1280, 800)?;
    browser
        .execute("navigator.clipboard.writeText = async (text) => (window.copied = text)", &[])?;
    for (button, text) in
        [("[data-do=ticket]", "HOST_OF_STORE_4"), ("[data-do=copy]", "tiup cluster")]
    {
        browser.execute(&format!("document.querySelector('{button}').click()"), &[])?;
        let said = format!(
            "const said = document.querySelector('{button}').parentElement;
            return said.querySelector('output').textContent + window.copied"
        );
        browser.wait_until("a word beside the button", || {
            let said = browser.execute(&said, &[])?;
            Ok(said.as_str().is_some_and(|said| said.starts_with("Copied") && said.contains(text)))
        })?;
    }
    let switch = ".for-desk [data-target='switch:4']";
    browser.focus(switch)?;
    browser.press(' ')?;
    wait_for(&browser, "With store 4 back: Every Region has its majority")?;
    browser.find(&format!("{switch}[aria-checked=true]:focus"))?;
    let text = browser.execute("return document.querySelector('.result').textContent", &[])?;
    let gives_up = text.as_str().is_some_and(|text| text.contains("remove-failed-stores 8"));
    ensure!(!gives_up, "no command is advised that nobody needs");
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}

#[test]
fn on_a_phone_the_report_begins_with_its_verdict_and_hides_no_command() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(390, 844)?;
    browser.visit(PAGE)?;
    browser.find("[data-do=inside]")?.click()?;
    wait_for(&browser, "Degraded")?;
    let text = browser.find("main")?.text()?;
    ensure!(text.starts_with("Degraded"), "{text}");

    let long_boxes_fit =
        "for (const fold of document.querySelectorAll('details')) fold.open = true;
        return [...document.querySelectorAll('.cure pre')]
            .filter(box => box.textContent.match(/remove-peer/g)?.length === 9)
            .map(box => box.scrollHeight === box.clientHeight)";
    let fit = browser.execute(long_boxes_fit, &[])?;
    ensure!(fit == json!([true]), "{fit}");

    // The controls for other files are still there.
    plan_the_example(&browser)
}

#[test]
fn a_blocked_worker_is_reported_and_tried_again() -> Result<()> {
    let browser = Browser::blank()?;
    if browser.engine() != Engine::Chromium {
        eprintln!("left out: only Chromium runs a test's script before the page's");
        return Ok(());
    }
    let block = "window.RealWorker = Worker; Worker = function () { throw new Error('blocked') }";
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": block }))?;
    browser.visit(PAGE)?;
    browser.find("[data-do=example]")?.click()?;
    wait_for(&browser, "did not start the web worker")?;

    browser.run("Worker = RealWorker", &[])?;
    plan_the_example(&browser)
}

#[test]
fn axe_finds_nothing_in_the_findings() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    browser.find("[data-do=inside]")?.click()?;
    wait_for(&browser, "Degraded")?;
    Axe::load()?.look(&browser, "the findings")
}

#[test]
fn pasted_cluster_is_shown_live_before_its_recovery() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    // The lab would be in another tab, which has a copy of this one's storage.
    let paste = "window.open = () => {
            window.given = sessionStorage.getItem('regionscope.open');
            return window;
        };
        fetch(arguments[0]).then((file) => file.text()).then((text) => {
            const clipboardData = new DataTransfer();
            clipboardData.setData('text', text);
            dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
        });";
    browser.execute(paste, &[example_path()?])?;
    wait_for(&browser, "Start store 4 or store 8")?;
    browser.find("[data-do=live]")?.click()?;
    browser.wait_until("a file for the lab", || {
        Ok(browser.execute("return Boolean(window.given)", &[])? == json!(true))
    })?;
    browser.execute("sessionStorage.setItem('regionscope.open', window.given)", &[])?;
    browser.visit("")?;
    let head = "return /bug|fix/.test(document.querySelector('.p-shapes')?.textContent ?? 'bug')";
    browser.wait_until("the cluster in the lab", || {
        let text = browser.execute("return document.body.innerText", &[])?;
        let is_shown = text.as_str().is_some_and(|text| text.contains("Your cluster"));
        // A newer release need not fix anything here.
        Ok(is_shown && browser.execute(head, &[])? == false)
    })
}

#[test]
fn journey_diagnosis_cluster_inside_tikv_18440_gets_its_cure_and_the_playground_plays_it()
-> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    browser.find("[data-do=inside]")?.click()?;
    wait_for(&browser, "Degraded: PD will not rebuild dead TiFlash replicas")?;
    let cure = browser.execute("return document.querySelector('.cure').innerText", &[])?;
    let reset = "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 0;";
    ensure!(cure.as_str().is_some_and(|cure| cure.contains(reset)), "{cure}");
    // Where no new tab may open, this one goes to the playground.
    let try_it = "window.open = () => null; document.querySelector('[data-do=cure]').click()";
    browser.execute(try_it, &[])?;
    let wait_until = |what: &str, is_over: bool| {
        let shown = format!(
            "return Boolean(document.querySelector(
                    '[data-testid=next-step][aria-disabled={is_over}]'))
                && document.body.textContent.includes('table_106')
                && !document.querySelector('[data-mark=dead]') === {is_over}"
        );
        browser.wait_until(what, || Ok(browser.execute(&shown, &[])? == json!(true)))
    };
    wait_until("dead learners in the playground", false)?;
    browser.find("[data-testid=next-step]")?.click()?;
    wait_until("no dead learner after the cure", true)
}

#[test]
fn folder_is_read_with_the_folders_in_it() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    let drop = "const folder = (...entries) =>
            ({ createReader: () => ({ readEntries: (found) => found(entries.splice(0)) }) });
        fetch(arguments[0]).then((file) => file.blob()).then((text) => {
            const file = { isFile: true, fullPath: '/a/b/c.txt', file: (found) => found(text) };
            const dropped = new Event('drop');
            const entry = folder(folder(file), folder());
            dropped.dataTransfer = { items: [{ webkitGetAsEntry: () => entry }] };
            dispatchEvent(dropped);
        });";
    browser.execute(drop, &[example_path()?])?;
    wait_for(&browser, "Start store 4 or store 8")
}

/// Pastes a recording of `tests/recorded/in-motion` as a file.
fn paste_recording(browser: &Browser, name: &str) -> Result<()> {
    let path = tests::project::root().join(format!("tests/recorded/in-motion/{name}.tar.gz"));
    let paste = "const pasted = new Event('paste');
        const files = [new File([new Uint8Array(arguments[1])], arguments[0])];
        pasted.clipboardData = { files, getData: () => '' };
        dispatchEvent(pasted);";
    browser.execute(paste, &[json!(name), json!(std::fs::read(path)?)])?;
    let listed = "return document.querySelector('.file-list')?.textContent ?? ''";
    browser.wait_until(name, || {
        Ok(browser.execute(listed, &[])?.as_str().is_some_and(|files| files.contains(name)))
    })
}

#[test]
fn later_files_are_compared_with_the_earlier_ones_and_can_be_removed() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    paste_recording(&browser, "stuck-scale-in-240s")?;
    wait_for(&browser, "is being scaled in")?;
    paste_recording(&browser, "stuck-scale-in-720s")?;
    wait_for(&browser, "a scale-in is stuck")?;
    Axe::load()?.look(&browser, "two samples")?;

    browser.focus("[data-sample=earlier]")?;
    browser.press(' ')?;
    wait_for(&browser, "is being scaled in")?;
    browser.find("[data-sample=current]:focus")?.click()?;
    browser.find(".plan:not(.planned) .ask input:focus")?;
    Ok(())
}

#[test]
fn new_files_reset_the_switches() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(PAGE)?;
    paste_recording(&browser, "settled")?;
    browser.focus(".for-desk [data-target='switch:3']")?;
    browser.press(' ')?;
    browser.find(".for-desk [data-target='switch:3'][aria-checked=false]")?;

    paste_recording(&browser, "two-dead-700s")?;
    wait_for(&browser, "Start store 1 or store 2")?;
    browser.find(".for-desk [data-target='switch:3'][aria-checked=true]")?;
    Ok(())
}
