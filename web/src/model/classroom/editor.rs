//! The editor of own lessons. The author fills in a form, whose content is a [`Draft`] made from a
//! run, or edits the lesson's text directly. Each change is parsed, stored among the own lessons,
//! and previewed in a frame. "Check" plays the lesson to find its flaws.

use course::author::Draft;
use course::{Course, Flaw, Handout, Lesson};
use scenario::story::InputMode;
use scenario::{Check, Opened, ParseError, Run, Text};
use sim::Release;
use sim::sorted::Order;
use view::Lang;

use super::shelf::{Shelf, file_name, missing};
use super::{Classroom, Page};
use crate::model::file::FileText;
use crate::model::share::word;
use crate::model::{Effect, Update};

/// The lesson that a new author starts from.
pub(crate) const EXAMPLE: &str = include_str!("example.scn");
/// The pause in typing after which the preview follows, in milliseconds.
const PREVIEW_AFTER_MS: u32 = 400;
/// The delay before "Check" blocks the page, so that the page can first say that it is running.
const CHECK_AFTER_MS: u32 = 30;
/// The variants that "Check" plays.
const CHECKED_VARIANTS: [u32; 3] = [0, 1, 2];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    Title,
    StepTitle(usize),
    StepText(usize),
    Task,
    Hint,
}

impl Field {
    fn in_draft(self, draft: &mut Draft) -> &mut String {
        match self {
            Field::Title => &mut draft.title,
            Field::StepTitle(step) => &mut draft.steps[step].title,
            Field::StepText(step) => &mut draft.steps[step].text,
            Field::Task => &mut draft.task,
            Field::Hint => &mut draft.hint,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum EditorMsg {
    Fill(Field, String),
    /// The steps from this one on are the solution.
    TaskFrom(usize),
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
    Open(Source),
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
pub(crate) enum Source {
    Example,
    /// The own lesson with this ID.
    Shelf(String),
    /// A lesson or a course, as a file or a link.
    File(FileText),
    /// The link of a run, for a new form.
    Run(String),
    /// A new lesson from the form of the open one, whose text was edited since.
    Form,
}

/// The result of "Check" for the present text.
pub(crate) enum Checked {
    No,
    Running,
    Found(Vec<Flaw>),
}

pub(crate) struct Parsed {
    pub(crate) lesson: Lesson,
    pub(crate) title: Text,
    /// Its link from `v2.` on, or why it has none.
    pub(crate) link: Result<String, Text>,
}

pub(crate) struct Editor {
    /// The form that the lesson was made with.
    pub(crate) draft: Option<Draft>,
    /// Whether the form gives the present text. If not, it would overwrite the author's edits.
    pub(crate) form_fits: bool,
    /// The goals that the form offers: those that the solution brings about, and those it keeps.
    pub(crate) offered: (Vec<Check>, Vec<Check>),
    pub(crate) shows_text: bool,
    pub(crate) text: String,
    pub(crate) parsed: Result<Parsed, ParseError>,
    pub(crate) checked: Checked,
    /// Why a run, a file or the HTML file failed.
    pub(crate) problem: Option<Text>,
    pub(crate) is_packing: bool,
    /// Counts the changes of the text, so that an outdated preview is skipped.
    revision: u32,
}

fn parse(text: &str) -> Result<Parsed, ParseError> {
    let lesson = Lesson::parse(text)?;
    Ok(Parsed { title: lesson.scenario(0)?.title, link: lesson.link(), lesson })
}

/// Replays the run in a link, and makes the form for a lesson with this ID from it.
fn draft_of(link: &str, id: &str, lang: Lang) -> Result<Draft, Text> {
    let saved = Opened::from_link(link).map_err(|error| error.text())?.saved;
    let run = Run::replay(saved.scenario, &saved.record)
        .map_err(|problem| Text::of(|lang| problem.text(lang)))?;
    let mut draft = Draft::of(&run, id);
    draft.lang = lang;
    offer_goals(&mut draft);
    Ok(draft)
}

/// Returns the goals that a draft can have: those that its solution achieves, and those that it
/// only preserves. Drops any other goals from the draft.
fn offer_goals(draft: &mut Draft) -> (Vec<Check>, Vec<Check>) {
    let (achieved, preserved) = draft.goals_by_change();
    let offered: Vec<String> = achieved.iter().chain(&preserved).map(Check::to_string).collect();
    draft.goals.retain(|goal| offered.contains(goal));

    // The task has to start unsolved, and the preview needs a goal, so the first is the default.
    if !achieved.iter().any(|goal| draft.goals.contains(&goal.to_string())) {
        draft.goals = offered.into_iter().take(1).collect();
    }
    (achieved, preserved)
}

impl Editor {
    /// An editor for a lesson's text. It shows the form if `draft` still produces this very text.
    fn new(text: String, draft: Option<Draft>) -> Editor {
        let form_fits = draft.as_ref().is_some_and(|draft| draft.text() == text);
        Editor {
            offered: draft.as_ref().map(Draft::goals_by_change).unwrap_or_default(),
            draft,
            form_fits,
            shows_text: !form_fits,
            parsed: parse(&text),
            text,
            checked: Checked::No,
            problem: None,
            is_packing: false,
            revision: 0,
        }
    }

    /// Opens the example under a new ID. It is stored only with its first change.
    fn example(own_lessons: &mut Shelf) -> Editor {
        let id = own_lessons.new_id(false);
        let text = EXAMPLE.replacen("my-lesson", &id, 1);
        own_lessons.set_open(Some(id));
        Editor::new(text, None)
    }

    /// Opens the own lesson with this ID.
    fn of_item(id: String, own_lessons: &mut Shelf) -> Result<Editor, Text> {
        let item = own_lessons.get(&id).filter(|item| !item.is_course()).ok_or_else(missing)?;
        let editor = Editor::new(item.text.clone(), Draft::from_stored(&item.form));
        own_lessons.set_open(Some(id));
        Ok(editor)
    }

    /// Stores the lesson of a new form, and opens it.
    fn of_draft(draft: Draft, own_lessons: &mut Shelf) -> Editor {
        own_lessons.set_open(Some(draft.id.clone()));
        own_lessons.write(draft.text(), draft.stored());
        Editor::new(draft.text(), Some(draft))
    }

    /// Imports a file or a link, and opens its first own lesson. Of a course, each own lesson is
    /// imported.
    fn of_file(text: String, own_lessons: &mut Shelf) -> Result<Editor, Text> {
        // A plain lesson file is not parsed here, so that the author can correct its mistakes.
        if !Course::is_file(&text) && Opened::from_address(&text).is_none() {
            return Editor::of_item(own_lessons.add(text), own_lessons);
        }

        let handout = Handout::read(&text)?;
        let mut first_id = None;
        for lesson in handout.lessons().iter().filter(|lesson| !lesson.is_built_in()) {
            let id = own_lessons.add(lesson.source().to_owned());
            first_id.get_or_insert(id);
        }
        let id = first_id.ok_or_else(|| word("editor-no-own-lesson"))?;
        Editor::of_item(id, own_lessons)
    }

    /// Returns a new editor for the lesson from `source`, or why it cannot be opened.
    fn of(&self, source: Source, own_lessons: &mut Shelf, lang: Lang) -> Result<Editor, Text> {
        match (source, &self.draft) {
            (Source::Shelf(id), _) => Editor::of_item(id, own_lessons),
            (Source::File(text), _) => Editor::of_file(text?, own_lessons),
            (Source::Run(link), _) => {
                let draft = draft_of(&link, &own_lessons.new_id(false), lang)?;
                Ok(Editor::of_draft(draft, own_lessons))
            }
            (Source::Form, Some(draft)) => {
                // A new ID, so that the edited text stays stored, too.
                let mut draft = draft.clone();
                draft.id = own_lessons.new_id(false);
                Ok(Editor::of_draft(draft, own_lessons))
            }
            (Source::Example, _) | (Source::Form, None) => Ok(Editor::example(own_lessons)),
        }
    }

    /// The text's syntax error, or else the flaws that "Check" has found, each with its line
    /// number.
    pub(crate) fn problems(&self, lang: Lang) -> Vec<(usize, String)> {
        let mut problems = match (&self.parsed, &self.checked) {
            (Err(error), _) => vec![(error.line, error.problem.text(lang))],
            (Ok(_), Checked::Found(flaws)) => {
                flaws.iter().map(|flaw| (flaw.line, flaw.message.get(lang).to_owned())).collect()
            }
            (Ok(_), Checked::No | Checked::Running) => Vec::new(),
        };
        // Several variants may have the same problem.
        problems.order();
        problems.dedup();
        problems
    }

    /// Takes and parses a new text of the lesson. Returns the timer for its preview.
    fn set_text(&mut self, text: String) -> Vec<Effect> {
        self.parsed = parse(&text);
        self.checked = Checked::No;
        self.problem = None;
        self.text = text;
        self.revision += 1;
        self.form_fits = self.draft.as_ref().is_some_and(|draft| draft.text() == self.text);
        vec![Effect::After(PREVIEW_AFTER_MS, EditorMsg::Preview(self.revision).into())]
    }

    /// Edits the form in a way that changes how the solution plays, and so which goals it offers.
    fn edit_run(&mut self, edit: impl FnOnce(&mut Draft)) -> Vec<Effect> {
        let Some(draft) = &mut self.draft else { return Vec::new() };
        edit(draft);
        self.offered = offer_goals(draft);
        self.edit_form(|_| ())
    }

    /// Edits the form, and replaces the lesson's text with the one that the form now produces.
    fn edit_form(&mut self, edit: impl FnOnce(&mut Draft)) -> Vec<Effect> {
        let Some(draft) = &mut self.draft else { return Vec::new() };
        edit(draft);
        let text = draft.text();
        self.set_text(text)
    }

    fn file_name(&self, ending: &str) -> String {
        let id = self.parsed.as_ref().map_or("lesson", |parsed| parsed.lesson.id());
        file_name(id, ending)
    }

    /// Handles a message of the editor, and returns its effects.
    fn update(&mut self, msg: EditorMsg, own_lessons: &mut Shelf, lang: Lang) -> Vec<Effect> {
        match msg {
            EditorMsg::Fill(field, text) => self.edit_form(|draft| *field.in_draft(draft) = text),
            EditorMsg::TaskFrom(step) => self.edit_run(|draft| draft.task_from = step),
            EditorMsg::SetRelease(release) => self.edit_run(|draft| draft.release = release),
            EditorMsg::ToggleSetUp(index) => {
                self.edit_run(|draft| draft.set_up[index].is_kept ^= true)
            }
            EditorMsg::ToggleGoal(goal) => self.edit_form(|draft| {
                if draft.goals.contains(&goal) {
                    draft.goals.retain(|other| *other != goal);
                } else {
                    draft.goals.push(goal);
                }
            }),
            EditorMsg::ToggleVariants => self.edit_form(|draft| draft.varies ^= true),
            EditorMsg::SetInput(input) => self.edit_form(|draft| draft.input = input),
            EditorMsg::ShowText(shows_text) => {
                self.shows_text = shows_text;
                Vec::new()
            }
            EditorMsg::Input(text) => self.set_text(text),
            EditorMsg::Open(source) => self.switch_to(source, own_lessons, lang),
            EditorMsg::Preview(revision) => match self.link() {
                Some(link) if revision == self.revision => {
                    vec![Effect::Preview(format!("?embed=1#{link}"))]
                }
                Some(_) | None => Vec::new(),
            },
            EditorMsg::BeginCheck => {
                self.checked = Checked::Running;
                vec![Effect::After(CHECK_AFTER_MS, EditorMsg::Check.into())]
            }
            EditorMsg::Check => {
                self.checked = match &self.parsed {
                    Ok(parsed) => Checked::Found(course::check(&parsed.lesson, &CHECKED_VARIANTS)),
                    Err(_) => Checked::No,
                };
                Vec::new()
            }
            EditorMsg::GoToLine(line) => {
                self.shows_text = true;
                vec![Effect::SelectLine(line)]
            }
            EditorMsg::SaveText => {
                let name = self.file_name(".scn");
                vec![Effect::Save { name, kind: "text/plain", text: self.text.clone() }]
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
    fn switch_to(&mut self, source: Source, own_lessons: &mut Shelf, lang: Lang) -> Vec<Effect> {
        match self.of(source, own_lessons, lang) {
            Ok(editor) => {
                *self = Editor { revision: self.revision + 1, ..editor };
                let preview = EditorMsg::Preview(self.revision).into();
                vec![Effect::KeepOwn, Effect::After(0, preview)]
            }
            Err(error) => {
                self.problem = Some(error);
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
            self.problem = Some(word("download-failed"));
            return None;
        };
        self.problem = None;
        Some(Effect::Save { name: self.file_name(".html"), kind: "text/html", text: html })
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
        let last_lesson = self.shelf.items().iter().find(|item| !item.is_course());
        let stored_id = own_id.or_else(|| last_lesson.map(|item| item.id.clone()));
        let source = match (link, stored_id) {
            (Some(link), _) => Source::Run(link),
            (None, Some(id)) => Source::Shelf(id),
            (None, None) => Source::Example,
        };

        self.page = Some(Page::Editor(Box::new(Editor::example(&mut self.shelf))));
        let mut update = self.use_editor(EditorMsg::Open(source), copied, lang);
        // If the source does not open, the example stays and needs its preview.
        update.effects.push(Effect::After(0, EditorMsg::Preview(0).into()));
        update
    }

    /// Passes a message to the editor, and stores the lesson if it was edited. A new text has a new
    /// link, so `copied`, the result of the last copy to the clipboard, is then reset.
    pub(crate) fn use_editor(
        &mut self,
        msg: EditorMsg,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let Some(Page::Editor(editor)) = &mut self.page else { return Update::nothing() };
        let old_revision = editor.revision;
        let opens_other_lesson = matches!(msg, EditorMsg::Open(_));
        let mut effects = editor.update(msg, &mut self.shelf, lang);

        if editor.revision != old_revision {
            *copied = None;
            if !opens_other_lesson {
                let form = editor.draft.as_ref().map(Draft::stored).unwrap_or_default();
                self.shelf.write(editor.text.clone(), form);
                effects.push(Effect::KeepOwn);
            }
        }
        Update { redraw: true, effects }
    }
}
