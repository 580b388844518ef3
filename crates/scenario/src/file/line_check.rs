//! `check` lines: assertions that must hold right after a command or wait of a step.
//!
//! ```text
//! check [in RELEASE,…] [not] CONDITION
//! check [in RELEASE,…] [not] refused [TEXT]
//! check [in RELEASE,…] [not] answer has TEXT
//! check [in RELEASE,…] [not] log of STORE|pd|tidb has TEXT
//! ```
//!
//! Strings such as `"expect-searched-text"` are the text keys of error messages.

use std::fmt;

use commands::words::{List, Word, Words};
use commands::{Condition, ParseError, Request, parse_condition};
use sim::Release;
use sim::event::LogFile;

use super::Step;
use super::releases::EXPECT_RELEASE;

/// A parsed `check` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineCheck {
    /// The line number in the file, from 1.
    pub line_number: usize,
    /// The check applies to runs that start in one of these releases. Empty means all releases.
    pub releases: Vec<Release>,
    /// Whether the claim should be true.
    pub holds: bool,
    pub claim: Claim,
}

/// The assertion of a `check` line. Its texts have each run of white space reduced to one space.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    Condition(Condition),
    /// The command was refused, with this text in its answer.
    Refused(String),
    /// The answer of the command contains this text.
    Answer(String),
    /// A line of a log contains this text.
    Log(LogFile, String),
}

/// Parses the rest of a line after its `keyword`, `check`, and attaches the check to the step's
/// latest command or wait.
pub(super) fn parse_line_check(
    step: &mut Step,
    keyword: Word<'_>,
    line: &str,
    mut words: Words<'_>,
) -> Result<(), ParseError> {
    let Some(checked_line) = step.lines.last_mut() else {
        return Err(keyword.expected("expect-line-before-check"));
    };
    let releases = if words.skip("in") {
        parse_releases(words.next_word(EXPECT_RELEASE)?)?
    } else {
        // An empty list means all releases.
        Vec::new()
    };
    let holds = !words.skip("not");

    // A wait has no answer, and cannot be refused.
    let needs_answer = words.peek().is_some_and(|word| ["refused", "answer"].contains(&word.text));
    if needs_answer && matches!(checked_line.request, Request::Wait(_)) {
        return Err(words.expected("expect-command-before-check"));
    }

    checked_line.checks.push(LineCheck {
        line_number: keyword.line,
        releases,
        holds,
        claim: parse_claim(line, words)?,
    });
    Ok(())
}

/// Parses a comma-separated list of release names.
fn parse_releases(word: Word<'_>) -> Result<Vec<Release>, ParseError> {
    let releases: Option<_> = word.text.split(',').map(Release::from_name).collect();
    releases.ok_or_else(|| word.expected(EXPECT_RELEASE))
}

/// Parses the assertion at the end of a `check` line.
fn parse_claim(line: &str, mut words: Words<'_>) -> Result<Claim, ParseError> {
    let text_from = |from: Word<'_>| super::lesson::rest_of_line(line, from);
    if words.skip("refused") {
        // Without a text, any refusal matches.
        return Ok(Claim::Refused(words.peek().map(text_from).unwrap_or_default()));
    }
    if words.skip("answer") {
        words.expect_keywords("has", "answer has Success!")?;
        return Ok(Claim::Answer(text_from(words.next_word("expect-searched-text")?)));
    }
    if words.skip("log") {
        let example = "log of pd has operator timeout";
        words.expect_keywords("of", example)?;
        let file = if words.skip("pd") {
            LogFile::Pd
        } else if words.skip("tidb") {
            LogFile::TiDb
        } else {
            LogFile::Store(words.store()?)
        };
        words.expect_keywords("has", example)?;
        return Ok(Claim::Log(file, text_from(words.next_word("expect-searched-text")?)));
    }

    let condition = parse_condition(&mut words)?;
    words.expect_end()?;
    Ok(Claim::Condition(condition))
}

/// Prints the check as a line of a scenario file, without indentation.
impl fmt::Display for LineCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("check ")?;
        if !self.releases.is_empty() {
            let names: Vec<&str> = self.releases.iter().map(|release| release.name()).collect();
            write!(f, "in {} ", List(&names))?;
        }
        f.write_str(if self.holds { "" } else { "not " })?;
        match &self.claim {
            Claim::Condition(condition) => condition.fmt(f),
            Claim::Refused(text) if text.is_empty() => f.write_str("refused"),
            Claim::Refused(text) => write!(f, "refused {text}"),
            Claim::Answer(text) => write!(f, "answer has {text}"),
            Claim::Log(LogFile::Store(store), text) => write!(f, "log of {store} has {text}"),
            Claim::Log(file, text) => write!(f, "log of {file} has {text}"),
        }
    }
}
