//! Nothing is lost by opening something else.

use super::time::{prints, with_an_action};
use super::*;

/// What is kept outside after a message.
fn kept_after(model: &mut Model, msg: Msg) -> String {
    let effects = model.update(msg).effects;
    let kept = effects.into_iter().rev().find_map(|effect| {
        let Effect::PersistRuns(text) = effect else { return None };
        Some(text)
    });
    kept.expect("the runs are kept")
}

fn titles(model: &Model) -> Vec<String> {
    model.runs.other_scenarios().into_iter().map(|runs| runs[0].scenario.title.en.clone()).collect()
}

/// Goes back to the run of the other scenario.
fn go_back(model: &mut Model) {
    let others = model.runs.other_scenarios();
    let [runs] = &others[..] else { panic!("one other scenario: {:?}", titles(model)) };
    let number = runs[runs.len() - 1].number;
    switch(model, number);
}

fn switch(model: &mut Model, number: u32) {
    send(model, Msg::Branch(BranchMsg::Switch(number)));
    replay(model);
}

/// A scenario of somebody's own, as it is pasted.
fn own_scenario() -> String {
    let text = library::source_text("pd-10350").expect("it is in the library");
    text.replace("seed 10350", "seed 77").replace("title en ", "title en My own: ")
}

fn paste(model: &mut Model, text: &str) {
    send(model, Msg::Share(ShareMsg::Input(text.to_owned())));
    send(model, Msg::Share(ShareMsg::OpenPasted));
}

#[test]
fn one_comes_back_to_the_run_and_its_branches_after_opening_another_scenario() {
    let mut model = with_an_action();
    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    send(&mut model, TICK);
    let (before, rows) = (prints(&model), model.state().branch_rows());
    assert_eq!(rows.len(), 2);
    send(&mut model, Msg::OpenScenario("pd-9624".into()));
    assert!(matches!(model.choices.notice, Some(Notice::OtherRunSaved(_))));
    assert!(model.state().branch_rows().is_empty(), "another scenario has its own branches");
    send(&mut model, TICK);
    let other = prints(&model);
    go_back(&mut model);
    assert_eq!(prints(&model), before);
    assert_eq!(model.state().branch_rows(), rows);
    assert_eq!(titles(&model).len(), 1, "now the other one is to be come back to");
    go_back(&mut model);
    assert_eq!(prints(&model), other);
}

#[test]
fn going_back_from_a_scenario_in_which_nothing_was_done_leaves_no_notice() {
    let mut model = with_an_action();
    let before = prints(&model);
    send(&mut model, Msg::OpenScenario("own-cluster".into()));
    replay(&mut model);
    go_back(&mut model);
    assert_eq!((prints(&model), model.choices.notice), (before, None));
}

#[test]
fn a_scenario_that_is_opened_again_begins_anew_beside_what_was_done_in_it() {
    let mut model = with_an_action();
    let before = prints(&model);
    send(&mut model, Msg::OpenScenario("pd-9624".into()));
    assert_eq!(titles(&model).len(), 1);
    send(&mut model, Msg::OpenScenario("tikv-18440".into()));
    assert_eq!(model.choices.notice, None, "nothing was done in the one that was left");
    assert_eq!((model.runs.frame.at, titles(&model).len()), (Millis::ZERO, 0));
    replay(&mut model);
    let rows = model.state().branch_rows();
    let [kept] = rows.iter().filter(|row| !row.is_shown).collect::<Vec<_>>()[..] else {
        panic!("one branch beside the new one: {rows:?}");
    };
    switch(&mut model, kept.number);
    assert_eq!(prints(&model), before);
}

#[test]
fn a_scenario_of_ones_own_is_there_again_after_a_reload_and_so_is_what_was_left_for_it() {
    let mut model = with_an_action();
    let left = prints(&model);
    paste(&mut model, &own_scenario());
    assert_eq!(titles(&model).len(), 1);
    send(&mut model, TICK);
    let own = prints(&model);
    let runs = kept_after(&mut model, Msg::Bookmark(BookmarkMsg::Toggle));
    let mut again = page().with_restored_runs(&runs, PreviousExit::Left);
    replay(&mut again);
    assert_eq!(again.choices.notice, Some(Notice::Continued));
    assert_eq!(prints(&again), own);
    assert!(again.runs.run().scenario().title.en.starts_with("My own: "));
    go_back(&mut again);
    assert_eq!(prints(&again), left);
    assert!(titles(&again)[0].starts_with("My own: "), "{:?}", titles(&again));
}

#[test]
fn time_that_passes_step_by_step_is_kept() {
    let mut model = page();
    let runs = kept_after(&mut model, TICK);
    let again = page().with_restored_runs(&runs, PreviousExit::Left);
    assert_eq!(again.choices.notice, Some(Notice::Continued));
    assert_eq!(again.runs.current.record().until, Millis(1_000));
}

#[test]
fn a_link_to_the_same_scenario_keeps_the_run_that_it_takes_the_place_of() {
    let mut model = with_an_action();
    let before = prints(&model);
    paste(&mut model, "?incident=tikv-18440&rev=3&at=5000");
    replay(&mut model);
    assert_eq!(model.runs.shown_at(), Millis(5_000));
    let rows = model.state().branch_rows();
    assert_eq!(rows.len(), 2, "{rows:?}");
    let kept = rows.iter().find(|row| !row.is_shown).expect("one of the two").number;
    // The same link again changes nothing.
    paste(&mut model, "?incident=tikv-18440&rev=3&at=5000");
    replay(&mut model);
    assert_eq!(model.state().branch_rows().len(), 2);
    switch(&mut model, kept);
    assert_eq!(prints(&model), before);
}

#[test]
fn an_input_during_a_replay_is_not_lost_by_starting_again() {
    let mut model = with_an_action();
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(1_000))));
    type_line(&mut model, "stop store 5");
    assert!(model.is_replaying());
    send(&mut model, Msg::Restart);
    replay(&mut model);
    assert_eq!(model.state().branch_rows().len(), 3);
    let is_it = |input: &scenario::RecordedInput| match &input.action {
        scenario::RunInput::Issue { request, .. } => request.to_string() == "stop store 5",
        scenario::RunInput::StartStep(_)
        | scenario::RunInput::SetBehaviors { .. }
        | scenario::RunInput::NameCause(_) => false,
    };
    let mut branches = model.runs.branches();
    let is_done = branches.any(|run| run.record.inputs.iter().any(is_it));
    assert!(is_done, "it is done in the branch that it began");
}

#[test]
fn a_new_tab_opens_on_the_incident_and_the_runs_of_the_closed_one_are_kept() {
    let mut model = with_an_action();
    let before = prints(&model);
    let kept = kept_after(&mut model, Msg::Bookmark(BookmarkMsg::Toggle));
    let mut again = page().with_restored_runs(&kept, PreviousExit::TabClosed);
    assert_eq!((again.runs.frame.at, again.is_replaying()), (Millis::ZERO, false));
    let Some(Notice::OtherRunSaved(number)) = again.choices.notice else { panic!("it is said") };
    switch(&mut again, number);
    assert_eq!(prints(&again), before);
}

#[test]
fn a_file_that_is_opened_is_shown_under_its_own_title() {
    let mut model = page();
    assert_eq!(model.state().custom_title(), None);
    paste(&mut model, &own_scenario());
    let title = model.state().custom_title().expect("it is not one of the list").en.clone();
    assert!(title.starts_with("My own: "), "{title}");
    send(&mut model, Msg::OpenScenario("pd-10350".to_owned()));
    assert_eq!(model.state().custom_title(), None);
}

#[test]
fn what_broke_the_page_is_not_opened_again() {
    let address = |query: &str| Address { query: query.to_owned(), ..Default::default() };
    let mut model = page().with_restored_runs("", PreviousExit::Crashed(2));
    assert_eq!(
        model.choices.notice,
        Some(Notice::SkippedAfterCrash),
        "the kept runs broke it twice"
    );
    send(&mut model, Msg::Address(AddressMsg::AfterCrash(address("?incident=pd-9624"))));
    assert_eq!(model.runs.run().scenario().id, "tikv-18440");
    let kept = with_an_action().runs.journal(&[]);
    let mut model = page().with_restored_runs(&kept, PreviousExit::Crashed(1));
    send(&mut model, Msg::Address(AddressMsg::AfterCrash(address(""))));
    assert_eq!(model.choices.notice, Some(Notice::RestoredAfterCrash), "nothing was asked for");
    let broken = AddressMsg::AfterCrash(address("?incident=pd-9624"));
    let effects = model.update(Msg::Address(broken)).effects;
    assert_eq!(effects, [Effect::SetAddress(String::new())], "a reload does not open it either");
    assert_eq!(model.choices.notice, Some(Notice::SkippedAfterCrash));
    assert_eq!(model.runs.run().scenario().id, "tikv-18440");
}

#[test]
fn a_cluster_that_cannot_be_built_is_refused() {
    let mut model = page();
    let text = own_scenario();
    let at = text.find(" voters ").expect("its regions have voters");
    let broken = format!("{} learners {}", &text[..at], &text[at + " voters ".len()..]);
    paste(&mut model, &broken);
    let refused = model.choices.share.open_error.clone().expect("it is refused").en;
    assert!(refused.contains("has no voter"), "{refused}");
    assert_eq!(model.runs.run().scenario().id, "tikv-18440");
}
