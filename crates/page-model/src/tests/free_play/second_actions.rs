//! Tests the narrator's words and the filled button when an action follows an earlier one, such as
//! a restart of a store that is cut off.

use sim::health::Health;
use view::picture::Size;
use view::state::cluster_view::TiupState;

use super::*;
use crate::choices::tour::TourMsg;
use crate::tests::guide::watch;

const RULE_IS_MISSING: &str =
    "PD builds no TiFlash replica of table stock: the placement rule is missing.";

/// Asserts the headline after each list of lines.
fn assert_headlines(cases: &[(&[&str], &str)]) {
    for (lines, headline) in cases {
        assert_eq!(after(lines).model.shown.narration().headline, *headline, "{lines:?}");
    }
}

#[test]
fn skip_ends_with_the_store_that_pd_has_marked_down() {
    assert_headlines(&[
        (
            &["switch 2", "store 1 > More > Skew the clock", "Skip"],
            "PD has marked TiKV 2 as Down, but no other TiKV store is free.",
        ),
        (&["switch 5", "switch 1", "Skip"], "PD has marked TiKV 5 as Down. Writes still fail."),
    ]);
}

#[test]
fn a_store_that_is_down_does_not_hide_the_next_action() {
    assert_headlines(&[(
        &["switch 5", "Skip", "store 5 > Lose the disk"],
        "TiKV 5 lost its disk: Region 60 still has 2 of 3 voters.",
    )]);
}

#[test]
fn trouble_that_is_older_than_the_action_is_not_blamed_on_it() {
    assert_headlines(&[
        (&["switch 1", "switch 2", "switch 5"], "TiKV 5 stopped. Writes still fail."),
        (
            &["store 1 > More > Pause applying", "store 503 > Restart"],
            "TiFlash 503 restarted. Writes still fail.",
        ),
        (
            &["switch 502", "switch 503", "store 502 > Lose the disk"],
            "TiFlash 502 lost its disk. Analytics still fail.",
        ),
    ]);
}

#[test]
fn an_action_without_effect_says_so() {
    assert_headlines(&[(
        &["store 2 > More > Delete the other files"],
        "There was no such fault to clear.",
    )]);
    let visitor = after(&["switch 2", "store 2 > More > Fill the disk"]);
    assert!(visitor.model.shown.narration().sentence.ends_with("no effect until you start it."));
}

#[test]
fn a_change_that_pd_or_tikv_holds_back_is_not_told_as_progress() {
    let fewer = "table shop.stock > Set 1";
    let kept = "PD keeps an extra TiFlash replica of table stock for now.";
    assert_headlines(&[
        (&["switch 2", fewer], kept),
        (&["switch 2", "Unsafe recovery > Run", fewer], kept),
        (&["switch 2", "replica 1 > Remove this"], "TiKV refuses to remove Region 60 from TiKV 1."),
        (
            &["store 503 > Isolate", "TiFlash replicas > Set TiFlash replicas of stock again"],
            "Learners of table stock get no data: TiFlash 503 is cut off from 4 stores and PD.",
        ),
    ]);
}

#[test]
fn analytics_fail_when_the_last_tiflash_replica_gets_no_writes() {
    assert_headlines(&[(
        &["switch 502", "store 503 > More > Pause applying"],
        "TiFlash 503 stopped applying writes: analytics on table stock fail.",
    )]);
}

#[test]
fn no_election_is_awaited_while_the_last_follower_loses_all_messages() {
    let mut visitor = after(&["replica 2 > More > Drop messages of this replica", "switch 1"]);
    let headline = "TiKV 1 stopped: no majority is left, so writes stop.";
    assert_eq!(visitor.model.shown.narration().headline, headline);
    assert_eq!(visitor.button(), "Start TiKV 1");
    visitor.act("suggestion");
    assert!(visitor.model.runs.cluster_view(0).matrix.outages.is_empty());
}

#[test]
fn a_cut_off_learner_is_neither_the_cause_nor_the_cure_of_a_lost_majority() {
    let visitor = after(&["store 503 > Isolate", "switch 5", "switch 2"]);
    let sentence = &visitor.model.shown.narration().sentence;
    assert!(sentence.starts_with("TiKV 2 and 5 are stopped. A write"), "{sentence}");
    assert_eq!(visitor.button(), "Start TiKV 2 and 5");
}

#[test]
fn a_store_that_restarts_while_it_is_cut_off_can_be_brought_back() {
    let mut visitor = after(&["store 2 > Isolate", "store 2 > Restart"]);
    assert_eq!(visitor.model.shown.narration().headline, "TiKV 2 started and waits for PD.");
    assert_eq!(visitor.button(), "Restore the cut links");
    visitor.act("suggestion");
    assert!(visitor.model.runs.cluster_view(0).matrix.stores.iter().all(|store| store.is_up()));
}

#[test]
fn the_switch_stops_a_store_that_waits_for_pd() {
    assert_headlines(&[(
        &["PD > Stop PD", "store 2 > Restart", "switch 2"],
        "TiKV 2 stopped. Without PD, writes still fail.",
    )]);
}

#[test]
fn the_filled_button_rebuilds_a_pd_that_has_started_from_empty_disks() {
    let mut visitor = after(&["PD > Stop PD", "PD > More > Lose the disks", "PD > Start PD"]);
    let headline = "PD runs but no longer knows this cluster, so writes fail.";
    assert_eq!(visitor.model.shown.narration().headline, headline);
    assert_eq!(visitor.button(), "Rebuild PD with the old cluster ID");
    visitor.act("suggestion");
    let narration = visitor.model.shown.narration();
    assert_eq!(narration.headline, RULE_IS_MISSING);
    assert!(narration.sentence.starts_with("PD was rebuilt and knows all 5 stores. "));
}

#[test]
fn undo_says_what_it_has_taken_back_until_the_next_action() {
    let mut visitor = after(&["switch 502", "switch 2"]);
    send(&mut visitor.model, Msg::Branch(BranchMsg::Undo));
    replay(&mut visitor.model);
    assert_eq!(visitor.model.choices.undo_note.as_deref(), Some(r#"You undid "TiKV 2 stopped"."#));
    visitor.click("switch 503");
    assert_eq!(visitor.model.choices.undo_note, None);
}

#[test]
fn no_replica_is_awaited_once_its_rule_is_deleted() {
    let visitor = after(&["table shop.stock > More > Delete the TiFlash rule"]);
    let narration = visitor.model.shown.narration();
    assert_eq!(narration.headline, RULE_IS_MISSING);
    assert!(narration.sentence.starts_with("PD's TiFlash rule for table stock is deleted. "));
    assert_eq!(visitor.button(), "Remove TiFlash replicas, wait, add them back");
}

#[test]
fn replicas_that_the_close_up_does_not_show_are_called_those_of_other_regions() {
    let visitor = after(&["store 2 > Lose the disk", "suggestion"]);
    let headline = &visitor.model.shown.narration().headline;
    assert!(headline.ends_with("replicas of other Regions."), "{headline}");
}

#[test]
fn a_tiup_command_that_ends_at_once_is_not_called_running() {
    assert_headlines(&[(
        &["store 502 > Scale in", "suggestion", "store 503 > More > Destroy the scaled-in nodes"],
        "TiUP has run `prune`.",
    )]);
}

#[test]
fn an_election_is_awaited_while_full_disks_stop_other_regions() {
    let visitor = after(&["store 5 > Fill the disk", "store 1 > Lose the disk"]);
    let headline = &visitor.model.shown.narration().headline;
    assert!(!headline.contains("new leader"), "{headline}");
}

#[test]
fn no_recovery_is_suggested_while_a_survivor_is_cut_off() {
    let visitor = after(&["store 503 > Isolate", "Fail something > Fail zone dc1"]);
    assert_eq!(visitor.button(), "Start TiKV 1 and 2");
}

#[test]
fn a_stopped_pd_marks_no_store_as_down() {
    let mut visitor = after(&["PD > Stop PD"]);
    for _ in 0..32 {
        visitor.act("Skip");
    }
    assert_eq!(
        visitor.model.shown.narration().headline,
        "PD stopped: your app can neither read nor write."
    );
}

#[test]
fn a_cluster_is_not_called_healthy_while_a_replica_is_cut_off_or_gone() {
    let health = |visitor: &Visitor| visitor.model.runs.verdict(0).health;
    let visitor = after(&["replica 2 > More > Drop messages of this replica"]);
    assert_eq!(health(&visitor), Health::Degraded);

    let mut visitor = after(&[]);
    visitor.click("table shop.stock");
    visitor.choose("More");
    visitor.choose("Delete the TiFlash rule");
    let members = |visitor: &Visitor| {
        let matrix = &visitor.model.runs.cluster_view(0).matrix;
        matrix.members(matrix.row(RegionId(60)).expect("it exists")).count()
    };
    for _ in 0..100 {
        frame(&mut visitor.model);
        visitor.model.refresh();
        assert!(members(&visitor) > 3 || health(&visitor) == Health::Degraded);
    }
    assert_eq!(members(&visitor), 3);
}

#[test]
fn no_election_promises_writes_that_it_will_not_bring_back() {
    let visitor = after(&["store 1 > Fill the disk", "store 2 > Lose the disk"]);
    assert!(visitor.transcript.contains("Writes also need free space"), "{}", visitor.transcript);
    let visitor = after(&["PD > Stop PD", "PD > More > Lose the disks", "PD > Start PD"]);
    assert!(
        visitor.transcript.contains("PD is starting with empty disks."),
        "{}",
        visitor.transcript
    );
}

#[test]
fn a_store_with_a_full_disk_does_not_take_the_lead() {
    assert_headlines(&[(
        &["store 1 > Fill the disk", "replica 1 > Make it the leader"],
        "TiKV 1 cannot become the leader of Region 60.",
    )]);
}

#[test]
fn a_slow_link_is_still_slow_after_it_was_cut_and_restored() {
    let links = |visitor: &Visitor| visitor.model.runs.cluster_view(0).matrix.faulty_links.clone();
    let mut visitor = after(&["store 5 > Isolate", "store 5 > Restore the cut links"]);
    assert_eq!(links(&visitor), links(&after(&[])));
    assert_eq!(visitor.model.shown.narration().headline, "TiKV 5 is back: 3 of 3 voters are up.");

    send(&mut visitor.model, Msg::Branch(BranchMsg::Undo));
    replay(&mut visitor.model);
    let row =
        visitor.model.runs.cluster_view(0).matrix.row(RegionId(60)).expect("the Region exists");
    let replica = row.replica_on(sim::StoreId(5)).expect("it is a member");
    assert_eq!(replica.participation, view::state::participation::Participation::CutOff);
}

#[test]
fn why_explains_a_needless_recovery_and_a_down_store_that_cannot_be_replaced() {
    let mechanism = |visitor: &Visitor| visitor.model.shown.narration().why.as_ref()?.mechanism;
    let visitor = after(&["switch 2", "Unsafe recovery > Run"]);
    assert_eq!(
        visitor.model.shown.narration().headline,
        "Unsafe recovery has finished and removed TiKV 2."
    );
    assert_eq!(mechanism(&visitor), Some(Mechanism::GiveUp));
    let visitor = after(&["switch 5", "switch 1", "Skip"]);
    assert_eq!(mechanism(&visitor), Some(Mechanism::DownWithoutMajority));
}

#[test]
fn nothing_is_told_as_progress_while_scheduling_is_halted() {
    for (line, headline) in [
        (
            "table shop.orders > Set 1",
            "PD adds too few learners for table orders: scheduling is halted.",
        ),
        (
            "replica 2 > Remove this",
            "The replica of Region 60 on TiKV 2 is removed, but scheduling is halted.",
        ),
        ("More > Add a TiKV store > Zone dc1", "TiKV 6 joined, but scheduling is halted."),
    ] {
        let mut visitor = Visitor::new("Whole cluster");
        visitor.act("PD > More > Halt all scheduling");
        visitor.act(line);
        assert_eq!(visitor.model.shown.narration().headline, headline, "{}", visitor.transcript);
        assert_eq!(visitor.model.runs.pace.awaited, None, "{line}");
        assert_eq!(visitor.button(), "Resume scheduling", "{line}");
    }
}

#[test]
fn the_picture_leaves_the_tours_scene_after_a_click_on_a_switch() {
    let mut visitor = after(&[]);
    send(&mut visitor.model, Msg::Tour(TourMsg::Return));
    visitor.model.refresh();
    assert!(visitor.model.shown.focus().scene.is_authored);
    visitor.act("switch 2");
    assert!(!visitor.model.shown.focus().scene.is_authored);
}

#[test]
fn a_full_leader_is_not_said_to_fall_behind() {
    let transcript = after(&["store 1 > Fill the disk"]).transcript;
    assert!(transcript.contains("hand over to other stores at the next write"), "{transcript}");
    assert!(!transcript.contains("falls behind"), "{transcript}");
}

#[test]
fn only_the_stores_that_can_start_are_advised() {
    let sentence =
        after(&["store 2 > Lose the disk", "switch 5"]).model.shown.narration().sentence.clone();
    assert!(sentence.contains("Start TiKV 5 again. Unsafe"), "{sentence}");
    let sentence = after(&["switch 2", "switch 5"]).model.shown.narration().sentence.clone();
    assert!(sentence.contains("Start TiKV 2 and 5 again. Unsafe"), "{sentence}");
}

#[test]
fn an_empty_store_leaves_although_scheduling_is_halted() {
    let halt = "PD > More > Halt all scheduling";
    let mut visitor = after(&[halt, "More > Add a TiKV store > Zone dc1"]);
    visitor.transcript.clear();
    visitor.act("store 6 > Scale in");
    assert!(!visitor.transcript.contains(", but scheduling"), "{}", visitor.transcript);
    assert_eq!(
        visitor.model.shown.narration().headline,
        "TiKV 6 is empty and has left the cluster."
    );
}

#[test]
fn a_leader_that_was_cut_off_is_told_to_lose_its_unconfirmed_writes() {
    let transcript = after(&["store 1 > Isolate", "store 1 > Restore the cut links"]).transcript;
    assert!(transcript.contains("TiKV 1 discarded"), "{transcript}");
    let transcript = after(&["store 2 > Isolate", "store 2 > Restore the cut links"]).transcript;
    assert!(!transcript.contains("discarded"), "{transcript}");
}

#[test]
fn escape_after_a_write_to_the_shown_region_does_not_zoom_out() {
    let mut visitor = after(&["replica 2 > Write a row"]);
    send(&mut visitor.model, ScreenMsg::Escape.into());
    visitor.model.refresh();
    assert_eq!(visitor.model.shown.focus().scene.region(), Some(RegionId(60)));
}

#[test]
fn the_picture_does_not_wait_for_a_movement_when_the_narrator_has_news() {
    let mut visitor = after(&[]);
    // No time passes for the picture, so its movements never end.
    visitor.model.draw_scene(0.0, true);
    visitor.click("switch 5");
    visitor.model.draw_scene(0.0, true);
    visitor.watch();
    let model = &mut visitor.model;
    assert!(
        model.shown.narration().sentence.contains("Disconnected"),
        "{}",
        model.shown.narration().sentence
    );

    model.draw_scene(0.0, true);
    let columns = &model.shown.picture().picture().expect("it was drawn").panels[0].columns;
    assert!(columns.iter().all(|column| column.pd_belief.is_none()));
}

#[test]
fn the_verdict_counts_the_regions_that_take_no_writes_for_any_reason() {
    let mut visitor = after(&["store 2 > Fill the disk"]);
    visitor.click("switch 5");
    visitor.model.refresh();
    let outages = &visitor.model.runs.cluster_view(0).matrix.outages;
    assert!(outages.values().any(|code| Some(code) != outages.values().next()), "{outages:?}");
    assert_eq!(visitor.model.runs.verdict(0).unavailable_region_count(), Some(7));
}

#[test]
fn a_write_that_needs_the_slow_link_is_not_slowed_further() {
    for (before, is_slowed) in [("switch 5", true), ("switch 2", false)] {
        let mut visitor = after(&[before]);
        visitor.click("replica 1");
        visitor.choose("Write a row");
        let model = &visitor.model;
        assert_eq!(model.runs.pace.is_in_slow_motion(model.runs.frame.at), is_slowed, "{before}");
    }
}

#[test]
fn a_removal_that_goes_through_when_a_voter_is_back_is_told() {
    let mut visitor = after(&["switch 2"]);
    visitor.click("replica 1");
    visitor.choose("Remove this");
    watch(&mut visitor.model, |model| model.shown.narration().headline.starts_with("TiKV refuses"));
    let why = visitor.model.shown.narration().why.expect("there is an answer");
    assert_eq!(why.mechanism, Some(Mechanism::MemberChange));

    visitor.act("switch 2");
    let transcript = visitor.transcript;
    assert!(transcript.contains("removed the Region's replica on TiKV 1"), "{transcript}");
}

#[test]
fn resuming_tells_that_pd_has_done_the_work_that_waited() {
    let lines = ["PD > More > Halt all scheduling", "table shop.stock > Set 1", "suggestion"];
    let sentence = after(&lines).model.shown.narration().sentence.clone();
    assert!(sentence.starts_with("Since then, PD has removed"), "{sentence}");
}

#[test]
fn a_new_store_that_gets_missing_replicas_is_not_said_to_get_moved_ones() {
    let add_store = "More > Add a TiKV store > Zone dc1";
    let transcript =
        after(&["Fail something > Fail zone dc1", "Unsafe recovery", add_store]).transcript;
    assert!(transcript.contains("replicas on TiKV 6."), "{transcript}");
    assert!(!transcript.contains(" moving"), "{transcript}");
}

#[test]
fn a_request_for_tiflash_replicas_is_named_during_an_outage() {
    assert_headlines(&[(
        &["switch 1", "switch 2", "table shop.stock > Set 1"],
        "You asked for one TiFlash replica. Writes still fail.",
    )]);
}

#[test]
fn writes_are_said_to_work_after_a_recovery_only_when_clients_find_the_region() {
    let mut visitor = after(&["Fail something > Fail zone dc1"]);
    visitor.click("Unsafe recovery");
    let answered = |model: &Model| model.runs.cluster_view(0).writes_to(RegionId(60)).answered;
    let answered_before = answered(&visitor.model);

    watch(&mut visitor.model, |model| {
        model.shown.narration().headline.starts_with("Recovery has finished")
    });
    assert_eq!(visitor.button(), "Watch what happens…");
    let model = &mut visitor.model;
    watch(model, |model| model.shown.narration().headline.contains("rites work again"));
    let told_at = model.runs.frame.at;
    watch(model, |model| answered(model) > answered_before);
    assert!(model.runs.frame.at.since(told_at) < 5_000, "a client backs off for 3 seconds at most");
}

#[test]
fn a_zone_is_called_disconnected_only_when_pd_has_noticed_all_of_it() {
    let transcript = after(&["Fail something > More > Fail zone dc2"]).transcript;
    let noticed: Vec<_> = transcript.lines().filter(|line| line.contains("PD lists")).collect();
    assert_eq!(noticed.len(), 1, "{transcript}");
    assert!(noticed[0].contains("TiKV 5 and TiFlash 503 as Disconnected"), "{transcript}");
}

#[test]
fn a_scale_in_that_pd_has_taken_over_is_told_although_tiup_has_failed() {
    let visitor = after(&["store 5 > Isolate", "store 2 > Scale in"]);
    assert_eq!(visitor.model.runs.cluster_view(0).tiup, TiupState::Failed);
    assert_eq!(
        visitor.model.shown.narration().headline,
        "TiKV 2 is being scaled in, but no other TiKV store is free."
    );
}

#[test]
fn a_stopped_store_that_loses_its_disk_is_followed_by_a_new_store() {
    let transcript = after(&["switch 5", "store 5 > Lose the disk"]).transcript;
    let (_, after_loss) = transcript.split_once("> Lose the disk").expect("it was chosen");
    let mut buttons = after_loss.lines().map(str::trim).filter(|line| line.starts_with('['));
    assert_eq!(buttons.next(), Some("[Add a TiKV store]"), "{transcript}");
}

#[test]
fn the_headline_counts_the_failing_regions_as_the_picture_does() {
    let mut visitor = Visitor::new("Whole cluster");
    visitor.act("More > Add a TiKV store > Zone dc1");
    visitor.act("switch 2");
    visitor.click("switch 5");
    visitor.model.refresh();
    let narration = visitor.model.shown.narration();
    let count =
        visitor.model.runs.verdict(0).unavailable_region_count().expect("Regions are unavailable");
    assert_eq!(narration.headline, format!("TiKV 5 stopped, and writes fail in {count} Regions."));
    assert!(narration.sentence.starts_with("TiKV 2 and 5 are stopped."), "{}", narration.sentence);
}

#[test]
fn an_action_is_not_blamed_for_leaders_that_were_missing_before() {
    let mut visitor = Visitor::new("Whole cluster");
    visitor.click("store 2");
    visitor.choose("Restart");
    watch(&mut visitor.model, |model| model.shown.narration().headline.contains("new leader"));
    visitor.click("switch 1");
    visitor.model.refresh();
    let headline = "TiKV 1 stopped, and some Regions wait for new leaders.";
    assert_eq!(visitor.model.shown.narration().headline, headline);
}

#[test]
fn a_tiflash_replica_that_tidb_cannot_confirm_is_not_waited_for() {
    let visitor = after(&["switch 503", "table shop.orders > Set 1"]);
    let narration = visitor.model.shown.narration();
    assert!(narration.headline.starts_with("TiDB cannot confirm"), "{}", visitor.transcript);
    assert!(visitor.model.runs.pace.awaited.is_some_and(|awaited| awaited.is_long()));
    // Any wait without a timer is given up after five minutes.
    assert!(visitor.model.runs.frame.at < Millis(4 * sim::ids::MINUTE));
}

#[test]
fn replicas_that_pd_has_added_and_removed_are_counted_apart() {
    let halt = "PD > More > Halt all scheduling";
    let lines = [halt, "table shop.stock > Set 1", "table shop.orders > Set 1", "suggestion"];
    let sentence = after(&lines).model.shown.narration().sentence.clone();
    assert!(sentence.ends_with("PD has added 2 replicas and removed 1."), "{sentence}");
}

#[test]
fn a_lack_of_tikv_stores_is_not_remarked_on_under_the_progress_of_tiflash() {
    let mut visitor = Visitor::new("Whole cluster");
    visitor.act("Fail something > Fail zone dc1");
    visitor.act("Unsafe recovery");
    let model = &mut visitor.model;
    send(model, ScreenMsg::Resized(Size::new(1_350, 560)).into());
    assert!(!model.runs.cluster_view(1).pd.blocked_repairs.is_empty());
    let drawing = model.draw_scene(0.0, false).drawing;
    let texts = drawing.texts().collect::<Vec<_>>().join(" | ");
    assert!(texts.contains("50%") && !texts.contains("No spare TiKV store"), "{texts}");
}

#[test]
fn a_command_for_one_cluster_shows_both_and_a_click_on_the_other_changes_neither() {
    let mut visitor = after(&[]);
    send(&mut visitor.model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    visitor.click("switch 1");
    assert_eq!(visitor.model.shown.focus().panels, [0, 1]);

    // The visitor clicks in the first cluster's picture.
    visitor.click("switch 2");
    let stopped = |cluster| {
        let stores = visitor.model.runs.cluster_view(cluster).matrix.stores.iter();
        stores.filter(|store| store.is_stopped()).map(|store| store.id.0).collect::<Vec<_>>()
    };
    assert_eq!([stopped(0), stopped(1)], [vec![], vec![1]]);
}

mod slow {
    use super::*;

    #[test]
    fn a_store_out_of_reach_is_named_as_what_holds_an_action_up() {
        assert_headlines(&[(
            &["store 2 > Isolate", "replica 2 > Make it the leader"],
            "TiKV 2 cannot become the leader of Region 60.",
        )]);
        let visitor =
            after(&["store 503 > Isolate", "store 1 > Lose the disk", "Unsafe recovery > Run"]);
        let sentence = &visitor.model.shown.narration().sentence;
        assert!(sentence.starts_with("TiFlash 503 is cut off from"), "{sentence}");
        assert!(visitor.transcript.contains("Unsafe recovery is waiting for TiFlash 503."));
    }
}
