//! `pd-ctl unsafe remove-failed-stores`: online unsafe recovery, with pd-ctl's errors.
//!
//! All flags are parsed, whatever the release. A cluster refuses those that its release lacks.

use sim::ids::SECOND;
use sim::limits::MAX_SPAN_MS;
use sim::release::{FailedStoresFrom, OnlineRecovery, RecoveryAbort};
use sim::{PdCommand, RecoveryOptions, ReleaseBehaviors, StoreId};

use crate::families::pd::operands::{expect_no_more, go_number};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run, show};
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::words::{List, Word, Words, number_up_to};
use crate::request::query::Query;
use crate::request::{Request, ok_command, refused_by_tool};

const ACCEPTED: &str = "Success! Request has been accepted.";

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("unsafe remove-failed-stores", "STORE,… [--timeout SECONDS]", "command-recover",
        parse_remove_failed_stores)
        .replies(ACCEPTED),
    pd_ctl("unsafe remove-failed-stores", "--auto-detect [--timeout SECONDS]",
        "command-recover-auto", parse_remove_failed_stores).replies(ACCEPTED),
    pd_ctl("unsafe remove-failed-stores show", "", "command-recovery-show", |words| {
        expect_no_more(words, "unsafe remove-failed-stores show [flags]")?;
        Ok(Request::Query(Query::Recovery))
    }),
    pd_ctl("unsafe remove-failed-stores abort", "", "command-recovery-abort", |words| {
        expect_no_more(words, "unsafe remove-failed-stores abort [flags]")?;
        ok_command(PdCommand::AbortRecovery)
    }).replies(ACCEPTED),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store], MenuGroup::Pd, "menu-recover-store", when::not_recovering,
        |ctx| match ctx.cluster.failed_stores()?.as_slice() {
            [only] if Some(*only) == ctx.store() => recovery_request(vec![*only]),
            [..] => None,
        }).dangerous(),
    offer(&[MenuKind::Store, MenuKind::Pd], MenuGroup::Pd, "menu-recover-stopped",
        when::not_recovering,
        |ctx| recovery_request(ctx.cluster.failed_stores()?)).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-recover-auto", when::none_awaited,
        |_| recovery_request(Vec::new())).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-recovery-abort", when::recovering,
        |_| run(PdCommand::AbortRecovery)),
    offer(&[MenuKind::Pd], MenuGroup::Inspect, "command-recovery-show", when::always,
        |_| show(Query::Recovery)),
];

/// Whether `syntax` is a row of [`SYNTAX`] that a release with these behaviors refuses.
pub(crate) fn is_missing_from(syntax: &Syntax, behaviors: &ReleaseBehaviors) -> bool {
    let is_refused = match syntax.help {
        "command-recover-auto" => behaviors.failed_stores_from == FailedStoresFrom::Command,
        "command-recovery-abort" => behaviors.recovery_abort == RecoveryAbort::Absent,
        _ => behaviors.online_recovery != OnlineRecovery::Staged,
    };
    is_refused && SYNTAX.contains(syntax)
}

/// A menu's request to remove these stores. With none, it uses `--auto-detect`.
fn recovery_request(stores: Vec<StoreId>) -> Option<Request> {
    let auto_detect = stores.is_empty();
    let options = RecoveryOptions::default();
    run(PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s: None, options })
}

fn wrong_usage(message: &'static str) -> Problem {
    let usage = "unsafe remove-failed-stores [<store_id1>,<store_id2>,...] [flags]".to_owned();
    Problem::Usage { message: Some(message), usage }
}

/// The timeout flag's default. pd-ctl does not send a value equal to it, so that PD's own default
/// of 600 s applies (`unsafe_command.go:removeFailedStoresCommandFunc`).
const UNSENT_TIMEOUT_S: u64 = 300;

/// The default of `--plan-execution-timeout`, which pd-ctl does not send either.
const DEFAULT_PLAN_TIMEOUT_S: u64 = 60;

/// Parses the flags and the list of failed stores. Exactly one of the list and `--auto-detect` is
/// required.
fn parse_remove_failed_stores(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let mut stores = None;
    let mut auto_detect = false;
    let mut timeout_s = None;
    let mut options = RecoveryOptions::default();
    while let Some(word) = words.next() {
        let (flag, value) = match word.text.split_once('=') {
            Some((flag, value)) => (flag, Some(Word { text: value, ..word })),
            None => (word.text, None),
        };
        match flag {
            "--auto-detect" if value.is_none() => auto_detect = true,
            "--disable-paranoid-check" if value.is_none() => options.disable_paranoid_check = true,
            "--timeout" => {
                let seconds = parse_seconds(value, words, "expect-timeout")?;
                // pd-ctl does not send 300, the flag's default, so PD then uses its own default.
                timeout_s = (seconds != UNSENT_TIMEOUT_S).then_some(seconds);
            }
            "--plan-execution-timeout" => {
                let seconds = parse_seconds(value, words, "expect-plan-timeout")?;
                options.plan_timeout_s = (seconds != DEFAULT_PLAN_TIMEOUT_S).then_some(seconds);
            }
            _ if flag.starts_with('-') => {
                return Err(word.error(Problem::UnknownFlag(flag.to_owned())));
            }
            _ if stores.is_some() => {
                return Err(word.error(wrong_usage("More arguments than expected")));
            }
            _ => stores = Some(parse_failed_stores(word)?),
        }
    }
    if stores.is_none() && !auto_detect {
        return Err(words.error_at_end(wrong_usage("Failed store ids are not specified")));
    }

    let names_stores = stores.is_some();
    let stores = stores.unwrap_or_default();
    let refuse = |answer| refused_by_tool(line(&stores, auto_detect, timeout_s, options), answer);
    if options.plan_timeout_s == Some(0) {
        let answer = "plan-execution-timeout must be a positive integer number of seconds no \
                      greater than 4611686018";
        return Ok(refuse(answer));
    }
    if names_stores && auto_detect {
        let answer = "The flag `auto-detect` is set, no need to specify failed store ids";
        return Ok(refuse(answer));
    }
    ok_command(PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s, options })
}

/// Parses a flag's seconds from `value`, the part after `=`, or else from the next word.
fn parse_seconds(
    value: Option<Word<'_>>,
    words: &mut Words<'_>,
    expected_key: &'static str,
) -> Result<u64, ParseError> {
    let Some(word) = value.or_else(|| words.next()) else {
        return Err(
            words.error_at_end(Problem::Expected { what: expected_key.into(), found: None })
        );
    };
    number_up_to(MAX_SPAN_MS / SECOND, word, word.text, expected_key)
}

/// Parses a list such as `1,2,9,502`. PD keeps a set, so a store named twice counts once.
fn parse_failed_stores(word: Word<'_>) -> Result<Vec<StoreId>, ParseError> {
    let mut stores = Vec::new();
    let mut column = word.column;
    for part in word.text.split(',') {
        let part_word = Word { text: part, column, ..word };
        let store = StoreId(go_number(part_word)?);
        if !stores.contains(&store) {
            stores.push(store);
        }
        column += part.chars().count() + 1;
    }
    Ok(stores)
}

/// The text of `unsafe remove-failed-stores`.
pub(crate) fn line(
    stores: &[StoreId],
    auto_detect: bool,
    timeout_s: Option<u64>,
    options: RecoveryOptions,
) -> String {
    let mut line = "pd-ctl unsafe remove-failed-stores".to_owned();
    if !stores.is_empty() {
        line += &format!(" {}", List(stores));
    }
    if auto_detect {
        line += " --auto-detect";
    }
    if let Some(seconds) = timeout_s {
        line += &format!(" --timeout {seconds}");
    }
    if let Some(seconds) = options.plan_timeout_s {
        line += &format!(" --plan-execution-timeout {seconds}");
    }
    if options.disable_paranoid_check {
        line += " --disable-paranoid-check";
    }
    line
}
