//! A class's *readiness* for a cluster: for each student and each cause of the course's "Drills on
//! this cluster", whether the student has passed it, and at what cost. The page, the CSV and the
//! terminal all word this one table.

use scenario::Text;
use sim::ids::SECOND;
use sim::sorted::SortedSet;
use text::{Lang, text};
use view::words::clock::format_minutes;

use super::row::best_answer;
use super::{AnswerGrade, ResultRow};
use crate::{ScoredExercise, drill};

#[derive(Debug)]
pub struct Readiness {
    /// The name of each cause. Empty if the course has no drills on a cluster.
    pub causes: Vec<Text>,
    pub students: Vec<StudentReadiness>,
}

#[derive(Debug)]
pub struct StudentReadiness {
    pub name: String,
    /// One for each of [`Readiness::causes`].
    pub results: Vec<CauseResult>,
}

/// A student's best result with one cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CauseResult {
    /// Not yet passed, and no attempt was handed in.
    NotTried,
    /// Not yet passed in the attempts that were handed in.
    NotPassed,
    /// No attempt is known to pass, and the replay of one did not end.
    NotChecked,
    Later(RepairTimes),
    FirstAttempt(RepairTimes),
}

/// The cost of a repair, as the student's debrief shows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RepairTimes {
    /// The time from the ticket until the goals were reached.
    pub repair_ms: u64,
    /// The time since the ticket in which some table was not writable.
    pub downtime_ms: u64,
}

impl Readiness {
    /// `students` has each student's answers, of which there is at least one.
    pub(super) fn new<'a>(
        students: impl Iterator<Item = &'a Vec<&'a ResultRow>>,
        exercises: &[ScoredExercise],
    ) -> Readiness {
        let mut columns = Vec::new();
        for exercise in exercises {
            if let ScoredExercise::Cause { cluster_key, cause } = exercise {
                columns.push((cluster_key.as_str(), *cause));
            }
        }

        let students = students.map(|answers| {
            let results = columns.iter().map(|(cluster_key, cause)| {
                let key = drill::cause_key(cluster_key, cause);
                let attempts = answers.iter().copied().filter(|row| row.exercise_key == key);
                best_answer(attempts).map_or(CauseResult::NotTried, CauseResult::from_answer)
            });
            StudentReadiness { name: answers[0].student.clone(), results: results.collect() }
        });
        Readiness { students: students.collect(), causes: cause_names(&columns) }
    }

    /// The headings of [`Readiness::lines`].
    pub fn line_headings(lang: Lang) -> [String; 5] {
        ["class-name", "ready-cause", "ready-passed", "ready-repair", "oncall-downtime"]
            .map(|key| lang.text(key).to_owned())
    }

    /// A line for each student and cause, for a terminal, which is too narrow for the table.
    pub fn lines(&self, lang: Lang) -> Vec<(CauseResult, [String; 5])> {
        let mut lines = Vec::new();
        for student in &self.students {
            for (cause, result) in self.causes.iter().zip(&student.results) {
                let [passed, repair, downtime] = result.cells(lang, format_minutes);
                let cause = cause.get(lang).to_owned();
                lines.push((*result, [student.name.clone(), cause, passed, repair, downtime]));
            }
        }
        lines
    }

    /// The headings of [`StudentReadiness::csv_cells`].
    pub(super) fn csv_headings(&self, lang: Lang) -> Vec<String> {
        let mut headings = Vec::new();
        for cause in self.causes.iter().map(|cause| cause.get(lang)) {
            headings.push(cause.to_owned());
            headings.push(text!(lang, "ready-csv-repair", cause));
            headings.push(text!(lang, "ready-csv-downtime", cause));
        }
        headings
    }
}

impl StudentReadiness {
    /// Three cells for each cause. Times are in seconds, so that a spreadsheet can add them up.
    pub(super) fn csv_cells(&self, lang: Lang) -> impl Iterator<Item = String> {
        self.results
            .iter()
            .flat_map(move |result| result.cells(lang, |ms| (ms / SECOND).to_string()))
    }
}

impl CauseResult {
    fn from_answer(answer: &ResultRow) -> CauseResult {
        match answer.grade() {
            Some(AnswerGrade::Solved | AnswerGrade::SolvedWithWarning) => {
                CauseResult::FirstAttempt(answer.times)
            }
            Some(AnswerGrade::Assisted) => CauseResult::Later(answer.times),
            Some(AnswerGrade::NotChecked) => CauseResult::NotChecked,
            Some(AnswerGrade::Played | AnswerGrade::NotSolved) | None => CauseResult::NotPassed,
        }
    }

    /// The answer to "Passed?".
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            CauseResult::NotTried => "ready-not-tried",
            CauseResult::NotPassed => "ready-not-passed",
            CauseResult::NotChecked => "class-not-checked",
            CauseResult::Later(_) => "ready-later",
            CauseResult::FirstAttempt(_) => "ready-first",
        })
    }

    /// `None` unless the cause is passed.
    pub fn times(self) -> Option<RepairTimes> {
        match self {
            CauseResult::Later(times) | CauseResult::FirstAttempt(times) => Some(times),
            CauseResult::NotTried | CauseResult::NotPassed | CauseResult::NotChecked => None,
        }
    }

    /// The result, the time to repair, and the downtime.
    fn cells(self, lang: Lang, format_time: fn(u64) -> String) -> [String; 3] {
        let times = self.times().map(|times| [times.repair_ms, times.downtime_ms].map(format_time));
        let [repair, downtime] = times.unwrap_or_default();
        [self.text(lang).to_owned(), repair, downtime]
    }
}

/// The name of each cause, given with its cluster's key. If a course has several clusters, the name
/// also has the number of its cluster among them.
fn cause_names(columns: &[(&str, &str)]) -> Vec<Text> {
    let titles = drill::causes();
    let cluster_count = columns.iter().map(|(key, _)| *key).collect::<SortedSet<_>>().len();

    let mut seen_clusters = SortedSet::new();
    let mut names = Vec::new();
    for (cluster_key, cause) in columns {
        let (_, title) = titles.iter().find(|(id, _)| id == cause).expect("a cause is a drill");
        seen_clusters.insert(*cluster_key);
        let number = seen_clusters.len();
        names.push(if cluster_count == 1 {
            title.clone()
        } else {
            Text::from_fn(|lang| {
                text!(lang, "ready-cluster-cause", number, cause = title.get(lang))
            })
        });
    }
    names
}
