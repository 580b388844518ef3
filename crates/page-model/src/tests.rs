//! The page's logic, played natively on the incident itself.

use std::collections::VecDeque;
use std::rc::Rc;

use scenario::{ClusterTarget, Request, Run, RunInput, RunLimit, library};
use sim::sorted::SortedSet;
use sim::{Millis, RegionId, Release};
use view::guide::AllowedActions;
use view::inspect::Tab;
use view::why::Question;
use view::words::behavior::ReleaseBehavior;
use view::{EntityRef, Lang};

use crate::Model;
use crate::choices::classroom::ClassroomMsg;
use crate::choices::console::{self, ConsoleMsg};
use crate::choices::exercise::ExerciseMsg;
use crate::choices::notice::{Notice, SavingMsg};
use crate::choices::panel::{PanelTab, SidePanelMsg, Tool};
use crate::choices::screen::{LayoutMode, ScreenMsg};
use crate::choices::settings::{Preference, RegionDisplay, StoredValue};
use crate::choices::share::{Address, AddressMsg, ShareMsg};
use crate::messages::{BranchMsg, ClusterMsg, Effect, GuideMsg, Msg, SeekTarget, Update};
use crate::runs::advice::WhyQuestion;
use crate::runs::bookmarks::BookmarkMsg;
use crate::runs::landmark::ClusterEvent;
use crate::runs::playback::{StepUnit, TimeDirection};
use crate::runs::storage::PreviousExit;
use crate::runs::{clock, journal};

const TICK: Msg = Msg::Seek(SeekTarget::Step(StepUnit::Second, TimeDirection::Forward));

fn page() -> Model {
    let scenario = library::load("tikv-18440").expect("the incident is part of the program");
    Model::new(scenario, &[Release::V8_5_2, Release::V8_5_8])
}

/// Does what the app does with a message: carries out what it asks to be sent back.
fn send(model: &mut Model, msg: Msg) {
    let mut open = VecDeque::from([msg]);
    while let Some(msg) = open.pop_front() {
        // An animation frame asks for its redraw only when it ends.
        let update = if matches!(msg, Msg::Frame(_)) {
            model.update(msg)
        } else {
            check_redraw(model, |model| model.update(msg))
        };
        for effect in update.effects {
            if let Effect::Send(next) | Effect::SendNextTurn(next) = effect {
                open.push_back(next);
            }
        }
    }
}

/// Runs `work`, which has to ask for a redraw if it changes the screen. The app draws only then.
fn check_redraw(model: &mut Model, work: impl FnOnce(&mut Model) -> Update) -> Update {
    let old_parts = model.shown.drawn_parts();
    let update = work(model);
    assert!(update.redraw || model.shown.drawn_parts() == old_parts, "a change is not drawn");
    update
}

fn is_bookmarked(model: &Model) -> bool {
    model.runs.current.bookmarks.has(model.runs.shown_at())
}

/// One frame of 16 ms in which all work is done.
fn frame(model: &mut Model) {
    send(model, Msg::Frame(16.0));
    finish_frame(model);
}

/// Does all the work of the frame that has begun, and ends it.
fn finish_frame(model: &mut Model) -> Update {
    check_redraw(model, |model| {
        while model.work_slice() {}
        model.end_frame()
    })
}

/// As many frames as it takes to replay a run.
fn replay(model: &mut Model) {
    while model.is_replaying() {
        frame(model);
    }
}

fn type_line(model: &mut Model, line: &str) {
    send(model, Msg::Console(ConsoleMsg::Input(line.to_owned())));
    send(model, Msg::Console(ConsoleMsg::Submit));
}

#[test]
fn it_opens_on_the_incident_ready_to_play() {
    let model = page();
    assert_eq!(model.runs.frame.at, Millis::ZERO);
    assert_eq!(model.runs.cluster_view(0).matrix.rows.len(), 30);
    assert_eq!(model.runs.cluster_view(0).matrix.stores.len(), 8);
    assert!(!model.wants_frames());
    assert!(crate::runs::comparison::differing_regions(&model.runs.frame).is_empty());
}

#[test]
fn every_incident_opens_in_its_releases_and_begins() {
    let mut model = page();
    for id in library::incident_ids() {
        let scenario = library::load(id).expect("it is in the library");
        send(&mut model, Msg::OpenScenario(id.into()));
        replay(&mut model);
        assert_eq!(model.runs.run().scenario().opening, scenario.opening, "{id}");
        let releases: Vec<_> = scenario.releases.into_iter().map(Some).collect();
        assert_eq!(model.runs.current.releases(), releases, "{id}");
        send(&mut model, Msg::Seek(SeekTarget::Step(StepUnit::Event, TimeDirection::Forward)));
        assert!(model.runs.shown_at() > Millis::ZERO, "{id}");
    }
}

#[test]
fn a_refused_line_is_answered_and_changes_nothing() {
    let mut model = page();
    let before = model.runs.cluster_view(0).fingerprint;
    for (line, answer) in [
        ("stop store 77", "this cluster has no store 77"),
        ("ALTER TABLE tpcc.nope SET TIFLASH REPLICA 1;", "Table 'tpcc.nope' doesn't exist"),
        (
            "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 3;",
            "the tiflash replica count: 3 should be less than the total tiflash server count: 2",
        ),
        ("pd-ctl unsafe remove-failed-stores", "Failed store ids are not specified"),
        ("frobnicate", "frobnicate"),
    ] {
        type_line(&mut model, line);
        let entry = model.choices.console.entries.last().expect("each line is answered");
        assert_eq!(entry.kind, console::EntryKind::Refused, "{line}");
        assert!(entry.text.contains(answer), "{line}: {}", entry.text);
    }
    assert_eq!(model.runs.cluster_view(0).fingerprint, before);
}

#[test]
fn what_helps_is_looked_for_while_the_run_stands() {
    let mut model = page();
    type_line(&mut model, "cut 2 pd");
    for _ in 0..30 {
        send(&mut model, TICK);
    }
    let now = model.runs.run().now();
    type_line(&mut model, "precheck tpcc.item");
    let last =
        |model: &Model| model.choices.console.entries.last().expect("it was answered").text.clone();
    assert_eq!(last(&model), "Trying repairs in a separate simulation…");
    while model.wants_frames() {
        frame(&mut model);
    }
    assert!(last(&model).contains("  heal 2 pd"), "{}", last(&model));
    assert_eq!(model.runs.run().now(), now, "only the copies went on");
}

#[test]
fn scrubbing_back_and_forth_finds_the_same_picture() {
    let mut model = page();
    model.runs.playback.clock.quiet_mode = clock::QuietMode::KeepSpeed;
    send(&mut model, Msg::PlayStep(None));
    for _ in 0..60 {
        frame(&mut model);
    }
    let newest = model.runs.frame.clone();
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(2_000))));
    let then = model.runs.frame.clone();
    assert!(then.at <= Millis(2_000));
    assert_ne!(then, newest);
    send(&mut model, Msg::Seek(SeekTarget::Newest));
    assert_eq!(model.runs.frame, newest);
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(2_000))));
    assert_eq!(model.runs.frame, then);
}

#[test]
fn playing_from_the_past_leads_back_to_the_present() {
    let mut model = page();
    for _ in 0..5 {
        send(&mut model, TICK);
    }
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(1_000))));
    assert_eq!(model.runs.playback.cursor, Some(Millis(1_000)));
    send(&mut model, Msg::TogglePlay);
    for _ in 0..60 {
        frame(&mut model);
    }
    assert_eq!(model.runs.playback.cursor, None);
    assert!(model.runs.frame.at > Millis(5_000));
}

#[test]
fn other_behaviors_replay_the_same_inputs() {
    let mut model = page();
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    type_line(&mut model, "stop store 6");
    for _ in 0..3 {
        send(&mut model, TICK);
    }
    let (now, before) = (model.runs.frame.at, model.runs.cluster_view(1).fingerprint);
    send(&mut model, Msg::SetRelease(0, Release::V8_5_5));
    assert!(model.wants_frames());
    replay(&mut model);
    assert_eq!(model.runs.frame.at, now);
    assert_eq!(model.runs.cluster_view(1).fingerprint, before, "cluster B is the same");
    assert_eq!(model.runs.current.behaviors()[0].release, Some(Release::V8_5_5));
}

#[test]
fn an_input_is_kept_before_it_is_performed() {
    let mut model = page();
    let update = model.update(Msg::PlayStep(None));
    let [Effect::PersistRuns(text), Effect::Send(Msg::PerformSaved(action))] =
        update.effects.as_slice()
    else {
        panic!("unexpected effects: {:?}", update.effects);
    };
    let (runs, _) = journal::read(text);
    assert_eq!(runs[0].record.inputs.last().map(|input| &input.action), Some(action));
    assert!(!model.runs.run().is_step_started(0), "it is done by the second effect only");
}

#[test]
fn a_step_stops_at_the_moment_its_last_line_is_done() {
    let mut model = page();
    model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
    for end in [14_000, 15_000, 35_000] {
        send(&mut model, Msg::PlayStep(None));
        for _ in 0..10_000 {
            if !model.wants_frames() {
                break;
            }
            frame(&mut model);
        }
        assert_eq!(model.runs.frame.at, Millis(end));
    }
}

#[test]
fn another_incident_is_opened_with_its_own_releases_and_restored_as_itself() {
    let mut model = page();
    let before = model.runs.run().scenario().id.clone();
    send(&mut model, Msg::OpenScenario("no-such".into()));
    assert_eq!(model.runs.run().scenario().id, before);
    let (id, _) = model.choices.incidents[model.choices.incidents.len() - 2].clone();
    send(&mut model, Msg::OpenScenario(id.to_owned()));
    let scenario = library::load(id).expect("it is one of the list");
    assert_eq!(model.runs.run().scenario().id, id);
    let releases: Vec<_> =
        model.runs.current.behaviors().iter().map(|config| config.release).collect();
    assert_eq!(releases, scenario.releases.comparison_pair().map(Some));
    let restored = page().with_restored_runs(&model.runs.journal(&[]), PreviousExit::Left);
    assert_eq!(restored.runs.run().scenario().id, id);
    assert_eq!(restored.choices.notice, None, "nothing was begun");
}

/// Ticks until the first step of the incident is done.
fn played(seconds: usize) -> Model {
    let mut model = page();
    send(&mut model, Msg::PlayStep(None));
    for _ in 0..seconds {
        send(&mut model, TICK);
    }
    model.runs.playback.clock.mode = clock::PlayMode::Paused;
    model
}

#[test]
fn holding_a_thing_opens_its_inspector_and_letting_go_the_one_before() {
    let mut model = page();
    let region = EntityRef::Region(model.runs.cluster_view(0).matrix.rows[3].region);
    let store = EntityRef::Store(model.runs.cluster_view(0).matrix.stores[2].id);
    assert_eq!(model.state().open_tab(), PanelTab::Steps);
    send(&mut model, Msg::Select(Some(region)));
    assert_eq!(model.state().open_tab(), PanelTab::Inspector(Tab::Region));
    assert!(!model.shown.panel().inspector.blocks.is_empty());
    send(&mut model, Msg::Select(Some(store)));
    assert_eq!(model.state().open_tab(), PanelTab::Inspector(Tab::Store));
    send(&mut model, Msg::Select(None));
    assert_eq!(model.state().open_tab(), PanelTab::Steps);
    send(&mut model, Msg::SidePanel(SidePanelMsg::Open(Tab::Invariants)));
    send(&mut model, Msg::SidePanel(SidePanelMsg::TogglePin));
    send(&mut model, Msg::Select(Some(region)));
    assert_eq!(model.state().open_tab(), PanelTab::Inspector(Tab::Invariants));
}

#[test]
fn the_lab_opens_without_its_tools() {
    let mut model = page();
    assert!(model.choices.panel.open_tools.is_empty());
    for is_open in [true, false] {
        send(&mut model, Msg::SidePanel(SidePanelMsg::ToggleTool(Tool::Time)));
        assert_eq!(model.choices.panel.shows(Tool::Time), is_open);
    }
}

#[test]
fn causes_are_shown_visited_and_closed_with_the_focus_where_it_was() {
    let mut model = played(20);
    type_line(&mut model, "stop store 502");
    send(&mut model, TICK);
    let asked = WhyQuestion { cluster: 1, question: Question::Process(sim::StoreId(502)) };
    let update = model.update(Msg::SidePanel(SidePanelMsg::AskWhy(asked, "opener".to_owned())));
    assert_eq!(update.effects, [Effect::Focus("sheet".to_owned())]);
    let answer = model.shown.panel().why.clone().expect("somebody asked");
    let causes = answer.path.as_ref().map(|path| path.causes.clone()).expect("it stopped");
    assert_eq!(causes.len(), 2, "{causes:?}");
    send(&mut model, Msg::SetPreference(Preference::Lang(Lang::Zh)));
    let shown = model.shown.panel().why.clone().expect("the answer stays");
    assert_ne!(shown.path, answer.path, "the causes are in the other language");
    let event = ClusterEvent { cluster: 1, id: causes[0].event };
    send(&mut model, Msg::Seek(SeekTarget::Event(event)));
    assert_eq!(model.runs.playback.cursor, Some(causes[0].at));
    assert_eq!(model.shown.focus().subject, Some(EntityRef::Store(sim::StoreId(502))));
    let update = model.update(Msg::SidePanel(SidePanelMsg::CloseWhy));
    assert_eq!(update.effects, [Effect::Focus("opener".to_owned())]);
    assert_eq!(model.shown.panel().why, None);
}

#[test]
fn causes_of_something_broken_end_with_what_has_fixed_it_in_a_copy() {
    let mut model = page();
    send(&mut model, TICK);
    type_line(&mut model, "stop store 6");
    for _ in 0..30 {
        send(&mut model, TICK);
    }
    let ask = |model: &mut Model, store| {
        let question = Question::Process(sim::StoreId(store));
        let asked = WhyQuestion { cluster: 0, question };
        send(model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, String::new())));
        assert!(model.shown.panel().why.is_some(), "somebody asked");
        model.runs.advice.fix().cloned()
    };
    let pending = ask(&mut model, 6).expect("the store is stopped");
    assert_eq!((pending.view.at, &pending.advice), (model.runs.run().now(), &None));
    while model.wants_frames() {
        frame(&mut model);
    }
    let fix = model.runs.advice.fix().expect("it is shown");
    let found = fix.advice.as_ref().expect("it can be started");
    let lines: Vec<_> = found[0][0].steps.iter().map(ToString::to_string).collect();
    assert_eq!(lines, ["start store 6"]);
    assert_eq!(ask(&mut model, 5), None, "nothing is wrong with it");
    assert!(!model.wants_frames(), "nobody waits for the other fix");
}

#[test]
fn what_is_not_so_in_a_cluster_is_said_to_be_so() {
    let mut model = played(3);
    let asked = WhyQuestion { cluster: 0, question: Question::Pd };
    send(&mut model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, String::new())));
    assert_eq!(model.shown.panel().why.as_ref().map(|answer| answer.path.is_some()), Some(false));
}

#[test]
fn an_inspector_shows_the_past_as_it_was() {
    let mut model = played(6);
    send(&mut model, Msg::SidePanel(SidePanelMsg::Open(Tab::Store)));
    send(&mut model, Msg::Select(Some(EntityRef::Store(sim::StoreId(6)))));
    let shown = |model: &Model| format!("{:?}", model.shown.panel().inspector.blocks);
    assert!(shown(&model).contains("\"running\""), "{}", shown(&model));
    let then = model.runs.frame.at;
    send(&mut model, TICK);
    type_line(&mut model, "stop store 6");
    send(&mut model, TICK);
    assert!(shown(&model).contains("\"stopped\""), "{}", shown(&model));
    send(&mut model, Msg::Seek(SeekTarget::Moment(then)));
    assert!(model.wants_frames() && model.shown.panel().inspector.at != then, "it is on its way");
    for _ in 0..100 {
        frame(&mut model);
    }
    assert!(!model.wants_frames());
    assert_eq!((model.runs.frame.at, model.shown.panel().inspector.at), (then, then));
    assert!(shown(&model).contains("\"running\""), "{}", shown(&model));
    let past = model.runs.past_replay.ready_run().expect("it is there");
    for (member, view) in past.clusters().iter().zip(&model.runs.frame.clusters) {
        assert_eq!(member.cluster.fingerprint(), view.fingerprint, "the past is the recorded one");
    }
    send(&mut model, Msg::Seek(SeekTarget::Newest));
    assert_eq!(model.shown.panel().inspector.at, model.runs.run().now());
}

mod after_story;
mod class_settings;
mod classroom;
mod compat;
#[path = "../../../tests/src/manifest.rs"]
#[allow(dead_code, unreachable_pub, reason = "other packages share this file")]
mod manifest;
mod storage_migration;
mod course_tab;
mod students;
mod one_verdict;
mod own_cluster_drills;
mod own_lessons;
mod editor;
mod editor_notes;
mod exercise;
mod exploring;
mod fading;
mod focus;
mod free_play;
mod game_day;
mod gone;
mod guide;
mod hunt;
mod lightness;
mod introduction;
mod lesson_guidance;
mod limits;
mod linked_view;
mod luck;
mod overlays;
mod panels;
mod platform;
mod readiness;
mod refused;
mod reload;
mod renamed;
mod replica_stages;
mod screen;
mod sequence;
mod sharing;
mod shortcuts;
mod stored;
mod story_play;
mod suspended;
mod tab;
mod time;
mod tour;
mod told_story;
mod topology;
mod withdrawn;
mod zones;

mod slow {
    use super::*;

    #[test]
    fn the_incident_played_through_leaves_one_cluster_stuck() {
        let mut model = page();
        model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
        send(&mut model, Msg::PlayAll);
        for _ in 0..100_000 {
            if !model.wants_frames() {
                break;
            }
            frame(&mut model);
        }
        assert!(!model.wants_frames(), "it does not end");
        let has_stuck_replica = |cluster| {
            let mut tables = model.runs.cluster_view(cluster).tables.iter();
            tables.any(|table| table.wants_tiflash() && !table.is_tiflash_ready())
        };
        assert_eq!([0, 1].map(has_stuck_replica), [true, false]);
        assert_eq!(model.runs.cluster_view(1).totals.dead_peers, 0);
        assert!(model.runs.current.divergence().is_some());
        let scenario = library::load("tikv-18440").expect("the incident is part of the program");
        let mut run = Run::from_releases(scenario, &[Release::V8_5_2, Release::V8_5_8], None)
            .expect("the library's setups are sound");
        run.run_to_end();
        // With no step left, Play all goes on to the scenario's end.
        send(&mut model, Msg::PlayAll);
        while model.wants_frames() {
            frame(&mut model);
        }
        let expected = run.clusters()[0].cluster.fingerprint();
        assert_eq!(model.runs.cluster_view(0).fingerprint, expected, "frames make no difference");
    }
}
