//! The tour as a visitor clicks through it, leaves it and returns.

use view::picture::{ClickTarget, Size};
use view::scene::{Amount, Grade, ZoomLevel};

use super::guide::watch;
use super::*;
use crate::choices::release_comparison::ComparisonMsg;
use crate::choices::share::LinkDestination;
use crate::choices::tour::{ENDING_ID, NEXT_CARD_ID, Tour, TourMsg};
use crate::choices::viewing::ViewMsg;
use crate::messages::GuideMsg;
use crate::shown::filled_button::TourNext;

pub(super) fn front_page() -> Model {
    let scenario = library::tour_ids().find_map(library::load).expect("the tour has a first act");
    let mut model = Model::new(scenario, &[Release::V8_5_2, Release::V8_5_8]);
    model.choices.mode = LayoutMode::Playground;
    replay(&mut model);
    send(&mut model, ScreenMsg::Resized(Size::new(1200, 520)).into());
    send(&mut model, ScreenMsg::Ready(String::new()).into());
    model
}

/// Clicks the filled button, and returns the tenths of a second until the beat holds.
pub(super) fn click(model: &mut Model) -> usize {
    send(model, Msg::Guide(GuideMsg::ClickButton("suggestion".to_owned(), None)));
    replay(model);
    watch(model, |model| model.shown.next_on_tour(model.state()) != Some(TourNext::Skip)).len()
}

/// The large value of each side.
pub(super) fn large_values(model: &mut Model) -> Vec<(Amount, Grade)> {
    model.draw_scene(0.0, false);
    let panels = &model.shown.picture().picture().expect("it has been drawn").panels;
    let values = panels.iter().filter_map(|panel| panel.measurement);
    values.map(|value| (value.amount, value.grade)).collect()
}

fn drawn_texts(model: &mut Model) -> String {
    model.draw_scene(0.0, false).drawing.texts().collect::<Vec<_>>().join(" ")
}

pub(super) const BROKEN: (Amount, Grade) = (Amount::Percent(0), Grade::Broken);
pub(super) const WHOLE: (Amount, Grade) = (Amount::Percent(100), Grade::Good);

pub(super) fn at_the_contrast() -> Model {
    let mut model = front_page();
    for _ in 0..3 {
        click(&mut model);
    }
    model
}

pub(super) fn filled_label(model: &Model) -> String {
    model.shown.filled_button(model.state()).expect("there is a filled button").label
}

/// Opens a link on a new front page.
pub(super) fn open_link(link: &str) -> Model {
    let (page, fragment) = link.split_once('#').expect("a link has a fragment");
    let address = Address { page: page.into(), query: String::new(), fragment: fragment.into() };
    let mut model = front_page();
    send(&mut model, Msg::Address(AddressMsg::Open(address)));
    replay(&mut model);
    model
}

fn shared_link(model: &mut Model) -> String {
    send(model, Msg::Share(ShareMsg::Show));
    send(model, Msg::Share(ShareMsg::Closed));
    model.choices.share.link.clone()
}

#[test]
fn a_screen_reader_gets_both_large_values_of_the_contrast() {
    let spoken = |model: &Model| model.shown.focus().spoken_values(model.state());
    assert_eq!(spoken(&front_page()), None);

    let values = spoken(&at_the_contrast()).expect("the releases stand side by side");

    assert_eq!(values, "8.5.2, TiFlash replica: 0%. 8.5.8, TiFlash replica: 100%. ");
}

#[test]
fn three_clicks_reveal_the_contrast_and_the_fourth_repairs_it() {
    let mut model = front_page();
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(60)));
    for _ in 0..3 {
        assert!(model.shown.focus().panels == [0] && !model.state().shows_ending());
        let tenths = click(&mut model);
        assert!(
            tenths < 150,
            "{tenths} tenths of a second for “{}”",
            model.shown.narration().headline
        );
    }
    assert_eq!(model.shown.narration().headline, "With the bug, the replica never comes back.");
    assert_eq!(large_values(&mut model), [BROKEN, WHOLE]);
    assert_eq!(filled_label(&model), "Repair the 8.5.2 cluster");

    assert!(click(&mut model) < 150);
    assert_eq!(model.shown.narration().headline, "Remove the dead learner, and PD adds a new one.");
    assert_eq!(large_values(&mut model), [WHOLE, WHOLE]);
    let texts = drawn_texts(&mut model);
    assert!(texts.contains("repaired by you") && !texts.contains("No store can"), "{texts}");

    assert!(model.state().shows_ending());
    assert_eq!(filled_label(&model), "What went wrong?");
    let effects =
        model.update(Msg::Guide(GuideMsg::ClickButton("suggestion".into(), None))).effects;
    assert_eq!(effects, [Effect::ScrollTo(ENDING_ID), Effect::Reveal(NEXT_CARD_ID)]);

    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    assert_eq!(filled_label(&model), "Repair the 8.5.2 cluster");
}

#[test]
fn a_repair_in_free_play_keeps_the_large_value_and_so_does_its_link() {
    let mut model = at_the_contrast();
    send(&mut model, TourMsg::Leave.into());
    model.choices.console.target = Some(ClusterTarget::One(0));
    type_line(&mut model, "pd-ctl operator add remove-peer 60 503");
    let end = model.runs.run().now().after(90_000);
    while model.runs.run().now() < end {
        send(&mut model, Msg::Frame(100.0));
        while model.work_slice() {}
        model.end_frame();
        let values = large_values(&mut model);
        let being_built = (Amount::Percent(0), Grade::AtRisk);
        assert!([BROKEN, being_built, WHOLE].contains(&values[0]), "{values:?}");
        assert_eq!(values[1], WHOLE);
    }
    assert_eq!(large_values(&mut model), [WHOLE, WHOLE]);
    assert!(!drawn_texts(&mut model).contains("No store can"));
    assert_eq!(large_values(&mut open_link(&shared_link(&mut model))), [WHOLE, WHOLE]);

    // The old value does not hide a new outage.
    model.choices.console.target = None;
    type_line(&mut model, "stop store 5");
    let end = model.runs.run().now().after(5_000);
    watch(&mut model, |model| model.runs.frame.at >= end);
    assert!(matches!(large_values(&mut model)[..], [(_, Grade::Broken), (_, Grade::Broken)]));
}

#[test]
fn a_release_of_the_ending_is_shown_without_the_repair() {
    let mut model = at_the_contrast();
    click(&mut model);
    let choice = ComparisonMsg::ChooseForFirstAct(Release::V8_5_5);
    send(&mut model, choice.into());
    assert!(model.runs.run().is_step_started(3) && !model.runs.run().is_step_started(4));
}

#[test]
fn the_experiment_says_that_the_bug_did_not_strike_and_is_no_act() {
    let mut model = at_the_contrast();
    click(&mut model);
    send(&mut model, TourMsg::Open(Tour::experiment()).into());
    assert_eq!(model.state().tour_progress(), (0, 4));
    for _ in 0..3 {
        assert!(click(&mut model) < 150, "{}", model.shown.narration().headline);
    }
    assert_eq!(model.shown.narration().headline, "Without the slow link, the bug did not strike.");
    assert_eq!(large_values(&mut model), [WHOLE, WHOLE]);
    assert_eq!(filled_label(&model), "Back to the three causes");
    assert_eq!(
        model.choices.tour.acts().filter(|(act, _)| model.choices.tour.has_seen(*act)).count(),
        1
    );
}

#[test]
fn a_link_into_the_tour_without_its_repair_still_leads_to_the_ending() {
    let links = include_str!("../../../../tests/compat/079480ee/links.txt");
    let model = open_link(links.lines().next().expect("the first link is the tour's"));
    assert_eq!(model.shown.narration().headline, "With the bug, the replica never comes back.");
    assert!(
        model.shown.next_on_tour(model.state()) == Some(TourNext::Ending)
            && model.state().shows_ending()
    );
}

#[test]
fn another_scenario_leads_back_to_the_ending() {
    let mut model = at_the_contrast();
    click(&mut model);
    assert_eq!(model.state().saved_tour_run(), None);
    send(&mut model, Msg::OpenScenario("pd-10350".into()));
    replay(&mut model);
    assert!(model.state().saved_tour_run().is_some() && !model.state().shows_ending());

    let effects = model.update(TourMsg::Return.into()).effects;
    assert!(effects.contains(&Effect::SendNextTurn(TourMsg::ShowEnding.into())), "{effects:?}");
    assert_eq!(model.shown.next_on_tour(model.state()), Some(TourNext::Ending));
}

#[test]
fn only_the_tour_can_be_shared_from_its_start() {
    let mut model = at_the_contrast();
    model.choices.share.page = "https://example.org/zh/".into();
    send(&mut model, Msg::Share(ShareMsg::Show));
    assert!(model.state().can_share_start());
    let pictures = model.choices.share.pictures.clone().expect("they are drawn at once");
    let preview: Vec<_> = pictures.preview.texts().collect();
    assert!(preview.contains(&"0%") && preview.contains(&"100%"), "{preview:?}");

    send(&mut model, Msg::Share(ShareMsg::SetDestination(LinkDestination::Start)));
    let effects = model.update(Msg::Share(ShareMsg::CopyLink)).effects;
    assert_eq!(effects, [Effect::CopyToClipboard("https://example.org/zh/".into())]);

    send(&mut model, Msg::Share(ShareMsg::Closed));
    type_line(&mut model, "stop store 5");
    send(&mut model, Msg::Share(ShareMsg::Show));
    assert!(!model.state().can_share_start() && model.choices.share.chosen_link().contains('#'));
}

#[test]
fn sharing_leaves_the_clock_as_it_was() {
    let mut model = front_page();
    for is_playing in [true, false] {
        assert_eq!(model.runs.playback.clock.is_playing(), is_playing);
        send(&mut model, Msg::Share(ShareMsg::Show));
        assert!(!model.runs.playback.clock.is_playing());
        send(&mut model, Msg::Share(ShareMsg::Closed));
        assert_eq!(model.runs.playback.clock.is_playing(), is_playing);
        send(&mut model, Msg::TogglePlay);
    }
}

#[test]
fn a_run_that_is_shared_in_a_recovery_says_that_it_is_paused_and_resumes() {
    let mut sender = front_page();
    click(&mut sender);
    let end = sender.runs.run().now().after(25_000);
    watch(&mut sender, |model| model.runs.frame.at >= end);
    type_line(&mut sender, "pd-ctl unsafe remove-failed-stores 1,2,502");
    watch(&mut sender, |model| model.runs.cluster_view(0).is_recovering());

    let mut model = open_link(&shared_link(&mut sender));
    let button = model.shown.filled_button(model.state()).expect("there is a filled button");
    assert!(model.state().is_shared_run_paused() && !button.is_waiting);
    assert_eq!(button.label, "Resume the paused run");
    send(&mut model, Msg::Guide(GuideMsg::ClickButton("suggestion".into(), None)));
    assert!(model.runs.playback.clock.is_playing() && !model.state().is_shared_run_paused());
}

#[test]
fn a_click_does_what_its_button_said_or_nothing() {
    let click_on = |label: &str| Msg::Guide(GuideMsg::ClickFilledButton(label.to_owned()));
    let mut model = front_page();
    click(&mut model);

    send(&mut model, click_on("Skip ahead"));
    assert_eq!(filled_label(&model), "Run unsafe recovery");
    send(&mut model, click_on("Run unsafe recovery"));
    assert_eq!(filled_label(&model), "Skip ahead");

    for is_playing in [false, false, true, true] {
        send(&mut model, Msg::SetPlaying(is_playing));
        assert_eq!(model.runs.playback.clock.is_playing(), is_playing);
    }
}

#[test]
fn a_beat_holds_until_the_next_click() {
    let mut model = front_page();
    click(&mut model);
    let said = model.shown.narration().sentence.clone();
    let sentences = watch(&mut model, |model| !model.wants_frames());
    assert!(sentences.len() > 100 && sentences.iter().all(|sentence| *sentence == said));
    assert_eq!(model.shown.next_on_tour(model.state()), Some(TourNext::Step(2)));
}

#[test]
fn every_act_is_played_to_its_end_and_marked_as_seen() {
    let mut model = front_page();
    let acts: Vec<_> = model.choices.tour.acts().map(|(first, _)| first).collect();
    assert_eq!(acts.len(), 3);
    for act in acts {
        send(&mut model, TourMsg::Open(act).into());
        assert!(!model.choices.tour.has_seen(act));
        let count = model.state().tour_progress().1;
        for at in 1..count {
            assert!(click(&mut model) < 150, "{}", model.shown.narration().headline);
            assert_eq!(model.state().tour_progress(), (at, count), "an act has one run of marks");
        }
        assert!(model.choices.tour.has_seen(act), "{}", model.shown.narration().headline);
    }
}

#[test]
fn an_action_leaves_the_tour_and_one_click_returns() {
    let mut model = front_page();
    click(&mut model);
    let headline = model.shown.narration().headline.clone();
    type_line(&mut model, "start store 1,2");
    watch(&mut model, |model| model.runs.verdict(0).health != view::judgement::Health::Unavailable);
    assert!(
        model.shown.next_on_tour(model.state()).is_none()
            && model.shown.narration().headline != headline
    );

    send(&mut model, TourMsg::Return.into());
    replay(&mut model);
    assert_eq!(
        (model.shown.next_on_tour(model.state()), &model.shown.narration().headline),
        (Some(TourNext::Step(2)), &headline)
    );
    assert!(model.runs.cluster_view(0).matrix.stores[0].is_stopped());
}

#[test]
fn the_other_actions_are_folded_until_the_visitor_asks_or_leaves() {
    let mut model = front_page();
    assert!(model.state().has_folded_actions());
    send(
        &mut model,
        Msg::Guide(GuideMsg::ClickButton(
            figure::page_parts::action_bar::OTHER_ACTIONS_BUTTON.to_owned(),
            None,
        )),
    );
    assert!(!model.state().has_folded_actions() && model.state().is_on_tour());
    type_line(&mut model, "stop store 1");
    send(&mut model, TourMsg::Return.into());
    replay(&mut model);
    assert!(model.state().has_folded_actions());
    send(&mut model, TourMsg::Leave.into());
    assert!(!model.state().has_folded_actions());
}

#[test]
fn the_front_page_is_quiet_until_any_first_click_and_never_again() {
    let switch = ClickTarget::Switch(vec![sim::StoreId(5)]);
    for first_click in [
        Msg::Guide(GuideMsg::ClickButton("suggestion".to_owned(), None)),
        Msg::Guide(GuideMsg::ClickButton("action:others".to_owned(), None)),
        ScreenMsg::ClickPicture(switch, 0, None).into(),
        ViewMsg::KeyRanges.into(),
    ] {
        let mut model = front_page();
        frame(&mut model);
        assert!(model.state().is_before_first_click());

        send(&mut model, first_click.clone());
        assert!(!model.state().is_before_first_click(), "{first_click:?}");

        frame(&mut model);
        send(&mut model, Msg::Branch(BranchMsg::Undo));
        replay(&mut model);
        assert!(!model.state().is_before_first_click(), "{first_click:?}, and Undo");
    }
}

#[test]
fn the_whole_cluster_holds_from_beat_to_beat() {
    let mut model = front_page();
    send(&mut model, ViewMsg::WholeCluster.into());
    click(&mut model);
    assert!(model.state().is_on_tour() && model.shown.focus().scene.zoom == ZoomLevel::Cluster);
}

#[test]
fn other_releases_end_the_words_of_the_tour() {
    let mut model = front_page();
    send(&mut model, Msg::SetRelease(0, Release::V8_5_8));
    replay(&mut model);
    assert_eq!(model.shown.next_on_tour(model.state()), None, "its contrast would be untrue");
}

#[test]
fn the_app_takes_over_with_the_cluster_and_the_texts_of_each_still() {
    let scenario = front_page().runs.run().scenario().clone();
    let story = figure::Story::from_scenario(&scenario);
    // After a reload, the run may be further on than the still, or have left the tour.
    let mut in_free_play = front_page();
    type_line(&mut in_free_play, "stop store 5");

    for (mut model, step) in
        [(front_page(), 1), (front_page(), 3), (at_the_contrast(), 2), (in_free_play, 3)]
    {
        while model.simulate_tour_to_step(step).is_none() {}

        let still = &story.steps[step];
        let narration = model.shown.narration();
        assert_eq!(narration.headline, still.title.en);
        assert_eq!(narration.sentence, still.sentence(Lang::En));
        assert_eq!(model.shown.focus().sides, still.shown_panels());
        assert_eq!(model.runs.cluster_view(0).fingerprint, still.panels[0].view.fingerprint);
        assert_eq!(model.shown.next_on_tour(model.state()), Some(TourNext::Step(step + 1)));
        assert!(model.runs.playback.clock.is_playing());
    }
}
