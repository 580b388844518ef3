//! The view Messages: its rows, and a selected message.

use figure::drawing::{Drawing, Shape};
use sim::ids::SECOND;
use sim::recorded::MessageId;
use sim::{Command, EventKind, MessageReplay, Millis, RegionId, Release};
use tests::rig::{ONE_REGION, Rig};
use view::export::mermaid::mermaid;
use view::picture::Size;
use view::sequence::{MessageCard, MessageRef, Page, Reading, Sequence, SideInput, words};
use view::{ClusterView, Lang, Projector};

/// A cluster that has played some lines of commands and waits, with Region 10's messages.
struct Played {
    rig: Rig,
    /// When the lines began.
    since: Millis,
    replay: MessageReplay,
    view: ClusterView,
}

impl Played {
    fn after(lines: &str) -> Played {
        Played::in_cluster(ONE_REGION, Release::V8_5_8, lines)
    }

    fn in_cluster(setup: &str, release: Release, lines: &str) -> Played {
        let mut rig = Rig::new(setup, release.behaviors(), 1);
        rig.ask("load test.t 1/s");
        rig.wait(5_500);
        let since = rig.cluster.now();
        for line in lines.split("; ") {
            match line.strip_prefix("wait ") {
                Some(seconds) => rig.wait(seconds.parse::<u64>().expect("a number") * SECOND),
                None => rig.ask(line),
            }
        }
        let replay = MessageReplay::up_to(&rig.cluster, RegionId(10), rig.cluster.now());
        let view = Projector::default().project(&rig.cluster);
        Played { rig, since, replay, view }
    }

    fn inputs(&self) -> [SideInput<'_>; 1] {
        [SideInput { cluster: 0, recording: self.replay.recording(), view: &self.view }]
    }

    fn sequence_at(&self, until: Millis, reading: Reading) -> Sequence {
        Sequence::new(&self.inputs(), &[self.since], until, reading)
    }

    fn sequence(&self) -> Sequence {
        self.sequence_at(self.rig.cluster.now(), Reading::default())
    }

    /// The card of the first message of the first arrow whose label begins with `label`.
    fn card(&self, label: &str) -> MessageCard {
        let sequence = self.sequence();
        let mut arrows = sequence.arrows();
        let arrow = arrows.find(|arrow| words::label(arrow, Lang::En.into()).starts_with(label));
        let id =
            arrow.unwrap_or_else(|| panic!("no {label} in {:#?}", rows(&sequence, 0))).messages[0];
        let reading =
            Reading { selected: Some(MessageRef { cluster: 0, id }), ..Reading::default() };
        let now = self.rig.cluster.now();
        let sequence = self.sequence_at(now, reading);
        MessageCard::new(&sequence, &self.inputs(), |_| self.rig.cluster.events(), now, Lang::En)
            .expect("it is selected")
    }

    fn cause(&self, label: &str) -> &EventKind {
        &self.rig.cluster.events()[self.card(label).cause.expect("it has a cause").0 as usize].kind
    }
}

/// One side's rows. A star marks those that differ from the other side.
fn rows(sequence: &Sequence, side: usize) -> Vec<String> {
    let describe = |arrow| {
        let [from, to] = words::ends(arrow, sequence, Lang::En);
        let star = if arrow.differs { "* " } else { "" };
        format!("{star}{from} > {to}: {}", words::label_with_fate(arrow, Lang::En.into()))
    };
    sequence.rows.iter().filter_map(|row| row[side].as_ref()?.arrow()).map(describe).collect()
}

fn fields(card: &MessageCard) -> Vec<String> {
    let line = |field: &view::sequence::Field| {
        let values: Vec<&str> = field.values.iter().map(|value| value.text.as_str()).collect();
        format!("{} = {}", field.name, values.join(", "))
    };
    card.fields.iter().map(line).collect()
}

const ELECTION: &str = "cut 1 2,3,7,pd; wait 30";
const RECOVERY: &str = "stop store 1,2; wait 30; pd-ctl unsafe remove-failed-stores 1,2; wait 120";
const SITUATIONS: [(&str, &str); 6] = [
    ("A write", "wait 20"),
    ("An election in a partition", ELECTION),
    ("A snapshot", "add store 4 tikv; wait 15; pd-ctl operator add add-learner 10 4; wait 10"),
    ("A split", "pd-ctl operator add split-region 10; wait 5"),
    ("A failed lookup", "stop store 7; wait 70; stop pd; wait 130"),
    ("A recovery", RECOVERY),
];

#[test]
fn the_rows_are_as_recorded() {
    let mut text = "# Recorded by `UPDATE_EXPECT=1 cargo xtask quick -- sequence::`.\n".to_owned();
    for (name, lines) in SITUATIONS {
        text += &format!(
            "\n# {name}: {lines}\n{}\n",
            rows(&Played::after(lines).sequence(), 0).join("\n")
        );
    }
    tests::golden::compare("sequences.txt", &text);
}

#[test]
fn folding_loses_no_message_and_repeats_none() {
    for (name, lines) in SITUATIONS {
        let played = Played::after(lines);
        // A lookup that waits for its retry is recorded, but not sent yet.
        let now = played.rig.cluster.now();
        let sent =
            played.replay.recording().messages().filter(|message| message.sent_at <= now).count();
        for (page, is_unfolded) in [Page::Newest, Page::Before(None)]
            .into_iter()
            .flat_map(|page| [(page, false), (page, true)])
        {
            let reading = Reading { page, is_unfolded, selected: None };
            let sequence = played.sequence_at(now, reading);
            let arrows = sequence.arrows();
            let mut in_rows: Vec<MessageId> =
                arrows.flat_map(|arrow| arrow.messages.clone()).collect();
            let with_repeats = in_rows.len();
            in_rows.sort();
            in_rows.dedup();

            let side = &sequence.sides[0];
            assert_eq!(in_rows.len(), with_repeats, "{name}, {reading:?}");
            assert_eq!(side.earlier + in_rows.len() + side.routine, sent, "{name}, {reading:?}");
            assert!(!is_unfolded || side.routine == 0, "{name}, {reading:?}");
        }
    }
}

#[test]
fn an_earlier_moment_has_the_rows_that_it_had_then() {
    let (early, late) = (Played::after("cut 1 2,3,7,pd; wait 12"), Played::after(ELECTION));
    let looking_back = late.sequence_at(early.rig.cluster.now(), Reading::default());
    assert_eq!(looking_back.rows, early.sequence().rows);
    assert_ne!(late.sequence().rows, early.sequence().rows);
}

#[test]
fn a_card_has_the_names_of_raft_rs_and_kvproto() {
    let vote = Played::after(ELECTION).card("Vote for me");
    assert_eq!(vote.name, "MsgRequestVote");
    assert_eq!(fields(&vote)[..2], ["message.term = 7", "message.log_term = 6"]);
    assert!(vote.trigger.is_some_and(|trigger| trigger.contains("MsgRequestPreVoteResponse")));

    let plan = Played::after(RECOVERY).card("Plan: become leader");
    assert_eq!(
        (plan.name.as_str(), plan.route.as_str()),
        ("StoreHeartbeatResponse", "PD → TiKV 3")
    );
    assert_eq!(
        fields(&plan)[..2],
        [
            "recovery_plan.force_leader.enter_force_leaders = 10",
            "recovery_plan.force_leader.failed_stores = 1, 2"
        ]
    );
}

/// PD: `step.go:createResponse`, which came with 6.3.0.
#[test]
fn a_single_change_of_members_has_the_form_of_the_release_that_sent_it() {
    let add = "add store 4 tikv; wait 15; pd-ctl operator add add-learner 10 4; wait 10";
    let upgrade = "tiup cluster upgrade regionscope v6.3.0; wait 120";
    let old = ("change_peer.change_type = AddLearnerNode", " ChangePeer(AddLearnerNode");
    let new =
        ("change_peer_v2.changes[0].change_type = AddLearnerNode", " ChangePeerV2(AddLearnerNode");
    for (release, lines, (order, entry)) in [
        (Release::V8_5_8, add.to_owned(), new),
        (Release::V6_2_0, format!("{add}; {upgrade}"), old),
        (Release::V6_2_0, format!("{upgrade}; {add}"), new),
    ] {
        let played = Played::in_cluster(ONE_REGION, release, &lines);
        assert_eq!(
            fields(&played.card("Add a learner on store 4"))[0],
            order,
            "{release}: {lines}"
        );
        let append = fields(&played.card("Member change: store 4 as learner")).join("\n");
        assert!(append.contains(entry), "{release}: {lines}: {append}");
    }
}

/// TiKV v6.1.0: `fsm/peer.rs:demote_failed_voters_request`.
#[test]
fn a_recovery_demotes_a_single_voter_in_the_second_form_in_every_release() {
    let two_voters = ONE_REGION
        .replace("max-replicas 3", "max-replicas 2")
        .replace("store 3 tikv address 10.0.0.3:20160\n", "")
        .replace("voters 1 2 3", "voters 1 2");
    let lines = "stop store 1; wait 30; pd-ctl unsafe remove-failed-stores 1; wait 120";
    let played = Played::in_cluster(&two_voters, Release::V6_1_0, lines);
    let append = fields(&played.card("Member change: store 1 as learner")).join("\n");
    assert!(append.contains(" ChangePeerV2(AddLearnerNode"), "{append}");
}

#[test]
fn why_leads_to_the_fault_or_the_order_behind_a_message() {
    let election = Played::after(ELECTION);
    for label in ["Vote for me", "Heartbeats"] {
        assert!(matches!(election.cause(label), EventKind::Commanded(Command::Cut(_))), "{label}");
    }
    let split = Played::after("pd-ctl operator add split-region 10; wait 5");
    assert!(matches!(split.cause("Entry: split"), EventKind::OperatorCreated { .. }));
}

#[test]
fn the_exported_diagram_has_each_row_in_order() {
    let sequence = Played::after(ELECTION).sequence();

    let diagram = mermaid(&sequence, 0, 0..sequence.rows.len(), Lang::En);

    // The rows of this election are recorded in `sequences.txt`.
    tests::golden::compare("election.mmd", &diagram);
}

/// The texts that are cut short, leave the drawing, or overlap another.
pub(super) fn faults_of_layout(drawing: &Drawing) -> Vec<String> {
    let texts: Vec<_> = drawing
        .items
        .iter()
        .filter_map(|item| if let Shape::Text(text) = &item.shape { Some(text) } else { None })
        .collect();
    let is_faulty = |index: usize| {
        let area = texts[index].area();
        let is_outside = area.span.left < 0.0
            || area.span.right() > drawing.width
            || area.band.bottom() > drawing.height;
        is_outside
            || texts[index].content.ends_with('…')
            || texts[..index].iter().any(|other| other.area().overlaps(area))
    };
    (0..texts.len())
        .filter(|index| is_faulty(*index))
        .map(|index| texts[index].content.clone())
        .collect()
}

#[test]
fn a_look_line_selects_the_messages_and_is_written_again() {
    let file = "scenario own\nreleases 8.5.8\nstore 1,2,3 tikv\ntable t.a\n\
        region 10 table t.a rows .. leader 1 voters 1 2 3\nstep\n    wait 5s\n\
        step\ntitle en Store 1 stops\nlook all on 1 open 10 sequence\n    \
        stop store 1\n    wait 30s\n";
    let scenario = scenario::Scenario::parse("own", file).expect("it is right");
    assert!(scenario.to_string().contains("look all on 1 open 10 sequence\n"));

    let story = figure::Story::from_scenario(&scenario);
    let step = story.steps.last().expect("it has steps");
    for (size, route) in [(Size::new(1140, 500), "TiKV 2"), (Size::new(296, 500), "→")] {
        let drawing = step.drawing(size, Lang::En);
        assert!(drawing.texts().any(|text| text == "Vote for me in election term 7"));
        assert!(drawing.texts().any(|text| text.contains(route)));
        assert!(
            drawing.summary.contains("to PD: I am leader in election term 7"),
            "{}",
            drawing.summary
        );
        assert_eq!(faults_of_layout(&drawing), [""; 0]);
    }
}
