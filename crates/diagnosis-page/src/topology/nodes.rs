//! Draws the nodes of a topology: a frame for each group of the widest label, with a card for each
//! store, and the members of PD beside its name.

use std::collections::BTreeMap;

use diagnosis::survival::{Level, Node, Nodes};
use sim::StoreId;
use sim::location::host_and_port;
use text::{Lang, text};
use view::words::names::frame_name;
use yew::{Html, html};

use crate::survival_table::FailureId;

/// The most cards of one engine in a frame. The other stores are only counted.
const MAX_CARDS: usize = 10;

pub(super) fn picture(nodes: &Nodes, lang: Lang) -> Html {
    let level = nodes.widest_level();
    let group_of = |node: &Node| nodes.group_of(node, level.as_ref()?);

    let mut frames = Vec::new();
    if let Some(level @ Level::Label(label)) = &level {
        for (index, (name, _size)) in nodes.groups(level).into_iter().enumerate() {
            let failure = nodes.failure(level, vec![name.clone()]).name(lang);
            let button = html! {
                <button type="button" data-try={FailureId::Group(index).to_string()}
                    title={text!(lang, "topology-fail", failure)}>
                    { frame_name(label, &name, lang) }
                </button>
            };
            frames.push(frame(nodes, &|node| group_of(node).as_ref() == Some(&name), button, lang));
        }
    }

    // Without a dividing label, this frame has all nodes.
    let mut all = nodes.tikv.values().chain(nodes.tiflash.values()).chain(&nodes.pd_members);
    if all.any(|node| group_of(node).is_none()) {
        let caption = html! { if level.is_some() { <b>{ lang.text("topology-unplaced") }</b> } };
        frames.push(frame(nodes, &|node| group_of(node).is_none(), caption, lang));
    }
    html! {
        <>
            <div class="frames">{ for frames }</div>
            if let Some(level) = &level {
                <p class="aside">
                    { text!(lang, "topology-select-group", kind = level.name(lang)) }
                </p>
            }
        </>
    }
}

fn frame(nodes: &Nodes, is_inside: &dyn Fn(&Node) -> bool, caption: Html, lang: Lang) -> Html {
    let cards = |stores: &BTreeMap<StoreId, Node>, engine: &'static str| {
        let stores: Vec<&Node> = stores.values().filter(|store| is_inside(store)).collect();
        let hidden = stores.len().saturating_sub(MAX_CARDS);
        html! {
            <>
                { for stores.iter().take(MAX_CARDS).map(|store| html! {
                    <li data-engine={engine} title={format!("{engine} {}", store.address)}>
                        <small>{ engine }</small>{ store_name(nodes, store) }
                    </li>
                }) }
                if hidden > 0 {
                    <li data-engine={engine}>
                        <small>{ engine }</small>
                        { text!(lang, "topology-more-stores", count = hidden) }
                    </li>
                }
            </>
        }
    };
    let members = nodes.pd_members.iter().filter(|member| is_inside(member));
    html! {
        <div>
            <ul>
                { cards(&nodes.tikv, "TiKV") }
                { cards(&nodes.tiflash, "TiFlash") }
            </ul>
            <p>
                { caption }
                { for members.map(|member| html! {
                    <span><small>{ "PD " }</small>{ machine_name(nodes, member) }</span>
                }) }
            </p>
        </div>
    }
}

pub(super) fn machine_name(nodes: &Nodes, node: &Node) -> String {
    nodes.group_of(node, &Level::Machine).unwrap_or_default()
}

/// The name of a store's machine, with the port if the machine has several stores.
fn store_name(nodes: &Nodes, store: &Node) -> String {
    let (host, port) = host_and_port(&store.address);
    let stores = nodes.tikv.values().chain(nodes.tiflash.values());
    let on_machine = stores.filter(|other| host_and_port(&other.address).0 == host).count();
    let machine = machine_name(nodes, store);
    if on_machine > 1 { format!("{machine}:{port}") } else { machine }
}
