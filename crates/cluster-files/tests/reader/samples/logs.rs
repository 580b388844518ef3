//! TiKV's log, as text and as JSON.

pub(crate) const ALL: [&str; 2] = [TIKV, JSON];

pub(crate) const TIKV: &str = concat!(
    "[2025/05/06 10:04:41.004 +08:00] [INFO] [resolve.rs:121] [\"resolve store not found\"] ",
    "[store_id=502]\n",
    "[2025/05/06 10:04:41.004 +08:00] [ERROR] [raft_client.rs:836] [\"resolve store address ",
    "failed\"] [err_code=KV:Unknown] [err=\"Other(\\\"[src/server/resolve.rs:124]: unknown error ",
    "invalid store ID 502, not found\\\")\"] [store_id=502] [thread_id=7]\n",
    "[2025/05/06 10:04:42.000 +08:00] [INFO] [raft.rs:894] [\"became leader at term 7\"]\n",
);

pub(crate) const JSON: &str = concat!(
    r#"{"level":"ERROR","caller":"raft_client.rs:836","message":"resolve store address failed","#,
    r#""time":"2025/05/05 21:04:41.004 -05:00","err":"invalid store ID 502, not found","#,
    r#""store_id":502}"#,
    "\n",
    r#"{"time":"2025/05/06 02:04:42.000 +00:00","level":"INFO","caller":"a.rs:1","message":"x"}"#,
    "\n",
);
