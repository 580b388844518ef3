//! PD's operators: `pd-ctl operator add …` and `operator remove`.
//!
//! Usages and messages are those of PD's `tools/pd-ctl/pdctl/command/operator.go`.

use sim::command::SplitPolicy;
use sim::region::Key;
use sim::{AddOperator, PdCommand, RegionId, StoreId};

use crate::families::pd::operands::{go_number, next_argument, numbers, usage_error};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::words::Words;
use crate::request::{Request, ok_command};

/// The output of pd-ctl when PD has accepted an operator.
const CREATED: &str = "Success! The operator is created.";

/// The operators whose arguments are ids. An entry is all that this crate needs to read one and to
/// write it: its name, its arguments for `help` and for pd-ctl's usage, the key of its text, and
/// the variant with its ids in the order in which they are typed.
macro_rules! operators {
    ($($name:literal, $arguments:literal, $usage:literal, $help:literal,
        $variant:ident { $($field:ident: $id:ident),+ };)+) => {
        pub(crate) const BY_IDS: &[Syntax] = &[$(
            pd_ctl(concat!("operator add ", $name), $arguments, $help, |words| {
                let usage = concat!("operator add ", $name, " ", $usage, " [flags]");
                let [$($field),+] = numbers(words, usage)?;
                ok_command(AddOperator::$variant { $($field: $id($field)),+ })
            })
            .replies(CREATED)
        ),+];

        /// The key of the help text of the operator's row in [`BY_IDS`].
        pub(crate) fn help_key(operator: &AddOperator) -> &'static str {
            match operator {
                $(AddOperator::$variant { .. } => $help),+
            }
        }

        /// The text of an operator whose arguments are ids.
        pub(crate) fn line(operator: &AddOperator) -> String {
            let (name, ids) = match operator {
                $(AddOperator::$variant { $($field),+ } => ($name, vec![$($field.0),+])),+
            };
            let ids: String = ids.iter().map(|id| format!(" {id}")).collect();
            format!("pd-ctl operator add {name}{ids}")
        }
    };
}

operators! {
    "remove-peer", "REGION STORE", "<region_id> <from_store_id>", "command-remove-peer",
        RemovePeer { region: RegionId, store: StoreId };
    "add-learner", "REGION STORE", "<region_id> <to_store_id>", "command-add-learner",
        AddLearner { region: RegionId, store: StoreId };
    "add-peer", "REGION STORE", "<region_id> <to_store_id>", "command-add-peer",
        AddPeer { region: RegionId, store: StoreId };
    "transfer-leader", "REGION STORE", "<region_id> <to_store_id>", "command-transfer-leader",
        TransferLeader { region: RegionId, store: StoreId };
    "transfer-peer", "REGION FROM TO", "<region_id> <from_store_id> <to_store_id>",
        "command-transfer-peer",
        TransferPeer { region: RegionId, from: StoreId, to: StoreId };
    "merge-region", "REGION REGION", "<source_region_id> <target_region_id>",
        "command-merge-region",
        MergeRegion { source: RegionId, target: RegionId };
}

const SPLIT_REGION: &str =
    "operator add split-region <region_id> [--policy=scan|approximate|usekey] [flags]";

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("operator add transfer-region", "REGION STORE…", "command-transfer-region", |words| {
        let usage = "operator add transfer-region <region_id> <to_store_id>... [flags]";
        let region = RegionId(go_number(next_argument(words, usage)?)?);
        let mut stores = vec![StoreId(go_number(next_argument(words, usage)?)?)];
        while let Some(word) = words.next() {
            stores.push(StoreId(go_number(word)?));
        }
        ok_command(PdCommand::TransferRegion { region, stores })
    }),
    pd_ctl("operator add split-region", "REGION [--policy=scan|approximate|usekey] [--keys=HEX,…]",
        "command-split-region", parse_split_region).replies(CREATED),
    pd_ctl("operator remove", "REGION", "command-remove-operator", |words| {
        let [region] = numbers(words, "operator remove <region_id> [flags]")?;
        ok_command(PdCommand::RemoveOperator(RegionId(region)))
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Replica], MenuGroup::Replicas, "menu-transfer-leader", when::follower,
        |ctx| run(AddOperator::TransferLeader { region: ctx.region()?, store: ctx.store()? })),
    offer(&[MenuKind::Replica], MenuGroup::Replicas, "menu-remove-peer", when::one_of_many,
        |ctx| run(AddOperator::RemovePeer { region: ctx.region()?, store: ctx.store()? })),
    offer(&[MenuKind::Replica], MenuGroup::Replicas, "menu-transfer-peer", when::member, |ctx| {
        let (region, from, to) = (ctx.region()?, ctx.store()?, ctx.free_store()?);
        run(AddOperator::TransferPeer { region, from, to })
    }).edit(Slot::ToStore),
    offer(&[MenuKind::Replica], MenuGroup::Replicas, "menu-add-peer", when::no_member,
        |ctx| run(AddOperator::AddPeer { region: ctx.region()?, store: ctx.store()? })),
    offer(&[MenuKind::Replica], MenuGroup::Replicas, "menu-add-learner", when::no_member,
        |ctx| run(AddOperator::AddLearner { region: ctx.region()?, store: ctx.store()? })),
    offer(&[MenuKind::Region], MenuGroup::Ranges, "menu-split-region", when::led, |ctx| {
        let region = ctx.region()?;
        run(PdCommand::SplitRegion { region, policy: SplitPolicy::Scan, keys: Vec::new() })
    }),
    offer(&[MenuKind::Neighbour], MenuGroup::Ranges, "menu-merge-region", when::led,
        |ctx| run(AddOperator::MergeRegion { source: ctx.region()?, target: ctx.neighbour? })),
    offer(&[MenuKind::Region], MenuGroup::Pd, "command-remove-operator", when::operator,
        |ctx| run(PdCommand::RemoveOperator(ctx.region()?))),
];

/// The text of `operator add split-region`.
pub(crate) fn split_line(region: RegionId, policy: SplitPolicy, keys: &[Key]) -> String {
    let policy = policy.to_string().to_ascii_lowercase();
    let keys: Vec<String> = keys.iter().map(Key::to_string).collect();
    let keys = match keys.is_empty() {
        true => String::new(),
        false => format!(" --keys={}", keys.join(",")),
    };
    format!("pd-ctl operator add split-region {region} --policy={policy}{keys}")
}

/// Parses the arguments of `operator add split-region`.
fn parse_split_region(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let region = RegionId(go_number(next_argument(words, SPLIT_REGION)?)?);
    let mut policy = SplitPolicy::Scan;
    let mut keys = Vec::new();
    while let Some(word) = words.next() {
        // A flag's value follows its `=`, or is the next word.
        let (flag, attached_value) = match word.text.split_once('=') {
            Some((flag, value)) => (flag, Some(value)),
            None => (word.text, None),
        };
        let take_value = |words: &mut Words<'_>| match attached_value {
            Some(value) => Ok(value.to_owned()),
            None => words.next_word("expect-flag-value").map(|word| word.text.to_owned()),
        };
        match flag {
            "--policy" => {
                policy = match take_value(words)?.as_str() {
                    "scan" => SplitPolicy::Scan,
                    "approximate" => SplitPolicy::Approximate,
                    "usekey" => SplitPolicy::UseKey,
                    _ => return Err(word.error(Problem::PdCtl("Error: unknown policy"))),
                }
            }
            "--keys" => {
                let parsed: Option<Vec<Key>> =
                    take_value(words)?.split(',').map(Key::from_hex).collect();
                keys = parsed.ok_or_else(|| word.expected("expect-hex-keys"))?;
            }
            _ if flag.starts_with('-') => {
                return Err(word.error(Problem::UnknownFlag(flag.to_owned())));
            }
            _ => return Err(usage_error(word, SPLIT_REGION)),
        }
    }

    match (policy, keys.is_empty()) {
        (SplitPolicy::UseKey, true) => Err(words.expected("expect-split-keys")),
        (SplitPolicy::UseKey, false) => ok_command(PdCommand::SplitRegion { region, policy, keys }),
        // PD ignores the keys unless the policy is `usekey`.
        (SplitPolicy::Scan | SplitPolicy::Approximate, _) => {
            ok_command(PdCommand::SplitRegion { region, policy, keys: Vec::new() })
        }
    }
}
