//! One step of a draft. Its title, sentence and view *follow* the simulation until the author
//! changes them: they are then written anew whenever the step has been played.

use std::ops::Range;

use scenario::story::SceneSpec;
use text::Lang;

use super::prose::parse_prose;
use super::section::{Section, join_prose, keyword};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DraftStep {
    pub(super) section: Section,
    pub(super) follows_title: bool,
    pub(super) follows_sentence: bool,
    pub(super) follows_view: bool,
    /// The step's outcome when the author wrote or confirmed its words. Empty until it is known.
    pub(super) outcome_when_written: String,
}

/// The words, the view and the outcome of a step that was played.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepResult {
    /// The narrator's headline at the step's end.
    pub title: String,
    pub sentence: String,
    /// A view that shows the step's action.
    pub look: SceneSpec,
    /// See [`super::describe_outcome`].
    pub outcome: String,
}

impl DraftStep {
    /// A step with this script, whose words and view follow the simulation.
    pub(super) fn from_script(script: &[String]) -> DraftStep {
        let mut section = Section::new("step");
        section.set_script(script);
        DraftStep {
            section,
            follows_title: true,
            follows_sentence: true,
            follows_view: true,
            outcome_when_written: String::new(),
        }
    }

    /// A step that the author has written.
    pub(super) fn from_section(section: Section) -> DraftStep {
        DraftStep { section, ..DraftStep::default() }
    }

    /// Adds lines of the author's to a new step. A title or a view among them no longer follows.
    pub(super) fn add_written_lines(&mut self, lines: &[String]) {
        self.section.lines.splice(1..1, lines.iter().cloned());
        self.follows_title = self.section.find("title").is_none();
        self.follows_view = self.section.find("look").is_none();
        self.follows_sentence = self.follows_view;
    }

    /// Whether the step has no words and no view, and gets none.
    pub(super) fn has_only_script(&self) -> bool {
        !self.follows_title && self.section.has_only_script()
    }

    pub fn follows_view(&self) -> bool {
        self.follows_view
    }

    pub(super) fn prose(&self, word: &str, lang: Lang) -> String {
        join_prose(&self.section.prose(self.section.all_lines(), word, lang), lang)
    }

    pub(super) fn set_prose(&mut self, word: &str, lang: Lang, text: &str) {
        self.section.set_prose(self.section.all_lines(), word, lang, &[text]);
    }

    /// The lines from the `look` that has the step's sentence up to the next `look`. With a `look`
    /// for each release, that is the first one with a `say` line.
    fn sentence_lines(&self) -> Option<Range<usize>> {
        let lines = &self.section.lines;
        let is_look = |index: &usize| keyword(&lines[*index]) == "look";
        let start = match self.section.find("say") {
            Some(say) => (0..say).rfind(is_look)?,
            None => self.section.find("look")?,
        };
        Some(start..(start + 1..lines.len()).find(is_look).unwrap_or(lines.len()))
    }

    pub(super) fn sentence(&self, lang: Lang) -> String {
        let range = self.sentence_lines().unwrap_or_default();
        join_prose(&self.section.prose(range, "say", lang), lang)
    }

    /// Sets the sentence, if the step has a `look` line for it.
    pub(super) fn set_sentence(&mut self, lang: Lang, text: &str) {
        if let Some(range) = self.sentence_lines() {
            self.section.set_prose(range, "say", lang, &[text]);
        }
    }

    /// The script up to its last `wait DURATION`, and that duration. The duration is empty if the
    /// script ends otherwise.
    pub(super) fn commands_and_wait(&self) -> (Vec<String>, String) {
        let mut script = self.section.script();
        let last_wait = script.last().and_then(|line| line.strip_prefix("wait "));
        let Some(duration) = last_wait.filter(|rest| keyword(rest) != "until") else {
            return (script, String::new());
        };
        let duration = duration.trim().to_owned();
        script.pop();
        (script, duration)
    }

    pub(super) fn set_commands_and_wait(&mut self, mut script: Vec<String>, duration: &str) {
        if !duration.trim().is_empty() {
            script.push(format!("wait {}", duration.trim()));
        }
        self.section.set_script(&script);
    }

    /// Adds a `look` line before the script, unless the step has one.
    pub(super) fn ensure_look(&mut self, line: String) {
        if self.section.find("look").is_none() {
            let mut lines = self.section.lines.iter();
            let title = lines.rposition(|line| keyword(line) == "title");
            self.section.lines.insert(title.unwrap_or(0) + 1, line);
        }
    }

    /// Gives each `look` line the subject, the distance and the layers of `view`. A line keeps its
    /// release, its stores, what it hides and its measure, which the picture has no controls for.
    pub(super) fn set_view(&mut self, view: &SceneSpec) {
        let printed = SceneSpec { measure: None, ..view.clone() }.to_string();
        self.ensure_look(printed.clone());
        self.follows_view = false;

        // The lines are edited as words, because their stores may be placeholders such as `{A}`.
        let new_words: Vec<&str> = printed.split(' ').collect();
        let ["look", subject, "on", _stores, details @ ..] = &new_words[..] else { return };
        for line in self.section.lines.iter_mut().filter(|line| keyword(line) == "look") {
            let old_words: Vec<&str> = line.split_whitespace().collect();
            let Some(on) = old_words.iter().position(|word| *word == "on") else { continue };
            let Some(stores) = old_words.get(on + 1) else { continue };
            let kept_end = old_words.iter().skip_while(|word| !matches!(**word, "hide" | "by"));

            let mut words = old_words[..on - 1].to_vec();
            words.extend([*subject, "on", *stores]);
            words.extend(details);
            words.extend(kept_end);
            *line = words.join(" ");
        }
    }

    /// Writes the words and the view that follow the simulation.
    pub(super) fn follow(&mut self, result: &StepResult, lang: Lang) {
        if self.follows_title {
            self.set_prose("title", lang, &result.title);
        }
        if self.follows_view {
            match self.section.find("look") {
                Some(index) => self.section.lines[index] = result.look.to_string(),
                None => self.ensure_look(result.look.to_string()),
            }
        }
        if self.follows_sentence {
            self.set_sentence(lang, &result.sentence);
        }
        if self.outcome_when_written.is_empty() || !self.has_own_words() {
            self.outcome_when_written.clone_from(&result.outcome);
        }
    }

    pub(super) fn has_own_words(&self) -> bool {
        self.section.find("text").is_some() || self.has_own_captions()
    }

    /// Whether the author has written any words other than the step's `text`.
    pub(super) fn has_own_captions(&self) -> bool {
        let mut prose = self.section.lines.iter().filter_map(|line| parse_prose(line));
        prose.any(|(word, ..)| match word {
            "title" => !self.follows_title,
            "say" => !self.follows_sentence,
            _ => word != "text",
        })
    }

    /// The outcome that the author's own words were written for, if the step now has another.
    pub fn outdated_outcome(&self, result: &StepResult) -> Option<&str> {
        let has_changed =
            !self.outcome_when_written.is_empty() && self.outcome_when_written != result.outcome;
        (has_changed && self.has_own_words()).then_some(&self.outcome_when_written)
    }

    /// Forgets the outcome that the words were written for. The next `follow` records the present
    /// one.
    pub fn confirm_words(&mut self) {
        self.outcome_when_written.clear();
    }
}
