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
    /// `None` without a platform: the page then works as on the site.
    enrollment: Option<Enrollment>,
}

/// The student's data, which the learning platform gives when a page opens.
pub struct Enrollment {
    pub student: String,
    pub pass_mark: u8,
    pub record: String,
    /// Whether the visit counts. A preview does not, nor the review of a finished attempt.
    pub has_credit: bool,
    /// SCORM's word for the attempt's result so far.
    pub status: String,
    /// The attempt's score so far, in percent.
    pub score: usize,
}

/// The student's result as the platform records it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlatformScore {
    pub percent: usize,
    pub pass_mark: u8,
    pub result: CourseResult,
}

impl Enrollment {
    fn recorded_score(&self) -> PlatformScore {
        let result = [CourseResult::Passed, CourseResult::Failed]
            .into_iter()
            .find(|result| lesson_status(*result) == self.status)
            .unwrap_or(CourseResult::Incomplete);
        PlatformScore { percent: self.score, pass_mark: self.pass_mark, result }
    }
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
        self.package = Some(Package { course, exercises, enrollment });
    }

    fn enrollment(&self) -> Option<&Enrollment> {
        self.package.as_ref()?.enrollment.as_ref()
    }

    /// Whether a learning platform records the results. That platform also names the student, so
    /// neither the name nor the progress can be replaced here.
    pub fn is_on_platform(&self) -> bool {
        self.enrollment().is_some()
    }

    /// Whether this is a visit that the platform does not count. It offers no solution and no
    /// debrief, because seeing them there would cost nothing.
    pub fn is_without_credit(&self) -> bool {
        self.enrollment().is_some_and(|enrollment| !enrollment.has_credit)
    }

    /// The student's result on the platform, if there is one.
    pub fn platform_score(&self) -> Option<PlatformScore> {
        let recorded = self.enrollment()?.recorded_score();
        if self.is_without_credit() {
            return Some(recorded);
        }

        // The launcher keeps a pass and the best score, even if the course has grown since.
        let score = self.package.as_ref()?.score(self.students.progress());
        let result = match recorded.result {
            CourseResult::Passed => CourseResult::Passed,
            CourseResult::Incomplete | CourseResult::Failed => score.result(recorded.pass_mark),
        };
        Some(PlatformScore { percent: score.percent().max(recorded.percent), result, ..recorded })
    }

    /// The report for the launcher, as JSON; `None` without a platform. It keeps every result of
    /// the `last_record`, because the Back button can bring back a page that knows fewer.
    pub fn platform_report(&self, last_record: &str) -> Option<String> {
        let package = self.package.as_ref()?;
        let pass_mark = self.enrollment()?.pass_mark;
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
