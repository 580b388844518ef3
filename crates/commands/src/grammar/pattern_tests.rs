//! Checks the argument patterns of all rows of the grammar.

use super::*;
use crate::line::catalog::{all_syntaxes, patterns};

/// The words in capitals that the patterns of SQL statements mean literally.
const SQL_KEYWORDS: &str = "AND BETWEEN BY EXISTS IF NOT PLACEMENT POLICY READ_FROM_STORAGE \
                            REGIONS REPLICA SET TIFLASH WHERE LOCATION LABELS";

/// Completion would offer an unknown slot as a keyword.
#[test]
fn every_word_in_capitals_is_a_slot_or_a_keyword_of_sql() {
    let mut unknown = Vec::new();
    for syntax in all_syntaxes() {
        // These have capitals, and are typed as they stand.
        let arguments = syntax.arguments.replace("-N ", "").replace("-R ", "").replace("=Up", "");
        for name in arguments.split(|c| !is_in_slot_name(c)) {
            let has_capitals = name.contains(|c: char| c.is_ascii_uppercase());
            let is_keyword = syntax.tool() == CommandTool::Sql
                && SQL_KEYWORDS.split(' ').any(|word| word == name);
            if has_capitals && !is_keyword && Slot::parse(name).is_none() {
                unknown.push(format!("{name} in `{}`", syntax.usage()));
            }
        }
    }
    assert_eq!(unknown, [""; 0], "add these to `Slot`");
}

/// A line that uses the first alternative of each required word.
fn example(pattern: &ArgPattern) -> String {
    let mut words = Vec::new();
    for arg in &pattern.args {
        let Arg::Word(word) = arg else { continue };
        words.push(match &word.alternatives[0] {
            Alternative::Literal(keyword) => (*keyword).to_owned(),
            Alternative::Anything => String::new(),
            Alternative::Url(path) => format!("http://pd:2379{path}"),
            Alternative::Slot(SlotWord { prefix, slot, suffix, .. }) => {
                format!("{}{}{suffix}", prefix.completion(), example_value(*slot))
            }
        });
    }
    words.join(" ")
}

#[expect(clippy::wildcard_enum_match_arm, reason = "a number does for most slots")]
fn example_value(slot: Slot) -> &'static str {
    match slot {
        Slot::Key => "ab",
        Slot::Name => "t",
        Slot::Peer => "2@1",
        Slot::Rate => "1/s",
        Slot::Scheduler => "balance-leader-scheduler",
        Slot::Size => "1GiB",
        Slot::Span => "1s",
        Slot::State => "Up",
        Slot::Table => "test.t",
        Slot::Version => "v8.5.2",
        _ => "1",
    }
}

/// This also finds a misspelled key in `Request::help_key`, and two rows with one key.
#[test]
fn a_line_that_follows_a_pattern_is_recognized_as_its_row() {
    let mut mistaken = Vec::new();
    for pattern in patterns() {
        let example = example(pattern);
        // A pattern does not describe documents, nor the inside of other free text.
        let line = match pattern.syntax.help {
            "command-write-file" => "echo '[]' > rules.json".to_owned(),
            "command-tiup-exec" => example.replace("--command 1", "--command lsblk"),
            "command-force-new-cluster-on" => example.replace("ssh 1", "ssh pd-1"),
            "command-set-rule" => example.replace("-d 1", "-d '{\"group_id\": \"a\"}'"),
            "command-delete-rule" => example + "default",
            "command-create-policy" | "command-alter-policy" => example.replace('1', "FOLLOWERS=1"),
            // It needs one of its optional flags.
            "command-tombstone-peer" => example + " --force",
            "wait-alert" => format!("wait until alert {}", sim::monitor::AlertRule::ALL[0].name()),
            // Another spelling of `config placement-rules enable`.
            "set-enable-rules" => continue,
            _ => example,
        };
        let row = crate::parse(&line).map(|request| request.syntax());
        if row != Ok(Some(pattern.syntax)) {
            mistaken.push(format!("{line}: {:?}", row.map(|row| row.map(Syntax::usage))));
        }
    }
    assert_eq!(mistaken, [""; 0]);
}
