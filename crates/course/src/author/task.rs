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

    /// Removes the task with its solutions and mistakes.
    pub fn remove_task(&mut self) {
        self.tail
            .retain(|section| !["exercise", "solution", "mistake"].contains(&section.keyword()));
        self.varies = false;
    }

    /// The index of the step at which the student takes over; `None` if that is after the story.
    pub fn task_start(&self) -> Option<usize> {
        let number = self.section("exercise")?.lines[0].split_whitespace().nth(1)?;
        number.parse::<usize>().ok()?.checked_sub(1)
    }

    /// Moves the step at `start` and all later ones to the beginning of the solution, with their
    /// texts for the student. The task then begins after the story, as it does for `None`.
    pub fn set_task_start(&mut self, start: Option<usize>) {
        self.write_task_start(None);
        let moved = self.steps.get(start.unwrap_or(usize::MAX)..).unwrap_or_default().to_vec();
        if moved.is_empty() {
            return;
        }
        for _ in &moved {
            self.delete_step(self.steps.len() - 1);
        }

        let mut script: Vec<String> = moved.iter().flat_map(|step| step.section.script()).collect();
        script.extend(self.solution().unwrap_or_default());
        self.set_solution(&script);

        let lines = moved.into_iter().flat_map(|step| step.section.lines);
        if let Some(solution) = self.section_mut("solution") {
            solution.lines.splice(1..1, lines.filter(|line| keyword(line) == "text"));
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

    /// Adds a goal, given as a line of a scenario file, or removes it with its wording.
    pub fn toggle_goal(&mut self, goal: &str) {
        let Some(exercise) = self.section_mut("exercise") else { return };
        let is_goal = |line: &String| line.split_whitespace().eq(goal.split_whitespace());
        match exercise.lines.iter().position(is_goal) {
            Some(index) => {
                let following = exercise.lines[index + 1..].iter();
                let wording_count = following.take_while(|line| keyword(line) == "say").count();
                exercise.lines.drain(index..=index + wording_count);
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
