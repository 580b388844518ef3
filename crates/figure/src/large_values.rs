//! The outcome of a comparison without its picture: a card with the large value of each release.

use text::Lang;
use view::picture::Panel;
use view::scene::{Grade, Measurement};
use yew::{Html, classes, html};

use crate::Story;
use crate::drawing::value_and_label;
use crate::step_view::SceneFormat;

/// The values of the last step that shows two releases, with the words and colors of that step's
/// picture. Empty if the story is no comparison.
pub fn large_values(story: &Story, lang: Lang) -> Html {
    let Some(contrast) = story.steps.iter().rfind(|step| step.panels.len() > 1) else {
        return Html::default();
    };
    let picture = contrast.picture(SceneFormat::Wide.size(), lang);
    html! {
        <div class="large-values">
            { for picture.panels.iter().filter_map(|panel| card(panel, lang)) }
        </div>
    }
}

/// A large value with its label, for screen readers: "TiFlash replica: 0%".
pub fn spoken_value(value: Measurement, lang: Lang) -> String {
    let (amount, label) = value_and_label(value, lang);
    format!("{label}: {amount}")
}

fn card(panel: &Panel, lang: Lang) -> Option<Html> {
    let heading = panel.heading.as_ref()?;
    let value = panel.measurement?;
    let (amount, label) = value_and_label(value, lang);
    let is_word = amount.contains(char::is_alphabetic);
    Some(html! {
        <p data-grade={grade_name(value.panel_grade)}>
            <b>{ &heading.release }</b>{ " " }
            <strong class={classes!(is_word.then_some("in-words"))}
                data-grade={grade_name(value.grade)}>{ amount }</strong>{ " " }
            <span>{ label }</span>
        </p>
    })
}

fn grade_name(grade: Grade) -> &'static str {
    match grade {
        Grade::Good => "good",
        Grade::Neutral => "neutral",
        Grade::AtRisk => "at-risk",
        Grade::Broken => "broken",
    }
}
