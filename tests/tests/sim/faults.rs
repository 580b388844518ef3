//! Faults that must not be felt: they compare whole runs, as no script can.

use sim::Release;
use sim::ids::{MINUTE, SECOND};
use tests::rig::{ONE_REGION, Rig};
use tool_output::log;

/// The cluster 5 s after its start, with clients that write.
fn written() -> Rig {
    let mut rig = Rig::new(ONE_REGION, Release::V8_5_8.behaviors(), 1);
    rig.wait(5 * SECOND);
    rig.ask("load test.t 10/s");
    rig
}

#[test]
fn a_fault_that_concerns_no_message_changes_nothing() {
    let fingerprint = |line: &str| {
        let mut rig = written();
        rig.ask(line);
        rig.wait(MINUTE);
        rig.ask("heal");
        rig.wait(MINUTE);
        rig.cluster.fingerprint()
    };
    assert_eq!(fingerprint("drop 50% MsgSnapshot 1 2"), fingerprint("delay 1 2 0s"));
    assert_ne!(fingerprint("drop 50% MsgAppend 1 2"), fingerprint("delay 1 2 0s"));
}

#[test]
fn a_skewed_clock_changes_the_log_and_nothing_else() {
    let run = |line: &str| {
        let mut rig = written();
        rig.ask(line);
        rig.ask("cut 2 1,3");
        rig.wait(MINUTE);
        let behaviors = rig.cluster.behaviors();
        let lines = rig.cluster.events().iter().skip(1).flat_map(|e| log::lines(e, &behaviors));
        let times =
            lines.map(|line| line.with_clock_skew(&rig.cluster).to_string()[..31].to_owned());
        (times.collect::<Vec<String>>(), rig.cluster.delivered_messages())
    };
    let (right, sent) = run("skew clock of 2 by 0s");
    let (wrong, sent_too) = run("skew clock of 2 by -1h");
    assert_eq!(sent, sent_too);
    assert_ne!(right, wrong);
    assert!(wrong.iter().any(|time| time.starts_with("[2025/05/06 09:")), "{wrong:?}");
}
