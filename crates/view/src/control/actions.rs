//! The full context menu of each part of the cluster (an entity). The crate `commands` defines the
//! menu items and when each is disabled; this module gives it the facts that it needs from a view.

use commands::menu::{
    self, ClusterFacts, MenuContext, MenuKind, RegionFacts, StoreFacts, TableFacts,
};
use sim::sorted::StableSort;
use sim::{RegionId, StoreId};

use crate::Lang;
use crate::state::cluster_view::{
    ClusterView, ProcessState, RegionRow, StatusInPd, StoreView, TableView,
};
use crate::state::entity::EntityRef;
pub use menu::{Care, MenuAction, MenuGroup};

/// The most stores on which a Region's menu offers a new peer. For other stores, the user opens the
/// menu of the Region's cell on that store.
const MAX_NEW_PEER_STORES: usize = 6;

/// The menu items of `entity`, or of the whole cluster if it is `None`, sorted by group. Empty if
/// the cluster has no such entity.
pub fn actions(view: &ClusterView, entity: Option<EntityRef>, lang: Lang) -> Vec<MenuAction> {
    let facts = cluster_facts(view);
    let ctx =
        MenuContext { cluster: &facts, store: None, region: None, neighbour: None, table: None };
    let actions = match entity {
        None => Some(menu::actions(MenuKind::Cluster, &ctx, lang)),
        Some(EntityRef::Pd) => Some(menu::actions(MenuKind::Pd, &ctx, lang)),
        Some(EntityRef::Store(id)) => {
            facts.stores.iter().find(|store| store.id == id).map(|store| {
                menu::actions(MenuKind::Store, &MenuContext { store: Some(store), ..ctx }, lang)
            })
        }
        Some(EntityRef::Table(id)) => {
            view.tables.iter().find(|table| table.id == id).map(|table| {
                let table = Some(table_facts(table));
                menu::actions(MenuKind::Table, &MenuContext { table, ..ctx }, lang)
            })
        }
        Some(EntityRef::Region(region)) => region_actions(view, &ctx, region, lang),
        Some(EntityRef::Peer(region, store)) => peer_actions(view, &ctx, region, store, lang),
    };

    let mut actions = actions.unwrap_or_default();
    actions.stable_sort_by_key(|action| action.group);
    actions
}

/// The menu items of `entity` in several compared clusters, merged. An item is enabled if it is
/// enabled in any cluster, and then has the command of the first such cluster.
pub fn merged_actions(
    views: &[&ClusterView],
    entity: Option<EntityRef>,
    lang: Lang,
) -> Vec<MenuAction> {
    let mut merged: Vec<MenuAction> = Vec::new();
    for view in views {
        for action in actions(view, entity, lang) {
            // Match items by label, because their commands may differ between clusters, for example
            // in a Region's other members.
            let existing = merged
                .iter_mut()
                .find(|other| other.group == action.group && other.label == action.label);
            match existing {
                Some(disabled) if disabled.disabled_reason.is_some() => *disabled = action,
                Some(_) => {}
                None => merged.push(action),
            }
        }
    }
    merged.stable_sort_by_key(|action| action.group);
    merged
}

/// The name of `entity`, such as `TiKV 5` or `Region 52894 · TiKV 5`. `None` is the whole
/// cluster.
pub fn entity_name(view: &ClusterView, entity: Option<EntityRef>, lang: Lang) -> String {
    // The ID stays beside a host's name, because commands need it.
    let store_name = |id| match view.matrix.store(id).and_then(|store| store.host_name.as_ref()) {
        Some(name) => format!("{name} (store {id})"),
        None => crate::words::names::store_name(view, id, lang),
    };
    match entity {
        None => lang.text("menu-cluster").to_owned(),
        Some(EntityRef::Pd) => "PD".to_owned(),
        Some(EntityRef::Store(store)) => store_name(store),
        Some(EntityRef::Region(region)) => format!("Region {region}"),
        Some(EntityRef::Peer(region, store)) => format!("Region {region} · {}", store_name(store)),
        Some(EntityRef::Table(id)) => match view.tables.iter().find(|table| table.id == id) {
            Some(table) => table.name.to_string(),
            None => format!("table {id}"),
        },
    }
}

/// The menu items of a Region: its own, those for its neighbors, and those for its replicas. `None`
/// if the cluster has no such Region.
fn region_actions(
    view: &ClusterView,
    ctx: &MenuContext<'_>,
    region: RegionId,
    lang: Lang,
) -> Option<Vec<MenuAction>> {
    let rows = &view.matrix.rows;
    let index = rows.iter().position(|row| row.region == region)?;
    let row = &rows[index];
    let facts = region_facts(view, row);
    let ctx = MenuContext { region: Some(&facts), ..*ctx };
    let mut actions = menu::actions(MenuKind::Region, &ctx, lang);

    // Add the items for the adjacent Regions of the same table.
    let previous = index.checked_sub(1).and_then(|previous| rows.get(previous));
    for neighbor in [previous, rows.get(index + 1)].into_iter().flatten() {
        if neighbor.table == row.table {
            let ctx = MenuContext { neighbour: Some(neighbor.region), ..ctx };
            actions.extend(menu::actions(MenuKind::Neighbour, &ctx, lang));
        }
    }

    // Add the items for each store with a peer, and for the first few stores without one.
    let mut stores_without_peer = 0;
    for store in &ctx.cluster.stores {
        let has_peer = facts.peers.iter().any(|peer| peer.store == store.id);
        if !has_peer {
            stores_without_peer += 1;
        }
        if has_peer || stores_without_peer <= MAX_NEW_PEER_STORES {
            let replica_actions =
                menu::actions(MenuKind::Replica, &MenuContext { store: Some(store), ..ctx }, lang);
            // Disabled items appear, with their reason, only in the menu of the store's cell.
            actions.extend(
                replica_actions.into_iter().filter(|action| action.disabled_reason.is_none()),
            );
        }
    }
    Some(actions)
}

/// The menu items of a Region's cell on a store. `None` if the cluster lacks either of them.
fn peer_actions(
    view: &ClusterView,
    ctx: &MenuContext<'_>,
    region_id: RegionId,
    store_id: StoreId,
    lang: Lang,
) -> Option<Vec<MenuAction>> {
    let region = region_facts(view, view.matrix.row(region_id)?);
    let store = ctx.cluster.stores.iter().find(|store| store.id == store_id)?;
    let ctx = MenuContext { region: Some(&region), store: Some(store), ..*ctx };

    let mut actions = menu::actions(MenuKind::Replica, &ctx, lang);
    actions.extend(menu::actions(MenuKind::Peer, &ctx, lang));
    Some(actions)
}

/// The facts about the whole cluster that menus need.
fn cluster_facts(view: &ClusterView) -> ClusterFacts<'_> {
    ClusterFacts {
        stores: view.matrix.stores.iter().map(store_facts).collect(),
        tables: view.tables.iter().map(|table| &*table.name).collect(),
        is_recovering: view.pd.recovery.stage.is_running(),
        hosts: crate::words::names::store_hosts(view),
    }
}

/// The facts about a store that menus need. It has no status if PD has no record of it.
fn store_facts(store: &StoreView) -> StoreFacts<'_> {
    StoreFacts {
        id: store.id,
        engine: store.engine,
        zone: &store.zone,
        address: &store.address,
        is_running: store.process == ProcessState::Running,
        has_lost_machine: store.has_lost_machine,
        status: match store.pd_status {
            StatusInPd::Known(status) => Some(status),
            StatusInPd::Unknown => None,
        },
    }
}

/// The facts about a Region that menus need: its leader, its members, and whether PD is changing
/// it.
fn region_facts(view: &ClusterView, row: &RegionRow) -> RegionFacts {
    RegionFacts {
        id: row.region,
        leader: row.leader,
        peers: row.cells.iter().filter_map(|cell| cell.member).collect(),
        has_operator: view.pd.operators.iter().any(|operator| operator.region == row.region),
    }
}

/// The facts about a table that menus need. A held-back TiFlash replica count counts as set.
fn table_facts(table: &TableView) -> TableFacts<'_> {
    TableFacts { id: table.id, name: &table.name, replicas: table.wanted_replica_count() }
}
