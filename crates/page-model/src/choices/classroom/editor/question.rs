//! The question that comes before an edit which deletes something that the author has made.

use text::{Lang, text};

use super::{Edit, StoryEditor};

/// The ID of the question's element, which gets the keyboard's focus.
pub const QUESTION_ID: &str = "editor-question";

pub struct EditQuestion {
    pub edit: Edit,
    pub sentence: String,
    /// The text key of the button that makes the edit.
    pub confirm_key: &'static str,
}

impl StoryEditor {
    /// The question to ask before `edit`; `None` if that deletes nothing of the author's.
    pub(super) fn question_before(&self, edit: &Edit, lang: Lang) -> Option<EditQuestion> {
        let draft = &self.draft;
        let number = draft.step_number(self.selected);
        let ask = |sentence, confirm_key| {
            Some(EditQuestion { edit: edit.clone(), sentence, confirm_key })
        };
        match edit {
            Edit::Delete => ask(text!(lang, "editor-ask-delete", number), "editor-delete"),
            Edit::DeleteClosingSection(_) => {
                ask(text!(lang, "editor-ask-delete-part"), "editor-delete")
            }
            Edit::JoinWithPrevious if draft.join_loses_words(self.selected) => {
                ask(text!(lang, "editor-ask-join", number), "editor-delete-words")
            }
            Edit::RemoveTask if draft.solution_continues_story() => {
                ask(text!(lang, "editor-ask-return-solution"), "editor-remove-task")
            }
            Edit::RemoveTask => ask(text!(lang, "editor-ask-remove-task"), "editor-remove-task"),
            Edit::SetTaskStart(start) if draft.task_start_loses_words(*start) => {
                ask(text!(lang, "editor-ask-task-start"), "editor-delete-words")
            }
            Edit::ToggleGoal(goal) if draft.has_worded_goal(goal) => {
                ask(text!(lang, "editor-ask-remove-goal"), "editor-delete")
            }
            Edit::InsertStep(_)
            | Edit::MoveUp
            | Edit::MoveDown
            | Edit::JoinWithPrevious
            | Edit::SetView(_)
            | Edit::ConfirmWords(_)
            | Edit::SetReleases(_)
            | Edit::SetLayout(_)
            | Edit::AddTask
            | Edit::SetTaskStart(_)
            | Edit::ToggleGoal(_)
            | Edit::ToggleVariants
            | Edit::SetInput(_)
            // The note has said what its button drops.
            | Edit::Fix(_) => None,
        }
    }
}
