//! The editor of own lessons. The author fills in a form, whose content is a [`LessonDraft`] made
//! from a run, or edits the lesson's text directly. Each change is parsed, stored among the own
//! lessons, and previewed in a frame. "Check" plays the lesson to find its flaws.

use course::author::LessonDraft;
use course::{FileKind, Handout, Lesson, LessonFlaw};
use scenario::story::InputMode;
use scenario::{ConditionCheck, OpenedRun, ParseError, Run, Text};
use sim::Release;
use sim::sorted::StableSort;
use view::Lang;

use super::own_lessons::{OwnLessons, file_name, missing_item_error};
use super::{Classroom, CoursePage};
use crate::choices::file::FileText;
use crate::messages::{Effect, Update};
use crate::runs::texts::text_for_key;

/// The lesson that a new author starts from.
pub(crate) const EXAMPLE: &str = include_str!("example.scn");
/// The pause in typing after which the preview follows, in milliseconds.
const PREVIEW_AFTER_MS: u32 = 400;
/// The delay before "Check" blocks the page, so that the page can first say that it is running.
const CHECK_AFTER_MS: u32 = 30;
/// The variants that "Check" plays.
const CHECKED_VARIANTS: [u32; 3] = [0, 1, 2];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DraftField {
    Title,
    StepTitle(usize),
    StepText(usize),
    Task,
    Hint,
}

impl DraftField {
    fn in_draft(self, draft: &mut LessonDraft) -> &mut String {
        match self {
            DraftField::Title => &mut draft.title,
            DraftField::StepTitle(step) => &mut draft.steps[step].title,
            DraftField::StepText(step) => &mut draft.steps[step].text,
            DraftField::Task => &mut draft.task,
            DraftField::Hint => &mut draft.hint,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum EditorMsg {
    SetField(DraftField, String),
    /// The steps from this one on are the solution.
    SetTaskStart(usize),
    ToggleGoal(String),
    ToggleVariants,
    SetInput(InputMode),
    SetRelease(Release),
    /// Keep this command of the playground's set-up, or leave it out.
    ToggleSetUp(usize),
    /// Show the text, or else the form.
    ShowText(bool),
    Input(String),
    /// Continue with another lesson. This one stays among the own lessons.
    Open(LessonSource),
    /// Show the preview, unless the text has changed since this revision.
    Preview(u32),
    /// Show that the check is running, and send `Check` shortly after.
    BeginCheck,
    Check,
    GoToLine(usize),
    SaveText,
    SaveHtml,
    /// The single HTML file, or `None` if the app's files could not be fetched.
    Packed(Option<String>),
}

/// Where a lesson that the editor opens comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum LessonSource {
    Example,
    /// The own lesson with this ID.
    Stored(String),
    /// A lesson or a course, as a file or a link.
    File(FileText),
    /// The link of a run, for a new form.
    Run(String),
    /// A new lesson from the form of the open one, whose text was edited since.
    Form,
}

/// The result of "Check" for the present text.
pub enum CheckState {
    NotRun,
    Running,
    Done(Vec<LessonFlaw>),
}

pub struct ParsedLesson {
    pub lesson: Lesson,
    pub title: Text,
    /// Its link from `v2.` on, or why it has none.
    pub link: Result<String, Text>,
}

pub struct LessonEditor {
    /// The form that the lesson was made with.
    pub draft: Option<LessonDraft>,
    /// Whether the form gives the present text. If not, it would overwrite the author's edits.
    pub form_matches_text: bool,
    /// The goals that the form offers: those that the solution brings about, and those it keeps.
    pub offered_goals: (Vec<ConditionCheck>, Vec<ConditionCheck>),
    pub shows_text: bool,
    pub text: String,
    pub parsed: Result<ParsedLesson, ParseError>,
    pub check_state: CheckState,
    /// Why a run, a file or the HTML file failed.
    pub error: Option<Text>,
    pub is_packing: bool,
    /// Counts the changes of the text, so that an outdated preview is skipped.
    revision: u32,
}

/// Parses a lesson's text. The title is that of its first variant.
fn parse_lesson(text: &str) -> Result<ParsedLesson, ParseError> {
    let lesson = Lesson::parse(text)?;
    Ok(ParsedLesson { title: lesson.scenario(0)?.title, link: lesson.to_link(), lesson })
}

/// Replays the run in a link, and makes the form for a lesson with this ID from it.
fn draft_from_link(link: &str, id: &str, lang: Lang) -> Result<LessonDraft, Text> {
    let saved = OpenedRun::from_link(link).map_err(|error| error.text())?.saved;
    let run = Run::replay(saved.scenario, &saved.record)
        .map_err(|problem| Text::from_fn(|lang| problem.text(lang)))?;
    let mut draft = LessonDraft::from_run(&run, id);
    draft.lang = lang;
    // Called for its effect on the draft, which gets its default goal.
    offer_goals(&mut draft);
    Ok(draft)
}

/// Returns the goals that a draft can have: those that its solution achieves, and those that it
/// only preserves. Drops any other goals from the draft.
fn offer_goals(draft: &mut LessonDraft) -> (Vec<ConditionCheck>, Vec<ConditionCheck>) {
    let (achieved, preserved) = draft.suggest_goals();
    let offered: Vec<String> =
        achieved.iter().chain(&preserved).map(ConditionCheck::to_string).collect();
    draft.goals.retain(|goal| offered.contains(goal));

    // The task has to start unsolved, so it needs a goal that the solution achieves. If none is
    // chosen, the first offered goal is the default.
    if !achieved.iter().any(|goal| draft.goals.contains(&goal.to_string())) {
        draft.goals = offered.into_iter().take(1).collect();
    }
    (achieved, preserved)
}

impl LessonEditor {
    /// An editor for a lesson's text. It shows the form if `draft` still produces this very text.
    fn new(text: String, draft: Option<LessonDraft>) -> LessonEditor {
        let form_matches_text =
            draft.as_ref().is_some_and(|draft| draft.to_scenario_file() == text);
        LessonEditor {
            offered_goals: draft.as_ref().map(LessonDraft::suggest_goals).unwrap_or_default(),
            draft,
            form_matches_text,
            shows_text: !form_matches_text,
            parsed: parse_lesson(&text),
            text,
            check_state: CheckState::NotRun,
            error: None,
            is_packing: false,
            revision: 0,
        }
    }

    /// Opens the example under a new ID. It is stored only with its first change.
    fn example(own_lessons: &mut OwnLessons) -> LessonEditor {
        let id = own_lessons.new_lesson_id();
        let text = EXAMPLE.replacen("my-lesson", &id, 1);
        own_lessons.set_open(Some(id));
        LessonEditor::new(text, None)
    }

    /// Opens the own lesson with this ID.
    fn from_stored(id: String, own_lessons: &mut OwnLessons) -> Result<LessonEditor, Text> {
        let item =
            own_lessons.get(&id).filter(|item| !item.is_course()).ok_or_else(missing_item_error)?;
        let editor = LessonEditor::new(item.text.clone(), LessonDraft::from_stored(&item.form));
        own_lessons.set_open(Some(id));
        Ok(editor)
    }

    /// Stores the lesson of a new form, and opens it.
    fn from_draft(draft: LessonDraft, own_lessons: &mut OwnLessons) -> LessonEditor {
        own_lessons.set_open(Some(draft.id.clone()));
        own_lessons.update_open_item(draft.to_scenario_file(), draft.to_stored());
        LessonEditor::new(draft.to_scenario_file(), Some(draft))
    }

    /// Imports a file or a link, and opens its first own lesson. Of a course, each own lesson is
    /// imported.
    fn from_file(text: String, own_lessons: &mut OwnLessons) -> Result<LessonEditor, Text> {
        // A plain lesson file is not parsed here, so that the author can correct its mistakes.
        let is_plain_lesson =
            matches!(FileKind::from_text(&text), FileKind::Scenario | FileKind::Unknown);
        if is_plain_lesson {
            return LessonEditor::from_stored(own_lessons.add(text), own_lessons);
        }

        let handout = Handout::from_file_or_link(&text)?;
        let mut first_id = None;
        for lesson in handout.lessons().iter().filter(|lesson| !lesson.is_built_in()) {
            let id = own_lessons.add(lesson.source().to_owned());
            first_id.get_or_insert(id);
        }
        let id = first_id.ok_or_else(|| text_for_key("editor-no-own-lesson"))?;
        LessonEditor::from_stored(id, own_lessons)
    }

    /// Returns a new editor for the lesson from `source`, or why it cannot be opened.
    fn open_source(
        &self,
        source: LessonSource,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Result<LessonEditor, Text> {
        match (source, &self.draft) {
            (LessonSource::Stored(id), _) => LessonEditor::from_stored(id, own_lessons),
            (LessonSource::File(text), _) => LessonEditor::from_file(text?, own_lessons),
            (LessonSource::Run(link), _) => {
                let draft = draft_from_link(&link, &own_lessons.new_lesson_id(), lang)?;
                Ok(LessonEditor::from_draft(draft, own_lessons))
            }
            (LessonSource::Form, Some(draft)) => {
                // A new ID, so that the edited text stays stored, too.
                let mut draft = draft.clone();
                draft.id = own_lessons.new_lesson_id();
                Ok(LessonEditor::from_draft(draft, own_lessons))
            }
            (LessonSource::Example, _) | (LessonSource::Form, None) => {
                Ok(LessonEditor::example(own_lessons))
            }
        }
    }

    /// The text's syntax error, or else the flaws that "Check" has found, each with its line
    /// number.
    pub fn problems(&self, lang: Lang) -> Vec<(usize, String)> {
        let mut problems = match (&self.parsed, &self.check_state) {
            (Err(error), _) => vec![(error.line, error.problem.text(lang))],
            (Ok(_), CheckState::Done(flaws)) => {
                flaws.iter().map(|flaw| (flaw.line, flaw.message.get(lang).to_owned())).collect()
            }
            (Ok(_), CheckState::NotRun | CheckState::Running) => Vec::new(),
        };
        // Several variants may have the same problem.
        problems.stable_sort();
        problems.dedup();
        problems
    }

    /// Takes and parses a new text of the lesson. Returns the timer for its preview.
    fn set_text(&mut self, text: String) -> Vec<Effect> {
        self.parsed = parse_lesson(&text);
        self.check_state = CheckState::NotRun;
        self.error = None;
        self.text = text;
        self.revision += 1;
        self.form_matches_text =
            self.draft.as_ref().is_some_and(|draft| draft.to_scenario_file() == self.text);
        vec![Effect::SendAfter(PREVIEW_AFTER_MS, EditorMsg::Preview(self.revision).into())]
    }

    /// Edits the form in a way that changes how the solution plays, and so which goals it offers.
    fn edit_form_and_goals(&mut self, edit: impl FnOnce(&mut LessonDraft)) -> Vec<Effect> {
        let Some(draft) = &mut self.draft else { return Vec::new() };
        edit(draft);
        self.offered_goals = offer_goals(draft);
        // The edit is done: only the text has yet to follow the form.
        self.edit_form(|_| ())
    }

    /// Edits the form, and replaces the lesson's text with the one that the form now produces.
    fn edit_form(&mut self, edit: impl FnOnce(&mut LessonDraft)) -> Vec<Effect> {
        let Some(draft) = &mut self.draft else { return Vec::new() };
        edit(draft);
        let text = draft.to_scenario_file();
        self.set_text(text)
    }

    fn file_name(&self, ending: &str) -> String {
        let id = self.parsed.as_ref().map_or("lesson", |parsed| parsed.lesson.id());
        file_name(id, ending)
    }

    /// Handles a message of the editor, and returns its effects.
    fn update(&mut self, msg: EditorMsg, own_lessons: &mut OwnLessons, lang: Lang) -> Vec<Effect> {
        match msg {
            EditorMsg::SetField(field, text) => {
                self.edit_form(|draft| *field.in_draft(draft) = text)
            }
            EditorMsg::SetTaskStart(step) => {
                self.edit_form_and_goals(|draft| draft.solution_start = step)
            }
            EditorMsg::SetRelease(release) => {
                self.edit_form_and_goals(|draft| draft.release = release)
            }
            EditorMsg::ToggleSetUp(index) => self.edit_form_and_goals(|draft| {
                let command = &mut draft.warm_up[index];
                command.is_kept = !command.is_kept;
            }),
            EditorMsg::ToggleGoal(goal) => self.edit_form(|draft| {
                if draft.goals.contains(&goal) {
                    draft.goals.retain(|other| *other != goal);
                } else {
                    draft.goals.push(goal);
                }
            }),
            EditorMsg::ToggleVariants => self.edit_form(|draft| draft.varies = !draft.varies),
            EditorMsg::SetInput(input) => self.edit_form(|draft| draft.input_mode = input),
            EditorMsg::ShowText(shows_text) => {
                self.shows_text = shows_text;
                Vec::new()
            }
            EditorMsg::Input(text) => self.set_text(text),
            EditorMsg::Open(source) => self.switch_to(source, own_lessons, lang),
            EditorMsg::Preview(revision) => match self.link() {
                Some(link) if revision == self.revision => {
                    vec![Effect::ShowPreview(format!("?embed=1#{link}"))]
                }
                Some(_) | None => Vec::new(),
            },
            EditorMsg::BeginCheck => {
                self.check_state = CheckState::Running;
                vec![Effect::SendAfter(CHECK_AFTER_MS, EditorMsg::Check.into())]
            }
            EditorMsg::Check => {
                self.check_state = match &self.parsed {
                    Ok(parsed) => {
                        CheckState::Done(course::check_lesson(&parsed.lesson, &CHECKED_VARIANTS))
                    }
                    Err(_) => CheckState::NotRun,
                };
                Vec::new()
            }
            EditorMsg::GoToLine(line) => {
                self.shows_text = true;
                vec![Effect::SelectLine(line)]
            }
            EditorMsg::SaveText => {
                let name = self.file_name(".scn");
                vec![Effect::Download { name, kind: "text/plain", text: self.text.clone() }]
            }
            EditorMsg::SaveHtml => self.start_packing(lang).into_iter().collect(),
            EditorMsg::Packed(html) => self.finish_packing(html).into_iter().collect(),
        }
    }

    /// The lesson's link, if its text parses and has one.
    fn link(&self) -> Option<&String> {
        self.parsed.as_ref().ok()?.link.as_ref().ok()
    }

    /// Replaces the open lesson with the one from `source`, or shows why that cannot be opened.
    fn switch_to(
        &mut self,
        source: LessonSource,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Vec<Effect> {
        match self.open_source(source, own_lessons, lang) {
            Ok(editor) => {
                // The revision keeps counting, so that an outdated preview is skipped.
                *self = LessonEditor { revision: self.revision + 1, ..editor };
                let preview = EditorMsg::Preview(self.revision).into();
                vec![Effect::SyncOwnLessons, Effect::SendAfter(0, preview)]
            }
            Err(error) => {
                self.error = Some(error);
                Vec::new()
            }
        }
    }

    /// Returns the effect that packs the lesson and the app into a single HTML file. `None` if the
    /// lesson has no link, or is being packed already.
    fn start_packing(&mut self, lang: Lang) -> Option<Effect> {
        if self.is_packing {
            return None;
        }
        let link = self.link()?.clone();
        let title = self.parsed.as_ref().ok()?.title.get(lang).into();
        self.is_packing = true;
        Some(Effect::PackLesson { run: link, title })
    }

    /// Returns the effect that downloads the packed `html`. Without it, shows that packing failed.
    fn finish_packing(&mut self, html: Option<String>) -> Option<Effect> {
        self.is_packing = false;
        let Some(html) = html else {
            self.error = Some(text_for_key("download-failed"));
            return None;
        };
        self.error = None;
        Some(Effect::Download { name: self.file_name(".html"), kind: "text/html", text: html })
    }
}

impl Classroom {
    /// Opens the editor. In order of preference, it starts with a new form for the run in `link`,
    /// the own lesson `own_id`, the lesson that was changed last, or the example. `copied` is the
    /// result of the last copy to the clipboard, which is reset.
    pub(super) fn open_editor(
        &mut self,
        link: Option<String>,
        own_id: Option<String>,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let last_lesson = self.own_lessons.items().iter().find(|item| !item.is_course());
        let stored_id = own_id.or_else(|| last_lesson.map(|item| item.id.clone()));
        let source = match (link, stored_id) {
            (Some(link), _) => LessonSource::Run(link),
            (None, Some(id)) => LessonSource::Stored(id),
            (None, None) => LessonSource::Example,
        };

        // The editor begins with the example, and then switches to the source.
        self.page =
            Some(CoursePage::Editor(Box::new(LessonEditor::example(&mut self.own_lessons))));
        let mut update = self.handle_editor(EditorMsg::Open(source), copied, lang);
        // If the source does not open, the example stays and needs its preview.
        update.effects.push(Effect::SendAfter(0, EditorMsg::Preview(0).into()));
        update
    }

    /// Passes a message to the editor, and stores the lesson if it was edited. A new text has a new
    /// link, so `copied`, the result of the last copy to the clipboard, is then reset.
    pub(crate) fn handle_editor(
        &mut self,
        msg: EditorMsg,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let Some(CoursePage::Editor(editor)) = &mut self.page else { return Update::nothing() };
        let old_revision = editor.revision;
        let opens_other_lesson = matches!(msg, EditorMsg::Open(_));
        let mut effects = editor.update(msg, &mut self.own_lessons, lang);

        if editor.revision != old_revision {
            *copied = None;
            // Only an edit is stored here. Opening a lesson has done its own storing.
            if !opens_other_lesson {
                let form = editor.draft.as_ref().map(LessonDraft::to_stored).unwrap_or_default();
                self.own_lessons.update_open_item(editor.text.clone(), form);
                effects.push(Effect::SyncOwnLessons);
            }
        }
        Update { redraw: true, effects }
    }
}
