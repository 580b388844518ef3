//! A story as slides of 16:9, and as the frames of an animation. Each is an SVG file.

use text::Lang;

use crate::Story;
use crate::drawing::{Drawing, MOVEMENT_MS, Movement, slide_file, slide_scene};
use crate::story::Moment;

/// The time between two frames of a movement, in milliseconds. GIF needs a multiple of 10.
const FRAME_MS: u32 = 50;

/// The most lines of commands on a slide, and the most characters in one.
const MOST_COMMANDS: usize = 6;
const LONGEST_COMMAND: usize = 110;

/// One picture of an animation.
pub struct Frame {
    /// The slide.
    pub svg: String,
    /// How long it is shown, in milliseconds.
    pub ms: u32,
    /// Whether it is the end of a step, and no part of a movement.
    pub is_still: bool,
}

/// A step under its title and its sentence. In a runbook, its commands are below.
pub fn slide(story: &Story, moment: &Moment, lang: Lang) -> String {
    let commands = commands(story, moment, lang);
    let drawing = moment.drawing(slide_scene(commands.len()), lang);
    slide_file(moment.title.get(lang), &moment.sentence(lang), &commands, &drawing)
}

/// The lines below a step's scene. All steps get as many, so that the scene keeps its size, and an
/// ellipsis marks what does not fit.
fn commands(story: &Story, moment: &Moment, lang: Lang) -> Vec<String> {
    if !story.is_runbook() {
        return Vec::new();
    }
    let counts = story.moments.iter().map(|moment| moment.commands.get(lang).lines().count());
    let room = counts.max().unwrap_or(0).min(MOST_COMMANDS);
    let shortened = |line: &str| match line.char_indices().nth(LONGEST_COMMAND) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    };
    let mut lines = Vec::from_iter(moment.commands.get(lang).lines().map(shortened));
    if room < lines.len() {
        lines[room - 1] = "…".to_owned();
    }
    lines.resize(room, String::new());
    lines
}

/// Each step moves out of the one before, as it does in the page, and stays until it has been read.
pub fn animation(story: &Story, lang: Lang) -> Vec<Frame> {
    let mut frames = Vec::new();
    let mut before: Option<Drawing> = None;
    for moment in &story.moments {
        let (title, sentence) = (moment.title.get(lang), moment.sentence(lang));
        let commands = commands(story, moment, lang);
        let drawing = moment.drawing(slide_scene(commands.len()), lang);
        if let Some(before) = before.as_ref().filter(|before| before.moves_to(&drawing)) {
            let movement = Movement::between(before, &drawing);
            for ms in (FRAME_MS..MOVEMENT_MS as u32).step_by(FRAME_MS as usize) {
                let between = movement.frame(f64::from(ms) / MOVEMENT_MS);
                let svg = slide_file(title, &sentence, &commands, &between);
                frames.push(Frame { svg, ms: FRAME_MS, is_still: false });
            }
        }
        // A Chinese character has three bytes, and takes about three letters' time to read.
        let reading_ms = 30 * (title.len() + sentence.len() + commands.concat().len()) as u32;
        let svg = slide_file(title, &sentence, &commands, &drawing);
        frames.push(Frame { svg, ms: (1_500 + reading_ms).min(8_000), is_still: true });
        before = Some(drawing);
    }
    frames
}
