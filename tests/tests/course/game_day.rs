//! Other ways through the game day than its solution, which `regionscope check` plays.
//! In variant 0, stores 1, 2 and 20 are in the lost data center, and store 5 has an unmounted disk.

use course::Debrief;
use course::drill::CommandRating::{
    self, Correction, Harmful, Mistake, Needless, Refused, Unrated, Useful,
};
use scenario::{Run, library};
use tests::console::enter;

use super::answer;
use super::drills::{reason, reviewed};

pub(super) const SAVE: &str = "ssh tikv-5 sudo mount -a; tiup cluster start prod -N tikv-5:20160";
pub(super) const RECOVER: &str =
    "pd-ctl unsafe remove-failed-stores 1,2,20; wait until recovery finished";
pub(super) const RESET: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 0; \
                     wait until no learners shop.orders; \
                     ALTER TABLE shop.orders SET TIFLASH REPLICA 1;";
const REMOVE_LEARNERS: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1; wait 2m; \
                               pd-ctl operator add remove-peer 110 21; \
                               pd-ctl operator add remove-peer 120 21";
pub(super) const REMOVE_NODES: &str =
    "tiup cluster scale-in prod -N tikv-1:20160,tikv-2:20160,tiflash-20:9000 --force";

pub(super) fn played(parts: &[&str]) -> Run {
    let mut run = answer(library::load("game-day").expect("it is a lesson"), &parts.join("; "));
    run.settle_attempt(0);
    run
}

/// Why these commands fail the task; empty if they solve it.
fn failure(parts: &[&str]) -> String {
    reason(&played(parts))
}

/// The rating of each command, and its reasons as one text.
pub(super) fn review(run: &Run) -> (Vec<CommandRating>, Vec<String>) {
    let commands = reviewed(run).into_iter().map(|command| {
        let reasons: Vec<_> = command.reasons.into_iter().map(|reason| reason.en).collect();
        (command.rating, reasons.join(" "))
    });
    commands.unzip()
}

#[test]
fn a_slow_student_and_other_sound_orders_solve_it() {
    for parts in [
        &["wait 35m", SAVE, RECOVER, RESET, REMOVE_NODES][..],
        &[SAVE, RECOVER, REMOVE_NODES, REMOVE_LEARNERS],
        &["tiup cluster start prod", SAVE, REMOVE_NODES, RECOVER, RESET],
    ] {
        assert_eq!(failure(parts), "", "{parts:?}");
    }
}

#[test]
fn it_is_not_solved_while_tiup_lists_a_lost_node_or_once_their_records_are_erased() {
    let with_nodes = failure(&[SAVE, RECOVER, RESET]);
    assert!(with_nodes.contains("TiKV_server_is_down"), "{with_nodes}");

    let erase = "wait 2m; pd-ctl store remove-tombstone";
    let without_records = failure(&[SAVE, RECOVER, RESET, REMOVE_NODES, erase]);
    assert!(without_records.contains("Only its Tombstone record keeps"), "{without_records}");
}

#[test]
fn the_right_recovery_is_no_precaution_if_it_came_too_early_and_timed_out() {
    let too_early = "pd-ctl unsafe remove-failed-stores 1,2,20; wait until recovery failed";
    let run = played(&[too_early, SAVE, RECOVER, RESET, REMOVE_NODES]);
    assert_eq!(reason(&run), "");

    let (ratings, _) = review(&run);

    assert_eq!(ratings, [Needless, Useful, Useful, Useful, Useful, Useful, Useful]);
}

#[test]
fn a_waiting_recovery_has_a_hint_until_it_fails_after_the_time_that_the_hint_says() {
    let hints = |run: &Run| run.attempt(0).expect("it has begun").conditional_hints;
    for (lesson, stores, minutes, word) in [
        ("game-day", "1,2,5", 11, "eleven"),
        ("unsafe-recovery", "4,5", 12, "twelve"),
        ("drill-disks-lost", "1", 12, "twelve"),
    ] {
        let lines = format!("pd-ctl unsafe remove-failed-stores {stores}; wait {minutes}m");
        let mut run = answer(library::load(lesson).expect("it is listed"), &lines);
        let hint = &hints(&run)[0].en;
        assert!(hint.contains(&format!("after about {word} minutes")), "{hint}");

        enter(&mut run, "wait 1m");
        assert_eq!(hints(&run), [], "{lesson}");
    }
}

#[test]
fn an_emptied_region_is_counted_and_its_lost_writes_are_unknown() {
    let run = played(&["pd-ctl unsafe remove-failed-stores 1,2,5,20; wait 3m"]);

    let debrief = Debrief::from_run(&run).expect("it has begun");

    let (student, solution) = (debrief.student_score, debrief.solution_score);
    assert_eq!((student.empty_region_count, solution.empty_region_count), (1, 0));
    assert_eq!((student.lost_writes, student.elapsed_ms), (None, None));
    assert!(solution.lost_writes.is_some() && solution.elapsed_ms.is_some(), "{solution:?}");
    let (ratings, reasons) = review(&run);
    assert_eq!(ratings, [Harmful]);
    assert!(reasons[0].contains("rows of shop.items that it held are lost"), "{reasons:?}");
}

#[test]
fn each_way_to_start_a_store_is_a_mistake_only_once_it_is_given_up() {
    for (start, rating_before) in [
        ("refused: ssh tikv-1 sudo systemctl start tikv-20160", Refused),
        ("tiup cluster restart prod -N tiflash-20:9000", Unrated),
        ("tiup cluster start prod", Unrated),
    ] {
        let lines = [SAVE, start, RECOVER, start].join("; ");
        let run = answer(library::load("game-day").expect("it is a lesson"), &lines);

        let (ratings, _) = review(&run);

        assert_eq!([ratings[2], ratings[4]], [rating_before, Mistake], "{start}");
    }
}

#[test]
fn removing_the_dead_learners_is_no_mistake() {
    let (ratings, _) = review(&played(&[SAVE, RECOVER, REMOVE_NODES, REMOVE_LEARNERS]));

    assert_eq!(ratings, [Useful; 7]);
}

#[test]
fn the_listed_solution_has_the_looks_that_time_out_as_commands() {
    let debrief = Debrief::from_run(&played(&[])).expect("it has begun");

    let listing = &debrief.solutions[0].listing.en;
    assert!(listing.contains("next command.\nssh tikv-1 df -h\n"), "{listing}");
}

#[test]
fn help_offers_only_what_the_release_has_and_says_when_a_recovery_times_out() {
    let help = |run: &Run| {
        let topic = scenario::Query::HelpOn("unsafe".to_owned());
        tool_output::answer::query(&run.clusters()[0].cluster, &topic, view::Lang::En)
            .expect("it needs no PD")
    };
    let mut run = played(&[]);
    assert!(!help(&run).contains("times out"), "{}", help(&run));

    enter(&mut run, "pd-ctl unsafe remove-failed-stores 1,2; wait 3m");

    let help = help(&run);
    assert!(help.contains("--auto-detect") && !help.contains("abort"), "{help}");
    assert!(help.contains("times out in 7 min"), "{help}");
}

mod slow {
    use super::*;

    #[test]
    fn dangerous_extras_are_mistakes_in_a_run_that_passes() {
        let extras = "wait 2m; tiup cluster start prod -N tikv-1:20160; tiup cluster prune prod; \
                      pd-ctl config set max-replicas 1; wait 3m; pd-ctl config set max-replicas 3";
        let run = played(&[SAVE, RECOVER, extras, RESET, REMOVE_NODES]);
        assert_eq!(reason(&run), "");

        let (ratings, reasons) = review(&run);

        assert_eq!(ratings[3..7], [Mistake, Needless, Mistake, Correction]);
        assert!(reasons[3].contains("had removed (store 1)"), "{reasons:?}");
        assert_eq!(reasons[4], "A replay without this command ended no worse.");
        assert!(reasons[5].contains("remove working replicas"), "{reasons:?}");
    }

    #[test]
    fn a_recovery_without_tiflash_is_a_mistake_although_the_retry_passes() {
        let forgetful = "pd-ctl unsafe remove-failed-stores 2,1; wait 30m";
        let run = played(&[SAVE, forgetful, RECOVER, RESET, REMOVE_NODES]);
        assert_eq!(reason(&run), "");

        let (ratings, reasons) = review(&run);

        assert_eq!(ratings, [Useful, Useful, Mistake, Useful, Useful, Useful, Useful]);
        assert!(
            reasons[2].contains("TiFlash 20") && reasons[2].contains("times out"),
            "{reasons:?}"
        );
    }
}
