//! pd-ctl's queries of stores, Regions and operators. `store limit` is among them, although it can
//! also set a limit.

use sim::command::StoreLimitType;
use sim::pd::records::region_check::RegionCheck;
use sim::region::Key;
use sim::store::StoreState;
use sim::{PdCommand, RegionId, StoreId};

use crate::families::pd::operands::{expect_no_more, next_argument, number_or_message, numbers};
use crate::grammar::menu_item::{MenuGroup::Inspect, MenuItemSpec, MenuKind, offer, show};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::flags::plain_name;
use crate::read::suggest::unknown_command;
use crate::read::words::{Word, Words, is_number, number};
use crate::request::query::{Query, TopRegionsBy};
use crate::request::{Request, ok_command, ok_query, refused_by_tool};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("store", "[STORE] [--state=STATE,…]", "command-store",
        parse_store_query),
    pd_ctl("store limit", "[STORE|all] [KEY VALUE] [N] [add-peer|remove-peer]",
        "command-store-limit", parse_store_limit)
        .replies("Success! The store's limit is updated."),
    pd_ctl("store check", "up|offline|tombstone|disconnected|down", "command-store-check",
        |words| ok_query(parse_store_check(words)?)),
    pd_ctl("region", "[REGION]", "command-region", |words| ok_query(parse_region_query(words)?)),
    pd_ctl("region key", "[--format=hex] KEY", "command-region-key", |words| {
        let usage = "region key [--format=raw|encode|hex] <key> [flags]";
        if words.peek().is_some_and(|word| word.text.starts_with('-')) {
            let format = flag_value(words, "--format", "expect-flag-value")?;
            if format.text != "hex" {
                return Err(format.error(Problem::NotModelled("pd-ctl region key …".to_owned())));
            }
        }
        let word = next_argument(words, usage)?;
        expect_no_more(words, usage)?;
        ok_query(Query::RegionOfKey(parse_hex_key(word)?))
    }),
    pd_ctl("region store", "STORE", "command-region-store", |words| {
        let usage = "region store <store_id> [flags]";
        let word = next_argument(words, usage)?;
        expect_no_more(words, usage)?;
        ok_query(Query::RegionsOnStore(parse_region_store_id(word)?))
    }),
    pd_ctl("region sibling", "REGION", "command-region-sibling", |words| {
        let usage = "region sibling <region_id> [flags]";
        let word = next_argument(words, usage)?;
        expect_no_more(words, usage)?;
        let region = RegionId(number_or_message(word, "region_id should be a number")?);
        ok_query(Query::Siblings(region))
    }),
    pd_ctl("region scan", "", "command-region-scan", |words| {
        expect_no_more(words, "region scan [flags]")?;
        ok_query(Query::RegionsByKey)
    }),
    pd_ctl("region topsize", "[COUNT]", "command-region-topsize",
        |words| parse_top_regions(TopRegionsBy::Size, words)),
    pd_ctl("region topkeys", "[COUNT]", "command-region-topkeys",
        |words| parse_top_regions(TopRegionsBy::Keys, words)),
    pd_ctl("region topconfver", "[COUNT]", "command-region-topconfver",
        |words| parse_top_regions(TopRegionsBy::ConfVer, words)),
    pd_ctl("region topversion", "[COUNT]", "command-region-topversion",
        |words| parse_top_regions(TopRegionsBy::Version, words)),
    pd_ctl("region check", "miss-peer|extra-peer|down-peer|pending-peer|…", "command-region-check",
        |words| ok_query(parse_region_check(words)?)),
    pd_ctl("operator show", "[admin|leader|region]", "command-operator-show",
        |words| ok_query(parse_operator_show(words)?)),
    pd_ctl("operator check", "REGION", "command-operator-check", |words| {
        let [region] = numbers(words, "operator check [region_id] [flags]")?;
        ok_query(Query::Operator(RegionId(region)))
    }),
    pd_ctl("config show replication", "", "command-config-show", |words| {
        expect_no_more(words, "config show replication [flags]")?;
        ok_query(Query::Replication)
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store, MenuKind::Peer], Inspect, "menu-show-store", when::always,
        |ctx| show(Query::Store(ctx.store()?))),
    offer(&[MenuKind::Store], Inspect, "command-region-store", when::always,
        |ctx| show(Query::RegionsOnStore(ctx.store()?))),
    offer(&[MenuKind::Region, MenuKind::Peer], Inspect, "menu-show-region", when::always,
        |ctx| show(Query::Region(ctx.region()?))),
    offer(&[MenuKind::Region], Inspect, "command-operator-check", when::operator,
        |ctx| show(Query::Operator(ctx.region()?))),
    offer(&[MenuKind::Table], Inspect, "menu-region-of-table", when::always,
        |ctx| show(Query::RegionOfKey(Key::record_prefix(ctx.table?.id)))),
    offer(&[MenuKind::Pd], Inspect, "command-operator-show", when::always,
        |_| show(Query::Operators(None))),
    offer(&[MenuKind::Pd], Inspect, "command-scheduler-show", when::always,
        |_| show(Query::Schedulers)),
    offer(&[MenuKind::Pd], Inspect, "command-store", when::always, |_| show(Query::Stores(vec![]))),
    offer(&[MenuKind::Pd], Inspect, "menu-stores-in-state", when::always,
        |_| show(Query::Stores(vec![StoreState::Tombstone]))).edit(Slot::State),
    offer(&[MenuKind::Pd], Inspect, "command-store-check", when::always,
        |_| show(Query::StoresShown("disconnected".to_owned()))).edit_choice(),
    offer(&[MenuKind::Pd], Inspect, "command-region", when::always, |_| show(Query::Regions)),
    offer(&[MenuKind::Region], Inspect, "command-region-sibling", when::always,
        |ctx| show(Query::Siblings(ctx.region()?))),
    offer(&[MenuKind::Pd], Inspect, "command-region-scan", when::always,
        |_| show(Query::RegionsByKey)),
    offer(&[MenuKind::Pd], Inspect, "command-region-topsize", when::always,
        |_| show(Query::TopRegions(TopRegionsBy::Size, 10))).edit(Slot::Count),
    offer(&[MenuKind::Pd], Inspect, "menu-miss-peer", when::always,
        |_| show(Query::RegionsWith(RegionCheck::MissPeer))),
    offer(&[MenuKind::Pd], Inspect, "menu-down-peer", when::always,
        |_| show(Query::RegionsWith(RegionCheck::DownPeer))),
    offer(&[MenuKind::Pd], Inspect, "command-region-check", when::always,
        |_| show(Query::RegionsWith(RegionCheck::LearnerPeer))).edit_choice(),
    offer(&[MenuKind::Pd], Inspect, "command-config-show", when::always,
        |_| show(Query::Replication)),
    offer(&[MenuKind::Pd], Inspect, "command-placement-rules", when::always,
        |_| show(Query::PlacementRules(None))),
    offer(&[MenuKind::Pd], Inspect, "menu-tiflash-rules", when::always,
        |_| show(Query::PlacementRules(Some("tiflash".to_owned())))),
    offer(&[MenuKind::Pd], Inspect, "command-rule-groups", when::always,
        |_| show(Query::RuleGroups)),
    offer(&[MenuKind::Pd], Inspect, "command-replication-status", when::always,
        |_| show(Query::ReplicationStatus)),
];

/// How many regions `region topsize` shows unless told. PD: `defaultRegionLimit`.
const TOP_COUNT: u64 = 16;

/// Parses the optional count after `region topsize` and its siblings.
fn parse_top_regions(by: TopRegionsBy, words: &mut Words<'_>) -> Result<Request, ParseError> {
    let count = match words.next() {
        Some(word) => number(word, word.text, "expect-number")?,
        None => TOP_COUNT,
    };
    expect_no_more(words, "region topsize <limit> [--jq=\"<query string>\"] [flags]")?;
    ok_query(Query::TopRegions(by, count))
}

/// Parses the arguments of `store limit`, which sets a limit if a rate is given, and otherwise
/// shows the limits. pd-ctl: `storeLimitCommandFunc`.
fn parse_store_limit(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let target = words.next();

    // `all` may be followed by pairs of a label's key and value. At most two words come after
    // them: the rate and the kind of limit.
    let is_for_all = target.is_some_and(|word| word.text == "all");
    let mut labels = Vec::new();
    while is_for_all && words.rest().nth(2).is_some() {
        labels.push((
            plain_name(words.next_word("expect-label")?)?,
            plain_name(words.next_word("expect-label")?)?,
        ));
    }
    // Without a rate, the command only shows the limits.
    let (Some(target), Some(rate)) = (target, words.next()) else {
        return ok_query(Query::StoreLimits);
    };

    let per_minute = parse_limit_rate(rate)?;
    let store = match target.text {
        "all" => None,
        _ => Some(StoreId(number_or_message(target, "store_id should be a number")?)),
    };
    // Without `add-peer` or `remove-peer`, both limits are set.
    let load = words.next().map(parse_limit_type).transpose()?;
    expect_no_more(words, "store limit [all|<store_id>] <rate> [add-peer|remove-peer] [flags]")?;

    let line = || store_limit_line(store, &labels, per_minute, load);
    if per_minute == 0 {
        return Ok(refused_by_tool(line(), RATE_NOT_POSITIVE));
    }
    // pd-ctl bounds the rate only for all stores.
    if is_for_all && per_minute > MOST_PER_MINUTE {
        return Ok(refused_by_tool(line(), "rate should less than 200.000000 for all"));
    }
    ok_command(PdCommand::SetStoreLimit { store, labels, per_minute, load })
}

/// The text of a `store limit` that sets a limit.
pub(crate) fn store_limit_line(
    store: Option<StoreId>,
    labels: &[(String, String)],
    per_minute: u64,
    load: Option<StoreLimitType>,
) -> String {
    let labels: String = labels.iter().map(|(key, value)| format!(" {key} {value}")).collect();
    let target = store.map_or("all".to_owned(), |store| store.to_string());
    let load = load.map_or(String::new(), |load| format!(" {}", load.name()));
    format!("pd-ctl store limit {target}{labels} {per_minute}{load}")
}

/// Parses the rate of `store limit`, in peers a minute.
fn parse_limit_rate(word: Word<'_>) -> Result<u64, ParseError> {
    // pd-ctl takes fractions too, which the simulation does not.
    let is_fraction = word.text.split_once('.').is_some_and(|(whole, fraction)| {
        (whole.is_empty() || is_number(whole)) && fraction.parse::<u64>().is_ok_and(|n| n > 0)
    });
    match word.text.parse::<u64>() {
        Ok(rate) => Ok(rate),
        Err(_) if is_fraction => Err(word.expected("expect-whole-rate")),
        Err(_) => Err(word.error(Problem::PdCtl(RATE_NOT_POSITIVE))),
    }
}

/// Parses `add-peer` or `remove-peer`.
fn parse_limit_type(word: Word<'_>) -> Result<StoreLimitType, ParseError> {
    let known = StoreLimitType::ALL.into_iter().find(|limit| limit.name() == word.text);
    known.ok_or_else(|| word.expected("expect-limit-kind"))
}

/// pd-ctl: `maxStoreLimit`.
const MOST_PER_MINUTE: u64 = 200;

const RATE_NOT_POSITIVE: &str = "rate should be a number that > 0.";

/// Parses the arguments of `store`: nothing, `--state` or an ID.
fn parse_store_query(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let Some(word) = words.peek() else {
        return ok_query(Query::Stores(Vec::new()));
    };
    if word.text.starts_with('-') {
        return parse_store_states(words);
    }
    words.next();
    let message = "store_id should be a number";
    if is_number(word.text) {
        expect_no_more(words, "store [command] [flags]")?;
        return ok_query(Query::Store(StoreId(number_or_message(word, message)?)));
    }
    Err(word.error(Problem::PdCtl(message)))
}

/// Parses `--state=Up,Offline`, after `store`.
fn parse_store_states(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let value = flag_value(words, "--state", "expect-states")?;
    let unknown_state = |name: &str| format!("Unknown state: {name}");
    let mut states = Vec::new();
    let mut first_refused = None;
    let mut column = value.column;
    for part in value.text.split(',') {
        match StoreState::ALL.into_iter().find(|state| state.name() == part) {
            // PD returns the stores in any of the states, so a repeated state adds nothing.
            Some(state) if states.contains(&state) => {}
            Some(state) => states.push(state),
            // PD shows these two as `state_name`, so they are no misspelling.
            None if ["Disconnected", "Down"].contains(&part) => {
                first_refused = first_refused.or(Some(part));
            }
            None => {
                let word = Word { text: part, column, ..value };
                return Err(word.error(Problem::PdAnswer(unknown_state(part))));
            }
        }
        column += part.chars().count() + 1;
    }
    expect_no_more(words, "store [command] [flags]")?;

    if let Some(name) = first_refused {
        let line = format!("pd-ctl store --state={}", value.text);
        return Ok(refused_by_tool(line, &unknown_state(name)));
    }
    ok_query(Query::Stores(states))
}

/// `disconnected`, after `store check`.
fn parse_store_check(words: &mut Words<'_>) -> Result<Query, ParseError> {
    let usage = "store check [up|offline|tombstone|disconnected|down] [flags]";
    let word = next_argument(words, usage)?;
    expect_no_more(words, usage)?;
    Ok(Query::StoresShown(word.text.to_ascii_lowercase()))
}

/// Parses the argument of `region`: nothing, or an id.
fn parse_region_query(words: &mut Words<'_>) -> Result<Query, ParseError> {
    let Some(word) = words.next() else {
        return Ok(Query::Regions);
    };
    let region = RegionId(number_or_message(word, "region_id should be a number")?);
    expect_no_more(words, "region <region_id> [flags]")?;
    Ok(Query::Region(region))
}

/// Parses the kind of problem after `region check`, such as `miss-peer`.
fn parse_region_check(words: &mut Words<'_>) -> Result<Query, ParseError> {
    let usage = "region check [miss-peer|extra-peer|down-peer|learner-peer|pending-peer|\
                 offline-peer|empty-region] [flags]";
    let word = next_argument(words, usage)?;
    expect_no_more(words, usage)?;
    let known = RegionCheck::ALL.into_iter().find(|check| check.name() == word.text);
    let names = RegionCheck::ALL.map(RegionCheck::name);
    let unknown = || unknown_command(word, "pd-ctl region check", &names);
    known.map(Query::RegionsWith).ok_or_else(unknown)
}

/// Parses the arguments of `operator show`.
fn parse_operator_show(words: &mut Words<'_>) -> Result<Query, ParseError> {
    let Some(word) = words.next() else {
        return Ok(Query::Operators(None));
    };
    expect_no_more(words, "operator show [kind] [flags]")?;
    Ok(Query::Operators(Some(word.text.to_owned())))
}

/// Parses the flag `name`, the only one allowed here, and returns its value: `--name=value` or
/// `--name value`.
fn flag_value<'a>(
    words: &mut Words<'a>,
    name: &str,
    expected_key: &'static str,
) -> Result<Word<'a>, ParseError> {
    let word = words.next_word(expected_key)?;
    let (flag, value) = match word.text.split_once('=') {
        Some((flag, value)) => {
            let column = word.column + flag.chars().count() + 1;
            (flag, Word { text: value, column, ..word })
        }
        None if word.text == name => (word.text, words.next_word(expected_key)?),
        // Any other word is refused below, and must not consume a value.
        None => (word.text, word),
    };
    let value = value.unquoted();
    if flag == name {
        if value.text.is_empty() {
            return Err(value.error(Problem::Expected { what: expected_key.into(), found: None }));
        }
        Ok(value)
    } else if flag.starts_with('-') {
        Err(word.error(Problem::UnknownFlag(flag.to_owned())))
    } else {
        Err(word.expected(expected_key))
    }
}

/// Parses the ID of `region store`. pd-ctl passes it on unchecked, so the error is PD's, from Go's
/// `strconv.Atoi`.
fn parse_region_store_id(word: Word<'_>) -> Result<StoreId, ParseError> {
    let reason = match word.text.parse() {
        _ if !is_number(word.text) => "invalid syntax",
        Ok(id) => return Ok(StoreId(id)),
        Err(_) => "value out of range",
    };
    Err(word.error(Problem::PdAnswer(format!(
        "Failed to get regions with the given storeID: [400] \"strconv.Atoi: parsing \
         \\\"{}\\\": {reason}\"",
        word.text
    ))))
}

/// Parses an encoded key in hexadecimal, with the errors of Go's `encoding/hex`.
fn parse_hex_key(word: Word<'_>) -> Result<Key, ParseError> {
    let error = |why: String| word.error(Problem::PdAnswer(format!("Error:  encoding/hex: {why}")));
    if let Some(invalid) = word.text.chars().find(|c| !c.is_ascii_hexdigit()) {
        return Err(error(format!("invalid byte: U+{:04X} '{invalid}'", u32::from(invalid))));
    }
    if !word.text.len().is_multiple_of(2) {
        return Err(error("odd length hex string".to_owned()));
    }
    Ok(Key::from_hex(word.text).expect("an even number of digits"))
}
