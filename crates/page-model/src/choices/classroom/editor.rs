//! The editor of stories and lessons. The author edits a [`StoryDraft`] in a form, as text, or by
//! acting in the live picture. Each change is parsed, and stored among the own lessons.
//!
//! Start at `StoryEditor::update`. `opening` makes an editor of a run, a file or a stored draft,
//! and `outputs` checks and saves the story. `update/editor.rs` plays it after each edit. `review`
//! judges it, `notes` words the result, and `question` asks before an edit deletes something.

mod focus;
mod notes;
mod opening;
mod outputs;
mod question;
mod review;
mod shared;

use std::rc::Rc;

use course::author::{
    DraftField, NoteFix, OfferedGoals, OtherText, SectionId, StepResult, StoryDraft,
};
use course::{Lesson, LessonFlaw};
use scenario::story::{InputMode, SceneSpec, StoryLayout};
use scenario::{ParseError, Releases, Scenario, Text};
use view::Lang;

use super::{Classroom, CoursePage};
use crate::messages::{Effect, Update};
use focus::focus_after_cancel;
pub use focus::{
    RELEASE_FIELD_ID, SECOND_RELEASE_FIELD_ID, SELECTED_STEP_ID, TASK_START_FIELD_ID, notes_id,
};
pub use notes::{Acceptance, DraftNote};
#[cfg(test)]
pub(crate) use opening::EXAMPLE;
pub use opening::StorySource;
pub use outputs::OutputMsg;
pub use question::{EditQuestion, QUESTION_ID};
use review::StoryReview;
pub use shared::SharedStory;

/// The wait that a new step ends with. Elections and PD's `Disconnected` take less than half of it.
const NEW_STEP_WAIT: &str = "wait 1m";

#[derive(Clone, Debug, PartialEq)]
pub enum EditorMsg {
    /// The author has typed in a field of the form.
    SetField(DraftField, String),
    /// The author has typed in the text.
    Input(String),
    /// The author has left the field or the text.
    EndTyping,
    Edit(Edit),
    /// Make an edit, or ask first if it deletes something that the author has made.
    Propose(Edit),
    CancelQuestion,
    Undo,
    Redo,
    /// Show the step at this index in the form and in the picture.
    Select(usize),
    /// Go to the notes about a section.
    ShowNotes(SectionId),
    /// List the previews and development builds among the releases, or no longer.
    ToggleAllReleases,
    /// Show the text, or else the form.
    ShowText(bool),
    GoToLine(usize),
    /// Continue with another story. This one stays among the own lessons.
    Open(StorySource),
    Output(OutputMsg),
}

/// A change that takes one click. Those of a step are about the selected one.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Insert a step with these commands, and select it.
    InsertStep(Vec<String>),
    MoveUp,
    MoveDown,
    JoinWithPrevious,
    Delete,
    SetView(Box<SceneSpec>),
    /// The words of the step at this index also hold for its new outcome.
    ConfirmWords(usize),
    Fix(NoteFix),
    /// Delete the section with this index among those after the steps.
    DeleteClosingSection(usize),
    SetReleases(Releases),
    SetLayout(StoryLayout),
    AddTask,
    RemoveTask,
    /// The step with this index and the later ones become the solution. For `None`, the student
    /// takes over after the story.
    SetTaskStart(Option<usize>),
    ToggleGoal(String),
    ToggleVariants,
    SetInput(InputMode),
}

/// The result of "Check" for the present text.
pub enum CheckState {
    NotRun,
    Running,
    Done(Vec<LessonFlaw>),
}

pub struct ParsedStory {
    pub lesson: Lesson,
    /// The first variant.
    pub scenario: Rc<Scenario>,
    /// Its link from `v2.` on, or why it has none.
    pub link: Result<String, Text>,
    /// `None` if it has no names to replace.
    renamed: Option<SharedStory>,
}

/// The keystrokes since the author has entered a field. Together they are one edit.
enum Typing {
    /// The field shows exactly what was typed, while the draft drops spaces and empty lines.
    Field(DraftField, String),
    Text,
}

/// A state that Undo or Redo returns to.
struct Version {
    draft: StoryDraft,
    selected: usize,
}

pub struct StoryEditor {
    pub draft: StoryDraft,
    /// The draft as a scenario file.
    pub text: String,
    pub parsed: Result<ParsedStory, ParseError>,
    /// The index of the step that the form and the picture show.
    pub selected: usize,
    /// The steps that have been played since the last change of a command, from the first on.
    pub results: Vec<StepResult>,
    /// `None` until the task has been played.
    pub offered_goals: Option<OfferedGoals>,
    /// Whether the live picture shows this story yet.
    pub has_picture: bool,
    /// Says what the story leaves out of the run that it was made from.
    pub notice: Option<Text>,
    /// Why a run, a file or the HTML file failed.
    pub error: Option<Text>,
    /// The edit that waits for the author's answer.
    pub question: Option<EditQuestion>,
    pub lists_all_releases: bool,
    pub check_state: CheckState,
    /// The name of the HTML file that is being packed.
    pub packed_file_name: Option<String>,
    /// Whether the author has chosen "Keep my names" for sharing this story.
    pub keeps_names: bool,
    /// The address that was copied last. The page shows it, in case the browser has refused that.
    pub copied_address: String,
    /// The static pictures of an embed as SVG, for a wide column and for a narrow one. `None`
    /// until they are drawn.
    pub posters: Option<[String; 2]>,
    /// Whether the page has yet to start playing this story.
    pub(crate) is_new: bool,
    review: StoryReview,
    wants_text: bool,
    typing: Option<Typing>,
    undo_stack: Vec<Version>,
    redo_stack: Vec<Version>,
    /// Whether the draft has changes that the own lessons do not have yet.
    needs_storing: bool,
}

fn parse_story(text: &str) -> Result<ParsedStory, ParseError> {
    let lesson = Lesson::parse(text)?;
    let scenario = Rc::new(lesson.scenario(0)?);
    let renamed = SharedStory::renamed(&scenario);
    Ok(ParsedStory { scenario, link: lesson.to_link(), renamed, lesson })
}

impl StoryEditor {
    /// An editor that shows the form, unless the draft has an error or does not fit it.
    fn new(draft: StoryDraft) -> StoryEditor {
        let text = draft.to_text();
        let parsed = parse_story(&text);
        StoryEditor {
            // The first step of the story proper, if there is one.
            selected: usize::from(draft.is_setup(0) && draft.steps().len() > 1),
            wants_text: parsed.is_err(),
            review: StoryReview::new(&draft),
            draft,
            text,
            parsed,
            results: Vec::new(),
            offered_goals: None,
            has_picture: false,
            notice: None,
            error: None,
            question: None,
            lists_all_releases: false,
            check_state: CheckState::NotRun,
            packed_file_name: None,
            keeps_names: false,
            copied_address: String::new(),
            posters: Default::default(),
            is_new: true,
            typing: None,
            undo_stack: Vec::new(),
            redo_stack: Vec::new(),
            needs_storing: false,
        }
    }

    pub fn shows_text(&self) -> bool {
        self.wants_text || !self.draft.fits_form()
    }

    /// The content of a field of the form.
    pub fn field(&self, field: DraftField) -> String {
        match &self.typing {
            Some(Typing::Field(typed_field, typed)) if *typed_field == field => typed.clone(),
            Some(_) | None => self.draft.field(field),
        }
    }

    /// See [`StoryDraft::other_texts`]. A text that the author has just emptied keeps its field.
    pub fn other_texts(&self, section: SectionId, lang: Lang) -> Vec<OtherText> {
        match (&self.typing, self.undo_stack.last()) {
            (Some(Typing::Field(DraftField::Prose(_), _)), Some(before)) => {
                before.draft.other_texts(section, lang)
            }
            _ => self.draft.other_texts(section, lang),
        }
    }

    /// Whether the story has yet to be judged.
    pub(crate) fn needs_review(&self) -> bool {
        self.parsed.is_ok() && !self.review.is_done()
    }

    pub(crate) fn work_on_review(&mut self) {
        if let Ok(parsed) = &self.parsed {
            self.review.work_slice(&parsed.scenario);
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.undo_stack.is_empty()
    }

    fn has_been_edited(&self) -> bool {
        self.can_undo() || self.can_redo()
    }

    pub fn can_redo(&self) -> bool {
        !self.redo_stack.is_empty()
    }

    /// Handles a message about the open story, and returns its effects.
    fn update(&mut self, msg: EditorMsg, lang: Lang) -> Vec<Effect> {
        let typing = self.typing.take();
        // A new line would move the caret in the text, so it waits until the typing has ended.
        if matches!(typing, Some(Typing::Text)) && !matches!(msg, EditorMsg::Input(_)) {
            self.keep_cluster_name();
        }
        // Every message dismisses the question, except `EndTyping`: focusing the question sends it.
        let question = if msg == EditorMsg::EndTyping { None } else { self.question.take() };
        let mut effects = Vec::new();
        match msg {
            EditorMsg::SetField(field, value) => {
                let goes_on = matches!(typing, Some(Typing::Field(typed, _)) if typed == field);
                self.begin_keystroke(goes_on);
                self.draft.set_field(field, &value);
                self.keep_cluster_name();
                self.typing = Some(Typing::Field(field, value));
            }
            EditorMsg::Input(text) => {
                self.begin_keystroke(matches!(typing, Some(Typing::Text)));
                self.draft = self.draft.with_text(&text);
                self.typing = Some(Typing::Text);
            }
            EditorMsg::Edit(edit) => effects.extend(self.edit(edit)),
            EditorMsg::Propose(edit) => {
                self.question = self.question_before(&edit, lang);
                if self.question.is_some() {
                    effects.push(Effect::Focus(QUESTION_ID.into()));
                } else {
                    effects.extend(self.edit(edit));
                }
            }
            EditorMsg::CancelQuestion => {
                let id = question.map(|question| focus_after_cancel(&question.edit));
                effects.extend(id.map(|id| Effect::Focus(id.into())));
            }
            EditorMsg::ShowNotes(section) => {
                if let SectionId::Step(index) = section {
                    self.selected = index;
                }
                effects.push(Effect::Focus(notes_id(section)));
            }
            EditorMsg::ToggleAllReleases => self.lists_all_releases = !self.lists_all_releases,
            EditorMsg::Undo => {
                if let Some(earlier) = self.undo_stack.pop() {
                    let undone = self.restore_version(earlier);
                    self.redo_stack.push(undone);
                }
            }
            EditorMsg::Redo => {
                if let Some(later) = self.redo_stack.pop() {
                    let earlier = self.restore_version(later);
                    self.undo_stack.push(earlier);
                }
            }
            EditorMsg::Select(index) => {
                self.selected = index;
                effects.push(Effect::Focus(SELECTED_STEP_ID.into()));
            }
            EditorMsg::ShowText(shows_text) => {
                self.wants_text = shows_text;
                self.needs_storing |= self.has_been_edited();
            }
            EditorMsg::GoToLine(line) => {
                self.wants_text = true;
                effects.push(Effect::SelectLine(line));
            }
            EditorMsg::Output(msg) => effects.extend(self.handle_output(msg, lang)),
            // `Classroom::handle_editor` replaces the editor for `Open`.
            EditorMsg::EndTyping | EditorMsg::Open(_) => {}
        }
        self.selected = self.selected.min(self.draft.steps().len().saturating_sub(1));
        self.print_draft();
        effects
    }

    /// Prepares the draft for a field's new content. Each keystroke starts from the draft before
    /// the first, so that a half-typed line leaves no trace in other fields.
    fn begin_keystroke(&mut self, goes_on: bool) {
        match self.undo_stack.last() {
            Some(before) if goes_on => self.draft = before.draft.clone(),
            Some(_) | None => self.remember_version(),
        }
        self.needs_storing = true;
    }

    /// Keeps the cluster's name if the last edit has removed the last command that had it.
    fn keep_cluster_name(&mut self) {
        if let Some(before) = self.undo_stack.last() {
            self.draft.keep_cluster_name(before.draft.cluster_name_in_commands());
        }
    }

    fn remember_version(&mut self) {
        self.undo_stack.push(Version { draft: self.draft.clone(), selected: self.selected });
        self.redo_stack.clear();
    }

    /// Returns to `version`, and gives back the state that it replaces.
    fn restore_version(&mut self, version: Version) -> Version {
        self.needs_storing = true;
        Version {
            draft: std::mem::replace(&mut self.draft, version.draft),
            selected: std::mem::replace(&mut self.selected, version.selected),
        }
    }

    /// Makes an edit that Undo can take back. Returns the effect that keeps the keyboard's focus in
    /// the form, if the edit's button has gone.
    fn edit(&mut self, edit: Edit) -> Option<Effect> {
        self.remember_version();
        self.needs_storing = true;
        let focus_id = self.focus_after(&edit);
        let selected = self.selected;
        let draft = &mut self.draft;
        match edit {
            Edit::InsertStep(mut script) => {
                script.push(NEW_STEP_WAIT.to_owned());
                self.selected = (selected + 1).min(draft.steps().len());
                draft.insert_step(self.selected, &script);
            }
            Edit::MoveUp => {
                draft.move_step_up(selected);
                self.selected = selected.saturating_sub(1);
            }
            Edit::MoveDown => {
                draft.move_step_up(selected + 1);
                self.selected = selected + 1;
            }
            Edit::JoinWithPrevious => {
                draft.join_with_previous(selected);
                self.selected = selected.saturating_sub(1);
            }
            Edit::Delete => draft.delete_step(selected),
            Edit::SetView(view) => draft.set_view(selected, &view),
            Edit::ConfirmWords(index) => draft.step_mut(index)?.confirm_words(),
            Edit::Fix(fix) => draft.apply_fix(&fix),
            Edit::DeleteClosingSection(index) => draft.delete_closing_section(index),
            Edit::SetReleases(releases) => draft.set_releases(releases),
            Edit::SetLayout(layout) => draft.set_layout(layout),
            Edit::AddTask => draft.add_task(),
            Edit::RemoveTask => draft.remove_task(),
            Edit::SetTaskStart(start) => {
                // The default goal is removed, so that `offer_goals` picks one for the new
                // solution.
                let parsed = self.parsed.as_ref().ok();
                let exercise = parsed.and_then(|parsed| parsed.scenario.exercise.as_ref());
                let default = self.offered_goals.as_ref().and_then(|goals| goals.achieved.first());
                if let Some([goal]) = exercise.map(|exercise| exercise.goals.as_slice())
                    && default.is_some_and(|default| default.to_string() == goal.to_string())
                    && !draft.has_own_variants()
                {
                    draft.toggle_goal(&goal.to_string());
                }
                draft.set_task_start(start);
            }
            Edit::ToggleGoal(goal) => draft.toggle_goal(&goal),
            Edit::ToggleVariants => draft.varies = !draft.varies,
            Edit::SetInput(mode) => draft.set_input_mode(mode),
        }
        self.keep_cluster_name();
        focus_id.map(|id| Effect::Focus(id.into()))
    }

    /// Writes the results of the played steps into the draft, except while the author types in its
    /// text: that must not change under the cursor.
    pub(crate) fn follow_results(&mut self) {
        if !matches!(self.typing, Some(Typing::Text)) {
            let before = self.draft.clone();
            self.draft.follow(&self.results);
            // An untouched draft that only learns its outcomes is not worth storing.
            self.needs_storing |= self.draft != before && self.has_been_edited();
            self.print_draft();
        }
    }

    /// Takes the goals that the task can have. A task without a goal gets the first.
    pub(crate) fn offer_goals(&mut self, goals: OfferedGoals) {
        let exercise =
            self.parsed.as_ref().ok().and_then(|parsed| parsed.scenario.exercise.as_ref());
        if let Some(first) = goals.achieved.first()
            && exercise.is_some_and(|exercise| exercise.goals.is_empty())
            && !self.shows_text()
        {
            self.draft.toggle_goal(&first.to_string());
            // The next keystroke starts from the version before the first, which needs the goal
            // too. Only a change of the solution has its goals offered again.
            if let Some(Typing::Field(field, _)) = &self.typing
                && *field != DraftField::Solution
                && let Some(before) = self.undo_stack.last_mut()
            {
                before.draft.toggle_goal(&first.to_string());
            }
            self.print_draft();
        }
        self.offered_goals = Some(goals);
    }

    /// A story that was given out keeps its ID from now on, because addresses may have it.
    fn freeze_id(&mut self) {
        let before = self.stored_state();
        self.draft.freeze_id();
        for version in self.undo_stack.iter_mut().chain(&mut self.redo_stack) {
            version.draft.freeze_id();
        }
        self.needs_storing |= self.stored_state() != before;
    }

    /// Brings the text, and all that is derived from it, up to date with the draft.
    fn print_draft(&mut self) {
        let text = self.draft.to_text();
        if text != self.text {
            self.parsed = parse_story(&text);
            self.text = text;
            self.review.follow_edit(&self.draft);
            self.check_state = CheckState::NotRun;
            self.error = None;
            self.needs_storing = true;
        }
    }
}

impl Classroom {
    pub fn editor(&self) -> Option<&StoryEditor> {
        if let Some(CoursePage::Editor(editor)) = &self.page { Some(editor) } else { None }
    }

    pub(crate) fn editor_mut(&mut self) -> Option<&mut StoryEditor> {
        if let Some(CoursePage::Editor(editor)) = &mut self.page { Some(editor) } else { None }
    }

    /// Passes a message to the editor, or replaces the editor with one for another story.
    pub(crate) fn handle_editor(&mut self, msg: EditorMsg, lang: Lang) -> Update {
        let Some(CoursePage::Editor(editor)) = &mut self.page else { return Update::nothing() };
        let EditorMsg::Open(source) = msg else {
            let is_given_out = matches!(
                msg,
                EditorMsg::Output(
                    OutputMsg::Copy(_)
                        | OutputMsg::Embed
                        | OutputMsg::SaveFile
                        | OutputMsg::SavePictures
                        | OutputMsg::SaveHtml(_)
                )
            );
            let mut effects = editor.update(msg, lang);
            if is_given_out {
                editor.freeze_id();
                effects.extend(self.keep_handed_out());
            }
            return Update { redraw: true, effects };
        };
        match StoryEditor::open(source, &mut self.own_lessons, lang) {
            Ok(opened) => **editor = opened,
            Err(error) => editor.error = Some(error),
        }
        Update { redraw: true, effects: vec![Effect::SyncOwnLessons] }
    }

    /// Returns the effect that stores the editor's draft, if that has changed.
    pub(crate) fn store_draft(&mut self) -> Option<Effect> {
        let Some(CoursePage::Editor(editor)) = &mut self.page else { return None };
        if !std::mem::take(&mut editor.needs_storing) {
            return None;
        }
        self.own_lessons.update_open_item(editor.text.clone(), editor.stored_state());
        Some(Effect::SyncOwnLessons)
    }
}
