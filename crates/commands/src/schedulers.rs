//! Pausing and configuring PD's schedulers. PD: `tools/pd-ctl/pdctl/command/scheduler.go`.

use sim::config_fault::ConfigFault;
use sim::setting::SchedulerKind;
use sim::{PdCommand, Scheduler, StoreId};

use crate::config_queries::ConfigQuery;
use crate::error::{ParseError, Problem};
use crate::flags::Flags;
use crate::menu::{Group, Menu, Offer, ask, look, offer, when};
use crate::pattern::Slot;
use crate::pd::{argument, no_more, numbers};
use crate::request::{Query, Request, command};
use crate::syntax::{Syntax, pd_ctl};
use crate::words::Words;

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("scheduler show", "[--status paused]", "command-scheduler-show", |words| {
        let flags = Flags::read(words, "--status=")?;
        flags.at_most(0)?;
        match flags.value("--status") {
            None => Ok(Request::Query(Query::Schedulers)),
            Some(status) if status.text == "paused" => ConfigQuery::PausedSchedulers.ends(words),
            Some(status) => Err(status.error(not_modelled())),
        }
    }),
    pd_ctl("scheduler pause", "SCHEDULER SECONDS", "command-pause-scheduler", |words| {
        let usage = "scheduler pause <scheduler> <delay_seconds> [flags]";
        let kind = kind(words, usage)?;
        let seconds = words.quantity("expect-number")?;
        no_more(words, usage)?;
        command(PdCommand::PauseScheduler { kind, seconds })
    }).replies(PAUSED),
    pd_ctl("scheduler resume", "SCHEDULER", "command-resume-scheduler", |words| {
        let usage = "scheduler resume <scheduler> [flags]";
        let kind = kind(words, usage)?;
        no_more(words, usage)?;
        command(PdCommand::PauseScheduler { kind, seconds: 0 })
    }).replies(PAUSED),
    pd_ctl("scheduler config evict-leader-scheduler",
        "[add-store|delete-store STORE] [set batch COUNT]", "command-evict-config", evict_config)
        .replies("Success! The scheduler has been applied to the store."),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[Offer] = &[
    offer(&[Menu::Pd], Group::Pd, "command-pause-scheduler", when::always, |_| pause(600))
        .edit(Slot::Scheduler),
    offer(&[Menu::Pd], Group::Pd, "command-resume-scheduler", when::always, |_| pause(0))
        .edit(Slot::Scheduler),
    offer(&[Menu::Pd], Group::Look, "menu-evicted-stores", when::always,
        |_| look(Query::Config(ConfigQuery::EvictLeader))),
];

const PAUSED: &str = "Success! Pause or resume the scheduler successfully.";

fn pause(seconds: u64) -> Option<Request> {
    ask(PdCommand::PauseScheduler { kind: SchedulerKind::BalanceRegion, seconds })
}

fn not_modelled() -> Problem {
    Problem::NotModelled("pd-ctl scheduler show".to_owned())
}

/// Parses a scheduler's name. An unknown name that looks real is reported as not modelled, and any
/// other gets PD's error.
fn kind(words: &mut Words<'_>, usage: &'static str) -> Result<SchedulerKind, ParseError> {
    let name = argument(words, usage)?;
    SchedulerKind::ALL.into_iter().find(|kind| kind.name() == name.text).ok_or_else(|| {
        let unknown = format!("Failed! [500] \"{}\"", ConfigFault::SchedulerNotFound);
        let is_real = name.text == "all" || name.text.ends_with("-scheduler");
        name.error(if is_real { not_modelled() } else { Problem::PdAnswer(unknown) })
    })
}

/// Parses the arguments of `scheduler config evict-leader-scheduler`. Without any, it shows the
/// configuration.
fn evict_config(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let usage = "scheduler config evict-leader-scheduler [command]";
    let Some(word) = words.next() else { return ConfigQuery::EvictLeader.ends(words) };
    let change: fn(u64) -> PdCommand = match word.text {
        "add-store" => |id| PdCommand::AddScheduler(Scheduler::EvictLeader(StoreId(id))),
        "delete-store" => |id| PdCommand::RemoveScheduler(Scheduler::EvictLeader(StoreId(id))),
        "set" if words.skip("batch") => PdCommand::SetEvictBatch,
        _ => return Err(crate::pd::usage(word, usage)),
    };
    let [number] = numbers(words, usage)?;
    command(change(number))
}

/// The text that pauses or resumes a scheduler.
pub(crate) fn pause_line(kind: SchedulerKind, seconds: u64) -> String {
    match seconds {
        0 => format!("pd-ctl scheduler resume {}", kind.name()),
        _ => format!("pd-ctl scheduler pause {} {seconds}", kind.name()),
    }
}
