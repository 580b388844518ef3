//! A step of a story, as the frame over the story's scene plays it.

use figure::Story;
use figure::drawing::{Color, Drawing, DrawingItem, Shape};
use figure::story::small_scene;
use sim::event::RecoveryStage;
use view::picture::{DotRoute, FaultBadge, PdActivity, Picture, Size, Traffic};
use view::scene::Grade;

use super::tour::front_page;
use super::*;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::lesson::LessonStage;
use crate::choices::share::{Address, AddressMsg};
use crate::choices::story_frame::{AppMessage, StoryFrame, StoryMessage};

const FRAME_MS: f64 = 50.0;

/// A line of the playing step, with all that was drawn while it stood.
pub(super) struct ShownLine {
    pub(super) text: String,
    pub(super) pictures: Vec<Picture>,
    /// The time until the next line, or until the story page shows the result.
    pub(super) duration_ms: f64,
    /// The most messages that were in flight at once.
    message_count: usize,
    /// The labels of those messages.
    pub(super) message_labels: Vec<String>,
}

fn tell(model: &mut Model, message: StoryMessage) {
    send(model, ScreenMsg::FromStory(message).into());
}

/// Lets frames pass until the story page is told `ready`, and returns the lines that it got before.
pub(super) fn lines_until_ready(model: &mut Model) -> Vec<ShownLine> {
    let mut lines: Vec<ShownLine> = Vec::new();
    for _ in 0..10_000 {
        let drawn = model.draw_scene(FRAME_MS, true);
        match model.message_for_story() {
            Some(AppMessage::Ready) => return lines,
            Some(AppMessage::Progress { line: text, .. }) => {
                lines.push(ShownLine {
                    text,
                    pictures: Vec::new(),
                    duration_ms: 0.0,
                    message_count: 0,
                    message_labels: Vec::new(),
                });
            }
            Some(other) => panic!("a playing step sends {other:?}"),
            None => {}
        }
        if let Some(line) = lines.last_mut() {
            line.duration_ms += FRAME_MS;
            line.message_count = line.message_count.max(drawn.messages.len());
            for item in drawn.messages.iter().flat_map(|message| &message.shapes) {
                if let Shape::Text(label) = &item.shape {
                    line.message_labels.push(label.content.clone());
                }
            }
            if model.choices.screen.playing_panels().is_some() {
                line.pictures.extend(model.shown.picture().picture().cloned());
            }
        }
        send(model, Msg::Frame(FRAME_MS));
        while model.work_slice() {}
        model.end_frame();
    }
    panic!("the story is never told that its frame is ready");
}

/// A frame that stands at the start of a story's step, and has just been told to play it.
fn playing(id: &str, step: usize) -> (Model, Story) {
    let story = Story::from_scenario(&library::load(id).expect("it is in the library"));
    (playing_step(&story, step), story)
}

pub(super) fn playing_step(story: &Story, step: usize) -> Model {
    let mut model = front_page();
    model.choices.mode = LayoutMode::Embed;
    model.choices.screen.story_frame = Some(StoryFrame::default());
    let start = if step == 0 { &story.start_address } else { &story.addresses[step - 1] };
    let size = Size { width: 660, height: 360, font: 13 };
    tell(&mut model, StoryMessage::Size { size, bar_height: 40, only_panel: None });
    let (query, fragment) = start.split_once('#').unwrap_or((start, ""));
    tell(&mut model, StoryMessage::Open { query: query.into(), fragment: fragment.into() });
    assert!(lines_until_ready(&mut model).is_empty());

    tell(&mut model, StoryMessage::Play(story.steps[step].shown_panels()));
    model
}

#[test]
fn each_line_of_a_step_is_true_of_the_picture_and_stays_long_enough_to_be_read() {
    let (mut model, story) = playing("pd-5044", 1);

    let lines = lines_until_ready(&mut model);

    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    let expected = [
        "Now: TiKV 1, 2 and 3 stop.",
        "Now: TiKV 1, 2 and 3 lose their disks.",
        "Now: TiKV 5 joins the cluster.",
    ];
    assert_eq!(texts, expected);
    for line in &lines {
        assert!(line.pictures.len() as f64 * FRAME_MS >= 1_400.0, "{}", line.text);
    }
    // Each line's command has happened in its pictures, and the next line's has not.
    let state = |picture: &Picture| {
        let columns = &picture.panels[0].columns;
        (columns[0].is_running, columns[0].badges.contains(&FaultBadge::DiskLost), columns.len())
    };
    let expected = [(false, false, 4), (false, true, 4), (false, true, 5)];
    for (line, expected) in lines.iter().zip(expected) {
        assert!(line.pictures.iter().all(|picture| state(picture) == expected), "{}", line.text);
    }
    let played = model.runs.run().clusters()[0].cluster.fingerprint();
    assert_eq!(played, story.steps[1].panels[0].view.fingerprint, "the pauses change the run");
}

#[test]
fn a_wait_tells_only_shared_work_and_no_remark_is_red_before_the_result() {
    let (mut model, _) = playing("pd-6107", 2);

    let lines = lines_until_ready(&mut model);

    // Both wait for store 3, until the release with the fix gives up.
    assert_eq!(lines[0].text, "Now: recovery waits for a report from TiKV 3.");
    assert_eq!(lines[1].text, "Now: waiting 15 minutes.");
    let timed_out = lines
        .iter()
        .flat_map(|line| &line.pictures)
        .find(|picture| picture.panels[1].pd_activity == Some(PdActivity::RecoveryTimedOut));
    let drawing = Drawing::from_picture(timed_out.expect("the timeout is drawn"), Lang::En);
    let is_timeout = |item: &&DrawingItem| {
        let Shape::Text(text) = &item.shape else { return false };
        text.content == "Unsafe recovery timed out"
    };
    let remark = drawing.items.iter().find(is_timeout).expect("PD says why it has ended");
    assert_eq!(remark.colors().collect::<Vec<_>>(), [Color::Soft]);
}

#[test]
fn the_lookup_and_the_blacklist_are_drawn_before_the_store_returns() {
    let (mut model, _) = playing("tikv-19980", 2);

    let lines = lines_until_ready(&mut model);

    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    let expected = [
        "Now: TiKV 1, 2 and 3 start.",
        "Now: TiKV 4 starts.",
        "Now: PD does not find TiKV 5, so TiKV 4 blacklists it.",
        "Now: TiKV 5 starts.",
        "Now: TiKV 6 starts.",
    ];
    assert_eq!(texts, expected);
    assert!(lines[2].message_count >= 2, "the question and the answer travel");
    for picture in &lines[2].pictures {
        assert!(!picture.panels[0].columns[4].is_running);
        let words = Drawing::from_picture(picture, Lang::En).texts().collect::<Vec<_>>().join(" ");
        for part in ["Where is TiKV 5?", "Not found: blacklisted"] {
            assert!(words.contains(part), "{part}: {words}");
        }
    }
}

/// Plays a step, and checks that it ends in time, with each line read, and in the story's state.
#[expect(clippy::print_stdout, reason = "authors want to see where the time goes")]
fn assert_plays_in_time(story: &Story, step: usize) {
    let mut model = playing_step(story, step);

    let lines = lines_until_ready(&mut model);

    let times: Vec<_> = lines.iter().map(|line| (line.duration_ms, &line.text)).collect();
    let total_ms: f64 = lines.iter().map(|line| line.duration_ms).sum();
    let report = format!("{total_ms} ms: {}, step {}: {times:?}", story.id, step + 1);
    println!("{report}");
    assert!(total_ms <= 12_000.0, "{report}");
    assert!(times.iter().all(|(ms, text)| text.is_empty() || *ms >= 1_500.0), "{report}");
    let played = model.runs.run().clusters()[0].cluster.fingerprint();
    assert_eq!(played, story.steps[step].panels[0].view.fingerprint, "{report}");
}

#[test]
fn a_step_with_too_many_commands_has_fewer_lines_and_no_faster_ones() {
    let restarts = "stop store 1\nwait 30s\nstart store 1\nwait 2m\n".repeat(5);
    let file = format!(
        "scenario restarts\nstore 1,2,3 tikv\ntable shop.orders\n\n\
         step\ntitle en Restarts\n{restarts}"
    );
    let scenario = scenario::Scenario::parse("restarts.scn", &file).expect("it is sound");

    assert_plays_in_time(&Story::from_scenario(&scenario), 0);
}

#[test]
fn a_warm_up_has_no_line_and_takes_no_time() {
    let lines_of = |commands: &str| {
        let file = format!(
            "scenario warm-up\nstore 1,2,3 tikv\ntable shop.orders\n\n\
             step\ntitle en Start\nwait 10s\n\nstep\ntitle en Warm-up\n{}\n",
            commands.replace("; ", "\n")
        );
        let scenario = scenario::Scenario::parse("warm-up.scn", &file).expect("it is sound");
        let lines = lines_until_ready(&mut playing_step(&Story::from_scenario(&scenario), 1));
        let total_ms: f64 = lines.iter().map(|line| line.duration_ms).sum();
        let texts = lines.into_iter().map(|line| line.text).filter(|text| !text.is_empty());
        (texts.collect::<Vec<_>>(), total_ms)
    };

    for (load, wait) in [("", "119s"), ("load all 1/s; ", "70s"), ("load all 1/s; ", "30s")] {
        let (expected, expected_ms) = lines_of(&format!("{load}stop store 1"));
        let (texts, total_ms) = lines_of(&format!("{load}wait {wait}; stop store 1"));
        assert_eq!(texts, expected, "{load}{wait}");
        assert!(total_ms <= expected_ms + 500.0, "{load}{wait}: {total_ms} > {expected_ms} ms");
    }
    // A long wait is a part of the story, and so is one that leads to no command.
    assert_eq!(lines_of("wait 2m; stop store 1").0[0], "Now: waiting 2 minutes.");
    assert_eq!(lines_of("wait 70s; pd-ctl store").0, ["Now: waiting 70 seconds."]);
}

#[test]
fn the_frame_stays_hidden_until_it_has_caught_up_with_the_storys_opening() {
    let (mut model, story) = playing("tikv-9590", 0);
    let opening = story.start.expect("the story has a step");

    // The story page shows the frame from its first line on.
    while model.message_for_story().is_none() {
        send(&mut model, Msg::Frame(FRAME_MS));
        while model.work_slice() {}
        model.end_frame();
    }

    assert_eq!(model.runs.cluster_view(0).at, opening.at);
}

#[test]
fn a_first_step_that_only_warms_up_has_nothing_to_play() {
    let (mut model, story) = playing("pd-5044", 0);

    assert!(lines_until_ready(&mut model).is_empty());
    assert_eq!(model.runs.run().now(), story.steps[0].at);
}

#[test]
fn a_small_frame_plays_the_chosen_release_and_ends_on_its_still_picture() {
    let (mut model, story) = playing("pd-10924", 2);
    let size = Size { width: 296, height: 246, font: 13 };
    tell(&mut model, StoryMessage::Size { size, bar_height: 76, only_panel: Some(1) });

    let lines = lines_until_ready(&mut model);

    let drawn = |picture: &Picture| {
        let drawing = Drawing::from_picture(picture, Lang::En);
        (drawing.view_box(), drawing.texts().map(str::to_owned).collect::<Vec<_>>())
    };
    let (view_box, texts) = drawn(&lines[0].pictures[0]);
    assert_eq!(view_box, "0 0 296 246");
    let names = |release: &str| texts.iter().any(|text| text.contains(release));
    assert!(names("Master") && !names("8.5.8"), "{texts:?}");

    let still = small_scene::picture(&story.steps[2], 1, Lang::En);
    assert_eq!(drawn(model.shown.picture().picture().expect("it is drawn")), drawn(&still));
}

#[test]
fn a_step_has_its_look_and_panels_from_the_start_and_its_values_only_at_the_end() {
    for (id, step) in [("pd-6107", 0), ("pd-10350", 2)] {
        let (mut model, story) = playing(id, step);
        let at_rest = &story.steps[step];

        let lines = lines_until_ready(&mut model);

        let pictures: Vec<&Picture> = lines.iter().flat_map(|line| &line.pictures).collect();
        assert!(!pictures.is_empty());
        for picture in pictures {
            assert_eq!(picture.scene.zoom, at_rest.scene.zoom);
            assert_eq!(picture.panels.len(), at_rest.panels.len());
            for panel in &picture.panels {
                assert_eq!(panel.measurement, None);
                assert!(matches!(panel.tint, None | Some(Grade::Neutral)), "{:?}", panel.tint);
            }
        }
        let result = model.shown.picture().picture().expect("it is drawn");
        assert_eq!(result.panels[0].measurement.is_some(), at_rest.panels.len() > 1);
    }
}

#[test]
fn a_skipped_step_ends_without_further_lines() {
    let (mut model, _) = playing("pd-5044", 1);
    let first = model.message_for_story();
    assert!(matches!(first, Some(AppMessage::Progress { begun_count: 1, phase_count: 3, .. })));

    tell(&mut model, StoryMessage::Skip);

    assert!(lines_until_ready(&mut model).is_empty());
    assert_eq!(model.runs.run().next_step(), Some(2));
}

#[test]
fn no_votes_fly_while_a_step_about_pds_records_plays() {
    let (mut model, _) = playing("live-store-tombstone", 1);
    let mut traffic = Traffic::default();

    while model.choices.screen.playing_panels().is_some() {
        send(&mut model, Msg::Frame(FRAME_MS));
        while model.work_slice() {}
        model.draw_scene(FRAME_MS, true);
        let picture = model.shown.picture().picture().expect("it is drawn");
        let (panel, layers) = (&picture.panels[0], picture.scene.layers);
        traffic.advance(&model.runs.run().clusters()[0].cluster, FRAME_MS, panel, layers);
        let routes: Vec<DotRoute> =
            traffic.dots(panel, layers).iter().map(|dot| dot.route).collect();
        assert_eq!(routes, []);
        model.end_frame();
    }
}

#[test]
fn a_lesson_has_the_look_of_its_first_step_while_it_is_set_up() {
    let mut model = page();
    (model.choices.mode, model.choices.classroom.page) =
        (LayoutMode::Course, Some(CoursePage::Overview));
    let query = "?lesson=cluster-parts".to_owned();
    let address = Address { page: "https://h/course/".into(), query, fragment: String::new() };
    send(&mut model, Msg::Address(AddressMsg::Open(address)));
    classroom::until(&mut model, |model| {
        model.state().lesson_stage() == Some(LessonStage::Playing(0))
    });
    let during_setup = model.shown.focus().scene.clone();

    classroom::until(&mut model, |model| {
        model.state().lesson_stage() != Some(LessonStage::Playing(0))
    });

    assert!(during_setup.is_authored);
    assert_eq!(model.shown.focus().scene, during_setup);
}

mod slow {
    use super::*;

    /// With `--nocapture`, this prints the time of each step and line.
    #[test]
    fn no_step_of_the_library_plays_for_more_than_twelve_seconds() {
        for id in seeds::sample_of(library::incident_ids()) {
            let story = Story::from_scenario(&library::load(id).expect("it is in the library"));
            for step in 0..story.steps.len() {
                assert_plays_in_time(&story, step);
            }
        }
    }

    #[test]
    fn a_wait_says_what_the_cluster_in_the_picture_is_doing() {
        let (mut model, story) = playing("tikv-18440", 4);

        let lines = lines_until_ready(&mut model);

        let texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
        assert!(texts.len() <= 12, "{texts:#?}");
        for (words, stage) in [
            ("destroys the TiFlash learners", RecoveryStage::TombstoneTiFlashLearner),
            ("forces a surviving replica", RecoveryStage::ForceLeader),
            ("turns the failed voters into learners", RecoveryStage::DemoteFailedVoter),
        ] {
            let line = lines.iter().find(|line| line.text.contains(words));
            let line = line.unwrap_or_else(|| panic!("no “{words}” in {texts:#?}"));
            assert!(line.pictures.len() as f64 * FRAME_MS >= 1_400.0, "{words}");
            for picture in &line.pictures {
                assert_eq!(
                    picture.panels[0].pd_activity,
                    Some(PdActivity::Recovery(stage)),
                    "{words}"
                );
            }
        }
        let played = model.runs.run().clusters()[0].cluster.fingerprint();
        assert_eq!(played, story.steps[4].panels[0].view.fingerprint);
    }
}
