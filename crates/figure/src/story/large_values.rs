//! The outcome of a comparison without its picture: the large value of each release, on a card.

use text::Lang;
use view::picture::Panel;
use yew::{Html, html};

use super::step_view::SceneFormat;
use crate::Story;
use crate::drawing::value_and_label;
use crate::page_parts::graded_value::{amount_html, grade_name};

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

fn card(panel: &Panel, lang: Lang) -> Option<Html> {
    let heading = panel.heading.as_ref()?;
    let value = panel.measurement?;
    let (amount, label) = value_and_label(value, lang.into());
    Some(html! {
        <p data-grade={grade_name(value.panel_grade)}>
            <b>{ &heading.release }</b>{ " " }
            { amount_html(amount, value.grade) }{ " " }
            <span>{ label }</span>
        </p>
    })
}
