//! The cases that the oracle has to reject. Most are near misses: the mechanism has been at work,
//! but for another subject, or before the action.

use scenario::library;
use sim::{RegionId, StoreId};
use view::narrator::Mechanism;
use view::narrator::Mechanism::*;

use super::changes::RULES;
use super::{Play, RunEvidence};

/// The playground after these actions, each of which gets two minutes.
fn after(actions: &[&str]) -> Play {
    let mut play = Play::at_end_of(library::PLAYGROUND, 0);
    for action in actions {
        play.enter(action, 120);
    }
    play
}

fn about(play: &Play, region: u64, store: u64) -> RunEvidence<'_> {
    RunEvidence::new(play, Some(RegionId(region)), vec![StoreId(store)])
}

/// An action that sets no mechanism off.
const IDLE: &str = "pd-ctl config set leader-schedule-limit 5";
const RECOVERY: [&str; 2] = ["stop store 1,2,502", "pd-ctl unsafe remove-failed-stores 1,2,502"];

#[test]
fn a_mechanism_is_rejected_for_another_subject() {
    let mut misjudged = Vec::new();
    // Each subject is a Region and a store. Region 50 has no learners, and TiKV 5 leads it.
    for (mechanism, actions, right, wrong) in [
        (Majority, &["stop store 503"][..], (60, 2), (60, 503)),
        (Spread, &["stop store 503"], (50, 503), (60, 503)),
        (TiflashLearners, &["stop store 503"], (60, 503), (50, 503)),
        (Replacement, &["stop store 503"], (60, 503), (60, 502)),
        (Heartbeats, &["stop store 503"], (60, 503), (60, 502)),
        (Election, &["stop store 1"], (60, 1), (50, 1)),
        (CatchUp, &["stop store 503", "start store 503"], (60, 503), (60, 2)),
        (LearnerAhead, &RECOVERY, (60, 503), (30, 503)),
        (DiskSpace, &["fill disk of 503 to 100%"], (60, 503), (60, 502)),
        (ScaleIn, &["pd-ctl store delete 503"], (60, 503), (60, 502)),
        (Registration, &["stop store 2; stop pd", "start store 2"], (60, 2), (60, 1)),
        (Apply, &["pause apply of 2"], (60, 2), (60, 1)),
        (LeaderTransfer, &["pd-ctl operator add transfer-leader 60 2"], (60, 2), (50, 2)),
        (MemberChange, &["pd-ctl operator add remove-peer 60 503"], (60, 503), (30, 503)),
        (ReplicaCount, &["pd-ctl operator add remove-peer 60 503"], (60, 503), (30, 503)),
        (
            SplitAndMerge,
            &["pd-ctl operator add split-region 60 --policy=approximate"],
            (60, 1),
            (30, 1),
        ),
    ] {
        let play = after(actions);
        let verdicts =
            [right, wrong].map(|(region, store)| about(&play, region, store).shows(mechanism));
        if verdicts != [true, false] {
            misjudged.push((mechanism, verdicts));
        }
    }
    assert_eq!(misjudged, []);
}

#[test]
fn a_mechanism_is_rejected_if_it_was_over_before_the_action() {
    let cases: [(&[Mechanism], &[&str]); 7] = [
        (&[UnsafeRecovery, GiveUp, RecoveryReports, LearnerAhead], &RECOVERY),
        (&[Election, Retries, DownWithoutMajority], &["stop store 1,2", "start store 1,2"]),
        (&[Timestamps, ClusterId, StoreRecords], &["stop pd", "start pd"]),
        (
            &[TiflashReplica, Progress, DeadLearner, Rules, Scheduling],
            &["ALTER TABLE shop.stock SET TIFLASH REPLICA 1"],
        ),
        (&[Balance], &["add store 6 tikv", "wait 10m"]),
        (&[GarbageCollection], &["DROP TABLE shop.orders"]),
        (&[Reads], &["read shop.stock 1/s"]),
    ];
    for (mechanisms, actions) in cases {
        let mut play = after(actions);
        play.enter(IDLE, 1);
        for mechanism in mechanisms {
            let evidence = RunEvidence::new(&play, Some(RegionId(60)), Vec::new());
            assert!(!evidence.shows(*mechanism), "{mechanism:?}");
        }
    }
}

#[test]
fn a_fault_of_the_address_cache_is_rejected_after_its_restart() {
    for (mechanism, incident, restart) in [
        (Blacklist, "tikv-19980", "restart store 4"),
        (AddressLookup, "tikv-17875", "restart store 1,2,3"),
    ] {
        let mut play = Play::at_end_of(incident, 0);
        let is_shown =
            |play: &Play| RunEvidence::new(play, None, vec![StoreId(4)]).shows(mechanism);
        assert!(is_shown(&play), "{mechanism:?}");

        play.enter(restart, 30);
        play.enter(IDLE, 30);

        assert!(!is_shown(&play), "{mechanism:?}");
    }
}

#[test]
fn each_statement_of_change_is_rejected_after_an_action_that_changes_nothing() {
    let play = after(&[RECOVERY[0], RECOVERY[1], "wait 2m", IDLE]);
    let phrases = RULES.iter().flat_map(|rule| rule.phrases);
    for phrase in phrases.chain(&["The problem is gone.", "All is well again."]) {
        assert_eq!(about(&play, 60, 5).unfounded_changes(phrase).len(), 1, "{phrase}");
    }
}

#[test]
fn only_the_winner_of_an_election_leads_now() {
    let play = after(&["pd-ctl operator add transfer-leader 60 2"]);
    for (sentence, is_true) in [
        ("TiKV 2 is the leader now.", true),
        ("TiKV 5 is the leader now.", false),
        ("TiKV 2 leads Region 50 now.", false),
    ] {
        assert_eq!(
            about(&play, 60, 2).unfounded_changes(sentence).is_empty(),
            is_true,
            "{sentence}"
        );
    }
}
