//! Renders a story as 16:9 slides, one for each step, and as the
//! frames of an animation. Each slide or frame is an SVG file.
//!
//! A *runbook* is a story that shows a procedure. Its slides also list the procedure of each
//! step, which continues on further slides if it is long. A *talk* lists only the commands.

use text::Lang;

use super::procedure::rows::line_rows;
use crate::Story;
use crate::drawing::{
    Drawing, MOVEMENT_MS, Movement, ROW_WIDTH, RowKind, TextRow, sentence_parts,
    slide_file_with_rows, slide_scene_size,
};
use crate::story::PlayedStep;

/// The time between two frames of a movement, in milliseconds. GIF needs a multiple of 10.
const FRAME_MS: u32 = 50;

/// The most rows of a procedure on a slide, unless a single command needs more.
const MAX_ROWS: usize = 7;

/// The most rows that a slide gives to a single command. A longer one continues on the next slide.
const MAX_ROWS_OF_COMMAND: usize = 13;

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

/// The slides of one step: its title, its sentence, its scene and the lines below that.
/// There is more than one if the sentence or the procedure does not fit.
pub fn slides(story: &Story, step: &PlayedStep, lang: Lang) -> Vec<String> {
    let slides = StepSlides::new(story, step, lang);
    (0..slides.parts.len()).map(|part| slides.file(part, &slides.drawing)).collect()
}

/// The end of a slide's file name, such as `-3.png`. `step_number` is the step's number in
/// addresses. `part` counts the step's slides from 1.
pub fn file_ending(step_number: usize, part: usize) -> String {
    format!("-{step_number}{}", part_ending(part))
}

/// The end of the file name of a step's slide: `.png`, and then `_part2.png`, which sorts after it.
pub fn part_ending(part: usize) -> String {
    if part == 1 { ".png".to_owned() } else { format!("_part{part}.png") }
}

/// The content of a step's slides.
struct StepSlides<'a> {
    title: &'a str,
    drawing: Drawing,
    /// There is at least one slide.
    parts: Vec<SlidePart>,
    reserved_rows: usize,
}

/// The texts of one of a step's slides.
struct SlidePart {
    sentence: String,
    rows: Vec<TextRow>,
}

impl<'a> StepSlides<'a> {
    fn new(story: &Story, step: &'a PlayedStep, lang: Lang) -> StepSlides<'a> {
        let title = step.title.get(lang);
        let reserved_rows = reserved_rows(story, lang);
        // The title needs room for its count too.
        let sentences = sentence_parts(&counted(title, 9, 9), &step.sentence(lang), reserved_rows);
        let rows = split_into_parts(&rows_by_line(story, step, lang), reserved_rows);

        // The end of the sentence stays above a procedure that continues.
        let part = |index: usize| SlidePart {
            sentence: sentences[index.min(sentences.len() - 1)].clone(),
            rows: rows.get(index).cloned().unwrap_or_default(),
        };
        StepSlides {
            title,
            drawing: step.drawing(slide_scene_size(reserved_rows), lang),
            parts: (0..sentences.len().max(rows.len())).map(part).collect(),
            reserved_rows,
        }
    }

    /// One slide as an SVG file. If the step has several, the title ends with their count.
    fn file(&self, part: usize, drawing: &Drawing) -> String {
        let title = match self.parts.len() {
            1 => self.title.to_owned(),
            count => counted(self.title, part + 1, count),
        };
        let SlidePart { sentence, rows } = &self.parts[part];
        slide_file_with_rows(&title, sentence, rows, self.reserved_rows, drawing)
    }
}

/// A title with a count like "(2/3)".
fn counted(title: &str, number: usize, count: usize) -> String {
    format!("{title} ({number}/{count})")
}

/// The rows of each line below a step's scene.
pub(crate) fn rows_by_line(story: &Story, step: &PlayedStep, lang: Lang) -> Vec<Vec<TextRow>> {
    let lines = story.lines_below_scene(step, lang);
    lines.iter().map(|line| line_rows(line, ROW_WIDTH, lang)).collect()
}

/// The rows to reserve below the scene. All slides of a story reserve the same number, so that the
/// scene keeps its size.
fn reserved_rows(story: &Story, lang: Lang) -> usize {
    let mut reserved = 0;
    for step in &story.steps {
        let lines = rows_by_line(story, step, lang);
        reserved = reserved.max(lines.concat().len().min(MAX_ROWS));
        // A command stays on one slide, but its answer may continue on the next.
        for rows in &lines {
            let command_end = rows.iter().rposition(|row| row.kind == RowKind::Command);
            reserved = reserved.max(command_end.map_or(0, |last| last + 1));
        }
    }
    reserved.min(MAX_ROWS_OF_COMMAND)
}

/// Distributes the lines over slides of `max_rows`. A line that does not fit begins a new slide,
/// and is divided only if it is longer than a whole one.
fn split_into_parts(lines: &[Vec<TextRow>], max_rows: usize) -> Vec<Vec<TextRow>> {
    let mut parts = Vec::new();
    let mut part = Vec::new();
    for rows in lines.iter().flat_map(|rows| rows.chunks(max_rows)) {
        if part.len() + rows.len() > max_rows {
            parts.push(std::mem::take(&mut part));
        }
        part.extend_from_slice(rows);
    }
    parts.push(part);
    parts
}

/// The frames of a whole story. For each step, the shapes move from the previous step's
/// drawing to the new one, as on the page, and then stand still long enough to read the text.
pub fn animation_frames(story: &Story, lang: Lang) -> Vec<SlideFrame> {
    let mut frames = Vec::new();
    let mut previous_drawing: Option<Drawing> = None;
    for step in &story.steps {
        let slides = StepSlides::new(story, step, lang);

        // The frames of the movement from the previous step, if anything moves.
        if let Some(previous) = &previous_drawing
            && previous.needs_movement_to(&slides.drawing)
        {
            let movement = Movement::between(previous, &slides.drawing);
            for elapsed_ms in (FRAME_MS..MOVEMENT_MS as u32).step_by(FRAME_MS as usize) {
                let svg = slides.file(0, &movement.frame(f64::from(elapsed_ms) / MOVEMENT_MS));
                frames.push(SlideFrame { svg, duration_ms: FRAME_MS, is_still: false });
            }
        }

        // A still frame for each slide, which is shown longer if it has more text.
        for (part, SlidePart { sentence, rows }) in slides.parts.iter().enumerate() {
            let row_bytes: usize = rows.iter().map(|row| row.text.len()).sum();
            let text_bytes = (slides.title.len() + sentence.len() + row_bytes) as u32;
            let duration_ms = (MIN_STILL_MS + READING_MS_PER_BYTE * text_bytes).min(MAX_STILL_MS);
            let svg = slides.file(part, &slides.drawing);
            frames.push(SlideFrame { svg, duration_ms, is_still: true });
        }
        previous_drawing = Some(slides.drawing);
    }
    frames
}
