//! `pd-ctl config set …`: the settings of PD.

use sim::command::{ReplicationMode, ReplicationOption};
use sim::ids::MINUTE;
use sim::{Halt, PdCommand, Setting};

use crate::families::pd::operands::{expect_no_more, next_argument};
use crate::grammar::menu_item::{MenuGroup::Pd, MenuItemSpec, MenuKind, offer, run};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::words::{Thousandths, Word, Words, is_number};
use crate::request::query::ConfigQuery;
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("config set max-replicas", "COUNT", "set-max-replicas", |words| {
        let count = parse_number("ReplicationConfig.max-replicas", words)?;
        finish_set(PdCommand::SetMaxReplicas(count), words)
    }),
    pd_ctl("config set location-labels", "KEY,…", "set-location-labels", |words| {
        let labels = parse_label(words)?;
        let labels = labels.split(',').filter(|key| !key.is_empty());
        finish_set(PdCommand::SetLocationLabels(labels.map(str::to_owned).collect()), words)
    }),
    pd_ctl("config set isolation-level", "KEY", "set-isolation-level", |words| {
        let level = parse_label(words)?;
        finish_set(PdCommand::SetIsolationLevel(level), words)
    }),
    pd_ctl("config set strictly-match-label", "true|false", "set-strictly-match-label", |words| {
        let is_strict = parse_bool(words)?;
        finish_set(PdCommand::Set(Setting::StrictlyMatchLabel(is_strict)), words)
    }),
    pd_ctl("config set max-store-down-time", "SPAN", "set-max-store-down-time", |words| {
        let ms = parse_span(words)?;
        finish_set(PdCommand::Set(Setting::MaxStoreDownTime(ms)), words)
    }),
    pd_ctl("config set max-merge-region-size", "MIB", "set-max-merge-region-size", |words| {
        let mib = parse_number("ScheduleConfig.max-merge-region-size", words)?;
        finish_set(PdCommand::Set(Setting::MaxMergeRegionSize(mib)), words)
    }),
    pd_ctl("config set max-merge-region-keys", "COUNT", "set-max-merge-region-keys", |words| {
        let keys = parse_number("ScheduleConfig.max-merge-region-keys", words)?;
        finish_set(PdCommand::Set(Setting::MaxMergeRegionKeys(keys)), words)
    }),
    pd_ctl("config set split-merge-interval", "SPAN", "set-split-merge-interval", |words| {
        let ms = parse_span(words)?;
        finish_set(PdCommand::Set(Setting::SplitMergeInterval(ms)), words)
    }),
    pd_ctl("config set merge-schedule-limit", "COUNT", "set-merge-schedule-limit", |words| {
        let limit = parse_number("ScheduleConfig.merge-schedule-limit", words)?;
        finish_set(PdCommand::Set(Setting::MergeScheduleLimit(limit)), words)
    }),
    pd_ctl("config set leader-schedule-limit", "COUNT", "set-leader-schedule-limit", |words| {
        let value = parse_number("ScheduleConfig.leader-schedule-limit", words)?;
        finish_set(PdCommand::Set(Setting::LeaderScheduleLimit(value)), words)
    }),
    pd_ctl("config set region-schedule-limit", "COUNT", "set-region-schedule-limit", |words| {
        let value = parse_number("ScheduleConfig.region-schedule-limit", words)?;
        finish_set(PdCommand::Set(Setting::RegionScheduleLimit(value)), words)
    }),
    pd_ctl("config set replica-schedule-limit", "COUNT", "set-replica-schedule-limit", |words| {
        let value = parse_number("ScheduleConfig.replica-schedule-limit", words)?;
        finish_set(PdCommand::Set(Setting::ReplicaScheduleLimit(value)), words)
    }),
    pd_ctl("config set hot-region-schedule-limit", "COUNT", "set-hot-region-schedule-limit",
        |words| {
        let value = parse_number("ScheduleConfig.hot-region-schedule-limit", words)?;
        finish_set(PdCommand::Set(Setting::HotRegionScheduleLimit(value)), words)
    }),
    pd_ctl("config set max-pending-peer-count", "COUNT", "set-max-pending-peer-count", |words| {
        let value = parse_number("ScheduleConfig.max-pending-peer-count", words)?;
        finish_set(PdCommand::Set(Setting::MaxPendingPeerCount(value)), words)
    }),
    pd_ctl("config set max-snapshot-count", "COUNT", "set-max-snapshot-count", |words| {
        let value = parse_number("ScheduleConfig.max-snapshot-count", words)?;
        finish_set(PdCommand::Set(Setting::MaxSnapshotCount(value)), words)
    }),
    pd_ctl("config set low-space-ratio", "RATIO", "set-low-space-ratio", |words| {
        let value = Thousandths::read(next_argument(words, USAGE)?)?;
        finish_set(PdCommand::Set(Setting::LowSpaceRatio(value)), words)
    }),
    pd_ctl("config set high-space-ratio", "RATIO", "set-high-space-ratio", |words| {
        let value = Thousandths::read(next_argument(words, USAGE)?)?;
        finish_set(PdCommand::Set(Setting::HighSpaceRatio(value)), words)
    }),
    pd_ctl("config set enable-placement-rules true", "", "set-enable-rules",
        |words| ConfigQuery::EnableRules.into_request(words)),
    pd_ctl("config set halt-scheduling", "true|false", "set-halt-scheduling", |words| {
        let halt = if parse_bool(words)? { Halt::Halted } else { Halt::Active };
        finish_set(PdCommand::SetHaltScheduling(halt), words)
    }),
    pd_ctl("config set replication-mode", "majority|dr-auto-sync [OPTION VALUE]",
        "set-replication-mode", |words| {
            let option = parse_replication_mode(words)?;
            finish_set(PdCommand::SetReplication(option), words)
        }),
];

/// Limits and merge settings are left to the console, so that the menu's repairs stay easy to find.
#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Pd], Pd, "set-max-replicas", when::always,
        |_| run(PdCommand::SetMaxReplicas(5))).edit(Slot::Count),
    offer(&[MenuKind::Pd], Pd, "set-location-labels", when::always,
        |_| run(PdCommand::SetLocationLabels(vec!["zone".to_owned()]))).edit(Slot::Key),
    offer(&[MenuKind::Pd], Pd, "set-isolation-level", when::always,
        |_| run(PdCommand::SetIsolationLevel("zone".to_owned()))).edit(Slot::Key),
    offer(&[MenuKind::Pd], Pd, "set-strictly-match-label", when::always,
        |_| run(PdCommand::Set(Setting::StrictlyMatchLabel(true)))).edit_choice(),
    offer(&[MenuKind::Pd], Pd, "set-max-store-down-time", when::always,
        |_| run(PdCommand::Set(Setting::MaxStoreDownTime(10 * MINUTE)))).edit(Slot::Span),
    offer(&[MenuKind::Pd], Pd, "menu-halt-scheduling", when::always,
        |_| run(PdCommand::SetHaltScheduling(Halt::Halted))),
    offer(&[MenuKind::Pd], Pd, "menu-resume-scheduling", when::always,
        |_| run(PdCommand::SetHaltScheduling(Halt::Active))),
    offer(&[MenuKind::Pd], Pd, "menu-dr-auto-sync", when::always,
        |_| run(PdCommand::SetReplication(ReplicationOption::LabelKey("zone".to_owned()))))
        .edit(Slot::Value),
    offer(&[MenuKind::Pd], Pd, "menu-majority", when::always,
        |_| run(PdCommand::SetReplication(ReplicationOption::Mode(ReplicationMode::Majority)))),
];

const USAGE: &str = "config set <option> <value>, set label-property <type> <key> <value>, \
                     set cluster-version <version> [flags]";

/// Returns the `config set` command as a request, or fails if an argument is left.
fn finish_set(change: PdCommand, words: &Words<'_>) -> Result<Request, ParseError> {
    expect_no_more(words, USAGE)?;
    ok_command(change)
}

/// PD's error for an invalid option or value.
pub(super) fn config_error(word: Word<'_>, why: String) -> ParseError {
    word.error(Problem::PdAnswer(format!("Failed to set config: [400] \"{why}\"")))
}

/// Parses a whole number. `field` is the Go field that PD's error names.
fn parse_number(field: &str, words: &mut Words<'_>) -> Result<u64, ParseError> {
    let value = words.peek().ok_or_else(|| unknown_option_error(words))?;
    if !is_number(value.text) {
        let json = "json: cannot unmarshal string into Go struct field";
        return Err(config_error(value, format!("{json} {field} of type uint64")));
    }
    words.quantity("expect-number")
}

/// Parses `true` or `false`. Anything else gets the error of PD's JSON decoder.
fn parse_bool(words: &mut Words<'_>) -> Result<bool, ParseError> {
    let value = next_argument(words, USAGE)?;
    value.text.parse().map_err(|_| {
        let json = "json: invalid use of ,string struct tag, trying to unmarshal";
        config_error(value, format!("{json} \\\"{}\\\" into bool", value.text))
    })
}

/// Parses a duration in milliseconds. PD rejects a number without a unit.
fn parse_span(words: &mut Words<'_>) -> Result<u64, ParseError> {
    match words.peek() {
        Some(value) if is_number(value.text) => {
            Err(config_error(value, "invalid syntax".to_owned()))
        }
        Some(_) => words.span(),
        None => Err(unknown_option_error(words)),
    }
}

/// pd-ctl's answer to `config set` with too few or too many arguments.
pub(super) fn usage_error(words: &Words<'_>) -> ParseError {
    words.error_at_end(Problem::Usage { message: None, usage: USAGE.to_owned() })
}

/// The error for `config set` with a missing, unknown or unsimulated option.
pub(crate) fn unknown_option_error(words: &Words<'_>) -> ParseError {
    let Some(option) = words.peek() else { return usage_error(words) };
    let is_real = UNSIMULATED_OPTIONS.split(' ').any(|name| name == option.text);
    if is_real {
        option.error(Problem::NotModelled("pd-ctl config show".to_owned()))
    } else {
        config_error(option, format!("config item {} not found", option.text))
    }
}

/// PD's other options for scheduling and replication.
const UNSIMULATED_OPTIONS: &str = "\
    affinity-schedule-limit enable-cross-table-merge enable-debug-metrics enable-diagnostic \
    enable-heartbeat-breakdown-metrics enable-heartbeat-concurrent-runner enable-joint-consensus \
    enable-location-replacement enable-make-up-replica enable-one-way-merge \
    enable-placement-rules-cache enable-remove-down-replica enable-remove-extra-replica \
    enable-replace-offline-replica enable-tikv-split-region enable-witness \
    hot-region-cache-hits-threshold hot-regions-reserved-days hot-regions-write-interval \
    leader-schedule-policy max-affinity-merge-region-size max-movable-hot-peer-size \
    max-store-preparing-time patrol-region-interval patrol-region-worker-count \
    region-score-formula-version scheduler-max-waiting-operator \
    slow-store-evicting-affected-store-ratio-threshold split-scatter-schedule-limit \
    store-limit-mode store-limit-version switch-witness-interval \
    tolerant-size-ratio witness-schedule-limit";

/// Parses the arguments of `config set replication-mode`: a mode, or `dr-auto-sync OPTION VALUE`.
fn parse_replication_mode(words: &mut Words<'_>) -> Result<ReplicationOption, ParseError> {
    let expected_key = "expect-replication-mode";
    let mode = words.next_word(expected_key)?;
    match mode.text {
        "majority" => return Ok(ReplicationOption::Mode(ReplicationMode::Majority)),
        "dr-auto-sync" => {}
        _ => return Err(mode.expected(expected_key)),
    }

    // Without an option, the command only switches the mode on.
    let Some(option) = words.next() else {
        return Ok(ReplicationOption::Mode(ReplicationMode::DrAutoSync));
    };
    let parse_replicas = |words: &mut Words<'_>| words.quantity("expect-dr-replicas");
    Ok(match option.text {
        "label-key" => ReplicationOption::LabelKey(parse_label(words)?),
        "primary" => ReplicationOption::Primary(parse_label(words)?),
        "dr" => ReplicationOption::Dr(parse_label(words)?),
        "primary-replicas" => ReplicationOption::PrimaryReplicas(parse_replicas(words)?),
        "dr-replicas" => ReplicationOption::DrReplicas(parse_replicas(words)?),
        "wait-store-timeout" => ReplicationOption::WaitStoreTimeout(words.span()?),
        _ => return Err(option.expected("expect-dr-option")),
    })
}

fn parse_label(words: &mut Words<'_>) -> Result<String, ParseError> {
    Ok(words.next_word("expect-label")?.text.to_owned())
}
