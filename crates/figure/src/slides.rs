//! A story as slides of 16:9, and as the frames of an animation. Each is an SVG file.

use text::Lang;

use crate::Story;
use crate::drawing::{Drawing, MOVEMENT_MS, SLIDE_SCENE, slide_file};
use crate::story::Moment;

/// The time between two frames of a movement, in milliseconds. GIF needs a multiple of 10.
const FRAME_MS: u32 = 50;

/// One picture of an animation.
pub struct Frame {
    /// The slide.
    pub svg: String,
    /// How long it is shown, in milliseconds.
    pub ms: u32,
    /// Whether it is the end of a step, and no part of a movement.
    pub is_still: bool,
}

/// A step under its title and its sentence.
pub fn slide(moment: &Moment, lang: Lang) -> String {
    slide_file(moment.title.get(lang), &moment.sentence(lang), &moment.drawing(SLIDE_SCENE, lang))
}

/// Each step moves out of the one before, as it does in the page, and stays until it has been read.
pub fn animation(story: &Story, lang: Lang) -> Vec<Frame> {
    let mut frames = Vec::new();
    let mut before: Option<Drawing> = None;
    for moment in &story.moments {
        let (title, sentence) = (moment.title.get(lang), moment.sentence(lang));
        let drawing = moment.drawing(SLIDE_SCENE, lang);
        if let Some(before) = before.as_ref().filter(|before| before.moves_to(&drawing)) {
            for ms in (FRAME_MS..MOVEMENT_MS as u32).step_by(FRAME_MS as usize) {
                let between = Drawing::between(before, &drawing, f64::from(ms) / MOVEMENT_MS);
                let svg = slide_file(title, &sentence, &between);
                frames.push(Frame { svg, ms: FRAME_MS, is_still: false });
            }
        }
        // A Chinese character has three bytes, and takes about three letters' time to read.
        let reading_ms = 30 * (title.len() + sentence.len()) as u32;
        let svg = slide_file(title, &sentence, &drawing);
        frames.push(Frame { svg, ms: (1_500 + reading_ms).min(8_000), is_still: true });
        before = Some(drawing);
    }
    frames
}
