//! A link shows what its sender saw, and a link or a reload keeps an action that was waiting.

use scenario::{HandIn, OpenedRun, Problem};
use view::scene::{Layer, Layers, ZoomLevel};

use super::guide::watch;
use super::tab::MemoryArea;
use super::tour::{click, front_page};
use super::*;
use crate::choices::action::InputSubmission;
use crate::choices::drawer::{DrawerMsg, DrawerTab};
use crate::choices::menu::{MenuAnchor, MenuItem};
use crate::choices::tab_view::TabView;
use crate::choices::tour::TourMsg;
use crate::choices::viewing::ViewMsg;

pub(super) fn link_of(model: &mut Model) -> String {
    send(model, Msg::Share(ShareMsg::Show));
    send(model, Msg::Share(ShareMsg::Closed));
    model.choices.share.link.clone()
}

pub(super) fn open(link: &str) -> Model {
    let fragment = link.rsplit('#').next().expect("it has a fragment").to_owned();
    let mut model = front_page();
    send(&mut model, Msg::Address(AddressMsg::Open(Address { fragment, ..Address::default() })));
    replay(&mut model);
    assert_eq!(model.choices.share.address_error, None);
    model
}

fn reload(model: &mut Model) -> Model {
    let area = MemoryArea::default();
    model.tab_view().expect("no replay is under way").save(&area);
    let mut reloaded =
        front_page().with_restored_runs(&model.runs.journal(&[]), PreviousExit::Left);
    reloaded.restore_view(&TabView::load(&area));
    replay(&mut reloaded);
    reloaded
}

/// The view, its layers and the clusters that it shows.
fn picture(model: &Model) -> (ZoomLevel, Layers, Vec<usize>) {
    let focus = model.shown.focus();
    (focus.scene.zoom, focus.scene.layers, focus.panels.clone())
}

fn assert_link_shows_the_same(sender: &mut Model) {
    send(sender, Msg::SetPlaying(false));
    replay(sender);
    let link = link_of(sender);
    assert!(link.contains("#v6."), "{link}");
    let receiver = open(&link);

    let screen = |model: &Model| {
        let focus = model.shown.focus();
        (picture(model), focus.subject, focus.moment, model.shown.narration().headline.clone())
    };
    assert_eq!(screen(&receiver), screen(sender));
}

/// The tour at its contrast, followed by an action of the visitor.
fn after_own_action() -> Model {
    let mut model = front_page();
    for _ in 0..3 {
        click(&mut model);
    }
    type_line(&mut model, "stop store 503");
    let end = model.runs.run().now().after(30_000);
    watch(&mut model, |model| model.runs.frame.at >= end);
    model
}

/// The front page just after a click on an action whose last command has to wait.
fn with_waiting_action() -> Model {
    let mut model = front_page();
    let requests = ["stop store 1", "wait 30s", "start store 1"]
        .map(|line| scenario::parse(line).expect(line));
    let place = MenuAnchor::default();
    let click = InputSubmission::Click { requests: requests.into(), only: Vec::new(), place };
    for effect in model.submit(click).effects {
        if let Effect::Send(msg) = effect {
            send(&mut model, msg);
        }
    }
    assert!(model.choices.action.is_pending());
    model
}

fn inputs_after_action(mut model: Model) -> Vec<scenario::RecordedInput> {
    send(&mut model, Msg::SetPlaying(true));
    watch(&mut model, |model| !model.choices.action.is_pending());
    model.runs.run().record().inputs.clone()
}

#[test]
fn a_link_to_the_first_difference_shows_both_releases_and_keeps_compare() {
    let mut sender = after_own_action();

    send(&mut sender, Msg::Seek(SeekTarget::Divergence));

    assert_eq!(sender.shown.focus().panels, [0, 1]);
    assert!(sender.state().is_on_tour() && sender.state().offers_comparison());
    assert_link_shows_the_same(&mut sender);
}

#[test]
fn a_link_opens_in_each_view_with_its_layers() {
    let mut sender = front_page();
    click(&mut sender);
    for msg in [
        ViewMsg::KeyRanges,
        ViewMsg::WholeCluster,
        ViewMsg::ToggleLayer(Layer::Disks),
        ViewMsg::ToggleLayer(Layer::Messages),
        ViewMsg::ToggleBoth,
        ViewMsg::OneRegion,
    ] {
        let before = picture(&sender);

        send(&mut sender, msg.into());

        assert_link_shows_the_same(&mut sender);
        assert_ne!(picture(&sender), before);
    }
}

#[test]
fn a_link_keeps_the_visited_event_and_the_selection() {
    let mut sender = after_own_action();
    let events = sender.runs.current.events(1);
    let is_stop = |event: &sim::Event| matches!(event.kind, sim::EventKind::StoreStopped(..));
    let id = sim::EventId(events.iter().rposition(is_stop).expect("a store has stopped") as u64);

    send(&mut sender, Msg::Seek(SeekTarget::Event(ClusterEvent { cluster: 1, id })));
    assert_link_shows_the_same(&mut sender);

    send(&mut sender, Msg::Select(Some(EntityRef::Store(sim::StoreId(5)))));
    assert_link_shows_the_same(&mut sender);
}

/// How many frames a replay takes depends on the machine, so its end must not depend on that.
#[test]
fn a_link_is_drawn_and_saved_after_a_replay_of_one_frame_or_of_several() {
    for earlier_frame_count in [0, 2] {
        let mut model = page();
        for _ in 0..5 {
            send(&mut model, TICK);
        }
        let fragment = link_of(&mut model).replace('#', "");
        send(&mut model, TICK);
        let address = Address { fragment, ..Address::default() };
        send(&mut model, Msg::Address(AddressMsg::Fragment(address)));

        for _ in 0..earlier_frame_count {
            model.work_slice();
            model.end_frame();
        }
        assert!(model.is_replaying());
        let update = finish_frame(&mut model);

        assert_eq!(model.runs.shown_at(), Millis(5_000));
        assert!(update.redraw, "after {earlier_frame_count} frames");
        let is_saved = update.effects.iter().any(|effect| matches!(effect, Effect::PersistRuns(_)));
        assert!(is_saved, "after {earlier_frame_count} frames");
    }
}

#[test]
fn a_link_into_the_tour_leaves_the_later_pictures_to_the_tour() {
    let mut sender = front_page();
    click(&mut sender);

    let receiver = open(&link_of(&mut sender));

    assert_eq!(receiver.choices.viewing, sender.choices.viewing);
}

#[test]
fn a_view_that_the_run_lacks_costs_only_itself() {
    let mut sender = front_page();
    click(&mut sender);
    let saved = sender.runs.saved_run();
    for line in [
        "open 999999",
        "open ranges 999999 from -5",
        "open 60 in some later way",
        "cluster 9",
        "select peer:999999:999",
        "select store:999",
        "select table:999",
        "step 99",
        "step 0",
        "event 7 1 at 0",
        "event 0 99999999 at 0",
        "divergence",
    ] {
        let view = vec![line.to_owned(), "with disks".to_owned()];
        let screen = scenario::SavedScreen { view, waiting: Vec::new() };

        let mut receiver = open(&screen.to_link(&saved, sender.runs.run()).expect(line));
        send(&mut receiver, ScreenMsg::ToggleLab.into());
        receiver.draw_scene(0.0, false);

        let scene = &receiver.shown.focus().scene;
        assert!(scene.layers.has(Layer::Disks) || scene.zoom.is_key_ranges(), "{line}");
        assert_eq!(receiver.runs.playback.visited, None, "{line}");
    }
}

#[test]
fn the_parameter_open_of_a_frame_wins_over_the_view_of_its_link() {
    let mut sender = front_page();
    click(&mut sender);
    send(&mut sender, ViewMsg::WholeCluster.into());
    let fragment = link_of(&mut sender).replace('#', "");

    let mut frame = front_page();
    send(&mut frame, Msg::Address(AddressMsg::Open(Address { fragment, ..Address::default() })));
    frame.apply_embedding_choices(0, "60");
    replay(&mut frame);

    assert_eq!(frame.shown.focus().scene.zoom, ZoomLevel::Region(RegionId(60)));
}

#[test]
fn a_link_and_a_reload_finish_a_waiting_action_at_the_same_moment() {
    let mut sender = with_waiting_action();
    let receiver = open(&link_of(&mut sender));
    let reloaded = reload(&mut sender);
    let recorded_count = sender.runs.run().record().inputs.len();

    let expected = inputs_after_action(sender);

    assert_eq!(expected.len(), recorded_count + 1);
    assert_eq!(inputs_after_action(receiver), expected);
    assert_eq!(inputs_after_action(reloaded), expected);
}

#[test]
fn an_answer_carries_no_waiting_action() {
    let model = with_waiting_action();
    let file = model.saved_screen().to_file(&model.runs.saved_run());
    let waiting = |text: &str| OpenedRun::from_file("run", text).expect(text).screen.waiting.len();
    let hand_in = HandIn { student: "Student".to_owned(), ..HandIn::default() };

    assert_eq!(waiting(&file), 1);
    assert_eq!(waiting(&format!("{file}{hand_in}")), 0);
    assert_eq!(waiting(&hand_in.to_file(&model.runs.saved_run())), 0);
}

#[test]
fn a_waiting_command_for_a_missing_cluster_is_refused() {
    let file = front_page().runs.saved_run().to_file();
    let open_with = |line: &str| OpenedRun::from_file("run", &format!("{file}    {line}\n"));
    let refusal = |line: &str| {
        let error = open_with(line).expect_err(line).error;
        assert_eq!(error.line, file.lines().count() + 1, "{line}");
        error.problem
    };

    let accepted = open_with("then in b stop store 1").expect("the run has two clusters");
    assert_eq!(accepted.screen.waiting.len(), 1);
    assert_eq!(refusal("then in c stop store 1"), Problem::NoSuchCluster(2));
    let problem = refusal("then step 2");
    assert!(matches!(&problem, Problem::NoCommand { word, .. } if word == "step"), "{problem}");
}

#[test]
fn a_reload_keeps_the_acts_that_were_seen() {
    let mut model = front_page();
    let acts: Vec<usize> = model.choices.tour.acts().map(|(first, _)| first).collect();
    for &act in &acts {
        model.choices.tour.mark_seen(act);
    }

    let reloaded = reload(&mut model);

    assert!(acts.iter().all(|act| reloaded.choices.tour.has_seen(*act)));
}

#[test]
fn the_lab_offers_compare_on_the_tour_and_the_front_page_does_not() {
    let mut model = front_page();
    assert!(!model.state().offers_comparison());
    send(&mut model, ScreenMsg::ToggleLab.into());
    assert!(model.state().offers_comparison());
}

#[test]
fn the_front_page_leads_to_each_branch_also_after_a_reload() {
    let mut model = front_page();
    let early = model.runs.run().now();
    for _ in 0..3 {
        click(&mut model);
    }
    let tour_end = model.shown.narration().headline.clone();
    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(early.0 - 1))));
    type_line(&mut model, "stop store 5");
    replay(&mut model);
    let own_run = model.runs.current.number;

    let tour_run = model.choices.earlier_run.expect("the way back is offered");
    send(&mut model, Msg::Branch(BranchMsg::Switch(tour_run)));
    replay(&mut model);
    assert_eq!(model.choices.earlier_run, Some(own_run));
    assert!(model.state().branch_rows().iter().any(|row| row.name == tour_end));

    let mut reloaded = reload(&mut model);
    send(&mut reloaded, TourMsg::Leave.into());
    send(&mut reloaded, Msg::Guide(GuideMsg::ClickButton("action:more".to_owned(), None)));
    let menu = reloaded.choices.overlays.menu.expect("More has a menu");
    assert!(menu.items.contains(&MenuItem::Branches("Branches and bookmarks")));
}

#[test]
fn a_link_from_the_lab_opens_the_lab_with_its_instruments() {
    let mut sender = front_page();
    type_line(&mut sender, "stop store 1");
    assert_eq!(open(&link_of(&mut sender)).choices.mode, LayoutMode::Playground);
    send(&mut sender, ScreenMsg::ToggleLab.into());
    send(&mut sender, Msg::SidePanel(SidePanelMsg::Open(Tab::Tables)));
    send(&mut sender, Msg::Drawer(DrawerMsg::Open(DrawerTab::Monitoring)));

    let receiver = open(&link_of(&mut sender));

    assert_eq!(receiver.choices.mode, LayoutMode::Lab);
    assert_eq!(receiver.state().open_tab(), PanelTab::Inspector(Tab::Tables));
    assert_eq!(receiver.choices.drawer.tab, Some(DrawerTab::Monitoring));
}

#[test]
fn a_reload_keeps_the_distance_the_layers_and_the_releases_side_by_side() {
    let picture = |model: &Model| {
        let focus = model.shown.focus();
        (focus.scene.zoom, focus.scene.layers, focus.panels.clone())
    };
    let mut model = front_page();
    type_line(&mut model, "stop store 1");
    frame(&mut model);

    for msg in [ViewMsg::ToggleLayer(Layer::Caches), ViewMsg::ToggleBoth, ViewMsg::Messages] {
        let before = picture(&model);
        send(&mut model, Msg::View(msg.clone()));
        replay(&mut model);

        assert_ne!(picture(&model), before, "{msg:?}");
        assert_eq!(picture(&reload(&mut model)), picture(&model), "{msg:?}");
    }
}
