//! Going back, doing something else, and coming back.

use view::words::narration::{Importance, significance};

use super::*;

/// Lets seconds pass.
fn seconds(model: &mut Model, seconds: usize) {
    for _ in 0..seconds {
        send(model, TICK);
    }
}

/// The page after `stop store 6` at 2 s and three more seconds.
pub(super) fn with_an_action() -> Model {
    let mut model = page();
    seconds(&mut model, 2);
    type_line(&mut model, "stop store 6");
    seconds(&mut model, 3);
    model
}

pub(super) fn prints(model: &Model) -> Vec<u64> {
    model.runs.frame.clusters.iter().map(|view| view.fingerprint).collect()
}

fn numbers(model: &Model) -> Vec<(u32, bool)> {
    model.state().branch_rows().iter().map(|row| (row.number, row.is_shown)).collect()
}

#[test]
fn a_branch_from_storage_is_listed_with_its_end_and_no_span_runs_backwards() {
    let mut stored = with_an_action();
    let end = stored.runs.run().now();

    let model = page().with_restored_runs(&stored.runs.journal(&[]), PreviousExit::TabClosed);

    let spans: Vec<_> =
        model.state().branch_rows().iter().map(|row| (row.forks_at, row.ends_at)).collect();
    assert_eq!(spans, [(Millis(2_000), end), (Millis::ZERO, Millis::ZERO)]);
}

#[test]
fn a_command_in_the_past_branches_off_there_and_the_old_future_is_kept() {
    let mut model = with_an_action();
    let (old, shown) = (prints(&model), Millis(1_500));
    send(&mut model, Msg::Seek(SeekTarget::Moment(shown)));
    let seen = model.runs.frame.clone();
    type_line(&mut model, "stop store 5");
    assert_eq!(model.runs.frame, seen, "there is something to see at once: the moment looked at");
    replay(&mut model);
    assert_eq!((model.runs.playback.cursor, model.runs.run().now()), (None, shown));
    assert_eq!(model.choices.console.entries.last().map(|entry| entry.text.as_str()), Some("ok"));
    assert_eq!(numbers(&model), [(1, false), (2, true)]);
    let rows = model.state().branch_rows();
    let names: Vec<&str> = rows.iter().map(|row| row.name.as_str()).collect();
    assert_eq!(names, ["stop store 6", "stop store 5"]);
    assert_eq!((rows[0].forks_at, rows[1].forks_at), (Millis(2_000), shown));
    assert_eq!(model.choices.earlier_run, Some(1), "a link leads back");
    send(&mut model, Msg::Branch(BranchMsg::Switch(1)));
    replay(&mut model);
    assert_eq!(prints(&model), old, "the old future is as it was");
    assert_eq!(numbers(&model), [(1, true), (2, false)]);
}

#[test]
fn a_branch_is_the_run_that_one_would_have_had_without_looking_back() {
    let mut model = with_an_action();
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(1_000))));
    type_line(&mut model, "stop store 5");
    replay(&mut model);
    seconds(&mut model, 4);
    let mut straight = page();
    seconds(&mut straight, 1);
    type_line(&mut straight, "stop store 5");
    seconds(&mut straight, 4);
    assert_eq!(prints(&model), prints(&straight));
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(500))));
    send(&mut straight, Msg::Seek(SeekTarget::Moment(Millis(500))));
    assert_eq!(*model.runs.frame, *straight.runs.frame, "the views before it were taken over");
}

#[test]
fn what_was_done_last_is_undone_and_done_again_one_by_one() {
    let mut model = with_an_action();
    type_line(&mut model, "stop store 5");
    type_line(&mut model, "pd-ctl store");
    let both = prints(&model);
    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    let first = prints(&model);
    assert_eq!(model.runs.run().record().inputs.len(), 1, "a question changes nothing");
    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    assert_eq!((model.runs.frame.at, model.state().can_undo()), (Millis(2_000), false));
    assert_eq!(numbers(&model).len(), 2, "what is on the way is no branch of its own");
    send(&mut model, Msg::Branch(BranchMsg::Redo));
    replay(&mut model);
    assert_eq!(model.runs.frame.at, Millis(2_000));
    seconds(&mut model, 3);
    assert_eq!(prints(&model), first);
    send(&mut model, Msg::Branch(BranchMsg::Redo));
    replay(&mut model);
    assert_eq!(prints(&model), both);
    assert!(!model.state().branch_history().can_redo());
}

#[test]
fn time_that_passed_after_an_undo_is_a_branch_of_its_own() {
    let mut model = with_an_action();
    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    seconds(&mut model, 3);
    let undisturbed = prints(&model);
    send(&mut model, Msg::Branch(BranchMsg::Redo));
    replay(&mut model);
    assert_ne!(prints(&model), undisturbed);
    let left = model.state().branch_rows().into_iter().find(|row| !row.is_shown);
    let left = left.expect("the undisturbed run is kept").number;
    send(&mut model, Msg::Branch(BranchMsg::Switch(left)));
    replay(&mut model);
    assert_eq!(prints(&model), undisturbed);
    let other = model.state().branch_rows().into_iter().find(|row| !row.is_shown);
    let other = other.expect("the run with the action is kept").number;
    send(&mut model, Msg::Branch(BranchMsg::Delete(other)));
    assert!(model.state().branch_rows().is_empty());
}

#[test]
fn a_question_about_the_past_is_answered_as_of_then_and_changes_nothing() {
    let mut model = with_an_action();
    type_line(&mut model, "faults");
    let before = prints(&model);
    type_line(&mut model, "cut 5 8");
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(1_000))));
    type_line(&mut model, "faults");
    replay(&mut model);
    assert_eq!(
        model.runs.playback.cursor,
        Some(Millis(1_000)),
        "one still looks at the same moment"
    );
    assert!(model.state().branch_rows().is_empty());
    let texts: Vec<&str> = model.choices.console.entries.iter().map(|e| e.text.as_str()).collect();
    assert_eq!(texts.first().map(|_| texts[1]), texts.last().copied(), "{texts:?}");
    send(&mut model, Msg::Seek(SeekTarget::Newest));
    assert_eq!(model.runs.frame.at, Millis(5_000));
    assert_ne!(prints(&model), before);
}

#[test]
fn stepping_back_finds_each_moment_that_stepping_forth_found() {
    let mut model = page();
    let forth = Msg::Seek(SeekTarget::Step(StepUnit::Event, TimeDirection::Forward));
    let back = Msg::Seek(SeekTarget::Step(StepUnit::Event, TimeDirection::Back));
    type_line(&mut model, "stop store 6");
    let mut seen = vec![model.runs.frame.clone()];
    for _ in 0..6 {
        send(&mut model, forth.clone());
        seen.push(model.runs.frame.clone());
    }
    seen.dedup();
    for frame in seen.iter().rev().skip(1) {
        send(&mut model, back.clone());
        assert_eq!(model.runs.frame.at, frame.at);
        assert_eq!(model.runs.frame, *frame);
    }
    send(&mut model, forth);
    assert_eq!(model.runs.frame.at, seen[1].at);
}

#[test]
fn playing_records_every_notable_moment() {
    let mut model = page();
    model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
    for _ in 0..3 {
        send(&mut model, Msg::PlayStep(None));
        while model.wants_frames() {
            frame(&mut model);
        }
    }
    let session = &model.runs.current;
    let events = session.events(0).iter();
    let notable =
        events.filter(|event| significance(&event.kind).importance >= Importance::Notable);
    for at in notable.clone().map(|event| event.at) {
        assert_eq!(session.timeline().frame_at(at).map(|frame| frame.at), Some(at));
    }
    assert!(notable.count() > 3);
}

#[test]
fn one_goes_to_commands_failures_and_bookmarks() {
    let mut model = with_an_action();
    type_line(&mut model, "lose disk of 5");
    seconds(&mut model, 1);
    let go = |model: &mut Model, unit, way| {
        send(model, Msg::Seek(SeekTarget::Step(unit, way)));
        model.runs.shown_at()
    };
    assert_eq!(go(&mut model, StepUnit::Command, TimeDirection::Back), Millis(5_000));
    assert_eq!(go(&mut model, StepUnit::Command, TimeDirection::Back), Millis(2_000));
    assert_eq!(go(&mut model, StepUnit::Command, TimeDirection::Forward), Millis(5_000));
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(3_000))));
    send(&mut model, Msg::Bookmark(BookmarkMsg::Toggle));
    let name = BookmarkMsg::Rename(Millis(3_000), "before the disk".to_owned());
    send(&mut model, Msg::Bookmark(name));
    send(&mut model, Msg::Seek(SeekTarget::Newest));
    assert_eq!(go(&mut model, StepUnit::Bookmark, TimeDirection::Back), Millis(3_000));
    assert!(is_bookmarked(&model));
    let (kept, _) = journal::read(&model.runs.journal(&[]));
    assert_eq!(kept[0].bookmarks[0].name, "before the disk");
    send(&mut model, Msg::Bookmark(BookmarkMsg::Remove(Millis(3_000))));
    assert!(model.runs.current.bookmarks.is_empty());
}

#[test]
fn up_to_four_clusters_replay_the_same_inputs_and_one_can_be_left_out() {
    let mut model = with_an_action();
    let two = prints(&model);
    for clusters in 3..=scenario::MAX_CLUSTERS {
        send(&mut model, Msg::Clusters(ClusterMsg::Copy(1)));
        replay(&mut model);
        assert_eq!(model.runs.frame.clusters.len(), clusters);
    }
    assert_eq!(prints(&model), [two[0], two[1], two[1], two[1]]);
    send(&mut model, Msg::Clusters(ClusterMsg::Copy(0)));
    assert!(!model.is_replaying(), "there is no room for a fifth");
    send(&mut model, Msg::Clusters(ClusterMsg::Remove(0)));
    replay(&mut model);
    assert_eq!(prints(&model), [two[1], two[1], two[1]]);
    assert_eq!(model.runs.frame.at, Millis(5_000));
}

#[test]
fn an_input_during_a_replay_is_performed_at_its_end() {
    let mut model = with_an_action();
    send(&mut model, Msg::SetRelease(0, Release::V8_5_5));
    type_line(&mut model, "stop store 5");
    replay(&mut model);
    let inputs = &model.runs.run().record().inputs;
    let times: Vec<u64> = inputs.iter().map(|input| input.at.0).collect();
    assert_eq!(times, [2_000, 5_000]);
}

#[test]
fn all_branches_are_kept_and_restored() {
    let mut model = with_an_action();
    let old = prints(&model);
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(1_000))));
    model.choices.console.line = "stop store 5".to_owned();
    let update = model.update(Msg::Console(ConsoleMsg::Submit));
    let [Effect::PersistValue(..), Effect::PersistRuns(text)] = update.effects.as_slice() else {
        panic!("unexpected effects: {:?}", update.effects);
    };
    assert_eq!(journal::read(text).0.len(), 2, "kept before it is done");
    replay(&mut model);
    let new = prints(&model);
    assert_eq!(
        page().with_restored_runs(text, PreviousExit::Crashed(1)).choices.notice,
        Some(Notice::RestoredAfterCrash)
    );
    let mut restored = page().with_restored_runs(text, PreviousExit::Left);
    while restored.wants_frames() {
        frame(&mut restored);
    }
    assert_eq!(prints(&restored), new);
    assert_eq!(numbers(&restored), numbers(&model));
    let other = restored.state().branch_rows().into_iter().find(|row| !row.is_shown);
    let other = other.expect("the old future is there").number;
    send(&mut restored, Msg::Branch(BranchMsg::Switch(other)));
    replay(&mut restored);
    assert_eq!(prints(&restored), old);
    send(&mut restored, Msg::Restart);
    assert_eq!((restored.runs.frame.at, restored.choices.notice), (Millis::ZERO, None));
    assert_eq!(restored.state().branch_rows().len(), 3, "to start again loses nothing");
    send(&mut restored, Msg::Restart);
    assert_eq!(restored.state().branch_rows().len(), 3, "nothing was done to be kept");
    send(&mut restored, Msg::Branch(BranchMsg::Switch(other)));
    replay(&mut restored);
    assert_eq!(prints(&restored), old, "the run that was left is as it was");
}

#[test]
fn a_kept_run_that_does_not_fit_its_scenario_is_left_out_and_reported() {
    let mut model = with_an_action();
    // The scenario, which comes first, has such a line, too.
    let journal = model.runs.journal(&[]);
    let (before, after) = journal.rsplit_once("stop store 6").expect("it was done");
    let kept = format!("{before}step 99{after}");
    let restored = page().with_restored_runs(&kept, PreviousExit::Left);
    assert_eq!((restored.runs.frame.at, restored.choices.notice), (Millis::ZERO, None));
    let shown = restored.choices.saving.unreadable.expect("it is said").en;
    assert!(shown.contains("the scenario has no step 99"), "{shown}");
}

/// Frames until the page asks for none.
fn play(model: &mut Model) {
    for _ in 0..100_000 {
        if !model.wants_frames() {
            return;
        }
        frame(model);
    }
    panic!("it does not end");
}

#[test]
fn a_wait_that_is_typed_ends_where_it_says() {
    let mut model = page();
    type_line(&mut model, "wait 30s");
    play(&mut model);
    assert_eq!(
        (model.runs.frame.at, model.runs.playback.clock.mode),
        (Millis(30_000), clock::PlayMode::Paused)
    );
}

/// Plays a whole incident, in as few frames as can be.
pub(super) fn played_through(id: &str) -> Model {
    let mut model = page();
    send(&mut model, Msg::OpenScenario(id.into()));
    model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
    send(&mut model, Msg::PlayAll);
    while model.wants_frames() {
        frame(&mut model);
    }
    model
}

#[test]
fn a_step_that_is_done_shows_its_moment_again() {
    let mut model = played_through("tikv-18440");
    let count = model.runs.run().scenario().steps.iter().filter(|step| !step.optional).count();
    for step in (0..count).rev() {
        send(&mut model, Msg::PlayStep(Some(step)));
        assert_eq!(model.runs.explained_step(), Some(step));
    }
    for step in 1..count {
        send(&mut model, Msg::PlayStep(None));
        assert_eq!(model.runs.explained_step(), Some(step), "the next one follows");
    }
    let inputs = model.runs.run().record().inputs.len();
    send(&mut model, Msg::PlayStep(None));
    assert_eq!(model.runs.run().record().inputs.len(), inputs, "there is none after the last");
}

mod slow {
    use super::*;

    #[test]
    fn play_stops_when_only_what_repeats_has_happened_for_half_an_hour() {
        let mut model = page();
        model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
        send(&mut model, Msg::PlayAll);
        play(&mut model);
        let before = model.runs.frame.at;
        send(&mut model, Msg::TogglePlay);
        play(&mut model);
        assert_eq!(model.choices.notice, Some(Notice::PausedWhileQuiet));
        let passed = model.runs.frame.at.since(before);
        assert!((1_800_000..7_200_000).contains(&passed), "{passed} ms");
        let (before, views) = (model.runs.frame.at, model.runs.current.timeline().len());
        send(&mut model, Msg::TogglePlay);
        assert_eq!(model.choices.notice, None);
        play(&mut model);
        assert!(before < model.runs.frame.at, "it can be played on");
        let more = model.runs.current.timeline().len() - views;
        assert!(more < 60, "{more} views of what only repeats");
    }

    #[test]
    fn play_stops_although_pd_creates_the_same_operators_again_and_again() {
        let mut model = with_an_action();
        model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
        send(&mut model, Msg::PlayAll);
        play(&mut model);
        let before = model.runs.frame.at;
        send(&mut model, Msg::TogglePlay);
        while model.wants_frames() && model.runs.frame.at < before.after(6 * 3_600_000) {
            frame(&mut model);
        }
        assert_eq!(
            model.choices.notice,
            Some(Notice::PausedWhileQuiet),
            "{} ms later",
            model.runs.frame.at.since(before)
        );
    }
}
