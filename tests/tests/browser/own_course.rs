//! Own lessons and courses in a real browser: its tabs, its storage and its files.

use std::fs;

use anyhow::{Context, Result, ensure};
use course::{Course, Lesson};
use serde_json::json;
use tests::browser::Browser;
use tests::keys::ENTER;
use tests::page::{ensure_no_errors, enter, reload, text_of, wait_for_text};
use tests::project;

use crate::access::Axe;
use crate::course::{answer, id, link, press, skip_until};
use crate::saved_runs::{download, new_tab, switch_tab};

const WRITE: &str = "../course/?page=write";
const TRAINER: &str = "../course/?page=trainer";
const LESSON: &str = include_str!("../../inputs/answers/lesson.scn");

fn source(browser: &Browser) -> Result<String> {
    Ok(serde_json::from_value(browser.test_id("source")?.property("value")?)?)
}

fn asks_before_leaving(browser: &Browser) -> Result<bool> {
    let script = "return !dispatchEvent(new Event('beforeunload', { cancelable: true }))";
    Ok(browser.execute(script, &[])? == true)
}

/// Chooses a file with these bytes in the field of this test ID.
fn choose_file(browser: &Browser, field: &str, name: &str, bytes: &[u8]) -> Result<()> {
    let folder = project::root().join("target/browser");
    fs::create_dir_all(&folder)?;
    fs::write(folder.join(name), bytes)?;
    browser.test_id(field)?.send_keys(folder.join(name).to_str().context("a path in Unicode")?)
}

/// Chooses the option that contains a text.
pub(crate) fn choose_option(browser: &Browser, list: &str, text: &str) -> Result<()> {
    wait_for_text(browser, &id(list), text)?;
    let script = "return [...document.querySelector(arguments[0]).options]
        .find(it => it.text.includes(arguments[1])).value";
    let value = browser.execute(script, &[json!(id(list)), json!(text)])?;
    browser.type_all(list, value.as_str().context("an option has a value")?)
}

fn ensure_fits(browser: &Browser) -> Result<()> {
    let fits = "return document.documentElement.scrollWidth <= innerWidth";
    ensure!(browser.execute(fits, &[])? == true, "the page is wider than the phone");
    Ok(())
}

#[test]
fn two_tabs_of_the_editor_lose_nothing() -> Result<()> {
    let browser = Browser::blank()?;
    let titled = |title: &str| LESSON.replace("Two stores stop", title);
    browser.visit(WRITE)?;
    browser.type_all("source", &titled("Begun"))?;
    let first = browser.session().get("window")?;
    new_tab(&browser)?;
    browser.visit(WRITE)?;
    ensure!(source(&browser)? == titled("Begun"), "the second tab has another text");
    let second = browser.session().get("window")?;

    switch_tab(&browser, &first)?;
    browser.type_all("source", &titled("From the first tab"))?;
    switch_tab(&browser, &second)?;
    let has_arrived = "return Object.values(localStorage).some(it => it.includes('first tab'))";
    browser
        .wait_until("the other tab's text", || Ok(browser.execute(has_arrived, &[])? == true))?;
    browser.type_all("source", &titled("From the second tab"))?;
    browser.test_id("own-forked")?;
    reload(&browser)?;
    ensure!(source(&browser)? == titled("From the second tab"), "a reload opens another text");
    choose_option(&browser, "own-lessons", "From the first tab")?;
    browser
        .wait_until("the first text", || Ok(source(&browser)? == titled("From the first tab")))?;

    browser.visit("../course/")?;
    browser.wait_for_count("[data-testid=own-items] li", 2)?;
    Axe::load()?.look(&browser, "own lessons")?;
    ensure_no_errors(&browser)
}

#[test]
fn a_full_or_denied_storage_warns_the_author_and_offers_the_lesson() -> Result<()> {
    let fill = "for (let size = 1 << 23; size; size >>= 1)
        try { localStorage.setItem(size, 'x'.repeat(size)); } catch {}";
    let deny = "for (const method of ['getItem', 'setItem', 'removeItem', 'key'])
        Storage.prototype[method] = () => { throw new DOMException('', 'SecurityError'); };";
    for (name, script) in [("full editor", fill), ("denied editor", deny)] {
        let browser = Browser::blank()?;
        browser.visit(WRITE)?;
        browser.type_all("source", "# short")?;
        ensure!(!asks_before_leaving(&browser)?, "{name}: stored work needs no question");
        browser.execute(script, &[])?;
        browser.type_all("source", LESSON)?;
        ensure!(download(&browser, &id("download-own"))? == LESSON, "{name}: another file");
        ensure!(asks_before_leaving(&browser)?, "{name}: the page is left without a question");
        if script == fill {
            Axe::load()?.look(&browser, "an unsaved lesson")?;
            browser.execute("localStorage.clear()", &[])?;
            browser.type_all("source", &format!("{LESSON}# more"))?;
            browser.wait_for_count(&id("own-unsaved"), 0)?;
            ensure!(!asks_before_leaving(&browser)?, "the question outlasts the problem");
        }
    }
    Ok(())
}

#[test]
fn journey_own_course_three_lessons_go_out_as_one_link_and_three_students_answer() -> Result<()> {
    let trainer = Browser::blank()?;
    // The three share their ID, as lessons from the form of build 89ff3086 do.
    let texts = [1, 2, 3].map(|number| {
        let text = LESSON.replace("Two stores stop", &format!("Part {number} <img src=x>"));
        text.replace("wait 10s", &format!("wait 1{number}s"))
    });
    trainer.visit(TRAINER)?;
    for (text, number) in texts.iter().zip(1..) {
        choose_file(&trainer, "own-file", &format!("part-{number}.scn"), text.as_bytes())?;
        wait_for_text(&trainer, &id("hand-out"), &format!("Part {number}"))?;
    }
    trainer.test_id("new-course")?.click()?;
    trainer.type_all("own-course-title", "On call <b>")?;
    for title in ["Part 2", "Part 3", "Part 1"] {
        choose_option(&trainer, "pick-lesson", title)?;
        trainer.test_id("add-lesson")?.click()?;
    }
    trainer.focus("#earlier-2")?;
    trainer.press(ENTER)?;
    trainer.find("#earlier-1:focus")?;
    trainer.press(ENTER)?;
    wait_for_text(&trainer, "[data-testid=course-lessons] li", "1. Part 1")?;
    let class = link(&trainer)?;
    let file = download(&trainer, &id("save-handout"))?;
    let course =
        Course::from_file_or_link(&file).and_then(Result::ok).context("the file is no course")?;
    ensure!(course.lessons.iter().map(Lesson::source).eq(&texts), "{file}");

    let student = Browser::blank()?;
    student.resize(390, 844)?;
    student.go(&class)?;
    student.test_id("student")?.send_keys(&format!("Ann{ENTER}"))?;
    wait_for_text(&student, "h1", "On call <b>")?;
    ensure_fits(&student)?;
    student.resize(1440, 900)?;
    student.test_id("continue")?.click()?;
    let mut chat = format!("Trainer: {class}\n");
    for (lesson, number) in course.lessons.iter().zip(1..) {
        wait_for_text(&student, ".kicker", &format!("lesson {number}"))?;
        student.test_id("to-task")?.click()?;
        student.test_id("exercise-outcome")?;
        let scenario = lesson.scenario_for_student("Ann")?;
        let solution = &scenario.steps[scenario.solution_step().context("no solution")?];
        enter(&student, &solution.lines[0].request.to_string())?;
        skip_until(&student, "Solved with")?;
        chat += &format!("Bo: {}\n", answer(lesson, "Bo", true)?);
        student.test_id("next-lesson")?.click()?;
    }
    wait_for_text(&student, &id("progress"), "3 of 3 solved")?;
    student.test_id("hand-in-all")?.click()?;
    chat += &download(&student, &id("save-all"))?;
    press(&student, &id("change-name"))?;
    student.type_all("student", "Cy")?;
    student.test_id("submit-name")?.click()?;
    wait_for_text(&student, &id("progress"), "0 of 3 solved")?;
    student.test_id("continue")?.click()?;
    student.test_id("to-task")?.click()?;
    student.find(".to-try:has(.hand-in) summary")?.click()?;
    student.test_id("exercise-link")?.click()?;
    chat += &format!("Cy: {}\n", link(&student)?);
    chat += &format!("Cy: {}\n", answer(&Lesson::parse(LESSON)?, "Cy", true)?);
    tests::page::click_in_menu(&student, "lesson-steps", "all-lessons")?;
    student.test_id("reset-progress")?.click()?;
    press(&student, &id("confirm-reset"))?;
    wait_for_text(&student, &id("continue"), "Start the first lesson")?;
    ensure_no_errors(&student)?;

    trainer.type_all("answers", &chat)?;
    trainer.test_id("check-answers")?.click()?;
    let summary = "6 of 7 solved, 1 more not checked";
    wait_for_text(&trainer, &id("class-status"), summary)?;
    reload(&trainer)?;
    wait_for_text(&trainer, &id("class-status"), summary)?;
    ensure!(trainer.count(".class-grid .met")? == 6 && trainer.count(".class-grid .bad")? == 1);
    trainer.find(".class-grid .bad")?.click()?;
    wait_for_text(&trainer, "#cell-answers:focus", "Cy · Part 1")?;
    ensure!(link(&trainer)? == class && trainer.count("main img, main b")? == 0);
    trainer.resize(390, 844)?;
    ensure_fits(&trainer)?;
    ensure_no_errors(&trainer)
}

#[test]
fn axe_finds_nothing_in_an_own_course() -> Result<()> {
    let (browser, axe) = (Browser::blank()?, Axe::load()?);
    crate::compat::fill_storage(
        &browser,
        include_str!("../../compat/89868bde/local-storage.json"),
    )?;
    browser.visit(TRAINER)?;
    choose_option(&browser, "hand-out", "Storage on call")?;
    browser.test_id("course-lessons")?;
    axe.look(&browser, "own course")?;
    browser.go(&link(&browser)?)?;
    browser.test_id("reset-progress")?.click()?;
    browser.test_id("confirm-reset")?;
    axe.look(&browser, "own course's overview")
}

#[test]
fn the_page_stays_usable_while_an_answer_waits_for_thirty_days() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(TRAINER)?;
    browser
        .type_all("answers", include_str!("../../inputs/own-course/answer-waits-30-days.txt"))?;
    browser.without_waiting(|| {
        browser.test_id("check-answers")?.click()?;
        wait_for_text(&browser, &id("class-status"), "Checking… 0 of")?;
        browser.test_id("clear-answers")?.click()
    })?;
    browser.wait_until("an empty table", || Ok(text_of(&browser, &id("class-status"))?.is_empty()))
}

#[test]
fn only_files_in_unicode_are_opened() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit(WRITE)?;
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let gbk = b"scenario x\ntitle en \xC0\xA9\xC8\xDD\n";
    let mixed = [b"scenario x\n".to_vec(), utf16("step\r\n")].concat();
    let (first, second) = ("scenario x\ntitle en \u{FFFD}\n", "scenario x\ntitle en 扩容\n");

    for (refused, opened, text) in [
        (gbk.to_vec(), format!("\u{FEFF}{first}").into_bytes(), first),
        (mixed, utf16(&format!("\u{FEFF}{second}")), second),
    ] {
        choose_file(&browser, "open-lesson", "refused.scn", &refused)?;
        wait_for_text(&browser, &id("editor-status"), "save the text as UTF-8")?;
        choose_file(&browser, "open-lesson", "opened.scn", &opened)?;
        browser.wait_until(text, || Ok(source(&browser)? == text))?;
    }
    Ok(())
}

#[test]
fn drills_on_a_cluster_go_out_with_a_course_and_come_back_by_causes() -> Result<()> {
    let cluster = "scenario pay\nreleases 8.5.8\nnames hosts\nsample\nstore 1,2,3 tikv\n\
                   table card.ledger\n";
    let browser = Browser::blank()?;
    browser.visit(TRAINER)?;
    browser.test_id("new-course")?.click()?;
    browser.find("[data-testid=add-drills] summary")?.click()?;
    choose_file(&browser, "cluster-file", "pay.scn", cluster.as_bytes())?;
    wait_for_text(&browser, &id("course-lessons"), "Drills on this cluster")?;

    browser.go(&link(&browser)?)?;
    browser.test_id("student")?.send_keys(&format!("Ann{ENTER}"))?;
    browser.test_id("continue")?.click()?;
    choose_option(&browser, "cause", "partitioned")?;
    browser.test_id("finish-drill")?.click()?;
    browser.test_id("debrief")?;
    browser.test_id("all-lessons")?.click()?;
    browser.test_id("hand-in-all")?.click()?;
    let answers = download(&browser, &id("save-all"))?;

    browser.visit(TRAINER)?;
    browser.type_all("answers", &answers)?;
    browser.test_id("check-answers")?.click()?;
    wait_for_text(&browser, &id("readiness"), "not yet (failed)")?;
    ensure_no_errors(&browser)
}
