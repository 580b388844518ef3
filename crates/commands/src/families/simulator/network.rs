//! Faults of the network between stores, and between stores and PD.

use sim::Command;
use sim::fault::{Links, MessageFault, MessageFaults, MessageKind, Node};

use crate::grammar::menu_context::MenuContext;
use crate::grammar::menu_item::{
    MenuGroup::Inspect, MenuGroup::Network, MenuItemSpec, MenuKind, offer, run, show,
};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::words::{List, Span, Words, number};
use crate::request::query::Query;
use crate::request::{Request, ok_command};

const MESSAGES: &str = "[RATE%] [MSG] [region REGION] STORE,… [<->] STORE,…";

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("cut", "STORE,… [->] STORE,…|pd", "command-cut", |words| {
        let links = parse_links(BOTH_WAYS, words)?;
        words.expect_end()?;
        ok_command(Command::Cut(links))
    }),
    other("delay", "STORE,… [<->] STORE,… SPAN", "command-delay", |words| {
        let links = parse_links(ONE_WAY, words)?;
        let by_ms = words.span()?;
        words.expect_end()?;
        ok_command(Command::Delay { links, by_ms })
    }),
    other("drop", MESSAGES, "command-drop",
        |words| parse_message_faults(MessageFault::Drop, words)),
    other("duplicate", MESSAGES, "command-duplicate",
        |words| parse_message_faults(MessageFault::Duplicate, words)),
    other("reorder", MESSAGES, "command-reorder",
        |words| parse_message_faults(MessageFault::Reorder, words)),
    other("heal", "[STORE,… [->] STORE,…]", "command-heal", |words| {
        let links = if words.is_empty() { None } else { Some(parse_links(BOTH_WAYS, words)?) };
        words.expect_end()?;
        ok_command(Command::Heal(links))
    }),
    other("faults", "", "command-faults", |words| {
        words.expect_end()?;
        Ok(Request::Query(Query::Faults))
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store], Network, "menu-cut-stores", when::always,
        |ctx| run(Command::Cut(links_to(ctx, ctx.other_stores()?)?))),
    offer(&[MenuKind::Store], Network, "menu-cut-pd", when::always,
        |ctx| run(Command::Cut(links_to(ctx, vec![Node::Pd])?))),
    offer(&[MenuKind::Store], Network, "menu-cut-all", when::always,
        |ctx| run(Command::Cut(links_to_all(ctx)?))),
    offer(&[MenuKind::Store], Network, "menu-cut-sent", when::always,
        |ctx| run(Command::Cut(Links { both_ways: false, ..links_to(ctx, ctx.other_stores()?)? }))),
    offer(&[MenuKind::Store], Network, "menu-cut-received", when::always, |ctx| {
        let Links { from, to, .. } = links_to(ctx, ctx.other_stores()?)?;
        run(Command::Cut(Links { from: to, to: from, both_ways: false }))
    }),
    offer(&[MenuKind::Store], Network, "menu-cut-some", when::always,
        |ctx| run(Command::Cut(links_to(ctx, vec![ctx.other_store()?.into()])?)))
        .edit_last(Slot::Store),
    offer(&[MenuKind::Store], Network, "menu-delay", when::always,
        |ctx| run(Command::Delay { links: links_to(ctx, ctx.other_stores()?)?, by_ms: 200 }))
        .edit(Slot::Span),
    offer(&[MenuKind::Store], Network, "menu-drop", when::always,
        |ctx| faulty_links_request(ctx, MessageFault::Drop)).edit(Slot::Percent),
    offer(&[MenuKind::Store], Network, "menu-duplicate", when::always,
        |ctx| faulty_links_request(ctx, MessageFault::Duplicate)).edit(Slot::Percent),
    offer(&[MenuKind::Store], Network, "menu-reorder", when::always,
        |ctx| faulty_links_request(ctx, MessageFault::Reorder)).edit(Slot::Percent),
    offer(&[MenuKind::Store], Network, "menu-heal-store", when::always,
        |ctx| run(Command::Heal(Some(links_to_all(ctx)?)))),
    offer(&[MenuKind::Peer], Network, "menu-drop-peer", when::member,
        |ctx| drop_peer_messages(ctx, None, 100)).edit(Slot::Percent),
    offer(&[MenuKind::Peer], Network, "menu-drop-peer-off", when::member,
        |ctx| drop_peer_messages(ctx, None, 0)),
    offer(&[MenuKind::Peer], Network, "menu-drop-peer-kind", when::member,
        |ctx| drop_peer_messages(ctx, Some(MessageKind::MsgAppend), 100)).edit(Slot::Percent),
    offer(&[MenuKind::Cluster], Network, "menu-heal-all", when::always,
        |_| run(Command::Heal(None))),
    offer(&[MenuKind::Cluster], Inspect, "command-faults", when::always, |_| show(Query::Faults)),
];

// Values for `both_ways`: the direction that a command assumes if no arrow is typed.
const BOTH_WAYS: bool = true;
const ONE_WAY: bool = false;

/// The links between the store and others, in both directions.
fn links_to(ctx: &MenuContext<'_>, to: Vec<Node>) -> Option<Links> {
    Some(Links { from: vec![ctx.store()?.into()], to, both_ways: true })
}

fn links_to_all(ctx: &MenuContext<'_>) -> Option<Links> {
    let mut others = ctx.other_stores()?;
    others.push(Node::Pd);
    links_to(ctx, others)
}

/// A request that applies the fault to 10% of the messages between the menu's store and all others.
fn faulty_links_request(ctx: &MenuContext<'_>, message_fault: MessageFault) -> Option<Request> {
    let message_faults = MessageFaults { message_fault, kind: None, region: None };
    let links = links_to(ctx, ctx.other_stores()?)?;
    run(Command::SetMessageFaults { links, message_faults, percent: 10 })
}

/// A request that drops `percent` of the Region's messages between the menu's peer and the other
/// members. If `kind` is `None`, it applies to all kinds of message.
fn drop_peer_messages(
    ctx: &MenuContext<'_>,
    kind: Option<MessageKind>,
    percent: u64,
) -> Option<Request> {
    let region = Some(ctx.region()?);
    let message_faults = MessageFaults { message_fault: MessageFault::Drop, kind, region };
    let links = links_to(ctx, ctx.other_members()?)?;
    run(Command::SetMessageFaults { links, message_faults, percent })
}

/// Parses two groups of nodes: `1,2 -> 5,6` or `1,2 <-> 5,6`. `default_both_ways` applies if there
/// is no arrow.
fn parse_links(default_both_ways: bool, words: &mut Words<'_>) -> Result<Links, ParseError> {
    let from = words.nodes()?;
    let both_ways = if words.skip("->") { false } else { words.skip("<->") || default_both_ways };
    let to = words.nodes_or_all_besides(&from)?;
    Ok(Links { from, to, both_ways })
}

/// Parses `10% MsgAppend region 7 1,2 5,6`. Everything but the two groups of nodes is optional.
fn parse_message_faults(
    message_fault: MessageFault,
    words: &mut Words<'_>,
) -> Result<Request, ParseError> {
    let expected_key = "expect-messages";
    let percent = match words.peek() {
        Some(word) if word.text.ends_with('%') => {
            words.next();
            number(word, word.text.trim_end_matches('%'), expected_key)?
        }
        Some(_) | None => 100,
    };
    // Any other word that begins with a letter is meant as the name of a message kind.
    let is_kind = |text: &str| {
        text.starts_with(char::is_alphabetic) && text != "region" && !text.starts_with("pd")
    };
    let kind = match words.peek() {
        Some(word) if is_kind(word.text) => {
            words.next();
            let named = |kind: &&MessageKind| kind.name().eq_ignore_ascii_case(word.text);
            let kind = MessageKind::ALL.iter().find(named);
            Some(*kind.ok_or_else(|| word.error(Problem::NoMessage(word.text.to_owned())))?)
        }
        Some(_) | None => None,
    };
    let region = if words.skip("region") { Some(words.region()?) } else { None };

    if words.is_empty() {
        return Err(words.expected(expected_key));
    }
    let links = parse_links(ONE_WAY, words)?;
    words.expect_end()?;
    let message_faults = MessageFaults { message_fault, kind, region };
    ok_command(Command::SetMessageFaults { links, message_faults, percent })
}

pub(crate) fn cut(links: &Links) -> String {
    format!("cut {}", links_text(links, BOTH_WAYS))
}

pub(crate) fn delay(links: &Links, by_ms: u64) -> String {
    format!("delay {} {}", links_text(links, ONE_WAY), Span(by_ms))
}

pub(crate) fn message_faults(links: &Links, faults: MessageFaults, percent: u64) -> String {
    format!("{} {}", faults.command_text(percent), links_text(links, ONE_WAY))
}

pub(crate) fn heal(links: Option<&Links>) -> String {
    links.map_or("heal".to_owned(), |links| format!("heal {}", links_text(links, BOTH_WAYS)))
}

/// Prints the two groups of nodes. The arrow is omitted if `without_arrow`, the command's default
/// for `both_ways`, applies.
fn links_text(links: &Links, without_arrow: bool) -> String {
    if links.both_ways == without_arrow {
        return format!("{} {}", List::<Node>(&links.from), List::<Node>(&links.to));
    }
    links.to_string()
}
