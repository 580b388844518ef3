//! The names of stores and tables in texts. A store has the name on its card, such as `TiKV 5`, or
//! `kv-a1` in a cluster that is named by its hosts.

use std::rc::Rc;

pub use commands::{Naming, StoreHosts};
use sim::StoreId;
use text::text;

use crate::state::cluster_view::{StoreView, short_table_name};
use crate::state::groups::Group;
use crate::{ClusterView, Lang};

/// A button has no room for a longer pair of names.
const MAX_PAIR_LENGTH: usize = 40;

/// The name on a store's card. A store without a card is named by its ID.
pub(crate) fn store_name(view: &ClusterView, id: StoreId, lang: Lang) -> String {
    match view.matrix.store(id) {
        Some(StoreView { host_name: Some(name), .. }) => name.to_string(),
        Some(store) => format!("{} {id}", store.engine.name()),
        None => text!(lang, "guide-store", store = id),
    }
}

/// The names by which a cluster calls its nodes, for the texts that say "store 5" or "pd-1".
pub fn store_hosts(view: &ClusterView) -> StoreHosts {
    let all = &view.matrix.stores;
    StoreHosts {
        stores: all.iter().filter_map(|store| Some((store.id, store.host_name.clone()?))).collect(),
        cards: all.iter().map(|store| (store.id, store.engine)).collect(),
        pd: view.pd_names.clone(),
    }
}

/// A store's name in a list, after `previous`. The engine is not repeated: `TiKV 1 and 2`.
pub(crate) fn store_name_after(
    view: &ClusterView,
    previous: Option<StoreId>,
    id: StoreId,
    lang: Lang,
) -> String {
    let previous = previous.and_then(|previous| view.matrix.store(previous));
    match (previous, view.matrix.store(id)) {
        (Some(previous), Some(store))
            if previous.engine == store.engine && store.host_name.is_none() =>
        {
            id.to_string()
        }
        _ => store_name(view, id, lang),
    }
}

/// Whether a word is the name of a node, which must keep its spelling at the start of a sentence.
pub(crate) fn is_node_name(view: &ClusterView, word: &str) -> bool {
    let word = word.strip_suffix("'s").unwrap_or(word);
    view.pd.members.iter().any(|member| member.name == word)
        || view.pd_names.names().iter().any(|name| name == word)
        || view.matrix.stores.iter().any(|store| store.host_name.as_deref() == Some(word))
}

/// What kind of group this is: "machine", "zone", or another label's key.
pub(crate) fn group_kind(group: &Group, lang: Lang) -> String {
    match &group.label {
        Some(label) => diagnosis::words::label_name(label, lang),
        None => text!(lang, "label-machine"),
    }
}

/// The name of a frame around cards, such as "Zone b" or "dc bja".
pub fn frame_name(label: &str, name: &str, lang: Lang) -> String {
    match label {
        "zone" => text!(lang, "picture-zone", name),
        kind => text!(lang, "group-name", kind, name),
    }
}

/// A name for a set of stores: the zone's name for a whole zone, and otherwise the names of one or
/// two stores, or the number of more. Two with long names are counted too.
pub fn zone_or_store_names(view: &ClusterView, ids: &[StoreId], lang: Lang) -> String {
    let is_whole_zone = |zone: &str| {
        let mut stores = view.matrix.stores.iter();
        !zone.is_empty() && stores.all(|store| (store.zone == zone) == ids.contains(&store.id))
    };
    let listed = listed_stores(view, ids, lang);
    match ids.first().and_then(|id| view.matrix.store(*id)) {
        Some(store) if ids.len() > 1 && is_whole_zone(&store.zone) => store.zone.clone(),
        _ if ids.len() > 1 && listed.chars().count() > MAX_PAIR_LENGTH => {
            text!(lang, "guide-stores", count = ids.len())
        }
        Some(_) | None => listed,
    }
}

/// Names one or two stores, as in `TiKV 1 and 2`. More stores are only counted.
pub(crate) fn listed_stores(view: &ClusterView, ids: &[StoreId], lang: Lang) -> String {
    match *ids {
        [only] => store_name(view, only, lang),
        [first, second] => {
            let second = store_name_after(view, Some(first), second, lang);
            text!(lang, "guide-pair", first = store_name(view, first, lang), second)
        }
        _ => text!(lang, "guide-stores", count = ids.len()),
    }
}

/// Names one table as `table stock`, and two as `orders and stock`. More tables are only counted.
pub(crate) fn table_names(tables: &[Rc<str>], lang: Lang) -> String {
    match tables {
        [only] => text!(lang, "guide-table", name = short_table_name(only)),
        [first, second] => {
            let [first, second] = [first, second].map(|name| short_table_name(name));
            text!(lang, "guide-pair", first, second)
        }
        _ => text!(lang, "verdict-tables", count = tables.len()),
    }
}
