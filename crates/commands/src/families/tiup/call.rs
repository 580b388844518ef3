//! The arguments of the subcommands of `tiup cluster` that act on deployed nodes. The console and
//! [`Invocation`](crate::Invocation) both read them here, into a [`TiupCall`].

use sim::limits::MAX_COUNT;
use sim::tiup::{NodeSelector, Rolling, TiupAction, TiupRole, UpgradeTarget, is_whole_pd};
use sim::{PdCommand, Release, Version};

use crate::families::tiup::options::{
    NAME_AND_ARGUMENT, NAME_ONLY, parse_with_cluster_name, selected_nodes,
};
use crate::grammar::arguments::RealCommand;
use crate::read::error::{ParseError, Problem};
use crate::read::flags::Flags;
use crate::read::words::{Words, number_up_to};
use crate::request::invocation::{TiupCall, TiupVerb};
use crate::request::{Request, ok_command};

impl TiupCall {
    /// Parses the `words` after the subcommand `verb`, and says which command that is. `None` if it
    /// is not one of this module.
    pub(crate) fn parse(
        verb: &str,
        words: &mut Words<'_>,
    ) -> Option<(RealCommand, Result<TiupCall, ParseError>)> {
        use RealCommand::{Patch, Prune, Reload, ScaleIn, StartOrStop, Upgrade};
        Some(match verb {
            "stop" => (StartOrStop, parse_process_action(TiupAction::Stop, words)),
            "start" => (StartOrStop, parse_process_action(TiupAction::Start, words)),
            "restart" => (StartOrStop, parse_process_action(TiupAction::Restart, words)),
            "reload" => (Reload, parse_reload(words)),
            "upgrade" => (Upgrade, parse_upgrade(words)),
            "patch" => (Patch, parse_patch(words)),
            "scale-in" => (ScaleIn, parse_scale_in(words)),
            "prune" => (Prune, parse_prune(words)),
            _ => return None,
        })
    }

    fn from_flags(verb: TiupVerb, flags: &Flags) -> Result<TiupCall, ParseError> {
        let cluster = flags.positional.first().map(|name| name.text.clone());
        Ok(TiupCall { cluster, verb, nodes: selected_nodes(flags)?, version: None })
    }

    /// The console's request, in which the cluster's name makes no difference. Starting or stopping
    /// all of PD and nothing else becomes `start pd` or `stop pd`.
    pub(crate) fn into_request(self) -> Result<Request, ParseError> {
        let TiupVerb::Action(action) = self.verb else {
            let problem = Problem::NotModelled("tiup cluster reload …".to_owned());
            return Err(ParseError { line: 1, column: 1, problem });
        };

        // PD is selected by `-R pd`, or by a node ID that stands for all of its members.
        let is_only_pd = match self.nodes.filters() {
            ([], roles) => roles == [TiupRole::Pd],
            (ids, roles) => roles.is_empty() && ids.iter().all(|id| is_whole_pd(id)),
        };
        match (is_only_pd, action) {
            (true, TiupAction::Stop) => ok_command(PdCommand::StopPd),
            (true, TiupAction::Start) => ok_command(PdCommand::StartPd),
            (_, action) => ok_command(action.on(self.nodes)),
        }
    }
}

/// Parses the arguments of `start`, `stop` or `restart`.
pub(crate) fn parse_process_action(
    action: TiupAction,
    words: &mut Words<'_>,
) -> Result<TiupCall, ParseError> {
    let flags = parse_with_cluster_name(words, &RealCommand::StartOrStop.flags(), NAME_ONLY)?;
    TiupCall::from_flags(TiupVerb::Action(action), &flags)
}

pub(crate) fn parse_reload(words: &mut Words<'_>) -> Result<TiupCall, ParseError> {
    let flags = parse_with_cluster_name(words, &RealCommand::Reload.flags(), NAME_ONLY)?;
    TiupCall::from_flags(TiupVerb::Action(TiupAction::Reload(rolling_options(&flags)?)), &flags)
}

/// Parses the arguments of `upgrade`: the cluster's name, the version, and flags.
pub(crate) fn parse_upgrade(words: &mut Words<'_>) -> Result<TiupCall, ParseError> {
    let flags = parse_with_cluster_name(words, &RealCommand::Upgrade.flags(), NAME_AND_ARGUMENT)?;
    let expected_key = "expect-listed-release";
    let name = flags.positional.get(1).ok_or_else(|| words.expected(expected_key))?.word();
    let release = Release::from_name(name.text).ok_or_else(|| name.expected(expected_key))?;

    let version = name.text.strip_prefix('v').unwrap_or(name.text).to_owned();
    let target = UpgradeTarget { version, release };
    let verb = TiupVerb::Action(TiupAction::Upgrade(target, rolling_options(&flags)?));
    Ok(TiupCall { version: Version::parse(name.text), ..TiupCall::from_flags(verb, &flags)? })
}

/// Parses the arguments of `patch`: the cluster's name, the package, and flags.
fn parse_patch(words: &mut Words<'_>) -> Result<TiupCall, ParseError> {
    let flags = parse_with_cluster_name(words, &RealCommand::Patch.flags(), NAME_AND_ARGUMENT)?;
    if flags.positional.len() < NAME_AND_ARGUMENT {
        return Err(words.expected("expect-patch-package"));
    }
    TiupCall::from_flags(TiupVerb::Patch(rolling_options(&flags)?), &flags)
}

/// Parses the arguments of `scale-in`, which has to name the nodes to remove.
pub(crate) fn parse_scale_in(words: &mut Words<'_>) -> Result<TiupCall, ParseError> {
    let flags = parse_with_cluster_name(words, &RealCommand::ScaleIn.flags(), NAME_ONLY)?;
    if flags.value("--node").is_none() {
        return Err(words.expected("expect-node-addresses"));
    }
    let action = TiupAction::ScaleIn { force: flags.has("--force") };
    let mut call = TiupCall::from_flags(TiupVerb::Action(action), &flags)?;
    // Here `-N` is no filter: an empty one names no node, instead of all.
    if call.nodes == NodeSelector::All {
        call.nodes = NodeSelector::At(vec![String::new()]);
    }
    Ok(call)
}

pub(crate) fn parse_prune(words: &mut Words<'_>) -> Result<TiupCall, ParseError> {
    let flags = parse_with_cluster_name(words, &RealCommand::Prune.flags(), NAME_ONLY)?;
    let action = TiupAction::Prune { force: flags.has("--force") };
    TiupCall::from_flags(TiupVerb::Action(action), &flags)
}

/// The options of a rolling restart. For `upgrade` and `patch`, `--skip-restart` is `--offline`.
fn rolling_options(flags: &Flags) -> Result<Rolling, ParseError> {
    let transfer_timeout_s = match flags.value("--transfer-timeout") {
        Some(word) => number_up_to(MAX_COUNT, word, word.text, "expect-number")?,
        None => Rolling::default().transfer_timeout_s,
    };
    let skip_restart = flags.has("--skip-restart") || flags.has("--offline");
    Ok(Rolling { force: flags.has("--force"), transfer_timeout_s, skip_restart })
}
