//! The work that the page leaves out while it only runs, while it starts, and during a scrub.

use view::picture::Size;

use super::tour::{click, front_page};
use super::*;
use crate::choices::difference_search::SearchMsg;
use crate::choices::notice::SavingMsg;
use crate::choices::release_comparison::ComparisonMsg;
use crate::choices::viewing::ViewMsg;
use crate::messages::LibraryMsg;

#[test]
fn the_running_front_page_needs_no_frames() {
    let mut model = front_page();
    let (mut redraws, mut glides, mut flights) = (0, 0, 0);
    for _ in 0..120 {
        let ms = model.idle_delay_ms().expect("the browser plays all that moves");
        send(&mut model, Msg::Frame(ms));
        while model.work_slice() {}
        redraws += usize::from(model.end_frame().redraw);
        let shown = model.draw_scene(ms, true);
        glides += usize::from(shown.tracks.is_some());
        flights += shown.messages.iter().filter(|message| message.leg.is_some()).count();
    }
    assert!((10..15).contains(&redraws), "{redraws} redraws in ten seconds");
    assert!(glides > 0 && flights > 0, "{glides} glides, {flights} flights");

    send(&mut model, Msg::TogglePlay);
    let paused = model.draw_scene(0.0, true).messages;
    assert!(!paused.is_empty() && paused.iter().all(|message| message.leg.is_none()));
}

#[test]
fn events_and_controls_follow_a_scrub_when_the_hand_rests() {
    let mut model = front_page();
    click(&mut model);
    send(&mut model, ScreenMsg::ToggleLab.into());
    let (events, now) = (model.shown.panel().events.len(), model.draw_scene(0.0, false).drawing);

    send(&mut model, Msg::Seek(SeekTarget::SliderPosition(0)));
    let scrubbed = model.draw_scene(0.0, false).drawing;
    assert!(scrubbed.items != now.items && scrubbed.controls == now.controls);
    assert!(model.shown.panel().events.len() == events && !model.is_at_rest());

    while !model.is_at_rest() {
        frame(&mut model);
    }
    assert!(model.draw_scene(0.0, false).drawing.controls != now.controls);
    assert!(model.shown.panel().events.len() < events);
}

#[test]
fn only_the_visitors_input_ends_a_scrub() {
    let interruptions = [
        Msg::Frame(300.0),
        ScreenMsg::Resized(Size::new(900, 333)).into(),
        ScreenMsg::InSight(true).into(),
        ComparisonMsg::Reports(String::new()).into(),
        SearchMsg::Reports(String::new()).into(),
        Msg::Saving(SavingMsg::Stored(true)),
        Msg::Library(LibraryMsg::Arrived),
    ];
    for interruption in interruptions {
        let mut model = front_page();
        send(&mut model, Msg::Seek(SeekTarget::SliderPosition(0)));
        send(&mut model, interruption.clone());
        assert!(model.runs.playback.is_scrubbing(), "{interruption:?}");

        send(&mut model, Msg::TogglePlay);
        assert!(!model.runs.playback.is_scrubbing(), "{interruption:?}");
    }
}

#[test]
fn each_way_into_the_lab_waits_for_the_library_and_survives_a_failed_download() {
    let table = Msg::SetPreference(Preference::RegionDisplay(RegionDisplay::Table));
    for way in [ScreenMsg::ToggleLab.into(), table] {
        let mut model = front_page();
        model.awaiting_library = Some(Vec::new());
        // An impatient second click must not close the lab again.
        for _ in 0..2 {
            assert_eq!(model.update(way.clone()).effects, [Effect::FetchLibrary], "{way:?}");
        }
        assert_eq!(model.choices.notice, Some(Notice::LibraryLoading));
        send(&mut model, Msg::Library(LibraryMsg::Failed));
        assert_eq!(
            (model.choices.mode, &model.choices.notice),
            (LayoutMode::Playground, &Some(Notice::LibraryMissing))
        );
        send(&mut model, Msg::Library(LibraryMsg::Arrived));
        assert_eq!(
            (model.choices.mode, &model.choices.notice),
            (LayoutMode::Lab, &None),
            "{way:?}"
        );
    }
}

#[test]
fn the_running_lab_updates_its_panel_four_times_a_second_and_at_once_for_the_visitor() {
    let mut model = front_page();
    send(&mut model, ScreenMsg::ToggleLab.into());
    send(&mut model, Msg::ToggleQuietSpeedUp);
    send(&mut model, Msg::SetSpeed(2));

    let (mut updates, mut holds) = (0, 0);
    for _ in 0..250 {
        send(&mut model, Msg::Frame(16.0));
        while model.work_slice() {}
        if model.end_frame().redraw {
            updates += usize::from(!model.shown.panel().is_held);
            holds += usize::from(model.shown.panel().is_held);
        }
    }
    assert!((12..=17).contains(&updates) && holds > 0, "{updates} updates in four seconds");

    let is_held_again = (0..100).any(|_| {
        frame(&mut model);
        model.shown.panel().is_held
    });
    assert!(is_held_again);
    send(&mut model, Msg::SidePanel(SidePanelMsg::Open(Tab::Region)));
    assert!(!model.shown.panel().is_held && !model.shown.panel().inspector.blocks.is_empty());
}

#[test]
fn a_fast_forward_draws_four_pictures_a_second_and_still_animates_a_zoom() {
    let mut model = front_page();
    send(&mut model, ScreenMsg::ToggleLab.into());
    send(&mut model, Msg::ToggleQuietSpeedUp);
    send(&mut model, Msg::SetSpeed(4));

    let mut drawings = Vec::new();
    for _ in 0..250 {
        frame(&mut model);
        drawings.push(model.draw_scene(16.0, true).drawing);
        assert!(!model.shown.picture().is_moving());
    }
    drawings.dedup();
    assert!((8..=17).contains(&drawings.len()), "{} pictures in four seconds", drawings.len());

    send(&mut model, ViewMsg::WholeCluster.into());
    model.draw_scene(0.0, true);
    assert!(model.shown.picture().is_moving());
}
