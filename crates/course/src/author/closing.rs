//! The sections after a draft's steps, and where the form shows each: a cause at its step, the
//! exercise and its solution with the task, and the other *closing sections* below the steps.

use super::draft::{SectionId, StoryDraft};
use super::section::join_prose;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClosingKind {
    /// An `optional step`, which readers are offered as a repair.
    Repair,
    /// A `solution` other than the first.
    Solution,
    Mistake,
    Expectation,
    /// A cause that no step of the story shows.
    Cause,
}

pub struct ClosingSection {
    /// As in [`SectionId::Tail`].
    pub index: usize,
    pub kind: ClosingKind,
    /// Its title, or the release of an expectation. It may be empty.
    pub name: String,
}

impl StoryDraft {
    /// The causes that the step at `index` shows.
    pub fn causes_of_step(&self, index: usize) -> Vec<SectionId> {
        let indices =
            (0..self.tail.len()).filter(|cause| self.step_of_cause(*cause) == Some(index));
        indices.map(SectionId::Tail).collect()
    }

    /// The index of the story's step that shows a cause. `None` for any other section of the tail.
    pub fn step_of_cause(&self, tail_index: usize) -> Option<usize> {
        let number = self.tail.get(tail_index)?.lines[0].trim().strip_prefix("cause")?;
        let index = number.trim().parse::<usize>().ok()?.checked_sub(1)?;
        (index < self.steps.len()).then_some(index)
    }

    /// The exercise and its first solution, as far as they exist.
    pub fn task_sections(&self) -> Vec<SectionId> {
        let position = |word| self.tail.iter().position(|section| section.keyword() == word);
        ["exercise", "solution"].into_iter().filter_map(position).map(SectionId::Tail).collect()
    }

    pub fn closing_sections(&self) -> Vec<ClosingSection> {
        let task_sections = self.task_sections();
        let mut closing = Vec::new();
        for (index, section) in self.tail.iter().enumerate() {
            let kind = match section.keyword() {
                _ if task_sections.contains(&SectionId::Tail(index)) => continue,
                "optional" => ClosingKind::Repair,
                "solution" => ClosingKind::Solution,
                "mistake" => ClosingKind::Mistake,
                "expect" => ClosingKind::Expectation,
                "cause" if self.step_of_cause(index).is_none() => ClosingKind::Cause,
                _ => continue,
            };
            let name = if kind == ClosingKind::Expectation {
                section.lines[0].split_whitespace().nth(1).unwrap_or_default().to_owned()
            } else {
                join_prose(&section.prose(section.all_lines(), "title", self.lang), self.lang)
            };
            closing.push(ClosingSection { index, kind, name });
        }
        closing
    }

    pub fn delete_closing_section(&mut self, index: usize) {
        if index < self.tail.len() {
            self.tail.remove(index);
        }
    }
}
