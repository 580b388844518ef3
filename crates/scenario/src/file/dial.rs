//! A scenario's *dial*: the one quantity that decides whether its failure happens, with the values
//! that a reader can try. `{NAME}` stands for the value, in commands and in the cluster's lines.
//!
//! ```text
//! dial DELAY from 1ms 100ms 2s story 2s
//! dial label en Delay of the link to TiKV 3
//! dial say en Only if the learner is ahead of every surviving voter.
//! dial ends well if available test.orders
//! dial step 2                    # optional: an earlier step that shows the cause
//! dial caption en after the stores have failed
//! ```
//!
//! The file is parsed with the story's value, so everything but [`Dial`] is as if that value were
//! written out. `dial_mistake` checks the other values and the goals.
//! Strings such as `"expect-dial-line"` are the text keys of error messages.

use commands::words::{Word, Words, number};
use commands::{ParseError, Problem};
use sim::ids::{HOUR, MINUTE, SECOND};
use text::{Lang, text};

use super::dial_mistake::check_dial;
use super::reader::{
    append_text, check_characters, check_file_text, duplicate_error, parse_condition_check,
    parse_expanded,
};
use super::variant::{is_comment, is_name, starts_with_keyword};
use super::{ConditionCheck, Scenario, SceneSpec, Step};
use crate::bilingual::Text;

pub(super) const KEYWORD: &str = "dial";

/// More values would not fit side by side on a phone.
const MAX_VALUES: usize = 7;
const MAX_VALUE_BYTES: usize = 40;

/// The parsed `dial` lines of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dial {
    /// The values as they are written, in the order of the slider.
    pub values: Vec<String>,
    /// The index of the value with which the story is told.
    pub story_index: usize,
    /// The name of the quantity, for readers.
    pub label: Text,
    /// The condition under which the failure happens. It has to be true at every value.
    pub sentence: Text,
    /// A run has ended well if all of these hold at the end of its last step.
    pub goals: Vec<ConditionCheck>,
    pub cause_step: Option<CauseStep>,
    /// `{NAME}`.
    pub(super) placeholder: String,
    /// The file without its comments and its `dial` lines.
    template: String,
}

/// An earlier step whose picture differs between the values of a dial.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CauseStep {
    /// Its index among the steps that are not optional.
    pub index: usize,
    /// The words that follow the release above the picture: "after the stores have failed".
    pub caption: Text,
}

impl Dial {
    /// A value for readers: `500ms` is "500 ms", and `1,2` is "1, 2".
    pub fn value_label(&self, index: usize, lang: Lang) -> String {
        let value = &self.values[index];
        let Ok(ms) = Words::new(1, value).span() else {
            let items: Vec<String> = value.split(',').map(str::to_owned).collect();
            return lang.list(&items);
        };
        if !ms.is_multiple_of(SECOND) {
            text!(lang, "dial-milliseconds", count = ms)
        } else if ms == 0 || !ms.is_multiple_of(MINUTE) {
            text!(lang, "dial-seconds", count = ms / SECOND)
        } else if !ms.is_multiple_of(HOUR) {
            text!(lang, "dial-minutes", count = ms / MINUTE)
        } else {
            text!(lang, "dial-hours", count = ms / HOUR)
        }
    }

    /// The scenario of one value, with only the cluster, the commands and the `look` lines of
    /// `story`. The story's texts and checks describe its own value: with a delay of 1 ms, pd-9624
    /// would say "Never replaced" of a replica that is back.
    pub fn scenario_at(&self, index: usize, story: &Scenario) -> Scenario {
        let parsed = self.parse_at(index).expect("each value was parsed with the file");

        // With the story's ID, the lab would take the run for that incident.
        let id = format!("{}-dial-{}", story.id, index + 1);
        let title = Text::from_fn(|lang| {
            let value = self.value_label(index, lang);
            text!(lang, "dial-run-title", label = self.label.get(lang), value)
        });
        let steps = parsed.steps.into_iter().filter(|step| !step.optional);
        Scenario {
            title,
            seed: story.seed,
            end: story.end,
            cluster_name: parsed.cluster_name,
            other_hosts: parsed.other_hosts,
            steps: steps.map(plain_step).collect(),
            ..Scenario::from_setup(&id, parsed.setup, story.releases)
        }
    }

    /// Parses the file with one of the values.
    pub(super) fn parse_at(&self, index: usize) -> Result<Scenario, ParseError> {
        // A check would have no line before it if its wait has become zero.
        let template = without_lines(&self.template, |line| starts_with_keyword("check", line));
        parse_expanded(&fill_in(&template, &self.placeholder, &self.values[index])?)
    }
}

/// A step with only its commands and its `look` lines.
fn plain_step(step: Step) -> Step {
    let without_words = |spec| SceneSpec { outcome: None, sentence: Text::default(), ..spec };
    Step {
        lines: step.lines,
        manual_commands: step.manual_commands,
        scenes: step.scenes.into_iter().map(without_words).collect(),
        ..Step::default()
    }
}

/// The values of a dial at which a file is checked for mistakes. Each takes a parse of its own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CheckedValues {
    All,
    /// For the library's files, which are loaded often, and which the tests check in full.
    OnlyStory,
}

/// Parses a file whose variant has been substituted, with its dial at the story's value.
pub(super) fn parse_with_dial(text: &str, checked: CheckedValues) -> Result<Scenario, ParseError> {
    let mut parser = DialParser::default();
    let mut first_line = None;
    for (line, line_number) in text.lines().zip(1..) {
        if starts_with_keyword(KEYWORD, line) {
            first_line.get_or_insert(line_number);
            parser.parse_line(line_number, line)?;
        }
    }
    match first_line {
        Some(line_number) => parser.finish(text, line_number, checked),
        None => parse_expanded(text),
    }
}

/// The line `dial NAME from VALUES story VALUE`.
struct DialDeclaration<'a> {
    name: &'a str,
    values: Vec<Word<'a>>,
    story_index: usize,
}

/// The `dial` lines that have been parsed so far.
#[derive(Default)]
struct DialParser<'a> {
    declaration: Option<DialDeclaration<'a>>,
    label: Text,
    sentence: Text,
    goals: Vec<ConditionCheck>,
    /// The number after `dial step`.
    step: Option<Word<'a>>,
    caption: Text,
}

impl<'a> DialParser<'a> {
    fn parse_line(&mut self, line_number: usize, line: &'a str) -> Result<(), ParseError> {
        // Without its first word, a line with a text looks like any other line of prose.
        check_characters(line_number, &line.replacen(KEYWORD, "    ", 1))?;
        let mut words = Words::new(line_number, line);
        words.skip(KEYWORD);

        let word = words.next_word("expect-dial-line")?;
        match word.text {
            "label" => append_text(&mut self.label, line, words),
            "say" => append_text(&mut self.sentence, line, words),
            "caption" => append_text(&mut self.caption, line, words),
            "ends" => {
                words.expect_keywords("well if", "ends well if CONDITION")?;
                self.goals.push(parse_condition_check(line_number, words)?);
                Ok(())
            }
            "step" if self.step.is_some() => Err(duplicate_error(word)),
            "step" => {
                self.step = Some(words.next_word("expect-dial-step")?);
                words.expect_end()
            }
            name if !is_name(name) => Err(word.expected("expect-dial-line")),
            _ if self.declaration.is_some() => {
                Err(word.error(Problem::Limit { what: "limit-dials", most: 1 }))
            }
            name => {
                self.declaration = Some(DialDeclaration::parse(name, words)?);
                Ok(())
            }
        }
    }

    /// Parses the rest of the file, and checks the dial against it. What the dial lacks is reported
    /// at its `first_line`.
    fn finish(
        self,
        text: &str,
        first_line: usize,
        checked: CheckedValues,
    ) -> Result<Scenario, ParseError> {
        let missing =
            |what| ParseError { line: first_line, column: 1, problem: Problem::Missing(what) };
        let Some(DialDeclaration { name, values, story_index }) = self.declaration else {
            return Err(missing("`dial NAME from VALUES story VALUE`"));
        };
        for (is_missing, what) in [
            (self.label.is_empty(), "`dial label en TEXT`"),
            (self.sentence.is_empty(), "`dial say en TEXT`"),
            (self.goals.is_empty(), "`dial ends well if CONDITION`"),
            (self.step.is_some() && self.caption.is_empty(), "`dial caption en TEXT`"),
            (self.step.is_none() && !self.caption.is_empty(), "`dial step NUMBER`"),
        ] {
            if is_missing {
                return Err(missing(what));
            }
        }

        let placeholder = format!("{{{name}}}");
        let template =
            without_lines(text, |line| is_comment(line) || starts_with_keyword(KEYWORD, line));
        let mut story =
            parse_expanded(&fill_in(&template, &placeholder, values[story_index].text)?)?;

        if story.steps.iter().all(|step| step.optional) {
            return Err(missing("`step`"));
        }
        let cause_step = match self.step {
            Some(word) => {
                Some(CauseStep { index: earlier_step_index(word, &story)?, caption: self.caption })
            }
            None => None,
        };
        let dial = Dial {
            values: values.iter().map(|word| word.text.to_owned()).collect(),
            story_index,
            label: self.label,
            sentence: self.sentence,
            goals: self.goals,
            cause_step,
            placeholder,
            // The copy in a run file ends with more empty lines, and must equal the library's.
            template: template.trim_end().to_owned(),
        };
        if checked == CheckedValues::All
            && let Err(mistake) = check_dial(&dial, &values, text)
        {
            story.dial_mistake = Some(Box::new(mistake));
        } else {
            story.dial = Some(Box::new(dial));
        }
        Ok(story)
    }
}

impl<'a> DialDeclaration<'a> {
    /// Parses the words after the dial's name.
    fn parse(name: &'a str, mut words: Words<'a>) -> Result<DialDeclaration<'a>, ParseError> {
        let example = "dial PAUSE from 0s 10s 1m story 10s";
        words.expect_keywords("from", example)?;

        let mut values = Vec::new();
        while let Some(value) = words.peek().filter(|word| word.text != "story") {
            if values.len() == MAX_VALUES || value.text.len() > MAX_VALUE_BYTES {
                return Err(value.expected("expect-dial-values"));
            }
            values.push(value);
            words.next();
        }
        if values.len() < 2 {
            return Err(words.expected("expect-dial-values"));
        }

        words.expect_keywords("story", example)?;
        let story_value = words.next_word("expect-dial-story")?;
        words.expect_end()?;
        if let Some(story_index) = values.iter().position(|value| value.text == story_value.text) {
            return Ok(DialDeclaration { name, values, story_index });
        }
        // In `from 1m, 20m, 1h story 20m`, the commas are the mistake.
        Err(match values.iter().find(|value| value.text.ends_with(',')) {
            Some(value) => value.expected("expect-dial-spaces"),
            None => story_value.expected("expect-dial-story"),
        })
    }
}

/// Turns the number of a step before the story's last into its index among the story's steps.
fn earlier_step_index(word: Word<'_>, story: &Scenario) -> Result<usize, ParseError> {
    let expected = "expect-dial-step";
    let wanted = number(word, word.text, expected)?;
    let numbered = story.steps.iter().zip(1..).filter(|(step, _)| !step.optional);
    let mut numbers: Vec<u64> = numbered.map(|(_, number)| number).collect();
    numbers.pop();
    numbers.iter().position(|number| *number == wanted).ok_or_else(|| word.expected(expected))
}

/// Empties some lines of `text`, so that the others keep their numbers.
fn without_lines(text: &str, is_unwanted: impl Fn(&str) -> bool) -> String {
    let mut kept = String::new();
    for line in text.lines() {
        if !is_unwanted(line) {
            kept.push_str(line);
        }
        kept.push('\n');
    }
    kept
}

/// Puts a value in place of the placeholder. A wait that becomes zero is left out, so that a story
/// without a pause has the same commands with its dial as without it.
fn fill_in(template: &str, placeholder: &str, value: &str) -> Result<String, ParseError> {
    let mut filled = String::new();
    for line in template.lines() {
        let with_value = line.replace(placeholder, value);
        if with_value == line || !is_zero_wait(&with_value) {
            filled.push_str(&with_value);
        }
        filled.push('\n');
        // Substitution can make the text grow beyond the size limit.
        check_file_text(&filled)?;
    }
    Ok(filled)
}

fn is_zero_wait(line: &str) -> bool {
    let mut words = Words::new(1, line);
    words.skip("wait") && words.span() == Ok(0) && words.is_empty()
}
