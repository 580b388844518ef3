//! Releases and release behaviors as the old formats numbered them.

/// The behaviors, by number.
pub(super) const NAMES: [&str; 24] = [
    "learners_on_demotion",
    "orphaned_peers",
    "not_found",
    "not_found_line",
    "unknown_store_reply",
    "tombstone",
    "reconnect",
    "connections",
    "raft_queue",
    "connect_timeout_log",
    "online_recovery",
    "tiflash_reports",
    "residual_joint",
    "forced_commit",
    "forced_proposals",
    "failed_stores_from",
    "leader_choice",
    "plan_resend",
    "recovery_abort",
    "show_words",
    "orphan_rules",
    "store_delete_check",
    "available_when",
    "replica_change",
];

/// The releases, by number, with one digit for the value that each of [`NAMES`] had.
pub(super) const RELEASES: [(&str, &str); 18] = [
    ("4.0.16", "000000000000000000000000"),
    ("5.4.3", "000001000000000000000000"),
    ("6.1.0-rc", "000001001010000000000000"),
    ("6.1.0", "000001001011100000000000"),
    ("6.5.0", "000011101011100100010010"),
    ("7.1.0", "000011101011100100011010"),
    ("7.5.0", "000112101011101200021010"),
    ("7.5.7", "000112101011111200021010"),
    ("8.1.0", "000112101011101210021010"),
    ("8.5.0", "000112102011101210021010"),
    ("8.5.2", "000112102011111210021010"),
    ("8.5.4", "000112112011111210021010"),
    ("8.5.5", "110112112111111210021010"),
    ("8.5.7", "111112112111111211021010"),
    ("8.5.8", "112012112111111211021010"),
    ("9.0.0-beta.2", "001112102011111210021010"),
    ("master", "112012112111111211121110"),
    ("proposed", "003112102011111210021011"),
];

/// Converts the old number of a behavior's value to the current one. Three behaviors have gained a
/// value in front of an old one.
pub(super) fn current_value<'a>(behavior: &str, value: &'a str) -> &'a str {
    match (behavior, value) {
        ("online_recovery" | "orphan_rules" | "store_delete_check", "1") => "2",
        ("store_delete_check", "0") => "1",
        _ => value,
    }
}
