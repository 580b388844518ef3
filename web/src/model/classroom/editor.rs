//! The author's page: a form for a lesson that is made from a run, the lesson's text, and what is
//! wrong with it. The preview is an embedded lesson in a frame.

use course::author::Draft;
use course::{Course, Flaw, Handout, Lesson};
use scenario::story::InputMode;
use scenario::{Check, Opened, ParseError, Run, Text};
use sim::Release;
use sim::sorted::Order;
use view::Lang;

use super::shelf::{Item, Shelf, file_name, missing};
use super::{Classroom, Page};
use crate::model::file::FileText;
use crate::model::{Effect, Update};

/// The lesson that a new author starts from.
pub(crate) const EXAMPLE: &str = include_str!("example.scn");
/// The pause in typing after which the preview follows, in milliseconds.
const PREVIEW_AFTER_MS: u32 = 400;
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
    /// Go on with another lesson. This one stays on the shelf.
    Open(Source),
    /// Show the preview, unless the text has changed since this revision.
    Preview(u32),
    /// Say that the check has begun, and then make it.
    BeginCheck,
    Check,
    GoToLine(usize),
    SaveText,
    SaveHtml,
    /// The single HTML file, or `None` if the app's files could not be fetched.
    Packed(Option<String>),
}

/// Where the lesson comes from that the editor goes on with.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Source {
    Example,
    /// The shelf's item of this ID.
    Shelf(String),
    /// A lesson or a course, as a file or a link.
    File(FileText),
    /// The link of a run, for a new form.
    Run(String),
    /// The form of the open lesson, whose text was edited since.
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
    revision: u32,
}

fn parse(text: &str) -> Result<Parsed, ParseError> {
    let lesson = Lesson::parse(text)?;
    Ok(Parsed { title: lesson.scenario(0)?.title, link: lesson.link(), lesson })
}

fn draft_of(link: &str, id: &str, lang: Lang) -> Result<Draft, Text> {
    let saved = Opened::from_link(link).map_err(|error| error.text())?.saved;
    let run = Run::replay(saved.scenario, &saved.record);
    let mut draft = Draft::of(&run.map_err(|problem| Text::of(|lang| problem.text(lang)))?, id);
    draft.lang = lang;
    offer_goals(&mut draft);
    Ok(draft)
}

/// The goals that a draft can have. It gets the first if it has none that the solution brings
/// about, so that it has a preview and starts unsolved.
fn offer_goals(draft: &mut Draft) -> (Vec<Check>, Vec<Check>) {
    let (new, kept) = draft.goals_by_change();
    let lines = Vec::from_iter(new.iter().chain(&kept).map(Check::to_string));
    draft.goals.retain(|goal| lines.contains(goal));
    if !new.iter().any(|goal| draft.goals.contains(&goal.to_string())) {
        draft.goals = Vec::from_iter(lines.into_iter().next());
    }
    (new, kept)
}

impl Editor {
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

    /// The example, under an ID of its own. It reaches the shelf with its first change.
    fn example(shelf: &mut Shelf) -> Editor {
        let id = shelf.new_id(false);
        let text = EXAMPLE.replacen("my-lesson", &id, 1);
        shelf.set_open(Some(id));
        Editor::new(text, None)
    }

    fn of_item(id: String, shelf: &mut Shelf) -> Result<Editor, Text> {
        let item = shelf.get(&id).filter(|item| !item.is_course()).ok_or_else(missing)?;
        let editor = Editor::new(item.text.clone(), Draft::from_stored(&item.form));
        shelf.set_open(Some(id));
        Ok(editor)
    }

    fn of_draft(draft: Draft, shelf: &mut Shelf) -> Editor {
        shelf.set_open(Some(draft.id.clone()));
        shelf.write(draft.text(), draft.stored());
        Editor::new(draft.text(), Some(draft))
    }

    /// Opens a scenario file even if it has mistakes. Of a course, the shelf gets each own lesson.
    fn of_file(text: String, shelf: &mut Shelf) -> Result<Editor, Text> {
        if !Course::is_file(&text) && Opened::from_address(&text).is_none() {
            return Editor::of_item(shelf.add(text), shelf);
        }
        let handout = Handout::read(&text)?;
        let own = handout.lessons().iter().filter(|lesson| !lesson.is_built_in());
        let ids = Vec::from_iter(own.map(|lesson| shelf.add(lesson.source().to_owned())));
        let none = || Text::of(|lang| lang.text("editor-no-own-lesson").into());
        Editor::of_item(ids.into_iter().next().ok_or_else(none)?, shelf)
    }

    fn of(&self, source: Source, shelf: &mut Shelf, lang: Lang) -> Result<Editor, Text> {
        match (source, &self.draft) {
            (Source::Shelf(id), _) => Editor::of_item(id, shelf),
            (Source::File(text), _) => Editor::of_file(text?, shelf),
            (Source::Run(link), _) => {
                Ok(Editor::of_draft(draft_of(&link, &shelf.new_id(false), lang)?, shelf))
            }
            (Source::Form, Some(draft)) => {
                let mut draft = draft.clone();
                draft.id = shelf.new_id(false);
                Ok(Editor::of_draft(draft, shelf))
            }
            (Source::Example, _) | (Source::Form, None) => Ok(Editor::example(shelf)),
        }
    }

    /// The problems of the text, each with its line.
    pub(crate) fn problems(&self, lang: Lang) -> Vec<(usize, String)> {
        let mut problems = match (&self.parsed, &self.checked) {
            (Err(error), _) => vec![(error.line, error.problem.text(lang))],
            (Ok(_), Checked::Found(findings)) => {
                findings.iter().map(|it| (it.line, it.message.get(lang).to_owned())).collect()
            }
            (Ok(_), Checked::No | Checked::Running) => Vec::new(),
        };
        // Several variants may have the same problem.
        problems.order();
        problems.dedup();
        problems
    }

    fn set_text(&mut self, text: String) -> Vec<Effect> {
        (self.parsed, self.checked, self.problem) = (parse(&text), Checked::No, None);
        (self.text, self.revision) = (text, self.revision + 1);
        self.form_fits = self.draft.as_ref().is_some_and(|draft| draft.text() == self.text);
        vec![Effect::After(PREVIEW_AFTER_MS, EditorMsg::Preview(self.revision).into())]
    }

    /// Changes what the solution is played in, and so which goals can be offered.
    fn edit_run(&mut self, edit: impl FnOnce(&mut Draft)) -> Vec<Effect> {
        let Some(draft) = &mut self.draft else { return Vec::new() };
        edit(draft);
        self.offered = offer_goals(draft);
        self.edit_form(|_| ())
    }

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

    fn update(&mut self, msg: EditorMsg, shelf: &mut Shelf, lang: Lang) -> Vec<Effect> {
        let link = self.parsed.as_ref().ok().and_then(|parsed| parsed.link.clone().ok());
        match msg {
            EditorMsg::Fill(field, text) => {
                return self.edit_form(|draft| {
                    *match field {
                        Field::Title => &mut draft.title,
                        Field::StepTitle(step) => &mut draft.steps[step].title,
                        Field::StepText(step) => &mut draft.steps[step].text,
                        Field::Task => &mut draft.task,
                        Field::Hint => &mut draft.hint,
                    } = text;
                });
            }
            EditorMsg::TaskFrom(step) => return self.edit_run(|draft| draft.task_from = step),
            EditorMsg::SetRelease(release) => return self.edit_run(|it| it.release = release),
            EditorMsg::ToggleSetUp(at) => return self.edit_run(|it| it.set_up[at].is_kept ^= true),
            EditorMsg::ToggleGoal(goal) => {
                return self.edit_form(|draft| match draft.goals.contains(&goal) {
                    true => draft.goals.retain(|other| *other != goal),
                    false => draft.goals.push(goal),
                });
            }
            EditorMsg::ToggleVariants => return self.edit_form(|draft| draft.varies ^= true),
            EditorMsg::SetInput(input) => return self.edit_form(|draft| draft.input = input),
            EditorMsg::ShowText(shows_text) => self.shows_text = shows_text,
            EditorMsg::Input(text) => return self.set_text(text),
            EditorMsg::Open(source) => match self.of(source, shelf, lang) {
                Ok(other) => {
                    *self = Editor { revision: self.revision + 1, ..other };
                    let preview = EditorMsg::Preview(self.revision).into();
                    return vec![Effect::KeepOwn, Effect::After(0, preview)];
                }
                Err(why) => self.problem = Some(why),
            },
            EditorMsg::Preview(revision) => {
                if let Some(link) = link
                    && revision == self.revision
                {
                    return vec![Effect::Preview(format!("?embed=1#{link}"))];
                }
            }
            EditorMsg::BeginCheck => {
                self.checked = Checked::Running;
                return vec![Effect::After(30, EditorMsg::Check.into())];
            }
            EditorMsg::Check => {
                let findings = |it: &Parsed| course::check(&it.lesson, &CHECKED_VARIANTS);
                self.checked =
                    self.parsed.as_ref().map(findings).map_or(Checked::No, Checked::Found);
            }
            EditorMsg::GoToLine(line) => {
                self.shows_text = true;
                return vec![Effect::SelectLine(line)];
            }
            EditorMsg::SaveText => {
                let (name, text) = (self.file_name(".scn"), self.text.clone());
                return vec![Effect::Save { name, kind: "text/plain", text }];
            }
            EditorMsg::SaveHtml => {
                if let (Some(run), Ok(parsed), false) = (link, &self.parsed, self.is_packing) {
                    self.is_packing = true;
                    return vec![Effect::PackLesson { run, title: parsed.title.get(lang).into() }];
                }
            }
            EditorMsg::Packed(text) => {
                self.is_packing = false;
                let failure = || Text::of(|lang| lang.text("download-failed").into());
                self.problem = text.is_none().then(failure);
                let name = self.file_name(".html");
                return Vec::from_iter(text.map(|text| Effect::Save {
                    name,
                    kind: "text/html",
                    text,
                }));
            }
        }
        Vec::new()
    }
}

impl Classroom {
    /// Opens the form for the run in a link, the lesson that the address names, or the last one.
    pub(super) fn open_editor(
        &mut self,
        link: Option<String>,
        own: Option<String>,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let shelf = &mut self.shelf;
        let last = shelf.items().iter().find(|item| !item.is_course());
        let last = last.map(|Item { id, .. }| id.clone());
        let editor = Editor::example(shelf);
        self.page = Some(Page::Editor(Box::new(editor)));
        let source = link.map(Source::Run).or(own.or(last).map(Source::Shelf));
        let mut update =
            self.use_editor(EditorMsg::Open(source.unwrap_or(Source::Example)), copied, lang);
        // If the source does not open, the example stays and needs its preview.
        update.effects.push(Effect::After(0, EditorMsg::Preview(0).into()));
        update
    }

    /// Resets `copied`, the result of the last copying, when the link changes.
    pub(crate) fn use_editor(
        &mut self,
        msg: EditorMsg,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let shelf = &mut self.shelf;
        let Some(Page::Editor(editor)) = &mut self.page else { return Update::nothing() };
        let (revision, is_opening) = (editor.revision, matches!(msg, EditorMsg::Open(_)));
        let mut effects = editor.update(msg, shelf, lang);
        if revision != editor.revision {
            *copied = None;
            if !is_opening {
                let form = editor.draft.as_ref().map(Draft::stored).unwrap_or_default();
                shelf.write(editor.text.clone(), form);
                effects.push(Effect::KeepOwn);
            }
        }
        Update { redraw: true, effects }
    }
}
