//! The names of faults, for the picture and the inspectors, with several wordings from the longest
//! to the shortest. Also the clauses that say what a fault does to which links.

use diagnosis::findings::tiflash::stages::StoreNames;
use sim::StoreId;
use sim::fault::{Links, MessageFault, MessageFaults, Node};
use text::{Lang, text};

use crate::state::cluster_view::StatusInPd;
use crate::state::links::LinkFault;

/// A link with a smaller delay is not called slow: zones can be that far apart.
pub(crate) const MIN_SLOW_DELAY_MS: u64 = 50;

/// The wordings of a link's fault. The first has all the details.
pub fn link_fault(fault: LinkFault, lang: Lang) -> Vec<String> {
    match fault {
        LinkFault::Cut => texts(&["picture-cut-off", "picture-cut-off-short"], lang),
        LinkFault::DropsAll(None) => texts(&["picture-link-drops", "picture-cut-off-short"], lang),
        LinkFault::DropsAll(Some(region)) => vec![
            text!(lang, "picture-link-drops-region", region),
            text!(lang, "picture-link-drops-region-short", region),
            text!(lang, "picture-cut-off-short"),
        ],
        LinkFault::Unreliable => texts(
            &["picture-link-unreliable", "picture-link-faulty", "picture-link-faulty-short"],
            lang,
        ),
        LinkFault::Slow(ms) if ms < MIN_SLOW_DELAY_MS => {
            let delay = format!("{ms} ms");
            vec![text!(lang, "picture-link-small-delay", delay), format!("+{delay}")]
        }
        LinkFault::Slow(ms) => {
            let mut wordings = vec![text!(lang, "picture-link-delay", delay = exact_span(ms))];
            wordings.extend(texts(&["picture-link-slow", "picture-link-slow-short"], lang));
            wordings
        }
    }
}

fn exact_span(ms: u64) -> String {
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
        text!(lang, "guide-pair", first = names(&stores), second = "PD")
    } else {
        names(&stores)
    }
}

/// Names some links, such as `from TiKV 1 to TiFlash 503`.
fn route(links: &Links, names: StoreNames<'_>, lang: Lang) -> String {
    let [from, to] = [&links.from, &links.to].map(|nodes| node_names(nodes, names, lang));
    if links.both_ways {
        text!(lang, "fault-route-between", from, to)
    } else {
        text!(lang, "fault-route", from, to)
    }
}

pub(crate) fn cut_clause(links: &Links, names: StoreNames<'_>, lang: Lang) -> String {
    let [from, to] = [&links.from, &links.to].map(|end| node_names(end, names, lang));
    if links.both_ways {
        text!(lang, "cause-cut-off", from, to, count = links.from.len())
    } else {
        text!(lang, "cause-cut", from, to)
    }
}

pub(crate) fn delay_clause(links: &Links, ms: u64, names: StoreNames<'_>, lang: Lang) -> String {
    let route = route(links, names, lang);
    if ms == 0 {
        return text!(lang, "fault-delay-ended", route);
    }
    text!(lang, "fault-delay", route, delay = exact_span(ms))
}

/// Says which messages are dropped, duplicated or reordered, or with 0 `percent` no longer are.
pub(crate) fn message_fault_clause(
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

pub fn status_name(pd_status: StatusInPd, lang: Lang) -> &'static str {
    match pd_status {
        StatusInPd::Known(status) => status.name(),
        StatusInPd::Unknown => lang.text("picture-no-record"),
    }
}

pub fn texts(keys: &[&'static str], lang: Lang) -> Vec<String> {
    keys.iter().map(|key| lang.text(key).to_owned()).collect()
}
