//! The course as a SCORM package, in the frame of a learning platform. The package's launcher
//! (`crates/site/assets/scorm`) talks to the platform. It tells this page who the student is, and
//! gets a report whenever the progress is stored. A *record* is the progress in the short form
//! that the platform keeps.

use course::files::platform_record;
use course::{Course, CourseResult, Progress, ProgressStatus, Score, ScoredExercise};
use serde_json::json;

use super::Classroom;

/// The SCORM package that this page belongs to.
pub struct Package {
    /// The trainer's own course; `None` for the built-in one.
    pub(super) course: Option<Course>,
    exercises: Vec<ScoredExercise>,
    /// The score that passes. `None` without a platform: the page then works as on the site.
    pass_mark: Option<u8>,
}

/// The student's data, which the learning platform gives when a page opens.
pub struct Enrollment {
    pub student: String,
    pub pass_mark: u8,
    pub record: String,
}

impl Package {
    fn score(&self, progress: &Progress) -> Score {
        Score::from_statuses(self.exercises.iter().map(|exercise| exercise.status(progress)))
    }
}

impl Classroom {
    /// Makes this a page of a package. `course_file` is empty for the built-in course.
    pub fn open_package(&mut self, course_file: &str, enrollment: Option<Enrollment>) {
        let course = Course::from_file_or_link(course_file).and_then(Result::ok);
        let exercises = match &course {
            Some(course) => ScoredExercise::from_lessons(&course.lessons),
            None => ScoredExercise::from_built_in_course(),
        };

        if let Some(Enrollment { student, record, .. }) = &enrollment {
            self.students.select(student);
            self.stored.tab_student = None;
            let restored = platform_record::read(&exercises, record);
            self.students.update_progress(|progress| progress.merge(restored));
        }
        let pass_mark = enrollment.map(|enrollment| enrollment.pass_mark);
        self.package = Some(Package { course, exercises, pass_mark });
    }

    /// The student's score and the pass mark, if a platform records them. That platform also names
    /// the student, so neither the name nor the progress can be replaced here.
    pub fn platform_score(&self) -> Option<(Score, u8)> {
        let package = self.package.as_ref()?;
        Some((package.score(self.students.progress()), package.pass_mark?))
    }

    /// The report for the launcher, as JSON; `None` without a platform. It keeps every result of
    /// the `last_record`, because the Back button can bring back a page that knows fewer.
    pub fn platform_report(&self, last_record: &str) -> Option<String> {
        let package = self.package.as_ref()?;
        let pass_mark = package.pass_mark?;
        let mut progress = platform_record::read(&package.exercises, last_record);
        progress.merge(self.students.progress().clone());

        let score = package.score(&progress);
        let objectives = package.exercises.iter().map(|exercise| {
            json!({ "id": exercise.id(), "status": objective_status(exercise.status(&progress)) })
        });
        let report = json!({
            "status": lesson_status(score.result(pass_mark)),
            "score": score.percent(),
            "objectives": objectives.collect::<Vec<_>>(),
            "record": platform_record::write(&package.exercises, &progress),
            "location": self.address.query,
        });
        Some(report.to_string())
    }
}

/// SCORM's word for the result of the course.
fn lesson_status(result: CourseResult) -> &'static str {
    match result {
        CourseResult::Incomplete => "incomplete",
        CourseResult::Passed => "passed",
        CourseResult::Failed => "failed",
    }
}

/// SCORM's word for the status of an exercise. Only `passed` counts towards the score.
fn objective_status(status: ProgressStatus) -> &'static str {
    match status {
        ProgressStatus::New => "not attempted",
        ProgressStatus::Begun => "incomplete",
        ProgressStatus::Shown | ProgressStatus::Played => "failed",
        ProgressStatus::Assisted => "completed",
        ProgressStatus::Solved => "passed",
    }
}
