//! Draws the nodes of a topology: a frame for each group of the widest label, with a card for each
//! store, and the members of PD beside its name. The groups of the next label stand inside.

use std::collections::{BTreeMap, BTreeSet};

use diagnosis::survival::{Level, Node, Nodes};
use sim::StoreId;
use sim::location::host_and_port;
use text::{Lang, text};
use view::words::names::frame_name;
use yew::{Html, html};

use crate::failure_id::FailureId;

/// The most cards of one engine in a frame. The other stores are only counted.
const MAX_CARDS: usize = 10;

/// The most groups that a frame is divided into. With more, it shows only the stores.
const MAX_INNER_GROUPS: usize = 6;

pub(super) fn picture(nodes: &Nodes, lang: Lang) -> Html {
    let level = nodes.widest_level();
    let group_of = |node: &Node| nodes.group_of(node, level.as_ref()?);

    let mut frames = Vec::new();
    if let Some(level @ Level::Label(widest)) = &level {
        for (index, (name, _size)) in nodes.groups(level).into_iter().enumerate() {
            let failure = nodes.failure(level, vec![name.clone()]).name(lang);
            let button = html! {
                <button type="button" data-try={FailureId::Group(index).to_string()}
                    title={text!(lang, "topology-fail", failure)}>
                    { frame_name(widest.label(), &name, lang) }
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
            <h2 class="nodes-heading">{ lang.text("topology-nodes") }</h2>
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
    let stores = inner_groups(nodes, is_inside, lang);
    let members = nodes.pd_members.iter().filter(|member| is_inside(member));
    html! {
        <div>
            { stores.unwrap_or_else(|| store_cards(nodes, is_inside, lang)) }
            <p>
                { caption }
                { for members.map(|member| html! {
                    <span><small>{ "PD " }</small>{ machine_name(nodes, member) }</span>
                }) }
            </p>
        </div>
    }
}

/// The stores of a frame, in the groups of the next label. `None` if there is no such label, if a
/// store lacks it, or if its groups are too many.
fn inner_groups(nodes: &Nodes, is_inside: &dyn Fn(&Node) -> bool, lang: Lang) -> Option<Html> {
    let (widest, narrower) = nodes.label_levels.split_first()?;
    let level =
        narrower.iter().find(|level| level.is_inside(widest) && !level.is_inside_machine())?;
    let stores = nodes.tikv.values().chain(nodes.tiflash.values()).filter(|store| is_inside(store));
    let names: BTreeSet<&String> =
        stores.map(|store| store.location.get(level.label())).collect::<Option<_>>()?;
    if names.len() > MAX_INNER_GROUPS {
        return None;
    }

    let group = |name: &String| {
        let is_in_group =
            |store: &Node| is_inside(store) && store.location.get(level.label()) == Some(name);
        html! {
            <div>
                { store_cards(nodes, &is_in_group, lang) }
                <small>{ frame_name(level.label(), name, lang) }</small>
            </div>
        }
    };
    Some(html! { <div class="inner-groups">{ for names.into_iter().map(group) }</div> })
}

fn store_cards(nodes: &Nodes, is_inside: &dyn Fn(&Node) -> bool, lang: Lang) -> Html {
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
    html! { <ul>{ cards(&nodes.tikv, "TiKV") }{ cards(&nodes.tiflash, "TiFlash") }</ul> }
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
