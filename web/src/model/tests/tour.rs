//! The tour as a visitor clicks through it, leaves it and returns, and as a story plays it.

use view::picture::Size;
use view::scene::ZoomLevel;

use super::guide::watch;
use super::*;
use crate::model::guide::GuideMsg;
use crate::model::story_frame::StoryFrame;
use crate::model::tour::{TourMsg, TourNext};
use crate::model::viewing::ViewMsg;

pub(super) fn front_page() -> Model {
    let scenario = library::tour_ids().find_map(library::load).expect("the tour has a first act");
    let mut model = Model::new(scenario, &[Release::V8_5_2, Release::V8_5_8]);
    model.mode = LayoutMode::Playground;
    replay(&mut model);
    send(&mut model, ScreenMsg::Resized(Size::new(1200, 520)).into());
    send(&mut model, ScreenMsg::Ready(String::new()).into());
    model
}

/// Clicks the filled button, and returns the tenths of a second until the beat holds.
pub(super) fn click(model: &mut Model) -> usize {
    send(model, Msg::Guide(GuideMsg::ClickButton("suggestion".to_owned(), None)));
    replay(model);
    watch(model, |model| model.next_on_tour() != Some(TourNext::Skip)).len()
}

#[test]
fn three_clicks_reveal_the_contrast_and_the_ending() {
    let mut model = front_page();
    assert_eq!(model.viewing.scene.region(), Some(RegionId(60)));
    for _ in 0..3 {
        assert!(model.shown_clusters() == [0] && !model.shows_ending());
        let tenths = click(&mut model);
        assert!(tenths < 150, "{tenths} tenths of a second for “{}”", model.guide.headline);
    }
    assert_eq!(model.guide.headline, "With the bug, the replica never comes back.");
    assert!(model.shown_clusters() == [0, 1] && model.shows_ending());
}

#[test]
fn a_beat_holds_until_the_next_click() {
    let mut model = front_page();
    click(&mut model);
    let said = model.guide.sentence.clone();
    let sentences = watch(&mut model, |model| !model.wants_frames());
    assert!(sentences.len() > 100 && sentences.iter().all(|sentence| *sentence == said));
    assert_eq!(model.next_on_tour(), Some(TourNext::Step(2)));
}

#[test]
fn every_act_is_played_to_its_end_and_marked_as_seen() {
    let mut model = front_page();
    let acts: Vec<_> = model.tour.acts().map(|(first, _)| first).collect();
    assert_eq!(acts.len(), 3);
    for act in acts {
        send(&mut model, TourMsg::Open(act).into());
        assert!(!model.tour.has_seen(act));
        let count = model.tour_progress().1;
        for at in 1..count {
            assert!(click(&mut model) < 150, "{}", model.guide.headline);
            assert_eq!(model.tour_progress(), (at, count), "an act has one run of marks");
        }
        assert!(model.tour.has_seen(act), "{}", model.guide.headline);
    }
}

#[test]
fn an_action_leaves_the_tour_and_one_click_returns() {
    let mut model = front_page();
    click(&mut model);
    let headline = model.guide.headline.clone();
    type_line(&mut model, "start store 1,2");
    watch(&mut model, |model| model.guide.verdict(0).health != view::guide::Health::Unavailable);
    assert!(model.next_on_tour().is_none() && model.guide.headline != headline);

    send(&mut model, TourMsg::Return.into());
    replay(&mut model);
    assert_eq!((model.next_on_tour(), &model.guide.headline), (Some(TourNext::Step(2)), &headline));
    assert!(model.cluster_view(0).matrix.stores[0].is_stopped());
}

#[test]
fn the_other_actions_are_folded_until_the_visitor_asks_or_leaves() {
    let mut model = front_page();
    assert!(model.has_folded_actions());
    send(
        &mut model,
        Msg::Guide(GuideMsg::ClickButton(
            figure::action_bar::OTHER_ACTIONS_BUTTON.to_owned(),
            None,
        )),
    );
    assert!(!model.has_folded_actions() && model.is_on_tour());
    type_line(&mut model, "stop store 1");
    send(&mut model, TourMsg::Return.into());
    replay(&mut model);
    assert!(model.has_folded_actions());
    send(&mut model, TourMsg::Leave.into());
    assert!(!model.has_folded_actions());
}

#[test]
fn the_whole_cluster_holds_from_beat_to_beat() {
    let mut model = front_page();
    send(&mut model, ViewMsg::WholeCluster.into());
    click(&mut model);
    assert!(model.is_on_tour() && model.viewing.scene.zoom == ZoomLevel::Cluster);
}

#[test]
fn other_releases_end_the_words_of_the_tour() {
    let mut model = front_page();
    send(&mut model, Msg::SetRelease(0, Release::V8_5_8));
    replay(&mut model);
    assert_eq!(model.next_on_tour(), None, "its contrast would be untrue");
}

#[test]
fn a_story_is_told_when_its_step_has_been_played() {
    let mut model = front_page();
    (model.mode, model.screen.story_frame) = (LayoutMode::Embed, Some(StoryFrame::default()));
    let tell = |model: &mut Model, line: &str| {
        send(model, ScreenMsg::FromStory(line.to_owned()).into());
        assert!(model.wants_frames() || line.starts_with("size"), "{line}");
    };
    let story =
        figure::Story::from_scenario(&library::load("pd-10350").expect("it is in the library"));
    let open = format!("open {}", story.addresses[0].trim_start_matches('?'));
    tell(&mut model, "size 660 360 13 40");
    for (line, steps_done) in [(open.as_str(), 1), ("play", 2)] {
        tell(&mut model, line);
        assert_eq!(model.line_for_story(), None);
        watch(&mut model, |model| !model.wants_frames());
        assert_eq!(model.line_for_story().as_deref(), Some("ready"));
        assert_eq!(model.run().next_step(), Some(steps_done), "{line}");
    }
}
