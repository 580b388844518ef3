//! The IDs of the form's elements, and which of them gets the keyboard's focus after an edit.

use course::author::SectionId;

use super::{Edit, StoryEditor};

/// The ID of the selected step's part of the form.
pub const SELECTED_STEP_ID: &str = "selected-step";
pub const RELEASE_FIELD_ID: &str = "draft-release";
pub const SECOND_RELEASE_FIELD_ID: &str = "draft-second-release";
pub const TASK_START_FIELD_ID: &str = "task-from";

/// The ID of the part of the form that has the notes about a section. A step has to be selected.
pub fn notes_id(section: SectionId) -> String {
    match section {
        SectionId::Head => "head-notes".to_owned(),
        SectionId::Step(_) => SELECTED_STEP_ID.to_owned(),
        SectionId::Tail(index) => format!("closing-{index}"),
    }
}

/// The ID of the element that gets the focus if the author cancels the question before `edit`.
pub(super) fn focus_after_cancel(edit: &Edit) -> &'static str {
    if matches!(edit, Edit::RemoveTask | Edit::SetTaskStart(_) | Edit::ToggleGoal(_)) {
        TASK_START_FIELD_ID
    } else {
        SELECTED_STEP_ID
    }
}

impl StoryEditor {
    /// The ID of the element that gets the focus after an edit whose own control goes away.
    pub(super) fn focus_after(&self, edit: &Edit) -> Option<&'static str> {
        let is_comparison = self.draft.releases().is_some_and(|releases| releases.len() > 1);
        match edit {
            Edit::MoveUp
            | Edit::MoveDown
            | Edit::JoinWithPrevious
            | Edit::Delete
            | Edit::ConfirmWords(_)
            | Edit::Fix(_)
            | Edit::DeleteClosingSection(_)
            | Edit::RemoveTask => Some(SELECTED_STEP_ID),
            Edit::AddTask | Edit::SetTaskStart(_) => Some(TASK_START_FIELD_ID),
            Edit::SetReleases(releases) => match (is_comparison, releases.pair()) {
                (false, Some(_)) => Some(SECOND_RELEASE_FIELD_ID),
                (true, None) => Some(RELEASE_FIELD_ID),
                (false, None) | (true, Some(_)) => None,
            },
            Edit::InsertStep(_)
            | Edit::SetView(_)
            | Edit::SetLayout(_)
            | Edit::ToggleGoal(_)
            | Edit::ToggleVariants
            | Edit::SetInput(_) => None,
        }
    }
}
