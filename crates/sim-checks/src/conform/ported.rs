//! Cases of PD's and TiKV's tests that are ported as Rust tests, and where each is.

/// Files from the root of the repository, and the names that their tests have in PD or TiKV.
const PORTED: [(&str, &[&str]); 7] = [
    (
        "crates/sim/src/pd/unsafe_recovery/tests/originals.rs",
        &[
            "TestFailed",
            "TestExecutionTimeout",
            "TestRemoveFailedStores",
            "TestUnsafeRecoveryStepIsUniqueAcrossRuns",
            "TestRunning",
            "TestRemoveFailedStoresWithOptions",
        ],
    ),
    (
        "crates/sim/src/pd/unsafe_recovery/holes/tests.rs",
        &[
            "TestEmptyRegionIndex",
            "TestFindOverlapPeerWithEmptyRegions",
            "TestFindOverlapPeerWithEmptyRegionsFastPath",
            "TestCreateEmptyRegionDisableParanoidCheck",
            "TestCreateEmptyRegionTailParanoidCheck",
            "TestCreateEmptyRegionFullRangeParanoidCheck",
        ],
    ),
    ("crates/sim/src/tikv/raft_client/tests.rs", &["test_store_not_found_log_throttle"]),
    (
        "tests/tests/sim/tikv_unsafe_recovery.rs",
        &[
            "test_unsafe_recovery_demote_failed_peers",
            "test_unsafe_recovery_demote_non_exist_voters",
            "test_unsafe_recovery_auto_promote_learner",
            "test_unsafe_recovery_early_return_after_exit_joint_state",
            "test_unsafe_recovery_create_region",
            "test_unsafe_recovery_create_region_reentrancy",
            "test_unsafe_recovery_send_report",
            "test_unsafe_recovery_timeout_abort",
            "test_unsafe_recovery_execution_result_report",
            "test_unsafe_recovery_wait_for_snapshot_apply",
        ],
    ),
    (
        "tests/tests/sim/tikv_force_leader.rs",
        &[
            "test_force_leader_three_nodes",
            "test_force_leader_five_nodes",
            "test_force_leader_on_hibernated_leader",
            "test_force_leader_trigger_snapshot",
            "test_force_leader_on_healthy_region",
            "test_force_leader_on_wrong_leader",
            "test_force_leader_twice_on_same_peer",
            "test_force_leader_multiple_election_rounds",
            "test_force_leader_forward_commit_idx_ignoring_learners",
        ],
    ),
    (
        "tests/tests/sim/tikv_merge.rs",
        &["test_unsafe_recovery_has_commit_merge", "test_unsafe_recovery_during_merge"],
    ),
    (
        "tests/tests/sim/tikv_raft_client.rs",
        &[
            "test_tombstone_block_list",
            "test_store_not_found_is_retryable",
            "test_raft_client_reconnect",
            "test_resolve_store_state_up/offline",
            "test_resolve_store_state_tombstone",
            "test_resolve_store_with_not_found_err",
        ],
    ),
];

/// The tests that this model cannot express, and why.
pub const NOT_EXPRESSED: [(&str, &str); 4] = [
    (
        "test_unsafe_recovery_apply_before_persist",
        "raft 0.7.0 applies only what is persisted, so a log never ends before what is applied",
    ),
    ("test_batch_raft_fallback", "a store here has no RPC: there is no older one to fall back to"),
    ("test_resolve_store_peer_addr", "a store has one address, the one that others dial"),
    (
        "test_gc_peer_on_tombstone_store",
        "raftstore-v2 is not modelled; in v1 the hint does nothing",
    ),
];

/// The file, from the root of the repository, that has the test of this name; `None` if none has.
pub fn file_of_test(name: &str) -> Option<&'static str> {
    let has_test = |(_, names): &&(&str, &[&str])| names.contains(&name);
    PORTED.iter().find(has_test).map(|(file, _)| *file)
}
