//! Free play as a visitor reads it. The transcripts hold each stage's headline, sentence, line
//! on (trouble elsewhere), large value and [filled button]. After `UPDATE_EXPECT=1`, read their
//! changes as prose: each headline has to be true, and a sentence that a person would say.

mod experiments;
mod incidents;
mod inspectors;
mod key_ranges;
mod menus;
mod outages;
mod repairs;
mod second_actions;
mod visitor;

use view::narrator::Mechanism;
use view::state::write_bars::{do_writes_succeed_at, write_bars};

use super::*;
use crate::messages::GuideMsg;
use visitor::Visitor;

/// A visitor of the close-up who has carried out these lines.
fn after(lines: &[&str]) -> Visitor {
    let mut visitor = Visitor::new("One Region");
    for line in lines {
        visitor.act(line);
    }
    visitor
}

#[test]
fn undo_and_scrubbing_show_the_episode_of_their_moment() {
    let mut visitor = after(&["switch 1"]);
    let (outcome, moment) =
        (visitor.model.shown.narration().headline.clone(), visitor.model.runs.frame.at);
    assert!(outcome.ends_with("is the leader now, and writes go on."), "{outcome}");
    visitor.act("switch 502");
    let model = &mut visitor.model;
    assert_ne!(model.shown.narration().headline, outcome);

    send(model, Msg::TogglePlay);
    send(model, Msg::Seek(SeekTarget::Moment(Millis(moment.0 - 1))));
    assert_eq!(model.shown.narration().headline, outcome, "after scrubbing");
    send(model, Msg::Seek(SeekTarget::Newest));
    send(model, Msg::Branch(BranchMsg::Undo));
    replay(model);
    assert_eq!(model.shown.narration().headline, outcome, "after Undo");
}

#[test]
fn a_shared_link_shows_the_episode_of_its_moment() {
    let mut sender = after(&["switch 502", "switch 503"]).model;
    send(&mut sender, Msg::Share(ShareMsg::Show));
    let mut receiver = page();
    send(&mut receiver, Msg::Share(ShareMsg::Input(sender.choices.share.link.clone())));
    send(&mut receiver, Msg::Share(ShareMsg::OpenPasted));
    replay(&mut receiver);
    assert_eq!(
        receiver.shown.narration().headline,
        "TiFlash 503 stopped: analytics on table stock fail."
    );
}

#[test]
fn trouble_elsewhere_is_a_line_whose_link_shows_its_region() {
    let mut visitor = after(&[]);
    visitor.click("switch 2");
    let model = &mut visitor.model;
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(60)));
    let line = model.shown.narration().elsewhere.clone().expect("TiKV 2 led other Regions");
    send(model, Msg::Guide(GuideMsg::ShowRegion(line.region)));
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(40)));
    assert_eq!(model.shown.narration().headline, "TiKV 2 stopped, and Region 40 lost its leader.");
    assert_eq!(model.shown.narration().elsewhere, None);
}

#[test]
fn writes_hang_only_where_a_table_that_is_written_to_has_no_leader() {
    for (store, hangs) in [(1, true), (2, false)] {
        let mut visitor = after(&[]);
        visitor.click(&format!("switch {store}"));
        let view = visitor.model.runs.cluster_view(0);
        assert!(!view.matrix.outages.is_empty(), "TiKV {store} led Regions");
        assert_eq!(view.has_hanging_writes, hangs, "TiKV {store}");
    }
}

#[test]
fn the_timeline_names_its_region_or_the_one_table_that_is_written_to() {
    let mut model = after(&[]).model;
    assert_eq!(model.shown.track().label, "Writes to Region 60");
    model.open_region(RegionId(40));
    model.refresh();
    assert_eq!(model.shown.track().label, "Writes to stock", "nobody writes to Region 40");
    assert_eq!(Visitor::new("Whole cluster").model.shown.track().label, "Writes to stock");
}

/// The timeline's bars after these lines, each as whether writes succeeded and whether they failed.
fn bars_after(view: &str, lines: &[&str]) -> Vec<(bool, bool)> {
    let mut visitor = Visitor::new(view);
    for line in lines {
        visitor.act(line);
    }
    let model = &visitor.model;
    let bars = write_bars(model.runs.on_screen().timeline(), 0, model.shown.track().region);
    let mut outcomes: Vec<_> = bars.iter().map(|bar| (bar.has_succeeded, bar.has_failed)).collect();
    outcomes.dedup();
    outcomes
}

#[test]
fn the_timeline_shows_the_writes_to_the_enlarged_region() {
    const NONE: (bool, bool) = (false, false);
    const GREEN: (bool, bool) = (true, false);
    const RED: (bool, bool) = (false, true);
    const BOTH: (bool, bool) = (true, true);
    // TiKV 5 leads the table's other Region, and TiKV 1 leads Region 60.
    assert_eq!(bars_after("One Region", &["switch 5"]), [NONE, GREEN]);
    assert_eq!(bars_after("Whole cluster", &["switch 5"]), [NONE, GREEN, BOTH, GREEN]);
    assert_eq!(bars_after("One Region", &["switch 5", "switch 1"]), [NONE, GREEN, RED]);
    assert_eq!(bars_after("One Region", &["PD > Stop PD"]), [NONE, GREEN, RED]);
    assert_eq!(bars_after("One Region", &["switch 1"]), [NONE, GREEN, RED, GREEN]);
    assert_eq!(bars_after("Whole cluster", &["PD > Stop PD"]), [NONE, GREEN, RED]);
    // A write that waits for the slow link is no gap, and no failure.
    assert_eq!(bars_after("One Region", &["switch 2"]), [NONE, GREEN]);
    let stop_writes = "table shop.stock > More > Stop writes";
    assert_eq!(bars_after("One Region", &[stop_writes, "switch 1"]), [NONE, GREEN, NONE]);
}

#[test]
fn the_timeline_of_the_whole_cluster_counts_no_retry_and_no_query_as_a_failed_write() {
    let green = [(false, false), (true, false)];
    assert_eq!(bars_after("Whole cluster", &["replica 2 > Make it the leader"]), green);
    let query = "table shop.stock > More > Query tables";
    assert_eq!(bars_after("Whole cluster", &[query, "switch 502", "switch 503"]), green);
}

#[test]
fn the_timeline_is_green_as_soon_as_the_narrator_says_that_writes_go_on() {
    let mut visitor = Visitor::new("Whole cluster");
    visitor.click("store 5");
    visitor.choose("Isolate");
    let model = &mut visitor.model;
    super::guide::watch(model, |model| model.shown.narration().headline.ends_with("writes go on."));
    let bars = write_bars(model.runs.on_screen().timeline(), 0, None);
    assert!(bars.iter().any(|bar| bar.has_failed));
    assert!(bars.last().is_some_and(|bar| bar.has_succeeded && !bar.has_failed));
}

#[test]
fn the_timelines_handle_turns_green_with_the_first_write_after_an_outage() {
    let model = after(&["switch 1", "Skip"]).model;
    let timeline = model.runs.on_screen().timeline();
    let frames = timeline.frames();
    let last_failing = frames.iter().rposition(|frame| frame.clusters[0].has_hanging_writes);
    let last_failing = last_failing.expect("TiKV 1 led Region 60");
    let is_green = |frame: usize| do_writes_succeed_at(timeline, 0, None, frames[frame].at);
    let answered = |frame: usize| frames[frame].clusters[0].writes_to(RegionId(60)).answered;
    let first_written = (last_failing..frames.len())
        .find(|frame| answered(*frame) > answered(last_failing))
        .expect("writes go on");
    assert!(first_written > last_failing + 1, "the Region has a leader before a write succeeds");
    assert_eq!((last_failing..frames.len()).find(|frame| is_green(*frame)), Some(first_written));
}

#[test]
fn a_stop_beside_a_full_disk_is_blamed_for_the_failing_writes() {
    let visitor = after(&["store 2 > Fill the disk", "switch 5"]);
    assert_eq!(
        visitor.model.shown.narration().headline,
        "TiKV 5 stopped, so too few voters have disk space."
    );
    assert!(visitor.model.shown.narration().sentence.contains("disk of TiKV 2 is full"));
    let visitor = after(&["switch 5", "store 2 > Fill the disk"]);
    let headline = "TiKV 5 is stopped, and the disk of TiKV 2 is full: writes fail.";
    assert_eq!(visitor.model.shown.narration().headline, headline);
}

#[test]
fn the_headline_names_what_a_second_action_has_done_to_the_writes() {
    for (lines, headline) in [
        (
            ["switch 2", "replica 5 > Remove this"],
            "TiKV 2 is stopped, and the replica on TiKV 5 is removed: writes fail.",
        ),
        (
            ["store 2 > More > Pause applying", "replica 2 > Make it the leader"],
            "You asked TiKV 2 to lead Region 60. Writes fail.",
        ),
        (["PD > Stop PD", "store 1 > Restart"], "TiKV 1 cannot finish starting without PD."),
    ] {
        let visitor = after(&lines);
        assert_eq!(visitor.model.shown.narration().headline, headline);
        let button = visitor.button();
        assert!(!button.contains("unsafe recovery"), "{headline} [{button}]");
    }
}

#[test]
fn restoring_the_links_also_restores_those_of_a_stopped_store() {
    let visitor =
        after(&["store 1 > Isolate", "switch 2", "store 1 > Restore the cut links", "switch 2"]);
    assert!(!visitor.model.runs.cluster_view(0).matrix.has_cut_link());
}

#[test]
fn no_election_is_awaited_under_a_leader_that_applies_nothing() {
    let visitor = after(&["store 1 > More > Pause applying"]);
    assert!(!visitor.model.runs.cluster_view(0).matrix.outages.is_empty());
    assert_eq!(visitor.model.runs.pace.awaited, None);
}

#[test]
fn a_replica_is_not_almost_ready_while_a_tiflash_store_does_not_answer() {
    let visitor = after(&["table shop.stock > Set 0", "switch 502", "table shop.stock > Set 1"]);
    let narration = visitor.model.shown.narration();
    let headline = "TiDB cannot confirm the replica of table stock: TiFlash 502 is stopped.";
    assert_eq!(narration.headline, headline);
    assert!(
        narration.sentence.contains("after all stores have answered"),
        "{}",
        narration.sentence
    );
}

#[test]
fn a_voter_whose_messages_are_all_dropped_does_not_count_towards_the_majority() {
    let mut visitor = after(&["replica 2 > More > Drop messages of this replica"]);
    let accepts_writes = |visitor: &Visitor| {
        !visitor.model.runs.cluster_view(0).matrix.outages.contains_key(&RegionId(60))
    };
    assert!(accepts_writes(&visitor));
    visitor.click("switch 5");
    assert!(!accepts_writes(&visitor), "{}", visitor.model.shown.narration().headline);
}

#[test]
fn discarded_writes_are_not_counted_for_an_old_leader_that_still_holds_them() {
    let visitor = after(&["switch 2", "Fail something > Cut the leader off", "switch 2"]);

    let sentence = &visitor.model.shown.narration().sentence;
    assert!(sentence.starts_with("TiFlash 503 discarded 2 uncommitted writes"), "{sentence}");
}

#[test]
fn writes_are_not_promised_before_the_restarts_of_the_same_action() {
    let mut visitor = after(&["Fail something > Stop TiKV 2 and make PD forget it"]);
    let (before, after) = visitor.transcript.split_once("The stores restarted").expect("they do");
    assert!(!before.contains("can resume") && after.contains("can resume"), "{before}{after}");

    let model = &mut visitor.model;
    let restarted_at = model.runs.last_action().expect("it was clicked").last_request_at;
    send(model, Msg::TogglePlay);
    send(model, Msg::Seek(SeekTarget::Moment(Millis(restarted_at.0 - 1))));
    assert_eq!(model.shown.narration().headline, "No write to Region 60 has succeeded yet.");
}

#[test]
fn a_chinese_headline_keeps_the_name_of_its_table() {
    let mut model = after(&["table shop.stock > Set 1"]).model;
    send(&mut model, Msg::SetPreference(Preference::Lang(Lang::Zh)));
    assert!(
        model.shown.narration().headline.starts_with("stock "),
        "{}",
        model.shown.narration().headline
    );
}

#[test]
fn a_region_that_is_merged_away_is_told_and_the_picture_zooms_out() {
    let mut visitor = after(&[]);
    visitor.model.open_region(RegionId(30));
    type_line(&mut visitor.model, "pd-ctl operator add merge-region 30 40");
    visitor.watch();
    assert_eq!(visitor.model.shown.narration().headline, "Region 30 was merged into Region 40.");
    assert_eq!(visitor.model.shown.focus().scene.region(), None);
}

#[test]
fn why_answers_the_headline_with_a_mechanism_until_the_next_action() {
    let mut visitor = after(&["switch 502", "switch 503"]);
    send(&mut visitor.model, Msg::SidePanel(SidePanelMsg::AskNarrator));
    let answer = visitor.model.shown.panel().why.clone().expect("it was asked");
    let headline = visitor.model.shown.narration().headline.clone();
    assert_eq!(answer.narrated, Some((headline, Mechanism::TiflashLearners)));
    assert!(answer.path.is_some());
    visitor.click("switch 503");
    assert_eq!(visitor.model.shown.panel().why, None);
}

#[test]
fn without_the_slow_link_the_recovery_ends_with_why_the_bug_did_not_strike() {
    let visitor =
        after(&["link 5 > Restore the link", "Fail something > Fail zone dc1", "Unsafe recovery"]);
    let narration = visitor.model.shown.narration();
    assert_eq!(narration.headline, "Writes work again, and the bug did not occur.");
    assert!(
        narration.sentence.contains("newer writes than the last voter"),
        "{}",
        narration.sentence
    );
}

mod slow {
    use std::fmt::Write;

    use expect_test::expect_file;
    use scenario::Request;

    use super::*;
    use crate::choices::menu::{MenuItem, MenuMsg};

    /// The parts of the opening that have a menu. Stores and replicas that are alike are left out.
    const MENUS: [&str; 15] = [
        "Fail something",
        "TiFlash replicas",
        "More",
        "cluster",
        "PD",
        "Region 60",
        "store 1",
        "store 5",
        "store 502",
        "link 5",
        "replica 1",
        "replica 2",
        "replica 502",
        "table shop.stock",
        "table shop.orders",
    ];

    #[test]
    fn twenty_plays_read_as_recorded() {
        let mut transcript = String::new();
        // The first paragraph is a comment.
        for (number, play) in include_str!("plays.txt").split("\n\n").enumerate().skip(1) {
            let (view, lines) = play.split_once('\n').expect("a play has actions");
            let mut visitor = Visitor::new(view);
            for line in lines.lines() {
                visitor.act(line);
                assert!(
                    visitor.model.shown.narration().why.is_some(),
                    "no Why? after {line} in play {number}"
                );
            }
            writeln!(transcript, "# Play {number}: {view}\n{}", visitor.transcript).expect("text");
        }
        expect_file!["plays-transcript.txt"].assert_eq(&transcript);
    }

    /// The lines that choose each action of a menu, also those under its "More".
    fn offered_lines(menu: &str, seen: &mut Vec<Vec<Request>>) -> Vec<String> {
        let mut lines = Vec::new();
        let mut visitor = after(&[]);
        visitor.click(menu);
        let mut path = menu.to_owned();
        while let Some(open) = visitor.model.choices.overlays.menu.clone() {
            for item in open.items.iter() {
                let requests = if let MenuItem::Quick(action) = item {
                    action.requests.clone()
                } else if let MenuItem::Experiment(experiment) = item {
                    experiment.action.requests.clone()
                } else if let MenuItem::Action(action) = item
                    && action.disabled_reason.is_none()
                {
                    vec![action.request.clone()]
                } else {
                    continue;
                };
                if !seen.contains(&requests) {
                    seen.push(requests);
                    let zone =
                        if item.request_needing_zone().is_some() { " > Zone dc1" } else { "" };
                    lines.push(format!("{path} > {}{zone}", item.label()));
                }
            }
            let more = open
                .items
                .iter()
                .position(|item| matches!(item, MenuItem::More(_) | MenuItem::OtherFailures(..)));
            let Some(more) = more else { break };
            send(&mut visitor.model, MenuMsg::Choose(Some(more)).into());
            path.push_str(" > More");
        }
        lines
    }

    #[test]
    fn each_action_of_the_opening_reads_as_recorded() {
        let mut transcript = String::new();
        let mut seen = Vec::new();
        for line in MENUS.into_iter().flat_map(|menu| offered_lines(menu, &mut seen)) {
            let visitor = after(&[&line]);
            // To write a row is to ask for a look at its Region.
            let has_stayed = visitor.model.shown.focus().scene.region() == Some(RegionId(60));
            let is_merged =
                visitor.model.shown.narration().headline.starts_with("Region 60 was merged");
            assert!(has_stayed || is_merged || line.ends_with("Write a row"), "{line}");
            writeln!(transcript, "{}", visitor.transcript).expect("a string takes any text");
        }
        expect_file!["actions-transcript.txt"].assert_eq(&transcript);
    }
}

/// The most messages with a label in any frame after this action, and the most with a trail.
fn most_labels_and_trails(view: &str, target: &str, item: &str) -> (usize, usize) {
    let mut visitor = Visitor::new(view);
    visitor.click(target);
    visitor.choose(item);

    let (mut labels, mut trails) = (0, 0);
    for _ in 0..600 {
        frame(&mut visitor.model);
        let mut messages = visitor.model.draw_scene(16.0, true).messages;
        messages.retain(|message| message.leg.is_some_and(|leg| leg.delay_ms <= 0.0));
        labels = labels.max(messages.iter().filter(|message| message.shapes.len() > 1).count());
        trails = trails.max(messages.iter().filter(|message| message.trail.is_some()).count());
    }
    (labels, trails)
}

#[test]
fn a_vote_has_a_line_from_its_sender_and_a_phone_labels_one_message_at_a_time() {
    let (labels, trails) = most_labels_and_trails("One Region", "replica 5", "Make");
    assert!(labels >= 2 && trails >= 2, "{labels} labels, {trails} trails");

    assert_eq!(most_labels_and_trails("One Region on a phone", "replica 5", "Make"), (1, 1));
}

#[test]
fn a_store_in_a_new_zone_says_why_pd_does_not_spread_the_voters() {
    for (zone, labels, is_told) in
        [("dc3", None, true), ("dc2", None, false), ("dc3", Some("zone"), false)]
    {
        let mut visitor = Visitor::new("Whole cluster");
        if let Some(labels) = labels {
            type_line(&mut visitor.model, &format!("pd-ctl config set location-labels {labels}"));
        }

        type_line(
            &mut visitor.model,
            &format!("add store 6 tikv zone {zone} address 10.0.3.6:20160"),
        );
        visitor.watch();

        let told = visitor.transcript;
        assert!(told.contains("TiKV 6"), "{told}");
        assert_eq!(told.contains("because location-labels is not set"), is_told, "{told}");
    }
}
