//! Pausing and configuring PD's schedulers. PD: `tools/pd-ctl/pdctl/command/scheduler.go`.

use sim::config_error::ConfigError;
use sim::setting::SchedulerKind;
use sim::{PdCommand, Scheduler, StoreId};

use crate::families::pd::operands::{expect_no_more, next_argument, numbers, usage_error};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run, show};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::flags::Flags;
use crate::read::words::Words;
use crate::request::query::{ConfigQuery, Query};
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("scheduler show", "[--status paused]", "command-scheduler-show", |words| {
        let flags = Flags::parse(words, "--status=")?;
        flags.expect_at_most(0)?;
        match flags.value("--status") {
            None => Ok(Request::Query(Query::Schedulers)),
            Some(status) if status.text == "paused" => {
                ConfigQuery::PausedSchedulers.into_request(words)
            }
            Some(status) => Err(status.error(not_modelled())),
        }
    }),
    pd_ctl("scheduler pause", "SCHEDULER SECONDS", "command-pause-scheduler", |words| {
        let usage = "scheduler pause <scheduler> <delay_seconds> [flags]";
        let kind = parse_scheduler(words, usage)?;
        let seconds = words.quantity("expect-number")?;
        expect_no_more(words, usage)?;
        ok_command(PdCommand::PauseScheduler { kind, seconds })
    }).replies(PAUSED),
    pd_ctl("scheduler resume", "SCHEDULER", "command-resume-scheduler", |words| {
        let usage = "scheduler resume <scheduler> [flags]";
        let kind = parse_scheduler(words, usage)?;
        expect_no_more(words, usage)?;
        ok_command(PdCommand::PauseScheduler { kind, seconds: 0 })
    }).replies(PAUSED),
    pd_ctl("scheduler config evict-leader-scheduler",
        "[add-store|delete-store STORE] [set batch COUNT]", "command-evict-config",
        parse_evict_config)
        .replies("Success! The scheduler has been applied to the store."),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-pause-scheduler", when::always, |_| pause(600))
        .edit(Slot::Scheduler),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-resume-scheduler", when::always, |_| pause(0))
        .edit(Slot::Scheduler),
    offer(&[MenuKind::Pd], MenuGroup::Inspect, "menu-evicted-stores", when::always,
        |_| show(Query::Config(ConfigQuery::EvictLeader))),
];

const PAUSED: &str = "Success! Pause or resume the scheduler successfully.";

fn pause(seconds: u64) -> Option<Request> {
    run(PdCommand::PauseScheduler { kind: SchedulerKind::BalanceRegion, seconds })
}

fn not_modelled() -> Problem {
    Problem::NotModelled("pd-ctl scheduler show".to_owned())
}

/// Parses a scheduler's name. An unknown name that looks real is reported as not modelled, and any
/// other gets PD's error.
fn parse_scheduler(
    words: &mut Words<'_>,
    usage: &'static str,
) -> Result<SchedulerKind, ParseError> {
    let name = next_argument(words, usage)?;
    SchedulerKind::ALL.into_iter().find(|kind| kind.name() == name.text).ok_or_else(|| {
        let unknown = format!("Failed! [500] \"{}\"", ConfigError::SchedulerNotFound);
        let is_real = name.text == "all" || name.text.ends_with("-scheduler");
        name.error(if is_real { not_modelled() } else { Problem::PdAnswer(unknown) })
    })
}

/// Parses the arguments of `scheduler config evict-leader-scheduler`. Without any, it shows the
/// configuration.
fn parse_evict_config(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let usage = "scheduler config evict-leader-scheduler [command]";
    let Some(word) = words.next() else { return ConfigQuery::EvictLeader.into_request(words) };
    let make_command: fn(u64) -> PdCommand = match word.text {
        "add-store" => |id| PdCommand::AddScheduler(Scheduler::EvictLeader(StoreId(id))),
        "delete-store" => |id| PdCommand::RemoveScheduler(Scheduler::EvictLeader(StoreId(id))),
        "set" if words.skip("batch") => PdCommand::SetEvictBatch,
        _ => return Err(usage_error(word, usage)),
    };
    let [number] = numbers(words, usage)?;
    ok_command(make_command(number))
}

/// The command line that pauses a scheduler, or resumes it if `seconds` is 0.
pub(crate) fn pause_line(kind: SchedulerKind, seconds: u64) -> String {
    match seconds {
        0 => format!("pd-ctl scheduler resume {}", kind.name()),
        _ => format!("pd-ctl scheduler pause {} {seconds}", kind.name()),
    }
}
