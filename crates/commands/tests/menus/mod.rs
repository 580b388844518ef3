//! Which part of its command line a menu item selects for editing.

use commands::menu::{
    ClusterFacts, MenuContext, MenuKind, RegionFacts, StoreFacts, TableFacts, actions,
};
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreStatus};
use sim::{PeerId, RegionId, StoreId, TableId};
use text::Lang;

/// The lines of all menu items that have an argument to edit, with that argument in `«…»`.
fn edited_lines() -> Vec<String> {
    let store = |id| StoreFacts {
        id: StoreId(id),
        engine: Engine::TiKv,
        zone: "z1",
        address: "tikv:20160",
        is_running: true,
        has_lost_machine: false,
        status: Some(StoreStatus::Up),
    };
    let peer = |id| Peer { id: PeerId(id), store: StoreId(id), role: PeerRole::Voter };
    let cluster =
        ClusterFacts { stores: vec![store(1), store(2), store(3)], ..ClusterFacts::default() };
    let peers = vec![peer(1), peer(2)];
    let context = MenuContext {
        cluster: &cluster,
        store: Some(&cluster.stores[0]),
        region: Some(&RegionFacts { id: RegionId(7), leader: None, peers, has_operator: false }),
        neighbour: Some(RegionId(8)),
        table: Some(TableFacts { id: TableId(45), name: "test.t", replicas: 1 }),
    };

    use MenuKind::{Cluster, Neighbour, Pd, Region, Replica, Store, Table};
    let mut lines = Vec::new();
    for menu in [Cluster, Pd, Store, Region, Neighbour, Replica, MenuKind::Peer, Table] {
        for action in actions(menu, &context, Lang::En) {
            let mut line = action.request.to_string();
            let part = action.edited_part(&line);
            assert_eq!(part.is_some(), action.edit.is_some(), "{line}");
            if let Some(part) = part {
                line.insert(part.end, '»');
                line.insert(part.start, '«');
                lines.push(line);
            }
        }
    }
    lines
}

#[test]
fn an_item_selects_the_argument_that_it_names() {
    let lines = edited_lines();
    for expected in [
        "slow disk of 1 by «200ms»",
        "wait until dead peers at least «1»",
        "cut 1 «2»",
        "pd-ctl store weight 1 «2» 1",
        "pd-ctl store --state=«Tombstone»",
        "pd-ctl config set strictly-match-label «true»",
        "tiup cluster stop regionscope -R «tikv»",
        "tiup cluster scale-out regionscope <(echo 'tikv_servers: [{ host: «10.0.9.1» }]')",
        "ALTER TABLE test.t PLACEMENT POLICY = «p1»;",
    ] {
        assert!(lines.iter().any(|line| line == expected), "{expected} is not in {lines:#?}");
    }
}
