//! State that refers to a cluster or a run that is no longer there.

use super::*;

fn console_target(model: &Model) -> ClusterTarget {
    model.state().target_clusters()
}

#[test]
fn the_console_speaks_to_all_clusters_once_its_own_is_gone() {
    let mut model = page();
    send(&mut model, Msg::Clusters(ClusterMsg::Copy(0)));
    replay(&mut model);
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(2))));
    assert_eq!(console_target(&model), ClusterTarget::One(2));
    send(&mut model, Msg::OpenScenario("pd-9624".to_owned()));
    assert_eq!(console_target(&model), ClusterTarget::All);
    type_line(&mut model, "pd-ctl store");
    assert!(!model.choices.console.entries.is_empty());
}

#[test]
fn nothing_is_asked_of_a_removed_cluster() {
    let mut model = played(30);
    send(&mut model, Msg::Clusters(ClusterMsg::Remove(0)));
    assert!(model.is_replaying() && model.runs.frame.clusters.len() == 1);
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    assert_eq!(console_target(&model), ClusterTarget::All);
    send(&mut model, Msg::SetRelease(1, Release::V8_5_7));
    send(&mut model, Msg::SetBehavior(1, ReleaseBehavior::ALL[0], 1));
    replay(&mut model);
    assert_eq!(model.runs.current.behaviors().len(), 1);
    assert_eq!(
        model.runs.current.behaviors()[0].release,
        Some(Release::V8_5_8),
        "B is left as it was"
    );
}

#[test]
fn causes_are_not_asked_of_a_run_that_is_no_longer_shown() {
    let mut model = played(3);
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    type_line(&mut model, "stop store 6");
    type_line(&mut model, "stop store 6");
    let asked = model.choices.console.entries.last().and_then(|entry| entry.why);
    let asked = asked.expect("the second time it is refused");
    assert_eq!(asked.cluster, 1);
    send(&mut model, Msg::Clusters(ClusterMsg::Remove(1)));
    replay(&mut model);
    assert!(model.choices.console.entries.iter().all(|entry| entry.why.is_none()));
    send(&mut model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, "why-last-0".to_owned())));
    assert_eq!(model.shown.panel().why, None);
}

#[test]
fn an_input_during_a_replay_is_not_lost_by_other_behaviors_or_another_cluster() {
    let others: [Msg; 3] = [
        Msg::SetRelease(0, Release::V8_5_0),
        Msg::Clusters(ClusterMsg::Copy(0)),
        Msg::Clusters(ClusterMsg::Remove(1)),
    ];
    for other in others {
        let mut model = played(30);
        send(&mut model, Msg::SetRelease(0, Release::V8_5_7));
        type_line(&mut model, "stop store 6");
        assert!(model.is_replaying());
        send(&mut model, other.clone());
        replay(&mut model);
        let run = model.runs.run();
        let is_done = run.issued().iter().any(|it| it.request.to_string() == "stop store 6");
        assert!(is_done, "after {other:?}");
    }
}

#[test]
fn the_moment_of_a_link_is_not_looked_at_in_another_run() {
    let mut made = played(30);
    send(&mut made, Msg::Seek(SeekTarget::Moment(Millis(20_000))));
    send(&mut made, Msg::Share(ShareMsg::Show));
    let mut model = page();
    send(&mut model, Msg::Share(ShareMsg::Input(made.choices.share.link.clone())));
    send(&mut model, Msg::Share(ShareMsg::OpenPasted));
    assert!(model.is_replaying());
    send(&mut model, Msg::OpenScenario("pd-9624".to_owned()));
    send(&mut model, Msg::TogglePlay);
    frame(&mut model);
    send(&mut model, Msg::TogglePlay);
    assert_eq!(model.runs.playback.cursor, None, "the new run is not looked back at");
}

#[test]
fn undo_during_a_replay_leaves_no_hole_in_the_time_line_of_its_branch() {
    let mut model = played(30);
    type_line(&mut model, "stop store 6");
    for _ in 0..5 {
        send(&mut model, TICK);
    }
    send(&mut model, Msg::SetRelease(0, Release::V8_5_7));
    send(&mut model, Msg::Frame(16.0));
    model.work_slice();
    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    let timeline = model.runs.current.timeline();
    let gaps = (0..29).filter(|second| {
        let (from, to) = (Millis(second * 1_000), Millis(second * 1_000 + 6_000));
        timeline.frame_at(to).is_none_or(|frame| frame.at <= from)
    });
    assert_eq!(gaps.count(), 0);
}
