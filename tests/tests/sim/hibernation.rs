//! Hibernated Regions in numbers: a wrong count of their ticks shows in only one of a hundred.

use sim::ids::MINUTE;
use sim::{EventKind, Release};
use tests::rig::Rig;

/// A follower's stale check can fall into the seconds after its leader's ping. TiKV forgets the
/// ticks that were slept through at each message of the leader, so that nobody campaigns then.
#[test]
fn an_idle_cluster_keeps_its_leaders() {
    let mut rig =
        Rig::new("store 1,2,3 tikv\ntable db.t regions 600", Release::V8_5_8.behaviors(), 1);
    rig.ask("pd-ctl config set merge-schedule-limit 0");
    rig.ask("pd-ctl config set leader-schedule-limit 0");
    rig.wait(20 * MINUTE);
    assert_eq!(rig.cluster.leaderless().count(), 0);
    assert!(!rig.has_seen(|event| matches!(event, EventKind::SteppedDown { .. })));
}
