//! Renders a story as 16:9 slides, one for each *moment* (the state after a step), and as the
//! frames of an animation. Each slide or frame is an SVG file.
//!
//! A *runbook* is a story that shows a procedure. Its slides also list the commands of each step.

use text::Lang;

use crate::Story;
use crate::drawing::{Drawing, MOVEMENT_MS, Movement, slide_file, slide_scene_size};
use crate::story::Moment;

/// The time between two frames of a movement, in milliseconds. GIF needs a multiple of 10.
const FRAME_MS: u32 = 50;

/// The maximum number of command lines on a slide, and of characters in one line.
const MAX_COMMAND_LINES: usize = 6;
const MAX_COMMAND_CHARS: usize = 110;

/// A finished step is shown for `MIN_STILL_MS` plus the time to read it, up to `MAX_STILL_MS`.
const MIN_STILL_MS: u32 = 1_500;
const MAX_STILL_MS: u32 = 8_000;

/// Bytes suit both languages: a Chinese character has three, and takes about as long to read as
/// three letters.
const READING_MS_PER_BYTE: u32 = 30;

/// One frame of an animation.
pub struct SlideFrame {
    /// The frame as an SVG file.
    pub svg: String,
    /// How long the frame is shown, in milliseconds.
    pub duration_ms: u32,
    /// Whether the frame shows a finished step, as opposed to the movement between two steps.
    pub is_still: bool,
}

/// The slide of one moment: its title, its sentence, its scene and, in a runbook, its commands.
pub fn slide(story: &Story, moment: &Moment, lang: Lang) -> String {
    let commands = command_lines(story, moment, lang);
    let drawing = moment.drawing(slide_scene_size(commands.len()), lang);
    slide_file(moment.title.get(lang), &moment.sentence(lang), &commands, &drawing)
}

/// The command lines below a moment's scene. Every slide of a story gets the same number of lines,
/// so that the scene keeps its size. An ellipsis marks text that does not fit.
fn command_lines(story: &Story, moment: &Moment, lang: Lang) -> Vec<String> {
    if !story.is_runbook() {
        return Vec::new();
    }
    let counts = story.moments.iter().map(|moment| moment.commands.get(lang).lines().count());
    let line_count = counts.max().unwrap_or(0).min(MAX_COMMAND_LINES);

    let shortened = |line: &str| match line.char_indices().nth(MAX_COMMAND_CHARS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    };
    let mut lines: Vec<String> = moment.commands.get(lang).lines().map(shortened).collect();
    // If there are too many lines, the last one that is shown becomes an ellipsis.
    if lines.len() > line_count {
        lines[line_count - 1] = "…".to_owned();
    }
    lines.resize(line_count, String::new());
    lines
}

/// The frames of a whole story. For each moment, the shapes move from the previous moment's
/// drawing to the new one, as on the page, and then stand still long enough to read the text.
pub fn animation_frames(story: &Story, lang: Lang) -> Vec<SlideFrame> {
    let mut frames = Vec::new();
    let mut previous_drawing: Option<Drawing> = None;
    for moment in &story.moments {
        let title = moment.title.get(lang);
        let sentence = moment.sentence(lang);
        let commands = command_lines(story, moment, lang);
        let drawing = moment.drawing(slide_scene_size(commands.len()), lang);

        // The frames of the movement from the previous moment, if anything moves.
        if let Some(previous) = &previous_drawing
            && previous.needs_movement_to(&drawing)
        {
            let movement = Movement::between(previous, &drawing);
            for elapsed_ms in (FRAME_MS..MOVEMENT_MS as u32).step_by(FRAME_MS as usize) {
                let interpolated = movement.frame(f64::from(elapsed_ms) / MOVEMENT_MS);
                let svg = slide_file(title, &sentence, &commands, &interpolated);
                frames.push(SlideFrame { svg, duration_ms: FRAME_MS, is_still: false });
            }
        }

        // The still frame, which is shown longer if it has more text.
        let text_bytes = title.len() + sentence.len() + commands.concat().len();
        let still_ms = (MIN_STILL_MS + READING_MS_PER_BYTE * text_bytes as u32).min(MAX_STILL_MS);
        let svg = slide_file(title, &sentence, &commands, &drawing);
        frames.push(SlideFrame { svg, duration_ms: still_ms, is_still: true });
        previous_drawing = Some(drawing);
    }
    frames
}
