//! Shell commands on the hosts of the cluster: after `ssh HOST`, in `tiup cluster exec`, or alone
//! where only one host fits.
//!
//! Start at [`SYNTAX`], and at [`parse_remote`], which reads the line that a host runs.
//! [`tikv_ctl`] is here because it works on a host's disk.

pub(crate) mod launchers;
mod logs;
pub(crate) mod tikv_ctl;

use sim::command::MachineCommand;
use sim::host::{HostAction, HostSelector, ServiceVerb};
use sim::tiup::host_and_port;
use sim::{Command, PdCommand, PdMemberId};

use crate::families::tiup::options::{
    NAME_ONLY, node_flags, parse_with_cluster_name, selected_nodes, selection_flags,
};
use crate::grammar::menu_context::MenuContext;
use crate::grammar::menu_item::{MenuGroup::Inspect, MenuItemSpec, MenuKind, offer, show};
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::{not_modelled, when};
use crate::line::parse::parse;
use crate::read::error::{Expected, ParseError, Problem};
use crate::read::flags::{Flags, plain_name};
use crate::read::shell;
use crate::read::words::{Word, Words};
use crate::request::query::{HostQuery, Query, TikvCtlTarget};
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("ssh", "HOST df -h [DIR]", "command-df", parse_ssh),
    other("ssh", "HOST lsblk", "command-lsblk", parse_ssh),
    other("ssh", "HOST cat /etc/fstab", "command-fstab", parse_ssh),
    other("ssh", "HOST ls /tikv/STORE/data", "command-ls", parse_ssh),
    other("ssh", "HOST tail [-n COUNT] tikv.log", "command-tail-log", parse_ssh),
    other("ssh", "HOST cat tikv.log", "command-cat-log", parse_ssh),
    other("ssh", "HOST journalctl [-u UNIT] [-n COUNT]", "command-journalctl", parse_ssh),
    other("ssh", "HOST sudo mount -a|DIR", "command-mount", parse_ssh),
    other("ssh", "HOST sudo systemctl start|stop|restart UNIT", "command-systemctl", parse_ssh),
    other("ssh", "HOST systemctl status UNIT", "command-service-status", parse_ssh),
    other("ssh", "HOST pd-server --force-new-cluster", "command-force-new-cluster-on", parse_ssh),
    other("tiup cluster exec", "NAME [-N HOST,…] [-R ROLE,…] --command TEXT…", "command-tiup-exec",
        parse_tiup_exec),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store], Inspect, "command-df", when::always,
        |ctx| on_store(HostQuery::Df(None), ctx)),
    offer(&[MenuKind::Store], Inspect, "command-lsblk", when::always,
        |ctx| on_store(HostQuery::Lsblk, ctx)),
];

fn on_store(query: HostQuery, ctx: &MenuContext<'_>) -> Option<Request> {
    let (host, _port) = host_and_port(ctx.store?.address);
    show(Query::Host(HostSelector::Ssh(host.to_owned()), query))
}

/// Parses a host's shell command that is typed without `ssh`. `None` for any other program.
pub(crate) fn parse_local(words: &mut Words<'_>) -> Option<Result<Request, ParseError>> {
    if logs::reads_log_file(words) {
        return Some(logs::parse_file_reader(words));
    }
    let program = match words.peek()?.text {
        "df" => parse_df,
        "journalctl" => logs::parse_journalctl,
        "ls" => parse_ls,
        "lsblk" => parse_lsblk,
        // `mount disk of STORE` is the simulator's command.
        "mount" if words.rest().nth(1).is_none_or(|word| word.text != "disk") => parse_mount,
        "systemctl" => parse_systemctl,
        _ => return None,
    };
    words.next();
    Some(program(words))
}

/// The request for a query whose host is not named. `ssh` and `tiup cluster exec` fill it in later.
fn query_on_unnamed_host(query: HostQuery) -> Result<Request, ParseError> {
    Ok(Request::Query(Query::Host(HostSelector::Unnamed, query)))
}

/// Parses flags, and reports an unknown one as not modelled, with `nearest` as the suggestion: the
/// real programs have far more flags than are simulated.
fn parse_flags(words: &mut Words<'_>, known: &str, nearest: &str) -> Result<Flags, ParseError> {
    Flags::parse(words, known).map_err(|mut error| {
        if let Problem::UnknownFlag(_) = error.problem {
            error.problem = Problem::NotModelled(nearest.to_owned());
        }
        error
    })
}

/// Parses a path, and removes its trailing slashes unless it is the root.
fn parse_path(word: Word<'_>) -> Result<String, ParseError> {
    let path = plain_name(word)?;
    let trimmed = path.trim_end_matches('/');
    Ok(if trimmed.is_empty() { "/" } else { trimmed }.to_owned())
}

/// Parses the name of a systemd unit, which may end in `.service`.
fn parse_unit(word: Word<'_>) -> Result<String, ParseError> {
    plain_name(Word { text: word.text.trim_end_matches(".service"), ..word })
}

fn parse_df(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let flags = parse_flags(words, "--human-readable|-h", "ssh HOST df -h")?;
    flags.expect_at_most(1)?;
    query_on_unnamed_host(HostQuery::Df(
        flags.positional.first().map(|directory| parse_path(directory.word())).transpose()?,
    ))
}

/// Parses the arguments of `ls`. The simulated files have only names, so the usual flags for more
/// details change nothing.
fn parse_ls(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let nearest = "ssh HOST ls /tikv/STORE/data";
    let flags = parse_flags(words, "-l -a -h -t -r", nearest)?;
    let [directory] = flags.positional.as_slice() else {
        return Err(words.error_at_end(Problem::NotModelled(nearest.to_owned())));
    };
    query_on_unnamed_host(HostQuery::List(parse_path(directory.word())?))
}

fn parse_lsblk(words: &mut Words<'_>) -> Result<Request, ParseError> {
    match words.peek() {
        Some(word) => Err(word.error(Problem::NotModelled("ssh HOST lsblk".to_owned()))),
        None => query_on_unnamed_host(HostQuery::Lsblk),
    }
}

/// Parses the arguments of `mount`: `-a`, or a device, a directory or both.
fn parse_mount(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let flags = parse_flags(words, "--all|-a --types|-t= --options|-o=", "ssh HOST sudo mount -a")?;
    // `mount -a` takes no further argument.
    flags.expect_at_most(if flags.has("--all") { 0 } else { 2 })?;
    // Without arguments, `mount` would list what is mounted, so suggest `df` instead.
    if flags.positional.is_empty() && !flags.has("--all") {
        return Err(words.error_at_end(Problem::NotModelled("ssh HOST df -h".to_owned())));
    }
    let names = flags.positional.iter().map(|name| parse_path(name.word()));
    ok_command(HostAction::Mount(names.collect::<Result<_, _>>()?).on(HostSelector::Unnamed))
}

/// Parses `VERB UNIT`. `status` is a query, and the other verbs are commands.
fn parse_systemctl(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let nearest = "ssh HOST systemctl status tikv-20160";
    let flags = parse_flags(words, "--no-pager --full|-l", nearest)?;
    let verb = flags.positional.first().map_or("", |verb| verb.text.as_str());
    // `None` for `status`, which changes nothing, and for an unknown verb.
    let change = ServiceVerb::ALL.into_iter().find(|known| known.name() == verb);
    if change.is_none() && verb != "status" {
        return Err(words.error_at_end(Problem::NotModelled(nearest.to_owned())));
    }

    flags.expect_at_most(2)?;
    let unit = flags.positional.get(1).ok_or_else(|| words.expected("expect-unit"))?;
    let unit = parse_unit(unit.word())?;
    match change {
        Some(verb) => ok_command(HostAction::Systemctl(verb, unit).on(HostSelector::Unnamed)),
        None => query_on_unnamed_host(HostQuery::Status(unit)),
    }
}

/// Parses `[FLAGS] [USER@]HOST COMMAND`.
fn parse_ssh(words: &mut Words<'_>) -> Result<Request, ParseError> {
    // ssh's own flags stand before the host.
    while let Some(flag) = words.peek().filter(|word| word.text.starts_with('-')) {
        words.next();
        // These flags take a value: key file, login, option and port.
        if ["-i", "-l", "-o", "-p"].contains(&flag.text) {
            words.next_word("expect-flag-value")?;
        }
    }

    let login = words.next_word("expect-host")?;
    let host =
        plain_name(Word { text: login.text.rsplit('@').next().unwrap_or_default(), ..login })?;
    let first = words.peek().ok_or_else(|| words.expected("expect-remote-command"))?;
    let arguments: Vec<String> =
        words.shell_arguments().into_iter().map(|argument| argument.text).collect();
    parse_remote(HostSelector::Ssh(host), Word { text: &arguments.join(" "), ..first })
}

/// Parses `tiup cluster exec NAME --command '…'`, which runs a shell command on the selected nodes.
fn parse_tiup_exec(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let known = format!("{} --command= --sudo", selection_flags());
    let flags = parse_with_cluster_name(words, &known, NAME_ONLY)?;
    let example = "tiup cluster exec prod -N tikv-1 --command 'df -h'".to_owned();
    let missing = || words.expected(Expected::OneOf(vec!["--command".to_owned()], example));
    parse_remote(
        HostSelector::Exec(selected_nodes(&flags)?),
        flags.value("--command").ok_or_else(missing)?,
    )
}

/// Parses `line`, the command that `ssh` or `tiup cluster exec` runs on `hosts`.
#[expect(clippy::wildcard_enum_match_arm, reason = "few queries of many are about a host")]
fn parse_remote(hosts: HostSelector, line: Word<'_>) -> Result<Request, ParseError> {
    let unknown = || line.error(Problem::NotModelled("ssh HOST df -h".to_owned()));
    let mut words = Words::new(1, line.text);
    words.strip_path();
    if words.peek().is_some_and(|word| ["pd-server", "pd-recover"].contains(&word.text)) {
        return parse_pd_program(&hosts, line);
    }
    let programs = ["cat", "df", "journalctl", "ls", "lsblk", "mount", "systemctl", "tikv-ctl"];
    let is_host_program = words.peek().is_some_and(|word| programs.contains(&word.text));
    if !is_host_program && !logs::reads_log_file(&words) {
        // Prefer the suggestion for this particular program, if there is one.
        let matched_words = 0;
        not_modelled::check(&words, matched_words).map_err(|error| line.error(error.problem))?;
        return Err(unknown());
    }

    // Parse it as if it were typed alone, and then fill in the hosts.
    let mut request = parse(line.text).map_err(|error| line.error(error.problem))?;
    let target = match &mut request {
        Request::Command(Command::Machine(MachineCommand::OnHost(target, _))) => target,
        Request::Query(query) => match query.source_mut() {
            Query::Host(target, _)
            | Query::RaftRegion { at: TikvCtlTarget::Directory(target, _), .. } => target,
            // Simulated files are not on any host.
            Query::File(_) => return Err(unknown()),
            // This is tikv-ctl with a path that names its store, so it needs no host.
            _ => return Ok(request),
        },
        Request::Command(_) | Request::Wait(_) => return Ok(request),
    };
    *target = hosts;

    // On several hosts, a pipe within the command differs from one behind it.
    if let Request::Query(Query::Piped(source, filters)) = &request
        && let Query::Host(hosts @ HostSelector::Exec(_), query) = &**source
    {
        let piped = HostQuery::Piped(Box::new(query.clone()), filters.clone());
        return Ok(Request::Query(Query::Host(hosts.clone(), piped)));
    }
    Ok(request)
}

/// Parses a `line` that runs `pd-server` or `pd-recover` on `hosts`. Only the host of `pd-server`
/// matters: it selects the member whose disk the new PD cluster begins with.
fn parse_pd_program(hosts: &HostSelector, line: Word<'_>) -> Result<Request, ParseError> {
    let request = parse(line.text).map_err(|error| line.error(error.problem))?;
    if request != Request::Command(PdCommand::ForceNewPdCluster.into()) {
        // Suggest the same line without a host.
        return Err(line.error(Problem::NotModelled(request.to_string())));
    }
    if let HostSelector::Ssh(host) = hosts
        && let Some(member) = PdMemberId::from_name(host)
    {
        return ok_command(PdCommand::ForceNewPdClusterOn(member));
    }
    Err(line.error(Problem::NotModelled("ssh pd-MEMBER pd-server --force-new-cluster".to_owned())))
}

/// The text of a command for the shell of these hosts.
pub(crate) fn line(hosts: &HostSelector, command: &str) -> String {
    match hosts {
        HostSelector::Unnamed => command.to_owned(),
        HostSelector::Ssh(host) => format!("ssh {host} {command}"),
        HostSelector::Exec(nodes) => {
            let filters = node_flags(nodes);
            let command = shell::quoted(command);
            format!("tiup cluster exec regionscope{filters} --command {command}")
        }
    }
}
