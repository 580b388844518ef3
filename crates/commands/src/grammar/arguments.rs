//! Every flag and operand of the commands that `diagnose --before` judges, with the type that the
//! real tool gives it and its [`Treatment`]. The parsers take their flags from [`ARGUMENTS`], so no
//! flag can be accepted without a decision on how it affects a command's safety.
//!
//! For example, `--wait-timeout` takes whole seconds. TiUP refuses `5m`. `300` is harmless, because
//! TiUP then only waits longer than usual. `1` is valid, but no check knows whether a node starts
//! that fast. [`GivenArgument::status`] tells these three apart.
//!
//! Sources are paths in TiUP v1.16.5 below `components`, and in PD v8.5.7 below `tools/pd-ctl`.

use sim::Version;

use self::RealCommand::{
    Console, Curl, Environment, Kubectl, Patch, PdCtl, Prune, Reload, ScaleIn, SetTiflashReplica,
    Ssh, StartOrStop, Sudo, Upgrade,
};
use self::Treatment::{Harmless, HarmlessFrom, HarmlessValues, Judged, PartlyJudged, Unjudged};
use self::ValueType::{ClusterName, Int, Name, OneOf, SemVer, Switch, Text, Uint};
use crate::read::error::ParseError;
use crate::read::flags::Flags;
use crate::read::shell;
use crate::read::words::Words;

/// A command that `--before` judges, or something that may stand before one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RealCommand {
    /// `tiup cluster start`, `stop` and `restart`, which have the same flags.
    StartOrStop,
    Reload,
    Upgrade,
    Patch,
    ScaleIn,
    Prune,
    PdCtl,
    Curl,
    Kubectl,
    /// `ssh HOST reboot`.
    Ssh,
    SetTiflashReplica,
    /// The console's `stop`, `start` and `restart` of stores or a host.
    Console,
    Sudo,
    /// The variables that may be set for a command. Others can redirect it, as `PD_ADDR` does for
    /// pd-ctl. `HOME` and `TIUP_HOME` select another set of TiUP's topologies.
    Environment,
}

/// The values that the real tool accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueType {
    /// It needs no value. After `=`, Go's `strconv.ParseBool` reads one.
    Switch,
    /// Go's `uint64`.
    Uint,
    /// Go's `int`.
    Int,
    /// TiUP: `pkg/cluster/clusterutil:ValidateClusterNameOrError`.
    ClusterName,
    /// A version, `nightly` or `latest`. TiUP: `pkg/utils/semver.go:FmtVer`.
    SemVer,
    OneOf(&'static [&'static str]),
    /// Any text but an empty one.
    Name,
    Text,
}

/// How a valid value affects the answer of `--before`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Treatment {
    /// The check of this name in `diagnosis/src/before` judges it.
    Judged(&'static str),
    /// The named check judges only a part: a package's name, for example, but not its contents.
    PartlyJudged(&'static str, Unseen),
    /// No value changes what the command does to the cluster. The row's comment says why.
    Harmless,
    /// A timeout in seconds, which is harmless unless it is shorter than this default.
    HarmlessFrom(u64),
    HarmlessValues(&'static [&'static str]),
    /// No check knows its effect.
    Unjudged,
}

/// The part of an argument that cannot be checked from the cluster's files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unseen {
    Package,
    ReleaseNotes,
    /// TiFlash supports neither temporary tables nor all character sets.
    TableDefinition,
    /// Whether this version of a component of TiUP was ever published.
    ToolVersion,
}

/// A row of [`ARGUMENTS`].
#[derive(Debug, PartialEq, Eq)]
pub struct ArgumentSpec {
    pub commands: &'static [RealCommand],
    /// A flag with its aliases, as in `--node|-N`, or an operand in capitals.
    pub names: &'static str,
    pub value_type: ValueType,
    pub treatment: Treatment,
    /// Where the real tool defines it.
    pub source: &'static str,
}

const fn row(
    commands: &'static [RealCommand],
    names: &'static str,
    value_type: ValueType,
    treatment: Treatment,
    source: &'static str,
) -> ArgumentSpec {
    ArgumentSpec { commands, names, value_type, treatment, source }
}

/// The subcommands of `tiup cluster`.
pub(crate) const TIUP_COMMANDS: &[RealCommand] =
    &[StartOrStop, Reload, Upgrade, Patch, ScaleIn, Prune];

/// TiUP multiplies a timeout into nanoseconds of an `int64`, which a larger one overflows.
const MAX_TIMEOUT_S: u64 = i64::MAX as u64 / 1_000_000_000;

/// The operands of a command are in the order in which they are typed.
#[rustfmt::skip] // Keeps the rows of the table compact.
pub static ARGUMENTS: &[ArgumentSpec] = &[
    // Where TiUP's versions differ, as in `prune`, the checks assume the worse behavior.
    row(TIUP_COMMANDS, "cluster:VERSION", SemVer,
        PartlyJudged("check_tool_version", Unseen::ToolVersion), "cluster/main.go"),
    row(TIUP_COMMANDS, "NAME", ClusterName, Judged("check_cluster_name"),
        "cluster/command/root.go"),
    // It only answers TiUP's questions.
    row(TIUP_COMMANDS, "--yes|-y", Switch, Harmless, "cluster/command/root.go"),
    // Both clients reach the same machines. `none` runs everything on the control machine.
    row(TIUP_COMMANDS, "--ssh", OneOf(&["", "builtin", "system", "none"]),
        HarmlessValues(&["", "builtin", "system"]), "cluster/command/root.go"),
    // With a longer timeout, TiUP is only more patient. With a shorter one, it may give up halfway.
    row(TIUP_COMMANDS, "--ssh-timeout", Uint, HarmlessFrom(5), "cluster/command/root.go"),
    row(TIUP_COMMANDS, "--wait-timeout", Uint, HarmlessFrom(120), "cluster/command/root.go"),
    row(&[Reload, Upgrade, Patch, ScaleIn], "--transfer-timeout", Uint, HarmlessFrom(600),
        "cluster/command/reload.go"),
    // It limits parallel tasks such as copying files. A rolling restart stays one node at a time.
    row(TIUP_COMMANDS, "--concurrency|-c", Int, Harmless, "cluster/command/root.go"),
    row(&[StartOrStop, Reload, Patch, ScaleIn], "--node|-N", Text, Judged("check_nodes"),
        "cluster/command/stop.go"),
    row(&[StartOrStop, Reload, Patch], "--role|-R", Text, Judged("check_nodes"),
        "cluster/command/stop.go"),
    row(&[Reload, Upgrade, ScaleIn, Prune], "--force", Switch, Judged("check_force"),
        "cluster/command/scale_in.go"),
    row(&[Reload], "--skip-restart", Switch, Judged("check_effect"), "cluster/command/reload.go"),
    row(&[Upgrade, Patch], "--offline", Switch, Judged("check_effect"),
        "cluster/command/upgrade.go"),
    // TiUP then restarts nodes with a configuration that their program has rejected.
    row(&[Reload, Upgrade], "--ignore-config-check", Switch, Unjudged, "cluster/command/reload.go"),
    row(&[Upgrade], "VERSION", SemVer, PartlyJudged("check_upgrade", Unseen::ReleaseNotes),
        "cluster/command/upgrade.go"),
    // It only permits a downgrade, which is unsafe with or without it.
    row(&[Upgrade], "--ignore-version-check", Switch, Harmless, "cluster/command/upgrade.go"),
    row(&[Patch], "PACKAGE", Name, PartlyJudged("check_package", Unseen::Package),
        "cluster/command/patch.go"),
    // It affects only later scale-outs.
    row(&[Patch], "--overwrite", Switch, Harmless, "cluster/command/patch.go"),

    // Every version of pd-ctl sends the same request, but `tiup ctl` refuses to run without one.
    row(&[PdCtl], "ctl:VERSION", SemVer, PartlyJudged("check_tool_version", Unseen::ToolVersion),
        "ctl/main.go"),
    row(&[PdCtl], "--pd|-u", Text, Judged("check_pd_urls"), "pdctl/ctl.go"),
    // Certificates only decide whether the request reaches PD.
    row(&[PdCtl], "--cacert|--cert|--key", Text, Harmless, "pdctl/ctl.go"),
    row(&[PdCtl], "STORE", Uint, Judged("check_nodes"), "pdctl/command/store_command.go"),
    row(&[PdCtl], "ADDRESS", Name, Judged("check_nodes"), "pdctl/command/store_command.go"),
    row(&[PdCtl], "FAILED_STORES", Name, Judged("check_recovery"),
        "pdctl/command/unsafe_command.go"),
    row(&[PdCtl], "--auto-detect", Switch, Judged("check_recovery"),
        "pdctl/command/unsafe_command.go"),
    row(&[PdCtl], "--timeout|--plan-execution-timeout", Text, Unjudged,
        "pdctl/command/unsafe_command.go"),
    row(&[PdCtl], "--disable-paranoid-check", Switch, Unjudged, "pdctl/command/unsafe_command.go"),

    row(&[Curl], "URL", Name, Judged("check_pd_urls"), "curl(1)"),
    row(&[Curl], "--request|-X", Name, Judged("check_effect"), "curl(1)"),
    // Only a recovery has a body that is understood, and a recovery is never safe.
    row(&[Curl], "--data|-d|--data-raw|--data-binary|--json", Text, Unjudged, "curl(1)"),
    // PD gives some headers a meaning, and a timeout may end the call before PD has answered.
    row(&[Curl], "--header|-H", Text, Unjudged, "curl(1)"),
    row(&[Curl], "--max-time|-m", Text, Unjudged, "curl(1)"),
    // These decide only whether the request reaches PD, and what curl prints.
    row(&[Curl], "--cacert|--cert|-E|--key", Name, Harmless, "curl(1)"),
    row(&[Curl], "--insecure|-k|--location|-L", Switch, Harmless, "curl(1)"),
    row(&[Curl], "--silent|-s|--show-error|-S|--verbose|-v|--include|-i|--fail|-f", Switch,
        Harmless, "curl(1)"),

    row(&[Kubectl], "POD", Name, Judged("check_nodes"), "kubectl-delete(1)"),
    row(&[Kubectl], "--namespace|-n", Text, Judged("check_namespace"), "kubectl(1)"),
    // A user before the host does not change which machine reboots.
    row(&[Ssh, Console], "HOST", Name, Judged("check_nodes"), "ssh(1)"),
    row(&[Console], "STORES", Name, Judged("check_nodes"), "docs/console.md"),
    row(&[SetTiflashReplica], "TABLE", Name,
        PartlyJudged("check_set_replica", Unseen::TableDefinition), "TiDB: parser.y"),
    row(&[SetTiflashReplica], "COUNT", Uint, Judged("check_set_replica"), "TiDB: parser.y"),
    row(&[SetTiflashReplica], "LABELS", Text, Judged("check_set_replica"), "TiDB: parser.y"),

    // These choose only the environment, and whether sudo asks for a password.
    row(&[Sudo], "-E|-H|-i|-n|--", Switch, Harmless, "sudo(8)"),
    // Another user has other topologies, but the cluster's name is still compared with the files.
    row(&[Sudo], "--user|-u|-Eu|-Hu|-iu", Name, Harmless, "sudo(8)"),
    // These choose a language, and where programs are found or downloaded from.
    row(&[Environment], "LANG|LC_ALL|PATH|TIUP_MIRRORS", Text, Harmless, "environ(7)"),
];

impl RealCommand {
    /// The row of the flag, operand or variable with this name or alias.
    pub(crate) fn argument(self, name: &str) -> Option<&'static ArgumentSpec> {
        let mut arguments = ARGUMENTS.iter().filter(|spec| spec.commands.contains(&self));
        arguments.find(|spec| spec.names.split('|').any(|alias| alias == name))
    }

    /// Its flags, in the form that [`Flags::parse`] takes.
    pub(crate) fn flags(self) -> String {
        RealCommand::shared_flags(&[self])
    }

    /// The flags that all of the `commands` have, in the same form.
    pub(crate) fn shared_flags(commands: &[RealCommand]) -> String {
        let is_shared =
            |spec: &&ArgumentSpec| commands.iter().all(|command| spec.commands.contains(command));
        let flags = ARGUMENTS.iter().filter(is_shared).filter(|spec| spec.names.starts_with('-'));
        let with_mark = |spec: &ArgumentSpec| {
            let mark = if spec.value_type == Switch { "" } else { "=" };
            format!("{}{mark}", spec.names)
        };
        flags.map(with_mark).collect::<Vec<_>>().join(" ")
    }

    /// The flags among `words`, and the `operands` that follow the first other word, a subcommand.
    /// An operand that is not named here has had its type checked by the command's parser.
    pub(crate) fn given_arguments(
        self,
        mut words: Words<'_>,
        operands: &[&str],
    ) -> Result<Vec<GivenArgument>, ParseError> {
        let flags = Flags::parse(&mut words, &self.flags())?;
        let values = flags.positional.iter().skip(1).map(|operand| operand.text.as_str());
        let operands = operands.iter().copied().zip(values);
        Ok(flags.all().chain(operands).map(|(name, value)| self.given(name, value)).collect())
    }

    pub(crate) fn given(self, name: &str, value: &str) -> GivenArgument {
        let spec = self.argument(name).expect("the parsers take their names from the table");
        GivenArgument { spec, name: name.to_owned(), value: value.to_owned() }
    }
}

/// A flag or an operand in a command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenArgument {
    pub spec: &'static ArgumentSpec,
    /// The name or alias that was typed.
    pub name: String,
    /// `true` for a switch without a value.
    pub value: String,
}

/// The effect of one argument on the safety of its command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArgumentStatus {
    /// A check judges it, or it is harmless.
    Covered,
    Unjudged,
    /// It is a timeout below this default.
    ShortTimeout(u64),
    /// The real tool refuses its value.
    Refused,
}

impl GivenArgument {
    pub fn status(&self) -> ArgumentStatus {
        let ArgumentSpec { value_type, treatment, .. } = *self.spec;
        let value = self.value.as_str();
        if !value_type.accepts(value) {
            // The shell replaces a variable by a value that is not known here.
            let is_variable = value.contains('$');
            return if is_variable { ArgumentStatus::Unjudged } else { ArgumentStatus::Refused };
        }

        match treatment {
            Judged(_) | PartlyJudged(..) | Harmless => ArgumentStatus::Covered,
            HarmlessValues(values) if values.contains(&value) => ArgumentStatus::Covered,
            HarmlessFrom(default) => match parse_go_uint(value) {
                Some(seconds) if seconds < default => ArgumentStatus::ShortTimeout(default),
                Some(..=MAX_TIMEOUT_S) => ArgumentStatus::Covered,
                Some(_) | None => ArgumentStatus::Unjudged,
            },
            // A switch that is off is as good as absent.
            Unjudged if value_type == Switch && GO_FALSE.contains(&value) => {
                ArgumentStatus::Covered
            }
            HarmlessValues(_) | Unjudged => ArgumentStatus::Unjudged,
        }
    }

    /// The argument as a sentence names it: `--force`, `--wait-timeout=5m` or `master`.
    pub fn written(&self) -> String {
        let GivenArgument { spec, name, value } = self;
        if let Some((component, _)) = name.split_once(':') {
            format!("{component}:{value}").trim_end_matches(':').to_owned()
        } else if !name.starts_with('-') {
            shell::quoted_if_needed(value)
        } else if spec.value_type == Switch && value == "true" {
            name.clone()
        } else {
            format!("{name}={value}")
        }
    }
}

const GO_TRUE: [&str; 6] = ["1", "t", "T", "true", "True", "TRUE"];
const GO_FALSE: [&str; 6] = ["0", "f", "F", "false", "False", "FALSE"];

impl ValueType {
    fn accepts(self, value: &str) -> bool {
        match self {
            Switch => GO_TRUE.contains(&value) || GO_FALSE.contains(&value),
            Uint => parse_go_uint(value).is_some(),
            Int => {
                let digits = value.strip_prefix(['-', '+']).unwrap_or(value);
                parse_go_uint(digits).is_some_and(|number| i64::try_from(number).is_ok())
            }
            ClusterName => {
                let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
                !value.is_empty() && value.chars().all(is_allowed)
            }
            SemVer => Version::parse(value).is_some() || ["nightly", "latest"].contains(&value),
            OneOf(values) => values.contains(&value),
            Name => !value.is_empty(),
            Text => true,
        }
    }
}

/// Reads a number as Go's flags do, which take the base from its prefix: `0600` is 384.
fn parse_go_uint(text: &str) -> Option<u64> {
    // An underscore may stand between digits.
    if text.split('_').any(str::is_empty) || text.contains('+') {
        return None;
    }
    let text = text.replace('_', "").to_ascii_lowercase();
    let bases = [("0x", 16), ("0o", 8), ("0b", 2)];
    match bases.iter().find_map(|(prefix, base)| Some((text.strip_prefix(prefix)?, *base))) {
        Some((digits, base)) => u64::from_str_radix(digits, base).ok(),
        None => u64::from_str_radix(&text, if text.starts_with('0') { 8 } else { 10 }).ok(),
    }
}
