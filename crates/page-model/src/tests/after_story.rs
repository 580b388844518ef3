//! The end of an incident is free play in all releases, until the visitor opens the exercise.

use course::class::{AcceptedLessons, Assessment, ResultsTable};
use course::files::find_submissions;
use figure::drawing::ControlRole;
use figure::page_parts::action_bar::SUGGESTION_BUTTON;
use scenario::{ExerciseStatus, SavedRun};
use sim::StoreId;
use view::picture::{ClickTarget, Size};
use view::scene::{FailedService, Layer, Scene};

use super::guide::watch;
use super::tab::{MemoryArea, Tab};
use super::time::played_through;
use super::*;
use crate::choices::menu::{MenuItem, MenuMsg};
use crate::choices::story_frame::{StoryFrame, StoryMessage};
use crate::messages::GuideMsg;

/// A short incident, at whose end store 4 runs in both releases.
const INCIDENT: &str = "pd-10350";

fn click_switch(model: &mut Model, stores: &[StoreId], cluster: usize) {
    let target = ClickTarget::Switch(stores.to_vec());
    send(model, ScreenMsg::ClickPicture(target, cluster, None).into());
}

/// For each cluster, whether the store is stopped.
fn stopped(model: &Model, store: u64) -> Vec<bool> {
    let stores =
        model.runs.frame.clusters.iter().filter_map(|view| view.matrix.store(StoreId(store)));
    stores.map(|store| store.is_stopped()).collect()
}

fn note(model: &Model) -> Option<&str> {
    Some(&model.choices.overlays.menu.as_ref()?.note.as_ref()?.text)
}

fn open_exercise(model: &mut Model) {
    send(model, Msg::Exercise(ExerciseMsg::Open));
    replay(model);
}

fn let_time_pass(model: &mut Model, duration_ms: u64) {
    let end = model.runs.run().now().after(duration_ms);
    model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
    watch(model, |model| model.runs.frame.at >= end);
}

fn filled_label(model: &Model) -> Option<String> {
    Some(model.shown.filled_button(model.state())?.label)
}

fn click_filled_button(model: &mut Model) {
    send(model, Msg::Guide(GuideMsg::ClickButton(SUGGESTION_BUTTON.into(), None)));
}

#[test]
fn the_filled_button_takes_a_failure_back_and_never_returns_to_the_exercise() {
    for (failure, label) in [
        ("stop store 4", "Start TiKV 4"),
        ("cut 4 1,5", "Restore the cut links"),
        ("stop pd", "Start PD"),
    ] {
        let mut model = played_through(INCIDENT);
        // Without a suggestion, the button opens the exercise.
        assert!(model.state().can_open_exercise() && filled_label(&model).is_none());

        type_line(&mut model, failure);
        assert_eq!(filled_label(&model).as_deref(), Some(label));

        click_filled_button(&mut model);
        let taken_back = model.runs.run().issued().last().expect("it was clicked");
        assert!(taken_back.outcomes.iter().all(Option::is_some), "{failure}");
        assert!(filled_label(&model).is_some_and(|next| next != label), "{failure}");
        assert!(model.state().can_open_exercise(), "the panel still offers it");
    }
}

#[test]
fn a_failure_of_writes_is_the_large_value_until_its_repair_begins() {
    let mut model = played_through(INCIDENT);
    let incidents_value = model.shown.focus().scene.measure;
    let failed_service = |model: &Model| model.shown.focus().scene.failed_service;

    type_line(&mut model, "stop store 1");
    assert_eq!(failed_service(&model), None, "an election is no lasting failure");
    type_line(&mut model, "stop store 5");
    assert_eq!(failed_service(&model), Some(FailedService::WritesToRegion));
    let region = model.shown.focus().scene.region().expect("the last step enlarges a Region");

    type_line(&mut model, "start store 1,5");
    model.runs.playback.clock.speed_index = clock::AUTO_SPEED;
    watch(&mut model, |model| {
        assert_eq!(model.shown.focus().scene.measure, incidents_value);
        let mut views = model.runs.frame.clusters.iter();
        views.all(|view| view.do_writes_work(view.matrix.row(region).expect("the Region exists")))
    });
}

#[test]
fn a_repair_is_recognized_without_the_exercise_and_only_once() {
    let is_told = |model: &Model| model.shown.narration().headline.contains("is repaired");
    let mut model = played_through("cache-masks-the-change");
    model.runs.playback.clock.speed_index = clock::AUTO_SPEED;

    // That ends the store's lookups too, but leaves it stopped.
    type_line(&mut model, "stop store 1,2,3");
    let_time_pass(&mut model, 5_000);
    assert_eq!(model.runs.current.repair().repaired_at(model.runs.frame.at), None);

    type_line(&mut model, "start store 1,2,3");
    watch(&mut model, is_told);
    assert_eq!(model.shown.narration().headline, "The incident is repaired in 8.5.2.");
    assert_eq!(model.runs.run().record().exercise, Some(ExerciseStatus::Closed));

    send(&mut model, TICK);
    type_line(&mut model, "delay 1 2 5ms");
    assert!(!is_told(&model), "the next action has its own episode");
}

#[test]
fn a_step_shows_both_releases_once_they_have_diverged_in_a_changed_run() {
    let mut model = page();
    send(&mut model, Msg::OpenScenario("pd-5044".into()));
    model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
    for line in ["", "", "stop store 5"] {
        type_line(&mut model, line);
        send(&mut model, Msg::PlayStep(None));
        watch(&mut model, |model| !model.wants_frames());
    }

    assert!(model.runs.current.divergence().is_some());
    assert_eq!(model.shown.focus().panels, [0, 1]);
}

#[test]
fn a_release_follows_a_switch_only_from_the_same_state() {
    let mut model = page();
    send(&mut model, Msg::Clusters(ClusterMsg::Copy(0)));
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    type_line(&mut model, "stop store 6");
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::All)));

    click_switch(&mut model, &[StoreId(6)], 2);

    assert_eq!(stopped(&model, 6), [true; 3]);
    let outcomes =
        model.runs.run().issued().iter().skip(1).map(|issued| issued.outcomes[1].is_some());
    assert_eq!(outcomes.collect::<Vec<_>>(), [false, false], "B is not told to stop it again");
    assert_eq!(note(&model), None);
}

#[test]
fn a_click_on_a_release_that_gets_no_commands_does_nothing_and_says_why() {
    let mut model = played_through(INCIDENT);
    open_exercise(&mut model);
    click_switch(&mut model, &[StoreId(4)], 1);
    assert_eq!(note(&model), Some("The exercise is to repair 8.5.8, so commands go only there."));

    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    let store = ClickTarget::Entity(EntityRef::Store(StoreId(4)));
    send(&mut model, ScreenMsg::ClickPicture(store, 0, None).into());
    let items = &model.choices.overlays.menu.as_ref().expect("the store has a menu").items;
    let action = items
        .iter()
        .position(|item| matches!(item, MenuItem::Quick(_)) && item.disabled_reason().is_none());
    send(&mut model, MenuMsg::Choose(action).into());
    assert!(note(&model).is_some_and(|note| note.starts_with("Commands go only to master.")));

    assert!(model.runs.run().issued().iter().all(|issued| issued.origin.step().is_some()));
    assert_eq!(model.state().target_clusters(), ClusterTarget::One(1));
}

#[test]
fn the_exercise_begins_without_what_was_done_in_free_play() {
    let mut model = played_through(INCIDENT);
    click_switch(&mut model, &[StoreId(4)], 0);
    assert_eq!(model.state().attempt(), None);

    open_exercise(&mut model);
    let attempt = model.state().attempt().expect("the exercise is open");
    assert_eq!((attempt.command_count, attempt.harms), (0, Vec::new()));

    let earlier = model.choices.earlier_run.expect("free play is kept");
    send(&mut model, Msg::Branch(BranchMsg::Switch(earlier)));
    replay(&mut model);
    assert_eq!((stopped(&model, 4), model.state().attempt()), (vec![true, true], None));
}

#[test]
fn commands_for_one_release_stay_there_and_do_not_reach_the_exercise() {
    let mut model = played_through(INCIDENT);
    click_switch(&mut model, &[StoreId(4)], 0);
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(0))));
    send(&mut model, Msg::Guide(GuideMsg::ClickButton(SUGGESTION_BUTTON.into(), None)));
    assert_eq!(stopped(&model, 4), [false, true]);
    assert_ne!(filled_label(&model).as_deref(), Some("Start TiKV 4"), "that is the other's store");

    let mut model = played_through(INCIDENT);
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    click_switch(&mut model, &[StoreId(4)], 1);
    open_exercise(&mut model);
    assert_eq!(stopped(&model, 4), [false, false]);
}

#[test]
fn a_cure_opens_the_exercise_and_going_back_into_the_story_closes_it() {
    let mut model = played_through(INCIDENT);
    let cure = model.runs.run().scenario().steps.iter().position(|step| step.optional);
    send(&mut model, Msg::PlayStep(cure));
    replay(&mut model);
    assert!(model.state().has_exercise_in_panel());

    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(1_000))));
    type_line(&mut model, "stop store 4");
    replay(&mut model);
    assert_eq!(model.runs.run().record().exercise, Some(ExerciseStatus::Closed));
}

#[test]
fn links_and_files_say_whether_the_exercise_is_open() {
    let mut free_play = played_through(INCIDENT);
    type_line(&mut free_play, "stop store 4");
    let mut untouched_exercise = played_through(INCIDENT);
    open_exercise(&mut untouched_exercise);

    for (model, is_open) in [(free_play, false), (untouched_exercise, true)] {
        let saved = model.runs.saved_run();
        let link = saved.share_link(model.runs.run()).expect("it is short");
        assert!(link.starts_with("v5."), "{link}");
        for text in [link, saved.to_file()] {
            let mut tab = Tab::new(&MemoryArea::default());
            tab.paste(&text);
            assert_eq!(tab.model.state().has_exercise_in_panel(), is_open);
            assert_eq!(tab.model.choices.share.run_notices, []);
        }
    }
}

#[test]
fn the_link_of_an_untouched_incident_counts_as_handed_out() {
    let link = format!("https://example.org/lab/#{}", page().runs.saved_run().to_link());
    let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(Vec::new()));

    table.add(&find_submissions(&link)[0]);

    assert_eq!(table.rows()[0].result, Assessment::Handout);
}

#[test]
fn a_reload_keeps_the_exercise_open_with_its_hints() {
    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste(&played_through(INCIDENT).runs.saved_run().to_file());
    tab.send(Msg::Exercise(ExerciseMsg::Open));
    assert!(tab.reloaded().model.state().has_exercise_in_panel());

    let effects = tab.model.update(Msg::Exercise(ExerciseMsg::Hint)).effects;
    let Some(Effect::PersistValue(StoredValue::ExerciseHelp, help)) = effects.last() else {
        panic!("the hint is not stored: {effects:?}");
    };
    let mut reloaded = page();
    reloaded.choices.classroom.stored.help.clone_from(help);
    let reloaded = reloaded.with_restored_runs(&tab.download(), PreviousExit::Left);
    assert_eq!(reloaded.choices.exercise.hints_shown, 1);

    let number = tab.model.runs.current.number;
    tab.send(Msg::OpenScenario("pd-9624".into()));
    assert_eq!(tab.model.choices.exercise.hints_shown, 0);
    tab.switch(number);
    assert_eq!(
        tab.model.choices.exercise.hints_shown, 1,
        "another scenario does not cost them either"
    );
}

#[test]
fn a_story_that_the_reader_takes_over_is_free_play_also_in_the_lab() {
    let address = played_through(INCIDENT).runs.saved_run().to_query().expect("it only has steps");
    let mut model = page();
    (model.choices.mode, model.choices.screen.story_frame) =
        (LayoutMode::Embed, Some(StoryFrame::default()));
    let open = StoryMessage::Open { query: address, fragment: String::new() };
    for message in [open, StoryMessage::Live { touched: Vec::new() }] {
        send(&mut model, ScreenMsg::FromStory(message).into());
        replay(&mut model);
    }
    let scene = model.shown.focus().scene.clone();

    click_switch(&mut model, &[StoreId(4)], 1);

    assert_eq!((stopped(&model, 4), &model.shown.focus().scene), (vec![true, true], &scene));
    let in_lab = SavedRun::from_link(&model.runs.saved_run().to_link()).expect("it opens");
    assert_eq!(in_lab.record.exercise, Some(ExerciseStatus::Closed));
}

mod slow {
    use super::*;

    /// The switches in the picture: the index of each one's cluster, and its stores.
    fn switches(model: &mut Model) -> Vec<(usize, Vec<StoreId>)> {
        send(model, ScreenMsg::Resized(Size::new(1000, 520)).into());
        let mut switches = Vec::new();
        for control in model.draw_scene(16.0, false).drawing.controls.iter() {
            if let (ControlRole::Switch(_), ClickTarget::Switch(stores)) =
                (control.role, &control.target)
            {
                switches.push((control.cluster, stores.clone()));
            }
        }
        switches
    }

    /// Clicks a switch, and checks in which clusters its first store has flipped.
    fn check_click(model: &mut Model, stores: &[StoreId], clicked: usize, place: &str) {
        let state_in = |model: &Model, cluster: usize| {
            let store = model.runs.cluster_view(cluster).matrix.store(stores[0])?;
            Some((store.is_stopped(), store.can_start_with_data()))
        };
        let before = [0, 1].map(|cluster| state_in(model, cluster));
        let (was_stopped, can_start) = before[clicked].expect("the clicked store is there");
        let request_count = model.runs.run().issued().len();

        click_switch(model, stores, clicked);

        let [issued] = &model.runs.run().issued()[request_count..] else {
            panic!("{place}: a click is one command");
        };
        // A Tombstone gets the command, too, but PD does not let it register.
        let can_flip = !was_stopped || can_start;
        for cluster in 0..2 {
            let follows = before[cluster] == before[clicked];
            assert_eq!(issued.outcomes[cluster].is_some(), follows, "{place}");
            if !follows {
                assert_eq!(state_in(model, cluster), before[cluster], "{place}");
            } else if can_flip {
                let is_stopped = state_in(model, cluster).map(|(is_stopped, _)| is_stopped);
                assert_eq!(is_stopped, Some(!was_stopped), "{place}");
            }
        }
    }

    #[test]
    fn at_the_end_of_every_incident_each_switch_flips_its_store_and_nothing_else_changes() {
        for id in library::incident_ids() {
            let mut model = played_through(id);
            let scene = model.shown.focus().scene.clone();
            let switches = switches(&mut model);
            for cluster in 0..2 {
                assert!(switches.iter().any(|(own, _)| *own == cluster), "{id}: {switches:?}");
            }

            // The second click puts the store back for the next switch.
            for (cluster, stores) in switches.iter().flat_map(|switch| [switch; 2]) {
                let place = format!("{id}: {stores:?} in cluster {cluster}");
                check_click(&mut model, stores, *cluster, &place);

                assert!(!model.state().shows_exercise(), "{place}");
                let mut shown =
                    Scene { compares_releases: true, ..model.shown.focus().scene.clone() };
                // Only a failure of writes or queries replaces the large value.
                if shown.failed_service.take().is_some() {
                    shown.measure = scene.measure;
                }
                assert_eq!(shown, scene, "{place}");
                assert_eq!(model.shown.focus().panels, [0, 1], "{place}");
            }
        }
    }

    #[test]
    fn the_end_of_every_incident_has_a_decision_on_both_sides_and_shows_what_differs() {
        for id in library::incident_ids() {
            let mut model = played_through(id);
            send(&mut model, ScreenMsg::Resized(Size::new(932, 474)).into());
            model.draw_scene(16.0, false);

            let panels = &model.shown.picture().picture().expect("it has a size").panels;
            assert_eq!(panels.len(), 2, "{id}");
            for panel in panels {
                assert!(!panel.decisions.is_empty(), "{id}");
                // There, only the outcome of the recovery differs.
                assert_eq!(panel.shows_differences(), id != "tikv-12644", "{id}");
            }
        }
    }

    #[test]
    fn only_a_fault_that_begins_after_the_story_opens_a_layer() {
        let mut model = played_through("tikv-18440");
        let scene = model.shown.focus().scene.clone();
        assert!(model.runs.cluster_view(0).matrix.refused_lookups().next().is_some());

        type_line(&mut model, "stop store 5");
        let_time_pass(&mut model, 60_000);
        assert_eq!(model.shown.focus().scene, scene);

        type_line(&mut model, "fill disk of 6");
        let_time_pass(&mut model, 30_000);
        let layers = scene.layers.with(Layer::Disks, true);
        // The full disk also stops the writes, so they become the large value.
        let failed = FailedService::Writes;
        let (failed_service, measure) = (Some(failed), Some(failed.measure()));
        assert_eq!(model.shown.focus().scene, Scene { layers, failed_service, measure, ..scene });
    }
}
