//! Exports a story as `regionscope figure` does, with the marks of its dial.

use anyhow::Result;
use figure::Story;
use site::results::dial_marks::marks_for;
use site::{Bundle, Files, StoryWithMarks};
use view::Lang;

/// The site of an author's own scenario.
pub fn own_site(bundle: &Bundle, story: Story) -> Result<Files> {
    let marks = marks_for(&story.scenario)?;
    site::build_for_scenario(bundle, story, marks, &site::FigureFolder::default())
}

/// The story as one HTML file.
pub fn single_file(story: &Story, lang: Lang, bundle: &Bundle) -> Result<String> {
    site::single_file(&[with_marks(story.clone())?], lang, bundle, None)
}

/// The story with the marks of its dial.
pub fn with_marks(story: Story) -> Result<StoryWithMarks> {
    Ok(StoryWithMarks { marks: marks_for(&story.scenario)?, story })
}
