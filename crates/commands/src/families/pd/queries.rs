//! [`Query`]: the requests that read the cluster and change nothing. This module parses most of
//! pd-ctl's queries, and prints all. SQL is parsed in `tables`.

use sim::clients::ReadFrom;
use sim::command::StoreLimitType;
use sim::host::HostSelector;
use sim::pd::region_check::RegionCheck;
use sim::region::Key;
use sim::store::StoreState;
use sim::tiup::NodeSelector;
use sim::{PdCommand, RegionId, StoreId};

use crate::curl::STATUS_URL;
use crate::error::{ParseError, Problem};
use crate::flags::plain_name;
use crate::menu::{MenuGroup::Inspect, MenuItemSpec, MenuKind, offer, show, when};
use crate::pattern::Slot;
use crate::pd::{expect_no_more, is_number, next_argument, number_or_message, numbers};
use crate::request::{Request, refused_by_tool};
use crate::select::Select;
use crate::syntax::{Syntax, other, pd_ctl, unknown_command};
use crate::tikv_ctl::{self, TikvCtlTarget};
use crate::words::{Word, Words, hex, number, table_name};
use crate::{ConfigQuery, HostQuery, LineFilter, MemberQuery, help, host, jq, tables, tiup};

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
    other("alerts", "", "command-alerts", |words| {
        words.expect_end()?;
        ok_query(Query::Alerts)
    }),
    other("metrics pd", "", "command-metrics-pd", |words| {
        words.expect_end()?;
        ok_query(Query::PdMetrics)
    }),
    other("metrics", "[store STORE]", "command-metrics", |words| {
        let mut store = None;
        if !words.is_empty() {
            words.expect_word("store", "expect-metrics")?;
            store = Some(words.store()?);
        }
        words.expect_end()?;
        ok_query(Query::Metrics(store))
    }),
    other("precheck", "TABLE", "command-precheck", |words| {
        let table = table_name(words.next_word("expect-table")?)?;
        words.expect_end()?;
        ok_query(Query::Precheck(table))
    }),
    other("help", "[TEXT…]", "command-help", |words| help::parse_topic(words)),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store, MenuKind::Peer], Inspect, "menu-show-store", when::always,
        |ctx| show(Query::Store(ctx.store()?))),
    offer(&[MenuKind::Store], Inspect, "command-region-store", when::always,
        |ctx| show(Query::RegionsOnStore(ctx.store()?))),
    offer(&[MenuKind::Store], Inspect, "menu-metrics-store", when::running,
        |ctx| show(Query::Metrics(ctx.store()))),
    offer(&[MenuKind::Region, MenuKind::Peer], Inspect, "menu-show-region", when::always,
        |ctx| show(Query::Region(ctx.region()?))),
    offer(&[MenuKind::Region], Inspect, "command-operator-check", when::operator,
        |ctx| show(Query::Operator(ctx.region()?))),
    offer(&[MenuKind::Table], Inspect, "command-precheck", when::always,
        |ctx| show(Query::Precheck(ctx.table()?))),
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
    offer(&[MenuKind::Pd], Inspect, "command-store-limit", when::always,
        |_| show(Query::StoreLimits)),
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
    offer(&[MenuKind::Pd], Inspect, "command-metrics-pd", when::always, |_| show(Query::PdMetrics)),
    offer(&[MenuKind::Cluster], Inspect, "command-alerts", when::always, |_| show(Query::Alerts)),
    offer(&[MenuKind::Cluster], Inspect, "command-metrics", when::always,
        |_| show(Query::Metrics(None))),
    offer(&[MenuKind::Cluster], Inspect, "command-help", when::always, |_| show(Query::Help)),
];

/// A read-only request. Another crate computes the answer, in the real tool's format.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Query {
    /// `pd-ctl store [--state=…]`: the stores in these states; those that are Up or Offline where
    /// none is named.
    Stores(Vec<StoreState>),
    /// `pd-ctl store check disconnected`: the stores that PD shows by this name, which may be none
    /// that it knows.
    StoresShown(String),
    /// `pd-ctl store 502`: one store.
    Store(StoreId),
    /// `pd-ctl region`: every region in PD's cache.
    Regions,
    /// `pd-ctl region 52973`: one region as PD's cache has it.
    Region(RegionId),
    /// `pd-ctl region key 7480…`: the region that holds an encoded key.
    RegionOfKey(Key),
    /// `pd-ctl region store 502`: the regions with a member on a store.
    RegionsOnStore(StoreId),
    /// `pd-ctl region check miss-peer`: the regions with which something is the matter.
    RegionsWith(RegionCheck),
    /// `pd-ctl region sibling 52973`: the regions before and after it.
    Siblings(RegionId),
    /// `pd-ctl region scan`: every region in PD's cache, by their keys.
    RegionsByKey,
    /// `pd-ctl region topsize 10`: so many regions with the most of something.
    TopRegions(TopRegionsBy, u64),
    /// `pd-ctl store limit`: how many peers a minute PD adds to and removes from each store.
    StoreLimits,
    /// `pd-ctl … --jq='.count'`: what jq makes of an answer in JSON.
    Jq {
        /// The question.
        query: Box<Query>,
        /// jq's filter.
        filter: String,
    },
    /// `pd-ctl operator show [admin]`: every operator under way, or those of a kind.
    Operators(Option<String>),
    /// `pd-ctl operator check 52973`: the operator of one region.
    Operator(RegionId),
    /// `pd-ctl unsafe remove-failed-stores show`: the stages of unsafe recovery so far.
    Recovery,
    /// `pd-ctl config show replication`: how many replicas there are to be.
    Replication,
    /// `pd-ctl config placement-rules show [--group=tiflash]`: the placement rules.
    PlacementRules(Option<String>),
    /// `pd-ctl config placement-rules show --region=52973`: those that apply to a region.
    RulesOfRegion(RegionId),
    /// `pd-ctl scheduler show`.
    Schedulers,
    /// `pd-ctl config placement-rules rule-group show`: the groups of placement rules.
    RuleGroups,
    /// `SELECT … FROM information_schema.…`: the tables on stores, regions and replicas.
    Select(Select),
    /// `SHOW TABLE tpcc.stock REGIONS`: the regions of a table.
    TableRegions {
        table: String,
        /// `\G`: a line a column.
        vertical: bool,
    },
    /// `tiup cluster display`: every node and its state.
    Nodes(NodeSelector),
    /// `tiup cluster audit`: the output of TiUP's latest command.
    TiupOutput,
    /// PD's own members.
    Members(MemberQuery),
    /// `ssh tikv-3 df -h`: a look at a host.
    Host(HostSelector, HostQuery),
    /// `cat scale-out.yml`: a simulated file.
    File(String),
    /// PD's configuration.
    Config(ConfigQuery),
    /// `… | grep Down | wc -l`: the lines of an answer, after each filter in turn.
    Piped(Box<Query>, Vec<LineFilter>),
    /// `tikv-ctl … raft region …`: what lies on a store's disk.
    RaftRegion {
        at: TikvCtlTarget,
        /// The region; all where none is named.
        region: Option<RegionId>,
    },
    /// `SELECT COUNT(*) FROM tpcc.stock`: the rows that clients have inserted.
    CountRows {
        table: String,
        /// `/*+ READ_FROM_STORAGE(TIFLASH[stock]) */`, or none.
        from: ReadFrom,
    },
    /// `precheck tpcc.stock`: what speaks against changing a table's replicas now.
    Precheck(String),
    /// `alerts`: the alerts that fire, and those that are pending.
    Alerts,
    /// `metrics pd`: the gauges that PD exports about regions and stores.
    PdMetrics,
    /// `faults`: what people have done to networks and machines and not undone.
    Faults,
    /// `curl http://pd:2379/pd/api/v1/replication_mode/status`: DR Auto-Sync, for which pd-ctl has
    /// no command.
    ReplicationStatus,
    /// `metrics store 5`: what the store's process counts of its resolves and dropped messages;
    /// `metrics`: of every store that runs.
    Metrics(Option<StoreId>),
    /// `help`: an overview of what can be typed.
    Help,
    /// `help store`, `pd-ctl store --help`: the commands with these words.
    HelpOn(String),
}

impl Query {
    /// The jq filter, and the line filters that follow it. The caller applies them, because jq is
    /// not part of the simulation.
    pub fn jq(&self) -> Option<(&str, &[LineFilter])> {
        if let Query::Piped(query, filters) = self {
            return query.jq().map(|(filter, _)| (filter, filters.as_slice()));
        }
        let Query::Jq { filter, .. } = self else { return None };
        Some((filter, &[]))
    }

    /// The question whose answer is filtered, or else this one.
    pub(crate) fn source_mut(&mut self) -> &mut Query {
        if let Query::Jq { query, .. } | Query::Piped(query, _) = self {
            return query.source_mut();
        }
        self
    }

    /// Whether PD answers the query, and not TiDB, a host or the simulator.
    pub fn asks_pd(&self) -> bool {
        match self {
            Query::Stores(_)
            | Query::StoresShown(_)
            | Query::Store(_)
            | Query::Regions
            | Query::Region(_)
            | Query::RegionOfKey(_)
            | Query::RegionsOnStore(_)
            | Query::RegionsWith(_)
            | Query::Siblings(_)
            | Query::RegionsByKey
            | Query::TopRegions(..)
            | Query::StoreLimits
            | Query::Operators(_)
            | Query::Operator(_)
            | Query::Recovery
            | Query::Replication
            | Query::PlacementRules(_)
            | Query::RulesOfRegion(_)
            | Query::RuleGroups
            | Query::Config(_)
            | Query::Schedulers
            | Query::PdMetrics
            | Query::ReplicationStatus => true,
            Query::Jq { query, .. } | Query::Piped(query, _) => query.asks_pd(),
            Query::Select(_)
            | Query::TableRegions { .. }
            | Query::Nodes(_)
            | Query::Members(_)
            | Query::TiupOutput
            | Query::Host(..)
            | Query::File(_)
            | Query::RaftRegion { .. }
            | Query::CountRows { .. }
            | Query::Precheck(_)
            | Query::Faults
            | Query::Alerts
            | Query::Metrics(_)
            | Query::Help
            | Query::HelpOn(_) => false,
        }
    }
}

/// Prints a query as it is typed.
pub(crate) fn line(query: &Query) -> String {
    match query {
        Query::Stores(states) if states.is_empty() => "pd-ctl store".to_owned(),
        Query::Stores(states) => {
            let names: Vec<&str> = states.iter().map(|state| state.name()).collect();
            format!("pd-ctl store --state={}", names.join(","))
        }
        Query::StoresShown(status) => format!("pd-ctl store check {status}"),
        Query::Store(store) => format!("pd-ctl store {store}"),
        Query::Regions => "pd-ctl region".to_owned(),
        Query::Region(region) => format!("pd-ctl region {region}"),
        Query::RegionOfKey(key) => format!("pd-ctl region key {key}"),
        Query::RegionsOnStore(store) => format!("pd-ctl region store {store}"),
        Query::RegionsWith(check) => format!("pd-ctl region check {}", check.name()),
        Query::Operators(None) => "pd-ctl operator show".to_owned(),
        Query::Operators(Some(kind)) => format!("pd-ctl operator show {kind}"),
        Query::Operator(region) => format!("pd-ctl operator check {region}"),
        Query::Recovery => "pd-ctl unsafe remove-failed-stores show".to_owned(),
        Query::Replication => "pd-ctl config show replication".to_owned(),
        Query::PlacementRules(None) => "pd-ctl config placement-rules show".to_owned(),
        Query::PlacementRules(Some(group)) => {
            format!("pd-ctl config placement-rules show --group={group}")
        }
        Query::RulesOfRegion(region) => {
            format!("pd-ctl config placement-rules show --region={region}")
        }
        Query::RuleGroups => "pd-ctl config placement-rules rule-group show".to_owned(),
        Query::Schedulers => "pd-ctl scheduler show".to_owned(),
        Query::ReplicationStatus => format!("curl {STATUS_URL}"),
        Query::Siblings(region) => format!("pd-ctl region sibling {region}"),
        Query::RegionsByKey => "pd-ctl region scan".to_owned(),
        Query::TopRegions(top, count) => format!("pd-ctl region {} {count}", top.name()),
        Query::StoreLimits => "pd-ctl store limit".to_owned(),
        Query::Jq { query, filter } => jq::line(query, filter),
        Query::Select(select) => select.to_string(),
        Query::TableRegions { table, vertical } => {
            format!("SHOW TABLE {table} REGIONS{}", if *vertical { "\\G" } else { ";" })
        }
        Query::Nodes(nodes) => format!("tiup cluster display{}", tiup::node_flags(nodes)),
        Query::TiupOutput => "tiup cluster audit".to_owned(),
        Query::Host(hosts, query) => host::line(hosts, &query.text()),
        Query::File(name) => format!("cat {name}"),
        Query::Config(query) => query.line(),
        Query::Members(query) => query.line().to_owned(),
        Query::Piped(query, filters) => {
            filters.iter().fold(line(query), |line, filter| format!("{line} | {filter}"))
        }
        Query::RaftRegion { at, region } => tikv_ctl::raft_region_line(at, *region),
        Query::CountRows { table, from } => tables::count_rows(table, *from),
        Query::Precheck(table) => format!("precheck {table}"),
        Query::Faults => "faults".to_owned(),
        Query::Alerts => "alerts".to_owned(),
        Query::PdMetrics => "metrics pd".to_owned(),
        Query::Metrics(None) => "metrics".to_owned(),
        Query::Metrics(Some(store)) => format!("metrics store {store}"),
        Query::Help => "help".to_owned(),
        Query::HelpOn(topic) => format!("help {topic}"),
    }
}

/// The quantity by which `region top…` ranks Regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TopRegionsBy {
    /// Mebibytes.
    Size,
    Keys,
    /// Changes of its members.
    ConfVer,
    /// Splits and merges.
    Version,
}

impl TopRegionsBy {
    /// pd-ctl's word.
    pub fn name(self) -> &'static str {
        match self {
            TopRegionsBy::Size => "topsize",
            TopRegionsBy::Keys => "topkeys",
            TopRegionsBy::ConfVer => "topconfver",
            TopRegionsBy::Version => "topversion",
        }
    }
}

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

    let request =
        Request::Command(PdCommand::SetStoreLimit { store, labels, per_minute, load }.into());
    if per_minute == 0 {
        return Ok(refused_by_tool(request.to_string(), RATE_NOT_POSITIVE));
    }
    // pd-ctl bounds the rate only for all stores.
    if is_for_all && per_minute > MOST_PER_MINUTE {
        return Ok(refused_by_tool(
            request.to_string(),
            "rate should less than 200.000000 for all",
        ));
    }
    Ok(request)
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

fn ok_query(query: Query) -> Result<Request, ParseError> {
    Ok(Request::Query(query))
}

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
    Ok(hex(word.text).expect("an even number of digits"))
}
