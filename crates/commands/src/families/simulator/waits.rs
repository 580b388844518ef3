//! Parses the `wait` command and its conditions.

use sim::ids::MINUTE;
use sim::monitor::AlertRule;
use sim::store::StoreState;

use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, until};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::read::error::ParseError;
use crate::read::words::{Words, table_name};
use crate::request::Request;
use crate::request::measure::{Bound, ClusterMeasure};
use crate::request::wait::{Condition, DEFAULT_LIMIT_MS, Wait};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("wait", "SPAN", "command-wait", parse_wait),
    other("wait", "until recovery finished [for at most SPAN]", "wait-recovery-finished",
        parse_wait),
    other("wait", "until recovery failed [for at most SPAN]", "wait-recovery-failed", parse_wait),
    other("wait", "until available TABLE [for at most SPAN]", "wait-available", parse_wait),
    other("wait", "until no learners TABLE [for at most SPAN]", "wait-no-learners", parse_wait),
    other("wait", "until healthy TABLE [for at most SPAN]", "wait-healthy", parse_wait),
    other("wait", "until disconnected STORE,… [for at most SPAN]", "wait-disconnected", parse_wait),
    other("wait", "until all regions led [for at most SPAN]", "wait-led", parse_wait),
    other("wait", "until store STORE is STATE [for at most SPAN]", "wait-store-state", parse_wait),
    other("wait", "until STORE blacklists STORE [for at most SPAN]", "wait-blacklisted",
        parse_wait),
    other("wait", "until dead peers at least N [for at most SPAN]", "wait-dead-peers", parse_wait),
    other("wait", "until failed resolves at least N [for at most SPAN]", "wait-resolves",
        parse_wait),
    other("wait", "until orphaned resolve loops at least N [for at most SPAN]", "wait-loops",
        parse_wait),
    other("wait", "until running STORE,… [for at most SPAN]", "wait-running", parse_wait),
    other("wait", "until down STORE,… [for at most SPAN]", "wait-down", parse_wait),
    other("wait", "until writable TABLE [for at most SPAN]", "wait-writable", parse_wait),
    other("wait", "until split brain [for at most SPAN]", "wait-split-brain", parse_wait),
    other("wait", "until tiup finished [for at most SPAN]", "wait-tiup", parse_wait),
    other("wait", "until pd has leader [for at most SPAN]", "wait-pd-leader", parse_wait),
    other("wait", "until alert NAME [for at most SPAN]", "wait-alert", parse_wait),
    other("wait", "until pd member MEMBER,… runs [for at most SPAN]", "wait-pd-member", parse_wait),
    other("wait", "until pd members at least|most N [for at most SPAN]", "wait-pd-members",
        parse_wait),
    other("wait", "until errors 9001|9002|9005|1105 at least|most N [for at most SPAN]",
        "wait-errors", parse_wait),
    other("wait", "until leaders on STORE at least|most N [for at most SPAN]",
        "wait-leaders", parse_wait),
    other("wait", "until regions on STORE at least|most N [for at most SPAN]",
        "wait-regions", parse_wait),
    other("wait", "until progress TABLE at least|most N [for at most SPAN]", "wait-progress",
        parse_wait),
    other("wait", "until tiflash replicas TABLE at least|most N [for at most SPAN]",
        "wait-tiflash-replicas", parse_wait),
    other("wait", "until slow leaders at least|most N [for at most SPAN]",
        "wait-slow-leaders", parse_wait),
    other("wait", "until disk of STORE at least|most N [for at most SPAN]", "wait-disk",
        parse_wait),
    other("wait", "until failed writes at least|most N [for at most SPAN]",
        "wait-failed-writes", parse_wait),
    other("wait", "until lost writes at least|most N [for at most SPAN]", "wait-lost-writes",
        parse_wait),
    other("wait", "until replicas TABLE at least|most N [for at most SPAN]", "wait-replicas",
        parse_wait),
    other("wait", "until zones TABLE at least|most N [for at most SPAN]", "wait-zones", parse_wait),
    other("wait", "until starts of STORE at least|most N [for at most SPAN]", "wait-starts",
        parse_wait),
    other("wait", "until operators at least|most N [for at most SPAN]", "wait-operators",
        parse_wait),
    other("wait", "until evicted stores at least|most N [for at most SPAN]", "wait-evicted",
        parse_wait),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Cluster], MenuGroup::Wait, "command-wait", when::always,
        |_| Some(Request::Wait(Wait::For(MINUTE)))).edit(Slot::Span),
    offer(&[MenuKind::Pd], MenuGroup::Wait, "wait-recovery-finished", when::always,
        |_| until(Condition::RecoveryFinished)),
    offer(&[MenuKind::Pd], MenuGroup::Wait, "wait-recovery-failed", when::always,
        |_| until(Condition::RecoveryFailed)),
    offer(&[MenuKind::Table], MenuGroup::Wait, "wait-available", when::replica,
        |ctx| until(Condition::Available(ctx.table()?))),
    offer(&[MenuKind::Table], MenuGroup::Wait, "wait-no-learners", when::always,
        |ctx| until(Condition::NoLearners(ctx.table()?))),
    offer(&[MenuKind::Table], MenuGroup::Wait, "wait-healthy", when::always,
        |ctx| until(Condition::Healthy(ctx.table()?))),
    offer(&[MenuKind::Store], MenuGroup::Wait, "wait-disconnected", when::known,
        |ctx| until(Condition::Disconnected(vec![ctx.store()?]))),
    offer(&[MenuKind::Store], MenuGroup::Wait, "wait-store-state", when::known, |ctx| {
        until(Condition::StoreIs { store: ctx.store()?, state: Some(StoreState::Tombstone) })
    }).edit(Slot::State),
    offer(&[MenuKind::Store], MenuGroup::Wait, "wait-blacklisted", when::always,
        |ctx| until(Condition::Blacklisted { by: ctx.other_store()?, store: ctx.store()? }))
        .edit(Slot::Store),
    offer(&[MenuKind::Cluster], MenuGroup::Wait, "wait-tiup", when::always,
        |_| until(Condition::TiupFinished)),
    offer(&[MenuKind::Cluster], MenuGroup::Wait, "wait-led", when::always,
        |_| until(Condition::AllLed)),
    offer(&[MenuKind::Cluster], MenuGroup::Wait, "wait-dead-peers", when::always,
        |_| until(Condition::DeadPeers { at_least: 1 })).edit(Slot::Number),
    offer(&[MenuKind::Cluster], MenuGroup::Wait, "wait-resolves", when::always,
        |_| until(Condition::FailedResolves { at_least: 100 })).edit(Slot::Number),
    offer(&[MenuKind::Cluster], MenuGroup::Wait, "wait-loops", when::always,
        |_| until(Condition::OrphanedResolveLoops { at_least: 1 })).edit(Slot::Number),
];

/// Parses the arguments of `wait`: a duration, or `until CONDITION [for at most SPAN]`.
fn parse_wait(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let expected_key = "expect-wait";
    if words.is_empty() {
        return Err(words.expected(expected_key));
    }
    if !words.skip("until") {
        let looks_like_a_span =
            words.peek().is_some_and(|word| word.text.starts_with(|c: char| c.is_ascii_digit()));
        if !looks_like_a_span {
            return Err(words.expected(expected_key));
        }
        let ms = words.span()?;
        words.expect_end()?;
        return Ok(Request::Wait(Wait::For(ms)));
    }

    let condition = parse_condition(words)?;
    let at_most_ms = if words.skip("for") {
        words.expect_keywords("at most", "for at most 10m")?;
        words.span()?
    } else {
        DEFAULT_LIMIT_MS
    };
    words.expect_end()?;
    Ok(Request::Wait(Wait::Until { condition, at_most_ms }))
}

const TABLE: &str = "expect-table";
const STATE: &str = "expect-state";

/// Reads a condition from its first word on.
///
/// # Errors
/// Where the line goes wrong and what would be right.
pub fn parse_condition(words: &mut Words<'_>) -> Result<Condition, ParseError> {
    let expected_key = "expect-condition";
    // Only `STORE blacklists STORE` begins with a number.
    if words.peek().is_some_and(|word| word.text.starts_with(|c: char| c.is_ascii_digit())) {
        return parse_blacklisted(words);
    }
    let word = words.next_word(expected_key)?;
    match word.text {
        "recovery" => parse_recovery_end(words),
        "available" => Ok(Condition::Available(table_name(words.next_word(TABLE)?)?)),
        "no" => {
            words.expect_keywords("learners", "no learners tpcc.stock")?;
            Ok(Condition::NoLearners(table_name(words.next_word(TABLE)?)?))
        }
        "healthy" => Ok(Condition::Healthy(table_name(words.next_word(TABLE)?)?)),
        "disconnected" => Ok(Condition::Disconnected(words.stores()?)),
        "all" => {
            words.expect_keywords("regions led", "all regions led")?;
            Ok(Condition::AllLed)
        }
        "store" => parse_store_state(words),
        "dead" => {
            words.expect_keywords("peers", "dead peers at least 1")?;
            Ok(Condition::DeadPeers { at_least: parse_at_least(words)? })
        }
        "running" => Ok(Condition::Running(words.stores()?)),
        "down" => Ok(Condition::Down(words.stores()?)),
        "writable" => Ok(Condition::Writable(table_name(words.next_word(TABLE)?)?)),
        "split" => words.expect_keywords("brain", "split brain").map(|()| Condition::SplitBrain),
        "tiup" => {
            words.expect_keywords("finished", "tiup finished").map(|()| Condition::TiupFinished)
        }
        "pd" if words.skip("members") => parse_bounded(ClusterMeasure::PdMembers, words),
        "pd" if words.skip("member") => {
            let members = words.pd_members()?;
            words
                .expect_keywords("runs", "pd member 2 runs")
                .map(|()| Condition::PdMembersRun(members))
        }
        "pd" => {
            words.expect_keywords("has leader", "pd has leader").map(|()| Condition::PdHasLeader)
        }
        "alert" => parse_alert(words),
        "errors" => parse_bounded(ClusterMeasure::Errors(parse_error_code(words)?), words),
        "replicas" => {
            parse_bounded(ClusterMeasure::Replicas(table_name(words.next_word(TABLE)?)?), words)
        }
        "zones" => {
            parse_bounded(ClusterMeasure::Zones(table_name(words.next_word(TABLE)?)?), words)
        }
        "starts" => {
            words.expect_keywords("of", "starts of 1 at least 1")?;
            parse_bounded(ClusterMeasure::Starts(words.store()?), words)
        }
        "operators" => parse_bounded(ClusterMeasure::Operators, words),
        "evicted" => {
            words.expect_keywords("stores", "evicted stores at most 0")?;
            parse_bounded(ClusterMeasure::EvictedStores, words)
        }
        "leaders" => {
            words.expect_keywords("on", "leaders on 1 at most 0")?;
            parse_bounded(ClusterMeasure::Leaders(words.store()?), words)
        }
        "regions" => {
            words.expect_keywords("on", "regions on 1 at most 0")?;
            parse_bounded(ClusterMeasure::Regions(words.store()?), words)
        }
        "disk" => {
            words.expect_keywords("of", "disk of 1 at most 80")?;
            parse_bounded(ClusterMeasure::Disk(words.store()?), words)
        }
        "progress" => {
            parse_bounded(ClusterMeasure::Progress(table_name(words.next_word(TABLE)?)?), words)
        }
        "tiflash" => {
            words.expect_keywords("replicas", "tiflash replicas tpcc.stock at least 2")?;
            parse_bounded(
                ClusterMeasure::TiflashReplicas(table_name(words.next_word(TABLE)?)?),
                words,
            )
        }
        "slow" => {
            words.expect_keywords("leaders", "slow leaders at most 0")?;
            parse_bounded(ClusterMeasure::SlowLeaders, words)
        }
        "lost" => {
            words.expect_keywords("writes", "lost writes at least 1")?;
            parse_bounded(ClusterMeasure::LostWrites, words)
        }
        "failed" if words.skip("writes") => parse_bounded(ClusterMeasure::FailedWrites, words),
        "failed" => {
            words.expect_keywords("resolves", "failed resolves at least 100")?;
            Ok(Condition::FailedResolves { at_least: parse_at_least(words)? })
        }
        "orphaned" => {
            words.expect_keywords("resolve loops", "orphaned resolve loops at least 1")?;
            Ok(Condition::OrphanedResolveLoops { at_least: parse_at_least(words)? })
        }
        _ => Err(word.expected(expected_key)),
    }
}

/// Parses the bound after a measure, such as `at least 3`.
fn parse_bounded(measure: ClusterMeasure, words: &mut Words<'_>) -> Result<Condition, ParseError> {
    Ok(Condition::Within(measure, Bound::parse(words)?))
}

fn parse_alert(words: &mut Words<'_>) -> Result<Condition, ParseError> {
    let word = words.next_word("expect-alert")?;
    let rule = AlertRule::ALL.iter().find(|rule| rule.name() == word.text);
    Ok(Condition::Alert(*rule.ok_or_else(|| word.expected("expect-alert"))?))
}

/// Parses the code of an error that clients can get from TiDB.
fn parse_error_code(words: &mut Words<'_>) -> Result<u64, ParseError> {
    let word = words.next_word("expect-error-code")?;
    let code =
        [9001, 9002, 9005, 1105].into_iter().find(|code: &u64| code.to_string() == word.text);
    code.ok_or_else(|| word.expected("expect-error-code"))
}

/// Parses `finished` or `failed`, after `recovery`.
fn parse_recovery_end(words: &mut Words<'_>) -> Result<Condition, ParseError> {
    let expected_key = "expect-recovery-end";
    let word = words.next_word(expected_key)?;
    match word.text {
        "finished" => Ok(Condition::RecoveryFinished),
        "failed" => Ok(Condition::RecoveryFailed),
        _ => Err(word.expected(expected_key)),
    }
}

/// Parses `STORE is STATE`. The state `unknown` means that PD has no record of the store.
fn parse_store_state(words: &mut Words<'_>) -> Result<Condition, ParseError> {
    let store = words.store()?;
    words.expect_keywords("is", "store 502 is Tombstone")?;
    let word = words.next_word(STATE)?;
    let state = StoreState::ALL.into_iter().find(|state| state.name() == word.text);
    if state.is_none() && word.text != "unknown" {
        return Err(word.expected(STATE));
    }
    Ok(Condition::StoreIs { store, state })
}

fn parse_blacklisted(words: &mut Words<'_>) -> Result<Condition, ParseError> {
    let by = words.store()?;
    words.expect_keywords("blacklists", "5 blacklists 502")?;
    Ok(Condition::Blacklisted { by, store: words.store()? })
}

fn parse_at_least(words: &mut Words<'_>) -> Result<u64, ParseError> {
    words.expect_keywords("at least", "at least 100")?;
    words.count("expect-number")
}
