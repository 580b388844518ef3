//! Parses a command that is meant for a real cluster into an [`Invocation`].
//!
//! Every word is either understood or an error: a part of a line is never taken for all of it.

use crate::families::host::launchers::skip_launchers;
use crate::families::pd::curl;
use crate::families::pd::prefix::{parse_pd_ctl_flags, skip_pd_ctl_name};
use crate::families::sql::tables;
use crate::families::tiup::options::skip_global_flags;
use crate::grammar::arguments::{GivenArgument, RealCommand};
use crate::line::parse::{check_hyphens, parse_by_grammar, piped_into_pd_ctl};
use crate::line::pasted::split_pasted;
use crate::read::error::{ParseError, Problem};
use crate::read::flags::Flags;
use crate::read::shell;
use crate::read::words::{Word, Words};
use crate::request::invocation::{Invocation, TiupCall};

impl Invocation {
    /// Parses a command as it is pasted: it may have a prompt, a comment and continued lines.
    ///
    /// # Errors
    /// If any part of the text is not understood, or if it has more than one command.
    pub fn parse(text: &str) -> Result<Invocation, ParseError> {
        Invocation::parse_with_arguments(text).map(|(invocation, _arguments)| invocation)
    }

    /// The same, with the flags and operands whose values the parser has not checked.
    ///
    /// # Errors
    /// As [`Invocation::parse`].
    pub fn parse_with_arguments(
        text: &str,
    ) -> Result<(Invocation, Vec<GivenArgument>), ParseError> {
        let mut commands = split_pasted(text.lines()).filter(|command| command != ";");
        let line = commands.next().unwrap_or_default();
        if let Some(second) = commands.next() {
            return Err(Words::new(2, &second).expected("expect-one-command"));
        }
        Words::check_line(1, &line)?;

        let mut arguments = Vec::new();
        Ok((parse_line(&line, &mut arguments)?, arguments))
    }
}

fn parse_line(line: &str, arguments: &mut Vec<GivenArgument>) -> Result<Invocation, ParseError> {
    let mut words = Words::new(1, line);
    if words.is_empty() {
        return Err(words.error_at_end(Problem::Empty));
    }
    if tables::is_sql(&words) {
        let invocation = tables::parse_real_tiflash_replica(&words)?;
        if let Invocation::SetTiflashReplica { table, .. } = &invocation {
            arguments.push(RealCommand::SetTiflashReplica.given("TABLE", table));
        }
        return Ok(invocation);
    }
    check_hyphens(&words)?;

    if let Some((command, program)) = shell::split_at(line, '|')
        && let Some(joined) = piped_into_pd_ctl(command, program)
    {
        return parse_line(&joined, arguments);
    }
    if let Some(offset) = shell::find_operator(line) {
        let rest =
            Word { text: &line[offset..], line: 1, column: line[..offset].chars().count() + 1 };
        let ends_command = rest.text.starts_with([';', '&', '|']);
        let key = if ends_command { "expect-one-command" } else { "expect-plain-argument" };
        return Err(rest.expected(key));
    }

    words.unquote();
    skip_launchers(&mut words)?;
    parse_program(line, &mut words, arguments)
}

/// Parses the `words` of `line` from the program's name on, and adds its `arguments`.
fn parse_program(
    line: &str,
    words: &mut Words<'_>,
    arguments: &mut Vec<GivenArgument>,
) -> Result<Invocation, ParseError> {
    if let Some(call) = parse_tiup_cluster(words.clone(), arguments)? {
        return Ok(Invocation::Tiup(call));
    }
    if let Some(invocation) = parse_host_command(words) {
        return Ok(invocation);
    }
    if words.skip("kubectl") {
        arguments.extend(RealCommand::Kubectl.given_arguments(words.clone(), &[])?);
        return parse_kubectl(words);
    }
    if words.skip("curl") {
        arguments.extend(RealCommand::Curl.given_arguments(words.clone(), &[])?);
        let (pd_url, request) = curl::parse_call(None, words)?;
        return Ok(Invocation::Console { request, pd_urls: vec![pd_url] });
    }

    if let ["tiup", component, "pd", ..] = texts(words)[..]
        && let Some(version) = component.strip_prefix("ctl")
    {
        arguments.push(RealCommand::PdCtl.given("ctl:VERSION", version.trim_start_matches(':')));
    }
    // pd-ctl's own prompt takes its commands without the program's name.
    let is_at_prompt = words.peek().is_some_and(|word| matches!(word.text, "store" | "unsafe"));
    let is_for_pd_ctl = skip_pd_ctl_name(words)? || is_at_prompt;
    let pd_ctl_words = words.clone();
    let pd_urls = if is_for_pd_ctl { parse_pd_ctl_flags(words)? } else { Vec::new() };
    let invocation = if let ["store", "delete", "addr", address] = texts(words)[..] {
        Invocation::DeleteStoreAt { address: address.to_owned(), pd_urls }
    } else {
        let request = parse_by_grammar(line, words, is_for_pd_ctl)?;
        Invocation::Console { request, pd_urls }
    };
    if is_for_pd_ctl {
        arguments.extend(RealCommand::PdCtl.given_arguments(pd_ctl_words, &[])?);
    }
    Ok(invocation)
}

/// Parses `tiup cluster`, `tiup cluster:VERSION` or `tiup-cluster`, and adds its `arguments`.
/// `None` for another program, and for a subcommand that is no [`TiupCall`].
fn parse_tiup_cluster(
    mut words: Words<'_>,
    arguments: &mut Vec<GivenArgument>,
) -> Result<Option<TiupCall>, ParseError> {
    let (program_length, version) = match texts(&words)[..] {
        ["tiup-cluster", ..] => (1, None),
        ["tiup", "cluster", ..] => (2, None),
        ["tiup", component, ..] if component.starts_with("cluster:") => {
            (2, component.strip_prefix("cluster:"))
        }
        _ => return Ok(None),
    };
    for _ in 0..program_length {
        words.next();
    }

    let all_words = words.clone();
    skip_global_flags(&mut words)?;
    let parsed = words.next().and_then(|verb| TiupCall::parse(verb.text, &mut words));
    let Some((command, call)) = parsed else { return Ok(None) };
    let call = call?;

    let last_operand = if command == RealCommand::Patch { "PACKAGE" } else { "VERSION" };
    arguments.extend(version.map(|version| command.given("cluster:VERSION", version)));
    arguments.extend(command.given_arguments(all_words, &["NAME", last_operand])?);
    Ok(Some(call))
}

/// Parses the commands that stop everything on one machine. `None` for any other line, also for
/// `reboot HOST`: the real `reboot` takes no host, and reboots the machine on which it is typed.
fn parse_host_command(words: &Words<'_>) -> Option<Invocation> {
    let host = match texts(words)[..] {
        ["stop", "host", host] => return Some(Invocation::StopHost(host.to_owned())),
        ["restart" | "reboot", "host", host] => host,
        ["ssh", login, "reboot"] | ["ssh", login, "sudo", "reboot"] => login.rsplit('@').next()?,
        _ => return None,
    };
    Some(Invocation::RestartHost(host.to_owned()))
}

fn parse_kubectl(words: &mut Words<'_>) -> Result<Invocation, ParseError> {
    let flags = Flags::parse(words, &RealCommand::Kubectl.flags())?;
    let arguments: Vec<&str> = flags.positional.iter().map(|word| word.text.as_str()).collect();
    let ["delete", "pod", pod] = arguments[..] else {
        return Err(words.error_at_end(Problem::NotModelled("kubectl delete pod …".to_owned())));
    };
    let namespace = flags.value("--namespace").map(|word| word.text.to_owned());
    Ok(Invocation::DeletePod { pod: pod.to_owned(), namespace })
}

fn texts<'a>(words: &Words<'a>) -> Vec<&'a str> {
    words.rest().map(|word| word.text).collect()
}
