//! Prints how releases differ, as text and as JSON, for `releases` and `search`.

use std::io::{self, Write};

use explore::{DecidingBehaviors, HarmKind, OutcomeFact};
use serde_json::{Value, json};
use sim::Release;
use view::Lang;

use crate::terminal;

/// The version of the JSON format of `releases` and `search`.
pub(crate) const JSON_FORMAT: u64 = 1;

/// The minimum width for wrapping text, however narrow the terminal is.
const MIN_TEXT_WIDTH: usize = 40;

/// Prints a heading, and how each deciding behavior changes between the releases `from` and `to`.
pub(crate) fn print_behaviors(
    out: &mut impl Write,
    behaviors: &DecidingBehaviors,
    from: Release,
    to: Release,
) -> io::Result<()> {
    writeln!(out, "    {}", behaviors.heading(Lang::En))?;
    for change in behaviors.describe_changes(from, to, Lang::En) {
        writeln!(out, "{}", wrapped(&change, "    - ", "      "))?;
    }
    Ok(())
}

/// Wraps a text to the terminal's width, without breaking any word.
pub(crate) fn wrapped(text: &str, first_indent: &str, other_indent: &str) -> String {
    let options = textwrap::Options::new(terminal::width().max(MIN_TEXT_WIDTH))
        .break_words(false)
        .word_splitter(textwrap::WordSplitter::NoHyphenation)
        .initial_indent(first_indent)
        .subsequent_indent(other_indent);
    textwrap::fill(text, options)
}

/// One fact of a run's outcome, as JSON.
pub(crate) fn fact_json(fact: &OutcomeFact) -> Value {
    // The subject of dead members is a store's ID. It goes into `store`, because programs that read
    // this JSON expect `subject` to be a table or a command, and `null` for dead members.
    let (subject, store) = if fact.kind == HarmKind::DeadMembers {
        (None, fact.subject.parse::<u64>().ok())
    } else {
        ((!fact.subject.is_empty()).then_some(&fact.subject), None)
    };
    let text = fact.text(Lang::En);
    json!({ "kind": fact.kind.name(), "subject": subject, "store": store, "text": text })
}

/// The deciding behaviors as JSON, under the names that run files have for them.
pub(crate) fn behaviors_json(behaviors: &DecidingBehaviors, from: Release, to: Release) -> Value {
    let changes = behaviors.behaviors.iter().zip(behaviors.describe_changes(from, to, Lang::En));
    let behavior_json = |(behavior, text): (&sim::release::ReleaseBehavior, String)| {
        let pull_request = DecidingBehaviors::pull_request(*behavior, from, to);
        json!({ "name": behavior.field(), "pull_request": pull_request, "text": text })
    };
    changes.map(behavior_json).collect()
}
