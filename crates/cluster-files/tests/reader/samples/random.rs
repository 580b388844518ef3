//! Random clusters, each as results of SQL and as the output of pd-ctl.

use serde_json::{Value, json};
use sim::TableId;
use sim::prng::Prng;
use sim::region::Key;

use super::saved::Rows;

const NAMES: [&str; 6] = ["orders", "订单明细", "a,b;c", "it's \"so\"", "a|b", "my.t"];

/// A small random cluster as TiDB shows it, and as pd-ctl does.
pub(crate) struct Sample {
    /// Stores, ranges, peers and TiFlash replicas.
    pub(crate) results: [Rows; 4],
    pub(crate) of_pd: String,
}

fn header(columns: &str) -> Rows {
    vec![columns.split(' ').map(str::to_owned).collect()]
}

macro_rules! row {
    ($($cell:expr),*) => { vec![$($cell.to_string()),*] };
}

pub(crate) fn sample(prng: &mut Prng) -> Sample {
    let mut ranges = header(
        "REGION_ID START_KEY END_KEY TABLE_ID DB_NAME TABLE_NAME EPOCH_CONF_VER EPOCH_VERSION",
    );
    let mut peers = header("REGION_ID PEER_ID STORE_ID IS_LEARNER IS_LEADER STATUS DOWN_SECONDS");
    let mut replicas = header("TABLE_SCHEMA TABLE_NAME TABLE_ID REPLICA_COUNT AVAILABLE PROGRESS");
    let (count, mut on_store, mut regions) = (2 + prng.below(3), [0; 6], Vec::new());
    let key = |at: usize| match at % count {
        0 => String::new(),
        at => Key::table_prefix(TableId(100 + at as u64)).to_string(),
    };
    let first_name = prng.below(NAMES.len());
    for at in 0..count {
        let (id, name, version) = (10 * (at + 1), NAMES[(first_name + at) % 6], 1 + prng.below(9));
        ranges.push(row![id, key(at), key(at + 1), 100 + at, "shop", name, 5, version]);
        replicas.push(row!["shop", name, 100 + at, 1, prng.below(2), ["1", "0.25"][prng.below(2)]]);
        let (skipped, mut members, mut down, mut pending) =
            (1 + prng.below(4), vec![], vec![], vec![]);
        for store in (1..=5).filter(|store| *store != skipped) {
            let peer = json!({"id": id + store, "store_id": store, "is_learner": store == 5});
            let (status, seconds) = match prng.below(8) {
                0 if at == 0 && !members.is_empty() => ("DOWN", "700"),
                1 if !members.is_empty() => ("PENDING", "NULL"),
                _ => ("NORMAL", "NULL"),
            };
            down.extend((status == "DOWN").then(|| json!({"peer": peer, "down_seconds": 700})));
            pending.extend((status == "PENDING").then(|| peer.clone()));
            let [is_learner, leads] = [store == 5, members.is_empty()].map(u8::from);
            peers.push(row![id, id + store, store, is_learner, leads, status, seconds]);
            on_store[store] += 1;
            members.push(peer);
        }
        regions.push(json!({
            "id": id, "start_key": key(at), "end_key": key(at + 1),
            "epoch": {"conf_ver": 5, "version": version}, "peers": members, "leader": members[0],
            "down_peers": down, "pending_peers": pending,
        }));
    }
    let mut stores = header(
        "STORE_ID ADDRESS STORE_STATE_NAME LABEL CAPACITY AVAILABLE REGION_COUNT REGION_SIZE",
    );
    let mut listed = Vec::new();
    for (id, regions) in on_store.into_iter().enumerate().skip(1) {
        let labels = match id {
            5 => json!([{"key": "engine", "value": "tiflash"}]),
            4 => Value::Null,
            _ => json!([{"key": "zone", "value": format!("z{id}")}, {"key": "host", "value": "h"}]),
        };
        let address = format!("10.0.1.{id}:20160");
        let state = if id == 1 { "Up" } else { ["Up", "Down", "Offline"][prng.below(3)] };
        stores.push(row![id, address, state, labels, "1TiB", "1.5GiB", regions, 96]);
        listed.push(json!({
            "store": {"id": id, "address": address, "labels": labels, "state_name": state},
            "status": {
                "capacity": "1TiB", "available": "1.5GiB",
                "region_count": regions, "region_size": 96,
            },
        }));
    }
    let of_pd = format!("{:#}\n{}\n", json!({"stores": listed}), json!({"regions": regions}));
    Sample { results: [stores, ranges, peers, replicas], of_pd }
}
