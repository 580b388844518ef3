//! Parses a command that is meant for a real cluster, so that `diagnose --before` can judge it.
//!
//! The console has one cluster, so its [`Request`] forgets which one a line names. An
//! [`Invocation`] keeps that, and also covers a few commands that the simulation cannot carry out.
//! Every word is either understood or an error: a part of a line is never taken for all of it.

use crate::error::{ParseError, Problem};
use crate::flags::Flags;
use crate::request::Request;
use crate::tiup_call::TiupCall;
use crate::words::{Word, Words, is_name};
use crate::{curl, shell, split_pasted, tables, tiup};

/// The environment variables that may stand before a command. Others can redirect it, as `PD_ADDR`
/// does for pd-ctl. `HOME` and `TIUP_HOME` select another set of TiUP's topologies.
const HARMLESS_VARIABLES: [&str; 4] = ["LANG", "LC_ALL", "PATH", "TIUP_MIRRORS"];

/// One command for a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Invocation {
    Tiup(TiupCall),
    /// `pd-ctl store delete addr ADDRESS`.
    DeleteStoreAt {
        address: String,
        pd_urls: Vec<String>,
    },
    /// `ALTER TABLE … SET TIFLASH REPLICA`.
    SetTiflashReplica {
        table: String,
        count: u64,
        location_labels: Vec<String>,
    },
    StopHost(String),
    RestartHost(String),
    /// `kubectl delete pod`.
    DeletePod {
        pod: String,
        namespace: Option<String>,
    },
    /// Any other line of the console, such as a command of pd-ctl.
    Console {
        request: Request,
        pd_urls: Vec<String>,
    },
}

impl Invocation {
    /// Parses a command as it is pasted: it may have a prompt, a comment and continued lines.
    ///
    /// # Errors
    /// If any part of the text is not understood, or if it has more than one command.
    pub fn parse(text: &str) -> Result<Invocation, ParseError> {
        let mut commands = split_pasted(text.lines()).filter(|command| command != ";");
        let line = commands.next().unwrap_or_default();
        if let Some(second) = commands.next() {
            return Err(Words::new(2, &second).expected("expect-one-command"));
        }
        Words::check_line(1, &line)?;
        parse_line(&line)
    }

    /// The URLs at which the command looks for PD: those of pd-ctl's `-u`, or that of curl.
    pub fn pd_urls(&self) -> &[String] {
        match self {
            Invocation::DeleteStoreAt { pd_urls, .. } | Invocation::Console { pd_urls, .. } => {
                pd_urls
            }
            Invocation::Tiup(_)
            | Invocation::SetTiflashReplica { .. }
            | Invocation::StopHost(_)
            | Invocation::RestartHost(_)
            | Invocation::DeletePod { .. } => &[],
        }
    }
}

fn parse_line(line: &str) -> Result<Invocation, ParseError> {
    let mut words = Words::new(1, line);
    if words.is_empty() {
        return Err(words.error_at_end(Problem::Empty));
    }
    if tables::is_sql(&words) {
        return tables::parse_real_tiflash_replica(&words);
    }
    crate::check_hyphens(&words)?;

    if let Some((command, program)) = shell::split_at(line, '|')
        && let Some(joined) = crate::piped_into_pd_ctl(command, program)
    {
        return parse_line(&joined);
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
    parse_program(line, &mut words)
}

/// Consumes `sudo`, `env` and assignments of variables, and removes the directory of the program
/// that follows them.
pub(crate) fn skip_launchers(words: &mut Words<'_>) -> Result<(), ParseError> {
    while let Some(word) = words.peek() {
        if let Some((variable, _value)) = word.text.split_once('=')
            && is_name(variable)
        {
            if !HARMLESS_VARIABLES.contains(&variable) {
                return Err(word.expected("expect-program"));
            }
            words.next();
            continue;
        }

        words.strip_directory();
        if words.skip("sudo") {
            skip_sudo_flags(words)?;
        } else if !words.skip("env") {
            return Ok(());
        }
    }
    Err(words.error_at_end(Problem::Empty))
}

/// Consumes the flags of `sudo` that only choose the user and the environment.
fn skip_sudo_flags(words: &mut Words<'_>) -> Result<(), ParseError> {
    while let Some(flag) = words.peek().filter(|word| word.text.starts_with('-')) {
        words.next();
        match flag.text {
            "-E" | "-H" | "-i" | "-n" | "--" => {}
            "-u" | "-Eu" | "-Hu" | "-iu" | "--user" => _ = words.next_word("expect-flag-value")?,
            user if user.starts_with("--user=") => {}
            unknown => return Err(flag.error(Problem::UnknownFlag(unknown.to_owned()))),
        }
    }
    Ok(())
}

/// Parses the `words` of `line` from the program's name on.
fn parse_program(line: &str, words: &mut Words<'_>) -> Result<Invocation, ParseError> {
    if let Some(call) = parse_tiup_cluster(words.clone())? {
        return Ok(Invocation::Tiup(call));
    }
    if let Some(invocation) = parse_host_command(words) {
        return Ok(invocation);
    }
    if words.skip("kubectl") {
        return parse_kubectl(words);
    }
    if words.skip("curl") {
        let (pd_url, request) = curl::parse_call(None, words)?;
        return Ok(Invocation::Console { request, pd_urls: vec![pd_url] });
    }

    // pd-ctl's own prompt takes its commands without the program's name.
    let is_at_prompt = words.peek().is_some_and(|word| matches!(word.text, "store" | "unsafe"));
    let is_for_pd_ctl = crate::skip_pd_ctl_name(words)? || is_at_prompt;
    let pd_urls = if is_for_pd_ctl { crate::parse_pd_ctl_flags(words)? } else { Vec::new() };
    if let ["store", "delete", "addr", address] = texts(words)[..] {
        return Ok(Invocation::DeleteStoreAt { address: address.to_owned(), pd_urls });
    }
    let request = crate::parse_by_grammar(line, words, is_for_pd_ctl)?;
    Ok(Invocation::Console { request, pd_urls })
}

/// Parses `tiup cluster`, `tiup cluster:VERSION` or `tiup-cluster`. `None` for another program, and
/// for a subcommand that is no [`TiupCall`].
fn parse_tiup_cluster(mut words: Words<'_>) -> Result<Option<TiupCall>, ParseError> {
    let is_cluster = |word: Word<'_>| word.text == "cluster" || word.text.starts_with("cluster:");
    let is_tiup_cluster =
        words.skip("tiup-cluster") || (words.skip("tiup") && words.next().is_some_and(is_cluster));
    if !is_tiup_cluster {
        return Ok(None);
    }
    tiup::skip_global_flags(&mut words)?;
    words.next().and_then(|verb| TiupCall::parse(verb.text, &mut words)).transpose()
}

/// Parses the commands that stop everything on one machine. `None` for any other line.
fn parse_host_command(words: &Words<'_>) -> Option<Invocation> {
    let host = match texts(words)[..] {
        ["stop", "host", host] => return Some(Invocation::StopHost(host.to_owned())),
        ["restart" | "reboot", "host", host] | ["reboot", host] => host,
        ["ssh", login, "reboot"] | ["ssh", login, "sudo", "reboot"] => login.rsplit('@').next()?,
        _ => return None,
    };
    Some(Invocation::RestartHost(host.to_owned()))
}

fn parse_kubectl(words: &mut Words<'_>) -> Result<Invocation, ParseError> {
    let flags = Flags::parse(words, "--namespace|-n=")?;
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
