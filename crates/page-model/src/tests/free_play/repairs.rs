//! The narrator's advice and the filled button name only repairs that can work.

use view::guide::Suggestion;

use super::*;
use crate::choices::classroom::lesson::{LessonMsg, LessonStage};
use crate::tests::classroom;

#[test]
fn a_store_without_its_disk_leaves_once_its_replicas_are_rebuilt() {
    let transcript = after(&["store 2 > Lose the disk", "suggestion", "suggestion"]).transcript;
    assert!(transcript.contains("has rebuilt all its replicas on other stores"), "{transcript}");
}

#[test]
fn dead_learners_are_counted_and_the_last_voter_is_not_given_up() {
    let mut visitor = after(&["Fail something > Fail zone dc1", "switch 502", "Unsafe recovery"]);
    let sentence = &visitor.model.shown.narration().sentence;
    let clause = "8.5.2: Writes work again, but 2 dead learners are still members. 8.5.8: ";
    assert!(sentence.starts_with(clause), "{sentence}");

    visitor.act("switch 5");
    let narration = visitor.model.shown.narration();
    assert_eq!(narration.headline, "TiKV 5 stopped: it had the only voter, so writes stop.");
    assert!(narration.sentence.ends_with("a majority of the voting replicas. Start TiKV 5 again."));
}

#[test]
fn a_release_without_unsafe_recovery_gets_its_stores_started() {
    let mut visitor = after(&[]);
    send(&mut visitor.model, Msg::SetRelease(0, Release::from_name("5.4.3").expect("a release")));
    replay(&mut visitor.model);
    visitor.act("Fail something > Fail zone dc1");
    assert!(visitor.model.shown.narration().sentence.ends_with("Start TiKV 1 and 2 again."));

    visitor.act("Unsafe recovery");
    let narration = visitor.model.shown.narration();
    assert!(narration.sentence.contains("8.5.8 lost"), "{}", visitor.transcript);
    let Some(Suggestion::Do(action)) = &visitor.model.shown.action_bar().suggestion else {
        panic!("{}", visitor.transcript)
    };
    assert!(action.label.starts_with("Start "), "{action:?}");
    assert_eq!(action.only_cluster, Some(0));
}

#[test]
fn the_narrator_gives_no_advice_during_a_task() {
    let mut model = classroom::opened("?lesson=majority", "");
    classroom::lesson(&mut model, LessonMsg::ToTask);
    classroom::until(&mut model, |model| model.state().lesson_stage() == Some(LessonStage::Task));
    assert_eq!(
        model.shown.narration().sentence,
        "A write needs a majority of the voting replicas."
    );
}

#[test]
fn a_slow_undo_does_not_tell_the_moments_that_it_replays() {
    let mut model = after(&["switch 5", "Unsafe recovery > Run"]).model;
    let outcome = model.shown.narration().headline.clone();
    type_line(&mut model, "stop store 2");
    send(&mut model, Msg::Branch(BranchMsg::Undo));

    let mut headlines = Vec::new();
    while model.is_replaying() {
        send(&mut model, Msg::Frame(1_000.0));
        model.work_slice();
        model.end_frame();
        headlines.push(model.shown.narration().headline.clone());
    }
    headlines.dedup();
    assert_eq!(headlines, ["Replaying the run…", &outcome]);
}

#[test]
fn a_leader_whose_entries_are_all_dropped_takes_no_writes_until_its_links_are_restored() {
    let mut visitor = after(&[]);
    type_line(&mut visitor.model, "drop 100% MsgAppend region 60 1 <-> 2,5");
    visitor.watch();
    assert!(
        visitor.model.shown.narration().headline.ends_with("Writes fail."),
        "{}",
        visitor.transcript
    );
    assert_eq!(visitor.model.runs.pace.awaited, None);

    visitor.act("suggestion");
    assert!(visitor.model.runs.cluster_view(0).can_write_everywhere(), "{}", visitor.transcript);
}

#[test]
fn dead_learners_that_are_removed_one_by_one_are_not_said_to_stay_for_good() {
    let mut visitor = after(&["switch 1", "switch 2", "Unsafe recovery"]);
    visitor.transcript.clear();

    visitor.act("suggestion");

    let transcript = visitor.transcript;
    assert!(transcript.contains("but another is listed on TiFlash 503"), "{transcript}");
    assert!(!transcript.contains("never comes back"), "{transcript}");
}
