//! `pd-ctl config placement-rules …`. PD: `tools/pd-ctl/pdctl/command/config_command.go`.

use sim::file::{FileContent, FileReader};
use sim::placement::{Rule, RuleChange, RuleGroup};
use sim::{PdCommand, RegionId};

use crate::families::files;
use crate::families::files::rule_json::rule_json;
use crate::families::pd::curl::API;
use crate::families::pd::operands::{expect_no_more, next_argument, number_or_message};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run, show};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::flags::{Flags, plain_name};
use crate::read::shell;
use crate::read::words::{Word, Words, number_up_to};
use crate::request::query::{ConfigQuery, Query};
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("config placement-rules show", "[--group=GROUP] [--id=ID] [--region=REGION]",
        "command-placement-rules", |words| parse_show(words).map(Request::Query)),
    pd_ctl("config placement-rules enable", "", "command-enable-rules",
        |words| ConfigQuery::EnableRules.into_request(words)),
    pd_ctl("config placement-rules save", "--in FILE", "command-save-rules",
        |words| command_with_input_file(FileReader::SaveRules, &Flags::parse(words, "--in=")?)),
    pd_ctl("config placement-rules rule-group show", "[GROUP]", "command-rule-groups", |words| {
        match words.next() {
            Some(group) => ConfigQuery::RuleGroup(plain_name(group)?).into_request(words),
            None => Ok(Request::Query(Query::RuleGroups)),
        }
    }),
    pd_ctl("config placement-rules rule-group set", "GROUP N true|false", "command-set-rule-group",
        parse_set_group).replies("Success! Update rule group successfully."),
    pd_ctl("config placement-rules rule-bundle get", "GROUP", "command-get-bundle", |words| {
        let group = next_argument(words, "config placement-rules rule-bundle get <id> [flags]")?;
        expect_stdout(ConfigQuery::Bundle(plain_name(group)?), STDOUT, words)
    }),
    pd_ctl("config placement-rules rule-bundle load", "--out=\"\"", "command-load-bundles",
        |words| expect_stdout(ConfigQuery::Bundles, "rules.json", words)),
    pd_ctl("config placement-rules rule-bundle set", "--in FILE", "command-set-bundle",
        |words| command_with_input_file(FileReader::SetBundle, &Flags::parse(words, "--in=")?))
        .replies("\"Update group and rules successfully.\""),
    pd_ctl("config placement-rules rule-bundle save", "[--partial] --in FILE",
        "command-save-bundles", |words| {
            let flags = Flags::parse(words, "--in= --partial")?;
            command_with_input_file(
                FileReader::SaveBundles { partial: flags.has("--partial") },
                &flags,
            )
        }).replies("\"Update rules and groups successfully.\""),
    pd_ctl("config placement-rules rule-bundle delete", "GROUP", "command-delete-bundle", |words| {
        let usage = "config placement-rules rule-bundle delete <id> [flags]";
        let group = plain_name(next_argument(words, usage)?)?;
        expect_no_more(words, usage)?;
        ok_command(PdCommand::Rules(RuleChange::DeleteBundle(group)))
    }).replies("\"Delete group and rules successfully.\""),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-set-rule", when::always,
        |_| run(PdCommand::Rules(RuleChange::Set(Box::new(Rule::pd_default(3)))))).edit(Slot::Json),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-set-rule-group", when::always,
        |_| run(PdCommand::Rules(RuleChange::SetGroup(RuleGroup::named("pd"))))).edit(Slot::Number),
    offer(&[MenuKind::Pd], MenuGroup::Pd, "command-delete-bundle", when::always,
        |_| run(PdCommand::Rules(RuleChange::DeleteBundle("tiflash".to_owned()))))
        .edit(Slot::RuleGroup).dangerous(),
    offer(&[MenuKind::Table], MenuGroup::Replicas, "menu-delete-tiflash-rule", when::replica,
        |ctx| {
            let rule = Rule::tiflash(ctx.table?.id, 0, None);
            run(PdCommand::Rules(RuleChange::Delete { group: rule.group.id, id: rule.id }))
        }),
    offer(&[MenuKind::Pd], MenuGroup::Inspect, "command-load-bundles", when::always,
        |_| show(Query::Config(ConfigQuery::Bundles))),
];

const STDOUT: &str = "/dev/stdout";

/// Parses the flags of `placement-rules show`, and rejects the combinations that pd-ctl rejects.
fn parse_show(words: &mut Words<'_>) -> Result<Query, ParseError> {
    let flags = Flags::parse(words, "--group= --id= --region= --detail")?;
    flags.expect_at_most(0)?;
    // `--detail` is a real flag, but not simulated.
    if let Some(flag) = flags.value("--detail") {
        let nearest = "pd-ctl config placement-rules show".to_owned();
        return Err(flag.error(Problem::NotModelled(nearest)));
    }
    let refuse = |word: Word<'_>, answer| Err(word.error(Problem::PdCtl(answer)));
    match ["--region", "--group", "--id"].map(|name| flags.value(name)) {
        [None, group, None] => Ok(Query::PlacementRules(group.map(plain_name).transpose()?)),
        [None, Some(group), Some(id)] => {
            Ok(Query::Config(ConfigQuery::Rule { group: plain_name(group)?, id: plain_name(id)? }))
        }
        [None, None, Some(id)] => refuse(id, "\"id\" should be specified along with \"group\""),
        [Some(region), None, None] => {
            let invalid = "[400] \"[PD:region:ErrRegionInvalidID]invalid region id\"";
            Ok(Query::RulesOfRegion(RegionId(number_or_message(region, invalid)?)))
        }
        [Some(region), ..] => refuse(
            region,
            "\"region\" should not be specified with \"group\" or \"id\" at the same time",
        ),
    }
}

/// Parses `--out`, the output file, which is `default` if the flag is missing. Returns `query` if
/// that is standard output. Writing a file is not simulated, since no editor could change it.
fn expect_stdout(
    query: ConfigQuery,
    default: &str,
    words: &mut Words<'_>,
) -> Result<Request, ParseError> {
    let flags = Flags::parse(words, "--out=")?;
    flags.expect_at_most(0)?;
    match flags.value("--out").map_or(default, |file| file.text) {
        // With an empty name, pd-ctl prints the answer. pd-ctl: `config_command.go:loadRuleBundle`.
        "" | STDOUT => query.into_request(words),
        _ => Err(words.error_at_end(Problem::NotModelled(query.line()))),
    }
}

/// The request that gives `reader` the file of `--in`, or else the file that pd-ctl defaults to.
fn command_with_input_file(reader: FileReader, flags: &Flags) -> Result<Request, ParseError> {
    flags.expect_at_most(0)?;
    let default_name = if reader == FileReader::SetBundle { "group.json" } else { "rules.json" };
    let default_file = Word { text: default_name, line: 1, column: 1 };
    files::command_with_file(reader, flags.value("--in").unwrap_or(default_file))
}

/// Parses the arguments of `rule-group set`.
fn parse_set_group(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let usage = "config placement-rules rule-group set <id> <index> <override> [flags]";
    let id = next_argument(words, usage)?;
    let index = next_argument(words, usage)?;
    let override_word = next_argument(words, usage)?;
    expect_no_more(words, usage)?;

    let index = number_up_to(sim::limits::MAX_COUNT, index, index.text, "expect-number")?;
    let overrides = override_word
        .text
        .to_lowercase()
        .parse()
        .map_err(|_| override_word.expected("expect-boolean"))?;
    ok_command(PdCommand::Rules(RuleChange::SetGroup(RuleGroup {
        id: plain_name(id)?,
        index,
        overrides,
    })))
}

/// Prints a change of the placement rules as a pd-ctl command, or as a call of PD's HTTP API.
pub(crate) fn line(change: &RuleChange) -> String {
    match change {
        RuleChange::Set(rule) => {
            let body = shell::quoted(&rule_json(rule).to_string());
            format!("curl -X POST {API}/config/rule -d {body}")
        }
        RuleChange::Delete { group, id } => {
            format!("curl -X DELETE {API}/config/rule/{group}/{id}")
        }
        RuleChange::DeleteGroup(id) => format!("curl -X DELETE {API}/config/rule_group/{id}"),
        RuleChange::SetGroup(RuleGroup { id, index, overrides }) => {
            format!("pd-ctl config placement-rules rule-group set {id} {index} {overrides}")
        }
        RuleChange::DeleteBundle(id) => {
            format!("pd-ctl config placement-rules rule-bundle delete {id}")
        }
        RuleChange::Batch(rules) => {
            files::inline_line(FileReader::SaveRules, &FileContent::Rules(rules.clone()))
        }
        RuleChange::SetBundles { bundles, partial } => match (bundles.as_slice(), *partial) {
            // Replacing one bundle and keeping the others is `rule-bundle set`.
            ([bundle], true) => {
                files::inline_line(FileReader::SetBundle, &FileContent::Bundle(bundle.clone()))
            }
            (all, partial) => files::inline_line(
                FileReader::SaveBundles { partial },
                &FileContent::Bundles(all.to_vec()),
            ),
        },
    }
}
