//! Lessons that are made from a run.

use anyhow::Result;
use course::author::LessonDraft;
use course::check_lesson;
use scenario::{Run, SavedRun, library};
use tests::console::enter;

use super::{assert_recorded, lesson};

fn draft(lines: &str) -> Result<LessonDraft> {
    let SavedRun { scenario, record, .. } =
        SavedRun::at_start(library::load(library::PLAYGROUND).expect("it is in the library"));
    let mut run = Run::replay(scenario, &record)?;
    enter(&mut run, lines);
    Ok(LessonDraft::from_run(&run, "my-lesson"))
}

#[test]
fn a_run_becomes_a_lesson_with_variants_that_passes_the_check() -> Result<()> {
    let mut draft = draft(
        "refused: stop store 77; add store 6 tikv; wait 1500ms; \
         tiup cluster scale-in regionscope -N 10.0.1.2:20160; wait until store 2 is Tombstone",
    )?;
    draft.id = "Replace a store".to_owned();
    draft.title = "Replace a store".to_owned();
    draft.task = "Retire store 2 in 2 steps; keep stores 1, 5 and 6.".to_owned();
    draft.steps[0].text = "Two lines\r\nstop store 1\n<b>{A</b>".to_owned();
    let (new, kept) = draft.suggest_goals();
    draft.goals = new.iter().map(ToString::to_string).collect();
    assert!(kept.iter().any(|goal| goal.to_string() == "all regions led"));
    assert_recorded("draft", &draft.to_scenario_file());
    assert_eq!(check_lesson(&lesson(&draft.to_scenario_file()), &[0, 1, 2]), []);
    draft.varies = false;
    assert_eq!(check_lesson(&lesson(&draft.to_scenario_file()), &[0]), []);
    Ok(())
}

#[test]
fn only_numbers_that_name_stores_vary() -> Result<()> {
    let draft = draft(
        "cut 1 <-> 2,5; pd-ctl config set max-replicas 2; pd-ctl store limit 2 5; \
         fill disk of 1 to 5%; pd-ctl store 2; load all 2/s",
    )?;
    let text = draft.to_scenario_file();
    assert_recorded("draft-commands", text.split_once("solution\n").expect("it has one").1);
    Ok(())
}
