//! The full context menu of each part of the cluster (an entity). The crate `commands` defines the
//! menu items and when each is disabled; this module gives it the facts that it needs from a view.

use commands::menu::{self, Facts, Menu, MenuContext, RegionFacts, StoreFacts, TableFacts};
use sim::sorted::Order;
use sim::{RegionId, StoreId};

use crate::Lang;
use crate::state::cluster_view::{ClusterView, Lane, Process, RegionRow, Standing, TableRow};
use crate::state::entity::EntityRef;
pub use menu::{Action, Care, Group};

/// The most stores on which a Region's menu offers a new peer. For other stores, the user opens the
/// menu of the Region's cell on that store.
const NEW_PEERS: usize = 6;

/// The menu items of `entity`, or of the whole cluster if it is `None`, sorted by group. Empty if
/// the cluster has no such entity.
pub fn actions(view: &ClusterView, entity: Option<EntityRef>, lang: Lang) -> Vec<Action> {
    let facts = facts(view);
    let ctx =
        MenuContext { cluster: &facts, store: None, region: None, neighbour: None, table: None };
    let actions = match entity {
        None => Some(menu::actions(Menu::Cluster, &ctx, lang)),
        Some(EntityRef::Pd) => Some(menu::actions(Menu::Pd, &ctx, lang)),
        Some(EntityRef::Store(id)) => {
            let store = facts.stores.iter().find(|store| store.id == id);
            store.is_some().then(|| menu::actions(Menu::Store, &MenuContext { store, ..ctx }, lang))
        }
        Some(EntityRef::Table(id)) => {
            let table = view.tables.iter().find(|table| table.id == id).map(table_facts);
            table.is_some().then(|| menu::actions(Menu::Table, &MenuContext { table, ..ctx }, lang))
        }
        Some(EntityRef::Region(region)) => of_region(view, &ctx, region, lang),
        Some(EntityRef::Peer(region, store)) => of_peer(view, &ctx, region, store, lang),
    };

    let mut actions = actions.unwrap_or_default();
    actions.order_by_key(|action| action.group);
    actions
}

/// The menu items of `entity` in several compared clusters, merged. An item is enabled if it is
/// enabled in any cluster, and then has the command of the first such cluster.
pub fn actions_in(views: &[&ClusterView], entity: Option<EntityRef>, lang: Lang) -> Vec<Action> {
    let mut merged: Vec<Action> = Vec::new();
    for view in views {
        for action in actions(view, entity, lang) {
            // Match items by label, because their commands may differ between clusters, for example
            // in a Region's other members.
            let existing = merged
                .iter_mut()
                .find(|other| other.group == action.group && other.label == action.label);
            match existing {
                Some(disabled) if disabled.idle.is_some() => *disabled = action,
                Some(_) => {}
                None => merged.push(action),
            }
        }
    }
    merged.order_by_key(|action| action.group);
    merged
}

/// The name of `entity`, such as `store 5` or `Region 52894 · store 5`. `None` is the whole
/// cluster.
pub fn name_of(view: &ClusterView, entity: Option<EntityRef>, lang: Lang) -> String {
    match entity {
        None => lang.text("menu-cluster").to_owned(),
        Some(EntityRef::Pd) => "PD".to_owned(),
        Some(EntityRef::Store(store)) => format!("store {store}"),
        Some(EntityRef::Region(region)) => format!("Region {region}"),
        Some(EntityRef::Peer(region, store)) => format!("Region {region} · store {store}"),
        Some(EntityRef::Table(id)) => match view.tables.iter().find(|table| table.id == id) {
            Some(table) => table.name.to_string(),
            None => format!("table {id}"),
        },
    }
}

/// The menu items of a Region: its own, those for its neighbors, and those for its replicas. `None`
/// if the cluster has no such Region.
fn of_region(
    view: &ClusterView,
    ctx: &MenuContext<'_>,
    region: RegionId,
    lang: Lang,
) -> Option<Vec<Action>> {
    let rows = &view.matrix.rows;
    let index = rows.iter().position(|row| row.region == region)?;
    let row = &rows[index];
    let facts = region_facts(view, row);
    let ctx = MenuContext { region: Some(&facts), ..*ctx };
    let mut actions = menu::actions(Menu::Region, &ctx, lang);

    // Add the items for the adjacent Regions of the same table.
    let previous = index.checked_sub(1).and_then(|previous| rows.get(previous));
    for neighbor in [previous, rows.get(index + 1)].into_iter().flatten() {
        if neighbor.table == row.table {
            let ctx = MenuContext { neighbour: Some(neighbor.region), ..ctx };
            actions.extend(menu::actions(Menu::Neighbour, &ctx, lang));
        }
    }

    // Add the items for each store with a peer, and for the first few stores without one.
    let mut stores_without_peer = 0;
    for store in &ctx.cluster.stores {
        let has_peer = facts.peers.iter().any(|peer| peer.store == store.id);
        if !has_peer {
            stores_without_peer += 1;
        }
        if has_peer || stores_without_peer <= NEW_PEERS {
            let replica_actions =
                menu::actions(Menu::Replica, &MenuContext { store: Some(store), ..ctx }, lang);
            // Disabled items appear, with their reason, only in the menu of the store's cell.
            actions.extend(replica_actions.into_iter().filter(|action| action.idle.is_none()));
        }
    }
    Some(actions)
}

/// The menu items of a Region's cell on a store. `None` if the cluster lacks either of them.
fn of_peer(
    view: &ClusterView,
    ctx: &MenuContext<'_>,
    region_id: RegionId,
    store_id: StoreId,
    lang: Lang,
) -> Option<Vec<Action>> {
    let region = region_facts(view, view.matrix.row(region_id)?);
    let store = ctx.cluster.stores.iter().find(|store| store.id == store_id)?;
    let ctx = MenuContext { region: Some(&region), store: Some(store), ..*ctx };

    let mut actions = menu::actions(Menu::Replica, &ctx, lang);
    actions.extend(menu::actions(Menu::Peer, &ctx, lang));
    Some(actions)
}

/// The facts about the whole cluster that menus need.
pub(crate) fn facts(view: &ClusterView) -> Facts<'_> {
    Facts {
        stores: view.matrix.lanes.iter().map(store_facts).collect(),
        tables: view.tables.iter().map(|table| &*table.name).collect(),
        is_recovering: view.pd.recovery.stage.is_running(),
    }
}

fn store_facts(store: &Lane) -> StoreFacts<'_> {
    StoreFacts {
        id: store.store,
        engine: store.engine,
        zone: &store.zone,
        address: &store.address,
        is_running: store.process == Process::Running,
        status: match store.standing {
            Standing::Known(status) => Some(status),
            Standing::Unknown => None,
        },
    }
}

fn region_facts(view: &ClusterView, row: &RegionRow) -> RegionFacts {
    RegionFacts {
        id: row.region,
        leader: row.leader,
        peers: row.cells.iter().filter_map(|cell| cell.member).collect(),
        has_operator: view.pd.operators.iter().any(|operator| operator.region == row.region),
    }
}

fn table_facts(table: &TableRow) -> TableFacts<'_> {
    TableFacts {
        id: table.id,
        name: &table.name,
        replicas: table.held.unwrap_or(table.replica_count),
    }
}
