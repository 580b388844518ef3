//! The author's page: a form for a lesson that is made from a run, the lesson's text, and what is
//! wrong with it. The preview is an embedded lesson in a frame.

use course::author::Draft;
use course::{Flaw, Lesson};
use scenario::story::InputMode;
use scenario::{Check, Opened, ParseError, Run, Text};
use view::Lang;

use super::{ClassroomMsg, Page};
use crate::model::share::unreadable_file;
use crate::model::{Effect, Model, Msg, Update};

/// The names under which the browser remembers the text, and the one that it replaced.
pub(crate) const DRAFTS: [&str; 2] = ["lesson-draft", "lesson-draft-before"];
/// The lesson that a new author starts from.
pub(crate) const EXAMPLE: &str = include_str!("example.scn");
/// The pause in typing after which the preview follows, in milliseconds.
const PREVIEW_AFTER_MS: u32 = 400;
/// The variants that "Check" plays.
const CHECKED_VARIANTS: [u32; 3] = [0, 1, 2];

/// A field of the form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    Title,
    StepTitle(usize),
    StepText(usize),
    Task,
    Hint,
}

/// A message of the author's page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum EditorMsg {
    Fill(Field, String),
    /// The steps from this one on are the solution.
    TaskFrom(usize),
    /// Add this goal, or remove it.
    ToggleGoal(String),
    ToggleVariants,
    SetInput(InputMode),
    /// Show the text, or else the form.
    ShowText(bool),
    /// The text was edited.
    Input(String),
    /// Replace the text by that of a file, an example or the earlier draft.
    Replace(Option<String>),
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

/// The result of "Check" for the present text.
pub(crate) enum Checked {
    No,
    Running,
    Found(Vec<Flaw>),
}

/// A text that is a lesson.
pub(crate) struct Parsed {
    pub(crate) lesson: Lesson,
    pub(crate) title: Text,
    /// Its link from `v2.` on, or why it has none.
    pub(crate) link: Result<String, Text>,
}

/// The state of the author's page.
pub(crate) struct Editor {
    /// The form. It ends when the text is edited, since it would overwrite that.
    pub(crate) draft: Option<Draft>,
    /// The goals that the form offers: those that the solution brings about, and those it keeps.
    pub(crate) offered: (Vec<Check>, Vec<Check>),
    pub(crate) shows_text: bool,
    pub(crate) text: String,
    /// The text before it was last replaced as a whole.
    pub(crate) before: String,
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

fn draft_of(link: &str, lang: Lang) -> Result<Draft, Text> {
    let saved = Opened::from_link(link).map_err(|error| error.text())?.saved;
    let run = Run::replay(saved.scenario, &saved.record);
    let mut draft = Draft::of(&run.map_err(|problem| Text::of(|lang| problem.text(lang)))?);
    draft.lang = lang;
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
        problems.sort();
        problems.dedup();
        problems
    }

    fn set_text(&mut self, text: String) -> Vec<Effect> {
        (self.parsed, self.checked, self.problem) = (parse(&text), Checked::No, None);
        (self.text, self.revision) = (text, self.revision + 1);
        let preview = EditorMsg::Preview(self.revision).into();
        vec![
            Effect::Remember(DRAFTS[0], self.text.clone()),
            Effect::After(PREVIEW_AFTER_MS, preview),
        ]
    }

    /// Replaces the whole text, and keeps the earlier one.
    fn replace(&mut self, text: String) -> Vec<Effect> {
        if ![text.as_str(), EXAMPLE].contains(&self.text.as_str()) {
            self.before = std::mem::take(&mut self.text);
        }
        let mut effects = self.set_text(text);
        effects.push(Effect::Remember(DRAFTS[1], self.before.clone()));
        effects
    }

    fn edit_form(&mut self, edit: impl FnOnce(&mut Draft)) -> Vec<Effect> {
        let Some(draft) = &mut self.draft else { return Vec::new() };
        edit(draft);
        let text = draft.text();
        self.set_text(text)
    }

    fn file_name(&self, ending: &str) -> String {
        let id = self.parsed.as_ref().map_or("lesson", |parsed| parsed.lesson.id());
        format!("{}{ending}", id.chars().take(40).collect::<String>())
    }

    fn update(&mut self, msg: EditorMsg, lang: Lang) -> Vec<Effect> {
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
            EditorMsg::TaskFrom(step) => {
                let Some(draft) = &mut self.draft else { return Vec::new() };
                draft.task_from = step;
                self.offered = offer_goals(draft);
                return self.edit_form(|_| ());
            }
            EditorMsg::ToggleGoal(goal) => {
                return self.edit_form(|draft| match draft.goals.contains(&goal) {
                    true => draft.goals.retain(|other| *other != goal),
                    false => draft.goals.push(goal),
                });
            }
            EditorMsg::ToggleVariants => return self.edit_form(|draft| draft.varies ^= true),
            EditorMsg::SetInput(input) => return self.edit_form(|draft| draft.input = input),
            EditorMsg::ShowText(shows_text) => self.shows_text = shows_text,
            EditorMsg::Input(text) => {
                self.draft = None;
                return self.set_text(text);
            }
            EditorMsg::Replace(Some(text)) => {
                (self.draft, self.shows_text) = (None, true);
                return self.replace(text);
            }
            EditorMsg::Replace(None) => self.problem = Some(unreadable_file()),
            EditorMsg::Preview(revision) => {
                let link = link.filter(|_| revision == self.revision);
                return Vec::from_iter(
                    link.map(|link| Effect::Preview(format!("?embed=1#{link}"))),
                );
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

impl Model {
    /// Opens the form for the run in a link, or else the author's last text.
    pub(super) fn open_editor(&mut self, link: Option<String>) -> Update {
        let [text, before] = match &self.classroom.page {
            Some(Page::Editor(editor)) => [editor.text.clone(), editor.before.clone()],
            Some(_) | None => std::mem::take(&mut self.classroom.memory.drafts),
        };
        let text = if text.trim().is_empty() { EXAMPLE.to_owned() } else { text };
        let mut editor = Editor {
            draft: None,
            offered: Default::default(),
            shows_text: true,
            parsed: parse(&text),
            text,
            before,
            checked: Checked::No,
            problem: None,
            is_packing: false,
            revision: 0,
        };
        let mut effects = vec![Effect::After(0, EditorMsg::Preview(0).into())];
        match link.map(|link| draft_of(&link, self.lang)) {
            Some(Ok(mut draft)) => {
                editor.offered = offer_goals(&mut draft);
                effects = editor.replace(draft.text());
                // A reload continues the text, instead of making a new one from the run.
                effects.push(Effect::SetAddress("?page=write".into()));
                (editor.draft, editor.shows_text) = (Some(draft), false);
            }
            Some(Err(why)) => editor.problem = Some(why),
            None => {}
        }
        self.classroom.page = Some(Page::Editor(Box::new(editor)));
        Update { redraw: true, effects }
    }

    pub(super) fn use_editor(&mut self, msg: EditorMsg) -> Update {
        let Some(Page::Editor(editor)) = &mut self.classroom.page else { return Update::nothing() };
        let revision = editor.revision;
        let effects = editor.update(msg, self.lang);
        self.share.copied = self.share.copied.filter(|_| revision == editor.revision);
        Update { redraw: true, effects }
    }
}

impl From<EditorMsg> for Msg {
    fn from(msg: EditorMsg) -> Self {
        ClassroomMsg::Editor(msg).into()
    }
}
