//! The view Messages in the live page: its recording, and reading it.

use sim::decision::Choice;
use view::picture::{ClickTarget, SequenceButton, SequencePage, Size};
use view::scene::ZoomLevel;
use view::sequence::{RowItem, words};

use super::linked_view::{link_of, open};
use super::tour::{click, front_page};
use super::*;
use crate::choices::share::ExportFormat;
use crate::choices::viewing::ViewMsg;

/// Lets the recording catch up, and draws the picture. No simulated time passes.
fn finish_recording(model: &mut Model) {
    while model.runs.is_recording_behind() {
        model.work_slice();
    }
    model.end_frame();
    model.draw_scene(0.0, false);
}

fn open_messages(model: &mut Model) {
    send(model, ViewMsg::Messages.into());
    finish_recording(model);
}

fn click_picture(model: &mut Model, cluster: usize, target: ClickTarget) {
    send(model, ScreenMsg::ClickPicture(target, cluster, None).into());
    finish_recording(model);
}

fn shown_page(model: &Model, panel: usize) -> &SequencePage {
    let picture = model.shown.picture().picture().expect("it has been drawn");
    let sequence = picture.panels[panel].sequence.as_ref().expect("it shows messages");
    sequence.page.as_ref().expect("they are recorded")
}

fn labels(model: &Model, panel: usize) -> Vec<String> {
    let arrows = shown_page(model, panel).arrows();
    arrows.iter().map(|(_, arrow)| words::label(arrow, Lang::En.into())).collect()
}

/// Clicks the arrow whose label begins with `label`.
fn select(model: &mut Model, cluster: usize, label: &str) {
    let arrows = shown_page(model, cluster).arrows();
    let found =
        arrows.iter().find(|(_, arrow)| words::label(arrow, Lang::En.into()).starts_with(label));
    let (row, arrow) =
        found.unwrap_or_else(|| panic!("no {label} in {:?}", labels(model, cluster)));
    let target = ClickTarget::Message { row: *row, id: arrow.messages[0] };
    click_picture(model, cluster, target);
}

/// The tour where both releases show their outcome.
fn tour_at_contrast() -> Model {
    let mut model = front_page();
    for _ in 0..3 {
        click(&mut model);
    }
    model.draw_scene(0.0, false);
    model
}

#[test]
fn messages_are_recorded_in_slices_and_only_while_the_view_is_open() {
    let mut model = front_page();
    send(&mut model, Msg::SetPlaying(false));
    let fingerprint = model.runs.cluster_view(0).fingerprint;
    assert!(model.runs.recording.is_none());

    send(&mut model, ViewMsg::Messages.into());
    model.work_slice();
    assert!(model.wants_frames() && model.shown.sequence().sequence.is_none());
    finish_recording(&mut model);
    assert!(
        labels(&model, 0)[0].starts_with("Append write"),
        "a quiet Region shows its last write"
    );
    assert_eq!(model.runs.run().clusters()[0].cluster.fingerprint(), fingerprint);

    send(&mut model, ViewMsg::OneRegion.into());
    assert!(model.runs.recording.is_none());
    assert_eq!(model.shown.focus().scene.zoom, ZoomLevel::Region(RegionId(60)));
}

#[test]
fn the_rows_follow_the_run_and_the_timeline() {
    let mut model = front_page();
    open_messages(&mut model);
    let (start, quiet) = (model.runs.shown_at(), labels(&model, 0));

    click(&mut model);
    click(&mut model);
    finish_recording(&mut model);
    assert!(
        labels(&model, 0).iter().any(|label| label.starts_with("Plan")),
        "{:?}",
        labels(&model, 0)
    );

    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(start.0 - 1))));
    finish_recording(&mut model);
    assert!(!labels(&model, 0).iter().any(|label| label.starts_with("Plan")), "{quiet:?}");
}

#[test]
fn selecting_an_arrow_pauses_and_playing_on_closes_its_card() {
    let mut model = front_page();
    open_messages(&mut model);
    let before = labels(&model, 0);
    assert!(model.runs.playback.clock.is_playing());

    select(&mut model, 0, "Append write");
    assert!(!model.runs.playback.clock.is_playing());
    assert_eq!(labels(&model, 0), before);
    let card = model.shown.sequence().card.clone().expect("it is selected");
    assert_eq!(card.message.name, "MsgAppend");

    send(&mut model, ScreenMsg::SelectMessage(card.message.next).into());
    let next = model.shown.sequence().card.clone().expect("the write has gone to four members");
    assert_eq!((card.message.position, next.message.position), ((0, 4), (1, 4)));

    send(&mut model, Msg::TogglePlay);
    assert_eq!(model.shown.sequence().card, None);
}

#[test]
fn a_decision_leads_to_the_plans_that_differ() {
    let mut model = tour_at_contrast();
    click_picture(&mut model, 0, ClickTarget::Decision(0));
    assert!(
        labels(&model, 0).contains(&"Plan: demote stores 1, 2, 502".to_owned()),
        "{:?}",
        labels(&model, 0)
    );

    select(&mut model, 1, "Plan: demote stores 1, 2, 502, 503");
    let card = &model.shown.sequence().card.as_ref().expect("it is selected").message;
    let values = card.fields.iter().flat_map(|field| &field.values);
    let differing: Vec<&str> =
        values.filter(|value| value.differs).map(|value| value.text.as_str()).collect();
    assert!(
        matches!(differing[..], [learner] if learner.ends_with("store_id:503 role:Learner")),
        "{differing:?}"
    );

    let asked = WhyQuestion {
        cluster: 1,
        question: Question::Event(card.cause.expect("a stage has sent it")),
    };
    send(&mut model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, String::new())));
    assert!(model.shown.panel().why.as_ref().is_some_and(|why| why.summary.is_some()));
    assert!(model.shown.sequence().card.is_some(), "the message stays beside the answer");

    // Escape closes the answer first.
    send(&mut model, ScreenMsg::Escape.into());
    send(&mut model, ScreenMsg::Escape.into());
    assert_eq!(model.shown.sequence().card, None);
    assert_eq!(model.shown.focus().scene.zoom, ZoomLevel::Messages(RegionId(60)));
}

#[test]
fn a_decision_has_a_box_above_the_message_that_carries_it_out() {
    let mut model = tour_at_contrast();
    click_picture(&mut model, 0, ClickTarget::Decision(0));
    for (panel, choice) in [(0, Choice::OmittedOrphan), (1, Choice::NamedOrphan)] {
        let items = shown_page(&model, panel).items();
        let is_box = |item: &RowItem| {
            let RowItem::Decision { decision, .. } = item else { return false };
            decision.choice == choice
        };
        let index = items.iter().position(|(.., item)| is_box(item)).expect("it has the box");
        let (.., next) = items[index + 1];
        let label = words::label(next.arrow().expect("an arrow follows"), Lang::En.into());
        assert!(label.starts_with("Plan: demote"), "{label}");
    }
}

#[test]
fn a_link_shows_the_rows_and_the_card_that_its_sender_saw() {
    let assert_link_shows_the_same = |sender: &mut Model| {
        let link = link_of(sender);
        assert!(link.contains("#v7."), "{link}");
        let mut receiver = open(&link);
        finish_recording(&mut receiver);
        for panel in [0, 1] {
            assert_eq!(shown_page(&receiver, panel).items(), shown_page(sender, panel).items());
        }
        assert_eq!(receiver.shown.sequence().card, sender.shown.sequence().card);
    };

    let mut sender = tour_at_contrast();
    click_picture(&mut sender, 0, ClickTarget::Decision(0));
    select(&mut sender, 1, "Plan: demote");
    assert!(sender.shown.sequence().card.is_some());
    assert_link_shows_the_same(&mut sender);
    for button in [SequenceButton::Earlier, SequenceButton::Later, SequenceButton::Routine] {
        click_picture(&mut sender, 0, ClickTarget::Sequence(button));
        assert_link_shows_the_same(&mut sender);
    }
}

#[test]
fn share_exports_the_messages_of_the_chosen_release() {
    let mut model = tour_at_contrast();
    click_picture(&mut model, 0, ClickTarget::Decision(0));
    for (cluster, stores) in [(0, "502"), (1, "502, 503")] {
        send(&mut model, Msg::Share(ShareMsg::SetExportCluster(cluster)));
        let update = model.update(Msg::Share(ShareMsg::Export(ExportFormat::Mermaid)));
        let [Effect::Download { text, .. }] = update.effects.as_slice() else {
            panic!("it saves: {:?}", update.effects);
        };
        assert!(text.contains(&format!("Plan: demote TiKV 1, 2, TiFlash {stores}\n")), "{text}");
    }
}

#[test]
fn paging_reaches_the_first_election_and_returns() {
    let mut model = tour_at_contrast();
    open_messages(&mut model);
    for _ in 0..20 {
        assert!(shown_page(&model, 0).rows.len() < 12);
        click_picture(&mut model, 0, ClickTarget::Sequence(SequenceButton::Earlier));
    }
    assert_eq!(shown_page(&model, 0).earlier_count(), 0);
    assert!(labels(&model, 0)[0].starts_with("Would you vote"), "{:?}", labels(&model, 0));

    for _ in 0..20 {
        click_picture(&mut model, 0, ClickTarget::Sequence(SequenceButton::Later));
    }
    assert_eq!(shown_page(&model, 0).later_count(), 0);

    click_picture(&mut model, 1, ClickTarget::Sequence(SequenceButton::Routine));
    assert_eq!(shown_page(&model, 1).sequence.sides[1].routine, 0);
}

#[test]
fn a_phone_lists_one_release_at_a_time_and_still_compares() {
    let mut model = tour_at_contrast();
    click_picture(&mut model, 0, ClickTarget::Decision(0));
    send(&mut model, ScreenMsg::Resized(Size::new(364, 513)).into());
    finish_recording(&mut model);

    assert!(model.shown.focus().has_cluster_switch);
    let page = shown_page(&model, 0);
    assert!(page.lanes.is_empty() && page.shows_differences());
}

#[test]
fn undo_records_the_other_run() {
    let mut model = page();
    send(&mut model, ScreenMsg::Resized(Size::new(1200, 520)).into());
    model.apply_sequence_parameter("52973");
    // All this ends before the story's second step, which begins another episode.
    for line in ["load all 1/s", "wait 2s", "drop 100% 1 503", "wait 4s"] {
        type_line(&mut model, line);
        while line.starts_with("wait") && model.has_work() {
            frame(&mut model);
        }
    }
    finish_recording(&mut model);
    let has_loss = |model: &Model| {
        let mut arrows = shown_page(model, 0).sequence.arrows();
        arrows.any(|arrow| arrow.drop_reason.is_some())
    };
    assert!(has_loss(&model), "{:?}: {:?}", model.runs.shown_at(), labels(&model, 0));

    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    finish_recording(&mut model);
    assert!(!has_loss(&model), "{:?}", labels(&model, 0));
}

#[test]
fn a_hidden_cluster_has_no_messages() {
    let mut model = super::classroom::opened("?drill=7", "");
    send(&mut model, ScreenMsg::Resized(Size::new(1200, 520)).into());
    assert!(model.state().activity().hides_cluster());

    send(&mut model, ViewMsg::Messages.into());
    assert!(model.shown.focus().scene.zoom.messages_region().is_some());
    assert!(model.runs.recording.is_none() && model.shown.sequence().sequence.is_none());
}
