//! The outcome of a comparison without its picture: the large value of each release, on a card or
//! in a tab.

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

/// A large value for the tab of its release. Only a screen reader gets its label.
pub fn tab_value(value: Measurement, lang: Lang) -> Html {
    let (amount, label) = value_and_label(value, lang);
    html! { <>{ amount_html(amount, value.grade) }<span class="unseen">{ label }</span></> }
}

fn card(panel: &Panel, lang: Lang) -> Option<Html> {
    let heading = panel.heading.as_ref()?;
    let value = panel.measurement?;
    let (amount, label) = value_and_label(value, lang);
    Some(html! {
        <p data-grade={grade_name(value.panel_grade)}>
            <b>{ &heading.release }</b>{ " " }
            { amount_html(amount, value.grade) }{ " " }
            <span>{ label }</span>
        </p>
    })
}

fn amount_html(amount: String, grade: Grade) -> Html {
    let class = classes!(amount.contains(char::is_alphabetic).then_some("in-words"));
    html! { <strong {class} data-grade={grade_name(grade)}>{ amount }</strong> }
}

/// The value of the attribute `data-grade`, which gives an element the colors of this grade.
pub fn grade_name(grade: Grade) -> &'static str {
    match grade {
        Grade::Good => "good",
        Grade::Neutral => "neutral",
        Grade::AtRisk => "at-risk",
        Grade::Broken => "broken",
    }
}
