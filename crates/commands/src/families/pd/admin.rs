//! Commands that lose or recover PD itself, delete stores, and add or remove schedulers.
//!
//! Usages and messages are those of PD's `tools/pd-ctl/pdctl/command`.

use sim::{PdCommand, Refusal, Scheduler, StoreId};

use crate::families::pd::operands::{
    expect_no_more, go_number, next_argument, number_or_message, numbers,
};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, other, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::words::{Word, Words};
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("lose pd leader", "", "command-lose-pd-leader",
        |words| without_arguments(PdCommand::LosePdLeader, words)),
    other("lose pd disks", "", "command-lose-pd-disks",
        |words| without_arguments(PdCommand::LosePdDisks, words)),
    other("lose pd machine", "MEMBER,…", "command-lose-pd-machine", |words| {
        let members = words.pd_members()?;
        words.expect_end()?;
        ok_command(PdCommand::LoseMemberMachines(members))
    }),
    other("deploy pd", "", "command-deploy-pd",
        |words| without_arguments(PdCommand::DeployPd, words)),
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
    offer(&[MenuKind::Pd], MenuGroup::PdRepair, "command-force-new-cluster", when::always,
        |_| run(PdCommand::ForceNewPdCluster)).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::PdRepair, "command-pd-recover", when::always,
        |_| run(PdCommand::RecoverPd)).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::Process, "command-lose-pd-disks", when::always,
        |_| run(PdCommand::LosePdDisks)).dangerous(),
    offer(&[MenuKind::Pd], MenuGroup::PdRepair, "command-pd-rebuild", when::always, |_| {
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
