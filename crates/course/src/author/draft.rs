//! [`StoryDraft`]: the text of a story, and the edits that the form makes to it.

use scenario::story::{SceneSpec, StoryLayout};
use scenario::{Releases, Scenario};
use sim::Release;
use text::Lang;

use super::cluster_name::CLUSTER_NAME;
use super::prose::{ProseId, parse_prose};
use super::renumber::{with_fixed_stores, with_varied_stores};
use super::section::{Section, is_content, join_prose, keyword, language_word};
use super::step::{DraftStep, StepResult};

/// The most steps that the form shows. A longer story is edited as text.
pub const MAX_FORM_STEPS: usize = 50;

/// A section of a draft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SectionId {
    Head,
    Step(usize),
    /// The section with this index among those after the steps.
    Tail(usize),
}

/// A field of the form. Those of a step have the step's index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DraftField {
    Title,
    /// The ID, which names the story's files and its page.
    Id,
    /// The name of the user's cluster in TiUP.
    ClusterName,
    /// The sentence below the story's title, which readers see before the first step.
    Opening,
    StepTitle(usize),
    /// The caption below the step's title.
    Sentence(usize),
    /// The longer explanation, which a lesson shows.
    StepText(usize),
    Commands(usize),
    /// The duration of the wait that ends the step.
    Wait(usize),
    Task,
    /// One hint on each line.
    Hints,
    /// The commands that solve the task.
    Solution,
    /// Any other text, or a translation.
    Prose(ProseId),
    /// The commands or conditions of the section with this index after the steps.
    ClosingScript(usize),
}

/// A scenario file that is being written. It may have any text, also one that does not parse.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryDraft {
    /// The lines before the first step: the title, the releases and the cluster.
    pub(super) head: Section,
    pub(super) steps: Vec<DraftStep>,
    /// The sections after the steps, such as the exercise and its solution.
    pub(super) tail: Vec<Section>,
    /// The language whose texts the form edits.
    pub(super) lang: Lang,
    pub(super) id_follows_title: bool,
    /// Whether the text gets a generated `vary` line, which gives each student other store IDs. The
    /// sections always have the author's IDs.
    pub varies: bool,
}

impl StoryDraft {
    /// A draft whose text is exactly `text`. The form edits the `preferred` language, unless the
    /// text has only the other.
    pub fn from_text(text: &str, preferred: Lang) -> StoryDraft {
        // Only a `vary` line that can be generated again is taken out. The author's own ones stay
        // in the sections, with their placeholders.
        let fixed = with_fixed_stores(text);
        let varies = fixed != text && with_varied_stores(&fixed) == text;
        let mut sections =
            Section::split(if varies { &fixed } else { text }).into_iter().peekable();

        let head = sections.next().unwrap_or_default();
        let steps = std::iter::from_fn(|| sections.next_if(|section| section.keyword() == "step"));
        let steps = steps.map(DraftStep::from_section).collect();

        let is_used = |lang: &Lang| {
            let mut second_words = text.lines().map(|line| line.split_whitespace().nth(1));
            second_words.any(|word| word == Some(language_word(*lang)))
        };
        let lang = [preferred, Lang::En, Lang::Zh].into_iter().find(is_used).unwrap_or(preferred);
        StoryDraft { head, steps, tail: sections.collect(), lang, id_follows_title: false, varies }
    }

    /// The draft after the author has changed its text. Words and views that are still the same go
    /// on following their steps.
    #[must_use]
    pub fn with_text(&self, text: &str) -> StoryDraft {
        let mut draft = StoryDraft::from_text(text, self.lang);
        let lang = draft.lang;
        draft.id_follows_title = self.id_follows_title && draft.id() == self.id();
        draft.track_translations_outside_steps(self);

        let has_same_steps = draft.steps.len() == self.steps.len();
        let look = |step: &DraftStep| {
            step.section.find("look").map(|index| step.section.lines[index].clone())
        };
        for (index, step) in draft.steps.iter_mut().enumerate() {
            // A step is recognized by its title, or else by its place.
            let title = step.prose("title", lang);
            let has_title = |old: &&DraftStep| old.prose("title", lang) == title;
            let in_place = self.steps.get(index);
            let by_title = in_place.filter(has_title).or_else(|| self.steps.iter().find(has_title));
            let Some(old) = by_title.or(if has_same_steps { in_place } else { None }) else {
                continue;
            };

            step.section.track_translations(&old.section, lang);
            let keeps_title = by_title.is_some();
            let keeps_sentence = old.sentence(lang) == step.sentence(lang);
            step.follows_title = old.follows_title && keeps_title;
            step.follows_sentence = old.follows_sentence && keeps_sentence;
            step.follows_view = old.follows_view && look(old) == look(step);
            if keeps_title && keeps_sentence {
                step.outcome_when_written.clone_from(&old.outcome_when_written);
            }
        }
        draft
    }

    /// All sections, in the order of the text.
    pub(super) fn sections(&self) -> impl Iterator<Item = &Section> {
        let steps = self.steps.iter().map(|step| &step.section);
        [&self.head].into_iter().chain(steps).chain(&self.tail)
    }

    pub(super) fn sections_mut(&mut self) -> impl Iterator<Item = &mut Section> {
        let steps = self.steps.iter_mut().map(|step| &mut step.section);
        [&mut self.head].into_iter().chain(steps).chain(&mut self.tail)
    }

    /// The IDs of all sections, in the order of the text.
    pub fn section_ids(&self) -> impl Iterator<Item = SectionId> + use<> {
        let steps = (0..self.steps.len()).map(SectionId::Step);
        [SectionId::Head].into_iter().chain(steps).chain((0..self.tail.len()).map(SectionId::Tail))
    }

    pub(super) fn section_at(&self, id: SectionId) -> Option<&Section> {
        match id {
            SectionId::Head => Some(&self.head),
            SectionId::Step(index) => self.steps.get(index).map(|step| &step.section),
            SectionId::Tail(index) => self.tail.get(index),
        }
    }

    pub(super) fn section_at_mut(&mut self, id: SectionId) -> Option<&mut Section> {
        match id {
            SectionId::Head => Some(&mut self.head),
            SectionId::Step(index) => self.steps.get_mut(index).map(|step| &mut step.section),
            SectionId::Tail(index) => self.tail.get_mut(index),
        }
    }

    /// The scenario file.
    pub fn to_text(&self) -> String {
        let lines: Vec<&str> =
            self.sections().flat_map(|section| &section.lines).map(String::as_str).collect();
        let text = lines.join("\n");
        if self.varies { with_varied_stores(&text) } else { text }
    }

    /// The lines that decide what happens in the story and what it claims, each with its number in
    /// the text. Of a verdict, only the keyword counts. Editing a text changes only their numbers.
    pub fn behavior_lines(&self) -> Vec<(usize, String)> {
        let mut lines: Vec<(usize, String)> = Vec::new();
        for (line, number) in self.to_text().split('\n').zip(1..) {
            match parse_prose(line) {
                Some((verdict @ ("broken" | "whole"), ..)) => {
                    if lines.last().is_none_or(|(_, last)| last != verdict) {
                        lines.push((number, verdict.to_owned()));
                    }
                }
                None if is_content(line) && !matches!(keyword(line), "scenario" | "layout") => {
                    lines.push((number, line.trim().to_owned()));
                }
                Some(_) | None => {}
            }
        }
        lines
    }

    pub fn lang(&self) -> Lang {
        self.lang
    }

    pub fn steps(&self) -> &[DraftStep] {
        &self.steps
    }

    pub fn step_mut(&mut self, index: usize) -> Option<&mut DraftStep> {
        self.steps.get_mut(index)
    }

    /// Whether the form can list all steps: they are few enough, and no optional step is between.
    pub fn fits_form(&self) -> bool {
        self.step_number(self.steps.len().saturating_sub(1)) <= MAX_FORM_STEPS
            && self.tail.iter().all(|section| section.keyword() != "step")
    }

    /// Whether the step at `index` only prepares the cluster, before the story begins.
    pub fn is_setup(&self, index: usize) -> bool {
        index == 0 && self.steps.first().is_some_and(DraftStep::has_only_script)
    }

    /// The number that readers see for the step at `index`. The setup has 0.
    pub fn step_number(&self, index: usize) -> usize {
        if self.is_setup(0) { index } else { index + 1 }
    }

    /// The section that has this line of the text, counted from 1.
    pub fn section_at_line(&self, line_number: usize) -> SectionId {
        self.locate_line(line_number).0
    }

    /// Like [`StoryDraft::section_at_line`], with the line's index in a section after the head.
    pub(super) fn locate_line(&self, line_number: usize) -> (SectionId, usize) {
        // The head of the text has one more line if the stores vary.
        let mut index = line_number.saturating_sub(1 + usize::from(self.varies));
        for (id, section) in self.section_ids().zip(self.sections()) {
            if index < section.lines.len() {
                return (id, index);
            }
            index -= section.lines.len();
        }
        (SectionId::Head, self.head.lines.len())
    }

    /// The content of a field. It is empty if the draft has no such step, or no task.
    pub fn field(&self, field: DraftField) -> String {
        let lang = self.lang;
        let step = |index: usize| self.steps.get(index);
        let value = match field {
            DraftField::Title => {
                Some(join_prose(&self.head.prose(self.head.all_lines(), "title", lang), lang))
            }
            DraftField::Id => Some(self.id().to_owned()),
            DraftField::ClusterName => self.cluster_name().map(str::to_owned),
            DraftField::Opening => {
                Some(join_prose(&self.head.prose(self.head.all_lines(), "opening", lang), lang))
            }
            DraftField::StepTitle(index) => step(index).map(|step| step.prose("title", lang)),
            DraftField::Sentence(index) => step(index).map(|step| step.sentence(lang)),
            DraftField::StepText(index) => step(index).map(|step| step.prose("text", lang)),
            DraftField::Commands(index) => {
                step(index).map(|step| step.commands_and_wait().0.join("\n"))
            }
            DraftField::Wait(index) => step(index).map(|step| step.commands_and_wait().1),
            DraftField::Task => self.task_title(),
            DraftField::Hints => self.hints(),
            DraftField::Solution => self.solution().map(|script| script.join("\n")),
            DraftField::Prose(ProseId { section, name, lang }) => {
                self.section_at(section).map(|section| section.named_prose(name, lang))
            }
            DraftField::ClosingScript(index) => {
                self.tail.get(index).map(|section| section.script().join("\n"))
            }
        };
        value.unwrap_or_default()
    }

    /// Changes a field. An emptied title or sentence follows its step again.
    pub fn set_field(&mut self, field: DraftField, value: &str) {
        let before = self.clone();
        self.write_field(field, value);

        self.track_translations_outside_steps(&before);
        for (step, old) in self.steps.iter_mut().zip(&before.steps) {
            step.section.track_translations(&old.section, self.lang);
        }
    }

    fn write_field(&mut self, field: DraftField, value: &str) {
        let lang = self.lang;
        let lines: Vec<String> = value.lines().map(str::to_owned).collect();
        let is_empty = value.trim().is_empty();
        match field {
            DraftField::Title => {
                self.head.set_prose(self.head.all_lines(), "title", lang, &[value]);
                // Students' answers name a lesson by its ID, so a new title must not change that.
                if self.id_follows_title && !self.has_task() {
                    self.name_after_title();
                }
            }
            DraftField::Id => self.choose_id(value),
            DraftField::ClusterName if is_empty => self.set_setting(CLUSTER_NAME, None),
            DraftField::ClusterName => self.set_setting(CLUSTER_NAME, Some(value.trim())),
            DraftField::Opening => {
                self.head.set_prose(self.head.all_lines(), "opening", lang, &[value]);
            }
            DraftField::StepTitle(index) => self.edit_step(index, |step| {
                step.set_prose("title", lang, value);
                step.follows_title = is_empty;
                step.confirm_words();
            }),
            DraftField::Sentence(index) => {
                let whole_cluster = format!("look all on {}", self.initial_stores().join(","));
                self.edit_step(index, |step| {
                    step.ensure_look(whole_cluster);
                    step.set_sentence(lang, value);
                    step.follows_sentence = is_empty;
                    step.confirm_words();
                });
            }
            DraftField::StepText(index) => self.edit_step(index, |step| {
                step.set_prose("text", lang, value);
                step.confirm_words();
            }),
            DraftField::Commands(index) => self.edit_step(index, |step| {
                step.set_commands_and_wait(lines, &step.commands_and_wait().1);
            }),
            DraftField::Wait(index) => self.edit_step(index, |step| {
                step.set_commands_and_wait(step.commands_and_wait().0, value);
            }),
            DraftField::Task => self.set_task_title(value),
            DraftField::Hints => self.set_hints(value),
            DraftField::Solution => self.set_solution(&lines),
            DraftField::Prose(id) => {
                if let Some(section) = self.section_at_mut(id.section) {
                    section.set_named_prose(id.name, id.lang, value);
                }
            }
            DraftField::ClosingScript(index) => {
                if let Some(section) = self.tail.get_mut(index) {
                    section.set_script(&lines);
                }
            }
        }
    }

    /// The IDs on the head's `store` lines, as they are written.
    pub(super) fn initial_stores(&self) -> Vec<&str> {
        let store_lines = self.head.lines.iter().filter(|line| keyword(line) == "store");
        store_lines.filter_map(|line| line.split_whitespace().nth(1)).collect()
    }

    fn edit_step(&mut self, index: usize, edit: impl FnOnce(&mut DraftStep)) {
        if let Some(step) = self.steps.get_mut(index) {
            edit(step);
        }
    }

    /// Sets the view of a step to that of the picture.
    pub fn set_view(&mut self, index: usize, view: &SceneSpec) {
        self.edit_step(index, |step| step.set_view(view));
    }

    /// Writes the words and views that follow the simulation. `results` begins with the first step.
    pub fn follow(&mut self, results: &[StepResult]) {
        for (step, result) in self.steps.iter_mut().zip(results) {
            step.follow(result, self.lang);
        }
    }

    /// Removes the titles that printing has given to the untitled steps of `scenario`. With such a
    /// title, the form would take the setup for the first step.
    pub fn remove_printed_titles(&mut self, scenario: &Scenario) {
        for (step, parsed) in self.steps.iter_mut().zip(&scenario.steps) {
            if !parsed.has_title() {
                step.section.lines.retain(|line| keyword(line) != "title");
            }
        }
    }

    pub fn layout(&self) -> StoryLayout {
        if self.head.find("layout").is_some() { StoryLayout::Talk } else { StoryLayout::Automatic }
    }

    pub fn set_layout(&mut self, layout: StoryLayout) {
        let value = match layout {
            StoryLayout::Automatic => None,
            StoryLayout::Talk => Some("talk"),
        };
        self.set_setting("layout", value);
    }

    /// The releases on the head's `releases` line, if they exist.
    pub fn releases(&self) -> Option<Releases> {
        let line = &self.head.lines[self.head.find("releases")?];
        let mut named = line.split_whitespace().skip(1).map(Release::from_name);
        let first = named.next()??;
        Some(Releases::two(first, named.next().unwrap_or(Some(first))?))
    }

    /// Sets the releases. One that stays keeps the patch release that the author has written.
    pub fn set_releases(&mut self, releases: Releases) {
        let line = self.head.find("releases").map_or("", |index| self.head.lines[index].as_str());
        let versions: Vec<_> = line.split_whitespace().filter_map(Release::later_patch).collect();
        let names: Vec<_> = releases.iter().map(|release| release.name_among(&versions)).collect();
        self.set_setting("releases", Some(&names.join(" ")));
    }

    /// Replaces, adds or removes the head's line that begins with `word`.
    pub(super) fn set_setting(&mut self, word: &str, value: Option<&str>) {
        let old_index = self.head.find(word);
        if let Some(index) = old_index {
            self.head.lines.remove(index);
        }
        if let Some(value) = value {
            let after_id = self.head.find("scenario").map_or(0, |index| index + 1);
            self.head.lines.insert(old_index.unwrap_or(after_id), format!("{word} {value}"));
        }
    }

    /// Inserts a step with this script at `index`. Its words and its view follow the simulation.
    pub fn insert_step(&mut self, index: usize, script: &[String]) {
        self.steps.insert(index, DraftStep::from_script(script));
        self.renumber_references(|old| if old < index { old } else { old + 1 });
    }

    /// Whether the dial has a picture of the step at `index`, with a caption of the author's.
    pub(super) fn is_shown_by_dial(&self, index: usize) -> bool {
        self.head.lines.contains(&format!("dial step {}", index + 1))
    }

    /// Deletes a step, the causes that it shows, and the dial's picture of it.
    pub fn delete_step(&mut self, index: usize) {
        if index >= self.steps.len() {
            return;
        }
        self.steps.remove(index);
        let cause_line = format!("cause {}", index + 1);
        self.tail.retain(|section| section.lines[0].trim() != cause_line);
        if self.is_shown_by_dial(index) {
            let is_of_picture =
                |line: &String| line.starts_with("dial step") || line.starts_with("dial caption");
            self.head.lines.retain(|line| !is_of_picture(line));
        }
        self.renumber_references(|old| if old <= index { old } else { old - 1 });
        if self.task_start().is_some_and(|start| start >= self.steps.len()) {
            self.write_task_start(None);
        }
    }

    /// Exchanges the step at `index` with the one before it.
    pub fn move_step_up(&mut self, index: usize) {
        if !(1..self.steps.len()).contains(&index) {
            return;
        }
        self.steps.swap(index - 1, index);
        // The task keeps its place in the story, while a cause stays with its step.
        let task_start = self.task_start();
        self.renumber_references(|old| match old {
            _ if old == index => index - 1,
            _ if old == index - 1 => index,
            _ => old,
        });
        self.write_task_start(task_start);
    }

    /// Whether [`StoryDraft::join_with_previous`] would delete words of the author's.
    pub fn join_loses_words(&self, index: usize) -> bool {
        let has_own_words =
            |index: usize| self.steps.get(index).is_some_and(DraftStep::has_own_words);
        index > 0 && has_own_words(index) && (self.is_setup(index - 1) || has_own_words(index - 1))
    }

    /// Appends the script of the step at `index` to the step before it. The joined step has the
    /// words and the view of the one that the author has worded, by default of the later one. If
    /// both have the author's words, those of the earlier one stay.
    pub fn join_with_previous(&mut self, index: usize) {
        if !(1..self.steps.len()).contains(&index) {
            return;
        }
        let joins_setup = self.is_setup(index - 1);
        let mut dropped = self.steps.remove(index);
        let joined = &mut self.steps[index - 1];
        let script = [joined.section.script(), dropped.section.script()].concat();
        let is_later_preferred = joined.follows_view || dropped.has_own_words();
        if !joins_setup && !joined.has_own_words() && is_later_preferred {
            std::mem::swap(joined, &mut dropped);
        }
        joined.section.lines.splice(1..1, dropped.section.comments());
        joined.section.set_script(&script);
        self.renumber_references(|old| if old < index { old } else { old - 1 });
    }

    /// Updates the lines that name a step by its number. `new_index` maps the steps' indices.
    fn renumber_references(&mut self, new_index: impl Fn(usize) -> usize) {
        let sections = [&mut self.head].into_iter().chain(&mut self.tail);
        for line in sections.flat_map(|section| &mut section.lines) {
            for prefix in ["cause ", "exercise ", "dial step "] {
                let number = line.strip_prefix(prefix).and_then(|rest| rest.trim().parse().ok());
                if let Some(index) = number.and_then(|number: usize| number.checked_sub(1)) {
                    *line = format!("{prefix}{}", new_index(index) + 1);
                }
            }
        }
    }
}
