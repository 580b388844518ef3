//! The clauses that say what a fault does to which links.

use sim::StoreId;
use sim::fault::{Links, MessageFault, MessageFaults, Node};
use text::{Lang, text};

/// Names some stores, such as `TiKV 1 and 2`.
type StoreNames<'a> = &'a dyn Fn(&[StoreId]) -> String;

/// A delay in whole seconds, or else in milliseconds.
pub fn exact_span(ms: u64) -> String {
    if ms.is_multiple_of(1_000) { format!("{} s", ms / 1_000) } else { format!("{ms} ms") }
}

/// Names one end of some links, such as `TiKV 1 and PD`.
fn node_names(nodes: &[Node], names: StoreNames<'_>, lang: Lang) -> String {
    let stores: Vec<StoreId> = nodes
        .iter()
        .filter_map(|node| match node {
            Node::Store(store) => Some(*store),
            Node::Pd => None,
        })
        .collect();
    if stores.is_empty() {
        "PD".to_owned()
    } else if nodes.contains(&Node::Pd) {
        // Two stores are named one by one, because "TiKV 2 and 5 and PD" is hard to read.
        let first = match stores[..] {
            [one, other] => lang.list(&[names(&[one]), names(&[other])]),
            _ => names(&stores),
        };
        text!(lang, "guide-pair", first, second = "PD")
    } else {
        names(&stores)
    }
}

/// Names some links, such as `from TiKV 1 to TiFlash 503`.
pub(crate) fn route(links: &Links, names: StoreNames<'_>, lang: Lang) -> String {
    let [from, to] = [&links.from, &links.to].map(|nodes| node_names(nodes, names, lang));
    if !links.both_ways {
        return text!(lang, "fault-route", from, to);
    }

    // The larger group comes first, because "TiKV 1 and 4 stores" reads as TiKV 1 and TiKV 4.
    let (from, to) = if links.to.len() > links.from.len() { (to, from) } else { (from, to) };
    text!(lang, "fault-route-between", from, to)
}

/// Says who cannot reach whom.
pub fn cut_clause(links: &Links, names: StoreNames<'_>, lang: Lang) -> String {
    let [from, to] = [&links.from, &links.to].map(|end| node_names(end, names, lang));
    if links.both_ways {
        text!(lang, "cause-cut-off", from, to, count = links.from.len())
    } else {
        text!(lang, "cause-cut", from, to)
    }
}

/// Says which messages are delayed, or with 0 `ms` no longer are.
pub fn delay_clause(links: &Links, ms: u64, names: StoreNames<'_>, lang: Lang) -> String {
    let route = route(links, names, lang);
    if ms == 0 {
        return text!(lang, "fault-delay-ended", route);
    }
    // A no-break space keeps the number and its unit on one line.
    let delay = exact_span(ms).replace(' ', "\u{a0}");
    text!(lang, "fault-delay", route, delay)
}

/// Says which messages are dropped, duplicated or reordered, or with 0 `percent` no longer are.
pub fn message_fault_clause(
    links: &Links,
    faults: MessageFaults,
    percent: u64,
    names: StoreNames<'_>,
    lang: Lang,
) -> String {
    let route = route(links, names, lang);
    let mut messages = match faults.kind {
        Some(kind) => text!(lang, "fault-messages-of-kind", kind = kind.name()),
        None => text!(lang, "fault-messages"),
    };
    if let Some(region) = faults.region {
        messages = text!(lang, "fault-messages-of-region", messages, region);
    }
    if (1..100).contains(&percent) {
        messages = text!(lang, "fault-messages-share", messages, percent);
    }
    match faults.message_fault {
        _ if percent == 0 => text!(lang, "fault-messages-pass", messages, route),
        MessageFault::Drop => text!(lang, "fault-dropped", messages, route),
        MessageFault::Duplicate => text!(lang, "fault-duplicated", messages, route),
        MessageFault::Reorder => text!(lang, "fault-reordered", messages, route),
    }
}
