//! Bindings to the launcher of a SCORM package, which `crates/site/assets/scorm/frame.js` provides.

use wasm_bindgen::prelude::wasm_bindgen;

use super::screen::root_attribute;
use page_model::choices::classroom::Classroom;
use page_model::choices::classroom::package::Enrollment;

#[wasm_bindgen(js_namespace = learningPlatform)]
extern "C" {
    /// The progress as it was last reported, in this visit or an earlier one.
    fn record() -> String;

    fn report(json: &str);
}

/// Tells the classroom about the package and its student, if the page is part of one.
pub(crate) fn open(classroom: &mut Classroom) {
    let Some(course_file) = root_attribute("data-package") else { return };
    // The launcher names a student only if it has found a platform.
    let enrollment = root_attribute("data-student").map(|student| Enrollment {
        student,
        pass_mark: root_attribute("data-pass-mark")
            .and_then(|mark| mark.parse().ok())
            .unwrap_or(course::DEFAULT_PASS_MARK),
        record: record(),
        has_credit: root_attribute("data-credit").as_deref() == Some("credit"),
        status: root_attribute("data-status").unwrap_or_default(),
        score: root_attribute("data-score").and_then(|score| score.parse().ok()).unwrap_or(0),
    });
    classroom.open_package(&course_file, enrollment);
}

/// Reports the student's results to the platform, if there is one.
pub(crate) fn report_progress(classroom: &Classroom) {
    if classroom.is_on_platform()
        && let Some(json) = classroom.platform_report(&record())
    {
        report(&json);
    }
}
