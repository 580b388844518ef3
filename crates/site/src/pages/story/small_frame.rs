//! The parts of a story that only the smallest frames show: each step's small scene, the tabs
//! of its releases, and the button that unfolds its sentence. `small-frame.css` shows them,
//! and `player/small-frame.js` handles the buttons.

use std::rc::Rc;

use figure::drawing::{Drawing, SceneView, px};
use figure::story::small_scene;
use figure::{PlayedStep, ReleasePanel, Story};
use text::Lang;
use view::picture::{Panel, Size};
use yew::{Html, html};

use crate::layout::context::PageContext;
use crate::results::sides::short_release_label;

/// The parts of one step. They follow its `.moment`, which the story's own page shares.
pub(super) fn step_parts(story: &Story, step: &PlayedStep, place: PageContext<'_>) -> Html {
    if !is_supported(story, place) {
        return Html::default();
    }

    let lang = place.lang;
    html! {
        <div class="small-frame">
            if !step.sentence(lang).is_empty() {
                <button type="button" class="unfold" aria-expanded="false"
                    aria-label={lang.text("figure-show-sentence")}></button>
            }
            if step.panels.len() > 1 { { release_tabs(step, lang) } }
            { scenes(step, true, lang) }
        </div>
    }
}

/// A tab for each release, with its large value in the colors of its panel.
fn release_tabs(step: &PlayedStep, lang: Lang) -> Html {
    let picture = small_scene::picture(step, 0, lang);
    let tab = |(index, (panel, drawn)): (usize, (&ReleasePanel, &Panel))| {
        // The program's name would leave no room for the value.
        let name = short_release_label(panel.releases[0], lang);
        let grade = drawn.measurement.map(|value| figure::grade_name(value.panel_grade));
        html! {
            <button type="button" value={index.to_string()} data-grade={grade}>
                <span>{ name }</span>
                if let Some(value) = drawn.measurement { { figure::tab_value(value, lang) } }
            </button>
        }
    };
    html! {
        <div class="release-switch" role="group" aria-label={lang.text("figure-shown-release")}>
            { for step.panels.iter().zip(&picture.panels).enumerate().map(tab) }
        </div>
    }
}

/// The picture before the first step, which has no controls.
pub(super) fn start_scene(story: &Story, start: &PlayedStep, place: PageContext<'_>) -> Html {
    html! {
        if is_supported(story, place) {
            <div class="small-frame">{ scenes(start, false, place.lang) }</div>
        }
    }
}

/// A story's own page is not made for frames, so it spares its readers these pictures. A runbook
/// and a talk need a higher frame for their commands.
fn is_supported(story: &Story, place: PageContext<'_>) -> bool {
    let may_be_framed = place.is_embedded || !place.has_site;
    may_be_framed && !story.is_runbook() && !story.is_talk()
}

/// A scene for each of the step's panels. The style sheet shows that of the chosen release.
fn scenes(step: &PlayedStep, interactive: bool, lang: Lang) -> Html {
    let Size { width, height, font } = small_scene::SIZE;
    let scene = |index: usize| {
        let picture = small_scene::picture(step, index, lang);
        let drawing = Rc::new(Drawing::with_still_messages(&picture, lang));
        html! {
            <div class="scene for-small" data-size={format!("{width} {height} {font}")}
                data-panel={(step.panels.len() > 1).then(|| index.to_string())}
                data-cards-top={px(picture.last_cards_top())}>
                <SceneView {drawing} {interactive} />
            </div>
        }
    };
    (0..step.panels.len()).map(scene).collect()
}
