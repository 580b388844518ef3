//! `tikv-ctl`: what lies on a store's disk, and the recovery of a stopped cluster by hand.
//!
//! The real tool is given the store's directory, on the machine itself. Here the directory of store
//! 5 is `/tikv/5/data`, as `tiup cluster display` shows; any path that has the id in it will do.
//! For another path, the cluster finds the store.

use sim::command::{MachineCommand, RemoveFailStores};
use sim::host::{ANY_STORE, HostAction, HostSelector, data_dir};
use sim::{Command, RegionId, Release, StoreId, Version};

use crate::families::host;
use crate::grammar::menu_item::{
    MenuGroup::Inspect, MenuGroup::Replicas, MenuItemSpec, MenuKind, offer, run, show,
};
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::read::error::{Expected, ParseError, Problem};
use crate::read::flags::{Flags, plain_name};
use crate::read::words::{List, Word, Words, id, split_flag};
use crate::request::query::{Query, TikvCtlTarget};
use crate::request::{Request, ok_command, refused_by_tool};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("tikv-ctl", "--data-dir /tikv/STORE/data raft region [-r REGION] [--all-regions]",
        "command-raft-region", parse),
    other("tikv-ctl", "--data-dir /tikv/STORE/data unsafe-recover remove-fail-stores -s STORE,… \
        --all-regions", "command-remove-fail-stores", parse).replies("success"),
    other("tikv-ctl", "--data-dir /tikv/STORE/data recreate-region -p HOST:PORT -r REGION",
        "command-recreate-region", parse).replies("success"),
    other("tikv-ctl", "--data-dir /tikv/STORE/data tombstone [-p HOST:PORT] -r REGION,… [--force]",
        "command-tombstone-peer", parse).replies("success"),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Peer], Inspect, "command-raft-region", when::always, |ctx| {
        show(Query::RaftRegion { at: TikvCtlTarget::Store(ctx.store()?), region: ctx.region() })
    }),
    offer(&[MenuKind::Peer], Replicas, "command-recreate-region", when::stopped, |ctx| {
        let (store, region) = (ctx.store()?, ctx.region()?);
        run(Command::Machine(MachineCommand::RecreateRegion { store, region }))
    }).dangerous(),
    offer(&[MenuKind::Peer], Replicas, "command-tombstone-peer", when::stopped, |ctx| {
        let (store, regions) = (ctx.peer()?.store, vec![ctx.region()?]);
        run(Command::Machine(MachineCommand::Tombstone { store, regions, force: true }))
    }).dangerous(),
];

/// tikv-ctl's answer to `--db` from 5.1 on. TiKV: `cmd/tikv-ctl/src/cmd.rs`.
const DB_IS_DEPRECATED: &str =
    "error: Invalid value for '--db <db>': DEPRECATED!!! Use --data-dir and --config instead";

/// The command that is suggested in place of one that is not simulated.
const SUGGESTED_COMMAND: &str = "tikv-ctl --data-dir /tikv/…/data raft region --all-regions";

/// Spells `--db` as `--data-dir` in a line for tikv-ctl, if all `releases` still accept it.
pub(crate) fn with_current_flags(line: &str, releases: &[Release]) -> String {
    let accepts_db = |release: &Release| {
        Version::parse(release.name()).is_some_and(|version| version < Version::TIKV_CTL_DATA_DIR)
    };
    if line.contains("tikv") && !releases.is_empty() && releases.iter().all(accepts_db) {
        line.replacen(" --db", " --data-dir", 1)
    } else {
        line.to_owned()
    }
}

/// Parses the words after `tikv-ctl`.
pub(crate) fn parse(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let typed: Vec<&str> = words.rest().map(|word| word.text).collect();
    let request = parse_subcommand(words)?;
    if typed.iter().any(|word| word.split('=').next() == Some("--db")) {
        return Ok(refused_by_tool(format!("tikv-ctl {}", typed.join(" ")), DB_IS_DEPRECATED));
    }
    Ok(request)
}

/// Parses tikv-ctl's global flags, which select the store, and then a subcommand.
fn parse_subcommand(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let target = parse_global_flags(words)?;

    // These subcommands need no `--data-dir` before them, and are not simulated.
    let unsupported =
        ["bad-ssts", "ldb", "sst_dump", "compact-cluster", "split-region", "flashback"];
    if let Some(word) = words.peek().filter(|word| unsupported.contains(&word.text)) {
        return Err(not_modelled(word));
    }

    let target = target.ok_or_else(|| words.expected("expect-data-dir"))?;
    if words.skip("raft") {
        expect_subcommand(words, "raft", "region", "log")?;
        return parse_raft_region(target, words);
    }
    if words.skip("unsafe-recover") {
        expect_subcommand(words, "unsafe-recover", "remove-fail-stores", "drop-unapplied-raftlog")?;
        return parse_remove_fail_stores(target, words);
    }
    if words.skip("recreate-region") {
        return parse_recreate_region(target, words);
    }
    if words.skip("tombstone") {
        return parse_tombstone(target, words);
    }
    match words.peek() {
        Some(word) => Err(not_modelled(word)),
        None => Err(words.expected("expect-tikv-ctl")),
    }
}

/// Consumes the word after `parent`, which has two subcommands in the real tikv-ctl. Only
/// `simulated` is accepted: `not_simulated` gets an error that says so, and is not called a typo.
fn expect_subcommand(
    words: &mut Words<'_>,
    parent: &str,
    simulated: &str,
    not_simulated: &str,
) -> Result<(), ParseError> {
    if words.skip(simulated) {
        return Ok(());
    }
    if let Some(word) = words.peek().filter(|word| word.text == not_simulated) {
        return Err(not_modelled(word));
    }
    let choices = vec![simulated.to_owned(), not_simulated.to_owned()];
    let example = format!("{parent} {simulated}");
    Err(words.expected(Expected::OneOf(choices, example)))
}

/// The error for a subcommand that the real tikv-ctl has, and the simulation lacks.
fn not_modelled(subcommand: Word<'_>) -> ParseError {
    subcommand.error(Problem::NotModelled(SUGGESTED_COMMAND.to_owned()))
}

/// Parses the flags before the subcommand. Returns the store that they select, if any.
fn parse_global_flags(words: &mut Words<'_>) -> Result<Option<TikvCtlTarget>, ParseError> {
    let mut target = None;
    while let Some(word) = words.peek().filter(|word| word.text.starts_with('-')) {
        words.next();
        let (flag, value) = flag_and_value(word, words)?;
        match flag {
            "--data-dir" | "--db" => target = Some(parse_data_dir(value)?),
            "--host" => target = Some(TikvCtlTarget::Host(value.text.to_owned())),
            // These flags have no effect in the simulation.
            "--config" | "--pd" | "--log-level" | "--ca-path" | "--cert-path" | "--key-path" => {}
            _ => return Err(word.error(Problem::UnknownFlag(flag.to_owned()))),
        }
    }
    Ok(target)
}

/// Parses the flags of `recreate-region`, which needs PD's address (`-p`) and exactly one Region.
fn parse_recreate_region(
    target: TikvCtlTarget,
    words: &mut Words<'_>,
) -> Result<Request, ParseError> {
    let store = local_store(&target, words)?;
    let flags = parse_flags_with_pd(words, "-p= -r=")?;
    if flags.value("-p").is_none() {
        return Err(words.expected("expect-pd-flag"));
    }
    let [region] = required_regions(&flags, words)?[..] else {
        return Err(words.expected("expect-region-flag"));
    };
    change_request(target, MachineCommand::RecreateRegion { store, region })
}

/// Parses the flags of a subcommand that takes PD's address. It knows only `-p`, although the flag
/// before a subcommand is `--pd`.
fn parse_flags_with_pd(words: &mut Words<'_>, known: &str) -> Result<Flags, ParseError> {
    Flags::parse(words, known).map_err(|mut error| {
        if matches!(&error.problem, Problem::UnknownFlag(flag) if flag == "--pd") {
            let found = Some("--pd".to_owned());
            error.problem = Problem::Expected { what: "expect-pd-flag".into(), found };
        }
        error
    })
}

/// Parses the flags of `tombstone`, which needs PD's address (`-p`), or `--force` to do without PD.
fn parse_tombstone(target: TikvCtlTarget, words: &mut Words<'_>) -> Result<Request, ParseError> {
    let store = local_store(&target, words)?;
    let flags = parse_flags_with_pd(words, "-p= -r= --force")?;
    let regions = required_regions(&flags, words)?;

    // If both flags are given, tikv-ctl asks PD in spite of `--force`.
    // TiKV: `cmd/tikv-ctl/src/main.rs`.
    let asks_pd = flags.value("-p").is_some();
    if !asks_pd && !flags.has("--force") {
        return Err(words.expected("expect-pd-flag"));
    }
    change_request(target, MachineCommand::Tombstone { store, regions, force: !asks_pd })
}

/// The store whose disk a subcommand changes. Fails for `--host`, since tikv-ctl makes such changes
/// only locally. A path without a store ID gives `ANY_STORE`, which the cluster replaces later.
fn local_store(target: &TikvCtlTarget, words: &Words<'_>) -> Result<StoreId, ParseError> {
    match target {
        TikvCtlTarget::Store(store) => Ok(*store),
        TikvCtlTarget::Directory(..) => Ok(ANY_STORE),
        TikvCtlTarget::Host(_) => Err(words.expected("expect-data-dir")),
    }
}

/// The Regions of the required flag `-r`. Fails if there is a positional argument.
fn required_regions(flags: &Flags, words: &Words<'_>) -> Result<Vec<RegionId>, ParseError> {
    flags.expect_at_most(0)?;
    let regions = flags.list("-r");
    if regions.is_empty() {
        return Err(words.expected("expect-region-flag"));
    }
    regions.iter().map(|word| id(*word, word.text, "expect-region").map(RegionId)).collect()
}

/// Parses the flags of `raft region`.
fn parse_raft_region(target: TikvCtlTarget, words: &mut Words<'_>) -> Result<Request, ParseError> {
    let mut region = None;
    while let Some(word) = words.next() {
        // Without `-r` all Regions are shown anyway, and `--skip-tombstone` is ignored.
        if word.text == "--all-regions" || word.text == "--skip-tombstone" {
            continue;
        }
        let (flag, value) = flag_and_value(word, words)?;
        match flag {
            "-r" | "--region" | "--regions" => {
                region = Some(RegionId(id(value, value.text, "expect-region")?));
            }
            // `--limit 0` means no limit, and the simulation never limits its answer.
            "--limit" if value.text == "0" => {}
            _ => return Err(word.error(Problem::UnknownFlag(flag.to_owned()))),
        }
    }
    Ok(Request::Query(Query::RaftRegion { at: target, region }))
}

/// Parses the flags of `unsafe-recover remove-fail-stores`.
fn parse_remove_fail_stores(
    target: TikvCtlTarget,
    words: &mut Words<'_>,
) -> Result<Request, ParseError> {
    let store = local_store(&target, words)?;
    let mut failed = Vec::new();
    let mut regions = Vec::new();
    let mut all_regions = false;
    let mut promote_learner = false;
    while let Some(word) = words.next() {
        match word.text {
            "--all-regions" => all_regions = true,
            "--promote-learner" => promote_learner = true,
            _ => {
                let (flag, value) = flag_and_value(word, words)?;
                let ids = |expected_key| {
                    value.text.split(',').map(|part| id(value, part, expected_key)).collect()
                };
                match flag {
                    "-s" | "--stores" => {
                        let ids: Result<Vec<u64>, _> = ids("expect-stores");
                        failed = ids?.into_iter().map(StoreId).collect();
                    }
                    "-r" | "--regions" => {
                        let ids: Result<Vec<u64>, _> = ids("expect-region");
                        regions = ids?.into_iter().map(RegionId).collect();
                    }
                    _ => return Err(word.error(Problem::UnknownFlag(flag.to_owned()))),
                }
            }
        }
    }

    if failed.is_empty() {
        return Err(words.expected("expect-fail-stores"));
    }
    // Exactly one of `--all-regions` and `-r` is required.
    let names_regions = !regions.is_empty();
    if all_regions == names_regions {
        return Err(words.expected("expect-all-regions"));
    }
    let removal = RemoveFailStores { store, failed, regions, promote_learner };
    change_request(target, MachineCommand::RemoveFailStores(removal))
}

/// The request for a change of a disk. With a path that has no store ID, it goes to the host, which
/// finds the store.
fn change_request(target: TikvCtlTarget, change: MachineCommand) -> Result<Request, ParseError> {
    match target {
        TikvCtlTarget::Directory(hosts, path) => {
            ok_command(HostAction::TikvCtl(path, change.into()).on(hosts))
        }
        TikvCtlTarget::Store(_) | TikvCtlTarget::Host(_) => ok_command(Command::Machine(change)),
    }
}

/// Parses `word` as a flag whose value is attached or is the next word. Returns both.
fn flag_and_value<'a>(
    word: Word<'a>,
    words: &mut Words<'a>,
) -> Result<(&'a str, Word<'a>), ParseError> {
    match split_flag(word.text) {
        Some((flag, "")) => Ok((flag, words.next_word("expect-flag-value")?)),
        Some((flag, joined)) => {
            Ok((flag, Word { text: joined.trim_start_matches('='), ..word }.unquoted()))
        }
        None => Err(word.expected("expect-flag")),
    }
}

/// The store whose ID is the last all-digit part of a path, or else the path itself.
fn parse_data_dir(path: Word<'_>) -> Result<TikvCtlTarget, ParseError> {
    let ids = path.text.split('/').filter(|part| part.bytes().all(|byte| byte.is_ascii_digit()));
    match ids.rev().find(|part| !part.is_empty()) {
        Some(text) => Ok(TikvCtlTarget::Store(StoreId(id(path, text, "expect-data-dir")?))),
        None => Ok(TikvCtlTarget::Directory(HostSelector::Unnamed, plain_name(path)?)),
    }
}

/// Prints `tikv-ctl … raft region` for one Region, or for all if `region` is `None`.
pub(crate) fn raft_region_line(target: &TikvCtlTarget, region: Option<RegionId>) -> String {
    let regions = region.map_or("--all-regions".to_owned(), |region| format!("-r {region}"));
    let line = |target: String| format!("tikv-ctl {target} raft region {regions}");
    match target {
        TikvCtlTarget::Store(store) => line(format!("--data-dir {}", data_dir(*store))),
        TikvCtlTarget::Directory(hosts, path) => {
            host::line(hosts, &line(format!("--data-dir {path}")))
        }
        TikvCtlTarget::Host(address) => line(format!("--host {address}")),
    }
}

/// The text of `unsafe-recover remove-fail-stores`.
pub(crate) fn line(removal: &RemoveFailStores, directory: &str) -> String {
    let regions = match removal.regions.as_slice() {
        [] => "--all-regions".to_owned(),
        some => format!("-r {}", List(some)),
    };
    let promote = if removal.promote_learner { " --promote-learner" } else { "" };
    let failed = List(&removal.failed);
    let target = format!("--data-dir {directory}");
    format!("tikv-ctl {target} unsafe-recover remove-fail-stores -s {failed} {regions}{promote}")
}
