//! A large value as HTML, in the colors of its grade.

use text::Lang;
use view::scene::{Grade, Measurement};
use yew::{Html, classes, html};

use crate::drawing::value_and_label;

/// A large value for the tab of its release. Only a screen reader gets its label.
pub fn tab_value(value: Measurement, lang: Lang) -> Html {
    let (amount, label) = value_and_label(value, lang.into());
    html! { <>{ amount_html(amount, value.grade) }<span class="unseen">{ label }</span></> }
}

pub(crate) fn amount_html(amount: String, grade: Grade) -> Html {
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
