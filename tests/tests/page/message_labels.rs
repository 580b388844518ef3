//! A flying message covers no text, and its label does not contradict the picture.

use figure::drawing::{Area, Drawing, DrawnMessage, Pose, Shape};
use view::Lang;
use view::picture::{Band, Size, Span, Traffic};
use view::scene::{Scene, ZoomLevel};

use super::labels::{BOTH_DISTANCES, CLOSE, DESKTOP, Play};

/// The frames of the 40 seconds after these commands that show a vote, with their messages.
fn frames_with_votes(lines: &str, zoom: ZoomLevel) -> Vec<Drawing> {
    const FRAME_MS: u32 = 100;
    let mut play = Play::after(lines);
    let scene = Scene::with_zoom(zoom);
    let mut traffic = Traffic::default();
    let mut frames = Vec::new();
    for _ in 0..400 {
        play.wait(FRAME_MS.into());
        let picture = play.picture(&scene, DESKTOP);
        traffic.advance(play.cluster(), FRAME_MS.into(), &picture.panels[0], scene.layers);
        let mut dots = traffic.dots(&picture.panels[0], scene.layers);
        dots.retain(|dot| !dot.is_waiting());

        if dots.iter().any(|dot| dot.content.is_vote()) {
            let mut drawing = Drawing::from_picture(&picture, Lang::En);
            let messages = drawing.draw_messages(&[&dots], Lang::En);
            drawing.items.extend(messages.iter().flat_map(DrawnMessage::placed_shapes));
            frames.push(drawing);
        }
    }
    frames
}

fn shows(frame: &Drawing, wanted: &str) -> bool {
    frame.texts().any(|text| text == wanted)
}

#[test]
fn the_labels_of_an_election_cover_no_text() {
    for zoom in BOTH_DISTANCES {
        let frames = frames_with_votes("stop store 1", zoom);

        assert!(frames.iter().any(|frame| shows(frame, "Pre-vote?") && shows(frame, "Candidate")));
        for frame in &frames {
            assert_eq!(tests::drawing::faults(frame, DESKTOP), [""; 0], "{zoom:?}");
        }
    }
}

#[test]
fn no_vote_is_refused_under_an_elected_leader() {
    let mut refusals = 0;
    // Whether two candidates meet depends on the moment of the failure.
    for seconds in 0..3 {
        for frame in frames_with_votes(&format!("stop pd; wait {seconds}s; stop store 1"), CLOSE) {
            if shows(&frame, "Vote refused") {
                refusals += 1;
                assert!(!shows(&frame, "Leader"), "after {seconds} s");
            }
        }
    }
    assert!(refusals > 0);
}

/// The area of a message's label after `ms` of the browser's animation, if it is visible then.
fn label_area_after(message: &DrawnMessage, ms: f64) -> Option<Area> {
    let [Shape::Box(pill, _), Shape::Text(_)] =
        [&message.shapes[0].shape, &message.shapes.get(1)?.shape]
    else {
        return None;
    };
    let leg = message.leg?;
    let share = (ms - leg.delay_ms) / leg.duration_ms;
    if !(0.0..=1.0).contains(&share) {
        return None;
    }
    let poses = message.poses_to(leg.to);
    let place = share * (poses.len() - 1) as f64;
    let (from, to) = (poses[place.floor() as usize].offset, poses[place.ceil() as usize].offset);
    let x = from.0 + (to.0 - from.0) * place.fract();
    let y = from.1 + (to.1 - from.1) * place.fract();
    // The rounded ends of two labels may touch.
    let (width, height) = (0.7 * pill.span.width, 0.7 * pill.band.height);
    Some(Area {
        span: Span { left: x - width / 2.0, width },
        band: Band { top: y - height / 2.0, height },
    })
}

#[test]
fn the_labels_of_an_election_do_not_meet_on_their_way() {
    let scene = Scene::with_zoom(ZoomLevel::Region(sim::RegionId(52973)));
    let mut play = Play::with_eight_stores();
    play.enter("load tpcc.stock 1/s; wait 5s; stop store 1");
    let mut traffic = Traffic::default();
    let mut most_labels = 0;
    for _ in 0..250 {
        play.wait(100);
        let picture = play.picture(&scene, DESKTOP);
        traffic.advance(play.cluster(), 100.0, &picture.panels[0], scene.layers);
        let dots = traffic.dots(&picture.panels[0], scene.layers);
        let messages = Drawing::from_picture(&picture, Lang::En).draw_messages(&[&dots], Lang::En);

        // These times miss the instants at which a request turns into its answer.
        for ms in (7..3_000).step_by(50).map(f64::from) {
            let areas: Vec<Area> =
                messages.iter().filter_map(|message| label_area_after(message, ms)).collect();
            most_labels = most_labels.max(areas.len());
            for (index, area) in areas.iter().enumerate() {
                assert!(!areas[..index].iter().any(|other| other.overlaps(*area)), "after {ms} ms");
            }
        }
    }
    assert!(most_labels > 1);
}

const PHONE: Size = Size::new(364, 474);

/// The picture of the front page's cluster, and the messages of the next five seconds.
fn drawing_with_messages(zoom: ZoomLevel, size: Size) -> (Drawing, Vec<DrawnMessage>) {
    let picture = Play::after("").picture(&Scene::with_zoom(zoom), size);
    let drawing = Drawing::from_picture(&picture, Lang::En);
    let messages = messages_over(&drawing, zoom, size);
    (drawing, messages)
}

fn messages_over(drawing: &Drawing, zoom: ZoomLevel, size: Size) -> Vec<DrawnMessage> {
    const FRAME_MS: u32 = 100;
    let mut play = Play::after("");
    let scene = Scene::with_zoom(zoom);
    let mut traffic = Traffic::default();
    let mut messages = Vec::new();
    for _ in 0..50 {
        play.wait(FRAME_MS.into());
        let panel = &play.picture(&scene, size).panels[0];
        traffic.advance(play.cluster(), FRAME_MS.into(), panel, scene.layers);
        messages.extend(drawing.draw_messages(&[&traffic.dots(panel, scene.layers)], Lang::En));
    }
    assert!(!messages.is_empty(), "no message flies at {zoom:?} in {size:?}");
    messages
}

/// The text of the drawing that a message reaches into at one of its poses, if any.
fn text_under<'a>(drawing: &'a Drawing, message: &DrawnMessage, pose: &Pose) -> Option<&'a str> {
    let (width, height) = match message.shapes[0].shape {
        Shape::Box(area, _) => (area.span.width, area.band.height),
        Shape::Glyph(_, _, radius) => (2.0 * radius, 2.0 * radius),
        Shape::Curve(_) | Shape::Tear(_) | Shape::Text(_) => panic!("a message is a box or a dot"),
    };
    let (x, y) = pose.offset;
    let span = Span { left: x - width / 2.0, width };
    let area = Area { span, band: Band { top: y - height / 2.0, height } };
    drawing.items.iter().find_map(|item| {
        let Shape::Text(text) = &item.shape else { return None };
        text.area().overlaps(area).then_some(text.content.as_str())
    })
}

#[test]
fn no_label_lies_on_the_path_of_a_message() {
    for (zoom, size, label) in [
        (CLOSE, DESKTOP, "slow link"),
        (CLOSE, PHONE, "slow link"),
        (ZoomLevel::Cluster, DESKTOP, "Indexes stay on TiKV"),
        (ZoomLevel::Cluster, DESKTOP, "Learner"),
    ] {
        let (drawing, messages) = drawing_with_messages(zoom, size);

        assert!(shows(&drawing, label), "no “{label}” in {size:?}");
        for message in &messages {
            for pose in message.poses_to(1.0) {
                assert_eq!(text_under(&drawing, message, &pose), None, "{zoom:?} in {size:?}");
            }
        }
    }
}

#[test]
fn a_message_passes_behind_a_label_that_has_no_other_place() {
    // Move a text into the middle of a message's path.
    let (mut drawing, messages) = drawing_with_messages(CLOSE, DESKTOP);
    let poses = messages[0].poses_to(1.0);
    let text = drawing.items.iter_mut().find_map(|item| {
        let Shape::Text(text) = &mut item.shape else { return None };
        (text.content == "Follower").then_some(text)
    });
    text.expect("a replica follows").position = poses[poses.len() / 2].offset;

    let messages = messages_over(&drawing, CLOSE, DESKTOP);

    assert!(count_hidden_crossings(&drawing, &messages) > 0);
}

/// Checks that no message covers a text. Returns the number of poses in which one is behind a text.
fn count_hidden_crossings(drawing: &Drawing, messages: &[DrawnMessage]) -> usize {
    let mut crossings = 0;
    for message in messages {
        for pose in message.poses_to(1.0) {
            if let Some(text) = text_under(drawing, message, &pose) {
                crossings += 1;
                assert!(pose.opacity == 0.0, "a message covers “{text}”");
            }
        }
        // A message that stands still is moved beside the text.
        for item in message.placed_shapes() {
            let Shape::Box(area, _) = item.shape else { continue };
            let pose = Pose { offset: (area.span.middle(), area.band.middle()), opacity: 1.0 };
            assert_eq!(text_under(drawing, message, &pose), None);
        }
    }
    crossings
}
