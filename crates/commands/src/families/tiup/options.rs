//! The arguments that the subcommands of `tiup cluster` share: the cluster's name, the global
//! flags, and the selection of nodes.

use sim::tiup::{NodeSelector, TiupRole};

use crate::grammar::arguments::{RealCommand, TIUP_COMMANDS};
use crate::read::error::{ParseError, Problem};
use crate::read::flags::Flags;
use crate::read::shell;
use crate::read::words::{Word, Words, split_flag};

/// The positional arguments of a subcommand that takes only the cluster's name.
pub(crate) const NAME_ONLY: usize = 1;
/// The positional arguments of a subcommand that also takes a version or a file.
pub(crate) const NAME_AND_ARGUMENT: usize = 2;

/// The flags of every subcommand, which have no effect in the simulation.
pub(crate) fn global_flags() -> String {
    RealCommand::shared_flags(TIUP_COMMANDS)
}

/// The global flags, with `--node` and `--role`.
pub(crate) fn selection_flags() -> String {
    RealCommand::StartOrStop.flags()
}

const NOT_MODELLED: &str = "--evict-leaders --restore-leaders --init --stage1 --stage2 --uptime \
                            --dashboard --version --versions --labels --process --format";

/// Consumes the global flags that stand before the subcommand.
pub(crate) fn skip_global_flags(words: &mut Words<'_>) -> Result<(), ParseError> {
    let global_flags = global_flags();
    while let Some(word) = words.peek()
        && let Some((name, attached)) = split_flag(word.text)
    {
        let has_name = |spec: &&str| spec.split(['|', '=']).any(|alias| alias == name);
        let spec = global_flags.split(' ').find(has_name);
        words.next();
        let takes_value = spec.map(|spec| spec.ends_with('='));
        match (takes_value, attached) {
            (Some(true), "") => _ = words.next_word("expect-flag-value")?,
            (Some(true), _) | (Some(false), "") => {}
            // After a switch, as in `-yN`, another flag would follow.
            (Some(false) | None, _) => {
                return Err(word.error(Problem::UnknownFlag(word.text.to_owned())));
            }
        }
    }
    Ok(())
}

/// Parses the `known` flags. Reports TiUP's other flags as not modelled.
pub(crate) fn parse_flags(words: &mut Words<'_>, known: &str) -> Result<Flags, ParseError> {
    Flags::parse(words, known).map_err(|mut error| {
        if let Problem::UnknownFlag(flag) = &error.problem
            && NOT_MODELLED.split(' ').any(|known| known == flag)
        {
            error.problem = Problem::NotModelled("tiup cluster display".to_owned());
        }
        error
    })
}

/// Parses the flags of a command with at most `max_positional` positional arguments, of which the
/// first is the cluster's name.
pub(crate) fn parse_with_cluster_name(
    words: &mut Words<'_>,
    known: &str,
    max_positional: usize,
) -> Result<Flags, ParseError> {
    let flags = parse_flags(words, known)?;
    flags.expect_at_most(max_positional)?;
    // Saved scenarios may omit the name if they select nodes.
    if flags.positional.is_empty() && selected_nodes(&flags)? == NodeSelector::All {
        return Err(words.expected("expect-cluster-name"));
    }
    Ok(flags)
}

/// The nodes that `--node` and `--role` select.
pub(crate) fn selected_nodes(flags: &Flags) -> Result<NodeSelector, ParseError> {
    let role = |word: Word<'_>| {
        let known = TiupRole::ALL.into_iter().find(|role| role.name() == word.text);
        known.ok_or_else(|| word.expected("expect-role"))
    };
    let roles: Vec<TiupRole> =
        flags.list("--role").into_iter().map(role).collect::<Result<_, _>>()?;
    let ids: Vec<String> = flags.list("--node").iter().map(|id| id.text.to_owned()).collect();
    Ok(match (ids.is_empty(), roles.is_empty()) {
        (true, true) => NodeSelector::All,
        (false, true) => NodeSelector::At(ids),
        (true, false) => NodeSelector::Roles(roles),
        (false, false) => NodeSelector::Both(ids, roles),
    })
}

/// The flags that select these nodes, each after a space.
pub(crate) fn node_flags(nodes: &NodeSelector) -> String {
    let (ids, roles) = nodes.filters();
    let roles: Vec<&str> = roles.iter().map(|role| role.name()).collect();
    let mut flags = String::new();
    if !ids.is_empty() {
        flags += &format!(" -N {}", shell::quoted_if_needed(&ids.join(",")));
    }
    if !roles.is_empty() {
        flags += &format!(" -R {}", roles.join(","));
    }
    flags
}
