//! The recording of a Region's messages agrees with the simulation, and with the order and the
//! names of raft-rs and kvproto.

use sim::fault::Node;
use sim::ids::{MINUTE, SECOND};
use sim::recorded::{DropReason, Fate, MessageContent, RecordedMessage};
use sim::{Cluster, MAX_RECORDED_MESSAGES, MessageReplay, Millis, RegionId, Release};
use sim_checks::sweep::{RandomPlan, ScriptAction};
use tests::rig::{ONE_REGION, Rig};
use view::sequence::protocol_name;

const REGION: RegionId = RegionId(10);

/// Region 10 is led by store 1, and has settled.
fn settled(release: Release) -> Rig {
    let mut rig = Rig::new(ONE_REGION, release.behaviors(), 1);
    rig.wait(5 * SECOND);
    rig
}

/// Region 10's messages from `since` on, each as `1>2 MsgAppend`, with the reason if it was
/// dropped.
fn transcript(rig: &Rig, since: Millis) -> Vec<String> {
    let replay = MessageReplay::up_to(&rig.cluster, REGION, rig.cluster.now());
    let node = |node| match node {
        Node::Pd => "pd".to_owned(),
        Node::Store(store) => store.to_string(),
    };
    let line = |message: &RecordedMessage| {
        let name = protocol_name(&message.content).expect("a release has sent it");
        let reason = message.fate.drop_reason().map(|reason| format!(" {reason:?}"));
        format!("{}>{} {name}{}", node(message.from), node(message.to), reason.unwrap_or_default())
    };
    replay.recording().messages().filter(|message| message.sent_at >= since).map(line).collect()
}

/// Carries out the lines of commands and waits, and returns the messages since the first.
fn transcript_of(rig: &mut Rig, lines: &[&str]) -> Vec<String> {
    let since = rig.cluster.now();
    for line in lines {
        match line.strip_prefix("wait ") {
            Some(seconds) => rig.wait(seconds.parse::<u64>().expect("a number") * SECOND),
            None => rig.ask(line),
        }
    }
    transcript(rig, since)
}

#[track_caller]
fn assert_in_order(transcript: &[String], expected: &[&str]) {
    let mut rest = transcript.iter();
    for line in expected {
        assert!(rest.any(|sent| sent == line), "no {line} in its place:\n{transcript:#?}");
    }
}

/// Whether a message between peers has reached its receiver's address, as
/// `Cluster::delivered_messages` counts it.
fn has_arrived(message: &&RecordedMessage) -> bool {
    matches!(message.content, MessageContent::Peer { .. })
        && matches!(message.fate, Fate::Delivered(_) | Fate::Discarded(..))
}

#[track_caller]
fn assert_is_copy(replay: &MessageReplay, original: &Cluster) {
    assert_eq!(replay.copy().fingerprint(), original.fingerprint());
    assert!(replay.copy().events() == original.events(), "the causes would name other events");
}

#[test]
fn an_election_has_a_pre_vote_and_a_vote_before_the_first_entry() {
    let transcript = transcript(&settled(Release::V8_5_8), Millis::ZERO);
    assert_in_order(
        &transcript,
        &[
            "1>2 MsgRequestPreVote",
            "2>1 MsgRequestPreVoteResponse",
            "1>2 MsgRequestVote",
            "2>1 MsgRequestVoteResponse",
            "1>pd RegionHeartbeatRequest",
            "1>2 MsgAppend",
            "2>1 MsgAppendResponse",
        ],
    );
    assert!(!transcript.contains(&"1>7 MsgRequestVote".to_owned()), "a learner has no vote");
}

#[test]
fn a_write_goes_to_each_member_and_each_answers() {
    let mut transcript =
        transcript_of(&mut settled(Release::V8_5_8), &["load test.t 1/min", "wait 60"]);
    transcript.retain(|line| line.contains("MsgAppend"));
    assert_eq!(
        transcript[..6],
        [
            "1>2 MsgAppend",
            "1>3 MsgAppend",
            "1>7 MsgAppend",
            "2>1 MsgAppendResponse",
            "3>1 MsgAppendResponse",
            "7>1 MsgAppendResponse"
        ]
    );
}

#[test]
fn a_new_learner_is_created_by_a_heartbeat_and_filled_by_a_snapshot() {
    let lines = ["add store 4 tikv", "wait 15", "pd-ctl operator add add-learner 10 4", "wait 10"];
    assert_in_order(
        &transcript_of(&mut settled(Release::V8_5_8), &lines),
        &[
            "pd>1 RegionHeartbeatResponse",
            "1>2 MsgAppend",
            "1>pd RegionHeartbeatRequest",
            "1>4 MsgHeartbeat",
            "4>1 MsgHeartbeatResponse",
            "1>4 MsgSnapshot",
            "4>1 MsgAppendResponse",
        ],
    );
}

#[test]
fn a_split_gets_its_ids_from_pd_before_it_is_proposed() {
    let lines = ["pd-ctl operator add split-region 10", "wait 5"];
    assert_in_order(
        &transcript_of(&mut settled(Release::V8_5_8), &lines),
        &[
            "pd>1 RegionHeartbeatResponse",
            "1>pd AskBatchSplitRequest",
            "pd>1 AskBatchSplitResponse",
            "1>2 MsgAppend",
            "2>1 MsgAppendResponse",
            "1>pd RegionHeartbeatRequest",
        ],
    );
}

#[test]
fn no_message_crosses_a_partition() {
    let lines = ["load test.t 1/s", "cut 1 2,3,7", "wait 40"];
    let transcript = transcript_of(&mut settled(Release::V8_5_8), &lines);
    assert_in_order(&transcript, &["1>2 MsgHeartbeat LinkCut", "1>2 MsgRequestPreVote LinkCut"]);
    assert!(transcript.iter().any(|line| line.ends_with("MsgRequestVoteResponse")));
    assert!(!transcript.iter().any(|line| line.starts_with("2>1") && line.ends_with("Response")));
}

#[test]
fn after_the_lookup_of_a_tombstone_its_messages_are_dropped() {
    let lines = [
        "pd-ctl config set halt-scheduling true",
        "load test.t 1/s",
        "stop store 7",
        "wait 30",
        "pd-ctl unsafe remove-failed-stores 7",
        "wait 90",
    ];
    assert_in_order(
        &transcript_of(&mut settled(Release::V8_5_8), &lines),
        &[
            "1>7 MsgHeartbeat StoreStopped",
            "1>pd GetStoreRequest",
            "pd>1 GetStoreResponse",
            "1>7 MsgHeartbeat Blacklisted",
        ],
    );
}

#[test]
fn a_recovery_alternates_between_plans_and_reports() {
    let lines = ["stop store 1,2", "wait 30", "pd-ctl unsafe remove-failed-stores 1,2", "wait 120"];
    let (plan, report) = ("pd>3 StoreHeartbeatResponse", "3>pd StoreHeartbeatRequest");
    assert_in_order(
        &transcript_of(&mut settled(Release::V8_5_8), &lines),
        &[
            plan,
            report,
            // The forced leader campaigns, and counts the votes of the failed stores as granted.
            plan,
            "3>1 MsgRequestVote StoreStopped",
            "3>pd RegionHeartbeatRequest",
            report,
            // It demotes the failed voters.
            plan,
            "3>7 MsgAppend",
            "3>pd RegionHeartbeatRequest",
            report,
        ],
    );
}

#[test]
fn each_message_that_has_arrived_is_recorded_once() {
    let mut rig = settled(Release::V8_5_8);
    for line in [
        "load test.t 5/s",
        "duplicate 50% 1 2",
        "drop 30% 1 3",
        "pause store 7",
        "stop store 7",
        "heal",
    ] {
        rig.ask(line);
        rig.wait(4 * SECOND);
    }
    let replay = MessageReplay::up_to(&rig.cluster, REGION, rig.cluster.now());
    let messages = replay.recording().messages();

    assert_is_copy(&replay, &rig.cluster);
    assert_eq!(
        messages.clone().filter(has_arrived).count() as u64,
        rig.cluster.delivered_messages()
    );
    let mut reasons = messages.filter_map(|message| message.fate.drop_reason());
    assert!(reasons.any(|reason| reason == DropReason::InjectedFault));
}

#[test]
fn a_copy_that_follows_in_slices_records_the_same() {
    let mut rig = settled(Release::V8_5_8);
    let mut follower = MessageReplay::new(&rig.cluster, REGION);
    for line in
        ["load test.t 1/s", "stop store 7", "pd-ctl store delete 7", "start store 1", "cut 1 2,3"]
    {
        // Store 1 runs already, so one of these is refused.
        _ = rig.try_ask(line);
        for ms in [0, 1, 9_000] {
            if ms > 0 {
                rig.wait(ms);
            }
            while !follower.catch_up(&rig.cluster, rig.cluster.now(), &mut 7) {}
            assert!(follower.has_reached(&rig.cluster, rig.cluster.now()));
            assert_is_copy(&follower, &rig.cluster);
        }
    }
    let at_once = MessageReplay::up_to(&rig.cluster, REGION, rig.cluster.now());
    assert!(follower.recording().messages().eq(at_once.recording().messages()));
}

#[test]
fn a_refused_start_does_not_shift_the_causes() {
    let mut rig = settled(Release::V8_5_8);
    transcript_of(
        &mut rig,
        &["stop store 2", "wait 30", "pd-ctl unsafe remove-failed-stores 2", "wait 60"],
    );
    let event_count = rig.cluster.events().len();
    assert!(rig.try_ask("start store 2").is_err());
    assert_eq!(rig.cluster.events().len(), event_count + 1, "the refusal is logged");
    rig.wait(MINUTE);

    assert_is_copy(&MessageReplay::up_to(&rig.cluster, REGION, rig.cluster.now()), &rig.cluster);
}

#[test]
fn a_long_recording_forgets_its_oldest_messages() {
    let mut rig = settled(Release::V8_5_8);
    rig.ask("load test.t 50/s");
    rig.wait(2 * MINUTE);
    let replay = MessageReplay::up_to(&rig.cluster, REGION, rig.cluster.now());
    let recording = replay.recording();

    assert_eq!(recording.messages().count(), MAX_RECORDED_MESSAGES);
    let oldest = recording.messages().next().expect("it is full");
    assert!(recording.forgotten() > 0 && oldest.id.0 == recording.forgotten());
    assert_eq!(recording.get(oldest.id), Some(oldest));
}

mod random {
    use super::*;

    /// Between them, the recordings of all Regions have each message that the cluster has counted.
    #[test]
    fn recording_changes_no_run_and_misses_no_message() {
        for seed in seeds::sample(6, 100) {
            let plan = RandomPlan::from_seed(seed);
            let mut cluster = Cluster::new(&plan.setup, plan.release.behaviors(), seed)
                .expect("a drawn setup is sound");
            let mut regions: Vec<RegionId> =
                plan.setup.regions.iter().map(|setup| setup.region.id).collect();
            for action in &plan.actions {
                match action {
                    ScriptAction::Wait(0) => {}
                    ScriptAction::Wait(ms) => _ = cluster.advance(cluster.now().after(*ms)),
                    ScriptAction::Command(_) | ScriptAction::Upgrade(_) => {
                        _ = action.apply(&mut cluster)
                    }
                }
            }
            for event in cluster.events() {
                if let sim::EventKind::PeerCreated { region, .. } = event.kind
                    && !regions.contains(&region)
                {
                    regions.push(region);
                }
            }

            let (mut arrived, mut forgotten) = (0, 0);
            for region in regions {
                let replay = MessageReplay::up_to(&cluster, region, cluster.now());
                assert_eq!(replay.copy().fingerprint(), cluster.fingerprint(), "{plan}");
                arrived += replay.recording().messages().filter(has_arrived).count() as u64;
                forgotten += replay.recording().forgotten();
            }
            let counted = cluster.delivered_messages();
            assert!(
                (arrived..=arrived + forgotten).contains(&counted),
                "{arrived} of {counted}\n{plan}"
            );
        }
    }
}
