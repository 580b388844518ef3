//! The course as a student and a trainer use it. Its logic is tested natively, in `web`.

use anyhow::{Context, Result, ensure};
use course::{HandIn, Lesson};
use scenario::{ClusterTarget, Run, SavedRun};
use serde_json::json;
use tests::browser::Browser;
use tests::keys::{ENTER, TAB};
use tests::page::{click_in_menu, ensure_no_errors, enter, part, reload, text_of, wait_for_text};
use view::Lang;

use crate::{access::Axe, own_course::choose_option};

/// Presses Tab until an element has the focus, and then Enter.
pub(crate) fn press(browser: &Browser, selector: &str) -> Result<()> {
    browser.find(selector)?;
    for _ in 0..40 {
        let script = "return document.activeElement.matches(arguments[0])";
        if browser.execute(script, &[json!(selector)])? == true {
            return browser.press(ENTER);
        }
        browser.press(TAB)?;
    }
    anyhow::bail!("Tab does not lead to {selector}")
}

pub(crate) fn id(name: &str) -> String {
    format!("[data-testid={name}]")
}

pub(crate) fn link(browser: &Browser) -> Result<String> {
    Ok(serde_json::from_value(browser.test_id("course-link")?.property("value")?)?)
}

/// Skips what plays in the open lesson, and returns the name of the stage that it then stops at.
pub(crate) fn wait_for_student(browser: &Browser) -> Result<String> {
    // The button may be drawn later than `data-stage`.
    let stage = "const { stage } = document.querySelector('[data-stage]')?.dataset ?? {};
        if (stage === 'playing') document.querySelector('[data-testid=lesson-skip]')?.click();
        return ['before', 'after', 'task'].includes(stage) ? stage : '';";
    let mut name = json!("");
    browser.wait_until("a stage that waits for the student", || {
        name = browser.execute(stage, &[])?;
        browser.wait_for_rest()?;
        Ok(name != "")
    })?;
    Ok(serde_json::from_value(name)?)
}

/// Takes the steps of the open lesson with `select`, which presses an element.
fn take_steps(browser: &Browser, select: impl Fn(&str) -> Result<()>) -> Result<usize> {
    let mut predictions = 0;
    // A button that does not respond must fail the test, not keep it running.
    for _ in 0..100 {
        let name = wait_for_student(browser)?;
        if name == "task" {
            return Ok(predictions);
        }
        if name == "before" && browser.count(".choice")? > 0 {
            select(&id("choice-0"))?;
            predictions += 1;
        }
        select("#act button")?;
    }
    panic!("the lesson does not reach its task");
}

/// The switch that solves the lesson `majority`, and the command that it stands for.
fn solution_of_majority() -> Result<(String, String)> {
    let scenario = Lesson::built_in("majority").context("no lesson")?.scenario(0)?;
    let solution = &scenario.steps[scenario.solution_step().context("no solution")?].lines[0];
    let solution = solution.request.to_string();
    let store = solution.strip_prefix("start store ").context("it starts no store")?;
    Ok((part(0, &format!("switch:{store}")), solution))
}

/// Skips each wait until the task has this outcome.
pub(crate) fn skip_until(browser: &Browser, outcome: &str) -> Result<()> {
    browser.wait_until(format!("the outcome {outcome:?}"), || {
        browser.run("document.querySelector('[data-testid=skip]')?.click()", &[])?;
        Ok(text_of(browser, &id("exercise-outcome"))?.contains(outcome))
    })
}

#[test]
fn journey_lesson_is_taken_by_keyboard() -> Result<()> {
    let (browser, (switch, solution)) = (Browser::blank()?, solution_of_majority()?);
    browser.visit("../course/")?;
    press(&browser, "a[href='?lesson=majority']")?;
    ensure!(take_steps(&browser, |selector| press(&browser, selector))? > 0, "no prediction");
    browser.test_id("exercise-outcome")?;
    ensure!(!browser.test_id("lesson")?.text()?.contains(&solution), "the solution is shown");
    press(&browser, &id("exercise-hint"))?;
    browser.find(".hints li")?;
    browser.focus(&switch)?;
    browser.press(ENTER)?;
    skip_until(&browser, "Solved with 1 command")?;
    press(&browser, &id("next-lesson"))?;
    wait_for_text(&browser, ".kicker", "lesson 4")?;
    browser.visit("../zh/course/")?;
    browser.wait_for_count(".overview .done", 1)?;
    browser.visit("../course/?lesson=majority")?;
    click_in_menu(&browser, "lesson-steps", "restart-lesson")?;
    browser.find("[data-stage=before]")?;
    ensure_no_errors(&browser)
}

#[test]
fn lesson_is_taken_on_a_phone() -> Result<()> {
    let (browser, axe, (switch, _)) = (Browser::blank()?, Axe::load()?, solution_of_majority()?);
    browser.resize(390, 844)?;
    browser.visit("../course/?lesson=majority")?;
    browser.find("[data-stage=before]")?;
    axe.look(&browser, "step")?;
    take_steps(&browser, |selector| browser.tap(selector))?;
    browser.test_id("exercise-outcome")?;
    ensure!(browser.execute("return scrollY", &[])? == 0, "the picture is scrolled out of view");
    browser.resize(1440, 900)?;
    browser.click_at(&id("exercise-hint"))?;
    browser.find(".hints li")?;
    axe.look(&browser, "task")?;
    browser.resize(390, 844)?;
    browser.tap(&switch)?;
    skip_until(&browser, "Solved with 1 command")?;
    let fits = "return document.documentElement.scrollWidth <= 390";
    ensure!(browser.execute(fits, &[])? == true, "the page is wider than the phone");
    browser.visit("../zh/course/")?;
    browser.wait_for_count(".overview .done", 1)?;
    axe.look(&browser, "overview")?;

    browser.visit("../course/?drill=1")?;
    browser.test_id("alarm")?;
    axe.look(&browser, "drill")?;
    browser.tap(&id("finish-drill"))?;
    browser.test_id("debrief")?;
    axe.look(&browser, "debrief")?;
    ensure_no_errors(&browser)
}

/// Ticket 7 is "Data disks are not mounted", on stores 17 and 59.
#[test]
fn journey_drill_is_solved_in_the_console_and_reviewed() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../course/?ticket=7")?;
    browser.test_id("alarm")?;
    ensure!(browser.count(".picture, .time-labels")? == 0, "the drill shows its cluster");
    choose_option(&browser, "cause", "Data disks are not mounted")?;
    for line in [
        "ssh tikv-17 sudo mount -a",
        "ssh tikv-59 sudo mount -a",
        "tiup cluster start regionscope -N tikv-17:20160,tikv-59:20160",
        "wait 3m",
    ] {
        enter(&browser, line)?;
    }
    wait_for_text(&browser, &id("alarm"), Lang::En.text("oncall-resolved"))?;
    browser.test_id("finish-drill")?.click()?;
    wait_for_text(&browser, &id("debrief"), Lang::En.text("oncall-passed"))?;
    wait_for_text(&browser, &id("reviewed"), "ssh tikv-17 sudo mount -a")?;
    browser.find("svg.picture")?;
    ensure_no_errors(&browser)
}

/// A student's answer: the lesson's solution, typed, or without its last command.
pub(crate) fn answer(lesson: &Lesson, name: &str, is_whole: bool) -> Result<String> {
    let scenario = lesson.scenario_for_student(name)?;
    let lines = &scenario.steps[scenario.solution_step().context("no solution")?].lines;
    let mut run = Run::at_exercise_start(scenario.clone());
    for line in &lines[..if is_whole { lines.len() } else { 1 }] {
        run.issue(line.request.clone(), ClusterTarget::All);
        run.finish_script();
    }
    run.settle_attempt(0);
    let saved = SavedRun { scenario, record: run.record().clone(), viewed_at: None };
    let hand_in = HandIn { student: name.to_owned(), ..HandIn::default() };
    let link = course::answer_link(&saved, &hand_in).map_err(|why| anyhow::anyhow!(why.en))?;
    Ok(format!("https://example.org/lab/#{link}"))
}

#[test]
fn trainer_writes_a_lesson_hands_it_out_and_checks_twenty_answers() -> Result<()> {
    const TITLE: &str = "Replace a store <img src=x>";
    let (browser, axe) = (Browser::blank()?, Axe::load()?);
    browser.visit("?incident=own-cluster&a=8.5.8")?;
    browser.find("[data-testid=live] svg.picture")?;
    tests::page::show_tools(&browser)?;
    browser.type_all("speed", "7")?;
    for line in ["add store 9 tikv", "pd-ctl store delete 3", "wait until store 3 is Tombstone"] {
        enter(&browser, line)?;
    }
    browser.find("[data-testid=play][aria-label=Play]")?;
    browser.test_id("open-share")?.click()?;
    browser.execute("window.open = (address) => location.assign(address)", &[])?;
    browser.test_id("make-story")?.click()?;

    browser.type_all("editor-story-title", TITLE)?;
    browser.test_id("editor-add-task")?.click()?;
    // The student takes over at the first step.
    browser.type_all("task-from", "0")?;
    browser.type_all("editor-task", "Retire store 3")?;
    let goal = "[data-testid=goals] input[value='store 3 is Tombstone']";
    if browser.find(goal)?.property("checked")? == false {
        browser.find(goal)?.click()?;
    }
    browser.test_id("check-lesson")?.click()?;
    wait_for_text(&browser, &id("editor-status"), "its solution passes")?;
    axe.look(&browser, "editor")?;
    browser.test_id("to-class")?.click()?;
    browser.test_id("answers")?;
    let (class, page) = (link(&browser)?, browser.execute("return location.href", &[])?);

    browser.go(&class)?;
    browser.test_id("student")?.send_keys(&format!("=Li Ming{ENTER}"))?;
    browser.test_id("exercise-outcome")?;
    browser.find(".to-try:has(.hand-in) summary")?.click()?;
    browser.test_id("exercise-link")?.click()?;
    let mut chat = format!("[10:01] lm: not done {}\n", link(&browser)?);
    let lesson = Lesson::from_link(&class).map_err(|why| anyhow::anyhow!(why.en))?;
    for number in 2..20 {
        let link = answer(&lesson, &format!("Student {number}"), number != 2)?;
        chat += &format!("[10:{number:02}] user{number}: {link}\n");
    }
    chat += &format!("[10:20] late: {}\n", &answer(&lesson, "Late", true)?[..90]);

    browser.go(page.as_str().context("no address")?)?;
    browser.type_all("answers", &chat)?;
    browser.test_id("check-answers")?.click()?;
    wait_for_text(&browser, &id("class-status"), "17 of 20 solved")?;
    ensure!(text_of(&browser, "tbody tr")?.contains("=Li Ming"), "the first row has no name");
    ensure!(browser.count("tbody a")? == 19 && browser.count("main img")? == 0);
    axe.look(&browser, "class")?;
    ensure_no_errors(&browser)
}

/// Errors unless each element is on top at its center, without any scrolling.
fn ensure_in_sight(browser: &Browser, selectors: &[&str]) -> Result<()> {
    let script = "const it = document.querySelector(arguments[0]);
        const { x, y, width, height } = it.getBoundingClientRect();
        return it.contains(document.elementFromPoint(x + width / 2, y + height / 2))";
    for selector in selectors {
        browser.find(selector)?;
        ensure!(browser.execute(script, &[json!(selector)])? == true, "{selector} is out of sight");
    }
    Ok(())
}

#[test]
fn the_game_day_has_every_chart_in_sight_and_ends_with_the_debrief() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1366, 768)?;
    browser.visit("../course/?lesson=game-day")?;
    browser.test_id("to-task")?.click()?;
    ensure_in_sight(
        &browser,
        &[".chart figcaption", ".chart.strip ul", ".alert", "#console-input", &id("open-debrief")],
    )?;

    enter(&browser, "ssh tikv-5 sudo mount -a")?;
    browser.click_at(&id("open-debrief"))?;
    wait_for_text(&browser, &id("reviewed"), "No rating")?;
    wait_for_text(&browser, &id("open-goals"), "Writes to shop.orders succeed")?;
    ensure!(browser.count(&id("terminal"))? == 0, "the picture has not returned");
    // A student without a name can hand in, too.
    browser.test_id("exercise-link")?.click()?;
    ensure!(link(&browser)?.contains("#v"), "the answer has no link");
    ensure_no_errors(&browser)
}

#[test]
fn the_second_click_of_a_double_click_does_not_end_a_task() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../course/?lesson=game-day")?;
    browser.test_id("to-task")?.click()?;
    browser.test_id("open-debrief")?;

    let click = "document.querySelector(arguments[0])
        .dispatchEvent(new MouseEvent('click', { bubbles: true, detail: arguments[1] }))";
    for (click_count, debrief_count) in [(2, 0), (1, 1)] {
        browser.run(click, &[json!(id("open-debrief")), json!(click_count)])?;
        ensure!(browser.count(&id("debrief"))? == debrief_count, "click {click_count}");
    }
    Ok(())
}

#[test]
fn a_drill_keeps_its_next_step_in_sight_on_a_laptop() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1366, 768)?;
    browser.visit("../course/?drill=101&class")?;
    browser.test_id("student")?.send_keys(&format!("Ann{ENTER}"))?;
    ensure_in_sight(
        &browser,
        &[&id("exercise-hint"), &id("finish-drill"), ".what-next", &id("cause"), &id("cause-rule")],
    )?;
    browser.click_at(&id("finish-drill"))?;
    ensure_in_sight(&browser, &[&id("debrief"), &id("exercise-link"), ".go-on"])
}

#[test]
fn a_drill_shows_a_whole_sql_table_on_a_laptop_and_again_after_a_reload() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1366, 768)?;
    browser.visit("../course/?ticket=29")?;
    enter(&browser, "SELECT * FROM information_schema.tiflash_replica;")?;
    let cut_off = "const table = document.querySelector('.answer .columns');
        return table.scrollWidth - table.clientWidth";
    let cut_off = browser.execute(cut_off, &[])?;
    ensure!(cut_off == 0, "{cut_off} px of the table are cut off");

    reload(&browser)?;
    wait_for_text(&browser, ".answer .columns", "PROGRESS")
}

#[test]
fn tab_enters_a_lessons_picture_at_the_part_to_select() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../course/?lesson=majority")?;
    wait_for_student(&browser)?;
    press(&browser, ".picture [data-target^='peer:']")?;
    browser.test_id("menu").map(drop)
}

#[test]
fn the_lab_only_offers_a_lesson_that_was_left() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../course/?lesson=cluster-parts")?;
    browser.test_id("to-task")?.click()?;
    browser.test_id("exercise")?;

    browser.visit("")?;

    wait_for_text(&browser, &id("headline"), Lang::En.text("guide-intro"))
}

#[test]
fn a_harmful_recovery_shows_its_verdict_and_no_longer_the_checklist() -> Result<()> {
    let recovery = "pd-ctl unsafe remove-failed-stores 4,5,6,30";
    let browser = Browser::blank()?;
    browser.resize(1366, 768)?;
    browser.visit("../course/?lesson=unsafe-recovery")?;
    browser.test_id("to-task")?.click()?;
    enter(&browser, "tiup cluster exec regionscope --command 'df -h'")?;
    enter(&browser, recovery)?;
    for item in 0..4 {
        browser.test_id(&format!("tick-{item}"))?.click()?;
    }
    enter(&browser, recovery)?;
    enter(&browser, "wait 2m")?;

    wait_for_text(&browser, ".verdicts", "Acknowledged writes are lost")?;
    ensure!(browser.count(&id("checklist"))? == 0, "the checklist asks for the command again");
    ensure_in_sight(&browser, &[".verdicts", &id("exercise-back")])?;
    browser.resize(390, 844)?;
    ensure_in_sight(&browser, &[".verdicts", &id("exercise-back")])
}

#[test]
fn a_remark_on_real_clusters_follows_the_result_in_a_fold() -> Result<()> {
    let browser = Browser::blank()?;
    browser.visit("../course/?lesson=cluster-parts")?;
    browser.test_id("lesson-continue")?.click()?;

    ensure!(browser.test_id("reality")?.text()? == "On a real cluster");
    browser.find("[data-testid=reality] summary")?.click()?;
    wait_for_text(&browser, &id("reality"), "load balancer")
}

#[test]
fn the_console_of_a_lesson_shows_whole_lines() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(1366, 768)?;
    browser.visit("../course/?lesson=address-cache")?;
    browser.test_id("to-task")?.click()?;
    browser.test_id("exercise-outcome")?;
    enter(&browser, "metrics store 1")?;
    wait_for_text(&browser, &id("last-answer"), "tikv_server_resolve_store_total")?;
    let hides = "return [...document.querySelectorAll('.answers, .answers pre')]
        .some(it => it.scrollWidth > it.clientWidth)";
    ensure!(browser.execute(hides, &[])? == false, "the ends of lines are hidden");
    enter(&browser, "tiup cluster display regionscope")?;
    let wraps = "const table = document.querySelector('#last-answer pre'), all = new Range();
        all.selectNodeContents(table);
        const rows = new Set([...all.getClientRects()].map(it => it.top));
        return rows.size > table.textContent.split('\\n').length";
    ensure!(browser.execute(wraps, &[])? == false, "the rows of a table wrap");
    Ok(())
}

#[test]
fn the_lab_shows_the_verdict_of_an_answer_with_a_wrong_cause() -> Result<()> {
    let link = include_str!("../../compat/89868bde/hand-ins.txt").lines().nth(1);
    let (_, code) = link.and_then(|link| link.split_once('#')).context("no answer")?;
    let browser = Browser::blank()?;
    browser.visit(&format!("#{code}"))?;
    wait_for_text(&browser, &id("exercise-outcome"), "Not solved")?;
    wait_for_text(&browser, &id("exercise"), "The wrong cause was named: Stores were stopped")
}

#[test]
fn a_lesson_on_a_phone_leads_to_its_console_and_skips_time() -> Result<()> {
    let browser = Browser::blank()?;
    browser.resize(390, 844)?;
    browser.visit("../course/?lesson=full-disk")?;
    browser.test_id("to-task")?.click()?;
    browser.test_id("exercise-outcome")?;
    ensure_in_sight(&browser, &[&id("to-console"), &id("lesson-skip-time")])?;
    let now = || Ok::<u64, anyhow::Error>(tests::page::elapsed(&browser)?.parse()?);
    let before = now()?;
    browser.tap(&id("lesson-skip-time"))?;
    browser.wait_until("a minute later", || Ok(now()? >= before + 60_000))?;
    browser.tap(&id("to-console"))?;
    browser.find("#console-input:focus")?;
    ensure_in_sight(&browser, &["#console-input"])
}
