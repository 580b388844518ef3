//! The screen: its modes, one cluster or two, the cached pictures, early clicks and keys.

use sim::StoreId;
use view::picture::{ClickTarget as Part, KeyRanges, Picture, Size};
use view::scene::{Layer, Scene, ZoomLevel, differing_measure};

use super::*;
use crate::choices::story_frame::AppMessage;
use crate::choices::viewing::ViewMsg;
use crate::messages::keys::{Keystroke, key_msg};
use crate::runs::RunKind;

const REGION: RegionId = RegionId(60);

fn playground(mode: LayoutMode) -> Model {
    let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
    let mut model = Model::new(scenario, &[Release::V8_5_2, Release::V8_5_8]);
    model.choices.mode = mode;
    replay(&mut model);
    resize(&mut model, 1200, 520);
    model
}

fn resize(model: &mut Model, width: u32, height: u32) {
    send(model, ScreenMsg::Resized(Size::new(width, height)).into());
}

fn run_for(model: &mut Model, line: &str, seconds: usize) {
    type_line(model, line);
    (0..seconds).for_each(|_| send(model, TICK));
}

fn touch_region(model: &mut Model) {
    send(model, ScreenMsg::ClickPicture(Part::Entity(EntityRef::Region(REGION)), 0, None).into());
}

fn picture(model: &mut Model) -> Picture {
    model.draw_scene(0.0, false);
    model.shown.picture().picture().expect("the box is measured").clone()
}

#[test]
fn one_cluster_is_shown_until_the_releases_differ() {
    let mut model = playground(LayoutMode::Playground);
    run_for(&mut model, "stop store 1,2,502", 25);
    let before = model.runs.shown_at();
    assert!(matches!(&picture(&mut model).panels[..], [only] if only.heading.is_none()));
    run_for(&mut model, "pd-ctl unsafe remove-failed-stores 1,2,502", 120);
    let panels = picture(&mut model).panels.into_iter();
    let roles: Vec<_> = panels.filter_map(|panel| Some(panel.heading?.role)).collect();
    assert_eq!(roles, ["with the bug", "with the fix"]);

    resize(&mut model, 366, 560);
    assert_eq!(model.shown.focus().panels, [0, 1], "a phone shows both");
    resize(&mut model, 366, 200);
    send(&mut model, ViewMsg::ShowCluster(1).into());
    assert_eq!(model.shown.focus().panels, [1], "a tiny frame shows one at a time");
    send(&mut model, Msg::Seek(SeekTarget::Moment(before)));
    assert!(model.shown.focus().panels == [0] && !model.shown.focus().has_cluster_switch);
    send(&mut model, Msg::SetRelease(0, Release::V8_5_8));
    replay(&mut model);
    send(&mut model, Msg::Seek(SeekTarget::Newest));
    assert!(
        model.shown.focus().panels == [0] && !model.shown.focus().has_cluster_switch,
        "one release never differs"
    );
}

#[test]
fn the_scene_follows_the_events_until_the_visitor_chooses() {
    let mut model = playground(LayoutMode::Playground);
    let has_caches = |model: &Model| model.shown.focus().scene.layers.has(Layer::Caches);
    run_for(&mut model, "stop store 1,2,502", 25);
    run_for(&mut model, "pd-ctl unsafe remove-failed-stores 1,2,502", 120);
    assert!(!has_caches(&model));
    for line in ["pd-recover --from-old-member", "stop pd", "start pd", "restart store 5,503"] {
        run_for(&mut model, line, 20);
    }
    assert!(has_caches(&model), "a lookup fails");
    send(&mut model, ViewMsg::ToggleLayer(Layer::Caches).into());
    run_for(&mut model, "stop store 503", 5);
    assert!(!has_caches(&model), "the visitor's choice holds");
}

#[test]
fn a_change_moves_unless_motion_is_reduced() {
    for has_motion in [true, false] {
        let mut model = playground(LayoutMode::Playground);
        let before = model.draw_scene(16.0, has_motion).drawing;
        type_line(&mut model, "stop store 1");
        let mut frames: Vec<_> =
            (0..60).map(|_| model.draw_scene(16.0, has_motion).drawing).collect();
        frames.dedup();
        assert!(frames.last() != Some(&before) && !model.shown.picture().is_moving());
        assert_eq!(frames.len() > 10, has_motion, "{} frames", frames.len());
    }
}

#[test]
fn clusters_stay_apart_after_a_difference_has_passed() {
    let mut model = playground(LayoutMode::Lab);
    let differs_in_measure = |model: &Model| {
        let views: Vec<_> = model.runs.frame.clusters.iter().collect();
        differing_measure(&views, &Scene::default()).is_some()
    };
    run_for(&mut model, "stop store 1,2,502", 25);
    run_for(&mut model, "pd-ctl unsafe remove-failed-stores 1,2,502", 120);
    assert!(differs_in_measure(&model));

    // Both releases carry out each command, so only their difference can have parted them.
    run_for(&mut model, "DROP TABLE shop.stock", 60);
    let issued = model.runs.run().issued().iter();
    let mut commands = issued.filter(|issued| matches!(issued.request, Request::Command(_)));
    assert!(commands.all(|issued| issued.outcomes[0] == issued.outcomes[1]));
    assert!(!differs_in_measure(&model));
    assert_eq!(model.shown.focus().panels, [0, 1]);
}

#[test]
fn clusters_stay_apart_after_a_command_for_one_of_them() {
    let mut model = playground(LayoutMode::Lab);
    send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    run_for(&mut model, "stop store 503", 1);
    run_for(&mut model, "start store 503", 20);
    assert_eq!(model.shown.focus().panels, [0, 1]);
}

#[test]
fn the_lab_keeps_run_and_picture_and_takes_its_table_with_it() {
    let mut model = playground(LayoutMode::Playground);
    let first = picture(&mut model);
    send(&mut model, ScreenMsg::ToggleLab.into());
    assert!(model.choices.mode == LayoutMode::Lab && first == picture(&mut model));
    send(&mut model, Msg::SetPreference(Preference::RegionDisplay(RegionDisplay::Table)));
    assert_eq!(model.state().region_display(), RegionDisplay::Table);
    send(&mut model, ScreenMsg::ToggleLab.into());
    assert!(first == picture(&mut model));
}

#[test]
fn an_open_region_shows_the_logs_of_an_earlier_moment() {
    let mut model = playground(LayoutMode::Playground);
    touch_region(&mut model);
    send(&mut model, TICK);
    let (at, then) = (model.runs.shown_at(), picture(&mut model));
    (0..5).for_each(|_| send(&mut model, TICK));
    assert!(then != picture(&mut model));
    send(&mut model, Msg::Seek(SeekTarget::Moment(at)));
    picture(&mut model);
    replay(&mut model);
    assert!(then == picture(&mut model));
}

#[test]
fn playing_back_the_past_keeps_the_logs_and_the_inspector_at_the_shown_moment() {
    let mut model = playground(LayoutMode::Lab);
    touch_region(&mut model);
    let start = model.runs.shown_at();
    (0..5).for_each(|_| send(&mut model, TICK));
    send(&mut model, Msg::Seek(SeekTarget::Moment(start)));
    replay(&mut model);

    send(&mut model, Msg::SetSpeed(1));
    send(&mut model, Msg::TogglePlay);
    while model.runs.playback.cursor.is_some_and(|cursor| cursor < start.after(2_500)) {
        frame(&mut model);
        assert!(model.runs.run_at_shown_moment().is_some(), "{:?}", model.runs.shown_at());
    }
    assert!(model.shown.panel().inspector.at > start);
}

#[test]
fn messages_move_only_while_time_passes_and_most_frames_redraw_nothing_else() {
    let mut model = playground(LayoutMode::Playground);
    let still = model.draw_scene(16.0, true);
    assert!(still == model.draw_scene(16.0, true));
    send(&mut model, ScreenMsg::Ready(String::new()).into());
    let (mut redraws, mut dots) = (0, 0);
    for _ in 0..200 {
        let begun = model.update(Msg::Frame(16.0));
        while model.work_slice() {}
        redraws += usize::from(model.end_frame().redraw || begun.redraw);
        dots += model.draw_scene(16.0, true).messages.len();
    }
    assert!(dots > 0 && redraws < 60, "{dots} dots, {redraws} redraws");
    let runs = journal::split(&model.runs.journal(&[]));
    assert_eq!(runs[0].kind(), RunKind::Untouched, "watching saves no run");
}

#[test]
fn early_clicks_are_performed_if_the_author_allows_them() {
    for (actions, is_done) in [("switch,region", true), ("", false)] {
        let mut model = playground(LayoutMode::Embed);
        model.choices.allowed_actions = AllowedActions::parse(actions);
        let clicks = "nonsense switch:77 switch:2 region:60";
        send(&mut model, ScreenMsg::Ready(clicks.into()).into());
        let mut lanes = model.runs.cluster_view(0).matrix.stores.iter();
        assert_eq!(lanes.any(|lane| lane.id == StoreId(2) && lane.is_stopped()), is_done);
        assert!(
            model.shown.focus().scene.region().is_some(),
            "looking changes nothing, and is always allowed"
        );
    }
}

#[test]
fn an_embedded_cluster_has_no_lab_and_escape_leaves_it_last() {
    let mut model = playground(LayoutMode::Embed);
    send(&mut model, ScreenMsg::ToggleLab.into());
    assert_eq!(model.choices.mode, LayoutMode::Embed);
    touch_region(&mut model);
    assert_eq!(model.update(ScreenMsg::Escape.into()).effects, []);
    assert_eq!(
        model.update(ScreenMsg::Escape.into()).effects,
        [Effect::PostToParent(AppMessage::Back)]
    );
    model.choices.viewing.overrides.zoom = Some(ZoomLevel::Region(REGION));
    model.choices.screen.host_open_region = Some(REGION);
    assert_eq!(
        model.update(ScreenMsg::Escape.into()).effects,
        [Effect::PostToParent(AppMessage::Back)]
    );
    send(&mut model, ScreenMsg::InSight(false).into());
    assert!(model.is_suspended());
}

/// The name of the table whose key ranges are shown, if any are.
fn table_of_ranges(model: &mut Model) -> Option<String> {
    let (_, name) = picture(model).panels.swap_remove(0).key_ranges?.table;
    Some(name.to_string())
}

#[test]
fn key_ranges_show_the_table_of_the_open_region_until_the_visitor_chooses_otherwise() {
    let mut model = playground(LayoutMode::Playground);
    touch_region(&mut model);
    run_for(&mut model, "pd-ctl operator add split-region 60", 5);
    assert_eq!(table_of_ranges(&mut model), None);

    model.click_button("distance:ranges", None);
    run_for(&mut model, "stop store 1,2", 25);
    assert_eq!(table_of_ranges(&mut model).as_deref(), Some("shop.stock"));

    let other = model.runs.cluster_view(0).tables.iter().find(|table| &*table.name != "shop.stock");
    let other = other.expect("the playground has several tables").clone();
    send(&mut model, ScreenMsg::ClickPicture(Part::KeyRanges(other.id, None), 0, None).into());
    assert_eq!(table_of_ranges(&mut model).as_deref(), Some(&*other.name));

    send(&mut model, ViewMsg::OneRegion.into());
    let region = model.shown.focus().scene.region().expect("a Region is open");
    let row = model.runs.cluster_view(0).matrix.row(region).expect("it exists");
    assert_eq!(row.table_id, Some(other.id));
}

fn shown_ranges(model: &mut Model) -> KeyRanges {
    picture(model).panels.swap_remove(0).key_ranges.expect("the panel shows key ranges")
}

#[test]
fn the_button_for_more_ranges_pages_even_after_the_window_has_followed_a_region() {
    let mut model = playground(LayoutMode::Lab);
    touch_region(&mut model);
    run_for(&mut model, "SPLIT TABLE shop.stock BETWEEN (0) AND (40000) REGIONS 40", 30);
    send(&mut model, ViewMsg::KeyRanges.into());
    let first_page = shown_ranges(&mut model);
    let (table, _) = first_page.table;
    let next_row = first_page.hidden_parts.expect("forty parts do not fit").next_row;
    let click_more = || ScreenMsg::ClickPicture(Part::KeyRanges(table, next_row), 0, None).into();

    let effects = model.update(click_more()).effects;
    assert!(effects.contains(&Effect::FocusMoreRanges { table, cluster: 0 }), "{effects:?}");
    send(&mut model, TICK);
    let second_page = shown_ranges(&mut model);
    assert_eq!(second_page.cuts.first(), first_page.cuts.last());

    let earlier_region = first_page.pd_bars[1].region.expect("PD lists it");
    send(&mut model, Msg::Select(Some(EntityRef::Region(earlier_region))));
    assert_eq!(shown_ranges(&mut model).pd_bars[0].region, Some(earlier_region));

    send(&mut model, click_more());
    assert_eq!(shown_ranges(&mut model).cuts, second_page.cuts);
}

#[test]
fn a_frame_can_open_on_the_key_ranges() {
    let mut model = playground(LayoutMode::Embed);

    model.apply_embedding_choices(0, "ranges");

    assert!(table_of_ranges(&mut model).is_some());
}

#[test]
fn a_cache_entry_shows_only_its_own_log_lines() {
    let mut model = playground(LayoutMode::Playground);
    run_for(&mut model, "stop store 1,2", 20);
    let asked = WhyQuestion { cluster: 0, question: Question::Resolve(StoreId(5), StoreId(2)) };
    send(&mut model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, String::new())));
    let log = model.shown.panel().why.as_ref().and_then(|it| it.log.clone()).expect("it has a log");
    assert!(!log.is_empty() && log.iter().all(|it| it.text.contains("store_id=2]")), "{log:?}");
}

#[test]
fn another_release_suspends_the_exercise_with_a_way_back() {
    let mut model = playground(LayoutMode::Lab);
    send(&mut model, Msg::OpenScenario("pd-10350".into()));
    send(&mut model, Msg::Clusters(ClusterMsg::Remove(1)));
    send(&mut model, Msg::PlayAll);
    while model.runs.run().story_end().is_none() {
        frame(&mut model);
    }
    assert!(!model.state().is_in_exercise(), "a single release does not open it either");
    send(&mut model, Msg::Exercise(ExerciseMsg::Open));
    let [faulty, fixed] = model.runs.run().scenario().releases.comparison_pair();
    for (release, notice) in [(fixed, Some(Notice::ExerciseNeedsRelease(faulty))), (faulty, None)] {
        send(&mut model, Msg::SetRelease(0, release));
        replay(&mut model);
        assert_eq!(
            (model.choices.notice, model.state().is_in_exercise()),
            (notice, notice.is_none())
        );
    }
}

#[test]
fn stored_names_of_earlier_views_lead_to_the_picture() {
    assert_eq!(
        ["replicas", "matrix", "map", "heat"].map(RegionDisplay::from_name),
        [RegionDisplay::Picture; 4]
    );
    assert_eq!(RegionDisplay::from_name("table"), RegionDisplay::Table);
}

#[test]
fn page_down_scrolls_steps_or_leaves_by_mode() {
    let stroke = Keystroke { key: "PageDown".into(), ..Keystroke::default() };
    let msgs = [LayoutMode::Playground, LayoutMode::Lab, LayoutMode::Embed]
        .map(|mode| key_msg(&stroke, mode, true));
    assert_eq!(msgs, [None, Some(Msg::PlayStep(None)), Some(ScreenMsg::Leave.into())]);
}
