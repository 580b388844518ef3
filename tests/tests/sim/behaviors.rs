//! What differs by release and no script of `scripts/releases` can show: causes, thousands of
//! regions, and that something makes no difference.

use scenario::{ClusterConfig, Run, library};
use sim::event::OperatorName;
use sim::health::HealthIssue;
use sim::ids::{MINUTE, SECOND};
use sim::release::{LeaderChoice, NotFound, RaftQueue, ReplicaChange};
use sim::{Cluster, EventKind, Release, ReleaseBehaviors, StoreId};
use tests::rig::Rig;

/// An incident after its last step.
fn played(incident: &str, behaviors: ReleaseBehaviors) -> Run {
    let scenario = library::load(incident).expect("it is in the library");
    let mut run = Run::new(scenario, &[ClusterConfig::from_behaviors(behaviors)], None)
        .expect("its cluster is right");
    run.run_to_end();
    run
}

/// The causes of the first event that `is_it` picks.
fn causes(cluster: &Cluster, is_it: impl Fn(&EventKind) -> bool) -> Vec<&EventKind> {
    let events = cluster.events();
    let event = events.iter().find(|event| is_it(&event.kind)).expect("it has happened");
    event.causes.iter().map(|cause| &events[cause.0 as usize].kind).collect()
}

#[test]
fn not_found_refresh_removes_a_member_because_a_resolve_failed() {
    let lines = "\
max-replicas 3
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
region 10 keys .. leader 1 voters 1 2 learners 4
";
    let behaviors =
        ReleaseBehaviors { not_found: NotFound::Refresh, ..Release::V8_5_2.behaviors() };
    let mut rig = Rig::new(lines, behaviors, 1);
    rig.wait(40 * MINUTE);
    let causes = causes(&rig.cluster, |kind| {
        matches!(kind, EventKind::OperatorCreated { name: OperatorName::RemoveLostPeer, .. })
    });
    let cause = causes[0];
    assert!(matches!(cause, EventKind::ResolveFailed { target: StoreId(4), .. }), "{cause:?}");
}

#[test]
fn replica_change_names_the_store_that_it_waits_for() {
    let replica_change = ReplicaChange::WhenConverged;
    let run =
        played("tikv-18440", ReleaseBehaviors { replica_change, ..Release::V8_5_2.behaviors() });
    let names_502 =
        |issues: &[HealthIssue]| issues.iter().any(|issue| issue.store() == Some(StoreId(502)));
    let causes = causes(
        &run.clusters()[0].cluster,
        |kind| matches!(kind, EventKind::ReplicaChangeHeld { issues, .. } if names_502(issues)),
    );
    assert!(causes.contains(&&EventKind::StoreForgotten(StoreId(502))), "{causes:?}");
    assert!(causes.iter().any(|cause| matches!(cause, EventKind::Commanded(_))), "{causes:?}");
}

/// On real stores nothing is applied that is not in the log (raft 0.7.0). Reports that differ are
/// in the controller's own tests.
#[test]
fn leader_choice_makes_no_difference_where_all_is_applied_from_the_log() {
    let fingerprint = |leader_choice| {
        let run =
            played("pd-9624", ReleaseBehaviors { leader_choice, ..Release::V7_5_0.behaviors() });
        run.clusters()[0].cluster.fingerprint()
    };
    assert_eq!(fingerprint(LeaderChoice::Log), fingerprint(LeaderChoice::AppliedToo));
}

mod slow {
    use super::*;

    /// A leader asks for its votes before anybody is connected, and what finds the queue full is
    /// lost: those regions wait for another election.
    #[test]
    fn raft_queue_decides_how_many_regions_are_led_at_once_after_a_cold_start() {
        const REGIONS: u64 = 4_196;
        let mut lines = "max-replicas 2\nstore 1 tikv address 10.0.0.1:20160\n\
                         store 2 tikv address 10.0.0.2:20160\n"
            .to_owned();
        let key = |at: u64| match at {
            0 | REGIONS => String::new(),
            _ => format!("{at:016X}"),
        };
        for at in 0..REGIONS {
            let (id, start, end) = (10 * (at + 1), key(at), key(at + 1));
            lines += &format!("region {id} keys {start}..{end} leader 1 voters 1 2\n");
        }
        let leaderless = |raft_queue| {
            let mut rig =
                Rig::new(&lines, ReleaseBehaviors { raft_queue, ..Release::V5_4_3.behaviors() }, 1);
            rig.wait(5 * SECOND);
            let regions = rig.cluster.region_ids();
            regions.filter(|region| rig.cluster.leader_of(*region).is_none()).count()
        };
        assert_eq!(leaderless(RaftQueue::Holds4096), 100);
        assert_eq!(leaderless(RaftQueue::Holds8192), 0);
    }
}
