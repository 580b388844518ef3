//! The *notes* tell the author what is wrong with a draft, or what an edit has outdated. Each
//! stands at its section, with the clicks that end it. Start at [`StoryEditor::notes`].

use course::author::{NoteFix, SectionId};
use figure::story::flaws::{FlawKind, StoryFlaw};
use scenario::Scenario;
use sim::Release;
use text::{Lang, text};

use super::{Edit, StoryEditor};

#[derive(Clone, Debug, PartialEq)]
pub struct DraftNote {
    pub section: SectionId,
    pub message: String,
    /// The edits that end it, each with the text key of its button.
    pub fixes: Vec<(&'static str, Edit)>,
}

/// Whether readers can get the story as it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acceptance {
    /// Not all of the story has been played since its last edit.
    Checking,
    /// `figure` would refuse it, or leave its dial out.
    Rejected,
    Accepted,
}

impl DraftNote {
    fn new(section: SectionId, message: String) -> DraftNote {
        DraftNote { section, message, fixes: Vec::new() }
    }

    fn with_fix(mut self, label_key: &'static str, fix: NoteFix) -> DraftNote {
        self.fixes.push((label_key, Edit::Fix(fix)));
        self
    }
}

impl StoryEditor {
    pub fn acceptance(&self) -> Acceptance {
        let Ok(parsed) = &self.parsed else { return Acceptance::Rejected };
        let has_flaw = self.review.flaws().iter().any(StoryFlaw::prevents_publishing);
        if has_flaw || parsed.scenario.dial_mistake.is_some() || self.draft.has_id_of_list() {
            Acceptance::Rejected
        } else if self.review.is_done() {
            Acceptance::Accepted
        } else {
            Acceptance::Checking
        }
    }

    pub fn notes(&self, lang: Lang) -> Vec<DraftNote> {
        let mut notes = Vec::new();
        match &self.parsed {
            Err(error) => notes.push(self.syntax_note(error.line, error.problem.text(lang))),
            Ok(parsed) => {
                if let Some(mistake) = &parsed.scenario.dial_mistake {
                    notes.push(self.dial_note(mistake.notice().get(lang), lang));
                }
                notes.extend(self.flaw_notes(lang));
                notes.extend(self.page_notes(&parsed.scenario, lang));
            }
        }
        notes.extend(self.outcome_notes(lang));
        notes.extend(self.translation_notes(lang));
        notes
    }

    /// The section at which the form shows a note about `id`. A cause is shown at its step.
    fn shown_section(&self, id: SectionId) -> SectionId {
        match id {
            SectionId::Tail(index) => self.draft.step_of_cause(index).map_or(id, SectionId::Step),
            SectionId::Head | SectionId::Step(_) => id,
        }
    }

    fn syntax_note(&self, line: usize, message: String) -> DraftNote {
        let note = DraftNote::new(self.shown_section(self.draft.section_at_line(line)), message);
        let wrong_line = self.text.split('\n').nth(line.saturating_sub(1)).unwrap_or_default();
        if wrong_line.starts_with("dial ") {
            note.with_fix("editor-drop-dial", NoteFix::DropDial)
        } else {
            note
        }
    }

    fn dial_note(&self, parser_notice: &str, lang: Lang) -> DraftNote {
        let message = match self.draft.unused_dial_placeholder() {
            Some(placeholder) => text!(lang, "editor-dial-unused", placeholder),
            None => parser_notice.to_owned(),
        };
        DraftNote::new(SectionId::Head, message).with_fix("editor-drop-dial", NoteFix::DropDial)
    }

    /// The reasons why `figure` could not write the pages of a story that plays as it says.
    fn page_notes(&self, story: &Scenario, lang: Lang) -> Vec<DraftNote> {
        let mut notes = Vec::new();
        if self.draft.has_id_of_list() {
            let note = DraftNote::new(SectionId::Head, text!(lang, "editor-id-of-list"));
            notes.push(note.with_fix("editor-change-id", NoteFix::ChangeId));
        }

        // A lesson needs no views, and a new step gets its view before the review ends.
        let has_steps = self.draft.steps().len() > usize::from(self.draft.is_setup(0));
        let has_view = story.steps.iter().any(|step| !step.scenes.is_empty());
        if has_steps && !has_view && story.exercise.is_none() && self.review.is_done() {
            let note = DraftNote::new(SectionId::Head, text!(lang, "editor-no-views"));
            notes.push(note.with_fix("editor-add-views", NoteFix::AddViews));
        }
        notes
    }

    fn flaw_notes(&self, lang: Lang) -> Vec<DraftNote> {
        let mut flaws = self.review.flaws();
        // One note is enough for an `expect` section, because its fix drops all of it.
        flaws.dedup_by(|flaw, earlier| {
            matches!(flaw.kind, FlawKind::UnmetExpectation(_))
                && self.draft.section_at_line(flaw.line) == self.draft.section_at_line(earlier.line)
        });
        flaws.iter().map(|flaw| self.flaw_note(flaw, lang)).collect()
    }

    fn flaw_note(&self, flaw: &StoryFlaw, lang: Lang) -> DraftNote {
        let line = flaw.line;
        let section = self.draft.section_at_line(line);
        let note = |sentence: String| {
            let message = match (flaw.only_in, &self.parsed) {
                (Some(release), Ok(parsed)) => {
                    let release = parsed.scenario.release_name(release);
                    text!(lang, "figure-said-of", release, sentence)
                }
                (None, _) | (_, Err(_)) => sentence,
            };
            DraftNote::new(section, message)
        };

        match &flaw.kind {
            FlawKind::OtherCluster { first, name } => {
                note(text!(lang, "editor-other-cluster", first, name))
            }
            FlawKind::Refused { command, answer } => {
                let release = flaw.only_in.map(Release::name);
                note(text!(lang, "editor-refused", command, reason = answer.get(lang)))
                    .with_fix("editor-expect-refusal", NoteFix::ExpectRefusal { line, release })
            }
            FlawKind::UnmetCheck(check) => note(text!(lang, "editor-unmet-check", check))
                .with_fix("editor-drop-check", NoteFix::DropCheck { line }),
            FlawKind::SkippedCheck(check) => note(text!(lang, "editor-skipped-check", check))
                .with_fix("editor-drop-check", NoteFix::DropCheck { line }),
            FlawKind::UnmetExpectation(condition) => {
                // An expectation is about the story's end, so it is shown at the last step.
                let last_step = self.draft.steps().len().checked_sub(1);
                let note = note(text!(lang, "editor-unmet-expectation", condition))
                    .with_fix("editor-drop-expectation", NoteFix::DropExpectation { line });
                DraftNote { section: last_step.map_or(section, SectionId::Step), ..note }
            }
            FlawKind::MissingSubject(message) => note(message.get(lang).to_owned())
                .with_fix("editor-reset-view", NoteFix::ResetView { line }),
            FlawKind::FalseVerdict(words) => {
                note(text!(lang, "editor-false-verdict", verdict = words.get(self.draft.lang())))
                    .with_fix("editor-drop-verdict", NoteFix::DropVerdict { line })
            }
        }
    }

    /// A note for each step that has the author's words, and has ended differently since.
    fn outcome_notes(&self, lang: Lang) -> Vec<DraftNote> {
        let mut notes = Vec::new();
        for (index, (step, result)) in self.draft.steps().iter().zip(&self.results).enumerate() {
            if let Some(before) = step.outdated_outcome(result) {
                notes.push(DraftNote {
                    section: SectionId::Step(index),
                    message: text!(lang, "editor-outcome-changed", before, now = result.outcome),
                    fixes: vec![("editor-confirm", Edit::ConfirmWords(index))],
                });
            }
        }
        notes
    }

    fn translation_notes(&self, lang: Lang) -> Vec<DraftNote> {
        let mut notes = Vec::new();
        for id in self.draft.section_ids() {
            let translations = self.draft.outdated_translations(id);
            if translations.is_empty() {
                continue;
            }
            let old = translations.join(" / ");
            let message = match self.draft.translation_lang() {
                Lang::En => text!(lang, "editor-outdated-english", old),
                Lang::Zh => text!(lang, "editor-outdated-chinese", old),
            };
            notes.push(
                DraftNote::new(self.shown_section(id), message)
                    .with_fix("editor-drop-translation", NoteFix::DropTranslations(id))
                    .with_fix("editor-keep-translation", NoteFix::KeepTranslations(id)),
            );
        }
        notes
    }
}
