//! The names of stores and tables in texts. A store has the name on its card, such as `TiKV 5`.

use std::rc::Rc;

use sim::StoreId;
use text::text;

use crate::state::cluster_view::short_table_name;
use crate::{ClusterView, Lang};

/// The name on a store's card. A store without a card is named by its ID.
pub(crate) fn store_name(view: &ClusterView, id: StoreId, lang: Lang) -> String {
    match view.matrix.store(id) {
        Some(store) => format!("{} {id}", store.engine.name()),
        None => text!(lang, "guide-store", store = id),
    }
}

/// A name for a set of stores: the zone's name for a whole zone, and otherwise the names of one or
/// two stores, or the number of more.
pub fn zone_or_store_names(view: &ClusterView, ids: &[StoreId], lang: Lang) -> String {
    let is_whole_zone = |zone: &str| {
        let mut stores = view.matrix.stores.iter();
        !zone.is_empty() && stores.all(|store| (store.zone == zone) == ids.contains(&store.id))
    };
    match ids.first().and_then(|id| view.matrix.store(*id)) {
        Some(store) if ids.len() > 1 && is_whole_zone(&store.zone) => store.zone.clone(),
        Some(_) | None => listed_stores(view, ids, lang),
    }
}

/// Names one or two stores, as in `TiKV 1 and 2`. More stores are only counted.
pub(crate) fn listed_stores(view: &ClusterView, ids: &[StoreId], lang: Lang) -> String {
    let engine = |id| view.matrix.store(id).map(|store| store.engine);
    match *ids {
        [only] => store_name(view, only, lang),
        [first, second] => {
            let second = if engine(first) == engine(second) {
                second.to_string()
            } else {
                store_name(view, second, lang)
            };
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
