//! Renders the clusters at the end of a story's step as HTML or as an SVG
//! file: a headline, a sentence and a scene.

use std::rc::Rc;

use text::Lang;
use view::picture::Size;
use view::scene::Omission;
use yew::{Html, classes, html};

use super::slides::rows_by_line;
use crate::drawing::{self, Drawing, SceneView};
use crate::page_parts::terms::{Glossary, with_code};
use crate::story::{PlayedStep, Story};

/// The size that a static scene is laid out for. A page contains the scene in every format, and its
/// style sheet shows one that fits without being scaled down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SceneFormat {
    /// A desktop window, or a 16:9 projector.
    Wide,
    /// A wide column of documentation, or magnified, a projector of 4:3 or 16:10.
    Medium,
    /// A frame of 640 to 700 by 420 px.
    Low,
    /// A phone. The panels of two compared releases are stacked.
    Narrow,
}

impl SceneFormat {
    pub const ALL: [SceneFormat; 4] =
        [SceneFormat::Wide, SceneFormat::Medium, SceneFormat::Low, SceneFormat::Narrow];

    /// The width and height in pixels that the scene is laid out for.
    pub fn size(self) -> Size {
        match self {
            SceneFormat::Wide => Size { width: 1140, height: 500, font: 18 },
            SceneFormat::Medium => Size::new(660, 360),
            SceneFormat::Low => Size::new(616, 262),
            SceneFormat::Narrow => Size::new(296, 500),
        }
    }

    /// The size for all steps of a story. It leaves room for the most lines that a step has below
    /// its scene, so that the scene does not move from step to step.
    pub fn size_in_story(self, story: &Story, lang: Lang) -> Size {
        /// Heights in full screen: of a row, and of the space around a line.
        const ROW_HEIGHT: usize = 27;
        const LINE_SPACING: usize = 14;
        /// The most height that a scene gives up for the lines. The medium scene has less to spare.
        const MAX_LINES_HEIGHT: usize = 200;
        const MAX_MEDIUM_LINES_HEIGHT: usize = 100;

        // On a phone, a runbook has a shorter scene, so that a step and its commands fit the
        // screen.
        if self == SceneFormat::Narrow && story.is_runbook() {
            return Size::new(334, 310);
        }

        // The introduction's reader needs the switches in sight, above the filled button.
        if self == SceneFormat::Narrow && story.scenario.is_introduction() {
            return Size { height: 400, ..self.size() };
        }

        // A medium scene shrinks only in a talk, whose box has a fixed height.
        let max_lines_height = match self {
            SceneFormat::Wide | SceneFormat::Narrow => MAX_LINES_HEIGHT,
            SceneFormat::Medium if story.is_talk() => MAX_MEDIUM_LINES_HEIGHT,
            SceneFormat::Medium | SceneFormat::Low => 0,
        };
        let lines_height = |step: &PlayedStep| -> usize {
            let lines = rows_by_line(story, step, lang);
            lines.iter().map(|rows| rows.len() * ROW_HEIGHT + LINE_SPACING).sum()
        };
        let lines_height = story.steps.iter().map(lines_height).max().unwrap_or(0);
        let size = self.size();
        Size { height: size.height - lines_height.min(max_lines_height) as u32, ..size }
    }

    fn class(self) -> &'static str {
        match self {
            SceneFormat::Wide => "for-wide",
            SceneFormat::Medium => "for-medium",
            SceneFormat::Low => "for-low",
            SceneFormat::Narrow => "for-narrow",
        }
    }
}

/// Renders a step as a section with the element ID `id`, and with `below_scene` at its end.
/// If the scene is `interactive`, its parts are buttons and switches. The sentence links its terms
/// to the `glossary`, unless the scene leaves out jargon, of which their explanations are full.
pub fn step_section(
    step: &PlayedStep,
    id: &str,
    scene_size: impl Fn(SceneFormat) -> Size,
    below_scene: Option<Html>,
    interactive: bool,
    glossary: &Glossary,
) -> Html {
    let title_id = format!("{id}-title");
    let lang = glossary.lang;
    let sentence = if step.scene.omitted.includes(Omission::Jargon) {
        with_code(&step.sentence(lang))
    } else {
        glossary.link_text_with_code(&step.sentence(lang))
    };
    html! {
        <section class="moment" id={id.to_owned()} aria-labelledby={title_id.clone()}>
            <h2 id={title_id}>{ with_code(step.title.get(lang)) }</h2>
            <p class="say">{ sentence }</p>
            { scenes(step, scene_size, interactive, lang) }
            { below_scene.unwrap_or_default() }
        </section>
    }
}

/// Renders a step's scene in every format. The style sheet shows the one that fits.
pub fn scenes(
    step: &PlayedStep,
    scene_size: impl Fn(SceneFormat) -> Size,
    interactive: bool,
    lang: Lang,
) -> Html {
    let scene = |format: SceneFormat| {
        let size = scene_size(format);
        let Size { width, height, font } = size;
        let picture = step.picture(size, lang);
        let drawing = Rc::new(Drawing::with_still_messages(&picture, lang));
        html! {
            <div class={classes!("scene", format.class())}
                data-size={format!("{width} {height} {font}")}
                data-cards-top={drawing::px(picture.last_cards_top())}>
                <SceneView {drawing} {interactive} />
            </div>
        }
    };
    SceneFormat::ALL.map(scene).into_iter().collect()
}

/// Draws the first panel of a step without its heading, as small as its text allows.
pub fn thumbnail(step: &PlayedStep, lang: Lang) -> Drawing {
    let first = PlayedStep {
        panels: step.panels[..1].to_vec(),
        is_shared: true,
        earlier: None,
        ..step.clone()
    };
    first.drawing(Size::new(350, 240), lang)
}

/// A step as a standalone SVG file in the wide format, with all lines below its scene.
pub fn svg_file(story: &Story, step: &PlayedStep, lang: Lang) -> String {
    let drawing = step.drawing(SceneFormat::Wide.size(), lang);
    let rows = rows_by_line(story, step, lang).concat();
    drawing::svg_file_with_rows(step.title.get(lang), &step.sentence(lang), &drawing, &rows)
}
