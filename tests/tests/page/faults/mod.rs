//! Each fault has one explanation, which all parts of the screen tell. `every_kind` plays all
//! faults of the simulator, and `lost_for_good` loses machines of other topologies. The tests here
//! have the exact words for some faults that are easily confused.

mod every_kind;
mod follow;
mod lost_for_good;
mod rules;

use scenario::Request;
use sim::Release;
use sim::ids::SECOND;
use sim::store::Engine;
use tests::screen::Screen;
use tests::script::cluster_of;
use tool_output::answer::Precheck;
use view::Lang;
use view::guide::{Advice, QuickAction, Suggestion};
use view::judgement::{Cause, Explanation, Subject, Verdict};
use view::narrator::{Mechanism, stage_lists};

/// The playground, in which TiKV 1 leads Region 60 of `shop.stock`, after these lines.
#[track_caller]
fn after(lines: &str) -> Screen {
    let mut screen = Screen::playground();
    screen.enter(lines);
    screen
}

/// The label of the filled button, once it no longer waits for the cluster.
fn filled_button(screen: &mut Screen) -> Option<String> {
    for _ in 0..120 {
        match screen.suggestion()? {
            Suggestion::Do(action) => return Some(action.label),
            Suggestion::Watch => screen.wait(5 * SECOND),
            Suggestion::StartOver | Suggestion::NoRepair => return None,
        }
    }
    panic!("the filled button waits for ever: {}", screen.words());
}

fn verdict(screen: &Screen) -> String {
    let verdict = Verdict::from_view(screen.view(0));
    format!("{}: {}", verdict.health.name(), verdict.finding_text(Lang::En))
}

/// All words in the lists of the TiFlash replicas' stages.
fn stages(screen: &Screen) -> String {
    format!("{:?}", stage_lists(screen.view(0), None, Lang::En))
}

/// Checks that the narrator and *Why?* name the `cause`, and that the filled button and
/// "What helps" offer the `repair`.
#[track_caller]
fn assert_explained(screen: &mut Screen, cause: &str, repair: &str) {
    assert_eq!(filled_button(screen).as_deref(), Some(repair), "{}", screen.words());
    for words in [screen.words(), screen.ask_why()] {
        assert!(words.to_lowercase().contains(&cause.to_lowercase()), "{words}");
    }
    assert_eq!(screen.what_helps().first().map(String::as_str), Some(repair));
}

/// The trial behind the first remedy under "What helps".
fn first_advice(screen: &mut Screen) -> Advice {
    screen.what_helps();
    let fix = screen.model.runs.advice.fix().expect("something helps");
    fix.advice.as_ref().expect("the search has ended")[0][0].clone()
}

/// Lines that build the TiFlash replicas of `shop.stock` anew while a `fault` is in effect.
fn new_replicas_with(fault: &str) -> String {
    let set = "ALTER TABLE shop.stock SET TIFLASH REPLICA";
    format!("{set} 0; wait 60s; {fault}; wait 30s; {set} 2; wait 13m")
}

#[test]
fn a_full_tiflash_disk_is_freed_by_name() {
    let mut screen = after(&new_replicas_with("fill disk of 503"));

    assert_explained(&mut screen, "TiFlash 503", "Free the disk of TiFlash 503");
}

#[test]
fn a_full_tiflash_disk_is_called_full_and_not_explained_by_the_rule_of_tikv() {
    let mut screen = after("fill disk of 503; wait 1m");

    let why = screen.ask_why();

    assert!(why.contains("disk of TiFlash 503 is full") && !why.contains("low on"), "{why}");
    assert_eq!(screen.narrate(&[0], None).mechanism, Some(Mechanism::LowSpace));
}

#[test]
fn dropped_snapshots_are_the_cause_of_a_replica_without_data() {
    let mut screen = after(&new_replicas_with("drop MsgSnapshot 1,2,5 502,503"));

    assert_explained(&mut screen, "MsgSnapshot messages", "Restore the link");
    assert!(stages(&screen).contains("are dropped"), "{}", stages(&screen));
}

#[test]
fn an_unmounted_disk_is_mounted_before_its_store_starts() {
    let mut screen = after("stop store 503; unmount disk of 503; wait 40s");

    screen.enter("refused: start store 503");
    assert_explained(&mut screen, "is not mounted", "Mount the disk and start");

    screen.enter("mount disk of 503");
    assert_eq!(filled_button(&mut screen).as_deref(), Some("Start TiFlash 503"));
}

#[test]
fn a_paused_apply_is_no_silent_store() {
    let screen = after("pause apply of 503; wait 2m");

    assert!(!verdict(&screen).contains("heard"), "{}", verdict(&screen));
    assert!(screen.words().contains("TiFlash 503"), "{}", screen.words());
}

#[test]
fn why_says_that_one_lagging_copy_fails_analytics_and_lists_the_stages() {
    let mut screen = after("pause apply of 503; wait 40s");

    screen.ask_why();

    let answer = screen.model.shown.panel().why.clone().expect("it was asked");
    let (_, mechanism) = answer.narrated.clone().expect("it is about the headline");
    let explanation = mechanism.text(Lang::En);
    assert!(explanation.contains("if a running replica cannot catch up"), "{mechanism:?}");
    assert!(format!("{:?}", answer.stages).contains("is not applying its Raft log"), "{answer:?}");
}

#[test]
fn why_begins_with_the_mechanism_of_the_fault() {
    for (fault, mechanism) in
        [("slow disk of 1 by 2s", Mechanism::SlowDisk), ("cut 1 pd", Mechanism::Heartbeats)]
    {
        let screen = after(&format!("{fault}; wait 4m"));

        assert_eq!(screen.narrate(&[0], None).mechanism, Some(mechanism), "{fault}");
    }
}

#[test]
fn the_shortest_verdict_still_says_what_is_wrong_with_a_link() {
    let reasons = [("cut 1 pd", "cut off from PD"), ("delay 1 2 60s", "messages delayed")];
    for (fault, reason) in reasons {
        let screen = after(&format!("{fault}; wait 4m"));

        let reasons = Verdict::from_view(screen.view(0)).reasons(Lang::En);
        assert_eq!(reasons.last().map(String::as_str), Some(reason));
    }
}

#[test]
fn of_two_causes_the_headline_names_the_one_that_the_button_repairs() {
    for (lines, headline, repair) in [
        (
            "stop store 2; wait 1m; fill disk of 5",
            "TiKV 2 is stopped, and the disk of TiKV 5 is full: writes fail.",
            "Start TiKV 2",
        ),
        (
            "pause store 1; wait 1m; cut 2 5",
            "TiKV 1 is frozen, and TiKV 2 is cut off from TiKV 5: writes fail.",
            "Resume TiKV 1",
        ),
    ] {
        let mut screen = after(&format!("{lines}; wait 1m"));

        assert!(screen.words().starts_with(headline), "{}", screen.words());
        assert_eq!(filled_button(&mut screen).as_deref(), Some(repair));
    }
}

#[test]
fn the_verdict_does_not_pass_over_the_cause_that_the_button_repairs() {
    let mut screen = after("stop store 2; wait 1m; slow disk of 1 by 2s; wait 1m");

    assert_eq!(filled_button(&mut screen).as_deref(), Some("Start TiKV 2"));
    assert_eq!(verdict(&screen), "degraded: only 2 TiKV replicas instead of 3");
}

#[test]
fn what_helps_begins_with_the_repair_of_the_filled_button() {
    let mut screen = after("stop pd; stop store 1; lose disk of 1; wait 20s");

    assert_eq!(filled_button(&mut screen).as_deref(), Some("Start PD"));
    screen.ask_why();
    assert_eq!(
        screen.what_helps(),
        ["If the data of TiKV 1 is lost: Start PD; Add a TiKV store; Remove TiKV 1 for good"]
    );
}

#[test]
fn after_the_recovery_with_the_bug_everything_points_to_the_dead_learner() {
    let mut screen = after("stop store 1,2,502; wait 30s");
    screen.enter("pd-ctl unsafe remove-failed-stores 1,2,502; wait 2m");

    assert_explained(&mut screen, "dead learner", "Remove the dead learners");
}

#[test]
fn precheck_begins_with_the_repair_of_the_filled_button() {
    let mut screen = after("stop store 503; unmount disk of 503; wait 1m");
    let mut precheck = Precheck::new(screen.cluster(0), "shop.stock", Lang::En).expect("it exists");

    view::guide::add_advice(&mut precheck, screen.cluster(0), || {});

    assert_eq!(filled_button(&mut screen).as_deref(), Some("Mount the disk and start"));
    let text = precheck.text(Lang::En);
    let advice = "What helps:\n  mount disk of 503\n  start store 503\nIn a simulated trial, \
                  the cluster";
    assert!(text.contains(advice) && text.contains("Only if store 503 can never return"), "{text}");
}

#[test]
fn what_helps_repairs_two_harms_that_share_a_store() {
    for (lines, repair) in [
        ("stop store 1,502,503; unmount disk of 1", "Start TiFlash 502 and 503"),
        ("pause store 1,502,503", "Resume TiFlash 502 and 503"),
    ] {
        let mut screen = after(&format!("{lines}; wait 2m"));

        assert_explained(&mut screen, "TiFlash 502 and 503", repair);
        let advice = first_advice(&mut screen);
        let has_wait = advice.steps.iter().any(|step| matches!(step, Request::Wait(_)));
        assert!(advice.ending.healthy_after_ms.is_some() && !has_wait, "{advice:?}");
    }
}

#[test]
fn what_helps_does_not_take_a_running_store_that_is_scaled_in_for_lost() {
    let mut screen = after("pd-ctl store delete 5; wait 2m");

    assert_explained(&mut screen, "TiKV 5", "Add a TiKV store");
    // The scale-in ends, so the advice still has to warn against starting the store again.
    assert_eq!(first_advice(&mut screen).gives_up, [sim::StoreId(5)]);
}

#[test]
fn why_and_the_filled_button_both_offer_a_new_store_for_a_stuck_scale_in() {
    for (fault, store, repair) in [
        ("pd-ctl store delete 5", 5, "Add a TiKV store"),
        ("pd-ctl store delete 503", 503, "Add a TiFlash store"),
    ] {
        // The restart changes the headline, whose own question would explain the whole cluster.
        let mut screen = after(&format!("{fault}; wait 2m; restart store 2; wait 30s"));

        assert_eq!(filled_button(&mut screen).as_deref(), Some(repair));
        assert_eq!(screen.what_helps_for_store(sim::StoreId(store)), [repair]);
    }
}

#[test]
fn a_shortage_of_stores_concerns_only_the_store_that_has_to_be_replaced() {
    let has_shortage = |screen: &Screen, store, engine| {
        let causes = Explanation::all_causes(screen.view(0), Subject::Store(sim::StoreId(store)));
        causes.iter().any(
            |cause| matches!(cause, Cause::TooFewStores { engine: short, .. } if *short == engine),
        )
    };
    for loss in [
        "pd-ctl store delete 5",
        "stop store 5; lose disk of 5",
        "tiup cluster scale-in regionscope -N 10.0.2.5:20160 --force",
    ] {
        let screen = after(&format!("{loss}; pd-ctl store delete 503; wait 2m"));

        assert!(has_shortage(&screen, 5, Engine::TiKv), "{loss}");
        assert!(!has_shortage(&screen, 5, Engine::TiFlash), "{loss}");
        assert!(!has_shortage(&screen, 1, Engine::TiKv), "{loss}");
    }
}

#[test]
fn a_stuck_scale_in_is_named_while_pd_cannot_replace_a_voter_either() {
    let mut screen = after("pd-ctl store delete 503; cut 1,5,502,503 -> 2; wait 15m");

    let why = screen.ask_why();

    assert!(
        why.to_lowercase().contains("no other store can take the replicas of tiflash 503"),
        "{why}"
    );
}

#[test]
fn a_stuck_scale_in_is_not_why_a_store_is_out_of_reach() {
    let screen =
        after("pd-ctl store delete 5; stop store 5; cut 1,2 5; wait 1m; start store 5; wait 30s");

    let start = "TiKV 5 is running but still unreachable. TiKV 5 is cut off from TiKV 1 and 2. ";
    assert!(screen.words().starts_with(start), "{}", screen.words());
}

#[test]
fn a_remedy_that_adds_stores_of_both_engines_names_both() {
    let mut screen = after("stop store 2,503; wait 2m");

    let title = &screen.what_helps()[1];
    let start = "If the data of TiKV 2 and TiFlash 503 is lost: \
                 Add a TiKV store; Add a TiFlash store; Remove TiKV 2";
    assert!(title.starts_with(start), "{title}");
}

#[test]
fn a_repair_that_works_at_once_takes_the_second_in_which_it_is_typed() {
    let mut screen = after("pd-ctl config set halt-scheduling true; wait 2m");

    let text = first_advice(&mut screen).text(Lang::En);

    assert_eq!(text.result, "the cluster was healthy after 1 s");
}

#[test]
fn an_eviction_that_pd_cannot_carry_out_is_not_told_as_done() {
    let halt = "pd-ctl config set halt-scheduling true";
    let screen = after(&format!("{halt}; pd-ctl scheduler add evict-leader-scheduler 1; wait 2m"));

    assert!(screen.view(0).matrix.rows.iter().any(|row| row.leader == Some(sim::StoreId(1))));
    let words = screen.words();
    assert!(words.starts_with("You asked PD to move all leaders off TiKV 1"), "{words}");
}

#[test]
fn pd_is_back_only_if_it_was_away() {
    for (stop, headline) in
        [("stop pd", "PD is back"), ("stop pd 2", "PD's stopped members have returned")]
    {
        let screen = after(&format!("{stop}; wait 1m; start pd; wait 30s"));

        assert!(screen.words().starts_with(headline), "{}", screen.words());
    }
}

#[test]
fn an_action_of_two_reloads_names_the_stores_of_both() {
    let mut screen = after("wait 1s");
    let [first, second] = [0, 1].map(|index| {
        format!(
            "tiup cluster reload regionscope -N {}",
            screen.view(0).matrix.stores[index].address
        )
    });
    let lines = [&first, "wait until tiup finished", &second];
    let requests = lines.map(|line| scenario::parse(line).expect("it is valid"));
    screen.issue(requests, scenario::ClusterTarget::All);

    let mut told = String::new();
    for _ in 0..60 {
        screen.wait(SECOND);
        told += &screen.words();
    }
    assert!(told.contains("TiKV 1 and 2 restarted"), "{told}");
}

#[test]
fn lost_disks_are_no_stopped_stores() {
    let lose_both = "stop store 502,503; lose disk of 502; lose disk of 503; wait 1m";
    let mut screen = after(&format!("{lose_both}; add store 504 tiflash zone dc2; wait 2m"));

    for words in [screen.words(), screen.ask_why(), stages(&screen)] {
        assert!(words.contains("have lost their disks"), "{words}");
    }
    assert!(!screen.what_helps().is_empty());
}

#[test]
fn dropped_entries_are_no_cut_link() {
    let mut screen = after("drop MsgAppend 1,2,5 503; wait 2m");

    assert_explained(&mut screen, "to TiFlash 503 are dropped", "Restore the link");
    for words in [screen.words(), verdict(&screen), stages(&screen)] {
        assert!(!words.contains("cut"), "{words}");
    }
}

#[test]
fn a_long_delay_is_not_healthy() {
    let mut screen = after("delay 1,2,5 502,503 60s; wait 2m");

    assert!(verdict(&screen).starts_with("degraded"), "{}", verdict(&screen));
    assert_explained(&mut screen, "longer", "Restore the link");
}

#[test]
fn a_stopped_store_that_pd_has_forgotten_is_started_and_no_replica_is_reset() {
    let mut screen = after("stop store 503; wait 30s");
    screen.enter(&scenario::Request::Command(sim::PdCommand::RecoverPd.into()).to_string());
    screen.enter("stop pd; start pd; wait 10s; restart store 1,2,5,502; wait 2m");

    assert_eq!(filled_button(&mut screen).as_deref(), Some("Start TiFlash 503"));
}

#[test]
fn missing_location_labels_are_a_cause_only_if_labels_would_have_kept_the_majority() {
    for (third_zone, labels, is_cause) in [("c", "", true), ("b", "", false), ("c", "zone", false)]
    {
        let cluster = format!(
            "store 1,2 tikv zone a\nstore 3 tikv zone b\nstore 4 tikv zone {third_zone}\n\
             table 100 shop.orders\n\
             region 10 before shop.orders leader 3 voters 1 3 4\n\
             region 20 table shop.orders index leader 3 voters 1 3 4\n\
             region 30 table shop.orders rows .. leader 1 voters 1 2 3\n\
             region 40 after shop.orders leader 3 voters 2 3 4"
        );
        let mut screen = Screen::opening(cluster_of("zones", &cluster), &[Release::V8_5_8]);
        if !labels.is_empty() {
            screen.enter(&format!("pd-ctl config set location-labels {labels}"));
        }

        screen.enter("stop store 1,2; wait 1m");

        let causes = Explanation::all_causes(screen.view(0), Subject::Cluster);
        let missing_labels = Cause::NoLocationLabels { zone: "a".to_owned() };
        assert_eq!(causes.contains(&missing_labels), is_cause, "{third_zone} {labels}: {causes:?}");
        assert_eq!(screen.ask_why().contains("`location-labels`"), is_cause);
    }
}
