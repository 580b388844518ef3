//! What can be done to a part of the cluster. What there is to do, and when it makes sense, is the
//! crate `commands`' to know; this says which part of a view is meant.

use commands::menu::{self, Facts, Menu, MenuContext, RegionFacts, StoreFacts, TableFacts};
use sim::sorted::Order;
use sim::{RegionId, StoreId};

use crate::Lang;
use crate::state::cluster_view::{ClusterView, Lane, Process, RegionRow, Standing, TableRow};
use crate::state::entity::EntityRef;
pub use menu::{Action, Care, Group};

/// The most stores that a region's own menu offers a new peer on; the others are offered where
/// the region and the store cross.
const NEW_PEERS: usize = 6;

/// What can be done to an entity in this world, by group; to the whole cluster where there is no
/// entity. Nothing can be done to one that the world does not have.
pub fn actions(view: &ClusterView, entity: Option<EntityRef>, lang: Lang) -> Vec<Action> {
    let facts = facts(view);
    let ctx =
        MenuContext { cluster: &facts, store: None, region: None, neighbour: None, table: None };
    let found = match entity {
        None => Some(menu::actions(Menu::Cluster, &ctx, lang)),
        Some(EntityRef::Pd) => Some(menu::actions(Menu::Pd, &ctx, lang)),
        Some(EntityRef::Store(store)) => {
            let store = facts.stores.iter().find(|known| known.id == store);
            store.map(|_| menu::actions(Menu::Store, &MenuContext { store, ..ctx }, lang))
        }
        Some(EntityRef::Table(table)) => {
            let table = view.tables.iter().find(|row| row.id == table).map(table_facts);
            table.map(|_| menu::actions(Menu::Table, &MenuContext { table, ..ctx }, lang))
        }
        Some(EntityRef::Region(region)) => of_region(view, &ctx, region, lang),
        Some(EntityRef::Peer(region, store)) => of_peer(view, &ctx, region, store, lang),
    };
    let mut found = found.unwrap_or_default();
    found.order_by_key(|action| action.group);
    found
}

/// What can be done to an entity in any of these worlds: an action makes sense if it does in one,
/// and there it is as that one has it.
pub fn actions_in(views: &[&ClusterView], entity: Option<EntityRef>, lang: Lang) -> Vec<Action> {
    let mut all: Vec<Action> = Vec::new();
    for view in views {
        for action in actions(view, entity, lang) {
            // Worlds may differ in what a command names, such as a Region's other members.
            let is_it =
                |known: &&mut Action| (known.group, &known.label) == (action.group, &action.label);
            match all.iter_mut().find(is_it) {
                Some(known) if known.idle.is_some() => *known = action,
                Some(_) => {}
                None => all.push(action),
            }
        }
    }
    all.order_by_key(|action| action.group);
    all
}

/// What an entity is called: `store 5`, `region 52894 · store 5`; the cluster where there is none.
pub fn name_of(view: &ClusterView, entity: Option<EntityRef>, lang: Lang) -> String {
    match entity {
        None => lang.text("menu-cluster").to_owned(),
        Some(EntityRef::Pd) => "PD".to_owned(),
        Some(EntityRef::Store(store)) => format!("store {store}"),
        Some(EntityRef::Region(region)) => format!("Region {region}"),
        Some(EntityRef::Peer(region, store)) => format!("Region {region} · store {store}"),
        Some(EntityRef::Table(table)) => match view.tables.iter().find(|row| row.id == table) {
            Some(row) => row.name.to_string(),
            None => format!("table {table}"),
        },
    }
}

fn of_region(
    view: &ClusterView,
    ctx: &MenuContext<'_>,
    region: RegionId,
    lang: Lang,
) -> Option<Vec<Action>> {
    let at = view.matrix.rows.iter().position(|row| row.region == region)?;
    let row = &view.matrix.rows[at];
    let facts = region_facts(view, row);
    let ctx = MenuContext { region: Some(&facts), ..*ctx };
    let mut found = menu::actions(Menu::Region, &ctx, lang);
    let beside = [at.checked_sub(1), Some(at + 1)].into_iter().flatten();
    for next in beside.filter_map(|at| view.matrix.rows.get(at)) {
        if next.table == row.table {
            let ctx = MenuContext { neighbour: Some(next.region), ..ctx };
            found.extend(menu::actions(Menu::Neighbour, &ctx, lang));
        }
    }
    let mut new_peers = 0;
    for store in &ctx.cluster.stores {
        let has_peer = facts.peers.iter().any(|peer| peer.store == store.id);
        new_peers += usize::from(!has_peer);
        if has_peer || new_peers <= NEW_PEERS {
            let actions =
                menu::actions(Menu::Replica, &MenuContext { store: Some(store), ..ctx }, lang);
            // What makes no sense here is offered, with its reason, where the two cross.
            found.extend(actions.into_iter().filter(|action| action.idle.is_none()));
        }
    }
    Some(found)
}

fn of_peer(
    view: &ClusterView,
    ctx: &MenuContext<'_>,
    region: RegionId,
    store: StoreId,
    lang: Lang,
) -> Option<Vec<Action>> {
    let region = region_facts(view, view.matrix.row(region)?);
    let store = Some(ctx.cluster.stores.iter().find(|known| known.id == store)?);
    let ctx = MenuContext { region: Some(&region), store, ..*ctx };
    let mut found = menu::actions(Menu::Replica, &ctx, lang);
    found.extend(menu::actions(Menu::Peer, &ctx, lang));
    Some(found)
}

/// What menus have to know of the cluster.
pub(crate) fn facts(view: &ClusterView) -> Facts<'_> {
    Facts {
        stores: view.matrix.lanes.iter().map(store_facts).collect(),
        tables: view.tables.iter().map(|table| &*table.name).collect(),
        is_recovering: view.pd.recovery.stage.is_running(),
    }
}

fn store_facts(lane: &Lane) -> StoreFacts<'_> {
    StoreFacts {
        id: lane.store,
        engine: lane.engine,
        zone: &lane.zone,
        address: &lane.address,
        is_running: lane.process == Process::Running,
        status: match lane.standing {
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
