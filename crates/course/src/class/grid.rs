//! A class's results as a table of students by exercises, with the best result in each cell.

use scenario::Text;
use sim::sorted::SortedMap;

use super::row::best_answer;
use super::{AnswerGrade, ResultRow};
use crate::{OutlineEntry, student_key};

#[derive(Debug)]
pub struct ClassGrid {
    pub exercises: Vec<ExerciseColumn>,
    /// Sorted by name.
    pub students: Vec<StudentRow>,
    /// The results that belong in no cell: handouts, unreadable links, and answers without a name.
    pub unplaced: Vec<ResultRow>,
}

#[derive(Debug)]
pub struct ExerciseColumn {
    key: String,
    pub title: Text,
}

#[derive(Debug)]
pub struct StudentRow {
    pub name: String,
    /// One for each of [`ClassGrid::exercises`].
    pub cells: Vec<GridCell>,
}

/// One student's answers to one exercise.
#[derive(Debug)]
pub struct GridCell {
    pub answers: Vec<ResultRow>,
}

impl GridCell {
    /// The grade of the best answer; `None` if nothing was handed in.
    pub fn grade(&self) -> Option<AnswerGrade> {
        best_answer(self.answers.iter())?.grade()
    }
}

impl StudentRow {
    /// Sorts one student's `answers`, of which there is at least one, into cells.
    fn new(answers: &[ResultRow], exercises: &[ExerciseColumn]) -> StudentRow {
        let cells = exercises.iter().map(|exercise| {
            let answers = answers.iter().filter(|row| row.exercise_key == exercise.key);
            GridCell { answers: answers.cloned().collect() }
        });
        StudentRow { name: answers[0].student.clone(), cells: cells.collect() }
    }

    pub fn solved_count(&self) -> usize {
        self.cells.iter().filter_map(GridCell::grade).filter(|grade| grade.is_solved()).count()
    }
}

impl ClassGrid {
    /// Arranges the results of a class that was given the lessons of `course`. `None` unless they
    /// answer several exercises.
    pub fn new(rows: &[ResultRow], course: &[OutlineEntry]) -> Option<ClassGrid> {
        let (placed, unplaced): (Vec<_>, Vec<_>) =
            rows.iter().cloned().partition(|row| row.grade().is_some() && !row.student.is_empty());
        if placed.iter().all(|row| row.exercise_key == placed[0].exercise_key) {
            return None;
        }

        let exercises = exercise_columns(&placed, course);
        let mut by_student: SortedMap<_, Vec<ResultRow>> = SortedMap::new();
        for row in placed {
            by_student.entry(sort_key(&row.student)).or_default().push(row);
        }
        let students =
            by_student.values().map(|answers| StudentRow::new(answers, &exercises)).collect();
        Some(ClassGrid { exercises, students, unplaced })
    }

    /// The best grade of each student who has handed in the exercise in this column.
    fn grades(&self, column: usize) -> impl Iterator<Item = AnswerGrade> {
        self.students.iter().filter_map(move |student| student.cells[column].grade())
    }

    pub fn handed_in_count(&self, column: usize) -> usize {
        self.grades(column).count()
    }

    pub fn solved_count(&self, column: usize) -> usize {
        self.grades(column).filter(|grade| grade.is_solved()).count()
    }

    /// The columns that the fewest students have solved; none if all are equal. Only exercises that
    /// the class has reached, and that have a checked answer, are compared.
    pub fn least_solved_columns(&self) -> Vec<usize> {
        // The class has come as far as the last exercise that half of it has handed in.
        let reached_count = (0..self.exercises.len())
            .rfind(|column| 2 * self.handed_in_count(*column) >= self.students.len())
            .map_or(0, |last| last + 1);
        let compared: Vec<usize> = (0..reached_count)
            .filter(|column| self.grades(*column).any(|grade| grade != AnswerGrade::NotChecked))
            .collect();
        let fewest = compared.iter().map(|column| self.solved_count(*column)).min();
        let (least_solved, others): (Vec<usize>, Vec<usize>) =
            compared.into_iter().partition(|column| Some(self.solved_count(*column)) == fewest);
        if others.is_empty() { Vec::new() } else { least_solved }
    }
}

/// Equal for all spellings of a student's name, and sorts `student 2` before `student 10`.
pub(super) fn sort_key(name: &str) -> (String, usize, String) {
    let key = student_key(name);
    let without_number = key.trim_end_matches(|c: char| c.is_ascii_digit());
    // Of two names that differ only in their numbers, the shorter has the smaller number.
    (without_number.to_owned(), key.len(), key)
}

/// All lessons of the course in order, if any of them is answered, so that the columns have the
/// lessons' numbers. Other exercises follow in the order of their first answers.
fn exercise_columns(answers: &[ResultRow], course: &[OutlineEntry]) -> Vec<ExerciseColumn> {
    let mut columns = Vec::new();
    if answers.iter().any(|row| course.iter().any(|lesson| lesson.id == row.exercise_key)) {
        // The answers to drills on a cluster have a column for each cause.
        for lesson in course.iter().filter(|lesson| lesson.causes.is_empty()) {
            columns.push(ExerciseColumn { key: lesson.id.clone(), title: lesson.title.clone() });
        }
    }
    for row in answers {
        if columns.iter().all(|column| column.key != row.exercise_key) {
            columns.push(ExerciseColumn {
                key: row.exercise_key.clone(),
                title: row.exercise.clone(),
            });
        }
    }
    columns
}
