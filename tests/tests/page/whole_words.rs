//! Each output of a story has all the words that its author has put in, however long they are.

use anyhow::{Context, Result};
use figure::Story;
use figure::drawing::{SLIDE_SCENE_SIZE, SLIDE_SIZE, export, export_slide, slide_file};
use figure::story::step_view::{self, SceneFormat};
use figure::story::{slides, small_scene};
use tests::export::{own_site, single_file};
use tests::wordy_story::{self, words};
use view::Lang;

use super::runbook::plain_text;
use super::site::bundle;

/// The texts that the picture of each step has.
const STEP_FIELDS: [&[&str]; 2] = [&["HEADLINE", "CAPTION"], &["VERDICT", "ESSAY"]];

const ALL_FIELDS: [&str; 8] =
    ["TITLE", "OPENING", "HEADLINE", "NOTE", "CAPTION", "VERDICT", "ESSAY", "CAUSE"];

fn story() -> Result<Story> {
    Ok(Story::from_scenario(&wordy_story::scenario()?))
}

fn assert_has(output: &str, markup: &str, fields: &[&str], lang: Lang) {
    let text = plain_text(markup);
    for field in fields {
        let expected = plain_text(&words(field, lang));
        assert!(text.contains(&expected), "{output} in {lang:?} lacks words of {field}");
    }
}

/// The number in the first attribute of this name.
fn attribute(markup: &str, name: &str) -> Result<f64> {
    let (_, rest) = markup.split_once(&format!(" {name}=\"")).context(name.to_owned())?;
    Ok(rest.split('"').next().unwrap_or_default().parse()?)
}

/// The lines above an SVG file's scene. Checks that they lie within the file's width, and that they
/// leave the scene its place.
fn heading_lines<'a>(output: &str, svg: &'a str) -> Result<Vec<&'a str>> {
    /// The width of a digit in common fonts, in ems.
    const DIGIT_EMS: f64 = 0.55;

    // The file's title and description are not drawn.
    let (head, drawn) = svg.split_once("</style>").context("it has a style sheet")?;
    let (heading, scene) = drawn.split_once("<g transform=\"translate(").context("a scene")?;
    let scene_top: f64 = scene.split([' ', ')']).nth(1).context("its corner")?.parse()?;
    assert!(scene_top < 0.75 * attribute(head, "height")?, "{output} has no room for its scene");

    let lines: Vec<&str> = heading.lines().filter(|line| line.starts_with("<text")).collect();
    for line in &lines {
        let digits = plain_text(line).chars().filter(char::is_ascii_digit).count() as f64;
        let right = attribute(line, "x")? + digits * DIGIT_EMS * attribute(line, "font-size")?;
        assert!(right < attribute(head, "width")?, "{output} is too narrow for {line}");
        assert!(attribute(line, "y")? < scene_top, "{output} has its scene over {line}");
    }
    Ok(lines)
}

fn assert_draws(output: &str, svg: &str, fields: &[&str], lang: Lang) -> Result<()> {
    assert_has(output, &heading_lines(output, svg)?.concat(), fields, lang);
    Ok(())
}

#[test]
fn a_steps_slides_have_all_its_words_in_a_font_for_an_audience() -> Result<()> {
    let story = story()?;
    for lang in Lang::ALL {
        let mut all_slides = Vec::new();
        for (step, fields) in story.steps.iter().zip(STEP_FIELDS) {
            let slides = slides::slides(&story, step, lang);
            let mut lines = Vec::new();
            for slide in &slides {
                assert_eq!(attribute(slide, "height")?, f64::from(SLIDE_SIZE.1));
                lines.extend(heading_lines("a slide", slide)?);
            }
            for line in &lines {
                assert!(attribute(line, "font-size")? >= 17.0, "{line}");
            }

            // Each slide repeats the title between the parts of the sentence.
            let (titles, sentence): (Vec<&str>, Vec<&str>) =
                lines.into_iter().partition(|line| line.contains("font-weight"));
            assert_has("the slides", &[titles, sentence].concat().concat(), fields, lang);
            all_slides.extend(slides);
        }

        let frames = slides::animation_frames(&story, lang).into_iter();
        let stills: Vec<_> = frames.filter(|frame| frame.is_still).map(|frame| frame.svg).collect();
        assert!(stills == all_slides, "the animation lacks a slide");
    }
    Ok(())
}

#[test]
fn a_single_picture_of_a_step_has_all_its_words() -> Result<()> {
    let story = story()?;
    for lang in Lang::ALL {
        for (step, fields) in story.steps.iter().zip(STEP_FIELDS) {
            assert_draws("a picture", &step_view::svg_file(&story, step, lang), fields, lang)?;

            let scene = step.drawing(SLIDE_SCENE_SIZE, lang);
            let saved = slide_file(step.title.get(lang), &step.sentence(lang), &scene);
            assert_draws("Save picture", &saved, fields, lang)?;
        }
    }
    Ok(())
}

#[test]
fn the_exports_of_a_moment_have_the_whole_title() -> Result<()> {
    let story = story()?;
    let view = &story.steps[0].panels[0].view;
    for lang in Lang::ALL {
        let title = story.title.get(lang);
        assert_draws("svg", &export(view, title, lang), &["TITLE"], lang)?;
        assert_draws("png", &export_slide(view, title, lang), &["TITLE"], lang)?;
        assert_has("itf", &view::export::itf::itf(title, [view].into_iter()), &["TITLE"], lang);
    }
    Ok(())
}

#[test]
fn a_short_verdict_is_whole_in_a_picture_of_any_size() -> Result<()> {
    let story = story()?;
    let step = &story.steps[1];
    let (_, verdict) = step.panels[1].stated_outcome().context("it has a verdict")?;
    let sizes = SceneFormat::ALL.map(SceneFormat::size);
    for lang in Lang::ALL {
        for size in sizes.into_iter().chain([small_scene::SIZE.for_stacked_pair()]) {
            let file = figure::drawing::svg_file("", "", &step.drawing(size, lang));
            let (_, drawn) = file.split_once("</style>").context("it has a style sheet")?;
            let text = plain_text(drawn);
            assert!(text.contains(&plain_text(verdict.get(lang))), "{size:?}: {text}");
        }
    }
    Ok(())
}

#[test]
fn both_verdicts_follow_the_caption_if_either_release_asks_for_messages() -> Result<()> {
    let mut looks = wordy_story::scenario()?.steps[1].scenes.clone();
    looks[0].shows_sequence = true;

    let sentence = figure::story::staging::step_sentence(looks.iter(), Lang::En);

    assert!(sentence.ends_with("8.5.8: Neither reads nor writes are possible now"), "{sentence}");
    Ok(())
}

#[test]
fn the_markdown_page_has_all_words() -> Result<()> {
    let files = site::markdown_files(&story()?);
    for (path, lang) in [("wordy.md", Lang::En), ("zh/wordy.md", Lang::Zh)] {
        assert_has(path, &str::from_utf8(&files[path])?.replace('\\', ""), &ALL_FIELDS, lang);
    }
    Ok(())
}

mod slow {
    use super::*;

    #[test]
    fn pages_frames_and_single_files_have_all_words() -> Result<()> {
        let story = story()?;
        let files = own_site(&bundle(), story.clone())?;
        for (folder, lang) in [("", Lang::En), ("zh/", Lang::Zh)] {
            assert_has("single file", &single_file(&story, lang, &bundle())?, &ALL_FIELDS, lang);
            for page in ["index.html", "incidents/wordy.html", "embed/wordy.html"] {
                let path = format!("{folder}{page}");
                assert_has(&path, str::from_utf8(&files[&path])?, &ALL_FIELDS, lang);
            }
        }
        Ok(())
    }
}
