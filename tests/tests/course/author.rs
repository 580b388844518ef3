//! Lessons that are made from a run.

use anyhow::Result;
use course::author::{DraftField, OfferedGoals, StoryDraft};
use course::check_lesson;
use scenario::{Run, SavedRun, Scenario, library};
use tests::console::enter;
use view::Lang;

use super::{assert_recorded, lesson};

fn draft(lines: &str) -> Result<StoryDraft> {
    let SavedRun { scenario, record, .. } =
        SavedRun::at_start(library::load(library::PLAYGROUND).expect("it is in the library"));
    let mut run = Run::replay(scenario, &record)?;
    enter(&mut run, lines);
    let (mut draft, _) = StoryDraft::from_run(&run, "my-lesson", Lang::En);
    draft.add_task();
    draft.set_task_start(Some(1));
    draft.varies = true;
    Ok(draft)
}

#[test]
fn a_run_becomes_a_lesson_with_variants_that_passes_the_check() -> Result<()> {
    let mut draft = draft(
        "refused: stop store 77; add store 6 tikv; wait 1500ms; \
         tiup cluster scale-in regionscope -N 10.0.1.2:20160; wait until store 2 is Tombstone",
    )?;
    draft.set_field(DraftField::Title, "Replace a store");
    draft.set_field(DraftField::Task, "Retire store 2 in 2 steps; keep stores 1, 5 and 6.");
    draft.set_field(DraftField::StepText(0), "Two lines\r\nstop store 1\n<b>{A</b>");
    let goals = OfferedGoals::from_lesson(&Scenario::parse("", &draft.to_text())?);
    for goal in &goals.achieved {
        draft.toggle_goal(&goal.to_string());
    }
    assert!(goals.preserved.iter().any(|goal| goal.to_string() == "all regions led"));
    assert_recorded("draft", &draft.to_text());
    assert_eq!(check_lesson(&lesson(&draft.to_text()), &[0, 1, 2]), []);
    draft.varies = false;
    assert_eq!(check_lesson(&lesson(&draft.to_text()), &[0]), []);
    Ok(())
}

#[test]
fn a_solution_that_starts_and_stops_a_store_offers_both_as_goals() -> Result<()> {
    let lesson = "scenario swap\nstore 1,2,3,4 tikv\ntable shop.orders\n\
        step\n wait 15s\n stop store 1\n wait 5s\n\
        exercise\ntitle en Swap\n running 1\nsolution\n start store 1\n stop store 2\n";
    let goals = OfferedGoals::from_lesson(&Scenario::parse("", lesson)?);
    let achieved: Vec<String> = goals.achieved.iter().map(ToString::to_string).collect();
    for goal in ["running 1", "not running 2"] {
        assert!(achieved.iter().any(|other| other == goal), "{achieved:?}");
    }
    Ok(())
}

#[test]
fn only_numbers_that_name_stores_vary() -> Result<()> {
    let draft = draft(
        "cut 1 <-> 2,5; pd-ctl config set max-replicas 2; pd-ctl store limit 2 5; \
         fill disk of 1 to 5%; pd-ctl store 2; load all 2/s",
    )?;
    let text = draft.to_text();
    assert_recorded("draft-commands", text.split_once("solution\n").expect("it has one").1);
    Ok(())
}
