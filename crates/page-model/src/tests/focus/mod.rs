//! Each part of the screen follows the focus. These tests hold the words of single screens, and
//! `random` holds the data of seeded plays.

mod places;
mod random;
mod recomputing;

use std::fmt::Write;

use expect_test::expect_file;
use sim::StoreId;
use view::picture::{Panel, Size};
use view::scene::{Amount, SubjectName, ValueSubject};
use view::state::timeline::MarkerKind;

use super::time::played_through;
use super::*;
use crate::messages::GuideMsg;
use crate::runs::landmark::ClusterEvent;

fn lab(id: &str) -> Model {
    let scenario = library::load(id).expect("it is in the library");
    let releases: Vec<_> = scenario.releases.into_iter().collect();
    let mut model = Model::new(scenario, &releases);
    model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
    replay(&mut model);
    model
}

/// Enters lines that are separated by semicolons, and lets each `wait` end.
fn enter(model: &mut Model, lines: &str) {
    for line in lines.split("; ") {
        type_line(model, line);
        while line.starts_with("wait") && model.has_work() {
            frame(model);
        }
    }
}

fn panels(model: &mut Model) -> Vec<Panel> {
    send(model, ScreenMsg::Resized(Size::new(1000, 520)).into());
    model.draw_scene(16.0, false);
    model.shown.picture().picture().expect("it has a size").panels.clone()
}

fn amounts(model: &mut Model) -> Vec<Amount> {
    panels(model).iter().filter_map(|panel| Some(panel.measurement?.amount)).collect()
}

fn ask(model: &mut Model, question: Question) {
    let asked = WhyQuestion { cluster: 0, question };
    send(model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, String::new())));
}

fn why_state(model: &Model) -> String {
    let answer = model.shown.panel().why.as_ref().expect("Why? is open");
    answer.summary.as_ref().expect("an event answers it").state.clone()
}

#[test]
fn the_large_value_names_its_table_and_links_to_it_from_another_one() {
    let mut model = lab(library::PLAYGROUND);
    enter(&mut model, "stop store 1,2,502; wait 30s");
    enter(&mut model, "pd-ctl unsafe remove-failed-stores 1,2,502; wait 3m");
    enter(&mut model, "ALTER TABLE shop.orders SET TIFLASH REPLICA 1");
    enter(&mut model, "ALTER TABLE shop.stock SET TIFLASH REPLICA 1; wait 2m");
    for (shown, link) in [(30, Some(RegionId(60))), (60, None)] {
        send(&mut model, Msg::Guide(GuideMsg::ShowRegion(RegionId(shown))));
        assert_eq!(amounts(&mut model), [Amount::Percent(0), Amount::Percent(100)]);
        let name = Some(SubjectName::Table("stock".into()));
        assert_eq!(panels(&mut model)[0].value_subject, ValueSubject { name, link });
    }
}

#[test]
fn different_commands_are_no_comparison_of_releases() {
    let mut model = lab(library::PLAYGROUND);
    let stopped_at = model.runs.run().now();
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    enter(&mut model, "stop store 1; wait 1m");

    assert_eq!(model.runs.current.diverged_at(), Some(stopped_at));
    assert_eq!(amounts(&mut model), []);
    let roles: Vec<_> =
        panels(&mut model).into_iter().filter_map(|panel| Some(panel.heading?.role)).collect();
    assert_eq!(roles, ["got different commands"; 2]);

    send(&mut model, Msg::Seek(SeekTarget::Divergence));
    assert_eq!(model.shown.narration().headline, "You ran different commands in the clusters.");
}

#[test]
fn why_stays_true_while_time_passes_and_dates_an_earlier_event() {
    let mut model = lab(library::PLAYGROUND);
    enter(&mut model, "wait 1s; stop store 1; wait 1s");
    ask(&mut model, Question::Leader(RegionId(60)));
    assert_eq!(why_state(&model), "Region 60 has lost its leader.");
    enter(&mut model, "wait 1m");
    assert!(why_state(&model).ends_with("was elected to lead Region 60."), "{}", why_state(&model));

    let stop =
        Question::Process(StoreId(1)).answer(model.runs.events_so_far(0)).expect("it stopped");
    ask(&mut model, Question::Event(stop));
    assert!(why_state(&model).starts_with("At 00:"), "{}", why_state(&model));

    send(&mut model, Msg::Seek(SeekTarget::Event(ClusterEvent { cluster: 0, id: stop })));
    assert_eq!(model.shown.narration().headline, "TiKV 1 stopped.");
    assert_eq!(model.shown.focus().inspected.store, Some(StoreId(1)));
}

#[test]
fn the_past_is_not_the_welcome_screen_and_the_filled_button_leads_back() {
    let mut model = lab(library::PLAYGROUND);
    let welcome = model.shown.narration().headline.clone();
    let start = model.runs.run().now();
    enter(&mut model, "wait 5s; stop store 1; wait 5s");

    send(&mut model, Msg::Seek(SeekTarget::Moment(start)));
    assert_ne!(model.shown.narration().headline, welcome);
    assert_eq!(
        model.shown.filled_button(model.state()).expect("there is a way on").label,
        "Back to the end"
    );
    send(&mut model, Msg::Guide(GuideMsg::ClickButton("suggestion".into(), None)));
    assert_eq!(model.shown.focus().moment, model.runs.run().now());
}

#[test]
fn an_action_takes_over_from_a_selected_step_and_starts_the_clock() {
    let mut model = lab("pd-10350");
    send(&mut model, Msg::PlayStep(None));
    while model.has_work() {
        frame(&mut model);
    }
    send(&mut model, Msg::PlayStep(Some(0)));
    assert!(model.shown.focus().headline_step().is_some());

    type_line(&mut model, "stop store 1");
    assert_eq!(model.shown.focus().landmark, None);
    assert!(model.runs.playback.clock.is_playing());
}

#[test]
fn the_incident_ends_with_its_last_step_and_diverges_in_one_region_of_both_releases() {
    let mut model = played_through("tikv-18440");
    assert_eq!(Some(model.shown.focus().moment), model.runs.run().story_end());
    assert!(model.shown.narration().headline.starts_with("Half an hour later"));

    send(&mut model, Msg::Seek(SeekTarget::Divergence));
    assert_eq!(
        model.shown.narration().headline,
        "The releases diverge: 8.5.2 keeps 2 dead learners as members."
    );
    assert!(model.shown.narration().sentence.ends_with("began at 02:05 and is shown at 02:23."));
    let markers = model.runs.current.timeline().markers().iter();
    let marked = markers.filter(|marker| marker.kind == MarkerKind::Divergence);
    assert_eq!(marked.map(|marker| marker.at.0 / 1_000).collect::<Vec<_>>(), [125]);
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(52894)));
    let differing = crate::runs::comparison::differing_regions(&model.runs.frame);
    assert!(differing.contains(&RegionId(52894)));
    assert_eq!(amounts(&mut model), [Amount::DeadLearners(2), Amount::DeadLearners(0)]);

    send(&mut model, Msg::SidePanel(SidePanelMsg::OpenWhy));
    while model.has_work() {
        frame(&mut model);
    }
    let answer = model.shown.panel().why.clone().expect("Why? is open");
    let advice =
        model.runs.advice.fix().and_then(|fix| fix.advice.as_ref()).expect("it can be cured");
    assert_eq!((&answer.clusters[..], advice.len()), (&[0][..], 1), "8.5.8 needs no advice");

    send(&mut model, Msg::SidePanel(SidePanelMsg::CloseWhy));
    send(&mut model, Msg::Seek(SeekTarget::Newest));
    enter(&mut model, "wait 1m");
    assert_eq!(model.shown.focus().landmark, None, "the step's half hour is over");
}

#[test]
fn a_selected_step_shows_its_own_end_and_not_an_older_view() {
    let mut model = played_through("cache-masks-the-change");
    for (step, last_moment) in [(0, 19_399), (1, 20_000)] {
        send(&mut model, Msg::PlayStep(Some(step)));
        assert_eq!(model.runs.frame.at, Millis(last_moment));
    }
}

#[test]
fn a_step_of_a_changed_run_leaves_the_headline_to_the_narrator_and_names_its_refused_command() {
    let mut model = lab("cache-masks-the-change");
    enter(&mut model, "stop store 1; wait 1s");
    send(&mut model, Msg::PlayStep(None));
    while model.has_work() {
        frame(&mut model);
    }

    assert_eq!(model.shown.focus().landmark, None);
    let note = model.shown.narration().altered_step_note.as_ref().expect("the run was changed");
    assert!(note.ends_with("`stop store 1` was refused."), "{note}");
}

#[test]
fn a_command_in_the_events_names_the_release_that_refused_it() {
    let mut model = lab("pd-10350");
    enter(&mut model, "wait 30s; pd-ctl store delete 4; wait 1s");
    send(&mut model, Msg::SidePanel(SidePanelMsg::Open(Tab::Story)));
    let rows = &model.shown.panel().events;
    assert!(rows.iter().any(|row| row.text.ends_with("delete 4 (refused in master)")), "{rows:?}");
}

#[test]
fn the_console_says_that_a_command_did_not_wait() {
    let mut model = lab(library::PLAYGROUND);
    type_line(&mut model, "wait 1m");
    type_line(&mut model, "stop store 1");
    assert!(
        model
            .choices
            .console
            .entries
            .iter()
            .any(|entry| entry.text.starts_with("This wait had not"))
    );
}

#[test]
fn an_exercise_in_prevention_opens_before_the_failure() {
    let mut model = played_through("pd-5044");
    let start = model.state().exercise_start();
    send(&mut model, Msg::Exercise(ExerciseMsg::Open));
    replay(&mut model);
    assert_eq!(Some(model.shown.focus().moment), start);
}

mod slow {
    use super::*;

    #[test]
    fn the_divergence_of_each_incident_reads_as_recorded() {
        let mut transcript = String::new();
        for id in library::incident_ids() {
            let mut model = played_through(id);
            assert!(model.runs.run().divergence().is_some(), "{id}: its releases do not differ");
            send(&mut model, Msg::Seek(SeekTarget::Divergence));
            let amounts = amounts(&mut model);
            let focus = model.shown.focus();
            let narration = model.shown.narration();
            let lines = [
                format!("{id}: {:?} at {} s", focus.scene.zoom, focus.moment.0 / 1_000),
                narration.headline.clone(),
                narration.sentence.clone(),
                format!("{:?}: {amounts:?}", focus.scene.measure),
            ];
            writeln!(transcript, "{}", lines.join("\n  ")).expect("a string takes any text");
        }
        expect_file!["divergences.txt"].assert_eq(&transcript);
    }

    #[test]
    fn why_calls_its_answer_the_same_in_both_releases_only_if_the_headline_is() {
        let mut model = played_through("tikv-18440");
        send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(0))));
        enter(&mut model, "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 0");
        for _ in 0..20 {
            enter(&mut model, "wait 5s");
            send(&mut model, Msg::SidePanel(SidePanelMsg::AskNarrator));
            let answer = model.shown.panel().why.as_ref().expect("Why? is open");
            assert_eq!(answer.clusters, [0], "{:?}", answer.narrated);
        }

        let mut model = lab(library::PLAYGROUND);
        enter(&mut model, "stop store 503; wait 30s");
        send(&mut model, Msg::SidePanel(SidePanelMsg::AskNarrator));
        assert_eq!(model.shown.panel().why.as_ref().expect("Why? is open").clusters, [0, 1]);
    }
}
