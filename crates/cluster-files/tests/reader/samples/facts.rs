//! PD's settings, schedulers, operators and rules, and a store's disk and other addresses.

pub(crate) const ALL: [&str; 7] = [CONFIG, SCHEDULERS, EVICTED, OPERATORS, RULES, DISPLAY, TIFLASH];

pub(crate) const CONFIG: &str = r#"{
  "client-urls": "http://pd-host:2379",
  "replication": {
    "enable-placement-rules": "true",
    "isolation-level": "zone",
    "location-labels": "zone,host",
    "max-replicas": 3
  },
  "schedule": {
    "halt-scheduling": "true",
    "leader-schedule-limit": 0,
    "low-space-ratio": 0.85,
    "max-snapshot-count": 64,
    "max-store-down-time": "1h30m0s",
    "region-schedule-limit": 2048,
    "replica-schedule-limit": 64,
    "store-limit": {"1": {"add-peer": 15, "remove-peer": 15}}
  }
}
"#;

pub(crate) const SCHEDULERS: &str = r#"[
  "balance-region-scheduler",
  "balance-leader-scheduler",
  "scatter-range-orders",
  "evict-leader-scheduler"
]
"#;

pub(crate) const EVICTED: &str = r#"{"store-id-ranges": {"2": [{"end-key": "", "start-key": ""}],
  "70": [{"end-key": "", "start-key": ""}]}, "batch": 3}
"#;

pub(crate) const OPERATORS: &str = concat!(
    "[\n  \"replace-rule-offline-peer {mv peer: store [1] to [6]} (kind:replica,region, ",
    "region:60(60, 5), createAt:2026-12-17 11:43:42.169005409 +0000 UTC, currentStep:0)\",\n",
    "  \"\\\"scatter-range-leader-orders {transfer leader: store 1 to 4} (kind:leader, ",
    "region:20(60,5), currentStep:0)\\\"\"\n]\n",
);

pub(crate) const RULES: &str = r#"[
  {"group_id": "pd", "id": "default", "start_key": "", "end_key": "", "role": "voter", "count": 3},
  {"group_id": "TiDB_DDL_45", "id": "table_rule_45_0", "role": "voter", "count": 3,
   "start_key": "7480000000000000ff2d00000000000000f8",
   "end_key": "7480000000000000ff2e00000000000000f8",
   "label_constraints": [{"key": "zone", "op": "in", "values": ["z1"]}]}
]
"#;

pub(crate) const DISPLAY: &str = "\
Cluster name:       bank
ID              Role     Host      Ports                       OS/Arch       Status  Data Dir
--              ----     ----      -----                       -------       ------  --------
10.0.1.9:2379   pd       10.0.1.9  2379/2380                   linux/x86_64  Up|L    /bank/pd
10.0.1.7:9010   tiflash  10.0.1.7  9010/3930/20170/20292/8234  linux/x86_64  \x1B[32mUp\x1B[0m  /b
10.0.1.2:20160  tikv (patched)  10.0.1.2  20160/20180          linux/x86_64  Up      /bank/tikv
Total nodes: 3
";

pub(crate) const TIFLASH: &str = concat!(
    r#"{"store": {"id": 71, "address": "10.0.1.8:13930", "#,
    r#""version": "v8.5.2",
  "labels": [{"key": "engine", "value": "tiflash"}], "peer_address": "10.0.1.8:21170",
  "start_timestamp": 1797504352, "last_heartbeat": 1797504390000000000, "state_name": "Up"},
  "status": {"capacity": "500GiB", "available": "499.4GiB", "used_size": "595MiB"}}
"#,
);
