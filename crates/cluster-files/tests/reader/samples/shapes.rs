//! A small cluster, as pd-ctl, tikv-ctl and SQL clients print it.

use super::{facts, logs};

/// A text of each kind that is read.
pub(crate) fn all() -> Vec<String> {
    let texts = [STORES, REGIONS, PEERS, TABLES, RULES, SHOW].map(str::to_owned);
    let more = facts::ALL.into_iter().chain(logs::ALL).map(str::to_owned);
    texts.into_iter().chain([dump(90), lines_of_jq(), small(1, "", "05", 7)]).chain(more).collect()
}

pub(crate) const STORES: &str = r#"{
  "count": 3,
  "stores": [
    {
      "store": {
        "id": 1,
        "address": "10.0.1.1:20160",
        "labels": [{"key": "zone", "value": "z1"}],
        "version": "8.5.2",
        "last_heartbeat": 1797504363604646275,
        "state_name": "Down"
      },
      "status": {"capacity": "500GiB", "leader_count": 0, "region_count": 2}
    },
    {
      "store": {
        "id": 2,
        "address": "10.0.1.2:20160",
        "version": "8.5.2",
        "last_heartbeat": 1797504386862436667,
        "state_name": "Up"
      },
      "status": {"capacity": "500GiB", "leader_count": 2, "region_count": 2}
    },
    {
      "store": {
        "id": 70,
        "address": "10.0.1.7:3930",
        "labels": [{"key": "engine", "value": "tiflash"}],
        "version": "v8.5.2",
        "last_heartbeat": 1797504386862436667,
        "state_name": "Up"
      },
      "status": {"capacity": "500GiB", "leader_count": 0, "region_count": 1}
    }
  ]
}
"#;

/// On one line, in no order, as 8.x prints it.
pub(crate) const REGIONS: &str = concat!(
    r#"{"count":2,"regions":[{"id":12,"start_key":"7480000000000000FF2D00000000000000F8","#,
    r#""end_key":"","epoch":{"conf_ver":5,"version":40},"peers":[{"role_name":"Voter","id":13,"#,
    r#""store_id":1},{"role_name":"Voter","id":14,"store_id":2},{"role_name":"Learner","#,
    r#""is_learner":true,"id":15,"store_id":70,"role":1}],"leader":{"role_name":"Voter","id":14,"#,
    r#""store_id":2},"down_peers":[{"peer":{"role_name":"Voter","id":13,"store_id":1},"#,
    r#""down_seconds":6}],"pending_peers":[{"role_name":"Learner","is_learner":true,"id":15,"#,
    r#""store_id":70,"role":1}],"cpu_usage":0},{"id":10,"start_key":"","#,
    r#""end_key":"7480000000000000FF2D00000000000000F8","epoch":{"conf_ver":1,"version":40},"#,
    r#""peers":[{"role_name":"Voter","id":11,"store_id":2}],"leader":{"role_name":"Voter"}}]}"#,
    "\n",
);

/// A Region with one voter on store 1. Keys are single bytes.
pub(crate) fn small(id: u64, start: &str, end: &str, version: u64) -> String {
    let epoch = format!(r#"{{"conf_ver":1,"version":{version}}}"#);
    let peers = format!(r#"[{{"id":{},"store_id":1}}]"#, id + 1);
    format!(
        r#"{{"id":{id},"start_key":"{start}","end_key":"{end}","epoch":{epoch},"peers":{peers}}}"#
    )
}

pub(crate) fn lines_of_jq() -> String {
    "{\"id\":12,\"peer_stores\":[1,2,70]}\n{\"id\":10,\"peer_stores\":[2]}\n".to_owned()
}

pub(crate) const PEERS: &str = "\
mysql> SELECT * FROM information_schema.tikv_region_peers;
+-----------+---------+----------+------------+-----------+---------+--------------+
| REGION_ID | PEER_ID | STORE_ID | IS_LEARNER | IS_LEADER | STATUS  | DOWN_SECONDS |
+-----------+---------+----------+------------+-----------+---------+--------------+
|        12 |      13 |        1 |          0 |         0 | DOWN    |           60 |
|        12 |      14 |        2 |          0 |         1 | NORMAL  |         NULL |
|        12 |      15 |       70 |          1 |         0 | PENDING |         NULL |
+-----------+---------+----------+------------+-----------+---------+--------------+
3 rows in set (0.01 sec)
";

pub(crate) const TABLES: &str = "\
TABLE_SCHEMA\tTABLE_NAME\tTIDB_TABLE_ID
shop\torders\t45
+--------------+------------+----------------+-------------------+
| TABLE_SCHEMA | TABLE_NAME | PARTITION_NAME | TIDB_PARTITION_ID |
+--------------+------------+----------------+-------------------+
| shop         | orders     | p0             |                46 |
+--------------+------------+----------------+-------------------+
+--------------+------------+----------+---------------+-----------------+-----------+----------+
| TABLE_SCHEMA | TABLE_NAME | TABLE_ID | REPLICA_COUNT | LOCATION_LABELS | AVAILABLE | PROGRESS |
+--------------+------------+----------+---------------+-----------------+-----------+----------+
| shop         | carts      |       48 |             2 |                 |         0 |      0.5 |
+--------------+------------+----------+---------------+-----------------+-----------+----------+
";

pub(crate) const RULES: &str = r#"[
      {"group_id":"tiflash","group_index":120,"group_override":true,"rules":[
      {"group_id":"tiflash","id":"table-45-r","start_key":"7480000000000000ff2d5f720000000000fa",
       "end_key":"7480000000000000ff2e00000000000000f8","role":"learner","count":2,
       "label_constraints":[{"key":"engine","op":"in","values":["tiflash"]}]}]}]"#;

/// What `tikv-ctl` prints of one Region.
pub(crate) fn dump(index: u64) -> String {
    let region = r#"{"id":12,"state":"Normal","start_key":"","end_key":"",
        "region_epoch":{"conf_ver":5,"version":40},"peers":[{"id":13,"role":"Voter","store_id":1},
        {"id":14,"role":"Voter","store_id":2}]}"#;
    format!(
        r#"{{"region_infos":{{"12":{{"raft_apply_state":{{"applied_index":{index}}},
        "raft_local_state":{{"hard_state":{{"commit":{index},"term":7,"vote":0}},
        "last_index":{index}}},"region_id":12,"region_local_state":{{"region":{region}}}}}}}}}"#
    )
}

pub(crate) const SHOW: &str = r#"» unsafe remove-failed-stores show
[
  {
    "info": "Unsafe recovery enters collect report stage",
    "time": "2026-12-17 10:46:27.580",
    "details": [
      "Failed stores 1, 4",
    ]
  },
  {
    "info": "Unsafe recovery enters force leader stage",
    "time": "2026-12-17 10:46:28.881",
    "actions": {
      "store 2": [
        "force leader on regions: 54, 64"
      ]
    }
  }
]"#;
