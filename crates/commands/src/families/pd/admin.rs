//! Commands for PD's processes, store records and schedulers, and helpers that parse arguments with
//! pd-ctl's errors. Operators are in `operators`, settings in `pd_config`, queries in `queries`,
//! and unsafe recovery in `recovery`.
//!
//! Usages and messages are those of PD's `tools/pd-ctl/pdctl/command`.

use sim::{Halt, PdCommand, Refusal, Scheduler, StoreId};
use text::{Lang, text};

use crate::curl::API;
use crate::error::{ParseError, Problem};
use crate::menu::{MenuGroup, MenuItemSpec, MenuKind, offer, run, when};
use crate::pattern::Slot;
use crate::pd_config::{self, line as set};
use crate::request::{Request, ok_command};
use crate::syntax::{Syntax, other, pd_ctl};
use crate::words::{List, Thousandths, Word, Words};
use crate::{operators, pd_members, recovery, rules, schedulers, store_config};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("lose pd leader", "", "command-lose-pd-leader",
        |words| without_arguments(PdCommand::LosePdLeader, words)),
    other("lose pd disks", "", "command-lose-pd-disks",
        |words| without_arguments(PdCommand::LosePdDisks, words)),
    other("pd-server --force-new-cluster", "", "command-force-new-cluster", |words| {
        // The server's other flags are accepted, and have no effect here.
        while let Some(word) = words.next() {
            flag_and_value(word, words)?;
        }
        ok_command(PdCommand::ForceNewPdCluster)
    }),
    other("pd-recover", "--from-old-member", "command-pd-recover",
        parse_pd_recover).replies(RECOVERED),
    other("pd-recover", "--cluster-id N --alloc-id N", "command-pd-rebuild", parse_pd_recover)
        .replies(RECOVERED),
    pd_ctl("member leader resign", "", "command-resign-pd-leader", |words| {
        expect_no_more(words, "member leader resign [flags]")?;
        ok_command(PdCommand::ResignPdLeader)
    }),
    pd_ctl("store delete", "STORE", "command-delete-store", |words| {
        let store = parse_store_id(words, "store delete <store_id> [flags]")?;
        ok_command(PdCommand::DeleteStore(store))
    }),
    pd_ctl("store cancel-delete", "STORE", "command-cancel-delete", |words| {
        let store = parse_store_id(words, "store cancel-delete <store_id> [flags]")?;
        ok_command(PdCommand::CancelDeleteStore(store))
    }),
    pd_ctl("store remove-tombstone", "", "command-remove-tombstone", |words| {
        expect_no_more(words, "store remove-tombstone [flags]")?;
        ok_command(PdCommand::RemoveTombstone)
    }),
    pd_ctl("scheduler add balance-leader-scheduler", "", "command-balance-leader", |words| {
        expect_no_more(words, "scheduler add balance-leader-scheduler [flags]")?;
        ok_command(PdCommand::AddScheduler(Scheduler::BalanceLeader))
    }).replies(SCHEDULED),
    pd_ctl("scheduler add balance-region-scheduler", "", "command-balance-region", |words| {
        expect_no_more(words, "scheduler add balance-region-scheduler [flags]")?;
        ok_command(PdCommand::AddScheduler(Scheduler::BalanceRegion))
    }).replies(SCHEDULED),
    pd_ctl("scheduler add evict-leader-scheduler", "STORE", "command-evict-leader", |words| {
        let [store] = numbers(words, "scheduler add evict-leader-scheduler <store_id> [flags]")?;
        ok_command(PdCommand::AddScheduler(Scheduler::EvictLeader(StoreId(store))))
    }).replies(SCHEDULED),
    pd_ctl("scheduler remove",
        "balance-leader-scheduler|balance-region-scheduler|evict-leader-scheduler-STORE",
        "command-remove-scheduler", parse_remove_scheduler),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-lose-pd-leader", when::always,
        |_| run(PdCommand::LosePdLeader)),
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-resign-pd-leader", when::always,
        |_| run(PdCommand::ResignPdLeader)),
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-force-new-cluster", when::always,
        |_| run(PdCommand::ForceNewPdCluster)).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-pd-recover", when::always,
        |_| run(PdCommand::RecoverPd)).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-lose-pd-disks", when::always,
        |_| run(PdCommand::LosePdDisks)).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-pd-rebuild", when::always, |_| {
        let (cluster_id, alloc_id) = (7_000_000_000_000_000_001, 100_000);
        run(PdCommand::RebuildPd { cluster_id, alloc_id })
    }).edit(Slot::Number).dangerous(),

    offer(&[MenuKind::Store], MenuGroup::Pd, "command-delete-store", when::up,
        |ctx| run(PdCommand::DeleteStore(ctx.store()?))),
    offer(&[MenuKind::Store], MenuGroup::Pd, "command-cancel-delete", when::offline,
        |ctx| run(PdCommand::CancelDeleteStore(ctx.store()?))),
    offer(&[MenuKind::Store], MenuGroup::Pd, "command-destroy-store", when::not_tombstone,
        |ctx| run(PdCommand::DestroyStore(ctx.store()?))).dangerous(),
    offer(&[MenuKind::Store, MenuKind::Pd], MenuGroup::Pd, "command-remove-tombstone",
        when::some_tombstone,
        |_| run(PdCommand::RemoveTombstone)).dangerous(),
    offer(&[MenuKind::Store], MenuGroup::Pd, "command-evict-leader", when::up,
        |ctx| run(PdCommand::AddScheduler(Scheduler::EvictLeader(ctx.store()?)))),
    offer(&[MenuKind::Store], MenuGroup::Pd, "menu-evict-leader-off", when::up,
        |ctx| run(PdCommand::RemoveScheduler(Scheduler::EvictLeader(ctx.store()?)))),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-balance-leader", when::always,
        |_| run(PdCommand::AddScheduler(Scheduler::BalanceLeader))),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "menu-balance-leader-off", when::always,
        |_| run(PdCommand::RemoveScheduler(Scheduler::BalanceLeader))),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-balance-region", when::always,
        |_| run(PdCommand::AddScheduler(Scheduler::BalanceRegion))),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "menu-balance-region-off", when::always,
        |_| run(PdCommand::RemoveScheduler(Scheduler::BalanceRegion))),
];

/// The text of a command to PD.
pub(crate) fn line(command: &PdCommand) -> String {
    match command {
        PdCommand::StopPd => "stop pd".to_owned(),
        PdCommand::StartPd => "start pd".to_owned(),
        PdCommand::StopMembers(members) => format!("stop pd {}", List(members)),
        PdCommand::StartMembers(members) => format!("start pd {}", List(members)),
        PdCommand::DeleteMember(key) => pd_members::delete_line(*key),
        PdCommand::LosePdLeader => "lose pd leader".to_owned(),
        PdCommand::LosePdDisks => "lose pd disks".to_owned(),
        PdCommand::ForceNewPdCluster => "pd-server --force-new-cluster".to_owned(),
        PdCommand::RecoverPd => "pd-recover --from-old-member".to_owned(),
        PdCommand::RebuildPd { cluster_id, alloc_id } => {
            format!("pd-recover --cluster-id {cluster_id} --alloc-id {alloc_id}")
        }
        PdCommand::DestroyStore(store) => {
            format!("curl -X DELETE {API}/store/{store}?force")
        }
        PdCommand::DeleteRegionStorage(region) => {
            format!("curl -X DELETE {API}/admin/storage/region/{region}")
        }
        PdCommand::DeleteRegionCache(region) => {
            format!("curl -X DELETE {API}/admin/cache/region/{region}")
        }
        PdCommand::ResignPdLeader => "pd-ctl member leader resign".to_owned(),
        PdCommand::DeleteStore(store) => format!("pd-ctl store delete {store}"),
        PdCommand::CancelDeleteStore(store) => format!("pd-ctl store cancel-delete {store}"),
        PdCommand::RemoveTombstone => "pd-ctl store remove-tombstone".to_owned(),
        PdCommand::AddOperator(operator) => operators::line(operator),
        PdCommand::SplitRegion { region, policy, keys } => {
            operators::split_line(*region, *policy, keys)
        }
        PdCommand::TransferRegion { region, stores } => {
            let stores: String = stores.iter().map(|store| format!(" {store}")).collect();
            format!("pd-ctl operator add transfer-region {region}{stores}")
        }
        PdCommand::RemoveOperator(region) => format!("pd-ctl operator remove {region}"),
        PdCommand::UpStore(store) => format!("curl -X POST {API}/store/{store}/state?state=Up"),
        PdCommand::SetStoreLabels { store, change } => store_config::label_line(*store, change),
        PdCommand::SetStoreWeight { store, leader, region } => {
            format!("pd-ctl store weight {store} {} {}", Thousandths(*leader), Thousandths(*region))
        }
        PdCommand::Rules(change) => rules::line(change),
        PdCommand::RemoveEvictLeader => "pd-ctl scheduler remove evict-leader-scheduler".to_owned(),
        PdCommand::PauseScheduler { kind, seconds } => schedulers::pause_line(*kind, *seconds),
        PdCommand::SetEvictBatch(batch) => {
            format!("pd-ctl scheduler config evict-leader-scheduler set batch {batch}")
        }
        PdCommand::SetStoreLimit { store, labels, per_minute, load } => {
            let labels: String =
                labels.iter().map(|(key, value)| format!(" {key} {value}")).collect();
            let target = store.map_or("all".to_owned(), |store| store.to_string());
            let load = load.map_or(String::new(), |load| format!(" {}", load.name()));
            format!("pd-ctl store limit {target}{labels} {per_minute}{load}")
        }
        PdCommand::AddScheduler(Scheduler::BalanceLeader) => {
            "pd-ctl scheduler add balance-leader-scheduler".to_owned()
        }
        PdCommand::AddScheduler(Scheduler::BalanceRegion) => {
            "pd-ctl scheduler add balance-region-scheduler".to_owned()
        }
        PdCommand::AddScheduler(Scheduler::EvictLeader(store)) => {
            format!("pd-ctl scheduler add evict-leader-scheduler {store}")
        }
        PdCommand::RemoveScheduler(Scheduler::BalanceLeader) => {
            "pd-ctl scheduler remove balance-leader-scheduler".to_owned()
        }
        PdCommand::RemoveScheduler(Scheduler::BalanceRegion) => {
            "pd-ctl scheduler remove balance-region-scheduler".to_owned()
        }
        PdCommand::RemoveScheduler(Scheduler::EvictLeader(store)) => {
            format!("pd-ctl scheduler remove evict-leader-scheduler-{store}")
        }
        PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s, options } => {
            recovery::line(stores, *auto_detect, *timeout_s, *options)
        }
        PdCommand::AbortRecovery => "pd-ctl unsafe remove-failed-stores abort".to_owned(),
        PdCommand::SetMaxReplicas(count) => set("max-replicas", count),
        PdCommand::SetLocationLabels(labels) => {
            pd_config::labels_line("location-labels", &labels.join(","))
        }
        PdCommand::SetIsolationLevel(level) => pd_config::labels_line("isolation-level", level),
        PdCommand::Set(setting) => pd_config::setting_line(*setting),
        PdCommand::SetHaltScheduling(halt) => set("halt-scheduling", *halt == Halt::Halted),
        PdCommand::SetReplication(option) => pd_config::replication_line(option),
    }
}

/// The commands on PD's processes, each with the key of the sentence about it.
const SENTENCES: &[(PdCommand, &str)] = &[
    (PdCommand::StopPd, "pd-stopped"),
    (PdCommand::StartPd, "pd-started"),
    (PdCommand::LosePdLeader, "pd-leader-lost"),
    (PdCommand::LosePdDisks, "pd-disks-lost"),
];

/// A sentence about a fault or restart of PD's processes. `None` for all other commands.
pub(crate) fn describe(command: &PdCommand, lang: Lang) -> Option<String> {
    if let PdCommand::StopMembers(members) = command {
        return Some(text!(lang, "pd-members-stopped", members = List(members)));
    }
    if let PdCommand::StartMembers(members) = command {
        return Some(text!(lang, "pd-members-started", members = List(members)));
    }
    let (_, key) = SENTENCES.iter().find(|(known, _)| known == command)?;
    Some(lang.text(key).to_owned())
}

const SCHEDULED: &str = "Success! The scheduler is created.";
const RECOVERED: &str = "recover success! please restart the PD cluster";

/// Parses the name after `scheduler remove`. `evict-leader-scheduler-N` removes only store N from
/// that scheduler.
fn parse_remove_scheduler(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let usage = "scheduler remove <scheduler> [flags]";
    let name = next_argument(words, usage)?;
    expect_no_more(words, usage)?;
    if name.text == "balance-leader-scheduler" {
        return ok_command(PdCommand::RemoveScheduler(Scheduler::BalanceLeader));
    }
    if name.text == "balance-region-scheduler" {
        return ok_command(PdCommand::RemoveScheduler(Scheduler::BalanceRegion));
    }
    if name.text == "evict-leader-scheduler" {
        return ok_command(PdCommand::RemoveEvictLeader);
    }

    let Some(text) = name.text.strip_prefix("evict-leader-scheduler-") else {
        // A name that looks real may be one of PD's schedulers that are not simulated.
        let problem = if name.text.ends_with("-scheduler") {
            Problem::NotModelled("pd-ctl scheduler show".to_owned())
        } else {
            Problem::PdAnswer(Refusal::SchedulerNotFound.to_string())
        };
        return Err(name.error(problem));
    };
    let store = StoreId(go_number(Word { text, ..name })?);
    ok_command(PdCommand::RemoveScheduler(Scheduler::EvictLeader(store)))
}

/// Parses pd-recover's flags. `--from-old-member` repairs the data on PD's disks. Without it, PD is
/// rebuilt, which needs `--cluster-id` and `--alloc-id`.
fn parse_pd_recover(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let expected_key = "expect-pd-recover";
    if words.peek().is_none() {
        return Err(words.expected(expected_key));
    }

    let mut from_old_member = false;
    // As in pd-recover, 0 means that an ID was not given.
    let mut cluster_id = 0;
    let mut alloc_id = 0;
    while let Some(word) = words.next() {
        // Go's flags may have one dash or two.
        if word.text.trim_start_matches('-') == "from-old-member" {
            from_old_member = true;
            continue;
        }
        if !word.text.starts_with('-') {
            return Err(word.expected(expected_key));
        }
        let (name, value) = flag_and_value(word, words)?;
        match name.trim_start_matches('-') {
            "cluster-id" => cluster_id = go_number(value)?,
            "alloc-id" => alloc_id = go_number(value)?,
            // Other flags, such as the endpoints, have no effect here.
            _ => {}
        }
    }

    match (from_old_member, cluster_id, alloc_id) {
        (true, _, _) => ok_command(PdCommand::RecoverPd),
        (false, 0, _) => Err(words.error_at_end(Problem::PdCtl("please specify safe cluster-id"))),
        (false, _, 0) => Err(words.error_at_end(Problem::PdCtl("please specify safe alloc-id"))),
        (false, cluster_id, alloc_id) => ok_command(PdCommand::RebuildPd { cluster_id, alloc_id }),
    }
}

/// Parses `word` as a flag whose value follows `=` or is the next word. Returns the name and the
/// value.
fn flag_and_value<'a>(
    word: Word<'a>,
    words: &mut Words<'a>,
) -> Result<(&'a str, Word<'a>), ParseError> {
    match word.text.split_once('=') {
        Some((flag, value)) if flag.starts_with('-') && !value.is_empty() => {
            let column = word.column + flag.chars().count() + 1;
            Ok((flag, Word { text: value, column, ..word }))
        }
        None if word.text.starts_with('-') => {
            Ok((word.text, words.next_word("expect-flag-value")?))
        }
        Some(_) | None => Err(word.expected("expect-flag")),
    }
}

/// Consumes the next argument, or fails with the command's `usage`, as pd-ctl does.
pub(crate) fn next_argument<'a>(
    words: &mut Words<'a>,
    usage: &'static str,
) -> Result<Word<'a>, ParseError> {
    let missing = || Problem::Usage { message: None, usage: usage.to_owned() };
    words.next().ok_or_else(|| words.error_at_end(missing()))
}

/// The error at `word` with which pd-ctl prints the command's `usage`.
pub(crate) fn usage_error(word: Word<'_>, usage: &'static str) -> ParseError {
    word.error(Problem::Usage { message: None, usage: usage.to_owned() })
}

/// Fails if an argument is left: with pd-ctl's error for an unknown flag, or with the `usage`.
pub(crate) fn expect_no_more(words: &Words<'_>, usage: &'static str) -> Result<(), ParseError> {
    match words.peek() {
        None => Ok(()),
        Some(word) if word.text.starts_with('-') => {
            Err(word.error(Problem::UnknownFlag(word.text.to_owned())))
        }
        Some(word) => Err(usage_error(word, usage)),
    }
}

/// Parses exactly `COUNT` numbers. Like pd-ctl, checks the number of arguments before their values.
pub(crate) fn numbers<const COUNT: usize>(
    words: &mut Words<'_>,
    usage: &'static str,
) -> Result<[u64; COUNT], ParseError> {
    let mut arguments = Vec::new();
    for _ in 0..COUNT {
        arguments.push(next_argument(words, usage)?);
    }
    expect_no_more(words, usage)?;

    let mut numbers = [0; COUNT];
    for (number, argument) in numbers.iter_mut().zip(arguments) {
        *number = go_number(argument)?;
    }
    Ok(numbers)
}

/// Parses a store ID that is the command's only argument.
fn parse_store_id(words: &mut Words<'_>, usage: &'static str) -> Result<StoreId, ParseError> {
    let word = next_argument(words, usage)?;
    let store = number_or_message(word, "store_id should be a number")?;
    expect_no_more(words, usage)?;
    Ok(StoreId(store))
}

fn without_arguments(pd_command: PdCommand, words: &Words<'_>) -> Result<Request, ParseError> {
    words.expect_end()?;
    ok_command(pd_command)
}

pub(crate) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses an ID, or fails with `message`, pd-ctl's own text for this argument.
pub(crate) fn number_or_message(word: Word<'_>, message: &'static str) -> Result<u64, ParseError> {
    match word.text.parse() {
        Ok(number) if is_number(word.text) => Ok(number),
        Ok(_) | Err(_) => Err(word.error(Problem::PdCtl(message))),
    }
}

/// Parses an ID, or fails with the error of Go's `strconv.ParseUint`, which pd-ctl prints.
pub(crate) fn go_number(word: Word<'_>) -> Result<u64, ParseError> {
    // Rust would also accept a leading `+`.
    let is_digits = is_number(word.text);
    match word.text.parse() {
        Ok(number) if is_digits => Ok(number),
        Ok(_) | Err(_) => {
            // Digits alone fail to parse only if the number is too large.
            let problem = Problem::GoNumber { word: word.text.to_owned(), out_of_range: is_digits };
            Err(word.error(problem))
        }
    }
}
