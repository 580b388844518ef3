//! The result that a learning platform records for the student.

use course::CourseResult;
use text::{Lang, text};
use yew::{Html, html};

use page_model::Model;
use page_model::choices::classroom::package::PlatformScore;

/// The score, the pass mark and the result, in one line.
pub(crate) fn score_text(score: PlatformScore, lang: Lang) -> String {
    let PlatformScore { percent, pass_mark: mark, result } = score;
    text!(lang, "platform-score", score = percent, mark, result = result.text(lang))
}

/// Tells a student who has finished an exercise where the course stands. Empty unless the exercise
/// counts on a platform.
pub(crate) fn course_standing(model: &Model) -> Html {
    let lang = model.choices.lang;
    let classroom = &model.choices.classroom;
    let Some(score) = classroom.platform_score() else { return Html::default() };
    html! {
        if !classroom.is_without_credit() {
            <p data-testid="course-standing">
                if score.result == CourseResult::Passed {
                    <strong>{ text!(lang, "platform-passed", score = score.percent) }</strong>
                } else {
                    { score_text(score, lang) }
                }
            </p>
        }
    }
}
