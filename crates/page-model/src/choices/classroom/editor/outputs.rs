//! The editor's outputs: the check of a lesson, the file, the pictures, and the single HTML file.

use figure::Story;
use figure::story::slides::{file_ending, slides};
use sim::sorted::StableSort;
use view::Lang;

use super::{CheckState, StoryEditor};
use crate::choices::classroom::own_lessons::file_name;
use crate::messages::{Effect, HtmlContent};
use crate::runs::texts::text_for_key;

/// The delay before "Check" blocks the page, so that the page can first say that it is running.
const CHECK_AFTER_MS: u32 = 30;
/// The variants that "Check" plays.
const CHECKED_VARIANTS: [u32; 3] = [0, 1, 2];

#[derive(Clone, Debug, PartialEq)]
pub enum OutputMsg {
    /// The menu with the ways to share opens.
    OpenMenu,
    /// The switch "Keep my names".
    KeepNames(bool),
    /// Show that the check is running, and send `Check` shortly after.
    BeginCheck,
    Check,
    /// Copy this address of the story or the lesson.
    Copy(String),
    /// The embed dialog opens. The site's script shows it, and gives out the code or an HTML file.
    Embed,
    SaveFile,
    SavePictures,
    /// The browser could not draw one of the pictures.
    PicturesFailed,
    SaveHtml(HtmlContent),
    /// The single HTML file, or `None` if the app's files could not be fetched.
    Packed(Option<String>),
}

impl StoryEditor {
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

    /// The name of a download that has the author's names, which ends with `ending`.
    pub fn file_name(&self, ending: &str) -> String {
        let id = self.parsed.as_ref().map_or("story", |parsed| parsed.lesson.id());
        file_name(id, ending)
    }

    pub(super) fn handle_output(&mut self, msg: OutputMsg, lang: Lang) -> Option<Effect> {
        match msg {
            // The update layer draws the posters, because it has to play the story's setup.
            OutputMsg::OpenMenu => None,
            OutputMsg::KeepNames(keeps_names) => {
                self.keeps_names = keeps_names;
                self.needs_storing = true;
                None
            }
            OutputMsg::BeginCheck => {
                self.check_state = CheckState::Running;
                Some(Effect::SendAfter(CHECK_AFTER_MS, OutputMsg::Check.into()))
            }
            OutputMsg::Check => {
                self.check_state = match &self.parsed {
                    Ok(parsed) => {
                        CheckState::Done(course::check_lesson(&parsed.lesson, &CHECKED_VARIANTS))
                    }
                    Err(_) => CheckState::NotRun,
                };
                None
            }
            OutputMsg::Copy(address) => {
                self.copied_address.clone_from(&address);
                Some(Effect::CopyToClipboard(address))
            }
            OutputMsg::Embed => None,
            OutputMsg::SaveFile => {
                let name = self.file_name(".scn");
                Some(Effect::Download { name, kind: "text/plain", text: self.text.clone() })
            }
            OutputMsg::SavePictures => self.download_slides(),
            OutputMsg::PicturesFailed => {
                self.error = Some(text_for_key("editor-pictures-failed"));
                None
            }
            OutputMsg::SaveHtml(content) => self.start_packing(content, lang),
            OutputMsg::Packed(html) => self.finish_packing(html),
        }
    }

    /// Returns the effect that downloads the slides that `regionscope render` draws of the story.
    fn download_slides(&mut self) -> Option<Effect> {
        let shared = self.shared()?;
        let story = Story::from_scenario(&shared.scenario);
        if story.steps.is_empty() {
            self.error = Some(text_for_key("editor-no-pictures"));
            return None;
        }

        let mut pictures = Vec::new();
        for (step, number) in story.steps.iter().zip(story.step_numbers()) {
            for (svg, part) in slides(&story, step, self.draft.lang()).into_iter().zip(1..) {
                pictures.push((shared.file_name(&file_ending(number, part)), svg));
            }
        }
        Some(Effect::DownloadPngArchive { name: shared.file_name(".zip"), pictures })
    }

    /// Returns the effect that packs the draft and the app into a single HTML file. `None` if the
    /// draft has no link, or is being packed already.
    fn start_packing(&mut self, content: HtmlContent, lang: Lang) -> Option<Effect> {
        if self.packed_file_name.is_some() {
            return None;
        }
        let story = match content {
            HtmlContent::Story => self.shared()?,
            HtmlContent::Lesson => self.with_own_names()?,
        };
        let link = story.link.clone().ok()?;
        let title = story.scenario.title.get(lang).into();
        self.packed_file_name = Some(story.file_name(".html"));
        Some(Effect::PackHtmlFile { run: link, title, content })
    }

    /// Returns the effect that downloads the packed `html`. Without it, shows that packing failed.
    fn finish_packing(&mut self, html: Option<String>) -> Option<Effect> {
        let name = self.packed_file_name.take()?;
        let Some(html) = html else {
            self.error = Some(text_for_key("download-failed"));
            return None;
        };
        self.error = None;
        Some(Effect::Download { name, kind: "text/html", text: html })
    }
}
