//! The labels and weights of a store. PD: `tools/pd-ctl/pdctl/command/store_command.go`.

use sim::setting::LabelChange;
use sim::{PdCommand, StoreId};

use crate::families::pd::operands::{expect_no_more, next_argument, number_or_message};
use crate::grammar::menu_item::{MenuGroup::Pd, MenuItemSpec, MenuKind, offer, run};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::flags::{Flags, plain_name};
use crate::read::words::{Argument, Thousandths, Word, Words};
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("store label", "STORE KEY=VALUE… [--rewrite|--delete]", "command-store-label",
        parse_label_command)
        .replies("Success! The store's label is updated."),
    pd_ctl("store weight", "STORE N N", "command-store-weight", |words| {
        let usage = "store weight <store_id> <leader_weight> <region_weight> [flags]";
        let store = parse_store(next_argument(words, usage)?)?;
        let leader = Thousandths::read(next_argument(words, usage)?)?;
        let region = Thousandths::read(next_argument(words, usage)?)?;
        expect_no_more(words, usage)?;
        ok_command(PdCommand::SetStoreWeight { store, leader, region })
    }).replies("Success! The store's weight is updated."),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store], Pd, "command-store-label", when::known, |ctx| {
        let change = LabelChange::Merge(vec![("zone".to_owned(), "z1".to_owned())]);
        run(PdCommand::SetStoreLabels { store: ctx.store()?, change })
    }).edit(Slot::Key),
    offer(&[MenuKind::Store], Pd, "command-store-weight", when::known,
        |ctx| run(PdCommand::SetStoreWeight { store: ctx.store()?, leader: 2_000, region: 1_000 }))
        .edit(Slot::Number),
];

fn parse_store(word: Word<'_>) -> Result<StoreId, ParseError> {
    number_or_message(word, "store_id should be a number").map(StoreId)
}

/// Parses the arguments of `store label`, which merges labels, replaces them all, or deletes one.
fn parse_label_command(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let flags = Flags::parse(words, "--rewrite|-r|--force|-f --delete|-d")?;
    let arguments: Vec<Word<'_>> = flags.positional.iter().map(Argument::word).collect();
    let [id, labels @ ..] = &arguments[..] else { return Err(label_usage_error(words)) };
    let change = match (labels, flags.has("--delete")) {
        ([], _) => return Err(label_usage_error(words)),
        ([key], true) => LabelChange::Delete(plain_name(*key)?),
        ([_, second_key, ..], true) => {
            let answer = "Failed: not allow to delete multiple labels at a time";
            return Err(second_key.error(Problem::PdCtl(answer)));
        }
        (_, false) if flags.has("--rewrite") => LabelChange::Rewrite(parse_labels(labels)?),
        (_, false) => LabelChange::Merge(parse_labels(labels)?),
    };
    ok_command(PdCommand::SetStoreLabels { store: parse_store(*id)?, change })
}

fn label_usage_error(words: &Words<'_>) -> ParseError {
    let usage = "store label <store_id> <key>=<value> [<key>=<value>] [flags]".to_owned();
    words.error_at_end(Problem::Usage { message: None, usage })
}

/// Parses `zone=z1 host=h1`, or the older `zone z1 host h1`.
fn parse_labels(words: &[Word<'_>]) -> Result<Vec<(String, String)>, ParseError> {
    let has_equals_signs = words.first().is_some_and(|word| word.text.contains('='));
    let (words_per_label, error) = if has_equals_signs {
        (1, "Failed: invalid arguments, expect <key>=<value>")
    } else {
        (2, "Failed: invalid arguments, expect <key> <value> [key value]...")
    };

    let parse_label = |label: &[Word<'_>]| {
        let first = label[0];
        // A label is either two words, or one word with `=`.
        let (key, value) = match label.get(1) {
            Some(second) => (first.text, second.text),
            None => first.text.split_once('=').ok_or_else(|| first.error(Problem::PdCtl(error)))?,
        };
        let name = |text| plain_name(Word { text, ..first });
        // A label's value may be empty, unlike its key.
        Ok((name(key)?, if value.is_empty() { String::new() } else { name(value)? }))
    };
    words.chunks(words_per_label).map(parse_label).collect()
}

/// Prints `store label`. For `--rewrite` it uses the older name `--force`, which all releases know.
pub(crate) fn label_line(store: StoreId, change: &LabelChange) -> String {
    let (labels, flag) = match change {
        LabelChange::Merge(labels) => (labels, ""),
        LabelChange::Rewrite(labels) => (labels, " --force"),
        LabelChange::Delete(key) => return format!("pd-ctl store label {store} {key} --delete"),
    };
    let labels: String = labels.iter().map(|(key, value)| format!(" {key}={value}")).collect();
    format!("pd-ctl store label {store}{labels}{flag}")
}
