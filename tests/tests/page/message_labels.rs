//! The label of a flying message covers no text, and does not contradict the picture.

use figure::drawing::{Drawing, DrawnMessage};
use view::Lang;
use view::picture::Traffic;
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
