//! The task of a draft, which makes the story a lesson: its `exercise` and its first `solution`.
//! The steps that the student has to do move from the story into the solution. If they stayed, the
//! story would go on with them, and solve the task for a student who only waits.

use std::ops::Range;

use scenario::story::InputMode;

use super::draft::{DraftField, StoryDraft};
use super::section::{Section, join_prose, keyword};

/// The lines of an exercise before its first conditional hint, which the form leaves alone.
fn unconditional_lines(exercise: &Section) -> Range<usize> {
    0..exercise.find("when").unwrap_or(exercise.lines.len())
}

/// The lines of a step that a solution can have: its comments, its explanation and its script.
fn lines_for_solution(step: &Section) -> Vec<String> {
    let mut lines = step.comments();
    lines.extend(step.lines.iter().filter(|line| keyword(line) == "text").cloned());
    lines.extend(step.script().iter().map(|line| format!("    {line}")));
    lines
}

/// Divides the lines of a solution into steps. A step ends with its waits, or where the explanation
/// of the next one begins.
fn split_into_steps(solution: &Section) -> impl Iterator<Item = &[String]> {
    solution.lines[1..solution.content_end()].chunk_by(|line, next| {
        let begins_explanation = keyword(next) == "text" && line.starts_with(' ');
        let follows_wait = keyword(line) == "wait" && !matches!(keyword(next), "wait" | "check");
        !begins_explanation && !follows_wait
    })
}

/// The range of a goal's line and of its wording.
fn lines_of_goal(exercise: &Section, goal: &str) -> Option<Range<usize>> {
    let is_goal = |line: &String| line.split_whitespace().eq(goal.split_whitespace());
    let index = exercise.lines.iter().position(is_goal)?;
    let following = exercise.lines[index + 1..].iter();
    let wording_count = following.take_while(|line| keyword(line) == "say").count();
    Some(index..index + 1 + wording_count)
}

impl StoryDraft {
    fn section(&self, word: &str) -> Option<&Section> {
        self.tail.iter().find(|section| section.keyword() == word)
    }

    fn section_mut(&mut self, word: &str) -> Option<&mut Section> {
        self.tail.iter_mut().find(|section| section.keyword() == word)
    }

    pub fn has_task(&self) -> bool {
        self.section("exercise").is_some()
    }

    /// Adds a task with the story's title, in which the student takes over after the last step.
    pub fn add_task(&mut self) {
        if self.has_task() {
            return;
        }
        // Expectations have to come last.
        let position = self.tail.iter().position(|section| section.keyword() == "expect");
        self.tail.insert(position.unwrap_or(self.tail.len()), Section::new("exercise"));
        self.set_task_title(&self.field(DraftField::Title));
    }

    /// Whether [`StoryDraft::remove_task`] would make steps of the solution. The solution of a task
    /// that begins before the story's end does not continue the story.
    pub fn solution_continues_story(&self) -> bool {
        self.task_start().is_none() && self.solution().is_some_and(|script| !script.is_empty())
    }

    /// Removes the task with its solutions and mistakes. A first solution that continues the story
    /// becomes its last steps.
    pub fn remove_task(&mut self) {
        if self.solution_continues_story()
            && let Some(solution) = self.section("solution").cloned()
        {
            for lines in split_into_steps(&solution) {
                let index = self.steps.len();
                self.insert_step(index, &[]);
                self.steps[index].add_written_lines(lines);
            }
        }
        self.tail
            .retain(|section| !["exercise", "solution", "mistake"].contains(&section.keyword()));
        self.varies = false;
    }

    /// Whether [`StoryDraft::set_task_start`] would delete words of the author's.
    pub fn task_start_loses_words(&self, start: Option<usize>) -> bool {
        (start.unwrap_or(usize::MAX)..self.steps.len()).any(|index| {
            self.steps[index].has_own_captions()
                || !self.causes_of_step(index).is_empty()
                || self.is_shown_by_dial(index)
        })
    }

    /// The index of the step at which the student takes over; `None` if that is after the story.
    pub fn task_start(&self) -> Option<usize> {
        let number = self.section("exercise")?.lines[0].split_whitespace().nth(1)?;
        number.parse::<usize>().ok()?.checked_sub(1)
    }

    /// Moves the step at `start` and all later ones to the beginning of the solution, with their
    /// explanations and comments. The task then begins after the story, as it does for `None`.
    pub fn set_task_start(&mut self, start: Option<usize>) {
        self.write_task_start(None);
        let moved = self.steps.get(start.unwrap_or(usize::MAX)..).unwrap_or_default().to_vec();
        if moved.is_empty() {
            return;
        }
        for _ in &moved {
            self.delete_step(self.steps.len() - 1);
        }

        if self.section("solution").is_none() {
            self.set_solution(&[]);
        }
        if let Some(solution) = self.section_mut("solution") {
            let lines = moved.iter().flat_map(|step| lines_for_solution(&step.section));
            solution.lines.splice(1..1, lines);
        }
    }

    pub(super) fn write_task_start(&mut self, start: Option<usize>) {
        if let Some(exercise) = self.section_mut("exercise") {
            exercise.lines[0] = match start {
                Some(index) => format!("exercise {}", index + 1),
                None => "exercise".to_owned(),
            };
        }
    }

    pub(super) fn solution(&self) -> Option<Vec<String>> {
        Some(self.section("solution")?.script())
    }

    pub(super) fn set_solution(&mut self, script: &[String]) {
        let exercise = self.tail.iter().position(|section| section.keyword() == "exercise");
        if let Some(exercise) = exercise
            && self.section("solution").is_none()
        {
            self.tail.insert(exercise + 1, Section::new("solution"));
        }
        if let Some(solution) = self.section_mut("solution") {
            solution.set_script(script);
        }
    }

    pub(super) fn task_title(&self) -> Option<String> {
        let exercise = self.section("exercise")?;
        Some(join_prose(&exercise.prose(exercise.all_lines(), "title", self.lang), self.lang))
    }

    pub(super) fn set_task_title(&mut self, title: &str) {
        let lang = self.lang;
        if let Some(exercise) = self.section_mut("exercise") {
            exercise.set_prose(exercise.all_lines(), "title", lang, &[title]);
        }
    }

    pub(super) fn hints(&self) -> Option<String> {
        let exercise = self.section("exercise")?;
        Some(exercise.prose(unconditional_lines(exercise), "hint", self.lang).join("\n"))
    }

    pub(super) fn set_hints(&mut self, hints: &str) {
        let lang = self.lang;
        if let Some(exercise) = self.section_mut("exercise") {
            let hints: Vec<&str> = hints.lines().collect();
            exercise.set_prose(unconditional_lines(exercise), "hint", lang, &hints);
        }
    }

    /// Whether the task has this goal, in words of the author's.
    pub fn has_worded_goal(&self, goal: &str) -> bool {
        let lines = self.section("exercise").and_then(|exercise| lines_of_goal(exercise, goal));
        lines.is_some_and(|lines| lines.len() > 1)
    }

    /// Adds a goal, given as a line of a scenario file, or removes it with its wording.
    pub fn toggle_goal(&mut self, goal: &str) {
        let Some(exercise) = self.section_mut("exercise") else { return };
        match lines_of_goal(exercise, goal) {
            Some(lines) => {
                exercise.lines.drain(lines);
            }
            None => exercise.lines.insert(exercise.content_end(), format!("    {goal}")),
        }
    }

    pub fn input_mode(&self) -> InputMode {
        let is_typed = |line: &String| line.split_whitespace().eq(["input", "commands"]);
        if self.head.lines.iter().any(is_typed) { InputMode::Commands } else { InputMode::Clicks }
    }

    pub fn set_input_mode(&mut self, mode: InputMode) {
        let value = match mode {
            InputMode::Clicks => None,
            InputMode::Commands => Some("commands"),
        };
        self.set_setting("input", value);
    }

    /// Whether the text has `vary` lines of the author's own, to which the form cannot add.
    pub fn has_own_variants(&self) -> bool {
        self.head.find("vary").is_some()
    }
}
