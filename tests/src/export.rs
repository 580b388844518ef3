//! Exports a story as `regionscope figure` does, with the marks of its dial.

use anyhow::Result;
use figure::Story;
use site::results::dial_marks::marks_for;
use site::{Bundle, Files, TalkStory};
use view::Lang;

/// The site of an author's own scenario.
pub fn own_site(bundle: &Bundle, story: Story) -> Result<Files> {
    let marks = marks_for(&story.scenario)?;
    site::build_for_scenario(bundle, story, marks, &site::FigureFolder::default())
}

/// The story as one HTML file.
pub fn single_file(story: &Story, lang: Lang, bundle: &Bundle) -> Result<String> {
    site::single_file(&[talk_story(story.clone())?], lang, bundle, None)
}

/// The story as a part of a single file.
pub fn talk_story(story: Story) -> Result<TalkStory> {
    Ok(TalkStory { marks: marks_for(&story.scenario)?, story })
}
