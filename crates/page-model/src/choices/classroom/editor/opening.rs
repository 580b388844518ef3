//! Opens the editor on a run, a file, a link or a stored draft.

use course::author::{StoryDraft, lesson_from_old_form};
use course::{FileKind, Handout, Lesson, with_line_feeds};
use scenario::{OpenedRun, Request, Run, RunInput, SavedRun, Text, library};
use view::Lang;

use super::{EditorMsg, StoryEditor};
use crate::choices::classroom::own_lessons::{OwnLessons, is_copy_of, missing_item_error};
use crate::choices::classroom::{Classroom, CoursePage};
use crate::choices::file::FileText;
use crate::messages::Update;
use crate::runs::texts::text_for_key;

/// The lesson that a new author starts from.
pub(crate) const EXAMPLE: &str = include_str!("../example.scn");

/// The last line of the stored state, if the author was editing the text.
const TEXT_VIEW_LINE: &str = "shown as text\n";

/// A line of the stored state, if the author has chosen "Keep my names".
const KEEPS_NAMES_LINE: &str = "keeps names\n";

/// Where a story that the editor opens comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum StorySource {
    /// The example of a lesson.
    Example,
    /// The playground's cluster, on which nothing has happened yet.
    Playground,
    /// The own story or lesson with this ID.
    Stored(String),
    /// A story, a lesson, a course or a run, as a file or a link.
    File(FileText),
}

impl StoryEditor {
    /// An editor for the story from `source`, which becomes the open item of `own_lessons`.
    pub(super) fn open(
        source: StorySource,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Result<StoryEditor, Text> {
        match source {
            StorySource::Example => Ok(StoryEditor::example(own_lessons, lang)),
            StorySource::Playground => {
                let playground = library::load(library::PLAYGROUND).expect("it is built in");
                StoryEditor::from_run(SavedRun::at_start(playground), own_lessons, lang)
            }
            StorySource::Stored(id) => StoryEditor::from_stored(id, own_lessons, lang),
            StorySource::File(text) => StoryEditor::from_file(&text?, own_lessons, lang),
        }
    }

    /// Opens the example as text, under a new ID. It is stored only with its first change.
    fn example(own_lessons: &mut OwnLessons, lang: Lang) -> StoryEditor {
        let id = own_lessons.new_lesson_id();
        let draft = StoryDraft::from_text(&EXAMPLE.replacen("my-lesson", &id, 1), lang);
        own_lessons.set_open(Some(id));
        StoryEditor { wants_text: true, ..StoryEditor::new(draft) }
    }

    /// Opens an own item as the author has left it: in the form, or as text.
    fn from_stored(
        id: String,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Result<StoryEditor, Text> {
        let item =
            own_lessons.get(&id).filter(|item| !item.is_course()).ok_or_else(missing_item_error)?;
        let mut draft = StoryDraft::from_text(&item.text, lang);
        draft.restore(&item.form);
        let mut editor = StoryEditor::new(draft);
        editor.wants_text |= item.form.is_empty() || item.form.ends_with(TEXT_VIEW_LINE);
        editor.keeps_names = item.form.split_inclusive('\n').any(|line| line == KEEPS_NAMES_LINE);

        // Storing the draft replaces an old form. If that differs from the text, both are kept.
        if let Some(form_text) = lesson_from_old_form(&item.form)
            && !is_copy_of(&form_text, &item.text)
        {
            let mut copy = StoryDraft::from_text(&form_text, lang);
            copy.set_id(&own_lessons.new_lesson_id());
            own_lessons.add(copy.to_text());
            editor.notice = Some(text_for_key("editor-old-form"));
            editor.needs_storing = true;
        }
        own_lessons.set_open(Some(id));
        Ok(editor)
    }

    /// The editor's state, which is stored beside the story's text.
    pub(super) fn stored_state(&self) -> String {
        let mut state = self.draft.to_stored();
        if self.keeps_names {
            state += KEEPS_NAMES_LINE;
        }
        if self.wants_text {
            state += TEXT_VIEW_LINE;
        }
        state
    }

    /// Opens a file or a link. Of a course, each own lesson is imported, and the first is opened.
    fn from_file(
        text: &str,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Result<StoryEditor, Text> {
        match FileKind::from_text(text) {
            FileKind::Link(opened) => {
                let saved = (*opened)?.saved;
                if !is_untouched_story(&saved) {
                    return StoryEditor::from_run(saved, own_lessons, lang);
                }
                let story = Lesson::from_link(text)?;
                let mut draft = StoryDraft::from_text(story.source(), lang);
                if !story.is_built_in() {
                    draft.remove_printed_titles(&saved.scenario);
                }
                StoryEditor::from_story(&draft.to_text(), own_lessons, lang)
            }
            FileKind::Scenario | FileKind::Unknown => {
                let text = with_line_feeds(text);
                match (OpenedRun::from_file("", &text), Lesson::parse(&text)) {
                    (Ok(opened), _) if !is_untouched_story(&opened.saved) => {
                        StoryEditor::from_run(opened.saved, own_lessons, lang)
                    }
                    (_, Ok(story)) => StoryEditor::from_story(story.source(), own_lessons, lang),
                    // A file with a mistake opens too, so that the author can correct it.
                    (_, Err(_)) => StoryEditor::from_story(&text, own_lessons, lang),
                }
            }
            FileKind::SeveralLinks
            | FileKind::Course
            | FileKind::AllRuns
            | FileKind::Progress
            | FileKind::Masked
            | FileKind::Json
            | FileKind::Page => {
                let handout = Handout::from_file_or_link(text)?;
                let mut first_id = None;
                for lesson in handout.lessons().iter().filter(|lesson| !lesson.is_built_in()) {
                    let id = own_lessons.add(lesson.source().to_owned());
                    first_id.get_or_insert(id);
                }
                let id = first_id.ok_or_else(|| text_for_key("editor-no-own-lesson"))?;
                StoryEditor::from_stored(id, own_lessons, lang)
            }
        }
    }

    /// Imports a story's text, and shows it in the form. One of the library becomes a copy.
    fn from_story(
        text: &str,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Result<StoryEditor, Text> {
        if Lesson::parse(text).is_ok_and(|story| story.is_built_in()) {
            let id = own_lessons.new_story_id();
            let mut draft = StoryDraft::from_text(text, lang);
            draft.set_id(&id);
            draft.name_after_title();
            return Ok(StoryEditor::from_new_draft(draft, id, own_lessons));
        }
        let id = own_lessons.add(text.to_owned());
        let editor = StoryEditor::from_stored(id, own_lessons, lang)?;
        Ok(StoryEditor { wants_text: editor.parsed.is_err(), needs_storing: true, ..editor })
    }

    /// Replays a run, and makes a story of its actions.
    fn from_run(
        saved: SavedRun,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Result<StoryEditor, Text> {
        let run = Run::replay(saved.scenario, &saved.record)
            .map_err(|problem| Text::from_fn(|lang| problem.text(lang)))?;
        let id = own_lessons.new_story_id();
        let (draft, notice) = StoryDraft::from_run(&run, &id, lang);
        Ok(StoryEditor { notice, ..StoryEditor::from_new_draft(draft, id, own_lessons) })
    }

    fn from_new_draft(draft: StoryDraft, id: String, own_lessons: &mut OwnLessons) -> StoryEditor {
        own_lessons.set_open(Some(id));
        StoryEditor { needs_storing: true, ..StoryEditor::new(draft) }
    }
}

/// Whether a run is a story or a lesson to which the visitor has added no command. The editor then
/// opens its text, and not the run.
fn is_untouched_story(saved: &SavedRun) -> bool {
    let has_acted =
        saved.record.inputs.iter().any(|input| {
            matches!(input.action, RunInput::Issue { request: Request::Command(_), .. })
        });
    (saved.scenario.has_story() || saved.scenario.exercise.is_some()) && !has_acted
}

impl Classroom {
    /// Opens the editor. In order of preference, it starts with the story or the run in `link`, the
    /// own item `own_id`, the one that was changed last, or the example.
    pub(in crate::choices::classroom) fn open_editor(
        &mut self,
        link: Option<String>,
        own_id: Option<String>,
        lang: Lang,
    ) -> Update {
        let last_story = self.own_lessons.items().iter().find(|item| !item.is_course());
        let stored_id = own_id.or_else(|| last_story.map(|item| item.id.clone()));
        let source = match (link, stored_id) {
            (Some(link), _) => StorySource::File(Ok(link)),
            (None, Some(id)) => StorySource::Stored(id),
            (None, None) => StorySource::Example,
        };

        // If the source does not open, the example stays, with the error.
        let example = StoryEditor::example(&mut self.own_lessons, lang);
        self.page = Some(CoursePage::Editor(Box::new(example)));
        self.handle_editor(EditorMsg::Open(source), lang)
    }
}
